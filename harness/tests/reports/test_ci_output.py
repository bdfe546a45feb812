"""What a CI job needs from every format, and from `check` and `lint`."""

import json
import os
import re
import shutil
import subprocess
import xml.etree.ElementTree as ET

import pytest

from harness.support import votesim

FORMATS = ["junit", "json", "tap", "markdown", "github", "gitlab"]
FAILS = "scenario: fails\ncluster: {nodes: 3}\nsteps:\n  - start: all\n    expect: {quorate: {1: false}}\n"
HAZARD = "scenario: splits\ncluster: {nodes: 2, quorum: {two_node: 1}}\nsteps:\n  - start: all\n  - partition: [[1], [2]]\n"
TWO_ERRORS = "scenario: typos\ncluster: {nodes: 3}\nsteps:\n  - strat: all\n  - crsh: 3\n"


def reports_of(program, directory, text, *options) -> dict[str, str]:
    """Every format, each written to a directory that does not exist yet."""
    (directory / "s.yaml").write_text(text)
    done = votesim(program, "run", *options, *(f"--{name}=new/{name}/report" for name in FORMATS), "s.yaml", cwd=directory)
    return {name: (directory / "new" / name / "report").read_text() for name in FORMATS} | {"terminal": done.stdout + done.stderr}


@pytest.mark.parametrize("text, name, words", [(FAILS, "fails", r"(?s)expected.*not quorate.*got.*quorate"), (HAZARD, "splits", "(?i)hazard H3")])
def test_every_format_has_the_verdict_the_seed_and_the_command(program, tmp_path, text, name, words):
    for kind, report in reports_of(program, tmp_path, text, "--seed", "41").items():
        assert re.search(words, report), kind
        assert f"votesim run s.yaml --only {name} --seed 41 -v" in report, kind
        assert kind == "terminal" or re.search(r'(?<!-)seed"?:? +41', report), kind


def test_one_line_messages_have_expected_and_got(program, tmp_path):
    reports = reports_of(program, tmp_path, FAILS)
    verdict = next(verdict for verdict in json.loads(reports["json"])["runs"][0]["verdicts"] if verdict["kind"] == "expectation")
    message = f"expected {verdict['expected']}, got {verdict['came']}"
    assert verdict["message"] == message
    assert ET.fromstring(reports["junit"]).find(".//failure").get("message") == f"s.yaml:{verdict['line']}:{verdict['column']}: {message}"
    assert f'  message: "{message}"\n' in reports["tap"] and message in json.loads(reports["gitlab"])[0]["description"]
    assert not any("seed" in reports[name] for name in FORMATS if name != "json")


