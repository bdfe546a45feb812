"""A failure is written in the scenario's own spelling, and one wrong expectation is one block."""

import re

import pytest

from harness.support import votesim

TRACKED = ["start: all", "trackstart: {node: all, client: app, context: 7}"]
ALL_INQUORATE = "{crash: 9, expect: {callbacks: {app: [nodelist, quorum: {quorate: false}]}}}"
SERVED = "{nodes: 2, qnetd: true, quorum: {device: {model: net, votes: 1%s}}}"


def run(program, directory, cluster, steps, *options, more=""):
    (directory / "s.yaml").write_text(f"scenario: s\n{more}cluster: {cluster}\nsteps:\n" + "".join(f"  - {step}\n" for step in steps))
    return votesim(program, "run", *options, "s.yaml", cwd=directory)


@pytest.mark.parametrize("step, expected, got", [
    ("{crash: 3, expect: {callbacks: {app@1: [nodelist, quorum: {quorate: false}]}}}",
     "2. quorum: {quorate: false}\n", "2. quorum: {quorate: true}   <- different quorate\n"),
    ("{setexpected: {node: 1, votes: 4}, expect: {callbacks: {app@1: [expected_votes: {expected_votes: 5}]}}}",
     "1. expected_votes: {expected_votes: 5}\n", "1. expected_votes: {expected_votes: 4}   <- different expected_votes\n"),
    ("{crash: 3, expect: {callbacks: {app@1: [nodelist, quorum: {nodes: {1: member}, context: 7}]}}}",
     "2. quorum: {nodes: {1: member}, context: 7}\n", "2. quorum: {quorate: true, nodes: {1: member, 2: member, 3: dead}, context: 7}   <- different nodes"),
    ("{trackstop: {node: 1, client: app}, expect: {result: CS_ERR_NOT_EXIST}}", "trackstop of client app returns CS_ERR_NOT_EXIST\n", "it returned CS_OK\n"),
    ("{trackstop: {node: 1, client: app}, expect: {reply: NOT_EXIST}}", "trackstop of client app returns NOT_EXIST\n", "it returned OK\n"),
    ("expect: {info: {1: {of: 2, node_state: dead}}}", "node 1 reports {node_state: dead} of node 2\n", "it reports {node_state: member}\n"),
])
def test_the_spelling_is_the_scenarios(program, tmp_path, step, expected, got):
    before, after = run(program, tmp_path, "{nodes: 3}", [*TRACKED, step]).stderr.split("\n  got ")
    assert expected in before + "\n" and got in after


@pytest.mark.parametrize("nodes, steps, also", [
    (9, [*TRACKED, ALL_INQUORATE], "the same at nodes 2, 3, 4, 5, 6, 7 and 8"),
    (20, [*TRACKED, ALL_INQUORATE], "the same at nodes 2 to 8 and 10 to 20"),
    ("[a, b, c]", ["{start: all, expect: {quorate: {a: false, b: false}}}"], "the same at node b"),
    (3, ["{start: all, expect: {members: {all: [1, 2]}}}"], "the same at nodes 2 and 3"),
    (3, ["start: all", "{trackstart: {node: all, client: app}, expect: {callbacks: {app: []}}}"], "the same at nodes 2 and 3"),
    (5, ["start: all", "{partition: [[1, 2], [3, 4], [5]], expect: {quorate: true}}"],
     "the same at nodes 2, 3 and 4\n            at node 5, it is not quorate: 1 vote present, quorum is 3"),
    (2, ["start: all", "repeat: {times: 4, steps: [{wait: 1s, expect: {quorate: {1: false, 2: false}}}]}"],
     "the same at node 2\n            again in step 1.2.1 (wait, round 2 of 4), and in 2 later steps"),
])
def test_one_wrong_expectation_is_one_block(program, tmp_path, nodes, steps, also):
    failures = run(program, tmp_path, f"{{nodes: {nodes}}}", steps).stderr
    assert failures.count("FAILED") == 1 and f"\n  also      {also}\n  where" in failures, failures


def test_different_expectations_are_different_blocks(program, tmp_path):
    steps = ["start: all", "{partition: [[1, 2], [3]], expect: {quorate: {1: false, 3: true}}}", "{wait: 1s, expect: {quorate: {1: false}}}"]
    failures = run(program, tmp_path, "{nodes: 3}", steps).stderr
    assert failures.count("FAILED") == 3 and "also" not in failures


