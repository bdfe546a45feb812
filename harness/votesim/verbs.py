"""A method for each verb of the scenario language. Cluster supplies the methods that run them.

Every method takes the keys of its verb, and those of a step: expect, after, at, settle, during and name. With begin=True it returns
before any virtual time has passed. A key that is a Python keyword gets a trailing underscore: from_, for_.
"""

from __future__ import annotations

import abc
import datetime
from collections.abc import Callable, Iterable, Mapping, Set
from typing import Any, Literal, Union, overload

from .client import Client, Flags, MaybeNone, Node, extra_info_keys
from .constants import CS_DISPATCH_ALL, CS_TRACK_CHANGES, Error
from .exceptions import InputError, is_ours
from .records import Callback, Info
from .yaml_text import duration

__tracebackhide__ = is_ours
Nodes = Union[Node, Iterable[Node]]
Several = Union[list[int], list[str], tuple[Node, ...]]
Duration = Union[str, float, datetime.timedelta]
Handler = Callable[[Callback], object]
STEP_KEYS = ("name", "at", "after", "settle", "during", "for_", "for", "expect", "begin")


class Verbs(abc.ABC):
    _groups: Mapping[Any, Any]

    @abc.abstractmethod
    def _verb(self, verb: str, value: object, keys: dict[str, Any]) -> None:
        """Runs `verb: value`. `keys` are those of the step."""

    @abc.abstractmethod
    def _call(self, verb: str, node: Nodes, client: str | Client | None, keys: dict[str, Any], **arguments: Any) -> Any:
        """Runs a library call, and returns its result."""

    @abc.abstractmethod
    def _connect(self, verb: str, node: Nodes, client: str | Client | None, on_callback: Handler | None, keys: dict[str, Any], **arguments: Any) -> Any:
        """Runs a library call, by default on a new client, and returns the client."""

    @abc.abstractmethod
    def client(self, node: Node, name: str = "client") -> Client:
        """The client of this name."""

    def _with_keys(self, verb: str, keys: dict[str, Any], **arguments: Any) -> None:
        """For a verb whose value is a mapping."""
        arguments = {key: value for key, value in arguments.items() if value is not None}
        arguments |= {key.rstrip("_"): keys.pop(key) for key in list(keys) if key not in STEP_KEYS}
        self._verb(verb, arguments, keys)

    def _on_nodes(self, verb: str, nodes: tuple[Nodes, ...], keys: dict[str, Any], default: str | None = None, key: str = "nodes") -> None:
        """Accepts verb(1, 2), verb([1, 2]), verb(node=1) and verb(nodes=[1, 2])."""
        nodes += tuple(keys.pop(name) for name in ("node", "nodes") if name in keys)
        if not nodes and not default:
            raise InputError(f"{verb}() needs a node, a list of nodes, or \"all\"")
        value = default if not nodes else nodes[0] if len(nodes) == 1 else nodes
        if keys.keys() <= set(STEP_KEYS):
            self._verb(verb, value, keys)
        else:
            self._with_keys(verb, keys, **{key: value})

    # ---- nodes ----

    def start(self, *nodes: Nodes, **keys: Any) -> None:
        """Boots nodes, by default all of them. Key: together."""
        self._on_nodes("start", nodes, keys, default="all")

    def stop(self, *nodes: Nodes, **keys: Any) -> None:
        """Stops corosync cleanly. Key: wipe."""
        self._on_nodes("stop", nodes, keys)

    def crash(self, *nodes: Nodes, **keys: Any) -> None:
        """Cuts the power. Keys: wipe, packet."""
        self._on_nodes("crash", nodes, keys)

    def restart(self, *nodes: Nodes, down: Duration | None = None, **keys: Any) -> None:
        """Stops corosync cleanly and starts it again, one node at a time. The machine stays up."""
        self._on_nodes("restart", nodes, keys if down is None else {"down": duration(down), **keys})

    def reboot(self, *nodes: Nodes, down: Duration | None = None, **keys: Any) -> None:
        """As restart(), with a warning on a node with programs. To reboot the machine, call stop(), crash() and start()."""
        self._on_nodes("reboot", nodes, keys if down is None else {"down": duration(down), **keys})

    join, leave = start, stop

    def kill(self, *nodes: Nodes, **keys: Any) -> None:
        """Kills corosync and its clients, or with client= only that client."""
        self._on_nodes("kill", nodes, keys, key="node")

    def pause(self, *nodes: Nodes, **keys: Any) -> None:
        """Suspends corosync, as with SIGSTOP. Key: for_."""
        self._on_nodes("pause", nodes, keys)

    def freeze(self, *nodes: Nodes, **keys: Any) -> None:
        """Suspends the whole machine until resume(), as during a VM snapshot. Key: for_."""
        self._on_nodes("freeze", nodes, keys)

    def resume(self, *nodes: Nodes, **keys: Any) -> None:
        self._on_nodes("resume", nodes, keys)

    def disk(self, node: Nodes, **keys: Any) -> None:
        """Makes a disk slow, full or failing, until heal(). The simulated corosync does not notice."""
        self._on_nodes("disk", (node,), keys, key="node")

    def clock(self, node: Nodes, **keys: Any) -> None:
        """clock(2, drift="5%") makes the node's timers run faster; jump= sets its time of day."""
        self._on_nodes("clock", (node,), keys, key="node")

    # ---- network ----

    def partition(self, *groups: Nodes | Iterable[Nodes], **keys: Any) -> None:
        """Splits the network: partition([1, 2], [3]). Unlisted nodes form one more group. Key: for_."""
        listed: list[Any] = [group if isinstance(group, (int, str, Set)) else list(group) for group in groups]
        if len(listed) == 1 and isinstance(listed[0], list) and any(not isinstance(item, (int, str)) or item in self._groups for item in listed[0]):
            listed = listed[0]  # one list of groups, as in a file
        self._verb("partition", [[group] if isinstance(group, (int, str)) and group not in self._groups else group for group in listed], keys)

    def isolate(self, *nodes: Nodes, **keys: Any) -> None:
        """Cuts a node off from all others. Key: for_."""
        self._on_nodes("isolate", nodes, keys)

    def heal(self, **keys: Any) -> None:
        self._verb("heal", "all", keys)

    def link(self, from_: Nodes | None = None, to: Nodes | None = None, **keys: Any) -> None:
        """Changes network paths. Keys: between, loss, latency, up."""
        self._with_keys("link", keys, **{"from": from_, "to": to})

    # ---- configuration ----

    def reload(self, **keys: Any) -> None:
        """Writes corosync.conf and reloads it. Keys: quorum, nodes, totem, on, refused."""
        self._with_keys("reload", keys)

    def cancel_wait_for_all(self, *nodes: Nodes, **keys: Any) -> None:
        self._on_nodes("cancel_wait_for_all", nodes, keys)

    # ---- time ----

    def wait(self, time: Duration, **keys: Any) -> None:
        """Lets virtual time pass: "500ms", a timedelta, or seconds."""
        self._verb("wait", duration(time), keys)

    sleep = wait

    def repeat(self, times: int, steps: Iterable[Mapping[str, Any] | str], **keys: Any) -> None:
        self._with_keys("repeat", keys, times=times, steps=steps)

    # ---- corosync-qdevice ----

    def qdevice_start(self, *nodes: Nodes, **keys: Any) -> None:
        self._on_nodes("qdevice_start", nodes, keys)

    def qdevice_stop(self, *nodes: Nodes, **keys: Any) -> None:
        """Key: disable, to keep it off through restarts of the node."""
        self._on_nodes("qdevice_stop", nodes, keys)

    def qdevice_kill(self, *nodes: Nodes, **keys: Any) -> None:
        self._on_nodes("qdevice_kill", nodes, keys)

    def qdevice_pause(self, *nodes: Nodes, **keys: Any) -> None:
        self._on_nodes("qdevice_pause", nodes, keys)

    def qdevice_resume(self, *nodes: Nodes, **keys: Any) -> None:
        self._on_nodes("qdevice_resume", nodes, keys)

    def heuristics(self, results: Mapping[Any, object], **keys: Any) -> None:
        """Sets the result of each node's heuristics: heuristics({1: "fail"})."""
        self._verb("heuristics", results, keys)

    # ---- real programs; Cluster has run() ----

    def signal(self, signals: Mapping[str, str], **keys: Any) -> None:
        """Signals programs or single instances: signal({"app@2": "TERM"})."""
        self._verb("signal", signals, keys)

    def fail(self, resource: str, **keys: Any) -> None:
        self._with_keys("fail", keys, resource=resource)

    # ---- faults ----

    def fault(self, node: Nodes | None = None, error: int | str | None = None, call: str | None = None, *, client: str | Client | None = None,
              **keys: Any) -> None:
        """Makes the next call of a client or a `program`, or the next one of this name, fail or wait. Keys: times, library, nth, delay, for_."""
        arguments = {"error": error, "call": call, "for": keys.pop("for_", None)}  # here `for` is no key of the step
        if node is None:
            self._with_keys("fault", keys, client=client, **arguments)
        else:
            self._call("fault", node, "libquorum" if client is None and call == "getquorate" else client, keys, **arguments)

    def inject(self, node: Node, kind: str | int, *, name: str | None = None, **keys: Any) -> None:
        """Sends a message that no votequorum would send. `name` is that of a quorum device."""
        self._with_keys("inject", keys, node=node, kind=kind, name=name)

    def ipc(self, node: Node, connection: int, **keys: Any) -> None:
        """Sends a raw request to a simulated service. Keys: open, send, close."""
        self._with_keys("ipc", keys, node=node, connection=connection)

    # ---- library calls that return a client; for several nodes, a dictionary of clients by node id ----

    @overload
    def initialize(self, node: Literal["all"], **keys: Any) -> Any: ...

    @overload
    def initialize(self, node: Several, **keys: Any) -> dict[int, Client]: ...

    @overload
    def initialize(self, node: Node, **keys: Any) -> Client: ...

    def initialize(self, node: Nodes, *, client: str | Client | None = None, on_callback: Handler | None = None, **keys: Any) -> Any:
        """Connects a new client. Keys: dispatch, callbacks, slow, in_callback, library, model."""
        return self._connect("initialize", node, client, on_callback, keys)

    @overload
    def trackstart(self, node: Literal["all"], flags: Flags = ..., context: int | None = ..., **keys: Any) -> Any: ...

    @overload
    def trackstart(self, node: Several, flags: Flags = ..., context: int | None = ..., **keys: Any) -> dict[int, Client]: ...

    @overload
    def trackstart(self, node: Node, flags: Flags = ..., context: int | None = ..., **keys: Any) -> Client: ...

    def trackstart(self, node: Nodes, flags: Flags = CS_TRACK_CHANGES, context: int | None = None, *, client: str | Client | None = None,
                   on_callback: Handler | None = None, **keys: Any) -> Any:
        """Connects a new client, as initialize() does, and starts tracking."""
        return self._connect("trackstart", node, client, on_callback, keys, flags=flags, context=context)

    # ---- the other library calls, by default on the node's first client; see Client ----

    def finalize(self, node: Nodes, *, client: str | Client | None = None, **keys: Any) -> Error | None:
        return self._call("finalize", node, client, keys)

    def dispatch(self, node: Node, type: int | str = CS_DISPATCH_ALL, *, client: str | Client | None = None, **keys: Any) -> list[Callback]:
        return (client if isinstance(client, Client) else self.client(node, client or "client")).dispatch(type, **keys)

    def fd_get(self, node: Nodes, *, client: str | Client | None = None, **keys: Any) -> Error | None:
        return self._call("fd_get", node, client, keys)

    def context_get(self, node: Node, *, client: str | Client | None = None, **keys: Any) -> int | MaybeNone:
        return self._call("context_get", node, client, keys)

    def context_set(self, node: Nodes, context: int, *, client: str | Client | None = None, **keys: Any) -> Error | None:
        return self._call("context_set", node, client, keys, context=context)

    def getinfo(self, node: Node, of: Node | None = None, *, client: str | Client | None = None, **keys: Any) -> Info | MaybeNone:
        return self._call("getinfo", node, client, keys, of=of)

    def getquorate(self, node: Node, *, client: str | Client = "libquorum", **keys: Any) -> bool | MaybeNone:
        return self._call("getquorate", node, client, keys)

    def setexpected(self, node: Nodes, votes: int, *, client: str | Client | None = None, **keys: Any) -> Error | None:
        return self._call("setexpected", node, client, keys, votes=votes)

    def setvotes(self, node: Nodes, of: Node | None = None, votes: int | None = None, *, client: str | Client | None = None, **keys: Any) -> Error | None:
        """setvotes(1, votes=2) sets the node's own votes."""
        return self._call("setvotes", node, client, keys, of=of, votes=votes)

    def trackstop(self, node: Nodes, *, client: str | Client | None = None, **keys: Any) -> Error | None:
        return self._call("trackstop", node, client, keys)

    def qdevice_register(self, node: Nodes, name: str, *, client: str | Client | None = None, **keys: Any) -> Error | None:
        return self._call("qdevice_register", node, client, keys, name=name)

    def qdevice_unregister(self, node: Nodes, name: str, *, client: str | Client | None = None, **keys: Any) -> Error | None:
        return self._call("qdevice_unregister", node, client, keys, name=name)

    def qdevice_update(self, node: Nodes, name: str, new_name: str, *, client: str | Client | None = None, **keys: Any) -> Error | None:
        return self._call("qdevice_update", node, client, keys, name=name, new_name=new_name)

    def qdevice_poll(self, node: Nodes, name: str, cast_vote: bool = True, *, client: str | Client | None = None, **keys: Any) -> Error | None:
        return self._call("qdevice_poll", node, client, keys, name=name, cast_vote=cast_vote)

    def qdevice_master_wins(self, node: Nodes, name: str, allow: bool = True, *, client: str | Client | None = None, **keys: Any) -> Error | None:
        return self._call("qdevice_master_wins", node, client, keys, name=name, allow=allow)

    def set_extra_info(self, node: Nodes, info: str | bytes = b"", *, client: str | Client | None = None, **keys: Any) -> Error | None:
        """Needs corosync="3.2.0"."""
        return self._call("set_extra_info", node, client, keys, **extra_info_keys(info))

    def get_extra_info(self, node: Node, of: Node, *, client: str | Client | None = None, **keys: Any) -> bytes | MaybeNone:
        """Needs corosync="3.2.0"."""
        return self._call("get_extra_info", node, client, keys, of=of)
