"""Compares the simulator with recordings of real clusters with quorum devices (harness/conform/truth/qnetd).

Members, quorum and votes must be the same after each step, and the device's vote must move after the same time.
"""

import json
import os
from typing import Any

import pytest

from harness.conform.qnetd import cluster_recordings
from harness.support import ROOT, missing, votesim

try:
    import yaml
except ImportError:
    yaml = None

RECORDINGS = cluster_recordings.read(os.path.join(ROOT, "harness", "conform", "truth", "qnetd", "stories.jsonl"))

# When nodes boot in separate partitions, the first to report gets the vote. In these recordings that was the last node.
LAST_REPORTS_FIRST = {"ff2-boot-apart"}
# Two recordings of the same case differed by this much.
SPREAD_S = 1.0
# The recorded nodes started at once; simulated ones start one after another.
START_S = 0.5
# After these steps, timing depends on when a device next sends an echo request, reconnects or runs its heuristics.
TIMER_DEPENDENT = {"power_off", "isolate", "lose_server", "find_server", "server_cut", "server_back", "server_crash", "server_stop",
                   "server_start", "fail", "pass", "quick"}


def heartbeat_s(recording: dict[str, Any]) -> float:
    return max(1.0, 0.8 * recording["device"].get("timeout", 10000) / 1000)


def tolerance_s(recording: dict[str, Any], number: int) -> float:
    """By how much a step's duration may differ from the recording."""
    depends_on_timer = any(step[0] in TIMER_DEPENDENT for step in recording["steps"][:number + 1])
    started = len(recording["steps"][number]) - 1 if recording["steps"][number][0] == "start" else 0
    return SPREAD_S + START_S * started + depends_on_timer * heartbeat_s(recording)


def changes_vote(event: dict[str, Any]) -> bool:
    """Whether a trace line shows a change of a node's members, quorum or device vote."""
    if event.get("event") == "timer":
        return event["value"] == 1  # the device's timer: its vote has expired
    return event.get("event") in ("ring", "primary") or event.get("callback") == "quorum" or (
        event.get("event") == "device" and "casts" in event["text"])


def durations(scenario: str, trace: str) -> list[float]:
    """Seconds from the beginning of each recorded step to its last change."""
    owners: list[int] = []
    for step in yaml.safe_load(scenario)["steps"]:
        owners.append(int(step.get("name", owners[-1] if owners else 0)))
    begun: dict[int, int] = {}
    last: dict[int, int] = {}
    for event in map(json.loads, trace.splitlines()):
        recorded_step = owners[event["step"]]
        begun.setdefault(recorded_step, event["t"])
        if changes_vote(event):
            last[recorded_step] = event["t"]
    return [(last.get(number, begun[number]) - begun[number]) / 1e9 for number in sorted(begun)]


def converted(recording: dict[str, Any]) -> str:
    if recording["name"] not in LAST_REPORTS_FIRST:
        return cluster_recordings.scenario(recording)
    steps = [["start", *reversed(step[1:])] if step[0] == "start" else step for step in recording["steps"]]
    return cluster_recordings.scenario({**recording, "steps": steps})


@pytest.mark.parametrize("name", sorted(RECORDINGS))
def test_the_simulator_matches_the_recording(name, program, tmp_path):
    if yaml is None:
        missing("yaml", "python3-yaml")
    recording = RECORDINGS[name]
    path, trace = tmp_path / f"{name}.yaml", tmp_path / "trace"
    path.write_text(converted(recording))  # it expects the outcome that its races had
    has_hazard = "both-halves" in name or name == "lms4-server-lost-by-half"  # the latter only in another outcome
    done = votesim(program, "run", str(path), "--known", "undecided", *["--known", "H11"] * has_hazard,
                   "--trace-all", "--trace", str(trace))
    assert done.returncode == 0, done.stdout + done.stderr
    simulated_s = durations(path.read_text(), trace.read_text())
    assert len(simulated_s) == len(recording["steps"])
    for number, after in enumerate(recording["after"]):
        assert abs(simulated_s[number] - after["t"]) <= tolerance_s(recording, number), \
            f"step {number}, {recording['steps'][number]}: {simulated_s[number]} s, not {after['t']} s"


def test_a_differing_step_is_detected(program, tmp_path):
    """With the other tie breaker, the vote goes to the other partition."""
    if yaml is None:
        missing("yaml", "python3-yaml")
    recording = json.loads(json.dumps(RECORDINGS["ff2-link-cut"]))
    recording["device"]["net"]["tie_breaker"] = "highest"
    path = tmp_path / "other.yaml"
    path.write_text(cluster_recordings.scenario(recording))
    done = votesim(program, "run", str(path))
    assert done.returncode == 1 and "node 1 is quorate" in done.stderr
