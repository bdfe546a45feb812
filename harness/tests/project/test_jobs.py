"""The action and the sample jobs in reports/ci, on this host. `make systems` runs whole jobs on a fresh Debian."""

import json
import os
import re
import shutil
import subprocess

import pytest
import yaml
from lxml import etree

from harness.support import ROOT, need
from harness.tests.real.instrumented_builds import COROSYNC
from harness.tools.documented import find, table
from harness.tools.documented.run import run
from harness.tools.generate.documents import blocks
from harness.tools.systems import jobs, scripts

FOR_COROSYNC = "github-corosync.yml", "github-corosync-nightly.yml"
STEPS = f"{ROOT}/reports/ci/action/steps.sh"
PASSES = "scenario: {name}\ncluster: {{nodes: 2}}\nsteps:\n  - start: all\n  - trackstart: {{node: 1}}\n    expect: {{quorate: true}}\n"


def ci_step(step, program, directory, script=STEPS, service="github", **inputs):
    (directory / "bin").mkdir(exist_ok=True)
    if not (directory / "bin/votesim").exists():
        (directory / "bin/votesim").symlink_to(os.path.abspath(program))
    environment = {"PATH": f"{directory}/bin:{os.environ['PATH']}"} | {f"VOTESIM_CI_{name}": value for name, value in inputs.items()}
    if service == "github":
        environment |= {"GITHUB_ACTIONS": "true", "GITHUB_STEP_SUMMARY": str(directory / "summary")}
    return subprocess.run(["bash", script, step], cwd=directory, env=environment, capture_output=True, text=True)


def write_scenarios(directory, *names):
    directory.mkdir()
    for name in names:
        (directory / f"{name}.yaml").write_text(PASSES.format(name=name))


def names_of_runs(directory):
    return [case.get("name") for case in etree.parse(directory / "votesim-results/junit.xml").iter("testcase")]


@pytest.mark.parametrize("example", table.parameters(find.job_examples()))
def test_the_commands_of_the_nightly_job_for_corosync_work(program, tmp_path, example):
    run(example, tmp_path, program)


def test_every_other_job_runs_on_a_fresh_system():
    assert set(jobs.JOBS) == {*scripts.USERS, *FOR_COROSYNC}


@pytest.mark.parametrize("name", scripts.USERS)
def test_a_job_uses_only_inputs_and_expressions_that_exist(name):
    assert subprocess.run(["bash", "-n"], input=jobs.script(name, "/src"), text=True).returncode == 0


@pytest.mark.parametrize("text, failed, runs", [
    ("", 0, True), ("", 1, False), ("always() && inputs.set != ''", 1, True), ("${{ !cancelled() && inputs.empty != '' }}", 1, False),
    ("inputs.empty != '' || inputs.set != ''", 0, True), ("inputs.empty != '' || inputs.set != ''", 1, False),
    ("inputs.empty != '' || inputs.set == ''", 0, False), ("inputs.set != '' || inputs.set != '' && inputs.empty != ''", 0, True)])
def test_a_step_runs_by_its_condition(text, failed, runs):
    done = subprocess.run(["bash", "-c", f"failed={failed}; {jobs.condition(text, {'set': 'a b', 'empty': ''})}"], capture_output=True, text=True)
    assert (done.returncode == 0, done.stderr) == (runs, "")


def test_a_condition_that_cannot_be_translated_is_refused():
    with pytest.raises(ValueError, match="cannot evaluate"):
        jobs.condition("inputs.set == 'a' or 'b'", {"set": "a"})


@pytest.mark.parametrize("name", [*FOR_COROSYNC, "github-unit-tests.yml"])
def test_a_job_that_runs_programs_gets_virtual_nodes_from_the_action(name):
    step, = (step for step in jobs.job(name)["steps"] if step.get("uses") == jobs.ACTION)
    assert jobs.action_inputs(step)["programs"] == "true"


def test_the_script_reads_each_input_with_the_same_default():
    inputs = jobs.job_file("action/action.yml")["inputs"]
    with open(STEPS, encoding="utf-8") as file:
        text = file.read()
    defaults = dict(re.findall(r"boolean VOTESIM_CI_(\w+) (\w+)", text) + re.findall(r"\$\{VOTESIM_CI_(\w+):?-(\w*)\}", text))
    assert defaults == {name.upper().replace("-", "_"): declared["default"] for name, declared in inputs.items() if name != "artifact"}


def test_paths_and_options_may_be_quoted_and_are_never_executed(program, tmp_path):
    write_scenarios(tmp_path / "my tests", "a", "b", "c")
    done = ci_step("run", program, tmp_path, REAL_CORE="false", SCENARIOS="'my tests/[ab].yaml'\n'my tests/c.yaml'", OPTIONS="--only 'a' --only c")
    assert done.returncode == 0 and names_of_runs(tmp_path) == ["a", "c"], done.stderr
    done = ci_step("run", program, tmp_path, REAL_CORE="false", SCENARIOS="'$(touch ran)'")
    assert done.returncode == 2 and "$(touch ran)" in done.stderr and not (tmp_path / "ran").exists()


