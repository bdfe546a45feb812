"""--real-core as a gate: a violation is known only if the built-in core has it too, and --against lists what a change does."""

import json
import os
import re
import shlex
import shutil
import struct

import pytest

from harness.mutation.faulty_builds import Executable, broken
from harness.mutation.faulty_builds.harmless import HARMLESS
from harness.support import votesim
from harness.tests.reports.test_page import conf

COROSYNC = "/usr/sbin/corosync"
pytestmark = pytest.mark.skipif(not os.path.exists(COROSYNC) or os.uname().machine != "x86_64", reason="corosync for x86-64 is not installed")

CLUSTER = "scenario: s\ncluster: {nodes: 4, quorum: {auto_tie_breaker: 1}}\nsteps:\n  - start: all\n"
EVEN_SPLIT = "  - partition: [[1, 2], [3, 4]]\n"
KNOWN_SPLIT = "  - partition: [[1], [2, 3, 4]]\n  - partition: [[1, 3], [2, 4]]\n"
FILES = {"even.yaml": CLUSTER + EVEN_SPLIT, "known.yaml": CLUSTER + KNOWN_SPLIT, "both.yaml": CLUSTER + KNOWN_SPLIT + "  - heal: all\n" + EVEN_SPLIT,
         "four.conf": conf(4, auto_tie_breaker=1)}


@pytest.fixture(scope="module")
def executable():
    return Executable(COROSYNC)


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    path = tmp_path_factory.mktemp("gate")
    for name, text in FILES.items():
        (path / name).write_text(text)
    return path


@pytest.fixture(scope="module")
def run(program, directory):
    return lambda *arguments: votesim(program, *arguments, cwd=directory)


def failed_rules(done):
    return [verdict.get("rule") for each in json.loads(done.stdout)["runs"] for verdict in each["verdicts"] if verdict["kind"] in ("breach", "expectation")]


@pytest.fixture(scope="module")
def all_defects(run):
    rows = [json.loads(line) for line in run("rules", "--json").stdout.splitlines()]
    known = [f"--known={row['id']}" for row in rows if row["kind"] == "defect"]
    assert "--known=atb-two-tie-breakers" in known
    return ["--known=reference-model", *known]


@pytest.fixture(scope="module")
def splitting(run, directory, executable):
    """Both halves of an even split are quorate, as if each had the tie breaker."""
    def keeps_known_split():
        return run("run", "--real-core=splitting", "--known=reference-model", "--known=atb-two-tie-breakers", "known.yaml").returncode == 0

    deciding = next(function for function in executable.functions if any(each.text == "get_lowest_node_id" for each in function))
    for jump in executable.jumps("votequorum.c"):
        if not deciding[0].address <= jump.address <= deciding[-1].address:
            continue
        executable.write_inverted(str(directory / "splitting"), jump)
        done = run("run", "--real-core=splitting", "--known=reference-model", "--json=-", "even.yaml")
        if done.returncode == 1 and failed_rules(done) == ["I1"] and '"tie-breaker"' in done.stdout and keeps_known_split():
            return "splitting"
    pytest.fail("no jump has that effect")


@pytest.fixture(scope="module")
def fixed(directory, executable):
    broken.write_without_tie_breaker(executable, str(directory / "fixed"))
    return "fixed"


# ---- known means that the built-in core has it too ----

def test_a_sound_build_passes_the_search_which_reaches_all_of_votequorum(run):
    done = run("swarm", "--real-core", "--runs=3000")
    assert done.returncode == 0 and "not counted: atb-two-tie-breakers, which every corosync has" in done.stdout
    assert "Rules that no run exercised" not in done.stdout


def test_only_rules_that_the_backend_checks_count_as_unexercised(run):
    unexercised = set(re.search(r"Rules that no run exercised: (.*)\.", run("swarm", "--real-core", "--runs=1").stdout)[1].split(", "))
    assert "master-wins" in unexercised and not {"one-ring", "cpg-fifo", "deaf", "asan", "extra-info"} & unexercised


@pytest.mark.parametrize("command", ["run known.yaml", "explore known.yaml", "swarm --runs=500 --no-administrator four.conf",
                                     pytest.param("explore four.conf", marks=pytest.mark.full("time"))])
