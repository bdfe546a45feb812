#include "sim/search/shrink/shrink.h"

#include <stdio.h>

#include "sim/base/host_clock.h"

#define SECONDS_MAX 110u

/*
 * CPU time. The kernel does not report that of processes that die with their node. But those run one at a time, so the
 * wall time is an upper bound.
 */
static uint64_t time_ms(bool is_real)
{
	return host_clock_ms(is_real ? CLOCK_MONOTONIC : CLOCK_THREAD_CPUTIME_ID);
}

bool shrink_is_over(const struct shrinker *shrinker)
{
	return shrinker->runs >= shrinker->runs_max || (shrinker->stop && atomic_load(shrinker->stop));
}

bool shrink_try(struct shrinker *shrinker, const struct scenario *candidate)
{
	const bool is_real = scenario_has_programs(candidate); /* the predicate may free the candidate */
	bool fails;

	if (shrink_is_over(shrinker))
		return false;
	if (!shrinker->deadline_ms)
		shrinker->deadline_ms = time_ms(is_real) + UINT64_C(1000) * SECONDS_MAX;
	shrinker->runs++;
	fails = shrinker->still_fails(shrinker->ctx, candidate);
	if (time_ms(is_real) > shrinker->deadline_ms) {
		shrinker->runs_max = 0;
		fprintf(stderr, "votesim: shrinking stopped after %u s: a smaller scenario may exist\n", SECONDS_MAX);
	}
	return fails;
}

bool shrink_list(struct shrinker *shrinker, const uint32_t *length, uint32_t chunk,
		 bool (*try_without)(void *ctx, uint32_t first, uint32_t count))
{
	bool any = false;

	for (; chunk; chunk /= 2)
		for (uint32_t first = 0; first < *length && !shrink_is_over(shrinker);) {
			if (try_without(shrinker->ctx, first, chunk < *length - first ? chunk : *length - first))
				any = true;
			else
				first += chunk;
		}
	return any;
}

bool shrink(struct shrinker *shrinker, shrink_pass *const *passes, enum shrink_rounds rounds)
{
	uint32_t count = 0;

	while (passes[count])
		count++;
	for (uint32_t at = 0, idle = 0; idle < count && !shrink_is_over(shrinker); at = (at + 1) % count)
		idle = passes[at](shrinker->ctx) && rounds == SHRINK_UNTIL_MINIMAL ? 0 : idle + 1;
	return !shrink_is_over(shrinker);
}
