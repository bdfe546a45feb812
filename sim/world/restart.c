/*
 * A rolling restart: one node after the other stops cleanly, stays down for a while, and starts; the cluster settles
 * before the next one stops. script.part is the progress: 2 for each machine that is back, plus 1 while one is down.
 */
#include "sim/world/participant.h"
#include "sim/world/time_windows.h"

/* script.part when the node is selected by a resource: 1 + its index, and this bit once it is back */
#define LOCATED_DONE (1u << 31)

static uint32_t restart_machines(const struct step *step)
{
	return step->nodes.count + step->server;
}

bool restart_is_done(const struct world *world, const struct step *step)
{
	uint32_t part = state_of(world)->script.part;

	return step->located ? part >= LOCATED_DONE : part == 2 * restart_machines(step);
}

bool restart_has_node(const struct world *world, uint32_t node)
{
	const struct script *script = &state_of(world)->script;
	const uint32_t index = script->step - script->behind, turn = (script->part - 1) / 2;
	const struct step *step = index < world->scenario->step_count ? &world->scenario->steps[index] : NULL;

	if (!step || step->verb != VERB_RESTART || (restart_is_done(world, step) && world_at_rest(world)))
		return false;
	if (step->located)
		return (script->part & ~LOCATED_DONE) == node + 1;
	return turn < step->nodes.count && step->nodes.index[turn] == node;
}

/* Acts as a `start` or `stop` step would. */
static void start_or_stop(struct world *world, const struct step *restart, uint32_t node, bool up)
{
	struct step step = *restart;

	step.verb = up ? VERB_START : VERB_STOP;
	step.located = NULL;
	step.server = node == SERVER_INDEX;
	step.nodes = (struct index_list){!step.server, &node};
	script_act(world, state_of(world)->script.step, &step);
	if (up && !step.server)
		daemon_start(world, node);
}

static uint32_t next_machine(const struct world *world, const struct step *step)
{
	uint32_t part = state_of(world)->script.part;

	if (step->located)
		return part ? part - 1 : programs_locate(world, step->located);
	return part / 2 < step->nodes.count ? step->nodes.index[part / 2] : SERVER_INDEX;
}

/* A start with `down` waits for that time; everything else waits for the cluster to settle. */
static bool may_proceed(struct world *world, const struct step *step, bool is_down)
{
	const struct script *script = &state_of(world)->script;

	if (is_down && step->has_down)
		return state_of(world)->now_ns >= script->until_ns;
	return script->part == 0 || script_has_settled(world);
}

bool restart_next(struct world *world, const struct step *step)
{
	struct script *script = &state_of(world)->script;
	bool is_down = step->located ? script->part != 0 : script->part % 2 != 0;
	uint32_t node = NONE;

	if (restart_is_done(world, step) || !may_proceed(world, step, is_down))
		return false;
	node = next_machine(world, step);
	if (is_down && node != SERVER_INDEX && daemon_still_stops(world, node))
		return false;
	if (node == NONE) {
		script->part = LOCATED_DONE;
		script_found_nobody(world);
		return true;
	}
	if (is_down && step->has_down)
		(void)windows_meet_step(world, true);
	else if (script->part != 0)
		windows_settle(world, false);
	start_or_stop(world, step, node, is_down);
	script = &state_of(world)->script;
	if (step->located)
		script->part = (is_down ? LOCATED_DONE : 0) | (node + 1);
	else
		script->part++;
	script_wait_until(world, state_of(world)->now_ns + (is_down || !step->has_down ? 0 : step->down_ns));
	return true;
}
