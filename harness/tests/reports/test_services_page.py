"""`votesim explore corosync.conf --cib cib.xml`: the report on resources as text, JSON and HTML."""

import json
import os
import re
import shutil
import subprocess

import jsonschema
import pytest

from harness.tests.schemas import strict
from harness.support import ROOT, missing, need, npm, votesim

COLUMNS = 80
PASSWORD = "correct-horse-battery"


@pytest.fixture(scope="module")
def fake_report():
    """The report on made-up outcomes, in the given format. It needs no Pacemaker."""
    def render(form: str) -> str:
        return subprocess.run([f"{ROOT}/build/sim/admin/services_report/tool_services", form], capture_output=True, text=True, check=True).stdout
    return render


def test_the_brief_report_has_the_summary_and_the_recommendations(fake_report):
    brief, whole = fake_report("brief"), fake_report("text")
    assert whole.startswith(brief[:brief.index("Recommended changes")]) and len(brief.splitlines()) < 30 < len(whole.splitlines())


def test_json_matches_the_schema(fake_report):
    report = json.loads(fake_report("json"))
    jsonschema.Draft202012Validator(strict("services")).validate(report)
    assert report["findings"][0]["trouble"] == "twice" and report["with_that"]["findings"][0]["trouble"] == "duel"


@pytest.mark.parametrize("corrupt", [lambda report: report.update(more=1), lambda report: report["with_that"].update(more=1),
                                     lambda report: report["findings"][0].pop("advice"), lambda report: report.pop("tried")])
def test_the_schema_rejects_unknown_and_missing_keys(fake_report, corrupt):
    report = json.loads(fake_report("json"))
    corrupt(report)
    with pytest.raises(jsonschema.ValidationError):
        jsonschema.Draft202012Validator(strict("services")).validate(report)


def test_a_recommendation_has_the_command_that_previews_it(fake_report):
    finding = json.loads(fake_report("json"))["findings"][0]
    assert finding["try_command"] == "votesim explore corosync.conf --cib cib.xml --try fencing" and finding["test_command"] is None
    assert f"with it:\n      {finding['try_command']}\n" in fake_report("page")


@pytest.mark.parametrize("form", ["page", "fenced", "compare"])
def test_text_fits_80_columns(fake_report, form):
    """Commands are exempt: they stay on one line so that they can be copied."""
    assert [line for line in fake_report(form).splitlines() if len(line) > COLUMNS and not line.startswith("      ")] == []


def test_the_summary_starts_with_the_worst_finding(fake_report):
    text = " ".join(fake_report("page").split())
    short = text[text.index("Summary"):text.index("Settings that affect")]
    assert short.startswith("Summary RESOURCES CAN RUN TWICE: when the network between the two nodes fails, disk is promoted, and fs runs, on alfa")
    assert "A node crash causes 9 s of downtime." in short
    assert "After a power outage, bravo alone does not restore all resources." in short


def test_html_has_both_reports_without_its_script(fake_report):
    body = fake_report("html").split("<script")[0]
    assert body.count('<div class="view">') == 2
    assert body.index("RESOURCES CAN RUN TWICE") < body.index("With fencing") < body.index("ALL NODES CAN GO DOWN")


