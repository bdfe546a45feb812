/*
 * Who forms a ring with whom, and when: totem's membership protocol as seen from
 * outside. Active nodes that all reach each other make a component; a component
 * that is not exactly one whole ring forms a new one when totem would have
 * noticed: after token and consensus for members lost without a word, after the
 * merge timeout for others found, at once for a clean leave (corosync.conf(5):
 * token, consensus, join, merge).
 */
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/totem/consensus.h"
#include "sim/world/totem/knet_links.h"
#include "sim/world/totem/ring_traffic.h"
#include "sim/world/device_races.h"
#include "sim/world/races.h"
#include "sim/world/time_windows.h"

#define CONTACT_LATE 3u        /* joins were lost: it takes as long as a lost member */
#define STAGES_MAX 3u          /* rings on the way to one of all, at most */
#define DISAGREEMENT_ROUNDS 3u /* consensus timeouts with RING_DISAGREES: the most that real daemons took */
#define RINGS_MAX 2000000u

static uint64_t ms(uint64_t value_ms)
{
	return value_ms * SCENARIO_MS;
}

/* ---- rings in components ---- */

/* What one pass over the nodes finds of it. */
struct component {
	uint64_t ready_ns;       /* of all its rings together */
	uint64_t first_ready_ns; /* of nodes that start: they form alone, before */
	uint32_t rings;          /* that have members in it */
	uint32_t ring;           /* the last of them */
	uint32_t size;
	bool alone_first; /* those that start mostly form rings alone first */
	bool one_file;    /* that all of its nodes have read */
	bool has_lost;    /* a member of one of its rings has fallen silent */
	bool disagrees;   /* one of them has RING_DISAGREES */
	bool has_met;     /* the time since when is known of one of them */
};

/* Its rings into world->list, by their lowest members in it, and these behind them. */
static void list_rings(struct world *world, uint32_t component, struct component *found)
{
	uint32_t file = node_of(world, component)->running_config, ring = NONE, rings = 0, size = 0;
	bool one_file = true, has_met = false;

	memset(world->chosen, 0, world->node_count + 1);
	for (uint32_t node = component; node < world->node_count; node++) {
		const struct node_state *state = node_of(world, node);

		if (world->component[node] != component)
			continue;
		size++;
		one_file &= state->running_config == file && !state->drift_ppm;
		has_met |= state->met_ns != NEVER_NS;
		if (state->ring == ring || world->chosen[state->ring])
			continue;
		ring = state->ring;
		world->chosen[ring] = 1;
		world->list[rings] = ring;
		world->list[world->node_count + rings++] = node;
	}
	ALWAYS(rings > 0 && ring != NONE); /* every active node is on a ring */
	*found = (struct component){
		.first_ready_ns = NEVER_NS,
		.rings = rings,
		.ring = ring,
		.size = size,
		.one_file = one_file,
		.has_met = has_met,
	};
}

/* Members of a ring that its component cannot reach, and that did not say goodbye, or said it to one who slept. */
static uint32_t count_lost(const struct world *world, uint32_t ring, uint32_t component)
{
	const uint32_t *members = ring_members(world, ring);
	bool slept = ring_of(world, ring)->flags & RING_SLEPT;
	uint32_t lost = 0;

	for (uint32_t i = 0; i < ring_of(world, ring)->member_count; i++)
		if (world->component[members[i]] != component &&
		    (slept || node_of(world, members[i])->leaving != LEFT))
			lost++;
	return lost;
}

static uint32_t count_here(const struct world *world, uint32_t ring, uint32_t component)
{
	const uint32_t *members = ring_members(world, ring);
	uint32_t here = 0;

	for (uint32_t i = 0; i < ring_of(world, ring)->member_count; i++)
		here += world->component[members[i]] == component && node_of(world, members[i])->ring == ring;
	return here;
}

/* ---- totem's times ---- */

struct shortest { /* of nodes that may have read different files */
	struct totem_times times;
	uint32_t read; /* the file looked at last; NONE: none yet; NONE - 1: its node's clock drifts */
};

