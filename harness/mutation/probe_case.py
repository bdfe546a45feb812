"""A case is a daemon with a planted defect, or a harmless one, and the result that `votesim probe` or `swarm` must give for it."""

import json
import re
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

BASELINE, RESULTS = "accepted.baseline", "results.json"


@dataclass(frozen=True)
class Case:
    name: str
    build: Callable[[Path], Sequence[str]]  # builds the daemon in a directory, and returns its command there
    options: Sequence[str] = ()
    status: int = 0
    id: str = ""  # RULE or RULE:PLACE of a finding, or STATE:ID or FACT:VALUE of the account; with status 2, words of the error
    only: str = "*"  # the scenarios to run
    shortcut: Sequence[str] = ()  # options that usually give the same result sooner; if they do not, the whole probe decides
    cluster: str = ""  # as in a scenario; by default, probe's own
    baseline: "Case | None" = None  # the case whose findings are accepted
    is_exact: bool = False  # no other rule may be violated
    search: dict[str, Any] | None = None  # a scenario, without its program's command: swarm searches it, and probe does not run

    def __post_init__(self) -> None:
        assert self.status in (0, 1, 2) and (self.id or self.status == 0), f"{self.name} would accept any failure"


@dataclass(frozen=True)
class Outcome:
    status: int
    output: str
    results: dict[str, Any]  # empty if votesim wrote none

    @property
    def has_crashed(self) -> bool:
        return self.status not in (0, 1, 2)

    def verdicts(self, *kinds: str) -> list[dict[str, Any]]:
        return [verdict for run in self.results.get("runs", ()) for verdict in run["verdicts"] if verdict["kind"] in kinds]

    def findings(self) -> set[str]:
        """The ids that fail their runs; or, if nothing fails, those that are accepted."""
        verdicts = self.verdicts("breach", "expectation") if self.status else self.verdicts("finding")
        return {verdict.get("id") or verdict.get("rule") or verdict.get("warning") or "expectation" for verdict in verdicts}

    def account(self) -> set[str]:
        checks = {f"{check['state']}:{check['id']}" for check in self.results.get("checks", ())}
        return checks | {f"{name}:{value}" for name, value in self.results.get("facts", {}).items()}

    def meets(self, case: Case) -> bool:
        if self.status != case.status or not self.results:
            return False
        if self.status == 2:
            return any(case.id in verdict["came"] for verdict in self.verdicts("mistake"))
        if case.is_exact and any(not is_named(found, case.id) for found in self.findings()):
            return False
        return not case.id or any(is_named(found, case.id) for found in self.findings() | self.account())

    def __str__(self) -> str:
        return " ".join([f"status {self.status}", *sorted(self.findings())])


class SearchOutcome(Outcome):
    def findings(self) -> set[str]:
        """Named as by probe, but only a crash has a place."""
        return {":".join([finding["id"] or finding["title"].split()[1].rstrip(":").replace("_", "-"), *re.findall(r" in (\w+)\(\)$", finding["title"])])
                for finding in self.results.get("findings", ())}


def is_named(found: str, name: str) -> bool:
    return f"{found}:".startswith(f"{name}:")


@dataclass
class Driver:
    votesim: Path
    jobs: str = "auto"
    transport: str | None = None
    is_real: bool = False  # probe only writes the scenarios, and real daemons run them
    baselines: dict[str, str | Outcome] = field(default_factory=dict)  # by the name of its case: the text, or what went wrong

    def check(self, case: Case) -> tuple[bool, Outcome]:
        """Whether probe gives the expected result, and what it gives."""
        with tempfile.TemporaryDirectory() as name:
            directory = Path(name)
            if case.baseline:
                accepted = self._baseline(case.baseline)
                if isinstance(accepted, Outcome):
                    return False, accepted
                (directory / BASELINE).write_text(accepted, encoding="utf-8")
            command, options = case.build(directory), ["--baseline", BASELINE] if case.baseline else []
            if self.is_real:
                outcome = self._run_real(case, directory, command)
            else:
                run = self._search if case.search else self._probe
                outcome = run(case, directory, command, *options, *case.shortcut)
                if case.shortcut and not outcome.has_crashed and not outcome.meets(case):
                    outcome = run(case, directory, command, *options)
        return outcome.meets(case), outcome

    def _baseline(self, case: Case) -> str | Outcome:
        if case.name not in self.baselines:
            with tempfile.TemporaryDirectory() as name:
                outcome = self._probe(case, Path(name), case.build(Path(name)), "--baseline", BASELINE, "--update")
                self.baselines[case.name] = Path(name, BASELINE).read_text(encoding="utf-8") if outcome.meets(case) else \
                    Outcome(outcome.status, f"The baseline of {case.name} is wrong.\n{outcome.output}", outcome.results)
        return self.baselines[case.name]

    def _cluster_file(self, case: Case, directory: Path) -> Iterator[str]:
        if case.cluster or self.transport:
            totem = f"totem: {{transport: {self.transport}}}, " if self.transport else ""
            text = f"{{scenario: s, cluster: {case.cluster or '{nodes: 3}'}, {totem}steps: [start: all]}}"
            (directory / "cluster.yaml").write_text(text, encoding="utf-8")
            yield "cluster.yaml"

    def _probe(self, case: Case, directory: Path, command: Sequence[str], *options: str) -> Outcome:
        only = [] if case.only == "*" else ["--only", case.only]
        return self._run(directory, "probe", *case.options, *only, *options, *self._cluster_file(case, directory), "--", *command)

    def _search(self, case: Case, directory: Path, command: Sequence[str], *options: str) -> Outcome:
        assert case.search
        programs = {name: {**keys, "run": list(command)} for name, keys in case.search["programs"].items()}
        totem = {"totem": {"transport": self.transport}} if self.transport else {}
        (directory / "s.yaml").write_text(json.dumps({**case.search, "programs": programs, **totem}), encoding="utf-8")
        done = subprocess.run([self.votesim, "swarm", "--programs", "--format=json", f"--jobs={self.jobs}", *(options or case.options), "s.yaml"],
                              cwd=directory, capture_output=True, text=True, check=False)
        return SearchOutcome(done.returncode, done.stdout + done.stderr, json.loads(done.stdout or "{}"))

    def _run_real(self, case: Case, directory: Path, command: Sequence[str]) -> Outcome:
        outcome = self._probe(case, directory, command, "-o", "out")
        if outcome.status not in (0, 1):
            return outcome
        files = [str(path) for path in sorted(directory.glob(f"out/probe-{case.only}.yaml")) if "error:" not in path.read_text(encoding="utf-8")]
        return self._run(directory, "run", "--programs", "--real", *files)

    def _run(self, directory: Path, command: str, *arguments: str) -> Outcome:
        results = directory / RESULTS
        results.unlink(missing_ok=True)
        done = subprocess.run([self.votesim, command, "-q", f"--jobs={self.jobs}", "--json", RESULTS, *arguments], cwd=directory,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        return Outcome(done.returncode, done.stdout, json.loads(results.read_text(encoding="utf-8")) if results.exists() else {})
