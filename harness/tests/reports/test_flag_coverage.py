"""Flag coverage, the first figure of `votesim run --coverage`: what counts, what does not, and the commands that close its gaps."""

import json
import pathlib
import re
import shlex

import pytest

from harness.support import ROOT, need, votesim

START = "start: all"
CRASH = "crash: 3"
ISOLATE = "partition: [[1], [2, 3]]"
STOP = "trackstop: {node: 1, client: a}"
DISPATCH = "dispatch: {node: 1, client: a, type: ALL}"
EXPECT_FOUR = "setexpected: {node: 2, client: admin, votes: 4}"


def track(flags, more=""):
    return f"trackstart: {{node: 1, client: a, flags: [{flags}]{more}}}"


# name: (steps, exactly the behaviours that they exercise)
CASES = {
    "no-client": ([START, CRASH], ""),
    "silence-needs-a-change": ([START, track("CURRENT"), "heal: all", "wait: 5s"], "current-snapshot"),
    "a-change-before-trackstart": ([START, CRASH, track("CHANGES_ONLY")], "changes-only-no-snapshot"),
    "a-change-in-another-partition": ([START, ISOLATE, track("CURRENT"), CRASH], "current-snapshot"),
    "a-change-after-finalize": ([START, track("CURRENT"), "finalize: {node: 1, client: a}", CRASH], "current-snapshot"),
    "a-change-after-the-daemon-restarted": ([START, track("CURRENT"), "crash: 1", "start: 1", CRASH], "current-snapshot"),
    "current": ([START, track("CURRENT", ", context: 7"), ISOLATE], "current-snapshot current-context current-no-membership current-no-quorum"),
    "changes": ([START, track("CHANGES"), CRASH], "changes-snapshot changes-leave"),
    "context": ([START, track("CHANGES", ", context: 7"), EXPECT_FOUR], "changes-snapshot changes-expected-votes changes-context"),
    "a-snapshot-is-no-change": (["start: 1", track("CHANGES", ", context: 7"), track("CHANGES", ", context: 7") + "\n    expect: {reply: EXIST}"],
                                "changes-snapshot changes-second-trackstart"),
    "trackstop-needs-a-change": ([START, track("CHANGES_ONLY"), STOP], "changes-only-no-snapshot"),
    "trackstop": ([START, track("CHANGES_ONLY"), STOP, ISOLATE], "changes-only-no-snapshot changes-only-trackstop"),
    "a-combination-counts-for-itself": ([START, track("CURRENT, CHANGES"), CRASH], "current+changes-snapshot current+changes-membership"),
    "never-dispatched": ([START, track("CHANGES", ", dispatch: manual"), CRASH], ""),
    "dispatched-late": ([START, track("CHANGES", ", dispatch: manual"), CRASH, DISPATCH], "changes-snapshot changes-leave"),
    "null-callbacks": ([START, track("CHANGES", ", callbacks: [quorum]"), ISOLATE], "changes-quorum-lost"),
    "no-callbacks": ([START, track("CHANGES_ONLY", ", callbacks: []"), STOP, ISOLATE], ""),
    "libquorum": ([START, track("CHANGES", ", library: quorum"), CRASH], ""),
    "an-injected-error": ([START, track("CHANGES"), "fault: {node: 1, client: a, call: trackstart, error: EXIST}", track("CHANGES")], "changes-snapshot"),
}


def write_cases(directory, names):
    for name in names:
        steps = "".join(f"  - {step}\n" for step in CASES[name][0])
        (directory / f"{name}.yaml").write_text(f"scenario: {name}\ncluster: {{nodes: 3}}\nsteps:\n{steps}")
    return [f"{name}.yaml" for name in names]


def cover(program, directory, *arguments):
    done = votesim(program, "run", "--coverage", "out", *arguments, cwd=directory)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout, json.loads((directory / "out" / "coverage.json").read_text())


def flags_table(data):
    return next(table for table in data["tables"] if table["name"] == "flags")


def exercised_by_file(data):
    found = {pathlib.Path(scenario["path"]).stem: set() for scenario in data["scenarios"]}
    for cell in flags_table(data)["covered"]:
        for index in cell["scenarios"]:
            found[pathlib.Path(data["scenarios"][index]["path"]).stem].add(data["flags"]["behaviours"][cell["at"][0]]["name"])
    return found


@pytest.fixture(scope="module")
def cases(program, tmp_path_factory):
    directory = tmp_path_factory.mktemp("cases")
    return cover(program, directory, "-j", "2", *write_cases(directory, CASES))[1]