static void add_file(const struct world *world, uint32_t node, struct shortest *shortest)
{
	struct totem_times times = daemon_times(world, node), *least = &shortest->times;
	bool is_first = shortest->read == NONE;

	shortest->read = node_of(world, node)->drift_ppm ? NONE - 1 : node_of(world, node)->running_config;
	if (is_first) {
		*least = times;
		return;
	}
	least->token_ms = sooner(least->token_ms, times.token_ms);
	least->consensus_ms = sooner(least->consensus_ms, times.consensus_ms);
	least->join_ms = sooner(least->join_ms, times.join_ms);
	least->merge_ms = sooner(least->merge_ms, times.merge_ms);
}

static inline void add_times(const struct world *world, uint32_t node, struct shortest *shortest)
{
	if (node_of(world, node)->running_config != shortest->read || node_of(world, node)->drift_ppm)
		add_file(world, node, shortest);
}

/* Who misses the token first calls the others, and who has waited for consensus first goes on: of the members of a
 * ring that are in the component the shortest times count. */
static struct totem_times ring_times(const struct world *world, uint32_t slot, uint32_t component)
{
	const uint32_t *members = ring_members(world, slot);
	struct shortest shortest = {.read = NONE};

	for (uint32_t i = 0; i < ring_of(world, slot)->member_count; i++)
		if (world->component[members[i]] == component && node_of(world, members[i])->ring == slot)
			add_times(world, members[i], &shortest);
	return shortest.times;
}

/* The same of all in the component. */
static struct totem_times component_times(const struct world *world, uint32_t component)
{
	struct shortest shortest = {.read = NONE};

	for (uint32_t node = component; node < world->node_count; node++)
		if (world->component[node] == component)
			add_times(world, node, &shortest);
	return shortest.times;
}

/* ---- what is known of rings ---- */

/* Will the token be given up, although all are back? When; NEVER_NS: it comes first. */
static uint64_t gives_up_ns(const struct world *world, uint32_t slot, uint32_t component)
{
	const struct ring_state *ring = ring_of(world, slot);
	uint64_t lost_ns;

	if (ring->missed_ns == NEVER_NS)
		return NEVER_NS;
	lost_ns = ring->missed_ns + ms(ring_times(world, slot, component).token_ms);
	return lost_ns < ring->resent_ns ? lost_ns : NEVER_NS;
}

/*
 * Can a lone node that resumes get its token before it handles the timeout? With knet, other threads deliver it, and real
 * daemons did so in 9 of 40 pauses. With udpu it must be on its way, which takes a slow path.
 */
static bool may_find_token(const struct world *world, uint32_t slot)
{
	const struct ring_state *ring = ring_of(world, slot);

	return ring->member_count == 1 && windows_are_chosen(world) &&
	       (world->knet || (world->scenario->network.latency_ns >= SCENARIO_MS &&
				ring->broken_ns < ring->quiet_ns + ring_rotation_ns(world, slot)));
}

/* Every member is back, and the token was lost: is there still time to send it again? Otherwise they form anew. */
static void note_return(struct world *world, uint32_t slot, uint32_t component)
{
	struct ring_state *ring = ring_of(world, slot);
	const struct totem_times times = ring_times(world, slot, component);
	const uint64_t missed_ns = state_of(world)->now_ns - ring->broken_ns;
	bool forms_anew = missed_ns >= ms(times.token_ms);

	ALWAYS(ring->broken_ns <= state_of(world)->now_ns);
	if (!forms_anew)
		ring_await_token(world, slot, &times);
	if (!(ring->flags & RING_REFORM) && race_for_token(world, &times, missed_ns)) {
		forms_anew = !forms_anew &&
			     (state_of(world)->races.is_resuming || gives_up_ns(world, slot, component) == NEVER_NS);
		ring_has_token(world, slot);
	}
	if (forms_anew && may_find_token(world, slot))
		forms_anew = !race_ask(world, DOUBT_TOKEN_IN_SOCKET, CHOOSE_WINDOW, 2);
	if (forms_anew)
		ring->flags |= RING_REFORM;
	ring->broken_ns = NEVER_NS;
	window_cancel(world, ring->window);
}

/* Does a node of the component wait for some that went while it was paused? It calls the others, who wait with it. */
static bool waits_for_lost(const struct world *world, uint32_t component, const struct component *found)
{
	for (uint32_t i = 0; i < found->rings; i++)
		if (ring_of(world, world->list[i])->flags & RING_SLEPT &&
		    count_lost(world, world->list[i], component))
			return true;
	return false;
}

