"""What stand-ins for agents ask (sim/programs/agent/agent_protocol.h): their lines, and whose data are the newest."""

import contextlib
import os
import selectors
import socket

IDLE, FOLLOWS, PRIMARY = "idle", "follows", "primary"
NONE: frozenset[int] = frozenset()


class Asker:
    """A connection of a stand-in."""

    def __init__(self, connection: socket.socket):
        """Nothing has come yet."""
        self.connection = connection
        self.partial = b""

    def answer(self, text: str) -> None:
        """A line to who asked, who may be gone."""
        with contextlib.suppress(OSError):
            self.connection.send(text.encode() + b"\n")

    def lines(self) -> list[str] | None:
        """What has come since the last call; None at its end."""
        try:
            chunk = self.connection.recv(1 << 16)
        except OSError:
            return None
        *lines, self.partial = (self.partial + chunk).split(b"\n")
        return [line.decode(errors="replace") for line in lines] if chunk else None


class Questions:
    """The socket at which stand-ins of all nodes ask."""

    def __init__(self, path: str):
        """Listens at `path` until it is closed."""
        self.selector = selectors.EpollSelector()
        self.server = socket.socket(socket.AF_UNIX)
        self.server.bind(path)
        os.chmod(path, 0o777)
        self.server.listen(1024)
        self.selector.register(self.server, selectors.EVENT_READ)

    def take(self) -> list[tuple[Asker, str]]:
        """What was asked since the last call; does not wait."""
        asked: list[tuple[Asker, str]] = []
        for key, _ in self.selector.select(0):
            if key.data is None:
                connection = self.server.accept()[0]
                self.selector.register(connection, selectors.EVENT_READ, Asker(connection))
                continue
            lines = key.data.lines()
            if lines is None:
                self.selector.unregister(key.data.connection)
                key.data.connection.close()
            asked += [(key.data, line) for line in lines or []]
        return asked

    def close(self) -> None:
        """Nobody is answered any more."""
        for key in list(self.selector.get_map().values()):
            key.fileobj.close()  # type: ignore[union-attr]
        self.selector.close()


class Data:
    """Whose data are the newest: a copy is the set of writes that it has. A primary writes all the time, and at once on
    all in reach that run the resource."""

    def __init__(self, nodes: list[int]):
        """All reach each other."""
        self.parts = {node: 0 for node in nodes}
        self.uses: dict[str, dict[int, str]] = {}
        self.copies: dict[str, dict[int, frozenset[int]]] = {}
        self.primaries: dict[str, int] = {}  # the last one of each
        self.writes = 0

    def _write(self, resource: str) -> None:
        uses, copies = self.uses[resource], self.copies[resource]
        for part in set(self.parts.values()):
            running = [node for node, use in sorted(uses.items()) if use != IDLE and self.parts[node] == part]
            primary = next((node for node in running if uses[node] == PRIMARY), None)
            if primary is not None:
                self.writes += 1
                copies.update(dict.fromkeys(running, copies.get(primary, NONE) | {self.writes}))

    def use(self, resource: str, node: int, use: str) -> None:
        """What the node does with its copy from now on: IDLE, FOLLOWS or PRIMARY."""
        uses, copies = self.uses.setdefault(resource, {}), self.copies.setdefault(resource, {})
        self._write(resource)
        if use == PRIMARY:  # it gets what it lacks from those in reach
            for other in self._others(resource, node):
                if copies.get(other, NONE) > copies.get(node, NONE):
                    copies[node] = copies[other]
            self.primaries[resource] = node
        uses[node] = use
        self._write(resource)

    def lose(self, node: int) -> None:
        """The node goes down."""
        for resource in self.uses:
            self.use(resource, node, IDLE)

    def reach(self, groups: list[list[int]]) -> None:
        """From now on the nodes of each group reach each other, and all others each other."""
        for resource in self.uses:
            self._write(resource)
        self.parts = {node: next((number for number, group in enumerate(groups) if node in group), len(groups)) for node in self.parts}
        for resource in self.uses:
            self._write(resource)

    def _others(self, resource: str, node: int) -> list[int]:
        return [other for other, use in self.uses[resource].items()
                if other != node and use != IDLE and self.parts[other] == self.parts[node]]

    def is_older(self, resource: str, node: int) -> bool:
        """Has a node in reach that runs it a write that this one lacks?"""
        copies = self.copies.get(resource, {})
        return resource in self.uses and any(copies.get(other, NONE) - copies.get(node, NONE) for other in self._others(resource, node))

    def state(self, resource: str, node: int) -> str:
        """What a stand-in there is told of its copy."""
        if self.is_older(resource, node):
            return "older"
        if resource not in self.primaries:
            return "unused"
        return "primary" if self.primaries[resource] == node else "newest"
