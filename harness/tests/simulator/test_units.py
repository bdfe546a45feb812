"""The C tests (cmocka programs, NAME_test.c beside what they test): as built for users, with every sanitizer, and under
valgrind, which also sees reads of uninitialised memory. Some scenarios run under valgrind, too.
Where they are slow they try some of their cases only (core/testing_brief.h).
"""

import glob
import os
import subprocess

import pytest

from harness.conform.truth import to_scenario as truth_to_scenario
from harness.support import BUILD, ROOT, WITH_PROGRAMS, need, scenario_files

TESTS = sorted(os.path.relpath(path, ROOT)[:-2] for folder in ("core", "sim")
               for path in glob.glob(f"{ROOT}/{folder}/**/*_test.c", recursive=True))
VALGRIND = ["valgrind", "-q", "--error-exitcode=99", "--leak-check=full", "--errors-for-leak-kinds=all", "--track-fds=no"]
BRIEF = ["env", "TESTS_BRIEF=1"]
SLOW = ["explore_test", "interleave_test", "ring_test", "session_replay_test", "write_scenario_test"]
SLOW_UNDER_VALGRIND = ("session_replay_test", "sketch_test", "explore_test", "mistakes_test")  # beyond the budget of .ci/release
SLOW_WITH_SANITIZERS = ("/mistakes_test", "/session_replay_test")


def execute(command: list[str], timeout: float = 300, good: tuple[int, ...] = (0,)) -> None:
    """Run a program in the repo. Raises AssertionError with what it printed when its exit status is not a good one."""
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, errors="replace", timeout=timeout,
                          stdin=subprocess.DEVNULL)
    assert done.returncode in good, (done.stdout + done.stderr)[-6000:]


@pytest.mark.parametrize("test", TESTS)
def test_c(test):
    execute([*(BRIEF if os.path.basename(test) in SLOW else []), f"build/{test}"])


@pytest.mark.full("a large input")
@pytest.mark.parametrize("test", [test for test in TESTS if os.path.basename(test) in SLOW])
def test_c_with_all_cases(test):
    execute([f"build/{test}"])


@pytest.mark.builds("build-sanitized")
@pytest.mark.parametrize("test", [pytest.param(test, marks=[pytest.mark.full("time")] * test.endswith(SLOW_WITH_SANITIZERS)) for test in TESTS])
def test_c_with_sanitizers(test):
    execute([*BRIEF, f"build/fuzz/{test}"])


@pytest.mark.parametrize("test", [pytest.param(test, marks=(pytest.mark.full if test.endswith(SLOW_UNDER_VALGRIND) else pytest.mark.release)("valgrind"))
                                  for test in TESTS])
def test_c_under_valgrind(test):
    need("valgrind", "valgrind libc6-dbg")
    # valgrind reports the static allocations of libxml2's dependencies as leaks unless they are loaded at startup.
    preload = ["LD_PRELOAD=libxml2.so.2"] if test.startswith("sim/cib/") else []
    execute([*BRIEF, *preload, *VALGRIND, f"build/{test}"], timeout=600)


@pytest.mark.release("valgrind")
def test_scenarios_under_valgrind(program):
    """Some of the library, spread over its folders, and a recording: nothing leaks, nothing uninitialised is read."""
    need("valgrind", "valgrind libc6-dbg")
    recordings = truth_to_scenario.read(os.path.join(ROOT, "harness", "conform", "truth", "shown.jsonl"))
    recording = next(entry for entry in recordings if entry["case"]["name"] == "qdevice-2-nodes")
    truth_to_scenario.write(recording, os.path.join(BUILD, "valgrind"))
    files = scenario_files()
    simulated = [path for path in files if not path.startswith(WITH_PROGRAMS)]
    chosen = simulated[::max(1, len(simulated) // 8)] + ["build/valgrind/qdevice-2-nodes.yaml"]
    execute([*VALGRIND, program, "run", "--trace", "/dev/null", "--junit", "/dev/null", *chosen], timeout=600)
    # With a seed another order may come than a scenario expects.
    execute([*VALGRIND, program, "run", "--trace-all", "--trace", "/dev/null", "--seed", "5", *chosen], timeout=600, good=(0, 1))
    execute([*VALGRIND, program, "check", *files], timeout=600)
