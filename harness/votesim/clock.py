"""Makes the module time and asyncio follow the virtual time of a cluster."""

from __future__ import annotations

import contextlib
import math
import pkgutil
import selectors
import sys
import sysconfig
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any

from .cluster import HOUR_NS, Cluster
from .exceptions import InputError

SECOND_NS = 10**9
CLOCKS = ("time", "monotonic", "perf_counter")
# Python 3.9 has no list of them.
STANDARD_MODULES = getattr(sys, "stdlib_module_names", None) or [module.name for module in pkgutil.iter_modules([sysconfig.get_path("stdlib")])]
# Their timeouts and durations stay real.
KEPT_REAL = {*STANDARD_MODULES, "_pytest", "pytest_timeout", "xdist", "execnet", "hypothesis"} - {"time"}
# An endless wait of asyncio gives other threads, such as an executor's, so long to end it.
THREAD_GRACE_S = 0.05


def _require_simulated(cluster: Cluster) -> None:
    if cluster._live:
        raise InputError("sleeps in virtual time need a simulated cluster: with programs or real daemons, use wait() or advance()")


class VirtualTime:
    """A context manager. Inside it, clocks and sleeps follow `cluster`; while that is None or closed, they are real.

    Only the thread that enters it advances the cluster. The sleeps of other threads take real time.
    """

    def __init__(self, cluster: Cluster | None = None) -> None:
        self._real = {name: getattr(time, name) for name in ("sleep", *CLOCKS, *(f"{clock}_ns" for clock in CLOCKS))}
        self._real_select = selectors.DefaultSelector.select
        self._thread = threading.get_ident()
        self._offsets_ns: dict[str, int] = {}
        self._undo = contextlib.ExitStack()
        self.cluster: Cluster | None = None
        self.follow(cluster)

    def follow(self, cluster: Cluster | None) -> None:
        """The clocks go on from their next whole second, so that code which rounds behaves the same in every run."""
        if self.cluster:
            self.cluster._calls_interject = False
        if cluster:
            cluster._calls_interject = not cluster.real
            seconds = cluster.now_ns // SECOND_NS
            self._offsets_ns = {clock: (self._read_ns(clock) // SECOND_NS + 1 - seconds) * SECOND_NS for clock in CLOCKS}
        self.cluster = cluster

    def _running(self) -> Cluster | None:
        return self.cluster if self.cluster and not self.cluster.closed else None

    def _driven(self) -> Cluster | None:
        return self._running() if threading.get_ident() == self._thread else None

    def _read_ns(self, clock: str) -> int:
        cluster = self._running()
        return self._offsets_ns[clock] + cluster.now_ns if cluster and not cluster.real else int(self._real[f"{clock}_ns"]())

    def _sleep(self, seconds: float) -> None:
        if (cluster := self._driven()) and seconds > 0:
            _require_simulated(cluster)
            cluster.advance(max(seconds, 1 / SECOND_NS))
        else:
            self._real["sleep"](seconds)

    def _select(self, selector: Any, timeout: float | None = None) -> Any:
        """May return no events before the timeout, because an on_callback may have given the event loop something to do."""
        cluster = self._driven()
        if not cluster or timeout is not None and timeout <= 0:
            return self._real_select(selector, timeout)
        if events := self._real_select(selector, THREAD_GRACE_S if timeout is None and threading.active_count() > 1 else 0):
            return events
        _require_simulated(cluster)
        start_ns = cluster.now_ns
        # A microsecond more, since a float cannot tell nanoseconds apart on a large clock.
        cluster._advance_to_event(HOUR_NS if timeout is None else math.ceil(timeout * SECOND_NS) + 1000)
        is_idle = timeout is None and not cluster.closed and cluster.now_ns - start_ns >= HOUR_NS
        return self._real_select(selector, None if is_idle else 0)

    def _replacements(self) -> Iterator[tuple[str, Callable[..., Any]]]:
        yield "sleep", self._sleep
        for clock in CLOCKS:
            yield f"{clock}_ns", lambda clock=clock: self._read_ns(clock)
            yield clock, lambda clock=clock: self._read_ns(clock) / SECOND_NS

    def _replace(self, owner: object, name: str, value: object) -> None:
        self._undo.callback(setattr, owner, name, getattr(owner, name))
        setattr(owner, name, value)

    def __enter__(self) -> "VirtualTime":
        self._thread = threading.get_ident()
        replacements = {id(self._real[name]): function for name, function in self._replacements()}
        for module_name, module in list(sys.modules.items()):  # also what `from time import sleep` has bound
            if module_name.partition(".")[0] not in KEPT_REAL:
                for name, value in list(getattr(module, "__dict__", {}).items()):
                    if id(value) in replacements:
                        self._replace(module, name, replacements[id(value)])
        self._replace(selectors.DefaultSelector, "select", lambda selector, timeout=None: self._select(selector, timeout))
        return self

    def __exit__(self, *details: object) -> None:
        self._undo.close()
        self.follow(None)
