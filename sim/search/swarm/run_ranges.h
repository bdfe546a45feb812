/* Sets of run numbers, as sorted ranges that neither overlap nor touch. */
#ifndef SIM_SEARCH_SWARM_RUN_RANGES_H
#define SIM_SEARCH_SWARM_RUN_RANGES_H

#include <stdint.h>

struct run_ranges {
	uint32_t count, capacity;
	struct run_range {
		uint64_t first, end;
	} *list; /* owned */
};

/* Afterwards, adding does not allocate as long as there are at most `capacity` ranges. */
void run_ranges_reserve(struct run_ranges *ranges, uint32_t capacity);
void run_ranges_add(struct run_ranges *ranges, uint64_t first, uint64_t end);
bool run_ranges_contain(const struct run_ranges *ranges, uint64_t run);
/* How many runs of `wanted` are not in `done`; if any, *first is the lowest. */
uint64_t run_ranges_missing(const struct run_ranges *wanted, const struct run_ranges *done, uint64_t *first);

#endif
