"""Hands out ranges of runs until each is executed or given up, whatever becomes of the workers."""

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
from kept import Kept
from machines import LATE, Machines, Task
from ranges import NO_END, Range, add_range, gaps, overlaps, range_name
from terminal import Refused, count, duration
from votesim_shard import Job, Probe, Result, one_line

RANGE_SECONDS = 10.0, 60.0  # that a range should take: what a lost worker costs; with many workers more, as each result is written at once
RESULTS_A_SECOND = 10
FIRST_RANGE = 4  # runs
GROWTH = 8
PATIENCE = 300.0  # seconds; a range that takes longer is split
OVERDUE = 90.0  # seconds; then an idle worker executes the same range, and the first result counts
GRACE = 30.0  # seconds more, then the worker does not answer
LOOK_AT_WORKERS = 1.0  # seconds
WAIT_QUIETLY = 5.0  # seconds without a worker
RESULT = 10.0  # seconds until a result is here: it stays with its worker, who may be gone
TRIES = 2  # of a range before it is split, and of a worker's probe
LOST_TRIES = 3  # the same if its worker was lost, which is seldom the fault of the runs
GIVE_UP_AT = 100  # runs that cannot be executed, if they are also the majority
NOTED_RUNS = 5  # of those, as they happen; the report has all


@dataclass
class Worker:
    name: str
    jobs: int = 0  # at a time
    state: str = "new"  # then "asked", "good" or "bad"
    busy: int = 0
    size: int = FIRST_RANGE  # of its next range
    speed: float = 0  # runs a second of each job; 0: not known yet
    failed_probes: int = 0  # in a row
    builds: dict[str, str] = field(default_factory=dict)  # digests by path
    obstacle: str = ""  # why it is bad
    is_reported: bool = False


@dataclass
class Given:
    """A range that a worker executes, or its probe (no runs)."""

    worker: Worker
    task: Task
    first: int
    runs: int
    began: float


@dataclass
class Goal:
    runs: int = NO_END
    seconds: float = float("inf")


def search_identity(findings: str) -> str:
    """Of a findings file: the digests of votesim's rules, and of its options and inputs."""
    return " ".join(re.findall(r"^(?:findings|search) (\S+)", findings, re.M))


@dataclass
class Expected:
    """What each worker must have."""

    version: str  # of votesim
    search: str  # of search_identity()
    builds: dict[str, str] = field(default_factory=dict)  # digests by label

    def obstacle(self, probe: Probe) -> str:
        if probe.version and probe.version != self.version:
            return f"has {probe.version}, and here is {self.version}: install the same there"
        for label, known in self.builds.items() if probe.builds else ():
            path, found = probe.builds.get(label, ("", ""))
            is_portable = label == "votesim" and probe.architecture != platform.machine()  # its rules are compared instead
            if found != known and not is_portable:
                return f"has {f'another build of {label} ({path})' if path else f'no {label}'}: install the same there as here"
        if probe.result.findings and search_identity(probe.result.findings) != self.search:
            return f"has another build of {self.version}, which runs another search: install the same there"
        return ""


