"""Events whose time is a window, reloads as messages, and what a race leaves behind in a program."""

import re
import subprocess

import pytest

from harness.tests.simulator.test_races import KEEPS, KNET, UDPU, choices, devices, fixture_run, ids  # noqa: F401

TRACK = "{wait: 10s}, {trackstart: {node: 2, client: app, flags: CHANGES_ONLY, callbacks: [nodelist, quorum]}}, "
OLD_SNAPSHOT = "{trackstart: {node: 1, client: new, flags: CURRENT}, after: %s, expect: {callbacks: {new: [nodelist: {members: [1, 2, 3]}, quorum]}}}"
SILENT = "{trackstart: {node: 1, client: new, flags: CHANGES_ONLY}, after: %s, expect: {callbacks: {new: []}}}"
FFSPLIT, SLOW = devices(2, "ffsplit"), KNET + "\nnetwork: {latency: 20ms}"


def advice(done):
    return re.findall(r"'(?:within|after): (\w+)'", done.undecided[0]["why"])[-1]


# ---- reloads ----

@pytest.mark.parametrize("head", [UDPU, KNET])
@pytest.mark.parametrize("nodes, steps, callbacks", [
    (4, "{crash: [3, 4]}, {reload: {nodes: 2}, after: 2s, %s}", "nodelist: {members: [1, 2]}, quorum: {quorate: false}, quorum: {quorate: true}"),
    (3, "{crash: 3}, {reload: {nodes: 4}, after: 2s, %s}", "nodelist: {members: [1, 2]}, quorum: {quorate: true}, quorum: {quorate: false}"),
    (3, "{crash: 3}, {reload: {nodes: 4}, %s}", "quorum: {quorate: false}"),
])
def test_a_reload_waits_for_the_next_sync_while_the_token_is_lost(run, head, nodes, steps, callbacks):
    done = run(TRACK + steps % f"expect: {{callbacks: {{app: [{callbacks}]}}}}", "--strict", head=head, cluster=f"{{nodes: {nodes}}}")
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("stopped, expected", [(1, 5), (3, 4)])
def test_a_waiting_reload_is_lost_with_its_caller(run, stopped, expected):
    steps = f"{{crash: 5}}, {{reload: {{nodes: 4}}, after: 2s}}, {{stop: {stopped}, after: 1s, expect: {{info: {{2: {{highest_expected: {expected}}}}}}}}}"
    assert not run(TRACK + steps, head=KNET, cluster="{nodes: 5}").failures


@pytest.mark.parametrize("second, memberships", [("3s", [[2], [1, 2, 3]]), ("200ms", [[1, 2, 3]])])
def test_the_consensus_timeout_runs_on_through_a_second_pause(run, second, memberships):
    rings = ", ".join(f"nodelist: {{members: {members}}}, quorum" for members in memberships)
    steps = "{pause: 2}, {resume: 2, after: 12s}, {pause: 2, after: 800ms}, " + f"{{resume: 2, after: {second}, expect: {{callbacks: {{app: [{rings}]}}}}}}"
    done = run(TRACK + steps, "--strict", head=KNET)
    assert done.returncode == 0, done.stderr


# ---- windows ----

@pytest.mark.parametrize("head, steps, outside, inside, window", [
    (KNET, "{wait: 10280ms}, {crash: 3}, " + OLD_SNAPSHOT, "7300ms", "7700ms", "7.34 s to 8.04 s"),
    (UDPU, "{wait: 10280ms}, {isolate: 3}, " + OLD_SNAPSHOT, "7300ms", "7700ms", "7.34 s to 8.04 s"),
    ("", "{wait: 10s}, {stop: 3}, " + OLD_SNAPSHOT, "10ms", "200ms", "0.05 s to 0.41 s"),
    (KNET, "{stop: 3}, {wait: 10s}, {start: 3}, " + SILENT, "5s", "3100ms", "2.30 s to 4.22 s"),
    (UDPU, "{isolate: 3}, {wait: 10s}, {heal: all}, " + SILENT, "1s", "400ms", "0.05 s to 0.74 s"),
])
def test_a_call_in_a_window_is_undecided(run, head, steps, outside, inside, window):
    assert run(steps % outside, "--strict", head=head).returncode == 0
    done = run(steps % inside, head=head)
    assert (done.failures, ids(done)) == ([], {"step-in-window"}) and window in done.undecided[0]["came"]
    assert run(steps % inside, head=f"{head}\n{choices(done)}").failures
    assert not run(steps % advice(done), head=head).undecided


