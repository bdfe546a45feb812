"""knet is the default. What votesim writes names its transport, and what version 1 wrote keeps udpu."""

import json
import pathlib
import re

import pytest

from harness.support import ROOT, votesim
from harness.tests.simulator.test_races import KEEPS, KNET, UDPU, choices, fixture_run, ids  # noqa: F401
from harness.votesim import Cluster

OF_VERSION_1 = pathlib.Path(ROOT, "harness/tests/data/formats/generated-1")
TRACK = "{trackstart: {node: 1, client: app, flags: CHANGES_ONLY}}, "
SILENT = "expect: {callbacks: {app: []}}"
NEW_RING = "expect: {callbacks: {app: [nodelist, quorum]}}"


def transports(program, path):
    done = votesim(program, "check", "--json", str(path))
    assert done.returncode == 0, done.stderr
    return [json.loads(line)["totem"]["transport"] for line in done.stdout.splitlines()]


# ---- which transport ----

@pytest.mark.parametrize("steps", ["{stop: 3}, {start: 3}, {stop: 2, after: 2s, " + KEEPS % 1 + "}",
                                   "{wait: 15s}, " + TRACK + "{isolate: {node: 3, for: 2s}, " + SILENT + "}"], ids=["hasty restart", "short cut"])
def test_what_holds_only_on_udpu_fails_by_default(run, steps):
    assert run(steps).failures and run(steps, head=UDPU).returncode == 0


@pytest.mark.parametrize("text, expected", [
    ("cluster: {nodes: [1, 65535]}\nsteps: [start: all]", "knet"),
    ("cluster: {nodes: [1, 65536]}\nsteps: [start: all]", "udpu"),
    ("cluster: {nodes: 2}\nsteps: [start: all, reload: {nodes: [1, 2, 70000]}]", "udpu"),
    ("cluster: {nodes: 2}\nsteps: [start: all, link: {from: 1, to: 1, latency: 5ms}]", "udpu"),
    ("cluster: {nodes: 2}\nsteps: [start: all, reload: {totem: {transport: knet, token: 2s}}]", "knet"),
])
def test_only_what_knet_cannot_run_gets_udpu(program, tmp_path, text, expected):
    (tmp_path / "s.yaml").write_text(f"scenario: s\n{text}\n")
    assert transports(program, tmp_path / "s.yaml") == [expected]


@pytest.mark.parametrize("keys", ["}\ntotem: {transport: knet}", "}\ntotem: {knet_pong_count: 3}", ", links: 2}"])
def test_knet_with_a_large_id_is_refused(program, tmp_path, keys):
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: [1, 70000]{keys}\nsteps: [start: all]\n")
    done = votesim(program, "run", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and re.match(r"s\.yaml:\d+:\d+: knet allows no node id above 65535, and the cluster has 70000", done.stderr)


def test_a_search_draws_both_transports(program):
    findings = json.loads(votesim(program, "swarm", "--runs=600", "--format=json").stdout)["findings"]
    named = {finding["id"]: re.search(r"^totem: \{transport: (\w+)", finding["scenario"], re.M)[1] for finding in findings if finding["scenario"]}
    assert named["udpu-one-way"] == "udpu" and "knet" in named.values()


# ---- knet, as real daemons have it ----

def test_the_first_step_waits_for_its_links(program, tmp_path):
    for within, status in (("2s", 1), ("10s", 0)):
        (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 3}}\nsteps: [{{start: all, expect: {{within: {within}, quorate: true}}}}]\n")
        assert votesim(program, "run", "s.yaml", cwd=tmp_path).returncode == status


def test_a_new_link_outlasts_a_short_cut(run):
    cut = TRACK + "{isolate: {node: 2, for: %s}, %s}"
    assert run(cut % ("2s", NEW_RING), cluster="{nodes: 2}").failures
    assert run(cut % ("1s", SILENT), cluster="{nodes: 2}").returncode == 0
    assert run("{wait: 15s}, " + cut % ("2s", NEW_RING), cluster="{nodes: 2}").returncode == 0


@pytest.mark.parametrize("before, expected", [("{pause: {node: 3, for: 3s}}, ", {"lost-ping"}), ("", set())])
def test_one_link_with_a_longer_timeout_may_carry_the_token_after_a_pause(run, before, expected):
    done = run("{wait: 15s}, " + before + TRACK + "{pause: {node: 2, for: 2s}, " + NEW_RING + "}")
    assert (done.failures, ids(done)) == ([], expected)


@pytest.mark.parametrize("pause, expected", [("{pause: 3, after: 5500ms}, {start: 1}", {"loss-in-resume"}), ("{start: 1}, {pause: 3}", set())])
def test_a_node_that_was_paused_while_it_gathered_may_form_a_ring_alone(run, pause, expected):
    steps = "{wait: 12s}, {trackstart: {node: 3, client: app}}, {crash: 1}, " + pause
    done = run(steps + ", {resume: 3, expect: {callbacks_exclude: {app: [quorum: {quorate: false}]}}}")
    assert (done.failures, ids(done)) == ([], expected)


@pytest.mark.parametrize("steps, expected", [
    ("{crash: all}, {start: all, %s}", set()),
    ("{partition: [[1], [2, 3]]}, {crash: [2, 3]}, {start: [2, 3]}, {crash: [2, 3]}, {start: [2, 3], %s}", set()),
    ("{crash: 3}, {start: 3, after: 100ms, %s}", {"quick-restart"}),
])
def test_a_quick_restart_needs_a_peer_that_has_stayed_up(run, steps, expected):
    done = run(steps % "expect: {quorate: {2: true}}")
    assert (done.failures, ids(done)) == ([], expected)


