"""With knet, a node counts only once its links are up. The rings and the ranges of their times are those of real daemons."""

import json
import re

import pytest

from harness.conform import driver, expanded, overlaps
from harness.conform.live import player
from harness.support import votesim
from harness.tests.simulator.test_races import KNET, UDPU, choices, fixture_run, ids  # noqa: F401

TRACK = "{trackstart: {node: 1, client: app, flags: CHANGES_ONLY}}, {wait: 10s}, "
SPARE = "{stop: 3}, " + TRACK
KEEPS = "expect: {always: {quorate: {1: true}}}"
LOSES = "expect: {callbacks_include: {app: [quorum: {quorate: false}]}}"


def rings(run, steps, **keywords):
    """Of node 1: the members, and the seconds since the step after TRACK."""
    trace = [json.loads(line) for line in run(steps, "--trace-all", "--trace", "-", **keywords).stdout.splitlines()]
    began = next(line["t"] for line in trace if line.get("event") == "step_begin" and line["step"] == 4)
    return [("".join(map(str, line["members"])), (line["t"] - began) / 1e9) for line in trace if line.get("callback") == "nodelist" and line["t"] > began]


@pytest.mark.parametrize("links", [1, 2])
@pytest.mark.parametrize("steps, expected", [
    (SPARE + "{start: 3}, {stop: 2, after: 1s}", [("1", 1.05, 1.35), ("13", 2.7, 3.3)]),
    (SPARE + "{start: 3}, {stop: 2, after: 4500ms}", [("123", 2.6, 4.1), ("13", 4.55, 4.85)]),
    (SPARE + "{start: 3}, {crash: 2, after: 1s}", [("13", 6.9, 7.7)]),
    (SPARE + "{crash: 2}, {start: 3, after: 1s}", [("13", 7.8, 8.7)]),
    (SPARE + "{crash: 2}, {start: 3, after: 4s}", [("13", 10.8, 11.5)]),
    (SPARE + "{crash: 2}, {start: 3, after: 6s}", [("1", 7.3, 8.1), ("13", 8.6, 9.3)]),
    ("{stop: [2, 3]}, " + TRACK + "{start: 2}, {start: 3, after: 2s}", [("12", 2.6, 3.3), ("123", 4.6, 5.3)]),
])
def test_the_rings_of_two_changes(run, links, steps, expected):
    found = rings(run, steps, head=KNET, cluster=f"{{nodes: 3, links: {links}}}")
    assert [members for members, _ in found] == [members for members, _, _ in expected]
    assert all(low <= seconds <= high for (_, seconds), (_, low, high) in zip(found, expected)), found


@pytest.mark.parametrize("totem, low, high", [("token: 1s", 1.7, 2.1), ("token: 10s", 6.6, 10.9), ("knet_pong_count: 1", 3.0, 4.6),
                                              ("knet_ping_interval: 200, knet_ping_timeout: 1000", 0.9, 1.2)])
def test_the_time_of_one_join(run, totem, low, high):
    (_, seconds), = rings(run, SPARE + "{start: 3}", head=f"totem: {{transport: knet, {totem}}}")
    assert low <= seconds <= high


@pytest.mark.parametrize("head, low, high", [(KNET, 2.0, 3.8), (UDPU, 0, 0.5)])
def test_the_links_to_a_new_node_come_up_only_after_a_reload_has_listed_it(run, head, low, high):
    steps = "{reload: {nodes: 3, on: []}}, " + TRACK.replace("wait: 10s", "start: 3") + "{reload: {on: [1, 2]}}"
    (members, seconds), = rings(run, steps, head=head, cluster="{nodes: 2}")
    assert members == "123" and low <= seconds <= high


def test_a_leave_restarts_consensus_on_the_side_that_hears_it(run):
    (members, seconds), = rings(run, "{crash: 4}, " + TRACK + "{isolate: 3}, {stop: 2, after: 5350ms}", head=KNET, cluster="{nodes: 4}")
    assert members == "1" and 10.5 <= seconds <= 10.9


@pytest.mark.parametrize("head, steps, right, wrong", [
    (KNET, SPARE + "{start: 3}, {stop: 2, after: 1s, %s}", LOSES, KEEPS),
    (UDPU, SPARE + "{start: 3}, {stop: 2, after: 1s, %s}", KEEPS, LOSES),
    (KNET, "{isolate: 3}, " + TRACK + "{heal: all}, {stop: 2, after: 1s, %s}", LOSES, KEEPS),
    (KNET, SPARE + "{crash: 2}, {start: 3, after: 6500ms, %s}", LOSES, KEEPS),
    (KNET, SPARE + "{restart: {node: 2, down: 100ms}, %s}", LOSES, KEEPS),
    (UDPU, SPARE + "{restart: {node: 2, down: 100ms}, %s}", LOSES, KEEPS),
    (UDPU, SPARE + "{stop: 2}, {start: 2, settle: false, %s}", LOSES, KEEPS),
    (KNET, SPARE + "{start: 3}, {stop: 2, after: 4500ms, %s}", KEEPS, LOSES),
    (KNET, SPARE + "{start: 3}, {stop: 2, %s}", KEEPS, LOSES),
    (KNET, TRACK + "{restart: [2, 3], %s}", KEEPS, LOSES),
    (KNET, TRACK + "{pause: 3}, {resume: 3}, {stop: 2, after: 4s, %s}", KEEPS, LOSES),
    (KNET, TRACK + "{isolate: 2}, {heal: all, after: 850ms, %s}", KEEPS, LOSES),
])
def test_where_real_daemons_agree_the_claim_is_decided(run, head, steps, right, wrong):
    done = run(steps % right, "--strict", head=head)
    assert done.returncode == 0, done.stderr
    done = run(steps % wrong, head=head)
    assert done.failures and not done.undecided


