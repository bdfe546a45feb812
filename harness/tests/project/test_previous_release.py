"""The comparison with the previous release (harness/bench/compare/release.py)."""

import re

import pytest

from harness.bench.compare import release

pytestmark = pytest.mark.needs("the developers' tools")


def wrapper(tmp_path, script, name="faulty"):
    path = tmp_path / name
    path.write_text(f"#!/bin/sh\n{script}\n")
    path.chmod(0o755)
    return str(path)


def test_a_build_has_no_regression_against_itself(program, capsys):
    assert release.main(["-n", "10", "--previous", program, "--votesim", program]) == 0
    assert re.match(r"Comparing votesim \S+ with votesim \S+\n10 scenarios; the previous release finished 10", capsys.readouterr().out)


@pytest.mark.parametrize("script, count, message", [
    ("while :; do :; done", 1, "takes over 2 CPU seconds"),
    ("exit 3", 1, "exits with status 3"),
    ('sed -i "s/, expect: .*/}}/" "$6"; exec {program} "$@"', 5, "loses the failure of line"),
])
def test_each_kind_of_regression_is_reported_and_saved(program, tmp_path, capsys, script, count, message):
    faulty = wrapper(tmp_path, script.format(program=program))
    assert release.main(["-n", str(count), "--previous", program, "--votesim", faulty, "--write", str(tmp_path)]) == 1
    assert message in capsys.readouterr().out and list(tmp_path.glob("*/scenario.yaml"))


@pytest.mark.parametrize("previous_s, current_s, regression", [
    (1, 2, ""), (1, 3, "takes over 2 CPU seconds"), (2, 3, ""), (2, 5, "takes over 4 CPU seconds"), (4, 8, ""), (5, 3, "takes over 2 CPU seconds")])
def test_the_cpu_limit_follows_the_previous_release(program, tmp_path, previous_s, current_s, regression):
    """Each wrapper ends as if it had used up a limit that is too low for it, so the test does not depend on the host's speed."""
    previous, current = (wrapper(tmp_path, f'test "$(ulimit -t)" -ge {seconds} || kill -KILL $$\nexec {program} "$@"', name)
                         for name, seconds in (("previous", previous_s), ("current", current_s)))
    assert release.compare(1, previous, current).regression == regression


def test_a_previous_release_that_runs_nothing_is_no_pass(program, tmp_path):
    assert release.main(["-n", "2", "--previous", wrapper(tmp_path, "exit 2"), "--votesim", program]) == 2


@pytest.mark.parametrize("regression, left", [(f"{release.LOST} line 7", ""), ("hangs", "hangs"), ("", "loses no failure")])
def test_an_exception_excuses_only_a_lost_failure_and_must_be_used(regression, left):
    assert release.with_exception(release.Comparison(1, None, regression)).regression.partition(":")[0] == left
