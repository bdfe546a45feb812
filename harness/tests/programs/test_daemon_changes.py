"""A baseline of the unchanged daemon passes harmless changes, and fails defects. `make sensitivity` probes all changes whole."""

from pathlib import Path

import pytest

from harness.mutation.daemon_changes import DAEMONS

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
def test_a_baseline_tells_a_harmless_change_from_a_defect(program, tmp_path, name, scenario, harmless, defect):
    daemon, votesim = DAEMONS[name], Path(program)
    daemon.write_baseline(votesim, tmp_path, f"--only={scenario}")
    assert [daemon.wrong_verdict(votesim, tmp_path, change, f"--only={scenario}") for change in (harmless, defect)] == ["", ""]
