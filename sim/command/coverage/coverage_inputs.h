/* One operand of votesim coverage: a directory of --coverage, or an lcov tracefile. */
#ifndef SIM_COMMAND_COVERAGE_COVERAGE_INPUTS_H
#define SIM_COMMAND_COVERAGE_COVERAGE_INPUTS_H

#include "sim/report/coverage/total.h"

struct coverage_input {
	const char *path;
	struct source_coverage sources;
};

/* Reads and finishes its sources, and adds everything else to `total`. 0, or EXIT_USAGE after a message. */
int coverage_input_read(struct coverage_input *input, struct coverage_total *total);

#endif
