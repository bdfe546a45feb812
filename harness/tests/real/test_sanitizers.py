"""Programs and daemons that are built with AddressSanitizer or UBSan: a report fails the run, and its stack is the verdict."""

import os
import re
import subprocess
from pathlib import Path

import pytest

from harness.support import need, votesim
from harness.tests.real.instrumented_builds import compile_c, corosync_tree, line_of

pytestmark = pytest.mark.needs("corosync")
FULL = pytest.mark.full

BUGS = """#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
static volatile int number = INT_MAX;
static char *make(void)
{
    return malloc(8); /* allocates */
}
static void *use(void *memory)
{
    number = *(char *)memory; /* reads */
    return NULL;
}
int main(int count, char **arguments)
{
    char *memory = make();
    pthread_t thread;
    if (strchr(arguments[1], 'o'))
        number += count; /* overflows */
    if (strchr(arguments[1], 'c'))
        memcpy(memory, "longer than eight", count + 9); /* copies */
    if (strchr(arguments[1], 'n'))
        use(NULL);
    if (strchr(arguments[1], 'f')) {
        free(memory); /* frees */
        use(memory); /* calls */
    }
    pthread_create(&thread, NULL, use, memory);
    return pthread_join(thread, NULL);
}
"""
PROBE = """#include <stddef.h>
#include <stdlib.h>
static volatile int sink;
static void on_send(size_t size)
{
    static long buffer[2];
    int *volatile field = (int *)((char *)buffer + 1);
    sink = *field; /* misaligned */
    *field = 1;
}
static void on_exit_path(void)
{
    int *memory = malloc(sizeof *memory);
    const char *bug = getenv("BUG") ? getenv("BUG") : "";
    if (*bug == 'f')
        free(memory);
    sink = *(*bug == 's' ? (int *)4096 : memory); /* reads */
}
"""
STOP = "scenario: s\ncluster: {nodes: 2}\nsteps:\n  - start: all\n  - wait: 1s\n  - stop: 1\n    expect: {members: {2: [2]}}\n"


def build_bugs(tree: Path, compiler: str) -> None:
    (tree / "bugs.c").write_text(BUGS, encoding="utf-8")
    if "-shared-libasan" in compiler:
        need("clang", "clang")
        library = subprocess.run(["clang", "-print-file-name=libclang_rt.asan-x86_64.so"], capture_output=True, text=True, check=True).stdout
        compiler += f" -Wl,-rpath,{os.path.dirname(library.strip())}"
    compile_c(tree, compiler, "-o", "bugs", "bugs.c")


def run_command(program: str, tree: Path, command: str, *options: str, **environment: str) -> subprocess.CompletedProcess:
    scenario = f"scenario: s\ncluster: {{nodes: 1}}\nsteps:\n  - start: all\n  - run: {{node: 1, command: '{command}'}}\n    expect: {{exit: any}}\n"
    (tree / "s.yaml").write_text(scenario, encoding="utf-8")
    return votesim(program, "run", "--programs", *options, "s.yaml", cwd=tree, env=os.environ | environment)


def at(marker: str) -> str:
    return f"at bugs.c:{line_of(BUGS, marker)}"


def words(text: str) -> str:
    return " ".join(text.split())


@pytest.mark.parametrize("compiler", [
    "gcc -fsanitize=address,undefined",
    "clang -fsanitize=address,undefined",
    pytest.param("gcc -fsanitize=address,undefined -static-libasan -static-libubsan", marks=FULL),
    pytest.param("clang -fsanitize=address,undefined -shared-libasan", marks=FULL),
    pytest.param("gcc -fsanitize=address", marks=FULL),
    pytest.param("gcc -fsanitize=undefined", marks=FULL),
    pytest.param("clang -fsanitize=undefined", marks=FULL),
    pytest.param("gcc -fsanitize=address,undefined --coverage", marks=FULL),
])
def test_a_report_is_the_verdict(program, tmp_path, compiler):
    """The program is a grandchild whose errors and exit status are discarded."""
    build_bugs(tmp_path, compiler)
    sound = run_command(program, tmp_path, "./bugs x && echo fine", "--trace", "-")
    assert sound.returncode == 0 and '"line":"fine"' in sound.stdout, sound.stderr
    done = run_command(program, tmp_path, "./bugs of 2>/dev/null; true", "--trace", "-", "--trace-all")
    errors = words(done.stderr)
    assert done.returncode == 1 and errors.count("FAILED") == ("address" in compiler) + ("undefined" in compiler), done.stderr
    if "undefined" in compiler:
        assert f"got signed-integer-overflow in main {at('overflows')} signed integer overflow: " in errors and "rule ubsan:" in errors
    if "address" in compiler:
        assert (f"got heap-use-after-free in use {at('reads')} READ of size 1, 0 bytes inside of 8-byte region, in the program bugs "
                f"#0 use {at('reads')} #1 main {at('calls')} "
                f"why the memory was freed in main {at('frees')}; allocated in make {at('allocates')}, called from main") in errors
    assert not re.search(r"0x[0-9a-f]{6}|==\d+==", done.stdout + done.stderr)


