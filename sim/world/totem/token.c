/*
 * A ring's token on lossy or slow links. Each member retransmits it until the next one has it. The ring delivers
 * nothing meanwhile, and a member that misses the token for the token timeout breaks the ring, so that all form a new
 * one (corosync.conf(5): token, token_retransmit, hold).
 */
#include "sim/world/totem/lossy.h"
#include "sim/world/network.h"

/*
 * Rotations before votequorum's part of a sync: forming the ring, recovery, and the sync of other services (measured:
 * 20 to 28 from a new ring to the end of its sync).
 */
#define ROUNDS_OF_SYNC 28u
#define ROUNDS_WITHOUT_HOLD 30u /* after the last message */

struct token_trip {
	uint64_t hold_ns; /* how long ago the members last had the token */
	uint32_t rounds;
	uint64_t took_ns; /* result: until it returns, or a member times out */
};

static uint32_t next_position(uint32_t position, uint32_t count)
{
	return position + 1 == count ? 0 : position + 1;
}

/* Can this ring's token be late or lost? */
static bool is_at_risk(const struct world *world, uint32_t slot)
{
	const uint32_t *members = ring_members(world, slot);
	uint32_t count = ring_of(world, slot)->member_count;
	uint64_t round_ns = ring_hold_ns(world, slot);

	for (uint32_t position = 0; position < count && count > 1; position++) {
		struct link hop = link_now(world, members[position], members[next_position(position, count)]);

		if (hop.loss_ppm)
			return true;
		round_ns += hop.latency_ns + world->scenario->network.jitter_ns;
	}
	return round_ns > daemon_times(world, members[0]).token_ms * SCENARIO_MS;
}

static void find_hops(struct world *world, uint32_t slot)
{
	const uint32_t *members = ring_members(world, slot);
	uint32_t count = ring_of(world, slot)->member_count;

	for (uint32_t position = 0; position < count; position++)
		world->lossy->hops[position] = (struct hop){
			.path = link_now(world, members[position], members[next_position(position, count)])};
}

/* From the lowest member around the ring, trip->rounds times. False: a member has timed out. */
static bool simulate_trip(struct world *world, uint32_t slot, struct token_trip *trip)
{
	const struct totem_times times = daemon_times(world, ring_members(world, slot)[0]);
	uint64_t token_ns = times.token_ms * SCENARIO_MS, now_ns = trip->hold_ns;
	uint32_t count = ring_of(world, slot)->member_count, position = 0;
	struct hop *hops = world->lossy->hops;

	find_hops(world, slot);
	for (uint32_t left = trip->rounds * count; left > 0; left--) {
		const struct link *path = &hops[position].path;
		uint64_t *seen_ns;

		position = next_position(position, count);
		seen_ns = &hops[position].seen_ns;
		while (is_packet_lost(world, path->loss_ppm) && now_ns <= *seen_ns + token_ns)
			now_ns += times.retransmit_ms * SCENARIO_MS;
		now_ns += path->latency_ns + jitter_ns(world);
		if (now_ns > *seen_ns + token_ns) {
			now_ns = *seen_ns + token_ns;
			trip->took_ns = now_ns > trip->hold_ns ? now_ns - trip->hold_ns : 0;
			return false;
		}
		*seen_ns = now_ns;
	}
	trip->took_ns = now_ns - trip->hold_ns;
	return true;
}

static void schedule(struct world *world, uint32_t slot, uint64_t after_ns, enum lossy_event what)
{
	lossy_schedule(world, state_of(world)->now_ns + after_ns, what, slot, ring_of(world, slot)->generation);
}

static void send_round(struct world *world, uint32_t slot, bool stalls_ring, struct token_trip trip)
{
	bool returns = simulate_trip(world, slot, &trip);

	if (stalls_ring)
		ring_of(world, slot)->flags |= RING_STALLED;
	schedule(world, slot, trip.took_ns, returns ? LOSSY_TOKEN_RETURNS : LOSSY_TOKEN_LOST);
}

void token_begins(struct world *world, uint32_t slot)
{
	if (!is_at_risk(world, slot))
		return;
	ring_of(world, slot)->flags |= RING_WATCHED;
	send_round(world, slot, true, (struct token_trip){.rounds = ROUNDS_OF_SYNC});
}

void token_leaves(struct world *world, uint32_t slot)
{
	struct ring_state *ring = ring_of(world, slot);
	uint64_t hold_ns = ring_hold_ns(world, slot);

	if (!is_at_risk(world, slot)) {
		ring->flags &= ~(uint32_t)RING_WATCHED;
		return;
	}
	if (!(ring->flags & RING_WHOLE)) /* the token is stuck at a cut link */
		schedule(world, slot, hold_ns, LOSSY_TOKEN_LEAVES);
	else if (state_of(world)->now_ns < ring->quiet_ns + 2 * hold_ns)
		send_round(world, slot, false, (struct token_trip){.rounds = ROUNDS_WITHOUT_HOLD});
	else
		send_round(world, slot, true, (struct token_trip){.rounds = 1, .hold_ns = hold_ns});
}

void token_returns(struct world *world, uint32_t slot)
{
	schedule(world, slot, ring_hold_ns(world, slot), LOSSY_TOKEN_LEAVES);
	ring_go_on(world, slot);
}

void token_lost(struct world *world, uint32_t slot)
{
	ring_of(world, slot)->flags &= ~(uint32_t)RING_STALLED;
	ring_of(world, slot)->flags |= RING_REFORM;
	membership_changed(world);
}

void tokens_watch(struct world *world)
{
	for (uint32_t slot = 0; slot <= world->node_count; slot++) {
		struct ring_state *ring = ring_of(world, slot);

		if (!(ring->flags & RING_USED) || ring->flags & (RING_FIRST | RING_WATCHED) ||
		    !is_at_risk(world, slot))
			continue;
		ring->flags |= RING_WATCHED;
		schedule(world, slot, ring_hold_ns(world, slot), LOSSY_TOKEN_LEAVES);
	}
}
