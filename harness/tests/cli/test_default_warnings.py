"""Every command that gives a verdict on a scenario fails for a warning or an undeclared hazard, and for programs that it has skipped."""

import re

import pytest

from harness.support import votesim

HEAD = "scenario: s\ncluster: {nodes: 3}\nsteps:\n  - start: all\n"
SOUND = HEAD + "  - {isolate: 3, expect: {quorate: {1: true}}}\n"
FAULTY = {
    "undecided": HEAD + "  - wait: 1s\n  - {link: {between: [1, 3], up: false}, expect: {quorate: {1: true}}}\n",
    "refused-call": SOUND + "  - trackstop: {node: 1}\n",
    "H3": SOUND.replace("nodes: 3", "nodes: 2, quorum: {two_node: 1}").replace("isolate: 3", "isolate: 2"),
}
WITH_PROGRAM = "scenario: daemon\ntags: [slow]\ncluster: {nodes: 1}\nsteps: [start: all, run: {node: 1, command: 'true'}]\n"
COMMANDS = ["run", "explore --depth=1", "swarm --runs=5 --no-administrator"]


@pytest.fixture
def call(program, tmp_path):
    def call(text, command):
        (tmp_path / "s.yaml").write_text(text)
        return votesim(program, *command.split(), "s.yaml", cwd=tmp_path)
    return call


@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.parametrize("kind", FAULTY)
def test_it_fails_until_a_tag_or_known_accepts_it(call, command, kind):
    done = call(FAULTY[kind], command)
    assert done.returncode == 1 and re.search(rf"^FAILED \[?{kind}\b", done.stderr, re.M), done.stdout + done.stderr
    assert call(FAULTY[kind] + "strict: false\ntags: [long-cut]\n", f"{command} --known=setting --known=H2").returncode == 1
    assert call(FAULTY[kind] + f"tags: [{kind}]\n", command).returncode == call(FAULTY[kind], f"{command} --known={kind}").returncode == 0


@pytest.mark.parametrize("kind", FAULTY)
def test_shrink_keeps_it(call, kind):
    shrunk = call(FAULTY[kind], "shrink")
    assert shrunk.returncode == 0, shrunk.stderr
    assert re.search(rf"^FAILED \[?{kind}\b", call(shrunk.stdout, "run").stderr, re.M)


def test_a_warning_about_one_line_of_a_matrix_is_shown_once(call):
    done = call(FAULTY["refused-call"].replace("nodes: 3", 'nodes: "${n}"') + "matrix: {n: [3, 4, 5]}\n", "run")
    assert done.stderr.count("[refused-call]") == 1 and "FAILED 2 more runs, in the same way as s [n=3]" in done.stderr
    assert "3 failed" in done.stdout


def test_a_hazard_at_several_nodes_is_one_failure(call):
    done = call(HEAD.replace("nodes: 3", "nodes: 3, quorum: {expected_votes_tracking: 1}, stored_expected_votes: {1: 7}") + "  - stop: 1\n", "run")
    assert done.returncode == 1 and re.findall(r"^FAILED (\S+)", done.stderr, re.M) == ["H10"]


def test_a_split_brain_that_fails_an_expectation_is_one_failure(call):
    done = call(FAULTY["H3"].replace("quorate: {1: true}", "split_brain: false"), "run")
    assert done.returncode == 1 and done.stderr.count("FAILED") == 1


@pytest.mark.parametrize("command, status", [
    ("run .", 2), ("run --shard=1/2 .", 2), ("run --update .", 2), ("replay -c end .", 2), ("run --skip-tag=slow .", 0), ("run --only=s .", 0),
])
def test_a_directory_with_programs_needs_programs(program, tmp_path, command, status):
    (tmp_path / "s.yaml").write_text(SOUND + "---\n" + SOUND.replace("scenario: s", "scenario: t") if "shard" in command else SOUND)
    (tmp_path / "daemon.yaml").write_text(WITH_PROGRAM)
    done = votesim(program, *command.split(), cwd=tmp_path)
    assert (done.returncode, "--programs" in done.stderr) == (status, status == 2), done.stdout + done.stderr
