"""What each sentence of `votesim diagnose` claims, as a check against the injected faults and the complete logs of all nodes.

Hosts are named n1, n2 and so on, after their node ids. Times are in seconds. A sentence that no pattern matches is an error too.
"""

import re
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

WHO = r"((?:n\d|nodes? \d|\(node \d\)|\d|,| and | )+?)"
TIME = r"([\d.]+ (?:s|min|h))"
LASTED = r"(?: for ((?:about|up to) [\d.]+ (?:s|min|h)))?"
RING = "was formed|Sync |Members"
SLACK = 2
EFFECTS = {"old-file": ("clean-stop",), "loss": ("network-outage", "link-failure"), "flaps": ("link-failure",)}
# Words with which a diagnosis that is not certain leaves room for the injected fault.
ALTERNATIVES = {"network-outage": "network|cut off|saturated", "pause": "pause|hung|stood still|stalls", "crash": "crash|failed at once|restart|too early",
                "clean-stop": "stopped(?! answering)|restart|too early", "link-failure": "link", "link-flaps": "link",
                "config-version": "corosync.conf|stopped(?! answering)", "packet-loss": "packets|network|cut off|lossy|saturated",
                "fencing": "fenced", "resource": "resource"}


class Line(NamedTuple):
    """A message of a daemon."""
    time: float
    node: int
    text: str


class Fault(NamedTuple):
    """An injected fault."""
    kind: str
    node: int
    causes: tuple[str, ...]  # that name it
    begin: float
    end: float


class Ring(NamedTuple):
    """A ring, as one node installed it."""
    time: float
    node: int
    members: set[int]
    joined: set[int]
    left: set[int]
    text: str


def ids(text: str | None) -> set[int]:
    """The nodes that a text names."""
    return set(map(int, re.findall(r"\d+", text or "")))


def is_about(text: str, truth: float, tolerance: float = SLACK) -> bool:
    """Is this duration or upper bound right, apart from rounding?"""
    *words, number, unit = text.split()
    scale = {"s": 1, "min": 60, "h": 3600}[unit]
    excess = float(number) * scale - truth
    return (-excess if "up" in words else abs(excess)) <= scale / 2 + tolerance


class History:
    """What happened."""

    def __init__(self, size: int, token_ms: int, timeout: float, faults: list[Fault], lines: list[Line]) -> None:
        self.size, self.token_ms, self.timeout, self.faults, self.lines = size, token_ms, timeout, faults, lines
        self.rings: list[Ring] = []
        members: dict[int, set[int]] = {}
        for line in lines:
            if "Sync members" in line.text:
                members[line.node] = ids(line.text.split(":")[1])
            elif found := re.search(r"was formed. Members(?: joined:([ \d]+?))?(?: left:([ \d]+))?$", line.text):
                self.rings.append(Ring(line.time, line.node, members[line.node], ids(found[1]), ids(found[2]), line.text))

    def ring_at(self, line: Line) -> Ring:
        """The ring of this line, or else that of its node which is nearest in time."""
        return min((ring for ring in self.rings if ring.node == line.node), key=lambda ring: (ring.text != line.text, abs(ring.time - line.time)))


