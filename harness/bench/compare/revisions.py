"""Compares the output and speed of two revisions of votesim, each built in its own directory.

usage: python3 -m harness.bench.compare.revisions BASE [--of REV] [--times N] [--json FILE] [PART...]       (make compare BASE=REV)

BASE and REV are git revisions; REV defaults to the working tree. Each part is reported as identical, or as a diff. A difference
that many documents share is printed once. The parts are:

runs        the verdict and trace hash of every run of BASE's scenario library, without a seed and with two seeds
findings    the findings of votesim swarm with three seeds
explored    the findings of votesim explore in common configurations, without the times
recordings  which recordings of real clusters are reproduced exactly, with another interleaving, or not at all
checked     the output of votesim check --json for BASE's library and a thousand corosync.conf files
pages       the reports of votesim explore, as text and JSON, and the scenarios that it writes
formatted   the output of votesim fmt for a badly formatted copy of the library
made        the scenarios written by votesim new
recorded    the scenarios written by votesim record
shrunk      the scenarios written by votesim shrink
reported    the library's results in each format of votesim run, and its warnings from votesim lint
mapped      cmap and corosync.conf, as seen by programs on a virtual node
mutants     which rules, expectations, recordings and tests kill each listed mutant (takes minutes)
speed       the medians of make bench and their ratio; the revisions alternate, so that both see the same host load

Exit status: 0 if all parts are identical (speed is only reported), 1 if any differs, 2 if a revision does not exist or does not build.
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

from . import outputs
from harness.support import BUILD, ROOT

SEEDS = ["1", "2"]
SWARM_SEEDS = ["1", "2", "3"]
SWARM_RUNS = "20000"
BENCH_PARTS = ["changes", "start_up", "library", "engine"]
NAMES_SHOWN = 3  # documents named per shared difference
TIME = re.compile(r"\t\d+\.\d+(?=\t)")


class RevisionError(Exception):
    """The revision is unknown to git, or does not build."""


def run(command: list[str], directory: str) -> subprocess.CompletedProcess[str]:
    """Runs a command and captures its output. The caller checks the exit status."""
    return subprocess.run(command, cwd=directory, capture_output=True, text=True, errors="replace", stdin=subprocess.DEVNULL)


def votesim(tree: str, directory: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Runs a build's votesim with argv[0] set to "votesim", because that name appears in the commands that it suggests."""
    return subprocess.run(["votesim", *arguments], executable=f"{tree}/votesim", cwd=directory, capture_output=True, text=True, errors="replace",
                          stdin=subprocess.DEVNULL)


def build_revision(revision: str | None, targets: tuple[str, ...] = ("all", "test-programs", "bench-programs")) -> str:
    """Builds a revision (None: the working tree) and returns its directory. Raises RevisionError."""
    directory = ROOT
    if revision is not None:
        parsed = run(["git", "rev-parse", "--verify", "--quiet", revision + "^{commit}"], ROOT)
        if parsed.returncode:
            raise RevisionError(f"{revision}: unknown git revision")
        directory = os.path.join(BUILD, "revisions", parsed.stdout.strip())
        if not os.path.isdir(directory):
            unpack(parsed.stdout.strip(), directory)
    build = run(["make", "--no-print-directory", f"-j{os.cpu_count()}", *targets], directory)
    if build.returncode:
        raise RevisionError(f"{revision or 'the working tree'} does not build: {build.stderr[-2000:]}")
    return directory


def unpack(commit: str, directory: str) -> None:
    """Extracts a commit into the directory atomically."""
    os.makedirs(os.path.dirname(directory), exist_ok=True)
    with tempfile.TemporaryDirectory(dir=os.path.dirname(directory)) as staging:
        with subprocess.Popen(["git", "archive", commit], cwd=ROOT, stdout=subprocess.PIPE) as archive:
            subprocess.run(["tar", "-x", "-C", staging], stdin=archive.stdout, check=True)
        os.chmod(staging, 0o755)
        os.rename(staging, directory)
        os.mkdir(staging)  # TemporaryDirectory expects to remove it


# ---- parts: each returns the output of one build as lines ----

def runs(tree: str, base: str) -> list[str]:
    """The verdict line of every run in the base revision's library."""
    lines = []
    for seed in ["", *SEEDS]:
        done = votesim(tree, base, "run", *(["--seed", seed] if seed else []), "--skip-tag", "programs", "--skip-tag", "stack", "scenarios")
        name = f"seed {seed}: " if seed else ""
        verdicts = [line for line in done.stdout.splitlines() if re.match(r"\w+ +[0-9a-f]{32} ", line)]
        lines += [name + line for line in sorted(verdicts, key=lambda line: line.split(None, 2)[2])]
        if done.returncode > 1:
            lines.append(f"{name}exit status {done.returncode}: {done.stderr[-2000:]}")
    return lines


def findings(tree: str, base: str) -> list[str]:
    """The findings of votesim swarm, with their scenarios."""
    lines = []
    for seed in SWARM_SEEDS:
        done = votesim(tree, base, "swarm", "--runs", SWARM_RUNS, "--seed", seed, "-j", str(os.cpu_count()))
        lines += [f"--seed {seed}: {line}" for line in done.stdout.splitlines()]
    return lines


def explored(tree: str, base: str) -> list[str]:
    """The table of harness/bench/compare/explored.py, without the times, which vary."""
    return [TIME.sub("", line) for line in run([sys.executable, "-m", "harness.bench.compare.explored", f"{tree}/votesim"], ROOT).stdout.splitlines()]


