"""Checks each statement of `votesim diagnose` about excerpts of real daemons' logs against what happened.

Each run injects up to three faults. Its logs are then cut as people paste them: some hosts only, without the beginning or the end, filtered with
grep, or truncated by a pager. claims.py checks the diagnosis of each excerpt.
"""

import itertools
import json
import random
import re
import subprocess
import sys
from collections.abc import Iterator
from typing import Any

from harness.conform.claims import COROSYNC, Checks, Fault, History, Line, false_claims
from harness.conform.driver import Comparison, Context, Limit
from harness.conform.incidents import KINDS, fault_steps, run_real

EXCERPTS = 50  # of each run
FILTERS = ("TOTEM", "KNET", "QUORUM", "TOTEM|QUORUM", "TOTEM|KNET", "TOTEM|MAIN", "^(?!.KNET)", "membership", "link:",
           "is down", "(?i)token", "(?i)fail|left|down")
PAGER_WIDTHS = (80, 100, 120)


def run_faults(context: Context, rng: random.Random) -> History:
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
    trace = run_real(context, f"scenario: excerpts\ncluster: {{nodes: {size}, links: {links}}}\n"
                     f"totem: {{transport: knet, token: {token_ms}ms, config_version: 3}}\nsteps:\n" + "".join(f"  - {step}\n" for step in steps))
    times = {event["step"]: event["t"] / 1e9 for event in trace if event.get("event") == "step_begin"}
    return History(size, token_ms, timeout_ms / 1000,
                   [Fault(kind, node, causes, times[first], times[last] if last else float("inf")) for kind, node, causes, first, last in faults],
                   [Line(event["t"] / 1e9, event["node"], event["text"][event["text"].find("["):].rstrip()) for event in trace if event.get("event") == "log"])


def cut(history: History, rng: random.Random, filters: tuple[str, ...]) -> list[Line]:
    """Some of the lines. A cut falls near a fault, and need not be the same for all hosts."""
    def near_a_fault() -> float:
        return rng.choice(history.faults).begin + history.timeout * rng.uniform(-1, 8)

    def period() -> list[float]:
        starts = (0, history.faults[0].begin - 10)
        return sorted((near_a_fault() if rng.random() < 0.4 else rng.choice(starts), near_a_fault() if rng.random() < 0.4 else float("inf")))

    nodes = rng.sample(range(1, history.size + 1), rng.choice((1, 1, 2, history.size)))
    pattern, common = rng.choice(filters) if rng.random() < 0.5 else "", period() if rng.random() < 0.6 else None
    periods = {node: common or period() for node in nodes}
    return [line for node, (begin, end) in periods.items() for line in history.lines
            if line.node == node and begin <= line.time <= end and re.search(pattern, line.text)]


def clock(line: Line) -> str:
    """Its time of day, with nine decimals."""
    return f"{int(line.time // 3600):02}:{int(line.time % 3600 // 60):02}:{line.time % 60:012.9f}"


def paste(lines: list[Line], rng: random.Random) -> str:
    """As the journal shows them."""
    digits, width = rng.choice((8, 8, 12)), rng.choice(PAGER_WIDTHS) if rng.random() < 0.1 else sys.maxsize
    texts = (f"Jan 01 {clock(line)[:digits]} n{line.node} corosync[900]:   {line.text}" for line in lines)
    return "".join(f"{text[:width - 1]}>\n" if len(text) > width else f"{text}\n" for text in texts)


def diagnose(votesim: str, text: str) -> dict[str, Any]:
    """The diagnosis of a paste. Raises ValueError."""
    done = subprocess.run([votesim, "diagnose", "--format", "json", "-"], input=text, capture_output=True, text=True, check=False)
    if "contains no messages about a cluster" in done.stderr:
        return {"incidents": [], "timeline": [], "remarks": [done.stderr]}
    if done.returncode:
        raise ValueError(f"exit status {done.returncode}: {done.stderr}")
    return dict(json.loads(done.stdout))


def check_excerpt(context: Context, checks: Checks, history: History, excerpt: tuple[list[Line], str], number: int) -> bool:
    """Is the diagnosis of these lines, pasted as this text, true? If not, notes why and saves the text."""
    lines, text = excerpt
    try:
        errors = false_claims(checks, history, lines, diagnose(context.votesim, text))
    except ValueError as error:
        errors = [str(error)]
    for one in dict.fromkeys(errors):
        context.note("FALSE", f"{number}.log: {one}")
        (context.directory / f"{number}.log").write_text(text, encoding="utf-8")
    return not errors


def draw(seed: int, _votesim: str) -> Iterator[str]:
    """The seed of each run."""
    return (f"{seed} {run}" for run in itertools.count())


def check(seed: str, context: Context) -> int:
    """The number of excerpts with a false or unchecked statement."""
    rng = random.Random(seed)
    history = run_faults(context, rng)
    excerpts = (cut(history, rng, FILTERS) for _ in range(EXCERPTS))
    return sum(not check_excerpt(context, COROSYNC, history, (lines, paste(lines, rng)), number) for number, lines in enumerate(excerpts))


def summary(failed: list[int]) -> str:
    return f"{sum(failed)} of {EXCERPTS * len(failed)} excerpts get a false or unchecked statement."


def limits(failed: list[int]) -> list[Limit]:
    return [Limit("excerpts with a false or unchecked statement", sum(failed), EXCERPTS * len(failed))]


COMPARISON = Comparison(check, summary, limits, draw, count=20, page="conformance.md")
