"""The manual's lists of waivers and known defects are those of the checker."""

import json
from pathlib import Path

import pytest

from harness.tools.generate import exemptions
from harness.support import ROOT, votesim

pytestmark = pytest.mark.pages


def test_the_page_is_up_to_date(program):
    assert Path(exemptions.PAGE).read_text(encoding="utf-8") == exemptions.page(program), "run python3 -m harness.tools.generate.exemptions"


def test_each_known_defect_is_described(program):
    entries = map(json.loads, votesim(program, "rules", "--json").stdout.splitlines())
    described = Path(ROOT, "reports/manual/defects.md").read_text(encoding="utf-8")
    assert [entry["id"] for entry in entries if entry["kind"] == "defect" and f"`{entry['id']}`" not in described] == []
