"""Measures a run side by side with the previous release, whose absolute times say nothing on another host."""

import functools
import os
import shutil
import statistics
import subprocess
import time
from collections.abc import Callable

from harness.bench.compare.release import previous_release
from harness.bench.compare.revisions import build_revision
from harness.support import ROOT


@functools.cache
def baseline_program() -> str:
    """The optimized votesim of the previous release, or $VOTESIM_BASELINE. Raises RevisionError."""
    if given := os.environ.get("VOTESIM_BASELINE"):
        return os.path.abspath(given)
    return os.path.join(build_revision(previous_release(ROOT), ("build-bench",)), "build/release/votesim")


def side_by_side(one: Callable[[], float], other: Callable[[], float], times: int) -> tuple[float, float]:
    """The median of `one`, and the median of one / other over adjacent measurements, each going first in turn.

    That resolves a few percent on a host whose speed varies.
    """
    pairs = [(one(), other()) if turn % 2 else (other(), one())[::-1] for turn in range(times)]
    return statistics.median(first for first, _ in pairs), statistics.median(first / second for first, second in pairs)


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
