"""How a campaign assigns runs to workers that vanish, hang and fail."""

import concurrent.futures
import itertools
import sys

import pytest

from harness.support import ROOT, votesim

sys.path.insert(0, f"{ROOT}/sim/search/campaign")

import dispatcher  # noqa: E402
import pools  # noqa: E402
import votesim_shard  # noqa: E402
from generations import Generations  # noqa: E402
from progress import Progress, State  # noqa: E402
from ranges import gaps  # noqa: E402
from terminal import CampaignError  # noqa: E402

RUNS = 500
EXPECTED = dispatcher.Expected("votesim 1", "rules")
BAD_RUN = 137


def findings(runs: int) -> str:
    return f"findings rules {runs} 0 0 0\nend\n"


class LostResult(concurrent.futures.Future):
    """The run was executed, but its worker died with the result."""

    def done(self) -> bool:
        return True


class FakePool:
    """Answers immediately, except for workers that are set up not to."""

    program = ""

    def __init__(self, **jobs: int) -> None:
        self.jobs, self.executed, self.silent, self.bad_run, self.vanishes = jobs, [], set(), None, {}
        self.unanswered = concurrent.futures.Future  # the task that a silent worker returns

    def workers(self) -> dict[str, int]:
        return {name: jobs for name, jobs in self.jobs.items() if self.vanishes.get(name, 1) > 0}

    def rejection_reason(self, worker: str) -> str:
        return ""

    def submit(self, worker: str, function, job: votesim_shard.Job) -> concurrent.futures.Future:
        task: concurrent.futures.Future = concurrent.futures.Future()
        if function is votesim_shard.probe:
            task.set_result(votesim_shard.Probe(votesim_shard.Result(findings(1))))
            return task
        self.vanishes[worker] = self.vanishes.get(worker, 10**9) - 1
        if worker in self.silent or self.vanishes[worker] <= 0:
            return self.unanswered()
        has_bad = self.bad_run is not None and job.first <= self.bad_run < job.first + job.runs
        if not has_bad:
            self.executed += range(job.first, job.first + job.runs)
        task.set_result(votesim_shard.Result("", "it crashed") if has_bad else votesim_shard.Result(findings(job.runs)))
        return task


@pytest.fixture
def dispatch(tmp_path, monkeypatch):
    monkeypatch.setattr(dispatcher, "POLL_WORKERS_SECONDS", 0.05)
    monkeypatch.setattr(dispatcher, "RANGE_TIMEOUT_SECONDS", 0.2)
    monkeypatch.setattr(dispatcher, "GRACE_SECONDS", 0.1)

    monkeypatch.setattr(Progress, "merge", lambda self: "")

    def run(pool: FakePool, limits=dispatcher.Limits(RUNS), **options) -> tuple[Progress, list[str]]:
        notes: list[str] = []
        progress = Progress(str(tmp_path / "campaign"), "/bin/true", State("votesim 1", [], {}))
        progress.open()
        job = votesim_shard.Job((), "", {}, 0, 1, 0)
        dispatcher.Dispatcher(pool, progress, job, EXPECTED, limits, lambda: False, notes.append, **options).run(lambda: None)
        return progress, notes

    return run


def test_each_run_is_executed_once(dispatch):
    pool = FakePool(a=2, b=1)
    progress, notes = dispatch(pool)
    assert progress.done == [(0, RUNS)] and sorted(pool.executed) == list(range(RUNS)) and notes == []


def test_derived_runs_wait_for_earlier_generations(program, tmp_path):
    """Meanwhile the purely random runs of later generations are executed. votesim lists the generations."""
    votesim(program, "swarm", "--runs", "1", "--findings", str(tmp_path / "findings"))
    next_part = Generations((tmp_path / "findings").read_text()).next_part
    assert next_part([], 0, 1000) == (0, 128)
    assert next_part([(0, 100)], 100, 1000) == (100, 128)
    assert next_part([(0, 128)], 100, 1000) == (128, 160)  # of which some are not back yet
    assert next_part([(0, 160)], 100, 1000) == (256, 288)
    assert next_part([(0, 160), (256, 288)], 128, 1000) == (160, 256)
    assert next_part([(0, 160), (256, 288)], 100, 280) is None


def test_runs_of_a_lost_worker_are_reassigned(dispatch):
    pool = FakePool(a=1, b=1)
    pool.vanishes["b"] = 2
    progress, notes = dispatch(pool)
    assert progress.done == [(0, RUNS)] and notes == ["b is gone: its runs are retried"] and progress.failed_ranges() == []


@pytest.mark.parametrize("vanishes", [True, False])
def test_runs_whose_result_is_lost_are_reassigned(dispatch, monkeypatch, vanishes):
    monkeypatch.setattr(dispatcher, "RESULT_TIMEOUT_SECONDS", 0.05)
    pool = FakePool(a=1, b=1)
    pool.unanswered = LostResult
    if vanishes:
        pool.vanishes["b"] = 2
    else:
        pool.silent.add("b")
    progress, notes = dispatch(pool)
    assert progress.done == [(0, RUNS)] and notes == ["b is gone: its runs are retried" if vanishes else "b gets no runs: it does not answer"]


