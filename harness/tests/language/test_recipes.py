"""The recipes: the page shows the files of the library as they are, and they hold without a word from votesim lint."""

import glob
import os
import re

import pytest

from harness.support import ROOT, votesim

FILES = sorted(glob.glob(f"{ROOT}/scenarios/recipes/*.yaml"))


def test_the_page_shows_each_file_as_it_is():
    with open(f"{ROOT}/reports/manual/recipes.md", encoding="utf-8") as file:
        shown = dict(re.findall(r"^```yaml (\S+)\n(.*?)^```$", file.read(), re.M | re.S))
    assert len(FILES) == 5
    for path in FILES:
        with open(path, encoding="utf-8") as file:
            assert shown.pop(os.path.basename(path)) == file.read()
    assert not shown


@pytest.mark.parametrize("path", FILES, ids=os.path.basename)
def test_a_recipe_holds_and_lint_finds_nothing(program, path):
    assert votesim(program, "run", "-q", path).returncode == 0
    done = votesim(program, "lint", path)
    assert (done.returncode, done.stdout) == (0, "")
