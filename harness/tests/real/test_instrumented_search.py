"""Searches with instrumented builds, and the sample job for corosync's CI that uses them."""

import os
import re
import subprocess
from pathlib import Path

import pytest
import yaml

from harness.support import ROOT, votesim
from harness.tests.real.instrumented_builds import compile_c, corosync_tree, line_of

pytestmark = [pytest.mark.needs("corosync"), pytest.mark.full]

SERVICE = """#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>
static int recover(void)
{
    int *state = malloc(sizeof *state);
    free(state);
    return *state; /* only after a crash */
}
int main(void)
{
    if (open("/var/tmp/service.state", O_CREAT | O_EXCL, 0600) < 0)
        recover();
    pause();
}
"""
SERVED = """scenario: s
cluster: {nodes: 1}
programs: {service: {node: 1, run: [./service]}}
steps: [start: all, run: service, wait: 1s, {wait: 1s, expect: {exit: {service: running}}}]
"""
PROBE = """#include <stddef.h>
static int sent;
static void on_send(size_t size)
{
    sent++;
}
static void on_exit_path(void)
{
}
"""
ALONE = "scenario: s\ncluster: {nodes: 2}\ntotem: {transport: udpu}\nsteps:\n  - start: 1\n    expect: {quorate: {1: false}}\n"


def test_a_search_is_guided_and_groups_reports_by_place(program, tmp_path):
    (tmp_path / "service.c").write_text(SERVICE, encoding="utf-8")
    (tmp_path / "s.yaml").write_text(SERVED, encoding="utf-8")
    compile_c(tmp_path, "gcc --coverage -fsanitize=address", "-o", "service", "service.c")
    search = ("swarm", "--programs", "--runs", "24", "s.yaml")
    done = votesim(program, *search, "--coverage", "out", "-o", "found", cwd=tmp_path, timeout=300)
    line = line_of(SERVICE, "only after a crash")
    assert done.returncode == 1 and ": 1 finding\n" in done.stdout, done.stdout + done.stderr
    assert f"heap-use-after-free in recover at service.c:{line}\n" in done.stdout and "\n   #1 main at service.c:" in done.stdout
    [guided] = re.findall(r"^The search was guided by code coverage, and reached \d+ of \d+ edges\.$", done.stdout, re.MULTILINE)
    assert re.search(rf"^DA:{line_of(SERVICE, 'recover();')},[1-9]", (tmp_path / "out/lcov.info").read_text(encoding="utf-8"), re.MULTILINE)
    [found] = (tmp_path / "found").glob("*.yaml")
    assert "rule      asan" in votesim(program, "run", "--programs", str(found), cwd=tmp_path).stderr
    accepted = votesim(program, *search, "-j", "2", "--known", "asan", cwd=tmp_path, timeout=300)
    assert accepted.returncode == 0 and guided in accepted.stdout, accepted.stdout + accepted.stderr


def test_coverage_of_a_search_needs_instrumented_code(program, tmp_path):
    (tmp_path / "s.yaml").write_text(SERVED.replace("./service", "sleep, '100'"), encoding="utf-8")
    for arguments, message in ((["swarm", "--programs", "s.yaml"], "no instrumented code ran"), (["swarm"], "needs --real"),
                               (["explore", "s.yaml"], "needs --real"), (["campaign", "--runs=1"], "needs --real"),
                               (["campaign", "--runs=1", "--programs", "s.yaml"], "no instrumented code ran")):
        done = votesim(program, *arguments, "--coverage", "out", cwd=tmp_path)
        assert (done.returncode, done.stdout) == (2, "") and message in done.stderr, done.stderr


def hits(directory: Path, line: int) -> int:
    [found] = re.findall(rf"^DA:{line},(\d+)", (directory / "lcov.info").read_text(encoding="utf-8"), re.MULTILINE)
    return int(found)


