"""`votesim diagnose` gives no all-clear: it counts the lines that it recognizes, and quotes those that it cannot explain."""

import json
import re
import subprocess
from pathlib import Path

import pytest

from harness.support import ROOT, need, votesim
from harness.tests.cli import test_diagnose_claims
from harness.tests.cli.log_lines import NEEDS_QUORUM, NO_COROSYNC, PLANS, QUORUM, START, log, ring

EXCERPTS = Path(ROOT, "harness/tests/cli/excerpts")
CONTROLD = "pacemaker-controld[92]: "
NO_DEVICE = "pacemaker-schedulerd[90]: error: Resource start-up disabled since no STONITH resources have been defined"
STARTED = CONTROLD + "notice: Result of start operation for web on db1: ok"


@pytest.fixture
def diagnose(program, tmp_path):
    def run(text, *options):
        (tmp_path / "a.log").write_text(text)
        done = votesim(program, "diagnose", *options, "a.log", cwd=tmp_path)
        assert done.returncode == 0, done.stderr
        return json.loads(done.stdout) if "json" in options else done.stdout
    return run


def quotes(report):
    return re.search(r"^Lines that votesim cannot explain.*\n((?:  .*\n)+)", report, re.M)[1].splitlines()


@pytest.mark.parametrize("name, recognized, first", [("agent-error-dropped", 1, 3), ("dlm-ignored", 1, 4), ("fatal-all-clear", 1, 3), ("load-all-clear", 2, 1),
                                                     ("ring-storm", 6, 2), ("cut-name", 0, 1), ("waits-for-all", 4, 3)])
def test_the_least_routine_line_is_quoted_first_and_verbatim(diagnose, name, recognized, first):
    lines = (EXCERPTS / f"{name}.log").read_text().splitlines()
    report = diagnose("\n".join(lines) + "\n")
    assert f"votesim recognized {recognized} of {len(lines)} line" in report and "no trouble" not in report
    assert quotes(report)[0].startswith(f"  a.log:{first}: {lines[first - 1]}")


@pytest.mark.parametrize("line", [
    "Apr 07 11:00:01 db1 pacemaker-based[7]:  info: something new",
    "Apr 07 11:00:01 db1 corosync[7]:   [KNET  ] something new",
    "Apr 07 11:00:01 db1 corosync[7]:   [WD    ] something new",
    "Apr 07 11:00:01 corosync [CLM   ] something new",
    "Apr 07 11:00:01 db1 systemd[1]: Stopped Pacemaker High Availability Cluster Manager.",
    "Apr 07 11:00:01 db1 systemd[1]: sbd.service: Scheduled restart job, restart counter is at 3.",
    "Apr 07 11:00:01 db1 systemd[1]: pve-ha-lrm.service: Consumed 2s CPU time.",
    "Apr 07 11:00:01 db1 /fence_ipmilan[7]: something new",
    "Apr 07 11:00:01 db1 lvmlockd[7]: something new",
    "Apr 07 11:00:01  LVM-activate(a_volume_group_with_a_long_name)[7]:    INFO: something new",
    "pgsql(db:0)[7]:  2026/04/07_11:00:01 WARNING: something new",
    "IPaddr2(vip)[7]: ERROR: something new",
    "Apr 07 11:00:01 db1 sbd[7]: notice: " + "something new " * 40 + "ends",
], ids=lambda line: line[:70])
def test_cluster_software_agents_and_units_are_quoted_at_any_level(diagnose, line):
    assert quotes(diagnose(line + "\n")) == [f"  a.log:1: {line}"]
    assert [quote["text"] for quote in diagnose(line + "\n", "--format", "json")["quotes"]] == [line]


SERIOUS = re.compile(r"(?:(?:pacemaker\S*|pengine|crmd|stonith-ng|sbd|pmxcfs)\[\d+\]: +(?:\[\w+\] )?(?:warning|error|crit):"
                     r"| corosync (?:warning|error|crit)) +(.*)")


