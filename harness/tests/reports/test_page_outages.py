"""The cluster report on outages, pauses and links, on nodes that never join, and on files of corosync 2."""

import json
import re
from pathlib import Path

import jsonschema
import pytest

from harness.support import ROOT, votesim
from .test_page import SHALLOW, conf, in_short, words
from .test_proxmox import QDEVICE, explore, explore_json, pve

RRP = pve(2, old=True, totem="  transport: udpu\n  rrp_mode: passive\n", links=2)
MULTICAST = ("totem {\nversion: 2\ninterface {\nringnumber: 0\nbindnetaddr: 10.0.0.0\nmcastaddr: 239.1.1.1\n}\n}\n"
             "quorum {\nprovider: corosync_votequorum\nexpected_votes: 3\n}\n")


@pytest.mark.parametrize("key, begin, end", [("outage_ms", "isolate: 3", "heal: all"), ("pause_ms", "pause: 3", "resume: 3")])
def test_the_limits_agree_with_a_run(program, tmp_path, key, begin, end):
    limit = explore_json(program, tmp_path, pve(3, totem="  token: 5000\n"), *SHALLOW)["outages"][key]
    for duration, status in ((limit, 0), (limit + 1000, 1)):
        (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {corosync_conf: corosync.conf}\nalways: {members: {1: [1, 2, 3]}}\n"
                                         f"steps: [start: all, wait: 15s, {begin}, {{{end}, after: {duration}ms}}, wait: 20s]\n")
        assert votesim(program, "run", "--known", "undecided", "s.yaml", cwd=tmp_path).returncode == status  # the limit is at a race


