/*
 * A ring: ordered delivery among its members, and the sync barriers that corosync
 * runs over it. What is guaranteed is extended virtual synchrony: all members
 * deliver the same messages in the same order, and members that move together to
 * the next ring deliver the same messages of this one first.
 *
 * A message is pending once sent, ordered once the token reached its sender, and
 * delivered to each member after the packet's delay. Only a whole ring orders,
 * except on the token's last trip (../cpg_token.c).
 */
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/network.h"
#include "sim/world/device_races.h"
#include "sim/world/races.h"
#include "sim/world/reloads.h"
#include "sim/world/time_windows.h"
#include "sim/world/totem/ring_traffic.h"
#include "sim/world/cpg_token.h"

/* totem's ring sequence moves in steps of 4, and by one more at a restart
 * (recording two-node: 5, 9, 13, ... and 26 after 21). */
#define SEQ_STEP 4u

/* ---- slots ---- */

static uint32_t open_slot(struct world *world)
{
	for (uint32_t slot = 0; slot <= world->node_count; slot++) {
		struct ring_state *ring = ring_of(world, slot);

		if (ring->flags & RING_USED)
			continue;
		memset(ring, 0, sizeof *ring);
		ring->flags = RING_USED;
		ring->broken_ns = ring->missed_ns = ring->resent_ns = NEVER_NS;
		ring->contact_ns = NEVER_NS;
		ring->generation = ++state_of(world)->ring_generation;
		return slot;
	}
	ensure_failed(__FILE__, __LINE__, "more rings than nodes");
}

static void free_list(struct world *world, uint32_t reference)
{
	while (reference) {
		struct message *message = message_at(world, reference);
		uint32_t next = message->next;

		pool_free(world, reference, sizeof *message + message->size);
		reference = next;
	}
}

static void close_slot(struct world *world, uint32_t slot)
{
	struct ring_state *ring = ring_of(world, slot);

	free_list(world, ring->log_first);
	free_list(world, ring->pending_first);
	memset(ring, 0, sizeof *ring);
	memset(ring_members(world, slot), 0, world->node_count * sizeof(uint32_t));
}

void ring_open_first(struct world *world, uint32_t node)
{
	uint32_t slot = open_slot(world);
	struct ring_state *ring = ring_of(world, slot);

	ring->flags |= RING_FIRST;
	ring->member_count = 1;
	ring->here = 1;
	ring_members(world, slot)[0] = node;
	node_of(world, node)->ring = slot;
}

/* ---- sending and ordering ---- */

static void append_message(struct world *world, uint32_t *first, uint32_t *last, uint32_t reference)
{
	message_at(world, reference)->next = 0;
	if (*last)
		message_at(world, *last)->next = reference;
	else
		*first = reference;
	*last = reference;
}

void ring_speak_from(struct world *world, uint32_t slot, uint32_t first)
{
	struct ring_state *ring = ring_of(world, slot);
	uint32_t heads[2] = {0}, tails[2] = {0}, next; /* of the messages from `first` on, and of the others */

	for (uint32_t reference = ring->pending_first; reference; reference = next) {
		bool before = message_at(world, reference)->sender < first;

		next = message_at(world, reference)->next;
		append_message(world, &heads[before], &tails[before], reference);
	}
	if (!heads[0] || !heads[1])
		return; /* they are as they were */
	message_at(world, tails[0])->next = heads[1];
	ring->pending_first = heads[0];
	ring->pending_last = tails[1];
}

/* The first pending message that waits for nothing, 0: there is none; and the one before it. */
static uint32_t first_ready(const struct world *world, const struct ring_state *ring, uint32_t *before)
{
	uint32_t reference = ring->pending_first;

	*before = 0;
	while (reference && message_at(world, reference)->waits) {
		*before = reference;
		reference = message_at(world, reference)->next;
	}
	return reference;
}

static void want_ordering(struct world *world, uint32_t slot)
{
	struct ring_state *ring = ring_of(world, slot);
	uint32_t before;

	if (!(ring->flags & RING_WHOLE) || ring->flags & (RING_ORDERING | RING_NO_TOKEN | RING_STALLED) ||
	    !first_ready(world, ring, &before))
		return;
	ring->flags |= RING_ORDERING;
	event_push(world, state_of(world)->now_ns,
		   (struct event){.kind = EVENT_ORDER, .a = slot, .b = ring->generation});
}

