"""The profile of `real_time.py --count`: 1 to 6 nodes with any votequorum feature, node failures, partitions, reloads and library calls.

Nothing is asked of a daemon that is down, a quorum device polls from a connection that tracks, and waits outlast the configured timers.
"""

import random
from collections import Counter
from dataclasses import dataclass, field
from typing import Any

from harness.conform.generator import Draw, Profile, Step, draw_steps

TOKEN_MS = 600  # the pauses and waits are chosen for it
TRACKER = "tracker"  # each running node has this client, so that every change is compared
DEVICE_NAME = "qd"
DEVICE_TIMEOUTS_MS = [(3000, 4000), (30000, 30000), (60000, 60000)]
WINDOWS_MS = [1500, 2000, 2500]
AFTER_WINDOW_MS = 3200
FEATURES = ["votes", "expected_votes", "two_node", "wait_for_all", "auto_tie_breaker", "last_man_standing", "allow_downscale",
            "expected_votes_tracking", "device"]


@dataclass
class ClientDraw(Draw):
    """Adds the configuration, the partitions and the clients."""
    features: set[str] = field(default_factory=set)  # that the cluster was drawn for
    votes: dict[int, int] = field(default_factory=dict)
    device_timeouts_ms: tuple[int, int] = DEVICE_TIMEOUTS_MS[0]
    haste: float = 0  # the probability that a change is not left to settle
    is_unsettled: bool = False
    partitions: list[list[int]] = field(default_factory=list)
    boots: Counter[int] = field(default_factory=Counter)
    trackers: set[tuple[int, str]] = field(default_factory=set)  # node and client
    context: int = 0

    def nodelist(self) -> list[dict[str, int]]:
        """As a scenario has it."""
        return [{"nodeid": node, **({"quorum_votes": self.votes[node]} if node in self.votes else {})} for node in self.nodes]

    def any_running(self) -> int:
        """A node that can be asked."""
        return self.chance.choice(sorted(self.running()))

    def some(self, nodes: list[int]) -> list[int]:
        """Mostly one of them."""
        return sorted(self.chance.sample(sorted(nodes), min(len(nodes), self.chance.choice([1, 1, 1, 1, 2, 3]))))


def wait(milliseconds: int) -> Step:
    """A step."""
    return {"wait": f"{milliseconds}ms"}


def call(verb: str, node: int, client: str, **arguments: Any) -> Step:
    """A library call."""
    return {verb: {"node": node, "client": client, **arguments}}


def change(draw: ClientDraw, step: Step) -> list[Step]:
    """A change of nodes or of the network, after which the cluster may get no time to settle."""
    draw.is_unsettled = draw.chance.random() < draw.haste
    if not draw.is_unsettled:
        return [step]
    return [step, {**wait(draw.chance.choice([20, 100, 300, 1000, 2500]) if draw.chance.random() < 0.7 else 0), "settle": False}]


def settled(draw: ClientDraw, *steps: Step) -> list[Step]:
    """Steps after which the cluster settles."""
    draw.is_unsettled = False
    return list(steps)


def boot(draw: ClientDraw, nodes: list[int], together: bool) -> list[Step]:
    """Always settles, since what a tracker sees of its own node's start is a race."""
    draw.down -= set(nodes)
    draw.boots.update(nodes)
    trackers = [call("trackstart", node, TRACKER, context=0, flags=["CURRENT", "CHANGES"]) for node in nodes]
    return settled(draw, {"start": {"nodes": nodes, "together": together}}, *trackers)


def take_down(draw: ClientDraw, verb: str, nodes: list[int]) -> Step:
    """A crash or a stop, which also ends the nodes' clients."""
    draw.down |= set(nodes)
    draw.trackers = {tracker for tracker in draw.trackers if tracker[0] not in nodes}
    return {verb: nodes}


def track(draw: ClientDraw, node: int, client: str, flags: int | None = None) -> Step:
    """Starts tracking, by default with random flags."""
    if flags is None:
        flags = draw.chance.choice([0, 1, 2, 2, 2, 3, 4, 4, 5, 6, 7, draw.chance.choice([8, 10, 0x80000000, 0xffffffff])])
    draw.context += 1
    draw.trackers.add((node, client))
    return call("trackstart", node, client, context=draw.context, flags=flags)


