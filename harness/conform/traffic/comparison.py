"""Runs clients with random bursts, sizes and pauses through faults, simulated and with --real.

Each run must end, and keep cpg's order, integrity and delivery.
"""

import json
import pathlib

from harness.conform.driver import Comparison, Context, Limit

from . import RunFailed, build_client, run
from .cases import make_case
from .guarantees import history, violations

BACKENDS = ["simulated", "real"]


def check_run(program: str, client: pathlib.Path, seed: int, backend: str, real: str = "--real") -> tuple[int, list[str]]:
    """The number of deliveries, and what is wrong. An odd seed also decides the simulator's races."""
    case = make_case(seed)
    try:
        output = run(program, client, case.scenario, *([real] if backend == "real" else ["--seed", str(seed)] * (seed % 2)))
    except RunFailed as error:
        return 0, [f"run: {error}"]
    return sum(len(history(*item).delivered) for item in output.items()), violations(output, case.survivors)


def check(seed: int, context: Context) -> dict[str, tuple[int, list[str]]]:
    client = build_client(context.directory)
    (context.directory / "scenario.yaml").write_text(json.dumps(make_case(seed).scenario, indent=1), encoding="utf-8")
    found = {backend: check_run(context.votesim, client, seed, backend, context.real[-1]) for backend in BACKENDS}
    for backend, (_, wrong) in found.items():
        if wrong:
            context.note("FAILED", "\n  ".join([backend, *wrong]))
    return found


def limits(results: list[dict[str, tuple[int, list[str]]]]) -> list[Limit]:
    return [Limit(f"failed runs ({backend})", sum(bool(found[backend][1]) for found in results), len(results)) for backend in BACKENDS]


def summary(results: list[dict[str, tuple[int, list[str]]]]) -> str:
    rows = (f"| {backend} | {limit.bad} of {limit.total} | {sum(found[backend][0] for found in results):,} |"
            for backend, limit in zip(BACKENDS, limits(results)))
    return "\n".join(["| backend | failed runs | deliveries checked |", "|---|---|---|", *rows])


COMPARISON = Comparison(check, summary, limits, count=200, seed=0, page="conformance.md")
