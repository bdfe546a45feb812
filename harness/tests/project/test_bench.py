"""The exit status of `make bench`, with stubs for the measurements."""

import subprocess

import pytest

from harness import bench
from harness.bench import slowdown


@pytest.mark.parametrize("ratio, status", [(1.25, 0), (1.26, 1)])
def test_it_fails_if_one_command_has_become_too_slow(monkeypatch, capsys, ratio, status):
    monkeypatch.setattr(slowdown, "write_inputs", lambda _: None)
    monkeypatch.setattr(slowdown, "baseline_program", lambda: "/previous/votesim")
    monkeypatch.setattr(slowdown, "cpu_seconds", lambda command, _: ratio if "probe" in command and command[0] != "/previous/votesim" else 1)
    monkeypatch.setattr("sys.argv", ["bench", "previous_release"])
    assert bench.main() == status
    assert capsys.readouterr().err == "FAILED probe, CPU: 1.26 s, 1.26 times the previous release's; the limit is 1.25\n" * status


@pytest.mark.parametrize("error", [subprocess.CalledProcessError(-11, "bench_queue"), IndexError("no output")])
def test_a_part_that_crashes_fails_and_the_others_still_run(monkeypatch, capsys, error):
    def crash(_):
        raise error
    monkeypatch.setattr(bench, "output_of", crash)
    monkeypatch.setattr(bench, "wall_s", lambda *_: 1)
    monkeypatch.setattr("sys.argv", ["bench", "queue", "library"])
    assert bench.main() == 2
    printed = capsys.readouterr()
    assert "the scenario library" in printed.out and printed.err.startswith("FAILED queue: not measured: ")
