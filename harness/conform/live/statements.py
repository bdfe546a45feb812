"""Checks each statement in the report of `votesim explore two-node-with-ffsplit.conf` against real daemons.

    python3 -m harness.conform.live.statements     # prints one line per statement

Each statement has a scenario that runs on real corosync, corosync-qdevice and corosync-qnetd. A statement that the current report does not
contain is an error, so the report cannot drift away from this list. Exit status 1 if the daemons contradict a statement.
"""

import argparse
import os
import re
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from typing import Any

from harness.conform import expanded, real_time, watchers
from harness.support import ROOT
from . import devices, player, processes
from .pool import Pool

CONF = os.path.join(ROOT, "harness", "conform", "live", "two-node-with-ffsplit.conf")
QUORATE = 2
SLACK_S = 0.7  # in the daemons' time: for starting processes and reading callbacks on a busy host
Step = dict[str, Any]


@dataclass
class Statement:
    """`text` is from the report, with NUMBER for each number. `steps` pairs each YAML step with the state expected after it: the ids of the quorate
    nodes and, optionally, a colon and the total votes. `timed` names the notification whose delay after the fault must match the report's seconds:
    "+2" is node 2 becoming quorate, "-1" node 1 becoming inquorate, and "+2-1" the time between them. `min_s` is the lower bound if the report gives
    only an upper one."""
    text: str
    steps: list[tuple[str, str]]
    timed: str = ""
    min_s: float = 0.0


START = ("start: all", "12:3")
SPLIT = "partition: [[1], [2]]"
ISOLATE_1 = "partition: [[1], [2, qnetd]]"
SERVER_GONE = ("kill: qnetd", "12:2")
STATEMENTS = [
    Statement("start with this file, and so does corosync-qdevice", [START]),
    Statement("The cluster stays quorate as long as one of its 2 nodes is up", [START, ("crash: 2", "1"), ("start: 2", "12"), ("crash: 1", "2")]),
    Statement("the cluster loses quorum if either node fails", [START, SERVER_GONE, ("crash: 1", "")]),
    Statement("nodes are stopped one after another any 1 of 2", [START, ("stop: 1", "2"), ("start: 1", "12"), ("stop: 2", "1")]),
    Statement("rolling restart, one node at a time stays quorate", [START, ("stop: 1", "2"), ("start: 1", "12"), ("stop: 2", "1"), ("start: 2", "12")]),
    Statement("needed for quorum after a power outage any 1 of the nodes", [START, ("crash: all", ""), ("start: 2", "2"), ("crash: 2", ""), ("start: 1", "1")]),
    Statement("1 | 1 partition of 1 with node 10.0.0.1", [START, (SPLIT, "1"), ("heal: all", "12")]),
    Statement("a node loses power the others after NUMBER to NUMBER s", [START, ("crash: 1", "2")], "+2"),
    Statement("the network splits 1 | 1 node 10.0.0.1 after NUMBER to NUMBER s", [START, (SPLIT, "1")], "+1"),
    Statement("a node loses all network links the others after NUMBER to NUMBER s", [START, (ISOLATE_1, "2")], "+2"),
    Statement("nodes boot while split 1 | 1 the partition that boots first", [(SPLIT, ""), ("start: 2", "2"), ("start: 1", "2")]),
    Statement("qnetd exits all; the vote is lost immediately", [START, ("kill: qnetd", "12:2"), ("{wait: 0s, after: 1s}", "12:2")]),
    Statement("qnetd stops responding all; the vote is lost after 8 to 16 s",
              [START, ("crash: qnetd", "12:3"), ("{wait: 0s, after: 7s}", "12:2"), ("{wait: 0s, after: 10s}", "12:2")]),
    Statement("While qnetd is down, each of the other failures makes all nodes inquorate", [START, SERVER_GONE, (SPLIT, ""), ("heal: all", "12")]),
    Statement("and qnetd at once still reports quorum for up to NUMBER s after the others have taken over",
              [START, (ISOLATE_1, "2")], "+2-1"),
    Statement("is back within seconds still blocks all nodes for up to NUMBER s, while qnetd waits for its old connection",
              [START, ("crash: 1", "2"), ("{start: 1, after: 3s}", "12:3")], "+2", 4.0),
    Statement("likewise clean stops) Quorum returns when any one of these nodes restarts", [START, ("stop: all", ""), ("start: 1", "1")]),
    Statement("needed for quorum after a power outage both nodes",
              [START, SERVER_GONE, ("crash: all", ""), ("start: 1", ""), ("start: 2", "12")]),
    Statement("a node crashes (likewise a clean stop) Quorum returns when the node restarts",
              [START, SERVER_GONE, ("stop: 2", ""), ("start: 2", "12")]),
]


def report_text(program: str) -> str:
    """The report, with whitespace collapsed."""
    return " ".join(subprocess.run([program, "explore", CONF], capture_output=True, text=True, check=True).stdout.split())


def seconds_of(statement: Statement, report: str) -> list[float] | None:
    """The report's numbers for the statement, or None if the report does not contain it."""
    found = re.search(re.escape(statement.text).replace("NUMBER", r"([\d.]+)"), report)
    return [float(number) for number in found.groups()] if found else None


