"""A process lives on after its main thread has exited, although /proc/PID then shows no descriptors, memory or executable."""

import json
import os
import re
from pathlib import Path

import pytest

from harness.support import ROOT, need, votesim

from .client_programs import CLIENTS, build_client
from .machine_runs import command, compile_c, run, write_scenario
from .test_isolation import FORBIDDEN
from .test_memory import HOG, SMALL

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

WRAPPER = ["-Wl,--wrap=main", Path(ROOT, "harness/tests/data/backend/main_thread_exits.c")]
WRITES = r"""
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>
int main(int argc, char **argv) {
    int file = open(argv[1], O_WRONLY);
    puts(pwrite(file, "synced", 6, 0) == 6 && fsync(file) == 0 && pwrite(file, "cached", 6, 0) == 6 ? "written" : "refused");
    return 0;
}
"""
SELECTS = r"""
#include <stdio.h>
#include <sys/select.h>
#include <unistd.h>
int main(void) {
    fd_set readable = {0};
    int ends[2];
    pipe(ends);
    write(ends[1], "x", 1);
    FD_SET(ends[0], &readable);
    printf("%d\n", select(2 * FD_SETSIZE, &readable, NULL, NULL, &(struct timeval){1}));
    return 0;
}
"""
CONNECTS = r"""
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
int main(int argc, char **argv) {
    struct sockaddr_un address = {AF_UNIX};
    strcpy(address.sun_path, argv[1]);
    connect(socket(AF_UNIX, SOCK_STREAM, 0), (struct sockaddr *)&address, sizeof address);
    puts(strerrorname_np(errno));
    return 0;
}
"""
AWAITS_TIMER = r"""
#include <sys/timerfd.h>
#include <unistd.h>
int main(void) {
    int timer = timerfd_create(CLOCK_MONOTONIC, 0);
    long expirations = 0;
    timerfd_settime(timer, 0, &(struct itimerspec){.it_value = {5}}, NULL);
    read(timer, &expirations, sizeof expirations);
    return expirations != 1;
}
"""
COUNTS = r"""
#include <unistd.h>
static int seconds;
static void count(int limit) {
    for (; seconds < limit; seconds++)
        sleep(1);
    *(volatile int *)0 = 1;
}
int main(void) {
    count(5);
}
"""
LINGERS = r"""
#include <signal.h>
#include <unistd.h>
int main(void) {
    signal(SIGTERM, SIG_IGN);
    for (;;)
        pause();
}
"""


def test_a_crash_keeps_exactly_what_it_has_synced(program, tmp_path):
    compile_c(tmp_path, "writes", WRITES, *WRAPPER)
    steps = [command("echo before > /var/lib/f; sync"), command(["./writes", "/var/lib/f"]), {"crash": 1}, {"start": 1}, command("cat /var/lib/f")]
    assert run(program, tmp_path, steps, "--twice") == ["written", "synced"]


def test_its_memory_is_limited(program, tmp_path):
    compile_c(tmp_path, "hog", HOG, "-O1", *WRAPPER)
    taken, result = run(program, tmp_path, [command(["./hog", "large", "200"])], "--twice", **SMALL)[0].split()
    assert 54 <= int(taken) <= 64 and result == "ENOMEM"


def test_select_with_a_large_count_sees_its_descriptors(program, tmp_path):
    compile_c(tmp_path, "selects", SELECTS, *WRAPPER)
    assert run(program, tmp_path, [command(["./selects"])]) == ["1"]


@pytest.mark.parametrize("time_mode", ["still", "running"])
def test_its_timerfd_expires(program, tmp_path, time_mode):
    """Without interception, that needs the pidfd of a thread, which Linux has since 6.9."""
    has_pidfd = tuple(map(int, re.findall(r"\d+", os.uname().release)[:2])) >= (6, 9)
    compile_c(tmp_path, "awaits", AWAITS_TIMER, *WRAPPER)
    write_scenario(tmp_path, [command(["./awaits"])])
    done = votesim(program, "run", "--programs", "--time", time_mode, "s.yaml", cwd=tmp_path)
    assert done.returncode == (0 if time_mode == "still" or has_pidfd else 1), done.stderr


def test_without_namespaces_it_cannot_reach_a_control_socket(program, tmp_path):
    """The control is a marker file in a private mount namespace. Landlock would refuse a write to it, but not a connection."""
    cover = 'mount -t tmpfs markers /sys/kernel && touch /sys/kernel/control own && "$@"'
    compile_c(tmp_path, "connects", CONNECTS, *WRAPPER)
    write_scenario(tmp_path, [{"wait": "1m"}])
    done = votesim([*FORBIDDEN, "sh", "-c", cover, "sh", program], "exec", "s.yaml", "--node", "1", "--",
                   "sh", "-c", "./connects /sys/kernel/control; ./connects own", cwd=tmp_path)
    assert done.stdout.split() == ["EACCES", "ECONNREFUSED"], done.stderr


@pytest.mark.parametrize("defect, status", [("SOUND", 0), ("LEAKS_QUERIES", 1)])
def test_probe_counts_its_descriptors(program, tmp_path, defect, status):
    compile_c(tmp_path, "asks", (CLIENTS / "asks.c").read_text(), f"-D{defect}", *WRAPPER, "-lquorum", "-lvotequorum")
    done = votesim(program, "probe", "-q", "--only", "probe-repeated-changes", "--", "./asks", cwd=tmp_path)
    assert (done.returncode, "--known leak:" in done.stderr) == (status, bool(status)), done.stderr


def test_a_run_repeats_if_it_exits_while_another_thread_connects(program, tmp_path):
    client = build_client(tmp_path, "ticks")
    write_scenario(tmp_path, [{"run": "app"}, {"wait": "20s"}], programs={"app": {"node": 1, "run": client, "client_rules": True}},
                   tags=["program-running"])
    results = [votesim(program, "run", "--programs", "--json", "-", "s.yaml", cwd=tmp_path).stdout for _ in range(30)]
    assert len({json.loads(text)["runs"][0]["events_hash"] for text in results}) == 1


@pytest.mark.parametrize("wrapper", [[], WRAPPER], ids=["control", "exited"])
@pytest.mark.parametrize("time, seconds", [({}, 5), ({"VOTESIM_GDB_AT": "3.5s"}, 3)], ids=["crash", "time"])
def test_gdb_opens_on_it(program, tmp_path, wrapper, time, seconds):
    """gdb must prefer the program to the shell that has started it."""
    need("gdb", "gdb")
    compile_c(tmp_path, "counts", COUNTS, "-g", *wrapper)
    write_scenario(tmp_path, [{"run": "app"}, {"wait": "10s"}], programs={"app": {"node": 1, "run": "./counts; exit"}})
    done = votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path, env=os.environ | {"VOTESIM_GDB": "app"} | time,
                   stdin=None, input="print seconds\n", timeout=60)
    assert re.search(rf"#\d+ [^\n]*count \(limit=5\).*\$1 = {seconds}\n", done.stdout, re.S), done.stdout + done.stderr


@pytest.mark.parametrize("wrapper", [[], WRAPPER], ids=["control", "exited"])
def test_the_stack_of_a_hang_begins_with_a_living_thread(program, tmp_path, wrapper):
    compile_c(tmp_path, "lingers", LINGERS, "-g", *wrapper)
    write_scenario(tmp_path, [{"run": "app"}, {"wait": "1s"}], programs={"app": {"node": 1, "run": "./lingers", "client_rules": True}})
    done = votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path)
    assert re.search(r"^  stack +#0 pause .*\n +#1 main at ", done.stderr, re.M), done.stderr
