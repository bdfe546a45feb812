"""A run whose expectations were met passes everywhere: in run, lint, every report format and the sample CI jobs.

The scenarios are typical first attempts: no client tracks, and some faults are too short to be detected.
"""

import json
import os
import re
import shutil
import subprocess

import pytest
from lxml import etree

from harness.support import ROOT, votesim
from harness.tests.project.test_jobs import ci_step

FIRST = {
    "rolling": """\
scenario: rolling-reboot
description: Three nodes are rebooted one after the other; the others keep quorum.
cluster: {nodes: 3}
steps:
  - start: all
  - stop: 1
    expect: {quorate: {all: true}}
  - start: 1
    after: 2m
  - stop: 2
    expect: {members: {1: [1, 3]}}
""",
    "maintenance": """\
scenario: maintenance
description: Two of five nodes are taken away; expected votes are lowered.
cluster: {nodes: 5}
steps:
  - start: all
  - stop: [4, 5]
  - setexpected: {node: 1, votes: 3}
    expect: {reply: OK, info: {1: {quorum: 2}}}
""",
    "flap": """\
scenario: flapping-switch
description: The switch drops all ports for half a second, twice.
cluster: {nodes: 3}
steps:
  - start: all
  - partition: [[1], [2], [3]]
  - heal: all
    after: 500ms
  - partition: [[1], [2], [3]]
    after: 500ms
  - heal: all
    after: 500ms
    expect: {quorate: {all: true}}
""",
    "link-flap": """\
scenario: flapping-link
description: One path fails for a second.
cluster: {nodes: 2, quorum: {two_node: 1}}
steps:
  - start: all
  - link: {from: 1, to: 2, up: false}
  - link: {from: 1, to: 2, up: true}
    after: 1s
    expect: {split_brain: false}
""",
}
FORMATS = ["junit", "json", "tap", "markdown", "github", "gitlab"]


def write(directory, texts: dict[str, str]) -> None:
    directory.mkdir(exist_ok=True)
    for name, text in texts.items():
        (directory / f"{name}.yaml").write_text(text)


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    directory = tmp_path_factory.mktemp("passing")
    write(directory / "scenarios", FIRST)
    return directory


def test_they_pass_and_lint_is_silent(program, directory):
    run = votesim(program, "run", "scenarios", cwd=directory)
    assert (run.returncode, run.stderr) == (0, "")
    assert "no effect" not in run.stdout and "changed nothing" not in run.stdout
    assert run.stdout.splitlines()[-1] == "4 runs of 4 files: all passed; 9 expectations checked; 2 runs have a remark"
    lint = votesim(program, "lint", "scenarios", cwd=directory)
    assert (lint.returncode, lint.stdout, lint.stderr) == (0, "", "")


def test_one_remark_suggests_a_trackstart_step_if_nothing_is_checked(program, directory, tmp_path):
    """The step works when it is inserted at the suggested line."""
    lines = ["scenario: s", "cluster: {nodes: 3}", "steps:", "  - start: all", "  - crash: 1"]
    (tmp_path / "s.yaml").write_text("\n".join(lines) + "\n")
    assert "no client" not in votesim(program, "run", "-q", "s.yaml", cwd=tmp_path).stdout
    out = votesim(program, "run", "--seeds", "1..4", "s.yaml", cwd=tmp_path).stdout
    (line, step), = re.findall(r"^remark  in 4 runs no client received a callback, so none was checked\. "
                               r"To track changes, add this step after s\.yaml:(\d+):\n +(- trackstart: .*)$", out, re.M)
    lines.insert(int(line), f"  {step}")
    (tmp_path / "s.yaml").write_text("\n".join(lines) + "\n")
    fixed = votesim(program, "run", "s.yaml", cwd=tmp_path)
    assert fixed.returncode == 0 and "remark" not in fixed.stdout and " 4 callbacks checked" in fixed.stdout
    assert "no client" not in votesim(program, "run", "scenarios", cwd=directory).stdout


def test_one_cut_in_many_steps_has_one_remark(program, tmp_path):
    """Two sites that still reach an arbiter, cut link by link."""
    cuts = "".join(f"  - link: {{between: [{a}, {b}], up: false}}\n" for a in (1, 2) for b in (3, 4))
    (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 5}}\nsteps:\n  - start: all\n{cuts}    expect: {{quorate: {{5: true}}}}\n")
    out = " ".join(votesim(program, "run", "s.yaml", cwd=tmp_path).stdout.split())
    assert "no node noticed steps 1 to 4: the ring works without these links" in out


def test_a_flap_is_one_plain_note_with_its_reason(program, directory):
    out = " ".join(votesim(program, "run", "scenarios/flap.yaml", cwd=directory).stdout.split())
    assert out.count("remark flapping-switch note") == 1
    assert "no node noticed steps 1 to 4: the longest cut lasted 0.5 s, and a ring waits 3.65 s for its token (totem.token)" in out


