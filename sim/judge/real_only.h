/* What only real daemons have. A simulated run that reaches for it is pointed to --real. */
#ifndef SIM_JUDGE_REAL_ONLY_H
#define SIM_JUDGE_REAL_ONLY_H

#include "sim/judge/judge.h"

enum real_only : uint16_t {
	REAL_ONLY_NOTHING,
	REAL_ONLY_LOG,
	REAL_ONLY_DEVICE_TOOL,
	REAL_ONLY_BLACKBOX,
	REAL_ONLY_STATISTICS,
	REAL_ONLY_FORCE_GATHER,
};

/* What the observed event or request of a program uses. */
enum real_only real_only_observed(const struct judge *judge);
/* What an argument or a line of a program refers to. */
enum real_only real_only_mentioned(const struct scenario *scenario, const char *text);
const char *real_only_hint(enum real_only feature);

#endif
