"""What a real cluster with quorum devices did in a story, in the form of truth/qnetd/stories.jsonl.

    echo '{"name": "mine", "nodes": 2, "device": {"votes": 1}, "token": 1000, "steps": [["start", 1, 2], ["power_off", 1]]}' |
        python3 -m harness.live.record_qnetd

reads stories, a line each, of nodes, device and steps as harness/qnetd/cluster_recordings.py has them, plays them on real daemons, and
writes them with what each running node said after each step.
"""

import json
import os
import sys
import tempfile
from typing import Any

import yaml

from harness.conform import expanded, watchers as watched
from harness.qnetd import cluster_recordings as qnetd_stories
from . import player

QUORATE = 2
Step = dict[str, Any]


def own_steps(run: Step, names: list[str | None]) -> dict[int, int]:
    """The story's step to which each step of its run belongs, watchers' among them. `names`: of the scenario's steps; those that
    begin a step of the story have its number."""
    numbers, now, left = {}, 0, iter(names)
    for index, step in enumerate(run["steps"]):
        name = None if step.get("client") == watched.WATCH else next(left)
        now = int(name) if name else now
        numbers[index] = now
    return numbers


def after(belongs: dict[int, int], played: Step) -> list[Step]:
    """By step of the story: seconds until the last callback, and what each running node said last. `belongs`: own_steps()."""
    told: list[Step] = [{"t": 0.0, "nodes": {}} for _ in range(max(belongs.values()) + 1)]
    began: dict[int, float] = {}
    members: dict[int, list[int]] = {}
    for index, time_ns in enumerate(played["began"]):
        began.setdefault(belongs[index], time_ns)
    for line in played["lines"]:
        step = belongs.get(line.get("step", -1))
        if line.get("client") != watched.WATCH or step is None:
            continue
        if line.get("callback") == "nodelist":
            members[line["node"]] = line["members"]
        if "callback" in line:
            told[step]["t"] = round((line["t"] - began[step]) / 1e9, 2)
        if line.get("reply") == "getinfo" and line["error"] == 1:
            told[step]["nodes"][str(line["node"])] = {
                "members": sorted(members.get(line["node"], [line["node"]])), "quorate": bool(line["flags"] & QUORATE), "total": line["total_votes"],
                "quorum": line["quorum"], "expected": line["highest_expected"], "device_votes": line["qdevice_votes"],
                "device": [name for name, flag in qnetd_stories.FLAGS.items() if line["flags"] & flag]}
    return told


def play(program: str, story: Step) -> Step:
    """The story with what came of it."""
    bare: Step = {**story, "after": [{"nodes": {}} for _ in story["steps"]]}
    with tempfile.NamedTemporaryFile("w", suffix=".yaml", encoding="utf-8") as file:
        text = qnetd_stories.scenario(bare)
        file.write(text)
        file.flush()
        run = watched.watched(next(iter(expanded.read(program, [file.name]))))
    belongs = own_steps(run, [step.get("name") for step in yaml.safe_load(text)["steps"]])
    return {**story, "after": [qnetd_stories.line_of(each) for each in after(belongs, player.play(run, speed=1))]}


def main() -> None:
    program = os.environ.get("VOTESIM", "./votesim")
    for line in sys.stdin:
        print(json.dumps(play(program, json.loads(line)), separators=(",", ":")), flush=True)


if __name__ == "__main__":
    main()
