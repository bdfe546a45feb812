#include "sim/search/outage/outcome.h"

uint32_t outcome_where(const struct outcome_play *play, uint32_t service, bool promoted, uint64_t at_ns)
{
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < play->stay_count; i++) {
		const struct outcome_stay *stay = &play->stays[i];

		if (stay->service == service && stay->promoted == promoted && stay->from_ns <= at_ns &&
		    at_ns < stay->until_ns)
			nodes |= 1u << stay->node;
	}
	return nodes;
}

bool outcome_ran(const struct outcome *outcome, const struct outcome_play *play, uint32_t service)
{
	bool promoted = outcome->services.services[service].kind == CIB_PROMOTABLE;

	for (uint32_t i = 0; i < play->stay_count; i++)
		if (play->stays[i].service == service && play->stays[i].promoted == promoted)
			return true;
	return false;
}

void outcome_free(struct outcome *outcome)
{
	arena_free(outcome->memory.blocks);
	*outcome = (struct outcome){0};
}