void ring_send(struct world *world, uint32_t node, enum message_kind kind, const void *bytes, size_t size)
{
	uint32_t slot = node_of(world, node)->ring;
	struct ring_state *ring = ring_of(world, slot);
	uint32_t reference = pool_take(world, sizeof(struct message) + size);
	struct message *message = message_at(world, reference);

	message->sender = node;
	message->kind = (uint16_t)kind;
	message->generation = ring->generation;
	message->size = (uint32_t)size;
	/* what programs say goes out when the sync is over, also where it has hardly begun */
	message->waits = (kind == MESSAGE_CPG || (kind == MESSAGE_VOTEQUORUM && ring->flags & RING_STALLED)) &&
			 node_of(world, node)->barriers < ring->member_count;
	if (size)
		memcpy(message + 1, bytes, size);
	append_message(world, &ring->pending_first, &ring->pending_last, reference);
	want_ordering(world, slot);
	if (kind < MESSAGE_CPG && world->sees >= SEES_MESSAGES) {
		struct observation observation = {
			.kind = OBSERVE_SENT,
			.node = node,
			.client = NONE,
			.number = kind == MESSAGE_INJECTED,
			.data = message + 1,
			.size = size,
		};

		observe(world, &observation);
	}
}

bool ring_awaits_group(const struct world *world, uint32_t node)
{
	uint32_t reference = ring_of(world, node_of(world, node)->ring)->pending_first;

	while (reference &&
	       (message_at(world, reference)->sender != node || message_at(world, reference)->kind != MESSAGE_CPG))
		reference = message_at(world, reference)->next;
	return reference != 0;
}

static uint32_t place_of(const struct world *world, uint32_t slot, uint32_t node)
{
	const uint32_t *members = ring_members(world, slot);
	uint32_t place = 0;

	while (members[place] != node)
		place++;
	return place;
}

/* How far round the ring that place is from who sent last. */
static uint32_t distance_of(const struct ring_state *ring, uint32_t place)
{
	return place >= ring->token_at ? place - ring->token_at : place + ring->member_count - ring->token_at;
}

uint32_t ring_place(const struct world *world, uint32_t node)
{
	uint32_t slot = node_of(world, node)->ring;

	return distance_of(ring_of(world, slot), place_of(world, slot, node));
}

/* The same of a message's sender. */
static uint32_t message_distance(const struct world *world, uint32_t reference)
{
	return ring_place(world, message_at(world, reference)->sender);
}

static void sort_round_the_ring(struct world *world, uint32_t count)
{
	for (uint32_t i = 1; i < count; i++) {
		uint32_t head = world->heads[i], before = world->heads_before[i], k = i;

		for (; k > 0 && message_distance(world, world->heads[k - 1]) > message_distance(world, head); k--) {
			world->heads[k] = world->heads[k - 1];
			world->heads_before[k] = world->heads_before[k - 1];
		}
		world->heads[k] = head;
		world->heads_before[k] = before;
	}
}

/* Of a ring whose messages go round it: as sort_round_the_ring() of find_heads() has it first. */
static uint32_t find_by_token(struct world *world, uint32_t slot, uint32_t *before)
{
	const struct ring_state *ring = ring_of(world, slot);
	const uint32_t *members = ring_members(world, slot);
	uint32_t *distances = world->heads, nearest = NONE, found = 0, previous = 0;
	bool barrier_seen = false;

	for (uint32_t place = 0; place < ring->member_count; place++)
		distances[members[place]] = distance_of(ring, place);
	for (uint32_t reference = ring->pending_first; reference;
	     previous = reference, reference = message_at(world, reference)->next) {
		const struct message *message = message_at(world, reference);
		bool barrier = message->kind == MESSAGE_INJECTED || is_of_sync(message->kind);

		if (message->waits || distances[message->sender] == NONE)
			continue;
		if (distances[message->sender] < nearest && !(barrier && barrier_seen)) {
			nearest = distances[message->sender];
			found = reference;
			*before = previous;
		}
		barrier_seen = barrier_seen || barrier;
		distances[message->sender] = NONE; /* what it sent later is not its turn yet */
	}
	return found;
}

/* Of the pending messages that are their sender's oldest any may come next, but the
 * order of barriers among themselves shows nowhere: the oldest stands for all. Into
 * world->heads, the lowest choice first; returns how many. */
static uint32_t find_heads(struct world *world, uint32_t slot)
{
	uint32_t previous = 0, count = 0;
	bool barrier_seen = false;

	memset(world->chosen, 0, world->node_count);
	for (uint32_t reference = ring_of(world, slot)->pending_first; reference;
	     previous = reference, reference = message_at(world, reference)->next) {
		const struct message *message = message_at(world, reference);
		bool barrier = is_of_sync(message->kind);

		if (message->waits)
			continue;
		if (!world->chosen[message->sender] && !(barrier && barrier_seen)) {
			world->heads[count] = reference;
			world->heads_before[count++] = previous;
			barrier_seen = barrier_seen || barrier;
		}
		world->chosen[message->sender] = 1;
	}
	if (ring_of(world, slot)->by_token)
		sort_round_the_ring(world, count);
	return count;
}

