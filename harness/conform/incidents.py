"""Injects random faults into real daemons in virtual time, and checks that `votesim diagnose` names them from the logs alone.

An incident is named if the diagnosis has the injected cause, and the node that it was injected into. A diagnosis is wrong if it states another
cause as certain.
"""

import itertools
import json
import random
import subprocess
from collections.abc import Iterator
from typing import Any, NamedTuple

from harness.conform.driver import Comparison, Context, Limit

UNNAMED_PERCENT_MAX = 10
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


def draw_incident(rng: random.Random) -> Incident:
    """A cluster with knet, and one fault."""
    kind, nodes, token_ms = rng.choice(KINDS), rng.choice((2, 3, 3, 4, 5)), rng.choice((1000, 3000, 3000, 5000))
    nodes = max(nodes, 3) if kind == "old-file" else nodes
    node, timeout_ms = rng.randint(1, nodes), token_ms + (nodes - 2) * 650
    steps, causes = fault_steps(kind, node, [other for other in range(1, nodes + 1) if other != node], token_ms, timeout_ms, rng)
    steps = ["start: all", f"wait: {rng.randint(5000, 15000)}ms", *steps, f"{{wait: {timeout_ms * 4}ms, after: 0s}}"]
    text = (f"scenario: {kind}\ncluster: {{nodes: {nodes}, links: {2 if kind in ('link', 'flaps') else 1}}}\n"
            f"totem: {{transport: knet, token: {token_ms}ms, config_version: 3}}\nsteps:\n" + "".join(f"  - {step}\n" for step in steps))
    return Incident(kind, node, text, causes, {"old-file": ("clean-stop",), "loss": ("network-outage",)}.get(kind, ()))


def run_real(context: Context, scenario: str, *options: str) -> list[dict[str, Any]]:
    """The trace of a scenario on real daemons, with what they logged. Raises ValueError."""
    path = context.directory / "incident.yaml"
    path.write_text(scenario, encoding="utf-8")
    command = [*context.real, "-q", *options, "--trace-all", "--trace", "-", str(path)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        raise ValueError(done.stderr)
    return [event for event in map(json.loads, done.stdout.splitlines()) if not event.get("text", "").startswith("votesim:")]


def write_logs(incident: Incident, context: Context) -> list[str]:
    """Runs the incident, and writes what each daemon logged. Raises ValueError."""
    logs: dict[str, list[str]] = {}
    for event in run_real(context, incident.text):
        if event.get("event") == "log":
            logs.setdefault(f"{context.directory}/{event['node']}.log", []).append(event["text"] + "\n")
    for path, lines in logs.items():
        with open(path, "w", encoding="utf-8") as file:
            file.writelines(lines)
    return sorted(logs)


def draw(seed: int, _votesim: str) -> Iterator[tuple[int, Incident]]:
    rng = random.Random(seed)
    return ((number, draw_incident(rng)) for number in itertools.count())


def check(case: tuple[int, Incident], context: Context) -> str:
    """The verdict: named, missed or wrong."""
    incident = case[1]
    done = subprocess.run([context.votesim, "diagnose", "--format", "json", *write_logs(incident, context)], capture_output=True, text=True, check=True)
    found = json.loads(done.stdout)["incidents"]
    two_nodes = "nodes: 2," in incident.text  # nothing shows which end of their link has failed
    is_named = any(one["cause"] in incident.causes and (incident.node in one["nodes"] or (two_nodes and one["cause"] == "network-outage")) for one in found)
    is_wrong = any(one["confidence"] == "certain" and one["cause"] not in incident.causes + incident.effects for one in found)
    verdict = "wrong" if is_wrong else "named" if is_named else "missed"
    context.note(verdict, "; ".join(f"{one['cause']} {one['nodes']} ({one['confidence']})" for one in found) or "nothing found", verdict == "named")
    return verdict


def summary(verdicts: list[str]) -> str:
    return f"{verdicts.count('named')} of {len(verdicts)} incidents are named; {verdicts.count('wrong')} get a wrong cause that is stated as certain."


def limits(verdicts: list[str]) -> list[Limit]:
    count = len(verdicts)
    return [Limit("wrong diagnoses", verdicts.count("wrong"), count),
            Limit("incidents that are not named", count - verdicts.count("named"), count, UNNAMED_PERCENT_MAX * count / 100)]


COMPARISON = Comparison(check, summary, limits, draw, name_of="{0[0]}, {0[1].kind} of node {0[1].node}".format, count=20, page="conformance.md")
