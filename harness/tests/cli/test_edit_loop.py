"""What the author of a scenario meets between two edits: the terminal, --watch, the files of `new`, paths and messages."""

import json
import os
import pathlib
import re
import select
import shlex
import shutil
import subprocess
import time
import urllib.parse

import pytest

from harness.support import ROOT, need, votesim

from .test_table import at_terminal

SCENARIO = """\
scenario: one
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: app, context: 7}
  - crash: 3
    expect: {quorate: {1: true}}
"""


@pytest.fixture
def desk(tmp_path):
    (tmp_path / "s.yaml").write_text(SCENARIO)
    return tmp_path


def test_a_terminal_says_passed_and_a_pipe_gets_the_released_line(program, desk):
    digest = re.match(r"held    ([0-9a-f]{32})  s.yaml: one\n", votesim(program, "run", "s.yaml", cwd=desk).stdout)[1]
    assert at_terminal(program, desk, ["run", "s.yaml"], 80, {"NO_COLOR": "1"}).startswith("passed  s.yaml: one\n")
    assert f"\npassed  {digest}  s.yaml: one\n" in at_terminal(program, desk, ["run", "-v", "s.yaml"], 80, {"NO_COLOR": "1"})
    (desk / "s.yaml").write_text(SCENARIO.replace("true", "false"))
    assert at_terminal(program, desk, ["run", "s.yaml"], 80, {"NO_COLOR": "1"}).startswith("failed  s.yaml: one\n")


@pytest.mark.needs("corosync")
def test_the_summary_names_real_daemons(program, desk):
    need("corosync", "corosync")
    assert re.search(r"; on real corosync daemons, version 3\.\d+\.\d+\n$", votesim(program, "run", "-q", "--real", "s.yaml", cwd=desk).stdout)


