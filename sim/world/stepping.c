#include "sim/world/stepping.h"

#include "sim/world/state.h"

bool world_act(struct world *world)
{
	world_reserve(world, world->for_event.events, world->for_event.pool_bytes);
	return script_advance(world);
}

bool world_is_busy(const struct world *world)
{
	return state_of(world)->script.phase == SCRIPT_DURING && script_is_busy(world);
}

bool world_is_in_concurrent_step(const struct world *world)
{
	return state_of(world)->script.is_concurrent;
}

bool world_has_settled(struct world *world)
{
	return !world_is_busy(world) && script_has_settled(world);
}

/* Single paths stay out of use until a step needs them, as in a run of the scenario so far. */
void world_use_reserve(struct world *world, uint32_t first)
{
	const struct scenario *scenario = world->scenario;

	for (uint32_t i = first; world->links_at != world->links_space_at && i < scenario->step_count; i++) {
		if (!is_about_links(scenario, &scenario->steps[i]))
			continue;
		world->links_at = world->links_space_at;
		world->uniform = world->is_reach_known = false;
	}
}

static void visit_client_steps(struct world *world, uint32_t number, struct step_visitor visitor)
{
	struct client_state *client = client_of(world, number);
	const struct scenario *scenario = world->scenario;

	/* The calls that are queued behind one that waits. */
	for (uint32_t i = client->waiting_step; i && i < scenario->step_count; i++)
		if (verb_is_call(scenario->steps[i].verb) && scenario->steps[i].client == number &&
		    scenario->steps[i].verb != VERB_DISPATCH)
			visit_step(visitor, &(uint32_t){i});
	visit_optional_step(visitor, &client->waiting_step);
	visit_optional_step(visitor, &client->dispatch_step);
	visit_optional_step(visitor, &client->registered_step);
	for (uint32_t i = 0; i < client->faults.count; i++)
		visit_step(visitor, &client->faults.faults[i].step);
}

void world_visit_steps(struct world *world, struct step_visitor visitor)
{
	struct state *state = state_of(world);
	uint32_t long_step = state->script.step - state->script.behind;

	visit_step(visitor, &long_step);
	visit_step(visitor, &state->script.step);
	state->script.behind = state->script.step - long_step;
	visit_step(visitor, &state->lasting.step_count);
	visit_optional_step(visitor, &state->lasting.partition);
	for (uint32_t i = 0; i < world->client_count; i++)
		visit_client_steps(world, i, visitor);
}
