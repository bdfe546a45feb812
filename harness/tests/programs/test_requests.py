"""`requests`, `agree` with `command`, and probe's --request, --state and --setup."""

import json
import re

import pytest
import yaml

from harness.mutation.request_store import DEFECTS, OPTIONS, SOUND, build
from harness.support import votesim

from .test_probe import probe
from .test_probe_cluster import run, violated_rules

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

REAL = pytest.param(["--real"], marks=pytest.mark.needs("corosync"), id="real")
IDLE = "exec sleep 9999"
ON_FIRST = "[ $(hostname | tr -dc 0-9) = 1 ]"
SLOW_PEER = [{"signal": {"app@3": "STOP"}}, {"signal": {"app@2": "KILL"}}, {"run": "app@2"}, {"wait": "10s"}, {"signal": {"app@3": "CONT"}}]
CHECK = {"wait": "12s"}


def keys(request=None, state=None, has_requests=False, **more):
    common = {"program": "app", "within": "5s"}
    return ({"requests": {**common, "command": request, **more}} if request else {}) | (
        {"agree": {**common, "command": state, "has_requests": has_requests}} if state else {})


STORE = keys("./ask put $VOTESIM_REQUEST", "./ask list", has_requests=True, served_by="all")


def ids(done):
    return re.findall(r"^  accept +--known (\S+)", done.stderr, re.M)


@pytest.mark.parametrize("properties, rules, text", [
    (keys("[ -e /run/ready ]", setup="touch /run/ready"), [], ""),
    (keys(f"{ON_FIRST} || ! echo no >&2", served_by="all"), ["request-fails"], "for app@2, app@3;"),
    (keys("echo >> /run/tries; [ $(wc -l < /run/tries) = 4 ]", served_by="all"), [], ""),
    (keys("echo >> /run/tries; [ $(wc -l < /run/tries) = 5 ]"), ["request-fails"], "3 times"),
    (keys("sleep 4"), [], ""),
    (keys("printf waiting; sleep 999"), ["request-hangs"], "\"waiting\"\n            in the daemon, 'sleep'"),
    (keys(state=f"if {ON_FIRST}; then seq 20000; else seq 20000 -1 1; fi"), [], ""),
    (keys(state="echo $(seq 200) $(hostname | tr -dc 0-9)"), ["disagree"], '199 200 1"'),
    (keys(state=f"echo a; {ON_FIRST}"), ["request-fails"], "state command"),
    (keys("echo $VOTESIM_REQUEST >> shared", "hostname; cat shared", True), [], ""),
    (keys("echo $VOTESIM_REQUEST >> shared", "tail -n 3 shared", True), ["lost-write"], "app@1 acknowledged vsq0000"),
])
def test_each_rule_beside_its_control(program, tmp_path, properties, rules, text):
    done = run(program, tmp_path, IDLE, properties, [CHECK], "run", "--share", ".", *["--strict"] * (not rules))
    assert (done.returncode, violated_rules(done)) == (len(rules), rules) and text in done.stderr, done.stderr


@pytest.mark.parametrize("properties, steps, text", [
    (keys("true"), [{"wait": "8s"}], "requests was never due"),
    (keys("true"), [{"stop": [2, 3]}, CHECK], "requests was never due"),
    (keys(state="true"), [CHECK], "the states were always empty"),
])
def test_a_check_that_cannot_fail_is_reported(program, tmp_path, properties, steps, text):
    done = run(program, tmp_path, IDLE, properties, steps, "run", "--strict")
    assert done.returncode == 1 and text in done.stderr, done.stderr


@pytest.mark.parametrize("properties, text", [
    (keys("./missing"), "./missing: not found"),
    (keys("true", setup="echo no disk; exit 3"), 'status 3; its last line was "no disk"'),
    (keys("true", setup="sleep 999"), "has not returned"),
    pytest.param(keys("true", setup="while :; do :; done"), "loops without a system call", marks=pytest.mark.full("time")),
    (keys(state="yes"), "1 MiB"),
    (keys(state="cat /dev/zero"), "1 MiB"),
    (keys(" "), "the text is empty"),
    (keys(state="true", has_requests=True), "needs the top-level key 'requests'"),
    ({"agree": {"program": "app", "within": "5s"}}, "either 'output'"),
    ({"agree": [keys(state="true")["agree"]] * 2}, "only one entry"),
    (keys("true", "true", program="app@1"), "must be that of 'requests'"),
])
def test_bad_commands_give_status_2(program, tmp_path, properties, text):
    done = run(program, tmp_path, IDLE, properties, [CHECK])
    assert done.returncode == 2 and text in done.stderr, done.stderr


