"""A pass is evidence: `votesim run` reports hazards, warnings and what it did not run in every format, and its exit status says so."""

import json
import re
import signal
import subprocess

import jsonschema
import pytest
from lxml import etree

from harness.tests.schemas import strict
from harness.support import ROOT, votesim
from .test_interrupted import heed_signals

FORMATS = ["junit", "json", "tap", "markdown", "github", "gitlab"]
ALL_FORMATS = [option for name in FORMATS for option in (f"--{name}", name)]
PASSES = "scenario: {name}\ncluster: {{nodes: {nodes}}}\nsteps:\n  - start: all\n    expect: {{quorate: {{1: true}}}}\n"
FAILS = "scenario: fails\ncluster: {nodes: 3}\nsteps:\n  - start: all\n    expect: {quorate: {1: false}}\n"
HAZARD = "scenario: s\ncluster: {nodes: 2, quorum: {two_node: 1}}\nsteps:\n  - start: all\n  - partition: [[1], [2]]\n"
WITH_PROGRAM = "scenario: program\ncluster: {nodes: 1}\nsteps:\n  - start: all\n  - run: {node: 1, command: 'true'}\n"


def passes(name="passes", nodes=3):
    return PASSES.format(name=name, nodes=nodes)


@pytest.fixture
def run(program, tmp_path):
    def call(text, *options):
        (tmp_path / "s.yaml").write_text(text)
        return votesim(program, "run", "s.yaml", *options, cwd=tmp_path)
    return call


def reports_in(directory):
    """By format; those that have a schema are checked against it."""
    reports = {name: (directory / name).read_text() for name in FORMATS}
    jsonschema.validate(json.loads(reports["json"]), strict("results"))
    etree.XMLSchema(etree.parse(f"{ROOT}/reports/junit.xsd")).assertValid(etree.fromstring(reports["junit"].encode()))
    return reports


def titles(done):
    return re.findall(r"^(?:held|failed) +[0-9a-f]{32}  s\.yaml: (.*?)(?:  .*)?$", done.stdout, re.M)


# ---- hazards and --strict ----

@pytest.mark.parametrize("options, status", [([], 1), (["--known", "H2"], 1), (["--known", "H3"], 0)])
def test_a_hazard_is_in_every_format_and_fails_unless_it_is_accepted(run, tmp_path, options, status):
    done = run(HAZARD, *ALL_FORMATS, *options)
    reports = reports_in(tmp_path)
    assert done.returncode == status
    assert [name for name, text in reports.items() if "are both quorate" not in text] == []
    assert reports["github"].startswith("::error " if status else "::warning ")
    assert ("<failure" in reports["junit"], "not ok 1" in reports["tap"], "FAILED H3" in done.stderr) == (bool(status),) * 3


def test_strict_passes_a_clean_run(run):
    assert run(passes(), "--strict").returncode == 0


# ---- selected and skipped runs ----

def test_every_only_selects_its_runs(run):
    text = "---\n".join([FAILS, passes("one"), passes("once"), passes("two"), passes("o*")])
    done = run(text, "--only", "fails", "--only", "two")
    assert (done.returncode, titles(done)) == (1, ["fails", "two"])
    assert titles(run(text, "--only", "on*", "--only", "one")) == ["one", "once"]
    assert titles(run(text, "--only", "o*")) == ["o*"]
    done = run(text, "--only", "tow", "--only", "one")
    assert (done.returncode, done.stdout) == (2, "") and "no scenario named 'tow'" in done.stderr


def test_seeds_makes_one_run_for_each_seed_and_each_can_be_reproduced(run):
    text = "matrix: {n: [3]}\n" + FAILS.replace("3}", "'${n}'}") + "  - trackstart: {node: 1}\n  - crash: 3\n"
    done = run(text, "--seeds", "1..2,9")
    assert titles(done) == [f"fails [n=3, seed {seed}]" for seed in (1, 2, 9)]
    assert "votesim run s.yaml --only 'fails [n=3]' --seed 9 -v" in done.stderr
    hashes = re.findall(r"[0-9a-f]{32}", done.stdout)
    assert len(set(hashes)) == 3 and hashes[2] in run(text, "--only", "fails [n=3]", "--seed", "9").stdout


@pytest.mark.parametrize("options, message", [
    (["--seed", "1..100"], "votesim run --seeds 1..100"),
    (["--seed", "1,2"], "votesim run --seeds 1,2"),
    (["--seeds", "9..1"], "--seeds expects numbers and ranges"),
    (["--seeds", "1,"], "--seeds expects numbers and ranges"),
    (["--seeds", "0..18446744073709551615"], "at most 100000 seeds"),
    (["--seeds", "1..2", "--seed", "3"], "mutually exclusive"),
])
def test_seeds_that_would_not_all_run_are_refused(run, options, message):
    done = run(passes(), *options)
    assert (done.returncode, done.stdout) == (2, "") and message in done.stderr


