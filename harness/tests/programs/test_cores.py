"""Core dumps of programs on virtual nodes, as gdb on the host reads them."""

import pathlib
import subprocess

import pytest

from harness.support import need

from .machine_runs import command, compile_c, run

pytestmark = pytest.mark.needs("namespaces, gdb")

SOURCE = """#include <assert.h>
#include <poll.h>
#include <pthread.h>
#include <unistd.h>
static void *waits(void *unused) { pause(); return unused; }
static void *fails(void *unused) { usleep(1000); assert(unused); return unused; }
static void start(void *(*function)(void *)) { pthread_t thread; pthread_create(&thread, NULL, function, NULL); }
static void polls(void) { for (;;) poll(NULL, 0, 1); }
static void crashes(void) { *(volatile int *)0 = 1; }
int main(void) { BODY; }"""


def backtraces(program, directory, body, shell, status, *gdb_commands):
    need("gdb", "gdb")
    if pathlib.Path("/proc/sys/kernel/core_pattern").read_text().strip() != "core":
        pytest.skip("kernel.core_pattern is not 'core'")
    compile_c(directory, "app", SOURCE.replace("BODY", body), "-g")
    run(program, directory, [command(f"ulimit -c unlimited; {shell}", exit=status)])
    gdb = ["gdb", "-nx", "-batch", "-iex", "set solib-search-path .", *(word for text in gdb_commands for word in ("-ex", text))]
    return subprocess.run([*gdb, "app", *directory.glob("core*")], cwd=directory, capture_output=True, text=True, check=True).stdout


@pytest.mark.parametrize("body, shell, status, function", [
    ("fails(NULL)", "./app", 134, "fails"),
    ("crashes()", "./app", 139, "crashes"),
    ("waits(NULL)", "./app & sleep 1; kill -ABRT $!; wait $!", 134, "waits"),
    ("polls()", "./app & sleep 1; kill -ABRT $!; wait $!", 134, "polls"),  # a frequent call, which bypasses SIGSYS
])
def test_a_core_has_a_backtrace_to_main(program, tmp_path, body, shell, status, function):
    text = backtraces(program, tmp_path, body, shell, status, "bt")
    assert f" {function} (" in text and " in main (" in text and "??" not in text, text


def test_with_a_copy_of_the_library_all_threads_have_backtraces(program, tmp_path):
    text = backtraces(program, tmp_path, "start(waits); start(fails); polls()", "cp $LD_PRELOAD .; ./app", 134, "thread apply all bt")
    assert all(f" in {function} (" in text for function in ("waits", "fails", "polls", "main")), text