@pytest.mark.parametrize("before, after, length", [
    ("{isolate: 2}, {wait: 10600ms}, {heal: all}", "3100ms", "600ms"),
    ("{stop: 2}, {start: 2}", "2500ms", "20ms"),
    ("{wait: 10s}, {crash: 2}", "7400ms", "50ms"),
])
def test_an_event_is_tried_inside_each_step_of_its_window(run, before, after, length):
    steps = before + ", {trackstart: {node: 1, client: app, flags: CHANGES_ONLY}, after: %s, " + SILENT + "}, {wait: 1s, after: " + length + "}"
    done = run(steps % after)
    assert (done.failures, ids(done)) == ([], {"step-in-window"})
    assert run(steps % after, head=choices(done)).failures
    assert run(steps % "1s").returncode == 0


@pytest.mark.parametrize("after, expected", [("4728ms", {"step-in-window"}), ("6s", set())])
def test_a_ring_that_forms_before_the_links_are_up_is_idle_again(run, after, expected):
    """Real daemons formed the common ring up to 5.4 s after the start, as they do without the other ring."""
    steps = "{wait: 15013ms}, {crash: 4}, {start: 4, after: 8982ms, expect: {members: {1: [1, 2, 3, 4, 5]}}}, {wait: 1s, after: %s}"
    done = run(steps % after, cluster="{nodes: 5}")
    assert (done.failures, ids(done)) == ([], expected)


# ---- stored files ----

def test_the_results_name_the_transport(run, tmp_path):
    for head, expected in (("", "knet"), (UDPU, "udpu")):
        run("{wait: 1s, expect: {quorate: true}}", head=head)
        assert json.loads((tmp_path / "r.json").read_text())["runs"][0]["transport"] == expected


@pytest.mark.parametrize("command", [["new", "--nodes=3"], ["shrink", "s.yaml", "-o", "-"],
                                     ["record", *(f"{ROOT}/harness/tests/data/logs/crash/node{n}.log" for n in "123")]],
                         ids=lambda command: command[0])
def test_a_written_scenario_names_its_transport(program, tmp_path, command):
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 3}\nsteps: [start: all, {crash: [2, 3], expect: {quorate: {1: true}}}]\n")
    assert re.search(r"^totem: \{transport: " + ("udpu" if command[0] == "record" else "knet"), votesim(program, *command, cwd=tmp_path).stdout, re.M)


@pytest.mark.parametrize("keys, expected", [({}, "{transport: knet}"), ({"totem": {"token": "1s"}}, "{transport: knet, token: 1s}"),
                                            ({"totem": {"transport": "udpu"}}, "{transport: udpu}"), ({"nodes": [1, 70000]}, "{transport: udpu}")])
def test_a_saved_session_names_its_transport(keys, expected):
    with Cluster(**{"nodes": 2, **keys}) as cluster:
        cluster.step("{start: all, expect: {quorate: true}}")
        assert re.findall(r"^totem: (.*)", cluster.scenario.replace('"', ""), re.M) == [expected]


@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
@pytest.mark.parametrize("path", sorted(OF_VERSION_1.iterdir()), ids=lambda path: path.stem)
def test_what_version_1_generated_runs_on_udpu_unless_it_names_knet(program, tmp_path, path, line_end):
    text = path.read_text()
    (tmp_path / "s.yaml").write_bytes(text.replace("\n", line_end).encode())
    assert "transport:" not in text and transports(program, tmp_path / "s.yaml") == ["udpu"]
    (tmp_path / "s.yaml").write_text(re.sub(r"^totem: .*\n", "", text, flags=re.M) + KNET + "\n")
    assert transports(program, tmp_path / "s.yaml") == ["knet"]


@pytest.mark.parametrize("name, status", [("swarm", 1), ("explore", 1), ("shrink", 1), ("session", 0), ("record", 0)])
def test_it_keeps_its_verdict(program, name, status):
    assert votesim(program, "run", str(OF_VERSION_1 / f"{name}.yaml")).returncode == status


def test_a_hand_written_scenario_beside_a_generated_one_gets_knet(program, tmp_path):
    own = "scenario: own\ntags: [probe]\ncluster: {nodes: 2}\nsteps: [start: all]\n"
    (tmp_path / "s.yaml").write_text((OF_VERSION_1 / "shrink.yaml").read_text() + "---\n" + own)
    assert transports(program, tmp_path / "s.yaml") == ["udpu", "knet"]


def test_a_seed_keeps_the_choices_of_a_scenario(run):
    steps = "{link: {between: [1, 3], up: false}, expect: {quorate: {1: true}}}"
    assert run(steps, "--seeds=1..20", head="tags: [undecided]").failures
    assert run(steps, "--seeds=1..20", head="tags: [undecided]\nchoices: {}").returncode == 0
    assert run(steps, "--seed=1", head="tags: [undecided]\n" + choices(run(steps))).failures


def test_a_later_link_step_does_not_move_an_earlier_ring(program, tmp_path):
    """After the reloads, the links to node 2 come up at different times."""
    steps = "start: all, {crash: 2, settle: false}, reload: {nodes: 5}, reload: {nodes: 3}, crash: 1, {start: all, after: 100ms}"
    rings = []
    for last in "wait: 1s", "link: {from: 3, to: 1, up: true}":
        (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 3}}\nsteps: [{steps}, {last}]\n")
        trace = votesim(program, "run", "--trace-all", "--trace", "-", "s.yaml", cwd=tmp_path).stdout
        rings.append(sorted(line for line in trace.splitlines() if '"event":"ring"' in line))
    assert rings[0] and rings[0] == rings[1]
