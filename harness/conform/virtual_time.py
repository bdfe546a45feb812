"""Runs scenarios on the installed corosync in virtual time (`votesim run --real`), and compares them with the simulator.

usage: python3 -m harness.conform.virtual_time [SCENARIO…] [-k NAME] [-j CLUSTERS] [-v] [--corosync PATH] [--variants N] [--seconds N]
                                          [--limit N] [--udpu] [--json FILE] [--junit FILE] [--page FILE] [--votesim PATH]

SCENARIO defaults to scenarios/. The verdicts are those of harness/conform/real_time.py: same, explained, settled, different, skipped.
Needs corosync, but not root. A run that exceeds --limit (120) seconds of wall-clock time is stopped and counts as different.
In a scenario with a quorum server, real and simulated devices must both meet the scenario's expectations.
--udpu takes only the scenarios that name no transport and have no quorum server, and runs them with udpu on both backends.
With knet, the runs of knet_differences.txt are reported as different, but do not change the exit status.
--variants N runs only the first N variants of each matrix. --page FILE writes the results between the markers in a Markdown file.
--corosync PATH selects another build of the daemon. The evidence for each difference is saved in build/conform/.
Exit status: 0; 1 if a run is different; 2 if a scenario cannot be read or no run was compared.
"""

import argparse
import dataclasses
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path
from typing import Any

from . import expanded, known_differences, real_time, results, timing
from harness.conform.driver import Comparison, Context, Limit
from harness.conform.live import player, processes
from harness.conform.live.cluster import Build
from harness.support import ROOT, make

Line = dict[str, Any]
UNSUPPORTED = "not with --real: "
LABELS = ("scenario", "variant")
JOBS = 2
NODES_MAX = 16
ALL_PPM = 1000000
STOP_TIMEOUT_S = 10  # how long an aborted run may take to stop its nodes


class CannotRun(Exception):
    """A run could not be completed; holds the resulting verdict and the reason."""

    def __init__(self, verdict: str, why: str):
        super().__init__(why)
        self.judgement = real_time.Judgement(verdict, why)


def parse_options(arguments: list[str]) -> argparse.Namespace:
    """Parses the command line."""
    parser = real_time.common_options(__doc__ or "", JOBS)
    parser.add_argument("--limit", type=float, default=120, help="wall-clock time limit for each run, in seconds")
    parser.add_argument("--udpu", action="store_true")
    parser.set_defaults(seconds=5, token=0, speed=1)  # keep the scenario's timeouts
    return parser.parse_args(arguments)


