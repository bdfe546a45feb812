"""A baseline of the unchanged daemon passes harmless changes, and fails defects. `make sensitivity` probes all changes whole."""

from pathlib import Path

import pytest

from harness.mutation.daemon_changes import DAEMONS
from harness.mutation.probe_case import Driver

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")


@pytest.mark.parametrize("name", DAEMONS)
def test_each_change_still_applies_to_its_daemon(tmp_path, name):
    daemon, sources = DAEMONS[name], set()
    for replacements in ({}, *daemon.changes.values()):
        daemon.build(tmp_path, replacements)
        sources.add(max(tmp_path.glob("daemon*")).read_text())
    assert len(sources) == 1 + len(daemon.harmless) + len(daemon.defects) >= 11


@pytest.mark.parametrize("name, scenario, harmless, defect", [
    ("python-client", "leave-and-join", "daemonizes", "blocks-in-dispatch"),
    ("elect", "cluster-holder-crashed", "highest-leads", "all-lead"),
    ("journal", "cluster-holder-crashed", "records-the-sender", "records-twice"),
    ("store", "cluster-holder-crashed", "list-has-a-header", "applies-only-its-own"),
])
def test_a_baseline_tells_a_harmless_change_from_a_defect(program, name, scenario, harmless, defect):
    driver, cases = Driver(Path(program)), {case.name: case for case in DAEMONS[name].cases(name, scenario)}
    for change in harmless, defect:
        is_right, outcome = driver.check(cases[f"{name}-{change}"])
        assert is_right, outcome.output
