"""votesim campaign: the same findings as one search, however often it is stopped."""

import json
import os
import signal
import subprocess
import time

import jsonschema
import pytest

from harness.tests.schemas import strict
from harness.support import votesim
from harness.tests.cli.test_interrupted import heed_signals
from harness.tests.reports.test_page import conf

RUNS = 3000


@pytest.fixture(scope="module")
def alone(program):
    """What one process finds."""
    return json.loads(votesim(program, "swarm", "--learn", "--runs", str(RUNS), "--format", "json").stdout)


def report(folder) -> dict:
    told = json.loads((folder / "report.json").read_text())
    jsonschema.validate(told, strict("campaign"))
    return told


def test_findings_are_those_of_one_search(program, tmp_path, alone):
    done = votesim(program, "campaign", "--runs", str(RUNS), "--jobs", "2", cwd=tmp_path)
    told = report(tmp_path / "campaign")
    assert done.returncode == 1 and done.stdout.startswith("3,000 runs, ")
    assert [told[key] for key in ("runs", "events", "rules", "findings")] == [alone[key] for key in ("runs", "events", "rules", "findings")]
    for found in told["findings"]:
        assert (tmp_path / f"campaign/findings/{found['name']}.yaml").read_text() == found["scenario"]


def test_findings_of_parts_are_told_as_one(program, tmp_path):
    """Files of ranges in any order, one behind the other, or made one before."""
    whole = votesim(program, "swarm", "--runs", "900").stdout
    for first in (300, 0, 600):
        votesim(program, "swarm", "--first", str(first), "--runs", "300", "--findings", f"{first}", cwd=tmp_path)
    (tmp_path / "all").write_text("".join((tmp_path / name).read_text() for name in ("300", "0", "600")))
    assert votesim(program, "swarm", "--tell", "all", cwd=tmp_path).stdout == whole
    votesim(program, "swarm", "--tell", "all", "--findings", "one", cwd=tmp_path)
    assert votesim(program, "swarm", "--tell", "one", cwd=tmp_path).stdout == whole
    (tmp_path / "half").write_text((tmp_path / "one").read_text()[:-200])
    refused = votesim(program, "swarm", "--tell", "half", cwd=tmp_path)
    assert refused.returncode == 2 and refused.stdout == "" and "half:" in refused.stderr


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGKILL])
def test_a_stopped_campaign_goes_on(program, tmp_path, alone, number):
    """It is stopped once it has results, and has more to do."""
    command = [os.path.abspath(program), "campaign", f"--runs={RUNS}", "--jobs=1"]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, preexec_fn=heed_signals) as process:
        parts = tmp_path / "campaign/parts"
        while process.poll() is None and not (parts.is_dir() and any(name.endswith(".findings") for name in os.listdir(parts))):
            time.sleep(0.01)
        process.send_signal(number)
        said = process.communicate()[1]
        assert process.returncode == -number
    if number != signal.SIGKILL:
        partial = report(tmp_path / "campaign")
        assert "the same command resumes the campaign" in said and not partial["complete"] and partial["error"] == f"interrupted by {number.name}"
        assert partial["runs"] > 0 and partial["runs"] + sum(entry["runs"] for entry in partial["not_played"]) == RUNS
    again = votesim(program, *command[1:], cwd=tmp_path)
    assert "votesim: resuming after " in again.stderr
    assert report(tmp_path / "campaign")["findings"] == alone["findings"]


def test_a_folder_of_another_campaign_is_left_alone(program, tmp_path):
    votesim(program, "campaign", "--runs", "50", cwd=tmp_path)
    before = (tmp_path / "campaign/report.json").read_bytes()
    refused = votesim(program, "campaign", "--runs", "50", "--seed", "2", cwd=tmp_path)
    assert refused.returncode == 2 and refused.stderr == "votesim: campaign has a campaign with other options (none): name another directory with --output\n"
    assert (tmp_path / "campaign/report.json").read_bytes() == before


