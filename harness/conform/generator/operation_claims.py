"""Checks the scenarios of operations.py: do real daemons do what passes in the simulator?

The simulator's default run gives the claims. They have three scopes:
  run      a node keeps quorum throughout, or a client gets exactly these callbacks
  settled  the members and quorum of the running nodes in the end
  step     the callbacks and the reply of one step
"""

import json
import tempfile
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from harness.conform.callbacks import run
from harness.conform.driver import Comparison, Context, Limit
from harness.conform.generator.operations import FAMILIES, draw_scenarios
from harness.conform.links import write_scenario
from harness.conform.overlaps import Result, as_expected, state_after, trace_of
from harness.support import is_failed_expectation

STEP_PERCENT_MAX = 2
CALLS = ("trackstart", "getinfo", "setexpected", "setvotes")
ERRORS = {1: "OK", 2: "LIBRARY", 6: "TRY_AGAIN", 7: "INVALID_PARAM", 11: "ACCESS", 12: "NOT_EXIST"}
Json = dict[str, Any]
Key = tuple[str, str]  # scope and subject


class Claim(NamedTuple):
    """An expectation that a run meets."""
    step: int | None  # None: it is about all operations together
    expect: Json


def first_operation(scenario: Json) -> int:
    """The index of the step that follows the start, the trackers and their waits."""
    first_tracker = next(index for index, step in enumerate(scenario["steps"]) if "trackstart" in step)
    return first_tracker + int(scenario["cluster"]["nodes"]) + 1


def callbacks_in(trace: list[Json], client: str, steps: range) -> list[Json]:
    """As `callbacks` lists them."""
    return [as_expected(line) for line in trace if "callback" in line and line["client"] == client and line["step"] in steps]


def step_claim(trace: list[Json], step: Json, index: int, clients: list[str]) -> Claim:
    """The callbacks of these clients, and the reply if the step is a call."""
    expect: Json = {"callbacks": {client: callbacks_in(trace, client, range(index, index + 1)) for client in clients}}
    for line in trace:
        if line["step"] == index and line.get("reply") in CALLS and line["reply"] in step:
            expect["reply"] = {"error": ERRORS[line["error"]], **{key: line[key] for key in ("total_votes", "quorum") if key in line}}
    return Claim(index, expect)


def claims_of(scenario: Json, trace: list[Json]) -> dict[Key, Claim]:
    """Only clients whose daemons run throughout have claims."""
    steps = range(first_operation(scenario), len(scenario["steps"]))
    during = [line for line in trace if line["step"] in steps]
    gone = {line["node"] for line in during if line.get("event") == "node_down"}
    disturbed = gone | {line["node"] for line in during if line.get("event") == "node_paused" or line.get("event") == "primary" and not line["value"]}
    end = state_after(trace)
    claims = {("settled", "all"): Claim(steps[-1], end)}
    for node, is_quorate in state_after([line for line in trace if line["step"] < steps[0]])["quorate"].items():
        if is_quorate and node not in disturbed:
            claims["run", f"quorum of {node}"] = Claim(None, {"always": {"quorate": {node: True}}})
    trackers = {step["trackstart"]["client"]: index for index, step in enumerate(scenario["steps"])
                if "trackstart" in step and step["trackstart"]["node"] not in gone}
    for client in trackers:
        claims["run", f"callbacks of {client}"] = Claim(None, {"callbacks": {client: callbacks_in(trace, client, range(steps.stop))}})
    for index in steps:
        if clients := [client for client, since in trackers.items() if since <= index]:
            claims["step", str(index)] = step_claim(trace, scenario["steps"][index], index, clients)
    return claims


def with_claim(scenario: Json, key: Key, claim: Claim) -> Json:
    """The scenario, named after the claim."""
    steps, first = list(scenario["steps"]), first_operation(scenario)
    if claim.step is None and "callbacks" in claim.expect:  # the client dispatches them all in one last step
        client, = claim.expect["callbacks"]
        index = next(index for index, step in enumerate(steps) if step.get("trackstart", {}).get("client") == client)
        steps[index] = {**steps[index], "trackstart": {**steps[index]["trackstart"], "dispatch": "manual"}}
        steps.append({"dispatch": {"node": steps[index]["trackstart"]["node"], "client": client, "type": "ALL"}, "expect": claim.expect})
    elif claim.step is None:
        steps[first:] = [{"repeat": {"times": 1, "steps": steps[first:]}, "expect": claim.expect}]
    else:
        steps[claim.step] = {**steps[claim.step], "expect": claim.expect}
    return {**scenario, "scenario": "-".join((scenario["scenario"], *key)).replace(" ", "-"), "steps": steps}


