/* Puts the times of all logs on one clock. */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "sim/admin/diagnose/timeline_steps.h"

#define SPLIT_TOLERANCE_MS (10 * SECOND_MS)
#define BOOT_MS (10 * MINUTE_MS) /* until a machine that boots logs about its cluster */
#define DAY_MS (86400 * SECOND_MS)
#define QUOTED_LINES_MAX 8u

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

static int by_order(const void *one, const void *other)
{
	const struct fact *a = *(const struct fact *const *)one, *b = *(const struct fact *const *)other;

	return a->order != b->order ? (a->order > b->order) - (a->order < b->order) : (a > b) - (a < b);
}

/* Only a node's single file shows the order in which its lines were written. Several are merged by time. */
static struct log_clock *collect_clocks(const struct log_timeline *timeline)
{
	struct reading *reading = &timeline->record->reading;
	struct log_clock *clocks = take(reading, timeline->node_count, sizeof *clocks);
	uint32_t *counts = take(reading, timeline->node_count, sizeof *counts);
	bool *has_other_file = take(reading, timeline->node_count, sizeof *has_other_file);

	EACH_LOGGED(timeline, event)
		counts[event->node - timeline->nodes]++;
	EACH_LOGGED(timeline, event) {
		const ptrdiff_t node = event->node - timeline->nodes;

		if (event->fact->kind == FACT_STATUS)
			continue;
		if (!clocks[node].facts)
			clocks[node].facts = take(reading, counts[node], sizeof(struct fact *));
		clocks[node].facts[clocks[node].count++] = event->fact;
		has_other_file[node] |= event->fact->path != clocks[node].facts[0]->path;
	}
	for (uint32_t i = 0; i < timeline->node_count; i++)
		if (clocks[i].count && !has_other_file[i])
			qsort(clocks[i].facts, clocks[i].count, sizeof(struct fact *), by_order);
	return clocks;
}

/* Without a ring in common, logs presumably begin together. The time that a reboot took is never known. */
static void guess_uptime(struct log_timeline *timeline, struct log_clock *clock)
{
	for (uint32_t i = 0; i < timeline->record->count; i++)
		timeline->is_order_guessed |= timeline->record->sources[i].shift_ms != 0;
	if (clock->stretch_count)
		return;
	timeline->is_order_guessed = true;
	clock->stretches = take(&timeline->record->reading, clock->stretch_count = 1, sizeof *clock->stretches);
	clock->stretches->shift_ms = timeline->events->ms - clock->facts[0]->ms;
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
	const struct log_event *first =
		first_event(timeline, timeline->has_uptimes ? KINDS_ALL : KIND(FACT_RING), NULL, -NO_TIME, NO_TIME);
	/* On a lossy path, or on one side of a split, a ring may need another round of timeouts. */
	const int64_t round_ms = (int64_t)timeline->token_ms + timeline->consensus_ms;
	const struct clock_limits of_dates = {CLOCK_TOLERANCE_MS, round_ms + 1, SPLIT_TOLERANCE_MS + round_ms,
					      DAY_MS};
	const struct clock_limits of_uptimes = {0, round_ms + 1, 0, INT64_MAX};
	struct log_clock *clocks;

	if (!first || (timeline->lacks_times && !timeline->has_uptimes))
		return;
	clocks = collect_clocks(timeline);
	clock_align(&timeline->record->reading, clocks, timeline->node_count,
		    (uint32_t)(first->node - timeline->nodes), timeline->has_uptimes ? of_uptimes : of_dates);
	for (uint32_t i = 0; i < timeline->node_count; i++) {
		if (timeline->has_uptimes && clocks[i].count && &timeline->nodes[i] != first->node)
			guess_uptime(timeline, &clocks[i]);
		timeline->nodes[i].clock = clocks[i];
	}
	EACH_LOGGED(timeline, event)
		if (event->fact->kind != FACT_STATUS)
			event->ms += clock_shift_ms(&event->node->clock, event->fact);
}
