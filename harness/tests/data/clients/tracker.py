"""Tracks libquorum with ctypes and selectors. The argument `swallows` makes it live on after an exception."""

import ctypes
import selectors
import sys
import time

library = ctypes.CDLL("libquorum.so.5")


def check(result: int) -> None:
    if result != 1:
        raise ConnectionError(result)


def follow() -> None:
    handle, fd = ctypes.c_uint64(), ctypes.c_int()
    check(library.quorum_initialize(ctypes.byref(handle), None, ctypes.byref(ctypes.c_uint32())))
    try:
        check(library.quorum_trackstart(handle, 2))
        check(library.quorum_fd_get(handle, ctypes.byref(fd)))
        with selectors.DefaultSelector() as selector:
            selector.register(fd.value, selectors.EVENT_READ)
            while selector.select():
                check(library.quorum_dispatch(handle, 2))
    finally:
        library.quorum_finalize(handle)


while True:
    try:
        follow()
    except ConnectionError:
        time.sleep(9999 if sys.argv[1:] == ["swallows"] else 30)
