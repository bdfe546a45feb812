/*
 * Every sentence about an incident, as X macros; ../logs/statement_table.h has those that rest on one message.
 *
 * VARIANT  id, cause, confidence, summary, further columns of struct claim_row: what happened
 * NOTE     id, columns: what followed, what is still open, what a simulation shows to help
 *
 * No sentence tells the user to change anything, unless prevention.c has simulated that change.
 *
 * The claims of an incident apply in order. An effect or a prevention is added; a summary or doubt replaces
 * the one before it, and "" removes that. In a template:
 *
 * {node}, {nodes}, {name}, {n}, ...  an argument of the claim; {time} is its ms; {who} its nodes, name or node
 * {before}                           the text that this one replaces
 * {part}                             the same column of the claim's part; in an effect, its summary
 * {?name}                            a condition of claim_text.c, which prints nothing
 * [one|other]                        the first alternative whose arguments exist and whose conditions hold, or nothing
 */
#ifndef VARIANT
#define VARIANT(...)
#define NOTE(...)
#endif
/* clang-format off */

/* ---- statements ---- */
NOTE(PACEMAKER_BLOCKED, .summary = "{before}, and Pacemaker did not start")
NOTE(FOUND_BY_PROBE, .summary = "{before}, after a probe had found it already running on {place}", .doubt = "It was "
	"started there outside of the cluster, as by systemd at boot (systemctl is-enabled SERVICE shows that), or "
	"it kept running there while the nodes were apart. An agent that misjudges the state gives the same message.")
NOTE(REBOOTED_FAST, .doubt = "It had just started, so it probably rebooted and rejoined before the fencing was "
	"confirmed.")
NOTE(NOT_RESTARTED, .doubt = "The fenced node's log shows no restart since the trouble began. The fencing device may "
	"cut off only its storage, act late, have hit another machine, or have reported a success that was none.")
/* n: it is from status output. */
NOTE(OLD_FAILURE, .summary = "{before}, at {name}",
	.effect = "Pacemaker [shows a failure{?n}|logs a failure again] until it is cleaned up.")
NOTE(UNDATED_FAILURE, .summary = "{before}, at that time or earlier",
	.effect = "Pacemaker logs a failure again until it is cleaned up.")
NOTE(SURVIVES_ON_PACEMAKER,
	.effect = "Without its disks, sbd kept the node running for as long as Pacemaker reported it as healthy.")
NOTE(EXIT_REASON, .effect = "The exit reason is \"{name}\".")
NOTE(SEE_AGENT, .doubt = "[{before} ]The messages of the agent on that node usually show why it failed.")

/* ---- departures ---- */
NOTE(LEFT, .effect = "{who} left the membership.")
NOTE(NO_RETURN, .effect = "{who} left the membership, and these logs show no return.")
NOTE(RETURN_IN_STATUS, .effect = "{who} left the membership. The status output shows a return.")
NOTE(REJOINED, .effect = "{who} left the membership, and rejoined [{time} {?timed}]later.")
NOTE(LAST_REJOINED,
	.effect = "{who} left the membership, and [the last of them rejoined {time}{?timed}|rejoined] later.")
NOTE(RETURN_NOT_LOGGED, .effect = "{who} left the membership, and rejoined at an unknown time[, at most {time} later{?timed}]: "
	"rings are missing from the log.")
NOTE(REJOINED_AT_ONCE, .effect = "{who} dropped out of the membership, and rejoined.")
NOTE(LAST_TIME_OPEN, .effect = "After the last time, these logs show no return.")
NOTE(ORDER_GUESSED, .doubt = "[{before} ]The times count from each host's boot, so the order of events between hosts "
	"is a guess. journalctl -o short-iso-precise would settle it.")
NOTE(FENCING_CONTINUED, .effect = "Its fencing continued although it was back, and it left again.")
VARIANT(SILENT_OR_FENCED, UNKNOWN, GUESS,
	"{who} stopped answering, and was fenced: either it crashed, hung or was cut off, or the fencing came first",
	.doubt = "The line \"will be fenced\" on Pacemaker's DC gives the reason, such as a resource that failed to "
	"stop.")
VARIANT(LEFT_BY_SBD, WATCHDOG, CERTAIN, "{who} reset itself through sbd")
VARIANT(LEFT_BY_WATCHDOG, WATCHDOG, CERTAIN, "{who} reset itself through its watchdog")
VARIANT(EXITED, CRASH, CERTAIN, "corosync on {who} exited with an error")
VARIANT(STOPPED_CLEANLY, CLEAN_STOP, CERTAIN, "corosync on {who} was stopped cleanly")
VARIANT(STOPPED, CLEAN_STOP, CERTAIN, "corosync on {who} was stopped")
VARIANT(SILENT_IN_SHUTDOWN, CLEAN_STOP, CERTAIN, "{who} was shutting down, and fell silent without a leave message")
VARIANT(LEAVE_MESSAGE_LOST, CLEAN_STOP, CERTAIN,
	"corosync on {who} was stopped, and its leave message did not arrive")
VARIANT(LEFT_AFTER_SBD_WARNING, WATCHDOG, LIKELY, "{who} reset itself through sbd",
	.doubt = "sbd had stopped feeding the watchdog when the node fell silent. The node may also have hung; the "
	"event log of its BMC would settle it.")
VARIANT(LEFT_AFTER_FAILED_FENCING, FENCING, GUESS,
	"{who} left after an attempt to fence it, which was reported as failed",
	.doubt = "The device may have acted all the same, or the node may have failed or been reset by hand. The "
	"event log of its BMC or hypervisor would settle it.")
VARIANT(FENCED_AS_MEMBER, FENCING, CERTAIN, "{who} was fenced while it was still a member")
VARIANT(LEFT_AFTER_REQUEST, FENCING, CERTAIN, "{who} left after a request to fence it")
VARIANT(LEFT_AFTER_DECISION, FENCING, CERTAIN, "{who} left after the cluster had decided to fence it")
NOTE(FENCE_REASON, .summary = "{before}; Pacemaker's reason: \"{name}\"")
NOTE(REASON_ON_DC, .doubt = "The scheduler's messages on the node that was Pacemaker's DC give the reason, such as a "
	"resource that failed to stop.")
NOTE(MAY_HAVE_FAILED_FIRST, .doubt = "It may have failed just before the request. The log of the node that requested "
	"the fencing would settle it.")
VARIANT(KDUMP, CRASH, LIKELY, "{who} crashed: its crash kernel reported to fence_kdump",
	.doubt = "The dump on that node, by default in /var/crash, shows why. A watchdog or sbd can cause one too.")
/* n: only its power button shows the fencing. */
#define FENCED_BY_PEER(how) "{node} and {peer} lost each other while both were running, and {node} " \
	"[had its power button pressed, as by the other's fencing device{?n}|" how "]", \
	.doubt = "The network failed, or a node was paused. The other node's log would settle it."
VARIANT(LOST_RACE, FENCE_RACE, LIKELY, FENCED_BY_PEER("lost the fence race"))
VARIANT(FENCED_BY_PEER, FENCING, LIKELY, FENCED_BY_PEER("was fenced"))
NOTE(GAVE_UP, .summary = "{node} gave up on a message and left, after {before}")
NOTE(SILENT_AFTER_LOSS, .summary = "{nodes} stopped answering after {before}",
	.doubt = "{before} The log of {node} would show whether it crashed or hung instead.")
