"""votesim diagnose, on the logs of real daemons (harness/tests/data/logs) and on logs as people paste them; and what `record` makes of the same."""

import glob
import gzip
import json
import re
import sys
import textwrap
from pathlib import Path

import pytest

from harness.support import ROOT, votesim
from harness.tests.cli.log_lines import (ALLEGEDLY, BACK_AND_FENCED, BOOT, BOOTS_WITHOUT_SERVER, CARD, CONF, CONGESTED, COROSYNC_2, CUT_OFF, FENCED, FENCES,
                                         GETS_3, HAS_QUORUM, LATE, LINKS, LOSES_3, LOST_QUORUM, MTU, NEEDS_QUORUM, NO_COROSYNC, NO_FENCER, NO_LINK, NO_QUORUM,
                                         NO_SERVER, OLD_FILE, PAUSE, PLANS, QUORUM, REJECTED, RETRANSMITS, SAME_RING, SBD_DISK, START, STOPS_2, STOPS_3,
                                         TOKEN, TOKEN_OF_TWO, VOTES, down, later, log, report, ring, stops, up)

CASES = {
    "two stops in one ring": (log("db1", *ring(5, "1.d", "1 4 5", " left: 2 3")), [("clean-stop", [2, 3], "likely")]),
    "two stops within a second": (log("db1", *STOPS_2, *STOPS_3), [("clean-stop", [2, 3], "certain")]),
    "two stops a minute apart": (log("db1", *STOPS_2, *later(60, STOPS_3)), [("clean-stop", [2], "certain"), ("clean-stop", [3], "certain")]),
    "pmxcfs waits for quorum at boot": (log("db1", (1, NO_COROSYNC), (7, HAS_QUORUM)), []),
    "an MTU probe to a stopped node": (log("db1", *STOPS_2, (8, MTU)), [("clean-stop", [2], "certain")]),
    "an MTU probe to a node that is back": (log("db1", *STOPS_2, up(7, 2), (8, MTU)), [("clean-stop", [2], "certain"), ("mtu", [2], "likely")]),
    "qdevice hangs up": (log("db1", (1, "corosync-qdevice[9]: Unhandled error when reading from server. Disconnecting from server")),
                         [("quorum-device", [], "certain")]),
    "an old file, pasted without the start": (log("db3", *OLD_FILE[1:]), [("config-version", [3], "certain")]),
    "congestion": (log("db1", *CONGESTED), [("packet-loss", [3], "likely")]),
    "congestion, and a node that stays away": (log("db1", *CONGESTED, *later(600, LOSES_3)), [("packet-loss", [3], "likely"), ("unknown", [3], "guess")]),
    "symptoms far apart": (log("db1", RETRANSMITS[0], (1000, LATE), (2000, RETRANSMITS[0][1])), [("packet-loss", [], "likely"), ("token-loss", [], "guess")]),
    "the MTU and a few retransmits": (log("db1", (18, MTU), *RETRANSMITS[:2]), [("mtu", [2], "likely")]),
    "no qnetd for a moment at boot": (log("db1", *BOOTS_WITHOUT_SERVER), []),
    "no qnetd since the boot": (log("db1", *BOOTS_WITHOUT_SERVER, *[(i, NO_SERVER) for i in range(10, 90, 8)]), [("quorum-device", [1], "certain")]),
    "a card at a direct cable": (log("db1", CARD, *FENCES[:-2]), [("network-outage", [1], "likely")]),
    "a card that fails afterwards": (log("db3", *CUT_OFF[:3], (17, CARD[1]), *CUT_OFF[3:]), [("network-outage", [3], "likely")]),
    "a pause too short to drop a node": (log("db1", (12, PAUSE[0][1].replace("7000.", "2950.")), *FENCES[1:-2]), [("pause", [1], "guess")]),
    "only the lines of one link": (log("db1", down(5, 2), up(200, 2)), [("link-failure", [2], "likely")]),
    "the id from Pacemaker": (log("db1", (1, "crmd[9]: notice: Node db2 state is now lost | nodeid=2 previous=member"), (2, PLANS.format(2))),
                              [("fencing", [2], "certain")]),
    "the loser of a fence race": (log("db1", *FENCES[:-1], (19, "sbd[6]: notice: Received command reset from db2")), [("fence-race", [1, 2], "likely")]),
    "a new address": (log("db1", (1, "[CFG   ] Cannot configure new interface definitions: To reconfigure")), [("bad-configuration", [], "certain")]),
    "a split, without lists of members": ("".join(log(f"db{i}", (13, TOKEN), ring(17, f"{i}.d", "", f" left: {3 - i}")[1]) for i in (1, 2)),
                                          [("network-outage", [2], "certain")]),
    "fenced in the second of the ring": (log("db1", *ring(17, "1.d", "1", " left: 2"), (17, "crmd[9]: notice: Requesting fencing (reboot) of node db2")),
                                         [("unknown", [2], "guess")]),
    "the switch": (log("db3", CARD, *CUT_OFF) + log("db1", CARD, down(11, 2), *ring(18, "1.d", "1", " left: 2 3", "2 3")),
                   [("network-outage", [1, 3], "likely")]),
    "back before it is fenced": (log("db1", *LOSES_3, (18, PLANS.format(3)), *GETS_3, (30, FENCED.format(3))), [("network-outage", [3], "guess")]),
    "rings keep forming": (log("db1", *[line for i in range(5) for line in [(11 * i, "[TOTEM ] Token has not been received in 3712 ms"),
                                                                            *ring(11 * i + 7, f"1.{i}1", "1 2")]]), [("one-way-path", [], "guess")]),
    "syntax error": (log("db1", (1, "corosync[7]: parser error: corosync.conf:3: Missing closing brace"),
                         (1, "systemd[1]: corosync.service: Main process exited, code=exited, status=8/n/a")), [("bad-configuration", [], "certain")]),
    "a late token at a change of links": (log("db1", down(5, 2), (5, "[KNET  ] host: host: 2 (passive) best link: 1 (pri: 1)"),
                                              (6, "[TOTEM ] Token has not been received in 2737 ms")), [("link-failure", [2], "certain")]),
    "the MTU varies by a byte": (log("db3", *OLD_FILE, (4, "[KNET  ] pmtud: PMTUD link change for host: 2 link: 0 from 65481 to 65480")),
                                 [("config-version", [3], "certain")]),
    "the MTU falls": (log("db1", (1, "[KNET  ] pmtud: PMTUD link change for host: 2 link: 0 from 8885 to 1397")), [("mtu", [2], "likely")]),
    "fenced through sbd": (log("db1", (1, "sbd[6]: notice: servant: Received command reset from db2"), (1, "sbd[5]: emerg: Rebooting system: reboot")),
                           [("fencing", [], "certain")]),
    "pause of corosync 2": (log("db3", (30, "[TOTEM ] Process pause detected for 9000 ms, flushing membership messages."), *PAUSE[3:5]).replace(":19", ":30"),
                            [("pause", [], "likely")]),
    "joins and leaves": (log("db1", *ring(4, "1.d", "1 2 3", " joined: 3"), *ring(5, "1.11", "1 2", " left: 3")), [("config-version", [3], "guess")]),
    "the log ends": (log("db1", *LOSES_3[:2]), [("unknown", [3], "guess")]),
    "fence race": (log("db1", *FENCES[:-1]) + log("db2", (13, TOKEN_OF_TWO), *ring(17, "2.d", "2", " left: 1", "1"), (18, PLANS.format(1))),
                   [("network-outage", [2], "certain"), ("fence-race", [1, 2], "certain")]),
    "the victim restarts": (log("db1", *FENCES) + log("db2", (90, START), *ring(90, "2.e", "2", " joined: 2"), *ring(93, "1.12", "1 2", " joined: 1")),
                            [("unknown", [2], "guess")]),
    "the victim strikes back": (log("db1", (1, FENCED.format(2))) + log("db2", (90, START), *ring(90, "2.e", "2", " joined: 2"),
                                (90, QUORUM), (120, FENCED.format(1))), [("fence-loop", [2], "likely")]),
    "fenced for a resource, in its own log": (
        log("db3", (2, "pengine[90]: warning: Processing failed stop of ip on db3: unknown error"),
            (2, "pengine[90]: warning: Node db3 will be fenced: ip failed"))
        + log("db1", *LOSES_3), [("fencing", [3], "certain")]),
    "a filtered excerpt": (log("db1", (17, "[TOTEM ] A new membership (1.d) was formed. Members left: 2"), (17, PLANS.format(2))), [("unknown", [2], "guess")]),
    "an announced stop": (log("db1", (5, "[CFG   ] Node 3 was shut down by sysadmin"), *ring(5, "1.d", "1 2", " left: 3")), [("clean-stop", [3], "certain")]),
    "two at once": (log("db1", (14, TOKEN), *ring(18, "1.d", "1 2 3", " left: 4 5", "4 5")), [("unknown", [4, 5], "guess")]),
    "a short excerpt of the paused node": (log("db1", *LOSES_3) + log("db3", PAUSE[0]), [("pause", [3], "likely")]),
    "NetworkManager": (log("db3", (10, "NetworkManager[9]: <info> device (eth1): state change: activated -> deactivating"), *CUT_OFF),
                       [("network-outage", [3], "certain")]),
    "no key": (log("db1", (1, "[MAIN  ] Could not open /etc/corosync/authkey: No such file or directory"),
                   (1, "[MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1.")), [("bad-configuration", [], "certain")]),
    "sbd's disk": (log("db1", (1, "sbd[60]: warning: inquisitor_child: Majority of devices lost - surviving on pacemaker")), [("sbd", [], "certain")]),
    "runs twice, without a time": ("db1 pengine[9]: error: Resource ip is active on 2 nodes (attempting recovery)\n", [("runs-twice", [], "certain")]),
    "only the loss of quorum": (log("db1", (1, NO_QUORUM)), [("unknown", [], "guess")]),
    "only Pacemaker": (log("db1", (1, "crmd[9]: notice: Node db2 state is now lost")), [("unknown", [], "guess")]),
    "too few votes": (VOTES.format(3, 2, ""), [("no-quorum", [10], "certain")]),
    "waits for all": (VOTES.format(2, 1, "2Node WaitForAll"), [("no-quorum", [10], "certain")]),
    "enough votes": (VOTES.format(1, 1, "Quorate").replace(" Activity blocked", ""), []),
    "one link of two, by cfgtool": (LINKS.format(0, "disconnected", 1, "connected"), [("link-failure", [], "certain")]),
    "both links, by cfgtool": (LINKS.format(0, "disconnected", 1, "disconnected"), [("unknown", [], "guess")] * 2),
    "one side": (log("db1", *LOSES_3), [("unknown", [3], "guess")]),
    "one side, back without a restart": (log("db1", *LOSES_3, *GETS_3), [("network-outage", [3], "guess")]),
    "one side, back after a restart": (log("db1", *LOSES_3, *ring(90, "1.12", "1 2 3", " joined: 3")), [("crash", [3], "guess")]),
    "cut off": (log("db3", *CUT_OFF), [("network-outage", [3], "likely")]),
    "its card": (log("db3", CARD, *CUT_OFF), [("network-outage", [3], "certain")]),
    "both sides in one paste": (log("db3", *CUT_OFF) + log("db1", *LOSES_3), [("network-outage", [3], "certain")]),
    "pause": (log("db3", *PAUSE), [("pause", [3], "certain")]),
    "pause, seen from both sides": (log("db1", *LOSES_3, *GETS_3) + log("db3", *PAUSE), [("pause", [3], "certain")]),
    "reboot": (log("db1", *LOSES_3) + log("db3", (1, QUORUM), (70, BOOT), (80, START), *ring(80, "3.e", "3", " joined: 3"),
                                          *ring(83, "1.12", "1 2 3", " joined: 1 2")),
               [("crash", [3], "likely")]),
    "out of memory": (log("db1", *LOSES_3) + log("db3", *ring(1, "3.5", "3"), (10, "kernel: Out of memory: Killed process 77 (corosync) total-vm:1kB")),
                      [("token-loss", [], "guess"), ("crash", [3], "certain")]),
    "clean leave": (log("db1", *ring(5, "1.d", "1 2", " left: 3")), [("clean-stop", [3], "likely")]),
    "same ring": (log("db1", *SAME_RING), [("token-loss", [], "guess")]),
    "short outage": (log("db3", down(11, 1), down(11, 2), up(14, 1), up(14, 2), *SAME_RING), [("network-outage", [3], "likely")]),
    "flaps": (log("db1", *[line for i in (0, 300, 600) for line in (down(i, 2, 1), up(i + 3, 2, 1))]), [("link-flaps", [2], "certain")]),
    "three outages": (log("db1", *[(second + 40 * i, text) for i in range(3) for second, text in LOSES_3 + GETS_3]), [("network-outage", [3], "guess")]),
    "lossy": (log("db1", *[(second + 40 * i, text) for i in range(3) for second, text in LOSES_3 + GETS_3], *RETRANSMITS),
              [("packet-loss", [3], "likely")]),
    "link fails": (log("db1", down(5, 2, 1), down(5, 3, 1)), [("link-failure", [], "certain")]),
    "retransmits": (log("db1", *RETRANSMITS), [("packet-loss", [], "likely")]),
    "mtu": (log("db1", *RETRANSMITS, (40, "[KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: 9000 bytes for host 2 link 0")),
            [("mtu", [], "likely")]),
    "old file": (log("db3", *OLD_FILE), [("config-version", [3], "certain")]),
    "key": (log("db1", (1, "[TOTEM ] Received message has invalid digest... ignoring.")), [("wrong-key", [], "likely")]),
    "alone": (log("db3", (1, START), *ring(1, "3.5", "3", " joined: 3")), [("not-joined", [3], "guess")]),
    "failed stop": (log("db1", (2, "pacemaker-schedulerd[90]: warning: Cluster node db3 will be fenced: ip failed there"), *LOSES_3),
                    [("fencing", [3], "certain")]),
    "fence loop": (log("db1", *[(200 * i, f"crmd[9]: notice: Peer db{i % 2 + 1} was terminated (reboot) by x: OK") for i in range(4)]),
                   [("fence-loop", [], "likely")]),
    "sbd": (log("db3", CARD, *CUT_OFF, (24, "sbd[60]: emerg: do_exit: Rebooting system: reboot")),
            [("network-outage", [3], "certain"), ("watchdog", [3], "certain")]),
    "Proxmox VE": (log("pve3", *CUT_OFF, (18, "pmxcfs[5]: [status] notice: node lost quorum")) + "-- Boot 4f0c --\n" + log("pve3", (200, BOOT)),
                   [("network-outage", [3], "likely"), ("watchdog", [3], "likely")]),
    "corosync 2": (log("db1", *COROSYNC_2), [("unknown", [2], "guess")]),
    "rejected packets": (log("db3", (1, START), *ring(1, "3.5", "3", " joined: 3"), REJECTED), [("not-joined", [3], "certain")]),
    "rejected by another node": (log("db3", (1, START), *ring(1, "3.5", "3", " joined: 3")) + log("db1", REJECTED), [("not-joined", [], "certain")]),
    "a guest's interface": (log("db3", (10, "NetworkManager[9]: <info> device (vnet4): state change: activated -> unmanaged"),
                                (10, "systemd-networkd[8]: veth1a2b: Lost carrier"), *CUT_OFF), [("network-outage", [3], "likely")]),
    "retransmits, then silence": (log("db1", *RETRANSMITS, *[(second + 20, line) for second, line in LOSES_3]), [("packet-loss", [3], "guess")]),
    "sbd's disk, then a boot": (log("db1", SBD_DISK, (200, BOOT)), [("watchdog", [], "likely")]),
    "sbd's disk, then its reset": (log("db3", *ring(0, "1.9", "1 2 3", " joined: 1 2"), SBD_DISK, (9, "sbd[60]: emerg: Rebooting system: reboot"))
                                   + log("db1", *LOSES_3), [("watchdog", [3], "certain")]),
    "sbd's disk on another node": (log("db2", SBD_DISK) + log("db1", (9, "sbd[60]: emerg: Rebooting system: reboot")),
                                   [("sbd", [], "certain"), ("watchdog", [], "certain")]),
    "allegedly fenced": (log("db1", (5, FENCED.format(1)), (5, ALLEGEDLY)), [("fencing", [], "certain")]),
    "allegedly fenced, after a split": (log("db1", *FENCES[:-2], *ring(40, "1.11", "1 2", " joined: 2"), (40, FENCED.format(1)), (40, ALLEGEDLY)),
                                        [("fencing", [1, 2], "likely")]),
    "every fence device fails": (log("db1", *FENCES[:-1], (40, NO_FENCER)), [("unknown", [2], "guess")]),
    "knet notices an exit later": (log("db1", *ring(4, "1.d", "1 2 3", " joined: 3"), *ring(4, "1.11", "1 2", " left: 3"), down(6, 3)) + log("db3", *OLD_FILE),
                                   [("config-version", [3], "certain")]),
    "an excerpt without members": (log("db1", *ring(4, "1.d", "1 2 3", " joined: 3"), *ring(4, "1.11", "1 2", " left: 3")) +
                                   log("db3", (4, "[TOTEM ] A new membership (1.d) was formed. Members joined: 1 2"), OLD_FILE[-1]),
                                   [("config-version", [3], "certain")]),
    "back, and then fenced": (log("db1", *BACK_AND_FENCED), [("network-outage", [3], "guess")]),
    "back, fenced, and lost again later": (log("db1", *BACK_AND_FENCED, *later(200, GETS_3), *later(400, LOSES_3)),
                                           [("network-outage", [3], "guess"), ("unknown", [3], "guess")]),
    "sbd's disk, and a boot much later": (log("db1", SBD_DISK, (3000, BOOT)), [("sbd", [], "certain")]),
    "pmxcfs starts before corosync": (log("db1", (1, NO_COROSYNC), *ring(5, "1.d", "1 2", " joined: 2")), []),
    "unfencing": (log("db1", *ring(5, "1.d", "1 2", " joined: 2"), (6, "crmd[9]: notice: Requesting fencing (on) of node db2"),
                      (7, FENCED.format(2).replace("reboot", "on"))), []),
    "Pacemaker starts before quorum": (log("db1", (1, NEEDS_QUORUM), (3, QUORUM)), []),
    "Pacemaker stays without quorum": (log("db1", (1, NEEDS_QUORUM), (300, QUORUM)), [("no-quorum", [], "certain")]),
    "a boot long after the loss of quorum": (log("pve3", *CUT_OFF, (18, "pmxcfs[5]: [status] notice: node lost quorum")) + "-- Boot 4f0c --\n"
                                             + log("pve3", (3000, BOOT)), [("network-outage", [3], "likely")]),
    "no trouble": (log("db1", *ring(5, "1.d", "1 2", " joined: 2")), []),
}


