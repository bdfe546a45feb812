"""Line and branch coverage of core/ and sim/, from the tests of `make test` and `make test-gate`.

usage: python3 -m harness.tools.coverage

Builds with gcc --coverage in build/coverage/, runs the C tests, the scenario library (plain, seeded, traced), and the
other tests with that build. Then gcovr writes build/coverage/html/index.html and
build/coverage/summary.txt, lcov the tracefile build/coverage/votesim.info. Exit status 1 below a threshold, or if a test fails. Assertions
are no branches: that one of them is never taken is their point. build/coverage/semantic has what the scenario library
covers of votequorum's behaviour, held against reports/coverage.minimum; build/coverage/index.html leads to both.
"""

import concurrent.futures
import glob
import json
import os
import shutil
import subprocess
import sys
import time

from harness.tools.coverage import ASSERTIONS
from harness.support import BUILD, BUILT, LIBRARY_WITHOUT_PROGRAMS, ROOT, make

FOLDER = os.path.join(BUILD, "coverage")
TRACEFILE = os.path.join(FOLDER, "votesim.info")
# Folder: at least so many per cent of lines, of branches (0: not asked).
THRESHOLDS = {"core": (98.0, 90.0), "sim": (92.0, 0.0)}
# Most of this code runs in the processes of virtual nodes, which write no counters. It is listed, but no threshold applies.
WITHOUT_COUNTERS = ("sim/machine/", "sim/programs/")
NOT_MEASURED = [r".*_test\.c", r".*/fake_.*", r".*/testing\.h", r".*/fuzz_.*", r".*/bench_.*"]
# The first two tiers, without the tests of the source tree and those that run or link another build.
PYTEST = ["-m", "not full and not builds and not without_gcov", "harness/tests",
          *(f"--ignore=harness/tests/{name}" for name in ("project", "simulator/test_units.py", "simulator/test_canary.py"))]
SMALL = ["clients", "errors", "features", "flags", "qdevice", "reload"]
# Tests that search large clusters, or run the library again, through lines that smaller ones run through, too.
NOT_AGAIN = " and ".join(f"not {word}" for word in ("thirty", "sixteen", "seven", "jobs_change_nothing", "threads_change_no_byte",
                                                    "test_statements_about", "faults_of_real_daemons", "a_broken_core",
                                                    "test_determinism", "a_long_or_threaded_session", "given_by_some_interleaving",
                                                    "give_their_verdicts_unless", "random_scenarios_agree"))
JOBS = os.cpu_count() or 1
SLOWEST_FIRST = ["swarm_test", "world_test", "explore_test"]


def commands(program: str) -> list[list[str]]:
    """Everything that leaves coverage data, the longest first, so that no processor waits for the last."""
    def rank(path: str) -> tuple[int, str]:
        name = os.path.basename(path)
        return (SLOWEST_FIRST.index(name) if name in SLOWEST_FIRST else len(SLOWEST_FIRST), path)

    tests = [[path] for path in sorted(glob.glob(f"{FOLDER}/**/*_test", recursive=True), key=rank)]
    # The whole library once, as it is run; the rest where clusters are small, so that 384 nodes are not traced at -O0.
    tests += [[program, "run", "-j", "2", "--junit", f"{FOLDER}/junit.xml", "--coverage", f"{FOLDER}/semantic", "--report", f"{FOLDER}/semantic",
               *LIBRARY_WITHOUT_PROGRAMS],
              [program, "run", "--seed", "1", "-q", *(f"scenarios/{name}" for name in SMALL)],
              [program, "run", "--trace-all", "--trace", "/dev/null", *(f"scenarios/{name}" for name in SMALL)],
              [program, "check", "scenarios/"], [program, "check", "--json", "scenarios/"],
              [program, "bench", "changes", "--nodes", "3", "--changes", "20"]]
    return tests


def environment(program: str) -> dict[str, str]:
    """What makes the tests use the measured build."""
    return {**os.environ, "VOTESIM": os.path.join(ROOT, program), "VOTESIM_BUILD": FOLDER, "VOTESIM_LIBRARY": f"{FOLDER}/lib/libvotesim.so.0",
            BUILT: "1", "TESTS_BRIEF": "1"}


