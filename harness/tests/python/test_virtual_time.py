"""Scheduled steps, Cluster.advance() and VirtualTime; threads and interrupts."""

import asyncio
import os
import subprocess
import sys
import time
from time import monotonic

import pytest

from harness import support
from harness.votesim import CallError, Cluster, VirtualTime

pytestmark = pytest.mark.filterwarnings("error")
THREADS = """
import threading, votesim
cluster = votesim.Cluster(nodes=3); cluster.start(); app = cluster.trackstart(node=1)
def watch():
    while not cluster.closed:
        try:
            cluster.members(1), cluster.scenario, cluster.check()
        except votesim.InputError:
            pass
threading.Thread(target=watch, daemon=True).start()
for _ in range(10):
    cluster.crash(3); cluster.start(3)
    assert cluster.members(2) == [1, 2, 3]
cluster.close()
assert len(app.callbacks) == 42
"""
INTERRUPTS = """
import signal, votesim
signal.signal(signal.SIGALRM, signal.default_int_handler)
for delay_us in range(100, 6000, 100):
    cluster = votesim.Cluster(nodes=3); cluster.start()
    try:
        signal.setitimer(signal.ITIMER_REAL, delay_us / 1e6)
        while True:
            cluster.restart(3); cluster.check()
    except KeyboardInterrupt:
        assert "start: all" in cluster.scenario
        cluster.close(check=False)
"""


@pytest.fixture
def cluster():
    with Cluster(nodes=3, strict=True) as cluster:
        cluster.start()
        yield cluster


@pytest.mark.parametrize("script", [THREADS, INTERRUPTS], ids=["threads", "interrupts"])
def test_nothing_uses_freed_memory(script):
    environment = {**support.CLEAN, "PYTHONPATH": f"{support.BUILD}/python", "MALLOC_PERTURB_": "85", "PATH": os.defpath}
    done = subprocess.run([sys.executable, "-c", script], env=environment, capture_output=True, text=True, timeout=120)
    assert done.returncode == 0, done.stderr


def test_a_handler_runs_at_the_time_of_its_callback_and_calls_in_the_middle_of_the_schedule(cluster):
    seen = []
    app = cluster.trackstart(3, flags="CHANGES_ONLY")
    app.on_callback = lambda callback: callback.kind == "quorum" and seen.append((cluster.now_ns - callback.time_ns < 10, app.getinfo().total_votes))
    start = cluster.now
    cluster.isolate(3, for_=30, after=10, begin=True)
    assert cluster.now == start
    cluster.advance(60)
    assert seen == [(True, 1), (True, 3)] and cluster.now == pytest.approx(start + 60)


def test_a_fault_without_a_client_reaches_libquorum_and_repeats(cluster):
    cluster.fault(1, "TRY_AGAIN", "initialize", times=2)
    for _ in range(2):
        with pytest.raises(CallError, match="TRY_AGAIN"):
            cluster.initialize(1, library="quorum")
    assert cluster.initialize(1, library="quorum").getquorate()


def test_the_module_time_follows_the_cluster_only_inside(cluster):
    real_sleep = time.sleep
    with VirtualTime(cluster):
        before = time.time(), monotonic(), time.perf_counter_ns() / 1e9, cluster.now
        cluster.crash(2, 3, after=600, begin=True)
        while cluster.getinfo(1).quorate:
            time.sleep(60)
        after = time.time(), monotonic(), time.perf_counter_ns() / 1e9, cluster.now
    assert [round(late - early) for early, late in zip(before, after)] == [660] * 4
    assert time.sleep is real_sleep and monotonic is time.monotonic and time.time() < after[0]


def test_asyncio_waits_in_virtual_time(cluster):
    async def main():
        lost = asyncio.Event()
        cluster.trackstart(1, on_callback=lambda callback: callback.quorate is False and lost.set())
        cluster.isolate(1, at=600, begin=True)
        began = cluster.now
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(lost.wait(), 300)
        assert cluster.now - began == pytest.approx(300, abs=0.1)
        await lost.wait()

    with VirtualTime(cluster):
        asyncio.run(main())
    assert 600 < cluster.now < 610
