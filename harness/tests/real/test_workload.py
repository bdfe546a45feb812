"""The built-in workload passes on a sound build, and each of its rules is broken by a misbehaving build or a doctored recording."""

import json
import re
import subprocess

import pytest

from harness.support import need, votesim
from harness.tests.real import races
from harness.tests.real.test_real import COROSYNC, wrapped_build
from harness.tests.real.test_real_rules import broken_rules, run

real = pytest.mark.needs("corosync")

HEAD = "scenario: s\ncluster: {nodes: 3}\ntotem: {token: 1s, token_coefficient: 0ms}\n"
START = "steps:\n  - start: {nodes: all, together: true}\n"
STEADY_CLIENTS = "workload: {seed: 1, clients: 0, calls: 10, max_size: 3000}\n"
FAULTS = "  - wait: 100ms\n  - pause: 3\n  - resume: 3\n  - wait: 100ms\n"

# Sits between the daemon and libqb. Services and message ids are those of corosync's IPC.
SHIM = """#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#define NEXT(name) ((__typeof__(name) *)dlsym(RTLD_NEXT, #name))
enum { CMAP = 0, CFG = 1, CPG = 2, QUORUM = 3, VOTEQUORUM = 5 };
enum { MEMBERSHIP = 3, CONFCHG = 4, DELIVER = 5, SHUTDOWN = 9 };
int32_t qb_ipcs_service_id_get(void *connection);
static int is(const char *fault, void *connection, int service)
{
    return strcmp(getenv("FAULT"), fault) == 0 && qb_ipcs_service_id_get(connection) == service;
}
ssize_t qb_ipcs_event_sendv(void *connection, const struct iovec *parts, size_t count)
{
    static unsigned char event[2000000];
    static int messages;
    uint32_t *words = (uint32_t *)event;
    size_t size = 0;
    for (size_t i = 0; i < count; size += parts[i++].iov_len)
        memcpy(event + size, parts[i].iov_base, parts[i].iov_len);
    int is_load = size > 48 && memcmp(event + 32, "votesim.workload", 16) == 0;
    int is_third = is_load && words[0] == DELIVER && words[40] > 20 && ++messages == 3;
    if (is_third && is("corrupts", connection, CPG))
        event[184 + 15] ^= 1;
    if (is_third && is("repeats", connection, CPG))
        NEXT(qb_ipcs_event_sendv)(connection, &(struct iovec){event, size}, 1);
    if (is_third && is("loses", connection, CPG))
        return size;
    if (is_load && words[0] == DELIVER && is("delivers nothing", connection, CPG))
        return size;
    if (is_load && words[0] == CONFCHG && words[44] > 0 && is("hides who left", connection, CPG))
        return size;
    if (is("notifies nobody", connection, QUORUM) || is("notifies no cmap tracker", connection, CMAP))
        return size;
    return NEXT(qb_ipcs_event_sendv)(connection, &(struct iovec){event, size}, 1);
}
ssize_t qb_ipcs_response_send(void *connection, const void *response, size_t size)
{
    if (*(const uint32_t *)response == MEMBERSHIP && size > 9000 && is("never answers", connection, CPG))
        return size;
    if (*(const uint32_t *)response == SHUTDOWN && is("reports no veto", connection, CFG))
        ((uint32_t *)response)[4] = 1;
    return NEXT(qb_ipcs_response_send)(connection, response, size);
}
"""


@pytest.fixture(scope="module")
def shim(tmp_path_factory):
    need(COROSYNC or "corosync", "corosync")
    directory = tmp_path_factory.mktemp("shim")
    (directory / "shim.c").write_text(SHIM, encoding="utf-8")
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", "shim.so", "shim.c"], cwd=directory, check=True)
    return directory / "shim.so"


def words_of(done) -> str:
    return " ".join((done.stdout + done.stderr).split())


def find_race(program, directory, text: str, shows_race) -> str:
    return races.find(text, lambda variant: run(program, directory, variant, "--real"), shows_race)


# ---- the key ----

def test_without_real_daemons_a_note_says_that_it_did_not_run(program, tmp_path):
    done = run(program, tmp_path, HEAD + "workload: true\n" + START + "    expect: {quorate: true}\n")
    assert done.returncode == 0 and "the workload was not run" in words_of(done), done.stderr


@pytest.mark.parametrize("value, error", [
    ("{messages: 11}", "messages"), ("{max_size: 4000001}", "max_size"), ("{mesages: 1}", "did you mean 'messages'"), ("[1]", "workload"),
    ("{messages: 0, clients: 0, calls: 0}", "would do nothing"),
])
def test_a_wrong_workload_is_an_error(program, tmp_path, value, error):
    done = run(program, tmp_path, f"{HEAD}workload: {value}\n{START}")
    assert done.returncode == 2 and error in done.stderr, done.stderr


