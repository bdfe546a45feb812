"""progress: when its clock runs, and what it reports."""

import json
import re

import pytest

from harness.support import votesim

from .machine_runs import write_scenario

pytestmark = pytest.mark.needs("namespaces")

PROGRESS = {"output": {"app": ["moved"]}, "every": "20s"}
NOT_CHECKED = "progress was not checked: its clock never ran for 20 s"
ONCE, TWICE, LONG = ({"wait": time} for time in ("22s", "42s", "3m"))


def daemon(script="exec sleep 9999", node="all"):
    return {"node": node, "boot": True, "run": script}


def check(program, tmp_path, steps, *options, nodes=3, cluster=None, **keys):
    write_scenario(tmp_path, steps, {"nodes": nodes, **(cluster or {})}, **{"programs": {"app": daemon()}, "progress": PROGRESS} | keys)
    return votesim(program, "run", "--programs", *options, "s.yaml", cwd=tmp_path)


def blamed(done):
    """The instances that a violation names; "" if progress was not checked; None if it holds."""
    text = done.stdout + done.stderr
    found = re.findall(r"undisturbed and in a (?:majority|quorate partition): (.*)", text)
    assert done.returncode == len(found) + (NOT_CHECKED in text), text
    return found[0] if found else "" if NOT_CHECKED in text else None


@pytest.mark.parametrize("fault", [{"crash": 1}, {"isolate": 1}, {"freeze": 1}, {"pause": 1}, {"stop": 1}, {"kill": 1},
                                   {"signal": {"app@1": "KILL"}}], ids=json.dumps)
def test_the_majority_must_move_while_a_fault_lasts(program, tmp_path, fault):
    assert blamed(check(program, tmp_path, [fault, ONCE])) == "app@2 app@3"


HEAL = {"heal": "all"}
EXCUSES = [
    ([{"crash": [1, 2]}], [{"start": 1}]),
    ([{"partition": [[1], [2], [3]]}], [HEAL]),
    ([{"pause": "all"}], [{"resume": "all"}]),
    ([{"freeze": [1, 2]}], [{"resume": [1, 2]}]),
    ([{"signal": {"app@1": "KILL"}}, {"signal": {"app@2": "TERM"}}], [{"run": "app@1"}]),
    ([{"signal": {"app@1": "STOP"}}], [{"signal": {"app@1": "CONT"}}]),
    ([{"link": {"between": [1, 2], "up": False}}], [HEAL]),
    ([{"link": {"from": 1, "to": 2, "latency": "50ms"}}], [HEAL]),
    ([{"link": {"between": [1, 2], "loss": "1%"}}], [{"link": {"between": [1, 2], "loss": "0%"}}]),
    ([{"disk": {"node": 1, "slow": "1s"}}], [HEAL]),
    ([{"disk": {"node": 1, "full": True, "error": "EIO"}}, {"disk": {"node": 1, "full": False}}], [{"disk": {"node": 1, "error": "none"}}]),
    ([{"pause": 1}, {"disk": {"node": 1, "slow": "1s"}}], [{"resume": 1}, HEAL]),
    ([{"clock": {"node": 1, "drift": "-50%"}}], [{"clock": {"node": 1, "drift": "0%"}}]),
    ([{"clock": {"node": 1, "jump": "1h"}}], None),
    ([{"isolate": 1, "for": "100ms"}], None),
    ([{"restart": 1}], None),
]


@pytest.mark.parametrize("fault, end", EXCUSES, ids=[json.dumps(fault) for fault, _ in EXCUSES])
def test_a_fault_excuses_those_it_touches_while_it_lasts_and_for_one_period_more(program, tmp_path, fault, end):
    steps = [*fault, LONG, *end] if end else fault
    assert blamed(check(program, tmp_path, [*steps, {"wait": "30s"}])) == ""
    assert blamed(check(program, tmp_path, [*steps, TWICE]))


@pytest.mark.needs("corosync")
@pytest.mark.parametrize("fault, instances", [({"crash": 1}, "app@2 app@3"), ({"link": {"between": [1, 2], "mtu": 1400}}, "")])
def test_with_real_daemons(program, tmp_path, fault, instances):
    assert blamed(check(program, tmp_path, [fault, ONCE], "--real")) == instances


