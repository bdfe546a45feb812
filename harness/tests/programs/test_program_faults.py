"""`fault` in the calls of real programs, through the installed libvotequorum and libquorum; and their libquorum connections."""

import json

import pytest

from harness.support import votesim
from harness.tests.programs import quorum_caller
from harness.tests.programs.machine_runs import write_scenario
from harness.tests.programs.quorum_caller import results, run, trace

pytestmark = pytest.mark.needs("a compiler, and corosync's client libraries")

DOCUMENTED = ["TRY_AGAIN", "INVALID_PARAM", "ACCESS", "LIBRARY", "INTERRUPT", "NOT_SUPPORTED", "MESSAGE_ERROR", "NO_MEMORY"]
OTHERS = ["BAD_HANDLE", "NOT_EXIST", "EXIST", "BUSY", "TIMEOUT", "TOO_BIG", "NAME_TOO_LONG", "FAILED_OPERATION", "NO_SPACE"]
REQUESTS = {"votequorum": ["getinfo", "setexpected", "setvotes", "trackstart", "trackstop", "qdevice_register", "qdevice_unregister", "qdevice_update",
                           "qdevice_poll", "qdevice_master_wins"],
            "quorum": ["getquorate", "trackstart", "trackstop"]}
FINISH = [{"run": "app"}, {"wait": "30s", "expect": {"exit": {"app": 0}}}]


@pytest.fixture(scope="module")
def caller(tmp_path_factory):
    return quorum_caller.build(tmp_path_factory.mktemp("caller"))


def fault(call, error, **keys):
    return {"fault": {"program": "app", "call": call, "error": error, **keys}}


@pytest.fixture
def calls(program, caller, tmp_path):
    """Runs the caller on node 1 after these steps, requires a strict pass, and returns its results."""
    def run_calls(words, steps, *options):
        done = run(program, tmp_path, {"app": {"node": 1, "run": [caller, *words.split()]}}, [*steps, *FINISH], "--strict", *options)
        assert done.returncode == 0, done.stdout + done.stderr
        return results(tmp_path)
    return run_calls


@pytest.mark.parametrize("library", REQUESTS)
def test_every_error_of_initialize(calls, library):
    errors = DOCUMENTED + OTHERS
    got = calls(library + " initialize" * (len(errors) + 1), [fault("initialize", error) for error in errors])
    assert got == [f"initialize {error}" for error in [*errors, "OK"]]


@pytest.mark.parametrize("library", REQUESTS)
def test_every_documented_error_of_every_request(calls, library):
    errors = sorted(DOCUMENTED, key="LIBRARY".__eq__)
    words = "".join(" initialize" + f" {call}" * len(errors) + " finalize" for call in REQUESTS[library])
    got = calls(library + words, [fault(call, error) for call in REQUESTS[library] for error in errors])
    assert got == [line for call in REQUESTS[library] for line in ["initialize OK", *(f"{call} {error}" for error in errors), "finalize OK"]]


def test_a_failed_request_has_no_effect(calls, tmp_path):
    assert calls("initialize trackstart trackstop", [fault("trackstart", "TRY_AGAIN")])[1:] == ["trackstart TRY_AGAIN", "trackstop NOT_EXIST"]
    assert not [event for event in trace(tmp_path) if "callback" in event]


def test_library_closes_the_connection(calls):
    assert calls("initialize getinfo getinfo finalize initialize getinfo", [fault("getinfo", "LIBRARY")]) == [
        "initialize OK", "getinfo LIBRARY", "getinfo LIBRARY", "finalize OK", "initialize OK", "getinfo OK"]


@pytest.mark.parametrize("library", ["votequorum", "quorum", "quorum1"])
def test_dispatch_fails_at_the_next_event(calls, library):
    assert calls(library + " initialize trackstart dispatch finalize" * 2, [fault("dispatch", "LIBRARY")]) == [
        line for result in ("LIBRARY", "OK") for line in ("initialize OK", "trackstart OK", f"dispatch {result}", "finalize OK")]


def test_a_full_totem_queue(calls):
    assert calls("initialize setexpected setexpected", [fault("setexpected", "NO_RESOURCES")])[1:] == ["setexpected NO_RESOURCES", "setexpected OK"]


