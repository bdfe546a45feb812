"""`votesim explore corosync.conf --report DIR`: the page that people send to each other. It needs nothing but itself, and text of users stays text."""

import functools
import html.parser
import pathlib
import re
import subprocess

import pytest

from harness.support import ROOT, need, npm, votesim
from .test_page import conf
from .test_proxmox import pve

WITHOUT_END = {"meta", "link", "br"}


class Read(html.parser.HTMLParser):
    """What a browser finds: elements that are open at the end or closed by others, addresses, attributes, text."""

    def __init__(self, text: str) -> None:
        super().__init__()
        self.open, self.torn, self.tags, self.attributes, self.text = [], [], [], [], ""
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        self.tags.append(tag)
        self.attributes += attrs
        if tag not in WITHOUT_END:
            self.open.append(tag)

    def handle_startendtag(self, tag, attrs):
        self.tags.append(tag)
        self.attributes += attrs

    def handle_endtag(self, tag):
        if not self.open or self.open.pop() != tag:
            self.torn.append((tag, self.getpos()))

    def handle_data(self, data):
        self.text += data


def page_of(program, folder: pathlib.Path, text: str, *options: str) -> Read:
    (folder / "corosync.conf").write_bytes(text.encode("utf-8"))
    done = votesim(program, "explore", "corosync.conf", "--report", "out", *options, cwd=folder)
    assert done.stderr == ""
    page = Read((folder / "out" / "cluster.html").read_text(encoding="utf-8"))
    assert page.open == page.torn == []
    return page


CLUSTERS = {
    "proxmox": pve(3), "large": pve(32), "device": conf(4, names=True, device=True), "two_node": conf(2, two_node=1), "one node": conf(1),
    "no quorum": conf(3).replace("provider", "# provider"), "votes": conf([3, 1, 1]), "never quorate": conf(3, expected_votes=9),
    "refused": conf(2, device=True, two_node=1), "line ends": conf(2).replace("\n", "\r\n"),
}


@pytest.fixture(scope="module")
def pages(program, tmp_path_factory):
    """The page of each of CLUSTERS, made once."""
    return functools.cache(lambda name: page_of(program, tmp_path_factory.mktemp("cluster"), CLUSTERS[name]))


@pytest.mark.parametrize("name", CLUSTERS)
def test_the_page_is_whole_and_needs_nothing_else(pages, name):
    page = pages(name)
    assert not {"script", "iframe", "img", "object"} & set(page.tags)
    assert not [key for key, _ in page.attributes if key.startswith("on") or key == "src"]
    ids = [value for key, value in page.attributes if key == "id"]
    assert len(ids) == len(set(ids))
    assert {value for key, value in page.attributes if key == "href"} <= {f"#{one}" for one in ids} | {"data:,"}
    assert ("svg" in page.tags) == (name != "refused")


def test_text_of_users_stays_text(program, tmp_path):
    names = ['"><img src=x onerror=alert(1)>', "b&amp;<b>"]
    text = conf(2, names=True).replace("cluster_name: c", "cluster_name: <script>alert(1)</script>").replace("host-1", names[0]).replace("host-2", names[1])
    page = page_of(program, tmp_path, text)
    assert not {"script", "img", "b"} & set(page.tags)
    assert "<script>alert(1)</script>" in page.text and all(f"name: {name}" in page.text for name in names)


def test_keys_are_left_out(program, tmp_path):
    text = conf(2).replace("version: 2", "version: 2\n    key: correct-horse\n    # key : battery")
    page = page_of(program, tmp_path, text)
    assert "correct-horse" not in page.text and "battery" not in page.text and "key: (left out)" in page.text


def test_lines_stand_beside_what_they_bring(program, tmp_path):
    page = page_of(program, tmp_path, conf(2, names=True, expected_votes=1, wait_for_all=1, quorum_vote=3))
    for note in ["expected_votes: 1Two parts can have quorum at the same time because of this", "quorum_vote: 3corosync ignores the unknown setting 'quorum_vote'",
                 "provider: corosync_votequorumVotes are counted: quorum is 2 of 2"]:
        assert note in page.text, note


def test_splits_are_drawn_with_who_goes_on(program, tmp_path, pages):
    page = page_of(program, tmp_path, conf(5))
    text = page.text.replace("\u00a0", " ")
    for case in ["2 of 5 nodes offthe others", "3 of 5 nodes offnobody", "split 3 | 2the 3", "split 2 | 2 | 1nobody"]:
        assert case in text, case
    assert "The network splits 3 | 2up to " in page.text  # no halves
    assert "splits from 31 | 1 to 17 | 15" in pages("large").text.replace("\u00a0", " ")
    assert "split 1 | 1node host-1; without the device nobody" in page_of(program, tmp_path, conf(2, names=True, device=True)).text.replace("\u00a0", " ")


def test_the_page_is_the_same_again(program, tmp_path):
    first = page_of(program, tmp_path, pve(4))
    assert page_of(program, tmp_path, pve(4)).text == first.text


def test_where_it_cannot_be(program, tmp_path):
    (tmp_path / "corosync.conf").write_text(conf(2))
    (tmp_path / "file").write_text("")
    for options in (["--report", "out", "--compare", "corosync.conf"], ["--report", "out", "--format", "list"], ["--report", "file"]):
        done = votesim(program, "explore", "corosync.conf", *options, cwd=tmp_path)
        assert (done.returncode, done.stdout) == (2, "") and done.stderr
    assert re.search("works only with --cib", votesim(program, "explore", "corosync.conf", "--seeds", "3", "--report", "out", cwd=tmp_path).stderr)


@pytest.mark.full("a browser")
@pytest.mark.parametrize("name", ["proxmox", "large", "device", "two_node"])
def test_the_page_in_a_browser(program, tmp_path, name):
    folder = npm("reports/html")
    need("chromium", "chromium")
    page_of(program, tmp_path, CLUSTERS[name])
    page = str(tmp_path / "out" / "cluster.html")
    done = subprocess.run(["node", f"{ROOT}/reports/cluster.mjs", page], cwd=folder, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stderr