def find_undecided(command: list[str], scenarios: list[Json]) -> list[bool]:
    """Raises ValueError if the default run fails an expectation that was taken from it."""
    with tempfile.TemporaryDirectory() as name:
        paths = [write_scenario(Path(name, str(number)), scenario, "") for number, scenario in enumerate(scenarios)]
        verdicts = {result["scenario"]: result["verdicts"] for result in json.loads(run(command, "-j", "1", "--json", "-", *paths).stdout)["runs"]}
    for scenario in scenarios:
        if any(is_failed_expectation(verdict) for verdict in verdicts[scenario["scenario"]]):
            raise ValueError(f"the simulator fails its own claim: {json.dumps(scenario)}")
    return [any(verdict.get("warning") == "undecided" for verdict in verdicts[scenario["scenario"]]) for scenario in scenarios]


def check_phases(phases: list[Json], context: Context) -> list[Result] | None:
    """Runs one scenario in the simulator, and in each phase on real daemons. None if a real daemon ends in the first step."""
    results = []
    traces = [context.stored(trace_of, phase) for phase in phases]
    if any(line["step"] == 0 and line.get("event") == "node_down" for trace in traces for line in trace):
        context.note("replaced", "a daemon aborted while the cluster started")
        return None
    real = [claims_of(phase, trace) for phase, trace in zip(phases, traces)]
    claims = claims_of(phases[0], trace_of(context.simulated, phases[0]))
    scenarios = [with_claim(phases[0], key, claim) for key, claim in claims.items()]
    for key, scenario, is_undecided in zip(claims, scenarios, find_undecided(context.simulated, scenarios)):
        results.append(result := Result(key[0], is_undecided, sum(own.get(key) != claims[key] for own in real)))
        if label := "CONTRADICTED" if result.is_contradicted() else "undecided" if is_undecided else "one phase" if result.failed_phases else "":
            context.note(label, " ".join(key), is_minor=not result.is_contradicted())
            write_scenario(context.directory / scenario["scenario"], scenario, "")
    return results


def check(family: str, seed: int, context: Context) -> list[Result] | None:
    """One scenario of the family."""
    return check_phases(draw_scenarios(family, seed), context)


def count_decided(results: list[list[Result]]) -> int:
    """The scenarios in which no claim is undecided."""
    return sum(not any(claim.is_undecided for claim in claims) for claims in results)


def count_contradicted(results: list[list[Result]], scopes: tuple[str, ...]) -> int:
    """The scenarios with a contradicted claim of these scopes."""
    return sum(any(claim.is_contradicted() and claim.kind in scopes for claim in claims) for claims in results)


def summary(family: str, drawn: list[list[Result] | None]) -> str:
    """One paragraph."""
    results = [claims for claims in drawn if claims]
    replaced = f" Replaced, because a real daemon aborted in the first step: {len(drawn) - len(results)}." * (None in drawn)
    claims = [claim for own in results for claim in own]
    once = sum(any(claim.failed_phases == 1 and not claim.is_undecided for claim in own) for own in results)
    return (f"**{FAMILIES[family].title}:** {len(results)} scenarios, {count_decided(results)} of them without `undecided`; "
            f"{len(claims)} claims, {sum(claim.is_undecided for claim in claims)} of them `undecided`. "
            f"Scenarios contradicted about the whole run or the settled state: {count_contradicted(results, ('run', 'settled'))}; "
            f"about a step: {count_contradicted(results, ('step',))}; in one phase only: {once}.{replaced}")


def limits(drawn: list[list[Result] | None]) -> list[Limit]:
    """A step may be contradicted in a few scenarios, since real daemons have rare orders of events."""
    results = [claims for claims in drawn if claims]
    decided = count_decided(results)
    return [Limit("scenarios contradicted about the whole run or the settled state", count_contradicted(results, ("run", "settled")), len(results)),
            Limit("scenarios contradicted about a step", count_contradicted(results, ("step",)), decided, STEP_PERCENT_MAX * decided / 100)]


COMPARISONS = {family: Comparison(partial(check, family), partial(summary, family), limits, count=50, page="accuracy.md") for family in FAMILIES}