@pytest.mark.parametrize("totem, has_margin", [("", True), ("  transport: udpu\n", False)])
def test_only_the_limits_of_knet_have_a_margin(program, tmp_path, totem, has_margin):
    text = pve(3, totem=totem).replace("secauth: on", "secauth: off")
    outages = explore_json(program, tmp_path, text, *SHALLOW)["outages"]
    for key in ("outage_ms", "pause_ms"):
        assert outages["safe_" + key] == (outages[key] * 4 // 500 * 100 if has_margin else outages[key])
    assert ("with unlucky timing" in in_short(explore(program, tmp_path, text, *SHALLOW))) == has_margin


def test_a_second_link_survives_the_loss_of_a_network(program, tmp_path):
    (tmp_path / "two.conf").write_text(pve(3, links=2))
    comparison = words(explore(program, tmp_path, pve(3), "--compare", "two.conf", *SHALLOW).stdout)
    assert "Only B survives the loss of a network. B: Traffic uses link 0" in comparison
    report = explore(program, tmp_path, pve(3, links=2), "--report", "out", *SHALLOW)
    assert "The cluster survives the loss of one network" in in_short(report) and "Not simulated: a path with a small MTU" in words(report.stdout)
    assert "membership does not change" in (tmp_path / "out" / "cluster.html").read_text()


@pytest.mark.parametrize("old, new, reason", [
    ("10.1.0.", "10.0.0.10", "may share a subnet"),
    ("10.1.0.3", "127.0.0.1", "a useless link"),
    ("10.1.0.", "10.0.0.", "a useless link"),
    ("linknumber: 0\n", "linknumber: 0\nknet_ping_interval: 10000\nknet_ping_timeout: 20000\n", "too late"),
])
def test_a_second_link_that_does_not_help(program, tmp_path, old, new, reason):
    outages = explore_json(program, tmp_path, pve(3, links=2).replace(old, new), *SHALLOW)["outages"]
    assert not outages["survives_network_loss"] and reason in outages["network_loss"]


@pytest.mark.parametrize("address", ["127.0.1.1", "10.0.0.1"])
def test_a_node_that_never_joins_is_the_headline(program, tmp_path, address):
    report = explore(program, tmp_path, conf(3, names=True).replace("10.0.0.2", address), *SHALLOW)
    assert report.returncode == 1 and "Node host-2 NEVER JOINS" in in_short(report) and "stays quorate" not in in_short(report)


@pytest.mark.parametrize("text, refusals", [(RRP, ["too many configured interfaces", "only valid for the Knet"]), (MULTICAST, ["No valid name"])],
                         ids=["rrp", "multicast"])
def test_a_file_of_corosync_2_gets_its_report(program, tmp_path, text, refusals):
    summary = in_short(explore(program, tmp_path, text, *SHALLOW))
    assert "a file of corosync 2" in summary and all(refusal in summary for refusal in refusals)
    report = json.loads(explore(program, tmp_path, text, "--format", "json", *SHALLOW).stdout)
    jsonschema.Draft202012Validator(json.loads(Path(ROOT, "reports", "page.schema.json").read_text())).validate(report)
    assert report["totem"]["token"] == 1000 and len(report["corosync3_refuses"]) == len(refusals)
    assert explore(program, tmp_path, text.replace("version: 2\n", "version: x\n"), *SHALLOW).returncode == 2


def test_a_file_for_either_version_has_the_times_of_both(program, tmp_path):
    text = conf(2, two_node=1).replace("version: 2", "version: 2\ntransport: udpu")
    assert "a silent node is dropped after 2.2 s" in in_short(explore(program, tmp_path, text, *SHALLOW))
    assert "corosync 2" not in in_short(explore(program, tmp_path, text.replace("udpu", "udpu\ntoken: 5000"), *SHALLOW))


@pytest.mark.parametrize("old, new, expected", [
    ("secauth: on", "secauth: off", "crypto_hash sha256 none ! A node with A and a node with B CANNOT COMMUNICATE"),
    ("linknumber: 0", "linknumber: 0\nmcastport: 5415", "mcastport of link 0 5405 5415 ! A node with A and a node with B CANNOT COMMUNICATE: no link"),
    ("linknumber: 0", "linknumber: 0\nknet_transport: sctp", "knet_transport of link 0 udp sctp ! A node with A and a node with B CANNOT COMMUNICATE: no link"),
    ("secauth: on", "secauth: on\nnetmtu: 1400\nkeyfile: /k", "totem.keyfile - /k totem.netmtu - 1400"),
    ("secauth: on", "secauth: on\nkey: " + "secret" * 30, "totem.key - a key"),
    ("nodeid: 2", "nodeid: 3", "! Node 2 is not in the nodelist of B. While a node runs with B, unlisted nodes cannot join"),
    ("10.0.0.2", "10.0.0.22", "ring0_addr of node 2 10.0.0.2 10.0.0.22 ! Node 2 CANNOT JOIN"),
    ("10.0.0.2", "pve2", "ring0_addr of node 2 10.0.0.2 pve2 ! A link between"),
    ("config_version: 7", "config_version: 6", "starts with B, the older file, exits"),
    ("secauth: on", "crypto_cipher: aes256\ncrypto_hash: sha256", "Effective settings No differences."),
])
def test_the_files_of_two_nodes_are_compared(program, tmp_path, old, new, expected):
    (tmp_path / "b.conf").write_text(pve(2).replace(old, new))
    assert expected in words(explore(program, tmp_path, pve(2), "--compare", "b.conf", *SHALLOW).stdout)


UDPU = conf(3).replace("version: 2", "version: 2\ntransport: udpu\ntoken: 3000")


@pytest.mark.parametrize("one, other, expected, absent", [
    (pve(2), pve(2).replace("secauth: on", "secauth: off").replace("config_version: 7", "config_version: 6"), "CANNOT COMMUNICATE", "exits"),
    (pve(2, links=2), pve(2, links=2).replace("10.0.0.2", "10.0.0.22"), "A link between", "CANNOT"),
    (UDPU, UDPU.replace("nodeid: 3", "nodeid: 4"), "Node 3 is not in the nodelist of B", "CANNOT"),
    (RRP, RRP.replace("udpu", "udp").replace("config_version: 7", "config_version: 6"), "totem.transport udpu udp config_version 7 6", "CANNOT"),
    (RRP, pve(2, links=2), "A: not simulated", "Only B survives"),
    (pve(2, links=2).replace("10.1.0.", "10.0.0.10"), pve(2, links=2), "A: uncertain", "Only B survives"),
    (pve(2).replace("provider: corosync_votequorum", ""), pve(2), "quorum.provider A: MISSING", "settings No differences"),
    (pve(2, quorum=QDEVICE), pve(2, quorum=QDEVICE.replace("tls: on", "port: 5555")),
     "device.net.tls on - device.net.port - 5555 ! corosync-qdevice reads this only at startup", "settings No differences"),
    (pve(3), pve(3, quorum="wait_for_all: 1\n"), "A reload does not change wait_for_all,", "refuses a reload"),
    (pve(2), pve(2, quorum="two_node: 1\n"), "two_node - 1", "A reload does not change"),
    (pve(3), pve(3).replace("10.0.0.", "10.9.0."), "refuses a reload that changes a node's address", "A reload does not change"),
    (pve(3), pve(3, links=2), "links 1 2", "refuses a reload"),
    (pve(2), pve(2).replace("secauth: on", "secauth: off"), "a reload on all nodes can change the encryption", "corosync 2"),
    (UDPU, pve(3), "A may be a file of corosync 2", "can change the encryption"),
    (RRP, pve(2, links=2), "CANNOT COMMUNICATE", "can change the encryption"),
    (RRP, pve(2, old=True), "B may be a file of corosync 2", "CANNOT"),
], ids=["older-and-unreachable", "one-link-of-two", "unlisted-with-udpu", "corosync-2", "rings", "one-subnet", "provider", "device",
        "option-read-at-start", "option-read-at-reload", "new-addresses", "new-link", "encryption", "either-version", "2-and-3", "2-and-either"])
def test_a_comparison_says_only_what_follows(program, tmp_path, one, other, expected, absent):
    (tmp_path / "b.conf").write_text(other)
    report = words(explore(program, tmp_path, one, "--compare", "b.conf", *SHALLOW).stdout)
    assert expected in report and absent not in report


def with_link(settings: str, link: int = 0, links: int = 1) -> str:
    return pve(3, links=links).replace(f"linknumber: {link}\n", f"linknumber: {link}\n{settings}\n")


def swapped(text: str, one: str, other: str) -> str:
    return text.replace(one, "\0").replace(other, one).replace("\0", other)


def with_server(host: str, nodes: int = 2) -> str:
    return pve(nodes).replace("quorum {", f"quorum {{\ndevice {{\nmodel: net\nvotes: 1\nnet {{\nhost: {host}\n}}\n}}")


@pytest.mark.parametrize("text, expected", [
    (pve(3, totem="  token: 10000\n  heartbeat_failures_allowed: 3\n"), "detect a failure from 10650 ms to 7655 ms"),
    (pve(3, totem="  send_join: 500\n"), "send_join: 500 is not simulated"),
    (with_link("knet_ping_timeout: 500"), "(500 ms) is shorter than the time between pings (912 ms)"),
    (with_link("knet_ping_interval: 2000", 1, 2), "(1825 ms) is shorter than the time between pings (2000 ms)"),
    (with_link("token: 10000"), "It belongs in totem"),
    (pve(3, totem="  tokn: 10000\n"), "Did you mean 'token'"),
    (with_server("10.0.0.2"), "qnetd runs on pve2. If that node fails"),
    (with_server("localhost"), "each node asks its own qnetd"),
    (pve(3).replace("10.0.0.1", "10.0.9.1"), "10.0.9.1 is the only ring0_addr outside the /24 subnet"),
    (pve(3, links=2).replace("10.1.0.3", "10.11.0.3"), "If that is a typo, this node cannot use that link"),
    (swapped(pve(2, links=2), "10.0.0.2", "10.1.0.2"), "ring0_addr and ring1_addr seem to be SWAPPED"),
    (swapped(pve(3, links=2), "10.0.0.1", "10.1.0.1"), "Line 7: This node's ring0_addr and ring1_addr seem to be SWAPPED"),
    (pve(2, totem=QDEVICE), "It belongs in quorum"),
    (pve(3).replace("  }\n  node {\n", "", 1), "and a node section for each node"),
    (with_server("10.0.0.9:5403"), "THE DEVICE NEVER VOTES"),
    (with_server("pve2.home.lan"), "qnetd runs on pve2. If that node fails"),
    (pve(3) + pve(2), "This is a second nodelist"),
    (pve(1).replace("10.0.0.1", "127.0.0.1"), "no other node can join"),
    (RRP.replace("bindnetaddr: 10.0.0.1", "bindnetaddr: 192.168.1.0"), "bindnetaddr seems to be in another network"),
], ids=["heartbeat", "send_join", "ping-timeout", "ping-interval", "misplaced", "misspelled", "qnetd-on-a-node", "qnetd-on-each-node",
        "other-subnet", "other-subnet-on-link-1", "swapped-of-two", "swapped-of-three", "misplaced-section", "merged-nodes", "qnetd-with-a-port",
        "qnetd-by-its-full-name", "two-files", "sample-file", "bindnetaddr"])
def test_what_invalidates_the_results_is_in_the_summary(program, tmp_path, text, expected):
    assert expected in in_short(explore(program, tmp_path, text, *SHALLOW))


@pytest.mark.parametrize("text, expected", [
    (UDPU.replace("udpu", "udpu\nnetmtu: 9000"), "netmtu: 9000 needs jumbo frames"),
    (pve(3, totem="  knet_mtu: 9000\n"), "knet_mtu: 9000 needs jumbo frames"),
    (MULTICAST, "The cluster uses multicast"),
    (UDPU.replace("udpu", "udp"), "transport: udpu, and knet in corosync 3"),
    (MULTICAST, "A second link requires rrp_mode"),
    (MULTICAST, "consensus timeout (1.2 s). Outages"),
    (with_link("knet_transport: sctp"), "sctp is not simulated"),
    (pve(3) + "resources {\nwatchdog_device: /dev/watchdog\n}\n", "watchdog_device is not simulated"),
    (with_link("knet_link_priority: 5", 1, 2), "Traffic uses link 1 while it is up: it has the highest"),
    (pve(3, links=2), "Traffic uses link 0 while it is up: it has the lowest number"),
    (with_link("knet_link_priority: 0", 0, 3), "Traffic uses link 0 while it is up: it has the lowest number among"),
    (pve(3, links=2).replace("passive", "rr"), "Traffic uses all links in turn"),
    (pve(3), "Before corosync 3.1 the default token is 1000"),
    (pve(2, quorum="votes: 2\n"), "quorum.votes is ignored"),
    (pve(3, links=2).replace("linknumber: 1", "linknumber: 0"), "a second interface section for link 0"),
    (pve(3), "To start, corosync also needs"),
    (pve(3, old=True), "corosync 3 ignores bindnetaddr"),
    (with_server("10.0.0.9"), "qnetd is assumed to have a machine of its own"),
    (with_server("10.0.0.9").replace("quorum_votes: 1", "quorum_votes: 2", 1), "1 vote, expected, but not cast by corosync-qdevice"),
    (pve(3).replace("quorum_votes: 1", "quorum_votes: 0", 1), "power outage 2 or more nodes, depending on which"),
    (pve(4), "Add a quorum device"),
    (RRP, "On Proxmox VE"),
    (pve(3, totem="  consensus: 6000\n"), "Raising token together with consensus"),
    (pve(2).replace("quorum_votes: 1", "quorum_votes: 2", 1), "Set quorum_votes: 1 for each node. Add a quorum device"),
], ids=lambda value: "file" if "{" in value else value)
def test_details_stay_out_of_the_summary(program, tmp_path, text, expected):
    report = explore(program, tmp_path, text, *SHALLOW)
    assert expected in words(report.stdout) and expected not in in_short(report)


@pytest.mark.parametrize("text", [pve(2).replace("10.0.0.2", "10.0.9.2"), pve(3).replace("10.0.0.2", "10.0.8.2").replace("10.0.0.3", "10.0.9.3")],
                         ids=["two nodes", "three sites"])
def test_routed_nodes_are_no_typo(program, tmp_path, text):
    report = explore(program, tmp_path, text, *SHALLOW)
    assert "Failure tolerance" in report.stdout and "typo" not in report.stdout


@pytest.mark.parametrize("host, expected", [
    ("10.0.0.9", "The cluster stays quorate as long as one of its 2 nodes is up"),
    ("10.0.0.1", "The cluster loses quorum if node pve1 fails, but not if only node pve2 fails"),
    ("pve2", "The cluster loses quorum if node pve2 fails, but not if only node pve1 fails"),
])
def test_qnetd_fails_with_its_node(program, tmp_path, host, expected):
    report = explore(program, tmp_path, with_server(host), *SHALLOW)
    assert expected in in_short(report) and "qnetd may decide before" not in words(report.stdout)


@pytest.mark.parametrize("nodes, quorum, needed", [
    (2, "two_node: 1\n", ["both"]), (3, "wait_for_all: 1\n", ["all"]), (2, "two_node: 1\nwait_for_all: 0\n", []), (3, "", []),
])
def test_the_summary_says_that_a_start_needs_all_nodes(program, tmp_path, nodes, quorum, needed):
    summary = in_short(explore(program, tmp_path, pve(nodes, quorum=quorum), *SHALLOW))
    assert re.findall(r"After a power outage, quorum needs (\w+) nodes", summary) == needed


@pytest.mark.parametrize("text, software, expected", [
    (pve(2, quorum="two_node: 1\nexpected_votes: 3\n"), "none", "it has 2 votes, but wait_for_all waits for 3"),
    (pve(2, quorum=f"expected_votes: 7\n{QDEVICE}"), "none", "it has 3 votes including the device's, but quorum is 4"),
    (pve(2, quorum="two_node: 1\nwait_for_all: 0\n"), "none", "A FENCE LOOP IS POSSIBLE: because of wait_for_all: 0"),
    (pve(3, totem="token: 30000\n").replace("10.0.0.3", "127.0.0.1"), "proxmox", "ONE CRASH RESETS ALL OF THEM"),
    (pve(2), "proxmox", "Nodes with HA guests reset themselves"),
    (pve(3, quorum=QDEVICE.replace("ffsplit", "2nodelms")), "none", "2nodelms only for two nodes, so THE DEVICE NEVER VOTES"),
    (MULTICAST.replace("quorum {", f"quorum {{\n{QDEVICE}"), "none", "Without a nodelist, THE DEVICE NEVER VOTES"),
], ids=["waits for a missing vote", "too few votes with a device", "fence loop", "watchdog beside an error", "HA without quorum",
        "2nodelms", "a device without a nodelist"])
def test_the_summary_names_the_cause_and_the_danger(program, tmp_path, text, software, expected):
    assert expected in in_short(explore(program, tmp_path, text, "--for", software, *SHALLOW))


def test_one_node_has_no_times_of_corosync_2(program, tmp_path):
    text = conf(1).replace("version: 2", "version: 2\ntransport: udpu")
    assert "TIMES BELOW" not in in_short(explore(program, tmp_path, text, *SHALLOW))


def test_a_file_without_a_nodelist_needs_its_expected_votes(program, tmp_path):
    report = words(explore(program, tmp_path, MULTICAST.replace("votes: 3", "votes: 2"), "--for", "pacemaker", *SHALLOW).stdout)
    assert "Recommended" not in report and "this report ASSUMES 2 nodes" in report
    report = words(explore(program, tmp_path, MULTICAST.replace("votes: 3", "votes: 1\ntwo_node: 1"), *SHALLOW).stdout)
    assert "nodes that start apart are each quorate" in report and "in a cluster of 1 node" not in report
    report = words(explore(program, tmp_path, MULTICAST.replace("votes: 3", "votes: 3\nvotes: 2"), *SHALLOW).stdout)
    assert "the votes of the other nodes are unknown" in report and "Remove it" not in report


@pytest.mark.parametrize("software, expected", [("none", "resets by sbd or another watchdog, depend on"), ("pacemaker", "and diskless sbd resets it")])
def test_resets_by_sbd_are_mentioned(program, tmp_path, software, expected):
    assert expected in words(explore(program, tmp_path, pve(2), "--for", software, *SHALLOW).stdout)


def test_one_node_with_qnetd_is_enough_after_a_power_outage(program, tmp_path):
    boot = "wait until 1 to 2 nodes are up, depending on which. The QDevice votes only once"
    assert boot in words(explore(program, tmp_path, with_server("10.0.0.2"), *SHALLOW).stdout)


@pytest.mark.parametrize("failures, is_used", [(0, False), (2, True), (5, False)])
def test_a_longer_token_with_heartbeats_warns_of_a_reload(program, tmp_path, failures, is_used):
    warning = "a reload that raises token can make rings form"
    text = pve(3, totem=f"  token: 3000\n  heartbeat_failures_allowed: {failures}\n")
    assert (warning in words(explore(program, tmp_path, text, *SHALLOW).stdout)) == is_used
    for token in 2000, 5000:
        (tmp_path / "b.conf").write_text(pve(3, totem=f"  token: {token}\n"))
        comparison = explore(program, tmp_path, text, "--compare", "b.conf", *SHALLOW).stdout
        assert (warning in words(comparison)) == (is_used and token > 3000)


@pytest.mark.parametrize("line", ["root@pve1:~# cat /etc/pve/corosync.conf", "[root@n1 ~]# cat corosync.conf", "$ cat corosync.conf", "cat corosync.conf"])
def test_a_pasted_command_is_named(program, tmp_path, line):
    (tmp_path / "c.conf").write_text(f"{line}\n{pve(3)}")
    done = votesim(program, "explore", "c.conf", cwd=tmp_path)
    assert done.returncode == 2 and "c.conf:1: " in done.stderr and "a shell prompt or command that was pasted with the file" in done.stderr


@pytest.mark.parametrize("text", [
    f"root@pve1:~# cat /etc/pve/corosync.conf\n{pve(3)}root@pve1:~#", f"[CODE=bash]{pve(3)}[/CODE]", f"```\n{pve(3)}```\n",
    re.sub(r"(?m)^", "> ", pve(3)), pve(3).replace("  ", "\xa0 "), pve(3).replace("10.0.0.", "10.x.x."),
    f"Here is my file:\n{pve(3)}Thanks in advance\n",
    f"{pve(3)}root@pve1:~# pvecm status\nCluster information\n-------\nConfig Version:   7\n",
    "".join(f"{number:6}\t{line}\n" for number, line in enumerate(pve(3).splitlines(), 1)),
], ids=["prompt", "code tags", "fences", "quoted", "no-break spaces", "masked", "prose", "another command", "line numbers"])
def test_a_pasted_file_gets_its_error_and_its_report(program, tmp_path, text):
    report = explore(program, tmp_path, text, *SHALLOW)
    assert report.returncode == 2 and "refuses this file" in report.stderr
    summary = in_short(report)
    assert "REFUSES THIS FILE" in summary and "any 1 of its 3 nodes" in summary and "start with this file" not in summary
    (tmp_path / "b.conf").write_text(pve(3))
    comparison = votesim(program, "explore", "b.conf", "--compare", "corosync.conf", *SHALLOW, cwd=tmp_path)
    assert comparison.returncode == 2 and "B: corosync REFUSES THIS FILE" in comparison.stdout
    assert explore(program, tmp_path, text, "--output", "out").stdout == ""


@pytest.mark.parametrize("text", [pve(3, totem="  token: soon\n"), pve(3) + "# \0\n"], ids=["a bad value", "a NUL"])
def test_a_pasted_file_with_another_error_gets_no_report(program, tmp_path, text):
    report = explore(program, tmp_path, f"$ cat corosync.conf\n{text}")
    assert (report.returncode, report.stdout) == (2, "")


def test_a_file_of_crmsh_gets_the_guide(program, tmp_path):
    text = "db1:~ # cat corosync.conf\n" + pve(2, quorum="  two_node: 1\n", totem="  transport: knet\n  clear_node_high_bit: yes\n  max_messages: 20\n")
    report = words(explore(program, tmp_path, text, *SHALLOW).stdout)
    assert "the watchdog RESETS THE OTHER" in report
    assert "Line 1: this line looks like a shell prompt" in report


@pytest.mark.parametrize("old, new, expected", [(r"config_version: \d+", "", r"config_version \d+ 0"),
                                                (r"10\.0\.0\.2", "10.0.0.9", "both have config_version"),
                                                ("secauth: on", "secauth: on\ntoken: 5000", "both have config_version")])
def test_a_comparison_shows_a_config_version_that_protects_nothing(program, tmp_path, old, new, expected):
    (tmp_path / "b.conf").write_text(re.sub(old, new, pve(3)))
    comparison = words(explore(program, tmp_path, pve(3), "--compare", "b.conf", *SHALLOW).stdout)
    assert re.search(expected, comparison) and "the older file, exits" not in comparison


@pytest.mark.parametrize("software", ["proxmox", "none"])
def test_a_comparison_gives_the_config_version_that_proxmox_asks_for(program: str, tmp_path: Path, software: str) -> None:
    old = re.sub(r"config_version: \d+", "config_version: 7", pve(3))
    (tmp_path / "b.conf").write_text(old.replace("secauth: on", "secauth: on\ntoken: 5000"))
    comparison = words(explore(program, tmp_path, old, "--compare", "b.conf", "--for", software, *SHALLOW).stdout)
    assert ("Proxmox VE applies a file only if its config_version is higher" in comparison) == (software == "proxmox")


def test_the_limit_with_a_short_consensus_is_that_of_the_worst_timing(program, tmp_path):
    report = words(explore(program, tmp_path, pve(4, totem="  token: 10000\n  consensus: 3600\n"), *SHALLOW).stdout)
    assert "network outage of up to 3.9 s" in report  # real daemons: from 3.9 s to more than 5.5 s, by where the token is


def test_harmless_settings_get_no_warning(program, tmp_path):
    text = with_link("knet_ping_interval: 200\nknet_ping_timeout: 5000").replace(
        "secauth: on", "secauth: on\ntoken: 3000\nnetmtu: 9000\nsend_join: 80\nheartbeat_failures_allowed: 5")
    report = explore(program, tmp_path, text, *SHALLOW).stdout
    assert "Failure tolerance" in report and "Warnings" not in report and "Before corosync 3.1" not in report


def test_a_run_names_the_settings_that_it_ignores(program, tmp_path):
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 3}\ntotem: {heartbeat_failures_allowed: 2}\nsteps: [start: all]\n")
    assert "heartbeat_failures_allowed: 2 is not simulated" in words(votesim(program, "run", "s.yaml", cwd=tmp_path).stdout)


