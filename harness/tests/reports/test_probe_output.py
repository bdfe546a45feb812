"""probe prints a progress line, and then each finding once, in every format."""

import json
import re

import pytest
from lxml import etree

from harness.support import ROOT, votesim
from harness.tests.programs.client_programs import build_client
from harness.tests.reports.planted_bugs import build, place_of

pytestmark = pytest.mark.needs("a compiler, and corosync's client libraries")

FORMATS = "junit", "tap", "markdown", "github", "gitlab", "json"


def test_a_finding_that_is_a_warning_elsewhere_is_counted_as_both(program, tmp_path):
    client = build_client(tmp_path, "lives")
    done = votesim(program, "probe", "--json=json", "--only", "probe-*getinfo*", "--", client, "asks-once", cwd=tmp_path)
    marks = "".join(re.findall(r"^([.Fw]+) \[ *\d+%\]$", done.stdout, re.M))
    count = json.loads((tmp_path / "json").read_text())["summary"]["with_warning"]
    assert marks.count("w") == count > 1 and f"; {count} runs have a warning" in done.stdout, done.stdout
    assert "0 warnings" not in done.stdout and "is also a finding" not in done.stdout, done.stdout


def test_a_green_probe_prints_only_its_verdict_and_what_it_has_not_checked(program, tmp_path):
    client = build_client(tmp_path, "variants")
    arguments = "--active", "serving", "--inactive", "suspended", "--only", "quorum-lost", "--", client
    quiet, verbose = (votesim(program, "probe", option, *arguments, cwd=tmp_path) for option in ("-q", "-v"))
    verdict, limit, total = quiet.stdout.splitlines()
    assert (quiet.returncode, quiet.stderr) == (0, "") and verdict.endswith(": 0 findings, 0 warnings") and "all passed" in total
    assert limit.startswith("  it ran as one instance") and limit in verbose.stdout
    assert "it exited in 0 of 1 run" in verbose.stdout and "gave the role up within" in verbose.stdout


def test_one_finding_is_one_entry(program, tmp_path):
    done = votesim(program, "probe", *(f"--{name}={name}" for name in FORMATS), "--", "./elect", "crashes", cwd=build(tmp_path, "-g"))
    texts = {name: (tmp_path / name).read_text() for name in FORMATS}
    runs = json.loads(texts.pop("json"))["runs"]
    failed = [run for run in runs if run["failed"]]
    example, = (run for run in failed if "same_as" not in run)
    assert done.returncode == 1 and len(failed) > 1 and {run.get("same_as") for run in failed} == {None, example["scenario"]}
    marks = "".join(re.findall(r"^([.Fw]+) \[ *\d+%\]$", done.stdout, re.M))
    assert [mark == "F" for mark in marks] == [run["failed"] for run in runs] and "probe-" not in done.stdout
    assert "1 finding, 0 warnings" in done.stdout and "a warning" not in done.stdout
    for text in (done.stderr, *texts.values()):
        assert text.count(f"#0 greet_peer at {place_of('crashes')}") == 1 and " more scenario" in text, text
    junit = etree.parse(tmp_path / "junit")
    etree.XMLSchema(file=f"{ROOT}/reports/junit.xsd").assertValid(junit)
    skipped = junit.xpath("//testsuite[@name!='votesim']//skipped")
    assert (junit.getroot().get("failures"), len(junit.findall(".//failure")), len(skipped)) == ("1", 1, len(failed) - 1)
    assert texts["github"].count("::error") == texts["tap"].count("\nnot ok") == len(json.loads(texts["gitlab"])) == 1
