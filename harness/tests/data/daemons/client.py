#!/usr/bin/python3
"""A daemon that serves while its node has quorum. It logs to syslog, reconnects, and stops on SIGTERM."""

import contextlib
import ctypes
import logging
import logging.handlers
import select
import signal
import sys
import time

CS_OK, CS_TRACK_CHANGES, CS_DISPATCH_ALL = 1, 2, 2
libquorum = ctypes.CDLL("libquorum.so.5")


@ctypes.CFUNCTYPE(None, ctypes.c_uint64, ctypes.c_uint32, ctypes.c_uint64, ctypes.c_uint32, ctypes.c_void_p)
def quorum_changed(_handle: int, quorate: int, _ring: int, _count: int, _members: int) -> None:
    logging.info("serving" if quorate else "suspended")


def call(name: str, *arguments: object) -> None:
    if (result := getattr(libquorum, f"quorum_{name}")(*arguments)) != CS_OK:
        raise ConnectionError(f"{name}: error {result}")


def follow() -> None:
    handle, fd = ctypes.c_uint64(), ctypes.c_int()
    call("initialize", ctypes.byref(handle), ctypes.byref(quorum_changed), ctypes.byref(ctypes.c_uint32()))
    with contextlib.ExitStack() as cleanup:
        cleanup.callback(libquorum.quorum_finalize, handle)
        call("fd_get", handle, ctypes.byref(fd))
        call("trackstart", handle, CS_TRACK_CHANGES)
        while select.select([fd.value], [], []):
            call("dispatch", handle, CS_DISPATCH_ALL)


def shut_down(_number: int, _frame: object) -> None:
    logging.info("shutting down")
    sys.exit()


logging.basicConfig(level=logging.INFO, format="%(message)s", handlers=[logging.handlers.SysLogHandler("/dev/log")])
signal.signal(signal.SIGTERM, shut_down)
while True:
    try:
        follow()
    except ConnectionError as error:
        logging.warning("suspended: %s", error)
        time.sleep(1)
