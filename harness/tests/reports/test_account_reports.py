"""CI services show the account: JUnit has a test case for each entry, and the Markdown summary lists the gaps."""

import json

import pytest
from lxml import etree

from harness.support import ROOT, votesim

pytestmark = pytest.mark.needs("virtual nodes", "corosync")

UNCHECKED = "{scenario: s, cluster: {nodes: 3}, always: {split_brain: false}, steps: [start: all]}"


def probe(program, directory, *options):
    (directory / "s.yaml").write_text(UNCHECKED)
    return votesim(program, "probe", "-q", "--only=leave-and-join", *options, "s.yaml", "--", "/usr/sbin/corosync-quorumtool", "-m", cwd=directory)


@pytest.mark.parametrize("options, status, outcome", [([], 1, "failure"), (["--known=cannot-fail"], 0, "skipped")])
def test_each_entry_is_one_test_case(program, tmp_path, options, status, outcome):
    assert probe(program, tmp_path, "--json=r.json", "--junit=r.xml", *options).returncode == status
    junit = etree.parse(tmp_path / "r.xml")
    etree.XMLSchema(file=f"{ROOT}/reports/junit.xsd").assertValid(junit)
    checks = json.loads((tmp_path / "r.json").read_text())["checks"]
    expected = {f"check {each['id']}": "system-out" if each["state"] == "checked" else outcome if "always" in each["id"] else "skipped" for each in checks}
    cases = junit.xpath("//testsuite[@name='votesim']/testcase")
    assert sorted((case.get("name"), case[0].tag) for case in cases) == sorted(expected.items())
    assert {outcome, "skipped", "system-out"} == set(expected.values())
    for suite in junit.xpath("//testsuite"):
        counts = [len(suite.xpath(f".//{tag}")) for tag in ("testcase", "failure", "skipped")]
        assert [int(suite.get(name)) for name in ("tests", "failures", "skipped")] == counts
    assert [int(junit.getroot().get(name)) for name in ("tests", "failures")] == [len(junit.xpath(f"//{tag}")) for tag in ("testcase", "failure")]


def test_the_summary_lists_what_was_not_checked(program, tmp_path):
    assert probe(program, tmp_path, "--markdown=r.md", "--known=cannot-fail").returncode == 0
    section = (tmp_path / "r.md").read_text().split("### Not checked")[1]
    assert "always" in section and "was checked" not in section
