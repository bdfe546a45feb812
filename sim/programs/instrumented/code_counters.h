/* Coverage counters of real programs: from the files of one run (counter_files.h) to their sum over all runs. */
#ifndef SIM_PROGRAMS_INSTRUMENTED_CODE_COUNTERS_H
#define SIM_PROGRAMS_INSTRUMENTED_CODE_COUNTERS_H

#include <limits.h>
#include <pthread.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/stage/code_edges.h"

/* One block without pointers, so that it can pass through a pipe. */
struct module_counters {
	char path[PATH_MAX]; /* of the executable or shared library */
	uint64_t count;
	uint64_t values[]; /* numbered as in counter_layout.h */
};

static inline size_t module_counters_size(const struct module_counters *module)
{
	return sizeof *module + module->count * sizeof *module->values;
}

struct code_counters { /* initialize with CODE_COUNTERS_EMPTY */
	pthread_mutex_t lock;
	struct module_counters **modules; /* owned, sorted by path */
	uint32_t module_count;
};
#define CODE_COUNTERS_EMPTY ((struct code_counters){.lock = PTHREAD_MUTEX_INITIALIZER})

/* ---- in the process that runs the programs ---- */

/* Call it before any program starts. False: errno. */
bool code_counters_enable(void);
/* Adds the counters of every process that has run. */
void code_counters_read_run(struct code_counters *counters);

/* ---- anywhere ---- */

/* Thread-safe. */
void code_counters_add(struct code_counters *counters, const struct module_counters *module);
void code_counters_free(struct code_counters *counters);
/* How many counters there are, and how many of them are not zero. */
void code_counters_totals(const struct code_counters *counters, uint64_t *all, uint64_t *reached);
/* Adds the edges that the module has reached in a run. */
void module_counters_add_edges(const struct module_counters *module, struct code_edges *edges);

#endif
