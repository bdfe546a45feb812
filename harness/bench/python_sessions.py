"""Measures sessions of the Python package.

usage: python3 -m harness.bench.python_sessions      $VOTESIM_LIBRARY selects the build, such as build/release/lib/libvotesim.so.0
"""

import statistics
import time
from collections.abc import Callable

from harness import votesim


def _three_node_test() -> None:
    with votesim.Cluster(nodes=3) as cluster:
        cluster.start()
        cluster.partition([1, 2], [3])


def _long_session(steps: int) -> None:
    """Reads the newest callback after every step, as a state machine does."""
    with votesim.Cluster(nodes=3) as cluster:
        cluster.start()
        app = cluster.trackstart(node=3)
        for _ in range((steps - 2) // 2):
            cluster.partition([1, 2], [3])
            assert not app.callbacks[-1].quorate
            cluster.heal()
            assert app.callbacks[-1].quorate


def _median_seconds(function: Callable[[], None], rounds: int) -> float:
    times = []
    for _ in range(rounds):
        start = time.perf_counter()
        function()
        times.append(time.perf_counter() - start)
    return statistics.median(times)


def measure() -> dict[str, float]:
    """Median seconds of a three-node test (open, start, partition, close), and of sessions of 1,000 and 10,000 steps."""
    return {"three-node test": _median_seconds(_three_node_test, 200),
            "1,000 steps": _median_seconds(lambda: _long_session(1000), 3),
            "10,000 steps": _median_seconds(lambda: _long_session(10000), 3)}


if __name__ == "__main__":
    for name, seconds in measure().items():
        print(f"{name:16} {seconds * 1000:9.2f} ms")
