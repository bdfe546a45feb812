"""Who plays which runs of a campaign, with workers that vanish, hang and fail."""

import concurrent.futures
import itertools
import sys

import pytest

from harness.support import ROOT, votesim

sys.path.insert(0, f"{ROOT}/sim/search/campaign")

import hand_out  # noqa: E402
import machines  # noqa: E402
import votesim_shard  # noqa: E402
from generations import Generations  # noqa: E402
from kept import Kept, State  # noqa: E402
from ranges import gaps  # noqa: E402
from terminal import Refused  # noqa: E402

RUNS = 500
EXPECTED = hand_out.Expected("votesim 1", "rules")
BAD_RUN = 137


def findings(runs: int) -> str:
    return f"findings rules {runs} 0 0 0\nend\n"


class LostResult(concurrent.futures.Future):
    """Played, but its worker died with the result."""

    def done(self) -> bool:
        return True


class Machines:
    """Answers at once, but for workers that are told not to."""

    program = ""

    def __init__(self, **jobs: int) -> None:
        self.jobs, self.played, self.silent, self.bad_run, self.vanishes = jobs, [], set(), None, {}
        self.unheard = concurrent.futures.Future  # what is begun where nobody answers

    def workers(self) -> dict[str, int]:
        return {name: jobs for name, jobs in self.jobs.items() if self.vanishes.get(name, 1) > 0}

    def obstacle(self, worker: str) -> str:
        return ""

    def begin(self, worker: str, what, job: votesim_shard.Job) -> concurrent.futures.Future:
        task: concurrent.futures.Future = concurrent.futures.Future()
        if what is votesim_shard.probe:
            task.set_result(votesim_shard.Probe(votesim_shard.Result(findings(1))))
            return task
        self.vanishes[worker] = self.vanishes.get(worker, 10**9) - 1
        if worker in self.silent or self.vanishes[worker] <= 0:
            return self.unheard()
        has_bad = self.bad_run is not None and job.first <= self.bad_run < job.first + job.runs
        if not has_bad:
            self.played += range(job.first, job.first + job.runs)
        task.set_result(votesim_shard.Result("", "it crashed") if has_bad else votesim_shard.Result(findings(job.runs)))
        return task


@pytest.fixture
def play(tmp_path, monkeypatch):
    monkeypatch.setattr(hand_out, "LOOK_AT_WORKERS", 0.05)
    monkeypatch.setattr(hand_out, "PATIENCE", 0.2)
    monkeypatch.setattr(hand_out, "GRACE", 0.1)

    monkeypatch.setattr(Kept, "join", lambda self: "")

    def run(machines: Machines, goal=hand_out.Goal(RUNS), **options) -> tuple[Kept, list[str]]:
        told: list[str] = []
        kept = Kept(str(tmp_path / "campaign"), "/bin/true", State("votesim 1", [], {}))
        kept.open()
        job = votesim_shard.Job((), "", {}, 0, 1, 0)
        hand_out.HandOut(machines, kept, job, EXPECTED, goal, lambda: False, told.append, **options).run(lambda: None)
        return kept, told

    return run


def test_each_run_is_played_once(play):
    machines = Machines(a=2, b=1)
    kept, told = play(machines)
    assert kept.done == [(0, RUNS)] and sorted(machines.played) == list(range(RUNS)) and told == []


def test_runs_near_others_wait_for_these(program, tmp_path):
    """Meanwhile blind ones of later generations are played. votesim says which these are."""
    votesim(program, "swarm", "--runs", "1", "--findings", str(tmp_path / "findings"))
    next_part = Generations((tmp_path / "findings").read_text()).next_part
    assert next_part([], 0, 1000) == (0, 128)
    assert next_part([(0, 100)], 100, 1000) == (100, 128)
    assert next_part([(0, 128)], 100, 1000) == (128, 160)  # of which some are not back yet
    assert next_part([(0, 160)], 100, 1000) == (256, 288)
    assert next_part([(0, 160), (256, 288)], 128, 1000) == (160, 256)
    assert next_part([(0, 160), (256, 288)], 100, 280) is None


def test_runs_of_a_worker_that_is_taken_away_are_played_by_others(play):
    machines = Machines(a=1, b=1)
    machines.vanishes["b"] = 2
    kept, told = play(machines)
    assert kept.done == [(0, RUNS)] and told == ["b is gone: its runs are retried"] and kept.troubles() == []


