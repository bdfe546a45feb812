"""Each node of a Python cluster has its own view of the working directory; `share` and `keep` bring files out."""

import os
import sys

import pytest

from harness import support
from harness.tests.programs.imitated_hosts import container
from harness.votesim import Cluster, InputError

pytestmark = [pytest.mark.needs("namespaces"), pytest.mark.filterwarnings("error")]


@pytest.fixture(autouse=True)
def in_tmp_path(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "shared").mkdir()
    for name in "state", "shared/state":
        (tmp_path / name).write_text("mine\n")


def append_on_each_node(cluster, path):
    cluster.start()
    return [cluster.run(node=node, command=f"echo {node} >> {path}; cat {path}").stdout.split() for node in (1, 2)]


def test_each_node_has_its_own_view_and_keep_saves_it(tmp_path):
    with Cluster(nodes=2, programs={}, keep="kept") as cluster:
        assert append_on_each_node(cluster, "state") == [["mine", "1"], ["mine", "2"]]
    assert (tmp_path / "state").read_text() == "mine\n"
    assert [(tmp_path / f"kept/node{node}{tmp_path}/state").read_text() for node in (1, 2)] == ["mine\n1\n", "mine\n2\n"]
    with pytest.raises(InputError, match="kept/node1 already exists"):
        Cluster(nodes=2, programs={}, keep="kept")


def test_share_writes_through_and_is_part_of_the_command_that_reproduces(tmp_path):
    with Cluster(nodes=2, programs={}, share=tmp_path / "shared") as cluster:
        assert append_on_each_node(cluster, "shared/state") == [["mine", "1"], ["mine", "1", "2"]]
        cluster.crash(1)
    assert (tmp_path / "shared/state").read_text() == "mine\n1\n2\n"
    assert f"--share={tmp_path}/shared" in cluster.save("saved.yaml")


@pytest.mark.parametrize("keys, words", [({"share": ["shared", "missing"], "programs": {}}, "missing: No such file"),
                                         ({"share": "shared"}, "share requires programs"), ({"keep": "kept"}, "keep requires programs")])
def test_a_wrong_directory_is_refused(keys, words):
    with pytest.raises(InputError, match=words):
        Cluster(nodes=1, **keys)


def test_a_crash_discards_unsynced_data_without_a_restart():
    with Cluster(nodes=1, programs={}) as cluster:
        cluster.start()
        cluster.run(node=1, command="echo safe >> state; sync state; echo unsafe >> state")
        cluster.crash(1)
        cluster.start(1)
        assert cluster.run(node=1, command="cat state").stdout.split() == ["mine", "safe"]


@pytest.mark.needs("root")
def test_without_namespaces_a_second_cluster_runs_but_changes_no_file(tmp_path):
    """It cannot wait for the first, which the same process would have to close."""
    script = """if True:
        import warnings
        from harness.votesim import Cluster
        warnings.simplefilter("ignore")
        with Cluster(nodes=1, programs={}) as first, Cluster(nodes=1, programs={}) as second:
            first.start(), second.start()
            first.run(node=1, command="echo first > state")
            print(second.run(node=1, command="echo runs").stdout)
            second.run(node=1, command="echo second > state")"""
    done = support.votesim([*container("docker"), sys.executable, "-B", "-c", script], cwd=tmp_path, env=os.environ | {"PYTHONPATH": support.ROOT})
    assert "runs" in done.stdout and "cannot be changed while this test has another cluster open" in " ".join(done.stderr.split()), done.stderr
    assert (tmp_path / "state").read_text() == "mine\n"
