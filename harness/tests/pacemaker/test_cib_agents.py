"""Runs the stub agent as Pacemaker would, against a fake simulator."""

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
    """Responds to requests by their first word, and records them."""

    def __init__(self, path: str):
        """Listens at `path` until it is closed."""
        self.path = path
        self.responses = {"log": "ok", "data": "newest", "nodes": "alfa bravo", "fence": "ok"}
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
        # The client may be killed at any moment.
        with contextlib.suppress(OSError), connection, connection.makefile("rw") as lines:
            for line in lines:
                self.requests.append(line.rstrip("\n"))
                lines.write(self.answer(line.split()) + "\n")
                lines.flush()

    def answer(self, words: list[str]) -> str:
        """The response to a request."""
        return self.responses[words[0]]

    def close(self) -> None:
        """Stop listening."""
        self.server.shutdown(socket.SHUT_RDWR)
        self.server.close()

    def requests_of(self, word: str) -> list[str]:
        """The requests of one kind, without node name and time."""
        return [re.sub(r"^(log) [0-9.]+ ", r"\1 ", line).replace(f" {socket.gethostname()}", "", 1)
                for line in self.requests if line.startswith(word + " ")]


class Node:
    """A directory with the stub agent linked under agents' names, and a node's environment."""

    def __init__(self, directory: str, program: str):
        """`program` is the stub agent."""
        self.directory = directory
        self.program = program
        os.mkdir(f"{directory}/bin")
        with open(f"{directory}/bin/attrd_updater", "w", encoding="utf-8") as file:
            file.write(f'#!/bin/sh\necho "$*" >>{directory}/attributes\n')
        os.chmod(f"{directory}/bin/attrd_updater", 0o755)
        self.orders(INSTANT)
        self.environment = {"PATH": f"{directory}/bin:/usr/bin:/bin", "VOTESIM_AGENT_RUN": f"{directory}/run",
                            "VOTESIM_AGENT_LOG": f"{directory}/log", "VOTESIM_AGENT_ORDERS": f"{directory}/orders"}

    def orders(self, text: str) -> None:
        """Replace the overrides file."""
        with open(f"{self.directory}/orders", "w", encoding="utf-8") as file:
            file.write(text)

    def run(self, path: str, *arguments: str, text: str = "", **environment: str) -> subprocess.CompletedProcess:
        """Run the agent at `path`, relative to the node's root."""
        link = f"{self.directory}/{path}"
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

    def pop_lines(self, name: str) -> list[str]:
        """Read and delete a file."""
        path = f"{self.directory}/{name}"
        if not os.path.exists(path):
            return []
        with open(path, encoding="utf-8") as file:
            lines = file.read().splitlines()
        os.unlink(path)
        return lines


@pytest.fixture(scope="session")
def stub_agent() -> str:
    """The path of the program."""
    return f"{ROOT}/build/votesim-agent"


@pytest.fixture
def node(tmp_path, stub_agent) -> Node:
    """A node without a simulator."""
    return Node(str(tmp_path), stub_agent)


@pytest.fixture
def simulator(node) -> Iterator[Simulator]:
    """A fake simulator that the node is connected to."""
    fake = Simulator(f"{node.directory}/socket")
    node.environment["VOTESIM_AGENT_SOCKET"] = fake.path
    yield fake
    fake.close()


def test_a_resource_runs_until_it_is_stopped(node):
    assert [node.act(action) for action in ("monitor", "start", "monitor", "start", "stop", "monitor", "stop")] == [7, 0, 0, 0, 0, 7, 0]
    host = socket.gethostname()
    assert [line.split(" ", 1)[1] for line in node.pop_lines("log")] == [
        f"1 {host} db start begins 0", f"1 {host} db start ends 0", f"1 {host} db stop begins 0", f"1 {host} db stop ends 0"]
    assert node.pop_lines("attributes") == []


def test_a_promotable_resource_sets_its_promotion_score(node, simulator):
    meta = {"CRM_meta_promoted_max": "1"}
    assert [node.act(action, "db:1", **meta) for action in ("start", "monitor", "promote", "monitor", "demote", "stop")] == [0, 0, 0, 8, 0, 0]
    # An unchanged score is not sent again: with one-second monitors a cluster would never settle.
    assert node.pop_lines("attributes") == ["-n master-db -U 6", "-n master-db -U 10", "-n master-db -U 6", "-n master-db -D"]
    simulator.responses["data"] = "older"
    assert node.act("start", **meta) == 0
    assert node.pop_lines("attributes") == ["-n master-db -U -1"]


