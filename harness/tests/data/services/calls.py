"""A ctypes client of libcmap, libcfg, libquorum and libvotequorum. It makes one call per line of standard input:

    cmap set my.key u8 3
    cmap track my. 15           # prefix, CMAP_TRACK_* flags
    dispatch cmap

It echoes each line, followed by the cs_error_t and the results. Callbacks are printed before the line of their dispatch.
"""

import ctypes
import os
import sys
import time
from collections.abc import Callable
from ctypes import (CFUNCTYPE, POINTER, Structure, byref, c_char_p, c_int, c_int32, c_size_t, c_uint32, c_uint64, c_uint8, c_void_p, cast,
                    create_string_buffer, string_at)
from typing import Any

TYPES = {"i8": 1, "u8": 2, "i16": 3, "u16": 4, "i32": 5, "u32": 6, "i64": 7, "u64": 8, "flt": 9, "dbl": 10, "str": 11, "bin": 12}
SIZES = {"i8": 1, "u8": 1, "i16": 2, "u16": 2, "i32": 4, "u32": 4, "i64": 8, "u64": 8, "flt": 4, "dbl": 8}
CURRENT, CHANGES = 1, 2
INFO = ["node", "state", "votes", "expected", "highest", "total", "quorum", "flags", "device_votes"]


class Notified(Structure):
    """struct cmap_notify_value"""
    _fields_ = [("type", c_int), ("size", c_size_t), ("data", c_void_p)]

    def text(self) -> str:
        """The type, and the value in hex."""
        return f"{self.type}:{string_at(self.data, self.size).hex() if self.data else ''}"


def ids(count: int, values: Any) -> list[int]:
    """A C array as a list."""
    return [values[i] for i in range(count)]


def node_status(raw: bytes) -> str:
    """struct corosync_cfg_node_status_v1 as text, without padding and disabled links."""
    output = [f"version {int.from_bytes(raw[:4], sys.byteorder)} node {int.from_bytes(raw[4:8], sys.byteorder)} flags {raw[8:14].hex()}"]
    for at in range(16, 16 + 8 * 520, 520):
        if raw[at]:
            mtu, source, target = int.from_bytes(raw[at + 4:at + 8], sys.byteorder), raw[at + 8:at + 264], raw[at + 264:at + 520]
            output.append(f"link {raw[at:at + 3].hex()} {mtu} {source.split(bytes(1))[0].decode()} {target.split(bytes(1))[0].decode()}")
    return " ".join(output)


