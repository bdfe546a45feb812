"""The real corosync on virtual nodes: scenarios, builds of one's own, recordings, refusals, a known defect, and the search after each packet."""

import json
import os
import re
import shutil
import subprocess

import pytest
import yaml

from harness.generate.documents import blocks
from harness.support import ROOT, need, votesim

pytestmark = pytest.mark.needs("corosync")

COROSYNC = shutil.which("corosync", path=f"{os.environ['PATH']}:/usr/sbin:/sbin")
THREE = "scenario: three\ncluster: {nodes: 3}\nsteps:\n  - start: all\n"
RETURNS_AND_DIES = """scenario: a node returns and dies
cluster: {nodes: 3}
totem: {token: 1s}
matrix: {packet: [18, 20, 22, 24, 26, 28, 30]}
steps:
  - start: all
  - partition: [[1], [2, 3]]
  - heal: all
  - after: 0s
    crash: {node: 1, packet: "${packet}"}
"""
ONE_OF_TWO = "scenario: one of two\ncluster: {nodes: 2}\ntotem: {token: 300ms}\nsteps:\n  - start: 1\n"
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
    """run("TEXT OF A SCENARIO", OPTION...) with the real corosync; what it says, as text."""
    def play(text: str, *options: str, status: int = 0) -> str:
        (tmp_path / "s.yaml").write_text(text, encoding="utf-8")
        done = votesim(program, "run", *options or ["--real"], "s.yaml", cwd=tmp_path)
        assert done.returncode == status, done.stdout + done.stderr
        return done.stdout + done.stderr
    return play


def own_build(folder, corosync: str, before: str = "") -> str:
    """A build that does something before it begins."""
    path = folder / "corosync"
    path.write_text(f'#!/bin/sh\n{before}\nexec {corosync} "$@"\n', encoding="utf-8")
    path.chmod(0o755)
    return str(path)


def test_a_scenario_of_the_guide_holds_and_is_the_same_each_time(run):
    text = next(text for language, _, text in blocks("reports/manual/guide.md") if language == "yaml" and "callbacks:" in text)
    traces = [run(text, "--real", "--trace", "-", "--trace-all") for _ in range(2)]
    assert "Corosync Cluster Engine" in traces[0] and "all passed" in traces[0]
    assert traces[0] == traces[1]


def test_a_recording_plays_without_the_build_that_it_was_made_with(run, program, tmp_path, corosync):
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


HANGS = "pthread_kill(first, SIGRTMIN + 5);"  # the thread that serves clients gets a signal whose handler does not end
SENDS = """int fd = socket(AF_INET, SOCK_DGRAM, 0);
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons(9), .sin_addr.s_addr = htonl(0x0a000001)};
    for (int i = 0; i < 20000; i++)
        sendto(fd, "", 1, 0, (struct sockaddr *)&to, sizeof to);
    usleep(1500000);
    sendto(fd, "", 1, 0, (struct sockaddr *)&to, sizeof to);"""


@pytest.mark.parametrize("deed, said", [
    ("assert(!first);", ["Assertion `!first' failed", "rule      no-abort", "step 1 (wait), node 2"]),
    (HANGS, ["got       it hangs: it has answered no call for 120 s", "rule      no-abort"]),
    (SENDS, ["expected  node 2 sends at most 4783 packets in a second", "rule      no-storm"]),
], ids=["aborts", "hangs", "storms"])
def test_a_daemon_that_goes_wrong_fails_the_run(run, tmp_path, corosync, deed, said):
    """An assertion is told as glibc says it, outside of corosync's log."""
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
    sleep(4);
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
""" % deed, encoding="utf-8")
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", "fault.so", "fault.c"], cwd=tmp_path, check=True)
    build = own_build(tmp_path, corosync, f"export LD_PRELOAD={tmp_path}/fault.so")
    told = run(THREE + "  - wait: 10s\n", f"--real={build}", status=1)
    assert all(words in told for words in said), told


def test_the_whole_cluster_is_judged(run):
    """Two quorate parts are a hazard, as with simulated nodes; a failure where the story says that there must be none."""
    text = "scenario: two\ncluster: {nodes: 2, quorum: {two_node: 1, wait_for_all: 0}}\nsteps:\n  - start: all\n  - partition: [[1], [2]]\n"
    assert "node 1, with members 1, and node 2, with members 2, are both quorate (hazard H3" in " ".join(run(text).split())
    assert "FAILED two" in run(text + "    expect: {split_brain: false}\n", status=1)


def test_a_node_taken_off_the_nodelist_stays_on_its_ring(run):
    text = "scenario: off\ncluster: {nodes: 3}\ntotem: {token: 1s}\nsteps:\n  - start: all\n  - reload: {nodes: 2}\n" \
           "    expect: {members: {1: [1, 2], 3: [1, 2, 3]}}\n"
    assert "all passed" in run(text)


def test_a_slow_client_tells_of_rings_that_are_gone(run):
    """The cluster is where its daemons are, whatever clients have heard."""
    text = THREE.replace("3}", "3}\ntotem: {token: 1s}") + """  - trackstart: {node: 1, client: slow, slow: 20s}
  - crash: 3
    expect: {quorate: {1: true, 2: true}}
  - crash: 2
    expect: {quorate: {1: false}}
  - wait: 1m
