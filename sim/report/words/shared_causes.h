/*
 * A missing executable, a crash, or a warning about one line of a matrix fails many runs in the same way. The terminal,
 * the annotations and the summary show such a failure once. Formats with an entry for each run keep them all.
 */
#ifndef SIM_REPORT_WORDS_SHARED_CAUSES_H
#define SIM_REPORT_WORDS_SHARED_CAUSES_H

#include <stdio.h>

#include "sim/stage/run.h"

#define SHARED_CAUSES_MAX 64u /* further ones are shown each time */

struct shared_cause {
	uint64_t identity;
	const struct scenario *scenario; /* of the first run that has it */
	uint32_t first_run, last_run;
	uint32_t more_runs; /* besides the first */
};

struct shared_causes { /* all zero: empty */
	struct shared_cause list[SHARED_CAUSES_MAX];
	uint32_t count;
};

/* The entry for the cause of a failure, which is added if it is new. NULL: the verdict is shown each time. */
struct shared_cause *shared_causes_find(struct shared_causes *causes, uint32_t run, const struct run_result *result,
					const struct verdict *verdict);
/* Has an earlier run had it? If so, this run is counted. `cause` may be NULL. */
bool shared_cause_repeats(struct shared_cause *cause, uint32_t run);
/* Has each failure of the run been in an earlier one? */
bool shared_causes_explain(struct shared_causes *causes, uint32_t run, const struct run_result *result);
/* A line for each cause that has failed further runs. */
void shared_causes_print(const struct shared_causes *causes, FILE *to);

#endif
