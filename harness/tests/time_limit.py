"""A time limit for each test. When it expires, the test's processes are killed, which unblocks the test, and the test fails."""

import contextlib
import os
import signal
import threading
from collections.abc import Iterator

from harness.conform.live.processes import stat_fields

TEST_S = 900.0
REPEAT_S = 5.0


def descendants(pid: int) -> list[int]:
    """All direct and indirect children of a process."""
    children: dict[int, list[int]] = {}
    for name in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            children.setdefault(int(stat_fields(name)[1]), []).append(int(name))
    found = [pid]
    for process in found:
        found += children.get(process, [])
    return found[1:]


class Limit:
    """The time limit of one test."""

    def __init__(self, name: str, seconds: float = TEST_S) -> None:
        self.name, self.seconds = name, seconds
        self.expired = False
        self._done = threading.Event()

    def _watch(self) -> None:
        wait_s = self.seconds
        while not self._done.wait(wait_s):
            self.expired = True
            for process in descendants(os.getpid()):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(process, signal.SIGKILL)
            wait_s = REPEAT_S

    def __str__(self) -> str:
        return f"{self.name} took more than {self.seconds:g} s, so its processes were killed"

    @contextlib.contextmanager
    def watch(self) -> Iterator[None]:
        """Enforces the limit for the duration of the block."""
        thread = threading.Thread(target=self._watch, daemon=True)
        thread.start()
        try:
            yield
        finally:
            self._done.set()
            thread.join()
