"""Errors of a first scenario: the failure names the remedy, and --update does not hide the error."""

import pytest

from harness.support import votesim

HEAD = "scenario: s\ncluster: {nodes: 3}\ntotem: {transport: knet}\nsteps:\n- start: all\n"
DENIED = "- fault: {node: 1, %s, error: ACCESS}\n- trackstart: {node: 1, client: app}\n  expect: {reply: CS_ERR_ACCESS}\n"


@pytest.fixture
def run(program, tmp_path):
    def run_steps(steps, *options):
        (tmp_path / "s.yaml").write_text(HEAD + steps)
        done = votesim(program, "run", "--strict", *options, "s.yaml", cwd=tmp_path)
        return done.returncode, " ".join(done.stderr.split()), (tmp_path / "s.yaml").read_text().removeprefix(HEAD)
    return run_steps


@pytest.mark.parametrize("keys, status, hints", [("call: trackstart", 1, 2), ("call: getinfo", 1, 0), ("call: trackstart, client: app", 0, 0)])
def test_an_unused_fault_names_its_missing_key_and_update_keeps_the_error(run, keys, status, hints):
    result, errors, steps = run(DENIED % keys, "--update")
    assert (result, errors.count("add 'client: app'"), steps) == (status, hints, DENIED % keys), errors


@pytest.mark.parametrize("flags, why", [("0x80", "ignores undefined bits"), ("0", "accepts 0"), ("2", "")])
def test_why_explains_flags_that_corosync_accepts(run, flags, why):
    _, errors, _ = run(f"- trackstart: {{node: 1, flags: {flags}}}\n  expect: {{reply: INVALID_PARAM}}\n")
    assert (f"why corosync {why}" in errors) == bool(why)


def test_new_accepts_the_spelling_of_the_man_pages(program):
    short, long = (votesim(program, "new", "--call", *words.split()) for words in ("trackstart --error ACCESS", "votequorum_trackstart --error CS_ERR_ACCESS"))
    assert (long.returncode, long.stdout) == (0, short.stdout)


@pytest.mark.parametrize("empty", ["{callbacks: {app: }}", "{callbacks: }", ""])
def test_an_update_around_a_race_passes_strictly(run, empty):
    before = "- isolate: 2\n- trackstart: {node: 1, client: app, flags: CHANGES_ONLY}\n"
    status, errors, steps = run(f"{before}- isolate: 3\n  expect: {empty}\n- wait: 15s\n  expect: {{callbacks: {{app: }}}}\n", "--update")
    assert status == 0 and "callbacks_last" in steps, errors
    assert run(steps, "--update")[2] == steps
