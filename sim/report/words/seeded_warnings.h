/* Under --seeds, each warning of a scenario is printed once, after its last run, with the seeds that have it. */
#ifndef SIM_REPORT_WORDS_SEEDED_WARNINGS_H
#define SIM_REPORT_WORDS_SEEDED_WARNINGS_H

#include <stdio.h>

#include "sim/stage/run.h"

struct seeded_warning {
	uint64_t identity;
	FILE *to;
	char *text;      /* owned: as its first run prints it */
	uint64_t *seeds; /* owned */
	uint32_t seed_count, last_run;
};

struct seeded_warnings {          /* all zero: empty */
	const struct step *steps; /* the seeded copies of a variant share them */
	uint32_t runs, count;
	struct seeded_warning *list;
};

/* Before each run's verdicts. Prints the warnings of the runs before it if those are of another variant. */
void seeded_warnings_begin_run(struct seeded_warnings *warnings, const struct run_result *result);
/* If the returned warning has no text yet, the caller sets `text` and `to`. */
struct seeded_warning *seeded_warnings_add(struct seeded_warnings *warnings, const struct run_result *result,
					   const struct verdict *verdict);
/* Leaves it empty. */
void seeded_warnings_print(struct seeded_warnings *warnings);

#endif
