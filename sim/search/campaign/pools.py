"""Where runs are executed: on the cores of this host, or on the workers of a Dask scheduler."""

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
from terminal import CampaignError
from votesim_shard import Job, one_line

DEBIAN_PYTHON = "/usr/bin/python3"
TIMEOUT_ERRORS = TimeoutError, asyncio.TimeoutError, concurrent.futures.TimeoutError  # the same class since Python 3.11
CONNECT_SECONDS = 15
REQUEST_SECONDS = 40  # for each try
REQUEST_TRIES = 3
SCHEDULER_LOST = "the scheduler is gone; when it is back, the same command resumes the campaign"


class Task(Protocol):
    """What concurrent.futures and Dask have in common."""

    def done(self) -> bool: ...
    def result(self, timeout: float) -> Any: ...
    def cancel(self) -> Any: ...


class WorkerPool(Protocol):
    program: str  # the path of votesim on the workers; "": each finds its own

    def workers(self) -> dict[str, int]:
        """The current workers by name, with the number of concurrent jobs of each."""

    def rejection_reason(self, worker: str) -> str:
        """Why the worker must get no job, as a phrase that follows its name; "" if it is usable."""

    def submit(self, worker: str, function: Callable[..., Any], job: Job) -> Task: ...

    def close(self) -> None: ...


class LocalTask:
    def __init__(self, threads: concurrent.futures.Executor, function: Callable[..., Any], job: Job) -> None:
        self.cancelled = threading.Event()
        self.future = threads.submit(function, job, self.cancelled.is_set)

    def done(self) -> bool:
        return self.future.done()

    def result(self, timeout: float) -> Any:
        return self.future.result(timeout)

    def cancel(self) -> None:
        self.cancelled.set()


class LocalPool:
    def __init__(self, program: str, jobs: int) -> None:
        self.program, self.jobs = program, jobs
        self.threads = concurrent.futures.ThreadPoolExecutor(jobs)

    def workers(self) -> dict[str, int]:
        return {"this machine": self.jobs}

    def rejection_reason(self, worker: str) -> str:
        return ""

    def submit(self, worker: str, function: Callable[..., Any], job: Job) -> Task:
        return LocalTask(self.threads, function, job)

    def close(self) -> None:
        self.threads.shutdown(cancel_futures=True)


class DaskTask:
    def __init__(self, scheduler: DaskPool, future: Any) -> None:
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
    """Imports Dask with its log and warnings turned off: errors are reported here, in one line each."""
    warnings.simplefilter("ignore")
    logging.disable(logging.CRITICAL)
    try:
        import distributed
    except ImportError as exception:
        if os.path.exists(DEBIAN_PYTHON) and not os.path.samefile(sys.executable, DEBIAN_PYTHON):
            os.execv(DEBIAN_PYTHON, [DEBIAN_PYTHON, "-B", *sys.argv])  # Debian's packages are for its own Python
        raise CampaignError("--scheduler needs Dask: apt-get install python3-distributed") from exception
    warnings.simplefilter("ignore")
    return distributed


def describe(exception: Exception) -> str:
    return one_line(str(exception)) or type(exception).__name__


class DaskPool:
    """The campaign itself assigns ranges to workers, so that it knows what a lost worker had."""

    program = ""

    def __init__(self, address: str, is_stopped: Callable[[], bool] = lambda: False) -> None:
        self.dask, self.is_stopped = import_dask(), is_stopped
        self.known: dict[str, int] = {}
        try:
            self.dask.comm.get_address_host_port(address)  # with a malformed address, a client keeps retrying
        except ValueError as exception:
            raise CampaignError(f"--scheduler expects an address, such as tls://HOST:8786: {exception}") from exception
        if address.startswith("tls:") and not self.dask.Security().get_connection_args("client").get("ssl_context"):
            raise CampaignError(f"{address} needs certificates: name them in Dask's configuration, distributed.comm.tls")
        try:
            versions = call_within(CONNECT_SECONDS + 5, is_stopped, lambda: asyncio.run(self._versions_at(address)))
            if mismatch := self._mismatch(versions):
                raise CampaignError(f"the scheduler at {address} {mismatch}")
            self.client = call_within(CONNECT_SECONDS + 5, is_stopped, lambda: self.dask.Client(address, timeout=CONNECT_SECONDS, set_as_default=False))
        except CampaignError:
            raise
        except Exception as exception:
            raise CampaignError(f"no Dask scheduler answers at {address}: {describe(exception)}") from exception
        self.versions: dict[str, Any] = {}  # of workers
        self.uploaded: set[str] = set()

    async def _versions_at(self, address: str) -> Any:
        """Does not use a client, which a different version may refuse."""
        arguments = self.dask.Security().get_connection_args("client")
        async with self.dask.rpc(address, timeout=CONNECT_SECONDS, connection_args=arguments) as scheduler:
            return await scheduler.versions()

    def _mismatch(self, versions: Any) -> str:
        remote, local = versions["packages"]["distributed"], self.dask.__version__
        if str(remote).split("+")[0] == local.split("+")[0]:
            return ""
        return f"has Dask {remote}, but this host has {local}: install the same version everywhere"

    def _request(self, function: Callable[[], Any]) -> Any:
        """Retries, because a request fails if this process was suspended meanwhile."""
        for _ in range(REQUEST_TRIES):
            if self.client.status != "running" or self.is_stopped():
                break
            with contextlib.suppress(Exception):
                return call_within(REQUEST_SECONDS, lambda: self.is_stopped() or self.client.status != "running", function)
        raise CampaignError(SCHEDULER_LOST)

    def workers(self) -> dict[str, int]:
        self.known = self._request(self.client.nthreads)  # scheduler_info() of newer versions lists only five
        return self.known

    def _broadcast(self, message: dict[str, Any], workers: list[str]) -> dict[str, Any]:
        """Returns the answers of the workers that replied."""
        answers: dict[str, Any] = self._request(lambda: self.client.sync(self.client.scheduler.broadcast, msg=message, workers=workers, on_error="ignore"))
        return answers

    def rejection_reason(self, worker: str) -> str:
        if worker not in self.versions:
            self.versions.update(self._broadcast({"op": "versions"}, [name for name in self.known if name not in self.versions]))
        if worker not in self.versions:
            return "does not answer the scheduler"
        return self._mismatch(self.versions[worker])

    def submit(self, worker: str, function: Callable[..., Any], job: Job) -> Task:
        if not self.uploaded:
            for module in (votesim_builds, votesim_shard):
                self._request(lambda: self.client.upload_file(module.__file__))  # also to workers that come later
                self.uploaded.add(module.__name__)
        try:
            return DaskTask(self, self.client.submit(function, job, workers=[worker], pure=False))
        except Exception as exception:
            self.workers()
            raise CampaignError(f"Dask does not accept a job: {describe(exception)}") from exception

    def close(self) -> None:
        with contextlib.suppress(Exception):
            call_within(1, lambda: False, self.client.close)
