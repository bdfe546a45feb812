"""Runs CIBs whose outcome was observed elsewhere, and reports the differences.

    python3 -m harness.conform.cibs DIRECTORY [NAME...]

DIRECTORY contains NAME.xml, NAME.yaml (a scenario for it) and NAME.expected: where each resource was after each step, which
resources ran twice, and which nodes went down. Fencing races depend on the seed, so up to three seeds are tried, and
many more if the CIB has a random fencing delay.
"""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from typing import Any, NamedTuple

import yaml

from harness.support import ROOT, fails_apart_from_warnings

TRIES = 3
RANDOM_DELAY_TRIES = 100  # an outcome that depends on three draws of pcmk_delay_max recurs in about one run of 25
RUN_TIMEOUT_S = 300
PARTITION_DETECTION = "6600ms"  # until corosync has detected the partition
MERGE = "3200ms"  # until knet has brought the links up, and corosync has formed the ring

NEAR_NS = 1_500_000_000  # times differ by a second or so between runs

Places = tuple[frozenset[str], frozenset[str]]  # the nodes on which a resource runs, and those on which it is promoted
Placement = dict[str, Places]  # by resource
NOWHERE: Places = (frozenset(), frozenset())


class Outcome(NamedTuple):
    """The outcome of a scenario."""

    after: dict[int, dict[str, list[Places]]]  # by wait step: the placement at its end, then those at nearby times
    twice: frozenset[tuple[str, frozenset[str]]]
    down: list[str]  # nodes, in the order in which they went down
    down_in_second_run: list[str] | None = None  # set if a race ended differently in a second run


# ---- the observed outcome ----


def _parse_placement(lines: list[str]) -> Placement:
    placement: Placement = {}
    for line in lines:
        nodes, resources = line.strip().split(": ")
        names = [] if nodes == "nowhere" else nodes.split(",")
        for resource in resources.split():
            placement[resource] = (frozenset(name.rstrip("*") for name in names), frozenset(name[:-1] for name in names if name.endswith("*")))
    return placement


def expected(text: str) -> Outcome:
    """Parses NAME.expected."""
    parts = re.split(r"^step (\d+) ", text, flags=re.M)
    after = {}
    for number, part in zip(parts[1::2], parts[2::2]):
        if re.match(r"(\{')?wait", part):
            placement = _parse_placement([line for line in part.splitlines()[1:] if line.startswith("   ")])
            after[int(number)] = {resource: [places] for resource, places in placement.items()}
    twice = frozenset((resource, frozenset(re.split(r" and |,", nodes))) for resource, nodes in
                      re.findall(r"^twice: (\S+) (?:runs|is promoted) on (.*) from", text, re.M | re.I)
                      + re.findall(r"^TWICE (\S+) (?:runs|is promoted) on (\S+) from", text, re.M))
    down = re.search(r"^(?:nodes went )?down: (.*)$", text, re.M)
    other = re.search(r"^a second run: OTHER \[([\d, ]*)\](?:  down .* / \[(.*)\])?$", text, re.M)
    for step in other.group(1).split(", ") if other else []:
        after.pop(int(step), None)  # the placement after this step depends on a race
    return Outcome(after, twice, re.findall(r"(\S+) at \d+", down.group(1)) if down else [],
                   re.findall(r"'([^']*)'", other.group(2)) if other and other.group(2) else None)


# ---- the outcome in votesim ----


def _node_names(cib: str) -> list[str]:
    return re.findall(r'<node [^>]*uname="([^"]*)"', cib)


def _device(device: dict[str, Any]) -> str:
    timeouts = "".join(f"  {key}: {int(device[key][:-1]) * 1000}\n" for key in ("timeout", "sync_timeout") if key in device)
    return f" device {{\n  model: net\n  votes: 1\n{timeouts}  net {{\n   host: 192.0.2.1\n   algorithm: ffsplit\n  }}\n }}\n"


def corosync_conf(names: list[str], quorum: dict[str, Any]) -> str:
    """A corosync.conf with nodes of these names."""
    nodes = "".join(f" node {{\n  nodeid: {i}\n  name: {name}\n  ring0_addr: 192.0.2.{i + 1}\n }}\n" for i, name in enumerate(names, 1))
    options = "".join(_device(value) if key == "device" else f" {key}: {value}\n" for key, value in quorum.items())
    return f"totem {{\n version: 2\n}}\nnodelist {{\n{nodes}}}\nquorum {{\n provider: corosync_votequorum\n{options}}}\n"


