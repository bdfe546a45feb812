"""Injects random faults into real daemons in virtual time, and checks that `votesim diagnose` names them from the logs alone.

usage: python3 -m harness.conform.incidents [-n INCIDENTS] [--seed N] [-j N] [--keep DIR] [--votesim PATH]

An incident is named if the diagnosis has the injected cause, and the node that it was injected into. A diagnosis is wrong if it states another
cause as certain. --keep DIR saves each scenario with its logs.
Exit status: 0; 1 if fewer than nine in ten are named, or one is wrong; 2 if a run could not be made.
"""

import argparse
import json
import os
import random
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

from harness.support import ROOT, make

NAMED_MIN = 0.9
KINDS = ("cut", "short-cut", "split", "pause", "short-pause", "freeze", "crash", "kill", "stop", "link", "flaps", "old-file", "loss")


class Incident(NamedTuple):
    """A scenario with one fault."""
    kind: str
    node: int
    text: str
    causes: tuple[str, ...]   # that name it
    effects: tuple[str, ...]  # that are true as well


def fault_steps(kind: str, node: int, others: list[int], token_ms: int, timeout_ms: int, rng: random.Random) -> tuple[list[str], tuple[str, ...]]:
    """The steps of a fault, and the causes that name it."""
    long = f"after: {int(timeout_ms * rng.uniform(2.5, 6))}ms"
    short = f"after: {int(timeout_ms * rng.uniform(0.9, 1.2))}ms"
    path = f"between: [[{node}], {others}]"
    link = [f"{{link: {{{path}, number: {rng.randrange(2)}, up: false}}, after: {timeout_ms * 6}ms}}", f"{{heal: all, {long}}}"]
    steps = {
        "cut": ([f"isolate: {node}", f"{{heal: all, {long}}}"], ("network-outage",)),
        "short-cut": ([f"isolate: {node}", f"{{heal: all, {short}}}"], ("network-outage",)),
        "split": ([f"partition: [{[node, *others[:len(others) // 4]]}, {others[len(others) // 4:]}]", f"{{heal: all, {long}}}"], ("network-outage",)),
        "pause": ([f"pause: {node}", f"{{resume: {node}, {long}}}"], ("pause",)),
        "short-pause": ([f"pause: {node}", f"{{resume: {node}, {short}}}"], ("pause",)),
        "freeze": ([f"freeze: {node}", f"{{resume: {node}, {long}}}"], ("pause",)),
        "crash": ([f"crash: {node}", f"{{start: {node}, {long}}}"], ("crash",)),
        "kill": ([f"kill: {node}", f"{{start: {node}, {short}}}"], ("crash",)),
        "stop": ([f"stop: {node}", f"{{start: {node}, {long}}}"], ("clean-stop",)),
        "link": (link, ("link-failure",)),
        "flaps": (link * 3, ("link-flaps",)),
        "old-file": ([f"stop: {node}", f"reload: {{totem: {{token: {token_ms}ms, join: 60ms}}, on: {others}}}", f"start: {node}"], ("config-version",)),
        "loss": ([f"link: {{{path}, loss: 25%}}", f"{{heal: all, after: {timeout_ms * 15}ms}}"], ("packet-loss", "link-flaps")),
    }
    return steps[kind]


def draw(rng: random.Random) -> Incident:
    """A cluster with knet, and one fault."""
    kind, nodes, token_ms = rng.choice(KINDS), rng.choice((2, 3, 3, 4, 5)), rng.choice((1000, 3000, 3000, 5000))
    nodes = max(nodes, 3) if kind == "old-file" else nodes
    node, timeout_ms = rng.randint(1, nodes), token_ms + (nodes - 2) * 650
    steps, causes = fault_steps(kind, node, [other for other in range(1, nodes + 1) if other != node], token_ms, timeout_ms, rng)
    steps = ["start: all", f"wait: {rng.randint(5000, 15000)}ms", *steps, f"{{wait: {timeout_ms * 4}ms, after: 0s}}"]
    text = (f"scenario: {kind}\ncluster: {{nodes: {nodes}, links: {2 if kind in ('link', 'flaps') else 1}}}\n"
            f"totem: {{transport: knet, token: {token_ms}ms, config_version: 3}}\nsteps:\n" + "".join(f"  - {step}\n" for step in steps))
    return Incident(kind, node, text, causes, {"old-file": ("clean-stop",), "loss": ("network-outage",)}.get(kind, ()))


