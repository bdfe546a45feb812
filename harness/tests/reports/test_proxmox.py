"""The page of a corosync.conf for the people who run Proxmox VE or Pacemaker on it: what a failure means to them, how long it lasts, what to type."""

import functools
import json
import re
import subprocess

import pytest

from harness.support import votesim
from .test_page import conf, in_short, line_in, section, words


def pve(nodes: int, totem: str = "", quorum: str = "", links: int = 1, old: bool = False) -> str:
    """As pvecm writes it: sections and keys by the alphabet."""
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


def explore(program, folder, text: str, *options: str, name: str = "corosync.conf") -> subprocess.CompletedProcess:
    (folder / name).write_text(text)
    return votesim(program, "explore", name, *options, cwd=folder)


def told(program, folder, text: str, *options: str) -> dict:
    return json.loads(explore(program, folder, text, "--format", "json", *options).stdout)


@pytest.fixture(scope="module")
def page_of(program, tmp_path_factory):
    """The page of a plain cluster of so many nodes, made once."""
    return functools.cache(lambda nodes: explore(program, tmp_path_factory.mktemp("pve"), pve(nodes)))


def guide(page: dict) -> dict[str, str]:
    return {row["id"]: " ".join([row["text"], *row["commands"]]) for row in page["guide"]}


# ---- who wrote the file ------------------------------------------------------------------------------------------------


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
def test_the_form_of_the_file_tells_what_runs_on_it(program, tmp_path, text, software):
    assert told(program, tmp_path, text)["software"] == software


@pytest.mark.parametrize("software, heading", [("proxmox", "On Proxmox VE"), ("pacemaker", "With Pacemaker"), ("none", None)])
def test_an_option_decides(program, tmp_path, software, heading):
    for text in (pve(3), conf(3)):
        page = explore(program, tmp_path, text, "--for", software).stdout
        assert [line for line in page.splitlines() if line in ("On Proxmox VE", "With Pacemaker")] == [heading] * bool(heading)
        assert max(map(len, page.splitlines())) <= 80


# ---- Proxmox VE --------------------------------------------------------------------------------------------------------


def test_two_nodes_learn_that_they_need_a_third_vote(program, tmp_path):
    page = explore(program, tmp_path, pve(2))
    assert in_short(page).startswith("A cluster of Proxmox VE with 2 nodes. WHEN ONE IS OFF, the other one has no quorum: guests run on, but none can be")
    says = words(section(page.stdout, "On Proxmox VE"))
    for part in ["/etc/pve is read-only", "RESETS ITSELF when it has been without quorum for a minute", "Two nodes need a third vote", "Raspberry Pi",
                 "apt install corosync-qnetd", "apt install corosync-qdevice", "pvecm qdevice setup ADDRESS", "pvecm expected 1", "pvecm status",
                 "wait until both nodes are up", "write config_version: 8 into it"]:
        assert part in says, part


@pytest.mark.parametrize("nodes, off, updates, back", [
    (3, "one of the 3 nodes may be off", "Reboot ONE node at a time", "any 2 of the 3 nodes are up"),
    (4, "one of the 4 nodes may be off", "Reboot ONE node at a time", "any 3 of the 4 nodes are up"),
    (5, "any 2 of the 5 nodes may be off", "up to 2 may be off", "any 3 of the 5 nodes are up"),
    pytest.param(32, "any 15 of the 32 nodes may be off", "up to 15 may be off", "any 17 of the 32 nodes are up", marks=pytest.mark.needs("time")),
])
def test_what_its_owners_ask(program, tmp_path, page_of, nodes, off, updates, back):
    page = page_of(nodes)
    assert f"A cluster of Proxmox VE: {off}. When more are off, guests run on" in in_short(page)
    rows = guide(told(program, tmp_path, pve(nodes)))
    assert updates in rows["updates"] and back in rows["power-cut"]
    assert "EVERY node that runs HA guests resets itself" in rows["switch-fails"]
    assert "start on another node after 2 to 3 minutes" in rows["node-fails"]
    assert ("device" in rows) == (nodes % 2 == 0)


def test_one_node_is_told_what_a_second_one_needs(program, tmp_path):
    (tmp_path / "corosync.conf").write_text(pve(1))
    page = votesim(program, "explore", "corosync.conf", cwd=tmp_path)
    assert in_short(page).startswith("A cluster of Proxmox VE with one node. With a second one both must be up, unless a QDevice has a third vote.")


def test_commands_stand_below_each_other(program, tmp_path):
    """Also where one of them is too long for the column."""
    (tmp_path / "corosync.conf").write_text(pve(2))
    page = votesim(program, "explore", "--for", "pacemaker", "corosync.conf", cwd=tmp_path).stdout
    assert re.search(r"\n( +)pcs qdevice setup .*\n\1pcs quorum device add ", page)


