"""A failed list of callbacks reads as a diff, and a warning of many seeds is printed once."""

import json
import re

import pytest

from .test_failure_text import run

TRACK = ["start: all", "trackstart: {node: 1, client: app, flags: CHANGES_ONLY}"]
JOIN = [*TRACK, "isolate: 3", "{heal: all, expect: {callbacks: {app: [nodelist: {members: [1, 2, 3]}, quorum]}}}"]


def marks(text):
    return [f"{number} {mark}" for number, mark in re.findall(r"(\d+)\. .*<- (.*)", text)]


@pytest.mark.parametrize("nodes", [3, 16])
@pytest.mark.parametrize("rounds, expected, marked", [
    (1, "WHOLE, quorum", ["1 not expected", "2 not expected"]),
    (1, "expected_votes, LESS, quorum, WHOLE, quorum", ["1 missing"]),
    (1, "LESS, WHOLE, quorum: {quorate: false}", ["2 not expected", "4 different quorate"]),
    (10, "LESS, quorum, WHOLE, quorum, " * 9 + "expected_votes, LESS, quorum, WHOLE", ["37 missing", "40 not expected"]),
    (10, "quorum, WHOLE, quorum" + ", LESS, quorum, WHOLE, quorum" * 9, ["1 not expected"]),
], ids=["extra", "missing", "changed", "late in a long list", "early in a long list"])
def test_only_extra_missing_and_changed_callbacks_are_marked(program, tmp_path, nodes, rounds, expected, marked):
    expected = expected.replace("WHOLE", f"nodelist: {{members: [1..{nodes}]}}").replace("LESS", f"nodelist: {{members: [1..{nodes - 1}]}}")
    steps = [TRACK[0], TRACK[1].replace("}", ", dispatch: manual}"), *[f"isolate: {nodes}", "heal: all"] * rounds,
             f"{{dispatch: {{client: app, type: ALL}}, expect: {{callbacks: {{app: [{expected}]}}}}}}"]
    done = run(program, tmp_path, f"{{nodes: {nodes}}}", steps)
    assert (done.returncode, marks(done.stderr)) == (1, marked) and "callbacks_last" not in done.stderr, done.stderr


def test_a_failure_that_depends_on_the_seed_names_callbacks_last(program, tmp_path):
    done = run(program, tmp_path, "{nodes: 3}", JOIN, "--seed=4", "--json=-")
    assert re.search("^  fix .*callbacks_last", done.stderr, re.M) and "callbacks_last" in json.loads(done.stdout)["runs"][0]["verdicts"][0]["fix"]
    always = run(program, tmp_path, "{nodes: 3}", [step.replace("1, 2, 3", "1") for step in JOIN], "--seed=4")
    assert always.returncode == 1 and "callbacks_last" not in always.stderr


@pytest.mark.parametrize("options, status", [(["--known", "long-cut"], 0), ([], 1)])
def test_a_warning_is_printed_once_for_each_variant_with_its_seeds(program, tmp_path, options, status):
    steps = [*TRACK, "isolate: 3", "wait: ${wait}", "{heal: all, expect: {quorate: true}}"]
    done = run(program, tmp_path, "{nodes: 3}", steps, "--seeds=1..5,9", *options, more="matrix: {wait: [400ms, 500ms]}\n")
    text = done.stdout + done.stderr
    assert (done.returncode, text.count("[long-cut]"), text.count("  seeds     1..5, 9 (6 of 6 runs)\n")) == (status, 2, 2), text


@pytest.mark.parametrize("nodes", [3, 9])
def test_a_long_warning_ends_with_a_whole_line(program, tmp_path, nodes):
    states = ", ".join(f"{node}: member" for node in range(1, nodes + 1))
    steps = [*TRACK, "pause: 1", f"{{resume: 1, expect: {{callbacks: {{app: [nodelist: {{members: [1..{nodes}]}}, quorum: {{nodes: {{{states}}}}}]}}}}}}"]
    text = run(program, tmp_path, f"{{nodes: {nodes}}}\ntotem: {{transport: udpu}}", steps).stderr
    assert marks(text) == ["1 not expected", "2 not expected"] and re.search(r"(\}| \.\.\.)\n  fix .*callbacks_last", text), text
