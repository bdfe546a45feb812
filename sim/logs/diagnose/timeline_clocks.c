/* Puts the times of all logs on one clock. */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "sim/logs/diagnose/timeline_steps.h"
#include "sim/logs/rings.h"

#define SPLIT_TOLERANCE_MS (10 * SECOND_MS)
#define BOOT_MS (10 * MINUTE_MS) /* until a machine that boots logs about its cluster */
#define DAY_MS (86400 * SECOND_MS)
#define QUOTED_LINES_MAX 8u
#define UPTIME_RINGS_MAX 16u

/* The time within a leap year, as stamp_read() returns it for a date without a year. */
static int64_t without_year(int64_t ms)
{
	static const int days_before[] = {0, 31, 60, 91, 121, 152, 182, 213, 244, 274, 305, 335};
	time_t seconds = (time_t)(ms / SECOND_MS);
	struct tm date = {0};

	return gmtime_r(&seconds, &date) ? (days_before[date.tm_mon] + date.tm_mday - 1) * DAY_MS + ms % DAY_MS : 0;
}

/* Makes the times since each boot continue those before it, as if the machine had not been off. */
static void join_boots(struct log_source *source)
{
	for (uint32_t i = 1; i < source->count; i++) {
		struct fact *fact = &source->facts[i];

		if (!fact->time.is_uptime) {
			fact->ms = fact[-1].ms + 1;
			continue;
		}
		if (fact->ms + source->shift_ms < fact[-1].ms - CLOCK_TOLERANCE_MS &&
		    (fact->ms < BOOT_MS || fact[-1].kind == FACT_MACHINE_BOOT))
			source->shift_ms = fact[-1].ms + 1;
		fact->ms += source->shift_ms;
	}
}

/* Beside times of day, a time since the boot is as good as none. */
static void use_uptimes(struct log_timeline *timeline)
{
	const struct log_record *record = timeline->record;
	bool has_dates = false;

	for (uint32_t i = 0; i < record->count; i++)
		for (uint32_t k = 0; k < record->sources[i].count; k++) {
			const struct log_time *time = &record->sources[i].facts[k].time;

			timeline->has_uptimes |= time->is_uptime;
			has_dates |= *time->text && !time->is_uptime;
		}
	timeline->has_uptimes &= !has_dates;
	for (uint32_t i = 0; i < record->count; i++) {
		struct log_source *source = &record->sources[i];

		if (timeline->has_uptimes)
			join_boots(source);
		for (uint32_t k = 0; has_dates && k < source->count; k++)
			if (source->facts[k].time.is_uptime)
				source->facts[k].time.text = "";
	}
}

static bool has_timed_twin(const struct log_record *record, const struct fact *fact)
{
	for (const struct log_source *source = record->sources; source < record->sources + record->count; source++)
		for (const struct fact *other = source->facts; other < source->facts + source->count; other++)
			if (*other->time.text && other->kind == fact->kind && strcmp(other->words, fact->words) == 0)
				return true;
	return false;
}

/* A post may quote a few messages without their times, above the log that has them. */
static void drop_quotations(struct log_record *record)
{
	struct log_source *first = record->sources;

	for (uint32_t i = 0; i < QUOTED_LINES_MAX && first->count && !*first->facts->time.text &&
			     has_timed_twin(record, first->facts);
	     i++) {
		first->facts++;
		first->count--;
		first->room--;
	}
	if (!first->count)
		memmove(first, first + 1, --record->count * sizeof *first);
}

/* journalctl -r prints the newest line first, also among those of one second. */
static void restore_order(struct log_source *source)
{
	int64_t rises = 0;

	for (uint32_t i = 1; i < source->count; i++)
		if (*source->facts[i].time.text && *source->facts[i - 1].time.text)
			rises += (source->facts[i].ms > source->facts[i - 1].ms) -
				 (source->facts[i].ms < source->facts[i - 1].ms);
	for (uint32_t i = 0; rises < -1 && i < source->count / 2; i++) {
		const struct fact first = source->facts[i];

		source->facts[i] = source->facts[source->count - 1 - i];
		source->facts[source->count - 1 - i] = first;
	}
	for (uint32_t i = 0; i < source->count; i++) {
		source->facts[i].order = rises < -1 ? UINT32_MAX - source->facts[i].line : source->facts[i].line;
		source->facts[i].time.after = rises < -1 ? NULL : source->facts[i].time.after;
	}
}

