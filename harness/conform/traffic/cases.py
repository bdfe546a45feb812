"""Random bursts, sizes, pauses and faults."""

import dataclasses
import random

from . import Step, scenario, signal

FAULTS = ["partition", "short-cut", "stopped-reader", "pause", "crash", "kill", "exit-in-merge"]
FATAL = FAULTS[-3:]


@dataclasses.dataclass
class Case:
    scenario: Step
    survivors: list[int]


def _burst(rng: random.Random) -> str:
    return rng.choices([f"send:{rng.randint(1, 20)}:{rng.randint(16, 3000)}", f"send:{rng.randint(200, 700)}:{rng.randint(16, 100)}",
                        f"send:{rng.randint(10, 24)}:65536", f"send:1:{rng.randint(1_000_000, 2_500_000)}",
                        f"echo:{rng.randint(10, 60)}:{rng.randint(1, 20)}"], [16, 4, 1, 1, 2])[0]


def _phase(rng: random.Random) -> str:
    """What a client does around one fault."""
    pauses = [f"{rng.choice(['serve', 'serve', 'sleep'])}:{rng.randint(0, limit)}" for limit in (rng.choice([2, 400]), 9000)]
    return f"signal {pauses[0]} {_burst(rng)} {pauses[1]} {_burst(rng)}"


def _fault(rng: random.Random, kind: str, victim: int, nodes: list[int]) -> list[Step]:
    """The first step injects it."""
    side = sorted(rng.sample(nodes, len(nodes) // 2))
    cut = {"partition": [side, [node for node in nodes if node not in side]]}
    faults: dict[str, list[Step]] = {
        "partition": [cut, {"heal": "all"}],
        "short-cut": [cut, {"heal": "all", "after": f"{rng.randint(100, 6000)}ms"}],
        "stopped-reader": [signal(victim, "STOP"), signal(victim, "CONT", after="10s")],
        "pause": [{"pause": victim}, {"resume": victim, "after": rng.choice(["1s", "15s"])}],
        "crash": [{"crash": victim}, {"start": victim}],
        "kill": [signal(victim, "KILL")],
        # It changes sides, so its next ring loses some nodes and gains others.
        "exit-in-merge": [{"isolate": (other := rng.choice([node for node in nodes if node != victim]))},
                          {"partition": [sorted([other, victim]), [node for node in nodes if node not in (other, victim)]]},
                          signal(victim, after="1ms"), {"heal": "all"}],
    }
    return faults[kind]


def make_case(seed: int) -> Case:
    """Two faults, of which the second may end a client."""
    rng = random.Random(seed)
    nodes = list(range(1, rng.choice([3, 3, 4, 5]) + 1))
    survivors = list(nodes)
    scripts = dict.fromkeys(nodes, "")
    steps: list[Step] = []
    for kind in (rng.choice([kind for kind in FAULTS if kind not in FATAL]), FAULTS[seed % len(FAULTS)]):
        victim = rng.choice(nodes)
        for node in nodes:
            exits = kind == "exit-in-merge" and node == victim
            scripts[node] += " signal signal serve:1000 send:3:100 change exit" if exits else f" {_phase(rng)}"
        injection, *rest = _fault(rng, kind, victim, nodes)
        steps += [*(signal(node, after="0ms" if node > 1 else "2s") for node in nodes),
                  {**injection, "after": f"{rng.randint(0, rng.choice([3000, 300_000]))}us"}, *rest, {"wait": "10s"}]
        if kind in FATAL:
            survivors.remove(victim)
    steps += [*(signal(node, after="10s" if node == survivors[0] else "0ms") for node in survivors), {"wait": "5s"}]
    return Case(scenario([f"{script} signal send:1:16" for script in scripts.values()], steps, rng.choice(["udpu", "udpu", "knet"])), survivors)
