"""Runs library clients against real and simulated daemons.

A *.transcript file in this directory has commands of calls.py or groups.py for node 1 of a newly started three-node cluster, with the
results from corosync 3.1.7. After editing one, or to record another corosync, run as root:

    python3 -m harness.tests.data.services.transcripts harness/tests/data/services/keys.transcript ...
"""

import contextlib
import glob
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator

from harness.conform.live.cluster import Cluster, Configuration
from harness.support import BUILD, ROOT

DIRECTORY = os.path.dirname(os.path.abspath(__file__))
NAMES = sorted(os.path.basename(path)[:-len(".transcript")] for path in glob.glob(os.path.join(DIRECTORY, "*.transcript")))
CLIENT = [sys.executable, os.path.join(DIRECTORY, "calls.py")]
GROUPS = [sys.executable, os.path.join(DIRECTORY, "groups.py")]
START_S = 10
END_S = 10
# Message counters, which a simulated daemon does not keep.
COUNTERS = "runtime.services."


def read(transcript: str) -> list[str]:
    """The lines of a transcript."""
    with open(os.path.join(DIRECTORY, f"{transcript}.transcript"), encoding="utf-8") as file:
        return file.read().splitlines()


def calls(lines: list[str]) -> str:
    """The commands of a transcript, without their results."""
    return "".join(line.partition(": ")[0].rstrip(":") + "\n" for line in lines if not line.startswith("  "))


class NamedConfiguration(Configuration):
    """A configuration whose nodes have names, as simulated nodes do."""

    def text(self, indices: dict[int, int]) -> str:
        """The text of corosync.conf."""
        text = super().text(indices).replace("transport: udpu", "transport: knet").replace("  secauth: off\n", "")
        for node in self.nodes:
            text = text.replace(f"  nodeid: {node['id']}\n", f"  nodeid: {node['id']}\n  name: node{node['id']}\n")
        return text


def client_of(transcript: str) -> list[str]:
    """The client program for a transcript."""
    return GROUPS if transcript.startswith("groups") else CLIENT


def on_real_daemons(lines: list[str], client: list[str]) -> list[str]:
    """Run the commands of `lines` against a real cluster. Raises CalledProcessError if the client fails."""
    with Cluster([1, 2, 3], NamedConfiguration([{"id": 1}, {"id": 2}, {"id": 3}], [])) as cluster:
        for nodeid in (1, 2, 3):
            cluster.start(nodeid)
        enter = cluster.nodes[1].namespace.enter
        until = time.monotonic() + START_S
        while "Nodes:            3" not in subprocess.run(enter("corosync-quorumtool", "-s"), capture_output=True, text=True).stdout:
            if time.monotonic() > until:
                raise TimeoutError("three real nodes did not form a ring")
            time.sleep(0.1)
        time.sleep(1)
        done = subprocess.run(enter(*client), input=calls(lines), capture_output=True, text=True, check=True, timeout=60)
    return [line for line in done.stdout.splitlines() if COUNTERS not in line]


# ---- simulated nodes

SCENARIO = """\
scenario: served
description: Real programs talk to its nodes.
tags: [program-not-started]  # the test starts them
cluster: {{nodes: {nodes}}}
totem: {{token: 600ms, transport: knet}}
programs:
{programs}
steps:
{steps}
"""


def scenario(steps: list[str], nodes: int = 3, serving: int = 3) -> str:
    """A scenario that starts all nodes and then runs `steps`. Nodes 1 to `serving` accept clients."""
    programs = "\n".join(f"  p{nodeid}: {{node: {nodeid}, run: ['true']}}" for nodeid in range(1, serving + 1))
    return SCENARIO.format(nodes=nodes, programs=programs, steps="\n".join(f"  - {step}" for step in ["start: all", *steps]))


def unshare() -> list[str]:
    """A command prefix that runs the rest in a new network namespace."""
    return ["unshare", "--net"] if os.geteuid() == 0 else ["unshare", "--user", "--map-root-user", "--net"]