@pytest.mark.parametrize("begin, end", [("isolate: 3", "heal: all"), ("pause: 3", "resume: 3")])
@pytest.mark.parametrize("duration", ["4s", "6500ms"])
def test_knet_drops_a_node_in_an_outage_that_udpu_survives(program, tmp_path, begin, end, duration):
    results = {}
    for totem in ("", "totem: {transport: knet}\n", "totem: {transport: udpu}\n"):
        (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 3}}\n{totem}always: {{members: {{1: [1, 2, 3]}}}}\n"
                                         f"steps: [start: all, {begin}, {{{end}, after: {duration}}}, wait: 20s]\n")
        result = votesim(program, "run", "--known", "undecided", "s.yaml", cwd=tmp_path)  # on knet, 4s is near the limit
        results[totem] = result.returncode
    is_long = duration != "4s"
    assert list(results.values()) == [is_long, is_long, 0]


@pytest.mark.parametrize("mask, status", [("xxx.xxx.xxx.xxx", 0), ("10.0.0.X", 0), ("aa.bb.cc.1", 2), ("IP", 0), ("1.2.3.4", 0),
                                          ("2001:db8::xx", 2), ("<ip>", 2)])
def test_masked_addresses_are_not_taken_for_the_same(program, tmp_path, mask, status):
    report = explore(program, tmp_path, re.sub(r"10\.0\.0\.\d", mask, pve(3)), *SHALLOW)
    assert report.returncode == status and "seems to be masked" in words(report.stdout + report.stderr)


