/*
 * Follows what disturbs real daemons, and derives from their timeouts when rings must, may and must not form.
 *
 * A change (of a node, a path or a timeout) starts the clock. The rings are "ordered" once each consists of the nodes
 * that reach each other, and has finished its sync. The cluster is "stable" once they have also delivered all messages:
 * nothing that has happened can still cause a ring. A single change of a stable cluster has a tight limit; overlapping
 * changes have a wide one.
 */
#include <stdcountof.h>

#include "sim/conf/knet_settings.h"
#include "sim/judge/model/twin_comparison.h"
#include "sim/judge/real/real_checks.h"
#include "sim/judge/real/workload/workload_checks.h"

/* Membership, recovery and sync take about 10 rotations of the token; the rest is for a backlog of messages. */
#define FORMING_ROTATIONS 100u
#define PROCESSING_NS (150 * SCENARIO_MS) /* a daemon needs 100 ms to start, and 50 ms to stop */
#define LATEST_PACKET_NS (1000 * SCENARIO_MS)
#define SLOW_ROTATIONS 8u /* must fit into each timeout */
#define MIXED_ROUNDS 3u /* of token and consensus timeout: the interrupted one, a split by failure lists, the merge */

static struct ring_clock *clock_of(const struct judge *judge)
{
	return &real_checks(judge)->clock;
}

static uint64_t later(uint64_t one, uint64_t other)
{
	return one > other ? one : other;
}

static void raise_to(uint64_t *value, uint64_t at_least)
{
	*value = later(*value, at_least);
}

/* ---- timeouts ---- */

static uint64_t setting_ns(const struct node_settings *settings, enum daemon_setting setting)
{
	return settings->in_force[setting] * SCENARIO_MS;
}

static void add_timeouts(struct ring_timeouts *longest, const struct node_settings *settings)
{
	raise_to(&longest->token_ns, setting_ns(settings, SETTING_TOKEN));
	raise_to(&longest->consensus_ns, setting_ns(settings, SETTING_CONSENSUS));
	raise_to(&longest->retransmit_ns, setting_ns(settings, SETTING_RETRANSMIT));
	raise_to(&longest->hold_ns, setting_ns(settings, SETTING_HOLD));
	raise_to(&longest->join_ns, setting_ns(settings, SETTING_JOIN) + setting_ns(settings, SETTING_SEND_JOIN));
	raise_to(&longest->merge_ns, setting_ns(settings, SETTING_MERGE));
	if (!settings->uses_knet)
		return;
	raise_to(&longest->link_up_ns, (settings->pong_count + 2) * setting_ns(settings, SETTING_PING_INTERVAL));
	raise_to(&longest->last_link_ns,
		 KNET_SETUP_MS * SCENARIO_MS +
			 (settings->pong_count + 1) *
				 (setting_ns(settings, SETTING_PING_INTERVAL) + KNET_CHECK_MS * SCENARIO_MS));
}

/* For a ring to form once all its members have noticed the change. */
static uint64_t forming_ns(const struct ring_timeouts *timeouts)
{
	return FORMING_ROTATIONS * timeouts->rotation_ns + 2 * timeouts->join_ns + PROCESSING_NS;
}

static uint64_t round_ns(const struct ring_timeouts *timeouts)
{
	return timeouts->token_ns + timeouts->consensus_ns + forming_ns(timeouts);
}

/* An idle ring announces itself when it gets the token; udpu sends only every second announcement to strangers. */
static uint64_t meeting_ns(const struct ring_timeouts *timeouts)
{
	return timeouts->link_up_ns + 2 * timeouts->hold_ns + 4 * timeouts->merge_ns + forming_ns(timeouts);
}

/* A ring can form before a link that its token does not use is up. The next ring may need it, and then resends its token. */
static uint64_t pending_links_ns(const struct ring_clock *clock)
{
	const uint64_t up_ns = clock->gained_ns + clock->longest.last_link_ns;

	return up_ns > clock->change_ns ? up_ns - clock->change_ns + clock->longest.retransmit_ns : 0;
}

