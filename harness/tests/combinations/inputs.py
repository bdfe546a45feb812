"""A passing and a failing input for each command. Options are not listed here: cases.py takes them from the option table."""

import pathlib
import shutil
import subprocess
from collections.abc import Callable
from dataclasses import dataclass, field

from harness.support import ROOT

Votesim = Callable[..., subprocess.CompletedProcess]

BUILT_IN, REAL_CORE, REAL = "built-in", "real-core", "real"
NAME = "subject"

PASSING = f"""\
scenario: {NAME}
description: The other node stops.
tags: [{NAME}]
cluster: {{nodes: 2}}
steps:
  - start: all
  - trackstart: {{node: 1, client: app}}
  - stop: 2
    expect: {{quorate: {{1: false}}}}
"""
FAILING = PASSING.replace("1: false", "1: true")
# Every backend skips it: the built-in core lacks --programs, and the others cannot perform `profile`.
SKIPPED = PASSING.replace("{nodes: 2}", "{nodes: 2, profile: documented}")  # only the built-in core can run it
WITH_PROGRAM = PASSING.replace("steps:", "programs: {p: {node: 1, run: [sh, -c, 'echo 1 > /var/kept']}}\nsteps:") + "  - run: p\n  - wait: 1s\n"
CIB = """\
<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0"><configuration>
<crm_config/>
<nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
<resources><primitive id="r" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="m" name="monitor" interval="10s"/></operations></primitive>
<primitive id="f" class="stonith" type="fence_virsh"><instance_attributes id="a"><nvpair id="h" name="pcmk_host_list" value="n1 n2"/>
<nvpair id="d" name="pcmk_delay_base" value="n1:15s;n2:0s"/></instance_attributes></primitive></resources><constraints/>
</configuration><status/></cib>
"""


def conf(nodes: int, quorum: str = "") -> str:
    listed = "".join(f"node {{\nname: n{node}\nring0_addr: 10.0.0.{node}\nnodeid: {node}\n}}\n" for node in range(1, nodes + 1))
    return f"totem {{\nversion: 2\ncluster_name: c\n}}\nnodelist {{\n{listed}}}\nquorum {{\nprovider: corosync_votequorum\n{quorum}}}\n"


FILES = {
    "votesim.yaml": "test: {scenarios: [pass.yaml]}\n",
    "pass.yaml": PASSING,
    "fail.yaml": FAILING,
    "skipping/pass.yaml": PASSING,
    "skipping/skipped.yaml": SKIPPED,
    "program.yaml": WITH_PROGRAM,
    "invalid.yaml": PASSING.replace("stop:", "stopp:"),
    "suspicious.yaml": PASSING + "  - heal: all\n",
    "unformatted.yaml": PASSING.replace("{nodes: 2}", "{nodes:   2}"),
    "one-node.yaml": "scenario: s\ncluster: {nodes: 1}\nsteps: [start: all, trackstart: {node: 1, client: app}]\n",
    "pass.conf": conf(2),
    "fail.conf": conf(4, "auto_tie_breaker: 1\n"),  # the defect atb-two-tie-breakers
    "tie.yaml": "scenario: s\ncluster: {nodes: 4, quorum: {auto_tie_breaker: 1}}\nsteps: [start: all]\n",  # likewise
    "three.conf": conf(3),
    "two-node.conf": conf(2, "two_node: 1\n"),
    "cib.xml": CIB,
    "durations.txt": "r start 2\n",
    "crashes.py": "import ctypes as c, os\nc.CDLL('libvotequorum.so.8').votequorum_initialize(c.byref(c.c_uint64()), None)\nos.abort()\n",
    "probe.baseline": "# votesim baseline 1\n",
    "empty.log": "",
    "shared/file": "",
}
LOGS = [f"logs/node{node}.log" for node in (1, 2, 3)]


@dataclass(frozen=True)
class Input:
    name: str
    operands: tuple[str, ...]
    status: int  # without any option
    options: dict[str, str | None] = field(default_factory=dict, hash=False)  # that keep it short, unless a case has its own value
    program: tuple[str, ...] = ()  # after "--"


def given(name: str, operands: str, status: int, program: tuple[str, ...] = (), /, **options: str | None) -> Input:
    return Input(name, tuple(operands.split()), status, options, program)


