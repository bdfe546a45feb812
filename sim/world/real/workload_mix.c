#include "sim/world/real/workload_mix.h"

#include "sim/world/rng.h"

/* Each run leaves out some of what the workload can do, so that the rest happens often enough to collide. */
static uint32_t sometimes(uint64_t *random, uint32_t percent_of_runs, uint32_t value)
{
	return rng_below(random, 100) < percent_of_runs ? value : 0;
}

struct workload_mix workload_mix_of(const struct scenario_workload *settings)
{
	uint64_t random = rng_stream(settings->seed, 0);
	struct workload_mix mix;

	mix.size_weights[SIZE_TINY] = sometimes(&random, 50, 10);
	mix.size_weights[SIZE_SMALL] = 1 + sometimes(&random, 60, 30);
	mix.size_weights[SIZE_FRAME] = sometimes(&random, 60, 15);
	mix.size_weights[SIZE_FRAMES] = sometimes(&random, 70, 15);
	mix.size_weights[SIZE_LARGE] = sometimes(&random, 45, 6);
	mix.longest_burst = settings->messages << rng_between(&random, 0, 3);
	mix.huge_cue = sometimes(&random, 10 + 5 * settings->messages, rng_between(&random, 1, 3));
	mix.groups = rng_between(&random, 1, 3);
	mix.second_member = sometimes(&random, 50, 60);
	mix.slow_reader = sometimes(&random, 25, 35);
	mix.zero_copy = sometimes(&random, 25, 15);
	mix.scatter = sometimes(&random, 50, 50);
	mix.reply_to_change = sometimes(&random, 50, 60);
	mix.churn = settings->clients * rng_between(&random, 3, 10);
	mix.caller = settings->calls * 15;
	mix.uses_library = 25 + 7 * settings->calls;
	return mix;
}
