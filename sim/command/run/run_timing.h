/* When the events of a run happen, for the comparison of two builds (against.c). */
#ifndef SIM_COMMAND_RUN_RUN_TIMING_H
#define SIM_COMMAND_RUN_RUN_TIMING_H

#include "sim/stage/run.h"

extern const struct watcher run_timing_watcher;

struct timing_difference {
	const char *event; /* in words; it belongs to a result. NULL: no time differs by more than a millisecond */
	uint32_t step;
	uint64_t after_ns[2]; /* in each run, since the beginning of that step */
	uint64_t gap_ns;
};

/*
 * The event whose time differs most between two runs of one scenario that had this watcher. Times count from the
 * beginning of a step, so that a delay does not also count for all later steps.
 */
struct timing_difference run_timing_compare(const struct run_result *one, const struct run_result *other);

#endif
