"""The stand-in for agents, started as Pacemaker starts agents, with a simulator that this file plays."""

import contextlib
import os
import re
import shutil
import socket
import subprocess
import threading
from collections.abc import Iterator

import pytest

from harness.support import ROOT, missing

INSTANT = "* * * 0 -\n"


class Simulator:
    """Answers requests of stand-ins by their first word, and keeps them."""

    def __init__(self, path: str):
        """Listens at `path` until it is closed."""
        self.path = path
        self.answers = {"log": "ok", "data": "newest", "reach": "yes", "nodes": "alfa bravo", "fence": "ok"}
        self.requests: list[str] = []
        self.server = socket.socket(socket.AF_UNIX)
        self.server.bind(path)
        self.server.listen()
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self) -> None:
        while True:
            try:
                connection, _ = self.server.accept()
            except OSError:
                return
            threading.Thread(target=self._serve, args=(connection,), daemon=True).start()

    def _serve(self, connection: socket.socket) -> None:
        # Who asks may be killed at any moment.
        with contextlib.suppress(OSError), connection, connection.makefile("rw") as lines:
            for line in lines:
                self.requests.append(line.rstrip("\n"))
                lines.write(self.answer(line.split()) + "\n")
                lines.flush()

    def answer(self, words: list[str]) -> str:
        """What the simulator says to a request."""
        return self.answers[words[0]]

    def close(self) -> None:
        """Nobody is answered any more."""
        self.server.shutdown(socket.SHUT_RDWR)
        self.server.close()

    def asked(self, word: str) -> list[str]:
        """The requests that begin with a word, without node and time."""
        return [re.sub(r"^(log) [0-9.]+ ", r"\1 ", line).replace(f" {socket.gethostname()}", "", 1)
                for line in self.requests if line.startswith(word + " ")]


class Node:
    """A folder with the stand-in under the names of agents, and what a node gives them."""

    def __init__(self, folder: str, program: str):
        """`program`: the stand-in."""
        self.folder = folder
        self.program = program
        os.mkdir(f"{folder}/bin")
        with open(f"{folder}/bin/attrd_updater", "w", encoding="utf-8") as file:
            file.write(f'#!/bin/sh\necho "$*" >>{folder}/attributes\n')
        os.chmod(f"{folder}/bin/attrd_updater", 0o755)
        self.orders(INSTANT)
        self.environment = {"PATH": f"{folder}/bin:/usr/bin:/bin", "VOTESIM_AGENT_RUN": f"{folder}/run",
                            "VOTESIM_AGENT_LOG": f"{folder}/log", "VOTESIM_AGENT_ORDERS": f"{folder}/orders"}

    def orders(self, text: str) -> None:
        """What the file of orders says from now on."""
        with open(f"{self.folder}/orders", "w", encoding="utf-8") as file:
            file.write(text)

    def run(self, path: str, *arguments: str, text: str = "", **environment: str) -> subprocess.CompletedProcess:
        """Start the agent that lies at `path` on a node."""
        link = f"{self.folder}/{path}"
        if not os.path.islink(link):
            os.makedirs(os.path.dirname(link), exist_ok=True)
            os.symlink(self.program, link)
        return subprocess.run([link, *arguments], env={**self.environment, **environment}, input=text, capture_output=True,
                              text=True, timeout=30)

    def act(self, action: str, resource: str = "db", agent: str = "heartbeat/mysql", **parameters: str) -> int:
        """The exit status of a resource's action."""
        provider, kind = agent.split("/")
        variables = {f"OCF_RESKEY_{key}": value for key, value in parameters.items()}
        return self.run(f"usr/lib/ocf/resource.d/{agent}", action, OCF_RESOURCE_INSTANCE=resource, OCF_RESOURCE_PROVIDER=provider,
                        OCF_RESOURCE_TYPE=kind, **variables).returncode

    def said(self, name: str) -> list[str]:
        """The lines of a file; taken away by that."""
        path = f"{self.folder}/{name}"
        if not os.path.exists(path):
            return []
        with open(path, encoding="utf-8") as file:
            lines = file.read().splitlines()
        os.unlink(path)
        return lines


@pytest.fixture(scope="session")
def stand_in() -> str:
    """The path of the program."""
    return f"{ROOT}/build/votesim-agent"


@pytest.fixture
def node(tmp_path, stand_in) -> Node:
    """A node without a simulator."""
    return Node(str(tmp_path), stand_in)


