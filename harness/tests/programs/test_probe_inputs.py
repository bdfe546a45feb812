"""What probe does with the scenario that the user gives it, and with an interrupt."""

import contextlib
import json
import os
import signal
import subprocess
import time
from pathlib import Path

import pytest

from harness.mutation import severity

from .test_probe import probe

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

ALONE = "./graded alone none 99"
SIDECAR = {"node": 1, "run": "sleep 999"}


@pytest.fixture
def with_scenario(program, tmp_path):
    severity.build(tmp_path)

    def run(keys, *options, command=ALONE.split()):
        (tmp_path / "s.yaml").write_text(json.dumps({"scenario": "s", "cluster": {"nodes": 3}, "steps": [{"start": "all"}]} | keys))
        return probe(program, tmp_path, command, "--only=leave-and-join", *options, "s.yaml")
    return run


@pytest.mark.parametrize("key, keys", [
    ("never", {"programs": {"x": SIDECAR}, "never": {"output": {"x": ["panic"]}}}),
    ("always", {"always": {"split_brain": False}}),
    ("sometimes", {"sometimes": {"quorate": True}}),
    ("expect", {"steps": [{"start": "all", "expect": {"quorate": True}}]}),
    ("findings", {"findings": ["I1"]}),
    ("client_rules", {"programs": {"x": SIDECAR | {"client_rules": True}}}),
    ("check_exits", {"programs": {"x": {"node": 1, "run": ALONE.split(), "check_exits": True}}}),
])
def test_a_claim_that_probe_does_not_check_fails_until_it_is_accepted(with_scenario, key, keys):
    done = with_scenario(keys)
    assert done.returncode == 1 and f"not checked: the scenario's '{key}'" in done.stdout, done.stdout + done.stderr
    accepted = with_scenario(keys, "--known=cannot-fail")
    assert accepted.returncode == 0 and "matched nothing" not in accepted.stdout, accepted.stdout + accepted.stderr


@pytest.mark.parametrize("keys", [{}, {"programs": {"x": {"node": 1, "run": ALONE.split(), "client_rules": True}}}])
def test_a_scenario_without_another_claim_passes(with_scenario, keys):
    done = with_scenario(keys)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize("inherits", [False, True])
def test_inherit_env_is_kept(with_scenario, monkeypatch, inherits):
    monkeypatch.setenv("TOKEN", "made-up")
    done = with_scenario({"inherit_env": inherits}, "-v", command=["sh", "-c", f'echo "token=$TOKEN."; exec {ALONE}'])
    assert done.returncode == 0 and ("token=made-up." if inherits else "token=.") in done.stdout, done.stdout + done.stderr


def has_process(last_argument):
    for path in Path("/proc").glob("[0-9]*/cmdline"):
        with contextlib.suppress(OSError):
            if path.read_bytes().endswith(f"\0{last_argument}\0".encode()):
                return True
    return False


@pytest.mark.parametrize("node", [3, 5])
def test_an_interrupted_survey_leaves_the_kept_scenarios_alone(program, tmp_path, node):
    """The instance of one node stalls the first survey that has it, until the signal comes."""
    severity.build(tmp_path)
    script = f'if [ -n "$STALL" ] && [ $(hostname) = node{node} ]; then sh -c "while :; do :; done" "$STALL"; fi; exec ./graded cluster none 99'
    command = [program, "probe", "-q", *severity.ROLE, "--holders=one", "--only=quorum-lost", "-o", "kept", "--force", "--", "sh", "-c", script]
    subprocess.run(command, cwd=tmp_path, check=True, capture_output=True)
    before = {path.name: path.read_text() for path in (tmp_path / "kept").iterdir()}
    with subprocess.Popen(command, cwd=tmp_path, env=os.environ | {"STALL": str(tmp_path)}, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True) as running:
        while running.poll() is None and not has_process(tmp_path):
            time.sleep(0.02)
        running.send_signal(signal.SIGTERM)
        output = running.communicate()[0]
    assert running.returncode != 0 and "interrupted during the survey" in output and "its design" not in output, output
    assert {path.name: path.read_text() for path in (tmp_path / "kept").iterdir()} == before
