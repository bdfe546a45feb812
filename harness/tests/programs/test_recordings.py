"""Stored recordings of runs with real programs: every later votesim replays them, without starting a program."""

import os

import pytest

from harness.tests.data.recordings.releases import TIMINGS, with_timing
from harness.support import ROOT, votesim

STORED = os.path.join(ROOT, "harness", "tests", "data", "recordings")


@pytest.mark.parametrize("name", sorted(name for name in os.listdir(STORED) if name.endswith(".recording")))
def test_a_stored_recording_opens_and_passes(program, name):
    path = os.path.join(STORED, name)
    run = votesim(program, "run", path, *["--known", "H3"] * (name == "runs-twice.recording"))  # it splits two nodes
    assert (run.returncode, "1 run of 1 file: all passed" in run.stdout) == (0, True), run.stdout + run.stderr
    shown = votesim(program, "replay", path, "-c", "end; log 5")
    assert shown.returncode == (name == "runs-twice.recording") and "the run ends" in shown.stdout


def test_an_older_recording_has_no_libquorum_clients(program):
    """It does not say whose connections they were, so it replays as it did: with the callbacks of libvotequorum alone."""
    assert "; 24 callbacks checked" in votesim(program, "run", os.path.join(STORED, "service-follows-quorum.recording")).stdout


def test_a_resource_that_runs_twice_is_reported(program, tmp_path):
    """The made-up recording, but with an expectation that forbids the database on two nodes."""
    with open(os.path.join(STORED, "runs-twice.recording"), encoding="utf-8") as file:
        text = file.read()
    expected = "expect: {resources: {database: [1, 2]}}"
    wrong = text.replace(expected, "expect: {never_twice: [database]}".ljust(len(expected)))
    (tmp_path / "wrong.recording").write_text(wrong)
    run = votesim(program, "run", str(tmp_path / "wrong.recording"))
    assert run.returncode == 1
    assert "database runs on one node at most" in run.stderr
    assert "on nodes 1 and 2 at once" in run.stderr


STARTS, RUNS, STOPPED, PROMOTES, PROMOTED = range(5)  # enum resource_deed
BUSY, RESOURCE, LOST = 7, 10, 12  # enum incoming_kind


def recorded(scenario: str, inputs: list[tuple]) -> bytes:
    """A recording in votesim's format. Each input is (steps begun, seconds, kind, node, instances_max, number, data)."""
    lines = b"".join(b"input %d %d %d %d %d %d 0 0 %d %d\n%s\n" % (i, steps, seconds * 1e9, kind, node, copies, number, len(data), data.encode())
                     for i, (steps, seconds, kind, node, copies, number, data) in enumerate(inputs))
    return b"votesim recording 1\nrules by hand\nno seed\nscenario %d\n%s\n%send %d\n" % (len(scenario), scenario.encode(), lines, len(inputs))


@pytest.mark.parametrize("expected, words", [
    ("{max: 9s}", ""),
    ("{database: {max: 9s}}", ""),
    ("{web: {max: 1s}}", "away checked nothing: Pacemaker never started web"),
    ("{max: 7s}", "database was away for 8.000 s"),
    ("{database: {max: 2s}}", "database was away for 8.000 s"),
])
def test_the_downtime_of_a_resource(program, tmp_path, expected, words):
    scenario = f"scenario: s\ncluster: {{nodes: 1}}\npacemaker: {{cib: x}}\nsteps:\n  - start: 1\n  - wait: 30s\n    expect: {{away: {expected}}}\n"
    inputs = [(1, 0.1, BUSY, 0, 0, 0, ""), (2, 1, RESOURCE, 0, 1, RUNS, "database"), (2, 5, RESOURCE, 0, 1, STOPPED, "database"),
              (2, 7, RESOURCE, 0, 1, STARTS, "database"), (2, 13, RESOURCE, 0, 1, RUNS, "database")]
    (tmp_path / "s.recording").write_bytes(recorded(scenario, inputs))
    run = votesim(program, "run", str(tmp_path / "s.recording"))
    assert (run.returncode, words in run.stderr) == (1 if words else 0, True), run.stderr


DATABASE = """scenario: s
tags: [H3]
cluster: {nodes: 2, quorum: {two_node: 1}}
pacemaker: {cib: x}
steps:
  - start: all
  - wait: 10s
    expect: {EXPECTED}
  - partition: [[1], [2]]
    settle: false
  - wait: 20s
    expect: {EXPECTED}
  - wait: 20s
    expect: {EXPECTED}
"""


