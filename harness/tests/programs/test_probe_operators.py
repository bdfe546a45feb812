"""probe tries what operators do, where its survey shows that this applies. It also starts a daemon that needs a request."""

import json
import re
from dataclasses import replace
from pathlib import Path

import pytest

from harness.mutation import operator_events
from harness.mutation.operator_events import HABITS, ROLE, build, case
from harness.mutation.probe_case import Driver
from harness.support import votesim

from .client_programs import build_client
from .test_probe import PYTHON, findings, probe

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries and tools")

REQUEST = ["--request", "./on_demand $VOTESIM_REQUEST"]
TRACKS = """import ctypes as c, os, signal, time
library, handle = c.CDLL('libvotequorum.so.8'), c.c_uint64()
library.votequorum_initialize(c.byref(handle), None)
signal.signal(signal.SIGHUP, lambda *_: {})
while library.votequorum_getinfo(handle, 0, c.create_string_buffer(512)) == 1:
    time.sleep(20)
"""


def written(program, directory, command, *options):
    done = probe(program, directory, command, "--only", "never-quorate", "-o", "out", "--force", *options)
    assert done.returncode == 0, done.stderr
    return {file.stem.removeprefix("probe-") for file in (directory / "out").iterdir()}, done.stdout


def signals(names):
    return {name.partition("-")[0] for name in names if name.startswith("sig")}


@pytest.mark.parametrize("defect", [each for each in operator_events.defects() if each.only != "*"], ids=lambda each: each.name)
def test_each_row_finds_its_defect(program, defect):
    is_right, outcome = Driver(Path(program)).check(defect)
    assert is_right, outcome.output


@pytest.mark.parametrize("control", [
    case("steward"), case("pairs", only="suspended-*"), *(case("steward", arguments=[habit], only=only) for habit, only in HABITS.items()),
    replace(case("steward", arguments=["exits-at-hup"], only="sig*"), name="check-exits", options=("--check-exits", "--known=cannot-fail")),
], ids=lambda each: each.name)
def test_a_sound_client_passes(program, control):
    is_right, outcome = Driver(Path(program)).check(control)
    assert is_right, outcome.output


def test_the_lines_of_warden(program, tmp_path):
    done = probe(program, tmp_path, [build(tmp_path, "warden", "--coverage")], *ROLE, "--coverage", "out")
    assert findings(done)[0] == ["crash"] * 5, done.stderr
    assert len(re.findall(r"^DA:\d+,[1-9]", (tmp_path / "out/lcov.info").read_text(), re.M)) >= 155


def test_a_small_client_gets_few_rows(program, tmp_path):
    names, _ = written(program, tmp_path, [build(tmp_path, "warden", "-DSOUND")])
    assert signals(names) == {"sighup"} and not names & {"idle-hour", "two-links", "reload-adds-node"}
    assert {"two-node", "suspended-during-restart", "reload-removes-running-node"} <= names


@pytest.mark.parametrize("line, caught", [
    ("exec ./steward", {"sighup", "sigint", "sigusr1", "sigusr2"}),
    ("./steward | cat", {"sighup", "sigint", "sigusr1", "sigusr2"}),
    ("./steward ignores-signals; true", set()),
    ("sleep 9999 & ./steward &", {"sigint"}),  # each process of a detached program gets the signal, and sleep ignores only that one
])
def test_only_caught_signals_are_sent(program, tmp_path, line, caught):
    build(tmp_path, "steward")
    assert signals(written(program, tmp_path, ["/bin/sh", "-c", line])[0]) == caught


@pytest.mark.parametrize("handler, rules", [("os._exit(3)", []), ("1 / 0", ["early-exit"])])
def test_a_python_handler_may_exit_but_not_fail(program, tmp_path, handler, rules):
    (tmp_path / "app.py").write_text(TRACKS.format(handler))
    done = probe(program, tmp_path, [*PYTHON, "app.py"], "--only", "sig*", "--json", "r.json")
    assert (done.returncode, findings(done)[0]) == (len(rules), rules), done.stderr
    assert [run["scenario"] for run in json.loads((tmp_path / "r.json").read_text())["runs"]] == ["probe-sighup-alone", "probe-sighup-before-loss"]


def test_an_expensive_idle_hour_is_left_out(program, tmp_path):
    names, output = written(program, tmp_path, [build(tmp_path, "steward"), "ticks-fast"], "--grace", "3s")
    assert "idle-hour" not in names and "not checked: an idle hour" in output


@pytest.mark.parametrize("cluster", [
    "{nodes: 2, quorum: {two_node: 1}}",
    "{nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}",
    "{nodes: 4, quorum: {auto_tie_breaker: 1}}",
    "{nodes: 5, quorum: {last_man_standing: 1, wait_for_all: 1}}",
])
def test_a_given_cluster_keeps_its_configuration(program, tmp_path, cluster):
    (tmp_path / "c.yaml").write_text(f"{{scenario: c, cluster: {cluster}, steps: [start: all]}}")
    done = probe(program, tmp_path, [build(tmp_path, "steward")], *ROLE, "--only", "[fs][ou][rs]*", "-o", "out", "c.yaml")
    assert done.returncode == 0 and "4 scenarios: all passed" in done.stdout, done.stdout + done.stderr
    assert "not checked: 16 scenarios; they change the nodes or their configuration" in done.stdout
    assert not (tmp_path / "out/probe-two-node.yaml").exists()


