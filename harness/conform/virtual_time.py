"""Does the simulator say what real daemons say? Plays scenarios with `votesim run --real`, the installed corosync in virtual time, and compares.

usage: python3 -m harness.conform.virtual_time [SCENARIO…] [-k NAME] [-j CLUSTERS] [-v] [--corosync PATH] [--variants N] [--seconds N]
                                          [--limit N] [--json FILE] [--junit FILE] [--page FILE] [--votesim PATH]

SCENARIO defaults to scenarios/. The verdicts are those of harness/conform/real_time.py, which plays the same on daemons in real time: same, explained,
settled, different, skipped. Needs corosync, but no root. A run that takes longer than --limit (120) seconds of the wall's is ended, and different.
Where quorum devices have a server, real and simulated ones must both come to what the scenario expects.
--variants N plays the first N runs of each matrix only.
--page FILE puts the results between the marks of a page of the docs. --corosync PATH is another build of the daemon. Evidence of what differs
lies in build/conform/.
Exit status: 0; 1 when a run is different; 2 when scenarios cannot be read, or there is no such daemon.
"""

import argparse
import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, as_completed
from typing import Any

from . import real_time as conform, expanded, timing as moments, results as telling
from harness.live import player, processes
from harness.live.cluster import Build
from harness.support import ROOT, make

Line = dict[str, Any]
REFUSED = "not with --real: "
LABELS = ("scenario", "variant")
JOBS = 2
NODES_MAX = 16
ALL_PPM = 1000000
END_S = 10  # for a run that is to end early, to take its nodes down


class Unplayable(Exception):
    """Why a run cannot be played, and what that makes of it."""

    def __init__(self, verdict: str, why: str):
        super().__init__(why)
        self.judgement = conform.Judgement(verdict, why)


def options_of(arguments: list[str]) -> argparse.Namespace:
    """The command line's."""
    parser = conform.common_options(__doc__ or "", JOBS)
    parser.add_argument("--limit", type=float, default=120, help="seconds of the wall's for each run")
    parser.set_defaults(seconds=5, token=0, speed=1)  # the scenario's own times, as they are
    return parser.parse_args(arguments)


