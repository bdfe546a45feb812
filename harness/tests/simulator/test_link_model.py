"""Links, transports and ping timers. Each scenario has the same verdict in the simulator and on real daemons."""

import json
import sys

import pytest

from harness.conform import links
from harness.conform.link_scenarios import section
from harness.support import votesim

BACKENDS = [pytest.param((), id="simulated"), pytest.param(("--real",), marks=pytest.mark.needs("corosync"), id="real")]
STAYS = "{wait: 30s, expect: {always: {members: {1: [1, 2, 3]}}}}"
LINK_0_FAILS = "{link: {between: [[1, 2], [3]], number: 0, up: false}}"
LOWER_TOKEN = "{reload: {totem: {token: 1s}}}"
TWO_LINKS = "{nodes: 3, links: 2}"


def run(program, directory, cluster, totem, steps, *options):
    """The result of the run, and the rings of node 1 after the start."""
    (directory / "s.yaml").write_text(f"scenario: s\ncluster: {cluster}\ntotem: {{{totem}}}\nsteps: [{{start: all}}, {steps}]\n")
    done = votesim(program, "run", "-q", *options, "--json", "r.json", "--trace-all", "--trace", "-", "s.yaml", cwd=directory)
    assert done.returncode in (0, 1), done.stderr
    [result] = json.loads((directory / "r.json").read_text())["runs"]
    events = map(json.loads, done.stdout.splitlines())
    return result, [event["members"] for event in events if event.get("event") == "ring" and event["node"] == 1 and event["step"]]


def notes(result):
    return " ".join(verdict["came"] for verdict in result["verdicts"] if verdict["kind"] == "remark")


@pytest.mark.parametrize("options", BACKENDS)
@pytest.mark.parametrize("link_count, members", [(2, [1, 2]), (3, [1, 2, 3])])
def test_a_link_needs_both_directions(program, tmp_path, options, link_count, members):
    steps = ("{wait: 10s}, {link: {from: 3, to: [1, 2], number: 1, up: false}}, "
             f"{{link: {{from: [1, 2], to: 3, number: 0, up: false}}, expect: {{members: {{1: {members}}}}}}}, "
             "{link: {from: 3, to: [1, 2], number: 1, up: true}, expect: {members: {1: [1, 2, 3]}}}")
    result, _ = run(program, tmp_path, f"{{nodes: 3, links: {link_count}}}", "token: 1s", steps, *options)
    assert not result["failed"], result["verdicts"]


@pytest.mark.parametrize("totem, same_as", [("", "udpu"), (", knet_pong_count: 2", "knet"), (", crypto_hash: sha256", "knet")])
@pytest.mark.parametrize("fault", ["between: [[1], [2], [3]], loss: 20%", "from: 1, to: 2, up: false", "between: [[1], [2, 3]], latency: 500ms"])
def test_a_scenario_without_a_transport_has_one_for_every_fault(program, tmp_path, totem, same_as, fault):
    def events(keys):
        return run(program, tmp_path, "{nodes: 3}", f"token: 1s{keys}", f"{{link: {{{fault}}}}}, {{wait: 2m}}")[0]["events_hash"]

    assert events(totem) == events(f", transport: {same_as}") != events(f", transport: {'udpu' if same_as == 'knet' else 'knet'}")


@pytest.mark.parametrize("options", BACKENDS)
@pytest.mark.parametrize("steps, is_dropped", [
    (LOWER_TOKEN, True),
    (f"{LOWER_TOKEN}, {{wait: 5s}}, {LOWER_TOKEN}", False),
    (f"{LOWER_TOKEN}, {{restart: all}}", False),
], ids=["one reload", "two reloads", "restart"])
def test_ping_timers_follow_the_token_before_the_reload(program, tmp_path, options, steps, is_dropped):
    steps = f"{{wait: 10s}}, {steps}, {{wait: 20s}}, {LINK_0_FAILS}, {STAYS}"
    result, _ = run(program, tmp_path, TWO_LINKS, "token: 15s", steps, *options)
    assert any(verdict["kind"] == "expectation" for verdict in result["verdicts"]) == is_dropped
    assert options or ("reload once more" in notes(result) and ("which nodes are dropped" in notes(result)) == is_dropped)


