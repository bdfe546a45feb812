"""Records a real cluster with quorum devices, in the format of harness/conform/truth/qnetd/stories.jsonl.

    echo '{"name": "mine", "nodes": 2, "device": {"votes": 1}, "token": 1000, "steps": [["start", 1, 2], ["power_off", 1]]}' |
        python3 -m harness.conform.live.record_qnetd

Reads one case per line (see harness/conform/qnetd/cluster_recordings.py), runs it on real daemons, and prints it with the state of each running node
after each step.
"""

import json
import os
import sys
import tempfile
from typing import Any

import yaml

from harness.conform import expanded, watchers
from harness.conform.qnetd import cluster_recordings
from . import player

QUORATE = 2
Step = dict[str, Any]


def case_steps(run: Step, names: list[str | None]) -> dict[int, int]:
    """Maps each step of the run, including the watchers' steps, to a step of the case. `names` has the names of the scenario's steps: one that starts
    a step of the case is named by that step's number."""
    numbers, current, remaining = {}, 0, iter(names)
    for index, step in enumerate(run["steps"]):
        name = None if step.get("client") == watchers.WATCH else next(remaining)
        current = int(name) if name else current
        numbers[index] = current
    return numbers


def states_after_steps(case_step_of: dict[int, int], recorded: Step) -> list[Step]:
    """For each step of the case: the seconds until its last callback, and the final state of each running node."""
    states: list[Step] = [{"t": 0.0, "nodes": {}} for _ in range(max(case_step_of.values()) + 1)]
    began: dict[int, float] = {}
    members: dict[int, list[int]] = {}
    for index, time_ns in enumerate(recorded["began"]):
        began.setdefault(case_step_of[index], time_ns)
    for line in recorded["lines"]:
        step = case_step_of.get(line.get("step", -1))
        if line.get("client") != watchers.WATCH or step is None:
            continue
        if line.get("callback") == "nodelist":
            members[line["node"]] = line["members"]
        if "callback" in line:
            states[step]["t"] = round((line["t"] - began[step]) / 1e9, 2)
        if line.get("reply") == "getinfo" and line["error"] == 1:
            states[step]["nodes"][str(line["node"])] = {
                "members": sorted(members.get(line["node"], [line["node"]])), "quorate": bool(line["flags"] & QUORATE), "total": line["total_votes"],
                "quorum": line["quorum"], "expected": line["highest_expected"], "device_votes": line["qdevice_votes"],
                "device": [name for name, flag in cluster_recordings.FLAGS.items() if line["flags"] & flag]}
    return states


def record(program: str, case: Step) -> Step:
    """The case with its recorded results."""
    bare: Step = {**case, "after": [{"nodes": {}} for _ in case["steps"]]}
    with tempfile.NamedTemporaryFile("w", suffix=".yaml", encoding="utf-8") as file:
        text = cluster_recordings.scenario(bare)
        file.write(text)
        file.flush()
        run = watchers.add_watchers(next(iter(expanded.read(program, [file.name]))))
    case_step_of = case_steps(run, [step.get("name") for step in yaml.safe_load(text)["steps"]])
    return {**case, "after": [cluster_recordings.format_state(each) for each in states_after_steps(case_step_of, player.play(run, speed=1))]}


def main() -> None:
    program = os.environ.get("VOTESIM", "./votesim")
    for line in sys.stdin:
        print(json.dumps(record(program, json.loads(line)), separators=(",", ":")), flush=True)


if __name__ == "__main__":
    main()