def poll(draw: ClientDraw, node: int, probability: float) -> Step:
    """A poll that casts the vote with this probability."""
    return call("qdevice_poll", node, "q", name=DEVICE_NAME, cast_vote=int(draw.chance.random() < probability), ring="current")


def register_device(draw: ClientDraw, node: int) -> list[Step]:
    """What a quorum device does when it starts."""
    steps = [track(draw, node, "q", 2), call("qdevice_register", node, "q", name=DEVICE_NAME)]
    return [*steps, poll(draw, node, 0.85)] if draw.chance.random() < 0.85 else steps


def crash(draw: ClientDraw) -> list[Step]:
    """Of up to three nodes."""
    return change(draw, take_down(draw, "crash", draw.some(draw.running()))) if draw.running() else []


def stop(draw: ClientDraw) -> list[Step]:
    """Of one node, since real daemons are stopped one after the other."""
    return change(draw, take_down(draw, "stop", [draw.any_running()])) if draw.running() else []


def start(draw: ClientDraw) -> list[Step]:
    """Of up to three nodes, with new clients."""
    if not draw.down:
        return []
    nodes = draw.some(list(draw.down))
    steps = boot(draw, nodes, draw.chance.random() >= 0.8)
    for node in nodes:
        if "device" in draw.features and draw.chance.random() < 0.6:
            steps += register_device(draw, node)
        elif draw.chance.random() < 0.4:
            steps.append(track(draw, node, "t0"))
    return steps


def restart(draw: ClientDraw) -> list[Step]:
    """Before the others have noticed that the node was gone."""
    if not draw.running():
        return []
    node = draw.any_running()
    down = take_down(draw, draw.chance.choice(["crash", "crash", "stop"]), [node])
    up, tracker = boot(draw, [node], False)
    return [down, {**up, "settle": False}, tracker]


def partition(draw: ClientDraw) -> list[Step]:
    """Into two or three, and rarely from one partition straight to another."""
    if len(draw.nodes) == 1 or (draw.partitions and draw.chance.random() >= 0.3):
        return []
    groups: list[list[int]] = [[] for _ in range(2 if draw.chance.random() < 0.8 else 3)]
    for node in draw.nodes:
        draw.chance.choice(groups).append(node)
    groups = [sorted(group) for group in groups if group]
    draw.partitions = groups if len(groups) > 1 else [draw.nodes[:1], draw.nodes[1:]]
    return change(draw, {"partition": draw.partitions})


def heal(draw: ClientDraw) -> list[Step]:
    """Undoes the partition."""
    if not draw.partitions:
        return []
    draw.partitions = []
    return change(draw, {"heal": "all"})


def pause(draw: ClientDraw) -> list[Step]:
    """Well below or well above the token timeout."""
    if len(draw.running()) < 2:
        return []
    node = draw.any_running()
    return settled(draw, {"pause": node}, {"resume": node, "after": f"{draw.chance.choice([200, 400, 8000])}ms"})


def idle(draw: ClientDraw) -> list[Step]:
    """Lets votequorum's timers expire."""
    return [wait(AFTER_WINDOW_MS if draw.features & {"last_man_standing", "device"} else 500)]


def mostly_awaited(draw: ClientDraw, step: Step) -> list[Step]:
    """A call that sends a message."""
    return [step, wait(400)] if draw.chance.random() < 0.8 else [step]


def set_expected(draw: ClientDraw) -> list[Step]:
    """Any value, valid or not."""
    if not draw.running():
        return []
    node, total = draw.any_running(), sum(draw.votes.get(node, 1) for node in draw.nodes)
    return mostly_awaited(draw, call("setexpected", node, "op", votes=draw.chance.choice([draw.chance.randint(0, 2 * len(draw.nodes) + 2), total, 300])))


