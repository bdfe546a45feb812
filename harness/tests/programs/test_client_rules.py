"""client_rules and needs_quorum in written scenarios."""

import json
import re

import pytest

from harness.support import votesim

from .client_programs import build_client
from .machine_runs import write_scenario

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

CHANGE = [{"stop": 3}, {"wait": "60s"}]
RESTART = [{"stop": 1}, {"wait": "1s"}, {"start": 1}, {"wait": "9s"}]
ALONE = [{"crash": [2, 3]}, {"wait": "30s"}]
NEVER_DUE = "needs_quorum was never due"
NEEDS = {"program": "app", "from": "serving", "until": "suspended", "within": "5s"}


def check(program, tmp_path, run, steps, *options, rules=True, **keys):
    programs = {"app": {"node": 1, "run": run, "client_rules": rules}}
    write_scenario(tmp_path, [{"run": "app"}, {"wait": "1s"}, *steps], {"nodes": 3}, programs=programs, **keys)
    return votesim(program, "run", "--programs", *options, "s.yaml", cwd=tmp_path)


def violated(done):
    return re.findall(r"^  rule +([\w-]+):", done.stdout + done.stderr, re.M)


DEFECTS = [
    ("daemon", "DIVIDES", ALONE, "crash", "was killed by SIGFPE"),
    ("ticks", "RECURSES", RESTART, "crash", "was killed by SIGSEGV"),
    ("backoff", "IGNORES_HANGUP", RESTART, "spin", "corosync exited"),
    ("daemon", "BUSY_WAITS", ALONE, "spin", "its node lost quorum"),
    ("poller", "POLLS_HOT", ALONE, "spin", "more than 2000 calls"),
    ("backoff", "NO_PAUSE", RESTART, "hot-retry", "corosync exited"),
    ("poller", "ASKS_ONCE", CHANGE, "deaf", "neither tracked nor asked for changes for 60 s"),
    ("threads", "ONE_THREAD_ENDS", RESTART + CHANGE, "deaf", "through libvotequorum"),
    ("exits", "READS_ONE", CHANGE, "unread", "of libvotequorum unread"),
    ("backoff", "NO_FINALIZE", RESTART * 3, "leak", "grown at each of 3 reconnections"),
    ("daemon", "IGNORES_TERM", [{"stop": 3}], "stuck", "still running"),
]


@pytest.mark.parametrize("client, defect, steps, rule, words", DEFECTS)
def test_each_rule_tells_a_defect_from_its_fix_behind_a_shell(program, tmp_path, client, defect, steps, rule, words):
    steps = [*steps, {"wait": "62s"}]
    sound = check(program, tmp_path, f"{build_client(tmp_path, client)}; exit", steps, "--strict")
    assert sound.returncode == 0, sound.stderr
    done = check(program, tmp_path, f"{build_client(tmp_path, client, defect)}; exit", steps, "--record", "r")
    assert (done.returncode, violated(done)) == (1, [rule]) and words in done.stderr
    assert violated(votesim(program, "run", "r", cwd=tmp_path)) == [rule]


def test_the_rules_are_off_by_default_and_the_grace_period_can_be_set(program, tmp_path):
    poller = [build_client(tmp_path, "poller")]
    assert violated(check(program, tmp_path, poller, CHANGE, rules="5s")) == ["deaf"]
    assert check(program, tmp_path, [build_client(tmp_path, "poller", "ASKS_ONCE")], [*CHANGE, {"expect": {"exit": {"app": "running"}}}],
                 rules=False).returncode == 0


@pytest.mark.parametrize("steps", [
    [{"pause": 1, "for": "5m"}, {"wait": "30s"}],
    [{"signal": {"app": "STOP"}}, *CHANGE, {"wait": "5m"}],
    [{"freeze": 1, "for": "5m"}, {"wait": "30s"}],
    [{"stop": 1}, {"wait": "5m"}, {"start": 1}, {"wait": "30s"}],
    [{"signal": {"app": "KILL"}}, *CHANGE],
])
def test_what_a_scenario_does_to_a_client_is_not_its_fault(program, tmp_path, steps):
    done = check(program, tmp_path, [build_client(tmp_path, "poller")], steps, tags=["cannot-fail"])  # no rule comes due
    assert (done.returncode, violated(done)) == (0, []), done.stderr


def test_quorumtool_misses_only_changes_of_quorum_without_membership(program, tmp_path):
    monitor = ["corosync-quorumtool", "-m"]
    assert violated(check(program, tmp_path, monitor, [{"wait": "70s"}, *CHANGE, {"start": 3}, {"wait": "70s"}])) == []
    twice = [*ALONE, {"setexpected": {"node": 1, "votes": 1}}, {"reload": {"on": [1]}}, {"wait": "70s"}]
    assert violated(check(program, tmp_path, monitor, twice)) == ["unread"]


def test_a_program_that_never_connects_is_no_evidence(program, tmp_path):
    done = check(program, tmp_path, "sleep 99", [], "--strict")
    assert done.returncode == 1 and "it never connected" in done.stderr
    assert check(program, tmp_path, "sleep 99", [], "--time", "running").returncode == 2


def test_a_tag_makes_a_violation_a_warning(program, tmp_path):
    client = [build_client(tmp_path, "daemon", "ASSERTS")]
    steps = [{"fault": {"program": "app", "call": "trackstart", "error": "ACCESS"}}, *RESTART]
    assert check(program, tmp_path, client, steps).returncode == 1
    for options, status in ([], 0), (["--strict"], 1), (["--strict", "--known", "crash"], 0):
        done = check(program, tmp_path, client, steps, *options, tags=["unlikely-error"])
        assert (done.returncode, violated(done)) == (status, ["crash"])


