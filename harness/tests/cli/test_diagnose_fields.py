"""The fields of `votesim diagnose --format json`: quoted warnings, precedence, newer versions' messages, and what is recommended."""

import json
import re

import pytest

from harness.support import votesim
from harness.tests.cli.log_lines import (BOOT, CARD, CUT_OFF, FENCED, FENCES, GETS_3, HAS_QUORUM, LATE, LOSES_3, NEEDS_QUORUM, NO_COROSYNC, NO_QUORUM,
                                         NO_SERVER, PAUSE, PLANS, QUORUM, STOPS_2, TOKEN, VOTES, later, log, report, ring)
from harness.tests.pacemaker.fencing_inputs import conf

HANG = "kernel: e1000e 0000:00:19.0 eth0: Detected Hardware Unit Hang:"
CONTROLD, SCHEDULER = "pacemaker-controld[92]: ", "pacemaker-schedulerd[90]: "
STOP_FAILS = [(20, SCHEDULER + "warning: Unexpected result (error) was recorded for stop of ip on db2 at Apr  7 11:00:20 2026"),
              (20, SCHEDULER + "warning: Cluster node db2 will be fenced: ip failed there")]
NOWHERE = [(20, f"{SCHEDULER}info: Resource {name} cannot run anywhere") for name in ("fs:1", "web", "ipmi")]
UNKNOWN = "pacemaker-execd[88]: error: Could not fork for ip_stop_{}"


@pytest.fixture
def diagnose(program, tmp_path):
    def run(text):
        (tmp_path / "a.log").write_text(text)
        done = votesim(program, "diagnose", "--format", "json", "a.log", cwd=tmp_path)
        assert (done.returncode, done.stderr) == (0, "")
        return json.loads(done.stdout)
    return run


def variants(diagnosis):
    return [incident["variant"] for incident in diagnosis["incidents"]]


def quoted(holder):
    return [(quote["line"], quote["count"]) for quote in holder["quotes"]]


# ---- messages that no pattern knows ----

@pytest.mark.parametrize("line", [
    "Apr 07 11:00:01 db1 corosync[7]:   [KNET  ] opensslcrypto: Incorrect hash size",
    "Apr 07 11:00:01 [7] db1 corosync warning [CPG   ] something new",
    "Apr 07 11:00:01 db1 daemon.err corosync-qdevice[7]: something new",
    "Apr 07 11:00:01.123 db1 pacemaker-based     [7] (some_function) \terror: something new",
    "Apr 07 11:00:01 db1 lrmd[7]:  notice: fs_start_0:12:stderr [ something new ]",
    "Apr 07 11:00:01 db1 pmxcfs[7]: [dcdb] crit: something new",
    "Apr 07 11:00:01 db1 dlm_controld[7]: 12 cannot do something new",
    "Apr 07 11:00:01 db1 Filesystem(fs)[7]: ERROR: something new",
    "Apr 07 11:00:01 db1 kernel: drbd r0: something new failed",
    "sbd[7]: warning: something new",
    "Apr 07 11:00:01 db1 corosync[7]:   [KNET  ] Unable to do something that a pager has cu>",
    '{"__REALTIME_TIMESTAMP":"1775559601000000","_HOSTNAME":"db1","SYSLOG_IDENTIFIER":"corosync","PRIORITY":"3","MESSAGE":"  [MAIN  ] something new"}',
])
def test_an_unknown_error_is_neither_refused_nor_no_trouble(diagnose, line):
    incident, = diagnose(line + "\n")["incidents"]
    assert (incident["cause"], incident["variant"], [one["line"] for one in incident["evidence"]]) == ("unknown", "unknown-message", [1])


@pytest.mark.parametrize("line", [
    "sshd[7]: error: something new", "su(pam_unix)[7]: error: something new", "systemd[1]: usbdisk.service: Failed with result 'exit-code'."])
def test_other_programs_are_not_quoted(diagnose, line):
    diagnosis = diagnose(log("db1", (1, line), *ring(5, "1.9", "1 2", " joined: 2"), (5, QUORUM)))
    assert (diagnosis["incidents"], diagnosis["quotes"]) == ([], [])


def test_a_quote_stands_beside_the_incident_that_it_precedes(diagnose):
    diagnosis = diagnose(log("db1", (1, CONTROLD + "warning: long before"), *later(900, [
        (1, CONTROLD + "warning: before"), *[(2 + i, UNKNOWN.format(i)) for i in range(3)], (20, PLANS.format(2)), (50, CONTROLD + "error: afterwards")])))
    incident, = diagnosis["incidents"]
    assert (quoted(diagnosis), quoted(incident)) == ([(1, 1)], [(3, 3), (2, 1), (7, 1)])