VARIANT(LEFT_AFTER_PACEMAKER_STOP, CLEAN_STOP, LIKELY,
	"{node} left after Pacemaker had begun to shut [{name}|it] down",
	.doubt = "The log of that node would show whether its corosync stopped cleanly.")
VARIANT(JOINED_AND_LEFT, OLD_CONFIG, GUESS,
	"{who} joined and left again at once, as a node with an old corosync.conf does",
	.doubt = "A lossy network can do that too. Its log would settle it: look for \"Received config version\".")
VARIANT(LEFT_IN_EXCERPT, UNKNOWN, GUESS, "{who} left: it was stopped, crashed, hung or was cut off",
	.doubt = "This excerpt cannot tell which. In corosync's whole log, \"Failed to receive the leave message\" "
	"follows the new membership unless the node was stopped.")
#define NO_FAILURE_LINE \
	"This rests on the absence of \"Failed to receive the leave message\", which an excerpt may have left out. "
VARIANT(LEFT_CLEANLY, CLEAN_STOP, LIKELY, "{who} left cleanly: its corosync was stopped",
	.doubt = NO_FAILURE_LINE "The log of {who} would settle it.")
/* n: it cost the rest their quorum. */
NOTE(STOPPED_TOGETHER, .summary = "corosync on {who} was stopped cleanly, at the same moment[; the rest had too few "
	"votes for quorum{?n}]", .doubt = "[{?certain}|" NO_FAILURE_LINE "The logs of these nodes would settle it.]")
VARIANT(SILENT, UNKNOWN, GUESS, "{who} stopped answering: it crashed, hung or was cut off",
	.doubt = "votesim cannot tell which. The log of {who} for that time would settle it.")
VARIANT(SILENT_TOGETHER, UNKNOWN, GUESS,
	"{who} stopped answering at the same moment: the network split, or they share a host or a power supply",
	.doubt = "votesim cannot tell which. The log of one of them would settle it.")
VARIANT(SILENT_BEFORE_FENCING, UNKNOWN, GUESS, "{who} stopped answering: [they crashed, hung or were{?several}|it "
	"crashed, hung or was] cut off", .doubt = "votesim cannot tell which. The journal of {who} from before the "
	"fencing (journalctl -b -1 -e) would settle it.")
NOTE(NOTICED_NOTHING, .doubt = "Its own log does not show that it lost the others, which suggests a crash or a hang. "
	"But a reset can lose the last lines. The event log of its BMC or hypervisor may settle it.")
#define MAY_BE_FENCED \
	"If it was fenced, its last lines may be lost, and the first cause may be another. On {who}, journalctl -b " \
	"-1 -e and the event log of its BMC or hypervisor would settle it."
VARIANT(STARTED_WITHOUT_STOP, CRASH, LIKELY, "{who} crashed: corosync started again, and its log shows no stop",
	.doubt = MAY_BE_FENCED)
VARIANT(BOOTED_WITHOUT_SHUTDOWN, CRASH, LIKELY,
	"{who} crashed, lost power or was reset: it booted, and its log shows no shutdown", .doubt = MAY_BE_FENCED)
VARIANT(STOOD_STILL, PAUSE, LIKELY, "{who} stood still: it logged nothing while it was away, and did not restart",
	.doubt = "A suspended virtual machine behaves so. The hypervisor's task log would settle it.")
#define CRASHED_OR_RESET \
	"It may have crashed, or have been cut off and then fenced or reset. The journal of {who} from before its " \
	"restart (journalctl -b -1) would settle it."
VARIANT(BACK_RESTARTED, CRASH, GUESS, "{who} stopped answering, and had restarted when it came back",
	.doubt = CRASHED_OR_RESET)
VARIANT(STARTED_LATER, CRASH, GUESS, "{who} stopped answering, and started again later", .doubt = CRASHED_OR_RESET)
#define SEE_ITS_LOG \
	"The log of {who} would settle it: \"was not scheduled\" means a pause, \"Corosync Cluster Engine\" means a " \
	"restart, and neither means the network."
VARIANT(AWAY, NETWORK, GUESS,
	"{who} did not answer for a while: [they were{?several}|it was] cut off, paused or restarted",
	.doubt = SEE_ITS_LOG)
VARIANT(AWAY_WITHOUT_RESTART, NETWORK, GUESS,
	"{who} did not answer for a while: [they were{?several}|it was] cut off or paused", .doubt = SEE_ITS_LOG)
VARIANT(LEFT_IN_PACEMAKER_STOP, UNKNOWN, GUESS, "{who} left: it was stopped, crashed, hung or was cut off",
	.doubt = "Its Pacemaker had begun to shut down. The rest of its log would settle it.")
VARIANT(LOG_ENDS, CRASH, GUESS,
	"{who} stopped answering, and its log shows nothing after that: if that log is complete, it crashed or hung",
	.doubt = "If the log of {who} is incomplete, it may have been cut off. The rest of it would settle that.")
NOTE(RELOADED_BEFORE, .doubt = "corosync.conf was reloaded just before: a node that is removed from the nodelist "
	"while it runs leaves in the same way. {before}")
NOTE(EITHER_OF_TWO, .doubt = "{before} Of two nodes, the one whose own network fails logs the same.")
NOTE(AFTER_BOTH_CARDS, .summary = "{before} after network interfaces of both {node} and {peer} went down")
NOTE(AFTER_CARD_HANG, .summary = "{before} after its own network card had stopped sending")
NOTE(AFTER_CARD_DOWN, .summary = "{before} after its own network interface went down")
NOTE(DIRECT_CABLE, .doubt = "If a cable connects the two nodes directly, the other node may instead have lost power "
	"or been reset. Its log would settle it.")
VARIANT(SILENT_AFTER_CARD, NETWORK, LIKELY, "{who} stopped answering")
NOTE(LOST_CONTACT, .summary = "{who} lost contact with the others because {before}")
#define LASTED \
	"[ for up to {duration}{?upper_bound}| for about {duration}]"
#define WHICH_PART \
	"corosync does not log which part of the network failed[, or on which side{?half}]. The kernel's messages (" \
	"journalctl -k) and the switch's log may."
VARIANT(CUT_OFF, NETWORK, LIKELY,
	"{who} kept running, but [were{?several}|was] cut off from the other node[s{?several_others}]" LASTED,
	.doubt = WHICH_PART)
VARIANT(SPLIT_IN_HALVES, NETWORK, LIKELY,
	"the network split into halves" LASTED ": {who} kept running, but were cut off from the others",
	.doubt = WHICH_PART)
VARIANT(SPLIT_OF_TWO, NETWORK, LIKELY,
	"the network split" LASTED ": {who} and [{peer}|the other node] kept running, but lost each other",
	.doubt = WHICH_PART)
VARIANT(LOST_ALL_OTHERS, NETWORK, LIKELY, "{who} kept running, but lost contact with the other nodes" LASTED ": "
	"either [they were{?several}|it was] cut off, or the others all failed at once",
	.doubt = "A failure of the network is the more common. The log of any other node would settle it.")
NOTE(MAY_HIDE_PAUSE, .doubt = "{before} This excerpt would not show a pause or a restart; the whole log would.")
/* n: a network card went down. */
VARIANT(SHARED_NETWORK, NETWORK, LIKELY,
	"{who} were each cut off from all others at once: a switch or network that they share failed",
	.doubt = "[The switch's log would show whether it restarted or shut its ports down.{?n}|A loop or a "
	"broadcast storm looks the same. The switch's log would settle it.]")
