"""--votesim-coverage: saves what the tests of a suite run, and has `votesim run --coverage` run it all again.

Programs may depend on a test's files, so a cluster with programs measures its own run. `votesim coverage` adds up those parts.
"""

import contextlib
import hashlib
import json
import os
import pathlib
import shutil
import tempfile
import weakref
from collections.abc import Generator
from typing import Any

import pytest

from . import program
from .cluster import Cluster, defaults
from .exceptions import VotesimError
from .pytest_scenarios import ScenarioRun

DIGEST = "[0-9a-f]" * 16
SESSIONS, RUNS, PARTS = f"session-{DIGEST}.yaml", f"run-{DIGEST}.json", f"part-{DIGEST}-*"  # files with other names are the user's


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:16]


class SuiteCoverage:
    """A plugin. With pytest-xdist the workers save, and the controller reports."""

    def __init__(self, config: pytest.Config) -> None:
        self.config = config
        self.directory = config.invocation_params.dir / config.getoption("votesim_coverage")
        self.saved = self.directory / "sessions"
        self.is_worker = hasattr(config, "workerinput")
        self.output = ""
        self.parts: weakref.WeakKeyDictionary[Cluster, pathlib.Path] = weakref.WeakKeyDictionary()
        try:
            self.saved.mkdir(parents=True, exist_ok=True)
            for stale in [] if self.is_worker else [*self.saved.glob(SESSIONS), *self.saved.glob(RUNS)]:
                stale.unlink()
            if not self.is_worker:
                self._remove_parts()
        except OSError as error:
            raise pytest.UsageError(f"--votesim-coverage: {error}") from None
        defaults.on_close, defaults.coverage = self._save_cluster, True

    def _new_part(self, text: str) -> pathlib.Path:
        return pathlib.Path(tempfile.mkdtemp(prefix=f"part-{_digest(text)}-", dir=self.saved))

    def _remove_parts(self) -> None:
        for part in self.saved.glob(PARTS):
            shutil.rmtree(part)

    def _save(self, pattern: str, text: str) -> None:
        path = self.saved / pattern.format(_digest(text))
        with contextlib.suppress(FileExistsError), open(path, "x", encoding="utf-8") as file:  # another test may have run the same
            file.write(text)

    def _save_cluster(self, cluster: Cluster) -> None:
        if not cluster._live:
            if not cluster.failures:  # a test may expect them, but they would fail the run that measures
                self._save("session-{}.yaml", cluster.scenario)
        elif not cluster._live.death:
            if cluster not in self.parts:  # one that outlives its test comes here again
                self.parts[cluster] = self._new_part(cluster.scenario)
            cluster._live.write_coverage(self.parts[cluster], self.config.invocation_params.dir)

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
        titles = {title for _, title in runs}
        if runs and sessions:
            listed = map(json.loads, filter(None, self._run(["check", "--json", *sessions]).split("\n")))
            titles |= {run["scenario"] for run in listed if "scenario" in run}
        return [*(f"--only={title}" for title in sorted(titles)), *sessions, *sorted({path for path, _ in runs})]

    def _report(self) -> str:
        """Returns the summary."""
        minimums = [f"--coverage-min={minimum}" for minimum in self.config.getoption("votesim_coverage_min")]
        run = ["run", "-q", *program.real_options(defaults.real, defaults.real_core), *["--programs"] * self.config.getoption("votesim_programs")]
        selection = self._selection()
        if not any(self.saved.glob(PARTS)):
            if not selection:
                raise VotesimError("--votesim-coverage: no test has used a cluster or run a scenario file, other than those with a failed check")
            return self._run([*run, f"--coverage={self.directory}", *minimums, *selection])
        try:
            if selection:
                self._run([*run, f"--coverage={self._new_part('')}/run", *selection])
            operands = [os.path.relpath(path, self.config.invocation_params.dir) for path in self.saved.glob(f"{PARTS}/*") if any(path.iterdir())]
            return self._run(["coverage", "-q", "-o", str(self.directory), *minimums, "--", *operands])
        finally:
            self._remove_parts()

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
        try:
            self.output = self._report()
        except VotesimError as error:
            self.output = str(error)
            self._fail(session, "\n".join(line for line in self.output.splitlines() if line.startswith("votesim: ")) or self.output)

    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        if self.output:
            terminalreporter.section("votesim coverage")
            text = self.output.replace(f"{self.saved}/flag-gaps/", "flag-gaps/")  # sessions are not kept
            terminalreporter.line(text.rstrip())