static void unlink_pending(struct world *world, struct ring_state *ring, uint32_t reference, uint32_t before)
{
	if (before)
		message_at(world, before)->next = message_at(world, reference)->next;
	else
		ring->pending_first = message_at(world, reference)->next;
	if (ring->pending_last == reference)
		ring->pending_last = before;
}

void ring_overtake_waiting(struct world *world, uint32_t node)
{
	struct ring_state *ring = ring_of(world, node_of(world, node)->ring);
	const uint32_t last = ring->pending_last;
	uint32_t *link = &ring->pending_first, before;

	while (message_at(world, *link)->sender != node || message_at(world, *link)->kind != MESSAGE_CPG)
		link = &message_at(world, *link)->next;
	if (*link == last || !message_at(world, last)->waits)
		return;
	for (before = *link; message_at(world, before)->next != last;)
		before = message_at(world, before)->next;
	unlink_pending(world, ring, last, before);
	message_at(world, last)->next = *link;
	*link = last;
}

static uint32_t pick_head(struct world *world, uint32_t slot, uint32_t *before)
{
	uint32_t count = find_heads(world, slot);
	uint32_t picked = world_pick(world, count, CHOOSE_ORDER);

	*before = world->heads_before[picked];
	return world->heads[picked];
}

/* Has one who may send next a choice to make? Of parts of a sync the oldest stands for all. */
static bool matters_who_sends(const struct world *world, const struct ring_state *ring)
{
	if (world->choice.choose == choice_plain.choose)
		return false;
	for (uint32_t reference = ring->pending_first; reference; reference = message_at(world, reference)->next)
		if (!is_of_sync(message_at(world, reference)->kind) && !message_at(world, reference)->waits)
			return true;
	return false;
}

static uint32_t find_next(struct world *world, uint32_t slot, uint32_t *before)
{
	struct ring_state *ring = ring_of(world, slot);
	uint32_t reference = first_ready(world, ring, before);

	if (message_at(world, reference)->next && matters_who_sends(world, ring))
		reference = ring->strictly ? find_by_token(world, slot, before) : pick_head(world, slot, before);
	/* barriers go in any order, and one stands for all: where the token is cannot be told from them */
	if (ring->by_token && !is_of_sync(message_at(world, reference)->kind) &&
	    message_at(world, reference)->kind != MESSAGE_INJECTED)
		ring->token_at = place_of(world, slot, message_at(world, reference)->sender);
	/* The caller of a reload has passed the token on before it reads its file. */
	if (ring->by_token && message_at(world, reference)->kind == MESSAGE_RELOAD)
		ring->token_at = (ring->token_at + 1) % ring->member_count;
	return reference;
}

/* When it reaches the member: after what is under way to that one, however late that is. */
static uint64_t arrival_ns(struct world *world, const struct message *message, uint32_t member)
{
	uint64_t time_ns = state_of(world)->now_ns + packet_delay_ns(world, message->sender, member);
	uint64_t *last_ns = &node_of(world, member)->last_arrival_ns;

	*last_ns = time_ns > *last_ns ? time_ns : *last_ns;
	return *last_ns;
}

static void schedule_deliveries(struct world *world, uint32_t slot, const struct message *message)
{
	const struct ring_state *ring = ring_of(world, slot);
	const uint32_t *members = ring_members(world, slot);
	struct event event = {.kind = EVENT_DELIVER, .a = slot, .b = ring->generation, .c = message->number};
	uint64_t time_ns;
	bool together = true;

	if (world->uniform) {
		event_push(world, state_of(world)->now_ns + world->scenario->network.latency_ns, event);
		return;
	}
	time_ns = arrival_ns(world, message, members[0]);
	for (uint32_t i = 1; i < ring->member_count; i++)
		together &= arrival_ns(world, message, members[i]) == time_ns;
	event.kind = together ? EVENT_DELIVER_EACH : EVENT_DELIVER_TO;
	event.detail = (uint16_t)ring->member_count;
	for (uint32_t i = 0; i < ring->member_count && !together; i++) {
		event.detail = (uint16_t)members[i];
		event_push(world, node_of(world, members[i])->last_arrival_ns, event);
	}
	if (together)
		event_push(world, time_ns, event);
}

static void schedule_stream(struct world *world, uint32_t slot, const struct message *message)
{
	const struct ring_state *ring = ring_of(world, slot);
	struct event event = {.kind = EVENT_DELIVER_STREAM, .a = slot, .b = ring->generation, .c = message->number};

	for (uint32_t i = 0; i < ring->member_count; i++) {
		event.detail = (uint16_t)ring_members(world, slot)[i];
		event_push(world, arrival_ns(world, message, event.detail), event);
	}
}