def test_the_node_that_lacks_a_link_is_named(program, tmp_path):
    text = pve(3, links=2).replace("ring1_addr: 10.1.0.3", "")
    line = text[:text.rindex("node {")].count("\n") + 1
    assert f"the node on line {line} has no ring1_addr" in explore(program, tmp_path, text).stderr


def test_a_loopback_bindnetaddr_is_a_warning(program, tmp_path):
    report = explore(program, tmp_path, MULTICAST.replace("10.0.0.0", "127.0.0.1"), *SHALLOW)
    assert "bindnetaddr is a loopback address" in words(report.stdout)


def test_nodes_without_a_vote_may_be_off(program, tmp_path):
    summary = in_short(explore(program, tmp_path, pve(4).replace("quorum_votes: 1", "quorum_votes: 0", 1), *SHALLOW))
    assert "without a vote (node pve1) may be down, and also any 1 of the 3" in summary and "If more are down" not in summary


def test_the_advice_for_a_long_token_satisfies_the_watchdog(program, tmp_path):
    token, time = re.search(r"Set token: (\d+) \(now 40000\).*? failover time after a crash up to [\d.]+ s up to ([\d.]+) s",
                            words(explore(program, tmp_path, pve(3, totem="  token: 40000\n"), *SHALLOW).stdout)).groups()
    after = explore(program, tmp_path, pve(3, totem=f"  token: {token}\n"), *SHALLOW)
    assert "watchdog" not in in_short(after) and abs(float(re.search(r"a node crashes +up to ([\d.]+) s", after.stdout)[1]) - float(time)) < 0.3


