"""Logs that a mail program, an editor or a ticket system has wrapped."""

import re
import textwrap
from pathlib import Path

import pytest

from harness.tests.cli.log_lines import CARD, CUT_OFF, FENCES, GETS_3, LOSES_3, OLD_FILE, PAUSE, log, report

LOGS = {
    "pause": log("db1", *LOSES_3, *GETS_3) + log("db3", *PAUSE),
    "card": log("db1", *LOSES_3) + log("db3", CARD, *CUT_OFF),
    "fencing": log("db1", *FENCES),
    "old file": log("db3", *OLD_FILE),
    "ring": log("db1", (1, "[TOTEM ] Marking ringid 1 interface 192.168.250.101 FAULTY"), (6, "[TOTEM ] Automatically recovered ring 1")),
}


def without_line_numbers(printed: str) -> str:
    return re.sub(r"(\.log|\.txt):\d+|\s+", "", printed)


@pytest.mark.parametrize("name", LOGS)
def test_the_column_does_not_change_the_report(program: str, tmp_path: Path, name: str) -> None:
    expected = without_line_numbers(report(program, tmp_path, LOGS[name]))
    for column in range(72, 150, 3):
        wrapped = "".join(f"{part}\n" for line in LOGS[name].splitlines() for part in textwrap.wrap(line, column, break_on_hyphens=False))
        assert without_line_numbers(report(program, tmp_path, wrapped)) == expected, column


@pytest.mark.parametrize("comment", ["Then nothing happened", "and the other node:", "db2:/var/log/messages"])
def test_a_comment_below_a_wide_line_is_no_part_of_it(program: str, tmp_path: Path, comment: str) -> None:
    printed = report(program, tmp_path, log("db1", *FENCES[:-1]) + comment + "\n")
    assert "no longer part of the cluster" in printed
    assert comment not in printed
