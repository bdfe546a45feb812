"""--votesim-coverage: saves what the tests of a suite run, and has `votesim run --coverage` run it all again."""

import contextlib
import hashlib
import json
from collections.abc import Generator
from typing import Any

import pytest

from . import program
from .cluster import Cluster, defaults
from .exceptions import VotesimError
from .pytest_scenarios import ScenarioRun

DIGEST = "[0-9a-f]" * 16
SESSIONS, RUNS = f"session-{DIGEST}.yaml", f"run-{DIGEST}.json"  # files with other names are the user's


class SuiteCoverage:
    """A plugin. With pytest-xdist the workers save, and the controller reports."""

    def __init__(self, config: pytest.Config) -> None:
        self.config = config
        self.directory = config.invocation_params.dir / config.getoption("votesim_coverage")
        self.saved = self.directory / "sessions"
        self.is_worker = hasattr(config, "workerinput")
        self.output = ""
        try:
            self.saved.mkdir(parents=True, exist_ok=True)
            for stale in [] if self.is_worker else [*self.saved.glob(SESSIONS), *self.saved.glob(RUNS)]:
                stale.unlink()
        except OSError as error:
            raise pytest.UsageError(f"--votesim-coverage: {error}") from None
        defaults.on_close = self._save_cluster

    def _save(self, pattern: str, text: str) -> None:
        path = self.saved / pattern.format(hashlib.sha256(text.encode()).hexdigest()[:16])
        with contextlib.suppress(FileExistsError), open(path, "x", encoding="utf-8") as file:  # another test may have run the same
            file.write(text)

    def _save_cluster(self, cluster: Cluster) -> None:
        if not cluster.failures:  # a test may expect them
            self._save("session-{}.yaml", cluster.scenario)

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_makereport(self, item: pytest.Item) -> Generator[None, Any, None]:
        report = (yield).get_result()
        if isinstance(item, ScenarioRun) and report.when == "call" and report.passed:
            self._save("run-{}.json", json.dumps([str(item.path), item.title]))

    def _run(self, arguments: list[str]) -> str:
        done = program.run(arguments, self.config.invocation_params.dir)
        if done.returncode != program.OK:
            raise VotesimError((done.stdout + done.stderr).replace("--coverage-min", "--votesim-coverage-min"))
        return done.stdout

    def _selection(self) -> list[str]:
        """Of a scenario file, only the runs that were tests count."""
        runs = [json.loads(path.read_text(encoding="utf-8")) for path in sorted(self.saved.glob(RUNS))]
        sessions = [str(self.saved)] if any(self.saved.glob("session-*.yaml")) else []
        if not runs and not sessions:
            raise VotesimError("--votesim-coverage: no test has used a cluster or run a scenario file")
        titles = {title for _, title in runs}
        if runs and sessions:
            listed = map(json.loads, filter(None, self._run(["check", "--json", *sessions]).split("\n")))
            titles |= {run["scenario"] for run in listed if "scenario" in run}
        return [*(f"--only={title}" for title in sorted(titles)), *sessions, *sorted({path for path, _ in runs})]

    def _fail(self, session: pytest.Session, message: str) -> None:
        """As a failed test, so that the status, the summary and every report show it."""
        name = "votesim-coverage"
        session.testscollected += 1
        report = pytest.TestReport(name, (name, None, name), {}, "failed", message, "call")
        self.config.hook.pytest_runtest_logreport(report=report)

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtestloop(self, session: pytest.Session) -> Generator[None, Any, None]:
        error = (yield).excinfo
        if self.is_worker or self.config.getoption("collectonly") or not session.testscollected or (error and error[0] is not session.Failed):
            return
        options = [f"--coverage-min={minimum}" for minimum in self.config.getoption("votesim_coverage_min")]
        options += program.real_options(defaults.real, defaults.real_core) + ["--programs"] * self.config.getoption("votesim_programs")
        try:
            self.output = self._run(["run", "-q", f"--coverage={self.directory}", *options, *self._selection()])
        except VotesimError as error:
            self.output = str(error)
            self._fail(session, "\n".join(line for line in self.output.splitlines() if line.startswith("votesim: ")) or self.output)

    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        if self.output:
            terminalreporter.section("votesim coverage")
            terminalreporter.line(self.output.replace(f"{self.saved}/flag-gaps/", "flag-gaps/").rstrip())  # sessions are not kept
