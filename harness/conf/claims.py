"""Checks the sentences of the report on a corosync.conf against `votesim run` scenarios on the same file.

A claim is a pattern for one sentence and a function that says whether the sentence is true of the cluster.
"""

import itertools
import json
import random
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from harness.support import votesim

Step = dict[str, Any]
Nodes = tuple[int, ...]
ORDERS_MAX = 120
SETTLE: Step = {"wait": "100s"}


@dataclass(frozen=True)
class Config:
    votes: Nodes
    options: tuple[str, ...] = ()
    algorithm: str = ""
    device_votes: int = 0
    qnetd_node: int = 0
    links: int = 1
    token: int = 0
    software: str = "proxmox"

    def text(self) -> str:
        lines = ["nodelist {"]
        for node, votes in enumerate(self.votes, 1):
            lines += ["node {", f"name: n{node}", f"nodeid: {node}", f"quorum_votes: {votes}"]
            lines += [f"ring{link}_addr: 10.{link}.0.{node}" for link in range(self.links)] + ["}"]
        lines += ["}", "quorum {", "provider: corosync_votequorum", *self.options]
        if self.algorithm:
            lines += ["device {", "model: net", *[f"votes: {self.device_votes}"] * bool(self.device_votes)]
            lines += ["net {", f"algorithm: {self.algorithm}", f"host: 10.0.0.{self.qnetd_node or 99}", "}", "}"]
        lines += ["}", "totem {", "version: 2", "cluster_name: lab", *[f"token: {self.token}"] * bool(self.token), "}"]
        return "\n".join(lines) + "\n"


def random_config(seed: int) -> Config:
    """corosync refuses a few of them."""
    rng = random.Random(seed)
    count = rng.choice([2, 3, 4] * 8 + [5, 6] * 3 + [7, 8])
    votes = [1] * count
    for _ in range(rng.choice([0, 0, 0, 0, 1, 1, 2])):
        votes[rng.randrange(count)] = rng.choice([0, 0, 2, 2, 3])
    votes[0] += not any(votes)
    algorithm = rng.choice(["ffsplit", "lms", "", "", "", ""]) if count < 7 else ""
    chances = {"last_man_standing: 1": 0.2, f"wait_for_all: {rng.choice('1110')}": 0.3,
               f"expected_votes: {max(1, sum(votes) + rng.randint(-2, 2))}": 0.15}
    if not algorithm:
        chances |= {"two_node: 1": 0.4 if count == 2 else 0.05, "auto_tie_breaker: 1": 0.35}
    options = [option for option, chance in chances.items() if rng.random() < chance]
    if "auto_tie_breaker: 1" in options and rng.random() < 0.4:
        options.append(f"auto_tie_breaker_node: {rng.choice(['highest', '2', f'{count} 1'])}")
    return Config(tuple(votes), tuple(options), algorithm, 1 if algorithm == "ffsplit" else rng.choice([0, 0, 1]),
                  int(rng.random() < 0.15), rng.choice([1, 2]), rng.choice([0, 0, 0, 1000, 10000]),
                  rng.choice(["proxmox", "proxmox", "pacemaker"]))


