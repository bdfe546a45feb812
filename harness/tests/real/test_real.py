"""The real corosync on virtual nodes: scenarios, custom builds, recordings, unsupported scenarios, a known defect, and the searches."""

import json
import os
import re
import shutil
import subprocess

import pytest

from harness.tools.generate.documents import blocks
from harness.support import ROOT, need, votesim

pytestmark = pytest.mark.needs("corosync")

COROSYNC = shutil.which("corosync", path=f"{os.environ['PATH']}:/usr/sbin:/sbin")
THREE = "scenario: three\ncluster: {nodes: 3}\nsteps:\n  - start: all\n"
RETURNS_AND_DIES = """scenario: a node returns and dies
cluster: {nodes: 3}
totem: {transport: udpu, token: 1s}
matrix: {packet: [18, 20, 22, 24, 26, 28, 30]}
steps:
  - start: all
  - partition: [[1], [2, 3]]
  - heal: all
  - after: 0s
    crash: {node: 1, packet: "${packet}"}
"""
ONE_OF_TWO = "scenario: one of two\ncluster: {nodes: 2}\ntotem: {token: 300ms, transport: udpu}\nsteps:\n  - start: 1\n"
CONF = """totem {
    version: 2
%s
}
nodelist {
    node {
        name: node1
        ring0_addr: 10.0.0.1
        ring1_addr: 10.1.0.1
        nodeid: 1
    }
    node {
        name: node2
        ring0_addr: 10.0.0.2
        ring1_addr: 10.1.0.2
        nodeid: 2
    }
    node {
        name: node3
        ring0_addr: 10.0.0.3
        ring1_addr: 10.1.0.3
        nodeid: 3
    }
}
quorum {
    provider: corosync_votequorum
%s
}
"""


@pytest.fixture(autouse=True)
def corosync() -> str:
    need(COROSYNC or "corosync", "corosync")
    return COROSYNC


@pytest.fixture
def run(program, tmp_path):
    """run("SCENARIO TEXT", OPTION...) runs the real corosync and returns votesim's output."""
    def run_scenario(text: str, *options: str, status: int = 0) -> str:
        (tmp_path / "s.yaml").write_text(text, encoding="utf-8")
        done = votesim(program, "run", *options or ["--real"], "s.yaml", cwd=tmp_path)
        assert done.returncode == status, done.stdout + done.stderr
        return done.stdout + done.stderr
    return run_scenario


def wrapped_build(directory, corosync: str, before: str = "") -> str:
    """A wrapper script that runs a shell command before it starts corosync."""
    path = directory / "corosync"
    path.write_text(f'#!/bin/sh\n{before}\nexec {corosync} "$@"\n', encoding="utf-8")
    path.chmod(0o755)
    return str(path)


def test_a_scenario_of_the_guide_passes_and_is_deterministic(run):
    text = next(text for language, _, text in blocks("reports/manual/guide.md") if language == "yaml" and "callbacks:" in text)
    traces = [run(text, "--real", "--trace", "-", "--trace-all") for _ in range(2)]
    assert "Corosync Cluster Engine" in traces[0] and "all passed" in traces[0]
    assert traces[0] == traces[1]


@pytest.mark.parametrize("transport", ["udpu", "knet"])
def test_a_crash_counts_packets_from_the_new_ring(run, transport):
    def log_of_node_2(key):
        trace = run(f"scenario: s\ncluster: {{nodes: 2}}\ntotem: {{token: 600ms, transport: {transport}}}\n"
                    f"steps: [start: 1, start: 2, {{crash: {{node: 2, packet: 2{key}}}, after: 0s}}]\n", "--real", "--trace", "-", "--trace-all")
        log = "\n".join(line for line in trace.splitlines() if '"node":2,"event":"log"' in line)
        return log.count("A new membership"), log.count("Completed service synchronization")

    assert log_of_node_2(", from_new_ring: true") == (2, 1)
    assert log_of_node_2("")[0] < 2


def test_from_new_ring_needs_a_packet(run):
    assert "from_new_ring: needs 'packet'" in run(THREE + "  - crash: {node: 1, from_new_ring: true}\n", status=2)


