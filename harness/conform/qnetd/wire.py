"""The wire protocol between corosync-qdevice and corosync-qnetd 3.0.3, as observed in packet captures.

A message has a type (16 bits), a length (32 bits) and fields. A field has a type (16 bits), a length (16 bits) and a value.
"""

import struct
from typing import Iterable, NamedTuple

PREINIT, INIT, ERROR, SET_OPTION, ECHO, ECHO_REPLY, NODELIST, NODELIST_REPLY = 0, 3, 5, 6, 8, 9, 10, 11
VOTE, VOTE_REPLY, HEURISTICS, HEURISTICS_REPLY = 14, 15, 16, 17

SEQUENCE, CLUSTER_NAME, MESSAGES, FIELDS, ERROR_CODE, NODE_ID = 0, 1, 4, 5, 6, 9
ALGORITHM, HEARTBEAT, RING, NODE, LIST_KIND, VOTE_FIELD, QUORATE, TIE_BREAKER, RESULT, KEEP = 11, 12, 13, 17, 18, 19, 20, 21, 22, 23
FIRST_LIST, CHANGED_LIST, MEMBERS, QUORUM = 0, 1, 2, 3  # values of LIST_KIND

ALGORITHMS = {"test": 0, "ffsplit": 1, "2nodelms": 2, "lms": 3}
VOTES = {1: "ack", 2: "nack", 3: "ask_later", 4: "wait", 5: "no_change"}
RESULTS = {"pass": 1, "fail": 2}
TIE_BREAKERS = {"lowest": 1, "highest": 2}
BY_ID = 3
HEADER = struct.Struct(">HI")
FIELD = struct.Struct(">HH")
Field = tuple[int, bytes]


class Message(NamedTuple):
    """One message, and its fields in order."""

    kind: int
    fields: list[Field]

    def find(self, kind: int) -> bytes | None:
        """The first field of that kind."""
        return next((value for found, value in self.fields if found == kind), None)

    def number(self, kind: int) -> int | None:
        """The first field of that kind, as an integer."""
        value = self.find(kind)
        return None if value is None else int.from_bytes(value, "big")


def field(kind: int, size: int, value: int) -> Field:
    """An integer field of `size` bytes."""
    return kind, value.to_bytes(size, "big")


def parse_fields(body: bytes) -> list[Field]:
    """Splits the body of a message, or of a nested field, into fields."""
    found = []
    while body:
        kind, size = FIELD.unpack_from(body)
        found.append((kind, body[FIELD.size:FIELD.size + size]))
        body = body[FIELD.size + size:]
    return found


def pack(kind: int, fields: Iterable[Field]) -> bytes:
    """Serializes a message."""
    body = b"".join(FIELD.pack(one, len(value)) + value for one, value in fields)
    return HEADER.pack(kind, len(body)) + body


def pop_message(received: bytearray) -> Message | None:
    """Removes and returns the first complete message, or None if there is none yet."""
    if len(received) < HEADER.size:
        return None
    kind, size = HEADER.unpack_from(received)
    if len(received) < HEADER.size + size:
        return None
    body = bytes(received[HEADER.size:HEADER.size + size])
    del received[:HEADER.size + size]
    return Message(kind, parse_fields(body))


def ring_field(node: int, number: int) -> Field:
    """A ring id."""
    return RING, struct.pack(">IQ", node, number)


def node_field(nodeid: int) -> Field:
    """One entry of a node list."""
    value = struct.pack(">I", nodeid)
    return NODE, FIELD.pack(NODE_ID, len(value)) + value


def tie_breaker_field(tie_breaker: str | int) -> Field:
    """`tie_breaker` is "lowest", "highest" or a node id."""
    kind = TIE_BREAKERS.get(str(tie_breaker), BY_ID)
    return TIE_BREAKER, struct.pack(">BI", kind, int(tie_breaker) if kind == BY_ID else 0)