@pytest.mark.parametrize("options", BACKENDS)
@pytest.mark.parametrize("before, is_dropped", [
    ("{wait: 100ms}", True),
    ("{wait: 10s}", False),
    ("{wait: 10s}, {link: {between: [[1], [2]], number: 0, up: false}}, {heal: all, after: 700ms}, {wait: 1s}", True),
], ids=["after the start", "later", "after the link was down"])
def test_failover_is_late_during_the_backoff(program, tmp_path, options, before, is_dropped):
    steps = before + ", {link: {between: [[1], [2]], number: 0, up: false}}, {wait: 15s}"
    _, rings = run(program, tmp_path, "{nodes: 2, links: 2}", "token: 1s", steps, *options)
    assert ([1] in rings) == is_dropped


@pytest.mark.parametrize("wait, has_note", [("5s", True), ("10s", False)])
def test_two_nodes_may_part_during_a_failover_that_outlasts_the_token(program, tmp_path, wait, has_note):
    steps = f"{{wait: {wait}}}, {{link: {{from: 1, to: 2, number: 0, up: false}}}}, {{wait: 12s}}"
    result, rings = run(program, tmp_path, "{nodes: 2, links: 2}", "token: 1s", steps)
    assert [1] not in rings and ("cannot tell" in notes(result)) == has_note


@pytest.mark.parametrize("options", BACKENDS)
def test_priority_0_counts_as_1(program, tmp_path, options):
    """Link 0 is in use, so its late failover drops the node."""
    interfaces = (section("interface", {"linknumber": 0, "knet_link_priority": 0, "knet_ping_interval": 1000, "knet_ping_timeout": 8000}) +
                  section("interface", {"linknumber": 1, "knet_link_priority": 1}))
    nodes = "".join(section("node", {"nodeid": i, "name": f"n{i}", "ring0_addr": f"10.0.0.{i}", "ring1_addr": f"10.1.0.{i}"}) for i in (1, 2, 3))
    (tmp_path / "corosync.conf").write_text(section("totem", {"version": 2, "cluster_name": "c"}, interfaces) + section("nodelist", {}, nodes) +
                                            section("quorum", {"provider": "corosync_votequorum"}))
    _, rings = run(program, tmp_path, "{corosync_conf: corosync.conf}", "token: 1s", f"{{wait: 12s}}, {LINK_0_FAILS}, {{wait: 15s}}", *options)
    assert [1, 2] in rings
    assert options or "Traffic uses link 0" in " ".join(votesim(program, "explore", "corosync.conf", cwd=tmp_path).stdout.split())


@pytest.mark.parametrize("options", BACKENDS)
@pytest.mark.parametrize("restarted, other", [(3, 1), (1, 3)])
def test_a_restarted_node_does_not_lower_the_expected_votes_of_the_others(program, tmp_path, options, restarted, other):
    cluster = "{nodes: 3, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}}"
    steps = f"{{crash: 2}}, {{restart: {restarted}, expect: {{info: {{{other}: {{highest_expected: 4, quorum: 3}}}}}}}}"
    result, _ = run(program, tmp_path, cluster, "transport: knet, token: 1s", steps, *options)
    assert not result["failed"], result["verdicts"]


@pytest.mark.parametrize("options", BACKENDS)
def test_the_node_that_misses_the_commit_token_gives_up_its_predecessor(program, tmp_path, options):
    _, rings = run(program, tmp_path, "{nodes: 3}", "transport: knet, token: 1s", "{wait: 10s}, {link: {between: [[2], [3]], up: false}}", *options)
    assert rings[-1] == [1, 3]