uint64_t ring_clock_limit_ns(const struct judge *judge)
{
	const struct ring_timeouts *timeouts = &clock_of(judge)->longest;

	switch ((enum change_kind)clock_of(judge)->change) {
	case CHANGE_LEAVE:
		return pending_links_ns(clock_of(judge)) + forming_ns(timeouts);
	case CHANGE_LOSS:
		return round_ns(timeouts);
	case CHANGE_GAIN: /* knet's links come up one by one, and a ring may be tried before the last one has */
		return meeting_ns(timeouts) + (timeouts->link_up_ns ? round_ns(timeouts) : 0);
	/*
	 * 1. The representative agrees with the first ring that it hears, and sends its commit token.
	 * 2. The next node has heard of a third ring by then, and drops that token.
	 * 3. The representative ignores join messages until the token has timed out.
	 */
	case CHANGE_MERGE:
		return meeting_ns(timeouts) + round_ns(timeouts);
	case CHANGE_MIXED:
		break;
	}
	return MIXED_ROUNDS * round_ns(timeouts) + meeting_ns(timeouts);
}

/* ---- the network ---- */

static uint64_t find_reach(const struct judge *judge, uint32_t node)
{
	uint64_t reach = 0;

	for (uint32_t other = 0; other < judge->check->node_count && !real_check_node(judge, node)->has_left; other++)
		if (!real_check_node(judge, other)->has_left && judge->view->reaches(judge->view->world, node, other))
			reach |= node_bit(other);
	return reach;
}

/* Also returns the longest delay of a packet. */
static bool paths_are_even(const struct judge *judge, uint64_t *hop_ns)
{
	bool is_even = true;

	for (uint32_t from = 0; from < judge->check->node_count; from++)
		for (uint32_t to = 0; to < judge->check->node_count && real_check_node(judge, from)->reach; to++) {
			uint64_t reach = real_check_node(judge, to)->reach;
			struct network_way way = judge->view->way(judge->view->world, from, to);

			if (!reach || !way.is_open)
				continue;
			raise_to(hop_ns, way.latency_ns + way.jitter_ns);
			if (reach & node_bit(from))
				is_even = is_even && reach == real_check_node(judge, from)->reach;
			else
				is_even = is_even && judge->view->way(judge->view->world, to, from).is_open;
		}
	return is_even;
}

/* Does a reload change a nodelist? Then the paths depend on which file each daemon has read. */
static bool nodelists_change(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		for (uint32_t node = 0; scenario->steps[i].verb == VERB_RELOAD && node < scenario->node_count;
		     node++) {
			const struct vq_config *config = scenario->steps[i].configs[node];

			if (config && (config->node_count != scenario->node_count ||
				       scenario->nodelist_count != scenario->node_count))
				return true;
		}
	return false;
}

/* So they do while a link is cut, if a reload removes the others. */
static bool paths_depend_on_files(const struct judge *judge)
{
	for (uint32_t i = 0; clock_of(judge)->cut_links && i < judge->scenario->step_count; i++)
		if (judge->scenario->steps[i].file_links)
			return true;
	return nodelists_change(judge->scenario);
}

/* For its timeouts only: as they last on a clock whose millisecond takes so long. */
static struct node_settings scaled(const struct node_settings *settings, uint64_t millisecond_ns)
{
	struct node_settings result = *settings;

	for (size_t i = 0; i < countof(result.in_force); i++)
		result.in_force[i] = (uint32_t)(result.in_force[i] * millisecond_ns / SCENARIO_MS);
	return result;
}

static enum network_state assess_network(const struct judge *judge)
{
	struct ring_clock *clock = clock_of(judge);
	struct ring_timeouts current = {0};
	uint64_t hop_ns = clock->link_delay_ns;
	/* Cuts of two links may leave a path open in both directions, but with no link that works in both. */
	bool is_even = paths_are_even(judge, &hop_ns) && !(clock->cut_links & (clock->cut_links - 1)) &&
		       !clock->lost_addresses;