/* Is every member still on it, and in the component? */
static bool is_whole(const struct world *world, uint32_t slot, uint32_t component)
{
	const struct ring_state *ring = ring_of(world, slot);
	const uint32_t *members = ring_members(world, slot);

	if (ring->flags & RING_FIRST || ring->here < ring->member_count)
		return false;
	for (uint32_t i = 0; i < ring->member_count; i++)
		if (world->component[members[i]] != component)
			return false;
	return true;
}

/* Look at one ring from one component in which it has members. */
static void look_at_ring(struct world *world, uint32_t slot, uint32_t component)
{
	struct ring_state *ring = ring_of(world, slot);

	if (!is_whole(world, slot, component)) {
		ring_lose_token(world, slot);
		return;
	}
	if (ring->flags & RING_UNSYNCED && world->pace[component] < PACE_STALLED)
		ring->flags |= RING_REFORM;
	if (ring->broken_ns != NEVER_NS)
		note_return(world, slot, component);
	else if (state_of(world)->now_ns >= gives_up_ns(world, slot, component))
		ring->flags |= RING_REFORM;
	if (ring->flags & RING_REFORM) {
		ring->flags &= ~(uint32_t)RING_WHOLE;
	} else if (!(ring->flags & RING_WHOLE)) {
		ring->flags |= RING_WHOLE;
		ring_resume(world, slot);
	}
}

/* A ring has found others, or lost one that said goodbye: others may be here in the
 * midst of the sync that is under way, or the way to a ring of all takes long
 * (recording explored-lms-atb). */
static void note_contact(struct world *world, struct ring_state *ring)
{
	if (ring->contact_ns != NEVER_NS)
		return;
	ring->contact_ns = state_of(world)->now_ns;
	ring->early = world_pick(world, 4, CHOOSE_CONTACT);
}

static void forget_meeting(struct world *world, uint32_t component)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		if (world->component[node] == component)
			node_of(world, node)->met_ns = NEVER_NS;
}

/* The usual case: one whole ring of all of them, whose token was never missed. */
static bool is_one_ring(const struct world *world, const struct component *found)
{
	const struct ring_state *ring = ring_of(world, found->ring);

	return found->rings == 1 && ring->member_count == found->size && ring->broken_ns == NEVER_NS &&
	       ring->missed_ns == NEVER_NS &&
	       (ring->flags & (RING_WHOLE | RING_FIRST | RING_REFORM | RING_TWICE | RING_UNSYNCED)) == RING_WHOLE;
}

static void look_at_rings(struct world *world, uint32_t component, const struct component *found)
{
	bool all_wait = waits_for_lost(world, component, found);

	for (uint32_t i = 0; i < found->rings; i++) {
		uint32_t slot = world->list[i];

		if (all_wait) {
			ring_lose_token(world, slot);
			ring_of(world, slot)->flags |= RING_REFORM;
		}
		look_at_ring(world, slot, component);
	}
}

/* True: it is at rest. */
static bool look_at_component(struct world *world, uint32_t component, struct component *found)
{
	struct ring_state *ring;

	list_rings(world, component, found);
	if (!is_one_ring(world, found))
		look_at_rings(world, component, found);
	ring = ring_of(world, found->ring);
	if (found->rings != 1 || (ring->flags & (RING_WHOLE | RING_TWICE)) != RING_WHOLE ||
	    ring->member_count != found->size)
		return false;
	ring->contact_ns = NEVER_NS;
	ring->stages = 0;
	ring->shift_ns = 0;
	ring->flags &= ~(uint32_t)RING_MERGE_TIMED;
	if (found->has_met)
		forget_meeting(world, component);
	return true;
}

struct ready {             /* of a component's rings, in ns */
	uint64_t lost;     /* those that lost a member without a word; 0: none */
	uint64_t merge;    /* the others */
	uint64_t early;    /* others that meet in the midst of a sync; NEVER_NS: none */
	bool late;         /* joins of one that lost a member were lost */
	bool has_new_link; /* knet has brought one up since such a loss */
};

static bool has_new_link(const struct world *world, uint32_t node, uint64_t since_ns)
{
	return world->knet && knet_met_ns(world, node) && knet_met_ns(world, node) >= since_ns;
}

