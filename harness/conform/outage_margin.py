"""Measures how often real daemons change their membership during an outage that is shorter than the simulator's limit.

usage: python3 -m harness.conform.outage_margin [-n RUNS] [--seed N] [-j N] [--corosync PATH] [--votesim PATH]

Each run draws a cluster with knet, a cut or a pause, its start, and its length as a share of the limit. Any ring that lacks a node counts,
also one without a bystander. The report on a corosync.conf calls 80 % of its limits safe, so no run below that may have such a ring.
Exit status: 0; 1 if one has; 2 if a run could not be made.
"""

import argparse
import random
import sys
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from harness.conform.outages import Case, add_program_options, commands, limit_ms, rings_after_outage

SAFE_PERCENT = 80
BANDS = ((40, SAFE_PERCENT), (SAFE_PERCENT, 90), (90, 100))


class Sample(NamedTuple):
    """One outage."""
    case: Case
    idle_ms: int
    percent: int


def draw(chance: random.Random, band: tuple[int, int]) -> Sample:
    """An outage whose length is in the band."""
    case = Case(chance.choice(("cut", "cut", "pause")), chance.randint(2, 8), chance.choice((1000, 3000, 3000, 5000, 10000)),
                chance.choice(("", "", "token_coefficient: 0ms")))
    return Sample(case, 15000 + chance.randrange(2 * case.timeout_ms()), chance.randrange(*band))


def changes_membership(simulated: list[str], real: list[str], sample: Sample) -> bool:
    """Whether any real daemon installs a ring that lacks a node."""
    outage_ms = limit_ms(simulated, sample.case) * sample.percent // 100
    return any(len(members) < sample.case.nodes for _, members in rings_after_outage(real, sample.case, sample.idle_ms, outage_ms))


def main() -> int:
    """Prints a line for each band. Returns the exit status."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("-n", type=int, default=30, metavar="RUNS", help="in each of the three bands")
    parser.add_argument("--seed", type=int, default=1, metavar="N")
    add_program_options(parser)
    options = parser.parse_args()
    if options.n < 1:
        parser.error("-n must be at least 1")
    if not (programs := commands(options)):
        return 2
    simulated, real = programs
    chance, status = random.Random(options.seed), 0
    for band in BANDS:
        samples = [draw(chance, band) for _ in range(options.n)]
        try:
            with ThreadPoolExecutor(options.j) as pool:
                results = list(pool.map(lambda sample: changes_membership(simulated, real, sample), samples))
        except ValueError as error:
            print(error, file=sys.stderr)
            return 2
        changed = [sample for sample, has_changed in zip(samples, results) if has_changed]
        print(f"{band[0]} to {band[1]} % of the limit: the membership changed in {len(changed)} of {len(samples)} runs", flush=True)
        for sample in changed:
            print(f"  {sample.case.name()}, after {sample.idle_ms} ms, at {sample.percent} %")
        if changed and band[1] <= SAFE_PERCENT:
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main())
