"""The manual's tables of options, rules, warnings and waivers are those of the program."""

import json
from pathlib import Path

import pytest

from harness.tools.generate import tables
from harness.support import ROOT, votesim


def test_the_pages_are_up_to_date(program):
    for path, text in tables.pages(program).items():
        assert path.read_text(encoding="utf-8") == text, "run python3 -m harness.tools.generate.tables"


def test_a_new_group_of_rules_needs_a_place_in_the_page():
    page = "<!-- generated: old -->\nstale\n<!-- end -->\n"
    assert tables.fill(page, {"old": "rows"}) == page.replace("stale", "\nrows\n")
    with pytest.raises(ValueError, match="for: new$"):
        tables.fill(page, {"old": "rows", "new": "rows"})


def test_help_text_is_not_read_as_markup():
    assert tables.markdown("with --no-x, a|b or *.yaml <N> in `a*`") == r"with `--no-x`, a\|b or \*.yaml &lt;N> in `a*`"


@pytest.mark.parametrize("kind, form", [("defect", "`{}`"), ("hazard", "| {} |")])
def test_each_known_defect_and_hazard_is_described(program, kind, form):
    ids = [entry["id"] for entry in map(json.loads, votesim(program, "rules", "--json").stdout.splitlines()) if entry["kind"] == kind]
    described = Path(ROOT, "reports/manual/defects.md").read_text(encoding="utf-8")
    assert ids and [name for name in ids if form.format(name) not in described] == []
