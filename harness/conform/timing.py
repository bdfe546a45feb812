"""Compares the times of callbacks on real daemons and in the simulator.

Order alone does not reveal a wrong timeout. So each callback that both deliver is timed from the start of its phase: a step that waits for the
cluster to settle, plus the following steps that do not. Clients that get the same callback form a group, and the group's medians are compared.
They may differ by TOLERANCE of the larger one, or by the scheduling delay of a busy host if that is more. That delay is wall-clock time, so it
is scaled by the speed of the daemons' clocks.
"""

import collections
import json
import statistics
from typing import Any, NamedTuple

from . import causes
from harness.conform.live import device_steps, player

TOLERANCE = 0.15     # daemons detected a loss up to 7 % sooner: the token timer also runs while the token is held
SLACK_MS = 200       # wall-clock time to create processes and wake clients
JOIN_MS = 1000       # wall-clock time for each node or partition that joins: to boot, and for the rings to merge
NS_PER_MS = 1e6
DEVICE_TIMEOUT_MS = 10000
HEARTBEAT = 0.8      # of the device's timeout
TOKEN_HOLD = 0.19    # of the token timeout: how long an idle ring holds the token before each rotation (corosync.conf(5), hold)
STOP_MS = 300        # a daemon unloads its services one by one: 0.3 s in an idle ring, 0.05 s if it has a process group, as in virtual time
JOIN_VERBS = ("start", "heal", "resume")

Line = dict[str, Any]
Callbacks = dict[tuple[int, str], list[tuple[str, float]]]


class Timing(NamedTuple):
    """One callback, with its time since the start of its phase on real daemons and in the simulator."""
    step: int
    verb: str
    callback: str
    loss: bool        # members were lost, and none joined
    clients: int
    daemons_ms: float
    simulated_ms: float
    allowed_ms: float

    def difference_ms(self) -> float:
        """The absolute difference between the two times."""
        return abs(self.daemons_ms - self.simulated_ms)

    def __str__(self) -> str:
        who = "1 client" if self.clients == 1 else f"medians of {self.clients} clients"
        return (f"step {self.step} ({self.verb}): {self.callback}: delivered after {self.daemons_ms / 1000:.1f} s by daemons, after "
                f"{self.simulated_ms / 1000:.1f} s in the simulator ({who}; tolerance {self.allowed_ms / 1000:.1f} s)")


def phase_starts(run: Line) -> list[int]:
    """For each step, the first step of its phase."""
    first: list[int] = []
    for number, step in enumerate(run["steps"]):
        first.append(number if step["settle"] or not first else first[-1])
    return first


def count_joins(steps: list[Line], before: list[Line]) -> int:
    """How many nodes or partitions join in these steps. The earlier steps, `before`, may have partitioned the network."""
    changes = [step["verb"] for step in before if step["verb"] in ("partition", "heal")]
    moving = ("partition",) if changes[-1:] == ["partition"] else ()
    return sum(len(step.get("nodes", [0])) for step in steps if step["verb"] in JOIN_VERBS + moving)


def count_consecutive_stops(steps: list[Line]) -> int:
    """How many clean stops these steps wait for, one after the other. A restart takes its nodes in turn."""
    restarts = sum(len(step["nodes"]) for step in steps if step["verb"] == "restart")
    return restarts + any(step["verb"] == "stop" for step in steps)


def is_unstable(network: Line, steps: list[Line]) -> bool:
    """Whether packets are lost or a link is cut after these steps. Rings may then re-form repeatedly, at unpredictable times."""
    cut: set[tuple[int, int]] = set()
    for step in steps:
        if step["verb"] == "heal":
            cut.clear()
        elif player.cuts_of(step) is not None:
            (cut.add if player.cuts_of(step) else cut.discard)((step["from"], step["to"]))
    return bool(cut) or network["loss_ppm"] > 0 or any(step.get("loss_ppm") for step in steps)


def blocked_clients(run: Line) -> set[str]:
    """Clients whose callbacks call a paused daemon. A real client reports the callback at once, a simulated one only after the reply."""
    paused = {node for step in run["steps"] if step["verb"] in ("pause", "freeze") for node in step.get("nodes", [])}
    return {f"{client['client']}@{client['node']}" for client in run["clients"]
            if client.get("in_callback", "none") != "none" and client["node"] in paused}


def waits_for_device_timer(before: list[Line], phase: list[Line]) -> bool:
    """Whether this phase waits for a device or qnetd to detect a timeout or to retry. That happens at their next echo, vote or connection attempt,
    whose offset is unknown. `before` holds the earlier steps."""
    gone = separated = False
    for number, step in enumerate([*before, *phase]):
        lost = gone or separated
        if step.get("qnetd"):
            gone = step["verb"] not in ("start", "resume")
        if "qnetd_in_group" in step or step["verb"] == "link":
            separated = True
        elif step["verb"] == "heal":
            separated = False
        silent = step["verb"] in ("crash", "pause", "freeze", "qdevice_kill", "heuristics")
        if number >= len(before) and (lost or gone or separated or silent):
            return True
    return False


def device_tolerance_ms(run: Line, before: list[Line], phase: list[Line]) -> float:
    """The extra tolerance for real quorum devices in this phase: their longest period."""
    if "qnetd" not in run["cluster"] or not waits_for_device_timer(before, phase):
        return 0.0
    device = device_steps.first_device_section(run)
    timeout_ms = float(device.get("timeout", DEVICE_TIMEOUT_MS))
    heuristics_ms = float(run["cluster"]["qnetd"].get("heuristics.interval", 0))
    return max(HEARTBEAT * timeout_ms, heuristics_ms)


