#include "sim/search/shrink/shrink.h"

#include <stdio.h>
#include <sys/resource.h>

/* Leaves time for the run that is under way to end within two minutes. */
#define CPU_SECONDS_MAX 90u

static uint64_t usage_ms(int who)
{
	struct rusage usage = {0};

	(void)getrusage(who, &usage);
	return (uint64_t)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1000 +
	       (uint64_t)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1000;
}

/* Real programs run in child processes. */
static uint64_t cpu_time_ms(void)
{
	return usage_ms(RUSAGE_THREAD) + usage_ms(RUSAGE_CHILDREN);
}

bool shrink_is_over(const struct shrinker *shrinker)
{
	return shrinker->runs >= shrinker->runs_max || (shrinker->stop && atomic_load(shrinker->stop));
}

bool shrink_try(struct shrinker *shrinker, const struct scenario *candidate)
{
	bool fails;

	if (shrink_is_over(shrinker))
		return false;
	if (!shrinker->deadline_ms)
		shrinker->deadline_ms = cpu_time_ms() + UINT64_C(1000) * CPU_SECONDS_MAX;
	shrinker->runs++;
	fails = shrinker->still_fails(shrinker->ctx, candidate);
	if (cpu_time_ms() > shrinker->deadline_ms) {
		shrinker->runs_max = 0;
		fprintf(stderr, "votesim: shrinking stopped after %u s of CPU time: a smaller scenario may exist\n",
			CPU_SECONDS_MAX);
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
