"""A skip is not a pass: a pytest plugin that fails skipped tests.

Only tests marked `needs` may be skipped. With --fail-on-skip, they must also be listed in allowed_skips.txt with the same reason.
"""

import fnmatch
import os
from collections.abc import Generator
from typing import Any

import pytest

from harness.support import ROOT

LIST = "harness/tests/allowed_skips.txt"


def allowed() -> list[tuple[str, str]]:
    """(test id pattern, skip reason) for each entry of the list."""
    with open(os.path.join(ROOT, LIST), encoding="utf-8") as file:
        entries = [line.strip().partition(" ") for line in file if line.strip() and not line.startswith("#")]
    return [(pattern, reason.strip()) for pattern, _, reason in entries]


def reason_of(report: Any) -> str:
    return str(report.longrepr[2]).removeprefix("Skipped: ")


class Skips:
    def __init__(self, strict: bool) -> None:
        self.strict = strict

    def check(self, report: Any, may_skip: bool) -> None:
        if not report.skipped or hasattr(report, "wasxfail"):
            return
        reason = reason_of(report)
        if not may_skip:
            error = 'it needs more than votesim, so mark it: @pytest.mark.needs("...")'
        elif self.strict and not any(fnmatch.fnmatchcase(report.nodeid, pattern) and reason == given for pattern, given in allowed()):
            error = f"{LIST} does not allow that"
        else:
            return
        report.outcome = "failed"
        report.longrepr = f"NOT TESTED: {reason}; {error}"

    @pytest.hookimpl(hookwrapper=True, tryfirst=True)
    def pytest_runtest_makereport(self, item: pytest.Item) -> Generator[None, Any, None]:
        self.check((yield).get_result(), may_skip=item.get_closest_marker("needs") is not None)

    @pytest.hookimpl(hookwrapper=True, tryfirst=True)
    def pytest_make_collect_report(self) -> Generator[None, Any, None]:
        """A whole module can be skipped, as by importorskip()."""
        self.check((yield).get_result(), may_skip=True)

    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        for reason in sorted(set(map(reason_of, terminalreporter.stats.get("skipped", [])))):
            terminalreporter.write_line(f"NOT TESTED: {reason}", yellow=True)