@pytest.mark.parametrize("faults, failing", [
    ([{"times": 3}], [1, 2, 3]),
    ([{"nth": 2}], [2]),
    ([{"nth": 3, "times": 2}], [3, 4]),
    ([{"for": "3500ms"}], [1, 2]),
    ([{"for": "3500ms", "nth": 1}], [1, 2, 3, 4]),
    ([{"for": "1500ms", "nth": 4}], [4, 5]),
    ([{"nth": 4}, {"nth": 2}], [2, 4]),
])
def test_which_calls_fail(calls, faults, failing):
    """The calls are made 2, 3, ... 7 s after the step."""
    got = calls("initialize sleep 1" + " sleep 1 getinfo" * 6, [fault("getinfo", "ACCESS", **keys) for keys in faults])
    assert [number for number, line in enumerate(got) if line != ("getinfo OK" if number else "initialize OK")] == failing


@pytest.mark.parametrize("words, call", [("initialize retry getinfo", "getinfo"), ("retry initialize", "initialize")])
def test_time_passes_for_a_program_that_retries_without_a_pause(calls, words, call):
    assert calls(words + " finalize", [fault(call, "TRY_AGAIN", **{"for": "5s"})])[-1] == "finalize OK"


def test_a_fault_for_one_library(calls):
    assert calls("initialize quorum initialize", [fault("initialize", "ACCESS", library="quorum")]) == ["initialize OK", "initialize ACCESS"]


def test_a_fault_reaches_a_daemonized_process(calls):
    assert calls("daemon sleep 1 initialize", [fault("initialize", "ACCESS")]) == ["initialize ACCESS"]


def test_each_instance_gets_the_fault_and_no_other_program(program, caller, tmp_path):
    words = [caller, "initialize", "getinfo", "getinfo"]
    steps = [fault("getinfo", "ACCESS"), fault("getinfo", "INTERRUPT", program="app@2"), {"run": "other"}, *FINISH]
    done = run(program, tmp_path, {"other": {"node": 1, "run": words}, "app": {"node": [1, 2], "run": words}}, steps)
    assert done.returncode == 0, done.stderr
    assert [results(tmp_path, name)[1:] for name in ("other", "app@1", "app@2")] == [
        ["getinfo OK", "getinfo OK"], ["getinfo ACCESS", "getinfo OK"], ["getinfo ACCESS", "getinfo INTERRUPT"]]


