/* The warning `undecided`: an expectation holds only in some outcomes of a race, or a claim depends on outcomes that were not run. */
#ifndef SIM_STAGE_RACES_RACE_WARNINGS_H
#define SIM_STAGE_RACES_RACE_WARNINGS_H

#include "sim/stage/inputs.h"
#include "sim/stage/races/race_trials.h"

#define RACE_SENTENCE_MAX 320U

struct race_warner {
	const struct rerun_setup *setup;
	const struct race_log *log;
	check_report *report;
	void *ctx;
	const struct race_trials *trials; /* NULL: no outcome was tried */
	bool programs_use_corosync;
	bool cannot_repeat;    /* the programs */
	bool is_recording;     /* It is about one outcome of the programs. */
	bool is_test_repeated; /* as in run_options */
	/* The rest is private. */
	struct position *warned;
	uint32_t warned_count, accepted_count;
	uint64_t advice_work;
};

/* A sentence about the race, followed by a space. */
void race_describe(const struct race_warner *warner, const struct race_outcome *outcome,
		   char sentence[RACE_SENTENCE_MAX]);

/* For an expectation that fails in the outcome. False: it has a warning already, or the tag accepts it. */
bool race_warning_of_failure(struct race_warner *warner, const struct race_outcome *outcome,
			     const struct verdict *failure, struct verdict *warning);
/* For an expectation that fails in the run, but not in the outcome. */
void race_warn_of_pass(struct race_warner *warner, const struct race_outcome *outcome, struct verdict failure);
/* For each claim under a doubt that no trial has removed. */
void race_warn_of_open_doubts(struct race_warner *warner);
/* The expectation at this place gets no warning. */
void race_warner_excuse(struct race_warner *warner, struct position at);
/* Returns the number of warnings that the tag has accepted. */
uint32_t race_warner_end(struct race_warner *warner);

/* If so, a race can change what they do. `inputs` may be NULL. */
bool programs_use_corosync(const struct inputs *inputs);
/* The doubts about a step's expectations that no trial has removed. */
struct step_doubts race_open_doubts(const struct scenario *scenario, const struct race_log *log,
				    uint32_t untried_step, uint32_t step, bool sees_programs);

#endif
