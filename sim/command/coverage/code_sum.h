/* The sum of the sources of several inputs. */
#ifndef SIM_COMMAND_COVERAGE_CODE_SUM_H
#define SIM_COMMAND_COVERAGE_CODE_SUM_H

#include "sim/command/backend/code_coverage.h"
#include "sim/command/coverage/coverage_inputs.h"

/* Sets sum->sources, without what is excluded. Reorders the inputs. 0, or EXIT_USAGE after a message. */
int code_sum_add_up(struct code_coverage *sum, struct coverage_input *inputs, uint32_t count);

#endif