def test_a_recording_replays_without_its_build(run, program, tmp_path, corosync):
    build = tmp_path / "build" / "corosync"
    build.parent.mkdir()
    shutil.copy(corosync, build)
    text = THREE + "  - trackstart: {node: 1, client: app}\n  - crash: 3\n    expect: {quorate: {1: true}}\n"
    first = run(text, "--real=build/corosync", "--record", "r")
    shutil.rmtree(build.parent)
    again = votesim(program, "run", "r", cwd=tmp_path)
    assert again.returncode == 0 and again.stdout.split()[:2] == first.split()[:2]
    shown = votesim(program, "replay", "r", "-c", "end; node 1; node 3", cwd=tmp_path).stdout
    assert re.search(r"^node 1 is up.*corosync +quorate \(2 of 3 votes.*client app of node 1: open.*^node 3 is down", shown, re.M | re.S)


HANGS = "pthread_kill(first, SIGRTMIN + 5);"  # the thread that serves clients gets a signal whose handler never returns
SENDS = """int fd = socket(AF_INET, SOCK_DGRAM, 0);
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons(9), .sin_addr.s_addr = htonl(0x0a000001)};
    for (int i = 0; i < 20000; i++)
        sendto(fd, "", 1, 0, (struct sockaddr *)&to, sizeof to);
    usleep(1500000);
    sendto(fd, "", 1, 0, (struct sockaddr *)&to, sizeof to);"""


@pytest.mark.parametrize("fault, expected", [
    ("assert(!first);", ["Assertion `!first' failed", "rule      no-abort", "step 1 (wait), node 2"]),
    (HANGS, ["got       it hangs: it has answered no call for 120 s", "rule      no-abort"]),
    (SENDS, ["expected  node 2 sends at most 4783 packets in a second", "rule      no-storm"]),
    pytest.param("for (volatile long i = 0;; i++);", ["got       it hangs in an endless loop", "rule      no-abort", "step 1 (wait), node 2"],
                 marks=pytest.mark.full("10 s of CPU time")),
], ids=["aborts", "hangs", "storms", "loops"])
def test_a_misbehaving_daemon_fails_the_run(run, tmp_path, corosync, fault, expected):
    """A failed assertion is quoted from glibc's message, which is not part of corosync's log."""
    (tmp_path / "fault.c").write_text("""#include <arpa/inet.h>
#include <assert.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
static pthread_t first;
static void stand(int number)
{
    while (number)
        pause();
}
static void *fail(void *nothing)
{
    sleep(10);
    %s
    return nothing;
}
__attribute__((constructor)) static void begin(void)
{
    char name[64] = "";
    pthread_t thread;
    gethostname(name, sizeof name - 1);
    if (strcmp(name, "node2") != 0)
        return;
    first = pthread_self();
    signal(SIGRTMIN + 5, stand);
    pthread_create(&thread, NULL, fail, NULL);
}
""" % fault, encoding="utf-8")
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", "fault.so", "fault.c"], cwd=tmp_path, check=True)
    build = wrapped_build(tmp_path, corosync, f"export LD_PRELOAD={tmp_path}/fault.so")
    output = run(THREE + "  - wait: 10s\n", f"--real={build}", status=1)
    assert all(words in output for words in expected), output


def test_the_whole_cluster_is_checked(run):
    """Two quorate partitions are a hazard, as with simulated nodes, and a failure if the scenario forbids them."""
    text = "scenario: two\ncluster: {nodes: 2, quorum: {two_node: 1, wait_for_all: 0}}\nsteps:\n  - start: all\n  - partition: [[1], [2]]\n"
    assert "node 1, with members 1, and node 2, with members 2, are both quorate (hazard H3" in " ".join(run(text, status=1).split())
    assert "HAZARD H3" in run(text + "tags: [H3]\n")
    assert "FAILED two" in run(text + "    expect: {split_brain: false}\n", status=1)


def test_a_node_taken_off_the_nodelist_stays_on_its_ring_with_udpu(run):
    text = "scenario: off\ntags: [H9]\ncluster: {nodes: 3}\ntotem: {transport: udpu, token: 1s}\nsteps:\n  - start: all\n  - reload: {nodes: 2}\n" \
           "    expect: {members: {1: [1, 2], 3: [1, 2, 3]}}\n"
    assert "all passed" in run(text)


def test_a_slow_client_does_not_affect_the_cluster_state(run):
    """The cluster's state comes from the daemons, however late the clients' callbacks are."""
    text = THREE.replace("3}", "3}\ntotem: {token: 1s}") + """  - trackstart: {node: 1, client: slow, slow: 20s}
  - crash: 3
    expect: {quorate: {1: true, 2: true}}
  - crash: 2
    expect: {quorate: {1: false}}
  - wait: 1m
"""
    assert "all passed" in run(text)


