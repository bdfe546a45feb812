"""A test that hangs fails, and the others continue."""

import os
import signal
import subprocess
import sys

from harness.tests.time_limit import Limit, descendants


def test_a_hanging_test_is_killed_and_named():
    limit = Limit("a test", seconds=0.2)
    with limit.watch(), subprocess.Popen(["sh", "-c", "sleep 600 & wait"]) as process:
        pass  # leaving this block waits for the process
    assert process.returncode == -9 and limit.expired
    assert str(limit) == "a test took more than 0.2 s, so its processes were killed"


def test_a_test_within_its_limit_is_left_alone():
    limit = Limit("a test", seconds=600)
    with limit.watch():
        done = subprocess.run([sys.executable, "-c", "pass"], check=False)
    assert done.returncode == 0 and not limit.expired


def test_background_processes_are_found():
    with subprocess.Popen(["sh", "-c", "sleep 600 & echo $!; wait"], stdout=subprocess.PIPE, text=True) as process:
        sleep_pid = int(process.stdout.readline())
        found = descendants(process.pid)
        os.kill(sleep_pid, signal.SIGTERM)
    assert found == [sleep_pid]