/* The ring of this number in world->list. */
static void add_ready(struct world *world, uint32_t number, uint32_t component, struct component *found,
		      struct ready *ready)
{
	uint32_t slot = world->list[number], member = world->list[world->node_count + number];
	const struct totem_times times =
		found->one_file ? daemon_times(world, member) : ring_times(world, slot, component);
	struct ring_state *ring = ring_of(world, slot);
	const uint32_t lost_count = ring->broken_ns == NEVER_NS ? 0 : count_lost(world, slot, component);

	note_contact(world, ring);
	if (ring->flags & RING_FIRST) {
		found->first_ready_ns = sooner(found->first_ready_ns, ring->contact_ns + ms(times.join_ms));
		found->alone_first = found->alone_first || !(ring->flags & RING_HURRIES);
	} else if (ring->flags & RING_DISAGREES) {
		ready->lost = later_of(ready->lost, ring->contact_ns + DISAGREEMENT_ROUNDS * ms(times.consensus_ms));
		ready->late = found->disagrees = true;
	} else if (lost_count) {
		consensus_note_lost(world, slot, component, lost_count);
		ready->lost = later_of(ready->lost, consensus_ends_ns(world, member, &times));
		ready->late = ready->late || ring->early == CONTACT_LATE;
		ready->has_new_link |= has_new_link(world, member, ring->broken_ns);
	} else if (ring->early == CONTACT_LATE)
		ready->merge = later_of(ready->merge, ring->contact_ns + ms(times.token_ms + times.consensus_ms));
	else if (ring->early)
		ready->early = sooner(ready->early,
				      ring->contact_ns + ring->early * world->scenario->network.latency_ns + 1);
	else if (ring->flags & RING_REFORM || ring->here < ring->member_count ||
		 has_new_link(world, member, ring->contact_ns))
		ready->merge = later_of(ready->merge, ring->contact_ns + ms(times.join_ms));
	else
		ready->merge = later_of(ready->merge, ring->contact_ns + ms(times.merge_ms));
}

/* Nodes that lost some, but hear others, begin with those, though their token still goes round (recording
 * explored-lms-atb): since when the first of the component does. */
static uint64_t note_meeting(struct world *world, uint32_t component)
{
	uint64_t met_ns = state_of(world)->now_ns;

	for (uint32_t node = component; node < world->node_count; node++)
		if (world->component[node] == component)
			met_ns = sooner(met_ns, node_of(world, node)->met_ns);
	for (uint32_t node = component; node < world->node_count; node++)
		if (world->component[node] == component)
			node_of(world, node)->met_ns = met_ns;
	return met_ns;
}

/* The rings of the component are in world->list. That of a node that starts has no id yet. */
static bool has_resumed_node(const struct world *world, const struct component *found)
{
	for (uint32_t i = 0; i < found->rings; i++)
		if (ring_of(world, world->list[i])->flags & RING_FIRST && ring_of(world, world->list[i])->id.seq)
			return true;
	return false;
}

/*
 * Without knet, rings find each other when one announces itself. An idle ring does so each time that its token comes round,
 * and a new one at once. Nodes that return from an outage call the others at once, so that only latency delays their ring.
 */
static void choose_merge_time(struct world *world, uint32_t component, const struct component *found, uint64_t ready_ns)
{
	const struct totem_times times = daemon_times(world, component);
	const uint64_t now_ns = state_of(world)->now_ns, usual_ns = later_of(ready_ns, now_ns);
	const bool has_returned = found->rings == 1 || found->first_ready_ns != NEVER_NS;
	uint64_t latest_ns = has_returned ? 0 : now_ns + ms(times.hold_ms + times.join_ms), chosen_ns;
	bool is_timed = true;

	for (uint32_t i = 0; i < found->rings; i++) {
		is_timed &= (ring_of(world, world->list[i])->flags & RING_MERGE_TIMED) != 0;
		latest_ns = ring_of(world, world->list[i])->ordered ? latest_ns : 0;
	}
	if (is_timed || (has_returned ? world->scenario->network.latency_ns < SCENARIO_MS : ready_ns <= now_ns))
		return;
	latest_ns = later_of(latest_ns, usual_ns) + window_sync_ns(world, found->size);
	chosen_ns = window_draw_ns(
		world, WINDOW_MERGE,
		(struct window_times){sooner(now_ns + ms(times.join_ms), usual_ns), usual_ns, latest_ns});
	for (uint32_t i = 0; i < found->rings; i++) {
		ring_of(world, world->list[i])->flags |= RING_MERGE_TIMED;
		ring_of(world, world->list[i])->shift_ns = (int64_t)chosen_ns - (int64_t)ready_ns;
	}
}

