"""A test that hangs fails, and the others go on."""

import subprocess
import sys

from harness.tests.time_limit import Limit, children_of


def test_what_hangs_is_ended_and_named():
    limit = Limit("a test", seconds=0.2)
    with limit.watch(), subprocess.Popen(["sh", "-c", "sleep 600 & wait"]) as process:
        pass  # leaving this block waits for the process
    assert process.returncode == -9 and limit.is_over
    assert str(limit) == "a test took more than 0.2 s, so its processes were ended"


def test_what_ends_in_time_is_left_alone():
    limit = Limit("a test", seconds=600)
    with limit.watch():
        done = subprocess.run([sys.executable, "-c", "pass"], check=False)
    assert done.returncode == 0 and not limit.is_over


def test_the_children_of_children_count():
    with subprocess.Popen(["sh", "-c", "sleep 600 & echo $!; wait"], stdout=subprocess.PIPE, text=True) as process:
        sleeps = int(process.stdout.readline())
        found = children_of(process.pid)
        subprocess.run(["kill", str(sleeps)], check=True)
    assert found == [sleeps]
