"""What votesim derives from totem's packets: the daemons' states, settling, the rules that count tokens, and what users see."""

import json
import re
import shutil
import subprocess

import pytest

from harness.support import need, votesim
from harness.tests.real.test_real import COROSYNC, wrapped_build

pytestmark = pytest.mark.needs("corosync")

TRANSPORTS = {"udpu": "transport: udpu", "knet": "transport: knet", "encrypted": "transport: knet, crypto_cipher: aes256, crypto_hash: sha256"}
DEVICE = ", qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}"
HEAD = "scenario: s\ncluster: {nodes: 3}\ntotem: {token: 1s, token_coefficient: 0ms}\nsteps:\n  - start: {nodes: all, together: true}\n"
# SHIM changes the packets that corosync itself sends to the network, so it needs udpu.
ON_UDPU = HEAD.replace("0ms}", "0ms, transport: udpu}")
SHIM = """#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
ssize_t sendmsg(int fd, const struct msghdr *message, int flags)
{
    static char last_number[4];
    char *packet = message->msg_iov->iov_base;

    if (message->msg_name && packet[3] == 3 && !*(int *)(packet + 5) && !strcmp(getenv("FAULT"), "never leaves"))
        return (ssize_t)message->msg_iov->iov_len;
    if (message->msg_name && packet[3] == 0) { /* a token */
        if (!strcmp(getenv("FAULT"), "never resends") && packet[17] && !memcmp(last_number, packet + 17, 4))
            return (ssize_t)message->msg_iov->iov_len;
        if (!strcmp(getenv("FAULT"), "claims a backlog"))
            packet[41] = 9;
        memcpy(last_number, packet + 17, 4);
    }
    return ((__typeof__(sendmsg) *)dlsym(RTLD_NEXT, "sendmsg"))(fd, message, flags);
}
"""
# Between corosync and knet's threads, packets have version 4, or those to corosync have a prefix. corosync sees neither.
OTHER_PROTOCOL = """#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>
#define NEXT(name) ((__typeof__(name) *)dlsym(RTLD_NEXT, #name))
#define IS(fault) !strcmp(getenv("FAULT"), fault)
#define IS_TOTEM(bytes) !memcmp(bytes, "\\x70\\xc0", 2)
ssize_t writev(int fd, const struct iovec *parts, int count)
{
    size_t prefix[2] = {IS("prefix") ? sizeof prefix : 1, 1};

    if (count != 1 || parts->iov_len < 2 || !IS_TOTEM(parts->iov_base) || IS("version 4"))
        return NEXT(writev)(fd, parts, count);
    return NEXT(writev)(fd, (struct iovec[]){{prefix, sizeof prefix}, *parts}, 2) - sizeof prefix;
}
ssize_t write(int fd, const void *bytes, size_t size)
{
    return writev(fd, &(struct iovec){(void *)bytes, size}, 1);
}
ssize_t sendmsg(int fd, const struct msghdr *message, int flags)
{
    char *packet = message->msg_iov->iov_base;

    if (IS("version 4") && IS_TOTEM(packet))
        packet[2] = 4;
    return NEXT(sendmsg)(fd, message, flags);
}
ssize_t recvmsg(int fd, struct msghdr *message, int flags)
{
    char *packet = message->msg_iov->iov_base;
    ssize_t size = NEXT(recvmsg)(fd, message, flags);

    if (size > 18 && IS_TOTEM(packet + 16))
        memmove(packet, packet + 16, size -= 16);
    if (size > 2 && IS_TOTEM(packet))
        packet[2] = 3;
    return size;
}
"""


def changes(totem, device=""):
    """Crashes, restarts and clean partitions, with a client that tracks through them."""
    return (f"scenario: s\ncluster: {{nodes: 4{device}}}\ntotem: {{token: 1s, token_coefficient: 0ms, {totem}}}\nsteps:\n"
            "  - start: all\n  - trackstart: {node: 4, client: a, flags: [CHANGES]}\n  - crash: 4\n  - start: 4\n"
            "  - trackstart: {node: 4, client: a, flags: [CHANGES]}\n  - partition: [[1, 2], [3, 4]]\n  - heal: all\n  - wait: 2s\n"
            "  - restart: 2\n  - kill: 1\n  - start: 1\n")