def set_votes(draw: ClientDraw) -> list[Step]:
    """Of a member, an unknown node or the device."""
    if not draw.running():
        return []
    chance = draw.chance
    target = chance.choice([*draw.nodes, *draw.nodes, 99]) if chance.random() < 0.93 else 0
    return mostly_awaited(draw, call("setvotes", draw.any_running(), "op", of=target, votes=chance.choice([0, 1, 1, 2, 3, chance.randint(0, 9), 255])))


def get_info(draw: ClientDraw) -> list[Step]:
    """About any node, known or not."""
    return [call("getinfo", draw.any_running(), "i", of=draw.chance.choice([0, *draw.nodes, 77]))] if draw.running() else []


def start_tracking(draw: ClientDraw) -> list[Step]:
    """With a new client, or one that tracks already."""
    return [track(draw, draw.any_running(), draw.chance.choice(["t0", "t0", "t1", "t2"]))] if draw.running() else []


def stop_tracking(draw: ClientDraw) -> list[Step]:
    """Also of a client that does not track."""
    if not draw.running():
        return []
    node, client = draw.chance.choice(sorted(draw.trackers)) if draw.trackers else (draw.any_running(), "t9")
    return [call("trackstop", node, client)] if client.startswith("t") else []


def finalize(draw: ClientDraw) -> list[Step]:
    """A call on a finalized handle. The client is used for nothing else, since it would outlive its daemon."""
    if not draw.running():
        return []
    node, client = draw.any_running(), f"z{draw.context}"
    late_calls = [call("getinfo", node, client, of=0), call("trackstop", node, client), call("finalize", node, client),
                  call("setexpected", node, client, votes=3)]
    return [track(draw, node, client), call("finalize", node, client), draw.chance.choice(late_calls)]


def dispatch_manually(draw: ClientDraw) -> list[Step]:
    """Calls of a client that dispatches only when told to. None is created after a restart, since an earlier one outlives its daemon."""
    if not draw.running():
        return []
    node, steps = draw.any_running(), []
    if (node, "m") not in draw.trackers:
        if max(draw.boots.values()) > 1:
            return []
        steps = [call("initialize", node, "m", dispatch="manual"), track(draw, node, "m", draw.chance.choice([1, 2, 3, 4]))]
    calls = [*(call("dispatch", node, "m", type=kind) for kind in ("ALL", "ONE_NONBLOCKING", "ONE_NONBLOCKING")),
             call("context_set", node, "m", context=draw.context + 50), call("context_get", node, "m"), call("getinfo", node, "m", of=0),
             call("fd_get", node, "m")]
    return steps + [draw.chance.choice(calls) for _ in range(draw.chance.randint(1, 3))]


def use_device(draw: ClientDraw) -> list[Step]:
    """Any call of a quorum device, valid or not."""
    if "device" not in draw.features or not draw.running():
        return []
    chance, node = draw.chance, draw.any_running()
    if (node, "q") not in draw.trackers:
        return register_device(draw, node)
    name = chance.choice([DEVICE_NAME, "qe"])
    calls = [[poll(draw, node, 0.7)],
             [poll(draw, other, 0.7) for other, client in sorted(draw.trackers) if client == "q"],
             [call("qdevice_master_wins", node, "q", name=DEVICE_NAME, allow=int(chance.random() < 0.7))],
             [call("qdevice_unregister", node, "q", name=DEVICE_NAME)],
             [call("qdevice_update", node, "q", name=DEVICE_NAME, new_name=name), wait(300)],
             [call("qdevice_register", node, "q", name=name)],
             [call("qdevice_poll", node, "q", name=DEVICE_NAME, cast_vote=1, ring="stale")],
             [call("qdevice_poll", node, "q", name="other", cast_vote=1, ring="current")]]
    return chance.choices(calls, [6, 4, 3, 2, 1, 1, 1, 1])[0]


def cancel_wait_for_all(draw: ClientDraw) -> list[Step]:
    """On one node."""
    return settled(draw, {"cancel_wait_for_all": draw.any_running()}) if "wait_for_all" in draw.features and draw.running() else []