@pytest.mark.parametrize("totem, steps, cannot_tell", [
    ("transport: knet", "{link: {from: 1, to: 2, up: false}}", True),
    ("transport: knet", "{link: {from: 1, to: [2, 3], up: false}}", False),
    ("transport: udpu", "{link: {from: 2, to: 3, up: false}}", True),
    ("transport: udpu", "{link: {from: 1, to: 2, up: false}}", False),
    ("transport: udpu", "{link: {from: 1, to: 3, up: false}}", False),
    ("transport: knet", "{isolate: 3}, {heal: all, after: 7900ms}", True),
    ("transport: udpu", "{link: {from: 3, to: 2, up: false}}, {pause: 1}, {resume: 1, after: 4s}", True),
    ("transport: udpu", "{link: {from: 1, to: 2, up: false}}, {reload: {nodes: 3}}", True),
    ("transport: udpu", "{link: {from: 1, to: 3, up: false}}, {pause: 3}, {resume: 3, after: 5s}", True),
    ("transport: udpu", "{link: {from: [1, 3], to: 2, up: false}}, {link: {from: 3, to: 2, up: true}}", True),
    ("transport: udpu", "{link: {from: 1, to: 2, up: false}}, {isolate: 2}", True),
    ("transport: udpu", "{link: {from: 1, to: 2, up: false}}, {heal: all}", False),
    ("transport: knet", "{isolate: 3}, {heal: all, after: 4500ms}", True),
    ("transport: knet", "{isolate: 3}, {heal: all, after: 3s}", False),
    ("transport: knet, token: 1s, knet_pong_count: 3", "{isolate: 2}, {isolate: 1}, {heal: all, after: 3250ms}", True),
    ("transport: knet", "{isolate: 3}, {isolate: 1}", True),
    ("transport: udpu", "{isolate: 3}, {isolate: 1}", False),
    ("transport: knet", "{isolate: 3}, {partition: [[1], [2], [3]]}, {isolate: 1}", False),
    ("transport: knet", "{restart: 1}", True),
    ("transport: knet", "{wait: 5s}, {restart: 1}", False),
    ("transport: knet", "{stop: 1}, {wait: 10s}, {start: 1}", False),
    ("transport: knet, token: 1500ms, token_coefficient: 0, knet_pong_count: 1",
     "{reload: {totem: {token: 1500ms, token_coefficient: 0, knet_pong_count: 3}}}", True),
    ("transport: knet", "{reload: {totem: {token: 5s}}}, {reload: {totem: {token: 5s}}}", False),
])
def test_the_run_says_what_it_cannot_tell(program, tmp_path, totem, steps, cannot_tell):
    assert (links.CANNOT_TELL in notes(run(program, tmp_path, "{nodes: 3}", totem, steps)[0])) == cannot_tell


def test_a_reload_during_an_unpredictable_cut_has_a_note(program, tmp_path):
    result, _ = run(program, tmp_path, "{nodes: 3}", "transport: knet", "{link: {between: [[1], [2]], up: false}}, {reload: {nodes: 3}}")
    assert "cannot tell which nodes take this reload" in notes(result)


@pytest.mark.parametrize("nodes, wait_for_all, steps, has_note", [
    (4, 1, "{crash: 1}, {pause: 3}, {resume: 3}", True),
    (4, 1, "{crash: 1}, {pause: 3, for: 20s}", True),
    (5, 1, "{crash: 1}, {pause: [3, 4]}, {resume: [3, 4]}", True),
    (4, 1, "{crash: 1}, {pause: 3}, {resume: 3, after: 500ms}", False),
    (4, 1, "{pause: [2, 3]}, {resume: [2, 3]}", False),
    (5, 1, "{crash: 1}, {pause: 3}, {resume: 3}", False),
    (4, 0, "{crash: 1}, {pause: 3}, {resume: 3}", False),
])
def test_wait_for_all_can_outlast_a_pause(program, tmp_path, nodes, wait_for_all, steps, has_note):
    result, _ = run(program, tmp_path, f"{{nodes: {nodes}, quorum: {{wait_for_all: {wait_for_all}}}}}", "token: 1s", steps)
    assert ("cannot tell whether the resumed node" in notes(result)) == has_note


