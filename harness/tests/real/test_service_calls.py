"""libvotesim-services answers random sequences of calls as corosync's libraries and daemons do."""

import dataclasses

import pytest

from harness.conform import service_calls
from harness.support import need

pytestmark = pytest.mark.needs("corosync")


@pytest.fixture(autouse=True)
def corosync():
    need("corosync", "corosync")


@pytest.mark.parametrize("seed", [pytest.param(seed, marks=[pytest.mark.full("more seeds")] * (seed > 6)) for seed in range(service_calls.SEEDS)])
def test_a_random_sequence_gets_the_same_answers(program, seed):
    assert service_calls.differences(program, service_calls.make_case(seed)) == []


def test_so_do_calls_that_random_sequences_seldom_make(program):
    calls = ["initialize cmap", "cmap track my. 15 old", "cmap track my. 15 new", "cmap set my.a u8 1", "cmap untrack old", "sleep 1",
             "dispatch cmap 4", "dispatch cmap 4", "cmap set my.b u8 1", "cmap untrack new", "sleep 1", "dispatch cmap 1",
             "cmap iter one my.", "cmap iter two my.", "cmap next one", "cmap next two", "cmap delete my.a", "cmap next one", "cmap get my.a", "cmap end two",
             "cmap get my.a", "cmap next one", "cmap set my.c u8 1", "cmap next one", "cmap raw ab 13 00", "dispatch cmap 0"]
    assert service_calls.differences(program, dataclasses.replace(service_calls.make_case(0), calls=calls)) == []


def test_a_difference_is_found(program):
    """Only real daemons count packets."""
    case = dataclasses.replace(service_calls.make_case(0), calls=["cmap statistic stats.srp.mcast_tx"])
    assert "+cmap statistic stats.srp.mcast_tx: 12 1" in service_calls.differences(program, case)
