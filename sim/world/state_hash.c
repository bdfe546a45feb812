/*
 * The hash of a world's state: of what it means, not of where it lies. References
 * are followed, moments are distances from now, of stale events only that they keep
 * the script waiting.
 */
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/totem/consensus.h"
#include "sim/world/participant.h"
#include "sim/world/state.h"
#include "sim/base/xxhash.h"

#define CORE_COPY_MAX 8192u
#define SYNC_NS 25000000u /* more than a sync takes, and so many packets */
#define SYNC_PACKETS 100u

struct pending { /* an event that is not stale, as it is hashed */
	uint64_t after_ns;
	uint64_t order;
	uint32_t kind, detail, a, b;
};

/* Within one step rings are known by their lowest member and by the order of their sequences. */
static uint64_t rank_of_seq(const struct world *world, uint64_t seq)
{
	uint64_t rank = 0;

	for (uint32_t i = 0; i < world->node_count; i++)
		rank += node_of(world, i)->ring_seq < seq;
	return rank;
}

static uint32_t lowest_on(const struct world *world, uint32_t slot)
{
	for (uint32_t i = 0; i < world->node_count; i++)
		if (node_of(world, i)->ring == slot)
			return i;
	return NONE;
}

static uint64_t from_now(const struct world *world, uint64_t time_ns)
{
	return time_ns == NEVER_NS ? NEVER_NS : time_ns - state_of(world)->now_ns;
}

static void add_to_hash(XXH3_state_t *hash, const void *bytes, size_t size)
{
	XXH3_128bits_update(hash, bytes, size);
}

/* What counts of a run. */
enum depth {
	WHOLE,     /* all that bears on later steps */
	UNDER_WAY, /* on what still comes of this one, and all that its end tells of a core */
	ESSENCE,   /* the same, but of a core what can still matter */
};

static void add_core(const struct world *world, XXH3_state_t *hash, uint32_t index, uint64_t rank, enum depth depth,
		     bool awaits_ring)
{
	_Alignas(16) uint8_t copy[CORE_COPY_MAX];
	struct vq *core = (struct vq *)(void *)copy;
	struct vq_ring_id ring;

	if (world->core_size > sizeof copy) { /* states that could be one are two */
		add_to_hash(hash, core_of(world, index), world->core_size);
		return;
	}
	memcpy(copy, core_of(world, index), world->core_size);
	ring = vq_ring(core);
	if (depth == ESSENCE)
		vq_forget(core, world->client_count != 0);
	if (awaits_ring)
		vq_forget_sync(core);
	vq_renumber_ring(core, ring.seq == node_of(world, index)->ring_seq ? rank : ring.seq);
	add_to_hash(hash, copy, world->core_size);
}

static uint64_t grained(uint64_t ns, uint64_t grain_ns)
{
	return !grain_ns || ns <= grain_ns || ns == NEVER_NS ? ns : grain_ns + 1;
}

struct moments {           /* that moments are told from */
	uint64_t next_ns;  /* of what comes next */
	uint64_t grain_ns; /* 0: none */
	bool exact;        /* daemons differ in totem's times: what becomes due when is not worked out here */
};

/* How long after what comes next a moment is; 0: it will have passed. */
static uint64_t from_next(uint64_t time_ns, const struct moments *moments)
{
	if (time_ns == NEVER_NS)
		return NEVER_NS;
	return time_ns > moments->next_ns ? grained(time_ns - moments->next_ns, moments->grain_ns) : 0;
}

/* ---- rings that end ---- */

/* All who are still on it leave it at this moment. */
static bool is_left(const struct world *world, uint32_t slot)
{
	if (state_of(world)->forming.phase != FORMING_CHOSEN)
		return false;
	for (uint32_t node = 0; node < world->node_count; node++)
		if (node_of(world, node)->ring == slot && !node_of(world, node)->moves)
			return false;
	return true;
}

/* It orders nothing any more: it is left, or, where nobody starts or leaves, no member comes back to it within
 * the step. What it has ordered is delivered to each as it leaves. */
