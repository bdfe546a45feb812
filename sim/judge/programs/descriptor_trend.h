/* Whether the descriptors of an instance still grow over the repetitions of one event, for the rule `leak`. */
#ifndef SIM_JUDGE_PROGRAMS_DESCRIPTOR_TREND_H
#define SIM_JUDGE_PROGRAMS_DESCRIPTOR_TREND_H

#include <stdbool.h>
#include <stdint.h>

#define LEAK_GROWTHS 3u /* fewer may be one-time allocations */

struct descriptor_trend {
	uint32_t first, last; /* the counts before the growth, and now; 0: there was none */
	uint32_t growths;
	uint32_t pause,
		longest_pause; /* repetitions without growth: the latest ones, and the most between two growths */
	uint32_t causes;       /* a bit for each kind of repetition at which they have grown */
	uint32_t at_rest;      /* the latest count in a quiet period; 0: there was none */
	uint32_t causes_since_rest;
	uint16_t grows_at_rest,
		is_level_at_rest; /* over the latest repetitions, if a quiet period has followed them */
	uint32_t reserved;
};

/* At a repetition. `causes` has a bit for each kind of event that has led to it. */
void descriptor_trend_add(struct descriptor_trend *trend, uint32_t count, uint32_t causes);
/* In a quiet period after one. */
void descriptor_trend_add_at_rest(struct descriptor_trend *trend, uint32_t count);
bool descriptor_trend_grows(const struct descriptor_trend *trend);

#endif