def test_a_line_in_two_logs_is_quoted_once(program, tmp_path):
    (tmp_path / "a.log").write_text(log("db1", (1, UNKNOWN.format(1)), (9, PLANS.format(2))))
    (tmp_path / "b.log").write_text("Apr 07 11:00:01.250 db1 pacemaker-execd [88] (spawn) error: Could not fork for ip_stop_1 | rc=11\n")
    done = votesim(program, "diagnose", "--format", "json", "a.log", "b.log", cwd=tmp_path)
    assert quoted(json.loads(done.stdout)["incidents"][0]) == [(1, 1)]


def test_a_flood_of_warnings_changes_no_incident(diagnose):
    flood = [(12, UNKNOWN.format(i)) for i in range(5000)]
    with_flood, without = (diagnose(log("db1", LOSES_3[0], *lines, *LOSES_3[1:], *GETS_3))["incidents"] for lines in (flood, []))
    assert [one["claims"] for one in with_flood] == [one["claims"] for one in without] and quoted(with_flood[0]) == [(2, 5000)]


# ---- precedence ----

@pytest.mark.parametrize("lines, expected", [
    ([(1, HANG), (1, NO_SERVER)], ["card-failed-first"]),
    ([CARD, (30, CONTROLD + "error: Lost connection to Pacemaker Remote node r1")], ["card-failed-first"]),
    ([CARD, (12, CARD[1].replace("Down", "Up")), (30, NO_SERVER)], ["device-unreachable"]),
    ([(1, HANG), (600, NO_SERVER)], ["device-unreachable"]),
    ([(1, HANG)], ["card-hang"]),
    ([CARD, *CUT_OFF, (25, NO_SERVER)], ["cut-off"]),
    ([*STOP_FAILS, *NOWHERE, (29, FENCED.format(2))], ["fenced"]),
    ([(5, CONTROLD + "error: Result of monitor operation for ip on db2: Timed Out"), *STOP_FAILS, (29, FENCED.format(2))], ["fenced"]),
    ([*FENCES[:-1], *NOWHERE, FENCES[-1]], ["silent-before-fencing"]),
    (NOWHERE, ["nowhere"]),
])
def test_symptoms_and_consequences_go_under_their_cause(diagnose, lines, expected):
    assert variants(diagnose(log("db1", *lines))) == expected


def test_resets_come_first_and_repaired_states_last(diagnose, program, tmp_path):
    text = log("db1", (1, NEEDS_QUORUM), (200, QUORUM), (400, LATE), *later(900, [(1, PLANS.format(2)), (9, FENCED.format(2))]))
    assert [one["severity"] for one in diagnose(text)["incidents"]] == ["minor", "fault", "reset"]
    assert re.findall(r"Incident \d, Apr 07 11:(\S+)", report(program, tmp_path, text)) == ["15:01", "06:40", "00:01"]


def test_the_summary_of_many_incidents_fits_a_screen(program, tmp_path):
    failures = [(60 * i, f"{CONTROLD}error: Result of start operation for resource{i} on db1: error") for i in range(50)]
    (tmp_path / "a.log").write_text(log("db1", (1, FENCED.format(2)), *failures))
    summary = re.split(r"\n(?=\S)", votesim(program, "diagnose", "a.log", cwd=tmp_path).stdout)[0].splitlines()
    assert len(summary) <= 24 and "11:00:01" in summary[1] and "11:49:00" in summary[2]


def test_a_node_id_is_asked_for_only_where_it_matters(program, tmp_path):
    assert ["ID=LOG" in report(program, tmp_path, log("db1", *lines)) for lines in (STOP_FAILS, STOPS_2)] == [False, True]


@pytest.mark.parametrize("line, is_reset", [("systemd[1]: Started Session 4 of user root.", True), ("pacemakerd[89]: notice: Shutdown complete", False),
                                            ("systemd[1]: Stopped target multi-user.target - Multi-User System.", False)])
def test_an_orderly_shutdown_rules_out_a_reset(diagnose, line, is_reset):
    text = log("db1", (1, "sbd[6]: warning: inquisitor_child: pcmk health check: UNHEALTHY"), (3, line), (60, BOOT))
    assert ("sbd-reset" in variants(diagnose(text))) == is_reset


def test_a_repeated_incident_has_the_time_of_the_one_that_is_shown(diagnose):
    short = [(second, text.replace("for 7000.", "for 5000.")) for second, text in PAUSE]
    incident, = diagnose(log("db3", *short, *later(600, PAUSE), *later(1200, short)))["incidents"]
    assert [incident[key] for key in ("count", "duration_ms", "first_time", "time", "last_time")] == [
        3, 7000, "Apr 07 11:00:19", "Apr 07 11:10:19", "Apr 07 11:20:19"]


@pytest.mark.parametrize("before", ["\0" * 100, "\0" * 3_000_000, "Apr 07 10:59:00 db3 systemd[1]: Start" + "\0" * 100_000], ids=["few", "many", "mid-line"])
def test_nul_bytes_are_skipped(diagnose, before):
    assert diagnose(before + log("db3", *PAUSE)) | {"remarks": []} == diagnose(log("db3", *PAUSE)) | {"remarks": []}  # which count the cut line


# ---- other versions ----