static void apply_windows(struct world *world, uint32_t component, struct component *found)
{
	const bool has_first = found->first_ready_ns != NEVER_NS;
	const bool rejoins = has_first && !world->knet && !found->has_lost && found->rings > 1 &&
			     world->scenario->network.latency_ns >= SCENARIO_MS && has_resumed_node(world, found);
	const bool forms_anew = found->size > 1 && ring_of(world, found->ring)->flags & RING_REFORM;
	uint64_t *ready_ns = rejoins ? &found->first_ready_ns : &found->ready_ns;
	int64_t shift_ns = found->has_lost ? 0 : INT64_MIN;

	if (rejoins || (!world->knet && !found->has_lost && !has_first && (found->rings > 1 || forms_anew)))
		choose_merge_time(world, component, found, *ready_ns);
	for (uint32_t i = 0; i < found->rings; i++)
		if (ring_of(world, world->list[i])->shift_ns > shift_ns)
			shift_ns = ring_of(world, world->list[i])->shift_ns;
	if (shift_ns >= 0 || *ready_ns > (uint64_t)-shift_ns)
		*ready_ns += (uint64_t)shift_ns;
}

/* When the component's rings, which are in world->list, are ready to form one. */
static void find_ready(struct world *world, uint32_t component, struct component *found)
{
	struct ready ready = {.early = NEVER_NS};

	for (uint32_t i = 0; i < found->rings; i++)
		add_ready(world, i, component, found, &ready);
	if (!ready.lost || found->rings < 2) {
		if (found->has_met)
			forget_meeting(world, component);
	} else if (!ready.late && !ready.has_new_link) {
		const struct totem_times times = component_times(world, component);

		ready.lost = sooner(ready.lost, note_meeting(world, component) + meeting_ns(&times));
	}
	found->has_lost = ready.lost != 0;
	if (ready.lost)
		found->ready_ns = later_of(ready.lost, ready.merge);
	else
		found->ready_ns = ready.early != NEVER_NS ? ready.early : ready.merge;
	if (windows_are_chosen(world))
		apply_windows(world, component, found);
	/* A node that was paused has only waited for consensus since it continued. */
	if (world->knet && ready.lost && found->size == 1 && knet_resumed_ns(world, component))
		found->ready_ns = later_of(found->ready_ns, knet_resumed_ns(world, component) +
								    ms(daemon_times(world, component).consensus_ms));
}

static uint64_t due_ns(const struct component *found)
{
	return found->first_ready_ns < NEVER_NS ? found->first_ready_ns : found->ready_ns;
}

/* Recorded with tokens of 600 and 1500 ms and consensus times of 720 to 2000. */
uint64_t pace_ns(enum pace pace, struct totem_times times)
{
	const uint64_t more_ms = pace == PACE_COMMITS_LOST          ? later_of(times.consensus_ms, 2 * times.token_ms)
				 : pace == PACE_SLIPPED             ? times.consensus_ms
				 : pace == PACE_CONSENSUS_AND_TOKEN ? times.token_ms * 4 / 5
								    : 0;

	return later_of(ms(times.consensus_ms + more_ms), 1);
}

static void keep_pace(struct world *world, uint32_t component, uint32_t slot)
{
	struct ring_state *ring = ring_of(world, slot);

	if (world->pace[component] == PACE_NONE || ring->flags & RING_AGAIN)
		return;
	ring->flags |= RING_AGAIN;
	event_push(world,
		   state_of(world)->now_ns + pace_ns(world->pace[component], component_times(world, component)),
		   (struct event){.kind = EVENT_AGAIN, .a = slot, .b = ring->generation});
}