@pytest.mark.parametrize("goes", [True, False])
def test_runs_whose_result_is_lost_with_its_worker_are_played_by_others(play, monkeypatch, goes):
    monkeypatch.setattr(hand_out, "RESULT", 0.05)
    machines = Machines(a=1, b=1)
    machines.unheard = LostResult
    if goes:
        machines.vanishes["b"] = 2
    else:
        machines.silent.add("b")
    kept, told = play(machines)
    assert kept.done == [(0, RUNS)] and told == ["b is gone: its runs are retried" if goes else "b gets no runs: it does not answer"]


def test_runs_of_a_worker_that_hangs_are_played_by_others(play):
    machines = Machines(a=1, b=1)
    machines.silent.add("b")
    kept, told = play(machines)
    assert kept.done == [(0, RUNS)] and told == ["b gets no runs: it does not answer"]


def test_the_last_range_does_not_wait_for_a_worker_that_hangs(play, monkeypatch):
    monkeypatch.setattr(hand_out, "PATIENCE", 3600)
    monkeypatch.setattr(hand_out, "OVERDUE", 0.1)
    machines = Machines(a=1, b=1)
    machines.silent.add("b")
    kept, told = play(machines)
    assert kept.done == [(0, RUNS)] and told == []


def test_a_run_that_cannot_be_played_is_told_and_all_others_are(play):
    machines = Machines(a=1, b=1)
    machines.bad_run = BAD_RUN
    kept, told = play(machines)
    assert kept.troubles() == [(BAD_RUN, BAD_RUN + 1, "it crashed")] and told == [f"run {BAD_RUN} cannot be executed: it crashed"]
    assert kept.runs() == RUNS - 1
    assert sorted(machines.played) == [run for run in range(RUNS) if run != BAD_RUN]


def test_without_a_worker_that_can_play_it_ends(play):
    machines = Machines(a=1)
    machines.silent.add("a")
    with pytest.raises(Refused, match="no worker can execute runs: a does not answer"):
        play(machines)


def test_time_without_a_worker_does_not_count(play):
    """The clock advances a second for each reading; the worker comes after ten times the campaign's time."""
    machines, seconds = Machines(), itertools.count()

    def clock():
        now = next(seconds)
        machines.jobs = {"late": 1} if now > 30 else {}
        return now

    kept, told = play(machines, hand_out.Goal(seconds=3), clock=clock)
    assert kept.runs() > 0 and kept.state.seconds == 3
    assert told == ["the scheduler has no worker: waiting for one (a worker with another version of Dask may fail to register)"]


def test_a_range_that_fails_when_the_time_is_over_is_not_dropped(play):
    machines = Machines(a=1)
    machines.bad_run = 1
    kept, _ = play(machines, hand_out.Goal(seconds=0.001))
    assert [(first, why) for first, _, why in kept.troubles()] == [(0, "it crashed")]


def test_a_campaign_whose_runs_all_fail_ends_early(play, monkeypatch):
    class Failing(Machines):
        def begin(self, worker, what, job):
            self.bad_run = job.first
            return super().begin(worker, what, job)

    monkeypatch.setattr(hand_out, "GIVE_UP_AT", 3)
    with pytest.raises(Refused, match="^most runs cannot be executed, .*: it crashed$"):
        play(Failing(a=4), hand_out.Goal(seconds=3600))


def test_runs_that_kill_each_worker_are_given_up(play):
    class Restarted(Machines):
        def begin(self, worker, what, job):
            if what is votesim_shard.probe or job.first > 0:
                return super().begin(worker, what, job)
            self.jobs = {f"{worker}+": 1}
            return self.unheard()

    kept, _ = play(Restarted(a=1), hand_out.Goal(2))
    assert kept.troubles() == [(0, 1, "its worker was lost")] and kept.done == [(1, 2)]


def test_runs_beyond_the_goal_do_not_fill_its_gaps():
    assert list(gaps([(0, 10), (500, 900)], 0, 100)) == [(10, 100)]


def test_a_worker_with_another_build_is_rejected():
    expected = hand_out.Expected("votesim 1", "rules", {"corosync": "aa"})
    result = votesim_shard.Result(findings(1))
    assert expected.obstacle(votesim_shard.Probe(result, builds={"corosync": ("/x", "aa")})) == ""
    assert expected.obstacle(votesim_shard.Probe(result, builds={"corosync": ("/x", "bb")})).startswith("has another build of corosync (/x)")


def test_without_dask_one_line_names_the_package(monkeypatch):
    monkeypatch.setitem(sys.modules, "distributed", None)
    monkeypatch.setattr(machines.logging, "disable", lambda level: None)
    monkeypatch.setattr(machines, "DEBIAN_PYTHON", sys.executable)
    with pytest.raises(Refused, match="^--scheduler needs Dask: apt-get install python3-distributed$"):
        machines.Scheduler("tcp://127.0.0.1:9")