	clock->shortest_token_ns = clock->shortest_consensus_ns = NEVER_NS;
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		const struct node_settings *settings = &real_check_node(judge, node)->settings;
		const struct node_settings slow = scaled(settings, longest_with_drift(judge->scenario, SCENARIO_MS));
		const struct node_settings fast = scaled(settings, shortest_with_drift(judge->scenario, SCENARIO_MS));

		if (!real_check_node(judge, node)->reach || !settings->in_force[SETTING_TOKEN])
			continue;
		add_timeouts(&current, &slow);
		add_timeouts(&clock->longest, &slow);
		if (setting_ns(&fast, SETTING_TOKEN) < clock->shortest_token_ns)
			clock->shortest_token_ns = setting_ns(&fast, SETTING_TOKEN);
		if (setting_ns(&fast, SETTING_CONSENSUS) < clock->shortest_consensus_ns)
			clock->shortest_consensus_ns = setting_ns(&fast, SETTING_CONSENSUS);
		is_even = is_even && (settings->file_is_known || !paths_depend_on_files(judge));
	}
	current.rotation_ns = hop_ns * judge->check->node_count;
	raise_to(&clock->longest.rotation_ns, current.rotation_ns);
	if (current.hold_ns + SLOW_ROTATIONS * current.rotation_ns >= clock->shortest_token_ns ||
	    current.join_ns + SLOW_ROTATIONS * hop_ns >= clock->shortest_consensus_ns)
		return NETWORK_SLOW;
	return is_even ? NETWORK_SOUND : NETWORK_UNEVEN;
}

/* ---- packet faults ---- */

bool had_fault_within(const struct judge *judge, uint64_t span_ns)
{
	return clock_of(judge)->last_fault_ns && judge->seen->time_ns <= clock_of(judge)->last_fault_ns + span_ns;
}

bool had_recent_fault(const struct judge *judge)
{
	return had_fault_within(judge, later(clock_of(judge)->longest.token_ns, LATEST_PACKET_NS));
}

/* The token survives a loss for each retransmission that fits into its timeout. */
bool network_explains_gather(const struct judge *judge, uint64_t lost_tokens)
{
	const struct ring_clock *clock = clock_of(judge);
	const struct ring_timeouts *timeouts = &clock->longest;
	const struct node_settings *settings = &real_check_node(judge, judge->seen->node)->settings;

	if (!clock->limits_size && !had_fault_within(judge, timeouts->token_ns + LATEST_PACKET_NS))
		return false;
	return clock->limits_size || settings->in_force[SETTING_HEARTBEAT_FAILURES] ||
	       settings->in_force[SETTING_FAIL_RECV] < FORMING_ROTATIONS ||
	       (lost_tokens + 1) * timeouts->retransmit_ns + timeouts->hold_ns +
			       SLOW_ROTATIONS * timeouts->rotation_ns >
		       clock->shortest_token_ns;
}

bool messages_are_held_up(const struct judge *judge)
{
	const struct ring_clock *clock = clock_of(judge);
	const bool may_queue = (clock->network == NETWORK_SOUND && clock->ordered_ns != NEVER_NS) ||
			       real_checks(judge)->votes_are_changing;

	return clock->has_timed_out && (had_fault_within(judge, ring_clock_limit_ns(judge)) ||
					(may_queue && (clock->limits_size || workload_has_backlog(judge))));
}

void ring_clock_fault(const struct judge *judge, enum packet_fate fate)
{
	struct ring_clock *clock = clock_of(judge);

	if (fate >= PACKET_LATE)
		raise_to(&clock->late_ns, judge->seen->time_ns + LATEST_PACKET_NS / (fate == PACKET_LATEST ? 1 : 10));
	clock->last_fault_ns = judge->seen->time_ns;
	if (clock->ordered_ns == NEVER_NS)
		ring_clock_change(judge, CHANGE_MIXED);
}

/* ---- changes ---- */

static bool has_fast_failure_detection(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->settings.in_force[SETTING_HEARTBEAT_FAILURES])
			return true;
	return false;
}

