/* Every rule of the judge: what must hold, and who says so. */
#include "sim/judge/check.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/rules.h"

#define MAN_5 "votequorum(5): "
#define MAN_START "votequorum_trackstart(3): "
#define MAN_INIT "votequorum_initialize(3): "
#define MAN_INFO "votequorum_getinfo(3): "

const struct rule check_rules[] = {
	[RULE_I1] = {"I1", RULE_ALWAYS, "At most one component is quorate once the cluster has settled.",
		     MAN_5 "ensuring that only when a majority of the votes are present, cluster operations are "
			   "allowed to proceed"},
	[RULE_I2] = {"I2", RULE_ALWAYS,
		     "Members of one ring agree on quorate, on who is a member, and on the votes of each.",
		     "votequorum_overview(3): external interface to the vote-based quorum service of the "
		     "cluster"},
	[RULE_I3] = {"I3", RULE_ALWAYS,
		     "A tie breaker never gives quorum to one side while the other side can reach quorum by its own "
		     "votes.",
		     MAN_5 "the cluster can suffer up to 50% of the nodes failing at the same time"},
	[RULE_I4] = {"I4", RULE_ALWAYS, "A node's quorum is the number of votes that its configuration requires.",
		     MAN_5 "simple majority calculation (50% of the votes + 1)"},
	[RULE_I5] = {"I5", RULE_ALWAYS,
		     "Outside a sync, getinfo, the last quorum notification and corosync's quorum service agree "
		     "about quorum.",
		     MAN_START "every time the quorum status changes the notification is queued"},
	[RULE_I6] = {"I6", RULE_ALWAYS, "Expected votes decrease only for a documented reason.",
		     MAN_5 "the general behaviour of votequorum is to never decrease expected votes or quorum"},
	[RULE_I7] = {"I7", RULE_EVENTUALLY,
		     "A partition with a majority of the configured votes is quorate, unless a setting "
		     "may withhold quorum.",
		     MAN_5 "to switch a cluster from inquorate to quorate as soon as possible"},
	[RULE_I8] = {"I8", RULE_ALWAYS,
		     "Ring sequence numbers increase at every node, and a ring has the same members at each of them.",
		     "observed: two-node (rings 5, 9, 13, 17, 21, after a restart 26)"},
	[RULE_I9] = {"I9", RULE_ALWAYS,
		     "A nodelist notification is sent once per sync, a quorum notification only outside a sync.",
		     MAN_INIT "the 'nodelist' callback is sent at the start of a cluster state transition; the "
			      "'quorum' callback is sent after it has completed"},
	[RULE_I10] = {"I10", RULE_ALWAYS,
		      "A client that has not subscribed, or has disconnected, gets no notifications.",
		      "votequorum_trackstop(3): disable callbacks notification; votequorum_finalize(3): no more "
		      "callbacks will be dispatched"},

	[RULE_SNAPSHOT] = {"snapshot", RULE_ALWAYS,
			   "trackstart with CURRENT or CHANGES queues one nodelist and one quorum notification for "
			   "its connection before it returns, even with EXIST; other flags queue nothing.",
			   "observed: flags-all-values (steps 1 to 9, 13, 14, 17)"},
	[RULE_TRACKSTART_REPLY] = {"trackstart-reply", RULE_ALWAYS,
				   "trackstart returns OK, or EXIST if the connection is already tracking.",
				   "observed: flags-all-values (steps 12 to 20)"},
	[RULE_TRACKSTOP_REPLY] = {"trackstop-reply", RULE_ALWAYS,
				  "trackstop returns OK if the connection is tracking, otherwise NOT_EXIST.",
				  "observed: flags-all-values (steps 22 to 30)"},
	[RULE_CONTEXT] =
		{"tracker-context", RULE_ALWAYS,
		 "A notification has the context of its tracker; a snapshot has the one given to trackstart.",
		 MAN_START "the context option allows one to set a tracking context"},
	[RULE_EVERY_TRACKER] = {"every-tracker", RULE_ALWAYS, "Every tracker on the node is notified of a change.",
				MAN_START "every time ... changes, the notification is queued"},
	[RULE_NEWEST_FIRST] = {"newest-first", RULE_ALWAYS, "Trackers are notified once each, newest first.",
			       "undocumented: how corosync 3.1.7 serves them"},
	[RULE_SAME_NEWS] = {"same-news", RULE_ALWAYS, "All trackers on a node get the same notification.",
			    "observed: flags-expected-votes-change (step 9)"},

	[RULE_IN_ORDER] = {"in-order", RULE_ALWAYS,
			   "A connection's notifications are delivered in order, exactly once.",
			   MAN_START "the notification is dispatched via votequorum_dispatch()"},
	[RULE_IN_DISPATCH] = {"in-dispatch", RULE_ALWAYS, "Callbacks are called inside votequorum_dispatch() only.",
			      MAN_INIT "the callback is called from the votequorum_dispatch() function"},
	[RULE_NULL_CALLBACK] = {"null-callback", RULE_ALWAYS,
				"A notification whose callback is NULL is dropped, any other is delivered.",
				MAN_INIT "the callbacks argument"},
	[RULE_DISPATCH_COUNT] = {"dispatch-count", RULE_ALWAYS,
				 "Dispatch delivers as many notifications as its type specifies.",
				 "votequorum_dispatch(3): the dispatch values have the following meanings"},
	[RULE_NODELIST_EACH_RING] = {"nodelist-each-ring", RULE_ALWAYS,
				     "In each sync, trackers get the new node list first.",
				     MAN_INIT "the 'nodelist' callback is sent at the start of a cluster state "
					      "transition"},
	[RULE_QUORUM_EACH_RING] =
		{"quorum-each-ring", RULE_ALWAYS,
		 "A quorum notification is sent after each sync, whether quorum has changed or not, "
		 "and when quorum changes outside a sync.",
		 MAN_INIT "the 'quorum' callback is sent after the cluster state transition has "
			  "completed"},
	[RULE_QUORUM_ON_CHANGE] = {"quorum-on-change", RULE_ALWAYS,
				   "Outside a sync, a quorum notification is sent only when quorate has changed.",
				   MAN_INIT "quorum callbacks will not be sent for qdevice up and down events unless "
					    "they affect quorum"},
	[RULE_PRIMARY_TOLD] = {"primary-told", RULE_ALWAYS,
			       "corosync's quorum service is notified of the result of each sync.",
			       "votequorum_overview(3): receive notifications of quorum state changes"},

	[RULE_NODELIST] = {"nodelist", RULE_ALWAYS,
			   "A nodelist notification has the id of the current ring, and its members.",
			   MAN_INIT "contains the new ring_id and only the list of nodes that are included in the "
				    "sync state"},
	[RULE_NODE_STATES] = {"node-states", RULE_ALWAYS,
			      "A quorum notification lists every known node once: members of the ring as members, "
			      "the others as dead.",
			      MAN_INIT "a list of all nodes known to votequorum (whether up or down) and their "
				       "state"},
	[RULE_NODE_ORDER] =
		{"node-order", RULE_ALWAYS,
		 "The list of nodes is sorted by id, but the node itself comes last, and the device after it.",
		 "observed: flags-all-values (2 3 1 at node 1, 1 3 2 at node 2); quirk record-order"},
	[RULE_DEVICE_LISTED] = {"device-listed", RULE_ALWAYS,
				"Node id 0 is in the list exactly while the node's own device is registered.",
				MAN_INIT "as well as information about the quorum device attached (if any)"},
	[RULE_EXPECTED_VOTES_TOLD] =
		{"expected-votes-told", RULE_ALWAYS,
		 "Trackers are notified when expected votes change, with the value that getinfo then returns.",
		 MAN_INIT "every time the expected votes are changed, the callback is called"},

	[RULE_MAJORITY] = {"majority", RULE_ALWAYS, "A partition is quorate if and only if its votes reach quorum.",
			   MAN_5 "as soon as 5 (or more) nodes are visible to each other, the partition becomes "
				 "quorate"},
	[RULE_TWO_NODE] = {"two-node", RULE_ALWAYS, "With two_node and at most two members quorum is 1.",
			   MAN_5 "enabling two_node: 1, quorum is set artificially to 1"},
	[RULE_WAIT_FOR_ALL] = {"wait-for-all", RULE_ALWAYS,
			       "With wait_for_all, a node first becomes quorate only after it has seen all nodes at "
			       "once, or by joining a quorate member.",
			       MAN_5 "the cluster will be quorate for the first time only after all nodes have been "
				     "visible at least once at the same time"},
	[RULE_TIE_BREAKER] = {"tie-breaker", RULE_ALWAYS,
			      "A partition with half of the votes is quorate only if it has the tie-breaker node.",
			      MAN_5 "the set of nodes that are still in contact with the node that has the lowest "
				    "nodeid will remain quorate"},
	[RULE_LAST_MAN] =
		{"last-man-standing", RULE_ALWAYS,
		 "When nodes are lost, the quorate partition lowers expected votes and quorum to the nodes that "
		 "are left, after last_man_standing_window and not earlier.",
		 MAN_5 "after last_man_standing_window timer expires, expected_votes and quorum are "
		       "recalculated"},
	[RULE_DEVICE_VOTES] = {"device-votes", RULE_ALWAYS,
			       "The device's votes count at a node exactly while the device casts them there.",
			       "votequorum_qdevice_poll(3): if cast_vote is 1 then the votes for the device are "
			       "included in the quorum calculation"},
	[RULE_EXTRA_INFO] =
		{"extra-info", RULE_ALWAYS,
		 "With corosync: 3.2.0, a device's extra information reaches every tracker when it is set or "
		 "cleared, at each new ring, and at the end of a snapshot. What was set can be read on every member "
		 "of the ring.",
		 "corosync 3.2.0: votequorum_set_qdevice_extra_info"},
	[RULE_MASTER_WINS] =
		{"master-wins", RULE_ALWAYS,
		 "With master_wins a node is quorate exactly when a member has a device that votes and wins.",
		 "votequorum_qdevice_master_wins(3): any node with an active qdevice that also has "
		 "master_wins set becomes quorate"},
	[RULE_VOTES] = {"votes", RULE_ALWAYS,
			"A node's votes are those configured, until setvotes or a reload changes them.",
			MAN_5 "quorum_votes; votequorum_setvotes(3)"},
	[RULE_EXPECTED_VOTES] = {"expected-votes", RULE_ALWAYS,
				 "Expected votes are those configured, raised to the votes present, or set.",
				 MAN_5 "the quorum.expected_votes value will override the one calculated from the "
				       "nodelist; internal expected_votes is automatically set to 13"},
	[RULE_CONFIGURATION] = {"configuration", RULE_ALWAYS,
				"corosync refuses configurations that contradict themselves, and no others.",
				"observed: refuse-two-node-and-device, refuse-device-and-atb, "
				"refuse-device-without-votes, refuse-atb-lms-odd"},
	[RULE_DEVICE_HOLDS] =
		{"device-holds-sync", RULE_ALWAYS,
		 "A sync ends only when each member's live device has polled, its sync_timeout has expired, or its "
		 "daemon is being stopped.",
		 "votequorum_overview(3): corosync stands in synchronization phase until qdevice on all "
		 "nodes votes or timeout expires"},

	[RULE_ONE_PART] =
		{"one-part", RULE_ALWAYS,
		 "The quorum server gives its vote to one partition, and withdraws it before giving it to another.",
		 "corosync-qdevice(8): it provides exactly one vote to the partition with the highest number "
		 "of active nodes"},
	[RULE_DOWNSCALE] = {"downscale", RULE_ALWAYS,
			    "With allow_downscale a clean stop lowers expected votes to the votes that are left, and "
			    "quorum with them, but not below what the configured expected votes require.",
			    MAN_5
			    "both expected votes and quorum are recalculated when a node leaves the cluster in a "
			    "clean state down to configured expected_votes"},
	[RULE_NO_ABORT] = {"no-abort", RULE_ALWAYS, "No daemon aborts.",
			   "corosync(8): the daemon runs until it is stopped"},

	[RULE_GETINFO] =
		{"getinfo", RULE_ALWAYS,
		 "getinfo succeeds for every known node, and returns the values that the other rules require.",
		 MAN_INFO "the members starting node_ hold information specific to the requested nodeid"},
	[RULE_SETEXPECTED] =
		{"setexpected", RULE_ALWAYS,
		 "setexpected refuses a value that is below the votes present or makes the cluster inquorate.",
		 "votequorum_setexpected(3): it is not possible to set expected votes up so that it "
		 "makes the cluster inquorate"},
	[RULE_SETVOTES] = {"setvotes", RULE_ALWAYS,
			   "setvotes refuses unknown nodes, and votes that make the cluster inquorate.",
			   "votequorum_setvotes(3): it is not possible to change the number of node votes such that "
			   "the cluster goes inquorate"},
	[RULE_QDEVICE] = {"qdevice-reply", RULE_ALWAYS,
			  "The qdevice calls return the error that their preconditions specify.",
			  "observed: qdevice-api-errors"},
	[RULE_HANDLE] = {"handle", RULE_ALWAYS,
			 "A call whose handle is not open returns BAD_HANDLE; when the daemon is gone, LIBRARY.",
			 "votequorum_finalize(3): the handle may not be used again by applications"},
	[RULE_FAULT_PASSED_ON] = {"fault-passed-on", RULE_ALWAYS,
				  "A library call returns any transport error to its caller.",
				  "votequorum_*(3): ERRORS"},
	[RULE_LIBRARY_CONTEXT] = {"library-context", RULE_ALWAYS,
				  "context_get returns what context_set stored, and nothing else touches it.",
				  "votequorum_context_set(3): will not be touched by the library"},

	[RULE_LIBQUORUM_LISTS] = {"libquorum-lists", RULE_ALWAYS,
				  "libquorum's nodelist has the members of the newest ring; its left and joined "
				  "lists give the difference from the previous one, and a restarted node is in both.",
				  "quorum_initialize(3): quorum_nodelist_fn_t; observed: corosync 3.1.7"},
	[RULE_LIBQUORUM_QUORATE] =
		{"libquorum-quorate", RULE_ALWAYS,
		 "libquorum delivers votequorum's latest quorum state, and the members of that ring.",
		 "quorum_trackstart(3); observed: corosync 3.1.7"},
	[RULE_LIBQUORUM_REPLY] =
		{"libquorum-reply", RULE_ALWAYS,
		 "quorum_trackstart returns EXIST if the connection is already tracking, quorum_trackstop always "
		 "returns OK, and quorum_getquorate returns votequorum's latest quorum state.",
		 "observed: corosync 3.1.7"},
	[RULE_MESSAGES] = {"messages", RULE_ALWAYS,
			   "A node broadcasts its state in each sync and on each change, and broadcasts the changes "
			   "that clients request.",
			   "undocumented: what all recordings have in common"},

	[RULE_SYNC_ENDS] = {"sync-ends", RULE_EVENTUALLY,
			    "Once the cluster has settled every sync has ended, unless a device holds it.",
			    MAN_INIT "the 'quorum' callback is sent after the cluster state transition has "
				     "completed"},
	[RULE_ANSWERED] = {"answered", RULE_EVENTUALLY,
			   "A running daemon answers each library call of a live client.",
			   "the manual page of the function, or corosync-cfgtool(8)"},
	[RULE_TRACKER_TOLD] = {"tracker-told", RULE_SOMETIMES, "At least one client gets a callback.",
			       MAN_START "enable callbacks notification"},
	[RULE_PROCESS_GROUP] =
		{"process-group", RULE_EVENTUALLY,
		 "Once a cluster of real daemons has settled, all members of a ring see the same processes in "
		 "a process group: those on the members, and no others.",
		 "cpg_overview(8): distributed closed process groups with virtual synchrony"},
	[RULE_ONE_RING] = {"one-ring", RULE_EVENTUALLY,
			   "Once a cluster of real daemons has had time to settle, nodes that reach each other and "
			   "the same other nodes are on one ring.",
			   "corosync.conf(5): merge, how long to wait before checking for a partition"},
	[RULE_RING_IN_TIME] = {"ring-in-time", RULE_ALWAYS,
			       "After a change, nodes that reach each other form a ring and finish its sync within "
			       "the time that their timeouts allow.",
			       "corosync.conf(5): token, the time spent detecting a failure; consensus; join; merge"},
	[RULE_LEAVE_AT_ONCE] =
		{"leave-at-once", RULE_ALWAYS,
		 "When a daemon stops cleanly, the others form a new ring without waiting for a timeout.",
		 "observed: corosync 3.1.7 announces its leave, and logs 'Failed to receive the leave "
		 "message' for nodes that did not"},
	[RULE_RING_HAS_CAUSE] =
		{"ring-has-cause", RULE_ALWAYS,
		 "A cluster keeps its ring until a node or the network changes, and keeps a silent "
		 "node until the token and consensus timeouts have expired.",
		 "corosync.conf(5): token, until a token loss is declared; "
		 "token_retransmits_before_loss_const, retransmits before forming a new configuration"},
	[RULE_RESTART_IS_SEEN] =
		{"restart-is-seen", RULE_ALWAYS,
		 "A daemon that restarts between two rings is seen to leave and to join, however quickly it is back.",
		 "observed: corosync 3.1.7 logs such a node both as joined and as left"},
	[RULE_SETTINGS] = {"settings-in-force", RULE_EVENTUALLY,
			   "After a start or a reload, a daemon's settings are those of its corosync.conf, with the "
			   "documented defaults and derived values.",
			   "cmap_keys(7): runtime.config.*, the values actually in use; corosync.conf(5)"},
	[RULE_NO_SPIN] = {"no-spin", RULE_EVENTUALLY, "A daemon that has nothing to do sleeps.",
			  "corosync.conf(5): hold, how long the token is held under low utilization"},
	[RULE_NO_STORM] = {"no-storm", RULE_ALWAYS,
			   "Real daemons send at the pace of the token, never flood the network, and become idle.",
			   "corosync.conf(5): hold, join and merge, the intervals between messages"},
	[RULE_NO_LOGGED_ERROR] = {"no-logged-error", RULE_ALWAYS,
				  "Until the first fault, totem, cpg, sync and cfg log no error. On the real core, "
				  "votequorum logs no unknown warning.",
				  "observed: corosync 3.1.7 logs none"},
	[RULE_NO_LEAK] = {"no-leak", RULE_ALWAYS, "On the real core, reloading the same file does not grow the heap.",
			  "observed: that of corosync 3.1.7 does not grow"},
	[RULE_FINALIZE_CLOSES] = {"finalize-closes", RULE_ALWAYS,
				  "A successful finalize closes the connection, unless a dispatch is still running.",
				  "votequorum_finalize(3): closes the connection"},
	[RULE_ASAN] = {"asan", RULE_ALWAYS, "AddressSanitizer reports no memory error in a real program.",
		       "gcc(1): -fsanitize=address, out-of-bounds and use-after-free bugs"},
	[RULE_UBSAN] = {"ubsan", RULE_ALWAYS, "UBSan reports no undefined behaviour in a real program.",
			"gcc(1): -fsanitize=undefined, undefined behavior at runtime"},
	[RULE_TSAN] = {"tsan", RULE_ALWAYS,
		       "ThreadSanitizer reports no data race or misuse of locks in a real program.",
		       "gcc(1): -fsanitize=thread, data race bugs"},

	[RULE_CPG_INTEGRITY] = {"cpg-integrity", RULE_ALWAYS,
				"A process group message is delivered as it was sent, and comes from a member of the "
				"receiver's current view.",
				"cpg_overview(3): deliver messages to members of that group"},
	[RULE_CPG_FIFO] =
		{"cpg-fifo", RULE_ALWAYS,
		 "While a sender stays in a receiver's view, its messages are delivered in the order of sending, "
		 "without a gap or a repeat.",
		 "cpg_mcast_joined(3): messages are guaranteed to be delivered in first sent first delivery order"},
	[RULE_CPG_DELIVERY] = {"cpg-delivery", RULE_EVENTUALLY,
			       "A message that libcpg has accepted is delivered to its sender and the other members: "
			       "before the sender leaves, or once the ring is stable.",
			       "cpg_mcast_joined(3): will be delivered to all subscribed processes in the system"},
	[RULE_CPG_AGREED_ORDER] =
		{"cpg-agreed-order", RULE_ALWAYS,
		 "Members of a process group that deliver the same two messages deliver them in the same order.",
		 "cpg_mcast_joined(3): the delivery will occur in the same order to all processes"},
	[RULE_CPG_VIRTUAL_SYNCHRONY] = {"cpg-virtual-synchrony", RULE_ALWAYS,
					"Members that stay on a ring together, or pass from it to the same next "
					"ring, get the same messages, joins and leaves on it.",
					"corosync_overview(7): uses the Totem extended virtual synchrony protocol"},
	[RULE_CPG_CONFCHG] =
		{"cpg-confchg", RULE_ALWAYS,
		 "Each confchg fits the view before it: who leaves was a member, who joins was not, the reasons are "
		 "true, and the processes of a node that was away leave and join again.",
		 "cpg_model_initialize(3): reason is an integer code indicating why the node joined/left the group"},
	[RULE_ONE_TOKEN] = {"one-token", RULE_ALWAYS, "A ring has one token: each recovery starts at most one.",
			    "corosync_overview(7): uses the Totem single ring protocol"},
	[RULE_TRACKING] = {"tracking", RULE_ALWAYS,
			   "The workload's trackers of libvotequorum and libquorum get the callbacks that their "
			   "flags promise, with the ring's members, and no others.",
			   "quorum_model_initialize(3): every time the voting configuration changes or the quorum "
			   "status changes the quorum callback is called"},
	[RULE_CALL_RESULT] = {"call-result", RULE_ALWAYS,
			      "While its daemon runs, each library call of the workload returns CS_ERR_TRY_AGAIN or "
			      "its documented result, with the right values.",
			      "cpg_*(3), cmap_*(3), quorum_*(3), votequorum_*(3): RETURN VALUE; cfg.h"},
	[RULE_CALL_COMPLETES] = {"call-completes", RULE_EVENTUALLY,
				 "Once the ring is stable, no library call of the workload blocks or keeps returning "
				 "CS_ERR_TRY_AGAIN, and each join and leave is confirmed.",
				 "quorum_*(3): CS_ERR_TRY_AGAIN, resource temporarily unavailable; cpg_leave(3): "
				 "expect to receive at least one confchg callback"},

	[RULE_CLIENT_CRASH] = {"crash", RULE_ALWAYS,
			       "No process of a client is killed by SIGSEGV, SIGABRT, SIGBUS, SIGFPE, SIGILL or "
			       "SIGTRAP, or exits in its handler of one.",
			       "signal(7): the signals of a program error"},
	[RULE_CLIENT_SPIN] = {"spin", RULE_ALWAYS, "No thread of a client loops without ever sleeping.",
			      "votequorum_fd_get(3): the descriptor is there to be used with poll(2)"},
	[RULE_CLIENT_HOT_RETRY] = {"hot-retry", RULE_ALWAYS,
				   "At most 100 calls or connection attempts of a client fail within 100 ms.",
				   MAN_INIT "CS_ERR_TRY_AGAIN, resource temporarily unavailable"},
	[RULE_CLIENT_DEAF] =
		{"deaf", RULE_EVENTUALLY,
		 "A client that lives on tracks or queries its node's state within its grace period after "
		 "each change, and rejoins its process groups.",
		 MAN_START "every time the quorum status changes the notification is queued"},
	[RULE_CLIENT_UNREAD] =
		{"unread", RULE_EVENTUALLY,
		 "A client reads the quorum and nodelist events of each tracking connection within its "
		 "grace period.",
		 "votequorum_dispatch(3): callbacks are delivered only by this call"},
	[RULE_CLIENT_LEAK] = {"leak", RULE_ALWAYS,
			      "The open descriptors of a client do not keep growing over three or more reconnections, or "
			      "equal changes.",
			      "votequorum_finalize(3): closes the connection"},
	[RULE_CLIENT_STUCK] = {"stuck", RULE_EVENTUALLY, "All processes of a client exit within 90 s after SIGTERM.",
			       "systemd-system.conf(5): DefaultTimeoutStopSec= is 90 s"},
	[RULE_NO_RESUME] = {"no-resume", RULE_EVENTUALLY,
			    "With `resumes`, some living instance holds the role once the cluster has been complete "
			    "and quorate for `within`.",
			    "votesim-scenario(5): needs_quorum"},
	[RULE_GIVES_UP] = {"gives-up", RULE_ALWAYS,
			   "With `check_exits`, a client does not exit after a single CS_ERR_TRY_AGAIN.",
			   MAN_INIT "CS_ERR_TRY_AGAIN, resource temporarily unavailable"},
	[RULE_EXIT_ZERO] =
		{"exit-zero", RULE_ALWAYS,
		 "With `check_exits`, a client does not exit with status 0 after an error or the loss of corosync.",
		 "systemd.service(5): Restart=on-failure"},
	[RULE_TWO_HOLDERS] =
		{"two-holders", RULE_EVENTUALLY,
		 "With `holders: one`, two instances do not hold the role at once for longer than `overlap`.",
		 "votesim-scenario(5): needs_quorum"},
	[RULE_NO_HOLDER] = {"no-holder", RULE_EVENTUALLY,
			    "With `holders`, a quorate partition does not lack a holder of the role for `within`.",
			    "votesim-scenario(5): needs_quorum"},
	[RULE_DISAGREE] = {"disagree", RULE_EVENTUALLY,
			   "With `agree`, the living instances of a quorate partition do not differ for `within`.",
			   "votesim-scenario(5): agree"},
	[RULE_REQUEST_HANGS] = {"request-hangs", RULE_EVENTUALLY,
		"In an undisturbed quorate partition, no request or state command stays open for `within`.", "votesim-scenario(5): requests"},
	[RULE_REQUEST_FAILS] = {"request-fails", RULE_EVENTUALLY,
		"In an undisturbed quorate partition, requests and state commands succeed on the nodes of `served_by`.", "votesim-scenario(5): requests"},
	[RULE_LOST_WRITE] = {"lost-write", RULE_EVENTUALLY,
		"With `has_requests`, each state has every acknowledged word that the living instances must know, or that `keeps` promises.", "votesim-scenario(5): agree"},
	[RULE_APPLIED_TWICE] = {"applied-twice", RULE_ALWAYS,
		"With `copies`, no state has the word of a request more often than that.", "votesim-scenario(5): agree"},
	[RULE_NO_RESTART] = {"no-restart", RULE_EVENTUALLY,
		"With `requests`, an instance that is started a second time after a power loss keeps running.", "votesim-scenario(5): requests"},
};

