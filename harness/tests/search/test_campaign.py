"""votesim campaign finds the same as a single search, however often it is stopped."""

import json
import os
import signal
import subprocess
import time

import jsonschema
import pytest

from harness.tests.schemas import strict
from harness.support import votesim
from harness.tests.sizes import small_and_large
from harness.tests.cli.test_interrupted import heed_signals
from harness.tests.reports.test_page import conf


@pytest.fixture(scope="module", params=small_and_large(600, 3000))
def single(program, request):
    """The result of a single votesim swarm."""
    return json.loads(votesim(program, "swarm", "--learn", "--runs", str(request.param), "--format", "json").stdout)


def report(directory) -> dict:
    result = json.loads((directory / "report.json").read_text())
    jsonschema.validate(result, strict("campaign"))
    return result


def test_findings_are_those_of_one_search(program, tmp_path, single):
    done = votesim(program, "campaign", "--runs", str(single["runs"]), "--jobs", "2", cwd=tmp_path)
    result = report(tmp_path / "campaign")
    assert done.returncode == 1 and done.stdout.startswith(f"{single['runs']:,} runs, ")
    assert [result[key] for key in ("runs", "events", "rules", "findings")] == [single[key] for key in ("runs", "events", "rules", "findings")]
    for finding in result["findings"]:
        assert (tmp_path / f"campaign/findings/{finding['name']}.yaml").read_text() == finding["scenario"]


def test_findings_files_are_merged(program, tmp_path):
    """The files can be concatenated in any order, or merged beforehand."""
    whole = votesim(program, "swarm", "--runs", "900").stdout
    for first in (300, 0, 600):
        votesim(program, "swarm", "--first", str(first), "--runs", "300", "--findings", f"{first}", cwd=tmp_path)
    (tmp_path / "all").write_text("".join((tmp_path / name).read_text() for name in ("300", "0", "600")))
    assert votesim(program, "swarm", "--load", "all", cwd=tmp_path).stdout == whole
    votesim(program, "swarm", "--load", "all", "--findings", "one", cwd=tmp_path)
    assert votesim(program, "swarm", "--load", "one", cwd=tmp_path).stdout == whole
    (tmp_path / "half").write_text((tmp_path / "one").read_text()[:-200])
    refused = votesim(program, "swarm", "--load", "half", cwd=tmp_path)
    assert refused.returncode == 2 and refused.stdout == "" and "half:" in refused.stderr


@pytest.mark.parametrize("number", [signal.SIGINT, pytest.param(signal.SIGTERM, marks=pytest.mark.full("like SIGINT")), signal.SIGKILL])
def test_a_stopped_campaign_resumes(program, tmp_path, single, number):
    """It is stopped when it has some results, but is not finished."""
    command = [os.path.abspath(program), "campaign", f"--runs={single['runs']}", "--jobs=1"]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, preexec_fn=heed_signals) as process:
        parts = tmp_path / "campaign/parts"
        while process.poll() is None and not (parts.is_dir() and any(name.endswith(".findings") for name in os.listdir(parts))):
            time.sleep(0.01)
        process.send_signal(number)
        errors = process.communicate()[1]
        assert process.returncode == -number
    if number != signal.SIGKILL:
        partial = report(tmp_path / "campaign")
        assert "the same command resumes the campaign" in errors and not partial["complete"] and partial["error"] == f"interrupted by {number.name}"
        assert partial["runs"] > 0 and partial["runs"] + sum(entry["runs"] for entry in partial["not_played"]) == single["runs"]
    again = votesim(program, *command[1:], cwd=tmp_path)
    assert "votesim: resuming after " in again.stderr
    assert report(tmp_path / "campaign")["findings"] == single["findings"]


def test_the_directory_of_another_campaign_is_refused(program, tmp_path):
    votesim(program, "campaign", "--runs", "50", cwd=tmp_path)
    before = (tmp_path / "campaign/report.json").read_bytes()
    refused = votesim(program, "campaign", "--runs", "50", "--seed", "2", cwd=tmp_path)
    assert refused.returncode == 2
    assert refused.stderr == "votesim: campaign contains a campaign with different options (none): name another directory with --output\n"
    assert (tmp_path / "campaign/report.json").read_bytes() == before


