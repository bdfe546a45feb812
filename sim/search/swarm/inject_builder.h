/* What the files that turn a plan into steps share. */
#ifndef SIM_SEARCH_SWARM_INJECT_BUILDER_H
#define SIM_SEARCH_SWARM_INJECT_BUILDER_H

#include "sim/search/swarm/inject.h"

struct inject_builder {
	const struct scenario *scenario;
	const struct inject_baseline *baseline;
	struct inject_scenario *built;
	struct step *steps;
	struct scenario_program *programs;
	uint64_t inserted_ns; /* at least, by timed faults so far */
	uint32_t count;
	uint32_t fault_step; /* the first step of the latest fault */
	bool awaits_reboots; /* as in the plan */
};

/* The step begins when the cluster has settled. */
struct step *inject_add_step(struct inject_builder *builder, enum verb verb);
/* For the nodes or a group of an added step, which owns the list. */
struct index_list inject_node_list(uint32_t nodes);
/* Zeroed memory that lasts as long as the built scenario. */
void *inject_allocate(struct inject_builder *builder, size_t count, size_t size);
/* Restarts the programs that a power loss has ended, as a supervisor would. */
void inject_add_restarts(struct inject_builder *builder, const struct inject_fault *fault, uint32_t nodes);
/* Marks the steps from `first` on as the search's own. */
void inject_mark_steps(struct inject_builder *builder, uint32_t first);

#endif
