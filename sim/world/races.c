#include "sim/world/races.h"

#include "sim/base/ensure.h"
#include "sim/world/daemon_ops.h"
#include "sim/world/doubts.h"
#include "sim/world/totem/knet_links.h"
#include "sim/world/network.h"
#include "sim/world/device_races.h"
#include "sim/world/qnetd/qdevice.h"

uint32_t race_ask(struct world *world, enum doubt doubt, enum choice_kind kind, uint32_t count)
{
	struct race_question question = {doubt, kind, count, .stream = state_of(world)->streams[kind]};

	ALWAYS(count > 1 && DOUBTS_WITH_CHOICE >> doubt & 1);
	question.answer = world_pick(world, count, kind);
	doubt_passes(world, doubt);
	if (world->race_watcher.asked)
		world->race_watcher.asked(world->race_watcher.ctx, &question);
	return question.answer;
}

/* ---- a node that is dropped for a moment ---- */

void race_may_drop(struct world *world, enum doubt doubt, uint32_t node, bool may_be_spared)
{
	struct open_drop *open = &state_of(world)->races.open;

	if (open->is_open)
		open->node = open->node == node ? node : ANY_NODE;
	else
		*open = (struct open_drop){.is_open = true, .doubt = (uint8_t)doubt, .node = node};
	open->may_be_spared |= may_be_spared;
}

void race_may_drop_until(struct world *world, enum doubt doubt, uint64_t until_ns, bool may_be_spared)
{
	struct races *races = &state_of(world)->races;

	race_may_drop(world, doubt, ANY_NODE, may_be_spared);
	races->late_doubt = (uint16_t)doubt;
	races->late_until_ns = later_of(races->late_until_ns, until_ns);
}

/* Into world->list. */
static uint32_t list_candidates(const struct world *world, uint32_t only)
{
	uint32_t count = 0;

	for (uint32_t node = 0; node < world->node_count; node++) {
		bool has_peer = false;

		if (!node_active(world, node) || (only != ANY_NODE && only != node))
			continue;
		for (uint32_t other = 0; other < world->node_count && !has_peer; other++)
			has_peer = other != node &&
				   (nodes_reach(world, node, other) || knet_links_await(world, node, other));
		if (has_peer)
			world->list[count++] = node;
	}
	return count;
}

static bool ask_drop(struct world *world)
{
	struct races *races = &state_of(world)->races;
	const struct open_drop open = races->open;
	uint32_t count, answer;

	races->open = (struct open_drop){0};
	count = races->dropped ? 0 : list_candidates(world, open.node);
	if (!count && !open.may_form_apart)
		return false;
	answer = race_ask(world, (enum doubt)open.doubt, CHOOSE_OUTAGE,
			  1 + count + open.may_be_spared + open.may_form_apart);
	if (answer == 0)
		return false;
	if (answer > count + open.may_be_spared) {
		races->forms_apart = true;
		return false;
	}
	races->late_until_ns = 0;
	if (answer > count) {
		knet_links_catch_up(world);
		return true;
	}
	races->dropped = world->list[answer - 1] + 1;
	world->is_reach_known = false;
	return true;
}

/* Has it formed a ring alone, and the others theirs without it? */
static bool is_drop_complete(const struct world *world, uint32_t dropped)
{
	for (uint32_t node = 0; node_active(world, dropped) && node < world->node_count; node++) {
		const uint32_t slot = node_of(world, node)->ring;

		if (world->component[node] == NONE)
			continue;
		for (uint32_t i = 0; i < ring_of(world, slot)->member_count; i++)
			if (race_separates(world, node, ring_members(world, slot)[i]))
				return false;
	}
	return true;
}

bool races_decide(struct world *world)
{
	struct races *races = &state_of(world)->races;

	if (races->open.is_open && ask_drop(world))
		return true;
	if (races->dropped && !races->is_rejoining && is_drop_complete(world, races->dropped - 1)) {
		/* about as long as a link takes to come up: the new rings finish their syncs first */
		const uint64_t apart_ns = daemon_times(world, races->dropped - 1).token_ms * SCENARIO_MS / 2;

		races->is_rejoining = true;
		world_reserve(world, 1, 0);
		event_push(world, state_of(world)->now_ns + apart_ns, (struct event){.kind = EVENT_REJOIN});
	}
	return false;
}

void race_end_drop(struct world *world)
{
	ALWAYS(state_of(world)->races.dropped && state_of(world)->races.is_rejoining);
	state_of(world)->races.dropped = state_of(world)->races.is_rejoining = 0;
	world->is_reach_known = false;
	membership_changed(world);
}

/* ---- outages that end near a timeout ---- */