@pytest.mark.release("a browser")
def test_the_report_in_a_browser(fake_report, tmp_path):
    directory = npm("reports/html")
    need("chromium", "chromium")
    (tmp_path / "services.html").write_text(fake_report("html"))
    done = subprocess.run(["node", f"{ROOT}/reports/services.mjs", str(tmp_path / "services.html")], cwd=directory, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stderr


@pytest.fixture(scope="module")
def explored(program, tmp_path_factory):
    """The manual's example with a password added, explored once with all outputs enabled."""
    if not shutil.which("pacemakerd", path="/usr/sbin"):
        missing("Pacemaker", "pacemaker")
    directory = tmp_path_factory.mktemp("services")
    example = f"{ROOT}/scenarios/services"
    shutil.copy(f"{example}/corosync.conf", directory)
    with open(f"{example}/cib.xml", encoding="utf-8") as file:
        (directory / "cib.xml").write_text(file.read().replace('name="fstype" value="ext4"', f'name="options" value="user=shop,{PASSWORD}"'))
    done = votesim(program, "explore", "corosync.conf", "--cib", "cib.xml", "--seeds", "1", "--depth", "1", "--format", "json",
                   "--report", "out", "--save", "out", cwd=directory, timeout=500)
    assert done.stderr == ""
    return directory, done


@pytest.mark.full("a long search with Pacemaker")
def test_two_nodes_without_fencing(explored):
    report = json.loads(explored[1].stdout)
    jsonschema.Draft202012Validator(strict("services")).validate(report)
    assert explored[1].returncode == 1
    assert [run["unfinished"] for sequence in report["stories"] for run in sequence["runs"]] == [None] * len(report["stories"])
    assert (report["findings"][0]["trouble"], report["findings"][0]["groups"], report["findings"][0]["nodes"]) == ("twice", ["shop"], ["alfa", "bravo"])
    crash = next(row for row in report["failures"] if row["id"] == "crash")["groups"][0]
    assert crash["then"] == ["bravo"] and 2000 < crash["away"]["most_ms"] < 30000
    assert {row["id"] for row in report["failures"]} >= {"crash", "split", "power-loss-alfa-back", "service-fails", "service-fails-3-times"}


@pytest.mark.full("a long search with Pacemaker")
def test_saved_findings_fail_until_they_are_fixed(explored, program, tmp_path):
    """The same scenarios pass once fencing is configured."""
    directory = shutil.copytree(explored[0] / "out", tmp_path / "out")
    assert sorted(path.name for path in directory.iterdir()) == [
        "cib.xml", "corosync.conf", "found-nowhere-address-fails-and-does-not-stop.yaml", "found-twice-split.yaml", "services.html", "survived.yaml"]
    run = votesim(program, "run", "--programs", ".", cwd=directory, timeout=300)
    assert run.returncode == 1 and "2 failed" in run.stdout, run.stdout
    assert not re.search(r"^FAILED (H\d|\[)", run.stderr, re.M), run.stderr  # their tags accept the hazard of two nodes
    assert run.stderr.count("files runs on one node at most") == 1  # once, even if it spans several steps
    assert len(re.findall(r"address is away for .* s at most", run.stderr)) == 1
    device = ('<primitive id="fence" class="stonith" type="fence_virsh"><instance_attributes id="fence-i"><nvpair id="fence-i-h" '
              'name="pcmk_host_list" value="alfa bravo"/><nvpair id="fence-i-d" name="pcmk_delay_base" value="alfa:10;bravo:0"/>'
              '</instance_attributes></primitive>')
    cib = (explored[0] / "cib.xml").read_text()
    cib = cib.replace('name="stonith-enabled" value="false"', 'name="stonith-enabled" value="true"')
    (directory / "cib.xml").write_text(cib.replace("</resources>", device + "</resources>"))
    run = votesim(program, "run", "--programs", ".", cwd=directory, timeout=300)
    assert run.returncode == 0, run.stderr


@pytest.mark.full("a long search with Pacemaker")
def test_no_password_is_written(explored):
    directory, done = explored
    assert PASSWORD in (directory / "cib.xml").read_text()
    assert [path.name for path in (directory / "out").iterdir() if PASSWORD in path.read_text()] == []
    assert PASSWORD not in done.stdout


@pytest.mark.parametrize("arguments, words", [
    (["--try", "fencing"], "--try works only with --cib"),
    (["--cib", "cib.xml", "--examples", "3"], "--cib does not work with --examples"),
    (["--cib", "cib.xml", "--depth", "3"], "--cib expects --depth 1 or 2, not 3"),
    (["--cib", "cib.xml", "--format", "list"], "--cib supports --format page and json, but not list"),
    (["--cib", "cib.xml", "--fencing-network", "none"], "--fencing-network expects own or same, not 'none'"),
    (["--cib", "missing.xml"], "missing.xml"),
])
def test_usage_errors(program, arguments, words):
    done = votesim(program, "explore", "corosync.conf", *arguments, cwd=f"{ROOT}/scenarios/services")
    assert (done.returncode, done.stdout) == (2, "")
    assert words in done.stderr


@pytest.mark.parametrize("arguments, words", [(["--cib", "cib.xml"], "needs the cluster's corosync.conf too"), (["cib.xml"], "it is not a corosync.conf")])
def test_a_cib_alone_is_answered_with_the_command(program, arguments, words):
    done = votesim(program, "explore", *arguments, cwd=f"{ROOT}/scenarios/services")
    assert done.returncode == 2 and words in done.stderr and "explore corosync.conf --cib FILE" in done.stderr


def test_the_links_of_the_manual_page_exist():
    with open(f"{ROOT}/reports/manual/services.md", encoding="utf-8") as file:
        links = re.findall(r"\]\(([^)#]+)\)", file.read())
    assert links and [link for link in links if not os.path.exists(f"{ROOT}/reports/manual/{link}")] == []
