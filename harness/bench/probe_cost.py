"""`votesim probe` on small C clients: its CPU time beside version 1.2.0, and its memory."""

import contextlib
import functools
import re
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from harness.bench import release_ratio
from harness.bench.release_ratio import VERSION_1_2_0
from harness.mutation.cluster_daemons import Variant
from harness.support import ROOT

CLIENTS = ("scenarios/programs/poll.c", "harness/tests/data/clients/exits.c", "harness/tests/data/clients/backoff.c")
ARGUMENTS = ["probe", "-q", "-j2", "--", "./client"]


def tree_kilobytes(pid: str) -> int:
    """The proportional set size of a process and its descendants. Those that share all their memory count twice."""
    total = 0
    with contextlib.suppress(OSError):  # it has exited
        total += sum(map(int, re.findall(r"^Pss: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text(), re.MULTILINE)))
        for children in Path(f"/proc/{pid}/task").glob("*/children"):
            total += sum(map(tree_kilobytes, children.read_text().split()))
    return total


def peak_megabytes(command: list[str], directory: str) -> float:
    """Sampled. Raises CalledProcessError."""
    peak = 0
    with subprocess.Popen(command, cwd=directory, stdout=subprocess.DEVNULL) as process:
        while process.poll() is None:
            peak = max(peak, tree_kilobytes(str(process.pid)))
            time.sleep(0.005)
    if process.returncode:
        raise subprocess.CalledProcessError(process.returncode, command)
    return peak / 1000


def cluster_figures(program: str, times: int) -> Iterator[tuple[str, str, str, list[str], float]]:
    """Like figures(). All surveys count as a cost of the cluster scenarios."""
    for variant in Variant("rank"), Variant("sticky"):
        with tempfile.TemporaryDirectory() as directory:
            start, end = [program, "probe", "-q", "-j2", *variant.options], ["--", variant.build(Path(directory))]
            cluster, whole = (functools.partial(release_ratio.cpu_seconds, [*start, "--only", only, *end], directory) for only in ("cluster-*", "*"))
            seconds, share = release_ratio.side_by_side(cluster, whole, times)
            megabytes = peak_megabytes(start + end, directory)
        ratio = share / (1 - share)
        yield f"cluster scenarios of {variant.daemon}.c, CPU", f"{seconds:.2f} s, {ratio:.2f} times the others'", "<= 1 times", start + end, ratio
        yield f"probe of {variant.daemon}.c as a cluster, memory", f"{megabytes:.0f} MB", "<= 200 MB", start + end, megabytes


def figures(program: str, times: int) -> Iterator[tuple[str, str, str, list[str], float]]:
    """What, measured, target, command, value. Raises CalledProcessError, ValueError."""
    released = release_ratio.baseline_program(VERSION_1_2_0)
    if not released:
        raise ValueError(f"there is no commit {VERSION_1_2_0} here")
    command = [program, *ARGUMENTS]
    for source in (Path(ROOT, client) for client in CLIENTS):
        with tempfile.TemporaryDirectory() as directory:
            subprocess.run(["cc", source, "-Wl,--as-needed", "-lvotequorum", "-lquorum", "-o", f"{directory}/client"], check=True)
            ours, theirs = (functools.partial(release_ratio.cpu_seconds, [each, *ARGUMENTS], directory) for each in (program, released))
            seconds, ratio = release_ratio.side_by_side(ours, theirs, times)
            megabytes = peak_megabytes(command, directory)
        yield f"probe of {source.name}, CPU", f"{seconds:.2f} s, {ratio:.2f} times {VERSION_1_2_0}'s", "<= 1.5 times", command, ratio
        yield f"probe of {source.name}, memory", f"{megabytes:.0f} MB", "<= 200 MB", command, megabytes
    yield from cluster_figures(program, times)
