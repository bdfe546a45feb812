"""`unsynced`, `disk` and `clock` in the language and in the simulated cluster, and the same on real daemons."""

import json
import shutil

import pytest

from harness.support import missing, votesim


def scenario(tmp_path, steps, cluster="{nodes: 3}"):
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {cluster}\ntotem: {{token: 3s}}\nsteps:\n  - start: all\n" +
                                     "".join(f"  - {step}\n" for step in steps))


@pytest.fixture(params=[[], pytest.param(["--real"], marks=pytest.mark.needs("corosync"))], ids=["simulated", "real"])
def run(request, program, tmp_path):
    if request.param and not shutil.which("corosync", path="/usr/sbin"):
        missing("corosync", "corosync")

    def run(steps, cluster="{nodes: 3}"):
        scenario(tmp_path, steps, cluster)
        done = votesim(program, "run", "--strict", "--trace", "trace", *request.param, "s.yaml", cwd=tmp_path)
        assert done.returncode == 0, done.stdout + done.stderr
    return run


@pytest.mark.parametrize("fault, earliest_ms, latest_ms", [
    ("{nodes: all, drift: 0%}", 7000, 8500), ("{nodes: all, jump: -1h}", 7000, 8500), ("{node: 1, jump: 1h}", 7000, 8500),
    ("{nodes: all, drift: 100%}", 3500, 4300), ("{nodes: all, drift: -50%}", 14000, 17000), ("{node: 2, drift: 100%}", 3500, 5000)])
def test_drift_scales_the_failover_time_and_a_jump_does_not(run, fault, earliest_ms, latest_ms):
    run([f"clock: {fault}", "wait: 20s", "{crash: 3, expect: {members: {1: [1, 2, 3]}}}",
         f"{{after: {earliest_ms}ms, expect: {{members: {{1: [1, 2]}}}}}}", f"{{after: {latest_ms - earliest_ms}ms, expect: {{quorate: {{1: true}}}}}}"])


def test_drift_scales_a_running_timer_of_votequorum(run):
    run(["stop: 4", "clock: {nodes: all, drift: -50%}", "{wait: 15s, expect: {info: {1: {node_expected_votes: 4}}}}",
         "{wait: 6s, expect: {info: {1: {node_expected_votes: 3}}}}"], "{nodes: 4, quorum: {last_man_standing: 1}}")


@pytest.mark.parametrize("unsynced, sequence", [("lost", 5), ("kept", 18)])
def test_corosync_does_not_flush_its_ring_id(run, unsynced, sequence):
    run(["stop: 2", f"crash: {{node: 1, unsynced: {unsynced}}}", "start: 1",
         f"{{trackstart: {{node: 1, client: app, flags: CURRENT}}, expect: {{callbacks: {{app: [nodelist: {{ring: [1, {sequence}]}}, quorum]}}}}}}"],
        "{nodes: 2}")


@pytest.mark.parametrize("wait, sequence", [("1s", 5), ("31s", 18)])
def test_with_writeback_an_old_ring_id_survives(run, wait, sequence):
    run(["stop: 2", f"wait: {wait}", "crash: {node: 1, unsynced: lost}", "start: 1",
         f"{{trackstart: {{node: 1, client: app, flags: CURRENT}}, expect: {{callbacks: {{app: [nodelist: {{ring: [1, {sequence}]}}, quorum]}}}}}}"],
        "{nodes: 2, writeback: 30s}")


@pytest.mark.parametrize("keys, crash, warns", [("writeback: 30s", "3", True), ("writeback: 30s, unsynced: kept", "3", True), ("writeback: never", "3", False),
                                                ("writeback: 30s, unsynced: some", "3", False), ("writeback: 30s", "{node: 3, unsynced: lost}", False)])
def test_writeback_without_unsynced_is_a_warning(program, tmp_path, keys, crash, warns):
    scenario(tmp_path, [f"{{crash: {crash}, expect: {{quorate: {{1: true}}}}}}"], f"{{nodes: 3, {keys}}}")
    done = votesim(program, "run", "--strict", "s.yaml", cwd=tmp_path)
    assert done.returncode == warns and ("writeback has no effect" in done.stderr) == warns, done.stderr


