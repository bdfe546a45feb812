/* Problems that one message states: a node that cannot start, and the reasons for which a resource does not run. */
#include <string.h>

#include "sim/record/diagnose/incident.h"
#include "sim/record/stamp.h"
#include "sim/record/statement.h"

#define EXIT_MS (10 * SECOND_MS)
#define SAME_PROBLEM_MS (60 * MINUTE_MS)
#define OPERATION_MS (10 * MINUTE_MS) /* a failure bears the time at which its operation began */
#define SHUTDOWN_MS (20 * MINUTE_MS)  /* Pacemaker's shutdown-escalation */
#define START_MS (5 * MINUTE_MS)      /* until systemd gives up on a service */
#define FENCING_MS (5 * MINUTE_MS)    /* from a request until it is confirmed */
#define START_DELAYS "SBD_DELAY_START with sbd, or else a delay before corosync.service."
#define EXPLORE_CIB "votesim explore corosync.conf --cib cib.xml"

/* In a summary, @ is the name in the message, or else the node that logged it; # is the place in the message. */
static const struct explanation {
	enum incident_cause cause;
	const char *summary, *doubt, *remedy;
} explanations[STATEMENT_COUNT] = {
	[STATEMENT_NO_AUTHKEY] = {CAUSE_BAD_CONFIG, "corosync on @ did not start: it cannot read its authkey", NULL,
				  "Copy /etc/corosync/authkey from another node, with owner root and mode 0400."},
	[STATEMENT_NO_CONF] = {CAUSE_BAD_CONFIG, "corosync on @ did not start: it cannot read its corosync.conf",
			       "That is normal on a machine that belongs to no cluster.",
			       "If it belongs to one, copy /etc/corosync/corosync.conf from another node."},
	[STATEMENT_NOT_IN_NODELIST] =
		{CAUSE_BAD_CONFIG, "corosync on @ did not start: it does not find itself in the nodelist",
		 "Its address may have changed, or have been set up only after corosync started.",
		 "Compare uname -n and ip address with name and ring0_addr in corosync.conf."},
	[STATEMENT_NO_VOTES] =
		{CAUSE_BAD_CONFIG,
		 "corosync on @ did not start: it has no expected_votes, and no nodelist in which it finds itself",
		 NULL,
		 "If corosync.conf has a nodelist, compare ip address with what this node's ring0_addr resolves to. "
		 "Otherwise, add one."},
	[STATEMENT_NO_INTERFACES] = {CAUSE_BAD_CONFIG,
				     "corosync on @ did not start: it found no ring address of its own",
				     "If a later start works, the network or name resolution was not ready yet.",
				     "Compare ip address with what this node's ring0_addr resolves to. If only the "
				     "boot fails, make corosync.service wait for that address."},
	[STATEMENT_BAD_ADDRESS] =
		{CAUSE_BAD_CONFIG, "corosync failed, because it cannot resolve the ring address @",
		 "If that happens only at boot, the network or name resolution was not ready yet.",
		 "Write an IP address in corosync.conf, or add the name to /etc/hosts on every node."},
	[STATEMENT_NO_LOG_FILE] = {CAUSE_BAD_CONFIG, "corosync on @ did not start: it cannot open its log file", NULL,
				   "Create the directory of logfile, or correct that path in corosync.conf."},
	[STATEMENT_NO_KNET] = {CAUSE_BAD_CONFIG, "corosync on @ did not start: it cannot set up knet",
			       "In an unprivileged container, knet may not enlarge its socket buffers or lock "
			       "memory. With debug: on, knet logs which step failed.",
			       NULL},
	[STATEMENT_SHM_FULL] = {CAUSE_CRASH,
				"corosync on @ found /dev/shm full, which refuses its clients and can crash it", NULL,
				"Free space in /dev/shm, or enlarge it."},
	[STATEMENT_ALREADY_RUNNING] = {CAUSE_BAD_CONFIG,
				       "corosync on @ did not start, because another corosync is running there",
				       "That is harmless if systemctl status corosync shows the service running. "
				       "Stopping the corosync of a member can get it fenced.",
				       NULL},
	[STATEMENT_START_TIMED_OUT] = {CAUSE_NOT_JOINED,
				       "corosync on @ did not finish its start within systemd's timeout",
				       "corosync -f shows where it waits, such as for a name to resolve.", NULL},
	[STATEMENT_CANNOT_BIND] = {CAUSE_NOT_JOINED, "corosync on @ cannot bind to its ring address",
				   "The address may be missing on this node, or another corosync may use the port.",
				   "Compare ip address and ss -ulpn with this node's entry in corosync.conf."},
	[STATEMENT_RELOAD_REFUSED] =
		{CAUSE_BAD_CONFIG,
		 "corosync on @ did not apply the new file: a reload cannot change the address of a link", NULL,
		 "With knet, add the new addresses as another link, and then remove the old one. Otherwise, stop HA "
		 "or Pacemaker on all nodes before you restart corosync."},
	[STATEMENT_NEEDS_RESTART] =
		{CAUSE_BAD_CONFIG,
		 "a reload did not apply the new value of @, which corosync reads only at its start", NULL, NULL},
	[STATEMENT_LOOPBACK] =
		{CAUSE_NOT_JOINED, "corosync on @ uses a loopback address, which no other node can reach",
		 "Usually /etc/hosts resolves the node's name to it. corosync 2 also falls back to it "
		 "when its interface is down.",
		 "If the name is the cause, write the card's address as ring0_addr. Then restart corosync."},
	[STATEMENT_FIREWALL] = {CAUSE_NOT_JOINED, "the firewall on @ drops packets to corosync's port",
				"That is harmless if the packets do not come from a node of the cluster.",
				"Allow UDP ports 5405 to 5412 between the nodes."},
	[STATEMENT_SEND_DENIED] = {CAUSE_NOT_JOINED, "the firewall on @ drops packets that its corosync sends", NULL,
				   "Allow UDP ports 5405 to 5412 between the nodes, in both directions."},
	[STATEMENT_OTHER_VERSION] =
		{CAUSE_NOT_JOINED, "@ receives packets of another major version of corosync, or of another transport",
		 NULL,
		 "corosync 2 and 3 cannot form one cluster. Use the same version and transport on "
		 "all nodes."},
	[STATEMENT_PMXCFS_DISK_FULL] =
		{CAUSE_RESOURCE, "pmxcfs on @ could not write its database: the disk is full", NULL,
		 "Free space on the file system of /var/lib/pve-cluster, and restart pve-cluster."},
	[STATEMENT_LOCAL_CONF_NEWER] =
		{CAUSE_OLD_CONFIG,
		 "on @, /etc/corosync/corosync.conf has a higher config_version than the file in "
		 "/etc/pve, which is therefore not applied",
		 NULL, "Give /etc/pve/corosync.conf a config_version above that of every node's file."},
	[STATEMENT_UNRESOLVED_HOST] =
		{CAUSE_BAD_CONFIG,
		 "pve-cluster on @ did not start: the host name does not resolve to an address other than loopback",
		 NULL, "Add the output of uname -n with the node's address to /etc/hosts, and restart pve-cluster."},
	[STATEMENT_DEVICE_CERTIFICATE] =
		{CAUSE_DEVICE_LOST,
		 "a connection of the quorum device fails on @: its TLS certificates are missing, expired or not "
		 "accepted",
		 NULL,
		 "Set them up again, with pcs quorum device add, crm cluster init qdevice or "
		 "pvecm qdevice setup."},
	[STATEMENT_SBD_DISK] = {CAUSE_SBD, "sbd on @ could not read a disk, or not in time",
				"Without most of its disks, sbd resets the node as soon as it also lacks quorum "
				"(with two_node, its peer), or at "
				"once if SBD_PACEMAKER is off. The cause is usually the storage, or the path to it.",
				NULL},
	[STATEMENT_SBD_NO_WATCHDOG] = {CAUSE_SBD, "sbd on @ cannot open its watchdog", NULL,
				       "sbd query-watchdog lists the devices. If there is none, load a driver. Only "
				       "one program at a time can use each."},
	[STATEMENT_SBD_NO_DISK] = {CAUSE_SBD, "sbd on @ cannot open a disk",
				   "The path in SBD_DEVICE may be wrong, or iSCSI or multipath had not set the disk "
				   "up. sbd -d DISK dump tests it.",
				   NULL},
	[STATEMENT_SBD_NO_HEADER] =
		{CAUSE_SBD, "a disk of sbd on @ has no sbd header",
		 "SBD_DEVICE may name the wrong disk, or the disk was never initialized, or was overwritten.", NULL},
	[STATEMENT_SBD_SLOT] = {CAUSE_SBD,
				"sbd on @ did not start, because its slot still holds the request that fenced it",
				NULL,
				"That is what SBD_STARTMODE=clean asks for. Run sbd -d DISK message LOCAL clear, and "
				"start the cluster."},
	[STATEMENT_SBD_FEW_DISKS] = {CAUSE_SBD, "sbd on @ did not start, because too few of its disks were usable",
				     NULL,
				     "Check each disk of SBD_DEVICE with sbd -d DISK dump list. A slot that still "
				     "holds a fencing request also makes a disk unusable."},
	[STATEMENT_SBD_SYNC_TIMEOUT] = {CAUSE_SBD,
					"sbd on @ does not trust the quorum, because the quorum device's "
					"sync_timeout exceeds the watchdog timeout",
					NULL, "Set the watchdog timeout of sbd above the device's sync_timeout."},
	[STATEMENT_SBD_SHORT_WAIT] =
		{CAUSE_SBD, "Pacemaker on @ refuses a stonith-watchdog-timeout that is too short for sbd's watchdog",
		 NULL, "Set it to twice SBD_WATCHDOG_TIMEOUT."},
	[STATEMENT_FENCED_ALIVE] =
		{CAUSE_FENCING,
		 "@ was running when it was reported as fenced, to which Pacemaker reacts by shutting down, or by "
		 "resetting the node",
		 "If the fenced node's uptime is short, it has rebooted and rejoined before "
		 "the fencing was confirmed. If not, the device has cut off only its storage, has hit "
		 "another machine, or has reported a success that was none.",
		 "If it reboots that fast, delay the start of the cluster: " START_DELAYS},
	[STATEMENT_NO_FENCE_DEVICE] =
		{CAUSE_FENCING,
		 "fencing is enabled, but no device can fence the node, so resources do not start "
		 "or move",
		 NULL, "Configure a fencing device for each node, and check its pcmk_host_map."},
	[STATEMENT_NO_DEVICE_FOR_REQUEST] =
		{CAUSE_FENCING, "no device can fence the node that stonith_admin named", NULL,
		 "Configure a fencing device for each node, and check its pcmk_host_map."},
	[STATEMENT_FENCE_DEVICE_FAILED] = {CAUSE_FENCING, "an attempt to fence @ with device # failed",
					   "This line alone does not "
					   "show whether another attempt or device succeeded.",
					   NULL},
	[STATEMENT_FENCE_HISTORY] =
		{CAUSE_FENCING, "the fencing history lists a failed attempt to fence @",
		 "An entry stays after the trouble has ended, until stonith_admin --history '*' --cleanup. The "
		 "messages of pacemaker-fenced at its time usually show why it failed.",
		 NULL},
	[STATEMENT_UNFENCING_FAILED] = {CAUSE_FENCING, "unfencing @ failed",
					"Until it succeeds, resources that require unfencing do not start there.",
					NULL},
	[STATEMENT_FENCING_DISABLED] = {CAUSE_FENCING,
					"fencing is disabled, so the resources of a lost node can run twice", NULL,
					"Configure a fencing device for each node, and set stonith-enabled=true."},
	[STATEMENT_CANNOT_FENCE] = {CAUSE_FENCING, "Pacemaker cannot fence @",
				    "Fencing may be disabled or have no working device, the cluster may be in "
				    "maintenance mode, or the partition may lack quorum. "
				    "crm_verify -LV and corosync-quorumtool -s would settle it.",
				    NULL},
	[STATEMENT_UNCLEAN] = {CAUSE_FENCING,
			       "Pacemaker shows @ as UNCLEAN: until it joins or is fenced, no resource that it may "
			       "run starts elsewhere",
			       "The node was lost, or has not been seen since Pacemaker started. Fencing may be "
			       "under way, have failed, have no device, or wait for quorum. stonith_admin "
			       "--history '*' and the messages of pacemaker-fenced would settle it.",
			       NULL},
	[STATEMENT_NO_DC] = {CAUSE_UNKNOWN,
			     "Pacemaker has no DC, so it starts nothing, and may show running nodes as UNCLEAN",
			     "That is normal for about 20 s after its start (dc-deadtime). If it lasts, "
			     "corosync-quorumtool -s and the messages of pacemaker-controld would show why.",
			     NULL},
	[STATEMENT_FEATURE_SET] =
		{CAUSE_NOT_JOINED,
		 "Pacemaker on @ cannot join, because its version is incompatible with that of the DC", NULL,
		 "Upgrade the older node. Once a newer one is the DC, older ones cannot rejoin."},
	[STATEMENT_NEEDS_QUORUM] = {CAUSE_NO_QUORUM,
				    "the partition of @ has no quorum, so by default Pacemaker neither fences nor "
				    "starts resources there",
				    "corosync-quorumtool -s shows which votes are missing.", NULL},
	[STATEMENT_RUNS_TWICE] = {CAUSE_RUNS_TWICE,
				  "Pacemaker found that resource @ is or may be active on several nodes at once",
				  "That follows a network split without working fencing, or a start outside of the "
				  "cluster, as by systemd at boot. A failed probe or live migration gives the same "
				  "message. " EXPLORE_CIB " shows whether a split can cause it.",
				  NULL},
	[STATEMENT_DRBD_SPLIT_BRAIN] = {CAUSE_RUNS_TWICE,
					"DRBD on @ found a split brain: both sides were primary while disconnected",
					"That usually follows a network split without working fencing. " EXPLORE_CIB
					" shows whether the configuration allows it.",
					"Choose the side whose changes are discarded, as DRBD's manual describes."},
	[STATEMENT_DRBD_RESOLVED] =
		{CAUSE_RUNS_TWICE,
		 "DRBD on @ found a split brain, and resolved it by discarding any changes of one side",
		 "Both sides had been primary while disconnected, which working fencing prevents.", NULL},
	[STATEMENT_REMOTE_LOST] = {CAUSE_RESOURCE, "Pacemaker lost its connection to the remote node @",
				   "That node, its pacemaker-remoted, or the network to it (TCP port 3121) failed. "
				   "Its journal would settle it.",
				   NULL},
	[STATEMENT_HANA_NOT_IN_SYNC] = {CAUSE_RESOURCE,
					"SAP HANA's replication is marked as failed (SFAIL), and Pacemaker does not "
					"promote a secondary in that state",
					"That is normal while the secondary is down or catches up, as after a "
					"takeover. systemReplicationStatus.py on the primary shows its state.",
					NULL},
	[STATEMENT_STOP_FAILED] =
		{CAUSE_RESOURCE, "resource @ failed to stop on #",
		 "By default, Pacemaker then fences the node; without fencing, the resource is blocked and "
		 "starts nowhere else.",
		 NULL},
	[STATEMENT_START_FAILED] = {CAUSE_RESOURCE, "resource @ failed to start on #", NULL,
				    "By default, Pacemaker does not try that node again until you run crm_resource "
				    "--cleanup."},
	[STATEMENT_PROMOTE_FAILED] = {CAUSE_RESOURCE, "resource @ could not be promoted on #", NULL, NULL},
	[STATEMENT_DEMOTE_FAILED] = {CAUSE_RESOURCE, "resource @ could not be demoted on #", NULL, NULL},
	[STATEMENT_MIGRATION_FAILED] = {CAUSE_RESOURCE, "the live migration of resource @ failed on #", NULL, NULL},
	[STATEMENT_MONITOR_FAILED] =
		{CAUSE_RESOURCE, "the monitor of resource @ failed on #",
		 "By default, Pacemaker restarts it on the "
		 "same node; on-fail, migration-threshold and errors such as \"not installed\" change that.",
		 NULL},
	[STATEMENT_PROBE_FAILED] =
		{CAUSE_RESOURCE, "the probe of resource @ failed on #",
		 "Pacemaker probes each resource on every node, also where it may not run. If its software is "
		 "missing there on purpose, a ban with resource-discovery=never avoids the probe.",
		 NULL},
	[STATEMENT_FATAL_FAILURE] =
		{CAUSE_RESOURCE,
		 "resource @ starts on no node, because its agent reported a fatal error, such as \"not configured\"",
		 NULL, "Correct its parameters, and run crm_resource --cleanup."},
	[STATEMENT_FAIL_COUNT] = {CAUSE_RESOURCE, "resource @ is banned from #, because it has failed there", NULL,
				  "Fix the failure, and run crm_resource --cleanup. With failure-timeout, the ban "
				  "expires."},
	[STATEMENT_NOWHERE] = {CAUSE_RESOURCE, "Pacemaker finds no node for resource @",
			       "It may be disabled, banned, or tied to a resource that is stopped. For an instance "
			       "of a clone, that is normal while a node is away. crm_simulate -Ls shows the scores.",
			       NULL},
	[STATEMENT_MOVE_CONSTRAINT] = {CAUSE_RESOURCE,
				       "a constraint that a move or ban has left restricts where a resource runs",
				       NULL,
				       "crm_resource --clear -r RESOURCE removes it. The resource may then move."},
	[STATEMENT_MAINTENANCE] = {CAUSE_RESOURCE,
				   "the cluster is in maintenance mode, or stop-all-resources is set, so Pacemaker "
				   "starts and moves nothing",
				   NULL, NULL},
	[STATEMENT_NODE_MAINTENANCE] =
		{CAUSE_RESOURCE, "@ is in maintenance, so Pacemaker does not monitor, restart or move its resources",
		 NULL, NULL},
	[STATEMENT_HA_NO_NODE] = {CAUSE_RESOURCE, "the HA manager found no node on which to recover @",
				  "A restricted HA group or a strict affinity rule may allow no node that is online. "
				  "ha-manager config and ha-manager status would settle it.",
				  NULL},
	[STATEMENT_HA_RECOVERY] =
		{CAUSE_RESOURCE, "@ waits for the HA manager to find a node on which to recover it",
		 "If that lasts, a restricted HA group or a strict affinity rule may allow no node that is online. "
		 "ha-manager config would settle it.",
		 NULL},
	[STATEMENT_HA_FENCE] = {CAUSE_RESOURCE, "@ does not move until the HA manager has fenced #",
				"That takes about two minutes, and needs quorum. If it lasts, the messages of "
				"pve-ha-crm may show why.",
				NULL},
	[STATEMENT_HA_FROZEN] = {CAUSE_RESOURCE, "@ is frozen, so the HA manager does not move it from #",
				 "That is normal while that node reboots, or its pve-ha-lrm is stopped or updated.",
				 NULL},
	[STATEMENT_HA_SILENT] =
		{CAUSE_UNKNOWN, "the HA service of @ has not reported for some time",
		 "That node may be down or without quorum, its pve-ha-lrm may be stopped, or its clock may be wrong. "
		 "pvecm status and its journal would settle it.",
		 NULL},
	[STATEMENT_HA_MAINTENANCE] =
		{CAUSE_RESOURCE, "@ is in HA maintenance mode, so the HA manager keeps guests off it", NULL,
		 "If the maintenance is over, run ha-manager crm-command node-maintenance disable NODE."},
	[STATEMENT_HA_START_FAILED] = {CAUSE_RESOURCE, "the HA manager could not start @",
				       "The lines of pve-ha-lrm just before usually show why.", NULL},
	[STATEMENT_HA_NO_DISK] = {CAUSE_RESOURCE,
				  "the volume @ was not found on the node that was to start its guest",
				  "After a failover, that usually means that the disk exists only on the old node. "
				  "pvesm list STORAGE on each node would settle it.",
				  "If so, return the guest to that node. HA needs shared storage or replication."},
	[STATEMENT_HA_MIGRATION_FAILED] =
		{CAUSE_RESOURCE, "the HA manager could not migrate @, which stays on its node",
		 "The log of the migration task states why, such as a local disk or device.", NULL},
	[STATEMENT_HA_NO_WATCHDOG] = {CAUSE_WATCHDOG,
				      "the HA services on @ cannot open a watchdog, and do not work without one",
				      NULL,
				      "Check WATCHDOG_MODULE in /etc/default/pve-ha-manager, and that no other "
				      "program uses /dev/watchdog. Without that setting, softdog is used."},
	[STATEMENT_HA_RELOCATED] = {CAUSE_RESOURCE,
				    "the HA manager could not start @ on #, and went on to another node",
				    "The log of the start task on the first node shows why.", NULL},
	[STATEMENT_HA_NO_STORAGE] = {CAUSE_RESOURCE, "an HA task failed, because the storage @ was not online",
				     "pvesm status on that node shows whether it is back.", NULL},
	[STATEMENT_HA_ERROR] =
		{CAUSE_RESOURCE, "the HA manager put @ into the error state, in which it neither starts nor moves it",
		 "The log of the task that failed to start or stop it shows why.",
		 "Run ha-manager set SERVICE --state disabled, fix the cause, and set the state to started."},
};