def test_a_skipped_run_is_in_every_format(program, tmp_path):
    (tmp_path / "d").mkdir()
    (tmp_path / "d" / "program.yaml").write_text(WITH_PROGRAM)
    done = votesim(program, "run", "d", cwd=tmp_path)
    assert done.returncode == 2 and "nothing was run" in done.stdout
    (tmp_path / "d" / "passes.yaml").write_text(passes())
    done = votesim(program, "run", "d", *ALL_FORMATS, cwd=tmp_path)
    assert done.returncode == 2 and done.stdout.endswith("; 1 not run\n") and "1 passed, but the scenarios with programs did not run" in done.stdout
    assert [name for name, text in reports_in(tmp_path).items() if "it starts real programs" not in text] == []
    assert "<failure" in reports_in(tmp_path)["junit"]
    assert votesim(program, "run", "--strict", "d", cwd=tmp_path).returncode == 2


def test_the_events_hash_distinguishes_runs_without_clients(run):
    def hashes(*options):
        done = run("---\n".join([passes("a"), passes("b"), passes("c", nodes=5)]), "--json", "-", *options)
        return [(one["trace"], one["events_hash"]) for one in json.loads(done.stdout)["runs"]]

    three, again, five = hashes()
    assert three == again and three[0] == five[0] and three[1] != five[1]
    assert hashes("--trace", "t", "--trace-all", "--report", "r", "-v") == [three, again, five]
    assert hashes("--seed", "1")[0][1] != three[1]


# ---- users' text ----

def commands_in(output):
    """The lines that a CI runner would obey."""
    return [line for line in output.splitlines() if line.strip().startswith("::") or re.search(r"##[a-z]*\[", line)]


@pytest.mark.parametrize("text", ["::stop-commands::X", "\u3000::stop-commands::X", "a ##[error]X", "##vso[task.complete]"])
@pytest.mark.parametrize("option", ["--github", "--json", "--junit", "--tap", "--markdown"])
def test_users_text_cannot_become_a_ci_runner_command(run, text, option):
    done = run(f"scenario: {json.dumps(text)}\ncluster: {{nodes: 1}}\nsteps:\n  - start: all\n"
               f"    expect: {{refused: {{1: {json.dumps(f'first{chr(10)}{text}')}}}}}\n", option, "-", "-v")
    assert done.returncode == 1 and "first" in done.stderr
    assert commands_in(done.stderr) == []
    assert [line[:13] for line in commands_in(done.stdout)] == (["::error file="] if option == "--github" else [])
    assert "##[" not in done.stdout
    if option == "--json":
        assert json.loads(done.stdout)["runs"][0]["scenario"] == text
    if option == "--junit":
        assert etree.fromstring(done.stdout.encode()).find(".//testcase").get("name") == text


@pytest.mark.parametrize("secret", ["hunter2 = abc\n", "a hunter2: 3\n", "hunter2 {\n", "user: me\nhunter2\n"])
@pytest.mark.parametrize("nodes", ["", "nodes: 2, "])
def test_a_file_that_is_not_a_corosync_conf_is_not_quoted(run, tmp_path, secret, nodes):
    (tmp_path / "secret").write_text(secret)
    done = run(f"scenario: s\ncluster: {{{nodes}corosync_conf: secret}}\nsteps:\n  - start: all\n", "--report", "r", *ALL_FORMATS)
    assert done.returncode == 2 and re.match(r"s\.yaml:2:\d+: corosync_conf: secret is not a corosync\.conf", done.stderr)
    assert "hunter2" not in "".join([done.stdout, done.stderr, (tmp_path / "r" / "index.html").read_text(), *reports_in(tmp_path).values()])


# ---- interrupts ----

@pytest.mark.parametrize("number, jobs", [(signal.SIGTERM, 1), (signal.SIGINT, 2), (signal.SIGHUP, 1)], ids=str)
def test_an_interrupted_run_leaves_its_results(program, tmp_path, number, jobs):
    long = "cluster: {nodes: 200}\nsteps:\n  - start: all\n  - repeat: {times: 4900, steps: [{crash: 1}, {start: 1}]}\n"
    (tmp_path / "s.yaml").write_text("---\n".join([FAILS, *(f"scenario: long{i}\n{long}" for i in range(3))]))
    with subprocess.Popen([program, "run", "s.yaml", "-j", str(jobs), "--trace", "trace", *ALL_FORMATS], cwd=tmp_path, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.PIPE, preexec_fn=heed_signals) as process:
        assert process.stdout.readline().startswith("failed")
        process.send_signal(number)
        process.communicate(timeout=60)
    reports = reports_in(tmp_path)
    results = json.loads(reports["json"])
    assert process.returncode == -number and (tmp_path / "trace").exists()
    assert [name for name, text in reports.items() if "node 1 is not quorate" not in text or "votesim was interrupted" not in text] == []
    assert len(results["runs"]) + len(results["not_run"]) == 4 and results["not_run"][-1]["scenario"] == "long2"
    for one in results["runs"][1:]:
        assert one["failed"] and one["interrupted"] and re.search(r"step [\d.]+ \(\w+\) in line \d+ did not end", one["stuck"])
