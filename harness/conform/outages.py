"""Compares the shortest outage that drops a node from a cluster with knet, on real daemons in virtual time and in the simulator.

For each of CASES, the simulator's limit may be at most 5 % above the real one, which is the unsafe side, and at most 25 % below it.
Random samples then draw a cluster, a cut or a pause, its start, and its length as a share of the simulator's limit. Any real ring that lacks
a node counts, also one without a bystander. The report on a corosync.conf calls 80 % of its limits safe, so no shorter sample may have one.
"""

import json
import random
import subprocess
import tempfile
from collections.abc import Iterator
from typing import NamedTuple

from harness.conform.driver import Comparison, Context, Limit

ABOVE_MAX, BELOW_MAX = 0.05, 0.25
SAFE_PERCENT = 80
BANDS = (range(40, SAFE_PERCENT), range(SAFE_PERCENT, 90), range(90, 100))
SAMPLES = 30  # in each band
RESOLUTION = 0.01
TOKEN_COEFFICIENT_MS = 650
VERBS = {"cut": ("isolate: {node}", "heal: all"), "pause": ("pause: {node}", "resume: {node}"), "freeze": ("freeze: {node}", "resume: {node}")}


class Case(NamedTuple):
    """An outage of the highest node."""
    fault: str
    nodes: int
    token_ms: int
    knet: str = ""  # further settings of the totem section
    timings: int = 1  # the limit is the shortest of this many starts of the outage

    def name(self) -> str:
        """The case as the output shows it."""
        return f"{self.fault}, {self.nodes} nodes, token: {self.token_ms}" + (f", {self.knet}" if self.knet else "") + (
            f"; shortest of {self.timings} timings" if self.timings > 1 else "")

    def idle_times_ms(self) -> list[int]:
        """When the outage starts: spread over a token timeout, and at no special point of knet's pings or the token."""
        return [15000 + number * self.timeout_ms() // (self.timings + 1) for number in range(self.timings)]

    def timeout_ms(self) -> int:
        """The token timeout in force."""
        return self.token_ms + (self.nodes - 2) * TOKEN_COEFFICIENT_MS


class Sample(NamedTuple):
    """An outage that is shorter than the simulator's limit."""
    case: Case
    idle_ms: int
    percent: int

    def name(self) -> str:
        return f"{self.percent} % of the limit after {self.idle_ms} ms, for a {self.case.name()}"


class Result(NamedTuple):
    """Of a case or a sample."""
    is_bad: bool  # the limit is out of bounds, or the membership has changed
    percent: int = 0  # of a sample
    difference: float = 0  # of the simulator's limit from the real one, as a share


CASES = [Case(fault, nodes, token_ms) for fault in ("cut", "pause") for nodes, token_ms in
         ((2, 1000), (2, 3000), (2, 30000), (3, 1000), (3, 3000), (3, 10000), (5, 3000), (5, 5000), (8, 3000))]
CASES += [Case("freeze", 3, 3000), Case("cut", 3, 3000, "knet_ping_interval: 200ms, knet_ping_timeout: 1s"), Case("cut", 3, 5000, "knet_pong_count: 1"),
          Case("pause", 3, 3000, "knet_pong_count: 5")]
# With a short consensus the real limit depends too much on the timing for one of them to stand for all.
CASES += [Case(fault, 4, 10000, "consensus: 3600ms", timings=16) for fault in ("cut", "pause")]


def scenario(case: Case, idle_ms: int, outage_ms: int) -> str:
    """The cluster idles, and then has the outage."""
    begin, end = (verb.format(node=case.nodes) for verb in VERBS[case.fault])
    return (f"scenario: outage\ncluster: {{nodes: {case.nodes}}}\n"
            f"totem: {{transport: knet, token: {case.token_ms}ms{', ' + case.knet if case.knet else ''}}}\n"
            f"steps:\n  - start: all\n  - wait: {idle_ms}ms\n  - {begin}\n  - {{{end}, after: {outage_ms}ms}}\n"
            f"  - {{wait: {max(case.timeout_ms() * 5 // 2 - outage_ms, 1)}ms, after: 0s}}\n")


def rings_after_outage(command: list[str], case: Case, idle_ms: int, outage_ms: int) -> list[tuple[int, list[int]]]:
    """The node and the members of each ring that is installed once the outage has begun. Raises ValueError if the run cannot be made."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(scenario(case, idle_ms, outage_ms))
        file.flush()
        done = subprocess.run([*command, "-q", "--trace-all", "--trace", "-", file.name], capture_output=True, text=True, check=False)
    events = [json.loads(line) for line in done.stdout.splitlines()]
    if done.returncode not in (0, 1) or not any(event.get("step") == 4 for event in events):
        raise ValueError(f"{case.name()}: {done.stderr.strip() or 'the run ended early'}")
    return [(event["node"], event["members"]) for event in events if event.get("event") == "ring" and event["step"] >= 2]


def is_dropped(command: list[str], case: Case, idle_ms: int, outage_ms: int) -> bool:
    """Whether node 1 installs a ring without the highest node."""
    return any(node == 1 and case.nodes not in members for node, members in rings_after_outage(command, case, idle_ms, outage_ms))


def limit_ms(command: list[str], case: Case) -> int:
    """Bisects between no outage at all and one that outlasts the token and consensus timeouts."""
    dropped_ms = case.timeout_ms() * 5 // 2
    for number, idle_ms in enumerate(case.idle_times_ms()):
        if number and not is_dropped(command, case, idle_ms, dropped_ms):
            continue
        kept_ms = 0
        while dropped_ms - kept_ms > max(RESOLUTION * dropped_ms, 1):
            middle_ms = (kept_ms + dropped_ms) // 2
            if is_dropped(command, case, idle_ms, middle_ms):
                dropped_ms = middle_ms
            else:
                kept_ms = middle_ms
    return dropped_ms


def draw(seed: int, _votesim: str) -> Iterator[Case | Sample]:
    yield from CASES
    chance = random.Random(seed)
    for band in BANDS:
        for _ in range(SAMPLES):
            case = Case(chance.choice(("cut", "cut", "pause")), chance.randint(2, 8), chance.choice((1000, 3000, 3000, 5000, 10000)),
                        chance.choice(("", "", "token_coefficient: 0ms")))
            yield Sample(case, 15000 + chance.randrange(2 * case.timeout_ms()), chance.choice(band))


def check(case: Case | Sample, context: Context) -> Result:
    if isinstance(case, Sample):
        rings = rings_after_outage(context.real, case.case, case.idle_ms, limit_ms(context.simulated, case.case) * case.percent // 100)
        result = Result(any(len(members) < case.case.nodes for _, members in rings), case.percent)
        context.note("changed" if result.is_bad else "unchanged", is_minor=not result.is_bad)
        return result
    real_ms, simulated_ms = limit_ms(context.real, case), limit_ms(context.simulated, case)
    difference = simulated_ms / real_ms - 1
    is_within = -BELOW_MAX <= difference <= ABOVE_MAX
    context.note("within" if is_within else "OUT OF RANGE", f"real daemons drop the node from {real_ms / 1000:.2f} s, "
                 f"the simulator from {simulated_ms / 1000:.2f} s ({difference * 100:+.0f} %)")
    return Result(not is_within, difference=difference)


def summary(results: list[Result]) -> str:
    differences = [100 * result.difference for result in results if not result.percent]
    lines = [f"- In {len(differences)} cases, the simulator's limit is {min(differences):+.0f} % to {max(differences):+.0f} % from that of real daemons."
             ] if differences else []
    for band in BANDS:
        if own := [result.is_bad for result in results if result.percent in band]:
            lines.append(f"- At {band.start} % to {band.stop} % of the simulator's limit, {sum(own)} of {len(own)} outages changed the real membership.")
    return "\n".join(lines)


def limits(results: list[Result]) -> list[Limit]:
    cases, safe = ([result.is_bad for result in results if result.percent in band] for band in (range(1), BANDS[0]))
    return [Limit("limits that are out of range", sum(cases), len(cases)), Limit("safe outages that changed the membership", sum(safe), len(safe))]


COMPARISON = Comparison(check, summary, limits, draw, name_of=lambda case: case.name(), page="conformance.md")
