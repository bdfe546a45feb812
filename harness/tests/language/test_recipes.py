"""The guide links to each recipe, and each passes without lint warnings."""

import glob
import os

import pytest

from harness.support import ROOT, votesim

FILES = sorted(glob.glob(f"{ROOT}/scenarios/recipes/*.yaml"))


def test_the_guide_links_to_each_file():
    with open(f"{ROOT}/reports/manual/guide.md", encoding="utf-8") as file:
        page = file.read()
    assert len(FILES) == 5
    assert [path for path in FILES if f"](../../{os.path.relpath(path, ROOT)})" not in page] == []


@pytest.mark.parametrize("path", FILES, ids=os.path.basename)
def test_a_recipe_passes_without_lint_warnings(program, path):
    assert votesim(program, "run", "-q", path).returncode == 0
    done = votesim(program, "lint", path)
    assert (done.returncode, done.stdout) == (0, "")