class Client:
    """One connection to each service, opened on first use."""

    def __init__(self) -> None:
        self.libraries = {name: ctypes.CDLL(f"lib{name}.so.{version}")
                          for name, version in (("cmap", 4), ("cfg", 7), ("quorum", 5), ("votequorum", 8))}
        self.handles: dict[str, c_uint64] = {}
        self.callbacks: list = []  # callbacks must outlive the handles
        self.iterators: dict[str, c_uint64] = {}
        self.tracks: dict[str, c_uint64] = {}

    # ---- callbacks

    def _callback(self, kind: Any, function: Callable) -> c_void_p:
        self.callbacks.append(kind(function))
        return cast(self.callbacks[-1], c_void_p)

    def _votequorum_callbacks(self) -> Any:
        quorum = CFUNCTYPE(None, c_uint64, c_uint64, c_uint32, c_uint32, POINTER(c_uint32))
        expected = CFUNCTYPE(None, c_uint64, c_uint64, c_uint32)

        class Ring(Structure):
            _fields_ = [("nodeid", c_uint32), ("seq", c_uint64)]

        nodelist = CFUNCTYPE(None, c_uint64, c_uint64, Ring, c_uint32, POINTER(c_uint32))
        return (c_void_p * 3)(
            self._callback(quorum, lambda _, context, quorate, count, nodes: print("  votequorum quorum", context, quorate, ids(2 * count, nodes))),
            self._callback(expected, lambda _, context, votes: print("  votequorum expected_votes", context, votes)),
            self._callback(nodelist, lambda _, context, ring, count, nodes: print("  votequorum nodelist", context, ids(count, nodes))))

    def _quorum_callbacks(self) -> Any:
        quorum = CFUNCTYPE(None, c_uint64, c_uint32, c_uint64, c_uint32, POINTER(c_uint32))
        return (c_void_p * 1)(self._callback(quorum, lambda _, quorate, _seq, count, nodes: print("  quorum quorum", quorate, ids(count, nodes))))

    # ---- handles

    def initialize(self, service: str, wait_s: str = "0") -> str:
        """Connect, retrying for up to `wait_s` while the daemon answers CS_ERR_TRY_AGAIN."""
        handle, kind = c_uint64(), c_uint32()
        library = self.libraries[service]
        until = time.monotonic() + float(wait_s)
        error = 6
        while error == 6:
            if service == "cmap":
                error = library.cmap_initialize(byref(handle))
            elif service == "cfg":
                self.callbacks.append((c_void_p * 1)(self._callback(CFUNCTYPE(None, c_uint64, c_int), lambda _, flags: print("  cfg shutdown", flags))))
                error = library.corosync_cfg_initialize(byref(handle), self.callbacks[-1])
            elif service == "quorum":
                self.callbacks.append(self._quorum_callbacks())
                error = library.quorum_initialize(byref(handle), self.callbacks[-1], byref(kind))
            else:
                self.callbacks.append(self._votequorum_callbacks())
                error = library.votequorum_initialize(byref(handle), self.callbacks[-1])
            if time.monotonic() >= until:
                break
            time.sleep(0.01)
        self.handles[service] = handle
        return f"{error}" + (f" type {kind.value}" if service == "quorum" else "")

    def _handle(self, service: str) -> c_uint64:
        if service not in self.handles:
            self.initialize(service)
        return self.handles[service]

    def finalize(self, service: str) -> str:
        """Close the connection."""
        name = {"cfg": "corosync_cfg"}.get(service, service)
        return f"{getattr(self.libraries[service], name + '_finalize')(self.handles.pop(service))}"

    def dispatch(self, service: str, kind: str = "2") -> str:
        """Dispatch callbacks; by default with CS_DISPATCH_ALL."""
        name = {"cfg": "corosync_cfg"}.get(service, service)
        return f"{getattr(self.libraries[service], name + '_dispatch')(self._handle(service), int(kind))}"

    # ---- cmap

    def cmap(self, verb: str, *arguments: str) -> str:
        """set KEY TYPE VALUE, get KEY, delete KEY, inc KEY, dec KEY, iter NAME PREFIX, next NAME, end NAME, list PREFIX, dump PREFIX,
        statistic KEY, track KEY CHANGES, untrack KEY"""
        return getattr(self, "_cmap_" + verb)(self.libraries["cmap"], self._handle("cmap"), *arguments)

    def _cmap_set(self, library: ctypes.CDLL, handle: c_uint64, key: str, kind: str, value: str = "") -> str:
        if kind in ("str", "bin"):
            data = value.encode()
        elif kind in ("flt", "dbl"):
            data = bytes(ctypes.c_float(float(value)) if kind == "flt" else ctypes.c_double(float(value)))
        else:
            data = (int(value) & (1 << 8 * SIZES[kind]) - 1).to_bytes(SIZES[kind], sys.byteorder)
        return f"{library.cmap_set(handle, key.encode(), data, c_size_t(len(data)), TYPES[kind])}"

    def _cmap_raw(self, library: ctypes.CDLL, handle: c_uint64, key: str, kind: str, data: str = "") -> str:
        return f"{library.cmap_set(handle, key.encode(), bytes.fromhex(data), c_size_t(len(data) // 2), int(kind))}"

    def _cmap_map(self, library: ctypes.CDLL, _handle: c_uint64, number: str) -> str:
        self.handles["cmap"] = c_uint64()
        return f"{library.cmap_initialize_map(byref(self.handles['cmap']), int(number))}"

    def _cmap_get(self, library: ctypes.CDLL, handle: c_uint64, key: str, buffer_size: str = "300") -> str:
        size, kind, value = c_size_t(int(buffer_size)), c_int(0), create_string_buffer(4096)
        error = library.cmap_get(handle, key.encode(), value, byref(size), byref(kind))
        return f"{error}" + (f" {kind.value} {size.value} {value.raw[:size.value].hex()}" if error == 1 else "")

    def _cmap_ask(self, library: ctypes.CDLL, handle: c_uint64, key: str) -> str:
        size, kind = c_size_t(0), c_int(0)
        error = library.cmap_get(handle, key.encode(), None, byref(size), byref(kind))
        return f"{error}" + (f" {kind.value} {size.value}" if error == 1 else "")

    def _cmap_delete(self, library: ctypes.CDLL, handle: c_uint64, key: str) -> str:
        return f"{library.cmap_delete(handle, key.encode())}"

    def _cmap_inc(self, library: ctypes.CDLL, handle: c_uint64, key: str) -> str:
        return f"{library.cmap_inc(handle, key.encode())}"

    def _cmap_dec(self, library: ctypes.CDLL, handle: c_uint64, key: str) -> str:
        return f"{library.cmap_dec(handle, key.encode())}"

    def _cmap_iter(self, library: ctypes.CDLL, handle: c_uint64, name: str, prefix: str = "") -> str:
        self.iterators[name] = c_uint64()
        return f"{library.cmap_iter_init(handle, prefix.encode() if prefix else None, byref(self.iterators[name]))}"

    def _cmap_next(self, library: ctypes.CDLL, handle: c_uint64, name: str) -> str:
        key, size, kind = create_string_buffer(256), c_size_t(), c_int()
        error = library.cmap_iter_next(handle, self.iterators[name], key, byref(size), byref(kind))
        return f"{error}" + (f" {key.value.decode()} {size.value} {kind.value}" if error == 1 else "")

    def _cmap_end(self, library: ctypes.CDLL, handle: c_uint64, name: str) -> str:
        return f"{library.cmap_iter_finalize(handle, self.iterators[name])}"

    def _cmap_list(self, library: ctypes.CDLL, handle: c_uint64, prefix: str = "") -> str:
        output = [self._cmap_iter(library, handle, "list", prefix)]
        while (line := self._cmap_next(library, handle, "list")).startswith("1 "):
            output.append(f"  {line}")
        return "\n".join([*output, f"  {line}", f"  {self._cmap_end(library, handle, 'list')}"])

    def _cmap_dump(self, library: ctypes.CDLL, handle: c_uint64, prefix: str) -> str:
        keys = [line.split()[1] for line in self._cmap_list(library, handle, prefix).splitlines()[1:-2]]
        return "".join(f"\n  {key} {self._cmap_get(library, handle, key)}" for key in keys)

    def _cmap_statistic(self, library: ctypes.CDLL, _handle: c_uint64, key: str) -> str:
        handle = c_uint64()
        error = library.cmap_initialize_map(byref(handle), 1)
        return f"{self._cmap_get(library, handle, key)} {library.cmap_finalize(handle)}" if error == 1 else f"{error}"

    def _cmap_track(self, library: ctypes.CDLL, handle: c_uint64, key: str, changes: str, name: str = "") -> str:
        kind = CFUNCTYPE(None, c_uint64, c_uint64, c_int32, c_char_p, Notified, Notified, c_void_p)
        number = c_uint64()
        self.callbacks.append(kind(lambda _, _track, event, changed, new, old, data:
                              print("  cmap", name or key, event, changed.decode(), new.text(), old.text(), data)))
        error = library.cmap_track_add(handle, None if key == "-" else key.encode(), int(changes), self.callbacks[-1], c_void_p(7), byref(number))
        self.tracks[name or key] = number
        return f"{error}"

    def _cmap_untrack(self, library: ctypes.CDLL, handle: c_uint64, name: str) -> str:
        return f"{library.cmap_track_delete(handle, self.tracks[name])}"

    # ---- cfg

    def cfg(self, verb: str, *arguments: str) -> str:
        """local, addresses NODE, status NODE VERSION, track, untrack, shutdown FLAGS, reply FLAGS, kill NODE REASON, reload"""
        library, handle = self.libraries["cfg"], self._handle("cfg")
        if verb == "local":
            node = c_uint32()
            return f"{library.corosync_cfg_local_get(handle, byref(node))} {node.value}"
        if verb == "addresses":
            count, buffer = c_int(), create_string_buffer(32 * 8)
            error = library.corosync_cfg_get_node_addrs(handle, c_uint32(int(arguments[0])), c_size_t(8), byref(count), buffer)
            return f"{error}" + (f" {buffer.raw[:32 * count.value].hex()}" if error == 1 else "")
        if verb == "status":
            status = create_string_buffer(8192)
            error = library.corosync_cfg_node_status_get(handle, c_uint32(int(arguments[0])), int(arguments[1]), status)
            return f"{error}" + (f" {node_status(status.raw)}" if error == 1 else "")
        if verb == "track":
            return f"{library.corosync_cfg_trackstart(handle, c_uint8(0))}"
        if verb == "untrack":
            return f"{library.corosync_cfg_trackstop(handle)}"
        if verb == "shutdown":
            return f"{library.corosync_cfg_try_shutdown(handle, int(arguments[0]))}"
        if verb == "reply":
            return f"{library.corosync_cfg_replyto_shutdown(handle, int(arguments[0]))}"
        if verb == "kill":
            return f"{library.corosync_cfg_kill_node(handle, c_uint32(int(arguments[0])), ' '.join(arguments[1:]).encode())}"
        return f"{library.corosync_cfg_reload_config(handle)}"

    # ---- quorum, votequorum

    def quorum(self, verb: str, *arguments: str) -> str:
        """getquorate, trackstart FLAGS, trackstop"""
        library, handle = self.libraries["quorum"], self._handle("quorum")
        if verb == "getquorate":
            quorate = c_int()
            return f"{library.quorum_getquorate(handle, byref(quorate))} {quorate.value}"
        if verb == "trackstart":
            return f"{library.quorum_trackstart(handle, c_uint32(int(arguments[0])))}"
        return f"{library.quorum_trackstop(handle)}"

    def votequorum(self, verb: str, *arguments: str) -> str:
        """getinfo NODE, setexpected VOTES, setvotes NODE VOTES, trackstart CONTEXT FLAGS, trackstop, register NAME, unregister NAME,
        update OLD NEW, master_wins NAME ALLOW"""
        library, handle = self.libraries["votequorum"], self._handle("votequorum")
        if verb == "getinfo":
            info = create_string_buffer(292)
            error = library.votequorum_getinfo(handle, c_uint32(int(arguments[0])), info)
            numbers = [int.from_bytes(info.raw[4 * i:4 * i + 4], sys.byteorder) for i in range(len(INFO))]
            return f"{error}" + (f" {dict(zip(INFO, numbers))} {info.raw[36:].split(bytes(1))[0].decode()!r}" if error == 1 else "")
        if verb == "setvotes":
            return f"{library.votequorum_setvotes(handle, c_uint32(int(arguments[0])), c_uint32(int(arguments[1])))}"
        if verb == "setexpected":
            return f"{library.votequorum_setexpected(handle, c_uint32(int(arguments[0])))}"
        if verb == "trackstart":
            return f"{library.votequorum_trackstart(handle, c_uint64(int(arguments[0])), c_uint32(int(arguments[1])))}"
        if verb == "trackstop":
            return f"{library.votequorum_trackstop(handle)}"
        if verb == "master_wins":
            return f"{library.votequorum_qdevice_master_wins(handle, arguments[0].encode(), c_uint32(int(arguments[1])))}"
        return f"{getattr(library, 'votequorum_qdevice_' + verb)(handle, *(word.encode() for word in arguments))}"


def main() -> None:
    """Run the commands on standard input. `exit` exits without finalizing the connections."""
    client = Client()
    for line in sys.stdin:
        arguments = line.split()
        if arguments == ["exit"]:
            sys.stdout.flush()
            os._exit(0)
        if arguments[0] == "sleep":
            time.sleep(float(arguments[1]))
            print(f"{' '.join(arguments)}:", flush=True)
            continue
        output = getattr(client, arguments[0])(*arguments[1:])
        print(f"{' '.join(arguments)}: {output}", flush=True)


if __name__ == "__main__":
    main()
