"""The simulated backend: one session of libvotesim, through ctypes."""

from __future__ import annotations

import ctypes
import errno
import functools
import json
import os
import weakref
from typing import Any

from . import program
from .exceptions import InputError, VotesimError, is_ours
from .locate import library_path
from .records import Event

__tracebackhide__ = is_ours
QUIET = 1
SCENARIO_FILE = "session.yaml"  # the file that positions in messages refer to
TOO_LONG = "the session exceeds the limits of a scenario file (100,000 steps, 16 MiB), so it cannot be saved"


@functools.cache
def _library() -> ctypes.CDLL:
    pointer, text, status = ctypes.c_void_p, ctypes.c_char_p, ctypes.c_int
    signatures: dict[str, list] = {
        "open_core": [pointer, text, ctypes.c_uint, text], "close": [status, pointer], "finish": [status, pointer],
        "step": [status, pointer, text], "begin": [status, pointer, text], "quorate": [status, pointer, ctypes.c_uint32],
        "now_ns": [ctypes.c_uint64, pointer], "error": [text, pointer], "scenario": [text, pointer], "nodes": [text, pointer],
        "advance": [status, pointer, ctypes.c_uint64], "discard": [None, pointer], "save_text": [status, text, text],
        "notes": [text, pointer], "private_read_trace": [pointer, pointer, ctypes.c_uint64, ctypes.POINTER(ctypes.c_size_t)],
        "private_can_save": [ctypes.c_bool, pointer], "private_accept_error": [None, pointer, ctypes.c_uint64, ctypes.c_int],
        "private_raise_rejections": [None, pointer], "private_merged_keys": [pointer, text],
        "private_strict_failures": [text, pointer], "private_resume": [None, pointer], "private_save_in": [text, text, text],
    }
    try:
        library = ctypes.CDLL(library_path(), use_errno=True)
        for name, (result, *arguments) in signatures.items():
            function = getattr(library, f"votesim_{name}")
            function.restype, function.argtypes = result, arguments
    except (OSError, AttributeError) as error:
        raise VotesimError(f"cannot load libvotesim: {error}") from None
    return library


def encode(text: str) -> bytes:
    if "\0" in text:
        raise InputError("YAML text cannot contain a NUL character")
    return text.encode("utf-8", "surrogatepass")


def _decode(text: bytes) -> str:
    return text.decode("utf-8", "replace")


def merged_keys(keys: str) -> dict[str, Any]:
    """The keys with those of their bases, and each scalar as a string. Empty after an error, which opening the session reports."""
    address = _library().votesim_private_merged_keys(encode(keys))
    merged: dict[str, Any] = json.loads(_decode(ctypes.string_at(address))) if address else {}
    ctypes.CDLL(None).free(ctypes.c_void_p(address))
    return merged


def save(scenario: str, path: str | os.PathLike[str]) -> None:
    """Raises InputError if the file must not be replaced, and OSError if it cannot be written."""
    name = os.fsencode(path)
    if b"\0" in name:
        raise InputError("a path cannot contain a NUL character")
    if _library().votesim_save_text(encode(scenario), name) == program.OK:
        return
    number = ctypes.get_errno()
    if number == errno.EEXIST:
        raise InputError(f"save() {_decode(_library().votesim_error(None))}")
    raise OSError(number, os.strerror(number), os.fspath(path))


def save_if_wanted(scenario: str) -> None:
    """What $VOTESIM_SAVE asks for, if libvotesim does not run the session."""
    directory = os.environ.get("VOTESIM_SAVE")
    if directory and (problem := _library().votesim_private_save_in(encode(scenario), os.fsencode(directory))):
        raise InputError(f"VOTESIM_SAVE: cannot save the session in {directory}: {_decode(problem)}")


def in_python_terms(message: str) -> str:
    return message.replace("(votesim_begin)", "(begin=True)")