@pytest.mark.parametrize("inputs, status, message", [
    ({"STRICT": "yes"}, 2, "VOTESIM_CI_STRICT is 'yes': expected true or false"),
    ({"OPTIONS": "--only 'a"}, 2, "unmatched quote"),
    ({"SCENARIOS": "nothing/*.yaml"}, 2, "nothing/*.yaml"),
    ({"COVERAGE_MIN": "flags=100"}, 1, "100"),
])
def test_a_wrong_input_or_a_missed_minimum_fails_the_job(program, tmp_path, inputs, status, message):
    write_scenarios(tmp_path / "scenarios", "a")
    done = ci_step("run", program, tmp_path, REAL_CORE="false", **inputs)
    assert done.returncode == status and message in done.stderr, done.stderr


def test_on_gitlab_annotations_are_a_file(program, tmp_path):
    write_scenarios(tmp_path / "scenarios", "a")
    assert ci_step("run", program, tmp_path, service="gitlab", REAL_CORE="false").returncode == 0
    reports = jobs.job("gitlab.yml")["artifacts"]["reports"]
    assert list(tmp_path.glob(reports["junit"])) and json.loads((tmp_path / reports["codequality"]).read_text()) == []


@pytest.mark.needs("corosync")
def test_the_real_core_runs_also_if_a_threshold_is_missed(program, tmp_path):
    need(COROSYNC, "corosync")
    write_scenarios(tmp_path / "scenarios", "a")
    done = ci_step("run", program, tmp_path, COVERAGE_MIN="flags=100")
    assert done.returncode == 1 and names_of_runs(tmp_path) == ["a", "a [real core]", "coverage of flags"]


@pytest.mark.parametrize("inputs, status, runs, command", [
    ({}, 1, ["a", "run0"], "votesim test tests/00.yaml --only run0 -v"),
    ({"OPTIONS": "--only run0"}, 1, ["run0"], "votesim run tests/00.yaml --only run0 --strict -v"),
    ({"OPTIONS": "--shard 1/2", "COVERAGE_MIN": "flags=100"}, 0, ["a"], ""),
    ({"SCENARIOS": "more"}, 0, ["a"], ""),
    ({"SCENARIOS": "more", "COVERAGE_MIN": "flags=100"}, 1, ["a", "coverage of flags"], ""),
])
def test_a_project_needs_no_input_and_each_input_still_applies(program, tmp_path, inputs, status, runs, command):
    write_scenarios(tmp_path / "more", "a")
    write_failing(tmp_path / "tests", 1, "  - crash: 2\n    expect: {quorate: {1: true}}\n")
    (tmp_path / "votesim.yaml").write_text("test: {scenarios: [more, tests], coverage_min: {flags: 1}}\n")
    done = ci_step("run", program, tmp_path, REAL_CORE="false", **inputs)
    assert (done.returncode, names_of_runs(tmp_path)) == (status, runs) and command in done.stderr, done.stdout + done.stderr


def test_the_cache_key_follows_the_sources_and_what_is_built(program, tmp_path):
    for directory in ("core", "sim", "scenarios", "harness", "reports/ci/action"):
        (tmp_path / directory).mkdir(parents=True)
    (tmp_path / "Makefile").write_text("")
    script = shutil.copy(STEPS, tmp_path / "reports/ci/action")
    first, again, with_programs = (ci_step("key", program, tmp_path, script, **inputs).stdout for inputs in ({}, {"STRICT": "false"}, {"PROGRAMS": "true"}))
    with_packages = ci_step("key", program, tmp_path, script, PACKAGES="corosync").stdout
    (tmp_path / "votesim.yaml").write_text("")
    assert ci_step("key", program, tmp_path, script).stdout == with_programs
    (tmp_path / "sim/new.c").write_text("")
    assert first == again and len({first, with_programs, with_packages, ci_step("key", program, tmp_path, script).stdout}) == 4
    step, = (step for step in jobs.job_file("action/action.yml")["runs"]["steps"] if step.get("id") == "build")
    assert set(step["env"]) == {"VOTESIM_CI_PROGRAMS", "VOTESIM_CI_REAL_CORE", "VOTESIM_CI_PACKAGES"}


def test_the_summary_of_a_green_job_has_the_coverage(program, tmp_path):
    write_scenarios(tmp_path / "scenarios", "a")
    assert ci_step("run", program, tmp_path, REAL_CORE="false", COVERAGE_MIN="CHANGES=9 rules=1").returncode == 0
    assert re.search(r"### Coverage\n.*\| flags \| 2.3 % \| 1 of 43 \|", (tmp_path / "summary").read_text(), re.S)


def write_failing(directory, count, steps):
    directory.mkdir()
    for i in range(count):
        (directory / f"{i:02}.yaml").write_text(PASSES.format(name=f"run{i}") + steps)