@pytest.mark.parametrize("arguments, words", [
    ([], "campaign requires a limit: --runs N, or a time such as --for 8h"),
    (["--for", "8"], "--for expects a time of a second or more, such as 8h, 30m or 90s, not '8'"),
    (["--runs", "10", "--nodes", "99"], "--nodes expects N or A..B, 1 to 32, not '99'"),
    (["--runs", "10", "missing.conf"], "missing.conf"),
    (["--runs", "10", ""], "the file name is empty"),
    (["--runs", "10", "--cib", ""], "--cib expects a file"),
    (["--runs", "10", "/dev/null"], "save /dev/null to a regular file"),
])
def test_bad_arguments_are_refused_before_anything_is_written(program, tmp_path, arguments, words):
    refused = votesim(program, "campaign", *arguments, cwd=tmp_path)
    assert refused.returncode == 2 and words in refused.stderr and os.listdir(tmp_path) == []


def test_file_names_are_escaped(program, tmp_path):
    """Both on the terminal and in the HTML report."""
    name = "<script>alert(1)<!--campaign-title-->\udce4\x1b[31m.yaml"
    (tmp_path / name).write_text("scenario: <b>x</b>\ncluster: {corosync_conf: corosync.conf}\nsteps: [start: all]\n")
    (tmp_path / "corosync.conf").write_text("totem {\n version: 2\n}\nnodelist {\n node {\n  ring0_addr: 10.0.0.1\n  nodeid: 1\n }\n node {\n"
                                            "  ring0_addr: 10.0.0.2\n  nodeid: 2\n }\n}\nquorum {\n provider: corosync_votequorum\n two_node: 1\n}\n")
    done = votesim(program, "campaign", "--runs", "300", name, cwd=tmp_path)
    html = (tmp_path / "campaign/report.html").read_text(errors="surrogateescape")
    assert "\x1b" not in done.stdout + done.stderr and done.returncode in (0, 1), done.stderr
    assert "&lt;script&gt;alert(1)&lt;!--campaign-title--&gt;" in html and "<script" not in html


@pytest.mark.parametrize("runs", small_and_large(32, 300))
def test_each_of_several_files_gets_a_campaign(program, tmp_path, runs):
    """Each has the findings that it has alone, and one report links to all of them."""
    for name, nodes in (("a", 2), ("b & c", 4)):
        (tmp_path / name).mkdir()
        (tmp_path / name / "corosync.conf").write_text(conf(nodes, **({"two_node": 1} if nodes == 2 else {"auto_tie_breaker": 1})))
    files = ["a/corosync.conf", "b & c/corosync.conf"]
    done = votesim(program, "campaign", "--runs", str(runs), *files, cwd=tmp_path)
    result = report(tmp_path / "campaign")
    assert [(one["input"], one["folder"], one["runs"]) for one in result["campaigns"]] == [
        (files[0], "a-corosync.conf", runs), (files[1], "b & c-corosync.conf", runs)]
    assert done.stdout.startswith(f"a/corosync.conf: {runs} runs, ") and f"\nb & c/corosync.conf: {runs} runs, " in done.stdout
    for one in result["campaigns"]:
        single = json.loads(votesim(program, "swarm", "--learn", "--runs", str(runs), "--format", "json", one["input"], cwd=tmp_path).stdout)
        assert report(tmp_path / "campaign" / one["folder"])["findings"] == single["findings"]
        assert one["findings"] == len(single["findings"]) > 0
    html = (tmp_path / "campaign/report.html").read_text()
    assert '<a href="b%20%26%20c-corosync.conf/report.html">b &amp; c/corosync.conf</a>' in html
    assert f"resuming after {runs} runs" in votesim(program, "campaign", "--runs", str(runs), *files, cwd=tmp_path).stderr
    for refused, words in (([files[0]], "contains a campaign of several files"), ([files[0], "./a/corosync.conf"], "./a/corosync.conf is given twice"),
                           ([*files, "missing.conf"], "missing.conf")):
        run = votesim(program, "campaign", "--runs", str(runs), *refused, cwd=tmp_path)
        assert run.returncode == 2 and words in run.stderr and run.stdout == "", run.stderr
