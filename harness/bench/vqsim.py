"""One corosync-vqsim: its cluster, its commands, and what each node says of itself.

What it prints after a command may be from before its effect, so `show` is asked until it says the same twice and
every ring has all nodes. It reads only files whose path is shorter than eight characters: it gets a /run of its own.
"""

import os
import re
import selectors
import shutil
import subprocess
import time

from harness.conform.live import processes
from harness.conform.live.cluster import Configuration

PROGRAM = "corosync-vqsim"
SETUP = "mount -t tmpfs votesim /run && printf '%s' \"$1\" > /run/c && exec corosync-vqsim -c /run/c"
# Its nodes are processes that outlive it: in a PID namespace of their own they end with its first process.
NAMESPACES = ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child=KILL"]
PROMPT = "#vqsim> "
ANSWER_TIMEOUT_S = 10.0
SETTLE_TIMEOUT_S = 10.0
PAUSE_S = 0.05
ALIKE = 3  # on a busy machine a node may believe what it did for a while after it knows of the others
STATUS = re.compile(r"^(\d+):(\d+): q=(\d) ring=\[([0-9a-f]+)\.([0-9a-f]+)\] nodes=\[([\d ]*)\]$", re.MULTILINE)


class VqsimError(RuntimeError):
    """corosync-vqsim ended, or does not answer."""


def why_unavailable() -> str | None:
    """Why corosync-vqsim cannot run here, in one line; None when it can."""
    if not shutil.which(PROGRAM):
        return "vqsim needs corosync-vqsim (apt-get install corosync-vqsim)"
    if os.geteuid() != 0:
        return "vqsim needs root (namespaces)"
    trial = subprocess.run([*NAMESPACES, "true"], capture_output=True, text=True)
    return f"vqsim needs namespaces: {trial.stderr.strip()}" if trial.returncode else None


class Vqsim:
    """A cluster. Use it as a context manager."""

    def __init__(self, configuration: Configuration):
        """With all nodes up. Raises VqsimError."""
        ids = [node["id"] for node in configuration.nodes]
        text = configuration.text({nodeid: index for index, nodeid in enumerate(ids)})
        self.process = processes.spawn([*NAMESPACES, "sh", "-c", SETUP, "sh", text],
                                       stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        os.set_blocking(self.process.stdout.fileno(), False)
        self.selector = selectors.DefaultSelector()
        self.selector.register(self.process.stdout, selectors.EVENT_READ)
        self._answer()
        self.up = set(ids)
        self.settle()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()

    def close(self) -> None:
        """End it."""
        self.selector.close()
        processes.kill(self.process)

    def _answer(self):
        """Everything up to the next prompt."""
        text, end = "", time.monotonic() + ANSWER_TIMEOUT_S
        while not text.endswith(PROMPT):
            if time.monotonic() > end:
                raise VqsimError(f"no answer: {text}")
            if not self.selector.select(0.1):
                continue
            chunk = self.process.stdout.read()
            if chunk == b"":
                raise VqsimError(f"vqsim exited: {text}")
            text += (chunk or b"").decode()
        return text.removesuffix(PROMPT)

    def command(self, text: str) -> str:
        """Give a command; returns its answer. Raises VqsimError."""
        self.process.stdin.write(text.encode() + b"\n")
        self.process.stdin.flush()
        return self._answer()

    def state(self) -> dict[int, tuple]:
        """By node that is up: (quorate, members, ring), as `show` tells it."""
        return {int(node): (quorate == "1", sorted(map(int, nodes.split())), (int(ring, 16), int(seq, 16)))
                for _, node, quorate, ring, seq, nodes in STATUS.findall(self.command("show"))}

    def settle(self) -> dict[int, tuple]:
        """The state once it stands still. Raises VqsimError when it does not."""
        last, alike, end = None, 0, time.monotonic() + SETTLE_TIMEOUT_S
        while time.monotonic() < end:
            now = self.state()
            alike = alike + 1 if now == last else 0
            if alike >= ALIKE and now.keys() == self.up and all(members == sorted(self.up) for _, members, _ in now.values()):
                return now
            last = now
            time.sleep(PAUSE_S)
        raise VqsimError(f"did not settle: {last}")
