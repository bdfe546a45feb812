"""Runs scripted cpg clients on simulated or real daemons. traffic_client.c describes the scripts and the output."""

import json
import pathlib
import subprocess
import tempfile
from typing import Any

from harness.support import votesim

Step = dict[str, Any]
Output = dict[int, list[str]]  # the lines of each node's client
HANG_S = 300


class RunFailed(Exception):
    """votesim has failed or hung."""


def build_client(directory: pathlib.Path) -> pathlib.Path:
    client = directory / "traffic_client"
    subprocess.run(["gcc", "-O2", pathlib.Path(__file__).with_name("traffic_client.c"), "-lcpg", "-o", client], check=True)
    return client


def scenario(scripts: list[str], steps: list[Step], transport: str = "udpu") -> Step:
    """Node N runs the program cN with the Nth script, which begins when all have joined."""
    programs = {f"c{node}": {"node": node, "run": ["./traffic_client", f"members:{len(scripts)}", *script.split()]}
                for node, script in enumerate(scripts, 1)}
    tags = ["cannot-fail", "program-running", "program-killed"]  # the caller checks what the programs print, and crashes their nodes
    return {"scenario": "traffic", "tags": tags, "cluster": {"nodes": len(scripts)}, "totem": {"transport": transport},
            "programs": programs, "steps": [{"start": "all"}, *({"run": name} for name in programs), *steps]}


def signal(node: int, name: str = "USR1", **keys: Any) -> Step:
    return {"signal": {f"c{node}": name}, **keys}


def trace(program: str | list[str], client: pathlib.Path, case: Step, *options: str) -> list[Step]:
    with tempfile.NamedTemporaryFile("w", suffix=".yaml", dir=client.parent, encoding="utf-8") as file:
        json.dump(case, file, indent=1)
        file.flush()
        try:
            done = votesim(program, "run", "--programs", "--trace", "-", *options, file.name, cwd=client.parent, timeout=HANG_S)
        except subprocess.TimeoutExpired as error:
            raise RunFailed(f"it still ran after {HANG_S} s") from error
    if done.returncode:
        raise RunFailed(done.stderr)
    return [json.loads(line) for line in done.stdout.splitlines() if line.startswith("{")]


def run(program: str | list[str], client: pathlib.Path, case: Step, *options: str) -> Output:
    events = trace(program, client, case, *options)
    return {spec["node"]: [event["line"] for event in events if event.get("program") == name and "line" in event]
            for name, spec in case["programs"].items()}
