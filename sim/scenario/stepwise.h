/*
 * The scenario of a Python test with programs. It is written while it runs, so a later step must not change the earlier
 * ones. Its tag makes the saved file run in the same way:
 *
 * - Each node has a machine, on which a later step may run a command.
 * - A repeated command is one program, so polling does not change the layout of the run.
 * - Single paths are simulated from the first step that changes one, and that step settles before a `wait`.
 * - Its programs count as checked, because the test reads their output.
 * - Unless it has a matrix, ${NAME} is left to the shell.
 */
#ifndef SIM_SCENARIO_STEPWISE_H
#define SIM_SCENARIO_STEPWISE_H

#include "sim/scenario/scenario.h"
#include "sim/scenario/tags.h"

static inline bool scenario_is_stepwise(const struct scenario *scenario)
{
	return scenario_has_effect(scenario, TAG_EFFECT_STEPWISE);
}

#endif
