"""A project around harness/tests/data/clients/leader.c, for the tests of `init`, `test` and `probe votesim.yaml`."""

import subprocess
from pathlib import Path

from harness.support import votesim

from .client_programs import CLIENTS

PROGRAMS = "programs:\n  app: {node: all, boot: true, run: ./leader}\n"
ROLE = "vars: {leads: leading}\nneeds_quorum: {program: app, from: '${leads}', until: standby, within: 60s}\n"
FAILOVER = """\
scenario: failover
extends: ../votesim.yaml
cluster: {nodes: 3}
steps:
  - start: all
  - crash: 1
    expect: {within: 20s, output: {app@2: ["${leads}"]}}
"""


class Project:
    def __init__(self, program: str, directory: Path) -> None:
        self.program, self.directory = program, directory

    def build(self, *flags: str) -> "Project":
        subprocess.run(["gcc", *flags, CLIENTS / "leader.c", "-lvotequorum", "-o", self.directory / "leader"], check=True)
        return self

    def write(self, project: str, **scenarios: str) -> "Project":
        (self.directory / "votesim.yaml").write_text(project)
        (self.directory / "tests").mkdir(exist_ok=True)
        for name, text in scenarios.items():
            (self.directory / f"tests/{name}.yaml").write_text(text)
        return self

    def run(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return votesim(self.program, *arguments, cwd=self.directory, timeout=600)
