"""What the report of `votesim diagnose` says about a log, and what it must not say."""

import re
from pathlib import Path

import pytest

from harness.tests.cli.log_lines import (ALLEGEDLY, BOOT, CARD, CONF, COROSYNC_2, CUT_OFF, DEVICE_RESULT, FENCED, FENCES, GETS_3, LATE, LINKS, LOSES_3,
                                         MTU, NEEDS_QUORUM, NO_FENCER, NO_LINK, NO_QUORUM, NO_SERVER, OLD_FAILURE, OLD_FILE, PAUSE, PLANS, QUORUM, REJECTED,
                                         RETRANSMITS, SAME_RING, SBD_DISK, START, STOPS_2, STOPS_3, TOKEN, VOTES, down, half, later, log, report, ring,
                                         stops, up)

ABORT = "systemd[1]: corosync.service: Main process exited, code=dumped, status=6/ABRT"
ORDINARY = "pvestatd[7]: status update time (5 seconds)"
PVE_LOSS = (18, "pmxcfs[5]: [status] notice: node lost quorum")
STOP_FAILS = [(2, "pengine[90]: warning: Processing failed stop of ip on db3: unknown error"), (2, "pengine[90]: warning: Node db3 will be fenced: ip failed")]
BY_HAND = "pacemaker-controld[92]: notice: Peer db3 was terminated (reboot) by db1 on behalf of stonith_admin.44: OK"
REQUEST = "pacemaker-fenced[91]: notice: Client stonith_admin.44 wants to fence (reboot) {} using any device"
NO_LIVENESS = [(second, "sbd[60]: warning: inquisitor_child: Latency: No liveness for 4 s exceeds threshold of 3 s") for second in (8, 9)]
SIGNAL = "[MAIN  ] Node was shut down by a signal"
SBD_RECOVERS = (10, "sbd[60]: notice: inquisitor_child: Servant pcmk is healthy (age: 0)")
NO_VOTES = VOTES.format(3, 2, "").replace("0x0000000a", "1")
UNREADABLE = "[KNET  ] rx: Unable to decrypt packet"
HANG = (10, "kernel: e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:")
BUTTON = (19, "systemd-logind[9]: Power key pressed.")
PROBE = "pacemaker-controld[92]: notice: Transition 3 action 5 (web_monitor_0 on db{}): expected 'not running' but got 'ok'"
TWICE = (2, "pacemaker-schedulerd[90]: error: Resource web is active on 2 nodes (attempting recovery)")
HA_STATUS = "quorum OK\nmaster pve1 (active, Thu Oct 12 09:40:05 2023)\nlrm db3 ({}, Thu Oct 12 09:29:55 2023)\nservice vm:105 (db3, {})\n"


def starts_alone(second: int, name: str) -> list[tuple[int, str]]:
    nodeid = name.split(".")[0] if ":" not in name else "1"
    return [(second, START), (second, f"[TOTEM ] A new membership ({name}) was formed. Members joined: {nodeid}"), (second, f"[QUORUM] Members[1]: {nodeid}")]


def pvecm_status(nodeid: int, version: int) -> str:
    return f"root@db{nodeid}:~# pvecm status\nConfig Version: {version}\n" + VOTES.format(2, 2, "").replace("0x0000000a", str(nodeid))


MERGE = "[TOTEM ] A new membership (10.3.0.4:68) was formed. Members joined: {}"

START_FAILS = (9, "pacemaker-controld[92]: notice: Result of start operation for fs on db1: error")
FENCING_FAILS = (9, "pacemaker-controld[92]: notice: Peer db2 was not terminated (reboot) by db1: Error")
TWO_CONF = CONF.replace("node {\nname: vm3\nnodeid: 3\nring0_addr: 10.0.0.3\n}\n", "")
ALONE = log("vm1", *stops("1", "2"), (19, NEEDS_QUORUM))


def members_status(ring_id: str, quorum: str, *nodes: int) -> str:
    rows = "".join(f"0x0000000{node}   1 10.0.0.{node}\n" for node in nodes)
    return f"\nNode ID: 0x00000001\nRing ID: {ring_id}\nExpected votes: 3\nTotal votes: {len(nodes)}\nQuorum: {quorum}\n{rows}"


SAME_LIST = "[TOTEM ] Retransmit List: 1a 1b"
LOSES_ALL = [down(11, 2), down(11, 3), (14, TOKEN), *ring(18, "1.d", "1", " left: 2 3", "2 3"), (18, NO_QUORUM)]

