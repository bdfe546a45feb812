"""A change between two calls: `fault` with `delay`, and `delayed`. Faults of cmap, cfg and cpg."""

import json
import re

import pytest

from harness.support import votesim

from .client_programs import build_client
from .machine_runs import write_scenario

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

NEEDS = {"program": "app", "from": "serving", "until": "suspended", "within": "5s"}
AWAIT = {"run": "app", "expect": {"within": "10s", "delayed": "app"}}
GAP = "lost quorum between votequorum_getinfo() and votequorum_trackstart()"


def run(program, tmp_path, command, fault, steps, *options, **keys):
    write_scenario(tmp_path, [{"fault": {"program": "app"} | fault}, *steps], {"nodes": 3}, programs={"app": {"node": 1, "run": command}}, **keys)
    return votesim(program, "run", "--programs", *options, "s.yaml", cwd=tmp_path)


@pytest.mark.parametrize("request_keys", [{"call": "trackstart"}, {"nth": 8}, {"library": "votequorum", "nth": 3}], ids=json.dumps)
def test_a_race_fails_and_replays_and_shrinks(program, tmp_path, request_keys):
    client = [build_client(tmp_path, "variants"), "more-libraries"]
    race = request_keys | {"delay": "2s"}, [{"wait": "3s"}, AWAIT, {"stop": [2, 3]}, {"wait": "20s"}]
    sound = run(program, tmp_path, client, *race, needs_quorum=NEEDS)  # it never takes the role, so nothing is due
    assert re.findall(r"^FAILED (\S+)", sound.stderr, re.M) == ["[cannot-fail]"], sound.stderr
    assert GAP in run(program, tmp_path, [*client, "asks-first"], *race, "--record", "r", needs_quorum=NEEDS).stderr
    assert votesim(program, "shrink", "--programs", "-o", "small.yaml", "s.yaml", cwd=tmp_path).returncode == 0
    for arguments in ["r"], ["--programs", "small.yaml"], ["--programs", "--real-core", "s.yaml"]:
        assert GAP in votesim(program, "run", *arguments, cwd=tmp_path).stderr


def test_a_request_waits_for_its_delay_which_excuses_the_program(program, tmp_path):
    steps = [{"run": "app"}, {"stop": [2, 3]}, {"wait": "25s", "expect": {"delayed": "app"}}, {"wait": "12s", "expect": {"output": {"app": ["suspended"]}}}]
    done = run(program, tmp_path, [build_client(tmp_path, "variants")], {"call": "getinfo", "nth": 2, "delay": "30s"}, steps, "--strict", needs_quorum=NEEDS)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("call, step, words", [
    ("setvotes", {"wait": "1s"}, "none of its requests has matched"),
    ("getinfo", {"wait": "3s"}, "the delay of votequorum_getinfo() has ended"),
    ("initialize", {"stop": 1}, "the delay of votequorum_initialize() has ended"),
])
def test_delayed_can_fail(program, tmp_path, call, step, words):
    done = run(program, tmp_path, [build_client(tmp_path, "variants")], {"call": call, "delay": "2s"}, [{"run": "app"}, step | {"expect": {"delayed": "app"}}])
    assert done.returncode == 1 and words in done.stderr and ("unused-fault" in done.stderr) == (call == "setvotes")


@pytest.mark.parametrize("library, command", [("cmap", "corosync-cmapctl -g totem.version"), ("cfg", "corosync-cfgtool -R"), ("cpg", "corosync-cpgtool")])
def test_an_error_reaches_another_library_only_by_its_name(program, tmp_path, library, command):
    steps = [{"run": "app"}, {"wait": "1s", "expect": {"exit": {"app": "any"}}}]
    for keys in {"library": library}, {"library": library, "nth": 2}, {}:
        done = run(program, tmp_path, command, keys | {"error": "NO_MEMORY"}, steps, "--trace", "t")
        assert bool(re.search(r"CS_ERR_NO_MEMORY|\b8\b[.)]?\"", (tmp_path / "t").read_text())) == bool(keys), (tmp_path / "t").read_text()
        assert ("unused-fault" in done.stderr) == (not keys)


@pytest.mark.parametrize("library, call, command", [("cmap", "iter_init", "corosync-cmapctl"), ("cfg", "reload_config", "corosync-cfgtool -R"),
                                                    ("cpg", "iteration_next", "corosync-cpgtool")])
def test_a_fault_names_its_function(program, tmp_path, library, call, command):
    fault = {"library": library, "call": call, "error": "LIBRARY", "times": 3}
    run(program, tmp_path, f"for i in 1 2 3 4; do {command}; done >/dev/null; true", fault, [{"run": "app"}, {"wait": "1s"}], "--record", "r")
    table = votesim(program, "run", "-v", "r", cwd=tmp_path).stdout
    hit = re.findall(r"meets an injected LIBRARY in (?:corosync_)?(\w+)\S*(?:\s+\((\d+)\s+times)?", table)
    assert [name for name, times in hit for _ in range(int(times or 1))] == [f"{library}_{call}"] * 3


@pytest.mark.parametrize("fault, words", [
    ({}, "or 'delay: 2s'"),
    ({"delay": "2s", "error": "LIBRARY"}, "write a step for each"),
    ({"delay": "0s"}, "above 0"),
    ({"delay": "2s", "call": "dispatch"}, "sends no request"),
    ({"error": "LIBRARY", "library": "cmap", "call": "trackstart"}, "libcmap call"),
    ({"error": "LIBRARY", "call": "iter_init"}, "library: cmap"),
])
def test_bad_faults(program, tmp_path, fault, words):
    done = run(program, tmp_path, "true", fault, [AWAIT])
    assert done.returncode == 2 and words in done.stderr
