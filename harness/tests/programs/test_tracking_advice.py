"""`why` names the call by which a program has missed a change, and blames no call of a program that tracks correctly."""

import json
import re
import subprocess

import pytest

from harness.support import votesim

from .client_programs import CLIENTS

pytestmark = pytest.mark.needs("namespaces", "a compiler, and corosync's client libraries")

SOURCE = (CLIENTS / "tracks.c").read_text()
LIBRARIES = ["votequorum", "quorum"]
START = [{"start": [2, 3]}, {"start": 1}, {"run": "app"}, {"wait": "2s"}]
RESTART = [{"restart": {"nodes": 1, "down": "3s"}}, {"wait": "5s"}]
ISOLATE = [{"isolate": 1}]
ERROR = [{"fault": {"program": "app", "call": "trackstart", "error": "TRY_AGAIN"}}]

# The habit, the steps, and the advice, in which {start}, {stop} and {connect} are the calls with their lines.
MISSES = [
    ("current", START + ISOLATE, "the loss of quorum at T: {start[CURRENT]} delivers only one snapshot"),
    ("current", START + [{"stop": 3}], "a change of membership at T: {start[CURRENT]} delivers only one snapshot"),
    ("changes-only", START, "the initial state at T: {start[CHANGES_ONLY]} delivers only later changes"),
    ("stops", START + ISOLATE, "the loss of quorum at T: {stop} has ended {start[CHANGES]}"),
    ("tracks-once", START + RESTART + ISOLATE,
     "the loss of quorum at T: {start[CHANGES]} ended with its connection, and no trackstart has followed {connect}"),
    ("connects-once", START + RESTART, "the gain of quorum at T: {start[CHANGES]} ended with its connection; reconnect"),
    ("sound", ERROR + START + ISOLATE, "the loss of quorum at T: {start[CHANGES]} has returned CS_ERR_TRY_AGAIN"),
]


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    path = tmp_path_factory.mktemp("tracks")
    subprocess.run(["gcc", "-g", CLIENTS / "tracks.c", "-lquorum", "-lvotequorum", "-o", path / "tracks"], check=True)
    return path


def call(library, name, flags=""):
    line = next(number for number, text in enumerate(SOURCE.splitlines(), 1) if re.search(rf"\b{library}_{name}\(", text))
    return f"{library}_{name}({flags}) at tracks.c:{line}"


def failure(program, directory, command, steps, *options, **keys):
    """The words of the first failure, with T for each time."""
    scenario = {"scenario": "s", "cluster": {"nodes": 3}, "programs": {"app": {"node": 1, "run": command, **keys}}, "steps": steps}
    (directory / "s.yaml").write_text(json.dumps(scenario))
    done = votesim(program, "run", "-q", "--programs", *options, "s.yaml", cwd=directory)
    assert done.returncode == 1, done.stderr
    return re.sub(r"at [\d.]+ s", "at T", " ".join(done.stderr.split("FAILED")[1].split()))


def expecting(steps):
    return [*steps, {"wait": "5s", "expect": {"output": {"app": ["a line that never comes"]}}}]


def advice_of(library, words):
    start = {flag: call(library, "trackstart", f"CS_TRACK_{flag}") for flag in ("CURRENT", "CHANGES", "CHANGES_ONLY")}
    return "why it has missed " + words.format(start=start, stop=call(library, "trackstop"), connect=call(library, "initialize"))


@pytest.mark.parametrize("library", LIBRARIES)
@pytest.mark.parametrize("habit, steps, words", MISSES, ids=[row[0] for row in MISSES])
def test_an_ordinary_expectation_names_the_call(program, directory, library, habit, steps, words):
    text = failure(program, directory, ["./tracks", library, habit], expecting(steps))
    assert advice_of(library, words) in text
    assert f"app calls {library}_trackstart(CS_TRACK_" in text.split(" events ")[1]


@pytest.mark.parametrize("library", LIBRARIES)
@pytest.mark.parametrize("habit, steps, words", [MISSES[0], MISSES[3], MISSES[4]], ids=["current", "stops", "tracks-once"])
def test_the_rule_deaf_names_the_call(program, directory, library, habit, steps, words):
    text = failure(program, directory, ["./tracks", library, habit], [*steps, {"wait": "25s"}], client_rules="20s")
    assert "learns of each change" in text and advice_of(library, words) in text


@pytest.mark.needs("corosync")
def test_real_daemons_give_the_same_advice(program, directory):
    habit, steps, words = MISSES[0]
    text = failure(program, directory, ["./tracks", "quorum", habit], expecting(steps), "--real", client_rules=True)
    assert advice_of("quorum", words) in text


@pytest.mark.parametrize("command", [
    *(f"exec ./tracks {library} {habit}" for library in LIBRARIES for habit in ("sound", "asks")),
    "./tracks quorum stops & exec ./tracks votequorum sound",
    "while :; do corosync-quorumtool -s >/dev/null 2>&1; sleep 100; done",
])
@pytest.mark.parametrize("steps", [START, START + RESTART + ISOLATE], ids=["start", "changes"])
def test_a_program_that_tracks_correctly_is_not_blamed(program, directory, command, steps):
    text = failure(program, directory, command, expecting(steps))
    assert "a line that never comes" in text and "has missed" not in text


def test_a_dropped_callback_is_not_blamed_on_the_flags(program, directory):
    done = votesim(program, "probe", "-q", "--active=has quorum", "--inactive=lacks quorum", "--only=loss-before-votequorum-trackstart-at-start",
                   "--", "./tracks", "votequorum", "drops-first", cwd=directory)
    why = " ".join(done.stderr.split("  why ")[1].split("  events ")[0].split())
    assert "it has read the new state in a callback at" in why and why.endswith("replace it") and "CS_TRACK" not in why
