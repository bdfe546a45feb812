"""Expectations on callbacks take the name of a program."""

import pytest

from harness.support import need, votesim
from harness.tests.programs import quorum_caller
from harness.tests.real.instrumented_builds import COROSYNC

pytestmark = pytest.mark.needs("a compiler, and corosync's client libraries")

TRACKS = "initialize trackstart listen"


@pytest.fixture(scope="module")
def caller(tmp_path_factory):
    return quorum_caller.build(tmp_path_factory.mktemp("caller"))


@pytest.fixture
def run(program, caller, tmp_path):
    def run_with(expect, *arguments, words=TRACKS):
        (tmp_path / "s.yaml").write_text(f"""scenario: s
cluster: {{nodes: 3}}
programs:
  app: {{node: [1, 2], boot: true, run: {caller} {words}}}
  other: {{node: 1, boot: true, run: {caller} {TRACKS}}}
steps:
  - start: all
  - isolate: 1
    expect:
      {expect}
""")
        return votesim(program, *(arguments or ("run", "--strict")), "--programs", "s.yaml", cwd=tmp_path)
    return run_with


@pytest.mark.parametrize("library", ["votequorum", "quorum1"])
@pytest.mark.parametrize("expect", [
    "callbacks: {app@1: [nodelist: {members: [1]}, quorum: {quorate: false}], other: [nodelist, quorum]}",
    "callbacks_include: {app: [nodelist], app@1: [quorum: {quorate: false}]}",
    "callbacks_exclude: {app@2: [quorum: {quorate: false}]}",
    "callbacks_last: {app@1: [quorum: {quorate: false}]}",
])
def test_each_key_passes_and_fails(run, expect, library):
    done = run(expect, words=f"{library} {TRACKS}")
    assert done.returncode == 0, done.stderr
    done = run(expect.replace("false", "true"), words=f"{library} {TRACKS}")
    assert done.returncode == 1 and done.stderr.count("FAILED") == 1 and " is sent " in done.stderr, done.stderr


def test_the_silence_of_a_program_that_does_not_track_proves_nothing(run):
    done = run("callbacks: {app@1: []}", words="initialize listen")
    assert done.returncode == 1 and "app has no tracking connection" in done.stderr


@pytest.mark.parametrize("name, message", [("app@3", "that program has no instance on node 3"), ("othre", "'other'")])
def test_a_wrong_name_is_an_error(run, name, message):
    done = run(f"callbacks: {{{name}: []}}")
    assert done.returncode == 2 and message in done.stderr, done.stderr


def test_update_writes_them(run, tmp_path):
    assert run("callbacks: {app@2: []}", "run", "--update").returncode == 0
    assert "members: [2, 3]" in (tmp_path / "s.yaml").read_text()


def test_a_shrunk_scenario_and_a_recording_keep_the_name(run, program, tmp_path):
    (tmp_path / "small.yaml").write_text(run("callbacks: {app@2: []}", "shrink").stdout)
    assert votesim(program, "run", "--programs", "--record", "r", "small.yaml", cwd=tmp_path).returncode == 1
    assert "client app receives no callback" in votesim(program, "run", "r", cwd=tmp_path).stderr


def test_real_daemons_refuse_it(run):
    need(COROSYNC, "corosync")
    done = run("callbacks: {app@1: []}", "run", "--real")
    assert done.returncode == 2 and "are not checked" in done.stderr
