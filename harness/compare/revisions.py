"""What a change changes: two revisions of votesim side by side, each built in a folder of its own.

usage: python3 -m harness.compare.revisions BASE [--of REV] [--times N] [--json FILE] [PART...]       (make compare BASE=REV)

BASE and REV are git revisions; without --of the working tree stands beside BASE. Each part is told as "the same", or line by line.
Where many documents differ in the same way, the difference is told once:

runs        the verdict and the trace's hash of every run of BASE's scenario library: plain, and with two seeds
findings    what votesim swarm finds with three seeds
explored    the table of what votesim explore finds in configurations that people use, without its times
recordings  which recordings of real clusters are given exactly, in another interleaving, or not
checked     what votesim check --json makes of BASE's library, and of a thousand corosync.conf files
pages       pages of votesim explore, as text and JSON, and the scenarios that it writes
formatted   the library after votesim fmt, its layout spoilt before
made        scenarios of votesim new
recorded    scenarios of votesim record
shrunk      scenarios of votesim shrink
reported    the library's results in each format of votesim run, and its warnings of votesim lint
mapped      corosync's map and its file, as programs on a node see them
mutants     which rules, expectations, recordings and tests catch each broken core (some minutes)
speed       medians of make bench, and their ratio: both revisions by turns, so that both meet the same machine

Exit status: 0 all the same (speed is told, never judged), 1 something is different, 2 a revision that is not there or does not build.
"""

import argparse
import collections
import difflib
import functools
import json
import os
import re
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable

from . import outputs as written
from harness.support import BUILD, ROOT

SEEDS = ["1", "2"]
SWARM_SEEDS = ["1", "2", "3"]
SWARM_RUNS = "20000"
BENCH_PARTS = ["changes", "queue", "start_up", "library", "random_runs", "engine"]
NAMES_TOLD = 3  # of documents that differ in the same way
TIME = re.compile(r"\| [\d.]+ s \|")


class NotThere(Exception):
    """A revision that git does not know, or that does not build."""


def run(command: list[str], folder: str) -> subprocess.CompletedProcess[str]:
    """Its output as text; the exit status is the caller's to judge."""
    return subprocess.run(command, cwd=folder, capture_output=True, text=True, errors="replace", stdin=subprocess.DEVNULL)


