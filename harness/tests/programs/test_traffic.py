"""Bursts, backlogs and messages around a fault. The tests with `backend` require the same of simulated and real daemons."""

import pytest

from harness.conform import traffic
from harness.conform.traffic import scenario, signal
from harness.conform.traffic.guarantees import history, violations
from harness.support import votesim
from harness.tests.sizes import small_and_large

from . import machine_runs
from .imitated_hosts import container

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries", "corosync")
backend = pytest.mark.parametrize("backend", [pytest.param([], id="simulated"), pytest.param(["--real"], id="real")])

IDLE = {"wait": "2s"}
LOADS = {
    "burst": ["send:3000:16", "", ""],
    "all-send": ["send:600:16"] * 3,
    "slow-reader": ["echo:600:1", "", "sleep:3000"],
    "full-channel": ["send:40:65536", "", "sleep:3000"],
    "large-message": ["send:1:10000000", "", "sleep:3000"],
}
BACKLOG_OF_LIBRARIES = r"""
#include <corosync/cmap.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>
static int events;
static void count(void) { events++; }
static void drain(uint64_t handle, __typeof__(cmap_fd_get) fd_get, __typeof__(cmap_dispatch) dispatch)
{
    struct pollfd input = {.events = POLLIN};

    for (fd_get(handle, &input.fd); poll(&input, 1, 1000) > 0;)
        dispatch(handle, CS_DISPATCH_ALL);
    printf("%d\n", events);
}
int main(void)
{
    uint64_t cmap, quorum, votes, track;

    cmap_initialize(&cmap);
    quorum_initialize(&quorum, &(quorum_callbacks_t){(void *)count}, &(uint32_t){0});
    votequorum_initialize(&votes, &(votequorum_callbacks_t){(void *)count});
    cmap_track_add(cmap, "my.key", CMAP_TRACK_ADD | CMAP_TRACK_MODIFY, (void *)count, 0, &track);
    for (int i = 0; i < 400; i++) {
        cmap_set_int32(cmap, "my.key", i);
        quorum_trackstart(quorum, CS_TRACK_CURRENT);
        votequorum_trackstart(votes, 0, CS_TRACK_CURRENT);
    }
    sleep(1);
    drain(cmap, cmap_fd_get, cmap_dispatch);
    drain(quorum, quorum_fd_get, quorum_dispatch);
    drain(votes, votequorum_fd_get, votequorum_dispatch);
}
"""
SMALL_BUFFERS = """
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>
int socket(int family, int type, int protocol)
{
    int fd = syscall(SYS_socket, family, type, protocol);

    setsockopt(fd, SOL_SOCKET, SO_SNDBUF, &(int){4096}, sizeof(int));
    return fd;
}
"""
READS_CPG_FIRST = r"""
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>
static unsigned quorate;
static void on_message(void) { puts(quorate ? "stale quorum" : "no quorum"); fflush(stdout); _exit(0); }
static void on_quorum(quorum_handle_t handle, uint32_t is_quorate) { quorate = is_quorate; }
int main(void)
{
    struct pollfd inputs[2] = {{.events = POLLIN}, {.events = POLLIN}};
    uint64_t cpg, quorum;

    quorum_initialize(&quorum, &(quorum_callbacks_t){(void *)on_quorum}, &(uint32_t){0});
    quorum_trackstart(quorum, CS_TRACK_CHANGES);
    quorum_fd_get(quorum, &inputs[0].fd);
    cpg_initialize(&cpg, &(cpg_callbacks_t){(void *)on_message});
    cpg_join(cpg, &(struct cpg_name){1, "g"});
    cpg_fd_get(cpg, &inputs[1].fd);
    sleep(4);
    cpg_mcast_joined(cpg, CPG_TYPE_AGREED, &(struct iovec){"w", 1}, 1);
    while (poll(inputs, 2, -1) > 0 && cpg_dispatch(cpg, CS_DISPATCH_ALL) == CS_OK)
        quorum_dispatch(quorum, CS_DISPATCH_ALL);
}
"""


@pytest.fixture(scope="session")
def client(tmp_path_factory):
    return traffic.build_client(tmp_path_factory.mktemp("traffic"))


def assert_all_delivered(output):
    assert history(1, output[1]).sent and violations(output, list(output)) == []


