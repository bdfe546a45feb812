/*
 * Follows the conditions of the known defect knet-quick-restart:
 *
 *   1. A daemon's links come up, and it exits before its next heartbeat.
 *   2. It starts again before a peer has taken its links down.
 *   3. That peer ignores the new daemon for a while, although their link is up.
 *
 * After a longer life that is rare, so such a daemon counts only until it has been on a ring with that peer.
 */

#include "sim/judge/real/real_checks.h"

#define HEARTBEAT_TICK_MS 200u /* libknet rounds its ping interval up to this */

static void note_exit(const struct judge *judge, uint32_t node)
{
	struct real_check_node *state = real_check_node(judge, node);
	/* One interval until it sends its first packet, and one until the next heartbeat. */
	const uint64_t short_ns =
		2 * (uint64_t)(state->settings.in_force[SETTING_PING_INTERVAL] + HEARTBEAT_TICK_MS) * SCENARIO_MS;

	if (state->link_up_ns) {
		state->had_long_life = judge->seen->time_ns > state->link_up_ns + short_ns;
		state->unaware_peers = ~node_bit(node);
	}
	state->link_up_ns = 0;
}

/* A daemon that starts also logs that its peers have no active links. */
static void note_log(const struct judge *judge, uint32_t node)
{
	struct real_check_node *state = real_check_node(judge, node);
	uint32_t peer;

	if (!state->link_up_ns && judge->logged->kind == DAEMON_LOG_LINK_UP)
		state->link_up_ns = judge->seen->time_ns;
	if (judge->logged->kind != DAEMON_LOG_NO_ACTIVE_LINKS)
		return;
	peer = judge_index(judge, judge->logged->peer);
	if (peer != NOBODY)
		real_check_node(judge, peer)->unaware_peers &= ~node_bit(node);
}

void knet_restarts_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	if (seen->node >= judge->check->node_count)
		return;
	if (seen->kind == OBSERVE_NODE_DOWN)
		note_exit(judge, seen->node);
	else if (seen->kind == OBSERVE_LOG)
		note_log(judge, seen->node);
	else if (seen->kind == OBSERVE_TOTEM && seen->number == SRP_OPERATIONAL &&
		 real_check_node(judge, seen->node)->had_long_life)
		real_check_node(judge, seen->node)->unaware_peers &= ~observed_members(judge);
}
