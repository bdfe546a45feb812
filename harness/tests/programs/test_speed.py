"""--speed: programs follow the real clock, on the system call engine or, where that is unavailable, on the preload engine."""

import os
import pty
import select
import subprocess
import time

import pytest

from harness.support import ROOT, need, votesim

pytestmark = pytest.mark.needs("a compiler, Debian's shell and tools, corosync")

PARTITION = """\
scenario: tcp
tags: [program-running]
cluster: {nodes: 3}
programs:
  server: {node: 1, run: [python3, -c, "import socket; s = socket.create_server(('', 80))\\nwhile 1: s.accept()[0].sendall(b'hello')"]}
steps:
  - start: all
  - run: server
  - wait: 2s
  - partition: [[1, 2], [3]]
  - run: {node: 3, command: &ask [python3, -c, "import socket; print(socket.create_connection(('node1', 80), 2).recv(9))"]}
    expect: {exit: 1, output: [timed out]}
  - run: {node: 2, command: *ask}
    expect: {exit: 0, output: [hello]}
  - heal: all
  - run: {node: 3, command: *ask}
    expect: {exit: 0, output: [hello]}
"""


def write_scenario(tmp_path, *steps: str) -> str:
    path = tmp_path / "s.yaml"
    path.write_text("scenario: s\ncluster: {nodes: 2}\nsteps:\n  - start: all\n" + "".join(f"  - {step}\n" for step in steps))
    return str(path)


@pytest.fixture(params=["system call engine", "preload engine"])
def command(request, program, tmp_path) -> list[str]:
    """votesim, on a host that can or cannot intercept system calls."""
    if request.param == "system call engine":
        return [program]
    subprocess.run(["gcc", f"{ROOT}/harness/tests/data/anything/refuse.c", "-o", tmp_path / "refuse"], check=True)
    return [str(tmp_path / "refuse"), "filter", program]


@pytest.mark.parametrize("options", [(), ("--real",)], ids=["simulated", "real"])
def test_a_partition_cuts_tcp_between_programs(program, tmp_path, options):
    if options:
        need("corosync", "corosync")
    (tmp_path / "tcp.yaml").write_text(PARTITION)
    done = votesim(program, "run", "--programs", "--speed", "20", *options, "tcp.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize("speed, seconds", [("0.5", "0.5"), ("40", "40")])
def test_a_sleep_takes_its_time_divided_by_the_speed(command, tmp_path, speed, seconds):
    start = time.monotonic()
    done = votesim(command, "exec", write_scenario(tmp_path), "--node", "1", "--wait", "--speed", speed, "--", "sleep", seconds)
    assert done.returncode == 0, done.stderr
    assert 0.95 < time.monotonic() - start < 20


def test_a_shell_on_a_terminal_is_interactive(command, tmp_path):
    """Input arrives while all programs are blocked and no event is due for a day. Ctrl-C ends only the shell's job."""
    pid, terminal = pty.fork()
    if pid == 0:
        os.execve(command[0], [*command, "exec", write_scenario(tmp_path), "--node", "2", "--wait", "--speed", "5", "--", "bash", "--norc"],
                  {**os.environ, "PS1": "ready> "})

    def expect(text: bytes) -> None:
        output = b""
        while text not in output:
            assert select.select([terminal], [], [], 20)[0], output
            output += os.read(terminal, 4096)

    try:
        expect(b"ready> ")
        time.sleep(0.2)
        os.write(terminal, b"sh -c 'hostname; exec sleep 9999'\n")
        expect(b"node2")
        os.write(terminal, b"\x03")
        expect(b"ready> ")
        os.write(terminal, b"echo status $?\n")
        expect(b"status 130")
        os.write(terminal, b"exit 7\n")
        expect(b"exit")
    except BaseException:
        os.kill(pid, 9)
        raise
    finally:
        status = os.waitpid(pid, 0)[1]
        os.close(terminal)
    assert os.waitstatus_to_exitcode(status) == 7


def test_the_clock_and_corosync_continue_while_a_program_computes(command, tmp_path):
    need("corosync-quorumtool", "corosync")
    script = "timeout 1 sh -c 'while :; do :; done'; echo $?; while :; do :; done & sleep 0.3; corosync-quorumtool -s; kill $!"
    start = time.monotonic()
    done = votesim(command, "exec", write_scenario(tmp_path), "--node", "1", "--wait", "--speed", "10", "--", "sh", "-c", script)
    assert done.returncode == 0 and done.stdout.startswith("124\n") and "Quorum provider:" in done.stdout, done
    assert 0.8 < time.monotonic() - start < 10  # not at ten times the speed, and without the ten seconds of still time