def run(command: list[str], program: str) -> bool:
    """Whether the command passes."""
    begun = time.monotonic()
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, errors="replace", timeout=1800,
                          env=environment(program), stdin=subprocess.DEVNULL)
    if os.environ.get("V"):
        print(f"{time.monotonic() - begun:7.1f} s  {' '.join(command)}", file=sys.stderr)
    if done.returncode and "--seed" not in command:  # with a seed not all that is expected of the plain run comes
        print(f"exit status {done.returncode}: {' '.join(command)}\n{done.stderr[-500:] or done.stdout[-500:]}", file=sys.stderr)
        return False
    return True


def run_everything() -> bool:
    build = os.path.relpath(FOLDER, ROOT)
    make("test-programs")  # some tests name files of the default build
    make("test-programs", BUILD=build, OPT="-O0", CFLAGS="-g1 -w",
         LDFLAGS="--coverage", CPPFLAGS="--coverage -fprofile-update=atomic")  # runs have threads
    for path in glob.glob(f"{FOLDER}/**/*.gcda", recursive=True):
        os.unlink(path)
    program = f"{build}/votesim"
    with concurrent.futures.ThreadPoolExecutor(JOBS) as pool:  # gcov locks its files
        passed = list(pool.map(lambda command: run(command, program), commands(program)))
    with open(f"{FOLDER}/tests.log", "w", encoding="utf-8") as log:
        done = subprocess.run([sys.executable, "-m", "pytest", "-n", str(JOBS), "--dist", "loadgroup", "-k", NOT_AGAIN, *PYTEST],
                              cwd=ROOT, env=environment(program), stdin=subprocess.DEVNULL, stdout=log, stderr=log)
    if done.returncode:
        print(f"some tests fail with the measured build: {build}/tests.log", file=sys.stderr)
    return all(passed) and done.returncode == 0


