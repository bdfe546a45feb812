#include "sim/world/totem/join_races.h"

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
		if (pair->window->choice.number > races->settled_number && now_ns < pair->window->latest_ns)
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

static void notify_watcher(const struct world *world, const struct join_choice *choice)
{
	const struct race_question question = {DOUBT_LINKS_COME_UP, CHOOSE_PING, JOIN_TIMING_COUNT, choice->timing,
					       choice->stream};

	if (world->race_watcher.asked)
		world->race_watcher.asked(world->race_watcher.ctx, &question);
}

enum join_timing join_races_open(struct world *world, struct join_window *window, uint64_t earliest_ns,
				 uint64_t latest_ns)
{
	const struct state *state = state_of(world);
	struct join_races *races = knet_join_races(world);
	struct join_choice *choice = &races->chosen;

	if (choice->number == races->settled_number || races->chosen_ns != state->now_ns ||
	    races->chosen_step != state->script.step) {
		*choice = (struct join_choice){.stream = state->streams[CHOOSE_PING], .number = choice->number + 1};
		choice->timing = (uint8_t)world_pick(world, JOIN_TIMING_COUNT, CHOOSE_PING);
		races->chosen_ns = state->now_ns;
		races->chosen_step = state->script.step;
		/* A trial must meet the question that it answers, even if its answer avoids the overlap. */
		choice->is_reported = choice->timing != JOIN_USUAL;
		if (choice->is_reported)
			notify_watcher(world, choice);
	}
	if (window->choice.number == choice->number) { /* the fastest of several links decides */
		earliest_ns = sooner(earliest_ns, window->earliest_ns);
		latest_ns = sooner(latest_ns, window->latest_ns);
	}
	*window = (struct join_window){earliest_ns, latest_ns, *choice};
	races->open_until_ns = later_of(races->open_until_ns, latest_ns);
	return (enum join_timing)choice->timing;
}

/* Declares an earlier choice a race, so that its other answers are tried. */
static void report_timing(struct world *world, struct join_choice choice)
{
	doubt_passes(world, DOUBT_LINKS_COME_UP);
	if (choice.is_reported)
		return;
	notify_watcher(world, &choice);
	for (struct open_pair pair = {0}; next_open(world, &pair);)
		pair.window->choice.is_reported |= pair.window->choice.number == choice.number;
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
		number = pair.window->choice.number;
	}
	overlaps = has_timeout_before(world, latest_ns);
	for (struct open_pair pair = {0}; !overlaps && next_open(world, &pair);)
		overlaps = pair.window->earliest_ns < latest_ns && pair.window->choice.number != number;
	for (struct open_pair pair = {0}; overlaps && next_open(world, &pair);)
		if (pair.window->earliest_ns < latest_ns)
			report_timing(world, pair.window->choice);
}

void join_races_overlap(struct world *world, uint32_t node)
{
	for (struct open_pair pair = {0}; next_current(world, &pair, node);)
		report_timing(world, pair.window->choice);
}

static void make_disagree(struct world *world, uint32_t node)
{
	struct ring_state *ring = ring_of(world, node_of(world, node)->ring);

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
			if (peer.window->choice.number != choice.number)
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
	races->settled_number = races->chosen.number;
	races->open_until_ns = 0;
}
