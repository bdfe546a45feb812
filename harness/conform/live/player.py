"""Plays one expanded scenario on a real cluster and says what its clients saw, in the form of the trace.

usage: votesim check --json SCENARIO | python3 -m harness.conform.live.player      (each scenario's trace)

A scenario is what `votesim check --json` prints on a line; nothing else of the simulator is known here. Steps begin
as the language has it: when the cluster has settled, or at the moment they name. A client is a process that goes
on when its daemon is gone and connects anew at its next call.
"""

import json
import re
import signal
import struct
import sys
import time

from . import cuts, device_steps, devices, ground, processes
from .cluster import Build, Cluster, Configuration
from .device_steps import DeviceSteps
from .devices import Devices
from .ground import PROBE, Ground
from .network import NetworkError

NODES_MAX = 32
CALL_QUIET_S = 0.25     # after a library call, that long without a word means rest
QUIET_S = 0.5           # after what happens to machines and networks
DEVICE_QUIET_S = 1.0    # after a device's call: a sync that it holds asks it again and again, at times of its own
SETTLE_TIMEOUT_S = 60.0
NO_ANSWER_S = 0.3       # a call that may have to wait gets this long before the script goes on
FAKETIME = "/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1"
DEFAULT_LATENCY_NS = 100000
CALLBACKS = {"nodelist": 1, "quorum": 2, "expected_votes": 4}
WAITING_DISPATCH = (1, 3)
OK, LIBRARY = 1, 2
# A line of the totem section for which a reload is refused: by the parser, or by totem, which finds the value out of range.
BROKEN = {"parse": "a line that is neither section nor key", "totem": "join: 5"}

# Library function -> (command of client.c, its arguments from the step). NAME and so on may hold any byte.
COMMANDS = {
    "finalize": ("fini", []),
    "dispatch": ("dispatch", ["type"]),
    "fd_get": ("fdget", []),
    "context_get": ("ctxget", []),
    "context_set": ("ctxset", ["context"]),
    "getinfo": ("getinfo", ["of"]),
    "setexpected": ("setexpected", ["votes"]),
    "setvotes": ("setvotes", ["of", "votes"]),
    "trackstart": ("track", ["context", "flags"]),
    "trackstop": ("stop", []),
    "qdevice_register": ("qreg", ["name"]),
    "qdevice_unregister": ("qunreg", ["name"]),
    "qdevice_update": ("qupdate", ["name", "new_name"]),
    "qdevice_poll": ("qpollat", ["name", "cast_vote"]),
    "qdevice_master_wins": ("qmaster", ["name", "allow"]),
}
# What a client does inside its callbacks, and the errors of the transport, as client.c takes them (corotypes.h).
INSIDE = {"none": "none", "getinfo": "getinfo", "qdevice_poll": "qpoll", "finalize": "fini", "trackstop": "stop"}
FAULTS = {"TRY_AGAIN": 6, "INTERRUPT": 16, "NO_MEMORY": 8, "ACCESS": 11, "LIBRARY": 2, "NOT_SUPPORTED": 19, "MESSAGE_ERROR": 22,
          "INVALID_PARAM": 7, "BAD_HANDLE": 9, "NOT_EXIST": 12, "EXIST": 14, "TIMEOUT": 5, "BUSY": 10, "NAME_TOO_LONG": 13,
          "NO_SPACE": 15, "FAILED_OPERATION": 21, "TOO_BIG": 26}
CHANGES_OF_MEMBERS = ("start", "stop", "crash", "kill", "pause", "freeze", "resume", "partition")
SILENT = ("manual", "fault")  # commands of client.c whose answers are not the library's
REPLIES = {"qpoll": "qdevice_poll", "init": "initialize", **{command: call for call, (command, _) in COMMANDS.items()}}
CALLS = {"initialize", "fault", *COMMANDS}
INFO = {"of": "node_id", "state": "node_state", "votes": "node_votes", "expected": "node_expected_votes",
        "highest": "highest_expected", "total": "total_votes", "quorum": "quorum", "flags": "flags",
        "qdevice_votes": "qdevice_votes", "qdevice_name": "qdevice_name"}


