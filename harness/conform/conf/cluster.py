"""Random corosync.conf files, and what scenarios on them show."""

import itertools
import json
import random
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from harness.support import votesim

Step = dict[str, Any]
Event = dict[str, Any]
Nodes = tuple[int, ...]
ORDERS_MAX = 120
PHASES = 5
SETTLE: Step = {"wait": "100s"}


@dataclass(frozen=True)
class Config:
    votes: Nodes
    options: tuple[str, ...] = ()
    algorithm: str = ""
    device_votes: int = 0
    qnetd_node: int = 0
    links: int = 1
    totem: tuple[str, ...] = ()
    software: str = "proxmox"
    net: tuple[str, ...] = ()
    interface: tuple[str, ...] = ()  # of the last link
    stray: str = ""  # the addresses of the last node, with {} for the link

    def address(self, node: int, link: int) -> str:
        return self.stray.format(link) if self.stray and node == len(self.votes) else f"10.{link}.0.{node}"

    def text(self) -> str:
        lines = ["nodelist {"]
        for node, votes in enumerate(self.votes, 1):
            lines += ["node {", f"name: n{node}", f"nodeid: {node}", f"quorum_votes: {votes}"]
            lines += [f"ring{link}_addr: {self.address(node, link)}" for link in range(self.links)] + ["}"]
        lines += ["}", "quorum {", "provider: corosync_votequorum", *self.options]
        if self.algorithm:
            lines += ["device {", "model: net", *[f"votes: {self.device_votes}"] * bool(self.device_votes)]
            lines += ["net {", f"algorithm: {self.algorithm}", f"host: 10.0.0.{self.qnetd_node or 99}", *self.net, "}", "}"]
        lines += ["}", "totem {", "version: 2", "cluster_name: lab", *self.totem]
        if self.interface:
            lines += ["interface {", f"linknumber: {self.links - 1}", *self.interface, "}"]
        return "\n".join([*lines, "}\n"])

    def without(self, *keys: str) -> "Config":
        def rest(lines: tuple[str, ...]) -> tuple[str, ...]:
            return tuple(line for line in lines if line.partition(":")[0] not in keys)
        return replace(self, options=rest(self.options), totem=rest(self.totem), net=rest(self.net), interface=rest(self.interface))

    def with_totem(self, **values: object) -> "Config":
        rest = self.without(*values)
        return replace(rest, totem=(*rest.totem, *[f"{key}: {value}" for key, value in values.items()]))

    def for_corosync3(self) -> "Config":
        """corosync 3 refuses the redundant rings of corosync 2, which also has a shorter default token."""
        if "rrp_mode: passive" not in self.totem:
            return self
        return replace(self.without("rrp_mode").with_totem(token=self.number("token", 1000)), links=1)

    def number(self, key: str, default: int) -> int:
        return next((int(line.split()[1]) for line in self.totem if line.startswith(f"{key}:")), default)


def with_random_network(config: Config, rng: random.Random) -> Config:
    token = rng.choice([0] * 6 + [1000, 5000, 10000, 20000, 30000, 60000])
    transport = ["transport: udpu", "rrp_mode: passive"][:rng.choice([0] * 8 + [1, 2])]
    links = 2 if len(transport) == 2 else 1 if transport else rng.choice([1, 1, 2, 2, 3])
    chances = {f"token: {token}": bool(token), f"consensus: {2 * (token or 3000) + 9000}": 0.1, f"token_coefficient: {rng.choice([0, 125, 2000])}": 0.15,
               f"token_retransmits_before_loss_const: {rng.choice([10, 20])}": 0.15, f"join: {rng.choice([60, 1000])}": 0.1,
               "link_mode: active": 0 if transport else 0.1}
    interface = rng.choice([()] * 6 + [("knet_link_priority: 5",), (f"knet_pong_count: {rng.choice([1, 5])}",),
                                       ("knet_ping_interval: 200", "knet_ping_timeout: 5000")])
    return replace(config, links=links, totem=(*transport, *[line for line, chance in chances.items() if rng.random() < chance]),
                   interface=() if transport else interface, stray=rng.choice([""] * 14 + ["127.0.{}.1", "10.{}.0.1"]))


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
    net = rng.choice([()] * 4 + [("tie_breaker: highest",), ("tie_breaker: 2",), ("keep_active_partition_tie_breaker: off",)])
    config = Config(tuple(votes), tuple(options), algorithm, 1 if algorithm == "ffsplit" else rng.choice([0, 0, 1]),
                    int(rng.random() < 0.15), software=rng.choice(["proxmox", "proxmox", "pacemaker"]), net=net)
    return with_random_network(config, rng)


def random_pair(seed: int) -> tuple[Config, Config]:
    """Two files of one cluster, which differ in one part."""
    config, rng = random_config(seed), random.Random(seed)
    other = next(other for other in map(random_config, itertools.count(-10 * seed - 1, -1)) if len(other.votes) == len(config.votes))
    parts = rng.choice([["votes"], ["options", "algorithm", "device_votes", "net"], ["links", "totem", "interface"]])
    return config, replace(config, **{part: getattr(other, part) for part in parts})


