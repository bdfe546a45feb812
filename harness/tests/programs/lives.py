"""Runs the client lives.c, started in several ways and on each backend."""

import functools
import json
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from harness.support import ROOT, votesim

from .client_programs import build_client

# The supervisor restarts its daemon too late for any scenario.
STARTS = {"foreground": "./lives {}", "forked": "./lives detaches {}", "piped": "./lives {} 2>&1 | cat", "supervised": "sh supervise.sh ./lives {}"}
BACKENDS: dict[str, list[str]] = {"built-in": [], "real-core": ["--real-core"], "real": ["--real"], "preload": []}
ROLE = {"program": "app", "from": "serving", "until": "suspended"}


@dataclass
class Outcome:
    status: int
    failures: str  # their rules and texts
    warnings: dict[str, str]  # by id

    @property
    def is_clean(self) -> bool:
        return self.status == 0 and not self.warnings


@functools.cache
def prepare(base: Path) -> Path:
    """Returns a directory with the programs."""
    directory = base / "lives"
    directory.mkdir()
    build_client(directory, "lives")
    subprocess.run(["gcc", f"{ROOT}/harness/tests/data/anything/refuse.c", "-o", directory / "refuse"], check=True)
    (directory / "supervise.sh").write_text('while :; do "$@"; sleep 600; done\n')
    return directory


def scenario_of(line: str, steps: list[Any], program: dict[str, Any] | None = None, **keys: Any) -> dict[str, Any]:
    return {"scenario": "lives", "cluster": {"nodes": 3}, "programs": {"app": {"node": 1, "run": line, **(program or {})}}, **keys,
            "steps": [{"start": "all"}, {"run": "app"}, {"wait": "3s"}, *steps]}


def outcome_of(program: str, directory: Path, scenario: dict[str, Any], backend: str = "built-in", *options: str) -> Outcome:
    (directory / "s.yaml").write_text(json.dumps(scenario, indent=1))
    command: str | list[str] = [str(directory / "refuse"), "filter", program] if backend == "preload" else program
    done = votesim(command, "run", "--programs", "--json=-", *BACKENDS[backend], *options, "s.yaml", cwd=directory)
    if done.returncode == 2:
        return Outcome(2, done.stderr, {})
    verdicts = json.loads(done.stdout)["runs"][0]["verdicts"]
    return Outcome(done.returncode, "\n".join(str(list(each.values())) for each in verdicts if not each.get("warning")),
                   {each["warning"]: str(list(each.values())) for each in verdicts if each.get("warning")})