class Cluster:
    """Runs steps on a settled cluster. Without `served`, qnetd is down from the start."""

    def __init__(self, program: str, directory: Path, config: Config, served: bool = True) -> None:
        self.program, self.directory, self.config, self.served = program, directory, config, served
        self.nodes = tuple(range(1, len(config.votes) + 1))
        self.has_qnetd = config.algorithm == "lms" or (config.algorithm == "ffsplit" and set(config.votes) == {1})
        self.results: dict[str, set[int]] = {}

    def changed(self, config: Config) -> "Cluster":
        return Cluster(self.program, self.directory, config)

    def unserved(self) -> "Cluster":
        return Cluster(self.program, self.directory, self.config, served=False)

    def call(self, *arguments: str) -> str:
        (self.directory / "corosync.conf").write_text(self.config.text())
        return votesim(self.program, *arguments, cwd=self.directory).stdout

    def explore(self, *options: str) -> str:
        return self.call("explore", "corosync.conf", "--for", self.config.software, "--ways", "0", *options)

    def quorate(self, runs: Iterable[tuple[list[Step], Nodes]]) -> list[set[int]]:
        """For each list of steps, those of its live nodes that are quorate in the end."""
        begin: list[Step] = [{"start": {"nodes": "all", "together": True}}, {"wait": "5s"}]
        if self.has_qnetd and not self.served:
            begin += [{"crash": "qnetd"}, SETTLE]
        keys = [json.dumps([*begin, *steps, SETTLE, {"getquorate": {"node": live, "client": "q"}}]) for steps, live in runs]
        new = [key for key in dict.fromkeys(keys) if key not in self.results]
        if new:
            cluster = json.dumps({"corosync_conf": "corosync.conf", "qnetd": self.has_qnetd})
            (self.directory / "runs.yaml").write_text(
                "---\n".join(f'{{"scenario": "r{i}", "cluster": {cluster}, "steps": {key}}}\n' for i, key in enumerate(new)))
            for line in self.call("run", "runs.yaml", "--trace", "-").splitlines():
                if '"reply":"getquorate"' in line:
                    reply = json.loads(line)
                    self.results.setdefault(new[int(reply.get("scenario", "r0")[1:])], set()).update([reply["node"]] * reply.get("quorate", 0))
        return [self.results[key] for key in keys]

    def votes(self, nodes: Iterable[int]) -> int:
        return sum(self.config.votes[node - 1] for node in nodes)

    def rest(self, nodes: Sequence[int]) -> Nodes:
        return tuple(node for node in self.nodes if node not in nodes)

    def sets(self, *sizes: int) -> list[Nodes]:
        return [nodes for size in sizes or self.nodes[:-1] for nodes in itertools.combinations(self.nodes, size)]

    def machines(self, nodes: Sequence[int]) -> list[int | str]:
        return [*nodes, *["qnetd"] * (self.has_qnetd and self.served and self.config.qnetd_node in nodes)]

    def survives(self, sets: Iterable[Nodes], how: str = "at once") -> list[bool]:
        """Is some node still quorate without each set? Unless they crash at once, each order has its own result."""
        if how == "at once":
            return [bool(up) for up in self.quorate(([{"crash": self.machines(down)}], self.rest(down)) for down in sets)]
        orders = [order for down in sets for order in itertools.permutations(down)]
        orders = random.Random(0).sample(orders, min(len(orders), ORDERS_MAX))
        verb = "stop" if "stop" in how else "crash"
        pause: list[Step] = [{"wait": "60s"}] * ("minute" in how)
        return [bool(up) for up in self.quorate(
            ([step for node in order for step in [{verb: self.machines([node])}, *pause]], self.rest(order)) for order in orders)]

    def survives_anyhow(self, sets: Sequence[Nodes]) -> list[bool]:
        return [kept for how in ("at once", "crash", "crash minute", "stop") for kept in self.survives(sets, how)]

    def tolerates(self, count: int) -> bool:
        return all(self.survives_anyhow(self.sets(*range(1, count + 1))))

    def partition(self, parts: Sequence[Nodes], reach_qnetd: bool = True) -> Step:
        if self.has_qnetd and not self.config.qnetd_node:
            return {"partition": [[*part, "qnetd"] for part in parts] if reach_qnetd else [*map(self.machines, parts), ["qnetd"]]}
        return {"partition": [self.machines(part) for part in parts]}

    def winners(self, splits: Sequence[Sequence[Nodes]], reach_qnetd: bool = True) -> list[list[Nodes]]:
        results = self.quorate(([self.partition(parts, reach_qnetd)], self.nodes) for parts in splits)
        return [[part for part in parts if up & set(part)] for parts, up in zip(splits, results)]

    def splits(self, *sizes: int) -> list[list[Nodes]]:
        """All splits into partitions with these votes, or all splits in two."""
        count, found = len(sizes) or 2, set()
        for places in itertools.product(range(count), repeat=len(self.nodes)):
            parts = sorted(tuple(node for node in self.nodes if places[node - 1] == part) for part in range(count))
            if all(parts) and (not sizes or sorted(map(self.votes, parts)) == sorted(sizes)):
                found.add(tuple(parts))
        return [list(parts) for parts in sorted(found)]

    def boots(self, sets: Sequence[Nodes]) -> list[bool]:
        return [bool(up) for up in self.quorate(
            ([{"crash": self.machines(self.nodes)}, SETTLE, {"start": {"nodes": self.machines(up), "together": True}}], up) for up in sets)]

    def boot_needs(self, fewest: int, most: int) -> bool:
        return (all(self.boots(self.sets(most))) and any(self.boots(self.sets(fewest)))
                and (fewest == 1 or not any(self.boots(self.sets(fewest - 1)))))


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


