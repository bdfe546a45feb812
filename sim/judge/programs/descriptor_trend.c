/*
 * Each count is compared with the one before it, so a peak at start-up hides nothing. A leak grows up to the last repetition:
 *
 *     4 5 6 7 7        has levelled off
 *     4 5 5 6 6 7 7    still grows, because another connection of the program has caused every second repetition
 *
 * Which of its other connections a program has open at a reconnection is chance. So counts at rest have the last word.
 */
#include "sim/judge/programs/descriptor_trend.h"

#include <stddef.h>

#define PAUSE_MAX 2u

static bool still_grows(const struct descriptor_trend *trend)
{
	return trend->growths >= LEAK_GROWTHS && !trend->is_level_at_rest &&
	       (trend->grows_at_rest || trend->pause <= trend->longest_pause);
}

static void restart_trend(struct descriptor_trend *trend, uint32_t count)
{
	*trend = (struct descriptor_trend){
		.first = count, .at_rest = trend->at_rest, .causes_since_rest = trend->causes_since_rest};
}

static void add_count(struct descriptor_trend *trend, uint32_t count, uint32_t causes)
{
	trend->causes_since_rest |= causes;
	if (count > trend->last && trend->last) {
		trend->longest_pause = trend->pause > trend->longest_pause ? trend->pause : trend->longest_pause;
		trend->pause = trend->grows_at_rest = trend->is_level_at_rest = 0;
		trend->causes |= causes;
		trend->growths++;
	} else if (!trend->growths || count <= trend->first || (count < trend->last && !still_grows(trend))) {
		restart_trend(trend, count);
	} else if (trend->causes & causes) { /* another kind of event says nothing about the path that has leaked */
		trend->grows_at_rest = 0;
		if (++trend->pause > PAUSE_MAX)
			restart_trend(trend, count);
	}
	trend->last = count;
}

static void add_count_at_rest(struct descriptor_trend *trend, uint32_t count)
{
	if (trend->at_rest && trend->causes & trend->causes_since_rest) {
		trend->grows_at_rest = count > trend->at_rest;
		trend->is_level_at_rest = !trend->grows_at_rest;
	}
	trend->at_rest = count;
	trend->causes_since_rest = 0;
}

void descriptor_trends_add(struct descriptor_trends *trends, struct descriptor_count count, uint32_t causes)
{
	add_count(&trends->all, count.all, causes);
	add_count(&trends->steady, count.steady, causes);
}

void descriptor_trends_add_at_rest(struct descriptor_trends *trends, struct descriptor_count count)
{
	add_count_at_rest(&trends->all, count.all);
	add_count_at_rest(&trends->steady, count.steady);
}

bool descriptor_trends_have_grown(const struct descriptor_trends *trends)
{
	return trends->all.growths >= LEAK_GROWTHS || trends->steady.growths >= LEAK_GROWTHS;
}

const struct descriptor_trend *descriptor_trends_find_growing(const struct descriptor_trends *trends)
{
	return still_grows(&trends->all) ? &trends->all : still_grows(&trends->steady) ? &trends->steady : NULL;
}
