"""A campaign's progress on disk: each result, written atomically, and the runs that could not be executed.

campaign.json: the options and inputs, the elapsed time, and which runs are merged into parts/joined-N.
parts/FIRST-RUNS.findings: the results that arrived after the last merge.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
import re
import shlex
from dataclasses import asdict, dataclass, field
from typing import Callable

from output import OUTPUT_HINT, Output, write_atomically
from ranges import Range, add_range, gaps, overlaps
from terminal import CampaignError
from votesim_shard import Scratch

MERGE_AT = 64  # unmerged results
STATE = "campaign.json"
FORMAT = 2
PART = re.compile(r"(\d+)-(\d+)\.findings")
JOINED = re.compile(r"joined-\d+")


@dataclass
class State:
    """campaign.json"""

    votesim: str  # its version
    options: list[str]
    digests: dict[str, str]  # of inputs and builds, by label
    format: int = FORMAT
    seconds: float = 0
    joined: int = 0  # the N of parts/joined-N; 0: there is none yet
    ranges: list[Range] = field(default_factory=list)  # the runs in that file
    troubles: list[tuple[int, int, str]] = field(default_factory=list)  # ranges whose last attempt failed, and why


class Progress:
    """Checks the directory without changing it; open() then creates and locks it."""

    def __init__(self, directory: str, program: str, fresh: State, difference: Callable[[dict[str, str]], str] = lambda _: "") -> None:
        self.directory, self.program, self.fresh, self.difference = directory, program, fresh, difference
        self.parts = os.path.join(directory, "parts")
        self.path = os.path.join(directory, STATE)
        self.state = self._read()
        self.output = Output(directory)
        self.done: list[Range] = []
        self.unmerged: dict[str, Range] = {}  # by path
        self.finding_kinds: set[tuple[str, ...]] = set()

    def open(self) -> None:
        try:
            os.makedirs(self.parts, exist_ok=True)
            self._lock = open(os.path.join(self.parts, ".lock"), "ab")  # held until the program ends
        except OSError as exception:
            raise CampaignError(f"cannot write to {self.directory}: {exception.strerror}") from exception
        try:
            fcntl.flock(self._lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError as exception:
            raise CampaignError(f"another campaign is running in {self.directory}: {OUTPUT_HINT}") from exception
        self.state = self._read()
        self.output = Output(self.directory)
        self.done = self.state.ranges
        self.save()
        self._read_parts()

    def _part_names(self) -> list[str]:
        names = os.listdir(self.parts) if os.path.isdir(self.parts) else []
        return sorted(name for name in names if PART.fullmatch(name) or JOINED.fullmatch(name))

    def _read(self) -> State:
        findings = os.path.join(self.directory, "findings")
        if os.path.lexists(findings) and not os.path.isdir(findings):
            raise CampaignError(f"{findings} is not a directory: {OUTPUT_HINT}")
        if not os.path.lexists(self.path):
            if os.path.lexists(os.path.join(self.directory, "report.json")):
                raise CampaignError(f"{self.directory} contains a campaign of several files, or another report.json: {OUTPUT_HINT}")
            if self._part_names():
                raise CampaignError(f"{self.parts} contains results of an unknown campaign: {OUTPUT_HINT}")
            return self.fresh
        state = self._parse()
        if not state.joined and not self._part_names():  # there is no result that could be mixed with others
            return self.fresh
        if state.options != self.fresh.options:
            raise CampaignError(f"{self.directory} contains a campaign with different options ({shlex.join(state.options) or 'none'}): {OUTPUT_HINT}")
        if difference := self.difference(state.digests):
            raise CampaignError(f"{self.directory} contains a campaign {difference}: {OUTPUT_HINT}")
        return state

    def _parse(self) -> State:
        try:
            with open(self.path, encoding="utf-8") as file:
                stored = json.load(file)
            version = stored["votesim"] if "format" in stored else stored["played"]["votesim"].split(",")[0]
            if stored.get("format") != FORMAT or version != self.fresh.votesim:
                which = version if version != self.fresh.votesim else f"another build of {version}"
                raise CampaignError(f"{self.directory} contains a campaign of another version of votesim ({which}), which this one cannot resume. "
                                    f"Its report and findings are kept: {OUTPUT_HINT}")
            state = State(**stored)
            state.ranges = [(int(first), int(end)) for first, end in state.ranges]
            state.troubles = [(int(first), int(end), reason) for first, end, reason in state.troubles]
        except (ValueError, TypeError, KeyError, AttributeError) as exception:
            raise CampaignError(f"{self.path} is damaged, or was not written by a campaign: {OUTPUT_HINT}") from exception
        return state

    def _read_parts(self) -> None:
        """Removes parts that are already merged: a campaign that died during a merge leaves them behind."""
        if self.state.joined:
            self._add_finding_kinds(self._text(self._joined(self.state.joined)))
        for name in self._part_names():
            path, part = os.path.join(self.parts, name), PART.fullmatch(name)
            if part and not overlaps(self.done, int(part[1]), int(part[1]) + int(part[2])):
                self._add_part(path, int(part[1]), int(part[2]), self._text(path))
            elif path != self._joined(self.state.joined):
                os.remove(path)

    @staticmethod
    def _text(path: str) -> str:
        with open(path, encoding="ascii", errors="ignore") as file:
            return file.read()

    def _add_part(self, path: str, first: int, runs: int, findings: str) -> None:
        self.unmerged[path] = first, first + runs
        self.done = add_range(self.done, first, first + runs)
        self._add_finding_kinds(findings)

    def _add_finding_kinds(self, findings: str) -> None:
        for line in findings.splitlines():
            words = line.split(" ")
            if words[0] == "finding":
                self.finding_kinds.add((*words[3:8], words[-1]))

    def _joined(self, number: int) -> str:
        return os.path.join(self.parts, f"joined-{number}")

    def runs(self) -> int:
        """The number of executed runs."""
        return sum(end - first for first, end in self.done)

    def first_missing_run(self) -> int:
        return self.done[0][1] if self.done and self.done[0][0] == 0 else 0

    def learned(self) -> str:
        """All results without the findings and coverage counters: what is needed to derive later runs."""
        return "".join(line for line in self._text(self.merge()).splitlines(keepends=True) if not line.startswith(("finding ", "counters ")))

    def finding_runs(self) -> list[str]:
        """The names of runs that have a finding."""
        names = (line.split(" ")[1] for line in self._text(self.merge()).splitlines() if line.startswith("finding "))
        return list(dict.fromkeys(names))

    def add(self, first: int, runs: int, findings: str) -> None:
        """Ignores a duplicate, which occurs when two workers execute the same range."""
        if overlaps(self.done, first, first + runs):
            return
        path = os.path.join(self.parts, f"{first}-{runs}.findings")
        write_atomically(path, findings)
        self._add_part(path, first, runs, findings)
        if len(self.unmerged) >= MERGE_AT:
            self.merge()

    def failed_ranges(self) -> list[tuple[int, int, str]]:
        """The ranges that were attempted and still have no result, in order, each with its last reason."""
        return sorted((*gap, reason) for first, end, reason in self.state.troubles for gap in gaps(self.done, first, end))

    def add_failure(self, first: int, end: int, reason: str) -> None:
        others = [(*gap, earlier_reason) for begin, stop, earlier_reason in self.state.troubles for gap in gaps([(first, end)], begin, stop)]
        self.state.troubles = [*others, (first, end, reason)]
        self.save()

    def save(self) -> None:
        self.state.troubles = self.failed_ranges()
        write_atomically(self.path, json.dumps(asdict(self.state), indent=1) + "\n")

    def merge(self) -> str:
        """Merges all results into one file, and returns its path."""
        before, number = self.state.joined, self.state.joined + 1
        if not self.unmerged and before:
            return self._joined(before)
        paths = [*([self._joined(before)] if before else []), *self.unmerged]
        with Scratch() as scratch:
            together = scratch.write("together", "".join(map(self._text, paths)))
            done = scratch.run([self.program, "swarm", f"--load={together}", f"--findings={scratch.file('joined')}"])
            if done.status != 0:
                raise CampaignError(f"the results in {self.parts} cannot be merged: {done.reason()}")
            write_atomically(self._joined(number), scratch.read("joined"))
        self.state.ranges, self.state.joined = self.done, number
        self.save()
        for path in paths:
            with contextlib.suppress(FileNotFoundError):
                os.remove(path)
        self.unmerged = {}
        return self._joined(number)
