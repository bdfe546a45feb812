"""Runs scenarios whose steps are shell commands on virtual nodes."""

import json
import subprocess

from harness.support import votesim


def command(text, node=1, **expect):
    return {"run": {"node": node, "command": text}, "expect": {"exit": 0, **expect}}


def python(code, node=1, **expect):
    return command(["/usr/bin/python3", "-S", "-c", code], node, **expect)


def write_scenario(directory, steps, cluster=None, **keys):
    scenario = {"scenario": "s", "cluster": cluster or {"nodes": 1}, **keys, "steps": [{"start": "all"}, *steps]}
    (directory / "s.yaml").write_text(json.dumps(scenario, indent=1))


def run(program, directory, steps, *options, **keys):
    """Requires a strict pass. Returns the lines that the programs printed."""
    write_scenario(directory, steps, **keys)
    done = votesim(program, "run", "--programs", "--strict", "--trace", "trace", *options, "s.yaml", cwd=directory, timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr
    events = map(json.loads, (directory / "trace").read_text().splitlines())
    return [event["line"] for event in events if "line" in event and "program" in event]


def compile_c(directory, name, source, *flags):
    subprocess.run(["gcc", "-D_GNU_SOURCE", "-pthread", "-xc", "-", *flags, "-o", directory / name], input=source, text=True, check=True)
