"""`votesim explore corosync.conf` in a terminal: one screen, whose summary appears before the searches end."""

import os
import pty
import re
import signal
import subprocess
from pathlib import Path

import pytest

from harness.support import ROOT, votesim
from harness.tests.cli.test_interrupted import heed_signals
from .test_page import SHALLOW, conf, in_short, section, words
from .test_proxmox import explore
from .test_safe_advice import files

SCREEN_LINES = 55
JARGON = r"\bH\d+\b|[Oo]ther rule violations|[Nn]odes? node|below\."


def start(program, directory, *options):
    ours, theirs = pty.openpty()
    process = subprocess.Popen([program, "explore", *options], cwd=directory, stdout=theirs, stderr=subprocess.DEVNULL, env={"NO_COLOR": "1"},
                               preexec_fn=heed_signals)
    os.close(theirs)
    return process, ours


def read_until(terminal, end=None):
    text = ""
    while end is None or end not in text:
        try:
            text += os.read(terminal, 65536).decode().replace("\r", "")
        except OSError:  # the other side has closed it
            os.close(terminal)
            break
    return text


def shown(program, directory, *options):
    process, terminal = start(program, directory, *options)
    text = read_until(terminal)
    process.wait()
    return text


def distinct_files():
    """One of the project's files for each combination of quorum settings and number of nodes."""
    texts = {path: Path(ROOT, path).read_text() for path in files("*.conf")}
    return sorted({(text.count("ring0_addr"), words("".join(re.findall(r"^quorum.*?^}", text, re.M | re.S)))): path for path, text in texts.items()}.values())


@pytest.mark.parametrize("options", [SHALLOW, pytest.param((), marks=pytest.mark.full("the default search"))], ids=["shallow", "default"])
@pytest.mark.parametrize("software", ["proxmox", pytest.param("pacemaker", marks=pytest.mark.full("all files again"))])
@pytest.mark.parametrize("path", [pytest.param(path, marks=[pytest.mark.full("eight nodes")] * ("/long/" in path)) for path in distinct_files()])
def test_the_report_fits_on_one_screen(program, path, software, options):
    text = shown(program, ROOT, path, "--for", software, *options)
    assert 0 < len(text.splitlines()) <= SCREEN_LINES and not re.search(JARGON, words(text)), text


@pytest.mark.parametrize("text, depth", [
    (conf(3, names=True, allow_downscale=1), "1"), (conf([3, 1], names=True), "1"), (conf(4, names=True, auto_tie_breaker=1), "1"),
    (conf(4, names=True, wait_for_all=1), "2"), (conf(3, names=True).replace("10.0.0.2", "127.0.0.1"), "1"),
    (conf(2, names=True, device=True, net={"host": "10.0.0.1", "algorithm": "2nodelms"}), "1"),
], ids=["a hazard", "votes", "a tie", "a defect", "never joins", "qnetd on a node"])
def test_the_screen_has_no_jargon(program, tmp_path, text, depth):
    (tmp_path / "c.conf").write_text(text.replace("host-", "node"))
    screen = words(shown(program, tmp_path, "c.conf", "--for", "proxmox", "--depth", depth))
    assert "Summary" in screen and not re.search(JARGON, screen), screen


def test_the_rest_comes_with_verbose_and_in_a_pipe(program, tmp_path):
    piped = explore(program, tmp_path, conf(2, two_node=1)).stdout
    brief = shown(program, tmp_path, "corosync.conf", "--report", "out")
    assert re.findall(r"^\w.*", brief, re.M)[1:] == ["Summary", "Recommended change", "Warnings"]
    assert all(section(brief, heading) == section(piped, heading) for heading in ("Recommended change", "Warnings"))
    assert "Scope of the analysis" in (tmp_path / "out/cluster.html").read_text()
    assert shown(program, tmp_path, "corosync.conf", "-v") == piped == votesim(program, "explore", "corosync.conf", "-v", cwd=tmp_path).stdout


def test_the_summary_begins_before_the_search(program, tmp_path):
    """This search would take hours."""
    (tmp_path / "c.conf").write_text(conf(6, last_man_standing=1))
    process, terminal = start(program, tmp_path, "c.conf", "--depth", "60")
    begin = read_until(terminal, "unlucky timing")
    process.send_signal(signal.SIGINT)
    rest = read_until(terminal)
    process.wait()
    assert "stays quorate if any 2 of its 6 nodes fail" in begin and "INTERRUPTED" in rest and "Summary" not in rest


@pytest.mark.parametrize("text, said", [
    (conf(2, device=True, wait_for_all=1), "needs only one node (wait_for_all, quorum device). With the device's vote, wait_for_all does not wait "
                                           "for the others. While qnetd is down, quorum DOES NOT RETURN, even with all nodes up."),
    (conf(2, two_node=1, wait_for_all=0), "needs only one node (two_node, wait_for_all: 0)."),
    (conf(2, wait_for_all=1), "needs both nodes (wait_for_all)."),
    (conf(3, expected_votes=1), "needs only one node (expected_votes)."),
    (conf([3, 1, 1]), "needs 1 or more nodes, depending on which (quorum_votes)."),
    (conf(3, last_man_standing=1), None),
], ids=["device", "two_node", "wait_for_all", "expected_votes", "quorum_votes", "plain majority"])
def test_the_summary_names_what_changes_who_boots_into_quorum(program, tmp_path, text, said):
    summary = in_short(explore(program, tmp_path, text, *SHALLOW))
    assert f"After a power outage, quorum {said}" in summary if said else "power outage" not in summary


@pytest.mark.parametrize("nodes, votes", [(1, None), (3, "0")])
def test_a_device_without_votes_is_mentioned(program, tmp_path, nodes, votes):
    report = explore(program, tmp_path, conf(nodes, device=True, device_votes=votes, net={"algorithm": "lms"}), *SHALLOW)
    assert "The quorum device has no votes" in section(report.stdout, "Warnings")


def test_a_typo_is_named_once_and_after_a_split_brain(program, tmp_path):
    nodes = "".join(f"node {{\nnodeid: {n}\nring0_addr: 192.0.2.{n}\nvotes: 1\n}}\n" for n in (1, 2))
    (tmp_path / "c.conf").write_text(f"totem {{\nversion: 2\n}}\nnodelist {{\n{nodes}}}\nquorum {{\nprovider: corosync_votequorum\ntwo_node: 1\n}}\n")
    text = words(shown(program, tmp_path, "c.conf", *SHALLOW))
    assert text.count("unknown setting") == 1 and text.index("SPLIT BRAIN") < text.index("unknown setting")
