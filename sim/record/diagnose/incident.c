#include "sim/record/diagnose/incident.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TEXT_MAX 1024u
#define DISTANT_MS (10 * MINUTE_MS)

const char *const incident_cause_names[CAUSE_COUNT] = {
	[CAUSE_UNKNOWN] = "unknown",
	[CAUSE_CLEAN_STOP] = "clean-stop",
	[CAUSE_CRASH] = "crash",
	[CAUSE_PAUSE] = "pause",
	[CAUSE_NETWORK] = "network-outage",
	[CAUSE_ONE_WAY] = "one-way-path",
	[CAUSE_PACKET_LOSS] = "packet-loss",
	[CAUSE_MTU] = "mtu",
	[CAUSE_LINK_FAILURE] = "link-failure",
	[CAUSE_LINK_FLAPS] = "link-flaps",
	[CAUSE_TOKEN_LOSS] = "token-loss",
	[CAUSE_OLD_CONFIG] = "config-version",
	[CAUSE_BAD_CONFIG] = "bad-configuration",
	[CAUSE_WRONG_KEY] = "wrong-key",
	[CAUSE_NOT_JOINED] = "not-joined",
	[CAUSE_FENCING] = "fencing",
	[CAUSE_FENCE_RACE] = "fence-race",
	[CAUSE_FENCE_LOOP] = "fence-loop",
	[CAUSE_WATCHDOG] = "watchdog",
	[CAUSE_SBD] = "sbd",
	[CAUSE_DEVICE_LOST] = "quorum-device",
	[CAUSE_NO_QUORUM] = "no-quorum",
	[CAUSE_RUNS_TWICE] = "runs-twice",
	[CAUSE_RESOURCE] = "resource",
};

const char *const confidence_names[] = {"guess", "likely", "certain"};

static __attribute__((format(printf, 2, 0))) const char *format_text(struct diagnosis *diagnosis, const char *format,
								     va_list arguments)
{
	char text[TEXT_MAX];

	(void)vsnprintf(text, sizeof text, format, arguments);
	return take_text(&diagnosis->timeline.record->reading, text, strlen(text));
}

const char *diagnosis_text(struct diagnosis *diagnosis, const char *format, ...)
{
	const char *text;
	va_list arguments;

	va_start(arguments, format);
	text = format_text(diagnosis, format, arguments);
	va_end(arguments);
	return text;
}

struct incident *incident_open(struct diagnosis *diagnosis, const struct log_event *event)
{
	struct incident *incident = take(&diagnosis->timeline.record->reading, 1, sizeof *incident);

	*incident = (struct incident){
		.next = diagnosis->latest, .event = event, .begin_ms = event->ms, .end_ms = NO_TIME};
	diagnosis->latest = incident;
	diagnosis->count++;
	return incident;
}

void incident_conclude(struct diagnosis *diagnosis, struct incident *incident, enum incident_cause cause,
		       enum confidence confidence, const char *format, ...)
{
	va_list arguments;

	incident->cause = cause;
	incident->confidence = confidence;
	va_start(arguments, format);
	incident->summary = format_text(diagnosis, format, arguments);
	va_end(arguments);
}

void incident_note(struct diagnosis *diagnosis, struct incident_notes *notes, const char *format, ...)
{
	const char *text;
	va_list arguments;

	va_start(arguments, format);
	text = format_text(diagnosis, format, arguments);
	va_end(arguments);
	for (uint32_t i = 0; i < notes->count; i++)
		if (strcmp(notes->texts[i], text) == 0)
			return;
	if (notes->count < INCIDENT_NOTES_MAX)
		notes->texts[notes->count++] = text;
}

void incident_add_doubt(struct diagnosis *diagnosis, struct incident *incident, const char *sentence)
{
	if (sentence)
		incident->doubt =
			incident->doubt ? diagnosis_text(diagnosis, "%s %s", incident->doubt, sentence) : sentence;
}

static bool may_hide_return(const struct log_timeline *timeline, const struct log_event *departure)
{
	const struct event_query own = {KIND(FACT_TRUNCATED_RING), departure->node, departure->ms, NO_TIME};
	const struct event_query any = {own.kinds, NULL, departure->ms + SECOND_MS, NO_TIME};

	return timeline_next(timeline, departure, own) || timeline_first(timeline, any);
}

