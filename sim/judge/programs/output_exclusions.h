/* `output_exclude`. */
#ifndef SIM_JUDGE_PROGRAMS_OUTPUT_EXCLUSIONS_H
#define SIM_JUDGE_PROGRAMS_OUTPUT_EXCLUSIONS_H

#include "sim/judge/judge.h"

#define CLOSED_OUTPUT_ADVICE \
	"keep it in the foreground, let it log to standard error or syslog, or name its file with 'log'"

size_t output_exclusions_size(const struct scenario *scenario);
void output_exclusions_observe(const struct judge *judge);
/* Warns of those that could not have failed. */
void output_exclusions_step_end(const struct judge *judge);

#endif
