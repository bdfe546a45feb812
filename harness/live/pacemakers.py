"""Machines with real corosync, real Pacemaker, and stand-ins for all that a CIB names: what a scenario does to them, and what they do."""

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
from .stub_agents import FOLLOWS, IDLE, PRIMARY, Asker, Data, Questions

CUT_S, BOOT_S = 2.0, 20.0  # as votesim has it: from a fencing agent's request until the power is gone, and from there until the node starts
QUIET_S = 6.0              # Pacemaker acts at once, or when a daemon's patience ends
SETTLE_TIMEOUT_S = 300.0
RESTING = ("S_IDLE", "S_NOT_DC")
LOG = "/var/log/pacemaker/pacemaker.log"
QUESTIONS = "questions"

# What a deed of a stand-in makes of the resource: when it begins, and when it has ended well.
DEEDS = {"start": ("starts", "runs"), "migrate_from": ("runs", "runs"), "promote": ("promotes", "promoted"),
         "stop": (None, "stopped"), "migrate_to": (None, "stopped"), "demote": (None, "demoted"), "monitor": (None, "stopped")}
USES = {"runs": FOLLOWS, "stopped": IDLE, "promoted": PRIMARY, "demoted": FOLLOWS}

# In a mount namespace of the node's own: stand-ins lie on top of the machine's agents, nothing of its Pacemaker is seen or touched.
SETUP = """
set -e
agents=$1 cib=$2
mkdir -p "$agents/own" "$agents/real"
mount -t overlay votesim -o "lowerdir=$agents/own:/usr/lib/ocf/resource.d" "$agents/real"
for folder in usr/sbin usr/lib/ocf/resource.d; do
    mount -t overlay votesim -o "lowerdir=$agents/$folder:/$folder" "/$folder"
done
mount -t tmpfs votesim /var/lib/pacemaker
mount -t tmpfs votesim /var/log/pacemaker
for folder in blackbox cib cores pengine; do
    install -d -o hacluster -g haclient -m 750 "/var/lib/pacemaker/$folder"
done
install -o hacluster -g haclient -m 600 "$cib" /var/lib/pacemaker/cib/cib.xml
chown hacluster:haclient /var/log/pacemaker
"""
# It begins when corosync answers. How busy this machine is shall not slow down what Pacemaker does.
START = """
set -e
name=$1 calm=$2
mount --bind "$calm" /proc/loadavg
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
    """Why there can be no such machines here, in one line; None when there can."""
    reason = processes.why_unavailable()
    with open("/proc/filesystems", encoding="ascii") as known:
        if not reason and "overlay" not in known.read().split():
            reason = "stand-ins lie on top of the machine's agents, and this kernel has no overlay"
    if not reason and not shutil.which("pacemakerd", path="/usr/sbin"):
        reason = "services need Pacemaker (apt-get install pacemaker pacemaker-cli-utils)"
    return reason


class Furniture(NamedTuple):
    """What machines of a cluster have beside corosync."""

    names: dict[int, str]  # by node id
    agents: str            # a folder of stand-ins, see agents.py
    cib: str               # the file with which each node begins
    watchdog_s: int = 0    # 0: no sbd runs
    orders: str = ""       # durations and failures, as sim/programs/agent/action_overrides.c has them
    are_real: bool = False  # resource agents do their work, and are watched


class Controller:
    """What a node's Pacemaker decides, by its log from now on."""

    def __init__(self, path: str):
        """`path`: the log, which need not be there yet."""
        self.path = path
        self.read = os.path.getsize(path) if os.path.exists(path) else 0
        self.state = ""

    def rests(self) -> bool:
        """Is there nothing that it has to decide or to wait for?"""
        with contextlib.suppress(FileNotFoundError), open(self.path, "rb") as log:
            log.seek(self.read)
            new = log.read().rpartition(b"\n")[0]
            self.read += len(new)
            self.state = ([self.state] + re.findall(r"State transition \S+ -> (\S+)", new.decode(errors="replace")))[-1]
        return self.state in RESTING


