/*
 * Tries the other answers of the races that a scenario meets, with the fewest departures first.
 *
 * Each trial runs the whole scenario. Its later races are varied only until a step ends as it did in an earlier trial: with the
 * same members, votes and flags at each node. So races that leave no trace add up, and do not multiply. All trials share
 * one budget of events, and one that exhausts it counts as untried.
 *
 * Trials that move an event in its time window have a budget of their own. Each window is tried by itself, and in
 * combination with other windows and races as far as that budget lasts.
 *
 * Real programs take part only if the caller runs each trial itself. The limits are lower then.
 */
#ifndef SIM_STAGE_RACES_RACE_TRIALS_H
#define SIM_STAGE_RACES_RACE_TRIALS_H

#include "sim/stage/races/course.h"
#include "sim/stage/races/rerun.h"

#define RACE_TRIALS_MAX 256u
#define WINDOW_TRIALS_MAX 256u
#define TRIALS_MAX (RACE_TRIALS_MAX + WINDOW_TRIALS_MAX)
#define PROGRAM_TRIALS_MAX 64U
#define TRIAL_WORK_MAX 8000000U /* of the trials of each budget together: about a second */

struct race_log {
	uint32_t step_count;
	struct step_doubts *steps; /* owned */
};
void race_log_add(struct race_log *log, uint32_t step, struct step_doubts doubts);

struct race_outcome { /* of one trial */
	struct mark_list marks;
	enum doubt doubt;      /* of its last other answer; in the first trial, of the first race */
	uint32_t step;         /* in which that was asked */
	uint32_t answer_count; /* that are not the first of their race */
	struct course course;
	bool is_complete;
	bool moves_window;
	bool delays_links; /* All links come up as late as they can. It is no trial, and has no doubt. */
	bool is_optional;  /* a combination with a window: nothing counts as untried without it */
};

struct trial_failure { /* what would fail a strict run in some trial: an expectation, or a rule */
	struct verdict verdict;
	uint32_t outcome;     /* the first that did */
	uint32_t count, last; /* how many did, and the last of them */
};

struct race_trials {
	uint32_t outcome_count, complete_count;
	struct race_outcome outcomes[TRIALS_MAX];
	uint32_t failure_count;
	struct trial_failure *failures;
	uint32_t passing;      /* the first outcome that met all expectations; UINT32_MAX: none did */
	uint32_t untried_step; /* from this step on, answers are left untried; UINT32_MAX: none is */
	uint32_t unrun_step;   /* the same for the programs, so it is never a later one */
	uint64_t work;
	bool has_programs; /* They have taken part in each trial, whose failures are then not kept here. */
	/* The last step that some trial ended in another state than the first trial, and that outcome; UINT32_MAX: none. */
	uint32_t differing_step, differing;
};

struct program_runner { /* It keeps the verdicts of its runs. */
	void *ctx;
	/* Runs the scenario with its programs in the outcome, and calls the hook. False: that has given no verdict. */
	bool (*run)(void *ctx, const struct race_outcome *outcome, struct stage_hook hook);
};

/*
 * Adds the doubts of all trials to the log. If the runner is zero, the simulator runs them alone. The caller frees the result
 * with race_trials_free().
 */
struct race_trials *race_trials_run(const struct rerun_setup *setup, struct race_log *log,
				    struct program_runner runner);
/* Notes that the programs have not run in this outcome. */
void race_trials_leave_unrun(struct race_trials *trials, const struct race_outcome *outcome);
void race_trials_free(struct race_trials *trials);

#endif
