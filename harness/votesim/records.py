"""What a test reads: callbacks, replies, the result of getinfo, and lines of output."""

from __future__ import annotations

import dataclasses
import functools
import sys
from collections.abc import Iterator, Sequence
from typing import Any, Generic, Literal, NamedTuple, SupportsIndex, TypeVar, overload

from .constants import Error, InfoFlag, NodeState
from .exceptions import InputError, VotesimError

Event = dict[str, Any]  # a line of a trace
STATES: dict[int, int] = {state.value: state for state in NodeState}  # the quorum device has state 0, which has no name
HISTORY_KEPT = 1000
Item = TypeVar("Item")


class Ring(NamedTuple):
    """A ring id. libquorum's model 0 reports only `seq`; `nodeid` is then 0."""

    nodeid: int
    seq: int


def extra_info_of(event: Event) -> bytes | None:
    """The trace has one character for each byte."""
    return event["info"].encode("latin-1") if "info" in event else None


@dataclasses.dataclass(frozen=True, repr=False)
class Callback:
    """One invocation of a callback. A field that this kind of callback does not have is None.

    members: in a quorum callback, the nodes whose state is MEMBER; nodes has the state of each. joined and left are libquorum's.
    An extra_info callback has the publishing node and its info.
    """

    kind: Literal["quorum", "nodelist", "expected_votes", "extra_info"]
    context: int | None = None
    quorate: bool | None = None
    members: list[int] | None = None
    nodes: dict[int, int] | None = None  # node id: NodeState, in the order of the callback's list
    ring: Ring | None = None
    expected_votes: int | None = None
    joined: list[int] | None = None
    left: list[int] | None = None
    time_ns: int = dataclasses.field(default=0, compare=False)
    node: int | None = None
    info: bytes | None = None

    def __repr__(self) -> str:
        return "Callback(" + ", ".join(f"{name}={value!r}" for name, value in vars(self).items() if value is not None) + ")"

    @classmethod
    def from_event(cls, event: Event) -> "Callback":
        members, nodes, ring = event.get("members"), None, None
        if "nodes" in event:
            nodes = {nodeid: STATES.get(state, state) for nodeid, state in event["nodes"]}
            members = sorted(nodeid for nodeid, state in nodes.items() if nodeid and state == NodeState.MEMBER)
        if "ring" in event or "ring_seq" in event:
            ring = Ring(*event.get("ring", (0, event.get("ring_seq"))))
        return cls(event["callback"], event.get("context"), bool(event["quorate"]) if "quorate" in event else None, members, nodes, ring,
                   event.get("expected_votes"), event.get("joined"), event.get("left"), event["t"], event.get("of"), extra_info_of(event))


class History(Generic[Item]):
    """A list that grows, and can forget its beginning. Lengths and indexes count what it has forgotten."""

    def __init__(self) -> None:
        self.items: list[Item] = []
        self.forgotten = 0

    def __len__(self) -> int:
        return self.forgotten + len(self.items)

    def append(self, item: Item) -> None:
        self.items.append(item)

    def since(self, index: int) -> list[Item]:
        return self.items[max(index - self.forgotten, 0):]

    def forget_old(self) -> None:
        """Makes a new list, because snapshots share the old one."""
        self.forgotten += max(len(self.items) - HISTORY_KEPT, 0)
        self.items = self.items[-HISTORY_KEPT:]


class Callbacks(Sequence[Callback]):
    """A client's callbacks up to one moment. It compares equal to a list, and is made without copying."""

    def __init__(self, history: History[Callback]) -> None:
        self._items, self._indexes = history.items, range(-history.forgotten, len(history.items))

    def _item(self, index: int) -> Callback:
        if index < 0:
            raise VotesimError(f"a session that is too long to be saved keeps only a client's latest {HISTORY_KEPT} callbacks: use on_callback for the others")
        return self._items[index]

    def __len__(self) -> int:
        return len(self._indexes)

    @overload
    def __getitem__(self, index: int) -> Callback: ...

    @overload
    def __getitem__(self, index: slice) -> list[Callback]: ...

    def __getitem__(self, index: int | slice) -> Callback | list[Callback]:
        if isinstance(index, slice):
            return [self._item(i) for i in self._indexes[index]]
        if not -len(self) <= index < len(self):
            raise IndexError(f"no callback at index {index}: the client has received {len(self)}")
        return self._item(self._indexes[index])

    def __iter__(self) -> Iterator[Callback]:
        return map(self._item, self._indexes)

    def __eq__(self, other: object) -> bool:
        if not isinstance(other, (Callbacks, list, tuple)):
            return NotImplemented
        return list(self) == list(other)

    def __add__(self, other: Sequence[Callback]) -> list[Callback]:
        return [*self, *other]

    def __repr__(self) -> str:
        return f"<{len(self)} callbacks>" if self._indexes.start else repr(list(self))


@dataclasses.dataclass(frozen=True)
class Info:
    """struct votequorum_info."""

    node_id: int
    node_state: int
    node_votes: int
    node_expected_votes: int
    highest_expected: int
    total_votes: int
    quorum: int
    flags: InfoFlag
    qdevice_votes: int
    qdevice_name: str

    @property
    def quorate(self) -> bool:
        return InfoFlag.QUORATE in self.flags

    @classmethod
    def from_event(cls, event: Event) -> "Info":
        return _shared_info(*(event[field.name] for field in dataclasses.fields(cls)))


@functools.lru_cache(maxsize=256)
def _shared_info(*values: Any) -> Info:
    """A client that polls keeps many equal replies."""
    info = Info(*values)
    return dataclasses.replace(info, node_state=STATES.get(info.node_state, info.node_state), flags=InfoFlag(info.flags))


@dataclasses.dataclass(frozen=True)
class Reply:
    """The result of one library call. `value` is set after a successful getinfo, getquorate, context_get or get_extra_info."""

    call: str
    error: Error
    value: Info | bool | int | bytes | None
    step: int
    time_ns: int

    @classmethod
    def from_event(cls, event: Event) -> "Reply":
        value = Info.from_event(event) if "node_id" in event else bool(event["quorate"]) if "quorate" in event else event.get("context")
        return cls(sys.intern(event["reply"]), Error(event["error"]), extra_info_of(event) if "info" in event else value, event["step"], event["t"])


@dataclasses.dataclass(frozen=True)
class Line:
    """A line of a program's output, without its newline. The quorum server is node 0."""

    node: int
    text: str
    time_ns: int = dataclasses.field(default=0, compare=False)

    def __eq__(self, other: object) -> bool:
        if isinstance(other, str):  # or `"text" not in lines` would be true of any plain list of lines
            raise InputError(f"a Line never equals a text such as {other!r}: compare its .text")
        if not isinstance(other, Line):
            return NotImplemented
        return (self.node, self.text) == (other.node, other.text)


class Lines(list[Line]):
    """The lines of a program. `in` and count() also take a text, and search for it in each line."""

    def __contains__(self, item: object) -> bool:
        return self.count(item) > 0

    def count(self, item: object) -> int:
        if isinstance(item, str):
            return sum(item in line.text for line in self)
        if not isinstance(item, Line):
            raise InputError(f"expected a text or a Line to search for, not {item!r}")
        return super().count(item)

    @overload
    def __getitem__(self, index: SupportsIndex) -> Line: ...

    @overload
    def __getitem__(self, index: slice) -> Lines: ...

    def __getitem__(self, index: SupportsIndex | slice) -> Line | Lines:
        return Lines(super().__getitem__(index)) if isinstance(index, slice) else super().__getitem__(index)
