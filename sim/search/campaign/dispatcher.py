"""Assigns ranges of runs to workers until each run is executed or given up, whatever happens to the workers."""

from __future__ import annotations

import platform
import re
import time
from collections import Counter, deque
from dataclasses import dataclass, field, replace
from typing import Callable

import votesim_shard
from generations import Generations
from interrupts import Clock
from progress import Progress
from pools import TIMEOUT_ERRORS, WorkerPool, Task
from ranges import UNLIMITED_RUNS, Range, add_range, gaps, overlaps, range_name
from terminal import CampaignError, count, duration
from votesim_shard import Job, Probe, Result, one_line

RANGE_SECONDS = 10.0, 60.0  # target duration of a range; longer with many workers, as each result is written immediately
RESULTS_PER_SECOND = 10
FIRST_RANGE = 4  # runs
GROWTH = 8
RANGE_TIMEOUT_SECONDS = 300.0  # a range that takes longer is retried, then split
OVERDUE_SECONDS = 90.0  # then an idle worker executes the same range, and the first result counts
GRACE_SECONDS = 30.0  # after the timeout; then the worker counts as unresponsive
POLL_WORKERS_SECONDS = 1.0
NO_WORKER_NOTE_SECONDS = 5.0  # without any worker
RESULT_TIMEOUT_SECONDS = 10.0  # for fetching a result from its worker, which may be gone
TRIES = 2  # for a range before it is split, and for a worker's probe
LOST_TRIES = 3  # the same if its worker was lost, which is seldom the fault of the runs
GIVE_UP_AT = 100  # runs that cannot be executed, if they are also the majority
NOTED_RUNS = 5  # failed runs that are printed as they happen; the report has all


@dataclass
class Worker:
    name: str
    jobs: int = 0  # concurrent
    state: str = "new"  # then "probing", "good" or "bad"
    busy: int = 0
    size: int = FIRST_RANGE  # of its next range
    speed: float = 0  # runs per second of each job; 0: not known yet
    failed_probes: int = 0  # in a row
    builds: dict[str, str] = field(default_factory=dict)  # digests by path
    rejection_reason: str = ""  # if it is bad
    is_reported: bool = False


@dataclass
class Assignment:
    """A range that a worker executes, or its probe (no runs)."""

    worker: Worker
    task: Task
    first: int
    runs: int
    started: float


@dataclass
class Limits:
    runs: int = UNLIMITED_RUNS
    seconds: float = float("inf")


def search_identity(findings: str) -> str:
    """Extracts from a findings file the digests of votesim's rules, and of the options and inputs."""
    return " ".join(re.findall(r"^(?:findings|search) (\S+)", findings, re.M))


def search_line(findings: str) -> str:
    return "".join(re.findall(r"^search .*$", findings, re.M)[:1])


def with_search_line(findings: str, line: str) -> str:
    return re.sub(r"^search .*$", line, findings, flags=re.M) if line else findings


@dataclass
class Expected:
    """What each worker must have."""

    version: str  # of votesim
    search: str  # of search_identity()
    builds: dict[str, str] = field(default_factory=dict)  # digests by label
    # Copies without secrets give the same runs, but have other digests. Findings get the line of the side that reads them.
    own_search_line: str = ""
    workers_search_line: str = ""

    def rejection_reason(self, probe: Probe) -> str:
        if probe.version and probe.version != self.version:
            return f"has {probe.version}, but this host has {self.version}: install the same version there"
        for label, expected in self.builds.items() if probe.builds else ():
            path, found = probe.builds.get(label, ("", ""))
            is_portable = label == "votesim" and probe.architecture != platform.machine()  # its rules are compared instead
            if found != expected and not is_portable:
                return f"has {f'another build of {label} ({path})' if path else f'no {label}'}: install the same build as on this host"
        if probe.result.findings and search_identity(probe.result.findings) != self.search:
            return f"has another build of {self.version}, which generates different runs: install the same build there"
        return ""


