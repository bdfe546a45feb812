#include "sim/world/totem/join_races.h"

#include "sim/base/ensure.h"
#include "sim/world/doubts.h"
#include "sim/world/totem/knet_links.h"
#include "sim/world/races.h"

struct open_pair { /* an iterator; it begins as all 0 */
	uint32_t high, low;
	struct join_window *window;
};

/* Advances to the next pair whose window has not ended. */
static bool next_open(const struct world *world, struct open_pair *pair)
{
	const uint64_t now_ns = state_of(world)->now_ns;
	const struct join_races *races = world->knet ? knet_join_races(world) : NULL;

	while (races && now_ns < races->open_until_ns) {
		if (++pair->low >= pair->high) {
			pair->low = 0;
			pair->high++;
		}
		if (pair->high == world->node_count)
			break;
		pair->window = knet_join_window(world, pair->high, pair->low);
		if (pair->window->choice.time.number > races->settled_number && now_ns < pair->window->latest_ns)
			return true;
	}
	return false;
}

/* These races already keep any nodes apart for a while, so their combinations with a join would only multiply the trials. */
static bool has_wider_race(const struct world *world, const struct open_pair *pair)
{
	const struct races *races = &state_of(world)->races;

	return races->dropped || races->forms_apart ||
	       (node_of(world, pair->high)->cut.kind && node_of(world, pair->low)->cut.kind);
}

/* Advances to the next pair of the node whose window has begun. */
static bool next_current(const struct world *world, struct open_pair *pair, uint32_t node)
{
	while (next_open(world, pair))
		if (pair->window->earliest_ns <= state_of(world)->now_ns && !has_wider_race(world, pair) &&
		    (node == ANY_NODE || node == pair->high || node == pair->low))
			return true;
	return false;
}

uint64_t join_races_open(struct world *world, struct join_window *window, struct window_times link, uint64_t ring_ns)
{
	const struct state *state = state_of(world);
	struct join_races *races = knet_join_races(world);
	struct join_choice *choice = &races->chosen;
	uint64_t earliest_ns = link.earliest_ns, latest_ns = link.latest_ns + ring_ns, up_ns;

	if (choice->time.number == races->settled_number || races->chosen_ns != state->now_ns ||
	    races->chosen_step != state->script.step) {
		*choice = (struct join_choice){.time = window_choose(world, WINDOW_LINKS)};
		races->chosen_ns = state->now_ns;
		races->chosen_step = state->script.step;
	}
	up_ns = window_time_ns(choice->time, link);
	ALWAYS(up_ns >= state->now_ns && choice->time.number > races->settled_number);
	window_open(world, choice->time, earliest_ns, up_ns + ring_ns, latest_ns);
	if (window->choice.time.number == choice->time.number) { /* the fastest of several links decides */
		earliest_ns = sooner(earliest_ns, window->earliest_ns);
		latest_ns = sooner(latest_ns, window->latest_ns);
	}
	*window = (struct join_window){earliest_ns, latest_ns, *choice};
	races->open_until_ns = later_of(races->open_until_ns, latest_ns);
	return up_ns;
}

static bool has_timeout_before(const struct world *world, uint64_t time_ns)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		if (node_active(world, node) &&
		    node_of(world, node)->timers[VQ_TIMER_LAST_MAN_STANDING].due_ns < time_ns)
			return true;
	return state_of(world)->form_ns < time_ns;
}

void join_races_links_up(struct world *world)
{
	uint64_t latest_ns = 0;
	uint32_t number = 0;
	bool overlaps;

	for (struct open_pair pair = {0}; next_current(world, &pair, ANY_NODE);) {
		latest_ns = later_of(latest_ns, pair.window->latest_ns);
		number = pair.window->choice.time.number;
	}
	overlaps = has_timeout_before(world, latest_ns);
	for (struct open_pair pair = {0}; !overlaps && next_open(world, &pair);)
		overlaps = pair.window->earliest_ns < latest_ns && pair.window->choice.time.number != number;
	for (struct open_pair pair = {0}; overlaps && next_open(world, &pair);)
		if (pair.window->earliest_ns < latest_ns)
			window_report(world, pair.window->choice.time.number, DOUBT_LINKS_COME_UP);
}

void join_races_overlap(struct world *world, uint32_t node)
{
	for (struct open_pair pair = {0}; next_current(world, &pair, node);)
		window_report(world, pair.window->choice.time.number, DOUBT_LINKS_COME_UP);
}

static void make_disagree(struct world *world, uint32_t node)
{
	struct ring_state *ring = ring_of(world, node_of(world, node)->ring);

	ALWAYS(node_of(world, node)->up && ring->flags & RING_USED);
	ring->flags |= RING_DISAGREES | RING_REFORM;
	ring->contact_ns = state_of(world)->now_ns;
}

/*
 * 1. The first link between two rings makes both gather, and each waits for every node that the other knows.
 * 2. One of those is gone, so both consensus timers expire, at almost the same time.
 * 3. Each ring may then give the other up. They form separate rings, and merge only after that.
 */
bool join_races_contest(struct world *world, uint32_t node)
{
	bool has_changed = false;

	join_races_overlap(world, node);
	for (struct open_pair pair = {0}; next_current(world, &pair, node);) {
		const struct join_choice choice = pair.window->choice;
		bool disagrees;

		if (choice.is_contested || node_of(world, pair.high)->ring == node_of(world, pair.low)->ring)
			continue;
		disagrees = race_ask(world, DOUBT_LOSS_IN_JOIN, CHOOSE_PING, 2) != 0;
		for (struct open_pair peer = {0}; next_open(world, &peer);) {
			if (peer.window->choice.time.number != choice.time.number)
				continue;
			peer.window->choice.is_contested = true;
			if (disagrees) {
				make_disagree(world, peer.high);
				make_disagree(world, peer.low);
			}
		}
		has_changed |= disagrees;
	}
	return has_changed;
}

void join_races_close(struct world *world)
{
	struct join_races *races = world->knet ? knet_join_races(world) : NULL;

	if (!races)
		return;
	races->settled_number = races->chosen.time.number;
	races->open_until_ns = 0;
}
