"""Builds of corosync that do not work: no search passes one, whatever --known says, and no report changes what they do."""

import json
import os
import signal

import jsonschema
import pytest

from harness.mutation.faulty_builds import UNDEFINED_INSTRUCTION, Executable, broken
from harness.support import votesim
from harness.tests.combinations.inputs import PASSING, conf
from harness.tests.schemas import strict

COROSYNC = "/usr/sbin/corosync"
pytestmark = pytest.mark.skipif(not os.path.exists(COROSYNC) or os.uname().machine != "x86_64", reason="corosync for x86-64 is not installed")
GETINFO = 0
ERRORS = {1: "OK", 6: "TRY_AGAIN"}


@pytest.fixture(scope="module")
def executable():
    return Executable(COROSYNC)


@pytest.fixture
def run(program, tmp_path):
    (tmp_path / "three.conf").write_text(conf(3))
    (tmp_path / "start.yaml").write_text("scenario: s\ncluster: {nodes: 3}\nsteps: [start: all]\n")
    (tmp_path / "pass.yaml").write_text(PASSING)
    return lambda *arguments, **options: votesim(program, *arguments, cwd=tmp_path, **options)


@pytest.fixture(scope="module")
def all_known(program):
    rows = [json.loads(line) for line in votesim(program, "rules", "--json").stdout.splitlines()]
    return ["--known=reference-model", *(f"--known={row['id']}" for row in rows if row["kind"] == "rule")]


SEARCHES = ["explore three.conf", "explore --format=list three.conf", "explore --format=json three.conf", "explore --compare=three.conf three.conf",
            "explore start.yaml", "swarm --runs=20", "swarm --runs=20 three.conf", "campaign --runs=20 -j1"]


@pytest.mark.parametrize("name", broken.BROKEN)
def test_no_search_on_the_real_core_passes_it(run, executable, all_known, tmp_path, name):
    broken.BROKEN[name](executable, str(tmp_path / "corosync"))
    for search in SEARCHES:
        # A cluster that is never quorate still delivers callbacks, so its runs are checked, and a user can accept each rule.
        for number, known in enumerate([[], ["--known=reference-model"] if name == "never-quorate" and "explore" not in search else all_known]):
            done = run(*search.split(), "--real-core=corosync", *known, *[f"-o{number}"] * search.startswith("campaign"))
            is_refused = name == "refusing" and not search.endswith(("--runs=20", "-j1"))
            assert done.returncode == (2 if is_refused else 1), (search, bool(known), done.stderr)
            assert "json" in search or ("would not start" if is_refused else "DEFECT") in done.stdout + done.stderr, search


@pytest.mark.parametrize("name", [pytest.param(name, marks=[pytest.mark.full("time")] * (name == "endless-sync")) for name in broken.BROKEN])
def test_no_search_of_real_daemons_passes_it(run, executable, all_known, tmp_path, name):
    broken.BROKEN[name](executable, str(tmp_path / "corosync"))
    (tmp_path / "one.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps: [start: all, wait: 1s]\n")
    for search in ("explore one.yaml", "swarm --runs=1", "campaign --runs=1 -j1"):
        done = run(*search.split(), "--real=corosync", *(["--known=reference-model"] if name == "never-quorate" else all_known))
        assert done.returncode in (1, 2), (search, done.stdout, done.stderr)


@pytest.mark.parametrize("backend", ["--real-core", "--real"])
@pytest.mark.parametrize("name", ["crashing", "endless-sync", "refusing"])
def test_known_accepts_no_run_in_which_nothing_was_checked(run, executable, all_known, tmp_path, name, backend):
    broken.BROKEN[name](executable, str(tmp_path / "corosync"))
    done = run("run", f"{backend}=corosync", *all_known, "start.yaml")
    assert done.returncode in (1, 2) and ("no daemon completed its start" in done.stderr or "no corosync daemon started" in done.stderr)


def test_explore_reports_a_crash_at_the_start_with_a_scenario(run, executable, tmp_path):
    broken.write_crashing(executable, str(tmp_path / "corosync"))
    done = run("explore", "--real-core=corosync", "--format=list", "-o", "found", "three.conf")
    assert "1 defect at the start" in done.stdout and "rule: no-abort" in done.stdout
    assert "no-abort" in run("run", "--real-core=corosync", "found/found-1-no-abort.yaml").stderr
    report = json.loads(run("explore", "--real-core=corosync", "--format=json", "three.conf").stdout)
    jsonschema.validate(report, strict("page"))
    assert [defect["rule"] for defect in report["start_defects"]] == ["no-abort"]


def test_the_daemon_refuses_calls_that_the_service_table_does_not_allow(run, executable, tmp_path):
    def replies(steps):
        (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 3}}\nsteps: [start: all, getinfo: {{node: 3, client: a}}, {steps}]\n")
        trace = run("run", "--real-core=corosync", "--trace=-", "s.yaml").stdout
        return [ERRORS[line["error"]] for line in map(json.loads, trace.splitlines()) if line.get("reply") == "getinfo"]

    without_quorum = "isolate: 3, getinfo: {client: a}"
    with_full_queue = "fault: {client: a, call: getinfo, error: NO_RESOURCES}, getinfo: {client: a}"
    in_sync = "stop: 1, {getinfo: {client: a}, at: 6452150us}"  # the ring forms at 6452.1 ms, and its sync takes 0.2 ms
    broken.write_needing_quorum(executable, str(tmp_path / "corosync"))
    assert [replies(steps) for steps in (without_quorum, with_full_queue)] == [["OK", "TRY_AGAIN"], ["OK", "OK"]]
    broken.write_flow_controlled(executable, str(tmp_path / "corosync"), GETINFO)
    assert [replies(steps) for steps in (without_quorum, with_full_queue, in_sync)] == [["OK", "OK"], ["OK", "TRY_AGAIN"], ["OK", "TRY_AGAIN"]]


def test_a_report_does_not_change_when_a_getinfo_crashes(run, executable, tmp_path):
    """Reports call getinfo far more often than the checker does."""
    executable.write(str(tmp_path / "corosync"), broken.request_handler(executable, GETINFO), UNDEFINED_INSTRUCTION)
    plain, reported = (run("run", "--real-core=corosync", "--json=-", *options, "pass.yaml") for options in ([], ["-v", "--report=out", "--coverage=out"]))
    assert plain.returncode == 1 and "on getinfo" in plain.stdout and json.loads(plain.stdout) == json.loads(reported.stdout)


@pytest.mark.parametrize("inherited", ["blocked", "ignored"])
def test_an_endless_loop_is_caught_whatever_signals_votesim_inherits(run, executable, tmp_path, inherited):
    def prepare():
        numbers = signal.SIGVTALRM, signal.SIGCHLD, signal.SIGSEGV
        if inherited == "blocked":
            signal.pthread_sigmask(signal.SIG_BLOCK, numbers)
        for number in numbers * (inherited == "ignored"):
            signal.signal(number, signal.SIG_IGN)

    executable.write(str(tmp_path / "corosync"), broken.request_handler(executable, GETINFO), b"\xeb\xfe")
    (tmp_path / "one.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps: [start: all, getinfo: {node: 1}]\n")
    done = run("run", "--real-core=corosync", "--junit=new/r.xml", "one.yaml", preexec_fn=prepare)
    assert done.returncode == 1 and "endless loop" in (tmp_path / "new/r.xml").read_text()
