"""The process that runs a cluster's programs. sim/command/session/README.md describes its requests."""

from __future__ import annotations

import contextlib
import json
import os
import socket
import subprocess
import tempfile
import weakref
from collections.abc import Mapping, Sequence

from .exceptions import VotesimError, is_ours
from .locate import program_path
from .program import INVALID
from .records import Event
from .session import encode

__tracebackhide__ = is_ours
SESSION = ["--session", "2"]  # the version of the protocol
EXIT_TIMEOUT_S = 15


def _stop(process: subprocess.Popen[bytes], connection: socket.socket, owner: int) -> None:
    """Returns when no program is left. A process that the test has forked leaves them alone."""
    if os.getpid() != owner:
        return
    with contextlib.suppress(OSError):
        connection.shutdown(socket.SHUT_RDWR)
    try:
        process.wait(EXIT_TIMEOUT_S)
    except subprocess.TimeoutExpired:
        process.kill()
        process.wait()


class ChildProcess:
    """It ends at close(), when it is garbage-collected, and when Python exits or is killed."""

    def __init__(self, options: Sequence[str], directory: str, environment: Mapping[str, str]) -> None:
        self._socket, theirs = socket.socketpair()
        with theirs, contextlib.ExitStack() as cleanup:
            cleanup.enter_context(self._socket).setblocking(True)  # whatever socket.setdefaulttimeout() says
            theirs.setblocking(True)
            self._replies = cleanup.enter_context(self._socket.makefile("rb"))
            self._messages = cleanup.enter_context(tempfile.TemporaryFile("a+b", buffering=0))
            try:
                self._process = subprocess.Popen([program_path(), *SESSION, *options], cwd=directory, env=environment, stdin=theirs.fileno(),
                                                 stdout=self._messages, stderr=self._messages, start_new_session=True)
            except OSError as error:
                raise VotesimError(f"cannot run {program_path()}: {error}") from None
            cleanup.callback(_stop, self._process, self._socket, os.getpid())
            self.close = weakref.finalize(self, cleanup.pop_all().close)
        self.death = ""  # why it has ended before close()

    def _pop_messages(self) -> str:
        self._messages.seek(0)
        text = self._messages.read().decode("utf-8", "replace")
        self._messages.truncate(0)
        return text.strip().removeprefix("votesim: ")

    def ask(self, request: str, text: str = "") -> Event:
        """A reply with `error` has changed nothing."""
        message = encode(f"{request}\n{text}") + b"\0"
        if self.death:
            raise VotesimError(self.death)
        try:
            self._socket.sendall(message, socket.MSG_NOSIGNAL)
            line = self._replies.readline()
        except ConnectionError:
            line = b""
        except BaseException:  # such as Ctrl-C; the next request would get this one's reply
            self.death = "a step was interrupted, which has ended the cluster's programs"
            self.close()
            raise
        if not line.endswith(b"\n"):
            return self._handle_exit(request)
        reply: Event = json.loads(line)
        if reply.get("error") == "":
            reply["error"] = self._pop_messages()
        return reply

    def _handle_exit(self, request: str) -> Event:
        _stop(self._process, self._socket, os.getpid())
        status, messages = self._process.returncode, self._pop_messages()
        self.close()
        cause = f"was killed by signal {abs(status) % 128}" if status < 0 or status > 128 else f"exited with status {status}"
        self.death = f"the votesim process that ran the cluster's programs {cause}\n{messages}".rstrip()
        if request == "open" and status == INVALID:
            return {"error": messages}
        raise VotesimError(self.death)
