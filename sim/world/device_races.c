#include "sim/world/device_races.h"

#include "sim/world/doubts.h"
#include "sim/world/totem/knet_links.h"
#include "sim/world/qnetd/qdevice.h"
#include "sim/world/races.h"
#include "sim/world/time_windows.h"

static bool device_runs(const struct world *world, uint32_t node)
{
	return node_active(world, node) && device_of(world, node)->knows_ring && !device_hangs(world, node);
}

/*
 * Among the devices in world->list; DOUBT_COUNT: it does not matter.
 * - A node that has lost quorum adopts the expected votes of one that has not noticed the loss yet.
 * - lms leaves its vote with the partition that asks first. ffsplit does so only among equals.
 */
static enum doubt why_order_matters(const struct world *world, uint32_t count, bool server_returns)
{
	for (uint32_t i = 1; i < count; i++)
		for (uint32_t k = i; k-- > 0;) {
			const uint32_t node = world->list[i], other = world->list[k];
			const struct ring_state *own = ring_of(world, node_of(world, node)->ring),
						*theirs = ring_of(world, node_of(world, other)->ring);

			if (own == theirs && node_expected_votes(world, node) != node_expected_votes(world, other))
				return DOUBT_VOTE_ORDER;
			if (own == theirs)
				break;
			if (server_returns && (device_of(world, node)->algorithm != QNETD_FFSPLIT ||
					       own->member_count == theirs->member_count))
				return DOUBT_SERVER_RETURNS;
		}
	return DOUBT_COUNT;
}

/* Its next attempt to connect, or its next echo, comes early enough that it misses no poll. */
static void take_turn(struct world *world, uint32_t node, uint32_t turn, uint32_t count)
{
	const uint64_t after_ns = device_settings(world, node)->times.cast_ns / 2 / count * turn;
	struct device_state *device = device_of(world, node);

	device->lag_ns = turn * (uint32_t)SCENARIO_MS;
	if (device->way < WAY_OPEN) {
		device->way = WAY_NONE;
		path_abandon(world, node);
		device_timer_start(world, node, DEVICE_AWAKE, after_ns);
	} else if (!device->unanswered) {
		device_timer_start(world, node, DEVICE_ECHO, after_ns);
	}
}

/* Of the devices in world->list. Answer k begins with the k-th, so each is first once and last once. */
static void ask_device_order(struct world *world, enum doubt doubt, enum choice_kind kind, uint32_t count)
{
	const uint32_t answer = doubt == DOUBT_COUNT ? 0 : race_ask(world, doubt, kind, 1 + count);

	for (uint32_t turn = 1; answer && turn <= count; turn++)
		take_turn(world, world->list[(answer + turn - 2) % count], turn, count);
}

void race_for_device_order(struct world *world, const struct step *action)
{
	uint32_t count = 0;

	if (!devices(world) || action->verb < VERB_START || action->verb > VERB_LINK)
		return;
	for (uint32_t node = 0; node < world->node_count; node++) {
		device_of(world, node)->lag_ns = 0;
		if (action->server && device_runs(world, node))
			world->list[count++] = node;
	}
	ask_device_order(world, why_order_matters(world, count, action->verb == VERB_START || step_restores(action)),
			 CHOOSE_OUTAGE, count);
}

void race_for_reconnection(struct world *world)
{
	uint32_t count = 0;

	if (!devices(world) || !windows_are_chosen(world) || !server_of(world)->up || server_of(world)->paused)
		return;
	for (uint32_t node = 0; node < world->node_count; node++)
		if (device_runs(world, node) && device_of(world, node)->way < WAY_OPEN &&
		    path_is_whole(world, node) && server_takes(world, node))
			world->list[count++] = node;
	if (why_order_matters(world, count, true) == DOUBT_SERVER_RETURNS)
		ask_device_order(world, DOUBT_SERVER_RETURNS, CHOOSE_WINDOW, count);
}

static bool asks_lms(const struct world *world, uint32_t node)
{
	return device_runs(world, node) && device_of(world, node)->way >= WAY_OPEN &&
	       device_of(world, node)->algorithm == QNETD_LMS;
}