def events(trace):
    return [json.loads(line) for line in trace.read_text().splitlines()]


def installed_rings(trace):
    """Time, node and ring of each, by the packets and by the log."""
    logged = ((event, re.search(r"A new membership \((\w+)\.(\w+)\)", event.get("text", ""))) for event in events(trace))
    return (sorted((event["t"], event["node"], event["ring"]) for event in events(trace) if event.get("totem") == "operational"),
            sorted((event["t"], event["node"], [int(found[1], 16), int(found[2], 16)]) for event, found in logged if found))


@pytest.fixture
def run(program, tmp_path):
    """Runs a scenario, or without one a file. Returns the process and the run's JSON."""
    need(COROSYNC or "corosync", "corosync")

    def run_once(text, *options):
        if text:
            (tmp_path / "s.yaml").write_text(text)
        done = votesim(program, "run", "--json", "out.json", "--trace", "trace", "--trace-all", *options, *["s.yaml"] * bool(text), cwd=tmp_path)
        assert done.returncode in (0, 1), done.stderr
        return done, json.loads((tmp_path / "out.json").read_text())["runs"][0]
    return run_once


@pytest.fixture
def faulty(request, tmp_path):
    """The option for a build with one of the shim's faults."""
    (tmp_path / "shim.c").write_text(getattr(request, "param", SHIM))
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", "shim.so", "shim.c"], cwd=tmp_path, check=True)
    return lambda fault: "--real=" + str(wrapped_build(tmp_path, COROSYNC, f"export FAULT='{fault}' LD_PRELOAD={tmp_path}/shim.so"))


def violated(result):
    return {verdict["rule"] for verdict in result["verdicts"] if verdict["kind"] == "breach"}


@pytest.mark.parametrize("transport", TRANSPORTS)
def test_ordinary_changes_need_no_waiver_and_the_packets_agree_with_the_log(run, tmp_path, transport):
    done, result = run(changes(TRANSPORTS[transport]), "--real")
    assert (done.returncode, result["waived"]) == (0, {}), done.stderr
    from_packets, from_log = installed_rings(tmp_path / "trace")
    assert from_packets == from_log and len(from_log) > 20
    assert not [event for event in events(tmp_path / "trace") if event.get("totem") == "timeout"]


def test_with_a_device_they_need_no_waiver_and_getinfo_is_checked_exactly(run, tmp_path):
    need(shutil.which("corosync-qnetd") or "corosync-qnetd", "corosync-qnetd")
    done, result = run(changes(TRANSPORTS["udpu"], DEVICE), "--real", "--record", "r")
    assert (done.returncode, result["waived"]) == (0, {}), done.stderr
    doctored, count = re.subn(r"^(info . 1 . 1 1 5 5 5) 3", r"\1 4", (tmp_path / "r").read_text(), flags=re.M)
    (tmp_path / "doctored").write_text(doctored)
    assert count and "I4" in violated(run(None, "doctored")[1])


def test_a_step_ends_once_its_messages_are_delivered(run, tmp_path):
    run(HEAD + "  - setexpected: {node: 1, client: a, votes: 5}\n    expect: {info: {3: {quorum: 3}}}\n", "--real", "--strict")
    begin, end = (event["t"] for event in events(tmp_path / "trace") if event["step"] == 1 and event.get("event") in ("step_begin", "step_end"))
    assert 0 < end - begin < 5_000_000


def test_a_change_of_votes_is_checked_although_its_packets_are_lost(run):
    steps = ("  - link: {between: [[1], [3]], loss: 100%}\n  - {setexpected: {node: 1, client: a, votes: 5}, after: 0s}\n"
             "  - {heal: all, after: 400ms, expect: {info: {3: {quorum: 3}}}}\n")
    done, result = run(HEAD + steps, "--real")
    assert done.returncode == 0 and set(result["waived"]) <= {"raced-votes"}, done.stderr


def test_a_ring_may_break_only_if_enough_tokens_are_lost(run, faulty):
    lossy = ON_UDPU + "  - link: {from: 1, to: 2, loss: 12%}\n  - wait: 5s\n"
    assert run(lossy, "--real")[0].returncode == 0
    done, result = run(lossy, faulty("never resends"))
    assert violated(result) == {"ring-has-cause"} and "did not reach node 2 (sent 1 time)" in " ".join(done.stderr.split()), done.stderr