# ---- sound builds ----

def reports_of(program, directory, text: str) -> list[dict]:
    need(COROSYNC or "corosync", "corosync")
    done = run(program, directory, text, "--real", "--trace", "t", "--trace-all")
    assert done.returncode == 0 and "was not checked" not in words_of(done), done.stderr
    events = map(json.loads, (directory / "t").read_text(encoding="utf-8").splitlines())
    return [event for event in events if event.get("event") == "workload"]


@real
def test_it_is_deterministic_and_restarts_with_its_daemon(program, tmp_path):
    text = HEAD + "workload: {seed: 2, clients: 8, max_size: 20000}\n" + START + "  - restart: 2\n  - crash: 3\n  - start: 3\n"
    reports = reports_of(program, tmp_path, text)
    assert reports == reports_of(program, tmp_path, text)
    assert [report["node"] for report in reports if report["text"].startswith("start")][3:] == [2, 3]
    assert {"deliver", "confchg", "ring", "ending", "gone", "audited"} <= {report["text"].split()[0] for report in reports}


@real
def test_libcpg_fragments_some_messages(program, tmp_path):
    reports = reports_of(program, tmp_path, HEAD + "workload: {seed: 13, messages: 10, calls: 0, max_size: 1100000}\n" + START + "  - heal: all\n")
    assert max(int(size) for report in reports for size in re.findall(r"^deliver .* size=(\d+)", report["text"])) > 1 << 20


@real
def test_a_run_that_ends_with_a_paused_daemon_says_what_was_not_checked(program, tmp_path):
    need(COROSYNC or "corosync", "corosync")
    done = run(program, tmp_path, HEAD + STEADY_CLIENTS + START + "  - pause: 3\n", "--real")
    assert done.returncode == 0 and "final state was not checked on 3:" in words_of(done), done.stderr


@real
def test_a_daemon_that_stops_during_a_sync_may_end_a_process_before_its_join(program, tmp_path):
    text = ("scenario: s\nseed: 283555\nchoices: {}\ncluster: {nodes: [4, 7, 8, 10]}\n"
            "totem: {transport: udpu, token: 1s, token_coefficient: 0s, hold: 50ms}\nnetwork: {loss: 0.8%}\n"
            "workload: {seed: 286388, messages: 2, calls: 0, max_size: 200000}\n" + START
            + "  - {trackstart: {node: 10}, after: 2500ms}\n  - {stop: 4, after: 2500ms}\n  - {stop: 8, after: 3ms}\n")
    done = run(program, tmp_path, text, "--real")
    assert done.returncode == 0, done.stderr


@real
def test_a_stop_with_messages_queued_is_the_known_defect_of_allow_downscale(program, tmp_path):
    text = (HEAD.replace("3}", "3, quorum: {allow_downscale: 1}}") + "network: {latency: 1ms}\n"
            "workload: {seed: 2, messages: 10, clients: 0, calls: 0, max_size: 200000}\n" + START + "  - {wait: 5s, at: 450ms}\n  - stop: 3\n")
    text = find_race(program, tmp_path, text, lambda done: broken_rules(done) == {"downscale"})
    assert run(program, tmp_path, text, "--real", "--known", "downscale-missed").returncode == 0


@real
def test_a_step_waits_for_a_reload_that_is_queued_behind_messages(program, tmp_path):
    text = ("scenario: s\ncluster: {nodes: [1, {nodeid: 2, quorum_votes: 0}]}\ntotem: {token: 1s, window_size: 5, max_messages: 1}\n"
            "network: {latency: 4ms}\nworkload: {seed: 4, messages: 10, clients: 0, calls: 0, max_size: 200000}\n" + START
            + "  - {wait: 5s, at: 500ms}\n  - reload: {nodes: [1, 2]}\n")
    done = run(program, tmp_path, text + "    expect: {info: {1: {total_votes: 2}, 2: {total_votes: 2}}}\n", "--real")
    assert done.returncode == 0 and "not checked" not in words_of(done), done.stdout + done.stderr


@real
def test_retransmissions_over_a_cut_path_are_no_storm(program, tmp_path):
    text = (HEAD.replace("token_coefficient: 0ms", "cancel_token_hold_on_retransmit: yes") + "workload: {seed: 2, calls: 0, max_size: 1000}\n" + START
            + "  - link: {from: 2, to: 1, up: false}\n  - {heal: all, after: 1500ms}\n")
    done = run(program, tmp_path, text, "--real")
    assert done.returncode == 0, done.stderr


CUT_OFF = (HEAD + "workload: {seed: 11, messages: 10, clients: 0, calls: 0, max_size: 1000}\n" + START
           + "  - {wait: 1s, at: 405ms}\n  - partition: [[1], [2, 3]]\n  - {crash: 2, after: 500ms}\n  - {heal: all, after: 0s}\n")


