"""Each rule for real daemons is broken by a misbehaving build or a doctored recording, and by nothing on a sound build."""

import re
import shutil
import subprocess
from pathlib import Path

import pytest

from harness.support import ROOT, need, votesim
from harness.tests.real.test_real import COROSYNC, wrapped_build
from harness.tests.search.test_real_search import STRICT_BUILD
from harness.tests.search.test_search_evidence import script

pytestmark = pytest.mark.needs("corosync")

HEAD = "scenario: s\ncluster: {nodes: 3}\ntotem: {token: 1s, token_coefficient: 0ms}\nsteps:\n  - start: all\n"
TOGETHER = HEAD.replace("start: all", "start: {nodes: all, together: true}")
# These faults of SHIM act on the packets that corosync itself sends to the network.
TOGETHER_ON_UDPU = TOGETHER.replace("0ms}", "0ms, transport: udpu}")
SHIM = """#define _GNU_SOURCE
#include <dlfcn.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <time.h>
#define NEXT(name) ((__typeof__(name) *)dlsym(RTLD_NEXT, #name))
static int is(const char *fault)
{
    return strcmp(getenv("FAULT"), fault) == 0;
}
static int is_between(int from, int to)
{
    return time(NULL) % 3600 >= from && time(NULL) % 3600 < to;
}
int32_t qb_loop_timer_add(void *loop, int priority, uint64_t ns, void *data, void (*call)(void *), void *timer)
{
    if (ns == 1200000000) /* the consensus timeout */
        ns = is("late") ? 2 * ns : is("early") ? ns / 2 : ns;
    return NEXT(qb_loop_timer_add)(loop, priority, ns, data, call, timer);
}
int32_t qb_loop_signal_add(void *loop, int priority, int32_t number, void *data, void *call, void *handle)
{
    return is("silent") && number == SIGTERM ? 0 : NEXT(qb_loop_signal_add)(loop, priority, number, data, call, handle);
}
ssize_t sendmsg(int fd, const struct msghdr *message, int flags)
{
    static int floods;
    while (is("floods") && message->msg_name && is_between(4, 6) && floods++ < 160000)
        sendto(fd, "", 1, 0, &(struct sockaddr){AF_INET, {0, 9, 10, 0, 0, 3}}, sizeof(struct sockaddr));
    if (is("drops") && message->msg_name && is_between(4, 5) && !floods) {
        fputs("[TOTEM ] Process pause detected for 4000 ms, flushing membership messages.\\n", stderr);
        while (floods++ < 20000)
            sendto(fd, "", 1, 0, &(struct sockaddr){AF_INET, {0, 9, 10, 0, 0, 3}}, sizeof(struct sockaddr));
    }
    if (is("logs") && is_between(4, 6) && !floods++)
        fprintf(stderr, "Jan 01 00:00:04.000 %s\\n", getenv("LINE"));
    if (message->msg_name && (is("never-sends") || (is("mute") && is_between(4, 6))))
        return (ssize_t)message->msg_iov->iov_len;
    return NEXT(sendmsg)(fd, message, flags);
}
int epoll_wait(int fd, struct epoll_event *events, int count, int timeout)
{
    return NEXT(epoll_wait)(fd, events, count, is("spins") && is_between(2, 60) ? 0 : timeout);
}
"""


@pytest.fixture(autouse=True)
def corosync() -> str:
    need(COROSYNC or "corosync", "corosync")
    return COROSYNC


@pytest.fixture(scope="module")
def shim(tmp_path_factory):
    directory = tmp_path_factory.mktemp("shim")
    (directory / "shim.c").write_text(SHIM, encoding="utf-8")
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", "shim.so", "shim.c"], cwd=directory, check=True)
    return directory / "shim.so"


def run(program, directory, text: str, *options: str):
    (directory / "s.yaml").write_text(text, encoding="utf-8")
    return votesim(program, "run", *options, "s.yaml", cwd=directory)


def broken_rules(done) -> set[str]:
    return set(re.findall(r"^  rule +([\w-]+):", done.stderr, re.M))


