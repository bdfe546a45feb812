"""Builds of corosync that differ harmlessly from votesim's model, made from its executable (x86-64)."""

import re
import struct
from collections.abc import Callable

from harness.mutation.faulty_builds import Executable, broken

Writer = Callable[[Executable, str], None]
TRACKSTART = 4
# How trackstart links a connection to the head of the list of trackers. Each `(....)` is an offset to that head.
LINK_FIRST = re.compile(rb"\x48\x8b\x15(....).{11}\x48\x8d\x45\x10\x48\x89\x42(\x08)\x48\x89\x55(\x10).{7}\x48\x89\x55(\x18)\x48\x89\x05(....)", re.S)
POINTER_BYTES = 8
ALWAYS_JUMP = b"\x90\xe9"  # nop; jmp, in place of a conditional jump with a long offset


def replacing(old: str, new: str) -> Writer:
    """A build in which one text is another of the same length."""
    return lambda executable, path: executable.write(path, executable.bytes.index(old.encode()), new.encode())


def write_oldest_tracker_first(executable: Executable, path: str) -> None:
    """It links a new tracker to the tail: `next` and `prev` change places."""
    link = LINK_FIRST.search(executable.bytes, broken.request_handler(executable, TRACKSTART))
    assert link, "this corosync links its trackers by other instructions"
    code = bytearray(executable.bytes)
    for group in (1, 5):
        struct.pack_into("<i", code, link.start(group), struct.unpack("<i", link[group])[0] + POINTER_BYTES)
    code[link.start(2)], code[link.start(3)], code[link.start(4)] = 0, link[4][0], link[3][0]
    executable.write(path, 0, bytes(code))


def write_without_abort(executable: Executable, path: str) -> None:
    """It passes over the assertion of the defect wfa-abort."""
    function, index = next((function, index) for function in executable.functions for index, each in enumerate(function)
                           if each.text == "!cluster_is_quorate")
    guard = next(each for each in reversed(function[:index]) if each.is_conditional_jump())
    assert len(guard.code) == 6, "this corosync has a short jump there"
    executable.write(path, executable.offset(guard.address), ALWAYS_JUMP)


HARMLESS: dict[str, Writer] = {
    "reworded-warning": replacing("on disk data!!!", "on disk data..."),
    "reworded-wait": replacing("waiting for quorum device %s poll", "waiting for quorum device %s vote"),
    "reworded-registration": replacing("Registration of quorum device is disabled", "Registration of quorum device is declined"),
    "reworded-refusal": replacing("configuration error: nodelist or quorum", "configuration fault: nodelist or quorum"),
    "reworded-device-error": replacing("two_node and quorum device cannot be configured", "two_node and quorum device cannot be used along"),
    "reworded-debug-line": replacing("quorum regained, resuming activity", "quorum is back, resuming activity!"),
    "oldest-tracker-first": write_oldest_tracker_first,
    "without-abort": write_without_abort,
    "without-tie-breaker": broken.write_without_tie_breaker,
    "without-stored-votes": replacing("quorum.expected_votes_tracking", "quorum.expected_votes_trucking"),
}
