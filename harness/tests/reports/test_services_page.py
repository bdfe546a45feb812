"""`votesim explore corosync.conf --cib cib.xml`: the page about services, its JSON and its page for browsers."""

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
def tell():
    """What is told of outcomes that were made by hand, in one of its forms: no Pacemaker is needed."""
    def told(form: str) -> str:
        return subprocess.run([f"{ROOT}/build/sim/report/services/tool_services", form], capture_output=True, text=True, check=True).stdout
    return told


def test_json_is_as_its_schema_says(tell):
    page = json.loads(tell("json"))
    jsonschema.Draft202012Validator(strict("services")).validate(page)
    assert page["findings"][0]["trouble"] == "twice" and page["with_that"]["findings"][0]["trouble"] == "duel"


@pytest.mark.parametrize("spoil", [lambda page: page.update(more=1), lambda page: page["with_that"].update(more=1),
                                   lambda page: page["findings"][0].pop("advice"), lambda page: page.pop("tried")])
def test_the_schema_refuses_what_is_not_told(tell, spoil):
    page = json.loads(tell("json"))
    spoil(page)
    with pytest.raises(jsonschema.ValidationError):
        jsonschema.Draft202012Validator(strict("services")).validate(page)


def test_advice_has_whole_commands_to_copy(tell):
    finding = json.loads(tell("json"))["findings"][0]
    assert finding["try_command"] == "votesim explore corosync.conf --cib cib.xml --try fencing" and finding["test_command"] is None
    assert f"in place:\n      {finding['try_command']}\n" in tell("page")


@pytest.mark.parametrize("form", ["page", "fenced", "compare"])
def test_text_keeps_to_its_columns(tell, form):
    """Commands, which people copy, stay on one line."""
    assert [line for line in tell(form).splitlines() if len(line) > COLUMNS and not line.startswith("      ")] == []


def test_what_comes_first_is_what_matters_most(tell):
    text = " ".join(tell("page").split())
    short = text[text.index("In short"):text.index("Your files say")]
    assert short.startswith("In short SERVICES CAN RUN TWICE: when the two nodes lose each other, disk and fs run on alfa and bravo")
    assert "A node that crashes costs 9 s of service." in short
    assert "After a power loss bravo alone does not bring everything back." in short


@pytest.mark.full("a browser")
def test_the_page_in_a_browser(tell, tmp_path):
    folder = npm("reports/html")
    need("chromium", "chromium")
    (tmp_path / "services.html").write_text(tell("html"))
    done = subprocess.run(["node", f"{ROOT}/reports/services.mjs", str(tmp_path / "services.html")], cwd=folder, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stderr


@pytest.fixture(scope="module")
def played(program, tmp_path_factory):
    """The example of reports/manual/services.md, with a password; explored once with all that is written."""
    if not shutil.which("pacemakerd", path="/usr/sbin"):
        missing("Pacemaker", "pacemaker")
    folder = tmp_path_factory.mktemp("services")
    example = f"{ROOT}/scenarios/services"
    shutil.copy(f"{example}/corosync.conf", folder)
    with open(f"{example}/cib.xml", encoding="utf-8") as file:
        (folder / "cib.xml").write_text(file.read().replace('name="fstype" value="ext4"', f'name="options" value="user=shop,{PASSWORD}"'))
    done = votesim(program, "explore", "corosync.conf", "--cib", "cib.xml", "--seeds", "1", "--depth", "1", "--format", "json",
                   "--report", "out", "--save", "out", cwd=folder, timeout=500)
    assert done.stderr == ""
    return folder, done


@pytest.mark.needs("Pacemaker")
def test_what_two_nodes_without_fencing_do(played):
    page = json.loads(played[1].stdout)
    jsonschema.Draft202012Validator(strict("services")).validate(page)
    assert played[1].returncode == 1
    assert [run["unfinished"] for story in page["stories"] for run in story["runs"]] == [None] * len(page["stories"])
    assert (page["findings"][0]["trouble"], page["findings"][0]["groups"], page["findings"][0]["nodes"]) == ("twice", ["shop"], ["alfa", "bravo"])
    crash = next(row for row in page["failures"] if row["id"] == "crash")["groups"][0]
    assert crash["then"] == ["bravo"] and 2000 < crash["away"]["most_ms"] < 30000
    assert {row["id"] for row in page["failures"]} >= {"crash", "split", "power-loss-alfa-back", "service-fails", "service-fails-3-times"}


@pytest.mark.needs("Pacemaker")
def test_findings_are_tests_that_fail_until_they_are_mended(played, program, tmp_path):
    """With fencing the same stories hold."""
    folder = shutil.copytree(played[0] / "out", tmp_path / "out")
    assert sorted(path.name for path in folder.iterdir()) == [
        "cib.xml", "corosync.conf", "found-nowhere-address-fails-and-does-not-stop.yaml", "found-twice-split.yaml", "services.html", "survived.yaml"]
    run = votesim(program, "run", "--programs", ".", cwd=folder, timeout=300)
    assert run.returncode == 1 and "2 failed" in run.stdout, run.stdout
    assert run.stderr.count("files runs on one node at most") == 1  # however many steps that lasts
    assert len(re.findall(r"address is away for .* s at most", run.stderr)) == 1
    device = ('<primitive id="fence" class="stonith" type="fence_virsh"><instance_attributes id="fence-i"><nvpair id="fence-i-h" '
              'name="pcmk_host_list" value="alfa bravo"/><nvpair id="fence-i-d" name="pcmk_delay_base" value="alfa:10;bravo:0"/>'
              '</instance_attributes></primitive>')
    cib = (played[0] / "cib.xml").read_text()
    cib = cib.replace('name="stonith-enabled" value="false"', 'name="stonith-enabled" value="true"')
    (folder / "cib.xml").write_text(cib.replace("</resources>", device + "</resources>"))
    run = votesim(program, "run", "--programs", ".", cwd=folder, timeout=300)
    assert run.returncode == 0, run.stderr


@pytest.mark.needs("Pacemaker")
def test_no_password_is_written(played):
    folder, done = played
    assert PASSWORD in (folder / "cib.xml").read_text()
    assert [path.name for path in (folder / "out").iterdir() if PASSWORD in path.read_text()] == []
    assert PASSWORD not in done.stdout


@pytest.mark.parametrize("arguments, words", [
    (["--try", "fencing"], "--try works only with --cib"),
    (["--cib", "cib.xml", "--ways", "3"], "--cib does not work with --ways"),
    (["--cib", "cib.xml", "--depth", "3"], "--cib wants --depth 1 or 2, not 3"),
    (["--cib", "cib.xml", "--format", "list"], "--cib prints a page or json, but no list"),
    (["--cib", "cib.xml", "--fencing-network", "none"], "--fencing-network expects own or same, not 'none'"),
    (["--cib", "missing.xml"], "missing.xml"),
])
def test_what_cannot_be_asked_is_told(program, arguments, words):
    done = votesim(program, "explore", "corosync.conf", *arguments, cwd=f"{ROOT}/scenarios/services")
    assert (done.returncode, done.stdout) == (2, "")
    assert words in done.stderr


def test_links_of_the_chapter_lead_somewhere():
    with open(f"{ROOT}/reports/manual/services.md", encoding="utf-8") as file:
        links = re.findall(r"\]\(([^)#]+)\)", file.read())
    assert links and [link for link in links if not os.path.exists(f"{ROOT}/scenarios/{link}")] == []
