/*
 * The token's last trip. With five nodes:
 *
 * 1. The ring is idle, so node 1 holds the token.
 * 2. A partition separates 1 and 2 from the others. Nobody notices that yet.
 * 3. A client on node 2 multicasts. Its daemon asks node 1 to end the hold.
 * 4. Node 1 passes the token on, without sending anything itself.
 * 5. Node 2 sends the message. Nodes 1 and 2 deliver it, with five members and quorum.
 * 6. The token is lost on its way to node 3. Later messages wait for the next ring.
 */
#include "sim/world/cpg_token.h"

#include "sim/world/totem/ring_traffic.h"
#include "sim/world/services/cpg.h"

#define STREAM_AFTER_NS (1000 * SCENARIO_MS)
/* What a node sends for one token: the default of max_messages, times the payload of a packet (corosync 3.1.7). */
#define VISIT_BYTES_UDPU ((size_t)17 * 1395)
#define VISIT_BYTES_KNET ((size_t)17 * 65450)

struct cpg_token {                /* of a ring, in the state of its lowest member */
	uint64_t ordered_ns;      /* when it last ordered a multicast */
	uint64_t rotating_ns;     /* since when multicasts have kept the token from being held */
	uint64_t streaming_ns;    /* since when one has always been in flight */
	uint64_t usual_end_ns;    /* of the hold in which the ring broke */
	uint64_t possible_end_ns; /* 0: the token has left */
	uint32_t generation;      /* of the ring that broke */
	uint32_t reserved;
};

struct cpg_token_node {
	struct cpg_token token;
	uint32_t buffered,
		buffered_generation; /* the last message that reached it while it was paused, and its ring */
};

size_t cpg_token_bytes(const struct world *)
{
	return sizeof(struct cpg_token_node);
}

static struct cpg_token_node *token_node(const struct world *world, uint32_t node)
{
	return service_node_state(world, SERVICE_CPG, node);
}

static struct cpg_token *token_of(const struct world *world, uint32_t slot)
{
	return &token_node(world, ring_members(world, slot)[0])->token;
}

/* ---- on a whole ring ---- */

bool cpg_token_note_traffic(struct world *world, uint32_t node)
{
	const uint32_t slot = node_of(world, node)->ring;
	const uint64_t now_ns = state_of(world)->now_ns;
	struct cpg_token *token = token_of(world, slot);
	uint64_t delivered_ns = token->ordered_ns + world->scenario->network.latency_ns;

	for (uint32_t i = 0; i < ring_of(world, slot)->member_count; i++)
		delivered_ns = later_of(delivered_ns, node_of(world, ring_members(world, slot)[i])->last_arrival_ns);
	if (now_ns > token->ordered_ns + ring_rotation_ns(world, slot))
		token->rotating_ns = now_ns;
	if (now_ns > delivered_ns || now_ns > token->ordered_ns + STREAM_AFTER_NS)
		token->streaming_ns = now_ns;
	token->ordered_ns = now_ns;
	return now_ns - token->streaming_ns > STREAM_AFTER_NS;
}

/*
 * The phase of the hold is known only within one hold of the last message. After that, real daemons were seen to have
 * about five eighths left. A brief exchange just before the fault counts as over: real steps do not follow so closely.
 */
static uint64_t hold_left_ns(const struct world *world, uint32_t slot)
{
	const struct cpg_token *token = token_of(world, slot);
	const uint64_t now_ns = state_of(world)->now_ns, idle_ns = now_ns - ring_of(world, slot)->quiet_ns;
	const uint64_t hold_ns = ring_hold_ns(world, slot), rotation_ns = ring_rotation_ns(world, slot);

	if (now_ns - token->ordered_ns < rotation_ns && token->ordered_ns - token->rotating_ns > rotation_ns)
		return 0;
	return idle_ns < hold_ns ? hold_ns - idle_ns : hold_ns / 8 * 5;
}

void cpg_token_ring_breaks(struct world *world, uint32_t slot)
{
	const uint64_t now_ns = state_of(world)->now_ns;
	const struct ring_state *ring = ring_of(world, slot);
	struct cpg_token *token;

	if (!participant_own(world, &corosync_services) || node_of(world, ring_members(world, slot)[0])->ring != slot)
		return;
	token = token_of(world, slot);
	token->generation = ring->generation;
	token->usual_end_ns = now_ns + hold_left_ns(world, slot);
	token->possible_end_ns = now_ns + ring_hold_ns(world, slot);
	if (ring->log_first || (ring->missed_ns != NEVER_NS && now_ns < ring->resent_ns))
		token->possible_end_ns = 0;
}

