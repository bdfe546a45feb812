"""The advice table of sim/advice, for tests."""

import json
import subprocess
from typing import Any

from harness.support import ROOT


def advice_rows(**values: str) -> dict[str, dict[str, Any]]:
    """Each row by its name, with these values for its placeholders."""
    arguments = [word for pair in values.items() for word in pair]
    done = subprocess.run([f"{ROOT}/build/sim/advice/tool_advice", *arguments], capture_output=True, text=True, check=True)
    return {row["id"]: row for row in map(json.loads, done.stdout.splitlines())}


def commands_of(name: str, tool: str = "command", /, **values: str) -> list[str]:
    """A row's commands in order. `tool` is "command" for pcs, or "crmsh"."""
    return [step[tool] for step in advice_rows(**values)[name]["steps"] if step[tool]]
