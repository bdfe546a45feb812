"""Compares the simulator with real daemons in virtual time, on random link faults, pauses, reloads and quorum devices.

usage: python3 -m harness.conform.links [-n COUNT] [--seed FIRST] [--store FILE] [--write DIR] [--repeat] [-v] [-j N]
       [--corosync PATH] [--votesim PATH]

Each seed gives one scenario. At the end of every settled step, each running node must have the same members, votes and flags on both.
A node that the simulator keeps quorate from one wait to the end of the next must not lose quorum on real daemons, even for a moment,
unless it rejoins after a pause.
A note that the simulator cannot tell covers its step, and the following ones that change no node and no link. Two doubts last longer:
about a reload of votes, to the end of the run; about quorum with wait_for_all, until all nodes are on one ring.
--store FILE keeps the results of real daemons, and reuses those that it has. Delete it when corosync or `--real` has changed.
--write DIR saves the scenarios that differ. -v also lists those that a note covers.
--repeat takes no simulator: it counts the scenarios in which real daemons differ from themselves when each wait is 100 ms longer.
Exit status: 0; 1 if more than 1 % differ without a note, or if in one of those the simulator keeps a quorum that real daemons lose;
2 if a run could not be made, or more than 2 % did not finish on real daemons.
"""

import argparse
import hashlib
import json
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple, TypedDict

from harness.conform.link_scenarios import CONF, draw_scenario
from harness.conform.outages import add_program_options, commands

CANNOT_TELL = "cannot tell"
DIFFERENT_PERCENT_MAX = 1
UNFINISHED_PERCENT_MAX = 2
LIMIT_S = 420  # after some cuts, real daemons flood each other with join messages
DELAY_MS = 100
PASSIVE_VERBS = {"wait", "reload"}
# No node meets this expectation, so its failure reports what a user's expectation would be compared with.
PROBE = {"members": [], "info": {"highest_expected": 0, "total_votes": 0, "quorum": 0, "flags": []}}


class StepEnd(TypedDict):
    """The nodes that run at the end of a step, by id."""
    states: dict[str, str]
    lost_quorum: list[str]  # at any time in the step
    rejoined: list[str]  # after a pause; whether it first forms a ring alone is a choice, of which the default run has one side
    cannot_tell: bool


class Difference(NamedTuple):
    """One node at the end of one step."""
    step: int
    text: str
    keeps_quorum: bool
    is_noted: bool


class Result(NamedTuple):
    """Of one scenario."""
    seed: int
    differences: list[Difference]
    has_note: bool
    is_complete: bool

    def unnoted(self) -> list[Difference]:
        """The differences that came without a warning."""
        return [difference for difference in self.differences if not difference.is_noted]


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
    """Runs the scenario. Empty if it does not reach its end."""
    with tempfile.TemporaryDirectory() as name:
        results = Path(name, "results.json")
        trace = trace_of([*command, "-q", "--json", str(results), str(write_scenario(Path(name), with_probes(scenario), conf))])
        if trace is None:
            return []
        run, = json.loads(results.read_text(encoding="utf-8"))["runs"]
    if run["stuck"]:
        return []
    ends = [StepEnd(states={}, lost_quorum=[], rejoined=[], cannot_tell=False) for _ in scenario["steps"]]
    for verdict in run["verdicts"]:
        if verdict["kind"] == "expectation":
            states, node = ends[verdict["step"]]["states"], str(verdict["node"])
            states[node] = f"{states.get(node, 'members')} {verdict['came']};"
    for event in trace:
        if event.get("event") == "primary" and not event["value"]:
            ends[event["step"]]["lost_quorum"].append(str(event["node"]))
        elif event.get("event") == "ring" and scenario["steps"][event["step"]].get("resume") == event["node"]:
            ends[event["step"]]["rejoined"].append(str(event["node"]))
        elif event.get("event") == "remark":
            ends[event["step"]]["cannot_tell"] |= CANNOT_TELL in event["text"]
    return ends


def noted_steps(steps: list[dict[str, Any]], simulated: list[StepEnd]) -> list[bool]:
    """For each step, whether a note covers it."""
    noted: list[bool] = []
    everyone = f"members {' '.join(sorted(simulated[0]['states']))};"
    votes_are_unknown = may_wait_for_all = False
    for step, end in zip(steps, simulated):
        states = end["states"].values()
        if "after" in step:  # it ends the outage that the previous step began
            noted[-1] |= end["cannot_tell"]
        votes_are_unknown |= end["cannot_tell"] and "nodes" in step.get("reload", {})
        may_wait_for_all &= not (states and all(state.startswith(everyone) for state in states))
        may_wait_for_all |= end["cannot_tell"] and any("WAIT_FOR_ALL" in state for state in states)
        noted.append(end["cannot_tell"] or votes_are_unknown or may_wait_for_all or (bool(PASSIVE_VERBS & step.keys()) and noted[-1]))
    return noted


