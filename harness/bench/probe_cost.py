"""`votesim probe`: its CPU time and its memory."""

import contextlib
import functools
import re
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

TEST_CLIENTS = Path(ROOT, "harness/tests/data/clients")
FAULTY = (("backoff", "NO_FINALIZE"), ("backoff", "GIVES_UP"), ("daemon", "DIVIDES"), ("exits", "READS_ONE"), ("poller", "KEEPS_DEAD_HANDLE"),
          ("threads", "ONE_THREAD_ENDS"))

DAEMON_AIM = 1.5
DEVICE_CLUSTER = """\
scenario: device
cluster: {nodes: 2, qnetd: false, quorum: {device: {model: net, votes: 1, net: {tls: "off"}}}}
programs:
  server: {node: qnetd, boot: true, run: corosync-qnetd -f -s off}
steps: [start: all]
"""
# The arguments of probe, and its exit status.
DAEMONS = {
    "corosync-notifyd": (["--active", "is now quorate", "--inactive", "has lost quorum", "--", "corosync-notifyd", "-f", "-l"], 1),
    "corosync-qdevice": (["device.yaml", "--", "corosync-qdevice", "-f"], 0),
    "sbd": (["--", "sbd", "-c", "-w", "/dev/watchdog", "watch"], 1),
}

Figure = tuple[str, str, str, list[str], float]  # what, measured, target, command, value


def tree_kilobytes(pid: str) -> int:
    """The proportional set size of a process and its descendants. Those that share all their memory count twice."""
    total = 0
    with contextlib.suppress(OSError):  # it has exited
        total += sum(map(int, re.findall(r"^Pss: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text(), re.MULTILINE)))
        for children in Path(f"/proc/{pid}/task").glob("*/children"):
            total += sum(map(tree_kilobytes, children.read_text().split()))
    return total


def peak_megabytes(command: list[str], directory: str, status: int = 0) -> float:
    """Sampled. Raises CalledProcessError."""
    peak = 0
    with subprocess.Popen(command, cwd=directory, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        while process.poll() is None:
            peak = max(peak, tree_kilobytes(str(process.pid)))
            time.sleep(0.005)
    if process.returncode != status:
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


def build_client(source: Path, directory: str, *flags: str) -> None:
    subprocess.run(["cc", source, "-pthread", "-Wl,--as-needed", *flags, "-lvotequorum", "-lquorum", "-o", f"{directory}/client"], check=True)


def release_figure(what: str, command: list[str], directory: str, times: int, status: int = 0, aim: float = 1.3) -> Figure:
    """Beside the same command of the previous release."""
    new, old = (functools.partial(release_ratio.cpu_seconds, [program, *command[1:]], directory, status)
                for program in (command[0], release_ratio.baseline_program()))
    seconds, ratio = release_ratio.side_by_side(new, old, times)
    return f"probe of {what}, CPU", f"{seconds:.2f} s, {ratio:.2f} times the previous release's", f"<= {aim} times", command, ratio


def spin_figure(program: str, times: int) -> Figure:
    flags = subprocess.check_output(["pkg-config", "--cflags", "--libs", "glib-2.0"], text=True).split()
    with tempfile.TemporaryDirectory() as directory:
        build_client(TEST_CLIENTS / "glib_loop.c", directory, "-DKEEPS_WATCH", *flags)
        return release_figure("a GLib client that spins", [program, *PROBE, "--", "./client"], directory, times, status=1)


def fail_fast_figure(program: str) -> Figure:
    """The sum over several clients, each measured once, beside whole probes of the previous release."""
    command, seconds, whole = [program, *PROBE, "-x", "--", "./client"], 0.0, 0.0
    for name, defect in FAULTY:
        with tempfile.TemporaryDirectory() as directory:
            build_client(TEST_CLIENTS / f"{name}.c", directory, f"-D{defect}")
            seconds += release_ratio.cpu_seconds(command, directory, 1)
            whole += release_ratio.cpu_seconds([release_ratio.baseline_program(), *PROBE, "--", "./client"], directory, 1)
    measured = f"{seconds:.2f} s, {seconds / whole:.2f} times the previous release's whole probes"
    return f"probe -x of {len(FAULTY)} faulty clients, CPU", measured, "<= 0.3 times", command, seconds / whole


def power_figures(program: str, times: int) -> Iterator[Figure]:
    with tempfile.TemporaryDirectory() as directory:
        command = [program, *PROBE, *request_store.OPTIONS, "--only", "cluster-*", "--", request_store.build("SOUND", Path(directory), "ledger")]
        yield release_figure("ledger.c with power losses", command, directory, times)
        megabytes = peak_megabytes(command, directory)
    yield "probe of ledger.c with power losses, memory", f"{megabytes:.0f} MB", "<= 200 MB", command, megabytes


def client_figures(program: str, times: int) -> Iterator[Figure]:
    """Raises CalledProcessError, RevisionError and ValueError, as do the next two."""
    command = [program, *PROBE, "--", "./client"]
    for source in (Path(ROOT, client) for client in CLIENTS):
        with tempfile.TemporaryDirectory() as directory:
            build_client(source, directory)
            yield release_figure(source.name, command, directory, times)
            megabytes = peak_megabytes(command, directory)
        yield f"probe of {source.name}, memory", f"{megabytes:.0f} MB", "<= 100 MB", command, megabytes
    yield spin_figure(program, times)
    yield fail_fast_figure(program)
    yield from cluster_figures(program, times)
    yield from request_figures(program, times)
    yield from power_figures(program, times)


def loop_figure(program: str) -> Figure:
    command = [program, *PROBE, "--active", "OK", "--inactive", "CRITICAL", "--", "sh", "-c", LOOP]
    with tempfile.TemporaryDirectory() as directory:
        return release_figure("a loop around corosync-quorumtool", command, directory, times=1)


def daemon_figures(program: str) -> Iterator[Figure]:
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "device.yaml").write_text(DEVICE_CLUSTER, encoding="utf-8")
        for name, (arguments, status) in DAEMONS.items():
            yield release_figure(name, [program, *PROBE, *arguments], directory, times=1, status=status, aim=DAEMON_AIM)


def pacemaker_figures(program: str) -> Iterator[Figure]:
    command = [program, *PROBE, "--", "pacemakerd"]
    with tempfile.TemporaryDirectory() as directory:
        yield release_figure("pacemakerd", command, directory, times=1, status=1, aim=DAEMON_AIM)
        megabytes = peak_megabytes(command, directory, status=1)
    yield "probe of pacemakerd, memory", f"{megabytes:.0f} MB", "<= 100 MB", command, megabytes
