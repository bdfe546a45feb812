"""Drives a real corosync-qnetd message by message, without corosync or corosync-qdevice.

python3 -m harness.conform.qnetd.real CASES.jsonl    prints each case (harness/conform/truth/README.md) with the server's responses in `cast` and `said`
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
HEARTBEAT_MS = 1000     # the server's minimum; it re-evaluates a waiting client after a quarter of this
LATE_S = 0.2            # the server's timers may fire during a step that ends later than this after the first client starts to wait
DRIFT_S = 0.06          # each wait step shortens that margin by this much
TIMEOUT_S = 10.0
Case = dict[str, Any]


class HostTooSlow(Exception):
    """The host was too slow for the server's timers, so the run is invalid."""


def why_unavailable() -> str | None:
    """The reason why the server cannot run on this host, or None."""
    return None if shutil.which(SERVER) else f"the quorum server is not installed (apt-get install {SERVER})"


class Server:
    """A private server on the loopback device, for any number of cases."""

    def __init__(self) -> None:
        self.directory = tempfile.mkdtemp(prefix="qnetd-")
        with socket.socket() as free:
            free.bind(("127.0.0.1", 0))
            self.port = free.getsockname()[1]
        options = {"dpd_enabled": "off", "lock_file": f"{self.directory}/pid", "local_socket_file": f"{self.directory}/sock"}
        self.process = subprocess.Popen([SERVER, "-f", "-4", "-s", "off", "-l", "127.0.0.1", "-p", str(self.port), "-S",
                                         ",".join(f"{key}={value}" for key, value in options.items())], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def connect(self) -> socket.socket:
        """Opens a connection, retrying until the server listens."""
        until = time.monotonic() + TIMEOUT_S
        while True:
            try:
                return socket.create_connection(("127.0.0.1", self.port), TIMEOUT_S)
            except OSError:
                if time.monotonic() > until or self.process.poll() is not None:
                    raise
                time.sleep(0.02)

    def close(self) -> None:
        """Kills the server."""
        self.process.kill()
        self.process.wait()
        shutil.rmtree(self.directory)


class Client:
    """The connection of one node's device. `responses` holds ("reply" or "info", vote or error code); `unacknowledged` holds the sequence numbers of
    votes that still need an acknowledgement."""

    def __init__(self, server: Server, cluster: str, nodeid: int, case: Case, ring: wire.Field):
        self.socket = server.connect()
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.received, self.number, self.echoes = bytearray(), 0, 0
        self.responses: list[tuple[str, str]] = []
        self.unacknowledged: list[int] = []
        self.send(wire.PREINIT, (wire.CLUSTER_NAME, cluster.encode()))
        known = [(kind, b"".join(number.to_bytes(2, "big") for number in range(count))) for kind, count in ((wire.MESSAGES, 18), (wire.FIELDS, 24))]
        self.send(wire.INIT, *known, wire.field(wire.NODE_ID, 4, nodeid), wire.field(wire.ALGORITHM, 2, wire.ALGORITHMS[case["algorithm"]]),
                  wire.field(wire.HEARTBEAT, 4, HEARTBEAT_MS), wire.tie_breaker_field(case.get("tie_breaker", "lowest")), ring)

    def send(self, kind: int, *fields: wire.Field) -> None:
        """Sends one message with the next sequence number."""
        self.number += 1
        self.socket.sendall(wire.pack(kind, [wire.field(wire.SEQUENCE, 4, self.number), *fields]))

    def acknowledge(self, number: int) -> None:
        """Acknowledges a vote."""
        self.socket.sendall(wire.pack(wire.VOTE_REPLY, [wire.field(wire.SEQUENCE, 4, number)]))

    def echo(self) -> None:
        """Sends an echo request. Its reply follows everything that the server has sent so far."""
        self.echoes += 1
        self.socket.sendall(wire.pack(wire.ECHO, [wire.field(wire.SEQUENCE, 4, self.echoes)]))

    def receive(self) -> None:
        """Receives all messages up to the reply to the last echo request."""
        while True:
            message = wire.pop_message(self.received)
            if message is None:
                if not select.select([self.socket], [], [], TIMEOUT_S)[0]:
                    raise HostTooSlow("no answer")
                more = self._read()
                if not more:
                    raise HostTooSlow("the server closed a connection")
                self.received += more
            elif message.kind == wire.ECHO_REPLY and message.number(wire.SEQUENCE) == self.echoes:
                return
            else:
                self._handle(message)

    def _read(self) -> bytes:
        more = self.socket.recv(65536)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_QUICKACK, 1)  # otherwise the server's next message is delayed by 40 ms
        return more

    def _handle(self, message: wire.Message) -> None:
        error_code = message.number(wire.ERROR_CODE)
        if error_code:
            self.responses.append(("reply", str(error_code)))
            return
        vote = message.number(wire.VOTE_FIELD)
        if vote is not None:
            self.responses.append(("info" if message.kind == wire.VOTE else "reply", wire.VOTES[vote]))
        if message.kind == wire.VOTE:
            self.unacknowledged.append(message.number(wire.SEQUENCE) or 0)


