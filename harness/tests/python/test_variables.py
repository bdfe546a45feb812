"""Reports name an environment variable, and never give its value (reports/manual/pytest.md)."""

import pytest

from harness.tests.python.test_plugin import outcomes, run_pytest
from harness.votesim import environment

pytestmark = pytest.mark.needs("namespaces")

CONFTEST = """
import os

os.environ["DB_PASSWORD"] = "-".join(["planted", "inherited"])
"""
# The values are computed, because pytest prints the source of a failed test.
SUITE = r"""
import os
import subprocess

def fail(votesim_cluster, copies=False):
    check = '[ ${#DB_PASSWORD} = 17 ] && echo "has the password, and a token of ${#TOKEN}"; sleep 1000'
    cluster = votesim_cluster(nodes=1, programs={"app": {"node": 1, "boot": True, "run": check, "env": os.environ if copies else {}}})
    cluster.start()
    assert not cluster.output("app")

def test_inherited(votesim_cluster):
    fail(votesim_cluster)

def test_copied(votesim_cluster):
    fail(votesim_cluster, copies=True)

def test_given(votesim_cluster):
    cluster = votesim_cluster(nodes=1, programs={"app": {"node": 1, "run": "true", "env": {"TOKEN": "plan" + 'ted, "}'}}})
    cluster.start()
    assert not cluster.quorate(1)

def test_other_exception(votesim_cluster, monkeypatch):
    def refuse(*arguments, env, **keys):
        raise RuntimeError(len(env))
    monkeypatch.setattr(subprocess, "Popen", refuse)
    fail(votesim_cluster)
"""


def test_a_failed_test_names_its_variables_without_their_values(tmp_path):
    (tmp_path / "conftest.py").write_text(CONFTEST)
    (tmp_path / "test_it.py").write_text(SUITE)
    output = run_pytest(tmp_path, "--junitxml=junit.xml", "--votesim-save=saved", "-vv")
    assert list(outcomes(output).values()) == ["FAILED"] * 4
    for report in (output, (tmp_path / "junit.xml").read_text()):
        assert "planted" not in report
        assert report.count("\nvariables DB_PASSWORD: the test has set it") == 3 and "env: {TOKEN: ...}" in report
        assert "has the password, and a token of 0" in report and " environment variables" in report
    saved = {path.parent.name: path.read_text() for path in tmp_path.glob("saved/*/session.yaml")}
    assert {name: "planted" in text for name, text in saved.items()} == {"test_inherited": False, "test_copied": False, "test_given": True}


def test_only_what_a_program_inherits_anyway_leaves_its_env(monkeypatch):
    for name in ("SAME", "OTHER", "HOME", "PYTEST_OWN"):
        monkeypatch.setenv(name, "1")
    given = {"SAME": "1", "OTHER": "2", "HOME": "1", "PYTEST_OWN": "1", "NEW": "1"}
    assert environment.without_inherited({"app": {"env": given}})["app"]["env"].keys() == given.keys() - {"SAME"}
