"""votesim campaign: distributes runs of votesim swarm over cores or machines. The C command starts this program.

usage: campaign.py --program=VOTESIM --called=NAME [--input=FILE]... [--runs=N] [--for=SECONDS] [--scheduler=ADDRESS]
                   [--output=DIR] [--jobs=N] [--cib=FILE] [--coverage=DIR] [--coverage-exclude=PATTERN]... -- OPTIONS OF VOTESIM SWARM
"""

from __future__ import annotations

import argparse
import json
import os
import re
import shlex
import signal
import sys
import time
from dataclasses import replace
from typing import Any

import multi_file
import report
from generations import Generations
from dispatcher import Expected, Limits, Dispatcher, search_identity, search_line
from inputs import InputChanged, Inputs
from interrupts import StopSignal
from progress import Progress, State
from pools import WorkerPool, DaskPool, LocalPool
from ranges import UNLIMITED_RUNS, gaps
from report import ERROR, FAILED, PASSED
from sent_secrets import Redactor
from terminal import CampaignError, StatusLine, count, print_line, warn, write
from votesim_shard import Finished, Job, Scratch, execute, one_line

SHRINK_SECONDS = 2.0, 4.0  # after a signal: until shrinking is asked to end, and until it is killed
TRIAL_COVERAGE = re.compile(r"^(The search was guided by code coverage|code coverage$).*", re.M | re.S)  # of one run: misleading
BUILD_OPTIONS = "--real=", "--real-core="  # a build is identified by its digest, not by its path
PATH_OPTIONS = *BUILD_OPTIONS, "--share="


class SwarmFailed(Exception):
    """votesim swarm failed, and its message has been printed."""

    def __init__(self, status: int) -> None:
        self.status = status