def compare_states(steps: list[dict[str, Any]], simulated: list[StepEnd], real: list[StepEnd], noted: list[bool]) -> Iterator[Difference]:
    """The differences at the ends of steps. A paused node only repeats what was compared before its pause."""
    paused: set[str] = set()
    for step, (ours, theirs) in enumerate(zip(simulated, real)):
        paused = (paused | {str(steps[step].get("pause"))}) - {str(steps[step].get("resume"))}
        for node in sorted((ours["states"].keys() | theirs["states"].keys()) - paused):
            state, real_state = ours["states"].get(node, "down;"), theirs["states"].get(node, "down;")
            if state != real_state:
                yield Difference(step, f"node {node}: simulated {state} real {real_state}",
                                 "QUORATE" in state and "QUORATE" not in real_state, noted[step])


def compare_losses(steps: list[dict[str, Any]], simulated: list[StepEnd], real: list[StepEnd], noted: list[bool]) -> Iterator[Difference]:
    """Losses of quorum that only real daemons have. Steps do not last equally long on both, so the spans between waits are compared."""
    bounds = [0, *(index for index, step in enumerate(steps) if "wait" in step)]
    for first, last in zip(bounds, bounds[1:]):
        span = range(first + 1, last + 1)
        kept = {node for node, state in simulated[first]["states"].items() if "QUORATE" in state}
        kept -= {node for step in span for node in simulated[step]["lost_quorum"]}
        kept -= {node for step in span for node in simulated[step]["rejoined"]}
        for step in span:
            for node in sorted(kept.intersection(real[step]["lost_quorum"])):
                yield Difference(step, f"node {node}: only the real daemon loses quorum", True, any(noted[first:step + 1]))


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


def check(seed: int, programs: tuple[list[str], list[str]], store: Store) -> Result:
    """Runs one scenario on both backends."""
    scenario, conf = draw_scenario(seed)
    simulated, real = observe(programs[0], scenario, conf), store.observe(programs[1], scenario, conf)
    if not simulated:
        raise ValueError(f"seed {seed}: the simulated run did not reach its end")
    noted = noted_steps(scenario["steps"], simulated)
    differences = [found for compare in (compare_states, compare_losses) if real for found in compare(scenario["steps"], simulated, real, noted)]
    return Result(seed, differences, any(noted), bool(real))


def differs_when_repeated(seed: int, command: list[str], store: Store) -> bool:
    """Does the outcome on real daemons depend on the exact moment of a fault?"""
    scenario, conf = draw_scenario(seed)
    steps = [{"wait": f"{int(step['wait'].removesuffix('ms')) + DELAY_MS}ms"} if "wait" in step else step for step in scenario["steps"]]
    first, second = store.observe(command, scenario, conf), store.observe(command, {**scenario, "steps": steps}, conf)
    return bool(first and second) and any(compare_states(steps, first, second, [False] * len(steps)))


def report(result: Result, options: argparse.Namespace) -> None:
    """Prints the first difference, and saves the scenario."""
    if not result.is_complete:
        print(f"{'unfinished':13}seed {result.seed}, on real daemons{', with a note' if result.has_note else ''}", flush=True)
    if options.write and (result.differences or not result.is_complete):
        write_scenario(Path(options.write, str(result.seed)), *draw_scenario(result.seed))
    shown = result.unnoted() or (result.differences if options.v else [])
    if shown:
        first = next((difference for difference in shown if difference.keeps_quorum), shown[0])
        label = "noted" if first.is_noted else "KEEPS QUORUM" if first.keeps_quorum else "different"
        print(f"{label:13}seed {result.seed}, step {first.step}, {first.text}", flush=True)


def summarize(results: list[Result]) -> int:
    """Prints the totals. Returns the exit status."""
    compared = [result for result in results if result.is_complete]
    unnoted = sum(bool(result.unnoted()) for result in compared)
    kept = sum(any(difference.keeps_quorum for difference in result.unnoted()) for result in compared)
    print(f"{len(compared)} of {len(results)} scenarios compared\n"
          f"{unnoted} differ without a note; in {kept} of them the simulator keeps a quorum that real daemons lose\n"
          f"{sum(result.has_note for result in compared)} have a note that it {CANNOT_TELL}; "
          f"{sum(bool(result.differences) for result in compared) - unnoted} of them differ, only where it applies")
    if 100 * (len(results) - len(compared)) > UNFINISHED_PERCENT_MAX * len(results):
        return 2
    return 1 if kept or 100 * unnoted > DIFFERENT_PERCENT_MAX * len(compared) else 0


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
        return 0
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