def test_rounds_surround_each_fault_and_follow_the_setup(program, tmp_path):
    run(program, tmp_path, IDLE, keys("true", setup="sleep 2"), [{"pause": 3}, {"resume": 3, "after": "2s"}, {"wait": "2s"}],
        "run", "--trace", "t", "--trace-all")
    events = [json.loads(line) for line in (tmp_path / "t").read_text().splitlines()]
    pause = next(each["t"] for each in events if each.get("event") == "node_paused")
    starts = [each for each in events if "command" in each and "status" not in each]
    assert [round((each["t"] - pause) / 1e9, 1) for each in starts if each["node"] == 1] == [-3.1, -1.1, -0.1, 1, 1.9, 3]
    assert len({each["word"] for each in starts[1:]}) == 15


def test_stop_reaches_all_processes_only_with_requests(program, tmp_path):
    steps = [{"wait": "1s"}, {"signal": {"app@1": "STOP"}}, {"wait": "3s", "expect": {"output_exclude": {"app@1": ["tick"]}}},
             {"signal": {"app@1": "CONT"}}, CHECK, CHECK]
    line = "setsid sh -c 'while sleep 1; do echo tick; done' & wait"
    assert [run(program, tmp_path, line, properties, steps).returncode for properties in (keys("true"), {})] == [0, 1]


@pytest.mark.parametrize("backend", [[], REAL, pytest.param(["--real-core"], marks=pytest.mark.needs("corosync"))])
@pytest.mark.parametrize("variant, rules", [("SOUND", []), ("WRITE_IN_EXCHANGE", ["lost-write"]), ("FORGETS_WAITING", ["request-hangs"])])
def test_each_backend_gives_the_verdict(program, tmp_path, backend, variant, rules):
    done = run(program, tmp_path, build(variant, tmp_path), STORE, [*SLOW_PEER, CHECK], "run", "--strict", "--twice", *backend)
    assert (done.returncode, violated_rules(done)) == (len(rules), rules), done.stderr
    assert len(done.stderr.splitlines()) < 25 and ("signal app@3 STOP" in done.stderr) == bool(rules)


@pytest.mark.parametrize("line", ["setsid -f ./store", "while :; do ./store; sleep 1; done"])
def test_a_daemon_that_restarts_everywhere_may_forget(program, tmp_path, line):
    build("SOUND", tmp_path)
    done = run(program, tmp_path, line, STORE | {"tags": ["program-failed"]}, [{"kill": "all"}, {"start": "all", "after": "28s"}, CHECK])
    assert done.returncode == 0 and "cannot-fail" not in done.stdout, done.stderr + done.stdout


@pytest.mark.parametrize("backend", [[], REAL])
def test_a_write_just_after_a_cut_is_in_doubt(program, tmp_path, backend):
    late = keys("sleep 0.1; ./ask put $VOTESIM_REQUEST", "./ask list", True) | {"cluster": {"nodes": 5}}
    done = run(program, tmp_path, build("SOUND", tmp_path), late, [{"isolate": [1, 2]}, {"heal": "all"}, CHECK], "run", *backend)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("variant", ["WRITE_IN_EXCHANGE", "FORGETS_WAITING"])
def test_a_recording_repeats_the_verdict(program, tmp_path, variant):
    done = run(program, tmp_path, build(variant, tmp_path), STORE, [*SLOW_PEER, CHECK], "run", "--record", "r")
    again = votesim(program, "run", "r", cwd=tmp_path)
    assert again.returncode == 1 and violated_rules(again) == violated_rules(done) and again.stdout.split()[1] == done.stdout.split()[1], again.stderr


def test_swarm_finds_a_lost_write(program, tmp_path):
    done = run(program, tmp_path, build("LOWEST_DONATES", tmp_path), STORE, [CHECK], "swarm", "--seed", "0", "--runs", "12", "--output", "found")
    assert done.returncode == 1, done.stdout
    assert "lost-write" in violated_rules(votesim(program, "run", "--programs", "found", cwd=tmp_path))


def test_shrink_keeps_a_lost_write(program, tmp_path):
    steps = [{"pause": 2, "for": "1s"}, {"signal": {"app@1": "KILL"}}, {"run": "app@1"}, CHECK]
    run(program, tmp_path, build("LOWEST_DONATES", tmp_path), STORE, steps, "shrink", "--output", "small.yaml")
    assert "pause" not in (tmp_path / "small.yaml").read_text()
    assert violated_rules(votesim(program, "run", "--programs", "small.yaml", cwd=tmp_path)) == ["lost-write"]


# ---- probe ----

