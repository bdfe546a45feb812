"""The `reproduce` command of a run with real programs has the options that decide how they run."""

import json
import re
import shlex
import shutil

import pytest

from harness.support import votesim

pytestmark = pytest.mark.needs("namespaces")

EMPTY_CIB = ('<cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/>'
             '<nodes/><resources/><constraints/></configuration><status/></cib>')


def write(directory, *steps, **keys):
    (directory / "s.yaml").write_text(json.dumps({"scenario": "s", "cluster": {"nodes": 2}, **keys, "steps": [{"start": "all"}, *steps]}))


def succeeds(node, command):
    return {"run": {"node": node, "command": command}, "expect": {"exit": 0}}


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
    write(tmp_path, succeeds(1, "false"))
    assert reproduce_arguments(program, tmp_path, *options) == ["run", "s.yaml", "--only", "s", "--programs", *options, "-v"]


def test_a_failure_that_needs_a_shared_directory(program, tmp_path):
    work, shared = tmp_path / "work", tmp_path / "shared disk"
    work.mkdir()
    shared.mkdir()
    write(work, succeeds(1, f"mkdir -p '{shared}'; touch '{shared}/lock'"), succeeds(2, f"if rm '{shared}/lock'; then exit 1; fi"))
    assert votesim(program, "run", "--programs", "s.yaml", cwd=work).returncode == 0
    assert str(shared) in reproduce_arguments(program, work, "--share", "../shared disk")


@pytest.mark.needs("Pacemaker")
def test_a_failure_that_needs_another_pacemaker(program, tmp_path):
    tools = tmp_path / "other/usr/sbin"
    tools.mkdir(parents=True)
    shutil.copy("/usr/sbin/pacemakerd", tools)
    shutil.copy("/bin/false", tools / "crm_mon")
    (tmp_path / "cib.xml").write_text(EMPTY_CIB)
    write(tmp_path, succeeds(1, "/usr/sbin/crm_mon --version"), cluster={"nodes": 1}, pacemaker={"cib": "cib.xml"})
    assert votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path, timeout=100).returncode == 0
    assert str(tmp_path / "other") in reproduce_arguments(program, tmp_path, "--pacemaker", "other")


def test_a_run_without_programs_needs_none_of_them(program, tmp_path):
    write(tmp_path, {"crash": 2, "expect": {"quorate": {1: True}}})
    assert reproduce_arguments(program, tmp_path, "--time", "running", "--share", ".") == ["run", "s.yaml", "--only", "s", "-v"]
