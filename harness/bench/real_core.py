"""The speed of --real-core. Each ratio compares measurements that alternate, so that both see the same load of the host."""

import json
import os
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator

from harness.bench import release_ratio, vqsim
from harness.bench.release_ratio import side_by_side
from harness.conform.live.cluster import Configuration
from harness.support import LIBRARY_WITHOUT_PROGRAMS, ROOT, WITH_PROGRAMS, scenario_files

LARGEST = "scenarios/partitions/big-clusters.yaml"
VQSIM_CHANGES = 100
TIE_BREAKER = "scenario: s\ncluster: {nodes: 4, quorum: {auto_tie_breaker: 1}}\nsteps: [start: all]\n"
START = "scenario: start\ncluster: {nodes: 384}\nsteps: [{start: {nodes: all, together: true}, expect: {quorate: true}}]\n"


def cpu_seconds(*command: str) -> float:
    return release_ratio.cpu_seconds(list(command), ROOT)


def changes_per_second(program: str, *options: str) -> float:
    return float(json.loads(subprocess.run([program, "bench", "changes", *options], capture_output=True, check=True).stdout)["changes_per_second"])


def vqsim_changes_per_second() -> float:
    """With `sync on`, its prompt returns when all nodes have reported the new ring."""
    if reason := vqsim.why_unavailable():
        raise ValueError(reason)
    with vqsim.Vqsim(Configuration([{"id": node} for node in (1, 2, 3)], [])) as cluster:
        cluster.command("sync on")
        begin = time.perf_counter()
        for change in range(VQSIM_CHANGES):
            cluster.command("join 0 1" if change % 2 else "split 1:3")
        return VQSIM_CHANGES / (time.perf_counter() - begin)


def search_figures(program: str, times: int) -> Iterator[tuple[str, str, str, list[str], float]]:
    """--known makes both exit with 0, and --findings spares both the report, which is shorter on the real core."""
    with tempfile.TemporaryDirectory() as directory:
        with open(f"{directory}/tie-breaker.yaml", "w", encoding="utf-8") as file:
            file.write(TIE_BREAKER)
        for what, most, command in (
                ("explore, 4 nodes with auto_tie_breaker", 6, ["explore", "--known=atb-two-tie-breakers", "tie-breaker.yaml"]),
                ("swarm, 5,000 runs", 3, ["swarm", "--runs=5000", "--findings=findings"])):
            real, ratio = side_by_side(lambda: release_ratio.cpu_seconds([program, *command, "--real-core"], directory),
                                       lambda: release_ratio.cpu_seconds([program, *command], directory), times)
            yield (f"real core: {what}", f"CPU {real:.2f} s, {ratio:.1f} times the built-in core's", f"<= {most} times",
                   [os.path.relpath(program, ROOT), *command, "--real-core"], ratio)


def figures(program: str, times: int) -> Iterator[tuple[str, str, str, list[str], float]]:
    """What, measured, target, command, value."""
    name = os.path.relpath(program, ROOT)
    real, ratio = side_by_side(lambda: changes_per_second(program, "--real-core"), vqsim_changes_per_second, times)
    yield ("real core: changes of 3 nodes", f"{real:,.0f} /s, {ratio:.0f} times vqsim's", ">= 400 times",
           [name, "bench", "changes", "--real-core"], ratio)
    smaller = sorted({os.path.dirname(path) for path in scenario_files() if not path.startswith(WITH_PROGRAMS)} - {os.path.dirname(LARGEST)})
    smaller += [path for path in scenario_files() if os.path.dirname(path) == os.path.dirname(LARGEST) and "nodes-than" not in path and path != LARGEST]
    for what, paths in (("the library", LIBRARY_WITHOUT_PROGRAMS), ("the library without its largest clusters", smaller)):
        real, ratio = side_by_side(lambda: cpu_seconds(program, "run", "--real-core", *paths), lambda: cpu_seconds(program, "run", *paths), times)
        yield (f"real core: {what}", f"CPU {real:.2f} s, {ratio:.1f} times the built-in core's", "<= 5 times",
               [name, "run", "--real-core", *LIBRARY_WITHOUT_PROGRAMS], ratio)
    yield from search_figures(program, times)
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        file.write(START)
        file.flush()
        seconds = statistics.median(cpu_seconds(program, "run", "--real-core", file.name) for _ in range(times))
    yield "real core: 384 nodes start", f"CPU {seconds:.2f} s", "<= 3 s", [name, "run", "--real-core", "start.yaml"], seconds
