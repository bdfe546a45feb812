"""Clients that try to slip through probe, beside sound ones with similar habits. All are variants of one program."""

import re

import pytest

from harness.support import votesim

from .client_programs import build_client
from .test_probe import ROLE, findings, in_full_run, probe

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

SCRIPT = "while :; do if ./variants tool; then echo serving; else echo suspended; fi; sleep 30; done"
DEVICE = "{scenario: c, cluster: {nodes: 3, quorum: {device: {votes: 1}}}, steps: [start: all]}"
SERVED = "{scenario: c, cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1, net: {algorithm: ffsplit}}}}, steps: [start: all]}"

# The habits, or a shell command; probe's options; a scenario that shows the defect; the check that fails; words of the finding.
FAULTY = [
    ("fails-calls never-reads", [], "leave-and-join", "unread", "CS_ERR_INVALID_PARAM"),
    ("device never-reads", ["device.yaml"], "leave-and-join", "unread", "CS_ERR_MESSAGE_ERROR"),
    ("asks-for-nobody", [], "leave-and-join", "deaf", "neither tracked nor asked"),
    ("flaps", [], "leave-and-join", "deaf", "neither tracked nor asked"),
    ("stops-tracking", [], "leave-and-join", "deaf", "neither tracked nor asked"),
    ("asks-once", [], "corosync-back-alone", "deaf", "CS_TRACK_CHANGES_ONLY delivers no state"),
    ("never-asks", [], "corosync-back-alone", "deaf", "CS_TRACK_CHANGES_ONLY delivers no state"),
    ("forks gives-up", [], "corosync-killed", "deaf", "corosync exited"),
    ("drops-root", [], "corosync-killed", "deaf", "uidgid"),
    ("asks-first", [], "loss-before-votequorum-trackstart-at-start", "deaf", "lost quorum between votequorum_getinfo() and votequorum_trackstart()"),
    ("asks-first", [], "gain-before-votequorum-trackstart-at-reconnect-alone", "deaf", "(CS_TRACK_CHANGES_ONLY) delivers only later changes"),
    ("quits", [], "leave-and-join", "early-exit", "a peer has left"),
    ("forks quits", [], "leave-and-join", "early-exit", "the last process of variants exited"),
    ("./variants quits; sleep 9999", [], "leave-and-join", "early-exit", "the process 'variants' of variants exited with status 0"),
    ("./variants tool; sleep 9999", [], "leave-and-join", "early-exit", "that had connected has exited"),
    ("resets", [], "leave-and-join", "early-exit", "reset its node"),
    ("kills-itself", [], "leave-and-join", "early-exit", "status 137"),
    ("traps", [], "leave-and-join", "crash", "killed by SIGTRAP"),
    ("handles faults", [], "leave-and-join", "crash", "exited in its handler of SIGSEGV"),
    ("forks handles aborts", [], "leave-and-join", "crash", "exited in its handler of SIGABRT"),
    ("never-follows", [], "last-node", "crash", "SIGABRT"),
    ("knows-all", [], "absent-node", "crash", "SIGABRT"),
    ("has-32-slots", [], "64-nodes", "crash", "SIGABRT"),
    ("needs-space", [], "votequorum-initialize-no-space", "crash", "/dev/shm is full"),
    ("tool needs-space", [], "votequorum-initialize-no-space", "crash", "started again every 10 s"),
    ("more-libraries trusts-cpg", [], "cpg-local-get-try-again-at-start", "crash", "cpg_local_get() returned CS_ERR_TRY_AGAIN"),
    ("more-libraries leaks-cmap", [], "cmap-get-library-repeatedly-at-start", "leak", "cmap_get() returned CS_ERR_LIBRARY"),
    ("slow keeps-role", ROLE, "quorum-lost", "needs_quorum", "keeps the role"),
    ("assumes-quorum", ROLE, "never-quorate", "needs_quorum", "has never had quorum"),
    ("trusts-nodelist", ROLE, "first-node", "needs_quorum", "has never had quorum"),
    ("needs-nodelist", ROLE, "reload-takes-quorum", "needs_quorum", "keeps the role"),
    ("ignores-error", ROLE, "votequorum-getinfo-try-again-during-loss", "needs_quorum", "keeps the role"),
    ("hopes", ROLE, "votequorum-getinfo-no-memory-without-quorum", "needs_quorum", "has never had quorum"),
    ("waits-after-error", ROLE, "votequorum-getinfo-try-again-later", "no-resume", "has given up the role"),
    ("resumes-never", ROLE, "quorum-lost", "no-resume", "has given up the role"),
    ("tires", ROLE, "leave-and-join", "no-resume", "has given up the role"),
    ("tires", ROLE, "64-nodes", "no-resume", "has given up the role"),
    ("blinks", ROLE, "leave-and-join", "no-resume", "has given up the role"),
    ("has-short-ids", ROLE, "large-ids", "no-resume", "has never taken the role"),
    (SCRIPT.replace("echo suspended", ":"), ROLE, "quorum-lost", "needs_quorum", "keeps the role"),
]
SOUND = [
    ("more-libraries forks", ROLE),
    ("tool", []),
    ("slow fails-calls", ROLE),
    ("device", [*ROLE, "device.yaml"]),
    ("exits", [*ROLE, "served.yaml"]),
    ("never-asks exits", []),
    ("handles faults recovers counts-members", ROLE),
    ("sleep 9999 & exec ./variants exits", ROLE),
    ("while :; do ./variants exits; sleep 20; done", ROLE),
    (SCRIPT, ROLE),
]