def test_runs_of_a_hanging_worker_are_reassigned(dispatch):
    pool = FakePool(a=1, b=1)
    pool.silent.add("b")
    progress, notes = dispatch(pool)
    assert progress.done == [(0, RUNS)] and notes == ["b gets no runs: it does not answer"]


def test_the_last_range_does_not_wait_for_a_worker_that_hangs(dispatch, monkeypatch):
    monkeypatch.setattr(dispatcher, "RANGE_TIMEOUT_SECONDS", 3600)
    monkeypatch.setattr(dispatcher, "OVERDUE_SECONDS", 0.1)
    pool = FakePool(a=1, b=1)
    pool.silent.add("b")
    progress, notes = dispatch(pool)
    assert progress.done == [(0, RUNS)] and notes == []


def test_a_failing_run_is_reported_and_all_others_are_executed(dispatch):
    pool = FakePool(a=1, b=1)
    pool.bad_run = BAD_RUN
    progress, notes = dispatch(pool)
    assert progress.failed_ranges() == [(BAD_RUN, BAD_RUN + 1, "it crashed")] and notes == [f"run {BAD_RUN} cannot be executed: it crashed"]
    assert progress.runs() == RUNS - 1
    assert sorted(pool.executed) == [run for run in range(RUNS) if run != BAD_RUN]


def test_a_campaign_without_a_usable_worker_ends(dispatch):
    pool = FakePool(a=1)
    pool.silent.add("a")
    with pytest.raises(CampaignError, match="no worker can execute runs: a does not answer"):
        dispatch(pool)


def test_time_without_a_worker_does_not_count(dispatch):
    """The clock advances a second for each reading; the worker comes after ten times the campaign's time."""
    pool, seconds = FakePool(), itertools.count()

    def clock():
        now = next(seconds)
        pool.jobs = {"late": 1} if now > 30 else {}
        return now

    progress, notes = dispatch(pool, dispatcher.Limits(seconds=3), clock=clock)
    assert progress.runs() > 0 and progress.state.seconds == 3
    assert notes == ["the scheduler has no worker: waiting for one (a worker with another version of Dask may fail to register)"]


def test_a_range_that_fails_when_the_time_is_over_is_not_dropped(dispatch):
    pool = FakePool(a=1)
    pool.bad_run = 1
    progress, _ = dispatch(pool, dispatcher.Limits(seconds=0.001))
    assert [(first, why) for first, _, why in progress.failed_ranges()] == [(0, "it crashed")]


def test_a_campaign_whose_runs_all_fail_ends_early(dispatch, monkeypatch):
    class Failing(FakePool):
        def submit(self, worker, function, job):
            self.bad_run = job.first
            return super().submit(worker, function, job)

    monkeypatch.setattr(dispatcher, "GIVE_UP_AT", 3)
    with pytest.raises(CampaignError, match="^most runs cannot be executed, .*: it crashed$"):
        dispatch(Failing(a=4), dispatcher.Limits(seconds=3600))


def test_runs_that_kill_each_worker_are_given_up(dispatch):
    class Restarted(FakePool):
        def submit(self, worker, function, job):
            if function is votesim_shard.probe or job.first > 0:
                return super().submit(worker, function, job)
            self.jobs = {f"{worker}+": 1}
            return self.unanswered()

    progress, _ = dispatch(Restarted(a=1), dispatcher.Limits(2))
    assert progress.failed_ranges() == [(0, 1, "its worker was lost")] and progress.done == [(1, 2)]


def test_runs_beyond_the_limit_do_not_fill_gaps():
    assert list(gaps([(0, 10), (500, 900)], 0, 100)) == [(10, 100)]


def test_a_worker_with_another_build_is_rejected():
    expected = dispatcher.Expected("votesim 1", "rules", {"corosync": "aa"})
    result = votesim_shard.Result(findings(1))
    assert expected.rejection_reason(votesim_shard.Probe(result, builds={"corosync": ("/x", "aa")})) == ""
    assert expected.rejection_reason(votesim_shard.Probe(result, builds={"corosync": ("/x", "bb")})).startswith("has another build of corosync (/x)")


def test_without_dask_one_line_names_the_package(monkeypatch):
    monkeypatch.setitem(sys.modules, "distributed", None)
    monkeypatch.setattr(pools.logging, "disable", lambda level: None)
    monkeypatch.setattr(pools, "DEBIAN_PYTHON", sys.executable)
    with pytest.raises(CampaignError, match="^--scheduler needs Dask: apt-get install python3-distributed$"):
        pools.DaskPool("tcp://127.0.0.1:9")