def test_junit_has_virtual_time(program, tmp_path):
    reports = reports_of(program, tmp_path, FAILS + "---\n" + HAZARD)
    root = ET.fromstring(reports["junit"])
    times_ms = [run["virtual_ns"] // 10**6 for run in json.loads(reports["json"])["runs"]]
    assert [round(float(case.get("time")) * 1000) for case in root.iter("testcase")] == times_ms
    assert round(float(root.get("time")) * 1000) == sum(times_ms) > 0 and root[0].get("time") == root.get("time")


def test_a_file_with_two_errors_is_one_file(program, tmp_path):
    reports = reports_of(program, tmp_path, TWO_ERRORS)
    assert reports["markdown"].startswith("## votesim: nothing was run, there are errors in 1 of 1 files\n")
    assert json.loads(reports["json"])["summary"]["files"] == 1


@pytest.mark.parametrize("command", ["run s.yaml --trace", "new --nodes 3 -o", "shrink s.yaml -o", "lint s.yaml --gitlab",
                                     "explore s.yaml --depth 1 --stats", "explore s.yaml --depth 1 --resume", "swarm --runs 2 --findings"])
def test_every_output_option_creates_its_directories(program, tmp_path, command):
    (tmp_path / "s.yaml").write_text(FAILS)
    done = votesim(program, *command.split(), "new/dir/file", cwd=tmp_path)
    assert done.returncode in (0, 1) and (tmp_path / "new/dir/file").is_file(), done.stderr


def test_a_command_that_fails_leaves_no_new_directory(program, tmp_path):
    (tmp_path / "s.yaml").write_text(FAILS)
    assert votesim(program, "run", "s.yaml", "--junit", "new/dir/r.xml", "--tap", "s.yaml/tap", cwd=tmp_path).returncode == 2
    assert os.listdir(tmp_path) == ["s.yaml"]


@pytest.mark.parametrize("words", ["--github s.yaml", "--github - s.yaml", "s.yaml --github", "--github=- s.yaml", "--github -j 2 s.yaml"])
def test_lint_annotates_for_github(program, tmp_path, words):
    (tmp_path / "s.yaml").write_text(FAILS + "  - heal: all\ndescription: d\n")
    done = votesim(program, "lint", *words.split(), cwd=tmp_path)
    assert done.returncode == 1 and re.fullmatch(r"::warning file=s.yaml,line=6,col=5,title=votesim idle-step::.+\n", done.stdout)
    assert done.stderr == votesim(program, "lint", "s.yaml", cwd=tmp_path).stdout


@pytest.mark.parametrize("command", ["lint", "check"])
def test_errors_are_annotated_at_their_lines(program, tmp_path, command):
    (tmp_path / "s.yaml").write_text(TWO_ERRORS)
    assert votesim(program, command, "--github", "github", "--gitlab", "gitlab", "s.yaml", cwd=tmp_path).returncode == 2
    assert re.findall(r"^::error file=s.yaml,line=(\d),col=5,title=votesim error::[a-z']", (tmp_path / "github").read_text(), re.M) == ["4", "5"]
    issues = json.loads((tmp_path / "gitlab").read_text())
    assert [(issue["severity"], issue["location"]["lines"]["begin"]) for issue in issues] == [("major", 4), ("major", 5)]


def test_check_annotates_a_corosync_conf(program, tmp_path):
    conf = "totem {\n version: 2\n}\nquorum {\n provider: corosync_votequorum\n}\nnodelist {\n node {\n  ring0_addr: a\n  name: a\n  nodeid: 1\n }\n}\n"
    (tmp_path / "good.conf").write_text(conf)
    (tmp_path / "bad.conf").write_text(conf.replace("version: 2", "version: 2\n token: soon"))
    done = votesim(program, "check", "--github", "good.conf", "bad.conf", cwd=tmp_path)
    assert done.returncode == 2 and "good.conf: corosync" in done.stderr
    assert all(line.startswith("::") for line in done.stdout.splitlines()) and done.stdout.startswith("::error file=bad.conf,line=3,title=")


def test_an_annotation_file_never_replaces_a_scenario(program, tmp_path):
    for name in ("a.yaml", "b.yaml"):
        (tmp_path / name).write_text(FAILS)
    assert votesim(program, "lint", "--gitlab", "a.yaml", "b.yaml", cwd=tmp_path).returncode == 2
    assert (tmp_path / "a.yaml").read_text() == FAILS


@pytest.mark.needs("corosync and its tools")
@pytest.mark.skipif(not shutil.which("corosync-quorumtool", path="/usr/sbin"), reason="corosync is not installed")
@pytest.mark.parametrize("words", ["run --programs s.yaml", "run --real --programs s.yaml", "exec s.yaml --node 1 --wait -- corosync-quorumtool -l"])
def test_corosync_is_found_without_sbin_in_path(program, tmp_path, words):
    (tmp_path / "s.yaml").write_text("scenario: tool\ncluster: {nodes: 2}\nsteps:\n  - start: all\n"
                                     "  - run: {node: 1, command: corosync-quorumtool -s | grep Quorate}\n    expect: {exit: 0}\n")
    done = subprocess.run([program, *words.split()], cwd=tmp_path, env=os.environ | {"PATH": "/usr/bin:/bin"}, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize("name", ["dir\\# TODO", "dir\\\\# SKIP", "a # TODO b"])
def test_no_name_turns_a_failure_into_a_tap_directive(program, tmp_path, name):
    reports_of(program, tmp_path, FAILS.replace("fails", f"'{name}'"))
    done = subprocess.run(["prove", "--exec", "cat", "new/tap/report"], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 1 and "Failed 1/1" in done.stdout


@pytest.mark.parametrize("command", ["run", "lint"])
def test_fingerprints_survive_moved_lines(program, tmp_path, command):
    """Equal findings stay distinct. One of lint's messages has a line number."""
    text = FAILS + "  - expect: {quorate: {1: false}}\n" * 2
    fingerprints = []
    for edited in (text, "# a comment\n" + text.replace("  - ", "      - ").replace("    expect", "        expect")):
        (tmp_path / "s.yaml").write_text(edited)
        fingerprints.append([issue["fingerprint"] for issue in json.loads(votesim(program, command, "--gitlab", "-", "s.yaml", cwd=tmp_path).stdout)])
    assert fingerprints[0] == fingerprints[1] and len(set(fingerprints[0])) == len(fingerprints[0]) >= 3


@pytest.mark.parametrize("runs, options, last", [(6, [], "title=fails5"), (10, [], "title=fails9"), (10, ["--coverage-min", "flags=100"], "and 2 more")])
def test_github_gets_ten_errors_and_a_true_count_of_the_rest(program, tmp_path, runs, options, last):
    """Each run fails at three nodes, in one annotation."""
    text = "---\n".join(FAILS.replace("fails", f"fails{i}").replace("{1: false}", "false") for i in range(runs))
    errors = re.findall("^::error.*", reports_of(program, tmp_path, text, *options)["github"], re.M)
    assert len(errors) == runs and last in errors[-1]
