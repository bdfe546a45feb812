#include "sim/command/run/shard.h"

#include <stdlib.h>
#include <string.h>

#include "sim/command/commands.h"

#define SHARDS_MAX 10000u

/* 0: there is no number from 1 to SHARDS_MAX. */
static uint32_t pop_shard_number(const char **text)
{
	const size_t digits = strspn(*text, "0123456789");
	const unsigned long number = digits && digits < 8 ? strtoul(*text, NULL, 10) : 0;

	*text += digits;
	return number <= SHARDS_MAX ? (uint32_t)number : 0;
}

int shard_parse(struct shard *shard, const char *text)
{
	const char *at = text;

	shard->number = pop_shard_number(&at);
	shard->count = *at == '/' && *++at ? pop_shard_number(&at) : 0;
	if (!shard->number || shard->number > shard->count || *at)
		return usage_error("--shard expects K/N with 1 <= K <= N <= %u, such as 2/4, not '%s'", SHARDS_MAX,
				   text);
	return 0;
}

/* `sometimes` is a claim about all seeds of a scenario together. */
static bool continues_part(const struct scenario *run, const struct scenario *previous)
{
	return previous && previous->steps == run->steps && scenario_sometimes(run);
}

/* Neighbours take similar times, so dealing them out in turn balances the parts. */
int shard_apply(const struct shard *shard, struct collection *collection)
{
	const struct scenario *previous = NULL;
	uint32_t dealt = 0, kept = 0;

	if (!shard->count)
		return 0;
	for (uint32_t i = 0; i < collection->run_count; i++) {
		const struct scenario *run = collection->runs[i];

		dealt += !continues_part(run, previous);
		previous = run;
		if ((dealt - 1) % shard->count == shard->number - 1)
			collection->runs[kept++] = run;
	}
	if (dealt && !kept && !shard->may_be_empty)
		return usage_error("--shard %u/%u has nothing to run: the runs make only %u part%s", shard->number,
				   shard->count, dealt, dealt == 1 ? "" : "s");
	collection->run_count = kept;
	if (shard->number > 1) /* each skipped run is reported once */
		collection->skipped_count = 0;
	return 0;
}
