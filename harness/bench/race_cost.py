"""Runs with programs beside the previous release, which ran them in one outcome of each race."""

import functools
import json
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from harness.bench import release_ratio
from harness.bench.probe_cost import Figure
from harness.conform.generator import timed_faults
from harness.mutation import roles


def figure(what: str, command: list[str], directory: str, times: int, aim: float) -> Figure:
    """The previous release fails some of the scenarios."""
    old_command = [release_ratio.baseline_program(), *command[1:]]
    old_status = subprocess.run(old_command, cwd=directory, capture_output=True, check=False).returncode
    seconds, ratio = release_ratio.side_by_side(functools.partial(release_ratio.cpu_seconds, command, directory),
                                                functools.partial(release_ratio.cpu_seconds, old_command, directory, min(old_status, 1)), times)
    return f"{what}, CPU", f"{seconds:.2f} s, {ratio:.2f} times the previous release's", f"<= {aim} times", command, ratio


def figures(program: str, times: int) -> Iterator[Figure]:
    """Raises CalledProcessError, RevisionError and ValueError."""
    command = [program, "run", "-q", "-j1", "--programs"]
    with tempfile.TemporaryDirectory() as directory:
        keeper = roles.build(Path(directory))
        timed_faults.write_sweep(Path(directory), keeper)
        yield figure("80 timed faults with keeper.c", [*command, "."], directory, times, 4)
        settled = timed_faults.sweep(keeper)[0] | {"steps": [{"start": "all"}, {"wait": "20s"}, {"isolate": 1}, {"heal": "all"}, {"wait": "70s"}]}
        Path(directory, "settled.yaml").write_text(json.dumps(settled), encoding="utf-8")
        yield figure("20 runs of keeper.c without a race", [*command, "settled.yaml", "--seeds=1..20"], directory, times, 1)
