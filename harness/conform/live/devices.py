"""Real quorum devices: corosync-qdevice on each node, and corosync-qnetd on a separate machine.

The server is on a second network, so a node can lose one network and keep the other. That network is a wire.Wire if links are slow,
lose packets or are cut in one direction.
"""

import os
import shutil
import signal
import subprocess
from collections.abc import Callable
from typing import Any

from . import processes
from .cluster import Cluster, Node
from .network import Network, address
from .wire import WHOLE, Wire

DEVICE, SERVER = "corosync-qdevice", "corosync-qnetd"
NETWORK = 1
STOP_TIMEOUT_S = 20
RESTART_NS, START_LIMIT, START_INTERVAL_NS = 10**8, 5, 10**10  # systemd's defaults
HEURISTICS_FAIL_FILE = "/etc/corosync/heuristics_fail"  # a node's heuristics fail while this file exists
LOG = "/var/lib/corosync/{}.log"
TEST_ALGORITHM = ["-S", "net_test_algorithm_enabled=on"]
Step = dict[str, Any]


def why_unavailable() -> str | None:
    """The reason why quorum devices cannot run on this host, or None."""
    missing = [name for name in (DEVICE, SERVER) if not shutil.which(name)]
    return f"quorum devices need {', '.join(missing)} (apt-get install {' '.join(missing)})" if missing else None


def device_section(device: Step, settings: dict[str, str]) -> Step:
    """The section quorum.device: `device` plus the `settings` that only corosync-qdevice reads, with keys such as net.algorithm."""
    merged = dict(device)
    for key, value in settings.items():
        group, _, name = key.rpartition(".")
        if group:
            merged[group] = {**merged.get(group, {}), name: value}
        else:
            merged[name] = value
    return merged


def quorum_section(config: Step, common: dict[str, str], nodes: int) -> Step:
    """One node's quorum section in a cluster of `nodes` machines, with the local server's address and heuristics that follow set_heuristics().

    `common` has the device settings of the nodes that have none of their own. A node that names another host keeps it, and so finds no server.
    """
    quorum, settings = config["quorum"], config.get("qnetd", common)
    if "device" not in quorum:  # removed by a reload
        return quorum
    device = device_section(quorum["device"], settings)
    host = settings.get("net.host") if settings.get("net.host") != common.get("net.host") else None
    device["net"] = {**device.get("net", {}), "host": host or address(nodes, NETWORK), "tls": "off"}
    if "heuristics" in device:
        device["heuristics"] = {key: f"/usr/bin/test ! -e {HEURISTICS_FAIL_FILE}" if key.startswith("exec_") else value
                                for key, value in device["heuristics"].items()}
    return {**quorum, "device": device}


