"""knet's links in the simulator. The limits are those of real daemons: harness/conform/outages.py measures them."""

import json
import sys

import pytest

from harness.support import votesim

CONF = "totem {{\nversion: 2\ncluster_name: c\n{totem}\n}}\nquorum {{\nprovider: corosync_votequorum\n}}\nnodelist {{\n" + "".join(
    f"node {{{{\nname: n{i}\nnodeid: {i}\nring0_addr: 10.0.0.{i}\nring1_addr: 10.0.1.{i}\n}}}}\n" for i in (1, 2, 3)) + "}}\n"
SLOW_TO_FAIL = "interface {\nlinknumber: 0\nknet_ping_interval: 1000\nknet_ping_timeout: 20000\n}\n"
PREFER_1 = "interface {\nlinknumber: 1\nknet_link_priority: 9\n}\n"


def rings(program, directory, steps, cluster="{nodes: 3}\ntotem: {transport: knet}", *options):
    """The rings of node 1 after the start, each with its time in seconds since the first fault."""
    (directory / "s.yaml").write_text(f"scenario: s\ncluster: {cluster}\nsteps: [{{start: all}}, {{wait: 10s}}, {steps}]\n")
    done = votesim(program, "run", "-q", *options, "--trace", "-", "--trace-all", "s.yaml", cwd=directory)
    assert done.returncode == 0, done.stderr
    events = [event for event in map(json.loads, done.stdout.splitlines()) if event.get("step", 0) >= 2]
    return [(event["members"], (event["t"] - events[0]["t"]) / 1e9) for event in events if event.get("event") == "ring" and event["node"] == 1]


def members(*arguments):
    return [ring for ring, _ in rings(*arguments)]


def link(number, change="up: false", after=""):
    return f"{{link: {{between: [[1, 2], [3]], number: {number}, {change}}}{after and ', after: ' + after}}}"


@pytest.mark.parametrize("steps, expected", [
    ("{isolate: 3}, {heal: all, after: 500ms}", []),
    ("{isolate: 3}, {heal: all, after: 4s}", [[1, 2, 3]]),
    ("{isolate: 3}, {heal: all, after: 5s}", [[1, 2], [1, 2, 3]]),
    ("{pause: 3}, {resume: 3, after: 5s}", [[1, 2, 3]]),
    ("{pause: 3}, {resume: 3, after: 6s}", [[1, 2], [1, 2, 3]]),
    ("{crash: 3}, {start: 3, after: 6s}", [[1, 2], [1, 2, 3]]),
])
def test_an_outage_lasts_until_the_link_is_up_again(program, tmp_path, steps, expected):
    assert members(program, tmp_path, steps) == expected


def test_udpu_has_no_such_delay(program, tmp_path):
    assert members(program, tmp_path, "{isolate: 3}, {heal: all, after: 7s}", "{nodes: 3}\ntotem: {transport: udpu}") == [[1, 2, 3]]


def test_a_paused_node_rejoins_after_two_ping_intervals(program, tmp_path):
    _, (ring, seconds) = rings(program, tmp_path, "{pause: 3}, {resume: 3, after: 20s}")
    assert ring == [1, 2, 3] and 22 <= seconds <= 22.3  # real daemons: 22.1


@pytest.mark.parametrize("options, failure", [(["--strict"], "(rejoin)"), pytest.param(["--real"], "not quorate", marks=pytest.mark.needs("corosync"))],
                         ids=["simulated", "real"])
@pytest.mark.parametrize("nodes, token, wait, may_lose", [(2, 1000, "0s", True), (3, 1000, "0s", True), (2, 1000, "12s", False), (3, 3000, "0s", False)])
def test_a_resumed_node_loses_quorum_only_if_its_link_has_outlived_the_ring(program, tmp_path, options, failure, nodes, token, wait, may_lose):
    steps = f"start: all, wait: {wait}, pause: 2, {{resume: 2, after: 12s, expect: {{always: {{quorate: {{2: true}}}}}}}}"
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: {nodes}}}\ntotem: {{transport: knet, token: {token}}}\nsteps: [{steps}]\n")
    done = votesim(program, "run", "-q", *options, "s.yaml", cwd=tmp_path)
    assert (done.returncode, failure in done.stderr) == (int(may_lose), may_lose), done.stderr


