"""What corosync-qdevice and corosync-qnetd 3.0.3 say to each other, byte by byte, as it was seen on the wire.

A message is its type (16 bits), its length (32) and fields; a field is its kind (16), its length (16) and its value.
"""

import struct
from typing import Iterable, NamedTuple

PREINIT, INIT, ERROR, SET_OPTION, ECHO, ECHO_REPLY, NODELIST, NODELIST_REPLY = 0, 3, 5, 6, 8, 9, 10, 11
VOTE, RECEIPT, HEURISTICS, HEURISTICS_REPLY = 14, 15, 16, 17

NUMBER, CLUSTER_NAME, MESSAGES, FIELDS, REFUSAL, NODE_ID = 0, 1, 4, 5, 6, 9
ALGORITHM, HEARTBEAT, RING, NODE, LIST_KIND, VOTE_FIELD, QUORATE, TIE_BREAKER, RESULT, KEEP = 11, 12, 13, 17, 18, 19, 20, 21, 22, 23
FIRST_LIST, CHANGED_LIST, MEMBERS, QUORUM = 0, 1, 2, 3  # of LIST_KIND

ALGORITHMS = {"test": 0, "ffsplit": 1, "2nodelms": 2, "lms": 3}
VOTES = {1: "ack", 2: "nack", 3: "ask_later", 4: "wait", 5: "no_change"}
RESULTS = {"pass": 1, "fail": 2}
TIE_BREAKERS = {"lowest": 1, "highest": 2}
BY_ID = 3
HEAD = struct.Struct(">HI")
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
        """The same as a number."""
        value = self.find(kind)
        return None if value is None else int.from_bytes(value, "big")


def field(kind: int, size: int, value: int) -> Field:
    """A number of so many bytes."""
    return kind, value.to_bytes(size, "big")


def fields_of(body: bytes) -> list[Field]:
    """What a message, or a field that has fields, consists of."""
    found = []
    while body:
        kind, size = FIELD.unpack_from(body)
        found.append((kind, body[FIELD.size:FIELD.size + size]))
        body = body[FIELD.size + size:]
    return found


def packed(kind: int, fields: Iterable[Field]) -> bytes:
    """The message as it goes out."""
    body = b"".join(FIELD.pack(one, len(value)) + value for one, value in fields)
    return HEAD.pack(kind, len(body)) + body


def take(received: bytearray) -> Message | None:
    """The first whole message, which is taken away; None when there is none yet."""
    if len(received) < HEAD.size:
        return None
    kind, size = HEAD.unpack_from(received)
    if len(received) < HEAD.size + size:
        return None
    body = bytes(received[HEAD.size:HEAD.size + size])
    del received[:HEAD.size + size]
    return Message(kind, fields_of(body))


def ring_field(node: int, number: int) -> Field:
    """A ring's id."""
    return RING, struct.pack(">IQ", node, number)


def node_field(nodeid: int) -> Field:
    """A node of a list."""
    value = struct.pack(">I", nodeid)
    return NODE, FIELD.pack(NODE_ID, len(value)) + value


def tie_breaker_field(tie_breaker: str | int) -> Field:
    """lowest, highest or a node's id."""
    kind = TIE_BREAKERS.get(str(tie_breaker), BY_ID)
    return TIE_BREAKER, struct.pack(">BI", kind, int(tie_breaker) if kind == BY_ID else 0)