/* In the scheduler's message, or in the failed actions of old and new status output. NULL: it has none. */
static const char *find_failure_time(const char *words)
{
	static const char *const marks[][2] = {
		{" was recorded for ", " at "}, {"last-rc-change=", "'"}, {" returned '", " at "}};

	for (size_t i = 0; i < sizeof marks / sizeof *marks; i++) {
		const char *at = strstr(words, marks[i][0]);

		if (at && (at = strstr(at, marks[i][1])))
			return at + strlen(marks[i][1]);
	}
	return NULL;
}

/* The scheduler repeats a failure until it is cleaned up. Returns its time if that is not the line's, or NULL. */
static const char *date_of_old_failure(struct diagnosis *diagnosis, const struct fact *fact)
{
	const char *at = find_failure_time(fact->words);
	struct stamp failure, line;

	if (!at || !stamp_read(at, strlen(at), &failure))
		return NULL;
	if (fact->time.text && stamp_read(fact->time.text, strlen(fact->time.text), &line) &&
	    stamps_are_near(&failure, &line, OPERATION_MS))
		return NULL;
	return diagnosis_text(diagnosis, "%.*s", (int)failure.size, at);
}

/* Older schedulers repeat it without its time. A failed stop does not last, because its node is fenced. */
static bool may_be_older(const struct fact *fact)
{
	return fact->detail != STATEMENT_STOP_FAILED && strstr(fact->words, "Processing failed ");
}

