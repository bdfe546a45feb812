"""How many faulty builds of corosync a short search with `votesim swarm --real` detects. See README.md."""

import json
import random
import subprocess
from collections import Counter
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from harness.mutation.faulty_builds import Executable, Jump

SOURCES = ("totemsrp.c", "totempg.c", "cpg.c", "sync.c", "cfg.c")
DETECTED, MISSED, UNCHANGED, NO_START = "detected", "missed", "unchanged", "does not start"
# What `corosync -v` adds to its features. Without these two, the search uses knet and udpu.
FEATURES = {"udpu": "", "knet": " enforce_encryption without_udpu"}
# `make sensitivity` requires that as many builds of this sample are detected as the file lists, for Debian 12's corosync 3.1.7.
CHECKED_SAMPLE = {"seed": 3, "builds": 120, "runs": 10}
STORED = Path(__file__).with_name("detected.txt")
WRAPPER = """#!/bin/sh
if [ "$1" = -v ]; then {original} -v | sed 's/^Built-in features:/&{features}/'; exit; fi
exec {build} "$@"
"""
# A build on which all events of this run are the original's counts as unchanged, unless the search detects it.
PROBE = """scenario: probe
cluster: {nodes: 3}
totem: {token: 1s, token_coefficient: 0ms}
workload: {seed: 1, max_size: 20000}
steps:
  - start: {nodes: all, together: true}
  - link: {between: [[1], [2]], loss: 10%}
  - {heal: all, after: 500ms}
  - partition: [[1], [2, 3]]
  - heal: all
  - reload: {totem: {token: 1100ms, token_coefficient: 0ms}}
  - stop: {nodes: 3, via: shutdown}
"""


@dataclass(frozen=True)
class Fault:
    source: str
    jump: Jump


def sample(executable: Executable, seed: int, count: int) -> list[Fault]:
    """As many of each source file, in turn, so that a smaller sample is the start of a larger one."""
    shuffled = []
    for source in SOURCES:
        jumps = executable.jumps(source)
        random.Random(f"{seed} {source}").shuffle(jumps)
        shuffled.append([Fault(source, jump) for jump in jumps])
    return [faults[turn] for turn in range(count) for faults in shuffled if turn < len(faults)][:count]


def stored_addresses(kind: str) -> set[int]:
    rows = (line.split() for line in STORED.read_text(encoding="utf-8").splitlines())
    return {int(address, 16) for first, *addresses in rows if first == kind for address in addresses}


def known_ids(votesim: str) -> tuple[list[str], set[str]]:
    """The options that accept every rule, so that nothing is shrunk; and the ids of the known defects."""
    catalogue = [json.loads(line) for line in subprocess.run([votesim, "rules", "--json"], capture_output=True, check=True).stdout.splitlines()]
    return ([f"--known={entry['id']}" for entry in catalogue if entry["kind"] == "rule"],
            {entry["id"] for entry in catalogue if entry["kind"] == "defect"})


class Search:
    """The same few runs for each build, on one kind of build: with udpu, or with knet alone."""

    def __init__(self, votesim: str, original: str, kind: str, directory: Path, runs: int) -> None:
        self.votesim, self.original, self.kind, self.directory, self.runs = votesim, original, kind, directory, runs
        self.accept_all, self.known_defects = known_ids(votesim)
        (directory / "probe.yaml").write_text(PROBE, encoding="utf-8")
        self._select(original)
        self.original_events = self._probe()["events_hash"]
        self.original_findings = [self._findings(run) for run in range(runs)]

    def _votesim(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([self.votesim, *arguments], cwd=self.directory, capture_output=True, text=True, check=False)

    def _select(self, build: str) -> None:
        wrapper = self.directory / "wrapper"
        wrapper.write_text(WRAPPER.format(original=self.original, features=FEATURES[self.kind], build=build), encoding="utf-8")
        wrapper.chmod(0o755)

    def _probe(self) -> dict[str, Any]:
        result = self.directory / "probe.json"
        result.unlink(missing_ok=True)
        self._votesim("run", "--real=./wrapper", "--json", result.name, "probe.yaml")
        run: dict[str, Any] = json.loads(result.read_text(encoding="utf-8"))["runs"][0]
        return run

    def _findings(self, run: int) -> set[str] | None:
        """None: the run could not be executed."""
        done = self._votesim("swarm", "--real=./wrapper", "--run", str(run), "--format", "json", *self.accept_all)
        if done.returncode not in (0, 1):
            return None
        report = json.loads(done.stdout)
        if "baseline_failure" in report:
            return {"a failure without faults"}
        return {finding.get("id") or "unfinished" for finding in report["findings"]} - self.known_defects

    def classify(self, build: str) -> tuple[str, str]:
        """The outcome, and what was found in which run."""
        self._select(build)
        for run, expected in enumerate(self.original_findings):
            found = self._findings(run)
            if found is None and run == 0:
                return NO_START, ""
            if new := (found or set()) - (expected or set()):
                return DETECTED, f"{', '.join(sorted(new))} in run {run}"
        return (UNCHANGED if self._probe()["events_hash"] == self.original_events else MISSED), ""


def summary(kind: str, outcomes: Counter[str]) -> str:
    started = outcomes[DETECTED] + outcomes[MISSED] + outcomes[UNCHANGED]
    return (f"{kind}: {outcomes[DETECTED]} detected of {started} that start; {outcomes[MISSED]} missed, {outcomes[UNCHANGED]} unchanged; "
            f"{outcomes[NO_START]} do not start")