NOTE(POWER_KEY_FENCING,
	.effect = "{who} was to be fenced, and then had its power button pressed, as by a fencing device.")
NOTE(FENCING_OPEN, .effect = "{who} was to be fenced; the logs do not show the result.")
NOTE(FENCED, .effect = "{who} was fenced.")
NOTE(FENCING_FAILED, .effect = "Fencing {who} failed.")
NOTE(FENCING_BLOCKS, .effect = "Fencing {who} failed. Until it succeeds, its services cannot start elsewhere.")
NOTE(FENCING_BLOCKED, .effect = "Fencing {who} failed. While it was away, its services could not start elsewhere.")
NOTE(FENCED_LATE, .effect = "Fencing failed at first, and succeeded only {time} later. Until then, its services "
	"could not start elsewhere.")
NOTE(SBD_FIRST, .effect = "Its own sbd had stopped feeding the watchdog, which may have reset it first.")
NOTE(EXTRA_VOTES, .effect = "In corosync.conf, {who} has {n} votes.")
NOTE(LOST_QUORUM, .effect = "[{who}|This node] lost quorum.")
NOTE(LATER_RING_IN_STATUS, .effect = "The status output shows a later ring with quorum.")
NOTE(STILL_APART, .effect = "These logs do not show that the two sides met again.")
NOTE(MERGE_NOT_LOGGED, .effect = "The two sides formed one ring again at an unknown time[, at most {time} later{?timed}]: "
	"rings are missing from the log.")
NOTE(ONE_RING_AGAIN, .effect = "The two sides formed one ring again[ {time} later{?timed}].")
NOTE(DEAD_LINK,
	.effect = "Link {n} to {who} had gone down {time} earlier, and these logs do not show that it came up again.")
NOTE(THEN_FENCED, .summary = "{before}; then [{who}|it] was fenced")
NOTE(THEN_CONFIRMED_LATE, .summary = "{before}; [{who}|it] was fenced, but that was confirmed only after its return")
NOTE(THEN_NOT_FENCED, .summary = "{before}; fencing [{who}|it] failed")
NOTE(THEN_BLOCKED, .summary = "{before}; fencing [{who}|it] failed, which keeps its resources from moving")
NOTE(THEN_NO_DEVICE_VOTE, .summary = "{before}; without the quorum device's vote, the rest lost quorum")
NOTE(THEN_HALF_TOO_FEW, .summary = "{before}; half of the votes were too few for quorum")
NOTE(THEN_TOO_FEW, .summary = "{before}; the rest had too few votes for quorum")

/* ---- pauses, crashes and the network ---- */
VARIANT(PAUSED, PAUSE, CERTAIN, "{who} was paused: its corosync was not scheduled for {time}",
	.doubt = "corosync does not log why. Usual causes are a snapshot, backup or migration of a virtual machine, "
	"an overloaded hypervisor, and swapping. The hypervisor's task log or sar may show it.")
NOTE(PAUSE_TOO_SHORT, .doubt = "This pause is shorter than the token timeout, and drops no node by itself. More "
	"pauses followed, or the network or another node failed too. The logs of all nodes would settle it.")
VARIANT(OUT_OF_MEMORY, CRASH, CERTAIN, "corosync on {who} was killed by the kernel, which had run out of memory")
VARIANT(KILLED_BY_PEER, CRASH, CERTAIN, "corosync on {who} exited at the request of a node, as when "
	"dlm_controld or an administrator evicts it")
VARIANT(SEGFAULT, CRASH, CERTAIN, "corosync on {who} crashed with a segmentation fault")
VARIANT(STOP_HANGS, CRASH, CERTAIN, "corosync on {who} did not stop in time, and was killed by systemd")
VARIANT(ABORTED, CRASH, CERTAIN, "corosync on {who} [started before its address existed, and {?n}]aborted")
VARIANT(KILLED, CRASH, CERTAIN, "corosync on {who} was killed, or crashed")
VARIANT(LARGE_PACKETS_LOST, MTU, LIKELY, "the network dropped large packets: the MTU of the path from {node} to "
	"[{peer}|node {n}] is smaller than that of the interfaces", .doubt = "Heavy packet loss gives the same "
	"messages. Between the nodes, ping -M do -s SIZE with the interface's MTU less 28 would settle it.")
VARIANT(PACKETS_LOST, PACKET_LOSS, LIKELY, "the network lost packets, which corosync had to send again",
	.doubt = "A saturated link (backup, migration, storage), a bad cable, a node that is too slow, and a path "
	"that drops only large packets all look like this. The counters of ip -s link, and ping -M do -s SIZE "
	"between the nodes, would tell them apart.")
VARIANT(MESSAGES_STUCK, PACKET_LOSS, LIKELY, "the same messages never arrived, although the token passed",
	.doubt = "A path that drops only large packets is a usual cause. Between the nodes, ping -M do -s SIZE with "
	"the interface's MTU less 28 would show it. corosync can also stay stuck like this after a lossy link has "
	"recovered.")
NOTE(JUMBO_FRAMES, .doubt = "With netmtu: {n}, first check that every card and switch passes jumbo frames. {before}")
NOTE(MULTICAST, .doubt = "With multicast, the default of corosync 2, first suspect a switch that drops it (IGMP "
	"snooping without a querier): omping tests that. {before}")
NOTE(MAY_BE_MULTICAST, .doubt = "{before} If this is corosync 2 with multicast, a switch may drop that (IGMP "
	"snooping without a querier): omping tests it.")
NOTE(TWO_CARDS, .doubt = "That interfaces of two nodes went down together points to a cable that connects them "
	"directly, or to a switch that they share.")
NOTE(TAKEN_DOWN, .doubt = "A command took the interface down. That also removes corosync's address, "
	"so it is no test of a network failure.")
NOTE(NO_ADDRESS, .doubt = "The interface lost its address, or was taken down. A command, a restart of the network "
	"service, an expired DHCP lease, and NetworkManager after a loss of the carrier all do that.")
NOTE(PORT_DISABLED, .doubt = "A bridge disables a port whose interface loses its carrier, is removed, or is "
	"reconfigured. With STP, it also blocks one after a change of the topology, and resumes only after twice the "
	"forward delay.")
NOTE(CARD_DOWN, .doubt = "The card, its cable and the port at the other end all look the same from here. If other "
	"nodes lost their links too, suspect the switch.")
NOTE(CARD_HANGS, .doubt = "The kernel reports a hang of the card, which usually points to its driver, firmware or "
	"offloading, rather than to the cable.")
/* n: it hangs. */
VARIANT(CARD_FAILED_FIRST, NETWORK, LIKELY, "a network card of {node} [stopped sending{?n}|went down]; then {before}")
/* n: it fails again. */
NOTE(CARD_BACK, .effect = "The interface of {who} was up again after {time}[, but the node soon reported another "
	"failure of an interface{?n}].")
#define ENDS \
	"[between {node} and {peer}|of {node}|of several nodes]"
VARIANT(LINKS_FLAP, LINK_FLAPS, LIKELY, "link {n} went down {m} times, between [{node} and ]different nodes")
VARIANT(LINK_DOWN, LINK_FAILURE, LIKELY, "link {n} " ENDS " went down[ for {time}{?timed}]")
VARIANT(RING_FAULTY, LINK_FAILURE, LIKELY, "link {n} " ENDS " was marked faulty[ for {time}{?timed}]")
VARIANT(LINK_FLAPS, LINK_FLAPS, LIKELY, "link {n} " ENDS " flaps: it went down {m} times[, for up to {time}{?timed}]")
VARIANT(LINK_DOWN_OFTEN, LINK_FLAPS, LIKELY, "link {n} " ENDS " went down {m} times[, for up to {time}{?timed}]")
NOTE(LINK_OR_PEER, .doubt = "The network may have failed, or the other node may have been stopped or paused, or have "
	"crashed. The lines with TOTEM, and the other node's log, would settle it.")
