"""Compares this build with the previous release, on random scenarios with several links, reloads, quorum devices and large timeouts.

usage: python3 -m harness.bench.compare.release [-n COUNT] [--seed FIRST] [--previous PROGRAM] [--votesim PROGRAM] [--write DIR] [-j N]

Each seed gives one scenario, which both programs run with --strict. It is a regression if this build
  hangs, or takes over 2 CPU seconds; the limit is 4 or 8 seconds if the previous release needs over 1 or 2 on this host;
  crashes, or refuses the scenario;
  loses a failure: an expectation or a rule that fails in the previous release, in its default run or in another outcome of a race,
  neither fails nor is `undecided` now. CORRECTED_SEEDS has the exceptions.
Both are optimized builds, unless --previous or --votesim names a program. harness/make/release.mk names the previous release.
--write DIR saves the scenarios with a regression.
Exit status: 0; 1 if there is a regression or an unused exception;
2 if the previous release cannot be built, or ran less than 90 % of the scenarios.
"""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple

from harness.bench.compare.revisions import RevisionError, build_revision, run
from harness.conform.generator.large_timeouts import draw_scenario
from harness.conform.links import write_scenario
from harness.support import ROOT, make

# The previous release gets the first limit that suffices, and this build twice as much. RLIMIT_CPU counts whole seconds.
CPU_LIMITS_S = (1, 2, 4)
WALL_LIMIT_S = 120  # for a hang that uses no CPU
COMPARED_PERCENT_MIN = 90
# The seeds whose failure in the previous release was wrong, and is listed as corrected in upgrade.md. A seed that loses no failure fails.
CORRECTED_SEEDS: set[int] = set()
OPTIMIZED = "build/release/votesim"
LOST = "loses the failure of"
SLOW = "takes over"


class Outcome(NamedTuple):
    """Of one program on one scenario."""
    error: str  # why it gave no verdicts
    failures: set[str]
    doubts: set[str]  # warnings that show no outcome in which it fails


class Comparison(NamedTuple):
    """Of one scenario."""
    seed: int
    previous: Outcome
    regression: str


def previous_program() -> str:
    """Builds the optimized votesim of the commit that release.mk names. Raises RevisionError."""
    commit, = re.findall(r"(?m)^PREVIOUS_RELEASE = (\w+)$", Path(ROOT, "harness/make/release.mk").read_text(encoding="utf-8"))
    return os.path.join(build_revision(commit, ("BUILD=build/release", "CONFIG=release", OPTIMIZED, f"{OPTIMIZED}-agent",
                                                "build/release/bench_session")), OPTIMIZED)


def versions(current: str, previous: str) -> str:
    """A sentence that names both programs."""
    new, old = (run(["prlimit", f"--cpu={CPU_LIMITS_S[0]}", program, "--version"], ROOT).stdout.strip() or program for program in (current, previous))
    return f"Comparing {new} with {old}"


def subject_of(verdict: dict[str, Any]) -> str:
    """The rule that a verdict is about, or else its line, which is one step."""
    other_outcome = re.search(r"Another outcome violates (\S+):", verdict["came"])  # 2.0.0 only warns of that
    rule = other_outcome[1] if other_outcome else verdict.get("rule")
    return f"rule {rule}" if rule else f"line {verdict['line']}"


def outcome_of(program: str, path: Path, cpu_limit_s: int) -> Outcome:
    """Runs a scenario within the limits."""
    results = path.with_name("results.json")
    results.unlink(missing_ok=True)
    command = ["prlimit", f"--cpu={cpu_limit_s}", program, "run", "-q", "--strict", "--json", str(results), str(path)]
    try:
        done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=WALL_LIMIT_S, check=False)
    except subprocess.TimeoutExpired:
        return Outcome("hangs", set(), set())
    if done.returncode == -9:
        return Outcome(f"{SLOW} {cpu_limit_s} CPU seconds", set(), set())
    if done.returncode not in (0, 1) or not results.exists():
        return Outcome(f"exits with status {done.returncode}: {done.stderr.strip()}", set(), set())
    result, = json.loads(results.read_text(encoding="utf-8"))["runs"]
    outcome = Outcome("", {"the end of the run"} if result["stuck"] else set(), set())
    for verdict in result["verdicts"]:
        if verdict["kind"] in ("breach", "expectation") and verdict.get("warning", "undecided") == "undecided":
            is_shown = "warning" not in verdict or "\nchoices: " in verdict["why"]
            (outcome.failures if is_shown else outcome.doubts).add(subject_of(verdict))
    return outcome


def previous_outcome(program: str, path: Path) -> tuple[Outcome, int]:
    """Also returns the CPU limit that sufficed. If none did, it is the lowest: an endless loop in the previous release excuses nothing."""
    for limit in CPU_LIMITS_S:
        outcome = outcome_of(program, path, limit)
        if not outcome.error.startswith(SLOW):
            return outcome, limit
    return outcome, CPU_LIMITS_S[0]


def compare(seed: int, previous: str, current: str) -> Comparison:
    """Runs one scenario with both programs."""
    scenario = draw_scenario(seed)
    with tempfile.TemporaryDirectory() as name:
        path = write_scenario(Path(name), scenario, "")
        old, limit = previous_outcome(previous, path)
        new = outcome_of(current, path, 2 * limit)
    lost = sorted(old.failures - new.failures - new.doubts)
    return Comparison(seed, old, new.error or (f"{LOST} {', '.join(lost)}" if lost else ""))


def with_exception(comparison: Comparison) -> Comparison:
    """For one of CORRECTED_SEEDS. Only a lost failure is excused."""
    if comparison.regression.startswith(LOST):
        return comparison._replace(regression="")
    return comparison._replace(regression=comparison.regression or "loses no failure: remove the seed from CORRECTED_SEEDS")


def summarize(comparisons: list[Comparison]) -> int:
    """Prints the totals. Returns the exit status."""
    compared = [each for each in comparisons if not each.previous.error]
    regressions = sum(bool(each.regression) for each in comparisons)
    print(f"{len(comparisons)} scenarios; the previous release finished {len(compared)}, "
          f"and failed {sum(bool(each.previous.failures) for each in compared)} of them; regressions: {regressions}")
    return 1 if regressions else 2 * (100 * len(compared) < COMPARED_PERCENT_MIN * len(comparisons))


def main(arguments: list[str]) -> int:
    """Builds, compares and reports. Returns the exit status."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter, usage=argparse.SUPPRESS)
    parser.add_argument("-n", type=int, default=2000)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("-j", type=int, default=os.cpu_count())
    for option in ("--previous", "--votesim", "--write"):
        parser.add_argument(option)
    options = parser.parse_args(arguments)
    if min(options.n, options.j) < 1:
        parser.error("-n and -j must be at least 1")
    try:
        previous = options.previous or previous_program()
    except RevisionError as error:
        print(f"compare: {error}", file=sys.stderr)
        return 2
    if not options.votesim:
        make("build-bench")
    current = options.votesim or os.path.join(ROOT, OPTIMIZED)
    print(versions(current, previous), flush=True)
    compare_seed = partial(compare, previous=previous, current=current)
    comparisons = []
    with ThreadPoolExecutor(options.j) as pool:
        for each in pool.map(compare_seed, range(options.seed, options.seed + options.n)):
            if each.seed in CORRECTED_SEEDS and not options.previous:
                each = with_exception(each)
            comparisons.append(each)
            if each.regression:
                print(f"seed {each.seed}: this build {each.regression}", flush=True)
            if each.regression and options.write:
                write_scenario(Path(options.write, str(each.seed)), draw_scenario(each.seed), "")
    return summarize(comparisons)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
