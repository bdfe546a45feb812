"""Programs run in every outcome of a race: a sound daemon is green, and a defective one is red with the outcome that shows it."""

import json
import re
import shlex
from typing import NamedTuple

import pytest

from harness.conform.generator import timed_faults
from harness.mutation import roles
from harness.support import votesim

from .machine_runs import write_scenario

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

ROLE = {"program": "app", "from": "leading", "until": "standby", "holders": "one", "within": "60s"}
SETTLE, DUE = {"wait": "20s"}, {"wait": "70s"}
NEAR_LIMIT = [SETTLE, {"isolate": {"node": 3, "for": "4500ms"}}, DUE]
KEEPS_ROLE = {"output_exclude": {"app@1": ["standby"]}}
LOST_PING = [{**SETTLE, "expect": {"output": {"app@1": ["leading"]}}}, {"isolate": 3}, {"heal": "all", "after": "500ms"}, {**DUE, "expect": KEEPS_ROLE}]
NOT_SIMULATED = [SETTLE, {"pause": 3}, {"crash": 2, "after": "1s"}, {"resume": 3, "after": "1s"}, DUE]  # loss-in-resume


class Result(NamedTuple):
    failed: list[str]
    verdicts: list[dict]
    text: str


@pytest.fixture
def keeper(tmp_path):
    return roles.build(tmp_path)


@pytest.fixture
def run(program, keeper, tmp_path):
    def run(arguments, steps, *options, tags=(), **keys):
        programs = {"app": {"node": "all", "boot": True, "run": f"{keeper} {arguments}"}}
        write_scenario(tmp_path, steps, {"nodes": 3}, programs=programs, tags=["program-failed", "inherited-needs_quorum", *tags], **keys)
        done = votesim(program, "run", "--programs", "--json=r.json", *options, "s.yaml", cwd=tmp_path, timeout=300)
        assert done.returncode != 2, done.stderr
        verdicts = [verdict for each in json.loads((tmp_path / "r.json").read_text())["runs"] for verdict in each["verdicts"]
                    if verdict["kind"] in ("breach", "expectation")]
        assert done.returncode == bool(verdicts), done.stdout + done.stderr
        return Result([verdict.get("rule") or verdict.get("warning") or "expectation" for verdict in verdicts], verdicts, done.stdout + done.stderr)
    return run


def follow(program, label, text, directory):
    """Runs the command of this line, as printed."""
    return votesim(program, *shlex.split(re.search(rf"^  {label} +votesim (.*)", text, re.M)[1]), cwd=directory)


@pytest.mark.parametrize("keys", [{}, {"tags": ["undecided"]}, {"seed": 1}])
def test_a_violation_in_another_outcome_fails_with_its_events_and_a_command_that_selects_it(program, run, tmp_path, keys):
    assert run("", NEAR_LIMIT, needs_quorum=ROLE, **keys).failed == []
    result = run("once", NEAR_LIMIT, needs_quorum=ROLE, **keys)
    assert result.failed == ["no-holder"]
    assert "(outage-near-limit)" in result.verdicts[0]["why"] and "prints: standby" in result.verdicts[0]["instances"]
    again = follow(program, "reproduce", result.text, tmp_path)
    assert again.returncode == 1 and "no-holder" in again.stderr and "another outcome" not in " ".join(again.stderr.split())
    assert run("once", NEAR_LIMIT, "--only", "s [outcome default]", needs_quorum=ROLE, **keys).failed == []


def test_the_printed_choices_give_the_same_outcome(run):
    assert run("once", NEAR_LIMIT, needs_quorum=ROLE).verdicts[0]["why"].endswith("\nchoices: {outage: {0: 1}}")
    assert "another outcome" not in run("once", NEAR_LIMIT, needs_quorum=ROLE, choices={"outage": {"0": 1}}).verdicts[0]["why"]


def test_findings_may_name_a_violation_of_another_outcome(run):
    assert run("once", NEAR_LIMIT, needs_quorum=ROLE, findings=["no-holder"]).failed == []
    assert "did not occur" in run("", NEAR_LIMIT, needs_quorum=ROLE, findings=["no-holder"]).text


def test_a_later_step_that_sees_the_lines_of_a_race_is_checked_in_each_outcome(run):
    assert run("", LOST_PING).failed == []
    result = run("nervous", LOST_PING)
    assert result.failed == ["undecided"] and "prints: standby" in result.verdicts[0]["events"]
    assert "tag" not in result.verdicts[0]["why"]
    accepted = run("nervous", LOST_PING, tags=["undecided"])
    assert accepted.failed == [] and "1 undecided check accepted by tag" in accepted.text


def test_a_timer_that_expires_only_in_a_slow_join_is_undecided(program, run, tmp_path):
    def resume(arguments):
        return run(arguments, [SETTLE, {"pause": 1}, {"resume": 1, "expect": {"output_exclude": {"app@2": ["leading"]}}}])

    assert resume("hold=5000").failed == []
    result = resume("hold=2500")
    assert result.failed == ["undecided"] and "knet's pings" in " ".join(result.text.split())
    again = follow(program, "reproduce", result.text, tmp_path)
    assert again.returncode == 1 and "prints: leading" in again.stderr and "undecided" not in again.stderr