/* An idle ring holds its token for a while in each rotation, and real daemons may be anywhere in that cycle. */
bool race_for_token(struct world *world, const struct totem_times *times, uint64_t missed_ns)
{
	const uint64_t token_ns = times->token_ms * SCENARIO_MS, hold_ns = times->hold_ms * SCENARIO_MS;
	const uint64_t change_ns = token_ns + times->consensus_ms * SCENARIO_MS;
	const uint64_t outage_ns = sooner(missed_ns, state_of(world)->now_ns - state_of(world)->races.fault_ns);
	const uint64_t last_resend_ns = token_ns - token_ns / 20;

	if (world->lossy)
		return false;
	if (!world->knet && outage_ns + hold_ns >= change_ns)
		race_may_drop(world, DOUBT_OUTAGE_NEAR_LIMIT, ANY_NODE, false);
	return outage_ns < token_ns && outage_ns + hold_ns >= last_resend_ns &&
	       race_ask(world, DOUBT_OUTAGE_NEAR_TOKEN, CHOOSE_OUTAGE, 2);
}

/* ---- the order of a sync ---- */

uint32_t node_expected_votes(const struct world *world, uint32_t node)
{
	struct vq_info info;

	return world->passive_view.getinfo(world, node, 0, &info) == VQ_OK ? info.node_expected_votes : 0;
}

bool ring_expects_different_totals(const struct world *world, uint32_t ring)
{
	const uint32_t *members = ring_members(world, ring);

	for (uint32_t i = 1; i < ring_of(world, ring)->member_count; i++)
		if (node_expected_votes(world, members[i]) != node_expected_votes(world, members[0]))
			return true;
	return false;
}

/* A bare `expect` looks back at the step before it. */
static bool step_expects_callbacks(const struct world *world)
{
	const struct scenario *scenario = world->scenario;
	const uint32_t first = state_of(world)->script.step;

	for (uint32_t i = first; i < scenario->step_count && (i == first || scenario->steps[i].verb == VERB_NONE);
	     i++)
		if (scenario->steps[i].expect.callbacks_count)
			return true;
	return false;
}

void races_ring_begins(struct world *world, uint32_t ring)
{
	if (world->race_watcher.step_ended && step_expects_callbacks(world) &&
	    ring_expects_different_totals(world, ring))
		ring_of(world, ring)->flags |= RING_TURNS_RACE;
}

/*
 * A late node has heard the others' totals before it sends its own, so trackers get other callbacks. One late node in
 * a step shows that, whereas each further one would double the trials.
 */
bool race_for_turn(struct world *world, uint32_t node)
{
	struct races *races = &state_of(world)->races;

	if (!(ring_of(world, node_of(world, node)->ring)->flags & RING_TURNS_RACE) || races->has_late_turn)
		return world_pick(world, 2, CHOOSE_TURN);
	races->has_late_turn = race_ask(world, DOUBT_SYNC_ORDER, CHOOSE_TURN, 2) != 0;
	return races->has_late_turn;
}

/* ---- boot programs ---- */

static bool is_about_to_join(const struct world *world, uint32_t node)
{
	if (ring_of(world, node_of(world, node)->ring)->member_count > 1)
		return false;
	for (uint32_t other = 0; other < world->node_count; other++)
		if (other != node && node_active(world, other) &&
		    (nodes_reach(world, node, other) || knet_links_await(world, node, other)))
			return true;
	return false;
}

bool race_for_boot(struct world *world, uint32_t node)
{
	struct boot_race *race = &state_of(world)->races.boot;
	bool is_late;

	if (!world->daemon_ops->simulates_totem || !is_about_to_join(world, node))
		return false;
	if (world->scenario->boot_order != BOOT_ORDER_CHOSEN)
		return world->scenario->boot_order == BOOT_ORDER_LATE;
	is_late = world_pick(world, 2, CHOOSE_BOOT) != 0;
	race->has_early_start |= !is_late;
	if (!race->step_plus_one)
		race->step_plus_one = state_of(world)->script.step + 1;
	return is_late;
}

/* ---- the script ---- */

static bool is_partitioned(const struct world *world)
{
	for (uint32_t node = 1; node < world->node_count; node++)
		if (node_of(world, node)->group != node_of(world, 0)->group)
			return true;
	return false;
}

/* Is it cut off from a member of its ring, and connected to a node that it did not reach? */
static bool changes_sides(const struct world *world, const struct index_list *group, uint32_t node)
{
	const struct node_state *own = node_of(world, node);
	uint32_t staying = 0;
	bool meets_others = false;

	for (uint32_t i = 0; i < group->count; i++) {
		const struct node_state *other = node_of(world, group->index[i]);

		staying += other->ring == own->ring;
		meets_others |= node_active(world, group->index[i]) && other->group != own->group;
	}
	return meets_others && staying < ring_of(world, own->ring)->here;
}