def test_a_file_that_may_be_of_corosync2_is_warned_of_multicast(program, tmp_path):
    text = pve(3).replace("linknumber: 0", "ringnumber: 0").replace("  link_mode: passive\n", "")
    assert "By default it uses multicast" in in_short(explore(program, tmp_path, text, *SHALLOW))


def test_a_file_of_corosync_1_is_named(program, tmp_path):
    report = explore(program, tmp_path, "compatibility: whitetank\n" + MULTICAST[:MULTICAST.index("quorum")])
    assert report.returncode == 2 and "a file of corosync 1" in report.stderr
    assert "a file of corosync 2" in in_short(explore(program, tmp_path, "compatibility: whitetank\n" + MULTICAST, *SHALLOW))


def test_the_token_timeout_follows_the_nodes_that_corosync_counts(program, tmp_path):
    text = re.sub(r".*(name|nodeid|quorum_votes): .*\n", "", pve(2, old=True, totem="transport: udpu\ntoken: 3000\n", quorum="two_node: 1\n"))
    assert "token timeout (3 s)" in words(explore(program, tmp_path, text, *SHALLOW).stdout)
    assert "lengthens the token timeout to 4300 ms" in words(explore(program, tmp_path, text.replace("secauth: on", ""), *SHALLOW).stdout)
    report = words(explore(program, tmp_path, pve(3).replace("ring0_addr", "ring1_addr"), *SHALLOW).stdout)
    assert "token timeout (3 s)" in report and "with the number of nodes" not in report


