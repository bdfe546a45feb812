"""votesim campaign: very many runs of votesim swarm, on as many machines as there are. The C command starts this program.

usage: campaign.py --program=VOTESIM --called=NAME [--input=FILE]... [--runs=N] [--for=SECONDS] [--scheduler=ADDRESS]
                   [--output=DIR] [--jobs=N] [--cib=FILE] -- OPTIONS OF VOTESIM SWARM
"""

from __future__ import annotations

import argparse
import json
import os
import shlex
import signal
import sys
import time
from dataclasses import replace
from typing import Any

import clusters
import report
from generations import Generations
from hand_out import Expected, Goal, HandOut, search_identity
from inputs import Changed, Inputs
from interrupts import Stopped
from kept import Kept, State
from machines import Machines, Scheduler, ThisMachine
from ranges import NO_END, gaps
from report import ERROR, FAILED, PASSED
from terminal import Refused, StatusLine, count, say, warn, write
from votesim_shard import Finished, Job, Scratch, one_line

SHRINK_SECONDS = 2.0, 4.0  # after a signal: until shrinking is asked to end, and until it is killed
PATH_OPTIONS = "--real=", "--share="


class SwarmFailed(Exception):
    """Its own message has been printed."""

    def __init__(self, status: int) -> None:
        self.status = status


class Campaign:
    """Of one file, or of random clusters."""

    def __init__(self, options: argparse.Namespace, stopped: Stopped) -> None:
        self.options, self.stopped = options, stopped
        self.line = StatusLine(f"{options.input}: " if len(options.inputs) > 1 else "")
        self.file = ["--", options.input] if options.input else []
        with Scratch() as scratch:
            self.version = self._votesim(scratch, "--version").stdout.strip()
            description = json.loads(self._votesim(scratch, "campaign", "--describe-inputs", *options.searched, *self.file).stdout)
        self.inputs = Inputs(options.input, options.cib, description, options.top)

    def _votesim(self, scratch: Scratch, *arguments: str) -> Finished:
        """A command that must succeed; its errors are the campaign's."""
        done = scratch.run([self.options.called, *arguments], lambda: signal.SIGKILL if self.stopped() else 0, executable=self.options.program)
        if done.status == PASSED:
            return done
        if done.status not in (FAILED, ERROR) or not done.stderr:
            raise Refused(f"{self.line.prefix}the trial run failed: {done.reason()}")
        write(sys.stderr, as_campaign(done.stderr))
        raise SwarmFailed(done.status)

    def prepare(self) -> None:
        """A trial run shows what is wrong with the file, an option or the build, before anything is written."""
        options = self.options
        self.job = self.inputs.copy(options.swarm) if options.scheduler else Job(tuple(options.searched), options.input)
        with Scratch() as scratch:
            done = self._votesim(scratch, "swarm", *options.searched, "--runs=1", f"--findings={scratch.file('findings')}", *self.file)
            findings = scratch.read("findings")
        write(sys.stderr, as_campaign(done.stderr))
        self.inputs.drop_outputs()
        generations = Generations(findings)
        self.generations = generations if generations.all else None
        self.expected = Expected(self.version, search_identity(findings), {label: self.inputs.digests[label] for label in self.inputs.builds})
        same_anywhere = ["--real" if word.startswith("--real=") else word for word in options.swarm]  # a build is known by its digest
        self.kept = Kept(options.output, options.program, State(self.version, same_anywhere, self.inputs.digests), self.inputs.difference)

    def open(self) -> None:
        self.kept.open()
        self.kept.state.digests = self.inputs.keep_only(self.kept.state.digests)

    def _check_inputs(self) -> None:
        outputs = self.inputs.check()
        if outputs:
            self.kept.save()
            others = f" and {count(len(outputs) - 1, 'other file')}" if len(outputs) > 1 else ""
            self.line.note(f"{outputs[0]}{others} changed during the campaign: taken for output of its programs, and no longer checked")

    def _execute(self, machines: Machines) -> None:
        job = replace(self.job, learned=None if self.generations is None else "")
        work = HandOut(machines, self.kept, job, self.expected, Goal(self.options.runs, self.options.seconds), self.stopped, self.line.note,
                       self.generations, self._check_inputs)
        try:
            work.run(lambda: self.line.show(work.status()) if self.line.is_due() else None)
        finally:
            self.line.clear()
            self.kept.save()

    def _shrink_signal(self) -> int:
        waited = time.monotonic() - self.stopped.since if self.stopped() else 0
        return signal.SIGKILL if waited > SHRINK_SECONDS[1] else signal.SIGTERM if waited > SHRINK_SECONDS[0] else 0

    def _shrink(self) -> dict[str, Any]:
        """The JSON of votesim swarm: the findings, each with a small scenario."""
        if not self.kept.runs():
            return {"runs": 0, "findings": []}
        self._check_inputs()
        command = [self.options.called, "swarm", *self.options.searched, f"--tell={self.kept.join()}", "--format=json", *self.file]
        with Scratch() as scratch:
            done = scratch.run(command, self._shrink_signal, executable=self.options.program)
        self._check_inputs()
        try:
            result: dict[str, Any] = json.loads(done.stdout)
        except ValueError:
            result = {}
        if not result or done.status not in (PASSED, FAILED) and not self.stopped():
            raise Refused(f"the findings cannot be shrunk: {done.reason()}")
        if result["runs"] != self.kept.runs():
            raise Refused(f"{self.kept.parts} is damaged: it has the results of {count(result['runs'], 'run')}, not of {self.kept.runs():,}")
        return result

    def _unshrunk(self) -> dict[str, Any]:
        """In place of swarm's JSON: only the commands that show the findings."""
        options = self.options
        commands = [shlex.join([options.called, "swarm", *options.searched, f"--run={name}", *self.file[1:]]) for name in self.kept.finding_runs()]
        return {"runs": self.kept.runs(), "findings": [], "unshrunk": commands}

    def _not_executed(self, error: str) -> list[tuple[int, int, str]]:
        """With --for, runs that were never attempted are not missing."""
        troubles = self.kept.troubles()
        is_limited_by_runs = self.options.runs != NO_END and self.kept.state.seconds < self.options.seconds
        taken = [*self.kept.done, *((first, end) for first, end, _ in troubles)]
        why = "the campaign ended early" if error else "drawn from the results of earlier runs, which are missing"
        return sorted([*troubles, *((*gap, why) for gap in gaps(taken, 0, self.options.runs if is_limited_by_runs else 0))])

    def run(self, machines: Machines) -> tuple[int, str]:
        """The exit status, and the error that ended the campaign early. Whatever results there are get a report."""
        kept, error = self.kept, ""
        for directory in self.inputs.too_large:
            self.line.note(f"{directory} is large: only those of its files that commands name are checked for changes")
        if kept.done:
            self.line.note(f"resuming after {count(kept.runs(), 'run')}, which {self.options.output} has")
        before = kept.runs(), kept.troubles()
        try:
            self._execute(machines)
        except Changed as problem:
            return ERROR, str(problem)
        except Refused as problem:
            error = str(problem)
        has_nothing_new = (kept.runs(), kept.troubles()) == before and bool(kept.output.find("report", ".json") or not kept.runs())
        if has_nothing_new and (error or self.stopped()):
            return ERROR, error
        if not error and not self.stopped() and kept.runs():
            self.line.note(f"{count(kept.runs(), 'run')} executed; shrinking the findings")
        try:
            result = self._shrink()
        except Changed as problem:
            return ERROR, str(problem)
        except Refused as problem:
            error, result = error or str(problem), self._unshrunk()
        if has_nothing_new and (error or self.stopped()):  # the earlier report is the better one
            return ERROR, error
        reason = f"interrupted by {signal.Signals(self.stopped.by).name}" if self.stopped() else error
        return report.write(self.options, self.version, kept, result, self._not_executed(reason), reason), error


