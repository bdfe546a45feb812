"""swarm finds defects that only a fault of a disk, a clock or the schedule shows, and nothing in the corrected programs."""

import pytest

from harness.support import votesim

from .machine_runs import command, compile_c, write_scenario
from .test_preempt import ACCOUNT

pytestmark = pytest.mark.needs("namespaces, a C compiler")

# Stores its argument in a file, or prints that file.
STORE = r"""
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>
int main(int count, char **arguments) {
    char text[8] = "";
    chdir("/var/lib");
    if (count == 1) {
        read(open("state", O_RDONLY), text, 7);
        return puts(text) < 0;
    }
    int fd = creat("state.new", 0600);
    write(fd, arguments[1], 3);
#ifndef NO_FSYNC
    fsync(fd);
#endif
    rename("state.new", "state");
#ifndef NO_DIRECTORY_FSYNC
    fsync(open(".", O_RDONLY));
#endif
}
"""

# The holder of a lease of 60 s works for 50 s by CLOCK. It must have stopped when the lease ends.
LEASE = r"""
#include <time.h>
#include <unistd.h>
static long seconds(clockid_t clock) { struct timespec now; clock_gettime(clock, &now); return now.tv_sec; }
int main(void) {
    long start = seconds(CLOCK), granted = seconds(CLOCK_BOOTTIME);
    for (; seconds(CLOCK) < start + 50; sleep(1))
        if (seconds(CLOCK_BOOTTIME) > granted + 60) return 3;
}
"""

STORE_STEPS = [command(["./program", "new"]), command(["./program"], output=["new"])]
LEASE_STEPS = [{"run": "holder"}, {"wait": "5s"}, {"wait": "70s", "expect": {"exit": {"holder": 0}}}]
DEFECTS = {
    "fsync": (STORE, "-DNO_FSYNC", "-O0", STORE_STEPS, "unsynced: "),
    "directory": (STORE, "-DNO_DIRECTORY_FSYNC", "-O0", STORE_STEPS, "unsynced: "),
    "lease": (LEASE, "-DCLOCK=CLOCK_REALTIME", "-DCLOCK=CLOCK_MONOTONIC", LEASE_STEPS, "jump: -"),
    "race": (ACCOUNT, "-O0", "-DLOCKED", [command(["./program"])], "preempt: true"),
}


def search(program, tmp_path, source, flag, steps, runs, **keys):
    compile_c(tmp_path, "program", source, "-w", flag)
    write_scenario(tmp_path, steps, **keys, **({"programs": {"holder": {"node": 1, "run": ["./program"]}}} if source is LEASE else {}))
    return votesim(program, "swarm", "--programs", "--seed", "1", "--runs", str(runs), "--output", "found", "s.yaml", cwd=tmp_path, timeout=600)


@pytest.mark.parametrize("defect", DEFECTS)
def test_a_defect_is_found_and_its_scenario_fails(program, tmp_path, defect):
    source, flag, _, steps, fault = DEFECTS[defect]
    done = search(program, tmp_path, source, flag, steps, 100)
    assert done.returncode == 1, done.stdout + done.stderr
    found = sorted((tmp_path / "found").glob("*.yaml"))[0]
    assert fault in found.read_text() and votesim(program, "run", "--programs", str(found), cwd=tmp_path).returncode == 1


@pytest.mark.parametrize("runs", [40, pytest.param(1000, marks=pytest.mark.full("time"))])
@pytest.mark.parametrize("defect", ["fsync", "lease", "race"])
def test_the_corrected_program_has_no_finding(program, tmp_path, defect, runs):
    source, _, flag, steps, _ = DEFECTS[defect]
    done = search(program, tmp_path, source, flag, steps, runs)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize("defect, keys", [("fsync", {"cluster": {"nodes": 1, "unsynced": "kept"}}), ("lease", {"tags": ["steady-clocks"]})])
def test_a_scenario_can_rule_a_fault_out(program, tmp_path, defect, keys):
    source, flag, _, steps, _ = DEFECTS[defect]
    assert search(program, tmp_path, source, flag, steps, 40, **keys).returncode == 0


@pytest.mark.parametrize("writeback, status", [({}, 0), ({"writeback": "never"}, 1)])
def test_a_search_assumes_the_writeback_of_linux(program, tmp_path, writeback, status):
    """The program does not flush, but no fault can come before its data is a minute old."""
    steps = [command("./program new; sleep 60"), command(["./program"], output=["new"])]
    done = search(program, tmp_path, STORE.replace("fsync(", "("), "-O0", steps, 30, cluster={"nodes": 1, **writeback})
    assert done.returncode == status, done.stdout + done.stderr
