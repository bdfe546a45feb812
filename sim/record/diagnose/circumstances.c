/* What else happened at the time of an incident, and can have contributed. It is listed, but not taken for the cause. */
#include "sim/record/diagnose/incident.h"
#include "sim/record/statement.h"

#define LASTING_MS (10 * MINUTE_MS) /* such as a backup */
#define SUDDEN_MS (30 * SECOND_MS)  /* such as a command */
#define SLACK_MS (2 * SECOND_MS)
#define LOAD_CHECK_MS (30 * SECOND_MS) /* between two of Pacemaker's */
#define FENCING_MS (3 * MINUTE_MS)

#define CAUSES_NETWORK                                                                                         \
	(CAUSE(CAUSE_NETWORK) | CAUSE(CAUSE_PACKET_LOSS) | CAUSE(CAUSE_LINK_FLAPS) | CAUSE(CAUSE_TOKEN_LOSS) | \
	 CAUSE(CAUSE_UNKNOWN))
#define CAUSES_LINK (CAUSES_NETWORK | CAUSE(CAUSE_LINK_FAILURE))
#define CAUSES_STALL (CAUSE(CAUSE_PAUSE) | CAUSE(CAUSE_TOKEN_LOSS))
#define CAUSES_SLOW (CAUSES_STALL | CAUSE(CAUSE_PACKET_LOSS) | CAUSE(CAUSE_RESOURCE))
#define CAUSES_FENCED (CAUSE(CAUSE_NETWORK) | CAUSE(CAUSE_UNKNOWN) | CAUSE(CAUSE_FENCING))

