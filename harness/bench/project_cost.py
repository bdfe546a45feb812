"""What `votesim test` and `extends` add to the CPU time of the runs themselves."""

import functools
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

from harness.bench import release_ratio
from harness.bench.probe_cost import TEST_CLIENTS, Figure

SCENARIOS = 1000
BASE = "vars: {lost: 3}\ncluster: {nodes: 3, quorum: {wait_for_all: 1}}\ntotem: {token: 2s}\nalways: {split_brain: false}\n"
STEPS = "steps:\n  - start: all\n  - trackstart: {node: 1}\n  - crash: ${lost}\n    expect: {quorate: {1: true}}\n"


def compare(what: str, command: list[str], others: list[list[str]], directory: str, times: int, target: float) -> Figure:
    seconds, ratio = release_ratio.side_by_side(functools.partial(release_ratio.cpu_seconds, command, directory),
                                                lambda: sum(release_ratio.cpu_seconds(other, directory) for other in others), times)
    return what, f"{seconds:.2f} s, {ratio:.2f} times", f"<= {target} times", command, ratio


def job_figure(program: str, times: int) -> Figure:
    """The separate commands write the same reports, as the steps of a CI job would."""
    def reports(name: str) -> list[str]:
        return ["-q", "-j", "auto", "--strict", "--junit", f"{name}/junit.xml", "--report", name]

    with tempfile.TemporaryDirectory() as directory:
        subprocess.run(["gcc", "-g", "--coverage", TEST_CLIENTS / "leader.c", "-lvotequorum", "-o", "leader"], cwd=directory, check=True)
        subprocess.run([program, "init", "--", "./leader"], cwd=directory, check=True, stdout=subprocess.DEVNULL)
        parts = [[program, "probe", *reports("probe"), "--coverage", "probe/coverage", "votesim.yaml"],
                 [program, "run", *reports("run"), "--coverage", "run/coverage", "--programs", "tests"],
                 [program, "run", *reports("real"), "--real-core", "--programs", "tests"]]
        return compare("votesim test against its probe and runs, CPU", [program, "test"], parts, directory, times, 1.1)


def base_figure(program: str, times: int) -> Figure:
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "votesim.yaml").write_text(BASE)
        flat = (BASE.partition("\n")[2] + STEPS).replace("${lost}", "3")
        for name, text in (("extending", "extends: ../votesim.yaml\n" + STEPS), ("flat", flat)):
            Path(directory, name).mkdir()
            for number in range(SCENARIOS):
                Path(directory, name, f"{number}.yaml").write_text(f"scenario: s{number}\n{text}")
        return compare("1,000 scenarios with a base against flat ones, CPU", [program, "run", "-q", "extending"],
                       [[program, "run", "-q", "flat"]], directory, times, 1.2)


def figures(program: str, times: int) -> Iterator[Figure]:
    yield job_figure(program, times)
    yield base_figure(program, times)
