#include "sim/judge/named_verdicts.h"

#include <stdlib.h>

#include "sim/base/ensure.h"

static char *named(const struct scenario *scenario, const char *words, const uint8_t *ids)
{
	char *text = NULL, *end, id[NODE_ROOM];
	size_t size = 0;
	FILE *to = open_memstream(&text, &size);

	ALWAYS_GETS(to != NULL);
	for (size_t i = 0; words[i];) {
		if (!(ids[i / 8] >> i % 8 & 1u)) {
			fputc(words[i++], to);
			continue;
		}
		fputs(nodeid_called(scenario, (uint32_t)strtoul(words + i, &end, 10), id), to);
		i = (size_t)(end - words);
	}
	ALWAYS_GETS(fclose(to) == 0);
	return text;
}

void put_remark(const struct scenario *scenario, const char *words, FILE *to)
{
	uint8_t ids[512 / 8];
	char *text;

	remark_ids(words, ids);
	text = named(scenario, words, ids);
	fputs(text, to);
	free(text);
}

struct verdict_words verdict_words(const struct scenario *scenario, const struct verdict *verdict)
{
	return (struct verdict_words){
		.expected = named(scenario, verdict->expected, verdict->expected_ids),
		.came = named(scenario, verdict->came, verdict->came_ids),
		.why = named(scenario, verdict->why, verdict->why_ids),
	};
}

/* By node: does its id stand in the words, and has it a name? */
static void find_named(const struct scenario *scenario, const char *words, const uint8_t *ids, bool *found)
{
	for (size_t i = 0; words[i]; i++) {
		int node = ids[i / 8] >> i % 8 & 1u
				   ? scenario_node_index(scenario, (uint32_t)strtoul(words + i, NULL, 10))
				   : -1;

		if (node >= 0 && scenario->nodes[node].called)
			found[node] = true;
	}
}

char *who_is_who(const struct scenario *scenario, const struct verdict *verdict)
{
	bool *found = allocate(scenario->node_count, sizeof *found);
	const char *between = "node ";
	char *text = NULL;
	size_t size = 0;
	FILE *to = open_memstream(&text, &size);

	ALWAYS_GETS(to != NULL);
	find_named(scenario, verdict->expected, verdict->expected_ids, found);
	find_named(scenario, verdict->came, verdict->came_ids, found);
	find_named(scenario, verdict->why, verdict->why_ids, found);
	for (uint32_t i = 0; i < scenario->node_count; i++)
		if (found[i]) {
			fprintf(to, "%s%u is %s", between, scenario->nodes[i].nodeid, scenario->nodes[i].called);
			between = ", ";
		}
	ALWAYS_GETS(fclose(to) == 0);
	free(found);
	return text;
}

void verdict_words_free(struct verdict_words *words)
{
	free(words->expected);
	free(words->came);
	free(words->why);
}
