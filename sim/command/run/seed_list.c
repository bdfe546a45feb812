#include "sim/command/run/seed_list.h"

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

static const struct scenario *seeded_copy(struct collection *collection, const struct scenario *run, uint64_t seed)
{
	struct scenario *copy = &collection->seeded[collection->seeded_count];
	char *variant;

	*copy = *run;
	copy->has_seed = true;
	copy->seed = seed;
	if (asprintf(&variant, "%s%s" SEED_VARIANT "%" PRIu64, run->variant, *run->variant ? ", " : "", seed) < 0)
		memory_out();
	copy->variant = variant;
	collection->seeded_count++;
	return copy;
}

static bool is_selected_without_seed(const struct collection *collection, const struct scenario *run)
{
	for (uint32_t i = 0; i < collection->named_seed_count; i++)
		if (collection->named_seeds[i].scenario == run)
			return collection->named_seeds[i].is_additional;
	return true;
}

/* Returns the number of runs that it wrote to `runs`. */
static uint32_t expand_run(const struct seed_list *list, struct collection *collection, const struct scenario *run,
			   const struct scenario **runs)
{
	const bool unseeded = is_selected_without_seed(collection, run);
	uint32_t count = 0;

	if (unseeded && !list->count)
		runs[count++] = run;
	for (uint32_t i = 0; unseeded && i < list->count; i++)
		runs[count++] = seeded_copy(collection, run, list->seeds[i]);
	for (uint32_t i = 0; i < collection->named_seed_count; i++) {
		const struct named_seed *named = &collection->named_seeds[i];
		bool is_new = named->scenario == run;

		for (uint32_t k = 0; is_new && k < count; k++)
			is_new = runs[k] == run || runs[k]->seed != named->seed;
		if (is_new)
			runs[count++] = seeded_copy(collection, run, named->seed);
	}
	return count;
}

int seed_list_expand(const struct seed_list *list, struct collection *collection)
{
	const uint64_t seeded = (uint64_t)collection->run_count * list->count;
	const struct scenario **runs;
	uint32_t count = 0;

	if (!list->count && !collection->named_seed_count)
		return 0;
	if (seeded > SEEDED_RUNS_MAX)
		return usage_error(
			"--seeds: %u scenarios with %u seeds each are more than %u runs: select some with --only",
			collection->run_count, list->count, SEEDED_RUNS_MAX);
	collection->seeded = allocate(seeded + collection->named_seed_count, sizeof *collection->seeded);
	runs = allocate(seeded + collection->named_seed_count + collection->run_count,
			sizeof(const struct scenario *));
	for (uint32_t i = 0; i < collection->run_count; i++)
		count += expand_run(list, collection, collection->runs[i], runs + count);
	free(collection->runs);
	collection->runs = runs;
	collection->run_count = count;
	return 0;
}
