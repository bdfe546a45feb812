"""`make release-check`, with stubs for its checks."""

import re

import pytest

from harness.support import ROOT
from harness.tools.coverage.__main__ import table
from harness.tools.release_check import CHECKS, check, git


@pytest.fixture
def tree(tmp_path):
    tree = tmp_path / "tree"
    tree.mkdir()
    (tree / ".gitignore").write_text("built\n")
    (tree / "built").write_text("")
    git(tree, "init", "-q")
    git(tree, "add", "-A")
    git(tree, "-c", "user.name=test", "-c", "user.email=test@localhost", "commit", "-qm", "first")
    return tree


def test_checks_see_only_the_commit(tree, tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("PYTEST_ADDOPTS", "-k nothing")
    assert check(tree, tmp_path / "out", {"fresh": ["sh", "-c", 'test -e .gitignore -a ! -e built -a -z "$PYTEST_ADDOPTS"']}) == 0
    assert capsys.readouterr().out.endswith(f"{git(tree, 'rev-parse', '--short=12', 'HEAD')} passed all checks\n")


def test_one_failed_check_fails_the_release_and_the_others_still_run(tree, tmp_path, capsys):
    assert check(tree, tmp_path / "out", {"first": ["sh", "-c", "echo the reason; exit 3"], "second": ["true"]}) == 1
    assert re.search(r"FAILED  first .*\n    the reason\npassed  second .*\n\w+ must not be released; failed: first\n$", capsys.readouterr().out)


def test_uncommitted_changes_are_refused(tree, tmp_path):
    (tree / "new").write_text("")
    assert check(tree, tmp_path / "out", {"any": ["true"]}) == 2 and not (tmp_path / "out").exists()


def test_its_targets_exist():
    with open(f"{ROOT}/Makefile", encoding="utf-8") as file:
        assert {command[1] for command in CHECKS.values() if command[0] == "make"} <= set(re.findall(r"^([a-z-]+):", file.read(), re.M))


@pytest.mark.parametrize("uncovered, passes", [("sim/machine/a.c", True), ("sim/world/a.c", False), ("core/a.c", False)])
def test_coverage_thresholds_apply_to_code_that_writes_counters(uncovered, passes):
    files = [{"filename": name, "line_total": 100, "branch_total": 100, **dict.fromkeys(("line_covered", "branch_covered"), 100 * (name != uncovered))}
             for name in ("core/a.c", "sim/machine/a.c", "sim/world/a.c")]
    text, is_met = table(files)
    assert is_met == passes and "sim/machine/a.c" in text
