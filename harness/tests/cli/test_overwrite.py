"""No output of any command replaces an input, or a file that looks like one."""

import gzip
import json
import os
import re

import pytest

from harness.support import ROOT, votesim
from harness.tests.reports.test_page import conf

PASSES = "scenario: passes\ncluster: {nodes: 3}\nsteps:\n  - start: all\n  - trackstart: {node: 1}\n  - crash: 3\n    expect: {quorate: {1: true}}\n"
FAILS = PASSES.replace("passes", "fails").replace("true", "false")
PROGRAM = "scenario: program\ncluster: {nodes: 1}\nsteps:\n  - start: all\n  - run: {node: 1, command: 'python3 check.py <data'}\n"
LOG = "Mar 03 02:10:07 db1 corosync[812]:   [TOTEM ] A new membership (1.5) was formed. Members joined: 1\n"
CIB = '<cib validate-with="pacemaker-3.0"><configuration><crm_config/><nodes/><resources/><constraints/></configuration></cib>\n'
PRECIOUS = {
    "scenario": ("a scenario", PASSES.encode()),
    "scenario with an error": ("a scenario", b"# mine\n---\nsteps:\n  - start: [all\n"),
    "scenario as JSON": ("a scenario", json.dumps({"scenario": "s", "cluster": {"nodes": 1}, "steps": [{"start": "all"}]}).encode()),
    "scenario in UTF-16": ("a scenario", PASSES.replace("\n", "\r\n").encode("utf-16")),
    "corosync.conf": ("a corosync.conf", conf(3).encode()),
    "CIB": ("a CIB", b'<?xml version="1.0" encoding="UTF-8"?>\n' + CIB.encode()),
    "crmsh": ("a CIB", b"node 1: db1\nprimitive database Dummy\n"),
    "log": ("a log", LOG.encode()),
    "log of another daemon": ("a log", b"\0\0\0 2026-03-03T02:10:07+0000 db1 sbd[7]: warning: Latency\n"),
    "dmesg": ("a log", b"[   12.345678] e1000e: eth0 NIC Link is Down\n"),
    "journal": ("a log", b'{"__REALTIME_TIMESTAMP":"1","MESSAGE":"x"}\n'),
    "rotated log": ("a compressed log", gzip.compress(LOG.encode())),
    "script": ("a program", b"#!/bin/sh\necho\n"),
    "recording": ("a recording", b"votesim recording 1\n"),
    "findings": ("the findings", b"findings 0123 1\nend\n"),
}
REPORTS = ["junit", "json", "tap", "markdown", "github", "gitlab", "trace"]
# Each writes the file `out`.
FILE_COMMANDS = [
    *(f"run --{name} out passes.yaml" for name in REPORTS), "run --programs --record out program.yaml",
    "exec passes.yaml --node 1 --trace out -- true", "exec passes.yaml --node 1 --record out -- true",
    *(f"{command} {option} passes.yaml" for command in ("check", "lint") for option in ("--github out", "--github=out", "--gitlab out")),
    "explore --stats out passes.yaml", "explore --resume out passes.yaml", "swarm --runs 1 --findings out", "shrink --force -o out fails.yaml",
    "new --nodes 3 --force -o out", "record --force -o out node.log",
]
# With a file that it writes into the directory `out`.
DIRECTORY_COMMANDS = {
    "run --report out passes.yaml": "index.html", "run --coverage out passes.yaml": "coverage.json",
    "explore --depth 1 --report out corosync.conf": "cluster.html", "diagnose --report out node.log": "diagnosis.html",
}


@pytest.fixture
def call(program, tmp_path):
    for name, text in {"passes.yaml": PASSES, "fails.yaml": FAILS, "program.yaml": PROGRAM, "corosync.conf": conf(2, two_node=1), "node.log": LOG}.items():
        (tmp_path / name).write_text(text)
    return lambda line, **options: votesim(program, *line.split(), cwd=tmp_path, **options)


def contents(directory):
    return {str(path): path.is_file() and path.read_bytes() for path in directory.rglob("*")}


@pytest.fixture
def refused(call, tmp_path):
    def check(line, **options):
        before = contents(tmp_path)
        done = call(line, **options)
        assert done.returncode == 2, done.stdout + done.stderr
        assert contents(tmp_path) == before
        return done.stderr
    return check


def test_a_forgotten_file_name_costs_no_scenario(refused):
    assert refused("run --junit fails.yaml passes.yaml").startswith("votesim: --junit would overwrite fails.yaml, which looks like a scenario: ")


@pytest.mark.parametrize("line", FILE_COMMANDS)
def test_no_option_replaces_a_configuration(refused, tmp_path, line):
    (tmp_path / "out").write_text(conf(3))
    assert "would overwrite out, which looks like a corosync.conf" in refused(line)


def test_every_option_that_writes_a_file_is_tried():
    with open(f"{ROOT}/sim/command/option_table.h", encoding="utf-8") as file:
        names = set(re.findall(r'^OPTION\(\w+, "([\w-]+)", 0, (?:MAYBE_)?TEXT\("FILE"\)[^"]*(?:NULL|"(?:also )?(?:write|save|record|checkpoint))',
                               file.read(), re.M))
    assert names >= {"junit", "findings"}
    assert {name for name in names if not any(f"--{name} out" in line for line in FILE_COMMANDS)} == set()


@pytest.mark.parametrize("kind", PRECIOUS)
def test_files_are_recognized_by_their_content(refused, tmp_path, kind):
    name, content = PRECIOUS[kind]
    (tmp_path / "out").write_bytes(content)
    assert f"which looks like {name}" in refused("run --json out passes.yaml")