def test_only_nodes_that_are_down_must_start(program, tmp_path):
    report = words(explore(program, tmp_path, pve(4, quorum="wait_for_all: 1\nauto_tie_breaker: 1\n"), "--depth", "2").stdout)
    assert "has healed and all nodes are up" in report
    assert "HA is unsafe with this configuration" in report and "Only fencing keeps both" not in report


def test_one_node_with_a_device_has_no_quorum_to_lose_without_qnetd(program, tmp_path):
    report = words(explore(program, tmp_path, with_server("10.0.0.9", 1), *SHALLOW).stdout)
    assert "HAS NO QUORUM" in report and "None found" not in report and "If you add a second" not in report


@pytest.mark.parametrize("text, hint", [
    (pve(3).replace("  node {", "  [...]\n  node {", 1), "omitted text"),
    (pve(3).replace("  node {", "  \u2026\n  node {", 1), "omitted text"),
    (pve(3)[:pve(3).index("totem")], "is this the whole file?"),
    (pve(3).replace("10.0.0.", "fd00::").replace("ipv4-6", "ipv4"), "does not match ip_version"),
    (pve(3).replace("10.0.0.3", "fd00::3").replace("ipv4-6", "ipv4"), "does not match ip_version"),
    (UDPU.replace("udpu", "udpu\nsecauth: on"), "if the cluster runs corosync 2, this is no error"),
], ids=["dots", "ellipsis", "excerpt", "own-address", "other-address", "corosync-2"])
def test_a_refusal_names_its_cause(program, tmp_path, text, hint):
    assert hint in explore(program, tmp_path, text).stderr