def test_on_the_users_cluster_a_known_defect_needs_its_id(run, command):
    assert run(*command.split(), "--real-core").returncode == 1
    assert run(*command.split(), "--real-core", "--known=atb-two-tie-breakers").returncode == 0


@pytest.mark.parametrize("command", ["run even.yaml", "explore even.yaml", "explore --depth=2 four.conf", "explore --depth=1 --interleavings=5 even.yaml",
                                     "swarm --runs=300", "swarm --runs=100 four.conf", "campaign --runs=300 -j1"])
def test_no_known_defect_excuses_a_builds_own_split_brain(run, splitting, all_defects, command):
    done = run(*command.split(), f"--real-core={splitting}", *all_defects)
    assert done.returncode == 1 and re.search("both quorate|SPLIT BRAIN", done.stdout + done.stderr), done.stderr
    assert "because of a defect in corosync" not in done.stdout


def test_a_known_split_brain_does_not_hide_a_later_one(run, splitting, all_defects):
    done = run("run", f"--real-core={splitting}", *all_defects, "--json=-", "both.yaml")
    splits = [(verdict["kind"], verdict["step"]) for verdict in json.loads(done.stdout)["runs"][0]["verdicts"] if verdict.get("rule") == "I1"]
    assert [kind for kind, _ in splits] == ["finding", "breach"] and splits[0][1] < splits[1][1]


def test_one_cause_is_printed_once_and_its_command_reproduces_it(run, splitting):
    done = run("run", "-q", f"--real-core={splitting}", "--known=reference-model", "--seeds=1..30", "even.yaml")
    command, = re.findall(r"reproduce (.*)", done.stderr)
    assert "FAILED 29 more runs, first under the rule I1" in done.stderr and "--known reference-model" in command
    assert run(*shlex.split(command)[1:]).stderr.count("FAILED") == 1


def test_stored_findings_keep_what_the_built_in_core_has_too(run, splitting):
    for build, status in ((COROSYNC, 0), (splitting, 1)):
        search = "swarm", f"--real-core={build}", "--known=reference-model"
        run(*search, "--runs=600", "--findings=stored")
        done = run(*search, "--load=stored")
        assert done.returncode == status and "not counted: " in done.stdout


# ---- --against ----

def changes(run, *arguments):
    done = run(*arguments, "--format=json")
    return done.returncode, json.loads(done.stdout)["changes"]


@pytest.mark.parametrize("search", ["explore even.yaml", "explore --depth=2 four.conf", "swarm --runs=1500 --no-administrator four.conf"])
def test_a_fix_makes_a_finding_go_and_its_reversal_brings_it_back(run, directory, fixed, search):
    status, listed = changes(run, *search.split(), "--real-core", f"--against={fixed}")
    gone, = (each for each in listed if each["rule"] == "I1")
    assert status == 0 and (gone["state"], gone["id"]) == ("gone", "atb-two-tie-breakers")
    assert {each["kind"] for each in listed if each["state"] == "new"} == {"behaviour"}
    (directory / "gone.yaml").write_text(gone["scenario"])
    assert ["I1" in failed_rules(run("run", f"--real-core={build}", "--json=-", "gone.yaml")) for build in (COROSYNC, fixed)] == [True, False]
    status, listed = changes(run, *search.split(), f"--real-core={fixed}", f"--against={COROSYNC}")
    assert status == 1 and [each["state"] for each in listed if each["rule"] == "I1"] == ["new"]
    assert {each["state"] for each in listed if each["kind"] == "behaviour"} == {"gone"}


@pytest.mark.parametrize("search", ["explore --depth=2 even.yaml", "swarm --runs=500 four.conf"])
def test_a_new_case_of_a_known_defect_has_its_id(run, directory, splitting, search):
    compare = *search.split(), "--real-core", f"--against={splitting}"
    done = run(*compare, "-o", search[:5])
    assert done.returncode == 1 and "DEFECT" not in done.stdout
    assert re.search(r"\nnew finding: atb-two-tie-breakers: .*\n.*; rule I1.*\n   to accept it: --known atb-two-tie-breakers", done.stdout)
    shortest = min((directory / search[:5]).glob("new-*-I1.yaml"))
    assert len(re.findall("^  - ", shortest.read_text(), re.M)) == 2
    assert [run("run", f"--real-core={build}", "--known=reference-model", str(shortest)).returncode for build in (COROSYNC, splitting)] == [0, 1]
    _, listed = changes(run, *compare, "--known=atb-two-tie-breakers")
    assert {each["fails"] for each in listed if each["state"] == "new" and each["id"] == "atb-two-tie-breakers"} == {False}