@pytest.mark.parametrize("fault, step, rule, words", [
    ("late", "crash: 3", "ring-in-time", "after a failure, node 1 has finished the sync of a ring with members 1 2"),
    ("early", "crash: 3", "ring-has-cause", "until its token and consensus timeouts have expired"),
    ("mute", "wait: 8s", "ring-has-cause", "because no node and no path has changed"),
    ("silent", "stop: 3", "leave-at-once", "after a clean stop"),
    ("spins", "wait: 2s", "no-spin", "without any input"),
])
def test_a_build_with_wrong_timing(program, tmp_path, corosync, shim, fault, step, rule, words):
    build = wrapped_build(tmp_path, corosync, f"export FAULT={fault} LD_PRELOAD={shim}")
    done = run(program, tmp_path, f"{HEAD}  - {step}\n", f"--real={build}")
    assert (done.returncode, broken_rules(done)) == (1, {rule}) and words in " ".join(done.stderr.split()), done.stderr


@pytest.mark.parametrize("steps", ["wait: 1s", "stop: 1"])
def test_daemons_that_never_serve_clients_fail_the_run(program, tmp_path, corosync, shim, steps):
    build = wrapped_build(tmp_path, corosync, f"export FAULT=never-sends LD_PRELOAD={shim}")
    done = run(program, tmp_path, f"{TOGETHER_ON_UDPU}  - {steps}\n", f"--real={build}")
    assert (done.returncode, broken_rules(done)) == (1, {"ring-in-time"}) and "no daemon accepts a connection" in done.stderr, done.stderr
    assert "already running" not in done.stderr


def test_daemons_that_never_serve_clients_after_a_fault_are_reported(program, tmp_path, corosync, shim):
    build = wrapped_build(tmp_path, corosync, f"export FAULT=never-sends LD_PRELOAD={shim}")
    done = run(program, tmp_path, TOGETHER_ON_UDPU.replace("steps:\n", "steps:\n  - partition: [[1], [2, 3]]\n"), f"--real={build}")
    assert "no daemon has accepted a connection yet, so rings and quorum are not checked" in " ".join(done.stdout.split()), done.stdout


NETMTU_MODIFIED = "notice  [CFG   ] Modified entry 'totem.netmtu' in corosync.conf cannot be changed at run-time"


@pytest.mark.parametrize("line, step, rules", [
    ("error   [TOTEM ] no timer", "wait: 0s", {"no-logged-error"}),
    ("error   [SYNC  ] no timer", "wait: 0s", {"no-logged-error"}),
    ("error   [TOTEM ] no timer", "stop: 3", set()),
    ("warning [TOTEM ] no timer", "wait: 0s", set()),
    ("error   [WD    ] no watchdog", "wait: 0s", set()),
    ("error   [CPG   ] *** 0x1 can't mcast to group  state:0, error:12", "wait: 0s", set()),
    (NETMTU_MODIFIED, "reload: {totem: {token: 1100ms, token_coefficient: 0ms}}", {"settings-in-force"}),
    (NETMTU_MODIFIED.replace("netmtu", "token"), "reload: {totem: {token: 1100ms, token_coefficient: 0ms}}", set()),
])
def test_a_build_that_complains_without_a_reason(program, tmp_path, corosync, shim, line, step, rules):
    build = wrapped_build(tmp_path, corosync, f'export FAULT=logs LINE="{line}" LD_PRELOAD={shim}')
    done = run(program, tmp_path, f"{TOGETHER}  - {step}\n  - wait: 6s\n", f"--real={build}")
    assert (done.returncode, broken_rules(done)) == (bool(rules), rules), done.stderr


@pytest.mark.parametrize("totem, line, rules", [
    ("token_warning: 50", "[MAIN  ] Something else has happened", {"settings-in-force"}),
    ("token_warning: 50", "[TOTEM ] The token has not come back", set()),
    ("token_warning: 0", None, set()),
    ("heartbeat_failures_allowed: 1", None, set()),
], ids=["missing", "reworded", "disabled", "heartbeats"])
def test_a_warning_precedes_a_token_timeout(program, tmp_path, totem, line, rules):
    text = HEAD.replace("token: 1s", f"token: 1s, {totem}") + "  - crash: 3\n"
    assert run(program, tmp_path, text, "--real", "--record", "r").returncode == 0
    recorded, warning = (tmp_path / "r").read_text(encoding="utf-8"), "[TOTEM ] Token has not been received"
    assert "A processor failed" in recorded and (warning in recorded) == bool(line)
    (tmp_path / "r").write_text(recorded.replace(warning, line or ""), encoding="utf-8")
    done = votesim(program, "run", "r", cwd=tmp_path)
    assert (done.returncode, broken_rules(done)) == (bool(rules), rules), done.stderr