def device_section(draw: ClientDraw, votes: int | None) -> dict[str, Any]:
    """No corosync-qdevice runs: the client q makes its calls."""
    timeout_ms, sync_timeout_ms = draw.device_timeouts_ms
    return {"model": "net", **({"votes": votes} if votes else {}), "timeout": timeout_ms, "sync_timeout": sync_timeout_ms,
            "net": {"host": "127.0.0.1", "algorithm": "ffsplit"}}


def edit_configuration(draw: ClientDraw) -> dict[str, Any]:
    """Changes, adds or removes one key. Returns the changed section."""
    chance = draw.chance
    key = chance.choice(["votes", "votes", "expected_votes", "two_node", "feature", "device"])
    if key == "votes":
        node = chance.choice(draw.nodes)
        draw.votes[node] = chance.choice([0, 1, 1, 2, 3, 4])
        return {"nodes": draw.nodelist()}
    value: Any
    if key == "device":
        value = None if key in draw.quorum and chance.random() < 0.3 else device_section(draw, chance.choice([None, 1, 2, 3]))
    else:
        values = [None, 0, 1] if key == "feature" else [None, 1 if key == "two_node" else chance.randint(1, 2 * len(draw.nodes) + 1)]
        if key == "feature":
            key = chance.choice(["wait_for_all", "auto_tie_breaker", "last_man_standing", "allow_downscale"])
        value = chance.choice([value for value in values if value != draw.quorum.get(key)])
    draw.quorum = {name: setting for name, setting in {**draw.quorum, key: value}.items() if setting is not None}
    return {"quorum": draw.quorum}


def reload(draw: ClientDraw) -> list[Step]:
    """After up to two edits."""
    if not draw.running() or draw.is_unsettled:
        return []
    sections: dict[str, Any] = {}
    for _ in range(draw.chance.choice([0, 1, 1, 1, 2, 2])):
        sections.update(edit_configuration(draw))
    return [{"reload": {**sections, "on": [draw.any_running()]}}]


def add_node(draw: ClientDraw) -> list[Step]:
    """To the nodelist; it may start later."""
    if not draw.running() or len(draw.nodes) == 6 or draw.is_unsettled or draw.partitions:
        return []
    draw.nodes = [*draw.nodes, max(draw.nodes) + 1]
    draw.down.add(draw.nodes[-1])
    return [{"reload": {"nodes": draw.nodelist(), "on": [draw.any_running()]}}]


def begin(draw: ClientDraw) -> list[Step]:
    """Starts all nodes or some, in any order, with trackers and devices."""
    chance, count = draw.chance, len(draw.nodes)
    first = chance.sample(draw.nodes, count) if chance.random() < 0.2 else sorted(draw.nodes)
    if count > 1 and chance.random() < 0.25:
        first = first[:chance.randint(1, count - 1)]
    steps = partition(draw) if count > 1 and chance.random() < 0.1 else []
    steps += boot(draw, first, chance.random() >= 0.8)
    for node in sorted(chance.sample(first, min(len(first), chance.randint(1, 3)))):
        steps += [track(draw, node, f"t{number}") for number in range(chance.choice([1, 1, 1, 2, 3]))]
    for node in sorted(first):
        if "device" in draw.features and chance.random() < 0.85:
            steps += register_device(draw, node)
    return steps


def ask_some(draw: ClientDraw) -> list[Step]:
    """Asks up to two nodes for their state."""
    running = sorted(draw.running())
    if not running or draw.is_unsettled or draw.chance.random() >= 0.6:
        return []
    return [call("getinfo", node, "i", of=0) for node in sorted(draw.chance.sample(running, min(len(running), draw.chance.randint(0, 2))))]


def end(draw: ClientDraw) -> list[Step]:
    """Repeats the partition, which changes nothing but makes the recorder wait until the cluster has settled. Then asks every node."""
    return [{"partition": draw.partitions or [draw.nodes]}, *(call("getinfo", node, "i", of=0) for node in sorted(draw.running()))]


