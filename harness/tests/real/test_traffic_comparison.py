"""Simulated and real daemons keep cpg's guarantees under random traffic and faults."""

import pytest

from harness.conform import traffic
from harness.conform.traffic.comparison import BACKENDS, check_run
from harness.conform.traffic.guarantees import violations

SOUND = ["sent 3", "got 1 1 3", "got 2 1 3", "done"]


@pytest.mark.needs("corosync")
@pytest.mark.parametrize("backend", BACKENDS)
@pytest.mark.parametrize("seed", [pytest.param(seed, marks=[pytest.mark.full("more seeds")] * (seed not in (1, 4, 6))) for seed in range(28)])
def test_random_traffic(program, tmp_path, seed, backend):
    deliveries, wrong = check_run(program, traffic.build_client(tmp_path), seed, backend)
    assert wrong == [] and deliveries > 0


@pytest.mark.parametrize("lines, broken", [
    (SOUND, []),
    (["sent 3", "got 1 1 1", "left 1", "got 1 3 3", "got 2 1 3", "done"], []),
    (["sent 3", "got 1 1 1", "got 1 3 3", "got 2 1 3", "done"], ["delivery"]),
    (["sent 3", "got 1 2 3", "got 2 1 3", "done"], ["delivery"]),
    (["sent 3", "got 1 1 2", "got 2 1 3", "done"], ["delivery"]),
    (["sent 3", "got 2 1 3", "got 1 1 3", "done"], ["order"]),
    ([*SOUND, "got 2 3 3"], ["order", "order"]),
    ([*SOUND, "corrupt 1 2"], ["integrity"]),
    (SOUND[:-1], ["progress"]),
])
def test_each_guarantee_can_fail(lines, broken):
    assert [text.split(":")[0] for text in violations({1: SOUND, 2: lines}, [1, 2])] == broken
