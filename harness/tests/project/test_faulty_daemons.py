"""The driver of `make sensitivity` accepts only the status and the id that a case expects. Scripts stand in for votesim."""

import json
from dataclasses import replace

import pytest

from harness.mutation import faulty_daemons
from harness.mutation.probe_case import RESULTS, Case, Driver

pytestmark = pytest.mark.needs("the developers' tools")
CRASH = "kill -SEGV $$"
LEAK = Case("leaks", lambda _: ["true"], status=1, id="leak")


def driver(directory, end, *verdicts):
    results = json.dumps({"runs": [{"verdicts": verdicts}]})
    script = directory / "votesim"
    script.write_text(f"#!/bin/sh\nulimit -c 0\necho '{results}' >{RESULTS}\n{end}\n")
    script.chmod(0o755)
    return Driver(script)


def breach(name):
    return {"kind": "breach", "id": name}


def unbuilt(case):
    return case and replace(case, build=LEAK.build, baseline=unbuilt(case.baseline))


@pytest.mark.parametrize("suite", faulty_daemons.SUITES)
def test_a_votesim_that_crashes_fails_every_case(tmp_path, suite):
    crashing, cases = driver(tmp_path, CRASH), list(faulty_daemons.SUITES[suite]())
    assert len({case.name for case in cases}) == len(cases) >= 30
    assert [case.name for case in cases if crashing.check(unbuilt(case))[0]] == []


@pytest.mark.parametrize("end, ids, is_right", [
    ("exit 1", ["leak:no-fault"], True), ("exit 1", ["leak", "crash:main"], True), ("exit 1", ["crash:main"], False), ("exit 1", ["leaky"], False),
    ("exit 1", [], False), (f"rm {RESULTS}; exit 1", [], False), *((end, ["leak"], False) for end in ("exit 0", "exit 2", "exit 3", CRASH)),
])
def test_a_defect_needs_its_status_and_its_id(tmp_path, end, ids, is_right):
    assert driver(tmp_path, end, *map(breach, ids)).check(LEAK)[0] == is_right


def test_an_exact_case_allows_no_other_rule(tmp_path):
    assert not driver(tmp_path, "exit 1", breach("leak"), breach("crash")).check(replace(LEAK, is_exact=True))[0]


@pytest.mark.parametrize("message, is_right", [("it never printed a line", True), ("no such file", False)])
def test_a_refusal_needs_its_reason(tmp_path, message, is_right):
    refusing = driver(tmp_path, "exit 2", {"kind": "mistake", "came": message})
    assert refusing.check(replace(LEAK, status=2, id="never printed"))[0] == is_right


def test_a_crash_is_not_repeated_without_the_shortcut(tmp_path):
    assert not driver(tmp_path, f'case "$*" in *" -x "*) {CRASH};; esac; exit 1', breach("leak")).check(replace(LEAK, shortcut=["-x"]))[0]


@pytest.mark.parametrize("end, count, passes", [("exit 0", 2, True), ("exit 0", 3, False), (CRASH, 1, False)])
def test_a_suite_may_miss_a_few_defects_but_never_crash(tmp_path, end, count, passes):
    assert faulty_daemons.run_suite(driver(tmp_path, end), "cluster_daemons", [LEAK] * count, False)[0] == passes
