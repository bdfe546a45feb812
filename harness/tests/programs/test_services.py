"""Simulated nodes serve corosync's tools and client libraries exactly as real daemons do."""

import os
import re
import select
import subprocess
import time

import pytest

from harness.conform.live import late, processes
from harness.tests.data.services import examples, transcripts
from harness.tests.data.services.transcripts import CLIENT, scenario, served
from harness.support import BUILD, ROOT, in_real_time, missing, need

PACKAGES = "libqb-dev libvotequorum-dev libcmap4 libcfg7 libquorum5 corosync"

pytestmark = pytest.mark.needs("corosync's tools and client libraries")


@pytest.fixture(scope="module")
def serve():
    """A function from a scenario's text to a served() context."""
    if not os.path.exists("/usr/include/qb/qbipcc.h") or not os.path.exists("/usr/include/corosync/votequorum.h"):
        missing("libqb's or votequorum's header", PACKAGES)
    need("corosync-quorumtool", PACKAGES)
    if subprocess.run([*transcripts.unshare(), "true"], capture_output=True).returncode:
        pytest.skip("no network namespaces here, in which clients meet simulated nodes alone")
    shim = transcripts.build_shim()
    return lambda text: served(os.path.join(BUILD, "serve_ipc"), shim, text)


def lines_until(process, last: str) -> list[str]:
    """A program's output up to the first line that contains `last`."""
    output = []
    while not output or last not in output[-1]:
        line = process.stdout.readline()
        assert line, output
        output.append(line.rstrip())
    return output


def is_silent(process) -> bool:
    return not select.select([process.stdout], [], [], 0.5)[0]


# ---- comparison with real daemons

@pytest.mark.parametrize("transcript", transcripts.NAMES)
def test_simulated_daemons_match_the_transcript(serve, transcript):
    lines = transcripts.read(transcript)
    with serve(scenario([])) as nodes:
        status, output = nodes.run(1, transcripts.client_of(transcript), transcripts.calls(lines))
        summary = nodes.end()
    assert status == 0
    assert output == lines
    assert "replay: the same" in summary


@pytest.mark.parametrize("transcript", transcripts.NAMES)
@in_real_time(processes.why_unavailable())
def test_real_daemons_still_match_the_transcript(transcript):
    lines = transcripts.read(transcript)
    assert transcripts.on_real_daemons(lines, transcripts.client_of(transcript)) == lines


def test_the_examples_print_what_they_print_on_real_daemons(program):
    assert examples.on_virtual_nodes(program) == examples.read()


def test_the_manual_states_what_is_compared_with_real_daemons():
    calls = sum(not line.startswith("  ") for transcript in transcripts.NAMES for line in transcripts.read(transcript))
    with open(os.path.join(ROOT, "reports", "manual", "virtual-node.md"), encoding="utf-8") as file:
        page = file.read()
    assert f" {calls} calls of libcmap, " in page


@in_real_time(processes.why_unavailable())
def test_examples_on_real_daemons_still_match():
    def attempt():
        printed = examples.on_real_daemons()
        return 0, "" if printed == examples.read() else examples.written(printed)
    late.judged(attempt)


# ---- tools

QUORUM = """\
Quorum information
------------------
Date:             DATE
Quorum provider:  corosync_votequorum
Nodes:            {nodes}
Node ID:          1
Ring ID:          1.{ring}
Quorate:          {quorate}

Votequorum information
----------------------
Expected votes:   3
Highest expected: 3
Total votes:      {nodes}
Quorum:           2 {blocked}
Flags:            {flags}

Membership information
----------------------
    Nodeid      Votes Name
"""


def without_date(lines: list[str]) -> str:
    return re.sub(r"(Date: +).*", r"\1DATE", "".join(line + "\n" for line in lines))


