"""A ctypes client of libcpg. It makes one call per line of standard input:

    a join workers          # "a" names the connection, which is opened on first use
    a say hello
    a dispatch

It echoes each line, followed by the cs_error_t and the results. Callbacks are printed before the line of their dispatch.
"""

import ctypes
import os
import sys
import time
from collections.abc import Callable
from ctypes import CFUNCTYPE, POINTER, Structure, byref, c_char, c_int, c_size_t, c_uint32, c_uint64, c_void_p, cast, string_at
from typing import Any

CAPACITY = 128
AGREED = 2


class Name(Structure):
    """struct cpg_name"""
    _fields_ = [("length", c_uint32), ("value", c_char * CAPACITY)]

    def text(self) -> str:
        """The name as a string."""
        return string_at(ctypes.addressof(self) + Name.value.offset, self.length).decode()


def name_of(text: str) -> Name:
    """A string as a struct cpg_name."""
    return Name(len(text), text.encode())


class Address(Structure):
    """struct cpg_address"""
    _fields_ = [("node", c_uint32), ("pid", c_uint32), ("reason", c_uint32)]


class Description(Structure):
    """struct cpg_iteration_description_t"""
    _fields_ = [("group", Name), ("node", c_uint32), ("pid", c_uint32)]


class Ring(Structure):
    """struct cpg_ring_id"""
    _fields_ = [("node", c_uint32), ("seq", c_uint64)]


class Iovec(Structure):
    """struct iovec"""
    _fields_ = [("base", c_void_p), ("length", c_size_t)]


def pid_label(pid: int) -> str:
    """A label for a pid, since pids differ between runs."""
    return "me" if pid == os.getpid() else "none" if pid == 0 else "other"


def addresses(values: Any, count: int, reasons: bool = True) -> str:
    """An array of struct cpg_address as text."""
    return str([f"{values[i].node} {pid_label(values[i].pid)}" + (f" {values[i].reason}" if reasons else "") for i in range(count)]).replace("'", "")


def describe(text: bytes) -> str:
    """A message as text, or only its length if it is long."""
    return text.decode() if len(text) < 100 else f"{len(text)} bytes of {text[:1].decode()}"