def test_a_build_that_forgets_its_ring_id(program, tmp_path, corosync):
    build = wrapped_build(tmp_path, corosync, "rm -f /var/lib/corosync/ringid_*")
    done = run(program, tmp_path, f"{HEAD}  - restart: 3\n", f"--real={build}")
    assert broken_rules(done) == {"I8"} and "it logs a ring with sequence 5" in done.stderr, done.stderr


def test_a_ring_id_that_a_power_loss_brings_back_is_another_ring(program, tmp_path):
    text = """scenario: s
cluster: {nodes: 3, writeback: 30s}
totem: {transport: knet, token: 1s}
steps:
  - start: all
  - stop: 3
  - start: 3
  - crash: {nodes: 1, unsynced: lost}
  - {start: 1, after: 167ms}
"""
    done = run(program, tmp_path, text, "--real", "--trace-all", "--trace", "-")
    rings = re.findall(r'"node":1,"event":"totem","totem":"operational","ring":(\[.*?])', done.stdout)
    assert done.returncode == 0 and len(set(rings)) < len(rings), done.stderr


def test_a_build_that_reloads_its_old_file(program, tmp_path, corosync):
    build = wrapped_build(tmp_path, corosync, 'cp /etc/corosync/corosync.conf /run/old.conf; set -- -c /run/old.conf "$@"')
    done = run(program, tmp_path, f"{HEAD}  - reload: {{totem: {{token: 2s}}}}\n", f"--real={build}")
    assert broken_rules(done) == {"settings-in-force"} and "after a reload, runtime.config.totem.token is 2650" in done.stderr, done.stderr


OUTDATED = """scenario: s
cluster: {nodes: 3}
totem: {transport: knet, token: 1s, config_version: 1}
workload: {seed: 2, messages: 1, clients: 1, calls: 1, max_size: 1000}
steps:
  - start: {nodes: all, together: true}
  - stop: 1
  - reload: {totem: {token: 1s, config_version: 2}, on: [2, 3]}
  - start: 1
"""


def test_a_daemon_that_exits_in_its_first_sync_breaks_no_rule(program: str, tmp_path: Path) -> None:
    """The others hear that its processes have ended before they hear that these were members."""
    done = run(program, tmp_path, OUTDATED, "--real")
    assert done.returncode == 0 and "node 1 exits at its first ring" in done.stdout + done.stderr, done.stderr


def test_a_daemon_that_is_never_alone_may_keep_an_old_file(program: str, tmp_path: Path) -> None:
    done = run(program, tmp_path, """scenario: s
cluster: {nodes: 2, overrides: {2: {config_version: 1}}}
totem: {transport: udpu, config_version: 2}
steps:
  - start: 1
  - link: {from: 2, to: 2, latency: 5ms}
  - {start: 2, expect: {members: {1: [1, 2]}}}
""", "--real")
    assert done.returncode == 0, done.stderr


def test_a_build_that_ignores_config_version(program: str, tmp_path: Path, corosync: str) -> None:
    build = wrapped_build(tmp_path, corosync, 'grep -v config_version /etc/corosync/corosync.conf >/run/own.conf; set -- -c /run/own.conf "$@"')
    text = "scenario: s\ncluster: {nodes: 2, overrides: {2: {config_version: 1}}}\ntotem: {config_version: 2}\nsteps: [start: 1, start: 2]\n"
    done = run(program, tmp_path, text, f"--real={build}")
    assert broken_rules(done) == {"settings-in-force"} and "node 2 exits, because the others have a higher" in done.stderr, done.stderr


@pytest.mark.parametrize("version", [5, 6], ids=["same", "newest"])
def test_a_build_that_exits_without_an_older_file(program, tmp_path, corosync, version):
    build = wrapped_build(tmp_path, corosync, '[ "$(hostname)" = node2 ] || sed -i "s/config_version: 5/config_version: 9/" /etc/corosync/corosync.conf')
    text = f"scenario: s\ncluster: {{nodes: 2, overrides: {{2: {{config_version: {version}}}}}}}\ntotem: {{config_version: 5}}\nsteps: [start: 1, start: 2]\n"
    done = run(program, tmp_path, text, f"--real={build}")
    assert broken_rules(done) == {"settings-in-force"} and "node 2 keeps running, because no other node has a higher" in done.stderr, done.stderr
    assert "older" not in done.stdout
    assert run(program, tmp_path, text, "--real").returncode == 0