def shape(text):
    """Repeats that differ only in numbers are quoted once."""
    return " ".join(word for word in re.findall(r"[a-zA-Z0-9]+", text.partition("|")[0]) if word.isalpha())


def assert_nothing_is_lost(program, path):
    """Returns the number of lines that it has checked."""
    report = json.loads(votesim(program, "diagnose", "--format", "json", path).stdout)
    shown = {shape(line["text"]) for lines in [report["quotes"], *(one["evidence"] + one["quotes"] for one in report["incidents"])] for line in lines}
    serious = [found for file in (path.glob("*.log") if path.is_dir() else [path]) for found in SERIOUS.findall(file.read_text())]
    assert [line for line in set(serious) if not any(shape(re.sub(r"^\[.*?\]", "", line)) in text for text in shown)] == []
    return len(serious)


def test_each_warning_or_error_of_the_stored_logs_is_cited_or_quoted(program, tmp_path):
    stored = sorted({path.parent for path in Path(ROOT, "harness/tests/data/logs").rglob("*.log")} | set(EXCERPTS.glob("*.log")))
    assert sum(assert_nothing_is_lost(program, path) for path in stored) > 100


def test_so_is_each_of_the_logs_that_test_the_claims(program, tmp_path):
    checked = 0
    for text, *_ in test_diagnose_claims.CLAIMS.values():
        if SERIOUS.search(text):
            (tmp_path / "a.log").write_text(text)
            checked += assert_nothing_is_lost(program, tmp_path / "a.log")
    assert checked > 50


def test_a_recognized_error_outside_any_incident_is_quoted(diagnose):
    lost = "pacemaker-attrd[93]: crit: Lost connection to cluster layer, shutting down"
    report = diagnose(log("db1", (1, "[MAIN  ] Node was shut down by a signal"), (1, lost)))
    assert quotes(report)[0].endswith(lost) and "cannot tell" not in report and "does not know" not in report


def test_the_errors_of_a_boot_are_quoted_but_no_incident(diagnose):
    report = diagnose(log("db1", (1, NO_COROSYNC), (2, START), *ring(3, "1.9", "1 2", " joined: 2"), (3, QUORUM)), "--format", "json")
    assert report["incidents"] == [] and [quote["line"] for quote in report["quotes"]] == [1]


@pytest.mark.parametrize("unit, enabled, active, quoted", [
    ("pacemaker", "disabled; preset: disabled", "inactive (dead)", [1, 2, 3]),
    ("sbd", "enabled; preset: disabled", "failed (Result: exit-code) since Tue 2026-04-07 11:00:01 UTC; 2min ago", [1, 3]),
    ("corosync", "enabled; preset: disabled", "active (running)", []),
    ("cups", "disabled; preset: disabled", "inactive (dead)", []),
])
def test_the_status_of_a_cluster_unit_that_does_not_run_is_quoted(diagnose, unit, enabled, active, quoted):
    status = f"* {unit}.service - A daemon\n     Loaded: loaded (/usr/lib/systemd/system/{unit}.service; {enabled})\n     Active: {active}\n"
    assert [quote["line"] for quote in diagnose(status + log("db1", (1, START)), "--format", "json")["quotes"]] == quoted


def test_the_lines_of_every_start_are_counted_and_not_quoted(diagnose):
    report = diagnose(log("db1", (1, "systemd[1]: Started Corosync Cluster Engine."), (1, "[QB    ] server name: quorum"), (1, "[TOTEM ] Configuring link 1"),
                          (1, "[SERV  ] Service engine loaded: corosync profile loading service [4]")))
    assert "cannot explain" not in report and "recognized 4 of 4 lines" in report and "Routine lines, as of every start or stop: 4" in report


