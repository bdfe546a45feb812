"""The accepted causes of differences between real daemons and the simulator's default run.

A comparison is `explained` only if one run of the simulator reproduces every callback, reply and refusal of the daemons, in order. CAUSES lists
how such a run may deviate from the default one, and why a real cluster does that. Any other deviation makes the comparison `different`.
"""

import re
from typing import NamedTuple


class Cause(NamedTuple):
    """One source of nondeterminism in a real cluster."""
    pattern: str        # the deviation as printed by `votesim explain` or harness/conform/real_time.py
    reason: str
    moves_rings: bool   # rings form at other times, so timing is not compared


CAUSES = [
    Cause(r"by the default order of events", "each step started when the daemons had finished the previous one", False),
    Cause(r"by messages that circulate each ring, starting at its third-to-last member",
          "a node sends only when it holds the token", False),
    Cause(r"the token passed \d+ of \d+ senders", "the token had just left a node with a message to send", False),
    Cause(r"a node ran its part of the sync one token rotation later", "the token had just left the node that was next in the sync", False),
    Cause(r"a sync that waited for a quorum device resumed (immediately|one token rotation later)", "an idle ring holds its token", False),
    Cause(r"the client read the last messages of its stopping daemon", "a client may read before its daemon exits", False),
    Cause(r"the daemon was slow to stop", "a daemon's services stop one by one, in 0.05 to 0.4 s", False),
    Cause(r"the last \d+ ordered messages of the old ring were lost", "only the failed node had these messages", False),
    Cause(r"some nodes formed their own ring first( \(choice \d+ of \d+\))?", "nodes that discover each other one by one form intermediate rings",
          True),
    Cause(r"\.\.\. without one of them", "nodes that discover each other one by one form intermediate rings", True),
    Cause(r"the starting node joined the others without forming its own ring first",
          "a starting node may discover the others before it has formed a ring", True),
    Cause(r"the rings were slow to discover each other", "a join message was lost, or arrived while a ring was forming", True),
    Cause(r"the rings discovered each other during a sync", "a join message arrived during a sync", True),
    Cause(r"sides that can hear each other find out after \d+ ms, totem's merge timeout is \d+ ms",
          "a ring probes for other rings once per merge timeout, and the last probe was before the heal", False),
    Cause(r"the token's timer had run for \d+ ms of \d+ ms when it was lost", "the token timer keeps running while an idle ring holds its token", False),
]
LOCATION = re.compile(r"at [\d.]+ s, step (\d+)\b.*?: ")


def cause_of(line: str) -> Cause | None:
    """The cause of one line of an explanation, or None if it is not in CAUSES."""
    text = LOCATION.sub("", line.strip(), count=1)
    return next((cause for cause in CAUSES if re.fullmatch(cause.pattern, text)), None)


def _deviations(explanation: str) -> list[str]:
    """The lines of an explanation that describe a deviation."""
    return [line.strip() for line in explanation.splitlines() if line.strip() and not line.startswith("explained")]


def unknown(explanation: str) -> list[str]:
    """The deviations that have no known cause."""
    return [line for line in _deviations(explanation) if not cause_of(line)]


def reasons(explanation: str) -> str:
    """The distinct causes, one per line."""
    found = [cause_of(line) for line in _deviations(explanation)]
    return "\n".join(dict.fromkeys(f"because {cause.reason}" for cause in found if cause))


def steps_with_other_rings(explanation: str) -> set[int]:
    """The steps in which rings formed differently, so that their timing cannot be compared."""
    steps = set()
    for line in _deviations(explanation):
        location, cause = LOCATION.match(line), cause_of(line)
        if location and cause and cause.moves_rings:
            steps.add(int(location[1]))
    return steps