SOUND = """scenario: s
cluster: {nodes: 3}
totem: {token: 1s}
steps:
  - start: all
  - trackstart: {node: 1, client: app, flags: [CHANGES], context: 7}
  - setexpected: {node: 1, client: app, votes: 5}
  - setvotes: {node: 1, client: app, of: 2, votes: 2}
  - crash: 3
  - trackstop: app
  - reload: {totem: {token: 2s}}
"""


@pytest.fixture(scope="module")
def recording(program, tmp_path_factory) -> str:
    need(COROSYNC or "corosync", "corosync")
    directory = tmp_path_factory.mktemp("sound")
    done = run(program, directory, SOUND, "--real", "--record", "r")
    assert done.returncode == 0, done.stderr
    return (directory / "r").read_text(encoding="utf-8")


# Each replacement keeps the length of its line. "info" has: node, error, node, state, votes, expected, highest, total, quorum, flags.
@pytest.mark.parametrize("pattern, replacement, rule", [
    (r"^nodelist(?= 7 1 13 )", "unknown!", "snapshot"),
    (r"^quorum 7(?= 1 3 2 1 3 2 )", "quorum 8", "tracker-context"),
    (r"^nodelist(?= 7 1 17 )", "unknown!", "every-tracker"),
    (r"^(reply s \d trackstop) 1 0 0", r"\1 12 0 ", "trackstop-reply"),
    (r"^(reply s \d trackstart) 1 0 0", r"\1 14 0 ", "trackstart-reply"),
    (r"^(reply s \d setexpected) 1", r"\1 7", "setexpected"),
    (r"^reloaded 1", "reloaded 7", "answered"),
    (r"^(info . 1 . 1 1 3 3 3) 2", r"\1 3", "I4"),
    (r"^(info . 1 . 1 1 3 3) 3", r"\1 2", "getinfo"),
    (r"^(info . 1 . 1 1 3 3 3 2) 2", r"\1 6", "getinfo"),
    (r"^(info . 1 . 1 1 3 3 3 2) 2", r"\1 0", "majority"),
    (r"^(info . 1 . 1 1) 5 5 3", r"\1 4 4 3", "expected-votes"),
    (r"^(info 2 1 2 1) 2", r"\1 1", "votes"),
    (r"^(info 3 1 3) 2", r"\1 1", "node-states"),
    (r"^setting 3180", "setting 1980", "settings-in-force"),
])
def test_a_doctored_recording(program, tmp_path, recording, pattern, replacement, rule):
    doctored, count = re.subn(pattern, replacement, recording, flags=re.M)
    (tmp_path / "r").write_text(doctored, encoding="utf-8")
    done = votesim(program, "run", "r", cwd=tmp_path)
    assert count and done.returncode == 1 and rule in broken_rules(done), done.stderr


@pytest.mark.parametrize("steps, status, words", [
    ("  - link: {between: [[1, 2], [3]], latency: 1s}\n  - wait: 5s\n", 0, "the token cannot safely rotate"),
    ("  - link: {from: [3, 4], to: 1, up: false}\n    expect: {quorate: {1: false}}\n", 1, "this answer is stale: rings keep forming"),
], ids=["slow path", "deaf node"])
def test_a_network_that_carries_no_ring_breaks_no_rule(program, tmp_path, steps, status, words):
    done = run(program, tmp_path, HEAD.replace("nodes: 3", "nodes: 4").replace("0ms}", "0ms, transport: udpu}") + steps, "--real")
    assert (done.returncode, broken_rules(done)) == (status, set()) and words in done.stdout + done.stderr, done.stdout + done.stderr


def test_against_names_a_run_whose_timing_differs(program, tmp_path, corosync):
    build = wrapped_build(tmp_path, corosync, "sleep 4.4")
    text = "scenario: s\ncluster: {nodes: 1}\nsteps: [start: 1]\n"
    done = run(program, tmp_path, text, "--real", f"--against={build}")
    assert done.returncode == 1
    assert re.search(r"new behaviour: timing: in step 0 \(start\), node 1 has started after 4.7\d+ s; with the base build after 0.3", done.stdout)
    done = run(program, tmp_path, text, "--real", f"--against={build}", "--margin", "5s")
    assert done.returncode == 0 and "In 1 run: no change." in done.stdout