void ring_clock_change(const struct judge *judge, enum change_kind kind)
{
	struct ring_clock *clock = clock_of(judge);
	uint64_t now_ns = judge->seen->time_ns;
	bool was_stable = now_ns >= later(clock->stable_ns, clock->links_up_ns) && clock->network == NETWORK_SOUND &&
			  !had_recent_fault(judge);

	if (was_stable && kind != CHANGE_MIXED)
		clock->longest = (struct ring_timeouts){0};
	clock->network = assess_network(judge);
	clock->change = was_stable ? kind : CHANGE_MIXED;
	clock->change_ns = now_ns;
	clock->ordered_ns = clock->stable_ns = NEVER_NS;
	clock->earliest_ns = 0;
	clock->is_reported = 0;
	if (clock->change == CHANGE_LOSS && clock->network == NETWORK_SOUND && clock->longest.token_ns &&
	    !has_fast_failure_detection(judge))
		clock->earliest_ns = now_ns + clock->shortest_token_ns + clock->shortest_consensus_ns -
				     clock->longest.hold_ns - SLOW_ROTATIONS * clock->longest.rotation_ns;
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		real_check_node(judge, node)->has_new_ring = 0;
}

/* Does some node now reach two others that did not reach it, nor each other? */
static bool several_rings_meet(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		const uint64_t strangers =
			find_reach(judge, node) & ~real_check_node(judge, node)->reach & ~node_bit(node);
		const uint32_t first = strangers ? (uint32_t)__builtin_ctzll(strangers) : node;

		if (strangers & ~real_check_node(judge, first)->reach & ~node_bit(first))
			return true;
	}
	return false;
}

/* False: each node reaches the same nodes as before. */
static bool follow_reach(const struct judge *judge)
{
	const enum change_kind gain = several_rings_meet(judge) ? CHANGE_MERGE : CHANGE_GAIN;
	uint64_t lost = 0, gained = 0, left = 0;

	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		struct real_check_node *state = real_check_node(judge, node);
		uint64_t reach = find_reach(judge, node);

		lost |= state->reach & ~reach;
		gained |= reach & ~state->reach;
		left |= state->has_left && state->reach ? node_bit(node) : 0;
		state->reach = reach;
	}
	if (!lost && !gained)
		return false;
	if (gained)
		clock_of(judge)->gained_ns = judge->seen->time_ns;
	if ((lost && gained) || (left & (left - 1)) || judge->seen->kind == OBSERVE_NODE_RESUMED ||
	    real_checks(judge)->reload_is_pending)
		ring_clock_change(judge, CHANGE_MIXED);
	else
		ring_clock_change(judge, gained ? gain : left ? CHANGE_LEAVE : CHANGE_LOSS);
	return true;
}

/* Programs and devices are stopped before their daemon, which takes a time of its own. */
static void note_stops(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;
	const struct step *step = judge_step(judge, judge->seen->step);

	if (!step || (step->verb != VERB_STOP && step->verb != VERB_RESTART))
		return;
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		struct real_check_node *state = real_check_node(judge, node);

		if (!judge_node(judge, node)->up || (!step->located && !index_list_has(&step->nodes, node)))
			continue;
		if (clock_of(judge)->ordered_ns == NEVER_NS) /* its exit may be observed only after the limit */
			ring_clock_change(judge, CHANGE_MIXED);
		state->is_stopping = 1;
		state->has_left |= step->verb == VERB_STOP && state->reach && !scenario->program_count &&
				   !scenario->pacemaker && !scenario_has_server(scenario);
	}
}

/* A granted shutdown is a message. If it waits behind the workload's, the node leaves only with its leave message. */
static void note_queued_shutdowns(const struct judge *judge)
{
	for (uint32_t node = 0; judge->check->workload_at && node < judge->check->node_count; node++) {
		struct real_check_node *state = real_check_node(judge, node);

		if (state->has_left && state->exit_due_ns && state->totem.state != SRP_LEAVE &&
		    workload_node(judge, node)->stop_met_backlog) {
			state->has_left = 0;
			(void)follow_reach(judge);
		}
	}
}

