"""`make coverage-core`: gcov's coverage of the core for a user's own scenarios."""

import os
import re
import subprocess
import xml.etree.ElementTree as ElementTree

import pytest

from harness.support import ROOT, need
from harness.tools.coverage.__main__ import table

pytestmark = pytest.mark.needs("gcovr")

SCENARIO = "scenario: mine\ncluster: {nodes: 3}\nsteps:\n  - start: all\n"
SUMMARY = re.compile(r"^core coverage: lines \d+\.\d % \((\d+) of (\d+)\), branches \d+\.\d % \((\d+) of (\d+)\); reports: .*index\.html", re.M)


def coverage_core(directory, *variables):
    need("gcovr", "gcovr")
    environment = {key: value for key, value in os.environ.items() if not key.startswith("MAKE")} | {"PWD": str(directory)}
    return subprocess.run(["make", "-s", "-C", ROOT, "coverage-core", *variables], cwd=directory, env=environment, capture_output=True, text=True, check=False)


def trackstop_hits(report):
    """How often the core removed a tracker."""
    with open(f"{ROOT}/core/tracker.c", encoding="utf-8") as file:
        number = next(number for number, line in enumerate(file, 1) if "trackers--" in line)
    return int(report.find(f".//class[@filename='core/tracker.c']/lines/line[@number='{number}']").get("hits"))


def test_each_measurement_starts_from_zero_and_a_failure_still_has_a_report(tmp_path):
    scenarios = tmp_path / "my $own scenario's"
    scenarios.mkdir()
    (scenarios / "s.yaml").write_text(SCENARIO + "  - trackstart: {node: 1, client: a}\n  - trackstop: {node: 1, client: a}\n")
    done = coverage_core(tmp_path, f"SCENARIOS={scenarios.name}", "OUTPUT=the report", "OPTIONS=--junit r.xml")
    assert done.returncode == 0, done.stdout + done.stderr
    report = ElementTree.parse(tmp_path / "the report" / "cobertura.xml").getroot()
    assert SUMMARY.search(done.stdout).groups() == tuple(report.get(key) for key in ("lines-covered", "lines-valid", "branches-covered", "branches-valid"))
    assert {os.path.dirname(one.get("filename")) for one in report.iter("class")} == {"core"} and trackstop_hits(report) == 1
    assert "tracker.c" in (tmp_path / "the report" / "index.html").read_text() and (tmp_path / "r.xml").exists()

    (scenarios / "s.yaml").write_text(SCENARIO + "    expect: {quorate: {1: false}}\n")
    done = coverage_core(tmp_path, f"SCENARIOS={scenarios}", "OUTPUT=the report")
    assert done.returncode != 0 and int(SUMMARY.search(done.stdout)[1]) > 0
    assert trackstop_hits(ElementTree.parse(tmp_path / "the report" / "cobertura.xml").getroot()) == 0


@pytest.mark.parametrize("variables, message", [
    ([], "name your scenarios: make coverage-core SCENARIOS=DIRECTORY"),
    (["SCENARIOS=absent"], "SCENARIOS: no such file or directory: absent"),
    (["SCENARIOS=.", "OPTIONS=--real"], "--real runs corosync instead of the core"),
])
def test_bad_usage_measures_nothing(tmp_path, variables, message):
    done = coverage_core(tmp_path, "OUTPUT=out", *variables)
    assert done.returncode != 0 and message in done.stderr and not (tmp_path / "out").exists()


@pytest.mark.parametrize("uncovered, passes", [("sim/machine/a.c", True), ("sim/world/a.c", False), ("core/a.c", False)])
def test_coverage_thresholds_apply_to_code_that_writes_counters(uncovered, passes):
    files = [{"filename": name, "line_total": 100, "branch_total": 100, **dict.fromkeys(("line_covered", "branch_covered"), 100 * (name != uncovered))}
             for name in ("core/a.c", "sim/machine/a.c", "sim/world/a.c")]
    text, is_met = table(files)
    assert is_met == passes and "sim/machine/a.c" in text
