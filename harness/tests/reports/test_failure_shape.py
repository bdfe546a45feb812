"""Each failure about a running program has one shape: expected, got, its events up to its moment, and `debug` at that moment."""

import functools
import json
import os
import pathlib
import re
import subprocess
from xml.etree import ElementTree

import pytest
import yaml

from harness.support import ROOT, need, npm, votesim

from ..combinations.test_program_claims import CLAIMS
from ..programs.client_programs import CLIENTS
from ..programs.lives import BACKENDS, scenario_of
from ..python.test_plugin import run_pytest
from .test_html import HTML, events, read

# Their program has exited by the moment of the failure.
EXITED = ("exit", "check_exits")
ROWS = {f"claim/{name}": {"client": "lives", **claim, **({"debug": None} if name in EXITED else {})}
        for name, claim in CLAIMS.items() if claim.get("fails") and name != "sometimes"}  # which has no moment
ROWS["claim/requests"]["steps"] = [*CLAIMS["requests"]["steps"][:-1], {"wait": "40s"}]  # a session does not prolong a wait for a check
ROWS["claim/progress"]["with"] = {**CLAIMS["progress"]["with"], "tags": ["program-killed"]}  # or the page opens at the crash
ROWS |= yaml.safe_load(pathlib.Path(__file__).with_name("failure_shapes.yaml").read_text())
SHAPE = ("expected", "got", "events", "instances", "stack")
NEEDS = pytest.mark.needs("virtual nodes", "corosync")


def file_of(name):
    return re.sub(r"\W", "_", name)


def scenario_for(name):
    row = ROWS[name]
    line = row.get("line") or f"./{row.get('client', 'troubles')} {row.get('faulty', '')}"
    return scenario_of(line, row["steps"], row.get("program"), **row.get("with", {})) | {"scenario": file_of(name)}


def blocks_of(text):
    """Each failure in a terminal's text, by its labels."""
    blocks = []
    for block in re.findall(r"FAILED [\w-]+\n((?:  .*\n?)+)", text):
        fields = re.findall(r"^  (\w+) +(.*(?:\n {12}.*)*)", block, re.M)
        blocks.append({label: value.replace("\n" + 12 * " ", "\n") for label, value in fields})
    return blocks


def block_for(name, text):
    found = [block for block in blocks_of(text) if ROWS[name]["fails"].rstrip(":") in " ".join(block.get(label, "") for label in ("expected", "got", "rule"))]
    assert found, text
    return found[0]


def shape_of(block):
    return {label: block[label] for label in SHAPE if label in block}


def variables_of(command):
    return re.findall(r"VOTESIM_GDB\w*=\S+", command or "")


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    path = tmp_path_factory.mktemp("shapes")
    for client in {row.get("client", "troubles") for row in ROWS.values()}:
        source, _, sanitizer = client.partition("-")
        subprocess.run(["gcc", "-g", "-pthread", *([f"-fsanitize={sanitizer}"] if sanitizer else []), CLIENTS / f"{source}.c", "-lquorum", "-lvotequorum",
                        "-o", path / client], check=True)
    subprocess.run(["gcc", f"{ROOT}/harness/tests/data/anything/refuse.c", "-o", path / "refuse"], check=True)
    for name in ROWS:
        (path / f"{file_of(name)}.yaml").write_text(json.dumps(scenario_for(name), indent=1))
    return path


@functools.cache
def failure_of(program, directory, name, backend="built-in"):
    command = [str(directory / "refuse"), "filter", program] if backend == "preload" else program
    done = votesim(command, "run", "--programs", *BACKENDS[backend], "--report", f"{backend}-{file_of(name)}", f"{file_of(name)}.yaml", cwd=directory)
    assert done.returncode == 1, done.stdout + done.stderr
    return block_for(name, done.stderr)


def moment_of(block):
    return float(re.search(r"at (\d+\.\d+) s$", block["where"])[1])