def test_the_log_of_a_step(run):
    """Any log line matches; an empty list covers only votequorum's notices. A reload is delayed by the network's latency."""
    text = """scenario: log
cluster: {nodes: 3, quorum: {auto_tie_breaker: 1}}
network: {latency: 20ms}
totem: {token: 1s}
steps:
  - start: all
    expect: {log: {1: [the cluster has an odd number of nodes]}}
  - crash: 3
    expect: {log: {1: [A processor failed, A new membership], 2: []}}
  - start: 3
  - reload: {quorum: {auto_tie_breaker: 1}}
    expect: {log: {1: odd number of nodes, 2: odd number of nodes, 3: %s}}
  - wait: 1s
    settle: false
"""
    assert "all passed" in run(text % "odd number of nodes")
    assert 'no line with "Nobody says this"' in " ".join(run(text % "Nobody says this", status=1).split())


def test_a_program_beside_real_daemons_reads_its_input(program, tmp_path):
    (tmp_path / "s.yaml").write_text(ONE_OF_TWO, encoding="utf-8")
    with open(tmp_path / "s.yaml", encoding="utf-8") as typed:
        done = votesim(program, "exec", "--real", "s.yaml", "--node", "1", "--", "cat", cwd=tmp_path, stdin=typed)
    assert (done.returncode, done.stdout) == (0, ONE_OF_TWO), done.stderr


def test_choices_set_the_fate_of_packets(run):
    """If all packets are lost the nodes never find each other, although no link is cut."""
    assert "all passed" in run("choices: {packet: {90: 1, 95: 2, 99: 5}}\n" + THREE)
    lost = run("choices: {packet: {all: 1}}\n" + THREE + "    expect: {members: {1: [1], 2: [2], 3: [3]}}\n")
    assert "lost packets or a backlog keep the rings from" in lost


@pytest.mark.parametrize("text, output", [
    (THREE + "  - inject: {node: 1, kind: nodeinfo, about: 2, votes: 7}\n", "s.yaml:5:5: not with --real: real daemons cannot send injected messages"),
    (THREE + "  - trackstart: {node: 1, client: app}\n  - fault: {node: 1, client: app, call: getinfo, error: TRY_AGAIN}\n",
     "s.yaml:6:5: not with --real: errors cannot be injected"),
    (THREE.replace("3}", "3, quirks: {record-order: false}}"), "s.yaml:1:1: not with --real: the quirks of a real daemon cannot be turned off"),
], ids=["inject", "fault", "quirks"])
def test_unsupported_scenarios_are_skipped_with_a_reason(run, program, tmp_path, text, output):
    assert output in run(text, status=2)
    (tmp_path / "plain.yaml").write_text(THREE, encoding="utf-8")
    directory = votesim(program, "run", "--real", ".", cwd=tmp_path)
    assert directory.returncode == 0 and "skipped 1 run that real daemons cannot perform" in directory.stderr
    both = run(text + "---\n" + THREE)
    assert output in both and "skipped 1 run that real daemons cannot perform\n" in both and "1 run of 1 file: all passed" in both
    assert "1 run of 2 files: all passed" in directory.stdout


@pytest.mark.parametrize("build, output", [("missing", "not an executable file"), (".", "no corosync found in this directory")])
def test_a_missing_build_is_an_error(run, build, output):
    assert f"votesim: {build}: {output}" in run(THREE, f"--real={build}", status=2)


def test_a_process_group_keeps_a_process_of_a_dead_node(run, corosync):
    """A defect of corosync 3.1.7, triggered by a crash after any of four consecutive packets."""
    if "'3.1.7'" not in subprocess.run([corosync, "-v"], capture_output=True, text=True, check=True).stdout:
        pytest.skip("this corosync is not 3.1.7")
    output = run(RETURNS_AND_DIES, status=1)
    assert "rule      process-group" in output and "node 2 sees processes on 1 2 3" in output and "remark" not in output
    assert re.search(r"7 runs of 1 file: [1-3] failed", output), "only some packets matter"


