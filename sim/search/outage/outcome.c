#include "sim/search/outage/outcome.h"

#include "sim/base/ensure.h"

uint32_t outcome_where(const struct outcome_run *run, uint32_t service, bool promoted, uint64_t at_ns)
{
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < run->placement_count; i++) {
		const struct outcome_placement *placement = &run->placements[i];

		if (placement->service == service && placement->promoted == promoted && placement->from_ns <= at_ns &&
		    at_ns < placement->until_ns)
			nodes |= 1u << placement->node;
	}
	return nodes;
}

bool outcome_ran(const struct outcome *outcome, const struct outcome_run *run, uint32_t service)
{
	bool promoted = outcome->services.services[service].kind == CIB_PROMOTABLE;

	for (uint32_t i = 0; i < run->placement_count; i++)
		if (run->placements[i].service == service && run->placements[i].promoted == promoted)
			return true;
	return false;
}

void *outcome_alloc(struct outcome *outcome, size_t count, size_t size)
{
	void *memory = arena_alloc(&outcome->memory, count, size);

	if (!memory)
		memory_out();
	return memory;
}

void outcome_free(struct outcome *outcome)
{
	arena_free(outcome->memory.blocks);
	*outcome = (struct outcome){0};
}
