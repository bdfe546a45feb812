"""Messages to syslog and the journal are their program's output, on both engines, and without namespaces."""

import socket
import subprocess

import pytest

from harness.support import ROOT, votesim

from .machine_runs import command, python, run, write_scenario
from .test_anything import BUILT, build
from .test_isolation import FORBIDDEN

pytestmark = pytest.mark.needs("namespaces")

LINES = [f"line {i}" for i in range(30)]
PYTHON = """import logging, logging.handlers
logging.basicConfig(format="%(message)s", handlers=[logging.handlers.SysLogHandler("/dev/log")])
for i in range(30): logging.error("line %d", i)"""


@pytest.fixture(scope="module")
def logs(tmp_path_factory):
    path = tmp_path_factory.mktemp("logs") / "logs"
    subprocess.run(["gcc", "-O1", "-D_FORTIFY_SOURCE=2", f"{ROOT}/harness/tests/data/daemons/logs.c", "-lqb", "-l:libsystemd.so.0", "-o", path], check=True)
    return str(path)


def with_mock_log(directory):
    """A host without namespaces, whose /dev/log and journal lead to DIRECTORY/log."""
    script = f"""mkdir dev; mount --rbind /dev dev; mount -t tmpfs dev /dev; mount -t tmpfs run /run; mkdir -p /dev/shm /run/systemd/journal
        for name in null zero urandom; do touch /dev/$name; mount --bind dev/$name /dev/$name; done; mount -t tmpfs covered dev
        ln -s {directory}/log /dev/log; ln -s /dev/log /run/systemd/journal/socket; logger control; exec "$@" """
    return [*FORBIDDEN, "sh", "-ec", script, "sh"]


@pytest.mark.parametrize("engine", ["system calls", "preload", "running"])
@pytest.mark.parametrize("has_namespaces", [True, False])
def test_each_client_is_heard_once_and_the_host_hears_nothing(program, tmp_path, logs, engine, has_namespaces):
    modes = ["glibc", "perror", "libqb", "libqb-both", "journal"]
    steps = [command([logs, mode]) for mode in modes] + [python(PYTHON), command("seq -f 'line %g' 0 29 | env -i logger")]
    steps += [{"run": "app"}, {"wait": "3s", "expect": {"output": {"app": LINES[-1:]}}}]
    wrapper = [] if has_namespaces else with_mock_log(tmp_path)
    if engine == "preload":
        wrapper += [build("refuse", "cc", "-o", f"{BUILT}/refuse", "refuse.c"), "filter"]
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM | socket.SOCK_NONBLOCK) as host_log:
        host_log.bind(str(tmp_path / "log"))
        lines = run([*wrapper, program], tmp_path, steps, "--time", "running" if engine == "running" else "still", stream="error_line",
                    programs={"app": {"node": 1, "run": [logs, "forks"]}}, never={"output": {"app": ["masked"]}})
        if not has_namespaces:
            assert host_log.recv(999).endswith(b"control")
            pytest.raises(BlockingIOError, host_log.recv, 999)
    assert [line.removeprefix("logs: ") for line in lines] == LINES * 8


def test_only_the_header_is_dropped(program, tmp_path):
    datagrams = {
        b"<13>Jan  1 00:00:00 node1 my app[7]: error: a\n": "error: a",
        b"<14>error: b\0": "error: b",
        b"<14>app[7]: c\0": "c",
        b"<14>bad value[7]: d": "bad value[7]: d",
        b"<14>2030-01-01T00:00:00Z node1 app[7]: e\n": "e",
        b'<14>1 2030-01-01T00:00:00Z node1 app - - [a b="\\] "][c] \xef\xbb\xbff': "f",
        b"<14>1 node has left": "1 node has left",
        b"PRIORITY=6\nMESSAGE_ID=1\nMESSAGE=g\n": "g",
        b"MESSAGE\n\0\xff\xff\xff\xff\xff\xff\xff": "MESSAGE",
        b"<>: ": ": ",
        b"<1": "<1",
    }
    code = f"from socket import *\nfor data in {[b'', *datagrams]}: socket(AF_UNIX, SOCK_DGRAM).sendto(data, '/dev/log')"
    assert run(program, tmp_path, [python(code)], stream="error_line") == list(datagrams.values())


def test_messages_keep_their_order_and_their_repetitions(program, tmp_path):
    step = command("test -S /dev/log && logger a; logger b; echo b >&2; logger b; echo c >&2; sleep 1; logger c")
    assert run(program, tmp_path, [step], "--twice", stream="error_line") == ["a", "b", "b", "c", "c"]


def test_each_program_has_its_own_messages_also_after_a_crash(program, tmp_path):
    programs = {name: {"node": "all", "boot": True, "user": user, "run": f"logger {name} on $(hostname); sleep 999"}
                for name, user in (("a", "root"), ("b", "daemon"))}
    steps = [{"crash": 2}, {"start": 2, "expect": {"output": {"a@2": ["a on node2"], "b@2": ["b on node2"]}}}]
    tmp_path.chmod(0o755)
    run(program, tmp_path, steps, cluster={"nodes": 2}, programs=programs, never={"output": {"a": ["b on"], "b": ["a on"]}})


def test_a_syslog_daemon_of_the_scenario_gets_the_messages(program, tmp_path):
    code = """import os, socket
os.unlink("/dev/log"); log = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM); log.bind("/dev/log")
os.system("logger hello"); print("got", log.recv(99).split()[-1].decode())"""
    assert run(program, tmp_path, [python(code)]) == ["got hello"]


def test_exec_prints_the_messages(program, tmp_path):
    write_scenario(tmp_path, [{"wait": "1s"}])
    done = votesim(program, "exec", "s.yaml", "--node", "1", "--", "logger", "hello", cwd=tmp_path)
    assert (done.returncode, done.stderr) == (0, "hello\n")


@pytest.mark.parametrize("log", ["syslog.syslog(line)", "logging.error(line)", "os.write(fd, line.encode())", "os.writev(fd, [line.encode()])"])
def test_a_full_queue_of_messages_keeps_the_order_without_interception(program, tmp_path, log):
    """Without namespaces the queue has the host's length, often 10."""
    script = PYTHON.rpartition("\n")[0] + f"""
import os, syslog
fd = logging.root.handlers[0].socket.fileno()
for i in range(0, 600, 2): line = str(i); {log}; os.write(2, b'%d\\n' % (i + 1))"""
    wrapper = [*with_mock_log(tmp_path), build("refuse", "cc", "-o", f"{BUILT}/refuse", "refuse.c"), "filter"]
    assert run([*wrapper, program], tmp_path, [python(script)], stream="error_line") == list(map(str, range(600)))
