"""pytest repeats a test whose boot programs use corosync in the other order of their start and their nodes' joins."""

import re
import subprocess

import pytest

from harness.tests.programs.test_boot_race import clients  # noqa: F401
from harness.tests.python.test_plugin import outcomes, run_pytest

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

TESTS = '''
import pytest
import votesim

def app(flags):
    return {"app": {"node": "all", "boot": True, "run": f"CLIENTS/{flags}"}}

@pytest.fixture(autouse=True)
def count(request):
    with open("runs", "a") as file:
        print(request.node.name, file=file)

def serves(cluster):
    cluster.start()
    cluster.wait_until(lambda: "active" in cluster.output("app", 3))

def test_sound(votesim_cluster, tmp_path):
    (tmp_path / "new").mkdir()
    serves(votesim_cluster(nodes=3, programs=app("CHANGES")))

def test_faulty(votesim_cluster):
    serves(votesim_cluster(nodes=3, programs=app("CHANGES_ONLY")))

def test_faulty_in_a_block():
    with votesim.Cluster(nodes=3, programs=app("CHANGES_ONLY")) as cluster:
        serves(cluster)

@pytest.fixture
def started():
    with votesim.Cluster(extends="base.yaml", nodes=3, programs=app("CHANGES_ONLY")) as cluster:
        cluster.start()
        yield cluster

def test_faulty_in_a_fixture(started):
    assert "active" in started.output("app", 3)

def test_faulty_if_early(votesim_cluster):
    cluster = votesim_cluster(nodes=3, programs=app("CHANGES"), choices={"boot": {"all": 1}})
    cluster.start()
    assert "idle" not in cluster.output("app", 3)

def test_faulty_with_the_tag(votesim_cluster):
    serves(votesim_cluster(nodes=3, programs=app("CHANGES_ONLY"), tags=["undecided"]))

def test_accepted(votesim_cluster):
    serves(votesim_cluster(nodes=3, programs=app("CHANGES_ONLY"), tags=["undecided"], choices={"boot": {"all": 0}}))

def test_without_corosync(votesim_cluster):
    votesim_cluster(nodes=3, programs={"app": {"node": "all", "boot": True, "run": "sleep 1000"}}).start()

def test_shared_directory(votesim_cluster, tmp_path):
    serves(votesim_cluster(nodes=3, programs=app("CHANGES"), share=tmp_path))

@pytest.fixture(scope="module")
def wide():
    with votesim.Cluster(nodes=3) as cluster:
        yield cluster

def test_cluster_of_the_module(votesim_cluster, wide):
    wide.start()
    serves(votesim_cluster(nodes=3, programs=app("CHANGES")))
'''


@pytest.fixture(scope="module")
def suite(tmp_path_factory, clients):  # noqa: F811
    directory = tmp_path_factory.mktemp("boot")
    (directory / "test_boot.py").write_text(TESTS.replace("CLIENTS", str(clients)))
    (directory / "base.yaml").write_text("choices: {order: {0: 1}}\n")
    return run_pytest(directory), (directory / "runs").read_text().split()


@pytest.mark.parametrize("name, outcome, runs", [
    ("sound", "PASSED", 2), ("faulty", "FAILED", 2), ("faulty_in_a_block", "FAILED", 2), ("faulty_in_a_fixture", "FAILED", 2),
    ("faulty_if_early", "FAILED", 2), ("faulty_with_the_tag", "FAILED", 2), ("accepted", "PASSED", 2), ("without_corosync", "PASSED", 1),
    ("shared_directory", "PASSED", 1), ("cluster_of_the_module", "PASSED", 1),
])
def test_a_test_runs_again_only_if_it_has_left_an_order_unchecked(suite, name, outcome, runs):
    output, names = suite
    assert (outcomes(output)[f"test_{name}"], names.count(f"test_{name}")) == (outcome, runs), output


def test_the_report_names_the_order_and_its_scenario_repeats_it(suite):
    output = suite[0]
    assert (output.count("fails if it starts after the join"), output.count("fails if it starts before the join")) == (4, 1), output
    assert "InputError" not in output and "5 failed, 5 passed" in output
    done = subprocess.run(re.search(r"^reproduce (.*)", output, re.M)[1], shell=True, capture_output=True, text=True, check=False)
    assert "app@3 begins" in done.stdout and "active" not in re.findall(r"app@3.*", done.stdout)[-1], done.stdout + done.stderr