def test_a_path_that_fails_in_one_direction_splits_the_cluster_with_udpu_only(run, tmp_path):
    """As observed in real network namespaces, with corosync 3.1.7 and both transports."""
    steps = "steps:\n  - start: all\n  - link: {from: 1, to: 2, up: false}\n  - wait: 30s\n"
    output = run(f"scenario: unheard\ncluster: {{nodes: 3}}\ntotem: {{transport: udpu}}\n{steps}", status=1)
    assert "node 1, with members 1 2 3, and node 2, with members 2 3, are both quorate" in output
    assert "node 2 does not hear node 1, which hears it. Node 1 never learns of the ring" in output
    (tmp_path / "knet.conf").write_text(CONF % ("    transport: knet", ""), encoding="utf-8")
    run(f"scenario: unheard\ncluster: {{corosync_conf: knet.conf}}\n{steps}")


def test_a_lost_group_join_is_retransmitted(run):
    """It is retransmitted with the token, which an idle ring holds back; groups are not checked before that."""
    output = run("scenario: lost\nmatrix: {packet: [60, 62, 64, 66, 68, 70, 72, 74]}\nchoices: {packet: {\"${packet}\": 1}}\n"
                 "cluster: {nodes: 2}\nsteps:\n  - start: all\n")
    assert "8 runs of 1 file: all passed" in output


def test_a_known_assertion_is_explained(run):
    with open(f"{ROOT}/scenarios/hazards/defect-two-reloads-abort.yaml", encoding="utf-8") as file:
        output = " ".join(run(file.read()).split())
    assert "Assertion `!cluster_is_quorate' failed. why wait_for_all was activated while it was quorate: a known defect of corosync" in output


def test_a_rejected_configuration_is_reported_with_corosyncs_error(run, tmp_path):
    (tmp_path / "c.conf").write_text(CONF % ("", "    auto_tie_breaker: 1\n    last_man_standing: 1"), encoding="utf-8")
    output = run("scenario: refused\ncluster: {corosync_conf: c.conf}\nsteps:\n  - start: all\n", status=2)
    assert "no node starts: configuration error: auto_tie_breaker & last_man_standing" in " ".join(output.split())


def test_knet_with_encryption_and_two_links(run, tmp_path):
    """The log shows the transport, the encryption and the second link."""
    (tmp_path / "c.conf").write_text(CONF % ("    crypto_cipher: aes256\n    crypto_hash: sha256", ""), encoding="utf-8")
    output = run("""scenario: two links
cluster: {corosync_conf: c.conf}
steps:
  - start: all
  - partition: [[1], [2, 3]]
    expect: {quorate: {1: false, 2: true, 3: true}}
""", "--real", "--trace", "-", "--trace-all")
    assert "all passed" in output and "Initializing transport (Kronosnet)" in output and "crypto" in output
    assert re.search(r"link: 1", output)


@pytest.mark.needs("corosync-qnetd")
def test_real_devices_ask_a_real_server(program):
    """They meet the same expectations as simulated devices."""
    need("corosync-qnetd", "corosync-qnetd")
    done = votesim(program, "run", "--real", "scenarios/qdevice/served-halves.yaml", "scenarios/qdevice/served-node-lost.yaml")
    assert done.returncode == 0 and "12 runs of 2 files: all passed" in done.stdout, done.stdout


@pytest.mark.needs("corosync-qnetd")
def test_a_real_device_reconnects(program):
    """An expectation at a given time is checked against the daemons' state at that time, whatever follows."""
    need("corosync-qnetd", "corosync-qnetd")
    done = votesim(program, "run", "--real", "scenarios/qdevice/served-far-server.yaml")
    assert done.returncode == 0 and "7 runs of 1 file: all passed" in done.stdout and "skipped 1 run" in done.stdout + done.stderr, done.stdout


@pytest.mark.needs("corosync-qnetd")
def test_real_devices_differ_and_hang(program):
    """The same expectations hold when heuristics take time and a reload changes the devices' settings."""
    need("corosync-qnetd", "corosync-qnetd")
    done = votesim(program, "run", "--real", "scenarios/qdevice/served-own-settings.yaml", "scenarios/qdevice/served-hangs.yaml")
    assert done.returncode == 0 and "11 runs of 2 files: all passed" in done.stdout, done.stdout


@pytest.mark.needs("corosync-qnetd")
def test_real_devices_that_fail_are_restarted(program):
    """As by systemd, up to its start limit; the same as for simulated devices."""
    need("corosync-qnetd", "corosync-qnetd")
    done = votesim(program, "run", "--real", "scenarios/qdevice/served-reloads.yaml")
    assert done.returncode == 0 and "8 runs of 1 file: all passed" in done.stdout, done.stdout


