"""Stories of real clusters with quorum devices and their server (harness/truth/qnetd): the simulator's nodes come to the
same members, quorum and votes after each step, and the vote moves after the same time.
"""

import json
import os
from typing import Any

import pytest

from harness.qnetd import cluster_recordings as qnetd_stories
from harness.support import ROOT, missing, votesim

try:
    import yaml
except ImportError:
    yaml = None

STORIES = qnetd_stories.read(os.path.join(ROOT, "harness", "truth", "qnetd", "stories.jsonl"))

# Who reports first has the vote where nodes boot apart: here the lowest, there it was the last.
LAST_REPORTS_FIRST = {"ff2-boot-apart"}
# Two runs of one story differed by so much.
SPREAD_S = 1.0
# Recorded nodes were started at once, here they start one after the other.
START_S = 0.5
# From these on it counts when a device asks its server next for an echo, tries to connect or runs its heuristics.
WAIT_FOR_A_CLOCK = {"power_off", "isolate", "lose_server", "find_server", "server_cut", "server_back", "server_crash", "server_stop",
                    "server_start", "fail", "pass", "quick"}


def heartbeat_s(story: dict[str, Any]) -> float:
    return max(1.0, 0.8 * story["device"].get("timeout", 10000) / 1000)


def band_s(story: dict[str, Any], number: int) -> float:
    """By how much a step may take longer or shorter than in the recording."""
    clock = any(step[0] in WAIT_FOR_A_CLOCK for step in story["steps"][:number + 1])
    started = len(story["steps"][number]) - 1 if story["steps"][number][0] == "start" else 0
    return SPREAD_S + START_S * started + clock * heartbeat_s(story)


def changes_vote(event: dict[str, Any]) -> bool:
    """Does a line of the trace tell that a node has other members, another quorum or another vote of its device?"""
    if event.get("event") == "timer":
        return event["value"] == 1  # the device's: its vote has run out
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
        story_step = owners[event["step"]]
        begun.setdefault(story_step, event["t"])
        if changes_vote(event):
            last[story_step] = event["t"]
    return [(last.get(number, begun[number]) - begun[number]) / 1e9 for number in sorted(begun)]


def converted(story: dict[str, Any]) -> str:
    if story["name"] not in LAST_REPORTS_FIRST:
        return qnetd_stories.scenario(story)
    steps = [["start", *reversed(step[1:])] if step[0] == "start" else step for step in story["steps"]]
    return qnetd_stories.scenario({**story, "steps": steps})


@pytest.mark.parametrize("name", sorted(STORIES))
def test_a_story_comes_out_as_recorded(name, program, tmp_path):
    if yaml is None:
        missing("yaml", "python3-yaml")
    story = STORIES[name]
    path, trace = tmp_path / f"{name}.yaml", tmp_path / "trace"
    path.write_text(converted(story))
    done = votesim(program, "run", str(path), "--trace-all", "--trace", str(trace))
    assert done.returncode == 0, done.stdout + done.stderr
    taken = durations(path.read_text(), trace.read_text())
    assert len(taken) == len(story["steps"])
    for number, after in enumerate(story["after"]):
        assert abs(taken[number] - after["t"]) <= band_s(story, number), f"step {number}, {story['steps'][number]}: {taken[number]} s, not {after['t']} s"


def test_a_step_that_comes_out_otherwise_is_seen(program, tmp_path):
    """The vote on the other side of a cut."""
    if yaml is None:
        missing("yaml", "python3-yaml")
    story = json.loads(json.dumps(STORIES["ff2-link-cut"]))
    story["device"]["net"]["tie_breaker"] = "highest"
    path = tmp_path / "other.yaml"
    path.write_text(qnetd_stories.scenario(story))
    done = votesim(program, "run", str(path))
    assert done.returncode == 1 and "node 1 is quorate" in done.stderr
