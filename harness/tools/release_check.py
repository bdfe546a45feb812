"""Runs everything that a release must pass, in one fresh clone of the last commit. `make release-check` calls it.

Each check runs even if an earlier one has failed. The exit status is 1 if one fails, and 2 if there are uncommitted changes.
"""

import os
import shutil
import subprocess
import sys
import time
from pathlib import Path

from harness.support import BUILD, ROOT

# The gate comes first, so that it meets a tree in which nothing is built.
CHECKS = {
    "gate": ["bash", ".ci/run"],
    "test-all": ["make", "test-all", "MARKS=full"],  # the gate has run the rest
    **{target: ["make", target] for target in ("coverage", "mutants", "mutants-real-core", "sensitivity")},
}
# Variables that would select another build, or fewer tests, than a fresh machine has.
OVERRIDES = ("MAKEFLAGS", "MFLAGS", "MAKEOVERRIDES", "MAKELEVEL", "PYTEST_", "VOTESIM", "TESTS_BRIEF", "MUTANTS")
LAST_LINES = 15


def git(tree: Path, *arguments: str) -> str:
    return subprocess.run(["git", "-C", tree, *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def passes(name: str, command: list[str], clone: Path) -> bool:
    log = clone.with_name(f"{name}.log")
    environment = {key: value for key, value in os.environ.items() if not key.startswith(OVERRIDES)}
    begin = time.monotonic()
    with log.open("wb") as file:
        status = subprocess.run(command, cwd=clone, env=environment, stdin=subprocess.DEVNULL, stdout=file, stderr=file).returncode
    print(f"{'FAILED' if status else 'passed'}  {name}  ({(time.monotonic() - begin) / 60:.0f} min)  {log}", flush=True)
    if status:
        print("".join(f"    {line}\n" for line in log.read_text(encoding="utf-8", errors="replace").splitlines()[-LAST_LINES:]), end="", flush=True)
    return status == 0


def check(tree: Path, directory: Path, checks: dict[str, list[str]]) -> int:
    if git(tree, "status", "--porcelain"):
        print("release-check: there are uncommitted changes, which it would not check: commit or stash them", file=sys.stderr)
        return 2
    clone = directory / "clone"
    shutil.rmtree(directory, ignore_errors=True)
    git(tree, "clone", "-q", ".", str(clone))
    commit = git(clone, "rev-parse", "--short=12", "HEAD")
    print(f"Checking {commit}", flush=True)
    failed = [name for name, command in checks.items() if not passes(name, command, clone)]
    print(f"{commit} must not be released; failed: {', '.join(failed)}" if failed else f"{commit} passed all checks")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(check(Path(ROOT), Path(BUILD, "release-check"), CHECKS))