@dataclass
class Dispatcher:
    pool: WorkerPool
    progress: Progress
    job: Job  # the template for each range
    expected: Expected
    limits: Limits
    is_stopped: Callable[[], bool]
    note: Callable[[str], None]  # prints a permanent line
    generations: Generations | None = None  # None: the search does not learn
    check_inputs: Callable[[], None] = lambda: None  # raises if they have changed
    clock: Callable[[], float] = field(default_factory=Clock)
    workers: dict[str, Worker] = field(default_factory=dict)
    assignments: list[Assignment] = field(default_factory=list)
    retries: deque[Range] = field(default_factory=deque)
    failures: Counter[Range] = field(default_factory=Counter)
    given_up: list[Range] = field(default_factory=list)  # until the campaign is resumed
    next_poll: float = 0
    learned_at: int = 0  # the generation for which the job has the earlier results
    executed: int = 0  # runs, since this start
    lost_probes: int = 0  # in a row

    # ---- remaining runs ----

    def has_time(self) -> bool:
        return self.progress.state.seconds < self.limits.seconds

    def running(self) -> list[Range]:
        return [(assignment.first, assignment.first + assignment.runs) for assignment in self.assignments if assignment.runs]

    def next_retry(self) -> Range | None:
        while self.retries:
            missing = list(gaps([*self.progress.done, *self.given_up], *self.retries.popleft()))
            if missing:
                self.retries.extendleft(reversed(missing[1:]))
                return missing[0]
        return None

    def next_part(self) -> Range | None:
        """Runs that have not been attempted, and need not wait for others."""
        if not self.has_time():
            return None
        taken = [*self.progress.done, *self.given_up, *self.running()]
        if self.generations is None:
            return next(gaps(taken, 0, self.limits.runs), None)
        return self.generations.next_part(taken, self.progress.first_missing_run(), self.limits.runs)

    def next_range(self, size_max: int) -> Range | None:
        """Retries come first, even after the time limit, so that no run is silently dropped."""
        if retry := self.next_retry():
            return retry
        part = self.next_part()
        if part and self.generations is not None:
            size_max = min(size_max, -(-(part[1] - part[0]) // self.jobs()))  # the next generation waits for all of this one
        return (part[0], min(part[0] + size_max, part[1])) if part else None

    def remaining(self) -> int:
        return sum(end - first for first, end in gaps(self.progress.done, 0, self.limits.runs))

    # ---- workers ----

    def poll_workers(self, now: float) -> None:
        """Workers come and go. The ranges of lost workers are retried."""
        if now < self.next_poll:
            return
        self.next_poll = now + POLL_WORKERS_SECONDS
        present = self.pool.workers()
        for name, jobs in present.items():
            self.workers.setdefault(name, Worker(name)).jobs = jobs
        for name in self.workers.keys() - present.keys():
            del self.workers[name]
        lost = [assignment for assignment in self.assignments if assignment.worker.name not in present]
        for name in dict.fromkeys(assignment.worker.name for assignment in lost):
            self.note(f"{name} is gone: its runs are retried")
        self.lost_probes += any(not assignment.runs for assignment in lost)
        for assignment in lost:
            self.revoke(assignment, "its worker was lost")
        if self.lost_probes >= LOST_TRIES and not self.jobs():
            raise CampaignError(f"no worker can execute runs: {LOST_TRIES} times in a row a worker was lost during its first run")

    def revoke(self, assignment: Assignment, reason: str) -> None:
        self.assignments.remove(assignment)
        assignment.task.cancel()
        if assignment.runs:
            self.handle_failure(assignment, reason, LOST_TRIES)

    def reject(self, worker: Worker, rejection_reason: str) -> None:
        worker.state, worker.rejection_reason = "bad", rejection_reason

    def report_bad_workers(self) -> None:
        """If no worker is left, that is one error; else each gets a note."""
        bad = [worker for worker in self.workers.values() if worker.state == "bad"]
        if bad and len(bad) == len(self.workers) and not self.running():
            others = f" (and {count(len(bad) - 1, 'other worker')})" if len(bad) > 1 else ""
            raise CampaignError(f"no worker can execute runs: {bad[0].name} {bad[0].rejection_reason}{others}")
        for worker in bad if self.jobs() else ():
            if not worker.is_reported:
                worker.is_reported = True
                self.note(f"{worker.name} gets no runs: it {worker.rejection_reason}")

    def start_probe(self, worker: Worker, now: float) -> None:
        """A worker's first job: does it have the same builds, and can it execute a run at all?"""
        if rejection_reason := self.pool.rejection_reason(worker.name):
            self.reject(worker, rejection_reason)
            return
        worker.state = "probing"
        worker.busy += 1
        job = replace(self.job, first=0, runs=1, seconds=RANGE_TIMEOUT_SECONDS, program=self.pool.program)
        self.assignments.append(Assignment(worker, self.pool.submit(worker.name, votesim_shard.probe, job), 0, 0, now))

    def handle_probe(self, worker: Worker, probe: Probe) -> None:
        worker.failed_probes = worker.failed_probes + 1 if probe.result.error else 0
        if rejection_reason := self.expected.rejection_reason(probe):
            self.reject(worker, rejection_reason)
        elif worker.failed_probes >= TRIES:
            self.reject(worker, f"fails in run 0: {probe.result.error}")
        elif worker.state == "probing" and worker.failed_probes:
            worker.state = "new"
        elif worker.state == "probing":
            worker.state, worker.builds, self.lost_probes = "good", dict(probe.builds.values()), 0

    # ---- ranges ----

    def jobs(self) -> int:
        """The number of concurrent jobs on all good workers."""
        return sum(worker.jobs for worker in self.workers.values() if worker.state == "good")

    def size_for(self, worker: Worker) -> int:
        """Sizes the next range so that all workers finish together, and within the time limit."""
        size, seconds_left = min(worker.size, -(-self.remaining() // self.jobs())), self.limits.seconds - self.progress.state.seconds
        if worker.speed and worker.speed * seconds_left < size:
            size = int(worker.speed * seconds_left)
        return max(1, size)

    def overdue(self, now: float) -> Range | None:
        """A range that has been running for too long on a single worker."""
        copies = Counter(self.running())
        late = ((assignment.first, assignment.first + assignment.runs) for assignment in self.assignments if now - assignment.started > OVERDUE_SECONDS)
        return next((runs for runs in late if copies[runs] == 1 and not overlaps(self.progress.done, *runs)), None)

    def earlier_results_for(self, run: int) -> str | None:
        """The results of earlier runs that are needed to generate this one."""
        if self.generations is None:
            return None
        generation = self.generations.of(run)
        if run >= generation.random_end and self.learned_at < generation.first:
            self.job = replace(self.job, learned=with_search_line(self.progress.learned(), self.expected.workers_search_line))
            self.learned_at = generation.first
        return self.job.learned

    def assign_ranges(self, now: float) -> None:
        for worker in self.workers.values():
            if worker.state == "new":
                self.start_probe(worker, now)
        for worker in self.workers.values():
            while worker.state == "good" and worker.busy < worker.jobs:
                chosen = self.next_range(self.size_for(worker)) or self.overdue(now)
                if not chosen:
                    return
                first, runs = chosen[0], chosen[1] - chosen[0]
                job = replace(self.job, first=first, runs=runs, seconds=RANGE_TIMEOUT_SECONDS, program=self.pool.program,
                              learned=self.earlier_results_for(first), unchanged=worker.builds)
                worker.busy += 1
                self.assignments.append(Assignment(worker, self.pool.submit(worker.name, votesim_shard.execute, job), first, runs, now))

    def handle_result(self, assignment: Assignment, now: float) -> None:
        """Handles the result of a range or a probe."""
        try:
            result = assignment.task.result(timeout=RESULT_TIMEOUT_SECONDS)
        except TIMEOUT_ERRORS:
            return  # fetched again at the next poll, unless its worker is gone
        except CampaignError:
            raise
        except Exception as exception:  # any error on the worker
            result = Result("", one_line(f"{type(exception).__name__}: {exception}"))
            result = result if assignment.runs else Probe(result)
        self.check_inputs()
        self.assignments.remove(assignment)
        assignment.worker.busy -= 1
        if not assignment.runs:
            self.handle_probe(assignment.worker, result)
        elif self.is_complete(result.findings, assignment.runs):
            self.handle_findings(assignment, result, now)
        else:
            if assignment.worker.state == "good":
                assignment.worker.state = "new"  # it may be the cause, so it is probed again
            self.handle_failure(assignment, result.error or "votesim returned an incomplete result", TRIES)

    def is_complete(self, findings: str, runs: int) -> bool:
        return findings.endswith("\nend\n") and findings.split(" ", 3)[2:3] == [str(runs)] and search_identity(findings) == self.expected.search

    def handle_findings(self, assignment: Assignment, result: Result, now: float) -> None:
        self.progress.add(assignment.first, assignment.runs, with_search_line(result.findings, self.expected.own_search_line))
        self.executed += assignment.runs
        worker = assignment.worker
        worker.speed = assignment.runs / max(now - assignment.started, result.seconds, 0.001)  # the worker keeps running while this process is suspended
        seconds = min(max(RANGE_SECONDS[0], self.jobs() / RESULTS_PER_SECOND), RANGE_SECONDS[1])
        worker.size = max(1, min(int(worker.speed * seconds), GROWTH * max(assignment.runs, worker.size // GROWTH)))

    def handle_failure(self, assignment: Assignment, reason: str, tries: int) -> None:
        """Retries the range, then splits it, until the failing runs are isolated."""
        first, end = runs = assignment.first, assignment.first + assignment.runs
        if self.is_stopped() or not any(gaps(self.progress.done, first, end)):
            return
        self.progress.add_failure(first, end, reason)
        self.failures[runs] += 1
        if self.failures[runs] < tries:
            self.retries.append(runs)
        elif assignment.runs > 1 and self.has_time():
            middle = first + assignment.runs // 2
            self.retries.extendleft([(middle, end), (first, middle)])
        else:
            self.give_up(first, end, reason)

    def give_up(self, first: int, end: int, reason: str) -> None:
        self.given_up = add_range(self.given_up, first, end)
        total = sum(stop - start for start, stop in self.given_up)
        if total - (end - first) < NOTED_RUNS:
            self.note(f"{range_name(first, end)} cannot be executed: {reason}")
        if total >= GIVE_UP_AT and total > self.progress.runs() and self.has_time():
            raise CampaignError(f"most runs cannot be executed, so the campaign ends early: {reason}")

    def poll_assignments(self, now: float) -> None:
        for assignment in list(self.assignments):
            if assignment.task.done():
                self.handle_result(assignment, now)
            if assignment in self.assignments and now - assignment.started > RANGE_TIMEOUT_SECONDS + GRACE_SECONDS:
                self.reject(assignment.worker, "does not answer")
                self.revoke(assignment, "its worker did not answer")

    # ---- the main loop ----

    def is_over(self) -> bool:
        if any(any(gaps(self.progress.done, *runs)) for runs in self.running()):
            return False
        if self.retries:
            return not self.has_time() and not self.workers and self.executed > 0  # no worker is left to retry them
        return not self.next_part()

    def status(self) -> str:
        workers = [worker for worker in self.workers.values() if worker.state == "good"]
        speed = sum(worker.speed * worker.jobs for worker in workers)
        of = f" of {self.limits.runs:,}" if self.limits.runs != UNLIMITED_RUNS else ""
        seconds_left = min(self.limits.seconds - self.progress.state.seconds, self.remaining() / speed if speed else float("inf"))
        remaining = f", {duration(seconds_left)} left" if seconds_left != float("inf") else ""
        failed = sum(end - first for first, end in self.given_up)
        return (f"{self.progress.runs():,}{of} runs, {f'{failed:,} not executed, ' if failed else ''}{speed:,.0f} runs/s, {count(len(workers), 'worker')}, "
                f"{len(self.progress.finding_kinds)} kinds of findings{remaining}")

    def run(self, show_status: Callable[[], None]) -> None:
        """Only the time in which runs are executed counts against the limit."""
        self.retries.extend((first, end) for first, end, _ in self.progress.failed_ranges())
        last = self.clock()
        note_at = last + NO_WORKER_NOTE_SECONDS
        try:
            while not self.is_stopped():
                now = self.clock()
                self.progress.state.seconds += max(0.0, now - last) if self.running() else 0
                last = now
                self.poll_workers(now)
                self.poll_assignments(now)
                if self.is_over():
                    break
                self.assign_ranges(now)
                self.report_bad_workers()
                if self.workers:
                    note_at = now + NO_WORKER_NOTE_SECONDS
                elif now > note_at:
                    note_at = float("inf")
                    self.note("the scheduler has no worker: waiting for one (a worker with another version of Dask may fail to register)")
                show_status()
                time.sleep(0.02)
        finally:
            for assignment in self.assignments:
                assignment.task.cancel()
