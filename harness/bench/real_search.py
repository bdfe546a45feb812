"""`votesim swarm --real` on the installed corosync: its cost beside the previous release, and what it reports on a sound build."""

import json
import tempfile
from collections import Counter
from collections.abc import Iterator

from harness.bench import release_ratio
from harness.mutation.sensitivity import known_ids

FIRST_SEED = 9701
RUNS = 100


def search(program: str, seed: int) -> tuple[float, Counter[str]]:
    """The CPU seconds, and the number of runs by finding. Raises CalledProcessError, ValueError."""
    accept_all, defects = known_ids(program)
    command = [program, "swarm", "--real", "--runs", str(RUNS), "--seed", str(seed), "--format", "json", *accept_all]
    with tempfile.TemporaryDirectory() as directory:
        seconds = release_ratio.cpu_seconds(["sh", "-c", '"$@" > report.json; [ $? -le 1 ]', "sh", *command], directory)
        with open(f"{directory}/report.json", encoding="utf-8") as file:
            findings = json.load(file)["findings"]
    runs: Counter[str] = Counter()
    for finding in findings:
        name = finding.get("id") or "unfinished"
        runs[name if name in defects else f"NOT A KNOWN DEFECT: {name} (--seed {seed} --run {finding['run']})"] += finding["runs"]
    return seconds, runs


def figures(program: str, searches: int) -> Iterator[tuple[str, str, str, list[str], float]]:
    """What, measured, target, command, value."""
    released = release_ratio.baseline_program()
    seconds = released_seconds = 0.0
    found: Counter[str] = Counter()
    for seed in range(FIRST_SEED, FIRST_SEED + searches):
        taken, runs = search(program, seed)
        seconds += taken
        found += runs
        released_seconds += search(released, seed)[0]
    command, rate = [program, "swarm", "--real"], 60 * RUNS * searches / seconds
    ratio = f", {released_seconds / seconds:.2f} times the previous release's"
    yield "real daemons: runs per CPU minute", f"{rate:.0f}{ratio}", "", command, rate
    for name, count in found.most_common():
        yield name, f"in {count} of {RUNS * searches:,} runs", "", command, count