/* The message sent right behind this pending one by the same node: the token that
 * takes one takes the other. NONE: there is no such message. */
static uint32_t companion(const struct world *world, uint32_t reference)
{
	const struct message *message = message_at(world, reference), *next = message_at(world, message->next);

	if (!message->next || next->sender != message->sender || next->waits)
		return NONE;
	return !is_of_sync(message->kind) && !is_of_sync(next->kind) ? message->next : NONE;
}

/* The token goes round at once for what is sent, and some rounds more, before the ring keeps it again
 * (totem's seqno_unchanged_const). */
#define ROUNDS_WITHOUT_HOLD 30u

/* The token rests at the representative, which is the lowest member (corosync.conf(5), hold). */
uint64_t ring_hold_ns(const struct world *world, uint32_t slot)
{
	return daemon_times(world, ring_members(world, slot)[0]).hold_ms * SCENARIO_MS;
}

uint64_t ring_rotation_ns(const struct world *world, uint32_t slot)
{
	return world->scenario->network.latency_ns * ring_of(world, slot)->member_count * ROUNDS_WITHOUT_HOLD;
}

uint64_t ring_token_age_ns(const struct world *world, uint32_t slot)
{
	const struct ring_state *ring = ring_of(world, slot);
	uint64_t idle_ns = state_of(world)->now_ns - ring->quiet_ns;
	uint32_t before;

	if (first_ready(world, ring, &before) || idle_ns < ring_rotation_ns(world, slot))
		return 0;
	return idle_ns % ring_hold_ns(world, slot);
}

void ring_await_token(struct world *world, uint32_t slot, const struct totem_times *times)
{
	struct ring_state *ring = ring_of(world, slot);
	uint64_t every_ns = times->retransmit_ms * SCENARIO_MS, now_ns = state_of(world)->now_ns;

	ring->missed_ns = ring->broken_ns;
	ring->resent_ns = ring->missed_ns + ring_hold_ns(world, slot);
	if (ring->resent_ns < now_ns && every_ns)
		ring->resent_ns += (now_ns - ring->resent_ns + every_ns - 1) / every_ns * every_ns;
}

void ring_has_token(struct world *world, uint32_t slot)
{
	ring_of(world, slot)->missed_ns = ring_of(world, slot)->resent_ns = NEVER_NS;
}

void rings_settle(struct world *world)
{
	for (uint32_t slot = 0; slot <= world->node_count; slot++)
		if (ring_of(world, slot)->flags & RING_WHOLE)
			ring_has_token(world, slot);
}

static bool has_goodbye(const struct world *world, uint32_t slot)
{
	for (uint32_t i = 0; i < ring_of(world, slot)->member_count; i++)
		if (node_of(world, ring_members(world, slot)[i])->leaving == LEFT)
			return true;
	return false;
}

/*
 * When the members last saw the token. The ring without a silent member forms a token and a consensus timeout later. An idle
 * token may be anywhere in its hold, unless the ring has only just become idle. After an outage, it may not be back yet.
 */
static uint64_t choose_broken_ns(struct world *world, uint32_t slot)
{
	struct ring_state *ring = ring_of(world, slot);
	const uint64_t now_ns = state_of(world)->now_ns;
	const uint64_t age_ns = ring->missed_ns != NEVER_NS && now_ns < ring->resent_ns ? now_ns - ring->missed_ns
											: ring_token_age_ns(world, slot);
	struct totem_times times;
	uint64_t oldest_ns, due_ns, latest_ns, chosen_ns;

	if (ring->member_count == 1 || !windows_are_chosen(world) || has_goodbye(world, slot))
		return now_ns - age_ns;
	times = daemon_times(world, ring_members(world, slot)[0]);
	oldest_ns = later_of(age_ns, sooner(ring_hold_ns(world, slot), now_ns - ring->quiet_ns));
	due_ns = now_ns + (times.token_ms + times.consensus_ms) * SCENARIO_MS;
	latest_ns = due_ns + window_sync_ns(world, ring->member_count - 1);
	chosen_ns = window_draw_ns(world, WINDOW_LOSS,
				   (struct window_times){due_ns - oldest_ns, due_ns - age_ns, latest_ns});
	ring->window = state_of(world)->windows.opened;
	ring->shift_ns = (int64_t)(later_of(chosen_ns, due_ns) - due_ns);
	return now_ns - (due_ns - sooner(chosen_ns, due_ns));
}