def test_watch_runs_once_for_each_change_of_an_input(program, tmp_path):
    suite = tmp_path / "suite"
    suite.mkdir()
    shutil.copy(f"{ROOT}/scenarios/services/corosync.conf", tmp_path)
    (suite / "s.yaml").write_text("scenario: one\ncluster: {corosync_conf: ../corosync.conf}\nsteps: [start: all]\n")
    changes = [lambda: (suite / "new.yaml").write_text(SCENARIO.replace("one", "two")), (tmp_path / "corosync.conf").touch,
               (suite / "new.yaml").unlink]
    arguments = ["run", "--watch", "--report", "out", "--junit", "r.xml", "--coverage", "out", "--trace", "t", "."]
    with subprocess.Popen([program, *arguments], cwd=suite, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
        def rounds_within(seconds: float) -> int:
            text, end = b"", time.monotonic() + seconds
            while b"waiting for changes" not in text and select.select([process.stdout], [], [], max(0, end - time.monotonic()))[0]:
                text += os.read(process.stdout.fileno(), 65536)
            return text.count(b"waiting for changes")

        try:
            assert rounds_within(60) == 1
            for change in changes:
                (suite / "notes.txt").write_text("no input")
                assert rounds_within(0.6) == 0
                change()
                assert rounds_within(60) == 1
        finally:
            process.terminate()


@pytest.mark.needs("virtual nodes")
@pytest.mark.parametrize("command, printed", [
    (["./here"], "here"), (["./beside"], "beside"), (["./both"], "both here"), (["sh", "here"], "here"), (["sh", "-c", "./here"], "here"),
    (["sh", "beside"], "beside"), (["./here", "beside"], "here"), (["sh", "-c", "basename $PWD"], "cases"),
])
def test_exec_looks_for_files_from_the_current_directory_first(program, tmp_path, command, printed):
    (tmp_path / "cases").mkdir()
    (tmp_path / "cases/s.yaml").write_text(SCENARIO)
    for name, text in {"here": "here", "both": "both here", "cases/beside": "beside", "cases/both": "both beside"}.items():
        (tmp_path / name).write_text(f"#!/bin/sh\necho {text}\n")
        (tmp_path / name).chmod(0o755)
    done = votesim(program, "exec", "cases/s.yaml", "--node", "1", "--", *command, cwd=tmp_path)
    assert (done.returncode, done.stdout) == (0, printed + "\n"), done.stderr


def schema_named_by(text: str) -> pathlib.Path:
    return pathlib.Path(urllib.parse.unquote(re.match(r"# yaml-language-server: \$schema=(?:file://)?(\S+)\n", text)[1]))


@pytest.mark.parametrize("arguments", [["--nodes", "3"], ["--behaviour", "changes-join"], [f"{ROOT}/scenarios/services/corosync.conf"]])
def test_new_names_the_schema_and_formats_its_file(program, tmp_path, arguments):
    assert votesim(program, "new", *arguments, "-o", "s.yaml", cwd=tmp_path).returncode == 0
    assert schema_named_by((tmp_path / "s.yaml").read_text()) == pathlib.Path(ROOT, "scenarios/schema.json").resolve()
    assert votesim(program, "fmt", "--check", "s.yaml", cwd=tmp_path).returncode == 0


def test_an_installation_names_its_own_schema(program, tmp_path):
    prefix = tmp_path / "my tools"
    (prefix / "bin").mkdir(parents=True)
    installed = str(shutil.copy(program, prefix / "bin"))
    assert "yaml-language-server" not in votesim(installed, "new", "--nodes", "1").stdout
    (prefix / "share/votesim/scenarios").mkdir(parents=True)
    schema = pathlib.Path(shutil.copy(f"{ROOT}/scenarios/schema.json", prefix / "share/votesim/scenarios"))
    assert schema_named_by(votesim(installed, "new", "--nodes", "1").stdout) == schema.resolve()


def test_the_command_for_the_gaps_writes_one_formatted_file_for_each(program, desk):
    gaps, command = re.search(r"to close all (\d+) gaps: (.*)", votesim(program, "run", "--coverage", "out", "s.yaml", cwd=desk).stdout).groups()
    assert votesim(program, *shlex.split(command)[1:], cwd=desk).returncode == 0
    assert 12 < len(list(desk.glob("flag-gaps/*"))) == int(gaps) < 43
    assert votesim(program, "fmt", "--check", "flag-gaps", cwd=desk).returncode == 0
    assert votesim(program, "run", "--coverage-min", "flags=100", "s.yaml", "flag-gaps", cwd=desk).returncode == 0


def test_lint_breaks_the_lines_of_a_long_warning(program, desk):
    (desk / "s.yaml").write_text(SCENARIO.replace("crash: 3", "link: {between: [1, 3], up: false}").replace("1: true", "3: false"))
    output = votesim(program, "lint", "--ignore", "no-description", "s.yaml", cwd=desk).stdout
    assert "\\x0a" not in output and "\n    choices: {" in output and output.endswith(" [undecided]\n")
    assert all(line.startswith(("s.yaml:", "    ")) for line in output.splitlines())


def test_skip_tag_leaves_runs_out_without_failing_strict(program, desk):
    (desk / "slow.yaml").write_text(SCENARIO.replace("one", "two\ntags: [slow]\nmatrix: {n: [3, 4]}").replace("nodes: 3", 'nodes: "${n}"'))
    done = votesim(program, "run", "--strict", "--skip-tag", "sl*", "--skip-tag", "unused", "--json", "r.json", ".", cwd=desk)
    assert done.returncode == 0 and re.search(r"\n1 run of 2 files: all passed; .*; 2 skipped by tag\n$", done.stdout)
    assert json.dumps(json.loads((desk / "r.json").read_text())).count("--skip-tag leaves out") == 2
    assert votesim(program, "run", "--list", "--skip-tag", "slow", ".", cwd=desk).stdout == "one\n"
    assert votesim(program, "run", "--tag", "slow", "--skip-tag", "slow", ".", cwd=desk).returncode == 2


IGNORED_STEP = r"""
#include <stdio.h>
#include <votesim.h>
int main(int argc, char **argv)
{
    struct votesim *sim = votesim_open_flags("cluster: {nodes: 3}", argc > 1 ? VOTESIM_QUIET : 0);
    votesim_step(sim, "crahs: 1");
    if (argc > 2)
        votesim_error(sim);
    return votesim_close(sim);
}
"""


def test_a_rejected_step_fails_the_close_even_if_the_test_has_read_the_error(program, tmp_path):
    (tmp_path / "t.c").write_text(IGNORED_STEP)
    subprocess.run(["cc", "t.c", f"-I{ROOT}/build/include", f"-L{ROOT}/build/lib", f"-Wl,-rpath,{ROOT}/build/lib", "-lvotesim"], cwd=tmp_path, check=True)
    for arguments in [], ["quiet"], ["quiet", "read"]:
        done = subprocess.run(["./a.out", *arguments], cwd=tmp_path, capture_output=True, text=True)
        assert (done.returncode, done.stderr.count("'crahs'")) == (1, 0 if arguments else 1), done.stderr
