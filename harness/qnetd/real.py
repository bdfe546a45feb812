"""The real corosync-qnetd alone, spoken to message by message.

python3 -m harness.qnetd.real CASES.jsonl    each case (harness/truth/README.md) with what the server said to it: `cast` and `said`
"""

import json
import os
import select
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from typing import Any, Iterator

from . import wire

SERVER = "corosync-qnetd"
HEARTBEAT_MS = 1000     # the least that the server takes; a client that has to wait is looked at anew after a quarter
LATE_S = 0.2            # its timers would run out within a step that comes later than this after the first client has to wait
DRIFT_S = 0.06          # and so much earlier after each wait for them
START_S = 10.0
Case = dict[str, Any]


class Late(Exception):
    """The machine was too slow for the server's timers: nothing can be said of that play."""


def why_unavailable() -> str | None:
    """Why there can be no server here, in one line; None when there can."""
    return None if shutil.which(SERVER) else f"the server of quorum devices is missing (apt-get install {SERVER})"


class Server:
    """A server of its own on the loopback device, for any number of cases."""

    def __init__(self) -> None:
        self.folder = tempfile.mkdtemp(prefix="qnetd-")
        with socket.socket() as free:
            free.bind(("127.0.0.1", 0))
            self.port = free.getsockname()[1]
        options = {"dpd_enabled": "off", "lock_file": f"{self.folder}/pid", "local_socket_file": f"{self.folder}/sock"}
        self.process = subprocess.Popen([SERVER, "-f", "-4", "-s", "off", "-l", "127.0.0.1", "-p", str(self.port), "-S",
                                         ",".join(f"{key}={value}" for key, value in options.items())], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def connect(self) -> socket.socket:
        """A new connection, as soon as it takes any."""
        until = time.monotonic() + START_S
        while True:
            try:
                return socket.create_connection(("127.0.0.1", self.port), START_S)
            except OSError:
                if time.monotonic() > until or self.process.poll() is not None:
                    raise
                time.sleep(0.02)

    def close(self) -> None:
        """End it."""
        self.process.kill()
        self.process.wait()
        shutil.rmtree(self.folder)


class Client:
    """The connection of one node's device. `said`: what it was told of votes, ("reply" or "info", what); `due`: votes without a receipt."""

    def __init__(self, server: Server, cluster: str, nodeid: int, case: Case, ring: wire.Field):
        self.socket = server.connect()
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.received, self.number, self.echoes = bytearray(), 0, 0
        self.said: list[tuple[str, str]] = []
        self.due: list[int] = []
        self.send(wire.PREINIT, (wire.CLUSTER_NAME, cluster.encode()))
        known = [(kind, b"".join(number.to_bytes(2, "big") for number in range(count))) for kind, count in ((wire.MESSAGES, 18), (wire.FIELDS, 24))]
        self.send(wire.INIT, *known, wire.field(wire.NODE_ID, 4, nodeid), wire.field(wire.ALGORITHM, 2, wire.ALGORITHMS[case["algorithm"]]),
                  wire.field(wire.HEARTBEAT, 4, HEARTBEAT_MS), wire.tie_breaker_field(case.get("tie_breaker", "lowest")), ring)

    def send(self, kind: int, *fields: wire.Field) -> None:
        """One message, with the next number."""
        self.number += 1
        self.socket.sendall(wire.packed(kind, [wire.field(wire.NUMBER, 4, self.number), *fields]))

    def receipt(self, number: int) -> None:
        """That a vote has come."""
        self.socket.sendall(wire.packed(wire.RECEIPT, [wire.field(wire.NUMBER, 4, number)]))

    def echo(self) -> None:
        """The server answers behind all that it has said before."""
        self.echoes += 1
        self.socket.sendall(wire.packed(wire.ECHO, [wire.field(wire.NUMBER, 4, self.echoes)]))

    def hear(self) -> None:
        """All that comes, up to the answer to the last echo."""
        while True:
            message = wire.take(self.received)
            if message is None:
                if not select.select([self.socket], [], [], START_S)[0]:
                    raise Late("no answer")
                more = self._read()
                if not more:
                    raise Late("the server has ended a connection")
                self.received += more
            elif message.kind == wire.ECHO_REPLY and message.number(wire.NUMBER) == self.echoes:
                return
            else:
                self._take(message)

    def _read(self) -> bytes:
        more = self.socket.recv(65536)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_QUICKACK, 1)  # else the server's next word waits for 40 ms
        return more

    def _take(self, message: wire.Message) -> None:
        refusal = message.number(wire.REFUSAL)
        if refusal:
            self.said.append(("reply", str(refusal)))
            return
        vote = message.number(wire.VOTE_FIELD)
        if vote is not None:
            self.said.append(("info" if message.kind == wire.VOTE else "reply", wire.VOTES[vote]))
        if message.kind == wire.VOTE:
            self.due.append(message.number(wire.NUMBER) or 0)