def as_campaign(message: str) -> str:
    return message.replace(" swarm --help'", " campaign --help'").replace("votesim: swarm", "votesim: campaign", 1)


def with_absolute_path(word: str) -> str:
    """Workers have another current directory."""
    option, _, value = word.partition("=")
    return f"{option}={os.path.realpath(value)}" if word.startswith(PATH_OPTIONS) and value and not os.path.isabs(value) else word


def read_command_line() -> argparse.Namespace:
    parser = argparse.ArgumentParser(allow_abbrev=False)
    parser.add_argument("--program", required=True)
    parser.add_argument("--called", required=True)
    parser.add_argument("--input", action="append", default=[], dest="inputs")
    parser.add_argument("--runs", type=int, default=NO_END)
    parser.add_argument("--for", type=float, default=float("inf"), dest="seconds")
    parser.add_argument("--scheduler")
    parser.add_argument("--output", default="campaign")
    parser.add_argument("--jobs", type=int, default=len(os.sched_getaffinity(0)))
    parser.add_argument("--cib")
    parser.add_argument("swarm", nargs="*")
    options = parser.parse_args()
    options.swarm = [with_absolute_path(word) for word in options.swarm]
    options.searched = [*options.swarm, *([f"--cib={options.cib}"] if options.cib else [])]  # with the file as it is called here
    options.input, options.top = "".join(options.inputs[:1]), options.output
    return options


def run_all(options: argparse.Namespace, campaigns: list[Campaign], machines: Machines, stopped: Stopped) -> int:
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
            say("")
        status, error = campaign.run(machines)
        statuses.append(status)
    if len(campaigns) > 1:
        clusters.write(options, campaigns[0].version, [(campaign.options.input, campaign.kept) for campaign in campaigns], statuses)
    if stopped():
        warn(f"stopped after {count(sum(campaign.kept.runs() for campaign in campaigns), 'run')}; the same command resumes the campaign")
    elif error:
        raise Refused(error)
    return max(statuses, default=ERROR)


def run(options: argparse.Namespace, stopped: Stopped) -> int:
    campaigns = [Campaign(one, stopped) for one in (clusters.each(options) if len(options.inputs) > 1 else [options])]
    machines: Machines = ThisMachine(options.program, options.jobs)
    if options.scheduler:
        machines = Scheduler(options.scheduler, stopped)
    try:
        return run_all(options, campaigns, machines, stopped)
    finally:
        machines.close()


def main() -> int:
    """Python's own status for an exception is 1, which here would mean a finding."""
    stopped = Stopped()
    options = read_command_line()
    status, error = ERROR, ""
    try:
        status = run(options, stopped)
    except SwarmFailed as failed:
        status = failed.status
    except Refused as problem:
        error = str(problem)
    except OSError as problem:
        error = f"{problem.filename or options.output}: {problem.strerror or problem}"
    except Exception as problem:
        error = f"campaign: internal error: {one_line(repr(problem))}"
    if stopped():
        stopped.end()
    if error:
        warn(error)
    return status


if __name__ == "__main__":
    os._exit(main())  # all output is flushed; Dask's exit handlers would wait for a scheduler that is gone
