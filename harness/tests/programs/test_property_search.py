"""swarm finds the classic defects of small HA programs, and nothing in their corrected versions."""

import json
import shutil
import subprocess
from pathlib import Path

import pytest

from harness.support import ROOT, votesim

from .machine_runs import command, write_scenario

pytestmark = pytest.mark.needs("namespaces, a C compiler, corosync's libraries")

DATA = Path(ROOT, "harness/tests/data/properties")
VIOLATIONS = {"lease": "two at once", "stale_quorum": "two at once", "early_ack": "LOST: read", "lock": "undisturbed and in a majority",
              "term": "two at once"}
# It checks its lease, works for a second, and writes.
WORKER = 'while t=$(date +%s); sleep 1; do [ $(($(date +%s) - t)) -le 2 ] || { echo too late; exit 3; }; done'


def search(program, tmp_path, *options):
    done = votesim(program, "swarm", "--programs", "--format", "json", *options, "s.yaml", cwd=tmp_path, timeout=900)
    report = json.loads(done.stdout)
    assert report["complete"] and done.returncode == bool(report["findings"]), done.stdout + done.stderr
    return report["findings"]


def replay(program, tmp_path, finding):
    (tmp_path / "found.yaml").write_text(finding["scenario"])
    return votesim(program, "run", "--programs", "found.yaml", cwd=tmp_path)


def build(tmp_path, name, *flags):
    subprocess.run(["cc", *flags, DATA / f"{name}.c", "-Wl,--as-needed", "-lvotequorum", "-lcpg", "-o", tmp_path / name], check=True)
    shutil.copy(DATA / f"{name}.yaml", tmp_path / "s.yaml")


@pytest.mark.parametrize("name", VIOLATIONS)
def test_a_finding_is_one_fault_that_replays_and_passes_after_the_fix(program, tmp_path, name):
    build(tmp_path, name, "-DFAULTY")
    (finding,) = search(program, tmp_path, "--runs", "30")
    assert finding["scenario"].count("# injected fault") == 1 and finding["steps"] <= 7
    done = replay(program, tmp_path, finding)
    assert done.returncode == 1 and VIOLATIONS[name] in done.stderr and VIOLATIONS[name] in finding["title"]
    build(tmp_path, name)
    assert replay(program, tmp_path, finding).returncode == 0


@pytest.mark.full("time")
@pytest.mark.parametrize("name", VIOLATIONS)
def test_four_of_five_seeds_find_it_within_30_runs(program, tmp_path, name):
    build(tmp_path, name, "-DFAULTY")
    assert sum(bool(search(program, tmp_path, "--runs", "30", "--seed", str(seed))) for seed in range(1, 6)) >= 4


@pytest.mark.parametrize("runs", [30, pytest.param(500, marks=pytest.mark.full("time"))])
@pytest.mark.parametrize("name", VIOLATIONS)
def test_the_corrected_program_has_no_finding(program, tmp_path, name, runs):
    build(tmp_path, name)
    assert search(program, tmp_path, "--runs", str(runs)) == []


def test_the_example_with_its_watchdog_has_no_finding(program, tmp_path):
    subprocess.run(["cc", "-DWATCHDOG", Path(ROOT, "scenarios/programs/elect.c"), "-lquorum", "-lcmap", "-o", tmp_path / "stale_quorum"], check=True)
    shutil.copy(DATA / "stale_quorum.yaml", tmp_path / "s.yaml")
    assert search(program, tmp_path, "--runs", "20") == []


def test_an_exit_is_a_finding_whose_scenario_fails_without_an_expectation_of_its_own(program, tmp_path):
    write_scenario(tmp_path, [{"wait": "3s"}], tags=["steady-clocks"], programs={"p": {"node": 1, "run": WORKER, "boot": True}})
    (finding,) = search(program, tmp_path, "--runs", "12")
    assert finding["title"] == 'p exits with status 3, after the line "too late"'
    assert replay(program, tmp_path, finding).returncode == 1


def test_a_fault_hits_just_after_a_rare_line(program, tmp_path):
    """The window is 1 ms of 40 s."""
    updates = "[ -e /run/busy ] && echo torn; sleep 20; touch /run/busy; echo updating; sleep 0.001; rm /run/busy; sleep 999"
    write_scenario(tmp_path, [{"wait": "40s"}], programs={"p": {"node": 1, "run": updates, "boot": True}}, never={"output": {"p": ["torn"]}})
    (finding,) = search(program, tmp_path, "--runs", "60")
    assert "KILL" in finding["scenario"] and "torn" in replay(program, tmp_path, finding).stderr


def test_lines_that_are_printed_during_a_fault_count_for_the_step(program, tmp_path):
    steps = [{"run": "p"}, {"wait": "5s", "expect": {"output": {"p": ["ready"]}}}]
    write_scenario(tmp_path, steps, programs={"p": {"node": 1, "run": "sleep 1; echo ready; sleep 999"}})
    assert search(program, tmp_path, "--runs", "16") == []


def test_a_line_that_recurs_must_come_after_the_fault(program, tmp_path):
    hangs = WORKER.replace("echo too late; exit 3; }", "sleep 999; }; echo tick")
    write_scenario(tmp_path, [{"wait": "5s", "expect": {"output": {"p": ["tick"]}}}], tags=["steady-clocks"],
                   programs={"p": {"node": 1, "run": hangs, "boot": True}})
    (finding,) = search(program, tmp_path, "--runs", "12")
    assert 'prints a line with "tick"' in replay(program, tmp_path, finding).stderr


def test_with_a_property_faults_hit_a_long_command(program, tmp_path):
    steps = [command("t=$(date +%s); sleep 20; echo done", output=["done"]), {"wait": "1ms", "at": "25s"}]
    holder = "sleep 5; t=$(date +%s); sleep 10; [ $(($(date +%s) - t)) -le 11 ] || echo too late; sleep 999"
    write_scenario(tmp_path, steps, tags=["steady-clocks"], programs={"p": {"node": 1, "run": holder, "boot": True}}, never={"output": {"p": ["late"]}})
    (finding,) = search(program, tmp_path, "--runs", "20")
    done = replay(program, tmp_path, finding)
    assert "run: swarm-command-" in finding["scenario"] and done.stderr.count("FAILED") == 1 and "too late" in done.stderr
