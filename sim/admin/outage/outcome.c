#include "sim/admin/outage/outcome.h"

#include <stdlib.h>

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

bool outcome_ran_initially(const struct outcome *outcome, const struct outcome_run *run, uint32_t service)
{
	return outcome_where(run, service, outcome->services.services[service].kind == CIB_PROMOTABLE,
			     run->event_ns[0] - 1) != 0;
}

bool outcome_is_down(const struct outcome_run *run, uint32_t service, uint64_t ns)
{
	for (uint32_t i = 0; i < run->downtime_count; i++)
		if (run->downtimes[i].service == service && run->downtimes[i].from_ns < ns &&
		    (run->downtimes[i].persists || run->downtimes[i].until_ns >= ns))
			return true;
	return false;
}

uint32_t outcome_nodes_off(const struct outcome_run *run, uint64_t at_ns)
{
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		if (run->power_offs[i].from_ns <= at_ns &&
		    (run->power_offs[i].persists || run->power_offs[i].until_ns > at_ns))
			nodes |= 1u << run->power_offs[i].node;
	return nodes;
}

bool outcome_stayed_up(const struct outcome_run *run, const struct outcome_confirmation *confirmation)
{
	for (uint32_t i = 0; i < run->power_off_count; i++)
		if (run->power_offs[i].node == confirmation->node &&
		    run->power_offs[i].from_ns <= confirmation->at_ns)
			return false;
	return true;
}

bool outcome_ran(const struct outcome *outcome, const struct outcome_run *run, uint32_t service)
{
	bool promoted = outcome->services.services[service].kind == CIB_PROMOTABLE;

	for (uint32_t i = 0; i < run->placement_count; i++)
		if (run->placements[i].service == service && run->placements[i].promoted == promoted)
			return true;
	return false;
}

static int compare_seeds(const void *one, const void *other)
{
	const struct outcome_run *a = one, *b = other;

	return (a->seed > b->seed) - (a->seed < b->seed);
}

void outcome_sort_runs(struct outcome *outcome)
{
	for (uint32_t i = 0; i < outcome->sequence_count; i++) {
		struct outcome_sequence *sequence = &outcome->sequences[i];

		if (sequence->run_count > 1)
			qsort(sequence->runs, sequence->run_count, sizeof *sequence->runs, compare_seeds);
	}
}

void outcome_free(struct outcome *outcome)
{
	arena_free(outcome->memory.blocks);
	*outcome = (struct outcome){0};
}
