/* What probe's survey learns of a program at the end of a step, besides its calls. It travels as a log line. */
#ifndef SIM_WORLD_PROGRAM_SAMPLE_H
#define SIM_WORLD_PROGRAM_SAMPLE_H

#include "sim/world/observe.h"

struct program_sample {
	uint32_t step;
	uint32_t descriptors;
	uint32_t caught_signals; /* bit N: it would catch signal N from a step. Only HUP, INT, USR1 and USR2 count. */
	uint32_t has_timer;      /* a timer is running, or a thread waits with a timeout */
	uint64_t calls;          /* system calls so far, which stand for the cost of the run */
};

/* The caller frees it. */
char *program_sample_text(const struct program_sample *sample);
/* False: the observation is no sample of this program. */
bool program_sample_parse(const struct observation *seen, uint32_t program, struct program_sample *sample);

#endif
