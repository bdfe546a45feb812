"""Runs everything that a release must pass, in one fresh clone of the last commit. `make release-check` calls it.

Each check runs even if an earlier one has failed. The gate and the check `pages` run for each commit. Any other check that has passed is
repeated only if its command, the tools, or a file that it may read has changed. test-all continues with the tests that have not passed.
To repeat all, delete build/release-check.
The exit status is 1 if a check fails, 2 if there are uncommitted changes, and 130 after an interruption.
"""

import os
import shutil
import subprocess
import sys
import time
from pathlib import Path
from typing import NamedTuple

from harness.support import ROOT
from harness.tools.check_records import NOT_READ_BY_MEASUREMENTS, PAGES, RECORDS, Record, duration, files_digest


class Check(NamedTuple):
    command: list[str]
    unread: tuple[str, ...] = ()  # the paths that it does not read; without any, it runs for each commit


# pytest builds only the configurations that these tests run.
PAGE_TESTS = f"""harness/setup.sh run test test-gate test-all
{sys.executable} -m pytest -n {os.cpu_count()} --dist loadgroup --fail-on-skip -m pages harness/tests"""
# In a command, this is the directory of the check's record.
RECORD = "@RECORD@"
# The gate comes first, so that it meets a tree in which nothing is built.
CHECKS = {
    "gate": Check(["env", "BASE=", "bash", ".ci/run"]),
    "pages": Check(["bash", "-ec", PAGE_TESTS]),
    # A pass in `make conform` counts, too.
    "links": Check([sys.executable, "-m", "harness.conform", "links", f"--records={RECORDS}"], NOT_READ_BY_MEASUREMENTS),
    # The gate has run the rest. A failing test writes attempt.failed at once.
    "test-all": Check(["make", "test-all", "MARKS=full and not pages", f"PASSED={RECORD}/attempt.tests"], PAGES),
    **{target: Check(["make", target], PAGES) for target in ("coverage", "mutants")},
    **{target: Check(["make", target], NOT_READ_BY_MEASUREMENTS) for target in ("mutants-real-core", "sensitivity")},
    # test-all has the seeds before 2001.
    "previous-release": Check([sys.executable, "-m", "harness.bench.compare.release", "--seed=2001"], NOT_READ_BY_MEASUREMENTS),
    "speed": Check(["make", "bench", "BENCH=previous_release"], NOT_READ_BY_MEASUREMENTS),
}
# Variables that would select another build, or fewer tests, than a fresh machine has.
OVERRIDES = ("MAKEFLAGS", "MFLAGS", "MAKEOVERRIDES", "MAKELEVEL", "PYTEST_", "VOTESIM", "TESTS_BRIEF", "MUTANTS")
LAST_LINES = 15


def git(tree: Path, *arguments: str) -> str:
    return subprocess.run(["git", "-C", tree, *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def passes(name: str, command: list[str], clone: Path, record: Record) -> bool:
    """Runs a check, unless it has passed. It is flaky if it has also failed on the commit on which it passed."""
    log, flaky, passed = record.directory / "log", record.directory / "attempt.failed", record.passed
    failed = record.directory / f"{clone.parent.name}.failed"
    command = [word.replace(RECORD, str(record.directory)) for word in command]
    if passed.exists():
        outcome, took = "passed", record.earlier()
    else:
        environment = {key: value for key, value in os.environ.items() if not key.startswith(OVERRIDES)}
        begin = time.monotonic()
        with log.open("wb") as file:
            status = subprocess.run(command, cwd=clone, env=environment, stdin=subprocess.DEVNULL, stdout=file, stderr=file).returncode
        seconds = time.monotonic() - begin
        outcome, took = "FAILED" if status else "passed", duration(seconds)
        if status:
            shutil.copy(log, failed)
        else:
            if failed.exists():
                failed.replace(flaky)
            record.add_pass(seconds)
    print(f"{outcome}  {name}  ({took})  {log}", flush=True)
    if not passed.exists():
        print("".join(f"    {line}\n" for line in log.read_text(encoding="utf-8", errors="replace").splitlines()[-LAST_LINES:]), end="", flush=True)
    elif flaky.exists():
        print(f"    it is flaky: an earlier attempt failed, see {flaky}", flush=True)
    return passed.exists()


def check(tree: Path, directory: Path, checks: dict[str, Check]) -> int:
    if git(tree, "status", "--porcelain"):
        print("release-check: there are uncommitted changes, which it would not check: commit or stash them", file=sys.stderr)
        return 2
    commit = git(tree, "rev-parse", "HEAD")[:12]
    clone = directory / commit / "clone"
    for other in set(directory.glob("*/clone")) - {clone}:  # a clone takes gigabytes
        shutil.rmtree(other.parent, ignore_errors=True)
    records = {name: Record(directory / RECORDS.name / name, [files_digest(tree, each.unread) if each.unread else commit, *each.command])
               for name, each in checks.items()}
    if not clone.exists() or not next(iter(records.values())).passed.exists():
        shutil.rmtree(clone, ignore_errors=True)
        git(tree, "clone", "-q", ".", str(clone))
    print(f"Checking {commit}", flush=True)
    try:
        failed = [name for name, each in checks.items() if not passes(name, each.command, clone, records[name])]
    except KeyboardInterrupt:
        print("release-check: interrupted; run it again to continue", file=sys.stderr)
        return 130
    print(f"{commit} must not be released; failed: {', '.join(failed)}" if failed else f"{commit} passed all checks")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(check(Path(ROOT), RECORDS.parent, CHECKS))
