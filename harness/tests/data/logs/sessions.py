"""Runs fault sequences on real clusters and saves the daemons' logs, as test input for `votesim record`. Has the requirements of harness/conform/live.

    python3 -m harness.tests.data.logs.sessions DIRECTORY [SESSION ...]     writes a directory for each session: nodeN.log, corosync.conf

The logs in this directory were made this way. The steps are those of harness/conform/live/recorder.py, plus `cut` and `pass` for one direction of a
link. The logs contain real timestamps, so no two runs give the same files.
"""

import os
import signal
import sys
from typing import Any

from harness.conform.live.cluster import LOG, Cluster, Configuration
from harness.conform.live.ground import Ground
from harness.conform.live.recorder import Recorder, node_list

CONF = "/etc/corosync/corosync.conf"
ALL = [1, 2, 3]
UP = [["start", 1], ["start", 2], ["start", 3]]

SESSIONS: dict[str, dict[str, Any]] = {
    "power": {"steps": [*UP, ["wait", 3000], ["kill", 1, 2, 3], ["wait", 4000], ["startall", 1, 2, 3], ["wait", 1000]]},
    "power-late": {"steps": [*UP, ["kill", 1, 2, 3], ["wait", 3000], ["start", 2], ["wait", 2000], ["start", 1], ["wait", 2000], ["start", 3]]},
    "power-two": {"nodes": 2, "quorum": ["two_node: 1"], "steps": [["startall", 1, 2], ["kill", 1, 2], ["wait", 3000], ["start", 1], ["start", 2]]},
    "power-then-one": {"steps": [*UP, ["kill", 1, 2, 3], ["wait", 3000], ["startall", 1, 2]]},
    "power-of-two": {"nodes": 5, "steps": [["startall", 1, 2, 3, 4, 5], ["kill", 4, 5], ["wait", 3000], ["startall", 4, 5]]},
    "rolling": {"steps": [["startall", 1, 2, 3], ["stop", 1], ["start", 1], ["stop", 2], ["start", 2], ["stop", 3], ["start", 3]]},
    "maintenance": {"steps": [["startall", 1, 2, 3], ["halt", 1, 2, 3], ["wait", 2000], ["startall", 1, 2, 3]]},
    "fenced": {"nodes": 2, "quorum": ["two_node: 1"],
               "steps": [["startall", 1, 2], ["split", [1], [2]], ["crash", 2], ["heal"], ["start", 2]]},
    "from-minority": {"nodes": 5, "steps": [["startall", 1, 2, 3, 4, 5], ["split", [1, 2], [3, 4, 5]], ["crash", 2], ["heal"], ["start", 2],
                                            ["split", [1, 2], [3, 4], [5]], ["split", [1, 2, 5], [3, 4]], ["heal"]]},
    "started-apart": {"steps": [["split", [1, 2], [3]], ["startall", 1, 2, 3], ["heal"], ["stop", 1]]},
    "quick-restart": {"steps": [*UP, ["quick", ["crash", 2]], ["start", 2], ["quick", ["stop", 3]], ["start", 3]]},
    "flapping": {"steps": [*UP, ["quick", ["split", [1, 2], [3]]], ["wait", 1000], ["quick", ["heal"]], ["wait", 1000],
                           ["quick", ["split", [1, 2], [3]]], ["wait", 2500], ["heal"]]},
    "pauses": {"steps": [*UP, ["pause", 3, 4000], ["pause", 1, 6000], ["wait", 1000], ["quick", ["pause", 2]], ["crash", 2], ["start", 2]]},
    "reloads": {"quorum": ["wait_for_all: 1"], "steps": [*UP, ["conf", ["expected_votes: 5"]], ["reload", 2], ["crash", 3], ["conf", []], ["reload", 1],
                                                         ["start", 3]]},
    "tie-breaker": {"nodes": 4, "quorum": ["auto_tie_breaker: 1", "auto_tie_breaker_node: highest"],
                    "steps": [["startall", 1, 2, 3, 4], ["split", [1, 2], [3, 4]], ["heal"], ["crash", 4], ["split", [1], [2, 3]], ["heal"]]},
    "last-man": {"nodes": 4, "quorum": ["last_man_standing: 1", "last_man_standing_window: 2000", "wait_for_all: 1"],
                 "steps": [["startall", 1, 2, 3, 4], ["crash", 4], ["wait", 3000], ["crash", 3], ["wait", 3000], ["start", 3], ["start", 4]]},
    "votes": {"nodes": [{"id": 1, "votes": 3}, {"id": 2, "votes": 1}, {"id": 3, "votes": 1}],
              "steps": [*UP, ["split", [1], [2, 3]], ["heal"], ["crash", 1], ["start", 1]]},
    "deaf": {"wire": True, "steps": [*UP, ["cut", 1, 2], ["wait", 12000], ["pass"]]},
    "mute": {"wire": True, "steps": [*UP, ["cut", 3, 1], ["cut", 3, 2], ["wait", 12000], ["pass"]]},
    "half-mute": {"wire": True, "steps": [*UP, ["cut", 3, 1], ["wait", 12000], ["pass"]]},
    "one-pair": {"wire": True, "steps": [*UP, ["cut", 1, 3], ["cut", 3, 1], ["wait", 12000], ["pass"]]},
    # Just below the simulator's limits, and a third above them: reports/results/conformance.md.
    "knet-cuts": {"knet": True, "steps": [*UP, *(step for ms in (4400, 6100) * 3 for step in (
        ["wait", 15000], ["quick", ["split", [1, 2], [3]]], ["wait", ms], ["quick", ["heal"]])), ["wait", 10000]]},
    "knet-pauses": {"knet": True, "steps": [*UP, *(step for ms in (5400, 7300) * 3 for step in (
        ["wait", 15000], ["quick", ["pause", 3, ms]])), ["wait", 10000]]},
}


