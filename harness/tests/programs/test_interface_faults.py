"""A program's change of its node's network is a fault, or gets a warning."""

import json

import pytest

from harness.support import need, votesim

from .test_network import passes, shell, write_scenario

pytestmark = pytest.mark.needs("namespaces, Debian's shell and tools")

ADDRESS = "taking an address of corosync down or away"
CUTS = ["ip link set eth0 down", "ip address flush dev eth0", "ip link del eth0", "ifconfig eth0 down", "ifconfig eth0 10.0.0.77"]
WARNINGS = {**dict.fromkeys(CUTS, ADDRESS), "ip address add 10.0.0.1/24 dev eth0": ADDRESS,
            "ip link set eth0 mtu 1280": "MTU", "ifconfig eth0 mtu 1280": "MTU", "ip link set lo down": "loopback", "ifconfig lo down": "loopback",
            "ip link set eth0 arp off": "ARP", "ifconfig eth0 -arp": "ARP", "ip route flush dev eth0": "deleting a route",
            "route add -host 10.0.0.1 reject": "adding a route"}
HARMLESS = ("ip address add 10.0.0.100/24 dev eth0 && ip address del 10.0.0.100/24 dev eth0 && ifconfig eth0:1 10.0.0.101 && ifconfig eth0:1 down && "
            "ip link set eth0 up && ifconfig eth0 up && ip link set lo up && ifconfig lo up && ip route show && ip route get 10.0.0.1")


def verdicts(program, directory, steps, *options, **more):
    need("ip", "iproute2")
    need("ifconfig", "net-tools")
    done = votesim(program, "run", "-q", "--programs", "--json", "-", *options, write_scenario(directory, {}, steps, **more))
    return [verdict for verdict in json.loads(done.stdout)["runs"][0]["verdicts"] if verdict["kind"] != "remark"]


@pytest.mark.parametrize("command", WARNINGS)
def test_a_change_without_effect_gets_one_warning(program, tmp_path, command):
    verdict, = verdicts(program, tmp_path, [shell(3, command)])
    assert (verdict["warning"], verdict["node"]) == ("refused-syscall", 3) and WARNINGS[command] in verdict["came"]


def test_a_floating_address_gets_none(program, tmp_path):
    assert verdicts(program, tmp_path, [shell(3, HARMLESS)]) == []


def test_a_run_with_corosyncs_own_votequorum_warns_too(program, tmp_path):
    need("corosync", "corosync")
    assert [ADDRESS in verdict["came"] for verdict in verdicts(program, tmp_path, [shell(3, CUTS[0])], "--real-core")] == [True]


@pytest.mark.parametrize("transport, command", [("udpu", CUTS[0]), ("knet", CUTS[1])])
def test_on_real_daemons_it_is_a_cut_for_which_no_rule_blames_corosync(program, tmp_path, transport, command):
    need("corosync", "corosync")
    steps = [shell(3, command), {"wait": "20s", "expect": {"quorate": {"3": False}, "members": {"1": [1, 2]}}}, {"restart": 2}]
    assert verdicts(program, tmp_path, steps, "--real", "--strict", totem={"transport": transport}) == []


@pytest.mark.parametrize("repair", [[shell(3, "ip link set eth0 up")], [{"crash": 3}, {"start": 3}]], ids=["up", "reboot"])
def test_the_rules_apply_again_once_the_address_is_back(program, tmp_path, repair):
    need("corosync", "corosync")
    steps = [shell(3, CUTS[0]), {"wait": "20s"}, *repair, {"wait": "20s", "expect": {"members": {"all": [1, 2, 3]}}}]

    def waived(*more):
        path = write_scenario(tmp_path, {}, [*steps, *more], totem={"transport": "knet"})
        return json.loads(passes(votesim(program, "run", "-q", "--strict", "--programs", "--real", "--json", "-", path)).stdout)["runs"][0]["waived"]
    assert waived() == waived({"crash": 2}) != {}