def test_a_second_link_and_a_device_change_the_answers(program, tmp_path):
    assert "Each node has 2 links" in guide(told(program, tmp_path, pve(3, links=2)))["switch-fails"]
    rows = guide(told(program, tmp_path, pve(2, quorum=QDEVICE)))
    assert rows["device-fails"].endswith("Until it is back, no node may be off.")
    assert "as soon as their node reaches the QDevice" in rows["power-cut"] and "device" not in rows


def test_two_node_lets_guests_run_twice(program, tmp_path):
    """Nothing but the loss of quorum keeps HA guests from running on both sides."""
    text = pve(2, quorum="  two_node: 1\n")
    page = explore(program, tmp_path, text)
    assert "HA GUESTS CAN RUN TWICE" in in_short(page)
    assert f"Remove two_node: 1 (line {line_in(text, 'two_node')})" in words(section(page.stdout, "Split brain"))
    assert "fencing that works on both nodes" not in words(page.stdout)


# ---- seconds -----------------------------------------------------------------------------------------------------------


@pytest.mark.needs("time")
def test_a_crash_of_32_nodes_comes_near_the_watchdog(program, tmp_path, page_of):
    page = page_of(32)
    assert re.search(r"^  a node crashes +up to 49.5 s$", section(page.stdout, "How long nobody goes on"), re.M)
    assert "nobody goes on for up to 49.5 s, and a second one in that time adds up to 27 s. The watchdog" in in_short(page)
    assert "token_coefficient: 125 in totem the pause is 14.9 s" in in_short(page)
    assert "ONE CRASH RESETS ALL OF THEM" in in_short(explore(program, tmp_path, pve(32, totem="  token: 20000\n")))
    assert "watchdog" not in in_short(page_of(5))


def test_seconds_with_and_without_a_device(program, tmp_path):
    plain = section(explore(program, tmp_path, conf(4)).stdout, "How long nobody goes on")
    for row in ["a node crashes +up to 9.5 s", r"the network splits 2 \| 2 +until it heals", "a node is stopped cleanly +no pause"]:
        assert re.search(rf"^  {row}$", plain, re.M), row
    assert "token's timeout, 4.3 s" in words(plain) and "consensus, 5.2 s" in words(plain)
    served = section(explore(program, tmp_path, conf(2, device=True)).stdout, "How long nobody goes on")
    assert re.search(r"^  a node crashes +up to 12[.\d]* s +until it is back$", served, re.M)
    assert re.search(r"^  the network splits 1 \| 1 +up to 6.6 s +until it heals$", served, re.M)


# ---- what decides ------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("text", [conf(2).replace("    provider: corosync_votequorum\n", ""), conf(2, two_node=1).replace("provider", "provdier"),
                                  conf(2).replace("    provider", "    # provider"), conf(2).replace("quorum {", "quorom {")])
def test_without_a_provider_the_page_says_so_first(program, tmp_path, text):
    page = explore(program, tmp_path, text)
    assert page.returncode == 1
    assert in_short(page).startswith("THIS CLUSTER HAS NO QUORUM: quorum.provider is missing.")
    assert "keeps quorum" not in in_short(page)
    assert told(program, tmp_path, text)["has_quorum"] is False


def test_expected_votes_undo_wait_for_all(program, tmp_path):
    text = conf(2, expected_votes=1, wait_for_all=1)
    short = in_short(explore(program, tmp_path, text))
    wait, expected = (f"{key}: 1 (line {line_in(text, key)})" for key in ("wait_for_all", "expected_votes"))
    assert short.startswith(f"{wait} DOES NOT HOLD: {expected} undoes it. A node that starts alone is quorate at once")
    assert "DOES NOT HOLD" not in in_short(explore(program, tmp_path, conf(2, expected_votes=2, wait_for_all=1)))


@pytest.mark.parametrize("nodes, net, helps", [(2, {}, True), (3, {}, False), (4, {}, True), (5, {}, False), (3, {"algorithm": "lms"}, True)])
def test_a_device_that_helps_nothing(program, tmp_path, nodes, net, helps):
    text = conf(nodes, device=True, net=net, device_votes=None if net else "1")
    assert told(program, tmp_path, text)["device"]["helps"] == helps
    assert ("The quorum device HELPS NOTHING" in in_short(explore(program, tmp_path, text))) != helps


def test_a_file_with_many_remarks_has_a_page(program, tmp_path):
    text = conf(2).replace("provider:", "".join(f"zzz{i}: 1\n    " for i in range(40)) + "provider:")
    assert explore(program, tmp_path, text).returncode == 0