@pytest.mark.parametrize("algorithm, votes, alone, cannot_tell", [("lms", 3, "1", True), ("ffsplit", 1, "1", False), ("ffsplit", 1, "[1, 2]", True)])
def test_partitions_race_for_a_server_that_returns(program, tmp_path, algorithm, votes, alone, cannot_tell):
    cluster = f"{{nodes: 4, qnetd: true, quorum: {{device: {{model: net, votes: {votes}, net: {{algorithm: {algorithm}}}}}}}}}"
    others = "[2, 3, 4]" if alone == "1" else "[3, 4]"
    steps = f"{{stop: qnetd}}, {{link: {{between: [{alone}, {others}], up: false}}}}, {{start: qnetd}}"
    assert (links.CANNOT_TELL in notes(run(program, tmp_path, cluster, "token: 1s", steps)[0])) == cannot_tell


@pytest.mark.parametrize("transport, cut, text", [
    ("knet", "from: [2, 3], to: 1", "for a moment"), ("udpu", "from: [2, 3], to: 1", "asks qnetd anew"), ("knet", "between: [[1], [2, 3]]", None)])
def test_a_one_way_cut_can_interrupt_the_vote(program, tmp_path, transport, cut, text):
    cluster = "{nodes: 3, qnetd: true, quorum: {device: {model: net, votes: 2, net: {algorithm: lms}}}}"
    found = notes(run(program, tmp_path, cluster, f"transport: {transport}", f"{{link: {{{cut}, up: false}}}}")[0])
    assert text in found if text else links.CANNOT_TELL not in found


@pytest.mark.parametrize("before, cannot_tell", [("{isolate: 2}", True), ("{crash: 2}", False)])
def test_lms_can_refuse_a_new_ring_beside_another_partition(program, tmp_path, before, cannot_tell):
    cluster = "{nodes: 4, qnetd: true, quorum: {device: {model: net, votes: 3, net: {algorithm: lms}}}}"
    assert (links.CANNOT_TELL in notes(run(program, tmp_path, cluster, "token: 1s", f"{before}, {{stop: 1}}")[0])) == cannot_tell


@pytest.mark.parametrize("transport, steps, has_note", [("knet", "{stop: 1}, ", True), ("knet", "", False), ("udpu", "{stop: 1}, ", False)])
def test_lms_can_refuse_the_node_that_another_joins(program, tmp_path, transport, steps, has_note):
    cluster = "{nodes: 3, qnetd: true, quorum: {device: {model: net, votes: 2, net: {algorithm: lms}}}}"
    result, _ = run(program, tmp_path, cluster, f"transport: {transport}", steps + "{wait: 10s}, {restart: 2}")
    assert ("lms compares a new ring" in notes(result)) == has_note


@pytest.mark.parametrize("options", BACKENDS)
def test_a_reload_lasts_until_it_has_passed_a_link_that_was_just_cut(program, tmp_path, options):
    steps = ("{wait: 12s}, {link: {from: [1, 3], to: 2, number: 1, up: false}}, "
             "{reload: {nodes: [{nodeid: 1, quorum_votes: 2}, 2, {nodeid: 3, quorum_votes: 2}]}, expect: {info: {all: {total_votes: 5}}}}")
    result, _ = run(program, tmp_path, TWO_LINKS, "token: 1s, link_mode: rr", steps, *options)
    assert not result["failed"], result["verdicts"]


@pytest.mark.parametrize("options", BACKENDS)
def test_a_step_lasts_until_the_vote_of_a_silent_node_has_moved(program, tmp_path, options):
    cluster = "{nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}}"
    steps = "{link: {between: [[1], [2]], up: false}, expect: {quorate: {2: false}}}, {pause: 1, expect: {quorate: {2: true}}}"
    result, _ = run(program, tmp_path, cluster, "token: 1s", steps, *options)
    assert not [verdict for verdict in result["verdicts"] if verdict["kind"] == "expectation"]


