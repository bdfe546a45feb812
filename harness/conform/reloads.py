"""Compares reloads beside a quorum device on real daemons in virtual time with the simulator.

Each case changes votes, expected votes or the nodelist, with ffsplit and with lms. Once the cluster has settled, and again
after a node has crashed, getinfo must return the same on every node.
"""

import json
import subprocess
import tempfile
from typing import Any, NamedTuple

from harness.conform.driver import Comparison, Context, Limit

LIMIT_S = 300
DEVICES = {"ffsplit": "model: net, timeout: 2000, sync_timeout: 6000, net: {algorithm: ffsplit}",
           "lms": "model: net, timeout: 2000, sync_timeout: 6000, net: {algorithm: lms}"}
MOVED = "reload: {nodes: [{nodeid: 1, quorum_votes: 2}, {nodeid: 2, quorum_votes: 0}, 3]}"
FIXED = "reload: {quorum: {expected_votes: 7, device: {DEVICE, votes: VOTES}}}"
# DEVICE stands for the device's settings, and VOTES for its usual votes.
CHANGES = {
    "nothing changes": ["reload: {nodes: 3}"],
    "a node gains a vote": ["reload: {nodes: [{nodeid: 1, quorum_votes: 2}, 2, 3]}"],
    "a node loses its vote": ["reload: {nodes: [1, {nodeid: 2, quorum_votes: 0}, 3]}"],
    "a vote moves": [MOVED],
    "a vote moves and returns": [MOVED, "reload: {nodes: 3}"],
    "a vote moves, then the same file again": [MOVED, MOVED],
    "a vote moves, then the nodelist grows": [MOVED, MOVED.replace("3]", "3, 4]")],
    "a vote moves, then expected votes are set": [MOVED, "setexpected: {node: 1, client: a, votes: 5}"],
    "a vote moves, then expected votes are set to the same": [MOVED, "setexpected: {node: 1, client: a, votes: EXPECTED}"],
    "a vote moves on one node only": [MOVED.replace("]}", "], on: [1]}")],
    "a vote moves to a node that is down": ["crash: 3", "reload: {nodes: [1, {nodeid: 2, quorum_votes: 0}, {nodeid: 3, quorum_votes: 2}]}"],
    "a node that is down gains a vote": ["crash: 3", "reload: {nodes: [1, 2, {nodeid: 3, quorum_votes: 2}]}"],
    "setvotes raises a node's votes": ["setvotes: {node: 1, client: a, of: 1, votes: 2}"],
    "setvotes takes a node's vote": ["setvotes: {node: 1, client: a, of: 2, votes: 0}"],
    "expected_votes is raised": [FIXED],
    "expected_votes is fixed, and a node gains a vote": [FIXED, "reload: {nodes: [{nodeid: 1, quorum_votes: 2}, 2, 3]}"],
    "expected_votes is fixed, and a vote moves": [FIXED, MOVED],
    "expected_votes is fixed, a vote moves, and the nodelist is reordered": [FIXED, MOVED, MOVED.replace("[{", "[3, {").replace(", 3]", "]")],
    "expected_votes is fixed, a vote moves, and the nodelist grows": [FIXED, MOVED, MOVED.replace("3]", "3, 4]")],
    "a vote moves among the nodes of a partition": ["partition: [[1], [2, 3]]", MOVED],
    "a vote moves at the only node that is up": ["crash: [2, 3]", "start: 2", "stop: 2", MOVED, "start: 2"],
    "the device gains votes": ["reload: {quorum: {device: {DEVICE, votes: 3}}}"],
    "the nodelist is reordered": ["reload: {nodes: [3, 1, 2]}"],
    "the nodelist is reordered after a vote moved": [MOVED, "reload: {nodes: [3, {nodeid: 1, quorum_votes: 2}, {nodeid: 2, quorum_votes: 0}]}"],
    "a node is added": ["reload: {nodes: 4}"],
    "a node with two votes is added": ["reload: {nodes: [1, 2, 3, {nodeid: 4, quorum_votes: 2}]}"],
    "a node that is down is removed": ["crash: 3", "reload: {nodes: 2}"],
    "a node that is down is replaced": ["crash: 3", "reload: {nodes: [1, 2, 4]}"],
}


class Case(NamedTuple):
    """A change to a cluster of three nodes."""
    algorithm: str
    change: str

    def name(self) -> str:
        """The case as the output shows it."""
        return f"{self.algorithm}: {self.change}"


CASES = [Case(algorithm, change) for algorithm in DEVICES for change in CHANGES]


def scenario(case: Case) -> str:
    """The waits outlast the device's timeouts and systemd's restarts."""
    device, votes = DEVICES[case.algorithm], 1 if case.algorithm == "ffsplit" else 2
    steps = ["start: all"]
    for change in CHANGES[case.change]:
        steps += [change.replace("DEVICE", device).replace("VOTES", str(votes)).replace("EXPECTED", str(3 + votes)), "wait: 10s"]
    steps += ["getinfo: {node: 1, client: a}", "getinfo: {node: 2, client: a}", "crash: 2", "wait: 10s", "getinfo: {node: 1, client: a}"]
    return (f"scenario: reload\ncluster: {{nodes: 3, qnetd: true, quorum: {{device: {{{device}, votes: {votes}}}}}}}\n"
            "totem: {token: 1000, token_coefficient: 0}\nsteps:\n" + "".join(f"  - {step}\n" for step in steps))


def replies(command: list[str], case: Case) -> list[dict[str, Any]]:
    """What getinfo returned. Raises ValueError if the run was not made to its end."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(scenario(case))
        file.flush()
        done = subprocess.run([*command, "-q", "-j", "1", "--trace", "-", file.name], capture_output=True, text=True, check=False, timeout=LIMIT_S)
    lines = [json.loads(line) for line in done.stdout.splitlines() if line.startswith("{")]
    found = [{key: value for key, value in line.items() if key != "t"} for line in lines if line.get("reply") == "getinfo"]
    if done.returncode not in (0, 1) or len(found) != 3:
        raise ValueError(f"{case.name()}: {done.stderr.strip() or 'the run ended early'}")
    return found


def check(case: Case, context: Context) -> bool:
    """Whether a reply differs."""
    for real, simulated in zip(replies(context.real, case), replies(context.simulated, case)):
        if real != simulated:
            context.note("DIFFERENT", f"\n  real       {json.dumps(real)}\n  simulated  {json.dumps(simulated)}")
            (context.directory / "scenario.yaml").write_text(scenario(case), encoding="utf-8")
            return True
    return False


COMPARISON = Comparison(check, summary=lambda differ: f"{sum(differ)} of {len(differ)} reloads beside a quorum device differ.",
                        limits=lambda differ: [Limit("different reloads", sum(differ), len(differ))], draw=lambda *_: CASES, name_of=Case.name)
