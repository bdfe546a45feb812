/* A message that states a problem is an incident of its own, unless it is a detail of a departure, a fencing or a reset. */
#include <stdlib.h>
#include <string.h>

#include "sim/record/diagnose/incident.h"
#include "sim/record/statement.h"

#define SAME_FENCE_MS (30 * SECOND_MS)
#define ELECTION_MS (30 * SECOND_MS) /* until a new DC has run the scheduler */
#define RESET_MS (90 * SECOND_MS)    /* from sbd's last complaint */

static bool is_fencing_of(const struct log_timeline *timeline, const struct incident *incident,
			  const struct log_event *notice)
{
	for (uint32_t i = 0; i < incident->evidence_count; i++) {
		const struct log_event *fence = incident->evidence[i];

		if (fence->fact->kind == FACT_FENCED && llabs(fence->ms - notice->ms) <= SAME_FENCE_MS &&
		    timeline_subject(timeline, fence) == notice->node)
			return true;
	}
	return false;
}

static bool is_reset_after(const struct incident *incident, const struct incident *disk)
{
	const uint64_t kinds = KIND(FACT_SBD_RESET) | KIND(FACT_SBD_UNHEALTHY) | KIND(FACT_MACHINE_BOOT);

	if (incident->cause != CAUSE_WATCHDOG || incident->event->ms < disk->begin_ms ||
	    incident->event->ms > disk->end_ms + RESET_MS)
		return false;
	for (uint32_t i = 0; i < incident->evidence_count; i++)
		if (KIND(incident->evidence[i]->fact->kind) & kinds &&
		    incident->evidence[i]->node == disk->event->node)
			return true;
	return false;
}

/* Pacemaker fences a node on which a stop has failed, and names the resource in its reason. */
static bool is_fencing_for(const struct incident *incident, const struct log_event *stop)
{
	for (uint32_t i = 0; incident->cause == CAUSE_FENCING && i < incident->evidence_count; i++) {
		const struct log_event *fence = incident->evidence[i];
		const char *reason = fence_reason(fence);

		if (reason && fence->fact->name && llabs(fence->ms - stop->ms) <= SAME_FENCE_MS &&
		    strcmp(fence->fact->name, stop->fact->place) == 0 &&
		    (strstr(reason, stop->fact->name) || strstr(reason, "resource failure")))
			return true;
	}
	return false;
}

static bool is_request_for(const struct incident *incident, const struct log_event *failure)
{
	const struct fact *first = incident->event->fact;

	return incident->cause == CAUSE_FENCING && first->name && failure->fact->name &&
	       strcmp(first->name, failure->fact->name) == 0 &&
	       llabs(incident->event->ms - failure->ms) <= SAME_FENCE_MS;
}

/* Only the DC logs the reason. The other nodes see the failed stop, and then that the node falls silent and is fenced. */
static bool is_silence_after(const struct incident *incident, const struct log_event *stop)
{
	if (incident->cause != CAUSE_UNKNOWN || stop->ms > incident->event->ms ||
	    stop->ms < incident->begin_ms - SAME_FENCE_MS)
		return false;
	for (uint32_t i = 0; i < incident->evidence_count; i++) {
		const struct fact *fact = incident->evidence[i]->fact;

		if (fact->kind == FACT_FENCED && fact->name && strcmp(fact->name, stop->fact->place) == 0)
			return true;
	}
	return false;
}

static bool cites_quorum_loss_before(const struct incident *incident, const struct log_event *event)
{
	for (uint32_t i = 0; incident->was_dropped && i < incident->evidence_count; i++) {
		const struct log_event *loss = incident->evidence[i];

		if (loss->fact->kind == FACT_QUORATE && !loss->fact->number && loss->node == event->node &&
		    loss->ms <= event->ms && event->ms - loss->ms <= ELECTION_MS)
			return true;
	}
	return false;
}

