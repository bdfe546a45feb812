"""Excerpts from several hosts, which `votesim diagnose` must relate to each other."""

from pathlib import Path

import pytest

from harness.tests.cli.log_lines import CONF, FENCED, LATE, NO_QUORUM, PLANS, RETRANSMITS, STOPS_3, log, report

LOST = "[TOTEM ] A processor failed, forming new configuration."
CUT_VERSION = "[CMAP  ] Received config version (12) is different than my config"


def formed(second, address, number, change):
    """A ring of corosync 2."""
    lines = [(second, f"[TOTEM ] A new membership (10.0.0.{address}:{number}) was formed. Members {change}")]
    return lines + [(second, f"[TOTEM ] Failed to receive the leave message. failed: {change[6:]}")] * change.startswith("left")


CASES = {
    "a node that is split off lists no members": (
        log("db1", *formed(1, 1, 60, "joined: 3"), (1, "[QUORUM] Members[3]: 1 2 3"), *RETRANSMITS, *formed(32, 1, 64, "left: 3"))
        + log("db3", (30, "[TOTEM ] FAILED TO RECEIVE"), formed(32, 3, 64, "left: 1 2")[0], (32, NO_QUORUM)),
        ["db3 (node 3) lost contact"], ["Incident 2"]),
    "the line about the version is cut": (
        log("db1", (10, CUT_VERSION)) + log("db2", *formed(10, 1, 72, "joined: 1"), formed(10, 2, 76, "left: 1")[0]),
        ["db1 (node 1) exited, because another node has a higher config_version"], ["Incident 2"]),
    "corosync misses its address after the token": (
        log("db2", (14, LOST), (15, "[TOTEM ] The network interface is down."), *formed(17, 2, 88, "left: 1 3"), (17, "[QUORUM] Members[1]: 2"))
        + log("db1", (14, LOST), *formed(16, 1, 88, "left: 2"), (16, "[QUORUM] Members[2]: 1 3")),
        ["lost its address"], ["which part of the network"]),
    "the first ring after a start is cut": (
        log("db1", (20, LOST), *formed(22, 1, 516, "left: 2"), (23, PLANS.format(2)), (40, FENCED.format(2)))
        + log("db2", (500, "[MAIN  ] Corosync Cluster Engine ('2.4.5'): started and ready to provide service."), *formed(501, 1, 524, "joined: 1")),
        ["db2 (node 2) was fenced", "rejoined 8 min later"], ["db2 (node 1)", "Incident 2"]),
    "sbd resets a node that is back, and msgwait passes": (
        log("db2", (7, LOST), *formed(13, 2, 88, "left: 1"), *formed(14, 1, 92, "joined: 1"), (15, "sbd[6]: notice: Received command reset from db1"))
        + log("db1", (7, LOST), *formed(13, 1, 88, "left: 2"), (14, PLANS.format(2)), *formed(14, 1, 92, "joined: 2"), (14, "[QUORUM] Members[2]: 1 2"),
              (20, LOST), *formed(26, 1, 96, "left: 2"), (45, FENCED.format(2))),
        ["was fenced"], ["Incident 2"]),
    "the host that Pacemaker stops has no id": (
        log("db1", (40, "pacemaker-controld[9]: notice: do_shutdown of peer db2 is complete"), formed(41, 1, 60, "left: 2")[0]) + log("db2", (900, LATE)),
        ["begun to shut db2 down"], []),
    "two parts of a split, of which one lists its members": (
        log("db1", (14, LOST), *formed(16, 1, 88, "left: 2 3"), (16, "[QUORUM] Members[1]: 1"))
        + log("db2", *formed(16, 2, 88, "left: 1 3")),
        ["db1 and db2 were each cut off from all others"], ["Incident 2"]),
    "a virtual card hangs": (
        log("db1", (14, LOST), *formed(16, 1, 88, "left: 2"), (16, "[QUORUM] Members[1]: 1"))
        + log("db2", (13, "kernel: vmxnet3 0000:0b:00.0 ens192: tx hang"), (14, LOST), *formed(16, 2, 88, "left: 1"), (16, "[QUORUM] Members[1]: 2")),
        ["its own network card had stopped sending"], []),
    "only the attribute shows a shutdown": (
        log("db1", (35, "pacemaker-attrd[9]: notice: Setting shutdown[db2]: (unset) -> 1775559635"), formed(41, 1, 60, "left: 2")[0]),
        ["begun to shut db2 down"], []),
    "Pacemaker gives its reason, and corosync no times": (
        log("db1", (16, "pengine[9]: warning: Processing failed stop of fs on db2: unknown error"),
            (16, "pengine[9]: warning: Cluster node db2 will be fenced: fs failed there"))
        + "".join(f"[77] db1 corosyncnotice  {text}\n" for _, text in [(0, LOST), *formed(0, 1, 60, "left: 2")]) + log("db1", (31, FENCED.format(2))),
        ['reason: "fs failed there"'], ["would confirm"]),
    "bare host names as headings": ("db1\n" + log("db1", (1, LATE)) + "\ndb2\n" + log("db2", (1, LATE)), [], ["not understood"]),
    "one host's disk is full": (log("db2", (1, "pmxcfs[5]: [database] crit: commit transaction failed: database or disk is full")),
                                ["does not know", "disk is full"], []),
    "pmxcfs cannot send before a reset": (log("db2", (1, "pmxcfs[5]: [status] crit: cpg_send_message failed: 6"),
                                              (40, "watchdog-mux[4]: client watchdog expired")), ["The HA services wait for pmxcfs"], []),
}


@pytest.mark.parametrize("name", CASES)
def test_the_excerpts_show_one_course_of_events(program: str, tmp_path: Path, name: str) -> None:
    text, present, absent = CASES[name]
    printed = report(program, tmp_path, text)
    assert [phrase for phrase in present + absent if phrase in printed] == present, printed


def test_a_node_with_more_votes_is_named(program: str, tmp_path: Path) -> None:
    (tmp_path / "corosync.conf").write_text(CONF.replace("nodeid: 3", "nodeid: 3\nquorum_votes: 2"))
    printed = report(program, tmp_path, log("vm1", (6, "[QUORUM] Sync members[2]: 1 2"), STOPS_3[2], (6, NO_QUORUM)), "--conf", "corosync.conf")
    assert "vm3 (node 3) has 2 votes" in printed
