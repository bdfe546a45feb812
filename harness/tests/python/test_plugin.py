"""The pytest plugin, the example suite and the manual's examples, each in a pytest process of its own."""

import os
import pathlib
import re
import shutil
import subprocess
import sys

import pytest

from harness import support
from harness.tools.generate.documents import blocks

EXAMPLE = pathlib.Path(support.ROOT, "harness/examples/pytest")
SOURCE_TREE = {"PYTHONPATH": f"{support.BUILD}/python"}
ONLY_THIS_PLUGIN = {**SOURCE_TREE, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
TESTS = """
import pytest

def test_assert(votesim_cluster):
    cluster = votesim_cluster(nodes=3)
    cluster.start()
    cluster.partition([1, 2], [3])
    assert cluster.quorate(3)

def test_expect(votesim_cluster):
    votesim_cluster(nodes=3).start(1, expect={"quorate": {1: True}})

def test_final(votesim_cluster):
    votesim_cluster(nodes=3, findings=["I2"]).start()

@pytest.fixture
def app(votesim_cluster):
    cluster = votesim_cluster(nodes=2, quorum={"two_node": 1}, tags=["H3"])
    cluster.start()
    yield (app := cluster.trackstart(1))
    app.finalize()

def test_hazard(app):
    app.cluster.partition([1], [2])
"""
SCENARIOS = """
scenario: split*
tags: [network, two words, timeout]
matrix: {n: [3, 4]}
cluster: {nodes: "${n}"}
steps: [{start: all}, {partition: [[1, 2]], expect: {quorate: {1: true}}}]
---
scenario: two-node
tags: [H3]
cluster: {nodes: 2, quorum: {two_node: 1}}
steps: [{start: all}, {partition: [[1]], expect: {quorate: {1: true}}}]
"""


def run_pytest(directory, *arguments, environment=ONLY_THIS_PLUGIN, python=sys.executable):
    plugin = ["-p", "votesim.pytest_plugin"] if environment is ONLY_THIS_PLUGIN else []
    done = subprocess.run([python, "-m", "pytest", "--strict-markers", "-rA", f"--basetemp={directory}/tmp", *plugin, *arguments], cwd=directory,
                          env={**support.CLEAN, "COLUMNS": "200", **environment}, capture_output=True, text=True)
    return done.stdout + done.stderr


def outcomes(output):
    return {name: outcome for outcome, name in re.findall(r"^(PASSED|FAILED|ERROR) \S*?test_\w+\.\w+::(\S+)", output, re.M)}


@pytest.fixture(scope="module")
def suite(tmp_path_factory):
    directory = tmp_path_factory.mktemp("suite")
    for name, text in {"test_api.py": TESTS, "test_runs.yaml": SCENARIOS, "other.yaml": SCENARIOS.replace("tags: [H3]\n", "")}.items():
        (directory / name).write_text(text)
    return directory


@pytest.fixture(scope="module")
def output(suite):
    return run_pytest(suite, "--votesim-seed=7", "--votesim-save=saved", "--junitxml=junit.xml")


def test_each_test_and_each_run_has_one_outcome(output):
    assert outcomes(output) == {"test_assert": "FAILED", "test_expect": "FAILED", "test_final": "FAILED", "test_hazard": "PASSED",
                                "split*[n=3]": "PASSED", "split*[n=4]": "FAILED", "two-node": "PASSED"}
    assert "4 failed, 3 passed, 2 warnings" in output and output.count("VotesimWarning: HAZARD H3") == 2


def test_a_failure_shows_the_verdict_and_a_scenario_that_reproduces_it(suite, output):
    assert "no rule and no expectation has failed" in output and "  - partition: [[1, 2], [3]]\n" in output
    assert "seed: 7" in (suite / "saved/test_assert/session.yaml").read_text()
    assert "saved/test_assert/session.yaml" in (suite / "junit.xml").read_text()
    assert "cluster.py" not in output
    commands = re.findall(r"^ *reproduce (.*)", output.partition("warnings summary")[0], re.M)
    assert [subprocess.run(command, shell=True, cwd=suite, capture_output=True).returncode for command in commands] == [0, 1, 1, 1]
    assert "--seed 7" in commands[-1]


def test_tags_select_runs_of_a_named_file_and_an_undeclared_hazard_fails(suite):
    output = run_pytest(suite, "other.yaml", "-m", "votesim and not (network and two_words and tag_timeout)")
    assert "FAILED other.yaml::two-node" in output and "1 failed, 2 deselected" in output


def test_a_file_with_an_error_is_a_collection_error(tmp_path):
    (tmp_path / "test_bad.yaml").write_text("scenario: bad\ncluster: {nodes: 3}\nsteps: [{strat: all}]\n")
    output = run_pytest(tmp_path)
    assert re.search(r"ERROR collecting test_bad.yaml _+\ntest_bad.yaml:3:\d+: .*'start'", output) and "Traceback" not in output


UNCHECKED = """
import pytest, votesim

def loses_quorum():
    cluster = votesim.Cluster(nodes=3, always={"quorate": {1: True}})
    cluster.start()
    cluster.crash(2, 3)

def test_never_closed():
    loses_quorum()

@pytest.fixture
def forgotten():
    loses_quorum()

def test_fixture(forgotten):
    pass

def test_last_step_begun(votesim_cluster):
    def on_callback(callback):
        assert callback.quorate is not False
    cluster = votesim_cluster(nodes=3)
    cluster.start()
    cluster.trackstart(1, on_callback=on_callback)
    cluster.crash(2, 3, begin=True)
"""


def test_no_cluster_and_no_callback_escapes_the_checks(tmp_path):
    (tmp_path / "test_unchecked.py").write_text(UNCHECKED)
    assert outcomes(run_pytest(tmp_path)) == {"test_never_closed": "FAILED", "test_fixture": "ERROR", "test_last_step_begun": "FAILED"}


def test_coverage_counts_the_clusters_and_runs_that_were_tests_and_applies_a_threshold(tmp_path):
    (tmp_path / "test_api.py").write_text(TESTS)
    (tmp_path / "test_runs.yaml").write_text(SCENARIOS)
    command = [sys.executable, "-m", "pytest", "-p", "votesim.pytest_plugin", "-k", "hazard or two-node", "--votesim-coverage", "out"]
    for minimum, status in (("flags=1", 0), ("flags=90", 1)):
        done = subprocess.run([*command, "--votesim-coverage-min", minimum], cwd=tmp_path, env={**support.CLEAN, **ONLY_THIS_PLUGIN},
                              capture_output=True, text=True)
        summary = "2 passed, but coverage is too low" if status else "all passed"
        assert done.returncode == status and f"2 runs of 2 files: {summary}" in done.stdout and "flag coverage: " in done.stdout, done.stdout
    assert (tmp_path / "out/coverage.html").exists()


@pytest.mark.parametrize("programs", [False, pytest.param(True, marks=pytest.mark.needs("virtual nodes"))], ids=["simulated", "programs"])
def test_the_examples_of_the_manual_pass(tmp_path, programs):
    examples = [text for language, _, text in blocks("reports/manual/pytest.md") if language == "python" and ("programs=" in text) == programs]
    (tmp_path / "test_manual.py").write_text("\n".join(examples))
    if programs:
        subprocess.run(["cc", EXAMPLE / "elector.c", "-o", tmp_path / "elector", "-lvotequorum"], check=True)
    assert len(examples) > 3 * (not programs) and f" {len(examples)} passed in" in run_pytest(tmp_path)


@pytest.mark.needs("time")
def test_the_entry_point_and_the_option_load_one_plugin_also_with_xdist(suite):
    output = run_pytest(suite, "-n2", "-p", "votesim.pytest_plugin", "--votesim-seed=7", environment=SOURCE_TREE)
    assert "4 failed, 3 passed, 2 warnings" in output and "seed: 7" in output


@pytest.mark.needs("corosync")
def test_the_real_option_applies_to_clusters_and_files(suite):
    support.need("corosync", "corosync")
    output = run_pytest(suite, "--votesim-real", "-k", "test_assert or (split and 4)")
    assert "2 failed" in output and len(re.findall(r"^ *reproduce .* --real ", output, re.M)) == 2


@pytest.mark.needs("Hypothesis")
def test_the_example_passes_and_fails_if_the_store_ignores_a_loss_of_quorum(tmp_path):
    pytest.importorskip("hypothesis")
    with_programs = ("test_failover.py", "test_elections.py", "test_tickets.py")
    shutil.copytree(EXAMPLE, tmp_path, dirs_exist_ok=True, ignore=shutil.ignore_patterns("__pycache__", ".*", *with_programs))
    assert " 4 passed in" in run_pytest(tmp_path, environment=SOURCE_TREE)
    store = tmp_path / "store.py"
    store.write_text(store.read_text().replace("self.writable = bool(", "self.writable |= bool("))
    output = run_pytest(tmp_path, environment=SOURCE_TREE)
    assert "2 failed, 2 passed" in output and "Falsifying example" in output and output.count("\nreproduce ") == 2


@pytest.mark.full("Hypothesis starts a hundred clusters")
def test_the_example_finds_and_shrinks_the_defect_of_its_daemon(tmp_path):
    shutil.copytree(EXAMPLE, tmp_path, dirs_exist_ok=True, ignore=shutil.ignore_patterns("__pycache__", ".*"))
    output = run_pytest(tmp_path, "-n2", "--runxfail", "test_elections.py", environment=SOURCE_TREE)
    steps = re.findall(r"^E +state\.(isolate|heal|wait)\(", output, re.M)
    assert "1 failed, 1 passed" in output and steps == ["isolate", "heal", "wait"] and "elector on node 2" in output, output


def check_installation(directory, environment, python=sys.executable):
    directory.mkdir()
    for name in ("store.py", "test_store.py", "test_partitions.yaml", "conftest.py", "elector.c", "test_failover.py"):
        shutil.copy(EXAMPLE / name, directory)
    assert " 5 passed in" in run_pytest(directory, environment=environment, python=python)
    found = subprocess.run([python, "-c", "import votesim; print(votesim.library_path(), votesim.program_path())"], cwd=directory,
                           env={**support.CLEAN, **environment}, capture_output=True, text=True, check=True).stdout.split()
    assert [path.startswith(str(directory.parent)) for path in found] == [True, True]


@pytest.mark.release("an installation")
def test_make_install_with_destdir_and_a_multiarch_libdir(tmp_path):
    subprocess.run(["make", "install", f"DESTDIR={tmp_path}", "prefix=/usr", "libdir=/usr/lib/multiarch"], cwd=support.ROOT,
                   env={**os.environ, "MAKEFLAGS": ""}, check=True, capture_output=True)
    check_installation(tmp_path / "suite", {"PYTHONPATH": f"{tmp_path}/usr/lib/python3/dist-packages"})


@pytest.mark.full("a build of its own")
def test_pip_installs_from_a_git_url(tmp_path):
    subprocess.run([sys.executable, "-m", "venv", "--system-site-packages", "--without-pip", tmp_path / "venv"], check=True)
    python = tmp_path / "venv/bin/python"
    subprocess.run([python, "-m", "pip", "install", "--no-build-isolation", "--no-index", "--no-cache-dir",
                    f"git+file://{support.ROOT}#subdirectory=harness"], env={**os.environ, "GNUMAKEFLAGS": "OPT=-O0"}, check=True)
    site, = tmp_path.glob("venv/lib/*/site-packages")
    assert sorted(path.name.partition("-")[0] for path in site.iterdir()) == ["votesim", "votesim"]
    metadata, = site.glob("votesim-*.dist-info")
    assert sorted(path.name for path in (metadata / "licenses").iterdir()) == ["LICENSE", "html-report", "libxxhash"]
    assert "Root-Is-Purelib: false\nTag: py3-none-linux_" in (metadata / "WHEEL").read_text()
    check_installation(tmp_path / "suite", {}, python)
    assert support.votesim(str(tmp_path / "venv/bin/votesim"), "--version").stdout.startswith("votesim ")
    schema = support.votesim(str(tmp_path / "venv/bin/votesim"), "new", "--nodes", "1").stdout.partition("\n")[0].partition("$schema=")[2]
    assert schema.startswith(str(site.resolve())) and os.path.isfile(schema)
    examples = shutil.copytree(f"{support.ROOT}/harness/examples/cmocka", tmp_path / "cmocka")
    subprocess.run("cc *.c $(../venv/bin/votesim --cflags --libs) -lvotesim-services -lcmocka && ./a.out", shell=True, cwd=examples, check=True)
    subprocess.run(["make", "check"], cwd=examples, env={**support.CLEAN, "PKG_CONFIG_PATH": f"{site}/votesim/bundled/lib/pkgconfig"}, check=True)
    for arguments in (["init"], ["test"], ["help", "steps"]):
        assert support.votesim(str(tmp_path / "venv/bin/votesim"), *arguments, cwd=examples).returncode == 0


def test_each_row_of_a_matrix_is_a_test(tmp_path):
    (tmp_path / "test_rows.yaml").write_text("scenario: rows\nmatrix: {case: [{up: [1, 2], quorate: true}, {up: [1], quorate: true}]}\ncluster: {nodes: 3}\n"
                                             "steps: [{start: '${case.up}', expect: {quorate: '${case.quorate}'}}]\n")
    output = run_pytest(tmp_path)
    assert re.search(r"PASSED test_rows.yaml::rows ?\[case.up=\[1,2\]\]", output) and "1 failed, 1 passed" in output, output


def test_a_failure_shows_repeated_steps_once(tmp_path):
    (tmp_path / "test_poll.py").write_text("def test_it(votesim_cluster):\n    cluster = votesim_cluster(nodes=1)\n    cluster.start()\n"
                                           "    for _ in range(20):\n        cluster.wait('1s')\n    assert False\n")
    assert "  - wait: 1s\n  # ... 19 more times\n" in run_pytest(tmp_path)