CLAIMS = {
    "the end of a flood of retransmissions": (log("db1", *RETRANSMITS, (2000, SAME_LIST)), ["More retransmissions followed"], ["harmless"]),
    "a few retransmissions before a flood": (log("db1", (1, SAME_LIST), *later(2000, RETRANSMITS)), ["harmless", "Incident 2"], ["followed"]),
    "a late token, and the ring holds": (log("db1", (1, LATE), *later(600, SAME_RING)), ["paused or overloaded"], ["crashed"]),
    "a late token in a log without rings": (log("db1", (1, LATE), (600, TOKEN)), ["slow or failed, or a node was paused or crashed"], []),
    "a member is fenced": (log("db1", *STOP_FAILS, *LOSES_3, (20, FENCED.format(3))), ["Incident 1, Apr 07 11:00:02"], ["Incident 2"]),
    "status output tells why quorum is missing": (log("db1", (1, NEEDS_QUORUM)) + "root@db1:~# corosync-quorumtool\n" + NO_VOTES,
                                                  ["Pacemaker by default stops"], ["Incident 2", "which votes are missing"]),
    "the other end's log is cut": (log("db1", down(9, 3), (20, MTU.replace("host 2", "host 1"))) + log("db3", down(9, 2)), [], ["db1 (node 2)"]),
    "a node gives up, and the other logs end": (log("db1", *ring(1, "1.9", "1 2 3", " joined: 2 3"), (10, SAME_LIST), (40, SAME_LIST)) +
                                                log("db3", (50, "[TOTEM ] FAILED TO RECEIVE"), *ring(55, "3.d", "3", " left: 1 2", "1 2")),
                                                ["db3 (node 3) lost contact"], ["crashed"]),
    "one node is upgraded": (log("db1", *COROSYNC_2, (60, "[TOTEM ] Invalid packet data")) + log("db2", *starts_alone(59, "2.5")),
                             ["both corosync 2 and 3", "and of corosync 3"], ["sha256sum"]),
    "STP blocks the port": (log("db3", (10, "kernel: vmbr0: port 1(eno1) entered blocking state"), *CUT_OFF), ["With STP"], []),
    "no quorum without the outdated node": (log("db3", *OLD_FILE) + "\n" + NO_VOTES, ["no quorum"], ["Incident 2"]),
    "corosync is stopped, and quorum is lost": (log("db1", (1, SIGNAL), (2, PVE_LOSS[1]), (50, "watchdog-mux[4]: client watchdog expired")),
                                                ["had been stopped"], []),
    "fencing succeeds late": (log("db1", *FENCES[:-1], *later(20, [FENCING_FAILS]), (400, FENCED.format(2))), ["succeeded only 6 min later"], []),
    "the rest is in standby": (log("db1", *STOPS_2) + "\n* Node db3: standby\n", ["db3 is in standby"], []),
    "headings and questions are prose": ("/var/log/messages from db1:\n(db1, 10:15) why?\n" + log("db1", *SAME_RING), [], ["not understood"]),
    "corosync 2 hears corosync 3": (log("db1", (1, "[TOTEM ] Unsupported incoming packet (probably Corosync 3.x+). Rejecting")),
                                    ["major version"], ["authkey"]),
    "the slots of sbd": (log("db1", SBD_DISK) + "\n0 db1 clear\n1 db2 reset db1\n", [], ["not understood"]),
    "no address at boot": (log("db1", (1, "[MAIN  ] parse error in config: No interfaces defined")), ["not ready yet"], ["votesim check"]),
    "sbd tries to reopen its disk": (log("db1", SBD_DISK, (20, "sbd[61]: error: open_device: Opening device /dev/sdb failed.")), [], ["Incident 2"]),
    "the card of a faulty ring": (log("db1", (17, "[TOTEM ] Marking ringid 1 interface 10.0.1.1 FAULTY")) +
                                  log("db2", CARD, (17, "[TOTEM ] Marking ringid 1 interface 10.0.1.2 FAULTY")), ["link 1 of db2"], []),
    "a reset ends the outage": (log("db3", *CUT_OFF, (70, "watchdog-mux[4]: client watchdog expired")) + log("db1", *LOSES_3, *later(150, GETS_3)),
                                ["was cut off"], ["for about"]),
    "status output is no wrapped line": (log("db1", (10, SAME_LIST), (30, SAME_LIST)) + "Cluster information\nConfig Version: 3\n",
                                         ["the same messages"], ["omping"]),
    "two rings on loopback": ("".join(log(f"db{i}", (i * 4, MERGE.format(i).replace("10.3.0.4", "127.0.1.1")), (i * 4, f"[QUORUM] Members[1]: {i}"))
                                      for i in (1, 2)), ["alone"], ["db1 and db2 formed", "Its clock"]),
    "a tie breaker disables two_node": (ALONE + TWO_CONF.replace("provider", "auto_tie_breaker: 1\nprovider"),
                                        ["tie-breaking node", "instead of auto_tie_breaker"], []),
    "back before the fencing is confirmed": (log("db1", *LOSES_3, (19, PLANS.format(3)), *ring(60, "1.12", "1 2 3", " joined: 3"), (90, FENCED.format(3))),
                                             ["confirmed only after its return"], []),
    "the higher version exits": (log("db3", (4, OLD_FILE[-1][1].replace("(9)", "(13)"))), ["config_version 13 where"], ["an old", "Copy"]),
    "a ring of corosync 2 fails with its peer's reboot": (log("db1", (3, COROSYNC_2[1][1]), (3, COROSYNC_2[3][1]),
                                                              (20, "[TOTEM ] Marking ringid 1 interface 10.0.1.1 FAULTY")), [], ["Another link"]),
    "corosync 2 states unicast": (log("db1", *COROSYNC_2, *later(600, RETRANSMITS), (900, "[TOTEM ] Initializing transport (UDP/IP Unicast).")),
                                  [], ["omping"]),
    "the last name of those that left": (log("db1", *ring(18, "1.d", "1 2 3", " left: 4 5", "4 5"), (18, "crmd[9]: notice: Node db4[4] - state is now lost"),
                                             (18, "crmd[9]: notice: Node db5 state is now lost")), ["db4 and db5 stopped"], []),
    "one long loss of the device": (log("db1", *[(i * 300, NO_SERVER) for i in range(5)]), [], ["such incidents"]),
    "a removed node exits once": (log("db1", *LOSES_3) + log("db3", *ring(1, "1.9", "1 2 3", " joined: 1 2"), (10, "[CFG   ] Killed by node 1: cfgtool"),
                                                             (10, "systemd[1]: corosync.service: Main process exited, code=exited, status=255/EXCEPTION")),
                                  ["an administrator evicts it"], ["Incident 2"]),
    "still cut off, by its link status": (log("db1", CARD, *LOSES_ALL) + "\n" + LINKS.format(0, "disconnected", 1, "disconnected"), [], ["Incident 2"]),
    "a firewall that started long before": (log("db3", (1, "systemd[1]: Started firewalld - dynamic firewall daemon."), *later(300, CUT_OFF)),
                                            [], ["The firewall"]),
    "fenced from the storage": (log("db3", *CUT_OFF, (30, "kernel: sd 3:0:0:0: reservation conflict"),
                                    (40, "watchdog[9]: test binary /etc/watchdog.d/fence_scsi_check returned 2")), ["refused access", "A watchdog script"], []),
    "maintenance of the host": (log("db1", (1, "kernel: hv_netvsc 000d eth0: VF unregistering: eth1"), *SAME_RING), ["maintenance of the host"], []),
    "DRBD lacks current data": (log("db1", (8, "kernel: drbd r0: State change failed: Need access to UpToDate data"),
                                    (9, START_FAILS[1].replace("start", "promote"))), ["DRBD refused"], []),
    "an older Pacemaker": (log("db1", (1, "pacemaker-controld[9]: error: Rejecting join-4 request from node db2 because feature set 3.0 is incompatible")),
                           ["on db2 cannot join"], []),
    "a host does not lose itself": (log("db1", down(9, 3), down(300, 2)) + log("db3", down(9, 2)), [], ["db1 (node 2)"]),
    "the peer's reboot is no part of the outage": (log("db1", CARD, *FENCES, *ring(300, "1.12", "1 2", " joined: 2")), ["was cut off"], ["up to"]),
    "an upper bound rules out no token": (log("db3", *CUT_OFF, *ring(200, "1.11", "1 2 3", " joined: 1 2")), ["for up to 3 min"], ["no remedy"]),
    "a slow ring with an unknown token": (log("db1", COROSYNC_2[0], (9, "[TOTEM ] A new membership (10.1.1.1:88) was formed. Members")),
                                          ["same members"], ["Incident 2"]),
    "all logs are there": ("".join(log(f"db{i}", *SAME_RING) for i in (1, 2, 3)), ["no such line"], ["logs of the other nodes"]),
    "a lease expires": (log("db3", (10, "NetworkManager[2]: device (eth0): state change: activated -> failed (reason 'ip-config-expired')"), *CUT_OFF),
                        ["DHCP lease"], ["its cable"]),
    "two cards of one link": (log("db1", CARD, down(11, 2, 1)) + log("db2", CARD, down(11, 1, 1)), ["went down together"], []),
    "sbd gives up before the fencing": (log("db1", *LOSES_3, (19, PLANS.format(3)), (60, FENCED.format(3))) + log("db3", *CUT_OFF, *later(20, NO_LIVENESS)),
                                        ["may have reset it first"], []),
    "a slot is no slow disk": (log("db1", SBD_DISK, (1, "sbd[6]: warning: Found fencing message - aborting start-up.")),
                               ["its slot"], ["could not read a disk,"]),
    "a ring whose line is garbled": (log("db1", (14, TOKEN), (15, "[TOTEM ] A new membership (?) was formed.")), ["Truncated lines"], ["no new ring"]),
    "a message is quoted above its log": (TOKEN + "\n" + log("db1", *SAME_RING), ["same members"], ["Incident 2", "no time"]),
    "one node loses a link to all": (log("db1", down(9, 2, 1)) + log("db2", down(9, 1, 1), down(9, 3, 1)) + log("db3", down(9, 2, 1)),
                                     ["link 1 of db2 (node 2)"], []),
    "two nodes lose a third": (log("db1", down(9, 3, 1)) + log("db2", down(9, 3, 1)), ["link 1 of node 3"], ["db1 (node"]),
    "Pacemaker names both that left": (log("db1", *ring(18, "1.d", "1 2 3", " left: 4 5", "4 5"),
                                           *[(18, f"pacemaker-based[9]: notice: Purged 1 peer with id={i} and/or uname=db{i} from the cache") for i in (4, 5)]),
                                       ["db4 and db5 stopped"], []),
    "an old file, without the first ring": (log("db2", (1, START), (4, "[TOTEM ] A new membership (1.d) was formed. Members joined: 1"), OLD_FILE[-1]),
                                            ["db2 had an old"], ["alone", "Incident 2"]),
    "a boot mark after another host's line": ("db1:\n" + log("db1", *LOSES_3) + log("db3", (9, ORDINARY)) + "-- Reboot --\n", ["db3 booted"], ["db1 booted"]),
    "tags on the lines of the content": (ALONE + "[CODE]" + TWO_CONF.rstrip() + "[/CODE]\n", ["was used"], []),
    "a bridge loses its card": (log("db3", (10, "kernel: vmbr0: port 1(enx0a) entered disabled state"), *CUT_OFF),
                                ["its own network interface", "With STP"], []),
    "a bridge loses a guest": (log("db3", (10, "kernel: vmbr0: port 4(tap100i0) entered disabled state"), *CUT_OFF), [], ["its own network interface"]),
    "a failure without its time": (log("db1", (1, "pengine[9]: warning: Processing failed start of fs on db1: unknown error")), ["or earlier"], []),
    "shared memory is full": (log("db1", (1, "[QB    ] couldn't allocate file /dev/shm/qb-1-data: No space left on device (28)")),
                              ["does not know", "No space left"], []),
    "the last link fails with the own card": (log("db1", down(1, 2, 1), *later(600, [CARD, *FENCES])), ["Link 1 to db2 (node 2) had gone down"], []),
    "retransmissions minutes before the MTU": (log("db1", *RETRANSMITS, (300, MTU)), ["drops packets of the size"], ["Incident 2"]),
    "a watchdog on a host without an id": (log("db3", (0, "watchdog-mux[4]: client watchdog expired")) + "-- Reboot --\n" + log("db1", *LOSES_3),
                                           ["db3 (node 3) reset"], ["Incident 2"]),
    "a truncated ring in the same second": (log("db1", *LOSES_3, (18, "[TOTEM ] A new membership (1.11) was formed. Members joined>")), [], ["no return"]),
    "the other end sees the link return": (log("db1", *GETS_3, down(30, 2, 1)) + log("db2", down(30, 1, 1), up(150, 1, 1)) + "Node ID: 1\n1 1 db1 (local)\n",
                                           ["for 2 min"], ["came up again"]),
    "both sides of corosync 2 lose each other": (log("db1", *COROSYNC_2[:3]) +
                                                 log("db2", *[(second, text.replace(".1:", ".2:").replace(": 2", ": 1")) for second, text in COROSYNC_2[:3]]),
                                                 ["the network split"], ["Incident 2"]),
    "a first ring that is left out": (log("db3", (1, START), (4, "[TOTEM ] A new membership (1.d) was formed. Members joined: 1 2")),
                                      ["db3 formed a ring that nodes 1 and 2 joined"], ["Incident 1"]),
    "two nodes reject a third": (log("db1", REJECTED) + log("db2", REJECTED) + log("db3", *starts_alone(1, "3.5")), ["shows the same; db3"], []),
    "a test with the firewall": (log("db3", (9, "sudo[3]: admin : USER=root ; COMMAND=/bin/firewall-cmd --panic-on"), *CUT_OFF),
                                 ["The firewall was changed"], ["second link"]),
    "fenced by its own watchdog": (log("db1", *LOSES_3, (19, "pacemaker-fenced[91]: notice: Waiting 10s for db3 to self-fence (reboot)")),
                                   ["diskless sbd"], []),
    "a hardware error at the boot": (log("db1", *LOSES_3) + log("db3", (200, BOOT), (200, "kernel: mce: [Hardware Error]: Machine check")),
                                     ["hardware error"], []),
    "a migration": (log("db1", (1, "pvedaemon[3]: <root@pam> starting task UPID:db1:1:2:3:qmigrate:105:root@pam:"), *RETRANSMITS),
                    ["migration of a guest"], []),
    "a guest is relocated": (log("db1", (1, "pve-ha-lrm[8]: storage 'nas' is not online"), (1, "pve-ha-lrm[8]: unable to start service ct:115"),
                                 (9, "pve-ha-crm[7]: starting service ct:115 on node 'db1' failed, relocating service.")),
                             ["on db1, and went on", "storage 'nas' is not online"], ["Incident 2"]),
    "quorum long after the start": (log("db1", *starts_alone(1, "1.5"), *ring(5, "1.9", "1 2", " joined: 2"), *ring(900, "1.d", "1 2 4", " joined: 4"),
                                        (900, QUORUM)), ["only 15 min after its start"], []),
    "quorum soon after the start": (log("db1", *starts_alone(1, "1.5"), *ring(50, "1.9", "1 2", " joined: 2"), (50, QUORUM)), [], ["Incident 1"]),
    "a start without its software": (log("db1", (9, START_FAILS[1].replace("error", "not installed"))) + "\n* Node db2: standby\n",
                                     ["11:00:09: resource fs failed to start", "db2 is in standby"], []),
    "an expired certificate": (log("db1", (1, "corosync-qdevice[8]: Can't connect to qnetd host. (-8181): Peer's Certificate has expired.")), ["TLS"], []),
    "sbd survives": (log("db1", SBD_DISK, (2, "sbd[60]: warning: Majority of devices lost - surviving on pacemaker")), ["kept the node running"], []),
    "both ends show one link": (LINKS.format(0, "connected", 1, "disconnected") +
                                LINKS.format(0, "connected", 1, "disconnected").replace("ID 1,", "ID 2,").replace(" 2:", " 1:"), ["of node 2"], ["Incident 2"]),
    "a join after the last bad packet": (log("db1", (1, UNREADABLE), *later(600, GETS_3)), ["may have been repaired"], []),
    "the watchdog is fed in time": (log("db3", *CUT_OFF, (60, "watchdog-mux[4]: client watchdog is about to expire"),
                                        (64, "watchdog-mux[4]: client watchdog was updated before expiring")), ["fed its HA watchdog again"], []),
    "waiting for all is a cause": (log("db1", *starts_alone(1, "1.5"), (1, "[VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2")),
                                   ["Cause (likely)"], []),
    "one ring is installed late": (log("db1", *GETS_3, *later(100, SAME_RING)) + log("db2", *GETS_3, *later(104, SAME_RING)), [], ["Its clock"]),
    "a filter has hidden a return": (log("db1", (1, "[TOTEM ] A new membership (1.d) was formed. Members left: 3"), *later(60, LOSES_3)),
                                     [], ["and 3 formed"]),
    "back with only some of the others": (log("db3", *CUT_OFF, *ring(40, "2.11", "2 3", " joined: 2")), ["one ring again"], ["met again"]),
    "a restart without its lines": (log("db2", *ring(1, "1.9", "1 2", " joined: 1"), (90, "[TOTEM ] A new membership (2.e) was formed. Members joined: 2")),
                                    [], ["11:01:30 node"]),
    "back, by another log": (log("db3", *OLD_FILE) + log("db1", *ring(600, "1.21", "1 2 3", " joined: 3")), ["a member again"], []),
    "back, and gone at once": (log("db3", *OLD_FILE) + log("db1", *ring(600, "1.21", "1 2 3", " joined: 3"), *ring(601, "1.25", "1 2", " left: 3")),
                               ["had an old corosync.conf"], ["a member again"]),
    "back with a new file, by the status": (log("db3", *OLD_FILE) + members_status("1.21", "2", 1, 2, 3), ["a member again"], []),
    "back, by the status": (log("db1", *LOSES_3) + members_status("1.11", "2", 1, 2, 3), ["status output shows a return"], ["no return"]),
    "status from before it left": (log("db1", *LOSES_3) + members_status("1.9", "2", 1, 2, 3), ["no return"], []),
    "both sides are back, by the status": (log("db1", *LOSES_ALL) + members_status("1/17", "2", 1, 2, 3), ["a later ring with quorum"], ["met again"]),
    "status from during the outage": (log("db1", *LOSES_ALL, *ring(90, "1.11", "1 2 3", " joined: 2 3")) + members_status("1.d", "2 Activity blocked", 1),
                                      ["status output of that time"], ["Incident 2"]),
    "status before and after": (members_status("1.d", "2 Activity blocked", 1) + members_status("1.11", "2", 1, 2), ["in a later ring"], []),
    "the names of the members": (log("db1", *LOSES_3) + "\nNode ID: 1\n1 1 A,V,NMW db1 (local)\n2 1 NR db2\n3 1 db3\n", ["db2", "db3 (node 3)"], ["NMW"]),
    "a wrapped list is no status": (log("db1", *LOSES_3) + "\n31 32 33\n", [], ["status commands"]),
    "a start whose end is in another log": (log("db1", *starts_alone(1, "1.5")) + log("db2", *ring(30, "1.9", "1 2", " joined: 1")), [], ["Incident 1"]),
    "a log that ended long before": (log("db1", *ring(1, "1.9", "1 2 3", " joined: 2 3")) + log("db3", *later(600, CUT_OFF)) +
                                     log("db2", *later(601, LOSES_3)), ["db3 (node 3) kept running"], ["crashed"]),
    "the link status of a peer that is alone": (log("db2", *starts_alone(1, "2.5")) + "\n" + LINKS.format(0, "disconnected", 1, "disconnected"),
                                                ["link 0 of node 1"], ["Incident 2"]),
    "the same list after a cut": (log("db1", (10, SAME_LIST)) + "[... thousands more ...]\n" + log("db1", (200, SAME_LIST)),
                                  ["the same messages"], ["harmless", "Incident 2"]),
    "the same list in another ring": (log("db1", (10, SAME_LIST), *ring(100, "1.d", "1 2 3", " joined: 3"), (200, SAME_LIST)), [], ["the same messages"]),
    "giving up just before the ring": (log("db1", (10, SAME_LIST), (200, SAME_LIST), *ring(203, "1.d", "1", " left: 2", "2")) +
                                       log("db2", *ring(1, "1.9", "1 2", " joined: 1"), (201, "[TOTEM ] FAILED TO RECEIVE")),
                                       ["gave up on a message and left"], ["harmless", "Incident 2"]),
    "a long token timeout": (log("db1", (14, TOKEN.replace("3650", "20000")), *SAME_RING[1:]), ["timeout is 20 s"], ["a few seconds"]),
    "an address that is gone": (log("db1", *COROSYNC_2, (3, "crmd[9]: notice: Node db2 state is now lost")) +
                                log("db2", (0, "systemd-networkd[3]: ens3: DHCP lease lost"), (1, "[TOTEM ] The network interface is down.")),
                                ["db2 (node 2)", "DHCP lease was lost", "lost its address"], ["its cable", "With token"]),
    "a reload of the network": (log("db3", (9, "pvedaemon[3]: <root@pam> starting task UPID:db3:1:2:3:srvreload:networking:root@pam:"), *CUT_OFF),
                                ["network service was reloaded"], []),
    "corosync is stopped below HA": (log("db1", (1, SIGNAL), (50, "watchdog-mux[4]: client watchdog expired")),
                                     ["had been stopped"], ["whole log"]),
    "a restart is no trouble, but is shown": (log("db1", (1, SIGNAL), (5, START), *ring(6, "1.9", "1 2", " joined: 2")), ["asked to stop"], []),
    "a guest does not migrate": (log("db1", (1, "pve-ha-lrm[8]: service vm:105 not moved (migration error)")), ["could not migrate vm:105"], []),
    "HA without a watchdog": (log("db1", (1, "watchdog-mux[4]: watchdog open: No such file or directory")), ["cannot open a watchdog"], []),
    "one TLS failure": (log("db1", (1, "corosync-qdevice[8]: Unhandled error when reading from server. Disconnecting from server"),
                            (1, "corosync-qdevice[8]: SSL peer cannot verify your certificate.")), ["TLS"], ["Incident 2"]),
    "sbd misses the peer": (log("db1", (1, "sbd[60]: warning: set_servant_health: Connected to corosync but requires both nodes present"), *NO_LIVENESS),
                            ["either the peer or its disks"], []),
    "a reload of a broken file": (log("db1", (1, "[CFG   ] Unable to reload config file: Missing closing brace")), ["refused its configuration"], []),
    "the headings of tail": ("==> db1 <==\nApr 07 11:00:01 " + TOKEN + "\n", ["db1 gave up"], []),
    "rings within one second": (log("db1", *ring(4, "1.d", "1 2", " joined: 2")) + log("db2", *ring(4, "2.9", "2", " joined: 2")),
                                ["alone Apr 07 11:00:04 db1 and db2"], []),
    "an agent's last error": (log("db1", (7, "Filesystem(fs)[5]: ERROR: first"), (8, "Filesystem(fs)[5]: ERROR: No such device."),
                                  (8, "IPaddr2(ip)[6]: ERROR: other"), START_FAILS), ["Filesystem(fs)[5]: ERROR: No such device."], ["Incident 2"]),
    "another node's agent": (log("db2", (8, "Filesystem(fs)[5]: ERROR: other")) + log("db1", START_FAILS), ["messages of the agent"], ["exit reason"]),
    "an exit reason in the log": (log("db1", START_FAILS, (9, OLD_FAILURE.replace("(error)", "(error: Bad (label))"))), ['reason is "Bad (label)"'], []),
    "an exit reason in the status": ("* fs_start_0 on db1 'error' (1): call=4, status='complete', exitreason='Couldn't mount', queued=0ms\n",
                                     ["reason is \"Couldn't mount\""], []),
    "an exit reason in a newer status": ("* fs start on db1 returned 'error' (No route) at Mon Apr  7 11:00:01 2026\n", ['reason is "No route"'], []),
    "no exit reason": ("* fs_start_0 on db1 'error' (1): call=4, status=complete, exitreason='none',\n", ["messages of the agent"], ["exit reason is"]),
    "a fence agent's error": (log("db1", (8, "pacemaker-fenced[91]: warning: fence_gce[9] stderr: [ 2026-04-07 11:00:08,101 ERROR: Forbidden ]"),
                                  (8, "pacemaker-fenced[91]: warning: fence_gce[9] stderr: [ ERROR: Please use '-h' for usage ]"), FENCING_FAILS),
                              ["ERROR: Forbidden ] Still open"], ["Incident 2"]),
    "a fence agent's own line": (log("db1", (8, "fence_ipmilan: Connection timed out"), FENCING_FAILS), ["fence_ipmilan: Connection timed out"], []),
    "the rejected address": (log("db1", REJECTED), ["rejects packets from 10.0.0.9:5405"], []),
    "a pasted corosync.conf": (ALONE + TWO_CONF, ["vm2 (node 2)", "from line 7 of paste.txt was used", "With a quorum device"],
                               ["not understood", "if the cluster", "two_node"]),
    "a quoted corosync.conf comes first": ("".join(f"> {line}\n" for line in TWO_CONF.splitlines()) + ALONE, ["vm2 (node 2)"], []),
    "two_node is already set": (ALONE + TWO_CONF.replace("provider", "two_node: 1\nprovider"), ["was used"], ["With two_node"]),
    "no two_node without Pacemaker": (log("vm1", *stops("1", "2")), ["With a quorum device"], ["two_node"]),
    "two pasted files": (ALONE + TWO_CONF * 2, ["there are several"], ["vm2"]),
    "a part of a file": (ALONE + "totem {\ntoken: 9000\n}\n", ["is incomplete"], ["not understood"]),
    "a file that ends in a section": (TWO_CONF[:-6] + "\n" + ALONE, ["is incomplete", "lost quorum"], []),
    "a file that corosync refuses": (ALONE + TWO_CONF.replace("version: 2", "version: 7"), ["cannot be used"], ["vm2"]),
    "a file without node ids": (log("db1", *[(second, re.sub(r": (\d)$", r": 16777216\1", text)) for second, text in COROSYNC_2]) +
                                "totem {\nversion: 2\ninterface {\nringnumber: 0\nbindnetaddr: 10.0.0.0\n}\n}\n"
                                "quorum {\nprovider: corosync_votequorum\nexpected_votes: 2\n}\n",
                                ["was used", "Of two nodes"], ["nodes 1"]),
    "an address in another subnet": (log("vm3", *starts_alone(1, "3.5")) + CONF.replace("10.0.0.3", "10.0.1.3"), ["for vm3: 10.0.1.3 is the only"], []),
    "both sides log one merge": (log("db1", (5, MERGE.format(2))) + log("db2", (4, START), (5, MERGE.format(1))),
                                 ["db1 and db2 formed a ring", "db2 (node 2)"], ["alone", "Incident 1"]),
    "two lone starts with one sequence number": (log("db1", (4, START), (5, MERGE.format(1))) +
                                                 log("db2", (4, START), (5, MERGE.format(2).replace(".4:", ".5:"))),
                                                 ["db2 (node 2) formed a ring alone"], []),
    "a slot makes a disk unusable": (log("db1", (1, "sbd[6]: warning: servant_md: Found fencing message - aborting start-up."),
                                         (1, "sbd[5]: warning: inquisitor_child: SBD: Not enough votes to proceed.")), ["its slot"], ["too few"]),
    "a corosync that DLM removed": (log("db1", (10, "dlm_controld[7]: 88 daemon node 3 stateful merge"), *ring(18, "1.d", "1 2", " left: 3")) +
                                    log("db3", *ring(9, "1.9", "1 2 3", " joined: 1 2"), (10, "[CFG   ] Killed by node 1: dlm_controld")),
                                    ["at the request of a node", "stateful merge"], ["cleanly", "Incident 2"]),
    "an outage too short to measure": (log("db1", down(11, 3), up(13, 3), (14, LATE), (300, TOKEN)), ["failed briefly", "at least 2.7 s"], ["about"]),
    "what corosync 2 logs at its start": (log("db1", *COROSYNC_2, (9, MERGE.format(2))), ['"Corosync Cluster Engine" means a restart'], ["starting up"]),
    "fenced after a pause, and still running": (log("db1", *PAUSE, (21, ALLEGEDLY)), ["shows no restart"], ["SBD_DELAY_START", "uptime"]),
    "fenced, and back too soon": (log("db1", (1, START), (21, ALLEGEDLY)), ["had just started"], ["another machine"]),
    "status outputs with different files": (pvecm_status(1, 5) + pvecm_status(2, 4), ["db2 (node 2) has an older corosync.conf than db1", "no quorum"],
                                            ["Incident 2"]),
    "status outputs with the same file": (pvecm_status(1, 5) + pvecm_status(2, 5), ["db2 (node 2) has no quorum"], ["older", "Incident 2"]),
    "one node's status at two times": (pvecm_status(1, 4) + pvecm_status(1, 5), ["no quorum"], ["older"]),
    "a stall before the watchdog": (log("db1", (1, "pve-ha-lrm[8]: loop take too long (47 seconds)"),
                                        (9, "kernel: INFO: task txg_sync:712 blocked for more than 120 seconds."),
                                        (50, "watchdog-mux[4]: client watchdog expired")), ["held up", "suspect the stall"], ["whole log"]),
    "an abort after a start without the address": (log("db1", (1, START), (2, "[TOTEM ] The network interface is down."), (30, ABORT)),
                                                   ["started before its address existed, and aborted"], ["killed, or crashed"]),
    "an abort long after the address was lost": (log("db1", (1, START), (90, "[TOTEM ] The network interface is down."), (300, ABORT)),
                                                 ["corosync on db1 aborted"], ["started before"]),
    "a segmentation fault": (log("db1", (1, "systemd[1]: corosync.service: Main process exited, code=killed, status=11/SEGV")), ["segmentation fault"], []),
    "HANA's secondary is behind": (log("db1", (1, "SAPHana(db)[7]: INFO: DEC: secondary with sync status FAILED ==> EXCLUDE")) +
                                   "\n* hana_prd_sync_state   : SFAIL\n", ["does not promote"], ["Incident 2"]),
    "no node after a failed start": (log("db1", (1, OLD_FAILURE), (1, "pacemaker-schedulerd[90]: info: Resource fs cannot run anywhere")),
                                     ["failed to start", "finds no node"], ["Incident 2", "may be disabled"]),
    "a flood of one sign hides no other": (log("db1", *[(i, "pmxcfs[5]: [status] crit: cpg_send_message failed: 6") for i in range(8)],
                                               (9, "kernel: Out of memory: Kill process 5"), *PAUSE), ["ran out of memory"], []),
    "pasted link status is not asked for": (log("db1", *starts_alone(1, "1.5")) + "\n" + LINKS.format(0, "disconnected", 1, "disconnected"),
                                            ["tcpdump"], ["corosync-cfgtool -s"]),
    "a peer's status shows that it runs": (log("db4", *starts_alone(1, "4.5"), (90, ORDINARY)) +
                                           "root@db1:~# pvecm status\nNode ID: 0x00000001\nTotal votes: 3\n",
                                           ["running on node 1, so"], ["may be down"]),
    "its own status shows no peer": (log("db4", *starts_alone(1, "4.5"), (90, ORDINARY)) + "Node ID: 0x00000004\nTotal votes: 1\n", ["may be down"], []),
    "no fewer votes beside another key": (log("db1", (1, UNREADABLE), (2, UNREADABLE)) + "\nExpected votes: 2\nTotal votes: 1\nQuorum: 2 Activity blocked\n",
                                          ["authkey", "no quorum"], []),
    "unclean for lack of a device": (log("db1", (1, "pengine[90]: error: Resource start-up disabled since no STONITH resources have been defined"))
                                     + "  * Node db2: UNCLEAN (offline)\n", ["no device can fence", "UNCLEAN"], ["Incident 2", "may be under way"]),
    "a lost device in log and status": (log("db1", (1, "corosync-qdevice[8]: Server closed connection")) +
                                        "\nNode ID: 0x00000001\n0x00000000 0 Qdevice (votes 1)\n",
                                        ["gives no vote"], ["Incident 2"]),
    "a guest's volume is missing": (log("db1", (1, "pve-ha-lrm[8]: no such logical volume pve/vm-120-disk-0")), ["pve/vm-120-disk-0 was not found"], []),
    "a guest's image is missing": (log("db1", (1, "pve-ha-lrm[8]: volume 'local:120/a.qcow2' does not exist")), ["local:120/a.qcow2 was not found"], []),
    "sbd finds no disk": (log("db1", (1, "sbd[6]: error: No devices were available at start-up within 120 seconds.")), ["too few of its disks"], []),
    "not a watchdog": (log("db1", (1, "sbd[6]: error: Seems as if '/dev/x' isn't a valid watchdog-device")), ["cannot open its watchdog"], []),
    "both sides paste their status": (NO_VOTES + "Node ID: 2\nExpected votes: 3\nTotal votes: 2\nLocal node ID 2\nLINK ID 0 udp\nnodeid: 1: disconnected\n",
                                      ["running on node 2", "link 0 of node 2"], ["may be down", "may not be running", "Incident 2"]),
    "a peer with status output runs": ("Node ID: 1\nTotal votes: 2\nLocal node ID 2\nLINK ID 0 udp\nnodeid: 1: disconnected\n", ["running on that node"], []),
    "two of one partition paste their status": ("".join(f"Node ID: {i}\nExpected votes: 5\nTotal votes: 2\nQuorum: 3 Activity blocked\n" for i in (1, 2)),
                                                ["may be down"], ["running on"]),
    "a node in HA maintenance": (HA_STATUS.format("maintenance mode", "started"), ["db3 is in HA maintenance mode"], []),
    "a failed stop in Pacemaker 1.1": (log("db1", (1, "crmd[9]: notice: Result of stop operation for fs on db1: 1 (unknown error)")),
                                       ["stop", "Incident 1"], []),
    "loopback in log and status": (log("db1", (1, "[TOTEM ] The network interface [127.0.1.1] is now up.")) + "\nLocal node ID 1\nid = 127.0.1.1\n",
                                   ["a loopback address"], ["Incident 2"]),
    "the fenced node's log is there": (log("db1", *LOSES_3, (19, PLANS.format(3)), (50, FENCED.format(3))) +
                                       log("db3", (1, "[QUORUM] Members[3]: 1 2 3"), (200, BOOT)),
                                       ["Its own log does not show"], ["from before the fencing"]),
    "a ring after a long silence": (log("db1", *((second, f"[TOTEM ] Token has not been received in {second}000 ms") for second in (3, 12, 21, 30)),
                                        (34, "[TOTEM ] A new membership (1.62) was formed. Members joined: 3")), ["a new ring formed"], ["no new ring"]),
    "fenced by hand": (log("db1", *LOSES_3[:2], (15, BY_HAND), *LOSES_3[2:]), ["fenced while it was still a member", "An administrator"], ["crashed"]),
    "a request by hand": (log("db1", (9, REQUEST.format("db3")), *LOSES_3), ["after a request to fence it", "asked to fence db3"], ["decided"]),
    "a request with quotes": (log("db1", (9, REQUEST.format("'db3'"))), ["db3 was to be fenced"], ["decided"]),
    "a test of fencing fails": (log("db1", (9, BY_HAND.replace("was", "was not"))), ["fencing db3 failed.", "--list"], ["from moving"]),
    "confirmed by hand": (log("db1", *LOSES_3, (60, BY_HAND.replace("by db1", "by a human"))), ["crashed", "declared the node to be off"], ["requested"]),
    "tests of fencing are no loop": (log("db1", *[(400 * i, BY_HAND) for i in range(3)]), ["An administrator"], ["loop"]),
    "Proxmox VE has no fence loop": (log("pve1", *[(400 * i, "pve-ha-crm[9]: fencing: acknowledged - got agent lock for node 'pve2'") for i in range(3)]),
                                     ["pve2 was fenced"], ["loop", "no-quorum-policy"]),
    "only told of its fencing": (log("db1", (5, ALLEGEDLY)), ["was told that it had been fenced"], ["db1 was fenced"]),
    "a watchdog's warning shows no lock": (log("pve1", (1, "watchdog-mux[9]: client watchdog is about to expire")), ["stopped feeding"], ["HA lock"]),
    "sbd may survive on its disk": (log("db1", (1, "sbd[6]: warning: pcmk health check: UNHEALTHY")), ["unless it can still read"], []),
    "one retry of pmxcfs": (log("pve1", (1, "pmxcfs[5]: [status] notice: cpg_send_message retry 10")), ["had to retry"], ["hangs"]),
    "standby with resources": ("Node db1: standby (with active resources)\n", ["places no resources"], ["runs no"]),
    "a machine without a cluster": (log("pve1", (1, "systemd[1]: skipped (ConditionPathExists=/etc/corosync/corosync.conf).")), ["no cluster"], []),
    "a second corosync": (log("db1", (1, "[MAIN  ] Another Corosync instance is already running.")), ["harmless if"], []),
    "a reload cannot change an address": (log("db1", (1, "[TOTEM ] new config has different address for link 0")), ["cannot change the address"], []),
    "a busy watchdog": (log("db1", (1, "sbd[6]: error: Cannot open watchdog device '/dev/watchdog'")), ["cannot open"], ["stop the", "did not start"]),
    "no-quorum-policy is not known": ("Current DC: db1 - partition WITHOUT quorum\n", ["by default Pacemaker neither"], []),
    "on-fail is not known": (log("db1", (1, "pengine[9]: warning: Processing failed monitor of ip on db1: error")), ["By default", "on-fail"], []),
    "a spare instance of a clone": (log("db1", (1, "pengine[9]: info: Resource dlm:1 cannot run anywhere")), ["instance of a clone"], []),
    "a ban is left": ("cli-ban-ip-on-db1\n", ["a move or ban has left"], []),
    "a log without an id loses quorum": (log("db1", *half("1 2", "3 4")), ["db1 lost quorum.", "too few votes", "With a quorum device"], []),
    "both halves lack an id": (log("db1", *half("1 2", "3 4")) + log("db3", *half("3 4", "1 2")), ["split into halves"], ["Incident 2", "the rest had"]),
    "majority and minority lack an id": (log("db4", *half("4 5", "1 2 3")) + log("db1", *half("1 2 3", "4 5")[:-1]), ["the logs show it"], ["Incident 2"]),
    "a device does not help one of four": (log("db1", *stops("1", "2 3 4")), ["too few votes"], ["With a quorum device"]),
    "three of four lose quorum": (log("db1", *stops("1 2 3", "4")), ["too few votes"], ["With a quorum device"]),
    "a device may be back": (log("db1", (1, NO_SERVER), *[(second + 1800, text) for second, text in stops("1", "2")]), ["too few votes"], ["device's vote"]),
    "a link does not help against a pause": (log("db1", *LOSES_3, *GETS_3), ["Only if it was the network: with a second link"], []),
    "fencing failed": (log("db1", STOP_FAILS[1], (5, "pacemaker-fenced[91]: error: Operation 'reboot' targeting db3 by db1 for x: Error"), *LOSES_3),
                       ["reported as failed"], ["was fenced"]),
    "a failed stop and its fencing": (log("db1", *STOP_FAILS, *LOSES_3),
                                      ["failed to stop on db3; db3 (node 3) left after the cluster had decided to fence it"], ["Incident 2", "was fenced"]),
    "a failed stop on another node": (log("db1", (2, STOP_FAILS[0][1].replace("db3", "db2")), STOP_FAILS[1], *LOSES_3), ["Incident 2"], []),
    "one kill in two lines": (log("db1", *LOSES_3) + log("db3", *ring(1, "3.5", "3", " joined: 3"), (10, "kernel: Out of memory: Killed process 77 (corosync)"),
                                                         (10, "systemd[1]: corosync.service: Main process exited, code=killed, status=9/KILL")),
                              ["out of memory"], ["Incident 2"]),
    "the watchdog follows at once": (log("pve3", *CUT_OFF, PVE_LOSS, (70, ORDINARY)) + "-- Reboot --\n" + log("pve3", (200, BOOT)), ["HA watchdog"], []),
    "the node outlives the watchdog": (log("pve3", *CUT_OFF, PVE_LOSS, (600, ORDINARY)) + "-- Reboot --\n" + log("pve3", (700, BOOT)),
                                       ["booted"], ["reset itself"]),
    "quorum returns too late": (log("pve3", PVE_LOSS, (70, QUORUM), (75, "watchdog-mux[4]: client watchdog expired")), ["too late"], ["no loss of quorum"]),
    "a reboot has the time of the last line": (log("pve3", (1, ORDINARY), (9, ORDINARY)) + "-- Reboot --\n" + log("pve3", (99, BOOT)),
                                               ["Incident 1, after Apr 07 11:00:09"], ["line 3"]),
    "the second link fails too": (log("db1", down(1, 2), down(600, 2, 1), up(603, 2, 1)),
                                  ["link 1 between db1 and node 2 went down for 3 s. - These logs"], ["2 times"]),
    "a link returns to one peer": (log("db1", down(1, 2, 1), down(1, 3, 1), up(30, 2, 1)), ["link to node 3 came up again"], []),
    "a link returns to both peers": (log("db1", down(1, 2, 1), down(1, 3, 1), up(30, 2, 1), up(30, 3, 1)), ["for 29 s"], ["came up again"]),
    "a node without a vote": (VOTES.format(2, 2, "").replace("votes:      1", "votes:      0"), ["it has 0 of 2 votes"], []),
    "only the lines of QUORUM": (log("db1", (1, "[QUORUM] Members[3]: 1 2 3"), (9, "[QUORUM] Members[2]: 1 2"), (30, "[QUORUM] Members[3]: 1 2 3")),
                                 ["node 3 left: it was stopped, crashed", "rejoined 21 s later"], ["cleanly"]),
    "only the line of the ring": (log("db1", ring(5, "1.d", "", " left: 3")[1]), ["cannot tell which"], ["cleanly"]),
    "a pager truncates the ring": (log("db1", (14, TOKEN), (18, "[TOTEM ] A new membership (1.d) was formed. Members le>")), ["--no-pager"], ["same"]),
    "systemctl shortens the ring": (log("db1", (14, TOKEN), (18, "[TOTEM ] A new membership (1.d) was f...t: 3")), ["--no-pager"], ["same"]),
    "a pause without the lines of MAIN": (log("db1", *LOSES_3) + log("db3", (17, LATE.replace("2737", "7000")), *PAUSE[1:5]), ["was paused"], ["kept running"]),
    "a restart without the lines of MAIN": (log("db1", *LOSES_3) + log("db3", (16, "[TOTEM ] Initializing transport (Kronosnet)."),
                                                                       *ring(16, "3.e", "3", " joined: 3")), ["started again"], ["kept running"]),
    "another log shows the return": (log("db1", *LOSES_3) + log("db3", *CUT_OFF, *ring(40, "1.11", "1 2 3", " joined: 1 2")), ["rejoined 22 s later"], []),
    "only the minority loses quorum": (log("db1", *ring(1, "1.9", "1 2 3 4 5", " joined: 2 3 4 5"), *half("1 2 3", "4 5")[:-1])
                                       + "".join(log(f"db{i}", down(5, 9 - i, 1), *half("4 5", "1 2 3")) for i in (4, 5)),
                                       ["db4 and db5 lost quorum"], ["too few"]),
    "the second departure costs quorum": (log("db1", *STOPS_2, *later(10, STOPS_3)),
                                          ["node 3 was stopped cleanly; the rest had too few votes", "node 2 was stopped cleanly."], []),
    "a peer that reboots is no flapping link": (log("db1", *[line for i in (0, 900) for line in (down(i, 2), (i, NO_LINK), up(i + 200, 2))]),
                                                ["went down 2 times", "or have crashed"], ["flaps", "the logs show it"]),
    "the links of a stopping node": (log("db1", down(1, 2), (9, "[MAIN  ] Node was shut down by a signal"),
                                         (10, "[KNET  ] link: Resetting MTU for link 0 because host 2 joined")), ["do not show that the link came up"], []),
    "the timeout shows a third node": (log("db1", (14, TOKEN), *ring(18, "1.d", "1", " left: 2", "2"), (18, NO_QUORUM)), [], ["half", "With a quorum device"]),
    "a fencing and a failed one": (log("db1", (1, "crmd[9]: notice: Node db2 state is now lost | nodeid=2"), (2, FENCED.format(2)),
                                       (3000, "crmd[9]: notice: Peer db2 was not terminated")), ["was fenced", "fencing db2 failed,"], ["such incidents"]),
    "the longest of several": (log("db3", *PAUSE, *later(600, [(17, PAUSE[0][1].replace("7000.", "7500.")), PAUSE[1],
                                                               *ring(19, "1.19", "1 2 3", " joined: 1 2 left: 1 2", "1 2")])),
                               ["11:00:19 to Apr 07 11:10:19", "7.5 s (the longest of 2"], []),
    "Proxmox VE has no Pacemaker": (log("pve1", (1, "pve-ha-crm[9]: node 'pve2': state changed from 'unknown' => 'fence'")), ["HA manager"], ["Pacemaker"]),
    "a link that fails again was up": (log("db1", down(1, 2), down(900, 2), (901, LATE), up(903, 2)), ["Incident 2"], ["came up again"]),
    "both links fail, one for the second time": (log("db1", down(1, 2), *later(600, [down(11, 2), down(11, 2, 1), *FENCES[1:-2]])), [], ["had gone down"]),
    "the longest pause": (log("db3", (17, PAUSE[0][1].replace("7000.", "3000.")), *PAUSE), ["not scheduled for 7 s"], []),
    "sbd's disk returns": (log("db1", SBD_DISK, (42, "sbd[60]: notice: Servant /dev/sdb is healthy (age: 0)")), ["sbd again 41 s later"], []),
    "another check of sbd passes": (log("db1", SBD_DISK, (42, "sbd[60]: notice: Servant pcmk is healthy (age: 0)")), [], ["sbd again"]),
    "an old file is replaced": (log("db3", *OLD_FILE, (604, QUORUM)), ["gained quorum 10 min later"], []),
    "a syntax error is corrected": (log("db1", (1, "[MAIN  ] parse error in config: x"), (60, START), *ring(61, "1.9", "1 2", " joined: 1 2")),
                                    ["ran corosync 60 s later"], []),
    "sbd survives without its disk": (log("db1", (1, "sbd[60]: warning: Majority of devices lost - surviving on pacemaker")),
                                      ["sbd on db1 could not read a disk"], ["unhealthy"]),
    "sbd resets during a sync": (log("db1", *FENCES[:4], (17, "[VOTEQ ] waiting for quorum device Qdevice poll (but maximum for 30000 ms)"),
                                     (23, "sbd[60]: emerg: Rebooting system: reboot")), ["sync_timeout"], []),
    "a link flaps and stays down": (log("db1", down(1, 2, 1), up(3, 2, 1), down(300, 2, 1)),
                                    ["went down 2 times", "After the last time, these logs do not show that the link came up again"], ["for up to"]),
    "a failure of weeks ago": (log("db1", (0, "pacemaker-controld[92]: notice: High CPU load detected: 41"), (1, OLD_FAILURE.replace("Apr  7", "Mar  2"))),
                               ["failed to start on db1, at Mar 2 11:00:01"], ["a high load"]),
    "a failure of just now": (log("db1", (9, OLD_FAILURE), (1800, OLD_FAILURE)), ["failed to start on db1."], [", at Apr", "Incident 2"]),
    "a reboot ends the outage": (log("db3", CARD, *CUT_OFF, (100, BOOT), (110, START), up(112, 1), *ring(112, "1.15", "1 2 3", " joined: 1 2")),
                                 ["was cut off"], ["for about", "this outage of"]),
    "the MTU is lowered without a warning": (log("db1", (1, "[KNET  ] pmtud: PMTUD link change for host: 2 link: 0 from 8885 to 1397")),
                                             ["from 8885 to 1397. ", "That is normal if"], ["that the interfaces allow"]),
    "the first fence device fails": (log("db1", *FENCES[:-1], (20, DEVICE_RESULT.format("ipmi", 1)), (25, DEVICE_RESULT.format("pdu", 0)), FENCES[-1]),
                                     ["db2 with device ipmi failed", "then it was fenced"], ["device pdu"]),
    "no node is left for a resource": (log("db1", (1, "pacemaker-schedulerd[90]: notice: Actions: Stop   vip   (  db1 )  due to node availability")),
                                       ["vip was to be stopped"], []),
    "no node can fence": (log("db1", (40, NO_FENCER)), ["fencing db2 failed"], ["no device can"]),
    "an old failure is logged again": (log("db1", (1, OLD_FAILURE)) + log("db1", (1, OLD_FAILURE)).replace(" 11:00:01 db1", " 14:00:01 db1"),
                                       ["failed to start on db1."], ["2 times", "Incident 2"]),
    "a new failure after an old one": (log("db1", (0, OLD_FAILURE.replace("Apr  7", "Mar  2")), (9, OLD_FAILURE)), ["Incident 2"], []),
    "a state is logged again": (log("db1", (1, NEEDS_QUORUM)) + log("db1", (1, NEEDS_QUORUM)).replace("11:00", "14:00"),
                                ["reported again, last at Apr 07 14:00:01"], ["2 times", "2 such"]),
    "fenced without a race": (log("db1", *FENCES[:-2], *ring(40, "1.11", "1 2", " joined: 2"), (40, FENCED.format(1))),
                              ["db1 (node 1) was fenced", "The two sides formed one ring"], ["race", "left the membership"]),
}

