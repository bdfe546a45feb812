"""Adds watchers to runs with real quorum devices: a client on each node that tracks changes and queries the votes after each step.

These scenarios have expectations but few clients, so there would be little to compare without watchers.
"""

from typing import Any

WATCH = "watch"
DEVICE = "corosync-qdevice"  # the client name of a quorum device in the simulator
TRACK_CHANGES = 2
TIMING_KEYS = ("settle", "at_ns", "after_ns")
Step = dict[str, Any]


def client(nodeid: int) -> Step:
    """The watcher of a node, in the form of an expanded scenario's clients."""
    return {"node": nodeid, "client": WATCH, "dispatch": "auto", "callbacks": ["nodelist", "quorum", "expected_votes"], "slow_ns": 0,
            "in_callback": "none"}


def queries(up: set[int], tracked: set[int]) -> list[Step]:
    """The steps that query the nodes in `up`. Watchers that are not yet in `tracked` start tracking first."""
    tracking = [{"verb": "trackstart", "node": nodeid, "client": WATCH, "context": 0, "flags": TRACK_CHANGES} for nodeid in sorted(up - tracked)]
    return tracking + [{"verb": "getinfo", "node": nodeid, "client": WATCH, "of": 0} for nodeid in sorted(up)]


def add_watchers(run: Step) -> Step:
    """Adds watchers if the run has a quorum server. They query just before the next step, whose timing moves to the first query."""
    if "qnetd" not in run["cluster"]:
        return run
    steps: list[Step] = []
    up: set[int] = set()
    tracked: set[int] = set()
    for number, step in enumerate(run["steps"]):
        steps.append(dict(step))
        nodes = set(step.get("nodes", []))
        if step["verb"] in ("start", "resume"):
            up |= nodes
        elif step["verb"] in ("stop", "crash", "kill", "pause", "freeze"):
            up, tracked = up - nodes, tracked - nodes if step["verb"] not in ("pause", "freeze") else tracked
        next_step = run["steps"][number + 1] if number + 1 < len(run["steps"]) else {"settle": True}
        is_checked = step["verb"] == "wait" and "expect" in step  # checked at its end, whatever follows
        if not up or not (next_step["settle"] or "at_ns" in next_step or "after_ns" in next_step or is_checked):
            continue
        added = [{**query, "settle": False} for query in queries(up, tracked)]
        added[0].update({key: next_step[key] for key in TIMING_KEYS if key in next_step})
        steps += added
        tracked |= up
        if number + 1 < len(run["steps"]):
            run = {**run, "steps": [*run["steps"]]}
            run["steps"][number + 1] = {key: value for key, value in next_step.items() if key not in ("at_ns", "after_ns")}
    return {**run, "steps": steps, "clients": [*run["clients"], *(client(node["nodeid"]) for node in run["cluster"]["nodes"])]}
