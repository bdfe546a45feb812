"""When are things noticed? The moments at which daemons told their clients something, beside the simulator's.

Orders alone do not show a timeout that is wrong. So each thing that both tell is timed from the begin of its stretch: a step that waits for
the cluster to settle, and those after it that do not. Clients that are told the same are one group, and the medians of a group are compared.
They may differ by a BAND of the longer one or, where that is less, by what a busy machine takes by itself. That is time of the wall's, and so
more by daemons' clocks that run faster.
"""

import collections
import json
import statistics
from typing import Any, NamedTuple

from . import causes as conform_causes
from harness.live import player

BAND = 0.15          # daemons were seen to notice a loss up to 0.07 sooner: a token's timer runs while the token rests
SPARE_MS = 200       # the wall's: processes that are made, and clients that are woken
COMING_MS = 1000     # the wall's, for each node or side that comes: to boot, and until rings have found each other
NS_PER_MS = 1e6
DEVICE_TIMEOUT_MS = 10000
HEARTBEAT = 0.8      # of the device's timeout
TOKEN_RESTS = 0.19   # of the token's timeout, in an idle ring, before each round (corosync.conf(5), hold)
STOP_MS = 300        # a daemon's services end one by one: in 0.3 s in an idle ring, in 0.05 s where it has a process group, as in virtual time
COMING = ("start", "heal", "resume")

Line = dict[str, Any]
Told = dict[tuple[int, str], list[tuple[str, float]]]


class Noticed(NamedTuple):
    """One thing that clients were told: when, in ms since its stretch began, by daemons and in the simulator."""
    step: int
    verb: str
    said: str
    loss: bool        # of members, and none came
    clients: int
    daemons_ms: float
    simulated_ms: float
    allowed_ms: float

    def apart_ms(self) -> float:
        """By how much the two differ."""
        return abs(self.daemons_ms - self.simulated_ms)

    def __str__(self) -> str:
        who = "1 client" if self.clients == 1 else f"medians of {self.clients} clients"
        return (f"step {self.step} ({self.verb}): {self.said}: told after {self.daemons_ms / 1000:.1f} s by daemons, after "
                f"{self.simulated_ms / 1000:.1f} s in the simulator ({who}; they may differ by {self.allowed_ms / 1000:.1f} s)")


def stretches(run: Line) -> list[int]:
    """For each step, the one at which its stretch began."""
    first: list[int] = []
    for number, step in enumerate(run["steps"]):
        first.append(number if step["settle"] or not first else first[-1])
    return first


def coming(steps: list[Line], before: list[Line]) -> int:
    """How many nodes, or sides, come in these steps; `before`: those before them, which may have divided the network."""
    changes = [step["verb"] for step in before if step["verb"] in ("partition", "heal")]
    moving = ("partition",) if changes[-1:] == ["partition"] else ()
    return sum(len(step.get("nodes", [0])) for step in steps if step["verb"] in COMING + moving)


def restless(network: Line, steps: list[Line]) -> bool:
    """Are packets lost, or a single direction cut, after these steps? Rings may form again and again then, at moments that nobody can tell."""
    cut: set[tuple[int, int]] = set()
    for step in steps:
        if step["verb"] == "heal":
            cut.clear()
        elif player.cuts_of(step) is not None:
            (cut.add if player.cuts_of(step) else cut.discard)((step["from"], step["to"]))
    return bool(cut) or network["loss_ppm"] > 0 or any(step.get("loss_ppm") for step in steps)


def stuck(run: Line) -> set[str]:
    """Clients whose callbacks call a daemon that is paused. A real one says at once that it was called, a simulated one when it has its answer."""
    paused = {node for step in run["steps"] if step["verb"] == "pause" for node in step.get("nodes", [])}
    return {f"{client['client']}@{client['node']}" for client in run["clients"]
            if client.get("in_callback", "none") != "none" and client["node"] in paused}


def by_phases(before: list[Line], stretch: list[Line]) -> bool:
    """Does anything in this stretch wait for a device or its server to notice a silence, or to try again? They do at their next echo, vote or
    attempt, and nobody can tell when the last was. `before`: the steps before it."""
    gone = apart = False
    for number, step in enumerate([*before, *stretch]):
        lost = gone or apart
        if step.get("qnetd"):
            gone = step["verb"] not in ("start", "resume")
        if "qnetd_in_group" in step or step["verb"] == "link":
            apart = True
        elif step["verb"] == "heal":
            apart = False
        silent = step["verb"] in ("crash", "pause", "qdevice_kill", "heuristics")
        if number >= len(before) and (lost or gone or apart or silent):
            return True
    return False


def phase_ms(run: Line, before: list[Line], stretch: list[Line]) -> float:
    """By how much quorum devices that vote by themselves may be sooner or later in this stretch: the longest of their periods."""
    if "qnetd" not in run["cluster"] or not by_phases(before, stretch):
        return 0.0
    device = next(node["config"] for node in run["cluster"]["nodes"] if node["config"])["quorum"]["device"]
    timeout_ms = float(device.get("timeout", DEVICE_TIMEOUT_MS))
    heuristics_ms = float(run["cluster"]["qnetd"].get("heuristics.interval", 0))
    return max(HEARTBEAT * timeout_ms, heuristics_ms)


