"""What -v, replay, failures and the report show of a program: its calls, callbacks, lines, role and stack."""

import json
import os
import re
import signal
import subprocess

import jsonschema
import pytest

from harness.support import ROOT, need, votesim
from harness.tests.reports.planted_bugs import build, place_of
from harness.tests.reports.test_html import events, read

pytestmark = pytest.mark.needs("a compiler, and corosync's client libraries")

LOSS = "elect@1 is sent a quorum callback: not quorate; members 1; dead 2, 3"
FORMATS = "junit", "tap", "markdown", "github", "gitlab", "json"


@pytest.fixture(scope="module")
def directory(program, tmp_path_factory):
    directory = build(tmp_path_factory.mktemp("elect"), "-g")
    assert votesim(program, "run", "--programs", "elect.yaml", "--report", "report", *(f"--{name}={name}" for name in FORMATS), cwd=directory).returncode == 1
    return directory


def run_bug(program, directory, bug, *options, edit=lambda text: text, **keywords):
    (directory / "one.yaml").write_text(edit(re.sub(r"bug: \[.*", f"bug: [{bug}]", (directory / "elect.yaml").read_text())))
    return votesim(program, "run", "--programs", "one.yaml", *options, cwd=directory, **keywords)


def in_order(text, *parts):
    return re.search(".*".join(map(re.escape, parts)), text, re.S)


def test_the_table_and_replay_have_the_same_account(program, directory):
    done = run_bug(program, directory, "none", "-v", "--strict", "--record", "sound.recording")
    assert done.returncode == 0, done.stderr
    replayed = votesim(program, "replay", "sound.recording", "-c", "end; log 9999; node 1", cwd=directory).stdout
    for text in (done.stdout, replayed):
        own = re.findall(r"(?<!client )elect@1(.*)", text)
        assert own[:2] == [" begins", " gets CS_OK from votequorum_initialize()"] and " calls votequorum_trackstart(CS_TRACK_CHANGES)" in own
        assert own[own.index(LOSS.removeprefix("elect@1")):][1:3] == [" reads 1 callback of libvotequorum", ": follows"]
        assert "program 1" not in text


@pytest.mark.parametrize("bug, parts", [
    ("counts-dead", ["elect@2 is sent a quorum callback: quorate; members 2, 3; dead 1", "elect@2 reads", "elect@2 prints: follows"]),
    ("two-leaders", [LOSS, "elect@1 reads", "elect@1 prints: leads"]),
    ("misses-change", [LOSS, "elect@1 prints: job"]),
    ("crashes", [LOSS, "elect@1 reads", f"#0 greet_peer at {place_of('crashes')}", "#2 on_quorum at", "main at"]),
    ("thread-crashes", [LOSS, f"#0 greet_peer at {place_of('crashes')}"]),
    ("calls-null", [LOSS, f"#0 on_isolation at {place_of('calls NULL')}", "#1 on_quorum"]),
    ("aborts", [LOSS, f"#1 on_isolation at {place_of('aborts')}"]),
    ("spins", [LOSS, f"#1 on_isolation at {place_of('spins')}"]),
    ("waits", [LOSS, f"#0 on_isolation at {place_of('waits')}"]),
])
def test_a_failure_has_the_callback_and_the_line_or_frame(program, directory, bug, parts):
    first = run_bug(program, directory, bug, "-q").stderr.split("FAILED")[1]
    assert in_order(first, "\n  events ", *parts) and "status 143" not in first, first


def test_a_crash_has_a_stack_without_client_rules_and_in_its_recording(program, directory):
    done = run_bug(program, directory, "aborts", "--record", "abort.recording",
                   edit=lambda text: text.replace(", client_rules: 10s", "") + "    expect: {output: {elect@1: [leads]}}\n")
    replayed = votesim(program, "run", "abort.recording", cwd=directory)
    assert all(f"#1 on_isolation at {place_of('aborts')}" in one.stderr for one in (done, replayed))
    assert "VOTESIM_GDB" in done.stderr and "VOTESIM_GDB" not in replayed.stderr


def test_every_format_has_the_events_and_the_stack(directory):
    for name in FORMATS:
        assert in_order((directory / name).read_text(), LOSS, f"#0 greet_peer at {place_of('crashes')}", "VOTESIM_GDB="), name
    with open(f"{ROOT}/reports/results.schema.json", encoding="utf-8") as schema:
        jsonschema.validate(json.loads((directory / "json").read_text()), json.load(schema))


