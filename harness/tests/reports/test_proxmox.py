"""The cluster report's guides for Proxmox VE and Pacemaker: consequences of failures, and failover times."""

import functools
import json
import re
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

from harness.support import votesim
from .test_page import SHALLOW, conf, in_short, line_in, section, words


def pve(nodes: int, totem: str = "", quorum: str = "", links: int = 1, old: bool = False) -> str:
    """In pvecm's format, with sections and keys in alphabetical order."""
    text = "logging {\n  debug: off\n  to_syslog: yes\n}\n\nnodelist {\n"
    for i in range(1, nodes + 1):
        addresses = "".join(f"    ring{link}_addr: 10.{link}.0.{i}\n" for link in range(links))
        text += f"  node {{\n    name: pve{i}\n    nodeid: {i}\n    quorum_votes: 1\n{addresses}  }}\n"
    interfaces = "".join(f"  interface {{\n    linknumber: {link}\n  }}\n" for link in range(links))
    if old:
        interfaces = "  interface {\n    bindnetaddr: 10.0.0.1\n    ringnumber: 0\n  }\n"
    return (text + f"}}\n\nquorum {{\n{quorum}  provider: corosync_votequorum\n}}\n\ntotem {{\n  cluster_name: lab\n  config_version: 7\n{interfaces}"
            f"  ip_version: {'ipv4' if old else 'ipv4-6'}\n{'' if old else '  link_mode: passive' + chr(10)}  secauth: on\n  version: 2\n{totem}}}\n")


QDEVICE = "  device {\n    model: net\n    net {\n      algorithm: ffsplit\n      host: 10.0.0.99\n      tls: on\n    }\n    votes: 1\n  }\n"


def explore(program, directory, text: str, *options: str, name: str = "corosync.conf") -> subprocess.CompletedProcess:
    (directory / name).write_text(text)
    return votesim(program, "explore", name, *options, cwd=directory)


def explore_json(program, directory, text: str, *options: str) -> dict:
    return json.loads(explore(program, directory, text, "--format", "json", *options).stdout)


@pytest.fixture(scope="module")
def report_of(program, tmp_path_factory):
    """The report for a default cluster of the given size, generated once."""
    return functools.cache(lambda nodes: explore(program, tmp_path_factory.mktemp("pve"), pve(nodes), *SHALLOW))


def guide(report: dict) -> dict[str, str]:
    return {row["id"]: " ".join([row["text"], *row["commands"]]) for row in report["guide"]}


# ---- detecting the software---------------------------------------------------------------------------------------------


@pytest.mark.parametrize("text, software", [
    (pve(3), "proxmox"),
    (pve(3, old=True), "proxmox"),
    (pve(2, quorum=QDEVICE), "proxmox"),
    (pve(2, quorum="  two_node: 1\n"), "proxmox"),
    ("# edited by hand\n" + pve(5, totem="  token: 10000\n", links=2), "proxmox"),
    (pve(3).replace("  ip_version: ipv4-6\n", ""), "proxmox"),
    (conf(3), "none"),
    (conf(3, names=True).replace("version: 2", "version: 2\n    config_version: 4\n    ip_version: ipv4"), "none"),
    (conf(2, names=True).replace("version: 2", "version: 2\n    cluster_uuid: 1f"), "pacemaker"),
    (pve(3).replace("secauth: on", "crypto_cipher: aes256\n  crypto_hash: sha256"), "none"),
])
def test_the_software_is_detected_from_the_file_format(program, tmp_path, text, software):
    assert explore_json(program, tmp_path, text, *SHALLOW)["software"] == software


@pytest.mark.parametrize("software, heading", [("proxmox", "On Proxmox VE"), ("pacemaker", "With Pacemaker"), ("none", None)])
def test_the_for_option_overrides_detection(program, tmp_path, software, heading):
    for text in (pve(3), conf(3)):
        report = explore(program, tmp_path, text, "--for", software, *SHALLOW).stdout
        assert [line for line in report.splitlines() if line in ("On Proxmox VE", "With Pacemaker")] == [heading] * bool(heading)
        assert max(map(len, report.splitlines())) <= 80