static bool is_over(const struct world *world, uint32_t slot, const struct moments *moments)
{
	const struct ring_state *ring = ring_of(world, slot);

	if (is_left(world, slot))
		return true;
	/* one that forms at this moment is not whole yet, but has lost nobody */
	return moments->grain_ns && !(ring->flags & RING_WHOLE) &&
	       (ring->broken_ns != NEVER_NS || ring->here < ring->member_count);
}

static bool has_turn(const struct world *world, uint32_t node)
{
	const struct queue *queue = queue_of(world);

	for (uint32_t i = 0; i < queue->count; i++) {
		uint64_t time_ns, order;
		struct event event = queue_peek(queue, i, &time_ns, &order);

		if (event.kind == EVENT_TURN && event.a == node && !event_is_stale(world, event))
			return true;
	}
	return false;
}

/* The next that its core is called for is a new ring: how far it has come in the sync does not count. */
static bool awaits_ring(const struct world *world, uint32_t node, const struct moments *moments)
{
	const struct forming *forming = &state_of(world)->forming;
	uint32_t slot = node_of(world, node)->ring;

	if (forming->phase == FORMING_OPENED && forming->slot == slot)
		return true;
	for (uint32_t reference = ring_of(world, slot)->log_first; reference;
	     reference = message_at(world, reference)->next)
		if (message_at(world, reference)->number > node_of(world, node)->delivered)
			return false;
	return node_of(world, node)->moves || (is_over(world, slot, moments) && !has_turn(world, node));
}

/* ---- the parts of a world ---- */

static uint64_t met_after_ns(const struct world *world, uint32_t node, const struct moments *moments)
{
	uint64_t met_ns = node_of(world, node)->met_ns;
	struct totem_times times;

	if (moments->exact || met_ns == NEVER_NS)
		return from_now(world, met_ns);
	times = daemon_times(world, node);
	return from_next(met_ns + meeting_ns(&times), moments);
}

/* With knet, the nodes of one ring may wait for consensus until different times. */
static void add_consensus(const struct world *world, XXH3_state_t *hash, uint32_t node, const struct moments *moments)
{
	const struct totem_times times = daemon_times(world, node);
	uint64_t ends_ns = consensus_ends_ns(world, node, &times);

	ends_ns = moments->exact ? from_now(world, ends_ns) : from_next(ends_ns, moments);
	add_to_hash(hash, &ends_ns, sizeof ends_ns);
}

static void add_node(const struct world *world, XXH3_state_t *hash, uint32_t index, enum depth depth,
		     const struct moments *moments)
{
	bool whole = depth == WHOLE,
	     awaits = !whole && node_of(world, index)->up && awaits_ring(world, index, moments);
	struct node_state node = *node_of(world, index);
	uint64_t now_ns = state_of(world)->now_ns;

	node.last_arrival_ns = node.last_arrival_ns > now_ns ? node.last_arrival_ns - now_ns : 0;
	node.written_back_ns = node.written_back_ns > now_ns ? node.written_back_ns - now_ns : 0;
	node.met_ns = met_after_ns(world, index, moments);
	node.lost_ns = node.lost_count = 0; /* the time of the next ring stands for them */
	node.boots = 0;
	for (uint32_t i = 0; i < VQ_TIMER_COUNT; i++) {
		node.timers[i].due_ns =
			whole ? timer_after_ns(world, &node.timers[i]) : node.timers[i].due_ns == NEVER_NS;
		node.timers[i].generation = 0;
	}
	if (!whole) {
		if (node.up)
			node.delivered = ring_of(world, node.ring)->ordered - node.delivered;
		node.ring_seq = rank_of_seq(world, node.ring_seq);
		node.ring = node.up ? lowest_on(world, node.ring) : NONE;
	}
	if (awaits)
		node.barriers = node.barriers_early = 0;
	add_to_hash(hash, &node, sizeof node);
	if (world->knet && node.up && !node.moves &&
	    ring_of(world, node_of(world, index)->ring)->broken_ns != NEVER_NS)
		add_consensus(world, hash, index, moments);
	if (node.up && whole)
		add_to_hash(hash, core_of(world, index), world->core_size);
	else if (node.up)
		add_core(world, hash, index, node.ring_seq, depth, awaits);
}

