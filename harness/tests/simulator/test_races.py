"""Races of real daemons: the warning `undecided`, the choices that show the other outcome, and the rates of seeds."""

import json
import random
import re

import pytest

from harness.support import votesim
from harness.votesim import CheckFailed, Cluster

PAIR = "{link: {between: [1, 3], up: false}"
KNET = "totem: {transport: knet}"
UDPU = "totem: {transport: udpu}"
KEEPS = "expect: {always: {quorate: {%d: true}}}"


def devices(nodes, algorithm, times="", links=1):
    votes = nodes - 1 if algorithm == "lms" else 1
    return f"{{nodes: {nodes}, links: {links}, qnetd: true, quorum: {{device: {{model: net, votes: {votes}, {times}net: {{algorithm: {algorithm}}}}}}}}}"


@pytest.fixture(name="run")
def fixture_run(program, tmp_path):
    def run(steps, *options, head="", cluster="{nodes: 3}"):
        (tmp_path / "s.yaml").write_text(f"scenario: s\n{head}\ncluster: {cluster}\nsteps: [{{start: all}}, {steps}]\n")
        done = votesim(program, "run", "-q", "--json", "r.json", *options, "s.yaml", cwd=tmp_path)
        assert done.returncode in (0, 1), done.stderr
        runs = json.loads((tmp_path / "r.json").read_text())["runs"]
        done.verdicts = [verdict for each in runs for verdict in each["verdicts"]]
        done.undecided = [verdict for verdict in done.verdicts if verdict.get("warning") == "undecided"]
        done.failures = [verdict for verdict in done.verdicts if verdict["kind"] == "expectation" and "warning" not in verdict]
        return done
    return run


def ids(done):
    return {re.search(r"\(([a-z-]+)\)", verdict["came"])[1] for verdict in done.undecided}


def choices(done):
    return re.search(r"^ +(choices: \{.*\})$", done.stdout + done.stderr, re.M)[1]


DROPPED = "expect: {callbacks_include: {app: [nodelist: {members: [1, 2]}]}}"
QUICK = "timeout: 2000, sync_timeout: 6000, "
UNEVEN = "{crash: 2}, {restart: 1}, "  # node 1 then expects one vote less than node 3
TRACKED = "{trackstart: {node: 1, client: app, flags: CHANGES_ONLY}}, {wait: 20s}"


