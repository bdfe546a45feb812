"""Reads commands.yaml, and decides from it how and in which tier a command runs."""

import functools
import os
import re
from dataclasses import dataclass, field, replace
from typing import Any

import pytest
import yaml

from harness.tools.generate.documents import needs_corosync, read

from .find import Example, Line, simple_commands

PATH = "harness/tools/documented/commands.yaml"
TIERS = ("test", "gate", "full")
# They need no package of a later tier.
BASIC_PROGRAMS = {"votesim", "cat", "cp", "cut", "echo", "grep", "head", "ls", "sed", "tail"}


@dataclass(frozen=True)
class Entry:
    """commands.yaml describes the keys."""

    commands: list[str]
    page: str = ""
    not_run: str = ""
    test: str = ""
    calls: str = ""
    why: str = ""
    allow: bool = False
    setup: str = ""
    replace: dict[str, str] = field(default_factory=dict)
    variables: dict[str, str] = field(default_factory=dict)
    interrupt: bool = False
    status: int = 0
    prints: str = ""
    writes: list[str] = field(default_factory=list)
    tier: str = ""

    def patterns_for(self, page: str, line: Line) -> list[str]:
        return [pattern for pattern in self.commands if page.endswith(self.page) and re.search(pattern, line.text)]


@functools.cache
def table() -> dict[str, Any]:
    return yaml.safe_load(read(PATH))


@functools.cache
def entries() -> list[Entry]:
    return [Entry(**entry) for entry in table()["entries"]]


def entry_for(page: str, line: Line) -> Entry:
    """The first entry that matches; without one, the command runs as it is written."""
    return next((entry for entry in entries() if entry.patterns_for(page, line)), Entry([]))


def is_run(page: str, line: Line) -> bool:
    entry = entry_for(page, line)
    return not entry.not_run and not entry.test


def adapted(page: str, line: Line) -> str:
    text = line.text
    for old, new in entry_for(page, line).replace.items():
        text = text.replace(old, new)
    return text


def has_only_basic_programs(text: str) -> bool:
    return all(os.path.basename(words[0]) in BASIC_PROGRAMS for words in simple_commands(text))


def starts_daemons(text: str) -> bool:
    return re.search(r"--real(?!-)|--programs|--cib", text) is not None


def tier_of(example: Example, line: Line) -> str:
    text = adapted(example.page, line)
    if example.variant not in ("", "plain"):
        return "full"
    if tier := entry_for(example.page, line).tier:
        return tier
    if re.search(r"--cib|--scheduler|--pacemaker|votesim (swarm|campaign|explore) .*--(real(?!-)|programs)", text):
        return "full"
    return "test" if has_only_basic_programs(text) and not needs_corosync(text) and not re.search("votesim (doctor|campaign)", text) else "gate"


def parts(example: Example) -> list[tuple[str, Example]]:
    """The lines that are run, with their tier. They stay together, but for the steps of a job that only the last tier has time for."""
    lines = [(tier_of(example, line), line) for line in example.lines if is_run(example.page, line)]
    groups = [lines]
    if example.page.startswith("reports/ci/"):
        groups = [[(tier, line) for tier, line in lines if (tier == "full") == is_full] for is_full in (False, True)]
    return [(max((tier for tier, _ in group), key=TIERS.index), replace(example, lines=[line for _, line in group])) for group in groups if group]


def parameters(examples: list[Example]) -> list[Any]:
    """The examples as parameters of a test, marked with their tiers."""
    marks = {"gate": [pytest.mark.needs("corosync, or other programs")], "full": [pytest.mark.full("time, or other packages")]}
    return [pytest.param(part, marks=marks.get(tier, []), id=title(tier, part)) for example in examples for tier, part in parts(example)]


def title(tier: str, example: Example) -> str:
    what = f"{example.variant} {tier}".strip() if example.page.startswith("reports/ci/") else example.lines[-1].text.splitlines()[0]
    return f"{os.path.basename(example.page)}: {what}"
