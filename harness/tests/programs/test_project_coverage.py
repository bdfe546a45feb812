"""A whole project goes through the sample job, and lcov checks the sum."""

import json
import shutil
import subprocess

import jsonschema
import pytest

from harness.support import ROOT, need, npm, votesim
from harness.tests.project.test_jobs import ci_step
from harness.tests.reports.test_coverage_sum import counts

pytestmark = pytest.mark.release("CMake, lcov and a browser")

LCOV = "lcov -q --rc lcov_branch_coverage=1"
PROBE = "--log /var/log/warden.log --active active --inactive inactive -- ../build/warden"


def shell(command, directory):
    subprocess.run(command, shell=True, cwd=directory, check=True, stdout=subprocess.DEVNULL)


@pytest.fixture(scope="module")
def results(program, tmp_path_factory):
    need("cmake", "cmake")
    need("lcov", "lcov")
    tree = tmp_path_factory.mktemp("project") / "warden"
    shutil.copytree(f"{ROOT}/harness/tests/data/project", tree)
    shell("cmake -B ../build && cmake --build ../build && ../build/unit && mkdir votesim-results", tree)
    shell(f"{LCOV} -c -d ../build -o votesim-results/unit.info", tree)
    done = ci_step("run", program, tree, PROGRAMS="true", PROBE=PROBE, COVERAGE_MIN="lines=95 functions=100", OPTIONS="--coverage-exclude 'third_party/*'")
    assert done.returncode == 0 and "warning" not in done.stderr, done.stdout + done.stderr
    shell(f"{program} probe -q --coverage parts/probe {PROBE} && {program} run -q --programs --coverage parts/scenarios scenarios", tree)
    return tree / "votesim-results"


def test_the_sum_equals_that_of_lcov(results):
    shell(f"{LCOV} -a unit.info -a ../parts/probe/lcov.info -a ../parts/scenarios/lcov.info -o ../all.info", results)
    shell(f"{LCOV} -r ../all.info '*/third_party/*' -o ../reference.info", results)
    assert counts(results / "coverage/lcov.info") == counts(results / "../reference.info")


def test_only_the_sum_meets_the_threshold(program, results):
    for part in ("unit.info", "../parts/probe", "../parts/scenarios"):
        assert votesim(program, "coverage", "--coverage-min=lines=95", part, cwd=results).returncode == 1


def test_probe_and_the_scenarios_have_one_program(results):
    report = json.loads((results / "coverage/coverage.json").read_text())
    with open(f"{ROOT}/reports/coverage.schema.json") as schema:
        jsonschema.validate(report, json.load(schema))
    assert [each["name"] for each in report["programs"]] == ["app"]
    assert [each["name"] for each in report["files"]] == ["lib/role.c", "src/main.c", "tests/main.c"]


def test_the_page_in_a_browser(results):
    need("chromium", "chromium")
    subprocess.run(["node", f"{ROOT}/reports/coverage/look_program.mjs", results / "coverage/coverage.html"], cwd=npm("reports/html"), check=True)
