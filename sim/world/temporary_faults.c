/* Undoes a pause or a partition that has `for`. script.part is 1 once that is done. */
#include "sim/base/ensure.h"
#include "sim/world/time_windows.h"

/* Continues where the last call has stopped, so that each step is looked at once in a run. */
static struct lasting_faults lasting_before(struct world *world, const struct step *end)
{
	struct lasting_faults *lasting = &state_of(world)->lasting;

	for (const struct step *step = &world->scenario->steps[lasting->step_count]; step < end; step++) {
		lasting->step_count++;
		if (step->verb == VERB_HEAL)
			lasting->partition = lasting->has_links = 0;
		else if (step->verb == VERB_LINK)
			lasting->has_links = true;
		else if (step->verb == VERB_PARTITION && !step->for_ns && !step->located)
			lasting->partition = lasting->step_count;
	}
	return *lasting;
}

static void restore_network(struct world *world, uint32_t index, const struct step *partition)
{
	const struct lasting_faults lasting = lasting_before(world, partition);
	struct index_list all = {world->node_count, allocate(world->node_count, sizeof *all.index)};

	for (uint32_t node = 0; node < all.count; node++)
		all.index[node] = node;
	if (lasting.partition)
		script_act(world, index, &world->scenario->steps[lasting.partition - 1]);
	else if (lasting.has_links) /* `heal` would reset them */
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
	(void)windows_meet_step(world, true);
	if (step->verb == VERB_PARTITION)
		restore_network(world, script->step, step);
	else
		script_act(world, script->step,
			   &(struct step){.verb = VERB_RESUME, .nodes = step->nodes, .server = step->server});
	return true;
}
