"""`explore` with files of corosync 2, which corosync 3 would refuse."""

import re
import subprocess

import pytest

from harness.support import votesim
from harness.tests.pacemaker import test_outage
from harness.tests.pacemaker.fencing_inputs import cib

needs_pacemaker = pytest.mark.full("Pacemaker")
workspace = test_outage.workspace
LARGE = (168633611, 168633610)


def old_conf(ids: tuple[int, ...], quorum: str = "expected_votes: 2\ntwo_node: 1", totem: str = "", named: bool = True) -> str:
    nodes = "".join(f"node {{\nring0_addr: 10.13.37.{last}\nnodeid: {nodeid}\n" + f"name: {name}\n" * named + "}\n"
                    for last, name, nodeid in zip((11, 10), ("north", "south"), ids))
    return (f"totem {{\nversion: 2\n{totem}\ninterface {{\nringnumber: 0\nbindnetaddr: 10.13.37.0\nmcastaddr: 239.255.1.1\n}}\n}}\n"
            f"quorum {{\nprovider: corosync_votequorum\n{quorum}\n}}\n" + f"nodelist {{\n{nodes}}}\n" * bool(ids))


def split(workspace, conf: str, ids: tuple[int, ...], name: str = "split") -> str:
    """What tool_outage prints for one fault sequence."""
    (workspace / "corosync.conf").write_text(conf)
    (workspace / "cib.xml").write_text(cib({"stonith-enabled": "false"}, ids=ids))
    done = subprocess.run(["./tool_outage", "corosync.conf", "cib.xml", name, "1", "1"], cwd=workspace, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def with_small_ids(workspace):
    text = split(workspace, old_conf((2, 1)), (2, 1))
    assert "twice vip" in text
    return text


@needs_pacemaker
@pytest.mark.parametrize("conf", [old_conf(LARGE), old_conf(LARGE, named=False), old_conf(())], ids=["large-ids", "unnamed", "no-nodelist"])
def test_the_result_is_that_of_small_ids(workspace, with_small_ids, conf):
    assert split(workspace, conf, LARGE) == with_small_ids


@needs_pacemaker
def test_encryption_without_knet_is_no_obstacle(workspace):
    assert "twice vip" in split(workspace, old_conf((1, 2), totem="transport: udpu\ncrypto_cipher: aes256\ncrypto_hash: sha1"), (1, 2))


@needs_pacemaker
@pytest.mark.parametrize("winner, takes_over", [(LARGE[0], True), (LARGE[1], False)])
def test_the_tie_breaker_keeps_its_node(workspace, winner, takes_over):
    conf = old_conf(LARGE, f"auto_tie_breaker: 1\nauto_tie_breaker_node: {winner}")
    assert ("advice With auto_tie_breaker" not in split(workspace, conf, LARGE, "crash-south")) == takes_over


def test_a_missing_provider_is_named(program, tmp_path):
    (tmp_path / "corosync.conf").write_text(old_conf((), "").replace("provider: corosync_votequorum", ""))
    done = votesim(program, "explore", "corosync.conf", cwd=tmp_path)
    assert done.returncode == 2 and "quorum.provider is missing" in done.stderr


def file_for_corosync3(changes: set[str], ids: str, rings: int) -> str:
    """A file of corosync 2 with encryption on udpu, after the changes that `changes` names."""
    def node(number: int) -> str:
        nodeid = number if "nodeid" in changes or ids == "small" else LARGE[number - 1] * (ids == "large")
        return ("node {\n" + "".join(f"ring{ring}_addr: 10.0.{ring}.{number}\n" for ring in range(rings)) + f"nodeid: {nodeid}\n" * bool(nodeid)
                + f"name: n{number}\n" * ("name" in changes) + "}\n")

    interfaces = "".join(f"interface {{\nringnumber: {ring}\nbindnetaddr: 10.0.{ring}.0\n}}\n" for ring in range(rings))
    members = f"nodelist {{\n{node(1)}{node(2)}}}\n" * (ids != "no nodelist" or "nodelist" in changes)
    return (f"totem {{\nversion: 2\ncluster_name: old\ntransport: {'knet' if 'knet' in changes else 'udpu'}\nsecauth: on\n{interfaces}}}\n{members}"
            "quorum {\nprovider: corosync_votequorum\nexpected_votes: 2\n}\n")


@pytest.mark.parametrize("rings", [1, 2])
@pytest.mark.parametrize("ids", ["small", "none", "large", "no nodelist"])
def test_a_file_with_all_its_listed_changes_starts(program, tmp_path, ids, rings):
    def listed_changes(changes):
        (tmp_path / "corosync.conf").write_text(file_for_corosync3(changes, ids, rings))
        done = votesim(program, "explore", "corosync.conf", cwd=tmp_path)
        assert done.returncode < 2, done.stderr
        advice = " ".join(done.stdout.partition("would refuse the file:")[2].partition("The cluster")[0].split())
        return {word for word in ("knet", "nodeid", "name", "nodelist") if re.search(rf"\([^()]*\b{word}\b[^()]*\)", advice)}

    changes = listed_changes(set())
    assert "knet" in changes and ("nodeid" in changes) == (ids != "small") and not listed_changes(changes)