FIVE_NODES = "{nodes: 5}\ntotem: {transport: knet}"  # the token timeout is 4.95 s, and the consensus timeout 5.94 s


@pytest.mark.parametrize("options", [(), pytest.param(("--real",), marks=pytest.mark.needs("corosync"))], ids=["simulated", "real"])
@pytest.mark.parametrize("steps, ring, seconds", [
    ("{crash: 5}, {crash: 4, after: 4s}", [1, 2, 3], 10.7),
    ("{crash: 5}, {crash: 4, after: 7s}", [1, 2, 3], 16.6),
    ("{crash: 5}, {crash: 4, after: 6s}, {crash: 3, after: 7s}", [1, 2], 22.5),
    ("{crash: 5}, {partition: [[1, 2], [3, 4]], after: 7s}", [1, 2], 16.6),
    ("{partition: [[1, 2, 3], [4, 5]]}, {crash: 4, after: 7s}", [1, 2, 3], 10.7),
    ("{crash: 5}, {pause: 4, after: 6s}, {resume: 4, after: 1s}", [1, 2, 3, 4], 10.7),
    ("{crash: 5}, {stop: 4, after: 2s}", [1, 2, 3], 8.2),
    ("{crash: 5}, {stop: 4, after: 7s}", [1, 2, 3], 13.1),
], ids=["before consensus", "during consensus", "three faults", "split", "on the other side", "short pause", "early stop", "late stop"])
def test_a_second_fault_moves_the_end_of_consensus(program, tmp_path, options, steps, ring, seconds):
    assert rings(program, tmp_path, steps, FIVE_NODES, *options) == [(ring, pytest.approx(seconds, abs=1))]


@pytest.mark.parametrize("totem, steps, is_dropped", [
    ("", link(0), False),
    ("", link(1), False),
    ("", f"{link(0)}, {link(1)}", True),
    ("", f"{link(0)}, {link(0, 'up: true', '3s')}, {link(0, after='3s')}, {link(0, 'up: true', '3s')}", False),
    ("", link(0, "latency: 5s"), False),
    ("", f"{link(1)}, {link(0, 'latency: 2s')}", True),
    (SLOW_TO_FAIL, link(0), True),
    (SLOW_TO_FAIL + PREFER_1, link(0), False),
    ("link_mode: active\n" + SLOW_TO_FAIL, link(0), False),
    ("interface {\nlinknumber: 0\nknet_ping_interval: 200\nknet_ping_timeout: 1000\n}\n", "{isolate: 3}, {heal: all, after: 6s}", False),
], ids=["first", "second", "both", "flaps", "slow", "the last is slow", "late failover", "priority", "active", "frequent pings"])
def test_two_links(program, tmp_path, totem, steps, is_dropped):
    (tmp_path / "corosync.conf").write_text(CONF.format(totem=totem))
    assert ([1, 2] in members(program, tmp_path, steps + ", {wait: 30s}", "{corosync_conf: corosync.conf}")) == is_dropped


@pytest.mark.needs("corosync")
@pytest.mark.parametrize("number, latency", [(0, "5s"), (1, "2s")])
def test_a_slow_link_does_not_delay_the_other_between_real_daemons(program, tmp_path, number, latency):
    (tmp_path / "corosync.conf").write_text(CONF.format(totem=""))
    steps = link(number, f"latency: {latency}") + ", {wait: 30s}, {stop: 2}"
    found = members(program, tmp_path, steps, "{corosync_conf: corosync.conf}", "--real")
    assert found[-1] == [1, 3] and all(3 in ring for ring in found)


@pytest.mark.full("corosync, and half a minute")
def test_the_limits_are_those_of_real_daemons(program):
    done = votesim([sys.executable, "-m", "harness.conform", "outages"], "-j", "1", "-k", "3 nodes, token: 1000", "--votesim", program, timeout=900)
    assert done.returncode == 0 and "pause, 3 nodes" in done.stdout, done.stdout + done.stderr
