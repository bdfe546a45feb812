"""swarm gives a program with `client_rules` the operators' events, and blames it for nothing else than its own defects."""

import json
import shlex

import pytest

from harness.mutation.operator_events import build
from harness.support import votesim

from .client_programs import build_client
from .machine_runs import compile_c

pytestmark = pytest.mark.needs("namespaces", "a compiler, and corosync's client libraries")

ROLE = {"program": "app", "from": "serving", "until": "suspended", "within": "5s", "resumes": True}
ADMINISTRATIVE = {"reload", "setexpected", "cancel-wait-for-all"}
OF_OPERATORS = ADMINISTRATIVE | {"corosync-restart", "signal", "library-error"}

# It feeds a watchdog of five seconds.
FEEDER = """
#include <fcntl.h>
#include <linux/watchdog.h>
#include <sys/ioctl.h>
#include <unistd.h>

int main(void)
{
    int fd = open("/dev/watchdog", O_WRONLY);

    ioctl(fd, WDIOC_SETTIMEOUT, &(int){5});
    while (write(fd, ".", 1) == 1)
        sleep(1);
    return 1;
}
"""


@pytest.fixture(scope="module")
def client(tmp_path_factory):
    path = tmp_path_factory.mktemp("operated")
    return str(path / build_client(path, "operated"))


def write(directory, command, app=(), **keys):
    app = {"node": 1, "boot": True, "run": command, "client_rules": "10s", **dict(app)}
    scenario = {"scenario": "s", "cluster": {"nodes": 3}, "programs": {"app": {key: value for key, value in app.items() if value}},
                "steps": [{"start": "all"}, {"wait": "15s"}], **keys}
    (directory / "s.yaml").write_text(json.dumps(scenario))


def search(program, directory, *options):
    done = votesim(program, "swarm", "--programs", "--format=json", *options, "s.yaml", cwd=directory, timeout=600)
    report = json.loads(done.stdout)
    assert done.returncode == bool(report["findings"]) and "baseline_failure" not in report, done.stderr
    return report


def tried(report):
    return {fault["kind"] for fault in report["faults"] if fault["runs"]}


@pytest.mark.parametrize("habit, kind, words", [
    ("knows-three", "reload", "SIGABRT in on_quorum()"),
    ("divides", "setexpected", "SIGABRT in on_expected()"),
    ("has-four-slots", "corosync-restart", "SIGABRT in connect_to_corosync()"),
    ("needs-space", "library-error", "returned CS_ERR_NO_SPACE"),
    ("reloads-offline", "signal", "SIGABRT in reload()"),
    ("reload-stops-tracking", "signal", "votequorum_trackstop() has ended"),
])
def test_a_defect_is_found_and_its_file_passes_after_a_fix(program, client, tmp_path, habit, kind, words):
    write(tmp_path, [client, habit])
    finding = next(each for each in search(program, tmp_path, "--runs=24")["findings"] if kind in each["features"])
    assert words in f"{finding['title']} {finding['came']}" and "\n" not in finding["title"]
    assert finding["steps"] <= 12
    assert finding["title"] in votesim(program, *shlex.split(finding["command"])[1:], cwd=tmp_path).stdout
    (tmp_path / "found.yaml").write_text(finding["scenario"])
    assert votesim(program, "run", "-q", "--programs", "found.yaml", cwd=tmp_path).returncode == 1
    (tmp_path / "fixed").touch()
    fixed = votesim(program, "run", "-q", "--programs", "found.yaml", cwd=tmp_path)
    assert fixed.returncode == 0, finding["scenario"] + fixed.stderr


def test_crashes_in_two_functions_are_two_findings(program, client, tmp_path):
    write(tmp_path, [client, "knows-three", "divides"])
    titles = [finding["title"].rpartition(" in ")[2] for finding in search(program, tmp_path, "--runs=24")["findings"]]
    assert sorted(titles) == ["on_expected()", "on_quorum()"]


@pytest.mark.parametrize("habit, boots", [("sound", True), ("exits", True), ("exits", False), ("resigns", True)])
def test_a_sound_client_passes(program, client, tmp_path, habit, boots):
    steps = [{"start": "all"}, *[{"run": "app"}] * (not boots), {"wait": "15s"}]
    write(tmp_path, [client, habit], {"boot": boots, "check_exits": False}, needs_quorum=ROLE, steps=steps)
    report = search(program, tmp_path, "--runs=20")
    assert report["findings"] == [] and tried(report) >= OF_OPERATORS - {"cancel-wait-for-all"}


