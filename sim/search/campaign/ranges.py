"""Sets of run numbers, as lists of half-open ranges."""

from __future__ import annotations

from typing import Iterable, Iterator

Range = tuple[int, int]  # the first run, and the one after the last
UNLIMITED_RUNS = 10**12


def add_range(ranges: list[Range], first: int, end: int) -> list[Range]:
    """Ranges that touch are merged."""
    merged: list[Range] = []
    for begin, stop in sorted([*ranges, (first, end)]):
        if merged and begin <= merged[-1][1]:
            merged[-1] = (merged[-1][0], max(merged[-1][1], stop))
        else:
            merged.append((begin, stop))
    return merged


def overlaps(ranges: Iterable[Range], first: int, end: int) -> bool:
    return any(first < stop and begin < end for begin, stop in ranges)


def gaps(taken: Iterable[Range], first: int, end: int) -> Iterator[Range]:
    """The runs from `first` to before `end` that are in none of the ranges."""
    for begin, stop in [*sorted(taken), (end, end)]:
        if first < min(begin, end):
            yield first, min(begin, end)
        first = max(first, stop)


def range_name(first: int, end: int) -> str:
    return f"run {first}" if end == first + 1 else f"runs {first} to {end - 1}"