def test_a_claim_that_holds_anywhere_in_the_window_is_decided(run):
    steps = "{wait: 10s}, {crash: 3}, {getinfo: {node: 1}, after: 7700ms, expect: {reply: {quorum: 2}, always: {quorate: {1: true}}}}"
    assert run(steps, "--strict").returncode == 0


@pytest.mark.parametrize("head, cluster, steps, limit, safe", [
    (KNET, "{nodes: 3}", "{wait: 10s}, {crash: 3, expect: {within: %s, members: {1: [1, 2]}}}", "7900ms", "8100ms"),
    (KNET, "{nodes: 3}", "{wait: 10s}, {crash: 3}, {expect: {within: %s, members: {1: [1, 2]}}}", "7900ms", "8100ms"),
    (SLOW, "{nodes: 3}", "{stop: 3}, {wait: 10s}, {start: 3, expect: {within: %s, members: [1, 2, 3]}}", "4500ms", "5100ms"),
    (SLOW, "{nodes: 3}", "{wait: 10s}, {stop: 3, expect: {within: %s, members: {1: [1, 2]}}}", "1s", "1400ms"),
    (KNET, FFSPLIT, TRACK + "{wait: 11s}, {crash: 1, expect: {within: %s, callbacks: {app: [nodelist, quorum: {quorate: true}]}}}", "8s", "13100ms"),
])
def test_a_deadline_in_a_window_is_undecided_and_the_advice_is_safe(run, head, cluster, steps, limit, safe):
    done = run(steps % limit, head=head, cluster=cluster)
    assert (done.failures, ids(done), advice(done)) == ([], {"deadline-in-window"}, safe)
    assert run(steps % safe, "--strict", head=head, cluster=cluster).returncode == 0


def test_a_timeout_that_counts_from_the_ring_moves_with_its_window(run):
    steps = "{wait: 10s}, {crash: 3}, {getinfo: {node: 1}, after: %s, expect: {reply: {highest_expected: 2}}}"
    cluster = "{nodes: 3, quorum: {last_man_standing: 1}}"
    assert ids(run(steps % "17900ms", cluster=cluster)) == {"step-in-window"}
    assert run(steps % "18200ms", "--strict", cluster=cluster).returncode == 0


@pytest.mark.parametrize("after, expected", [("8s", {"change-in-window"}), ("15s", set())])
def test_a_restart_may_meet_the_old_connection_to_qnetd(run, after, expected):
    done = run(TRACK + f"{{wait: 12s}}, {{crash: 1}}, {{start: 1, after: {after}, {KEEPS % 2}}}", head=KNET, cluster=devices(2, "lms"))
    assert (done.failures, ids(done)) == ([], expected)


@pytest.mark.parametrize("phase", range(8))
def test_a_peer_that_returns_before_qnetd_has_noticed_its_crash_is_undecided_in_every_phase(run, phase):
    """The survivor loses quorum only if qnetd drops the old connection between two of its decisions, 1.2 s apart."""
    steps = f"{{wait: {20 + phase}s}}, {{crash: 1}}, {{start: 1, after: 5s, {KEEPS % 2}}}"
    assert ids(run(steps, head="totem: {transport: knet, token: 1s}", cluster=devices(2, "lms"))) == {"change-in-window"}


def test_qnetd_keeps_a_device_that_resumes_within_half_a_heartbeat_in_every_phase(run):
    steps = "{wait: 23s}, {freeze: 1}, {resume: 1, after: 3500ms}, {wait: 10s}"
    for answer in range(6):
        done = run(steps, "-v", head=f"{KNET}\nchoices: {{window: {{all: {answer}}}}}", cluster=devices(2, "lms"))
        assert "step 3 resume" in done.stdout and "dropped by qnetd" not in done.stdout, answer


