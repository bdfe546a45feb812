"""`votesim probe`: its CPU time and its memory."""

import contextlib
import functools
import re
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from harness.bench import release_ratio
from harness.mutation import request_store
from harness.mutation.cluster_daemons import Variant
from harness.support import ROOT

CLIENTS = ("scenarios/programs/poll.c", "harness/tests/data/clients/exits.c", "harness/tests/data/clients/backoff.c")
LOOP = "while :; do if corosync-quorumtool -s >/dev/null; then echo OK; else echo CRITICAL; fi; sleep 10; done"
PROBE = ["probe", "-q", "-j2"]

Figure = tuple[str, str, str, list[str], float]  # what, measured, target, command, value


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


def cluster_figures(program: str, times: int) -> Iterator[Figure]:
    """All surveys count as a cost of the cluster scenarios."""
    for variant in Variant("rank"), Variant("sticky"):
        with tempfile.TemporaryDirectory() as directory:
            start, end = [program, "probe", "-q", "-j2", *variant.options], ["--", variant.build(Path(directory))]
            cluster, whole = (functools.partial(release_ratio.cpu_seconds, [*start, "--only", only, *end], directory) for only in ("cluster-*", "*"))
            seconds, share = release_ratio.side_by_side(cluster, whole, times)
            megabytes = peak_megabytes(start + end, directory)
        ratio = share / (1 - share)
        yield f"cluster scenarios of {variant.daemon}.c, CPU", f"{seconds:.2f} s, {ratio:.2f} times the others'", "<= 1 times", start + end, ratio
        yield f"probe of {variant.daemon}.c as a cluster, memory", f"{megabytes:.0f} MB", "<= 200 MB", start + end, megabytes


def request_figures(program: str, times: int) -> Iterator[Figure]:
    """Beside the cluster scenarios of the same store without requests."""
    with tempfile.TemporaryDirectory() as directory:
        start, end = [program, *PROBE, "--only", "cluster-*"], ["--", request_store.build("SOUND", Path(directory))]
        command = [*start, *request_store.OPTIONS, *end]
        used, idle = (functools.partial(release_ratio.cpu_seconds, each, directory) for each in (command, start + end))
        seconds, ratio = release_ratio.side_by_side(used, idle, times)
        megabytes = peak_megabytes(command, directory)
    yield "probe of store.c with requests, CPU", f"{seconds:.2f} s, {ratio:.2f} times that without", "", command, ratio
    yield "probe of store.c with requests, memory", f"{megabytes:.0f} MB", "<= 200 MB", command, megabytes


def cpu_figure(what: str, command: list[str], directory: str, times: int, status: int = 0) -> Figure:
    seconds = statistics.median(release_ratio.cpu_seconds(command, directory, status) for _ in range(times))
    return f"probe of {what}, CPU", f"{seconds:.2f} s", "", command, seconds


def client_figures(program: str, times: int) -> Iterator[Figure]:
    """Raises CalledProcessError and ValueError, as do the next two."""
    command = [program, *PROBE, "--", "./client"]
    for source in (Path(ROOT, client) for client in CLIENTS):
        with tempfile.TemporaryDirectory() as directory:
            subprocess.run(["cc", source, "-Wl,--as-needed", "-lvotequorum", "-lquorum", "-o", f"{directory}/client"], check=True)
            yield cpu_figure(source.name, command, directory, times)
            megabytes = peak_megabytes(command, directory)
        yield f"probe of {source.name}, memory", f"{megabytes:.0f} MB", "<= 200 MB", command, megabytes
    yield from cluster_figures(program, times)
    yield from request_figures(program, times)


def loop_figure(program: str) -> Figure:
    command = [program, *PROBE, "--active", "OK", "--inactive", "CRITICAL", "--", "sh", "-c", LOOP]
    with tempfile.TemporaryDirectory() as directory:
        return cpu_figure("a loop around corosync-quorumtool", command, directory, times=1)


def pacemaker_figure(program: str) -> Figure:
    with tempfile.TemporaryDirectory() as directory:
        return cpu_figure("pacemakerd", [program, *PROBE, "--", "pacemakerd"], directory, times=1, status=1)
