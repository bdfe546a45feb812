"""The profile of harness.bench.compare.release: link faults with timeouts of up to minutes, and expectations that may fail."""

import dataclasses
import random
from collections.abc import Callable
from typing import Any

from harness.conform.generator import Step, draw_steps
from harness.conform.generator.link_faults import PROFILE, LinkDraw, draw_cluster

TOKENS_MS = (1000, 3000, 10000, 40000, 120000)
DEVICE_TIMEOUTS_MS = (2000, 10000, 60000)

Part = Callable[[LinkDraw], list[Step]]


def reload_token(draw: LinkDraw) -> list[Step]:
    """After a large change, knet's timers no longer fit the token timeout."""
    draw.totem = {**draw.totem, "token": draw.chance.choice(TOKENS_MS)}
    return [{"reload": {"totem": draw.totem}}]


def draw_expectation(draw: LinkDraw) -> dict[str, Any]:
    """A guess about one running node."""
    node = draw.chance.choice(draw.running())
    guesses: list[dict[str, Any]] = [{"quorate": {node: draw.chance.random() < 0.7}}, {"members": {node: draw.running()}},
                                     {"always": {"quorate": {node: True}}}]
    return draw.chance.choice(guesses)


def with_expectation(part: Part) -> Part:
    """Half of the time, the last step of this part gets one."""
    def draw_part(draw: LinkDraw) -> list[Step]:
        steps = part(draw)
        if steps and draw.running() and draw.chance.random() < 0.5:
            steps[-1] = {**steps[-1], "expect": draw_expectation(draw)}
        return steps
    return draw_part


LARGE_PROFILE = dataclasses.replace(
    PROFILE, begin=lambda draw: [*PROFILE.begin(draw), {"trackstart": {"node": draw.chance.choice(draw.nodes)}}],
    before_fault=with_expectation(PROFILE.before_fault), end=with_expectation(PROFILE.end),
    faults={with_expectation(fault): weight for fault, weight in {**PROFILE.faults, reload_token: 5}.items()})


def draw_scenario(seed: int) -> dict[str, Any]:
    """It needs no other file. It names its transport, because releases have different defaults."""
    draw = draw_cluster(random.Random(seed))
    draw.totem.setdefault("transport", "udpu" if draw.links == 1 else "knet")
    draw.totem["token"] = draw.chance.choice(TOKENS_MS)
    if "device" in draw.quorum:
        timeout_ms = draw.chance.choice(DEVICE_TIMEOUTS_MS)
        draw.quorum["device"].update(timeout=timeout_ms, sync_timeout=3 * timeout_ms)
    scenario = {"scenario": f"release-{seed}", "totem": draw.totem, "steps": draw.steps,
                "cluster": {"nodes": len(draw.nodes), "links": draw.links, "quorum": draw.quorum, "qnetd": "device" in draw.quorum}}
    draw_steps(draw, LARGE_PROFILE)
    return scenario