class Session(Recorder):
    """One fault sequence on one cluster."""

    def __init__(self, name: str, definition: dict[str, Any]) -> None:
        """`definition` is an entry of SESSIONS: nodes, quorum and steps as in a case. With `wire`, single directions can be cut."""
        self.case = {"name": name, "nodes": definition.get("nodes", 3), "quorum": definition.get("quorum", []), "steps": definition["steps"]}
        nodes = node_list(self.case["nodes"])
        self.configuration = (Configuration(nodes, self.case["quorum"], transport="knet", token_ms=3000) if definition.get("knet") else
                              Configuration(nodes, self.case["quorum"]))
        Ground.__init__(self, name, Cluster([node["id"] for node in nodes], self.configuration, wire={} if definition.get("wire") else None))

    def _do_kill(self, *ids: int, settle: bool) -> None:
        """Kills all at once, as in a power failure."""
        self.cluster.end(list(ids), signal.SIGKILL)
        if settle:
            self._settle()

    def _do_halt(self, *ids: int, settle: bool) -> None:
        """Stops all at once."""
        self.cluster.end(list(ids), signal.SIGTERM)
        if settle:
            self._settle()

    def _do_cut(self, one: int, other: int, *, settle: bool) -> None:
        self.cluster.link(one, other, up=False)

    def _do_pass(self, *, settle: bool) -> None:
        self._do_heal(settle=settle)


def record(name: str, directory: str) -> None:
    """Runs a session. Writes its logs, and each version of corosync.conf in order, to `directory`."""
    os.makedirs(directory, exist_ok=True)
    with Session(name, SESSIONS[name]) as session:
        confs: list[str] = []
        for session.step, step in enumerate(session.case["steps"]):
            if step[0] == "reload" or not confs:
                with open(session.cluster.nodes[1].path(CONF), encoding="utf-8") as file:
                    confs.append(file.read())
            session._step(step)
        for nodeid, node in session.cluster.nodes.items():
            with open(node.path(LOG), encoding="utf-8") as source, open(os.path.join(directory, f"node{nodeid}.log"), "w", encoding="utf-8") as target:
                target.write(source.read())
    for number, text in enumerate(confs):
        with open(os.path.join(directory, f"corosync{number or ''}.conf"), "w", encoding="utf-8") as file:
            file.write(text)


if __name__ == "__main__":
    if len(sys.argv) < 2 or set(sys.argv[2:]) - set(SESSIONS):
        sys.exit(f"usage: python3 -m harness.tests.data.logs.sessions DIRECTORY [SESSION ...]\nsessions: {' '.join(SESSIONS)}")
    for name in sys.argv[2:] or SESSIONS:
        record(name, os.path.join(sys.argv[1], name))