@pytest.mark.parametrize("data, nodes, primary, score, hana_score", [
    ("unused", "{here} bravo", "", 9, 150),  # the first node, if none has been promoted yet
    ("unused", "alfa {here}", "", 7, 99),
    ("unused", "alfa {here}", "{here}", 9, 150),  # that was the primary when the CIB was saved
    ("unused", "{here} bravo", "bravo", 8, 100),
    ("newest", "{here} bravo", "{here}", 8, 100),  # another one has been promoted since
    ("primary", "alfa {here}", "", 9, 150),
    ("older", "{here} bravo", "{here}", -1, -1),
])
def test_the_last_promoted_instance_scores_highest(node, simulator, data, nodes, primary, score, hana_score):
    here = socket.gethostname()
    simulator.responses.update(data=data, nodes=nodes.format(here=here))
    for agent, expected in (("heartbeat/mysql", score), ("suse/SAPHana", hana_score)):
        assert node.act("start", agent.split("/")[1], agent, CRM_meta_promoted_max="1", votesim_primary=primary.format(here=here)) == 0
        assert node.pop_lines("attributes") == [f"-n master-{agent.split('/')[1]} -U {expected}"]


def test_a_dead_resource_loses_its_promotion_score(node):
    node.orders("db monitor * 0 7 1\n" + INSTANT)
    meta = {"CRM_meta_master_max": "1"}
    assert [node.act(action, **meta) for action in ("start", "monitor", "stop")] == [0, 7, 0]
    assert node.pop_lines("attributes")[-1] == "-n master-db -D"


def test_instances_of_a_unique_clone_are_distinct(node):
    unique = {"CRM_meta_globally_unique": "true"}
    assert [node.act("start", "ip:0", **unique), node.act("monitor", "ip:1", **unique), node.act("monitor", "ip:0", **unique)] == [0, 7, 0]
    assert [node.act(action, instance, **unique) for action, instance in (("start", "ip:1"), ("stop", "ip:0"), ("stop", "ip:1"))] == [0, 0, 0]
    # The instances are logged as one resource, which stops with the last of them.
    assert [line.split()[3:6] for line in node.pop_lines("log") if "ends" in line] == [["ip", "start", "ends"]] * 2 + [["ip", "stop", "ends"]]


def test_migration_stops_the_source_and_starts_the_target(node):
    assert [node.act(action) for action in ("start", "migrate_to", "monitor", "migrate_from", "monitor")] == [0, 0, 7, 0, 0]


@pytest.mark.parametrize("orders, actions, statuses", [
    ("db start * 0 1\n", ["start", "monitor"], [1, 7]),
    ("db start * 0 1 2\n", ["start", "start", "start"], [1, 1, 0]),
    ("heartbeat:mysql stop * 0 1 # as in life\n", ["start", "stop", "monitor"], [0, 1, 0]),
    ("db monitor * 0 7 1\n", ["start", "monitor", "monitor", "start", "monitor"], [0, 7, 7, 0, 0]),
    ("other start * 0 1\ndb start elsewhere 0 1\n\nnonsense\n", ["start"], [0]),
])
def test_overrides_fail_actions(node, orders, actions, statuses):
    node.orders(orders + INSTANT)
    assert [node.act(action) for action in actions] == statuses


def test_gateways_and_interfaces_become_attributes(node, simulator):
    assert node.act("start", "gw", "pacemaker/ping", host_list="192.0.2.1 192.0.2.2", multiplier="100", dampen="5s") == 0
    assert node.act("start", "eth", "heartbeat/ethmonitor", interface="eth0") == 0
    assert node.run("bin/votesim-agent", "disconnect").returncode == 0
    assert node.act("monitor", "gw", "pacemaker/ping", host_list="192.0.2.1", name="gateway") == 0
    assert node.act("stop", "gw", "pacemaker/ping", host_list="192.0.2.1") == 0
    assert node.act("monitor", "eth", "heartbeat/ethmonitor", interface="eth0") == 0
    assert node.act("start", "disk", "pacemaker/diskd", name="disk_status") == 0
    assert node.pop_lines("attributes") == ["-n pingd -U 200 -d 5s", "-n ethmonitor-eth0 -U 1", "-n gateway -U 0", "-n pingd -D",
                                            "-n ethmonitor-eth0 -U 0", "-n disk_status -U normal"]