@pytest.mark.parametrize("after, expected", [("12s", {"step-in-window"}), ("20s", set())])
def test_a_device_notices_a_silent_server_at_its_next_heartbeats(run, after, expected):
    steps = f"{{wait: 23s}}, {{stop: 2}}, {{wait: 8s}}, {{crash: qnetd}}, {{getinfo: {{node: 1}}, after: {after}, expect: {{reply: {{total_votes: 1}}}}}}"
    assert ids(run(steps, cluster=FFSPLIT)) == expected


@pytest.mark.parametrize("after, expected", [("3s", {"step-in-window"}), ("9s", set())])
def test_a_device_finds_a_server_that_has_started_at_its_next_attempt(run, after, expected):
    votes = 3 if not expected else 2
    steps = "{wait: 23s}, {stop: qnetd}, {start: qnetd}, {getinfo: {node: 1}, after: %s, expect: {reply: {total_votes: %d}}}" % (after, votes)
    done = run(steps, cluster=FFSPLIT)
    assert (done.failures, ids(done)) == ([], expected)


@pytest.mark.parametrize("after, expected", [("6500ms", True), ("100ms", False)])
def test_a_ring_may_form_before_its_devices_have_found_the_server_again(run, after, expected):
    steps = f"{{stop: qnetd}}, {{partition: [[1, 2, 3], [4]], after: 15800ms}}, {{start: qnetd, after: {after}, {KEEPS % 1}}}"
    assert bool(run(TRACK + steps, head=KNET, cluster=devices(4, "lms")).undecided) == expected


@pytest.mark.parametrize("after, expected", [("900ms", {"lms-in-change"}), ("10s", set())])
def test_with_lms_a_crash_of_the_server_in_a_sync_is_not_simulated(run, after, expected):
    steps = "{stop: 3}, {crash: qnetd, after: %s, expect: {callbacks_include: {app: [quorum: {quorate: false}]}}}" % after
    assert ids(run(TRACK + steps, cluster=devices(3, "lms"))) == expected


@pytest.mark.parametrize("after, expected", [("7400ms", {"outage-at-limit"}), ("5s", set())])
def test_with_udpu_a_node_that_starts_again_may_be_given_up_while_it_boots(run, after, expected):
    steps = "{crash: 1}, {start: 1, after: %s, expect: {callbacks_exclude: {app: [nodelist: {members: [2, 3]}]}}}" % after
    assert ids(run(TRACK + steps, head=UDPU)) == expected


@pytest.mark.parametrize("latency, expected", [("20ms", {"step-in-window"}), ("100us", set())])
def test_latency_delays_the_ring_that_forms_anew_after_a_pause(run, latency, expected):
    steps = "{pause: 3}, {resume: 3, after: 5s, %s}, {getinfo: {node: 1}, after: 500ms}" % NEW_RING
    assert ids(run(TRACK + steps, head=f"{UDPU}\nnetwork: {{latency: {latency}}}")) == expected


@pytest.mark.parametrize("phase", range(0, 560, 70))
def test_a_pause_near_the_token_timeout_is_a_race_in_every_phase(run, phase):
    steps = f"{{wait: {phase}ms}}, {{pause: {{node: 1, for: 2760ms}}, expect: {{callbacks: {{app: []}}}}}}"
    assert ids(run(TRACK + steps, head=UDPU, cluster="{nodes: 2}")) == {"outage-near-token"}


def test_a_short_pause_may_leave_the_links_up(run):
    steps = TRACK + "{pause: {node: 1, for: %s}, expect: {callbacks: {app: [nodelist: {members: [1, 2, 3]}, quorum]}}}"
    assert ids(run(steps % "1300ms", head=KNET)) == {"lost-ping"}
    assert run(steps % "2500ms", "--strict", head=KNET).returncode == 0


def test_a_second_pause_may_come_just_after_the_links_are_back(run):
    steps = TRACK + "{wait: 300ms}, {pause: 3}, {resume: 3, after: 3500ms, expect: {callbacks: {app: []}}}, {pause: 3, after: %s}"
    assert ids(run(steps % "2160ms", head=KNET)) == {"change-in-window"}
    assert not run(steps % "1500ms", head=KNET).undecided