class Play:
    """One case, step by step."""

    def __init__(self, server: Server, cluster: str, case: Case):
        self.server, self.cluster, self.case = server, cluster, case
        self.first = case.get("first_id", 1)
        nodes = range(1, case["nodes"] + 1)
        self.rings = {node: (node, node) for node in nodes}         # by node: who leads its ring, and the ring's number
        self.members = {node: [node] for node in nodes}
        self.count = case["nodes"]
        self.lists = {node: list(nodes) for node in nodes}          # of the files that devices have read
        self.results = dict.fromkeys(nodes, 0)
        self.mute: set[int] = set()
        self.clients: dict[int, Client] = {}
        self.holds: dict[int, str] = {}
        self.said: list[list[Any]] = []
        self.rested_s, self.waits = time.monotonic(), 0

    def close(self) -> None:
        """All connections."""
        for client in self.clients.values():
            client.socket.close()

    def step(self, step: list[Any]) -> tuple[dict[str, int | None], list[list[Any]]]:
        """Do it: what each device casts then, and what each was told in it."""
        verb, *values = step
        self.said = []
        getattr(self, "_do_" + verb)(*values)
        self._listen()
        if self.case["algorithm"] == "lms" and time.monotonic() > self.rested_s + LATE_S - self.waits * DRIFT_S:
            raise Late("the server's timers may have run out")
        if "wait" not in self.holds.values():
            self.rested_s, self.waits = time.monotonic(), 0
        return {str(node): {"ack": 1, "nack": 0}.get(self.holds[node]) for node in sorted(self.clients)}, self.said

    # What happens

    def _ring_field(self, node: int) -> wire.Field:
        leader, number = self.rings[node]
        return wire.ring_field(self._id(leader), number)

    def _id(self, node: int) -> int:
        return self.first + node - 1

    def _do_ring_unreported(self, *rings: list[int]) -> None:
        for ring in rings:
            self.count += 1
            for node in ring:
                self.rings[node] = min(ring), self.count
                self.members[node] = sorted(ring)

    def _do_ring(self, *rings: list[int]) -> None:
        self._do_ring_unreported(*rings)
        for ring in rings:
            for node in ring:
                self._do_report(node)

    def _do_report(self, node: int) -> None:
        if node in self.clients:
            self._tell_members(node)
            self._listen()

    def _tell_members(self, node: int) -> None:
        result = [wire.field(wire.RESULT, 1, self.results[node])] if self.results[node] else []
        self.holds[node] = "wait"
        self.clients[node].send(wire.NODELIST, wire.field(wire.LIST_KIND, 1, wire.MEMBERS), self._ring_field(node),
                                *(wire.node_field(self._id(member)) for member in self.members[node]), *result)

    def _tell_list(self, node: int, kind: int) -> None:
        self.clients[node].send(wire.NODELIST, wire.field(wire.LIST_KIND, 1, kind), *(wire.node_field(self._id(one)) for one in self.lists[node]))

    def _do_connect(self, *nodes: int) -> None:
        for node in nodes:
            self.clients[node] = Client(self.server, self.cluster, self._id(node), self.case, self._ring_field(node))
            self.holds[node] = "wait"
            self.clients[node].send(wire.SET_OPTION, wire.field(wire.KEEP, 1, self.case.get("keep") is not False))
            self._tell_list(node, wire.FIRST_LIST)
            self._tell_members(node)
            self._do_quorum(node)
            self._listen()

    def _do_close(self, *nodes: int) -> None:
        for node in nodes:
            self.clients.pop(node).socket.close()
            del self.holds[node]
            self._listen()

    def _do_quorum(self, node: int, quorate: int = 1) -> None:
        nodes = [wire.node_field(self._id(one)) for one in self.lists[node]]
        self.clients[node].send(wire.NODELIST, wire.field(wire.LIST_KIND, 1, wire.QUORUM), wire.field(wire.QUORATE, 1, quorate), *nodes)

    def _do_nodelist(self, node: int, *nodes: int) -> None:
        self.lists[node] = list(nodes)
        if node in self.clients:
            self._tell_list(node, wire.CHANGED_LIST)

    def _do_heuristics(self, node: int, result: str) -> None:
        self.results[node] = wire.RESULTS[result]
        if node in self.clients:
            self.clients[node].send(wire.HEURISTICS, wire.field(wire.RESULT, 1, self.results[node]))

    def _do_heuristics_at_ring(self, node: int, result: str) -> None:
        self.results[node] = wire.RESULTS[result]

    def _do_mute(self, *nodes: int) -> None:
        self.mute |= set(nodes)

    def _do_receipt(self, node: int) -> None:
        if node in self.clients and self.clients[node].due:
            self.clients[node].receipt(self.clients[node].due.pop())

    def _do_wait(self, ms: int) -> None:
        self.rested_s += ms / 1000
        self.waits += 1
        time.sleep(ms / 1000)

    # What comes of it

    def _listen(self) -> None:
        """Hear all that there is, and receipt votes until none comes."""
        while self._hear():
            for node, client in self.clients.items():
                while client.due and node not in self.mute:
                    client.receipt(client.due.pop(0))

    def _hear(self) -> bool:
        """Is there something to receipt?"""
        for _ in range(2):  # what one has said last can bring a vote to another that was asked before
            for client in self.clients.values():
                client.echo()
            for client in self.clients.values():
                client.hear()
        for node, client in self.clients.items():
            for kind, answer in client.said:
                self.said.append([node, kind, answer])
                self.holds[node] = self.holds[node] if answer == "no_change" else answer
            client.said = []
        return any(client.due for node, client in self.clients.items() if node not in self.mute)


def play(server: Server, cluster: str, case: Case) -> Case:
    """The case with `cast` and `said`. Raises Late."""
    table = Play(server, cluster, case)
    try:
        after = [table.step(step) for step in case["steps"]]
    finally:
        table.close()
    return {**case, "cast": [cast for cast, _ in after], "said": [said for _, said in after]}


def played(cases: list[Case], server: Server, tries: int = 20) -> Iterator[Case]:
    """Each with what the server said; as it is where the machine stays too slow."""
    for number, case in enumerate(cases):
        for again in range(tries):
            try:
                yield play(server, f"{number}-{again}-{os.getpid()}", case)
                break
            except (Late, OSError):
                continue
        else:
            yield case


def main() -> None:
    server = Server()
    try:
        with open(sys.argv[1], encoding="utf-8") as file:
            for case in played([json.loads(line) for line in file], server):
                print(json.dumps(case, separators=(",", ":")), flush=True)
    finally:
        server.close()


if __name__ == "__main__":
    main()
