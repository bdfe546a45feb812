"""probe and `client_rules` tell the callers of a program apart, so a harmless habit changes no verdict."""

import json
import re
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from harness.mutation import habits
from harness.mutation.probe_case import Driver
from harness.support import votesim

from .client_programs import build_client
from .machine_runs import write_scenario

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

RESTART = [{"stop": 1}, {"wait": "1s"}, {"start": 1}, {"wait": "9s"}]
LEAVE = [{"stop": 3}, {"wait": "1s"}, {"start": 3}, {"wait": "9s"}]
# It opens a file at each of the events that its first argument lists by number. An event is a connection, or with a second argument a ring of two.
OPENS = """#include <corosync/quorum.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>
static char **words, event = '0';
static void note_event(void) { if (strchr(words[1], ++event)) open("/dev/null", O_RDONLY); }
static void changed(quorum_handle_t h, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *ids) { if (words[2] && count == 2) note_event(); }
int main(int count, char **given) {
    for (words = given;; sleep(1)) {
        quorum_handle_t handle;
        if (quorum_initialize(&handle, &(quorum_callbacks_t){changed}, &(uint32_t){0}) != CS_OK) continue;
        if (!words[2]) note_event();
        if (quorum_trackstart(handle, CS_TRACK_CHANGES) == CS_OK) quorum_dispatch(handle, CS_DISPATCH_BLOCKING);
        quorum_finalize(handle);
    }
}"""
# It exits when a peer leaves. With an argument, it exits instead 5 s after it has read that quorum is lost.
EXITS = """#include <corosync/quorum.h>
#include <unistd.h>
static int stops_slowly;
static void changed(quorum_handle_t h, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *ids) {
    static uint32_t before;
    if (count < before && (!stops_slowly || !quorate)) _exit(3 + sleep(5 * stops_slowly));
    before = count;
}
int main(int count, char **words) {
    quorum_handle_t handle;
    stops_slowly = count > 1;
    while (quorum_initialize(&handle, &(quorum_callbacks_t){changed}, &(uint32_t){0}) != CS_OK) sleep(1);
    return quorum_trackstart(handle, CS_TRACK_CHANGES) != CS_OK || quorum_dispatch(handle, CS_DISPATCH_BLOCKING);
}"""


def build(directory, source):
    subprocess.run(["gcc", "-xc", "-", "-lquorum", "-o", directory / "app"], input=source, text=True, check=True)


def verdicts(program, directory):
    done = votesim(program, "run", "--programs", "--json=-", "s.yaml", cwd=directory)
    return [each.get("warning") or each["rule"] for each in json.loads(done.stdout)["runs"][0]["verdicts"]]


@pytest.mark.parametrize("client, habit", [
    ("crashes-at-reconnection", "asks"), ("crashes-at-reconnection", "metrics"), ("crashes-at-start", "banner"), ("crashes-at-loss", "asks"),
    ("leaks-cmap", "cmap"), ("leaks-handle", "banner"), ("polls keeps-dead-handle", "metrics"), ("gives-up", "metrics"), ("gives-up", "scrapes"),
    ("gives-up", "watcher"), ("quits", "supervisor"), ("quits", "workers"),
    *(pytest.param(client, "workers", marks=pytest.mark.full("time")) for client in ("leaks-file", "gives-up")),
])
def test_a_habit_hides_no_defect(program, client, habit):
    is_right, outcome = Driver(Path(program)).check(replace(habits.case(client, habit), only=habits.DEFECTS[client][1], shortcut=()))
    assert is_right, outcome.output


@pytest.mark.parametrize("client, habit, only", [
    ("tracks", "sample", "quorum-trackstart-library"), ("tracks", "awaits", "quorum-trackstart-library"), ("tracks", "files", "corosync-restarts"),
    ("tracks", "announces", "cpg-join-library-at-start"), ("tracks", "metrics", "corosync-away"), ("falls-back", "none", "corosync-away"),
    ("falls-back", "banner", "corosync-away"), pytest.param("tracks", "workers", "repeated-changes", marks=pytest.mark.full("time")),
])
def test_a_habit_is_no_defect(program, client, habit, only):
    is_right, outcome = Driver(Path(program)).check(replace(habits.case(client, habit), only=only))
    assert is_right, outcome.output


def test_a_habit_takes_no_scenario_away(program, tmp_path):
    def names(*macros):
        votesim(program, "probe", "-q", "--only", "leave-and-join", "-o", "out", "--force", "--", build_client(tmp_path, "defects", *macros), cwd=tmp_path)
        return {path.stem for path in tmp_path.glob("out/*")}
    plain = names()
    assert plain < names("EDITED") and not any(re.search("-callers?-", name) for name in plain)


@pytest.mark.parametrize("arguments, steps, rules", [
    (["123"], RESTART * 4, []),
    (["234"], RESTART * 4, []),
    (["12345"], RESTART * 4, ["leak"]),
    (["12345"], RESTART * 7, []),
    (["2345"], RESTART * 4, ["leak"]),
    (["123", "at changes"], LEAVE * 5, []),
    (["1234", "at changes"], LEAVE * 5, ["leak"]),
])
def test_descriptors_leak_only_if_they_grow_to_the_end(program, tmp_path, arguments, steps, rules):
    build(tmp_path, OPENS)
    app = {"node": 1, "run": ["./app", *arguments], "client_rules": "8s"}
    write_scenario(tmp_path, [{"run": "app"}, {"wait": "9s"}, *steps, {"wait": "9s"}], {"nodes": 3}, programs={"app": app})
    assert verdicts(program, tmp_path) == rules


def test_connections_that_open_once_while_another_fails_are_no_leak(program, tmp_path):
    done = votesim(program, "probe", "-q", "--strict", "--only", "quorum-trackstart-*-repeatedly", "--", build_client(tmp_path, "links"), cwd=tmp_path)
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("arguments, steps, warnings", [
    ([], [{"crash": 3}], ["early-exit"]),
    (["slowly"], [{"stop": [2, 3]}, {"start": [2, 3]}], []),
])
def test_a_lack_of_quorum_excuses_an_exit_until_the_program_has_read_that_it_is_over(program, tmp_path, arguments, steps, warnings):
    build(tmp_path, EXITS)
    app = {"node": 1, "boot": True, "run": ["./app", *arguments], "client_rules": True}
    write_scenario(tmp_path, [{"wait": "5s"}, *steps, {"wait": "9s"}], {"nodes": 3}, programs={"app": app}, tags=["cannot-fail"])
    assert verdicts(program, tmp_path) == warnings