@pytest.fixture
def simulator(node) -> Iterator[Simulator]:
    """A simulator that the node knows."""
    playing = Simulator(f"{node.folder}/socket")
    node.environment["VOTESIM_AGENT_SOCKET"] = playing.path
    yield playing
    playing.close()


def test_a_resource_runs_until_it_is_stopped(node):
    assert [node.act(action) for action in ("monitor", "start", "monitor", "start", "stop", "monitor", "stop")] == [7, 0, 0, 0, 0, 7, 0]
    host = socket.gethostname()
    assert [line.split(" ", 1)[1] for line in node.said("log")] == [
        f"1 {host} db start begins 0", f"1 {host} db start ends 0", f"1 {host} db stop begins 0", f"1 {host} db stop ends 0"]
    assert node.said("attributes") == []


def test_a_promotable_resource_asks_to_be_promoted(node, simulator):
    meta = {"CRM_meta_promoted_max": "1"}
    assert [node.act(action, "db:1", **meta) for action in ("start", "monitor", "promote", "monitor", "demote", "stop")] == [0, 0, 0, 8, 0, 0]
    # Nothing is said again a moment later: with monitors each second a cluster would never rest.
    assert node.said("attributes") == ["-n master-db -U 6", "-n master-db -U 10", "-n master-db -U 6", "-n master-db -D"]
    simulator.answers["data"] = "older"
    assert node.act("start", **meta) == 0
    assert node.said("attributes") == ["-n master-db -U -1"]


@pytest.mark.parametrize("data, nodes, primary, score, of_hana", [
    ("unused", "{here} bravo", "", 9, 150),  # the first node, where nobody has been promoted
    ("unused", "alfa {here}", "", 7, 99),
    ("unused", "alfa {here}", "{here}", 9, 150),  # that was the primary when the CIB was saved
    ("unused", "{here} bravo", "bravo", 8, 100),
    ("newest", "{here} bravo", "{here}", 8, 100),  # another one has been promoted since
    ("primary", "alfa {here}", "", 9, 150),
    ("older", "{here} bravo", "{here}", -1, -1),
])
def test_the_copy_that_was_promoted_last_goes_first(node, simulator, data, nodes, primary, score, of_hana):
    here = socket.gethostname()
    simulator.answers.update(data=data, nodes=nodes.format(here=here))
    for agent, wanted in (("heartbeat/mysql", score), ("suse/SAPHana", of_hana)):
        assert node.act("start", agent.split("/")[1], agent, CRM_meta_promoted_max="1", votesim_primary=primary.format(here=here)) == 0
        assert node.said("attributes") == [f"-n master-{agent.split('/')[1]} -U {wanted}"]


def test_a_resource_that_died_asks_no_more(node):
    node.orders("db monitor * 0 7 1\n" + INSTANT)
    meta = {"CRM_meta_master_max": "1"}
    assert [node.act(action, **meta) for action in ("start", "monitor", "stop")] == [0, 7, 0]
    assert node.said("attributes")[-1] == "-n master-db -D"


def test_copies_of_a_unique_clone_are_told_apart(node):
    unique = {"CRM_meta_globally_unique": "true"}
    assert [node.act("start", "ip:0", **unique), node.act("monitor", "ip:1", **unique), node.act("monitor", "ip:0", **unique)] == [0, 7, 0]
    assert [node.act(action, copy, **unique) for action, copy in (("start", "ip:1"), ("stop", "ip:0"), ("stop", "ip:1"))] == [0, 0, 0]
    # Who looks on sees one address on this node, until the last copy is gone.
    assert [line.split()[3:6] for line in node.said("log") if "ends" in line] == [["ip", "start", "ends"]] * 2 + [["ip", "stop", "ends"]]


def test_a_machine_that_moves_runs_once(node):
    assert [node.act(action) for action in ("start", "migrate_to", "monitor", "migrate_from", "monitor")] == [0, 0, 7, 0, 0]


@pytest.mark.parametrize("orders, actions, statuses", [
    ("db start * 0 1\n", ["start", "monitor"], [1, 7]),
    ("db start * 0 1 2\n", ["start", "start", "start"], [1, 1, 0]),
    ("heartbeat:mysql stop * 0 1 # as in life\n", ["start", "stop", "monitor"], [0, 1, 0]),
    ("db monitor * 0 7 1\n", ["start", "monitor", "monitor", "start", "monitor"], [0, 7, 7, 0, 0]),
    ("other start * 0 1\ndb start elsewhere 0 1\n\nnonsense\n", ["start"], [0]),
])
def test_orders_fail_actions(node, orders, actions, statuses):
    node.orders(orders + INSTANT)
    assert [node.act(action) for action in actions] == statuses