@pytest.mark.parametrize("race, head, cluster, steps", [
    ("partial-cut", "", "{nodes: 3}", PAIR + ", expect: {quorate: {1: true}}}"),
    ("partial-cut", "", "{nodes: 3}", PAIR + "}, {wait: 10s, expect: {info: {3: {total_votes: 1}}}}"),
    ("partial-cut", "", "{nodes: 3}", PAIR + ", expect: {within: 1m, quorate: {3: false}}}"),
    ("partial-cut", "always: {quorate: {1: true}}", "{nodes: 3}", PAIR + "}"),
    ("partial-cut", KNET, "{nodes: 3}", "{link: {from: 1, to: 3, up: false}, expect: {members: {2: [1, 2]}}}"),
    ("partial-cut", "", "{nodes: 5}", "{partition: [[1, 2, 5], [3, 4, 5]], expect: {quorate: {1: true}}}"),
    ("partial-cut", "", "{nodes: 3, links: 2}", "{wait: 20s}, {link: {between: [[1], [2, 3]], number: 0, up: false}}, "
     "{link: {between: [[1, 2], [3]], number: 1, up: false}}, {wait: 20s, expect: {quorate: {1: true}}}"),
    ("partial-cut", KNET, devices(3, "lms"), "{link: {between: [1, 2], up: false}, expect: {quorate: {2: false}}}"),
    ("one-way-cut", UDPU, "{nodes: 3}", "{link: {from: 3, to: 1, up: false}, expect: {members: {1: [1, 2, 3]}}}"),
    ("interrupted-rings", "", "{nodes: 3}", PAIR + "}, {stop: 3, " + KEEPS % 2 + "}"),
    ("outage-near-limit", KNET, "{nodes: 3}", f"{TRACKED}, {{isolate: {{node: 3, for: 4600ms}}, {DROPPED}}}"),
    ("outage-near-limit", KNET, "{nodes: 3}", f"{TRACKED}, {{isolate: 3}}, {{heal: all, after: 4600ms, {DROPPED}}}"),
    ("outage-near-limit", KNET, "{nodes: 3}", f"{TRACKED}, {{isolate: 3, at: 30s}}, {{heal: all, at: 34600ms, {DROPPED}}}"),
    ("outage-near-limit", KNET, "{nodes: 3}", "{wait: 20s}, {pause: {node: 3, for: 5s}, " + KEEPS % 3 + "}"),
    ("outage-near-token", UDPU, "{nodes: 3}", f"{TRACKED}, {{pause: {{node: 3, for: 2900ms}}, expect: {{callbacks: {{app: []}}}}}}"),
    ("late-failover", "totem: {token: 1s}", "{nodes: 2, links: 2}",
     "{wait: 5s}, {link: {from: 1, to: 2, number: 0, up: false}, expect: {quorate: {1: true}}}, {wait: 12s, " + KEEPS % 1 + "}"),
    ("ping-timers", "totem: {transport: knet, token: 1500ms, token_coefficient: 0, knet_pong_count: 1}", "{nodes: 3}",
     "{reload: {totem: {token: 1500ms, token_coefficient: 0, knet_pong_count: 3}}}, {wait: 10s, " + KEEPS % 1 + "}"),
    ("changed-sides", KNET, "{nodes: 3}", "{isolate: 3}, {isolate: 1, " + KEEPS % 2 + "}"),
    ("rejoin", UDPU, "{nodes: 3}", "{pause: 3}, {resume: 3, " + KEEPS % 3 + "}"),
    ("rejoin", UDPU, "{nodes: 4, quorum: {wait_for_all: 1}}", "{crash: 1}, {pause: {node: 3, for: 20s}}, {wait: 1m, expect: {quorate: {3: true}}}"),
    *(("vote-order", UDPU, devices(3, "ffsplit"), f"{UNEVEN}{{{fault}, expect: {{quorate: {{3: {usual}}}}}}}")
      for fault, usual in (("stop: qnetd", "false"), ("crash: qnetd", "true"), ("link: {between: [[1, 3], [qnetd]], up: false}", "true"))),
    ("vote-order", "", devices(3, "ffsplit", QUICK, 2), "{isolate: 3}, {restart: 1, expect: {info: {2: {highest_expected: 4}}}}"),
    ("short-ring", "", devices(2, "ffsplit", "timeout: 60s, "), "{stop: qnetd}, {isolate: {node: 2, for: 8s}, " + KEEPS % 1 + "}"),
    ("server-returns", "", devices(4, "ffsplit"),
     "{stop: qnetd}, {link: {between: [[1, 2], [3, 4]], up: false}}, {start: qnetd, expect: {quorate: {1: true}}}"),
    ("server-returns", "", devices(2, "ffsplit"), "{pause: qnetd}, {link: {between: [1, 2], up: false}}, {resume: qnetd, expect: {quorate: {1: true}}}"),
    ("server-returns", UDPU, devices(3, "lms"), "{crash: qnetd}, {link: {between: [[1], [2, 3]], up: false}}, {start: qnetd, expect: {quorate: {1: true}}}"),
])
def test_a_race_warns_and_its_choices_show_the_other_outcome(run, race, head, cluster, steps):
    done = run(steps, head=head, cluster=cluster)
    assert not done.failures and ids(done) == {race}
    other = run(steps, head=f"{choices(done)}\n{head}\ntags: [undecided]", cluster=cluster)
    assert other.failures and other.failures[0]["came"].splitlines()[0] in done.undecided[0]["came"]