def _steps(steps: list[dict[str, Any]], nodes: int) -> Iterator[tuple[int, dict[str, Any]]]:
    """Yields (original step number, step). Nodes start in quick succession, like real machines."""
    for number, step in enumerate(steps):
        if step.get("start") == "all":
            yield number, {"start": 1, "settle": False}
            for node in range(2, nodes + 1):
                yield number, {"start": node, "after": "100ms"}
        else:
            yield number, {**step, "settle": False}
        # A device's poll counts only for the ring in which it is made.
        polls_next = any(verb.startswith("qdevice_") for after in steps[number + 1:number + 2] for verb in after)
        if "partition" in step or ("crash" in step and polls_next):
            yield number, {"wait": PARTITION_DETECTION, "settle": False}
        elif step.keys() & {"start", "heal"} and polls_next:
            yield number, {"wait": MERGE, "settle": False}


def cib_of(directory: str, name: str) -> str | None:
    """The path of a scenario's CIB: NAME.xml, or the same without NAME's last word. None if neither exists."""
    return next((path for stem in (name, name.rpartition("-")[0]) if os.path.exists(path := f"{directory}/{stem}.xml")), None)


def write_scenario(directory: str, name: str, output_dir: str) -> tuple[list[str], list[int]]:
    """Writes `output_dir`/NAME.yaml, a scenario with stub agents. Returns the node names, and the original number of each step."""
    with open(f"{directory}/{name}.yaml", encoding="utf-8") as file:
        scenario = yaml.safe_load(file)
    cib = cib_of(directory, name)
    assert cib, f"{directory}/{name}.xml is missing"
    with open(cib, encoding="utf-8") as file:
        names = _node_names(file.read())
    with open(f"{output_dir}/corosync.conf", "w", encoding="utf-8") as file:
        file.write(corosync_conf(names, scenario["cluster"].get("quorum", {})))
    steps = list(_steps(scenario["steps"], len(names)))
    scenario["steps"] = [step for _, step in steps]
    scenario["cluster"] = {"corosync_conf": "corosync.conf"}
    scenario["pacemaker"] = {"cib": os.path.abspath(cib), "agents": "stand-ins"}
    with open(f"{output_dir}/{name}.yaml", "w", encoding="utf-8") as file:
        yaml.safe_dump(scenario, file, sort_keys=False)
    return names, [number for number, _ in steps]


class ResourceTracker:
    """Follows a trace and tracks where each resource runs."""

    def __init__(self, names: dict[int, str], resources: list[str]):
        """`names` maps node ids to names."""
        self.names = names
        self.on: dict[str, set[str]] = {resource: set() for resource in resources}
        self.promoted: dict[str, set[str]] = {resource: set() for resource in resources}
        self.max_copies: dict[tuple[str, bool], int] = {}  # by (resource, promoted): on how many nodes that is allowed
        self.twice: set[tuple[str, frozenset[str]]] = set()
        self.down: list[str] = []

    def placement(self) -> Placement:
        """The current placement."""
        return {resource: (frozenset(nodes), frozenset(self.promoted[resource])) for resource, nodes in self.on.items()}

    def update(self, event: dict[str, Any]) -> None:
        """Processes one line of the trace."""
        if event.get("event") == "power_lost" or "power_lost" in event:
            self._lose(self.names[event["node"]])
        if event.get("resource") in self.on:
            self._move(event["resource"], event["state"], self.names[event["node"]], event["copies"])

    def _lose(self, node: str) -> None:
        self.down.append(node)
        for nodes in [*self.on.values(), *self.promoted.values()]:
            nodes.discard(node)

    def _move(self, resource: str, state: str, node: str, copies: int) -> None:
        if state in ("starts", "runs"):
            self.on[resource].add(node)
        elif state == "stopped":
            self.on[resource].discard(node)
            self.promoted[resource].discard(node)
        elif state in ("promotes", "promoted"):
            self.promoted[resource].add(node)
        elif state == "demoted":
            self.promoted[resource].discard(node)
        if state in ("starts", "promotes"):
            self.max_copies[resource, state == "promotes"] = copies
            self.twice |= {(name, nodes) for name, nodes in self.over_limit() if name == resource}

    def over_limit(self) -> set[tuple[str, frozenset[str]]]:
        """The resources that currently run, or are promoted, on more nodes than allowed."""
        active = {(resource, promoted): (self.promoted if promoted else self.on)[resource] for resource, promoted in self.max_copies}
        return {(resource, frozenset(active[resource, promoted])) for (resource, promoted), limit in self.max_copies.items()
                if len(active[resource, promoted]) > limit}


def _events(path: str) -> Iterator[dict[str, Any]]:
    with open(path, encoding="utf-8") as file:
        for line in file:
            yield json.loads(line)


