"""A pytest plugin that continues an interrupted run (--passed-file).

Each test that passes is appended to the file at once, and the tests that are already in it are deselected. The file does not say which
sources it belongs to: that is the job of `make release-check`.
Each failure is appended to the file of the same name with the suffix .failed, so that an interruption does not hide it.
"""

from pathlib import Path
from typing import Any

import pytest


class Resume:
    def __init__(self, config: pytest.Config, path: Path) -> None:
        self.path = path
        self.is_worker = hasattr(config, "workerinput")
        self.not_passed: set[str] = set()
        self.earlier: list[str]
        if self.is_worker:  # one that replaces a crashed worker must collect the same tests, although the file has grown
            self.earlier = getattr(config, "workerinput")["passed_earlier"]
        else:
            self.earlier = path.read_text(encoding="utf-8").splitlines() if path.exists() else []

    @pytest.hookimpl(optionalhook=True)
    def pytest_configure_node(self, node: Any) -> None:
        node.workerinput["passed_earlier"] = self.earlier

    @pytest.hookimpl(trylast=True)  # after xdist has added the group to each id
    def pytest_collection_modifyitems(self, config: pytest.Config, items: list[pytest.Item]) -> None:
        earlier = set(self.earlier)
        config.hook.pytest_deselected(items=[item for item in items if item.nodeid in earlier])
        items[:] = [item for item in items if item.nodeid not in earlier]

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if not report.passed:
            self.not_passed.add(report.nodeid)
        if report.failed and not self.is_worker:
            with self.path.with_suffix(".failed").open("a", encoding="utf-8") as file:
                file.write(f"FAILED {report.nodeid}\n{report.longreprtext}\n")
        if report.when == "teardown" and report.nodeid not in self.not_passed and not self.is_worker:
            with self.path.open("a", encoding="utf-8") as file:
                file.write(f"{report.nodeid}\n")

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if self.earlier and session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
            session.exitstatus = pytest.ExitCode.OK

    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        if self.earlier:
            terminalreporter.write_line(f"Passed earlier: {len(self.earlier)}, listed in {self.path}")