def diagnose(program, directory, *arguments):
    done = votesim(program, "diagnose", "--format", "json", *arguments, cwd=directory)
    assert (done.returncode, done.stderr) == (0, "")
    return json.loads(done.stdout)


def remarks(diagnosis):
    """Those about the input."""
    return [one for one in diagnosis["remarks"] if not one.startswith(("votesim recognized", "Caution:"))]


def pasted(program, directory, text):
    (directory / "paste.txt").write_bytes(text if isinstance(text, bytes) else text.encode())
    return diagnose(program, directory, "paste.txt")


def causes(diagnosis):
    return [(one["cause"], one["nodes"], one["confidence"]) for one in diagnosis["incidents"]]


@pytest.mark.parametrize("case", CASES)
def test_cause(program, tmp_path, case):
    text, expected = CASES[case]
    diagnosis = pasted(program, tmp_path, text)
    assert causes(diagnosis) == expected
    for incident in diagnosis["incidents"]:
        assert incident["evidence"] and all(line["text"] in text.splitlines()[line["line"] - 1].replace("\t", " ") for line in incident["evidence"])
        assert incident["confidence"] == "certain" or incident["open"]


@pytest.mark.parametrize("name, expected", [
    ("crash", {("crash", 3), ("crash", 2)}), ("pause", {("pause", 2)}), ("two", {("network-outage", 2), ("crash", 1)}),
    ("stop", {("clean-stop", 1), ("clean-stop", 2), ("clean-stop", 3)}), ("quick-restart", {("crash", 2), ("clean-stop", 3)}),
])
def test_logs_of_real_daemons(program, name, expected):
    diagnosis = diagnose(program, ROOT, *sorted(glob.glob(f"{ROOT}/harness/tests/data/logs/{name}/node*.log")))
    assert {(cause, node) for cause, nodes, _ in causes(diagnosis) for node in nodes} == expected


