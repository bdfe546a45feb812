"""recipes.md links to each recipe or shows it verbatim, and each passes without lint warnings."""

import glob
import os
import re

import pytest

from harness.support import ROOT, votesim

FILES = sorted(glob.glob(f"{ROOT}/scenarios/recipes/*.yaml"))


@pytest.mark.pages
def test_the_page_links_to_each_file_or_shows_it_as_it_is():
    with open(f"{ROOT}/reports/manual/recipes.md", encoding="utf-8") as file:
        page = file.read()
    shown = dict(re.findall(r"^```yaml (\S+)\n(.*?)^```$", page, re.M | re.S))
    assert len(FILES) == 5
    for path in FILES:
        if f"](../../{os.path.relpath(path, ROOT)})" in page:
            continue
        with open(path, encoding="utf-8") as file:
            assert shown.pop(os.path.basename(path)) == file.read()
    assert list(shown) == ["systemctl.yaml"]  # it needs programs, and test_readme.py runs it


@pytest.mark.parametrize("path", FILES, ids=os.path.basename)
def test_a_recipe_passes_without_lint_warnings(program, path):
    assert votesim(program, "run", "-q", path).returncode == 0
    done = votesim(program, "lint", path)
    assert (done.returncode, done.stdout) == (0, "")