def test_gateways_and_interfaces_become_attributes(node, simulator):
    assert node.act("start", "gw", "pacemaker/ping", host_list="192.0.2.1 192.0.2.2", multiplier="100", dampen="5s") == 0
    assert simulator.asked("reach") == ["reach 192.0.2.1", "reach 192.0.2.2"]
    simulator.answers["reach"] = "no"
    assert node.act("monitor", "gw", "pacemaker/ping", host_list="192.0.2.1", name="gateway") == 0
    assert node.act("stop", "gw", "pacemaker/ping", host_list="192.0.2.1") == 0
    assert node.act("start", "eth", "heartbeat/ethmonitor", interface="eth0") == 0
    assert node.act("start", "disk", "pacemaker/diskd", name="disk_status") == 0
    assert node.said("attributes") == ["-n pingd -U 200 -d 5s", "-n gateway -U 0", "-n pingd -D", "-n ethmonitor-eth0 -U 1",
                                       "-n disk_status -U normal"]


def test_fencing_asks_for_the_node_and_tells_where_its_power_comes_from(node, simulator):
    done = node.run("usr/sbin/fence_ipmilan", text="action=reboot\nplug=7\nnodename=bravo\npasswd=x\n")
    assert (done.returncode, simulator.asked("fence")) == (0, ["fence fence_ipmilan node reboot bravo"])
    simulator.answers["fence"] = "off"
    assert node.run("usr/sbin/external/sbd", text="action=status\nport=bravo\n").returncode == 2
    simulator.answers["fence"] = "failed it has no power"
    done = node.run("usr/sbin/fence_apc", "-o", "monitor")
    assert (done.returncode, done.stderr) == (1, "failed it has no power\n")
    assert simulator.asked("fence")[1:] == ["fence sbd disk status bravo", "fence fence_apc own monitor -"]
    assert node.run("usr/sbin/fence_apc", text="action=list\n").stdout == "alfa,\nbravo,\n"
    assert node.run("usr/sbin/fence_ipmilan", text="action=list\n").returncode == 1


def test_an_interrupt_of_its_processors_ends_a_node(node, simulator):
    """pcmk_reboot_action=diag: its kernel writes a dump and boots."""
    assert node.run("usr/sbin/fence_ipmilan", text="action=diag\nnodename=bravo\n").returncode == 0
    assert simulator.asked("fence") == ["fence fence_ipmilan node reboot bravo"]
    assert node.run("usr/sbin/fence_apc", text="action=diag\nnodename=bravo\n").returncode == 1


def test_devices_that_end_nobody_ask_for_no_cut(node, simulator):
    ping = "action=off\nnodename=bravo\nping_targets=192.0.2.1,inet6:fe80::1\n"
    assert node.run("usr/sbin/fence_heuristics_ping", text=ping).returncode == 0
    simulator.answers["reach"] = "no"
    assert node.run("usr/sbin/fence_heuristics_ping", text=ping + "ping_maxfail=1\n").returncode == 1
    assert node.run("usr/sbin/fence_heuristics_ping", text=ping + "ping_maxfail=2\n").returncode == 0
    assert simulator.asked("reach")[:2] == ["reach 192.0.2.1", "reach fe80::1"]
    done = node.run("usr/sbin/fence_kdump", text="action=off\nnodename=bravo\ntimeout=0.1\n")
    assert (done.returncode, done.stderr) == (1, "the node does not say that its kernel writes a dump\n")
    assert node.run("usr/sbin/meatware", text="action=reboot\nnodename=bravo\n").returncode == 1
    assert simulator.asked("fence") == []


def test_fencing_fails_without_a_simulator(node):
    done = node.run("usr/sbin/fence_apc", text="action=off\nnodename=bravo\n")
    assert (done.returncode, done.stderr) == (1, "the simulator does not answer\n")


@pytest.mark.full("fence-agents")
@pytest.mark.parametrize("agent", ["apc", "brocade", "drac5", "heuristics_ping", "idrac", "ilo", "kdump", "mpath", "ovh", "rcd_serial", "scsi"])
def test_devices_have_the_actions_of_the_real_ones(node, agent):
    """As `-o metadata` of Debian's fence-agents tells them."""
    real = shutil.which(f"fence_{agent}", path="/usr/sbin")
    if not real:
        missing("fence-agents", "fence-agents")

    def actions(metadata: str) -> set[tuple[str, ...]]:
        found = [dict(re.findall(r'(\w+)="([^"]*)"', action)) for action in re.findall(r"<action ([^>]*)/>", metadata)]
        return {(action["name"], action.get("automatic", "0"), action.get("on_target", "0")) for action in found
                if action["name"] != "manpage"}

    told = subprocess.run([real, "-o", "metadata"], capture_output=True, text=True, check=True, stdin=subprocess.DEVNULL).stdout
    assert actions(node.run(f"usr/sbin/fence_{agent}", "-o", "metadata").stdout) == actions(told)


