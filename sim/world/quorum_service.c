/* See quorum_service.h. This service synchronizes before votequorum does. */
#include "sim/world/quorum_service.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

struct quorum_layout { /* offsets in the block */
	size_t states_at, lists_at, clients_at;
	size_t list_size; /* bytes: one bit for each node */
};

static const struct quorum_layout *layout_of(const struct world *world)
{
	return participant_own(world, &quorum_service);
}

static struct quorum_state *state_at(const struct world *world, uint32_t node)
{
	return (struct quorum_state *)(void *)(world->block + layout_of(world)->states_at) + node;
}

struct quorum_client *quorum_client_of(const struct world *world, uint32_t client)
{
	return (struct quorum_client *)(void *)(world->block + layout_of(world)->clients_at) + client;
}

static uint8_t *list_of(const struct world *world, uint32_t node, enum quorum_list list)
{
	return world->block + layout_of(world)->lists_at +
	       ((size_t)node * QUORUM_LIST_COUNT + list) * layout_of(world)->list_size;
}

static void set_listed(const struct world *world, uint32_t node, enum quorum_list list, uint32_t other,
		       bool is_listed)
{
	uint8_t *byte = list_of(world, node, list) + other / 8, bit = (uint8_t)(1u << other % 8);

	*byte = (uint8_t)(is_listed ? *byte | bit : *byte & ~bit);
}

/* ---- queries ---- */

const struct quorum_state *quorum_state_of(const struct world *world, uint32_t node)
{
	return state_at(world, node);
}

bool quorum_lists(const struct world *world, uint32_t node, enum quorum_list list, uint32_t other)
{
	return list_of(world, node, list)[other / 8] >> other % 8 & 1;
}

uint32_t quorum_list_ids(const struct world *world, uint32_t node, enum quorum_list list, uint32_t *ids)
{
	uint32_t count = 0;

	for (uint32_t other = 0; other < world->node_count; other++)
		if (quorum_lists(world, node, list, other))
			ids[count++] = world->scenario->nodes[other].nodeid;
	return count;
}

bool quorum_has_same_previous_ring(const struct world *world, uint32_t node, uint32_t other)
{
	const struct quorum_state *here = state_at(world, node), *there = state_at(world, other);

	/* the members install a ring one after the other */
	return here->previous_generation ==
	       (there->generation == here->generation ? there->previous_generation : there->generation);
}

/* ---- events ---- */

static void begin_sync(struct world *world, uint32_t node)
{
	uint32_t slot = node_of(world, node)->ring;
	const struct ring_state *ring = ring_of(world, slot);
	struct quorum_state *state = state_at(world, node);

	state->previous_generation = state->generation;
	state->generation = ring->generation;
	state->ring = ring->id;
	memset(list_of(world, node, QUORUM_MEMBERS), 0, layout_of(world)->list_size);
	for (uint32_t i = 0; i < ring->member_count; i++)
		set_listed(world, node, QUORUM_MEMBERS, ring_members(world, slot)[i], true);
	for (uint32_t other = 0; other < world->node_count; other++) {
		bool is_member = quorum_lists(world, node, QUORUM_MEMBERS, other);
		bool was_member = quorum_lists(world, node, QUORUM_SYNCED, other);
		bool left = was_member && !(is_member && quorum_has_same_previous_ring(world, node, other));

		set_listed(world, node, QUORUM_LEFT, other, left);
		set_listed(world, node, QUORUM_JOINED, other, is_member && (left || !was_member));
	}
}

static void quorum_sync(struct world *world, enum sync_news phase, uint32_t node)
{
	if (phase == SYNC_BEGINS)
		begin_sync(world, node);
	else if (phase == SYNC_TURN)
		memcpy(list_of(world, node, QUORUM_SYNCED), list_of(world, node, QUORUM_MEMBERS),
		       layout_of(world)->list_size);
	quorum_clients_sync(world, phase, node);
}

static void set_primary(struct world *world, uint32_t node, bool quorate)
{
	const struct vq *core = core_of(world, node);
	struct vq_look look;

	vq_look(core, &look);
	state_at(world, node)->primary = quorate;
	state_at(world, node)->reported_ring = look.ring;
	memset(list_of(world, node, QUORUM_REPORTED), 0, layout_of(world)->list_size);
	for (uint32_t i = 0; i < look.member_count; i++)
		set_listed(world, node, QUORUM_REPORTED,
			   (uint32_t)scenario_node_index(world->scenario, vq_look_member(core, i)), true);
	quorum_clients_primary(world, node);
}

static void quorum_on_node_event(struct world *world, enum node_news event, uint32_t node)
{
	if (event != NODE_BOOTS && event != NODE_DIES && event != NODE_LOSES_POWER)
		return;
	*state_at(world, node) = (struct quorum_state){0};
	memset(list_of(world, node, QUORUM_MEMBERS), 0, QUORUM_LIST_COUNT * layout_of(world)->list_size);
	for (uint32_t i = 0; i < world->client_count; i++)
		if (world->scenario->clients[i].node == node)
			*quorum_client_of(world, i) = (struct quorum_client){0};
	if (event == NODE_BOOTS)
		state_at(world, node)->generation = ring_of(world, node_of(world, node)->ring)->generation;
}

/* ---- a participant of the run ---- */

static bool is_needed(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->client_count; i++)
		if (scenario->clients[i].library == LIBRARY_QUORUM)
			return true;
	return scenario_serves_programs(scenario);
}

static size_t quorum_join(struct world *world, size_t at, void **own)
{
	struct quorum_layout *layout;

	if (!is_needed(world->scenario))
		return at;
	layout = allocate(1, sizeof *layout);
	layout->states_at = at;
	layout->clients_at = at + world->node_count * sizeof(struct quorum_state);
	layout->lists_at = layout->clients_at + world->client_count * sizeof(struct quorum_client);
	layout->list_size = (world->node_count + 7) / 8;
	*own = layout;
	at = layout->lists_at + world->node_count * QUORUM_LIST_COUNT * layout->list_size;
	return (at + 63) & ~(size_t)63;
}

/* The hash identifies a ring by its lowest member, because generations depend on how many rings have formed. */
static uint32_t lowest_member(const struct world *world, uint32_t generation)
{
	uint32_t node = 0;

	while (node < world->node_count && state_at(world, node)->generation != generation)
		node++;
	return node;
}

static void quorum_hash(const struct world *world, XXH3_state_t *hash)
{
	for (uint32_t node = 0; node < world->node_count; node++) {
		struct quorum_state state = *state_at(world, node);

		state.generation = lowest_member(world, state.generation);
		state.previous_generation = lowest_member(world, state.previous_generation);
		XXH3_128bits_update(hash, &state, sizeof state);
	}
	XXH3_128bits_update(hash, quorum_client_of(world, 0), world->client_count * sizeof(struct quorum_client));
	XXH3_128bits_update(hash, list_of(world, 0, QUORUM_MEMBERS),
			    world->node_count * QUORUM_LIST_COUNT * layout_of(world)->list_size);
}

const struct participant quorum_service = {
	.place = PLACE_QUORUM_SERVICE,
	.join = quorum_join,
	.free = free,
	.hash = quorum_hash,
	.hear = quorum_on_node_event,
	.sync = quorum_sync,
	.primary = set_primary,
};
