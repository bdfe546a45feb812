"""Nodes that cannot join: an old config_version, another key or cluster name, a loopback address, a shared address or id."""

import re
import subprocess

import pytest

BOTH = pytest.mark.parametrize("real", [pytest.param([], id="simulated"),
                                        pytest.param(["--real"], id="real", marks=[pytest.mark.full, pytest.mark.needs("corosync")])])
EXITING = "Received config version (8) is different than my config version (7)! Exiting"
ALL = "{members: {1: [1, 2, 3], 3: [1, 2, 3]}}"


def conf(totem="", addresses=("10.0.0.1", "10.0.0.2", "10.0.0.3"), ids=None):
    nodes = "".join(f"node {{\nname: n{i}\nnodeid: {ids[i - 1] if ids else i}\nring0_addr: {address}\n}}\n" for i, address in enumerate(addresses, 1))
    return f"totem {{\nversion: 2\ncluster_name: one\n{totem}\n}}\nnodelist {{\n{nodes}}}\nquorum {{\nprovider: corosync_votequorum\n}}\n"


def votesim(program, tmp_path, arguments, text, steps, overrides=None):
    """The exit status, and the output with single blanks."""
    (tmp_path / "c.conf").write_text(text)
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{corosync_conf: c.conf{', overrides: ' + overrides if overrides else ''}}}\nsteps:\n" +
                                     "".join(f"  - {step}\n" for step in steps))
    done = subprocess.run([program, *arguments, "s.yaml"], cwd=tmp_path, capture_output=True, text=True, check=False, timeout=120)
    return done.returncode, " ".join((done.stdout + done.stderr).split())


def ending(expect):
    return f"{{wait: 10s, expect: {expect}}}"


OLD_FILE = ["start: all", "stop: 3", "reload: {totem: {token: 4s}, on: [1, 2]}", "start: 3", ending("{members: {1: [1, 2]}}")]


@BOTH
def test_a_node_that_missed_a_reload_exits_and_joins_with_the_new_file(program, tmp_path, real):
    status, output = votesim(program, tmp_path, ["run", *real], conf("config_version: 7"), [*OLD_FILE, "reload: {on: [3]}", "start: 3", ending(ALL)])
    assert status == 0 and "node n3 exits" in output and EXITING in output, output


@BOTH
def test_a_merge_after_a_split_does_not_compare_versions(program, tmp_path, real):
    steps = ["start: all", "isolate: 3", "reload: {totem: {token: 4s}, on: [1, 2]}", "heal: all", ending(ALL)]
    status, output = votesim(program, tmp_path, ["run", *real], conf("config_version: 7"), steps)
    assert status == 0 and "Exiting" not in output, output


@BOTH
@pytest.mark.parametrize("version", [0, 9])
def test_a_node_with_a_newer_file_or_without_a_version_joins(program, tmp_path, real, version):
    steps = ["start: [1, 2]", "start: 3", ending(ALL)]
    status, output = votesim(program, tmp_path, ["run", *real], conf("config_version: 7"), steps, f"{{3: {{config_version: {version}}}}}")
    assert status == 0 and "Exiting" not in output, output


@BOTH
def test_a_lone_node_exits_when_one_with_a_newer_file_arrives(program, tmp_path, real):
    steps = ["start: 1", "start: 3", ending("{members: {3: [3]}}")]
    status, output = votesim(program, tmp_path, ["run", *real], conf("config_version: 7"), steps, "{3: {config_version: 8}}")
    assert status == 0 and "node n1 exits" in output and EXITING in output, output


@pytest.mark.parametrize("second, exits", [("{wait_for_all: 0}", False), ("{wait_for_all: 1}", True)])
def test_only_a_reload_that_changes_the_file_raises_its_version(program, tmp_path, second, exits):
    steps = ["start: all", "reload: {quorum: {wait_for_all: 0}}", f"reload: {{quorum: {second}, on: [1, 2]}}", "restart: 3"]
    assert ("Exiting" in votesim(program, tmp_path, ["run"], conf("config_version: 7"), steps)[1]) == exits


def test_without_a_version_every_node_gets_the_new_file(program, tmp_path):
    status, output = votesim(program, tmp_path, ["run"], conf(), [*OLD_FILE[:-1], ending(ALL)])
    assert status == 1 and re.findall(r"FAILED (\S+)", output) == ["[setting]"] and "later starts with the new file" in output


@BOTH
@pytest.mark.parametrize("text, overrides, reason", [
    (conf("secauth: on"), "{3: {authkey: other}}", "it has another authkey"),
    (conf(addresses=("10.0.0.1", "10.0.0.2", "127.0.1.1")), None, "it has a loopback address"),
    (conf(addresses=("10.0.0.1", "10.0.0.2", "10.0.0.1")), None, "it has the address of another node"),
], ids=["key", "loopback", "address"])
def test_a_node_stays_alone(program, tmp_path, real, text, overrides, reason):
    status, output = votesim(program, tmp_path, ["run", *real], text, ["start: all", ending("{members: {1: [1, 2], 3: [3]}, quorate: {3: false}}")], overrides)
    assert status == 0 and f"node n3 cannot join the cluster: {reason}" in output, output


@BOTH
@pytest.mark.parametrize("transport", ["knet", "udpu"])
def test_another_cluster_name_and_an_unused_key_keep_no_node_out(program, tmp_path, real, transport):
    status, output = votesim(program, tmp_path, ["run", *real], conf(f"transport: {transport}"), ["start: all", ending(ALL)],
                             "{3: {cluster_name: two, authkey: x}}")
    assert status == 1 and set(re.findall(r"FAILED (\S+)", output)) == {"[setting]"}, output


def test_with_multicast_another_cluster_name_does(program, tmp_path):
    status, output = votesim(program, tmp_path, ["run"], conf("transport: udp"), ["start: all", ending("{members: {3: [3]}}")], "{3: {cluster_name: two}}")
    assert status == 0 and "another multicast address" in output, output


@pytest.mark.parametrize("command", ["check", "lint"])
@pytest.mark.parametrize("text, overrides, warning", [
    (conf("config_version: 7"), None, "node n3 starts with config_version 7, and exits when it meets a node with 8"),
    (conf("secauth: on"), "{3: {authkey: other}}", "node n3 cannot join the cluster"),
    (conf(), "{3: {cluster_name: two}}", "does not compare cluster names"),
    (conf(addresses=("10.0.0.1", "10.0.0.2", "localhost")), None, "is a loopback address"),
], ids=["version", "key", "name", "loopback"])
def test_check_and_lint_warn_beforehand(program, tmp_path, command, text, overrides, warning):
    assert warning in votesim(program, tmp_path, [command], text, OLD_FILE, overrides)[1]


def test_an_id_that_two_nodes_share_is_refused(program, tmp_path):
    assert "Nodeid 2 appears twice" in votesim(program, tmp_path, ["run"], conf(ids=(1, 2, 2)), ["start: all"])[1]


def test_a_cluster_name_cannot_add_lines_to_the_file(program, tmp_path):
    status, output = votesim(program, tmp_path, ["run"], conf(), ["start: all"], '{3: {cluster_name: "a\\nb: c"}}')
    assert status == 2 and "letters, digits" in output
