/* The coverage counters of real programs, summed over all processes and runs. */
#ifndef SIM_COUNTERS_CODE_COUNTERS_H
#define SIM_COUNTERS_CODE_COUNTERS_H

#include <limits.h>
#include <pthread.h>
#include <stddef.h>
#include <stdint.h>

/* A place at which clang's code was still running when its process ended. Addresses are as in the ELF file. */
struct code_stop {
	uint64_t address, function, function_size;
	uint64_t times;
};

/* One block without pointers, so that it can pass through a pipe. */
struct module_counters {
	char path[PATH_MAX]; /* of the executable or shared library */
	uint64_t count, stop_count;
	uint64_t values[]; /* numbered as in counter_layout.h; the stops follow, sorted by address */
};

/* All zero. The caller frees it. */
struct module_counters *module_counters_new(const char *path, uint64_t count);

static inline size_t module_counters_size(const struct module_counters *module)
{
	return sizeof *module + module->count * sizeof *module->values +
	       module->stop_count * sizeof(struct code_stop);
}

static inline const struct code_stop *module_stops(const struct module_counters *module)
{
	return (const struct code_stop *)(module->values + module->count);
}

/* The module may move. */
void module_counters_add_stop(struct module_counters **module, struct code_stop stop);

struct code_counters { /* initialize with CODE_COUNTERS_EMPTY */
	pthread_mutex_t lock;
	struct module_counters **modules; /* owned, sorted by path */
	uint32_t module_count;
	/* A batch may run ahead, and then drop a result. It sets this, and calls code_counters_release() for each run. */
	bool holds_runs;
	struct held_counters {
		const void *run;
		struct module_counters *module; /* owned */
	} *held;
	uint32_t held_count;
};
#define CODE_COUNTERS_EMPTY ((struct code_counters){.lock = PTHREAD_MUTEX_INITIALIZER})

/* Thread-safe. */
void code_counters_add(struct code_counters *counters, const struct module_counters *module);
/* The same, but with `holds_runs` they wait until the run is released. */
void code_counters_add_of_run(struct code_counters *counters, const void *run, const struct module_counters *module);
void code_counters_release(struct code_counters *counters, const void *run, bool counts);
void code_counters_merge(struct code_counters *counters, const struct code_counters *other);
void code_counters_free(struct code_counters *counters);
/* How many counters there are, and how many of them are not zero. */
void code_counters_totals(const struct code_counters *counters, uint64_t *all, uint64_t *reached);

#endif
