"""No test may hang the others: after its time its processes are ended, what waits for them goes on, and the test has failed."""

import contextlib
import os
import signal
import threading
from collections.abc import Iterator

TEST_S = 900.0
AGAIN_S = 5.0


def children_of(pid: int) -> list[int]:
    """All processes that a process has started, and theirs."""
    parents: dict[int, list[int]] = {}
    for name in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError), open(f"/proc/{name}/stat", encoding="utf-8", errors="replace") as file:
            parents.setdefault(int(file.read().rpartition(")")[2].split()[1]), []).append(int(name))
    found = [pid]
    for process in found:
        found += parents.get(process, [])
    return found[1:]


class Limit:
    """The time of one test."""

    def __init__(self, name: str, seconds: float = TEST_S) -> None:
        self.name, self.seconds = name, seconds
        self.is_over = False
        self._done = threading.Event()

    def _watch(self) -> None:
        wait_s = self.seconds
        while not self._done.wait(wait_s):
            self.is_over = True
            for process in children_of(os.getpid()):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(process, signal.SIGKILL)
            wait_s = AGAIN_S

    def __str__(self) -> str:
        return f"{self.name} took more than {self.seconds:g} s, so its processes were ended"

    @contextlib.contextmanager
    def watch(self) -> Iterator[None]:
        """While the test runs."""
        thread = threading.Thread(target=self._watch, daemon=True)
        thread.start()
        try:
            yield
        finally:
            self._done.set()
            thread.join()