def output_of(command: list[str], limit_s: float, searches: real_time.Searches) -> str:
    """The standard output of a votesim command. Raises CannotRun if it rejects the scenario, fails or times out."""
    if searches.over.is_set():
        raise CannotRun("skipped", "cancelled before it started")
    run = processes.spawn(command, cwd=ROOT, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    searches.running.add(run)
    try:
        out, error = run.communicate(timeout=limit_s)
    except subprocess.TimeoutExpired as timeout:
        run.terminate()
        try:
            run.communicate(timeout=STOP_TIMEOUT_S)
        except subprocess.TimeoutExpired:
            pass
        raise CannotRun("different", f"timed out after {limit_s:g} s") from timeout
    finally:
        searches.running.discard(run)
        processes.kill(run)
    if UNSUPPORTED in error:
        raise CannotRun("skipped", error.partition(UNSUPPORTED)[2].strip())
    if run.returncode not in (0, 1):
        raise CannotRun("different", f"could not be run: {error.strip() or f'exit status {run.returncode}'}")
    return out


def as_recording(trace: list[Line]) -> Line:
    """Converts a trace with events to the form that harness.conform.live.player returns."""
    began = [line["t"] for line in trace if line.get("event") == "step_begin"]
    # An outdated daemon exits in its first sync. --real traces that as a refusal, if no client has connected before.
    lines = [line for line in trace if "event" not in line and not line.get("refused", "").startswith("Received config version (")]
    return {"lines": lines, "began": began, "done": began, "speed": 1, "late_ms": 0, "complaints": [],
            "died": [{"node": node} for node in sorted(real_time.aborted(trace))]}


def run_real(program: str, run: Line, options: argparse.Namespace, searches: real_time.Searches) -> Line:
    """Runs a scenario on real daemons in virtual time. Raises CannotRun."""
    real = "--real" if options.corosync == "corosync" else f"--real={Build(options.corosync).path}"
    with tempfile.TemporaryDirectory() as directory:
        path, which = run["path"], ["--only", expanded.title(run)]
        if "is_switched" in run or "seed" in run:  # with the seed, real daemons would lose single packets, unlike simulated ones
            path, which = f"{directory}/run.yaml", []
            with open(path, "w", encoding="utf-8") as file:
                file.write(expanded.scenario(run))
        out = output_of([program, "run", "-q", real, "--trace-all", "--trace", "-", *which, path], options.limit, searches)
    recorded = as_recording([{key: value for key, value in json.loads(line).items() if key not in LABELS} for line in out.splitlines()])
    if len(recorded["began"]) < len(run["steps"]):
        raise CannotRun("different", f"the run ended in step {len(recorded['began']) - 1} of {len(run['steps']) - 1}")
    return recorded


def check_expectations(program: str, run: Line, options: argparse.Namespace, searches: real_time.Searches) -> real_time.Judgement:
    """Real quorum devices and qnetd have their own timing, so only the scenario's expectations are checked."""
    real = "--real" if options.corosync == "corosync" else f"--real={Build(options.corosync).path}"
    out = output_of([program, "run", "-q", real, "--json", "-", "--only", expanded.title(run), run["path"]], options.limit, searches)
    recorded, = json.loads(out.splitlines()[0])["runs"]
    return real_time.Judgement("different", "\n".join(map(json.dumps, recorded["verdicts"]))) if recorded["failed"] else real_time.Judgement("same", "")


def kills_client_in_call(run: Line) -> bool:
    """Whether a client is killed before its call returns."""
    steps = run["steps"]
    return any(step["verb"] == "kill" and not step["settle"] and before["verb"].startswith("qdevice_") and
               (step.get("node"), step.get("client")) == (before["node"], before["client"]) for before, step in zip(steps, steps[1:]))


def has_random_loss(run: Line) -> bool:
    """Whether a link loses some, but not all, of its packets."""
    return any(0 < part.get("loss_ppm", 0) < ALL_PPM for part in [run["network"], *run["steps"]])


def compare_run(program: str, run: Line, options: argparse.Namespace, searches: real_time.Searches) -> tuple[real_time.Judgement, float]:
    """The verdict on a run, and its duration in seconds."""
    nodes = len(run["cluster"]["nodes"])
    why = f"more than {NODES_MAX} real daemons take minutes in virtual time" if nodes > NODES_MAX else player.why_not_compared(run)
    if kills_client_in_call(run):
        why = "a client that dies before its call is answered: make conform-live compares that"
    elif has_random_loss(run):
        why = "packets lost by chance: the simulator loses others"
    if why:
        return real_time.Judgement("skipped", why), 0.0
    begin = time.monotonic()
    try:
        if "qnetd" in run["cluster"]:
            return check_expectations(program, run, options, searches), time.monotonic() - begin
        recorded = run_real(program, run, options, searches)
    except CannotRun as error:
        return error.judgement, time.monotonic() - begin
    seconds = time.monotonic() - begin
    return real_time.judge(program, run, recorded, real_time.FOLDER, options.seconds, searches), seconds


def names_transport(run: Line) -> bool:
    """Whether its scenario asks for one. `check --json` gives the transport in force, also if that is the default."""
    documents = re.sub("#.*", "", Path(ROOT, run["path"]).read_text(encoding="utf-8")).split("\n---")
    name = rf"scenario\W+{re.escape(run['scenario'])}(?![\w.-])"
    return any(re.search(name, document) and re.search(r"transport\W?:", document) for document in documents)


def with_udpu(runs: list[Line]) -> list[Line]:
    """With a quorum server only the scenario's expectations are checked, and those are for its own transport."""
    def switched(part: Line) -> Line:
        return {**part, "totem": {**part["totem"], "transport": "udpu"}} if "totem" in part else part

    return [{**switched(run), "is_switched": True, "steps": list(map(switched, run["steps"]))} for run in runs
            if run["totem"]["transport"] == "knet" and not names_transport(run) and "qnetd" not in run["cluster"]]


def result_of(program: str, run: Line, options: argparse.Namespace, searches: real_time.Searches) -> Line:
    """In the form that results.py describes."""
    judgement, seconds = compare_run(program, run, options, searches)
    return {"path": run["path"], "title": expanded.title(run), "verdict": judgement.verdict, "why": judgement.why,
            "difference": judgement.difference, "transport": run["totem"]["transport"], "losses": judgement.losses, "seconds": round(seconds, 3)}


def compare_all(runs: list[Line], program: str, options: argparse.Namespace) -> Iterator[Line]:
    """Yields each run's result as it finishes."""
    searches, pool = real_time.Searches(), ThreadPoolExecutor(options.jobs)
    try:
        yield from (task.result() for task in as_completed([pool.submit(result_of, program, run, options, searches) for run in runs]))
    finally:
        searches.end()
        pool.shutdown(cancel_futures=True)


def draw(_seed: int, program: str) -> list[Line]:
    return real_time.chosen(expanded.read(program, ["scenarios"]), parse_options([]))


def check(run: Line, context: Context) -> Line:
    options = parse_options(["--corosync", context.real[-1].partition("=")[2] or "corosync"])
    result = result_of(context.votesim, run, options, real_time.Searches())
    context.note(result["verdict"], result["why"].replace("\n", "\n    "), is_minor=result["verdict"] not in ("different", "settled"))
    return result


def limits(found: list[Line]) -> list[Limit]:
    return [Limit("runs with a new difference", len(known_differences.unexcused(found, None)), sum(result["verdict"] != "skipped" for result in found))]


LIBRARY = Comparison(check, results.totals, limits, draw, name_of=lambda run: f"{run['path']}: {expanded.title(run)}", page="accuracy.md")
LIBRARY_WITH_UDPU = dataclasses.replace(LIBRARY, draw=lambda seed, program: with_udpu(draw(seed, program)))


def main(arguments: list[str] | None = None) -> int:
    """Runs, compares and reports. Returns the exit status."""
    options = parse_options(sys.argv[1:] if arguments is None else arguments)
    build = Build(options.corosync)
    if not build.exists():
        print(f"conform: {options.corosync}: no such program", file=sys.stderr)
        return 2
    program = os.path.abspath(options.votesim) if options.votesim else os.path.join(ROOT, "votesim")
    if not options.votesim:
        make("all")
    try:
        runs = real_time.chosen(expanded.read(program, options.scenarios), options)
    except ValueError as error:
        print(error, file=sys.stderr)
        return 2
    if options.udpu:
        runs = with_udpu(runs)
    progress, finished = results.Progress(len(runs)), []
    for result in compare_all(runs, program, options):
        finished.append(result)
        real_time.tell(result, progress, options.verbose)
    progress.clear()
    order = {(run["path"], expanded.title(run)): number for number, run in enumerate(runs)}
    finished.sort(key=lambda result: order[result["path"], result["title"]])
    losses = [part for result in finished for part in result["losses"]]
    return results.tell_all(options, "conform", finished, results.versions(program, corosync=build.version()), timing.summary(losses))


if __name__ == "__main__":
    processes.end_in_order()
    sys.exit(main())