def why_not(scenario: dict) -> str | None:
    """Why real daemons cannot play this scenario; None when they can."""
    cluster, network, steps = scenario["cluster"], scenario["network"], scenario["steps"]
    configs = [node["config"] for node in cluster["nodes"] if node["config"]]
    if len(cluster["nodes"]) > NODES_MAX:
        return f"{len(cluster['nodes'])} nodes: more than {NODES_MAX} daemons are too many for one host"
    if cluster["quirks_off"]:
        return "quirks are turned off, which a real daemon cannot do"
    if any(step["verb"] == "fault" and step["error"] not in FAULTS for step in steps):
        return "a full totem queue: the failure is internal to the daemon, and the library returns OK"
    if any("takes_ns" in step for step in steps):
        return "heuristics that take time"
    if any(step["verb"] == "inject" for step in steps):
        return "messages that no daemon sends"
    if any("links" in step or (step["verb"] == "link" and "number" in step) for step in steps):
        return "a change of one of several links: the real-time backend has only one"
    if any(step["verb"] == "link" and "groups" in step for step in steps):
        return "a link step for several paths: the real-time backend changes one at a time"
    if any(client.get("library") == "quorum" for client in scenario["clients"]):
        return "libquorum clients: the real-time backend has only libvotequorum clients"
    if "qnetd" in cluster and devices.why_unavailable():
        return devices.why_unavailable()
    if why_not_compared(scenario):
        return why_not_compared(scenario)
    if cluster.get("corosync") == "next":
        return "it needs corosync 3.2.0"
    for step in steps:
        if unplayed := unplayed_key(step):
            return f"'{unplayed}': the real-time backend does not have it"
    if not all(config["nodelist"] for config in configs):
        return "corosync 3 does not start without a nodelist (No valid name found for local host)"
    return None


def unplayed_key(step: dict) -> str | None:
    verb = step["verb"]
    if verb not in (*CALLS, "expect") and not device_steps.is_for_devices(step) and not hasattr(Player, "_do_" + verb):
        return verb
    if verb == "fault" and step.get("times", 1) != 1:
        return "times"
    return next((key.removesuffix("_ns") for key in ("for_ns", "during", "unsynced") if key in step), None)


def why_not_compared(scenario: dict) -> str | None:
    """Why nobody can tell what daemons would do in this scenario, or the simulator has no such thing; None when they can be compared."""
    if "programs" in scenario or "pacemaker" in scenario:
        return "real programs: harness/conform/live/services.py runs the scenarios that use Pacemaker"
    if cuts_unforeseen(scenario):
        return "cut paths for which totem's behaviour differs from run to run"
    if begins_anew_while_waiting(scenario):
        return "a client opens a second handle while a dispatch blocks on its first: simulated clients have only one (BEHAVIOUR.md, 54)"
    return None


def begins_anew_while_waiting(scenario: dict) -> bool:
    """Does a client initialize after finalize while its dispatch may still wait: nothing that would be told, nor a daemon's end, came between?"""
    waiting, finalized = set(), set()
    for step in scenario["steps"]:
        client = (step.get("node"), step.get("client"))
        if step["verb"] == "dispatch" and step["type"] in WAITING_DISPATCH and "reply" not in step.get("expect", {}):
            waiting.add(client)
        elif step["verb"] == "finalize" and client in waiting:
            finalized.add(client)
        elif step["verb"] == "initialize" and client in finalized:
            return True
        elif step["verb"] in CHANGES_OF_MEMBERS + ("heal",):
            waiting, finalized = set(), set()
    return False


def cuts_of(step: dict) -> bool | None:
    """Does this step cut a direction between nodes (True), mend one (False), or neither (None)?"""
    if step["verb"] != "link" or device_steps.is_for_devices(step) or not {"up", "loss_ppm"} & step.keys():
        return None
    return not step.get("up", True) or step.get("loss_ppm") == 1000000