def test_fence_requests_name_the_victim_and_the_power_source(node, simulator):
    done = node.run("usr/sbin/fence_ipmilan", text="action=reboot\nplug=7\nnodename=bravo\npasswd=x\n")
    assert (done.returncode, simulator.requests_of("fence")) == (0, ["fence fence_ipmilan node reboot bravo"])
    simulator.responses["fence"] = "off"
    assert node.run("usr/sbin/external/sbd", text="action=status\nport=bravo\n").returncode == 2
    simulator.responses["fence"] = "failed it has no power"
    done = node.run("usr/sbin/fence_apc", "-o", "monitor")
    assert (done.returncode, done.stderr) == (1, "failed it has no power\n")
    assert simulator.requests_of("fence")[1:] == ["fence sbd disk status bravo", "fence fence_apc own monitor -"]
    assert node.run("usr/sbin/fence_apc", text="action=list\n").stdout == "alfa,\nbravo,\n"
    assert node.run("usr/sbin/fence_ipmilan", text="action=list\n").returncode == 1


def test_diag_reboots_the_node(node, simulator):
    """With pcmk_reboot_action=diag, the kernel writes a dump and reboots."""
    assert node.run("usr/sbin/fence_ipmilan", text="action=diag\nnodename=bravo\n").returncode == 0
    assert simulator.requests_of("fence") == ["fence fence_ipmilan node reboot bravo"]
    assert node.run("usr/sbin/fence_apc", text="action=diag\nnodename=bravo\n").returncode == 1


def test_helper_devices_send_no_fence_request(node, simulator):
    ping = "action=off\nnodename=bravo\nping_targets=192.0.2.1,inet6:fe80::1\n"
    assert node.run("usr/sbin/fence_heuristics_ping", text=ping).returncode == 0
    assert node.run("bin/votesim-agent", "disconnect").returncode == 0
    assert node.run("usr/sbin/fence_heuristics_ping", text=ping + "ping_maxfail=1\n").returncode == 1
    assert node.run("usr/sbin/fence_heuristics_ping", text=ping + "ping_maxfail=2\n").returncode == 0
    done = node.run("usr/sbin/fence_kdump", text="action=off\nnodename=bravo\ntimeout=0.1\n")
    assert (done.returncode, done.stderr) == (1, "no kdump notification from the node\n")
    assert node.run("usr/sbin/meatware", text="action=reboot\nnodename=bravo\n").returncode == 1
    assert simulator.requests_of("fence") == []


def test_fencing_fails_without_a_simulator(node):
    done = node.run("usr/sbin/fence_apc", text="action=off\nnodename=bravo\n")
    assert (done.returncode, done.stderr) == (1, "no response from the simulator\n")


@pytest.mark.full("fence-agents")
@pytest.mark.parametrize("agent", ["apc", "brocade", "drac5", "heuristics_ping", "idrac", "ilo", "kdump", "mpath", "ovh", "rcd_serial", "scsi"])
def test_devices_have_the_actions_of_the_real_ones(node, agent):
    """Compares with `-o metadata` of Debian's fence-agents."""
    real = shutil.which(f"fence_{agent}", path="/usr/sbin")
    if not real:
        missing("fence-agents", "fence-agents")

    def actions(metadata: str) -> set[tuple[str, ...]]:
        found = [dict(re.findall(r'(\w+)="([^"]*)"', action)) for action in re.findall(r"<action ([^>]*)/>", metadata)]
        return {(action["name"], action.get("automatic", "0"), action.get("on_target", "0")) for action in found
                if action["name"] != "manpage"}

    real_metadata = subprocess.run([real, "-o", "metadata"], capture_output=True, text=True, check=True, stdin=subprocess.DEVNULL).stdout
    assert actions(node.run(f"usr/sbin/fence_{agent}", "-o", "metadata").stdout) == actions(real_metadata)


def test_metadata_is_xml(node):
    from lxml import etree
    for path, argument in (("usr/lib/ocf/resource.d/heartbeat/IPaddr2", ["meta-data"]), ("usr/sbin/fence_scsi", ["-o", "metadata"])):
        assert etree.fromstring(node.run(path, *argument).stdout.encode()).tag == "resource-agent"