class Cluster:
    """Runs steps on a settled cluster. Without `served`, qnetd is down from the start."""

    def __init__(self, program: str, directory: Path, config: Config, served: bool = True) -> None:
        self.program, self.directory, self.config, self.served = program, directory, config, served
        self.nodes = tuple(range(1, len(config.votes) + 1))
        self.has_qnetd = config.algorithm == "lms" or (config.algorithm == "ffsplit" and set(config.votes) == {1})
        self.results: dict[str, list[Event]] = {}
        self.reports: dict[tuple[str, ...], str] = {}

    def changed(self, config: Config) -> "Cluster":
        return Cluster(self.program, self.directory, config)

    def unserved(self) -> "Cluster":
        return Cluster(self.program, self.directory, self.config, served=False)

    def call(self, config: Config, *arguments: str) -> str:
        (self.directory / "corosync.conf").write_text(config.text())
        return votesim(self.program, *arguments, cwd=self.directory).stdout

    def explore(self, *options: str) -> str:
        if options not in self.reports:
            self.reports[options] = self.call(self.config, "explore", "corosync.conf", "--for", self.config.software, "--examples", "0", *options)
        return self.reports[options]

    def text(self) -> str:
        return " ".join(self.explore("--depth", "1").split())

    def events(self, runs: Iterable[list[Step]]) -> list[list[Event]]:
        """For each list of steps, the replies and callbacks of the client q."""
        begin: list[Step] = [{"start": {"nodes": "all", "together": True}}, {"wait": "5s"}]
        if self.has_qnetd and not self.served:
            begin += [{"crash": "qnetd"}, SETTLE]
        keys = [json.dumps([*begin, *steps]) for steps in runs]
        new = [key for key in dict.fromkeys(keys) if key not in self.results]
        if new:
            cluster = json.dumps({"corosync_conf": "corosync.conf", "qnetd": self.has_qnetd})
            (self.directory / "runs.yaml").write_text(
                "---\n".join(f'{{"scenario": "r{i}", "cluster": {cluster}, "steps": {key}}}\n' for i, key in enumerate(new)))
            for line in self.call(self.config.for_corosync3(), "run", "runs.yaml", "--trace", "-").splitlines():
                if '"client":"q"' in line:
                    event = json.loads(line)
                    self.results.setdefault(new[int(event.get("scenario", "r0")[1:])], []).append(event)
        return [self.results[key] for key in keys]

    def quorate(self, runs: Iterable[tuple[list[Step], Nodes]]) -> list[set[int]]:
        """For each list of steps, those of its live nodes that are quorate in the end."""
        results = self.events([*steps, SETTLE, {"getquorate": {"node": live, "client": "q"}}] for steps, live in runs)
        return [{event["node"] for event in events if event.get("quorate")} for events in results]

    def callbacks(self, faults: Sequence[list[Step]]) -> list[list[Event]]:
        """Each fault is injected at several moments. The callbacks that follow it, with the seconds since then as t."""
        moments = random.Random(0)
        track: list[Step] = [{"trackstart": {"node": "all", "client": "q", "flags": ["CHANGES"]}}]
        mark: Step = {"getinfo": {"node": 1, "client": "q"}}
        results = []
        for events in self.events([*track, {"wait": f"{moments.randrange(10000, 40000)}ms"}, mark, *fault, SETTLE]
                                  for fault in faults for _ in range(PHASES)):
            at = [event.get("reply") for event in events].index("getinfo")
            results.append([event | {"t": (event["t"] - events[at]["t"]) / 1e9} for event in events[at:] if "callback" in event])
        return results

    def stalls(self, faults: Sequence[list[Step]]) -> list[float]:
        """Seconds until the last node is quorate in its new ring, for the runs in which some node is."""
        results = []
        for events in self.callbacks(faults):
            since: dict[int, float] = {}
            for event in events:
                if event.get("quorate"):
                    since.setdefault(event["node"], event["t"])
                else:
                    since.pop(event["node"], None)
            results += [max(since.values())] if since else []
        return results

    def drops(self, faults: Sequence[list[Step]]) -> list[bool]:
        return [any(len(event.get("members", self.nodes)) < len(self.nodes) for event in events) for events in self.callbacks(faults)]

    def outages(self, kind: str, seconds: float) -> list[list[Step]]:
        """For each node, an outage or a pause."""
        after = f"{round(seconds * 1000)}ms"
        return [[{"pause": node}, {"resume": node, "after": after}] if kind == "pause"
                else [self.isolation((node,)), {"heal": "all", "after": after}] for node in self.nodes]

    def link_failures(self) -> list[list[Step]]:
        return [[{"link": {"between": self.sets(1), "number": link, "up": False}}] for link in range(self.config.links)]

    def isolation(self, nodes: Nodes) -> Step:
        apart = ["qnetd"] * (self.has_qnetd and not self.config.qnetd_node)
        return {"partition": [self.machines(nodes), [*self.machines(self.rest(nodes)), *apart]]}

    def votes(self, nodes: Iterable[int]) -> int:
        return sum(self.config.votes[node - 1] for node in nodes)

    def rest(self, nodes: Sequence[int]) -> Nodes:
        return tuple(node for node in self.nodes if node not in nodes)

    def sets(self, *sizes: int) -> list[Nodes]:
        return [nodes for size in sizes or self.nodes[:-1] for nodes in itertools.combinations(self.nodes, size)]

    def halves(self) -> list[Nodes]:
        return [self.nodes[:len(self.nodes) // 2], self.nodes[len(self.nodes) // 2:]]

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
