"""The canary: cores and servers of quorum devices broken on purpose must make `votesim run` fail, or a green run means nothing.

`make mutants` says of each which rules, expectations and recordings see it.
"""

import os

import pytest

from harness.mutation import mutants
from harness.support import ROOT, votesim
from harness.tests.sizes import sampled


@pytest.fixture
def parts() -> list[str]:
    """The library's folders, those that take longest last: most broken cores fail in the first."""
    folders = [entry.path for entry in os.scandir(os.path.join(ROOT, "scenarios")) if entry.is_dir()]
    return sorted(folders, key=lambda path: (path.endswith("partitions"), path))


@pytest.mark.parametrize("name", sampled(mutants.names(), 16))
def test_a_broken_core_makes_the_library_fail(name, parts, tmp_path):
    program = f"{mutants.build(name, tmp_path)}/votesim"
    for part in parts:
        run = votesim(program, "run", "-q", part)
        if run.returncode and "nothing was run" not in run.stdout:
            break
    assert run.returncode == 1, run.stdout[-2000:] + run.stderr[-2000:]
    assert "expected" in run.stderr.lower()


@pytest.mark.parametrize("name", [name for name in mutants.names() if name.startswith("server-")])
def test_the_judge_catches_a_broken_server(name, parts, tmp_path):
    """By its rule, not by what scenarios expect: random stories expect nothing."""
    results = str(tmp_path / "results.json")
    votesim(f"{mutants.build(name, tmp_path)}/votesim", "run", "-q", "--json", results, "scenarios/qdevice")
    assert "one-part" in {rule for _, rule in mutants.failures(results)}


def test_there_are_broken_cores():
    """Without any the test above would say nothing."""
    assert mutants.names()