def test_a_quote_stays_text(program, tmp_path, diagnose):
    report = diagnose(log("db1", (1, CONTROLD + "notice: <script>\u202e\a")), "--report", "out")
    assert "\u202e" not in report and "\a" not in report and "&lt;script&gt;" in (tmp_path / "out/diagnosis.html").read_text()


def word(number):
    return "w" + "".join("ghijklmnop"[int(digit)] for digit in str(number))


def test_routine_lines_are_folded_and_push_no_rare_one_out(diagnose):
    routine = [(2 + 4 * i, f"{CONTROLD}notice: Transition {i} is {word(i % 100)}") for i in range(10_000)]
    lines = quotes(diagnose(log("db1", (1, CONTROLD + "notice: Something rare"), *routine)))
    assert lines[0].endswith("Something rare") and lines[1].endswith("(100 times)") and re.fullmatch(r"  \.\.\. and \d+ more.*", lines[-1])
    assert sum((len(line) - 1) // 80 + 1 for line in lines) < 24


def test_an_early_error_outlasts_any_number_of_different_notices(diagnose):
    notices = [(2, f"{CONTROLD}notice: {word(i)}") for i in range(6000)]
    assert quotes(diagnose(log("db1", (1, CONTROLD + "error: Something new"), *notices)))[0].endswith("error: Something new")


def test_routine_lines_follow_the_incidents(diagnose):
    report = diagnose(log("db1", (1, CONTROLD + "notice: Something new"), (2, PLANS.format(2))))
    assert report.index("Incident 1") < report.index("Something new")


@pytest.mark.parametrize("text, summary", [
    ((EXCERPTS / "stale-no-device.log").read_text(), "fencing was enabled, but no device could fence"),
    (log("db1", (1, NO_DEVICE), (30, STARTED)), "fencing was enabled, but no device could fence"),
    (log("db1", (1, NO_DEVICE), (30, STARTED), (60, NO_DEVICE)), "fencing is enabled, but no device can fence"),
    (log("db1", (1, NO_DEVICE), (4000, NO_DEVICE), (4030, STARTED), (4060, NO_DEVICE)), "fencing is enabled, but no device can fence"),
    (log("db1", (1, "pacemaker-schedulerd[90]: info: Resource web cannot run anywhere"), (30, STARTED)), "Pacemaker found no node"),
    (log("db1", (1, "pacemaker-schedulerd[90]: info: Resource ip cannot run anywhere"), (30, STARTED)), "Pacemaker finds no node"),
    (log("db1", (1, NEEDS_QUORUM), (200, QUORUM)), "had no quorum"),
], ids=["disabled", "started", "again", "again, later", "nowhere", "another resource", "quorum"])
def test_a_state_that_has_ended_is_in_the_past_tense(diagnose, text, summary):
    incident, = diagnose(text, "--format", "json")["incidents"]
    assert summary in incident["summary"] and incident["repair"] is None


def test_a_state_that_has_ended_comes_last(diagnose):
    report = diagnose(log("db1", (1, NO_DEVICE), (30, STARTED), (900, "pacemaker-schedulerd[90]: info: Resource ip cannot run anywhere")))
    assert report.index("finds no node") < report.index("fencing was enabled")


@pytest.mark.release("valgrind")
def test_the_work_grows_linearly_with_the_incidents(program, tmp_path):
    need("valgrind", "valgrind")
    counts = []
    for incidents in 1000, 4000:
        failures = [(10 * i, f"{CONTROLD}error: Result of start operation for r{i} on db1: error") for i in range(incidents)]
        (tmp_path / "a.log").write_text(log("db1", *failures))
        done = subprocess.run(["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null", program, "diagnose", "a.log"],
                              cwd=tmp_path, capture_output=True, text=True, check=True)
        assert f"of {incidents} incidents" in " ".join(done.stdout.split())
        counts.append(int(re.search(r"I +refs: +([\d,]+)", done.stderr)[1].replace(",", "")))
    assert counts[1] < 5 * counts[0]