@pytest.fixture(scope="module")
def generated(program, cases, tmp_path_factory):
    """A directory with the scenario that the report's command generates for each behaviour."""
    directory = tmp_path_factory.mktemp("generated")
    for behaviour in cases["flags"]["behaviours"]:
        command = shlex.split(flags_table(cases)["command"].replace("{behaviour}", behaviour["name"]))
        made = votesim(program, *command[1:], cwd=directory)
        assert made.returncode == 0, (command, made.stderr)
    return directory


def test_only_what_was_put_to_the_test_counts(cases):
    assert exercised_by_file(cases) == {name: set(behaviours.split()) for name, (_, behaviours) in CASES.items()}


def test_the_first_line_is_one_figure_and_untried_flags_are_listed(program, tmp_path):
    output, data = cover(program, tmp_path, *write_cases(tmp_path, ["changes"]))
    assert output.splitlines()[2:6] == [
        "flag coverage: 4.6 % (2 of 43 documented flag behaviours exercised)",
        "  CURRENT               0 of 7   not exercised",
        "  CHANGES               2 of 11  missing: changes-join, changes-quorum-lost and 7 more",
        "  CHANGES_ONLY          0 of 11  not exercised"]
    assert "to close all 41 gaps: votesim new --behaviour current-snapshot," in output
    assert [data["flags"][key] for key in ("filled", "cells", "permille")] == [2, 43, 46]
    done = votesim(program, "run", "--coverage-min", "flags=100", "changes.yaml", cwd=tmp_path)
    assert done.returncode == 1 and "coverage of flags is 4.6 % (2 of 43), below the required 100.0 %" in done.stderr


def test_a_run_that_violates_a_rule_adds_no_behaviour(program, tmp_path):
    text = pathlib.Path(ROOT, "scenarios/hazards/defect-two-reloads-abort.yaml").read_text()
    (tmp_path / "s.yaml").write_text(text)
    assert "changes-snapshot" in exercised_by_file(cover(program, tmp_path, "s.yaml")[1])["s"], "a declared finding is no violation"
    (tmp_path / "s.yaml").write_text(text.replace("findings: [no-abort]\n", ""))
    done = votesim(program, "run", "--coverage", "out", "s.yaml", cwd=tmp_path)
    assert done.returncode == 1 and "flag coverage: 0.0 % (0 of 43" in done.stdout


def test_the_command_of_each_gap_closes_it(program, generated, tmp_path):
    output, data = cover(program, tmp_path, "--strict", "--coverage-min", "flags=100", str(generated))
    assert "flag coverage: 100.0 % (43 of 43" in output and "to close" not in output
    found = exercised_by_file(data)
    assert len(found) == 43 and [name for name, behaviours in found.items() if name not in behaviours] == []


def test_two_commands_reach_full_coverage_from_an_empty_directory(program, tmp_path):
    assert votesim(program, "new", "--behaviour", "all", "-o", "tests", cwd=tmp_path).returncode == 0
    assert len(list(tmp_path.glob("tests/*.yaml"))) == 43
    done = votesim(program, "run", "-q", "--strict", "--coverage", "out", "tests", cwd=tmp_path)
    assert done.returncode == 0 and "flag coverage: 100.0 % (43 of 43" in done.stdout


@pytest.mark.parametrize("removed, behaviours", [("none-*", "none-no-snapshot,none-no-membership"),
                                                 ("changes-quorum-alone*", "changes-quorum-alone")])
def test_the_printed_command_closes_all_gaps(program, tmp_path, removed, behaviours):
    votesim(program, "new", "--behaviour", "all", "-o", "my tests", cwd=tmp_path)
    for path in (tmp_path / "my tests").glob(removed):
        path.unlink()
    write_cases(tmp_path / "my tests", ["changes"])
    lines = votesim(program, "run", "-q", "--coverage", "out", "my tests", cwd=tmp_path).stdout.splitlines()
    command = shlex.split(lines[2].split(": ", 1)[1])
    assert len(lines) <= 5 and command[1:] == ["new", "--behaviour", behaviours, "-o", "my tests/flag-gaps/"]
    assert votesim(program, *command[1:], cwd=tmp_path).returncode == 0
    assert "flag coverage: 100.0 %" in cover(program, tmp_path, "my tests")[0]


def test_the_quiet_summary_has_five_lines_with_corosync_next(program, tmp_path):
    assert len(cover(program, tmp_path, "-q", f"{ROOT}/scenarios/flags/extra-info.yaml")[0].splitlines()) == 5


