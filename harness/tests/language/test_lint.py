"""votesim lint as people call it: quiet on the library, a line for each warning, what is told once for a matrix."""

import json

import pytest

from harness.support import votesim

HEAD = "scenario: one\ndescription: d\ncluster: {nodes: 3}\n"
BODY = "steps:\n  - start: all\n  - trackstart: {node: 1, client: a, flags: [CHANGES]}\n  - crash: 3\n    expect: {quorate: {1: true}}\n"
IDLE = "  - heal: all\n"


@pytest.fixture
def lint(program, tmp_path):
    """Run lint with arguments in a folder that has the given files: name to text."""
    def run(files: dict[str, str], *arguments: str):
        for name, text in files.items():
            (tmp_path / name).write_text(text)
        return votesim(program, "lint", *arguments, cwd=tmp_path)
    return run


def test_the_library_has_no_warnings(program):
    run = votesim(program, "lint", "-j", "2", "scenarios")
    assert (run.returncode, run.stdout, run.stderr) == (0, "", "")


def test_without_warnings_nothing_is_said(lint):
    run = lint({"a.yaml": HEAD + BODY}, "a.yaml")
    assert (run.returncode, run.stdout, run.stderr) == (0, "", "")


def test_a_missing_description_is_mentioned_only_beside_another_warning(lint):
    files = {"sound.yaml": HEAD.replace("description: d\n", "") + BODY, "idle.yaml": HEAD.replace("description: d\n", "") + BODY + IDLE}
    for run in lint(files, "sound.yaml"), lint(files, "--ignore", "idle-step", "idle.yaml"):
        assert (run.returncode, run.stdout, run.stderr) == (0, "", "")
    assert [line.rpartition(" ")[2] for line in lint(files, "idle.yaml").stdout.splitlines()] == ["[no-description]", "[idle-step]"]


def test_a_warning_is_a_line_with_its_place_and_what_to_do(lint):
    run = lint({"a.yaml": HEAD + BODY + IDLE}, "a.yaml")
    assert (run.returncode, run.stderr) == (1, "")
    assert run.stdout == "a.yaml:9:5: warning: heal: the network is not partitioned; remove it, or partition the network first [idle-step]\n"


def test_nodes_have_their_names(lint):
    text = (HEAD + BODY).replace("nodes: 3", "nodes: [db1, db2, db3]")
    run = lint({"a.yaml": text.replace("quorate: {1: true}", "quorate: {1: true}, info: {db2: {}}") + "  - stop: db3\n"}, "a.yaml")
    assert "info of node db2 has no fields" in run.stdout and "stop: node db3 has been down since step 2 (crash db3)" in run.stdout


def test_json_has_the_same(lint):
    run = lint({"a.yaml": HEAD + BODY + IDLE}, "--json", "a.yaml")
    assert run.returncode == 1
    assert json.loads(run.stdout) == {"file": "a.yaml", "line": 9, "column": 5, "id": "idle-step", "scenario": "one",
                                      "what": "heal: the network is not partitioned",
                                      "instead": "remove it, or partition the network first"}


def test_names_are_compared_across_files_and_documents(lint):
    run = lint({"a.yaml": HEAD + BODY + "---\n" + HEAD + BODY, "b.yaml": HEAD + BODY}, ".")
    assert [line.partition(" ")[0] for line in run.stdout.splitlines()] == ["./a.yaml:10:1:", "./b.yaml:1:1:"]
    assert all("one is also the name of ./a.yaml:1" in line and "[name-twice]" in line for line in run.stdout.splitlines())


def test_a_matrix_is_told_once_and_only_what_all_of_it_shows(lint):
    matrix = "matrix: {after: [10ms, 20s]}\n"
    steps = '  - partition: [[1], [2]]\n  - heal: all\n    after: "${after}"\n'
    files = {"all.yaml": HEAD + matrix + BODY + steps + "  - wait: 0s\n"}
    run = lint(files, "all.yaml")
    assert [line.rpartition(" ")[2] for line in run.stdout.splitlines()] == ["[idle-step]"]


def test_what_is_meant_is_not_told(lint):
    files = {"a.yaml": HEAD + "tags: [idle-step]\n" + BODY + IDLE, "b.yaml": HEAD + BODY + IDLE}
    assert lint(files, "a.yaml").returncode == 0
    assert lint(files, "--ignore", "idle-step", "b.yaml").returncode == 0
    assert lint(files, "--ignore", "vacuous", "b.yaml").returncode == 1


