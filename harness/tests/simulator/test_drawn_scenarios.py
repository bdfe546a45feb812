"""The scenarios that `real_time.py --count` draws: they are repeatable, varied and sensible, and real daemons can run them."""

import hashlib
import json
import os

from harness.conform import real_time
from harness.conform.generator import client_calls, link_faults
from harness.conform.live import player, processes
from harness.conform.qnetd import servers
from harness.support import BUILD, ROOT, in_real_time

DRAWN = [client_calls.draw_scenario(3, number) for number in range(300)]
STEPS = [next(iter(step.items())) for scenario in DRAWN for step in scenario["steps"]]


def test_histories_of_the_server_have_their_program():
    assert os.path.exists(os.path.join(ROOT, os.path.relpath(servers.TOOL, BUILD)) + ".c")


def test_the_same_numbers_draw_the_same_scenario():
    assert client_calls.draw_scenario(3, 2) == DRAWN[2]
    assert len({json.dumps(client_calls.draw_scenario(seed, 2)["steps"]) for seed in range(20)}) == 20


def test_the_seeds_of_the_link_profile_keep_their_scenarios():
    scenarios = json.dumps([link_faults.draw_scenario(seed) for seed in range(1, 501)])
    assert hashlib.sha256(scenarios.encode()).hexdigest()[:16] == "204160f516936dee"


def test_every_kind_of_step_and_of_cluster_is_drawn():
    assert {verb for verb, _ in STEPS} >= {
        "start", "stop", "crash", "partition", "heal", "pause", "wait", "reload", "cancel_wait_for_all", "trackstart", "getinfo", "setvotes",
        "setexpected", "finalize", "dispatch", "context_set", "context_get", "fd_get", "qdevice_register", "qdevice_poll", "qdevice_unregister",
        "qdevice_update", "qdevice_master_wins"}
    assert {key for scenario in DRAWN for key in scenario["cluster"]["quorum"]} >= {
        "expected_votes", "two_node", "wait_for_all", "auto_tie_breaker", "auto_tie_breaker_node", "last_man_standing",
        "last_man_standing_window", "allow_downscale", "expected_votes_tracking", "device"}
    assert {len(scenario["cluster"]["nodes"]) for scenario in DRAWN} >= set(range(1, 7))
    assert {value["flags"] for verb, value in STEPS if verb == "trackstart" and value["client"] != client_calls.TRACKER} >= set(range(8))


def test_each_running_node_has_a_tracker_and_no_other_node_is_called():
    for scenario in DRAWN:
        up, tracked = set(), set()
        for verb, value in (next(iter(step.items())) for step in scenario["steps"]):
            if verb == "start":
                assert not up & set(value["nodes"])
                up |= set(value["nodes"])
            elif verb in ("stop", "crash"):
                assert up == tracked >= set(value)
                up, tracked = up - set(value), tracked - set(value)
            elif isinstance(value, dict) and "client" in value:
                assert value["node"] in up
                tracked |= {value["node"]} if value["client"] == client_calls.TRACKER else set()
        assert up == tracked


def test_real_daemons_can_run_every_drawn_scenario(program, tmp_path):
    runs = real_time.expanded.read(program, real_time.write_drawn(3, 100, tmp_path))
    assert [player.why_not(run) for run in runs] == [None] * 100


@in_real_time(processes.why_unavailable())
def test_a_drawn_scenario_is_compared(program, tmp_path):
    """This one has a single node, so nothing is left to chance."""
    assert len(client_calls.draw_scenario(7, 0)["cluster"]["nodes"]) == 1
    assert real_time.main(["--seed=7", "--count=1", f"--votesim={program}", f"--json={tmp_path}/results"]) == 0
