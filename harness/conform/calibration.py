"""Compares how often each kind of choice matters in the recordings of real clusters, and under --seed.

A recording shows another answer than the default only if that changed what a client saw. So both sides count such runs: the recordings that
`votesim explain` reproduces only with another answer, and the seeded runs of the same scenarios that differ from the default run.
Exit status 1 if a kind changes far more runs under seeds than on real daemons, unless it only orders messages.
"""

import argparse
import itertools
import os
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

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


def count(recording: dict, first_seed: int) -> dict[str, tuple[Counts, Counts]]:
    """For each kind, the counts of the recording and of seeded runs of its scenario; empty if they cannot be compared. Raises ValueError."""
    with tempfile.TemporaryDirectory() as directory:
        conversion = to_scenario.write(recording, directory)
        base = os.path.join(directory, conversion.name)
        trace = votesim(os.path.join(ROOT, "votesim"), "run", "-q", "--trace-all", "--trace", "-", base + ".yaml").stdout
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


def is_too_frequent(real: Counts, seeded: Counts) -> bool:
    """One more recording is assumed to show it, since a rare answer may be missing from a small sample."""
    return seeded.changed * real.runs > EXCESS_MAX * (real.changed + 1) * seeded.runs


def percent(part: int, whole: int) -> str:
    """A share, for the table."""
    return f"{100 * part / whole:.1f} %" if whole else "-"


def table(totals: dict[str, tuple[Counts, Counts]]) -> str:
    """One row for each kind that a recording asks."""
    rows = ["| kind | other answers in recordings | under seeds | recordings changed | seeded runs changed |", "|---|---|---|---|---|"]
    rows += [f"| `{kind}` | {real.others} of {real.asked} | {percent(seeded.others, seeded.asked)} | {real.changed} of {real.runs} "
             f"({percent(real.changed, real.runs)}) | {percent(seeded.changed, seeded.runs)} |" for kind, (real, seeded) in totals.items() if real.asked]
    return "\n".join(rows)


def write_page(path: str, text: str) -> None:
    """Replaces what stands between the page's two markers."""
    begin, end = "<!-- calibration -->", "<!-- /calibration -->"
    with open(path, encoding="utf-8") as file:
        page = file.read()
    with open(path, "w", encoding="utf-8") as file:
        file.write(f"{page[:page.index(begin)]}{begin}\n{text}\n{page[page.index(end):]}")


def main() -> int:
    """Prints the table. Returns the exit status."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("-k", default="", metavar="TEXT", help="only the recordings with this in their names")
    parser.add_argument("--page", metavar="PATH", help="also write the table into this page")
    options = parser.parse_args()
    make("votesim", TOOL)
    listed = status.listed()
    recordings = [recording for name, recording in status.recordings().items() if options.k in name and listed.get(name) in ("exact", "explained")]
    if not recordings:
        parser.error(f"no recording has '{options.k}' in its name")
    totals: dict[str, tuple[Counts, Counts]] = {}
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        compared = [counts for counts in pool.map(count, recordings, itertools.count(1, SEEDS)) if counts]
    if not compared:
        print("no recording could be compared", file=sys.stderr)
        return 2
    for counts in compared:
        for kind, (real, seeded) in counts.items():
            real_total, seeded_total = totals.get(kind, (Counts(), Counts()))
            totals[kind] = real_total.plus(real), seeded_total.plus(seeded)
    text = f"{table(totals)}\n\n{len(compared)} of {len(recordings)} recordings could be compared, each with {SEEDS} seeds."
    print(text)
    if options.page:
        write_page(options.page, text)
    too_frequent = [kind for kind, pair in totals.items() if kind not in MESSAGE_ORDERS and is_too_frequent(*pair)]
    if too_frequent:
        print(f"too frequent under seeds: {', '.join(too_frequent)}", file=sys.stderr)
    return 1 if too_frequent else 0


if __name__ == "__main__":
    sys.exit(main())
