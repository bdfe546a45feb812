#include "sim/search/findings/unique_names.h"

#include <string.h>

#include "sim/base/printable.h"

static const char *name_of(const struct scenario *scenario, uint32_t node)
{
	return scenario->nodes[node].called ? scenario->nodes[node].called : scenario->nodes[node].name;
}

/* A name that is a number would pass for an id. */
static bool is_clear(const struct scenario *scenario, uint32_t node)
{
	const char *name = scenario->nodes[node].name;

	if (!name || !name[strspn(name, "0123456789")])
		return false;
	for (uint32_t i = 0; i < scenario->node_count; i++)
		if (i != node && scenario->nodes[i].name && strcmp(scenario->nodes[i].name, name) == 0)
			return false;
	return true;
}

void put_node(const struct scenario *scenario, uint32_t node, enum naming naming, FILE *to)
{
	bool clear = is_clear(scenario, node);

	if (naming == NAMES_BESIDE || !clear)
		fprintf(to, "%u", scenario->nodes[node].nodeid);
	if (!clear)
		return;
	if (naming == NAMES_BESIDE)
		fputs(" (", to);
	put_printable(to, name_of(scenario, node));
	if (naming == NAMES_BESIDE)
		fputc(')', to);
}
