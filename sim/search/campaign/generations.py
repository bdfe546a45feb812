"""Which runs may be played now. Those of a generation are drawn near what all generations before found new, but for its first
part, which is drawn blindly."""

from __future__ import annotations

from bisect import bisect_right
from dataclasses import dataclass
from typing import Iterable

from ranges import gaps


@dataclass(frozen=True)
class Generation:
    first: int
    blind_end: int
    end: int


class Generations:
    """As votesim swarm tells them in a file of findings that has the first run."""

    def __init__(self, findings: str) -> None:
        lines = [line.split(" ") for line in findings.splitlines() if line.startswith("generation ")]
        self.all = [Generation(*(int(word) for word in words[1:])) for words in lines]
        self.firsts = [generation.first for generation in self.all]

    def of(self, run: int) -> Generation:
        return self.all[bisect_right(self.firsts, run) - 1]

    def next_part(self, taken: Iterable[tuple[int, int]], played: int, end: int) -> tuple[int, int] | None:
        """The first runs before `end` that nobody has taken: all blind, or all near others. Those before `played` are played."""
        for at, stop in gaps(taken, 0, end):
            while at < stop:
                generation = self.of(at)
                if at < generation.blind_end:
                    return at, min(stop, generation.blind_end)
                if generation.first <= played:
                    return at, min(stop, generation.end)
                at = generation.end  # these have to wait
        return None