def test_a_fault_for_a_node_reaches_its_commands(program, caller, tmp_path):
    steps = [{"fault": {"node": 2, "call": "getinfo", "error": "ACCESS"}},
             *({"run": {"node": node, "command": f"{caller} initialize getinfo"}, "expect": {"exit": 0}} for node in (1, 2, 2))]
    write_scenario(tmp_path, steps, {"nodes": 2})
    done = votesim(program, "run", "--programs", "--strict", "--trace", "trace", "s.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    assert results(tmp_path, "command")[1::2] == ["getinfo OK", "getinfo ACCESS", "getinfo OK"]


def test_a_program_does_not_take_the_fault_of_a_simulated_client(program, caller, tmp_path):
    steps = [{"fault": {"node": 1, "call": "getinfo", "error": "ACCESS"}}, *FINISH, {"getinfo": {"node": 1}, "expect": {"reply": "ACCESS"}}]
    done = run(program, tmp_path, {"app": {"node": 1, "run": [caller, "initialize", "getinfo"]}}, steps, "--strict")
    assert (done.returncode, results(tmp_path)[1]) == (0, "getinfo OK"), done.stderr


def test_an_unused_fault_is_a_warning(program, caller, tmp_path):
    done = run(program, tmp_path, {"app": {"node": 1, "run": [caller, "initialize", "getinfo"]}}, [fault("getinfo", "ACCESS", nth=2), *FINISH], "--strict")
    assert done.returncode == 1 and "the fault was never used: the program made no further matching call" in done.stderr
    assert "unused" not in votesim(program, "lint", "s.yaml", cwd=tmp_path).stdout  # it cannot know


def test_an_unused_fault_is_found_among_many(program, caller, tmp_path):
    steps = [*[fault("getinfo", "ACCESS")] * 41, *FINISH]
    done = run(program, tmp_path, {"app": {"node": 1, "run": [caller, "initialize", *["getinfo"] * 40]}}, steps, "--strict")
    assert done.returncode == 1 and "step 41 (fault)" in done.stderr


def test_shrink_simplifies_a_fault(program, caller, tmp_path):
    steps = [fault("setvotes", "ACCESS"), fault("getinfo", "ACCESS", nth=2, **{"for": "5s"}), {"run": "app"}]
    write_scenario(tmp_path, steps, programs={"app": {"node": 1, "run": [caller, "initialize", "getinfo", "getinfo"]}}, never={"output": {"app": ["ACCESS"]}})
    done = votesim(program, "shrink", "--programs", "s.yaml", cwd=tmp_path)
    assert [line.strip() for line in done.stdout.splitlines() if "- fault" in line] == ["- fault: {program: app, call: getinfo, error: ACCESS}"], done.stderr


def test_a_recording_replays_the_faults(program, calls, tmp_path):
    steps = [fault("initialize", "TRY_AGAIN", library="quorum"), fault("getquorate", "ACCESS", nth=2, **{"for": "1s"}), fault("dispatch", "LIBRARY")]
    calls("quorum initialize initialize getquorate getquorate trackstart dispatch", steps, "--record", "r.recording")
    live = trace(tmp_path)
    done = votesim(program, "run", "--strict", "--trace", "trace", "r.recording", cwd=tmp_path)
    assert (done.returncode, trace(tmp_path)) == (0, live), done.stderr
    assert [(event["reply"], event["error"]) for event in live if event.get("error", 1) != 1] == [("initialize", 6), ("getquorate", 11), ("dispatch", 2)]


@pytest.mark.parametrize("keys, message", [
    ({"call": "fd_get"}, "cannot inject ACCESS into fd_get of a real program: the library answers this call without corosync"),
    ({"call": "finalize"}, "the library answers this call without corosync"),
    ({"call": "dispatch"}, "only by closing the connection: use LIBRARY"),
    ({"error": "NO_RESOURCES"}, "a full totem queue affects only"),
    ({"library": "quorum"}, "libquorum has no function getinfo"),
    ({"program": "ap"}, "did you mean 'app'"),
    ({"node": 1}, "write 'program: NAME@NODE'"),
    ({"slow": "1s"}, "slow: a fault for a program does not take it"),
    ({"times": 2, "for": "1s"}, "use only one of them"),
    ({"for": "0s"}, "a duration above 0"),
    ({"nth": 0}, "nth"),
    ({"program": None}, "missing key 'node' or 'program'"),
    ({"program": None, "node": 1, "client": "a", "nth": 2}, "nth: only a fault for real programs takes it"),
])
def test_refusals(program, tmp_path, keys, message):
    step = {key: value for key, value in (fault("getinfo", "ACCESS")["fault"] | keys).items() if value is not None}
    write_scenario(tmp_path, [{"fault": step}], programs={"app": {"node": 1, "run": ["true"]}})
    done = votesim(program, "check", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and message in done.stderr, done.stderr


def test_for_beside_the_fault_gets_a_hint(program, tmp_path):
    write_scenario(tmp_path, [fault("getinfo", "ACCESS") | {"for": "5s"}], programs={"app": {"node": 1, "run": ["true"]}})
    assert "for: write it inside the fault" in votesim(program, "check", "s.yaml", cwd=tmp_path).stderr


@pytest.mark.parametrize("library, kinds", [("quorum", ["quorum"]), ("quorum1", ["nodelist", "quorum"])])
def test_libquorum_callbacks_are_checked_traced_and_counted(program, caller, tmp_path, library, kinds):
    steps = [{"run": "app"}, {"isolate": 1}, {"crash": 2}, {"heal": "all", "expect": {"exit": {"app": "running"}}}]
    done = run(program, tmp_path, {"app": {"node": 1, "run": [caller, library, "initialize", "trackstart", "listen"]}}, steps, "--coverage", "out")
    callbacks = [event for event in trace(tmp_path) if "callback" in event]
    assert done.returncode == 0 and f"{len(callbacks)} callbacks checked" in done.stdout, done.stdout + done.stderr
    assert [event["callback"] for event in callbacks] == kinds * 3
    assert [(event["quorate"], event["members"]) for event in callbacks if "quorate" in event] == [(1, [1, 2, 3]), (0, [1]), (1, [1, 3])]
    tables = {table["name"]: table for table in json.loads((tmp_path / "out" / "coverage.json").read_text())["tables"]}
    assert {cell["at"][1] for cell in tables["libquorum"]["covered"]} == {len(kinds) - 1}  # the model


def test_libquorum_connections_beyond_the_limit_are_served_and_reported(program, caller, tmp_path):
    done = run(program, tmp_path, {"app": {"node": 1, "run": [caller, "quorum", *["initialize"] * 33, "getquorate"]}}, FINISH)
    assert (done.returncode, results(tmp_path)[-1]) == (0, "getquorate OK")
    assert "too many libquorum connections" in done.stdout + done.stderr