static const struct circumstance {
	enum fact_kind kind;
	uint32_t detail, causes;
	int64_t before_ms, after_ms; /* the incident */
	const char *text;            /* which the node that logged it follows */
} circumstances[] = {
	{FACT_BACKUP, 0, CAUSE(CAUSE_PAUSE) | CAUSES_NETWORK, LASTING_MS, SLACK_MS, "A backup or snapshot began"},
	{FACT_SIGN, SIGN_CRON_BACKUP, CAUSE(CAUSE_PAUSE) | CAUSES_NETWORK, LASTING_MS, SLACK_MS,
	 "A cron job whose command contains \"backup\" started"},
	{FACT_SIGN, SIGN_MIGRATION, CAUSE(CAUSE_PAUSE) | CAUSES_NETWORK, LASTING_MS, SLACK_MS,
	 "The migration of a guest began"},
	{FACT_STALL, 0, CAUSES_STALL | CAUSE(CAUSE_WATCHDOG), LASTING_MS, SLACK_MS, "The kernel reported a stall"},
	{FACT_SIGN, SIGN_SLOW_HA_LOOP, CAUSE(CAUSE_WATCHDOG), LASTING_MS, SLACK_MS,
	 "An HA service reported that it had been held up"},
	{FACT_SIGN, SIGN_CPG_FAILS, CAUSE(CAUSE_WATCHDOG), MINUTE_MS, SLACK_MS,
	 "The HA services wait for pmxcfs, which failed to send its messages"},
	{FACT_SIGN, SIGN_HIGH_LOAD, CAUSES_SLOW, LASTING_MS, LOAD_CHECK_MS, "Pacemaker reported a high load"},
	{FACT_SIGN, SIGN_LOW_MEMORY, CAUSES_SLOW, LASTING_MS, SLACK_MS, "The kernel ran out of memory"},
	{FACT_SIGN, SIGN_HARDWARE_ERROR, CAUSE(CAUSE_CRASH) | CAUSE(CAUSE_UNKNOWN) | CAUSE(CAUSE_WATCHDOG),
	 LASTING_MS, LASTING_MS, "The kernel reported a hardware error"},

	{FACT_SIGN, SIGN_NETWORK_RESTART, CAUSES_LINK, SUDDEN_MS, SLACK_MS,
	 "The network service was reloaded or stopped"},
	{FACT_SIGN, SIGN_LEASE_LOST, CAUSES_LINK, SUDDEN_MS, SLACK_MS, "A DHCP lease was lost"},
	{FACT_SIGN, SIGN_FIREWALL_COMMAND, CAUSES_LINK, SUDDEN_MS, SLACK_MS, "The firewall was changed or reloaded"},
	{FACT_SIGN, SIGN_HOST_MAINTENANCE, CAUSES_LINK | CAUSE(CAUSE_PAUSE), MINUTE_MS, SLACK_MS,
	 "As during maintenance of the host, Hyper-V or Azure withdrew the accelerated network interface"},
	{FACT_SIGN, SIGN_BRIDGE_LOOP, CAUSES_NETWORK, LASTING_MS, SLACK_MS,
	 "A bridge reported a possible network loop"},

	{FACT_SIGN, SIGN_STORAGE_PATH,
	 CAUSE(CAUSE_SBD) | CAUSE(CAUSE_WATCHDOG) | CAUSE(CAUSE_RESOURCE) | CAUSE(CAUSE_NETWORK), LASTING_MS,
	 SLACK_MS, "The kernel reported trouble with the storage"},
	{FACT_SIGN, SIGN_DRBD_OUTDATED, CAUSE(CAUSE_RESOURCE), MINUTE_MS, SLACK_MS,
	 "For lack of up-to-date data, DRBD refused to become primary"},
	{FACT_SIGN, SIGN_RESERVATION_LOST, CAUSES_FENCED, 0, FENCING_MS,
	 "As after fence_scsi or fence_mpath, the storage refused access"},
	{FACT_SIGN, SIGN_SCSI_WATCHDOG, CAUSES_FENCED, 0, FENCING_MS,
	 "A watchdog script, which reboots a node that is fenced from its storage, reported a failure"},
	{FACT_SIGN, SIGN_SELF_FENCING, CAUSES_FENCED, 0, SUDDEN_MS,
	 "With diskless sbd, a node without quorum resets itself through its watchdog. Pacemaker's wait for that was "
	 "logged"},
	{FACT_SIGN, SIGN_SBD_NEEDS_PEER, CAUSE(CAUSE_WATCHDOG), LASTING_MS, SLACK_MS,
	 "With two_node, sbd needs either the peer or its disks. It reported the peer missing"},
	{FACT_SIGN, SIGN_STATEFUL_MERGE, CAUSE(CAUSE_CRASH) | CAUSE(CAUSE_FENCING) | CAUSE(CAUSE_UNKNOWN), FENCING_MS,
	 SLACK_MS,
	 "DLM does not take back a node that rejoins without a restart. dlm_controld reported such a stateful merge"},

	{FACT_SIGN, SIGN_GUEST_FROZEN, CAUSE(CAUSE_CLEAN_STOP), LASTING_MS, 0,
	 "Frozen guests wait for their node; with shutdown_policy=migrate they move instead. The HA manager froze a "
	 "guest, as logged"},
	{FACT_WAITING, 0, CAUSE(CAUSE_NO_QUORUM), LASTING_MS, 0,
	 "Because of wait_for_all or two_node, corosync waited for all nodes"},
};

void note_circumstances(struct diagnosis *diagnosis, struct incident *incident)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	int64_t end_ms = incident->begin_ms + incident->duration_ms;

	end_ms = end_ms > incident->event->ms || incident->repeats ? end_ms : incident->event->ms;
	if (incident->event->fact->kind == FACT_RETRANSMIT && !incident->repeats && incident->end_ms != NO_TIME)
		end_ms = incident->end_ms;
	for (size_t i = 0; !incident->is_old && i < sizeof circumstances / sizeof *circumstances; i++) {
		const struct circumstance *circumstance = &circumstances[i];
		struct event_query query = {KIND(circumstance->kind), incident->event->node,
					    incident->begin_ms - circumstance->before_ms,
					    end_ms + circumstance->after_ms};
		struct log_event *event;

		if (!(circumstance->causes & CAUSE(incident->cause)) ||
		    (circumstance->kind == FACT_WAITING && !incident->is_statement))
			continue;
		event = timeline_nearest(timeline, query, circumstance->detail, incident->begin_ms);
		query.node = NULL;
		event = event ? event : timeline_nearest(timeline, query, circumstance->detail, incident->begin_ms);
		if (!event)
			continue;
		incident_cite(incident, event);
		incident_note(diagnosis, &incident->effects, "%s on %s around that time.", circumstance->text,
			      timeline_label(timeline, event->node));
	}
}