@pytest.mark.parametrize("search", ["explore even.yaml", "swarm --runs=200"])
def test_a_build_against_itself_changes_nothing(run, splitting, search):
    status, listed = changes(run, *search.split(), f"--real-core={splitting}", f"--against={splitting}")
    assert status == 0 and {each["state"] for each in listed} == {"unchanged"}


def test_run_lists_each_change_with_its_shortest_scenario(run, splitting):
    done = run("run", "--real-core", f"--against={splitting}", "both.yaml", "even.yaml", "known.yaml")
    assert done.returncode == 1 and re.search(r"new finding: atb-two-tie-breakers: .*\n.* 2 new.*\n.*\n.* run even.yaml .*--real-core=splitting", done.stdout)
    assert run("run", "--real-core", f"--against={COROSYNC}", "even.yaml").returncode == 0


@pytest.mark.parametrize("command", ["run --known=atb-two-tie-breakers known.yaml", "explore --depth=2 even.yaml", "swarm --runs=200"])
def test_what_is_unchanged_is_one_count_and_a_list_with_v(run, command):
    brief, whole = (run(*command.split(), "--real-core", f"--against={COROSYNC}", *verbose) for verbose in ([], ["-v"]))
    _, sentence, count, *rest = brief.stdout.splitlines()
    assert brief.returncode == 0 and sentence.endswith(": no change.") and len(rest) <= 2
    assert count.startswith(f"{len(re.findall('^unchanged (finding|behaviour): ', whole.stdout, re.M))} unchanged; -v lists")


@pytest.mark.parametrize("command", ["run even.yaml", "explore --depth=1 even.yaml", "swarm --runs=30 four.conf"])
def test_the_first_line_names_the_builds_and_their_roles(run, splitting, command):
    done = run(*command.split(), f"--real-core={splitting}", f"--against={COROSYNC}")
    assert re.match(rf"Base build: \S*splitting .*; changed build: {COROSYNC} .*\nIn .* gone behaviour", done.stdout)


def test_a_reworded_warning_is_a_behaviour_also_in_a_file_that_both_builds_refuse(run, directory, executable):
    HARMLESS["reworded-warning"](executable, str(directory / "reworded"))
    status, listed = changes(run, "swarm", "--runs=300", "--real-core", "--against=reworded")
    assert status == 0 and {each["kind"] for each in listed if each["state"] != "unchanged"} == {"behaviour"}


def test_a_hazard_that_is_much_rarer_or_more_frequent_has_both_counts(run, directory, fixed):
    """H9 in four runs. In three, the side that has not lowered its votes is quorate only by the tie breaker."""
    lowered = "  - setexpected: {node: 4, expected_votes: 2}\n"
    (directory / "tied.yaml").write_text(CLUSTER + EVEN_SPLIT + lowered)
    (directory / "alone.yaml").write_text(CLUSTER + "  - isolate: 4\n" + lowered.replace("2}", "1}"))
    files = ["--known=reference-model", "--known=I3", "--known=H9", "alone.yaml",
             *(shutil.copy(directory / "tied.yaml", directory / f"tied{i}.yaml") for i in range(3))]
    for builds, words in (((COROSYNC, fixed), r"rarer finding: hazard H9 .*\n.*: 4 with the base build, 1 with the changed one"),
                          ((fixed, COROSYNC), r"more frequent finding: hazard H9 .*\n.*: 1 with the base build, 4 with the changed one")):
        done = run("run", f"--real-core={builds[0]}", f"--against={builds[1]}", *files)
        assert done.returncode == 0 and re.search(words, done.stdout), done.stdout + done.stderr


