"""The script that Cluster.call() runs on a node. Saved scenarios depend on its path and on its input.

The input is a comment line, and a line of base64 with two pickles: sys.path, and (function, arguments, keywords). The output is a
line of base64 with the pickle of (outcome, pickled value, text). It imports little, because each call starts a new Python.
"""

import binascii
import io
import os
import pickle
import sys

RETURNED, RAISED, RAISED_PARTS, FAILED = range(4)


def _dumps(value: object) -> bytes:
    try:
        return pickle.dumps(value)
    except Exception as refusal:
        try:
            import cloudpickle
        except ImportError:
            raise refusal from None
        return bytes(cloudpickle.dumps(value))


def _copy(value: object) -> object:
    """None if it does not survive pickling."""
    try:
        return pickle.loads(_dumps(value))
    except Exception:
        return None


def _traceback() -> str:
    import traceback

    kind, error, frames = sys.exc_info()
    return "".join(traceback.format_exception(kind, error, frames and frames.tb_next))


def _pack_exception(error: BaseException) -> tuple[int, bytes]:
    """pickle fails on one that holds a socket, as HTTPError does, or whose __init__ has parameters of its own."""
    copy = _copy(error)
    if isinstance(copy, type(error)) and copy.args == error.args:
        return RAISED, _dumps(error)
    return RAISED_PARTS, _dumps((type(error), tuple(map(_copy, error.args)), {name: _copy(value) for name, value in vars(error).items()}))


def _call(request: io.BytesIO) -> tuple[int, bytes, str]:
    problem = "the node cannot load the function or its arguments"
    try:
        sys.path[:] = pickle.load(request)
        function, arguments, keywords = pickle.load(request)
        problem = "its result or exception cannot be pickled"
        try:
            value = function(*arguments, **keywords)
        except BaseException as error:
            return (*_pack_exception(error), _traceback())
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
