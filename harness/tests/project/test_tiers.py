"""Tiers, skips and durations, tested on small suites that use this suite's conftest.py."""

import glob
import os
import re
import subprocess
import sys

import pytest

from harness.tests import skips
from harness.support import ROOT

pytestmark = pytest.mark.needs("the developers' tools")
NEEDS = '@pytest.mark.needs("a tool")\n'


@pytest.fixture
def suite(tmp_path):
    def run(text: str, *options: str, name: str = "test_small.py") -> subprocess.CompletedProcess:
        (tmp_path / name).write_text(f"import pytest\n{text}")
        command = [sys.executable, "-m", "pytest", "-p", "harness.tests.conftest", "-c", f"{ROOT}/harness/pytest.ini", "--rootdir", ".", *options, name]
        return subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, env={**os.environ, "PYTHONPATH": ROOT})
    return run


SKIPS = f"""
{NEEDS}def test_in_the_test():
    pytest.skip("no tool")

@pytest.mark.skipif(True, reason="no tool")
def test_by_a_mark():
    pass

@pytest.fixture
def tool():
    pytest.skip("no tool")

{NEEDS}def test_in_a_fixture(tool):
    pass

{NEEDS}@pytest.mark.parametrize("case", [])
def test_without_cases(case):
    pass
"""


def test_skips_are_listed_where_they_are_allowed(suite):
    done = suite(SKIPS)
    assert done.returncode == 0 and "NOT TESTED: no tool\n" in done.stdout and "4 skipped" in done.stdout


@pytest.mark.parametrize("workers", ["0", "1"])
def test_every_kind_of_skip_fails_in_ci(suite, workers):
    done = suite(SKIPS, "--fail-on-skip", "-n", workers)
    assert done.returncode == 1 and "1 failed, 3 errors" in done.stdout, done.stdout
    assert f"NOT TESTED: no tool; {skips.LIST} does not allow that" in done.stdout


def test_a_skipped_module_fails_in_ci(suite):
    done = suite('pytest.importorskip("no_such_module")\n', "--fail-on-skip")
    assert done.returncode == pytest.ExitCode.INTERRUPTED and "NOT TESTED: could not import 'no_such_module'" in done.stdout


def test_a_test_of_the_first_tier_is_never_skipped(suite):
    done = suite('def test_it():\n    pytest.skip("no tool")\n')
    assert done.returncode == 1 and "it needs more than votesim" in done.stdout


@pytest.mark.parametrize("reason, status", [("VOTESIM_CIBS names no folder", 0), ("Pacemaker is not here", 1)])
def test_a_listed_skip_passes_only_for_its_reason(suite, reason, status):
    text = f'{NEEDS}def test_a_known_cib_comes_out_the_same():\n    pytest.skip("{reason}")\n'
    assert suite(text, "--fail-on-skip", name="test_cib_known.py").returncode == status


def test_the_list_names_tests_and_reasons_that_exist():
    assert 0 < len(skips.allowed()) <= 5
    for pattern, reason in skips.allowed():
        file, _, test = pattern.partition("::")
        with open(glob.glob(f"{ROOT}/harness/tests/*/{file}")[0], encoding="utf-8") as source:
            text = source.read()
        assert f"def {test.rstrip('*')}(" in text and f'"{reason}"' in text, pattern


def test_each_test_is_in_one_tier(suite):
    with open(f"{ROOT}/Makefile", encoding="utf-8") as file:
        first, gate = re.findall(r'\$\(PYTEST\).* -m "(.*)"', file.read())
    marks = {"plain": "", "needs": NEEDS, "builds": '@pytest.mark.builds("build-x")\n', "full": '@pytest.mark.full("why")\n',
             "real_time": "@pytest.mark.real_time\n", "release": '@pytest.mark.release("why")\n'}
    text = "".join(f"{mark}def test_{name}():\n    pass\n" for name, mark in marks.items())
    selected = [re.findall(r"::test_(\w+)", suite(text, "--collect-only", "-m", tier).stdout) for tier in (first, gate)]
    assert selected == [["plain"], ["needs", "builds"]]


def test_durations_are_written_longest_first(suite, tmp_path):
    text = "import time\ndef test_fails():\n    assert False\ndef test_computes():\n    end = time.process_time() + 0.3\n" \
           "    while time.process_time() < end:\n        pass\n"
    suite(text, "-n", "1", "--durations-file", "out/durations.tsv")
    head, *rows = [line.split("\t") for line in (tmp_path / "out/durations.tsv").read_text().splitlines()]
    assert head == ["wall_s", "cpu_s", "outcome", "test"]
    assert {row[3]: row[2] for row in rows} == {"test_small.py::test_computes": "passed", "test_small.py::test_fails": "failed"}
    assert float(rows[0][0]) >= float(rows[1][0])
    assert next(float(row[1]) for row in rows if row[2] == "passed") >= 0.25


def test_no_test_builds_what_it_runs():
    """A test must request its build with the `builds` mark."""
    found = []
    for path in glob.glob(f"{ROOT}/harness/**/test_*.py", recursive=True):
        with open(path, encoding="utf-8") as file:
            if re.search(r"support import .*\bmake\b|support\.make\(", file.read()) and path != __file__:
                found.append(path)
    assert found == []


SHARED = r"""
@pytest.fixture(scope="module", params=["two\nlines", ["a list"]])
def shared(request):
    open(f"made-{request.param_index}", "x").close()

@pytest.mark.parametrize("number", range(4))
def test_it(shared, number):
    pass
"""


def test_a_shared_fixture_with_any_parameter_is_made_once_and_leaves_ids_on_one_line(suite, tmp_path):
    done = suite(SHARED, "--durations-file=./table", "--dist=loadgroup", "-n", "2")
    assert done.returncode == 0, done.stdout
    assert len((tmp_path / "table").read_text().splitlines()) == 1 + 8


def test_the_shards_run_each_test_once_and_keep_a_shared_fixture_together(suite):
    text = SHARED + '@pytest.mark.parametrize("number", range(20))\ndef test_alone(number):\n    pass\n'
    runs = [suite(text, "-rp", f"--shard={number}/3") for number in (1, 2, 3)]
    passed = [re.findall(r"^PASSED (.*)", done.stdout, re.M) for done in runs]
    assert [done.returncode for done in runs] == [0, 0, 0] and len(sum(passed, [])) == len(set(sum(passed, []))) == 28


@pytest.mark.parametrize("shard", ["0/2", "3/2", "2"])
def test_an_impossible_shard_is_refused(suite, shard):
    done = suite(SHARED, f"--shard={shard}")
    assert done.returncode == pytest.ExitCode.USAGE_ERROR and "--shard expects K/N" in done.stderr