@pytest.mark.parametrize("quorum, nodes, what", [
    ("two_node: 1", 3, "two_node: 1 is set in a cluster of 3 nodes"),
    ("two_node: 1, auto_tie_breaker: 1", 2, "two_node: 1 does not lower quorum, because auto_tie_breaker: 1 disables it"),
    ("last_man_standing: 1, wait_for_all: 1, last_man_standing_window: 20", 4, "last_man_standing_window: 20 is in milliseconds; for seconds, add the unit"),
    ("auto_tie_breaker: 1", 3, "auto_tie_breaker: 1 has no effect: corosync disables it when the number of votes is odd"),
    ("expected_votes: 5", 3, "expected_votes: 5 exceeds the 3 votes that the file lists"),
    ("expected_votes: 2", 3, "expected_votes: 2 is less than the nodes' 3 votes"),
])
def test_a_setting_that_does_nothing_or_harm_is_told(lint, quorum, nodes, what):
    """In explore's words."""
    text = (HEAD + BODY).replace("{nodes: 3}", f"{{nodes: {nodes}, quorum: {{{quorum}}}}}").replace("crash: 3", f"crash: {nodes}")
    run = lint({"a.yaml": text, "b.yaml": text.replace("cluster:", "tags: [setting]\ncluster:")}, "a.yaml")
    assert (run.returncode, run.stderr) == (1, "")
    assert run.stdout.startswith(f"a.yaml:1:1: warning: one: {what}") and run.stdout.endswith(" [setting]\n") and run.stdout.count("\n") == 1
    assert lint({}, "b.yaml").returncode == 0


@pytest.mark.parametrize("own, reload, line, what", [
    ("{tie_breaker: highest}", "{}", 1, "the quorum server rejects the device of node 2, which conflicts with the others"),
    ("{tie_breaker: lowest}", "{algorithm: nope}", 7, "corosync-qdevice on node 1 exits at startup: Unknown decision algorithm nope"),
])
def test_a_node_whose_device_gets_no_vote_is_told(lint, own, reload, line, what):
    text = f"""scenario: one
description: What devices read.
cluster: {{nodes: [1, {{nodeid: 2, quorum: {{device: {{net: {own}}}}}}}], qnetd: true, quorum: {{device: {{model: net, votes: 1}}}}}}
steps:
  - start: all
    expect: {{quorate: {{1: true}}}}
  - reload: {{quorum: {{device: {{model: net, votes: 1, net: {reload}}}}}}}
"""
    run = lint({"a.yaml": text}, "a.yaml")
    assert run.returncode == 1 and f"a.yaml:{line}:" in run.stdout and f" warning: {what}" in run.stdout, run.stdout


def test_texts_stay_texts(lint):
    run = lint({"::error::a\n\x1b[31m.yaml": HEAD.replace("one", '"o\\u202en"') + BODY + IDLE}, "--ignore", "idle-step", "--", "::error::a\n\x1b[31m.yaml")
    assert run.returncode == 0
    run = lint({}, "::error::a\n\x1b[31m.yaml")
    assert run.stdout.startswith("\\x3a:error::a\\x0a\\x1b[31m.yaml:9:5: warning: ") and run.stdout.count("\n") == 1


def test_threads_change_nothing(lint):
    files = {f"{name}.yaml": HEAD + BODY + IDLE for name in "abcdef"}
    assert lint(files, ".").stdout == lint(files, "-j", "4", ".").stdout != ""


@pytest.mark.parametrize("arguments, told", [
    ([], "lint requires scenario files or directories"),
    (["--ignore", "nonsense", "a.yaml"], "--ignore expects a warning id, not 'nonsense'"),
    (["--ignore"], "option '--ignore' requires a value"),
    (["-j", "0", "a.yaml"], "-j expects a number of threads"),
    (["--what", "a.yaml"], "unknown option '--what'"),
    (["none.yaml"], "none.yaml"),
    (["a.yaml", "bad.yaml"], "bad.yaml:1:1"),
])
def test_bad_input_is_told_and_nothing_else(lint, arguments, told):
    run = lint({"a.yaml": HEAD + BODY + IDLE, "bad.yaml": "nothing: here\n"}, *arguments)
    assert (run.returncode, run.stdout) == (2, "")
    assert told in run.stderr
