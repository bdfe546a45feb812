"""Checks that the outcome of real daemons is among the simulator's, on random link faults, pauses, reloads and quorum devices.

Each seed gives one scenario. It gets every expectation that the default run meets: the members, quorum, votes and flags of each running
node at the end of each settled step, and `always` for each node that stays quorate through a step. A scenario is
  contradicted  if real daemons, in virtual time, fail one of these that has no warning `undecided`;
  included      if one `choices:` line gives all the real states, and each real loss of quorum occurs with some such line;
  unsimulated   if a warning has no `choices:` line: it states a doubt, and not another outcome. That never counts as inclusion.
"""

import json
import math
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple, TypedDict

from harness.conform.driver import Comparison, Context, Limit
from harness.conform.generator.link_faults import CONF, draw_scenario
from harness.support import is_failed_expectation

CONTRADICTED_PERCENT_MAX = 0.4
EXCLUDED_PERCENT_MAX = 4
UNSIMULATED_PERCENT_MAX = 10
UNFINISHED_PERCENT_MAX = 2
LIMIT_S = 420  # after some cuts, real daemons flood each other with join messages
# No node meets this expectation, so its failure reports what a user's expectation would be compared with.
PROBE = {"members": [], "info": {"highest_expected": 0, "total_votes": 0, "quorum": 0, "flags": []}}


class StepEnd(TypedDict):
    """The nodes that run at the end of a step, by id."""
    states: dict[str, str]
    lost_quorum: list[str]  # at any time in the step


class Claim(NamedTuple):
    """One expectation about one node."""
    step: int
    key: str  # members, quorate, info or always
    node: str
    value: str


class Warnings(NamedTuple):
    """The warnings `undecided` of one run."""
    with_choices: dict[Claim, str]
    under_doubt: dict[Claim, str]  # its id
    rules: set[str]  # that another outcome violates
    passing_choices: str  # with which all expectations are met, if the default run fails


class Result(NamedTuple):
    """Numbers of scenarios: 0 or 1 in the result of one."""
    compared: int
    contradicted: int
    excluded: int  # not included
    unsimulated: int
    undecided: int
    differs: int  # from the default run


def with_probes(scenario: dict[str, Any]) -> dict[str, Any]:
    """Adds the probe to each step that the next one lets settle."""
    steps, probe = scenario["steps"], {key: {"all": value} for key, value in PROBE.items()}
    return {**scenario, "steps": [step if "after" in following else {**step, "expect": probe} for step, following in zip(steps, [*steps[1:], {}])]}


def write_scenario(directory: Path, scenario: dict[str, Any], conf: str) -> Path:
    """As YAML, with one step on each line."""
    directory.mkdir(parents=True, exist_ok=True)
    if conf:
        (directory / CONF).write_text(conf, encoding="utf-8")
    lines = [f"{key}: {json.dumps(value)}" for key, value in scenario.items() if key != "steps"]
    lines += ["steps:", *(f"  - {json.dumps(step)}" for step in scenario["steps"])]
    path = directory / "scenario.yaml"
    path.write_text("\n".join(lines).replace('"', "") + "\n", encoding="utf-8")
    return path


