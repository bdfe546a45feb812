/* Nodes are counted, not named: a cluster that has lost node 2 is like one that has lost node 3. */
#include "sim/search/swarm/signatures.h"

#include "sim/world/look_inside.h"

static uint64_t mixed(uint64_t hash, uint64_t value)
{
	hash = (hash ^ value) * 0x9e3779b97f4a7c15u;
	return hash ^ hash >> 29;
}

static uint64_t sight_of_node(const struct world *world, uint32_t node)
{
	const struct vq *core = look_core(world, node);
	struct look_node at = look_node(world, node);
	uint64_t hash = mixed(1, (uint64_t)at.up << 1 | at.paused);
	struct vq_look look;

	if (!core)
		return hash;
	vq_look(core, &look);
	hash = mixed(hash, look.quorate << 1 | look.wait_for_all_status);
	hash = mixed(hash, (uint64_t)look.quorum << 32 | look.member_count);
	return look.tie_breaker == VQ_TIE_NONE ? hash : mixed(hash, look.lowest);
}

/* After links of their own some nodes hear others that do not hear them: rare in real networks, and never at rest. */
static bool has_links(const struct scenario *scenario, uint32_t step)
{
	if (scenario->network.loss_ppm)
		return true;
	while (scenario->steps[step].verb != VERB_HEAL && scenario->steps[step].verb != VERB_LINK && step)
		step--;
	return scenario->steps[step].verb == VERB_LINK;
}

/* Has an event ended with this step, and can another come? */
static bool ends_event(struct signature_tracker *seen, uint32_t step)
{
	const struct drawn *drawn = seen->drawn;

	while (seen->events < drawn->event_count && drawn->steps_after[seen->events] <= step)
		seen->events++;
	return drawn->steps_after[seen->events] == step + 1 && seen->events < seen->events_max;
}

static void look_at_cluster(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct signature_tracker *seen = ctx;
	uint64_t hash = 0;
	uint32_t sight;

	if (observation->kind != OBSERVE_STEP_END || !ends_event(seen, observation->step) ||
	    !view->settled(view->world) || has_links(&seen->drawn->scenario, observation->step))
		return;
	for (uint32_t i = 0; i < seen->drawn->scenario.node_count; i++)
		hash += sight_of_node(view->world, i);
	sight = (uint32_t)(mixed(2, hash) >> 40) % SIGNATURE_COUNT;
	if (seen->events >= seen->known[sight])
		return;
	seen->known[sight] = (uint8_t)seen->events;
	seen->list[seen->count].sight = sight;
	seen->list[seen->count++].events = seen->events;
}

void signature_tracker_start(struct signature_tracker *seen, const struct drawn *drawn)
{
	seen->drawn = drawn;
	seen->events = seen->count = 0;
}

struct observer signature_tracker_observer(struct signature_tracker *seen)
{
	return (struct observer){.ctx = seen, .observe = look_at_cluster};
}