def test_one_host_name_on_two_links_is_one_network(program, tmp_path):
    summary = in_short(explore(program, tmp_path, re.sub(r"10\.\d\.0\.", "pve", pve(3, links=2)), *SHALLOW))
    assert "same address on links 0 and 1" in summary and "survives the loss" not in summary


@pytest.mark.parametrize("text", [MULTICAST, RRP], ids=["without a nodelist", "with one"])
def test_a_second_ring_is_a_second_network(program, tmp_path, text):
    ring = "totem {\nrrp_mode: passive\ninterface {\nringnumber: 1\nbindnetaddr: 10.1.0.0\n}\n}\n"
    report = words(explore(program, tmp_path, text + ring, *SHALLOW).stdout)
    assert "one network fails not simulated" in report and "in another network" not in report


@pytest.mark.parametrize("host", ["hidden", "IP of my Pi"])
def test_a_masked_qnetd_is_a_machine_of_its_own(program, tmp_path, host):
    summary = in_short(explore(program, tmp_path, re.sub(r"10\.0\.0\.\d", "hidden", with_server(host)), *SHALLOW))
    assert "as long as one of its 2 nodes is up" in summary and "NEVER VOTES" not in summary


def test_last_man_standing_needs_time_between_crashes(program, tmp_path):
    text = pve(4, totem="token: 10000\n", quorum="last_man_standing: 1\n")
    report = words(explore(program, tmp_path, text, *SHALLOW).stdout)
    assert "crash a minute apart any 2 of 4" in report and "nodes crash one after another" not in report
    (tmp_path / "b.conf").write_text(pve(4))
    assert "crash in quick succession" not in words(explore(program, tmp_path, text, "--compare", "b.conf", *SHALLOW).stdout)


@pytest.mark.parametrize("totem, starts_with", [
    ("interface {\nknet_ping_interval: 50\nknet_ping_timeout: 199\n}", "3.1.7"),
    ("interface {\nknet_ping_interval: 50\nknet_ping_timeout: 200\n}", "3.1.7 to 3.1.10"),
    ("interface {\nknet_pong_count: 16\n}", "3.1.7"),
    ("interface {\nknet_pong_count: 15\n}", "3.1.7 to 3.1.10"),
    ("token: 390", "3.1.7"),
    ("token: 390\ntransport: udpu", "3.1.7 to 3.1.10"),
])
def test_newer_versions_do_not_start_with_a_short_ping_timeout(program, tmp_path, totem, starts_with):
    text = conf(2, two_node=1).replace("version: 2", f"version: 2\n{totem}")
    assert explore_json(program, tmp_path, text, "--depth", "1")["starts_with"] == starts_with
    assert ("knet 1.27" in words(explore(program, tmp_path, text, "--depth", "1").stdout)) == (starts_with == "3.1.7")
    assert votesim(program, "check", "--corosync", "3.1.10", "corosync.conf", cwd=tmp_path).returncode == (2 if starts_with == "3.1.7" else 0)