const uint32_t check_rule_count = RULE_COUNT;

_Static_assert(sizeof check_rules / sizeof *check_rules == RULE_COUNT, "every rule has its words");

const struct hazard check_hazards[HAZARD_COUNT] = {
	[HAZARD_LAST_MAN] = {"last_man_standing without wait_for_all",
			     MAN_5 "it is essential to enable WFA when using LMS in High Availability clusters"},
	[HAZARD_DOWNSCALE] = {"allow_downscale, and a node left cleanly",
			      MAN_5 "this feature is incomplete and currently unsupported"},
	[HAZARD_TWO_NODE] = {"two_node, one node on each side", MAN_5 "quorum is set artificially to 1"},
	[HAZARD_FILES_DIFFER] = {"the nodes' configurations differ",
				 MAN_5 "it is very important that those values are consistent across all the nodes"},
	[HAZARD_ADMINISTRATOR] =
		{"expected votes were lowered, votes set or wait_for_all cancelled on one side, or a running node "
		 "was "
		 "removed",
		 "votequorum_setexpected(3): it should normally be the total number of votes that will "
		 "exist when all the expected nodes are joined"},
	[HAZARD_STORED] = {"a stored value larger than the cluster that is left",
			   MAN_5 "which can be deleted if you really do need to reduce the expected votes"},
	[HAZARD_DEVICE] = {"the quorum device casts its vote on both sides",
			   "votequorum_qdevice_poll(3): if cast_vote is 1 then the votes for the device are included "
			   "in the quorum calculation"},
	[HAZARD_EXPECTED_VOTES] = {"expected_votes is less than the votes of the nodes",
				   MAN_5 "the quorum.expected_votes value will override the one calculated from the "
					 "nodelist"},
	[HAZARD_TWO_NODE_OF_MORE] = {"two_node in a cluster of more than two nodes",
				     MAN_5 "enables two node cluster operations; quorum is set artificially to 1"},
	[HAZARD_WAITS_ALONE] = {"a node that starts waits for all, while a quorum device keeps the others quorate",
				MAN_5 "the cluster will be quorate for the first time only after all nodes have been "
				      "visible at least once at the same time"},
	[HAZARD_DEVICE_UNSEEN] =
		{"a node that starts does not expect the quorum device's votes",
		 "observed: corosync 3.1.7 adds quorum.device.votes to expected votes once it has seen them"},
	[HAZARD_UNEVEN_TIE] = {"auto_tie_breaker among nodes of different votes",
			       MAN_5 "up to 50% - 1 node, assuming each node has 1 vote"},
};

enum vq_version check_rule_version(uint32_t rule)
{
	static const enum vq_version versions[RULE_COUNT] = {[RULE_EXTRA_INFO] = VQ_VERSION_NEXT};

	return versions[rule];
}

uint32_t check_rule_find(const char *id)
{
	uint32_t rule = 0;

	while (rule < check_rule_count && strcmp(check_rules[rule].id, id) != 0)
		rule++;
	return rule;
}

const char *hazard_id(uint32_t hazard)
{
	static const char ids[][4] = {"H0", "H1",  "H2",  "H3",  "H4",  "H5",  "H6",  "H7",  "H8",
				      "H9", "H10", "H11", "H12", "H13", "H14", "H15", "H16", "H17"};

	_Static_assert(sizeof ids / sizeof *ids == HAZARD_COUNT, "each hazard has an id");
	ALWAYS(hazard < HAZARD_COUNT);
	return ids[hazard];
}
