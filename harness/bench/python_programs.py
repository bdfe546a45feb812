"""Measures what it costs to drive programs from Python, step by step.

usage: python3 -m harness.bench.python_programs      $VOTESIM selects the build, such as build/release/votesim
"""

import pathlib
import resource
import statistics
import subprocess
import tempfile
from collections.abc import Callable, Iterator

from harness import votesim

PROGRAMS = {"monitor": {"node": "all", "boot": True, "run": "corosync-quorumtool -m"}}
POLLS: dict[str, Callable[[votesim.Cluster], object]] = {
    "output": lambda cluster: cluster.output("monitor"),
    "a library call": lambda cluster: cluster.getinfo(1),
    "a command": lambda cluster: cluster.run(node=1, command="corosync-quorumtool -s"),
    "call()": lambda cluster: cluster.call(1, str, cluster.now_ns),
}


def _steps(count: int, saved: pathlib.Path, real: bool) -> None:
    with votesim.Cluster(nodes=3, programs=PROGRAMS, real=real) as cluster:
        cluster.start()
        for _ in range(count // 4):
            cluster.isolate(3)
            cluster.run(node=1, command="corosync-quorumtool -s")
            cluster.heal()
            cluster.wait("1s")
    cluster.save(saved)


def _polls(count: int, poll: Callable[[votesim.Cluster], object]) -> None:
    with votesim.Cluster(nodes=3, programs=PROGRAMS) as cluster:
        cluster.start()
        cluster.isolate(3, for_="50s", expect={"quorate": {3: True}}, begin=True)
        is_last = iter([False] * (count - 1) + [True])
        cluster.wait_until(lambda: poll(cluster) and next(is_last), within="1h")


def _cpu_seconds(function: Callable[[], object]) -> float:
    def used() -> float:
        return sum(sum(resource.getrusage(who)[:2]) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))

    before = used()
    function()
    return used() - before


def figures(times: int) -> Iterator[tuple[str, float, float]]:
    """The name, the median ratio of CPU times, and its limit."""
    def ratio(first: Callable[[], object], second: Callable[[], object]) -> float:
        return statistics.median(_cpu_seconds(first) / _cpu_seconds(second) for _ in range(times))

    with tempfile.TemporaryDirectory() as directory:
        saved = pathlib.Path(directory, "session.yaml")
        for real in (False, True):
            run = [votesim.program_path(), "run", "--programs", *["--real"] * real, str(saved)]
            yield (f"100 steps with programs{' and real daemons' * real} against the saved file",
                   ratio(lambda: _steps(100, saved, real), lambda: subprocess.run(run, check=True, capture_output=True)), 3.5)
    for name, poll in POLLS.items():
        yield f"1,000 polls of {name} against 100", ratio(lambda: _polls(1000, poll), lambda: _polls(100, poll)), 12


if __name__ == "__main__":
    for name, measured, limit in figures(3):
        print(f"{name:66} {measured:5.1f} times, at most {limit}")