/* `ordered`: of their ring, when numbers count from there backwards; 0: as they are. */
static void add_messages(const struct world *world, XXH3_state_t *hash, uint32_t reference, uint32_t ordered)
{
	for (; reference; reference = message_at(world, reference)->next) {
		const struct message *stored = message_at(world, reference);
		struct message message = *stored;

		message.next = 0;
		message.generation = 0;
		if (message.number && ordered) {
			message.number = 1 + ordered - message.number;
			message.left = 0; /* nodes say what they have had */
		}
		add_to_hash(hash, &message, sizeof message);
		add_to_hash(hash, stored + 1, stored->size);
	}
}

/* Of a ring that is over: what each member takes along to the next. */
static void add_luggage(const struct world *world, XXH3_state_t *hash, uint32_t slot)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		for (uint32_t reference = ring_of(world, slot)->pending_first; reference;
		     reference = message_at(world, reference)->next) {
			const struct message *message = message_at(world, reference);
			uint32_t head[] = {node, message->kind, message->size};

			if (message->sender != node || is_of_sync(message->kind))
				continue;
			add_to_hash(hash, head, sizeof head);
			add_to_hash(hash, message + 1, message->size);
		}
}

/* Can a timer of a core ever run, also after a reload? */
static bool has_timers(const struct world *world)
{
	const struct scenario *scenario = world->scenario;

	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].configs)
			return true;
	return scenario_has_timers(scenario);
}

/* Where no timer runs, when rings form counts by what happens before and what after only. A forming that is
 * farther off than all that a sync takes comes after all of it, whenever that is exactly: two such
 * moments of one component never come to matter one by one (membership.c takes one of them), and those of
 * different components do not meet. Not so of nodes that start, whose first rings form one by one, and of
 * one that is about to leave. How near a moment counts exactly; 0: any. */
static uint64_t find_grain_ns(const struct world *world)
{
	const struct queue *queue = queue_of(world);

	if (has_timers(world))
		return 0;
	for (uint32_t i = 0; i < world->node_count; i++)
		if (node_of(world, i)->up && ring_of(world, node_of(world, i)->ring)->flags & RING_FIRST)
			return 0;
	for (uint32_t i = 0; i < queue->count; i++) {
		uint64_t time_ns, order;
		struct event event = queue_peek(queue, i, &time_ns, &order);

		if ((event_is_timer(world, event) || event.kind == EVENT_LEAVE) && !event_is_stale(world, event))
			return 0;
	}
	return SYNC_NS + SYNC_PACKETS * world->scenario->network.latency_ns;
}

struct due_moments { /* of a ring: all that membership.c, and a node that goes on after a pause, can ask of its moments */
	uint64_t lost, reform;     /* after the token was lost */
	uint64_t joined, met;      /* after others were found */
	uint64_t resent, gives_up; /* of a token that is missed, though all are back */
};

static void add_due(const struct world *world, XXH3_state_t *hash, uint32_t slot, struct ring_state *ring,
		    const struct moments *moments)
{
	const struct totem_times times = daemon_times(world, lowest_on(world, slot));
	uint64_t token_ns = times.token_ms * SCENARIO_MS, consensus_ns = times.consensus_ms * SCENARIO_MS;
	uint64_t latency_ns = world->scenario->network.latency_ns;
	struct due_moments due = {NEVER_NS, NEVER_NS, NEVER_NS, NEVER_NS, NEVER_NS, NEVER_NS};

	if (ring->broken_ns != NEVER_NS) {
		due.lost = from_next(ring->broken_ns + token_ns + consensus_ns, moments);
		due.reform = from_next(ring->broken_ns + token_ns, moments);
	}
	if (ring->missed_ns != NEVER_NS) {
		due.resent = from_next(ring->resent_ns, moments);
		due.gives_up = from_next(ring->missed_ns + token_ns, moments);
	}
	if (ring->contact_ns == NEVER_NS) {
		ring->early = 0;
	} else if (ring->flags & RING_FIRST) {
		due.joined = from_next(ring->contact_ns + times.join_ms * SCENARIO_MS, moments);
		ring->early = 0;
	} else if (ring->early == 0) {
		due.joined = from_next(ring->contact_ns + times.join_ms * SCENARIO_MS, moments);
		due.met = from_next(ring->contact_ns + times.merge_ms * SCENARIO_MS, moments);
	} else if (ring->early == 3) {
		due.met = from_next(ring->contact_ns + token_ns + consensus_ns, moments);
	} else {
		due.met = from_next(ring->contact_ns + ring->early * latency_ns + 1, moments);
		ring->early = 1;
	}
	ring->broken_ns = ring->contact_ns = ring->missed_ns = ring->resent_ns = 0;
	if (moments->grain_ns && due.met != NEVER_NS && due.met > moments->grain_ns) {
		due.joined = NEVER_NS;
		ring->early = 0;
	}
	add_to_hash(hash, &due, sizeof due);
}