# The messages below are in the words of a running Pacemaker 2.1.5.
SCHEDULER = "pacemaker-schedulerd[90]: "
PEER = "pacemaker-controld[92]: notice: Peer db3 was "
SHUTS_DOWN = (1, "pacemakerd[89]: notice: Shutting down Pacemaker")
NOWHERE = SCHEDULER + "info: Resource ip cannot run anywhere"
UNAVAILABLE = SCHEDULER + "notice: Actions: Stop       ip     ( db1 )  due to node availability"
TIMED_OUT = PEER + "not terminated (reboot) by db2 on behalf of pacemaker-controld.20@db1: Timed Out (Fence agent did not complete within 60s)"
NO_DEVICE = PEER + "not terminated (reboot) by the cluster on behalf of pacemaker-controld.20@db1: No fence device"
TERMINATED = PEER + "terminated (reboot) by db2 on behalf of {}@db2: OK"
STOP_COUNT = "pacemaker-attrd[93]: notice: Setting fail-count-ip#stop_0[db{}]: (unset) -> INFINITY"
CIB_CHANGE = "pacemaker-based[94]: info: ++ "
STANDBY = CIB_CHANGE + '      <nvpair id="nodes-2-standby" name="standby" value="{}"/>'
RUNS = [(0, START), *ring(1, "1.9", "1 2 3", " joined: 2 3")]
CLAIMS |= {
    "a shutdown leaves no node": (log("db1", SHUTS_DOWN, (2, NOWHERE), (2, UNAVAILABLE)), [], ["no node for"]),
    "no node after a restart": (log("db1", SHUTS_DOWN, (20, "pacemakerd[89]: notice: Starting Pacemaker 2.1.5"), (50, NOWHERE)), ["no node for"], []),
    "no fencing without quorum": (log("db3", *CUT_OFF, (19, SCHEDULER + "warning: Node db1 is unclean but cannot be fenced"),
                                      (19, SCHEDULER + "notice: Unclean nodes will not be fenced until quorum is attained")),
                                  ["Without quorum, Pacemaker"], ["Fencing may be disabled", "Incident 2"]),
    "no device lists the node": (log("db1", *LOSES_3, (20, NO_DEVICE)),
                                 ["fencing it failed", "no device can"], []),
    "fencing is tried for long": (log("db1", *LOSES_3, *[(second, TIMED_OUT) for second in range(80, 800, 60)]), ["fencing it failed"], ["Incident 2"]),
    "a bystander of fencing by hand": (log("db1", *LOSES_3, (18, TERMINATED.format("stonith_admin.31"))),
                                       ["(likely)", "fenced while it was still a member"], ["it crashed"]),
    "fencing by hand after a failure": (log("db1", *LOSES_3, (60, TERMINATED.format("stonith_admin.31"))), ["it crashed"], ["still a member"]),
    "a bystander of a failed stop": (log("db1", (8, STOP_COUNT.format(3)), *LOSES_3, (18, TERMINATED.format("pacemaker-controld.20"))),
                                     ["ip failed to stop on db3; then that node was fenced"], ["it crashed", "Incident 2"]),
    "a failed stop on another node": (log("db1", (8, STOP_COUNT.format(2)), *LOSES_3, (18, TERMINATED.format("pacemaker-controld.20"))),
                                      ["it crashed", "Incident 2"], []),
    "a fenced node leaves": (log("db1", (1, SCHEDULER + "warning: Cluster node db3 will be fenced: ip failed there"),
                                 (11, "pacemaker-fenced[91]: notice: Node db3 state is now lost"), (11, TERMINATED.format("pacemaker-controld.20"))),
                             ["db3 was fenced"], ["Incident 2"]),
    "a failed stop is no ban": (log("db1", (1, SCHEDULER + "warning: Unexpected result (error) was recorded for stop of ip on db3 at Apr  7 11:00:01 2026"),
                                    (1, SCHEDULER + "warning: ip cannot run on db3 due to reaching migration threshold (clean up resource to allow again)")),
                                ["ip failed to stop on db3"], ["is banned"]),
    "a monitor finds nothing": (log("db1", (1, "pacemaker-controld[92]: notice: Result of monitor operation for ip on db1: not running")),
                                ["ip was not running on db1"], []),
    "standby begins": (log("db1", (1, STANDBY.format("on"))), ["node 2 was put in standby"], []),
    "standby ends": (log("db1", *RUNS, (2, STANDBY.format("off"))), [], ["was put in standby"]),
    "a ban": (log("db1", (1, CIB_CHANGE + '/cib/configuration/constraints:  <rsc_location id="cli-ban-ip-on-db2" rsc="ip" role="Started" node="db2" '
                                          'score="-INFINITY"/>')), ["ip was banned from db2 by a command"], []),
    "a start without a stop": (log("db1", *RUNS, *later(200, RUNS)), ["show no stop before that"], []),
    "a start after a stop": (log("db1", *RUNS, (100, "[SERV  ] Unloading all Corosync service engines."), *later(200, RUNS)), [], ["show no stop"]),
    "a start during an outage": (log("db3", *CUT_OFF, (60, START), *ring(60, "3.12", "3", " joined: 3")), ["may still last"], ["authkey"]),
}