static void expect_links_up(const struct judge *judge)
{
	struct ring_clock *clock = clock_of(judge);

	clock->links_up_ns = judge->seen->time_ns + clock->longest.link_up_ns + clock->longest.retransmit_ns;
}

static void note_links(const struct judge *judge)
{
	const struct step *step = judge_step(judge, judge->seen->step);
	struct ring_clock *clock = clock_of(judge);

	if (step && (step->verb == VERB_HEAL || step->link_mtu))
		clock->limits_size = step->verb != VERB_HEAL;
	if (step && step->verb == VERB_HEAL && (clock->cut_links || clock->link_delay_ns)) {
		if (clock->cut_links)
			expect_links_up(judge);
		clock->cut_links = 0;
		clock->link_delay_ns = 0;
		ring_clock_change(judge, CHANGE_MIXED);
	}
	if (!step || step->verb != VERB_LINK || !(step->link_has_number || link_needs_real_daemons(step)))
		return;
	if (step->link_has_latency)
		raise_to(&clock->link_delay_ns, step->link_latency_ns);
	if (step->link_has_number && step->link_has_up && !step->link_up)
		clock->cut_links |= 1u << step->link_number;
	ring_clock_change(judge, CHANGE_MIXED);
}

static bool another_node_is_stopping(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (node != judge->seen->node && real_check_node(judge, node)->is_stopping)
			return true;
	return false;
}

static void note_down(const struct judge *judge)
{
	struct real_check_node *state = real_check_node(judge, judge->seen->node);
	bool is_clean = judge->seen->kind == OBSERVE_NODE_DOWN && judge->seen->number == DOWN_STOP;
	bool was_paused = !state->reach && !state->has_left;

	if (judge->seen->kind == OBSERVE_NODE_REFUSED || (is_clean ? was_paused : state->has_left) ||
	    (judge->seen->kind == OBSERVE_NODE_DOWN && judge->seen->number == DOWN_ABORT) ||
	    another_node_is_stopping(judge))
		ring_clock_change(judge, CHANGE_MIXED);
	state->has_left = is_clean;
	(void)follow_reach(judge);
	state->has_left = state->is_stopping = 0;
}

static void note_setting(const struct judge *judge)
{
	struct ring_clock *clock = clock_of(judge);
	uint64_t token_ns = clock->shortest_token_ns;
	enum network_state network = assess_network(judge);

	/* The token is still held, and knet still pings, at the pace of the longer timeout. */
	if (network != clock->network || (token_ns != NEVER_NS && clock->shortest_token_ns < token_ns))
		ring_clock_change(judge, CHANGE_MIXED);
}

/* knet may take a link down for the heartbeats that were missed, although the node is back in the ring. */
static bool had_recent_outage(const struct judge *judge)
{
	const struct ring_timeouts *timeouts = &clock_of(judge)->longest;

	if (judge->seen->time_ns <= clock_of(judge)->gained_ns + timeouts->link_up_ns)
		return true;
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		const struct real_check_node *state = real_check_node(judge, node);

		if (state->reach && state->exit_ns &&
		    judge->seen->time_ns <= state->exit_ns + timeouts->token_ns + timeouts->link_up_ns)
			return true;
	}
	return false;
}

/* The links to a node that has stopped go down in any case, and explain no late ring. */
static bool is_link_to_leaver(const struct judge *judge)
{
	const uint32_t peer = judge_index(judge, judge->logged->peer);

	return clock_of(judge)->change == CHANGE_LEAVE && peer != NOBODY && !real_check_node(judge, peer)->reach;
}

