"""The scenarios of harness.conform.overlaps: on knet, a second change of members comes before the first has settled, or just after."""

import math
import random
from dataclasses import dataclass, field
from typing import Any

from harness.conform.generator import Draw, Step

PHASES = 3
IDLE_MS = 12000  # knet's timers have returned to normal by then
GAP_MIN_MS = 400  # a clean stop takes 300 ms in real time and in the simulator, but 50 ms in virtual time
PINGS: list[dict[str, int]] = [{}, {}, {}, {}, {}, {"knet_pong_count": 1}, {"knet_ping_interval": 200, "knet_ping_timeout": 1000}]


@dataclass
class OverlapDraw(Draw):
    """Adds the timeouts and the partition."""
    totem: dict[str, Any] = field(default_factory=dict)
    is_split: bool = False

    def token_ms(self) -> int:
        """With its coefficient."""
        return int(self.totem["token"]) + 650 * (len(self.nodes) - 2)

    def period_ms(self) -> int:
        """Between two pings."""
        return 200 * math.ceil(float(self.totem.get("knet_ping_interval", self.token_ms() / (2 * self.totem.get("knet_pong_count", 2)))) / 200)

    def duration_ms(self, step: Step) -> int:
        """About how long the change takes alone, or for a stop, how long the others take to mark its links down."""
        if step.keys() & {"start", "heal", "resume"}:
            return (int(self.totem.get("knet_pong_count", 2)) + 1) * self.period_ms() + self.token_ms() // 2
        return self.token_ms() // 2 if "stop" in step else self.token_ms() * 12 // 5


def take_away(draw: OverlapDraw) -> Step | None:
    """A node goes, unless it is the last, or the network splits."""
    verb = draw.chance.choice(("stop", "stop", "stop", "crash", "crash", "kill", "isolate", "isolate", "pause"))
    if len(draw.running()) < 2 or (verb == "isolate" and draw.is_split):
        return None
    if verb == "isolate":
        draw.is_split = True
        return {verb: sorted(draw.chance.sample(draw.running(), draw.chance.randint(1, len(draw.running()) // 2)))}
    node = draw.chance.choice(draw.running())
    (draw.paused if verb == "pause" else draw.down).add(node)
    return {verb: node}


def bring_back(draw: OverlapDraw) -> Step | None:
    """A node starts or resumes, or the network heals."""
    steps: list[Step] = [{"start": node} for node in sorted(draw.down)] + [{"resume": node} for node in sorted(draw.paused)]
    steps += [{"heal": "all"}] * draw.is_split
    if not steps:
        return None
    step = draw.chance.choice(steps)
    draw.down -= {step.get("start")}
    draw.paused -= {step.get("resume")}
    draw.is_split &= "heal" not in step
    return step


def change(draw: OverlapDraw) -> Step:
    """Any change that applies."""
    while not (step := draw.chance.choice((take_away, bring_back))(draw)):
        pass
    return step


def draw_scenarios(seed: int) -> list[dict[str, Any]]:
    """One scenario in each phase of the pings. Its last three steps are the two changes, and the end of the time that they get."""
    chance = random.Random(seed)
    nodes = list(range(1, chance.choice((2, 3, 3, 3, 3, 4, 4, 5)) + 1))
    features = chance.choice(((), (), (), ("wait_for_all",), ("two_node",) if len(nodes) == 2 else ("auto_tie_breaker", "wait_for_all")))
    pings = chance.choice(PINGS)
    draw = OverlapDraw(chance, nodes, dict.fromkeys(features, 1), totem={"transport": "knet", "token": chance.choice((1000, 3000, 3000, 5000)), **pings})
    before: list[Step] = [{"start": "all"}, {"wait": f"{IDLE_MS}ms"}]
    before += filter(None, [take_away(draw) for _ in range(chance.choice((1, 1, 2)))])
    before += [{"trackstart": {"node": node, "client": f"t{node}", "flags": "CHANGES_ONLY"}} for node in draw.running()]
    first = change(draw)
    second = {**change(draw), "after": f"{chance.randint(GAP_MIN_MS, draw.duration_ms(first))}ms"}
    end = {"wait": "1ms", "after": f"{8 * draw.token_ms()}ms"}
    cluster = {"nodes": len(nodes), "links": chance.choice((1, 1, 2)), "quorum": draw.quorum}
    idle_ms = IDLE_MS + chance.randrange(draw.period_ms())
    return [{"scenario": f"overlap-{seed}", "cluster": cluster, "totem": draw.totem,
             "steps": [*before, {"wait": f"{idle_ms + phase * draw.period_ms() // PHASES}ms"}, first, second, end]} for phase in range(PHASES)]