# ---- Proxmox VE --------------------------------------------------------------------------------------------------------


def test_two_nodes_need_a_third_vote(program, tmp_path):
    report = explore(program, tmp_path, pve(2))
    assert in_short(report).startswith("Proxmox VE cluster with 2 nodes. IF ONE NODE IS DOWN, the other loses quorum: guests keep running but cannot be")
    text = words(section(report.stdout, "On Proxmox VE"))
    for part in ["/etc/pve is read-only", "RESETS ITSELF after 50 to 60 s without quorum", "wait until both nodes are up"]:
        assert part in text, part
    assert "Add a quorum device" in section(report.stdout, "Recommended change")


@pytest.mark.parametrize("nodes, off, updates, back", [
    (3, "one of the 3 nodes may be down", "ONE node at a time reboots", "any 2 of the 3 nodes are up"),
    (4, "one of the 4 nodes may be down", "ONE node at a time reboots", "any 3 of the 4 nodes are up"),
    (5, "any 2 of the 5 nodes may be down", "up to 2 nodes reboot", "any 3 of the 5 nodes are up"),
    pytest.param(32, "any 15 of the 32 nodes may be down", "up to 15 nodes reboot", "any 17 of the 32 nodes are up", marks=pytest.mark.full("time")),
])
def test_the_guide_follows_the_node_count(program, tmp_path, report_of, nodes, off, updates, back):
    report = report_of(nodes)
    assert f"Proxmox VE cluster: {off}. If more are down, guests keep running" in in_short(report)
    rows = guide(explore_json(program, tmp_path, pve(nodes), *SHALLOW))
    assert updates in rows["updates"] and back in rows["power-cut"]
    assert "EVERY node with HA guests resets itself" in rows["switch-fails"]
    assert "restart on another node after 2 to 3 minutes" in rows["node-fails"]
    assert ("Add a quorum device" in words(report.stdout)) == (nodes % 2 == 0 and nodes <= 16)


@pytest.mark.parametrize("text, one_continues", [
    (pve(2).replace("quorum_votes: 1", "quorum_votes: 2", 1), True),
    (pve(3, links=2).replace("quorum_votes: 1", "quorum_votes: 3", 1), True),
    (pve(2, quorum="  auto_tie_breaker: 1\n"), True),
    (pve(3).replace("quorum_votes: 1", "quorum_votes: 2", 1), False),
    (pve(2, quorum=QDEVICE), False),
], ids=["most votes", "two links", "tie breaker", "half of the votes", "device"])
def test_a_node_that_is_quorate_alone_survives_the_switch(program: str, tmp_path: Path, text: str, one_continues: bool) -> None:
    row = guide(explore_json(program, tmp_path, text, "--depth", "1"))["switch-fails"]
    assert ("but the one that is quorate alone" in row) == one_continues


def test_the_watchdog_limits_a_tolerated_pause(program: str, tmp_path: Path, report_of: Callable[[int], subprocess.CompletedProcess]) -> None:
    limit = "unless its HA watchdog resets it first"
    assert limit in in_short(explore(program, tmp_path, pve(3, totem="  token: 60000\n"), "--depth", "1"))
    assert limit not in in_short(report_of(3))


def test_a_single_node(program, tmp_path):
    (tmp_path / "corosync.conf").write_text(pve(1))
    report = votesim(program, "explore", "corosync.conf", cwd=tmp_path)
    assert in_short(report).startswith("Proxmox VE cluster with one node. If you add a second, both must be up, unless a QDevice provides a third vote.")