@claim(r"(?:The cluster stays quorate if any|Proxmox VE cluster: (?:any )?|in turn; up to|Reboot) ?(\d+|one|ONE) (?:of|may be down|node at)")
def tolerates(c: Cluster, count: str) -> bool:
    return c.tolerates(number(count))


@claim(r"(?:unreachable, the cluster stays quorate if|Until it returns,) any (\d+) of")
def tolerates_without_qnetd(c: Cluster, count: str) -> bool:
    return c.unserved().tolerates(int(count))


@claim(r"(The|unreachable, the) cluster stays quorate as long as one of")
def tolerates_all_but_one(c: Cluster, lead: str) -> bool:
    return (c if lead == "The" else c.unserved()).tolerates(len(c.nodes) - 1)


@claim(r"(\d+|one) of the \d+ nodes may be down\. If more are down, guests")
def tolerates_no_more(c: Cluster, count: str) -> bool:
    return not any(c.survives_anyhow(c.sets(number(count) + 1)))


@claim(r"nodes: up to (\d+) may be down, but")
def best_case(c: Cluster, count: str) -> bool:
    return any(c.survives_anyhow(c.sets(int(count)))) and (int(count) + 1 == len(c.nodes) or not any(c.survives_anyhow(c.sets(int(count) + 1))))


@claim(r"(?:The cluster can lose quorum if one node fails \(for example,|It depends on the node. Without) (nodes? [n\d ]+)")
def fatal_nodes(c: Cluster, nodes: str) -> bool:
    return not any(c.survives([named(nodes)]))


@claim(r"the other loses quorum: |[Tt]he other node loses quorum|The rest loses quorum")
def every_node_is_fatal(c: Cluster) -> bool:
    return not any(c.survives_anyhow(c.sets(1)))


@claim(r"ONE CAN BE TOO MANY|the others? can lose quorum: |the other nodes? can lose quorum")
def some_node_is_fatal(c: Cluster) -> bool:
    return not all(c.survives_anyhow(c.sets(1)))


@claim(r"IF THE NODE WITH QNETD IS DOWN")
def the_node_with_qnetd_is_fatal(c: Cluster) -> bool:
    return not any(c.survives([(c.config.qnetd_node,)]))


@claim(r"Its HA guests restart on another node|The quorate partition fences")
def no_node_is_fatal(c: Cluster) -> bool:
    return c.tolerates(1)


@claim(r"any (\d+) of its \d+ nodes fails?\. Nodes without a vote may be off in addition: ([^.]*)")
def voteless_nodes_are_spare(c: Cluster, count: str, nodes: str) -> bool:
    return all(c.survives_anyhow([down for down in c.sets() if len(set(down) - set(named(nodes))) <= int(count)]))


@claim(r"without a vote \(([^)]*)\) may be down, and also any (\d+)")
def voteless_nodes_and_others(c: Cluster, nodes: str, count: str) -> bool:
    return voteless_nodes_are_spare(c, count, nodes)


