"""The rates of choices under --seed, and the tool that compares them with the recordings."""

import pytest

from harness.conform import calibration, driver
from harness.conform.calibration import Counts
from harness.conform.truth import status

RECORDINGS = status.recordings()


def test_only_the_answers_that_a_recording_needs_are_counted():
    real, _ = calibration.count(RECORDINGS["wild-3-100"], 1)["join"]
    assert (real.others, real.runs, real.changed) == (1, 1, 1) and real.asked >= 1
    exact = calibration.count(RECORDINGS["two-node"], 1)
    assert exact["join"][0].asked > 0 and not any(real.others for real, _ in exact.values())


@pytest.mark.parametrize("name, changed", [("explored-token-downscale-five", 1), ("split-swap", 0), ("split-swap.2", 0)])
def test_a_recording_counts_for_an_outage_if_that_answer_alone_gives_it(name, changed):
    real, _ = calibration.count(RECORDINGS[name], 1)["outage"]
    assert (real.runs, real.changed) == (1, changed)


@pytest.mark.parametrize("kind, name", [("join", "plain-5-cascade"), ("exit", "downscale-min-3-of-6")])
def test_seeds_rarely_give_an_answer_that_is_rare_on_real_daemons(kind, name, monkeypatch):
    monkeypatch.setattr(calibration, "SEEDS", 600)
    _, seeded = calibration.count(RECORDINGS[name], 1)[kind]
    assert seeded.runs == 600 and 0 < seeded.others < 0.05 * seeded.asked


def test_a_kind_that_changes_far_more_runs_than_on_real_daemons_is_too_frequent():
    real = Counts(runs=547, changed=1)
    assert [driver.verdict(calibration.limits([{"join": (real, Counts(runs=5470, changed=changed))}]))[0] for changed in (61, 60)] == [1, 0]


@pytest.mark.parametrize("recordings, word", [(3, "**no**"), (4, "yes")])
def test_a_kind_with_too_few_recordings_is_not_calibrated(recordings, word):
    results = [{"ping": (Counts(asked=1, runs=recordings), Counts(asked=40, runs=40, changed=40))}]
    assert f"| {word} |" in calibration.summary(results) and driver.verdict(calibration.limits(results))[0] == (1 if word == "yes" else 2)
