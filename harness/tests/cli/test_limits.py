"""Very large input is handled, or refused at once with the limit in the message. An interrupt takes effect promptly."""

import resource
import os
import signal
import subprocess
import time

import pytest

from harness.conform.live.processes import stat_fields
from harness.support import votesim
from .test_interrupted import heed_signals
from harness.tests.reports.test_page import conf

LARGE = "\n".join(["totem {", " version: 2", "}", "nodelist {",
                   *(f" node {{\n  ring0_addr: 10.0.{i // 250}.{i % 250 + 1}\n  nodeid: {i}\n }}" for i in range(1, 385)),
                   "}", "quorum {", " provider: corosync_votequorum", "}", ""])
MANY = ", ".join(map(str, range(64)))
REFUSAL_CPU_S = 2


def refused(program, directory, *arguments: str) -> str:
    """Beyond the limit of CPU time the kernel kills votesim, which then has no status 2."""
    done = votesim(program, *arguments, cwd=directory, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_CPU, (REFUSAL_CPU_S, REFUSAL_CPU_S)))
    assert (done.returncode, done.stdout) == (2, "") and done.stderr.count("\n") == 1
    return done.stderr


@pytest.mark.parametrize("command", ["run", "check", "lint"])
def test_a_matrix_of_a_million_steps(program, tmp_path, command):
    """The limit is checked before the matrix is expanded."""
    steps = "  - crash: 3\n  - start: 3\n" * 122
    (tmp_path / "m.yaml").write_text(f"scenario: m\nmatrix: {{a: [{MANY}], b: [{MANY}]}}\ncluster: {{nodes: 3}}\nsteps:\n  - start: all\n"
                                     f"  - wait: ${{a}}ms\n  - wait: ${{b}}ms\n{steps}")
    message = refused(program, tmp_path, command, "m.yaml")
    assert message.startswith("m.yaml:1:1: too large: 4096 runs of 247 steps exceed the limit of 380000 steps per file; ")


@pytest.mark.parametrize("steps, message", [
    ("  - heal\n" * 100001, "m.yaml:4:3: steps: too many (100001): the limit is 100000\n"),
    ("  - repeat: {times: 100000, steps: [repeat: {times: 100000, steps: [heal]}]}\n", "m.yaml:4:69: steps: more than 100000 after expanding repeats\n"),
    ("  - repeat: {times: 40000, steps: [getinfo: {node: all}]}\n", "m.yaml:4:36: steps: more than 100000 after expanding repeats\n"),
], ids=["listed", "repeated", "one for each node"])
def test_too_many_steps(program, tmp_path, steps, message):
    (tmp_path / "m.yaml").write_text("scenario: s\ncluster: {nodes: 3}\nsteps:\n" + steps)
    done = votesim(program, "check", "m.yaml", cwd=tmp_path)
    assert (done.returncode, done.stderr) == (2, message)


def test_a_cib_of_many_resources(program, tmp_path):
    resources = "".join(f'<primitive id="r{i}" class="ocf" provider="heartbeat" type="Dummy"/>' for i in range(30000))
    (tmp_path / "cib.xml").write_text(f'<cib validate-with="pacemaker-3.9"><configuration><crm_config/><nodes/><resources>{resources}</resources>'
                                      "<constraints/></configuration></cib>")
    (tmp_path / "corosync.conf").write_text(conf(2, two_node=1))
    message = refused(program, tmp_path, "explore", "corosync.conf", "--cib", "cib.xml")
    assert message == "cib.xml: this CIB has 30000 resources, and at most 1000 can be simulated: remove some similar ones\n"


def cpu_s_of(pid: int) -> float:
    return sum(map(int, stat_fields(pid)[11:13])) / os.sysconf("SC_CLK_TCK")


@pytest.mark.parametrize("after_s, message", [(1, ""), pytest.param(25, "INTERRUPTED", marks=pytest.mark.full("time"))])
def test_384_nodes_are_interrupted_at_once(program, tmp_path, after_s, message):
    """Both while the report is built and during the search, in which a single event takes seconds."""
    (tmp_path / "large.conf").write_text(LARGE)
    run = subprocess.Popen([program, "explore", "--depth", "64", "large.conf"], cwd=tmp_path, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                           preexec_fn=heed_signals)
    while run.poll() is None and cpu_s_of(run.pid) < after_s:
        time.sleep(0.05)
    run.send_signal(signal.SIGINT)
    out, _ = run.communicate(timeout=10)
    assert run.returncode == -signal.SIGINT and message in out


def test_384_nodes_may_each_have_a_program(program, tmp_path):
    programs = "".join(f"  s{node}: {{node: {node}, run: [sleep, 1s]}}\n" for node in range(1, 385))
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 384}}\nprograms:\n{programs}steps:\n  - start: all\n")
    done = votesim(program, "check", "s.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stderr


@pytest.mark.needs("programs on virtual nodes")
def test_a_low_limit_of_open_files_is_reported(program, tmp_path):
    """With a low hard limit votesim cannot raise the soft one, so it must report the cause."""
    programs = "".join(f"  p{node}: {{node: {node}, run: [sleep, 9]}}\n" for node in range(1, 31))
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 30}}\nprograms:\n{programs}steps:\n  - start: all\n"
                                     + "".join(f"  - {{run: p{node}, settle: false}}\n" for node in range(1, 31)))
    run = subprocess.run([program, "run", "--programs", "s.yaml"], cwd=tmp_path, capture_output=True, text=True, timeout=60,
                         preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (192, 192)))
    output = run.stdout + run.stderr
    assert run.returncode != 0 and "oo many open files" in output and "internal error" not in output
