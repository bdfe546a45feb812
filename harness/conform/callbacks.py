"""Checks that real daemons send the callbacks that `--update` expects, on random joins, leaves, partitions, votes and reloads.

Each seed gives one scenario, with knet or udpu, and a tracker on each node. `run --update` fills in each step's expectations. A scenario is
  answered      if --update has left nothing out, and it then passes;
  racing        if real daemons, in virtual time, depart from the usual callbacks in the first step from which --update has left something out;
  contradicted  if they fail what --update has written with two of three seeds.
No exact list is right for a racing scenario, so only the other unanswered ones count against the limit.
--update refuses a run in which the drawn votes cause a split brain or a known defect. Such seeds are counted, and replaced by later ones.
"""

import json
import subprocess
from pathlib import Path
from typing import Any, NamedTuple

from harness.conform.driver import Comparison, Context, Limit
from harness.conform.generator.tracked_changes import draw_scenario
from harness.conform.links import LIMIT_S, write_scenario
from harness.support import is_failed_expectation

UNANSWERED_PERCENT_MAX = 15
# Without this, --update writes only what holds with every seed, and most exact lists would not be compared.
USUAL_ORDER = b"choices: {}\n"


class Result(NamedTuple):
    """Of one scenario."""
    has_passed: bool
    unanswered: str  # why
    is_racing: bool
    failures: list[str]  # one for each seed that fails on real daemons

    def is_contradicted(self) -> bool:
        """One failing seed is a rare order of events, which the expectations do not cover."""
        return len(self.failures) >= 2


def run(command: list[str], *arguments: str | Path) -> subprocess.CompletedProcess[str]:
    """Raises ValueError unless the scenario passes or fails."""
    done = subprocess.run(["timeout", str(LIMIT_S), *command, "-q", *arguments], capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        raise ValueError(f"{' '.join(map(str, done.args))}: exit status {done.returncode}: {done.stderr}")
    return done


def callbacks_in(trace: Path, step: int) -> dict[str, list[Any]]:
    """What each client received, as far as --update would expect it."""
    received: dict[str, list[Any]] = {}
    for event in map(json.loads, trace.read_text(encoding="utf-8").splitlines()):
        if "callback" in event and event["step"] == step:
            received.setdefault(event["client"], []).append([event.get(key) for key in ("callback", "members", "quorate", "expected_votes")])
    return received


def real_failure(command: list[str], path: Path, seed: int) -> list[str]:
    """The first failed expectation, if any. Violated rules are the subject of `swarm --real`."""
    results = path.with_suffix(".json")
    run(command, "--seed", str(seed), "--json", results, "--trace", path.with_name(f"real-{seed}.trace"), path)
    result, = json.loads(results.read_text(encoding="utf-8"))["runs"]
    if result["stuck"]:
        return [f"did not finish: {result['stuck']}"]
    return [f"step {verdict['step']}: expected {verdict['expected']}; got {verdict['came']}"
            for verdict in result["verdicts"] if is_failed_expectation(verdict)][:1]


def real_failures(command: list[str], path: Path) -> list[str]:
    """The third seed runs only if the first two disagree."""
    failures = real_failure(command, path, 1) + real_failure(command, path, 2)
    return failures + real_failure(command, path, 3) if len(failures) == 1 else failures


def shows_race(directory: Path, step: int) -> bool:
    """Compares the traces that the runs have left in the directory."""
    usual = callbacks_in(directory / "usual.trace", step)
    return any(callbacks_in(trace, step) != usual for trace in directory.glob("real-*.trace"))


def check(seed: int, context: Context) -> Result | None:
    """Runs one scenario on both backends. None: --update refuses it."""
    scenario = draw_scenario(seed)
    path = write_scenario(context.directory, {**scenario, "steps": [{**step, "expect": {}} for step in scenario["steps"]]}, "")
    blank = path.read_bytes() + USUAL_ORDER
    path.write_bytes(blank)
    notes = run(context.simulated, "--update", path).stderr.replace(str(path), "").splitlines()
    if path.read_bytes() == blank:
        return None
    path.write_bytes(path.read_bytes().replace(USUAL_ORDER, b""))
    updated = run(context.simulated, "--trace", path.with_name("usual.trace"), path)
    left_out = [note for note in notes if "left out" in note]
    reasons = [note.partition(" ")[2] for note in left_out] + ["it fails"] * updated.returncode
    failures = real_failures(context.real, path)
    # A note begins with its line in the blank file, which has one step on each line.
    steps = [int(note.split(":")[1]) - blank.splitlines().index(b"steps:") - 2 for note in left_out]
    has_passed = updated.returncode == 0
    result = Result(has_passed, "".join(reasons[:1]), has_passed and bool(steps) and shows_race(context.directory, min(steps)), failures)
    if result.failures:
        context.note("CONTRADICTED" if result.is_contradicted() else "one seed", result.failures[0])
    if result.unanswered:
        context.note("racing" if result.is_racing else "unanswered", result.unanswered, is_minor=True)
    return result


def summary(results: list[Result | None]) -> str:
    compared = list(filter(None, results))
    contradicted = [result for result in compared if result.is_contradicted()]
    return (f"- {len(compared)} scenarios were compared; `--update` refused {len(results) - len(compared)} more.\n"
            f"- {sum(not result.unanswered for result in compared)} pass with all their callbacks.\n"
            f"- In {sum(result.is_racing for result in compared)} of the others, real daemons showed the race for which callbacks were left out.\n"
            f"- {len(contradicted)} are contradicted by real daemons; {sum(result.has_passed for result in contradicted)} of them pass.\n"
            f"- {sum(len(result.failures) == 1 for result in compared)} more fail with one seed of three.")


def limits(results: list[Result | None]) -> list[Limit]:
    compared = list(filter(None, results))
    count = len(compared)
    unexplained = sum(bool(result.unanswered) and not result.is_racing for result in compared)
    return [Limit("contradicted scenarios", sum(result.is_contradicted() for result in compared), count),
            Limit("unanswered scenarios whose race was not seen", unexplained, count, UNANSWERED_PERCENT_MAX * count / 100)]


COMPARISON = Comparison(check, summary, limits, count=300, page="accuracy.md")
