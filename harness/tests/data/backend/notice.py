"""Once a second, a thread or child process ends a different kind of wait. Prints when each wait ended."""

import contextlib
import ctypes
import fcntl
import os
import select
import socket
import threading
import time
from collections.abc import Callable

BEGIN = time.time()


def report(what: str) -> None:
    print(what, round(time.time() - BEGIN, 2), flush=True)


def after_a_second(do: Callable[[], object], in_child: bool) -> None:
    """Runs `do` in a child process or in another thread."""
    if not in_child:
        threading.Timer(1, do).start()
    elif os.fork() == 0:
        time.sleep(1)
        do()
        time.sleep(5)  # its exit would also end the wait
        os._exit(0)


def poll(fd: int, events: int = select.POLLIN) -> None:
    poller = select.poll()
    poller.register(fd, events)
    poller.poll(3000)


def main() -> None:
    for in_child in (False, True):
        who = "child" if in_child else "thread"
        event = ctypes.CDLL(None).eventfd(0, os.O_CLOEXEC)
        after_a_second(lambda: os.write(event, bytes([1] + 7 * [0])), in_child)
        poll(event)
        report(f"{who}: eventfd")

        epoll, (one, other) = select.epoll(), socket.socketpair()
        other.send(b"x")
        after_a_second(lambda: epoll.register(one, select.EPOLLIN), in_child)
        epoll.poll(3)
        report(f"{who}: a socket joins an epoll")

        one, other = socket.socketpair()
        fill(one)
        after_a_second(lambda: empty(other), in_child)
        poll(one.fileno(), select.POLLOUT)
        report(f"{who}: a socket becomes writable")

        file = f"/tmp/noticed-{os.getpid()}-{who}"
        holder = os.open(file, os.O_RDWR | os.O_CREAT)
        fcntl.flock(holder, fcntl.LOCK_EX)
        if not in_child:  # a child cannot release the lock while the parent has the file open
            after_a_second(lambda: os.close(holder), in_child)
            fcntl.flock(os.open(file, os.O_RDWR), fcntl.LOCK_EX)
            report(f"{who}: a lock, by close()")

        libc = ctypes.CDLL(None)
        watch = libc.inotify_init()
        libc.inotify_add_watch(watch, file.encode(), 2)  # IN_MODIFY
        writer = os.open(file, os.O_WRONLY)
        after_a_second(lambda: os.write(writer, b"x"), in_child)
        poll(watch)
        report(f"{who}: inotify")

        udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        epoll = select.epoll()
        epoll.register(udp, select.EPOLLIN)
        udp.bind(("127.0.0.1", 7000 + in_child))
        after_a_second(lambda: socket.socket(socket.AF_INET, socket.SOCK_DGRAM).sendto(b"x", ("127.0.0.1", 7000 + in_child)), in_child)
        epoll.poll(3)
        report(f"{who}: a datagram")


def fill(one: socket.socket) -> None:
    """Fills the socket's send buffer."""
    with contextlib.suppress(BlockingIOError):
        while one.send(bytes(4096), socket.MSG_DONTWAIT):
            pass


def empty(one: socket.socket) -> None:
    with contextlib.suppress(BlockingIOError):
        while one.recv(1 << 20, socket.MSG_DONTWAIT):
            pass


if __name__ == "__main__":
    main()
