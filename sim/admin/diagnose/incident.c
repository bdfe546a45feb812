#include "sim/admin/diagnose/incident.h"

#include <stdlib.h>
#include <string.h>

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

struct incident *incident_open(struct diagnosis *diagnosis, const struct log_event *event)
{
	struct incident *incident = take(&diagnosis->timeline.record->reading, 1, sizeof *incident);

	*incident = (struct incident){.timeline = &diagnosis->timeline,
				      .next = diagnosis->latest,
				      .event = event,
				      .number = ++diagnosis->count,
				      .begin_ms = event->ms,
				      .end_ms = NO_TIME};
	diagnosis->latest = incident;
	return incident;
}

struct incident *incident_open_at(struct diagnosis *diagnosis, struct log_event *event)
{
	struct incident *incident = incident_open(diagnosis, event);

	incident_cite(incident, event);
	return incident;
}

void incident_claim(struct incident *incident, const struct claim *claim)
{
	struct log_record *record = incident->timeline->record;
	const struct claim_row *row = &claim_rows[claim->id];
	struct claim **at = &incident->claims;

	for (; *at; at = &(*at)->next)
		if (claims_agree(*at, claim, NULL))
			return;
	*at = memcpy(take(&record->reading, 1, sizeof *claim), claim, sizeof *claim);
	(*at)->nodes = ids_without(record, &claim->nodes, &(struct ids){0});
	if (!row->is_variant)
		return;
	incident->variant = claim->id;
	incident->cause = row->cause;
	incident->confidence = row->confidence;
}

bool incident_has(const struct incident *incident, uint32_t claim)
{
	const struct claim *own = incident->claims;

	while (own && own->id != claim)
		own = own->next;
	return own != NULL;
}

bool incidents_agree(const struct incident *one, const struct incident *other)
{
	for (const struct claim *a = one->claims, *b = other->claims;; a = a->next, b = b->next) {
		while (a && !claim_rows[a->id].summary)
			a = a->next;
		while (b && !claim_rows[b->id].summary)
			b = b->next;
		if (!a || !b || !claims_agree(a, b, claim_rows[a->id].summary))
			return !a && !b;
	}
}

uint64_t incident_hash(const struct incident *incident)
{
	uint64_t hash = 0;

	for (const struct claim *claim = incident->claims; claim; claim = claim->next)
		if (claim_rows[claim->id].summary)
			hash = hash_more(hash, claim_hash(claim, claim_rows[claim->id].summary));
	return hash;
}

static bool may_hide_return(const struct log_timeline *timeline, const struct log_event *departure)
{
	const struct event_query own = {KIND(FACT_TRUNCATED_RING), departure->node, departure->ms, NO_TIME};
	const struct event_query any = {own.kinds, NULL, departure->ms + SECOND_MS, NO_TIME};

	return timeline_next(timeline, departure, own) || timeline_first(timeline, any);
}

void incident_note_absence(struct incident *incident, const struct log_node *node)
{
	const struct log_timeline *timeline = incident->timeline;
	struct claim claim = {.id = NOTE_REJOINED, .node = node, .nodes = incident->nodes};

	if (node && claim.nodes.count < 2)
		claim.nodes = (struct ids){0};
	if (incident->end_ms == NO_TIME)
		claim.id = status_shows_return(timeline, &incident->nodes, incident->event) ? NOTE_RETURN_IN_STATUS
			   : may_hide_return(timeline, incident->event)                     ? NOTE_LEFT
											    : NOTE_NO_RETURN;
	else if (incident->lacks_return)
		claim.id = NOTE_RETURN_NOT_LOGGED;
	else if (incident->end_ms == incident->event->ms)
		claim.id = NOTE_REJOINED_AT_ONCE;
	else if (incident->is_plain_stop && incident->nodes.count > 1)
		claim.id = NOTE_LAST_REJOINED;
	claim.ms = incident->end_ms == NO_TIME ? NO_TIME : incident->end_ms - incident->event->ms;
	incident_claim(incident, &claim);
}

struct log_event *incident_cite(struct incident *incident, struct log_event *event)
{
	const uint32_t count = incident->evidence_count;
	const size_t size = sizeof(struct log_event *);
	uint32_t at = count;

	if (!event)
		return NULL;
	event->is_explained = true;
	while (at && incident->evidence[at - 1] > event)
		at--;
	if (at && incident->evidence[at - 1] == event)
		return event;
	incident->evidence = take_doubled(&incident->timeline->record->reading, incident->evidence, count, size);
	memmove(&incident->evidence[at + 1], &incident->evidence[at], (incident->evidence_count++ - at) * size);
	return incident->evidence[at] = event;
}

struct log_event *incident_cited(const struct incident *incident, uint64_t kinds, uint32_t detail)
{
	EACH_EVIDENCE(incident, event)
		if (KIND(event->fact->kind) & kinds || (detail && event->fact->detail == detail))
			return event;
	return NULL;
}

void incident_add_node(struct incident *incident, const struct log_node *node)
{
	if (node && node->nodeid)
		ids_add(incident->timeline->record, &incident->nodes, node->nodeid);
}

