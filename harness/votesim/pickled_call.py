"""The test's side of Cluster.call(): the input of node_call.py, and the meaning of its output."""

from __future__ import annotations

import base64
import contextlib
import functools
import io
import os
import pickle
import re
import reprlib
import sys
import sysconfig
import types
from collections.abc import Callable, Iterable
from importlib.machinery import ModuleSpec
from typing import Any, cast

from . import node_call
from .exceptions import InputError, VotesimError

__tracebackhide__ = True
# Without -B, the saved scenario would find bytecode that the test's own run had to write.
COMMAND = [sys.executable, "-Bu", os.path.abspath(node_call.__file__)]
CALL_STEP = re.compile(r'^  - run: \{node: (?P<node>.*), command: \[.*node_call\.py"?\], input: "# (?P<name>.*?)\\x0a.*\n(    .*\n)*', re.M)
INSTALLED = tuple(sysconfig.get_path(name) + os.sep for name in ("stdlib", "purelib", "platlib"))
QUOTED_VALUE_CHARACTERS = 80


class NodeTraceback(Exception):
    """The cause of an exception that a function has raised on a node."""


def name_of(function: object) -> str:
    while isinstance(function, functools.partial):
        function = function.func
    return ascii(getattr(function, "__qualname__", type(function).__qualname__))[1:-1]


# ---- which modules a node finds ----


def _search(name: str) -> ModuleSpec | None:
    """What a new process would import under this top-level name."""
    return next(filter(None, (finder.find_spec(name, None) for finder in sys.meta_path if hasattr(finder, "find_spec"))), None)


def _globals_of(value: object) -> dict[str, Any]:
    """Those of a module, or of the module of a function. It must not wake a lazy module or a proxy."""
    if issubclass(type(value), types.FunctionType):  # isinstance() would ask the value for its __class__
        return cast(types.FunctionType, value).__globals__
    return object.__getattribute__(value, "__dict__") if issubclass(type(value), types.ModuleType) else {}


def _hidden_files(functions: Iterable[object]) -> dict[str, str]:
    """The files of the loaded modules and packages whose name now finds another file.

    pytest puts each directory of tests first in sys.path, and gives each conftest.py the same name. So the functions' own globals
    come last here: they may have names from a conftest that is no longer in sys.modules.
    """
    used = [value for function in functions for value in _globals_of(function).values()]
    files = {names.get("__name__"): names.get("__file__") for names in map(_globals_of, [*sys.modules.values(), *used])}
    hidden = {}
    for name, file in files.items():
        if isinstance(name, str) and isinstance(file, str) and name != "__main__" and "." not in name and not file.startswith(INSTALLED):
            found = _search(name)
            if found and os.path.realpath(found.origin or "") != os.path.realpath(file):
                hidden[name] = os.path.abspath(file)
    return hidden


def _is_importable(module: str) -> bool:
    """A script is not. Nor is a test under pytest's --import-mode=importlib, unless its package is on sys.path."""
    package = module.partition(".")[0]
    found = _search(package) if module != "__main__" else None
    file = _globals_of(sys.modules[module]).get("__file__")
    if not found or not file or package == module or _globals_of(sys.modules.get(package)).get("__file__"):
        return bool(found)
    return any(os.path.realpath(file).startswith(os.path.realpath(path) + os.sep) for path in found.submodule_search_locations or [])


class _Pickler(pickle.Pickler):
    """Notes the functions that travel by name, and the modules that a new process would not find."""

    def __init__(self, file: io.BytesIO) -> None:
        super().__init__(file)
        self.functions: list[object] = []
        self.local_modules: set[str] = set()

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, (type, types.FunctionType)) and value.__module__ in sys.modules:
            if not _is_importable(value.__module__):
                self.local_modules.add(value.__module__)
            elif _globals_of(value) is _globals_of(sys.modules[value.__module__]):
                self.functions.append(value)
        return NotImplemented


# ---- the request and the reply ----


def _dumps(call: object) -> tuple[bytes, dict[str, str]]:
    """Returns the pickle, and the files that its modules must come from."""
    pickler = _Pickler(file := io.BytesIO())
    try:
        pickler.dump(call)
        if not pickler.local_modules:
            return file.getvalue(), _hidden_files(pickler.functions)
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
    return pickled, _hidden_files(pickler.functions)


def encode(function: Callable[..., object], arguments: tuple[object, ...], keywords: dict[str, object]) -> str:
    if not callable(function):
        raise InputError(f"call() needs a function, not {function!r}: write call(node, function, argument, ...)")
    try:
        call, files = _dumps((function, arguments, keywords))
    except Exception as error:
        raise InputError(f"call(): cannot send {name_of(function)} and its arguments to a node: {error}") from None
    paths = [os.path.abspath(path) if os.path.exists(path or ".") else path for path in sys.path]
    return f"# {name_of(function)}\n{base64.b64encode(pickle.dumps((paths, files) if files else paths) + call).decode()}"


class _Unpickler(pickle.Unpickler):
    def find_class(self, module: str, name: str) -> Any:
        """On the node, node_call is the script."""
        return super().find_class(node_call.__name__ if module == "__main__" and name in ("new_exception", "set_fields") else module, name)


def decode(output: str, subject: str) -> tuple[Any, BaseException | None]:
    """Returns the function's result, and the exception that the call must raise instead."""
    if not output.strip():
        return None, VotesimError(f"call(): {subject}: its process has exited without a result")
    try:
        outcome, pickled, text = pickle.loads(base64.b64decode(output.split()[-1]))
        value: Any = _Unpickler(io.BytesIO(pickled)).load() if pickled else None
    except Exception as error:
        failure = VotesimError(f"call(): {subject}: cannot unpickle its result: {error}")
        failure.__cause__ = error
        return None, failure
    if outcome == node_call.RETURNED:
        return value, None
    if outcome == node_call.FAILED:
        return None, VotesimError(f"call(): {subject}: {text.rstrip()}")
    object.__setattr__(value, "__cause__", NodeTraceback(f"{subject}\n{text.rstrip()}"))  # its class may be frozen
    return None, value


# ---- reports ----


def _quote(value: object) -> str:
    short = reprlib.Repr()
    short.maxstring = short.maxother = QUOTED_VALUE_CHARACTERS
    try:
        return short.repr(value)
    except Exception:  # as for a huge int; a call must not fail for its report
        return f"<{type(value).__name__}>"


def describe(node: object, function: object, arguments: tuple[object, ...], keywords: dict[str, object], result: object,
             error: BaseException | None) -> str:
    """As in: call(2, fetch, 'http://node1/') returned 200"""
    words = [str(node), name_of(function).rpartition(".")[2], *map(_quote, arguments), *(f"{key}={_quote(value)}" for key, value in keywords.items())]
    return f"call({', '.join(words)}) " + (f"returned {_quote(result)}" if error is None else f"raised {_quote(error)}")


def without_pickles(scenario: str) -> str:
    """Shows the step of each call as a comment."""
    return CALL_STEP.sub(lambda step: f"  # call({step['node']}, {step['name'].rpartition('.')[2]})\n", scenario)
