"""votesim probe."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from harness.support import ROOT, votesim

from .client_programs import CLIENTS, build_client

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

EXAMPLES = Path(ROOT, "scenarios/programs")
ROLE = ["--active", "serving", "--inactive", "suspended"]
ROLES = {"backoff": ROLE, "glib_loop": ROLE, "asks": ROLE}
PYTHON = ["/usr/bin/python3", "-S"]


def probe(program, directory, command, *options):
    return votesim(program, "probe", "-q", *options, "--", *command, cwd=directory, timeout=900)


def findings(done):
    """The rule of each failure, and of each warning."""
    def rules(text):
        return [rule.replace("needs-quorum", "needs_quorum") for rule in re.findall(r"^  accept +--known ([\w-]+):", text, re.M)]
    return rules(done.stderr), rules(done.stdout)


def in_full_run(*cases):
    """Cases that repeat a check of the gate with another client."""
    return [pytest.param(*case if isinstance(case, tuple) else [case], marks=pytest.mark.full("a probe for each")) for case in cases]


def outcomes(path):
    return {run["scenario"]: (run["failed"], run["trace"], len(run["verdicts"])) for run in json.loads(path.read_text())["runs"]}


def test_a_finding_its_reports_and_its_files_in_another_checkout(program, tmp_path):
    checkout = tmp_path / "a"
    checkout.mkdir()
    client = checkout / build_client(checkout, "ticks", "RECURSES")
    done = probe(program, checkout, [client], "-o", "tests/probe", "--json", "r.json", "--report", "report", "--coverage", "coverage")
    assert (done.returncode, findings(done)) == (1, (["crash"], [])), done.stderr
    assert "  reproduce " in done.stderr and "1 finding, 0 warnings" in done.stdout
    assert "client_rules: true" in (checkout / "report/index.html").read_text()
    linked = json.loads((checkout / "coverage/coverage.json").read_text())["scenarios"][0]["file"]
    assert linked == "../tests/probe/probe-leave-and-join.yaml"
    moved = checkout.rename(tmp_path / "b")
    assert votesim(program, "fmt", "--check", "tests", cwd=moved).returncode == 0
    assert votesim(program, "run", "-q", "--programs", "--json", "again.json", "b/tests", cwd=tmp_path).returncode == 1
    assert outcomes(tmp_path / "again.json") == outcomes(moved / "r.json")


def test_an_example_passes_and_meets_all_that_it_can(program, tmp_path):
    client = build_client(tmp_path, "poll", sources=EXAMPLES)
    done = probe(program, tmp_path, [client], "--strict", "--active", "quorate: working", "--inactive", "stopped", "--coverage", "c")
    assert done.returncode == 0 and "0 findings, 0 warnings" in done.stdout, done.stderr
    assert re.search(r"poll.* 100(\.0)? %", done.stdout), done.stdout


def test_a_program_that_is_broken_from_the_start_gets_one_scenario(program, tmp_path):
    elsewhere = tmp_path / "elsewhere"
    elsewhere.mkdir()
    (tmp_path / "abort.py").write_text("import ctypes as c, os\nc.CDLL('libvotequorum.so.8').votequorum_initialize(c.byref(c.c_uint64()), None)\nos.abort()")
    done = probe(program, elsewhere, [*PYTHON, tmp_path / "abort.py"])
    assert (done.returncode, findings(done)) == (1, (["crash"], []))
    assert "no other situation and no error was tried" in done.stdout and "1 scenario:" in done.stdout
    assert os.listdir(elsewhere) == []


def test_an_argument_elsewhere_does_not_change_the_directory(program, tmp_path):
    (tmp_path / "here").mkdir()
    (tmp_path / "here/script").write_text("pwd")
    (tmp_path / "data").touch()
    done = probe(program, tmp_path / "here", ["sh", "script", tmp_path / "data"])
    assert done.returncode == 2 and f"| {tmp_path}/here\n" in done.stderr, done.stderr


@pytest.mark.parametrize("command, options, words", [
    (["./missing"], [], "could not be started"),
    (["sh", "-c", "echo 'no licence'\nexit 3"], [], r'exited with status 3 before it connected.*\n.*\| no licence'),
    (["sleep", "999"], [], "did not connect to corosync within"),
    (["sh", "-c", "corosync-cmapctl >/dev/null; sleep 999"], [], "uses other services"),
    (["sh", "-c", "corosync-quorumtool -s; exit 4"], [], "exited with status 4 before anything happened"),
    (["valgrind", "true"], [], "AddressSanitizer"),
    (["sh", "-c", "(sleep 1; seq 20; exit 5) &"], [], r"status 5 before(.*\n)+.* 1\n(.*\n)+.*10 more lines; -v(.*\n)+.* 20\n"),
    (["perl", "-e", "syscall 999"], [], "standard input is empty(.*\n)+  warning .*perl"),
    (["./daemon"], ROLE, "closed its output"),
    (["./poller"], ROLE, r'printed a line with "serving".*\n.*\| 3 votes'),
    (["./poller"], ["--active", "votes", "--inactive", " votes"], 'printed a line with "votes"'),
])
def test_no_pass_without_evidence(program, tmp_path, command, options, words):
    if options:
        build_client(tmp_path, command[0][2:])
    done = probe(program, tmp_path, command, "--junit", "r.xml", *options)
    assert done.returncode == 2 and re.search(words, done.stderr), done.stderr
    assert "cannot probe" in (tmp_path / "r.xml").read_text()


def test_a_host_that_cannot_start_a_process(program, tmp_path):
    calls = "clone,clone3,fork,vfork"
    refusing = ["strace", "-o", "/dev/null", "-e", f"trace={calls}", "-e", f"inject={calls}:error=EAGAIN"]
    done = subprocess.run([*refusing, program, "probe", "--", "true"], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 2 and "cannot probe true: cannot start a process" in done.stderr, done.stderr


def test_a_short_grace_period_causes_no_warning(program, tmp_path):
    done = probe(program, tmp_path, [build_client(tmp_path, "exits")], "--strict", "--grace", "1s")
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("arguments, words", [
    ([], "requires a program after --"),
    (["--inactive", "x", "--", "true"], "requires --active"),
    (["--holders", "one", "--", "true"], "--holders requires --active"),
    (["--active", " ", "--", "true"], "a part of one line"),
    (["--grace", "10", "--", "true"], "a duration from 1s to 1h"),
    (["--", "sh", "-c", "${app}"], "write $NAME"),
    (["--", "true", "\udcff"], "word 2 after -- is not UTF-8"),
    (["--force", "--", "true"], "--force requires --output DIR"),
    (["one.yaml", "--", "true"], "has one node"),
    (["one.yaml", "two.yaml", "--", "true"], "one corosync.conf or scenario"),
])
def test_usage_errors(program, tmp_path, arguments, words):
    (tmp_path / "one.yaml").write_text("{scenario: s, cluster: {nodes: 1}, steps: [start: all]}")
    done = votesim(program, "probe", *arguments, cwd=tmp_path)
    assert done.returncode == 2 and words in done.stderr


@pytest.mark.parametrize("client", ["backoff", "daemon", "threads", *in_full_run("poller", "exits", "supervisor", "ticks", "glib_loop", "qb_loop", "asks")])
def test_sound_clients(program, tmp_path, client):
    done = probe(program, tmp_path, [build_client(tmp_path, client)], "--strict", *ROLES.get(client, []))
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("client, defect, failures, warnings", [
    ("backoff", "NO_FINALIZE", ["leak"], []),
    ("backoff", "GIVES_UP", ["deaf"], []),
    ("backoff", "IGNORES_HANGUP", ["spin"], []),
    ("backoff", "STAYS_ACTIVE", ["needs_quorum"], []),
    ("backoff", "NO_PAUSE", ["hot-retry"], []),
    ("daemon", "DIVIDES", ["crash"], []),
    ("daemon", "ASSERTS", [], ["crash"]),
    ("daemon", "IGNORES_TERM", ["stuck"], []),
    ("exits", "READS_ONE", ["unread"], []),
] + in_full_run(
    ("backoff", "NO_LIMIT", ["deaf"], []),
    ("backoff", "IGNORES_TRACKSTART", [], ["deaf"]),
    ("backoff", "ONLY_CURRENT", ["deaf"], []),
    ("backoff", "IGNORES_LOSS", ["needs_quorum"], []),
    ("daemon", "BUSY_WAITS", ["spin"], []),
    ("threads", "ONE_THREAD_ENDS", ["deaf"], []),
    ("threads", "JOINS", ["stuck"], []),
    ("poller", "ASKS_ONCE", ["deaf"], []),
    ("poller", "KEEPS_DEAD_HANDLE", ["deaf"], []),
    ("poller", "TRACKS_UNREAD", ["unread"], []),
    ("poller", "POLLS_HOT", ["spin"], []),
    ("supervisor", "RESPAWNS_HOT", ["hot-retry"], []),
    ("glib_loop", "KEEPS_WATCH", ["spin"], []),
    ("glib_loop", "TRACKS_ONCE", ["deaf"], []),
    ("glib_loop", "ASSUMES_QUORUM", ["deaf", "needs_quorum"], []),
    ("glib_loop", "ONE_ATTEMPT", ["deaf"], []),
    ("qb_loop", "WATCHES_ONE", ["unread", "deaf"], []),
    ("qb_loop", "DROPS_WATCH", ["deaf"], []),
    ("asks", "LEAKS_ON_ERROR", ["leak"], []),
    ("asks", "LEAKS_QUERIES", ["leak"], []),
    ("asks", "AWAITS_CHANGE", ["no-resume"] * 2, []),
    ("asks", "DEADLOCKS", ["unread", "deaf"], []),  # a restarted node is alone at first, so it also hangs there
))
def test_faulty_clients(program, tmp_path, client, defect, failures, warnings):
    done = probe(program, tmp_path, [build_client(tmp_path, client, defect)], *ROLES.get(client, []))
    assert (done.returncode, findings(done)) == (1 if failures else 0, (failures, warnings)), done.stderr


@pytest.mark.full("a probe for each")
@pytest.mark.parametrize("command, options, failures", [
    ([*PYTHON, EXAMPLES / "track.py"], ["--strict"], []),
    ([*PYTHON, CLIENTS / "tracker.py"], ["--strict"], []),
    ([*PYTHON, CLIENTS / "tracker.py"], ["--grace", "10s"], ["deaf"]),
    ([*PYTHON, CLIENTS / "tracker.py", "swallows"], [], ["deaf"]),
    (["corosync-quorumtool", "-m"], [], ["unread"]),
])
def test_other_programs(program, tmp_path, command, options, failures):
    done = probe(program, tmp_path, command, *options)
    assert (done.returncode, sorted(set(findings(done)[0]))) == (len(failures), failures), done.stderr


@pytest.mark.full("a probe for each")
@pytest.mark.parametrize("cluster", [
    "{nodes: [left, right], quorum: {two_node: 1}}",
    "{nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}",
    "{nodes: 5, quorum: {last_man_standing: 1, wait_for_all: 1, auto_tie_breaker: 1}}",
])
def test_a_cluster_causes_no_finding(program, tmp_path, cluster):
    (tmp_path / "c.yaml").write_text(f"{{scenario: c, cluster: {cluster}, steps: [start: all]}}")
    done = probe(program, tmp_path, [build_client(tmp_path, "ticks")], "--strict", "c.yaml")
    assert done.returncode == 0, done.stderr


@pytest.mark.full("a probe")
def test_the_action_runs_it(program, tmp_path):
    variables = {"PATH": f"{tmp_path}:{os.environ['PATH']}", "VOTESIM_CI_PROGRAMS": "true", "GITHUB_ACTIONS": "true", "GITHUB_STEP_SUMMARY": "summary",
                 "VOTESIM_CI_SCENARIOS": "", "VOTESIM_CI_PROBE": f"--grace 30s -- {build_client(tmp_path, 'ticks', 'RECURSES')}"}
    shutil.copy(program, tmp_path / "votesim")
    done = subprocess.run(["bash", f"{ROOT}/reports/ci/action/steps.sh", "run"], cwd=tmp_path, env=variables, capture_output=True, text=True, check=False)
    assert done.returncode == 1 and re.search("^::error .*title=probe-", done.stdout, re.M), done.stderr
    assert "SIGSEGV" in (tmp_path / "summary").read_text()