SCENARIOS = [given("passing", "pass.yaml", 0), given("failing", "fail.yaml", 1)]
LOG_INPUTS = [given("passing", " ".join(LOGS), 0), given("invalid", "empty.log", 2)]
# By the form of the command, in the order of the option table.
INPUTS = {
    "init": [given("invalid", "", 2)],  # FILES has a project
    "test": [given("project", "", 0), *SCENARIOS, given("invalid", "invalid.yaml", 2)],
    "run": [*SCENARIOS, given("skipping", "skipping", 0), given("invalid", "invalid.yaml", 2),
            given("program", "program.yaml", 0, programs=None)],
    # A client that crashes at once gets a single scenario, which keeps this short.
    "probe": [given("failing", "", 1, ("/usr/bin/python3", "-S", "crashes.py")), given("invalid", "", 2, ("true",))],
    "coverage": [given("passing", "covered", 0), given("invalid", "empty.log", 2)],
    "check": [given("passing", "pass.yaml pass.conf", 0), given("invalid", "invalid.yaml", 2)],
    "lint": [given("passing", "pass.yaml", 0), given("failing", "suspicious.yaml", 1)],
    "fmt": [given("passing", "pass.yaml", 0), given("failing", "unformatted.yaml", 1, check=None)],
    "new": [given("passing", "", 0, feature="none"), given("named", "", 0, name="n"), given("conf", "pass.conf", 0), given("invalid", "empty.log", 2)],
    "rules": [given("passing", "I1", 0), given("invalid", "no-such-rule", 2)],
    "replay": [given("passing", "pass.yaml", 0, command="end"), given("failing", "fail.yaml", 1, command="end")],
    "shrink": [given("passing", "pass.yaml", 1), given("failing", "fail.yaml", 0)],
    "exec": [given("passing", "pass.yaml", 0, ("true",), node="1"), given("failing", "fail.yaml", 1, ("true",), node="1")],
    "explore": [given("passing", "three.conf", 0, depth="1"), given("failing", "tie.yaml", 1, depth="2")],
    "explore --cib": [given("passing", "two-node.conf", 0, cib="cib.xml", depth="1", seeds="1"),
                      given("failing", "pass.conf", 1, cib="cib.xml", depth="1", seeds="1")],
    "swarm": [given("passing", "pass.conf", 0, runs="20"), given("failing", "fail.conf", 1, runs="60"), given("random", "", 0, runs="2", seed="1")],
    "campaign": [given("passing", "pass.conf", 0, runs="20", output="out/campaign"), given("failing", "fail.conf", 1, runs="60", output="out/campaign"),
                 given("random", "", 0, runs="2", seed="1", output="out/campaign")],
    "diagnose": LOG_INPUTS,
    "record": LOG_INPUTS,
    "explain": [given("passing", "one-node.yaml", 0, recording="one-node.trace"), given("failing", "one-node.yaml", 1, recording="wrong.trace")],
    "doctor": [given("passing", "", 0)],
    "bench": [given("passing", "changes", 0, changes="10"), given("invalid", "other", 2)],
}
# With real daemons, searches inject faults into a scenario, whose own expectation makes it the failing one.
REAL_INPUTS = {
    "explore": [given("passing", "pass.yaml", 0, step="2"), given("failing", "fail.yaml", 1, step="2")],
    "swarm": [given("passing", "pass.yaml", 0, runs="1"), given("failing", "fail.yaml", 1, runs="1")],
    "campaign": [given("passing", "pass.yaml", 0, runs="1", output="out/campaign"), given("failing", "fail.yaml", 1, runs="1", output="out/campaign")],
}


def write_all(directory: pathlib.Path, run: Votesim) -> None:
    for name, text in FILES.items():
        (directory / name).parent.mkdir(exist_ok=True)
        (directory / name).write_text(text)
    shutil.copytree(f"{ROOT}/harness/tests/data/logs/crash", directory / "logs")
    assert run("run", "one-node.yaml", "--trace", "one-node.trace").returncode == 0
    (directory / "wrong.trace").write_text((directory / "one-node.trace").read_text().replace('"quorate":1', '"quorate":0'))
    assert run("swarm", "pass.conf", "--runs=20", "--findings=pass.findings").returncode == 0
    assert run("run", "pass.yaml", "--coverage=covered").returncode == 0
