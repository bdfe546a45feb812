"""The script that Cluster.call() runs on a node. Saved scenarios depend on its path and on its input.

The input is a comment line, and a line of base64 with two pickles. The first is sys.path, or a tuple of that and the files of those
modules which a search of sys.path would not find. The second is (function, arguments, keywords). The output is a line of base64 with
the pickle of (outcome, pickled value, text). It imports little, because each call starts a new Python.
"""

from __future__ import annotations

import binascii
import io
import os
import pickle
import sys
import types

TYPE_CHECKING = False
if TYPE_CHECKING:
    from importlib.machinery import ModuleSpec
    from typing import Any

    Fields = tuple[dict[tuple[type, str], object], dict[str, object]]  # what descriptors hold, by class and name; vars()

RETURNED, RAISED, FAILED = range(3)
NOT_COPIED = ("__dict__", "__weakref__", "__class__", "__traceback__", "__cause__", "__context__", "__suppress_context__")

# ---- exceptions ----
# pickle rebuilds an exception by calling its class with its `args`. That fails, or gives another exception, if __init__ has parameters
# of its own. It also loses __slots__, and refuses one that holds a socket, as HTTPError does. So each field is copied instead.

_fields_by_id: dict[int, tuple[BaseException, Fields]] = {}  # it keeps them alive, so that no id is used again


def new_exception(kind: type[BaseException], *arguments: object) -> BaseException:
    """Runs no Python code of the class."""
    base: Any = kind
    while not isinstance(vars(base).get("__new__"), types.BuiltinFunctionType):
        base = base.__base__
    error: BaseException = base.__new__(kind, *arguments)
    return error


def set_fields(error: BaseException, fields: Fields) -> None:
    for (owner, name), value in fields[0].items():
        try:
            vars(owner)[name].__set__(error, value)
        except (AttributeError, TypeError):  # it is read-only, or cannot be None
            pass
    vars(error).update(fields[1])


def _if_picklable(value: object) -> object:
    """None if it does not survive pickling."""
    try:
        pickle.loads(_dumps(value))
    except Exception:
        return None
    return value


def _fields_of(error: BaseException) -> Fields:
    if id(error) in _fields_by_id:  # still incomplete, if it refers to itself
        return _fields_by_id[id(error)][1]
    fields: Fields = ({}, {})
    _fields_by_id[id(error)] = error, fields
    for owner in type(error).__mro__:
        for name, descriptor in vars(owner).items():
            if name in NOT_COPIED or not isinstance(descriptor, (types.MemberDescriptorType, types.GetSetDescriptorType)):
                continue
            try:
                value = descriptor.__get__(error)
            except AttributeError:  # an empty slot
                continue
            if value is not None or "__slots__" in vars(owner):  # an OSError would print a filename of None
                fields[0][owner, name] = tuple(map(_if_picklable, value)) if owner is BaseException else _if_picklable(value)
    fields[1].update({name: _if_picklable(value) for name, value in vars(error).items()})
    return fields


def _reduce_exception(error: BaseException) -> Any:
    group = next((base for base in type(error).__mro__ if base.__name__ == "BaseExceptionGroup" and base.__module__ == "builtins"), None)
    arguments = [vars(group)[name].__get__(error) for name in ("message", "exceptions")] if group else []
    try:
        new_exception(type(error), *arguments)
    except Exception:  # the class of an extension module may need arguments
        return NotImplemented
    return new_exception, (type(error), *arguments), _fields_of(error), None, None, set_fields


def _dump_with(base: Any, value: object) -> bytes:
    def reducer_override(pickler: Any, item: object) -> Any:
        if isinstance(item, BaseException):
            return _reduce_exception(item)
        return base.reducer_override(pickler, item) if hasattr(base, "reducer_override") else NotImplemented

    file = io.BytesIO()
    type("Pickler", (base,), {"reducer_override": reducer_override})(file).dump(value)
    return file.getvalue()


def _dumps(value: object) -> bytes:
    try:
        return _dump_with(pickle.Pickler, value)
    except Exception as refusal:
        try:
            import cloudpickle
        except ImportError:
            raise refusal from None
        return _dump_with(cloudpickle.CloudPickler, value)


# ---- the call ----


class _FileFinder:
    """Imports these modules from the files that the test has, although sys.path has others of their names first."""

    def __init__(self, files: dict[str, str]) -> None:
        self.files = files

    def find_spec(self, name: str, path: object = None, target: object = None) -> ModuleSpec | None:
        if name not in self.files:
            return None
        import importlib.util

        return importlib.util.spec_from_file_location(name, self.files[name])


def _traceback() -> str:
    import traceback

    kind, error, frames = sys.exc_info()
    return "".join(traceback.format_exception(kind, error, frames and frames.tb_next))


def _call(request: io.BytesIO) -> tuple[int, bytes, str]:
    problem = "the node cannot load the function or its arguments"
    try:
        imports = pickle.load(request)
        sys.path[:], files = imports if isinstance(imports, tuple) else (imports, {})
        sys.meta_path.insert(0, _FileFinder(files))
        function, arguments, keywords = pickle.load(request)
        problem = "its result or exception cannot be pickled"
        try:
            value = function(*arguments, **keywords)
        except BaseException as error:
            return RAISED, _dumps(error), _traceback()
        return RETURNED, _dumps(value), ""
    except Exception:
        return FAILED, b"", f"{problem}\n{_traceback()}"


def main() -> None:
    request = io.BytesIO(binascii.a2b_base64(sys.stdin.buffer.readlines()[-1]))
    with os.fdopen(os.dup(1), "wb") as reply:
        os.dup2(2, 1)
        reply.write(b"\n" + binascii.b2a_base64(pickle.dumps(_call(request))))
    os._exit(0)  # a client's threads must not delay the result


if __name__ == "__main__":
    main()
