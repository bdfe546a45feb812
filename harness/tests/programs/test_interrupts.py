"""SIGTERM and SIGINT end a run with programs, and its processes and files go with it."""

import json
import os
import pathlib
import signal
import subprocess
import time

import pytest

from harness.conform import traffic
from harness.tests.cli.test_interrupted import heed_signals
from harness.tests.time_limit import descendants

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")


def read_proc(path):
    try:
        return pathlib.Path("/proc", path).read_text()
    except OSError:
        return ""


def children(pid):
    return [int(child) for task in pathlib.Path(f"/proc/{pid}/task").glob("*") for child in read_proc(task / "children").split()]


def wait_until(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


@pytest.mark.parametrize("number, is_stuck", [(signal.SIGTERM, False), (signal.SIGINT, False), (signal.SIGTERM, True)])
def test_a_signal_ends_an_endless_burst(program, tmp_path, number, is_stuck):
    traffic.build_client(tmp_path)
    (tmp_path / "s.yaml").write_text(json.dumps(traffic.scenario(["echo:4000000000:1000", "", ""], [{"wait": "10m"}])))
    (tmp_path / "tmp").mkdir()
    with subprocess.Popen([program, "run", "--programs", "s.yaml"], cwd=tmp_path, env={**os.environ, "TMPDIR": str(tmp_path / "tmp")},
                          preexec_fn=heed_signals) as process:
        try:
            wait_until(lambda: [read_proc(f"{pid}/comm") for pid in descendants(process.pid)].count("traffic_client\n") == 3)
            started = descendants(process.pid)
            for child in children(process.pid) * is_stuck:
                os.kill(child, signal.SIGSTOP)
            process.send_signal(number)
            assert process.wait(25) == -number  # after 30 s, an alarm would end it
        finally:
            process.kill()
    wait_until(lambda: not any(read_proc(f"{pid}/cmdline") for pid in started))
    assert not list((tmp_path / "tmp").iterdir())
