"""Probes each changed daemon against the baseline of the unchanged one. Fails if a defect passes, or a harmless change fails."""

import argparse
import sys
import tempfile
from pathlib import Path

from harness.mutation.daemon_changes import DAEMONS
from harness.support import ROOT


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("-k", default="", metavar="TEXT", help="only the changes with this text in DAEMON/CHANGE")
    parser.add_argument("--votesim", type=Path, default=Path(ROOT, "votesim"))
    arguments = parser.parse_args()
    votesim, results = arguments.votesim.resolve(), []
    for name, daemon in DAEMONS.items():
        if not (changes := [change for change in daemon.changes if arguments.k in f"{name}/{change}"]):
            continue
        with tempfile.TemporaryDirectory() as directory:
            daemon.write_baseline(votesim, Path(directory))
            for change in changes:
                wrong = daemon.wrong_verdict(votesim, Path(directory), change)
                print("WRONG" if wrong else "ok   ", "defect  " if change in daemon.defects else "harmless", f"{name}/{change}", wrong, flush=True)
                results.append(not wrong)
    print(f"{sum(results)} of {len(results)} verdicts are right")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
