"""Each text that an error message offers is valid where it is offered, and a negation stays one."""

import json
import re

import pytest
import yaml

from harness.support import votesim

from .test_foreign_guesses import follow, walk

HEAD = """\
scenario: s
cluster: {nodes: 3}
programs:
  app: {node: 1, run: ./app%s}
steps:
  - start: all
  - trackstart: {node: 1, client: c}
  - %s
"""
OFFER = re.compile(r"did you mean '|write '\S+: (?![^']*\.\.\.)")
LINES, CALLBACKS = "{app: [lost]}", "{c: [quorum]}"
WRAPPERS = "eventually finally soon until then all must assert_that not no never without none app c 1".split()
WRAPPED = [f"output: {LINES}", "output: [lost]", "exit: {app: 1}", "exit: 1", f"callbacks: {CALLBACKS}", "callbacks: [quorum]", "quorate: {1: true}",
           f"quorate: true, output: {LINES}"]
INNER = "not no never without excludes not_contains lacks contains includes has 1".split()
NEGATIONS = {"not", "no", "never", "without", "none", "excludes", "not_contains", "lacks"}


def advised(program, directory, step, program_keys=""):
    """The scenario, as JSON, after each offer was taken. None if a message offers no text."""
    text = HEAD % (program_keys, step)
    for _ in range(4):
        (directory / "s.yaml").write_text(text)
        done = votesim(program, "check", "--json", "s.yaml", cwd=directory)
        if done.returncode == 0:
            return json.loads(done.stdout)
        line, column, message = re.match(r"s\.yaml:(\d+):(\d+): (.*)", done.stderr).groups()
        if not OFFER.search(message):
            assert text == HEAD % (program_keys, step), f"{step}: the advice has led to: {message}"
            return None
        root = yaml.compose(text)
        found = [(each, parent) for each, parent in walk(root) if (each.start_mark.line + 1, each.start_mark.column + 1) == (int(line), int(column))]
        if instead := re.search(r"write '(\w+): (.*)' in place of '(\w+)'", message):
            expect = root.value[-1][1].value[-1].value[-1][1]
            expect.value[:] = [pair for pair in expect.value if pair[0].value != instead[3]] + yaml.compose(f"{instead[1]}: {instead[2]}").value
        else:
            follow(message, found, root)
        text = yaml.serialize(root)
    raise AssertionError(f"{step}: the advice goes on: {message}")


def expected(scenario):
    return {key for key, value in scenario["steps"][-1]["expect"].items() if value and key not in ("line", "column")}


@pytest.mark.parametrize("wrapper", WRAPPERS)
def test_advice_for_a_word_around_an_expectation(program, tmp_path, wrapper):
    for inner in WRAPPED:
        scenario = advised(program, tmp_path, f"{{crash: 3, expect: {{'{wrapper}': {{{inner}}}}}}}")
        if scenario and wrapper in NEGATIONS:
            assert expected(scenario) <= {"output_exclude", "callbacks_exclude"}, inner
        assert scenario or inner != f"output: {LINES}" or wrapper not in ("eventually", "not")


@pytest.mark.parametrize("word", INNER)
@pytest.mark.parametrize("key", ["output", "output_exclude"])
def test_advice_for_a_word_before_the_lines(program, tmp_path, key, word):
    scenario = advised(program, tmp_path, f"{{crash: 3, expect: {{{key}: {{app: {{'{word}': [lost]}}}}}}}}")
    if scenario:
        assert expected(scenario) == {key if word not in NEGATIONS else "output_exclude" if key == "output" else "output"}
    assert scenario or word not in ("not", "contains")


@pytest.mark.parametrize("key", ["no_split_brain: true", "not_split_brain: true", "nosplit_brain: true", "no_fenced: [1]", "not_members: {1: [1]}",
                                 "unfenced: [1]", "non_quorate: true", "not_callbacks_include: " + CALLBACKS, "no_resources: {a: 1}"])
def test_a_negated_key_is_no_misspelling_of_the_key(program, tmp_path, key):
    scenario = advised(program, tmp_path, f"{{crash: 3, expect: {{{key}}}}}")
    assert not scenario or expected(scenario) == {"callbacks_exclude"}


@pytest.mark.parametrize("value, truth", [("true", True), ("false", False), ("no", False), ("always", True), ("never", False)])
def test_advice_keeps_the_value_of_a_switch(program, tmp_path, value, truth):
    assert advised(program, tmp_path, "crash: 3", f", restart: {value}")["programs"][0].get("boot", False) == truth
    link = "link: {between: [1, 2], %s}"
    steps = [advised(program, tmp_path, link % keys)["steps"][-1] for keys in (f"down: {value}", f"up: {str(not truth).lower()}")]
    assert [{key: each for key, each in step.items() if key not in ("line", "column")} for step in steps[:1]] == \
        [{key: each for key, each in step.items() if key not in ("line", "column")} for step in steps[1:]]


def test_eventually_is_advised_with_a_deadline(program, tmp_path):
    (tmp_path / "s.yaml").write_text(HEAD % ("", f"{{crash: 3, expect: {{eventually: {{output: {LINES}}}}}}}"))
    assert f"write 'output: {LINES}', with 'within: 60s' beside it" in votesim(program, "check", "s.yaml", cwd=tmp_path).stderr
