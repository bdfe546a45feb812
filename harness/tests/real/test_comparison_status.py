"""A comparison with real daemons can pass, can fail, and does not pass without comparing."""

import argparse
import importlib
import inspect
import shutil
import sys

import pytest

from harness.conform import expanded, known_differences, real_time, results, virtual_time


def status(known, *runs):
    finished = [{"path": "a/b.yaml", "title": "other", "verdict": "different", "why": "", **run} for run in runs]
    return results.tell_all(argparse.Namespace(json=None, junit=None, page=None), "conform", finished, {}, "", known)


@pytest.mark.parametrize("title, difference, expected", [
    ("late", "timing", 0), ("late [n=2]", "timing", 0), ("late", "outcome", 1), ("late", "", 1), ("later", "timing", 1),
    ("races [n=1]", "outcome", 0), ("races [n=1]", "timing", 0), ("races [n=1]", "", 1), ("races [n=2]", "outcome", 1)])
def test_an_entry_excuses_only_its_run_and_its_kind(tmp_path, title, difference, expected):
    (tmp_path / "known").write_text("# why\n\ntiming: late\noutcome: races [n=1]\n")
    assert status(tmp_path / "known", {"title": title, "difference": difference}) == expected


def test_the_list_for_knet_excuses_no_run_with_udpu():
    run = {"title": next(iter(known_differences.read(known_differences.KNET))), "difference": "timing"}
    assert [status(None, {**run, "transport": transport}) for transport in ("knet", "udpu")] == [0, 1]


def test_each_entry_names_a_run_of_the_library(program):
    titles = {title for run in expanded.read(program, ["scenarios"]) for title in (run["scenario"], expanded.title(run))}
    assert {title for path in (known_differences.KNET, known_differences.LIVE) for title in known_differences.read(path)} <= titles


@pytest.mark.parametrize("change, difference", [({}, ""), ({"t": 60 * 10**9}, "timing"), ({"quorate": 0}, "outcome")])
def test_a_difference_has_its_kind(program, tmp_path, change, difference):
    path = tmp_path / "a.yaml"
    path.write_text("scenario: a\ncluster: {nodes: 3}\nsteps: [start: all, trackstart: {node: 1}, crash: 3]\n")
    run = expanded.read(program, [str(path)])[0]
    trace = [{**line, **change} if "callback" in line and line["t"] > 10**9 and change.keys() <= line.keys() else line
             for line in expanded.trace(program, str(path))]
    assert real_time.judge(program, run, virtual_time.as_recording(trace), tmp_path, 0.1).difference == difference


def test_comparing_nothing_is_no_pass():
    assert [status(None), status(None, {"verdict": "skipped"}), status(None, {"verdict": "skipped"}, {"verdict": "same"})] == [2, 2, 0]


@pytest.mark.parametrize("name", ["real_time", "virtual_time", "__main__", "live.statements", "qnetd.servers"])
def test_a_comparison_without_daemons_is_no_pass(monkeypatch, capsys, name):
    main = importlib.import_module(f"harness.conform.{name}").main
    monkeypatch.setattr(shutil, "which", lambda *arguments, **keywords: None)
    monkeypatch.setattr(sys, "argv", [name])
    assert (main([]) if inspect.signature(main).parameters else main()) == 2
    assert capsys.readouterr().err.count("\n") == 1
