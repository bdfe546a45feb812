"""Mutation testing with a fixed list of bugs in the core and the simulated qnetd.

usage: python3 -m harness.mutation.mutants [-k NAME] [-j N] [--markdown FILE]

Each harness/mutation/mutants/NAME.patch describes its bug in the first line, and is a unified diff against core/ or sim/world/qnetd/. It is
applied to a copy in build/mutants/NAME/, compiled, and tested with the scenario library and the recordings that the unmodified
core reproduces exactly. If it survives those, the C tests of core/ run too. The exit status is 1 if a mutant survives, or if a
patch no longer applies and must be updated.
"""

import argparse
import concurrent.futures
import glob
import json
import os
import re
import shutil
import subprocess
import sys
from dataclasses import dataclass, field

from harness.conform.truth import to_scenario as truth
from harness.support import BUILD, LIBRARY_WITHOUT_PROGRAMS, ROOT, compiler, is_failed_expectation, make, object_of, units

PATCHES = os.path.join(ROOT, "harness", "mutation", "mutants")
FOLDER = os.path.join(BUILD, "mutants")
# Without names for a debugger, which most of the time of linking would go into.
FLAGS = ["-std=c23", "--embed-dir=.", "-D_GNU_SOURCE", "-O0", "-w", "-Wl,--strip-debug"]
TIMEOUT_S = 120


class DoesNotApply(RuntimeError):
    """The patch does not fit the core as it is, or what it makes does not compile."""


@dataclass
class Mutant:
    """A broken core and who killed it."""
    name: str
    says: str
    rules: list[str] = field(default_factory=list)        # ids of the judge's rules that broke
    expectations: list[str] = field(default_factory=list)  # scenarios whose expectations did not come
    recordings: list[str] = field(default_factory=list)   # recordings that differ
    tests: list[str] = field(default_factory=list)        # C tests that fail
    end: str = ""                                         # how the program ended, when by itself

    @property
    def killed(self) -> bool:
        return bool(self.rules or self.expectations or self.recordings or self.tests or self.end)


def names() -> list[str]:
    """All mutants."""
    return sorted(os.path.basename(path)[:-len(".patch")] for path in glob.glob(f"{PATCHES}/*.patch"))


def patched_files(name: str) -> list[str]:
    with open(os.path.join(PATCHES, name + ".patch"), encoding="utf-8") as file:
        return re.findall(r"^\+\+\+ b/(\S+)", file.read(), re.M)


def apply(name: str, parent: str | os.PathLike[str]) -> str:
    """Copies of the patch's files with the patch applied, in a folder that is returned. Raises DoesNotApply."""
    folder = os.path.join(parent, name)
    shutil.rmtree(folder, ignore_errors=True)
    for source in patched_files(name):
        if not source.endswith(".c") or not os.path.exists(os.path.join(ROOT, source)):
            raise DoesNotApply(f"{name}.patch does not apply: {source} is not a C file in the tree")
        os.makedirs(os.path.dirname(os.path.join(folder, source)), exist_ok=True)
        shutil.copy(os.path.join(ROOT, source), os.path.join(folder, source))
    patch = os.path.join(PATCHES, name + ".patch")
    done = subprocess.run(["patch", "-p1", "-s", "-F1", "--no-backup-if-mismatch", "-i", patch], cwd=folder, capture_output=True, text=True)
    if done.returncode:
        raise DoesNotApply(f"{name}.patch does not apply: {done.stdout}{done.stderr}")
    return folder


def build(name: str, parent: str | os.PathLike[str]) -> str:
    """Patch, compile and link the mutant; returns its folder, in which `votesim` is. Needs build/ made. Raises DoesNotApply.

    The folder is replaced, so tests that can run in parallel must not share `parent`.
    """
    folder = apply(name, parent)
    objects = []
    for source in patched_files(name):
        objects.append(os.path.join(folder, source[:-2] + ".o"))
        # Calls within a unit are bound when it is compiled, so all of it is replaced.
        whole = f"{BUILD}/{units()[source]}.c" if source in units() else os.path.join(folder, source)
        run_compiler(name, ["-iquote", os.path.dirname(source), "-I", folder, "-I", ROOT, "-c", "-o", objects[-1], whole])
    # Otherwise the linker reads the symbols of all that the library needs.
    run_compiler(name, ["-Wl,--allow-shlib-undefined", "-o", f"{folder}/votesim", *objects, f"{BUILD}/prelinked.so"])
    return folder