@pytest.mark.parametrize("change", [
    lambda text: text.replace("\n", "\r\n").encode(),
    lambda text: ("\ufeff" + text).encode("utf-16-le"),
    lambda text: gzip.compress(text.encode()),
    lambda text: re.sub("(?m)^", "> ", text),
    lambda text: re.sub(r"(?m)^Apr 07 (\S+) db3", r"2026-04-07T\1+02:00 db3.example.org", text),
    lambda text: text + text,
    lambda text: text.replace("\n", "\r"),
    lambda text: "".join(f"> {part}\n" for line in text.splitlines() for part in textwrap.wrap(line, 72)),
    lambda text: "".join(reversed(text.splitlines(keepends=True))),
    lambda text: "".join(line * 2 for line in text.splitlines(keepends=True)),
    lambda text: "".join(f"[CODE]\x1b[0;1;39m{line}\x1b[0m[/CODE]\n" for line in text.replace(" ", "\xa0").splitlines()),
    lambda text: "".join(f"syslog.1:{number}:{line}\n" for number, line in enumerate(text.splitlines())),
    lambda text: "Hello, my node rebooted:\n" + "x" * 3_000_000 + "\n" + text + "\0\0\0\nThanks",
])
def test_a_paste_in_another_form(program, tmp_path, change):
    for text, expected in CASES["pause, seen from both sides"], CASES["its card"]:
        assert causes(pasted(program, tmp_path, change(text))) == expected


