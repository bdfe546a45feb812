"""Nodes that change their partition, or that a reload removes. The outcomes were seen on real daemons."""

import json
import re

import pytest

from harness.conform import callbacks, driver
from harness.support import votesim

TRANSPORTS = "udpu", "knet"


def run(program, directory, transport, steps, *options, nodes=3, head=""):
    (directory / "s.yaml").write_text(f"scenario: s\n{head}cluster: {{nodes: {nodes}}}\ntotem: {{transport: {transport}, token: 1s}}\nsteps:\n" +
                                      "".join(f"  - {step}\n" for step in ["start: all", *steps]))
    return votesim(program, "run", *options, "s.yaml", cwd=directory)


@pytest.mark.parametrize("transport", TRANSPORTS)
@pytest.mark.parametrize("between, status", [([], 1), (["heal: all"], 0)], ids=["moved", "healed"])
def test_a_node_that_moves_may_lose_quorum(program, tmp_path, transport, between, status):
    done = run(program, tmp_path, transport, ["isolate: 3", *between, "wait: 15s", "{isolate: 1, expect: {always: {quorate: {2: true}}}}"], "--strict")
    assert (done.returncode, "[undecided]" in done.stderr) == (status, bool(status)), done.stderr


def test_a_majority_that_moves_together_keeps_quorum(program, tmp_path):
    done = run(program, tmp_path, "udpu", ["isolate: 5", "{isolate: 1, expect: {always: {quorate: {2: true}}}}"], "--strict", nodes=5)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("transport", TRANSPORTS)
def test_both_sides_may_form_their_own_rings_first(program, tmp_path, transport):
    def rings(first):
        return json.dumps([{"nodelist": {"members": first}}, "quorum", {"nodelist": {"members": [1, 2, 4]}}, "quorum"])

    steps = ["isolate: 4", "trackstart: {node: 1, client: a}", "trackstart: {node: 4, client: b}", "wait: 15s",
             f"{{isolate: 3, expect: {{callbacks: {{a: {rings([1, 2])}, b: {rings([4])}}}}}}}"]
    choices = re.search(r"choices: .*\n", run(program, tmp_path, transport, steps, nodes=4).stderr)[0]
    assert run(program, tmp_path, transport, steps, nodes=4, head=choices + "tags: [undecided]\n").returncode == 0


@pytest.mark.parametrize("transport", TRANSPORTS)
def test_a_ring_across_an_unnoticed_cut_is_undecided(program, tmp_path, transport):
    steps = ["link: {between: [2, 5], up: false}", "{wait: 15s, expect: {info: {1: {total_votes: 5}}}}"]
    assert run(program, tmp_path, transport, steps, "--strict", nodes=5).returncode == 0
    done = run(program, tmp_path, transport, [*steps, "{isolate: 3, expect: {info: {1: {total_votes: 3}}}}"], "--strict", nodes=5)
    assert done.returncode == 1 and "tangled-cut" in done.stderr, done.stderr


@pytest.mark.parametrize("options", [[], pytest.param(["--real"], marks=pytest.mark.needs("corosync"))], ids=["simulated", "real"])
def test_with_knet_removed_nodes_keep_their_links(program, tmp_path, options):
    steps = ["{reload: {nodes: [1, 2]}, expect: {members: {1: [1, 2], 3: [3, 4]}, quorate: {1: true, 3: false}}}",
             "{reload: {nodes: 4}, expect: {members: [1, 2, 3, 4]}}"]
    done = run(program, tmp_path, "knet", steps, *options, nodes=4)
    assert done.returncode == 0, done.stderr


def test_with_udpu_a_failure_names_the_removal(program, tmp_path):
    done = run(program, tmp_path, "udpu", ["{reload: {nodes: [1, 2]}, expect: {quorate: {3: false}}}"])
    assert done.returncode == 1 and "a reload has removed node 3" in done.stderr, done.stderr


@pytest.mark.parametrize("transport, members, status", [("udpu", [1, 2], 1), ("knet", [1, 2, 3], 0)])
def test_a_node_that_was_removed_in_another_partition_is_listed_again(program, tmp_path, transport, members, status):
    steps = ["isolate: 3", "reload: {nodes: [1, 2]}", "heal: all", f"{{reload: {{nodes: 3}}, expect: {{members: {{1: {members}}}}}}}"]
    done = run(program, tmp_path, transport, steps, "--strict")
    assert (done.returncode, "relisted-node" in done.stderr) == (status, bool(status)), done.stderr


@pytest.mark.parametrize("votes, expected, status", [
    (2, "callbacks: {a: [nodelist, expected_votes, quorum]}", 1),
    (2, "callbacks_include: {a: [nodelist, quorum]}", 0),
    (3, "callbacks: {a: [nodelist, quorum]}", 0),
])
def test_callbacks_race_when_a_node_joins_with_other_expected_votes(program, tmp_path, votes, expected, status):
    steps = ["stop: 3", f"setexpected: {{node: 1, votes: {votes}}}", "trackstart: {node: 1, client: a}", f"{{start: 3, expect: {{{expected}}}}}"]
    done = run(program, tmp_path, "udpu", steps, "--strict")
    assert (done.returncode, "In another outcome this fails" in done.stderr) == (status, bool(status)), done.stderr


@pytest.mark.needs("corosync")
def test_the_comparison_of_callbacks_notices_a_difference(program, tmp_path):
    simulated = [program, "run"]
    without_quorum = ["sh", "-c", 'for path; do :; done; sed -i "s/quorate: true/quorate: false/" "$path"; exec "$@"', "-", *simulated]
    results = [callbacks.check(46, driver.Context(simulated, real, tmp_path)) for real in ([*simulated, "--real"], without_quorum)]
    assert [driver.verdict(callbacks.limits([result]))[0] for result in results] == [0, 1]


@pytest.mark.needs("corosync")
def test_only_a_race_that_real_daemons_show_excuses_missing_callbacks(program, tmp_path):
    simulated = [program, "run"]
    usual_order = ["sh", "-c", 'shift 3; exec "$0" run -q "$@"', program]  # without the seed
    statuses = []
    for name, real in (("real", [*simulated, "--real"]), ("usual", usual_order)):
        result = callbacks.check(144, driver.Context(simulated, real, tmp_path / name))
        assert "race" in result.unanswered and not result.failures
        statuses.append(driver.verdict(callbacks.limits([result]))[0])
    assert statuses == [0, 1]
