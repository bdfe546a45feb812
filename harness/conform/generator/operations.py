"""Five families of scenarios about what operators do. Steps come when the cluster has settled, or at a random time of the change before."""

import random
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from harness.conform.generator import Draw, Profile, Step, draw_steps

PHASES = 3
IDLE_MS = 12000  # knet's timers have returned to normal by then
GAP_MIN_MS = 400  # a clean stop takes 300 ms in real time and in the simulator, but 50 ms in virtual time
END_MS = 45000  # longer than a ring change with qnetd's verdict, or with last_man_standing_window


@dataclass
class OperationDraw(Draw):
    """Adds the settings, and the faults that are in effect."""
    cluster: dict[str, Any] = field(default_factory=dict)
    is_split: bool = False
    is_server_down: bool = False
    down_link: Step | None = None
    listed: int = 0  # the nodelist has the nodes up to this one
    late_clients: int = 0
    change_ms: int = 0  # about how long the last change takes


Operation = Callable[[OperationDraw], list[Step]]


def timed(draw: OperationDraw, step: Step, change_ms: int, percent: int = 60) -> list[Step]:
    """Mostly, the step comes while the change before it may still go on."""
    if draw.change_ms and draw.chance.randrange(100) < percent:
        step = {**step, "after": f"{draw.chance.randint(GAP_MIN_MS, draw.change_ms)}ms"}
    draw.change_ms = change_ms
    return [step]


def loss_ms(draw: OperationDraw) -> int:
    """A little more than the others take to give up a silent node."""
    return (3000 + 650 * (draw.listed - 2)) * 5 // 2 + 4000 * ("qnetd" in draw.cluster)


def take_down(draw: OperationDraw) -> list[Step]:
    """One node goes, unless it is the last."""
    if len(draw.running()) < 2:
        return []
    node, verb = draw.chance.choice(draw.running()), draw.chance.choice(("crash", "crash", "kill", "stop"))
    draw.down.add(node)
    return timed(draw, {verb: node}, 2000 if verb == "stop" else loss_ms(draw))


def boot(draw: OperationDraw) -> list[Step]:
    """A node of the nodelist starts."""
    nodes = sorted(node for node in draw.down if node <= draw.listed)
    if not nodes:
        return []
    node = draw.chance.choice(nodes)
    draw.down.remove(node)
    return timed(draw, {"start": node}, 6000)


