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

bool world_has_settled(struct world *world)
{
	return !world_is_busy(world) && script_has_settled(world);
}