@backend
@pytest.mark.parametrize("load", LOADS)
def test_a_load_is_delivered(program, client, load, backend):
    assert_all_delivered(traffic.run(program, client, scenario(LOADS[load], [{"wait": "5s"}]), *backend))


@pytest.mark.parametrize("load", ["burst", "large-message"])
@pytest.mark.parametrize("host, options", [("plain+preload", ""), ("plain", "--time running"), ("docker", ""), ("plain", "--real-core")])
def test_also_with_other_hosts_and_options(program, client, load, host, options):
    assert_all_delivered(traffic.run([*container(host), program], client, scenario(LOADS[load], [{"wait": "60s"}]), *options.split()))


@pytest.mark.parametrize("count", small_and_large(2000, 200_000))
def test_a_stream_is_delivered_to_a_client_that_was_stopped(program, client, count):
    steps = [signal(3, "STOP"), signal(1), {"wait": "5s"}, signal(3, "CONT"), {"wait": "5s"}]
    assert_all_delivered(traffic.run(program, client, scenario([f"signal echo:{count}:100", "", ""], steps)))


def test_the_size_of_the_socket_buffer_changes_nothing(program, client):
    def events(size):
        return [event for event in traffic.trace(program, client, scenario([f"sndbuf:{size} send:700:16"] * 3, [IDLE])) if "line" in event]

    assert events(1) == events(4_000_000) != []


def test_without_interception_a_socket_does_not_keep_the_hosts_buffer(program, tmp_path):
    """The library imitates a host with a small default."""
    machine_runs.compile_c(tmp_path, "small.so", SMALL_BUFFERS, "-shared", "-fPIC")
    code = "from socket import *; print(socket(AF_UNIX).getsockopt(SOL_SOCKET, SO_SNDBUF))"
    steps = [machine_runs.command(f"LD_PRELOAD=$LD_PRELOAD:./small.so /usr/bin/python3 -S -c '{code}'")]
    assert machine_runs.run([*container("plain+preload"), program], tmp_path, steps) == ["212992"]


@backend
def test_the_backlog_of_each_library_drains(program, tmp_path, backend):
    machine_runs.compile_c(tmp_path, "client", BACKLOG_OF_LIBRARIES, "-lcmap", "-lquorum", "-lvotequorum")
    assert machine_runs.run(program, tmp_path, [machine_runs.command("./client")], *backend) == ["400", "800", "1200"]


@pytest.mark.parametrize("fault, repair", [({"crash": 1}, IDLE), ({"pause": 2}, {"resume": 2, "after": "1s"})])
def test_flow_control_stops_a_flood_and_loses_nothing(program, client, fault, repair):
    output = traffic.run(program, client, scenario(["", "signal flood:2000 send:1:16", ""], [fault, signal(2, after="1ms"), repair, IDLE]))
    assert 500 < history(2, output[2]).sent < 3000 and violations(output, [2, 3]) == []


def test_steps_do_not_wait_for_an_endless_stream(program, client):
    case = {**scenario(["echo:1000000000:1", "", ""], [{"crash": 3}]), "network": {"latency": "5ms"}}
    assert traffic.run(program, client, case)[2][-1] == "members 2"


def test_a_recording_has_all_requests(program, client, tmp_path):
    traffic.run(program, client, scenario(LOADS["all-send"], [IDLE]), "--record", str(tmp_path / "recording"))
    assert len((tmp_path / "recording").read_bytes().splitlines()) > 1800
    assert votesim(program, "run", str(tmp_path / "recording")).returncode == 0


# ---- around a fault ----

def arrival(lines):
    """Of the first message: in the old membership, in a new one, or never."""
    words = [line.split()[0] for line in lines]
    return "-" if "got" not in words else "new" if "left" in words[:words.index("got")] else "old"


def arrivals(program, client, sender, fault, delay, later, transport, *options):
    scripts = ["signal send:1:16" * (node == sender) for node in range(1, 5)]
    output = traffic.run(program, client, scenario(scripts, [IDLE, fault, signal(sender, after=delay), *later], transport), *options)
    return " ".join(map(arrival, output.values()))