/* The world says what changed by telling each ring again whether it is whole. */
static void look_at_components(struct world *world)
{
	struct state *state;
	uint64_t next_ns = NEVER_NS;

	participants_reach(world);
	find_components(world);
	for (uint32_t node = 0; node < world->node_count; node++) {
		struct component found;

		if (world->component[node] == NONE)
			node_of(world, node)->met_ns = NEVER_NS;
		if (world->component[node] != node)
			continue;
		if (look_at_component(world, node, &found)) {
			next_ns = sooner(next_ns, gives_up_ns(world, found.ring, node));
			keep_pace(world, node, found.ring);
			continue;
		}
		find_ready(world, node, &found);
		if (found.has_lost && found.rings > 1 && join_races_contest(world, node)) {
			(void)look_at_component(world, node, &found);
			find_ready(world, node, &found);
		}
		next_ns = sooner(next_ns, due_ns(&found));
	}
	state = state_of(world); /* a ring that went on has moved the block */
	if (next_ns != NEVER_NS && next_ns < state->now_ns)
		next_ns = state->now_ns;
	if (next_ns == state->form_ns)
		return;
	state->timers_queued += state->form_ns != NEVER_NS; /* its event is stale now */
	state->form_ns = next_ns;
	state->form_generation++;
	if (next_ns != NEVER_NS)
		event_push(world, next_ns, (struct event){.kind = EVENT_FORM, .a = state->form_generation});
}

void membership_changed(struct world *world)
{
	do
		look_at_components(world);
	while ((state_of(world)->races.open.is_open || state_of(world)->races.dropped) && races_decide(world));
}

/* ---- forming ---- */

/* The k-th ring (from 1) that has members in the component, NONE: there is none. */
static uint32_t nth_ring(struct world *world, uint32_t component, uint32_t k)
{
	struct component found;

	list_rings(world, component, &found);
	return k <= found.rings ? world->list[k - 1] : NONE;
}

/* The members of a component, of one ring only unless `ring` is NONE, and `guest`, into world->list. */
static uint32_t gather_members(struct world *world, uint32_t component, uint32_t ring, uint32_t guest)
{
	uint32_t count = 0;

	for (uint32_t node = component; node < world->node_count; node++)
		if (world->component[node] == component &&
		    (ring == NONE || node_of(world, node)->ring == ring || node == guest))
			world->list[count++] = node;
	return count;
}

static void form_first(struct world *world, uint32_t component)
{
	for (uint32_t node = component; node < world->node_count; node++) {
		uint32_t slot = node_of(world, node)->ring;

		if (world->component[node] != component || !(ring_of(world, slot)->flags & RING_FIRST))
			continue;
		if (ring_of(world, slot)->contact_ns + ms(daemon_times(world, node).join_ms) >
		    state_of(world)->now_ns)
			continue;
		ring_install(world, &node, 1);
	}
}

/* The members of each ring in the component form a ring by themselves. */
static void form_apart(struct world *world, uint32_t component)
{
	const uint32_t generation = state_of(world)->ring_generation;

	for (uint32_t node = component; node < world->node_count; node++) {
		const uint32_t slot = node_of(world, node)->ring;

		if (world->component[node] == component && ring_of(world, slot)->generation <= generation)
			ring_install(world, world->list, gather_members(world, component, slot, NONE));
	}
}

/* The k-th node (from 1) of a component that is not on the ring, NONE: there is none. */
static uint32_t nth_other(const struct world *world, uint32_t component, uint32_t ring, uint32_t k)
{
	for (uint32_t node = component; node < world->node_count; node++)
		if (world->component[node] == component && node_of(world, node)->ring != ring && --k == 0)
			return node;
	return NONE;
}

/* Those of a component that move, picked one by one. */
static uint32_t gather_any(struct world *world)
{
	uint32_t count = 0;

	for (world->candidate = 0; world->candidate < world->candidate_count; world->candidate++)
		if (world_pick(world, 2, CHOOSE_MOVER) == 0)
			world->list[count++] = world->candidates[world->candidate];
	return count;
}

/* So many rings were formed on the way that only one of all can follow. */
static bool must_all_move(const struct world *world)
{
	for (uint32_t i = 0; i < world->candidate_count; i++)
		if (ring_of(world, node_of(world, world->candidates[i])->ring)->stages < STAGES_MAX)
			return false;
	return true;
}

/* One of so many answers; the last leaves it to each candidate. Those from `usual` on take a ring apart, which is rare. */
static uint32_t pick_move(struct world *world, uint32_t count, uint32_t usual)
{
	uint32_t picked;

	if (choice_refuses_rare(world->choice, state_of(world)->streams, count, usual, CHOOSE_MOVE))
		return world_ask(world, 1, CHOOSE_MOVE);
	if (world->halts && world->candidate_count < 32 && must_all_move(world))
		world->alike = count - 1 + (1ull << world->candidate_count);
	picked = world_pick(world, count, CHOOSE_MOVE);
	world->alike = 0;
	return picked;
}

