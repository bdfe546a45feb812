"""A node that resets itself fails the run, unless `fenced` expects that."""

import re

import pytest
import yaml

from harness.mutation import roles
from harness.support import votesim
from harness.votesim import CheckFailed, Cluster

from .machine_runs import write_scenario

pytestmark = pytest.mark.needs("virtual nodes", "corosync's client libraries")

REAL = pytest.param("--real", marks=pytest.mark.needs("corosync"))
LAST_FED = r"watchdog .*last fed at \d+"


@pytest.fixture(scope="module")
def keeper(tmp_path_factory):
    directory = tmp_path_factory.mktemp("keeper")
    return str(directory / roles.build(directory))


def guards(keeper, arguments=""):
    return {"guard": {"node": "all", "boot": True, "run": f"{keeper} watchdog {arguments}"}}


def said(done):
    return " ".join((done.stdout + done.stderr).split())


@pytest.mark.parametrize("backend", ["--strict", REAL])
@pytest.mark.parametrize("arguments, steps, failure", [
    ("", [{"crash": 3}, {"wait": "1m"}], None),
    ("needs-all", [{"crash": 3}, {"wait": "1m"}], f"node-reset.*no step expects the reset of node 1 and node 2: .*{LAST_FED}"),
    ("", [{"isolate": 3, "expect": {"within": "1m", "fenced": [3]}}], None),
    ("", [{"isolate": 3}, {"wait": "1m"}, {"expect": {"fenced": [3]}}], None),
    ("", [{"isolate": 3}, {"wait": "1m", "expect": {"fenced": []}}], f"no node resets itself got a reset of node 3 .*{LAST_FED}"),
    ("needs-all", [{"isolate": 3}, {"wait": "1m", "expect": {"fenced": [3]}}], "got a reset of node 1 and node 2 and node 3"),
    ("", [{"crash": 3}, {"wait": "1m", "expect": {"fenced": [1]}}], "no node reset itself"),
])
def test_a_reset_must_be_expected(program, keeper, tmp_path, backend, arguments, steps, failure):
    write_scenario(tmp_path, [{"wait": "10s"}, *steps, {"expect": {"exit": {"guard@1": "running"}}}], {"nodes": 3}, programs=guards(keeper, arguments))
    done = votesim(program, "run", "--programs", backend, "s.yaml", cwd=tmp_path)
    assert done.returncode == bool(failure) and re.search(failure or "passed", said(done)), said(done)


def test_fenced_needs_a_program(program, tmp_path):
    write_scenario(tmp_path, [{"isolate": 3, "expect": {"fenced": [3]}}], {"nodes": 3})
    done = votesim(program, "run", "s.yaml", cwd=tmp_path)
    assert done.returncode == 2 and "only a program can reset or fence a node" in done.stderr


def test_a_later_command_may_be_the_only_program(program, tmp_path):
    arm = {"run": {"node": 1, "command": "test -f /dev/watchdog && echo > /dev/watchdog"}}
    write_scenario(tmp_path, [{"wait": "1s", "expect": {"fenced": []}}, arm, {"wait": "70s", "expect": {"fenced": [1]}}])
    done = votesim(program, "run", "--programs", "s.yaml", cwd=tmp_path)
    assert done.returncode == 0, said(done)


def test_probe_names_the_watchdog(program, keeper, tmp_path):
    def probe(*arguments):
        return votesim(program, "probe", "-q", "--only=expected-votes", "--", keeper, "watchdog", *arguments, cwd=tmp_path, timeout=300)
    assert probe().returncode == 0
    done = probe("needs-all")
    assert done.returncode == 1 and re.search(f"early-exit.*{LAST_FED}|{LAST_FED}.*early-exit", said(done)), said(done)


def test_init_expects_the_resets_that_it_has_seen(program, keeper, tmp_path):
    assert votesim(program, "init", "--", keeper, "watchdog", cwd=tmp_path, timeout=300).returncode == 0
    steps = yaml.safe_load((tmp_path / "tests/quorum.yaml").read_text())["steps"]
    assert [step["expect"]["fenced"] for step in steps if "fenced" in step.get("expect", {})] == [[1]]
    done = votesim(program, "test", "tests", cwd=tmp_path, timeout=300)
    assert done.returncode == 0, said(done)


def test_a_python_test_expects_a_reset_or_fails(keeper):
    def isolate(**expect):
        with Cluster(nodes=3, programs=guards(keeper)) as cluster:
            cluster.start()
            cluster.wait(10)
            cluster.isolate(3)
            cluster.wait(60)
            cluster.expect(exit={"guard@1": "running"}, **expect)
    isolate(fenced=[3])
    with pytest.raises(CheckFailed, match="no step expects the reset of node 3"):
        isolate()
