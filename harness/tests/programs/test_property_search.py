"""swarm finds the classic defects of small HA programs, and nothing in their corrected versions."""

import json
import re
import shutil
import subprocess
from pathlib import Path
from typing import NamedTuple

import pytest

from harness.support import ROOT, votesim
from harness.tests.sizes import small_and_large

from .machine_runs import command, write_scenario

pytestmark = pytest.mark.needs("namespaces, a C compiler, corosync's libraries")

DATA = Path(ROOT, "harness/tests/data/properties")


class Defect(NamedTuple):
    name: str  # of the program and its scenario
    flag: str
    violation: str
    kinds: str  # a pattern for those that its first finding needs
    runs: int  # within which it is found
    quick_run: int  # one of seed 0 that shows it


DEFECTS = {
    "paused-lease": Defect("lease", "-DFAULTY", "two at once", "freeze|program-suspend", 30, 0),
    "stale-quorum": Defect("stale_quorum", "-DFAULTY", "two at once", "partition", 30, 1),
    "early-ack": Defect("early_ack", "-DFAULTY", "LOST: read", "crash|program-kill|freeze|program-suspend|partition", 30, 8),
    "write-in-memory": Defect("replicas", "-DFAULTY", "LOST: read", "outage, lost-writes", 50, 17),
    "wall-clock-of-server": Defect("lease", "-DWALL_SERVER", "two at once", "clock-jump", 50, 37),
    "wall-clock-of-holder": Defect("lease", "-DWALL_HOLDER", "two at once", "clock-jump.*overlap", 50, 0),
    "kept-lock": Defect("lock", "-DFAULTY", "undisturbed and in a majority", "crash|freeze|partition|kill", 50, 0),
    "two-leaders-of-a-term": Defect("term", "-DFAULTY", "two at once", ".", 50, 1),
}
PROGRAMS = sorted({defect.name for defect in DEFECTS.values()})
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


@pytest.mark.parametrize("defect", DEFECTS.values(), ids=DEFECTS)
def test_a_finding_is_short_replays_and_passes_after_the_fix(program, tmp_path, defect):
    build(tmp_path, defect.name, defect.flag)
    (finding,) = search(program, tmp_path, "--run", str(defect.quick_run))
    assert finding["scenario"].count("# injected fault") == 1 and finding["steps"] <= 8 and re.search(defect.kinds, finding["features"])
    done = replay(program, tmp_path, finding)
    assert done.returncode == 1 and defect.violation in done.stderr and defect.violation in finding["title"]
    build(tmp_path, defect.name)
    assert replay(program, tmp_path, finding).returncode == 0


@pytest.mark.full("time")
@pytest.mark.parametrize("defect", DEFECTS.values(), ids=DEFECTS)
def test_four_of_five_seeds_find_it(program, tmp_path, defect):
    build(tmp_path, defect.name, defect.flag)
    assert sum(bool(search(program, tmp_path, "--runs", str(defect.runs), "--seed", str(seed))) for seed in range(1, 6)) >= 4


@pytest.mark.parametrize("runs", small_and_large(16, 500))
@pytest.mark.parametrize("name", PROGRAMS)
def test_the_corrected_program_has_no_finding(program, tmp_path, name, runs):
    build(tmp_path, name)
    assert search(program, tmp_path, "--runs", str(runs)) == []


def test_two_defects_that_violate_one_property_are_two_findings(program, tmp_path):
    build(tmp_path, "lease", "-DFAULTY", "-DWALL_SERVER")
    findings = search(program, tmp_path, "--runs", "8", "--seed", "2")
    assert sorted("clock-jump" in finding["features"] for finding in findings) == [False, True]
    build(tmp_path, "lease", "-DWALL_SERVER")
    assert [replay(program, tmp_path, finding).returncode for finding in findings] == ["clock-jump" in finding["features"] for finding in findings]


