"""`make coverage-core`: gcov's line and branch coverage of core/ for the user's own scenarios.

Only the core is compiled with counters. It is linked with the existing objects in a temporary directory, so each measurement starts from zero.
harness/make/coverage.mk passes the user's variables in the environment. The exit status is that of `votesim run`, or 2 if there is no report.
"""

import argparse
import concurrent.futures
import json
import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import tempfile

from harness.tools.coverage import ASSERTIONS
from harness.support import ROOT, compiler

JOBS = len(os.sched_getaffinity(0))


class UsageError(Exception):
    pass


def split_words(variable: str, text: str) -> list[str]:
    try:
        return shlex.split(text)
    except ValueError as error:
        raise UsageError(f"{variable}: {str(error).lower()} in {text}") from error


def find_path(path: str, caller: pathlib.Path) -> str | None:
    """A relative path is looked up where make was called, which `make -C` leaves, and then in the source tree."""
    path = os.path.expanduser(path)
    if (caller / path).exists():
        return f"./{path}" if path.startswith("-") else path
    return os.path.join(ROOT, path) if os.path.exists(os.path.join(ROOT, path)) else None


def scenario_paths(text: str, caller: pathlib.Path) -> list[str]:
    """One path, which may have spaces, or several that are quoted as in a shell."""
    if not text.strip():
        raise UsageError("name your scenarios: make coverage-core SCENARIOS=DIRECTORY")
    paths = []
    for word in [text] if find_path(text, caller) else split_words("SCENARIOS", text):
        path = find_path(word, caller)
        if path is None:
            raise UsageError(f"SCENARIOS: no such file or directory: {word if word == text else f'{word} (in {text})'}")
        paths.append(path)
    return paths


def build_program(arguments: argparse.Namespace, work: pathlib.Path) -> pathlib.Path:
    def compile_source(source: str) -> str:
        target = str(work / f"{pathlib.Path(source).stem}.o")
        # Atomic counters, because runs are spread over threads.
        subprocess.run([*compiler().command, "-std=c23", "-O0", "-fPIC", "--coverage", "-fprofile-update=atomic", "-c", "-o", target,
                        os.path.join(ROOT, source)], check=True)
        return target

    with concurrent.futures.ThreadPoolExecutor(JOBS) as pool:
        core = list(pool.map(compile_source, [path for path in arguments.inputs if path.endswith(".c")]))
    others = [path for path in arguments.inputs if not path.endswith(".c")]
    subprocess.run([*compiler().command, "--coverage", "-o", str(work / "votesim"), *core, *others, *shlex.split(arguments.libraries)], check=True)
    (work / "votesim-agent").symlink_to(os.path.abspath(arguments.agent))
    return work / "votesim"


def write_reports(work: pathlib.Path, output: pathlib.Path) -> str:
    """Returns the figures of the summary line."""
    subprocess.run(["gcovr", "--root", ROOT, "--filter", "core/", "--exclude-branches-by-pattern", ASSERTIONS, "--gcov-executable", compiler().gcov,
                    "--html-title", "votequorum core", f"--html-details={output / 'index.html'}", f"--xml={output / 'cobertura.xml'}",
                    f"--json-summary={work / 'summary.json'}", "--object-directory", str(work), str(work)],
                   cwd=ROOT, check=True, stdout=subprocess.DEVNULL)
    summary = json.loads((work / "summary.json").read_text(encoding="utf-8"))
    figures = []
    for label, key in (("lines", "line"), ("branches", "branch")):
        covered, total = summary[f"{key}_covered"], summary[f"{key}_total"]
        if not total:
            raise UsageError("gcov found no code: it must be of the same version as the compiler")
        permille = 1000 * covered // total
        figures.append(f"{label} {permille // 10}.{permille % 10} % ({covered} of {total})")
    return ", ".join(figures)


def measure(arguments: argparse.Namespace) -> int:
    caller = pathlib.Path(os.environ["CORE_COVERAGE_CALLER"])
    scenarios = scenario_paths(os.environ["CORE_COVERAGE_SCENARIOS"], caller)
    options = split_words("OPTIONS", os.environ["CORE_COVERAGE_OPTIONS"])
    output = caller / os.path.expanduser(os.environ["CORE_COVERAGE_OUTPUT"])
    if any(option.startswith("--real") for option in options):
        raise UsageError("--real runs corosync instead of the core, so there is nothing to measure")
    if not shutil.which("gcovr"):
        raise UsageError("gcovr is not installed: sudo apt-get install gcovr")
    output.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix="votesim-gcov-") as name:
        work = pathlib.Path(name)
        program = build_program(arguments, work)
        environment = {key: value for key, value in os.environ.items() if not key.startswith("GCOV_")}
        # The program is deleted afterwards, so the commands that it suggests name the ordinary one.
        status = subprocess.run([os.path.join(ROOT, "votesim"), "run", "-q", "-j", str(JOBS), *options, *scenarios], executable=program, cwd=caller,
                                env=environment, check=False).returncode
        figures = write_reports(work, output)
    print(f"core coverage: {figures}; reports: {output / 'index.html'}, cobertura.xml")
    return status if status >= 0 else 2


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--agent", required=True)
    parser.add_argument("--libraries", required=True)
    parser.add_argument("inputs", nargs="+", help="the core's sources, and the objects of everything else")
    try:
        return measure(parser.parse_args())
    except (UsageError, OSError) as error:
        print(f"coverage-core: {error}", file=sys.stderr)
    except subprocess.CalledProcessError as error:
        print(f"coverage-core: {error.cmd[0]} failed with exit status {error.returncode}", file=sys.stderr)
    return 2


if __name__ == "__main__":
    sys.exit(main())
