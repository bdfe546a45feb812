#include "sim/scenario/stepwise.h"

#include <string.h>

bool scenario_is_stepwise(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->tag_count; i++)
		if (strcmp(scenario->tags[i], STEPWISE_TAG) == 0)
			return true;
	return false;
}
