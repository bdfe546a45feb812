"""Measures a run side by side with an earlier release, whose absolute times say nothing on another host."""

import functools
import os
import shutil
import statistics
import subprocess
import time
from collections.abc import Callable

from harness.bench.compare import revisions
from harness.support import BUILD, ROOT

BASELINE = "da89496a"
LAST_RELEASE = "692dd24e"
VERSION_1_0_1 = "aa79283a"
VERSION_1_1_0 = "e726a623"
VERSION_1_3_0 = "10145622"


@functools.cache
def baseline_program(release: str = BASELINE) -> str | None:
    """The optimized votesim of a release, or $VOTESIM_BASELINE. None: this copy lacks the commit. Raises CalledProcessError."""
    if given := os.environ.get("VOTESIM_BASELINE"):
        return os.path.abspath(given)
    commit = subprocess.run(["git", "rev-parse", "--verify", release + "^{commit}"], cwd=ROOT, capture_output=True, text=True, check=False).stdout.strip()
    if not commit:
        return None
    directory = os.path.join(BUILD, "revisions", commit)
    if not os.path.isdir(directory):
        revisions.unpack(commit, directory)
    subprocess.run(["make", f"-j{os.cpu_count()}", "CONFIG=release", "all"], cwd=directory, capture_output=True, text=True, check=True)
    return os.path.join(directory, "votesim")


def built_beside(program: str, target: str) -> str:
    """Builds another optimized program in the tree of a release's votesim. Raises CalledProcessError."""
    directory = os.path.dirname(program)
    subprocess.run(["make", f"-j{os.cpu_count()}", "CONFIG=release", target], cwd=directory, capture_output=True, check=True)
    return os.path.join(directory, target)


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


def compare(measure: Callable[[list[str], str], float], program: str, arguments: list[str], directory: str, times: int) -> tuple[float, str]:
    """The median seconds of `program`, and their ratio to the baseline's in words."""
    baseline = baseline_program() or ""
    if not baseline:
        return statistics.median(measure([program, *arguments], directory) for _ in range(times)), f"not compared: no commit {BASELINE} here"
    seconds, ratio = side_by_side(lambda: measure([program, *arguments], directory), lambda: measure([baseline, *arguments], directory), times)
    return seconds, f"{ratio:.2f} times {BASELINE}'s"
