"""`votesim init` and `votesim test` with a daemon. cli/test_project_job.py has the projects without one."""

import re
import signal
import subprocess
import time
from pathlib import Path
from xml.etree import ElementTree

import pytest
import yaml

from harness.support import ROOT

from .leader_project import FAILOVER, PROGRAMS, ROLE, Project

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

UNPROBED = "test: {scenarios: [tests], probe: false}\n"
LOSS = FAILOVER.replace("failover", "loss") + "  - crash: 3\n  - wait: 70s\n"


@pytest.fixture
def project(program, tmp_path):
    return Project(program, tmp_path)


def cases(directory):
    return [case.get("name") for case in ElementTree.parse(directory / "junit.xml").iter("testcase")]


def test_init_and_test_need_no_edit_and_a_renamed_line_needs_one(project, tmp_path):
    assert project.build("--coverage").run("init", "--", "./leader").returncode == 0
    file = tmp_path / "votesim.yaml"
    written = yaml.safe_load(file.read_text())
    assert (written["vars"], written["needs_quorum"]["holders"]) == ({"active": "leading", "inactive": "standby"}, "one")
    assert project.run("fmt", "--check", ".").returncode == project.run("lint", ".").returncode == 0
    file.write_text(file.read_text().replace("# coverage_min: {lines: 80}", "coverage_min: {lines: 100}"))
    done = project.run("test", "--seeds", "1..20")
    assert done.returncode == 0 and len((done.stdout + done.stderr).splitlines()) <= 10, done.stdout + done.stderr
    assert "lines 100.0 % (at least 100.0 %)" in done.stdout and done.stdout.endswith("passed; report: votesim-results/index.html\n")
    names = cases(tmp_path / "votesim-results")
    assert {"probe-cluster-start", "quorum-is-lost-and-regained [seed 20]", "quorum-is-lost-and-regained [seed 20, real core]"} <= set(names)
    assert len(names) == len(set(names)) and (tmp_path / "votesim-results/coverage/cobertura.xml").exists()

    assert project.build('-DLEADS="in charge"').run("test", "tests").returncode == 1
    file.write_text(file.read_text().replace("active: leading", "active: in charge"))
    assert project.run("test", "--only=probe-cluster-start", "--only=quorum*").returncode == 0


@pytest.mark.parametrize("flags, role", [
    (['-DLEADS="quorate=1"', '-DFOLLOWS="quorate=0"', "-DNO_ELECTION"], ("quorate=1", "quorate=0", "all")),
    (['-DLEADS="quorate"', '-DFOLLOWS="not quorate"', "-DNO_ELECTION"], ("quorate", "not quorate", "all")),
    (['-DEXTRA="has quorum"'], '"has quorum", leading'),
    (["-DKEEPS_ROLE"], "each loss of quorum: none"),
])
def test_init_writes_a_role_or_the_candidates(project, tmp_path, flags, role):
    assert project.build(*flags).run("init", "--", "./leader").returncode == 0
    text = (tmp_path / "votesim.yaml").read_text()
    written = yaml.safe_load(text)
    if isinstance(role, str):
        assert role in text and "needs_quorum" not in written
    else:
        assert (*written["vars"].values(), written["needs_quorum"]["holders"]) == role
    assert project.run("test", "tests").returncode == 0


def init_gate(project, old="", new=""):
    source = Path(ROOT, "scenarios/programs/gate.c").read_text()
    assert old in source
    subprocess.run(["gcc", "-xc", "-", "-lvotequorum", "-o", project.directory / "gate"], input=source.replace(old, new), text=True, check=True)
    assert project.run("init", "--", "./gate").returncode == 0
    return yaml.safe_load((project.directory / "votesim.yaml").read_text()).get("vars")


@pytest.mark.parametrize("flags, status", [("CS_TRACK_CHANGES_ONLY", 1), ("CS_TRACK_CHANGES", 0)])
def test_a_client_that_misses_its_initial_state_still_gets_its_role(project, flags, status):
    assert init_gate(project, "CS_TRACK_CHANGES_ONLY", flags) == {"active": "serving", "inactive": "paused"}
    assert project.run("test", "tests").returncode == status


def test_lines_about_members_are_no_role(project):
    logger = 'static uint32_t before = 3; uint32_t now = 0; while (count--) now += nodes[count].state == VOTEQUORUM_NODESTATE_MEMBER; ' \
             'if (now != before) puts(now > before ? "joined" : "left"); before = now; return;'
    assert init_gate(project, "static bool is_serving;", "static bool is_serving; " + logger) is None


def test_init_writes_nothing_for_a_program_that_cannot_run(project, tmp_path):
    done = project.run("init", "--", "./leader")
    assert done.returncode == 2 and "./leader" in done.stderr and not list(tmp_path.iterdir())