/* When the token comes next counts while a device holds the sync. */
static bool is_held(const struct world *world, uint32_t slot)
{
	for (uint32_t i = 0; i < ring_of(world, slot)->member_count; i++) {
		const struct node_state *node = node_of(world, ring_members(world, slot)[i]);

		if (node->ring == slot && node->held)
			return true;
	}
	return false;
}

/* What its order was, and, when all leave it, all but what they have not heard yet. */
static void forget_ring(const struct world *world, uint32_t slot, struct ring_state *ring)
{
	ring->by_token = ring->strictly = ring->token_at = 0;
	ring->flags &= ~(uint32_t)RING_ORDERING;
	if (!is_left(world, slot))
		return;
	ring->flags &= RING_FIRST | RING_HURRIES;
	ring->broken_ns = ring->contact_ns = ring->missed_ns = ring->resent_ns = NEVER_NS;
	ring->quiet_ns = 0;
	ring->stages = ring->early = 0;
	if (!ring->log_first)
		ring->member_count = 0;
}

static void add_ring(const struct world *world, XXH3_state_t *hash, uint32_t slot, bool whole,
		     const struct moments *moments)
{
	const struct ring_state *stored = ring_of(world, slot);
	bool over = !whole && is_over(world, slot, moments);
	struct ring_state ring = *stored;

	if (ring.missed_ns != NEVER_NS && ring.resent_ns <= state_of(world)->now_ns)
		ring.missed_ns = ring.resent_ns = NEVER_NS; /* the token goes round */
	ring.quiet_ns = is_held(world, slot) ? moments->next_ns - ring.quiet_ns : 0;
	if (over)
		forget_ring(world, slot, &ring);
	ring.generation = 0;
	if (moments->exact) {
		ring.broken_ns = from_now(world, ring.broken_ns);
		ring.missed_ns = from_now(world, ring.missed_ns);
		ring.resent_ns = from_now(world, ring.resent_ns);
		ring.contact_ns = from_now(world, ring.contact_ns);
	} else {
		add_due(world, hash, slot, &ring, moments);
	}
	if (!whole) {
		ring.id.seq = rank_of_seq(world, ring.id.seq);
		ring.ordered = 0;
	}
	ring.log_first = ring.log_last = ring.pending_first = ring.pending_last = 0;
	add_to_hash(hash, &ring, sizeof ring);
	add_to_hash(hash, ring_members(world, slot), ring.member_count * sizeof(uint32_t));
	add_messages(world, hash, stored->log_first, whole ? 0 : stored->ordered);
	if (over)
		add_luggage(world, hash, slot);
	else
		add_messages(world, hash, stored->pending_first, 0);
}

static void add_client(const struct world *world, XXH3_state_t *hash, uint32_t index)
{
	const struct client_state *stored = client_of(world, index);
	uint32_t node = world->scenario->clients[index].node;
	struct client_state client = *stored;

	client.generation = 0;
	client.boots = node_of(world, node)->up && node_of(world, node)->boots == stored->boots; /* connected */
	client.note_first = client.note_last = client.reading = 0;
	add_to_hash(hash, &client, sizeof client);
	add_to_hash(hash, library_of(world, index), world->library_size);
	for (uint32_t reference = stored->note_first; reference; reference = note_at(world, reference)->next) {
		const struct note *note = note_at(world, reference);

		add_to_hash(hash, &note->notification, offsetof(struct vq_notification, entries));
		add_to_hash(hash, note + 1, note->notification.count * sizeof(struct vq_entry));
	}
}

