"""Harmless and faulty edits of three daemons, checked without any option: `init` once, then `test`, `run --programs` and pytest."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from harness.support import ROOT, votesim

pytestmark = [pytest.mark.needs("virtual nodes", "corosync's client libraries"), pytest.mark.full("a whole probe of each edit")]

DATA = Path(ROOT, "harness/tests/data/first_project")
CHANGES = yaml.safe_load((DATA / "changes.yaml").read_text(encoding="utf-8"))
USERS_TEST = """\
def test_quorum_is_lost_and_regained(votesim_cluster):
    cluster = votesim_cluster(extends="votesim.yaml", nodes=3)
    cluster.start(expect={"within": "60s", "output": {"app@1": ["${active}"]}})
    cluster.wait(70)
    cluster.crash([2, 3], expect={"within": "60s", "output": {"app@1": ["${inactive}"]}})
    cluster.wait(70)
    cluster.start([2, 3], expect={"within": "60s", "output": {"app@1": ["${active}"]}})
    cluster.wait(70)
"""
# No general rule knows that the epoch must grow, so its maintainer writes that down.
EPOCH_SCENARIO = """\
scenario: the-epoch-survives-a-crash
extends: ../votesim.yaml
cluster: {nodes: 3}
steps:
  - start: all
    expect: {within: 60s, output: {app@1: [online in epoch 1]}}
  - crash: 1
  - start: 1
    expect: {within: 60s, output: {app@1: [online in epoch 2]}}
"""
EPOCH_TEST = """
def test_the_epoch_survives_a_crash(votesim_cluster):
    cluster = votesim_cluster(extends="votesim.yaml", nodes=3)
    cluster.start(expect={"within": "60s", "output": {"app@1": ["online in epoch 1"]}})
    cluster.crash(1)
    cluster.start(1, expect={"within": "60s", "output": {"app@1": ["online in epoch 2"]}})
"""


def build(directory, source, edit=None):
    text = (DATA / source).read_text(encoding="utf-8")
    if edit:
        assert text.count(edit[0]) == 1
        text = text.replace(*edit)
    (directory / source).write_text(text, encoding="utf-8")
    if source.endswith(".c"):
        subprocess.run(["gcc", "-g", source, "-lquorum", "-lvotequorum", "-o", "daemon"], cwd=directory, check=True)
    else:
        Path(shutil.copy(directory / source, directory / "daemon")).chmod(0o755)


def check_edit(program, directory, source, edit):
    """The results of the three interfaces, for a project that `init` has written before the edit."""
    has_epoch = source == "epoch.c"
    (directory / "state").mkdir()
    build(directory, source)
    assert votesim(program, "init", "--", "./daemon", cwd=directory, timeout=600).returncode == 0
    (directory / "test_daemon.py").write_text(USERS_TEST + EPOCH_TEST * has_epoch, encoding="utf-8")
    if has_epoch:
        (directory / "tests/epoch.yaml").write_text(EPOCH_SCENARIO, encoding="utf-8")
    build(directory, source, edit)
    files = set(directory.rglob("*"))
    results = [votesim(program, *command, cwd=directory, timeout=600) for command in (["test"], ["run", "--programs", "tests"])]
    results.append(subprocess.run([sys.executable, "-m", "pytest", "test_daemon.py"], cwd=directory, capture_output=True, text=True,
                                  env={**os.environ, "PYTHONPATH": f"{ROOT}/build/python"}, timeout=600, check=False))
    assert files <= set(directory.rglob("*")) and not list((directory / "state").iterdir())
    return [done.returncode for done in results], [done.stdout + done.stderr for done in results]


def cases(kind):
    return [pytest.param(source, change, id=f"{source}-{name}") for source, kinds in CHANGES.items() for name, change in kinds[kind].items()]


@pytest.mark.parametrize("source, edit", cases("harmless"))
def test_a_harmless_edit_passes(program, tmp_path, source, edit):
    statuses, outputs = check_edit(program, tmp_path, source, edit)
    assert statuses == [0, 0, 0], "\n".join(outputs)


@pytest.mark.parametrize("source, defect", cases("defects"))
def test_a_defect_fails_with_its_cause(program, tmp_path, source, defect):
    statuses, outputs = check_edit(program, tmp_path, source, defect["edit"])
    failed = {name for name, status in zip(("test", "run", "pytest"), statuses) if status in (1, 2)}
    assert {"test", *defect.get("also", ())} <= failed, "\n".join(outputs)
    assert defect["words"] in outputs[0], outputs[0]
