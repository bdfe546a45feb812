"""The report on resources recommends a change only after its trial."""

import json
import re
from pathlib import Path

import pytest

from harness.support import ROOT, need, votesim
from harness.tests.pacemaker.fencing_inputs import cib, conf, device, pairs

pytestmark = pytest.mark.full("Pacemaker")
INPUTS = Path(ROOT, "harness/tests/reports/inputs")


def explore(program, directory, *arguments):
    need("crm_verify", "pacemaker-cli-utils")
    return votesim(program, "explore", *arguments, "--depth", "1", cwd=directory, timeout=600)


def test_a_change_of_a_device_that_unfences_says_what_it_restarts(program):
    report = json.loads(explore(program, INPUTS, f"{ROOT}/scenarios/services/corosync.conf", "--cib", "unfencing.xml", "--format", "json").stdout)
    race = report["findings"][0]
    assert race["helps"] and re.search("pcmk_delay_base=.* scsi unfences nodes, so any change of it RESTARTS EVERY RESOURCE", race["advice"])
    assert (race["command"], race["crmsh"], race["procedures"]) == (None, None, []) and report["trust"][-1].startswith("Caution")


def test_a_change_that_lets_a_resource_run_twice_is_not_recommended(program, tmp_path):
    """Only its lack of capacity keeps the other node from starting the address in a split."""
    text = cib({"stonith-enabled": "false", "placement-strategy": "utilization"})
    text = text.replace('"IPaddr2"/>', f'"IPaddr2"><utilization id="u">{pairs("u", {"cpu": "1"})}</utilization></primitive>')
    (tmp_path / "cib.xml").write_text(text.replace('uname="north"/>', f'uname="north"><utilization id="n">{pairs("n", {"cpu": "1"})}</utilization></node>'))
    (tmp_path / "corosync.conf").write_text(conf("two_node: 1"))
    findings = json.loads(explore(program, tmp_path, "corosync.conf", "--cib", "cib.xml", "--seeds", "1", "--format", "json").stdout)["findings"]
    crash, = (finding for finding in findings if finding["story"] == "crash-north")
    assert (crash["try"], crash["helps"]) == (None, None) and "twice" not in [finding["trouble"] for finding in findings]


def test_a_crash_loop_is_reported_with_its_cause(program, tmp_path):
    """A fence_watchdog without its timeout makes Pacemaker 2.1.5's fencer abort each time that it starts."""
    (tmp_path / "cib.xml").write_text(cib({}, device("fence", "fence_watchdog")))
    (tmp_path / "corosync.conf").write_text(conf("two_node: 1"))
    done = explore(program, tmp_path, "corosync.conf", "--cib", "cib.xml")
    text = " ".join(done.stdout.split())
    assert done.returncode == 1 and "PACEMAKER DOES NOT RUN: pacemaker-fenced on north exits repeatedly" in text, done.stderr
    assert "without stonith-watchdog-timeout set." in text and "--try 'without fence'" in text
