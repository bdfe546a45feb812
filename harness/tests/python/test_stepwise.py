"""The scenario library, fed to a cluster one step at a time, gives the hash and the verdict of the saved file."""

import contextlib
import hashlib
import itertools
import pathlib
import shlex
import subprocess

import pytest
import yaml

from harness import support
from harness.tests.sizes import small_and_large
from harness.votesim import CheckFailed, Cluster, InputError
from harness.votesim.cluster import PROGRAM_KEYS, SCENARIO_KEYS

pytestmark = [pytest.mark.needs("virtual nodes"), pytest.mark.filterwarnings("ignore::harness.votesim.VotesimWarning")]
LIBRARY = pathlib.Path(support.ROOT, "scenarios")
NODES_MAX = 5
MONITOR = {"monitor": {"node": "all", "boot": True, "run": "corosync-quorumtool -m"}}
BACKENDS = {"built-in": {"programs": MONITOR}, "seed": {"programs": MONITOR, "seed": 7}, "real-core": {"programs": MONITOR, "real_core": True},
            "real": {"programs": MONITOR, "real": True}, "real-alone": {"real": True}}


class Loader(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):
    """Leaves `on` and `off` as they are."""


Loader.add_constructor("tag:yaml.org,2002:bool", lambda _, node: node.value)


def scenarios_of(path):
    scenarios = [each for each in yaml.load_all(path.read_text(), Loader) if not {"matrix", "workload"} & each.keys()]
    return [each for each in scenarios if not isinstance(each["cluster"].get("nodes"), int) or each["cluster"]["nodes"] <= NODES_MAX]


def cuts_in(step):
    return isinstance(step, dict) and bool({"at", "after", "settle", "during"} & step.keys())


def without_expectations(scenario):
    """Most of its steps then need no replay."""
    steps = [{key: step[key] for key in step if key != "expect"} if isinstance(step, dict) else step for step in scenario["steps"]]
    return scenario | {"steps": [step for step in steps if set(step) - {"name", "at", "after", "settle"}]}


def feed(path, scenario, saved, **keys):
    """Returns the cluster; None if its backend cannot run the scenario."""
    head = {key: value for key, value in scenario.items() if key in (*SCENARIO_KEYS, *PROGRAM_KEYS, "seed")}
    steps = scenario["steps"]
    try:
        with contextlib.chdir(path.parent), contextlib.suppress(CheckFailed), Cluster(**{**scenario["cluster"], **head, **keys}) as cluster:
            for step, following in zip(steps, [*steps[1:], None]):
                with contextlib.suppress(CheckFailed):
                    cluster.step([step] if "repeat" in step else step, begin=cuts_in(following))
    except InputError as error:
        if "not with --real" in str(error):
            return None
        raise
    done = subprocess.run([word for word in shlex.split(cluster.save(saved)) if word != "-v"], capture_output=True, text=True, cwd=saved.parent)
    assert (cluster._live.hash in done.stdout, done.returncode != 0) == (True, bool(cluster.failures)), (path, done.stderr, cluster.failures)
    return cluster


@pytest.mark.parametrize("count", small_and_large(2, 40))
@pytest.mark.parametrize("backend", BACKENDS)
def test_scenarios_without_programs_of_their_own(tmp_path, backend, count):
    support.need("corosync", "corosync")
    paths = sorted(path for path in LIBRARY.rglob("*.yaml") if not str(path.relative_to(support.ROOT)).startswith(support.WITH_PROGRAMS))
    paths.sort(key=lambda path: hashlib.sha256(f"{backend} {path.name}".encode()).digest())  # a new file hardly changes the sample
    runs = ((path, scenario) for path in paths for scenario in scenarios_of(path)[:1])
    clusters = (feed(path, without_expectations(scenario) if number % 2 else scenario, tmp_path / f"{number}.yaml", **BACKENDS[backend])
                for number, (path, scenario) in enumerate(runs))
    assert len(list(itertools.islice(filter(None, clusters), count))) == count


@pytest.mark.parametrize("name", ["programs/clients.yaml", pytest.param("pacemaker/two-nodes.yaml", marks=pytest.mark.full("Pacemaker"))])
def test_scenarios_with_programs_pass(tmp_path, name):
    support.need(*(("pacemakerd", "pacemaker") if "pacemaker" in name else ("corosync-quorumtool", "corosync")))
    assert feed(LIBRARY / name, scenarios_of(LIBRARY / name)[0], tmp_path / "saved.yaml").failures == []
