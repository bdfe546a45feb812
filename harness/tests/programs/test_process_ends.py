"""The verdict on the end of a process does not depend on how the process was started."""

import json
import platform
import re
import signal
import subprocess

import pytest

from harness.support import votesim

from .client_programs import CLIENTS, build_client
from .lives import BACKENDS, prepare, scenario_of

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

STARTS = {
    "direct": "exec {}",
    "forked": "{} forked",
    "wrapped": "{}; exec sleep infinity",
    "passed-on": "{}; exit $?",
    "forked-and-wrapped": "{} forked; exec sleep infinity",
    "piped": "{} | cat",
    "forked-and-piped": "{} forked | cat",
    "read-by-the-shell": "{} | while read line; do :; done",
    "supervised": "{}; sleep 1; ./ends raises 0; sleep infinity",
    "worker": "{} worker",
}
CRASHES = [signal.SIGABRT, signal.SIGSEGV, signal.SIGFPE, signal.SIGILL, signal.SIGBUS, signal.SIGTRAP]
CRASH = ("program-killed", "crash")
LEAVE = [{"stop": 3}, {"wait": "6s"}]
# The arguments of ends.c, the steps, and the verdict without and with client_rules.
ENDINGS = {
    "none": ("raises 0", LEAVE, (None, None)),
    "corosync-stopped": ("raises 0", [{"stop": 1}, {"wait": "6s"}], (None, None)),
    "corosync-killed": ("raises 0", [{"kill": 1}, {"wait": "6s"}], (None, None)),
    "status": ("exits 3", LEAVE, ("program-failed", "early-exit")),
    "status-139": ("exits 139", LEAVE, ("program-killed", "early-exit")),
    "SIGUSR1": ("raises 10", LEAVE, ("program-killed", "early-exit")),
    "overflow": ("overflows 0", LEAVE, CRASH),
    "blocked": ("blocks 0", LEAVE, CRASH),
    **{f"{how}-{each.name}": (f"{how} {each.value}", LEAVE, CRASH) for how in ("raises", "resets", "restores") for each in CRASHES},
}
IN_GATE = ["none", "corosync-stopped", "status", "overflow", "resets-SIGABRT"]
KERNEL_KEEPS_STATUSES = [int(part) for part in re.findall(r"\d+", platform.release())[:2]] >= [6, 15]


@pytest.fixture(name="run", scope="module")
def runner(program, tmp_path_factory):
    """Runs scenarios, and returns the verdicts of each by their rule or warning."""
    directory = prepare(tmp_path_factory.getbasetemp())
    for client in "ends", "tidy":
        build_client(directory, client)

    def run(scenarios, backend="built-in"):
        (directory / "s.yaml").write_text("\n---\n".join(json.dumps(each | {"scenario": name}) for name, each in scenarios.items()))
        command = [str(directory / "refuse"), "filter", program] if backend == "preload" else program
        done = votesim(command, "run", "--programs", "--json=-", *BACKENDS[backend], "s.yaml", cwd=directory, timeout=600)
        assert done.returncode < 2, done.stderr
        return {name: {each.get("warning") or each.get("rule"): each for each in result["verdicts"]}
                for name, result in zip(scenarios, json.loads(done.stdout)["runs"], strict=True)}
    return run


def watched(line, steps, program=None):
    return scenario_of(line, steps, program, tags=["cannot-fail", "program-running"])


def marks_of(ending, backend):
    in_gate = ending in IN_GATE if backend == "built-in" else (ending, backend) == ("status", "preload")
    return [pytest.mark.needs("corosync")] * (backend == "real") + [pytest.mark.full("each ending on each backend")] * (not in_gate)


@pytest.mark.parametrize("ending, backend", [
    pytest.param(ending, backend, marks=marks_of(ending, backend)) for ending in ENDINGS for backend in ("built-in", "preload", "real")
    if KERNEL_KEEPS_STATUSES or ending not in ("blocked", "SIGUSR1")])
