"""votesim new as people call it: options, files that are there, and the questions at a terminal."""

import os
import pty
import subprocess

import pytest

from harness.support import votesim


def test_what_is_written_holds_and_has_no_warnings(program, tmp_path):
    made = votesim(program, "new", "--nodes", "5", "--fault", "crash", "--fault", "partition", "-o", "s.yaml", cwd=tmp_path)
    assert (made.returncode, made.stdout, made.stderr) == (0, "", "wrote s.yaml; next: votesim run s.yaml\n")
    run = votesim(program, "run", "s.yaml", cwd=tmp_path)
    assert run.returncode == 0 and "majority-crash-partition" in run.stdout
    lint = votesim(program, "lint", "s.yaml", cwd=tmp_path)
    assert (lint.returncode, lint.stdout) == (0, "")


def test_options_are_what_is_written(program):
    text = votesim(program, "new", "--feature", "last_man_standing", "--fault", "stop", "--client", "--flags", "CHANGES_ONLY",
                   "--name", "mine").stdout
    assert "scenario: mine\n" in text and "last_man_standing: 1" in text and "- stop: 3" in text and "flags: [CHANGES_ONLY]" in text
    assert "watcher" not in votesim(program, "new", "--no-client").stdout


NODELIST = "nodelist {\n" + "".join(f"node {{\nnodeid: {n}\nring0_addr: 192.0.2.{n}\n}}\n" for n in (1, 2)) + "}\n"
CONF = "totem {\nversion: 2\n%s}\n%squorum {\nprovider: corosync_votequorum\n%s\n}\n"


@pytest.mark.parametrize("arguments, tag", [("corosync.conf", "H3"), ("--feature two_node --fault partition", "H3"),
                                            ("--feature auto_tie_breaker --nodes 5", "setting")])
def test_what_is_written_passes_strict(program, tmp_path, arguments, tag):
    (tmp_path / "corosync.conf").write_text(CONF % ("", NODELIST, "two_node: 1"))
    assert votesim(program, "new", *arguments.split(), "-o", "s.yaml", cwd=tmp_path).returncode == 0
    assert (tmp_path / "s.yaml").read_text().count(f"tags: [{tag}]") == 1
    assert votesim(program, "run", "--strict", "s.yaml", cwd=tmp_path).returncode == 0


@pytest.mark.parametrize("conf, reason", [(CONF % ("transport: udpu\nsecauth: on\n", NODELIST, ""), "only valid for the Knet transport"),
                                          (CONF % ("interface {\nbindnetaddr: 192.0.2.0\n}\n", "", "expected_votes: 3"), "No valid name found")])
def test_a_file_of_corosync_2_is_refused_as_by_check(program, tmp_path, conf, reason):
    (tmp_path / "corosync.conf").write_text(conf)
    for command in "new", "check":
        done = votesim(program, command, "corosync.conf", cwd=tmp_path)
        assert (done.returncode, done.stdout) == (2, "") and done.stderr.startswith("corosync.conf:") and reason in done.stderr


def test_the_same_again(program):
    assert votesim(program, "new", "--nodes", "4").stdout == votesim(program, "new", "--nodes", "4").stdout != ""


def test_a_file_is_left_alone_without_force(program, tmp_path):
    (tmp_path / "s.yaml").write_text("precious")
    made = votesim(program, "new", "--nodes", "2", "-o", "s.yaml", cwd=tmp_path)
    assert (made.returncode, (tmp_path / "s.yaml").read_text()) == (2, "precious")
    assert "s.yaml already exists: use --force to overwrite it" in made.stderr
    assert votesim(program, "new", "--nodes", "2", "-o", "s.yaml", "--force", cwd=tmp_path).returncode == 0
    assert votesim(program, "run", "s.yaml", cwd=tmp_path).returncode == 0


@pytest.mark.parametrize("arguments, told", [
    ([], "new requires --nodes, --feature or --fault, or a terminal for its questions"),
    (["--nodes", "0"], "--nodes expects a number, 1 to 32, not '0'"),
    (["--nodes", "3", "--feature", "two_node"], "two_node is for 2 nodes, not 3"),
    (["--nodes", "1", "--fault", "partition"], "a single node cannot be partitioned"),
    (["--feature", "magic"], "--feature expects one of none, two_node"),
    (["--fault", "flood"], "--fault expects one of crash, stop"),
    (["--fault", "stop"] * 9, "at most 8 faults"),
    (["--flags", "SOMETIMES"], "--flags expects a comma-separated list of CURRENT, CHANGES or CHANGES_ONLY, not 'SOMETIMES'"),
    (["--flags", ","], "--flags expects a comma-separated list of"),
    (["--no-client", "--flags", "CHANGES"], "--flags requires a client"),
    (["--name", ""], "--name expects a name"),
    (["--name"], "option '--name' requires a value"),
    (["--what"], "unknown option '--what'"),
    (["--nodes", "3", "s.yaml"], "new takes a corosync.conf, not the scenario 's.yaml'"),
    (["--nodes", "3", "-o", "/dev/null/s.yaml"], "cannot write /dev/null/s.yaml"),
])
def test_bad_usage_writes_nothing(program, tmp_path, arguments, told):
    made = votesim(program, "new", *arguments, cwd=tmp_path)
    assert (made.returncode, made.stdout) == (2, "")
    assert told in made.stderr and list(tmp_path.iterdir()) == []


