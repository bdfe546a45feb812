#include "sim/scenario/tags.h"

#include <string.h>

#include "sim/scenario/scenario.h"

bool scenario_has_tag(const struct scenario *scenario, const char *tag)
{
	for (uint32_t i = 0; i < scenario->tag_count; i++)
		if (strcmp(scenario->tags[i], tag) == 0)
			return true;
	return false;
}

static bool has_inherited_tag(struct text_list tags, const char *key)
{
	for (uint32_t i = 0; i < tags.count; i++)
		if (strncmp(tags.texts[i], INHERITED_TAG, strlen(INHERITED_TAG)) == 0 &&
		    strcmp(tags.texts[i] + strlen(INHERITED_TAG), key) == 0)
			return true;
	return false;
}

bool scenario_inherits(const struct scenario *scenario, const char *key)
{
	return has_inherited_tag(scenario->inherited, key) ||
	       has_inherited_tag((struct text_list){scenario->tag_count, scenario->tags}, key);
}

bool scenario_is_from_probe(const struct scenario *scenario)
{
	return scenario->program_count && scenario_has_tag(scenario, "probe");
}

bool scenario_probes_client(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].grace_ns)
			return scenario_is_from_probe(scenario);
	return false;
}