def split_or_heal(draw: OperationDraw) -> list[Step]:
    """Several of these in a row are a flapping network. Both sides reach qnetd."""
    draw.is_split = not draw.is_split
    if not draw.is_split:
        return timed(draw, {"heal": "all"}, 6000)
    side = sorted(draw.chance.sample(draw.nodes, draw.chance.randint(1, len(draw.nodes) // 2)))
    return timed(draw, {"partition": [side, [node for node in draw.nodes if node not in side]]}, loss_ms(draw))


def pause(draw: OperationDraw) -> list[Step]:
    """A daemon stalls and continues. Every third stalls again soon."""
    node = draw.chance.choice(draw.running())
    steps = timed(draw, {"pause": node}, loss_ms(draw) * 3 // 2, 30) + timed(draw, {"resume": node}, 3000, 100)
    if draw.chance.randrange(3) == 0:
        steps += timed(draw, {"pause": node}, 6000, 100) + timed(draw, {"resume": node}, 6000, 100)
    return steps


def rolling_restart(draw: OperationDraw) -> list[Step]:
    """Of all running nodes but one, whose tracker sees it."""
    nodes = draw.running()
    nodes.remove(draw.chance.choice(nodes))
    if not nodes:
        return []
    draw.change_ms = 0
    return [{"restart": {"nodes": nodes, "down": f"{draw.chance.randint(1000, 6000)}ms"} if draw.chance.randrange(2) else nodes}]


def switch_link(draw: OperationDraw) -> list[Step]:
    """One of two links of a node fails, or works again."""
    if draw.down_link:
        link, draw.down_link = {**draw.down_link, "up": True}, None
    else:
        node = draw.chance.choice(draw.nodes)
        link = draw.down_link = {"between": [[node], [other for other in draw.nodes if other != node]], "number": draw.chance.randrange(2), "up": False}
    return timed(draw, {"link": link}, 20000)


def switch_server(draw: OperationDraw) -> list[Step]:
    """qnetd goes, or starts again."""
    draw.is_server_down = not draw.is_server_down
    return timed(draw, {draw.chance.choice(("stop", "crash")) if draw.is_server_down else "start": "qnetd"}, 20000)


def reload(draw: OperationDraw) -> list[Step]:
    """The nodelist loses its last node if that is down, or gains one; or the quorum section changes."""
    if draw.listed in draw.down and draw.listed > 2:
        draw.listed -= 1
        return timed(draw, {"reload": {"nodes": draw.listed}}, 3000, 80)
    if draw.chance.randrange(2):
        draw.listed += 1
        draw.down.add(draw.listed)
        draw.nodes = sorted({*draw.nodes, draw.listed})
        return timed(draw, {"reload": {"nodes": draw.listed}}, 3000, 80)
    option = "two_node" if draw.listed == 2 else draw.chance.choice(("wait_for_all", "auto_tie_breaker"))
    return timed(draw, {"reload": {"quorum": {option: 1}}}, 3000, 80)


def lose_last_node(draw: OperationDraw) -> list[Step]:
    """So that a reload can remove it."""
    if draw.listed in draw.down or len(draw.running()) < 2:
        return []
    draw.down.add(draw.listed)
    return timed(draw, {"crash": draw.listed}, loss_ms(draw))


def set_votes(draw: OperationDraw) -> list[Step]:
    """Expected votes, or a node's own."""
    node = draw.chance.choice(draw.running())
    client = {"node": node, "client": f"admin{len(draw.steps)}"}
    if draw.chance.randrange(2):
        return timed(draw, {"setexpected": {**client, "expected_votes": draw.chance.randint(1, draw.listed + 1)}}, 0)
    return timed(draw, {"setvotes": {**client, "votes": draw.chance.randint(1, 2)}}, 0)


def change_and_track(draw: OperationDraw) -> list[Step]:
    """A new client starts to track, or asks, about when a ring forms."""
    draw.change_ms = 0
    steps = draw.chance.choice((take_down, boot, boot, split_or_heal))(draw)
    changed = {node for step in steps for node in step.values() if isinstance(node, int)}
    if not steps or not (nodes := [node for node in draw.running() if node not in changed]):
        return steps
    draw.late_clients += 1
    client: Step = {"node": draw.chance.choice(nodes), "client": f"late{draw.late_clients}"}
    calls: list[Step] = [{"trackstart": {**client, "flags": flags}} for flags in ("CURRENT", "CHANGES", "CHANGES_ONLY")]
    call = draw.chance.choice([*calls, {"getinfo": client}])
    return [*steps, {**call, "after": f"{draw.chance.randint(max(GAP_MIN_MS, draw.change_ms // 3), draw.change_ms)}ms"}]


def end(draw: OperationDraw) -> list[Step]:
    """A `wait` right after a `link` step would not wait for the cluster to settle, so a call comes between them."""
    call = [{"getinfo": {"node": draw.running()[0], "client": "last"}}] if "link" in draw.steps[-1] else []
    return [*call, {"wait": f"{END_MS}ms"}]


def choose_plain_cluster(draw: OperationDraw) -> None:
    """With the usual features."""
    features = draw.chance.choice(((), (), (), ("wait_for_all",), ("two_node",) if len(draw.nodes) == 2 else ("auto_tie_breaker", "wait_for_all")))
    draw.quorum.update(dict.fromkeys(features, 1))


def choose_two_links(draw: OperationDraw) -> None:
    """The same on two links."""
    choose_plain_cluster(draw)
    draw.cluster["links"] = 2


def choose_server(draw: OperationDraw) -> None:
    """With either algorithm."""
    draw.cluster["qnetd"] = True
    is_ffsplit = len(draw.nodes) % 2 == 0 and draw.chance.randrange(3)
    draw.quorum["device"] = {"model": "net", "votes": 1, "net": {"algorithm": "ffsplit"}} if is_ffsplit else {"model": "net", "net": {"algorithm": "lms"}}


def choose_last_man_standing(draw: OperationDraw) -> None:
    """In every third cluster."""
    if draw.chance.randrange(3) == 0:
        draw.quorum.update(last_man_standing=1, last_man_standing_window=20000)


class Family(NamedTuple):
    """A kind of scenario."""
    title: str
    sizes: tuple[int, ...]
    choose_cluster: Callable[[OperationDraw], None]
    operations: dict[Operation, int]  # with their weights
    operation_count: tuple[int, int]


FAMILIES = {
    "restarts": Family("Rolling restarts, boots, flapping, pauses", (2, 3, 3, 3, 4, 5), choose_plain_cluster,
                       {rolling_restart: 1, take_down: 2, boot: 4, split_or_heal: 3, pause: 2}, (2, 4)),
    "two-links": Family("Two links", (2, 3, 3, 4), choose_two_links, {switch_link: 5, take_down: 1, boot: 2}, (2, 4)),
    "qnetd": Family("qnetd", (2, 2, 2, 3, 4), choose_server, {take_down: 3, boot: 4, split_or_heal: 2, switch_server: 1}, (1, 3)),
    "votes": Family("Reloads, votes, `last_man_standing`", (3, 3, 4, 5), choose_last_man_standing,
                    {lose_last_node: 3, take_down: 1, boot: 1, reload: 4, set_votes: 2}, (2, 4)),
    "tracking": Family("Tracking during a change", (2, 3, 3, 3, 4, 5), choose_plain_cluster, {change_and_track: 1}, (1, 3)),
}


def draw_scenarios(name: str, seed: int) -> list[dict[str, Any]]:
    """One scenario in each phase of the token, the pings and qnetd's heartbeats."""
    family, chance = FAMILIES[name], random.Random(f"{name} {seed}")
    size = chance.choice(family.sizes)
    draw = OperationDraw(chance, list(range(1, size + 1)), {}, listed=size)
    family.choose_cluster(draw)
    scenario: dict[str, Any] = {
        "scenario": f"{name}-{seed}", "cluster": {"nodes": size, **draw.cluster, "quorum": draw.quorum},
        "totem": {"transport": "knet" if "links" in draw.cluster or chance.randrange(4) else "udpu"}}
    if chance.randrange(8) == 0:
        scenario["network"] = {"latency": f"{chance.choice((2, 5, 10, 20))}ms"}
    before: list[Step] = [{"start": "all"}, {"wait": f"{IDLE_MS}ms"}]
    before += [{"trackstart": {"node": node, "client": f"t{node}", "flags": "CHANGES_ONLY"}} for node in draw.nodes]
    draw_steps(draw, Profile(lambda _: [], lambda _: [], family.operations, end, family.operation_count, True))
    idle_ms, shift_ms = chance.randint(1000, 9000), chance.randint(2300, 3000)
    return [{**scenario, "steps": [*before, {"wait": f"{idle_ms + phase * shift_ms}ms"}, *draw.steps]} for phase in range(PHASES)]
