"""Whole machines: `freeze`, programs that start at boot, and the packages that a scenario requires."""

import json
import shutil

import pytest

from harness.support import missing, votesim

on_nodes = pytest.mark.needs("namespaces, Debian's shell and tools")
TICKER = 'programs:\n  ticker: {node: 3, run: "echo up; while sleep 1; do echo tick; done", boot: true}\n'


def run(program, tmp_path, text, *options, cluster="{nodes: 3}"):
    """Returns the process and the events of its trace."""
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {cluster}\n{text}")
    done = votesim(program, "run", "--programs", "--trace", "trace", "--trace-all", *options, "s.yaml", cwd=tmp_path, timeout=120)
    trace = tmp_path / "trace"
    return done, [json.loads(line) for line in trace.read_text().splitlines()] if trace.exists() else []


def steps_with(events, text):
    return [event["step"] for event in events if event.get("line") == text]


@pytest.fixture(params=[[], ["--real"]], ids=["simulated", "real"])
def corosync(request):
    if request.param and not shutil.which("corosync", path="/usr/sbin"):
        missing("corosync", "corosync")
    return request.param


def test_a_frozen_node_leaves_the_ring_and_returns(program, tmp_path):
    done, _ = run(program, tmp_path, """\
steps:
  - start: all
  - freeze: 3
    expect: {members: {1: [1, 2]}}
  - resume: 3
    expect: {members: {all: [1, 2, 3]}}
""", "--strict")
    assert done.returncode == 0, done.stdout + done.stderr


def test_shrink_writes_the_freeze_back(program, tmp_path):
    (tmp_path / "s.yaml").write_text("scenario: s\ncluster: {nodes: 3}\nsteps:\n  - start: all\n  - wait: 1s\n"
                                     "  - freeze: [2, 3]\n    expect: {quorate: {1: true}}\n")
    assert "freeze: " in votesim(program, "shrink", "s.yaml", cwd=tmp_path).stdout


def test_missing_packages_are_named_before_anything_runs(program, tmp_path):
    done, _ = run(program, tmp_path, "requires: {dash: sh, one: no-such-command, base: /bi*/sh, two: /no/such/*/file}\n" + TICKER + "steps: [start: all]")
    assert (done.returncode, done.stdout) == (2, "")
    assert done.stderr == "s.yaml:3:22: requires: this host has no 'no-such-command': install the missing packages: apt-get install one two\n"


def test_ready_after_needs_boot(program, tmp_path):
    done, _ = run(program, tmp_path, "programs: {a: {node: 1, run: x, ready_after: 1s}}\nsteps: [start: all]")
    assert done.returncode == 2 and "add 'boot: true'" in done.stderr


@on_nodes
def test_programs_run_during_a_pause_but_not_during_a_freeze(program, tmp_path, corosync):
    done, events = run(program, tmp_path, TICKER + """\
steps:
  - start: all
  - pause: 3
  - freeze: 3
  - wait: 5s
  - resume: 3
    expect: {members: {all: [1, 2, 3]}}
  - stop: 3
  - name: without corosync
    freeze: 3
  - signal: {ticker: TERM}
  - wait: 5s
    expect: {exit: {ticker: running}}
  - resume: 3
    expect: {exit: {ticker: 143}}
""", "--strict", *corosync)
    assert done.returncode == 0, done.stdout + done.stderr
    ticks = set(steps_with(events, "tick"))
    assert ticks >= {1, 4} and not ticks & {2, 3, 6, 7, 8}


@on_nodes
def test_a_boot_program_starts_once_at_each_boot(program, tmp_path, corosync):
    done, events = run(program, tmp_path, TICKER + """\
  setup: {node: 3, run: "sleep 2; echo >> /var/lib/boots; sync; exit $(wc -l < /var/lib/boots)", boot: true, ready_after: 1m}
steps:
  - start: all
    expect: {exit: {setup: 1, ticker: running}}
  - restart: 3
    expect: {exit: {setup: 2}}
  - freeze: 3
  - crash: 3
    expect: {exit: {ticker: 137}}
  - start: 3
    expect: {exit: {setup: 3, ticker: running}, output: {ticker: [up, tick]}}
  - name: the run may end with a frozen node
    freeze: 3
""", "--strict", *corosync)
    assert done.returncode == 0, done.stdout + done.stderr
    assert steps_with(events, "up") == [0, 4]


@on_nodes
def test_the_kernel_of_a_frozen_node_answers_nothing(program, tmp_path):
    connect = "run: {node: 1, command: \"timeout 3 bash -c ': < /dev/tcp/10.0.0.3/9'\"}\n    expect:"
    done, _ = run(program, tmp_path, f"""{TICKER}
steps:
  - start: all
  - pause: 3
  - {connect} {{output: [Connection refused], exit: 1}}
  - freeze: 3
  - {connect} {{exit: 124}}
  - resume: 3
  - {connect} {{output: [Connection refused], exit: 1}}
""")
    assert done.returncode == 0, done.stdout + done.stderr


@on_nodes
def test_the_watchdog_of_a_frozen_node_fires_after_the_resume(program, tmp_path):
    done, events = run(program, tmp_path, """\
programs:
  feeder: {node: 3, run: "exec 3> /dev/watchdog; sleep 1000"}
steps:
  - start: all
  - run: feeder
  - freeze: 3
  - wait: 5m
  - resume: 3
    expect: {exit: {feeder: 137}, fenced: [3]}
""")
    assert done.returncode == 0, done.stdout + done.stderr
    assert [event["step"] for event in events if "fenced" in event] == [4]


@on_nodes
def test_the_quorum_server_boots_and_freezes(program, tmp_path):
    done, events = run(program, tmp_path, TICKER.replace("node: 3", "node: qnetd") + """\
steps:
  - start: all
  - freeze: qnetd
  - wait: 5s
  - resume: qnetd
  - wait: 2s
    expect: {output: {ticker: [tick]}}
  - crash: qnetd
  - start: qnetd
""", cluster="{nodes: 2, quorum: {device: {model: net, net: {algorithm: ffsplit}}}, qnetd: true}")
    assert done.returncode == 0, done.stdout + done.stderr
    assert steps_with(events, "up") == [0, 6] and not {1, 2} & set(steps_with(events, "tick"))


@on_nodes
@pytest.mark.parametrize("options, status, message", [([], 1, "node 3 is frozen"), (["--time", "running"], 2, "use --time still")])
def test_what_cannot_be_done_with_a_frozen_node_is_reported(program, tmp_path, options, status, message):
    done, _ = run(program, tmp_path, "steps:\n  - start: all\n  - freeze: 3\n  - run: {node: 3, command: 'true'}\n", *options)
    assert done.returncode == status and message in done.stdout + done.stderr, done.stdout + done.stderr