@pytest.mark.parametrize("script, steps, failure", [
    ("echo serving", ALONE, "keeps the role, although its node has had no quorum since"),
    ("echo serving", [{"stop": 1}, {"wait": "6s"}], "keeps the role, although its node has had no corosync since"),
    ("sleep 25; echo serving; echo suspended", ALONE, "takes the role"),
    ("echo serving; sleep 5; echo suspended", [{"stop": 1}, {"wait": "30s"}], None),
    ("echo serving; sleep 7; echo suspended", [{"stop": 1}, {"wait": "30s"}], "keeps the role"),
    ("echo serving; sleep 5; exit", [{"stop": 1}, {"wait": "30s"}], None),
    ("echo serving", [{"stop": 1}, {"start": 1, "after": "2s"}, {"wait": "30s"}], NEVER_DUE),
    ("echo serving", [{"pause": 1}, {"wait": "30s"}], NEVER_DUE),
    ("echo serving", [{"crash": 1}, {"wait": "30s"}], NEVER_DUE),
    ("echo Serving", ALONE, "needs_quorum checked nothing"),
])
def test_needs_quorum(program, tmp_path, script, steps, failure):
    done = check(program, tmp_path, script + "; sleep 999", steps, "--strict", rules=False, needs_quorum=NEEDS)
    assert done.returncode == (failure is not None) and (failure or "") in done.stderr, done.stderr
    assert done.stderr.count("FAILED") == done.returncode


@pytest.mark.parametrize("script, steps, fails", [
    ("sleep 4; echo serving", [], False),
    ("sleep 6; echo serving", [], True),
    ("echo serving; sleep 7; echo suspended; sleep 4; echo serving", [], False),
    ("echo serving; sleep 7; echo suspended", [], True),
    ("sleep 3; exit", [], False),
    ("true", [{"stop": 3}], False),
    ("true", [{"stop": 3}, {"start": 3}], True),
    ("true", [{"signal": {"app": "STOP"}}], False),
    ("true", [{"signal": {"app": "STOP"}}, {"signal": {"app": "CONT"}}], True),
    ("true", [{"disk": {"node": 1, "full": True}}], False),
    ("true", [{"disk": {"node": 1, "full": True}}, {"heal": "all"}], True),
])
def test_resumes(program, tmp_path, script, steps, fails):
    done = check(program, tmp_path, script + "; sleep 999", [*steps, {"wait": "20s"}], rules=False, needs_quorum=NEEDS | {"resumes": True},
                 tags=["cannot-fail"])  # most cases have no loss of quorum
    assert (done.returncode, violated(done)) == (fails, ["no-resume"] * fails), done.stderr
    assert votesim(program, "run", "--programs", "--known", "no-resume", "s.yaml", cwd=tmp_path).returncode == 0


def test_a_poller_may_act_on_the_quorum_that_getinfo_reports_during_a_sync(program, tmp_path):
    poller = f"until {build_client(tmp_path, 'variants')} tool; do sleep 0.05; done; echo serving; sleep 99"
    cluster = {"nodes": 3, "quorum": {"device": {"votes": 1}}}
    device = [{"qdevice_register": {"node": 3, "client": "d", "name": "d"}}, {"qdevice_poll": {"client": "d", "name": "d", "cast_vote": False}}]
    steps = [*device, {"partition": [[1], [2], [3]], "settle": False}, {"wait": "10s"}, device[1], {"run": "app"}, {"heal": "all"}, {"wait": "1s"}]
    write_scenario(tmp_path, steps, cluster, programs={"app": {"node": 1, "run": poller}}, needs_quorum=NEEDS, tags=["cannot-fail"])  # it loses no quorum
    done = votesim(program, "run", "--programs", "-v", "s.yaml", cwd=tmp_path)
    assert done.returncode == 0 and ": serving" in done.stdout, done.stderr


@pytest.mark.parametrize("steps, warns", [
    ([{"stop": 3}], True),
    ([{"stop": 3, "expect": {"exit": {"app": 0}}}], False),
    ([{"signal": {"app": "TERM"}}], False),
    ([{"crash": 1}], False),
    ([*RESTART, {"stop": 3}], False),
    ([*RESTART, {"wait": "1m"}, {"stop": 3}], True),
])
def test_an_exit_is_early_unless_it_has_a_recent_cause(program, tmp_path, steps, warns):
    done = check(program, tmp_path, [build_client(tmp_path, "variants"), "quits"], steps, tags=["cannot-fail"])  # it quits before a rule is due
    assert (done.returncode, "[early-exit]" in done.stderr) == (warns, warns), done.stderr


def test_a_shrunk_scenario_keeps_both_keys(program, tmp_path):
    client = [build_client(tmp_path, "backoff", "IGNORES_LOSS")]
    assert check(program, tmp_path, client, ALONE, rules="2m", needs_quorum=NEEDS).returncode == 1
    assert votesim(program, "shrink", "--programs", "-o", "small.yaml", "s.yaml", cwd=tmp_path).returncode in (0, 1)
    shrunk = json.dumps(json.loads(votesim(program, "check", "--json", "small.yaml", cwd=tmp_path).stdout))
    assert '"grace_ns": 120000000000' in shrunk and '"within_ns": 5000000000' in shrunk
    assert "needs_quorum: app" in votesim(program, "run", "--programs", "small.yaml", cwd=tmp_path).stderr