@pytest.mark.parametrize("line, variant", [
    *[(f"{CONTROLD}notice: Result of {action} operation for ip on db1: {result}", f"{action}-failed")
      for action, result in [("stop", "Error occurred"), ("start", "Not installed"), ("start", "Not configured"), ("start", "Not running"),
                             ("monitor", "Timed out"), ("demote", "1 (unknown error)"), ("promote", "Invalid parameter")]],
    (CONTROLD + "notice: Result of monitor operation for ip on db1: Not running", "not-running"),
    ("pacemaker-attrd[93]: notice: Setting fail-count-ip#stop_0[db2] in instance_attributes: (unset) -> INFINITY", "stop-failed"),
    ("pacemaker-attrd[93]: notice: Purged 1 peer with cluster layer ID=2 and/or name=db2 from the membership cache", "peer-left"),
    (SCHEDULER + "error: Resource start-up disabled since no fencing resources have been defined", "no-fence-device"),
    (CONTROLD + "emerg: Shutting down: stonith-watchdog-timeout configured (10s) but SBD not active", "sbd-not-active"),
    ("watchdog-mux[4]: client (PID 77) did not stop watchdog - disable watchdog updates", "ha-client-died"),
    ("[CFG   ] Configuration is not valid: no such setting", "reload-invalid"),
    (NO_COROSYNC.replace("quorum_initialize failed", "Quorum_initialize FAILED"), "no-corosync"),
])
def test_the_wording_of_other_versions(diagnose, line, variant):
    assert variants(diagnose(log("db1", (1, line)))) == [variant]


@pytest.mark.parametrize("result", ["start operation for ip on db1: OK", "stop operation for ip on db1: 0 (ok)", "monitor operation for ip on db1: Cancelled",
                                    "probe operation for ip on db1: Not installed"])
def test_other_results_are_no_failures(diagnose, result):
    assert variants(diagnose(log("db1", (1, f"{CONTROLD}notice: Result of {result}"), (2, QUORUM)))) == []


@pytest.mark.parametrize("verb", ["take", "took"])
def test_a_slow_loop_of_the_ha_manager(diagnose, verb):
    incident, = diagnose(log("db1", (1, f"pve-ha-lrm[8]: loop {verb} too long (62 seconds)"), (9, "watchdog-mux[4]: client watchdog expired")))["incidents"]
    assert "around-slow-ha-loop" in incident["claims"]


# ---- advice ----

def test_sbd_gets_one_command_for_each_call(diagnose):
    doubt = diagnose(log("db1", (1, "sbd[6]: error: SBD: Not enough votes to proceed. Aborting start-up.")))["incidents"][0]["open"]
    assert re.findall(r"sbd -d DISK ((?:dump|list| )+)", doubt) == ["dump", "list"]


@pytest.mark.parametrize("quorum", ["", "last_man_standing: 1", "allow_downscale: 1"])
def test_a_quorum_device_is_recommended_as_it_was_simulated(diagnose, quorum):
    diagnosis = diagnose(log("north", *ring(17, "1.d", "1", " left: 2", "2"), (17, NO_QUORUM)) + conf(quorum))
    advice, = diagnosis["incidents"][0]["prevention"]
    assert "algorithm: ffsplit" in advice and "sync_timeout" in advice and re.findall(r"instead of (\w+)", advice) == quorum.split(":")[:bool(quorum)]
    assert sum(remark.startswith("Caution:") for remark in diagnosis["remarks"]) == 1


@pytest.mark.parametrize("text", [VOTES.format(2, 2, ""), log("db1", (1, PLANS.format(2))) + log("db2", (1, PLANS.format(1))),
                                  log("north", *ring(17, "1.d", "1", " left: 2", "2"), (17, NO_QUORUM)) + conf("expected_votes: 4")],
                         ids=["status", "race", "a short nodelist"])
def test_what_was_not_simulated_is_not_recommended(diagnose, text):
    diagnosis = diagnose(text)
    incident, = diagnosis["incidents"]
    assert (incident["repair"], incident["prevention"]) == (None, []) and "Caution" not in json.dumps(diagnosis)


@pytest.mark.parametrize("timeout_ms, is_new", [(3375, True), (4950, False)])
@pytest.mark.parametrize("is_stated", [True, False])
def test_the_coefficient_of_new_proxmox_clusters(diagnose, timeout_ms, is_new, is_stated):
    lost = TOKEN.replace("3650", str(timeout_ms)).replace("4380", str(timeout_ms * 6 // 5)) if is_stated else LATE.replace("2737", str(timeout_ms * 3 // 4))
    incident, = diagnose(log("db1", (1, HAS_QUORUM), (14, lost), *ring(19, "1.d", "1 2 3 4", " left: 5", "5"),
                             *ring(25, "1.11", "1 2 3 4 5", " joined: 5")))["incidents"]
    assert re.findall(r"\(now (\d+)", incident["prevention"][0]) == ["3000"] and ("coefficient" in incident["claims"]) == is_new