@pytest.mark.parametrize("options, words", [(["--margin", "1s"], "requires --against"), (["--margin", "2"], "a duration with a unit")])
def test_a_wrong_margin_is_an_error(program, tmp_path, options, words):
    done = run(program, tmp_path, HEAD, "--real", *options)
    assert done.returncode == 2 and words in done.stderr


def test_a_simulated_only_scenario_gives_its_reason(program, tmp_path):
    done = run(program, tmp_path, "simulated_only: it counts microseconds\n" + HEAD, "--real")
    assert (done.returncode, done.stderr) == (2, "s.yaml:1:17: not with --real: it counts microseconds\n")
    assert run(program, tmp_path, "simulated_only: it counts microseconds\n" + HEAD).returncode == 0
    assert run(program, tmp_path, "simulated_only: true\n" + HEAD).returncode == 2


@pytest.mark.full
@pytest.mark.parametrize("directory", ["clients", "errors", "features", "flags", "hazards", "partitions", "qdevice", "recipes", "regressions", "reload"])
@pytest.mark.parametrize("transports", ["with udpu", "knet alone"])
def test_the_library_passes_with_real_daemons(program, tmp_path, directory, transports):
    if directory in ("qdevice", "recipes"):
        need(shutil.which("corosync-qnetd") or "corosync-qnetd", "corosync-qnetd")
    script(tmp_path / "strict", STRICT_BUILD)
    build = f"--real={tmp_path}/strict" if transports == "knet alone" else "--real"
    done = votesim(program, "run", "-q", build, f"scenarios/{directory}", cwd=ROOT, timeout=900)
    assert done.returncode == 0 and "all passed" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize("life, status", [("300ms", 1), ("3s", 0)])
def test_only_a_restart_just_after_a_join_is_the_known_defect_of_knet(program, tmp_path, life, status):
    text = ("scenario: s\ncluster: {nodes: 3}\ntotem: {transport: knet}\nsteps:\n  - start: {nodes: all, together: true}\n"
            f"  - wait: {life}\n  - kill: 2\n  - {{start: 2, after: 0s}}\n")
    done = run(program, tmp_path, text, "--real")
    assert (done.returncode, "before knet took its links down" in " ".join(done.stderr.split())) == (status, bool(status)), done.stderr


@pytest.mark.parametrize("gap, is_known", [("0s", True), ("5s", False)])
def test_after_a_long_life_only_links_that_stayed_up_explain_a_late_ring(program, tmp_path, corosync, shim, gap, is_known):
    """The second daemon of node 2 sends only knet's pings, which looks as if its peers ignored it."""
    build = wrapped_build(tmp_path, corosync, f"! ls /var/lib/corosync/ringid_* >/dev/null 2>&1 || export FAULT=never-sends LD_PRELOAD={shim}")
    text = ("scenario: s\ncluster: {nodes: 3}\ntotem: {transport: knet}\nsteps:\n"
            f"  - start: {{nodes: all, together: true}}\n  - wait: 3s\n  - crash: 2\n  - {{start: 2, after: {gap}}}\n")
    done = run(program, tmp_path, text, f"--real={build}")
    assert done.returncode == 1 and ("before knet took its links down" in " ".join(done.stderr.split())) == is_known, done.stderr


@pytest.mark.parametrize("fault, status", [("kill", 0), ("crash", 1)])
def test_only_a_host_that_is_up_answers_with_icmp(program, tmp_path, fault, status):
    """In real time, the peers of a killed daemon took its link down after 0.2 to 1.1 s."""
    text = (f"scenario: s\ncluster: {{nodes: 3}}\ntotem: {{transport: knet}}\nsteps:\n  - start: {{nodes: all, together: true}}\n  - wait: 3s\n  - {fault}: 2\n"
            "    expect: {log: {1: &down 'host: 2 link: 0 is down', 3: *down}}\n  - {start: 2, after: 1200ms}\n")
    done = run(program, tmp_path, text, "--real")
    assert (done.returncode, broken_rules(done)) == (status, set()), done.stderr


