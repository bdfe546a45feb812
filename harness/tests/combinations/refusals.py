"""The stored cases that do not fail, or are not accepted, so that a new one is noticed."""

import fnmatch
import functools
import pathlib

CLAIMS, OPTIONS = "refused_claims.txt", "refused_options.txt"


@functools.cache
def _rows(name: str) -> list[list[list[str]]]:
    lines = pathlib.Path(__file__).with_name(name).read_text().splitlines()
    return [[column.split() for column in line.split("|")] for line in lines if line and not line.startswith("#")]


def stored(name: str, *case: str) -> str | None:
    """The last column of the first row whose other columns match the case. A column is a list of glob patterns."""
    for *columns, outcome in _rows(name):
        if all(any(fnmatch.fnmatchcase(word, pattern) for pattern in column) for word, column in zip(case, columns, strict=True)):
            return " ".join(outcome)
    return None