def test_a_second_link_and_a_device_change_the_answers(program, tmp_path):
    assert "Each node has 2 links" in guide(explore_json(program, tmp_path, pve(3, links=2)))["switch-fails"]
    rows = guide(explore_json(program, tmp_path, pve(2, quorum=QDEVICE)))
    assert rows["device-fails"].endswith("Until it returns, all nodes must stay up.")
    assert "as soon as their node reaches the QDevice" in rows["power-cut"] and "recommendation" not in rows


def test_two_node_lets_guests_run_twice(program, tmp_path):
    """Only the loss of quorum keeps HA guests from running in both partitions."""
    text = pve(2, quorum="  two_node: 1\n")
    report = explore(program, tmp_path, text)
    assert "HA GUESTS CAN RUN TWICE" in in_short(report)
    assert f"Remove two_node: 1 (line {line_in(text, 'two_node')})" in words(section(report.stdout, "Recommended change"))
    assert "Only fencing keeps" not in words(report.stdout)


# ---- failover time-----------------------------------------------------------------------------------------------------


@pytest.mark.full("time")
def test_failover_of_32_nodes_approaches_the_watchdog_timeout(program, tmp_path, report_of):
    report = report_of(32)
    assert re.search(r"^  a node crashes +up to 49.5 s$", section(report.stdout, "Failover time"), re.M)
    assert "one crash takes up to 49.5 s, and a second crash during that time adds up to 27 s. The watchdog" in in_short(report)
    assert re.search("Set token_coefficient: 125 .*? failover time after a crash up to 49.5 s up to 14.9 s", words(report.stdout))
    assert "ONE CRASH RESETS ALL OF THEM" in in_short(explore(program, tmp_path, pve(32, totem="  token: 20000\n"), *SHALLOW))
    assert "watchdog" not in in_short(report_of(5))


@pytest.mark.parametrize("token, verdict", [(21000, None), (22500, "CAN RESET"), (25000, "CAN RESET"), (28000, "RESETS")])
def test_the_ha_watchdog_can_expire_after_50_seconds(program, tmp_path, token, verdict):
    found = re.search("ONE CRASH (.*?) ALL NODES", words(explore(program, tmp_path, pve(3, f"  token: {token}\n"), "--depth", "1").stdout))
    assert (found and found[1]) == verdict


def test_a_crash_that_resets_all_nodes_is_the_headline(program, tmp_path):
    report = explore(program, tmp_path, pve(3, totem="  token: 30000\n"), "--depth", "1")
    assert "ONE CRASH RESETS ALL NODES" in words(report.stdout).partition("corosync 3.1.7")[0]
    assert "nodes may be down" not in in_short(report) and "Its HA guests restart" not in words(report.stdout)


def test_failover_time_with_and_without_a_device(program, tmp_path):
    plain = section(explore(program, tmp_path, conf(4), *SHALLOW).stdout, "Failover time")
    for row in ["a node crashes +up to 9.5 s", r"the network splits 2 \| 2 +until it heals", "a node is stopped cleanly +no interruption"]:
        assert re.search(rf"^  {row}$", plain, re.M), row
    assert "token timeout (4.3 s)" in words(plain) and "consensus timeout (5.2 s)" in words(plain)
    served = section(explore(program, tmp_path, conf(2, device=True)).stdout, "Failover time")
    assert re.search(r"^  a node crashes +up to 12[.\d]* s +until it returns$", served, re.M)
    assert re.search(r"^  the network splits 1 \| 1 +up to 6.6 s +until it heals$", served, re.M)


# ---- settings that dominate results------------------------------------------------------------------------------------


@pytest.mark.parametrize("text", [conf(2).replace("    provider: corosync_votequorum\n", ""), conf(2, two_node=1).replace("provider", "provdier"),
                                  conf(2).replace("    provider", "    # provider"), conf(2).replace("quorum {", "quorom {")])
def test_a_missing_provider_is_reported_first(program, tmp_path, text):
    report = explore(program, tmp_path, text)
    assert report.returncode == 1
    assert in_short(report).startswith("THIS CLUSTER HAS NO QUORUM: quorum.provider is missing.")
    assert "stays quorate" not in in_short(report)
    assert explore_json(program, tmp_path, text)["has_quorum"] is False