static void note_log(const struct judge *judge)
{
	const struct real_check_node *state = real_check_node(judge, judge->seen->node);
	struct ring_clock *clock = clock_of(judge);
	const bool is_link_down = judge->logged->kind == DAEMON_LOG_LINK_DOWN;

	if (is_link_down && (had_recent_fault(judge) || (had_recent_outage(judge) && !is_link_to_leaver(judge))))
		ring_clock_change(judge, CHANGE_MIXED);
	/* A reload that slows the pings can take links down. That explains a late ring after another change. */
	if (is_link_down && state->settings.has_reloaded &&
	    judge->seen->time_ns <= real_checks(judge)->reload_ns + clock->longest.token_ns) {
		clock->reload_cut_ns = judge->seen->time_ns;
		expect_links_up(judge);
	}
	if (judge->logged->kind == DAEMON_LOG_PROCESS_PAUSE &&
	    (!state->resumed_ns || judge->seen->time_ns > state->resumed_ns + clock->longest.token_ns))
		clock->false_pause_ns = judge->seen->time_ns;
}

/* ---- order ---- */

bool cluster_has_device(const struct judge *judge)
{
	for (uint32_t i = 0; i <= judge->check->step && i < judge->scenario->step_count; i++)
		if (judge->scenario->steps[i].verb == VERB_QDEVICE_REGISTER)
			return true;
	return scenario_has_server(judge->scenario) || real_checks(judge)->saw_device;
}

static bool totem_has_ring(const struct judge *judge, uint32_t node)
{
	const struct real_check_node *state = real_check_node(judge, node);

	return state->totem.state == SRP_OPERATIONAL && state->totem.members == state->reach;
}

uint32_t ring_clock_straggler(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		const struct real_check_node *state = real_check_node(judge, node);
		const struct seen_node *seen = judge_node(judge, node);

		if (!state->reach)
			continue;
		if (!seen->up || seen->in_sync || ring_members(judge, node) != state->reach ||
		    !judge_same_ring(judge, node, (uint32_t)__builtin_ctzll(state->reach)) ||
		    (real_checks(judge)->has_packets &&
		     !(totem_has_ring(judge, node) && ring_equal(state->totem.ring, seen->ring))))
			return node;
	}
	return NOBODY;
}

uint64_t ring_clock_hold_ns(const struct judge *judge)
{
	uint64_t hold_ns = 0;

	for (uint32_t node = 0; node < judge->check->node_count && cluster_has_device(judge); node++) {
		if (real_check_node(judge, node)->reach && !totem_has_ring(judge, node))
			return 0;
		raise_to(&hold_ns, twins_look(judge, node)->device_sync_timeout_ms * SCENARIO_MS);
	}
	/* The sync then resumes with the next token. */
	return hold_ns ? longest_with_drift(judge->scenario, hold_ns) + clock_of(judge)->longest.token_ns : 0;
}

static void follow_order(const struct judge *judge)
{
	struct ring_clock *clock = clock_of(judge);

	if (ring_clock_straggler(judge) != NOBODY)
		clock->ordered_ns = clock->stable_ns = NEVER_NS;
	else if (clock->ordered_ns == NEVER_NS)
		clock->ordered_ns = judge->seen->time_ns;
}

/* Packets that the network has delayed may still arrive, and knet may still take a link down for an earlier outage. */
static void note_delivery(const struct judge *judge)
{
	struct ring_clock *clock = clock_of(judge);
	const struct ring_timeouts *timeouts = &clock->longest;

	clock->has_timed_out = judge->seen->number == SRP_TIMEOUT;
	clock->is_restless = judge->seen->context != 0;
	if (clock->has_timed_out || clock->ordered_ns == NEVER_NS || clock->stable_ns != NEVER_NS)
		return;
	clock->stable_ns = later(judge->seen->time_ns, clock->late_ns ? clock->late_ns + forming_ns(timeouts) : 0);
	if (clock->change == CHANGE_MIXED && timeouts->link_up_ns)
		raise_to(&clock->stable_ns, clock->ordered_ns + timeouts->token_ns + timeouts->link_up_ns);
}

uint64_t observed_members(const struct judge *judge)
{
	uint64_t members = 0;

	for (uint32_t i = 0; i < judge->seen->count; i++)
		members |= nodeid_bit(judge, judge->seen->nodes[i]);
	return members;
}

