/* What llvm-cov counts too often in a function, because threads have stopped in it for ever. */
#ifndef SIM_COUNTERS_STOPPED_REGIONS_H
#define SIM_COUNTERS_STOPPED_REGIONS_H

#include "sim/counters/coverage_mapping.h"

struct region_excess { /* of one region, by one place at which threads have stopped */
	uint64_t count, false_count;
	uint32_t after_line; /* the lines up to this one are right */
};

struct stopped_function {
	struct mapped_function map;
	const uint64_t *counters;       /* its own, summed over all processes */
	struct region_excess *excesses; /* owned: by place, then by region */
	uint32_t place_count;
};

/* `times` threads have stopped at one place, which lies between these two positions or at the first. */
void stopped_function_add(struct stopped_function *function, uint64_t from, uint64_t to, uint64_t times);
uint64_t stopped_function_line_excess(const struct stopped_function *function, uint32_t line);
/* For a region of the kind REGION_BRANCH. */
uint64_t stopped_function_branch_excess(const struct stopped_function *function, uint32_t region, bool outcome);
void stopped_function_free(struct stopped_function *function);

#endif
