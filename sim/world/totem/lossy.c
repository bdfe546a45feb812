/* A lossy or slow network as a participant of a run: its state in the block, its events, and when it has settled. */
#include "sim/world/totem/lossy.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

#define SETTLE_TIMEOUT_CHANGES 32u /* lossy.calm_ns, in units of lossy.change_ns */

static bool is_lossy(uint32_t loss_ppm)
{
	return loss_ppm > 0 && loss_ppm < PPM;
}

/* Is the latency so high that a pong or the token arrives too late? */
static bool is_slow(const struct scenario *scenario, uint64_t latency_ns)
{
	struct totem_times times = totem_times(&scenario->totem, scenario->nodelist_count);
	uint64_t token_ns = times.token_ms * SCENARIO_MS, delay_ns_max = latency_ns + scenario->network.jitter_ns;

	return 2 * delay_ns_max > token_ns / 2 ||
	       scenario->node_count * delay_ns_max + times.hold_ms * SCENARIO_MS > token_ns;
}

static bool is_healthy(const struct scenario *scenario)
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

bool lossy_is_needed(const struct scenario *scenario)
{
	return scenario->node_count >= 2 && !is_healthy(scenario);
}

static size_t lossy_join(struct world *world, size_t at, void **own)
{
	size_t n = world->node_count;
	struct lossy *lossy;

	if (!lossy_is_needed(world->scenario))
		return at;
	lossy = allocate(1, sizeof *lossy + n * sizeof *lossy->hops + n * n * sizeof *lossy->paths);
	lossy->change_ns =
		(scenario_token_ms(world->scenario) + scenario_consensus_ms(world->scenario)) * SCENARIO_MS;
	lossy->calm_ns = SETTLE_TIMEOUT_CHANGES * lossy->change_ns;
	lossy->settled_at = at;
	lossy->down_at = at + sizeof(uint32_t);
	lossy->beats_at = at + sizeof(uint64_t);
	lossy->hops = (struct hop *)(void *)(lossy + 1);
	lossy->paths = (struct heartbeat_path *)(void *)(lossy->hops + n);
	*own = world->lossy = lossy;
	return (lossy->beats_at + n * n * sizeof(struct heartbeat) + 63) & ~(size_t)63;
}

/* A node or a link has changed. */
static void watch_links(struct world *world)
{
	if (!world->lossy)
		return;
	heartbeats_watch(world);
	tokens_watch(world);
}

static void lossy_on_node_event(struct world *world, enum node_news, uint32_t)
{
	watch_links(world);
}

static void lossy_network_step(struct world *world, const struct step *)
{
	watch_links(world);
}

/* ---- events ---- */

void lossy_schedule(struct world *world, uint64_t time_ns, enum lossy_event what, uint32_t a, uint32_t b)
{
	world_reserve(world, 1, 0);
	participant_event(world, &lossy_network, time_ns, true,
			  (struct event){.detail = (uint16_t)what, .a = a, .b = b});
}

static bool is_stale(const struct world *world, struct event event)
{
	if ((uint8_t)event.detail <= LOSSY_CHECK)
		return false;
	return ring_of(world, event.a)->generation != event.b;
}

static void lossy_event(struct world *world, struct event event)
{
	if (is_stale(world, event))
		return;
	switch ((enum lossy_event)(uint8_t)event.detail) {
	case LOSSY_PING:
		heartbeat_ping(world, event.a, event.b);
		break;
	case LOSSY_CHECK:
		heartbeat_check(world, event.a, event.b);
		break;
	case LOSSY_TOKEN_LEAVES:
		token_leaves(world, event.a);
		break;
	case LOSSY_TOKEN_RETURNS:
		token_returns(world, event.a);
		break;
	case LOSSY_TOKEN_LOST:
		token_lost(world, event.a);
		break;
	}
}

/* ---- settling ---- */

/* A link that stays down for this many lossy.change_ns no longer keeps the cluster from settling. */
#define SPLIT_CHANGES 4u

/* Has random loss recently put these two on different rings? */
static bool are_split_by_loss(const struct world *world, uint32_t node, uint32_t other)
{
	const struct heartbeat *beat = heartbeat_of(world, node, other);

	return beat->down && beat->down_ns && heartbeat_path_is_used(world, node, other) &&
	       node_of(world, node)->ring != node_of(world, other)->ring &&
	       state_of(world)->now_ns < beat->down_ns + SPLIT_CHANGES * world->lossy->change_ns;
}

static bool lossy_is_settled(const struct world *world)
{
	if (!world->lossy)
		return true;
	for (uint32_t slot = 0; slot <= world->node_count; slot++)
		if (ring_of(world, slot)->flags & RING_STALLED && ring_of(world, slot)->pending_first)
			return false;
	for (uint32_t node = 0; *links_down(world) && node < world->node_count; node++)
		for (uint32_t other = 0; other < world->node_count; other++)
			if (are_split_by_loss(world, node, other))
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
	struct heartbeat *beats;

	if (!world->lossy)
		return;
	beats = allocate(count, sizeof *beats);
	memcpy(beats, heartbeat_of(world, 0, 0), count * sizeof *beats);
	for (size_t i = 0; i < count; i++) {
		beats[i].pong_ns = now_ns - beats[i].pong_ns;
		beats[i].down_ns = beats[i].down_ns ? now_ns - beats[i].down_ns : 0;
	}
	XXH3_128bits_update(hash, beats, count * sizeof *beats);
	free(beats);
}

const struct participant lossy_network = {
	.place = PLACE_LOSSY_NETWORK,
	.join = lossy_join,
	.free = free,
	.rests = lossy_is_settled,
	.hash = lossy_hash,
	.hear = lossy_on_node_event,
	.step = lossy_step,
	.network = lossy_network_step,
	.event = lossy_event,
	.is_stale = is_stale,
};
