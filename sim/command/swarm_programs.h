/* votesim swarm of a scenario with real programs: failures drawn around its steps. */
#ifndef SIM_COMMAND_SWARM_PROGRAMS_H
#define SIM_COMMAND_SWARM_PROGRAMS_H

#include <stdatomic.h>

#include "sim/command/program_options.h"
#include "sim/command/swarm_output.h"

struct swarm_programs {
	const struct scenario *story;
	const struct program_options *programs;
	const char *path;          /* as it was given; "": it was not */
	const char *cib;           /* likewise, with a corosync.conf; NULL: it was not */
	const char *seed, *folder; /* folder: NULL: findings are not written */
	const struct swarm_files *files;
	uint64_t number;   /* of the seed */
	uint64_t identity; /* swarm_identity() */
	uint64_t first, count;
	const struct run_name *only; /* play this one, whatever `first` says; NULL: any */
	bool learns;
	const struct discoveries *before; /* what the runs before `first` showed; only where one learns */
	uint32_t jobs;
	const atomic_int *stop; /* ends the search, and the runs under way, when it is no longer 0 */
};

int swarm_programs(const struct swarm_programs *swarm);

#endif
