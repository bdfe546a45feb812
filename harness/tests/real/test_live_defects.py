"""Defects that the search has found on virtual nodes, on daemons in real time."""

import contextlib
import subprocess
import sys
import time

import pytest

from harness.conform.live import processes
from harness.conform.live.cluster import Cluster, Configuration

pytestmark = [pytest.mark.real_time, pytest.mark.skipif(processes.why_unavailable() is not None, reason=processes.why_unavailable() or "")]

NODES = [{"id": 1}, {"id": 2}, {"id": 3}]
MEMBER = """import ctypes, signal, struct, time
cpg, handle = ctypes.CDLL("libcpg.so.4"), ctypes.c_uint64()
assert cpg.cpg_initialize(ctypes.byref(handle), None) == 1
while cpg.cpg_join(handle, struct.pack("I128s", 5, b"group")) != 1:
    time.sleep(0.05)
print("joined", flush=True)
signal.pause()
"""
# As if other threads had held two descriptors at that moment. knet's socket gets the same number later.
HIGHER_DESCRIPTOR = """#define _GNU_SOURCE
#include <fcntl.h>
#include <string.h>
#include <unistd.h>
int open(const char *path, int flags, ...)
{
    int fd = openat(AT_FDCWD, path, flags, 0600), higher;

    if (fd < 0 || !strstr(path, "ev_tracking"))
        return fd;
    higher = fcntl(fd, F_DUPFD, fd + 2);
    close(fd);
    return higher;
}
int open64(const char *, int, ...) __attribute__((alias("open")));
"""


def await_log(cluster, node, *lines):
    """Waits until the node has logged these in this order. Returns its log after the first."""
    deadline = time.monotonic() + 30
    while time.monotonic() < deadline:
        rest = log = cluster.nodes[node].log()
        for line in lines:
            _, found, rest = rest.partition(line)
        if found:
            return log.partition(lines[0])[2]
        time.sleep(0.02)
    raise TimeoutError(f"node {node} has not logged {lines}")


def test_a_process_list_of_an_earlier_sync_leaves_a_ghost():
    """cpg-old-list. The slow network stretches each step of a sync, so that a cut can hit it; on a busy host it can still miss."""
    def attempt():
        configuration = Configuration(NODES, [], token_ms=2000, totem=["token_coefficient: 0", "join: 400", "consensus: 2400"], debug=True)
        with Cluster([1, 2, 3], configuration, wire={"latency_us": 100000}) as cluster:
            cluster.partition([[1, 2], [3]])
            for node in (2, 3):
                cluster.start(node)
                await_log(cluster, node, "Completed service")
            member = processes.spawn(cluster.nodes[2].namespace.enter(sys.executable, "-c", MEMBER), stdout=subprocess.PIPE)
            try:
                member.stdout.readline()
                cluster.start(1)
                await_log(cluster, 2, "Sync members[2]: 1 2", "for corosync configuration map")
                cluster.partition([[1], [2, 3]])
                await_log(cluster, 3, "Sync members[2]: 2 3", "got joinlist message from node 2")
                cluster.partition([[1], [2], [3]])
                log = await_log(cluster, 3, "Sync members[2]: 2 3", "Completed service")
                groups = cluster.nodes[3].namespace.run("corosync-cpgtool")
            finally:
                processes.kill(member)
        was_before_cpg = "Committing" not in log.partition("Members left: 2")[0]
        return was_before_cpg and "2 (10.0.0.2)" in groups
    assert any(attempt() for _ in range(6))


def test_a_reload_that_raises_the_pong_count_takes_links_down():
    """knet-shorter-timeout. It depends on the phase of the pings, and knet tolerates more for ten seconds after a link comes up."""
    def with_pongs(count):
        totem = ["token_coefficient: 0", "interface {", "linknumber: 0", f"knet_pong_count: {count}", "}"]
        return Configuration(NODES, [], token_ms=1500, totem=totem, transport="knet")

    def links_go_down(delay_s):
        with Cluster([1, 2, 3], with_pongs(1)) as cluster:
            for node in (1, 2, 3):
                cluster.start(node)
            await_log(cluster, 1, "Members[3]")
            time.sleep(delay_s)
            cluster.configure(with_pongs(3))
            cluster.reload(1)
            time.sleep(2)
            return any("is down" in cluster.nodes[node].log().partition("Config reload requested")[2] for node in (1, 2, 3))
    assert any(links_go_down(11 + phase / 5) for phase in (2, 3, 0, 1) * 3)


@pytest.mark.needs("a C compiler")
@pytest.mark.parametrize("hangs", [True, False], ids=["knet's number", "the usual number"])
def test_a_daemon_closes_the_descriptor_of_its_tracking_file_again_when_it_stops(tmp_path, hangs):
    (tmp_path / "shim.c").write_text(HIGHER_DESCRIPTOR, encoding="utf-8")
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", tmp_path / "shim.so", tmp_path / "shim.c"], check=True)
    configuration = Configuration(NODES[:2], ["expected_votes_tracking: 1"], transport="knet")
    with Cluster([1, 2], configuration, environment={"LD_PRELOAD": str(tmp_path / "shim.so")} if hangs else {}) as cluster:
        for node in (1, 2):
            cluster.start(node)
        await_log(cluster, 1, "Members[2]")
        daemon = cluster.nodes[1].daemon
        daemon.terminate()
        with contextlib.suppress(subprocess.TimeoutExpired):
            daemon.wait(10)
        assert (daemon.returncode is None) == hangs


@pytest.mark.parametrize("kind, cancels", [("u32", True), ("u8", False)])
def test_a_zero_of_another_type_cancels_wait_for_all(kind, cancels):
    """The value that corosync then reads is whatever lies on its stack; with Debian 12's build that is not 0 for a new key."""
    with Cluster([1, 2, 3], Configuration(NODES, ["wait_for_all: 1"])) as cluster:
        for node in (1, 2):
            cluster.start(node)
        await_log(cluster, 1, "Members[2]")
        cluster.set_key(1, "quorum.cancel_wait_for_all", kind, "0")
        time.sleep(0.5)
        assert ("within the primary component" in cluster.nodes[1].log()) == cancels
