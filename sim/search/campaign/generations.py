"""Which runs can be executed now. The first part of a generation is purely random; the rest depends on all earlier generations."""

from __future__ import annotations

from bisect import bisect_right
from dataclasses import dataclass
from typing import Iterable

from ranges import gaps


@dataclass(frozen=True)
class Generation:
    first: int
    random_end: int
    end: int


class Generations:
    """The generations that votesim swarm lists in the findings file with run 0."""

    def __init__(self, findings: str) -> None:
        lines = [line.split(" ") for line in findings.splitlines() if line.startswith("generation ")]
        self.all = [Generation(*(int(word) for word in words[1:])) for words in lines]
        self.firsts = [generation.first for generation in self.all]

    def of(self, run: int) -> Generation:
        return self.all[bisect_right(self.firsts, run) - 1]

    def next_part(self, assigned: Iterable[tuple[int, int]], executed: int, end: int) -> tuple[int, int] | None:
        """The first unassigned range before `end` that can start: all purely random, or all derived from earlier runs. All runs before
        `executed` are done.
        """
        for at, stop in gaps(assigned, 0, end):
            while at < stop:
                generation = self.of(at)
                if at < generation.random_end:
                    return at, min(stop, generation.random_end)
                if generation.first <= executed:
                    return at, min(stop, generation.end)
                at = generation.end  # these have to wait
        return None