NEW_RING = "expect: {callbacks_include: {app: [nodelist]}}"


@pytest.mark.parametrize("race, head, nodes, steps", [
    ("token-in-socket", SLOW, 2, "{stop: 1}, {pause: 2}, {resume: 2, after: 9s, %s}"),
    ("token-in-socket", KNET, 2, "{stop: 1}, {wait: 5s}, {pause: 2}, {resume: 2, after: 9s, %s}"),
    ("loss-in-resume", KNET, 5, "{pause: 3}, {resume: 3, after: 4550ms}, {partition: [[1], [2, 3, 4, 5]], after: 1100ms, %s}"),
    ("loss-in-resume", KNET, 3, "{kill: 1}, {pause: 3, after: 7100ms}, {resume: 3, after: 2900ms, %s}"),
    ("lost-ping", KNET, 3, "{restart: 3}, {pause: 3}, {resume: 3, after: 2500ms, %s}"),
    ("loss-in-resume", KNET, 4, "{pause: 3}, {resume: 3, after: 4400ms}, {crash: 1, after: 600ms, %s}"),
])
def test_a_pause_beside_another_change_is_a_race(run, race, head, nodes, steps):
    done = run(TRACK + steps % NEW_RING, head=head, cluster=f"{{nodes: {nodes}}}")
    assert (done.failures, ids(done)) == ([], {race})


@pytest.mark.parametrize("after, expected", [("1400ms", {"start-in-loss"}), ("20s", set())])
def test_with_udpu_a_start_may_prolong_the_wait_for_a_crashed_node(run, after, expected):
    steps = TRACK + f"{{stop: 1}}, {{crash: 3}}, {{start: 1, after: {after}, expect: {{callbacks_exclude: {{app: [nodelist: {{members: [2]}}]}}}}}}"
    done = run(steps, head=UDPU)
    assert (done.failures, ids(done)) == ([], expected)


def test_with_udpu_a_start_may_prolong_the_wait_for_another_partition(run):
    steps = "{partition: [[1, 2], [3]]}, {stop: 1, after: 5800ms}, {start: 1, after: 700ms, %s}" % (KEEPS % 2)
    assert ids(run(TRACK + steps, head=UDPU)) == {"start-in-loss"}


@pytest.mark.parametrize("head", [UDPU, KNET])
@pytest.mark.parametrize("after, within, is_in_time", [("2s", "8s", True), ("5s", "8s", False), ("5s", "10s", True)])
def test_a_member_that_falls_silent_during_the_consensus_timeout_costs_another(run, head, after, within, is_in_time):
    steps = f"{{wait: 10s}}, {{kill: 4}}, {{kill: 3, after: {after}, expect: {{within: {within}, members: {{1: [1, 2]}}}}}}"
    done = run(steps, head=head, cluster="{nodes: 4}")
    assert (not done.failures) == is_in_time


@pytest.mark.parametrize("after, expected", [("2800ms", {"step-in-window"}), ("1500ms", set())])
def test_links_return_in_a_window_after_a_short_outage(run, after, expected):
    steps = "{partition: [[1], [2, 3]]}, {heal: all, after: 2400ms, expect: {callbacks: {app: []}}}, {getinfo: {node: 1}, after: %s}"
    done = run(TRACK + "{wait: 4s}, " + steps % after, head=KNET)
    assert (done.failures, ids(done)) == ([], expected)


def test_the_consensus_timeout_runs_on_through_a_pause_of_a_node_that_is_cut_off(run):
    steps = "{isolate: 2}, {pause: 2, after: %s}, {resume: 2, after: 9s, expect: {within: 1s, members: {2: [2]}}}"
    assert not run(TRACK + steps % "5700ms", head=KNET).failures
    assert run(TRACK + steps % "1s", head=KNET).failures


@pytest.mark.parametrize("nodes, expected", [(2, {"rejoin"}), (3, set())])
def test_with_udpu_a_resume_may_make_a_lone_peer_form_its_ring_again(run, nodes, expected):
    done = run(TRACK + "{pause: 1}, {resume: 1, after: 12s, expect: {callbacks: {app: [nodelist, quorum]}}}", head=UDPU,
               cluster=f"{{nodes: {nodes}}}")
    assert (done.failures, ids(done)) == ([], expected)


