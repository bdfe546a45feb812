/* A network that is not sound, as a participant of a run: its room in the block, and what it is told. */
#include "sim/world/lossy.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

#define CHANGES_TO_CALM 32u /* struct lossy, calm_ns */

static bool is_lossy(uint32_t loss_ppm)
{
	return loss_ppm > 0 && loss_ppm < PPM;
}

/* So long on the way that a heartbeat's answer comes too late, or the token. */
static bool is_slow(const struct scenario *scenario, uint64_t latency_ns)
{
	struct totem_times times = totem_times(&scenario->totem, scenario->nodelist_count);
	uint64_t token_ns = times.token_ms * SCENARIO_MS, way_ns = latency_ns + scenario->network.jitter_ns;

	return 2 * way_ns > token_ns / 2 || scenario->node_count * way_ns + times.hold_ms * SCENARIO_MS > token_ns;
}

static bool is_sound(const struct scenario *scenario)
{
	if (is_lossy(scenario->network.loss_ppm) || is_slow(scenario, scenario->network.latency_ns))
		return false;
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		const struct step *step = &scenario->steps[i];

		if (step->verb != VERB_LINK || !is_about_links(scenario, step))
			continue;
		if ((step->link_has_loss && is_lossy(step->link_loss_ppm)) ||
		    (step->link_has_latency && is_slow(scenario, step->link_latency_ns)))
			return false;
	}
	return true;
}

static size_t lossy_join(struct world *world, size_t at, void **own)
{
	size_t n = world->node_count;
	struct lossy *lossy;

	if (n < 2 || is_sound(world->scenario))
		return at;
	lossy = allocate(1, sizeof *lossy + n * sizeof *lossy->hops + n * n * sizeof *lossy->paths);
	lossy->change_ns =
		(scenario_token_ms(world->scenario) + scenario_consensus_ms(world->scenario)) * SCENARIO_MS;
	lossy->calm_ns = CHANGES_TO_CALM * lossy->change_ns;
	lossy->settled_at = at;
	lossy->down_at = at + sizeof(uint32_t);
	lossy->beats_at = at + sizeof(uint64_t);
	lossy->hops = (struct hop *)(void *)(lossy + 1);
	lossy->paths = (struct beat_path *)(void *)(lossy->hops + n);
	*own = world->lossy = lossy;
	return (lossy->beats_at + n * n * sizeof(struct beat) + 63) & ~(size_t)63;
}

/* Who hears whom has changed, or how well. */
static void watch_losses(struct world *world)
{
	if (!world->lossy)
		return;
	heartbeats_watch(world);
	tokens_watch(world);
}

static void lossy_hears(struct world *world, enum node_news news, uint32_t node)
{
	(void)news;
	(void)node;
	watch_losses(world);
}

static void lossy_network_step(struct world *world, const struct step *step)
{
	(void)step;
	watch_losses(world);
}

/* ---- its events ---- */

void lossy_expect(struct world *world, uint64_t time_ns, enum lossy_event what, uint32_t a, uint32_t b)
{
	world_reserve(world, 1, 0);
	participant_event(world, &lossy_network, time_ns, true,
			  (struct event){.detail = (uint16_t)what, .a = a, .b = b});
}

static bool is_stale(const struct world *world, struct event event)
{
	if ((uint8_t)event.detail <= LOSSY_LOOK)
		return false;
	return ring_of(world, event.a)->generation != event.b;
}

static void lossy_event(struct world *world, struct event event)
{
	if (is_stale(world, event))
		return;
	switch ((enum lossy_event)(uint8_t)event.detail) {
	case LOSSY_PING:
		heartbeat_ask(world, event.a, event.b);
		break;
	case LOSSY_LOOK:
		heartbeat_look(world, event.a, event.b);
		break;
	case LOSSY_LEAVES:
		token_leaves(world, event.a);
		break;
	case LOSSY_RETURNS:
		token_returns(world, event.a);
		break;
	case LOSSY_BREAKS:
		token_breaks(world, event.a);
		break;
	}
}

/* ---- when a step is over ---- */

/* Some seconds after a link was given up the cluster has settled without. */
#define CHANGES_TO_LAST 4u

/* Has chance just parted these two? */
static bool are_parted(const struct world *world, uint32_t node, uint32_t other)
{
	const struct beat *beat = beat_of(world, node, other);

	return beat->down && beat->fell_ns && is_path_used(world, node, other) &&
	       node_of(world, node)->ring != node_of(world, other)->ring &&
	       state_of(world)->now_ns < beat->fell_ns + CHANGES_TO_LAST * world->lossy->change_ns;
}

static bool lossy_rests(const struct world *world)
{
	if (!world->lossy)
		return true;
	for (uint32_t slot = 0; slot <= world->node_count; slot++)
		if (ring_of(world, slot)->flags & RING_STALLED && ring_of(world, slot)->pending_first)
			return false;
	for (uint32_t node = 0; *links_down(world) && node < world->node_count; node++)
		for (uint32_t other = 0; other < world->node_count; other++)
			if (are_parted(world, node, other))
				return false;
	return true;
}

void lossy_note_rest(struct world *world)
{
	if (!*lossy_settled(world) && world_at_rest(world))
		*lossy_settled(world) = 1;
}

void lossy_unsettle(struct world *world)
{
	*lossy_settled(world) = 0;
}

bool lossy_has_settled(struct world *world)
{
	if (state_of(world)->now_ns > rest_due_ns(&state_of(world)->script) + world->lossy->calm_ns)
		*lossy_settled(world) = 1;
	return *lossy_settled(world);
}

static void lossy_step(struct world *world, const struct step *step)
{
	if (world->lossy && step->verb != VERB_WAIT && step->verb != VERB_NONE)
		lossy_unsettle(world);
}

static void lossy_hash(const struct world *world, XXH3_state_t *hash)
{
	size_t count = (size_t)world->node_count * world->node_count;
	uint64_t now_ns = state_of(world)->now_ns;
	struct beat *beats;

	if (!world->lossy)
		return;
	beats = allocate(count, sizeof *beats);
	memcpy(beats, beat_of(world, 0, 0), count * sizeof *beats);
	for (size_t i = 0; i < count; i++) {
		beats[i].answered_ns = now_ns - beats[i].answered_ns;
		beats[i].fell_ns = beats[i].fell_ns ? now_ns - beats[i].fell_ns : 0;
	}
	XXH3_128bits_update(hash, beats, count * sizeof *beats);
	free(beats);
}

const struct participant lossy_network = {
	.place = PLACE_LOSSY_NETWORK,
	.join = lossy_join,
	.free = free,
	.rests = lossy_rests,
	.hash = lossy_hash,
	.hear = lossy_hears,
	.step = lossy_step,
	.network = lossy_network_step,
	.event = lossy_event,
	.is_stale = is_stale,
};