def test_each_ending_has_one_verdict(run, ending, backend):
    arguments, steps, verdicts = ENDINGS[ending]
    for rules, verdict in zip([None, {"client_rules": "3s"}], verdicts):
        found = run({start: watched(line.format(f"./ends {arguments}"), steps, rules) for start, line in STARTS.items()}, backend)
        assert {start: list(each) for start, each in found.items()} == dict.fromkeys(STARTS, [verdict] if verdict else [])
        for start in STARTS if verdicts == CRASH and ending != "blocked" else []:
            assert re.search("recurse|on_quorum", found[start][verdict]["stack"]) and "VOTESIM_GDB=app" in found[start][verdict]["debug"]


@pytest.mark.parametrize("ending", ["raises", "reraises-at-once"])
def test_a_crash_is_named_after_the_function_below_its_handler(run, tmp_path, ending):
    subprocess.run(["gcc", "-g", "-pthread", CLIENTS / "ends.c", "-lquorum", "-o", tmp_path / "ends"], check=True)
    found = run({"s": watched(f"exec {tmp_path}/ends {ending} 11", LEAVE)})["s"]["program-killed"]
    assert "crashes (Segmentation fault) in on_quorum" in found["events"] and ("raise_again" in found["stack"]) == (ending != "raises")


def expects(status):
    return [*LEAVE, {"signal": {"app": "TERM"}, "expect": {"exit": {"app": status}}}]


@pytest.mark.parametrize("line, steps, verdicts", [
    ("./ends raises 11 worker", expects(143), ["program-killed"]),
    ("./ends raises 11 worker", expects("any"), ["program-killed"]),
    ("./ends exits 3 worker", expects(143), ["program-failed"]),
    ("./ends exits 3 || exit 1", [*LEAVE, {"expect": {"exit": {"app": 1}}}], []),
    ("./ends raises 11 || exit 1", [*LEAVE, {"expect": {"exit": {"app": 1}}}], ["program-killed"]),
    ("(sleep 5; exec corosync-quorumtool -s); sleep 99", [{"stop": [2, 3]}, {"wait": "6s"}], []),
    ("timeout 5 ./ends raises 0; sleep 99", LEAVE, []),
    ("while sleep 1; do corosync-quorumtool -s | cat; done", [{"stop": [2, 3]}, {"pause": 1}, {"wait": "5s"}, {"resume": 1}, {"wait": "3s"}], []),
    ("sh -c '(sleep 2; exit 3) &'; exec ./ends raises 0", LEAVE, []),
    ("sh -c '(sleep 2; exit 3) &'; sleep 99", LEAVE, ["program-failed"]),
    ("sh -c 'sleep 2; exit 3' | while read line; do :; done", LEAVE, ["program-failed"]),
    ("answer=$(sh -c 'sleep 2; exit 3'); true", LEAVE, []),
    ("./ends raises 0; sleep 5; ./ends exits 3; sleep 99", [{"restart": 1}, {"wait": "15s"}, *LEAVE], ["program-failed"]),
])
def test_which_ends_have_a_reason(run, line, steps, verdicts):
    assert list(run({"s": watched(line, steps)})["s"]) == verdicts


MISSING = ["./missing 2>&1 | logger", "missing 2>&1 | logger", "./missing 2>&1 | tee /run/log | logger", "./missing | cat; sleep 99",
           "./missing 2>&1 | while read line; do :; done", "timeout 99 ./missing 2>&1 | cat", "/etc/passwd 2>&1 | cat", "./missing & wait",
           "nohup ./missing >/dev/null 2>&1 & sleep 99", "./missing; sleep 99", "missing; sleep 99", "(./missing); true", "./missing || true",
           "while :; do missing; sleep 1; done", "sleep 2; ./missing 2>/dev/null | cat", "sh -c './missing | cat'"]
FAILING = ["ls /missing 2>&1 | logger", "ls /missing | grep word | cat", "sleep 2; ls /missing | cat", "ls /missing | cat; rm -f /run/pid",
           "ls /missing & wait", "ls /missing 2>&1 | logger & sleep 99", "perl -e 'sleep 2; exit 3' & wait", "sh -c 'ls /missing | cat'"]