def test_quorumtool(serve):
    header = QUORUM.format(nodes=3, ring="d", quorate="Yes", blocked=" ", flags="Quorate ")
    members = ["         1          1 node1 (local)", "         2          1 node2", "         3          1 node3"]
    with serve(scenario(["crash: [2, 3]"])) as nodes:
        status, output = nodes.run(1, ["corosync-quorumtool", "-s"])
        assert (status, without_date(output)) == (0, header + "".join(line + "\n" for line in members))
        status, output = nodes.run(1, ["corosync-quorumtool", "-l"])
        assert (status, output[-3:]) == (0, members)
        status, output = nodes.run(1, ["corosync-quorumtool", "-i", "-l"])
        assert (status, [line.split()[2] for line in output[-3:]]) == (0, ["10.0.0.1", "10.0.0.2", "10.0.0.3"])
        assert nodes.run(1, ["corosync-quorumtool", "-f"]) == (0, [])
        nodes.step()
        status, output = nodes.run(1, ["corosync-quorumtool", "-s"])
        alone = QUORUM.format(nodes=1, ring="11", quorate="No", blocked="Activity blocked", flags="")
        assert (status, without_date(output)) == (2, alone + members[0] + "\n")
        assert nodes.run(2, ["corosync-quorumtool", "-s"]) == (1, ["Cannot initialize CMAP service"])


def test_quorumtool_changes_votes(serve):
    with serve(scenario([])) as nodes:
        assert nodes.run(1, ["corosync-quorumtool", "-e", "5"]) == (0, [])
        assert nodes.run(2, ["corosync-quorumtool", "-v", "2"]) == (0, [])
        for _ in range(20):  # setvotes returns before the other nodes have its message
            _, output = nodes.run(3, ["corosync-quorumtool", "-s"])
            if "Total votes:      4" in output:
                break
        assert {"Expected votes:   5", "Total votes:      4", "         2          2 node2"} <= set(output)
        status, output = nodes.run(1, ["corosync-quorumtool", "-e", "1"])
        assert status == 1 and "CS_ERR_INVALID_PARAM" in output[0]


def test_quorumtool_follows_changes(serve):
    with serve(scenario(["partition: [[1], [2, 3]]", "heal: all", "crash: 1"])) as nodes:
        monitor = nodes.start(1, ["stdbuf", "-oL", "corosync-quorumtool", "-m"])
        rounds = [lines_until(monitor, "node3")]
        nodes.step()
        rounds.append(lines_until(monitor, "node1"))
        nodes.step()
        rounds.append(lines_until(monitor, "node3"))
        seen = [[line.split()[-1] for line in output if line.startswith(("Nodes:", "Ring ID:", "Quorate:"))] for output in rounds]
        assert seen == [["3", "1.d", "Yes"], ["1", "1.11", "No"], ["3", "1.15", "Yes"]]
        nodes.step()
        assert "CS_ERR_LIBRARY" in monitor.communicate(timeout=60)[0]


def test_cmapctl_and_cfgtool(serve):
    with serve(scenario([])) as nodes:
        status, output = nodes.run(1, ["corosync-cmapctl", "nodelist.node.1"])
        assert (status, output) == (0, ["nodelist.node.1.name (str) = node2", "nodelist.node.1.nodeid (u32) = 2",
                                        "nodelist.node.1.ring0_addr (str) = 10.0.0.2"])
        assert nodes.run(1, ["corosync-cmapctl", "-s", "my.key", "str", "a word"])[0] == 0
        assert nodes.run(1, ["corosync-cmapctl", "-g", "my.key"]) == (0, ["my.key (str) = a word"])
        assert nodes.run(2, ["corosync-cmapctl", "-g", "my.key"]) == (1, ["Can't get key my.key. Error CS_ERR_NOT_EXIST"])
        assert nodes.run(1, ["corosync-cmapctl", "-s", "nodelist.x", "u8", "1"]) == (1, ["Failed to set key nodelist.x. Error CS_ERR_ACCESS"])
        status, output = nodes.run(2, ["corosync-cfgtool", "-s"])
        assert (status, output) == (0, ["Local node ID 2, transport knet", "LINK ID 0 udp", "\taddr\t= 10.0.0.2", "\tstatus:",
                                        "\t\tnodeid:          1:\tconnected", "\t\tnodeid:          2:\tlocalhost", "\t\tnodeid:          3:\tconnected"])
        assert nodes.run(2, ["corosync-cfgtool", "-a", "3"]) == (0, ["10.0.0.3"])
        assert nodes.run(2, ["corosync-cfgtool", "-k", "3"]) == (0, ["Killing node 3"])
        assert nodes.run(2, ["corosync-cfgtool", "-H"]) == (0, ["Shutting down corosync"])
        assert nodes.run(1, ["corosync-quorumtool", "-s"])[0] == 2


