"""The arguments of Cluster.wait_until(), and the values that its condition returns."""

from __future__ import annotations

import inspect
import io
import subprocess
from collections.abc import AsyncIterator, Iterator
from typing import Union

from .exceptions import CheckFailed, InputError, is_ours

__tracebackhide__ = is_ours
Ignored = Union[type[Exception], tuple[type[Exception], ...]]
# A failed check is raised only once, so a test that swallowed it would pass.
NEVER_IGNORED = (CheckFailed, InputError)
ALLOWANCE_MAX_NS = 10**7


def allowance_ns(within_ns: int) -> int:
    """How late a poll may return. The last one starts at the deadline, and a request between nodes takes a moment."""
    return min(within_ns // 100, ALLOWANCE_MAX_NS)


def check_ignored(ignore: object) -> None:
    for kind in ignore if isinstance(ignore, tuple) else [ignore]:
        if not isinstance(kind, type) or not issubclass(kind, Exception):
            raise InputError(f"ignore: expected an exception class or a tuple of them, not {kind!r}: write ignore=OSError")
        if issubclass(kind, NEVER_IGNORED):
            raise InputError(f"ignore: {kind.__name__} cannot be ignored: for a command that may fail, "
                             "write run(..., check=False).returncode == 0")


def reject_always_true(value: object) -> None:
    """Python takes these values as true, whatever the test has meant them to compute."""
    if isinstance(value, (Iterator, AsyncIterator)) and not isinstance(value, io.IOBase):
        kind, fix = f"an iterator ({type(value).__name__})", "pass it to any() or list()"
    elif inspect.isawaitable(value):
        if inspect.iscoroutine(value):
            value.close()  # or Python would also warn that it was never awaited
        kind, fix = "an awaitable", "pass it to asyncio.run()"
    elif inspect.isroutine(value):
        kind, fix = "a function", "call it"
    elif isinstance(value, subprocess.CompletedProcess) and value.returncode:
        kind, fix = f"the result of a command with exit status {value.returncode}", "test its returncode or its stdout"
    else:
        return
    raise InputError(f"wait_until(): the condition has returned {kind}, which is always true: {fix}")
