"""Where runs are executed: on the cores of this machine, or on the workers of a Dask scheduler."""

from __future__ import annotations

import asyncio
import concurrent.futures
import contextlib
import logging
import os
import sys
import threading
import warnings
from typing import Any, Callable, Protocol

import votesim_builds
import votesim_shard
from interrupts import call_within
from terminal import Refused
from votesim_shard import Job, one_line

DEBIAN_PYTHON = "/usr/bin/python3"
LATE = TimeoutError, asyncio.TimeoutError, concurrent.futures.TimeoutError  # one and the same since Python 3.11
CONNECT_SECONDS = 15
ANSWER_SECONDS = 40  # for each of ASKS
ASKS = 3
GONE = "the scheduler is gone; when it is back, the same command resumes the campaign"


class Task(Protocol):
    """What concurrent.futures and Dask have in common."""

    def done(self) -> bool: ...
    def result(self, timeout: float) -> Any: ...
    def cancel(self) -> Any: ...


class Machines(Protocol):
    program: str  # votesim there; "": each has its own

    def workers(self) -> dict[str, int]:
        """Those that are there now, by name, and how many jobs each takes at a time."""

    def obstacle(self, worker: str) -> str:
        """Why it must get no job, to follow its name; "": there is none."""

    def begin(self, worker: str, what: Callable[..., Any], job: Job) -> Task: ...

    def close(self) -> None: ...


class LocalTask:
    def __init__(self, threads: concurrent.futures.Executor, what: Callable[..., Any], job: Job) -> None:
        self.cancelled = threading.Event()
        self.future = threads.submit(what, job, self.cancelled.is_set)

    def done(self) -> bool:
        return self.future.done()

    def result(self, timeout: float) -> Any:
        return self.future.result(timeout)

    def cancel(self) -> None:
        self.cancelled.set()


class ThisMachine:
    def __init__(self, program: str, jobs: int) -> None:
        self.program, self.jobs = program, jobs
        self.threads = concurrent.futures.ThreadPoolExecutor(jobs)

    def workers(self) -> dict[str, int]:
        return {"this machine": self.jobs}

    def obstacle(self, worker: str) -> str:
        return ""

    def begin(self, worker: str, what: Callable[..., Any], job: Job) -> Task:
        return LocalTask(self.threads, what, job)

    def close(self) -> None:
        self.threads.shutdown(cancel_futures=True)


class DaskTask:
    def __init__(self, scheduler: Scheduler, future: Any) -> None:
        self.scheduler, self.future = scheduler, future

    def done(self) -> bool:
        return bool(self.future.done())

    def result(self, timeout: float) -> Any:
        future = self.future
        try:
            return call_within(timeout + 1, self.scheduler.is_stopped, lambda: future.result(timeout=timeout))
        except Exception:
            self.scheduler.workers()  # raises if the scheduler is the cause, and not the runs
            raise

    def cancel(self) -> None:
        with contextlib.suppress(Exception):
            self.future.release()  # unlike cancel(), it does not wait for the scheduler


def import_dask() -> Any:
    """Its log and warnings are turned off: errors are reported here, in one line each."""
    warnings.simplefilter("ignore")
    logging.disable(logging.CRITICAL)
    try:
        import distributed
    except ImportError as problem:
        if os.path.exists(DEBIAN_PYTHON) and not os.path.samefile(sys.executable, DEBIAN_PYTHON):
            os.execv(DEBIAN_PYTHON, [DEBIAN_PYTHON, "-B", *sys.argv])  # Debian's packages are for its own Python
        raise Refused("--scheduler needs Dask: apt-get install python3-distributed") from problem
    warnings.simplefilter("ignore")
    return distributed


def describe(problem: Exception) -> str:
    return one_line(str(problem)) or type(problem).__name__


class Scheduler:
    """The campaign itself assigns ranges to workers, so that it knows what a lost worker had."""

    program = ""

    def __init__(self, address: str, is_stopped: Callable[[], bool] = lambda: False) -> None:
        self.dask, self.is_stopped = import_dask(), is_stopped
        self.known: dict[str, int] = {}
        try:
            self.dask.comm.get_address_host_port(address)  # a client that has begun with another goes on trying
        except ValueError as problem:
            raise Refused(f"--scheduler wants an address, such as tcp://HOST:8786: {problem}") from problem
        if address.startswith("tls:") and not self.dask.Security().get_connection_args("client").get("ssl_context"):
            raise Refused(f"{address} needs certificates: name them in Dask's configuration, distributed.comm.tls")
        try:
            versions = call_within(CONNECT_SECONDS + 5, is_stopped, lambda: asyncio.run(self._versions_at(address)))
            if mismatch := self._mismatch(versions):
                raise Refused(f"the scheduler at {address} {mismatch}")
            self.client = call_within(CONNECT_SECONDS + 5, is_stopped, lambda: self.dask.Client(address, timeout=CONNECT_SECONDS, set_as_default=False))
        except Refused:
            raise
        except Exception as problem:
            raise Refused(f"no Dask scheduler answers at {address}: {describe(problem)}") from problem
        self.versions: dict[str, Any] = {}  # of workers
        self.uploaded: set[str] = set()

    async def _versions_at(self, address: str) -> Any:
        """Without a client, which another version may not even let connect."""
        arguments = self.dask.Security().get_connection_args("client")
        async with self.dask.rpc(address, timeout=CONNECT_SECONDS, connection_args=arguments) as scheduler:
            return await scheduler.versions()

    def _mismatch(self, versions: Any) -> str:
        there, here = versions["packages"]["distributed"], self.dask.__version__
        if str(there).split("+")[0] == here.split("+")[0]:
            return ""
        return f"has Dask {there}, and here is {here}: install the same version everywhere"

    def _ask(self, function: Callable[[], Any]) -> Any:
        """A request that was under way while this process was stopped may fail: it is repeated."""
        for _ in range(ASKS):
            if self.client.status != "running" or self.is_stopped():
                break
            with contextlib.suppress(Exception):
                return call_within(ANSWER_SECONDS, lambda: self.is_stopped() or self.client.status != "running", function)
        raise Refused(GONE)

    def workers(self) -> dict[str, int]:
        self.known = self._ask(self.client.nthreads)  # scheduler_info() of newer versions lists only five
        return self.known

    def _broadcast(self, message: dict[str, Any], workers: list[str]) -> dict[str, Any]:
        """The answers of those that gave one."""
        answers: dict[str, Any] = self._ask(lambda: self.client.sync(self.client.scheduler.broadcast, msg=message, workers=workers, on_error="ignore"))
        return answers

    def obstacle(self, worker: str) -> str:
        if worker not in self.versions:
            self.versions.update(self._broadcast({"op": "versions"}, [name for name in self.known if name not in self.versions]))
        if worker not in self.versions:
            return "does not answer the scheduler"
        return self._mismatch(self.versions[worker])

    def begin(self, worker: str, what: Callable[..., Any], job: Job) -> Task:
        if not self.uploaded:
            for module in (votesim_builds, votesim_shard):
                self._ask(lambda: self.client.upload_file(module.__file__))  # also to workers that come later
                self.uploaded.add(module.__name__)
        try:
            return DaskTask(self, self.client.submit(what, job, workers=[worker], pure=False))
        except Exception as problem:
            self.workers()
            raise Refused(f"Dask does not accept a job: {describe(problem)}") from problem

    def close(self) -> None:
        with contextlib.suppress(Exception):
            call_within(1, lambda: False, self.client.close)