NOTE(LINK_STAYS_DOWN, .effect = "These logs do not show that the link came up again.")
NOTE(LINK_DOWN_AT_LAST, .effect = "After the last time, these logs do not show that the link came up again.")
NOTE(OTHER_LINK_STAYS_DOWN, .effect = "These logs do not show that the link [from {node} ]to node {n} came up again.")
NOTE(OTHER_LINK_KEPT_ALL, .effect = "Another link carried the traffic. These logs show no node leaving at that time.")
NOTE(OTHER_LINK, .effect = "Another link carried the traffic.")
NOTE(NOBODY_LEFT, .effect = "These logs show no node leaving at that time.")
NOTE(TAKEN_DOWN_THEN, .effect = "A command took an interface of {who} down at that time.")
NOTE(CARD_FAILED_THEN, .effect = "{who} reported a failed interface at that time.")
NOTE(SLOW_RING, .doubt = "A slow or saturated ring, or one with a silent peer, is marked faulty too. The kernel's "
	"messages and ip -s link would tell that from a broken one.")
/* n: it was the only link. */
NOTE(LOST_PING, .doubt = "By default, one lost ping can take a link down, so a saturated link[, or a peer that "
	"stalls or restarts,{?n}] looks like a broken one. The kernel's messages, ip -s link and "
	"the switch's port counters would tell them apart.")
NOTE(RETRANSMITS_DELAY,
	.effect = "Retransmissions delay everything that uses corosync[, such as /etc/pve{?proxmox}].")
VARIANT(FEW_PACKETS_LOST, PACKET_LOSS, LIKELY, "the network lost a few packets, which corosync sent again",
	.doubt = "A node that is briefly too busy looks the same. By themselves, a few such lines are harmless.")
VARIANT(MTU_LOWERED, MTU, LIKELY, "the path " ENDS " carries only smaller packets than before: knet lowered its MTU "
	"from {n} to {m}", .doubt = "That is normal if the MTU of an interface was lowered. Otherwise the path drops "
	"large packets, or lost knet's probes. ip link and ping -M do -s SIZE would settle it.")
VARIANT(MTU_TOO_SMALL, MTU, LIKELY, "the path " ENDS " drops packets of the size that the interfaces allow",
	.effect = "knet continues with smaller packets.", .doubt = "Packet loss, or a peer that is stopped during "
	"knet's probing, gives the same message. ping -M do -s SIZE would settle it.")
VARIANT(LINKS_DOWN, UNKNOWN, GUESS,
	"the links " ENDS " went down: the network failed, or the other side crashed or hung",
	.doubt = "The logs of both sides, with the kernel's messages, would settle it.")
VARIANT(LINKS_DOWN_AFTER_CARD, NETWORK, LIKELY, "the links " ENDS " went down: a network interface had failed",
	.doubt = "The logs of both sides, with the kernel's messages, would settle it.")
VARIANT(BRIEF_OUTAGE, NETWORK, LIKELY, "the network " ENDS " failed briefly",
	.doubt = "A node that is paused, overloaded or restarted looks the same to the others. The logs of all "
	"nodes, with the kernel's messages, would settle it.")
NOTE(TOKEN_MISSING, .effect = "The token was missing for at least {time}.")
NOTE(NO_PAUSE_LOGGED, .doubt = "No log here reports a pause or a restart, but an excerpt can hide either. Otherwise, "
	"the switch's log and ip -s link may show which part failed.")
VARIANT(TOKEN_LOST_AFTER_CARD, NETWORK, LIKELY, "the token was lost after a network interface of {who} had failed")
NOTE(IF_CARD_IS_USED, .doubt = "That is the cause only if corosync uses this interface. {before}")
VARIANT(REPEATED_RINGS, ONE_WAY, GUESS,
	"{who} formed the same ring {n} times in a row: some node hears another, but is not heard by it",
	.doubt = "A firewall that filters one direction, a wrong route, a node that is missing from some nodelists, "
	"or one with a very lossy path does this; that node need not be a member. {path_check} on every node would "
	"show which.")
VARIANT(SAME_RING, TOKEN_LOSS, GUESS, "the same ring formed again: the network failed for a while, or a node was "
	"paused, restarted or tried to join")
VARIANT(TOKEN_LOST_SAME_RING, TOKEN_LOSS, GUESS, "the token was lost, and the same ring formed again: the network "
	"failed for a while, or a node was paused or restarted")
VARIANT(TOKEN_LOST, TOKEN_LOSS, GUESS, "the token was lost: the network failed, or a node was paused or crashed")
VARIANT(TOKEN_ARRIVED_LATE, TOKEN_LOSS, GUESS,
	"the token was late: the network was slow or failed briefly, or a node was paused or overloaded")
VARIANT(TOKEN_LATE, TOKEN_LOSS, GUESS,
	"the token was late: the network was slow or failed, or a node was paused or crashed")
/* n: the token was lost, and not only late. */
VARIANT(TOKEN_AFTER_FENCING, TOKEN_LOSS, GUESS, "the token was [lost{?n}|late] after a request to fence a node: that "
	"node was fenced, or something else failed")
NOTE(NEW_RING, .effect = "The token was [lost{?n}|late], and a new ring formed.")
NOTE(NO_NEW_RING, .effect = "The token was [lost{?n}|late]. These logs show no new ring.")
NOTE(SAME_MEMBERS, .effect = "The token was lost, and a ring with the same members formed.")
/* n: all nodes have a log. */
NOTE(PAUSE_OR_NETWORK, .doubt = "[A paused node usually logs \"was not scheduled\", and these logs have no such "
	"line.{?n}|The logs of the other nodes for that minute may settle it: a paused node logs \"was not "
	"scheduled\".] [A network failure usually shows as \"link: N is down\" or in the kernel's "
	"messages.{?knet}|Without knet, a short network failure often leaves no message: check the switch's counters "
	"and, with multicast, run omping.]")
NOTE(TOKEN_TIMEOUT, .effect = "The token timeout is {time}.")
NOTE(UNSTABLE_MEMBERS, .effect = "[Nodes dropped out of the membership.{?dropped}|The token was lost or late. These "
	"logs show no node leaving.]")
VARIANT(UNSTABLE_PATH, PACKET_LOSS, LIKELY, "the network [of {node}|between the nodes] kept losing packets: links "
	"went down {n} times in {time}", .doubt = "A saturated link (backup, migration, storage), a bad cable or "
	"port, a flapping bond, and a node that stalls again and again all look like this. The kernel's messages, ip "
	"-s link and the switch's port counters would tell them apart.")
VARIANT(CONGESTION, PACKET_LOSS, LIKELY, "the network was congested or kept losing packets: {n} disturbances in "
	"{time}[, in which nodes dropped out{?dropped}]", .effect = "[{nodes} dropped out of the membership at least "
	"once, and rejoined.]", .doubt = "A saturated link (backup, migration, storage), a bad cable or port, and an "
	"overloaded node all look like this. The traffic graphs, ip -s link and the other nodes' "
	"logs would tell them apart.")