class Devices:
    """A cluster's quorum devices, their server, and the links between them."""

    def __init__(self, cluster: Cluster, settings: dict[str, str], wired: bool, clock_ns: Callable[[], int]):
        """Starts the server, but no device. Close it before `cluster`. set_direction() needs `wired`. Raises NetworkError."""
        self.cluster = cluster
        self.clock_ns = clock_ns
        self.options = TEST_ALGORITHM if settings.get("net.algorithm") == "test" else []
        self.running: dict[int, subprocess.Popen] = {}
        self.failed_ns: dict[subprocess.Popen, int] = {}
        self.starts: dict[int, tuple[int, int]] = {}  # by node: when the start limit's interval began, and the starts in it
        self.server_process: subprocess.Popen | None = None
        self.with_server = set(cluster.nodes)  # nodes in the server's partition
        self.cut: set[int] = set()             # nodes whose link to the server is cut
        self.off: set[int] = set()             # machines without power
        self.network: Network | Wire = Wire(cluster.folder, NETWORK) if wired else Network(NETWORK)
        self.server = Node(0, len(cluster.nodes), os.path.join(cluster.folder, "qnetd"))
        try:
            for node in [*cluster.nodes.values(), self.server]:
                self.network.attach(node.namespace, node.index)
                # Data that a machine had queued when it lost power must not be sent when it is back.
                node.namespace.run("sh", "-c", "echo 1 > /proc/sys/net/ipv4/tcp_orphan_retries")
            if isinstance(self.network, Wire):
                self.network.connect()
        except BaseException:
            self.close()
            raise
        self.start_server()

    def close(self) -> None:
        """Kill devices and server, and take their network down."""
        for device in self.running.values():
            processes.kill(device)
        if self.server_process:
            processes.kill(self.server_process)
        self.server.namespace.close()
        self.network.close()

    def _spawn(self, node: Node, name: str, *arguments: str) -> subprocess.Popen:
        os.makedirs(node.path(f"/run/{name}"), exist_ok=True)
        with open(node.path(LOG.format(name)), "a", encoding="utf-8") as log:
            command = self.cluster.build.command(name, **{**self.cluster.environment, **node.environment})
            return processes.spawn(node.namespace.enter(*command, "-f", *arguments), stdout=log, stderr=log)

    # Devices

    def start(self, nodeid: int) -> None:
        """Starts a node's device, and resets its start limit. Its corosync must be ready."""
        self.stop([nodeid], signal.SIGKILL)
        self.starts[nodeid] = self.clock_ns(), 1
        self._spawn_device(nodeid)

    def _spawn_device(self, nodeid: int) -> None:
        self.running[nodeid] = self._spawn(self.cluster.nodes[nodeid], DEVICE, *self.options)

    def restart_failed(self) -> None:
        """Restarts each device that has exited with an error, up to systemd's start limit, as in sim/world/qnetd/device_starts.h."""
        now_ns = self.clock_ns()
        for nodeid, device in list(self.running.items()):
            if not device.poll() or now_ns < self.failed_ns.setdefault(device, now_ns) + RESTART_NS:
                continue
            del self.running[nodeid]
            first_ns, count = self.starts[nodeid]
            if now_ns > first_ns + START_INTERVAL_NS:
                first_ns, count = now_ns, 0
            if count < START_LIMIT:
                self.starts[nodeid] = first_ns, count + 1
                self._spawn_device(nodeid)

    def stop(self, ids: list[int], signum: signal.Signals) -> None:
        """Sends SIGTERM or SIGKILL to these nodes' devices and waits for them. After SIGTERM, a device on a paused node is not waited for: it exits
        when the node resumes. Raises subprocess.TimeoutExpired after 20 s."""
        stopping = [nodeid for nodeid in ids if nodeid in self.running]
        for nodeid in stopping:
            self.running[nodeid].send_signal(signum)
        for nodeid in stopping:
            if signum == signal.SIGKILL or not self.cluster.nodes[nodeid].paused:
                self.running.pop(nodeid).wait(STOP_TIMEOUT_S)

    def send(self, ids: list[int], signum: signal.Signals) -> None:
        """Sends SIGSTOP or SIGCONT to these nodes' devices. The server's id is 0."""
        for nodeid in ids:
            process = self.running.get(nodeid) if nodeid else self.server_process
            if process:
                process.send_signal(signum)

    def set_heuristics(self, nodeid: int, fail: bool) -> None:
        """Sets the result of a node's heuristics."""
        path = self.cluster.nodes[nodeid].path(HEURISTICS_FAIL_FILE)
        if fail:
            with open(path, "w", encoding="utf-8"):
                pass
        elif os.path.exists(path):
            os.unlink(path)

    # The server

    def start_server(self) -> None:
        """Starts the server unless it is running."""
        if not self.server_process:
            self.server_process = self._spawn(self.server, SERVER, "-s", "off", "-4")

    def stop_server(self, signum: signal.Signals) -> None:
        """Sends the server SIGTERM or SIGKILL, resumes it if it is paused, and waits for it. Raises subprocess.TimeoutExpired after 20 s."""
        if self.server_process:
            self.server_process.send_signal(signum)
            self.server_process.send_signal(signal.SIGCONT)
            self.server_process.wait(STOP_TIMEOUT_S)
            self.server_process = None

    # Links

    def power(self, ids: list[int], on: bool) -> None:
        """Switches machines on or off. Without power they send nothing, not even a TCP reset. The server's id is 0."""
        self.off = self.off - set(ids) if on else self.off | set(ids)
        self._connect()

    def set_server_partition(self, ids: list[int]) -> None:
        """Puts exactly these nodes in the server's partition."""
        self.with_server = set(ids)
        self._connect()

    def link(self, nodeid: int, up: bool) -> None:
        """Cuts or restores one node's link to the server."""
        self.cut = self.cut - {nodeid} if up else self.cut | {nodeid}
        self._connect()

    def set_direction(self, nodeid: int, to_server: bool, **changes: int) -> None:
        """Changes one direction of a node's link to the server. `changes` has keys of wire.WHOLE. Raises NetworkError."""
        assert isinstance(self.network, Wire)
        ends = self.cluster.nodes[nodeid].index, self.server.index
        self.network.link(*(ends if to_server else ends[::-1]), **changes)
        directions = [self.network.special.get(pair, WHOLE) for pair in (ends, ends[::-1])]
        self.cut = self.cut - {nodeid} if all(direction["up"] for direction in directions) else self.cut | {nodeid}

    def reaches(self, nodeid: int) -> bool:
        """Whether this node's device can reach a running server."""
        with open(self.cluster.nodes[nodeid].path("/etc/corosync/corosync.conf"), encoding="utf-8") as conf:
            names_server = f"host: {address(self.server.index, NETWORK)}\n" in conf.read()
        return names_server and self.server_process is not None and nodeid in self.with_server - self.cut and 0 not in self.off

    def heal(self) -> None:
        """Reconnects every node that has power to the server."""
        self.with_server, self.cut = set(self.cluster.nodes), set()
        if isinstance(self.network, Wire):
            self.network.mend()
        self._connect()

    def _connect(self) -> None:
        cut = set() if isinstance(self.network, Wire) else self.cut  # a Wire cuts each direction separately
        reached = [] if 0 in self.off else sorted(self.with_server - cut - self.off)
        self.network.partition([[self.server.index, *(self.cluster.nodes[nodeid].index for nodeid in reached)]])