# ---- custom clients

@pytest.fixture(scope="module")
def watcher(serve, tmp_path_factory) -> str:
    """A client in C that waits in poll()."""
    path = tmp_path_factory.mktemp("watcher") / "watcher"
    subprocess.run(["gcc", "-Wall", "-Wextra", "-Werror", "-o", path, os.path.join(transcripts.DIRECTORY, "watcher.c"), "-lvotequorum"], check=True)
    return str(path)


def test_a_client_that_polls(serve, watcher):
    with serve(scenario(["partition: [[1], [2, 3]]", "heal: all", "crash: 1"])) as nodes:
        process = nodes.start(1, [watcher])
        seen = lines_until(process, "context 42")
        for _ in range(2):
            nodes.step()
            seen += lines_until(process, "context 42")
        nodes.step()
        seen += process.communicate(timeout=60)[0].splitlines()
        summary = nodes.end()
    assert seen[:-1] == ["quorate 1 context 42: 2=1 3=1 1=1", "quorate 0 context 42: 2=2 3=2 1=1", "quorate 1 context 42: 2=1 3=1 1=1"]
    # POLLIN with POLLHUP; on a busy machine the power fails while the client still reads: POLLIN alone.
    assert seen[-1] in ("ended: events 17, error 2", "ended: events 1, error 2")
    assert {"verdicts 0", "callbacks 6", "replay: the same"} <= set(summary)
    assert process.returncode == 0


def test_a_paused_daemon_responds_when_it_resumes(serve):
    with serve(scenario(["pause: 1", "resume: 1"])) as nodes:
        first = nodes.start(1, CLIENT)
        first.stdin.write("cfg local\nvotequorum getinfo 0\n")
        first.stdin.flush()
        lines_until(first, "votequorum getinfo")
        nodes.step()
        second = nodes.start(1, CLIENT)
        for process in (first, second):
            process.stdin.write("cfg local\n")
            process.stdin.flush()
        assert is_silent(first)
        nodes.step()
        assert first.communicate(timeout=60)[0] == "cfg local: 1 1\n"
        assert second.communicate(timeout=60)[0] == "cfg local: 1 1\n"


DEVICE = """\
scenario: held
description: The device of node 1 holds a sync.
cluster:
  nodes: 3
  quorum: {device: {model: net, votes: 1, sync_timeout: 20000}}
  qnetd: false
programs:
  one: {node: 1, run: ['true']}
steps:
  - start: all
  - qdevice_register: {node: 1, client: device, name: device}
  - qdevice_poll: {node: 1, client: device, name: device, cast_vote: true}
  - crash: 3
  - wait: 30s
"""


def test_only_votequorum_responds_during_a_sync(serve):
    """Existing connections are held during the sync; a new one is served."""
    with serve(DEVICE) as nodes:
        nodes.step()
        nodes.step()
        client = nodes.start(1, CLIENT)
        client.stdin.write("cfg local\nvotequorum getinfo 0\n")
        client.stdin.flush()
        lines_until(client, "votequorum getinfo")
        nodes.step()
        client.stdin.write("votequorum getinfo 3\ncfg local\n")
        client.stdin.flush()
        assert "'state': 2" in lines_until(client, "votequorum getinfo 3")[-1]
        assert nodes.run(1, CLIENT, "cfg local\n") == (0, ["cfg local: 1 1"])
        assert is_silent(client)
        nodes.step()
        assert client.communicate(timeout=60)[0] == "cfg local: 1 1\n"