NOTE(NOBODY_LEFT_MEANWHILE, .effect = "The logs show no node leaving the membership in that time.")

/* ---- fencing and watchdogs ---- */
#define BMC_WITHOUT_POWER "A BMC may have lost power with its node."
NOTE(FENCING_TIMED_OUT, .doubt = "[{before} ]The fencing timed out: check that the device answers, and that "
	"stonith-timeout exceeds the time that it needs, which for sbd is its msgwait. " BMC_WITHOUT_POWER)
NOTE(CHECK_FENCE_DEVICE, .doubt = "[{before} ]Check that stonith_admin --list NODE shows a device, and that the "
	"device answers. " BMC_WITHOUT_POWER)
NOTE(DECLARED_OFF, .effect = "No device confirmed the fencing: an administrator declared the node to be off.")
NOTE(REQUESTED_BY_HAND, .effect = "An administrator or a script requested the fencing, through stonith_admin.")
NOTE(NO_DOUBT, .doubt = "")
NOTE(POWER_KEYS, .summary = "{before}; then the power button of [{node}|each] was pressed, as by a fencing device")
VARIANT(FENCE_RACE, FENCE_RACE, CERTAIN, "a fence race: {node} and {peer} each decided to fence the other")
NOTE(FENCE_DELAY, .doubt = "A delay is configured. It settles the race if it applies to only one node, and is longer "
	"than a fencing takes.")
NOTE(NO_FENCE_DELAY, .effect = "Without a fencing delay for one of them, both can go down.", .doubt = "[{before} "
	"]votesim explore corosync.conf --cib cib.xml simulates the race, and the delay that settles it.")
VARIANT(FENCE_LOOP, FENCE_LOOP, LIKELY, "a fence loop: nodes were fenced {n} times in {time}",
	.doubt = "It happens when a node that has rebooted gets quorum alone, or fails in the same way again. "
	"votesim explore corosync.conf --cib cib.xml shows whether the configuration allows that.")
NOTE(QUORATE_AT_BOOT, .effect = "With two_node: 1 and wait_for_all: 0, a node that boots has quorum alone, and "
	"fences a peer that it cannot see.")
VARIANT(TO_BE_FENCED, FENCING, CERTAIN, "{who} was to be fenced")
VARIANT(FENCED, FENCING, CERTAIN, "{who} was fenced")
NOTE(FENCED_THROUGH_DISK, .effect = "Another node has sent that request through sbd's shared disk.")
VARIANT(FENCING_FAILED, FENCING, CERTAIN, "fencing {who} failed")
VARIANT(FENCING_BLOCKS, FENCING, CERTAIN, "fencing {who} failed, which keeps its resources from moving")
NOTE(STARTUP_FENCING, .doubt = "The node that decided this had just started. Pacemaker then fences the nodes that it "
	"has not seen (startup-fencing), which may be down or unreachable. Any other reason would be in a line "
	"\"will be fenced\".")
NOTE(FENCED_FOR_RESOURCE, .doubt = "The journal of that node, and that of Pacemaker's DC, would show what led to it.")
NOTE(FENCED_FOR_ABSENCE,
	.doubt = "The journal of that node, and corosync's log of that minute, would show what led to it.")
NOTE(NO_FENCE_REASON, .doubt = "[The HA manager does that when a node has been out of the membership for a minute. "
	"The journal of that node would show why it left.{?proxmox}|The line \"will be fenced\" on Pacemaker's DC "
	"gives the reason; corosync's log of that minute shows whether the node had left.]")
VARIANT(SBD_RESET_DUE, WATCHDOG, LIKELY, "{who} was about to reset itself through sbd",
	.doubt = "sbd had stopped feeding the watchdog, and the log shows neither a recovery nor a boot. journalctl "
	"--list-boots on that node would settle it.")
VARIANT(SBD_RESET, WATCHDOG, CERTAIN, "{who} reset itself through sbd")
VARIANT(WATCHDOG_RESET, WATCHDOG, CERTAIN, "{who} reset itself through a watchdog")
/* n: it had lost quorum. */
VARIANT(HA_RESET, WATCHDOG, CERTAIN, "{who} reset itself through the HA watchdog of Proxmox VE",
	.effect = "A node with HA guests does that after about 60 s without quorum[{?n}|, or if its HA services hang "
	"that long].")
VARIANT(REBOOT_WITHOUT_QUORUM, WATCHDOG, GUESS,
	"{who} lost quorum and then rebooted: a watchdog reset it, or it was fenced")
VARIANT(HA_CLIENT_DIED, WATCHDOG, CERTAIN, "{who} reset itself through the HA watchdog of Proxmox VE, because an HA "
	"service had ended without closing that",
	.doubt = "The messages of pve-ha-lrm and pve-ha-crm just before may show why it crashed or was killed.")
NOTE(RESET_FOR_QUORUM, .summary = "{before}, because it had lost quorum")
NOTE(RESET_FOR_DISK, .summary = "{before}, because sbd could not read its disk")
NOTE(RESET_AFTER_STOP, .summary = "{before}, after its corosync had been stopped", .doubt = "If this was a shutdown "
	"of the machine, it may have hung.")
NOTE(RESET_NOT_LOGGED, .doubt = "A watchdog's last message rarely reaches the disk. The node may instead have "
	"crashed, or been [reset by hand{?proxmox}|fenced]. The event log of its BMC, and the logs of the other "
	"nodes, would settle it.")
NOTE(QUORUM_TOO_LATE,
	.doubt = "It had lost quorum shortly before. Quorum returned, but perhaps too late for the watchdog.")
NOTE(SUSPECT_STALL, .doubt = "These logs show no loss of quorum just before it, so suspect the stall. Slow or "
	"failing storage is its usual cause.")
NOTE(NO_QUORUM_LOSS,
	.doubt = "These logs show no loss of quorum just before it. corosync's whole log would show one.")
NOTE(WAITED_FOR_DEVICE, .effect = "corosync was waiting for the quorum device. Without a disk, sbd resets the node "
	"if the device's sync_timeout exceeds the watchdog timeout.")
NOTE(SLOW_NEW_RING, .effect = "The token had been lost. With these timeouts, a new ring takes {time}, during which "
	"the HA services hang. votesim explore corosync.conf simulates timeouts that are short enough.")

/* ---- joins, quorum and its device ---- */
VARIANT(DEVICE_UNREACHABLE, DEVICE_LOST, CERTAIN, "{who} could not connect to its quorum device's server",
	.doubt = "corosync-qdevice-tool -s on the node, and the log of corosync-qnetd on the server, would show why.")
VARIANT(DEVICE_LOST, DEVICE_LOST, CERTAIN, "{who} lost contact with its quorum device or that device's server",
	.doubt = "corosync-qdevice-tool -s on the node, and the log of corosync-qnetd on the server, would show why.")
NOTE(DEVICE_AT_START, .summary = "{before} while it started, which is harmless if it succeeded later", .doubt =
	"corosync-qdevice tries again, and logs no success. corosync-qdevice-tool -s shows whether it is connected.")
VARIANT(OTHER_CONFIG, OLD_CONFIG, CERTAIN, "corosync on {who} exited, because another node has a higher "
	"config_version", .doubt = "Which file is right? Compare /etc/corosync/corosync.conf on all nodes.")
VARIANT(NEWER_CONFIG, OLD_CONFIG, CERTAIN, "corosync on {who} exited, because it has config_version {n} where "
	"another node runs with {m}")