/* Times in several formats can be compared only in what all of them have. */
static void unify_times(struct log_timeline *timeline)
{
	const struct log_record *record = timeline->record;
	bool all_have_year = true, all_have_zone = true;

	for (uint32_t i = 0; i < record->count; i++)
		for (uint32_t k = 0; k < record->sources[i].count; k++) {
			const struct log_time *time = &record->sources[i].facts[k].time;

			all_have_year &= time->has_year || !*time->text;
			all_have_zone &= time->has_zone || !*time->text;
			timeline->lacks_times |= !*time->text && !(KIND(record->sources[i].facts[k].kind) &
								   (KIND(FACT_MACHINE_BOOT) | KIND(FACT_STATUS)));
		}
	for (uint32_t i = 0; i < record->count; i++)
		for (uint32_t k = 0; k < record->sources[i].count; k++) {
			struct fact *fact = &record->sources[i].facts[k];

			fact->ms += all_have_zone ? 0 : fact->time.zone_ms;
			if (fact->kind == FACT_STATUS)
				fact->ms = STATUS_MS;
			else if (!*fact->time.text && k)
				fact->ms = fact[-1].ms + 1;
			else if (!all_have_year && fact->time.has_year)
				fact->ms = without_year(fact->ms);
		}
	for (struct log_warning *warning = record->warnings; warning; warning = warning->next) {
		warning->fact.ms += all_have_zone ? 0 : warning->fact.time.zone_ms;
		if (!all_have_year && warning->fact.time.has_year)
			warning->fact.ms = without_year(warning->fact.ms);
	}
}

typedef bool ring_relation(const struct log_event *one, const struct log_event *other);

static bool is_same_ring(const struct log_event *one, const struct log_event *other)
{
	return one->fact->seq && one->fact->seq == other->fact->seq && one->fact->nodeid == other->fact->nodeid;
}

/* The two sides form their rings at about the same time. */
static bool is_same_split(const struct log_event *one, const struct log_event *other)
{
	return one->fact->seq && one->fact->seq == other->fact->seq &&
	       ids_have(&one->fact->left, other->fact->nodeid) && ids_have(&other->fact->left, one->fact->nodeid);
}

/* A node that was paused forms its ring later by that much. */
static bool is_split_without_pause(const struct log_timeline *timeline, const struct log_event *one,
				   const struct log_event *other)
{
	const struct log_event *later = one->ms > other->ms ? one : other;
	const struct event_query pauses = {KINDS_PAUSE, later->node, later->ms - 2 * MINUTE_MS,
					   later->ms + CLOCK_TOLERANCE_MS};

	return is_same_split(one, other) && !timeline_first(timeline, pauses);
}

static const struct log_event *ring_elsewhere(const struct log_timeline *timeline, const struct log_event *ring,
					      const struct log_node *reference, bool is_split)
{
	const struct log_event *nearest = NULL;

	EACH_EVENT(timeline, other, KIND(FACT_RING), reference, ring->ms - DAY_MS, ring->ms + DAY_MS)
		if ((is_split ? is_split_without_pause(timeline, other, ring) : is_same_ring(other, ring)) &&
		    (!nearest || llabs(other->ms - ring->ms) < llabs(nearest->ms - ring->ms)))
			nearest = other;
	return nearest;
}

/* On a lossy path, one member may install a ring seconds after another. Other rings then show that the clocks agree. */
static bool may_be_delay(const struct log_timeline *timeline, int64_t ms)
{
	return ms && llabs(ms) <= (int64_t)timeline->token_ms + timeline->consensus_ms;
}

