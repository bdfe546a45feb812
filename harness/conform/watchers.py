"""Runs whose quorum devices vote by themselves, made to be compared: a client at each node is told of changes, and asks after each step for votes.

Their scenarios say what nodes are to say, and have few clients that would.
"""

from typing import Any

WATCH = "watch"
DEVICE = "corosync-qdevice"  # the simulator's name for the client that a device is
CHANGES = 2
TIMES = ("settle", "at_ns", "after_ns")
Step = dict[str, Any]


def client(nodeid: int) -> Step:
    """The watcher at a node, as an expanded scenario has its clients."""
    return {"node": nodeid, "client": WATCH, "dispatch": "auto", "callbacks": ["nodelist", "quorum", "expected_votes"], "slow_ns": 0,
            "in_callback": "none"}


def looks(up: set[int], told: set[int]) -> list[Step]:
    """The steps by which watchers of the nodes that are `up` say how things are. `told`: those that track."""
    tracking = [{"verb": "trackstart", "node": nodeid, "client": WATCH, "context": 0, "flags": CHANGES} for nodeid in sorted(up - told)]
    return tracking + [{"verb": "getinfo", "node": nodeid, "client": WATCH, "of": 0} for nodeid in sorted(up)]


def watched(run: Step) -> Step:
    """The run with watchers, where it has a server of quorum devices. They look right before the next step begins, whose time the first look takes."""
    if "qnetd" not in run["cluster"]:
        return run
    steps: list[Step] = []
    up: set[int] = set()
    told: set[int] = set()
    for number, step in enumerate(run["steps"]):
        steps.append(dict(step))
        nodes = set(step.get("nodes", []))
        if step["verb"] in ("start", "resume"):
            up |= nodes
        elif step["verb"] in ("stop", "crash", "kill", "pause"):
            up, told = up - nodes, told - nodes if step["verb"] != "pause" else told
        follows = run["steps"][number + 1] if number + 1 < len(run["steps"]) else {"settle": True}
        is_judged = step["verb"] == "wait" and "expect" in step  # at its end, whatever follows
        if not up or not (follows["settle"] or "at_ns" in follows or "after_ns" in follows or is_judged):
            continue
        added = [{**look, "settle": False} for look in looks(up, told)]
        added[0].update({key: follows[key] for key in TIMES if key in follows})
        steps += added
        told |= up
        if number + 1 < len(run["steps"]):
            run = {**run, "steps": [*run["steps"]]}
            run["steps"][number + 1] = {key: value for key, value in follows.items() if key not in ("at_ns", "after_ns")}
    return {**run, "steps": steps, "clients": [*run["clients"], *(client(node["nodeid"]) for node in run["cluster"]["nodes"])]}
