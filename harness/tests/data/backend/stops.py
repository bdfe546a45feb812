"""Processes that stop and continue each other and themselves. The output is the same as on a real host."""

import ctypes
import os
import signal
import threading
import time
from collections.abc import Callable

START = time.monotonic()
LIBC = ctypes.CDLL(None, use_errno=True)


def report(*words: object) -> None:
    print(*words, int(time.monotonic() - START), flush=True)


def child(work: Callable[[], object]) -> int:
    pid = os.fork()
    if pid == 0:
        work()
        time.sleep(1)
        os._exit(3)
    return pid


def wait(pid: int) -> str | int:
    status = os.waitpid(pid, os.WUNTRACED | os.WCONTINUED)[1]
    if os.WIFSTOPPED(status):
        return signal.Signals(os.WSTOPSIG(status)).name
    return "continued" if os.WIFCONTINUED(status) else os.waitstatus_to_exitcode(status)


def resume(pid: int) -> str | int:
    time.sleep(2)
    os.kill(pid, signal.SIGCONT)
    return wait(pid)


def stop_when_unblocked() -> None:
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTSTP])
    os.kill(os.getpid(), signal.SIGTSTP)
    report("not yet")
    signal.pthread_sigmask(signal.SIG_UNBLOCK, [signal.SIGTSTP])


def late() -> None:
    time.sleep(1)
    report("a thread")


def two_threads() -> None:
    threading.Thread(target=late).start()
    time.sleep(3)


def whole_group() -> None:
    os.setpgid(0, 0)
    inner = child(lambda: None)
    os.killpg(0, signal.SIGSTOP)
    report("inner", wait(inner), wait(inner))


time.sleep(0.5)  # times are rounded down, so keep them in the middle of a second
for name, work, number in (
    ("from outside", lambda: time.sleep(1), signal.SIGSTOP),
    ("from outside, catchable", lambda: time.sleep(1), signal.SIGTSTP),
    ("by itself", lambda: os.kill(os.getpid(), signal.SIGSTOP), 0),
    ("by itself, catchable", lambda: signal.raise_signal(signal.SIGTTIN), 0),
    ("when unblocked", stop_when_unblocked, 0),
    ("poll", lambda: report("poll", LIBC.poll(None, 0, 3000)), signal.SIGSTOP),
    ("epoll", lambda: report("epoll", LIBC.epoll_wait(LIBC.epoll_create1(0), ctypes.create_string_buffer(64), 1, 9000), ctypes.get_errno()), signal.SIGSTOP),
    ("threads", two_threads, signal.SIGSTOP),
):
    pid = child(work)
    if number:
        time.sleep(0.1)
        os.kill(pid, number)
    report(name, wait(pid))
    report(name, os.waitpid(pid, os.WNOHANG)[0], resume(pid), wait(pid))

pid = child(whole_group)
report("group", wait(pid))
time.sleep(2)
os.killpg(pid, signal.SIGCONT)
report("group", wait(pid), wait(pid))

pid = child(lambda: time.sleep(100))
os.kill(pid, signal.SIGSTOP)
report("terminated", wait(pid))
os.kill(pid, signal.SIGTERM)
time.sleep(1)
report("terminated", os.waitpid(pid, os.WNOHANG)[0])
os.kill(pid, signal.SIGCONT)
time.sleep(0.1)
report("terminated", wait(pid))

pid = child(lambda: time.sleep(100))
os.kill(pid, signal.SIGSTOP)
report("killed", wait(pid))
os.kill(pid, signal.SIGKILL)
report("killed", wait(pid))