class ServedCluster:
    """Simulated nodes that serve clients in their own network namespace, and advance one step at a time."""

    def __init__(self, program: str, shim: str, text: str):
        """`program` is serve_ipc, `shim` the result of build_shim(). Raises ValueError with its output if it does not start."""
        self.shim = shim
        self.clients: list[subprocess.Popen] = []
        self.directory = tempfile.TemporaryDirectory(prefix="votesim-served-")
        path = os.path.join(self.directory.name, "served.yaml")
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        self.server = subprocess.Popen([*unshare(), program, path, "test."], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self._read_step()

    def _read_step(self) -> None:
        assert self.server.stdout
        line = self.server.stdout.readline()
        if not line.startswith("step "):
            raise ValueError(line + self.server.stdout.read())

    def step(self) -> None:
        """Run the next step, and return when the cluster has settled."""
        assert self.server.stdin
        self.server.stdin.write("\n")
        self.server.stdin.flush()
        self._read_step()

    def end(self) -> list[str]:
        """Run the remaining steps. Returns the server's summary: verdicts and trace."""
        output, _ = self.server.communicate("\n" * 100, timeout=60)
        return output.splitlines()

    def start(self, node: int, command: list[str], capture: str = "") -> subprocess.Popen:
        """Start a program on a node. `capture` names a file for its IPC traffic."""
        environment = {"PATH": os.environ["PATH"], "LC_ALL": "C", "LD_PRELOAD": self.shim, "SERVICES_PREFIX": f"test.{node}."}
        if capture:
            environment["SERVICES_BYTES"] = capture
        enter = ["nsenter", "--target", str(self.server.pid), "--net"]
        if os.geteuid() != 0:
            enter += ["--user", "--preserve-credentials"]
        self.clients.append(subprocess.Popen([*enter, "env", *(f"{key}={value}" for key, value in environment.items()), *command],
                                             stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True))
        return self.clients[-1]

    def run(self, node: int, command: list[str], text: str = "", capture: str = "") -> tuple[int, list[str]]:
        """Run a program to completion. Returns its exit status and output."""
        process = self.start(node, command, capture)
        output, _ = process.communicate(text, timeout=60)
        return process.returncode, output.splitlines()

    def close(self) -> None:
        """Safe after a failed test. Lets the scenario finish, because a killed server leaves its files in /dev/shm."""
        if self.server.poll() is None:
            try:
                self.server.communicate(timeout=END_S)
            except subprocess.TimeoutExpired:
                self.server.kill()
        self.server.communicate()
        for client in self.clients:
            with contextlib.suppress(BrokenPipeError), client:
                client.kill()
        self.directory.cleanup()


@contextlib.contextmanager
def served(program: str, shim: str, text: str) -> Iterator[ServedCluster]:
    """A ServedCluster that is closed on exit."""
    nodes = ServedCluster(program, shim, text)
    try:
        yield nodes
    finally:
        nodes.close()


def build_shim() -> str:
    """Build the library that is preloaded into clients. Raises CalledProcessError."""
    path = os.path.join(BUILD, "services", "socket_shim.so")
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with tempfile.NamedTemporaryFile(dir=os.path.dirname(path)) as file:
        subprocess.run(["gcc", "-Wall", "-Wextra", "-Werror", "-shared", "-fPIC", "-D_GNU_SOURCE", "-o", file.name, os.path.join(DIRECTORY, "socket_shim.c"),
                        "-Wl,--no-as-needed", "-lqb"], check=True, cwd=ROOT)
        os.link(file.name, f"{path}.{os.getpid()}")
    os.replace(f"{path}.{os.getpid()}", path)
    return path


def main() -> None:
    """Regenerate the given transcripts from real daemons."""
    for path in sys.argv[1:]:
        with open(path, encoding="utf-8") as file:
            lines = file.read().splitlines()
        output = on_real_daemons(lines, client_of(os.path.basename(path)))
        with open(path, "w", encoding="utf-8") as file:
            file.write("".join(line + "\n" for line in output))


if __name__ == "__main__":
    main()
