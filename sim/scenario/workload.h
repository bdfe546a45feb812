/* The built-in workload of real daemons: the top-level key `workload`. */
#ifndef SIM_SCENARIO_WORKLOAD_H
#define SIM_SCENARIO_WORKLOAD_H

#include <stdint.h>

#define WORKLOAD_INTENSITY_MAX 10u
#define WORKLOAD_SIZE_MAX 4000000u

struct scenario_workload {
	bool is_on;
	bool has_seed; /* false: the run's seed applies */
	uint64_t seed;
	/* Intensities; 0 turns that part off. */
	uint32_t messages; /* process group messages */
	uint32_t clients;  /* processes that join, leave, finalize and die */
	uint32_t calls;    /* quorum trackers, cmap and cfg */
	uint32_t max_size; /* of a message, in bytes */
};

#define WORKLOAD_DEFAULTS \
	((struct scenario_workload){.is_on = true, .messages = 3, .clients = 3, .calls = 3, .max_size = 2500000})

#endif