def test_each_rule_about_programs_has_a_row(program):
    rules = re.findall(r"RULE_(\w+),", pathlib.Path(ROOT, "sim/judge/rules.h").read_text().partition("\tRULE_CLIENT_CRASH,")[2].partition("RULE_COUNT")[0])
    covered = {row["fails"].rstrip(":") for row in ROWS.values()}
    assert len(rules) > 10 and {rule.removeprefix("CLIENT_").lower().replace("_", "-") for rule in rules} <= covered


@NEEDS
@pytest.mark.parametrize("name", ROWS)
def test_the_terminal_has_the_shape(program, directory, name):
    block, row = failure_of(program, directory, name), ROWS[name]
    evidence, moment = block.get("events") or block["instances"], moment_of(block)
    assert block["expected"] and block["got"] and row.get("evidence", "app") in evidence, block
    assert max(float(time) for time in re.findall(r"(\d+\.\d{3}) s  ", evidence)) <= moment, block
    if row.get("debug", "") is None:
        assert "debug" not in block
    elif "stack" in block or row.get("debug") == "stack":
        assert "#0 " in block["stack"] and len(variables_of(block["debug"])) == 1, block
    else:
        assert float(re.search(r"VOTESIM_GDB_AT=([\d.]+)s ", block["debug"])[1]) == pytest.approx(moment, abs=1e-6), block


@NEEDS
@pytest.mark.parametrize("name", ROWS)
def test_the_html_report_has_the_same(program, directory, name):
    block = failure_of(program, directory, name)
    _, data = read(directory / f"built-in-{file_of(name)}" / "index.html")
    verdicts = [verdict | moment for verdict, moment in zip(data["results"]["runs"][0]["verdicts"], data["histories"][0]["moments"])]
    verdict = next(each for each in verdicts if each["came"] == block["got"])
    assert shape_of(verdict | {"got": verdict["came"]}) == shape_of(block) and variables_of(verdict.get("debug")) == variables_of(block.get("debug"))
    moment_ns = verdict.get("moment_ns", verdict["time_ns"])
    assert moment_ns // 1000 == round(moment_of(block) * 1e6)
    if "moment_ns" in verdict:
        assert moment_ns in [event["t"] for event in events(data, 0)]
    if isinstance(ROWS[name].get("debug"), int):
        last_step = [event["t"] for event in events(data, 0) if event.get("event") == "step_begin"][-1]
        assert moment_ns == last_step + ROWS[name]["debug"] * 10**9


SUITE = """
import json, pathlib, pytest, votesim

@pytest.mark.parametrize("name", {names})
def test_row(name):
    keys = json.loads(pathlib.Path(name + ".yaml").read_text())
    steps = keys.pop("steps")
    with votesim.Cluster(**keys.pop("cluster"), **keys) as cluster:
        cluster.step(json.dumps(steps))
"""


@pytest.fixture(scope="module")
def pytest_reports(directory):
    (directory / "test_rows.py").write_text(SUITE.format(names=[file_of(name) for name in ROWS]))
    output = run_pytest(directory, "--junitxml=junit.xml", "test_rows.py")
    assert " failed" in output.splitlines()[-1], output[-3000:]
    return {case.get("name")[len("test_row["):-1]: "".join(failure.text for failure in case.iter("failure"))
            for case in ElementTree.parse(directory / "junit.xml").iter("testcase")}


@NEEDS
@pytest.mark.parametrize("name", ROWS)
def test_pytest_has_the_same(program, directory, pytest_reports, name):
    block, report = failure_of(program, directory, name), pytest_reports[file_of(name)]
    margin = re.search(r"^(E +)votesim", report, re.M)[1]
    found = block_for(name, report.replace(f"\n{margin}", "\n"))
    # The times differ: the steps of a session do not wait for requests.
    if "requests" in ROWS[name].get("with", {}):
        assert shape_of(found).keys() == shape_of(block).keys() and variables_of(report), report
    else:
        assert shape_of(found) == shape_of(block) and " ".join(variables_of(block.get("debug"))) in report, report


# ---- the evidence ----

