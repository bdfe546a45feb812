"""Checks the sentences of the report on a corosync.conf against `votesim run` scenarios on the same file.

A claim is a pattern for one sentence and a function that says whether the sentence is true of the cluster.
"""

import json
import re
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

from harness.conform.conf.cluster import SETTLE, Cluster, Config, Nodes, Step

ROUNDING_S = 0.051
WATCHDOG_S = 50
DEVICE_SPREAD_S = 10
SHUTDOWN_S = 0.25  # in which a stopping node still serves the ring


def named(text: str) -> Nodes:
    return tuple(map(int, re.findall(r"\bn(\d+)", text)))


def number(word: str) -> int:
    return int(word) if word.isdigit() else 1


Check = Callable[..., bool]
CLAIMS: list[tuple[str, Check]] = []


def claim(pattern: str) -> Callable[[Check], Check]:
    """The check gets the cluster and the pattern's groups."""
    def register(check: Check) -> Check:
        CLAIMS.append((pattern, check))
        return check
    return register


# ---- nodes that fail ----


@claim(r"(?:The cluster stays quorate if any|Proxmox VE cluster: (?:any )?|Quorum remains while (?:up to)?) ?(\d+|one|ONE) (?:of|nodes reboot|node at)")
def tolerates(c: Cluster, count: str) -> bool:
    return c.tolerates(number(count))


@claim(r"(?:unreachable, the cluster stays quorate if|Until it returns,) any (\d+) of")
def tolerates_without_qnetd(c: Cluster, count: str) -> bool:
    return c.unserved().tolerates(int(count))


@claim(r"(The|unreachable, the) cluster stays quorate as long as one of")
def tolerates_all_but_one(c: Cluster, lead: str) -> bool:
    return (c if lead == "The" else c.unserved()).tolerates(len(c.nodes) - 1)


@claim(r"(\d+|one) of the \d+ nodes may be down(?: as long as the QDevice is up)?\. If more are down, guests")
def tolerates_no_more(c: Cluster, count: str) -> bool:
    return not any(c.survives_anyhow(c.sets(number(count) + 1)))


@claim(r"(?:It depends on the node. Without|their votes: without) (nodes? [n\d ]+)")
def fatal_nodes(c: Cluster, nodes: str) -> bool:
    return not any(c.survives([named(nodes)]))


@claim(r"(The|unreachable, the) cluster loses quorum if ([\w ]+) fails(?:, but not if (?:only )?([\w ]+) fail)?")
def single_failures(c: Cluster, lead: str, fatal: str, spare: str | None) -> bool:
    c = c if lead == "The" else c.unserved()
    lost = tuple(node for node, is_kept in zip(c.nodes, c.survives(c.sets(1))) if not is_kept)
    if spare == "all other nodes":
        return lost == named(fatal) and all(c.survives([c.rest(lost)]))
    return (lost, c.rest(lost)) == (named(fatal) or c.nodes, named(spare or ""))


@claim(r"QUORUM IS LOST WITHOUT ([\w ]+)(, which also runs qnetd)?")
def each_is_fatal(c: Cluster, nodes: str, qnetd: str | None) -> bool:
    return not any(c.survives([(node,) for node in named(nodes)])) and (not qnetd or named(nodes) == (c.config.qnetd_node,))


@claim(r"the others? loses? quorum: |[Tt]he other nodes? loses? quorum|The rest loses quorum")
def every_node_is_fatal(c: Cluster) -> bool:
    return not any(c.survives_anyhow(c.sets(1)))


@claim(r"the others? can lose quorum: |the other nodes? can lose quorum")
def some_node_is_fatal(c: Cluster) -> bool:
    return not all(c.survives_anyhow(c.sets(1)))


@claim(r"Its HA guests restart on another node|The quorate partition fences")
def no_node_is_fatal(c: Cluster) -> bool:
    return c.tolerates(1)