void incident_note_absence(struct diagnosis *diagnosis, struct incident *incident, const char *who)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	if (incident->end_ms == NO_TIME && status_shows_return(timeline, &incident->nodes, incident->event))
		incident_note(diagnosis, &incident->effects,
			      "%s left the membership. The status output shows a return.", who);
	else if (incident->end_ms == NO_TIME)
		incident_note(diagnosis, &incident->effects, "%s left the membership%s.", who,
			      may_hide_return(timeline, incident->event) ? "" : ", and these logs show no return");
	else if (incident->end_ms == incident->event->ms)
		incident_note(diagnosis, &incident->effects, "%s dropped out of the membership, and rejoined.", who);
	else if (timeline->lacks_times)
		incident_note(diagnosis, &incident->effects, "%s left the membership, and rejoined later.", who);
	else
		incident_note(diagnosis, &incident->effects, "%s left the membership, and %srejoined %s later.", who,
			      incident->is_plain_stop && incident->nodes.count > 1 ? "the last of them " : "",
			      timeline_duration(timeline, incident->end_ms - incident->event->ms));
}

void incident_cite(struct incident *incident, struct log_event *event)
{
	uint32_t at = incident->evidence_count;

	if (!event)
		return;
	event->is_explained = true;
	for (uint32_t i = 0; i < at; i++)
		if (incident->evidence[i] == event)
			return;
	if (at == INCIDENT_EVIDENCE_MAX)
		return;
	for (; at && incident->evidence[at - 1] > event; at--)
		incident->evidence[at] = incident->evidence[at - 1];
	incident->evidence[at] = event;
	incident->evidence_count++;
}

void incident_add_node(struct diagnosis *diagnosis, struct incident *incident, const struct log_node *node)
{
	if (node && node->nodeid)
		ids_add(diagnosis->timeline.record, &incident->nodes, node->nodeid);
}

struct found_incident {
	struct incident *incident;
	uint32_t number; /* in the order found */
};

static int compare_incidents(const void *one, const void *other)
{
	const struct found_incident *a = one, *b = other;

	if (a->incident->event != b->incident->event)
		return a->incident->event < b->incident->event ? -1 : 1;
	return a->number < b->number ? -1 : 1;
}

static bool is_link_event(const struct log_event *event)
{
	return event->fact->kind == FACT_LINK_DOWN;
}

/* Its summary differs from one time to the next only in durations and counts. */
static bool has_figures(const struct incident *incident)
{
	return CAUSE(incident->cause) &
	       (CAUSE(CAUSE_PAUSE) | CAUSE(CAUSE_NETWORK) | CAUSE(CAUSE_ONE_WAY) | CAUSE(CAUSE_PACKET_LOSS) |
		CAUSE(CAUSE_LINK_FAILURE) | CAUSE(CAUSE_LINK_FLAPS) | CAUSE(CAUSE_FENCE_LOOP));
}

static bool is_alike(const struct incident *one, const struct incident *other)
{
	if (is_link_event(one->event) && is_link_event(other->event) &&
	    one->event->fact->number != other->event->fact->number)
		return false;
	return one->cause == other->cause && one->confidence == other->confidence &&
	       one->was_dropped == other->was_dropped && one->cost_quorum == other->cost_quorum &&
	       one->fencing == other->fencing && one->has_status == other->has_status &&
	       one->nodes.count == other->nodes.count &&
	       (one->nodes.count && has_figures(one)
			? memcmp(one->nodes.list, other->nodes.list, one->nodes.count * sizeof(uint32_t)) == 0
			: strcmp(one->summary, other->summary) == 0);
}

/* Of incidents that are alike, the longest stands for all: advice that covers it covers the others. */
static void add_in_order(struct diagnosis *diagnosis, struct incident *incident)
{
	struct incident **at = &diagnosis->first;

	while (*at && !is_alike(*at, incident))
		at = &(*at)->next;
	incident->next = NULL;
	if (!*at) {
		*at = incident;
		diagnosis->count++;
		return;
	}
	(*at)->repeats++;
	(*at)->last = incident->event;
	(*at)->is_last_open = incident->was_dropped && incident->end_ms == NO_TIME;
	if (incident->duration_ms <= (*at)->duration_ms)
		return;
	incident->next = (*at)->next;
	incident->repeats = (*at)->repeats;
	incident->last = incident->event;
	incident->event = (*at)->event;
	*at = incident;
}

