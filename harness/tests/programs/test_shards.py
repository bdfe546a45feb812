"""probe -x, and --shard of probe and run."""

import json
import subprocess

import pytest

from harness.support import ROOT, votesim

from .client_programs import CLIENTS, build_client
from .test_finding_ids import FEW, ids
from .test_probe import ROLE, probe

needs_nodes = pytest.mark.needs("virtual nodes", "corosync's client libraries")


def listed(program, *words, cwd=ROOT):
    return votesim(program, "run", "--list", *words, cwd=cwd).stdout.splitlines()


def test_the_shards_of_run_are_a_partition(program):
    words = ["--seeds=1..2", "scenarios/flags"]
    parts = [listed(program, f"--shard={number}/3", *words) for number in (1, 2, 3)]
    assert sorted(sum(parts, [])) == sorted(listed(program, *words)) and max(map(len, parts)) - min(map(len, parts)) <= 1 < len(parts[2])


def test_the_seeds_of_sometimes_stay_together(program, tmp_path):
    for name in "ab":
        (tmp_path / f"{name}.yaml").write_text(f"{{scenario: {name}, cluster: {{nodes: 1}}, sometimes: {{quorate: true}}, steps: [start: all]}}")
    assert listed(program, "--seeds=1..2", "--shard=2/2", ".", cwd=tmp_path) == ["b [seed 1]", "b [seed 2]"]


@pytest.mark.parametrize("value", ["0/2", "3/2", "1/0", "1", "1/", "/2", "-1/2", "1/2x", " 1/2", "1/2/3", "1/99999999999", "", "9999/10000"])
def test_a_wrong_or_empty_shard_is_refused(program, value):
    done = votesim(program, "run", f"--shard={value}", "scenarios/flags", cwd=ROOT)
    assert (done.returncode, done.stdout) == (2, "") and "--shard" in done.stderr


@needs_nodes
def test_fail_fast_stops_at_the_first_finding_that_is_not_accepted(program, tmp_path):
    command = [build_client(tmp_path, "defects"), "crashes-at-loss", "crashes-at-error"]
    first, second = (probe(program, tmp_path, command, *FEW, *ROLE, "-x", "--json=r.json", *known) for known in ([], ["--known=crash:on_quorum"]))
    results = json.loads((tmp_path / "r.json").read_text())
    assert (ids(first), ids(second)) == (["crash:on_quorum"], ["crash:track"]) and first.returncode == second.returncode == 1
    assert [run["failed"] for run in results["runs"]].index(True) == len(results["runs"]) - 1 and results["not_run"]
    assert "--fail-fast stopped" in second.stderr and "interrupted" not in second.stdout


@needs_nodes
def test_shards_share_a_baseline_and_add_up_to_the_coverage(program, tmp_path):
    subprocess.run(["gcc", "--coverage", "-pthread", CLIENTS / "defects.c", "-lvotequorum", "-lquorum", "-o", "app"], cwd=tmp_path, check=True)

    def check(*options):
        done = probe(program, tmp_path, ["./app", "crashes-at-loss"], *FEW, *ROLE, "--strict", *options)
        assert done.returncode == 0, done.stdout + done.stderr

    check("--baseline=whole", "--update", "--coverage=all")
    for number in 1, 2, 3:
        check("--baseline=parts", "--update", f"--shard={number}/3", f"--coverage=part{number}")
    check("--baseline=whole", "--shard=2/3")
    assert (tmp_path / "parts").read_text() == (tmp_path / "whole").read_text()
    assert votesim(program, "coverage", "-o", "sum", "part1", "part2", "part3", cwd=tmp_path).returncode == 0
    assert (tmp_path / "sum/lcov.info").read_text() == (tmp_path / "all/lcov.info").read_text()
