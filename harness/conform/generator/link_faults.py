"""The profile of harness.conform.links: 2 to 4 nodes with faults of links, nodes and the quorum server."""

import random
from dataclasses import dataclass, field
from typing import Any

from harness.conform.generator import Draw, Profile, Step, draw_steps, section

CONF = "corosync.conf"
DEVICE_TIMES = {"timeout": 2000, "sync_timeout": 6000}
TOKENS_MS = (1000, 1000, 1500, 3000)


@dataclass
class LinkDraw(Draw):
    """Adds the state of the network."""
    links: int = 1
    totem: dict[str, Any] = field(default_factory=dict)
    cuts: list[Step] = field(default_factory=list)
    server_is_down: bool = False
    longest_token_ms: int = 0

    def sides(self) -> tuple[list[int], list[int]]:
        """Two disjoint sets of nodes: mostly all nodes, else a single pair."""
        nodes = self.chance.sample(self.nodes, len(self.nodes))
        if self.chance.random() < 0.25:
            return nodes[:1], nodes[1:2]
        count = self.chance.randrange(1, len(nodes))
        return sorted(nodes[:count]), sorted(nodes[count:])

    def token_ms(self) -> int:
        """The longest effective token timeout so far."""
        self.longest_token_ms = max(self.longest_token_ms, self.totem["token"] + 650 * (len(self.nodes) - 2))
        return self.longest_token_ms


def cut_link(draw: LinkDraw) -> list[Step]:
    """One link or all, in one direction or both."""
    one, other = draw.sides()
    cut: Step = {"from": one, "to": other} if draw.chance.random() < 0.5 else {"between": [one, other]}
    if draw.links > 1 and draw.chance.random() < 0.85:
        cut["number"] = draw.chance.randrange(draw.links)
    draw.cuts.append(cut)
    return [{"link": {**cut, "up": False}}]


def restore_link(draw: LinkDraw) -> list[Step]:
    """Undoes one cut."""
    return [{"link": {**draw.cuts.pop(draw.chance.randrange(len(draw.cuts))), "up": True}}] if draw.cuts else []


def slow_link(draw: LinkDraw) -> list[Step]:
    """A latency that the timeouts tolerate."""
    change: Step = {"between": list(draw.sides()), "latency": f"{draw.chance.choice((1, 5, 20))}ms"}
    return [{"link": {**change, "number": draw.chance.randrange(draw.links)} if draw.links > 1 else change}]


def isolate(draw: LinkDraw) -> list[Step]:
    """A partition."""
    return [{"isolate": draw.sides()[0]}]


def heal(draw: LinkDraw) -> list[Step]:
    """Undoes all faults of the network."""
    draw.cuts.clear()
    return [{"heal": "all"}]


def short_outage(draw: LinkDraw) -> list[Step]:
    """A cut or a pause that ends before the cluster has settled."""
    node, after = draw.chance.choice(draw.running()), f"{draw.chance.randrange(100, 3 * draw.token_ms())}ms"
    if draw.chance.random() < 0.5:
        return [{"pause": node}, {"resume": node, "after": after}]
    return [{"isolate": node}, {**heal(draw)[0], "after": after}]


def pause(draw: LinkDraw) -> list[Step]:
    """Pauses a node, or resumes the paused one."""
    if draw.paused:
        return [{"resume": draw.paused.pop()}]
    node = draw.chance.choice(draw.running())
    draw.paused.add(node)
    return [{"pause": node}]


def power(draw: LinkDraw) -> list[Step]:
    """Takes a node down, or starts the one that is down."""
    if draw.down and draw.chance.random() < 0.7:
        return [{"start": draw.down.pop()}]
    node, verb = draw.chance.choice(draw.running()), draw.chance.choice(("crash", "stop", "restart"))
    if len(draw.down) + 1 == len(draw.nodes):  # with no node up, there is nothing to compare
        verb = "restart"
    if verb != "restart":
        draw.down.add(node)
    return [{verb: node}]


def reload(draw: LinkDraw) -> list[Step]:
    """Another token timeout, pong count or votes, or the same file again."""
    kind = draw.chance.choice(("token", "token", "token", "pongs", "votes", "same"))
    if kind == "token":
        draw.totem = {**draw.totem, "token": draw.chance.choice((1000, 2000, 3000, 6000))}
    elif kind == "pongs" and (draw.links > 1 or draw.totem.get("transport") == "knet"):
        draw.totem = {**draw.totem, "knet_pong_count": draw.chance.randint(1, 4)}
    elif kind == "votes" and not draw.quorum:
        return [{"reload": {"nodes": [{"nodeid": node, "quorum_votes": draw.chance.choice((1, 1, 2))} for node in draw.nodes]}}]
    return [{"reload": {"totem": draw.totem}}]


