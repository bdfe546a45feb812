"""Checks that the outcome of real daemons is among the simulator's, on random link faults, pauses, reloads and quorum devices.

usage: python3 -m harness.conform.links [-n COUNT] [--seed FIRST] [--store FILE] [--write DIR] [--repeat] [-v] [-j N]
       [--corosync PATH] [--votesim PATH]

Each seed gives one scenario. It gets every expectation that the default run meets: the members, quorum, votes and flags of each running
node at the end of each settled step, and `always` for each node that stays quorate through a step. A scenario is
  contradicted  if real daemons, in virtual time, fail one of these that has no warning `undecided`;
  included      if one `choices:` line gives all the real states, and each real loss of quorum occurs with some such line;
  unsimulated   if a warning has no `choices:` line: it states a doubt, and not another outcome. That never counts as inclusion.
--store FILE keeps the results of real daemons, and reuses those that it has. Delete it when corosync or `--real` has changed.
--write DIR saves the scenarios that are contradicted or not included. -v also lists the unsimulated ones.
--repeat takes no simulator: it counts the scenarios in which real daemons differ from themselves when each wait is 100 ms longer.
Exit status: 0; 1 if more than 0.4 % are contradicted, 4 % not included, or 10 % unsimulated (each rounded up);
2 if a run could not be made, or more than 2 % did not finish on real daemons.
"""

import argparse
import hashlib
import json
import math
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple, TypedDict

from harness.conform.generator.link_faults import CONF, draw_scenario
from harness.conform.outages import add_program_options, commands

CONTRADICTED_PERCENT_MAX = 0.4
EXCLUDED_PERCENT_MAX = 4
UNSIMULATED_PERCENT_MAX = 10
UNFINISHED_PERCENT_MAX = 2
LIMIT_S = 420  # after some cuts, real daemons flood each other with join messages
DELAY_MS = 100
VIOLATED_RULE = re.compile(r"Another outcome violates (\S+):")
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
    rules: set[str]  # that another outcome violates; such a warning covers no expectation
    passing_choices: str  # with which all expectations are met, if the default run fails


class Result(NamedTuple):
    """Of one scenario."""
    seed: int
    is_complete: bool
    contradicted: list[Claim]
    excluded: list[Claim]  # the expectations that the real outcome fails, unless it is included
    doubts: list[str]
    has_warning: bool
    differs: bool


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
        if verdict["kind"] == "expectation":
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
        if verdict.get("warning") != "undecided":
            continue
        choices = verdict["why"].partition("\nchoices: ")[2]
        if "all expectations are met" in verdict["came"]:
            passing = choices
        elif rule := VIOLATED_RULE.search(verdict["came"]):
            rules.add(rule[1])
        elif choices:
            with_choices |= dict.fromkeys(covered[verdict["line"]], choices)
        else:
            under_doubt |= dict.fromkeys(covered[verdict["line"]], re.findall(r"\(([a-z-]+)\)", verdict["came"])[0])
    return Warnings(with_choices, under_doubt, rules, passing)


class Store:
    """The results of real daemons, by the hash of their scenario."""

    def __init__(self, path: str | None):
        self.path = Path(path) if path else None
        lines = self.path.read_text(encoding="utf-8").splitlines() if self.path and self.path.exists() else []
        self.results: dict[str, list[StepEnd]] = dict(map(json.loads, lines))

    def observe(self, command: list[str], scenario: dict[str, Any], conf: str) -> list[StepEnd]:
        """Runs the scenario, unless its result is stored."""
        key = hashlib.sha256(json.dumps([command[2:], scenario, conf]).encode()).hexdigest()
        if key not in self.results:
            self.results[key] = observe(command, scenario, conf)
            if self.path:
                with self.path.open("a", encoding="utf-8") as file:
                    file.write(json.dumps([key, self.results[key]]) + "\n")
        return self.results[key]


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