NO_WATCHDOG = (1, "sbd[6]: error: Cannot open watchdog device '/dev/watchdog': No such file or directory (2)")
BLOCKED = "systemd[1]: Dependency failed for Pacemaker High Availability Cluster Manager."
LOAD = "crmd[9]: notice: High CPU load detected: {}"
SHORT_PAUSE = [(1, "[MAIN  ] Corosync main process was not scheduled for 1422.3180 ms (threshold is 800.0000 ms)."), COROSYNC_2[0],
               (1, "[TOTEM ] A new membership (10.1.1.1:88) was formed. Members"), (1, "[QUORUM] Members[2]: 1 2")]
OLD_SPLIT = log("db1", *COROSYNC_2) + log("db2", *COROSYNC_2).replace("1.1:88", "1.2:88").replace(": 2\n", ": 1\n").replace("[1]: 1", "[1]: 2")
UNIT = "\u25cf corosync.service - Corosync Cluster Engine\n   Loaded: loaded (/lib/systemd/system/corosync.service)\n   Active: active since 08:11:40\n"
CLAIMS |= {
    "one side cannot tell who failed": (log("db3", *CUT_OFF), ["either it was cut off, or the others all failed"], ["db3 (node 3) left"]),
    "its own card decides": (log("db3", CARD, *CUT_OFF), ["but was cut off"], ["either"]),
    "no device, so no fencing": (log("db1", *[(second, SCHEDULER + "error: Resource start-up disabled since no STONITH resources have been defined")
                                              for second in (1, 90)], (90, SCHEDULER + "warning: Node db3 is unclean but cannot be fenced")),
                                 ["Pacemaker cannot fence db3"], ["Incident 2", "may be disabled"]),
    "sbd keeps Pacemaker from starting": (log("db1", NO_WATCHDOG, (91, BLOCKED)), ["watchdog, and Pacemaker did not start"], []),
    "Pacemaker does not start on another node": (log("db1", NO_WATCHDOG) + log("db2", (91, BLOCKED)), [], ["Pacemaker did not start"]),
    "a path to sbd's disk": (log("db1", (0, "kernel: device-mapper: multipath: 254:3: Failing path 8:48."), SBD_DISK),
                             ["trouble with the storage"], ["would show why"]),
    "sbd lacks its disks": (log("db1", (1, "sbd[6]: error: SBD: Not enough votes to proceed. Aborting start-up.")), ["too few of its disks"], []),
    "sbd distrusts the device": (log("db1", (1, "sbd[6]: warning: Connected to corosync but quorum using qdevice is distrusted for SBD as "
                                                "qdevice-sync_timeout (30s) > watchdog-timeout (5s).")), ["does not trust the quorum"], []),
    "sbd is told to dump": (log("db1", (1, "sbd[6]: notice: Received command crashdump from db2 on disk /dev/sdb")), ["db1 was fenced"], []),
    "the nearest high load": (log("db1", (9, LOAD.format(5.5)), *later(500, SHORT_PAUSE), (510, LOAD.format(6.5))),
                              ["db1: notice: High CPU load detected: 6.5"],
                              ["db1: notice: High CPU load detected: 5.5"]),
    "a pause that only costs the token": (log("db1", *SHORT_PAUSE), ["With token: 3000 (now 1000) this pause"], []),
    "a pause that costs nothing": (log("db1", SHORT_PAUSE[0]).replace("1422", "822"), [], ["With token"]),
    "no token is known to outlast a split that does not end": (OLD_SPLIT, ["the network split"], ["With token"]),
    "the header of systemctl status": (UNIT + log("db3", *CUT_OFF), [], ["not understood"]),
    "prose": ("Hello, db3 has left.\nHere is its log\n" + log("db3", *CUT_OFF), [], ["not understood"]),
    "messages without a time": ("eth1: NIC failed\nbond0: no slave\n" + log("db3", *CUT_OFF), ["not understood"], []),
}