def test_a_campaign_counts_each_run_once_across_workers_and_a_resume(program: str, tmp_path: Path) -> None:
    corosync_tree(tmp_path / "corosync", "gcc --coverage", PROBE)
    search, line = ("--real=corosync", "--nodes=2", "--events=1", "--known=cpg-ghost"), line_of(PROBE, "sent++")
    assert votesim(program, "campaign", *search, "--runs=2", "-j2", cwd=tmp_path, timeout=300).returncode == 0
    done = votesim(program, "campaign", *search, "--runs=4", "-j2", "--coverage=out", cwd=tmp_path, timeout=300)
    assert done.returncode == 0 and "probe.c\neach line: out/code/index.html" in done.stdout and "coverage" not in done.stderr, done.stdout + done.stderr
    assert (tmp_path / "out/cobertura.xml").is_file() and (tmp_path / "out/code/index.html").is_file()
    assert votesim(program, "swarm", *search, "--runs=4", "--findings=all", "--coverage=whole", cwd=tmp_path, timeout=300).returncode == 0
    assert votesim(program, "swarm", "--load=all", "--findings=copy", "--coverage=runs", cwd=tmp_path).returncode == 0
    assert votesim(program, "swarm", *search, "--load=all", "--coverage=told", cwd=tmp_path).returncode == 0
    assert 0 < hits(tmp_path / "out", line) == hits(tmp_path / "runs", line) < hits(tmp_path / "whole", line) == hits(tmp_path / "told", line)


def test_a_campaign_keeps_its_report_if_coverage_fails(program: str, tmp_path: Path) -> None:
    (tmp_path / "service.c").write_text(SERVICE.replace("recover();", "(void)recover;"), encoding="utf-8")
    for name in ("a.yaml", "b.yaml"):
        (tmp_path / name).write_text(SERVED, encoding="utf-8")
    compile_c(tmp_path, "gcc --coverage", "-o", "service", "service.c")
    campaign = ("campaign", "--programs", "--runs=2", "a.yaml", "b.yaml")
    done = votesim(program, *campaign, "--coverage=service.c/out", cwd=tmp_path)
    assert done.returncode == 2 and "cannot create the directory" in done.stderr and not (tmp_path / "campaign").exists(), done.stderr
    (tmp_path / "out/a.yaml/lcov.info").mkdir(parents=True)
    done = votesim(program, *campaign, "--coverage=out", cwd=tmp_path)
    assert done.returncode == 2 and "out/a.yaml/lcov.info" in done.stderr, done.stderr
    assert (tmp_path / "campaign/a.yaml/report.html").is_file() and hits(tmp_path / "out/b.yaml", line_of(SERVICE, "O_CREAT")) >= 2


def test_the_nightly_job_for_corosync(program, tmp_path):
    """Runs the job's votesim commands on a built tree, with one node in place of the library and a short search."""
    with open(f"{ROOT}/reports/ci/github-corosync-nightly.yml", encoding="utf-8") as file:
        job = yaml.safe_load(file)
    steps = job["jobs"]["search"]["steps"]
    library, search, explore = (step["run"] for step in steps if re.search("^votesim .*--real(?!-core)", step.get("run", ""), re.M))
    tree = tmp_path / "corosync"
    corosync_tree(tree, "gcc --coverage", PROBE)
    (tmp_path / "votesim").symlink_to(program)
    (tmp_path / "scenarios/partitions").mkdir(parents=True)
    (tmp_path / "scenarios/partitions/minority-loses-quorum.yaml").write_text(ALONE, encoding="utf-8")
    environment = os.environ | job["env"] | {"PATH": f"{tmp_path}:{os.environ['PATH']}", "SCENARIOS": f"{tmp_path}/scenarios", "RUNS": "1",
                                             "GITHUB_SHA": "0", "COVERAGE": "--coverage votesim-out/search-coverage"}
    environment["KNOWN"] += " --known cpg-ghost"  # the job's development branch has the fix; this tree is a copy of a release
    for command, output in ((library, "probe.c  missing: "), (search, "guided by code coverage"),
                            (explore.replace("--step 6", "--step 0 --coverage explored"), "probe.c  missing: ")):
        done = subprocess.run(["sh", "-ec", command], cwd=tree, env=environment, capture_output=True, text=True, check=False)
        assert done.returncode == 0 and output in done.stdout, command + done.stdout + done.stderr
    assert {"library.xml", "library-coverage", "search-coverage", "report"} <= {path.name for path in (tree / "votesim-out").iterdir()}
