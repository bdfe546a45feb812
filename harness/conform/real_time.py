"""Runs scenarios on real corosync daemons in real time, and compares what each client sees, and when, with the simulator.

usage: python3 -m harness.conform.real_time [SCENARIO…] [-k NAME] [-j CLUSTERS] [-v] [--corosync PATH] [--speed N] [--token MS]
                                  [--variants N] [--seconds N] [--json FILE] [--junit FILE] [--page FILE] [--votesim PATH] [--count N [--seed N]]

SCENARIO defaults to scenarios/. --count N draws so many from generator/client_calls.py instead, and saves them in build/conform/drawn/.
Each run gets one of these verdicts:

same       the simulator's default run reproduces every callback, reply and refusal of the daemons
explained  another interleaving reproduces them: one that `votesim explain` finds from the recorded step times, or one in which
           partitions merge sooner than totem's merge timeout; the cause is printed (harness/conform/causes.py)
settled    no such run was found within --seconds, but all clients agree whenever the cluster has settled:
           only intermediate rings differ (large clusters that merge)
different  none of these, or the callbacks are the same but their timing is not (harness/conform/timing.py)
skipped    real daemons cannot run it; the reason is printed

A settled or different run is repeated at normal clock speed, with half as many clusters in parallel. The second verdict
counts, and both are printed.

libfaketime runs the daemons' clocks up to --speed (5) times faster, as long as the token timeout stays at least 600 ms of
wall-clock time. Without libfaketime, or with --speed 1, scenarios with default totem timeouts and no explicit times are run
and simulated with a token timeout of --token (600) milliseconds; 0 keeps the default.
--variants N runs only the first N variants of each matrix. --page FILE writes the results between the markers in a Markdown file.
--corosync PATH selects another build of the daemon; its libraries and tools must be next to it, as in an unpacked package.
The evidence for each difference is saved in build/conform/. Needs root and corosync.
The runs of live_differences.txt and knet_differences.txt are reported as different, but do not change the exit status.
Exit status: 0; 1 if a run is different; 2 if a scenario cannot be read or no run was compared.
"""

import argparse
import collections
import json
import os
import re
import signal
import subprocess
import sys
import threading
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from typing import NamedTuple

from . import causes, expanded, known_differences, results as telling, timing, watchers
from harness.conform.generator import client_calls
from harness.conform.truth import to_scenario as truth
from harness.conform.live import cleanup, player, processes
from harness.conform.live.cluster import Build
from harness.conform.live.pool import SIGNAL_CHECK_S, Pool
from harness.support import BUILD, ROOT, make

FOLDER = os.path.join(BUILD, "conform")
DEFAULT_TOKEN_MS = 3000
TOKEN_WALL_MS = 600
MANY_NODES = 9      # so many daemons get the machine for themselves
MERGES_MS = [5, 50, 100, 150, 300]
# How long an idle ring's token rests between two rounds (corosync.conf(5), hold); up to a fifth of its timeout was seen.
EARLIER_MS = [2, 5, 10, 15, 20, 30, 50, 80, 120, 200, 300, 400, 500, 600, 700]
NICE = -10          # of players and clients; daemons are real-time processes


def common_options(description: str, jobs: int) -> argparse.ArgumentParser:
    """What every comparison of the library with real daemons takes; `jobs`: clusters at a time, unless told."""
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("scenarios", nargs="*", default=["scenarios"])
    parser.add_argument("-k", "--only", default="", help="run only the scenarios whose name contains this")
    parser.add_argument("-j", "--jobs", type=int, default=jobs, help="clusters to run in parallel")
    parser.add_argument("--corosync", default="corosync", help="another build of the daemon")
    parser.add_argument("--variants", type=int, default=0)
    parser.add_argument("--seconds", type=float, default=30, help="time limit for each search for an interleaving")
    parser.add_argument("-v", "--verbose", action="store_true", help="also list the runs that are the same")
    parser.add_argument("--json")
    parser.add_argument("--junit")
    parser.add_argument("--page", help="write the results between the markers in this Markdown file")
    parser.add_argument("--votesim", default=os.environ.get("VOTESIM"), help="another build of the simulator")
    return parser