def token_ms(run: Line) -> float:
    """The token's timeout in its largest ring."""
    nodes = max(len(node["config"]["nodelist"]) for node in run["cluster"]["nodes"] if node["config"])
    return run["totem"]["token_ms"] + max(0, nodes - 2) * run["totem"]["token_coefficient_ms"]


def rest_ms(run: Line, stretch: list[Line]) -> float:
    """By how much a sync that devices held may go on sooner or later: with the token, which rests."""
    return TOKEN_RESTS * token_ms(run) if any(step["verb"].startswith("qdevice") for step in stretch) else 0.0


def told(first: list[int], lines: list[Line], began: dict[int, int]) -> Told:
    """By stretch and client: what it was told, and when."""
    found = collections.defaultdict(list)
    for line in lines:
        if "callback" in line and line["step"] in began:
            begin = first[line["step"]]
            said = {key: value for key, value in line.items() if key not in ("t", "step", "ring", "node", "client", "context")}
            said.update({"nodes": sorted(line["nodes"])} if "nodes" in line else {})  # each node puts itself last
            found[begin, f"{line['client']}@{line['node']}"].append((json.dumps(said), (line["t"] - began[begin]) / NS_PER_MS))
    return found


def beside(run: Line, played: Line, trace: list[Line]) -> dict[tuple[int, int, str], Noticed]:
    """All that daemons and simulator told alike within a stretch, by (stretch, its number among a client's, what). `trace`: with its events."""
    first = stretches(run)
    there = told(first, played["lines"], dict(enumerate(played["began"])))
    here = told(first, trace, {line["step"]: line["t"] for line in trace if line.get("event") == "step_begin"})
    groups, waiting = collections.defaultdict(list), stuck(run)
    for begin, client in {key for key in there.keys() & here.keys() if key[1] not in waiting}:
        ours, theirs = here[begin, client], there[begin, client]
        if [said for said, _ in ours] == [said for said, _ in theirs]:
            for number, ((said, simulated_ms), (_, daemons_ms)) in enumerate(zip(ours, theirs)):
                groups[begin, number, said].append((daemons_ms, simulated_ms))
    found = {}
    for key, pairs in groups.items():
        steps = [step for step, begin in zip(run["steps"], first) if begin == key[0]]
        if restless(run["network"], run["steps"][:key[0] + len(steps)]):
            continue
        daemons_ms, simulated_ms = (statistics.median(side) for side in zip(*pairs))
        come = coming(steps, run["steps"][:key[0]])
        allowed_ms = max(BAND * max(daemons_ms, simulated_ms), (SPARE_MS + come * COMING_MS) * played["speed"])
        allowed_ms += phase_ms(run, run["steps"][:key[0]], steps) + rest_ms(run, steps)
        allowed_ms += STOP_MS * any(step["verb"] in ("stop", "restart") for step in steps)
        loss = steps[0]["verb"] in ("crash", "partition") and not come and "members" in json.loads(key[2])
        found[key] = Noticed(key[0], steps[0]["verb"], in_words(json.loads(key[2])), loss, len(pairs), daemons_ms, simulated_ms, allowed_ms)
    return found


def in_words(said: Line) -> str:
    """A callback, as short as it can be told."""
    if said["callback"] == "nodelist":
        return f"nodelist {' '.join(map(str, said['members']))}"
    if said["callback"] == "quorum":
        return "quorate" if said["quorate"] else "not quorate"
    return f"expected votes {said['expected_votes']}"


def noticed(run: Line, played: Line, traces: list[list[Line]], explanation: str = "") -> list[Noticed]:
    """Everything that can be compared, each with that of `traces` which comes nearest. Not where rings formed
    otherwise than in the plain run, as `votesim explain` says in `explanation`: they take other times."""
    best: dict[tuple[int, int, str], Noticed] = {}
    for trace in traces:
        for key, one in beside(run, played, trace).items():
            best[key] = min(best.get(key, one), one, key=Noticed.apart_ms)
    first = stretches(run)
    chosen = {first[number] for number in conform_causes.steps_of_other_rings(explanation)}
    return [best[key] for key in sorted(best) if key[0] not in chosen]


def differences(found: list[Noticed]) -> str:
    """What was noticed at other moments than it should be, a line each; empty when nothing."""
    return "\n".join(str(one) for one in found if one.apart_ms() > one.allowed_ms)


def losses(found: list[Noticed]) -> list[float]:
    """How long daemons took to tell of lost members, as parts of the simulator's time."""
    return [round(one.daemons_ms / one.simulated_ms, 3) for one in found if one.loss and one.simulated_ms > 0]


def summary(parts: list[float]) -> str:
    """All losses in a line; empty when there were none."""
    return (f"Lost members were told after {statistics.median(parts):.2f} of the simulator's time "
            f"(median of {len(parts)}, {min(parts):.2f} to {max(parts):.2f}).") if parts else ""
