"""probe on a member of a process group that has a timer; and libcpg during a sync."""

import json
import re

import pytest

from harness.support import votesim

from .client_programs import build_client
from .test_probe import ROLE, findings, probe

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

EXITS = ["--check-exits"]


@pytest.fixture(scope="session")
def directory(program, tmp_path_factory):
    """It has the scenarios of the sound client, which takes its habits from a file."""
    path = tmp_path_factory.mktemp("member")
    build_client(path, "member")
    (path / "start").write_text("exec ./member $(cat habits)")
    (path / "habits").touch()
    done = probe(program, path, ["sh", "start"], *ROLE, *EXITS, "--only", "cluster-start", "-o", "out")
    assert done.returncode == 0 and "because it joins a process group" in done.stdout, done.stderr
    return path


@pytest.mark.parametrize("habit, scenario, rule", [
    ("keeps-timer", "loss-midway-in-delay-after-gain", "needs_quorum"),
    ("keeps-timer", "loss-early-in-delay-at-reconnect", "needs_quorum"),
    ("knows-no-device", "quorum-device", "crash"),
    ("has-short-buffer", "64-nodes", "crash"),
    ("leaks", "repeated-changes", "leak"),
    ("misses-peer", "cluster-other-killed-briefly", "crash"),
    ("trusts-join", "cpg-join-try-again-at-start", "crash"),
    ("trusts-send", "cpg-mcast-joined-try-again-at-start", "crash"),
    ("joins-once", "corosync-killed", "deaf"),
    ("gives-up", "cpg-join-try-again-at-start", "gives-up"),
    ("gives-up", "cpg-mcast-joined-try-again-at-start", "gives-up"),
    ("exits-with-0", "corosync-stopped", "exit-zero"),
    ("leaves", "leave-and-join", None),
    ("never-reads", "leave-and-join", None),
])
def test_a_scenario_tells_a_habit_from_the_sound_client(program, directory, habit, scenario, rule):
    for habits, rules in ("", []), (habit, [rule] if rule else []):
        (directory / "habits").write_text(habits)
        done = votesim(program, "run", "-q", "--programs", f"out/probe-{scenario}.yaml", cwd=directory)
        assert (done.returncode, findings(done)[0][:1]) == (len(rules), rules), done.stderr


@pytest.mark.parametrize("habits, options, status, words", [
    ("only-cpg", ["--strict", "--only", "corosync-killed"], 0, "0 findings"),
    ("only-cpg never-reads", ["--only", "leave-and-join"], 1, "confchg event of libcpg unread"),
    ("exits-with-0", ["--only", "corosync-stopped"], 0, "with status 0 after an error in 1 run; --check-exits"),
    ("needs-peer", [*ROLE, "--holders", "all", "--strict", "--only", "cluster-start"], 0, "a lone instance does not take the role"),
    ("detaches needs-quorum", ["-v", "--agree", "group:", "--strict", "--only", "cluster-all-apart"], 0, "--agree was checked in 1"),
    ("wants-no-peer", ["--only", "leave-and-join", "-o", "files"], 0, 'status 3 before anything failed; its last line was "already running"'),
    ("wants-no-peer", ["--agree", "group:", "--only", "cluster-*"], 2, "cannot run as several instances"),
])
def test_the_summary(program, directory, habits, options, status, words):
    done = probe(program, directory, ["./member", *habits.split()], *options)
    assert done.returncode == status and words in done.stdout + done.stderr, done.stdout + done.stderr


@pytest.mark.full("a probe for each")
@pytest.mark.parametrize("habits, status", [("detaches", 0), ("needs-peer needs-quorum", 0), ("wants-no-peer", 2)])
def test_a_sound_member_has_no_finding(program, directory, habits, status):
    done = probe(program, directory, ["./member", *habits.split()], "--strict", *ROLE, *EXITS, "--holders", "all", "--agree", "group:")
    assert done.returncode == status and " 0 findings" in done.stdout, done.stderr


def run_in_sync(program, directory, declared, *options):
    """A device that does not answer holds the sync from 2 s to 32 s after the program's start."""
    device = {"node": 1, "client": "device", "name": "Q"}
    (directory / "sync.yaml").write_text(json.dumps({
        "scenario": "sync", "cluster": {"nodes": 3, "quorum": {"device": {"model": "net", "timeout": "60s", "sync_timeout": "30s"}}},
        "programs": {"app": {"node": 1, **declared}},
        "steps": [{"start": "all"}, {"qdevice_register": device}, {"qdevice_poll": {**device, "cast_vote": True}},
                  {"run": "app"}, {"wait": "2s"}, {"stop": 3}, {"wait": "40s"}]}))
    return votesim(program, "run", "--programs", *options, "sync.yaml", cwd=directory)


@pytest.mark.needs("virtual nodes", "corosync")
@pytest.mark.parametrize("connection, join", [("old", "cpg_join 1 late"), ("new", "cpg_join 6 at once")])
def test_each_call_during_a_sync_is_answered_as_by_corosync(program, tmp_path, connection, join):
    declared = {"run": [build_client(tmp_path, "during_sync"), connection]}
    simulated, real = (set(re.findall("result: (.*)", run_in_sync(program, tmp_path, declared, "-v", *more).stdout)) for more in ([], ["--real"]))
    assert simulated == real and len(real) == 28 and join in real


def test_joining_without_a_pause_during_a_sync_is_a_hot_retry(program, directory):
    done = run_in_sync(program, directory, {"run": "sleep 5; exec ./member only-cpg never-pauses", "client_rules": True})
    assert done.returncode == 1 and "hot-retry:" in done.stderr, done.stderr


@pytest.mark.parametrize("habit, status", [("", 0), ("leaks", 1)])
def test_a_leak_is_found_between_two_memberships_that_both_last(program, directory, habit, status):
    steps = [{"start": "all"}, {"run": "app"}, *[{"wait": "70s"}, {"stop": 3}, {"wait": "70s"}, {"start": 3}] * 4]
    app = {"node": 1, "run": f"./member {habit}", "client_rules": True}
    (directory / "leak.yaml").write_text(json.dumps({"scenario": "s", "cluster": {"nodes": 3}, "programs": {"app": app}, "steps": steps}))
    done = votesim(program, "run", "-q", "--programs", "leak.yaml", cwd=directory)
    assert (done.returncode, "descriptors have grown" in done.stderr) == (status, bool(status)), done.stderr
