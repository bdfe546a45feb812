/*
 * Each count is compared with the one before it, so a peak at start-up hides nothing. A leak grows up to the last repetition:
 *
 *     4 5 6 7 7        has levelled off
 *     4 5 5 6 6 7 7    still grows, because another connection of the program has caused every second repetition
 *
 * Which of its other connections a program has open at a reconnection is chance. So counts at rest have the last word.
 */
#include "sim/judge/programs/descriptor_trend.h"

#define PAUSE_MAX 2u

static void restart_trend(struct descriptor_trend *trend, uint32_t count)
{
	*trend = (struct descriptor_trend){
		.first = count, .at_rest = trend->at_rest, .causes_since_rest = trend->causes_since_rest};
}

void descriptor_trend_add(struct descriptor_trend *trend, uint32_t count, uint32_t causes)
{
	trend->causes_since_rest |= causes;
	if (count > trend->last && trend->last) {
		trend->longest_pause = trend->pause > trend->longest_pause ? trend->pause : trend->longest_pause;
		trend->pause = trend->grows_at_rest = trend->is_level_at_rest = 0;
		trend->causes |= causes;
		trend->growths++;
	} else if (!trend->growths || count <= trend->first ||
		   (count < trend->last && !descriptor_trend_grows(trend))) {
		restart_trend(trend, count);
	} else if (trend->causes & causes) { /* another kind of event says nothing about the path that has leaked */
		trend->grows_at_rest = 0;
		if (++trend->pause > PAUSE_MAX)
			restart_trend(trend, count);
	}
	trend->last = count;
}

void descriptor_trend_add_at_rest(struct descriptor_trend *trend, uint32_t count)
{
	if (trend->at_rest && trend->causes & trend->causes_since_rest) {
		trend->grows_at_rest = count > trend->at_rest;
		trend->is_level_at_rest = !trend->grows_at_rest;
	}
	trend->at_rest = count;
	trend->causes_since_rest = 0;
}

bool descriptor_trend_grows(const struct descriptor_trend *trend)
{
	return trend->growths >= LEAK_GROWTHS && !trend->is_level_at_rest &&
	       (trend->grows_at_rest || trend->pause <= trend->longest_pause);
}