@NEEDS
@pytest.mark.parametrize("backend", ["built-in", "preload", "real"])
@pytest.mark.parametrize("name", ["crash", "crash/slow handler"])
def test_the_lines_before_an_abort_outlast_its_handler(program, directory, name, backend):
    lines = [re.sub(r"^[\d.]+ s  app ", "", line) for line in failure_of(program, directory, name, backend)["events"].splitlines()]
    assert re.search(r"PANIC: a peer has left\ngets SIGABRT, and its handler runs\n\(1\d more\)\ncrashes", "\n".join(lines)) and len(lines) <= 10, lines


@NEEDS
def test_a_crash_during_the_run_does_not_blame_the_final_signal(program, directory):
    assert "SIGTERM" not in str(failure_of(program, directory, "crash"))


@NEEDS
@pytest.mark.parametrize("backend", ["built-in", "preload"])
def test_a_hanging_request_shows_the_newest_waiting_threads_first(program, directory, backend):
    block = failure_of(program, directory, "request-hangs", backend)
    assert re.match(r"3 waiting threads:\n(#.*\n)*#\d wait_for_leader .*\n8 other waiting threads:\n(#.*\n)*#\d wait_for_work .*\nthe main thread:\n",
                    block["stack"]), block
    assert re.search(r"'troubles' \(thread \d+, like 10 more\) waits for another thread.*, pid \d+ waits for an event( in poll\(\))?$", block["got"]), block


@pytest.fixture(scope="module")
def probed_journal(program, directory):
    """The example of probe.md."""
    subprocess.run(["gcc", "-g", "--coverage", f"{ROOT}/scenarios/programs/journal.c", "-lcpg", "-o", directory / "journal"], check=True)
    return votesim(program, "probe", "--request", "./journal $VOTESIM_REQUEST", "--state", "cat /var/lib/journal.txt", "--only", "cluster-holder-crashed",
                   "--report", "journal-report", "--coverage", "journal-coverage", "--", "./journal", cwd=directory)


@NEEDS
def test_a_lost_word_is_followed_from_its_request(directory, probed_journal):
    block = next(block for block in blocks_of(probed_journal.stderr) if "acknowledged" in block["got"])
    word = re.search(r"vsq\d+", block["got"])[0]
    assert [re.sub(r"^[\d.]+ s  | \(\d+ readings, until .*", "", line) for line in block["events"].splitlines()] == [
        f"journal@1 is sent the request {word}", f"journal@1 acknowledges {word}", "crash 1", f"the states are read: {word} is in journal@2, journal@3",
        "start 1", f"the states are read: {word} is in journal@2, journal@3; missing from journal@1"], block
    accounts = {text.get("account") for text in read(directory / "journal-report/index.html")[1]["texts"]}
    assert "is sent a cpg confchg: members 1, 2 (2 processes), 3" in accounts and "is sent a cpg confchg: members 1, 2, 3" in accounts


@NEEDS
def test_a_warning_of_probe_advises_an_option_that_accepts_it(program, directory):
    def probe(*options):
        return votesim(program, "probe", "--strict", "--only", "probe-quorum-lost", *options, "--", "./troubles", "traces", cwd=directory)

    warned = probe()
    advice = re.search(r"pass (--known) (refused-syscall)\n", warned.stderr)
    assert warned.returncode == 1 and advice and "tag" not in warned.stderr, warned.stderr
    assert probe(*advice.groups()).returncode == 0 and probe("--known", "preempted").returncode == 1


@pytest.mark.release("a browser")
@pytest.mark.usefixtures("probed_journal")
def test_in_a_browser(program, directory):
    npm("reports/html")
    need("chromium", "chromium")
    blocks = {name: failure_of(program, directory, name) for name in ROWS}
    expected = [{"report": f"built-in-{file_of(name)}", "moment": moment_of(block), **block} for name, block in blocks.items()]
    (directory / "shapes.json").write_text(json.dumps(expected))
    done = subprocess.run(["npx", "playwright", "test", "--reporter=line", "--grep=@shapes"], cwd=HTML, capture_output=True, text=True,
                          env=os.environ | {"VOTESIM_REPORTS": str(directory), "NO_COLOR": "1"})
    assert done.returncode == 0, done.stdout[-6000:] + done.stderr[-2000:]