class CaseRunner:
    """Runs one case, step by step."""

    def __init__(self, server: Server, cluster: str, case: Case):
        self.server, self.cluster, self.case = server, cluster, case
        self.first = case.get("first_id", 1)
        nodes = range(1, case["nodes"] + 1)
        self.rings = {node: (node, node) for node in nodes}         # by node: its ring's leader and sequence number
        self.members = {node: [node] for node in nodes}
        self.count = case["nodes"]
        self.lists = {node: list(nodes) for node in nodes}          # by node: the nodelist that its device has read
        self.results = dict.fromkeys(nodes, 0)
        self.mute: set[int] = set()
        self.clients: dict[int, Client] = {}
        self.votes: dict[int, str] = {}
        self.responses: list[list[Any]] = []
        self.timers_start_s, self.waits = time.monotonic(), 0

    def close(self) -> None:
        """Closes all connections."""
        for client in self.clients.values():
            client.socket.close()

    def step(self, step: list[Any]) -> tuple[dict[str, int | None], list[list[Any]]]:
        """Runs a step. Returns each device's vote afterwards, and the responses during the step."""
        verb, *values = step
        self.responses = []
        getattr(self, "_do_" + verb)(*values)
        self._drain()
        if self.case["algorithm"] == "lms" and time.monotonic() > self.timers_start_s + LATE_S - self.waits * DRIFT_S:
            raise HostTooSlow("the server's timers may have expired")
        if "wait" not in self.votes.values():
            self.timers_start_s, self.waits = time.monotonic(), 0
        return {str(node): {"ack": 1, "nack": 0}.get(self.votes[node]) for node in sorted(self.clients)}, self.responses

    # Steps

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
            self._send_members(node)
            self._drain()

    def _send_members(self, node: int) -> None:
        result = [wire.field(wire.RESULT, 1, self.results[node])] if self.results[node] else []
        self.votes[node] = "wait"
        self.clients[node].send(wire.NODELIST, wire.field(wire.LIST_KIND, 1, wire.MEMBERS), self._ring_field(node),
                                *(wire.node_field(self._id(member)) for member in self.members[node]), *result)

    def _send_nodelist(self, node: int, kind: int) -> None:
        self.clients[node].send(wire.NODELIST, wire.field(wire.LIST_KIND, 1, kind), *(wire.node_field(self._id(one)) for one in self.lists[node]))

    def _do_connect(self, *nodes: int) -> None:
        for node in nodes:
            self.clients[node] = Client(self.server, self.cluster, self._id(node), self.case, self._ring_field(node))
            self.votes[node] = "wait"
            self.clients[node].send(wire.SET_OPTION, wire.field(wire.KEEP, 1, self.case.get("keep") is not False))
            self._send_nodelist(node, wire.FIRST_LIST)
            self._send_members(node)
            self._do_quorum(node)
            self._drain()

    def _do_close(self, *nodes: int) -> None:
        for node in nodes:
            self.clients.pop(node).socket.close()
            del self.votes[node]
            self._drain()

    def _do_quorum(self, node: int, quorate: int = 1) -> None:
        nodes = [wire.node_field(self._id(one)) for one in self.lists[node]]
        self.clients[node].send(wire.NODELIST, wire.field(wire.LIST_KIND, 1, wire.QUORUM), wire.field(wire.QUORATE, 1, quorate), *nodes)

    def _do_nodelist(self, node: int, *nodes: int) -> None:
        self.lists[node] = list(nodes)
        if node in self.clients:
            self._send_nodelist(node, wire.CHANGED_LIST)

    def _do_heuristics(self, node: int, result: str) -> None:
        self.results[node] = wire.RESULTS[result]
        if node in self.clients:
            self.clients[node].send(wire.HEURISTICS, wire.field(wire.RESULT, 1, self.results[node]))

    def _do_heuristics_at_ring(self, node: int, result: str) -> None:
        self.results[node] = wire.RESULTS[result]

    def _do_mute(self, *nodes: int) -> None:
        self.mute |= set(nodes)

    def _do_receipt(self, node: int) -> None:
        if node in self.clients and self.clients[node].unacknowledged:
            self.clients[node].acknowledge(self.clients[node].unacknowledged.pop())

    def _do_wait(self, ms: int) -> None:
        self.timers_start_s += ms / 1000
        self.waits += 1
        time.sleep(ms / 1000)

    # Responses

    def _drain(self) -> None:
        """Receives and acknowledges votes until no more arrive."""
        while self._receive_all():
            for node, client in self.clients.items():
                while client.unacknowledged and node not in self.mute:
                    client.acknowledge(client.unacknowledged.pop(0))

    def _receive_all(self) -> bool:
        """Receives on all connections. Returns whether a vote needs an acknowledgement."""
        for _ in range(2):  # one client's last message can trigger a vote for a client that was polled earlier
            for client in self.clients.values():
                client.echo()
            for client in self.clients.values():
                client.receive()
        for node, client in self.clients.items():
            for kind, answer in client.responses:
                self.responses.append([node, kind, answer])
                self.votes[node] = self.votes[node] if answer == "no_change" else answer
            client.responses = []
        return any(client.unacknowledged for node, client in self.clients.items() if node not in self.mute)


def run_case(server: Server, cluster: str, case: Case) -> Case:
    """The case with `cast` and `said` added. Raises HostTooSlow."""
    runner = CaseRunner(server, cluster, case)
    try:
        after = [runner.step(step) for step in case["steps"]]
    finally:
        runner.close()
    return {**case, "cast": [cast for cast, _ in after], "said": [responses for _, responses in after]}


def run_cases(cases: list[Case], server: Server, tries: int = 20) -> Iterator[Case]:
    """Yields each case with the server's responses, or unchanged if the host was too slow in every attempt."""
    for number, case in enumerate(cases):
        for attempt in range(tries):
            try:
                yield run_case(server, f"{number}-{attempt}-{os.getpid()}", case)
                break
            except (HostTooSlow, OSError):
                continue
        else:
            yield case


def main() -> None:
    server = Server()
    try:
        with open(sys.argv[1], encoding="utf-8") as file:
            for case in run_cases([json.loads(line) for line in file], server):
                print(json.dumps(case, separators=(",", ":")), flush=True)
    finally:
        server.close()


if __name__ == "__main__":
    main()
