"""The command line of votesim explain: its limits, and its errors for bad input. test_truth.py tests the search itself."""

import re
import subprocess
import sys

import pytest

from harness.support import votesim

LARGE = """\
scenario: large
cluster: {nodes: 120}
steps:
  - start: {nodes: all, together: true}
  - trackstart: {node: 1, client: a}
  - partition: [[1, 2]]
"""

SMALL = """\
scenario: small
cluster: {nodes: 6, quorum: {last_man_standing: 1}}
steps:
  - start: {nodes: all, together: true}
  - trackstart: {node: 1, client: a}
  - trackstart: {node: 2, client: b}
  - partition: [[1, 2, 3, 4], [5, 6]]
  - heal: all
  - partition: [[1, 2], [3, 4, 5, 6]]
  - heal: all
"""


def recorded(program, tmp_path, text, *options):
    """A scenario, and the trace of its run as a recording."""
    scenario, recording = tmp_path / "s.yaml", tmp_path / "s.jsonl"
    scenario.write_text(text, encoding="utf-8")
    done = votesim(program, "run", "-q", *options, "--trace", str(recording), str(scenario))
    assert done.returncode == 0, done.stderr
    return scenario, recording


# A child's peak RSS includes that of its parent at the fork, so a small helper spawns it instead of pytest.
MEASURE = """\
import os, sys
_, status, usage = os.wait4(os.posix_spawn(sys.argv[1], sys.argv[1:], os.environ), 0)
print(os.waitstatus_to_exitcode(status), usage.ru_maxrss // 1024, file=sys.stderr)
"""


def measured(*command):
    """Returns a program's output, exit status and peak memory in MiB."""
    done = subprocess.run([sys.executable, "-SEc", MEASURE, *command], capture_output=True, text=True, check=True)
    status, mib = done.stderr.splitlines()[-1].split()
    return done.stdout, int(status), int(mib)


@pytest.mark.parametrize("changed", [False, True], ids=["found", "not found"])
def test_a_large_cluster_stays_within_the_memory_limit(changed, program, tmp_path):
    """The snapshots kept at each choice count towards --memory."""
    scenario, recording = recorded(program, tmp_path, LARGE)
    if changed:
        recording.write_text(recording.read_text(encoding="utf-8").replace('"members":[1,2]', '"members":[1,3]'), encoding="utf-8")
    printed, status, mib = measured(program, "explain", str(scenario), "--recording", str(recording), "--memory", "64", "--states", "1500")
    assert status == changed and printed.startswith("gave up after" if changed else "explained: "), printed
    assert mib <= 64, f"{mib} MiB"


@pytest.mark.needs("time")
def test_the_memory_limit_is_reported_with_the_best_run(program, tmp_path):
    scenario, recording = recorded(program, tmp_path, SMALL, "--seed", "4")
    head, found, tail = recording.read_text(encoding="utf-8").rpartition('"quorate":1')
    recording.write_text(f'{head}{found[:-1]}0{tail}', encoding="utf-8")
    printed, status, mib = measured(program, "explain", str(scenario), "--recording", str(recording), "--memory", "64", "--states", "1000000000")
    assert status == 1 and mib <= 64
    assert "--memory 64 is too small for more states\n" in printed
    best = re.search(r"^gave up after \d+ runs, \d+ states; the best run matched (\d+) of (\d+) lines\n", printed)
    assert best and int(best[1]) == int(best[2]) - 1, printed


@pytest.mark.parametrize("text, message", [
    ("", "r.jsonl: the recording is empty"),
    ("scenario: s\n", "r.jsonl:1:1: expected a JSON object on each line of a recording, as written by votesim run --trace"),
    ('{"name": "package"}\n', "r.jsonl:1:1: expected 'callback', 'reply', 'refused' or 'event' in each line of a recording; "
                              "a newer votesim may have written others"),
    ('{"t":0,"step":0,"event":"step_begin"}\n', "r.jsonl: the recording has no callback or reply that can be compared with a run"),
])
def test_invalid_recordings_are_rejected(text, message, program, tmp_path):
    (tmp_path / "s.yaml").write_text(SMALL, encoding="utf-8")
    (tmp_path / "r.jsonl").write_text(text, encoding="utf-8")
    done = votesim(program, "explain", "s.yaml", "--recording", "r.jsonl", cwd=tmp_path)
    assert (done.returncode, done.stdout, done.stderr) == (2, "", message + "\n")


MERGE = """\
scenario: merge
cluster: {nodes: 3}
totem: {transport: udpu}
steps:
  - start: [1, 2]
  - trackstart: {node: 1, client: a, flags: CHANGES_ONLY, callbacks: [nodelist, quorum]}
  - partition: [[1], [2]]
  - start: 3
  - heal: all
"""


def test_the_expectations_are_checked_in_the_order_that_was_found(program, tmp_path):
    """Only some orders of the merge have a ring of two nodes, and the default order is not among them."""
    def explain(recording):
        (tmp_path / "r").write_text(recording)
        return votesim(program, "explain", "expecting.yaml", "--recording", "r", cwd=tmp_path)

    (tmp_path / "expecting.yaml").write_text(MERGE + "    expect: {callbacks_include: {a: [nodelist: {members: [1, 2]}]}}\n")
    traces = (recorded(program, tmp_path, MERGE, f"--seed={seed}")[1].read_text() for seed in range(200))
    assert explain(next(trace for trace in traces if '"members":[1,2]' in trace)).returncode == 0
    done = explain(recorded(program, tmp_path, MERGE)[1].read_text())
    assert done.returncode == 1 and done.stdout.startswith("explained: ")
    assert "the scenario fails in this order of events" in done.stderr and "expecting.yaml:10:" in done.stderr
