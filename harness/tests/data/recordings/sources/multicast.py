"""Joins a process group, sends one message at SIGUSR1, and prints its callbacks."""

import ctypes
import signal
import struct

DISPATCH_BLOCKING, TYPE_AGREED = 3, 2

signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
cpg, handle, callback = ctypes.CDLL("libcpg.so.4"), ctypes.c_uint64(), ctypes.CFUNCTYPE(None)
callbacks = (callback * 2)(callback(lambda: print("delivered")), callback(lambda: print("confchg")))
cpg.cpg_initialize(ctypes.byref(handle), callbacks)
cpg.cpg_join(handle, struct.pack("I128s", 1, b"g"))
signal.sigwait([signal.SIGUSR1])
cpg.cpg_mcast_joined(handle, TYPE_AGREED, struct.pack("PN", ctypes.addressof(callbacks), 0), 1)
cpg.cpg_dispatch(handle, DISPATCH_BLOCKING)
