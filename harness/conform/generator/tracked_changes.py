"""The profile of harness.conform.callbacks: joins, leaves, partitions, votes and reloads, with a tracker on each of 2 to 5 nodes."""

import random
from dataclasses import dataclass, field
from typing import Any

from harness.conform.generator import Draw, Profile, Step, draw_steps


@dataclass
class TrackedDraw(Draw):
    """Adds the nodelist and the trackers."""
    token_ms: int = 1000
    votes: dict[int, int] = field(default_factory=dict)  # the nodelist
    trackers: dict[int, str] = field(default_factory=dict)
    is_split: bool = False

    def track(self, node: int) -> Step:
        """A new client, since an earlier one has lost its connection."""
        self.trackers[node] = f"t{node}_{len(self.steps)}"
        return {"trackstart": {"node": node, "client": self.trackers[node]}}

    def call(self, verb: str, votes: int) -> list[Step]:
        """A call by the tracker of any running node."""
        node = self.chance.choice(self.running())
        return [{verb: {"node": node, "client": self.trackers[node], "votes": votes}}]

    def reload(self) -> list[Step]:
        """Every node reads the current nodelist."""
        return [{"reload": {"nodes": [{"nodeid": node, "quorum_votes": votes} for node, votes in sorted(self.votes.items())]}}]


def wait(draw: TrackedDraw) -> list[Step]:
    """Long enough for late callbacks, and for knet's timers to return to normal."""
    return [{"wait": f"{max(12000, 4 * draw.token_ms) + draw.chance.randrange(1000)}ms"}]


def leave(draw: TrackedDraw) -> list[Step]:
    """Takes a node down, unless it is the last."""
    if len(draw.running()) < 2:
        return []
    node = draw.chance.choice(draw.running())
    draw.down.add(node)
    return [{draw.chance.choice(("stop", "crash", "kill")): node}]


def join(draw: TrackedDraw) -> list[Step]:
    """Starts a node of the nodelist."""
    if not (candidates := sorted(draw.down & draw.votes.keys())):
        return []
    node = draw.chance.choice(candidates)
    draw.down.remove(node)
    return [{"start": node}, draw.track(node)]


def partition(draw: TrackedDraw) -> list[Step]:
    """Two partitions, which replace any earlier ones."""
    draw.is_split = True
    return [{"isolate": sorted(draw.chance.sample(draw.nodes, draw.chance.randint(1, len(draw.nodes) // 2)))}]


def heal(draw: TrackedDraw) -> list[Step]:
    """Merges the partitions."""
    was_split, draw.is_split = draw.is_split, False
    return [{"heal": "all"}] if was_split else []


def set_votes(draw: TrackedDraw) -> list[Step]:
    """Of the caller's node."""
    return draw.call("setvotes", draw.chance.randint(1, 3))


def set_expected(draw: TrackedDraw) -> list[Step]:
    """Near the total, so that most calls succeed."""
    return draw.call("setexpected", sum(draw.votes.values()) + draw.chance.randint(-1, 2))


def reload_votes(draw: TrackedDraw) -> list[Step]:
    """A node's votes change, or the file stays the same."""
    draw.votes[draw.chance.choice(sorted(draw.votes))] = draw.chance.randint(1, 2)
    return draw.reload()


def reload_nodelist(draw: TrackedDraw) -> list[Step]:
    """Removes a node, even a running one, or lists it again."""
    if removed := set(draw.nodes) - draw.votes.keys():
        draw.votes[removed.pop()] = 1
    elif len(draw.votes) > 2:
        del draw.votes[draw.chance.choice(draw.nodes)]
    else:
        return []
    return draw.reload()


PROFILE: Profile[TrackedDraw] = Profile(
    begin=lambda draw: [{"start": "all"}, *map(draw.track, draw.nodes)],
    before_fault=wait,
    faults={leave: 4, join: 8, partition: 4, heal: 8, set_votes: 2, set_expected: 2, reload_votes: 2, reload_nodelist: 1},
    end=wait, fault_count=(3, 6), needs_running_node=True)


def draw_scenario(seed: int) -> dict[str, Any]:
    """Odd seeds have knet, and even ones udpu."""
    chance = random.Random(seed)
    nodes = list(range(1, chance.choice((2, 3, 3, 3, 4, 4, 5)) + 1))
    features = chance.choice(((), (), (), ("wait_for_all",), ("auto_tie_breaker", "wait_for_all") if len(nodes) % 2 else ("auto_tie_breaker",),
                              ("two_node",) if len(nodes) == 2 else ("last_man_standing", "wait_for_all")))
    draw = TrackedDraw(chance, nodes, dict.fromkeys(features, 1), token_ms=chance.choice((1000, 3000)), votes=dict.fromkeys(nodes, 1))
    draw_steps(draw, PROFILE)
    # A reload of votes may disable a feature, which the tag accepts.
    return {"scenario": f"callbacks-{seed}", "tags": ["setting"], "cluster": {"nodes": len(nodes), "quorum": draw.quorum},
            "totem": {"token": draw.token_ms, "transport": "knet" if seed % 2 else "udpu"}, "steps": draw.steps}
