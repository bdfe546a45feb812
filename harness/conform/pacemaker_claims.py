"""What the sentences of `votesim diagnose` about Pacemaker claim, in addition to those of claims.py.

The trace shows which node lost its power to a fencing device, which action of a resource failed where, and who had quorum. What Pacemaker only
decided is checked against the complete logs of all nodes.
"""

import re
from typing import Any

from harness.conform import claims
from harness.conform.claims import SLACK, TIME, WHO, Check, Checks, Context, Fault, History, Line, ids, trivial

TOKEN_MS = 3000
EVIDENCE_MAX = 8
REPORT_DELAY = 30  # between a fencing and its lines: the result waits for the new ring
OUTAGES = ("crash", "double-crash", "cut", "split", "pause", "stop", "restart")
NO_DEVICE = ("unlisted", "no-device", "off")
HOST = r"(n\d)(?: \(node \d\))?"


def is_latest(begins: list[float], ends: list[float], time: float) -> bool:
    """Has a state begun and not ended, at that time?"""
    return max((t for t in begins if t <= time), default=-1) > max((t for t in ends if t <= time), default=-1)


class Cluster(History):
    """What happened in a cluster with Pacemaker."""

    def __init__(self, size: int, fencing: str, faults: list[Fault], lines: list[Line], trace: list[dict[str, Any]]) -> None:
        super().__init__(size, TOKEN_MS, (TOKEN_MS + (size - 2) * 650) / 1000, faults, lines)
        self.fencing = fencing
        self.events = [event | {"t": event["t"] / 1e9} for event in trace if "node" in event and event.get("event") not in ("log", "setting")]

    def times(self, node: int, **fields: object) -> list[float]:
        """Those of the node's events with these fields."""
        return [event["t"] for event in self.events if event["node"] == node and fields.items() <= event.items()]

    def is_quorate(self, node: int, time: float) -> bool:
        """Does it run and have quorum?"""
        lost = self.times(node, event="primary", value=0) + self.times(node, event="node_down")
        return is_latest(self.times(node, event="primary", value=1), lost, time)

    def runs(self, node: int, time: float) -> bool:
        """Is the resource active there?"""
        ends = self.times(node, resource="database", state="stopped") + self.times(node, event="power_lost")
        return is_latest(self.times(node, resource="database", state="runs"), ends, time)

    def is_away(self, node: int, time: float) -> bool:
        """Does an injected fault keep it from the others? A reboot ends all but those of the network."""
        return any(fault.kind in OUTAGES and fault.begin <= time < fault.end
                   and (fault.causes == ("network-outage",) and (fault.node == node or self.size == 2)
                        or fault.node == node and not any(fault.begin < t < time for t in self.times(node, event="node_up"))) for fault in self.faults)


