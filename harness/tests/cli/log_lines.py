"""Messages and parts of logs, from which the tests of `votesim diagnose` build their input."""

from pathlib import Path

from harness.support import votesim

TOKEN = "[TOTEM ] A processor failed, forming new configuration: token timed out (3650ms), waiting 4380ms for consensus."
TOKEN_OF_TWO = TOKEN.replace("3650", "3000").replace("4380", "3600")
NO_QUORUM = "[QUORUM] This node is within the non-primary component and will NOT provide any services."
QUORUM = "[QUORUM] This node is within the primary component and will provide service."
START = "[MAIN  ] Corosync Cluster Engine 3.1.7 starting up"


def log(host: str, *lines: tuple[int, str]) -> str:
    """Each line is (second, text); text in brackets is corosync's."""
    return "".join(f"Apr 07 {11 + second // 3600}:{second // 60 % 60:02}:{second % 60:02} {host} {'corosync[77]:   ' * text.startswith('[')}{text}\n"
                   for second, text in lines)


def ring(second: int, name: str, members: str, change: str = "", failed: str = "") -> list[tuple[int, str]]:
    return [(second, f"[QUORUM] Sync members[{len(members.split())}]: {members}"), (second, f"[TOTEM ] A new membership ({name}) was formed. Members{change}"),
            *[(second, f"[TOTEM ] Failed to receive the leave message. failed: {failed}")] * bool(failed),
            (second, f"[QUORUM] Members[{len(members.split())}]: {members}"), (second, "[MAIN  ] Completed service synchronization, ready to provide service.")]


def down(second: int, peer: int, link: int = 0) -> tuple[int, str]:
    return second, f"[KNET  ] link: host: {peer} link: {link} is down"


def up(second: int, peer: int, link: int = 0) -> tuple[int, str]:
    return second, f"[KNET  ] rx: host: {peer} link: {link} is up"


LOSES_3 = [down(11, 3), (14, TOKEN), *ring(18, "1.d", "1 2", " left: 3", "3")]
GETS_3 = [up(19, 3), *ring(19, "1.11", "1 2 3", " joined: 3")]
CUT_OFF = [down(11, 1), down(11, 2), (14, TOKEN), *ring(18, "3.d", "3", " left: 1 2", "1 2"), (18, NO_QUORUM)]
CARD = (10, "kernel: igb 0000:03:00.0 eth1: igb: eth1 NIC Link is Down")
PAUSE = [(17, "[MAIN  ] Corosync main process was not scheduled (@1775560217000) for 7000.2500 ms (threshold is 2920.0000 ms)."), (17, TOKEN),
         *ring(19, "1.11", "1 2 3", " joined: 1 2 left: 1 2", "1 2")]
FENCES = [down(11, 2), (13, TOKEN_OF_TWO), *ring(17, "1.d", "1", " left: 2", "2"),
          (17, "pacemaker-schedulerd[90]: warning: Cluster node db2 will be fenced: peer is no longer part of the cluster"),
          (25, "pacemaker-fenced[91]: notice: Operation 'reboot' targeting db2 by db1 for pacemaker-controld.92@db1: OK")]
BOOT = "kernel: Linux version 6.8.12"
OLD_FILE = [(1, START), *ring(1, "3.5", "3", " joined: 3"), *ring(4, "1.d", "1 2 3", " joined: 1 2"),
            (4, "[CMAP  ] Received config version (12) is different than my config version (9)! Exiting")]
COROSYNC_2 = [(1, "[TOTEM ] A processor failed, forming new configuration."), (3, "[TOTEM ] A new membership (10.1.1.1:88) was formed. Members left: 2"),
              (3, "[TOTEM ] Failed to receive the leave message. failed: 2"), (3, "[QUORUM] Members[1]: 1")]
SAME_RING = [(14, TOKEN), *ring(15, "1.d", "1 2 3")]
CONF = "totem {\nversion: 2\ncluster_name: c\n}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n" + "".join(
    f"node {{\nname: vm{i}\nnodeid: {i}\nring0_addr: 10.0.0.{i}\n}}\n" for i in (1, 2, 3)) + "}\n"
