/* Adds the counters of one process to a sum, so that the functions that it has not finished seem to run no further. */
#ifndef SIM_PROGRAMS_INSTRUMENTED_STOPPED_PROCESS_H
#define SIM_PROGRAMS_INSTRUMENTED_STOPPED_PROCESS_H

#include "sim/counters/code_counters.h"
#include "sim/counters/counter_layout.h"
#include "sim/machine/syscalls/counter_files.h"

struct stopped_process { /* as far as one module is concerned */
	const struct counter_layout *layout;
	uint64_t *counters; /* a copy, which is changed */
	const struct stopped_thread *threads;
	uint32_t thread_count;
	bool is_incomplete; /* it had more threads */
};

/* The sum may move. */
void stopped_process_add(const struct stopped_process *process, struct module_counters **sum);

#endif