"""
    assert "all passed" in run(text)


def test_the_log_of_a_step(run):
    """Any line of it; an empty list is about votequorum's complaints alone. A reload takes its time where messages do."""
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


def test_choices_say_what_befalls_a_packet(run):
    """When each is lost nobody finds anybody, though the network is whole."""
    assert "all passed" in run("choices: {packet: {90: 1, 95: 2, 99: 5}}\n" + THREE)
    assert "rule      one-ring" in run("choices: {packet: {all: 1}}\n" + THREE, status=1)


@pytest.mark.parametrize("text, said", [
    (THREE + "  - inject: {node: 1, kind: nodeinfo, about: 2, votes: 7}\n", "s.yaml:5:5: not with --real: real daemons cannot send injected messages"),
    (THREE + "  - trackstart: {node: 1, client: app}\n  - fault: {node: 1, client: app, call: getinfo, error: TRY_AGAIN}\n",
     "s.yaml:6:5: not with --real: faults cannot be injected"),
    (THREE.replace("3}", "3, quirks: {record-order: false}}"), "s.yaml:1:1: not with --real: the quirks of a real daemon cannot be turned off"),
], ids=["inject", "fault", "quirks"])
def test_what_no_daemon_does_is_refused_by_name(run, program, tmp_path, text, said):
    assert said in run(text, status=2)
    (tmp_path / "plain.yaml").write_text(THREE, encoding="utf-8")
    folder = votesim(program, "run", "--real", ".", cwd=tmp_path)
    assert folder.returncode == 0 and "skipped 1 run that real daemons cannot perform" in folder.stderr
    both = run(text + "---\n" + THREE)
    assert said in both and "skipped 1 run that real daemons cannot perform\n" in both and "1 run of 1 file: all passed" in both
    assert "1 run of 2 files: all passed" in folder.stdout


@pytest.mark.parametrize("build, said", [("missing", "not an executable file"), (".", "no corosync found in this directory")])
def test_what_is_no_program_is_refused(run, build, said):
    assert f"votesim: {build}: {said}" in run(THREE, f"--real={build}", status=2)


def test_a_process_group_keeps_a_process_of_a_dead_node(run, corosync):
    """A defect of corosync 3.1.7, which four packets in a row show."""
    if "'3.1.7'" not in subprocess.run([corosync, "-v"], capture_output=True, text=True, check=True).stdout:
        pytest.skip("this corosync is another than 3.1.7")
    said = run(RETURNS_AND_DIES, status=1)
    assert "rule      process-group" in said and "node 2 sees processes on 1 2 3" in said and "remark" not in said
    assert re.search(r"7 runs of 1 file: [1-3] failed", said), "only some packets matter"


