"""The coverage of the user's programs: behaviours of the flags that they use, and errors of the calls that they make."""

import json
import re
import subprocess
from pathlib import Path

import jsonschema
import pytest
import yaml

from harness.support import ROOT, votesim
from harness.tests.programs import quorum_caller
from harness.tests.programs.quorum_caller import run

pytestmark = pytest.mark.needs("a compiler, and corosync's client libraries")

SPLIT = [{"run": "app"}, {"isolate": 1}, {"heal": "all", "expect": {"exit": {"app": "running"}}}]


@pytest.fixture(scope="module")
def caller(tmp_path_factory):
    return quorum_caller.build(tmp_path_factory.mktemp("caller"))


@pytest.fixture
def cover(program, caller, tmp_path):
    def run_with_coverage(words, steps, *options, node=1, executable=caller):
        done = run(program, tmp_path, {"app": {"node": node, "run": [executable, *words.split()]}}, steps, "--coverage", "out", *options)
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
    assert next(line for line in output.splitlines() if "coverage" in line).startswith("program coverage of app: 46.6 % (7 of 15 ")
    assert re.findall("missing: (.*?);", output) == [
        "changes-quorum-alone of libvotequorum", "changes-expected-votes of libvotequorum", "the node state leaving",
        *(f"CS_ERR_{error} from votequorum_initialize()" for error in ("TRY_AGAIN", "ACCESS", "LIBRARY")),
        "CS_ERR_LIBRARY from votequorum_dispatch()", "CS_ERR_LIBRARY from votequorum_trackstart()"]
    assert output.count(" %") == 1


def received(report):
    return {(entry["library"], entry["call"], entry["error"]) for entry in report["programs"][0]["errors"] if entry["count"]}


@pytest.mark.parametrize("time", ["still", "running"])
@pytest.mark.parametrize("library, query", [("votequorum", "getinfo"), ("quorum", "getquorate")])
def test_real_errors_count_once_the_program_has_received_them(cover, tmp_path, library, query, time):
    steps = [{"run": "app"}, {"wait": "200ms"}, {"stop": 1, "expect": {"within": "5s", "output": {"app": ["finalize"]}}}]
    _, report = cover(f"{library} initialize trackstart listen {query} initialize finalize", steps, f"--time={time}")
    assert received(report) == {(library, call, "LIBRARY") for call in ("dispatch", query, "initialize")}


@pytest.mark.parametrize("loss", [{"stop": 1}, {"fault": {"program": "app", "call": "dispatch", "error": "LIBRARY"}}])
def test_a_lost_connection_is_no_error_until_the_program_calls(cover, loss):
    _, report = cover("initialize trackstart dispatch sleep 1000", [{"run": "app"}, {"wait": "1s"}, loss, SPLIT[1], SPLIT[2]])
    assert received(report) == set()


def test_the_step_of_each_error_closes_its_gap(cover):
    words = "retry initialize trackstart listen sleep 1000"
    _, report = cover(words, SPLIT)
    gaps = [entry for entry in report["programs"][0]["errors"] if "next" in entry]
    assert len(gaps) == 5
    for gap in gaps:
        _, after = cover(words, [yaml.safe_load(gap["next"].split("'")[1]), *SPLIT])
        assert (gap["library"], gap["call"], gap["error"]) in received(after)


def test_probe_delivers_each_state_of_a_node(program, tmp_path):
    source = """#include <assert.h>
#include <corosync/votequorum.h>
static void changed(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count, votequorum_node_t nodes[])
{
    while (count--)
        assert(nodes[count].state != REFUSED);
}
int main(void)
{
    votequorum_handle_t handle;
    if (votequorum_initialize(&handle, &(votequorum_callbacks_t){changed}) == CS_OK && votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) == CS_OK)
        votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
    return 1;
}
"""
    (tmp_path / "states.c").write_text(source)
    for refused, status in ("VOTEQUORUM_NODESTATE_LEAVING", 1), ("99", 0):
        subprocess.run(["gcc", f"-DREFUSED={refused}", "states.c", "-lvotequorum", "-o", "states"], cwd=tmp_path, check=True)
        done = votesim(program, "probe", "-q", "--coverage-min=program=100", "--coverage-min=CHANGES=100", "--", "./states", cwd=tmp_path)
        assert (done.returncode, "FAILED probe-downscale" in done.stderr) == (status, bool(status)), done.stdout + done.stderr
    assert "program coverage of states: 100.0 % (15 of 15 " in done.stdout


def test_the_threshold_of_a_flag_is_about_the_program(program, caller, tmp_path):
    app = {"app": {"node": 1, "run": [caller, "initialize", "trackstart", "listen"]}}
    steps = [{"trackstart": {"node": 2, "flags": "CURRENT"}}, *SPLIT]
    met, missed, unused = (run(program, tmp_path, app, steps, f"--coverage-min={each}") for each in ("CHANGES=71", "CHANGES=72", "CURRENT=1"))
    assert (met.returncode, missed.returncode, unused.returncode) == (0, 1, 2)
    assert "(5 of 7)" in missed.stderr and "no program tracks with that flag" in unused.stderr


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
    assert output.index("caller.c") < output.index("program coverage of app") and "flag coverage" not in output and "functions" not in output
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
    output, report = cover("quorum initialize trackstart listen", SPLIT, "-v")
    assert "flag coverage: does not apply" in output and not report["flags"]["applies"]


def test_the_summaries_begin_with_the_program(program, caller, tmp_path):
    done = run(program, tmp_path, {"app": {"node": 1, "run": [caller, "initialize", "trackstart", "listen"]}}, SPLIT,
               "--coverage", "out", "--markdown", "summary.md", "--report", "report")
    assert done.returncode == 0, done.stdout + done.stderr
    rows = (tmp_path / "summary.md").read_text().partition("### Coverage\n")[2].strip().split("\n\n")[0].splitlines()[2:]
    assert [row.split(" | ")[0] for row in rows] == ["| program app"] and "| 7 of 15 |" in rows[0]