FORMATS = {
    "short-full": "Tue 2026-04-07 {time} MSK {host} {tag}: {text}",
    "short-monotonic": "[{uptime:12.6f}] {host} {tag}: {text}",
    "short-delta": "[{uptime:12.6f} <    0.000120 >] {host} {tag}: {text}",
    "with-unit": "Tue 2026-04-07 {time} +03 {host} {unit}: {text}",
    "RFC 5424": "<29>1 2026-04-07T{time}.000000+02:00 {host} {program} 77 - - {text}",
    "RFC 5424 with data": '<29>1 2026-04-07T{time}+02:00 {host} {program} - - [meta sequenceId="1"] {text}',
    "syslog-ng, chained": "2026 Apr  7 {time} src@{host}/relay [daemon.notice] {tag}: {text}",
    "busybox": "Apr  7 {time} {host} daemon.notice {tag}: {text}",
    "logread": "Tue Apr  7 {time} 2026 {host} daemon.notice {tag}: {text}",
}


def in_format(form: str, text: str) -> str:
    """Each host has been up for another number of days."""
    def rewrite(line: re.Match[str]) -> str:
        time, host, program, pid, message = line.groups("")
        uptime = 86400 * int(host[-1]) + 60 * int(time[3:5]) + int(time[6:])
        unit = {"systemd": "init.scope", "kernel": "kernel"}.get(program, program + ".service")
        return form.format(time=time, uptime=uptime, host=host, program=program, tag=program + pid, unit=unit + pid, text=message)

    return re.sub(r"(?m)^Apr 07 (\S+) (\S+) ([\w-]+)(\[\d+])?: (.*)", rewrite, text)


@pytest.mark.parametrize("form", FORMATS)
def test_the_format_of_the_lines_changes_nothing(program, tmp_path, form):
    def findings(text: str) -> list[object]:
        diagnosis = pasted(program, tmp_path, text)
        return [remarks(diagnosis), *[(one["summary"], one["confidence"], one["effects"], [line["text"] for line in one["evidence"]])
                                      for one in diagnosis["incidents"]]]

    killed = (9, "systemd[1]: corosync.service: Main process exited, code=killed, status=9/KILL")
    for text in log("db3", CARD, *CUT_OFF), log("db1", *FENCES), log("db1", *LOSES_3) + log("db3", *CUT_OFF), log("db1", killed):
        assert in_format(FORMATS[form], text) != text and findings(in_format(FORMATS[form], text)) == findings(text)


def as_json(text: str, prefix: str = "", as_bytes: bool = False) -> str:
    """As journalctl prints it: the keys in no order, and a new boot only in its id."""
    entries, boot = [], 0
    for time, host, program, message in re.findall(r"(?m)^Apr 07 (\S+) (\S+) ([\w-]+)(?:\[\d+])?: (.*)|^-- Boot", text):
        boot += not time
        if time:
            entries.append({"_CMDLINE": 'x "MESSAGE": "y"', "CODE_FUNC": "MESSAGE", "MESSAGE": list(message.encode()) if as_bytes else message,
                            "_BOOT_ID": f"{boot:032}", "SYSLOG_IDENTIFIER": program, "_HOSTNAME": host,
                            "__REALTIME_TIMESTAMP": f"{1775559600 + 60 * int(time[3:5]) + int(time[6:])}000000"})
    return "".join(prefix + json.dumps(entry).replace("Link", "\\u004cink") + "\n" for entry in entries)


@pytest.mark.parametrize("prefix, as_bytes", [("", False), ("", True), ("\x1e", False), ("data: ", False)])
def test_the_json_of_journalctl(program: str, tmp_path: Path, prefix: str, as_bytes: bool) -> None:
    reset = log("db3", CARD, *CUT_OFF, (20, "pve-ha-lrm[9]: lost lock 'ha_agent_db3_lock")) + "-- Boot 8c1f --\n" + log("db3", (200, START))
    for text in reset, log("db1", *FENCES), log("db1", *LOSES_3) + log("db3", *CUT_OFF):
        plain, read = pasted(program, tmp_path, text), pasted(program, tmp_path, as_json(text, prefix, as_bytes))
        assert [one["summary"] for one in read["incidents"]] == [one["summary"] for one in plain["incidents"]] != []
        assert read["incidents"][0]["time"] == plain["incidents"][0]["time"].replace("Apr 07 ", "2026-04-07T") + ".000000Z"


@pytest.mark.parametrize("time", ["[ 8123.456789]", "[Tue Apr  7 11:00:10 2026]"])
def test_dmesg_is_quoted_but_proves_nothing(program: str, tmp_path: Path, time: str) -> None:
    text = log("db3", *CUT_OFF, (19, "sshd[1]: Connection closed by 192.0.2.1 port 5052"))
    diagnosis = pasted(program, tmp_path, f"{text}{time} igb eth1: NIC Link is Down\n{time} tap101i0: Link is Down\n")
    assert causes(diagnosis) == [("network-outage", [3], "likely")]
    assert any('Line 11 of paste.txt, from dmesg, may show a cause: "igb eth1: NIC Link is Down"' in one for one in diagnosis["remarks"])


@pytest.mark.parametrize("old", [False, True], ids=["corosync 3", "corosync 2"])
@pytest.mark.parametrize("clock", ["10:00", "11:03", "16:30"])
def test_the_sides_of_a_split_have_different_clocks(program: str, tmp_path: Path, clock: str, old: bool) -> None:
    text = log("db1", *LOSES_3) + log("db3", *CUT_OFF).replace("11:00", clock)
    text = re.sub(r"\((\d)\.d\)", r"(10.0.0.\1:12)", text) if old else text
    assert causes(pasted(program, tmp_path, text)) == [("network-outage", [3], "certain")]


def test_a_ring_after_a_pause_shows_no_other_clock(program: str, tmp_path: Path) -> None:
    pause = (100, "[MAIN  ] Corosync main process was not scheduled (@1775559700000) for 90000.0 ms (threshold is 2920.0000 ms).")
    text = log("db1", *LOSES_3) + log("db3", pause, (100, TOKEN), *ring(104, "3.d", "3", " left: 1 2", "1 2"))
    assert causes(pasted(program, tmp_path, text)) == [("pause", [3], "certain")]
    assert "Its clock" not in votesim(program, "diagnose", "paste.txt", cwd=tmp_path).stdout


