"""probe takes the program and the properties from its file."""

import re

import pytest

from .leader_project import PROGRAMS, ROLE, Project

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

ONE = "--only=leave-and-join"
START = "--only=cluster-start"
EXCLUSIVE = "exclusive: {program: app, from: leading, until: standby}\n"


@pytest.fixture
def project(program, tmp_path):
    return Project(program, tmp_path)


def test_the_options_are_short_forms_of_the_properties(project, tmp_path):
    project.build().write(PROGRAMS.replace("app", "leader") + "needs_quorum: {program: leader, from: leading, until: standby, holders: one, within: 30s}\n"
                          "agree: {program: leader, output: ', ', within: 30s}\n")
    options = "--active leading --inactive standby --holders one --grace 30s --agree".split()
    assert project.run("probe", ONE, "-o", "file", "votesim.yaml").returncode == 0
    assert project.run("probe", ONE, "-o", "options", *options, ", ", "--", "./leader").returncode == 0
    written = [{path.name: path.read_text() for path in (tmp_path / name).iterdir()} for name in ("file", "options")]
    assert written[0] == written[1] and len(written[0]) > 100


@pytest.mark.parametrize("defect, keys, only, text", [
    ("KEEPS_ROLE", ROLE, "--only=*quorum*", "leading"),
    ("KEEPS_ROLE", ROLE.replace("'${leads}'", "[{regex: 'lead.*up'}, serving]"), "--only=*quorum*", "leading"),
    ("KEEPS_ROLE", "needs_quorum: [{program: app, from: lead, until: stand, within: 50s}, {program: app, from: leading, until: standby, within: 5s}]\n",
     "--only=*quorum*", "leading"),
    ("PANICS", "never: {output: {app: [panic]}}\n", "--only=*quorum*", "panic"),
    ("NO_ELECTION", ROLE.replace("within", "holders: one, within"), START, "two-holders"),
])
def test_a_property_fails_a_defect_and_its_command_reproduces_that(project, defect, keys, only, text):
    sound = project.build().write(PROGRAMS + keys).run("probe", only, "votesim.yaml")
    assert sound.returncode == 0, sound.stdout + sound.stderr
    done = project.build(f"-D{defect}").run("probe", only, "votesim.yaml")
    assert done.returncode == 1 and text in done.stderr, done.stdout + done.stderr
    command = done.stderr.split("reproduce votesim ")[1].split("\n")[0].split()
    assert command[-1] == "votesim.yaml" and project.run(*command).returncode == 1
    assert project.run("probe", only, "--baseline=b", "--update", "votesim.yaml").returncode == 0
    assert project.run("probe", only, "--baseline=b", "votesim.yaml").returncode == 0


@pytest.mark.parametrize("keys, text", [(EXCLUSIVE, "leading"), ("progress: {output: {app: [up]}, every: 20s}\n", "up")])
def test_exclusive_and_progress_are_checked_on_all_nodes(project, keys, text):
    done = project.build("-DNO_ELECTION").write(PROGRAMS + keys).run("probe", START, "votesim.yaml")
    assert done.returncode == 1 and "FAILED probe-cluster-start" in done.stderr and text in done.stderr, done.stdout + done.stderr
    assert f"accept    --known {keys.split(':')[0]}:" in done.stderr


def test_accepting_one_property_accepts_no_other(project):
    project.build().write(PROGRAMS + EXCLUSIVE + "never: {output: {app: [leading]}}\n")
    known = re.search(r"^  accept +--known (never:\S+)$", project.run("probe", START, "votesim.yaml").stderr, re.M)[1]
    assert project.run("probe", START, "--baseline=b", "--update", "votesim.yaml").returncode == 0
    for flags, status in ((), 0), (("-DNO_ELECTION",), 1):
        project.build(*flags)
        for option in f"--known={known}", "--baseline=b":
            done = project.run("probe", START, option, "votesim.yaml")
            assert (done.returncode, "--known exclusive:" in done.stderr) == (status, bool(status)), done.stdout + done.stderr


@pytest.mark.parametrize("keys", [EXCLUSIVE, "never: {output: {app: [leading]}}\n", "progress: {output: {app: [up]}, every: 20s}\n"])
def test_deleting_a_property_does_not_fix_its_finding(project, keys):
    rest = PROGRAMS + "agree: {program: app, output: ', ', within: 30s}\n"
    project.build("-DNO_ELECTION").write(rest + keys)
    assert [project.run("probe", START, "--baseline=b", *more, "votesim.yaml").returncode for more in (["--update"], [])] == [0, 0]
    done = project.write(rest).run("probe", START, "--baseline=b", "votesim.yaml")
    assert done.returncode != 0 and "no longer fails" not in done.stdout, done.stdout + done.stderr
    assert f"not checked, so it may still fail: {keys.split(':')[0]}" in done.stdout


def test_a_property_that_never_comes_due_fails(project):
    done = project.build().write(PROGRAMS + EXCLUSIVE.replace("leading", "renamed")).run("probe", "-q", "votesim.yaml")
    assert done.returncode == 1 and "not checked: 'exclusive' on line 3" in done.stdout, done.stdout + done.stderr


def test_the_program_keeps_its_directory_and_environment_beside_a_helper(project, tmp_path):
    project.build().write("programs:\n  helper: {node: all, boot: true, run: 'echo panic; sleep 9999'}\n"
                          "  app: {node: all, run: 'test $MODE = on && exec ./leader', env: {MODE: 'on'}}\n" + ROLE +
                          "never: {output: {helper: [panic]}}\n")
    done = Project(project.program, tmp_path / "tests").run("probe", ONE, "../votesim.yaml")
    assert done.returncode == 1 and "helper" in done.stderr and "panic" in done.stderr, done.stdout + done.stderr


@pytest.mark.parametrize("keys, message", [
    (PROGRAMS + "  other: {node: 1, run: ./other}\n", "votesim.yaml:2:3: probe tests one program: choose app or other, as in 'test: {probe: app}'"),
    (PROGRAMS + "test: {probe: ap}\n", "votesim.yaml:3:15: probe: there is no program 'ap': write app, or false"),
    ("cluster: {nodes: 3}\n", "votesim.yaml:1:1: there is no program to probe"),
    (PROGRAMS + ROLE.replace("leading", "renamed"), "votesim.yaml:2:3: cannot probe app: it never printed a line with \"renamed\". Compare 'from' with"),
])
def test_an_error_names_the_place_and_the_key(project, keys, message):
    done = project.build().write(keys).run("probe", "votesim.yaml")
    assert done.returncode == 2 and message in done.stderr and not re.search(r"--\w", done.stderr), done.stderr