static const char *summary_of(struct diagnosis *diagnosis, const struct log_event *event)
{
	const struct fact *fact = event->fact;
	const char *text = explanations[fact->detail].summary, *summary = "";
	const char *name = fact->name ? fact->name : timeline_label(&diagnosis->timeline, event->node);

	for (const char *mark; (mark = strpbrk(text, "@#")); text = mark + 1)
		summary = diagnosis_text(diagnosis, "%s%.*s%s", summary, (int)(mark - text), text,
					 *mark == '@' ? name : fact->place);
	return diagnosis_text(diagnosis, "%s%s", summary, text);
}

static bool is_statement(const struct log_event *event)
{
	return event->fact->detail && event->fact->detail < STATEMENT_COUNT;
}

/* Pacemaker often starts a moment before the cluster has quorum. */
static bool has_passed(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct event_query later = {KIND(FACT_QUORATE) | KIND(FACT_CHANGE), event->node, event->ms,
					  event->ms + MINUTE_MS};

	if (event->fact->detail != STATEMENT_NEEDS_QUORUM)
		return false;
	EACH_EVENT(timeline, change, later)
	if (change->fact->kind == FACT_QUORATE || change->fact->detail == CHANGE_QUORUM_ACQUIRED)
		return change->fact->kind == FACT_CHANGE || change->fact->number;
	return false;
}