class ClusterContext(Context):
    """Fencing is a further fault, and may come long after the injected one."""
    history: Cluster

    def __init__(self, history: Cluster, excerpt: list[Line], cited: list[Line]) -> None:
        super().__init__(history, excerpt, cited)
        self.first, self.last = min(line.time for line in cited), max(line.time for line in cited)
        self.uncited = REPORT_DELAY if len(cited) == EVIDENCE_MAX else SLACK
        self.subject = {line.node for line in cited}

    def causes(self) -> set[str]:
        return super().causes() | {"fencing" for event in self.history.events if "fenced" in event and self.begin <= event["t"] < self.end}

    def kept_running(self, who: str) -> bool:
        return not any(fault.node in ids(who) and fault.causes in (("crash",), ("clean-stop",), ("pause",)) for fault in self.faults) and not any(
            self.begin <= time < self.first for node in ids(who) for time in self.history.times(node, fenced="reboot") if time > self.first - REPORT_DELAY)

    def cost_quorum(self) -> bool:
        return any(not self.history.is_quorate(ring.node, ring.time + SLACK) for ring in self.cited_rings)

    def targets(self, who: str | None) -> set[int]:
        """The nodes that the text names; for "it", those that the cited lines about fencing name."""
        lines = [line for line in self.cited if "unclean but cannot be fenced" not in line.text]  # the view of the side without quorum
        return ids(who) or {int(node) for line in lines for node in re.findall(r"(?:targeting|Peer|fence \(\w+\)|[Nn]ode) n(\d)", line.text)}

    def fencings(self, node: int) -> list[float]:
        """When a device cut its power, around the cited lines."""
        return [time for time in self.history.times(node, fenced="reboot") if self.first - REPORT_DELAY <= time <= self.last + self.uncited]

    def was_fenced(self, who: str | None = None) -> bool:
        """Has a device cut the power of each?"""
        return bool(self.targets(who)) and all(map(self.fencings, self.targets(who)))

    def was_fenced_as_member(self, who: str) -> bool:
        """Was nothing else wrong with it then?"""
        return any(not self.history.is_away(node, time) for node in ids(who) for time in self.fencings(node))

    def fencing_failed(self, who: str | None = None) -> bool:
        """Did it keep its power, or do these logs at least show no success afterwards?"""
        return bool(self.targets(who)) and not any(
            self.fencings(node) or self.shows(f"Peer n{node} was terminated|targeting n{node} by .*: OK", self.last, self.end) for node in self.targets(who))

    def blocks_recovery(self, who: str | None = None) -> bool:
        """Did it fail for a node that Pacemaker had to fence, and do these logs show no return of that node?"""
        return self.was_blocked(who) and not any(
            self.begin < line.time < self.end and (line.node == node or f"Node n{node} " in line.text) and "previous=lost" in line.text
            for node in self.targets(who) for line in self.excerpt)

    def was_blocked(self, who: str | None = None) -> bool:
        """Did it fail for a node that Pacemaker had to fence?"""
        return self.fencing_failed(who) and all(self.has_line(f"ode n{node} (will be fenced|for fencing)", 0, self.last) for node in self.targets(who))

    def has_left(self, who: str) -> bool:
        """Was the fault its own? If the network fails between two nodes, each leaves the other."""
        is_pair = "network-outage" in self.causes() and any(ring.left == ids(who) and len(ring.members - ring.joined) == 1 for ring in self.rings)
        return self.left(who) and (is_pair or any(fault.node in ids(who) for fault in self.history.faults) or self.was_fenced(who))

    def restarted(self, who: str) -> bool:
        return any(self.first - SLACK <= time <= self.last for time in self.history.times(min(ids(who)), event="power_lost"))

    def shows(self, pattern: str, begin: float, end: float) -> bool:
        """Has the excerpt such a line?"""
        return any(begin <= line.time <= end and re.search(pattern, line.text) for line in self.excerpt)

    def has_line(self, pattern: str, begin: float, end: float, who: str = "") -> bool:
        """Has any node logged that, or this one?"""
        return any(begin <= line.time <= end and ids(who) <= {line.node} and re.search(pattern, line.text) for line in self.history.lines)

    def was_decided(self, who: str, by: str = "") -> bool:
        """Did the scheduler want it fenced?"""
        return self.has_line(f"ode {who} (will be fenced|for fencing)", self.begin, self.last + SLACK, by)

    def was_injected(self, kind: str, who: str = "") -> bool:
        """Has there been such a fault, of this node?"""
        return any(fault.kind == kind and fault.begin <= self.last and ids(who) <= {fault.node} for fault in self.history.faults)

    def action_failed(self, action: str, who: str) -> bool:
        """Has the agent reported that?"""
        return any(time <= self.last for time in self.history.times(min(ids(who)), resource=f"database {action}", state="fails"))

    def died(self, who: str) -> bool:
        """Has a fault ended the resource there?"""
        return any(0 <= time - fault.begin <= SLACK and time <= self.last for time in self.history.times(min(ids(who)), resource="database", state="stopped")
                   for fault in self.history.faults if fault.kind in ("failed-monitor", "failed-start"))

    def lacks_quorum(self, who: str = "") -> bool:
        """At one of its cited lines, or just before it: Pacemaker acts on what it has heard."""
        return all(any(not self.history.is_quorate(node, line.time + delay) for line in self.cited for delay in (-SLACK, 0, SLACK)) for node in ids(who)) \
            if who else any(self.lacks_quorum(str(node)) for node in self.subject)

    def cannot_fence(self) -> bool:
        """Has the cluster no device that could even try?"""
        return self.history.fencing in ("unlisted", "no-device")

    def is_stopped(self) -> bool:
        """Does the resource run on no node of the DC's ring a little later, unless its stop has failed?"""
        members = max((ring for ring in self.history.rings if ring.node in self.subject and ring.time <= self.first), key=lambda ring: ring.time).members
        return self.was_injected("failed-stop") or not any(self.history.runs(node, self.first + SLACK) for node in members)

    def was_away(self, who: str) -> bool:
        """Had each of them failed, if the logs show a fencing? Without that, a fenced node looks like one that has crashed."""
        return not any(re.search("was terminated|: OK", line.text) for line in self.cited) or all(
            any(self.history.is_away(node, line.time - SLACK) for line in self.cited) for node in ids(who))