def test_long_timeouts_delay_one_side_of_a_split(program: str, tmp_path: Path) -> None:
    token = TOKEN.replace("3650", "30000").replace("4380", "36000")
    first = log("db1", (30, token), *ring(66, "1.d", "1", " left: 2", "2"))
    pasted(program, tmp_path, first + log("db2", (30, token), *ring(102, "2.d", "2", " left: 1", "1")))
    assert "Its clock" not in votesim(program, "diagnose", "paste.txt", cwd=tmp_path).stdout


def test_clocks_that_nothing_aligns(program: str, tmp_path: Path) -> None:
    others, paused = log("db1", *LOSES_3), log("db3", *PAUSE[:2])
    assert remarks(pasted(program, tmp_path, others + paused)) == []
    remark, = remarks(pasted(program, tmp_path, others + paused.replace(" 11:", " 12:")))
    assert "60 min away from those of any other host" in remark


def test_no_device_is_advised_for_unequal_votes(program: str, tmp_path: Path) -> None:
    for votes in (1, 2):
        (tmp_path / "c.conf").write_text(CONF.replace("node {\nname: vm3\nnodeid: 3\nring0_addr: 10.0.0.3\n}\n", "")
                                         .replace("nodeid: 2", f"nodeid: 2\nquorum_votes: {votes}"))
        assert ("With a quorum device" in report(program, tmp_path, log("vm1", *stops("1", "2")), "--conf", "c.conf")) == (votes == 1)


@pytest.mark.parametrize("first, second, shown", [
    ("Apr 07 11:00:{}", "Apr 07 13:30:{}", "Apr 07 11:00:18"),
    ("2026-04-07T11:00:{}.250000+0200", "2026-04-07T11:10:{}.750000+0200", "2026-04-07T11:00:18.250000+0200"),
    ("Apr 07 23:30:{}", "Apr 08 01:30:{}", "Apr 08 01:30:18 - 2 h"),
])
def test_the_timeline_shows_one_clock(program: str, tmp_path: Path, first: str, second: str, shown: str) -> None:
    def stamped(text: str, form: str) -> str:
        return re.sub(r"Apr 07 11:00:(\d\d)", lambda found: form.format(found[1]), text)

    printed = report(program, tmp_path, stamped(log("db1", *LOSES_3), first) + stamped(log("db3", *CUT_OFF), second))
    assert f"{shown} db3 (node 3) lost quorum" in printed and f"{second.format(18)} db3: This node" in printed


def test_a_log_that_ends_with_the_warnings_of_sbd(program: str, tmp_path: Path) -> None:
    def summaries(*lines: tuple[int, str]) -> list[str]:
        return [one["summary"] for one in pasted(program, tmp_path, log("db3", *lines))["incidents"] if one["cause"] in ("watchdog", "sbd")]

    warnings = [(second, "sbd[60]: warning: inquisitor_child: Latency: No liveness for 4 s exceeds threshold of 3 s") for second in (22, 23)]
    assert summaries(*CUT_OFF, *warnings) == ["db3 (node 3) was about to reset itself through sbd, because it had lost quorum"]
    assert summaries(SBD_DISK, *warnings) == ["db3 was about to reset itself through sbd, because sbd could not read its disk"]
    assert summaries(*CUT_OFF, *warnings, (99, BOOT)) == ["db3 (node 3) reset itself through sbd, because it had lost quorum"]
    assert summaries(*CUT_OFF, *warnings, (24, "sbd[60]: notice: inquisitor_child: Servant pcmk is healthy (age: 0)")) == []
    assert summaries(*CUT_OFF, *warnings, up(600, 1)) == []


FAILED_STOP = [(9, "pacemaker-schedulerd[90]: warning: Cluster node db2 will be fenced: fs failed there"), *FENCES[:-2], FENCES[-1]]
WAITS = [(1, START), (2, "[VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2"), *ring(2, "1.5", "1", " joined: 1")]
OUT_OF_MEMORY = [(5, "kernel: Out of memory: Killed process 77 (corosync)"), (5, "systemd[1]: corosync.service: Main process exited, code=killed")]


@pytest.mark.parametrize("lines, words, is_said", [
    (FAILED_STOP, "while alone", False),
    ([(5, LATE)], "These logs show no new ring", True),
    ([CARD, down(11, 2, 1), up(40, 2, 1)], "db1 reported a failed interface at that time", True),
    (OUT_OF_MEMORY, "run out of memory", True),
    (OUT_OF_MEMORY[1:], "run out of memory", False),
    (WAITS, "it waits until it has seen all nodes", True),
    ([*ring(1, "1.9", "1 2 3", " joined: 1 2 3"), *CUT_OFF], "db1 (node 3) kept running", True),
])
def test_it_says_what_the_lines_show(program: str, tmp_path: Path, lines: list[tuple[int, str]], words: str, is_said: bool) -> None:
    incidents = pasted(program, tmp_path, log("db1", *lines))["incidents"]
    assert incidents and (words in json.dumps(incidents)) == is_said


def test_uptimes_without_a_common_ring_prove_no_order(program, tmp_path):
    text = log("db1", *LOSES_3) + log("db3", *PAUSE[:2])
    incidents = pasted(program, tmp_path, in_format(FORMATS["short-monotonic"], text))["incidents"]
    assert incidents and all(one["confidence"] != "certain" and "order of events" in one["open"] for one in incidents)


def test_uptimes_across_a_reboot(program, tmp_path):
    before = log("db3", *CUT_OFF, (20, "pve-ha-lrm[9]: lost lock 'ha_agent_db3_lock"))
    text = in_format(FORMATS["short-monotonic"], before) + f"-- Boot 8c1f --\n[    0.000000] db3 {BOOT}\n"
    assert [cause for cause, _, _ in causes(pasted(program, tmp_path, text))] == ["network-outage", "watchdog"]


def test_lines_that_are_not_understood_are_reported(program, tmp_path):
    text = log("db3", CARD, CARD, *CUT_OFF)
    assert remarks(pasted(program, tmp_path, text)) == []
    remark, = remarks(pasted(program, tmp_path, in_format("{text}", text)))
    assert remark.startswith("2 of the 11 lines of paste.txt were not understood, such as line 1,")


@pytest.mark.parametrize("first, second, are_hosts", [("alfa", "carl", True), ("db1", "carl", True), ("before", "after", False),
                                                      ("Code", "Quote", False), ("excerpt", "excerpt", False)])
def test_headings_without_a_digit(program: str, tmp_path: Path, first: str, second: str, are_hosts: bool) -> None:
    text = f"{first}:\n{log('x', *LOSES_3)}{second}:\n{log('x', *CUT_OFF)}".replace(" x ", " ")
    assert (f"The log of {second}" in report(program, tmp_path, text)) == are_hosts


@pytest.mark.parametrize("heading", ["{}:", "On {}:", "--- {} ---", "root@{}:~# cat corosync.log", "[root@{} ~]# tail corosync.log"])
def test_a_heading_names_the_host(program: str, tmp_path: Path, heading: str) -> None:
    blocks = {"db1": log("db1", *LOSES_3), "db3": log("db3", *CUT_OFF)}
    diagnosis = pasted(program, tmp_path, "".join(f"{heading.format(host)}\n{text.replace(f' {host} ', ' ')}" for host, text in blocks.items()))
    assert remarks(diagnosis) == [] and diagnosis["incidents"][0]["summary"].startswith("db3 (node 3) kept running")
    assert "Code" not in json.dumps(pasted(program, tmp_path, "Code:\n" + blocks["db3"].replace(" db3 ", " ")))