def test_a_fault_outside_the_partition_is_no_excuse(program, tmp_path):
    steps = [{"disk": {"node": 1, "slow": "1s"}}, {"signal": {"app@1": "STOP"}}, {"isolate": 1}, ONCE]
    assert blamed(check(program, tmp_path, steps)) == "app@2 app@3"


def test_the_majority_is_of_instances_not_of_nodes(program, tmp_path):
    programs = {"app": daemon(node=[1, 2, 3])}
    assert blamed(check(program, tmp_path, [{"crash": [1, 2]}, LONG], nodes=5, programs=programs)) == ""
    assert blamed(check(program, tmp_path, [{"crash": [4, 5]}, ONCE], nodes=5, programs=programs)) == "app@1 app@2 app@3"


TWO_NODE = {"quorum": {"two_node": 1}}
CLIENT = "corosync-quorumtool -s; exec sleep 9999"


@pytest.mark.parametrize("nodes, cluster, script, faults, instances", [
    *((2, TWO_NODE, "exec sleep 9999", [{fault: 2}], "app@1") for fault in ("crash", "stop", "kill", "freeze", "pause", "isolate")),
    (2, {"quorum": {"device": {"model": "net", "votes": 1}}, "qnetd": True}, "exec sleep 9999", [{"crash": 1}], "app@2"),
    (4, {"quorum": {"auto_tie_breaker": 1}}, "exec sleep 9999", [{"partition": [[1, 2], [3, 4]]}], "app@1 app@2"),
    (3, {"quorum": {"device": {"model": "net", "votes": 2, "net": {"algorithm": "lms"}}}, "qnetd": True}, CLIENT, [{"crash": [1, 2]}], "app@3"),
    # It has no quorum; it may count a majority of its own; it cannot know that its peer has died.
    (2, {}, CLIENT, [{"crash": 2}], ""),
    (3, {"quorum": {"device": {"model": "net", "votes": 2, "net": {"algorithm": "lms"}}}, "qnetd": True}, "exec sleep 9999", [{"crash": [1, 2]}], ""),
    (2, TWO_NODE, CLIENT, [{"signal": {"app@2": "KILL"}}], ""),
], ids=json.dumps)
def test_a_quorate_partition_must_move_without_a_majority(program, tmp_path, nodes, cluster, script, faults, instances):
    def result(line):
        done = check(program, tmp_path, [{"wait": "1s"}, *faults, TWICE], nodes=nodes, cluster=cluster, tags=["H3"],
                     programs={"app": daemon(line), "other": daemon(script)})
        return blamed(done)

    assert result(script) == instances
    assert result(script.replace("exec sleep 9999", "while sleep 5; do echo moved; done")) == (None if instances else "")


@pytest.mark.parametrize("other, fault, instances", [
    (daemon(node=3), {"crash": 3}, ""),
    (daemon(node=3), {"signal": {"other": "STOP"}}, ""),
    (daemon(), {"crash": 3}, "app@1 app@2"),
    (daemon("true", node=3), {"crash": 3}, "app@1 app@2"),
    (daemon(node="qnetd"), {"isolate": "qnetd"}, ""),
    (daemon(node="qnetd"), {"crash": "qnetd"}, ""),
    (daemon(node="qnetd"), {"freeze": "qnetd", "for": "1m"}, ""),
    (daemon(node="qnetd"), {"crash": 3}, "app@1 app@2"),
])
def test_another_program_that_has_lost_its_majority_is_an_excuse(program, tmp_path, other, fault, instances):
    cluster = {"qnetd": True, "quorum": {"device": {"model": "net", "votes": 1}}} if other["node"] == "qnetd" else {}
    done = check(program, tmp_path, [{"wait": "1s"}, fault, ONCE], cluster=cluster, programs={"app": daemon(), "other": other})
    assert blamed(done) == instances


@pytest.mark.parametrize("app, instances", [
    (daemon("sleep 5"), "app@1 (exited) app@2 (exited) app@3 (exited)"),
    ({"node": "all", "run": "sleep 5; exit 1"}, "app@1 (exited) app@2 (exited) app@3 (exited)"),
    ({"node": "all", "run": "sleep 5"}, ""),
])
def test_an_exit_without_a_cause_is_no_excuse_unless_the_work_is_done(program, tmp_path, app, instances):
    assert blamed(check(program, tmp_path, [{"run": "app"}, ONCE], programs={"app": app})) == instances