def test_every_report_shows_them_as_passed(program, directory):
    options = [option for name in FORMATS for option in (f"--{name}", name)]
    assert votesim(program, "run", *options, "--report", "page", "--coverage", "covered", "scenarios", cwd=directory).returncode == 0
    reports = {name: (directory / name).read_text() for name in FORMATS}
    results = json.loads(reports["json"])
    assert (results["summary"]["failed"], results["summary"]["vacuous"], results["summary"]["inert"]) == (0, 0, 0)
    assert {verdict["kind"] for run in results["runs"] for verdict in run["verdicts"]} == {"remark"}
    assert not etree.fromstring(reports["junit"].encode()).findall(".//failure")
    assert "not ok" not in reports["tap"] and reports["markdown"].startswith("## votesim: all 4 runs passed\n")
    assert {line.split()[0] for line in reports["github"].splitlines()} == {"::notice"}
    assert {issue["severity"] for issue in json.loads(reports["gitlab"])} == {"info"}


@pytest.mark.parametrize("quorate, headline", [("true", "1 run passed"), ("false", "1 of 1 run failed")])
def test_the_markdown_headline_of_one_run_is_singular(program, tmp_path, quorate, headline):
    write(tmp_path, {"one": f"scenario: one\ncluster: {{nodes: 3}}\nsteps:\n  - start: all\n    expect: {{quorate: {quorate}}}\n"})
    assert votesim(program, "run", "--markdown", "-", "one.yaml", cwd=tmp_path).stdout.startswith(f"## votesim: {headline}\n")


def first_of_the_guides() -> dict[str, str]:
    """The first scenarios that a reader of the guide and of the README saves."""
    texts = {}
    for page, count in (("reports/manual/guide.md", 3), ("README.md", 1)):
        with open(f"{ROOT}/{page}", encoding="utf-8") as file:
            found = re.findall(r"```yaml (\S+)\.yaml\n(.*?)```", file.read(), re.S)
        texts |= dict([each for each in found if each[0] != "one"][:count])  # that one is for --update
    assert len(texts) == 4
    return texts


@pytest.mark.parametrize("what, texts, status", [
    ("first scenarios", FIRST, 0),
    ("the guide's", first_of_the_guides(), 0),
    ("one that fails", FIRST | {"fails": FIRST["rolling"].replace("[1, 3]", "[1]")}, 1),
    ("a file with an error", FIRST | {"typo": FIRST["rolling"].replace("stop:", "stopp:")}, 2),
])
def test_the_ci_action_publishes_its_reports_whatever_the_result(program, tmp_path, what, texts, status):
    write(tmp_path / "scenarios", texts)
    done = ci_step("run", program, tmp_path, REAL_CORE="false")
    assert done.returncode == status, what + done.stdout + done.stderr
    results = tmp_path / "votesim-results"
    assert (results / "coverage/coverage.html").exists() == (status != 2) and (results / "index.html").exists()
    assert bool(etree.parse(results / "junit.xml").findall(".//failure")) == (status != 0)
    assert ("::error file=" in done.stdout) == (status != 0)
    assert (tmp_path / "summary").read_text().startswith("## votesim: ")


# ---- the reproduce command ----

FAILS = "scenario: it's\ncluster: {nodes: 2}\nsteps:\n  - start: all\n    expect: {quorate: {1: false}}\n"


@pytest.mark.parametrize("called", ["./votesim", "votesim", "{directory}/votesim", "./my tools/votesim"])
def test_the_reproduce_command_names_the_program_as_it_was_invoked(program, tmp_path, called):
    """Pasted into the same shell, it prints the run as a table."""
    (tmp_path / "s.yaml").write_text(FAILS)
    (tmp_path / "my tools").mkdir()
    for directory in ("", "my tools"):
        shutil.copy(program, tmp_path / directory / "votesim")
    called = called.format(directory=tmp_path)
    shell = {"cwd": tmp_path, "env": os.environ | {"PATH": f"{tmp_path}:{os.environ['PATH']}"}, "capture_output": True, "text": True, "check": False}
    first = subprocess.run([called, "run", "--report", "page", "s.yaml"], **shell)
    command = re.search(r"^  reproduce (.*)$", first.stderr, re.M).group(1)
    assert command == f"{called if ' ' not in called else repr(called)} run s.yaml --only 'it'\\''s' -v"
    again = subprocess.run(command, shell=True, **shell)
    assert again.returncode == 1 and "step 0 start 1 2\n" in again.stdout and again.stderr == first.stderr
    page = (tmp_path / "page/index.html").read_text()
    assert json.loads(re.search(r'"commands": (\[.*?\]),', page).group(1)) == [command]


@pytest.mark.parametrize("seeds, is_explained", [("--seeds=40", True), ("--seeds=39..40", False), ("--seed=40", False)])
def test_one_seed_does_not_read_like_forty(program, directory, seeds, is_explained):
    summary = votesim(program, "run", "-q", seeds, "scenarios/rolling.yaml", cwd=directory).stdout
    assert ("only seed 40 (--seeds 1..40 runs that many)" in summary) == is_explained


def test_the_summary_has_one_clause_for_known_behaviour(program):
    done = votesim(program, "run", "-q", "hazards", "reload/nodelists-differ.yaml", "qdevice", cwd=f"{ROOT}/scenarios")
    passed, checked, known, accepted = done.stdout.split("; ")
    assert passed.endswith("all passed") and checked.endswith("checked") and known.endswith(" runs show known behaviour of corosync")
    assert accepted.endswith(" accepted by tag\n")