@pytest.mark.parametrize("tags, status", [(["probe"], 0), ([], 1)])
def test_a_known_defect_of_corosync_is_no_finding_of_the_program(program, tmp_path, tags, status):
    """The two reloads make corosync abort."""
    quorum = {"auto_tie_breaker": 1, "last_man_standing": 1}
    steps = [{"start": [1, 2]}, {"run": "app"}, {"reload": {"quorum": quorum}}, {"reload": {"quorum": {**quorum, "two_node": 1}}}]
    app = {"node": 1, "run": build(tmp_path, "steward"), "client_rules": True}
    (tmp_path / "s.yaml").write_text(json.dumps({"scenario": "s", "tags": ["setting", "cannot-fail", *tags], "programs": {"app": app}, "steps": steps,
                                                 "cluster": {"nodes": 3, "quorum": {**quorum, "two_node": 1}}}))
    done = votesim(program, "run", "--programs", "--json", "-", "s.yaml", cwd=tmp_path)
    kinds = {verdict["kind"] for verdict in json.loads(done.stdout)["runs"][0]["verdicts"] if verdict.get("rule") == "no-abort"}
    assert (done.returncode, kinds) == (status, {"breach" if status else "remark"}), done.stderr


@pytest.mark.parametrize("options, rules", [(["--only", "two-node"], []), (["--only", "leave-and-join", "c.yaml"], ["early-exit"])])
def test_a_program_may_demand_a_majority_unless_its_own_cluster_has_two_nodes(program, tmp_path, options, rules):
    (tmp_path / "c.yaml").write_text("{scenario: c, cluster: {nodes: 2, quorum: {two_node: 1}}, steps: [start: all]}")
    done = probe(program, tmp_path, [build_client(tmp_path, "variants"), "counts-members"], *options)
    assert (done.returncode, findings(done)[0]) == (len(rules), rules), done.stderr


def test_a_project_with_udpu_gets_no_second_link_and_no_split_brain(program, tmp_path):
    (tmp_path / "votesim.yaml").write_text("totem: {transport: udpu}\n")
    done = probe(program, tmp_path, [build(tmp_path, "steward")], *ROLE, "--only", "reload-*", "-o", "out", "votesim.yaml")
    assert done.returncode == 0 and "6 scenarios: all passed" in done.stdout, done.stdout + done.stderr
    assert not (tmp_path / "out/probe-two-links.yaml").exists()


@pytest.mark.parametrize("helper, rules", [
    ("timeout --foreground -s KILL 2 corosync-quorumtool -m", []),
    ("timeout -s KILL 2 corosync-quorumtool -m", []),
    ("(corosync-quorumtool -m & sleep 2; kill $!)", []),
    ("perl -e 'alarm 2; exec qw(corosync-quorumtool -m)'", ["early-exit"]),
])
def test_a_start_script_may_end_its_tool(program, tmp_path, helper, rules):
    (tmp_path / "start").write_text(f"{helper} >/dev/null\nexec {build_client(tmp_path, 'exits')}\n")
    done = probe(program, tmp_path, ["sh", "start"], "--only", "leave-and-join")
    assert (done.returncode, findings(done)[0]) == (len(rules), rules), done.stderr


@pytest.mark.parametrize("variant, options, rules", [("SOUND", [], []), ("NEEDS_SETUP", ["--setup", "./on_demand setup"], []), ("CONNECTS_ONCE", [], ["deaf"])])
def test_a_daemon_that_connects_at_its_first_request(program, tmp_path, variant, options, rules):
    done = probe(program, tmp_path, [build_client(tmp_path, "on_demand", variant)], *REQUEST, *options, "--only", "corosync-killed")
    assert (done.returncode, findings(done)[0]) == (len(rules), rules), done.stderr
    assert "it connects only at its first request" in done.stdout


def test_each_instance_gets_its_first_request(program, tmp_path):
    done = probe(program, tmp_path, [build_client(tmp_path, "on_demand")], *REQUEST, "--active", "serving", "--inactive", "suspended", "--holders", "all",
                 "--only", "cluster-holder-killed")
    assert done.returncode == 0 and "1 scenario: all passed" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize("command, options, words", [
    ("./on_demand", [], "If it connects at its first request, pass --request"),
    ("sleep 999", ["--request", "corosync-quorumtool -s"], "although probe has run its commands"),
])
def test_a_daemon_that_never_connects_is_refused(program, tmp_path, command, options, words):
    build_client(tmp_path, "on_demand")
    done = probe(program, tmp_path, command.split(), *options)
    assert done.returncode == 2 and words in done.stderr, done.stderr
