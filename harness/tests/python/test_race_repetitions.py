"""pytest repeats a test whose programs use corosync in each outcome of its races."""

import pytest

from harness.mutation import roles
from harness.tests.python.test_plugin import outcomes, run_pytest

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

TESTS = '''
import pytest
import votesim

ROLE = {"program": "app", "from": "leading", "until": "standby", "holders": "one", "within": "60s"}

def keys(arguments, *tags):
    return {"nodes": 3, "programs": {"app": {"node": "all", "boot": True, "run": f"./keeper {arguments}"}}, "tags": ["inherited-needs_quorum", *tags]}

@pytest.fixture(autouse=True)
def count(request):
    with open("runs", "a") as file:
        print(request.node.name, file=file)

def cut(cluster, duration):
    cluster.start()
    cluster.wait("20s")
    cluster.step({"isolate": {"node": 3, "for": duration}})
    cluster.wait("70s")
    return [line.text for line in cluster.output("app", 1)]

def test_sound(votesim_cluster):
    assert cut(votesim_cluster(**keys(""), needs_quorum=ROLE), "4500ms")[-1] == "leading"

def test_without_a_race(votesim_cluster):
    assert cut(votesim_cluster(**keys("once"), needs_quorum=ROLE), "30s") == ["leading"]

def test_assertion(votesim_cluster):
    assert cut(votesim_cluster(**keys("once")), "4500ms")[-1] == "leading"

def test_accepted_assertion(votesim_cluster):
    assert cut(votesim_cluster(**keys("", "undecided"), needs_quorum=ROLE), "4500ms") == ["leading"]

def test_violation_behind_an_accepted_assertion(votesim_cluster):
    assert cut(votesim_cluster(**keys("once", "undecided"), needs_quorum=ROLE), "4500ms") == ["leading"]

@pytest.fixture
def own():
    with votesim.Cluster(**keys("once"), needs_quorum=ROLE) as cluster:
        yield cluster

def test_violation_in_a_fixture(own):
    cut(own, "4500ms")

def test_shared_directory(votesim_cluster, tmp_path):
    cut(votesim_cluster(**keys(""), needs_quorum=ROLE, share=tmp_path), "4500ms")
'''


@pytest.fixture(scope="module")
def suite(tmp_path_factory):
    directory = tmp_path_factory.mktemp("races")
    roles.build(directory)
    (directory / "test_races.py").write_text(TESTS)
    return run_pytest(directory), (directory / "runs").read_text().split()


@pytest.mark.parametrize("name, outcome, runs", [
    ("sound", "PASSED", 6), ("without_a_race", "PASSED", 2), ("assertion", "FAILED", 3), ("accepted_assertion", "PASSED", 6),
    ("violation_behind_an_accepted_assertion", "FAILED", 3), ("violation_in_a_fixture", "FAILED", 3), ("shared_directory", "FAILED", 1),
])
def test_a_test_runs_in_each_outcome_until_one_fails(suite, name, outcome, runs):
    output, names = suite
    assert (outcomes(output)[f"test_{name}"], names.count(f"test_{name}")) == (outcome, runs), output


def test_the_report_names_the_race_and_its_choices(suite):
    assert suite[0].count("(outage-near-limit). This occurs in another outcome\nchoices: {outage: {0: 1}}") == 3, suite[0]
    assert "This test cannot be repeated in the other outcomes" in suite[0]
