"""What `votesim explore two-node-with-ffsplit.conf` says on its page, each statement held against real daemons.

    python3 -m harness.live.statements                                           # a line for each
    python3 -m harness.live.statements --page reports/results/conformance.md        # and into its table there

For each there is a story that real corosync, corosync-qdevice and corosync-qnetd play. The words are looked for on the page as
it is now: one that it has no more is told as an error, so that the page cannot change behind this list. Exit status 1 when
daemons do something else.
"""

import argparse
import os
import re
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from typing import Any

from harness.conform import real_time as conform, expanded, watchers
from ..support import ROOT
from . import devices, player, processes
from .pool import Pool

CONF = os.path.join(ROOT, "harness", "live", "two-node-with-ffsplit.conf")
BEGIN, END = "<!-- statements: begin -->", "<!-- statements: end -->"
QUORATE = 2
SPARE_S = 0.7  # of the daemons' time: processes are started, and callbacks read, on a machine that has other work
Step = dict[str, Any]


@dataclass
class Statement:
    """`says`: words of the page, with NUMBER where it has one. `steps`: YAML, and what nodes say before the next: those that are
    quorate ("": nobody), and after a colon how many votes there are. `told`: whose answer to the last step comes after the page's
    seconds, "" when it has none: +2 is told that it is quorate, -1 that it is not, and of both the time between. `least_s`: sooner
    than that it was not as the page says."""
    says: str
    steps: list[tuple[str, str]]
    told: str = ""
    least_s: float = 0.0


START = ("start: all", "12:3")
APART = "partition: [[1], [2]]"
ALONE = "partition: [[1], [2, qnetd]]"
SERVER_GONE = ("kill: qnetd", "12:2")
STATEMENTS = [
    Statement("start with this file, and so does corosync-qdevice", [START]),
    Statement("The cluster stays quorate as long as one of its 2 nodes is up", [START, ("crash: 2", "1"), ("start: 2", "12"), ("crash: 1", "2")]),
    Statement("the cluster can lose quorum if one node fails (for example, node 10.0.0.1)", [START, SERVER_GONE, ("crash: 1", "")]),
    Statement("nodes are stopped one after another any 1 of 2", [START, ("stop: 1", "2"), ("start: 1", "12"), ("stop: 2", "1")]),
    Statement("rolling restart, one node at a time stays quorate", [START, ("stop: 1", "2"), ("start: 1", "12"), ("stop: 2", "1"), ("start: 2", "12")]),
    Statement("needed for quorum after a power outage any 1 of the nodes", [START, ("crash: all", ""), ("start: 2", "2"), ("crash: 2", ""), ("start: 1", "1")]),
    Statement("1 | 1 partition of 1 with node 10.0.0.1", [START, (APART, "1"), ("heal: all", "12")]),
    Statement("a node loses power the others after NUMBER to NUMBER s", [START, ("crash: 1", "2")], "+2"),
    Statement("the network splits 1 | 1 node 10.0.0.1 after NUMBER to NUMBER s", [START, (APART, "1")], "+1"),
    Statement("a node loses all network links the others after NUMBER to NUMBER s", [START, (ALONE, "2")], "+2"),
    Statement("nodes boot while split 1 | 1 the partition that boots first", [(APART, ""), ("start: 2", "2"), ("start: 1", "2")]),
    Statement("qnetd exits all; the vote is lost immediately", [START, ("kill: qnetd", "12:2"), ("{wait: 0s, after: 1s}", "12:2")]),
    Statement("qnetd stops responding all; the vote is lost after 8 to 16 s",
              [START, ("crash: qnetd", "12:3"), ("{wait: 0s, after: 7s}", "12:2"), ("{wait: 0s, after: 10s}", "12:2")]),
    Statement("While qnetd is down, each of the other failures makes all nodes inquorate", [START, SERVER_GONE, (APART, ""), ("heal: all", "12")]),
    Statement("and qnetd at once still reports quorum for up to NUMBER s after the others have taken over",
              [START, (ALONE, "2")], "+2-1"),
    Statement("is back within seconds still blocks all nodes for up to NUMBER s, while qnetd waits for its old connection",
              [START, ("crash: 1", "2"), ("{start: 1, after: 3s}", "12:3")], "+2", 4.0),
    Statement("likewise clean stops) Quorum returns when any one of these nodes restarts", [START, ("stop: all", ""), ("start: 1", "1")]),
    Statement("needed for quorum after a power outage both nodes",
              [START, SERVER_GONE, ("crash: all", ""), ("start: 1", ""), ("start: 2", "12")]),
    Statement("a node crashes (likewise a clean stop) Quorum returns when the node restarts",
              [START, SERVER_GONE, ("stop: 2", ""), ("start: 2", "12")]),
]


def page_of(program: str) -> str:
    """The page's words, with one blank between them."""
    return " ".join(subprocess.run([program, "explore", CONF], capture_output=True, text=True, check=True).stdout.split())


def seconds_of(statement: Statement, page: str) -> list[float] | None:
    """The numbers in the statement as the page has it; None: it says no such thing."""
    found = re.search(re.escape(statement.says).replace("NUMBER", r"([\d.]+)"), page)
    return [float(number) for number in found.groups()] if found else None


def filled(statement: Statement, seconds: list[float] | None) -> str:
    """Its words with the page's numbers."""
    numbers = iter(seconds or [])
    return re.sub("NUMBER", lambda found: f"{next(numbers, found.group()):g}" if seconds else found.group(), statement.says)