def token_ms(run: Line) -> float:
    """The token timeout of the run's largest ring."""
    nodes = max(len(node["config"]["nodelist"]) for node in run["cluster"]["nodes"] if node["config"])
    return run["totem"]["token_ms"] + max(0, nodes - 2) * run["totem"]["token_coefficient_ms"]


def token_tolerance_ms(run: Line, phase: list[Line]) -> float:
    """The extra tolerance for a sync that waited for a device: it resumes with the token, which an idle ring holds."""
    return TOKEN_HOLD * token_ms(run) if any(step["verb"].startswith("qdevice") for step in phase) else 0.0


def callbacks_by_phase(first: list[int], lines: list[Line], began: dict[int, int]) -> Callbacks:
    """The callbacks and their times, by phase and client."""
    found = collections.defaultdict(list)
    for line in lines:
        if "callback" in line and line["step"] in began:
            begin = first[line["step"]]
            callback = {key: value for key, value in line.items() if key not in ("t", "step", "ring", "node", "client", "context")}
            callback.update({"nodes": sorted(line["nodes"])} if "nodes" in line else {})  # each node lists itself last
            found[begin, f"{line['client']}@{line['node']}"].append((json.dumps(callback), (line["t"] - began[begin]) / NS_PER_MS))
    return found


def pair_callbacks(run: Line, recorded: Line, trace: list[Line]) -> dict[tuple[int, int, str], Timing]:
    """The callbacks that daemons and simulator have in common, by (phase, index, callback). `trace` must include events."""
    first = phase_starts(run)
    real = callbacks_by_phase(first, recorded["lines"], dict(enumerate(recorded["began"])))
    simulated = callbacks_by_phase(first, trace, {line["step"]: line["t"] for line in trace if line.get("event") == "step_begin"})
    groups, waiting = collections.defaultdict(list), blocked_clients(run)
    for begin, client in {key for key in real.keys() & simulated.keys() if key[1] not in waiting}:
        ours, theirs = simulated[begin, client], real[begin, client]
        if [callback for callback, _ in ours] == [callback for callback, _ in theirs]:
            for number, ((callback, simulated_ms), (_, daemons_ms)) in enumerate(zip(ours, theirs)):
                groups[begin, number, callback].append((daemons_ms, simulated_ms))
    found = {}
    for key, pairs in groups.items():
        steps = [step for step, begin in zip(run["steps"], first) if begin == key[0]]
        if is_unstable(run["network"], run["steps"][:key[0] + len(steps)]):
            continue
        daemons_ms, simulated_ms = (statistics.median(side) for side in zip(*pairs))
        joins = count_joins(steps, run["steps"][:key[0]])
        if run["totem"]["transport"] == "knet" and steps[0]["verb"] == "reload":  # a node that it lists joins in the phase of its pings
            joins += any(begin == key[0] and "members" in json.loads(callback) for begin, _, callback in groups)
        allowed_ms = max(TOLERANCE * max(daemons_ms, simulated_ms), (SLACK_MS + joins * JOIN_MS) * recorded["speed"])
        allowed_ms += device_tolerance_ms(run, run["steps"][:key[0]], steps) + token_tolerance_ms(run, steps)
        allowed_ms += STOP_MS * count_consecutive_stops(steps)
        loss = steps[0]["verb"] in ("crash", "partition") and not joins and "members" in json.loads(key[2])
        found[key] = Timing(key[0], steps[0]["verb"], describe(json.loads(key[2])), loss, len(pairs), daemons_ms, simulated_ms, allowed_ms)
    return found


def describe(callback: Line) -> str:
    """A short description of a callback."""
    if callback["callback"] == "nodelist":
        return f"nodelist {' '.join(map(str, callback['members']))}"
    if callback["callback"] == "quorum":
        return "quorate" if callback["quorate"] else "not quorate"
    return f"expected votes {callback['expected_votes']}"


def compare(run: Line, recorded: Line, traces: list[list[Line]], explanation: str = "") -> list[Timing]:
    """All comparable callbacks, each with its closest time among `traces`. Omits the phases in which `explanation`, the output of `votesim explain`,
    has other rings than the default run."""
    best: dict[tuple[int, int, str], Timing] = {}
    for trace in traces:
        for key, timing in pair_callbacks(run, recorded, trace).items():
            best[key] = min(best.get(key, timing), timing, key=Timing.difference_ms)
    first = phase_starts(run)
    chosen = {first[number] for number in causes.steps_with_other_rings(explanation)}
    return [best[key] for key in sorted(best) if key[0] not in chosen]


def differences(found: list[Timing]) -> str:
    """The callbacks that are out of tolerance, one per line."""
    return "\n".join(str(timing) for timing in found if timing.difference_ms() > timing.allowed_ms)


def losses(found: list[Timing]) -> list[float]:
    """The times that daemons took to report lost members, as fractions of the simulator's times."""
    return [round(timing.daemons_ms / timing.simulated_ms, 3) for timing in found if timing.loss and timing.simulated_ms > 0]


def summary(ratios: list[float]) -> str:
    """One line about all losses; empty if there were none."""
    return (f"Lost members were reported after {statistics.median(ratios):.2f} of the simulator's time "
            f"(median of {len(ratios)}, {min(ratios):.2f} to {max(ratios):.2f}).") if ratios else ""