@pytest.mark.parametrize("variant", [each if each in ("MINORITY_WRITES", "SEND_GIVES_UP") else pytest.param(each, marks=pytest.mark.full("time"))
                                     for each in DEFECTS])
def test_probe_finds_each_defect_and_its_file_repeats_it(program, tmp_path, variant):
    rule, name = DEFECTS[variant]
    done = votesim(program, "probe", *OPTIONS, "--only", f"cluster-{name}", "-o", "out", "--", build(variant, tmp_path), cwd=tmp_path, timeout=300)
    assert done.returncode == 1 and any(each.startswith(rule) for each in ids(done)), done.stderr
    assert f"found {rule.split(':')[0]} in probe-cluster-{name}: " in done.stdout
    rerun = ["run", "--programs", f"out/probe-cluster-{name}.yaml"]
    assert sorted(ids(votesim(program, *rerun, cwd=tmp_path))) == sorted(ids(done))
    for known in "lost-write:without-quorum", "lost-write:peer-failure":
        assert (votesim(program, *rerun, "--known", known, cwd=tmp_path).returncode == 0) == (rule in (known, known.removesuffix(":peer-failure")))


@pytest.mark.parametrize("variant", [each if each == "OK_LAST_WORDS" else pytest.param(each, marks=pytest.mark.full("time")) for each in SOUND])
def test_the_summary_says_what_was_checked(program, tmp_path, variant):
    done = probe(program, tmp_path, [build(variant, tmp_path)], *OPTIONS, "--strict", "--only", "cluster-all-apart")
    assert done.returncode == 0 and "1 of 2 checks of the service skipped" in done.stdout, done.stderr + done.stdout
    assert ("keep only the newest 12 items" in done.stdout) == ("not applicable: lost-write" in done.stdout) == (variant == "OK_LAST_WORDS")


def test_the_summary_draws_no_conclusion_from_a_run_with_a_crash(program, tmp_path):
    helper = "while sleep 5; do [ -e /run/asked ] && rm /run/asked && sh -c 'kill -SEGV $$'; done"
    done = probe(program, tmp_path, ["sh", "-c", f"{helper} & exec {build('SOUND', tmp_path)}"], "--grace=5s", "--only=cluster-start",
                 "-v", "--request", "touch /run/asked; ./ask put $VOTESIM_REQUEST", "--state", "./ask list")
    assert done.returncode == 1 and "an instance crashes or loops" in done.stdout, done.stdout
    assert "lost-write was checked" not in done.stdout and "has_requests" not in done.stdout, done.stdout


def test_the_node_that_acknowledges_is_the_holder_and_commands_stay_text(program, tmp_path):
    request = "[ $(hostname | tr -dc 0-9) = 2 ] &&\n./ask put \"$VOTESIM_REQUEST\" # {a: 'b'}, <c>; $app | \\"
    done = probe(program, tmp_path, [build("SOUND", tmp_path)], "--request", request, "--only", "cluster-holder-crashed", "-o", "out")
    written = yaml.safe_load((tmp_path / "out/probe-cluster-holder-crashed.yaml").read_text())
    assert written["requests"]["command"] == request and {"crash": 2} in written["steps"]
    assert "served_by: one" in done.stdout and ids(done) == ["request-fails:peer-failure"]
    assert len(list(tmp_path.glob("out/probe-cluster-held-*")) + list(tmp_path.glob("out/probe-cluster-sends-*"))) == 14


@pytest.mark.parametrize("options, text", [
    (["--request", "./missing"], "./missing: not found"),
    (["--request", "./ask wrong"], '"bad request"'),
    (["--request", "echo asking; sleep 9999"], '"asking"'),
    (["--state", "hostname"], "differ"),
    (["--state", "true"], "always empty"),
    (["--request", "./ask put ${VOTESIM_REQUEST}"], "matrix value"),
    (["--setup", "true"], "requires --request"),
])
def test_probe_refuses_commands_that_fail_without_a_fault(program, tmp_path, options, text):
    done = probe(program, tmp_path, [build("SOUND", tmp_path)], *options)
    assert (done.returncode, done.stdout) == (2, "") and text in done.stderr, done.stderr


@pytest.mark.full("Pacemaker")
def test_pacemaker_loses_only_writes_without_quorum(program, tmp_path):
    done = probe(program, tmp_path, ["pacemakerd"], "-v", "--only", "cluster-other-isolated", "--setup", "crm_attribute -n stonith-enabled -v false",
                 "--request", "crm_attribute -n $VOTESIM_REQUEST -v 1", "--state", "cibadmin -Q")
    assert ids(done) == ["lost-write:without-quorum"] and "served_by: all, has_requests: true" in done.stdout, done.stderr