void ring_lose_token(struct world *world, uint32_t slot)
{
	struct ring_state *ring = ring_of(world, slot);

	ring->flags &= ~(uint32_t)RING_WHOLE;
	if (ring->broken_ns == NEVER_NS) {
		cpg_token_ring_breaks(world, slot);
		ring->broken_ns = choose_broken_ns(world, slot);
	}
	ring_has_token(world, slot);
}

/* The token has come: those whose device no longer holds the sync go on with it. */
static void go_on_with_sync(struct world *world, uint32_t slot)
{
	if (!(ring_of(world, slot)->flags & RING_RELEASED))
		return;
	ring_of(world, slot)->flags &= ~(uint32_t)RING_RELEASED;
	for (uint32_t i = 0; i < ring_of(world, slot)->member_count; i++) {
		uint32_t node = ring_members(world, slot)[i];

		world_reserve_call(world);
		if (node_of(world, node)->ring == slot)
			daemon_release(world, node, ring_of(world, slot)->generation);
	}
}

/* Moves a pending message to the log. */
static struct message *order_message(struct world *world, uint32_t slot, uint32_t reference, uint32_t before)
{
	struct ring_state *ring = ring_of(world, slot);
	struct message *message = message_at(world, reference);

	unlink_pending(world, ring, reference, before);
	ring->quiet_ns = state_of(world)->now_ns;
	message->number = ++ring->ordered;
	message->left = ring->member_count;
	append_message(world, &ring->log_first, &ring->log_last, reference);
	return message;
}

/*
 * Clients run after each delivery event, which costs far more than the message. So a burst is delivered in batches, as
 * totem packs it. A short run of multicasts is not, so that clients can act between them.
 */
#define BURST_MIN 8u
#define BATCH_MAX 256u

static bool begins_burst(const struct world *world, uint32_t reference)
{
	for (uint32_t count = 0; count < BURST_MIN; count++, reference = companion(world, reference))
		if (reference == NONE || message_at(world, reference)->kind != MESSAGE_CPG)
			return false;
	return true;
}

static void order_companions(struct world *world, uint32_t slot, uint32_t reference, uint32_t before)
{
	const struct message *first = message_at(world, reference);
	const bool is_stream = first->kind == MESSAGE_CPG && cpg_token_note_traffic(world, first->sender);
	const bool is_burst = first->kind == MESSAGE_CPG && begins_burst(world, reference);

	for (uint32_t count = 0, next; reference != NONE; reference = next, count++) {
		struct message *message;

		next = companion(world, reference);
		world_reserve(world, world->node_count + 64, 0);
		message = order_message(world, slot, reference, before);
		if (is_burst && message->kind == MESSAGE_CPG && count % BATCH_MAX)
			message->is_batched = 1;
		else if (is_stream && message->kind == MESSAGE_CPG)
			schedule_stream(world, slot, message);
		else
			schedule_deliveries(world, slot, message);
	}
}

/* For what was sent in the instant in which the ring broke. */
static void request_token(struct world *world, const struct ring_state *ring)
{
	for (uint32_t reference = ring->pending_first; reference; reference = message_at(world, reference)->next)
		if (message_at(world, reference)->kind == MESSAGE_CPG)
			cpg_token_request(world, message_at(world, reference)->sender);
}

static void deliver_instantly(struct world *world, uint32_t slot);

void ring_order(struct world *world, uint32_t slot, uint32_t generation)
{
	struct ring_state *ring = ring_of(world, slot);
	uint32_t reference, before;

	if (ring->generation != generation)
		return;
	ring->flags &= ~(uint32_t)RING_ORDERING;
	if (!(ring->flags & RING_WHOLE))
		request_token(world, ring);
	if (!(ring->flags & RING_WHOLE) || ring->flags & (RING_NO_TOKEN | RING_STALLED) ||
	    !first_ready(world, ring, &before))
		return;
	reference = find_next(world, slot, &before);
	if (is_out_of_totem(node_of(world, message_at(world, reference)->sender))) {
		ring_of(world, slot)->flags |= RING_NO_TOKEN;
		return;
	}
	if (ring->flags & RING_INSTANT)
		deliver_instantly(world, slot);
	else
		order_companions(world, slot, reference, before);
	go_on_with_sync(world, slot);
	want_ordering(world, slot);
}

/* ---- delivery ---- */

static uint32_t find_in_log(const struct world *world, uint32_t slot, uint32_t number)
{
	uint32_t reference = ring_of(world, slot)->log_first;

	while (reference && message_at(world, reference)->number != number)
		reference = message_at(world, reference)->next;
	return reference;
}