class Cut(NamedTuple):
    """What a fencing device is about to do."""

    at_s: float
    node: int
    action: str  # on, off or reboot
    wakes: bool  # a node that has crashed, too
    asker: Asker


class Waiter(NamedTuple):
    """A watchdog that waits until its node is quorate, or is not."""

    asker: Asker
    node: int
    wanted: bool
    until_s: float


class Pacemakers(Player):
    """Plays a scenario; `trace` then has what resources and power did, as votesim's trace tells it."""

    def __init__(self, scenario: dict[str, Any], furniture: Furniture):
        """Make the machines; none has power. Raises NetworkError."""
        self.furniture = furniture
        super().__init__(scenario)
        self.trace: list[dict[str, Any]] = []
        self.pacemakers: dict[int, subprocess.Popen] = {}
        self.controllers: dict[int, Controller] = {}
        self.quorate: dict[int, bool] = {}
        self.mains = set(furniture.names)
        self.data = Data(list(furniture.names))
        self.cuts: list[Cut] = []
        self.booting: dict[int, float] = {}  # fenced nodes, and when they start again
        self.waiters: list[Waiter] = []
        self.socket, self.orders, self.calm = (f"{self.cluster.folder}/{name}" for name in ("agents", "orders", "loadavg"))
        self.questions = Questions(self.socket)
        try:
            self._furnish()
        except BaseException:
            self.close()
            raise

    def _furnish(self) -> None:
        self.selector.register(self.questions.selector.fileno(), selectors.EVENT_READ, (0, QUESTIONS))
        for path, text in ((self.orders, self.furniture.orders), (self.calm, "0.00 0.00 0.00 1/100 1\n")):
            with open(path, "w", encoding="utf-8") as file:
                file.write(text)
        for node in self.cluster.nodes.values():
            node.namespace.run("sh", "-c", SETUP, "sh", self.furniture.agents, self.furniture.cib)

    def close(self) -> None:
        """Take all down."""
        for process in self.pacemakers.values():
            processes.kill(process)
        self.questions.close()
        super().close()

    def play(self) -> dict[str, Any]:
        """Run all steps: {"trace", "complaints"}. Raises SystemExit after a signal."""
        self.start_s = time.monotonic()
        for number, step in enumerate(self.scenario["steps"]):
            self._until_begin(step)
            if number:
                self._tell(event="step_end")
            self.step = number
            self.began.append(self._now_ns())
            self._act(step)
        self._rest()
        self._tell(event="step_end")
        return {"trace": self.trace, "complaints": self.complaints}

    def until(self, has_come: Callable[[], bool], timeout_s: float) -> bool:
        """Let time pass until it has come; False when it has not in time."""
        end = time.monotonic() + timeout_s
        while not has_come() and time.monotonic() < end:
            self._pump(0.05)
        return has_come()

    def _configuration(self, config: dict[str, Any], refused: str | None = None) -> Configuration:
        configuration = super()._configuration(config, refused)
        for node in configuration.nodes:
            node["name"] = self.furniture.names[node["id"]]
        return configuration

    def _tell(self, **event: Any) -> None:
        self.last_event = time.monotonic()
        self.trace.append({"t": self._now_ns(), "step": self.step, **event})

    # ---- time ----

    def _pump(self, timeout_s: float) -> None:
        super()._pump(timeout_s)
        now_s = time.monotonic()
        for cut in [cut for cut in self.cuts if cut.at_s <= now_s]:
            self.cuts.remove(cut)
            self._cut(cut.node, cut.action, cut.wakes)
            cut.asker.answer("ok")
        for nodeid in [nodeid for nodeid, at_s in self.booting.items() if at_s <= now_s]:
            self._boot(nodeid)
        for waiter in list(self.waiters):
            known = self.quorate.get(waiter.node)
            if known == waiter.wanted or waiter.until_s <= now_s:
                self.waiters.remove(waiter)
                waiter.asker.answer("no" if known is False else "yes")

    def _rest(self) -> None:
        self._settle(QUIET_S, SETTLE_TIMEOUT_S)

    def _settled(self) -> bool:
        return super()._settled() and not self.cuts and not self.booting and all(
            self.controllers[nodeid].rests() or process.poll() is not None for nodeid, process in self.pacemakers.items())

    # ---- machines ----

    def _happen(self, step: dict[str, Any]) -> None:
        if "located" not in step:
            super()._happen(step)
            return
        node = self.node_with(**step["located"])
        if node is None:
            self._complain("no node has that resource: the step did nothing")
            return
        super()._happen({**step, "nodes": [node], "groups": [[node]]})

    def node_with(self, has: str = "", primary: str = "") -> int | None:
        """The first node on which this resource runs, or is promoted."""
        uses = self.data.uses.get(has or primary, {})
        return next((node for node in self.furniture.names if uses.get(node, IDLE) != IDLE and (has or uses[node] == PRIMARY)), None)

    def _boot(self, nodeid: int) -> None:
        super()._boot(nodeid)
        self.mains.add(nodeid)
        self.booting.pop(nodeid, None)
        node = self.cluster.nodes[nodeid]
        self.controllers[nodeid] = Controller(node.path(LOG))
        environment = ["PCMK_logfacility=none", f"PCMK_logfile={LOG}", *self._environment()]
        environment += [f"SBD_WATCHDOG_TIMEOUT={self.furniture.watchdog_s}"] if self.furniture.watchdog_s else []
        self.pacemakers[nodeid] = processes.spawn(
            node.namespace.enter("unshare", "--uts", "--pid", "--fork", "--kill-child", "--mount-proc", "env", *environment,
                                 "sh", "-c", START, "sh", self.furniture.names[nodeid], self.calm),
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def _environment(self) -> list[str]:
        return [f"VOTESIM_AGENT_SOCKET={self.socket}", f"VOTESIM_AGENT_ORDERS={self.orders}",
                *([f"VOTESIM_AGENT_REAL={self.furniture.agents}/real"] if self.furniture.are_real else [])]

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
            self.data.lose(nodeid)
            if how == signal.SIGKILL:
                self._tell(node=nodeid, event="power_lost")

    def _stop_pacemakers(self, nodes: list[int]) -> None:
        ending = [self.pacemakers[nodeid] for nodeid in nodes if nodeid in self.pacemakers]
        for process in ending:  # pacemakerd is the first process of its node
            with open(f"/proc/{process.pid}/task/{process.pid}/children", encoding="ascii") as children:
                for pid in children.read().split():
                    os.kill(int(pid), signal.SIGTERM)
        if not self.until(lambda: all(process.poll() is not None for process in ending), SETTLE_TIMEOUT_S):
            self._complain("Pacemaker does not stop")

    def _do_crash(self, step: dict[str, Any]) -> None:
        if set(step["nodes"]) == set(self.furniture.names):
            self.mains.clear()
        super()._do_crash(step)

    def _do_partition(self, step: dict[str, Any]) -> None:
        super()._do_partition(step)
        self.data.reach(step["groups"])

    def _do_heal(self, step: dict[str, Any]) -> None:
        super()._do_heal(step)
        self.data.reach([])

    def _do_run(self, step: dict[str, Any]) -> None:
        program = self.scenario["programs"][step["program"]]
        nodeid = program["node"]
        command = processes.spawn(self.cluster.nodes[nodeid].namespace.enter(
            "unshare", "--uts", "env", *self._environment(), "sh", "-c", 'hostname "$1" && shift && exec "$@"', "sh",
            self.furniture.names[nodeid], *program["run"]), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        if not self.until(lambda: command.poll() is not None, SETTLE_TIMEOUT_S) or command.returncode:
            self._complain(f"{' '.join(program['run'])}: expected exit status 0, got {command.poll()}")
        processes.kill(command)

    def _call(self, step: dict[str, Any]) -> None:
        node = step["node"]
        if step["verb"] == "qdevice_poll" and node in self.cluster.running():  # a vote is for a ring
            self.until(lambda: node in self.rings, SETTLE_TIMEOUT_S)
        super()._call(step)

    # ---- what stand-ins ask ----

    def _emit(self, event: dict[str, Any]) -> None:
        super()._emit(event)
        if event.get("client") == PROBE and event.get("cb") == "quorum":
            self.quorate[event["node"]] = bool(event["quorate"])

    def _take(self, nodeid: int, name: str) -> None:
        if name != QUESTIONS:
            super()._take(nodeid, name)
            return
        ids = {name: nodeid for nodeid, name in self.furniture.names.items()}
        for asker, line in self.questions.take():
            word = line.split(" ")
            getattr(self, f"_answer_{word[0]}")(asker, ids[word[3 if word[0] == "log" else 1]], word)

    def _answer_log(self, asker: Asker, node: int, word: list[str]) -> None:
        if node not in self.cluster.running():  # its last words came when it was off already
            return
        copies, resource, action, status = int(word[2]), word[4], word[5], int(word[7])
        begins, ends = DEEDS[action]
        state = begins if word[6] == "begins" else ends if status == 0 or action == "monitor" else None
        if state:
            self._tell(node=node, resource=resource, state=state, copies=copies)
        if state in USES:
            self.data.use(resource, node, USES[state])
        asker.answer("ok")

    def _answer_nodes(self, asker: Asker, _node: int, _word: list[str]) -> None:
        asker.answer(" ".join(self.furniture.names.values()))

    def _answer_reach(self, asker: Asker, _node: int, _word: list[str]) -> None:
        asker.answer("yes")

    def _answer_data(self, asker: Asker, node: int, word: list[str]) -> None:
        asker.answer(self.data.state(word[2], node))

    def _answer_health(self, asker: Asker, node: int, word: list[str]) -> None:
        seconds = float(word[3])
        self.waiters.append(Waiter(asker, node, word[2] == "yes", time.monotonic() + seconds if seconds else float("inf")))

    def _answer_reset(self, asker: Asker, node: int, _word: list[str]) -> None:
        self._cut(node, "reboot", False)
        asker.answer("ok")

    def _answer_fence(self, asker: Asker, _node: int, word: list[str]) -> None:
        power, action = word[3], word[4]
        victim = next((nodeid for nodeid, name in self.furniture.names.items() if name == word[5]), None)
        if action == "monitor":
            asker.answer("ok")
        elif victim is None:
            asker.answer("failed there is no such node")
        elif power == "node" and victim not in self.mains:
            asker.answer("failed the device has no power")
        elif action == "status":
            asker.answer("on" if victim in self.cluster.running() else "off")
        elif power == "fabric":
            asker.answer("failed cutting a node off its storage is not played")
        else:
            self.cuts.append(Cut(time.monotonic() + CUT_S, victim, action, victim in self.mains and not self.furniture.are_real, asker))

    def _cut(self, nodeid: int, action: str, wakes: bool) -> None:
        up = nodeid in self.cluster.running()
        self._tell(node=nodeid, fenced=action)
        if action == "on":
            if not up:
                self._boot(nodeid)
            return
        back_s = self.booting.get(nodeid, time.monotonic() + BOOT_S)
        self._do_stop({"nodes": [nodeid], "wipe": False}, signal.SIGKILL)
        if action == "reboot" and (up or wakes):
            self.booting[nodeid] = back_s

    def keep_logs(self, folder: str) -> None:
        """What daemons have logged, as `folder`/NODE.log and NODE.corosync.log."""
        os.makedirs(folder, exist_ok=True)
        for nodeid, node in self.cluster.nodes.items():
            name = f"{folder}/{self.furniture.names[nodeid]}"
            if os.path.exists(node.path(LOG)):
                shutil.copyfile(node.path(LOG), f"{name}.log")
            with open(f"{name}.corosync.log", "w", encoding="utf-8") as file:
                file.write(node.log())