/*
 * While such a node waits for its lost members, it and its new partition often give each other up. Both then form rings
 * of their own, and merge. With knet, it may also give up its whole ring before its new links are up.
 */
static void find_changed_sides(struct world *world, const struct step *partition)
{
	for (uint32_t i = 0; i < partition->group_count; i++)
		for (uint32_t k = 0; k < partition->groups[i].count; k++) {
			const uint32_t node = partition->groups[i].index[k];

			if (!node_active(world, node) || !changes_sides(world, &partition->groups[i], node))
				continue;
			race_may_drop(world, DOUBT_CHANGED_SIDES, world->knet ? node : NONE, false);
			state_of(world)->races.open.may_form_apart = true;
			if (!world->knet)
				return;
		}
}

static void find_join_races(struct world *world, const struct step *action)
{
	bool has_changed = false;

	if (!step_changes_members(action))
		return;
	if (action->verb == VERB_START || step_restores(action))
		join_races_overlap(world, ANY_NODE);
	else if (action->verb == VERB_PARTITION || action->verb == VERB_LINK)
		has_changed = join_races_contest(world, ANY_NODE);
	else
		for (uint32_t i = 0; i < action->nodes.count; i++)
			has_changed |= join_races_contest(world, action->nodes.index[i]);
	if (has_changed)
		membership_changed(world);
}

void races_before_action(struct world *world, const struct step *action)
{
	if (world->race_watcher.step_ended)
		doubts_before_action(world, action);
	if (action->verb == VERB_PARTITION && !world->lossy && is_partitioned(world))
		find_changed_sides(world, action);
	if (world->knet)
		find_join_races(world, action);
	race_for_device_order(world, action);
}

void races_after_action(struct world *world, const struct step *action)
{
	struct races *races = &state_of(world)->races;
	const bool undoes_partition = state_of(world)->now_ns > state_of(world)->script.began_ns;

	if (!action->server && (action->verb == VERB_PAUSE || (action->verb == VERB_PARTITION && !undoes_partition) ||
				(action->verb == VERB_LINK && action->link_has_up && !action->link_up)))
		races->fault_ns = state_of(world)->now_ns;
	if (races->open.is_open && ask_drop(world))
		membership_changed(world);
	if (devices(world))
		devices_choose_phase(world);
	if (action->server && action->verb == VERB_START)
		devices_choose_reconnection(world);
}

void races_step_begins(struct world *world)
{
	struct races *races = &state_of(world)->races;

	races->has_late_turn = false;
	if (races->forms_apart && world_at_rest(world))
		races->forms_apart = false;
	if (state_of(world)->now_ns < races->late_until_ns)
		race_may_drop(world, (enum doubt)races->late_doubt, ANY_NODE, false);
}

/* ---- comparing runs ---- */

static uint64_t mixed(uint64_t digest, uint64_t value)
{
	digest ^= value;
	return rng_next(&digest);
}

uint64_t world_outcome(const struct world *world)
{
	uint64_t digest = 0;

	for (uint32_t node = 0; node < world->node_count; node++) {
		const uint32_t slot = node_of(world, node)->ring;
		struct vq_info info;

		if (slot == NONE || world->passive_view.getinfo(world, node, 0, &info) != VQ_OK)
			continue;
		digest = mixed(digest, (uint64_t)node << 32 | info.flags);
		digest = mixed(digest, (uint64_t)ring_of(world, slot)->id.nodeid << 32 | info.total_votes);
		digest = mixed(digest, (uint64_t)ring_of(world, slot)->member_count << 32 | info.quorum);
		digest = mixed(digest, (uint64_t)info.node_votes << 32 | info.highest_expected);
		digest = mixed(digest, info.node_expected_votes);
	}
	return digest;
}

uint64_t world_outcome_and_answers(const struct world *world)
{
	uint64_t digest;

	if (!world_at_rest(world))
		return 0;
	digest = mixed(world_outcome(world), state_of(world)->now_ns < state_of(world)->races.late_until_ns);
	for (uint32_t node = 0; node < world->node_count; node++)
		digest = mixed(digest, node_of(world, node)->cut.calls + 2u * node_of(world, node)->cut.sync);
	return digest | 1;
}

struct boot_race world_boot_race(const struct world *world)
{
	return state_of(world)->races.boot;
}

void world_watch_races(struct world *world, struct race_watcher watcher)
{
	world->race_watcher = watcher;
}