def check(seed: int, programs: tuple[list[str], list[str]], store: Store) -> Result:
    """Runs one scenario on both backends."""
    scenario, conf = draw_scenario(seed)
    steps = scenario["steps"]
    simulated, real = observe(programs[0], scenario, conf), store.observe(programs[1], scenario, conf)
    if not simulated:
        raise ValueError(f"seed {seed}: the simulated run did not reach its end")
    claims = [*state_claims(steps, simulated), *always_claims(steps, simulated)]
    warnings = all_warnings(programs[0], scenario, conf, claims)
    failed = failed_claims(steps, claims, real) if real else []
    excluded = [claim for claim in failed if claim.key == "always" and claim not in warnings.with_choices]
    states = [claim for claim in failed if claim.key != "always"]
    if states and not has_states(programs[0], scenario, conf, list(state_claims(steps, real))):
        excluded = sorted(excluded + states)
    contradicted = [claim for claim in failed if claim not in warnings.with_choices and claim not in warnings.under_doubt]
    return Result(seed, bool(real), sorted(contradicted), excluded, sorted(set(warnings.under_doubt.values())),
                  bool(warnings.with_choices or warnings.under_doubt or warnings.rules), bool(failed))


def differs_when_repeated(seed: int, command: list[str], store: Store) -> bool:
    """Does the outcome on real daemons depend on the exact moment of a fault?"""
    scenario, conf = draw_scenario(seed)
    steps = [{"wait": f"{int(step['wait'].removesuffix('ms')) + DELAY_MS}ms"} if "wait" in step else step for step in scenario["steps"]]
    first, second = store.observe(command, scenario, conf), store.observe(command, {**scenario, "steps": steps}, conf)
    return bool(first and second) and list(state_claims(steps, first)) != list(state_claims(steps, second))


def report(result: Result, options: argparse.Namespace) -> None:
    """Prints the first expectation that real daemons fail, and saves the scenario."""
    if not result.is_complete:
        print(f"{'unfinished':13}seed {result.seed}, on real daemons", flush=True)
    if options.write and (result.excluded or result.contradicted or not result.is_complete):
        write_scenario(Path(options.write, str(result.seed)), *draw_scenario(result.seed))
    for claim in (result.contradicted or result.excluded)[:1]:
        label = "CONTRADICTED" if result.contradicted else "not included"
        print(f"{label:13}seed {result.seed}, step {claim.step}, {claim.key}: {{{claim.node}: {claim.value}}}", flush=True)
    if options.v and result.doubts:
        print(f"{'unsimulated':13}seed {result.seed}, {', '.join(result.doubts)}", flush=True)


def summarize(results: list[Result]) -> int:
    """Prints the totals. Returns the exit status."""
    total, compared = len(results), [result for result in results if result.is_complete]
    contradicted = sum(bool(result.contradicted) for result in compared)
    included = sum(not result.excluded for result in compared)
    unsimulated = sum(bool(result.doubts) for result in results)
    print(f"{len(compared)} of {total} scenarios compared\n"
          f"{contradicted} have an expectation that passes --strict and that real daemons contradict\n"
          f"{included} have a real outcome that is among the simulator's; in {sum(not result.differs for result in compared)} it is the default run\n"
          f"{sum(result.has_warning for result in results)} have the warning undecided; {unsimulated} of them for an outcome that is not simulated")
    if 100 * (total - len(compared)) > UNFINISHED_PERCENT_MAX * total:
        return 2
    limits = ((contradicted, CONTRADICTED_PERCENT_MAX), (len(compared) - included, EXCLUDED_PERCENT_MAX), (unsimulated, UNSIMULATED_PERCENT_MAX))
    return int(any(count > math.ceil(percent * total / 100) for count, percent in limits))


def main() -> int:
    """Runs, compares and reports. Returns the exit status."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter, usage=argparse.SUPPRESS)
    parser.add_argument("-n", type=int, default=500)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--store")
    parser.add_argument("--write")
    parser.add_argument("--repeat", action="store_true")
    parser.add_argument("-v", action="store_true")
    add_program_options(parser)
    options = parser.parse_args()
    if options.n < 1:
        parser.error("-n must be at least 1")
    if not (programs := commands(options)):
        return 2
    store, seeds, results = Store(options.store), range(options.seed, options.seed + options.n), []
    with ThreadPoolExecutor(options.j) as pool:
        try:
            if options.repeat:
                count = sum(pool.map(partial(differs_when_repeated, command=programs[1], store=store), seeds))
                print(f"real daemons differ from themselves in {count} of {len(seeds)} scenarios")
                return 0
            for result in pool.map(partial(check, programs=programs, store=store), seeds):
                report(result, options)
                results.append(result)
        except ValueError as error:
            pool.shutdown(cancel_futures=True)
            print(error, file=sys.stderr)
            return 2
    return summarize(results)


if __name__ == "__main__":
    sys.exit(main())