@real
def test_a_retransmitted_token_frees_messages_that_a_member_lacks(program, tmp_path):
    text = find_race(program, tmp_path, CUT_OFF, lambda done: broken_rules(done) == {"cpg-virtual-synchrony"})
    assert run(program, tmp_path, text, "--real", "--known", "early-release").returncode == 0
    assert run(program, tmp_path, text.replace("500ms", "50ms"), "--real").returncode == 0


@real
def test_an_interrupted_sync_brings_back_a_process_of_a_restarted_node(program, tmp_path):
    text = ("scenario: s\ncluster: {nodes: 3}\ntotem: {transport: udpu, token: 1s}\n"
            "workload: {seed: 1, messages: 1, clients: 0, calls: 0, max_size: 1000}\n"
            "steps:\n  - start: all\n  - partition: [[1], [2, 3]]\n  - {wait: 1ms, at: 5196ms}\n  - heal: all\n"
            "  - {crash: {node: 1, packet: 25}, after: 0s}\n  - {start: 1, after: 500ms}\n  - stop: 3\n")
    text = find_race(program, tmp_path, text, lambda done: "although it ended before its node restarted" in words_of(done))
    assert run(program, tmp_path, text, "--real", "--known", "cpg-ghost").returncode == 0


# ---- misbehaving builds ----

@real
@pytest.mark.parametrize("fault, rule, words", [
    ("corrupts", "cpg-integrity", "which are wrong from offset 12"),
    ("repeats", "cpg-fifo", "are delivered once"),
    ("loses", "cpg-fifo", "without a gap"),
    ("delivers nothing", "cpg-delivery", "got messages up to number 0"),
    ("hides who left", "process-group", "on a node that is not a member of the ring"),
    ("notifies nobody", "tracking", "the libquorum tracker"),
    ("notifies no cmap tracker", "call-result", "notifies the trackers of the key"),
    ("never answers", "call-completes", "cpg_membership_get completes once the ring is stable"),
])
def test_a_build_that_misinforms_its_clients(program, tmp_path, shim, fault, rule, words):
    build = wrapped_build(tmp_path, COROSYNC, f"export FAULT='{fault}' LD_PRELOAD={shim}")
    done = run(program, tmp_path, HEAD + STEADY_CLIENTS + START + FAULTS, f"--real={build}")
    assert done.returncode == 1 and rule in broken_rules(done) and words in words_of(done), done.stderr


@real
def test_a_build_that_reports_no_veto_of_a_shutdown(program, tmp_path, shim):
    build = wrapped_build(tmp_path, COROSYNC, f"export FAULT='reports no veto' LD_PRELOAD={shim}")
    text = HEAD + "workload: {seed: 1, messages: 0, clients: 0, calls: 10}\n" + START + "  - wait: 100ms\n" * 4
    done = run(program, tmp_path, text, f"--real={build}")
    assert broken_rules(done) == {"call-result"} and "corosync_cfg_try_shutdown returns CS_ERR_BUSY" in words_of(done), done.stderr


# ---- doctored recordings ----

class Recording:
    """The workload's reports in a recording, which a test may rewrite."""

    def __init__(self, text: str):
        self.lines = text.split("\n")
        self.reports = [(i + 1, int(line.split()[5])) for i, line in enumerate(self.lines) if re.match(r"input( \d+){5} 4294967294 ", line)]

    def find(self, node: int, pattern: str, after: int = 0) -> list[int]:
        """Line numbers; nodes are counted from 0."""
        return [at for at, of in self.reports if of == node and at > after and re.match(pattern, self.lines[at])]

    def write(self, at: int, text: str) -> None:
        self.lines[at - 1] = f"{self.lines[at - 1].rsplit(' ', 1)[0]} {len(text)}"
        self.lines[at] = text

    def replace(self, at: int, pattern: str, text: str) -> None:
        self.write(at, re.sub(pattern, text, self.lines[at]))


def swap_two_senders(recording):
    found = recording.find(0, r"deliver pid=.* seq=")
    sender = {at: re.search(r"from_nodeid=\d+", recording.lines[at])[0] for at in found}
    first, second = next(pair for pair in zip(found, found[1:]) if sender[pair[0]] != sender[pair[1]])
    one, other = recording.lines[first], recording.lines[second]
    recording.write(first, other)
    recording.write(second, one)


def lose_the_last_message_of_a_lost_node(recording):
    """No later message shows the gap: only another receiver can."""
    left = recording.find(0, r"confchg pid=.* left=.*/3")[0]
    recording.write([at for at in recording.find(0, r"deliver pid=\d+ from_nodeid=3 ") if at < left][-1], "lost")


