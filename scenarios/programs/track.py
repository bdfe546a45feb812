#!/usr/bin/python3
"""Tracks quorum through libvotequorum with ctypes: no binding is needed."""

import ctypes
import select
import sys

CS_OK, CS_TRACK_CHANGES, CS_DISPATCH_ALL = 1, 2, 2


class Node(ctypes.Structure):
    _fields_ = [("nodeid", ctypes.c_uint32), ("state", ctypes.c_uint32)]


QuorumChanged = ctypes.CFUNCTYPE(None, ctypes.c_uint64, ctypes.c_uint64, ctypes.c_uint32, ctypes.c_uint32, ctypes.POINTER(Node))


class Callbacks(ctypes.Structure):
    _fields_ = [("quorum", QuorumChanged), ("expected_votes", ctypes.c_void_p), ("nodelist", ctypes.c_void_p)]


def quorum_changed(_handle: int, _context: int, quorate: int, count: int, nodes: "ctypes._Pointer[Node]") -> None:
    members = [nodes[i].nodeid for i in range(count) if nodes[i].state == 1]
    print("quorate" if quorate else "not quorate", "with", *members, flush=True)


def main() -> None:
    library = ctypes.CDLL("libvotequorum.so.8")
    callbacks = Callbacks(quorum=QuorumChanged(quorum_changed))
    handle, fd = ctypes.c_uint64(), ctypes.c_int()
    if library.votequorum_initialize(ctypes.byref(handle), ctypes.byref(callbacks)) != CS_OK:
        sys.exit("corosync does not answer")
    if library.votequorum_trackstart(handle, ctypes.c_uint64(0), CS_TRACK_CHANGES) != CS_OK:
        sys.exit("corosync refuses to track")
    library.votequorum_fd_get(handle, ctypes.byref(fd))
    while select.select([fd.value], [], []) and library.votequorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK:
        pass
    print("corosync is gone", flush=True)


if __name__ == "__main__":
    main()
