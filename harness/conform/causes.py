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
    Cause(r"by the default order of events", "steps began when the daemons were done with those before", False),
    Cause(r"by messages that circulate each ring, starting at its third-to-last member",
          "a node sends when the token comes to it, not when it is asked", False),
    Cause(r"the token passed \d+ of \d+ senders", "the token had just left a node that was to send", False),
    Cause(r"a node ran its part of the sync one token rotation later", "the token had just left a node whose turn came", False),
    Cause(r"a sync that waited for a quorum device resumed (immediately|one token rotation later)", "an idle ring keeps its token for a while", False),
    Cause(r"the client read the last messages of its stopping daemon", "a client may read before its daemon is gone", False),
    Cause(r"the daemon was slow to stop", "a daemon's services end one by one, in 0.05 to 0.4 s", False),
    Cause(r"the last \d+ ordered messages of the old ring were lost", "only the node that was lost had these messages", False),
    Cause(r"some nodes formed their own ring first( \(choice \d+ of \d+\))?", "nodes that hear of each other one after the other form rings on the way",
          True),
    Cause(r"\.\.\. without one of them", "nodes that hear of each other one after the other form rings on the way", True),
    Cause(r"the starting node joined the others without forming its own ring first", "a node that starts may hear the others before it has a ring", True),
    Cause(r"the rings were slow to discover each other", "a join message was lost, or came while a ring formed", True),
    Cause(r"the rings discovered each other during a sync", "a join message came while the services synchronised", True),
    Cause(r"sides that can hear each other find out after \d+ ms, totem's merge timeout is \d+ ms",
          "a ring looks for others once in a merge timeout, and the last look was before the network healed", False),
    Cause(r"the token's timer had run for \d+ ms of \d+ ms when it was lost", "an idle ring keeps its token, whose timer runs meanwhile", False),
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