def test_a_callback_may_arrive_in_the_instant_of_a_crash(program, tmp_path):
    text = ("scenario: s\ncluster: {nodes: 2}\ntotem: {token: 600ms}\nmatrix: {packet: [20, 21, 22]}\nsteps:\n  - start: all\n"
            "  - trackstart: {node: 1, client: a, flags: [CHANGES]}\n  - partition: [[1], [2]]\n  - heal: all\n"
            '  - {crash: {nodes: 1, packet: "${packet}"}, after: 0s}\n')
    done = run(program, tmp_path, text, "--real", "--known", "cpg-ghost")
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("quorum, votes, known", [("{}", 4, "votes-disagreement"), ("{wait_for_all: 1}", 3, "wfa-disagreement")])
def test_expected_votes_that_a_joining_node_ignores_are_a_known_defect(program, tmp_path, quorum, votes, known):
    text = (f"scenario: s\ncluster: {{nodes: 2, quorum: {quorum}}}\nsteps:\n  - start: 2\n"
            f"  - setexpected: {{node: 2, client: a, votes: {votes}}}\n  - start: 1\n")
    assert [run(program, tmp_path, text, "--real", "--known", one).returncode for one in ("cpg-ghost", known)] == [1, 0]


def test_a_node_may_need_several_rounds_to_leave_its_ring_on_uneven_paths(program, tmp_path):
    text = ("scenario: s\ncluster: {nodes: 3}\ntotem: {transport: knet, token: 1s, knet_ping_interval: 100ms, knet_ping_timeout: 500ms}\n"
            "steps:\n  - start: {nodes: all, together: true}\n  - link: {from: 3, to: 2, up: false}\n  - wait: 30s\ntags: [outdated-ring]\n")
    done = run(program, tmp_path, text, "--real")
    assert done.returncode == 0, done.stderr


def test_expected_votes_that_only_one_member_has_lowered_are_a_known_defect(program, tmp_path):
    text = ("scenario: s\ncluster: {nodes: 4, quorum: {last_man_standing: 1, last_man_standing_window: 2s}}\n"
            "totem: {transport: udpu, token: 600ms, token_coefficient: 0ms}\nsteps:\n  - start: {nodes: all, together: true}\n"
            "  - partition: [[1, 2, 3], [4]]\n  - wait: 3s\n  - partition: [[1], [2], [3, 4]]\n")
    assert [run(program, tmp_path, text, "--real", "--known", one).returncode for one in ("lms-lowered-votes", "lms-disagreement")] == [1, 0]


def test_a_crash_while_a_ring_forms_may_cost_three_consensus_timeouts(program, tmp_path):
    text = ("scenario: s\nseed: 544682\nchoices: {}\ncluster: {nodes: 3, links: 2}\ntotem: {transport: knet, consensus: 8600ms, join: 100ms}\n"
            "network: {jitter: 200us}\nworkload: {seed: 746190, messages: 2, clients: 0, calls: 0, max_size: 1000}\n"
            "steps:\n  - start: {nodes: all, together: true}\n  - trackstart: {node: 3}\n  - partition: [[2, 3], [1]]\n  - heal: all\n"
            "  - {crash: {nodes: 2, packet: 25}, after: 0s}\n")
    done = run(program, tmp_path, text, "--real")
    assert done.returncode == 0, done.stderr


CIPHER = """scenario: s
cluster: {nodes: 3}
totem: {transport: knet, token: 1s, crypto_cipher: aes128, crypto_hash: sha256}
steps:
  - start: {nodes: all, together: true}
  - wait: 5s
  - link: {from: 1, to: 3, loss: 100%}
  - {reload: {totem: {token: 1s, crypto_cipher: aes256, crypto_hash: sha256}}, after: 0s}
  - {heal: all, after: 300ms}
  - wait: 3s
"""


def test_only_a_fault_makes_a_stale_cipher_the_known_defect(program, tmp_path, corosync):
    assert [run(program, tmp_path, CIPHER, "--real", "--known", one).returncode for one in ("cpg-ghost", "cipher-reload")] == [1, 0]
    faultless = "".join(line for line in CIPHER.splitlines(True) if "link" not in line and "heal" not in line).replace(", after: 0s", "")
    assert run(program, tmp_path, faultless, "--real").returncode == 0
    build = wrapped_build(tmp_path, corosync, 'cp /etc/corosync/corosync.conf /run/old.conf; [ "$(hostname)" != node3 ] || set -- -c /run/old.conf "$@"')
    done = run(program, tmp_path, faultless, f"--real={build}", "--known", "cipher-reload")
    assert done.returncode == 1 and "node 3 uses the same cipher as the others" in done.stderr, done.stderr


