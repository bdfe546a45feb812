"""What every test needs: where things are, how programs are built and run."""

import contextlib
import fcntl
import functools
import os
import re
import shutil
import subprocess
import warnings
from typing import NamedTuple

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
BUILD = os.environ.get("VOTESIM_BUILD", os.path.join(ROOT, "build"))  # `make coverage` tests its own
BACKEND_DRIVER = os.path.join(BUILD, "backend-driver")
# In the environment: everything is built, as in a test run.
BUILT = "VOTESIM_BUILT"
WITH_PROGRAMS = ("scenarios/programs/", "scenarios/pacemaker/", "scenarios/services/", "scenarios/stacks/")  # each run by tests of its own
LIBRARY_WITHOUT_PROGRAMS = ("--skip-tag", "programs", "scenarios/")  # arguments of `votesim run`
CLEAN = {"PATH": os.environ["PATH"], "LC_ALL": "C", "HOME": os.environ.get("HOME", "/")}


class MissingTool(UserWarning):
    """Something was not tested because Debian does not give what it needs here."""


@contextlib.contextmanager
def lock(name: str):
    """One process at a time: for what the workers of one test run share."""
    os.makedirs(BUILD, exist_ok=True)
    with open(os.path.join(BUILD, name + ".lock"), "w", encoding="utf-8") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield


def make(*targets: str, **variables: str) -> None:
    """Run make in the repo, for a tool that was started by hand; in a test run it does nothing. Raises AssertionError with make's words."""
    if os.environ.get(BUILT):
        return
    command = ["make", "--no-print-directory", f"-j{os.cpu_count()}", *(f"{key}={value}" for key, value in variables.items()), *targets]
    with lock("make"):
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, env={**os.environ, "MAKEFLAGS": ""})
    assert done.returncode == 0, f"{' '.join(command)}\n{done.stdout}\n{done.stderr}"


class Compiler(NamedTuple):
    command: list[str]
    gcov: str  # the command that reads its counters


@functools.cache
def compiler() -> Compiler:
    """The one that compiles votesim's own sources, which `cc` may be too old for."""
    family, version, *command = subprocess.check_output([f"{ROOT}/harness/make/compiler.sh", os.environ.get("CC", "")], text=True).split()
    command[0] = os.path.join(ROOT, command[0]) if "/" in command[0] else command[0]
    return Compiler(command, f"llvm-cov-{version} gcov" if family == "clang" else re.sub(r"g?cc(-\d+)?$", r"gcov\1", command[0]))


@functools.cache
def units() -> dict[str, str]:
    """The compilation unit of each C file that has one, as a path in the build directory without a suffix."""
    with open(os.path.join(BUILD, "units.mk"), encoding="utf-8") as file:
        return dict(line.strip().removeprefix("UNIT_").split(" := ") for line in file)


def object_of(source: str) -> str:
    """The object file that has the code of a C file."""
    return os.path.join(BUILD, units().get(source, source[:-2]) + ".o")


def set_nice(nice: int) -> None:
    """Of this thread and what it starts, where the machine allows it."""
    with contextlib.suppress(PermissionError):
        os.setpriority(os.PRIO_PROCESS, 0, nice)


# A scenario with names of nodes, and steps that happen twice.
NAMED = """\
scenario: named
cluster: {nodes: [db1, db2, db3]}
steps:
  - start: all
  - trackstart: {node: db1, client: app}
  - repeat: {times: 2, steps: [{crash: db3, expect: {members: {db1: [db1, db2, db3]}}}, {start: db3}]}
"""


def votesim(program: str | list, *arguments: str, timeout: float = 120, **options) -> subprocess.CompletedProcess:
    """Run `program` (a path, or a command to put before the arguments) in the repo, output as text.

    A path is called by its last part, as installed programs are: what it tells people to type has no path of this machine.
    """
    command = [os.path.basename(program)] if isinstance(program, str) else list(program)
    if isinstance(program, str):
        options = {"executable": program, **options}
    options = {"cwd": ROOT, "capture_output": True, "text": True, "timeout": timeout, "stdin": subprocess.DEVNULL, **options}
    return subprocess.run([*command, *arguments], **options)


def was_warning(verdict: dict) -> bool:
    """Is this verdict of the JSON results a warning or a hazard that has failed its run? Those have the kind `expectation`, too."""
    return verdict["kind"] == "expectation" and ("warning" in verdict or {"rule", "step"} <= verdict.keys())


def is_failed_expectation(verdict: dict) -> bool:
    """Is it the failure of something that the scenario itself expects?"""
    return verdict["kind"] == "expectation" and not was_warning(verdict)


def fails_apart_from_warnings(run: dict) -> bool:
    """For tools that draw random scenarios: has this run of the JSON results failed for more than a race or a hazard?"""
    return run["stuck"] is not None or any(each["kind"] == "breach" or is_failed_expectation(each) for each in run["verdicts"])


def scenario_files() -> list[str]:
    """Every scenario of the library, as paths from the root, sorted."""
    found = []
    for folder, _, names in os.walk(os.path.join(ROOT, "scenarios")):
        found += [os.path.relpath(os.path.join(folder, name), ROOT) for name in names if name.endswith((".yaml", ".yml"))]
    return sorted(found)


def missing(what: str, package: str) -> None:
    """Skip the test that calls this, loudly: the summary warns too."""
    import pytest
    warnings.warn(MissingTool(f"{what} is not installed: apt-get install {package}"))
    pytest.skip(f"{what} is not installed: apt-get install {package}")


def need(program: str, package: str) -> None:
    """Skip the test that calls this where the program is not there."""
    if not shutil.which(program):
        missing(program, package)


@functools.cache
def _npm_went_without(folder: str) -> str | None:
    """Why a folder has no packages; None when it has them. Asked once a process: a registry out of reach takes a while to say so."""
    with lock("npm"):
        done = subprocess.run(["harness/make/npm.sh", folder], cwd=ROOT, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return None if os.path.exists(f"{ROOT}/{folder}/node_modules/.made-from.json") else done.stderr.strip().removeprefix("npm: ")


def npm(folder: str) -> str:
    """The path of a folder whose packages harness/make/npm.sh has installed; skips the test where they are not to be had."""
    import pytest
    reason = _npm_went_without(folder)
    if reason:
        pytest.skip(reason)
    return os.path.join(ROOT, folder)


def in_real_time(why_unavailable: str | None):
    """Marks a test that waits for real daemons, and skips it where they cannot run."""
    import pytest
    return lambda test: pytest.mark.real_time(pytest.mark.skipif(why_unavailable is not None, reason=why_unavailable or "")(test))
