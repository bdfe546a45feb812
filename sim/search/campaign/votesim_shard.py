"""The worker's side: executes a range of runs with votesim swarm, and returns the findings.

This file is uploaded to Dask's workers, so it uses only Python's standard library and votesim_builds.py.
"""

from __future__ import annotations

import contextlib
import json
import os
import platform
import re
import secrets
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass, field
from typing import Callable

from votesim_builds import digest, find_builds

POLL_SECONDS = 0.1
REASON_MAX = 600  # characters

# Reads process group ids, and cleans up at end of file, which it sees however its parent ends, even by kill -9.
JANITOR = """trap '' HUP INT TERM
while read -r line; do group=$line; done
[ -z "$group" ] || kill -s KILL -- "-$group"
rm -rf -- "$1" || { sleep 1; chmod -R u+rwX -- "$1"; rm -rf -- "$1"; }"""
# The child announces itself, so that there is no moment at which it runs unknown to the janitor.
ANNOUNCE = 'echo $$ >&0 && exec "$@" </dev/null'


@dataclass(frozen=True)
class Job:
    """A range of runs, and all that is needed to execute them."""

    arguments: tuple[str, ...]  # of votesim swarm, without its file
    input: str  # "": there is none
    files: dict[str, tuple[bytes | None, int]] | None = field(default=None, repr=False)  # content (None: a directory) and mode; None: run in place
    first: int = 0
    runs: int = 1
    seconds: float = float("inf")  # time limit
    program: str = ""  # votesim; "": the worker's own
    learned: str | None = field(default=None, repr=False)  # a findings file of earlier runs; None: the search does not learn
    installed: tuple[str, ...] = ()  # programs that the worker must have itself
    unchanged: dict[str, str] = field(default_factory=dict)  # digests by path, as the worker's probe found them
    originals: dict[str, str] = field(default_factory=dict, repr=False)  # the coordinator's paths of `files`


@dataclass(frozen=True)
class Result:
    findings: str  # the file of votesim swarm --findings; "": there is none
    error: str = ""  # why there is none
    seconds: float = 0


@dataclass(frozen=True)
class Probe:
    """A worker's version and builds, and whether it can execute a run."""

    result: Result
    version: str = ""
    architecture: str = ""
    builds: dict[str, tuple[str, str]] = field(default_factory=dict)  # path and digest, by label


@dataclass(frozen=True)
class Finished:
    status: int
    stdout: str
    stderr: str

    def reason(self) -> str:
        """Why it failed, in one line."""
        message = one_line(self.stderr).removeprefix("votesim: ")
        if self.status >= 0:
            return message or f"votesim exited with status {self.status}"
        return f"votesim was ended by signal {-self.status} ({signal.strsignal(-self.status)}){': ' if message else ''}{message}"


def one_line(text: str) -> str:
    line = " ".join(text.split())
    return line if len(line) <= REASON_MAX else f"{line[:REASON_MAX // 2]} ... {line[-REASON_MAX // 2:]}"


class Scratch:
    """A private temporary directory, and the commands that run while it exists. Neither outlives this process."""

    def __enter__(self) -> Scratch:
        self.path = os.path.abspath(os.path.join(tempfile.gettempdir(), f"votesim-campaign-{secrets.token_hex(12)}"))
        read, self._pipe = os.pipe()
        try:
            self._janitor = subprocess.Popen(["/bin/sh", "-c", JANITOR, "votesim-janitor", self.path], stdin=read, stdout=subprocess.DEVNULL,
                                             stderr=subprocess.DEVNULL, cwd="/", env={"PATH": f"{os.defpath}:{os.environ.get('PATH', '')}"},
                                             start_new_session=True)
        finally:
            os.close(read)
        try:
            os.mkdir(self.path, 0o700)
        except OSError:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_exception: object) -> None:
        os.close(self._pipe)
        self._janitor.wait()

    def file(self, name: str) -> str:
        return os.path.join(self.path, name)

    def read(self, name: str) -> str:
        with open(self.file(name), encoding="ascii") as file:
            return file.read()

    def write(self, name: str, text: str) -> str:
        with open(self.file(name), "w", encoding="ascii") as file:
            file.write(text)
        return self.file(name)

    def _start(self, command: list[str], executable: str | None, directory: str | None) -> subprocess.Popen[bytes]:
        if executable is None:
            return subprocess.Popen(["/bin/sh", "-c", ANNOUNCE, "sh", *command], cwd=directory, stdin=self._pipe, stdout=subprocess.PIPE,
                                    stderr=subprocess.PIPE, start_new_session=True)
        process = subprocess.Popen(command, executable=executable, cwd=directory, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                   stderr=subprocess.PIPE, start_new_session=True)  # sh cannot choose a program's argv[0]
        os.write(self._pipe, b"%d\n" % process.pid)
        return process

    def run(self, command: list[str], signal_due: Callable[[], int] = lambda: 0, directory: str | None = None, executable: str | None = None) -> Finished:
        """`signal_due` is polled: the signal to send to the command and all that it started, or 0."""
        sent, out, err = 0, b"", b""
        with self._start(command, executable, directory) as process:
            while sent != signal.SIGKILL:
                with contextlib.suppress(subprocess.TimeoutExpired):
                    out, err = process.communicate(timeout=POLL_SECONDS)
                    break
                if (due := signal_due()) not in (0, sent):
                    sent = due
                    with contextlib.suppress(ProcessLookupError):
                        os.killpg(process.pid, due)
        os.write(self._pipe, b"\n")
        return Finished(process.returncode, out.decode(errors="surrogateescape"), err.decode(errors="replace"))