def build_test(name: str, folder: str, test: str) -> str:
    """Link the C test `test` (core/NAME_test) with the mutant in `folder`; returns the program's path."""
    objects = glob.glob(f"{folder}/core/*.o")
    program = os.path.join(folder, os.path.basename(test))
    run_compiler(name, ["-o", program, "-rdynamic", f"{BUILD}/harness/make/test_main.o", object_of(f"{test}.c"), *objects,
                        f"{BUILD}/libfakes.a", f"{BUILD}/libvotequorum_core.a", "-lcmocka"])
    return program


def run_compiler(name: str, arguments: list[str]) -> None:
    done = subprocess.run([*compiler().command, *FLAGS, *arguments], cwd=ROOT, capture_output=True, text=True)
    if done.returncode:
        raise DoesNotApply(f"{name} does not compile: {done.stderr[-2000:]}")


def run(command: list[str]) -> tuple[str, subprocess.CompletedProcess | None]:
    """How it ended ("" for status 0 or 1), and what it said."""
    try:
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, errors="replace", timeout=TIMEOUT_S, stdin=subprocess.DEVNULL)
    except subprocess.TimeoutExpired:
        return "hangs", None
    return {0: "", 1: ""}.get(done.returncode, f"exit status {done.returncode}"), done


def failures(results: str) -> set[tuple[str, str]]:
    """(scenario, rule or "expectation") of every failure in a file of JSON results; empty when there is none."""
    if not os.path.exists(results):
        return set()
    with open(results, encoding="utf-8") as file:
        runs = json.load(file)["runs"]
    found = {(title(run), verdict.get("rule", "expectation")) for run in runs for verdict in run["verdicts"]
             if verdict["kind"] == "breach" or is_failed_expectation(verdict)}
    return found | {(title(run), "rest") for run in runs if run["stuck"]}


def title(run: dict) -> str:
    """A run's name, as people read it."""
    return run["scenario"] + (f" [{run['variant']}]" if run["variant"] else "")


def blame(mutant: Mutant, failed: set[tuple[str, str]]) -> None:
    """Note which rules and whose expectations failed."""
    mutant.rules = sorted(set(mutant.rules) | {kind for _, kind in failed if kind != "expectation"})
    mutant.expectations = sorted(set(mutant.expectations) | {name for name, kind in failed if kind == "expectation"})


def judge_library(program: str, mutant: Mutant, results: str) -> None:
    """Run the scenario library; note what failed."""
    mutant.end, _ = run([program, "run", "-q", "--json", results, *LIBRARY_WITHOUT_PROGRAMS])
    blame(mutant, failures(results))


class Recordings:
    """Recordings as scenarios in one folder, and what their clients saw."""

    def __init__(self, only: set[str] | None = None):
        """All recordings that the scenario language can say, or those named."""
        self.folder = os.path.join(FOLDER, "recordings")
        shutil.rmtree(self.folder, ignore_errors=True)
        self.known = {}
        self.found = set()  # what the judge finds in the daemon's own behaviour is no mutant's fault
        for path in sorted(glob.glob(f"{ROOT}/harness/conform/truth/*.jsonl")):
            for recording in truth.read(path):
                name = recording["case"]["name"]
                if only is not None and name not in only:
                    continue
                try:
                    conversion = truth.write(recording, self.folder)
                except truth.ConversionError:
                    continue
                self.known[name] = (conversion, truth.from_recording(conversion, recording["events"]))

    def drop_what_is_refused(self, program: str) -> None:
        """Leave out those whose scenario votesim does not read."""
        for name in list(self.known):
            path = os.path.join(self.folder, name + ".yaml")
            if subprocess.run([program, "check", path], capture_output=True).returncode:
                del self.known[name]
                os.unlink(path)

    def judge(self, program: str, mutant: Mutant, results: str) -> None:
        """Run them all; note those that differ, and the rules that broke."""
        end, done = run([program, "run", "-q", "--trace", "-", "--json", results, self.folder])
        mutant.end = mutant.end or end
        blame(mutant, failures(results) - self.found)
        traces = {name: [] for name in self.known}
        for line in done.stdout.splitlines() if done else []:
            name = re.search(r',"scenario":"([^"]*)"', line)
            if name:
                traces[name.group(1)].append(line)
        mutant.recordings += [name for name, (conversion, recorded) in self.known.items()
                              if end or truth.differences(conversion, recorded, truth.from_trace(conversion, "\n".join(traces[name])))]