def recordings(tree: str, _: str) -> list[str]:
    """The output of harness/conform/truth/status.py with an empty status list, so that it prints every recording."""
    program = "import harness.conform.truth.status as s, sys; s.listed = dict; sys.argv = ['', '--seconds', '60']; sys.exit(s.main())"
    return sorted(run([sys.executable, "-c", program], tree).stdout.splitlines())


def mutants(tree: str, _: str) -> list[str]:
    """The table of harness/mutation/mutants/__init__.py, sorted by name."""
    with tempfile.TemporaryDirectory() as directory:
        done = run([sys.executable, "-m", "harness.mutation.mutants", "--markdown", f"{directory}/table"], tree)
        if not os.path.exists(f"{directory}/table"):
            return [f"exit status {done.returncode}: {done.stdout[-2000:]}{done.stderr[-2000:]}"]
        with open(f"{directory}/table", encoding="utf-8") as file:
            return sorted(file.read().splitlines())


def one_document(part: Callable[[str, str], list[str]]) -> Callable[[str, str], outputs.Documents]:
    """Wraps a part that returns a single list of lines."""
    return lambda tree, base: {"": part(tree, base)}


PARTS: dict[str, Callable[[str, str], outputs.Documents]] = {
    **{part.__name__: one_document(part) for part in (runs, findings, explored, recordings)},
    **{name: functools.partial(outputs.documents, name) for name in outputs.PARTS},
    "mutants": one_document(mutants)}


# ---- reporting ----

def expand_json(lines: list[str]) -> list[str]:
    """Puts each JSON key on its own line, so that a diff shows the key instead of the whole object."""
    expanded: list[str] = []
    for line in lines:
        expanded += [part.rstrip(",") for part in json.dumps(json.loads(line), indent=0).splitlines()] if line.startswith('{"') else [line]
    return expanded


def differences(old: list[str], new: list[str]) -> list[tuple[str, ...]]:
    """The hunks of a unified diff without context."""
    if old == new:
        return []
    found: list[list[str]] = []
    for line in list(difflib.unified_diff(expand_json(old), expand_json(new), lineterm="", n=0))[2:]:
        if line.startswith("@@"):
            found.append([])
        else:
            found[-1].append(line)
    return [tuple(lines) for lines in found] or [("(only JSON whitespace differs)",)]


def diff_documents(old: outputs.Documents, new: outputs.Documents) -> list[str]:
    """Lists each distinct hunk once, under the names of the documents that contain it."""
    documents = collections.defaultdict(list)
    for name in {**old, **new}:
        for difference in dict.fromkeys(differences(old.get(name, []), new.get(name, []))):
            documents[difference].append(name)
    lines = []
    for difference, names in documents.items():
        more = f" and {len(names) - NAMES_SHOWN} more" if len(names) > NAMES_SHOWN else ""
        lines += [f"{', '.join(names[:NAMES_SHOWN])}{more}:"] if names != [""] else []
        lines += difference
    return lines


def run_benchmarks(tree: str) -> dict[str, float]:
    """Measures each benchmark once. Benchmarks that the revision lacks are omitted."""
    with tempfile.NamedTemporaryFile("r", suffix=".json") as file:
        run([sys.executable, "-m", "harness.bench", "--times", "1", "--json", file.name, *BENCH_PARTS], tree)
        text = file.read()
    return {row["what"]: row["value"] for row in json.loads(text or "[]") if row["value"]}


def speed(base: str, tree: str, times: int) -> list[str]:
    """One line per benchmark: both medians, and the ratio of the second to the first."""
    samples: dict[str, tuple[list[float], list[float]]] = {}
    for _ in range(times):
        for side, directory in enumerate((base, tree)):
            for what, value in run_benchmarks(directory).items():
                samples.setdefault(what, ([], []))[side].append(value)
    lines = []
    for what, (old, new) in samples.items():
        if old and new:
            medians = statistics.median(old), statistics.median(new)
            lines.append(f"{what:44} {medians[0]:16,.4g} {medians[1]:16,.4g} {medians[1] / medians[0]:8.2f}")
    return lines


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("base", metavar="BASE")
    parser.add_argument("--of", metavar="REV")
    parser.add_argument("--times", type=int, default=5, help="number of measurements per benchmark")
    parser.add_argument("--json", metavar="FILE", help="also write the differences to this file")
    parser.add_argument("parts", nargs="*", metavar="PART", help=f"compare only these parts: {', '.join([*PARTS, 'speed'])}")
    options = parser.parse_intermixed_args()  # parts may follow options
    wanted = options.parts or [*PARTS, "speed"]
    if unknown := [part for part in wanted if part not in PARTS and part != "speed"]:
        parser.error(f"unknown part {unknown[0]}; choose from {', '.join([*PARTS, 'speed'])}")
    try:
        base, tree = build_revision(options.base), build_revision(options.of)
    except RevisionError as error:
        print(f"compare: {error}", file=sys.stderr)
        return 2
    diffs: dict[str, list[str]] = {}
    for part in wanted:
        if part == "speed":
            continue
        old, new = PARTS[part](base, base), PARTS[part](tree, base)
        diffs[part] = diff_documents(old, new)
        count = sum(map(len, old.values()))
        print(f"{part}: " + (f"different, {len(diffs[part])} lines" if diffs[part] else f"identical, {count} lines"), flush=True)
        print("".join(f"  {line}\n" for line in diffs[part]), end="", flush=True)
    if "speed" in wanted:
        print(f"speed, medians of {options.times}{'':22} {options.base[:12]:>16} {(options.of or 'working tree')[:12]:>16}    ratio")
        print("\n".join(speed(base, tree, options.times)))
    if options.json:
        with open(options.json, "w", encoding="utf-8") as file:
            json.dump(diffs, file, indent=1)
    return 1 if any(diffs.values()) else 0


if __name__ == "__main__":
    sys.exit(main())