def scenario(statement: Statement) -> str:
    """Its story."""
    head = f"scenario: statement\ndescription: {statement.says[:20]}\ncluster: {{corosync_conf: {CONF}, qnetd: true}}\nsteps:\n"
    return head + "".join(f"  - {step}\n" for step, _ in statement.steps)


def own_steps(run: Step) -> list[int]:
    """Where the story's steps stand in its run, between those of the watchers."""
    return [index for index, step in enumerate(run["steps"]) if step.get("client") != watchers.WATCH]


def said(run: Step, played: Step) -> list[str]:
    """By step of the story what nodes said before the next, as a statement has it."""
    own = own_steps(run)
    quorate, votes = [""] * len(own), [""] * len(own)
    for line in played["lines"]:
        if line.get("client") == watchers.WATCH and line.get("reply") == "getinfo" and line["error"] == 1:
            step = max(number for number, index in enumerate(own) if index < line["step"])
            quorate[step] += str(line["node"]) if line["flags"] & QUORATE else ""
            votes[step] = str(line["total_votes"])
    return [f"{who}:{count}" for who, count in zip(quorate, votes)]


def moment_s(run: Step, played: Step, node: int, quorate: bool, fault: int) -> float | None:
    """How long after the fault a node was told so; None: it was not."""
    for line in played["lines"]:
        if line.get("callback") == "quorum" and line["client"] == watchers.WATCH and line["step"] >= fault and line["node"] == node \
                and bool(line["quorate"]) == quorate:
            return (line["t"] - played["began"][fault]) / 1e9
    return None


def what_differs(statement: Statement, seconds: list[float], run: Step, played: Step) -> tuple[str, str]:
    """("" or what daemons do instead, what was measured)."""
    came = said(run, played)
    for (step, expected), got in zip(statement.steps, came):
        if not got.startswith(expected) or (":" not in expected and got.split(":")[0] != expected):
            return f"after {step}: quorate {got}, not {expected or 'none'}", ""
    if not statement.told:
        return "", ""
    fault = next(index for index in own_steps(run) if run["steps"][index]["verb"] in ("crash", "partition"))
    asked = re.findall(r"([+-])(\d)", statement.told)
    moments = [moment for sign, node in asked if (moment := moment_s(run, played, int(node), sign == "+", fault)) is not None]
    if len(moments) < len(asked):
        return "a node received no notification", ""
    wait = moments[-1] - moments[0] if len(moments) > 1 else moments[0]
    low, high = (seconds[0], seconds[-1]) if len(seconds) > 1 else (statement.least_s, seconds[0])
    measured = f"{wait:.1f} s"
    return ("" if low - SPARE_S <= wait <= high + SPARE_S else f"after {measured}"), measured


def expand(program: str, statement: Statement) -> Step:
    """Its run, with watchers."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml", encoding="utf-8") as file:
        file.write(scenario(statement))
        file.flush()
        return watchers.add_watchers(next(iter(expanded.read(program, [file.name]))))


def check(program: str, jobs: int) -> list[tuple[str, Statement, str, str]]:
    """The words of each, with what differs and what was measured, told as it comes; what differs is played once more, alone."""
    page = page_of(program)
    results: dict[int, tuple[str, str]] = {}
    runs = [expand(program, statement) for statement in STATEMENTS]
    for at_once, speed in ((jobs, conform.speed_of(runs[0], 5 if os.path.exists(player.FAKETIME) else 1)), (1, 1.0)):
        left = [number for number in range(len(STATEMENTS)) if results.get(number, ("never played", ""))[0]]
        with Pool(at_once, "harness.live.player") as pool:
            for number, played in zip(left, pool.run([{"scenario": runs[number], "speed": speed} for number in left])):
                seconds = seconds_of(STATEMENTS[number], page)
                results[number] = ("not in the report", "") if seconds is None else ("the cluster could not be run", "") if played is None \
                    else what_differs(STATEMENTS[number], seconds, runs[number], played)
                print(f"{results[number][0] or 'confirmed'}: {filled(STATEMENTS[number], seconds)} {results[number][1]}".rstrip(), flush=True)
    return [(filled(statement, seconds_of(statement, page)), statement, *results[number]) for number, statement in enumerate(STATEMENTS)]


def write_page(path: str, results: list[tuple[str, Statement, str, str]]) -> None:
    """Put the table between its marks."""
    with open(path, encoding="utf-8") as file:
        head, _, rest = file.read().partition(BEGIN)
    rows = [f"| {says.replace('|', chr(92) + '|')} | {'; '.join(step for step, _ in statement.steps)} | {differs or 'yes'} | {measured} |"
            for says, statement, differs, measured in results]
    table = "\n".join(["| statement in the report | steps | confirmed | measured |", "|---|---|---|---|", *rows])
    with open(path, "w", encoding="utf-8") as file:
        file.write(f"{head}{BEGIN}\n{table}\n{END}{rest.partition(END)[2]}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("-j", "--jobs", type=int, default=2 * (os.cpu_count() or 1), help="clusters at a time")
    parser.add_argument("--page", help="a page of the docs with marks for the table")
    options = parser.parse_args()
    why_not = processes.why_unavailable() or devices.why_unavailable()
    if why_not:
        print(f"statements: skipped: {why_not}", file=sys.stderr)
        return 0
    results = check(os.environ.get("VOTESIM", os.path.join(ROOT, "votesim")), options.jobs)
    if options.page:
        write_page(options.page, results)
    return 1 if any(differs for _, _, differs, _ in results) else 0


if __name__ == "__main__":
    sys.exit(main())
