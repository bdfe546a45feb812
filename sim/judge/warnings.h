/*
 * Warnings about an expectation that cannot fail, or a result that no step checks. Most of them fail a run, unless a
 * tag or --known accepts them: verdict_decide() decides that.
 */
#ifndef SIM_JUDGE_WARNINGS_H
#define SIM_JUDGE_WARNINGS_H

#include "sim/scenario/tags.h"

enum warning_kind {
	WARNING_NONE,
	WARNING_SETTING,
	WARNING_REFUSED_CALL,
	WARNING_NO_CONNECTION,
	WARNING_UNCHECKED_CALLBACKS,
	WARNING_LONG_CUT,
	WARNING_UNUSED_FAULT,
	WARNING_PROGRAM_FAILED,
	WARNING_PROGRAM_KILLED,
	WARNING_PROGRAM_RUNNING,
	WARNING_NO_NODE_STARTED,
	WARNING_REFUSED_SYSCALL,
	WARNING_PREEMPTED,
	WARNING_MISALIGNED,
	WARNING_EMPTY_EXPECTATION,
	WARNING_CANNOT_FAIL,
	WARNING_PROGRAM_NOT_STARTED,
	WARNING_WAIVED,
	WARNING_SHARED_DATA,
	WARNING_OUT_OF_MEMORY,
	WARNING_UNDECIDED,
	WARNING_CLIENT_RULE,
	WARNING_NO_PACKETS,
	WARNING_EARLY_EXIT,
	WARNING_MACHINE_STAYS_UP,
	WARNING_NODE_RESET,
	WARNING_COUNT,
};

/* Stable: reports and `lint --ignore` use it. */
const char *warning_id(enum warning_kind warning);
/* WARNING_NONE: no warning has this id. */
enum warning_kind warning_find(const char *id);
/* What a failure says was expected. NULL: the verdict has its own text, that of a rule. */
const char *warning_expectation(enum warning_kind warning);
/* Does it fail a run only with --strict? */
bool warning_needs_strict(enum warning_kind warning);
/* Does it also fail a run to which a search has added steps? */
bool warning_fails_search(enum warning_kind warning);
/* Is it about how the steps are written? Those need not suit every outcome of a race. */
bool warning_is_about_steps(enum warning_kind warning);
/* Is its id among the scenario's tags, or does it not apply to the outcome that runs? */
bool warning_is_accepted(const struct scenario *scenario, enum warning_kind warning);

#endif
