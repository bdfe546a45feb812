"""Scenarios with a quorum server: the watcher clients that are added to them, and runs with the real programs if these are installed."""

import os
import signal
import subprocess
import sys

import pytest

from harness.conform import real_time as conform, expanded, watchers
from harness.conform.live import device_steps, devices, late, player, processes
from harness.support import ROOT, in_real_time
from harness.tests.real.test_conform import as_played, read_one
from harness.tests.real.test_killed import GONE_TIMEOUT_S, MARK, gone, marked

WHY_NOT = processes.why_unavailable() or devices.why_unavailable()
LIVE = in_real_time(WHY_NOT)
QUORATE = 2
BEGIN_TIMEOUT_S = 20.0
SERVED = "cluster: {nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1}}}\n"
HALVES = "scenario: halves\n" + SERVED + "steps: [{start: all}, {partition: [[1], [2]]}]\n"


def watcher_steps_after(run, number):
    """The indices of the watchers' getinfo steps between the scenario's step of this number and its next one."""
    own = [index for index, step in enumerate(run["steps"]) if step.get("client") != watchers.WATCH]
    return range(own[number] + 1, [*own, len(run["steps"])][number + 1])


def test_watchers_see_what_each_step_expects(program, tmp_path):
    """They ask at the moments when the library's expectations are checked, also for steps that end at a given time."""
    seen = 0
    for run in expanded.read(program, ["scenarios/qdevice"]):
        if "qnetd" not in run["cluster"]:
            assert watchers.add_watchers(run) is run
            continue
        with_watchers = watchers.add_watchers(run)
        path = tmp_path / "watched.yaml"
        path.write_text(expanded.scenario(with_watchers), encoding="utf-8")
        replies = [line for line in expanded.trace(program, str(path)) if line.get("reply") == "getinfo" and line["client"] == watchers.WATCH]
        for number, step in enumerate(run["steps"]):
            expected = {int(node): quorate for node, quorate in step.get("expect", {}).get("quorate", {}).items()}
            reported = {line["node"]: bool(line["flags"] & QUORATE) for line in replies if line["step"] in watcher_steps_after(with_watchers, number)}
            assert {node: reported.get(node) for node in expected} == expected, f"{expanded.title(run)}, step {number}"
            seen += len(expected)
    assert seen > 50


@pytest.mark.parametrize("fault, differs", [("kill: 1", True), ("partition: [[1], [2]]", True), ("crash: 1", False), ("partition: [[1], [2, qnetd]]", False)])
def test_a_timeout_may_be_detected_later(program, tmp_path, fault, differs):
    """By one heartbeat (8 s), and only after a fault that has to be detected by a timeout."""
    text = f"scenario: late\n{SERVED}steps:\n  - start: all\n  - trackstart: {{node: 2, client: a}}\n  - {fault}\n"
    run = read_one(program, tmp_path / "late.yaml", text)
    recording = as_played(expanded.trace(program, run["path"]))
    for line in recording["lines"]:
        line["t"] += 5e9 * (line["step"] == 2)
    verdict, why, *_ = conform.judge(program, run, recording, tmp_path, 5)
    assert verdict == ("different" if differs else "same"), why


@pytest.mark.parametrize("steps, in_halves", [
    ("{link: {from: 1, to: qnetd, up: false}}, {link: {from: qnetd, to: 1, up: false}, settle: false}", False),
    ("{link: {from: 1, to: qnetd, up: false}}, {link: {from: qnetd, to: 1, up: false}}", True),
    ("{link: {from: 1, to: qnetd, up: false}}", True),
    ("{link: {from: 1, to: qnetd, up: false}}, {link: {from: qnetd, to: 2, up: false}, settle: false}", True),
    ("{link: {from: 1, to: qnetd, latency: 5ms}}, {link: {from: qnetd, to: 1, latency: 5ms}, settle: false}", True),
])
def test_links_to_the_server_that_a_bridge_cannot_make_have_a_wire(program, tmp_path, monkeypatch, steps, in_halves):
    run = read_one(program, tmp_path / "links.yaml", f"scenario: links\n{SERVED}steps: [{{start: all}}, {steps}]\n")
    assert device_steps.needs_wire(run["steps"]) == in_halves
    monkeypatch.setattr(devices, "why_unavailable", lambda: None)
    assert player.why_not(run) is None
    monkeypatch.setattr(devices, "why_unavailable", lambda: "no such programs")
    assert player.why_not(run) == "no such programs"


@LIVE
def test_real_devices_vote_like_simulated_ones(program, tmp_path):
    """Their votes also differ from those of a cluster with another tie breaker."""
    run = watchers.add_watchers(read_one(program, tmp_path / "halves.yaml", HALVES))
    other = {**run, "cluster": {**run["cluster"], "qnetd": {"net.tie_breaker": "highest"}}}

    def attempt():
        recording = player.play(run, speed=conform.speed_of(run, 5 if os.path.exists(player.FAKETIME) else 1))
        verdicts = [conform.judge(program, asked, recording, tmp_path, 1) for asked in (run, other)]
        good = [verdict for verdict, *_ in verdicts] == ["same", "different"] and not recording["complaints"]
        return recording["late_ms"] / 1000, "" if good else f"{verdicts} {recording['complaints']}"
    late.judged(attempt)


@LIVE
def test_devices_and_their_server_die_with_a_killed_run(program, tmp_path):
    (tmp_path / "halves.yaml").write_text(HALVES, encoding="utf-8")
    mark = f"served-{os.getpid()}"
    environment = {**os.environ, MARK: mark, "TMPDIR": str(tmp_path), "VOTESIM": program}
    run = subprocess.Popen([sys.executable, "-m", "harness.conform.real_time", str(tmp_path / "halves.yaml")], cwd=ROOT, env=environment,
                           stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)
    wanted = {name[:15] for name in (devices.DEVICE, devices.SERVER)}  # as the kernel cuts names
    assert gone(lambda: wanted - set(marked(mark).values()), BEGIN_TIMEOUT_S) == set(), "they never ran"
    run.send_signal(signal.SIGKILL)
    run.wait()
    assert gone(lambda: marked(mark), GONE_TIMEOUT_S) == {}