static int compare_incidents(const void *one, const void *other)
{
	const struct incident *a = *(struct incident *const *)one, *b = *(struct incident *const *)other;

	if (a->event != b->event)
		return a->event < b->event ? -1 : 1;
	return a->number < b->number ? -1 : 1;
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
	if (one->event->fact->kind == FACT_LINK_DOWN && other->event->fact->kind == FACT_LINK_DOWN &&
	    one->event->fact->number != other->event->fact->number)
		return false;
	return one->cause == other->cause && one->confidence == other->confidence &&
	       one->was_dropped == other->was_dropped && one->cost_quorum == other->cost_quorum &&
	       one->fencing == other->fencing && one->has_status == other->has_status &&
	       one->nodes.count == other->nodes.count &&
	       (one->nodes.count && has_figures(one) ? ids_equal(&one->nodes, &other->nodes)
						     : incidents_agree(one, other));
}

/* Of incidents that are alike, the longest stands for all: a change that covers it covers the others. */
static void merge_alike(struct incident **shown, struct incident *incident)
{
	struct incident *earlier = *shown;

	incident->first = earlier->first;
	if (incident->duration_ms > earlier->duration_ms)
		*shown = earlier->shown_by = incident;
	else
		incident->shown_by = earlier;
	(*shown)->repeats = earlier->repeats + 1;
	(*shown)->last = incident->event;
	(*shown)->last_stated_ms = is_stated(incident) ? incident->end_ms : 0;
	(*shown)->is_last_open = incident->was_dropped && incident->end_ms == NO_TIME;
}

/* Lists one incident of each kind, in the place of the first. An open hash table of places in `all` finds them. */
static void list_distinct(struct diagnosis *diagnosis, struct incident **all, uint32_t count)
{
	const size_t size = 2 * (size_t)count + 1;
	uint32_t *places = take(&diagnosis->timeline.record->reading, size, sizeof *places); /* from 1; 0: free */

	for (uint32_t i = 0; i < count; i++) {
		struct incident *incident = all[i];
		size_t slot;

		if (!incident)
			continue;
		incident->first = incident->event;
		EACH_EVIDENCE(incident, event)
			event->incident = incident;
		slot = (size_t)((incident->nodes.count && has_figures(incident)
					 ? hash_ids(incident->cause, &incident->nodes)
					 : incident_hash(incident)) %
				size);
		while (places[slot] && !is_alike(all[places[slot] - 1], incident))
			slot = (slot + 1) % size;
		if (places[slot]) {
			merge_alike(&all[places[slot] - 1], incident);
			all[i] = NULL;
		} else {
			places[slot] = i + 1;
		}
	}
	for (uint32_t i = count; i-- > 0;)
		if (all[i]) {
			all[i]->next = diagnosis->first;
			diagnosis->first = all[i];
			diagnosis->count++;
		}
}

static void sort_incidents(struct diagnosis *diagnosis)
{
	const uint32_t count = diagnosis->count;
	struct incident **sorted = take(&diagnosis->timeline.record->reading, count, sizeof(struct incident *));

	for (struct incident *incident = diagnosis->latest; incident; incident = incident->next) {
		incident->event = incident->dated_by ? incident->dated_by : incident->event;
		sorted[incident->number - 1] = incident;
	}
	qsort(sorted, count, sizeof(struct incident *), compare_incidents);
	diagnosis->count = 0;
	diagnosis->latest = NULL;
	join_congestion(diagnosis, sorted, count);
	join_clean_stops(sorted, count);
	join_related(sorted, count);
	list_distinct(diagnosis, sorted, count);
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
		int64_t ms = node->path && !node->clock.stretch_count && node->first_ms != NO_TIME
				     ? distance_ms(timeline, node)
				     : 0;

		if (ms < DISTANT_MS || ms == NO_TIME)
			continue;
		notes_add(remarks, diagnosis_text(diagnosis,
						  "The messages of %s are %s away from those of any other host. If "
						  "its clock or time zone "
						  "differs, one event is shown as several incidents. journalctl -o "
						  "short-iso-precise prints "
						  "the zone.",
						  timeline_label(timeline, node), timeline_duration(timeline, ms)));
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
			CLAIM(incident, NOTE_LAST_TIME_OPEN);
		note_agent_reason(incident);
		note_nodelist(incident);
		note_carrier_loss(incident);
		note_circumstances(incident);
		note_recovery(incident);
		note_own_restart(incident);
		note_standby(incident);
		note_manual_fencing(incident);
		note_fencing_failure(incident);
		find_prevention(incident);
		blame_own_card(incident);
		if (diagnosis->timeline.is_order_guessed) {
			incident->confidence =
				incident->confidence == CONFIDENCE_GUESS ? CONFIDENCE_GUESS : CONFIDENCE_LIKELY;
			CLAIM(incident, NOTE_ORDER_GUESSED);
		}
		EACH_EVIDENCE(incident, event)
			event->incident = incident;
	}
	find_quotes(diagnosis);
}
