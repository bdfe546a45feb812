"""What --coverage adds to a short run with a program."""

import os
import shutil
import statistics
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from harness.bench.probe_cost import Figure
from harness.bench.release_ratio import cpu_seconds
from harness.support import ROOT

SCENARIO = """\
scenario: short
cluster: {nodes: 3}
programs: {app: {node: 1, run: ./client}}
steps: [start: all, run: app, {stop: 3, expect: {exit: {app: running}}}]
"""
PAIRS_FOR_EACH_TIME = 8  # the difference is far smaller than a run


def gcov_seconds(directory: str) -> float:
    """Of the two calls that votesim makes."""
    gcov = shutil.which("gcov") or "gcov"
    calls = ["--version"], ["--json-format", "--stdout", "--branch-probabilities", "client-leader.gcno"]
    return sum(cpu_seconds([gcov, *arguments], directory) for arguments in calls)


def figures(program: str, times: int) -> Iterator[Figure]:
    """Raises CalledProcessError."""
    builds: dict[str, list[str]] = {"a plain build": [], "a build for gcov, besides gcov": ["--coverage"]}
    for name, flags in builds.items():
        with tempfile.TemporaryDirectory() as directory:
            Path(directory, "s.yaml").write_text(SCENARIO, encoding="utf-8")
            subprocess.run(["gcc", "-g", *flags, os.path.join(ROOT, "scenarios/programs/leader.c"), "-lvotequorum", "-o", "client"], cwd=directory, check=True)
            plain = [program, "run", "-q", "--programs", "s.yaml"]
            command = [*plain, "--coverage", "out"]
            added = 1e3 * statistics.median(cpu_seconds(command, directory) - cpu_seconds(plain, directory) - (gcov_seconds(directory) if flags else 0)
                                            for _ in range(times * PAIRS_FOR_EACH_TIME))
        yield f"CPU time that --coverage adds to a short run: {name}", f"{added:.1f} ms", "<= 10 ms", command, added