static bool needs_device_vote(const struct world *world, uint32_t ring)
{
	uint32_t votes = 0, quorum = 0;
	struct vq_info info;

	for (uint32_t i = 0; i < ring_of(world, ring)->member_count; i++)
		if (world->passive_view.getinfo(world, ring_members(world, ring)[i], 0, &info) == VQ_OK) {
			votes += info.node_votes;
			quorum = info.quorum > quorum ? info.quorum : quorum;
		}
	return votes < quorum;
}

/*
 * lms judges the first device that reports a new ring by its old ring, and may refuse it the vote. Of two real members, the
 * second reports first. If no ring has the vote, the order changes only who is told once more that there is no quorum.
 */
void race_for_report_order(struct world *world, uint32_t ring)
{
	const uint32_t *members = ring_members(world, ring), member_count = ring_of(world, ring)->member_count;
	uint32_t count = 0, first = member_count == 2, known = NONE;
	bool has_rivals = false, has_holder = false;

	if (!devices(world))
		return;
	for (uint32_t node = 0; node < world->node_count; node++) {
		if (!asks_lms(world, node))
			continue;
		known = known == NONE ? node : known;
		has_rivals |= device_of(world, node)->told_ring != device_of(world, known)->told_ring;
		has_holder |= device_of(world, node)->holds == QNETD_ACK;
	}
	for (uint32_t i = 0; i < member_count; i++)
		count += asks_lms(world, members[i]);
	if (!has_rivals || count < 2 || !needs_device_vote(world, ring))
		return;
	if (has_holder && windows_are_chosen(world))
		first += race_ask(world, DOUBT_LMS_ORDER, CHOOSE_WINDOW, count);
	for (uint32_t i = 0, place = 0; first % count && i < member_count; i++)
		if (asks_lms(world, members[i]))
			device_of(world, members[i])->report_turn =
				(uint8_t)sooner((place++ + count - first % count) % count, UINT8_MAX);
}

/* A ring of all nodes ends with one total. Rings that a cut forms again and again would ask without end. */
bool race_for_token_order(struct world *world, uint32_t ring)
{
	const uint32_t *members = ring_members(world, ring), count = ring_of(world, ring)->member_count;

	if (world->race_watcher.step_ended && devices(world) && count < world->node_count &&
	    world->pace[world->component[members[0]]] == PACE_NONE && ring_expects_different_totals(world, ring))
		return race_ask(world, DOUBT_VOTE_ORDER, CHOOSE_TOKEN, 2);
	return world_pick(world, 2, CHOOSE_TOKEN);
}

/* Will a race, knet or the script end an outage within that time? */
static bool may_merge_within(const struct world *world, uint64_t span_ns)
{
	const struct state *state = state_of(world);
	const struct script *script = &state->script;

	return state->races.dropped || (world->knet && knet_links_block_any(world)) ||
	       (script->until_ns > state->now_ns && script->until_ns - state->now_ns < span_ns &&
		(script->arrival || world->scenario->steps[script->step - script->behind].for_ns));
}

/* Without a server, a device polls only when its timer says so. Answer 1 is as soon as it knows the ring, 2 a period later. */
void race_for_poll(struct world *world, uint32_t ring)
{
	uint32_t answer = NONE;

	for (uint32_t i = 0; devices(world) && i < ring_of(world, ring)->member_count; i++) {
		const uint32_t node = ring_members(world, ring)[i];
		uint64_t period_ns;

		if (!device_runs(world, node) || device_of(world, node)->way >= WAY_OPEN ||
		    device_of(world, node)->holds != QNETD_NACK)
			continue;
		period_ns = device_settings(world, node)->times.cast_ns;
		if (answer == NONE && !may_merge_within(world, period_ns + ring_hold_ns(world, ring)))
			return;
		if (answer == NONE)
			answer = race_ask(world, DOUBT_SHORT_RING, CHOOSE_OUTAGE, 3);
		if (answer)
			device_timer_start(world, node, DEVICE_CAST,
					   answer == 1 ? sooner(ring_hold_ns(world, ring) / 2, period_ns)
						       : period_ns);
		if (answer == 2 && device_of(world, node)->way == WAY_NONE &&
		    device_timer_runs(world, node, DEVICE_CONNECT)) /* a refused connection makes it poll too */
			device_timer_start(world, node, DEVICE_CONNECT, period_ns);
	}
}

bool slip_loses_device(const struct world *world, uint32_t node, enum pace pace)
{
	return devices(world) &&
	       device_settings(world, node)->times.sync_ns < pace_ns(pace, daemon_times(world, node));
}