def test_a_group_may_change_in_a_sync_that_never_ends(program, tmp_path):
    text = ("scenario: s\ncluster: {nodes: 3}\ntotem: {transport: knet, token: 1500ms, token_coefficient: 0s, hold: 75ms, send_join: 20ms}\n"
            "network: {latency: 4ms}\nsteps:\n  - start: {nodes: all, together: true}\n  - trackstart: {node: 3}\n"
            "  - {link: {from: 1, to: 2, up: false}, after: 7700ms}\n")
    done = run(program, tmp_path, text, "--real")
    assert done.returncode == 0, done.stderr


@pytest.mark.full
def test_a_run_is_given_up_in_a_lasting_storm(program, tmp_path, corosync, shim):
    build = wrapped_build(tmp_path, corosync, f"export FAULT=floods LD_PRELOAD={shim}")
    text = HEAD.replace("token: 1s", "transport: udpu, token: 2s") + "  - {crash: 3, at: 3s}\n"
    for done in (run(program, tmp_path, text, f"--real={build}", "--record", "r"), votesim(program, "run", "r", cwd=tmp_path)):
        assert broken_rules(done) == {"no-storm"} and "the run ends here" in done.stderr and "keep flooding" not in done.stderr, done.stderr
    done = run(program, tmp_path, text, f"--real={build}", "--known", "no-storm")
    assert done.returncode == 1 and "the daemons keep flooding the network" in done.stderr, done.stderr


def test_a_storm_of_dropped_joins_is_a_known_defect(program, tmp_path, corosync, shim):
    build = wrapped_build(tmp_path, corosync, f"export FAULT=drops LD_PRELOAD={shim}")
    text = (HEAD.replace("steps:", "workload: {seed: 1, messages: 1, max_size: 1000}\nsteps:")
            + "  - link: {from: 1, to: 2, mtu: 9000}\n  - heal: all\n  - wait: 6s\n")
    done = run(program, tmp_path, text, f"--real={build}", "--known", "false-pause")
    assert done.returncode == 0 and "  finding" in done.stdout, done.stdout + done.stderr


def test_a_waiting_client_may_connect_before_the_monitor(program, tmp_path):
    text = (HEAD + "  - trackstart: {node: 3, client: a, slow: 4ms, flags: [CURRENT]}\n"
            "  - {trackstart: {node: 3, client: a}, after: 0s}\n  - {crash: 3, after: 116us}\n  - start: 3\n")
    done = run(program, tmp_path, text, "--real")
    assert done.returncode == 0, done.stderr


def test_a_reload_may_take_links_down_just_before_a_crash(program, tmp_path):
    text = ("scenario: s\ncluster: {nodes: 3}\ntotem: {transport: knet, token: 1s, token_coefficient: 0s, knet_pong_count: 3}\n"
            "steps:\n  - start: {nodes: all, together: true}\n  - trackstart: {node: 3, client: a, slow: 512ms}\n"
            "  - trackstart: {node: 3, client: b, slow: 1024ms, flags: [CURRENT, CHANGES]}\n  - crash: 1\n  - start: 1\n"
            "  - reload: {totem: {transport: knet, token_coefficient: 0s}}\n  - crash: 3\n")
    done = run(program, tmp_path, text, "--real")
    assert done.returncode == 0, done.stderr


def test_a_reload_that_tracked_expected_votes_ignore_is_a_known_defect(program, tmp_path):
    nodes = ", ".join(f"{{nodeid: {node}, quorum_votes: {votes}}}" for node, votes in ((1, 4), (2, 3), (3, 2), (4, 2)))
    text = (f"scenario: s\ncluster: {{nodes: [{nodes}], quorum: {{expected_votes_tracking: 1}}}}\nsteps:\n  - start: {{nodes: all, together: true}}\n"
            "  - reload: {quorum: {expected_votes_tracking: 1}, nodes: [1, 2, 3, 4]}\n  - restart: [3, 4]\n  - stop: [1, 2]\n  - start: 1\n")
    assert [run(program, tmp_path, text + "tags: [H10]\n", "--real", "--known", one).returncode for one in ("cpg-ghost", "votes-disagreement")] == [1, 0]


def test_a_cipher_without_a_hash_gets_one(program, tmp_path):
    text = ("scenario: s\ncluster: {nodes: 2}\ntotem: {transport: knet, crypto_cipher: aes128}\nsteps:\n  - start: all\n"
            "  - reload: {totem: {crypto_cipher: aes256}}\n    expect: {quorate: true}\n")
    done = run(program, tmp_path, text, "--real")
    assert done.returncode == 0, done.stderr


