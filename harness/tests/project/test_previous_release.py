"""The comparison with the previous release (harness/bench/compare/release.py)."""

import subprocess

import pytest

from harness.bench.compare import release


def wrapper(tmp_path, script):
    path = tmp_path / "faulty"
    path.write_text(f"#!/bin/sh\n{script}\n")
    path.chmod(0o755)
    return str(path)


@pytest.mark.full("builds the previous release")
def test_no_scenario_hangs_is_slow_or_loses_a_failure(program):
    assert release.main(["--votesim", program]) == 0


def test_a_build_has_no_regression_against_itself(program, capsys):
    assert release.main(["-n", "10", "--previous", program, "--votesim", program]) == 0
    assert "finished 10" in capsys.readouterr().out


@pytest.mark.parametrize("script, count, message", [
    ("while :; do :; done", 1, "takes over 1 CPU seconds"),
    ("exit 3", 1, "exits with status 3"),
    ('sed -i "s/, expect: .*/}}/" "$6"; exec {program} "$@"', 5, "loses the failure of line"),
])
def test_each_kind_of_regression_is_reported_and_saved(program, tmp_path, capsys, monkeypatch, script, count, message):
    monkeypatch.setattr(release, "CPU_LIMIT_S", 1)
    faulty = wrapper(tmp_path, script.format(program=program))
    assert release.main(["-n", str(count), "--previous", program, "--votesim", faulty, "--write", str(tmp_path)]) == 1
    assert message in capsys.readouterr().out and list(tmp_path.glob("*/scenario.yaml"))


def test_a_previous_release_that_runs_nothing_is_no_pass(program, tmp_path):
    assert release.main(["-n", "2", "--previous", wrapper(tmp_path, "exit 2"), "--votesim", program]) == 2


def test_a_release_commit_is_compared_with_the_release_before(tmp_path):
    git = ["git", "-C", tmp_path, "-c", "user.name=test", "-c", "user.email=test@example.invalid"]
    subprocess.run([*git, "init", "-q"], check=True)
    for subject in ("release: 1.0.0", "release: 1.0.1", "release: add a check", "release: 1.1.0"):
        subprocess.run([*git, "commit", "-q", "--allow-empty", "-m", subject], check=True)
    assert release.previous_release(str(tmp_path)) == subprocess.check_output([*git, "rev-parse", "HEAD~2"], text=True).strip()
