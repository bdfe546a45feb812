"""Runs a scenario on machines with real corosync, real Pacemaker, and stub agents for everything that the CIB names."""

import contextlib
import os
import re
import selectors
import shutil
import signal
import subprocess
import time
from collections.abc import Callable
from typing import Any, NamedTuple

from . import processes
from .cluster import Configuration
from .ground import PROBE
from .player import Player
from .stub_agents import IDLE, PRIMARY, SECONDARY, AgentConnection, AgentServer, ReplicatedData

FENCE_S, BOOT_S = 2.0, 20.0  # as in votesim: from a fence agent's request to power-off, and from power-off to the node's start
SBD_LOOP_S = 1.0  # until sbd reads a message on its disk
QUIET_S = 6.0              # Pacemaker acts immediately, or when a daemon's timeout expires
SETTLE_TIMEOUT_S = 300.0
IDLE_STATES = ("S_IDLE", "S_NOT_DC")
LOG = "/var/log/pacemaker/pacemaker.log"
AGENT_SERVER = "agent-server"

# A resource's state when an agent action starts, and when it has succeeded.
ACTION_STATES = {"start": ("starts", "runs"), "migrate_from": ("runs", "runs"), "promote": ("promotes", "promoted"),
                 "stop": (None, "stopped"), "migrate_to": (None, "stopped"), "demote": (None, "demoted"), "monitor": (None, "stopped")}
ROLES = {"runs": SECONDARY, "stopped": IDLE, "promoted": PRIMARY, "demoted": SECONDARY}

# Runs in the node's mount namespace: mounts stubs over the host's agents, and hides the host's Pacemaker state.
SETUP = """
set -e
agents=$1 cib=$2
mkdir -p "$agents/own" "$agents/real"
mount -t overlay votesim -o "lowerdir=$agents/own:/usr/lib/ocf/resource.d" "$agents/real"
for directory in usr/sbin usr/lib/ocf/resource.d; do
    mount -t overlay votesim -o "lowerdir=$agents/$directory:/$directory" "/$directory"
done
mount -t tmpfs votesim /var/lib/pacemaker
mount -t tmpfs votesim /var/log/pacemaker
for directory in blackbox cib cores pengine; do
    install -d -o hacluster -g haclient -m 750 "/var/lib/pacemaker/$directory"
done
install -o hacluster -g haclient -m 600 "$cib" /var/lib/pacemaker/cib/cib.xml
chown hacluster:haclient /var/log/pacemaker
"""
# Starts Pacemaker once corosync responds. A fake /proc/loadavg keeps the host's load from throttling it.
START = """
set -e
name=$1 loadavg=$2
mount --bind "$loadavg" /proc/loadavg
mkdir -p /run/lock /run/resource-agents
install -d -o hacluster -g haclient -m 750 /run/crm
hostname "$name"
while corosync-quorumtool -s >/dev/null 2>&1; [ $? = 1 ]; do sleep 0.1; done
if [ -n "$SBD_WATCHDOG_TIMEOUT" ]; then
    exec /usr/sbin/sbd watch /usr/sbin/pacemakerd
fi
exec /usr/sbin/pacemakerd
"""


def why_unavailable() -> str | None:
    """The reason why these machines cannot run on this host, or None."""
    reason = processes.why_unavailable()
    with open("/proc/filesystems", encoding="ascii") as known:
        if not reason and "overlay" not in known.read().split():
            reason = "stub agents are mounted over the host's agents, but this kernel has no overlayfs"
    if not reason and not shutil.which("pacemakerd", path="/usr/sbin"):
        reason = "services need Pacemaker (apt-get install pacemaker pacemaker-cli-utils)"
    return reason


class NodeSetup(NamedTuple):
    """What a cluster's machines need besides corosync."""

    names: dict[int, str]  # by node id
    agents: str            # the directory of stub agents, see agents.py
    cib: str               # the path of each node's initial CIB
    watchdog_s: int = 0    # 0: no sbd runs
    overrides: str = ""    # durations and failures, in the format of sim/programs/agent/action_overrides.c
    real_agents: bool = False  # the real resource agents run, wrapped by the stub