def test_rings_must_become_idle(run, faulty):
    done, result = run(ON_UDPU, faulty("claims a backlog"))
    assert violated(result) == {"no-storm"} and "become idle" in done.stderr, done.stderr


def test_the_table_and_the_report_show_states_and_the_lost_token(run, tmp_path):
    named = HEAD.replace("nodes: 3}", "nodes: [{nodeid: 1, name: ash}, {nodeid: 2, name: elm}, {nodeid: 3, name: oak}]}")
    done = run(named + "  - crash: 3\n", "--real", "-v", "--report", "report")[0]
    after_crash = done.stdout[done.stdout.index("step 1"):]
    assert re.search(r"A Qg +A Qg +down\n(.*\n)*.* A Qr +A Qr +down\n(.*\n)*.* B Q +B Q +down\n", after_crash), done.stdout
    assert len(re.findall(r"gathers: token \d+ from node elm did not reach node oak", after_crash)) == 1, done.stdout
    assert re.search(r'"totem":"gather","text":"token \d+ from node 2 did not reach node 3', (tmp_path / "report/index.html").read_text())


ON_KNET = HEAD + "  - crash: 3\n    expect: {members: {1: [1, 2]}}\n"
with_other_protocol = pytest.mark.parametrize("faulty", [OTHER_PROTOCOL], ids=[""], indirect=True)


@with_other_protocol
@pytest.mark.parametrize("fault", ["version 4", "unknown prefix"])
def test_packets_that_cannot_be_decoded_are_a_warning_that_names_the_rules(run, faulty, fault):
    done, result = run(ON_KNET, faulty(fault), "--record", "r")
    assert done.returncode == 1 and done.stderr.count("FAILED [undecoded-packets]") == 1, done.stdout + done.stderr
    assert all(rule in done.stderr for rule in ("ring-in-time", "leave-at-once", "ring-has-cause", "no-storm"))
    assert run(None, "r")[0].returncode == 1


@with_other_protocol
def test_received_packets_may_have_the_prefix_of_knet(run, faulty):
    done, result = run(ON_KNET, faulty("prefix"), "--strict")
    assert (done.returncode, result["waived"]) == (0, {}), done.stderr


def test_a_wrapper_may_run_corosync_as_its_child(run, faulty, tmp_path):
    steps = ("  - {stop: 3, expect: {members: {1: [1, 2]}}}\n  - start: 3\n  - {kill: 2, expect: {members: {1: [1, 3]}}}\n  - start: 2\n"
             "  - {pause: 1, expect: {members: {2: [2, 3]}}}\n  - {resume: 1, expect: {members: {2: [1, 2, 3]}}}\n")
    wrapper = tmp_path / "corosync"
    for fault, rules in (("none", set()), ("never leaves", {"leave-at-once"})):
        option = faulty(fault)
        wrapper.write_text(wrapper.read_text().replace("exec ", "") + "exit $?\n")
        done, result = run(ON_UDPU + steps, option, "--strict")
        assert (done.returncode, violated(result), result["waived"]) == (len(rules), rules, {}), done.stderr


def test_a_failure_under_a_seed_names_the_packet_fault(run):
    """No token is resent in time, so one that is lost or late breaks the ring."""
    scenario = ("scenario: s\ncluster: {nodes: 2}\ntotem: {token: 1s, token_retransmit: 2s, hold: 30ms}\nsteps:\n"
                "  - start: {nodes: all, together: true}\n  - trackstart: {node: 2, client: app, flags: [CHANGES_ONLY]}\n"
                "  - {wait: 10s, expect: {callbacks: {app: []}}}\n")
    errors = " ".join(run(scenario, "--real", "--seed", "1", "--record", "r")[0].stderr.split())
    assert re.search(r"a packet that node \d sent at \d+ ms was (dropped|delayed by 1 s)\. Without this", errors), errors
    assert "some packets were dropped, delayed or duplicated" in " ".join(run(None, "r")[0].stderr.split())
    always = scenario.replace("callbacks: {app: []}", "quorate: false")
    assert "also fails without the seed's packet faults" in " ".join(run(always, "--real", "--seed", "1")[0].stderr.split())
