#include "sim/search/shrink/shrink.h"

bool shrink_is_over(const struct shrinker *shrinker)
{
	return shrinker->runs >= shrinker->runs_max || (shrinker->stop && atomic_load(shrinker->stop));
}

bool shrink_try(struct shrinker *shrinker, const struct scenario *candidate)
{
	if (shrink_is_over(shrinker))
		return false;
	shrinker->runs++;
	return shrinker->still_fails(shrinker->ctx, candidate);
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