static void sort_incidents(struct diagnosis *diagnosis)
{
	uint32_t count = diagnosis->count, number = count;
	struct found_incident *all = take(&diagnosis->timeline.record->reading, count, sizeof *all);
	struct incident **sorted = take(&diagnosis->timeline.record->reading, count, sizeof(struct incident *));

	for (struct incident *incident = diagnosis->latest; incident; incident = incident->next, number--) {
		incident->event = incident->dated_by ? incident->dated_by : incident->event;
		all[number - 1] = (struct found_incident){incident, number};
	}
	qsort(all, count, sizeof *all, compare_incidents);
	diagnosis->count = 0;
	diagnosis->latest = NULL;
	for (uint32_t i = 0; i < count; i++)
		sorted[i] = all[i].incident;
	join_congestion(diagnosis, sorted, count);
	join_clean_stops(diagnosis, sorted, count);
	join_related(diagnosis, sorted, count);
	for (uint32_t i = 0; i < count; i++)
		if (sorted[i])
			add_in_order(diagnosis, sorted[i]);
}

static void doubt_guessed_order(struct diagnosis *diagnosis)
{
	for (struct incident *incident = diagnosis->first; incident; incident = incident->next) {
		if (incident->confidence == CONFIDENCE_CERTAIN)
			incident->confidence = CONFIDENCE_LIKELY;
		incident_add_doubt(diagnosis, incident,
				   "The times count from each host's boot, so the order of events between hosts is a "
				   "guess. journalctl -o short-iso-precise would settle it.");
	}
}

/* Between its events and those of the nearest other log. NO_TIME: there is no other. */
static int64_t distance_ms(const struct log_timeline *timeline, const struct log_node *node)
{
	int64_t least_ms = NO_TIME;

	for (const struct log_node *other = timeline->nodes; other < timeline->nodes + timeline->node_count;
	     other++) {
		int64_t ms;

		if (other == node || !other->path || other->first_ms == NO_TIME)
			continue;
		ms = other->first_ms > node->last_ms ? other->first_ms - node->last_ms
						     : node->first_ms - other->last_ms;
		least_ms = ms < least_ms ? ms : least_ms;
	}
	return least_ms;
}

void note_distant_log(struct diagnosis *diagnosis, struct incident_notes *remarks)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	for (uint32_t i = 0; i < timeline->node_count && !timeline->lacks_times && diagnosis->count > 1; i++) {
		const struct log_node *node = &timeline->nodes[i];
		int64_t ms = node->path && !node->is_aligned && node->first_ms != NO_TIME
				     ? distance_ms(timeline, node)
				     : 0;

		if (ms < DISTANT_MS || ms == NO_TIME)
			continue;
		incident_note(
			diagnosis, remarks,
			"The messages of %s are %s away from those of any other host. If its clock or time zone "
			"differs, one event is shown as several incidents. journalctl -o short-iso-precise prints "
			"the zone.",
			timeline_label(timeline, node), timeline_duration(timeline, ms));
		return;
	}
}

void diagnosis_make(struct diagnosis *diagnosis, struct log_record *record, const struct scenario *conf)
{
	*diagnosis = (struct diagnosis){0};
	timeline_build(&diagnosis->timeline, record, conf);
	excuse_device_starts(diagnosis);
	find_statements(diagnosis);
	find_status_output(diagnosis);
	find_fence_races(diagnosis);
	find_refused_nodes(diagnosis);
	find_unstable_paths(diagnosis);
	find_departures(diagnosis);
	find_token_losses(diagnosis);
	find_link_trouble(diagnosis);
	find_fencings(diagnosis);
	find_watchdog_resets(diagnosis);
	find_device_losses(diagnosis);
	find_lonely_nodes(diagnosis);
	find_fragments(diagnosis);
	sort_incidents(diagnosis);
	for (struct incident *incident = diagnosis->first; incident; incident = incident->next) {
		if (incident->is_last_open && !may_hide_return(&diagnosis->timeline, incident->last) &&
		    !status_shows_return(&diagnosis->timeline, &incident->nodes, incident->last))
			incident_note(diagnosis, &incident->effects,
				      "After the last time, these logs show no return.");
		if (incident->forces_quorum && incident->has_running_peer)
			incident->remedy = NULL;
		note_agent_reason(diagnosis, incident);
		note_nodelist(diagnosis, incident);
		note_carrier_loss(diagnosis, incident);
		note_circumstances(diagnosis, incident);
		note_recovery(diagnosis, incident);
		note_own_restart(diagnosis, incident);
		note_standby(diagnosis, incident);
		note_manual_fencing(diagnosis, incident);
		find_prevention(diagnosis, incident);
	}
	if (diagnosis->timeline.is_order_guessed)
		doubt_guessed_order(diagnosis);
}