ENTRIES: dict[str, Check] = claims.ENTRIES | {
    r"Pacemaker marked (n\d) as lost": lambda c, who: c.has_line(f"Node {who} state is now lost", c.first, c.last),
    rf"{WHO} waited for all nodes": lambda c, who: c.history.size == 2 and c.lacks_quorum(who),
    r"the cluster decided to fence (n\d)": ClusterContext.was_decided,
    r"stonith_admin asked to fence (n\d)": lambda c, who: c.was_injected("manual-fencing", who),
    r"(n\d) was fenced": ClusterContext.was_fenced,
    r"fencing (n\d) failed": lambda c, who: not c.fencings(min(ids(who))),
}

OWN_STATEMENTS: dict[str, Check] = {
    rf"{WHO} stopped answering: (?:it|they) crashed, hung or (?:was|were) cut off": ClusterContext.was_away,
    rf"{WHO} stopped answering, and was fenced: either .*": ClusterContext.was_fenced,
    r"Fencing failed at first, and succeeded only .*": lambda c: any(re.search("not terminated|rror|expired|find anyone", line.text) for line in c.cited),
    rf"(?:then )?(?:it|that node|{WHO}) was fenced(?:, but that was confirmed only after its return)?": ClusterContext.was_fenced,
    rf"{WHO} was fenced while it was still a member": ClusterContext.was_fenced_as_member,
    rf"{HOST} was to be fenced(?:; the logs do not show the result)?": lambda c, who: c.was_decided(who) or c.was_injected("manual-fencing", who),
    rf"{HOST} left after the cluster had decided to fence it": lambda c, who: c.was_decided(who) and not c.history.is_away(min(ids(who)), c.first),
    rf"{HOST} left after an attempt to fence it, which was reported as failed": lambda c, who: c.fencing_failed(who) and c.left(who) and not c.cannot_fence(),
    r"Its fencing continued although it was back, and it left again": lambda c: c.was_fenced() and len(c.faults) == 1,
    rf"{HOST} left after a request to fence it": lambda c, who: c.was_injected("manual-fencing", who) and c.left(who),
    rf"[Ff]encing (?:it|{WHO}) failed": ClusterContext.fencing_failed,
    rf"Fencing {WHO} failed. While it was away, its services could not start elsewhere": lambda c, who: c.was_blocked(who) and c.returned(who, None),
    r"the token was (?:late|lost) after a request to fence a node: .*": lambda c: c.has_line("wants to fence", c.first - 70, c.last),
    r"no device can fence (?:it|the node that stonith_admin named)": lambda c: c.was_injected("manual-fencing") and c.history.fencing in NO_DEVICE,
    r"[Bb]ecause of wait_for_all or two_node, (?:it waits|corosync waited) .*": lambda c: c.history.size == 2 and c.lacks_quorum(),
    rf"{WHO} lost {WHO}(?: at once)?: either (?:they|that node) left, or it was itself cut off or paused":
        lambda c, who, peers: any(ring.node in ids(who) and ring.left >= ids(peers) for ring in c.rings) or c.left(peers),
    rf"fencing (?:it|{WHO}) failed, which keeps its resources from moving": ClusterContext.blocks_recovery,
    rf"Fencing {WHO} failed. Until it succeeds, its services cannot start elsewhere": ClusterContext.blocks_recovery,
    r"an attempt to fence n\d with device (\w+) failed": lambda c, device: device == "kdump" or c.history.fencing == "hangs",
    r'Pacemaker\'s reason: "(.*)"': lambda c, reason: c.has_line(f"will be fenced:? {re.escape(reason)}$", c.first, c.last),
    r"An administrator or a script requested the fencing, .*": lambda c: c.was_injected("manual-fencing"),
    rf"a fence race: {HOST} and {HOST} each decided to fence the other":
        lambda c, *two: all(c.has_line(f"Requesting fencing .* node {one}", c.begin, c.end, other) for one, other in (two, two[::-1])),
    r"Without a fencing delay for one of them, both can go down": trivial,
    r"fencing is enabled, but no device can fence the node, so resources do not start or move": ClusterContext.cannot_fence,
    r"fencing is disabled, .*": lambda c: c.history.fencing == "off",
    r"Afterwards, its Pacemaker took (n\d) for failed, and could not fence it": lambda c, who: any(f"{who} is unclean but" in line.text for line in c.cited),
    r"Pacemaker cannot fence n\d": lambda c: c.history.fencing == "off" or c.cannot_fence() or c.lacks_quorum(),
    rf"the partition of {WHO} ha[sd] no quorum, .*": ClusterContext.lacks_quorum,
    r"Without quorum, Pacemaker by default .*": ClusterContext.lacks_quorum,
    rf"{WHO} ha[sd] no quorum: because of wait_for_all .*": lambda c, who: c.history.size == 2 and c.lacks_quorum(who),
    r"resource database failed to (start|stop) on (n\d)(?:, at .+)?": ClusterContext.action_failed,
    r"the monitor of resource database failed on (n\d)": ClusterContext.died,
    r"database was not running on (n\d) when its monitor checked it": ClusterContext.died,
    r"resource database is banned from (n\d), because it has failed there": lambda c, who: c.action_failed("start", who) or c.action_failed("stop", who),
    r"database was banned from (n\d) by a command, .*": lambda c, who: c.was_injected("ban", who),
    rf"{WHO} was put in standby, .*": lambda c, who: c.was_injected("standby", who),
    r"Pacemaker found that resource database is or may be active on several nodes at once(?:, after a probe .*)?":
        lambda c: any(sum(c.history.runs(node, time) for node in range(1, c.history.size + 1)) > 1 for time in (c.first - SLACK, c.first)),
    r"Pacemaker (?:finds|found) no node for resource database|database was to be stopped, because Pacemaker found no node for it": ClusterContext.is_stopped,
    r"Pacemaker (?:finds|found) no node for resource (?:ipmi|kdump)|(?:ipmi|kdump) was to be stopped, because Pacemaker found no node for it":
        lambda c: any(fault.kind in (*OUTAGES, "standby") for fault in c.history.faults),
    rf"That had ended (?:{TIME} )?later, when (\w+) started on (n\d)":
        lambda c, _, name, who: any(re.search(f"start operation for {name} on {who}: ok", line.text, re.I) for line in c.cited),
    r"Meanwhile, Pacemaker found no node .*": lambda c: any(re.search("cannot run (anywhere|on)", line.text) for line in c.cited),
    r"Pacemaker found that resource (?:ipmi|kdump) is or may be active .*": lambda c: any(fault.kind in OUTAGES for fault in c.history.faults),
    r"(n\d) left the cluster after its Pacemaker had been shut down": lambda c, who: c.has_line("Shutting down Pacemaker", c.begin, c.last, who),
    r"(n\d) left the cluster": ClusterContext.has_left,
}
STATEMENTS = {**OWN_STATEMENTS, **claims.STATEMENTS}  # the first pattern that matches counts

PACEMAKER = Checks(ClusterContext, ENTRIES, STATEMENTS, ("unknown", "fencing", "fence-race", "fence-loop", "resource", "runs-twice", "no-quorum", "not-joined"))
