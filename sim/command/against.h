/* --real=A --against=B: which runs come out otherwise with another build of corosync, such as after an upgrade. */
#ifndef SIM_COMMAND_AGAINST_H
#define SIM_COMMAND_AGAINST_H

#include "sim/stage/collect.h"
#include "sim/stage/run.h"

struct against {
	const char *one, *other; /* programs */
	uint32_t jobs;
	struct run_options options; /* that start them */
};

/* The exit status: 1 when some run breaks a rule, or misses an expectation, with one of them alone; 2 when some run
 * could not be compared, or there is none. */
int run_against(const struct against *against, const struct collection *collection);

#endif
