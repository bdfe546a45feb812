"""`votesim explore corosync.conf --report DIR`: the HTML report is self-contained and escapes the user's text."""

import functools
import html.parser
import pathlib
import re
import subprocess

import pytest

from harness.support import ROOT, need, npm, votesim
from .test_page import conf
from .test_proxmox import pve

VOID_ELEMENTS = {"meta", "link", "br"}


class ParsedHtml(html.parser.HTMLParser):
    """Collects tags, attributes and text, and the elements that are unclosed or closed in the wrong order."""

    def __init__(self, text: str) -> None:
        super().__init__()
        self.open, self.mismatched, self.tags, self.attributes, self.text = [], [], [], [], ""
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        self.tags.append(tag)
        self.attributes += attrs
        if tag not in VOID_ELEMENTS:
            self.open.append(tag)

    def handle_startendtag(self, tag, attrs):
        self.tags.append(tag)
        self.attributes += attrs

    def handle_endtag(self, tag):
        if not self.open or self.open.pop() != tag:
            self.mismatched.append((tag, self.getpos()))

    def handle_data(self, data):
        self.text += data


def report_of(program, directory: pathlib.Path, text: str, *options: str, depth: int = 1) -> ParsedHtml:
    (directory / "corosync.conf").write_bytes(text.encode("utf-8"))
    done = votesim(program, "explore", "corosync.conf", "--report", "out", "--depth", str(depth), *options, cwd=directory)
    assert done.stderr == ""
    report = ParsedHtml((directory / "out" / "cluster.html").read_text(encoding="utf-8"))
    assert report.open == report.mismatched == []
    return report


CLUSTERS = {
    "proxmox": pve(3), "large": pve(17), "largest": pve(32), "device": conf(4, names=True, device=True), "two_node": conf(2, two_node=1), "one node": conf(1),
    "no quorum": conf(3).replace("provider", "# provider"), "votes": conf([3, 1, 1]), "never quorate": conf(3, expected_votes=9),
    "refused": conf(2, device=True, two_node=1), "line ends": conf(2).replace("\n", "\r\n"),
}


@pytest.fixture(scope="module")
def reports(program, tmp_path_factory):
    """The report for each of CLUSTERS, generated once."""
    return functools.cache(lambda name: report_of(program, tmp_path_factory.mktemp("cluster"), CLUSTERS[name]))


@pytest.mark.parametrize("name", [pytest.param(name, marks=[pytest.mark.full("32 nodes")] * (name == "largest")) for name in CLUSTERS])
def test_the_report_is_well_formed_and_self_contained(reports, name):
    report = reports(name)
    assert not {"script", "iframe", "img", "object"} & set(report.tags)
    assert not [key for key, _ in report.attributes if key.startswith("on") or key == "src"]
    ids = [value for key, value in report.attributes if key == "id"]
    assert len(ids) == len(set(ids))
    assert {value for key, value in report.attributes if key == "href"} <= {f"#{one}" for one in ids} | {"data:,"}
    assert ("svg" in report.tags) == (name != "refused")


def test_user_text_is_escaped(program, tmp_path):
    names = ['"><img src=x onerror=alert(1)>', "b&amp;<b>"]
    text = conf(2, names=True).replace("cluster_name: c", "cluster_name: <script>alert(1)</script>").replace("host-1", names[0]).replace("host-2", names[1])
    report = report_of(program, tmp_path, text)
    assert not {"script", "img", "b"} & set(report.tags)
    assert "<script>alert(1)</script>" in report.text and all(f"name: {name}" in report.text for name in names)


def test_secret_keys_are_redacted(program, tmp_path):
    text = conf(2).replace("version: 2", "version: 2\n    key: correct-horse\n    # key : battery")
    report = report_of(program, tmp_path, text)
    assert "correct-horse" not in report.text and "battery" not in report.text and "key: (redacted)" in report.text


def test_conf_lines_are_annotated(program, tmp_path):
    report = report_of(program, tmp_path, conf(2, names=True, expected_votes=1, wait_for_all=1, quorum_vote=3), depth=8)
    for note in ["expected_votes: 1This setting allows two partitions to be quorate at the same time",
                 "quorum_vote: 3corosync ignores the unknown setting 'quorum_vote'",
                 "provider: corosync_votequorumEnables votequorum: quorum is 2 of 2"]:
        assert note in report.text, note


def test_diagrams_show_the_quorate_partition(program, tmp_path, reports):
    report = report_of(program, tmp_path, conf(5))
    text = report.text.replace("\u00a0", " ")
    for case in ["2 of 5 nodes downthe others", "3 of 5 nodes downnone", "split 3 | 2partition of 3", "split 2 | 2 | 1none"]:
        assert case in text, case
    assert "the network splits 3 | 2up to " in report.text
    assert "splits from 16 | 1 to 9 | 8" in reports("large").text.replace("\u00a0", " ")
    assert "split 1 | 1node host-1; with qnetd down: none" in report_of(program, tmp_path, conf(2, names=True, device=True)).text.replace("\u00a0", " ")


def test_the_report_is_deterministic(program, tmp_path):
    first = report_of(program, tmp_path, pve(4), depth=2)
    assert report_of(program, tmp_path, pve(4), depth=2).text == first.text


def test_invalid_uses_of_report(program, tmp_path):
    (tmp_path / "corosync.conf").write_text(conf(2))
    (tmp_path / "file").write_text("")
    for options in (["--report", "out", "--compare", "corosync.conf"], ["--report", "out", "--format", "list"], ["--report", "file"]):
        done = votesim(program, "explore", "corosync.conf", *options, cwd=tmp_path)
        assert (done.returncode, done.stdout) == (2, "") and done.stderr
    assert re.search("works only with --cib", votesim(program, "explore", "corosync.conf", "--seeds", "3", "--report", "out", cwd=tmp_path).stderr)


@pytest.mark.release("a browser")
@pytest.mark.parametrize("name", ["proxmox", "largest", "device", "two_node"])
def test_the_report_in_a_browser(program, tmp_path, name):
    directory = npm("reports/html")
    need("chromium", "chromium")
    report_of(program, tmp_path, CLUSTERS[name])
    report = str(tmp_path / "out" / "cluster.html")
    done = subprocess.run(["node", f"{ROOT}/reports/cluster.mjs", report], cwd=directory, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stderr
