#include "sim/machine/disk/page_set.h"

#include "sim/base/ensure.h"

struct page_range {
	uint64_t first, end;
};

/* The place of the first range that ends after this page. */
static size_t find_range(const struct page_set *set, uint64_t index)
{
	size_t low = 0, high = set->count;

	while (low < high) {
		const size_t middle = low + (high - low) / 2;

		if (set->ranges[middle].end <= index)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

static void insert_range(struct page_set *set, size_t at, struct page_range range)
{
	ALWAYS(range.first < range.end && at <= set->count);
	ALWAYS(at == 0 || set->ranges[at - 1].end <= range.first);
	set->ranges = doubled(set->ranges, set->count, sizeof range);
	memmove(&set->ranges[at + 1], &set->ranges[at], (set->count++ - at) * sizeof range);
	set->ranges[at] = range;
}

bool page_set_has(const struct page_set *set, uint64_t index)
{
	const size_t at = find_range(set, index);

	return at < set->count && set->ranges[at].first <= index;
}

void page_set_remove(struct page_set *set, uint64_t first, uint64_t end)
{
	size_t at = find_range(set, first), after;

	if (first >= end || at == set->count)
		return;
	if (set->ranges[at].first < first) {
		insert_range(set, at, (struct page_range){set->ranges[at].first, first});
		set->ranges[++at].first = first;
	}
	after = find_range(set, end);
	if (after < set->count && set->ranges[after].first < end)
		set->ranges[after].first = end;
	memmove(&set->ranges[at], &set->ranges[after], (set->count - after) * sizeof *set->ranges);
	set->count -= after - at;
}

void page_set_add(struct page_set *set, uint64_t first, uint64_t end)
{
	size_t at;

	if (first >= end)
		return;
	page_set_remove(set, first, end);
	at = find_range(set, first);
	if (at && set->ranges[at - 1].end == first)
		set->ranges[at - 1].end = end;
	else
		insert_range(set, at, (struct page_range){first, end});
}

void page_set_free(struct page_set *set)
{
	free(set->ranges);
	*set = (struct page_set){0};
}