@pytest.fixture(scope="session")
def directory(tmp_path_factory):
    path = tmp_path_factory.mktemp("variants")
    build_client(path, "variants")
    (path / "device.yaml").write_text(DEVICE)
    (path / "served.yaml").write_text(SERVED)
    return path


def command_of(habits):
    return ["sh", "-c", habits] if "./" in habits else ["./variants", *habits.split()]


@pytest.mark.parametrize("habits, options, scenario, check, words", FAULTY, ids=[row[0] for row in FAULTY])
def test_a_defect_is_found(program, directory, habits, options, scenario, check, words):
    done = probe(program, directory, command_of(habits), "--strict", "--only", scenario, *options)
    assert done.returncode == 1 and check in findings(done)[0] + re.findall(r"^FAILED \[(\S+)]", done.stderr, re.M), done.stdout + done.stderr
    assert words in " ".join((done.stdout + done.stderr).split()), done.stderr


@pytest.mark.parametrize("habits, options", SOUND[:2] + in_full_run(*SOUND[2:]), ids=[row[0] for row in SOUND])
def test_a_sound_client_passes(program, directory, habits, options):
    done = probe(program, directory, command_of(habits), "--strict", *options)
    assert done.returncode == 0, done.stderr


@pytest.mark.full("ten seconds for each run that loops")
def test_a_loop_without_system_calls_is_the_last_run(program, directory):
    done = probe(program, directory, command_of("computes-alone"), "-j1")
    assert findings(done) == (["spin"], []) and "without any system call" in done.stderr
    assert "no later scenario was run" in done.stdout and re.search("^2 scenarios", done.stdout, re.M)


def test_run_accepts_a_service_that_lives_in_the_background(program, directory, tmp_path):
    (tmp_path / "s.yaml").write_text(f"""{{scenario: s, cluster: {{nodes: 3}}, steps: [start: all, wait: 5s, run: app, stop: 3, wait: 70s],
        programs: {{app: {{node: 1, boot: true, client_rules: true, run: [{directory}/variants, forks]}}}}}}""")
    done = votesim(program, "run", "-v", "--programs", "s.yaml", cwd=tmp_path)
    assert (done.returncode, done.stdout.count("app on node 1 begins")) == (0, 1), done.stderr