LOST, MEMBER = (f"pacemaker-controld[92]: notice: Node db{{}} state is now {state}" for state in ("lost", "member"))
FAILS = PEER + "not terminated (reboot) by db2 on behalf of {}@db2: Error"
OTHER_DC = "pacemaker-controld[92]: warning: Another DC detected: db1 (op=noop)"
NO_DEVICE_BY_HAND = [(1, REQUEST.format("db3")), (1, NO_DEVICE.replace("pacemaker-controld.20", "stonith_admin.44"))]
TWO_LEAVE = [down(11, 3), (14, TOKEN), *ring(18, "1.d", "1 2 5", " left: 3 4", "3 4"), *[(18, LOST.format(i) + f" | nodeid={i}") for i in (3, 4)]]
CLAIMS |= {
    "no device for a request": (log("db1", *NO_DEVICE_BY_HAND), ["fencing db3 failed; no device can fence it"], ["fencing is enabled", "Incident 2"]),
    "a pause after a failed request": (log("db1", *NO_DEVICE_BY_HAND, *later(50, LOSES_3)), ["stopped answering"], ["after an attempt", "Until it succeeds"]),
    "back before its fencing fails": (log("db1", *LOSES_3, *GETS_3, (40, FAILS.format("crmd.20"))), ["While it was away"], ["from moving", "Incident 2"]),
    "back, in pacemaker.log": (log("db1", (1, LOST.format(3)), (20, MEMBER.format(3)), (62, FAILS.format("crmd.20"))), ["db3 failed"], ["from moving"]),
    "not back, in pacemaker.log": (log("db1", (1, LOST.format(3)), (62, FAILS.format("crmd.20"))), ["from moving"], []),
    "Pacemaker loses all peers": (log("db3", (1, LOST.format(1)), (1, LOST.format(2))), ["db3 lost db1 and db2 at once"], ["left the cluster"]),
    "the other side is the better witness": (log("db3", (1, LOST.format(1)), (1, LOST.format(2))) + log("db1", (2, LOST.format(3))),
                                             ["db3 left the cluster"], ["db1 left"]),
    "Pacemaker wakes from a pause": (log("db1", (1, LOST.format(2)), (1, MEMBER.format(2))), ["itself cut off or paused"], ["left the cluster"]),
    "a DC that was paused is no racer": (log("db1", (1, PLANS.format(3))) + log("db3", (20, PLANS.format(1)), (20, OTHER_DC)), [], ["race", "db1 was to be"]),
    "two nodes are fenced": (log("db1", *TWO_LEAVE, (22, FENCED.format(3)), (24, FENCED.format(4))),
                             ["they crashed", "then db3 (node 3) was fenced; then db4 (node 4) was fenced"], ["Incident 2"]),
    "two fencings in a row": (log("db1", (1, BY_HAND), (80, BY_HAND)), ["2 times"], []),
    "a bystander without the reason": (log("db1", *LOSES_3, (18, FENCED.format(3))), ["or the fencing came first"], ["then it was fenced"]),
    "a restart after losing the others": (log("db3", *CUT_OFF, (60, START)), ["Later, db3 (node 3) started corosync again"], []),
    "a restart after a stop": (log("db3", *CUT_OFF, (40, "[SERV  ] Unloading all Corosync service engines."), (60, START)), [], ["Later, "]),
    "the token is lost during a fencing": (log("db1", (9, PLANS.format(3)), (14, TOKEN)), ["after a request to fence a node"], ["paused or crashed"]),
    "Pacemaker gets quorum again": (log("db3", (1, NEEDS_QUORUM), (91, "crmd[9]: notice: Quorum acquired")), ["partition of db3", "quorum 90 s later"], []),
    "a failed start implies the ban": (log("db1", (1, OLD_FAILURE), (1, SCHEDULER + "warning: Forcing fs away from db1 after 1000000 failures")),
                                       ["failed to start"], ["is banned"]),
    "two shutdowns in a row": (log("db1", SHUTS_DOWN, (20, "pacemakerd[89]: notice: Starting Pacemaker 2.1.5"), (60, SHUTS_DOWN[1]), (61, NOWHERE)),
                               [], ["no node for"]),
    "Pacemaker gives up fencing": (log("db1", (1, DEVICE_RESULT.format("ipmi", 1)), (1, "crmd[9]: warning: Too many failures (10) to fence db2, giving up"))
                                   + "Node db2: UNCLEAN (offline)\n", ["fencing db2 failed"], ["tries again", "Incident 3"]),
    "a fencing times out": (log("db1", (1, "stonith-ng[9]: error: Operation reboot of db2 by db1 for crmd.2: Timer expired")), ["msgwait"], ["--list"]),
    "a reset follows the last message": (log("pve3", *CUT_OFF, PVE_LOSS) + "-- Reboot --\n", ["1. after Apr 07 11:00:18: pve3"], []),
    "an old file on a host without an id": (log("db3", OLD_FILE[-1]) + log("db1", *ring(4, "1.d", "1 2 3", " joined: 3"), *ring(4, "1.11", "1 2", " left: 3")),
                                            ["db3 (node 3) had an old"], ["Incident 2"]),
    "an old file was replaced": (log("db3", *OLD_FILE, (600, START), (603, QUORUM)), ["gained quorum"], []),
    "a faulty ring has its own port": ("status = Marking ringid 1 interface 10.0.0.1 FAULTY\n", ["mcastport"], ["5405"]),
    "only the kernel's lines of the lost node": (log("db1", *LOSES_3, (18, PLANS.format(3))) + log("db3", (10, "kernel: e1000e: Detected Hardware Unit Hang:")),
                                                 ["card had stopped sending"], ["cannot tell"]),
    "ifdown": (log("db2", (0, "NetworkManager[7]: device (eth1): state change: activated -> deactivating (reason 'user-requested')"), *COROSYNC_2),
               ["A command took"], ["lost power", "With token"]),
    "kdump": (log("db1", *FENCES, (24, "fence_kdump[7]: received valid message from '10.0.0.2'")), ["crash kernel"], ["cannot tell"]),
    "no DC yet": ("Current DC: NONE\nNode db1: UNCLEAN (offline)\n", ["has no DC"], ["is lost"]),
    "a remote node": (log("db1", (1, "pacemaker-controld[9]: error: Lost connection to Pacemaker Remote node far"),
                          (1, "pengine[9]: warning: Processing failed monitor of far on db1: error"),
                          (1, "pengine[9]: warning: Remote node far will be fenced: remote connection is unrecoverable")),
                      ["remote node far"], ["its agent", "corosync's log"]),
    "fencing at the start": (log("db1", (1, START), *ring(1, "1.5", "1", " joined: 1"), (1, QUORUM), (24, "pengine[9]: Scheduling Node db2 for STONITH")),
                             ["startup-fencing"], ["gives the reason"]),
    "a start times out": (log("db1", (1, "systemd[1]: corosync.service: Start operation timed out. Terminating."),
                              (91, "systemd[1]: corosync.service: State 'stop-sigterm' timed out. Killing.")), ["finish its start", "by systemd"], []),
    "DRBD resolves a split brain": (log("db1", (1, "kernel: drbd0: Split-Brain detected, 1 primaries, automatically solved.")), ["resolved it"],
                                    ["both sides were primary"]),
    "DRBD leaves a split brain": (log("db1", (1, "kernel: drbd0: Split-Brain detected but unresolved, dropping connection!")), ["both sides were primary"],
                                  ["resolved it"]),
    "no node for a guest": (log("pve1", (1, "pve-ha-crm[9]: recovering service 'vm:104' from fenced node 'pve2' failed, no recovery node found")),
                            ["to recover vm:104"], []),
    "a guest in the error state": (log("pve1", (1, "pve-ha-crm[9]: service 'vm:201': state changed from 'started' to 'error'")), ["vm:201 into the error"], []),
    "the HA lock came back": (log("pve1", (1, "pve-ha-lrm[9]: lost lock 'ha_agent_pve1_lock"), (20, "pve-ha-lrm[9]: status change lost_agent_lock => active"),
                                  (300, BOOT)), [], ["reset itself"]),
    "sbd was healthy again": (log("db1", SBD_DISK, (9, "sbd[60]: notice: Servant /dev/sdb is healthy (age: 0)"), (300, BOOT)), [], ["reset itself"]),
    "minutes without quorum": (log("pve1", PVE_LOSS, *[(60 * i, "pvescheduler[9]: error: no quorum!") for i in range(1, 5)], (400, BOOT)),
                               [], ["reset itself"]),
    "a failed probe": ("* pg_monitor_0 on db3 'not installed' (5): call=5\n", ["probe of resource pg"], ["restarts it"]),
    "a failed monitor in words": ("* pg 10s-interval monitor on db3 returned 'error'\n", ["monitor of resource pg failed on db3"], []),
    "a fatal error": (log("db1", (1, SCHEDULER + "error: Preventing ip from restarting anywhere because of fatal failure")), ["ip starts on no node"], []),
    "a reload fails for another reason": (log("db1", (1, "[CFG   ] Cannot configure new interface definitions: parse error in config: No interfaces defined")),
                                          ["refused its configuration"], ["address of a link"]),
    "a pause without memory": (log("db3", (16, "kernel: Out of memory: Killed process 44 (kvm)"), *PAUSE), ["ran out of memory"], ["does not say why"]),
    "sbd during a shutdown": (log("db1", (1, "sbd[6]: warning: pcmk health check: UNHEALTHY"), (2, "[SERV  ] Unloading all Corosync service engines.")),
                              ["cannot tell", "paste.txt:1:"], []),
    "killed by a peer": (log("db2", (1, "[CFG   ] Killed by node 1: dlm_controld")), ["at the request of a node"], []),
    "an offline node": ("Online: [ db1 ]\nOFFLINE: [ db2 ]\n", ["shows db2 as offline"], []),
    "one peer is off, and one link is down": (LINKS.format(0, "connected", 1, "disconnected") + "nodeid: 3: disconnected\n",
                                              ["to node 2 is down; another link works", "to node 3 is down."], []),
    "a card without lines of knet": (log("db1", CARD, *SAME_RING), ["after a network interface of db1"], ["paused or restarted"]),
    "only one node may have the new file": (log("db3", *OLD_FILE), ["another node has 12"], ["the cluster has"]),
    "an unresolved host name": (log("pve1", (1, "pmxcfs[9]: [main] crit: Unable to resolve node name 'pve1' to a non-loopback IP")), ["/etc/hosts"], []),
    "a node in maintenance": ("* Node db1: maintenance\n", ["db1 is in maintenance"], []),
    "a short wait for the watchdog": (log("db1", (1, "crmd[9]: emerg: Shutting down: stonith-watchdog-timeout (5s) too short")),
                                      ["too short for sbd"], []),
    "unfencing fails": (log("db1", (1, "pacemaker-fenced[91]: error: Operation 'on' targeting db2 by db2 for x: Error")), ["unfencing db2 failed"], []),
    "a reload is not enough": (log("db1", (1, "[CFG   ] Modified entry 'totem.transport' in corosync.conf cannot be changed at run-time")),
                               ["value of totem.transport"], []),
    "a long pause of all nodes": (log("db1", (13, PAUSE[0][1].replace("7000.", "7200000.")), *SAME_RING), ["was paused"], ["drops the node"]),
    "a frozen guest": (log("pve1", (1, "pve-ha-crm[9]: service 'vm:100': state changed from 'started' to 'freeze'"), *STOPS_2), ["shutdown_policy"], []),
    "a shutdown without a stop": (log("db1", *FENCES) + log("db2", (9, "systemd-logind[6]: System is rebooting.")), ["was shutting down"], ["was stopped"]),
    "either of two nodes may be cut off": (log("db1", *FENCES), ["whose own network fails"], []),
    "the loser's request ends with it": (log("db1", *FENCES[:-1], (40, START), *ring(40, "1.12", "1", " joined: 1"), *ring(60, "1.16", "1 2", " joined: 2"),
                                             *later(120, FENCES[:2]), *ring(137, "1.1a", "1", " left: 2", "2"), *later(120, FENCES[-2:])),
                                         ["do not show the result"], ["continued although"]),
    "corosync 1 forms a ring": (log("db1", COROSYNC_2[0], (3, "[TOTEM ] A processor joined or left the membership and a new membership was formed.")),
                                ["a new ring formed"], ["no new ring"]),
    "a container's interface": (log("db1", (10, "systemd-networkd[4]: cali12ab: Lost carrier"), *FENCES), ["stopped answering"], ["own network interface"]),
    "a peer shuts down": (log("db1", (1, "crmd[9]: notice: do_shutdown of peer db2 is complete"), (2, LOST.format(2))), ["had been shut down"], []),
    "sbd has no disk": (log("db1", (1, "sbd[6]: error: open_device: Opening device /dev/sdb failed.")), ["cannot open a disk"], []),
    "pmxcfs cannot send": (log("pve1", (1, "pmxcfs[5]: [status] crit: cpg_send_message failed: 9")), ["could not send"], []),
    "the fencing history": ("* reboot of db2 failed: delegate=, client=crmd.15\n", ["failed attempt to fence db2"], ["from moving"]),
    "a shutdown without quorum": (log("pve1", PVE_LOSS, (40, "systemd[1]: Reached target poweroff.target - System Power Off."), (300, BOOT)), [], ["watchdog"]),
    "a logout is no shutdown": (log("pve1", PVE_LOSS, (40, "systemd[812]: Reached target Shutdown."), (300, BOOT)), ["reset itself"], []),
    "one token stays away": (log("db1", *[(s, LATE.replace("2737", f"{s}000")) for s in (61, 72, 83)]), ["token was late"], ["3 times"]),
    "the longest failure is to another peer": (log("db1", down(1, 2, 1), down(1, 3, 1), up(4, 2, 1), up(31, 3, 1)), ["for 30 s"], []),
    "a shortened line about the version": (log("db1", (1, "[CMAP  ] Received config version (21) is diff...xiting")), ["higher config_version"], []),
    "corosync-qdevice does not start": (log("db1", (1, "systemd[1]: Failed to start Corosync Qdevice daemon.")), ["start corosync-qdevice"], []),
    "the HA manager fences after a minute": (log("pve1", *LOSES_3, (80, "pve-ha-crm[9]: node 'pve3': state changed from 'unknown' => 'fence'"))
                                             + log("pve3", (200, BOOT)), ["pve3 (node 3)"], ["Incident 2"]),
    "the loser could not fence": (log("db1", *FENCES) + log("db2", CARD, FENCES[1], *ring(17, "2.d", "2", " left: 1", "1"), (17, PLANS.format(1)),
                                                            (22, "crmd[9]: notice: Peer db1 was not terminated (reboot) by db2: Error")),
                                  ["Fencing db1 (node 1) failed."], ["from moving", "cannot start elsewhere"]),
    "no votes are known": (log("db1", (1, "[SERV  ] 'configuration error: nodelist or quorum.expected_votes must be configured!'")),
                           ["finds itself"], ["names"]),
    "a node is removed": (log("db1", (9, "[CFG   ] Config reload requested by node 1"), *LOSES_3), ["removed from the nodelist"], []),
    "Pacemaker waits for all": (log("db1", (1, "[VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2"), (23, NEEDS_QUORUM)),
                                ["Because of wait_for_all"], []),
    "a watchdog is fed in time": (log("pve1", (1, "watchdog-mux[9]: client watchdog is about to expire"),
                                      (6, "watchdog-mux[9]: client watchdog was updated before expiring")), ["again 5 s later"], []),
    "a pending node": ("* Node db3: pending\n", ["db3 is pending"], []),
    "a disabled resource": ("* pg\t(ocf:heartbeat:pgsql):\t Stopped (disabled)\n", ["pg is disabled"], []),
    "the loser fails, in pacemaker.log": (log("db1", (9, FENCED.format(2))) + log("db2", (5, "crmd[9]: notice: Peer db1 was not terminated (reboot)")),
                                          ["fencing db1 failed"], ["from moving"]),
    "other nodes may have been off": (log("db1", *stops("1", "2")), ["if the cluster has only 2 nodes"], []),
    "a port scanner": (log("db1", (1, "[TOTEM ] Invalid packet data")), ["port scanner"], ["the sender has"]),
    "a slow ring starves the watchdog": (log("pve1", (18, TOKEN.replace("3650", "21200").replace("4380", "25440")), (50, "watchdog-mux: watchdog expired")),
                                         ["a new ring takes 47 s"], []),
    "a new node does not join": (log("pve1", (1, "[CFG   ] Config reload requested by node 1"), (1, NO_QUORUM)), ["expects more votes"], []),
    "a pause without token lines": (log("db3", PAUSE[0], *ring(17, "1.11", "1 2 3", " joined: 1 2 left: 1 2")[:3]),
                                    ["dropped out"], ["no change", "Incident 2"]),
    "sending is denied": (log("db1", (1, "[TOTEM ] sendmsg(ucast) failed (non-critical): Operation not permitted (1)")), ["corosync sends"], ["harmless"]),
    "corosync is stopped under HA": (log("pve1", (18, "[SERV  ] Unloading all Corosync service engines."), PVE_LOSS,
                                         (22, "pve-ha-lrm[9]: lost lock 'ha_agent_pve1_lock"), (200, BOOT)), ["reset itself"], []),
    "two old files at once": (log("db4", OLD_FILE[-1]) + log("db1", *ring(4, "1.d", "1 2 4", " left: 5"), *ring(5, "1.11", "1 2", " left: 4")),
                              ["db4 had an old"], ["db4 (node 5)"]),
    "corosync-cfgtool -n": ("nodeid: 2 reachable\n LINK: 0 udp (a->b) enabled connected mtu: 1397\n LINK: 1 udp (c->d) enabled mtu: 469\n",
                            ["link 1 of this node to node 2 is down; another link works"], []),
    "udpu has no multicast": (log("db1", (1, "[TOTEM ] adding new UDPU member {10.1.1.2}"), *COROSYNC_2, *later(99, RETRANSMITS)),
                              ["lost packets"], ["multicast"]),
    "a failed demotion": (log("db1", (1, "pengine[9]: warning: Processing failed demote of pg on db1: error")), ["pg could not be demoted on db1"], []),
    "a ring is faulty as a peer falls silent": (log("db1", (0, "[TOTEM ] Marking ringid 0 interface 10.1.1.1 FAULTY"), *COROSYNC_2),
                                                ["link 0"], ["carried the traffic", "no change"]),
    "a node leaves while a link is down": (log("db1", down(1, 2, 1), *later(60, LOSES_3), up(200, 2, 1)), ["carried the traffic"], ["no change"]),
    "the power button": (log("db1", (1, "systemd-logind[6]: Power key pressed.")), ["by a fencing device"], []),
    "sbd has no header": (log("db1", (1, "sbd[6]: error: valid_header: Header magic does not match.")), ["no sbd header"], []),
    "one message never arrives": (log("db1", (1, "[TOTEM ] FAILED TO RECEIVE")), ["lost packets"], ["harmless"]),
    "a hang is reported late": (log("db3", *CUT_OFF[:3], (16, "kernel: NETDEV WATCHDOG: eno1 (igb): transmit queue 0 timed out"), *CUT_OFF[3:]),
                                ["card had stopped sending"], []),
    "ifdown of one link": (log("db1", (1, "NetworkManager[7]: state change: activated -> deactivating (reason 'user-requested')"), down(2, 2, 1)),
                           ["A command took"], ["the cable"]),
    "two of three start": (log("db1", (1, START), *ring(3, "1.9", "1 2", " joined: 2"), (3, QUORUM), (24, "pengine[9]: Scheduling Node db3 for STONITH")),
                           ["startup-fencing"], []),
    "a fenced node's reboot is no outage": (log("db1", *LOSES_3, (22, FENCED.format(3)), *later(30, GETS_3)) + log("db3", *CUT_OFF[:3]),
                                            ["cut off"], ["for about", "this outage"]),
    "a failed migration": (log("db1", (1, SCHEDULER + "warning: Unexpected result (error) was recorded for migrate_to of vm on db1")), ["of resource vm"], []),
    "a race with a delay": (log("db1", (1, PLANS.format(2))) + log("db2", (1, PLANS.format(1)), (1, "stonith-ng[9]: Delaying 'reboot' action targeting db1")),
                            ["A delay is configured"], ["head start"]),
    "a short pause needs no long token": (log("db1", (14, PAUSE[0][1].replace("7000.", "4200.")), *SAME_RING), ["was paused"], ["With token"]),
    "corosync 2 has no links": (log("db1", *COROSYNC_2[:1], (2, "[TOTEM ] A new membership (10.1.1.1:88) was formed. Members")), ["Without knet"], ["link: N"]),
    "corosync 2 has no state for each peer": (log("db1", *starts_alone(1, "10.1.1.1:88")), ["tcpdump"], ["cfgtool"]),
    "sbd resets, and then the peer fences": (log("db1", *LOSES_3, (19, PLANS.format(3)), (50, FENCED.format(3))) + log("db3", SBD_DISK, *NO_LIVENESS),
                                             ["db3 (node 3) reset itself through sbd; then it was fenced"], ["cannot tell", "Incident 2"]),
    "sbd recovers before the node is lost": (log("db1", *LOSES_3, (19, PLANS.format(3)), (50, FENCED.format(3))) + log("db3", *NO_LIVENESS, SBD_RECOVERS),
                                             ["cannot tell"], ["reset itself"]),
    "quorum alone is no default configuration": (log("db2", *starts_alone(1, "2.55"), (1, QUORUM), (30, FENCED.format(1)), *starts_alone(500, "2.5a"),
                                                     (520, PLANS.format(1))), ["db1 was fenced", "shows no other node"], ["nor quorum"]),
    "the watchdog's warning is a later event": (log("pve1", (1, "pve-ha-lrm[9]: lost lock 'ha_agent_pve1_lock - cfs lock update failed"),
                                                    (45, "watchdog-mux[9]: client watchdog is about to expire"),
                                                    (55, "watchdog-mux[9]: client watchdog expired")), ["was about to expire"], []),
    "a message of several lines": (log("db3", CARD) + "    next_to_use    <5a>\n" * 4 + log("db3", *CUT_OFF), [], ["not understood"]),
    "a storm takes no card down": (log("db3", CARD, *CUT_OFF) + log("db2", *half("2", "1 3")), ["shut its ports down"], ["storm"]),
    "congestion begins with its retransmits": (log("db1", *RETRANSMITS[:3], down(50, 2), (52, LATE), up(53, 2), (100, RETRANSMITS[0][1])), ["in 80 s"], []),
    "votes are missing after stops": (log("db1", *STOPS_2, *STOPS_3) + NO_VOTES, ["From the status output"], ["authkey", "Incident 2"]),
    "a range of a time and a line": ("[root@db1 ~]# pcs status\nLocal node ID 1\nCurrent DC: db1 (version 2.1.5) - partition WITHOUT quorum\n" +
                                     log("db1", (1, "pengine[90]: warning: Fencing and resource management disabled due to lack of quorum")),
                                     ["last at line"], ["to line"]),
    "a host stops as a node leaves": (log("db1", *STOPS_2[2:3]) + log("second", (5, SIGNAL)), ["corosync on second (node 2) was stopped"], ["crashed"]),
    "two hosts stop as a node leaves": (log("db1", *STOPS_2[2:3]) + log("b", (5, SIGNAL)) + log("c", (5, SIGNAL)), [], ["b (node 2)", "c (node 2)"]),
    "sbd's last warning as a node leaves": (log("db1", *LOSES_3) + log("third", *NO_LIVENESS), ["third (node 3) reset itself"], ["Incident 2"]),
    "a boot long after its mark": (log("db3", *CUT_OFF) + "-- Boot 6c1e --\n" + log("db3", (2400, BOOT)), ["11:40:00 db3 (node 3) booted"], ["after Apr"]),
    "the power button after a request": (log("db1", *LOSES_3, (19, PLANS.format(3))) + log("db3", *CUT_OFF, (20, "systemd-logind[9]: Power key pressed.")),
                                         ["had its power button pressed"], ["do not show the result"]),
    "an unclean node may never have joined": ("Node db2: UNCLEAN (offline)\n", ["has not been seen since"], ["is lost"]),
    "a guest's disk stayed behind": (log("pve1", (1, "pve-ha-lrm[9]: timeout: no zvol device link for 'vm-7-disk-0' found after 10 sec found."),
                                         (1, "pve-ha-lrm[8]: unable to start service vm:7")), ["volume vm-7-disk-0", "not start vm:7"], []),
    "Pacemaker shuts a node down": (log("db1", (1, SCHEDULER + "notice: Scheduling shutdown of node db2"), *STOPS_2[2:3]),
                                    ["node 2 left after Pacemaker had begun to shut db2 down"], ["cannot tell"]),
    "a node that gave up saw no retransmit": (log("db1", *RETRANSMITS) + log("db2", (30, "[TOTEM ] FAILED TO RECEIVE")),
                                              ["db2 gave up on a message", "db2: FAILED TO RECEIVE"], ["db2 saw messages"]),
    "the node that gave up is the one that left": (log("db1", *LOSES_3[1:]) + log("third", (10, "[TOTEM ] FAILED TO RECEIVE")),
                                                   ["third (node 3) gave up on a message and left"], ["crashed"]),
    "a prompt names the local node": (log("db1.example.com", *LOSES_3) + "[root@db1 ~]# corosync-cfgtool -s\nLocal node ID 1\n", ["(node 1), in paste"], []),
    "a prompt of SUSE does": (log("alfa", *LOSES_3) + "alfa:~ # corosync-cfgtool -s\nLocal node ID 1\n", ["The log of alfa (node 1)"], []),
    "a prompt with ssh does not": (log("db1", *LOSES_3) + "[root@db1 ~]# ssh db2 corosync-cfgtool -s\nLocal node ID 2\n", [], ["db1 (node 2)"]),
    "two programs log one failure": (log("db3", CARD, (10, "systemd-networkd[5]: eth1: Lost carrier"), *CUT_OFF), ["failed network"], ["repeatedly"]),
    "two cards at once": (log("db1", CARD, *LOSES_3) + log("db3", CARD, *CUT_OFF), ["interfaces of both", "connects them directly"], ["its own"]),
    "the device gives no vote": (VOTES.format(3, 2, "Qdevice") + "0x00000000          0            Qdevice (votes 1)\n",
                                 ["the quorum device gives no vote"], []),
    "a log that ends in a shutdown": (log("db1", *later(900, LOSES_3)) + log("db3", *starts_alone(1, "3.5"), (9, "pacemakerd[7]: Shutting down Pacemaker")),
                                      ["it was stopped, crashed"], ["crashed or hung"]),
    "the members name the local node": (log("db1", *LOSES_3) + "    Nodeid      Votes Name\n         1          1 db1 (local)\n",
                                        ["The log of db1 (node 1)"], ["does not show its node id"]),
    "the fencing of another node shows no failure": (log("db1", *ring(1, "1.9", "1 2", " joined: 2"), *ring(18, "1.d", "1", " left: 2"),
                                                         (19, "crmd[9]: notice: Requesting fencing (reboot) of node db1")), ["left cleanly"], ["answering"]),
    "a stop while another node fails": (log("db1", (14, TOKEN), *ring(18, "1.d", "1", " left: 2 3", "3"))
                                        + log("db2", *starts_alone(1, "2.5"), (12, SIGNAL)), ["db2 (node 2) was stopped"], ["did not arrive"]),
    "a log that begins with its boot": (log("db1", *LOSES_3) + log("db3", *starts_alone(200, "3.e")), ["started again later"], ["db3 (node 3) crashed"]),
    "a log that ends long before": (log("db1", *later(900, LOSES_3)) + log("db3", *starts_alone(1, "3.5")), ["if that log is complete"], ["ends there"]),
    "corosync 2 hides a restart": (log("db1", *COROSYNC_2, (200, "[TOTEM ] A new membership (10.1.1.1:92) was formed. Members joined: 2")),
                                   ["cut off, paused or restarted"], []),
    "the device of the node that left": (log("db1", *stops("1", "2")) + log("db2", *starts_alone(1, "2.5"), (16, NO_SERVER), (17, SIGNAL)),
                                         ["too few votes"], ["device's vote"]),
    "a reboot without any sign of a watchdog": (log("db3", *CUT_OFF, (200, BOOT)), ["a watchdog reset it, or it was fenced"], ["reset itself"]),
    "the HA manager's lock is not its watchdog's": (log("pve1", *STOPS_2, (60, "pve-ha-crm[9]: lost lock 'ha_agent_pve2_lock - can't get cfs lock")),
                                                    [], ["stopped feeding"]),
    "a ring without a lost token": (log("db1", *SAME_RING[1:]), ["tried to join"], ["token was lost"]),
    "a late token": (log("db1", (5, LATE)), ["slow or failed"], []),
    "a join is a change of membership": (log("db1", down(1, 2), up(3, 2), *ring(3, "1.d", "1 2 3", " joined: 3")), ["no node leaving"], ["no change"]),
    "a start with a working link": (log("db1", *starts_alone(1, "1.5"), up(3, 2), (60, "[QUORUM] Members[1]: 1")),
                                    ["a working link"], ["may be down", "firewall"]),
    "a lone start names no cause": (log("db1", *starts_alone(1, "1.5")), ["Cause (not known)"], ["the cause is"]),
    "both nodes cannot decrypt": (log("db1", (1, UNREADABLE)) + log("db2", (2, UNREADABLE)), ["the log of db2 shows the same"], ["scanner", "Incident 2"]),
    "members are scanned": ("".join(log(f"db{i}", *ring(1, "1.9", "1 2", f" joined: {3 - i}"), (99, UNREADABLE)) for i in (1, 2)), ["port scanner"], []),
    "a card that hangs needs no token": (log("db3", HANG, *CUT_OFF, up(20, 1), *ring(21, "1.11", "1 2 3", " joined: 1 2")),
                                         ["a hang of the card"], ["With token"]),
    "a card that hangs on one link": (log("db1", HANG, down(11, 2, 1), up(15, 2, 1)), ["a hang of the card"], ["look the same"]),
    "a filtered log may hide a second link": (log("db3", *CUT_OFF[2:]), ["lost contact"], ["second link"]),
    "status output shows a device": (log("db1", *stops("1", "2")) + NO_VOTES + "0x00000000  0  Qdevice (votes 1)\n", [], ["With a quorum device"]),
    "no link to itself": ("Local node ID 1\nLINK ID 1\nnodeid 1: disconnected\nnodeid 2: connected\n", [], ["is down"]),
    "all resources may be stopped": ("*** Resource management is DISABLED ***\n", ["stop-all-resources"], []),
    "both buttons are pressed": (log("db1", (18, PLANS.format(2)), BUTTON) + log("db2", (18, PLANS.format(1)), BUTTON), ["power button of each"], []),
    "only the loser's log has the button": (log("db1", *FENCES[:-1], BUTTON), ["both were running", "db1 (node 1) had its power button"], ["crashed"]),
    "sbd's reset has the time of its warning": (log("db1", *LOSES_3) + log("third", *NO_LIVENESS), ["1. after Apr 07 11:00:09: third"], []),
    "a probe finds the second instance": (log("db1", (1, PROBE.format(2)), TWICE), ["already running on db2", "is-enabled"], []),
    "probes find both instances": (log("db1", (1, PROBE.format(1)), (1, PROBE.format(2)), TWICE), ["several nodes"], ["already running"]),
    "a probe alone is normal": (log("db1", (1, PROBE.format(2))), ["cannot tell"], []),
    "ha-manager status": (HA_STATUS.format("old timestamp - dead?", "fence"), ["db3 has not reported", "until the HA manager has fenced db3"], ["understood"]),
    "ha-manager shows an error": (HA_STATUS.format("active", "error"), ["vm:105 into the error state"], ["Incident 2"]),
    "an old file rejects a new node": (log("db3", *OLD_FILE[:5], REJECTED, *OLD_FILE[5:]), ["old corosync.conf", "In addition, db3"], ["Incident 2"]),
    "a start that another node rejects": (log("db2", *starts_alone(1, "2.5")) + log("db1", (40, REJECTED[1])), ["nodelist; db2"], ["Incident 2"]),
    "two lone starts and their status": (log("db1", *starts_alone(1, "1.5")) + log("db2", *starts_alone(2, "2.5")) + NO_VOTES + "Node db2: UNCLEAN (offline)\n",
                                         ["shows the same", "1 of 3 votes", "UNCLEAN"], ["Incident 2"]),
    "status after quorum has returned": (log("db1", *stops("1", "2 3"), *ring(60, "1.11", "1 2", " joined: 2"), (60, QUORUM)) + NO_VOTES, ["Incident 2"], []),
    "status repeats a failed link": (log("db1", down(1, 2, 1)) + LINKS.format(0, "connected", 1, "disconnected"), ["From the status"], ["Incident 2"]),
    "status shows another link": (log("db1", down(1, 2, 1), up(9, 2, 1)) + LINKS.format(0, "disconnected", 1, "connected"), ["Incident 2"], []),
    "a retransmit and a short outage": (log("db1", RETRANSMITS[0], down(30, 2), up(32, 2)), ["In addition, the network lost a few"], ["Incident 2"]),
    "many retransmits and a short outage": (log("db1", *RETRANSMITS, down(30, 2), up(32, 2)), ["In addition, link 0"], ["Incident 2"]),
    "a late token amid retransmits": (log("db1", *sorted([(190, LATE), *((i, f"[TOTEM ] Retransmit List: {i:x}") for i in range(20, 400, 4))])),
                                      ["1. Apr 07 11:00:20: the network lost packets", "The token was late"], ["2 times", "Incident 2"]),
    "a late token soon after retransmits begin": (log("db1", *sorted([(50, LATE), *((i, f"[TOTEM ] Retransmit List: {i:x}") for i in range(20, 400, 4))])),
                                                  ["1. Apr 07 11:00:20: the network lost packets", "The token was late"], ["2 times", "Incident 2"]),
    "load and a backup amid retransmits": (log("db1", (1, "CROND[17]: (root) CMD (/opt/backup.sh)"),
                                               *((i, f"[TOTEM ] Retransmit List: {i:x}") for i in range(20, 200, 4)),
                                               (200, "crmd[9]: notice: High CPU load detected: 14.2")), ["A cron job", "a high load"], []),
    "a lost token with the short default": (log("db1", COROSYNC_2[0], (1, "[TOTEM ] A new membership (10.1.1.1:88) was formed. Members"),
                                                (1, "[QUORUM] Members[2]: 1 2")), ["With token: 3000 (now 1000, presumably) an outage of 2 s passes"], []),
    "a paused node takes the others for failed": (log("db3", *PAUSE, (21, "pacemaker-schedulerd[9]: warning: Node db1 is unclean but cannot be fenced")),
                                                  ["its Pacemaker took db1 for failed"], ["Incident 2"]),
    "a failure in status output has its date": ("Failed Resource Actions:\n  * fs_start_0 on db1 'error' (1): call=31, status='complete', exitreason='', "
                                                "last-rc-change='2022-08-16 10:02:12 +02:00', queued=0ms\n", ["on db1, at 2022-08-16 10:02:12"], []),
    "typed commands are no log lines": ("# systemctl status corosync\n# journalctl -u corosync\n$ sudo pcs status\n" + log("db1", *LOSES_3),
                                        [], ["not understood"]),
    "a failed request of unknown origin": (log("db1", (1, "pacemaker-fenced[9]: notice: Couldn't find anyone to fence (reboot) db2 using any device")),
                                           ["fencing db2 failed"], ["from moving"]),
    "a retransmit long before an outage": (log("db1", RETRANSMITS[0], down(300, 2), up(302, 2)), ["Incident 2"], []),
}