def test_a_path_that_fails_in_one_direction_splits_the_cluster_with_udpu_only(run, tmp_path):
    """As in namespaces of their own, with corosync 3.1.7 and both transports."""
    steps = "steps:\n  - start: all\n  - link: {from: 1, to: 2, up: false}\n  - wait: 30s\n"
    said = run(f"scenario: unheard\ncluster: {{nodes: 3}}\n{steps}", status=1)
    assert "node 1, with members 1 2 3, and node 2, with members 2 3, are both quorate" in said
    assert "node 2 does not hear node 1, which hears it. Node 1 never learns of the ring" in said
    (tmp_path / "knet.conf").write_text(CONF % ("    transport: knet", ""), encoding="utf-8")
    run(f"scenario: unheard\ncluster: {{corosync_conf: knet.conf}}\n{steps}")


def test_what_is_lost_while_processes_join_their_group_comes_later(run):
    """It is sent again when the token comes, which an idle ring keeps: no group is judged before."""
    said = run("scenario: lost\nmatrix: {packet: [60, 62, 64, 66, 68, 70, 72, 74]}\nchoices: {packet: {\"${packet}\": 1}}\n"
               "cluster: {nodes: 2}\nsteps:\n  - start: all\n")
    assert "8 runs of 1 file: all passed" in said


def test_a_known_assertion_says_what_it_is(run):
    with open(f"{ROOT}/scenarios/hazards/defect-two-reloads-abort.yaml", encoding="utf-8") as file:
        said = " ".join(run(file.read()).split())
    assert "Assertion `!cluster_is_quorate' failed. why wait_for_all was activated while it was quorate: a known defect of corosync" in said


def test_a_daemon_that_refuses_its_file_is_told_with_its_words(run, tmp_path):
    (tmp_path / "c.conf").write_text(CONF % ("", "    auto_tie_breaker: 1\n    last_man_standing: 1"), encoding="utf-8")
    said = run("scenario: refused\ncluster: {corosync_conf: c.conf}\nsteps:\n  - start: all\n", status=2)
    assert "no node starts: configuration error: auto_tie_breaker & last_man_standing" in " ".join(said.split())


def test_knet_with_secrets_and_two_links(run, tmp_path):
    """The log says what it runs with; one link is enough."""
    (tmp_path / "c.conf").write_text(CONF % ("    crypto_cipher: aes256\n    crypto_hash: sha256", ""), encoding="utf-8")
    said = run("""scenario: two links
cluster: {corosync_conf: c.conf}
steps:
  - start: all
  - partition: [[1], [2, 3]]
    expect: {quorate: {1: false, 2: true, 3: true}}
""", "--real", "--trace", "-", "--trace-all")
    assert "all passed" in said and "Initializing transport (Kronosnet)" in said and "crypto" in said
    assert re.search(r"link: 1", said)


@pytest.mark.needs("corosync-qnetd")
def test_real_devices_ask_a_real_server(program):
    """The same expectations as of simulated ones."""
    need("corosync-qnetd", "corosync-qnetd")
    done = votesim(program, "run", "--real", "scenarios/qdevice/served-halves.yaml", "scenarios/qdevice/served-node-lost.yaml")
    assert done.returncode == 0 and "12 runs of 2 files: all passed" in done.stdout, done.stdout


@pytest.mark.needs("corosync-qnetd")
def test_a_real_device_finds_its_way_back(program):
    """What is expected at a moment is what daemons say at that moment, whatever follows."""
    need("corosync-qnetd", "corosync-qnetd")
    done = votesim(program, "run", "--real", "scenarios/qdevice/served-far-server.yaml")
    assert done.returncode == 0 and "8 runs of 1 file: all passed" in done.stdout, done.stdout


@pytest.mark.needs("corosync-qnetd")
def test_real_devices_differ_and_hang(program):
    """The same expectations again, also where heuristics take time and a reload changes what devices read."""
    need("corosync-qnetd", "corosync-qnetd")
    done = votesim(program, "run", "--real", "scenarios/qdevice/served-own-settings.yaml", "scenarios/qdevice/served-hangs.yaml")
    assert done.returncode == 0 and "11 runs of 2 files: all passed" in done.stdout, done.stdout


@pytest.mark.needs("corosync-qnetd")
def test_real_devices_that_fail_are_started_again(program):
    """As systemd does, until it gives up: simulated ones, too."""
    need("corosync-qnetd", "corosync-qnetd")
    done = votesim(program, "run", "--real", "scenarios/qdevice/served-reloads.yaml")
    assert done.returncode == 0 and "6 runs of 1 file: all passed" in done.stdout, done.stdout