class Controller:
    """Follows the state of a node's pacemaker-controld in new lines of its log."""

    def __init__(self, path: str):
        """`path` is the log, which need not exist yet."""
        self.path = path
        self.read = os.path.getsize(path) if os.path.exists(path) else 0
        self.state = ""

    def is_idle(self) -> bool:
        """Whether the controller has nothing to decide or wait for."""
        with contextlib.suppress(FileNotFoundError), open(self.path, "rb") as log:
            log.seek(self.read)
            new = log.read().rpartition(b"\n")[0]
            self.read += len(new)
            self.state = ([self.state] + re.findall(r"State transition \S+ -> (\S+)", new.decode(errors="replace")))[-1]
        return self.state in IDLE_STATES


class PendingFence(NamedTuple):
    """An action that a fencing device is about to carry out."""

    at_s: float
    node: int
    action: str  # on, off or reboot
    boots_crashed: bool  # a reboot also starts a node that has crashed
    agent: AgentConnection


class Waiter(NamedTuple):
    """A watchdog that waits for its node to become quorate or inquorate."""

    agent: AgentConnection
    node: int
    wanted: bool
    until_s: float


class Pacemakers(Player):
    """Runs a scenario, and records resource and power events in `trace`, in the format of votesim's trace."""

    def __init__(self, scenario: dict[str, Any], setup: NodeSetup):
        """Creates the machines without starting them. Raises NetworkError."""
        self.setup = setup
        super().__init__(scenario)
        self.trace: list[dict[str, Any]] = []
        self.pacemakers: dict[int, subprocess.Popen] = {}
        self.controllers: dict[int, Controller] = {}
        self.quorate: dict[int, bool] = {}
        self.powered = set(setup.names)
        self.data = ReplicatedData(list(setup.names))
        self.fences: list[PendingFence] = []
        self.booting: dict[int, float] = {}  # fenced nodes, and when they start again
        self.waiters: list[Waiter] = []
        self.socket, self.overrides, self.loadavg = (f"{self.cluster.folder}/{name}" for name in ("agents", "orders", "loadavg"))
        self.agent_server = AgentServer(self.socket)
        try:
            self._set_up_nodes()
        except BaseException:
            self.close()
            raise

    def _set_up_nodes(self) -> None:
        self.selector.register(self.agent_server.selector.fileno(), selectors.EVENT_READ, (0, AGENT_SERVER))
        for path, text in ((self.overrides, self.setup.overrides), (self.loadavg, "0.00 0.00 0.00 1/100 1\n")):
            with open(path, "w", encoding="utf-8") as file:
                file.write(text)
        for node in self.cluster.nodes.values():
            node.namespace.run("sh", "-c", SETUP, "sh", self.setup.agents, self.setup.cib)

    def close(self) -> None:
        """Stops all machines."""
        for process in self.pacemakers.values():
            processes.kill(process)
        self.agent_server.close()
        super().close()

    def run(self) -> dict[str, Any]:
        """Runs all steps and returns {"trace", "complaints"}. Raises SystemExit after a signal."""
        self.start_s = time.monotonic()
        for number, step in enumerate(self.scenario["steps"]):
            self._until_begin(step)
            if number:
                self._record(event="step_end")
            self.step = number
            self.began.append(self._now_ns())
            self._act(step)
        self._rest()
        self._record(event="step_end")
        return {"trace": self.trace, "complaints": self.complaints}

    def until(self, condition: Callable[[], bool], timeout_s: float) -> bool:
        """Runs until the condition is true. Returns False on timeout."""
        end = time.monotonic() + timeout_s
        while not condition() and time.monotonic() < end:
            self._pump(0.05)
        return condition()

    def _configuration(self, config: dict[str, Any], refused: str | None = None) -> Configuration:
        configuration = super()._configuration(config, refused)
        for node in configuration.nodes:
            node["name"] = self.setup.names[node["id"]]
        return configuration

    def _record(self, **event: Any) -> None:
        self.last_event = time.monotonic()
        self.trace.append({"t": self._now_ns(), "step": self.step, **event})

    # ---- time ----

    def _pump(self, timeout_s: float) -> None:
        super()._pump(timeout_s)
        now_s = time.monotonic()
        for fence in [fence for fence in self.fences if fence.at_s <= now_s]:
            self.fences.remove(fence)
            self._fence(fence.node, fence.action, fence.boots_crashed)
            fence.agent.answer("ok")
        for nodeid in [nodeid for nodeid, at_s in self.booting.items() if at_s <= now_s]:
            self._boot(nodeid)
        for waiter in list(self.waiters):
            known = self.quorate.get(waiter.node)
            if known == waiter.wanted or waiter.until_s <= now_s:
                self.waiters.remove(waiter)
                waiter.agent.answer("no" if known is False else "yes")

    def _rest(self) -> None:
        self._settle(QUIET_S, SETTLE_TIMEOUT_S)

    def _settled(self) -> bool:
        return super()._settled() and not self.fences and not self.booting and all(
            self.controllers[nodeid].is_idle() or process.poll() is not None for nodeid, process in self.pacemakers.items())

    # ---- machines ----

    def _happen(self, step: dict[str, Any]) -> None:
        if "located" not in step:
            super()._happen(step)
            return
        node = self.node_with(**step["located"])
        if node is None:
            self._complain("no node runs that resource, so the step had no effect")
            return
        super()._happen({**step, "nodes": [node], "groups": [[node]]})

    def node_with(self, has: str = "", primary: str = "") -> int | None:
        """The first node on which this resource runs, or is promoted."""
        roles = self.data.roles.get(has or primary, {})
        return next((node for node in self.setup.names if roles.get(node, IDLE) != IDLE and (has or roles[node] == PRIMARY)), None)

    def _boot(self, nodeid: int) -> None:
        super()._boot(nodeid)
        self.powered.add(nodeid)
        self.booting.pop(nodeid, None)
        node = self.cluster.nodes[nodeid]
        self.controllers[nodeid] = Controller(node.path(LOG))
        environment = ["PCMK_logfacility=none", f"PCMK_logfile={LOG}", *self._environment()]
        environment += [f"SBD_WATCHDOG_TIMEOUT={self.setup.watchdog_s}"] if self.setup.watchdog_s else []
        self.pacemakers[nodeid] = processes.spawn(
            node.namespace.enter("unshare", "--uts", "--pid", "--fork", "--kill-child", "--mount-proc", "env", *environment,
                                 "sh", "-c", START, "sh", self.setup.names[nodeid], self.loadavg),
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def _environment(self) -> list[str]:
        return [f"VOTESIM_AGENT_SOCKET={self.socket}", f"VOTESIM_AGENT_ORDERS={self.overrides}",
                *([f"VOTESIM_AGENT_REAL={self.setup.agents}/real"] if self.setup.real_agents else [])]

    def _do_stop(self, step: dict[str, Any], how: signal.Signals = signal.SIGTERM) -> None:
        if how == signal.SIGTERM:
            self._stop_pacemakers(step["nodes"])
        up = [nodeid for nodeid in step["nodes"] if nodeid in self.cluster.running()]
        for nodeid in step["nodes"]:
            self.booting.pop(nodeid, None)
            if nodeid in self.pacemakers:
                processes.kill(self.pacemakers.pop(nodeid))
        super()._do_stop(step, how)
        for nodeid in up:
            self.quorate.pop(nodeid, None)
            self.data.node_down(nodeid)
            if how == signal.SIGKILL:
                self._record(node=nodeid, event="power_lost")

    def _stop_pacemakers(self, nodes: list[int]) -> None:
        stopping = [self.pacemakers[nodeid] for nodeid in nodes if nodeid in self.pacemakers]
        for process in stopping:  # pacemakerd is PID 1 of its node
            with open(f"/proc/{process.pid}/task/{process.pid}/children", encoding="ascii") as children:
                for pid in children.read().split():
                    os.kill(int(pid), signal.SIGTERM)
        if not self.until(lambda: all(process.poll() is not None for process in stopping), SETTLE_TIMEOUT_S):
            self._complain("Pacemaker did not stop")

    def _do_crash(self, step: dict[str, Any]) -> None:
        if set(step["nodes"]) == set(self.setup.names):
            self.powered.clear()
        super()._do_crash(step)

    def _do_partition(self, step: dict[str, Any]) -> None:
        super()._do_partition(step)
        self.data.set_partitions(step["groups"])

    def _do_heal(self, step: dict[str, Any]) -> None:
        super()._do_heal(step)
        self.data.set_partitions([])

    def _do_run(self, step: dict[str, Any]) -> None:
        program = self.scenario["programs"][step["program"]]
        nodeid = program["node"]
        command = processes.spawn(self.cluster.nodes[nodeid].namespace.enter(
            "unshare", "--uts", "env", *self._environment(), "sh", "-c", 'hostname "$1" && shift && exec "$@"', "sh",
            self.setup.names[nodeid], *program["run"]), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        if not self.until(lambda: command.poll() is not None, SETTLE_TIMEOUT_S) or command.returncode:
            self._complain(f"{' '.join(program['run'])}: expected exit status 0, got {command.poll()}")
        processes.kill(command)

    def _call(self, step: dict[str, Any]) -> None:
        node = step["node"]
        if step["verb"] == "qdevice_poll" and node in self.cluster.running():  # a poll needs a ring id
            self.until(lambda: node in self.rings, SETTLE_TIMEOUT_S)
        super()._call(step)

    # ---- requests from stub agents ----

    def _emit(self, event: dict[str, Any]) -> None:
        super()._emit(event)
        if event.get("client") == PROBE and event.get("cb") == "quorum":
            self.quorate[event["node"]] = bool(event["quorate"])

    def _take(self, nodeid: int, name: str) -> None:
        if name != AGENT_SERVER:
            super()._take(nodeid, name)
            return
        ids = {name: nodeid for nodeid, name in self.setup.names.items()}
        for agent, line in self.agent_server.poll():
            words = line.split(" ")
            getattr(self, f"_answer_{words[0]}")(agent, ids[words[3 if words[0] == "log" else 1]], words)

    def _answer_log(self, agent: AgentConnection, node: int, words: list[str]) -> None:
        if node not in self.cluster.running():  # the message arrived after the node lost power
            return
        copies, resource, action, status = int(words[2]), words[4], words[5], int(words[7])
        begins, ends = ACTION_STATES[action]
        state = begins if words[6] == "begins" else ends if status == 0 or action == "monitor" else None
        if state:
            self._record(node=node, resource=resource, state=state, copies=copies)
        if state in ROLES:
            self.data.set_role(resource, node, ROLES[state])
        agent.answer("ok")

    def _answer_nodes(self, agent: AgentConnection, _node: int, _words: list[str]) -> None:
        agent.answer(" ".join(self.setup.names.values()))

    def _answer_reach(self, agent: AgentConnection, _node: int, _words: list[str]) -> None:
        agent.answer("yes")

    def _answer_data(self, agent: AgentConnection, node: int, words: list[str]) -> None:
        agent.answer(self.data.state(words[2], node))

    def _answer_health(self, agent: AgentConnection, node: int, words: list[str]) -> None:
        seconds = float(words[3])
        self.waiters.append(Waiter(agent, node, words[2] == "yes", time.monotonic() + seconds if seconds else float("inf")))

    def _answer_reset(self, agent: AgentConnection, node: int, _words: list[str]) -> None:
        self._fence(node, "reboot", False)
        agent.answer("ok")

    def _answer_fence(self, agent: AgentConnection, _node: int, words: list[str]) -> None:
        power, action = words[3], words[4]
        victim = next((nodeid for nodeid, name in self.setup.names.items() if name == words[5]), None)
        if action == "monitor":
            agent.answer("ok")
        elif victim is None:
            agent.answer("failed there is no such node")
        elif power == "node" and victim not in self.powered:
            agent.answer("failed the device has no power")
        elif action == "status":
            agent.answer("on" if victim in self.cluster.running() else "off")
        elif power == "fabric":
            agent.answer("failed cutting a node off its storage is not supported")
        else:
            due_s = time.monotonic() + FENCE_S + (SBD_LOOP_S if power == "disk" else 0)
            self.fences.append(PendingFence(due_s, victim, action, victim in self.powered and not self.setup.real_agents, agent))

    def _fence(self, nodeid: int, action: str, boots_crashed: bool) -> None:
        up = nodeid in self.cluster.running()
        self._record(node=nodeid, fenced=action)
        if action == "on":
            if not up:
                self._boot(nodeid)
            return
        back_s = self.booting.get(nodeid, time.monotonic() + BOOT_S)
        self._do_stop({"nodes": [nodeid], "wipe": False}, signal.SIGKILL)
        if action == "reboot" and (up or boots_crashed):
            self.booting[nodeid] = back_s

    def save_logs(self, directory: str) -> None:
        """Saves the daemons' logs as NODE.log and NODE.corosync.log in `directory`."""
        os.makedirs(directory, exist_ok=True)
        for nodeid, node in self.cluster.nodes.items():
            name = f"{directory}/{self.setup.names[nodeid]}"
            if os.path.exists(node.path(LOG)):
                shutil.copyfile(node.path(LOG), f"{name}.log")
            with open(f"{name}.corosync.log", "w", encoding="utf-8") as file:
                file.write(node.log())
