"""Probes each client with each habit. Fails if a habit hides a defect, or makes a sound client fail."""

import argparse
import fnmatch
import sys
import tempfile
from pathlib import Path

from harness.mutation.habits import DEFECTS, HABITS, SOUND, probe_pair
from harness.support import ROOT


def keeps_verdict(votesim: Path, client: str, habit: str) -> bool:
    """A defect that its own scenarios miss may still be found by the others."""
    rule, only = DEFECTS.get(client, (None, "*"))
    with tempfile.TemporaryDirectory() as directory:
        status, rules, _ = probe_pair(votesim, Path(directory), client, habit, only)
        if rule and rule not in rules:
            status, rules, _ = probe_pair(votesim, Path(directory), client, habit)
    is_correct = (status, rules) == ((1, {rule}) if rule else (0, set()))
    print("ok   " if is_correct else "WRONG", f"{client}+{habit}: status {status}", *sorted(rules), flush=True)
    return is_correct


def main() -> int:
    parser = argparse.ArgumentParser(prog="python3 -m harness.mutation.habits", description=__doc__)
    parser.add_argument("pairs", nargs="*", default=["*"], metavar="CLIENT+HABIT", help="only these pairs; * matches any text")
    parser.add_argument("--votesim", type=Path, default=Path(ROOT, "votesim"), help="the build of votesim to measure")
    arguments = parser.parse_args()
    pairs = [(client, habit) for client in (*DEFECTS, *SOUND) for habit in HABITS
             if any(fnmatch.fnmatch(f"{client}+{habit}", pattern) for pattern in arguments.pairs)]
    if not pairs:
        parser.error("no pair matches")
    results = {pair: keeps_verdict(arguments.votesim.resolve(), *pair) for pair in pairs}
    sound, found = ([result for (client, _), result in results.items() if client in group] for group in (SOUND, DEFECTS))
    print(f"{sum(found)} of {len(found)} defects found, {sound.count(False)} of {len(sound)} sound clients flagged")
    return 0 if all(results.values()) else 1


if __name__ == "__main__":
    sys.exit(main())