@pytest.mark.parametrize("head, cluster, steps", [
    ("", "{nodes: 3}", PAIR + ", expect: {quorate: {2: true}}}"),
    ("", "{nodes: 3}", PAIR + "}, {heal: all, expect: {quorate: {all: true}, members: {all: [1, 2, 3]}}}"),
    (UDPU, "{nodes: 3}", "{link: {from: 1, to: 3, up: false}, expect: {members: {all: [1, 2, 3]}}}"),
    (KNET, "{nodes: 3}", "{link: {from: 1, to: [2, 3], up: false}, expect: {quorate: {1: false, 2: true}}}"),
    (KNET, "{nodes: 3}", "{wait: 20s}, {isolate: {node: 3, for: 3s}, " + KEEPS % 3 + "}"),
    (KNET, "{nodes: 3}", "{wait: 20s}, {isolate: {node: 3, for: 4600ms}, expect: {quorate: {all: true}}}"),
    (KNET, "{nodes: 3}", "{wait: 20s}, {pause: 3, " + KEEPS % 1 + "}, {resume: 3, " + KEEPS % 1 + "}"),
    ("totem: {token: 1s}", "{nodes: 2, links: 2}", "{wait: 10s}, {link: {from: 1, to: 2, number: 0, up: false}}, {wait: 12s, " + KEEPS % 1 + "}"),
    ("", devices(4, "ffsplit"), "{stop: qnetd}, {isolate: 1}, {start: qnetd, expect: {quorate: {1: false, 2: true}}}"),
    ("", devices(4, "ffsplit"), "{stop: qnetd}, {link: {between: [[1, 2], [3, 4]], up: false}}, {start: qnetd, expect: {split_brain: false}}"),
    ("", devices(3, "ffsplit"), "{crash: 2}, {stop: qnetd, expect: {quorate: {1: false, 3: false}}}"),
    ("", devices(3, "ffsplit"), "{restart: 1}, {crash: qnetd, " + KEEPS % 3 + "}"),
])
def test_what_all_outcomes_share_has_no_warning(run, head, cluster, steps):
    done = run(steps, head=head, cluster=cluster)
    assert not done.failures and not done.undecided


@pytest.mark.parametrize("doubt, head, cluster, fault, end", [
    ("tangled-cut", "network: {loss: 1%}", "{nodes: 3}", PAIR, "{heal: all"),
    ("tangled-cut", UDPU, "{nodes: 4}", "{pause: 3}, {link: {from: 2, to: 3, up: false}}, {resume: 3", "{heal: all"),
    ("vote-in-sync", UDPU, devices(3, "lms"), "{link: {from: [2, 3], to: 1, up: false}", "{heal: all"),
    ("reload-in-sync", "", "{nodes: 3}", PAIR + "}, {reload: {nodes: 3}}, {heal: all", "{reload: {nodes: 3}"),
])
def test_an_unsimulated_race_warns_until_its_end(run, doubt, head, cluster, fault, end):
    expect = ", expect: {info: {2: {node_votes: 1}}}}"
    under = run(fault + "}, {wait: 1m" + expect, head=head, cluster=cluster)
    assert ids(under) == {doubt} and "choices:" not in under.stdout
    assert not run(f"{fault}}}, {end}{expect}", head=head, cluster=cluster).undecided


@pytest.mark.parametrize("sync_timeout, is_undecided", [("6s", True), ("11s", False)])
def test_a_device_times_out_if_a_stalled_side_slips_by_a_round(run, sync_timeout, is_undecided):
    steps = "{link: {between: [[1], [qnetd]], up: false}}, {link: {between: [[1], [2, 4]], up: false}}, {wait: 30s, expect: {quorate: {2: true}}}"
    done = run(steps, head="totem: {token: 3s, transport: knet}", cluster=devices(4, "ffsplit", f"timeout: 2s, sync_timeout: {sync_timeout}, "))
    assert not done.failures and [("choices:" in each["why"]) for each in done.undecided] == [True] * is_undecided


