"""Injects random faults into a running Pacemaker, and checks each statement of `votesim diagnose` about its logs against what happened.

Each run has a random size, a kind of fencing, and one or two faults. Its logs are written as a journal, as pacemaker.log alone, and as pacemaker.log
with corosync.log: those of all hosts, of each host, and excerpts. pacemaker_claims.py checks each diagnosis. From the logs of all hosts, a fault
is named, left open (the diagnosis says that it cannot tell), or missed.
"""

import random
import re
from collections import Counter
from collections.abc import Iterator
from typing import Any, NamedTuple

from harness.conform.claims import Fault, Line
from harness.conform.driver import Comparison, Context, Limit
from harness.conform.excerpts import check_excerpt, clock, cut, diagnose, draw
from harness.conform.incidents import run_real
from harness.conform.pacemaker_claims import PACEMAKER, Cluster

MISSED_MAX = 0.2
EXCERPTS = 20  # of each run
FENCING = ("works", "works", "works", "second-level", "fails", "hangs", "unlisted", "no-device", "off", "off")
FORMS = ("journal", "pacemaker.log", "both logs")
FILTERS = ("^pacemaker", "(?i)fenc|stonith", "error|warning|crit", "schedulerd", "controld", "fenced", "TOTEM|QUORUM|fenc", "database")


class Kind(NamedTuple):
    """A kind of fault."""
    causes: tuple[str, ...]
    words: str  # of a summary that names it; NODE is the node that it was injected into


KINDS = {
    "none": Kind((), ""),
    "crash": Kind(("crash",), "NODE.*(crashed|restarted)"),
    "double-crash": Kind(("crash",), "NODE.*(crashed|restarted)"),
    "cut": Kind(("network-outage",), "NODE.*(cut off|lost each other)"),
    "split": Kind(("network-outage",), "cut off|lost each other"),
    "pause": Kind(("pause",), "NODE.*(paused|stood still)"),
    "stop": Kind(("clean-stop",), "NODE.* stopped cleanly"),
    "restart": Kind(("clean-stop",), "NODE.* stopped cleanly"),
    "failed-start": Kind(("resource",), "failed to start"),
    "failed-monitor": Kind(("resource",), "monitor"),
    "failed-stop": Kind(("resource", "fencing"), "failed to stop"),
    "standby": Kind(("resource",), "NODE.* standby"),
    "ban": Kind(("resource",), "banned from NODE"),
    "manual-fencing": Kind(("fencing",), "NODE.* fenced|fenc.* NODE"),
}


def device(name: str, agent: str, **options: str) -> str:
    """A fencing device."""
    pairs = "".join(f'<nvpair id="{name}-{key}" name="{key}" value="{value}"/>' for key, value in options.items())
    return f'<primitive id="{name}" class="stonith" type="{agent}"><instance_attributes id="{name}-options">{pairs}</instance_attributes></primitive>'


def cib(size: int, fencing: str) -> str:
    """One resource, and the devices. fence_kdump fails, because no node dumps."""
    hosts = [f"node{node}" for node in range(1, size + 1)]
    ipmi = device("ipmi", "fence_ipmilan", ip="192.0.2.9", pcmk_host_list="other" if fencing == "unlisted" else " ".join(hosts))
    kdump = device("kdump", "fence_kdump", pcmk_host_list=" ".join(hosts), timeout="5", pcmk_reboot_action="off")
    devices = {"second-level": kdump + ipmi, "fails": kdump, "no-device": "", "off": ""}.get(fencing, ipmi)
    levels = "".join(f'<fencing-level id="{host}-{name}" target="{host}" index="{index}" devices="{name}"/>'
                     for host in hosts for index, name in enumerate(("kdump", "ipmi"), 1))
    return ('<cib crm_feature_set="3.16.0" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config>'
            f'<cluster_property_set id="options"><nvpair id="fencing" name="stonith-enabled" value="{str(fencing != "off").lower()}"/>'
            '</cluster_property_set></crm_config><nodes/><resources><primitive id="database" class="ocf" provider="pacemaker" type="Dummy">'
            f'<operations><op id="monitor" name="monitor" interval="10s"/></operations></primitive>{devices}</resources><constraints/>'
            f'{f"<fencing-topology>{levels}</fencing-topology>" * (fencing == "second-level")}</configuration><status/></cib>')