@dataclass
class HandOut:
    machines: Machines
    kept: Kept
    job: Job  # of which each range is a copy
    expected: Expected
    goal: Goal
    is_stopped: Callable[[], bool]
    note: Callable[[str], None]  # a line that stays
    generations: Generations | None = None  # None: the search does not learn
    check_inputs: Callable[[], None] = lambda: None  # raises if they have changed
    clock: Callable[[], float] = field(default_factory=Clock)
    workers: dict[str, Worker] = field(default_factory=dict)
    given: list[Given] = field(default_factory=list)
    again: deque[Range] = field(default_factory=deque)  # ranges to retry
    failures: Counter[Range] = field(default_factory=Counter)
    given_up: list[Range] = field(default_factory=list)  # until the campaign is resumed
    next_look: float = 0
    learned_at: int = 0  # the generation for which the job has what was learned
    executed: int = 0  # runs, since this start
    lost_probes: int = 0  # in a row

    # ---- what is left ----

    def has_time(self) -> bool:
        return self.kept.state.seconds < self.goal.seconds

    def running(self) -> list[Range]:
        return [(given.first, given.first + given.runs) for given in self.given if given.runs]

    def next_retry(self) -> Range | None:
        while self.again:
            missing = list(gaps([*self.kept.done, *self.given_up], *self.again.popleft()))
            if missing:
                self.again.extendleft(reversed(missing[1:]))
                return missing[0]
        return None

    def next_part(self) -> Range | None:
        """Runs that have not been attempted, and need not wait for others."""
        if not self.has_time():
            return None
        taken = [*self.kept.done, *self.given_up, *self.running()]
        if self.generations is None:
            return next(gaps(taken, 0, self.goal.runs), None)
        return self.generations.next_part(taken, self.kept.all_before(), self.goal.runs)

    def next_range(self, most: int) -> Range | None:
        """Retries come first, and also after the time is over: no run is dropped in silence."""
        if retry := self.next_retry():
            return retry
        part = self.next_part()
        if part and self.generations is not None:
            most = min(most, -(-(part[1] - part[0]) // self.jobs()))  # the next generation waits for all of this one
        return (part[0], min(part[0] + most, part[1])) if part else None

    def left(self) -> int:
        return sum(end - first for first, end in gaps(self.kept.done, 0, self.goal.runs))

    # ---- workers ----

    def look_at_workers(self, now: float) -> None:
        """Some come, others are taken away: their ranges are retried."""
        if now < self.next_look:
            return
        self.next_look = now + LOOK_AT_WORKERS
        there = self.machines.workers()
        for name, jobs in there.items():
            self.workers.setdefault(name, Worker(name)).jobs = jobs
        for name in self.workers.keys() - there.keys():
            del self.workers[name]
        lost = [given for given in self.given if given.worker.name not in there]
        for name in dict.fromkeys(given.worker.name for given in lost):
            self.note(f"{name} is gone: its runs are retried")
        self.lost_probes += any(not given.runs for given in lost)
        for given in lost:
            self.take_back(given, "its worker was lost")
        if self.lost_probes >= LOST_TRIES and not self.jobs():
            raise Refused(f"no worker can execute runs: {LOST_TRIES} times in a row one was lost during its first run")

    def take_back(self, given: Given, why: str) -> None:
        self.given.remove(given)
        given.task.cancel()
        if given.runs:
            self.take_trouble(given, why, LOST_TRIES)

    def reject(self, worker: Worker, obstacle: str) -> None:
        worker.state, worker.obstacle = "bad", obstacle

    def report_bad_workers(self) -> None:
        """If no worker is left, that is one error; else each gets a note."""
        bad = [worker for worker in self.workers.values() if worker.state == "bad"]
        if bad and len(bad) == len(self.workers) and not self.running():
            others = f" (and {count(len(bad) - 1, 'other worker')})" if len(bad) > 1 else ""
            raise Refused(f"no worker can execute runs: {bad[0].name} {bad[0].obstacle}{others}")
        for worker in bad if self.jobs() else ():
            if not worker.is_reported:
                worker.is_reported = True
                self.note(f"{worker.name} gets no runs: it {worker.obstacle}")

    def ask(self, worker: Worker, now: float) -> None:
        """Its first job: does it have the same builds, and can it execute a run at all?"""
        if obstacle := self.machines.obstacle(worker.name):
            self.reject(worker, obstacle)
            return
        worker.state = "asked"
        worker.busy += 1
        job = replace(self.job, first=0, runs=1, seconds=PATIENCE, program=self.machines.program)
        self.given.append(Given(worker, self.machines.begin(worker.name, votesim_shard.probe, job), 0, 0, now))

    def take_probe(self, worker: Worker, probe: Probe) -> None:
        worker.failed_probes = worker.failed_probes + 1 if probe.result.trouble else 0
        if obstacle := self.expected.obstacle(probe):
            self.reject(worker, obstacle)
        elif worker.failed_probes >= TRIES:
            self.reject(worker, f"fails in run 0: {probe.result.trouble}")
        elif worker.state == "asked" and worker.failed_probes:
            worker.state = "new"
        elif worker.state == "asked":
            worker.state, worker.builds, self.lost_probes = "good", dict(probe.builds.values()), 0

    # ---- ranges ----

    def jobs(self) -> int:
        """Of all workers, at a time."""
        return sum(worker.jobs for worker in self.workers.values() if worker.state == "good")

    def size_for(self, worker: Worker) -> int:
        """So that all end at about the same time, and in time."""
        size, seconds_left = min(worker.size, -(-self.left() // self.jobs())), self.goal.seconds - self.kept.state.seconds
        if worker.speed and worker.speed * seconds_left < size:
            size = int(worker.speed * seconds_left)
        return max(1, size)

    def overdue(self, now: float) -> Range | None:
        """A range that only one worker executes, for long."""
        copies = Counter(self.running())
        late = ((given.first, given.first + given.runs) for given in self.given if now - given.began > OVERDUE)
        return next((runs for runs in late if copies[runs] == 1 and not overlaps(self.kept.done, *runs)), None)

    def learned_before(self, run: int) -> str | None:
        """What this run's drawing needs of the runs before."""
        if self.generations is None:
            return None
        generation = self.generations.of(run)
        if run >= generation.blind_end and self.learned_at < generation.first:
            self.job = replace(self.job, learned=self.kept.learned())
            self.learned_at = generation.first
        return self.job.learned

    def begin_ranges(self, now: float) -> None:
        for worker in self.workers.values():
            if worker.state == "new":
                self.ask(worker, now)
        for worker in self.workers.values():
            while worker.state == "good" and worker.busy < worker.jobs:
                chosen = self.next_range(self.size_for(worker)) or self.overdue(now)
                if not chosen:
                    return
                first, runs = chosen[0], chosen[1] - chosen[0]
                job = replace(self.job, first=first, runs=runs, seconds=PATIENCE, program=self.machines.program, learned=self.learned_before(first),
                              unchanged=worker.builds)
                worker.busy += 1
                self.given.append(Given(worker, self.machines.begin(worker.name, votesim_shard.execute, job), first, runs, now))

    def take(self, given: Given, now: float) -> None:
        """The result of a range or a probe."""
        try:
            result = given.task.result(timeout=RESULT)
        except LATE:
            return  # asked for again, unless its worker is gone
        except Refused:
            raise
        except Exception as problem:  # whatever a worker may meet
            result = Result("", one_line(f"{type(problem).__name__}: {problem}"))
            result = result if given.runs else Probe(result)
        self.check_inputs()
        self.given.remove(given)
        given.worker.busy -= 1
        if not given.runs:
            self.take_probe(given.worker, result)
        elif self.is_whole(result.findings, given.runs):
            self.take_findings(given, result, now)
        else:
            if given.worker.state == "good":
                given.worker.state = "new"  # it may be the cause, so it is probed again
            self.take_trouble(given, result.trouble or "votesim returned an incomplete result", TRIES)

    def is_whole(self, findings: str, runs: int) -> bool:
        return findings.endswith("\nend\n") and findings.split(" ", 3)[2:3] == [str(runs)] and search_identity(findings) == self.expected.search

    def take_findings(self, given: Given, result: Result, now: float) -> None:
        self.kept.add(given.first, given.runs, result.findings)
        self.executed += given.runs
        worker = given.worker
        worker.speed = given.runs / max(now - given.began, result.seconds, 0.001)  # the worker has not stopped when the clock here has
        seconds = min(max(RANGE_SECONDS[0], self.jobs() / RESULTS_A_SECOND), RANGE_SECONDS[1])
        worker.size = max(1, min(int(worker.speed * seconds), GROWTH * max(given.runs, worker.size // GROWTH)))

    def take_trouble(self, given: Given, why: str, tries: int) -> None:
        """The range is retried, then split, until the runs that are the cause are known."""
        first, end = runs = given.first, given.first + given.runs
        if self.is_stopped() or not any(gaps(self.kept.done, first, end)):
            return
        self.kept.add_trouble(first, end, why)
        self.failures[runs] += 1
        if self.failures[runs] < tries:
            self.again.append(runs)
        elif given.runs > 1 and self.has_time():
            middle = first + given.runs // 2
            self.again.extendleft([(middle, end), (first, middle)])
        else:
            self.give_up(first, end, why)

    def give_up(self, first: int, end: int, why: str) -> None:
        self.given_up = add_range(self.given_up, first, end)
        total = sum(stop - begin for begin, stop in self.given_up)
        if total - (end - first) < NOTED_RUNS:
            self.note(f"{range_name(first, end)} cannot be executed: {why}")
        if total >= GIVE_UP_AT and total > self.kept.runs() and self.has_time():
            raise Refused(f"most runs cannot be executed, so the campaign ends early: {why}")

    def look_at_ranges(self, now: float) -> None:
        for given in list(self.given):
            if given.task.done():
                self.take(given, now)
            if given in self.given and now - given.began > PATIENCE + GRACE:
                self.reject(given.worker, "does not answer")
                self.take_back(given, "its worker did not answer")

    # ---- the whole ----

    def is_over(self) -> bool:
        if any(any(gaps(self.kept.done, *runs)) for runs in self.running()):
            return False
        if self.again:
            return not self.has_time() and not self.workers and self.executed > 0  # nobody is left to retry them
        return not self.next_part()

    def status(self) -> str:
        workers = [worker for worker in self.workers.values() if worker.state == "good"]
        speed = sum(worker.speed * worker.jobs for worker in workers)
        of = f" of {self.goal.runs:,}" if self.goal.runs != NO_END else ""
        seconds_left = min(self.goal.seconds - self.kept.state.seconds, self.left() / speed if speed else float("inf"))
        left = f", {duration(seconds_left)} left" if seconds_left != float("inf") else ""
        failed = sum(end - first for first, end in self.given_up)
        return (f"{self.kept.runs():,}{of} runs, {f'{failed:,} not executed, ' if failed else ''}{speed:,.0f} a second, {count(len(workers), 'worker')}, "
                f"{len(self.kept.causes)} kinds of findings{left}")

    def run(self, show_status: Callable[[], None]) -> None:
        """Only the time in which runs are executed counts against the goal."""
        self.again.extend((first, end) for first, end, _ in self.kept.troubles())
        last = self.clock()
        alone_until = last + WAIT_QUIETLY
        try:
            while not self.is_stopped():
                now = self.clock()
                self.kept.state.seconds += max(0.0, now - last) if self.running() else 0
                last = now
                self.look_at_workers(now)
                self.look_at_ranges(now)
                if self.is_over():
                    break
                self.begin_ranges(now)
                self.report_bad_workers()
                if self.workers:
                    alone_until = now + WAIT_QUIETLY
                elif now > alone_until:
                    alone_until = float("inf")
                    self.note("the scheduler has no worker: waiting for one (a worker with another version of Dask may fail to register)")
                show_status()
                time.sleep(0.02)
        finally:
            for given in self.given:
                given.task.cancel()