@pytest.mark.parametrize("fault, instances", [([], "app@1 app@2 app@3"), ([{"isolate": 1}], "app@2 app@3"), ([{"partition": [[1], [2], [3]]}], "")])
def test_without_corosync_the_network_defines_the_partitions(program, tmp_path, fault, instances):
    scenario = {"scenario": "s", "cluster": {"nodes": 3}, "programs": {"app": {"node": "all", "run": "exec sleep 9999"}}, "progress": PROGRESS,
                "steps": [{"run": "app"}, *fault, ONCE]}
    (tmp_path / "s.yaml").write_text(json.dumps(scenario))
    assert blamed(votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path)) == instances


@pytest.mark.parametrize("end", ["exit 0", "exit 1", "kill -9 $$"])
@pytest.mark.parametrize("fault", [[{"isolate": 3}, HEAL], [{"pause": "all", "for": "1s"}], [{"signal": {"app": "CONT"}}]], ids=json.dumps)
def test_an_old_fault_excuses_no_exit(program, tmp_path, fault, end):
    def result(rounds):
        app = daemon(f"for i in $(seq {rounds}); do echo moved; sleep 15; done; {end}")
        return blamed(check(program, tmp_path, [ONCE, *fault, LONG], "--strict", programs={"app": app}))

    assert (result(7), result(99)) == ("app@1 (exited) app@2 (exited) app@3 (exited)", None)


def test_another_program_that_fails_by_itself_is_no_excuse(program, tmp_path):
    assert blamed(check(program, tmp_path, [TWICE], programs={"app": daemon(), "other": daemon("sleep 5; exit 1", node=3)}))


@pytest.mark.parametrize("restored, instances", [([1, 2], "app@1 app@2 app@3"), ([1, 3], "")])
def test_the_fault_of_one_link_ends_when_that_link_is_back(program, tmp_path, restored, instances):
    steps = [{"link": {"between": nodes, "number": 1, "up": up}} for nodes, up in (([1, 2], False), (restored, True))]
    assert blamed(check(program, tmp_path, [*steps, LONG], cluster={"links": 2})) == instances


def test_any_text_of_any_instance_counts(program, tmp_path):
    programs = {"a": daemon("sleep 15; echo one; sleep 30; echo two; sleep 99", 1), "b": daemon("sleep 30; echo three; sleep 99", 2)}
    progress = PROGRESS | {"output": {"a": ["one", "two"], "b": ["three"]}}
    assert blamed(check(program, tmp_path, [{"wait": "55s"}], "--strict", programs=programs, progress=progress)) is None


def test_a_violation_has_the_length_of_the_silence_and_the_last_line(program, tmp_path):
    programs = {"app": daemon("sleep 10; echo moved on; sleep 25; echo moved again; sleep 99", 1)}
    done = check(program, tmp_path, [{"wait": "15s"}, {"wait": "18s", "name": "overdue"}, LONG], nodes=1, programs=programs)
    assert blamed(done) == "app" and "overdue" in done.stderr
    assert re.search(r'none from 10(\.\d+)? s to 35(\.\d+)? s; the last one before:\s+app on node 1 at [\d.]+ s: "moved on"', done.stderr), done.stderr


def test_a_run_that_is_too_short_fails_strict(program, tmp_path):
    done = check(program, tmp_path, [{"wait": "19s"}], "--strict")
    assert done.returncode == 1 and NOT_CHECKED in done.stderr and "expectation" not in done.stdout


def test_a_recording_and_a_shrunk_scenario_keep_the_violation(program, tmp_path):
    assert blamed(check(program, tmp_path, [{"isolate": 1}, HEAL, TWICE], "--record", "r"))
    assert votesim(program, "shrink", "--programs", "-o", "small.yaml", "s.yaml", cwd=tmp_path).returncode == 0
    assert "partition" not in (tmp_path / "small.yaml").read_text()
    for arguments in (["r"], ["--programs", "small.yaml"]):
        assert blamed(votesim(program, "run", *arguments, cwd=tmp_path))