bool is_during_shutdown(const struct log_timeline *timeline, const struct log_event *event)
{
	const struct event_query before = {KIND(FACT_CHANGE) | KIND(FACT_BOOT), event->node, event->ms - SHUTDOWN_MS,
					   event->ms};
	bool is_stopping = false;

	EACH_EVENT(timeline, earlier, before)
	if (earlier->fact->kind == FACT_BOOT || earlier->fact->detail == CHANGE_PACEMAKER_STARTS)
		is_stopping = false;
	else if (earlier->fact->detail == CHANGE_PACEMAKER_STOPS)
		is_stopping = true;
	return is_stopping;
}

static bool is_same_name(const char *one, const char *other)
{
	return !one || (other && strcmp(one, other) == 0);
}

/* In the same run of the scheduler or in status output, and about the same resource and node if it names any. */
static bool comes_with(const struct log_timeline *timeline, const struct log_event *event, enum statement statement)
{
	const struct event_query run = {KIND(event->fact->kind) | KIND(FACT_STATEMENT), event->node,
					event->ms - SECOND_MS, event->ms + SECOND_MS};

	EACH_EVENT(timeline, other, run)
	if (other->fact->detail == statement && is_same_name(other->fact->name, event->fact->name) &&
	    is_same_name(other->fact->place, event->fact->place))
		return true;
	return false;
}