static void find_clocks(struct log_timeline *timeline, struct log_node *reference, bool is_split)
{
	/* One side of a split may need another round of timeouts. */
	const int64_t tolerance_ms =
		is_split ? SPLIT_TOLERANCE_MS + timeline->token_ms + timeline->consensus_ms : CLOCK_TOLERANCE_MS;
	uint8_t *tries = take(&timeline->record->reading, timeline->node_count, 1);

	for (uint32_t i = timeline->count; i-- > 0;) {
		const struct log_event *event = &timeline->events[i], *same;
		struct log_node *node = event->node;
		uint8_t *tried = &tries[node - timeline->nodes];

		if (event->fact->kind != FACT_RING || node == reference || *tried == UINT8_MAX ||
		    (node->is_aligned && (is_split || !may_be_delay(timeline, node->clock_ms))))
			continue;
		++*tried;
		if (!(same = ring_elsewhere(timeline, event, reference, is_split)))
			continue;
		if (llabs(same->ms - event->ms) <= tolerance_ms)
			node->clock_ms = 0;
		else if (!node->is_aligned)
			node->clock_ms = same->ms - event->ms;
		node->is_aligned = reference->is_aligned = true;
	}
}

/*
 * All members install a ring at the same moment, which shows how their clocks differ from that of the first log.
 * Excerpts of one failure often have no ring in common, but only the two sides of a split.
 */
static void align_clocks(struct log_timeline *timeline)
{
	const struct log_event *first = first_event(timeline, KIND(FACT_RING), NULL, -NO_TIME, NO_TIME);

	if (!first || timeline->lacks_times)
		return;
	find_clocks(timeline, first->node, false);
	find_clocks(timeline, first->node, true);
	for (uint32_t i = 0; i < timeline->count; i++)
		if (timeline->events[i].fact->kind != FACT_STATUS)
			timeline->events[i].ms += timeline->events[i].node->clock_ms;
}

/* A ring of `node`, and in `same` that of `reference`. NULL: there is none. */
static const struct log_event *ring_in_common(const struct log_timeline *timeline, const struct log_node *node,
					      const struct log_node *reference, ring_relation *is_same,
					      const struct log_event **same)
{
	const struct event_query own = {KIND(FACT_RING), node, -NO_TIME, NO_TIME};
	const struct event_query others = {KIND(FACT_RING), reference, -NO_TIME, NO_TIME};
	const struct log_event *ring = timeline_first(timeline, own);

	for (uint32_t tries = 0; ring && tries < UPTIME_RINGS_MAX;
	     tries++, ring = timeline_next(timeline, ring, own)) {
		const struct log_event *other = timeline_first(timeline, others);

		while (other && !is_same(ring, other))
			other = timeline_next(timeline, other, others);
		if (other) {
			*same = other;
			return ring;
		}
	}
	return NULL;
}

/* Without a ring in common, logs presumably begin together. The time that a reboot took is never known. */
static void align_uptimes(struct log_timeline *timeline)
{
	int64_t *shifts_ms = take(&timeline->record->reading, timeline->node_count, sizeof *shifts_ms);
	const struct log_event *first = timeline->events;
	bool has_reboot = false;

	for (uint32_t i = 0; i < timeline->record->count; i++)
		has_reboot |= timeline->record->sources[i].shift_ms != 0;
	for (uint32_t i = 0; i < timeline->node_count; i++) {
		const struct log_node *node = &timeline->nodes[i];
		const struct log_event *same = first, *own;

		if (!node->path || node == first->node)
			continue;
		own = ring_in_common(timeline, node, first->node, is_same_ring, &same);
		own = own ? own : ring_in_common(timeline, node, first->node, is_same_split, &same);
		timeline->is_order_guessed |= !own || has_reboot;
		for (uint32_t k = 0; !own && k < timeline->count; k++)
			own = timeline->events[k].node == node ? &timeline->events[k] : NULL;
		shifts_ms[i] = own ? same->ms - own->ms : 0;
	}
	for (uint32_t i = 0; i < timeline->count; i++)
		if (timeline->events[i].fact->kind != FACT_STATUS)
			timeline->events[i].ms += shifts_ms[timeline->events[i].node - timeline->nodes];
}

void timeline_unify_times(struct log_timeline *timeline)
{
	if (timeline->record->count)
		drop_quotations(timeline->record);
	use_uptimes(timeline);
	for (uint32_t i = 0; i < timeline->record->count; i++)
		restore_order(&timeline->record->sources[i]);
	unify_times(timeline);
}

void timeline_align_clocks(struct log_timeline *timeline)
{
	if (timeline->has_uptimes && timeline->count)
		align_uptimes(timeline);
	else
		align_clocks(timeline);
}
