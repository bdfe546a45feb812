"""The `reproduce` command of a run with real programs has the options that decide how they run."""

import json
import re
import shlex

import pytest

from harness.support import votesim
from harness.tests.pacemaker.test_pacemaker import install_other_pacemaker

from .test_machines import run, write_scenario

pytestmark = pytest.mark.needs("namespaces")


def reproduce_arguments(program, directory, *options):
    """Of a failing run. The terminal and the JSON report must agree, and the command must print itself again."""
    done = votesim(program, "run", "--programs", *options, "--json", "r.json", "s.yaml", cwd=directory, timeout=100)
    assert done.returncode == 1, done.stderr
    command = re.search("reproduce (.*)", done.stderr)[1]
    assert json.dumps(command) in (directory / "r.json").read_text()
    arguments = shlex.split(command)[1:]
    again = votesim(program, *arguments, cwd=directory, timeout=100)
    assert again.returncode == 1 and f"reproduce {command}\n" in again.stderr, again.stderr
    return arguments


@pytest.mark.parametrize("options", [[], ["--time", "running"], ["--time", "still"], ["--speed", "100.250"]], ids=" ".join)
def test_the_time_mode_is_kept(program, tmp_path, options):
    write_scenario(tmp_path, 2, run(1, "false"))
    assert reproduce_arguments(program, tmp_path, *options) == ["run", "s.yaml", "--only", "s", "--programs", *options, "-v"]


def test_a_failure_that_needs_a_shared_directory(program, tmp_path):
    work, shared = tmp_path / "work", tmp_path / "shared disk"
    work.mkdir()
    shared.mkdir()
    write_scenario(work, 2, run(1, f"mkdir -p '{shared}'; touch '{shared}/lock'"), run(2, f"if rm '{shared}/lock'; then exit 1; fi"))
    assert votesim(program, "run", "--programs", "s.yaml", cwd=work).returncode == 0
    assert str(shared) in reproduce_arguments(program, work, "--share", "../shared disk")


@pytest.mark.needs("Pacemaker")
def test_a_failure_that_needs_another_pacemaker(program, tmp_path):
    install_other_pacemaker(tmp_path, "exit 1")
    with open(write_scenario(tmp_path, 1, run(1, "/usr/sbin/crm_mon --version")), "a", encoding="utf-8") as file:
        file.write("pacemaker: {cib: cib.xml}\n")
    assert votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path, timeout=100).returncode == 0
    assert str(tmp_path / "other") in reproduce_arguments(program, tmp_path, "--pacemaker", "other")


def test_a_run_without_programs_needs_none_of_them(program, tmp_path):
    write_scenario(tmp_path, 2, "{crash: 2, expect: {quorate: {1: true}}}")
    assert reproduce_arguments(program, tmp_path, "--time", "running", "--share", ".") == ["run", "s.yaml", "--only", "s", "-v"]
