"""Play CIBs whose outcome was seen elsewhere, and say what differs.

    python3 -m harness.conform.cibs FOLDER [NAME...]

FOLDER has NAME.xml, NAME.yaml (a story for it) and NAME.expected: where each resource was after each step, what ran
twice, which nodes went down. Races of fencing differ by seed: a story is played with up to three of them until it
comes out so.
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

from harness.support import ROOT

TRIES = 3
PLAY_TIMEOUT_S = 300
SPLIT_TAKES = "6600ms"  # until corosync has found out

NEAR_NS = 1_500_000_000  # times differ by a second or so between runs

Places = tuple[frozenset[str], frozenset[str]]  # the nodes that have a resource, and have it promoted
Where = dict[str, Places]  # by resource
NOWHERE: Places = (frozenset(), frozenset())


class Outcome(NamedTuple):
    """What came of a story."""

    after: dict[int, dict[str, list[Places]]]  # by step, of those that wait: at its end, and what else was so about then
    twice: frozenset[tuple[str, frozenset[str]]]
    down: list[str]  # nodes, as they went down
    down_too: list[str] | None = None  # the same of a second run, where a race had decided otherwise


# ---- what was seen ----


def _places(lines: list[str]) -> Where:
    where: Where = {}
    for line in lines:
        nodes, resources = line.strip().split(": ")
        names = [] if nodes == "nowhere" else nodes.split(",")
        for resource in resources.split():
            where[resource] = (frozenset(name.rstrip("*") for name in names), frozenset(name[:-1] for name in names if name.endswith("*")))
    return where


def expected(text: str) -> Outcome:
    """Read NAME.expected."""
    parts = re.split(r"^step (\d+) ", text, flags=re.M)
    after = {}
    for number, part in zip(parts[1::2], parts[2::2]):
        if re.match(r"(\{')?wait", part):
            where = _places([line for line in part.splitlines()[1:] if line.startswith("   ")])
            after[int(number)] = {resource: [places] for resource, places in where.items()}
    twice = frozenset((resource, frozenset(re.split(r" and |,", nodes))) for resource, nodes in
                      re.findall(r"^twice: (\S+) (?:runs|is promoted) on (.*) from", text, re.M | re.I)
                      + re.findall(r"^TWICE (\S+) (?:runs|is promoted) on (\S+) from", text, re.M))
    down = re.search(r"^(?:nodes went )?down: (.*)$", text, re.M)
    other = re.search(r"^a second run: OTHER \[([\d, ]*)\](?:  down .* / \[(.*)\])?$", text, re.M)
    for step in other.group(1).split(", ") if other else []:
        after.pop(int(step), None)  # a race decides what is so then
    return Outcome(after, twice, re.findall(r"(\S+) at \d+", down.group(1)) if down else [],
                   re.findall(r"'([^']*)'", other.group(2)) if other and other.group(2) else None)


# ---- what comes of it here ----


def _names(cib: str) -> list[str]:
    return re.findall(r'<node [^>]*uname="([^"]*)"', cib)


def _device(device: dict[str, Any]) -> str:
    timeouts = "".join(f"  {key}: {int(device[key][:-1]) * 1000}\n" for key in ("timeout", "sync_timeout") if key in device)
    return f" device {{\n  model: net\n  votes: 1\n{timeouts}  net {{\n   host: 192.0.2.1\n   algorithm: ffsplit\n  }}\n }}\n"


def corosync_conf(names: list[str], quorum: dict[str, Any]) -> str:
    """A file with nodes of these names."""
    nodes = "".join(f" node {{\n  nodeid: {i}\n  name: {name}\n  ring0_addr: 192.0.2.{i + 1}\n }}\n" for i, name in enumerate(names, 1))
    options = "".join(_device(value) if key == "device" else f" {key}: {value}\n" for key, value in quorum.items())
    return f"totem {{\n version: 2\n}}\nnodelist {{\n{nodes}}}\nquorum {{\n provider: corosync_votequorum\n{options}}}\n"


def _steps(steps: list[dict[str, Any]], nodes: int) -> Iterator[tuple[int, dict[str, Any]]]:
    """Each with its number in the story: nodes start one shortly after the other, as machines do."""
    for number, step in enumerate(steps):
        if step.get("start") == "all":
            yield number, {"start": 1, "settle": False}
            for node in range(2, nodes + 1):
                yield number, {"start": node, "after": "100ms"}
        else:
            yield number, {**step, "settle": False}
        if "partition" in step:
            yield number, {"wait": SPLIT_TAKES, "settle": False}


def cib_of(folder: str, name: str) -> str | None:
    """The CIB of a story: NAME.xml, or that of NAME without its last word; None when there is none."""
    return next((path for stem in (name, name.rpartition("-")[0]) if os.path.exists(path := f"{folder}/{stem}.xml")), None)


def write_story(folder: str, name: str, to: str) -> tuple[list[str], list[int]]:
    """Make `to`/NAME.yaml, which this votesim plays with stand-ins; returns the names of its nodes, and which step each was."""
    with open(f"{folder}/{name}.yaml", encoding="utf-8") as file:
        story = yaml.safe_load(file)
    cib = cib_of(folder, name)
    assert cib, f"{folder}/{name}.xml is missing"
    with open(cib, encoding="utf-8") as file:
        names = _names(file.read())
    with open(f"{to}/corosync.conf", "w", encoding="utf-8") as file:
        file.write(corosync_conf(names, story["cluster"].get("quorum", {})))
    steps = list(_steps(story["steps"], len(names)))
    story["steps"] = [step for _, step in steps]
    story["cluster"] = {"corosync_conf": "corosync.conf"}
    story["pacemaker"] = {"cib": os.path.abspath(cib), "agents": "stand-ins"}
    with open(f"{to}/{name}.yaml", "w", encoding="utf-8") as file:
        yaml.safe_dump(story, file, sort_keys=False)
    return names, [number for number, _ in steps]


class Watch:
    """Follows a trace: which resource is where."""

    def __init__(self, names: dict[int, str], resources: list[str]):
        """`names`: of nodes, by id."""
        self.names = names
        self.on: dict[str, set[str]] = {resource: set() for resource in resources}
        self.promoted: dict[str, set[str]] = {resource: set() for resource in resources}
        self.most: dict[tuple[str, bool], int] = {}  # on how many nodes it may run, and be promoted
        self.twice: set[tuple[str, frozenset[str]]] = set()
        self.down: list[str] = []

    def where(self) -> Where:
        """Now."""
        return {resource: (frozenset(nodes), frozenset(self.promoted[resource])) for resource, nodes in self.on.items()}

    def see(self, event: dict[str, Any]) -> None:
        """One line of the trace."""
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
            self.most[resource, state == "promotes"] = copies
            self.twice |= {(crowded, nodes) for crowded, nodes in self.crowded() if crowded == resource}

    def crowded(self) -> set[tuple[str, frozenset[str]]]:
        """What runs, or is promoted, on more nodes than it may, now."""
        crowds = {(resource, promoted): (self.promoted if promoted else self.on)[resource] for resource, promoted in self.most}
        return {(resource, frozenset(crowds[resource, promoted])) for (resource, promoted), most in self.most.items()
                if len(crowds[resource, promoted]) > most}


def _events(path: str) -> Iterator[dict[str, Any]]:
    with open(path, encoding="utf-8") as file:
        for line in file:
            yield json.loads(line)


def _near(moments: list[tuple[int, Where]], at: int) -> dict[str, list[Places]]:
    """What was so at that time, first, then what was shortly before and after."""
    begins = [when for when, _ in moments[1:]] + [sys.maxsize]
    now = next(where for (_, where), until in zip(moments, begins) if until > at)
    near = [where for (begin, where), until in zip(moments, begins) if begin <= at + NEAR_NS and until > at - NEAR_NS]
    return {resource: [places, *(where[resource] for where in near)] for resource, places in now.items()}


def play(folder: str, name: str, resources: list[str], seed: int = 1) -> Outcome:
    """Play the story once."""
    with tempfile.TemporaryDirectory() as to:
        names, numbers = write_story(folder, name, to)
        done = subprocess.run([os.environ.get("VOTESIM", f"{ROOT}/votesim"), "run", "--programs", "--seed", str(seed), "--trace-all",
                               "--trace", f"{to}/trace", f"{to}/{name}.yaml"],
                              capture_output=True, text=True, timeout=PLAY_TIMEOUT_S)
        if done.returncode != 0:
            raise RuntimeError(f"{name}: {done.stdout}{done.stderr}")
        watch = Watch(dict(enumerate(names, 1)), resources)
        ends: dict[int, int] = {}  # by step of the story
        moments: list[tuple[int, Where]] = [(0, watch.where())]  # from when on it was so
        for event in _events(f"{to}/trace"):
            ends[numbers[event.get("step", 0)]] = event["t"]
            watch.see(event)
            if "resource" in event or event.get("event") == "power_lost":
                moments.append((event["t"], watch.where()))
        return Outcome({step: _near(moments, end) for step, end in ends.items()}, frozenset(watch.twice), watch.down)


# ---- both ----


def _say(where: Places) -> str:
    return ",".join(node + "*" * (node in where[1]) for node in sorted(where[0])) or "nowhere"


def differences(wanted: Outcome, got: Outcome) -> list[str]:
    """In words; none: it came out so."""
    lines = [f"step {number}: expected {resource} on {_say(places)}, got {_say(got.after.get(number, {}).get(resource, [NOWHERE])[0])}"
             for number, where in wanted.after.items() for resource, [places] in where.items()
             if places not in got.after.get(number, {}).get(resource, [])]
    lines += [f"expected {resource} twice, on {','.join(sorted(nodes))}, got it once" for resource, nodes in sorted(wanted.twice - got.twice, key=str)]
    lines += [f"expected {resource} once, got it on {','.join(sorted(nodes))}" for resource, nodes in sorted(got.twice - wanted.twice, key=str)]
    if sorted(got.down) not in (sorted(wanted.down), sorted(wanted.down_too or wanted.down)):
        lines.append(f"expected {','.join(wanted.down) or 'no node'} to go down, got {','.join(got.down) or 'none'}")
    return lines


def compare(folder: str, name: str, tries: int = TRIES) -> list[str]:
    """What differs in the play that comes nearest."""
    with open(f"{folder}/{name}.expected", encoding="utf-8") as file:
        wanted = expected(file.read())
    resources = sorted({resource for where in wanted.after.values() for resource in where})
    nearest: list[str] | None = None
    for seed in range(1, tries + 1):
        found = differences(wanted, play(folder, name, resources, seed))
        if nearest is None or len(found) < len(nearest):
            nearest = found
        if not nearest:
            break
    return nearest or []


def names_in(folder: str) -> list[str]:
    """All stories there."""
    return sorted(file[:-9] for file in os.listdir(folder) if file.endswith(".expected"))


def main() -> int:
    """Compare, and tell."""
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    parser.add_argument("folder")
    parser.add_argument("names", nargs="*")
    parser.add_argument("--tries", type=int, default=TRIES)
    arguments = parser.parse_intermixed_args()
    differ = 0
    for name in arguments.names or names_in(arguments.folder):
        found = compare(arguments.folder, name, arguments.tries)
        differ += bool(found)
        print(f"{name}: {'as expected' if not found else f'{len(found)} differences'}", flush=True)
        for line in found:
            print(f"    {line}", flush=True)
    return 1 if differ else 0


if __name__ == "__main__":
    sys.exit(main())