def have_common_nodes(groups: list[list[int]]) -> bool:
    """Is any node in two of these groups? Then some of those that it reaches do not reach each other."""
    return len({node for group in groups for node in group}) < sum(map(len, groups))


def cuts_unforeseen(scenario: dict) -> bool:
    """Is it cut, at any moment, so that nobody can tell what totem makes of it? A change of members during a cut counts,
    also one that was not over when it began."""
    members, cut, changing = [node["nodeid"] for node in scenario["cluster"]["nodes"]], set(), False
    for step in scenario["steps"]:
        changing = changing and not step["settle"]
        if cuts_of(step) is not None:
            (cut.add if cuts_of(step) else cut.discard)((step["from"], step["to"]))
        elif step["verb"] == "heal":
            cut.clear()
        elif step["verb"] == "partition" and have_common_nodes(step["groups"]):
            return True
        changing = changing or step["verb"] in CHANGES_OF_MEMBERS
        if cut and (cuts.unforeseen(members, cut) or changing):
            return True
    return False


def quorum_lines(section: dict) -> list[str]:
    """A quorum section as corosync.conf has it, without provider."""
    lines = []
    for key, value in section.items():
        if isinstance(value, dict):
            lines += [key + " {", *("  " + line for line in quorum_lines(value)), "}"]
        else:
            lines.append(f"{key}: {value}")
    return lines


def totem_lines(totem: dict) -> list[str]:
    """What the totem section says beside token; defaults are left to corosync."""
    lines = [] if totem["token_coefficient_ms"] == 650 else [f"token_coefficient: {totem['token_coefficient_ms']}"]
    lines += [f"consensus: {totem['consensus_ms']}"] if totem["consensus_ms"] else []
    lines += [] if totem["join_ms"] == 50 else [f"join: {totem['join_ms']}"]
    lines += [] if totem["merge_ms"] == 200 else [f"merge: {totem['merge_ms']}"]
    return lines


def configuration(config: dict, totem: dict, refused: str | None = None) -> Configuration:
    """A node's corosync.conf; `refused`: by what, one of BROKEN."""
    nodes = [{"id": node["nodeid"], "votes": node["quorum_votes"]} for node in config["nodelist"]]
    broken = [BROKEN[refused]] if refused else []
    return Configuration(nodes, quorum_lines(config["quorum"]), token_ms=totem["token_ms"], totem=[*totem_lines(totem), *broken],
                         transport=totem["transport"])


def word(value) -> str:
    """An argument of a command of client.c."""
    return "hex:" + value.encode("latin-1", "replace").hex() if isinstance(value, str) else str(value)


