"""Regular expressions for a program's lines, and the explanations of a line that is late or matches by accident."""

import json

import pytest

from harness.support import votesim

from .machine_runs import command, write_scenario

pytestmark = pytest.mark.needs("namespaces")

ACTIVE = {"regex": "^(state: )?active$"}
LINES = {"output": {"app": [ACTIVE]}}
WAIT = {"wait": "5s"}


@pytest.fixture
def run(program, tmp_path):
    def run_script(script, steps, *options, **keys):
        write_scenario(tmp_path, [{"run": "app"}, *steps], {"nodes": 2}, programs={"app": {"node": "all", "run": script}}, **keys)
        done = votesim(program, "run", "--programs", *options, "s.yaml", cwd=tmp_path)
        return done.returncode, " ".join((done.stdout + done.stderr).split())
    return run_script


@pytest.mark.parametrize("steps, keys, failing", [
    ([WAIT | {"expect": LINES}], {}, "inactive"),
    ([WAIT | {"expect": {"output_exclude": {"app": [ACTIVE]}}}], {}, "active"),
    ([WAIT], {"never": LINES}, "active"),
    ([WAIT], {"sometimes": LINES}, "inactive"),
    ([WAIT], {"progress": LINES | {"every": "2s"}}, "inactive"),
    ([WAIT], {"exclusive": {"program": "app", "from": ACTIVE}, "tags": ["cannot-fail"]}, "active"),  # otherwise nobody holds it
    ([{"stop": 2}, WAIT], {"needs_quorum": {"program": "app", "from": "begun", "until": ["other", ACTIVE], "within": "2s"}}, "inactive"),
])
def test_a_regex_may_stand_for_any_text(run, steps, keys, failing):
    for line in ("active", "inactive"):
        status, output = run(f"echo begun; while sleep 1; do echo {line}; done", steps, **keys)
        assert status == (line == failing) and (not status or "/^(state: )?active$/" in output), output


def test_a_regex_survives_shrink_and_check(program, run, tmp_path):
    run("echo active; sleep 9", [WAIT | {"expect": {"output_exclude": {"app@1": [ACTIVE]}}}])
    assert votesim(program, "shrink", "--programs", "s.yaml", "-o", "small.yaml", cwd=tmp_path).returncode == 0
    assert json.dumps(ACTIVE) in votesim(program, "check", "--json", "small.yaml", cwd=tmp_path).stdout


def test_a_wrong_expression_is_an_error_at_its_position(run, tmp_path):
    status, output = run("true", [], never={"output": {"app": [{"regex": "a(b"}]}})
    before = (tmp_path / "s.yaml").read_text().partition('"a(b')[0].split("\n")
    assert status == 2 and f"s.yaml:{len(before)}:{len(before[-1]) + 1}: " in output and "at byte 2: this '(' is not closed" in output


@pytest.mark.parametrize("role", [{"exclusive": {}}, {"needs_quorum": {"within": "1s"}}])
@pytest.mark.parametrize("line, is_inside", [("quorum_getquorate failed", True), ("quorum_getquorate: quorate", False)])
def test_a_finding_says_that_a_text_has_matched_inside_a_word(run, role, line, is_inside):
    keys = {key: value | {"program": "app", "from": "quorate"} for key, value in role.items()}
    status, output = run(f"echo {line}; sleep 99", [{"stop": 2}, WAIT], **keys)
    assert status == 1 and ('inside a longer word, "quorum_getquorate"' in output) == is_inside


@pytest.mark.parametrize("script, has_hint", [("sleep 2; echo active", True), ("true", False)])
def test_a_missing_line_of_a_running_program_suggests_within(run, script, has_hint):
    status, output = run(script, [{"expect": LINES}])
    assert status == 1 and ("add 'within'" in output) == has_hint


def test_a_program_that_cannot_start_is_not_also_called_slow(run):
    status, output = run("./missing", [{"expect": LINES | {"within": "1s"}}])
    assert status == 1 and "127" in output and "it took" not in output


def test_a_command_runs_once_and_the_suggested_loop_polls(run):
    script = "echo inactive > /run/state; sleep 2; echo active > /run/state"
    assert "the command ran only once" in run(script, [command("cat /run/state", within="10s", output=[ACTIVE])])[1]
    assert run(script, [command("until cat /run/state | grep ^active; do sleep 1; done", within="10s", output=[ACTIVE])])[0] == 0


@pytest.mark.parametrize("name, later", [("app", []), ("app@2", [WAIT])])
@pytest.mark.parametrize("line, note", [("active", "wait for it with 'within'"), ("renamed", "an expected line is missing")])
def test_update_says_whether_a_line_is_only_late(run, tmp_path, name, later, line, note):
    status, output = run(f"echo other; sleep 2; echo {line}; sleep 999", [{"expect": {"output": {name: [ACTIVE]}}}, *later], "--update")
    assert status == 1 and note in output
    assert json.loads((tmp_path / "s.yaml").read_text())["steps"][2]["expect"] == {"output": {name: [ACTIVE]}}


def test_update_keeps_a_regex_that_matches(run, tmp_path):
    assert run("echo active", [{"expect": LINES | {"quorate": False}}], "--update")[0] == 0
    assert json.loads((tmp_path / "s.yaml").read_text())["steps"][2]["expect"] == LINES | {"quorate": True}