@pytest.mark.needs("corosync-qnetd")
@pytest.mark.parametrize("times, pause", [(", timeout: 2000, sync_timeout: 6000", "6608ms"), ("", "30s")])
def test_a_step_waits_for_the_poll_that_restores_a_vote(run, times, pause):
    """The device gets its vote during the sync, and a message from before the sync takes it away again."""
    need("corosync-qnetd", "corosync-qnetd")
    output = run(f"""scenario: vote-overwritten
totem: {{transport: knet}}
cluster: {{nodes: 2, qnetd: true, quorum: {{device: {{model: net, votes: 1{times}}}}}}}
steps:
  - start: all
  - stop: 1
  - wait: 15s
  - pause: 2
  - resume: 2
    after: {pause}
    expect: {{quorate: {{2: true}}, info: {{2: {{total_votes: 2}}}}}}
""")
    assert "all passed" in output


@pytest.mark.needs("corosync-qnetd")
def test_real_devices_use_tls(run, tmp_path):
    """With `tls: required` the device rejects a server without a certificate."""
    need("corosync-qnetd", "corosync-qnetd")
    device = """    device {
        model: net
        votes: 1
        net {
            host: arbiter.example.com
            tls: required
        }
    }"""
    text = CONF.replace("    version: 2\n", "    version: 2\n    cluster_name: three\n") % ("    token: 1000", device)
    (tmp_path / "c.conf").write_text(text, encoding="utf-8")
    output = run("""scenario: certificates
cluster: {corosync_conf: c.conf}
steps:
  - start: all
    expect: {info: {1: {total_votes: 4}, 3: {total_votes: 4}}}
  - kill: qnetd
    expect: {info: {1: {total_votes: 3}}}
  - start: qnetd
  - wait: 30s
    expect: {info: {1: {total_votes: 4}}}
  - crash: qnetd
  - start: qnetd
  - wait: 30s
    expect: {info: {1: {total_votes: 4}}}
""")
    assert "all passed" in output and "remark" not in output


def test_the_search_after_each_packet_ends_with_a_count(program, tmp_path):
    (tmp_path / "s.yaml").write_text(ONE_OF_TWO, encoding="utf-8")
    done = votesim(program, "explore", "--real", "--step", "0", "-j", "2", "s.yaml", cwd=tmp_path)
    packets, runs = re.fullmatch(r"step 0 \(start\): node 1 was crashed after each of (\d+) packets\n\n(\d+) runs, 0 findings\n", done.stdout).groups()
    assert done.returncode == 0 and packets == runs and int(runs) > 5


@pytest.mark.full("a long search")
def test_a_learning_search_finds_the_same_at_once_in_parts_and_as_a_campaign(program, tmp_path):
    """From run 20 on, runs branch off earlier ones. Each has a name that is enough to reproduce it."""
    search = ("swarm", "--real", "--seed", "3", "--nodes", "2", "--events", "2", "-j", "2")

    def play(name: str, *options: str) -> str:
        assert votesim(program, *search, *options, "--findings", name, cwd=tmp_path, timeout=500).returncode == 0
        return (tmp_path / name).read_text()

    whole = play("whole", "--learn", "--runs", "28")
    assert whole.count("\nsight ") >= 3
    (tmp_path / "parts").write_text(play("first", "--learn", "--runs", "22") + play("then", "--learn=first", "--first", "22", "--runs", "6"))
    for name in ("whole", "parts"):
        votesim(program, "swarm", "--load", name, "--findings", f"{name}-told", cwd=tmp_path)
    assert (tmp_path / "whole-told").read_text() == (tmp_path / "parts-told").read_text()
    alone = json.loads(votesim(program, *search, "--load", "whole", "--format", "json", cwd=tmp_path, timeout=500).stdout)
    votesim(program, "campaign", "--real", "--seed", "3", "--nodes", "2", "--events", "2", "--runs", "28", "--jobs", "2", cwd=tmp_path, timeout=500)
    assert json.loads((tmp_path / "campaign/report.json").read_text())["findings"] == alone["findings"]
    for found in alone["findings"]:
        again = votesim(program, *found["command"].split()[1:], "--format", "json", cwd=tmp_path, timeout=500)
        assert found["title"] in [each["title"] for each in json.loads(again.stdout)["findings"]]
