"""The server side of the stub agents' protocol (sim/programs/agent/agent_protocol.h), and a model of which node has the newest data."""

import contextlib
import os
import selectors
import socket

IDLE, SECONDARY, PRIMARY = "idle", "follows", "primary"
NONE: frozenset[int] = frozenset()


class AgentConnection:
    """The connection of one stub agent."""

    def __init__(self, connection: socket.socket):
        """Wraps an accepted socket."""
        self.connection = connection
        self.partial = b""

    def answer(self, text: str) -> None:
        """Sends one line. The agent may have exited already."""
        with contextlib.suppress(OSError):
            self.connection.send(text.encode() + b"\n")

    def lines(self) -> list[str] | None:
        """The complete lines received since the last call, or None at end of file."""
        try:
            chunk = self.connection.recv(1 << 16)
        except OSError:
            return None
        *lines, self.partial = (self.partial + chunk).split(b"\n")
        return [line.decode(errors="replace") for line in lines] if chunk else None


class AgentServer:
    """The socket to which the stub agents of all nodes connect."""

    def __init__(self, path: str):
        """Listens at `path` until it is closed."""
        self.selector = selectors.EpollSelector()
        self.server = socket.socket(socket.AF_UNIX)
        self.server.bind(path)
        os.chmod(path, 0o777)
        self.server.listen(1024)
        self.selector.register(self.server, selectors.EVENT_READ)

    def poll(self) -> list[tuple[AgentConnection, str]]:
        """The requests received since the last call. Does not block."""
        requests: list[tuple[AgentConnection, str]] = []
        for key, _ in self.selector.select(0):
            if key.data is None:
                connection = self.server.accept()[0]
                self.selector.register(connection, selectors.EVENT_READ, AgentConnection(connection))
                continue
            lines = key.data.lines()
            if lines is None:
                self.selector.unregister(key.data.connection)
                key.data.connection.close()
            requests += [(key.data, line) for line in lines or []]
        return requests

    def close(self) -> None:
        """Closes all sockets."""
        for key in list(self.selector.get_map().values()):
            key.fileobj.close()  # type: ignore[union-attr]
        self.selector.close()


class ReplicatedData:
    """Models each node's copy of a resource's data as a set of writes. A primary writes continuously, and replicates synchronously to all reachable
    nodes that run the resource."""

    def __init__(self, nodes: list[int]):
        """All nodes start in one partition."""
        self.partition_of = {node: 0 for node in nodes}
        self.roles: dict[str, dict[int, str]] = {}
        self.copies: dict[str, dict[int, frozenset[int]]] = {}
        self.primaries: dict[str, int] = {}  # the most recent primary of each resource
        self.writes = 0

    def _write(self, resource: str) -> None:
        roles, copies = self.roles[resource], self.copies[resource]
        for partition in set(self.partition_of.values()):
            running = [node for node, role in sorted(roles.items()) if role != IDLE and self.partition_of[node] == partition]
            primary = next((node for node in running if roles[node] == PRIMARY), None)
            if primary is not None:
                self.writes += 1
                copies.update(dict.fromkeys(running, copies.get(primary, NONE) | {self.writes}))

    def set_role(self, resource: str, node: int, role: str) -> None:
        """Sets the node's role for the resource: IDLE, SECONDARY or PRIMARY."""
        roles, copies = self.roles.setdefault(resource, {}), self.copies.setdefault(resource, {})
        self._write(resource)
        if role == PRIMARY:  # it catches up from reachable nodes
            for other in self._reachable_peers(resource, node):
                if copies.get(other, NONE) > copies.get(node, NONE):
                    copies[node] = copies[other]
            self.primaries[resource] = node
        roles[node] = role
        self._write(resource)

    def node_down(self, node: int) -> None:
        """Makes the node idle for all resources."""
        for resource in self.roles:
            self.set_role(resource, node, IDLE)

    def set_partitions(self, groups: list[list[int]]) -> None:
        """Makes each group a partition. The remaining nodes form one more."""
        for resource in self.roles:
            self._write(resource)
        self.partition_of = {node: next((number for number, group in enumerate(groups) if node in group), len(groups)) for node in self.partition_of}
        for resource in self.roles:
            self._write(resource)

    def _reachable_peers(self, resource: str, node: int) -> list[int]:
        return [other for other, role in self.roles[resource].items()
                if other != node and role != IDLE and self.partition_of[other] == self.partition_of[node]]

    def is_older(self, resource: str, node: int) -> bool:
        """Whether a reachable node that runs the resource has a write that this node lacks."""
        copies = self.copies.get(resource, {})
        return resource in self.roles and any(copies.get(other, NONE) - copies.get(node, NONE) for other in self._reachable_peers(resource, node))

    def state(self, resource: str, node: int) -> str:
        """The state of the node's copy, as reported to its stub agent."""
        if self.is_older(resource, node):
            return "older"
        if resource not in self.primaries:
            return "unused"
        return "primary" if self.primaries[resource] == node else "newest"
