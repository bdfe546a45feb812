"""The programs in differential/ print the result of each system call, and must print the same natively and on a virtual node."""

import difflib
import pathlib
import socket
import subprocess
import sys

import pytest

from harness.support import BACKEND_DRIVER, need

from .test_backend import output_of, run_backend

pytestmark = pytest.mark.needs("a C compiler")

HERE = pathlib.Path(__file__).parent / "differential"


def build(source, directory):
    program = str(directory / source.stem)
    subprocess.run(["gcc", "-Wall", "-Wextra", "-pthread", "-fexceptions", "-o", program, source], check=True)
    return program


def assert_same_as_native(events, *command):
    native = subprocess.run(command, capture_output=True, text=True, timeout=120, stdin=subprocess.DEVNULL)
    assert native.returncode == 0 and native.stdout.count("\n") > 2, native.stdout
    differences = "\n".join(difflib.unified_diff(native.stdout.splitlines(), output_of(events), "native", "node", n=2, lineterm=""))
    assert not differences, differences


@pytest.fixture(autouse=True)
def without_ipv6_where_the_host_has_none(monkeypatch):
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        monkeypatch.setenv("DIFFERENTIAL_NO_IPV6", "1")


@pytest.fixture(autouse=True)
def urgent_data_inline_where_the_host_has_none(monkeypatch):
    one, other = socket.socketpair()
    with one, other:
        try:
            one.send(b"!", socket.MSG_OOB)
        except OSError:
            monkeypatch.setenv("DIFFERENTIAL_URGENT_INLINE", "1")


@pytest.mark.parametrize("source", sorted(HERE.glob("*.c")), ids=lambda source: source.stem)
def test_a_node_answers_as_the_kernel_does(source, tmp_path):
    program = build(source, tmp_path)
    events = run_backend("--", program)
    assert_same_as_native(events, program)
    assert run_backend("--", program) == events


def strace_frequent_calls(directory, calls, signals):
    """What strace shows of these calls and signals while a program on a node calls getpid() 20,000 times."""
    need("strace", "strace")
    code = "import os\nfor _ in range(20000): os.getpid()"
    strace = ["strace", "-f", "-e", f"trace={calls}", "-e", f"signal={signals}", "-o", directory / "strace"]
    subprocess.run([*strace, BACKEND_DRIVER, "--", sys.executable, "-S", "-c", code], check=True, capture_output=True)
    return (directory / "strace").read_text()


def test_frequent_calls_stop_trapping(tmp_path):
    assert 32 < strace_frequent_calls(tmp_path, "none", "SIGSYS").count("--- SIGSYS") < 2000


def test_frequent_calls_that_do_not_wait_leave_the_signal_mask_alone(tmp_path):
    assert 0 < strace_frequent_calls(tmp_path, "rt_sigprocmask", "none").count("rt_sigprocmask(") < 2000


def test_the_preload_engine_follows_a_duplicated_timerfd(tmp_path):
    command = build(HERE / "timers.c", tmp_path), "timers_through_libc"
    assert_same_as_native(run_backend("-r", "--", *command), *command)


def test_an_overdue_timer_interrupts_a_computation_with_a_warning():
    code = """if True:
        import signal, sys
        signal.signal(signal.SIGALRM, lambda *_: sys.exit("interrupted"))
        signal.setitimer(signal.ITIMER_REAL, 0.05)
        count = 0
        while True:
            count += 1"""
    warning, result = output_of(run_backend("--", sys.executable, "-c", code))
    assert "may not be reproducible" in warning and result == "interrupted"
