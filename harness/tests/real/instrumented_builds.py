"""Builds small instrumented programs, and a corosync that carries an instrumented library, laid out as libtool would."""

import os
import shutil
import subprocess
from pathlib import Path

from harness.support import need

COROSYNC = shutil.which("corosync", path=f"{os.environ['PATH']}:/usr/sbin:/sbin") or "corosync"
WRAPPER = """#! /bin/sh
here=$(dirname "$0")
LD_LIBRARY_PATH="$here/../common_lib/.libs" exec "$here/.libs/corosync" "$@"
"""
# on_send() runs for each datagram that the daemon sends, on_exit_path() when it stops cleanly.
INTERPOSER = """
#include <dlfcn.h>
#include <sys/socket.h>
ssize_t sendmsg(int fd, const struct msghdr *message, int flags)
{
    on_send(message->msg_iovlen ? message->msg_iov[0].iov_len : 0);
    return ((ssize_t (*)(int, const struct msghdr *, int))dlsym(RTLD_NEXT, "sendmsg"))(fd, message, flags);
}
void qb_loop_stop(void *loop)
{
    on_exit_path();
    ((void (*)(void *))dlsym(RTLD_NEXT, "qb_loop_stop"))(loop);
}
"""


def compile_c(directory: Path, compiler: str, *arguments: str) -> None:
    """`compiler` includes its flags."""
    command = compiler.split()
    need(command[0], command[0])
    subprocess.run([*command, "-g", "-w", "-D_GNU_SOURCE", *arguments], cwd=directory, check=True)


def corosync_tree(tree: Path, compiler: str, source: str) -> None:
    """`source` defines on_send(size) and on_exit_path(), and becomes common_lib/probe.c."""
    need(COROSYNC, "corosync")
    need("patchelf", "patchelf")
    for directory in ("exec/.libs", "common_lib/.libs"):
        (tree / directory).mkdir(parents=True)
    (tree / "common_lib/probe.c").write_text(source + INTERPOSER, encoding="utf-8")
    compile_c(tree / "common_lib", compiler, "-fPIC", "-c", "-o", ".libs/probe.o", "probe.c")
    compile_c(tree / "common_lib", compiler, "-shared", "-o", ".libs/libprobe.so", ".libs/probe.o")
    shutil.copy(COROSYNC, tree / "exec/.libs/corosync")
    subprocess.run(["patchelf", "--add-needed", "libprobe.so", "exec/.libs/corosync"], cwd=tree, check=True)
    (tree / "exec/corosync").write_text(WRAPPER, encoding="utf-8")
    (tree / "exec/corosync").chmod(0o755)


def line_of(source: str, marker: str) -> int:
    """The number of the only line that contains the marker."""
    [number] = [number for number, line in enumerate(source.split("\n"), 1) if marker in line]
    return number
