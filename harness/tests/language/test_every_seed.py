"""What `new` writes, and what the guide shows, passes the command that ci.md recommends. So does the library."""

import itertools
import json
import pathlib
import re

import pytest

from harness.support import LIBRARY_WITHOUT_PROGRAMS, ROOT, votesim, was_warning
from harness.tests.sizes import small_and_large

FEATURES = ["none", "two_node", "wait_for_all", "auto_tie_breaker", "last_man_standing", "allow_downscale", "device"]
FAULTS = ["crash", "stop", "partition", "pause", "power", "server"]
STARTERS = [f"--nodes={nodes} --feature={feature} --fault={fault}" for nodes, feature, fault in itertools.product(range(2, 6), FEATURES, FAULTS)
            if (feature != "two_node" or nodes == 2) and (fault != "server" or feature == "device")]


def written(program, arguments):
    done = votesim(program, "new", *arguments.split())
    assert done.returncode == 0, done.stderr
    return done.stdout


def values_of(program, option):
    listed = re.search(r"expects one of (.*), not", votesim(program, "new", f"{option}=?").stderr)[1]
    return [f"{option}={value}" for value in listed.split(", ")]


def assert_all_pass(program, directory, texts, seeds):
    for number, text in enumerate(texts):
        (directory / f"{number}.yaml").write_text(text)
    done = votesim(program, "run", "-q", f"--seeds=1..{seeds}", ".", cwd=directory, timeout=600)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("size", small_and_large((11, 20), (1, 100)))
def test_starters_and_scenarios_for_coverage_gaps(program, tmp_path, size):
    stride, seeds = size
    texts = [written(program, arguments) for arguments in (STARTERS + values_of(program, "--event") + values_of(program, "--behaviour"))[::stride]]
    assert not [text for text in texts if re.search("undecided|^seed:|^choices:", text, re.M)]
    assert [text for text in texts if re.search(r"- (start|heal|resume): .*\n(?!(    \w+: .+\n)*    expect:\n      quorate)", text)] == []
    assert_all_pass(program, tmp_path, texts, seeds)


@pytest.mark.parametrize("arguments, join", [("--fault=crash", "start: 3"), ("--fault=partition", "heal: all"), ("--fault=pause", "resume: 3")])
def test_a_starter_fails_without_the_callbacks_of_its_join(program, tmp_path, arguments, join):
    (tmp_path / "s.yaml").write_text(written(program, arguments).replace(f"  - {join}", f"  - trackstop: watcher\n  - {join}"))
    done = votesim(program, "run", "s.yaml", cwd=tmp_path)
    assert done.returncode == 1 and "the latest such callback of client watcher" in done.stderr


@pytest.mark.parametrize("seeds", small_and_large("5,8", "1..20"))
def test_the_library_passes_with_every_seed(program, seeds):
    runs = json.loads(votesim(program, "run", "-q", "--json=-", f"--seeds={seeds}", *LIBRARY_WITHOUT_PROGRAMS, timeout=600).stdout)["runs"]
    failed = [run for run in runs if run["failed"] or any(map(was_warning, run["verdicts"]))]
    assert len(runs) > 1000 and [(run["scenario"], run["variant"]) for run in failed] == []


@pytest.mark.parametrize("seeds", small_and_large(20, 100))
def test_the_scenarios_of_the_guide(program, tmp_path, seeds):
    files = dict(re.findall(r"^```yaml (\S+)\n(.*?)^```", pathlib.Path(ROOT, "reports/manual/guide.md").read_text(), re.M | re.S))
    del files["outage.yaml"]  # it shows a warning
    (tmp_path / "one.yaml").write_text(files["one.yaml"])
    assert votesim(program, "run", "--update", "one.yaml", cwd=tmp_path).returncode == 0
    files["one.yaml"] = (tmp_path / "one.yaml").read_text()
    assert_all_pass(program, tmp_path, files.values(), seeds)