/* It only follows from what another line states. */
static bool is_consequence(const struct log_timeline *timeline, const struct log_event *event)
{
	switch (event->fact->detail) {
	case STATEMENT_NOWHERE:
		return is_during_shutdown(timeline, event);
	case STATEMENT_CANNOT_FENCE:
		return comes_with(timeline, event, STATEMENT_NEEDS_QUORUM);
	case STATEMENT_UNCLEAN:
		return comes_with(timeline, event, STATEMENT_NO_DC);
	case STATEMENT_SBD_DISK:
	case STATEMENT_SBD_FEW_DISKS:
		return comes_with(timeline, event, STATEMENT_SBD_SLOT);
	case STATEMENT_MONITOR_FAILED:
		return comes_with(timeline, event, STATEMENT_REMOTE_LOST);
	case STATEMENT_FAIL_COUNT:
		return comes_with(timeline, event, STATEMENT_STOP_FAILED) ||
		       comes_with(timeline, event, STATEMENT_START_FAILED);
	default:
		return false;
	}
}

/* Pacemaker repeats a failure whenever it schedules. */
static struct incident *find_same_problem(const struct diagnosis *diagnosis, const struct log_event *event,
					  const char *summary, const char *date)
{
	struct incident *incident = diagnosis->latest;
	const size_t size = strlen(summary); /* the date of an old failure may follow */

	for (uint32_t i = 0; incident && i < RECENT_INCIDENTS; i++, incident = incident->next)
		if (strncmp(incident->summary, summary, size) == 0 && strchr(",", incident->summary[size]) &&
		    ((date && strstr(incident->event->fact->words, date)) ||
		     (!incident->is_old && event->ms - incident->end_ms <= SAME_PROBLEM_MS)))
			return incident;
	return NULL;
}

