"""`extends` and `vars` in a session, which libvotesim resolves for C and Python alike."""

import pytest

from harness.support import votesim as run_votesim
from harness.votesim import CheckFailed, Cluster, InputError

BASE = "vars: {lost: 3}\ncluster: {nodes: 3, groups: {most: [1, 2]}}\nalways: {quorate: {1: true}}\nsteps: [start: all]\n"


@pytest.fixture
def base(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "p").mkdir()
    (tmp_path / "p/votesim.yaml").write_text(BASE)
    return tmp_path / "p/votesim.yaml"


def test_a_saved_session_is_complete_without_its_base(program, base, tmp_path):
    with Cluster(extends="p/votesim.yaml", vars={"lost": 2}) as cluster:
        cluster.step("crash: ${lost}")
        cluster.expect(members={1: [1, 3]})
        cluster.start(2)
        cluster.partition("most", [3])
        cluster.save("saved.yaml")
    base.unlink()
    assert run_votesim(program, "run", "saved.yaml", cwd=tmp_path).returncode == 0


def test_an_inherited_condition_applies_until_it_is_removed(base):
    with pytest.raises(CheckFailed), Cluster(extends=base) as cluster:
        cluster.isolate(1)
    with Cluster(extends=base, always=None) as cluster:
        cluster.isolate(1)


def test_an_error_names_the_base(base):
    base.write_text(BASE + "seed: ${lots}\n")
    with pytest.raises(InputError, match="p/votesim.yaml:5:7: unknown variable 'lots'"):
        Cluster(extends="p/votesim.yaml")


@pytest.mark.needs("virtual nodes")
def test_the_programs_of_a_base_run_in_its_directory(base):
    (base.parent / "greeting").write_text("hello\n")
    base.write_text(BASE + "programs: {app: {node: all, run: 'cat greeting; sleep 999'}}\n"
                           "needs_quorum: {program: app, from: leading, within: 5s}\n")
    with Cluster(extends="p/votesim.yaml") as cluster:
        cluster.step({"run": "app@1", "expect": {"output": {"app@1": ["hello"]}}})
