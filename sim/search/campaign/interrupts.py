"""Signals that end a campaign, and a clock that does not advance while the process is suspended."""

from __future__ import annotations

import os
import signal
import threading
import time
from typing import Any, Callable, TypeVar

T = TypeVar("T")

REPEAT_SECONDS = 1.0  # timeout(1) and terminals deliver one request as several signals
DEADLINE_SECONDS = 20  # after the first signal the process ends, whatever it waits for
TICK_SECONDS = 0.1
GAP_SECONDS = 0.5  # a longer gap between two ticks means that the process was suspended


class StopSignal:
    """The first signal ends the campaign gracefully, a later one immediately. An ignored signal, as under nohup, stays ignored."""

    def __init__(self) -> None:
        self.by, self.since = 0, 0.0
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            if signal.getsignal(number) != signal.SIG_IGN:
                signal.signal(number, self._handle)

    def _handle(self, number: int, _frame: object) -> None:
        if not self.by:
            self.by, self.since = number, time.monotonic()
            signal.signal(signal.SIGALRM, lambda _number, _frame: self.end())
            signal.alarm(DEADLINE_SECONDS)
        elif time.monotonic() - self.since > REPEAT_SECONDS:
            self.end()

    def __call__(self) -> bool:
        return self.by != 0

    def end(self) -> None:
        """Dies of the signal itself, so that the parent sees the cause."""
        signal.signal(self.by, signal.SIG_DFL)
        os.kill(os.getpid(), self.by)
        os._exit(128 + self.by)  # process 1 of a container is not ended by its own signal


class Clock:
    """Counts the seconds in which this process was not suspended (SIGSTOP, Ctrl-Z, a batch system)."""

    def __init__(self) -> None:
        self._tick = 0.0, time.monotonic()
        threading.Thread(target=self._run, daemon=True).start()

    def _at(self, now: float) -> float:
        seconds, then = self._tick
        return seconds + min(max(0.0, now - then), GAP_SECONDS)

    def _run(self) -> None:
        while True:
            time.sleep(TICK_SECONDS)
            now = time.monotonic()
            self._tick = self._at(now), now

    def __call__(self) -> float:
        return self._at(time.monotonic())


def call_within(seconds: float, is_stopped: Callable[[], bool], function: Callable[[], T]) -> T:
    """Calls a function that may block forever. Raises TimeoutError when the time is up or the campaign is stopped."""
    outcome: dict[str, Any] = {}

    def call() -> None:
        try:
            outcome["value"] = function()
        except Exception as exception:
            outcome["error"] = exception
        except BaseException as exception:  # asyncio's CancelledError
            outcome["error"] = RuntimeError(type(exception).__name__)

    thread = threading.Thread(target=call, daemon=True)
    thread.start()
    for _ in range(max(1, round(seconds / TICK_SECONDS))):  # counted, not measured: the process may be stopped meanwhile
        thread.join(TICK_SECONDS)
        if "error" in outcome:
            raise outcome["error"]
        if outcome:
            value: T = outcome["value"]
            return value
        if is_stopped():
            break
    raise TimeoutError("no answer")