static void note_blocked_pacemaker(struct diagnosis *diagnosis, struct incident *incident)
{
	const struct log_event *event = incident->event;
	const struct event_query later = {KIND(FACT_SIGN), event->node, event->ms, event->ms + START_MS};

	EACH_EVENT(&diagnosis->timeline, sign, later)
	if (sign->fact->detail == SIGN_PACEMAKER_BLOCKED) {
		incident_cite(incident, sign);
		incident->summary = diagnosis_text(diagnosis, "%s, and Pacemaker did not start", incident->summary);
		return;
	}
}

/* By itself, that is normal: after a cleanup, a probe finds the resource where it belongs. */
static void note_probe(struct diagnosis *diagnosis, struct incident *incident)
{
	const struct log_event *event = incident->event;
	const struct event_query before = {KIND(FACT_CHANGE), NULL, event->ms - MINUTE_MS, event->ms};
	struct log_event *found = NULL;

	EACH_EVENT(&diagnosis->timeline, probe, before)
	if (probe->fact->detail == CHANGE_FOUND_RUNNING && strcmp(probe->fact->name, event->fact->name) == 0) {
		if (found && strcmp(found->fact->place, probe->fact->place) != 0)
			return;
		found = probe;
	}
	if (!found)
		return;
	incident_cite(incident, found);
	incident->summary = diagnosis_text(diagnosis, "%s, after a probe had found it already running on %s",
					   incident->summary, found->fact->place);
	incident->doubt = "It was started there outside of the cluster, as by systemd at boot (systemctl is-enabled "
			  "shows that), "
			  "or it kept running there while the nodes were apart. An agent that misjudges the state "
			  "gives the same message.";
}

