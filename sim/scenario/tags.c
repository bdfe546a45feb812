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