def test_a_shutdown_may_be_refused(serve):
    """A tracking client can veto it. No reply within 5 s counts as a veto."""
    with serve(scenario(["wait: 6s"])) as nodes:
        tracker = nodes.start(1, CLIENT)
        tracker.stdin.write("cfg track\n")
        tracker.stdin.flush()
        lines_until(tracker, "cfg track")
        requester = nodes.start(1, CLIENT)
        requester.stdin.write("cfg shutdown 0\ncfg shutdown 0\ncfg local\n")
        requester.stdin.flush()
        time.sleep(0.3)
        assert nodes.run(1, CLIENT, "cfg shutdown 0\n") == (0, ["cfg shutdown 0: 14"])
        tracker.stdin.write("dispatch cfg\ncfg reply 0\n")
        tracker.stdin.flush()
        assert lines_until(tracker, "cfg reply") == ["  cfg shutdown 0", "dispatch cfg: 1", "cfg reply 0: 1"]
        assert lines_until(requester, "cfg shutdown") == ["cfg shutdown 0: 10"]
        assert is_silent(requester)
        nodes.step()
        assert lines_until(requester, "cfg local") == ["cfg shutdown 0: 10", "cfg local: 1 1"]
        tracker.communicate("exit\n")
        requester.communicate("cfg shutdown 0\ncfg local\n")
        assert nodes.run(1, CLIENT, "cfg local\n") == (0, ["cfg local: 9 0"])


def test_shutdown_timeout_is_configurable(serve):
    """The default of 5 s would not expire within this scenario."""
    with serve(scenario(["wait: 2s"])) as nodes:
        tracker = nodes.start(1, CLIENT)
        tracker.stdin.write("cfg track\n")
        tracker.stdin.flush()
        lines_until(tracker, "cfg track")
        requester = nodes.start(1, CLIENT)
        requester.stdin.write("cmap set cfg.shutdown_timeout u32 1500\ncfg shutdown 0\n")
        requester.stdin.flush()
        lines_until(requester, "cmap set")
        assert is_silent(requester)
        nodes.step()
        assert lines_until(requester, "cfg shutdown") == ["cfg shutdown 0: 10"]


# ---- limits

def test_a_slow_reader_gets_all_events_in_order(serve):
    """Events that do not fit in its 1 MiB channel are queued."""
    requests = 700  # each causes a nodelist and a quorum notification, 1.3 KB together
    with serve(scenario([], nodes=100, serving=1)) as nodes:
        text = "".join(f"votequorum trackstart {i} 1\n" for i in range(requests)) + "dispatch votequorum\nsleep 0.2\ndispatch votequorum\n"
        _, output = nodes.run(1, CLIENT, text)
    contexts = [int(line.split()[2]) for line in output if line.startswith("  votequorum")]
    assert contexts == [i for i in range(requests) for _ in range(2)]


def test_128_clients_at_once(serve):
    """That is a node's limit; the next client gets CS_ERR_NO_SPACE."""
    code = ("import ctypes; l = ctypes.CDLL('libvotequorum.so.8'); h = [ctypes.c_uint64() for _ in range(129)];"
            "print([l.votequorum_initialize(ctypes.byref(x), None) for x in h]); print(l.votequorum_finalize(h[5]));"
            "print(l.votequorum_initialize(ctypes.byref(h[128]), None))")
    with serve(scenario([], serving=1)) as nodes:
        status, output = nodes.run(1, [CLIENT[0], "-c", code])
    assert (status, output) == (0, [str([1] * 128 + [15]), "1", "1"])


