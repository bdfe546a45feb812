"""Probes each rule's defect in each grade and cluster. Fails if a worse one passes, or if the sound daemon fails."""

import argparse
import sys
import tempfile
from pathlib import Path

from harness.mutation.severity import CLUSTERS, RULES, Trial, build
from harness.support import ROOT


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("rules", nargs="*", default=list(RULES), metavar="RULE")
    parser.add_argument("--votesim", type=Path, default=Path(ROOT, "votesim"))
    parser.add_argument("--nodes", type=int, choices=list(CLUSTERS), action="append")
    arguments = parser.parse_args()
    controls, results = set(), []
    with tempfile.TemporaryDirectory() as directory:
        build(Path(directory))
        for rule in (RULES[name] for name in arguments.rules):
            for nodes in arguments.nodes or CLUSTERS:
                trial = Trial(arguments.votesim.resolve(), Path(directory), rule, nodes)
                errors = trial.errors()
                if (rule.options, nodes) not in controls and (alarm := trial.false_alarm()):
                    errors.append(f"the sound daemon fails: {alarm}")
                controls.add((rule.options, nodes))
                print("WRONG" if errors else "ok   ", f"{rule.name} on {nodes} nodes", *errors, sep="\n  " if errors else " ", flush=True)
                results.append(not errors)
    print(f"{sum(results)} of {len(results)} rules and clusters are right")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
