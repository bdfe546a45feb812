"""Checks that real daemons send the callbacks that `--update` expects, on random joins, leaves, partitions, votes and reloads.

usage: python3 -m harness.conform.callbacks [-n COUNT] [--seed FIRST] [--write DIR] [-v] [-j N] [--corosync PATH] [--votesim PATH]

Each seed gives one scenario, with knet or udpu, and a tracker on each node. `run --update` fills in each step's expectations. A scenario is
  answered      if --update has left nothing out, and it then passes --strict;
  contradicted  if real daemons, in virtual time, fail what --update has written with two of three seeds.
--update refuses a run in which the drawn votes cause a split brain or a known defect. Such seeds are counted, and replaced by later ones.
--write DIR saves the contradicted scenarios. -v also lists the unanswered ones.
Exit status: 0; 1 if a scenario is contradicted, or fewer than 85 % are answered; 2 if a run could not be made.
"""

import argparse
import json
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import NamedTuple

from harness.conform.generator.tracked_changes import draw_scenario
from harness.conform.links import LIMIT_S, write_scenario
from harness.conform.outages import add_program_options, commands

ANSWERED_PERCENT_MIN = 85
# Without this, --update writes only what holds with every seed, and most exact lists would not be compared.
USUAL_ORDER = b"choices: {}\n"


class Result(NamedTuple):
    """Of one scenario."""
    seed: int
    is_strict_pass: bool
    unanswered: str  # why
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


def real_failure(command: list[str], path: Path, seed: int) -> list[str]:
    """The first failed expectation, if any. Violated rules are the subject of `swarm --real`."""
    results = path.with_suffix(".json")
    run(command, "--seed", str(seed), "--json", results, path)
    result, = json.loads(results.read_text(encoding="utf-8"))["runs"]
    if result["stuck"]:
        return [f"did not finish: {result['stuck']}"]
    return [f"step {verdict['step']}: expected {verdict['expected']}; got {verdict['came']}"
            for verdict in result["verdicts"] if verdict["kind"] == "expectation"][:1]


def real_failures(command: list[str], path: Path) -> list[str]:
    """The third seed runs only if the first two disagree."""
    failures = real_failure(command, path, 1) + real_failure(command, path, 2)
    return failures + real_failure(command, path, 3) if len(failures) == 1 else failures


def check(seed: int, programs: tuple[list[str], list[str]], saved: Path | None) -> Result | None:
    """Runs one scenario on both backends. None: --update refuses it."""
    scenario = draw_scenario(seed)
    with tempfile.TemporaryDirectory() as name:
        path = write_scenario(Path(name), {**scenario, "steps": [{**step, "expect": {}} for step in scenario["steps"]]}, "")
        blank = path.read_bytes() + USUAL_ORDER
        path.write_bytes(blank)
        notes = run(programs[0], "--update", path).stderr.replace(str(path), "").splitlines()
        if path.read_bytes() == blank:
            return None
        path.write_bytes(path.read_bytes().replace(USUAL_ORDER, b""))
        strict = run(programs[0], "--strict", path)
        reasons = [note.partition(" ")[2] for note in notes if "left out" in note] + ["it fails --strict"] * strict.returncode
        result = Result(seed, strict.returncode == 0, "".join(reasons[:1]), real_failures(programs[1], path))
        if saved and result.is_contradicted():
            saved.mkdir(parents=True, exist_ok=True)
            shutil.copy(path, saved / f"{seed}.yaml")
    return result


def report(result: Result, is_verbose: bool) -> None:
    """Prints the first failure on real daemons."""
    if result.failures:
        print(f"{'CONTRADICTED' if result.is_contradicted() else 'one seed':13}seed {result.seed}, {result.failures[0]}", flush=True)
    if is_verbose and result.unanswered:
        print(f"{'unanswered':13}seed {result.seed}, {result.unanswered}", flush=True)


def summarize(results: list[Result], refused: int = 0) -> int:
    """Prints the totals. Returns the exit status."""
    answered = sum(not result.unanswered for result in results)
    contradicted = [result for result in results if result.is_contradicted()]
    print(f"{len(results)} scenarios compared; --update has refused {refused} more\n"
          f"{answered} pass --strict with all their callbacks\n"
          f"{len(contradicted)} are contradicted by real daemons; {sum(result.is_strict_pass for result in contradicted)} of them pass --strict\n"
          f"{sum(len(result.failures) == 1 for result in results)} more fail with one seed of three")
    return int(bool(contradicted) or 100 * answered < ANSWERED_PERCENT_MIN * len(results))


def main() -> int:
    """Runs, compares and reports. Returns the exit status."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter, usage=argparse.SUPPRESS)
    parser.add_argument("-n", type=int, default=300)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--write", type=Path)
    parser.add_argument("-v", action="store_true")
    add_program_options(parser)
    options = parser.parse_args()
    if options.n < 1:
        parser.error("-n must be at least 1")
    if not (programs := commands(options)):
        return 2
    results: list[Result] = []
    drawn = 0
    with ThreadPoolExecutor(options.j) as pool:
        try:
            while missing := options.n - len(results):
                if drawn > 2 * options.n + 10:
                    raise ValueError("--update refuses most scenarios")
                seeds = range(options.seed + drawn, options.seed + drawn + missing)
                drawn += missing
                for result in filter(None, pool.map(partial(check, programs=programs, saved=options.write), seeds)):
                    report(result, options.v)
                    results.append(result)
        except ValueError as error:
            pool.shutdown(cancel_futures=True)
            print(error, file=sys.stderr)
            return 2
    return summarize(results, drawn - len(results))


if __name__ == "__main__":
    sys.exit(main())
