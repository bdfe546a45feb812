"""`votesim diagnose` and `votesim record` correct a clock that is stepped between two incidents."""

import json

import pytest

from harness.support import votesim
from harness.tests.cli.log_lines import START, TOKEN, later, log, ring

NODES = (1, 2, 3)
FIRST_S, SECOND_S = 4000, 5000


def listed(nodes):
    return " ".join(map(str, nodes))


def isolation(node, victim, sequence):
    """What the node logs when the victim is cut off for 20 s."""
    side = [other for other in NODES if (other == victim) == (node == victim)]
    rest = listed(other for other in NODES if other not in side)
    return [(0, TOKEN), *ring(4, f"{side[0]}.{sequence:x}", listed(side), f" left: {rest}", rest),
            *ring(20, f"1.{sequence + 4:x}", listed(NODES), f" joined: {rest}")]


def write_logs(directory, stepped, error_s, step_at_s):
    """Node 3 is cut off, and later node 2. Until step_at_s, the clock of one node is ahead by error_s."""
    for node in NODES:
        lines = [(3900, START), *ring(3900, f"{node}.5", str(node), f" joined: {node}"),
                 *ring(3903, "1.9", listed(NODES), " joined: " + listed(set(NODES) - {node})),
                 *later(FIRST_S, isolation(node, 3, 13)), *later(SECOND_S, isolation(node, 2, 21))]
        stamped = [(second + error_s * (node == stepped and second < step_at_s), text) for second, text in lines]
        (directory / f"{node}.log").write_text(log(f"db{node}", *stamped))
    return [f"{node}.log" for node in NODES]


@pytest.mark.parametrize("step_at_s", [4500, FIRST_S + 10], ids=["between the incidents", "while cut off"])
@pytest.mark.parametrize("error_s", [-700, 300, 2400], ids=["forward", "back", "back past the first incident"])
@pytest.mark.parametrize("stepped", [1, 3])
def test_a_clock_step_changes_no_incident(program, tmp_path, stepped, error_s, step_at_s):
    report = json.loads(votesim(program, "diagnose", "--format", "json", *write_logs(tmp_path, stepped, error_s, step_at_s), cwd=tmp_path).stdout)
    assert [(one["cause"], one["nodes"], one["confidence"], one["duration_ms"] // 1000) for one in report["incidents"]] == [
        ("network-outage", [3], "certain", 23), ("network-outage", [2], "certain", 23)]


def test_both_commands_name_the_clock_that_was_stepped(program, tmp_path):
    logs = write_logs(tmp_path, 1, -700, 4500)
    assert "db1 (node 1), in 1.log. Its clock seems to have been stepped" in " ".join(votesim(program, "diagnose", *logs, cwd=tmp_path).stdout.split())
    assert "The clock of node 1 jumped" in votesim(program, "record", *logs, cwd=tmp_path).stdout