@pytest.mark.parametrize("name", CLAIMS)
def test_the_report_claims_what_the_logs_support(program: str, tmp_path: Path, name: str) -> None:
    text, present, absent = CLAIMS[name]
    printed = report(program, tmp_path, text)
    assert [phrase for phrase in present + absent if phrase in printed] == present, printed


@pytest.mark.parametrize("address", ["10.0.0.{}", "db{}-hb"])
def test_a_host_need_not_have_the_name_of_its_address(program: str, tmp_path: Path, address: str) -> None:
    nodes = "".join(f"node {{\nnodeid: {i}\nring0_addr: {address.format(i)}\n}}\n" for i in (1, 2))
    (tmp_path / "corosync.conf").write_text("totem {\nversion: 2\ntransport: udpu\n}\nquorum {\nprovider: corosync_votequorum\ntwo_node: 1\n"
                                            f"wait_for_all: 0\n}}\nnodelist {{\n{nodes}}}\n")
    text = log("db1", *starts_alone(1, "1.55"), (30, FENCED.format(2))) + log("db2", *starts_alone(200, "2.55"), (230, FENCED.format(1)))
    printed = report(program, tmp_path, text, "--conf", "corosync.conf")
    assert "a fence loop" in printed and "wait_for_all: 0, a node that boots has quorum alone" in printed and "10.0.0.1 (node" not in printed