@pytest.mark.parametrize("after, has_note", [("2s", False), ("6200ms", True), ("7500ms", False)])
def test_an_outage_that_newer_knet_survives_has_a_note(program, tmp_path, after, has_note):
    result, _ = run(program, tmp_path, "{nodes: 3}", "transport: knet", f"{{isolate: 3}}, {{heal: all, after: {after}}}")
    assert ("knet 1.27" in notes(result)) == has_note


def step_end(state="members 1; flags QUORATE;", lost=(), cannot_tell=False):
    return links.StepEnd(states={"1": state}, lost_quorum=list(lost), rejoined=[], cannot_tell=cannot_tell)


def test_a_note_covers_only_the_steps_until_the_next_fault():
    steps = [{"start": "all"}, {"link": {}}, {"wait": "1s"}, {"heal": "all"}]
    simulated = [step_end(), step_end(cannot_tell=True), step_end(), step_end()]
    real = [step_end(), *[step_end("members 1;")] * 3]
    found = links.compare_states(steps, simulated, real, links.noted_steps(steps, simulated))
    assert [(each.step, each.keeps_quorum, each.is_noted) for each in found] == [(1, True, True), (2, True, True), (3, True, False)]


@pytest.mark.parametrize("step, flags, expected", [
    ({"reload": {"nodes": []}}, "", [False, True, True, True]),
    ({"reload": {"totem": {}}}, "", [False, True, False, False]),
    ({"link": {}}, "WAIT_FOR_ALL", [False, True, True, False])])
def test_a_note_lasts_as_long_as_its_doubt(step, flags, expected):
    together, apart = f"members 1; flags {flags};", f"members 2; flags {flags};"
    simulated = [step_end(together), step_end(apart, cannot_tell=True), step_end(apart), step_end(together)]
    assert links.noted_steps([{"start": "all"}, step, {"pause": 1}, {"heal": "all"}], simulated) == expected


def test_a_short_loss_of_quorum_is_a_difference():
    steps = [{"start": "all"}, {"link": {}}, {"wait": "1s"}]
    real = [step_end(), step_end(), step_end(lost="1")]
    assert [each.step for each in links.compare_losses(steps, [step_end()] * 3, real, [False] * 3)] == [2]
    assert not list(links.compare_losses(steps, [step_end(), step_end(lost="1"), step_end()], real, [False] * 3))


@pytest.mark.needs("corosync")
def test_random_scenarios_agree_with_real_daemons(program):
    """make conform runs 500."""
    done = votesim([sys.executable, "-m", "harness.conform.links"], "-n", "25", "-j", "1", "--votesim", program, timeout=900)
    assert done.returncode == 0 and "25 of 25 scenarios compared\n0 differ without a note" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize("members, differs", [("1", False), ("1 2", True)])
def test_a_repeated_run_has_longer_waits_and_is_compared_with_the_first(members, differs):
    waits = []

    class Results:
        def observe(self, _command, scenario, _conf):
            waits.append(scenario["steps"][-1]["wait"])
            return [{"states": {"1": f"members {members if waits[1:] else '1'};"}}]
    assert links.differs_when_repeated(1, [], Results()) == differs and waits[0] != waits[1]


@pytest.mark.needs("corosync")
def test_a_step_lasts_until_a_ring_has_finished_its_sync(program):
    """This seed ends a cut during which no sync finished. The last ring that clients know of is then the one that the step waits for."""
    done = votesim([sys.executable, "-m", "harness.conform.links"], "--seed", "700099", "-n", "1", "--votesim", program)
    assert done.returncode == 0 and "1 of 1 scenarios compared\n0 differ without a note" in done.stdout, done.stdout + done.stderr