def run_real(votesim: str, scenario: str, directory: str, *options: str) -> list[dict[str, Any]]:
    """The trace of a scenario on real daemons, with what they logged. Raises ValueError."""
    os.makedirs(directory, exist_ok=True)
    with open(f"{directory}/incident.yaml", "w", encoding="utf-8") as file:
        file.write(scenario)
    command = [votesim, "run", "-q", "--real", *options, "--trace-all", "--trace", "-", file.name]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        raise ValueError(done.stderr)
    return [event for event in map(json.loads, done.stdout.splitlines()) if not event.get("text", "").startswith("votesim:")]


def write_logs(votesim: str, incident: Incident, directory: str) -> list[str]:
    """Runs the incident, and writes what each daemon logged. Raises ValueError."""
    logs: dict[str, list[str]] = {}
    for event in run_real(votesim, incident.text, directory):
        if event.get("event") == "log":
            logs.setdefault(f"{directory}/{event['node']}.log", []).append(event["text"] + "\n")
    for path, lines in logs.items():
        with open(path, "w", encoding="utf-8") as file:
            file.writelines(lines)
    return sorted(logs)


def judge(votesim: str, incident: Incident, directory: str) -> tuple[str, str]:
    """The verdict (named, missed or wrong), and the diagnosis in one line."""
    done = subprocess.run([votesim, "diagnose", "--format", "json", *write_logs(votesim, incident, directory)], capture_output=True, text=True, check=True)
    found = json.loads(done.stdout)["incidents"]
    two_nodes = "nodes: 2," in incident.text  # nothing shows which end of their link has failed
    is_named = any(one["cause"] in incident.causes and (incident.node in one["nodes"] or (two_nodes and one["cause"] == "network-outage")) for one in found)
    is_wrong = any(one["confidence"] == "certain" and one["cause"] not in incident.causes + incident.effects for one in found)
    return "wrong" if is_wrong else "named" if is_named else "missed", "; ".join(f"{one['cause']} {one['nodes']} ({one['confidence']})" for one in found)


def parse_options(usage: str | None, option: str, default: int) -> argparse.Namespace:
    """The command line, with one more numeric option. Builds votesim unless --votesim names one."""
    parser = argparse.ArgumentParser(description=usage, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("-n", type=int, default=20, metavar="N")
    parser.add_argument("--seed", type=int, default=1, metavar="N")
    parser.add_argument(option, type=int, default=default, metavar="N")
    parser.add_argument("--keep", metavar="DIR")
    parser.add_argument("--votesim", metavar="PATH")
    options = parser.parse_args()
    if min(options.n, getattr(options, option.lstrip("-"))) < 1:
        parser.error(f"-n and {option} must be at least 1")
    if not options.votesim:
        make("all")
        options.votesim = os.path.join(ROOT, "votesim")
    return options


def main() -> int:
    """Prints a line for each incident. Returns the exit status."""
    options = parse_options(__doc__, "-j", 2)
    rng, votesim, verdicts = random.Random(options.seed), options.votesim, []
    incidents = [draw(rng) for _ in range(options.n)]
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(options.j) as pool:
        try:
            for number, (verdict, found) in enumerate(pool.map(lambda i: judge(votesim, incidents[i], f"{options.keep or scratch}/{i}"), range(options.n))):
                print(f"{verdict:7}{number:3}  {incidents[number].kind} of node {incidents[number].node}: {found or 'nothing found'}", flush=True)
                verdicts.append(verdict)
        except ValueError as error:
            print(error, file=sys.stderr)
            return 2
    print(f"{verdicts.count('named')} of {options.n} named, {verdicts.count('wrong')} with a wrong cause stated as certain")
    return 0 if verdicts.count("named") >= NAMED_MIN * options.n and "wrong" not in verdicts else 1


if __name__ == "__main__":
    sys.exit(main())
