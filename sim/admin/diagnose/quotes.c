/* Quotes the lines that no incident cites: a warning beside the incident that is nearest in time, others on their own. */
#include <stdlib.h>
#include <string.h>

#include "sim/admin/diagnose/incident.h"

#define NEAR_MS (2 * MINUTE_MS)
#define CHRONIC_MS (30 * MINUTE_MS) /* a message that has repeated for longer explains nothing new */
#define SAME_MOMENT_MS (5 * SECOND_MS)
#define FREQUENT_COUNT 10u
#define ORDER(a, b) (((a) > (b)) - ((a) < (b)))

/* A host that has logged nothing else is no node of the timeline, and does not change what is inferred there. */
static struct log_node *host_of(const struct log_timeline *timeline, const struct log_warning *warning)
{
	struct log_node *node = timeline_node_named(timeline, warning->host);

	for (uint32_t i = 0; !node && !warning->host && i < timeline->node_count; i++)
		node = timeline->nodes[i].path == warning->fact.path ? &timeline->nodes[i] : NULL;
	if (node)
		return node;
	node = take(&timeline->record->reading, 1, sizeof *node);
	*node = (struct log_node){.name = warning->host, .path = warning->fact.path};
	return node;
}

/* The same message may be cited from another file of its node. */
static bool is_cited(const struct log_timeline *timeline, const struct quote *quote)
{
	const struct log_event *line = &quote->event;
	const int64_t slack_ms = timeline->lacks_times || timeline->has_uptimes ? NO_TIME / 2 : SECOND_MS;

	EACH_EVENT(timeline, event, KINDS_ALL, NULL, line->ms - slack_ms, line->ms + slack_ms)
		if (event->incident &&
		    ((event->fact->line == line->fact->line && event->fact->path == line->fact->path) ||
		     (event->node == line->node && strstr(quote->warning->line, event->fact->words))))
			return true;
	return false;
}

/* A finder has passed it over. An error still counts, unless corosync was up afterwards, as after those of a boot. */
static bool is_harmless(const struct log_timeline *timeline, const struct quote *quote)
{
	return quote->warning->is_symptom &&
	       (quote->warning->weight < WEIGHT_ERROR ||
		first_event(timeline, KIND(FACT_RING) | KIND(FACT_MEMBERS) | KINDS_QUORUM, quote->event.node,
			    quote->event.ms - SECOND_MS, NO_TIME));
}

/* The line belongs to the next evidence, unless it directly follows some, or none comes soon. */
static void find_incident(const struct log_timeline *timeline, struct quote *quote)
{
	const int64_t ms = quote->event.ms, span_ms = quote->warning->span_ms;
	const struct log_event *before = NULL, *after = NULL;

	EACH_EVENT(timeline, event, KINDS_ALL, NULL, ms - NEAR_MS,
		   ms + NEAR_MS + (span_ms < CHRONIC_MS ? span_ms : 0))
		if (event->incident && !after)
			*(event->ms < ms ? &before : &after) = event;
	if (before && (!after || (ms - before->ms <= SAME_MOMENT_MS && ms - before->ms < after->ms - ms)))
		after = before;
	for (quote->incident = after ? after->incident : NULL; quote->incident && quote->incident->shown_by;)
		quote->incident = quote->incident->shown_by;
	if (after && (quote->warning->is_aftermath || quote->warning->is_symptom))
		quote->relevance = QUOTE_CONSEQUENCE;
	else if (after && ms > after->incident->event->ms + SAME_MOMENT_MS)
		quote->relevance = QUOTE_LATE;
}

static int compare_incidents_of(const struct quote *a, const struct quote *b)
{
	return ORDER(a->incident ? a->incident->number : 0, b->incident ? b->incident->number : 0);
}

static int compare_times(const struct quote *a, const struct quote *b)
{
	return a->event.ms != b->event.ms ? ORDER(a->event.ms, b->event.ms) : ORDER(a->number, b->number);
}