def hide_that_the_others_left(recording):
    """What a paused node would be told if its daemon forgot that it had been dropped. It may be alone for a ring first."""
    left = recording.find(2, r"confchg pid=.* left=.*/3")[-1]
    joined = recording.find(2, r"confchg pid=.* joined=.*/4", left)[0]
    for at in recording.find(2, "confchg pid=|ring pid=", left - 1):
        if at <= joined:
            recording.write(at, "lost")
    for at, line in enumerate(recording.lines):
        if re.search(r"A new membership \(3\.(?!5\))", line):  # 3.5 is the node's first ring
            recording.write(at, "lost")


def repeat_a_leave(recording):
    recording.replace(recording.find(0, r"confchg pid=.* left=")[0], r"left=([\d/]+)", r"left=\1,\1")


def join_twice(recording):
    recording.replace(recording.find(0, r"confchg pid=.* joined=.*/4")[-1], r"joined=([\d/]+)", r"joined=\1,\1")


def give_a_wrong_reason(recording):
    recording.replace(recording.find(0, r"confchg pid=.* left=")[0], r"(left=\d+/\d+)/3", r"\1/2")


def keep_a_member_that_left(recording):
    recording.replace(recording.find(0, r"confchg pid=.* left=")[0], r" left=(\d+/\d+)", r",\1 left=\1")


def deliver_from_a_stranger(recording):
    recording.replace(recording.find(0, r"deliver ")[0], r"from_pid=\d+", "from_pid=999")


def end_a_process_unnoticed(recording):
    pid = re.search(r"pid=\d+", recording.lines[recording.find(1, r"joining pid=")[0]])[0]
    recording.write(recording.find(1, rf"deliver {pid} ")[-1], f"gone {pid}")


def hide_from_libquorum_who_left(recording):
    at = next(at for node in range(3) for at in recording.find(node, r"nodelist slot=2 .* left="))
    recording.replace(at, r" left=\S*", "")


def close_a_connection(recording):
    recording.write(recording.find(0, r"sent ")[0], "error pid=5 flags=1 call=cpg_dispatch error=2")


@pytest.fixture(scope="module")
def recorded(program, tmp_path_factory) -> str:
    need(COROSYNC or "corosync", "corosync")
    directory = tmp_path_factory.mktemp("sound")
    done = run(program, directory, HEAD + STEADY_CLIENTS + START + FAULTS, "--real", "--record", "r")
    assert done.returncode == 0, done.stderr
    assert votesim(program, "run", "r", cwd=directory).returncode == 0
    return (directory / "r").read_text(encoding="utf-8")


@real
@pytest.mark.parametrize("doctor, rule, words", [
    (swap_two_senders, "cpg-agreed-order", "in the same order"),
    (lose_the_last_message_of_a_lost_node, "cpg-virtual-synchrony", "at a point where process 1/"),
    (hide_that_the_others_left, "cpg-confchg", "which did not come along"),
    (repeat_a_leave, "cpg-confchg", "but it was not a member"),
    (join_twice, "cpg-confchg", "but it was a member already"),
    (give_a_wrong_reason, "cpg-confchg", "it has not called cpg_leave"),
    (keep_a_member_that_left, "cpg-confchg", "but it has left or never joined"),
    (deliver_from_a_stranger, "cpg-integrity", "which is not a member"),
    (end_a_process_unnoticed, "process-group", "although its connection has ended"),
    (hide_from_libquorum_who_left, "tracking", "left: nobody"),
    (close_a_connection, "call-result", "got CS_ERR_LIBRARY"),
], ids=lambda value: getattr(value, "__name__", ""))
def test_a_doctored_recording(program, tmp_path, recorded, doctor, rule, words):
    recording = Recording(recorded)
    doctor(recording)
    (tmp_path / "r").write_text("\n".join(recording.lines), encoding="utf-8")
    done = votesim(program, "run", "r", cwd=tmp_path)
    assert (done.returncode, broken_rules(done)) == (1, {rule}) and words in words_of(done), done.stderr
    assert "a known defect" not in words_of(done)


@real
def test_a_message_that_could_be_recovered_is_no_known_defect(program, tmp_path):
    """Its sender crashes before it retransmits the token."""
    assert run(program, tmp_path, CUT_OFF.replace("500ms", "50ms"), "--real", "--record", "r").returncode == 0
    recording = Recording((tmp_path / "r").read_text(encoding="utf-8"))
    recording.write(recording.find(0, r"deliver pid=\d+ from_nodeid=2 ")[-1], "lost")
    (tmp_path / "r").write_text("\n".join(recording.lines), encoding="utf-8")
    done = votesim(program, "run", "--known", "early-release", "r", cwd=tmp_path)
    assert (done.returncode, broken_rules(done)) == (1, {"cpg-virtual-synchrony"}), done.stderr