@pytest.mark.parametrize("race, head, before", [
    ("token-in-socket", KNET, "{stop: 1}, {wait: 5s}, {pause: 2}, {wait: 9s}, {resume: 2, "),
    ("rejoin", UDPU, "{pause: 1}, {resume: 1, "),
    ("rejoin", UDPU, "{freeze: 1}, {resume: 1, "),
])
def test_a_resume_without_a_time_has_the_same_races(run, race, head, before):
    steps = TRACK + before + "expect: {callbacks: {app: [nodelist, quorum]}}}"
    done = run(steps, head=head, cluster="{nodes: 2}")
    assert (done.failures, ids(done)) == ([], {race})
    assert run(steps, "--seeds", "1..60", head=head, cluster="{nodes: 2}").failures


def test_seeds_draw_from_the_window(run):
    done = run("{wait: 10280ms}, {crash: 3}, " + OLD_SNAPSHOT % "7700ms", "--seeds", "1..40")
    assert 2 <= len(done.failures) <= 20
    assert "at another time of its window" in " ".join(done.stderr.split())


def test_without_deadlines_or_timed_steps_a_window_is_no_race(run):
    steps = "{crash: 1, expect: {callbacks: {app: [nodelist, quorum]}}}, {start: 1, expect: {callbacks: {app: [nodelist, quorum]}}}, {stop: 1, %s}"
    assert run(TRACK + steps % (KEEPS % 2), "--strict", head=SLOW, cluster=FFSPLIT).returncode == 0


def test_the_token_is_back_when_the_cluster_has_settled(run):
    steps = "{wait: 10s}, {isolate: {node: 3, for: 2s}}, {crash: 3}, " + OLD_SNAPSHOT % "7s"
    assert run(steps, "--strict").returncode == 0


# ---- needless warnings, and those that are not ----

@pytest.mark.parametrize("before", ["{wait: 12s}, ", "{wait: 12s}, {link: {between: [[2], [1, 3]], latency: 20ms}}, "])
def test_a_node_that_resumes_has_its_links_before_its_consensus_timeout(run, before):
    done = run(before + f"{{pause: 1}}, {{wait: 12s}}, {{resume: 1, {KEEPS % 1}}}", head="totem: {token: 1000, transport: knet}")
    assert (done.failures, ids(done)) == ([], set())


@pytest.mark.parametrize("nodes, before, winner", [(2, "", 1), (3, "", 2), (3, "{stop: 3}, ", 1)])
def test_the_winner_keeps_quorum_through_a_heal_with_lms(run, nodes, before, winner):
    groups = [[1], list(range(2, nodes + 1))]
    done = run(f"{{wait: 22s}}, {before}{{partition: {groups}}}, {{heal: all, after: 30s, {KEEPS % winner}}}", head=KNET, cluster=devices(nodes, "lms"))
    assert (done.failures, ids(done)) == ([], set())


REFUSED_FIRST = "{heal: all, expect: {callbacks: {app: [nodelist, quorum: {quorate: false}, quorum: {quorate: true}]}}}"


@pytest.mark.parametrize("before, expected", [
    ("{stop: 3}, {partition: [[1], [2]]}, ", {"lms-order"}),
    ("{partition: [[1], [2, 3]]}, {kill: 3}, ", set()),  # no partition has the vote
])
def test_lms_refuses_the_first_device_that_reports_a_merge_if_its_old_ring_loses(run, before, expected):
    done = run(TRACK + before + REFUSED_FIRST, head=KNET, cluster=devices(3, "lms"))
    assert (done.failures, ids(done)) == ([], expected)


BOOTS = TRACK.replace("node: 2", "node: 1") + "{stop: [2, 3]}, {wait: 13660ms}, {start: 2}, {start: 3, after: 1s, expect: {%s}}"
ONE_BY_ONE = "callbacks_include: {app: [nodelist: {members: [1, 2]}]}"


def test_a_later_boot_may_catch_up_but_does_not_overtake(run):
    assert run(BOOTS % "callbacks_exclude: {app: [nodelist: {members: [1, 3]}]}", "--strict", head=KNET).returncode == 0
    assert ids(run(BOOTS % ONE_BY_ONE, head=KNET)) == {"links-come-up"}


