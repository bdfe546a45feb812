/*
 * A verdict about a real core is compared with *control runs*: runs of the same steps and choices on the built-in core,
 * and with --against on the other build. A control run has the verdict too if it violates the same rule in the same step.
 *
 * Only then does a known defect or a hazard explain it. Control runs run only as far as a comparison needs them.
 */
#ifndef SIM_STAGE_CONTROL_RUNS_H
#define SIM_STAGE_CONTROL_RUNS_H

#include "sim/stage/stage.h"

/* For a stage that is being opened by this plan. */
struct control_runs *control_runs_open(struct stage *stage, const struct stage_plan *plan);
void control_runs_close(struct control_runs *controls);
/* The checker's check_report: compares the verdict, and passes it on to the plan's. */
void control_runs_report(void *controls, const struct verdict *verdict);
/* Sets `comparison` for a run that has not settled. */
void control_runs_compare_stuck(struct control_runs *controls, struct verdict *verdict);
/* Has the core done anything so far that the built-in one would not? */
bool control_runs_have_diverged(const struct control_runs *controls);

/* *copy: NULL before its first use. */
void control_runs_save(struct control_runs *controls, struct control_runs_copy **copy);
void control_runs_restore(struct control_runs *controls, const struct control_runs_copy *copy);
size_t control_runs_copy_bytes(const struct control_runs *controls, const struct control_runs_copy *copy);
void control_runs_copy_free(struct control_runs_copy *copy);

#endif
