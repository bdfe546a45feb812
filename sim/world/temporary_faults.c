/* Undoes a pause or a partition that has `for`. script.part is 1 once that is done. */
#include "sim/base/ensure.h"
#include "sim/world/state.h"

/* The partition that was in force before this one, or NULL. Sets *has_links if `link` steps are in force too. */
static const struct step *previous_partition(const struct step *first, const struct step *step, bool *has_links)
{
	const struct step *found = NULL;

	while (step > first && (--step)->verb != VERB_HEAL) {
		*has_links = *has_links || step->verb == VERB_LINK;
		if (!found && step->verb == VERB_PARTITION && !step->for_ns && !step->located)
			found = step;
	}
	return found;
}

static void restore_network(struct world *world, uint32_t index, const struct step *partition)
{
	bool has_links = false;
	const struct step *previous = previous_partition(world->scenario->steps, partition, &has_links);
	struct index_list all = {world->node_count, allocate(world->node_count, sizeof *all.index)};

	for (uint32_t node = 0; node < all.count; node++)
		all.index[node] = node;
	if (previous)
		script_act(world, index, previous);
	else if (has_links) /* `heal` would reset them */
		script_act(world, index, &(struct step){.verb = VERB_PARTITION, .group_count = 1, .groups = &all});
	else
		script_act(world, index, &(struct step){.verb = VERB_HEAL});
	free(all.index);
}

bool temporary_fault_undo(struct world *world, const struct step *step)
{
	struct script *script = &state_of(world)->script;

	if (script->part || state_of(world)->now_ns < script->until_ns)
		return false;
	script->part = 1;
	if (step->verb == VERB_PARTITION)
		restore_network(world, script->step, step);
	else
		script_act(world, script->step,
			   &(struct step){.verb = VERB_RESUME, .nodes = step->nodes, .server = step->server});
	return true;
}