bool event_is_stale(const struct world *world, struct event event)
{
	switch ((enum event_kind)event.kind) {
	case EVENT_ORDER:
	case EVENT_DELIVER:
	case EVENT_DELIVER_TO:
	case EVENT_DELIVER_STREAM:
	case EVENT_DELIVER_EACH:
	case EVENT_AGAIN:
		return ring_of(world, event.a)->generation != event.b;
	case EVENT_FORM:
		return state_of(world)->form_generation != event.a;
	case EVENT_RELEASE:
		if (!node_of(world, event.a)->released)
			return true;
		/* fallthrough */
	case EVENT_TURN:
		return node_of(world, event.a)->ring == NONE ||
		       ring_of(world, node_of(world, event.a)->ring)->generation != event.b;
	case EVENT_LEAVE:
	case EVENT_ABORT:
	case EVENT_DROP:
		return node_of(world, event.a)->boots != event.b;
	case EVENT_TIMER:
		return node_of(world, event.a)->timers[event.b].generation != event.c;
	case EVENT_WAKE:
		return client_of(world, event.a)->generation != event.b;
	case EVENT_PARTICIPANT:
	case EVENT_PARTICIPANT_TIMER:
		return participants_event_is_stale(world, event);
	case EVENT_REJOIN:
	case EVENT_UNTIL:
		return false;
	}
	return false;
}

static bool is_delivery(uint16_t kind)
{
	return kind == EVENT_DELIVER || kind == EVENT_DELIVER_TO || kind == EVENT_DELIVER_EACH;
}

/* The same, and what is over though its ring is still there. */
static bool is_vain(const struct world *world, struct event event, const struct moments *moments)
{
	if (event_is_stale(world, event))
		return true;
	if (event.kind == EVENT_TURN || event.kind == EVENT_RELEASE)
		return node_of(world, event.a)->moves;
	return (event.kind == EVENT_ORDER || is_delivery(event.kind)) && is_over(world, event.a, moments);
}

static uint32_t number_of(const struct world *world, struct event event, bool whole)
{
	if (is_delivery(event.kind))
		return whole ? event.c : ring_of(world, event.a)->ordered - event.c;
	return event.kind == EVENT_TIMER || event.kind >= EVENT_PARTICIPANT ? event.b : 0;
}

static int by_time(const void *left, const void *right)
{
	const struct pending *a = left, *b = right;

	if (a->after_ns != b->after_ns)
		return a->after_ns < b->after_ns ? -1 : 1;
	return a->order < b->order ? -1 : a->order > b->order;
}

/* What an event is about: rings by their lowest member when they are not known by their place. */
static uint32_t about(const struct world *world, struct event event, bool whole)
{
	if (event.kind == EVENT_FORM)
		return 0;
	if (!whole && (event.kind == EVENT_ORDER || is_delivery(event.kind)))
		return lowest_on(world, event.a);
	return event.a;
}

static void add_events(const struct world *world, XXH3_state_t *hash, bool whole, const struct moments *moments)
{
	const struct queue *queue = queue_of(world);
	struct pending *list = malloc((queue->count + 1) * sizeof *list);
	uint64_t stale_ns = 0, live_ns = 0; /* the last that is no timer: until then the script waits */
	uint32_t count = 0;

	ALWAYS_GETS(list != NULL);
	for (uint32_t i = 0; i < queue->count; i++) {
		uint64_t time_ns, order;
		struct event event = queue_peek(queue, i, &time_ns, &order);
		bool stale = whole ? event_is_stale(world, event) : is_vain(world, event, moments);
		uint64_t *last_ns = stale ? &stale_ns : &live_ns;

		if (!event_is_timer(world, event) && time_ns - moments->next_ns > *last_ns)
			*last_ns = time_ns - moments->next_ns;
		if (stale)
			continue;
		list[count++] = (struct pending){
			.after_ns =
				grained(time_ns - moments->next_ns, event.kind == EVENT_FORM ? moments->grain_ns : 0),
			.order = order,
			.kind = event.kind,
			.detail = event.detail,
			.a = about(world, event, whole),
			.b = number_of(world, event, whole),
		};
	}
	qsort(list, count, sizeof *list, by_time);
	for (uint32_t i = 0; i < count; i++)
		list[i].order = 0;
	add_to_hash(hash, list, count * sizeof *list);
	/* how long the script waits for nothing shows in timers only */
	stale_ns = stale_ns > live_ns && !moments->grain_ns ? stale_ns : 0;
	add_to_hash(hash, &stale_ns, sizeof stale_ns);
	free(list);
}