@pytest.mark.parametrize("expected, promoted_at, words", [
    ("never_stale: [database]", 15, "on node 2 with older data than node 1 has, from 15.000 s on"),
    ("never_stale: [database]", None, ""),
    ("never_twice: [database]", 15, "on nodes 1 and 2 at once, from 15.000 s on"),
    ("never_twice: [database]", None, ""),
    ("never_twice: {database: 1}", 15, "on nodes 1 and 2 at once, from 15.000 s on"),
    ("never_twice: {database: 1}", None, ""),
    ("never_twice: {database: 2}", 15, ""),
    ("away: {web: {max: 9s}}", None, "web was away for 20.000 s when the step ended, and is not back"),
])
def test_a_continuing_violation_is_reported_once(program, tmp_path, expected, promoted_at, words):
    """Two steps have the same expectation. Node 1 keeps writing while it is cut off; node 2 may be promoted."""
    inputs = [(1, 0.1, BUSY, 0, 0, 0, ""), (1, 0.2, BUSY, 1, 0, 0, "")]
    inputs += [(2, second, RESOURCE, node, copies, event, "database") for second, node, copies, event in
               [(2, 0, 2, STARTS), (2, 0, 2, RUNS), (3, 1, 2, STARTS), (3, 1, 2, RUNS), (4, 0, 1, PROMOTES), (5, 0, 1, PROMOTED)]]
    inputs += [(2, 6, RESOURCE, 0, 1, RUNS, "web"), (2, 8, RESOURCE, 0, 1, STOPPED, "web")]
    if promoted_at:
        inputs += [(4, promoted_at, RESOURCE, 1, 1, PROMOTES, "database"), (4, promoted_at, RESOURCE, 1, 1, PROMOTED, "database")]
    (tmp_path / "s.recording").write_bytes(recorded(DATABASE.replace("EXPECTED", expected), inputs))
    run = votesim(program, "run", str(tmp_path / "s.recording"))
    assert (run.returncode, run.stderr.count("expected") - run.stderr.count("expected votes")) == ((1, 1) if words else (0, 0)), run.stderr
    assert words in run.stderr


ONE_NODE = "scenario: s\ncluster: {nodes: 1}\npacemaker: {cib: x}\nsteps: [start: 1, wait: 5s]\n"


@pytest.mark.parametrize("command", [["run"], ["replay", "-c", "end"]], ids=lambda command: command[0])
def test_inputs_that_are_left_over_are_an_error(program, tmp_path, command):
    """The run ends in its first step."""
    (tmp_path / "r").write_bytes(recorded(ONE_NODE, [(1, 0.1, LOST, 0, 0, 0, "gone"), (2, 1, RESOURCE, 0, 1, RUNS, "database")]))
    done = votesim(program, *command, "r", cwd=tmp_path)
    assert (done.returncode, done.stdout) == (2, "")
    assert done.stderr.startswith("r: the recording cannot be replayed completely: its scenario ends after 1 of its 2 inputs")


def test_a_step_does_not_wait_for_a_program_that_began_in_a_later_step(program, tmp_path):
    """As if the node had been ready later in the recorded run than in this one."""
    scenario = ONE_NODE.replace("wait: 5s", "{wait: 5s, expect: {resources: {database: [1]}}}")
    (tmp_path / "r").write_bytes(recorded(scenario, [(2, 1, RESOURCE, 0, 1, RUNS, "database"), (2, 2, BUSY, 0, 0, 0, "")]))
    done = votesim(program, "run", "r", cwd=tmp_path)
    assert done.returncode == 0, done.stderr


def test_an_input_after_the_recorded_length_of_a_step_is_checked_in_that_step(program, tmp_path):
    scenario = ONE_NODE.replace("wait: 5s", "{wait: 5s, expect: {resources: {database: []}}}")
    (tmp_path / "r").write_bytes(recorded(scenario, [(1, 0.1, BUSY, 0, 0, 0, ""), (2, 9, RESOURCE, 0, 1, RUNS, "database")]))
    done = votesim(program, "run", "r", cwd=tmp_path)
    assert done.returncode == 1 and "at 9.000000 s" in done.stderr, done.stderr


@pytest.mark.parametrize("damaged", [
    (9, 1, BUSY, 0, 0, 0, ""),
    (1, 1, BUSY, 2**32 - 1, 0, 0, ""),
    (1, 1, RESOURCE, 0, 1, 99, "database"),
    (1, 1, 4, 0, 0, 0, ""),
    (1, 1, 9, 0, 0, 3, ""),
], ids=["step", "node", "resource action", "program", "fencing action"])
def test_an_input_with_an_invalid_index_is_an_error(program, tmp_path, damaged):
    (tmp_path / "r").write_bytes(recorded(ONE_NODE, [damaged]))
    done = votesim(program, "run", "r", cwd=tmp_path)
    assert done.returncode == 2 and "r: the recording is truncated or corrupt" in done.stderr


@pytest.mark.needs("corosync-qnetd")
@pytest.mark.parametrize("verb", ["crash", "stop"])
def test_a_recording_of_real_daemons_with_a_lost_server_replays(program, tmp_path, verb):
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}\n"
                                     f"steps: [start: all, {verb}: qnetd, run: {{node: 1, command: ['true']}}]\n")
    for arguments in (["--real", "--programs", "--record", "r", "s.yaml"], ["r"]):
        done = votesim(program, "run", *arguments, cwd=tmp_path)
        assert done.returncode == 0, done.stderr


@pytest.mark.needs("virtual nodes, and Debian's shell")
@pytest.mark.parametrize("timing", TIMINGS)
def test_what_programs_do_after_the_last_step_does_not_count_for_it(program, tmp_path, timing):
    (tmp_path / "s.yaml").write_text("""scenario: s
cluster: {nodes: 2}
programs:
  slow: {node: 1, run: "trap 'echo bye; sleep 1; exit 0' TERM; sleep 100 & wait"}
steps:
  - start: all
  - run: slow
  - crash: 2
    expect: {output: {slow: [bye]}}
""")
    assert votesim(program, "run", "--programs", "--record", "r", "s.yaml", cwd=tmp_path).returncode == 1
    (tmp_path / "r").write_bytes(with_timing((tmp_path / "r").read_bytes(), TIMINGS[timing]))
    done = votesim(program, "run", "--trace", "-", "r", cwd=tmp_path)
    assert done.returncode == 1 and 'slow prints a line with "bye"' in done.stderr and '"line":"bye"' in done.stdout