/* A ring of all that does not last: all form it again, or any of them another (recording split-3-2). */
static uint32_t gather_again(struct world *world, uint32_t component, const struct component *found)
{
	if (!(ring_of(world, found->ring)->flags & RING_TWICE) || pick_move(world, 2, 1) == 0)
		return gather_members(world, component, NONE, NONE);
	return gather_any(world);
}

/* Totem may take more than one step to bring rings together: the members of one may
 * form a ring by themselves first, even the same again, or those of the lowest with
 * one node of another, or any (recordings split-3-2, atb-odd-with-wfa, atb-highest-six,
 * split-three-pairs-then-merge-two). Into world->list; how many move. */
static uint32_t gather_movers(struct world *world, uint32_t component, const struct component *found)
{
	uint32_t lowest = node_of(world, component)->ring, others, count, picked;

	world->candidate_count = gather_members(world, component, NONE, NONE);
	memcpy(world->candidates, world->list, world->candidate_count * sizeof *world->list);
	if (found->rings < 2)
		return gather_again(world, component, found);
	others = found->size - count_here(world, lowest, component);
	count = 2 + found->rings + others;
	picked = pick_move(world, count, found->rings == found->size ? count : 1 + found->rings);
	if (picked == 0)
		return gather_members(world, component, NONE, NONE);
	if (picked <= found->rings)
		return gather_members(world, component, nth_ring(world, component, picked), NONE);
	if (picked <= found->rings + others)
		return gather_members(world, component, lowest,
				      nth_other(world, component, lowest, picked - found->rings));
	return gather_any(world);
}

/* Rings that were formed on the way, one after the other, by those in world->list. */
static uint32_t count_stages(const struct world *world, uint32_t count)
{
	uint32_t most = 0;

	for (uint32_t i = 0; i < count; i++) {
		uint32_t stages = ring_of(world, node_of(world, world->list[i])->ring)->stages;

		most = stages > most ? stages : most;
	}
	return most;
}

/* Who moves to the next ring of the component, and what becomes of that. */
static void choose_movers(struct world *world, uint32_t component, const struct component *found)
{
	uint32_t count = gather_movers(world, component, found), stages = count_stages(world, count);
	bool some = count < found->size || world->candidate == found->size;
	struct forming *forming = &state_of(world)->forming;

	world->candidate = 0;
	if (some && (count == 0 || stages == STAGES_MAX)) {
		count = gather_members(world, component, NONE, NONE);
		some = false;
	}
	for (uint32_t i = 0; i < count; i++)
		node_of(world, world->list[i])->moves = 1;
	*forming = (struct forming){.phase = FORMING_CHOSEN, .component = component, .stages = some ? stages + 1 : 0};
	if (some && count == found->size) /* all of them, once more (recording atb-two-steps-to-half) */
		forming->flags = RING_TWICE;
	if (world->pace[component] >= PACE_STALLED)
		forming->flags |= RING_UNSYNCED;
}

static void open_chosen(struct world *world)
{
	uint32_t count = 0, slot;

	for (uint32_t node = 0; node < world->node_count; node++) {
		if (node_of(world, node)->moves)
			world->list[count++] = node;
		node_of(world, node)->moves = 0;
	}
	ALWAYS(count > 0 && state_of(world)->forming.stages <= STAGES_MAX);
	slot = ring_open(world, world->list, count);
	ring_of(world, slot)->stages = state_of(world)->forming.stages;
	ring_of(world, slot)->flags |= state_of(world)->forming.flags;
	state_of(world)->forming = (struct forming){
		.phase = FORMING_OPENED, .component = state_of(world)->forming.component, .slot = slot};
}

static void begin_opened(struct world *world)
{
	uint32_t slot = state_of(world)->forming.slot;

	/* If this ring breaks at once, the next takes its own time. Otherwise rings could form for ever in one instant. */
	for (uint32_t i = 0; !ring_of(world, slot)->stages && i < ring_of(world, slot)->member_count; i++)
		node_of(world, ring_members(world, slot)[i])->met_ns = NEVER_NS;
	state_of(world)->forming = (struct forming){0};
	race_for_poll(world, slot);
	race_for_reconnection(world);
	race_for_report_order(world, slot);
	ring_begin(world, slot);
}

