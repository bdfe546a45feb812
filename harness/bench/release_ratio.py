"""Measures the CPU time of a run side by side with an earlier release, whose absolute times say nothing on another host."""

import os
import shutil
import statistics
import subprocess

from harness.compare import revisions
from harness.support import BUILD, ROOT

BASELINE = "da89496a"


def baseline_program() -> str:
    """The optimized votesim of BASELINE, or $VOTESIM_BASELINE. Raises CalledProcessError."""
    if given := os.environ.get("VOTESIM_BASELINE"):
        return os.path.abspath(given)
    commit = subprocess.run(["git", "rev-parse", "--verify", BASELINE + "^{commit}"], cwd=ROOT, capture_output=True, text=True, check=True).stdout.strip()
    directory = os.path.join(BUILD, "revisions", commit)
    if not os.path.isdir(directory):
        revisions.unpack(commit, directory)
    subprocess.run(["make", f"-j{os.cpu_count()}", "all"], cwd=directory, capture_output=True, text=True, check=True)
    return os.path.join(directory, "votesim")


def cpu_seconds(command: list[str], directory: str) -> float:
    """The CPU time of a command and all its descendants. getrusage() would miss those that die with their node.

    Raises CalledProcessError, and ValueError if perf cannot count.
    """
    if not shutil.which("perf"):
        raise ValueError("perf is not installed (apt-get install linux-perf)")
    done = subprocess.run(["perf", "stat", "-x,", "-e", "task-clock", *command], cwd=directory, capture_output=True, text=True, check=True)
    for line in done.stderr.splitlines():
        if ",msec,task-clock" in line:
            return float(line.split(",")[0]) / 1e3
    raise ValueError(f"perf counted no CPU time: {done.stderr[-500:]}")


def compare(program: str, arguments: list[str], directory: str, times: int) -> tuple[float, float]:
    """The median CPU seconds of the baseline and of `program`. They alternate, so that both see the same host load."""
    programs = baseline_program(), program
    pairs = [[cpu_seconds([each, *arguments], directory) for each in programs] for _ in range(times)]
    return statistics.median(pair[0] for pair in pairs), statistics.median(pair[1] for pair in pairs)
