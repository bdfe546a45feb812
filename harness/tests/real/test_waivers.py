"""Waivers are counted and reported, and known defects are named only for their mechanism and their versions."""

import json
import re
import subprocess

import pytest

from harness.support import need, votesim
from harness.tests.real.test_real import COROSYNC, wrapped_build

pytestmark = pytest.mark.needs("corosync")

HEAD = "scenario: s\ncluster: {nodes: 3}\ntotem: {token: 1s, token_coefficient: 0ms}\nsteps:\n  - start: {nodes: all, together: true}\n"
KNET = HEAD.replace("totem: {", "totem: {transport: knet, ")
UDPU = HEAD.replace("totem: {", "totem: {transport: udpu, ")
PROGRAM = '  - {run: {node: 1, command: "true"}, expect: {exit: 0}}\n'
HEARTBEATS = ("scenario: s\ncluster: {nodes: 2}\ntotem: {transport: udpu, token: 1s, heartbeat_failures_allowed: 2}\n"
              "steps:\n  - start: {nodes: all, together: true}\n"
              + PROGRAM + "  - reload: {totem: {token: 3s, heartbeat_failures_allowed: 2}}\n  - {wait: 3s, expect: {quorate: true}}\n")
RACE = "  - setexpected: {node: 1, client: a, votes: 5}\n  - {crash: 3, after: 0s}\n"
GHOST = ("scenario: s\ncluster: {nodes: 3}\ntotem: {token: 1s}\nsteps:\n  - start: all\n  - partition: [[1], [2, 3]]\n  - heal: all\n"
         "  - {crash: {node: 1, packet: PACKET}, after: 0s}\n")


@pytest.fixture
def run(program, tmp_path):
    """Runs a scenario on real daemons and records it, or with `edits` replays the last recording. Returns the process and the run's JSON."""
    need(COROSYNC or "corosync", "corosync")

    def run_once(text=None, *options, edits=()):
        if text:
            (tmp_path / "s.yaml").write_text(text)
            options = ("--real", "--programs", "--record", "r", *options, "s.yaml")
        else:
            recording = (tmp_path / "r").read_text()
            for pattern, replacement in edits:
                recording, count = re.subn(pattern, replacement, recording, flags=re.M)
                assert count, pattern
            (tmp_path / "edited").write_text(recording)
            options = (*options, "edited")
        done = votesim(program, "run", "--json", "out.json", *options, cwd=tmp_path)
        assert done.returncode in (0, 1), done.stderr
        return done, json.loads((tmp_path / "out.json").read_text())["runs"][0]
    return run_once


def rules(result, kind):
    """A waived violation has the kind "warning" here, although it fails the run."""
    return {verdict.get("rule") for verdict in result["verdicts"] if ("warning" if "warning" in verdict else verdict["kind"]) == kind}


def as_version(version):
    """An edit that keeps the length of the line."""
    return (r"notice  \[MAIN  \] Corosync Cluster Engine \S* starting up",
            lambda line: f"Corosync Cluster Engine {version} starting up".rjust(len(line[0])))


def test_a_waived_violation_is_a_warning_that_fails_the_run(run):
    done, result = run(HEARTBEATS)
    assert done.returncode == 1 and rules(result, "warning") == {"ring-has-cause"} and result["waived"]["program-ran"] >= 1
    assert "[waived-violation]" in done.stderr and "add the tag program-ran" in " ".join(done.stderr.split())
    assert run(None, "--known=waived-violation")[0].returncode == 0


def test_the_id_of_a_waiver_as_a_tag_accepts_it_and_it_is_still_counted(run):
    done, result = run("tags: [program-ran]\n" + HEARTBEATS, "--strict")
    assert done.returncode == 0 and not rules(result, "warning") and re.search(r"^waived checks: .*\d program-ran", done.stdout, re.M)


def test_rules_are_still_checked_after_a_program(run):
    done, result = run(UDPU + PROGRAM + "  - reload: {totem: {token: 2s, token_coefficient: 0ms}}\n", "--strict")
    assert done.returncode == 0 and result["waived"] == {} and "waived" not in done.stdout
    assert rules(run(edits=[(r"^setting 2000", "setting 1900")])[1], "warning") == {"settings-in-force"}


def test_a_program_that_changes_votes_gets_a_warning_and_violates_no_rule(run):
    need("/usr/sbin/corosync-quorumtool", "corosync")
    done, result = run(HEAD + "  - {run: {node: 1, command: corosync-quorumtool -v 2 -n 1}, expect: {exit: 0}}\n")
    assert done.returncode == 1 and rules(result, "warning") == {"votes", "expected-votes"} and not rules(result, "breach")


@pytest.mark.parametrize("steps, waiver", [
    ("  - link: {between: [[1, 2], [3]], latency: 1s}\n", "slow-network"),
    ("  - link: {between: [[1], [3]], up: false}\n", "uneven-paths"),
    (RACE, "raced-votes"),
    ("  - link: {between: [[1, 2], [3]], loss: 90%}\n", "undelivered"),
])
def test_a_skipped_check_is_counted(run, steps, waiver):
    done, result = run(HEAD + steps)
    assert result["waived"][waiver] >= 1 and re.search(rf"; {sum(result['waived'].values())} checks? waived", done.stdout)