/* Do those that start, or were paused too long, form rings alone before they join the others? */
static bool goes_alone_first(struct world *world, const struct component *found)
{
	uint32_t answer;

	if (found->first_ready_ns == NEVER_NS || found->rings == 1)
		return found->first_ready_ns != NEVER_NS;
	if (has_resumed_node(world, found))
		answer = race_ask(world, DOUBT_REJOIN, CHOOSE_JOIN, 2);
	else if (choice_refuses_rare(world->choice, state_of(world)->streams, 2, 1, CHOOSE_JOIN))
		answer = world_ask(world, 1, CHOOSE_JOIN);
	else
		answer = world_pick(world, 2, CHOOSE_JOIN);
	return answer == (found->alone_first ? 0 : 1);
}

/*
 * With udpu, a node that resumes and gives up its only peer makes that peer form its ring again: real daemons did so in 16 of
 * 24 pauses.
 */
static bool peer_forms_again(struct world *world, const struct component *found)
{
	return !world->knet && found->size == 2 && found->rings == 2 && has_resumed_node(world, found) &&
	       windows_are_chosen(world) && race_ask(world, DOUBT_REJOIN, CHOOSE_WINDOW, 2);
}

static void form_component(struct world *world, uint32_t component)
{
	struct component found;

	if (look_at_component(world, component, &found))
		return;
	find_ready(world, component, &found);
	if (due_ns(&found) > state_of(world)->now_ns)
		return;
	if (found.has_lost)
		join_races_overlap(world, component);
	if (peer_forms_again(world, &found))
		form_apart(world, component);
	else if (goes_alone_first(world, &found))
		form_first(world, component);
	else if ((state_of(world)->races.forms_apart || found.disagrees) && found.has_lost && found.rings > 1)
		form_apart(world, component);
	else
		choose_movers(world, component, &found);
}

/* In the components from this node on. */
static void form_from(struct world *world, uint32_t node)
{
	for (; node < world->node_count; node++) {
		if (world->component[node] != node)
			continue;
		form_component(world, node);
		if (state_of(world)->forming.phase == FORMING_NOTHING)
			continue;
		if (world->halts)
			return;
		open_chosen(world);
		begin_opened(world);
	}
	membership_changed(world);
}

void membership_go_on(struct world *world)
{
	uint32_t component = state_of(world)->forming.component;

	if (state_of(world)->forming.phase == FORMING_CHOSEN) {
		open_chosen(world);
		return;
	}
	begin_opened(world);
	find_components(world);
	form_from(world, component + 1);
}

void membership_form(struct world *world)
{
	state_of(world)->form_ns = NEVER_NS;
	state_of(world)->form_generation++;
	find_components(world);
	form_from(world, 0);
}

/* Nothing ends this before the step under way does: so many rings take seconds, and each is like the one before. */
static void stop_if_endless(struct world *world, uint32_t component)
{
	struct state *state = state_of(world);
	uint64_t until_ns = state->script.until_ns;

	if (until_ns == NEVER_NS || until_ns <= state->now_ns)
		return;
	if (state->ring_generation +
		    (until_ns - state->now_ns) / pace_ns(world->pace[component], component_times(world, component)) >
	    RINGS_MAX)
		state->stuck = STUCK_RINGS;
}

void membership_again(struct world *world, uint32_t slot, uint32_t generation)
{
	struct component found;
	uint32_t component, count;

	if (ring_of(world, slot)->generation != generation)
		return;
	ring_of(world, slot)->flags &= ~(uint32_t)RING_AGAIN;
	find_components(world);
	component = world->component[ring_members(world, slot)[0]];
	if (component == NONE || world->pace[component] == PACE_NONE || !look_at_component(world, component, &found))
		return;
	stop_if_endless(world, component);
	count = gather_members(world, component, NONE, NONE);
	slot = ring_open(world, world->list, count);
	if (world->pace[component] >= PACE_STALLED)
		ring_of(world, slot)->flags |= RING_UNSYNCED;
	ring_begin(world, slot);
	membership_changed(world);
}
