"""`votesim explore corosync.conf` with its default search: the CPU time of the report for clusters of several sizes."""

import resource
import statistics
import subprocess
import tempfile
from pathlib import Path

DEVICE = "device {\nmodel: net\nvotes: 1\nnet {\nhost: 10.0.0.99\nalgorithm: ffsplit\n}\n}\n"
# Name, nodes, settings of quorum, target in seconds.
CLUSTERS = [("2 nodes", 2, "two_node: 1\n", 10), ("2 nodes and a device", 2, DEVICE, 1), ("5 nodes", 5, "", 10),
            ("32 nodes", 32, "last_man_standing: 1\nwait_for_all: 1\n", 10)]


def conf(nodes: int, quorum: str) -> str:
    listed = "".join(f"node {{\nring0_addr: 10.0.0.{node}\nnodeid: {node}\n}}\n" for node in range(1, nodes + 1))
    return f"totem {{\nversion: 2\ncluster_name: c\n}}\nnodelist {{\n{listed}}}\nquorum {{\nprovider: corosync_votequorum\n{quorum}}}\n"


def cpu_s(command: list[str], directory: str) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime
    done = subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)
    if "Summary" not in done.stdout:
        raise subprocess.CalledProcessError(done.returncode, command, done.stdout, done.stderr)
    return resource.getrusage(resource.RUSAGE_CHILDREN).ru_utime - before


def figures(program: str, times: int) -> list[tuple[str, str, str, list[str], float]]:
    command = [program, "explore", "corosync.conf"]
    rows = []
    with tempfile.TemporaryDirectory() as directory:
        for name, nodes, quorum, target_s in CLUSTERS:
            Path(directory, "corosync.conf").write_text(conf(nodes, quorum), encoding="utf-8")
            taken = statistics.median(cpu_s(command, directory) for _ in range(times))
            rows.append((f"report on {name}", f"{taken:.2f} CPU s", f"< {target_s} s", command, taken))
    return rows