def options_of(arguments: list[str]) -> argparse.Namespace:
    """The command line's."""
    parser = common_options(__doc__, 2 * (os.cpu_count() or 1))
    parser.add_argument("--speed", type=float, default=5 if os.path.exists(player.FAKETIME) else 1)
    parser.add_argument("--token", type=int, default=600)
    parser.add_argument("--count", type=int, default=0, help="draw so many random scenarios")
    parser.add_argument("--seed", type=int, help="of those (default: 1)")
    options = parser.parse_args(arguments)
    if options.count < 0 or (options.seed is not None and not options.count):
        parser.error("random scenarios need a --count of at least 1")
    if options.count and options.scenarios != parser.get_default("scenarios"):
        parser.error("--count draws the scenarios, so name none")
    return options


def write_drawn(seed: int, count: int, directory: str | os.PathLike[str]) -> list[str]:
    """Writes random scenarios, and returns their paths."""
    os.makedirs(directory, exist_ok=True)
    paths = []
    for number in range(count):
        scenario = client_calls.draw_scenario(seed, number)
        paths.append(os.path.join(directory, f"{scenario['scenario']}.yaml"))
        with open(paths[-1], "w", encoding="utf-8") as file:
            json.dump(scenario, file, indent=1)
    return paths


def chosen(runs: list[dict], options) -> list[dict]:
    """The runs to play, with the times to play them with."""
    count, kept = collections.Counter(), []
    for run in runs:
        key = run["path"], run["scenario"]
        count[key] += 1
        if options.only not in f"{run['path']} {expanded.title(run)}" or 0 < options.variants < count[key]:
            continue
        if options.token and options.speed == 1 and run["totem"]["token_ms"] == DEFAULT_TOKEN_MS and not expanded.timed(run):
            run["totem"]["token_ms"] = options.token
        kept.append(watchers.add_watchers(run))
    return kept


# ---- comparing ---------------------------------------------------------------------

def comparable(run: dict, lines: list[dict]) -> list[dict]:
    """What is compared: clients by node and name; of dispatching only what a client does that was told to. A client that
    dispatches by itself says that its daemon is gone at a time of its own. Of rings that are formed again and again, with a
    direction cut, the first."""
    manual = {(client["node"], client["client"]) for client in run["clients"] if client["dispatch"] == "manual"}
    kept = []
    for line in lines:
        if "event" in line or line.get("client") == watchers.DEVICE or (line.get("reply") == "dispatch" and (line["node"], line["client"]) not in manual):
            continue
        line = {key: value for key, value in line.items() if key != "t"}
        if "client" in line:
            line["client"] = f"{line['client']}@{line['node']}"
        kept.append(line)
    return without_again(kept) if any(map(player.cuts_of, run["steps"])) else kept


def without_again(lines: list[dict]) -> list[dict]:
    """The lines without each nodelist and the quorum notification behind it that say what the two before them said, but for the ring."""
    told, began, dropped = {}, {}, set()
    for number, line in enumerate(lines):
        client, said = line.get("client"), {key: value for key, value in line.items() if key not in ("ring", "step")}
        if line.get("callback") == "nodelist":
            began[client] = number, said
            continue
        first, nodelist = began.pop(client, (None, None))
        pair = (nodelist, said) if line.get("callback") == "quorum" and nodelist else None
        if pair and pair == told.get(client):
            dropped |= {first, number}
        told[client] = pair
    return [line for number, line in enumerate(lines) if number not in dropped]


def differences(run: dict, played: list[dict], simulated: list[dict]) -> list[str]:
    """Where the two differ, at most one text for each client and node; empty when they do not."""
    played, simulated = comparable(run, played), comparable(run, simulated)
    texts = truth.differences(truth.Conversion("", ""), played, simulated)
    refused = [{line["node"]: " ".join(line["refused"].split()) for line in lines if "refused" in line} for lines in (played, simulated)]
    for node in sorted(refused[0].keys() & refused[1].keys()):
        if refused[0][node] != refused[1][node]:
            texts.append(f"node {node} is refused\n  recorded: {refused[0][node]}\n  traced:   {refused[1][node]}")
    return texts


def speed_of(run: dict, fastest: float) -> float:
    """How much faster than the wall its clocks may run without the machine's own delays looking like lost tokens."""
    token_ms = min(timers["token_ms"] for timers in [run["totem"], *(step["totem"] for step in run["steps"] if "totem" in step)])
    return min(fastest, max(1.0, token_ms / TOKEN_WALL_MS))