class TimeLimit:
    """For Scratch.run(). Time in which this process was suspended does not count."""

    def __init__(self, seconds: float, is_cancelled: Callable[[], bool]) -> None:
        self.left, self.is_cancelled, self.last = seconds, is_cancelled, time.monotonic()

    def __call__(self) -> int:
        now = time.monotonic()
        self.left -= min(now - self.last, 1.0)
        self.last = now
        return signal.SIGKILL if self.left < 0 or self.is_cancelled() else 0


def is_cancelled_by_dask() -> bool:
    """Dask cannot end a task's thread: it only marks the task, as when its client is gone."""
    state = getattr(sys.modules.get("distributed.worker"), "thread_state", None)
    try:
        return state is not None and state.execution_state["worker"].state.tasks[state.key].state == "cancelled"
    except (AttributeError, KeyError):
        return False


def unpack(job: Job, scratch: Scratch) -> str | None:
    """The directory to run in; None: the current one."""
    if job.files is None:
        return None
    root = scratch.file("inputs")
    os.mkdir(root)
    for name, (content, mode) in job.files.items():
        path = os.path.normpath(os.path.join(root, name))
        if os.path.commonpath([root, path]) != root:
            raise ValueError(f"{name} is outside the worker's directory")
        os.makedirs(path if content is None else os.path.dirname(path), exist_ok=True)
        if content is not None:
            with open(path, "wb") as file:
                file.write(content)
            os.chmod(path, mode)
    return root


def with_original_paths(findings: str, job: Job, root: str | None) -> str:
    """Coverage counters name their program, and the worker's copy of it is temporary."""
    if root is None:
        return findings
    paths = {os.fsencode(os.path.join(os.path.realpath(root), name)).hex(): os.fsencode(path).hex() for name, path in job.originals.items()}
    return re.sub(r"(?<=\ncounters )\w+", lambda match: paths.get(match[0], match[0]), findings)


def find_votesim(job: Job) -> str:
    path = job.program or shutil.which(os.environ.get("VOTESIM", "votesim"))
    return os.path.abspath(path) if path else ""


def execute(job: Job, is_cancelled: Callable[[], bool] = is_cancelled_by_dask) -> Result:
    program = find_votesim(job)
    if not program:
        return Result("", "votesim is not in the worker's PATH: install it, or set VOTESIM=/path/to/votesim")
    started, limit = time.monotonic(), TimeLimit(job.seconds, is_cancelled)
    with Scratch() as scratch:
        command = [program, "swarm", *job.arguments, f"--first={job.first}", f"--runs={job.runs}", f"--findings={scratch.file('findings')}"]
        if job.learned is not None:
            command.append(f"--learn={scratch.write('learned', job.learned)}" if job.learned else "--learn")
        root = unpack(job, scratch)
        done = scratch.run([*command, "--", job.input] if job.input else command, limit, root)
        changed = next((path for path, before in job.unchanged.items() if digest(path) != before), None)
        if changed:
            return Result("", f"{changed} has changed on the worker")
        if done.status != 0:
            return Result("", f"timed out after {job.seconds:.0f} s" if limit.left < 0 else done.reason())
        return Result(with_original_paths(scratch.read("findings"), job, root), seconds=time.monotonic() - started)


def probe(job: Job, is_cancelled: Callable[[], bool] = is_cancelled_by_dask) -> Probe:
    """A job that runs in place has the coordinator's own builds: none are reported."""
    program = find_votesim(job)
    if not program or job.files is None:
        return Probe(execute(job, is_cancelled))
    with Scratch() as scratch:
        limit = TimeLimit(job.seconds, is_cancelled)
        version = scratch.run([program, "--version"], limit).stdout.strip()
        done = scratch.run([program, "campaign", "--describe-inputs", *job.arguments, *(["--", job.input] if job.input else [])], limit, unpack(job, scratch))
    if done.status != 0:
        return Probe(Result("", "it has another build of votesim" if "--describe-inputs" in done.stderr else done.reason()), version)
    builds = {label: (path, digest(path)) for label, path in find_builds(json.loads(done.stdout), job.installed).items()}
    return Probe(execute(job, is_cancelled), version, platform.machine(), builds)