def trace_of(command: list[str]) -> list[dict[str, Any]] | None:
    """Runs votesim. None if it exceeds the time limit."""
    with subprocess.Popen([*command, "--trace-all", "--trace", "-"], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as run:
        try:
            trace, errors = run.communicate(timeout=LIMIT_S)
        except subprocess.TimeoutExpired:
            run.terminate()
            run.communicate()
            return None
    if run.returncode != 1:
        raise ValueError(f"{' '.join(command)}: exit status {run.returncode}: {errors}")
    return [json.loads(line) for line in trace.splitlines()]


def observe(command: list[str], scenario: dict[str, Any], conf: str) -> list[StepEnd]:
    """Runs the scenario. If it does not reach its end, prints why and returns an empty list."""
    with tempfile.TemporaryDirectory() as name:
        results = Path(name, "results.json")
        trace = trace_of([*command, "-q", "--json", str(results), str(write_scenario(Path(name), with_probes(scenario), conf))])
        if trace is None:
            print(f"{scenario['scenario']} did not finish within {LIMIT_S} s", file=sys.stderr)
            return []
        run, = json.loads(results.read_text(encoding="utf-8"))["runs"]
    if run["stuck"]:
        print(f"{scenario['scenario']} did not finish: {run['stuck']}", file=sys.stderr)
        return []
    ends = [StepEnd(states={}, lost_quorum=[]) for _ in scenario["steps"]]
    for verdict in run["verdicts"]:
        if is_failed_expectation(verdict):
            states, node = ends[verdict["step"]]["states"], str(verdict["node"])
            states[node] = f"{states.get(node, 'members')} {verdict['came']};"
    for event in trace:
        if event.get("event") == "primary" and not event["value"]:
            ends[event["step"]]["lost_quorum"].append(str(event["node"]))
    return ends


def state_claims(steps: list[dict[str, Any]], ends: list[StepEnd]) -> Iterator[Claim]:
    """What holds at the ends of steps. A paused node only repeats its state from before the pause."""
    paused: set[str] = set()
    for step, end in enumerate(ends):
        paused = (paused | {str(steps[step].get("pause"))}) - {str(steps[step].get("resume"))}
        for node in sorted(end["states"].keys() - paused):
            members, info, _ = end["states"][node].split(";")
            flags = re.findall(r"[A-Z][A-Z_]+", info)
            numbers = dict.fromkeys(("highest_expected", "total_votes", "quorum"), "0") | dict(re.findall(r"(\w+):? (\d+)", info))
            yield Claim(step, "members", node, str([int(member) for member in re.findall(r"\d+", members)]))
            yield Claim(step, "quorate", node, json.dumps("QUORATE" in flags))
            yield Claim(step, "info", node, json.dumps({**numbers, "flags": flags}).replace('"', ""))


def always_claims(steps: list[dict[str, Any]], ends: list[StepEnd]) -> Iterator[Claim]:
    """The nodes that are quorate from the end of the last settled step through a step."""
    quorate: set[str] = set()
    for step, end in enumerate(ends):
        quorate -= {*end["lost_quorum"], *(str(steps[step].get(verb)) for verb in ("crash", "stop", "restart"))}
        if end["states"]:
            quorate &= {node for node, state in end["states"].items() if "QUORATE" in state}
        yield from (Claim(step, "always", node, "true") for node in sorted(quorate))
        if end["states"]:
            quorate = {node for node, state in end["states"].items() if "QUORATE" in state}


def failed_claims(steps: list[dict[str, Any]], claims: list[Claim], ends: list[StepEnd]) -> list[Claim]:
    """Those that do not hold in a run with these results."""
    holding = {*state_claims(steps, ends), *always_claims(steps, ends)}
    return [claim for claim in claims if claim not in holding]


def with_claims(scenario: dict[str, Any], claims: list[Claim]) -> tuple[str, dict[int, list[Claim]]]:
    """The scenario as YAML, and the claims that a warning about each line covers."""
    lines = [f"{key}: {json.dumps(value)}" for key, value in scenario.items() if key != "steps"] + ["steps:"]
    covered: dict[int, list[Claim]] = {}

    def add(text: str, some: list[Claim]) -> None:
        lines.append(text)
        covered[len(lines)] = some

    for index, step in enumerate(scenario["steps"]):
        own = [claim for claim in claims if claim.step == index]
        lines.extend(f"{'   ' if i else '  -'} {key}: {json.dumps(value)}" for i, (key, value) in enumerate(step.items()))
        if not own:
            continue
        add("    expect: {", own)
        for key in dict.fromkeys(claim.key for claim in own):
            add(f"      {key}: {{{'quorate: {' if key == 'always' else ''}", [claim for claim in own if claim.key == key])
            for claim in covered[len(lines)]:
                add(f"        {claim.node}: {claim.value},", [claim])
            lines.append("      }}," if key == "always" else "      },")
        lines.append("      }")
    return "\n".join(lines).replace('"', "") + "\n", covered


def warnings_of(command: list[str], scenario: dict[str, Any], conf: str, claims: list[Claim]) -> Warnings:
    """Runs the scenario with these expectations."""
    text, covered = with_claims(scenario, claims)
    with tempfile.TemporaryDirectory() as name:
        path, results = write_scenario(Path(name), scenario, conf), Path(name, "results.json")
        path.write_text(text, encoding="utf-8")
        done = subprocess.run([*command, "-q", "--json", str(results), str(path)], capture_output=True, text=True, check=False)
        if done.returncode not in (0, 1):
            raise ValueError(f"{scenario['scenario']}: exit status {done.returncode}: {done.stderr}")
        run, = json.loads(results.read_text(encoding="utf-8"))["runs"]
    with_choices: dict[Claim, str] = {}
    under_doubt: dict[Claim, str] = {}
    rules: set[str] = set()
    passing = ""
    for verdict in run["verdicts"]:
        if "rule" in verdict and "in another outcome" in verdict.get("why", ""):
            rules.add(verdict["rule"])
        if verdict.get("warning") != "undecided":
            continue
        choices = verdict["why"].partition("\nchoices: ")[2]
        if "all expectations are met" in verdict["came"]:
            passing = choices
        elif choices:
            with_choices |= dict.fromkeys(covered[verdict["line"]], choices)
        else:
            under_doubt |= dict.fromkeys(covered[verdict["line"]], re.findall(r"\(([a-z-]+)\)", verdict["came"])[0])
    return Warnings(with_choices, under_doubt, rules, passing)


def all_warnings(command: list[str], scenario: dict[str, Any], conf: str, claims: list[Claim]) -> Warnings:
    """An `always` reports only its first violation, so each node gets a run of its own."""
    found = Warnings({}, {}, set(), "")
    for node in sorted({claim.node for claim in claims}):
        own = warnings_of(command, scenario, conf, [claim for claim in claims if claim.node == node])
        found.with_choices.update(own.with_choices)
        found.under_doubt.update(own.under_doubt)
        found.rules.update(own.rules)
    return found


def has_states(command: list[str], scenario: dict[str, Any], conf: str, states: list[Claim]) -> bool:
    """Does the `choices:` line that votesim prints for these expectations give exactly these states?"""
    choices = warnings_of(command, scenario, conf, states).passing_choices
    return bool(choices) and list(state_claims(scenario["steps"], observe(command, {"choices": choices, **scenario}, conf))) == states


def check(seed: int, context: Context) -> Result:
    """Runs one scenario on both backends."""
    scenario, conf = draw_scenario(seed)
    steps = scenario["steps"]
    simulated, real = observe(context.simulated, scenario, conf), context.stored(observe, scenario, conf)
    if not simulated:
        raise ValueError(f"seed {seed}: the simulated run did not reach its end")
    claims = [*state_claims(steps, simulated), *always_claims(steps, simulated)]
    warnings = all_warnings(context.simulated, scenario, conf, claims)
    failed = failed_claims(steps, claims, real) if real else []
    excluded = [claim for claim in failed if claim.key == "always" and claim not in warnings.with_choices]
    states = [claim for claim in failed if claim.key != "always"]
    if states and not has_states(context.simulated, scenario, conf, list(state_claims(steps, real))):
        excluded = sorted(excluded + states)
    contradicted = [claim for claim in failed if claim not in warnings.with_choices and claim not in warnings.under_doubt]
    doubts = sorted(set(warnings.under_doubt.values()))
    write_scenario(context.directory, scenario, conf)
    if not real:
        context.note("unfinished", "on real daemons")
    for claim in (sorted(contradicted) or excluded)[:1]:
        context.note("CONTRADICTED" if contradicted else "not included", f"step {claim.step}, {claim.key}: {{{claim.node}: {claim.value}}}")
    if doubts:
        context.note("unsimulated", ", ".join(doubts), is_minor=True)
    return Result(bool(real), bool(contradicted), bool(excluded), bool(doubts), any(warnings), bool(failed))


def summary(results: list[Result]) -> str:
    total = Result(*map(sum, zip(*results)))
    return (f"- {total.compared} of {len(results)} scenarios finished on real daemons, and were compared.\n"
            f"- {total.contradicted} have an expectation that passes and that real daemons contradict.\n"
            f"- {total.compared - total.excluded} have a real outcome that is among the simulator's; "
            f"in {total.compared - total.differs} it is the default run.\n"
            f"- {total.undecided} have the warning `undecided`; {total.unsimulated} of them for an outcome that is not simulated.")


def limits(results: list[Result]) -> list[Limit]:
    total, count = Result(*map(sum, zip(*results))), len(results)
    return [Limit("scenarios that did not finish", count - total.compared, count, UNFINISHED_PERCENT_MAX * count / 100, status=2),
            Limit("contradicted scenarios", total.contradicted, total.compared, math.ceil(CONTRADICTED_PERCENT_MAX * count / 100)),
            Limit("real outcomes that the simulator lacks", total.excluded, total.compared, math.ceil(EXCLUDED_PERCENT_MAX * count / 100)),
            Limit("scenarios with an unsimulated outcome", total.unsimulated, count, math.ceil(UNSIMULATED_PERCENT_MAX * count / 100))]


COMPARISON = Comparison(check, summary, limits, count=500, page="accuracy.md")
