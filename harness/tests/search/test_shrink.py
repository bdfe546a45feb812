"""votesim shrink on scenarios as users write them: the result is smaller, and fails for the same reason."""

import json
import re

import pytest

from harness.support import votesim

# Failing scenarios, each with the parts that the shrunk scenario must still contain.
SCENARIOS = {
    "never-started": ("""
cluster: {nodes: 3, quorum: {wait_for_all: 1}}
steps:
  - start: all
  - getinfo: {node: 2}
  - crash: [2, 3]
    expect: {quorate: {1: true}}
""", ["start: all", "crash: [2, 3]"]),
    "tie-breaker": ("""
cluster: {nodes: 4, quorum: {auto_tie_breaker: 1, auto_tie_breaker_node: highest}}
steps:
  - start: all
  - trackstart: {node: 1}
  - partition: [[1, 2], [3, 4]]
    expect: {quorate: {all: true}}
""", ["auto_tie_breaker: 1", "partition: [[1, 2], [3, 4]]"]),
    "daemon-gone": ("""
cluster: {nodes: 4}
steps:
  - start: all
  - trackstart: {node: 4, client: manager}
  - wait: 5s
  - stop: 4
  - start: 4
  - partition: [[1], [2, 3, 4]]
    expect: {callbacks_include: {manager: [quorum: {quorate: true}]}}
""", ["trackstart: {node: 4, client: manager", "stop: 4", "start: 4"]),
    "members": ("""
cluster: {nodes: 5}
steps:
  - start: all
  - pause: 4
  - stop: 2
    expect: {members: {1: [1, 2, 3]}}
""", ["stop: 2"]),
    "device": ("""
cluster: {nodes: 2, quorum: {device: {model: net, votes: 1}}}
steps:
  - start: all
  - qdevice_register: {node: 1, name: Qdevice}
  - qdevice_poll: {node: 1, name: Qdevice}
  - getinfo: {node: 2}
  - wait: 2m
  - crash: 2
    expect: {quorate: {1: true}}
""", ["qdevice_poll", "wait: "]),
    "refused": ("""
cluster: {nodes: 5, quorum: {last_man_standing: 1, auto_tie_breaker: 1}}
steps:
  - start: [1, 2]
  - start: 3
    expect: {refused: {3: two_node}}
""", ["nodes: 5", "last_man_standing: 1", "auto_tie_breaker: 1"]),
    "reply": ("""
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 2, client: a}
  - trackstop: {node: 2, client: a}
  - getinfo: {node: 2, client: a}
  - trackstop: {node: 2, client: a}
    expect: {reply: OK}
""", ["trackstart: ", "trackstop: "]),
    "log": ("""
cluster: {nodes: 3, quorum: {wait_for_all: 1}}
steps:
  - start: all
  - getinfo: {node: 2}
  - cancel_wait_for_all: 2
    expect: {log: {2: [wait_for_all_status reset]}}
""", ["start: all", "wait_for_all: 1"]),
}


def failure(program, path):
    """The expected and observed text of the first failure that is no warning, without the numbers that depend on earlier steps."""
    run = votesim(program, "run", str(path))
    assert run.returncode == 1, run.stdout + run.stderr
    found = re.search(r"^FAILED [^[\n][^\n]*\n(  expected .*?)^  (also|where|rule) ", run.stderr, re.MULTILINE | re.DOTALL)
    return re.sub(r"(ring|context|step) [\d.]+", r"\1", found[1])


@pytest.mark.parametrize("name", SCENARIOS)
def test_the_shrunk_scenario_fails_for_the_same_reason(name, program, tmp_path):
    text, essential = SCENARIOS[name]
    original, shrunk = tmp_path / "given.yaml", tmp_path / "left.yaml"
    original.write_text(f"scenario: {name}{text}", encoding="utf-8")
    done = votesim(program, "shrink", str(original), "-o", str(shrunk))
    assert done.returncode == 0, done.stderr
    shrunk_text = re.sub(r"^ *#.*\n", "", shrunk.read_text(encoding="utf-8"), flags=re.MULTILINE)
    assert failure(program, shrunk) == failure(program, original), shrunk_text
    assert not [words for words in essential if words not in shrunk_text], shrunk_text
    steps = [len(json.loads(votesim(program, "check", "--json", str(path)).stdout)["steps"]) for path in (shrunk, original)]
    assert steps[0] <= steps[1]


def test_a_result_that_cannot_be_written_is_printed(program, tmp_path):
    original = tmp_path / "given.yaml"
    original.write_text(f"scenario: s{SCENARIOS['members'][0]}", encoding="utf-8")
    shown = votesim(program, "shrink", str(original))
    lost = votesim(program, "shrink", str(original), "-o", str(original / "where.yaml"))
    assert (lost.returncode, lost.stdout) == (2, shown.stdout)
    assert lost.stderr.count("cannot write") == 1