PROFILE: Profile[ClientDraw] = Profile(
    begin=begin, before_fault=ask_some, end=end, fault_count=(4, 11), needs_running_node=False,
    faults={crash: 6, stop: 5, start: 10, partition: 6, heal: 10, restart: 2, pause: 1, set_expected: 4, set_votes: 4, get_info: 3, start_tracking: 5,
            stop_tracking: 3, finalize: 2, dispatch_manually: 2, idle: 2, reload: 4, cancel_wait_for_all: 4, use_device: 16, add_node: 1})


def draw_quorum(draw: ClientDraw, device_votes: int | None, window_ms: int) -> dict[str, Any]:
    """The quorum section for the features."""
    chance, features = draw.chance, draw.features
    quorum: dict[str, Any] = {key: 1 for key in FEATURES if key in features - {"votes"}}
    if "wait_for_all" in features or (features and chance.random() < 0.15):
        quorum["wait_for_all"] = int(chance.random() < 0.9)
    if "expected_votes" in features:
        quorum["expected_votes"] = chance.randint(1, 2 * len(draw.nodes) + 1)
    if "auto_tie_breaker" in features:
        listed = " ".join(map(str, chance.sample(draw.nodes, chance.randint(1, len(draw.nodes)))))
        if winner := chance.choice([None, "lowest", "highest", listed]):
            quorum["auto_tie_breaker_node"] = winner
    if "last_man_standing" in features:
        quorum["last_man_standing_window"] = window_ms
    if "device" in features:
        quorum["device"] = device_section(draw, device_votes or (1 if features & {"votes", "expected_votes"} else None))
    return quorum


def draw_cluster(chance: random.Random) -> ClientDraw:
    """A cluster that has not started yet."""
    theme = chance.choice(["plain", *FEATURES, "device", "mix", "mix", "mix"])
    features = set(chance.sample(FEATURES, chance.randint(2, 3))) if theme == "mix" else {theme} - {"plain"}
    count = chance.choice([1, 2, 2, 3, 3, 3, 4, 4, 4, 5, 5, 6])
    if "two_node" in features and chance.random() < 0.9:
        count = 2
    if chance.random() < 0.95:  # daemons refuse to start with these combinations
        features -= {"two_node", "auto_tie_breaker", "last_man_standing", "allow_downscale"} if "device" in features else set()
        features -= {"votes"} if "last_man_standing" in features else set()
    nodes = list(range(1, count + 1)) if chance.random() < 0.85 else sorted(chance.sample(range(1, 30), count))
    if chance.random() < 0.04:
        nodes[-1] += 1 << 31  # votequorum sorts it as a negative number
    if chance.random() < 0.1:
        chance.shuffle(nodes)
    draw = ClientDraw(chance, nodes, {}, down=set(nodes), features=features)
    if "votes" in features:
        draw.votes = {node: chance.choice([0, 1, 1, 1, 2, 2, 3, 5]) for node in nodes}
        draw.votes[chance.choice(nodes)] = chance.choice([1, 2, 3, 3, 130, 300])
    draw.device_timeouts_ms = chance.choice(DEVICE_TIMEOUTS_MS)
    draw.quorum = draw_quorum(draw, chance.choice([None, 1, max(1, count - 1), 3]), chance.choice(WINDOWS_MS))
    draw.haste = chance.choice([0, 0, 0.15, 0.4])
    return draw


def draw_scenario(seed: int, number: int) -> dict[str, Any]:
    """Scenario `number` of `seed`."""
    chance = random.Random(f"{seed} {number}")
    draw = draw_cluster(chance)
    cluster: dict[str, Any] = {"nodes": draw.nodelist(), "quorum": draw.quorum}
    if "expected_votes_tracking" in draw.features and chance.random() < 0.3:
        cluster["stored_expected_votes"] = {chance.choice(draw.nodes): chance.randint(1, len(draw.nodes) + 3)}
    draw_steps(draw, PROFILE)
    return {"scenario": f"wild-{seed}-{number}", "cluster": cluster, "totem": {"token": f"{TOKEN_MS}ms"}, "steps": draw.steps}
