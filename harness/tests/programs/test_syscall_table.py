"""The table of system calls is complete, and the manual's examples of refused calls are true to it."""

import os
import re
from pathlib import Path

import pytest

from harness.support import ROOT

KERNEL_HEADERS = ("/usr/include/x86_64-linux-gnu/asm/unistd_64.h", "/usr/include/asm/unistd_64.h")
ROW = re.compile(r'(EMULATED|PASSED|REFUSED|ABSENT)\((\d+), (\w+)(?:, (\w+))?(?:, "(.+)")?\)')


def rows():
    """(kind, number, name, handler or errno, reason)"""
    text = Path(ROOT, "sim/machine/syscalls/syscall_table.h").read_text(encoding="utf-8")
    lines = [line for line in text.splitlines() if not line.startswith(("/*", " *", "#"))]
    assert [line for line in lines if not ROW.fullmatch(line)] == []
    return [ROW.fullmatch(line).groups() for line in lines]


def test_the_table_has_every_call_of_the_kernel_headers():
    header = next((path for path in KERNEL_HEADERS if os.path.exists(path)), None)
    if not header:
        pytest.skip("no kernel headers for x86-64")
    calls = {(int(number), name) for name, number in re.findall(r"#define __NR_(\w+) (\d+)", Path(header).read_text(encoding="utf-8"))}
    assert len(calls) > 300
    assert calls - {(int(number), name) for _, number, name, _, _ in rows()} == set()


def test_the_rows_are_sorted_and_have_no_gaps():
    numbers = [int(row[1]) for row in rows()]
    assert numbers == [*range(337), *range(424, numbers[-1] + 1)]


def test_the_manual_says_which_of_its_refused_calls_warn():
    page = Path(ROOT, "reports/manual/virtual-node.md").read_text(encoding="utf-8")
    warned, silent = re.search(r"Some, such as (.*) give the warning .* fail without one, (.*)", page).groups()
    kinds = {name: kind for kind, _, name, _, _ in rows()}
    assert {kinds[name] for name in re.findall(r"`(\w+)`", warned)} == {"REFUSED"}
    assert {kinds[name] for name in re.findall(r"`(\w+)`", silent)} == {"ABSENT"}
