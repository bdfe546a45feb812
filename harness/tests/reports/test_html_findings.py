"""The HTML report draws what the checker found, and is never blank."""

import html
import os
import re
import shutil
import subprocess

import pytest

from harness.support import ROOT, need, npm, votesim
from harness.tests.reports import planted_bugs
from harness.tests.reports.test_html import HTML, events, read

WATCH = "always: {split_brain: false}\n"
# Node 2 is still on its old ring with node 3, which has joined node 1.
MOVING_CUT = f"""scenario: moving-cut
{WATCH}cluster: {{nodes: 3}}
steps:
  - start: all
  - partition: [[1], [2, 3]]
  - partition: [[2], [1, 3]]
"""
REQUESTS = """scenario: requests
cluster: {nodes: 3}
programs: {app: {node: all, boot: true, run: sleep 999}}
requests: {program: app, command: 'case $(hostname) in *2) echo "<b>no"; false;; *3) sleep 999;; esac', within: 5s}
steps: [start: all, heal: all, wait: 9s]
"""


def report_of(program, directory, text, name="report"):
    (directory / f"{name}.yaml").write_text(text)
    done = votesim(program, "run", "-q", "--report", name, f"{name}.yaml", cwd=directory)
    return done, *read(directory / name / "index.html")


def test_a_split_brain_lasts_as_long_as_the_failure_says(program, tmp_path):
    done, _, data = report_of(program, tmp_path, MOVING_CUT)
    changes = [(event["t"], event["node"], event["value"]) for event in events(data, 0) if event.get("event") == "split"]
    begin, end = data["results"]["runs"][0]["verdicts"][0]["time_ns"], changes[-1][0]
    assert sorted(changes) == [(time, node, value) for time, value in ((begin, 1), (end, 0)) for node in (1, 2, 3)]
    assert f"for {(end - begin) // 1_000_000 / 1000:.3f} s" in done.stderr


def test_a_plain_partition_is_no_split_brain(program, tmp_path):
    done, _, data = report_of(program, tmp_path, MOVING_CUT.replace("partition: [[2], [1, 3]]", "heal: all"))
    assert done.returncode == 0 and not any(text.get("event") == "split" for text in data["texts"])


def test_the_page_has_the_failures_as_text(program, tmp_path):
    done, shell, _ = report_of(program, tmp_path, MOVING_CUT.replace("moving-cut", "'</pre><b>&'"))
    assert html.unescape(re.search(r'id="as-text".*?<pre>([^<]*)</pre>', shell)[1]) == f"1 failed, 0 passed, 0 not run\n{done.stderr}"


def watched_library(directory):
    """A copy of the scenario library in which each scenario that has no `always` fails at a split brain."""
    shutil.copytree(f"{ROOT}/scenarios", directory / "scenarios")
    for path in (directory / "scenarios").rglob("*.yaml"):
        documents = path.read_text().split("\n---\n")
        path.write_text("\n---\n".join(text if "\nalways:" in text else text.replace("\nsteps:", f"\n{WATCH}steps:") for text in documents))
    (directory / "scenarios/moving-cut.yaml").write_text(MOVING_CUT)


@pytest.mark.release("a browser")
def test_the_library_and_planted_bugs_in_a_browser(program, tmp_path):
    npm("reports/html")
    need("chromium", "chromium")
    watched_library(tmp_path)
    assert votesim(program, "run", "-q", "--report", "watched", "--skip-tag", "programs", "scenarios", cwd=tmp_path).returncode == 1
    planted_bugs.build(tmp_path, "-g")
    assert votesim(program, "run", "--programs", "--report", "planted", "elect.yaml", cwd=tmp_path).returncode == 1
    report_of(program, tmp_path, "scenario: largest\ncluster: {nodes: 384}\nsteps:\n  - start: all\n  - isolate: 1\n    expect: {quorate: true}\n", "largest")
    report_of(program, tmp_path, MOVING_CUT, "moving")
    (tmp_path / "requests.yaml").write_text(REQUESTS)
    assert votesim(program, "run", "--programs", "--report", "requests", "requests.yaml", cwd=tmp_path).returncode == 1
    done = subprocess.run(["npx", "playwright", "test", "--reporter=line", "--grep=@findings"], cwd=HTML, capture_output=True, text=True,
                          env=os.environ | {"VOTESIM_REPORTS": str(tmp_path), "NO_COLOR": "1"})
    assert done.returncode == 0, done.stdout[-6000:] + done.stderr[-2000:]
