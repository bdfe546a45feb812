"""Compares the simulated quorum server with the real corosync-qnetd on random message sequences.

python3 -m harness.conform.qnetd.servers [--seed N] [--from N] [--count N] [-j SERVERS] [--output DIRECTORY] [--draw]
python3 -m harness.conform.qnetd.servers --cases CASES.jsonl [-k NAME]     compare these cases

The devices of up to six nodes connect, form rings, report them in any order, acknowledge votes late or never, change their nodelists and
heuristics, and disconnect. Each sequence is sent to a real server and to the simulated one.
The lms algorithm reconsiders after 250 ms. If the host stalls for longer, a case is repeated up to 20 times, and then counts as not run.
A case that differs is printed up to the differing step, and appended to DIRECTORY/servers.jsonl.
Exit status: 0; 1 if a case differs; 2 for bad usage, or without corosync-qnetd.
"""

import argparse
import json
import os
import random
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Callable, Iterator

from harness.conform.qnetd import real as qnetd_real
from harness.conform.qnetd.cases import case_lines
from harness.support import BUILD, ROOT, make

Case = dict[str, Any]
TOOL = os.path.join(BUILD, "sim", "world", "qnetd", "tool_server")
WAIT_MS = 300           # longer than the server's timers
LARGE_IDS = [2147483643, 2147483645, 2147483647, 3232235777]


def random_rings(rng: random.Random, nodes: list[int]) -> list[list[int]]:
    """Splits the nodes into rings, each in the order in which its members report."""
    rings: list[list[int]] = [[] for _ in range(rng.choice([1, 2, 2, 2, 3]))]
    for node in rng.sample(nodes, len(nodes)):
        rng.choice(rings).append(node)
    return [ring for ring in rings if ring]


class CaseGenerator:
    """Generates one random case."""

    def __init__(self, seed: int, number: int):
        self.rng = rng = random.Random(f"{seed}-{number}")
        self.algorithm = rng.choices(["ffsplit", "lms", "2nodelms", "test"], [12, 5, 2, 1])[0]
        self.nodes = list(range(1, 1 + (2 if self.algorithm == "2nodelms" else rng.randint(2, 6))))
        self.connected: set[int] = set()
        self.unlisted: set[int] = set()     # nodes missing from their own nodelist: the server rejects their devices, which exit
        self.steps: list[list[Any]] = []
        self.case: Case = {"name": f"servers-{seed}-{number}", "nodes": len(self.nodes), "algorithm": self.algorithm, "keep": rng.random() < 0.6}
        if rng.random() < 0.15:
            self.case["first_id"] = rng.choice(LARGE_IDS)
        ties = ["lowest", "highest", rng.choice(self.nodes) + self.case.get("first_id", 1) - 1]
        self.case["tie_breaker"] = rng.choice(ties)

    def generate(self) -> Case:
        """Returns the case."""
        if self.rng.random() < 0.7:
            self.steps.append(["ring_unreported", self.nodes])
        self._connect()
        if self.rng.random() < 0.6:
            self._connect()
        kinds: dict[Callable[[], None], int] = {self._ring: 8, self._ring_unreported: 3, self._report: 4, self._connect: 3, self._close: 3,
                                                self._heuristics: 2, self._quorum: 1}
        if self.algorithm == "ffsplit":
            kinds |= {self._mute: 3, self._receipt: 5, self._nodelist: 1}
        if self.algorithm == "lms":
            kinds |= {self._quorum: 3, self._wait: 3}
        for _ in range(self.rng.randint(3, 12)):
            self.rng.choices(list(kinds), list(kinds.values()))[0]()
        return {**self.case, "steps": self.steps}

    def _random_node(self) -> int | None:
        return self.rng.choice(sorted(self.connected)) if self.connected else None

    def _connect(self) -> None:
        absent = sorted(set(self.nodes) - self.connected)
        if absent:
            nodes = self.rng.sample(absent, self.rng.randint(1, len(absent)))
            self.connected |= set(nodes)
            self.steps.append(["connect", *nodes])
            for node in sorted(self.unlisted & set(nodes)):
                self._close(node)

    def _close(self, node: int | None = None) -> None:
        node = node or self._random_node()
        if node:
            self.connected.remove(node)
            self.steps.append(["close", node])

    def _ring(self) -> None:
        self.steps.append(["ring", *random_rings(self.rng, self.nodes)])

    def _ring_unreported(self) -> None:
        self.steps.append(["ring_unreported", *random_rings(self.rng, self.nodes)])

    def _add_for_random_node(self, verb: str, *values: Any) -> None:
        node = self._random_node()
        if node:
            self.steps.append([verb, node, *values])

    def _report(self) -> None:
        self._add_for_random_node("report")

    def _quorum(self) -> None:
        self._add_for_random_node("quorum", self.rng.randint(0, 1))

    def _mute(self) -> None:
        self._add_for_random_node("mute")

    def _receipt(self) -> None:
        self._add_for_random_node("receipt")

    def _heuristics(self) -> None:
        self._add_for_random_node(self.rng.choice(["heuristics", "heuristics_at_ring"]), self.rng.choice(["pass", "fail"]))

    def _wait(self) -> None:
        self.steps.append(["wait", WAIT_MS])

    def _nodelist(self) -> None:
        """Some nodes reload a different nodelist."""
        listed = sorted(self.rng.sample(self.nodes, self.rng.randint(max(1, len(self.nodes) - 1), len(self.nodes))))
        for node in self.rng.sample(self.nodes, self.rng.randint(1, len(self.nodes))):
            self.steps.append(["nodelist", node, *listed])
            self.unlisted = self.unlisted - {node} if node in listed else self.unlisted | {node}
            if node in self.connected & self.unlisted:
                self._close(node)


