/* Whether the descriptors of an instance still grow over the repetitions of one event, for the rule `leak`. */
#ifndef SIM_JUDGE_PROGRAMS_DESCRIPTOR_TREND_H
#define SIM_JUDGE_PROGRAMS_DESCRIPTOR_TREND_H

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

struct descriptor_count {
	uint32_t all;
	uint32_t steady; /* as if no process had come or gone: a helper that happens to run must not hide a leak */
};

struct descriptor_trends {
	struct descriptor_trend all, steady;
};

/* At a repetition. `causes` has a bit for each kind of event that has led to it. */
void descriptor_trends_add(struct descriptor_trends *trends, struct descriptor_count count, uint32_t causes);
/* In a quiet period after one. */
void descriptor_trends_add_at_rest(struct descriptor_trends *trends, struct descriptor_count count);
/* Has either grown often enough, even if it is level by now? */
bool descriptor_trends_have_grown(const struct descriptor_trends *trends);
/* The one that still grows; or NULL. */
const struct descriptor_trend *descriptor_trends_find_growing(const struct descriptor_trends *trends);

#endif