class Campaign:
    """The campaign of one input file, or of random clusters."""

    def __init__(self, options: argparse.Namespace, stopped: StopSignal) -> None:
        self.options, self.stopped = options, stopped
        self.line = StatusLine(f"{options.input}: " if len(options.inputs) > 1 else "")
        self.file = ["--", options.input] if options.input else []
        with Scratch() as scratch:
            self.version = self._votesim(scratch, "--version").stdout.strip()
            description = json.loads(self._votesim(scratch, "campaign", "--describe-inputs", *options.swarm_arguments, *self.file).stdout)
            self.inputs = Inputs(options.input, options.cib, description, options.top)
            self.job, self.is_redacted = Job(tuple(options.swarm_arguments), options.input), False
            if options.scheduler:
                redactor = Redactor(lambda arguments: self._votesim(scratch, *arguments).stdout, options.scheduler, bool(description.get("has_real_agents")))
                copy = self.inputs.copy(options.swarm)
                self.job = self.inputs.without_secrets(copy, redactor)
                self.is_redacted = self.job != copy

    def _votesim(self, scratch: Scratch, *arguments: str) -> Finished:
        """Runs a command that must succeed; its errors are reported as the campaign's."""
        done = scratch.run([self.options.called, *arguments], lambda: signal.SIGKILL if self.stopped() else 0, executable=self.options.program)
        if done.status == PASSED:
            return done
        if done.status not in (FAILED, ERROR) or not done.stderr:
            raise CampaignError(f"{self.line.prefix}the trial run failed: {done.reason()}")
        write(sys.stderr, as_campaign(done.stderr))
        raise SwarmFailed(done.status)

    def prepare(self) -> None:
        """A trial run detects a bad file, option or build before anything is written."""
        options = self.options
        with Scratch() as scratch:
            coverage = [f"--coverage={scratch.file('coverage')}"] if options.coverage else []
            done = self._votesim(scratch, "swarm", *options.swarm_arguments, *coverage, "--runs=1", f"--findings={scratch.file('findings')}", *self.file)
            findings = scratch.read("findings")
        write(sys.stderr, as_campaign(TRIAL_COVERAGE.sub("", done.stderr)))
        self.inputs.drop_outputs()
        generations = Generations(findings)
        self.generations = generations if generations.all else None
        self.expected = Expected(self.version, search_identity(findings), {label: self.inputs.digests[label] for label in self.inputs.builds})
        if self.is_redacted:
            self._expect_copy(findings)
        portable_options = [word.partition("=")[0] if word.startswith(BUILD_OPTIONS) else word for word in options.swarm
                            if not word.startswith("--known=")]  # it changes only the report
        self.progress = Progress(options.output, options.program, State(self.version, portable_options, self.inputs.digests), self.inputs.difference)

    def _expect_copy(self, own_findings: str) -> None:
        """A second trial run, of the files that workers get, shows what they will report as their search."""
        result = execute(replace(self.job, program=self.options.program), lambda: bool(self.stopped()))
        if not result.findings:
            raise CampaignError(f"{self.line.prefix}the trial run of the copy for workers failed: {result.error}")
        self.expected = replace(self.expected, search=search_identity(result.findings), own_search_line=search_line(own_findings),
                                workers_search_line=search_line(result.findings))

    def open(self) -> None:
        if self.options.coverage:
            check_writable(self.options.coverage)
        self.progress.open()
        self.progress.state.digests = self.inputs.keep_only(self.progress.state.digests)

    def _check_inputs(self) -> None:
        outputs = self.inputs.check()
        if outputs:
            self.progress.save()
            others = f" and {count(len(outputs) - 1, 'other file')}" if len(outputs) > 1 else ""
            self.line.note(f"{outputs[0]}{others} changed during the campaign: treated as output of its programs, and no longer checked")

    def _execute(self, pool: WorkerPool) -> None:
        job = replace(self.job, learned=None if self.generations is None else "")
        limits = Limits(self.options.runs, self.options.seconds)
        dispatcher = Dispatcher(pool, self.progress, job, self.expected, limits, self.stopped, self.line.note, self.generations, self._check_inputs)
        try:
            dispatcher.run(lambda: self.line.show(dispatcher.status()) if self.line.is_due() else None)
        finally:
            self.line.clear()
            self.progress.save()

    def _shrink_signal(self) -> int:
        waited = time.monotonic() - self.stopped.since if self.stopped() else 0
        return signal.SIGKILL if waited > SHRINK_SECONDS[1] else signal.SIGTERM if waited > SHRINK_SECONDS[0] else 0

    def _shrink(self) -> dict[str, Any]:
        """The JSON of votesim swarm: the findings, each with a small scenario."""
        if not self.progress.runs():
            return {"runs": 0, "findings": []}
        self._check_inputs()
        command = [self.options.called, "swarm", *self.options.swarm_arguments, f"--load={self.progress.merge()}", "--format=json", *self.file]
        with Scratch() as scratch:
            done = scratch.run(command, self._shrink_signal, executable=self.options.program)
        self._check_inputs()
        try:
            result: dict[str, Any] = json.loads(done.stdout)
        except ValueError:
            result = {}
        if not result or done.status not in (PASSED, FAILED) and not self.stopped():
            raise CampaignError(f"the findings cannot be shrunk: {done.reason()}")
        if result["runs"] != self.progress.runs():
            raise CampaignError(f"{self.progress.parts} is damaged: it has the results of {count(result['runs'], 'run')} instead of {self.progress.runs():,}")
        return result

    def _write_coverage(self) -> str:
        """Reports the counters of all runs so far. Returns why it cannot, if so."""
        if not self.options.coverage or not self.progress.runs() or self.stopped():
            return ""
        with Scratch() as scratch:
            command = [self.options.called, "swarm", f"--load={self.progress.merge()}", f"--findings={scratch.file('unused')}",
                       f"--coverage={self.options.coverage}", *(f"--coverage-exclude={pattern}" for pattern in self.options.coverage_exclude)]
            done = scratch.run(command, lambda: signal.SIGKILL if self.stopped() else 0, executable=self.options.program)
        if done.status != PASSED:
            return done.reason()
        print_line(f"\n{done.stderr.rstrip()}")
        return ""

    def _unshrunk(self) -> dict[str, Any]:
        """A substitute for swarm's JSON, with only the commands that reproduce the findings."""
        options = self.options
        commands = [shlex.join([options.called, "swarm", *options.swarm_arguments, f"--run={name}", *self.file[1:]]) for name in self.progress.finding_runs()]
        return {"runs": self.progress.runs(), "findings": [], "unshrunk": commands}

    def _not_executed(self, error: str) -> list[tuple[int, int, str]]:
        """With --for, runs that were never attempted are not missing."""
        failed = self.progress.failed_ranges()
        is_limited_by_runs = self.options.runs != UNLIMITED_RUNS and self.progress.state.seconds < self.options.seconds
        attempted = [*self.progress.done, *((first, end) for first, end, _ in failed)]
        reason = "the campaign ended early" if error else "they depend on earlier runs that are missing"
        return sorted([*failed, *((*gap, reason) for gap in gaps(attempted, 0, self.options.runs if is_limited_by_runs else 0))])

    def run(self, pool: WorkerPool) -> tuple[int, str]:
        """Returns the exit status, and the error that ended the campaign early, if any. Partial results get a report too."""
        progress, error = self.progress, ""
        for directory in self.inputs.too_large:
            self.line.note(f"{directory} is large: only the files that commands name are checked for changes")
        if progress.done:
            self.line.note(f"resuming after {count(progress.runs(), 'run')} saved in {self.options.output}")
        before = progress.runs(), progress.failed_ranges()
        try:
            self._execute(pool)
        except InputChanged as exception:
            return ERROR, str(exception)
        except CampaignError as exception:
            error = str(exception)
        has_nothing_new = (progress.runs(), progress.failed_ranges()) == before and bool(progress.output.find("report", ".json") or not progress.runs())
        if has_nothing_new and (error or self.stopped()):
            return ERROR, error
        if not error and not self.stopped() and progress.runs():
            self.line.note(f"{count(progress.runs(), 'run')} executed; shrinking the findings")
        try:
            result = self._shrink()
        except InputChanged as exception:
            return ERROR, str(exception)
        except CampaignError as exception:
            error, result = error or str(exception), self._unshrunk()
        if has_nothing_new and (error or self.stopped()):  # the earlier report is the better one
            return ERROR, error
        reason = f"interrupted by {signal.Signals(self.stopped.by).name}" if self.stopped() else error
        status = report.write(self.options, self.version, progress, result, self._not_executed(reason), reason)
        if (coverage_error := self._write_coverage()) and not self.stopped():  # the other files' campaigns continue
            warn(coverage_error)
            return ERROR, error
        return status, error


