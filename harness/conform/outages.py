"""Finds the shortest outage that drops a node from a cluster with knet, on real daemons in virtual time and in the simulator.

usage: python3 -m harness.conform.outages [-k TEXT] [-j N] [--corosync PATH] [--votesim PATH]

The simulator's limit may be at most 5 % above the real one, which is the unsafe side, and at most 25 % below it.
-k TEXT selects the cases whose name contains it.
Exit status: 0; 1 if a limit is out of bounds; 2 if a run could not be made.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from harness.support import ROOT, make

ABOVE_MAX, BELOW_MAX = 0.05, 0.25
RESOLUTION = 0.01
TOKEN_COEFFICIENT_MS = 650
VERBS = {"cut": ("isolate: {node}", "heal: all"), "pause": ("pause: {node}", "resume: {node}"), "freeze": ("freeze: {node}", "resume: {node}")}


class Case(NamedTuple):
    """An outage of the highest node."""
    fault: str
    nodes: int
    token_ms: int
    knet: str = ""  # further settings of the totem section
    timings: int = 1  # the limit is the shortest of this many starts of the outage

    def name(self) -> str:
        """The case as the table shows it."""
        return f"{self.fault}, {self.nodes} nodes, token: {self.token_ms}" + (f", {self.knet}" if self.knet else "") + (
            f"; shortest of {self.timings} timings" if self.timings > 1 else "")

    def idle_times_ms(self) -> list[int]:
        """When the outage starts: spread over a token timeout, and at no special point of knet's pings or the token."""
        return [15000 + number * self.timeout_ms() // (self.timings + 1) for number in range(self.timings)]

    def timeout_ms(self) -> int:
        """The token timeout in force."""
        return self.token_ms + (self.nodes - 2) * TOKEN_COEFFICIENT_MS


CASES = [Case(fault, nodes, token_ms) for fault in ("cut", "pause") for nodes, token_ms in
         ((2, 1000), (2, 3000), (2, 30000), (3, 1000), (3, 3000), (3, 10000), (5, 3000), (5, 5000), (8, 3000))]
CASES += [Case("freeze", 3, 3000), Case("cut", 3, 3000, "knet_ping_interval: 200ms, knet_ping_timeout: 1s"), Case("cut", 3, 5000, "knet_pong_count: 1"),
          Case("pause", 3, 3000, "knet_pong_count: 5")]
# With a short consensus the real limit depends too much on the timing for one of them to stand for all.
CASES += [Case(fault, 4, 10000, "consensus: 3600ms", timings=16) for fault in ("cut", "pause")]


def scenario(case: Case, idle_ms: int, outage_ms: int) -> str:
    """The cluster idles, and then has the outage."""
    begin, end = (verb.format(node=case.nodes) for verb in VERBS[case.fault])
    return (f"scenario: outage\ncluster: {{nodes: {case.nodes}}}\n"
            f"totem: {{transport: knet, token: {case.token_ms}ms{', ' + case.knet if case.knet else ''}}}\n"
            f"steps:\n  - start: all\n  - wait: {idle_ms}ms\n  - {begin}\n  - {{{end}, after: {outage_ms}ms}}\n"
            f"  - {{wait: {max(case.timeout_ms() * 5 // 2 - outage_ms, 1)}ms, after: 0s}}\n")


def rings_after_outage(command: list[str], case: Case, idle_ms: int, outage_ms: int) -> list[tuple[int, list[int]]]:
    """The node and the members of each ring that is installed once the outage has begun. Raises ValueError if the run cannot be made."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(scenario(case, idle_ms, outage_ms))
        file.flush()
        done = subprocess.run([*command, "-q", "--trace-all", "--trace", "-", file.name], capture_output=True, text=True, check=False)
    events = [json.loads(line) for line in done.stdout.splitlines()]
    if done.returncode not in (0, 1) or not any(event.get("step") == 4 for event in events):
        raise ValueError(f"{case.name()}: {done.stderr.strip() or 'the run ended early'}")
    return [(event["node"], event["members"]) for event in events if event.get("event") == "ring" and event["step"] >= 2]


def is_dropped(command: list[str], case: Case, idle_ms: int, outage_ms: int) -> bool:
    """Whether node 1 installs a ring without the highest node."""
    return any(node == 1 and case.nodes not in members for node, members in rings_after_outage(command, case, idle_ms, outage_ms))


def limit_ms(command: list[str], case: Case) -> int:
    """Bisects between no outage at all and one that outlasts the token and consensus timeouts."""
    dropped_ms = case.timeout_ms() * 5 // 2
    for number, idle_ms in enumerate(case.idle_times_ms()):
        if number and not is_dropped(command, case, idle_ms, dropped_ms):
            continue
        kept_ms = 0
        while dropped_ms - kept_ms > max(RESOLUTION * dropped_ms, 1):
            middle_ms = (kept_ms + dropped_ms) // 2
            if is_dropped(command, case, idle_ms, middle_ms):
                dropped_ms = middle_ms
            else:
                kept_ms = middle_ms
    return dropped_ms


def compare(simulated: list[str], real: list[str], case: Case) -> tuple[str, bool]:
    """The case's row of the table, and whether its limit is within bounds."""
    real_ms, simulated_ms = limit_ms(real, case), limit_ms(simulated, case)
    difference = simulated_ms / real_ms - 1
    is_within = -BELOW_MAX <= difference <= ABOVE_MAX
    verdict = f"{difference * 100:+.0f} %{'' if is_within else ', out of bounds'}"
    return f"| {case.name()} | {real_ms / 1000:.2f} s | {simulated_ms / 1000:.2f} s | {verdict} |", is_within


def add_program_options(parser: argparse.ArgumentParser) -> None:
    """The options that commands() reads, and -j."""
    parser.add_argument("-j", type=int, default=2, metavar="N")
    for option in ("--corosync", "--votesim"):
        parser.add_argument(option, metavar="PATH")


def commands(options: argparse.Namespace) -> tuple[list[str], list[str]] | None:
    """The commands that run a scenario in the simulator and on real daemons. None if there is no corosync."""
    if not options.corosync and not shutil.which("corosync", path=f"{os.environ.get('PATH', '')}:/usr/sbin"):
        print("cannot compare: corosync is not installed", file=sys.stderr)
        return None
    if not options.votesim:
        make("all")
    simulated = [options.votesim or os.path.join(ROOT, "votesim"), "run"]
    return simulated, [*simulated, f"--real={options.corosync}" if options.corosync else "--real"]


def main() -> int:
    """Prints the table. Returns the exit status."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("-k", default="", metavar="TEXT")
    add_program_options(parser)
    options = parser.parse_args()
    if not (cases := [case for case in CASES if options.k in case.name()]):
        parser.error(f"no case has {options.k!r} in its name")
    if not (programs := commands(options)):
        return 2
    simulated, real = programs
    all_within = True
    print("| outage | real daemons drop the node from | the simulator from | difference |\n|---|---|---|---|")
    try:
        with ThreadPoolExecutor(options.j) as pool:
            for row, is_within in pool.map(lambda case: compare(simulated, real, case), cases):
                print(row, flush=True)
                all_within &= is_within
    except ValueError as error:
        print(error, file=sys.stderr)
        return 2
    return 0 if all_within else 1


if __name__ == "__main__":
    sys.exit(main())