/* What the packets have shown so far is incomplete. */
static void forget_packets(const struct judge *judge)
{
	struct verdict verdict;

	real_checks(judge)->has_packets = 0;
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		real_check_node(judge, node)->totem = (struct totem_state){0};
	if (!judge_warning(judge, &verdict, WARNING_NO_PACKETS, judge->scenario->at))
		return;
	say(verdict.came, "votesim cannot decode this build's totem packets, so ring-in-time, leave-at-once, "
			  "ring-has-cause, one-token and no-storm are not checked");
	warning_report(judge, &verdict,
		       "votesim knows version 3 of totem's protocol; to do without these rules, add the tag "
		       "undecoded-packets");
}

static void note_totem(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct real_check_node *node;

	if (seen->number == SRP_UNDECODED) {
		forget_packets(judge);
		return;
	}
	if (seen->number >= SRP_DELIVERED) {
		note_delivery(judge);
		return;
	}
	node = real_check_node(judge, seen->node);
	real_checks(judge)->has_packets = 1;
	node->has_left |= seen->number == SRP_LEAVE && node->reach && judge_node(judge, seen->node)->up;
	(void)follow_reach(judge);
	if (seen->number == SRP_GATHER && node->reach && clock_of(judge)->ordered_ns != NEVER_NS)
		ring_clock_change(judge, CHANGE_MIXED);
	if (seen->number == SRP_GATHER)
		node->totem.lost_recovery = node->totem.state == SRP_RECOVERY;
	if (seen->number == SRP_RECOVERY)
		node->totem = (struct totem_state){seen->ring, observed_members(judge),
						   .lost_recovery = node->totem.lost_recovery};
	if (seen->number <= SRP_LEAVE)
		node->totem.state = (uint32_t)seen->number;
}

void ring_clock_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	switch (seen->kind) {
	case OBSERVE_STEP_BEGIN:
		note_stops(judge);
		note_links(judge);
		(void)follow_reach(judge);
		break;
	case OBSERVE_REACH: /* a path may also have changed its latency, or one of its links */
		if (seen->node < judge->check->node_count)
			clock_of(judge)->lost_addresses = (uint32_t)seen->number;
		if (!follow_reach(judge))
			ring_clock_change(judge, CHANGE_MIXED);
		break;
	case OBSERVE_NODE_DOWN:
	case OBSERVE_NODE_REFUSED:
		note_down(judge);
		break;
	case OBSERVE_NODE_RESUMED:
		real_check_node(judge, seen->node)->resumed_ns = seen->time_ns;
		(void)follow_reach(judge);
		break;
	case OBSERVE_RING:
		(void)follow_reach(judge);
		real_check_node(judge, seen->node)->has_new_ring = 1;
		break;
	case OBSERVE_NODE_UP:
	case OBSERVE_SETTING:
		(void)follow_reach(judge);
		note_setting(judge);
		break;
	case OBSERVE_WORKLOAD:
	case OBSERVE_ADMIN_CALL:
		note_queued_shutdowns(judge);
		break;
	case OBSERVE_TOTEM:
		note_totem(judge);
		break;
	case OBSERVE_PACKET_FAULT:
		ring_clock_fault(judge, (enum packet_fate)seen->number);
		break;
	case OBSERVE_LOG: /* the first sign of a start */
		if (seen->node < judge->check->node_count && !judge_node(judge, seen->node)->up)
			(void)follow_reach(judge);
		if (seen->node < judge->check->node_count)
			note_log(judge);
		break;
	case OBSERVE_NODE_PAUSED:
	case OBSERVE_POWER_LOST:
	case OBSERVE_ACTIVATED:
		(void)follow_reach(judge);
		break;
	default:
		return;
	}
	follow_order(judge);
}

bool has_lasting_one_way_path(const struct judge *judge)
{
	const struct world_view *view = judge->view;

	for (uint32_t from = 0; from < judge->check->node_count; from++)
		for (uint32_t to = 0; to < judge->check->node_count; to++)
			if (real_check_node(judge, from)->reach && real_check_node(judge, to)->reach &&
			    !real_check_node(judge, from)->settings.uses_knet &&
			    view->way(view->world, from, to).is_open && !view->way(view->world, to, from).is_open)
				return true;
	return false;
}
