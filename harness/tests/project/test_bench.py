"""The exit status of `make bench`, with stubs for the measurements."""

import itertools
import subprocess
from unittest import mock

import pytest

from harness import bench
from harness.bench import release_ratio, slowdown


@pytest.mark.parametrize("ratio, status", [(1.25, 0), (1.26, 1)])
def test_it_fails_if_one_command_has_become_too_slow(monkeypatch, capsys, ratio, status):
    monkeypatch.setattr(slowdown, "write_inputs", lambda _: None)
    monkeypatch.setattr(slowdown, "baseline_program", lambda: "/previous/votesim")
    monkeypatch.setattr(slowdown, "cpu_seconds", lambda command, _: ratio if "probe" in command and command[0] != "/previous/votesim" else 1)
    monkeypatch.setattr("sys.argv", ["bench", "previous_release"])
    assert bench.main() == status
    assert capsys.readouterr().err == "FAILED probe, CPU: 1.26 s, 1.26 times the previous release's; the limit is 1.25\n" * status


@pytest.mark.parametrize("noise, ratio", [(2, 1), (1, 2)], ids=["false alarm", "missed slowdown"])
def test_noise_in_most_of_the_first_pairs_does_not_decide(monkeypatch, noise, ratio):
    seconds = itertools.chain([noise] * 4, itertools.repeat(ratio))
    monkeypatch.setattr(slowdown, "write_inputs", lambda _: None)
    monkeypatch.setattr(slowdown, "baseline_program", lambda: "/previous/votesim")
    monkeypatch.setattr(slowdown, "cpu_seconds", lambda command, _: 1 if command[0] == "/previous/votesim" else next(seconds))
    assert next(slowdown.figures("/new/votesim", 5))[-1] == ratio


@pytest.mark.parametrize("ratios, limit, pairs", [([1], 1.25, 5), ([2], 1.25, 5), ([1, 2], None, 5), ([1, 2], 1.25, release_ratio.PAIRS_MAX)])
def test_only_ratios_on_both_sides_of_a_limit_add_pairs(ratios, limit, pairs):
    seconds = itertools.cycle(ratios)
    other = mock.Mock(return_value=1)
    release_ratio.side_by_side(lambda: next(seconds), other, 5, limit)
    assert other.call_count == pairs


@pytest.mark.parametrize("error", [subprocess.CalledProcessError(-11, "votesim"), IndexError("no output")])
def test_a_part_that_crashes_fails_and_the_others_still_run(monkeypatch, capsys, error):
    def crash(_):
        raise error
    monkeypatch.setattr(bench, "output_of", crash)
    monkeypatch.setattr(bench, "wall_s", lambda *_: 1)
    monkeypatch.setattr("sys.argv", ["bench", "changes", "library"])
    assert bench.main() == 2
    printed = capsys.readouterr()
    assert "the scenario library" in printed.out and printed.err.startswith("FAILED changes: not measured: ")