/* The node's own log may show whether it had restarted. */
static void note_own_start(struct diagnosis *diagnosis, struct incident *incident)
{
	const struct log_event *event = incident->event;
	struct event_query before = {KIND(FACT_BOOT) | KIND(FACT_MACHINE_BOOT), event->node, event->ms - FENCING_MS,
				     event->ms};
	struct log_event *start = timeline_last(&diagnosis->timeline, before);

	before.kinds = KINDS_PAUSE | KINDS_TOKEN;
	if (start && !timeline_next(&diagnosis->timeline, start, before)) {
		incident_cite(incident, start);
		incident->doubt =
			"It had just started, so it probably rebooted and rejoined before the fencing was confirmed.";
		incident->remedy = "Delay the start of the cluster: " START_DELAYS;
	} else if (timeline_last(&diagnosis->timeline, before)) {
		incident->doubt = "The fenced node's log shows no restart since the trouble began. The fencing "
				  "device may cut off only its "
				  "storage, act late, "
				  "have hit another machine, or have reported a success that was none.";
		incident->remedy = "Reboot that node, and test the device with stonith_admin --reboot NODE.";
	}
}

/* Returns false unless the same run of the scheduler has stated why it cannot fence. */
static bool add_to_missing_fencing(struct diagnosis *diagnosis, struct log_event *event)
{
	struct incident *incident = diagnosis->latest;

	for (uint32_t i = 0; incident && i < RECENT_INCIDENTS; i++, incident = incident->next) {
		if (incident->event->fact->detail != STATEMENT_NO_FENCE_DEVICE ||
		    event->ms - incident->end_ms > SECOND_MS)
			continue;
		incident_cite(incident, event);
		incident_note(diagnosis, &incident->effects, "%s.", summary_of(diagnosis, event));
		return true;
	}
	return false;
}