class Context:
    """The lines that a statement cites, and the period of the faults at that time."""

    def __init__(self, history: History, excerpt: list[Line], cited: list[Line]) -> None:
        self.history, self.excerpt, self.cited = history, excerpt, cited
        begins = [0, *(fault.begin for fault in history.faults), float("inf")]
        self.begin = max(time for time in begins if time <= min(line.time for line in cited))
        self.end = min(time for time in begins if time > max(line.time for line in cited))
        self.faults = [fault for fault in history.faults if self.begin <= fault.begin < self.end]
        self.rings = [ring for ring in history.rings if self.begin <= ring.time < self.end]
        self.cited_rings = [history.ring_at(line) for line in cited if re.search(RING, line.text)]

    def causes(self) -> set[str]:
        """Those that name one of the faults, or a part of it."""
        return {cause for fault in self.faults for cause in fault.causes + EFFECTS.get(fault.kind, ())}

    def logged(self, who: str, pattern: str) -> bool:
        """Has each of these nodes logged that in the period?"""
        return ids(who) <= {line.node for line in self.history.lines if self.begin <= line.time < self.end and re.search(pattern, line.text)}

    def shown_after(self, cited: str, pattern: str, seconds: float = float("inf")) -> bool:
        """Does the log of the last such cited line match soon after that, as far as it is in the excerpt?"""
        last = [line for line in self.cited if re.search(cited, line.text)][-1]
        return any(line.node == last.node and last.time < line.time <= last.time + seconds and re.search(pattern, line.text) for line in self.excerpt)

    def shows_stop(self) -> bool:
        """Has the excerpt a stop of the cited node, between the beginning of the fault and the cited line?"""
        start = self.cited[0]
        return any(line.node == start.node and self.begin <= line.time <= start.time and "Unloading all" in line.text for line in self.excerpt)

    def shows_link_again(self) -> bool:
        """Has the excerpt a later line of the last cited link that went down?"""
        link = re.findall(r"host: \d link: \d is (?=down)", " ".join(line.text for line in self.cited))[-1]
        return self.shown_after("is down", link)

    def ends_with_link_down(self, who: str | None, peer: str) -> bool:
        """Is the excerpt's last line about the first cited link number, from that node to the peer, a failure?"""
        first = next(line for line in self.cited if "is down" in line.text)
        link = f"host: {peer} link: {re.findall(r'link: ([0-9])', first.text)[0]} is "
        return "is down" in [line.text for line in self.excerpt if line.node in (ids(who) or {first.node}) and link in line.text][-1]

    def left(self, who: str) -> bool:
        """Has another node formed a ring without each of them?"""
        return all(any(node in ring.left for ring in self.rings) for node in ids(who))

    def kept_running(self, who: str) -> bool:
        """Has none of them stopped, crashed or paused?"""
        return not any(fault.node in ids(who) and fault.causes[0] in ("crash", "clean-stop", "pause", "config-version") for fault in self.faults)

    def restarted(self, who: str) -> bool:
        """Did it start again in the period, and does the excerpt lack its stop?"""
        return self.logged(who, "starting up") and not any(
            line.node in ids(who) and self.begin <= line.time <= self.cited[-1].time and "Unloading all" in line.text for line in self.excerpt)

    def returned(self, who: str, duration: str | None) -> bool:
        """Were they in a ring of several nodes again, so long after a cited line?"""
        return any(ring.joined and len(ring.members) > 1 and ring.members >= ids(who) and ring.time >= line.time - SLACK
                   and (not duration or is_about(duration, ring.time - line.time))
                   for ring in self.history.rings for line in self.cited)

    def lasted(self, duration: str | None) -> bool:
        """Did a fault last about so long? Logs show its ends only to within a token timeout."""
        return not duration or any(fault.kind == "loss" or is_about(duration, fault.end - fault.begin, self.history.timeout + 1) for fault in self.faults)

    def cost_quorum(self) -> bool:
        """Did a cited ring have too few nodes for quorum?"""
        return any(2 * len(ring.members) <= self.history.size for ring in self.cited_rings)


Check = Callable[..., bool]


def trivial(*_: object) -> bool:
    """For a sentence that repeats its line, offers alternatives, gives advice, or only says what the logs lack."""
    return True


ENTRIES: dict[str, Check] = {
    rf"{WHO} formed a ring without {WHO}": lambda c, who, left: ids(who) <= c.cited_rings[0].members and not ids(left) & c.cited_rings[0].members,
    rf"{WHO} saw {WHO} leave": lambda c, _, left: c.left(left),
    rf"{WHO} formed a ring that {WHO} joined": lambda c, _, joined: ids(joined) <= c.cited_rings[0].members,
    rf"{WHO} formed a ring alone": lambda c, who: ids(who) == c.cited_rings[0].members,
    rf"{WHO} formed a ring": lambda c, who: ids(who) <= c.cited_rings[0].members,
    rf"{WHO} formed the same ring again": lambda c, who: ids(who) <= c.cited_rings[0].members and not c.cited_rings[0].left | c.cited_rings[0].joined,
    rf"{WHO} saw link (\d) to {WHO} (?:go|come) (down|up)":
        lambda c, who, link, peer, state: ids(who) != ids(peer) and c.logged(
            who, f"host: {min(ids(peer))} link: {link} is {state}" + f"|link {link} because host {min(ids(peer))} joined" * (state == "up")),
    rf"{WHO} lost quorum": lambda c, who: c.logged(who, "the non-primary"),
    rf"{WHO} gained quorum": lambda c, who: c.logged(who, "the primary"),
    rf"{WHO} continued after a pause": lambda c, who: not c.kept_running(who),
    rf"{WHO} (?:started corosync|began to stop corosync|gave up waiting for the token|saw messages being sent again|announced its stop|ended corosync .*"
    r"|found its corosync.conf outdated, and exited|.* large packets do not arrive|could not form a ring)|corosync.conf was reloaded": trivial,
}