@pytest.mark.needs("corosync")
@pytest.mark.parametrize("count", [6, 10, 14])
def test_a_failure_on_both_cores_is_annotated_once(program, tmp_path, count):
    need(COROSYNC, "corosync")
    write_failing(tmp_path / "scenarios", count, "  - crash: 2\n    expect: {quorate: {1: true}}\n")
    errors = re.findall("^::error.*", ci_step("run", program, tmp_path).stdout, re.M)
    if count > 10:
        assert errors.pop().endswith("::and 5 more failures: see the job log")
    assert len(set(errors)) == len(errors) == (count if count <= 10 else 9)


@pytest.mark.needs("a compiler, and corosync's client libraries")
@pytest.mark.parametrize("service", ["github", "gitlab"])
def test_the_sample_builds_a_daemon_probes_it_and_fails_if_its_coverage_falls(program, tmp_path, service):
    name = f"{service}-programs.yml"
    if service == "github":
        *_, build, action = jobs.job(name)["steps"]
        assert action == {"uses": jobs.ACTION}
        build = build["run"]
    else:
        build = jobs.job(name)["script"][0]
    write_scenarios(tmp_path / "scenarios", "a")
    source = shutil.copy(f"{ROOT}/harness/tests/data/showing/mydaemon.c", tmp_path)
    (tmp_path / "votesim.yaml").write_text("programs: {app: {node: all, run: ./mydaemon}}\ntest: {scenarios: [scenarios], coverage_min: {lines: 80}}\n")
    for status in (0, 1):
        subprocess.run(build, shell=True, cwd=tmp_path, check=True)
        done = ci_step("run", program, tmp_path, service=service)
        assert done.returncode == status and not list(tmp_path.glob("*.gcda")), done.stdout + done.stderr
        with open(source, "a", encoding="utf-8") as file:
            file.write("void untested(void)\n{\n" + 'puts("x");\n' * 5 + "}\n")
    assert "coverage of lines is" in done.stderr
    if service == "github":
        assert re.search(r"### Coverage\n\n.*\n.*\n\| lines \| 100.0 %", (tmp_path / "summary").read_text())
    else:
        issues = json.loads((tmp_path / jobs.job(name)["artifacts"]["reports"]["codequality"]).read_text())
        assert [issue["check_name"] for issue in issues] == ["coverage-min"]
        assert (tmp_path / jobs.job(name)["artifacts"]["reports"]["coverage_report"]["path"]).is_file()


@pytest.mark.parametrize("options, status", [("", 1), ("--coverage-exclude 'third party/*' --seeds 1..2", 0)])
def test_the_threshold_applies_to_the_sum_which_is_published_once(program, tmp_path, options, status):
    write_scenarios(tmp_path / "scenarios", "a")
    (tmp_path / "votesim-results").mkdir()
    (tmp_path / "votesim-results/unit.info").write_text("SF:/p/a.c\nDA:1,1\nend_of_record\nSF:/p/third party/b.c\nDA:1,0\nend_of_record\n")
    done = ci_step("run", program, tmp_path, REAL_CORE="false", COVERAGE_MIN="lines=80 flags=2", OPTIONS=options)
    summary = (tmp_path / "summary").read_text()
    assert (done.returncode, done.stdout.count("::error")) == (status, status), done.stderr
    assert summary.count("### Coverage") == summary.count("| flags |") == 1 and f"threshold 80.0 %: {'missed' if status else 'met'}" in summary


def test_the_last_job_of_the_shards_applies_the_threshold_to_their_sum(program, tmp_path):
    text, = (text for _, name, text in blocks("reports/manual/ci.md") if name == "shards.yml")
    shards, total = yaml.safe_load(text)["jobs"].values()
    assert shards["strategy"]["fail-fast"] is False
    (tmp_path / "tests").mkdir()
    for number, flags in enumerate(["CURRENT", "CHANGES", "CHANGES_ONLY", "CHANGES"]):
        (tmp_path / f"tests/{number}.yaml").write_text(PASSES.format(name=number).replace("node: 1", f"node: 1, flags: {flags}"))
    for minimum, status in ((5, 0), (100, 1)):
        (tmp_path / "votesim.yaml").write_text(f"test: {{scenarios: [tests], coverage_min: {{flags: {minimum}}}}}\n")
        shutil.rmtree(tmp_path / "shards", ignore_errors=True)
        for shard in shards["strategy"]["matrix"]["shard"]:
            inputs = {name: value.replace("${{ matrix.shard }}", str(shard)) for name, value in jobs.action_inputs(shards["steps"][-1]).items()}
            assert ci_step("run", program, tmp_path, REAL_CORE="false", OPTIONS=inputs["options"]).returncode == 0
            shutil.move(tmp_path / "votesim-results", tmp_path / total["steps"][-2]["with"]["path"] / inputs["artifact"])
        done = subprocess.run(total["steps"][-1]["run"], shell=True, cwd=tmp_path, env={"PATH": f"{tmp_path}/bin"}, capture_output=True, text=True)
        assert done.returncode == status, done.stderr