def test_other_programs_count_behind_an_unknown_time(program, tmp_path):
    text = in_format("04/07/2026 {time} {host} {tag}: {text}", log("db3", CARD, *CUT_OFF))
    assert "its own network interface" in pasted(program, tmp_path, text)["incidents"][0]["summary"]


def test_lines_without_times(program, tmp_path):
    assert causes(pasted(program, tmp_path, "".join(text + "\n" for _, text in OLD_FILE))) == [("config-version", [3], "certain")]


def test_a_clock_that_is_ahead(program, tmp_path):
    together = ring(1, "1.9", "1 2 3", " joined: 1 2")
    text = log("db1", *ring(1, "1.9", "1 2 3", " joined: 3"), *LOSES_3) + log("db3", *[(second + 1800, line) for second, line in together + CUT_OFF])
    assert causes(pasted(program, tmp_path, text)) == [("network-outage", [3], "certain")]


def test_the_advice_is_what_a_run_shows(program, tmp_path):
    advice = pasted(program, tmp_path, log("db3", *PAUSE))["incidents"][0]["prevention"][0]
    assert advice.startswith("With token: 5000 (now 3000) this pause of 7 s passes.")
    for token, is_dropped in (3000, True), (5000, False):
        (tmp_path / "s.yaml").write_text(f"scenario: s\ncluster: {{nodes: 3}}\ntotem: {{transport: knet, token: {token}ms}}\n"
                                         "steps: [{start: all}, {pause: 3}, {resume: 3, after: 7s}]\n")
        trace = votesim(program, "run", "--trace", "-", "--trace-all", "s.yaml", cwd=tmp_path).stdout
        assert any(line.get("members") == [1, 2] and line["step"] > 0 for line in map(json.loads, trace.splitlines())) == is_dropped


@pytest.mark.parametrize("pause_ms, is_close", [(6500, False), (8200, True)])
def test_advice_near_the_limit_says_so(program, tmp_path, pause_ms, is_close):
    text = log("db3", *PAUSE).replace("for 7000.", f"for {pause_ms}.")
    advice = " ".join(pasted(program, tmp_path, text)["incidents"][0]["prevention"])
    assert advice.startswith("With token: 5000") and ("little margin" in advice) == is_close


@pytest.mark.parametrize("repair", [[], [up(5, 2, 1)]])
def test_a_link_that_had_failed_earlier(program, tmp_path, repair):
    text = log("db1", down(1, 2, 1), *repair, *[(second + 600, line) for second, line in FENCES])
    effects = " ".join(pasted(program, tmp_path, text)["incidents"][-1]["effects"])
    assert ("Link 1 to db2 (node 2) had gone down 10 min earlier" in effects) == (not repair)


def test_other_advice(program, tmp_path):
    def advice(text):
        return " ".join(pasted(program, tmp_path, text)["incidents"][0]["prevention"])

    assert "With token: 5000 (now 3000) this outage of 6.7 s passes" in advice(log("db1", *LOSES_3, *GETS_3))
    assert "With a second link" in advice(log("db3", *CUT_OFF))
    assert "A longer timeout is no remedy" in advice(log("db3", *PAUSE).replace("for 7000.", "for 90000."))
    assert "With a quorum device" in advice(log("db1", *FENCES[:-2], (17, NO_QUORUM)))


@pytest.mark.parametrize("lines, claim", [
    ([down(5, 2, 0), down(5, 2, 1), up(200, 2, 0), up(200, 2, 1)], "Another link carried"),
    ([down(5, 2, 1), up(8, 2, 1), down(500, 2, 1), (500, NO_LINK), up(502, 2, 1)], "Another link carried"),
    ([(10, "kernel: e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:"), *CUT_OFF], "interface went down"),
    ([*BOOTS_WITHOUT_SERVER, *later(600, [*FENCES[:-2], (17, NO_QUORUM)])], "without the quorum device's vote"),
    ([(1, MTU), (31, MTU)], '"count": 2'),
], ids=["both links", "the last link", "a card that hangs", "qnetd at boot", "one MTU"])
def test_no_claim_that_the_log_does_not_support(program, tmp_path, lines, claim):
    incidents = pasted(program, tmp_path, log("db1", *lines))["incidents"]
    assert incidents and claim not in json.dumps(incidents)


@pytest.mark.parametrize("has_host", [True, False])
def test_the_survivor_of_two_has_not_left(program, tmp_path, has_host):
    text = log("db1", CARD, *FENCES)
    incident, = pasted(program, tmp_path, text if has_host else text.replace(" db1 ", " "))["incidents"]
    assert incident["summary"].endswith("interface went down; then db2 (node 2) was fenced")
    assert "These logs do not show that the two sides met again." in incident["effects"] and "left the" not in " ".join(incident["effects"])


def test_a_journal_without_host_names(program, tmp_path):
    text, expected = CASES["sbd"]
    assert causes(pasted(program, tmp_path, text.replace(" db3 ", " "))) == expected


def test_a_split_names_the_fenced_side(program, tmp_path):
    other = log("db2", (13, TOKEN_OF_TWO), *ring(17, "2.d", "2", " left: 1", "1"))
    for text in log("db1", *FENCES) + other, other + log("db1", *FENCES):
        incident, = pasted(program, tmp_path, text)["incidents"]
        assert incident["summary"].endswith("lost each other; then db2 (node 2) was fenced")


@pytest.mark.parametrize("consensus, token", [(1, 1000), (6, 5000), (12, 10000)])
def test_the_token_follows_from_the_wait_for_consensus(program, tmp_path, consensus, token):
    lines = [COROSYNC_2[0], *later(consensus - 2, COROSYNC_2[1:]),
             (consensus + 4, "[TOTEM ] A new membership (10.1.1.1:92) was formed. Members joined: 2")]
    assert f"(now {token}, presumably)" in pasted(program, tmp_path, log("db1", *lines))["incidents"][0]["prevention"][0]


def test_congestion_says_whether_a_node_left(program, tmp_path):
    for lines, has_left in (CONGESTED[:3], False), (CONGESTED[:3] + later(300, LOSES_3), True):
        effects = " ".join(pasted(program, tmp_path, log("db1", *lines))["incidents"][0]["effects"])
        assert ("no node leaving" in effects) != has_left


def test_a_log_without_an_id_may_be_that_of_any_member(program, tmp_path):
    (tmp_path / "a.log").write_text(log("db1", *LOSES_3))
    assert "No log could be matched to nodes 1, 2 and 3." in votesim(program, "diagnose", "a.log", cwd=tmp_path).stdout


@pytest.mark.parametrize("failures", [0, 2])
def test_a_longer_token_with_heartbeats_warns_of_a_reload(program, tmp_path, failures):
    (tmp_path / "c.conf").write_text(CONF.replace("version: 2", f"version: 2\nheartbeat_failures_allowed: {failures}"))
    (tmp_path / "a.log").write_text(log("vm3", *PAUSE))
    advice = " ".join(diagnose(program, tmp_path, "--conf", "c.conf", "a.log")["incidents"][0]["prevention"])
    assert "With token: 5000" in advice and ("a reload that raises token" in advice) == bool(failures)