def examine(name: str, recordings: Recordings) -> Mutant:
    """Build one mutant and let everybody look at it."""
    with open(os.path.join(PATCHES, name + ".patch"), encoding="utf-8") as file:
        mutant = Mutant(name, file.readline().strip())
    folder = build(name, FOLDER)
    judge_library(f"{folder}/votesim", mutant, f"{folder}/results.json")
    recordings.judge(f"{folder}/votesim", mutant, f"{folder}/results-recordings.json")
    if not mutant.killed:
        for test in sorted(glob.glob(f"{ROOT}/core/*_test.c")):
            test = os.path.relpath(test, ROOT)[:-2]
            if subprocess.run([build_test(name, folder, test)], cwd=ROOT, capture_output=True, timeout=TIMEOUT_S).returncode:
                mutant.tests.append(test)
    return mutant


def healthy() -> tuple[Mutant, Recordings]:
    """The core as it is, judged the same way, and the recordings that it gives exactly."""
    mutant, of_recordings = Mutant("(unmodified)", ""), Mutant("", "")
    os.makedirs(f"{FOLDER}/healthy", exist_ok=True)
    program = os.path.join(ROOT, "votesim")
    judge_library(program, mutant, f"{FOLDER}/healthy/results.json")
    every = Recordings()
    every.drop_what_is_refused(program)
    results = f"{FOLDER}/healthy/results-recordings.json"
    every.judge(program, of_recordings, results)
    exact = Recordings(set(every.known) - set(of_recordings.recordings))
    exact.found = failures(results)
    return mutant, exact


def short(found: list[str], most: int = 4) -> str:
    """The first few, and how many more."""
    return ", ".join(found[:most]) + (f" and {len(found) - most} more" if len(found) > most else "")


def row(mutant: Mutant) -> str:
    """One line of the table."""
    by = [f"{kind} {short(found)}" for kind, found in (("rule", mutant.rules), ("expectation", mutant.expectations),
                                                       ("recording", mutant.recordings), ("C test", mutant.tests)) if found]
    return f"{mutant.name:44} {'; '.join(by + ([mutant.end] if mutant.end else [])) or 'SURVIVES: ' + mutant.says}"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("-k", "--only", default="")
    parser.add_argument("-j", "--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--markdown", help="also write the table to this file")
    options = parser.parse_args()
    make("test-programs")
    well, recordings = healthy()
    if well.killed:
        print(f"the unmodified core fails: {row(well)}", file=sys.stderr)
        return 1
    print(f"the unmodified core passes, and reproduces {len(recordings.known)} recordings exactly")
    chosen = [name for name in names() if options.only in name]
    examined, broken = [], []
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        for name, future in [(name, pool.submit(examine, name, recordings)) for name in chosen]:
            try:
                examined.append(future.result())
                print(row(examined[-1]), flush=True)
            except DoesNotApply as why:
                broken.append(name)
                print(f"{name:44} DOES NOT APPLY: {why}", flush=True)
    if options.markdown:
        with open(options.markdown, "w", encoding="utf-8") as file:
            file.write("| mutant | bug | rules | expectations | recordings | C tests |\n|---|---|---|---|---|---|\n")
            for mutant in examined:
                file.write(f"| {mutant.name} | {mutant.says} | {short(mutant.rules)} | {short(mutant.expectations)} | "
                           f"{short(mutant.recordings)} | {short(mutant.tests)} |\n")
    survivors = [mutant for mutant in examined if not mutant.killed]
    by_judge = sum(bool(mutant.rules) for mutant in examined)
    print(f"{len(examined)} mutants: {by_judge} killed by the checker's rules alone, {len(survivors)} survived")
    print(f"{len(examined) - len(survivors)} passed, {len(survivors) + len(broken)} failed")
    return 1 if survivors or broken or not examined else 0
