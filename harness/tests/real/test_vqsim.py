"""corosync-vqsim, with which a benchmark compares --real-core."""

import subprocess
import time

import pytest

from harness.bench import vqsim
from harness.conform.live.cluster import Configuration

pytestmark = [pytest.mark.real_time, pytest.mark.skipif(vqsim.why_unavailable() is not None, reason=vqsim.why_unavailable() or "")]


def of_vqsim() -> set[str]:
    """Process numbers of every corosync-vqsim on this machine."""
    return set(subprocess.run(["pgrep", "-f", "^corosync-vqsim"], capture_output=True, text=True, check=False).stdout.split())


def test_no_process_outlives_it():
    before = of_vqsim()
    with vqsim.Vqsim(Configuration([{"id": 1}, {"id": 2}, {"id": 3}], [])):
        assert len(of_vqsim() - before) >= 3
    end = time.monotonic() + 10
    while of_vqsim() - before and time.monotonic() < end:
        time.sleep(0.05)
    assert of_vqsim() - before == set()
