/* Reports in how many runs each condition of `sometimes` was true: of a scenario's seeds, or of a search. */
#ifndef SIM_COMMAND_FINDINGS_SOMETIMES_REPORT_H
#define SIM_COMMAND_FINDINGS_SOMETIMES_REPORT_H

#include <stdio.h>

#include "sim/base/json_text.h"
#include "sim/stage/collect.h"
#include "sim/stage/run.h"
#include "sim/stage/sometimes_tally.h"

/* These three accept NULL for a scenario without `sometimes`. */
void sometimes_print(FILE *to, const struct sometimes *sometimes, const struct sometimes_tally *tally, uint64_t runs);
void sometimes_write_json(struct json *json, const struct sometimes *sometimes, const struct sometimes_tally *tally);
bool sometimes_any_unreached(const struct sometimes *sometimes, const struct sometimes_tally *tally);

/* Follows the runs of a collection, in which the seeds of a scenario are consecutive. */
struct seed_tally {
	const struct collection *collection;
	uint32_t next;                    /* index of the next run */
	const struct sometimes *complete; /* of the last run, if that was its scenario's last; else NULL */
	uint32_t runs;                    /* of that scenario so far */
	bool has_skipped;
	struct sometimes_tally counts;
};

/* The last run of a scenario gets a failure for each condition that none of its runs has reached. */
void seed_tally_add(struct seed_tally *tally, struct run_result *result);
void seed_tally_skip(struct seed_tally *tally);
/* Prints the counts after the last of several runs. */
void seed_tally_print(const struct seed_tally *tally, FILE *to);

#endif