@pytest.mark.parametrize("setting, ring_id, uses_key", [("secauth: off", "10.0.0.1:88", False), ("secauth: off\ncrypto_hash: sha1", "1.55", True),
                                                        ("", "10.0.0.1:88", True), ("", "1.55", False)])
def test_the_key_is_suspected_only_if_one_is_used(program: str, tmp_path: Path, setting: str, ring_id: str, uses_key: bool) -> None:
    (tmp_path / "corosync.conf").write_text(CONF.replace("version: 2", f"version: 2\n{setting}"))
    printed = report(program, tmp_path, log("vm1", *starts_alone(1, ring_id)), "--conf", "corosync.conf")
    assert "a wrong address" in printed and ("authkey" in printed) == uses_key


@pytest.mark.parametrize("setting, phrases", [("", ["omping"]), ("transport: udpu", []), ("transport: udpu\nnetmtu: 8982", ["jumbo frames"])])
def test_the_advice_on_lost_packets_follows_the_file(program: str, tmp_path: Path, setting: str, phrases: list[str]) -> None:
    (tmp_path / "corosync.conf").write_text(CONF.replace("version: 2", f"version: 2\n{setting}"))
    text = log("vm1", (1, "[TOTEM ] A new membership (10.0.0.1:88) was formed. Members joined: 2"), *RETRANSMITS)
    printed = report(program, tmp_path, text, "--conf", "corosync.conf")
    assert [phrase for phrase in ("omping", "jumbo frames") if phrase in printed] == phrases


