"""Stories of real clusters with corosync-qdevice and corosync-qnetd, as scenarios.

python3 -m harness.qnetd.cluster_recordings RECORDINGS.jsonl > harness/truth/qnetd/stories.jsonl

keeps what the tests need of the recordings: the story, and after each step a line of the seconds until its last change and
what each running node said then: NODE:MEMBERS:VOTES/QUORUM/EXPECTED:DEVICE'S VOTES:FLAGS, with the flags Q quorate,
r registered, a alive, c casts. "0.69 1:1,2:3/2/3:1:Qrac" is node 1, quorate with node 2, by three votes of three.
"""

import json
import sys
from typing import Any

import yaml

FLAGS = {"registered": 64, "alive": 128, "cast": 256}
QUORATE, WAIT_FOR_ALL = 2, 4
SERVER = "qnetd"
Step = dict[str, Any]


def line_of(after: dict[str, Any]) -> str:
    """What was recorded after a step."""
    said = [f"{node}:{','.join(map(str, info['members']))}:{info['total']}/{info['quorum']}/{info['expected']}:{info['device_votes']}:"
            + "Q" * info["quorate"] + "".join(flag[0] for flag in FLAGS if flag in info["device"]) for node, info in after["nodes"].items()]
    return " ".join([f"{after['t']}", *said])


def after_of(line: str) -> dict[str, Any]:
    """The reverse."""
    time, *said = line.split()
    nodes = {}
    for node, members, votes, device_votes, flags in (part.split(":") for part in said):
        total, quorum, expected = map(int, votes.split("/"))
        nodes[node] = {"members": [int(member) for member in members.split(",")], "quorate": "Q" in flags, "total": total, "quorum": quorum,
                       "expected": expected, "device_votes": int(device_votes), "device": [flag for flag in FLAGS if flag[0] in flags]}
    return {"t": float(time), "nodes": nodes}


def kept(recording: dict[str, Any]) -> dict[str, Any]:
    """A recording as it is kept, without its events."""
    story = {key: recording[key] for key in ("name", "nodes", "quorum", "device", "token", "steps") if recording.get(key)}
    return {**story, "after": [line_of(after) for after in recording["after"]]}


def read(path: str) -> dict[str, dict[str, Any]]:
    """The stories of a file by their names."""
    with open(path, encoding="utf-8") as file:
        stories = [json.loads(line) for line in file]
    return {story["name"]: {**story, "after": [after_of(line) for line in story["after"]]} for story in stories}


def links(nodes: list[int], up: bool) -> list[Step]:
    """The paths between these nodes and the server, at one moment."""
    return [{"link": {"from": source, "to": target, "up": up}} for node in nodes for source, target in ((node, SERVER), (SERVER, node))]


def isolated(nodes: list[int], node: int) -> list[Step]:
    cut: Step = {"partition": [[node], [other for other in nodes if other != node]]}
    return [cut, *links([node], up=False)]


def steps_of(step: list[Any], nodes: list[int]) -> list[Step]:
    """What a recorded step is in the scenario language; all at one moment."""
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
    """What each running node said after a step."""
    said = {int(node): info for node, info in after["nodes"].items()}
    flags = {node: sum(FLAGS[flag] for flag in info["device"]) + QUORATE * info["quorate"] + WAIT_FOR_ALL * wait_for_all for node, info in said.items()}
    return {
        "quorate": {node: info["quorate"] for node, info in said.items()},
        "members": {node: info["members"] for node, info in said.items()},
        "info": {node: {"total_votes": info["total"], "quorum": info["quorum"], "highest_expected": info["expected"],
                        "qdevice_votes": info["device_votes"], "flags": flags[node]} for node, info in said.items()},
    }


def quorum_section(story: dict[str, Any]) -> dict[str, Any]:
    lines = dict(line.split(": ") for line in story.get("quorum") or [])
    return {**{key: int(value) for key, value in lines.items()}, "device": {"model": "net", **story["device"]}}


def scenario(story: dict[str, Any]) -> str:
    """The story as a scenario. Its step K is named K where it begins; what happens at the same moment follows without a name."""
    nodes = list(range(1, story["nodes"] + 1))
    quorum = quorum_section(story)
    steps: list[Step] = []
    quick = False
    for number, step in enumerate(story["steps"]):
        comes_quickly, quick = quick, step[0] == "quick"
        made = steps_of(step[1:] if quick and isinstance(step[1], str) else step[1] if quick else step, nodes)
        made[0]["name"] = str(number)
        for later in made[0 if comes_quickly else 1:]:
            later["settle"] = False
        if not quick and story["after"][number]["nodes"]:
            made[-1]["expect"] = expectation(story["after"][number], bool(quorum.get("wait_for_all")))
        steps += made
    whole = {"scenario": story["name"], "cluster": {"nodes": story["nodes"], "quorum": quorum, "qnetd": True},
             "totem": {"token": story["token"], "token_coefficient": 0}, "steps": steps}
    return yaml.safe_dump(whole, sort_keys=False, default_flow_style=None, width=200)


def main() -> None:
    with open(sys.argv[1], encoding="utf-8") as file:
        for line in file:
            print(json.dumps(kept(json.loads(line)), separators=(",", ":")))


if __name__ == "__main__":
    main()
