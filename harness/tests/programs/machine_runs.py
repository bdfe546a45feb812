"""Runs scenarios whose steps are shell commands on virtual nodes."""

import json
import subprocess
from pathlib import Path
from typing import Any

from harness.support import votesim

Step = dict[str, Any]


def command(text: str | list[str], node: int = 1, **expect: Any) -> Step:
    return {"run": {"node": node, "command": text}, "expect": {"exit": 0, **expect}}


def python(code: str, node: int = 1, **expect: Any) -> Step:
    return command(["/usr/bin/python3", "-S", "-c", code], node, **expect)


def write_scenario(directory: Path, steps: list[Step], cluster: dict[str, Any] | None = None, **keys: Any) -> None:
    scenario = {"scenario": "s", "cluster": cluster or {"nodes": 1}, **keys, "steps": [{"start": "all"}, *steps]}
    (directory / "s.yaml").write_text(json.dumps(scenario, indent=1))


def run(program: str, directory: Path, steps: list[Step], *options: str, stream: str = "line", **keys: Any) -> list[str]:
    """Requires a strict pass. Returns the lines that the programs printed; those of standard error with the stream "error_line"."""
    write_scenario(directory, steps, **keys)
    done = votesim(program, "run", "--programs", "--strict", "--trace", "trace", *options, "s.yaml", cwd=directory, timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr
    events = map(json.loads, (directory / "trace").read_text().splitlines())
    return [event[stream] for event in events if stream in event and "program" in event]


def compile_c(directory: Path, name: str, source: str, *flags: str) -> None:
    subprocess.run(["gcc", "-D_GNU_SOURCE", "-pthread", "-xc", "-", *flags, "-o", directory / name], input=source, text=True, check=True)