def test_a_file_that_is_too_broken_for_that_is_recognized_by_its_name(refused, tmp_path):
    (tmp_path / "draft.yaml").write_text("# to do\n")
    assert "which looks like a scenario" in refused("run --json draft.yaml passes.yaml")


@pytest.mark.parametrize("link", [os.symlink, os.link])
@pytest.mark.parametrize("line", DIRECTORY_COMMANDS)
def test_a_link_in_a_report_directory_is_not_followed_to_a_scenario(refused, tmp_path, line, link):
    (tmp_path / "out").mkdir()
    link(tmp_path / "fails.yaml", tmp_path / "out" / DIRECTORY_COMMANDS[line])
    assert f"would overwrite out/{DIRECTORY_COMMANDS[line]}, which looks like a scenario" in refused(line)


def test_a_path_through_a_missing_directory(refused):
    assert "which looks like a scenario" in refused("run --junit new/../fails.yaml passes.yaml")


@pytest.mark.parametrize("link", [os.symlink, os.link])
@pytest.mark.parametrize("line, name", [
    ("run --coverage-min data --junit out passes.yaml", "data"),
    ("run --junit out .", "check.py"),
    ("run --programs --junit out program.yaml", "data"),
    ("exec passes.yaml --node 1 --trace out -- python3 check.py", "check.py"),
    ("run --programs --junit out pacemaker.yml", "data"),
    ("run --programs --junit out pacemaker.yml", "agents/ours/functions"),
    ("lint --gitlab out empty", "empty/s.yaml"),
    ("swarm --learn=data --findings out", "data"),
    ("swarm --load data --findings out", "data"),
    ("record --force -o out 1=data", "data"),
])
def test_an_input_is_protected_whatever_it_contains(refused, tmp_path, line, name, link):
    for path in (tmp_path / "check.py", tmp_path / "data", tmp_path / "agents/ours/functions"):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("flags=0\n")
    if "empty" in line:
        (tmp_path / "empty").mkdir()
        (tmp_path / name).touch()
    (tmp_path / "pacemaker.yml").write_text(PASSES + "pacemaker: {cib: data, agents: agents}\n")
    link(tmp_path / name, tmp_path / "out")
    assert re.search(rf"would overwrite (\./)*{name}, which is an input", refused(line))


def test_standard_input_is_an_input(refused, tmp_path):
    (tmp_path / "out").write_text("flags=0\n")
    with open(tmp_path / "out", encoding="utf-8") as file:
        assert "which is an input" in refused("run --coverage-min - --junit out passes.yaml", stdin=file)


def test_force_replaces_only_a_scenario_that_is_no_input(call, refused, tmp_path):
    assert "which is an input" in refused("new corosync.conf --force -o corosync.conf")
    assert "which is an input" in refused("shrink fails.yaml --force -o fails.yaml")
    assert "add --force" in refused("shrink -o passes.yaml fails.yaml")
    assert call("shrink -o passes.yaml --force fails.yaml").returncode == 0
    assert (tmp_path / "passes.yaml").read_text() != PASSES


def test_a_search_does_not_replace_the_finding_that_it_reads(call, tmp_path):
    call("explore --format list --depth 2 -o found corosync.conf")
    finding = min((tmp_path / "found").iterdir())
    before = finding.read_text()
    call(f"explore --depth 2 -o found found/{finding.name}")
    assert finding.read_text() == before


@pytest.mark.parametrize("line", [
    "run " + " ".join(f"--{name} {name}.yaml" for name in REPORTS) + " --report out --coverage out quoted.yml",
    "explore --depth 1 --stats stats.log --resume out.conf passes.yaml", "swarm --runs 1 --findings out.yaml", "shrink -o small.yaml fails.yaml",
    "lint --github github.log --gitlab gitlab.log quoted.yml", *DIRECTORY_COMMANDS,
])
def test_a_command_replaces_its_own_output(call, tmp_path, line):
    """Although that quotes a log and a configuration, and has the name of an input."""
    (tmp_path / "quoted.yml").write_text(FAILS.replace("scenario: fails", "scenario: at 02:10:07 [TOTEM ] fails") + f"description: {json.dumps(conf(3))}\n")
    first, second = call(line), call(line)
    assert first.returncode == second.returncode < 2, second.stderr


def test_a_report_may_be_appended_to_the_log_of_a_job(call, tmp_path):
    with open(tmp_path / "node.log", "a", encoding="utf-8") as log:
        assert call("run --tap /dev/stderr passes.yaml", capture_output=False, stderr=log).returncode == 0
    assert (tmp_path / "node.log").read_text().startswith(LOG + "TAP version")


@pytest.mark.parametrize("line", [
    "run --junit --strict passes.yaml", "run --junit=--strict passes.yaml", "run --junit -q passes.yaml", "run --junit -- passes.yaml",
    "run --report --stric passes.yaml", "run --coverage --json=x passes.yaml", "run --seed --strict passes.yaml", "run --tag -x passes.yaml",
    "swarm -o --runs=1", "new --nodes 3 -o --force", "new --name --force", "campaign --runs 1 -o --real",
])
def test_an_option_is_not_taken_for_a_value(refused, line):
    assert re.match(r"votesim: --[a-z]+ requires a value, and '-.*' (is|looks like) an option; ", refused(line))


def test_a_value_may_still_begin_with_a_dash(call, tmp_path):
    (tmp_path / "dash.yaml").write_text(FAILS.replace("scenario: fails", "scenario: --strict"))
    done = call("run --seed -1x --junit ./--strict dash.yaml")
    assert done.returncode == 1 and (tmp_path / "--strict").exists()
    assert call(re.search(r"reproduce votesim (.*)", done.stderr)[1]).returncode == 1
