#!/usr/bin/python3 -S
"""The lowest member of a quorate partition holds the lease. changes.yaml edits this file."""

import ctypes
import select
import sys
import time
from typing import Any

CS_OK, CS_TRACK_CHANGES, CS_DISPATCH_ALL = 1, 2, 2
U32, U64 = ctypes.c_uint32, ctypes.c_uint64
NOTIFY = ctypes.CFUNCTYPE(None, U64, U32, U64, U32, ctypes.POINTER(U32))
quorum, cfg = ctypes.CDLL("libquorum.so.5"), ctypes.CDLL("libcfg.so.7")
views: list[tuple[int, list[int]]] = []


def log(text: str) -> None:
    print(text, flush=True)


def check(status: int) -> None:
    if status != CS_OK:
        sys.exit(f"corosync returned error {status}")


def changed(handle: int, quorate: int, ring: int, count: int, members: Any) -> None:
    views.append((quorate, members[:count]))


def main() -> None:
    callback, handle, me, descriptor = NOTIFY(changed), U64(), U32(), ctypes.c_int()
    check(cfg.corosync_cfg_initialize(ctypes.byref(handle), None))
    check(cfg.corosync_cfg_local_get(handle, ctypes.byref(me)))
    cfg.corosync_cfg_finalize(handle)
    check(quorum.quorum_initialize(ctypes.byref(handle), ctypes.byref(callback), ctypes.byref(U32())))
    check(quorum.quorum_trackstart(handle, CS_TRACK_CHANGES))
    check(quorum.quorum_fd_get(handle, ctypes.byref(descriptor)))
    holds, due = False, None
    while True:
        select.select([descriptor.value], [], [], due and max(due - time.monotonic(), 0))
        check(quorum.quorum_dispatch(handle, CS_DISPATCH_ALL))
        while views:
            quorate, members = views.pop(0)
            is_candidate = quorate and min(members) == me.value
            if holds and not is_candidate:
                log("lease released")
                holds = False
            due = time.monotonic() + 2 if is_candidate and not holds else None
        if due and time.monotonic() >= due:
            log("lease acquired")
            holds, due = True, None


main()