def test_expected_votes_undo_wait_for_all(program, tmp_path):
    text = conf(2, expected_votes=1, wait_for_all=1)
    short = in_short(explore(program, tmp_path, text))
    wait, expected = (f"{key}: 1 (line {line_in(text, key)})" for key in ("wait_for_all", "expected_votes"))
    assert short.startswith(f"{wait} IS INEFFECTIVE because of {expected}. A node that starts alone is quorate immediately")
    assert "As few as 2 nodes that start together can be" in in_short(explore(program, tmp_path, conf(3, expected_votes=2, wait_for_all=1)))
    assert "IS INEFFECTIVE" not in in_short(explore(program, tmp_path, conf(2, expected_votes=2, wait_for_all=1)))


@pytest.mark.parametrize("nodes, net, helps", [(2, {}, True), (3, {}, False), (3, {"algorithm": "lms"}, True),
                                               *(pytest.param(nodes, {}, nodes == 4, marks=pytest.mark.full("time")) for nodes in (4, 5))])
def test_a_device_without_benefit(program, tmp_path, nodes, net, helps):
    text = conf(nodes, device=True, net=net, device_votes=None if net else "1")
    assert explore_json(program, tmp_path, text, *SHALLOW)["device"]["helps"] == helps
    assert ("The quorum device HAS NO BENEFIT" in in_short(explore(program, tmp_path, text, *SHALLOW))) != helps


def test_a_file_with_many_warnings(program, tmp_path):
    text = conf(2).replace("provider:", "".join(f"zzz{i}: 1\n    " for i in range(40)) + "provider:")
    assert explore(program, tmp_path, text).returncode == 0


# ---- statements that hold only for some files ----------------------------------------------------------------------------


def with_votes(*votes: int, quorum: str = "") -> str:
    each = iter(votes)
    return re.sub("quorum_votes: 1", lambda _: f"quorum_votes: {next(each)}", pve(len(votes), quorum=quorum))


TIE_BREAKER = "  auto_tie_breaker: 1\n"
CLAIMS = {
    "two links and a device": (pve(2, quorum=QDEVICE, links=2), ["If all links fail and the QDevice is cut off too"], []),
    "a device that outweighs the nodes": (pve(2, quorum=QDEVICE.replace("ffsplit", "lms").replace("votes: 1", "votes: 2")),
                                          ["HAS NO QUORUM, even with all nodes up", "ALL NODES LOSE QUORUM"], ["No immediate effect"]),
    "a device and too many expected votes": (pve(2, quorum=QDEVICE + "  expected_votes: 4\n"), ["The QDevice provides 1.", "exceeds the 3 votes"], []),
    "a device that does not start": (with_votes(2, 1, quorum=QDEVICE), ["wait until 1 to 2 nodes are up"], ["nodes with 3 votes"]),
    "a device that a start does not need": (pve(3, quorum=QDEVICE), ["any 2 of the 3 nodes are up."], []),
    "one vote in all": (with_votes(1, 0), ["Requires 1 of the 1 votes", "Without node pve1, for example"], ["because of two_node", "none of the failed"]),
    "two votes each": (with_votes(2, 2), ["splits 2 | 2 votes", "Sizes are in votes", "Set quorum_votes: 1 for each node"], []),
    "too many expected votes": (pve(3, quorum="  expected_votes: 5\n"), ["3 of the 5 votes"], ["5 nodes"]),
    "a tie breaker for two": (pve(2, quorum=TIE_BREAKER), ["QUORUM IS LOST WITHOUT node pve1", "the half that wins the tie", "Remove auto_tie_breaker"], []),
    "a tie breaker for four": (pve(4, quorum=TIE_BREAKER), ["quorum can be lost", "in some orders also one after another"], []),
    "a tie breaker without a vote": (with_votes(0, 1, 1, quorum=TIE_BREAKER), ["any 1 of its 3 nodes"], ["may be off in addition"]),
    "last man standing": (pve(4, quorum="  last_man_standing: 1\n"), ["Remove last_man_standing", "also in quick succession"], []),
    "two_node without waiting": (pve(2, quorum="  two_node: 1\n  wait_for_all: 0\n"),
                                 ["RUN TWICE.", "isolated up to 6.6 s, then SPLIT BRAIN"], ["Pacemaker", "only fencing"]),
    "two_node and a tie breaker": (pve(2, quorum="  two_node: 1\n" + TIE_BREAKER), ["Remove two_node: 1"], []),
    "no provider": (pve(3).replace("  provider: corosync_votequorum\n", ""), ["HAS NO QUORUM"], ["Pacemaker"]),
    "a device for four": (pve(4, quorum=QDEVICE), ["4 nodes may be down as long as the QDevice is up", "Every partition reaches qnetd"], ["same switch"]),
    "a device for five": (pve(5, quorum=QDEVICE), ["2 of the 5 nodes may be down as long as"], []),
    "a device and a tie breaker's node": (pve(2, quorum=QDEVICE + "  auto_tie_breaker_node: 1\n"), ["without auto_tie_breaker"], ["Add auto_tie_breaker"]),
    "a device and a long token": (pve(2, quorum=QDEVICE, totem="  token: 30000\n"), ["ONE CRASH CAN RESET"], ["CRASH RESETS"]),
    "expected votes of 0": (pve(3, quorum="  expected_votes: 0\n"), ["expected votes 3"], ["expects this many"]),
}


