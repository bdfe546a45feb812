"""A failure says why a program is stuck, and a node says what it does not simulate."""

import shutil

import pytest

from harness.support import missing, votesim

from .machine_runs import command, compile_c, python, run, write_scenario

pytestmark = pytest.mark.needs("namespaces, a C compiler")

READS_FOR_EVER = "mkfifo /tmp/answer; exec 3<>/tmp/answer; cat <&3"


def report(program, tmp_path, steps, *options, **keys):
    write_scenario(tmp_path, steps, **keys)
    done = votesim(program, "run", "--programs", "--strict", *options, "s.yaml", cwd=tmp_path, timeout=300)
    assert done.returncode == 1, done.stdout + done.stderr
    return " ".join((done.stdout + done.stderr).split())


def test_each_program_has_its_own_last_lines(program, tmp_path):
    programs = {"quiet": {"node": 1, "run": "echo leader; sleep 100"}, "loud": {"node": 1, "run": "while sleep 0.2; do echo noise; done"}}
    steps = [{"run": "loud"}, {"run": "quiet"}, {"wait": "3s", "expect": {"output": {"quiet": ["follower"]}}}]
    assert 'its last lines: "leader"' in report(program, tmp_path, steps, programs=programs)


@pytest.mark.parametrize("steps", [
    [{"run": {"node": 1, "timeout": "10s", "command": READS_FOR_EVER}}],
    [{"run": "reader"}, {"wait": "3s", "expect": {"exit": {"reader": 0}}}],
    [{"run": "reader", "expect": {"within": "3s", "exit": {"reader": 0}}}]], ids=["timeout", "wait", "within"])
def test_a_program_that_does_not_exit_is_shown_in_its_call(program, tmp_path, steps):
    text = report(program, tmp_path, steps, "--record", "recording", programs={"reader": {"node": 1, "run": READS_FOR_EVER}})
    assert "waits for input in read() of /tmp/answer, 'sh' (pid 2) waits for a child to exit in wait4()" in text
    assert "in read() of /tmp/answer" in " ".join(votesim(program, "run", "recording", cwd=tmp_path).stderr.split())


AGENT = """#!/bin/sh
case $1 in
meta-data) echo '<resource-agent name="slow"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
start) echo "waiting for the volume" >&2; sleep 1000 ;;
monitor) exit 7 ;;
esac
"""
CIB = """<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/><nodes/><resources>
<primitive id="db" class="ocf" provider="test" type="slow"><operations><op id="start" name="start" interval="0" timeout="20s"/></operations></primitive>
</resources><constraints/></configuration><status/></cib>"""


def test_a_resource_that_runs_nowhere_has_its_operation_and_output(program, tmp_path):
    if not shutil.which("pacemakerd", path="/usr/sbin"):
        missing("Pacemaker", "pacemaker")
    (tmp_path / "agents/test").mkdir(parents=True)
    (tmp_path / "agents/test/slow").write_text(AGENT)
    (tmp_path / "agents/test/slow").chmod(0o755)
    (tmp_path / "cib.xml").write_text(CIB)
    text = report(program, tmp_path, [{"wait": "1s", "expect": {"resources": {"db": [1]}}}],
                  pacemaker={"cib": "cib.xml", "fencing": "votesim", "agents": "agents"})
    assert "db runs on no node; its start on node1: Timed" in text and "waiting for the volume" in text, text


def test_fuse_is_named(program, tmp_path):
    assert "cannot mount FUSE" in report(program, tmp_path, [command("! cat /dev/fuse")])


@pytest.mark.parametrize("child", ['execl("/no/such/agent", "agent", NULL); failed = 1; _exit(127);', 'sleep(1); execl("/bin/true", "true", NULL);'])
def test_a_vfork_that_matters_is_a_warning(program, tmp_path, child):
    compile_c(tmp_path, "p", f"#include <unistd.h>\n#include <sys/wait.h>\nvolatile int failed;\nint main(void) {{ if (!vfork()) {{ {child} }} wait(0); }}")
    assert "called vfork()" in report(program, tmp_path, [command(["./p"])])


def test_a_failed_exec_of_a_shell_or_python_is_no_warning(program, tmp_path):
    run(program, tmp_path, [command("/etc/passwd; true"), python("import subprocess\ntry: subprocess.run('/no/such/agent')\nexcept OSError: pass")])


def test_a_loop_of_file_changes_lets_time_pass(program, tmp_path):
    code = ("import os, time\nend, count = time.time() + 1, 0\nwhile time.time() < end:\n"
            "    os.mkdir('/run/d'); os.rmdir('/run/d'); count += 2\nprint(count)")
    assert 20000 < int(run(program, tmp_path, [python(code)])[0]) < 30000


def test_without_inherit_env_the_terminal_does_not_matter(program, tmp_path, monkeypatch):
    first = run(program, tmp_path, [command("env")], inherit_env=False)
    monkeypatch.setenv("ANOTHER_TERMINAL", "1")
    assert run(program, tmp_path, [command("env")], inherit_env=False) == first
    assert "ANOTHER_TERMINAL=1" in run(program, tmp_path, [command("env")])


@pytest.mark.parametrize("header, quoted", [("goroutine 5 [running]:", '"panic: no leader", "restarting"'), ("other", '"main.f(...)"')])
def test_the_stacks_of_go_do_not_displace_a_panic_from_the_last_lines(program, tmp_path, header, quoted):
    (tmp_path / "out").write_text(f"panic: no leader\n{header}\nmain.f(...)\n\t/src/p.go:3 +0x2a\ncreated by main.main\nrestarting\n")
    write_scenario(tmp_path, [command("cat out", exit=1)])
    assert f"its last lines: {quoted}" in votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path).stderr