def test_the_advised_times_decide_an_expectation_about_a_program(run):
    def cut(duration):
        return run("", [SETTLE, {"isolate": {"node": 3, "for": duration}, "expect": KEEPS_ROLE}, DUE])

    result = cut("4500ms")
    times = re.findall(r"'for: (\w+)'", result.verdicts[0]["why"])
    assert result.failed == ["undecided"] and len(times) == 2
    assert [cut(time).failed for time in times] == [[], []]


@pytest.mark.parametrize("within, failed", [("11200ms", []), ("10500ms", ["expectation", "undecided"]), ("10s", ["expectation"])])
def test_a_line_must_meet_its_deadline_at_both_ends_of_a_window(run, within, failed):
    """The ring forms after 7.3 s to 8.1 s, and the successor waits for 3 s."""
    assert run("", [SETTLE, {"crash": 1, "expect": {"within": within, "output": {"app@2": ["leading"]}}}]).failed == failed


def test_programs_that_change_the_cluster_take_part_in_the_search(run):
    """The simulator alone does not know that node 2 is down."""
    steps = [SETTLE, {"run": {"node": 1, "command": "corosync-cfgtool -k 2"}}, *NEAR_LIMIT]
    assert run("", steps, needs_quorum=ROLE).failed == []
    assert run("once", steps, needs_quorum=ROLE).failed == ["no-holder"]


def test_an_outcome_that_is_not_simulated_makes_a_property_undecided(run):
    result = run("", NOT_SIMULATED, needs_quorum=ROLE)
    assert result.failed == ["undecided"] and "may contradict needs_quorum" in result.text
    assert run("", NOT_SIMULATED, needs_quorum=ROLE, tags=["undecided"]).failed == []


@pytest.mark.needs("corosync")
def test_the_advised_run_on_real_daemons_works_as_printed(program, run, tmp_path):
    done = follow(program, "real", run("", NOT_SIMULATED, needs_quorum=ROLE).text, tmp_path)
    assert done.returncode == 0 and "on real corosync daemons" in done.stdout, done.stderr


def test_programs_that_cannot_run_again_leave_their_claims_undecided_but_not_those_of_the_cluster(run, tmp_path):
    (tmp_path / "shared").mkdir()
    assert run("", NEAR_LIMIT, "--share=shared", needs_quorum=ROLE).failed == ["undecided"]
    assert run("", LOST_PING, "--share=shared").failed == ["undecided"]
    assert run("", [SETTLE, {"isolate": 1}, {"heal": "all", "after": "5s", "expect": {"within": "60s", "quorate": True}}], "--share=shared").failed == []


def test_a_recording_of_a_pass_passes(program, run, tmp_path):
    assert run("", LOST_PING, "--record=r", needs_quorum=ROLE).failed == []
    assert votesim(program, "run", "r", cwd=tmp_path).returncode == 0


def test_update_keeps_an_expectation_that_each_outcome_meets(run, tmp_path):
    assert run("", LOST_PING, "--update").failed == []
    assert json.loads((tmp_path / "s.yaml").read_text())["steps"][1:] == LOST_PING


def test_a_job_selects_the_outcome_with_its_own_command(program, keeper, tmp_path):
    (tmp_path / "votesim.yaml").write_text(json.dumps({"programs": {"app": {"node": "all", "boot": True, "run": f"{keeper} once"}},
                                                       "needs_quorum": ROLE, "test": {"scenarios": ["s.yaml"]}}))
    write_scenario(tmp_path, NEAR_LIMIT, {"nodes": 3}, extends="votesim.yaml")
    done = votesim(program, "test", "s.yaml", cwd=tmp_path, timeout=300)
    assert done.returncode == 1 and "test s.yaml --only 's [outcome outage.0=1]'" in done.stderr, done.stderr
    assert "outage.0=1" in (tmp_path / "votesim-results/junit.xml").read_text()
    again = follow(program, "reproduce", done.stderr, tmp_path)
    assert again.returncode == 1 and "no-holder" in again.stderr, again.stderr


def test_shrinking_keeps_a_violation_of_another_outcome(program, run, tmp_path):
    run("once", [SETTLE, {"restart": 2}, *NEAR_LIMIT[1:]], needs_quorum=ROLE)
    done = votesim(program, "shrink", "--programs", "s.yaml", "-o", "small.yaml", cwd=tmp_path, timeout=600)
    assert done.returncode == 0 and "restart" not in (tmp_path / "small.yaml").read_text(), done.stderr
    assert "no-holder" in votesim(program, "run", "--programs", "small.yaml", cwd=tmp_path).stderr


@pytest.mark.parametrize("step, why", [({"after": "4s"}, "step 3 (start) has ended the wait before the deadline, because of its 'after'"), ({}, "")])
def test_a_deadline_that_the_next_step_cuts_short_names_that_step(run, step, why):
    result = run("", [SETTLE, {"crash": 1, "expect": {"within": "15s", "output": {"app@2": ["leading"]}}}, {"start": 1, **step}])
    assert [verdict["why"] for verdict in result.verdicts if "warning" not in verdict] == [why] * bool(why)


def test_a_sound_daemon_is_green_in_the_sweep_of_timed_faults(program, keeper, tmp_path):
    timed_faults.write_sweep(tmp_path, keeper)
    done = votesim(program, "run", "-q", "--programs", ".", cwd=tmp_path, timeout=800)
    assert done.returncode == 0 and "80 runs of 80 files: all passed" in done.stdout, done.stdout + done.stderr