def with_numbers(statement: Statement, seconds: list[float] | None) -> str:
    """The statement's text with the report's numbers."""
    numbers = iter(seconds or [])
    return re.sub("NUMBER", lambda found: f"{next(numbers, found.group()):g}" if seconds else found.group(), statement.text)


def scenario(statement: Statement) -> str:
    """The statement's scenario."""
    head = f"scenario: statement\ndescription: {statement.text[:20]}\ncluster: {{corosync_conf: {CONF}, qnetd: true}}\nsteps:\n"
    return head + "".join(f"  - {step}\n" for step, _ in statement.steps)


def scenario_steps(run: Step) -> list[int]:
    """The indexes of the run's steps that are not the watchers'."""
    return [index for index, step in enumerate(run["steps"]) if step.get("client") != watchers.WATCH]


def observed_states(run: Step, recorded: Step) -> list[str]:
    """The state after each step of the scenario, in the notation of Statement.steps."""
    indexes = scenario_steps(run)
    quorate, votes = [""] * len(indexes), [""] * len(indexes)
    for line in recorded["lines"]:
        if line.get("client") == watchers.WATCH and line.get("reply") == "getinfo" and line["error"] == 1:
            step = max(number for number, index in enumerate(indexes) if index < line["step"])
            quorate[step] += str(line["node"]) if line["flags"] & QUORATE else ""
            votes[step] = str(line["total_votes"])
    return [f"{who}:{count}" for who, count in zip(quorate, votes)]


def notified_after_s(run: Step, recorded: Step, node: int, quorate: bool, fault: int) -> float | None:
    """How long after the fault the node was notified of that quorum state, or None if it never was."""
    for line in recorded["lines"]:
        if line.get("callback") == "quorum" and line["client"] == watchers.WATCH and line["step"] >= fault and line["node"] == node \
                and bool(line["quorate"]) == quorate:
            return (line["t"] - recorded["began"][fault]) / 1e9
    return None


def compare(statement: Statement, seconds: list[float], run: Step, recorded: Step) -> tuple[str, str]:
    """Returns (the difference or "", the measured time)."""
    states = observed_states(run, recorded)
    for (step, expected), got in zip(statement.steps, states):
        if not got.startswith(expected) or (":" not in expected and got.split(":")[0] != expected):
            return f"after {step}: quorate {got}, not {expected or 'none'}", ""
    if not statement.timed:
        return "", ""
    fault = next(index for index in scenario_steps(run) if run["steps"][index]["verb"] in ("crash", "partition"))
    wanted = re.findall(r"([+-])(\d)", statement.timed)
    times = [time_s for sign, node in wanted if (time_s := notified_after_s(run, recorded, int(node), sign == "+", fault)) is not None]
    if len(times) < len(wanted):
        return "a node received no notification", ""
    wait = times[-1] - times[0] if len(times) > 1 else times[0]
    low, high = (seconds[0], seconds[-1]) if len(seconds) > 1 else (statement.min_s, seconds[0])
    measured = f"{wait:.1f} s"
    return ("" if low - SLACK_S <= wait <= high + SLACK_S else f"after {measured}"), measured


def expand(program: str, statement: Statement) -> Step:
    """The statement's run, with watchers."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml", encoding="utf-8") as file:
        file.write(scenario(statement))
        file.flush()
        return watchers.add_watchers(next(iter(expanded.read(program, [file.name]))))


def check(program: str, jobs: int) -> bool:
    """Checks and prints each statement, and returns whether all are confirmed. One that differs is run again, alone and at normal speed."""
    report = report_text(program)
    results: dict[int, tuple[str, str]] = {}
    runs = [expand(program, statement) for statement in STATEMENTS]
    for parallel, speed in ((jobs, real_time.speed_of(runs[0], 5 if os.path.exists(player.FAKETIME) else 1)), (1, 1.0)):
        pending = [number for number in range(len(STATEMENTS)) if results.get(number, ("not run", ""))[0]]
        with Pool(parallel, "harness.conform.live.player") as pool:
            for number, recorded in zip(pending, pool.run([{"scenario": runs[number], "speed": speed} for number in pending])):
                seconds = seconds_of(STATEMENTS[number], report)
                results[number] = ("not in the report", "") if seconds is None else ("the cluster could not be run", "") if recorded is None \
                    else compare(STATEMENTS[number], seconds, runs[number], recorded)
                print(f"{results[number][0] or 'confirmed'}: {with_numbers(STATEMENTS[number], seconds)} {results[number][1]}".rstrip(), flush=True)
    return not any(differs for differs, _ in results.values())


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("-j", "--jobs", type=int, default=2 * (os.cpu_count() or 1), help="clusters to run in parallel")
    options = parser.parse_args()
    why_not = processes.why_unavailable() or devices.why_unavailable()
    if why_not:
        print(f"cannot run: {why_not}", file=sys.stderr)
        return 2
    return 0 if check(os.environ.get("VOTESIM", os.path.join(ROOT, "votesim")), options.jobs) else 1


if __name__ == "__main__":
    sys.exit(main())