STATEMENTS: dict[str, Check] = {
    rf"{WHO} (?:left the membership, and (?:the last of them )?rejoined {TIME} later|dropped out of the membership(?: at least once)?, and rejoined)":
        lambda c, who, duration: c.left(who) and c.returned(who, duration),
    rf"{WHO} left the membership, and these logs show no return":
        lambda c, who: c.left(who) and not c.shown_after(RING, f"Members joined:[ 0-9]* {min(ids(who))}[ 0-9]*$", c.end - c.cited[-1].time),
    rf"{WHO} left the membership": Context.left,
    rf"{WHO} left the membership, and rejoined at an unknown time(?:, at most .* later)?: rings are missing from the log":
        lambda c, who: c.left(who) and c.returned(who, None),
    r"The two sides formed one ring again at an unknown time(?:, at most .* later)?: rings are missing from the log": lambda c: c.returned("", None),
    r"(?:These|After the last time, these) logs do not show that the link came up again": lambda c: not c.shows_link_again(),
    rf"These logs do not show that the link (?:from {WHO} )?to node (\d) came up again": Context.ends_with_link_down,
    r"The token was (?:late|lost). These logs show no new ring": lambda c: not c.shown_after("Token|A processor", "was formed", c.history.timeout),
    rf"{WHO} (?:gained quorum|ran corosync) (?:{TIME} )?later": lambda c, who, _: ids(who) == {c.cited[-1].node},
    rf"{WHO} gained quorum only {TIME} after its start: .*": lambda c, who, duration: is_about(duration, c.cited[-1].time - c.cited[0].time),
    rf"{WHO} was a member again later": lambda c, who: any(ring.members > ids(who) and ring.time > c.cited[0].time for ring in c.history.rings),
    rf"The two sides formed one ring again(?: {TIME} later)?": lambda c, duration: c.returned("", duration),
    rf"{WHO} lost quorum": lambda c, who: c.logged(who, "the non-primary"),
    rf"Quorum returned {TIME} later": lambda c, duration: c.returned("", duration),
    r"the rest had too few votes for quorum|half of the votes were too few for quorum": lambda c: c.cost_quorum(),
    rf"{WHO} was paused: its corosync was not scheduled for {TIME}": lambda c, who, duration: not c.kept_running(who) and c.lasted(duration),
    rf"{WHO} kept running, but (?:was|were) cut off from the other (nodes?){LASTED}":
        lambda c, who, others, duration: c.kept_running(who) and (others == "nodes" or c.history.size == len(ids(who)) + 1) and c.lasted(duration),
    rf"{WHO} kept running, but lost contact with the other nodes{LASTED}: either (?:it was|they were) cut off, or the others all failed at once":
        lambda c, who, duration: c.kept_running(who) and (c.lasted(duration) or "network-outage" not in c.causes()),
    rf"the network split into halves{LASTED}: {WHO} kept running, but were cut off from the others":
        lambda c, duration, who: c.kept_running(who) and c.lasted(duration),
    rf"the network split{LASTED}: {WHO} and (?:the other node|{WHO}) kept running, but lost each other":
        lambda c, duration, who, other: c.kept_running(f"{who} {other}") and c.lasted(duration),
    r"the network (?:of|between) .* failed briefly": lambda c: c.lasted(f"up to {3 * c.history.timeout} s"),
    rf"The token was missing for at least {TIME}": lambda c, duration: any(
        is_about(duration, int(found[1]) / 1000, 0) for line in c.excerpt if (found := re.search(r"received in (\d+)", line.text))),
    rf"corosync on {WHO} was stopped cleanly(?:, at the same moment)?": lambda c, who: c.logged(who, "Unloading all"),
    rf"{WHO} stopped answering, and (?:had restarted when it came back|started again later)": lambda c, who: c.logged(who, "starting up"),
    rf"{WHO} stood still: it logged nothing while it was away, and did not restart": lambda c, who: not c.logged(who, "starting up"),
    rf"{WHO} had an old corosync.conf, with config_version (\d+) where another node has (\d+), so its corosync exited":
        lambda c, who, own, other: c.logged(who, rf"\({other}\) is different .* \({own}\)"),
    rf"corosync on {WHO} exited, because another node has a higher config_version": lambda c, who: c.logged(who, "Received config version"),
    rf"{WHO} started, and its log shows (?:(?:neither another node nor quorum|no other node) after that|no ring with another node)":
        lambda c, who: c.logged(who, "starting up"),
    rf"{WHO} started, and its log shows a working link, but no ring with another node after that":
        lambda c, who: c.logged(who, "starting up") and c.logged(who, "is up"),
    rf"the log of {WHO} shows the same": lambda c, who: ids(who) <= {line.node for line in c.cited},
    r"the same ring formed again: .*": lambda c: any(not ring.left | ring.joined for ring in c.cited_rings),
    rf"corosync on {WHO} was stopped(?:, and its leave message did not arrive)?": lambda c, who: c.logged(who, "Unloading all"),
    r"That assumes that consensus is removed .*": trivial,
    rf"{WHO} started corosync again, and these logs show no stop before that: .*": lambda c, who: c.logged(who, "starting up") and not c.shows_stop(),
    rf"Later, {WHO} started corosync again, and these logs show no stop before that: .*": lambda c, who: c.restarted(who),
    r"The token was lost, and a ring with the same members formed": lambda c: any(not ring.left | ring.joined for ring in c.cited_rings),
    r"The token was (?:late|lost), and a new ring formed": lambda c: bool(c.cited_rings),
    r"Nodes dropped out of the membership": lambda c: any(ring.left for ring in c.rings),
    r"Another link carried the traffic.*": lambda c: any(fault.kind in ("link", "flaps", "loss") for fault in c.faults),
    rf"Link (\d) to .* had gone down {TIME} earlier, and these logs do not show .*":
        lambda c, link, _: any(f"link: {link} is down" in line.text for line in c.cited),
    r"With token: \d+ \(now (\d+)\).*": lambda c, now: int(now) == c.history.token_ms,
    r"With token: \d+ \(now \d+, presumably\).*|A longer timeout is no remedy.*|.*ith a second link.*|With a quorum device.*": trivial,
    r"the same messages never arrived, .*": lambda c: any(
        line.text == cited.text and abs(line.time - cited.time) > 9 for cited in c.cited for line in c.excerpt if "Retransmit" in line.text),
    rf'{WHO} logged a warning or error that votesim (?:does not know|cannot explain)(?:, \d+ times)?: "(?:pacemaker\S* )?(.*?)(?:\.\.\.|>)?"':
        lambda c, who, text: c.logged(who, re.escape(text)),
    r"That token leaves little margin, .*|The simulation leaves out .*": trivial,
    rf"The token timeout is {TIME}": lambda c, duration: is_about(duration, c.history.timeout, 0),
    r"(?:The token was lost or late\. )?(?:After the last time, these|These|The) logs (?:show no|do not show) .*": trivial,
    r"It does so at every start.*|Retransmissions delay .*|knet continues with smaller packets": trivial,
    rf"{WHO} (?:stopped answering|did not answer for a while|crashed|left: it was|left cleanly|joined and left again).*": trivial,
    rf"{WHO} (?:lost contact with the others because|were each cut off|formed the same ring).*": trivial,
    r"link \d .*|the links .*|the network (?:lost|was congested|dropped|.*kept losing).*|the token was .*|the path .*": trivial,
    rf"{WHO} (?:has no working link|may not have run its corosync|cannot form a ring).*": trivial,
}


