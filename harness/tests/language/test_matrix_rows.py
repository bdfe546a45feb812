"""Matrix rows: `${name.field}`, the names of their runs, their errors, and the commands that read them."""

import json
import re

import jsonschema
import pytest
import yaml

from harness.support import ROOT, votesim

ROWS = """\
scenario: rows
description: What arrives at once, for each flag.
matrix:
  case:
    - {flags: CHANGES, first: [nodelist, quorum]}
    - {flags: CHANGES_ONLY, first: []}
cluster: {nodes: 3}
steps:
  - start: all
  - trackstart: {node: 1, client: app, flags: "${case.flags}"}
    expect: {callbacks: {app: "${case.first}"}}
"""


def run(program, directory, text, *arguments):
    (directory / "s.yaml").write_text(text)
    return votesim(program, *(arguments or ["run"]), "s.yaml", cwd=directory)


def variants(done):
    assert done.returncode == 0, done.stderr
    return re.findall(r"^held .*? \[(.*)\]", done.stdout, re.M)


def test_each_row_is_a_run_that_can_be_selected(program, tmp_path):
    assert variants(run(program, tmp_path, ROWS)) == ["case.flags=CHANGES", "case.flags=CHANGES_ONLY"]
    assert variants(run(program, tmp_path, ROWS, "run", "--only", "rows [case.flags=CHANGES]")) == ["case.flags=CHANGES"]


@pytest.mark.parametrize("matrix, used, names", [
    ("{r: [{a: 1, b: x, c: 1}, {c: 2, b: x, a: 1}]}", "${r.a} ${r.b} ${r.c}", ["r.a=1 r.c=1", "r.a=1 r.c=2"]),
    ("{r: [{a: 1}, {a: 1}]}", "${r.a}", ["r.a=1 row 1", "r.a=1 row 2"]),
    ("{r: [{label: one, a: 1}, {label: two, a: 1}]}", "${r.a}", ["r.label=one", "r.label=two"]),
    ("{n: [1, 2], r: [{a: {b: 5}}]}", "${n} ${r.a.b}", ["n=1 r.a={b:5}", "n=2 r.a={b:5}"]),
    ("{r.a: [7], r: [{b: 1}]}", "${r.a} ${r.b}", ["r.a=7 r.b=1"]),
])
def test_the_names_of_runs(program, tmp_path, matrix, used, names):
    text = f"scenario: s\ndescription: '{used}'\nmatrix: {matrix}\ncluster: {{nodes: 1}}\nsteps: [start: all]\n"
    assert variants(run(program, tmp_path, text)) == names


@pytest.mark.parametrize("old, new, message", [
    ("case.first", "case.frist", "11:31: unknown matrix field 'frist': did you mean 'first'?"),
    ("case.first", "cas.first", "11:31: unknown matrix name 'cas': did you mean 'case'?"),
    ("case.first", "case.first.x", "11:31: ${case.first.x} has no value: case.first has no fields"),
    (", first: []", "", "6:7: matrix: row 2 of case lacks the field 'first'"),
    ("first: []", "frist: []", "6:29: matrix: row 2 of case has the field 'frist', but row 1 does not"),
    ("{flags: CHANGES_ONLY, first: []}", "CHANGES_ONLY", "6:7: matrix: the scenario uses fields of case, so each of its values must be a row"),
    ('"${case.first}"', "[]", "5:24: matrix: the field first is never used"),
])
def test_errors(program, tmp_path, old, new, message):
    done = run(program, tmp_path, ROWS.replace(old, new), "check")
    assert done.returncode == 2 and done.stderr.startswith(f"s.yaml:{message}") and done.stderr.count("\n") == 1, done.stderr


def test_lint_fmt_and_the_schema_accept_rows(program, tmp_path):
    assert run(program, tmp_path, ROWS, "lint").returncode == 0
    assert run(program, tmp_path, ROWS.replace("flags: CHANGES,", "flags:   CHANGES,"), "fmt").returncode == 0
    assert (tmp_path / "s.yaml").read_text() == ROWS
    with open(f"{ROOT}/scenarios/schema.json") as schema:
        jsonschema.validate(yaml.safe_load(ROWS), json.load(schema))


def test_a_wrong_row_is_located_and_shrunk(program, tmp_path):
    wrong = ROWS.replace("first: []", "first: [quorum]")
    failed = run(program, tmp_path, wrong)
    assert "1 failed, 1 passed" in failed.stdout and "where     s.yaml:6:37," in failed.stderr
    assert run(program, tmp_path, wrong, "shrink", "--only", "rows [case.flags=CHANGES_ONLY]", "-o", "small.yaml").returncode == 0
    assert "tracks with CHANGES_ONLY" in votesim(program, "run", "small.yaml", cwd=tmp_path).stderr