def test_new_keeps_a_file_that_was_changed(program, tmp_path):
    def new(behaviours, *options):
        return votesim(program, "new", "--behaviour", behaviours, "-o", "d", *options, cwd=tmp_path)

    assert new("changes-join,changes-leave,changes-join").stderr.startswith("wrote 2 scenarios to d; next: ")
    assert new("changes-join,current-snapshot").stderr.startswith("wrote 1 scenario to d (1 was already there)")
    (tmp_path / "d/changes-join.yaml").write_text("mine")
    refused = new("all")
    assert refused.returncode == 2 and "d/changes-join.yaml already exists with other content" in refused.stderr
    assert len(list(tmp_path.glob("d/*"))) == 3 and (tmp_path / "d/changes-join.yaml").read_text() == "mine"
    assert new("all", "--force").returncode == 0 and "scenario:" in (tmp_path / "d/changes-join.yaml").read_text()


def test_the_flag_scenarios_of_the_library_exercise_every_behaviour(program, tmp_path):
    assert cover(program, tmp_path, f"{ROOT}/scenarios/flags")[1]["flags"]["permille"] == 1000


def test_every_recording_that_is_cited_exists(cases):
    sources = " ".join(behaviour["source"] for behaviour in cases["flags"]["behaviours"])
    recordings = "".join(pathlib.Path(ROOT, "harness/conform/truth", name).read_text() for name in ("shown.jsonl", "clients.jsonl"))
    cited = set(re.findall(r"flags-[a-z-]+", sources + " " + pathlib.Path(ROOT, "reports/manual/flags.md").read_text()))
    assert len(cited) >= 4 and [name for name in cited if f'"name":"{name}"' not in recordings] == []


@pytest.mark.parametrize("arguments, message", [
    (["--behaviour", "snapshot"], "--behaviour expects one of current-snapshot, "),
    (["--behavior", "changes-join", "--flags", "CURRENT"], "--behaviour chooses the flags and the cluster"),
    (["--behaviour", "all"], "name a directory with -o DIR"),
    (["--behaviour", "all", "-o", "all.yaml"], "-o expects a directory, not the file 'all.yaml'"),
    (["--behaviour", "changes-join,snapshot", "-o", "d"], "not 'snapshot'"),
    (["--behaviour", "changes-join,", "-o", "d"], "not ''"),
    (["--behaviour", "all", "--name", "x", "-o", "d"], "leave out --name"),
    (["--behaviour", "all", "--nodes", "5", "-o", "d"], "--nodes, --fault and --no-client do not work"),
])
def test_new_refuses_a_wrong_behaviour(program, tmp_path, arguments, message):
    made = votesim(program, "new", *arguments, cwd=tmp_path)
    assert not list(tmp_path.iterdir())
    assert (made.returncode, made.stdout) == (2, "") and message in made.stderr


@pytest.mark.needs("corosync")
def test_real_daemons_count_only_what_was_put_to_the_test(program, tmp_path):
    need("corosync", "corosync")
    names = ["current", "context", "never-dispatched", "dispatched-late"]
    data = cover(program, tmp_path, "--real", "-j", "2", *write_cases(tmp_path, names))[1]
    assert exercised_by_file(data) == {name: set(CASES[name][1].split()) for name in names}


@pytest.mark.full("corosync, for 60 runs")
def test_real_daemons_exercise_the_same_behaviours(program, generated, tmp_path):
    need("corosync", "corosync")
    names = [name for name in CASES if name not in ("an-injected-error", "libquorum")]  # these are only simulated
    paths = [*write_cases(tmp_path, names), str(generated)]
    simulated = exercised_by_file(cover(program, tmp_path, *paths)[1])
    assert exercised_by_file(cover(program, tmp_path, "--real", "-j", "2", *paths)[1]) == simulated


@pytest.mark.parametrize("flag, count", [("CURRENT", 7), ("CHANGES", 11), ("CHANGES_ONLY", 11)])
def test_a_minimum_for_one_flag_counts_only_its_own_behaviours(program, tmp_path, flag, count):
    assert votesim(program, "new", "--behaviour", "all", "-o", "all/", cwd=tmp_path).returncode == 0
    votesim(program, "run", "-q", "--coverage", "out", "all", cwd=tmp_path)
    behaviours = json.loads((tmp_path / "out/coverage.json").read_text())["flags"]["behaviours"]
    own = [f"all/{behaviour['name']}.yaml" for behaviour in behaviours if behaviour["flags"] == flag]
    others = [f"all/{behaviour['name']}.yaml" for behaviour in behaviours if behaviour["flags"] != flag]
    assert votesim(program, "run", "-q", "--coverage-min", f"{flag}=100", *own, cwd=tmp_path).returncode == 0
    done = votesim(program, "run", "-q", "--coverage-min", f"{flag}=100", *others, cwd=tmp_path)
    assert done.returncode == 1 and re.search(rf"coverage of {flag} is .* of {count}\), below the required 100.0 %", done.stderr)
