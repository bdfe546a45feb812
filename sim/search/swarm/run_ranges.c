#include "sim/search/swarm/run_ranges.h"

#include <string.h>

#include "sim/base/ensure.h"

void run_ranges_reserve(struct run_ranges *ranges, uint32_t capacity)
{
	if (capacity <= ranges->capacity)
		return;
	ranges->list = reallocate(ranges->list, capacity, sizeof *ranges->list);
	ranges->capacity = capacity;
}

void run_ranges_add(struct run_ranges *ranges, uint64_t first, uint64_t end)
{
	uint32_t from = 0, to;

	if (first >= end)
		return;
	while (from < ranges->count && ranges->list[from].end < first)
		from++;
	for (to = from; to < ranges->count && ranges->list[to].first <= end; to++) {
		first = ranges->list[to].first < first ? ranges->list[to].first : first;
		end = ranges->list[to].end > end ? ranges->list[to].end : end;
	}
	if (to == from)
		run_ranges_reserve(ranges, ranges->count + 1);
	memmove(&ranges->list[from + 1], &ranges->list[to], (ranges->count - to) * sizeof *ranges->list);
	ranges->list[from] = (struct run_range){first, end};
	ranges->count = ranges->count + 1 - (to - from);
}

bool run_ranges_contain(const struct run_ranges *ranges, uint64_t run)
{
	for (uint32_t i = 0; i < ranges->count; i++)
		if (ranges->list[i].first <= run && run < ranges->list[i].end)
			return true;
	return false;
}

uint64_t run_ranges_missing(const struct run_ranges *wanted, const struct run_ranges *done, uint64_t *first)
{
	uint64_t missing = 0;
	uint32_t next = 0;

	for (uint32_t i = 0; i < wanted->count; i++) {
		for (uint64_t at = wanted->list[i].first, end = wanted->list[i].end; at < end;) {
			uint64_t gap_end = end;

			while (next < done->count && done->list[next].end <= at)
				next++;
			if (next < done->count && done->list[next].first <= at) {
				at = done->list[next].end;
				continue;
			}
			if (next < done->count && done->list[next].first < end)
				gap_end = done->list[next].first;
			if (!missing)
				*first = at;
			missing += gap_end - at;
			at = gap_end;
		}
	}
	return missing;
}