@pytest.mark.parametrize("option", ["--junit", "--tap", "--markdown", "--github", "--gitlab"])
def test_reports_list_the_nodes_too(program, tmp_path, option):
    run(program, tmp_path, "{nodes: 9}", [*TRACKED, ALL_INQUORATE], f"{option}=report")
    report = (tmp_path / "report").read_text()
    assert report.count("quorum is 5") == 1 and "the same at nodes 2, 3, 4, 5, 6, 7 and 8" in report


def test_callbacks_of_corosync_qdevice_do_not_count(program, tmp_path):
    steps = ["start: all", "{crash: 2, expect: {quorate: {1: true}}}"]
    output = run(program, tmp_path, SERVED % "", steps).stdout
    assert output.endswith("all passed; 1 expectation checked\n")
    assert run(program, tmp_path, SERVED % "", [*steps, "trackstart: {node: 1}"]).stdout.endswith("all passed; 2 callbacks checked\n")


@pytest.mark.parametrize("cluster, warning", [
    ("{nodes: 3, overrides: {3: {authkey: other}}}", "corosync reads no authkey without crypto_hash"),
    ("{nodes: 3, overrides: {3: {cluster_name: other}}}", "corosync does not compare cluster names"),
    (SERVED % ", heuristics: {exec_ping: /bin/true}", "the heuristics never run"),
    ("{nodes: 3, quorum: {auto_tie_breaker: 1}}", "auto_tie_breaker has no effect"),
    ("{nodes: 4, quorum: {auto_tie_breaker_node: highest}}", "auto_tie_breaker_node has no effect"),
    ("{nodes: 2, quorum: {two_node: 1, auto_tie_breaker: 1}}", "two_node does not lower quorum"),
    ("{nodes: [1, {nodeid: 2, quorum_votes: 2}], quorum: {last_man_standing: 1}}", "last_man_standing has no effect"),
])
def test_a_setting_without_effect_is_a_warning(program, tmp_path, cluster, warning):
    steps = ["{start: all, expect: {quorate: {1: true}}}"]
    done = run(program, tmp_path, cluster, steps, "--strict")
    assert done.returncode == 1 and done.stderr.count("FAILED [setting]") == 1 and warning in done.stderr
    assert run(program, tmp_path, cluster, steps, "--strict", more="tags: [setting]\n").returncode == 0


def test_the_fix_for_an_authkey_works(program, tmp_path):
    steps = ["{start: all, expect: {members: {1: [1, 2]}}}"]
    assert run(program, tmp_path, "{nodes: 3, overrides: {3: {authkey: other}}}", steps, "--strict", more="totem: {crypto_hash: sha256}\n").returncode == 0


def test_a_long_list_of_callbacks_shows_the_wrong_one(program, tmp_path):
    pairs = [f"nodelist: {{members: {members}, context: 7}}, quorum: {{nodes: [[2, member], [3, {state}], [1, member]]}}"
             for members, state in [([1, 2], "dead"), ([1, 2, 3], "member")] * 2 + [([1, 2], "member")]]
    steps = ["start: all", "trackstart: {node: 1, client: app, context: 7, flags: CHANGES_ONLY, dispatch: manual}", *["crash: 3", "start: 3"] * 2, "crash: 3",
             f"{{dispatch: {{client: app, type: ALL}}, expect: {{callbacks: {{app: [{', '.join(pairs)}]}}}}}}"]
    done = run(program, tmp_path, "{nodes: 3}", steps)
    assert done.returncode == 1 and re.search(r" 9\. nodelist\n +10\. quorum: .*<- different nodes", done.stderr), done.stderr


@pytest.mark.parametrize("width", range(1, 6))
def test_a_text_that_is_cut_at_a_node_id_is_printed(program, tmp_path, width):
    """The width of the client's name moves the cut through the lists of members."""
    client = "c" * width
    patterns = ", ".join([f"nodelist: {{members: {list(range(10, 20))}}}"] * 12)
    steps = ["start: all", f"{{trackstart: {{node: 1, client: {client}}}, expect: {{callbacks: {{{client}: [{patterns}]}}}}}}"]
    done = run(program, tmp_path, "{nodes: 20}", steps)
    assert done.returncode == 1 and "...\n" in done.stderr
