"""`votesim swarm --programs` on small, correct programs: the CPU time of a run beside version 1.1.0."""

import functools
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from harness.bench import release_ratio
from harness.bench.release_ratio import VERSION_1_1_0
from harness.support import ROOT

PROGRAMS = Path(ROOT, "harness", "tests", "data", "properties")
RUNS = 65  # each kind of first fault is drawn equally often


def seconds_per_run(program: str, directory: str, seeds: Iterator[int]) -> float:
    """Each call searches with the next seed, since the runs of one seed differ much in length."""
    command = [program, "swarm", "--programs", f"--runs={RUNS}", f"--seed={next(seeds)}", "--findings=findings", "s.yaml"]
    return release_ratio.cpu_seconds(command, directory) / RUNS


def figures(program: str, times: int) -> Iterator[tuple[str, str, str, list[str], float]]:
    """What, measured, target, command, value. Raises CalledProcessError, ValueError."""
    released = release_ratio.baseline_program(VERSION_1_1_0)
    if not released:
        raise ValueError(f"there is no commit {VERSION_1_1_0} here")
    for name in ("lease", "stale_quorum", "early_ack"):
        with tempfile.TemporaryDirectory() as directory:
            subprocess.run(["cc", PROGRAMS / f"{name}.c", "-Wl,--as-needed", "-lvotequorum", "-o", f"{directory}/{name}"], check=True)
            shutil.copy(PROGRAMS / f"{name}.yaml", f"{directory}/s.yaml")
            ours, theirs = (functools.partial(seconds_per_run, each, directory, iter(range(times))) for each in (program, released))
            seconds, ratio = release_ratio.side_by_side(ours, theirs, times)
        measured = f"CPU {1e3 * seconds:.0f} ms, {ratio:.2f} times {VERSION_1_1_0}'s"
        yield f"a run of a search of {name}.c", measured, "<= 1.1 times", [program, "swarm", "--programs", f"{name}.yaml"], ratio