@pytest.mark.full
@pytest.mark.parametrize("compiler", ["gcc -fsanitize=address", "clang -fsanitize=address"])
def test_the_place_is_in_the_program_not_in_the_runtime(program, tmp_path, compiler):
    build_bugs(tmp_path, compiler)
    assert f"got heap-buffer-overflow in main {at('copies')} WRITE of size 11" in words(run_command(program, tmp_path, "./bugs c").stderr)
    assert f"got SEGV in use {at('reads')} READ memory access, through a null pointer" in words(run_command(program, tmp_path, "./bugs n").stderr)


@pytest.mark.full
def test_the_options_of_the_user_apply(program, tmp_path):
    build_bugs(tmp_path, "gcc -fsanitize=address,undefined")
    (tmp_path / "known").write_text("interceptor_via_fun:main\n", encoding="utf-8")
    assert run_command(program, tmp_path, "./bugs c", ASAN_OPTIONS="suppressions=known:detect_leaks=1").returncode == 0
    halted = run_command(program, tmp_path, "./bugs of", UBSAN_OPTIONS="halt_on_error=1")
    assert halted.stderr.count("FAILED") == 1 and "signed-integer-overflow" in halted.stderr
    broken = run_command(program, tmp_path, "./bugs x", ASAN_OPTIONS="suppressions=missing")
    assert broken.returncode == 2 and "a sanitizer cannot run: AddressSanitizer: failed to read suppressions file" in words(broken.stderr)


@pytest.mark.full
def test_a_recording_keeps_the_report(program, tmp_path):
    build_bugs(tmp_path, "gcc -fsanitize=address")
    assert run_command(program, tmp_path, "./bugs f", "--record", "recording").returncode == 1
    (tmp_path / "bugs").unlink()
    assert f"#1 main {at('calls')}" in votesim(program, "run", "recording", cwd=tmp_path).stderr


@pytest.fixture(name="tree", scope="module")
def sanitized_corosync(tmp_path_factory):
    tree = tmp_path_factory.mktemp("corosync")
    corosync_tree(tree, "gcc -fsanitize=address,undefined", PROBE)
    # ASan's runtime has to precede libc, as it does in a build with -fsanitize=address.
    runtime = subprocess.run(["patchelf", "--print-needed", "common_lib/.libs/libprobe.so"], cwd=tree, capture_output=True, text=True, check=True)
    subprocess.run(["patchelf", "--add-needed", runtime.stdout.split()[0], "exec/.libs/corosync"], cwd=tree, check=True)
    (tree / "s.yaml").write_text(STOP, encoding="utf-8")
    return tree


def test_misalignment_in_corosync_is_one_warning(program, tree):
    """The daemon also leaks memory, and stops cleanly."""
    done = votesim(program, "run", "--real=.", "--trace", "-", "--trace-all", "s.yaml", cwd=tree)
    assert done.returncode == 0 and done.stderr.count("warning [misaligned]") == 1 and "at 2 places in corosync" in done.stderr, done.stderr
    assert done.stdout.count(f"misaligned access at probe.c:{line_of(PROBE, 'misaligned')}:") == 1


@pytest.mark.full
def test_strict_fails_on_misalignment(program, tree):
    done = votesim(program, "run", "--real=.", "--strict", "s.yaml", cwd=tree)
    assert done.returncode == 1 and "FAILED [misaligned]" in done.stderr


@pytest.mark.parametrize("bug, kind", [("f", "heap-use-after-free"), pytest.param("s", "SEGV", marks=FULL)])
def test_a_memory_error_in_corosync(program, tree, bug, kind):
    """corosync has its own handler of SIGSEGV."""
    done = votesim(program, "run", "--real=.", "s.yaml", cwd=tree, env=os.environ | {"BUG": bug})
    first = words(done.stderr).split("FAILED")[1]
    assert done.returncode == 1 and f"got {kind} in on_exit_path at probe.c:{line_of(PROBE, 'reads')}" in first, done.stderr
    assert "no-abort" not in done.stderr