static void explain_statement(struct diagnosis *diagnosis, struct log_event *event)
{
	const struct explanation *explanation = &explanations[event->fact->detail];
	const char *summary = summary_of(diagnosis, event);
	const char *date = date_of_old_failure(diagnosis, event->fact);
	struct incident *incident = find_same_problem(diagnosis, event, summary, date);

	if (event->fact->detail == STATEMENT_CANNOT_FENCE && add_to_missing_fencing(diagnosis, event))
		return;
	if (!incident) {
		incident = incident_open(diagnosis, event);
		incident_cite(incident, event);
		incident_conclude(diagnosis, incident, explanation->cause, CONFIDENCE_CERTAIN, "%s%s%s", summary,
				  date                        ? ", at "
				  : may_be_older(event->fact) ? ", at that time or earlier"
							      : "",
				  date ? date : "");
		incident->is_statement = true;
		incident->is_old = date != NULL;
		if (date || may_be_older(event->fact))
			incident_note(diagnosis, &incident->effects,
				      event->fact->kind == FACT_STATUS
					      ? "Pacemaker shows a failure until it is cleaned up."
					      : "Pacemaker logs a failure again until it is cleaned up.");
		incident->doubt = explanation->doubt;
		incident->remedy = explanation->remedy;
		if (explanation->cause == CAUSE_SBD || explanation->cause == CAUSE_BAD_CONFIG)
			note_blocked_pacemaker(diagnosis, incident);
		if (event->fact->detail == STATEMENT_RUNS_TWICE)
			note_probe(diagnosis, incident);
		if (event->fact->detail == STATEMENT_FENCED_ALIVE)
			note_own_start(diagnosis, incident);
	}
	if (event->fact->detail == STATEMENT_SBD_DISK && strstr(event->fact->words, "surviving on pacemaker")) {
		incident_cite(incident, event);
		incident_note(diagnosis, &incident->effects,
			      "Without its disks, sbd kept the node running for as long as Pacemaker reported it as "
			      "healthy.");
	}
	incident->end_ms = event->ms;
	event->is_explained = true;
	if (explanation->cause == CAUSE_BAD_CONFIG || event->fact->detail == STATEMENT_CANNOT_BIND)
		timeline_explain(&diagnosis->timeline,
				 (struct event_query){KIND(FACT_ENDED) | KIND(FACT_BAD_CONFIG), event->node,
						      event->ms, event->ms + EXIT_MS});
}

void find_statements(struct diagnosis *diagnosis)
{
	for (uint32_t i = 0; i < diagnosis->timeline.count; i++)
		if (is_statement(&diagnosis->timeline.events[i]) &&
		    !has_passed(&diagnosis->timeline, &diagnosis->timeline.events[i]) &&
		    !is_consequence(&diagnosis->timeline, &diagnosis->timeline.events[i]))
			explain_statement(diagnosis, &diagnosis->timeline.events[i]);
}