def fault_steps(kind: str, nodes: list[int], can_fence: bool, rng: random.Random) -> list[str]:
    """The steps of a fault of nodes[0]. Fencing reboots a node, so no step may count on its state afterwards."""
    def run(command: str) -> str:
        return f'run: {{node: {nodes[-1]}, command: "{command}"}}'

    def maybe(step: str) -> list[str]:
        return [f"{{{step}, after: {rng.choice((12, 25, 40, 90))}s}}"] * (rng.random() < 0.7)

    node, half = nodes[0], max(len(nodes) // 2, 1)
    return {
        "none": ["wait: 1s"],
        "crash": [f"crash: {node}", *([] if can_fence else maybe(f"start: {node}"))],
        "double-crash": [f"crash: {nodes[:2]}"],
        "cut": [f"isolate: {node}", *maybe("heal: all")],
        "split": [f"partition: [{nodes[:half]}, {nodes[half:]}]", *maybe("heal: all")],
        "pause": [f"{rng.choice(('pause', 'freeze'))}: {node}", *([] if can_fence else maybe(f"resume: {node}"))],
        "stop": [f"stop: {node}"],
        "restart": [f"stop: {node}", "wait: 30s", f"start: {node}"],
        "failed-start": ["fail: {resource: database, action: start}", "fail: database"],
        "failed-monitor": ["fail: database"],
        "failed-stop": ["fail: {resource: database, action: stop}", run("crm_resource -r database --meta -p target-role -v Stopped")],
        "standby": [run(f"crm_standby -N node{node} -v on")],
        "ban": [run(f"crm_resource --ban -r database -N node{node}")],
        "manual-fencing": [run(f"stonith_admin --reboot node{node} --timeout 20")],
    }[kind]


def draw_faults(size: int, fencing: str, rng: random.Random) -> Iterator[tuple[str, list[int], list[str]]]:
    """The kind, the nodes and the steps of each. A second fault needs a cluster whose state is known."""
    running, has_database = list(range(1, size + 1)), fencing != "no-device"
    for _ in range(rng.randint(1, 2)):
        kind = rng.choice([kind for kind in KINDS if (has_database or "failed" not in kind) and (len(running) > 2 or kind != "double-crash")])
        nodes = rng.sample(running, len(running))
        steps = fault_steps(kind, nodes, fencing in ("works", "second-level"), rng)
        victims = nodes[:{"double-crash": 2, "split": len(nodes) // 2}.get(kind, 1)]
        yield kind, victims, steps
        has_database &= kind in ("none", "restart", "failed-monitor", "standby", "ban")
        running = [node for node in running if node not in victims or kind not in ("crash", "double-crash", "pause", "stop")]
        if len(running) < 2 or (kind in ("cut", "split") and len(steps) == 1):
            return


def lines_of(trace: list[dict[str, Any]]) -> Iterator[Line]:
    """What corosync and Pacemaker logged, with the host names of claims.py."""
    for event in trace:
        if event.get("event") != "log":
            continue
        if found := re.match(r"\w+ \d+ \S+ (?!debug)\w+ +(\[.*)|(pacemaker\S* \w+: .*)", event["text"]):
            yield Line(event["t"] / 1e9, event["node"], re.sub(r"\bnode(?=\d)", "n", found[1] or found[2]).rstrip())


def run_faults(context: Context, rng: random.Random) -> Cluster:
    """Raises ValueError."""
    size, fencing = rng.choice((2, 2, 3, 3, 3, 4, 5)), rng.choice(FENCING)
    steps, faults = ["start: {nodes: all, together: true}", "wait: 20s"], []
    for kind, victims, own in draw_faults(size, fencing, rng):
        faults.append((kind, victims, len(steps), len(steps) + len(own) - 1 if re.search("start: |heal|resume", own[-1]) else None))
        steps += [*own, f"wait: {rng.choice((45, 45, 150))}s"]
    (context.directory / "cib.xml").write_text(cib(size, fencing), encoding="utf-8")
    trace = run_real(context, f"scenario: fencing-{fencing}\ncluster: {{nodes: {size}{', quorum: {two_node: 1}' * (size == 2)}}}\ntotem: {{transport: knet}}\n"
                     f"pacemaker: {{cib: cib.xml, agents: stand-ins{', durations: [fencing reboot 500]' * (fencing == 'hangs')}}}\nsteps:\n"
                     + "".join(f"  - {step}\n" for step in steps), "--programs")
    times = {event["step"]: event["t"] / 1e9 for event in trace if event.get("event") == "step_begin"}
    if len(times) < len(steps):
        raise ValueError(f"the run ended in step {len(times)} of {steps}")
    return Cluster(size, fencing, [Fault(kind, node, KINDS[kind].causes, times[first], times[last] if last else float("inf"))
                                   for kind, victims, first, last in faults for node in victims], list(lines_of(trace)), trace)


def write_line(line: Line, form: str) -> str | None:
    """The line in this form of log, if that has it."""
    host = f"n{line.node}"
    if line.text.startswith("["):
        return {"journal": f"Jan 01 {clock(line)[:8]} {host} corosync[900]:   {line.text}\n",
                "both logs": f"Jan 01 {clock(line)[:12]} [900] {host} corosync notice  {line.text}\n"}.get(form)
    daemon, message = line.text.split(" ", 1)
    if form != "journal":
        return f"Jan 01 {clock(line)[:12]} {host} {daemon:19} [901] (log) \t{message}\n"
    return None if message.startswith(("info:", "debug:")) else f"Jan 01 {clock(line)[:8]} {host} {daemon}[901]:  {message}\n"


def paste(lines: list[Line], form: str) -> tuple[list[Line], str]:
    """The lines that this form of log has, host by host, and their text."""
    texts = [(line, text) for line in sorted(lines, key=lambda line: line.node) if (text := write_line(line, form))]
    return [line for line, _ in texts], "".join(text for _, text in texts)


def verdicts(votesim: str, cluster: Cluster) -> Iterator[tuple[str, str]]:
    """Each fault, and whether it is named, open or missed in the diagnosis of all logs."""
    lines, text = paste(cluster.lines, "both logs")
    incidents = diagnose(votesim, text)["incidents"]
    for fault in {fault.begin: fault for fault in reversed(cluster.faults) if fault.causes}.values():
        later = [one for one in incidents if one["count"] > 1 or lines[one["evidence"][-1]["line"] - 1].time >= fault.begin]
        causes = {one["cause"] for one in later if re.search(KINDS[fault.kind].words.replace("NODE", f"n{fault.node}"), one["summary"])}
        is_open = any(one["cause"] == "unknown" and fault.node in one["nodes"] for one in later)
        yield f"{fault.kind} of n{fault.node}", "named" if causes & set(fault.causes) else "open" if is_open else "missed"


def excerpts(cluster: Cluster, rng: random.Random) -> Iterator[tuple[list[Line], str]]:
    """The logs of all hosts and of each one in every form, and then cut ones."""
    for form in FORMS:
        yield paste(cluster.lines, form)
        for node in range(1, cluster.size + 1):
            yield paste([line for line in cluster.lines if line.node == node], form)
    for _ in range(EXCERPTS):
        yield paste(cut(cluster, rng, FILTERS), rng.choice(FORMS))


def check(seed: str, context: Context) -> Counter[str]:
    """The faults by their verdicts, and the texts by whether their diagnosis is true."""
    rng = random.Random(seed)
    cluster = run_faults(context, rng)
    found = list(verdicts(context.votesim, cluster))
    counts = Counter(verdict for _, verdict in found)
    context.note("missed" if counts["missed"] else "diagnosed",
                 f"{cluster.size} nodes, fencing {cluster.fencing}: {', '.join(map(' '.join, reversed(found))) or 'no fault'}", not counts["missed"])
    truths = [check_excerpt(context, PACEMAKER, cluster, excerpt, number) for number, excerpt in enumerate(excerpts(cluster, rng))]
    return counts + Counter(faults=len(found), texts=len(truths), false=truths.count(False))


def summary(results: list[Counter[str]]) -> str:
    counts: Counter[str] = sum(results, Counter())
    return ("- Of {faults} faults, {named} are named, {open} are left open, and {missed} are missed.\n"
            "- {false} of {texts} logs and excerpts get a false or unchecked statement.").format_map(counts)


def limits(results: list[Counter[str]]) -> list[Limit]:
    counts: Counter[str] = sum(results, Counter())
    return [Limit("texts with a false or unchecked statement", counts["false"], counts["texts"]),
            Limit("missed faults", counts["missed"], counts["faults"], MISSED_MAX * counts["faults"])]


COMPARISON = Comparison(check, summary, limits, draw, count=20, page="conformance.md")
