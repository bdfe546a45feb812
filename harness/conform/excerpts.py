"""Checks each statement of `votesim diagnose` about excerpts of real daemons' logs against what happened.

usage: python3 -m harness.conform.excerpts [-n RUNS] [--excerpts N] [--seed N] [--keep DIR] [--votesim PATH]

Each run injects up to three faults. Its logs are then cut as people paste them: some hosts only, without the beginning or the end, filtered with
grep, or truncated by a pager. claims.py checks the diagnosis of each excerpt. --keep DIR saves the scenarios, and the excerpts that failed.
Exit status: 0; 1 if a statement is false or has no check; 2 if a run could not be made.
"""

import json
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path

from harness.conform.claims import Fault, History, Line, false_claims
from harness.conform.incidents import KINDS, fault_steps, parse_options, run_real

FILTERS = ("TOTEM", "KNET", "QUORUM", "TOTEM|QUORUM", "TOTEM|KNET", "TOTEM|MAIN", "^(?!.KNET)", "membership", "link:",
           "is down", "(?i)token", "(?i)fail|left|down")
PAGER_WIDTHS = (80, 100, 120)


def run_faults(votesim: str, rng: random.Random, directory: str) -> History:
    """A cluster with knet, and faults one after another. A node that is down may stay so, and the last fault may last."""
    size, token_ms = rng.choice((2, 3, 3, 4, 5)), rng.choice((1000, 3000, 3000, 5000))
    timeout_ms, running = token_ms + (size - 2) * 650, list(range(1, size + 1))
    kinds = [kind if kind != "old-file" or size > 2 else "stop" for kind in rng.choices(KINDS, k=rng.randint(1, 3))]
    links = 2 if {"link", "flaps"} & set(kinds) else rng.choice((1, 1, 2))
    steps, faults = ["start: all", "wait: 150s"], []
    for number, kind in enumerate(kinds, 1):
        if len(running) < (3 if kind == "old-file" else 2):
            continue
        node = rng.choice(running)
        own, causes = fault_steps(kind, node, [other for other in running if other != node], token_ms, timeout_ms, rng)
        lasts = kind != "old-file" and rng.random() < 0.3 and (kind in ("crash", "kill", "stop") or number == len(kinds))
        if lasts or kind == "old-file":
            running.remove(node)
        faults.append((kind, node, causes, len(steps), None if lasts else len(steps) + len(own) - 1))
        steps += [*own[:-1 if lasts else None], f"{{wait: {timeout_ms * rng.choice((5, 20, 200))}ms, after: 0s}}"]
    trace = run_real(votesim, f"scenario: excerpts\ncluster: {{nodes: {size}, links: {links}}}\n"
                     f"totem: {{transport: knet, token: {token_ms}ms, config_version: 3}}\nsteps:\n" + "".join(f"  - {step}\n" for step in steps), directory)
    times = {event["step"]: event["t"] / 1e9 for event in trace if event.get("event") == "step_begin"}
    return History(size, token_ms, timeout_ms / 1000,
                   [Fault(kind, node, causes, times[first], times[last] if last else float("inf")) for kind, node, causes, first, last in faults],
                   [Line(event["t"] / 1e9, event["node"], event["text"][event["text"].find("["):].rstrip()) for event in trace if event.get("event") == "log"])


def cut(history: History, rng: random.Random) -> list[Line]:
    """Some of the lines. A cut falls near a fault, and need not be the same for all hosts."""
    def near_a_fault() -> float:
        return rng.choice(history.faults).begin + history.timeout * rng.uniform(-1, 8)

    def period() -> list[float]:
        return sorted((near_a_fault() if rng.random() < 0.4 else rng.choice((0, 140)), near_a_fault() if rng.random() < 0.4 else float("inf")))

    nodes = rng.sample(range(1, history.size + 1), rng.choice((1, 1, 2, history.size)))
    pattern, common = rng.choice(FILTERS) if rng.random() < 0.5 else "", period() if rng.random() < 0.6 else None
    periods = {node: common or period() for node in nodes}
    return [line for node, (begin, end) in periods.items() for line in history.lines
            if line.node == node and begin <= line.time <= end and re.search(pattern, line.text)]


def paste(lines: list[Line], rng: random.Random) -> str:
    """As the journal shows them."""
    digits, width = rng.choice((8, 8, 12)), rng.choice(PAGER_WIDTHS) if rng.random() < 0.1 else sys.maxsize
    clocks = (f"{int(line.time // 3600):02}:{int(line.time % 3600 // 60):02}:{line.time % 60:012.9f}" for line in lines)
    texts = (f"Jan 01 {clock[:digits]} n{line.node} corosync[900]:   {line.text}" for clock, line in zip(clocks, lines))
    return "".join(f"{text[:width - 1]}>\n" if len(text) > width else f"{text}\n" for text in texts)


def check_excerpt(votesim: str, history: History, rng: random.Random, path: Path) -> list[str]:
    """What is wrong with the diagnosis of one excerpt, which is then saved."""
    lines = cut(history, rng)
    text = paste(lines, rng)
    done = subprocess.run([votesim, "diagnose", "--format", "json", "-"], input=text, capture_output=True, text=True, check=False)
    if "contains no messages about a cluster" in done.stderr:
        return []
    errors = [f"exit status {done.returncode}: {done.stderr}"] if done.returncode else false_claims(history, lines, json.loads(done.stdout))
    if errors:
        path.write_text(text, encoding="utf-8")
    return errors


def main() -> int:
    """Prints each false statement. Returns the exit status."""
    options, failed = parse_options(__doc__, "--excerpts", 50), 0
    with tempfile.TemporaryDirectory() as scratch:
        for run in range(options.n):
            rng, directory = random.Random(f"{options.seed} {run}"), f"{options.keep or scratch}/{run}"
            try:
                history = run_faults(options.votesim, rng, directory)
            except ValueError as error:
                print(error, file=sys.stderr)
                return 2
            for number in range(options.excerpts):
                errors = check_excerpt(options.votesim, history, rng, Path(f"{directory}/{number}.log"))
                failed += bool(errors)
                for text in errors:
                    print(f"{run}/{number}.log: {text}", flush=True)
    print(f"{failed} of {options.n * options.excerpts} excerpts with a false or unchecked statement")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