class Connection:
    """One named connection."""

    def __init__(self, name: str):
        self.library = ctypes.CDLL("libcpg.so.4")
        self.name = name
        self.handle = c_uint64()
        self.callbacks: list = []

    def _callback(self, kind: Any, function: Callable) -> c_void_p:
        self.callbacks.append(kind(function))
        return cast(self.callbacks[-1], c_void_p)

    def initialize(self, flags: str = "0") -> str:
        """cpg_model_initialize() with CPG_MODEL_V1. `flags` 1 requests an initial ring callback."""
        change = CFUNCTYPE(None, c_uint64, POINTER(Name), POINTER(Address), c_size_t, POINTER(Address), c_size_t, POINTER(Address), c_size_t)
        message = CFUNCTYPE(None, c_uint64, POINTER(Name), c_uint32, c_uint32, c_void_p, c_size_t)
        ring = CFUNCTYPE(None, c_uint64, Ring, c_uint32, POINTER(c_uint32))

        class Model(Structure):
            _fields_ = [("model", c_int), ("message", c_void_p), ("change", c_void_p), ("ring", c_void_p), ("flags", c_uint32)]

        model = Model(1, self._callback(message, lambda _, group, node, pid, text, size:
                                        print(f"  {self.name} {group[0].text()}: {node} {pid_label(pid)} says {describe(string_at(text, size))}")),
                      self._callback(change, lambda _, group, members, count, left, lefts, joined, joins:
                                     print(f"  {self.name} {group[0].text()}: {addresses(members, count)} left {addresses(left, lefts)}"
                                           f" joined {addresses(joined, joins)}")),
                      self._callback(ring, lambda _, _ring, count, members: print(f"  {self.name} ring {[members[i] for i in range(count)]}")),
                      int(flags))
        return f"{self.library.cpg_model_initialize(byref(self.handle), 1, byref(model), None)}"

    def plain(self) -> str:
        """cpg_initialize(), without callbacks."""
        return f"{self.library.cpg_initialize(byref(self.handle), None)}"

    def join(self, group: str) -> str:
        """cpg_join()"""
        return f"{self.library.cpg_join(self.handle, byref(name_of(group)))}"

    def leave(self, group: str) -> str:
        """cpg_leave()"""
        return f"{self.library.cpg_leave(self.handle, byref(name_of(group)))}"

    def say(self, text: str, times: str = "1") -> str:
        """Multicast `text`, repeated `times` times, as one message."""
        data = text.encode() * int(times)
        buffer = ctypes.create_string_buffer(data, len(data))
        iovec = Iovec(ctypes.addressof(buffer), len(data))
        return f"{self.library.cpg_mcast_joined(self.handle, AGREED, byref(iovec), 1)}"

    def share(self, text: str) -> str:
        """Multicast from a zero-copy buffer."""
        buffer = c_void_p()
        errors = [self.library.cpg_zcb_alloc(self.handle, c_size_t(4096), byref(buffer))]
        if errors == [1]:
            ctypes.memmove(buffer, text.encode(), len(text))
            errors += [self.library.cpg_zcb_mcast_joined(self.handle, AGREED, buffer, c_size_t(len(text))), self.library.cpg_zcb_free(self.handle, buffer)]
        return " ".join(map(str, errors))

    def members(self, group: str) -> str:
        """cpg_membership_get()"""
        found, count = (Address * CAPACITY)(), c_int()
        error = self.library.cpg_membership_get(self.handle, byref(name_of(group)), found, byref(count))
        return f"{error} {addresses(found, count.value, reasons=False)}" if error == 1 else f"{error}"

    def iterate(self, kind: str, group: str = "") -> str:
        """`kind`: 1 names, 2 a group, 3 all."""
        number, found = c_uint64(), Description()
        errors = [self.library.cpg_iteration_initialize(self.handle, int(kind), byref(name_of(group)) if group else None, byref(number))]
        lines: list[str] = []
        while errors[-1] == 1 and len(lines) < CAPACITY:
            errors.append(self.library.cpg_iteration_next(number, byref(found)))
            if errors[-1] == 1:
                lines.append(f"\n  {found.group.text()} {found.node} {pid_label(found.pid)}")
        if len(errors) > 1:
            errors.append(self.library.cpg_iteration_finalize(number))
        return " ".join(map(str, [errors[0], *errors[-2:]] if len(errors) > 1 else errors)) + "".join(lines)

    def local(self) -> str:
        """cpg_local_get()"""
        node = c_uint32()
        return f"{self.library.cpg_local_get(self.handle, byref(node))} {node.value}"

    def most(self) -> str:
        """cpg_max_atomic_msgsize_get()"""
        size = c_uint32()
        return f"{self.library.cpg_max_atomic_msgsize_get(self.handle, byref(size))} {size.value}"

    def flow(self) -> str:
        """cpg_flow_control_state_get()"""
        state = c_int()
        return f"{self.library.cpg_flow_control_state_get(self.handle, byref(state))} {state.value}"

    def dispatch(self, kind: str = "2") -> str:
        """Dispatch callbacks; by default with CS_DISPATCH_ALL."""
        return f"{self.library.cpg_dispatch(self.handle, int(kind))}"

    def finalize(self) -> str:
        """cpg_finalize()"""
        return f"{self.library.cpg_finalize(self.handle)}"


def main() -> None:
    """Run the commands on standard input."""
    connections: dict[str, Connection] = {}
    for line in sys.stdin:
        name, verb, *arguments = line.split()
        if name == "sleep":
            time.sleep(float(verb))
            print(f"sleep {verb}:", flush=True)
            continue
        if name not in connections:
            connections[name] = Connection(name)
            if verb not in ("initialize", "plain"):
                connections[name].initialize()
        print(f"{' '.join([name, verb, *arguments])}: {getattr(connections[name], verb)(*arguments)}", flush=True)


if __name__ == "__main__":
    main()
