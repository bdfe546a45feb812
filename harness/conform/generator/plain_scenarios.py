"""Scenarios as users write them: no transport, default timeouts, and a first fault right after the boot.

With an even seed, each step waits until the cluster has settled. With an odd one, one or two steps have `after`, `for` or `down`.
"""

import random
from typing import Any

from harness.conform.generator import Profile, Step, draw_steps
from harness.conform.generator.operations import PHASES, OperationDraw, boot, choose_plain_cluster, end, split_or_heal, take_down

DURATIONS = ("500ms", "1s", "2s", "3s", "5s", "10s")
PHASE_MS = 330  # a third of a ping period


def has_timed_steps(seed: int) -> bool:
    return seed % 2 == 1


def start_settled(draw: OperationDraw) -> list[Step]:
    """The next operation gets no `after` of its own."""
    draw.change_ms = 0
    return []


def pause_and_resume(draw: OperationDraw) -> list[Step]:
    """The others give the node up in between."""
    if draw.is_split or len(draw.running()) < 2:
        return []
    node = draw.chance.choice(draw.running())
    return [{"pause": node}, {"resume": node}]


def restart(draw: OperationDraw) -> list[Step]:
    """One node, unless it is the last."""
    return [{"restart": draw.chance.choice(draw.running())}] if len(draw.running()) > 1 else []


PROFILE: Profile[OperationDraw] = Profile(lambda _: [], start_settled, {take_down: 4, boot: 5, split_or_heal: 4, pause_and_resume: 1, restart: 1},
                                          end, (2, 4), True)


def give_time(draw: OperationDraw) -> None:
    """A fault that ends by itself comes first, or a step gets its own time."""
    duration, node = draw.chance.choice(DURATIONS), draw.chance.choice(draw.nodes)
    untimed = [index for index, step in enumerate(draw.steps[:-1]) if index and "after" not in step]
    if untimed and draw.chance.randrange(2):
        draw.steps[draw.chance.choice(untimed)]["after"] = duration
    else:
        verb, key = draw.chance.choice((("isolate", "for"), ("isolate", "for"), ("pause", "for"), ("restart", "down")))
        draw.steps.insert(0, {verb: {"node": node, key: duration}})


def draw_scenarios(seed: int) -> list[dict[str, Any]]:
    """One scenario in each phase of the pings."""
    chance = random.Random(f"plain {seed}")
    size = chance.choice((2, 3, 3, 3, 4, 5))
    draw = OperationDraw(chance, list(range(1, size + 1)), {}, listed=size)
    choose_plain_cluster(draw)
    draw_steps(draw, PROFILE)
    for _ in range(chance.randint(1, 2) * has_timed_steps(seed)):
        give_time(draw)
    trackers: list[Step] = [{"trackstart": {"node": node, "client": f"t{node}", "flags": "CHANGES_ONLY"}} for node in draw.nodes]
    idle_ms = chance.choice((1, 1, 1, 2000, 5000, 15000))
    return [{"scenario": f"plain-{seed}", "cluster": {"nodes": size, "quorum": draw.quorum},
             "steps": [{"start": "all"}, *trackers, {"wait": f"{idle_ms + phase * PHASE_MS}ms"}, *draw.steps]} for phase in range(PHASES)]