HALVES, HEAL = {"partition": [[1, 2], [3, 4]]}, [{"heal": "all"}]
TRIPS = {
    "on-the-trip": (2, HALVES, "10ms", HEAL, "udpu", "old old - -"),
    "knet": (2, HALVES, "10ms", HEAL, "knet", "old old - -"),
    "after-the-hold": (2, HALVES, "1s", HEAL, "udpu", "new new - -"),
    "lowest-node": (1, HALVES, "10ms", HEAL, "udpu", "new new - -"),
    "other-side": (4, HALVES, "10ms", HEAL, "udpu", "- - new new"),
    "short-cut": (2, HALVES, "10ms", [{"heal": "all", "after": "1s"}, {"wait": "5s"}], "udpu", "old old old old"),
    "before-the-gap": (2, {"crash": 3}, "10ms", [], "udpu", "old old - old"),
    "behind-the-gap": (4, {"crash": 3}, "10ms", [], "udpu", "new new - new"),
    "second-hop": (3, {"crash": 4}, "10ms", [], "udpu", "old old old -"),
    "holder-crashes": (2, {"crash": 1}, "10ms", [], "udpu", "- new new new"),
    "pause": (2, {"pause": 4}, "10ms", [{"resume": 4}], "udpu", "old old old -"),
    "pause-knet": (2, {"pause": 4}, "10ms", [{"resume": 4}], "knet", "old old old old"),
}


@backend
@pytest.mark.parametrize("trip", TRIPS)
def test_the_last_trip_of_the_token(program, client, trip, backend):
    assert arrivals(program, client, *TRIPS[trip][:-1], *backend) == TRIPS[trip][-1]


def test_with_some_seeds_the_token_has_left_already(program, client):
    seen = [arrivals(program, client, *TRIPS["on-the-trip"][:-1], "--seed", str(seed)) for seed in range(1, 17)]
    assert set(seen) == {"old old - -", "new new - -"} and seen.count("old old - -") > 8


@pytest.mark.parametrize("kind, expected", [("multicast", "new"), ("recover", "old"), ("wake", "old")])
def test_the_last_trip_takes_no_choice_of_a_released_kind(program, client, kind, expected):
    case = scenario(["", "signal send:1:16", "", ""], [IDLE, HALVES, signal(2, after="10ms")])
    assert arrival(traffic.run(program, client, {**case, "choices": {kind: {"all": 1}}})[1]) == expected


def test_steady_traffic_leaves_no_token_for_a_last_trip(program, client):
    steps = [IDLE, signal(3), {"crash": 3, "after": "50ms"}, signal(2, after="10ms")]
    case = scenario(["", "signal send:1:16", "signal echo:100000:1"], steps)
    for lines in (traffic.run(program, client, case, *options)[1] for options in ([], ["--real"])):
        assert lines.index("got 2 1 1") > lines.index("left 3")


@backend
def test_the_trip_takes_only_a_part_of_a_burst(program, client, backend):
    output = traffic.run(program, client, scenario(["", "signal send:200:1000", ""], [IDLE, {"crash": 3}, signal(2, after="10ms")]), *backend)
    assert output[1][-4:] == ["got 2 1 19", "left 3", "members 2", "got 2 20 200"]


@backend
@pytest.mark.parametrize("end, expected", [("exit", "-"), ("finalize exit", "new")])
def test_a_sender_that_exits_during_the_sync_loses_its_waiting_messages(program, client, end, expected, backend):
    steps = [{"crash": 1}, signal(2, after="10ms"), IDLE]
    assert arrival(traffic.run(program, client, scenario(["", f"signal send:3:100 change {end}", ""], steps), *backend)[3]) == expected


def on_lone_node(program, directory, transport, *options):
    machine_runs.compile_c(directory, "client", READS_CPG_FIRST, "-lcpg", "-lquorum")
    return machine_runs.run(program, directory, [{"run": "app"}, IDLE, {"isolate": 3}, {**IDLE, "expect": {"exit": {"app": 0}}}], *options,
                            cluster={"nodes": 3}, totem={"transport": transport}, programs={"app": {"node": 3, "run": "./client"}})


@backend
@pytest.mark.parametrize("transport, expected", [("udpu", "stale quorum"), ("knet", "no quorum")])
def test_a_lone_node_has_both_events_ready_at_once(program, tmp_path, transport, expected, backend):
    assert on_lone_node(program, tmp_path, transport, *backend) == [expected]


@pytest.mark.parametrize("transport", ["udpu", "knet"])
def test_seeds_give_both_orders(program, tmp_path, transport):
    assert set(on_lone_node(program, tmp_path, transport, "--seeds", "1..12")) == {"stale quorum", "no quorum"}