def check_sentence(checks: dict[str, Check], context: Context, sentence: str) -> Iterator[str]:
    """What is wrong with it."""
    found = next(filter(None, (re.fullmatch(pattern, sentence.removesuffix(".")) for pattern in checks)), None)
    if not found:
        yield f"no check: {sentence}"
    elif not checks[found.re.pattern](context, *found.groups()) or any(host != node for host, node in re.findall(r"n(\d) \(node (\d)\)", sentence)):
        yield f"false: {sentence}"


class Checks(NamedTuple):
    """Those for the logs of one kind of cluster."""
    context: Callable[..., Context]
    entries: dict[str, Check]
    statements: dict[str, Check]
    stated: tuple[str, ...]  # causes that no fault has to name: the check of each sentence decides


COROSYNC = Checks(Context, ENTRIES, STATEMENTS, ("unknown",))


def false_claims(checks: Checks, history: History, excerpt: list[Line], diagnosis: dict[str, Any]) -> list[str]:
    """The statements about an excerpt that are false, or have no check."""
    errors: list[str] = []
    for entry in diagnosis["timeline"]:
        errors += check_sentence(checks.entries, checks.context(history, excerpt, [excerpt[entry["line"] - 1]]), entry["text"])
    for incident in diagnosis["incidents"]:
        context = checks.context(history, excerpt, [excerpt[line["line"] - 1] for line in incident["evidence"]])
        effects = [re.sub("^(In addition|Before that), ", "", effect) for effect in incident["effects"]]
        sentences = incident["summary"].split("; ") + effects + incident["prevention"]
        if incident["cause"] not in {*context.causes(), *checks.stated}:
            cause = sentences.pop(0)
            if incident["confidence"] == "certain" or not any(re.search(ALTERNATIVES[one], f"{cause} {incident['open']}") for one in context.causes()):
                errors.append(f"wrong cause ({incident['confidence']}) for {[fault.kind for fault in context.faults]}: {cause}")
        for sentence in sentences:
            errors += check_sentence(checks.statements, context, sentence)
    if not diagnosis["incidents"] and any(re.search(r" left[:\[]|is down|A processor failed", line.text) for line in excerpt) and not diagnosis["remarks"][:-1]:
        errors.append("missed: no incident, and no remark but the count of recognized lines")
    return errors
