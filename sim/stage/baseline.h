/*
 * A verdict about a real core is compared with *baselines*: runs of the same steps and choices on the built-in core,
 * and with --against on the other build. A baseline has the verdict too if it violates the same rule in the same step.
 *
 * Only then does a known defect or a hazard explain it. Baselines run only as far as a comparison needs them.
 */
#ifndef SIM_STAGE_BASELINE_H
#define SIM_STAGE_BASELINE_H

#include "sim/stage/stage.h"

/* For a stage that is being opened by this plan. */
struct baselines *baselines_open(struct stage *stage, const struct stage_plan *plan);
void baselines_close(struct baselines *baselines);
/* The checker's check_report: compares the verdict, and passes it on to the plan's. */
void baselines_report(void *baselines, const struct verdict *verdict);
/* Sets `comparison` for a run that has not settled. */
void baselines_compare_stuck(struct baselines *baselines, struct verdict *verdict);
/* Has the core done anything so far that the built-in one would not? */
bool baselines_have_diverged(const struct baselines *baselines);

/* *copy: NULL before its first use. */
void baselines_save(struct baselines *baselines, struct baselines_copy **copy);
void baselines_restore(struct baselines *baselines, const struct baselines_copy *copy);
size_t baselines_copy_bytes(const struct baselines *baselines, const struct baselines_copy *copy);
void baselines_copy_free(struct baselines_copy *copy);

#endif