static int compare_messages(const struct quote *a, const struct quote *b)
{
	const int order =
		a->incident != b->incident ? compare_incidents_of(a, b) : ORDER(a->warning->shape, b->warning->shape);

	if (order)
		return order;
	if (a->warning->weight != b->warning->weight)
		return ORDER(a->warning->weight, b->warning->weight);
	if (a->warning->weight < WEIGHT_NOTABLE) /* which host logs a routine line does not matter */
		return 0;
	return strcmp(a->event.node->name ? a->event.node->name : "", b->event.node->name ? b->event.node->name : "");
}

static int compare_for_folding(const void *one, const void *other)
{
	const int order = compare_messages(one, other);

	return order ? order : compare_times(one, other);
}

/* Of lines of one weight, the frequent ones are more routine. The first error is the most likely to name a cause. */
static int compare_by_weight(const void *one, const void *other)
{
	const struct quote *a = one, *b = other;
	const enum line_weight weight = a->warning->weight;

	if (a->incident != b->incident)
		return compare_incidents_of(a, b);
	if (a->relevance != b->relevance)
		return ORDER(a->relevance, b->relevance);
	if (weight != b->warning->weight)
		return ORDER(b->warning->weight, weight);
	if (!a->incident && a->count != b->count &&
	    (weight < WEIGHT_SUSPECT || (a->count >= FREQUENT_COUNT) != (b->count >= FREQUENT_COUNT)))
		return ORDER(a->count, b->count);
	return compare_times(a, b);
}

/* A report has most lines in several files, so the repeats of one file count. Returns how many quotes remain. */
static uint32_t fold_repeats(struct quote *all, uint32_t count)
{
	uint32_t kept = 0;

	qsort(all, count, sizeof *all, compare_for_folding);
	for (uint32_t i = 0; i < count; i++)
		if (!kept || compare_messages(&all[kept - 1], &all[i]))
			all[kept++] = all[i];
		else if (all[kept - 1].event.fact->path == all[i].event.fact->path)
			all[kept - 1].count += all[i].count;
	return kept;
}

void find_quotes(struct diagnosis *diagnosis)
{
	const struct log_timeline *timeline = &diagnosis->timeline;
	struct quote *all = take(&timeline->record->reading, timeline->record->warning_count, sizeof *all);
	uint32_t count = 0;

	for (const struct log_warning *warning = timeline->record->warnings; warning; warning = warning->next) {
		struct log_node *node = host_of(timeline, warning);

		all[count] = (struct quote){
			.event = {&warning->fact, node,
				  .ms = warning->fact.ms + clock_shift_ms(&node->clock, &warning->fact)},
			.warning = warning,
			.count = warning->count,
			.number = timeline->record->warning_count - count};
		if (warning->weight >= WEIGHT_SUSPECT)
			find_incident(timeline, &all[count]);
		if (warning->weight < WEIGHT_NOTABLE)
			all[count].relevance = QUOTE_ROUTINE;
		else if (!all[count].incident && is_harmless(timeline, &all[count]))
			all[count].relevance = QUOTE_CONSEQUENCE;
		if (warning->weight == WEIGHT_EXPECTED)
			diagnosis->routine_count += warning->count;
		else
			count += !(warning->is_recognized && is_cited(timeline, &all[count]));
	}
	count = fold_repeats(all, count);
	qsort(all, count, sizeof *all, compare_by_weight);
	for (struct quote *quote = all; quote < all + count; quote++) {
		struct quotes *quotes = quote->incident ? &quote->incident->quotes : &diagnosis->quotes;

		quotes->list = quotes->count++ ? quotes->list : quote;
	}
	if (diagnosis->first || !count || all->warning->weight < WEIGHT_SUSPECT || all->relevance)
		return;
	diagnosis->first = incident_open_at(diagnosis, &all->event);
	CLAIM(diagnosis->first, VARIANT_UNKNOWN_MESSAGE, .node = all->event.node, .name = all->event.fact->words,
	      .n = all->count > 1 ? all->count : 0, .m = all->warning->is_symptom);
}
