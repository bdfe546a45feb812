"""The random search reaches the rare corners of votequorum: it often finds the mutants that only they show."""

import itertools

import pytest

from harness.mutation import mutants
from harness.support import votesim

RUNS = 2000
SLICE = 5
# In how many of the runs each must be found.
MINIMUMS = {
    "setexpected-of-a-stranger-dropped": 10,
    "setvotes-of-a-stranger-dropped": 1,
    "history-27-device-votes-of-quorate-not-believed": 20,
    "device-votes-never-rise": 20,
    "device-votes-of-any-peer": 20,
    "device-votes-of-any-quorate-peer": 20,
    "history-28-any-cast-vote-wins": 20,
    "history-29-master-wins-by-configuration": 20,
    "master-wins-of-a-lost-node": 20,
    "master-wins-own-vote-ignored": 20,
    "master-wins-without-consent": 20,
}


def differs_from_model(program, directory, first, count, seed):
    path = directory / f"{first}.findings"
    done = votesim(program, "swarm", "-j1", f"--seed={seed}", f"--first={first}", f"--runs={count}", f"--findings={path}")
    assert done.returncode == 0, done.stderr
    return any(line.startswith("finding ") and " reference-model " in line for line in path.read_text().splitlines())


def test_the_sound_core_never_differs(program, tmp_path):
    assert not differs_from_model(program, tmp_path, 0, RUNS, 0)


@pytest.mark.parametrize("name", ["setexpected-of-a-stranger-dropped", "history-27-device-votes-of-quorate-not-believed", "history-28-any-cast-vote-wins"])
def test_a_short_search_finds_a_mutant_of_each_kind(name, tmp_path):
    assert differs_from_model(f"{mutants.build(name, tmp_path)}/votesim", tmp_path, 0, RUNS // 5, 0)


@pytest.mark.full("thousands of searches")
@pytest.mark.parametrize("seed", [0, 1])
@pytest.mark.parametrize("name, minimum", MINIMUMS.items())
def test_each_mutant_is_found_often(name, minimum, seed, tmp_path):
    """A run can have several findings, so slices of runs are counted: never more than the runs that fail."""
    program = f"{mutants.build(name, tmp_path)}/votesim"
    failing = (first for first in range(0, RUNS, SLICE) if differs_from_model(program, tmp_path, first, SLICE, seed))
    assert len(list(itertools.islice(failing, minimum))) == minimum