/* ---- on a broken ring ---- */

/* Has the ring broken without its members knowing? */
static bool is_silently_broken(const struct world *world, uint32_t slot)
{
	const struct ring_state *ring = ring_of(world, slot);

	if (ring->flags & (RING_WHOLE | RING_FIRST | RING_REFORM | RING_NO_TOKEN | RING_STALLED | RING_SLEPT) ||
	    ring->generation != token_of(world, slot)->generation)
		return false;
	for (uint32_t i = 0; i < ring->member_count; i++)
		if (node_of(world, ring_members(world, slot)[i])->leaving == LEFT)
			return false;
	return true;
}

static void pass_token(struct world *world, uint32_t node, uint64_t time_ns)
{
	const uint32_t slot = node_of(world, node)->ring, *members = ring_members(world, slot);

	for (uint32_t i = 1; i < ring_of(world, slot)->member_count; i++)
		if (members[i - 1] == node && ring_carries(world, node, members[i]))
			service_event(world, SERVICE_CPG, members[i],
				      time_ns + link_now(world, node, members[i]).latency_ns, false,
				      CPG_TOKEN_ARRIVES);
}

void cpg_token_request(struct world *world, uint32_t node)
{
	const uint32_t slot = node_of(world, node)->ring, holder = ring_members(world, slot)[0];
	const uint64_t now_ns = state_of(world)->now_ns;
	struct cpg_token *token = token_of(world, slot);

	if (now_ns >= token->possible_end_ns || !is_silently_broken(world, slot) ||
	    !ring_carries(world, node, holder))
		return;
	token->possible_end_ns = 0;
	if ((now_ns < token->usual_end_ns) != (world_pick(world, 2, CHOOSE_MULTICAST) == 1))
		pass_token(world, holder, now_ns + link_now(world, node, holder).latency_ns);
}

/* With knet, a paused daemon delivers these messages when it resumes. With udpu, it does not. */
static void buffer_for_paused(struct world *world, uint32_t sender, uint32_t count)
{
	const uint32_t slot = node_of(world, sender)->ring;
	const struct ring_state *ring = ring_of(world, slot);

	for (uint32_t node = 0; node < world->node_count && world->knet; node++) {
		if (node_of(world, node)->ring != slot || !node_of(world, node)->paused ||
		    !way_between_nodes(world, sender, node).is_open)
			continue;
		token_node(world, node)->buffered = ring->ordered + count;
		token_node(world, node)->buffered_generation = ring->generation;
	}
}

uint32_t cpg_token_buffered(const struct world *world, uint32_t node)
{
	if (!participant_own(world, &corosync_services) ||
	    token_node(world, node)->buffered_generation != ring_of(world, node_of(world, node)->ring)->generation)
		return 0;
	return token_node(world, node)->buffered;
}

void cpg_token_arrives(struct world *world, uint32_t node)
{
	size_t budget = world->knet ? VISIT_BYTES_KNET : VISIT_BYTES_UDPU;
	const uint32_t slot = node_of(world, node)->ring;
	uint32_t count = 0;

	if (!node_active(world, node) || !is_silently_broken(world, slot))
		return;
	for (uint32_t i = ring_of(world, slot)->pending_first; i; i = message_at(world, i)->next) {
		const struct message *message = message_at(world, i);

		if (message->sender != node || message->kind != MESSAGE_CPG)
			continue;
		if (message->waits || cpg_totem_bytes(message) > budget)
			break;
		budget -= cpg_totem_bytes(message);
		count++;
	}
	pass_token(world, node, state_of(world)->now_ns);
	buffer_for_paused(world, node, count);
	ring_send_to_partition(world, node, count);
}

/* ---- on a ring of one node ---- */

/* With udpu, its daemon is done with the sync and with the waiting messages before a client runs. */
void cpg_token_new_ring(struct world *world, uint32_t node)
{
	struct ring_state *ring = ring_of(world, node_of(world, node)->ring);

	if (ring->member_count > 1 || connection_next(world, SERVICE_CPG, node, NONE) == NONE)
		return;
	if ((!world->knet && ring_awaits_group(world, node)) != (world_pick(world, 2, CHOOSE_MULTICAST) == 1))
		ring->flags |= RING_INSTANT;
}