class Session:
    """Methods that run something return the verdicts of the failures. The caller removes those that it has seen before.

    It is not thread-safe: the next call frees the string that libvotesim has returned. Cluster has the lock.
    """

    def __init__(self, scenario: str, real_core: program.Real = False) -> None:
        core = b"%d" % real_core if isinstance(real_core, bool) else os.fsencode(os.path.abspath(real_core))
        self._library = _library()
        self._trace_offset = 0
        handle = self._library.votesim_open_core(encode(scenario), QUIET, core)
        if not handle:
            raise InputError(_decode(self._library.votesim_error(None)))
        discard = weakref.finalize(self, self._library.votesim_discard, handle)
        discard.atexit = False  # a daemon thread may still use it
        self._handle, self._discard, self._is_finished = handle, discard, False
        self._library.votesim_private_raise_rejections(handle)
        self._library.votesim_private_read_trace(handle, 0, ctypes.c_size_t())  # from now on, it keeps what has not been read

    def _live(self) -> int:
        """The handle of a session that can continue. It undoes the final checks."""
        if self._is_finished:
            self._library.votesim_private_resume(self._handle)
            self._is_finished = False
        return int(self._handle)

    def close(self) -> None:
        """Frees the session, and saves it if $VOTESIM_SAVE says so."""
        handle, self._handle = self._handle, None
        if not self._discard.detach():
            return
        is_unsaved = os.environ.get("VOTESIM_SAVE") and not self._library.votesim_private_can_save(handle)
        if self._library.votesim_close(handle) == program.INVALID or is_unsaved:
            raise InputError(self._error())

    def discard(self) -> None:
        """Frees the session without its final checks, and never saves it."""
        self._handle = None
        self._discard()

    def _error(self) -> str:
        return in_python_terms(_decode(self._library.votesim_error(self._handle)))

    def _failures(self, status: int) -> list[str]:
        if status == program.INVALID:
            raise InputError(self._error())
        return program.split_verdicts(program.without_reproduce(self._error())) if status else []

    def step(self, text: str, begin: bool) -> list[str]:
        function = self._library.votesim_begin if begin else self._library.votesim_step
        return self._failures(function(self._live(), encode(text)))

    def advance(self, duration_ns: int, needs_events: bool = True) -> list[str]:
        """Returns early after a callback or a reply, whether the caller needs that or not."""
        return self._failures(self._library.votesim_advance(self._live(), duration_ns))

    def finish(self) -> list[str]:
        self._is_finished = True
        return self._failures(self._library.votesim_finish(self._handle))

    def notes(self) -> list[str]:
        return program.split_verdicts(program.without_reproduce(_decode(self._library.votesim_notes(self._handle))))

    def strict_failures(self) -> list[str]:
        """After finish(): the warnings that fail only a strict session, as failures."""
        return program.split_verdicts(program.without_reproduce(_decode(self._library.votesim_private_strict_failures(self._handle))))

    def accept_error(self, step: int, error: int) -> None:
        """The test has seen the error of this step's call, so it needs no warning."""
        self._library.votesim_private_accept_error(self._handle, step, error)

    def can_save(self) -> bool:
        return bool(self._library.votesim_private_can_save(self._handle))

    def scenario(self) -> str:
        if not self.can_save():
            raise InputError(TOO_LONG)
        return _decode(self._library.votesim_scenario(self._handle))

    def new_events(self) -> list[Event]:
        """The callbacks and replies since the last call."""
        size = ctypes.c_size_t()
        start = self._library.votesim_private_read_trace(self._handle, self._trace_offset, size)
        if not size.value:
            return []
        lines = ctypes.string_at(start, size.value)
        self._trace_offset += size.value
        return list(json.loads(b"[" + lines.rstrip().replace(b"\n", b",") + b"]"))

    def nodes(self) -> dict[int, Event]:
        """By node id: name, up, quorate and members."""
        return {node["nodeid"]: node for node in json.loads(self._library.votesim_nodes(self._live()))}

    def names(self) -> dict[int, str | None]:
        return {nodeid: node["name"] for nodeid, node in self.nodes().items()}

    def quorate(self, nodeid: int) -> bool:
        return bool(self._library.votesim_quorate(self._live(), nodeid) == 1)

    def info(self, nodeid: int) -> Event | None:
        """None if the node is down."""
        return self.nodes()[nodeid].get("info")

    def now_ns(self) -> int:
        return int(self._library.votesim_now_ns(self._handle))
