"""Runs clients with random bursts, sizes and pauses through faults, simulated and with --real.

usage: python3 -m harness.conform.traffic [FIRST_SEED [LAST_SEED]]

Each run must end, and keep cpg's order, integrity and delivery. The scenario of a run that does not is printed.
"""

import collections
import json
import os
import pathlib
import sys
import tempfile

from harness.support import ROOT

from . import RunFailed, build_client, run
from .cases import make_case
from .guarantees import history, violations

SEEDS = 200
BACKENDS = ["simulated", "real"]


def check(program: str, client: pathlib.Path, seed: int, backend: str) -> tuple[int, list[str]]:
    """The number of deliveries, and what is wrong. An odd seed also decides the simulator's races."""
    case = make_case(seed)
    try:
        output = run(program, client, case.scenario, *(["--real"] if backend == "real" else ["--seed", str(seed)] * (seed % 2)))
    except RunFailed as error:
        return 0, [f"run: {error}"]
    return sum(len(history(*item).delivered) for item in output.items()), violations(output, case.survivors)


def main() -> int:
    """Returns 1 if any run is wrong."""
    seeds = range(int(sys.argv[1]), int(sys.argv[-1]) + 1) if len(sys.argv) > 1 else range(SEEDS)
    deliveries: collections.Counter[str] = collections.Counter()
    failures: collections.Counter[str] = collections.Counter()
    with tempfile.TemporaryDirectory() as directory:
        client = build_client(pathlib.Path(directory))
        for seed in seeds:
            for backend in BACKENDS:
                count, wrong = check(os.environ.get("VOTESIM", os.path.join(ROOT, "votesim")), client, seed, backend)
                deliveries[backend] += count
                failures[backend] += bool(wrong)
                if wrong:
                    print(f"seed {seed}, {backend}:", *wrong, json.dumps(make_case(seed).scenario), sep="\n  ", flush=True)
    for backend in BACKENDS:
        print(f"{backend}: {failures[backend]} of {len(seeds)} runs failed; {deliveries[backend]} deliveries checked")
    return int(failures.total() > 0)


if __name__ == "__main__":
    sys.exit(main())