def test_a_search_says_what_it_tried_also_from_its_shards(program, tmp_path):
    write_scenario(tmp_path, [{"wait": "3s"}], cluster={"nodes": 2, "unsynced": "kept"}, tags=["steady-clocks"],
                   programs={"p": {"node": "all", "run": ["sleep", "9999"], "boot": True}}, never={"output": {"p": ["no"]}})
    swarm = (program, "swarm", "--programs", "s.yaml")
    text = votesim(*swarm, "--runs=8", cwd=tmp_path).stdout
    assert "not tried: clock-jump, clock-drift (the scenario has the tag steady-clocks)\n" in text
    assert "not tried: lost-writes (the cluster has 'unsynced: kept')\n" in text and " (not drawn in these runs)\n" in text
    for first in (0, 4):
        votesim(*swarm, f"--first={first}", "--runs=4", f"--findings={first}", cwd=tmp_path)
    assert votesim(*swarm, "--load=0", "--load=4", cwd=tmp_path).stdout == text
    faults = json.loads(votesim(*swarm, "--load=0", "--load=4", "--format=json", cwd=tmp_path).stdout)["faults"]
    assert "\nruns with each fault: " + ", ".join(f"{each['kind']} {each['runs']}" for each in faults if each["runs"]) + "\n" in text
    assert all(bool(each["runs"]) != bool(each["not_tried"]) for each in faults) and re.search(r"freeze \d.*outage \d", text)
    votesim(program, "campaign", "--programs", "--runs=8", "-o", "campaign", "s.yaml", cwd=tmp_path)
    assert json.loads((tmp_path / "campaign" / "report.json").read_text())["faults"] == faults


def test_saved_scenarios_still_run_when_their_tree_has_moved(program, tmp_path):
    tree = tmp_path / "one"
    tree.mkdir()
    build(tree, "lease", "-DFAULTY")
    assert votesim(program, "swarm", "--programs", "--run=0", "--output=tests/found", "s.yaml", cwd=tree).returncode == 1
    assert votesim(program, "shrink", "--programs", "-o", "small/s.yaml", "tests/found/finding-1.yaml", cwd=tree).returncode == 0
    tree = tree.rename(tmp_path / "other")
    for path in ("tests/found/finding-1.yaml", "small/s.yaml"):
        assert str(tmp_path) not in (tree / path).read_text()
        assert "two at once" in votesim(program, "run", "--programs", path, cwd=tree).stderr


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


@pytest.mark.parametrize("runs", small_and_large(16, 200))
def test_faults_before_a_step_leave_its_action_to_it(program, tmp_path, runs):
    """Whatever they restart, `once` starts only by its step, and `daemon` is there to be stopped."""
    once = "[ -e /var/lib/go ] || echo too early; sleep 9999"
    steps = [{"run": "daemon"}, command("touch /var/lib/go; sync"), command("true", node=2), {"run": "once"},
             {"signal": {"daemon": "TERM"}, "expect": {"exit": {"daemon": 143}}}]
    programs = {"daemon": {"node": 2, "run": ["sleep", "9999"]}, "once": {"node": 1, "run": once}, "p": {"node": 3, "run": ["sleep", "9999"], "boot": True}}
    write_scenario(tmp_path, steps, cluster={"nodes": 3}, programs=programs, never={"output": {"once": ["too early"]}})
    assert search(program, tmp_path, "--runs", str(runs)) == []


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


def test_each_program_is_killed(program, tmp_path):
    programs = {"lead": {"node": "all", "boot": True, "run": "[ $(hostname) = node1 ] && echo leading; exec sleep 1d"},
                "dump": {"node": 2, "boot": True, "run": "mkdir /run/dump && exec sleep 1d"}}
    write_scenario(tmp_path, [{"wait": "9s"}], {"nodes": 3}, programs=programs, exclusive={"program": "lead", "from": "leading", "until": "standby"})
    for seed in "123":
        assert "dump exits with status 1" in json.dumps(search(program, tmp_path, "--runs=6", "--seed", seed))


@pytest.mark.parametrize("end, tags, count", [("exit 1", [], 1), ("exit 1", ["program-failed"], 0), ("kill -SEGV $$", ["program-failed"], 1)])
def test_instances_share_a_finding_which_the_tag_accepts_unless_it_is_a_crash(program, tmp_path, end, tags, count):
    programs = {"app": {"node": "all", "boot": True, "run": f"corosync-quorumtool -m >/dev/null 2>&1; {end}"}}
    write_scenario(tmp_path, [{"wait": "9s"}], {"nodes": 3}, programs=programs, tags=tags)
    assert votesim(program, "swarm", "--programs", "--runs=20", "--output=found", "s.yaml", cwd=tmp_path, timeout=900).returncode == count
    assert [votesim(program, "run", "--programs", str(path)).returncode for path in tmp_path.glob("found/*.yaml")] == [1] * count