def test_a_failure_of_both_builds_counts_if_the_scenario_is_strict_or_fails_anyway(run, directory, fixed):
    (directory / "tie.yaml").write_text(CLUSTER + EVEN_SPLIT + "    expect: {quorate: {1: true}}\n")
    (directory / "never.yaml").write_text(CLUSTER + "sometimes: {members: {1: [1, 3]}}\n")
    (directory / "reached.yaml").write_text(CLUSTER + EVEN_SPLIT + "sometimes: {quorate: {1: true, 3: false}}\n")
    cases = {"tie.yaml": 0, "--strict tie.yaml": 1, "--seeds=1..20 reached.yaml": 0, "tie.yaml never.yaml": 1}
    assert {case: run("run", f"--real-core={fixed}", f"--against={fixed}", *case.split()).returncode for case in cases} == cases


def test_a_change_is_seen_where_both_builds_differ_from_the_model(run, directory, executable):
    """The reference model rests after a node's first difference, which here is a log line."""
    HARMLESS["reworded-warning"](executable, str(directory / "parent"))
    HARMLESS["oldest-tracker-first"](Executable(str(directory / "parent")), str(directory / "child"))
    (directory / "two.yaml").write_text("scenario: s\ncluster: {nodes: 2, quorum: {allow_downscale: 1}}\n"
                                        "steps: [start: all, trackstart: {node: 1, client: a}, trackstart: {node: 1, client: b}, crash: 2]\n")
    assert [run("run", "--real-core=parent", f"--against={build}", "two.yaml").returncode for build in ("parent", "child")] == [0, 1]


@pytest.mark.parametrize("name", broken.BROKEN)
@pytest.mark.parametrize("search", ["explore even.yaml", "swarm --runs=20"])
def test_a_build_that_does_not_work_is_no_accepted_change(run, directory, executable, all_defects, name, search):
    broken.BROKEN[name](executable, str(directory / name))
    assert run(*search.split(), "--real-core", f"--against={name}", *all_defects).returncode == 1


@pytest.mark.parametrize("command", ["swarm", "swarm --real-core --learn", "swarm --real-core --findings=f", "explore even.yaml",
                                     "explore --real-core --format=page four.conf", "explore --real-core --resume=r even.yaml"])
def test_against_refuses_what_it_cannot_compare(run, command):
    done = run(*command.split(), f"--against={COROSYNC}")
    assert (done.returncode, done.stdout) == (2, "") and "--against" in done.stderr


# ---- new options, and what no output shows ----

@pytest.mark.parametrize("search", ["explore --format=list", "swarm --runs=30"])
def test_a_search_passes_a_new_option_and_its_scenarios_keep_it(run, directory, executable, search):
    executable.write(str(directory / "renamed"), executable.bytes.index(b"quorum.wait_for_all\0"), b"quorum.wait_for_any")
    (directory / "new.conf").write_text(conf(3, wait_for_any=1))
    output = directory / f"option-{search[:5]}"
    searched = run(*search.split(), "--real-core=renamed", "new.conf", "-o", str(output))
    done = run("run", "--real-core=renamed", str(output))
    assert (searched.returncode, done.returncode) == (1, 1) and "corosync_conf: " in min(output.iterdir()).read_text()
    assert "corosync ignores" not in searched.stdout + searched.stderr + done.stdout + done.stderr


def test_a_build_that_needs_node_ids_fails(run, directory, executable):
    broken.write_needing_node_ids(executable, str(directory / "ids"))
    done = run("swarm", "--real-core=ids", "--runs=5")
    assert done.returncode == 1 and "if the nodes have no nodeid" in done.stdout


def test_a_build_that_leaves_a_start_up_option_writable_fails(run, directory, executable):
    """One use of the key's name makes it read-only. Each is changed in turn, to begin a byte later."""
    outputs = []
    for use in (each for function in executable.functions for each in function if each.text == "quorum.last_man_standing"):
        offset = executable.offset(use.address) + len(use.code) - 4
        executable.write(str(directory / "writable"), offset, struct.pack("<i", struct.unpack("<i", use.code[-4:])[0] + 1))
        outputs.append(run("run", "--real-core=writable", "even.yaml").stderr)
    assert sum("a client may change quorum.last_man_standing in cmap" in each for each in outputs) == 1