def test_raced_votes_are_checked_again_after_a_restart_of_all_nodes(run):
    restart = "  - stop: [1, 2]\n  - start: all\n"
    waived = run(HEAD + RACE + restart)[1]["waived"]
    assert run(HEAD + RACE + restart + "  - crash: 2\n  - start: 2\n")[1]["waived"] == waived


def test_a_program_is_no_excuse_once_all_daemons_have_restarted(run):
    steps = PROGRAM + "  - restart: all\n  - reload: {totem: {token: 2s, token_coefficient: 0ms}}\n"
    assert run(HEAD + steps, "--strict")[0].returncode == 0
    assert rules(run(edits=[(r"^setting 2000", "setting 1900")])[1], "breach") == {"settings-in-force"}


def test_a_defect_is_named_only_in_the_versions_that_have_it(run):
    runs = (run(GHOST.replace("PACKET", str(packet)), "--known", "cpg-ghost")[0] for packet in range(16, 48))
    assert any(done.returncode == 0 and "  finding" in done.stdout for done in runs)
    statuses = [run(None, "--known", "cpg-ghost", edits=[as_version(version)])[0].returncode for version in ("3.1.10", "3.1.10.45-2ab8", "3.2.0", "")]
    assert statuses == [0, 1, 1, 0]


def test_ping_timers_may_follow_the_old_token_only_in_old_versions(run):
    done, result = run(KNET + "  - reload: {totem: {token: 2s, token_coefficient: 0ms}}\n")
    assert done.returncode == 0 and result["waived"]["old-ping-timers"] >= 1
    assert rules(run(edits=[as_version("3.2.0")])[1], "breach") == {"settings-in-force"}
    assert rules(run(edits=[(r"^setting 500(?= \S*ping_timeout)", "setting 700")])[1], "breach") == {"settings-in-force"}


def test_an_old_reload_does_not_explain_a_later_disagreement(run):
    moved = "[{nodeid: 1, quorum_votes: 2}, {nodeid: 2, quorum_votes: 0}, 3]"
    steps = (f"  - reload: {{nodes: {moved}}}\n  - stop: all\n  - start: {{nodes: all, together: true}}\n"
             "  - {getinfo: {node: 1, client: a}, expect: {quorate: true}}\n  - stop: 2\n")
    assert run(HEAD + steps)[0].returncode == 0
    last_answers = (r"^(info 3 1 3 1 1) 3 3 3 2 2(?![\s\S]*^info 3 1 3 )", r"\1 7 7 3 4 0")
    result = run(edits=[last_answers])[1]
    disagreements = [verdict for verdict in result["verdicts"] if verdict.get("rule") == "I2"]
    assert disagreements and not any("why" in verdict for verdict in disagreements)


def test_a_restart_must_be_seen(run):
    done, result = run(HEAD + "  - kill: 3\n  - {start: 3, after: 100ms}\n")
    assert done.returncode == 0 and result["exercised"]["restart-is-seen"] == 2
    assert rules(run(edits=[(r"Members joined: 3 left: 3", "Members".ljust(25))])[1], "breach") == {"restart-is-seen"}


WORKLOAD = "workload: {seed: 1, messages: 1, clients: 0, calls: 0, max_size: 100}\n" + HEAD + "  - partition: [[1], [2, 3]]\n"


SPLITS_CONFCHG = """#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdint.h>
#include <string.h>
#include <sys/uio.h>
struct address { uint64_t nodeid, pid, reason; };
struct confchg { char head[160]; uint64_t members, joined, left; struct address list[]; };
/* Sends a confchg in which several processes leave as two, the second for one of them. */
ssize_t qb_ipcs_event_sendv(void *connection, const struct iovec *parts, size_t count)
{
    ssize_t (*send)(void *, const struct iovec *, size_t) = dlsym(RTLD_NEXT, "qb_ipcs_event_sendv");
    uint64_t copy[512];
    struct confchg *event = (struct confchg *)copy;
    const struct iovec part = {copy, parts->iov_len};
    uint32_t members, left;

    if (count != 1 || part.iov_len > sizeof copy || part.iov_len < sizeof *event || *(const int *)parts->iov_base != 4)
        return send(connection, parts, count);
    memcpy(copy, parts->iov_base, part.iov_len);
    members = event->members;
    left = event->left;
    if (left < 2 || (uint32_t)event->list[members].reason != 3)
        return send(connection, parts, count);
    event->members = members + 1;
    event->left = left - 1;
    send(connection, &part, 1);
    event->members = members;
    event->left = 1;
    return send(connection, &part, 1);
}
"""


def test_the_losses_of_one_sync_come_in_one_confchg(run, program, tmp_path):
    (tmp_path / "split.c").write_text(SPLITS_CONFCHG)
    subprocess.run(["gcc", "-shared", "-fPIC", "-o", "split.so", "split.c"], cwd=tmp_path, check=True)
    build = wrapped_build(tmp_path, COROSYNC, f"export LD_PRELOAD={tmp_path}/split.so")
    (tmp_path / "s.yaml").write_text(WORKLOAD)
    done = votesim(program, "run", f"--real={build}", "s.yaml", cwd=tmp_path)
    assert done.returncode == 1 and "after another such confchg in the same sync" in " ".join(done.stderr.split()), done.stderr
