"""What one thread or process does and another one waits for, one after the other, a second apart: prints when each was noticed."""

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


def tell(what: str) -> None:
    print(what, round(time.time() - BEGIN, 2), flush=True)


def after_a_second(do: Callable[[], object], in_child: bool) -> None:
    """By another process, or by another thread."""
    if not in_child:
        threading.Timer(1, do).start()
    elif os.fork() == 0:
        time.sleep(1)
        do()
        time.sleep(5)  # its end would be noticed, too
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
        tell(f"{who}: eventfd")

        epoll, (one, other) = select.epoll(), socket.socketpair()
        other.send(b"x")
        after_a_second(lambda: epoll.register(one, select.EPOLLIN), in_child)
        epoll.poll(3)
        tell(f"{who}: a socket joins an epoll")

        one, other = socket.socketpair()
        fill(one)
        after_a_second(lambda: empty(other), in_child)
        poll(one.fileno(), select.POLLOUT)
        tell(f"{who}: room to write")

        file = f"/tmp/noticed-{os.getpid()}-{who}"
        holder = os.open(file, os.O_RDWR | os.O_CREAT)
        fcntl.flock(holder, fcntl.LOCK_EX)
        if not in_child:  # the lock stays as long as somebody has it open
            after_a_second(lambda: os.close(holder), in_child)
            fcntl.flock(os.open(file, os.O_RDWR), fcntl.LOCK_EX)
            tell(f"{who}: a lock, by close()")

        libc = ctypes.CDLL(None)
        watch = libc.inotify_init()
        libc.inotify_add_watch(watch, file.encode(), 2)  # IN_MODIFY
        writer = os.open(file, os.O_WRONLY)
        after_a_second(lambda: os.write(writer, b"x"), in_child)
        poll(watch)
        tell(f"{who}: a file that is written to")

        udp = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        epoll = select.epoll()
        epoll.register(udp, select.EPOLLIN)
        udp.bind(("127.0.0.1", 7000 + in_child))
        after_a_second(lambda: socket.socket(socket.AF_INET, socket.SOCK_DGRAM).sendto(b"x", ("127.0.0.1", 7000 + in_child)), in_child)
        epoll.poll(3)
        tell(f"{who}: a datagram")


def fill(one: socket.socket) -> None:
    """Until nothing more can be written."""
    with contextlib.suppress(BlockingIOError):
        while one.send(bytes(4096), socket.MSG_DONTWAIT):
            pass


def empty(one: socket.socket) -> None:
    with contextlib.suppress(BlockingIOError):
        while one.recv(1 << 20, socket.MSG_DONTWAIT):
            pass


if __name__ == "__main__":
    main()