@pytest.mark.needs("corosync")
def test_real_daemons_that_boot_a_second_apart_can_join_together(run):
    assert run(BOOTS % ONE_BY_ONE, "--real", head=KNET).failures


# ---- real programs ----

WATCHER = """
#include <corosync/quorum.h>
#include <stdio.h>
#include <stdlib.h>

static int exits;

static void changed(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *nodes)
{
    printf("%s with %u\\n", quorate ? "serving" : "suspended", count);
    if (exits && !quorate)
        exit(0);
}

int main(int argc, char **argv)
{
    quorum_callbacks_t callbacks = {changed};
    quorum_handle_t handle;
    uint32_t type;

    exits = argc > 1;
    setlinebuf(stdout);
    if (quorum_initialize(&handle, &callbacks, &type) == CS_OK && quorum_trackstart(handle, CS_TRACK_CHANGES) == CS_OK)
        quorum_dispatch(handle, CS_DISPATCH_BLOCKING);
    return 1;
}
"""
PAUSE, NO_LOSS = "{run: app}, {pause: {node: 3, for: 20s}", "expect: {output_exclude: {app: [suspended]}}"


@pytest.fixture(name="watcher", scope="module")
def fixture_watcher(tmp_path_factory):
    path = tmp_path_factory.mktemp("watcher") / "watcher"
    subprocess.run(["cc", "-x", "c", "-", "-o", path, "-lquorum"], input=WATCHER, text=True, check=True)
    return path


@pytest.mark.needs("corosync")
@pytest.mark.parametrize("head, steps, expected", [
    (UDPU, f"{PAUSE}, {NO_LOSS}}}", {"rejoin"}),
    (UDPU, PAUSE + ", expect: {exit: {app: running}}}", {"rejoin"}),
    (UDPU, PAUSE + "}, {wait: 1s, expect: {exit: {app: running}}}", {"rejoin"}),
    (UDPU, f"{PAUSE}}}, {{wait: 1s, {NO_LOSS}}}", {"rejoin"}),
    (KNET, f"{PAUSE}, {NO_LOSS}}}", set()),
    (UDPU, "{pause: {node: 3, for: 20s}}, {run: app, expect: {exit: {app: running}, output: {app: [serving]}}}", set()),
    ("", "{run: app}, {wait: 10s}, {crash: 1, expect: {within: 7900ms, output: {app: [serving with 2]}}}", {"deadline-in-window"}),
    ("", "{run: app}, {wait: 10s}, {crash: 1, expect: {within: 8100ms, output: {app: [serving with 2]}}}", set()),
    ("", f"{{run: app}}, {{wait: 10s}}, {{crash: 1}}, {{start: 1, after: 20s, {NO_LOSS}}}", set()),
])
def test_a_race_counts_for_what_it_leaves_behind(run, watcher, head, steps, expected):
    done = run(steps, "--programs", head=f"{head}\nprograms: {{app: {{node: 3, run: {watcher} exit}}}}")
    assert (done.failures, ids(done)) == ([], expected)


@pytest.mark.needs("corosync")
def test_a_forbidden_line_in_another_outcome_is_a_violation(run, watcher):
    done = run(PAUSE + "}", "--programs", head=f"{UDPU}\nnever: {{output: {{app: [suspended]}}}}\nprograms: {{app: {{node: 3, run: {watcher} exit}}}}")
    assert (["(rejoin)" in failure["why"] for failure in done.failures], done.undecided) == ([True], [])


@pytest.mark.needs("corosync")
def test_the_failure_of_a_program_names_the_choice_of_its_seed(run, watcher):
    head, steps = f"{UDPU}\nprograms: {{app: {{node: 3, run: {watcher}}}}}", f"{PAUSE}, {NO_LOSS}}}"
    done = run(steps, "--programs", "--seeds", "1..8", head=head)
    assert done.failures and all("the seed made an unusual choice" in failure["why"] for failure in done.failures)
    assert run(steps, "--programs", head=f"{head}\n{choices(done)}").failures
