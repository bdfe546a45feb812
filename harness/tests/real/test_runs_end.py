"""A run with a faulty daemon ends with a verdict, by limits that count virtual time and system calls."""

import subprocess

import pytest

from harness.support import need, votesim
from harness.tests.real.test_real import COROSYNC, wrapped_build

pytestmark = pytest.mark.needs("corosync")

SHIM = """#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>
#define NEXT(name) ((__typeof__(name) *)dlsym(RTLD_NEXT, #name))
static int has(const char *fault)
{
    return strcmp(getenv("FAULT"), fault) == 0 && time(NULL) % 3600 >= 3;
}
int epoll_wait(int fd, struct epoll_event *events, int count, int timeout)
{
    char host[64] = "";
    gethostname(host, sizeof host);
    while (has("busy") || (has("one-busy") && strchr(host, '1')))
        for (int i = 0; i < 10000; i++)
            getppid();
    while (has("mute"))
        pause();
    return NEXT(epoll_wait)(fd, events, count, timeout);
}
ssize_t qb_ipcs_response_send(void *connection, const void *data, size_t size)
{
    if (has("slow"))
        usleep(30000);
    return NEXT(qb_ipcs_response_send)(connection, data, size);
}
"""
SCENARIO = "scenario: s\ncluster: {nodes: 2}\ntotem: {token: 1s}\nsteps:\n  - start: {nodes: all, together: true}\n  - wait: 3s\n"


@pytest.mark.parametrize("fault, step, status, words", [
    pytest.param("busy", "wait: 1h", 1, "keep making system calls without a pause", marks=pytest.mark.full("a repetition")),
    ("one-busy", "wait: 1h", 1, "keep making system calls without a pause"),
    ("mute", "{link: {from: 1, to: 2, up: false}, after: 0s}", 1, "has answered no call for 120 s"),
    ("slow", "{wait: 1s, expect: {quorate: true}}", 0, "all passed"),
])
def test_the_run_ends(program, tmp_path, fault, step, status, words):
    need(COROSYNC or "corosync", "corosync")
    (tmp_path / "shim.c").write_text(SHIM)
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", "shim.so", "shim.c"], cwd=tmp_path, check=True)
    build = wrapped_build(tmp_path, COROSYNC, f"export FAULT={fault} LD_PRELOAD={tmp_path}/shim.so")
    (tmp_path / "s.yaml").write_text(f"{SCENARIO}  - {step}\n")
    done = votesim(program, "run", f"--real={build}", "s.yaml", cwd=tmp_path)
    assert done.returncode == status and words in " ".join((done.stdout + done.stderr).split()), done.stdout + done.stderr