@pytest.mark.needs("corosync-qnetd")
def test_real_devices_show_their_certificates(run, tmp_path):
    """`required` forbids the device to take a server without them."""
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
    said = run("""scenario: certificates
cluster: {corosync_conf: c.conf}
steps:
  - start: all
    expect: {info: {1: {total_votes: 4}, 3: {total_votes: 4}}}
  - kill: qnetd
    expect: {info: {1: {total_votes: 3}}}
""")
    assert "all passed" in said and "remark" not in said


def test_the_search_after_each_packet_ends_with_a_count(program, tmp_path):
    (tmp_path / "s.yaml").write_text(ONE_OF_TWO, encoding="utf-8")
    done = votesim(program, "explore", "--real", "--step", "0", "-j", "2", "s.yaml", cwd=tmp_path)
    packets, runs = re.fullmatch(r"step 0 \(start\): node 1 was crashed after each of (\d+) packets\n\n(\d+) runs, 0 findings\n", done.stdout).groups()
    assert done.returncode == 0 and packets == runs and int(runs) > 5


def test_a_search_that_learns_finds_the_same_in_one_go_in_parts_and_as_a_campaign(program, tmp_path):
    """From run 20 on runs go on from others. Each has a name that alone gives it again."""
    search = ("swarm", "--real", "--seed", "3", "-j", "2")

    def play(name: str, *options: str) -> str:
        assert votesim(program, *search, *options, "--findings", name, cwd=tmp_path, timeout=500).returncode == 0
        return (tmp_path / name).read_text()

    whole = play("whole", "--learn", "--runs", "28")
    assert whole.count("\nsight ") >= 3
    (tmp_path / "parts").write_text(play("first", "--learn", "--runs", "22") + play("then", "--learn=first", "--first", "22", "--runs", "6"))
    for name in ("whole", "parts"):
        votesim(program, "swarm", "--tell", name, "--findings", f"{name}-told", cwd=tmp_path)
    assert (tmp_path / "whole-told").read_text() == (tmp_path / "parts-told").read_text()
    alone = json.loads(votesim(program, *search, "--tell", "whole", "--format", "json", cwd=tmp_path, timeout=500).stdout)
    votesim(program, "campaign", "--real", "--seed", "3", "--runs", "28", "--jobs", "2", cwd=tmp_path, timeout=500)
    assert json.loads((tmp_path / "campaign/report.json").read_text())["findings"] == alone["findings"]
    for found in alone["findings"]:
        again = votesim(program, *found["command"].split()[1:], "--format", "json", cwd=tmp_path, timeout=500)
        assert found["title"] in [each["title"] for each in json.loads(again.stdout)["findings"]]


def test_the_job_for_corosync_s_own_ci(program, tmp_path, corosync):
    """Its commands, on a source tree that is built; the search on a step that is short."""
    with open(f"{ROOT}/reports/ci/github-corosync.yml", encoding="utf-8") as file:
        steps = yaml.safe_load(file)["jobs"]["judge"]["steps"]
    play, search = (step["run"].replace("/tmp/votesim", ROOT) for step in steps if "votesim " in step.get("run", "") and "git clone" not in step["run"])
    (tmp_path / "exec").mkdir()
    shutil.copy(corosync, tmp_path / "exec")
    (tmp_path / "votesim").symlink_to(program)
    (tmp_path / "s.yaml").write_text(ONE_OF_TWO, encoding="utf-8")
    search = re.sub(r"--step \d+ (.*) \S+$", r"--step 0 \1 s.yaml", search.strip())
    places = {**os.environ, "GITHUB_WORKSPACE": str(tmp_path), "PATH": f"{tmp_path}:{os.environ['PATH']}"}
    for command, said in ((play, "7 runs of 6 files: all passed"), (search, " runs, 0 findings")):
        done = subprocess.run(["sh", "-ec", command], cwd=tmp_path, env=places, capture_output=True, text=True, check=False)
        assert done.returncode == 0 and said in done.stdout, command + done.stdout + done.stderr
    assert (tmp_path / "votesim.xml").read_text(encoding="utf-8").count("<testcase") == 7