@claim(r"Requires (\d+) of the (\d+) (?:nodes|votes)(, or the half that wins the tie)?\.")
def required_votes(c: Cluster, quorum: str, expected: str, tie: str | None) -> bool:
    votes = [c.votes(c.rest(down)) for down in c.sets()]
    return all(kept == (left >= int(quorum)) or (bool(tie) and left == int(expected) // 2) for left, kept in zip(votes, c.survives(c.sets())))


@claim(r"Each node is quorate alone|either node stays quorate alone|both stay quorate|each such partition is quorate")
def each_node_alone(c: Cluster) -> bool:
    return all(c.survives(c.sets(*{len(c.nodes) - 1, max(1, len(c.nodes) - 2)})))


@claim(r"One node has (\d+) of \d+ votes and is quorate alone; without it, the others are not")
def one_node_decides(c: Cluster, votes: str) -> bool:
    node = (c.config.votes.index(int(votes)) + 1,)
    return c.survives([c.rest(node), node]) == [True, False]


@claim(r"so the last remaining node is not quorate")
def last_node_is_inquorate(c: Cluster) -> bool:
    return not any(c.survives(c.sets(len(c.nodes) - 1)))


@claim(r"(Remove|one vote, and remove) that line( and expected_votes)? to get the default of (\d+)")
def default_device_votes(c: Cluster, how: str, expected: str | None, votes: str) -> bool:
    options = tuple(option for option in c.config.options if not (expected and option.startswith("expected_votes")))
    advised = replace(c.config, options=options, device_votes=0, votes=c.config.votes if how == "Remove" else (1,) * len(c.nodes))
    return f"a quorum device with {votes} vote" in " ".join(c.changed(advised).explore("--depth", "1").split())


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


@claim(r"Use an odd number of votes, auto_tie_breaker or a quorum device")
def a_tie_breaker_helps(c: Cluster) -> bool:
    advised = [replace(c.config, options=(*c.config.options, "auto_tie_breaker: 1")),
               replace(c.config, options=(), algorithm="ffsplit", device_votes=1, qnetd_node=0)]
    return all(len(parts) == 1 for config in advised for parts in c.changed(config).winners(c.splits()))


@claim(r"exactly half of the votes stays quorate if it contains the (lowest|highest|first of nodes \d+).*? membership(?:, unless (\d+))?")
def tie_breaker(c: Cluster, which: str, too_many: str | None) -> bool:
    node = {"lowest": 1, "highest": len(c.nodes)}.get(which) or int(which.split()[-1])
    expected = json.loads(c.explore("--depth", "1", "--format", "json"))["expected_votes"]
    return all(c.survives([down for down in c.sets() if node not in down and len(down) < int(too_many or 99) and 2 * c.votes(c.rest(down)) == expected]))


@claim(r"No split brain \(two partitions quorate at the same time\) was found after any single")
def no_split_brain(c: Cluster) -> bool:
    return all(len(parts) < 2 for parts in c.winners(c.splits()))


@claim(r"A split brain is possible|SPLIT BRAIN IS POSSIBLE|CAN RUN TWICE")
def split_brain(c: Cluster) -> bool:
    """By a split, by a boot during a split, by nodes that fail in turn and boot again apart from the rest, or by a longer search."""
    runs: list[tuple[Nodes, list[Step]]] = []
    for down in c.sets():
        split, boot = c.partition([down, c.rest(down)]), {"start": {"nodes": c.machines(down), "together": True}}
        runs += [(down, [split]), (down, [{"crash": c.machines(down)}, SETTLE, split, boot]),
                 (down, [{"crash": c.machines(c.nodes)}, SETTLE, split, boot, {"start": {"nodes": c.machines(c.rest(down)), "together": True}}])]
        runs += [(down, [*[step for node in order for step in ({"crash": c.machines([node])}, SETTLE)], split, boot]) for order in (down, down[::-1])]
    results = c.quorate((steps, c.nodes) for _, steps in runs)
    return (any(up & set(down) and up - set(down) for (down, _), up in zip(runs, results))
            or any(way["kind"] == "split_brain" for depth in ("--depth=3", "--ways=0")
                   for way in json.loads(c.explore("--format", "json", depth))["ways"]))


@claim(r"(?:All nodes|every node)( but the one that is quorate alone)? loses? quorum(?: at once|, and those)")
def switch_fails(c: Cluster, but: str | None) -> bool:
    return len(c.winners([[(node,) for node in c.nodes]], reach_qnetd=False)[0]) == bool(but)


@claim(r"(?:vote (First .{,200}?))?A (?:QDevice|quorum device) on a (?:small )?host outside the cluster")
def adding_a_device(c: Cluster, first: str | None) -> bool:
    removed = (first or "") + " two_node" * (c.config.software == "pacemaker")
    options = tuple(option for option in c.config.options if option.split(":")[0].removesuffix("_node") not in removed)
    votes = (1,) * len(c.nodes) if "one vote" in removed else c.config.votes
    after, half = c.changed(Config(votes, options, "ffsplit", 1)), len(c.nodes) // 2
    return after.has_qnetd and all(len(parts) == 1 for parts in after.winners(after.splits(half, half))) and after.tolerates(1)


@claim(r"To (?:continue without the other nodes|make it quorate alone), run this command([^.]*)\..*? twice\.( corosync keeps[^.]*)?")
def lowering_expected_votes(c: Cluster, how: str, limit: str | None) -> bool:
    lost = [down for down, kept in zip(c.sets(), c.survives(c.sets())) if not kept and (c.config.software == "proxmox" or len(c.rest(down)) == 1)]
    more_than = re.search(r"more than (\d+)", limit or "")
    fewest = int(more_than[1]) + 1 if more_than else 99 if limit else int("at least one" in how)
    runs: list[tuple[list[Step], Nodes]] = []
    for down in lost:
        live = c.rest(down)
        votes = c.votes(live) if "votes" in how else len(live)
        # corosync refuses the second value while the device votes.
        values = [votes + (c.config.device_votes or len(c.nodes) - 1)] * (c.has_qnetd and "Total" in how) + [votes]
        if c.votes(live) >= fewest:
            runs.append(([{"crash": c.machines(down)}, SETTLE, *[{"setexpected": {"node": live[0], "votes": value}} for value in values]], live))
    return all(c.quorate(runs))


# ---- boots ----


@claim(r"wait until (?:any )?(\d+|both|all)(?: of the \d+)? nodes are up(?!, dep)|start as soon as their node")
def boot_needs(c: Cluster, count: str | None) -> bool:
    needed = int(count or 1) if count not in ("both", "all") else len(c.nodes)
    return c.boot_needs(needed, needed)


@claim(r"After a power outage, quorum needs (?:both|all) nodes")
def boot_needs_all(c: Cluster) -> bool:
    return c.boot_needs(len(c.nodes), len(c.nodes))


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


# ---- tables ----


def tolerance_row(c: Cluster, label: str, always: str, best: str) -> bool:
    count = 0 if always == "none" else len(c.nodes) - 1 if always == "all but one" else int(always.split()[1])
    most, how = count if best == "same" else int(best), "at once" if "at once" in label else label
    return (all(c.survives(c.sets(count), how) if count else []) and (not most or any(c.survives(c.sets(most), how)))
            and (most + 1 == len(c.nodes) or not any(c.survives(c.sets(most + 1), how))))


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
    if sizes := re.search(r"splits (\d+) \| (\d+)", label):
        kept = [bool(won) for won in c.winners([parts for parts in c.splits() if len(parts[0]) in map(int, sizes.groups())])]
    elif named(label):
        kept = [bool(won) for won in c.winners([[named(label), c.rest(named(label))]])]
    elif "isolated" in label:
        apart = ["qnetd"] * (c.has_qnetd and not c.config.qnetd_node)
        kept = [bool(up) for up in c.quorate(([{"partition": [c.machines(one), [*c.machines(c.rest(one)), *apart]]}], c.nodes) for one in c.sets(1))]
    else:
        kept = c.survives(c.sets(1), "stop" if "stopped" in label else "at once")
    return not any(kept) if time.startswith("until") else any(kept) if "until" in time else all(kept)


def loss_item(c: Cluster, text: str, example: Nodes) -> bool:
    """The item also stands for the other sets with these votes and the named nodes, as far as they lose quorum."""
    title, _, back = text.partition("Quorum returns when")
    like = [down for down in c.sets(len(example)) if set(named(title)) <= set(down)
            and sorted(c.votes([node]) for node in down) == sorted(c.votes([node]) for node in example)]
    like = [example] if "tie-breaker" in title else like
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


def check(program: str, directory: Path, config: Config) -> list[tuple[str, bool]]:
    """Each claim of the report, and whether it is true. There are none if corosync refuses the file."""
    cluster = Cluster(program, directory, config)
    report = cluster.explore("--depth", "1")
    if "\nSummary\n" not in report:
        return []
    text = " ".join(report.split())
    if "is NEVER QUORATE" in text:
        return [("never quorate", cluster.quorate([([], cluster.nodes)]) == [set()])]
    results = {f"{test.__name__}: {match[0][-120:]}": test(cluster, *match.groups())
               for pattern, test in CLAIMS for match in re.finditer(pattern, text)}
    return [*results.items(), *table_claims(cluster, report)]