@pytest.mark.parametrize("cut, center, sync_timeout, is_undecided", [
    ("[[2, 3], [4]]", 1, "6s", True), ("[[2, 3], [4]]", 1, "7s", True), ("[[2, 3], [4]]", 1, "8s", False), ("[[1], [2, 3]]", 4, "6s", False),
])
def test_a_device_times_out_while_the_commit_tokens_of_the_lowest_node_are_lost(run, cut, center, sync_timeout, is_undecided):
    """Real daemons fail exactly the undecided ones. Their rounds last 7.4 s if the lowest node reaches all others."""
    steps = f"{{wait: 13s}}, {{link: {{between: {cut}, up: false}}}}, {{wait: 30s, expect: {{quorate: {{{center}: true}}}}}}"
    done = run(steps, head="totem: {token: 1s, transport: knet}", cluster=devices(4, "ffsplit", f"timeout: 2s, sync_timeout: {sync_timeout}, "))
    assert not done.failures and [("choices:" in each["why"]) for each in done.undecided] == [True] * is_undecided


@pytest.mark.parametrize("rule, cluster, steps", [
    ("I1", "{nodes: 3}", PAIR + "}, {wait: 20s}, {setvotes: {node: 1, of: 1, votes: 3}}"),
    ("I1", "{nodes: 3}", PAIR + "}, {setexpected: {node: 1, votes: 1}, expect: {quorate: {2: true}}}"),
    ("I2", "{nodes: 3, quorum: {wait_for_all: 1}}", PAIR + "}, {link: {between: [2, 3], up: false}}, {heal: all}"),
])
def test_a_rule_that_only_another_outcome_violates_fails_the_run(run, rule, cluster, steps):
    steps = "{trackstart: {node: 2}}, " + steps
    done = run(steps, cluster=cluster)
    assert done.returncode == 1 and not done.undecided
    assert ["This occurs in another outcome" in each["why"] for each in done.verdicts if each.get("rule") == rule] == [True]
    assert run(steps, head="tags: [undecided]", cluster=cluster).returncode == run(steps, "--known", "undecided", cluster=cluster).returncode == 1
    other = run(steps, head=choices(done), cluster=cluster)
    assert ["another outcome" in each.get("why", "") for each in other.verdicts if each.get("rule") == rule][0] is False


@pytest.mark.parametrize("nodes", [3, 4])
@pytest.mark.parametrize("token", ["10s", "40s", "300s"])
def test_each_outcome_of_a_very_late_failover_ends(run, nodes, token):
    steps = ("{wait: 10m}, {reload: {totem: {token: 1s}}}, {wait: 10m}, {link: {between: [[1], [2, 3]], number: 0, up: false}}, "
             "{wait: 10m, expect: {quorate: {1: true}}}")
    done = run(steps, head=f"totem: {{token: {token}}}", cluster=f"{{nodes: {nodes}, links: 2}}")
    assert done.returncode == 0 and not done.undecided


def test_a_trial_that_exhausts_its_events_counts_as_untried(run):
    [warning] = run(PAIR + "}, {wait: 1000h}").undecided
    assert "too many outcomes" in warning["came"]


def test_rings_that_meet_across_a_cut_may_stay_apart(run):
    steps = "{wait: 20s}, {link: {between: [2, 3], up: false}}, {wait: 20s}, %s{heal: all, " + KEEPS % 1 + "}"
    done = run(steps % "{restart: 1}, ", head=KNET)
    assert ids(done) == {"partial-cut"} and run(steps % "{restart: 1}, ", head=f"{KNET}\n{choices(done)}").failures
    assert not run(steps % "", head=KNET).undecided