def run_real(cases: list[Case], jobs: int) -> Iterator[Case]:
    """The cases with a real server's responses, in their original order."""
    def share(number: int) -> list[Case]:
        server = qnetd_real.Server()
        try:
            return list(qnetd_real.run_cases(cases[number::jobs], server))
        finally:
            server.close()

    with ThreadPoolExecutor(jobs) as pool:
        shares = list(pool.map(share, range(jobs)))
    return (shares[number % jobs][number // jobs] for number in range(len(cases)))


def simulated(lines: list[str]) -> list[str]:
    """The same case lines, with the simulated server's responses."""
    steps = "".join(line.split(" >")[0] + "\n" for line in lines)
    return subprocess.run([TOOL], input=steps, text=True, capture_output=True, check=True).stdout.splitlines()


def difference(case: Case) -> str | None:
    """Describes the first step that differs; None if there is none."""
    expected = case_lines(case)
    for number, (line, got) in enumerate(zip(expected, simulated(expected), strict=True)):
        if line != got:
            return "\n    ".join([case["name"], *expected[:number], f"real {line}", f"got  {got}"])
    return None


def parse_options(arguments: list[str]) -> argparse.Namespace:
    """Parses the command line."""
    parser = argparse.ArgumentParser(prog="harness.conform.qnetd.servers", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--from", type=int, default=0, dest="first")
    parser.add_argument("--count", type=int, default=1000)
    parser.add_argument("-j", "--jobs", type=int, default=4 * (os.cpu_count() or 1), help="servers to run in parallel")
    parser.add_argument("-k", "--only", default="")
    parser.add_argument("--cases")
    parser.add_argument("--output")
    parser.add_argument("--draw", action="store_true", help="only print the generated cases")
    return parser.parse_args(arguments)


def selected_cases(options: argparse.Namespace) -> list[Case]:
    """The cases that the command line selects."""
    if not options.cases:
        return [CaseGenerator(options.seed, number).generate() for number in range(options.first, options.first + options.count)]
    with open(options.cases, encoding="utf-8") as file:
        return [case for case in map(json.loads, file) if options.only in case["name"]]


def main(arguments: list[str]) -> int:
    options = parse_options(arguments)
    cases = selected_cases(options)
    if options.draw:
        print(*(json.dumps(case, separators=(",", ":")) for case in cases), sep="\n")
        return 0
    reason = qnetd_real.why_unavailable()
    if reason:
        print(f"cannot run: {reason}", file=sys.stderr)
        return 2
    make(os.path.relpath(TOOL, ROOT))
    different = late = 0
    for case in run_real(cases, min(options.jobs, len(cases) or 1)):
        if "cast" not in case:
            late += 1
            continue
        found = difference(case)
        if not found:
            continue
        different += 1
        print(found, flush=True)
        if options.output:
            os.makedirs(options.output, exist_ok=True)
            with open(os.path.join(options.output, "servers.jsonl"), "a", encoding="utf-8") as file:
                file.write(json.dumps(case, separators=(",", ":")) + "\n")
    print(f"{len(cases)} qnetd cases: {len(cases) - different - late} same, {different} different, {late} not run (the host is too slow)")
    return 2 if late == len(cases) else int(different > 0)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