@pytest.mark.parametrize("bug, function", [("thread-crashes", "greet_peer"), ("spins", "on_isolation")])
def test_the_debug_command_stops_in_the_frame(program, directory, bug, function):
    need("gdb", "gdb")
    command = re.search(r"^  debug +(.*)", run_bug(program, directory, bug).stderr, re.M)[1]
    done = subprocess.run(command.replace(" votesim ", f" {program} "), shell=True, cwd=directory, input="frame\nprint bug\n", capture_output=True, text=True)
    assert done.returncode == 1 and re.search(rf'\(gdb\) #\d+ [^\n]*{function} .*\$1 = \w+ "{bug}"', done.stdout, re.S), done.stdout + done.stderr


def test_the_surveys_of_a_probe_do_not_stop_in_gdb(program, directory):
    done = votesim(program, "probe", "--only", "probe-leave-and-join", "--", "./elect", "crashes", cwd=directory,
                   env={"PATH": str(directory), "VOTESIM_GDB": "elect"})
    assert done.returncode == 0 and "gdb" not in done.stderr, done.stderr


def test_injected_faults_are_in_the_account(program, directory):
    faults = "".join(f"  - fault: {{program: elect@1, {fault}}}\n" for fault in ("call: getinfo, delay: 2s", "call: trackstart, error: TRY_AGAIN"))
    table = run_bug(program, directory, "none", "-v", edit=lambda text: text.replace("steps:\n", f"steps:\n{faults}")).stdout
    assert in_order(table, "getinfo: delay 2.0", "elect@1 meets an injected delay of 2s in votequorum_getinfo()", "elect@1 is no longer delayed",
                    "elect@1 meets an injected TRY_AGAIN", "elect@1 gets CS_ERR_TRY_AGAIN from votequorum_trackstart()"), table


def test_what_is_missing_is_named(program, tmp_path):
    assert in_order(run_bug(program, build(tmp_path), "crashes").stderr, "#0 greet_peer (elect)", "build the program with -g")
    text = run_bug(program, tmp_path, "crashes", env=os.environ | {"PATH": str(tmp_path), "VOTESIM_GDB": "elect@1"}).stderr
    assert in_order(text, "install the package gdb", "#0 greet_peer (elect)", "install binutils")
    (tmp_path / "libdw.so.1").write_text("not a library")
    assert "install libdw1" in run_bug(program, tmp_path, "crashes", env=os.environ | {"LD_LIBRARY_PATH": str(tmp_path)}).stderr


def lasting_roles(directory, bug, owner):
    """The last state at each virtual time."""
    _, data = read(directory / "report/index.html")
    run = [run["variant"] for run in data["results"]["runs"]].index(f"bug={bug}")
    return list({event["t"]: event["role"] for event in events(data, run) if "role" in event and event["owner"] == owner}.values())


def test_the_report_has_the_roles_that_the_checker_found(directory):
    assert lasting_roles(directory, "none", "elect@1") == lasting_roles(directory, "none", "elect@2") == ["held", "none"]
    assert lasting_roles(directory, "two-leaders", "elect@1")[:2] == ["held", "overlap"]
    assert lasting_roles(directory, "two-leaders", "elect@2") == ["overlap", "none"]


@pytest.mark.parametrize("within, state", [("5s", "no quorum"), ("50s", "losing")])
def test_a_role_without_quorum_is_red_only_if_it_fails(program, tmp_path, within, state):
    run_bug(program, build(tmp_path), "two-leaders", "--report", "report", edit=lambda text: re.sub("exclusive.*", "", text).replace("5s", within))
    assert lasting_roles(tmp_path, "two-leaders", "elect@1")[:2] == ["held", state]


def test_gdb_gets_the_signals_of_its_children(program, directory):
    """With SIGCHLD blocked, gdb hangs whenever a second thread stops later than it first looks."""
    need("gdb", "gdb")
    command = re.search(r"^  debug +(.*)", run_bug(program, directory, "thread-crashes").stderr, re.M)[1]
    done = subprocess.run(command.replace(" votesim ", f" {program} "), shell=True, cwd=directory, input="shell grep SigBlk /proc/$PPID/status\n",
                          capture_output=True, text=True, timeout=60)
    assert not int(re.search(r"SigBlk:\s+(\w+)", done.stdout)[1], 16) & 1 << signal.SIGCHLD - 1
