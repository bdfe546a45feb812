"""The rule no-spin counts a client's requests as input, but they do not hide a daemon that really spins."""

import pytest

from harness.support import votesim
from harness.tests.programs.machine_runs import command, compile_c, write_scenario
from harness.tests.real.test_real import COROSYNC, wrapped_build

pytestmark = pytest.mark.needs("corosync")

# For one second it makes the same call again and again, with the given pause in microseconds.
CLIENT = r"""
#include <corosync/votequorum.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>
static double now(void) { struct timespec t; clock_gettime(CLOCK_MONOTONIC, &t); return t.tv_sec + t.tv_nsec / 1e9; }
int main(int argc, char **argv) {
    votequorum_handle_t handle;
    if (votequorum_initialize(&handle, NULL) != CS_OK)
        return 1;
    for (double end = now() + 1; now() < end; atoi(argv[1]) && usleep(atoi(argv[1])))
        if (votequorum_getinfo(handle, 0, &(struct votequorum_info){0}) != CS_OK)
            return 1;
    return 0;
}
"""
SPINS = r"""
#include <dlfcn.h>
#include <sys/epoll.h>
#include <time.h>
int epoll_wait(int fd, struct epoll_event *events, int count, int timeout) {
    return ((__typeof__(epoll_wait) *)dlsym(RTLD_NEXT, "epoll_wait"))(fd, events, count, time(NULL) % 3600 >= 2 ? 0 : timeout);
}
"""


def ask(program, directory, pause_us, build):
    compile_c(directory, "client", CLIENT, "-lvotequorum")
    write_scenario(directory, [{"wait": "2s"}, command(f"./client {pause_us}")])
    return votesim(program, "run", "--programs", f"--real={build}", "s.yaml", cwd=directory)


@pytest.mark.parametrize("pause_us", [0, 20, 1000])
def test_a_daemon_that_answers_requests_does_not_spin(program, tmp_path, pause_us):
    done = ask(program, tmp_path, pause_us, COROSYNC)
    assert done.returncode == 0, done.stderr


def test_occasional_requests_do_not_hide_a_spin(program, tmp_path):
    compile_c(tmp_path, "spins.so", SPINS, "-shared", "-fPIC")
    done = ask(program, tmp_path, 50000, wrapped_build(tmp_path, COROSYNC, f"export LD_PRELOAD={tmp_path}/spins.so"))
    assert done.returncode == 1 and "no-spin" in done.stderr