def test_a_cause_is_printed_once_with_a_command_that_reproduces_it_and_update_accepts_it(project, tmp_path):
    project.build("-DKEEPS_ROLE").write(PROGRAMS + ROLE + "test: {scenarios: [tests], baseline: b}\n", failover=FAILOVER)
    assert "votesim.yaml:5:38: baseline: b: No such file or directory: write it with 'votesim test --update'" in project.run("test").stderr
    assert project.run("test", "--update", "--only=probe-leave-and-join").returncode == 0
    done = project.run("test", "--only=probe-*quorum*")
    commands = [line.split()[2:] for line in done.stderr.splitlines() if line.startswith("  reproduce ")]
    assert done.returncode == 1 and len(commands) == 1 and commands[0][0] == "test", done.stderr
    assert project.run(*commands[0]).returncode == 1
    assert project.run("test", "--update", "--only=probe-*quorum*").returncode == project.run("test", "--only=probe-*quorum*").returncode == 0


def test_the_line_accept_is_valid_in_the_project_file(project):
    only = "--only=probe-quorum-lost"
    done = project.build("-DKEEPS_ROLE").write(PROGRAMS + ROLE + "test: {scenarios: [tests]}\n", failover=FAILOVER).run("test", only)
    key = re.search(r"^  accept +'(.*)' under 'test'$", done.stderr, re.M)[1]
    assert done.returncode == 1 and "--known" not in done.stdout + done.stderr
    assert project.write(PROGRAMS + ROLE + f"test: {{scenarios: [tests], {key}}}\n").run("test", only).returncode == 0


def test_an_inherited_property_must_come_due_in_some_run(project):
    done = project.build().write(PROGRAMS + ROLE + UNPROBED, failover=FAILOVER).run("test")
    assert done.returncode == 1 and "votesim.yaml:4:15: needs_quorum came due in no run" in done.stderr, done.stdout + done.stderr
    assert project.run("test", "tests/failover.yaml").returncode == project.run("run", "--programs", "tests").returncode == 0
    assert project.write(PROGRAMS + ROLE + UNPROBED, loss=LOSS).run("test").returncode == 0
    assert project.build("-DKEEPS_ROLE").run("test").returncode == 1


def test_a_recording_is_complete_without_the_base(project, tmp_path):
    project.build().write(PROGRAMS + ROLE, failover=FAILOVER)
    assert project.run("run", "--programs", "--record=run.rec", "tests/failover.yaml").returncode == 0
    (tmp_path / "votesim.yaml").unlink()
    assert project.run("run", "run.rec").returncode == 0


@pytest.mark.parametrize("is_built, test, message", [
    (False, "", "votesim.yaml:2:3: ./leader: the program is not built"),
    (False, ", probe: false", "votesim.yaml:2:3: ./leader: the program is not built"),
    (True, ", coverage_min: {lines: 5}", "votesim.yaml:5:43: coverage_min: lines cannot be measured, because no program is instrumented"),
])
def test_bad_input_is_reported_once_before_anything_runs(project, is_built, test, message):
    project.write(PROGRAMS + ROLE + f"test: {{scenarios: [tests]{test}}}\n", failover=FAILOVER, loss=LOSS)
    done = (project.build() if is_built else project).run("test")
    assert (done.returncode, done.stdout, done.stderr.count("\n")) == (2, "", 1) and done.stderr.startswith(message), done.stderr


def test_shards_run_each_scenario_once_and_their_sum_meets_the_threshold(project, tmp_path):
    project.build("--coverage").write(PROGRAMS + ROLE + "test: {scenarios: [tests], coverage_min: {program: 100}}\n", failover=FAILOVER)
    for shard in "12":
        done = project.run("test", f"--shard={shard}/2", "-o", shard)
        assert done.returncode == 0, done.stdout + done.stderr
    runs = [name for shard in "12" for name in cases(tmp_path / shard) if name.startswith(("probe-", "failover"))]
    assert len(runs) == len(set(runs)) > 50 and "failover" in runs
    assert project.run("coverage", "--coverage-min=votesim.yaml", "1/coverage").returncode == 1
    assert project.run("coverage", "--coverage-min=votesim.yaml", "1/coverage", "2/coverage").returncode == 0


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGKILL])
def test_an_interrupted_job_leaves_nothing_that_looks_whole(project, tmp_path, number):
    results = tmp_path / "votesim-results"
    assert project.build("--coverage").write(PROGRAMS + ROLE + UNPROBED, loss=LOSS).run("test").returncode == 0
    with subprocess.Popen([project.program, "test", "-v", "--seeds=1..5000"], cwd=tmp_path, stdout=subprocess.PIPE, text=True) as job:
        job.stdout.readline()
        time.sleep(0.2)
        job.send_signal(number)
        assert "\npassed; report" not in job.stdout.read() and job.wait() == -number
    assert not [path for path in (results / "coverage").glob("*.*")]
    assert not (results / "junit.xml").exists() if number == signal.SIGKILL else "all runs end" in cases(results)
