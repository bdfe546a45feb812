"""Applies scenario steps to quorum devices and qnetd, and computes how long they may take to react."""

import signal
from typing import Any

from .devices import Devices
from .wire import Wire

SERVER = "qnetd"
DEVICE_VERBS = ("qdevice_start", "qdevice_stop", "qdevice_kill", "qdevice_pause", "qdevice_resume", "heuristics")  # steps that affect only devices
TIMEOUT_MS = 10000
SLACK_S = 1.0
Step = dict[str, Any]


def node_of_link(step: Step) -> int | None:
    """The node whose link to the server this step changes, or None."""
    ends = step.get("from"), step.get("to")
    return next((end for end in ends if isinstance(end, int)), None) if SERVER in ends else None


def is_for_devices(step: Step) -> bool:
    """Whether the step affects only devices or their links to the server."""
    return step["verb"] in DEVICE_VERBS or node_of_link(step) is not None


def first_device_section(scenario: Step) -> Step:
    """The section quorum.device, which a reload may add."""
    configs = [node["config"] for node in scenario["cluster"]["nodes"]]
    configs += [config for step in scenario["steps"] for config in step.get("configs", {}).values()]
    return next((config["quorum"]["device"] for config in configs if config and "device" in config["quorum"]), {})


def needs_wire(steps: list[Step]) -> bool:
    """Whether any step does more to a server link than cut or restore both directions at once."""
    changes = [step for step in steps if node_of_link(step) is not None]
    if any({"loss_ppm", "latency_ns"} & step.keys() for step in changes) or len(changes) % 2:
        return True
    pairs = zip(changes[::2], changes[1::2])
    return any((one["from"], one["to"], one["up"]) != (other["to"], other["from"], other["up"]) or other["settle"] or "after_ns" in other
               or "at_ns" in other for one, other in pairs)


class DeviceSteps:
    """The devices' part of each step. Some of it happens before the nodes' part, and some after."""

    def __init__(self, devices: Devices, device: Step, settings: dict[str, str], speed: float = 1):
        """`device` is the section quorum.device, `settings` the keys that only corosync-qdevice reads, `speed` the daemons' clock rate."""
        self.devices = devices
        self.speed = speed
        self.frozen: set[int] = set()  # machines that send nothing until they resume; the server's id is 0
        self.disabled: set[int] = set()  # nodes whose device does not start with them
        self.timeout_s = float(device.get("timeout", TIMEOUT_MS)) / 1000
        self.heartbeat_s = min(max(0.8 * self.timeout_s, 1.0), 120.0)
        self.interval_s = float(settings.get("heuristics.interval", 3000 * self.timeout_s)) / 1000

    def before(self, step: Step) -> None:
        """Before the nodes' part: switches power, stops devices cleanly, and changes links."""
        verb, nodes, server, linked = step["verb"], step.get("nodes", []), [0] if step.get(SERVER) else [], node_of_link(step)
        if verb in ("start", "crash"):
            self.devices.power([*nodes, *server], on=verb == "start")
            self.frozen -= {*nodes, *server}
        if verb in ("freeze", "resume"):
            machines = {*nodes, *server} & (self.frozen if verb == "resume" else {*nodes, *server} - self.devices.off)
            self.frozen = self.frozen | machines if verb == "freeze" else self.frozen - machines
            if machines:
                self.devices.power(sorted(machines), on=verb == "resume")
        if verb == "start" and server:
            self.devices.start_server()
        elif verb in ("stop", "qdevice_stop"):
            self.devices.stop(nodes, signal.SIGTERM)
        elif verb in ("pause", "freeze", "resume"):
            self.devices.send([*nodes, *server], signal.SIGCONT if verb == "resume" else signal.SIGSTOP)
        elif verb == "partition" and "qnetd_in_group" in step:
            self.devices.set_server_partition(step["groups"][step["qnetd_in_group"]])
        elif verb == "heal":
            self.devices.heal()
        elif linked is not None:
            self._link(linked, step)

    def _link(self, nodeid: int, step: Step) -> None:
        if not isinstance(self.devices.network, Wire):
            self.devices.link(nodeid, step["up"])
            return
        changes = {key: int(step[key]) for key in ("up", "loss_ppm") if key in step}
        if "latency_ns" in step:
            changes["latency_us"] = round(step["latency_ns"] / 1000 / self.speed)
        self.devices.set_direction(nodeid, step["to"] == SERVER, **changes)

    def after(self, step: Step) -> None:
        """After the nodes' part: kills, pauses, resumes or starts processes, and sets heuristics."""
        verb, nodes = step["verb"], step.get("nodes", [])
        if verb in ("crash", "kill", "qdevice_kill"):
            self.devices.stop(nodes, signal.SIGKILL)
        if verb in ("crash", "kill", "stop") and step.get(SERVER):
            self.devices.stop_server(signal.SIGTERM if verb == "stop" else signal.SIGKILL)
        elif verb in ("qdevice_pause", "qdevice_resume"):
            self.devices.send(nodes, signal.SIGSTOP if verb == "qdevice_pause" else signal.SIGCONT)
        elif step.get("disable"):
            self.disabled |= set(nodes)
        elif verb == "qdevice_start":
            self.disabled -= set(nodes)
            for nodeid in nodes:
                self.devices.start(nodeid)
        elif verb == "heuristics":
            for nodeid in nodes:
                self.devices.set_heuristics(nodeid, fail=nodeid in step["fails"])

    def quiet_s(self, step: Step) -> float:
        """How long the cluster may seem settled after this step although a timeout or a device's retry is still pending."""
        verb = step["verb"]
        if verb in ("crash", "pause", "freeze") or "qnetd_in_group" in step or node_of_link(step) is not None:
            return 2 * self.heartbeat_s + SLACK_S
        if verb in ("heal", "resume") or step.get(SERVER) or not all(map(self.devices.reaches, step.get("nodes", []))):
            return self.heartbeat_s + 0.45 * self.timeout_s + SLACK_S
        if verb == "heuristics":
            return self.interval_s + SLACK_S
        if verb in ("qdevice_pause", "qdevice_resume"):
            return max(self.timeout_s, 2 * self.heartbeat_s) + SLACK_S
        return self.timeout_s + SLACK_S if verb == "qdevice_kill" else self.heartbeat_s / 4 + SLACK_S
