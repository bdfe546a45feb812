"""The test's side of Cluster.call(): the input of node_call.py, and the meaning of its output."""

from __future__ import annotations

import base64
import contextlib
import functools
import io
import os
import pickle
import sys
import types
from collections.abc import Callable
from typing import Any

from . import node_call
from .exceptions import InputError, VotesimError

__tracebackhide__ = True
# Without -B, the saved scenario would find bytecode that the test's own run had to write.
COMMAND = [sys.executable, "-Bu", os.path.abspath(node_call.__file__)]


class NodeTraceback(Exception):
    """The cause of an exception that a function has raised on a node."""


def name_of(function: object) -> str:
    while isinstance(function, functools.partial):
        function = function.func
    return ascii(getattr(function, "__qualname__", type(function).__qualname__))[1:-1]


def _is_importable(module: str) -> bool:
    """A script is not, nor a test under pytest's --import-mode=importlib."""
    return module != "__main__" and any(finder.find_spec(module.partition(".")[0], None) for finder in sys.meta_path if hasattr(finder, "find_spec"))


class _Pickler(pickle.Pickler):
    """Notes the modules whose functions and classes a new process would not find by name."""

    def __init__(self, file: io.BytesIO) -> None:
        super().__init__(file)
        self.local_modules: set[str] = set()

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, (type, types.FunctionType)) and value.__module__ in sys.modules and not _is_importable(value.__module__):
            self.local_modules.add(value.__module__)
        return NotImplemented


def _dumps(call: object) -> bytes:
    pickler = _Pickler(file := io.BytesIO())
    try:
        pickler.dump(call)
        if not pickler.local_modules:
            return file.getvalue()
        refusal = f"a node cannot import the module {min(pickler.local_modules)}"
    except Exception as error:
        refusal = str(error)
    try:
        import cloudpickle
    except ImportError:
        raise pickle.PicklingError(f"{refusal}: install cloudpickle, or pass a top-level function of a module on sys.path") from None
    with contextlib.ExitStack() as undo:
        for name in pickler.local_modules - cloudpickle.list_registry_pickle_by_value():
            cloudpickle.register_pickle_by_value(sys.modules[name])
            undo.callback(cloudpickle.unregister_pickle_by_value, sys.modules[name])
        pickled: bytes = cloudpickle.dumps(call)
    return pickled


def encode(function: Callable[..., object], arguments: tuple[object, ...], keywords: dict[str, object]) -> str:
    if not callable(function):
        raise InputError(f"call() needs a function, not {function!r}: write call(node, function, argument, ...)")
    try:
        call = _dumps((function, arguments, keywords))
    except Exception as error:
        raise InputError(f"call(): cannot send {name_of(function)} and its arguments to a node: {error}") from None
    paths = pickle.dumps([os.path.abspath(path) if os.path.exists(path or ".") else path for path in sys.path])
    return f"# {name_of(function)}\n{base64.b64encode(paths + call).decode()}"


def decode(output: str, subject: str) -> Any:
    """Returns the function's result, or raises its exception."""
    if not output.strip():
        raise VotesimError(f"call(): {subject}: its process has exited without a result")
    try:
        outcome, pickled, text = pickle.loads(base64.b64decode(output.split()[-1]))
        value: Any = pickle.loads(pickled) if pickled else None
    except Exception as error:
        raise VotesimError(f"call(): {subject}: cannot unpickle its result: {error}") from error
    if outcome == node_call.RETURNED:
        return value
    if outcome == node_call.FAILED:
        raise VotesimError(f"call(): {subject}: {text.rstrip()}")
    if outcome == node_call.RAISED_PARTS:
        kind, arguments, attributes = value
        value = kind.__new__(kind, *arguments)
        value.args = arguments
        vars(value).update(attributes)
    raise value from NodeTraceback(f"{subject}\n{text.rstrip()}")
