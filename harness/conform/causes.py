"""Why real daemons say something else than the simulator's plain run, where both are right: the causes that comparisons accept.

A comparison is `explained` only when one run of the simulator gives every callback, reply and refusal of the daemons, in their order. Here is what
such a run may do otherwise than the plain one, and the cause in a real cluster. What has no row is different.
"""

import re
from typing import NamedTuple


class Cause(NamedTuple):
    """One thing that is left to chance in a real cluster."""
    done: str           # how `votesim explain`, or a candidate of harness/conform/real_time.py, says it
    reason: str
    moves_rings: bool   # rings form at other moments then; otherwise moments are compared all the same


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
PLACE = re.compile(r"at [\d.]+ s, step (\d+)\b.*?: ")


def cause_of(line: str) -> Cause | None:
    """The cause of one line of an explanation; None when there is no row for it."""
    text = PLACE.sub("", line.strip(), count=1)
    return next((cause for cause in CAUSES if re.fullmatch(cause.done, text)), None)


def _lines(explanation: str) -> list[str]:
    """What it says was done otherwise."""
    return [line.strip() for line in explanation.splitlines() if line.strip() and not line.startswith("explained")]


def unknown(explanation: str) -> list[str]:
    """What an explanation says that no row is for."""
    return [line for line in _lines(explanation) if not cause_of(line)]


def told(explanation: str) -> str:
    """The causes, each once, a line each."""
    found = [cause_of(line) for line in _lines(explanation)]
    return "\n".join(dict.fromkeys(f"because {cause.reason}" for cause in found if cause))


def steps_of_other_rings(explanation: str) -> set[int]:
    """The steps in which rings formed otherwise, so that their moments cannot be compared."""
    steps = set()
    for line in _lines(explanation):
        place, cause = PLACE.match(line), cause_of(line)
        if place and cause and cause.moves_rings:
            steps.add(int(place[1]))
    return steps