@pytest.mark.parametrize("cuts, expected", [([(3, 2), (1, 3)], {"tangled-cut"}), ([(3, 2), (1, 3), (2, 1)], {"tangled-cut"}), ([(3, 2), (3, 1)], set())],
                         ids=["detour", "circle", "mute node"])
def test_one_way_cuts_that_leave_a_detour_are_undecided(run, cuts, expected):
    steps = "{stop: 1}, " + "".join(f"{{link: {{from: {one}, to: {other}, up: false}}}}, " for one, other in cuts)
    assert ids(run(steps + "{start: 1, expect: {quorate: {3: false}}}", head=UDPU)) == expected


@pytest.mark.parametrize("life, wait, expected", [("0s", "1s", {"quick-restart"}), ("0s", "1m", set()), ("5s", "1s", set())])
def test_a_quick_restart_is_undecided_for_a_while(run, life, wait, expected):
    steps = f"{{wait: {life}}}, {{kill: 3}}, {{start: 3, after: 0s}}, {{wait: {wait}, expect: {{quorate: true}}}}"
    assert ids(run(steps, head=KNET)) == expected


def test_a_passing_doubt_covers_only_the_events_of_its_step(run):
    steps = "{isolate: 2}, {stop: 1, expect: {%s}}"
    assert ids(run(steps % "always: {quorate: {3: true}}", cluster=devices(4, "lms"))) == {"lms-order"}
    assert not run(steps % "quorate: {3: true}", cluster=devices(4, "lms")).undecided


@pytest.mark.parametrize("fault", ["link: {between: [1, 3], up: false}", "link: {from: 1, to: 3, up: false}",
                                   "link: {between: [1, 2], number: 0, up: false}", "crash: 3", "restart: 3", "heal: all"])
def test_lms_has_no_race_that_costs_the_winner_its_quorum(run, fault):
    done = run(f"{{wait: 20s}}, {{isolate: 3}}, {{wait: 20s}}, {{{fault}, {KEEPS % 1}}}", head=KNET, cluster=devices(3, "lms", links=2))
    assert not done.undecided and not done.failures


def test_with_lms_a_change_of_several_rings_is_not_simulated(run):
    steps = "{wait: 20s}, {isolate: 3}, {wait: 20s}, {partition: [[1], [2], [3]], expect: {callbacks_exclude: {app: [expected_votes]}}}"
    steps = "{trackstart: {node: 1, client: app, flags: CHANGES_ONLY}}, " + steps
    assert ids(run(steps, head=KNET, cluster=devices(3, "lms"))) == {"lms-in-change"}


def test_beyond_the_bound_every_expectation_under_a_race_warns(run):
    steps = "{wait: 20s}, {repeat: {times: 100, steps: [{isolate: {node: 3, for: 4200ms}}, {wait: 20s}]}}, " + PAIR + ", expect: {quorate: {2: true}}}"
    [warning] = run(steps, head=KNET).undecided
    assert "too many outcomes" in warning["came"]


@pytest.mark.parametrize("options", [(), ("--seed", "1"), ("--twice",), pytest.param(("--real-core",), marks=pytest.mark.needs("corosync"))])
def test_strict_fails_unless_the_warning_is_tagged(run, options):
    steps = PAIR + ", expect: {quorate: {1: true}}}"
    assert run(steps, "--strict", *options).returncode == 1
    tagged = run(steps, "--strict", *options, head="tags: [undecided]")
    assert not tagged.undecided and tagged.returncode == bool(tagged.failures)


def test_a_failure_says_which_outcome_passes_and_that_still_warns(run):
    steps = PAIR + ", expect: {quorate: {1: false}}}"
    done = run(steps)
    assert done.failures and "all expectations are met" in done.undecided[0]["came"]
    chosen = run(steps, head=choices(done))
    assert not chosen.failures and choices(chosen) == "choices: {}"


