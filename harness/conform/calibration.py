"""Compares how often each kind of choice matters in the recordings of real clusters, and under --seed.

A recording shows another answer than the default only if that changed what a client saw. So both sides count such runs: the recordings that
`votesim explain` reproduces only with another answer, and the seeded runs of the same scenarios that differ from the default run.
It fails if a kind changes far more runs under seeds than on real daemons, unless it only orders messages.
A kind with so few recordings that no rate would fail is not calibrated.
"""

import os
import tempfile
from typing import NamedTuple

from harness.conform.driver import Comparison, Context, Limit
from harness.conform.truth import status, to_scenario
from harness.support import ROOT, make, votesim

TOOL = "build/sim/replay/explain/tool_choice_counts"
SEEDS = 10  # for each recording
EXCESS_MAX = 3  # times the rate of real daemons
MESSAGE_ORDERS = ("order", "turn", "token")  # varying these is what a seed is for


class Counts(NamedTuple):
    """Of one kind of choice."""
    asked: int = 0
    others: int = 0  # answers other than the default
    runs: int = 0  # that ask
    changed: int = 0  # runs in which clients see something else

    def plus(self, other: "Counts") -> "Counts":
        """The sum of each field."""
        return Counts(*(a + b for a, b in zip(self, other)))


def count(recording: dict, first_seed: int, program: str = f"{ROOT}/votesim") -> dict[str, tuple[Counts, Counts]]:
    """For each kind, the counts of the recording and of seeded runs of its scenario; empty if they cannot be compared. Raises ValueError."""
    with tempfile.TemporaryDirectory() as directory:
        conversion = to_scenario.write(recording, directory)
        base = os.path.join(directory, conversion.name)
        trace = votesim(program, "run", "-q", "--trace-all", "--trace", "-", base + ".yaml").stdout
        traced = to_scenario.from_trace(conversion, trace)
        if not any("callback" in line for line in traced):  # no daemon started
            return {}
        with open(base + ".default", "w", encoding="utf-8") as file:
            file.write(to_scenario.expected_lines(conversion, traced))
        is_exact = not to_scenario.differences(conversion, to_scenario.from_recording(conversion, recording["events"]), traced)
        real = base + (".default" if is_exact else ".expected")
        done = votesim([os.path.join(ROOT, TOOL)], base + ".yaml", real, base + ".default", str(first_seed), str(SEEDS))
    if done.returncode == 1:  # a probe connects while a quorum device holds the sync, which `explain` cannot compare
        return {}
    if done.returncode:
        raise ValueError(f"{conversion.name}: {done.stderr.strip()}")
    counts = {}
    for kind, *fields in map(str.split, done.stdout.splitlines()):
        asked, others, *seeded = map(int, fields)
        counts[kind] = Counts(asked, others, int(asked > 0), int(others > 0)), Counts(*seeded)
    return counts


def draw(seed: int, _votesim: str) -> list[tuple[dict, int]]:
    """Each recording that the simulator reproduces, and its first seed."""
    make(TOOL)
    listed = status.listed()
    recordings = [recording for name, recording in status.recordings().items() if listed.get(name) in ("exact", "explained")]
    return [(recording, seed + number * SEEDS) for number, recording in enumerate(recordings)]


def check(case: tuple[dict, int], context: Context) -> dict[str, tuple[Counts, Counts]]:
    return count(*case, context.votesim)


def totals_of(results: list[dict[str, tuple[Counts, Counts]]]) -> dict[str, tuple[Counts, Counts]]:
    totals: dict[str, tuple[Counts, Counts]] = {}
    for counts in results:
        for kind, (real, seeded) in counts.items():
            real_total, seeded_total = totals.get(kind, (Counts(), Counts()))
            totals[kind] = real_total.plus(real), seeded_total.plus(seeded)
    return totals


def is_calibrated(real: Counts, seeded: Counts) -> bool:
    return seeded.runs > 0 and real.runs > EXCESS_MAX * (real.changed + 1)


def limits(results: list[dict[str, tuple[Counts, Counts]]]) -> list[Limit]:
    """One more recording is assumed to show each kind, since a rare answer may be missing from a small sample."""
    return [Limit(f"seeded runs that `{kind}` changes", seeded.changed, seeded.runs, EXCESS_MAX * (real.changed + 1) * seeded.runs // real.runs)
            for kind, (real, seeded) in totals_of(results).items() if kind not in MESSAGE_ORDERS and is_calibrated(real, seeded)]


def percent(part: int, whole: int) -> str:
    """A share, for the table."""
    return f"{100 * part / whole:.1f} %" if whole else "-"


def summary(results: list[dict[str, tuple[Counts, Counts]]]) -> str:
    """One row for each kind that a recording or a seeded run asks."""
    rows = ["| kind | other answers in recordings | under seeds | recordings changed | seeded runs changed | calibrated |", "|---|---|---|---|---|---|"]
    rows += [f"| `{kind}` | {real.others} of {real.asked} | {percent(seeded.others, seeded.asked)} | {real.changed} of {real.runs} "
             f"({percent(real.changed, real.runs)}) | {percent(seeded.changed, seeded.runs)} | "
             f"{'no limit' if kind in MESSAGE_ORDERS else 'yes' if is_calibrated(real, seeded) else '**no**'} |"
             for kind, (real, seeded) in totals_of(results).items() if real.asked or seeded.asked]
    return "\n".join([*rows, "", f"{sum(map(bool, results))} of {len(results)} recordings could be compared, each with {SEEDS} seeds."])


COMPARISON = Comparison(check, summary, limits, draw, name_of=lambda case: case[0]["case"]["name"], page="conformance.md")