static void drop_delivered(struct world *world, struct ring_state *ring)
{
	while (ring->log_first && message_at(world, ring->log_first)->left == 0) {
		uint32_t reference = ring->log_first;
		const struct message *message = message_at(world, reference);

		ring->log_first = message->next;
		if (!ring->log_first)
			ring->log_last = 0;
		pool_free(world, reference, sizeof *message + message->size);
	}
}

static void deliver_at(struct world *world, uint32_t node, uint32_t reference)
{
	struct message *message = message_at(world, reference);
	struct node_state *state = node_of(world, node);

	state->delivered = message->number;
	message->left--;
	if (!is_of_sync(message->kind) || message->generation == ring_of(world, state->ring)->generation)
		daemon_deliver(world, node, message);
}

static bool may_deliver(const struct world *world, uint32_t slot, uint32_t node, uint32_t number)
{
	const struct node_state *state = node_of(world, node);

	return state->ring == slot && state->up && !state->paused && !is_out_of_totem(state) &&
	       state->delivered + 1 == number;
}

/* The message, 0: nothing comes of it. What is under way on a broken ring is recovered with the next one, or resumed. */
static uint32_t find_under_way(const struct world *world, const struct event *event)
{
	const struct ring_state *ring = ring_of(world, event->a);

	return ring->generation == event->b && ring->flags & RING_WHOLE ? find_in_log(world, event->a, event->c) : 0;
}

static void deliver_to(struct world *world, uint32_t slot, uint32_t node, uint32_t reference)
{
	do {
		if (may_deliver(world, slot, node, message_at(world, reference)->number)) {
			world_reserve_call(world);
			deliver_at(world, node, reference);
		}
		reference = message_at(world, reference)->next;
	} while (reference && message_at(world, reference)->is_batched);
}

static void deliver_instantly(struct world *world, uint32_t slot)
{
	uint32_t reference, before;

	ring_of(world, slot)->flags &= ~(uint32_t)RING_INSTANT;
	while ((reference = first_ready(world, ring_of(world, slot), &before)) &&
	       message_at(world, reference)->kind != MESSAGE_RELOAD) {
		deliver_to(world, slot, order_message(world, slot, reference, before)->sender, reference);
		drop_delivered(world, ring_of(world, slot));
	}
}

bool ring_carries(const struct world *world, uint32_t from, uint32_t to)
{
	return node_active(world, from) && node_active(world, to) &&
	       node_of(world, from)->ring == node_of(world, to)->ring &&
	       (from == to ||
		(set_has(reach_of(world, REACH_SENDS, from), to) && nodes_list_each_other(world, from, to)));
}

void ring_send_to_partition(struct world *world, uint32_t node, uint32_t count)
{
	const uint32_t slot = node_of(world, node)->ring;

	for (uint32_t reference = ring_of(world, slot)->pending_first, before = 0, next; count; reference = next) {
		next = message_at(world, reference)->next;
		if (message_at(world, reference)->sender != node ||
		    message_at(world, reference)->kind != MESSAGE_CPG) {
			before = reference;
			continue;
		}
		order_message(world, slot, reference, before)->is_confined = 1;
		for (uint32_t i = 0; i < ring_of(world, slot)->member_count; i++)
			if (ring_carries(world, node, ring_members(world, slot)[i]))
				deliver_to(world, slot, ring_members(world, slot)[i], reference);
		count--;
	}
}

void ring_deliver(struct world *world, const struct event *event)
{
	uint32_t slot = event->a, reference = find_under_way(world, event);
	uint32_t members = ring_of(world, slot)->member_count, reloader;

	if (!reference)
		return;
	if (event->kind == EVENT_DELIVER_TO || event->kind == EVENT_DELIVER_STREAM)
		deliver_to(world, slot, event->detail, reference);
	else if (event->kind == EVENT_DELIVER_EACH)
		deliver_to(world, slot, ring_members(world, slot)[members - event->detail], reference);
	else
		for (uint32_t i = 0; i < members; i++)
			deliver_to(world, slot, ring_members(world, slot)[i], reference);
	reloader = message_at(world, reference)->kind == MESSAGE_RELOAD && !message_at(world, reference)->left
			   ? message_at(world, reference)->sender
			   : NONE;
	drop_delivered(world, ring_of(world, slot));
	if (reloader != NONE)
		reload_complete(world, slot, reloader);
}

void ring_resume(struct world *world, uint32_t slot)
{
	uint32_t reference = ring_of(world, slot)->log_first;

	for (; reference; reference = message_at(world, reference)->next) {
		world_reserve(world, world->node_count + 64, 0);
		message_at(world, reference)->is_confined = 0;
		if (!message_at(world, reference)->is_batched)
			schedule_deliveries(world, slot, message_at(world, reference));
	}
	want_ordering(world, slot);
}

