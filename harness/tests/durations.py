"""pytest plugins that write each test's duration to a file (--durations-file).

A duration includes the fixtures that the test was the first to use. CPU time covers the worker and the processes that it waited for, but
not programs on virtual nodes.
"""

import collections
import os
from collections.abc import Generator
from dataclasses import dataclass
from typing import Any

import pytest


def cpu_s() -> float:
    return sum(os.times()[:4])


class Clock:
    """Adds the CPU time of each phase to its report. Runs in the worker."""

    def __init__(self) -> None:
        self.last_s = 0.0

    def pytest_runtest_logstart(self) -> None:
        self.last_s = cpu_s()

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_makereport(self) -> Generator[None, Any, None]:
        report = (yield).get_result()
        before_s, self.last_s = self.last_s, cpu_s()
        report.cpu_s = self.last_s - before_s


@dataclass
class Row:
    wall_s: float = 0.0
    cpu_s: float = 0.0
    outcome: str = "passed"


class Table:
    """Collects the reports of all workers and writes them, even if the run is interrupted."""

    def __init__(self, path: str) -> None:
        self.path = path
        self.rows: dict[str, Row] = collections.defaultdict(Row)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        row = self.rows[report.nodeid]
        row.wall_s += report.duration
        row.cpu_s += getattr(report, "cpu_s", 0.0)  # the report of a worker that died has none
        if not report.passed and row.outcome != "failed":
            row.outcome = report.outcome

    def pytest_sessionfinish(self) -> None:
        os.makedirs(os.path.dirname(self.path) or ".", exist_ok=True)
        with open(self.path, "w", encoding="utf-8") as file:
            file.write("wall_s\tcpu_s\toutcome\ttest\n")
            for test, row in sorted(self.rows.items(), key=lambda item: -item[1].wall_s):
                file.write(f"{row.wall_s:.2f}\t{row.cpu_s:.2f}\t{row.outcome}\t{test}\n")

    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        terminalreporter.write_line(f"Durations: {self.path}")
