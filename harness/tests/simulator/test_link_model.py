"""Links, transports and ping timers. Each scenario has the same verdict in the simulator and on real daemons."""

import json
import sys

import pytest

from harness.conform import driver, links
from harness.conform.generator import section
from harness.support import votesim
from harness.tests.sizes import small_and_large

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


@pytest.mark.parametrize("totem, same_as", [("", "knet"), (", knet_pong_count: 2", "knet"), (", crypto_hash: sha256", "knet")])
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
    assert options or "reload once more" in notes(result)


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
    result, _ = run(program, tmp_path, cluster, "transport: knet, token: 1s", steps, "--known", "undecided", *options)
    assert not result["failed"], result["verdicts"]


@pytest.mark.parametrize("options", BACKENDS)
def test_the_node_that_misses_the_commit_token_gives_up_its_predecessor(program, tmp_path, options):
    _, rings = run(program, tmp_path, "{nodes: 3}", "transport: knet, token: 1s", "{wait: 10s}, {link: {between: [[2], [3]], up: false}}", *options)
    assert rings[-1] == [1, 3]


@pytest.mark.parametrize("steps, has_note", [("{kill: 3}, {start: 3, after: 0s}", True), ("{wait: 5s}, {kill: 1}, {start: 1, after: 0s}", False),
                                             ("{kill: 1}, {wait: 10s}, {start: 1}", False), ("{restart: 1}", False)])
def test_a_quick_restart_names_its_known_defect(program, tmp_path, steps, has_note):
    assert ("knet-quick-restart" in notes(run(program, tmp_path, "{nodes: 3}", "transport: knet", steps)[0])) == has_note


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


def step_end(flags="flags QUORATE", lost=()):
    return links.StepEnd(states={"1": f"members 1; highest_expected 1, total_votes 1, quorum 1, {flags};"}, lost_quorum=list(lost))


def test_a_short_loss_of_quorum_fails_only_the_always_of_its_step():
    steps, steady = [{"start": "all"}, {"link": {}}, {"wait": "1s"}], [step_end()] * 3
    claims = [*links.state_claims(steps, steady), *links.always_claims(steps, steady)]
    assert links.failed_claims(steps, claims, steady) == []
    assert links.failed_claims(steps, claims, [step_end(), step_end(), step_end(lost="1")]) == [(2, "always", "1", "true")]


def check_with_other_answers(program, directory, choices, change=("", "")):
    """The simulator with these choices stands for real daemons. Seed 80 cuts nodes 1 and 3 of three apart."""
    def observe(_run, scenario, conf):
        ends = links.observe(context.simulated, {"choices": choices, **scenario}, conf)
        ends[-1]["states"] = {node: state.replace(*change) for node, state in ends[-1]["states"].items()}
        return ends
    context = driver.Context([str(program), "run"], [], directory)
    context.stored = observe
    return links.check(80, context)


def test_the_check_includes_another_outcome_of_a_race_and_no_invented_one(program, tmp_path):
    raced = check_with_other_answers(program, tmp_path, "{caller: {0: 2}}")
    assert raced.differs and raced.undecided and not (raced.contradicted or raced.excluded or raced.unsimulated)
    invented = check_with_other_answers(program, tmp_path, "{}", ("highest_expected: 3", "highest_expected: 9"))
    assert invented.excluded and driver.verdict(links.limits([invented] * 2))[0] == 1


@pytest.mark.needs("corosync")
@pytest.mark.parametrize("count", small_and_large(10, 25))
def test_random_scenarios_agree_with_real_daemons(program, count):
    """make conform runs 500."""
    done = votesim([sys.executable, "-m", "harness.conform", "links"], "-n", str(count), "-j", "1", "--votesim", program, timeout=900)
    assert done.returncode == 0 and f"{count} of {count} scenarios finished on real daemons, and were compared.\n- 0 have" in done.stdout, done.stdout


@pytest.mark.needs("corosync")
def test_a_step_lasts_until_a_ring_has_finished_its_sync(program):
    """This seed ends a cut during which no sync finished. The last ring that clients know of is then the one that the step waits for."""
    done = votesim([sys.executable, "-m", "harness.conform", "links"], "--seed", "700099", "-n", "1", "--votesim", program)
    assert done.returncode == 0 and "1 of 1 scenarios finished on real daemons, and were compared.\n- 0 have" in done.stdout, done.stdout + done.stderr


def test_an_unfinished_run_is_reported_with_its_reason(program, capsys, monkeypatch):
    scenario, conf = links.draw_scenario(80)
    assert links.observe([str(program), "run"], scenario, conf) and not capsys.readouterr().err
    monkeypatch.setattr(links, "LIMIT_S", 0)
    assert not links.observe(["sh", "-c", "exec sleep 60"], scenario, conf)
    assert capsys.readouterr().err == f"{scenario['scenario']} did not finish within 0 s\n"
