"""swarm --findings and --load: each run of each file counts once, and a search is not lost at its end."""

import json

import pytest

from harness.support import votesim
from harness.tests.reports.test_page import conf


@pytest.fixture(scope="module")
def swarm(program, tmp_path_factory):
    directory = tmp_path_factory.mktemp("shards")
    (directory / "tie.conf").write_text(conf(4, auto_tie_breaker=1))

    def run(*arguments):
        return votesim(program, "swarm", "tie.conf", *arguments, cwd=directory)

    for name, first, runs in [("a", 0, 30), ("b", 30, 30), ("c", 70, 1), ("across", 20, 20)]:
        assert run(f"--first={first}", f"--runs={runs}", f"--findings={name}").returncode == 0
    assert run("--seed=1", "--runs=30", "--findings=other").returncode == 0
    (directory / "twice").write_text(2 * (directory / "a").read_text())
    return run


@pytest.mark.parametrize("files", ["a b", "b a", "a b a", "twice b", "a b across"])
def test_the_files_give_the_report_of_one_search(swarm, files):
    whole, loaded = swarm("--runs=60"), swarm(*(f"--load={name}" for name in files.split()))
    assert (loaded.returncode, loaded.stdout, loaded.stderr) == (1, whole.stdout, "")


def test_merging_takes_several_files_too(swarm):
    assert swarm("--load=a", "--load=b", "--findings=merged").returncode == 0
    assert swarm("--load=merged").stdout == swarm("--runs=60").stdout


def test_gaps_are_named(swarm):
    assert "runs 30 to 69 are missing" in swarm("--load=a", "--load=c").stderr
    assert "runs 0 to 29 are missing" in swarm("--load=b", "--load=c").stderr


def test_a_partial_overlap_is_named(swarm):
    done = swarm("--load=a", "--load=across", "--format=json")
    assert json.loads(done.stdout)["runs"] == 40 and "overlap in 10 of their runs" in done.stderr


def test_the_same_runs_of_another_search_are_refused(swarm):
    done = swarm("--load=a", "--load=other")
    assert done.returncode == 2 and "other:" in done.stderr and "different search" in done.stderr


@pytest.mark.parametrize("path", ["tie.conf/found", ".", "/proc/found"])
def test_an_unwritable_file_is_refused_before_the_search(swarm, path):
    done = swarm("--runs=1000000000000", f"--findings={path}")
    assert done.returncode == 2 and f"cannot write {path}" in done.stderr
