#include "sim/judge/named_verdicts.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

static char *with_node_names(const struct scenario *scenario, const char *words, const uint8_t *ids)
{
	char id[NODE_ROOM];
	struct text_stream text;
	uint32_t nodeid;
	FILE *to = text_open(&text);

	for (size_t i = 0; words[i];)
		if (verdict_text_read_id(words, ids, &i, &nodeid))
			fputs(nodeid_called(scenario, nodeid, id), to);
		else
			fputc(words[i++], to);
	return text_close(&text);
}

void remark_print(const struct scenario *scenario, const char *words, FILE *to)
{
	uint8_t ids[512 / 8];
	char *text;

	remark_ids(words, ids);
	text = with_node_names(scenario, words, ids);
	fputs(text, to);
	free(text);
}

struct verdict_words verdict_words(const struct scenario *scenario, const struct verdict *verdict)
{
	return (struct verdict_words){
		.expected = with_node_names(scenario, verdict->expected, verdict->expected_ids),
		.came = with_node_names(scenario, verdict->came, verdict->came_ids),
		.why = with_node_names(scenario, verdict->why, verdict->why_ids),
	};
}

/* Sets found[node] for each node that has a name and whose id appears in the text. */
static void mark_named_nodes(const struct scenario *scenario, const char *words, const uint8_t *ids, bool *found)
{
	for (size_t i = 0; words[i]; i++) {
		size_t at = i;
		uint32_t nodeid;
		int node =
			verdict_text_read_id(words, ids, &at, &nodeid) ? scenario_node_index(scenario, nodeid) : -1;

		if (node >= 0 && scenario->nodes[node].called)
			found[node] = true;
	}
}

char *verdict_node_legend(const struct scenario *scenario, const struct verdict *verdict)
{
	bool *found = allocate(scenario->node_count, sizeof *found);
	const char *separator = "node ";
	struct text_stream text;
	FILE *to = text_open(&text);

	mark_named_nodes(scenario, verdict->expected, verdict->expected_ids, found);
	mark_named_nodes(scenario, verdict->came, verdict->came_ids, found);
	mark_named_nodes(scenario, verdict->why, verdict->why_ids, found);
	for (uint32_t i = 0; i < scenario->node_count; i++)
		if (found[i]) {
			fprintf(to, "%s%u is %s", separator, scenario->nodes[i].nodeid, scenario->nodes[i].called);
			separator = ", ";
		}
	free(found);
	return text_close(&text);
}

void verdict_words_free(struct verdict_words *words)
{
	free(words->expected);
	free(words->came);
	free(words->why);
}