def disturb_device(draw: LinkDraw) -> list[Step]:
    """A fault of the quorum server, or of a node's path to it."""
    if "device" not in draw.quorum:
        return []
    if draw.server_is_down or draw.chance.random() < 0.5:
        draw.server_is_down = not draw.server_is_down
        return [{draw.chance.choice(("crash", "stop")) if draw.server_is_down else "start": "qnetd"}]
    draw.cuts.append({"between": [[draw.chance.choice(draw.nodes)], ["qnetd"]]})
    return [{"link": {**draw.cuts[-1], "up": False}}]


def settling_ms(draw: LinkDraw) -> int:
    """Long enough for real daemons to settle."""
    return max(12000, 5 * draw.token_ms())


PROFILE: Profile[LinkDraw] = Profile(
    begin=lambda draw: [{"start": {"nodes": "all", "together": draw.chance.random() < 0.5}}],
    before_fault=lambda draw: [{"wait": f"{settling_ms(draw) + draw.chance.randrange(1000)}ms"}] if draw.chance.random() < 0.6 else [],
    faults={cut_link: 10, restore_link: 4, slow_link: 1, isolate: 1, heal: 2, short_outage: 2, pause: 3, power: 3, reload: 3, disturb_device: 4},
    end=lambda draw: [{"wait": f"{settling_ms(draw)}ms"}],
    fault_count=(3, 6), needs_running_node=True)


def draw_quorum(chance: random.Random, count: int) -> dict[str, Any]:
    """The quorum section."""
    if chance.random() < 0.25:
        algorithm = chance.choice(("ffsplit", "ffsplit", "lms"))
        return {"device": {"model": "net", "votes": 1 if algorithm == "ffsplit" else count - 1, **DEVICE_TIMES,
                           "net": {"host": "qnetd", "algorithm": algorithm}}}
    sections: list[dict[str, Any]] = [{}, {}, {}, {"two_node" if count == 2 else "wait_for_all": 1}]
    return chance.choice(sections)


def draw_cluster(chance: random.Random) -> LinkDraw:
    """A cluster that has not started yet."""
    count, links = chance.choice((2, 3, 3, 3, 4)), chance.choice((1, 1, 2, 2, 2, 3))
    totem: dict[str, Any] = {"token": chance.choice(TOKENS_MS)}
    transport = chance.choice(("knet", "knet", "udpu", None) if links == 1 else ("knet", None))
    if transport:
        totem["transport"] = transport
    if links > 1 and chance.random() < 0.25:
        totem["link_mode"] = chance.choice(("active", "rr"))
    if transport == "knet" and chance.random() < 0.2:
        totem["knet_pong_count"] = chance.choice((1, 3))
    if transport == "knet" and chance.random() < 0.1:
        totem.update(knet_ping_interval=200, knet_ping_timeout=chance.choice((600, 1000)))
    return LinkDraw(chance, list(range(1, count + 1)), draw_quorum(chance, count), links=links, totem=totem)


def conf_with_priorities(draw: LinkDraw) -> str:
    """Only a corosync.conf can give links a priority."""
    interfaces = "".join(section("interface", {"linknumber": link, "knet_link_priority": draw.chance.randrange(4)}) for link in range(draw.links))
    nodes = "".join(section("node", {"nodeid": node, **{f"ring{link}_addr": f"10.{link}.0.{node}" for link in range(draw.links)}, "name": f"n{node}"})
                    for node in draw.nodes)
    return (section("totem", {"version": 2, "cluster_name": "links"}, interfaces) + section("nodelist", {}, nodes) +
            section("quorum", {"provider": "corosync_votequorum", **draw.quorum}))


def draw_scenario(seed: int) -> tuple[dict[str, Any], str]:
    """The scenario, and the text of its corosync.conf if it has one."""
    chance = random.Random(seed)
    draw = draw_cluster(chance)
    scenario: dict[str, Any] = {"scenario": f"links-{seed}", "totem": draw.totem, "steps": draw.steps}
    conf = conf_with_priorities(draw) if draw.links > 1 and chance.random() < 0.25 else ""
    conf = conf.replace("host: qnetd\n", "host: qnetd\ntls: off\n")  # making certificates takes seconds
    scenario["cluster"] = {"corosync_conf": CONF} if conf else {
        "nodes": len(draw.nodes), "links": draw.links, "quorum": draw.quorum, "qnetd": "device" in draw.quorum}
    draw_steps(draw, PROFILE)
    return scenario, conf
