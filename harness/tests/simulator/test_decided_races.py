"""Which timed faults are no race, what the tag `undecided` accepts, and the advice about a true race."""

import re
import shlex

import pytest

from harness.support import votesim

from .test_races import KEEPS, UDPU, fixture_run, ids  # noqa: F401

TRACK = "{trackstart: {node: 1, client: app, flags: CHANGES_ONLY}}, {wait: 20s}, "
REBOOT = TRACK + "{crash: 3}, {start: 3, after: %s, expect: {callbacks: {app: [nodelist: {members: [1, 2]}, quorum, nodelist, quorum]}}}"
MAJORITY = "expect: {always: {quorate: {1: true, 2: true}}}"


@pytest.mark.parametrize("fault, duration, expected", [
    *(("pause", duration, set()) for duration in ("4500ms", "7s", "8s", "8300ms")),
    *(("isolate", duration, set()) for duration in ("3400ms", "7400ms", "8s", "8300ms")),
    *(("isolate", duration, {"outage-near-limit"}) for duration in ("3500ms", "6300ms")),
])
def test_on_knet_the_majority_is_at_risk_only_after_a_cut_near_the_limit(run, fault, duration, expected):
    done = run(f"{{wait: 20s}}, {{{fault}: {{node: 3, for: {duration}}}, {MAJORITY}}}")
    assert (done.failures, ids(done)) == ([], expected)


def test_the_paused_node_itself_is_still_at_risk(run):
    steps = "{trackstart: {node: 3, client: app, flags: CHANGES_ONLY}}, {wait: 20s}, "
    assert ids(run(steps + "{pause: {node: 3, for: 5s}, expect: {callbacks_exclude: {app: [quorum: {quorate: false}]}}}")) == {"outage-near-limit"}


@pytest.mark.parametrize("fault", ["isolate", "pause"])
@pytest.mark.parametrize("duration, is_undecided", [("6s", False), ("7400ms", True), ("7800ms", True)])
def test_on_udpu_an_outage_that_ends_at_the_timeout_has_both_outcomes(run, fault, duration, is_undecided):
    done = run(TRACK + f"{{{fault}: {{node: 3, for: {duration}}}, expect: {{callbacks_exclude: {{app: [nodelist: {{members: [1, 2]}}]}}}}}}", head=UDPU)
    assert (done.failures, ["In another outcome this fails" in warning["came"] for warning in done.undecided]) == ([], [True] * is_undecided)


def test_the_timeout_of_a_settled_crash_is_no_race_for_the_next_fault(run):
    assert run(f"{{crash: 5}}, {{pause: {{node: 4, for: 500ms}}, {KEEPS % 1}}}", cluster="{nodes: 5}").returncode == 0


@pytest.mark.parametrize("after, seen, is_undecided", [("200ms", "[nodelist, quorum]", True), ("15s", "[quorum]", False), ("30200ms", "[]", True),
                                                       ("40s", "[]", False)])
def test_a_step_in_a_held_sync_races_only_near_its_beginning_and_its_end(run, after, seen, is_undecided):
    steps = ("{qdevice_register: {node: 2, client: d, name: disk}}, {qdevice_poll: {client: d, name: disk, cast_vote: 1}}, "
             "{trackstart: {node: 1, client: app, flags: CHANGES_ONLY}}, {stop: 3}, "
             f"{{wait: 1m, after: {after}, expect: {{callbacks: {{app: {seen}}}}}}}")
    cluster = "{nodes: 3, quorum: {device: {model: net, votes: 1}}}"
    done = run(steps, cluster=cluster, head="tags: [unchecked-callbacks]")
    assert bool(done.undecided) == is_undecided, done.stderr


def test_the_warning_names_the_nearest_decided_times_before_and_after(run):
    assert "'after: 4s' (with which this fails) and 'after: 5800ms'" in run(REBOOT % "5s").undecided[0]["why"]
    assert [bool(run(REBOOT % after).undecided) for after in ("4s", "4100ms", "5700ms", "5800ms")] == [False, True, True, False]
    assert run(REBOOT % "4s").failures and not run(REBOOT % "5800ms").failures


def test_the_command_of_the_warning_runs_the_outcome_that_fails(program, run, tmp_path):
    command = re.search(r"^  reproduce votesim (.*)", run(REBOOT % "5s").stderr, re.M)[1]
    done = votesim(program, *shlex.split(command), cwd=tmp_path)
    assert done.returncode == 1 and "<- missing" in done.stderr and "undecided" not in done.stderr, done.stderr


def test_the_summary_counts_what_the_tag_has_accepted(run):
    assert "all passed; 4 callbacks checked; 1 undecided check accepted by tag" in run(REBOOT % "5s", head="tags: [undecided]").stdout
    assert "undecided" not in run(REBOOT % "7s", head="tags: [undecided]").stdout


@pytest.mark.parametrize("arguments, message", [
    (["--only", "s [outcome outage.0]"], "no scenario named 's [outcome outage.0]'"),
    (["--only", "s [outcome jitter.0=1]"], "no scenario named"),
    (["--only", "t [outcome outage.0=1]"], "no scenario named 't'"),
    (["--only", "s [outcome outage.0=1]", "--only", "s"], "selects one outcome of a race"),
    (["--only", "s [outcome outage.0=1]", "--update"], "selects one outcome of a race"),
])
def test_a_bad_selection_of_an_outcome_is_refused(program, run, tmp_path, arguments, message):
    run(REBOOT % "5s")
    done = votesim(program, "run", *arguments, "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and message in done.stderr, done.stderr