def test_a_stale_process_on_the_last_node_is_seen(program, tmp_path):
    text = ("scenario: s\ncluster: {nodes: 3}\ntotem: {transport: udpu, token: 1s}\nsteps:\n  - start: all\n  - partition: [[1, 2], [3]]\n  - heal: all\n"
            "  - {crash: {node: 3, packet: 22}, after: 0s}\n  - {start: 3, after: 500ms}\n")
    assert "sees two processes on node 3" in run(program, tmp_path, text, "--real").stderr


def test_the_process_of_a_restarted_node_may_be_in_the_group_twice(program, tmp_path):
    text = ("scenario: s\ncluster: {nodes: 3}\ntotem: {transport: udpu, token: 1s}\nsteps:\n  - start: all\n  - partition: [[1], [2, 3]]\n  - heal: all\n"
            "  - {crash: {node: 1, packet: 24}, after: 0s}\n  - {start: 1, after: 500ms}\n")
    assert "node 2 sees two processes on node 1" in run(program, tmp_path, text, "--real").stderr
    assert run(program, tmp_path, text, "--real", "--known", "cpg-ghost").returncode == 0
    assert "two processes" not in run(program, tmp_path, text.replace(", after: 500ms", ", after: 10s"), "--real").stderr


def test_a_reload_that_moves_votes_is_not_blamed_on_the_tie_breaker(program, tmp_path):
    text = ("scenario: s\ncluster:\n  nodes: [1, {nodeid: 2, quorum_votes: 0}, {nodeid: 3, quorum_votes: 2}]\n"
            "  quorum: {auto_tie_breaker: 1, expected_votes_tracking: 1}\nsteps:\n  - start: {nodes: all, together: true}\n"
            "  - reload: {nodes: [1, 2, {nodeid: 3, quorum_votes: 0}]}\n")
    text += "tags: [H10, setting]\n"
    assert [run(program, tmp_path, text, "--real", "--known", one).returncode for one in ("atb-two-tie-breakers", "votes-disagreement")] == [1, 0]


def test_a_timer_of_the_previous_ring_may_resend_the_first_token(program, tmp_path):
    text = ("scenario: s\nseed: 711719\nchoices: {}\ncluster: {nodes: 3}\nnetwork: {jitter: 200us}\nsteps: [start: {nodes: all, together: true}]\n"
            "totem: {transport: knet, token: 1s, token_coefficient: 100ms, join: 100ms, token_retransmit: 200ms, hold: 50ms}\n")
    done = run(program, tmp_path, text, "--real", "--record", "r")
    assert done.returncode == 0 and "\ntoken start 1 9 1\n" in (tmp_path / "r").read_text(), done.stderr


@pytest.mark.parametrize("transport, keys", [("knet", "name: n{0}\nnodeid: {0}\nring1_addr: 10.1.0.{0}"), ("udpu", "ring0_addr: 10.1.0.{0}")],
                         ids=["without link 0", "only an address"])
def test_the_token_follows_the_nodes_that_corosync_counts(program, tmp_path, transport, keys):
    nodes = "".join(f"node {{\n{keys.format(node)}\n}}\n" for node in (1, 2, 3))
    (tmp_path / "c.conf").write_text(f"totem {{\nversion: 2\ncluster_name: c\ntransport: {transport}\n}}\nnodelist {{\n{nodes}}}\n"
                                     "quorum {\nprovider: corosync_votequorum\n}\n")
    done = run(program, tmp_path, "scenario: s\ncluster: {corosync_conf: c.conf}\nsteps: [start: all, wait: 5s]\n", "--real")
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("fault, rules", [("none", set()), ("silent", {"leave-at-once"})])
def test_a_leave_may_wait_for_the_last_link_of_a_join(program, tmp_path, corosync, shim, fault, rules):
    """The ring of all forms before the link from node 2 to node 4 is up."""
    build = wrapped_build(tmp_path, corosync, f"export FAULT={fault} LD_PRELOAD={shim}")
    done = run(program, tmp_path, "scenario: s\ncluster: {nodes: 4}\ntotem: {transport: knet}\nsteps: [start: all, stop: 1]\n", f"--real={build}")
    assert (done.returncode, broken_rules(done)) == (len(rules), rules), done.stderr