@pytest.mark.parametrize("arguments, words", [
    ([], "campaign wants to know its end: --runs N, or --for 8h"),
    (["--for", "8"], "--for expects a time of a second or more, such as 8h, 30m or 90s, not '8'"),
    (["--runs", "10", "--nodes", "99"], "--nodes expects N or A..B, 1 to 32, not '99'"),
    (["--runs", "10", "missing.conf"], "missing.conf"),
    (["--runs", "10", ""], "the file name is empty"),
    (["--runs", "10", "--cib", ""], "--cib wants a file"),
    (["--runs", "10", "/dev/null"], "save /dev/null to a regular file"),
])
def test_what_cannot_be_is_told_before_anything_is_written(program, tmp_path, arguments, words):
    refused = votesim(program, "campaign", *arguments, cwd=tmp_path)
    assert refused.returncode == 2 and words in refused.stderr and os.listdir(tmp_path) == []


def test_names_of_users_stay_text(program, tmp_path):
    """In the page, which shows them."""
    name = "<script>alert(1)<!--campaign-title-->\udce4\x1b[31m.yaml"
    (tmp_path / name).write_text("scenario: <b>x</b>\ncluster: {corosync_conf: corosync.conf}\nsteps: [start: all]\n")
    (tmp_path / "corosync.conf").write_text("totem {\n version: 2\n}\nnodelist {\n node {\n  ring0_addr: 10.0.0.1\n  nodeid: 1\n }\n node {\n"
                                            "  ring0_addr: 10.0.0.2\n  nodeid: 2\n }\n}\nquorum {\n provider: corosync_votequorum\n two_node: 1\n}\n")
    done = votesim(program, "campaign", "--runs", "300", name, cwd=tmp_path)
    page = (tmp_path / "campaign/report.html").read_text(errors="surrogateescape")
    assert "\x1b" not in done.stdout + done.stderr and done.returncode in (0, 1), done.stderr
    assert "&lt;script&gt;alert(1)&lt;!--campaign-title--&gt;" in page and "<script" not in page


def test_several_files_have_campaigns_of_their_own(program, tmp_path):
    """Each finds what it finds alone, and one page leads to all."""
    for name, nodes in (("a", 2), ("b & c", 4)):
        (tmp_path / name).mkdir()
        (tmp_path / name / "corosync.conf").write_text(conf(nodes, **({"two_node": 1} if nodes == 2 else {"auto_tie_breaker": 1})))
    files = ["a/corosync.conf", "b & c/corosync.conf"]
    done = votesim(program, "campaign", "--runs", "300", *files, cwd=tmp_path)
    told = report(tmp_path / "campaign")
    assert [(one["input"], one["folder"], one["runs"]) for one in told["campaigns"]] == [
        (files[0], "a-corosync.conf", 300), (files[1], "b & c-corosync.conf", 300)]
    assert done.stdout.startswith("a/corosync.conf: 300 runs, ") and "\nb & c/corosync.conf: 300 runs, " in done.stdout
    for one in told["campaigns"]:
        alone = json.loads(votesim(program, "swarm", "--learn", "--runs", "300", "--format", "json", one["input"], cwd=tmp_path).stdout)
        assert report(tmp_path / "campaign" / one["folder"])["findings"] == alone["findings"]
        assert one["findings"] == len(alone["findings"]) > 0
    page = (tmp_path / "campaign/report.html").read_text()
    assert '<a href="b%20%26%20c-corosync.conf/report.html">b &amp; c/corosync.conf</a>' in page
    assert "resuming after 300 runs" in votesim(program, "campaign", "--runs", "300", *files, cwd=tmp_path).stderr
    for refused, words in (([files[0]], "has a campaign of several files"), ([files[0], "./a/corosync.conf"], "./a/corosync.conf is given twice"),
                           ([*files, "missing.conf"], "missing.conf")):
        run = votesim(program, "campaign", "--runs", "300", *refused, cwd=tmp_path)
        assert run.returncode == 2 and words in run.stderr and run.stdout == "", run.stderr
