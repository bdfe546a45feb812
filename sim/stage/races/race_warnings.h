/* The warning `undecided`: real daemons may contradict an expectation, or violate a rule. */
#ifndef SIM_STAGE_RACES_RACE_WARNINGS_H
#define SIM_STAGE_RACES_RACE_WARNINGS_H

#include "sim/stage/races/race_trials.h"
#include "sim/stage/run.h"

/*
 * For a run that has met the doubts in `log`. Where the answers of a race can be tried, it warns of the verdicts that they
 * change. Elsewhere it warns of every expectation under a doubt. inputs: NULL without real programs.
 */
void race_warnings_report(const struct rerun_setup *setup, struct race_log *log, const struct run_result *result,
			  const struct inputs *inputs, check_report *report, void *ctx);
/* If so, a race can change what they do. `inputs` may be NULL. */
bool programs_use_corosync(const struct inputs *inputs);
/* The doubts about a step's expectations that no trial has removed. */
struct step_doubts race_open_doubts(const struct scenario *scenario, const struct race_log *log,
				    uint32_t untried_step, uint32_t step);
/* The warning about a failure of the scenario with another `boot_order`. step: in which the race began. */
struct verdict race_warning_of_boot(const struct scenario *other_order, uint32_t step, const struct verdict *failure);

#endif
