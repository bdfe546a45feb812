"""A connection to one node's daemon, with a method for each library call."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Union

from .constants import CS_DISPATCH_ALL, CS_TRACK_CHANGES, Error
from .exceptions import CallError, is_ours
from .records import Callback, Callbacks, History, Info, Reply

if TYPE_CHECKING:
    from .cluster import Cluster

__tracebackhide__ = is_ours
Node = Union[int, str]
Flags = Union[int, str, list[str]]
# None after an expected error, or while the call is blocked. `Any` spares the usual callers a check for None.
MaybeNone = Any


def extra_info_keys(info: str | bytes) -> dict[str, str]:
    return {"info": info} if isinstance(info, str) else {"hex": info.hex()} if info else {}


class Client:
    """Get one from Cluster.trackstart(), Cluster.initialize() or Cluster.client().

    Each call is a step, and takes the keywords of a step. A call that returns an error raises CallError, unless its `expect`
    has a `reply`.
    """

    def __init__(self, cluster: "Cluster", node: int, name: str) -> None:
        self.cluster, self.node, self.name = cluster, node, name
        self.on_callback: Callable[[Callback], object] | None = None
        self._callbacks: History[Callback] = History()
        self._replies: History[Reply] = History()
        self._options: dict[str, Any] | None = None  # of the first use; None if a raw step made it
        self._is_claimed = True  # the test may refer to it, so its name is not given to another client
        self._is_finalized = False

    def __repr__(self) -> str:
        return f"<votesim.Client {self.scenario_name}>"

    @property
    def scenario_name(self) -> str:
        """How an expectation refers to this client. The client itself can be used in its place."""
        return f"{self.name}@{self.node}"

    @property
    def callbacks(self) -> Callbacks:
        """All callbacks so far, oldest first. The result does not change when more arrive."""
        self.cluster._read_events()
        return Callbacks(self._callbacks)

    @property
    def replies(self) -> list[Reply]:
        """The results of all calls so far, also of those that were blocked or made inside a callback.

        Of a session that is too long to be saved, only the latest thousand or so.
        """
        self.cluster._read_events()
        return list(self._replies.items)

    def _call(self, verb: str, keys: dict[str, Any], **arguments: Any) -> Any:
        if self.cluster._clients[self.node, self.name] is not self:  # finalized, and the name belongs to a newer client
            raise CallError(verb, self.node, Error.BAD_HANDLE)
        return self.cluster._call(verb, self.node, self.name, keys, **arguments)

    def initialize(self, **keys: Any) -> Error | None:
        """Opens the connection again after finalize()."""
        return self._call("initialize", keys)

    def finalize(self, **keys: Any) -> Error | None:
        return self._call("finalize", keys)

    def dispatch(self, type: int | str = CS_DISPATCH_ALL, **keys: Any) -> list[Callback]:
        """For a client with dispatch="manual". Returns the callbacks that were invoked."""
        before = len(self.callbacks)
        self._call("dispatch", keys, type=type)
        return self.callbacks[before:]

    def fd_get(self, **keys: Any) -> Error | None:
        return self._call("fd_get", keys)

    def context_get(self, **keys: Any) -> int | MaybeNone:
        return self._call("context_get", keys)

    def context_set(self, context: int, **keys: Any) -> Error | None:
        return self._call("context_set", keys, context=context)

    def getinfo(self, of: Node | None = None, **keys: Any) -> Info | MaybeNone:
        return self._call("getinfo", keys, of=of)

    def getquorate(self, **keys: Any) -> bool | MaybeNone:
        """For a client with library="quorum"."""
        return self._call("getquorate", keys)

    def setexpected(self, votes: int, **keys: Any) -> Error | None:
        return self._call("setexpected", keys, votes=votes)

    def setvotes(self, of: Node | None = None, votes: int | None = None, **keys: Any) -> Error | None:
        return self._call("setvotes", keys, of=of, votes=votes)

    def trackstart(self, flags: Flags = CS_TRACK_CHANGES, context: int | None = None, **keys: Any) -> Error | None:
        return self._call("trackstart", keys, flags=flags, context=context)

    def trackstop(self, **keys: Any) -> Error | None:
        return self._call("trackstop", keys)

    def qdevice_register(self, name: str, **keys: Any) -> Error | None:
        return self._call("qdevice_register", keys, name=name)

    def qdevice_unregister(self, name: str, **keys: Any) -> Error | None:
        return self._call("qdevice_unregister", keys, name=name)

    def qdevice_update(self, name: str, new_name: str, **keys: Any) -> Error | None:
        return self._call("qdevice_update", keys, name=name, new_name=new_name)

    def qdevice_poll(self, name: str, cast_vote: bool = True, **keys: Any) -> Error | None:
        return self._call("qdevice_poll", keys, name=name, cast_vote=cast_vote)

    def qdevice_master_wins(self, name: str, allow: bool = True, **keys: Any) -> Error | None:
        return self._call("qdevice_master_wins", keys, name=name, allow=allow)

    def set_extra_info(self, info: str | bytes = b"", **keys: Any) -> Error | None:
        return self._call("set_extra_info", keys, **extra_info_keys(info))

    def get_extra_info(self, of: int | str, **keys: Any) -> bytes | MaybeNone:
        return self._call("get_extra_info", keys, of=of)

    def fault(self, error: int | str, call: str | None = None, **keys: Any) -> None:
        """Makes the next call, or the next one of this name, fail with a transport error. Key: times."""
        self._call("fault", keys, error=error, call=call)

    def kill(self, **keys: Any) -> None:
        """Kills the client's process."""
        self._call("kill", keys)
