/* Signatures ignore node ids: a cluster that has lost node 2 equals one that has lost node 3. */
#include "sim/search/swarm/signatures.h"

#include "sim/world/look_inside.h"

static uint64_t mix(uint64_t hash, uint64_t value)
{
	hash = (hash ^ value) * 0x9e3779b97f4a7c15u;
	return hash ^ hash >> 29;
}

static uint64_t node_signature(const struct world *world, uint32_t node)
{
	const struct vq *core = look_core(world, node);
	struct look_node at = look_node(world, node);
	uint64_t hash = mix(1, (uint64_t)at.up << 1 | at.paused);
	struct vq_look look;

	if (!core)
		return hash;
	vq_look(core, &look);
	hash = mix(hash, look.quorate << 1 | look.wait_for_all_status);
	hash = mix(hash, (uint64_t)look.quorum << 32 | look.member_count);
	return look.tie_breaker == VQ_TIE_NONE ? hash : mix(hash, look.lowest);
}

/*
 * With a link fault, some nodes hear others that do not hear them. That is rare in real networks, and never settles.
 */
static bool has_link_faults(const struct scenario *scenario, uint32_t step)
{
	if (scenario->network.loss_ppm)
		return true;
	while (scenario->steps[step].verb != VERB_HEAL && scenario->steps[step].verb != VERB_LINK && step)
		step--;
	return scenario->steps[step].verb == VERB_LINK;
}

/* Is this the last step of an event, and may another event follow? */
static bool ends_event(struct signature_tracker *tracker, uint32_t step)
{
	const struct drawn *drawn = tracker->drawn;

	while (tracker->events < drawn->event_count && drawn->steps_after[tracker->events] <= step)
		tracker->events++;
	return drawn->steps_after[tracker->events] == step + 1 && tracker->events < tracker->events_max;
}

static void observe_cluster(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct signature_tracker *tracker = ctx;
	uint64_t hash = 0;
	uint32_t signature;

	if (observation->kind != OBSERVE_STEP_END || !ends_event(tracker, observation->step) ||
	    !view->settled(view->world) || has_link_faults(&tracker->drawn->scenario, observation->step))
		return;
	for (uint32_t i = 0; i < tracker->drawn->scenario.node_count; i++)
		hash += node_signature(view->world, i);
	signature = (uint32_t)(mix(2, hash) >> 40) % SIGNATURE_COUNT;
	if (tracker->events >= tracker->known[signature])
		return;
	tracker->known[signature] = (uint8_t)tracker->events;
	tracker->list[tracker->count].signature = signature;
	tracker->list[tracker->count++].events = tracker->events;
}

void signature_tracker_start(struct signature_tracker *tracker, const struct drawn *drawn)
{
	tracker->drawn = drawn;
	tracker->events = tracker->count = 0;
}

struct observer signature_tracker_observer(struct signature_tracker *tracker)
{
	return (struct observer){.ctx = tracker, .observe = observe_cluster};
}
