"""Measures how many faulty builds of corosync a short search detects, with udpu and with knet alone."""

import argparse
import os
import shutil
import sys
import tempfile
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from itertools import repeat
from pathlib import Path

from harness.mutation.faulty_builds import Executable
from harness.mutation.sensitivity import CHECKED_SAMPLE, DETECTED, FEATURES, Search, sample, stored_addresses, summary
from harness.support import ROOT


def measure(kind: str, options: argparse.Namespace) -> tuple[bool, str]:
    """Whether the check passes, and the line that says so."""
    executable = Executable(os.path.abspath(options.corosync))
    outcomes: Counter[str] = Counter()
    stored = stored_addresses(kind) if options.check else set()
    with tempfile.TemporaryDirectory() as directory:
        search = Search(os.path.abspath(options.votesim), executable.path, kind, Path(directory), options.runs)
        build = os.path.join(directory, "corosync")
        for fault in sorted(sample(executable, options.seed, options.builds), key=lambda fault: fault.jump.address not in stored):
            executable.write_inverted(build, fault.jump)
            outcome, finding = search.classify(build)
            outcomes[outcome] += 1
            print(kind, fault.source, fault.jump, outcome, finding, sep="\t", flush=True)
            if options.check and outcomes[DETECTED] >= len(stored):
                return True, f"{kind}: the minimum of {len(stored)} is reached after {outcomes.total()} of {options.builds} builds"
    if options.check:
        return False, f"{summary(kind, outcomes)}; FAILED: the minimum is {len(stored)}"
    return True, summary(kind, outcomes)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python3 -m harness.mutation.sensitivity", description=__doc__)
    parser.add_argument("--votesim", default=os.path.join(ROOT, "votesim"), help="the build of votesim to measure")
    parser.add_argument("--corosync", default=shutil.which("corosync", path=f"{os.environ['PATH']}:/usr/sbin"), help="its executable")
    parser.add_argument("--seed", type=int, default=1, help="selects the sample (default: 1)")
    parser.add_argument("--builds", type=int, default=120, help="the size of the sample (default: 120)")
    parser.add_argument("--runs", type=int, default=10, help="of the search, for each build (default: 10)")
    parser.add_argument("--only", choices=FEATURES, help="measure one kind of build")
    parser.add_argument("--check", action="store_true", help="search the stored sample until its minimum is reached, and fail if it is not")
    options = parser.parse_args()
    if options.check:
        vars(options).update(CHECKED_SAMPLE)
    if not options.corosync or not os.path.isfile(options.corosync):
        parser.error("corosync is not installed: install it, or name its executable with --corosync")
    if options.builds < 1 or options.runs < 1:
        parser.error("--builds and --runs must be at least 1")
    kinds = [options.only] if options.only else list(FEATURES)
    with ProcessPoolExecutor(len(kinds)) as pool:
        results = list(pool.map(measure, kinds, repeat(options)))
    print(*(line for _, line in results), sep="\n")
    return 0 if all(passed for passed, _ in results) else 1


if __name__ == "__main__":
    sys.exit(main())