def test_a_fixed_consensus_must_grow_with_the_token(program: str, tmp_path: Path) -> None:
    (tmp_path / "corosync.conf").write_text(CONF.replace("version: 2", "version: 2\nconsensus: 4380"))
    assert "consensus is removed" in report(program, tmp_path, log("vm3", *PAUSE), "--conf", "corosync.conf")


def test_a_node_with_only_an_address_is_the_one_that_was_fenced(program: str, tmp_path: Path) -> None:
    (tmp_path / "corosync.conf").write_text(re.sub(r"name: vm.\n", "", CONF))
    printed = report(program, tmp_path, log("db1", *LOSES_3, (19, PLANS.format(3)), (50, FENCED.format(3))), "--conf", "corosync.conf")
    assert "then it was fenced" in printed and "Incident 2" not in printed


@pytest.mark.parametrize("ring_id, setting, current", [("10.0.0.1", "", "(now 1000)"), ("1.", "", "(now 1000, presumably)"),
                                                       ("10.0.0.1", "token: 2000", "(now 2000)")])
def test_a_file_without_a_token_has_the_default_of_its_version(program: str, tmp_path: Path, ring_id: str, setting: str, current: str) -> None:
    (tmp_path / "corosync.conf").write_text(CONF.replace("version: 2", f"version: 2\n{setting}"))
    formed = "[TOTEM ] A new membership (" + ring_id + ("" if ring_id == "1." else ":") + "{}) was formed. Members {}"
    lost = (10, "[TOTEM ] A processor failed, forming new configuration.")
    text = "".join(log(host, lost, (12, formed.format(88, f"left: {peers}")), (12, f"[TOTEM ] Failed to receive the leave message. failed: {peers}"),
                       (16, formed.format(92, f"joined: {peers}"))) for host, peers in (("vm1", "3"), ("vm3", "1 2")))
    assert current in report(program, tmp_path, text, "--conf", "corosync.conf")


@pytest.mark.parametrize("is_known_first", [False, True])
@pytest.mark.parametrize("peers, ends", [((2,), "link 1 between"), ((2, 3), "link 1 of db1")])
def test_one_link_seen_from_both_ends_blames_neither(program: str, tmp_path: Path, is_known_first: bool, peers: tuple[int, ...], ends: str) -> None:
    failed = "[KNET  ] link: host: {} link: 1 is down"
    text = log("db2", (1 + 2 * is_known_first, failed.format(1))) + log("db1", *((2, failed.format(peer)) for peer in peers))
    assert ends in report(program, tmp_path, text + "[root@db1 ~]# corosync-cfgtool -s\nLocal node ID 1, transport knet\n")


def test_a_file_that_was_passed_is_not_asked_for(program: str, tmp_path: Path) -> None:
    (tmp_path / "corosync.conf").write_text(re.sub(r"name: vm.\n", "", CONF))
    printed = report(program, tmp_path, log("db1", *RETRANSMITS), "--conf", "corosync.conf")
    assert "write ID=LOG" in printed and "pass --conf" not in printed