/* Status output has no time, so any failure to fence that node accounts for it. */
static bool is_failed_fencing_of(const struct incident *incident, const struct log_event *event)
{
	for (uint32_t i = 0; incident->fencing == FACT_FENCE_FAILED && i < incident->evidence_count; i++) {
		const struct log_event *fence = incident->evidence[i];

		if (fence->fact->kind == FACT_FENCE_FAILED && strcmp(fence->fact->name, event->fact->name) == 0)
			return true;
	}
	return false;
}

static void absorb(struct diagnosis *diagnosis, struct incident *whole, const struct incident *part)
{
	incident_cite(whole, &diagnosis->timeline.events[part->event - diagnosis->timeline.events]);
	whole->doubt = whole->doubt ? diagnosis_text(diagnosis, "%s %s", whole->doubt, part->doubt) : part->doubt;
	whole->remedy = whole->remedy ? whole->remedy : part->remedy;
}

static bool join(struct diagnosis *diagnosis, struct incident *whole, const struct incident *part)
{
	const struct log_event *event = part->event;

	if (event->fact->detail == STATEMENT_NEEDS_QUORUM && cites_quorum_loss_before(whole, event)) {
		incident_cite(whole, &diagnosis->timeline.events[event - diagnosis->timeline.events]);
		incident_note(diagnosis, &whole->effects,
			      "Without quorum, Pacemaker by default stops the resources in its partition, and fences "
			      "no node.");
		return true;
	}
	if ((event->fact->detail == STATEMENT_UNCLEAN || event->fact->detail == STATEMENT_FENCE_HISTORY) &&
	    is_failed_fencing_of(whole, event)) {
		incident_cite(whole, &diagnosis->timeline.events[event - diagnosis->timeline.events]);
		return true;
	}
	if (event->fact->detail == STATEMENT_STOP_FAILED && is_silence_after(whole, event)) {
		incident_cite(whole, &diagnosis->timeline.events[event - diagnosis->timeline.events]);
		incident_conclude(diagnosis, whole, CAUSE_FENCING, CONFIDENCE_LIKELY, "%s; then that node was fenced",
				  part->summary);
		whole->doubt =
			"The line \"will be fenced\" on Pacemaker's DC would confirm that this was the reason.";
		return true;
	}
	if (event->fact->detail == STATEMENT_STOP_FAILED && is_fencing_for(whole, event)) {
		whole->summary = diagnosis_text(diagnosis, "%s; %s", part->summary, whole->summary);
		incident_cite(whole, &diagnosis->timeline.events[event - diagnosis->timeline.events]);
		if (whole->confidence == CONFIDENCE_CERTAIN)
			whole->doubt = "If Pacemaker's line gives no reason for the failed stop, the messages of the "
				       "resource's agent usually do.";
		return true;
	}
	if (event->fact->detail == STATEMENT_NO_DEVICE_FOR_REQUEST && is_request_for(whole, event)) {
		whole->summary = diagnosis_text(diagnosis, "%s; no device can fence it", whole->summary);
		whole->remedy = part->remedy;
		return true;
	}
	if (event->fact->detail == STATEMENT_FENCED_ALIVE && is_fencing_of(&diagnosis->timeline, whole, event)) {
		whole->summary = diagnosis_text(diagnosis, "%s; %s", whole->summary, part->summary);
	} else if (event->fact->detail == STATEMENT_SBD_DISK && is_reset_after(whole, part)) {
		if (!whole->names_sbd_disk)
			whole->summary = diagnosis_text(diagnosis, "%s; before that, sbd could not read its disk",
							whole->summary);
		whole->names_sbd_disk = true;
	} else {
		return false;
	}
	absorb(diagnosis, whole, part);
	return true;
}

void join_related(struct diagnosis *diagnosis, struct incident **all, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		uint32_t first = i > RECENT_INCIDENTS ? i - RECENT_INCIDENTS : 0;

		if (!all[i] || !all[i]->is_statement)
			continue;
		for (uint32_t k = first; all[i] && k < count && k <= i + RECENT_INCIDENTS; k++)
			if (all[k] && !all[k]->is_statement && join(diagnosis, all[k], all[i]))
				all[i] = NULL;
	}
}
