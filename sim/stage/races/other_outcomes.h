/*
 * Checks a finished run in the other outcomes of its races, and in the other order of its boot.
 *
 * 1. race_trials.h finds the outcomes, and checks the cluster in each. program_trials.h runs the programs in them.
 * 2. A violation of a rule or a property in any of them becomes a failure of the run. So does any failure in the other order of
 *    the boot, which the program alone decides.
 * 3. A step's expectation that holds only in some outcomes gets the warning `undecided`. So does each claim that depends on
 *    outcomes which were not run (race_warnings.h).
 *
 * The verdict keeps the run of its outcome, so that a report can quote the events, and print the command that selects it.
 */
#ifndef SIM_STAGE_RACES_OTHER_OUTCOMES_H
#define SIM_STAGE_RACES_OTHER_OUTCOMES_H

#include "sim/stage/races/race_trials.h"
#include "sim/stage/run.h"

struct other_outcome { /* It owns its members. */
	char *name;
	struct run_result *run; /* NULL: no program has run in it */
	/* The rest is for an outcome in which a test must be repeated. */
	struct mark_list marks;
	char *description;
	bool is_of_boot, accepts_expectations;
};

struct first_run {
	const struct run_options *options;
	struct verdict_policy policy;
	struct choice choice;
	const struct inputs *inputs; /* NULL: it has no programs */
	struct race_log *races;
	struct course course; /* only with programs */
	bool has_gaps;        /* Its scenario has forgotten steps. */
	bool has_ended_early;
	check_report *report; /* It decides about a verdict, and adds it to the result. */
	void *ctx;
};

/* The programs of the first run must have stopped. */
void other_outcomes_check(const struct first_run *first, struct run_result *result);
void other_outcomes_free(struct run_result *result);
/* Can the programs of this run start again, without a side effect? */
bool programs_can_run_again(const struct run_result *result);

/* The run that has the events of the verdict. Replaces `verdict` by the one of that run. */
const struct run_result *run_of_verdict(const struct run_result *result, const struct verdict **verdict);
/* The name of the outcome that shows it. NULL: the whole run is needed. */
const char *outcome_of_first_failure(const struct run_result *result);

#endif