def conf(names, quorum=""):
    nodes = "".join(f"  node {{\n    ring0_addr: 10.0.0.{i}\n    nodeid: {i}\n    name: {name}\n  }}\n" for i, name in enumerate(names, 1))
    return f"totem {{\n  version: 2\n  cluster_name: prod\n}}\nnodelist {{\n{nodes}}}\nquorum {{\n  provider: corosync_votequorum\n{quorum}}}\n"


DEVICE = "  device {\n    model: net\n    votes: 1\n    net {\n      host: 10.0.0.9\n      algorithm: ffsplit\n    }\n  }\n"


@pytest.mark.parametrize("names, quorum, stories", [
    (["alone"], "", 2),
    (["db1", "db2"], "  two_node: 1\n", 3),
    (["db1", "db2"], DEVICE, 4),
    (["db1", "db2", "db3", "db4"], "  wait_for_all: 1\n  last_man_standing: 1\n", 3),
    (["db1", "db2", "db3", "db4"], "  auto_tie_breaker: 1\n", 3),
    ([f"web{i}" for i in range(1, 13)], "", 3),
])
def test_first_scenarios_of_ones_own_cluster(program, tmp_path, names, quorum, stories):
    (tmp_path / "corosync.conf").write_text(conf(names, quorum))
    (tmp_path / "tests").mkdir()
    made = votesim(program, "new", "corosync.conf", "-o", "tests/first.yaml", cwd=tmp_path)
    assert (made.returncode, made.stderr) == (0, "wrote tests/first.yaml; next: votesim run tests/first.yaml\n")
    text = (tmp_path / "tests/first.yaml").read_text()
    assert text.count("scenario: ") == stories and f"crash: {names[0]}\n" in text and "../corosync.conf" in text
    assert ("crash: qnetd" in text) == (quorum == DEVICE)
    run = votesim(program, "run", "tests/first.yaml", cwd=tmp_path)
    assert run.returncode == 0 and f"{stories} runs of 1 file: all passed" in run.stdout
    lint = votesim(program, "lint", "tests/first.yaml", cwd=tmp_path)
    assert (lint.returncode, lint.stdout) == (0, "")


def test_first_scenarios_fail_when_the_file_gets_worse(program, tmp_path):
    (tmp_path / "corosync.conf").write_text(conf(["db1", "db2", "db3"]))
    assert votesim(program, "new", "corosync.conf", "-o", "first.yaml", cwd=tmp_path).returncode == 0
    (tmp_path / "corosync.conf").write_text(conf(["db1", "db2", "db3"], "  expected_votes: 5\n"))
    assert votesim(program, "run", "first.yaml", cwd=tmp_path).returncode == 1


@pytest.mark.parametrize("arguments, told", [
    (["none.conf"], "none.conf"),
    (["corosync.conf", "other.conf"], "new takes only one corosync.conf: unexpected 'other.conf'"),
    (["corosync.conf", "--nodes", "3"], "with a corosync.conf, new accepts only -o and --force"),
    (["bad.conf"], "bad.conf"),
])
def test_bad_usage_with_a_corosync_conf(program, tmp_path, arguments, told):
    (tmp_path / "corosync.conf").write_text(conf(["db1", "db2"]))
    (tmp_path / "bad.conf").write_text("totem {\n")
    made = votesim(program, "new", *arguments, "-o", "first.yaml", cwd=tmp_path)
    assert (made.returncode, made.stdout) == (2, "") and told in made.stderr
    assert not (tmp_path / "first.yaml").exists()


def test_at_a_terminal_it_asks(program, tmp_path):
    master, slave = pty.openpty()
    process = subprocess.Popen([program, "new"], stdin=slave, stdout=subprocess.PIPE, stderr=subprocess.PIPE, cwd=tmp_path)
    os.close(slave)
    os.write(master, b"two_node\n\ncrash\n\n\nmine.yaml\n")
    out, err = process.communicate(timeout=60)
    os.close(master)
    assert (process.returncode, out) == (0, b"")
    assert b"How many nodes? [2]" in err and b"Scenario name? [two-node-crash]" in err
    assert votesim(program, "run", "mine.yaml", cwd=tmp_path).returncode == 0
