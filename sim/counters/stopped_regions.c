/*
 * clang counts how often a region is entered, and derives the rest as if each call returned:
 *
 *     1  while (running) {    c0 + c1
 *     2          pause();     c1; the process is killed here
 *     3          if (reload)  c1, so it seems to run
 *     4                  f(); c2
 *     5  }
 *     6  return 0;            c0 + c1 - c1, so it seems to run
 *
 * The terms are linear. So take the counters of one thread that goes straight to the stop, here c0 = c1 = 1. What they
 * give beyond the stop is what each thread that has stopped there adds without running it.
 */
#include "sim/counters/stopped_regions.h"

#include <sys/param.h>

#include "sim/base/ensure.h"

static bool region_contains(const struct mapped_region *region, uint64_t position)
{
	return region->start <= position && position < region->end;
}

/* Sets one more counter that raises the term, unless it has a value already. */
static void enter_region(const struct mapped_function *map, uint32_t term, uint64_t *counters)
{
	const int64_t before = mapped_term_value(map, term, counters);

	for (uint32_t i = 0; i < map->counter_count && before < 1; i++) {
		counters[i]++;
		if (mapped_term_value(map, term, counters) > before)
			return;
		counters[i]--;
	}
}

static int64_t region_total(const struct mapped_function *map, const struct mapped_region *region,
			    const uint64_t *counters)
{
	return mapped_term_value(map, region->term, counters) + mapped_term_value(map, region->false_term, counters);
}

/*
 * A loop's condition comes before the stop, but seems to be tested once more after it. `arrived` is what the thread's
 * counters gave before it had entered any later region.
 */
static struct region_excess excess_before_stop(const struct mapped_function *map, const struct mapped_region *region,
					       int64_t arrived, const uint64_t *counters)
{
	const bool repeats = arrived > 0 && region_total(map, region, counters) > arrived;

	if (region->kind == REGION_BRANCH)
		return (struct region_excess){.false_count = repeats};
	return (struct region_excess){.count = repeats};
}

static struct region_excess excess_from_stop(const struct mapped_function *map, const struct mapped_region *region,
					     uint64_t stop, const uint64_t *counters)
{
	const bool has_begun = region->start <= stop && region->kind != REGION_BRANCH;

	return (struct region_excess){mapped_term_value(map, region->term, counters) > 0,
				      mapped_term_value(map, region->false_term, counters) > 0,
				      has_begun ? POSITION_LINE(stop) : 0};
}

/* Raises each region's excess to that of `times` threads at this position. */
static void raise_excesses(const struct mapped_function *map, uint64_t stop, uint64_t times,
			   struct region_excess *excesses)
{
	uint64_t *counters = allocate(map->counter_count, sizeof *counters);
	int64_t *arrived = allocate(map->region_count, sizeof *arrived);

	for (uint32_t i = 0; i < map->region_count; i++) {
		if (map->regions[i].kind != REGION_BRANCH && region_contains(&map->regions[i], stop))
			enter_region(map, map->regions[i].term, counters);
		arrived[i] = region_total(map, &map->regions[i], counters);
	}
	for (uint32_t i = 0; i < map->region_count; i++) {
		const struct mapped_region *region = &map->regions[i];
		const struct region_excess own = region->end <= stop
							 ? excess_before_stop(map, region, arrived[i], counters)
							 : excess_from_stop(map, region, stop, counters);

		if (own.count) {
			excesses[i].after_line =
				excesses[i].count ? MIN(excesses[i].after_line, own.after_line) : own.after_line;
			excesses[i].count = times;
		}
		if (own.false_count)
			excesses[i].false_count = times;
	}
	free(arrived);
	free(counters);
}

void stopped_function_add(struct stopped_function *function, uint64_t from, uint64_t to, uint64_t times)
{
	const struct mapped_function *map = &function->map;
	const size_t place_size = map->region_count * sizeof *function->excesses;
	struct region_excess *excesses;

	function->excesses = doubled(function->excesses, function->place_count, place_size);
	excesses = memset(function->excesses + (size_t)function->place_count++ * map->region_count, 0, place_size);
	raise_excesses(map, from, times, excesses);
	for (const struct mapped_region *region = map->regions; region < map->regions + map->region_count; region++) {
		if (region->kind == REGION_CODE && region->start > from && region->start < to)
			raise_excesses(map, region->start, times, excesses);
		if (region->kind == REGION_CODE && region->end > from && region->end < to)
			raise_excesses(map, region->end, times, excesses);
	}
}

static const struct region_excess *excess_of(const struct stopped_function *function, uint32_t place, uint32_t region)
{
	return &function->excesses[(size_t)place * function->map.region_count + region];
}

/* llvm-cov gives a line the highest count of the region in which it begins, and of those that begin in it. */
uint64_t stopped_function_line_excess(const struct stopped_function *function, uint32_t line)
{
	const struct mapped_function *map = &function->map;
	uint32_t around = UINT32_MAX;
	int64_t reported = 0, right = 0;

	for (uint32_t i = 0; i < map->region_count; i++)
		if (map->regions[i].kind != REGION_BRANCH &&
		    region_contains(&map->regions[i], SOURCE_POSITION(line, 0)))
			around = i;
	for (uint32_t i = 0; i < map->region_count; i++) {
		const struct mapped_region *region = &map->regions[i];
		int64_t count;

		if (i != around && (region->kind != REGION_CODE || POSITION_LINE(region->start) != line))
			continue;
		count = mapped_term_value(map, region->term, function->counters);
		reported = MAX(reported, count);
		for (uint32_t place = 0; place < function->place_count; place++)
			if (line > excess_of(function, place, i)->after_line)
				count -= (int64_t)excess_of(function, place, i)->count;
		right = MAX(right, count);
	}
	return (uint64_t)(reported - right);
}

uint64_t stopped_function_branch_excess(const struct stopped_function *function, uint32_t region, bool outcome)
{
	uint64_t sum = 0;

	for (uint32_t place = 0; place < function->place_count; place++)
		sum += outcome ? excess_of(function, place, region)->count
			       : excess_of(function, place, region)->false_count;
	return sum;
}

void stopped_function_free(struct stopped_function *function)
{
	mapped_function_free(&function->map);
	free(function->excesses);
}