def votesim(tree: str, folder: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Called by its name alone, which stands in the commands that it tells people to type."""
    return subprocess.run(["votesim", *arguments], executable=f"{tree}/votesim", cwd=folder, capture_output=True, text=True, errors="replace",
                          stdin=subprocess.DEVNULL)


def tree_of(revision: str | None) -> str:
    """The folder in which a revision lies, built; the working tree for None. Raises NotThere."""
    folder = ROOT
    if revision is not None:
        known = run(["git", "rev-parse", "--verify", "--quiet", revision + "^{commit}"], ROOT)
        if known.returncode:
            raise NotThere(f"{revision}: git knows no such revision")
        folder = os.path.join(BUILD, "revisions", known.stdout.strip())
        if not os.path.isdir(folder):
            unpack(known.stdout.strip(), folder)
    made = run(["make", "--no-print-directory", f"-j{os.cpu_count()}", "all", "test-programs", "bench-programs"], folder)
    if made.returncode:
        raise NotThere(f"{revision or 'the working tree'} does not build: {made.stderr[-2000:]}")
    return folder


def unpack(commit: str, folder: str) -> None:
    """The files of a commit, whole or not at all."""
    os.makedirs(os.path.dirname(folder), exist_ok=True)
    with tempfile.TemporaryDirectory(dir=os.path.dirname(folder)) as new:
        with subprocess.Popen(["git", "archive", commit], cwd=ROOT, stdout=subprocess.PIPE) as archive:
            subprocess.run(["tar", "-x", "-C", new], stdin=archive.stdout, check=True)
        os.chmod(new, 0o755)
        os.rename(new, folder)
        os.mkdir(new)  # which the context takes away


# ---- the parts: what a tree says, as lines -----------------------------------------------

def runs(tree: str, base: str) -> list[str]:
    """Every run of the base's library."""
    lines = []
    for seed in ["", *SEEDS]:
        done = votesim(tree, base, "run", *(["--seed", seed] if seed else []), "scenarios")
        name = f"seed {seed}: " if seed else ""
        told = [line for line in done.stdout.splitlines() if re.match(r"\w+ +[0-9a-f]{32} ", line)]
        lines += [name + line for line in sorted(told, key=lambda line: line.split(None, 2)[2])]
        if done.returncode > 1:
            lines.append(f"{name}exit status {done.returncode}: {done.stderr[-2000:]}")
    return lines


def findings(tree: str, base: str) -> list[str]:
    """What random stories find, with the scenarios."""
    lines = []
    for seed in SWARM_SEEDS:
        done = votesim(tree, base, "swarm", "--runs", SWARM_RUNS, "--seed", seed, "-j", str(os.cpu_count()))
        lines += [f"--seed {seed}: {line}" for line in done.stdout.splitlines()]
    return lines


def explored(tree: str, base: str) -> list[str]:
    """The table of harness/compare/explored.py; how long each took is another every time."""
    return [TIME.sub("|", line) for line in run([sys.executable, "-m", "harness.compare.explored", f"{tree}/votesim"], ROOT).stdout.splitlines()]


def recordings(tree: str, _: str) -> list[str]:
    """What harness/truth/status.py says when nothing is listed yet."""
    module = "harness.truth.status" if os.path.exists(f"{tree}/harness/truth/status.py") else "harness.truth_status"  # up to da89496
    program = f"import {module} as s, sys; s.listed = dict; sys.argv = ['', '--seconds', '60']; sys.exit(s.main())"
    return sorted(run([sys.executable, "-c", program], tree).stdout.splitlines())


def mutants(tree: str, _: str) -> list[str]:
    """The table of harness/mutants/__init__.py, in the order of names."""
    with tempfile.TemporaryDirectory() as folder:
        done = run([sys.executable, "-m", "harness.mutants", "--markdown", f"{folder}/table"], tree)
        if not os.path.exists(f"{folder}/table"):
            return [f"exit status {done.returncode}: {done.stdout[-2000:]}{done.stderr[-2000:]}"]
        with open(f"{folder}/table", encoding="utf-8") as file:
            return sorted(file.read().splitlines())


def one_document(part: Callable[[str, str], list[str]]) -> Callable[[str, str], written.Documents]:
    """A part that is a single list of lines."""
    return lambda tree, base: {"": part(tree, base)}


PARTS: dict[str, Callable[[str, str], written.Documents]] = {
    **{part.__name__: one_document(part) for part in (runs, findings, explored, recordings)},
    **{name: functools.partial(written.documents, name) for name in written.PARTS},
    "mutants": one_document(mutants)}


# ---- telling ----------------------------------------------------------------------------

def unfolded(lines: list[str]) -> list[str]:
    """With each JSON object laid out, so that a difference is the line of a key, not of a whole document."""
    laid_out: list[str] = []
    for line in lines:
        laid_out += [part.rstrip(",") for part in json.dumps(json.loads(line), indent=0).splitlines()] if line.startswith('{"') else [line]
    return laid_out


def differences(was: list[str], now: list[str]) -> list[tuple[str, ...]]:
    """Lines that follow one another and differ, as diff marks them."""
    if was == now:
        return []
    found: list[list[str]] = []
    for line in list(difflib.unified_diff(unfolded(was), unfolded(now), lineterm="", n=0))[2:]:
        if line.startswith("@@"):
            found.append([])
        else:
            found[-1].append(line)
    return [tuple(lines) for lines in found] or [("(only blanks within JSON differ)",)]


def compared(was: written.Documents, now: written.Documents) -> list[str]:
    """What differs: each difference once, below the names of the documents that have it."""
    documents = collections.defaultdict(list)
    for name in {**was, **now}:
        for difference in dict.fromkeys(differences(was.get(name, []), now.get(name, []))):
            documents[difference].append(name)
    lines = []
    for difference, names in documents.items():
        more = f" and {len(names) - NAMES_TOLD} more" if len(names) > NAMES_TOLD else ""
        lines += [f"{', '.join(names[:NAMES_TOLD])}{more}:"] if names != [""] else []
        lines += difference
    return lines


def measured(tree: str) -> dict[str, float]:
    """One measurement of each row of the benchmark. A part that a revision does not have is left out."""
    with tempfile.NamedTemporaryFile("r", suffix=".json") as file:
        run([sys.executable, "-m", "harness.bench", "--times", "1", "--json", file.name, *BENCH_PARTS], tree)
        text = file.read()
    return {row["what"]: row["value"] for row in json.loads(text or "[]") if row["value"]}


def speed(base: str, tree: str, times: int) -> list[str]:
    """Medians side by side; the last column is what the second makes of the first."""
    both: dict[str, tuple[list[float], list[float]]] = {}
    for _ in range(times):
        for place, folder in enumerate((base, tree)):
            for what, value in measured(folder).items():
                both.setdefault(what, ([], []))[place].append(value)
    lines = []
    for what, (was, now) in both.items():
        if was and now:
            medians = statistics.median(was), statistics.median(now)
            lines.append(f"{what:44} {medians[0]:16,.4g} {medians[1]:16,.4g} {medians[1] / medians[0]:8.2f}")
    return lines


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("base", metavar="BASE")
    parser.add_argument("--of", metavar="REV")
    parser.add_argument("--times", type=int, default=5, help="measurements of each speed")
    parser.add_argument("--json", metavar="FILE", help="also write what differs here")
    parser.add_argument("parts", nargs="*", metavar="PART", help=f"only these, of {', '.join([*PARTS, 'speed'])}")
    options = parser.parse_intermixed_args()  # parts may stand after options
    wanted = options.parts or [*PARTS, "speed"]
    if unknown := [part for part in wanted if part not in PARTS and part != "speed"]:
        parser.error(f"no part named {unknown[0]}; they are {', '.join([*PARTS, 'speed'])}")
    try:
        base, tree = tree_of(options.base), tree_of(options.of)
    except NotThere as why:
        print(f"compare: {why}", file=sys.stderr)
        return 2
    differs: dict[str, list[str]] = {}
    for part in wanted:
        if part == "speed":
            continue
        was, now = PARTS[part](base, base), PARTS[part](tree, base)
        differs[part] = compared(was, now)
        count = sum(map(len, was.values()))
        print(f"{part}: " + (f"different, {len(differs[part])} lines" if differs[part] else f"the same, {count} lines"), flush=True)
        print("".join(f"  {line}\n" for line in differs[part]), end="", flush=True)
    if "speed" in wanted:
        print(f"speed, medians of {options.times}{'':22} {options.base[:12]:>16} {(options.of or 'working tree')[:12]:>16}    ratio")
        print("\n".join(speed(base, tree, options.times)))
    if options.json:
        with open(options.json, "w", encoding="utf-8") as file:
            json.dump(differs, file, indent=1)
    return 1 if any(differs.values()) else 0


if __name__ == "__main__":
    sys.exit(main())
