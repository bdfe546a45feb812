"""The coverage of the user's programs: behaviours of the flags that they use, and errors of the calls that they make."""

import json
import re
from pathlib import Path

import jsonschema
import pytest

from harness.support import ROOT
from harness.tests.programs import quorum_caller
from harness.tests.programs.quorum_caller import run

pytestmark = pytest.mark.needs("a compiler, and corosync's client libraries")

SPLIT = [{"run": "app"}, {"isolate": 1}, {"heal": "all", "expect": {"exit": {"app": "running"}}}]


@pytest.fixture(scope="module")
def caller(tmp_path_factory):
    return quorum_caller.build(tmp_path_factory.mktemp("caller"))


@pytest.fixture
def cover(program, caller, tmp_path):
    def run_with_coverage(words, steps, node=1, executable=caller):
        done = run(program, tmp_path, {"app": {"node": node, "run": [executable, *words.split()]}}, steps, "--coverage", "out")
        assert done.returncode == 0, done.stdout + done.stderr
        report = json.loads((tmp_path / "out" / "coverage.json").read_text())
        return done.stdout, report
    return run_with_coverage


def behaviours(report):
    return {entry["name"]: entry["count"] for entry in report["programs"][0]["behaviours"]}


def test_the_first_figure_is_that_of_the_program(cover):
    steps = [{"fault": {"program": "app", "call": "trackstart", "error": "TRY_AGAIN"}}, *SPLIT]
    output, report = cover("initialize trackstart trackstart listen", steps)
    jsonschema.validate({**report, "tables": []}, json.loads(Path(ROOT, "reports", "coverage.schema.json").read_text()))
    assert behaviours(report) == {"changes-snapshot": 1, "changes-join": 1, "changes-leave": 1, "changes-quorum-lost": 1, "changes-quorum-gained": 1,
                                  "changes-quorum-alone": 0, "changes-expected-votes": 0}
    errors = report["programs"][0]["errors"]
    assert [entry["call"] for entry in errors] == ["initialize"] * 8 + ["dispatch"] + ["trackstart"] * 8
    assert [entry for entry in errors if entry["count"]] == [{"library": "votequorum", "call": "trackstart", "error": "TRY_AGAIN", "count": 1}]
    assert next(line for line in output.splitlines() if "coverage" in line).startswith("program coverage of app: 25.0 % (6 of 24 ")
    assert "missing: changes-quorum-alone, changes-expected-votes" in output


def test_a_callback_counts_once_it_was_read(cover):
    _, report = cover("initialize trackstart dispatch sleep 1000", SPLIT)
    assert [name for name, count in behaviours(report).items() if count] == ["changes-snapshot"]
    released = {entry["name"]: entry["count"] for entry in report["flags"]["behaviours"]}
    assert released["changes-quorum-lost"] == 1  # flag coverage counts what was sent


def test_calls_of_a_simulated_client_do_not_count(cover):
    output, report = cover("sleep 1000", [{"trackstart": {"node": 1, "flags": "CHANGES"}}, *SPLIT])
    assert "programs" not in report and "program coverage: none, because no program connected" in output


@pytest.mark.parametrize("library, last", [("votequorum", ["expected-votes"]), ("quorum", []), ("quorum1", [])])
def test_every_behaviour_can_be_covered(cover, library, last):
    steps = [{"run": "app"}, {"isolate": 1}, {"setexpected": {"node": 1, "votes": 1}, "expect": {"split_brain": True}}, SPLIT[-1]]
    _, report = cover(f"{library} flags 5 initialize trackstart listen", steps)
    changes = ["join", "leave", "quorum-lost", "quorum-gained", "quorum-alone", *last]
    assert [name for name, count in behaviours(report).items() if count] == ["current-snapshot", *(f"changes-only-{name}" for name in changes)]
    assert all(behaviours(report).values())


def test_instances_count_together(cover):
    _, report = cover("initialize trackstart listen", SPLIT, node="all")
    assert (len(report["programs"]), behaviours(report)["changes-snapshot"], behaviours(report)["changes-quorum-lost"]) == (1, 3, 1)


def test_lines_and_branches_come_first(cover, tmp_path):
    output, report = cover("initialize trackstart listen", SPLIT, executable=quorum_caller.build(tmp_path, "--coverage"))
    assert output.index("caller.c") < output.index("program coverage of app") < output.index("flag coverage")
    file, = report["files"]
    assert f"{file['lines_covered']} of {file['lines']}" in output and f"caller.c  missing: {file['missing']}\n" in output
    first_missing = re.search(r"^DA:(\d+),0$", (tmp_path / "out/lcov.info").read_text(), re.M)[1]
    assert re.match(r"\d+", file["missing"])[0] == first_missing and (tmp_path / "out/code" / file["page"]).exists()
    assert "votesim probe" in output and "votesim new" not in output


def test_a_minimum_needs_no_directory(program, tmp_path):
    app = {"app": {"node": 1, "run": [quorum_caller.build(tmp_path, "--coverage"), "initialize", "trackstart", "listen"]}}
    kinds = "program", "lines", "branches"
    for percent, failed in ((5, ()), (99, kinds)):
        done = run(program, tmp_path, app, SPLIT, *(f"--coverage-min={kind}={percent}" for kind in kinds))
        assert (done.returncode, tuple(re.findall(r"coverage of (\w+) is .* below", done.stderr))) == (bool(failed), failed)


@pytest.mark.parametrize("kind, words", [("lines", ["initialize"]), ("branches", ["initialize"]), ("program", [])])
def test_a_minimum_that_no_run_can_give_is_an_error(program, caller, tmp_path, kind, words):
    done = run(program, tmp_path, {"app": {"node": 1, "run": [caller, *words]}}, SPLIT, f"--coverage-min={kind}=0")
    assert done.returncode == 2 and f"--coverage-min {kind} cannot be checked" in done.stderr and "all passed" not in done.stdout


def test_a_client_of_libquorum_gets_no_flag_coverage(cover):
    output, report = cover("quorum initialize trackstart listen", SPLIT)
    assert "flag coverage: does not apply" in output and not report["flags"]["applies"]


def test_the_summaries_begin_with_the_program(program, caller, tmp_path):
    done = run(program, tmp_path, {"app": {"node": 1, "run": [caller, "initialize", "trackstart", "listen"]}}, SPLIT,
               "--coverage", "out", "--markdown", "summary.md", "--report", "report")
    assert done.returncode == 0, done.stdout + done.stderr
    rows = (tmp_path / "summary.md").read_text().partition("### Coverage\n")[2].strip().split("\n\n")[0].splitlines()[2:]
    assert [row.split(" | ")[0] for row in rows] == ["| program app"] and "| 5 of 24 |" in rows[0]
