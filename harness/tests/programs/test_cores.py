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


def step(shell, status=134):
    return [command(f"ulimit -c unlimited; {shell}", exit=status)]


SIGNAL = [{"run": "app"}, {"wait": "1s"}, {"signal": {"app": "QUIT"}, "expect": {"exit": {"app": 131}}}]
CASES = {
    "assert": ("fails(NULL)", step("./app"), ["fails"]),
    "segfault": ("crashes()", step("./app", 139), ["crashes"]),
    "killed while blocked": ("waits(NULL)", step("./app & sleep 1; kill -ABRT $!; wait $!"), ["waits"]),
    "killed in a call that bypasses SIGSYS": ("polls()", step("./app & sleep 1; kill -ABRT $!; wait $!"), ["polls"]),
    "signal step": ("polls()", SIGNAL, ["polls"]),
    "all threads, with the library": ("start(waits); start(fails); polls()", step("cp $LD_PRELOAD .; ./app"), ["waits", "fails", "polls"]),
}


@pytest.mark.parametrize("body, steps, functions", CASES.values(), ids=CASES)
def test_a_core_has_a_backtrace_to_main(program, tmp_path, body, steps, functions):
    need("gdb", "gdb")
    if pathlib.Path("/proc/sys/kernel/core_pattern").read_text().strip() != "core":
        pytest.skip("kernel.core_pattern is not 'core'")
    compile_c(tmp_path, "app", SOURCE.replace("BODY", body), "-g")
    run(program, tmp_path, steps, "--keep", "kept", **({"programs": {"app": {"node": 1, "run": "ulimit -c unlimited; exec ./app"}}} if steps is SIGNAL else {}))
    kept = pathlib.Path(f"{tmp_path}/kept/node1{tmp_path}")
    gdb = ["gdb", "-nx", "-batch", "-iex", f"set solib-search-path {kept}", "-ex", "thread apply all bt", "app", *kept.glob("core*")]
    text = subprocess.run(gdb, cwd=tmp_path, capture_output=True, text=True, check=True).stdout
    assert all(f" {function} (" in text for function in [*functions, "main"]), text