@pytest.mark.parametrize("habit, ids", [("caches-at-connections", set()), ("leaks-at-connections", {"leak"})])
def test_a_cache_is_no_leak(program, tmp_path, habit, ids):
    write(tmp_path, [build(tmp_path, "steward"), habit])
    report = search(program, tmp_path, "--runs=12")
    assert {finding["id"] for finding in report["findings"]} == ids
    assert any(line.startswith("not counted: leak") for line in report["warnings"]) == (not ids)


def test_a_signal_that_is_not_caught_is_not_sent(program, tmp_path):
    write(tmp_path, [build_client(tmp_path, "threads")])
    assert "no client catches" in next(fault["not_tried"] for fault in search(program, tmp_path, "--runs=4")["faults"] if fault["kind"] == "signal")


def test_no_administrator_is_a_search_of_its_own(program, client, tmp_path):
    write(tmp_path, [client, "has-four-slots", "divides"])
    report = search(program, tmp_path, "--runs=16", "--no-administrator")
    assert not tried(report) & ADMINISTRATIVE and all("--no-administrator" in finding["command"] for finding in report["findings"])
    assert [finding["title"].rpartition(" in ")[2] for finding in report["findings"]] == ["connect_to_corosync()"]
    votesim(program, "swarm", "--programs", "--runs=1", "--no-administrator", "--findings=stored", "s.yaml", cwd=tmp_path)
    assert "a different search" in votesim(program, "swarm", "--programs", "--load=stored", "s.yaml", cwd=tmp_path).stderr


def test_a_scenario_without_client_rules_gets_none_of_these_events(program, client, tmp_path):
    write(tmp_path, [client, "knows-three", "divides", "reloads-offline"], {"client_rules": None})
    report = search(program, tmp_path, "--runs=16")
    assert report["findings"] == [] and not {fault["kind"] for fault in report["faults"]} & OF_OPERATORS


def test_a_run_of_version_1_is_checked_as_it_was(program, client, tmp_path):
    write(tmp_path, [client, "exits"])
    assert search(program, tmp_path, "--run=2")["findings"] == []
    assert [finding["title"][:23] for finding in search(program, tmp_path, "--run=2v1")["findings"]] == ["app exits with status 1"]


def test_a_violation_by_corosync_is_only_counted(program, client, tmp_path):
    write(tmp_path, [client], cluster={"nodes": 4, "quorum": {"last_man_standing": 1, "auto_tie_breaker": 1}})
    report = search(program, tmp_path, "--runs=24")
    assert report["findings"] == [] and any(line.startswith("not counted: ") for line in report["warnings"])


def test_a_campaign_draws_the_events_too(program, client, tmp_path):
    write(tmp_path, [client, "divides"])
    done = votesim(program, "campaign", "--programs", "--runs=24", "s.yaml", cwd=tmp_path, timeout=600)
    assert done.returncode == 1 and "in on_expected()" in done.stdout, done.stdout + done.stderr


def test_the_details_of_a_finding_follow_its_title(program, tmp_path):
    write(tmp_path, "corosync-quorumtool -m >/dev/null; kill -SEGV $$")
    done = votesim(program, "swarm", "--programs", "--run=2", "s.yaml", cwd=tmp_path)
    assert "killed by SIGSEGV\n   after " in done.stdout and "\\x0a" not in done.stdout


def test_a_restart_waits_for_a_node_that_its_watchdog_has_reset(program, tmp_path):
    """The program does not start at boot, so the last step fails unless swarm has started it again."""
    compile_c(tmp_path, "feeder", FEEDER)
    steps = [{"start": "all"}, {"run": "app"}, {"wait": "60s"}, {"wait": "1s", "expect": {"exit": {"app": "running"}}}]
    write(tmp_path, "./feeder", {"boot": False, "client_rules": None}, steps=steps)
    report = search(program, tmp_path, "--run=7")
    assert "program-kill" in tried(report) and report["findings"] == []