@pytest.mark.parametrize("name", ["junit", "tap", "markdown", "github", "gitlab", "json"])
@pytest.mark.parametrize("strict", [(), ("--strict",)])
def test_each_format_has_the_choices(program, tmp_path, name, strict):
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 3}}\nsteps: [{{start: all}}, {PAIR}, expect: {{quorate: {{1: true}}}}}}]\n")
    votesim(program, "run", "-q", *strict, f"--{name}", "out", "s.yaml", cwd=tmp_path)
    assert "choices: {caller: {0: 2}}" in (tmp_path / "out").read_text().replace("\\{", "{").replace("\\}", "}")


@pytest.mark.parametrize("transport", ["udpu", "knet"])
def test_crashes_stops_restarts_and_clean_partitions_have_no_race(program, tmp_path, transport):
    """With knet, a node that goes from one partition straight to another has one."""
    chance, documents = random.Random(1), []
    for number in range(60):
        steps = []
        for node in chance.choices(range(2, 6), k=4):
            steps += chance.choice(([f"crash: {node}", f"start: {node}"], [f"stop: {node}", f"start: {node}"], [f"restart: {node}"],
                                    [f"isolate: {node}", "heal: all"], ["partition: [[1, 4, 5], [2, 3]]", "heal: all"]))
        lines = "".join(f"  - {step}\n    expect: {{always: {{quorate: {{1: true}}}}}}\n" for step in steps)
        documents.append(f"scenario: s{number}\ncluster: {{nodes: 5}}\ntotem: {{transport: {transport}}}\nsteps:\n  - start: all\n{lines}")
    (tmp_path / "s.yaml").write_text("---\n".join(documents))
    done = votesim(program, "run", "-q", "--strict", "s.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("head", ["", KNET, "network: {jitter: 100us}"])
def test_a_restart_rarely_takes_quorum_and_the_failure_names_the_choice(run, head):
    steps = "{restart: 1, expect: {always: {quorate: {2: true, 3: true, 4: true, 5: true}}}}"
    done = run(steps, "--seeds", "1..2000", head=head, cluster="{nodes: 5}")
    assert 0 < len(done.failures) <= 40
    assert all("unusual choice: different nodes move" in failure["why"] and "the run passes" in failure["why"] for failure in done.failures)
    assert head or run(steps, head=choices(done), cluster="{nodes: 5}").failures


def test_seeds_reach_the_other_outcome_and_a_blameless_seed_says_so(run):
    assert 5 <= len(run(PAIR + ", expect: {quorate: {1: true}}}", "--seeds", "1..40").failures) <= 35
    assert "also fails without the seed's choices" in run("{crash: 1, expect: {quorate: {2: false}}}", "--seed", "3").failures[0]["why"]


def cut_pair(expect=None, **options):
    with Cluster(nodes=3, **options) as cluster:
        cluster.step({"start": "all"})
        cluster.step({"link": {"between": [1, 3], "up": False}, **({"expect": expect} if expect else {})})


@pytest.mark.parametrize("expect, text", [({"quorate": {1: True}}, "node 1 is quorate"), (None, "the test would see other members")])
def test_a_session_fails_for_a_race_of_its_expectations_or_else_of_its_assertions(expect, text):
    with pytest.raises(CheckFailed, match=rf"(?s)\[undecided\].*{text}.*choices: "):
        cut_pair(expect)
    cut_pair(expect, tags=["undecided"])


@pytest.mark.filterwarnings("error")
def test_a_session_that_expects_what_all_outcomes_share_has_no_warning():
    cut_pair({"quorate": {2: True}}, strict=True)


def test_rings_merge_only_after_a_late_failover(run):
    """Real daemons lose quorum here too."""
    done = run("{wait: 12s}, {crash: qnetd}, {restart: 2}, {link: {from: 2, to: 1, number: 0, up: false}, " + KEEPS % 1 + "}",
               head="totem: {token: 1s, knet_pong_count: 1}", cluster=devices(2, "ffsplit", QUICK, 2))
    assert done.failures and ids(done) == {"late-failover"}