def test_fencing_is_an_effect(program, tmp_path):
    incident, = pasted(program, tmp_path, log("db1", *FENCES))["incidents"]
    assert incident["summary"].endswith("then it was fenced")
    assert "db2 (node 2) was fenced." in incident["effects"] and "two_node" not in str(incident["effects"])


@pytest.mark.parametrize("line, summary", [
    ("[MAIN  ] failed to parse node address 'db1-ring'", "cannot resolve the ring address db1-ring"),
    ("corosync[7]: parse error in config: Can't open logfile '/var/log/x/y' for reason: No such file", "refused its configuration.*open logfile"),
    ("[TOTEM ] knet_handle_new failed: File name too long (36)", "cannot set up knet"),
    ("[MAIN  ] Another Corosync instance is already running.", "another corosync is running"),
    ("systemd[1]: corosync.service: Main process exited, code=exited, status=18/n/a", "another corosync is running"),
    ("[TOTEM ] sendmsg(ucast) failed (non-critical): Operation not permitted (1)", "the firewall on db1"),
    ("systemd[1]: Corosync was skipped because of an unmet condition check (ConditionPathExists=/etc/corosync/corosync.conf).", "its corosync.conf"),
    ("systemd[1]: Failed to start Corosync Cluster Engine.", "db1 failed to start corosync"),
    (NO_COROSYNC, "db1 has no running corosync"),
    ("pvescheduler[7]: jobs: cfs-lock 'file-jobs_cfg' error: no quorum!", "db1 has no quorum"),
    ("corosync-qnetd[4]: Disconnecting client (-12271): SSL peer cannot verify your certificate.", "TLS certificates"),
    ("pengine[9]: error: ENABLE STONITH TO KEEP YOUR RESOURCES SAFE", "fencing is disabled"),
    ("pacemaker-schedulerd[9]: warning: Node db2 is unclean but cannot be fenced", "Pacemaker cannot fence db2"),
    ("pacemaker-fenced[9]: error: Operation 'reboot' targeting db2 on db1 for x: Generic Pacemaker error", "fencing db2 failed"),
    ("pengine[9]: warning: Processing failed promote of disk:1 on db2: unknown error",
     "resource disk:1 could not be promoted on db2, at that time or earlier$"),
    ("crmd[9]: error: Result of stop operation for ip on db2: Timed Out", "resource ip failed to stop on db2$"),
    ("pengine[9]: warning: Forcing ip away from db2 after 3 failures", "resource ip is banned from db2,"),
    ("x\n  * ip_start_0 on db2 'error' (1): call=7", "resource ip failed to start on db2$"),
    ("x\n  * Node db2: standby", "db2 is in standby"),
    ("x\nCannot initialize CMAP service", "no running corosync"),
])
def test_a_single_line(program, tmp_path, line, summary):
    incident, = pasted(program, tmp_path, log("db1", (1, line)))["incidents"]
    assert re.search(summary, incident["summary"])


@pytest.mark.parametrize("text, words, is_said", [
    (log("db1", *FENCES[:-2], (17, NO_QUORUM)), "node 2 left the membership", True),
    (log("db1", *COROSYNC_2, *RETRANSMITS), "multicast", True),
    (log("db1", *RETRANSMITS), "first suspect", False),
    (log("db1", *ring(5, "1.d", "1 2", " joined: 2"), *RETRANSMITS), "multicast", False),
    (log("db1", (1, "vzdump[7]: INFO: Starting Backup of VM 100 (qemu)"), *RETRANSMITS), "A backup or snapshot began on db1", True),
    (log("db1", (1, "vzdump[7]: INFO: Starting Backup of VM 100 (qemu)"), *OLD_FILE), "A backup", False),
    (log("db3", (9, "kernel: vmbr0: received packet on bond0 with own address as source address"), *CUT_OFF), "network loop", True),
    (log("db3", (9, "crmd[9]: notice: High CPU load detected: 48.2"), *PAUSE), "high load", True),
    (log("db1", (1, "[MAIN  ] Corosync Cluster Engine exiting with status 15 at main.c:1.")), "does not recognize a reason", True),
    (log("db1", *FENCES[:2], FENCES[3], *FENCES[-2:]), "kept quorum alone", False),
    (log("db1", (30, "[MAIN  ] Corosync main process was not scheduled for 19000.0 ms (threshold is 8000.0000 ms).")), "With token: 15000 (now 10000", True),
    (log("db1", (1, FENCED.format(2).replace("for y", "for stonith_admin.44@db1"))), "An administrator", True),
    (log("db1", (1, FENCED.format(2))), "An administrator", False),
    (VOTES.format(2, 2, ""), "quorum device", False),
], ids=lambda value: value if isinstance(value, str) and "\n" not in value else "")
def test_details(program, tmp_path, text, words, is_said):
    incidents = pasted(program, tmp_path, text)["incidents"]
    assert incidents and any(words in str({**incident, "evidence": []}) for incident in incidents) == is_said


def test_a_day_without_quorum_does_not_hide_the_return(program, tmp_path):
    signs = "".join(f"Apr 08 {minute // 60:02}:{minute % 60:02}:0{second} db3 pvescheduler[7]: cfs-lock 'x' error: no quorum!\n"
                    for minute in range(1440) for second in (1, 2))
    text = log("db3", *CUT_OFF) + signs + log("db3", *ring(1, "1.11", "1 2 3", " joined: 1 2")).replace("Apr 07", "Apr 09")
    assert "one ring again 48 h later" in " ".join(pasted(program, tmp_path, text)["incidents"][0]["effects"])


def test_a_reboot_is_one_entry(program, tmp_path):
    assert sum("booted" in entry["text"] for entry in pasted(program, tmp_path, CASES["Proxmox VE"][0])["timeline"]) == 1


def test_a_sosreport(program, tmp_path):
    text = log("vm3", *PAUSE)
    for path in "var/log/messages", "var/log/cluster/corosync.log", "sos_commands/logs/journalctl_--no-pager":
        (tmp_path / path).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / path).write_text(text)
    (tmp_path / "var/log/loop").symlink_to(tmp_path)
    (tmp_path / "corosync.conf").write_text(CONF)
    diagnosis = diagnose(program, tmp_path, ".")
    assert [(one["cause"], one["count"]) for one in diagnosis["incidents"]] == [("pause", 1)]
    assert "vm1, vm2 and vm3 formed a ring" in [entry["text"] for entry in diagnosis["timeline"]]


def test_the_text_of_a_log_stays_text(program, tmp_path):
    (tmp_path / "paste.txt").write_text(log("<script>\x1b[2J", *PAUSE))
    done = votesim(program, "diagnose", "--report", "out", "paste.txt", cwd=tmp_path)
    page = (tmp_path / "out/diagnosis.html").read_text()
    assert done.returncode == 0 and "\x1b" not in done.stdout + page
    assert "<script" not in page and "&lt;script&gt;" in page and "With token: 5000" in page


