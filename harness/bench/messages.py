"""Measures a stream of multicasts on three nodes: 16 bytes each, in batches of 100.

usage: python3 -m harness.bench.messages      $VOTESIM selects the build, such as build/release/votesim
"""

import os
import pathlib
import statistics
import tempfile
from collections.abc import Iterator

from harness.conform import traffic
from harness.support import ROOT

SHORT, LONG = 10_000, 100_000


def _cost(program: str, client: pathlib.Path, count: int, *options: str) -> tuple[float, float]:
    """The CPU seconds of all processes, and the peak megabytes of the largest."""
    usage = client.with_name("usage")
    output = traffic.run(["/usr/bin/time", "-f", "%U %S %M", "-o", str(usage), program], client,
                         traffic.scenario([f"echo:{count}:100", "", ""], [{"wait": "5s"}]), *options)
    if not all(f"got 1 1 {count}" in lines for lines in output.values()):
        raise traffic.RunFailed(f"messages are missing: {output}")
    user_s, system_s, kilobytes = map(float, usage.read_text(encoding="utf-8").split())
    return user_s + system_s, kilobytes / 1000


def figures(program: str, times: int) -> Iterator[tuple[str, str, float, float]]:
    """The name, the two medians, their ratio, and its aim."""
    with tempfile.TemporaryDirectory() as directory:
        client = traffic.build_client(pathlib.Path(directory))
        rounds = [{(count, real): _cost(program, client, count, *["--real"] * real) for count in (SHORT, LONG) for real in (False, True)}
                  for _ in range(times)]

    def compare(unit: str, one: tuple[int, bool], other: tuple[int, bool]) -> tuple[str, float]:
        first, second = (statistics.median(costs[key][unit == "MB"] for costs in rounds) for key in (one, other))
        return f"{first:.2f} {unit} against {second:.2f} {unit}", first / second

    for count in (SHORT, LONG):
        yield f"{count:,} messages against --real", *compare("s", (count, False), (count, True)), 0.5
    yield f"{LONG:,} messages against {SHORT:,}", *compare("s", (LONG, False), (SHORT, False)), 11
    yield f"memory of {LONG:,} messages against {SHORT:,}", *compare("MB", (LONG, False), (SHORT, False)), 1.2


if __name__ == "__main__":
    for name, medians, ratio, aim in figures(os.environ.get("VOTESIM", os.path.join(ROOT, "votesim")), 3):
        print(f"{name:44} {ratio:5.2f} times, at most {aim}: {medians}")
