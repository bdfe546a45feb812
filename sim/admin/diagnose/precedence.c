/* Which incidents come first in a report, and which local cause replaces a remote symptom. */
#include <stdcountof.h>

#include "sim/admin/diagnose/incident.h"

#define CAUSES_RESET \
	(CAUSE(CAUSE_FENCING) | CAUSE(CAUSE_FENCE_RACE) | CAUSE(CAUSE_FENCE_LOOP) | CAUSE(CAUSE_WATCHDOG))
#define CAUSES_OUTAGE                                                                                      \
	(CAUSE(CAUSE_CRASH) | CAUSE(CAUSE_OLD_CONFIG) | CAUSE(CAUSE_BAD_CONFIG) | CAUSE(CAUSE_WRONG_KEY) | \
	 CAUSE(CAUSE_NOT_JOINED) | CAUSE(CAUSE_NO_QUORUM) | CAUSE(CAUSE_RUNS_TWICE))
#define ENDINGS                                                                                                   \
	NOTE_SBD_HEALTHY, NOTE_WATCHDOG_FED, NOTE_QUORUM_GAINED, NOTE_COROSYNC_RAN, NOTE_MEMBER_AGAIN,            \
		NOTE_MEMBER_IN_STATUS, NOTE_RING_AFTERWARDS, NOTE_QUORATE_IN_LATER_STATUS, NOTE_RESOURCE_STARTED, \
		NOTE_FENCING_SWITCHED
#define CLAIMS_MAX 10u

/* The first row that fits counts: by one of its claims, or of its causes. */
static const struct precedence {
	enum severity severity;
	uint32_t claims[CLAIMS_MAX];
	uint32_t causes;
} precedences[] = {
	{SEVERITY_RESET, .claims = {NOTE_FENCED, NOTE_FENCING_OPEN, NOTE_POWER_KEY_FENCING, NOTE_FENCING_FAILED,
				    NOTE_FENCING_BLOCKS, NOTE_FENCING_BLOCKED}},
	{SEVERITY_MINOR, .claims = {ENDINGS}},
	/* past, or often harmless */
	{SEVERITY_MINOR, .claims = {NOTE_OLD_FAILURE, STATEMENT_FENCE_HISTORY, NOTE_DEVICE_AT_START,
				    VARIANT_FEW_PACKETS_LOST, STATEMENT_NOWHERE, STATEMENT_ALREADY_RUNNING}},
	/* states in which no node has been fenced or reset */
	{SEVERITY_FAULT, .claims = {STATEMENT_FENCING_DISABLED, STATEMENT_NO_FENCE_DEVICE, STATEMENT_UNFENCING_FAILED,
				    STATEMENT_CANNOT_FENCE, STATEMENT_UNCLEAN, STATEMENT_HA_NO_WATCHDOG}},
	{SEVERITY_RESET, .causes = CAUSES_RESET},
	{SEVERITY_OUTAGE, .causes = CAUSES_OUTAGE},
};

static bool fits(const struct precedence *row, const struct incident *incident)
{
	for (uint32_t i = 0; i < CLAIMS_MAX && row->claims[i]; i++)
		if (incident_has(incident, row->claims[i]))
			return true;
	return row->causes & CAUSE(incident->cause);
}

bool incident_has_ended(const struct incident *incident)
{
	static const struct precedence ended = {.claims = {ENDINGS}};

	return fits(&ended, incident);
}

enum severity severity_of(const struct incident *incident)
{
	if (CAUSE(incident->cause) & CAUSES_RESET && !is_stated(incident))
		return SEVERITY_RESET;
	for (size_t i = 0; i < countof(precedences); i++)
		if (fits(&precedences[i], incident))
			return precedences[i].severity;
	if (incident->cause == CAUSE_CLEAN_STOP && !incident->cost_quorum)
		return SEVERITY_MINOR;
	return incident->was_dropped ? SEVERITY_OUTAGE : SEVERITY_FAULT;
}

void blame_own_card(struct incident *incident)
{
	static const struct precedence remote = {.claims = {VARIANT_DEVICE_LOST, VARIANT_DEVICE_UNREACHABLE,
							    STATEMENT_REMOTE_LOST, STATEMENT_FENCE_DEVICE_FAILED,
							    VARIANT_QUORUM_LOST, VARIANT_PEER_LOST,
							    VARIANT_PEERS_LOST, VARIANT_PEER_LEFT}};
	const struct log_event *event = incident->event;
	struct log_event *card = node_state(incident->timeline, STATE_CARD_DOWN, event->node, event->ms - MINUTE_MS,
					    event->ms + SLACK_MS);

	if (!fits(&remote, incident) || incident->repeats || incident_has(incident, NOTE_DEVICE_AT_START) ||
	    !incident_cite(incident, card))
		return;
	CLAIM(incident, VARIANT_CARD_FAILED_FIRST, .node = card->node, .n = card->fact->detail == SIGN_CARD_HANGS);
	note_card_failure(incident, card);
}