VARIANT(OLDER_CONFIG, OLD_CONFIG, CERTAIN, "{who} had an old corosync.conf, with config_version {n} where another "
	"node has {m}, so its corosync exited")
NOTE(AT_EVERY_START, .effect = "It does so at every start with that file, as soon as it meets the other nodes.")
/* n: it exited. */
VARIANT(CONFIG_REFUSED, BAD_CONFIG, CERTAIN, "corosync on {node} refused its configuration[, and exited{?n}]: "
	"\"{name}\"", .doubt = "votesim check corosync.conf usually names the line.")
VARIANT(PACKETS_REJECTED, NOT_JOINED, CERTAIN,
	"{who} rejects packets from {place}, an address that is not in its nodelist",
	.doubt = "Either the nodes' files differ, a node sends from another address than its ring address, or a "
	"removed node still runs. The corosync.conf of each node would settle it.")
VARIANT(PACKETS_UNREADABLE, WRONG_KEY, LIKELY, "{who} receives packets that it cannot decrypt or parse, as from a "
	"sender with another authkey, cipher, transport or major version")
NOTE(TWO_VERSIONS, .doubt = "These logs are of both corosync 2 and 3, which cannot form one cluster. corosync -v on "
	"each node would confirm that.")
/* n: some node is kept out. */
NOTE(COMPARE_KEYS, .doubt = "[The line does not show what differs. {?n}|The sender may also belong to another "
	"cluster, or be a port scanner, which is harmless. ]sha256sum /etc/corosync/authkey and the totem section on "
	"each node would settle it.")
VARIANT(NO_RING, NOT_JOINED, LIKELY, "{who} cannot form a ring: some of corosync's packets never arrive",
	.doubt = "A firewall on this node or on one that it hears, or blocked multicast, is the usual cause. tcpdump "
	"udp port 5405 on both ends would settle it.")
VARIANT(LONE_START, NOT_JOINED, LIKELY, "{who} started")
NOTE(LINK_BUT_NO_RING, .summary = "{before}, and its log shows a working link, but no ring with another node after "
	"that", .doubt = "Small packets reach that peer. The path may drop large ones, or the nodes' files may "
	"differ. ping -M do -s SIZE, and the corosync.conf and log of each node, would settle it.")
/* n: it planned a fencing, so it may have had quorum. */
NOTE(MET_NOBODY,
	.summary = "{before}, and its log shows [no other node{?n}|neither another node nor quorum] after that")
NOTE(WAITS_FOR_ALL, .summary = "{before}; because of wait_for_all or two_node, it waits until it has seen all nodes")
NOTE(OUTAGE_MAY_LAST, .doubt = "The network outage from before its start may still last, or the other side may be "
	"off. {path_check} would settle it.")
NOTE(LOG_MAY_END_EARLY, .doubt = "The log may just end too early. {before}")
NOTE(SOMETHING_IN_THE_WAY, .doubt = "[{peer} seems to be running, so|The status output shows corosync running on "
	"node {n}, so{?n}|The others may be down, or] [another authkey, {?key}]a wrong address or a firewall may be "
	"in the way. {path_check} and the corosync.conf and log of each node would settle it.")
NOTE(NODELIST, .effect = "In corosync.conf, for {place}: {name}")
VARIANT(EXITED_UNEXPLAINED, CRASH, CERTAIN, "corosync on {who} exited with an error", .doubt = "votesim does not "
	"recognize a reason in these logs. corosync's last lines before the exit usually state it.")
NOTE(SBD_HEALTHY, .effect = "{who} passed that check of sbd again [{time} {?timed}]later.")
NOTE(WATCHDOG_FED, .effect = "{who} fed its watchdog again [{time} {?timed}]later.")
NOTE(QUORUM_GAINED, .effect = "{who} gained quorum [{time} {?timed}]later.")
NOTE(COROSYNC_RAN, .effect = "{who} ran corosync [{time} {?timed}]later.")
NOTE(RESOURCE_STARTED, .effect = "That had ended [{time} {?timed}]later, when {name} started on {place}.")
NOTE(FENCING_SWITCHED, .effect = "Fencing was [enabled{?n}|disabled] [{time} {?timed}]later.")
NOTE(MEMBER_AGAIN, .effect = "{who} was a member again later.")
NOTE(MEMBER_IN_STATUS, .effect = "The status output shows {who} as a member again.")
NOTE(RING_AFTERWARDS, .effect = "After the last such message, {who} formed a ring, so this may have been repaired.")

/* ---- status output ---- */
VARIANT(BLOCKED_BY_WAIT_FOR_ALL, NO_QUORUM, CERTAIN, "{who} [had{?ended}|has] no quorum because of wait_for_all, "
	"which two_node turns on: since its start, it [had{?ended}|has] not seen all nodes")
VARIANT(BLOCKED_WITH_VOTES, NO_QUORUM, GUESS, "{who} [had{?ended}|has] enough votes but no quorum: a tie breaker or "
	"wait_for_all may [have withheld{?ended}|withhold] it")
VARIANT(TOO_FEW_VOTES, NO_QUORUM, CERTAIN, "{who} [had no quorum: it had {n} of {m} votes, and needed{?ended}|has no "
	"quorum: it has {n} of {m} votes, and needs] {k}")
NOTE(NO_DEVICE_VOTE, .summary = "{before}; the quorum device gives no vote")
NOTE(OTHERS_MISSING, .doubt = "This output does not show why the other nodes are missing: they may be down, or be "
	"cut off by the network, a firewall[, another authkey{?key}] or a wrong address. corosync's log of each node "
	"would settle it.")
NOTE(PEER_RUNS, .doubt = "The status output shows corosync running on [node {n}{?n}|at least one of "
	"them{?several}|that node], so the network, a firewall[, another authkey{?key}] or a wrong address may be in "
	"the way. Check UDP port 5405 between the nodes, and compare their corosync.conf.")
NOTE(QUORATE_IN_LATER_STATUS, .effect = "Other status output shows it in a later ring, with quorum.",
	.doubt = "The output does not show why the votes were missing. corosync's log of each node would.")
VARIANT(DEVICE_WITHOUT_VOTE, DEVICE_LOST, CERTAIN, "the quorum device gives no vote",
	.doubt = "corosync-qdevice may not be running, or not reach its server on TCP port 5403. "
	"corosync-qdevice-tool -s and its log would settle it.")
VARIANT(ONE_LINK_DISCONNECTED, LINK_FAILURE, CERTAIN,
	"link {n} of {node}[ to {nodes} is down; another link works| is down]",
	.doubt = "Check that link's addresses, cable and switch port, and UDP port 5405 plus the link's number in "
	"the firewall.")
VARIANT(PEERS_DISCONNECTED, UNKNOWN, GUESS, "link {n} of {node}[ to {nodes}] is down",
	.doubt = "corosync may not be running there, or a firewall[, another authkey{?key}] or a wrong address is in "
	"the way. That node's log would settle it.")
NOTE(CHECK_RING, .doubt = "Check that ring's addresses, cable and switch port, and its mcastport in the firewall. A "
	"slow or saturated ring is marked faulty too.")
VARIANT(OLDER_CONFIG_IN_STATUS, OLD_CONFIG, LIKELY, "{node} has an older corosync.conf than {peer}, with "
	"config_version {n} instead of {m}", .doubt = "A node without contact gets no new file, so this can also be "
	"the result of an outage. Comparing /etc/corosync/corosync.conf of both would settle it.")