RETRANSMITS = [(i, "[TOTEM ] Retransmit List: 5f 60") for i in range(20, 30)]
PLANS = "pacemaker-schedulerd[90]: warning: Cluster node db{} will be fenced: peer is no longer part of the cluster"
FENCED = "pacemaker-fenced[91]: notice: Operation 'reboot' targeting db{} by x for y: OK"
VOTES = "Node ID:  0x0000000a\nExpected votes:   {}\nTotal votes:      1\nQuorum:           {} Activity blocked\nFlags:    {}\n"
LINKS = "Local node ID 1, transport knet\n" + "LINK ID {} udp\n\t\tnodeid:          2:\t{}\n" * 2
REJECTED = (2, "[KNET  ] rx: Packet rejected from 10.0.0.9:5405")
SBD_DISK = (1, "sbd[60]: warning: inquisitor_child: Servant /dev/sdb is outdated (age: 4)")
NEEDS_QUORUM = "pengine[9]: warning: Fencing and resource management disabled due to lack of quorum"
NO_COROSYNC = "pmxcfs[5]: [quorum] crit: quorum_initialize failed: 2"
NO_SERVER = "corosync-qdevice[9]: Can't connect to qnetd host. (-5986): Network address not available (in use?)"
BOOTS_WITHOUT_SERVER = [(1, START), (2, NO_SERVER), (4, NO_SERVER), *ring(5, "1.9", "1 2", " joined: 2"), (5, QUORUM)]
MTU = "[KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: 9000 bytes for host 2 link 0"
NO_LINK = "[KNET  ] host: host: 2 has no active links"
LATE = "[TOTEM ] Token has not been received in 2737 ms"


def later(seconds: int, lines: list[tuple[int, str]]) -> list[tuple[int, str]]:
    return [(second + seconds, text) for second, text in lines]


CONGESTED = [RETRANSMITS[0], (100, LATE), (200, "[TOTEM ] Retransmit List: 1a4"), *later(300, LOSES_3 + GETS_3), down(450, 2), up(452, 2)]
NO_FENCER = "pacemaker-fenced[91]: notice: Couldn't find anyone to fence (reboot) db2 using any device"
DEVICE_RESULT = "pacemaker-fenced[91]: notice: Operation 'reboot' [771] targeting db2 using {} returned {}"
OLD_FAILURE = "pacemaker-schedulerd[90]: warning: Unexpected result (error) was recorded for start of fs on db1 at Apr  7 11:00:01 2026"
ALLEGEDLY = "pacemaker-controld[92]: crit: We were allegedly just fenced by db2 for db2!"
BACK_AND_FENCED = [*LOSES_3, (18, PLANS.format(3)), *GETS_3, *later(30, LOSES_3), (60, FENCED.format(3)),
                   (60, "pacemaker-controld[92]: notice: Peer db3 was terminated (reboot) by db1: OK")]

STOPS_2 = [(5, "[CFG   ] Node 2 was shut down by sysadmin"), *ring(5, "1.d", "1 3", " left: 2")]
STOPS_3 = [(6, "[CFG   ] Node 3 was shut down by sysadmin"), *ring(6, "1.11", "1", " left: 3"), (6, NO_QUORUM)]
LOST_QUORUM, HAS_QUORUM = (f"pmxcfs[5]: [status] notice: node {change} quorum" for change in ("lost", "has"))


def half(members: str, others: str) -> list[tuple[int, str]]:
    return [*[down(11, int(peer)) for peer in others.split()], (14, TOKEN), *ring(18, f"{members[0]}.d", members, f" left: {others}", others), (18, NO_QUORUM)]


def stops(members: str, others: str) -> list[tuple[int, str]]:
    return [*ring(18, "1.d", members, f" left: {others}"), (18, NO_QUORUM)]


def report(program: str, directory: Path, text: str, *options: str) -> str:
    (directory / "paste.txt").write_text(text)
    return " ".join(votesim(program, "diagnose", *options, "paste.txt", cwd=directory).stdout.split())