def output_of(command: list[str], limit_s: float, searches: conform.Searches) -> str:
    """What a run of votesim prints. Raises Unplayable when it refuses, fails or takes too long."""
    if searches.over.is_set():
        raise Unplayable("skipped", "ended before its turn")
    run = processes.spawn(command, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    searches.running.add(run)
    try:
        out, error = run.communicate(timeout=limit_s)
    except subprocess.TimeoutExpired as late:
        run.terminate()
        try:
            run.communicate(timeout=END_S)
        except subprocess.TimeoutExpired:
            pass
        raise Unplayable("different", f"not over after {limit_s:g} s, and ended") from late
    finally:
        searches.running.discard(run)
        processes.kill(run)
    if REFUSED in error:
        raise Unplayable("skipped", error.partition(REFUSED)[2].strip())
    if run.returncode not in (0, 1):
        raise Unplayable("different", f"could not be run: {error.strip() or f'exit status {run.returncode}'}")
    return out


def as_played(trace: list[Line]) -> Line:
    """A trace, events too, as harness.live.player gives what it played."""
    began = [line["t"] for line in trace if line.get("event") == "step_begin"]
    return {"lines": [line for line in trace if "event" not in line], "began": began, "done": began, "speed": 1, "late_ms": 0, "complaints": [],
            "died": [{"node": node} for node in sorted(conform.aborted(trace))]}


def play(program: str, run: Line, options: argparse.Namespace, searches: conform.Searches) -> Line:
    """Plays a run on real daemons in virtual time. Raises Unplayable."""
    real = "--real" if options.corosync == "corosync" else f"--real={Build(options.corosync).path}"
    with tempfile.TemporaryDirectory() as folder:
        path, which = run["path"], ["--only", expanded.title(run)]
        if "seed" in run:  # single packets between daemons would be lost by it, and by the simulator's none
            path, which = f"{folder}/run.yaml", []
            with open(path, "w", encoding="utf-8") as file:
                file.write(expanded.scenario(run))
        out = output_of([program, "run", "-q", real, "--trace-all", "--trace", "-", *which, path], options.limit, searches)
    played = as_played([{key: value for key, value in json.loads(line).items() if key not in LABELS} for line in out.splitlines()])
    if len(played["began"]) < len(run["steps"]):
        raise Unplayable("different", f"the run ended in step {len(played['began']) - 1} of {len(run['steps']) - 1}")
    return played


def expected_of_both(program: str, run: Line, options: argparse.Namespace, searches: conform.Searches) -> conform.Judgement:
    """Real quorum devices and their server ask each other at moments of their own: both kinds must come to what the scenario expects."""
    real = "--real" if options.corosync == "corosync" else f"--real={Build(options.corosync).path}"
    out = output_of([program, "run", "-q", real, "--json", "-", "--only", expanded.title(run), run["path"]], options.limit, searches)
    played, = json.loads(out.splitlines()[0])["runs"]
    return conform.Judgement("different", "\n".join(map(json.dumps, played["verdicts"]))) if played["failed"] else conform.Judgement("same", "")


def dies_in_a_call(run: Line) -> bool:
    """Is a client killed before its call is answered?"""
    steps = run["steps"]
    return any(step["verb"] == "kill" and not step["settle"] and before["verb"].startswith("qdevice_") and
               (step.get("node"), step.get("client")) == (before["node"], before["client"]) for before, step in zip(steps, steps[1:]))


def loses_by_chance(run: Line) -> bool:
    """Do paths lose some of their packets?"""
    return any(0 < part.get("loss_ppm", 0) < ALL_PPM for part in [run["network"], *run["steps"]])


def judged(program: str, run: Line, options: argparse.Namespace, searches: conform.Searches) -> tuple[conform.Judgement, float]:
    """What came of a run, and how many seconds it took."""
    nodes = len(run["cluster"]["nodes"])
    why = f"more than {NODES_MAX} real daemons take minutes in virtual time" if nodes > NODES_MAX else player.why_not_compared(run)
    if dies_in_a_call(run):
        why = "a client that dies before its call is answered: make conform-live compares that"
    elif loses_by_chance(run):
        why = "packets lost by chance: the simulator loses others"
    if why:
        return conform.Judgement("skipped", why), 0.0
    begin = time.monotonic()
    try:
        if "qnetd" in run["cluster"]:
            return expected_of_both(program, run, options, searches), time.monotonic() - begin
        played = play(program, run, options, searches)
    except Unplayable as unplayable:
        return unplayable.judgement, time.monotonic() - begin
    seconds = time.monotonic() - begin
    return conform.judge(program, run, played, options.seconds, searches), seconds


def play_all(runs: list[Line], program: str, options: argparse.Namespace) -> Iterator[Line]:
    """The result of each run as it comes."""
    searches, pool = conform.Searches(), ThreadPoolExecutor(options.jobs)
    try:
        tasks = {pool.submit(judged, program, run, options, searches): run for run in runs}
        for task in as_completed(tasks):
            run, (judgement, seconds) = tasks[task], task.result()
            yield {"path": run["path"], "title": expanded.title(run), "verdict": judgement.verdict, "why": judgement.why,
                   "losses": judgement.losses, "seconds": round(seconds, 3)}
    finally:
        searches.end()
        pool.shutdown(cancel_futures=True)


def main(arguments: list[str] | None = None) -> int:
    """Plays, compares and tells; the exit status."""
    options = options_of(sys.argv[1:] if arguments is None else arguments)
    build = Build(options.corosync)
    if not build.exists():
        print(f"{'skipped' if options.corosync == 'corosync' else 'conform'}: {options.corosync}: no such program", file=sys.stderr)
        return 0 if options.corosync == "corosync" else 2
    program = os.path.abspath(options.votesim) if options.votesim else os.path.join(ROOT, "votesim")
    if not options.votesim:
        make("all")
    try:
        runs = conform.chosen(expanded.read(program, options.scenarios), options)
    except ValueError as error:
        print(error, file=sys.stderr)
        return 2
    progress, came = telling.Progress(len(runs)), []
    for result in play_all(runs, program, options):
        came.append(result)
        conform.tell(result, progress, options.verbose)
    progress.clear()
    order = {(run["path"], expanded.title(run)): number for number, run in enumerate(runs)}
    came.sort(key=lambda result: order[result["path"], result["title"]])
    losses = [part for result in came for part in result["losses"]]
    return telling.tell_all(options, "conform", came, telling.versions(program, corosync=build.version()), moments.summary(losses))


if __name__ == "__main__":
    processes.end_in_order()
    sys.exit(main())
