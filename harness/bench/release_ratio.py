"""Measures a run side by side with the previous release, whose absolute times say nothing on another host."""

import functools
import os
import shutil
import statistics
import subprocess
import sys
import time
from collections.abc import Callable

from harness.bench.compare.release import previous_program, versions
from harness.support import ROOT

PAIRS_MAX = 101


@functools.cache
def baseline_program() -> str:
    """The optimized votesim of the previous release, or $VOTESIM_BASELINE. Raises RevisionError."""
    program = os.path.abspath(os.environ.get("VOTESIM_BASELINE") or previous_program())
    print(versions(f"{ROOT}/build/release/votesim", program), file=sys.stderr)
    return program


def side_by_side(one: Callable[[], float], other: Callable[[], float], times: int, limit: float | None = None) -> tuple[float, float]:
    """The median of `one`, and the median of one / other over adjacent measurements, each going first in turn.

    The speed of a shared host can halve within a pair. So with a limit, it goes on until `times` more ratios are on one side of the
    limit than on the other (a sequential sign test), or it has PAIRS_MAX.
    """
    firsts: list[float] = []
    ratios: list[float] = []

    def is_undecided() -> bool:
        return limit is not None and abs(sum(1 if ratio > limit else -1 for ratio in ratios)) < times

    while len(ratios) < times or (is_undecided() and len(ratios) < PAIRS_MAX):
        first, second = (one(), other()) if len(ratios) % 2 else (other(), one())[::-1]
        firsts.append(first)
        ratios.append(first / second)
    return statistics.median(firsts), statistics.median(ratios)


def cpu_seconds(command: list[str], directory: str, status: int = 0) -> float:
    """The CPU time of a command and all its descendants. getrusage() would miss those that die with their node.

    Raises CalledProcessError, and ValueError if perf cannot count.
    """
    if not shutil.which("perf"):
        raise ValueError("perf is not installed (apt-get install linux-perf)")
    done = subprocess.run(["perf", "stat", "-x,", "-e", "task-clock", *command], cwd=directory, capture_output=True, text=True, check=False)
    if done.returncode != status:
        raise subprocess.CalledProcessError(done.returncode, command, done.stdout, done.stderr)
    for line in done.stderr.splitlines():
        if ",msec,task-clock" in line:
            return float(line.split(",")[0]) / 1e3
    raise ValueError(f"perf counted no CPU time: {done.stderr[-500:]}")


def wall_seconds(command: list[str], directory: str) -> float:
    """Raises CalledProcessError."""
    begin = time.perf_counter()
    subprocess.run(command, cwd=directory, capture_output=True, check=True)
    return time.perf_counter() - begin
