/* What else happened at the time of an incident, and can have contributed. It is listed, but not taken for the cause. */
#include <stdcountof.h>

#include "sim/admin/diagnose/incident.h"

#define LASTING_MS (10 * MINUTE_MS)    /* such as a backup */
#define SUDDEN_MS (30 * SECOND_MS)     /* such as a command */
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
	enum claim_id claim;
} circumstances[] = {
	{FACT_BACKUP, 0, CAUSE(CAUSE_PAUSE) | CAUSES_NETWORK, LASTING_MS, SLACK_MS, NOTE_AROUND_BACKUP},
	{FACT_SIGN, SIGN_CRON_BACKUP, CAUSE(CAUSE_PAUSE) | CAUSES_NETWORK, LASTING_MS, SLACK_MS,
	 NOTE_AROUND_CRON_BACKUP},
	{FACT_SIGN, SIGN_MIGRATION, CAUSE(CAUSE_PAUSE) | CAUSES_NETWORK, LASTING_MS, SLACK_MS, NOTE_AROUND_MIGRATION},
	{FACT_STALL, 0, CAUSES_STALL | CAUSE(CAUSE_WATCHDOG), LASTING_MS, SLACK_MS, NOTE_AROUND_STALL},
	{FACT_SIGN, SIGN_SLOW_HA_LOOP, CAUSE(CAUSE_WATCHDOG), LASTING_MS, SLACK_MS, NOTE_AROUND_SLOW_HA_LOOP},
	{FACT_SIGN, SIGN_CPG_FAILS, CAUSE(CAUSE_WATCHDOG), MINUTE_MS, SLACK_MS, NOTE_AROUND_CPG_FAILS},
	{FACT_SIGN, SIGN_HIGH_LOAD, CAUSES_SLOW, LASTING_MS, LOAD_CHECK_MS, NOTE_AROUND_HIGH_LOAD},
	{FACT_SIGN, SIGN_LOW_MEMORY, CAUSES_SLOW, LASTING_MS, SLACK_MS, NOTE_AROUND_LOW_MEMORY},
	{FACT_SIGN, SIGN_HARDWARE_ERROR, CAUSE(CAUSE_CRASH) | CAUSE(CAUSE_UNKNOWN) | CAUSE(CAUSE_WATCHDOG),
	 LASTING_MS, LASTING_MS, NOTE_AROUND_HARDWARE_ERROR},

	{FACT_SIGN, SIGN_NETWORK_RESTART, CAUSES_LINK, SUDDEN_MS, SLACK_MS, NOTE_AROUND_NETWORK_RESTART},
	{FACT_SIGN, SIGN_LEASE_LOST, CAUSES_LINK, SUDDEN_MS, SLACK_MS, NOTE_AROUND_LEASE_LOST},
	{FACT_SIGN, SIGN_FIREWALL_COMMAND, CAUSES_LINK, SUDDEN_MS, SLACK_MS, NOTE_AROUND_FIREWALL_COMMAND},
	{FACT_SIGN, SIGN_HOST_MAINTENANCE, CAUSES_LINK | CAUSE(CAUSE_PAUSE), MINUTE_MS, SLACK_MS,
	 NOTE_AROUND_HOST_MAINTENANCE},
	{FACT_SIGN, SIGN_BRIDGE_LOOP, CAUSES_NETWORK, LASTING_MS, SLACK_MS, NOTE_AROUND_BRIDGE_LOOP},

	{FACT_SIGN, SIGN_STORAGE_PATH,
	 CAUSE(CAUSE_SBD) | CAUSE(CAUSE_WATCHDOG) | CAUSE(CAUSE_RESOURCE) | CAUSE(CAUSE_NETWORK), LASTING_MS,
	 SLACK_MS, NOTE_AROUND_STORAGE_PATH},
	{FACT_SIGN, SIGN_DRBD_OUTDATED, CAUSE(CAUSE_RESOURCE), MINUTE_MS, SLACK_MS, NOTE_AROUND_DRBD_OUTDATED},
	{FACT_SIGN, SIGN_RESERVATION_LOST, CAUSES_FENCED, 0, FENCING_MS, NOTE_AROUND_RESERVATION_LOST},
	{FACT_SIGN, SIGN_SCSI_WATCHDOG, CAUSES_FENCED, 0, FENCING_MS, NOTE_AROUND_SCSI_WATCHDOG},
	{FACT_SIGN, SIGN_SELF_FENCING, CAUSES_FENCED, 0, SUDDEN_MS, NOTE_AROUND_SELF_FENCING},
	{FACT_SIGN, SIGN_SBD_NEEDS_PEER, CAUSE(CAUSE_WATCHDOG), LASTING_MS, SLACK_MS, NOTE_AROUND_SBD_NEEDS_PEER},
	{FACT_SIGN, SIGN_STATEFUL_MERGE, CAUSE(CAUSE_CRASH) | CAUSE(CAUSE_FENCING) | CAUSE(CAUSE_UNKNOWN), FENCING_MS,
	 SLACK_MS, NOTE_AROUND_STATEFUL_MERGE},

	{FACT_SIGN, SIGN_GUEST_FROZEN, CAUSE(CAUSE_CLEAN_STOP), LASTING_MS, 0, NOTE_AROUND_GUEST_FROZEN},
	{FACT_WAITING, 0, CAUSE(CAUSE_NO_QUORUM), LASTING_MS, 0, NOTE_AROUND_WAITING},
};

void note_circumstances(struct incident *incident)
{
	const struct log_timeline *timeline = incident->timeline;
	int64_t end_ms = incident->begin_ms + incident->duration_ms;

	end_ms = end_ms > incident->event->ms ? end_ms : incident->event->ms;
	if (incident->event->fact->kind == FACT_RETRANSMIT && !incident->repeats && incident->end_ms != NO_TIME)
		end_ms = incident->end_ms;
	for (size_t i = 0; !incident_has(incident, NOTE_OLD_FAILURE) && i < countof(circumstances); i++) {
		const struct circumstance *circumstance = &circumstances[i];
		struct event_query query = {KIND(circumstance->kind), incident->event->node,
					    incident->begin_ms - circumstance->before_ms,
					    end_ms + circumstance->after_ms};
		struct log_event *event;

		if (!(circumstance->causes & CAUSE(incident->cause)) ||
		    (circumstance->kind == FACT_WAITING && !is_stated(incident)))
			continue;
		event = timeline_nearest(timeline, query, circumstance->detail, incident->begin_ms);
		query.node = NULL;
		event = event ? event : timeline_nearest(timeline, query, circumstance->detail, incident->begin_ms);
		if (incident_cite(incident, event))
			CLAIM(incident, circumstance->claim, .node = event->node);
	}
}
