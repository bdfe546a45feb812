"""The generator of random scenarios. A seed always gives the same one. A profile supplies the cluster and the faults:

link_faults     cuts, latency, outages and qnetd, for harness.conform.links
tracked_changes joins, leaves, partitions, votes and reloads, for harness.conform.callbacks
client_calls    every votequorum feature and library call, for harness.conform.real_time
large_timeouts  link faults with expectations, for harness.bench.compare.release

overlapping_changes draws exactly two changes, for harness.conform.overlaps, and needs no profile.
operations has five families of what operators do, and operation_claims compares them with real daemons.
plain_scenarios draws what users write, for harness.conform.plain.
"""

import random
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, Generic, TypeVar

Step = dict[str, Any]


@dataclass
class Draw:
    """A scenario while it is drawn."""
    chance: random.Random
    nodes: list[int]
    quorum: dict[str, Any]
    down: set[int] = field(default_factory=set)
    paused: set[int] = field(default_factory=set)
    steps: list[Step] = field(default_factory=list)

    def running(self) -> list[int]:
        """The nodes that are up and not paused."""
        return [node for node in self.nodes if node not in self.down | self.paused]


AnyDraw = TypeVar("AnyDraw", bound=Draw)


@dataclass
class Profile(Generic[AnyDraw]):
    """The parts of a scenario. Each function returns its steps, and updates the draw."""
    begin: Callable[[AnyDraw], list[Step]]
    before_fault: Callable[[AnyDraw], list[Step]]
    faults: dict[Callable[[AnyDraw], list[Step]], int]  # with their weights; one that does not apply returns no steps
    end: Callable[[AnyDraw], list[Step]]
    fault_count: tuple[int, int]
    needs_running_node: bool  # the scenario ends when there is none


def draw_steps(draw: AnyDraw, profile: Profile[AnyDraw]) -> None:
    """Fills draw.steps."""
    draw.steps += profile.begin(draw)
    for _ in range(draw.chance.randint(*profile.fault_count)):
        if profile.needs_running_node and not draw.running():
            break
        draw.steps += profile.before_fault(draw)
        steps: list[Step] = []
        while not steps:
            steps = draw.chance.choices(list(profile.faults), list(profile.faults.values()))[0](draw)
        draw.steps += steps
    draw.steps += profile.end(draw)


def section(name: str, keys: dict[str, Any], inner: str = "") -> str:
    """A section of a corosync.conf."""
    lines = "".join(section(key, value) if isinstance(value, dict) else f"{key}: {value}\n" for key, value in keys.items())
    return f"{name} {{\n{lines}{inner}}}\n"
