"""The defects of expected_votes_tracking: its value is never stored (H10), and a daemon can hang at its exit (tracking-exit-hang)."""

import json
import subprocess

import pytest

from harness.support import need, votesim
from harness.tests.real.test_live_defects import HIGHER_DESCRIPTOR
from harness.tests.real.test_real import COROSYNC, wrapped_build

pytestmark = pytest.mark.needs("corosync")

SPINS_AT_EXIT = """#include <unistd.h>
int knet_handle_free(void *handle)
{
    for (;;)
        getppid();
}
"""
SCENARIO = """scenario: s
cluster: {nodes: 2, quorum: {%s}}
totem: {transport: knet, token: 1s}
steps:
  - start: {nodes: all, together: true}
  - %s
  - stop: 1
  - start: 1
    expect: {members: {2: [1, 2]}}
"""
RACE = """scenario: downscale stop
cluster: {nodes: 2, quorum: {allow_downscale: 1}}
totem: {transport: knet}
preempt: true
steps:
  - start: {nodes: all, together: true}
  - stop: 1
  - stop: 2
"""
SHRUNK = """scenario: shrunk
cluster: {nodes: 4, quorum: {expected_votes_tracking: 1}}
steps:
  - start: {nodes: all, together: true}
  - stop: 4
  - reload: {nodes: [1, 2, 3], quorum: {expected_votes_tracking: 1}}
    expect: {info: {1: {node_expected_votes: 4, quorum: 3}}}
  - restart: [1, 2, 3]
    expect: {info: {1: {node_expected_votes: 3, quorum: 2}}}
"""


@pytest.fixture
def run(program, tmp_path):
    """Returns the exit status with the defect accepted, and the violated rules. `shim` is preloaded into the daemons."""
    need(COROSYNC or "corosync", "corosync")

    def run_once(text, *options, shim=None):
        build = COROSYNC
        if shim:
            subprocess.run(["gcc", "-shared", "-fPIC", "-o", "shim.so", "-xc", "-"], input=shim, text=True, cwd=tmp_path, check=True)
            build = wrapped_build(tmp_path, COROSYNC, f"export LD_PRELOAD={tmp_path}/shim.so")
        (tmp_path / "s.yaml").write_text(text)
        done = votesim(program, "run", f"--real={build}", "--programs", "--known", "tracking-exit-hang", "--json", "out.json", *options, "s.yaml",
                       cwd=tmp_path, timeout=600)
        runs = json.loads((tmp_path / "out.json").read_text())["runs"]
        return done.returncode, {verdict["rule"] for run in runs for verdict in run["verdicts"] if verdict.get("rule")}
    return run_once


def test_restarts_forget_the_tracked_votes(run):
    assert run(SHRUNK) == (0, set())


@pytest.mark.parametrize("option, step, rules", [
    ("allow_downscale: 1", "wait: 10s", {"no-spin", "leave-at-once"}),
    pytest.param("expected_votes_tracking: 1", "run: {node: 2, command: 'true'}", {"no-spin"}, marks=pytest.mark.full("time")),
])
def test_the_hang_has_its_id(run, option, step, rules):
    assert run(SCENARIO % (option, step), shim=HIGHER_DESCRIPTOR) == (0, rules)


@pytest.mark.full("time")
def test_a_hang_without_tracking_is_no_known_defect(run):
    assert run(SCENARIO % ("", "wait: 1s"), shim=SPINS_AT_EXIT) == (1, {"no-spin"})


@pytest.mark.full("time")
def test_preemption_finds_the_race_in_an_unmodified_daemon(run):
    assert run(RACE, "--seeds", "1..40") == (0, {"no-spin"})