@claim(r"any (\d+) of its \d+ nodes fails?\. Nodes without a vote may be off in addition: ([^.]*)")
def voteless_nodes_are_spare(c: Cluster, count: str, nodes: str) -> bool:
    return all(c.survives_anyhow([down for down in c.sets() if len(set(down) - set(named(nodes))) <= int(count)]))


@claim(r"without a vote \(([^)]*)\) may be down, and also any (\d+)")
def voteless_nodes_and_others(c: Cluster, nodes: str, count: str) -> bool:
    return voteless_nodes_are_spare(c, count, nodes)


@claim(r"Requires (\d+) of the (\d+) (?:nodes|votes)(, or the half that wins the tie)?\.(?! last_man_standing can raise)")
def required_votes(c: Cluster, quorum: str, expected: str, tie: str | None) -> bool:
    votes = [c.votes(c.rest(down)) for down in c.sets()]
    return all(kept == (left >= int(quorum)) or (bool(tie) and left == int(expected) // 2) for left, kept in zip(votes, c.survives(c.sets())))


@claim(r"Each node is quorate alone|either node stays quorate alone|both stay quorate|each such partition is quorate")
def each_node_alone(c: Cluster) -> bool:
    return all(c.survives(c.sets(*{len(c.nodes) - 1, max(1, len(c.nodes) - 2)})))


@claim(r"Node (n\d+) has \d+ of \d+ votes and is quorate alone; without it, the others are not")
def one_node_decides(c: Cluster, name: str) -> bool:
    node = named(name)
    return c.survives([c.rest(node), node]) == [True, False]


@claim(r"so the last remaining node is not quorate")
def last_node_is_inquorate(c: Cluster) -> bool:
    return not any(c.survives(c.sets(len(c.nodes) - 1)))


@claim(r"if one of the last two fails, the other loses quorum")
def last_two_nodes(c: Cluster) -> bool:
    return not any(c.survives(c.sets(len(c.nodes) - 1), "crash minute"))


@claim(r"QDevice failure (No immediate effect|ALL NODES LOSE QUORUM)")
def qnetd_fails(c: Cluster, effect: str) -> bool:
    return c.unserved().quorate([([], c.nodes)]) == [set(c.nodes) if effect.startswith("No") else set()]


@claim(r"Until it returns, all nodes must stay up")
def all_must_stay_up(c: Cluster) -> bool:
    return every_node_is_fatal(c.unserved())


# ---- splits ----


@claim(r"If the network splits (\d+) \| (\d+)(?: votes)?, no partition is quorate")
def lost_split(c: Cluster, first: str, second: str) -> bool:
    return not any(c.winners(c.splits(int(first), int(second))))


@claim(r"even number of votes \((\d+)\) and no tie breaker, so neither half")
def even_split(c: Cluster, votes: str) -> bool:
    halves = c.splits(int(votes) // 2, int(votes) // 2)
    return bool(halves) and not any(c.winners(halves))


@claim(r"splits (\d+) \| \d+(?: votes)?, only the half with node n(\d+) stays")
def winning_half(c: Cluster, size: str, node: str) -> bool:
    halves = c.splits(int(size), int(size))
    return c.winners(halves) == [[half for half in split if int(node) in half] for split in halves]


@claim(r"a fenced node that boots during a split is quorate")
def boots_quorate_in_a_split(c: Cluster) -> bool:
    return any(c.quorate([([{"isolate": node}, SETTLE, {"crash": node}, {"start": node}], (node,)) for node in c.nodes]))


@claim(r"exactly half of the votes stays quorate if it contains the (lowest|highest|first of nodes \d+).*? membership(?:, unless (\d+))?")
def tie_breaker(c: Cluster, which: str, too_many: str | None) -> bool:
    node = {"lowest": 1, "highest": len(c.nodes)}.get(which) or int(which.split()[-1])
    expected = json.loads(c.explore("--depth", "1", "--format", "json"))["expected_votes"]
    return all(c.survives([down for down in c.sets() if node not in down and len(down) < int(too_many or 99) and 2 * c.votes(c.rest(down)) == expected]))


@claim(r"No split brain \(two partitions quorate at the same time\) was found after any single|but not after any single failure")
def no_split_brain(c: Cluster) -> bool:
    return all(len(parts) < 2 for parts in c.winners(c.splits()))


def witnesses(c: Cluster) -> list[dict[str, Any]]:
    report = json.loads(c.explore("--depth", "1", "--format", "json"))
    return [way for way in report["ways"] + report.get("ways_with_device", []) if way["kind"] == "split_brain"]


@claim(r"NOT RULED OUT with .*? known hazard \(H(\d+)\)")
def hazard_without_witness(c: Cluster, hazard: str) -> bool:
    return all(way["hazard"] != int(hazard) for way in witnesses(c))


@claim(r"A split brain is possible|SPLIT BRAIN IS POSSIBLE|CAN RUN TWICE")
def split_brain(c: Cluster) -> bool:
    """The report has a witness, and a scenario shows one too: by a split, by a boot during a split, or by nodes that fail in turn
    and boot again apart from the rest."""
    runs: list[tuple[Nodes, list[Step]]] = []
    for down in c.sets():
        split, boot = c.partition([down, c.rest(down)]), {"start": {"nodes": c.machines(down), "together": True}}
        runs += [(down, [split]), (down, [{"crash": c.machines(down)}, SETTLE, split, boot]),
                 (down, [{"crash": c.machines(c.nodes)}, SETTLE, split, boot, {"start": {"nodes": c.machines(c.rest(down)), "together": True}}])]
        runs += [(down, [*[step for node in order for step in ({"crash": c.machines([node])}, SETTLE)], split, boot]) for order in (down, down[::-1])]
    results = c.quorate((steps, c.nodes) for _, steps in runs)
    return bool(witnesses(c)) and any(up & set(down) and up - set(down) for (down, _), up in zip(runs, results))


@claim(r"every node( but the one that is quorate alone)? loses quorum(?: at once|, and those)")
def switch_fails(c: Cluster, but: str | None) -> bool:
    return len(c.winners([[(node,) for node in c.nodes]], reach_qnetd=False)[0]) == bool(but)


# ---- boots ----


@claim(r"wait until (?:any )?(\d+|both|all)(?: of the \d+)? nodes are up(?!, dep)|start as soon as their node")
def boot_needs(c: Cluster, count: str | None) -> bool:
    needed = int(count or 1) if count not in ("both", "all") else len(c.nodes)
    return c.boot_needs(needed, needed)


@claim(r"After a power outage, quorum needs (?:both|all) nodes")
def boot_needs_all(c: Cluster) -> bool:
    return c.boot_needs(len(c.nodes), len(c.nodes))


@claim(r"(outage|is down), quorum (?:needs (?:only (one)|any (\d+)) node|DOES NOT RETURN)")
def boots_with_any(c: Cluster, lead: str, one: str | None, count: str | None) -> bool:
    c = c if lead == "outage" else c.unserved()
    return c.boot_needs(int(count or 1), int(count or 1)) if one or count else not any(c.boots([c.nodes]))


@claim(r"wait until (\d+) to (\d+) nodes are up")
def boot_needs_between(c: Cluster, fewest: str, most: str) -> bool:
    return c.boot_needs(int(fewest), int(most))


@claim(r"wait until nodes with (\d+) votes? are up")
def boot_needs_votes(c: Cluster, votes: str) -> bool:
    return c.boots(c.sets()) == [c.votes(up) >= int(votes) for up in c.sets()]


@claim(r"A node that starts alone is quorate|a node that boots without seeing the other is quorate")
def each_boots_alone(c: Cluster) -> bool:
    return all(c.boots(c.sets(1)))


@claim(r"quorum (\d+)\..* can become quorate with too few votes")
def boots_with_too_few(c: Cluster, quorum: str) -> bool:
    return any(c.boots([up for up in c.sets() if c.votes(up) < int(quorum)]))


@claim(r"becomes quorate only after all nodes have been visible at the same time, or by joining a quorate partition(; it does not wait|; but the device)?")
def waits_for_all(c: Cluster, exception: str | None) -> bool:
    early = [up for up, quorate in zip(c.sets(), c.boots(c.sets())) if quorate]
    if exception == "; it does not wait":
        return bool(early) and all(c.votes(up) == c.votes(c.nodes) for up in early)
    return bool(early) == bool(exception)


# ---- outages, links and the watchdog ----


@claim(r"(outage|pause) of up to ([\d.]+) s")
def outage_limit(c: Cluster, kind: str, seconds: str) -> bool:
    return not any(c.drops(c.outages(kind, float(seconds)))) and any(c.drops(c.outages(kind, 1.1 * float(seconds) + 0.3)))


@claim(r"outage of up to ([\d.]+) s, and a pause of up to ([\d.]+) s.*Raising token( together with consensus)? extends both")
def raising_token(c: Cluster, outage: str, pause: str, consensus: str | None) -> bool:
    values = {key: 2 * c.config.number(key, 3000) for key in ["token", *["consensus"] * bool(consensus)]}
    raised = c.changed(c.config.with_totem(**values))
    return not any(raised.drops(raised.outages("outage", float(outage) + 0.2) + raised.outages("pause", float(pause) + 0.2)))


@claim(r"outage of up to ([\d.]+) s, and a pause of up to ([\d.]+) s\..*On Proxmox VE")
def outages_spare_the_watchdog(c: Cluster, outage: str, pause: str) -> bool:
    return max(c.stalls(c.outages("outage", float(outage)) + c.outages("pause", float(pause))), default=0) < WATCHDOG_S


@claim(r"one network fails (survived: membership does not|survived: a new ring|not survived: knet)")
def network_loss(c: Cluster, result: str) -> bool:
    has_rings = any(c.callbacks(c.link_failures()))
    return (has_rings, any(c.drops(c.link_failures()))) == ("membership" not in result, "not survived" in result)


@claim(r"With a second link \(ring1_addr\) through|A second link through another switch \(ring1_addr\) prevents")
def a_second_link_helps(c: Cluster) -> bool:
    advised = c.changed(replace(c.config, links=2, interface=()))
    return "start with this file" in advised.text() and not any(advised.drops(advised.link_failures()))


@claim(r"does not with these knet_ping_interval and knet_ping_timeout")
def default_pings_help(c: Cluster) -> bool:
    return a_second_link_helps(c.changed(c.config.without("knet_ping_interval", "knet_ping_timeout")))


@claim(r"token timeout \(([\d.]+) s\)\. The remaining nodes then form a new membership within the consensus timeout \(([\d.]+) s")
def timeouts(c: Cluster, token: str, consensus: str) -> bool:
    rings = [events[0]["t"] for events in c.callbacks([[{"crash": node}] for node in c.nodes])]
    return float(consensus) < max(rings) <= float(token) + float(consensus) + 2 * ROUNDING_S


def is_limit(c: Cluster, limit: float, longest: float) -> bool:
    """The few moments that are tried here can miss the worst one. With a device, so can those of the report."""
    if c.has_qnetd:
        return 0.8 * limit - DEVICE_SPREAD_S < longest <= 1.1 * limit + ROUNDING_S
    return 0.8 * limit - 0.1 < longest <= limit + ROUNDING_S


def crash_stall(c: Cluster) -> float:
    return max(c.stalls([[{"crash": c.machines(one)}] for one in c.sets(1)]), default=0)


@claim(r"(?:Failover after one crash takes up to ([\d.]+) s(, but)?.*?)?On Proxmox VE quorum")
def watchdog_margin(c: Cluster, seconds: str | None, expires: str | None) -> bool:
    """Only real daemons show what a second crash adds."""
    if not seconds:
        return crash_stall(c) < 2 / 3 * WATCHDOG_S + DEVICE_SPREAD_S * c.has_qnetd
    return is_limit(c, float(seconds), crash_stall(c)) and (float(seconds) >= WATCHDOG_S) == bool(expires)


# ---- recommendations, and the pitfalls of a device ----


def with_change(config: Config, change: str) -> Config:
    """The file as the sentences of a recommendation describe it."""
    config = config.without(*[name for key in re.findall(r"Remove (\w+):", change) for name in (key, f"{key}_node")])
    config = config.with_totem(**dict(re.findall(r"Set (token\w*): (\d+)", change)))
    if "Remove the quorum device" in change:
        config = replace(config, algorithm="", qnetd_node=0)
    if "Set quorum_votes: 1" in change:
        config = replace(config, votes=(1,) * len(config.votes))
    if "Add a quorum device" in change:
        config = replace(config, qnetd_node=0, net=())
    return replace(config, algorithm="ffsplit", device_votes=1) if "ffsplit" in change else config


@claim(r"(?:Recommended change|\d\.|instead:) ((?:Remove|Set|Add) .*?) simulated effect before after "
       r"(.*?split brain \w[\w ]+? (?:possible|not ruled out|none found))")
def recommendation(c: Cluster, change: str, effects: str) -> bool:
    after, count = c.changed(with_change(c.config, change)), r"(none|any \d+|all but one)(?: of \d+)?"
    tolerated = re.match(f"node failures tolerated {count} {count}", effects)
    failover = re.search(r"failover time after a crash up to [\d.]+ s up to ([\d.]+) s", effects)
    if not tolerated or "\nSummary\n" not in after.explore("--depth", "1") or after.has_qnetd != bool(after.config.algorithm):
        return False
    spares = [0 if text == "none" else len(c.nodes) - 1 if text == "all but one" else int(text.split()[1]) for text in tolerated.groups()]
    return (all(cluster.tolerates(spare) for cluster, spare in zip((c, after), spares) if spare)
            and ("can be lost kept" not in effects or all(after.winners(after.splits())))
            and (not effects.endswith("none found") or no_split_brain(after))
            and (not failover or is_limit(after, float(failover[1]), crash_stall(after))))


@claim(r"The quorum device HAS NO BENEFIT")
def useless_device(c: Cluster) -> bool:
    plain = c.changed(replace(c.config, algorithm=""))
    return all(without or not kept for kept, without in zip(c.survives(c.sets()), plain.survives(c.sets())))


@claim(r"If (node n\d+) loses power, the others can lose quorum too, because qnetd may decide before")
def qnetd_decides_early(c: Cluster, node: str) -> bool:
    return all(c.survives([named(node)], "stop"))


@claim(r"remains inquorate even if the other partition then fails")
def the_loser_stays_inquorate(c: Cluster) -> bool:
    winners = [node for half in c.winners([c.halves()])[0] for node in half]
    return bool(c.config.qnetd_node) or not c.quorate([([c.partition(c.halves()), {"crash": winners}], c.rest(winners))])[0]


@claim(r"the partition that is up first gets the vote and keeps it, regardless of the tie breaker")
def first_boot(c: Cluster) -> bool:
    halves = c.halves()

    def winners(here: Cluster) -> list[set[int]]:
        down: list[Step] = [{"crash": here.nodes}, SETTLE, here.partition(halves)]
        return here.quorate(([*down, *[step for half in order for step in ({"start": {"nodes": half, "together": True}}, SETTLE)]], here.nodes)
                            for order in (halves, halves[::-1]))
    return bool(c.config.qnetd_node) or winners(c) == [set(half) for half in halves]


@claim(r"While qnetd is down, the cluster does not survive the failure of one node, although it would")
def the_device_harms(c: Cluster) -> bool:
    return every_node_is_fatal(c.unserved()) and all(c.changed(replace(c.config, algorithm="")).survives(c.sets(1)))


# ---- tables ----


def tolerance_row(c: Cluster, label: str, always: str, best: str) -> bool:
    count = 0 if always == "none" else len(c.nodes) - 1 if always == "all but one" else int(always.split()[1])
    most, how = count if best == "same" else int(best), "at once" if "at once" in label else label
    return (all(c.survives(c.sets(count), how) if count else []) and (not most or any(c.survives(c.sets(most), how)))
            and (most + 1 == len(c.nodes) or not any(c.survives(c.sets(most + 1), how))))


def boot_row(c: Cluster, needed: str) -> bool:
    counts = [int(count) for count in re.findall(r"\d+", needed)] or [len(c.nodes)]
    if needed.lower().startswith("no"):
        return not any(c.boots([c.nodes]))
    if "or more" in needed:
        counts.insert(0, len(c.nodes))
    return c.boot_needs(counts[-1], counts[0]) and (counts[0] == 1 or not all(c.boots(c.sets(counts[0] - 1))))


def rolling_row(c: Cluster, result: str) -> bool:
    restarts: list[Step] = [{verb: c.machines([node])} for node in c.nodes for verb in ("stop", "start")]
    runs = [(restarts[:2 * node - 1], c.rest([node])) for node in c.nodes]
    return all(c.quorate(runs)) == result.startswith("stays")


def split_row(c: Cluster, label: str, who: str) -> bool:
    splits = c.splits(*map(int, label.split(" | ")))
    results = list(zip(splits, c.winners(splits)))
    total = 0
    for text in who.split(", "):
        size, node, share = re.search(r"partition of (\d+)", text), named(text), re.search(r"\((\d+) of", text)
        if size:
            matching = [parts for parts, won in results if len(won) == 1 and c.votes(won[0]) == int(size[1]) and set(node) <= set(won[0])]
            promised = [won for parts, won in results for part in parts if node and c.votes(part) == int(size[1]) and node[0] in part]
            if len(promised) > len(matching):
                return False
        else:
            matching = [parts for parts, won in results if (not won if text.startswith("none") else len(won) > 1)]
        if len(matching) != (int(share[1]) if share else len(splits)):
            return False
        total += len(matching)
    return total == len(splits)


def failover_row(c: Cluster, label: str, time: str) -> bool:
    faults: list[tuple[Step, Nodes]]
    if sizes := re.search(r"splits (\d+) \| (\d+)", label):
        faults = [(c.partition(parts), c.nodes) for parts in c.splits() if len(parts[0]) in map(int, sizes.groups())]
    elif named(label):
        faults = [(c.partition([named(label), c.rest(named(label))]), c.nodes)]
    elif "isolated" in label:
        faults = [(c.isolation(one), c.nodes) for one in c.sets(1)]
    else:
        faults = [({"stop" if "stopped" in label else "crash": c.machines(one)}, c.rest(one)) for one in c.sets(1)]
    kept = c.quorate(([step], live) for step, live in faults)
    if time.startswith("until"):
        return not any(kept)
    longest = max(c.stalls([[step] for step, _ in faults[:len(c.nodes)]]), default=-1) - SHUTDOWN_S * ("stopped" in label)
    limit = float(time.split()[2]) if time.startswith("up to") else 0.1
    return (any(kept) if "until" in time else all(kept)) and is_limit(c, limit, longest)


def loss_item(c: Cluster, text: str, example: Nodes) -> bool:
    """The item also stands for the other sets with these votes and the named nodes, as far as they lose quorum."""
    title, _, back = text.partition("Quorum returns")
    like = [down for down in c.sets(len(example)) if set(named(title)) <= set(down)
            and sorted(c.votes([node]) for node in down) == sorted(c.votes([node]) for node in example)]
    if "tie-breaker" in title:
        listed = {int(node) for option in c.config.options if "_node" in option and "tie" in option for node in re.findall(r"\d+", option)}
        like = [down for down in like if len(listed & set(down)) == len(listed & set(example))] if listed else [example]
    lost = [down for down, kept in zip(like, c.survives(like)) if not kept]
    in_turn = c.survives(lost, "crash") + (c.survives(lost, "crash minute") if "one after another" in text else [])
    helps = [bool(up) for up in c.quorate(([{"crash": example}, SETTLE, {"start": node}], (*c.rest(example), node)) for node in example)]
    if "in some orders" in text and (all(in_turn) or not any(in_turn)):
        return False
    if re.search(r"\(also (one after another|in quick succession)", text) and any(in_turn):
        return False
    if named(back):
        return example in lost and helps[example.index(named(back)[0])] and (sum(helps) == 1 if "no other" in back else not all(helps))
    return example in lost and (all(helps) or not re.search("any one of these|the node restarts", back))


def lost_splits(c: Cluster, text: str) -> bool:
    """Sizes that name no node and have no reservation stand for all splits of those sizes."""
    plain = [sizes for sizes in text.removeprefix("the network splits ").partition(" Quorum")[0].split(", or ") if re.fullmatch(r"[\d |]+(votes)?", sizes)]
    sizes = [list(map(int, re.findall(r"\d+", one))) for one in plain]
    return not any(won for parts in sizes if len(parts) <= 3 for won in c.winners(c.splits(*parts)))


def table_rows(body: str, has_two_times: bool) -> list[list[str]]:
    """A cell that wraps continues in its own column."""
    rows: list[dict[int, str]] = []
    for line in body.splitlines():
        spread = line[:43] + "  " + line[43:61] + "  " * has_two_times + line[61:]
        cells = {cell.start(): cell[0] for cell in re.finditer(r"\S+(?: \S+)*", spread)}
        if rows and 2 not in cells:
            rows[-1] |= {column: f"{rows[-1].get(column, '')} {text}" for column, text in cells.items()}
        else:
            rows.append(cells)
    return [list(row.values()) for row in rows]


def table_claims(c: Cluster, report: str) -> Iterator[tuple[str, bool]]:
    ways = json.loads(c.explore("--depth", "1", "--format", "json"))
    for heading, body in re.findall(r"^(\S.*)\n((?:  .*\n)+)", report, re.M):
        here = c.unserved() if "while qnetd is down" in heading else c
        for label, *cells in table_rows(body, heading == "Failover time" and "qnetd up" in body):
            if heading.startswith("Failure tolerance") and label.startswith("nodes "):
                always, best = re.findall(r"(none|all but one|any \d+ of \d+) (\w+)", " ".join(cells))[0]
                yield f"{heading}: {label} {cells}", tolerance_row(here, label, always, best)
            elif label.startswith("rolling restart"):
                yield f"{heading}: {label} {cells}", rolling_row(here, cells[0])
            elif label.startswith("needed for quorum"):
                yield f"{heading}: {label} {cells}", boot_row(here, " ".join(cells))
            elif heading.startswith("Quorate partition") and re.fullmatch(r"[\d |]+", label) and "to" not in cells:
                yield f"{heading}: {label} {cells}", split_row(here, label, " ".join(cells))
            elif heading == "Failover time" and re.match("a node|the network|nodes? n.* split off", label):
                for cluster, time in zip((c, c.unserved()), cells):
                    yield f"{heading}: {label} {time}", failover_row(cluster, label, time)
        if heading.startswith("Failure sequences"):
            items = [" ".join(item.split()) for item in re.split(r"^  \d+\. ", body, flags=re.M)[1:]]
            crashes = [item for item in items if re.match(r"[^,]* crash", item) and "then" not in item and "Quorum returns" in item]
            examples = [way["steps"][0] for way in ways["ways_with_device" if "with the" in heading else "ways"]
                        if way["kind"] == "loss" and len(way["steps"]) == 1 and "crash" in way["steps"][0] and way["back"] != "never"]
            apart = Cluster(c.program, c.directory, replace(c.config, qnetd_node=0), here.served)
            yield from ((f"{heading}: {item}", lost_splits(apart, item)) for item in items if item.startswith("the network splits"))
            for item, example in zip(crashes, examples, strict=True):
                if apart.rest(named(example)):
                    yield f"{heading}: {item} [{example}]", loss_item(apart, item, named(example))


def comparison_rows(body: str) -> dict[str, list[str]]:
    """Long values have a line each."""
    long_rows = re.findall(r"^  (\S.*)\n    A: ((?:.|\n     )*)\n    B: ((?:.|\n     )*)", body, re.M)
    rows = {label: [" ".join(a.split()), " ".join(b.split())] for label, a, b in long_rows}
    return rows | {row[2:43].strip(): [row[43:62].strip(), row[62:]] for row in re.findall(r"^  \S.{39} \S.{17} \S.*", body, re.M) if "  " in row[2:]}


def compared_row(c: Cluster, label: str, value: str) -> bool:
    if label.startswith("nodes "):
        always, _, best = value.partition(", best ")
        return tolerance_row(c, label, always, best or "same")
    if label.startswith("rolling"):
        return rolling_row(c, value)
    if label.startswith("needed"):
        return boot_row(c, value)
    if "that a node survives" in label:
        return outage_limit(c, "pause" if "pause" in label else "outage", value.split()[2])
    if label.startswith("failover"):
        return failover_row(c, "a node crashes", value)
    if label == "one network fails":
        return not re.match("survived|.*knet changes", value) or network_loss(c, value)
    return split_row(c, label.removesuffix(" votes"), value)


def compare(program: str, directory: Path, a: Config, b: Config) -> list[tuple[str, bool]]:
    """The same for the rows of --compare. Without a row for crashes, both clusters must tolerate the same."""
    pair = [Cluster(program, directory, replace(config, stray="")) for config in (a, b)]
    (directory / "b.conf").write_text(b.text())
    report = Cluster(program, directory, a).explore("--depth", "1", "--compare", "b.conf")
    if not report.startswith("Comparison") or "NEVER QUORATE, even" in report:
        return []
    results = []
    for heading, body in re.findall(r"^(Failure tolerance.*|Quorate partition.*|Outages.*)\n((?:  .*\n)+)", report, re.M):
        here = [c.unserved() for c in pair] if "is down" in heading else pair
        rows = comparison_rows(body)
        results += [(f"{heading}: {side} {label} {value}", compared_row(c, label, value))
                    for label, values in rows.items() for side, c, value in zip("AB", here, values)]
        if heading.startswith("Failure tolerance") and "nodes crash at once" not in rows:
            kept = [[c.survives(c.sets(count)) for count in c.nodes[:-1]] for c in here]
            counts = [(sum(map(all, one)), sum(map(any, one))) for one in kept]
            results.append((f"{heading}: the same", counts[0] == counts[1] or all(always == len(c.nodes) - 1 for c, (always, _) in zip(here, counts))))
    return results


def never_joins(c: Cluster, text: str) -> bool:
    """The summary says whether the other nodes are quorate without it."""
    said = re.search(rf"Node n{c.nodes[-1]} NEVER JOINS.*? That leaves (\d+) of \d+ votes, and quorum is (\d+)([^.]*)", text)
    others = c.nodes[:-1]
    members = c.events([[{"trackstart": {"node": 1, "client": "q", "flags": ["CURRENT"]}}]])[0]
    if not said or any(c.nodes[-1] in event.get("members", ()) for event in members):
        return False
    return bool(c.quorate([([], others)])[0]) != bool(re.search("NEVER QUORATE|wait_for_all", said[3]))


def check(program: str, directory: Path, config: Config) -> list[tuple[str, bool]]:
    """Each claim of the report, and whether it is true. There are none if corosync refuses the file."""
    cluster = Cluster(program, directory, config)
    report = cluster.explore("--depth", "1")
    if "\nSummary\n" not in report:
        return []
    text = " ".join(report.split())
    if config.stray:
        return [("a node never joins", never_joins(cluster, text)), *check(program, directory, replace(config, stray=""))]
    if "is NEVER QUORATE" in text:
        return [("never quorate", cluster.quorate([([], cluster.nodes)]) == [set()])]
    results = {f"{test.__name__}: {match[0][-120:]}": test(cluster, *match.groups())
               for pattern, test in CLAIMS for match in re.finditer(pattern, text)}
    return [*results.items(), *table_claims(cluster, report)]