void ring_go_on(struct world *world, uint32_t slot)
{
	ring_of(world, slot)->flags &= ~(uint32_t)RING_STALLED;
	want_ordering(world, slot);
}

/* ---- members that a reload took off their nodelists ---- */

/* It hears what it sends itself, also what it answers to that. */
static void hear_itself(struct world *world, uint32_t slot, uint32_t node)
{
	for (uint32_t reference = ring_of(world, slot)->pending_first; reference;
	     reference = message_at(world, reference)->next) {
		if (message_at(world, reference)->sender != node)
			continue;
		world_reserve_call(world);
		daemon_deliver(world, node, message_at(world, reference));
	}
}

/* The token was at who asked for the reload, and goes to the next member before either has read its file (recorded by
 * calling on each of three and five nodes). */
void ring_lose_dropped(struct world *world, uint32_t slot, uint32_t caller)
{
	const struct ring_state *ring = ring_of(world, slot);
	uint32_t next = ring_members(world, slot)[(place_of(world, slot, caller) + 1) % ring->member_count];

	if (!is_out_of_totem(node_of(world, caller)) && !is_out_of_totem(node_of(world, next)))
		return;
	ring_of(world, slot)->flags |= RING_NO_TOKEN;
	if (next != caller && !is_out_of_totem(node_of(world, caller)))
		hear_itself(world, slot, next);
}

/* ---- the next ring ---- */

static uint32_t highest_received(const struct world *world, const uint32_t *members, uint32_t count, uint32_t slot)
{
	uint32_t highest = 0;

	for (uint32_t i = 0; i < count; i++) {
		const struct node_state *state = node_of(world, members[i]);

		if (state->ring == slot)
			highest = (uint32_t)later_of(
				highest, later_of(state->delivered, cpg_token_buffered(world, members[i])));
	}
	return highest;
}

/* Mark in world->chosen those of `members` that come from the ring at `slot`. */
static void mark_movers(struct world *world, const uint32_t *members, uint32_t count, uint32_t slot)
{
	memset(world->chosen, 0, world->node_count);
	for (uint32_t i = 0; i < count; i++)
		world->chosen[members[i]] = node_of(world, members[i])->ring == slot;
}

/* A message that no mover had may be lost, but not with its sender there, who keeps it. */
static bool may_be_lost(const struct world *world, const struct message *message, uint32_t had)
{
	return message->number > had && !world->chosen[message->sender];
}

static uint32_t count_losable(const struct world *world, uint32_t slot, uint32_t had)
{
	uint32_t count = 0;

	for (uint32_t reference = ring_of(world, slot)->log_first; reference;
	     reference = message_at(world, reference)->next)
		count += may_be_lost(world, message_at(world, reference), had) &&
			 !message_at(world, reference)->is_confined;
	return count;
}

static void recover_message(struct world *world, const uint32_t *members, uint32_t count, uint32_t reference)
{
	for (uint32_t i = 0; i < count; i++) {
		if (!world->chosen[members[i]] ||
		    node_of(world, members[i])->delivered >= message_at(world, reference)->number)
			continue;
		world_reserve_call(world);
		deliver_at(world, members[i], reference);
	}
}

/* Those of `members` that come from the ring at `slot` deliver the same rest of its messages. */
static void recover(struct world *world, const uint32_t *members, uint32_t count, uint32_t slot)
{
	uint32_t had = highest_received(world, members, count, slot), kept;
	uint32_t reference = ring_of(world, slot)->log_first;

	mark_movers(world, members, count, slot);
	/* The others have sent nothing to a node since they removed it. */
	kept = node_of(world, members[0])->off_list == UNLISTED ? 0 : count_losable(world, slot, had);
	kept -= world_pick(world, kept + 1, CHOOSE_RECOVER);
	for (; reference; reference = message_at(world, reference)->next) {
		bool losable = may_be_lost(world, message_at(world, reference), had);

		if (losable && kept == 0)
			continue;
		kept -= losable;
		recover_message(world, members, count, reference);
	}
}

/* Messages that a node had sent but the old ring never ordered go out on the new one,
 * when its sync is over (recording qdevice-register-two-connections); barriers of the
 * old ring mean nothing there. But what a node says as it starts goes out at once: its
 * services start with its first ring, and others there hear of its votes before they
 * are told of the ring (recording join-of-eight). Alone it makes no difference. */
