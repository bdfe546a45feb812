"""What cpg guarantees, checked on the output of the clients."""

import dataclasses
import itertools
from collections.abc import Iterator

from . import Output

Message = tuple[int, int]  # the sender's node, and its number


@dataclasses.dataclass
class History:
    """Of one client."""
    node: int
    sent: int = 0
    delivered: list[Message] = dataclasses.field(default_factory=list)
    gaps: list[Message] = dataclasses.field(default_factory=list)  # the first missing message, although its sender had not left
    corrupt: list[str] = dataclasses.field(default_factory=list)
    is_done: bool = False


def history(node: int, lines: list[str]) -> History:
    found = History(node)
    expected: dict[int, int | None] = {}  # None: the sender has left since its last message
    for line in lines:
        word, *fields = line.split()
        if word == "got":
            sender, first, last = map(int, fields)
            due = expected.get(sender, 1)
            if due is not None and first > due:
                found.gaps.append((sender, due))
            expected[sender] = last + 1
            found.delivered += [(sender, number) for number in range(first, last + 1)]
        elif word == "left":
            expected[int(fields[0])] = None
        elif word == "sent":
            found.sent = int(fields[0])
        elif word == "corrupt":
            found.corrupt.append(line)
        found.is_done |= word == "done"
    return found


def _of_one(client: History) -> Iterator[str]:
    yield from (f"integrity: node {client.node} printed '{line}'" for line in client.corrupt)
    yield from (f"delivery: node {client.node} lacks message {number} of node {sender}, which had not left" for sender, number in client.gaps)
    highest: dict[int, int] = {}
    for sender, number in client.delivered:
        if number <= highest.get(sender, 0):
            yield f"order: node {client.node} got message {number} of node {sender} after message {highest[sender]}"
        highest[sender] = number


def _of_two(one: History, other: History) -> Iterator[str]:
    common = set(one.delivered) & set(other.delivered)
    if [message for message in one.delivered if message in common] != [message for message in other.delivered if message in common]:
        yield f"order: nodes {one.node} and {other.node} got the same messages in different orders"


def violations(output: Output, survivors: list[int]) -> list[str]:
    """The survivors run until the end, and send their last message when all faults are over."""
    clients = {node: history(node, lines) for node, lines in output.items()}
    found = [text for client in clients.values() for text in _of_one(client)]
    found += [text for pair in itertools.combinations(clients.values(), 2) for text in _of_two(*pair)]
    found += [f"progress: node {node} has not finished its script" for node in survivors if not clients[node].is_done]
    for sender, receiver in itertools.product(survivors, repeat=2):
        last = max((number for node, number in clients[receiver].delivered if node == sender), default=0)
        if last != clients[sender].sent:
            found.append(f"delivery: node {sender} sent {clients[sender].sent} messages, and the last that node {receiver} got is {last}")
    return found
