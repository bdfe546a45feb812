"""No result replaces that of another scenario, in any command that writes results into a directory or a file that is used again."""

import os
import shutil

import pytest

from harness.support import votesim
from harness.tests.combinations.inputs import CIB, FAILING, conf

TWO_NODES = conf(2, "two_node: 1\n")
WITH_PROGRAM = """\
scenario: %s
cluster: {nodes: 2}
programs:
  app: {node: all, boot: true, run: "corosync-quorumtool -m; kill -SEGV $$"}
steps: [start: all, wait: 3s, wait: 3s]
"""
FILES = {
    "a.conf": TWO_NODES,
    "b.conf": TWO_NODES.replace("name: n", "name: host"),
    "slower.conf": TWO_NODES.replace("version: 2\n", "version: 2\ntoken: 5000\n"),
    "a.yaml": FAILING,
    "b.yaml": FAILING.replace("stop: 2", "stop: 1").replace("1: true", "2: true"),
    "first.yaml": WITH_PROGRAM % "first",
    "second.yaml": WITH_PROGRAM % "second",
    "cib.xml": CIB,
}


@pytest.fixture
def call(program, tmp_path):
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    return lambda line: votesim(program, *line.split(), cwd=tmp_path, timeout=600)


def contents(directory):
    return {path.name: path.read_bytes() for path in directory.iterdir() if path.is_file()}


def has_attributes(directory):
    try:
        os.setxattr(directory, "user.test", b"1")
    except OSError:
        return False
    return True


@pytest.mark.parametrize("command, first, second", [
    *((command, "a.conf", second) for command in ("explore --depth 1", "explore --depth 1 --format list") for second in ("b.conf", "slower.conf")),
    ("swarm --runs 30", "a.conf", "b.conf"),
    pytest.param("swarm --programs --runs 4", "first.yaml", "second.yaml", marks=pytest.mark.needs("namespaces", "corosync")),
])
@pytest.mark.parametrize("has_one_path", [False, True], ids=["two files", "one edited file"])
def test_a_finding_of_another_scenario_gets_another_name(call, tmp_path, command, first, second, has_one_path):
    call(f"{command} -o found {first}")
    before = contents(tmp_path / "found")
    call(f"{command} -o found {first}")
    assert contents(tmp_path / "found") == before != {}
    if has_one_path:
        shutil.copy(tmp_path / second, tmp_path / first)
    done = call(f"{command} -o found {first if has_one_path else second}")
    after = contents(tmp_path / "found")
    if has_one_path and second == "slower.conf" and has_attributes(tmp_path):  # the same finding of the same file
        assert after.keys() == before.keys() and after != before
        return
    assert before.items() < after.items() and all(f"found/{name}" in done.stdout for name in after.keys() - before.keys())
    assert "it is kept, and the new file gets another name" in done.stderr
    call(f"{command} -o found {first if has_one_path else second}")
    assert contents(tmp_path / "found") == after


def test_shrink_replaces_another_finding_only_if_forced(call, tmp_path):
    assert call("shrink -o small.yaml a.yaml").returncode == call("shrink -o small.yaml a.yaml").returncode == 0
    before = (tmp_path / "small.yaml").read_text()
    done = call("shrink -o small.yaml b.yaml")
    assert done.returncode == 2 and "add --force" in done.stderr and (tmp_path / "small.yaml").read_text() == before
    assert call("shrink --force -o small.yaml b.yaml").returncode == 0 and (tmp_path / "small.yaml").read_text() == done.stdout != before


@pytest.mark.parametrize("command, first, second", [
    ("swarm --runs 30 --findings out/result.dat", "a.conf", "b.conf"),
    pytest.param("run --programs --record out/result.dat", "first.yaml", "second.yaml", marks=pytest.mark.needs("namespaces", "corosync")),
    pytest.param("exec --node 1 --record out/result.dat", "a.yaml -- true", "b.yaml -- true", marks=pytest.mark.needs("namespaces")),
])
def test_a_named_file_gets_the_new_result_and_the_other_is_kept(call, tmp_path, command, first, second):
    call(f"{command} {first}")
    assert "it is kept" not in call(f"{command} {first}").stderr
    [before] = contents(tmp_path / "out").values()
    done = call(f"{command} {second}")
    after = contents(tmp_path / "out")
    assert after.pop("result.dat") != before
    assert (after, "it is kept as out/result-2.dat" in done.stderr) == (({"result-2.dat": before}, True) if has_attributes(tmp_path) else ({}, False))


def test_a_campaign_of_another_file_changes_nothing(call, tmp_path):
    call("campaign --runs 30 a.conf")
    before = contents(tmp_path / "campaign"), contents(tmp_path / "campaign/findings")
    assert call("campaign --runs 30 b.conf").returncode == 2
    assert (contents(tmp_path / "campaign"), contents(tmp_path / "campaign/findings")) == before and before[1]


@pytest.mark.full("several searches with Pacemaker")
def test_save_refreshes_the_cib_of_a_checkout_and_keeps_all_else(call, tmp_path):
    save = "explore --depth 1 --seeds 1 --save tests --cib"
    assert call(f"{save} cib.xml a.conf").returncode == 0
    before = contents(tmp_path / "tests")
    done = call(f"{save} cib.xml slower.conf")
    assert done.returncode == 2 and "tests/corosync.conf" in done.stderr and contents(tmp_path / "tests") == before
    for name, content in before.items():  # as in a checkout, without extended attributes
        (tmp_path / "tests" / name).unlink()
        (tmp_path / "tests" / name).write_bytes(content)
    slower = CIB.replace('interval="10s"', 'interval="200s"')
    (tmp_path / "new.xml").write_text(slower.replace("<nvpair", '<nvpair id="p" name="pw" value="hunter2"/><nvpair', 1))
    assert call(f"{save} new.xml a.conf").returncode == 0
    after = contents(tmp_path / "tests")
    assert b'interval="200s"' in after["cib.xml"] and b"hunter2" not in after["cib.xml"] and after["survived.yaml"] == before["survived.yaml"]
    (tmp_path / "tests/cib.xml").write_bytes(edited := after["cib.xml"].replace(b"200s", b"20s"))
    done = call(f"{save} new.xml a.conf")
    assert done.returncode == 2 and "tests/cib.xml was modified" in done.stderr and (tmp_path / "tests/cib.xml").read_bytes() == edited