@pytest.mark.parametrize("content, message", [
    (b"Apr 07 11:00:00 db1 sshd[1]: hello\n", "x: contains no messages about a cluster"),
    (bytes(range(256)) * 20, "x: contains no messages about a cluster"),
    (gzip.compress(log("db3", *PAUSE).encode())[:-30], "x: is compressed, and damaged or incomplete"),
    (gzip.compress(bytes(257) + b"ustar" + bytes(250)), "x: is a tar archive"),
    (b"LPKSHHRH", "x: is a binary journal"),
], ids=["other", "binary", "truncated", "tar", "journal"])
def test_unreadable_input_is_one_error(program, tmp_path, content, message):
    (tmp_path / "x").write_bytes(content)
    done = votesim(program, "diagnose", "--report", "out", "x", cwd=tmp_path)
    assert (done.returncode, done.stdout, done.stderr.count("\n")) == (2, "", 1) and done.stderr.startswith(message)
    assert not (tmp_path / "out").exists()


def test_a_reset_is_not_blamed_on_a_quorum_loss_that_has_ended(program: str, tmp_path: Path) -> None:
    expired = (70, "watchdog-mux[7]: client watchdog expired - disable watchdog updates")
    for lines, is_blamed in ([(10, LOST_QUORUM), expired], True), ([(10, LOST_QUORUM), (15, HAS_QUORUM), expired], False):
        printed = json.dumps(pasted(program, tmp_path, log("db1", *lines)))
        assert ("because it had lost quorum" in printed) == is_blamed
    assert "Quorum returned 5 s later." in json.dumps(pasted(program, tmp_path, log("db1", (10, LOST_QUORUM), (15, HAS_QUORUM))))


def test_what_is_left_out_is_said(program, tmp_path):
    diagnosis = pasted(program, tmp_path, log("db1", (1, "[QUORUM] Members[2]: 1 2")) * 61000 + log("db3", *PAUSE))
    assert causes(diagnosis) == [("pause", [3], "certain")] and "messages about the cluster were left out" in diagnosis["remarks"][0]


@pytest.mark.parametrize("text, argument, expected", [
    (log("db3", *CUT_OFF), "x", "partition: [[1, 2], [3]]"),
    (log("db3", *CUT_OFF) + log("db1", *LOSES_3), "1=x", "members: {1: [1, 2], 3: [3]}"),
    (log("db3", *PAUSE), "x", "pause: 3"),
    (log("db1", *FENCES), "x", "two_node: 1"),
    (log("db1", *COROSYNC_2), "x", "crash: 2"),
    (log("db3", *OLD_FILE), "x", "Received config version (12)"),
    (log("db1", (1, START), *ring(1, "7.5", "7", " joined: 7"), (1, "[QUORUM] This node is within the primary component and will provide service."),
         (60, START), *ring(60, "1.5", "1", " joined: 1"), *ring(65, "1.9", "1 2", " joined: 2")), "x", "nodes: 2\n"),
], ids=["isolated", "two hosts", "pause", "fenced", "corosync 2", "old file", "default configuration"])
def test_record_reads_the_same_logs(program, tmp_path, text, argument, expected):
    (tmp_path / "x").write_text(text)
    done = votesim(program, "record", argument, cwd=tmp_path)
    assert done.returncode == 0 and expected in done.stdout, done.stdout + done.stderr


def test_record_keeps_the_timing_of_knet(program, tmp_path):
    (tmp_path / "x").write_text(log("vm3", *CUT_OFF))
    (tmp_path / "c.conf").write_text(CONF)
    assert "transport: knet" in votesim(program, "record", "--conf", "c.conf", "x", cwd=tmp_path).stdout


@pytest.mark.parametrize("before, paused, is_guess", [([], 3, True), ([(14, PAUSE[0][1].replace("7000.", "4000."))], 1, False)])
def test_record_reproduces_a_lost_token(program, tmp_path, before, paused, is_guess):
    (tmp_path / "x").write_text(log("db1", *before, *SAME_RING))
    assert votesim(program, "record", "-o", "s.yaml", "1=x", cwd=tmp_path).returncode == 0
    scenario = (tmp_path / "s.yaml").read_text()
    assert f"pause: {paused}" in scenario and ("GUESS: the token was lost" in scenario) == is_guess
    done = votesim(program, "run", "--trace", "-", "--trace-all", "s.yaml", cwd=tmp_path)
    rings = [line["members"] for line in map(json.loads, done.stdout.splitlines()) if line.get("node") == 2 and "members" in line and line["step"] > 1]
    assert done.returncode == 0 and rings and all(members == [1, 2, 3] for members in rings)


def test_a_node_that_leaves_again_at_once_is_not_back(program, tmp_path):
    visit = [*ring(1, "1.d", "1 2 3", " joined: 3"), *ring(1, "1.11", "1 2", " left: 3")]
    again = [*ring(300, "1.19", "1 2 3", " joined: 3"), *ring(300, "1.1d", "1 2", " left: 3")]
    (tmp_path / "x").write_text(log("db1", *visit, *again))
    report = votesim(program, "diagnose", "x", cwd=tmp_path).stdout
    assert "This happened 2 times" in report and "After the last time, these logs show no return" in report
    (tmp_path / "x").write_text(log("db1", *visit, *again, *ring(600, "1.25", "1 2 3", " joined: 3")))
    report = votesim(program, "diagnose", "x", cwd=tmp_path).stdout
    assert "This happened 2 times" in report and "no return" not in report


def test_record_writes_no_empty_scenario(program, tmp_path):
    (tmp_path / "x").write_text(log("db1", *SAME_RING[1:]))
    done = votesim(program, "record", "1=x", cwd=tmp_path)
    assert (done.returncode, done.stdout) == (2, "") and "votesim diagnose" in done.stderr


@pytest.mark.full("corosync, and half a minute")
def test_faults_of_real_daemons_are_named(program):
    done = votesim([sys.executable, "-m", "harness.conform", "incidents"], "-j", "1", "--votesim", program, timeout=900)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.full("corosync, and a minute")
def test_statements_about_excerpts_of_real_logs_are_true(program: str) -> None:
    done = votesim([sys.executable, "-m", "harness.conform", "excerpts"], "-n", "10", "--votesim", program, timeout=900)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.needs("Pacemaker")
@pytest.mark.full("half a minute")
def test_statements_about_a_running_pacemaker_are_true(program: str) -> None:
    done = votesim([sys.executable, "-m", "harness.conform", "pacemaker-logs"], "-n", "5", "--votesim", program, timeout=900)
    assert done.returncode == 0, done.stdout + done.stderr


def test_the_return_is_found_behind_many_other_lines(program: str, tmp_path: Path) -> None:
    flaps = [line for second in range(100, 3100, 2) for line in (down(second, 2, 1), up(second + 1, 2, 1))]
    text = report(program, tmp_path, log("db1", *LOSES_3, *flaps, *later(3200, GETS_3)))
    assert "rejoined 53 min later" in text and "it was cut off or paused" in text


@pytest.mark.parametrize("message, is_trouble", [("0 node_id = 2, node_state = not set", False), ("Algorithm result vote is No change", False),
                                                 ("Unable to frobnicate", True)])
def test_a_negation_alone_makes_no_line_an_error(program, tmp_path, message, is_trouble):
    (tmp_path / "qnetd.log").write_text(f"Mar 03 02:10:01 arbiter corosync-qnetd[700]: {message}\n")
    assert ("logged a warning or error" in votesim(program, "diagnose", "qnetd.log", cwd=tmp_path).stdout) == is_trouble