@pytest.mark.parametrize("writeback, memory, numbers", [("90s", "512M", (90 * 10**9, 512 << 20)), ("never", "2G", (0, 2 << 30))])
def test_writeback_and_memory_are_dumped_and_written(program, tmp_path, writeback, memory, numbers):
    scenario(tmp_path, ["{crash: 3, expect: {quorate: {1: false}}}"], f"{{nodes: 3, writeback: {writeback}, memory: {memory}}}")
    dump = json.loads(votesim(program, "check", "--json", "s.yaml", cwd=tmp_path).stdout)
    small = votesim(program, "shrink", "s.yaml", cwd=tmp_path).stdout
    assert (dump["writeback_ns"], dump["memory_bytes"]) == numbers and f"writeback: {writeback}" in small and f"memory: {memory}" in small


@pytest.mark.parametrize("key, error", [
    ("writeback: 30", "needs a unit"), ("writeback: 0s", "would lose nothing"), ("writeback: true", "such as 30s, or never"), ("writeback: [1s]", "or never"),
    *((f"memory: {size}", "a whole number of M or G, from 16M to 1024G")
      for size in ("512", "15M", "1025G", "1.5G", "512MB", "-1G", "M", "[]", "9" * 30 + "G"))])
def test_bad_machines_are_refused(program, tmp_path, key, error):
    scenario(tmp_path, [], f"{{nodes: 3, {key}}}")
    done = votesim(program, "check", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and error in done.stderr, done.stderr


def test_the_simulated_corosync_admits_that_it_has_no_disk(program, tmp_path):
    scenario(tmp_path, ["disk: {node: 1, full: true}", "{heal: all, expect: {quorate: true}}"])
    done = votesim(program, "run", "s.yaml", cwd=tmp_path)
    assert "does not notice a slow, full or failing disk" in " ".join((done.stdout + done.stderr).split())
    assert "heal" not in votesim(program, "lint", "s.yaml", cwd=tmp_path).stdout


def test_check_shows_the_faults(program, tmp_path):
    scenario(tmp_path, ["clock: {node: 2, jump: -30s, drift: -0.5%}", "disk: {nodes: [1, 2], slow: 5s, full: true, error: EIO}",
                        "crash: {node: 2, unsynced: some}"], "{nodes: 3, unsynced: lost}")
    dump = json.loads(votesim(program, "check", "--json", "s.yaml", cwd=tmp_path).stdout)
    _, clock, disk, crash = dump["steps"]
    assert (clock["jump_back_ns"], clock["rate_ppm"], disk["slow_ns"], disk["full"], disk["error"]) == (30 * 10**9, 995000, 5 * 10**9, True, "EIO")
    assert (dump["unsynced"], crash["unsynced"]) == ("lost", "some")


def test_shrink_keeps_the_drift_that_a_failure_needs(program, tmp_path):
    scenario(tmp_path, ["clock: {node: 1, jump: -30s}", "disk: {node: 1, slow: 1s}", "clock: {nodes: all, drift: -87.5%}",
                        "{crash: 3, expect: {within: 30s, members: {1: [1, 2]}}}"])
    small = votesim(program, "shrink", "s.yaml", cwd=tmp_path).stdout
    assert "drift: -87.5%" in small and "jump" not in small and "disk" not in small


@pytest.mark.parametrize("step, error", [
    ("clock: 2", "clock: expected a mapping of a node and a fault"), ("clock: {node: 2}", "needs 'jump' or 'drift'"),
    ("clock: {node: 2, jump: 30}", "needs a unit"), ("clock: {node: 2, jump: 0s}", "0 changes nothing"), ("clock: {node: 2, jump: --1s}", "jump:"),
    ("clock: {node: 2, drift: 1}", "a percentage from -90% to 100%"), ("clock: {node: 2, drift: -100%}", "a percentage from -90% to 100%"),
    ("disk: {node: 2}", "needs 'slow', 'full' or 'error'"), ("disk: {node: 2, error: EPIPE}", "EIO, EROFS or none"),
    ("crash: {node: 2, unsynced: all}", "lost, some or kept")])
def test_bad_faults_are_refused(program, tmp_path, step, error):
    scenario(tmp_path, [step])
    done = votesim(program, "check", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and error in done.stderr, done.stderr