def _placements_near(history: list[tuple[int, Placement]], at: int) -> dict[str, list[Places]]:
    """For each resource: its placement at time `at`, then its placements shortly before and after."""
    begins = [when for when, _ in history[1:]] + [sys.maxsize]
    now = next(placement for (_, placement), until in zip(history, begins) if until > at)
    near = [placement for (begin, placement), until in zip(history, begins) if begin <= at + NEAR_NS and until > at - NEAR_NS]
    return {resource: [places, *(placement[resource] for placement in near)] for resource, places in now.items()}


def run_once(directory: str, name: str, resources: list[str], seed: int = 1) -> Outcome:
    """Runs the scenario with one seed."""
    with tempfile.TemporaryDirectory() as output_dir:
        names, numbers = write_scenario(directory, name, output_dir)
        done = subprocess.run([os.environ.get("VOTESIM", f"{ROOT}/votesim"), "run", "--programs", "--seed", str(seed), "--trace-all",
                               "--trace", f"{output_dir}/trace", "--json", "-", f"{output_dir}/{name}.yaml"],
                              capture_output=True, text=True, timeout=RUN_TIMEOUT_S)
        if done.returncode not in (0, 1) or fails_apart_from_warnings(json.loads(done.stdout)["runs"][0]):
            raise RuntimeError(f"{name}: {done.stderr}")
        tracker = ResourceTracker(dict(enumerate(names, 1)), resources)
        ends: dict[int, int] = {}  # by original step number
        history: list[tuple[int, Placement]] = [(0, tracker.placement())]  # (start time, placement)
        for event in _events(f"{output_dir}/trace"):
            ends[numbers[event.get("step", 0)]] = event["t"]
            tracker.update(event)
            if "resource" in event or event.get("event") == "power_lost":
                history.append((event["t"], tracker.placement()))
        return Outcome({step: _placements_near(history, end) for step, end in ends.items()}, frozenset(tracker.twice), tracker.down)


# ---- comparison ----


def _describe(places: Places) -> str:
    return ",".join(node + "*" * (node in places[1]) for node in sorted(places[0])) or "nowhere"


def differences(wanted: Outcome, got: Outcome) -> list[str]:
    """Describes each difference in one line."""
    lines = [f"step {number}: expected {resource} on {_describe(places)}, got {_describe(got.after.get(number, {}).get(resource, [NOWHERE])[0])}"
             for number, placement in wanted.after.items() for resource, [places] in placement.items()
             if places not in got.after.get(number, {}).get(resource, [])]
    lines += [f"expected {resource} twice, on {','.join(sorted(nodes))}, got it once" for resource, nodes in sorted(wanted.twice - got.twice, key=str)]
    lines += [f"expected {resource} once, got it on {','.join(sorted(nodes))}" for resource, nodes in sorted(got.twice - wanted.twice, key=str)]
    if sorted(got.down) not in (sorted(wanted.down), sorted(wanted.down_in_second_run or wanted.down)):
        lines.append(f"expected {','.join(wanted.down) or 'no node'} to go down, got {','.join(got.down) or 'none'}")
    return lines


def _tries_for(directory: str, name: str) -> int:
    with open(cib_of(directory, name) or f"{directory}/{name}.xml", encoding="utf-8") as file:
        return RANDOM_DELAY_TRIES if '"pcmk_delay_max"' in file.read() else TRIES


def compare(directory: str, name: str, tries: int | None = None) -> list[str]:
    """The differences of the closest run."""
    with open(f"{directory}/{name}.expected", encoding="utf-8") as file:
        wanted = expected(file.read())
    resources = sorted({resource for placement in wanted.after.values() for resource in placement})
    closest: list[str] | None = None
    for seed in range(1, (tries or _tries_for(directory, name)) + 1):
        found = differences(wanted, run_once(directory, name, resources, seed))
        if closest is None or len(found) < len(closest):
            closest = found
        if not closest:
            break
    return closest or []


def names_in(directory: str) -> list[str]:
    """The names of all scenarios in the directory."""
    return sorted(file[:-9] for file in os.listdir(directory) if file.endswith(".expected"))


def main() -> int:
    """Compares and reports. Returns the exit status."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("directory")
    parser.add_argument("names", nargs="*")
    parser.add_argument("--tries", type=int)
    arguments = parser.parse_intermixed_args()
    differ = 0
    for name in arguments.names or names_in(arguments.directory):
        found = compare(arguments.directory, name, arguments.tries)
        differ += bool(found)
        print(f"{name}: {'as expected' if not found else f'{len(found)} differences'}", flush=True)
        for line in found:
            print(f"    {line}", flush=True)
    return 1 if differ else 0


if __name__ == "__main__":
    sys.exit(main())
