"""`diagnose` states no time that missing lines hide, and tells a fencing through sbd's disk from a reset by the node itself."""

import json

import pytest

from harness.support import votesim

from .log_lines import CUT_OFF, GETS_3, LOSES_3, log, ring

STOPS_3 = ring(18, "1.d", "1 2", " left: 3")


def incidents(program, tmp_path, text):
    (tmp_path / "it.log").write_text(text)
    return json.loads(votesim(program, "diagnose", "--format", "json", "it.log", cwd=tmp_path).stdout)["incidents"]


@pytest.mark.parametrize("lines", [
    [*LOSES_3, *ring(618, "1.41", "1 2 3", " joined: 2")],
    [*LOSES_3, *ring(618, "1.41", "1 2 3", " joined: 2 3")],
    [*LOSES_3, *ring(618, "1.41", "1 3", " left: 2")],
    [*STOPS_3, *ring(618, "1.41", "1 2 3", " joined: 2")],
    [*CUT_OFF, *ring(618, "1.41", "1 2 3 4", " joined: 4")],
], ids=["another joins", "a member joins too", "another leaves", "after a stop", "its own log"])
def test_a_return_that_the_log_lacks_has_only_an_upper_bound(program, tmp_path, lines):
    first = incidents(program, tmp_path, log("db1", *lines))[0]
    assert "at an unknown time, at most 10 min later: rings are missing from the log" in " ".join(first["effects"]) and "duration_ms" not in first, first


@pytest.mark.parametrize("lines", [[*LOSES_3, *GETS_3], [*CUT_OFF, *ring(19, "1.11", "1 2 3", " joined: 1 2")]], ids=["a peer", "its own log"])
def test_a_logged_return_has_its_time(program, tmp_path, lines):
    effects = " ".join(incidents(program, tmp_path, log("db1", *lines))[0]["effects"])
    assert "1 s later" in effects and "missing" not in effects, effects


@pytest.mark.parametrize("before, variant", [
    (["warning: inquisitor_child: /dev/disk/by-id/wwn-1 requested a reset"], "fenced"),
    (["warning: inquisitor_child: /dev/sdb requested a shutoff"], "fenced"),
    (["warning: inquisitor_child: /dev/sdb requested a crashdump"], "fenced"),
    (["notice: servant: Received command reset from db1 on disk /dev/sdb", "warning: inquisitor_child: /dev/sdb requested a reset"], "fenced"),
    ([], "sbd-reset"),
])
def test_a_request_on_the_disk_is_a_fencing(program, tmp_path, before, variant):
    text = log("db2", *((1, f"sbd[9]: {line}") for line in [*before, "emerg: do_exit: Rebooting system: reboot"]))
    incident, = incidents(program, tmp_path, text)
    assert (incident["variant"], incident["count"], "fenced-through-disk" in incident["claims"]) == (variant, 1, bool(before))