class Player(Ground):
    """One scenario on one cluster of its own."""

    def __init__(self, scenario: dict, build: str = "corosync", speed: float = 1.0, clocks: dict | None = None):
        """Make the cluster. `build`: the daemon, see cluster.Build. `speed`: how much faster than the wall its clocks run, and with them
        the scenario's times. `clocks`: by node id, libfaketime's FAKETIME for that daemon. Raises NetworkError."""
        self.scenario = scenario
        self.speed = speed
        self.totem = scenario["totem"]
        self.told = {(client["node"], client["client"]): client for client in scenario["clients"]}
        self.phases = {}
        self.start_s = 0.0
        self.began = []
        self.done = []
        self.quiet_s = CALL_QUIET_S
        self.connection_fault = {}
        self.has_device = {}  # by node id: its file has one
        self.devices = self.device_steps = None
        self.settings = scenario["cluster"].get("qnetd")
        environment = {"LD_PRELOAD": FAKETIME, "FAKETIME": f"+0 x{speed:g}", "FAKETIME_DONT_RESET": "1"} if speed != 1 else {}
        nodes = scenario["cluster"]["nodes"]
        first = self._configuration(nodes[0]["config"] or next(n["config"] for n in nodes if n["config"]))
        super().__init__(scenario["scenario"], Cluster([node["nodeid"] for node in nodes], first, Build(build), environment, self._wire()))
        for nodeid, clock in (clocks or {}).items():
            self.cluster.nodes[nodeid].environment = {"LD_PRELOAD": FAKETIME, "FAKETIME": clock, "DONT_FAKE_MONOTONIC": "1"}
        self._files({str(node["nodeid"]): node["config"] for node in nodes})
        for node in nodes:
            if "stored_expected_votes" in node:
                self.cluster.store(node["nodeid"], struct.pack("<I", node["stored_expected_votes"]))
        if self.settings is not None:
            self._add_devices(device_steps.first_device_section(scenario))

    def close(self) -> None:
        """Take clients, devices and cluster down."""
        if self.devices:
            self.devices.close()
        super().close()

    def play(self) -> dict:
        """Run all steps: {"lines": in the form of the trace, "began", "done": when each step did, and when it had been
        acted on, in ns of the daemons' clocks since the first, "speed": how much faster these run than the wall's, "late_ms": of the wall's, how late the machine was at worst, "complaints": what did not
        come to rest or answer, "died": daemons that ended by themselves and were not refused}. Raises SystemExit after a signal."""
        self.start_s = time.monotonic()
        for number, step in enumerate(self.scenario["steps"]):
            self._until_begin(step)
            self.step = number
            self.began.append(self._now_ns())
            self._act(step)
            self.done.append(self._now_ns())
        self._rest()
        return {"lines": self._lines(), "began": self.began, "done": self.done, "speed": self.speed, "late_ms": round(self.lateness() * 1000), "complaints": self.complaints,
                "died": [event for event in self.events if "died" in event and refusal(event) is None]}

    def _add_devices(self, section):
        try:
            self.devices = Devices(self.cluster, self.settings, device_steps.needs_wire(self.scenario["steps"]), self._now_ns)
        except NetworkError:
            self.close()
            raise
        self.device_steps = DeviceSteps(self.devices, section, self.settings, self.speed)

    def _configuration(self, config, refused=None):
        if self.settings is not None:
            config = {**config, "quorum": devices.quorum_section(config, self.settings, len(self.scenario["cluster"]["nodes"]))}
        return configuration(config, self.totem, refused)

    def _pump(self, timeout_s):
        super()._pump(timeout_s)
        if self.devices:
            self.devices.restart_failed()

    # The network

    def _wire(self) -> dict | None:
        """How every path is, where bridges would not do; None where they do: the machine's own latency is the default's."""
        network = self.scenario["network"]
        slow = network["latency_ns"] != DEFAULT_LATENCY_NS
        links = [step for step in self.scenario["steps"] if step["verb"] == "link" and not device_steps.is_for_devices(step)]
        if not slow and not network["jitter_ns"] and not network["loss_ppm"] and not links:
            return None
        return {"latency_us": self._wall_us(network["latency_ns"]) if slow else 0, "jitter_us": self._wall_us(network["jitter_ns"]),
                "loss_ppm": network["loss_ppm"]}

    def _wall_us(self, ns):
        return round(ns / 1000 / self.speed)

    def _now_ns(self):
        """The scenario's time, by the daemons' clocks."""
        return round((time.monotonic() - self.start_s) * self.speed * 1e9)

    # Steps

    def _until_begin(self, step):
        """Wait until the step is to begin."""
        if not self.began:
            return
        moment = None
        if "at_ns" in step:
            moment = self.start_s + step["at_ns"] / 1e9 / self.speed
        elif "after_ns" in step:
            moment = self.start_s + (self.began[-1] + step["after_ns"]) / 1e9 / self.speed
        if moment is not None:
            self._pump_for(moment - time.monotonic())
            self.late_s = max(self.late_s, time.monotonic() - moment)
        if step["settle"]:
            self._rest()

    def _rest(self):
        slowest_s = max((self.told[key]["slow_ns"] / 1e9 / self.speed for key in self.clients if key in self.told), default=0)
        self._settle(slowest_s + self.quiet_s, SETTLE_TIMEOUT_S)
        self.quiet_s = CALL_QUIET_S

    def _act(self, step):
        verb = step["verb"]
        if verb in CALLS:
            self.quiet_s = max(self.quiet_s, DEVICE_QUIET_S if verb.startswith("qdevice") else 0)
            self._call(step)
        elif verb != "expect":
            self.quiet_s = max(self.quiet_s, QUIET_S)
            self._happen(step)

    def _happen(self, step):
        """What a step does to machines and networks."""
        if self.device_steps:
            self.device_steps.before(step)
        if not device_steps.is_for_devices(step):
            getattr(self, "_do_" + step["verb"])(step)
        if self.device_steps:
            self.device_steps.after(step)
            self.quiet_s = max(self.quiet_s, self.device_steps.quiet_s(step) / self.speed)

    def _settled(self):
        """With devices a ring may be long there whose sync is held."""
        held = self.syncing & {nodeid for nodeid in self.cluster.running() if not self.cluster.nodes[nodeid].paused}
        return super()._settled() and not (self.devices and held)

    def _do_start(self, step):
        fresh = [nodeid for nodeid in step["nodes"] if nodeid not in self.cluster.running()]
        for number, some in enumerate([fresh] if step["together"] else [[nodeid] for nodeid in fresh]):
            if number:
                self._settle(QUIET_S, SETTLE_TIMEOUT_S)
            for nodeid in some:
                self._boot(nodeid)
            for nodeid in some if self.devices else []:
                if self._await(nodeid, PROBE, "init") and self.has_device.get(nodeid) and nodeid not in self.device_steps.disabled:
                    self.devices.start(nodeid)

    def _ends_on_request(self, step: dict, nodeid: int) -> bool:
        """Runs corosync-cfgtool for `via` and `by`. False: the daemon still needs a signal."""
        caller = step.get("by", nodeid)
        if not {"via", "by"} & step.keys() or not {caller, nodeid} <= set(self.cluster.reachable(nodeid)):
            return False
        arguments = ["-k", str(nodeid)] if "by" in step else ["-H"] if step["via"] == "shutdown" else ["-H", "--force"]
        if "error" in self.cluster.cfgtool(caller, *arguments).lower() or step.get("via") == "systemd":
            return False
        self.cluster.await_exit(nodeid)
        return True

    def _do_stop(self, step, how=signal.SIGTERM):
        self.cluster.end([nodeid for nodeid in step["nodes"] if not self._ends_on_request(step, nodeid)], how)
        for nodeid in step["nodes"] if step["wipe"] else []:
            self.cluster.wipe(nodeid)

    def _do_crash(self, step):
        self._do_stop(step, signal.SIGKILL)
        self.cluster.set_frozen(step["nodes"], False)

    def _do_pause(self, step):
        for nodeid in step["nodes"]:
            if nodeid in self.cluster.running():
                self.cluster.pause(nodeid)

    def _do_freeze(self, step):
        self._do_pause(step)
        self.cluster.set_frozen([nodeid for nodeid in step["nodes"] if nodeid in self.cluster.running()], True)

    def _do_resume(self, step):
        self.cluster.set_frozen(step["nodes"], False)
        for nodeid in step["nodes"]:
            if nodeid in self.cluster.running():
                self.cluster.resume(nodeid)

    def _do_partition(self, step):
        self.cluster.partition(step["groups"])

    def _do_heal(self, _step):
        self.cluster.heal()

    def _do_link(self, step):
        changes = {key: step[key] for key in ("up", "loss_ppm") if key in step}
        if "latency_ns" in step:
            changes["latency_us"] = self._wall_us(step["latency_ns"])
        self.cluster.link(step["from"], step["to"], **changes)

    def _do_wait(self, step):
        self._pump_for(step["duration_ns"] / 1e9 / self.speed)

    def _do_cancel_wait_for_all(self, step):
        for nodeid in step["nodes"]:
            if nodeid in self.cluster.running():
                try:
                    self.cluster.set_key(nodeid, "quorum.cancel_wait_for_all", "u8", "1")
                except NetworkError as error:
                    self._complain(str(error))

    def _do_reload(self, step):
        if "refused" not in step:
            self._reload(step)
            return
        totem = self.totem
        with self.cluster.files_for_now():
            answers = self._reload(step, step["refused"])
        self.totem = totem
        if not all("error" in answer.lower() for answer in answers):
            self._complain(f"a reload was not refused: {answers}")

    def _reload(self, step, refused=None):
        """`corosync-cfgtool -R` makes all nodes of a partition read their files: those that are not to find their old
        ones. Of each partition the first calls that the step names. Returns what each call printed."""
        self.totem = step.get("totem", self.totem)
        late = {nodeid: config for nodeid, config in step["configs"].items() if step["on"] and int(nodeid) not in step["on"]}
        self._files({nodeid: config for nodeid, config in step["configs"].items() if nodeid not in late}, refused)
        left = [nodeid for nodeid in step["on"]
                if nodeid in self.cluster.running() and not self.cluster.nodes[nodeid].paused and (self.cluster.has_knet or nodeid not in self.cluster.dropped)]
        answers = []
        while left:
            together = [left[0]] if left[0] in self.cluster.dropped else self.cluster.reachable(left[0]) or [left[0]]
            answers.append(self.cluster.reload(left[0]))
            if not refused:
                for line in answers[-1].splitlines():
                    if "error" in line.lower():
                        self._complain(line)
                self.cluster.drop(together)
            left = [nodeid for nodeid in left if nodeid not in together]
        self._files(late)
        return answers

    def _files(self, configs, refused=None):
        for nodeid, config in configs.items():
            if config:
                self.has_device[int(nodeid)] = "device" in config["quorum"]
                self.cluster.configure(self._configuration(config, refused), [int(nodeid)])

    # Clients

    def _do_kill(self, step):
        if "nodes" in step:
            self._do_crash(step)
            return
        key = step["node"], step["client"]
        if key in self.clients:
            self.clients.pop(key).close(self.selector)
        self.phases.pop(key, None)

    def _call(self, step):
        node, name, verb = step["node"], step["client"], step["verb"]
        key = node, name
        up = node in self.cluster.running()
        paused = self.cluster.nodes[node].paused
        if key not in self.clients:
            told = self.told[key]
            wanted = sum(CALLBACKS[callback] for callback in told["callbacks"])
            self._keep(node, name, self.cluster.run_client(node, "late", str(wanted), str(round(told["slow_ns"] / 1e6 / self.speed)),
                                                           INSIDE[told["in_callback"]]))
            if told["dispatch"] == "manual":
                self._ask(key, "manual 1", 1.0)
        if verb == "fault":
            call = {call: command for command, call in REPLIES.items()}.get(step["call"], "any")
            self._ask(key, f"fault {call} {FAULTS[step['error']]}", 1.0)
            self.connection_fault[key] = call in ("init", "any")
            return
        phase = self.phases.get(key, "fresh")
        if verb == "initialize" or phase == "fresh" or (phase == "gone" and up):
            wait_ms = int(ground.START_TIMEOUT_S * 1000) if up and not self.connection_fault.pop(key, False) else 0
            self._ask(key, f"init {wait_ms} {int(phase == 'gone')}", NO_ANSWER_S if paused else ground.REPLY_TIMEOUT_S)
            if verb == "initialize" or (not paused and self.phases.get(key) != "open"):
                return
        command, names = COMMANDS[verb]
        words = [command, *(word(step[name]) for name in names)]
        if verb == "qdevice_poll":
            nodeid, seq = self.ring_ids.get(node, [0, 0]) if up else [0, 0]
            words += [str(part) for part in (step["ring"] if isinstance(step["ring"], list) else [nodeid, seq - (step["ring"] == "stale")])]
        may_wait = paused or (verb == "dispatch" and step["type"] in WAITING_DISPATCH)
        self._ask(key, " ".join(words), NO_ANSWER_S if may_wait else ground.REPLY_TIMEOUT_S, complain=not may_wait)

    def _ask(self, key, command, timeout_s, complain=True):
        """Send a command and wait for its answer, at most so long."""
        seen, what = len(self.events), command.split()[0]
        self.clients[key].send(command)
        deadline = time.monotonic() + timeout_s
        while time.monotonic() < deadline and key in self.clients:
            self._pump(0.02)
            if any(event.get("ret") == what and (event["node"], event.get("client")) == key for event in self.events[seen:]):
                return
        if complain:
            self._complain(f"no reply to {what} from {key[1]}@{key[0]}")

    def _emit(self, event):
        super()._emit({"t": self._now_ns(), **event})
        key = event["node"], event.get("client")
        if event.get("ret") == "init":
            self.phases[key] = "open" if event["err"] == OK else "fresh"
        elif "ret" in event and event["err"] == LIBRARY and self.phases.get(key) == "open":
            self.phases[key] = "gone"
        elif event.get("ret") == "fini" and event["err"] == OK:
            self.phases[key] = "finalized"

    # What was seen

    def lateness(self) -> float:
        """Seconds of the wall's by which the machine was late at worst: this process, or daemons by their own words."""
        gaps = [float(gap) for node in self.cluster.nodes.values() if not node.ever_paused
                for gap in re.findall(r"not scheduled for ([\d.]+) ms", node.log())]
        return max([self.late_s, *(gap / 1000 / self.speed for gap in gaps)])

    def _lines(self):
        return [line for line in map(self._line, self.events) if line]

    def _line(self, event):
        if "died" in event:
            return None if refusal(event) is None else {"t": event["t"], "step": event["step"], "node": event["node"], "refused": refusal(event)}
        if event.get("client", PROBE) == PROBE or event.get("ret") in SILENT:
            return None
        line = {"t": event["t"], "step": event["step"], "node": event["node"], "client": event["client"]}
        if "ret" in event:
            line.update(reply=REPLIES[event["ret"]], error=event["err"])
            if event["err"] == OK and event["ret"] == "getinfo":
                line.update({name: event[key] for key, name in INFO.items()})
            if event["err"] == OK and event["ret"] == "ctxget":
                line.update(context=event["context"])
        elif event["cb"] == "nodelist":
            line.update(callback="nodelist", context=event["ctx"], ring=event["ring"], members=event["nodes"])
        elif event["cb"] == "quorum":
            line.update(callback="quorum", context=event["ctx"], quorate=event["quorate"], nodes=event["nodes"])
        else:
            line.update(callback="expected_votes", context=event["ctx"], expected_votes=event["expected_votes"])
        return line


def refusal(event: dict) -> str | None:
    """The words with which a daemon refused its configuration, None when it ended otherwise."""
    for text in event["log"] if event["died"] > 0 else []:
        if "configuration error: " in text:
            return text[text.index("configuration error: "):].rstrip("'").strip()
        if "parse error in config: " in text:
            return text
    return None


def play(scenario: dict, **options) -> dict:
    """Play `scenario`; `options` are Player's."""
    with processes.held(), Player(scenario, **options) as player:
        return player.play()


def main() -> int:
    """Play what stands on standard input. With --work: one task, {"scenario": …, options of Player}, to one result."""
    if sys.argv[1:] == ["--work"]:
        json.dump(play(**json.load(sys.stdin)), sys.stdout)
        return 0
    reason = processes.why_unavailable()
    for scenario in map(json.loads, sys.stdin):
        why = reason or why_not(scenario)
        if why:
            print(f"skipped: {scenario['scenario']}: {why}", file=sys.stderr)
            continue
        for line in play(scenario)["lines"]:
            print(json.dumps(line, separators=(",", ":")), flush=True)
    return 0


if __name__ == "__main__":
    processes.end_in_order()
    sys.exit(main())
