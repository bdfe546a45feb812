"""The driver of the comparisons with real daemons, with made-up comparisons."""

import dataclasses
import re
from pathlib import Path

import pytest

from harness.conform import __main__ as command, driver
from harness.conform.driver import Comparison, Limit
from harness.support import ROOT

PAGE = "before\n<!-- odd -->\nold\n<!-- /odd -->\nafter\n"


@pytest.fixture
def conform(tmp_path, monkeypatch, capsys):
    """Runs a comparison in which seed 5 does not count, seed 7 is bad, and seed 20 cannot be run. Returns the status, the output and the seeds."""
    def check(seed, context):
        seeds.append(seed)
        (context.directory / "input").write_text(str(seed))
        context.note("BAD" if seed == 7 else "good", is_minor=seed != 7)
        if seed == 20:
            raise ValueError("no daemon")
        return None if seed == 5 else context.stored(is_seven, seed)

    def is_seven(_real, seed):
        seeds.append("real")
        return seed == 7

    def run(*arguments, **changes):
        seeds.clear()
        monkeypatch.setattr(command, "COMPARISONS", {"odd": dataclasses.replace(row, **changes)})
        return command.main([*arguments, "-j1"]), "".join(capsys.readouterr()), list(seeds)

    seeds = []
    row = Comparison(check, lambda found: f"results: {found}", lambda found: [Limit("sevens", found.count(True), len(found))], count=3, page="page.md")
    (tmp_path / "page.md").write_text(PAGE)
    monkeypatch.setattr(driver, "PAGES", tmp_path)
    monkeypatch.setattr(driver, "installed", lambda: "echo")
    return run


def test_a_case_that_does_not_count_is_replaced_and_a_bad_one_is_listed_and_kept(conform, tmp_path):
    status, output, _ = conform("--seed=4", f"--keep={tmp_path}/kept")
    assert status == 1 and "BAD          seed 7\nresults: [False, None, False, True]\n\nFAILED: sevens: 1 of 4; the limit is 0." in output
    assert [path.read_text() for path in tmp_path.glob("kept/odd/*/input")] == ["7"] and "good" not in output
    assert "good         seed 1\n" in conform("-v")[1]


def test_a_whole_run_writes_its_figures_with_the_command_and_version(conform, tmp_path):
    assert conform()[0] == 0 and (tmp_path / "page.md").read_text() == PAGE
    assert conform("--update", "--seed=11")[0] == 0
    assert re.fullmatch(r"before\n<!-- odd -->\nresults: \[False, False, False\]\n\nMeasured with votesim [\d.]+(\+\w+)? and corosync .*: "
                        r"`python3 -m harness.conform odd --seed 11`.\n<!-- /odd -->\nafter\n", (tmp_path / "page.md").read_text())


def test_a_run_that_cannot_be_made_writes_no_figures(conform, tmp_path):
    status, output, _ = conform("--update", "--seed=19")
    assert status == 2 and "odd: no daemon" in output and (tmp_path / "page.md").read_text() == PAGE


@pytest.mark.parametrize("options", ["-n 0", "-j 0", "even", *(f"--update {part}" for part in ("-n 2", "-k 1", "--store s", "--corosync c", "--votesim v"))])
def test_bad_options_and_figures_of_a_partial_run_are_refused(options):
    with pytest.raises(SystemExit, match="2"):
        command.parse_options(options.split())


def test_stored_results_of_real_daemons_are_reused(conform, tmp_path):
    assert [conform("--seed=7", "-n1", f"--store={tmp_path}/store")[::2] for _ in range(2)] == [(1, [7, "real"]), (1, [7])]


def test_a_limit_that_cannot_be_exceeded_says_so_and_is_no_pass_alone(conform):
    idle = Limit("eights", 0, 3, 3)
    status, output, _ = conform("-n3", limits=lambda _: [idle, Limit("nines", 2, 3, 2)])
    assert status == 0 and output.count("NOT CHECKED: ") == 1 and "NOT CHECKED: eights" in output
    assert conform("-n3", limits=lambda _: [idle])[0] == conform("-k", "no such case")[0] == 2


def test_each_comparison_with_figures_has_its_place_in_a_page():
    pages = {path.name: path.read_text() for path in Path(ROOT, "reports/results").glob("*.md")}
    found = {(name, page) for page, text in pages.items() for name in re.findall(r"^<!-- (\S+) -->$(?s:.*)^<!-- /\1 -->$", text, re.M)}
    assert found == {(name, row.page) for name, row in command.COMPARISONS.items() if row.page}