/* ---- excerpts without a cause ---- */
#define WHOLE_JOURNAL \
	"The whole journal of each node, from two minutes before, would show the cause."
#define NO_STOP \
	"started corosync again, and these logs show no stop before that: it may have crashed or been fenced"
VARIANT(QUORUM_LOST, UNKNOWN, GUESS, "{who} lost quorum", .doubt = WHOLE_JOURNAL)
VARIANT(QUORUM_LOST_AT_RELOAD, NO_QUORUM, LIKELY, "{who} lost quorum when corosync.conf was reloaded",
	.doubt = "The new file probably expects more votes, as when a node is added that has not joined yet. "
	"corosync-quorumtool -s, and the log of a new node, would settle it.")
NOTE(QUORUM_RETURNED, .effect = "Quorum returned [{time} {?timed}]later.")
VARIANT(PEER_SHUT_DOWN, CLEAN_STOP, CERTAIN, "{who} left the cluster after its Pacemaker had been shut down")
VARIANT(PEER_LEFT, UNKNOWN, GUESS, "{who} left the cluster", .doubt = WHOLE_JOURNAL)
VARIANT(PEER_LOST, UNKNOWN, GUESS, "{node} lost {name}: either that node left, or it was itself cut off or paused",
	.doubt = WHOLE_JOURNAL)
VARIANT(PEERS_LOST, UNKNOWN, GUESS,
	"{node} lost {name} at once: either they left, or it was itself cut off or paused", .doubt = WHOLE_JOURNAL)
VARIANT(PEERS_FAILED, UNKNOWN, GUESS, "{who} stopped answering", .doubt = WHOLE_JOURNAL)
NOTE(OWN_RESTART, .effect = "Later, {who} " NO_STOP ".")
VARIANT(REBOOTED, UNKNOWN, GUESS,
	"{node} rebooted; these logs show no shutdown and no trouble in the cluster before that",
	.doubt = WHOLE_JOURNAL)
VARIANT(NO_WORKING_LINK, UNKNOWN, GUESS,
	"{node} has no working link to some nodes, which is normal only just after a start, or if they are stopped",
	.doubt = WHOLE_JOURNAL)
VARIANT(HA_LOCK_LOST, UNKNOWN, GUESS,
	"{node} stopped feeding its HA watchdog, which resets it within a minute unless that resumes",
	.doubt = WHOLE_JOURNAL)
VARIANT(SBD_UNHEALTHY, UNKNOWN, GUESS, "{node} was found unhealthy by its sbd, which resets it if that lasts, unless "
	"it can still read its sbd disks", .doubt = WHOLE_JOURNAL)
VARIANT(KERNEL_STALL, UNKNOWN, GUESS, "{node} had a stall in its kernel", .doubt = WHOLE_JOURNAL)
VARIANT(PROCESS_PAUSE, UNKNOWN, GUESS, "{node} may not have run its corosync for a moment: rings that form in quick "
	"succession give the same message", .doubt = WHOLE_JOURNAL)
VARIANT(CPG_RETRIES, UNKNOWN, GUESS,
	"{node} had to retry sending through corosync, which delays or blocks writes to /etc/pve",
	.doubt = WHOLE_JOURNAL)
VARIANT(POWER_KEY, UNKNOWN, GUESS,
	"{node} had its power button pressed: by hand, by a hypervisor, or by a fencing device",
	.doubt = WHOLE_JOURNAL)
VARIANT(PVE_READ_ONLY, UNKNOWN, GUESS, "{node} has no quorum, so /etc/pve is read-only and guests do not start",
	.doubt = WHOLE_JOURNAL)
VARIANT(NO_COROSYNC, UNKNOWN, GUESS, "{node} has no running corosync, or its programs cannot reach it, which is "
	"normal only for the first seconds of a boot", .doubt = WHOLE_JOURNAL)
VARIANT(CPG_FAILS, UNKNOWN, GUESS, "{node} could not send through corosync, so writes to /etc/pve failed",
	.doubt = WHOLE_JOURNAL)
VARIANT(DEVICE_NOT_STARTED, UNKNOWN, GUESS, "{node} failed to start corosync-qdevice", .doubt = WHOLE_JOURNAL)
VARIANT(COROSYNC_NOT_STARTED, UNKNOWN, GUESS, "{node} failed to start corosync", .doubt = WHOLE_JOURNAL)
VARIANT(RESTARTED, UNKNOWN, GUESS, "{node} " NO_STOP, .doubt = WHOLE_JOURNAL)
VARIANT(UNKNOWN_MESSAGE, UNKNOWN, GUESS,
	"{node} logged a warning or error that votesim [cannot explain{?m}|does not know][, {n} times{?n}]: \"{name}\"",
	.doubt = "Such a line may be harmless, or state the cause. The whole journal of each node, from two minutes "
	"before, may show more.")
VARIANT(CARD_HANG, NETWORK, CERTAIN, "a network card of {node} stopped sending", .doubt = WHOLE_JOURNAL)
VARIANT(WAITING, NO_QUORUM, CERTAIN, "{node} [had{?ended}|has] no quorum: because of wait_for_all or two_node, it "
	"[waited until it had{?ended}|waits until it has] seen all nodes", .doubt = WHOLE_JOURNAL)
VARIANT(OFFLINE, UNKNOWN, GUESS, "Pacemaker shows {name} as offline",
	.doubt = "Its cluster services may be stopped. If each node shows the other as offline, they do not reach "
	"each other, and without fencing a resource can run on both. corosync-quorumtool -s on each would settle it.")
VARIANT(IN_STANDBY, RESOURCE, CERTAIN, "{name} is in standby, so Pacemaker places no resources on it")
VARIANT(PENDING, RESOURCE, CERTAIN, "{name} is pending: its corosync is a member, but its Pacemaker has not joined, "
	"so it gets no resources", .doubt = "That is normal for a moment after a start. systemctl status pacemaker "
	"on that node would settle it.")
VARIANT(DISABLED, RESOURCE, CERTAIN, "{name} is disabled (target-role=Stopped), so Pacemaker does not start it")
VARIANT(PUT_IN_STANDBY, RESOURCE, CERTAIN,
	"[{peer}|node {n}] was put in standby, in which Pacemaker places no resources on it")
VARIANT(BANNED, RESOURCE, CERTAIN, "{name} was banned from {place} by a command, which leaves a constraint behind")
VARIANT(NOT_RUNNING, RESOURCE, CERTAIN, "{name} was not running on {place} when its monitor checked it",
	.doubt = "That is a failure unless the resource was meant to be stopped there. The log of Pacemaker's DC "
	"would settle it.")
VARIANT(STOPPED_FOR_NO_NODE, RESOURCE, CERTAIN, "{name} was to be stopped, because Pacemaker found no node for it",
	.doubt = "It may be disabled, its nodes may be in standby or shutting down, or a constraint may exclude "
	"them, as with a ping attribute. crm_simulate -Ls shows the scores.")
VARIANT(LATE_QUORUM, NO_QUORUM, CERTAIN,
	"{node} gained quorum only {time} after its start: until then, its ring had just {nodes}",
	.doubt = "The logs of the other nodes would show whether they were down or could not be reached.")
NOTE(STANDBY_IN_STATUS,
	.effect = "From the status output: {name} is in standby, so Pacemaker places no resources on it.")

/* ---- what else happened at that time ---- */
#define THEN \
	" on {who} around that time."
