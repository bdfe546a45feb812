"""Files of simulated searches: findings are read back only into the same search, and output never replaces the user's files."""

import json
import os
import signal

import pytest

from harness.support import votesim
from harness.tests.cli.test_interrupted import interrupted
from harness.tests.reports.test_page import conf

SPLIT_BRAIN = conf(2, two_node=1)
SWARM = ("swarm", "--runs", "30")


@pytest.mark.parametrize("other", [["--seed", "1", "c.conf"], ["--events", "3", "c.conf"], ["other.conf"], []], ids=" ".join)
@pytest.mark.parametrize("option", ["--load", "--learn"])
def test_findings_of_another_search_are_refused(program, tmp_path, option, other):
    (tmp_path / "c.conf").write_text(conf(3))
    (tmp_path / "other.conf").write_text(conf(3, wait_for_all=1))
    assert votesim(program, *SWARM, "--findings", "found", "c.conf", cwd=tmp_path).returncode == 0
    done = votesim(program, "swarm", f"{option}=found", *other, cwd=tmp_path)
    assert (done.returncode, done.stdout) == (2, "") and "found has the findings of a different search" in done.stderr


def test_findings_do_not_depend_on_the_path_of_the_input(program, tmp_path):
    (tmp_path / "elsewhere").mkdir()
    for path in ("c.conf", "elsewhere/copy.conf"):
        (tmp_path / path).write_text(conf(3))
    votesim(program, *SWARM, "--findings", "found", "c.conf", cwd=tmp_path)
    assert votesim(program, "swarm", "--load", "found", "elsewhere/copy.conf", cwd=tmp_path).stdout.startswith("30 runs, ")


def test_findings_of_two_searches_are_not_joined(program, tmp_path):
    for seed in "12":
        votesim(program, *SWARM, "--seed", seed, "--findings", seed, cwd=tmp_path)
    (tmp_path / "both").write_text((tmp_path / "1").read_text() + (tmp_path / "2").read_text())
    done = votesim(program, "swarm", "--load", "both", "--findings", "joined", cwd=tmp_path)
    assert done.returncode == 2 and "to a different search than the earlier ones" in done.stderr and not (tmp_path / "joined").exists()


def test_an_interrupted_search_is_marked_as_incomplete(program, tmp_path):
    (tmp_path / "c.conf").write_text(conf(3))
    search = ("swarm", "--no-administrator", "c.conf")
    run = interrupted(program, tmp_path, signal.SIGTERM, "found", *search, "--runs", "1000000000", "--output", "found")
    assert run.stdout.splitlines()[1].startswith("INCOMPLETE: ")


def test_findings_are_incomplete_until_the_missing_runs_are_added(program, tmp_path):
    (tmp_path / "c.conf").write_text(conf(1))
    search = ("swarm", "--no-administrator", "c.conf")
    votesim(program, *search, "--runs", "10", "--findings", "first", cwd=tmp_path)
    votesim(program, *search, "--first", "10", "--runs", "5", "--findings", "rest", cwd=tmp_path)
    cut_short = (tmp_path / "first").read_text().replace("wanted 0 10\n", "wanted 0 15\n")  # as an interrupt leaves it
    (tmp_path / "first").write_text(cut_short)
    (tmp_path / "all").write_text(cut_short + (tmp_path / "rest").read_text())
    part, whole = (votesim(program, *search, "--load", name, "--format", "json", cwd=tmp_path) for name in ("first", "all"))
    assert (part.returncode, part.stderr) == (2, "votesim: the search is incomplete; to continue, use --first 10\n")
    assert (json.loads(part.stdout)["complete"], json.loads(part.stdout)["runs_not_executed"]) == (False, 5)
    assert (whole.returncode, json.loads(whole.stdout)["complete"]) == (0, True)


def test_findings_do_not_replace_the_input(program, tmp_path):
    (tmp_path / "c.conf").write_text(conf(3))
    assert votesim(program, *SWARM, "--findings", "./c.conf", "c.conf", cwd=tmp_path).returncode == 2
    assert (tmp_path / "c.conf").read_text() == conf(3)


@pytest.mark.parametrize("command", [SWARM, ("explore", "--format", "list"), ("explore", "--cib", "cib.xml")], ids=" ".join)
def test_a_cluster_without_votequorum_is_not_searched_as_if_it_had_it(program, tmp_path, command):
    (tmp_path / "c.conf").write_text(conf(3).replace("    provider: corosync_votequorum\n", ""))
    done = votesim(program, *command, "c.conf", cwd=tmp_path)
    assert (done.returncode, done.stdout) == (2, "") and "quorum.provider is missing" in done.stderr


def test_explore_refuses_programs_that_it_would_not_start(program, tmp_path):
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 1}\nsteps:\n  - start: all\n  - run: {node: 1, command: 'true'}\n")
    done = votesim(program, "explore", "s.yaml", cwd=tmp_path)
    assert (done.returncode, done.stdout) == (2, "") and "s.yaml: explore starts no programs" in done.stderr


@pytest.mark.parametrize("command", [SWARM, ("explore", "--depth", "1"), ("explore", "--depth", "1", "--format", "list")], ids=" ".join)
def test_output_keeps_edited_files_and_does_not_follow_links(program, tmp_path, command):
    (tmp_path / "c.conf").write_text(SPLIT_BRAIN)
    search = (*command, "--output", "found", "c.conf")
    votesim(program, *search, cwd=tmp_path)
    names = sorted(os.listdir(tmp_path / "found"))
    assert votesim(program, *search, cwd=tmp_path).stderr == "" and sorted(os.listdir(tmp_path / "found")) == names
    first = tmp_path / "found" / names[0]
    written = first.read_text()
    first.write_text(written + "# my notes\n")
    done = votesim(program, *search, cwd=tmp_path)
    assert first.read_text() == written + "# my notes\n" and f"found/{first.name} was changed" in done.stderr
    assert f"found/{first.stem}-2.yaml" in done.stdout and first.with_stem(f"{first.stem}-2").read_text() == written
    first.unlink()
    first.symlink_to(tmp_path / "outside")
    votesim(program, *search, cwd=tmp_path)
    assert not (tmp_path / "outside").exists()


def test_output_replaces_its_own_files(program, tmp_path):
    """Where the file system has no extended attributes, it keeps them."""
    texts = []
    for token in ("1000", "2000"):
        (tmp_path / "c.conf").write_text(SPLIT_BRAIN.replace("    version: 2\n", f"    version: 2\n    token: {token}\n"))
        votesim(program, "explore", "--depth", "1", "--format", "list", "--output", "found", "c.conf", cwd=tmp_path)
        texts.append({path.read_text() for path in (tmp_path / "found").iterdir()})
    try:
        os.setxattr(tmp_path / "c.conf", "user.test", b"1")
    except OSError:
        assert texts[0] < texts[1]
    else:
        assert len(texts[0]) == len(texts[1]) > 0 and not texts[0] & texts[1]
