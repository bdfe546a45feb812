"""Checks that real daemons on knet do what passes in the simulator, when two changes of members overlap.

Each seed gives one scenario. Its default run gives these claims:
  quorum     a quorate node that runs throughout keeps quorum, or loses it
  callbacks  the exact callbacks of a node that runs throughout, in the step of each change
  settled    the members and quorum of all running nodes in the end
A claim without the warning `undecided` is contradicted if real daemons, in virtual time, fail it in two of three phases of the pings.
"""

import json
import tempfile
from pathlib import Path
from typing import Any, NamedTuple

from harness.conform.callbacks import run
from harness.conform.driver import Comparison, Context, Limit
from harness.conform.generator.overlapping_changes import draw_scenarios
from harness.conform.links import write_scenario
from harness.support import is_failed_expectation

CONTRADICTED_PERCENT_MAX = {"quorum": 0, "callbacks": 2, "settled": 0}
Json = dict[str, Any]


class Claim(NamedTuple):
    """What a run shows about one subject."""
    value: object  # equal in the runs that agree
    expects: dict[int, Json]  # by step


class Result(NamedTuple):
    """Of one claim."""
    kind: str
    is_undecided: bool
    failed_phases: int

    def is_contradicted(self) -> bool:
        """One failed phase may be a rare order of events."""
        return not self.is_undecided and self.failed_phases >= 2


def output_of(command: list[str], scenario: Json, *options: str) -> list[Json]:
    """The lines of JSON that a run with these options prints."""
    with tempfile.TemporaryDirectory() as name:
        return [json.loads(line) for line in run(command, *options, write_scenario(Path(name), scenario, "")).stdout.splitlines()]


def trace_of(command: list[str], scenario: Json) -> list[Json]:
    """Raises ValueError unless the run reaches its last step."""
    trace = output_of(command, scenario, "--trace-all", "--trace", "-")
    if sum(line.get("event") == "step_begin" for line in trace) < len(scenario["steps"]):
        raise ValueError(f"{scenario['scenario']} did not finish: {' '.join(command)}")
    return trace


def state_after(trace: list[Json]) -> Json:
    """Of the nodes that are up and not paused, as an expectation."""
    members, quorate, is_running = {}, {}, {}
    for line in trace:
        event, node = line.get("event"), line.get("node")
        if event in ("node_up", "node_resumed", "node_down", "node_paused"):
            is_running[node] = event in ("node_up", "node_resumed")
        if event in ("primary", "node_down"):
            quorate[node] = event == "primary" and bool(line["value"])
        if event == "ring":
            members[node] = line["members"]
    nodes = [node for node in is_running if is_running[node]]
    return {"members": {node: members[node] for node in nodes}, "quorate": {node: quorate.get(node, False) for node in nodes}}


def as_expected(callback: Json) -> Json:
    """A callback of the trace, as `callbacks` lists it."""
    kind = callback["callback"]
    return {kind: {"members": callback["members"]} if kind == "nodelist" else {"quorate": bool(callback["quorate"])} if kind == "quorum" else {}}


def claims_of(scenario: Json, trace: list[Json]) -> dict[tuple[str, str], Claim]:
    """By kind and subject."""
    steps, end = scenario["steps"], state_after(trace)
    changes, loss = (len(steps) - 3, len(steps) - 2), {"quorum": {"quorate": False}}
    claims = {("settled", "all"): Claim(end, {len(steps) - 1: end})}
    gone = {steps[step].get(verb) for step in changes for verb in ("stop", "crash", "kill", "pause")}
    for node, is_quorate in state_after([line for line in trace if line["step"] < changes[0]])["quorate"].items():
        if node in gone:
            continue
        client = f"t{node}"
        got = {step: [as_expected(line) for line in trace if "callback" in line and (line["client"], line["step"]) == (client, step)] for step in changes}
        claims["callbacks", client] = Claim(got, {step: {"callbacks": {client: got[step]}} for step in changes})
        losses = [step for step in changes if loss in got[step]]
        if is_quorate and losses:
            claims["quorum", client] = Claim("loses", {losses[0]: {"callbacks_include": {client: [loss]}}})
        elif is_quorate:
            claims["quorum", client] = Claim("keeps", {step: {"always": {"quorate": {node: True}}} for step in changes})
    return claims


def is_undecided(command: list[str], scenario: Json) -> bool:
    """Raises ValueError if the default run fails the expectations that were taken from it."""
    verdicts = output_of(command, scenario, "--json", "-")[0]["runs"][0]["verdicts"]
    if any(is_failed_expectation(verdict) for verdict in verdicts):
        raise ValueError(f"the simulator fails its own claim: {json.dumps(scenario)}")
    return any(verdict.get("warning") == "undecided" for verdict in verdicts)


def check(seed: int, context: Context) -> list[Result]:
    """Runs one scenario in the simulator, and in each phase on real daemons."""
    phases, results = draw_scenarios(seed), []
    real = [claims_of(phase, context.stored(trace_of, phase)) for phase in phases]
    for key, claim in claims_of(phases[0], trace_of(context.simulated, phases[0])).items():
        steps = [{**step, "expect": claim.expects[index]} if index in claim.expects else step for index, step in enumerate(phases[0]["steps"])]
        scenario = {**phases[0], "steps": steps}
        failed = sum(key not in claims or claims[key].value != claim.value for claims in real)
        results.append(result := Result(key[0], is_undecided(context.simulated, scenario), failed))
        if label := "CONTRADICTED" if result.is_contradicted() else "undecided" if result.is_undecided else "one phase" if failed else "":
            context.note(label, " of ".join(key), is_minor=not result.is_contradicted())
            write_scenario(context.directory / "-".join(key), scenario, "")
    return results


def of_kind(results: list[list[Result]], kind: str) -> tuple[list[Result], list[Result]]:
    """All its claims, and the decided ones."""
    own = [result for found in results for result in found if result.kind == kind]
    return own, [result for result in own if not result.is_undecided]


def summary(results: list[list[Result]]) -> str:
    rows = ["| claim | claims | `undecided` | decided | of these, fail in one phase | contradicted |", "|---|---|---|---|---|---|"]
    for kind in CONTRADICTED_PERCENT_MAX:
        own, decided = of_kind(results, kind)
        undecided = len(own) - len(decided)
        rows.append(f"| {kind} | {len(own)} | {undecided} ({100 * undecided / max(len(own), 1):.0f} %) | {len(decided)} | "
                    f"{sum(result.failed_phases == 1 for result in decided)} | {sum(result.is_contradicted() for result in decided)} |")
    return "\n".join(rows)


def limits(results: list[list[Result]]) -> list[Limit]:
    decided = {kind: of_kind(results, kind)[1] for kind in CONTRADICTED_PERCENT_MAX}
    return [Limit(f"contradicted claims ({kind})", sum(result.is_contradicted() for result in own), len(own), CONTRADICTED_PERCENT_MAX[kind] * len(own) / 100)
            for kind, own in decided.items()]


COMPARISON = Comparison(check, summary, limits, count=200, page="accuracy.md")
