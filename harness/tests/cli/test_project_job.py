"""`votesim init` and `votesim test` for simulated clients. programs/test_project.py has the projects with a daemon."""

from xml.etree import ElementTree

import pytest

from harness.support import votesim

PROJECT = "cluster: {nodes: 3}\ntest: {scenarios: [tests]%s}\n"
SCENARIO = "scenario: %s\nextends: ../votesim.yaml\nsteps:\n  - start: all\n  - crash: 3\n    expect: {quorate: {1: %s}}\n"


@pytest.fixture
def run(program, tmp_path):
    return lambda *arguments: votesim(program, *arguments, cwd=tmp_path)


def write(directory, project, **values):
    (directory / "tests").mkdir(exist_ok=True)
    (directory / "votesim.yaml").write_text(project)
    for name, value in values.items():
        (directory / f"tests/{name}.yaml").write_text(SCENARIO % (name, value))


def failures(directory):
    return [case.get("name") for case in ElementTree.parse(directory / "junit.xml").iter("testcase") if {"failure", "error"} & {part.tag for part in case}]


def test_init_writes_a_project_that_passes(run, tmp_path):
    missing = run("test")
    assert missing.returncode == 2 and "votesim init" in missing.stderr and not list(tmp_path.iterdir())
    assert run("init").returncode == run("lint", ".").returncode == run("fmt", "--check", ".").returncode == 0
    done = run("test", "--seeds", "1..20", "-o", "out")
    assert done.returncode == 0 and "coverage: flags" in done.stdout and done.stdout.endswith("passed; report: out/index.html\n"), done.stderr
    assert sorted(path.name for path in (tmp_path / "out").iterdir()) == ["coverage", "index.html", "junit.xml"]


@pytest.mark.parametrize("path", ["votesim.yaml", "tests/quorum.yaml"])
def test_init_overwrites_nothing(run, tmp_path, path):
    (tmp_path / "tests").mkdir()
    (tmp_path / path).write_text("mine")
    assert run("init").returncode == 2
    assert {file: file.read_text() for file in tmp_path.rglob("*.yaml")} == {tmp_path / path: "mine"}


def test_init_leaves_out_other_yaml_files_of_the_tests(run, tmp_path):
    (tmp_path / "tests").mkdir()
    (tmp_path / "tests/fixture.yaml").write_text("users: []\n")
    assert run("init").returncode == run("test").returncode == 0


def test_a_failure_is_reported_once_and_its_command_reproduces_it(run, tmp_path):
    write(tmp_path, PROJECT % "", a="false", b="true")
    done = run("test", "--seeds=7")
    assert done.returncode == 1 and done.stderr.count("FAILED") == 1 and done.stdout.endswith("failed; report: votesim-results/index.html\n")
    assert "reproduce votesim test tests/a.yaml --only 'a [seed 7]' -v\n" in done.stderr
    assert failures(tmp_path / "votesim-results") == ["a [seed 7]"]
    assert run("test", "tests/a.yaml", "--only", "a [seed 7]", "-v").returncode == 1
    assert "1 not run" in run("test", "-x", "-j1").stdout
    assert run("test", "--update", "tests").returncode == run("test").returncode == 0


def test_thresholds_apply_only_to_the_whole(run, tmp_path):
    write(tmp_path, PROJECT % ", coverage_min: {flags: 100}", a="true", b="true")
    done = run("test")
    assert done.returncode == 1 and "below the required 100.0 %" in done.stderr and failures(tmp_path / "votesim-results") == ["coverage of flags"]
    assert [run("test", selection).returncode for selection in ("tests", "--only=a", "--shard=2/2", "--shard=1/1")] == [0, 0, 0, 1]


@pytest.mark.parametrize("keys, extends, status", [("split_brain: true", True, 1), ("quorate: true", True, 0), ("quorate: true", False, 1)])
def test_an_inherited_condition_must_be_reached_in_some_run(run, tmp_path, keys, extends, status):
    write(tmp_path, f"sometimes: {{{keys}}}\n" + PROJECT % "", a="true")
    if not extends:
        (tmp_path / "tests/a.yaml").write_text((SCENARIO % ("a", "true")).replace("extends: ../votesim.yaml", "cluster: {nodes: 3}"))
    done = run("test")
    assert done.returncode == status and ("sometimes came due in no run" in done.stderr) == status, done.stderr
    assert len(failures(tmp_path / "votesim-results")) == status


@pytest.mark.parametrize("project, message", [
    (PROJECT % ", basline: b", "2:28: unknown key in test: 'basline': did you mean 'baseline'?"),
    (PROJECT % ", coverage_min: {line: 5}", "2:43: coverage_min: unknown kind 'line'"),
    (PROJECT % ", coverage_min: {lines: 5}", "2:43: coverage_min: lines cannot be measured, because no program runs"),
    (PROJECT % ", known: [I11x]", "2:36: known: nothing has the id 'I11x'"),
    (PROJECT % ", probe: app", "2:35: probe: there is no program 'app'"),
    (PROJECT.replace("tests", "test") % "", "2:20: scenarios: test: No such file"),
    (PROJECT.replace("3", "'${n}'") % "", "1:18: ${n} has no value"),
    ("extends: votesim.yaml\n", "1:10: extends: a cycle"),
    ("cluster: {nodes: 3}\n", "1:1: there is nothing to test"),
])
def test_bad_input_replaces_the_results_of_an_earlier_job(run, tmp_path, project, message):
    write(tmp_path, PROJECT % "", a="true", b="true")
    assert run("test").returncode == 0
    write(tmp_path, project)
    done = run("test")
    assert (done.returncode, done.stdout, done.stderr.count("\n")) == (2, "", 1) and done.stderr.startswith(f"votesim.yaml:{message}"), done.stderr
    assert failures(tmp_path / "votesim-results") == ["votesim.yaml"] and not list(tmp_path.glob("votesim-results/coverage/*.*"))