@pytest.mark.parametrize("name", CLAIMS)
def test_the_report_claims_what_holds_for_the_file(program: str, tmp_path: Path, name: str) -> None:
    text, present, absent = CLAIMS[name]
    printed = " ".join(explore(program, tmp_path, text, "--depth", "1").stdout.split())
    assert [phrase for phrase in present + absent if phrase in printed] == present, printed


@pytest.mark.parametrize("text, failure", [
    (pve(2), "The rest loses quorum"),
    (pve(2, quorum=TIE_BREAKER), "If the rest is still quorate"),
    (pve(2, quorum="  two_node: 1\n"), "The quorate partition fences"),
])
def test_pacemaker_fences_only_with_quorum(program: str, tmp_path: Path, text: str, failure: str) -> None:
    rows = guide(explore_json(program, tmp_path, text, "--for", "pacemaker", "--depth", "1"))
    assert rows["node-fails"].startswith(failure)


def test_a_split_brain_that_needs_two_failures_says_so(program: str, tmp_path: Path) -> None:
    report = explore(program, tmp_path, pve(3, quorum=QDEVICE.replace("ffsplit", "lms").replace("    votes: 1\n", "")), "--depth", "3")
    assert "CAN RUN TWICE after several failures or recoveries in a row." in in_short(report)
    assert "not after any single failure that was tested: 2 events in a row" in in_short(report) and "cause is algorithm: lms" in in_short(report)
    assert "H11: the network splits: pve1 | pve2 | pve3, then the network splits: pve1 | pve2 pve3 Result:" in words(report.stdout)
    assert "of the other nodes" not in words(report.stdout) and "switch failure" in report.stdout


def test_a_raised_totem_version_points_to_config_version(program: str, tmp_path: Path) -> None:
    report = explore(program, tmp_path, pve(3).replace("  version: 2", "  version: 3"))
    assert "write 'version: 2': the number to raise after a change is config_version" in words(report.stdout + report.stderr)


def test_a_comparison_says_why_the_device_exits(program: str, tmp_path: Path) -> None:
    (tmp_path / "b.conf").write_text(pve(2))
    assert "B has no quorum device, so a reload" in words(explore(program, tmp_path, pve(2, quorum=QDEVICE), "--compare", "b.conf").stdout)
