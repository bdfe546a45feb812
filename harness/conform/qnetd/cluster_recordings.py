"""Recordings of real clusters with corosync-qdevice and corosync-qnetd, and their conversion to scenarios.

python3 -m harness.conform.qnetd.cluster_recordings RECORDINGS.jsonl > harness/conform/truth/qnetd/stories.jsonl

keeps what the tests need: the steps, and one line per step with the seconds until its last change and the final state of each running
node, as NODE:MEMBERS:VOTES/QUORUM/EXPECTED:DEVICE_VOTES:FLAGS. The flags are Q (quorate), r (registered), a (alive) and c (casts its vote).
In "0.69 1:1,2:3/2/3:1:Qrac", node 1 is quorate with node 2 and has three of three votes.
"""

import json
import sys
from typing import Any

import yaml

FLAGS = {"registered": 64, "alive": 128, "cast": 256}
QUORATE, WAIT_FOR_ALL = 2, 4
SERVER = "qnetd"
Step = dict[str, Any]


def format_state(after: dict[str, Any]) -> str:
    """Formats the state after a step as one line."""
    states = [f"{node}:{','.join(map(str, info['members']))}:{info['total']}/{info['quorum']}/{info['expected']}:{info['device_votes']}:"
              + "Q" * info["quorate"] + "".join(flag[0] for flag in FLAGS if flag in info["device"]) for node, info in after["nodes"].items()]
    return " ".join([f"{after['t']}", *states])


def parse_state(line: str) -> dict[str, Any]:
    """The inverse of format_state()."""
    time, *states = line.split()
    nodes = {}
    for node, members, votes, device_votes, flags in (part.split(":") for part in states):
        total, quorum, expected = map(int, votes.split("/"))
        nodes[node] = {"members": [int(member) for member in members.split(",")], "quorate": "Q" in flags, "total": total, "quorum": quorum,
                       "expected": expected, "device_votes": int(device_votes), "device": [flag for flag in FLAGS if flag[0] in flags]}
    return {"t": float(time), "nodes": nodes}


def compact(recording: dict[str, Any]) -> dict[str, Any]:
    """A recording in its stored form, without events."""
    case = {key: recording[key] for key in ("name", "nodes", "quorum", "device", "token", "steps") if recording.get(key)}
    return {**case, "after": [format_state(after) for after in recording["after"]]}


def read(path: str) -> dict[str, dict[str, Any]]:
    """The recordings of a file, by name."""
    with open(path, encoding="utf-8") as file:
        cases = [json.loads(line) for line in file]
    return {case["name"]: {**case, "after": [parse_state(line) for line in case["after"]]} for case in cases}


def links(nodes: list[int], up: bool) -> list[Step]:
    """The steps that cut or restore both directions between these nodes and the server."""
    return [{"link": {"from": source, "to": target, "up": up}} for node in nodes for source, target in ((node, SERVER), (SERVER, node))]


def isolated(nodes: list[int], node: int) -> list[Step]:
    cut: Step = {"partition": [[node], [other for other in nodes if other != node]]}
    return [cut, *links([node], up=False)]


def steps_of(step: list[Any], nodes: list[int]) -> list[Step]:
    """Converts a recorded step to simultaneous scenario steps."""
    verb, *values = step
    simple = {"start": "start", "power_on": "start", "stop": "stop", "crash": "kill", "power_off": "crash", "stop_device": "qdevice_stop",
              "start_device": "qdevice_start", "kill_device": "qdevice_kill"}
    server = {"server_crash": "kill", "server_stop": "stop", "server_start": "start"}
    if verb in simple:
        return [{simple[verb]: values}]
    if verb in server:
        return [{server[verb]: SERVER}]
    if verb in ("server_cut", "server_back"):
        return links(nodes, up=verb == "server_back")
    if verb in ("lose_server", "find_server"):
        return links(values, up=verb == "find_server")
    if verb in ("fail", "pass"):
        return [{"heuristics": {node: verb for node in values}}]
    if verb == "isolate":
        return isolated(nodes, values[0])
    network: dict[str, Step] = {"split": {"partition": values}, "heal": {"heal": "all"}, "heal_nodes": {"partition": [nodes]}}
    return [network[verb]]


def expectation(after: dict[str, Any], wait_for_all: bool) -> dict[str, Any]:
    """The recorded state after a step, as an `expect` clause."""
    states = {int(node): info for node, info in after["nodes"].items()}
    flags = {node: sum(FLAGS[flag] for flag in info["device"]) + QUORATE * info["quorate"] + WAIT_FOR_ALL * wait_for_all for node, info in states.items()}
    return {
        "quorate": {node: info["quorate"] for node, info in states.items()},
        "members": {node: info["members"] for node, info in states.items()},
        "info": {node: {"total_votes": info["total"], "quorum": info["quorum"], "highest_expected": info["expected"],
                        "qdevice_votes": info["device_votes"], "flags": flags[node]} for node, info in states.items()},
    }


def quorum_section(case: dict[str, Any]) -> dict[str, Any]:
    lines = dict(line.split(": ") for line in case.get("quorum") or [])
    return {**{key: int(value) for key, value in lines.items()}, "device": {"model": "net", **case["device"]}}


def scenario(case: dict[str, Any]) -> str:
    """Converts a recording to a scenario. The first scenario step for recorded step K is named K; the others have no name."""
    nodes = list(range(1, case["nodes"] + 1))
    quorum = quorum_section(case)
    steps: list[Step] = []
    quick = False
    for number, step in enumerate(case["steps"]):
        follows_quick, quick = quick, step[0] == "quick"
        converted = steps_of(step[1:] if quick and isinstance(step[1], str) else step[1] if quick else step, nodes)
        converted[0]["name"] = str(number)
        for later in converted[0 if follows_quick else 1:]:
            later["settle"] = False
        if not quick and case["after"][number]["nodes"]:
            converted[-1]["expect"] = expectation(case["after"][number], bool(quorum.get("wait_for_all")))
        steps += converted
    document = {"scenario": case["name"], "cluster": {"nodes": case["nodes"], "quorum": quorum, "qnetd": True},
                "totem": {"transport": "udpu", "token": case["token"], "token_coefficient": 0}, "steps": steps}
    return yaml.safe_dump(document, sort_keys=False, default_flow_style=None, width=200)


def main() -> None:
    with open(sys.argv[1], encoding="utf-8") as file:
        for line in file:
            print(json.dumps(compact(json.loads(line)), separators=(",", ":")))


if __name__ == "__main__":
    main()