def check_writable(directory: str) -> None:
    try:
        os.makedirs(directory, exist_ok=True)
    except OSError as exception:
        raise CampaignError(f"--coverage: cannot create the directory {directory}: {exception.strerror}") from exception
    if not os.access(directory, os.W_OK | os.X_OK):
        raise CampaignError(f"--coverage: cannot write to {directory}: name another directory")


def as_campaign(message: str) -> str:
    return message.replace(" swarm --help'", " campaign --help'").replace("votesim: swarm", "votesim: campaign", 1)


def with_absolute_path(word: str) -> str:
    """Workers run in a different current directory."""
    option, _, value = word.partition("=")
    return f"{option}={os.path.realpath(value)}" if word.startswith(PATH_OPTIONS) and value and not os.path.isabs(value) else word


def read_command_line() -> argparse.Namespace:
    parser = argparse.ArgumentParser(allow_abbrev=False)
    parser.add_argument("--program", required=True)
    parser.add_argument("--called", required=True)
    parser.add_argument("--input", action="append", default=[], dest="inputs")
    parser.add_argument("--runs", type=int, default=UNLIMITED_RUNS)
    parser.add_argument("--for", type=float, default=float("inf"), dest="seconds")
    parser.add_argument("--scheduler")
    parser.add_argument("--output", default="campaign")
    parser.add_argument("--jobs", type=int, default=len(os.sched_getaffinity(0)))
    parser.add_argument("--cib")
    parser.add_argument("--coverage")
    parser.add_argument("--coverage-exclude", action="append", default=[])
    parser.add_argument("swarm", nargs="*")
    options = parser.parse_args()
    options.swarm = [with_absolute_path(word) for word in options.swarm]
    options.swarm_arguments = [*options.swarm, *([f"--cib={options.cib}"] if options.cib else [])]  # with the local path of the CIB
    options.input, options.top = "".join(options.inputs[:1]), options.output
    return options


def run_all(options: argparse.Namespace, campaigns: list[Campaign], pool: WorkerPool, stopped: StopSignal) -> int:
    """Nothing is written before all files and directories are known to be good."""
    for campaign in campaigns:
        campaign.prepare()
    for campaign in campaigns:
        campaign.open()
    statuses: list[int] = []
    error = ""
    for campaign in campaigns:
        if error or stopped():
            break
        if statuses:
            print_line("")
        status, error = campaign.run(pool)
        statuses.append(status)
    if len(campaigns) > 1:
        multi_file.write(options, campaigns[0].version, [(campaign.options.input, campaign.progress) for campaign in campaigns], statuses)
    if stopped():
        warn(f"stopped after {count(sum(campaign.progress.runs() for campaign in campaigns), 'run')}; the same command resumes the campaign")
    elif error:
        raise CampaignError(error)
    return max(statuses, default=ERROR)


def run(options: argparse.Namespace, stopped: StopSignal) -> int:
    campaigns = [Campaign(one, stopped) for one in (multi_file.options_by_file(options) if len(options.inputs) > 1 else [options])]
    pool: WorkerPool = LocalPool(options.program, options.jobs)
    if options.scheduler:
        pool = DaskPool(options.scheduler, stopped)
    try:
        return run_all(options, campaigns, pool, stopped)
    finally:
        pool.close()


def main() -> int:
    """Python's own status for an exception is 1, which here would mean a finding."""
    stopped = StopSignal()
    options = read_command_line()
    status, error = ERROR, ""
    try:
        status = run(options, stopped)
    except SwarmFailed as failed:
        status = failed.status
    except CampaignError as exception:
        error = str(exception)
    except OSError as exception:
        error = f"{exception.filename or options.output}: {exception.strerror or exception}"
    except Exception as exception:
        error = f"campaign: internal error: {one_line(repr(exception))}"
    if stopped():
        stopped.end()
    if error:
        warn(error)
    return status


if __name__ == "__main__":
    os._exit(main())  # all output is flushed; Dask's exit handlers would wait for a scheduler that is gone
