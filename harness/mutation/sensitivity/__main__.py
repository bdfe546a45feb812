"""Measures how many faulty builds of corosync a short search detects, with udpu and with knet alone."""

import argparse
import os
import shutil
import tempfile
from collections import Counter
from pathlib import Path

from harness.mutation.faulty_builds import Executable
from harness.mutation.sensitivity import FEATURES, Search, sample, summary
from harness.support import ROOT


def main() -> None:
    parser = argparse.ArgumentParser(prog="python3 -m harness.mutation.sensitivity", description=__doc__)
    parser.add_argument("--votesim", default=os.path.join(ROOT, "votesim"), help="the build of votesim to measure")
    parser.add_argument("--corosync", default=shutil.which("corosync", path=f"{os.environ['PATH']}:/usr/sbin"), help="its executable")
    parser.add_argument("--seed", type=int, default=1, help="selects the sample (default: 1)")
    parser.add_argument("--builds", type=int, default=120, help="the size of the sample (default: 120)")
    parser.add_argument("--runs", type=int, default=10, help="of the search, for each build (default: 10)")
    parser.add_argument("--only", choices=FEATURES, help="measure one kind of build")
    options = parser.parse_args()
    if not options.corosync or not os.path.isfile(options.corosync):
        parser.error("corosync is not installed: install it, or name its executable with --corosync")
    if options.builds < 1 or options.runs < 1:
        parser.error("--builds and --runs must be at least 1")
    executable = Executable(os.path.abspath(options.corosync))
    faults = sample(executable, options.seed, options.builds)
    for kind in [options.only] if options.only else FEATURES:
        outcomes: Counter[str] = Counter()
        with tempfile.TemporaryDirectory() as directory:
            search = Search(os.path.abspath(options.votesim), executable.path, kind, Path(directory), options.runs)
            build = os.path.join(directory, "corosync")
            for fault in faults:
                executable.write_inverted(build, fault.jump)
                outcome, finding = search.classify(build)
                outcomes[outcome] += 1
                print(kind, fault.source, fault.jump, outcome, finding, sep="\t", flush=True)
        print(summary(kind, outcomes))


if __name__ == "__main__":
    main()
