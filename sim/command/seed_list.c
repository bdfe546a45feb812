#include "sim/command/seed_list.h"

#include <errno.h>
#include <inttypes.h>

#include "sim/base/ensure.h"
#include "sim/command/commands.h"

#define SEEDED_RUNS_MAX 100000u

static bool parse_seed_number(const char **text, uint64_t *number)
{
	char *end;

	if (**text < '0' || **text > '9')
		return false;
	errno = 0;
	*number = strtoull(*text, &end, 10);
	*text = end;
	return errno == 0;
}

/* "N" or "A..B", up to a comma or the end. */
static bool parse_seed_range(const char **text, uint64_t *first, uint64_t *last)
{
	if (!parse_seed_number(text, first))
		return false;
	*last = *first;
	if (strncmp(*text, "..", 2) == 0) {
		*text += 2;
		if (!parse_seed_number(text, last))
			return false;
	}
	return *first <= *last && (**text == ',' || !**text);
}

int seed_list_parse(struct seed_list *list, const char *text)
{
	const char *at = text;
	uint64_t first, last;

	do {
		if (!parse_seed_range(&at, &first, &last))
			return usage_error(
				"--seeds expects numbers and ranges, such as 1..100 or 3,7,20..25, not '%s'", text);
		if (last - first >= SEEDED_RUNS_MAX - list->count)
			return usage_error("--seeds %s: at most %u seeds; use votesim swarm for longer searches",
					   text, SEEDED_RUNS_MAX);
		for (uint64_t i = 0; i <= last - first; i++) {
			list->seeds = doubled(list->seeds, list->count, sizeof *list->seeds);
			list->seeds[list->count++] = first + i;
		}
	} while (*at++);
	return 0;
}

int seed_list_expand(const struct seed_list *list, struct collection *collection)
{
	const uint64_t count = (uint64_t)collection->run_count * list->count;

	if (count > SEEDED_RUNS_MAX)
		return usage_error(
			"--seeds: %u scenarios with %u seeds each are more than %u runs: select some with --only",
			collection->run_count, list->count, SEEDED_RUNS_MAX);
	collection->seeded = allocate(count, sizeof *collection->seeded);
	for (uint32_t i = 0; i < count; i++) {
		struct scenario *copy = &collection->seeded[i];
		char *variant;

		*copy = *collection->runs[i / list->count];
		copy->has_seed = true;
		copy->has_choices = false;
		copy->seed = list->seeds[i % list->count];
		if (asprintf(&variant, "%s%s" SEED_VARIANT "%" PRIu64, copy->variant, *copy->variant ? ", " : "",
			     copy->seed) < 0)
			memory_out();
		copy->variant = variant;
		collection->seeded_count++;
	}
	collection->runs = reallocate(collection->runs, count, sizeof(const struct scenario *));
	collection->run_count = (uint32_t)count;
	for (uint32_t i = 0; i < count; i++)
		collection->runs[i] = &collection->seeded[i];
	return 0;
}