static void move_pending(struct world *world, struct ring_state *from, struct ring_state *to, uint32_t node)
{
	uint32_t kept_first = 0, kept_last = 0, next;

	for (uint32_t reference = from->pending_first; reference; reference = next) {
		struct message *message = message_at(world, reference);

		next = message->next;
		if (message->sender != node)
			append_message(world, &kept_first, &kept_last, reference);
		else if (to && !is_of_sync(message->kind)) {
			message->waits = from->id.seq != 0 || to->member_count == 1;
			append_message(world, &to->pending_first, &to->pending_last, reference);
		} else {
			pool_free(world, reference, sizeof *message + message->size);
		}
	}
	from->pending_first = kept_first;
	from->pending_last = kept_last;
}

static void leave_ring(struct world *world, uint32_t node, uint32_t to)
{
	uint32_t slot = node_of(world, node)->ring;
	struct ring_state *ring = ring_of(world, slot);

	for (uint32_t reference = ring->log_first; reference; reference = message_at(world, reference)->next)
		if (message_at(world, reference)->number > node_of(world, node)->delivered)
			message_at(world, reference)->left--;
	move_pending(world, ring, to == NONE ? NULL : ring_of(world, to), node);
	node_of(world, node)->ring = to;
	node_of(world, node)->released = 0;
	ring->flags &= ~(uint32_t)RING_WHOLE;
	if (--ring->here == 0)
		close_slot(world, slot);
	else
		drop_delivered(world, ring);
}

void ring_synced(struct world *world, uint32_t node)
{
	uint32_t slot = node_of(world, node)->ring;

	for (uint32_t reference = ring_of(world, slot)->pending_first; reference;
	     reference = message_at(world, reference)->next)
		if (message_at(world, reference)->sender == node)
			message_at(world, reference)->waits = 0;
	want_ordering(world, slot);
}

void ring_forget_node(struct world *world, uint32_t node)
{
	if (node_of(world, node)->ring != NONE)
		leave_ring(world, node, NONE);
}

static void move_to(struct world *world, uint32_t node, uint32_t slot)
{
	const uint64_t writeback_ns = scenario_writeback_ns(world->scenario);
	struct node_state *state = node_of(world, node);

	leave_ring(world, node, slot);
	state->ring_seq = ring_of(world, slot)->id.seq;
	if (writeback_ns)
		state->written_back_ns = state_of(world)->now_ns + writeback_ns;
	state->delivered = 0;
	state->barriers_early = 0;
	state->barriers = 0;
	state->turn_missed = 0;
}

static uint64_t next_seq(const struct world *world, const uint32_t *members, uint32_t count)
{
	uint64_t seq = 0;

	for (uint32_t i = 0; i < count; i++)
		if (node_of(world, members[i])->ring_seq > seq)
			seq = node_of(world, members[i])->ring_seq;
	return seq + SEQ_STEP;
}

static void recover_all(struct world *world, const uint32_t *members, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		uint32_t slot = node_of(world, members[i])->ring;
		bool seen = slot == NONE;

		for (uint32_t k = 0; k < i && !seen; k++)
			seen = node_of(world, members[k])->ring == slot;
		if (!seen && ring_of(world, slot)->log_first)
			recover(world, members, count, slot);
	}
}

uint32_t ring_open(struct world *world, const uint32_t *members, uint32_t count)
{
	struct ring_state *ring;
	uint32_t slot;

	recover_all(world, members, count);
	slot = open_slot(world);
	ring = ring_of(world, slot);
	ring->id.nodeid = world->scenario->nodes[members[0]].nodeid;
	ring->id.seq = next_seq(world, members, count);
	ring->member_count = ring->here = count;
	ring->quiet_ns = state_of(world)->now_ns;
	ring->token_at = ring_first_to_speak(count);
	memcpy(ring_members(world, slot), members, count * sizeof *members);
	for (uint32_t i = 0; i < count; i++)
		move_to(world, members[i], slot);
	return slot;
}

void ring_begin(struct world *world, uint32_t slot)
{
	struct ring_state *ring = ring_of(world, slot);
	uint32_t count = ring->member_count;

	ring->strictly = !world->token_order && count > 1 && race_for_token_order(world, slot);
	ring->by_token = ring->strictly || world->token_order;
	races_ring_begins(world, slot);
	if (world->lossy)
		token_begins(world, slot);
	for (uint32_t i = 0; i < count; i++)
		world->ids[i] = world->scenario->nodes[ring_members(world, slot)[i]].nodeid;
	for (uint32_t i = 0; i < count; i++) {
		uint32_t node = ring_members(world, slot)[i];

		world_reserve_call(world);
		daemon_ring(world, node, ring_of(world, slot)->id, world->ids, count);
		if (!(ring_of(world, slot)->flags & RING_UNSYNCED))
			ring_send(world, node, MESSAGE_BARRIER_EARLY, NULL, 0);
	}
}

void ring_install(struct world *world, const uint32_t *members, uint32_t count)
{
	ring_begin(world, ring_open(world, members, count));
}