def rests(run: dict, lines: list[dict]) -> dict:
    """What each client knew at the end of each step in which it was told something, and all that it was answered."""
    known = {}
    for line in comparable(run, lines):
        kind = line.get("callback", "reply")
        key = line.get("client", line["node"]), kind, "" if kind == "reply" else line["step"]
        said = {key: value for key, value in line.items() if key not in ("ring", "step")}
        known[key] = [*known.get(key, []), said] if kind == "reply" else said
    return known


def aborted(trace: list[dict]) -> set[int]:
    """Nodes whose daemon the simulator has end by itself."""
    down_abort = 3
    return {line["node"] for line in trace if line.get("event") == "node_down" and line["value"] == down_abort}


class Searches:
    """The searches for interleavings that are under way, and other runs of votesim that are to end with them."""

    def __init__(self):
        self.running = set()
        self.over = threading.Event()

    def explain(self, program: str, path: str, recording: str, seconds: float) -> str | None:
        """What `votesim explain` finds; None when nothing in that time. Raises ValueError when it cannot read them."""
        if self.over.is_set():
            return None
        # Players and clients go first.
        search = processes.spawn(["nice", "-n", "19", program, "explain", path, "--recording", recording], cwd=ROOT,
                                 stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        self.running.add(search)
        try:
            out, error = search.communicate(timeout=seconds)
        except subprocess.TimeoutExpired:
            return None
        finally:
            self.running.discard(search)
            processes.kill(search)
        if search.returncode not in (0, 1, -signal.SIGTERM):
            raise ValueError(error.strip())
        return out.strip() if out.startswith("explained: ") else None  # the scenario may still fail in that order

    def end(self) -> None:
        """End those under way; no more are begun."""
        self.over.set()
        for search in list(self.running):
            search.terminate()


def candidates(run: dict, played: dict) -> dict[str, tuple[str, str]]:
    """Scenarios that may give what was played: by kind, (the scenario, what is special about it)."""
    acted = [began if step["verb"] == "wait" else done for step, began, done in zip(run["steps"], played["began"], played["done"])]
    found = {"plain": (expanded.scenario(run), ""), "timed": (expanded.scenario(run, played["began"]), "")}
    if acted != played["began"]:
        found["acted"] = expanded.scenario(run, acted), ""
    if expanded.timed(run):
        found.update(other_timers(run, played["began"]))
    return found


def other_timers(run: dict, began: list[int]) -> dict[str, tuple[str, str]]:
    """Candidates in which totem's timers run out sooner or later than in the simulator."""
    found, totem = {}, run["totem"]
    token_ms = round(timing.token_ms(run))
    for earlier_ms in EARLIER_MS:
        if earlier_ms <= timing.TOKEN_HOLD * token_ms and earlier_ms < totem["token_ms"]:
            timers = {**totem, "token_ms": totem["token_ms"] - earlier_ms, "consensus_ms": totem["consensus_ms"] or token_ms * 6 // 5}
            found[f"token{earlier_ms}"] = (expanded.scenario({**run, "totem": timers}, began),
                                           f"the token's timer had run for {earlier_ms} ms of {token_ms} ms when it was lost")
    if any(step["verb"] == "heal" for step in run["steps"]):
        # The sides can also meet at the very moment of the next step, which then interrupts their sync.
        gaps_ms = [round((end - begin) / 10**6) for step, begin, end in zip(run["steps"], began, began[1:]) if step["verb"] == "heal"]
        step_times = dict.fromkeys(MERGES_MS, began)
        for gap_ms in gaps_ms:
            if 0 < gap_ms < max(MERGES_MS):
                step_times.setdefault(gap_ms, None)
        for merge_ms, times in step_times.items():
            note = f"sides that can hear each other find out after {merge_ms} ms, totem's merge timeout is {totem['merge_ms']} ms"
            found[f"merge{merge_ms}"] = (expanded.scenario({**run, "totem": {**totem, "merge_ms": merge_ms}}, times), note)
    return found


class Judgement(NamedTuple):
    """What came of one play."""
    verdict: str                # one of results.ORDER
    why: str
    losses: list[float] = []    # timing.losses
    difference: str = ""        # its kind, if known_differences.py can excuse it


def judge(program: str, run: dict, played: dict, directory: str | os.PathLike[str], seconds: float, searches: Searches | None = None) -> Judgement:
    """Compares one play with the simulator. Evidence of what is different stays in `directory`."""
    searches = searches or Searches()
    os.makedirs(directory, exist_ok=True)
    name = os.path.join(directory, re.sub(r"[^A-Za-z0-9=.,-]+", "_", f"{os.path.basename(run['path'])} {expanded.title(run)}")[:180])
    scenarios = candidates(run, played)
    for kind, (text, _) in scenarios.items():
        with open(f"{name}.{kind}.yaml", "w", encoding="utf-8") as file:
            file.write(text)
    with open(name + ".played", "w", encoding="utf-8") as file:
        file.writelines(json.dumps(line, separators=(",", ":")) + "\n" for line in played["lines"])
    verdict, why, losses, difference = compared(program, run, played, {kind: (f"{name}.{kind}.yaml", note) for kind, (_, note) in scenarios.items()},
                            lambda path, seconds: searches.explain(program, path, name + ".played", seconds), seconds)
    if played["complaints"]:
        why = f"{why}\n{json.dumps(played['complaints'])}".strip()
    if verdict not in ("different", "settled"):
        for kind in scenarios:
            os.unlink(f"{name}.{kind}.yaml")
        os.unlink(name + ".played")
    return Judgement(verdict, why, losses, difference)


def compared(program: str, run: dict, played: dict, scenarios: dict[str, tuple[str, str]], explain, seconds: float) -> Judgement:
    """The same; `scenarios`: by kind, (its file, what is special about it). `explain`: a file and seconds to what was found, or None."""
    traces: dict[str, list[dict]] = {}
    texts: dict[str, list[str]] = {}

    def play(kinds: list[str]) -> None:
        for kind in kinds:
            try:
                traces[kind] = expanded.trace(program, scenarios[kind][0])
            except ValueError:
                if kind == "plain":
                    raise  # The others may ask for moments that are over when the steps before are.
                continue
            texts[kind] = differences(run, played["lines"], traces[kind])

    as_timed = [kind for kind, (_, note) in scenarios.items() if not note]
    play(as_timed)
    why = "\n".join(texts["plain"])
    if {event["node"] for event in played["died"]} != aborted(traces["plain"]):
        return Judgement("different", f"daemons exited unexpectedly: {played['died']}\n{why}")

    def found_by(kind: str, explanation: str) -> Judgement:
        near = [traces[kind], *(traces[other] for other in as_timed if other in traces)]
        return in_time(run, played, near, "explained" if explanation else "same", explanation)

    late = None
    for kind, (_, note) in scenarios.items():
        if kind not in as_timed:
            play([kind])
        if texts.get(kind) == []:
            judgement = found_by(kind, f"explained:\n  {note}" if note else "")
            if judgement.verdict != "different":
                return judgement
            late = late or judgement
    if late:
        return late
    if not refusals(why):
        for kind in traces:
            path, note = scenarios[kind]
            found = None if kind.startswith("token") else explain(path, seconds / 4 if note else seconds)
            if found:
                return found_by(kind, f"{found}\n  {note}".strip())
    if any(rests(run, trace) == rests(run, played["lines"]) for trace in traces.values()):
        return Judgement("settled", why)
    return Judgement("different", why, difference=known_differences.OUTCOME)


def in_time(run: dict, played: dict, traces: list[list[dict]], verdict: str, why: str) -> Judgement:
    """The verdict on what was told, unless it was told at other moments than in all `traces`, or no cause is known of what an explanation says."""
    strange = causes.unknown(why)
    if strange:
        return Judgement("different", "no cause is known:\n" + "\n".join(strange), difference=known_differences.OUTCOME)
    found = timing.compare(run, played, traces, why)
    late = timing.differences(found)
    return Judgement("different", f"the timing differs:\n{late}", timing.losses(found), known_differences.TIMING) if late else \
        Judgement(verdict, f"{why}\n{causes.reasons(why)}".strip(), timing.losses(found))


def refusals(text: str) -> bool:
    """Does a difference concern what explain does not look at: refusals, and what dispatch and initialize answer?"""
    return bool(re.search(r"^(node \d+(, refused| is refused))|\"reply\": \"(dispatch|initialize)\"", text, re.MULTILINE))


# ---- playing ---------------------------------------------------------------------

def play_some(tasks: list[tuple[dict, dict]], program: str, options, speed: float, jobs: int):
    """Plays each (run, result) and yields (result, its judgement, what was played or None) as they are judged."""
    judges, searches, build = ThreadPoolExecutor(os.cpu_count() or 1), Searches(), Build(options.corosync)
    waiting: dict[Future, tuple] = {}

    def judged(futures):
        for future in futures:
            result, played = waiting.pop(future)
            yield result, future.result(), played
    with Pool(jobs, "harness.conform.live.player") as pool:
        try:
            work = [{"scenario": run, "build": build.path, "speed": speed_of(run, speed)} for run, _ in tasks]
            for number, played in pool.as_ended(work):
                run, result = tasks[number]
                if played is None:
                    yield result, Judgement("different", "the cluster could not be run"), None
                else:
                    waiting[judges.submit(judge, program, run, played, FOLDER, options.seconds, searches)] = (result, played)
                yield from judged([future for future in waiting if future.done()])
            while waiting:
                processes.check_ended()
                yield from judged(wait(waiting, SIGNAL_CHECK_S, FIRST_COMPLETED).done)
        finally:
            searches.end()
            judges.shutdown(cancel_futures=True)


def tell(result: dict, progress: telling.Progress, verbose: bool) -> None:
    """Say what came of one run."""
    progress.clear()
    if result["verdict"] != "same" or "first" in result or verbose:
        first = [f"first {result['first']['verdict']}, host delayed by up to {result['first']['late_ms']} ms"] if "first" in result else []
        print(f"{result['verdict']:10} {result['path']}: {result['title']}", *first, *result["why"].splitlines(), sep="\n    ", flush=True)
    progress.step(result["title"])


def play_all(runs: list[dict], program: str, options) -> list[dict]:
    """The result of each run, said as it comes."""
    found, tasks = [], []
    for run in runs:
        why = player.why_not(run)
        result = {"path": run["path"], "title": expanded.title(run), "verdict": "skipped", "why": why or "", "seconds": 0.0,
                  "token_ms": run["totem"]["token_ms"], "transport": run["totem"]["transport"]}
        found.append(result)
        if not why:
            tasks.append((run, result))
    progress = telling.Progress(len(tasks))
    big = [task for task in tasks if len(task[0]["cluster"]["nodes"]) >= MANY_NODES]
    small = [task for task in tasks if task not in big]
    again: list[tuple[dict, dict]] = []
    alone: list[tuple[dict, dict]] = []  # daemons at times need a round more to find each other, and among others more often
    for some, speed, jobs, next_time in ((small, options.speed, options.jobs, again), (big, options.speed, 1, again),
                                         (again, 1, max(1, options.jobs // 2), alone), (alone, 1, 1, None)):
        for result, (verdict, why, losses, difference), played in play_some(some, program, options, speed, jobs):
            if next_time is not None and verdict in ("different", "settled"):
                result.setdefault("first", {"verdict": verdict, "why": why, "late_ms": played["late_ms"] if played else 0})
                next_time.append(next(task for task in some if task[1] is result))
                continue
            result.update(verdict=verdict, why=why, losses=losses, difference=difference, late_ms=played["late_ms"] if played else 0,
                          seconds=played["began"][-1] / 1e9 if played and played["began"] else 0.0)
            tell(result, progress, options.verbose)
    progress.clear()
    return found


def prepare(options) -> str:
    """The simulator to compare with; what is in the way of a run is put away."""
    program = os.path.abspath(options.votesim) if options.votesim else os.path.join(ROOT, "votesim")
    if not options.votesim:
        make("all")
    cleanup.clean()
    try:
        os.setpriority(os.PRIO_PROCESS, 0, NICE)
    except PermissionError:
        pass  # A container may not: then lateness is told all the same.
    return program


def main(arguments: list[str] | None = None) -> int:
    options = options_of(sys.argv[1:] if arguments is None else arguments)
    reason = processes.why_unavailable()
    if reason:
        print(f"cannot run: {reason}", file=sys.stderr)
        return 2
    build = Build(options.corosync)
    if not build.exists():
        print(f"conform: {options.corosync}: no such program", file=sys.stderr)
        return 2
    program = prepare(options)
    if options.count:
        options.scenarios = write_drawn(1 if options.seed is None else options.seed, options.count, os.path.join(FOLDER, "drawn"))
    try:
        runs = chosen(expanded.read(program, options.scenarios), options)
    except ValueError as error:
        print(error, file=sys.stderr)
        return 2
    found = telling.versions(program, corosync=build.version())
    came = play_all(runs, program, options)
    note = timing.summary([part for result in came for part in result.get("losses", [])])
    return telling.tell_all(options, "conform", came, found, note, known_differences.LIVE)


if __name__ == "__main__":
    processes.end_in_order()
    sys.exit(main())
