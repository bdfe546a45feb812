/* Problems that one message states: a node that cannot start, and the reasons for which a resource does not run. */
#include <stdcountof.h>
#include <string.h>

#include "sim/admin/diagnose/incident.h"
#include "sim/admin/logs/stamp.h"

#define SAME_PROBLEM_MS (60 * MINUTE_MS)
#define OPERATION_MS (10 * MINUTE_MS) /* a failure bears the time at which its operation began */

#define START_MS (5 * MINUTE_MS)   /* until systemd gives up on a service */
#define FENCING_MS (5 * MINUTE_MS) /* from a request until it is confirmed */

/* In the scheduler's message, or in the failed actions of old and new status output. NULL: it has none. */
static const char *find_failure_time(const char *words)
{
	static const char *const marks[][2] = {
		{" was recorded for ", " at "}, {"last-rc-change=", "'"}, {" returned '", " at "}};

	for (size_t i = 0; i < countof(marks); i++) {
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

/* Pacemaker often starts a moment before the cluster has quorum, and finds no node while it shuts down. */
static bool is_normal(const struct log_timeline *timeline, const struct log_event *event)
{
	if (event->fact->detail != STATEMENT_NEEDS_QUORUM)
		return event->fact->detail == STATEMENT_NOWHERE &&
		       is_pacemaker_stopping(timeline, event->node, event->ms);
	EACH_EVENT(timeline, change, KIND(FACT_QUORATE) | KIND(FACT_CHANGE), event->node, event->ms,
		   event->ms + MINUTE_MS)
		if (change->fact->kind == FACT_QUORATE || change->fact->detail == CHANGE_QUORUM_ACQUIRED)
			return change->fact->kind == FACT_CHANGE || change->fact->number;
	return false;
}

/* Pacemaker repeats a failure whenever it schedules. */
static struct incident *find_same_problem(const struct diagnosis *diagnosis, const struct log_event *event,
					  const struct claim *claim, const char *date)
{
	EACH_RECENT(diagnosis, incident)
		if (claims_agree(incident->claims, claim, claim_rows[claim->id].summary) &&
		    ((date && strstr(incident->event->fact->words, date)) ||
		     (!incident_has(incident, NOTE_OLD_FAILURE) && event->ms - incident->end_ms <= SAME_PROBLEM_MS)))
			return incident;
	return NULL;
}

static void note_blocked_pacemaker(struct incident *incident)
{
	const struct log_event *event = incident->event;

	if (incident_cite(incident, timeline_first_sign(incident->timeline, SIGN_PACEMAKER_BLOCKED, event->node,
							event->ms, event->ms + START_MS)))
		CLAIM(incident, NOTE_PACEMAKER_BLOCKED);
}

/* By itself, that is normal: after a cleanup, a probe finds the resource where it belongs. */
static void note_probe(struct incident *incident)
{
	const struct log_event *event = incident->event;
	struct log_event *found = NULL;

	EACH_EVENT(incident->timeline, probe, KIND(FACT_CHANGE), NULL, event->ms - MINUTE_MS, event->ms)
		if (probe->fact->detail == CHANGE_FOUND_RUNNING &&
		    strcmp(probe->fact->name, event->fact->name) == 0) {
			if (found && strcmp(found->fact->place, probe->fact->place) != 0)
				return;
			found = probe;
		}
	if (incident_cite(incident, found))
		CLAIM(incident, NOTE_FOUND_BY_PROBE, .place = found->fact->place);
}

/* The node's own log may show whether it had restarted. */
static void note_own_start(struct incident *incident)
{
	const struct log_event *event = incident->event;
	struct event_query before = {KIND(FACT_BOOT) | KIND(FACT_MACHINE_BOOT), event->node, event->ms - FENCING_MS,
				     event->ms};
	struct log_event *start = timeline_last(incident->timeline, before);

	before.kinds = KINDS_PAUSE | KINDS_TOKEN;
	if (start && !timeline_next(incident->timeline, start, before)) {
		incident_cite(incident, start);
		CLAIM(incident, NOTE_REBOOTED_FAST);
	} else if (timeline_last(incident->timeline, before)) {
		CLAIM(incident, NOTE_NOT_RESTARTED);
	}
}

static void explain_statement(struct diagnosis *diagnosis, struct log_event *event)
{
	const struct fact *fact = event->fact;
	const struct claim claim = {
		.id = fact->detail, .node = event->node, .name = fact->name, .place = fact->place};
	const char *date = date_of_old_failure(diagnosis, fact);
	struct incident *incident = find_same_problem(diagnosis, event, &claim, date);

	if (!incident) {
		incident = incident_open_at(diagnosis, event);
		incident_claim(incident, &claim);
		if (date || may_be_older(fact))
			CLAIM(incident, date ? NOTE_OLD_FAILURE : NOTE_UNDATED_FAILURE, .name = date,
			      .n = fact->kind == FACT_STATUS);
		if (incident->cause == CAUSE_SBD || incident->cause == CAUSE_BAD_CONFIG)
			note_blocked_pacemaker(incident);
		if (claim.id == STATEMENT_RUNS_TWICE)
			note_probe(incident);
		if (claim.id == STATEMENT_FENCED_ALIVE)
			note_own_start(incident);
	}
	if (claim.id == STATEMENT_SBD_DISK && strstr(fact->words, "surviving on pacemaker")) {
		incident_cite(incident, event);
		CLAIM(incident, NOTE_SURVIVES_ON_PACEMAKER);
	}
	if (fact->place && !incident_has(incident, NOTE_EXIT_REASON)) /* which only some of the lines have */
		(void)note_exit_reason(incident, event);
	incident->end_ms = event->ms;
	event->is_explained = true;
	if (incident->cause == CAUSE_BAD_CONFIG || claim.id == STATEMENT_CANNOT_BIND)
		explain_events(&diagnosis->timeline, KIND(FACT_ENDED) | KIND(FACT_BAD_CONFIG), event->node, event->ms,
			       event->ms + EXIT_MS);
}

void find_statements(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	EACH_LOGGED(timeline, event)
		if (event->fact->detail && event->fact->detail < STATEMENT_COUNT && !is_normal(timeline, event))
			explain_statement(diagnosis, event);
}