NOTE(AROUND_BACKUP, .effect = "A backup or snapshot began" THEN)
NOTE(AROUND_CRON_BACKUP, .effect = "A cron job whose command contains \"backup\" started" THEN)
NOTE(AROUND_MIGRATION, .effect = "The migration of a guest began" THEN)
NOTE(AROUND_STALL, .effect = "The kernel reported a stall" THEN)
NOTE(AROUND_SLOW_HA_LOOP, .effect = "An HA service reported that it had been held up" THEN)
NOTE(AROUND_CPG_FAILS, .effect = "The HA services wait for pmxcfs, which failed to send its messages" THEN)
NOTE(AROUND_HIGH_LOAD, .effect = "Pacemaker reported a high load" THEN)
NOTE(AROUND_LOW_MEMORY, .effect = "The kernel ran out of memory" THEN)
NOTE(AROUND_HARDWARE_ERROR, .effect = "The kernel reported a hardware error" THEN)
NOTE(AROUND_NETWORK_RESTART, .effect = "The network service was reloaded or stopped" THEN)
NOTE(AROUND_LEASE_LOST, .effect = "A DHCP lease was lost" THEN)
NOTE(AROUND_FIREWALL_COMMAND, .effect = "The firewall was changed or reloaded" THEN)
NOTE(AROUND_HOST_MAINTENANCE, .effect = "As during maintenance of the host, Hyper-V or Azure withdrew the "
	"accelerated network interface" THEN)
NOTE(AROUND_BRIDGE_LOOP, .effect = "A bridge reported a possible network loop" THEN)
NOTE(AROUND_STORAGE_PATH, .effect = "The kernel reported trouble with the storage" THEN)
NOTE(AROUND_DRBD_OUTDATED, .effect = "For lack of up-to-date data, DRBD refused to become primary" THEN)
NOTE(AROUND_RESERVATION_LOST, .effect = "As after fence_scsi or fence_mpath, the storage refused access" THEN)
NOTE(AROUND_SCSI_WATCHDOG,
	.effect = "A watchdog script, which reboots a node that is fenced from its storage, reported a failure" THEN)
NOTE(AROUND_SELF_FENCING, .effect = "With diskless sbd, a node without quorum resets itself through its watchdog. "
	"Pacemaker's wait for that was logged" THEN)
NOTE(AROUND_SBD_NEEDS_PEER,
	.effect = "With two_node, sbd needs either the peer or its disks. It reported the peer missing" THEN)
NOTE(AROUND_STATEFUL_MERGE, .effect = "DLM does not take back a node that rejoins without a restart. dlm_controld "
	"reported such a stateful merge" THEN)
NOTE(AROUND_GUEST_FROZEN, .effect = "Frozen guests wait for their node; with shutdown_policy=migrate they move "
	"instead. The HA manager froze a guest, as logged" THEN)
NOTE(AROUND_WAITING, .effect = "Because of wait_for_all or two_node, corosync waited for all nodes" THEN)

/* ---- how an incident shows one that has become part of it ---- */
NOTE(PART_AS_EFFECT, .effect = "[From the status output:{?status}|In addition,] {part}.")
NOTE(PART_AS_PAST_STATUS, .effect = "From the status output of that time: {part}.")
NOTE(PART_AS_OUTCOME, .summary = "{before}; {part}")
NOTE(PART_AS_REASON, .summary = "{part}; {before}", .doubt = "[{?certain}|{before}]")
NOTE(NO_NODE_MEANWHILE, .effect = "Meanwhile, Pacemaker found no node for some resources, or kept them off a node "
	"where they had failed.")
NOTE(PART_AS_PRELUDE, .effect = "Before that, {part}.")
NOTE(DOUBT_OF_PART, .doubt = "[{before} {part}|{before}|{part}]")
NOTE(PART_WITH_DOUBT, .summary = "{before}; {part}", .doubt = "[{before} {part}|{before}|{part}]")
NOTE(SAME_EPISODE, .has_part_effects = true)
NOTE(QUORUM_POLICY,
	.effect = "Without quorum, Pacemaker by default stops the resources in its partition, and fences no node.")
NOTE(STALE_VIEW, .effect = "Afterwards, its Pacemaker took {name} for failed, and could not fence it.")
NOTE(LATER_RETRANSMITS, .effect = "More retransmissions followed later.")
VARIANT(FENCED_FOR_PART, FENCING, LIKELY, "{part}; then that node was fenced",
	.doubt = "The line \"will be fenced\" on Pacemaker's DC would confirm that this was the reason.")
NOTE(NO_DEVICE_FOR_IT, .summary = "{before}; no device can fence it", .doubt = "{part}")
NOTE(DISK_BEFORE_RESET, .summary = "{before}; before that, sbd could not read its disk")
NOTE(LONE_START, .summary = "{before}; {node} started, and its log shows no ring with another node")
NOTE(SAME_IN_OTHER_LOG, .summary = "{before}; the log of {node} shows the same")

/* ---- simulated advice ---- */
#define FAULT \
	"[this pause{?paused}|this outage{?measured}|an outage] of {time}"
#define LONGER_TOKEN \
	"With token: {n} (now {m}[, presumably{?assumed_token}]) " FAULT " passes. A node that has really failed is then " \
	"noticed after {other_time} instead of {detection}."
NOTE(LONGER_TOKEN, .prevention = LONGER_TOKEN)
NOTE(LONGER_TOKEN_UNLESS_PROXMOX,
	.prevention = LONGER_TOKEN " If this is Proxmox VE, that is too long for its HA watchdog.")
NOTE(REMOVE_CONSENSUS,
	.prevention = "That assumes that consensus is removed from the file, so that it grows with token.")
NOTE(LITTLE_MARGIN, .prevention = "That token leaves little margin, so a real cluster may need a longer one.")
NOTE(HEARTBEATS, .prevention = HEARTBEAT_RELOAD_WARNING)
NOTE(COEFFICIENT, .prevention = "That assumes token_coefficient: {n}, which the timeouts in the log suggest, and "
	"which new Proxmox VE clusters have.")
NOTE(OTHER_TIMEOUTS, .prevention = "The simulation leaves out [{?proxmox}|sbd and ]any quorum device, whose timeouts "
	"must fit the token.")
NOTE(NO_TOKEN_HELPS, .prevention = "A longer timeout is no remedy: even with token: {n} " FAULT " drops the node[, "
	"and with HA, its watchdog allows no more{?proxmox}].")
NOTE(MAY_OUTLAST_CARRIER, .prevention = "The outage may have outlasted the {time} for which the interface was down: "
	"a switch port with STP forwards only later.")
NOTE(SECOND_LINK, .prevention = "[Only if it was the network: w{?guess}|W]ith a second link (ring1_addr) through "
	"another card and switch, [all nodes stay members{?dropped}|the cluster continues over the other] when the "
	"first one fails.")
NOTE(TIE_BREAKER, .effect = "With auto_tie_breaker, only the half with the tie-breaking node, by default the lowest "
	"id, has quorum.")
/* n: the missing nodes are down. name: the settings that corosync refuses beside a device. */
NOTE(QUORUM_DEVICE, .prevention = "With a quorum device (model: net, votes: 1, algorithm: ffsplit, and qnetd on "
	"another machine)[ instead of {name}], [the rest{?n}|one side] keeps quorum[{?conf}|, if the cluster has "
	"only {m} nodes].[{?proxmox}| sbd is not simulated: " SBD_AGAINST_DEVICE ".]")
/* clang-format on */
#undef VARIANT
#undef NOTE
