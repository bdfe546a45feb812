"""Builds of corosync with a given defect or change, made from its executable (x86-64). No search may pass one of BROKEN."""

import re
import struct
from collections.abc import Callable

from harness.mutation.faulty_builds import UNDEFINED_INSTRUCTION, Executable

VOTEQUORUM = b"corosync vote quorum service"
# Offsets in a service's table, as in struct guest_service.
ALLOWS_INQUORATE, INIT, REQUESTS, SYNC_BEGIN, SYNC_WORK = 28, 32, 72, 120, 128
REQUEST_BYTES, FLOW_CONTROL = 16, 8
RETURN = b"\xc3"
RETURN_MINUS_ONE = b"\xb8\xff\xff\xff\xff" + RETURN
LOAD_ADDRESS = b"\x48\x8d\x05"  # lea OFFSET(%rip), %rax


def _table(executable: Executable) -> int:
    return next(address for address, target in executable.pointers.items() if executable.bytes.startswith(VOTEQUORUM, executable.offset(target)))


def _write_function(executable: Executable, path: str, field: int, code: bytes) -> None:
    executable.write(path, executable.offset(executable.pointers[_table(executable) + field]), code)


def write_crashing(executable: Executable, path: str) -> None:
    """It crashes in its first sync."""
    _write_function(executable, path, SYNC_BEGIN, UNDEFINED_INSTRUCTION)


def write_endless_sync(executable: Executable, path: str) -> None:
    _write_function(executable, path, SYNC_WORK, RETURN_MINUS_ONE)


def write_never_quorate(executable: Executable, path: str) -> None:
    deciding = next(function for function in executable.functions if any(re.match("quorum regained", each.text) for each in function))
    executable.write(path, executable.offset(deciding[0].address), RETURN)


def write_refusing(executable: Executable, path: str) -> None:
    """Its votequorum refuses every corosync.conf, and gives its own title as the reason."""
    table = _table(executable)
    end = executable.pointers[table + INIT] + len(LOAD_ADDRESS) + 4
    _write_function(executable, path, INIT, LOAD_ADDRESS + struct.pack("<i", executable.pointers[table] - end) + RETURN)


def write_needing_quorum(executable: Executable, path: str) -> None:
    """The daemon refuses calls to its votequorum without quorum."""
    executable.write(path, executable.offset(_table(executable) + ALLOWS_INQUORATE), struct.pack("<I", 0))


def _request_row(executable: Executable, request: int) -> int:
    return executable.pointers[_table(executable) + REQUESTS] + request * REQUEST_BYTES


def request_handler(executable: Executable, request: int) -> int:
    """The offset of its code in the file."""
    return executable.offset(executable.pointers[_request_row(executable, request)])


def write_flow_controlled(executable: Executable, path: str, request: int) -> None:
    """The daemon refuses this request during a sync, and while its queue is full."""
    executable.write(path, executable.offset(_request_row(executable, request) + FLOW_CONTROL), struct.pack("<I", 1))


def write_without_tie_breaker(executable: Executable, path: str) -> None:
    """A deliberate change: it ignores auto_tie_breaker, so that option's split brain is gone."""
    key = b"quorum.auto_tie_breaker\0"
    executable.write(path, executable.bytes.index(key), key.replace(b"tie", b"die"))


def write_needing_node_ids(executable: Executable, path: str) -> None:
    """It counts only the keys of the nodelist that begin with n, such as nodeid."""
    executable.write(path, executable.bytes.index(b"nodelist.node.%u.%s\0"), b"%*14c%u.n%s\0")


BROKEN: dict[str, Callable[[Executable, str], None]] = {
    "crashing": write_crashing, "endless-sync": write_endless_sync, "never-quorate": write_never_quorate, "refusing": write_refusing}