@pytest.mark.parametrize("race, steps", [
    ("links-come-up", SPARE + "{start: 3}, {stop: 2, after: 2400ms, " + LOSES + "}"),
    ("links-come-up", SPARE + "{start: 3}, {stop: 2, after: 3100ms, " + KEEPS + "}"),
    ("links-come-up", SPARE + "{start: 3}, {stop: 2, after: 3700ms, " + KEEPS + "}"),
    ("loss-in-join", SPARE + "{start: 3}, {crash: 2, after: 3700ms, " + KEEPS + "}"),
    ("loss-in-join", SPARE + "{crash: 2}, {start: 3, after: 2s, " + KEEPS + "}"),
    ("links-come-up", SPARE + "{crash: 2}, {start: 3, after: 5s, " + LOSES + "}"),
    ("links-come-up", "{stop: [2, 3]}, " + TRACK + "{start: 2}, {start: 3, after: 400ms, expect: {callbacks_include: {app: [nodelist: {members: [1, 2]}]}}}"),
    ("lost-ping", TRACK + "{isolate: 2}, {heal: all, after: 850ms, expect: {callbacks: {app: []}}}"),
])
def test_a_race_is_undecided_and_its_choices_show_the_other_outcome(run, race, steps):
    done = run(steps, head=KNET)
    assert (done.failures, ids(done)) == ([], {race})
    assert run(steps, head=f"{KNET}\n{choices(done)}").failures


@pytest.mark.parametrize("after_ms, races", [(7250, {"links-come-up"}), (7340, set())])
def test_a_real_timeout_may_be_later_than_the_simulated_one(run, after_ms, races):
    """It is at most 8.03 s after the crash, and the links need at least 0.7 s."""
    done = run(SPARE + f"{{crash: 2}}, {{start: 3, after: {after_ms}ms, {LOSES}}}", head="totem: {knet_ping_interval: 200, knet_ping_timeout: 1000}")
    assert (done.failures, ids(done)) == ([], races)


def test_a_line_of_choices_from_1_4_0_keeps_its_meaning(run):
    steps = "{restart: 3}, {pause: 2}, {resume: 2}, {wait: 20s}, {isolate: 3}, {heal: all, after: 4400ms, expect: {always: {quorate: {3: true}}}}"
    assert not run(steps, head=KNET).failures
    assert run(steps, head=KNET + "\nchoices: {outage: {1: 3}}").failures


def test_wait_for_all_remembers_the_loss_of_quorum(run):
    steps, cluster = "{stop: 3}, {start: 3}, {stop: 2, after: 1s}, {wait: 1m, expect: {quorate: %s}}", "{nodes: 3, quorum: {wait_for_all: 1}}"
    assert run(steps % "false", "--strict", head=KNET, cluster=cluster).returncode == 0
    assert [verdict["why"].partition(" since it ")[2] for verdict in run(steps % "true", head=KNET, cluster=cluster).failures] == ["lost quorum", "started"]


@pytest.mark.parametrize("cluster, transport", [("nodes: 2", "knet"), ("nodes: [1, 70000]", "udpu"), ("nodes: 2, links: 2", "knet"),
                                                ("corosync_conf: corosync.conf", "knet")])
def test_the_transport_in_force_is_named(program, tmp_path, cluster, transport):
    nodes = "".join(f"node {{\nnodeid: {node}\nring0_addr: 192.0.2.{node}\n}}\n" for node in (1, 2))
    (tmp_path / "corosync.conf").write_text(f"totem {{\nversion: 2\ncluster_name: c\n}}\nnodelist {{\n{nodes}}}\n"
                                            "quorum {\nprovider: corosync_votequorum\n}\n")
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{{cluster}}}\nsteps: [start: all]\n")
    assert f"\nTransport: {transport}.\n" in votesim(program, "run", "-v", "s.yaml", cwd=tmp_path).stdout
    scenario, = expanded.read(program, [str(tmp_path / "s.yaml")])
    assert player.configuration(scenario["cluster"]["nodes"][0]["config"], scenario["totem"]).transport == transport


def test_a_new_scenario_shows_the_line_that_selects_knet(program, tmp_path):
    (tmp_path / "s.yaml").write_text(re.sub("^# totem", "totem", votesim(program, "new", "--nodes", "3", "--fault", "partition").stdout, flags=re.M))
    done = votesim(program, "run", "-v", "--strict", "s.yaml", cwd=tmp_path)
    assert done.returncode == 0 and "Transport: knet." in done.stdout


def test_the_comparison_fails_if_nodes_join_at_once(program, tmp_path):
    """The simulator takes the place of real daemons: as it is, and with udpu."""
    simulated = [program, "run"]
    with_udpu = ["sh", "-c", 'for path; do :; done; sed -i s/knet/udpu/ "$path"; exec "$@"', "-", *simulated]
    results = [overlaps.check(41, driver.Context(simulated, real, tmp_path)) for real in (simulated, with_udpu)]
    assert [driver.verdict(overlaps.limits([result]))[0] for result in results] == [0, 1]