/* A later step that names its moment makes the time count. */
static bool time_counts(const struct world *world)
{
	for (uint32_t i = state_of(world)->script.step + 1; i < world->scenario->step_count; i++)
		if (world->scenario->steps[i].has_at)
			return true;
	return false;
}

static void add_script(const struct world *world, XXH3_state_t *hash)
{
	struct script script = state_of(world)->script;
	uint64_t now_ns = time_counts(world) ? state_of(world)->now_ns : 0;

	add_to_hash(hash, &now_ns, sizeof now_ns);
	script.began_ns = from_now(world, script.began_ns);
	script.until_ns = from_now(world, script.until_ns);
	add_to_hash(hash, &script, sizeof script);
	add_to_hash(hash, state_of(world)->streams, sizeof state_of(world)->streams);
}

static void add_rings(const struct world *world, XXH3_state_t *hash, bool whole, const struct moments *moments)
{
	for (uint32_t i = 0; whole && i <= world->node_count; i++)
		if (ring_of(world, i)->flags & RING_USED)
			add_ring(world, hash, i, whole, moments);
	for (uint32_t i = 0; !whole && i < world->node_count; i++) {
		uint32_t slot = node_of(world, i)->ring;

		if (slot != NONE && lowest_on(world, slot) == i)
			add_ring(world, hash, slot, whole, moments);
	}
}

static struct moments find_moments(const struct world *world)
{
	const struct state *state = state_of(world);
	bool now = state->forming.phase != FORMING_NOTHING || !queue_of(world)->count;

	return (struct moments){
		.next_ns = now ? state->now_ns : queue_first(queue_of(world))->time_ns,
		.grain_ns = find_grain_ns(world),
		.exact = !daemons_agree_on_times(world),
	};
}

static void add_forming(const struct world *world, XXH3_state_t *hash)
{
	struct forming forming = state_of(world)->forming;

	if (forming.phase == FORMING_NOTHING)
		return;
	if (forming.phase == FORMING_OPENED)
		forming.slot = lowest_on(world, forming.slot);
	add_to_hash(hash, &forming, sizeof forming);
}

static void hash_all(const struct world *world, enum depth depth, uint64_t hash[2])
{
	bool whole = depth == WHOLE;
	struct moments moments = whole ? (struct moments){state_of(world)->now_ns, 0, true} : find_moments(world);
	XXH3_state_t *state = XXH3_createState();
	XXH128_hash_t digest;

	ALWAYS_GETS(state != NULL);
	XXH3_128bits_reset(state);
	if (whole)
		add_script(world, state);
	add_forming(world, state);
	if (state_of(world)->races.forms_apart)
		add_to_hash(state, &state_of(world)->races.forms_apart, sizeof(uint8_t));
	if (state_of(world)->races.dropped)
		add_to_hash(state, &state_of(world)->races.dropped, sizeof(uint32_t));
	for (uint32_t i = 0; i < world->node_count; i++)
		add_node(world, state, i, depth, &moments);
	add_rings(world, state, whole, &moments);
	for (uint32_t i = 0; i < world->client_count; i++)
		add_client(world, state, i);
	if (world->links_at)
		add_to_hash(state, world->block + world->links_at,
			    (size_t)world->node_count * world->node_count * sizeof(struct link));
	participants_hash(world, state);
	add_events(world, state, whole, &moments);
	digest = XXH3_128bits_digest(state);
	XXH3_freeState(state);
	hash[0] = digest.low64;
	hash[1] = digest.high64;
}

void world_hash(const struct world *world, uint64_t hash[2])
{
	hash_all(world, WHOLE, hash);
}

void world_hash_under_way(const struct world *world, bool exact, uint64_t hash[2])
{
	hash_all(world, exact ? UNDER_WAY : ESSENCE, hash);
}