RAW = """\
import ctypes, sys
l = ctypes.CDLL("libqb.so.100")
l.qb_ipcc_connect.restype = ctypes.c_void_p
for service in ("cmap", "cfg", "cpg", "quorum", "votequorum"):
    c = ctypes.c_void_p(l.qb_ipcc_connect(service.encode(), 1 << 20))
    for id, size, claimed in ((99, 16, 16), (-5, 16, 16), (0x7fffffff, 24, 24), (99, 16, 0x7fffffff), (99, 64, -1)):
        request = id.to_bytes(4, sys.byteorder, signed=True) + bytes(4) + claimed.to_bytes(4, sys.byteorder, signed=True) + bytes(size - 12)
        sent = l.qb_ipcc_send(c, request, ctypes.c_size_t(size))
        answer = ctypes.create_string_buffer(1 << 20)
        got = l.qb_ipcc_recv(c, answer, ctypes.c_size_t(1 << 20), 2000)
        print(service, got, answer.raw[:got].hex() if got > 0 else "")
    l.qb_ipcc_disconnect(c)
"""


def test_requests_that_no_library_sends(serve):
    """Unknown ids and wrong sizes get a bare header with CS_ERR_INVALID_PARAM, and other clients are still served."""
    bare = "0000000000000000" "1800000000000000" "0700000000000000"
    with serve(scenario([])) as nodes:
        status, output = nodes.run(1, [CLIENT[0], "-c", RAW])
        assert (status, output) == (0, [f"{service} 24 {bare}" for service in ("cmap", "cfg", "cpg", "quorum", "votequorum") for _ in range(5)])
        assert nodes.run(1, CLIENT, "votequorum getinfo 0\n")[0] == 0


def test_the_same_bytes_on_each_run(serve, tmp_path):
    """Only for calls that send nothing on the ring: here, delivery before the next call depends on host scheduling."""
    capture = []
    for i in range(3):
        path = tmp_path / str(i)
        with serve(scenario([])) as nodes:
            for transcript in ("keys", "tracks"):
                nodes.run(1, CLIENT, transcripts.calls(transcripts.read(transcript)), capture=str(path))
        capture.append([line for line in path.read_text().splitlines() if " > " not in line])
    assert len(capture[0]) > 200 and capture[0] == capture[1] == capture[2]


GARBAGE_CLIENT = """\
import socket, sys, time
kept = []
for i in range(50):
    for text in (b"", b"x", bytes(24), b"\\xff" * 4 + bytes(4) + b"\\xff" * 8, b"GET / HTTP/1.1\\r\\n\\r\\n" * 100):
        s = socket.socket(socket.AF_UNIX)
        s.connect(b"\\0votequorum".ljust(108, b"\\0"))
        try:
            s.send(text)
        except OSError:
            pass
        if i % 2:
            kept.append(s)
        else:
            s.close()
print(len(kept), flush=True)
sys.stdin.read()
"""


def test_garbage_on_the_socket_is_harmless(serve):
    """Clients that send garbage, or nothing, do not affect others and leak no descriptors."""
    with serve(scenario([])) as nodes:
        def descriptors() -> int:
            """The server's descriptor count, once it is stable."""
            counts = [-1]
            while counts[-5:] != 5 * counts[-1:]:
                counts.append(len(os.listdir(f"/proc/{nodes.server.pid}/fd")))
                time.sleep(0.05)
            return counts[-1]

        nodes.run(1, CLIENT, "votequorum getinfo 0\n")
        before = descriptors()
        intruder = nodes.start(1, [CLIENT[0], "-c", GARBAGE_CLIENT])
        assert lines_until(intruder, "125") == ["125"]
        assert nodes.run(1, CLIENT, "cfg local\nvotequorum getinfo 9\n") == (0, ["cfg local: 1 1", "votequorum getinfo 9: 12"])
        intruder.communicate()
        for _ in range(20):
            nodes.run(1, CLIENT, "votequorum getinfo 0\ncmap get x\nquorum getquorate\n")
        assert descriptors() == before
        assert "replay: the same" in nodes.end()