def test_metadata_is_xml(node):
    from lxml import etree
    for path, argument in (("usr/lib/ocf/resource.d/heartbeat/IPaddr2", ["meta-data"]), ("usr/sbin/fence_scsi", ["-o", "metadata"])):
        assert etree.fromstring(node.run(path, *argument).stdout.encode()).tag == "resource-agent"


def test_failures_can_be_ordered_where_the_resource_runs(node):
    assert node.run("usr/sbin/votesim-agent", "fail", "db", "monitor", "1").stdout.startswith("db does not run on ")
    assert node.act("start") == 0
    assert node.run("usr/sbin/votesim-agent", "fail", "db", "monitor", "1").returncode == 0
    assert [node.act(action) for action in ("monitor", "start", "monitor")] == [7, 0, 0]
    assert node.run("usr/sbin/votesim-agent", "fail", "db", "stop", "2").returncode == 0
    assert node.act("stop") == 1
    assert node.run("usr/sbin/votesim-agent", "forget").returncode == 0
    assert node.act("stop") == 0
    assert node.run("usr/sbin/votesim-agent", "fail", "db").returncode == 2


def test_of_many_primaries_one_fails(node, simulator):
    """The same one each time: what hangs there cannot be stopped there."""
    fail = ("usr/sbin/votesim-agent", "fail", "db")
    assert node.act("start", CRM_meta_promoted_max="2") == 0
    assert node.run(*fail, "check", "9", "primary").stdout.startswith("the primary of db is not on ")
    assert node.act("promote", CRM_meta_promoted_max="2") == 0
    assert node.run(*fail, "stop", "9", "primary").stdout == ""
    assert node.run(*fail, "check", "9", "primary").stdout == ""
    with open(f"{node.folder}/orders.db", "w", encoding="utf-8") as file:
        file.write("another")
    assert node.run(*fail, "check", "9", "primary").stdout.startswith("the primary of db is not on ")


def test_what_fails_until_a_cleanup_does_so_until_it_is_looked_for_anew(node):
    regular = {"CRM_meta_interval": "10000"}
    assert node.run("usr/sbin/votesim-agent", "fail", "db", "start", "cleanup").returncode == 0
    assert [node.act("start"), node.act("start")] == [1, 1]
    assert [node.act("monitor", **regular), node.act("start")] == [7, 1]
    assert [node.act("monitor"), node.act("start"), node.act("monitor", **regular)] == [7, 0, 0]


def test_a_reboot_ends_a_hang(node):
    assert node.act("start") == 0
    assert node.run("usr/sbin/votesim-agent", "fail", "db", "stop", "999").returncode == 0
    assert node.act("stop") == 1
    shutil.rmtree(f"{node.folder}/run")
    assert [node.act(action) for action in ("start", "stop")] == [0, 0]


def test_without_its_storage_a_disk_dies_and_an_address_goes_on(node, simulator):
    node.environment["VOTESIM_AGENT_STORAGE"] = "fenced"
    simulator.answers["storage"] = "yes"
    assert [node.act("start", "disk", "heartbeat/Filesystem"), node.act("start", "ip", "heartbeat/IPaddr2")] == [0, 0]
    simulator.answers["storage"] = "no"
    assert [node.act("monitor", "disk", "heartbeat/Filesystem"), node.act("monitor", "ip", "heartbeat/IPaddr2")] == [7, 0]
    assert node.act("start", "disk", "heartbeat/Filesystem") == 1


def test_a_silent_fencing_device_ends_nobody(node, simulator):
    device = node.run("usr/sbin/fence_ipmilan", text="action=reboot\nnodename=bravo\n")
    assert device.returncode == 0
    assert node.run("usr/sbin/votesim-agent", "order", "fencing", "*", "*", "0", "1").returncode == 0
    device = node.run("usr/sbin/fence_ipmilan", text="action=reboot\nnodename=bravo\n")
    assert (device.returncode, device.stderr) == (1, "the device does not answer\n")
    assert len(simulator.asked("fence")) == 1