def test_failures_are_injected_where_the_resource_runs(node):
    assert node.run("usr/sbin/votesim-agent", "fail", "db", "monitor", "1").stdout.startswith("db does not run on ")
    assert node.act("start") == 0
    assert node.run("usr/sbin/votesim-agent", "fail", "db", "monitor", "1").returncode == 0
    assert [node.act(action) for action in ("monitor", "start", "monitor")] == [7, 0, 0]
    assert node.run("usr/sbin/votesim-agent", "fail", "db", "stop", "2").returncode == 0
    assert node.act("stop") == 1
    assert node.run("usr/sbin/votesim-agent", "forget").returncode == 0
    assert node.act("stop") == 0
    assert node.run("usr/sbin/votesim-agent", "fail", "db").returncode == 2


@pytest.mark.parametrize("times", [1, 2, 3])
def test_as_many_monitors_fail_as_were_asked_for(node, times):
    assert node.act("start") == 0
    assert node.run("usr/sbin/votesim-agent", "fail", "db", "monitor", str(times)).returncode == 0
    assert [node.act(action) for action in ("monitor", "start") * times + ("monitor",)] == [7, 0] * times + [0]


def test_of_many_primaries_one_fails(node, simulator):
    """Always the same instance, so that the one that hangs is also the one that fails to stop."""
    fail = ("usr/sbin/votesim-agent", "fail", "db")
    assert node.act("start", CRM_meta_promoted_max="2") == 0
    assert node.run(*fail, "check", "9", "primary").stdout.startswith("the primary of db is not on ")
    assert node.act("promote", CRM_meta_promoted_max="2") == 0
    assert node.run(*fail, "stop", "9", "primary").stdout == ""
    assert node.run(*fail, "check", "9", "primary").stdout == ""
    with open(f"{node.directory}/orders.db", "w", encoding="utf-8") as file:
        file.write("another")
    assert node.run(*fail, "check", "9", "primary").stdout.startswith("the primary of db is not on ")


def test_a_cleanup_failure_lasts_until_the_next_probe(node):
    regular = {"CRM_meta_interval": "10000"}
    assert node.run("usr/sbin/votesim-agent", "fail", "db", "start", "cleanup").returncode == 0
    assert [node.act("start"), node.act("start")] == [1, 1]
    assert [node.act("monitor", **regular), node.act("start")] == [7, 1]
    assert [node.act("monitor"), node.act("start"), node.act("monitor", **regular)] == [7, 0, 0]


@pytest.mark.parametrize("reply, status", [("""echo 'value="INFINITY"'""", 1), ("""echo 'value=""'""", 0), ("exit 105", 0), ("exit 102", 1)])
def test_a_cleanup_failure_also_ends_with_its_fail_count(node, reply, status):
    with open(f"{node.directory}/bin/attrd_updater", "a", encoding="utf-8") as file:
        file.write(reply + "\n")
    assert node.run("usr/sbin/votesim-agent", "fail", "db", "start", "cleanup").returncode == 0
    assert [node.act("start"), node.act("start")] == [1, status]
    assert node.pop_lines("attributes") == ["-Q -n fail-count-db#start_0"]


def test_a_reboot_ends_a_hang(node):
    assert node.act("start") == 0
    assert node.run("usr/sbin/votesim-agent", "fail", "db", "stop", "999").returncode == 0
    assert node.act("stop") == 1
    shutil.rmtree(f"{node.directory}/run")
    assert [node.act(action) for action in ("start", "stop")] == [0, 0]


def test_storage_loss_kills_a_filesystem_but_not_an_address(node, simulator):
    node.environment["VOTESIM_AGENT_STORAGE"] = "fenced"
    simulator.responses["storage"] = "yes"
    assert [node.act("start", "disk", "heartbeat/Filesystem"), node.act("start", "ip", "heartbeat/IPaddr2")] == [0, 0]
    simulator.responses["storage"] = "no"
    assert [node.act("monitor", "disk", "heartbeat/Filesystem"), node.act("monitor", "ip", "heartbeat/IPaddr2")] == [7, 0]
    assert node.act("start", "disk", "heartbeat/Filesystem") == 1


def test_an_unresponsive_device_does_not_fence(node, simulator):
    device = node.run("usr/sbin/fence_ipmilan", text="action=reboot\nnodename=bravo\n")
    assert device.returncode == 0
    assert node.run("usr/sbin/votesim-agent", "order", "fencing", "*", "*", "0", "1").returncode == 0
    device = node.run("usr/sbin/fence_ipmilan", text="action=reboot\nnodename=bravo\n")
    assert (device.returncode, device.stderr) == (1, "no response from the fence device\n")
    assert len(simulator.requests_of("fence")) == 1
