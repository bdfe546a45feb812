"""A job removes and replaces only what votesim has written, and leaves no result that looks whole if one is missing."""

import os
import shutil
import subprocess

import pytest
import yaml

from harness.support import ROOT, votesim

FOREIGN = {"index.html": "<!doctype html><title>My project</title>", "junit.xml": '<testsuites name="pytest"/>', "coverage/coverage.html": "<p>mine",
           "coverage/coverage.json": '{"meta": {}}', "coverage/lcov.info": "TN:another-tool\n", "coverage/cobertura.xml": '<coverage version="7"/>',
           "coverage/code/index.html": "<p>mine"}
WRITTEN_BY_EACH_JOB = ("index.html", "junit.xml", "coverage/coverage.html", "coverage/coverage.json")
SCENARIO = "scenario: s\ncluster: {nodes: 3}\nsteps:\n  - start: all\n  - crash: 3\n    expect: %s\n"


@pytest.fixture
def project(program, tmp_path):
    assert votesim(program, "init", cwd=tmp_path).returncode == 0
    return tmp_path


@pytest.mark.parametrize("is_refused", [False, True])
@pytest.mark.parametrize("name", FOREIGN)
def test_a_job_spares_the_file_of_another_tool(program, project, name, is_refused):
    (project / name).parent.mkdir(parents=True, exist_ok=True)
    (project / name).write_text(FOREIGN[name])
    if is_refused:
        (project / "tests/broken.yaml").write_text("steps: [")
    done = votesim(program, "test", "-o", ".", cwd=project)
    assert (project / name).read_text() == FOREIGN[name]
    assert done.returncode == (2 if is_refused or name in WRITTEN_BY_EACH_JOB else 0), done.stderr
    assert is_refused or (f"{name}, which votesim has not written" in done.stderr) == (name in WRITTEN_BY_EACH_JOB)


def test_a_job_replaces_its_own_results_and_a_file_that_an_option_names(program, project):
    assert [votesim(program, "test", "-o", ".", cwd=project).returncode for _ in range(2)] == [0, 0]
    (project / "junit.xml").write_text(FOREIGN["junit.xml"])
    assert votesim(program, "run", "--junit", "./junit.xml", "tests", cwd=project).returncode == 0
    assert 'name="votesim"' in (project / "junit.xml").read_text()


@pytest.mark.parametrize("written, filled", [
    ("{quorate: {1: false}}", "{quorate: {1: false}}"),
    ("{quorate: {1: false, 2: }}", "{quorate: {1: false, 2: true}}"),
    ("{members: {1: [1, 2, 3]}, quorate: {2: }}", "{members: {1: [1, 2, 3]}, quorate: {2: true}}"),
    ("{info: {1: {total_votes: 3, quorum: }}}", "{info: {1: {total_votes: 3, quorum: 2}}}"),
])
def test_update_corrects_written_values_only_in_the_files_that_it_names(program, project, written, filled):
    (project / "tests/s.yaml").write_text(SCENARIO % written)
    assert votesim(program, "test", "--update", cwd=project).returncode == 1
    assert (project / "tests/s.yaml").read_text() == SCENARIO % filled
    assert votesim(program, "test", "--update", "tests", cwd=project).returncode == 0


def on_small_disk(directory, options, script):
    """The file system is seen by no other process."""
    command = ["unshare", "--mount", "sh", "-c", f'mount -t tmpfs -o {options} small "$PWD" && cd "$PWD" && {script}']
    return subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)


@pytest.mark.needs("namespaces", "root")
@pytest.mark.parametrize("options", ["size=4k", "nr_inodes=2", "nr_inodes=3"])
def test_init_writes_both_files_or_none(program, tmp_path, options):
    done = on_small_disk(tmp_path, options, f"{program} init; echo $?; ls -A")
    assert done.stdout == "2\n" and "No space left on device" in done.stderr, done.stdout + done.stderr


@pytest.mark.needs("root")
def test_init_names_the_true_reason(program, tmp_path_factory):
    directory = tmp_path_factory.mktemp("init")
    shutil.copy(program, directory / "votesim")
    (directory / "tests").mkdir()
    os.chown(directory, 65534, 65534)
    done = subprocess.run(["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups", "--inh-caps=+dac_read_search", "--ambient-caps=+dac_read_search",
                           "./votesim", "init"], cwd=directory, capture_output=True, text=True, check=False)
    assert done.returncode == 2 and "Permission denied" in done.stderr and not (directory / "votesim.yaml").exists(), done.stderr


@pytest.mark.needs("namespaces", "root")
@pytest.mark.parametrize("options", ["size=24k", "size=100k", "nr_inodes=5", "nr_inodes=7", "nr_inodes=9"])
def test_a_full_disk_leaves_no_result_that_looks_whole(program, tmp_path, options):
    done = on_small_disk(tmp_path, options, f"{program} init; {program} test | tail -n 1; cat votesim-results/junit.xml; ls votesim-results/index.html")
    assert "cannot write" in done.stderr and "\npassed" not in done.stdout, done.stdout
    assert ("; report: " in done.stdout) == ("\nvotesim-results/index.html" in done.stdout), done.stdout
    assert "<testsuites" not in done.stdout or "a file of the results could not be written" in done.stdout, done.stdout


@pytest.fixture
def logs_password(tmp_path):
    with open(f"{ROOT}/scenarios/programs/gate.c", encoding="utf-8") as source:
        text = source.read().replace('puts(quorate ? "serving" : "paused");',
                                     'quorate ? printf("serving postgres://app:%s@db\\n", getenv("SHOWN")) : puts("paused");')
    subprocess.run(["cc", "-include", "stdlib.h", "-x", "c", "-", "-lvotequorum", "-o", tmp_path / "gate"], input=text, text=True, check=True)
    return tmp_path


@pytest.mark.needs("virtual nodes", "corosync's client libraries")
def test_init_writes_no_value_of_a_variable(program, logs_password):
    done = votesim(program, "init", "--", "./gate", cwd=logs_password, env=os.environ | {"SHOWN": "correcthorsebattery"}, timeout=300)
    written = (logs_password / "votesim.yaml").read_text()
    assert yaml.safe_load(written)["vars"] == {"active": "serving postgres", "inactive": "paused"}
    assert "horse" not in written + done.stdout


@pytest.mark.parametrize("variable, value", [("DB_PASSWORD", "made-up"), ("api_token", "made-up"), ("DATABASE", "postgres://app:made-up@db")])
def test_init_refuses_a_secret_on_its_command_line(program, tmp_path, variable, value):
    done = votesim(program, "init", "--", "true", f"--login={value}", cwd=tmp_path, env=os.environ | {variable: value})
    assert done.returncode == 2 and f"word 2 after -- has the value of ${variable}" in done.stderr and "made-up" not in done.stderr
    assert not list(tmp_path.iterdir())