def measure() -> list[dict]:
    """By file: {"filename", "line_covered", "line_total", "branch_covered", "branch_total"}."""
    summary = os.path.join(FOLDER, "summary.json")
    shutil.rmtree(f"{FOLDER}/html", ignore_errors=True)
    os.makedirs(f"{FOLDER}/html")
    excluded = [word for pattern in NOT_MEASURED for word in ("--exclude", pattern)]
    # The tests execute some lines more than 2^32 times, which gcovr would take for a corrupt counter.
    subprocess.run(["gcovr", "-j", str(JOBS), "--gcov-suspicious-hits-threshold", str(2 ** 48),
                    "--root", ROOT, "--filter", "core/", "--filter", "sim/", *excluded,
                    "--exclude-branches-by-pattern", ASSERTIONS, "--json-summary", summary, "--html-details", f"{FOLDER}/html/index.html",
                    "--object-directory", FOLDER, FOLDER], cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
    with open(summary, encoding="utf-8") as file:
        return json.load(file)["files"]


def trace() -> None:
    """The same as a tracefile, for genhtml and what else reads such files."""
    branches = ["--rc", "lcov_branch_coverage=1", "--rc", rf"lcov_excl_br_line={ASSERTIONS}"]
    whole = TRACEFILE + ".whole"
    subprocess.run(["lcov", "-q", *branches, "--capture", "--no-external", "--directory", FOLDER, "--base-directory", ROOT, "-o", whole],
                   cwd=ROOT, check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    subprocess.run(["lcov", "-q", *branches, "--remove", whole, "*_test.c", "*/fake_*", "*/testing.h", "*/fuzz_*", "*/bench_*", "-o", TRACEFILE],
                   cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
    os.unlink(whole)


def table(files: list[dict]) -> tuple[str, bool]:
    """Rows by file and by folder as text, and whether every threshold holds."""
    rows, good = [], True
    for folder, (least_lines, least_branches) in THRESHOLDS.items():
        inside = [file for file in files if file["filename"].startswith(folder + "/")]
        counted = [file for file in inside if not file["filename"].startswith(WITHOUT_COUNTERS)]
        totals = [(folder, inside)] + [(f"{folder} without virtual nodes", counted)] * (counted != inside)
        for file in inside + [{"filename": name, **{key: sum(file[key] for file in part) for key in
                                                    ("line_covered", "line_total", "branch_covered", "branch_total")}} for name, part in totals]:
            lines, branches = (100.0 * file[f"{kind}_covered"] / max(1, file[f"{kind}_total"]) for kind in ("line", "branch"))
            rows.append(f"{file['filename']:40} {lines:6.1f} % of {file['line_total']:5} lines  {branches:6.1f} % of {file['branch_total']:5} branches")
        missed = lines < least_lines or branches < least_branches
        rows.append(f"{'  required':40} {least_lines:6.1f} %                {least_branches:6.1f} %{'   MISSED' if missed else ''}")
        good = good and not missed
    return "\n".join(rows) + "\n", good


def semantic() -> bool:
    """What the scenario library covers; whether that is enough is told by votesim."""
    make("all")
    done = subprocess.run(["./votesim", "run", "-q", "-j", str(JOBS), "--coverage", f"{FOLDER}/semantic", "--report", f"{FOLDER}/semantic",
                           "--coverage-min", "reports/coverage.minimum", *LIBRARY_WITHOUT_PROGRAMS], cwd=ROOT, capture_output=True, text=True)
    print(done.stdout[done.stdout.find("coverage of "):], done.stderr, sep="", end="")
    return done.returncode == 0


INDEX = """<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><meta name="color-scheme" content="light dark">
<title>votesim: coverage</title><style>:root {{ color-scheme: light dark; }} body {{ font: 15px/1.45 system-ui, "DejaVu Sans", sans-serif; margin: 2rem; }}
th, td {{ text-align: left; padding: .2rem 1rem .2rem 0; }}</style></head><body><main><h1>Coverage</h1>
<ul><li><a href="html/index.html">Lines and branches</a>, file by file; <a href="summary.txt">as text</a>; <a href="votesim.info">for lcov</a></li>
<li><a href="semantic/coverage.html">Behaviour</a>: flags, events, features, rules, errors, checks; <a href="semantic/index.html">the runs</a>; <a href="semantic/coverage.json">as JSON</a></li></ul>
<table><thead><tr><th scope="col">metric</th><th scope="col">covered</th></tr></thead><tbody>
{rows}
</tbody></table></main></body></html>
"""


def index(files: list[dict]) -> None:
    """The page that leads to both kinds, with the shares of each."""
    with open(f"{FOLDER}/semantic/coverage.json", encoding="utf-8") as file:
        behaviour = json.load(file)
    rows = []
    for folder in THRESHOLDS:
        inside = [file for file in files if file["filename"].startswith(folder + "/")]
        for kind, words in (("line", "lines"), ("branch", "branches")):
            covered, total = (sum(file[f"{kind}_{what}"] for file in inside) for what in ("covered", "total"))
            rows.append((f"{words} of {folder}/", 1000 * covered // max(1, total)))
    rows += [(table["name"], table["permille"]) for table in behaviour["tables"]] + [("pairs", behaviour["pairs"]["permille"])]
    with open(f"{FOLDER}/index.html", "w", encoding="utf-8") as file:
        file.write(INDEX.format(rows="\n".join(f'<tr><th scope="row">{name}</th><td>{permille // 10}.{permille % 10} %</td></tr>' for name, permille in rows)))


def main() -> int:
    os.makedirs(FOLDER, exist_ok=True)
    passed = run_everything()
    files = measure()
    text, good = table(files)
    trace()
    with open(os.path.join(FOLDER, "summary.txt"), "w", encoding="utf-8") as file:
        file.write(text)
    print(text, end="")
    good = semantic() and good
    index(files)
    print("line and behaviour coverage: build/coverage/index.html; for lcov: build/coverage/votesim.info")
    return 0 if good and passed else 1


if __name__ == "__main__":
    sys.exit(main())
