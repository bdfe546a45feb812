"""The tool that measures the search on faulty builds."""

import json
import sys
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import pytest

from harness.mutation import sensitivity
from harness.mutation.faulty_builds import Executable
from harness.mutation.sensitivity import __main__ as command
from harness.support import need, votesim
from harness.tests.real.test_real import COROSYNC
from harness.tests.search.test_search_evidence import script

pytestmark = pytest.mark.needs("corosync")


def test_the_sample_is_fixed_by_its_seed_and_balanced():
    need(COROSYNC or "corosync", "corosync")
    executable = Executable(COROSYNC)
    faults = sensitivity.sample(executable, 1, 120)
    assert len(set(faults)) == 120 and all(sum(fault.source == source for fault in faults) == 24 for source in sensitivity.SOURCES)
    assert sensitivity.sample(executable, 1, 7) == faults[:7] != sensitivity.sample(executable, 2, 7)


@pytest.mark.full
def test_builds_are_classified(program, tmp_path):
    need(COROSYNC or "corosync", "corosync")
    search = sensitivity.Search(program, COROSYNC, "knet", tmp_path, 1)
    script(tmp_path / "dies", f'(sleep 2; kill -s KILL $$) &\nexec {COROSYNC} "$@"')
    outcomes = [search.classify(build)[0] for build in (COROSYNC, "/bin/false", str(tmp_path / "dies"))]
    assert outcomes == [sensitivity.UNCHANGED, sensitivity.NO_START, sensitivity.DETECTED]


def test_a_build_that_fails_without_faults_gets_a_json_report(program, tmp_path):
    need(COROSYNC or "corosync", "corosync")
    script(tmp_path / "dies", f'[ "$1" = -v ] || (sleep 1; kill -s KILL $$) &\nexec {COROSYNC} "$@"')
    done = votesim(program, "swarm", "--real=./dies", "--runs", "3", "--format", "json", cwd=tmp_path)
    report = json.loads(done.stdout)
    assert (done.returncode, report["complete"], report["runs_not_executed"]) == (1, False, 3)
    assert report["baseline_failure"]["came"] and "reproduce the same command\n" in done.stderr


@pytest.mark.parametrize("lost, replaced, status, text", [(0, False, 0, "is reached after {minimum} of 120"), (1, True, 0, "is reached after {more} of 120"),
                                                          (1, False, 1, "FAILED: the minimum is {minimum}")])
def test_the_check_stops_at_the_minimum_and_fails_below_it(monkeypatch, capsys, lost, replaced, status, text):
    need(COROSYNC or "corosync", "corosync")
    addresses = [fault.jump.address for fault in sensitivity.sample(Executable(COROSYNC), 3, 120)]
    minimum = 5
    outcomes = iter([sensitivity.MISSED] * lost + [sensitivity.DETECTED] * (minimum - lost + replaced))
    monkeypatch.setattr(command, "stored_addresses", lambda kind: set(addresses[-minimum:]))
    monkeypatch.setattr(command, "Search", lambda *_: SimpleNamespace(classify=lambda build: (next(outcomes, sensitivity.UNCHANGED), "")))
    monkeypatch.setattr(command, "ProcessPoolExecutor", ThreadPoolExecutor)
    monkeypatch.setattr(sys, "argv", ["sensitivity", "--check", "--only=udpu"])
    assert command.main() == status
    lines = capsys.readouterr().out.splitlines()
    assert f"{addresses[-minimum]:#x}" in lines[0] and text.format(minimum=minimum, more=minimum + 1) in lines[-1]