SOUND = ["ls / 2>&1 | logger", "yes | head -1", "ls /missing | cat; sleep 99", "ls /missing; sleep 9 & wait", "ls /missing || sleep 9 & wait",
         "command -v missing || sleep 99", "echo 'missing: not found'; sleep 99", "while ls /missing | grep -q word; do sleep 1; done",
         "sh -c 'count=$(ls /missing | wc -l); rm -f /run/pid'", "sh -c 'missing --version; sleep 99'", "timeout 1 sleep 9 & wait",
         "sh -c 'ls /missing; echo set up' 2>&1 | logger", "(ls /missing; echo set up) | cat",
         "sleep 9 & sleep 1; kill $!; wait", "until corosync-quorumtool -s | grep 'Quorate: *No'; do sleep 1; done"]


@pytest.mark.parametrize("backend", ["built-in", "preload"])
@pytest.mark.parametrize("keys", [{}, {"seed": 1}], ids=json.dumps)
def test_a_shell_hides_no_program_that_fails_to_start(run, backend, keys):
    found = run({f"s{i}": watched(line, [{"stop": [2, 3]}, {"wait": "6s"}]) | keys for i, line in enumerate(MISSING + FAILING + SOUND)}, backend)
    wrong = {line: list(each) for line, each in zip(MISSING + FAILING + SOUND, found.values()) if list(each) != ["program-failed"] * (line not in SOUND)}
    assert not wrong, json.dumps(wrong)


@pytest.mark.parametrize("line, expect, verdicts", [
    ("ls /missing | cat", {"output_exclude": ["panic"]}, ["program-failed"]),
    ("./missing | cat", {"exit": 0}, ["program-failed"]),
    ("ls /missing | wc -l", {"output": ["0"]}, []),
    ("corosync-quorumtool -s | grep -q 'Quorate: *No'", {"exit": 0}, []),
    ("missing || echo fallback", {"output": ["fallback"]}, []),
    ("true; missing", {"exit": 127}, []),
    ("./missing; exit $?", {"output_exclude": ["panic"]}, [None]),  # the failure to execute it, and no warning beside that
])
def test_a_command_fails_before_a_pipe_unless_its_result_is_expected(run, line, expect, verdicts):
    steps = [{"stop": [2, 3]}, {"run": {"node": 1, "command": line}, "expect": expect}]
    assert list(run({"s": watched("sleep 99", steps)})["s"]) == verdicts


@pytest.mark.parametrize("pause, verdicts", [(2, []), (9, ["early-exit"])])
def test_a_start_without_quorum_is_a_reason_for_the_grace_period(run, pause, verdicts):
    """A client of libcpg never reads that quorum has come."""
    scenario = watched(f"timeout {pause} ./tidy none", [], {"client_rules": "6s"})
    assert list(run({"s": scenario | {"steps": [{"start": 1}, {"run": "app"}, {"start": [2, 3]}, {"wait": "15s"}]}})["s"]) == verdicts


def test_an_instance_that_outlives_its_last_client_has_exited_early(run):
    found = run({"s": watched("timeout 2 ./ends raises 0; sleep 99", [{"wait": "9s"}], {"client_rules": "3s"})})["s"]
    assert list(found) == ["early-exit"] and "that had connected has exited" in json.dumps(found)


@pytest.mark.parametrize("habit, fault, verdicts", [
    ("alerts", {"call": "join", "times": 5}, []),
    ("loads", {"call": "join", "times": 5}, []),
    ("alerts-and-leaks", {"call": "join", "times": 5}, ["leak"]),
    ("leaves", {"call": "leave"}, []),
    ("leaves", {"call": "join"}, ["gives-up"]),
])
def test_sound_habits_are_no_findings(run, habit, fault, verdicts):
    scenario = watched(f"./tidy {habit}", [{"wait": "30s"}], {"client_rules": "20s", "check_exits": True})
    scenario["steps"].insert(1, {"fault": {"program": "app", "library": "cpg", "error": "TRY_AGAIN", **fault}})
    assert list(run({"s": scenario})["s"]) == verdicts
