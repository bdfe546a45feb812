/* When the rings of real daemons form, and what they are called. ring_clock.c has the limits. */

#include "sim/judge/real/exemptions.h"
#include "sim/judge/real/real_checks.h"
#include "sim/judge/real/workload/workload_checks.h"
#include "sim/world/real/daemon_spin.h"

#define FAST_NETWORK_NS (10 * SCENARIO_MS)
#define IDLE_SPIN_MS 250u
#define INPUT_SPIN_MS 5000u /* flow control leaves requests unread while the queue of the ring is full */

static bool has_sound_network(const struct judge *judge)
{
	return real_checks(judge)->has_packets && real_checks(judge)->clock.network == NETWORK_SOUND;
}

static uint64_t since_change_ms(const struct judge *judge, uint64_t time_ns)
{
	return (time_ns - real_checks(judge)->clock.change_ns) / SCENARIO_MS;
}

/* ---- ring-in-time, leave-at-once ---- */

/* False: it was waived. */
static bool report_straggler(const struct judge *judge, enum rule_number rule, uint32_t node)
{
	static const char *const changes[] = {
		[CHANGE_LEAVE] = "a clean stop",
		[CHANGE_LOSS] = "a failure",
		[CHANGE_GAIN] = "a start or a repair",
		[CHANGE_MERGE] = "a merge of several rings",
		[CHANGE_MIXED] = "the last of several changes",
	};
	const struct seen_node *seen = judge_node(judge, node);
	struct verdict verdict;

	if (!judge_breach(judge, &verdict, rule, NOBODY, NOBODY))
		return true;
	verdict.node = node;
	verdict.check = CHECK_SYNC_DEADLINE;
	verdict.variant = seen->in_sync;
	say(verdict.expected, "at most ");
	say_seconds(verdict.expected, (ring_clock_limit_ns(judge) + ring_clock_hold_ns(judge)) / SCENARIO_MS);
	say(verdict.expected, " after %s, node " NODE_ID " has finished the sync of a ring with members ",
	    changes[real_checks(judge)->clock.change], judge_id(judge, node));
	say_set(verdict.expected, judge, &real_check_node(judge, node)->reach);
	say(verdict.came, "after ");
	say_seconds(verdict.came, since_change_ms(judge, judge->seen->time_ns));
	say(verdict.came,
	    seen->in_sync ? " it is still in the sync of a ring with members " : " its members are still ");
	say_set(verdict.came, judge, judge_ring(judge, node));
	return judge_tell(judge, &verdict);
}

static void check_deadline(const struct judge *judge)
{
	struct ring_clock *clock = &real_checks(judge)->clock;
	enum rule_number rule = clock->change == CHANGE_LEAVE ? RULE_LEAVE_AT_ONCE : RULE_RING_IN_TIME;
	uint32_t straggler;

	if (clock->ordered_ns != NEVER_NS || clock->is_reported || !clock->longest.token_ns)
		return;
	if (judge->seen->kind == OBSERVE_ACTIVATED && has_sound_network(judge))
		judge_exercise(judge, rule);
	if (judge->seen->time_ns <= clock->change_ns + ring_clock_limit_ns(judge) + ring_clock_hold_ns(judge))
		return;
	clock->is_reported = 1;
	if (check_is_waived(judge, CHECK_RING_DEADLINE))
		return;
	straggler = ring_clock_straggler(judge);
	if (straggler != NOBODY && !report_straggler(judge, rule, straggler))
		ring_clock_change(judge, CHANGE_MIXED);
}

/* The first running daemon, if none of them serves clients. Otherwise NOBODY. */
static uint32_t first_of_unready_daemons(const struct judge *judge)
{
	uint32_t waiting = NOBODY;

	for (uint32_t node = judge->check->node_count; node-- > 0;) {
		if (judge_node(judge, node)->up)
			return NOBODY;
		if (real_check_node(judge, node)->reach)
			waiting = node;
	}
	return waiting;
}

/* The deadline follows from the settings that the daemons report, so it cannot expire if none ever answers. */
static void check_some_daemon_serves(const struct judge *judge)
{
	uint32_t waiting = first_of_unready_daemons(judge);
	struct verdict verdict;

	if (real_checks(judge)->has_had_fault || judge->scenario->network.latency_ns > FAST_NETWORK_NS)
		return;
	if (waiting == NOBODY || !judge_breach(judge, &verdict, RULE_RING_IN_TIME, waiting, NOBODY))
		return;
	say(verdict.expected, "node " NODE_ID " forms its first ring and serves clients", judge_id(judge, waiting));
	say(verdict.came, "after ");
	say_seconds(verdict.came, since_change_ms(judge, judge->seen->time_ns));
	say(verdict.came, " its daemon is running, but no daemon accepts a connection");
	judge_tell(judge, &verdict);
}

/* ---- ring-has-cause ---- */

/* A start or a stop that has not been observed yet. */
static bool change_is_under_way(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->is_stopping ||
		    (!real_check_node(judge, node)->reach && judge->view->reaches(judge->view->world, node, node)))
			return true;
	return false;
}

static bool begin_needless_ring(const struct judge *judge, struct verdict *verdict, bool is_early)
{
	if (!real_check_node(judge, judge->seen->node)->reach || change_is_under_way(judge) ||
	    check_is_waived(judge, CHECK_RING_CAUSE) ||
	    !judge_breach(judge, verdict, RULE_RING_HAS_CAUSE, NOBODY, NOBODY))
		return false;
	verdict->node = judge->seen->node;
	verdict->check = CHECK_RING_CAUSE;
	verdict->variant = is_early;
	say(verdict->expected, "node " NODE_ID " keeps its ring", judge_id(judge, verdict->node));
	say_seconds(verdict->came, since_change_ms(judge, judge->seen->time_ns));
	return true;
}

static void check_gather_has_cause(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct verdict verdict;

	if (seen->time_ns < real_checks(judge)->clock.stable_ns || network_explains_gather(judge, seen->context) ||
	    !begin_needless_ring(judge, &verdict, false))
		return;
	say(verdict.expected, ", because no node and no path has changed");
	say(verdict.came, " after the last change it gathers for a new one%s%.200s", seen->text ? ": " : "",
	    seen->text ? seen->text : "");
	judge_tell(judge, &verdict);
}

static void check_ring_is_not_early(const struct judge *judge)
{
	const uint64_t earliest_ns = real_checks(judge)->clock.earliest_ns, members = observed_members(judge);
	struct verdict verdict;

	if (judge->seen->time_ns >= earliest_ns || !begin_needless_ring(judge, &verdict, true))
		return;
	say(verdict.expected, " for at least ");
	say_seconds(verdict.expected, since_change_ms(judge, earliest_ns));
	say(verdict.expected, " after a failure, until its token and consensus timeouts have expired");
	say(verdict.came, " after the last change it forms a new ring with members ");
	say_set(verdict.came, judge, &members);
	judge_tell(judge, &verdict);
	ring_clock_change(judge, CHANGE_MIXED);
}

/* ---- one-token ---- */

/*
 * A timer may resend the first token, also one that is left from the previous ring. A daemon runs expired timers when a
 * packet wakes it, so that can look like an answer to a copy of the commit token. But no timer expires unless time passes.
 */
static void check_token_start(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct real_check_node *node = real_check_node(judge, seen->node);
	const bool may_be_resent = seen->context == 1 && seen->time_ns > node->totem.token_start_ns;
	struct verdict verdict;

	node->totem.token_start_ns = seen->time_ns;
	judge_exercise(judge, RULE_ONE_TOKEN);
	if (!seen->context || may_be_resent || !judge_breach(judge, &verdict, RULE_ONE_TOKEN, NOBODY, NOBODY))
		return;
	verdict.node = seen->node;
	say(verdict.expected, "node " NODE_ID " starts one token for ", judge_id(judge, seen->node));
	say_ring_id(verdict.expected, seen->ring);
	say(verdict.came, "it starts another when the commit token returns again");
	judge_tell(judge, &verdict);
}

/* ---- no-spin ---- */

static void check_spin(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	/* A daemon also polls until a client that is behind has room for its callbacks. */
	uint64_t limit_ms = seen->context || workload_has_backlog(judge)
				    ? INPUT_SPIN_MS + workload_sending_ns(judge, seen->node) / SCENARIO_MS
				    : IDLE_SPIN_MS;
	struct verdict verdict;

	if (seen->number < limit_ms || check_is_waived(judge, CHECK_SPIN) ||
	    seen->time_ns < real_checks(judge)->clock.ordered_ns + limit_ms * SCENARIO_MS ||
	    seen->time_ns < real_checks(judge)->clock.last_fault_ns + limit_ms * SCENARIO_MS ||
	    !judge_breach(judge, &verdict, RULE_NO_SPIN, seen->node, NOBODY))
		return;
	say(verdict.expected, "the daemon of node " NODE_ID " sleeps when it has nothing to do",
	    judge_id(judge, seen->node));
	say(verdict.came, "it has been polling for ");
	say_seconds(verdict.came, seen->number);
	say(verdict.came, seen->context ? " without reading its input" : " without any input");
	judge_tell(judge, &verdict);
}

static void check_exit_spin(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct verdict verdict;

	real_check_node(judge, seen->node)->exit_spin_ns = seen->time_ns;
	if (seen->context != SPINS_UNTIL_KILLED)
		return;
	ring_clock_change(judge, CHANGE_MIXED);
	judge_begin_breach(judge, &verdict, RULE_NO_SPIN, seen->node);
	verdict.variant = SPIN_HANGS_EXIT;
	say(verdict.expected, "the daemon of node " NODE_ID " exits when it has unloaded its services",
	    judge_id(judge, seen->node));
	say(verdict.came, "it has been spinning for ");
	say_seconds(verdict.came, seen->number);
	say(verdict.came, ", so it was killed");
	judge_tell(judge, &verdict);
}

/* ---- I8: ring ids ---- */

static void check_id_is_unique(const struct judge *judge)
{
	struct real_checks *checks = real_checks(judge);
	const struct observation *seen = judge->seen;
	uint64_t members = observed_members(judge);
	struct verdict verdict;

	for (uint32_t i = 0; i < checks->ring_count && i < RINGS_KEPT; i++) {
		if (!ring_equal(checks->rings[i].id, seen->ring))
			continue;
		if (checks->rings[i].members == members || check_is_waived(judge, CHECK_RING_ID_REUSE) ||
		    !judge_breach(judge, &verdict, RULE_I8, seen->node, NOBODY))
			return;
		verdict.check = CHECK_RING_ID_REUSE;
		say(verdict.expected, "ring %u.%llu keeps its members ", seen->ring.nodeid,
		    (unsigned long long)seen->ring.seq);
		say_set(verdict.expected, judge, &checks->rings[i].members);
		say(verdict.came, "node " NODE_ID " uses this id for members ", judge_id(judge, seen->node));
		say_set(verdict.came, judge, &members);
		judge_tell(judge, &verdict);
		return;
	}
	checks->rings[checks->ring_count % RINGS_KEPT].id = seen->ring;
	checks->rings[checks->ring_count++ % RINGS_KEPT].members = members;
}

/* The other rules take the members from the monitor, and would blame totem for a wrong list. */
static void check_nodelist_matches_packets(const struct judge *judge)
{
	const struct totem_state *totem = &real_check_node(judge, judge->seen->node)->totem;
	const uint64_t members = observed_members(judge);
	struct verdict verdict;

	if (!totem->members || !ring_equal(totem->ring, judge->seen->ring))
		return;
	judge_exercise(judge, RULE_NODELIST);
	if (members == totem->members || !judge_breach(judge, &verdict, RULE_NODELIST, NOBODY, NOBODY))
		return;
	verdict.node = judge->seen->node;
	say(verdict.expected, "the nodelist callback of votequorum_dispatch has the members of totem's ring: ");
	say_set(verdict.expected, judge, &totem->members);
	say(verdict.came, "members ");
	say_set(verdict.came, judge, &members);
	judge_tell(judge, &verdict);
}

/* The log also has the rings that no client sees: the first after a start, and those whose sync is interrupted. */
static void check_logged_ring(const struct judge *judge)
{
	struct real_check_node *node = real_check_node(judge, judge->seen->node);
	const uint32_t seq = (uint32_t)judge->logged->ring.seq;
	struct verdict verdict;

	if (judge->logged->kind == DAEMON_LOG_SYNC_COMPLETED)
		node->logs_sync = 0;
	if (judge->logged->kind == DAEMON_LOG_STARTING)
		node->has_exited = 0;
	if (!judge->logged->has_ring_id)
		return;
	if (seq <= node->logged_seq && !check_is_waived(judge, CHECK_RING_ID_ORDER) &&
	    judge_breach(judge, &verdict, RULE_I8, judge->seen->node, NOBODY)) {
		verdict.check = CHECK_RING_ID_ORDER;
		say(verdict.expected, "a ring sequence above %llu", (unsigned long long)node->logged_seq);
		say(verdict.came, "it logs a ring with sequence %u", seq);
		judge_tell(judge, &verdict);
	}
	node->logged_seq = seq;
	if (node->has_exited) /* a daemon that shuts down closes its clients first, and may still join a ring */
		return;
	ring_transitions_new_ring(judge, judge->logged->ring);
	node->aborted_sync |= node->logs_sync;
	node->logs_sync = 1;
	node->sync_began_ns = judge->seen->time_ns;
	if (real_checks(judge)->has_settings)
		inert_effect(judge, EFFECT_RING);
}

static void forget_daemon(const struct judge *judge, uint32_t node)
{
	real_check_node(judge, node)->exit_ns = judge->seen->time_ns;
	real_check_node(judge, node)->has_exited = 1;
	real_check_node(judge, node)->logs_sync = real_check_node(judge, node)->aborted_sync = 0;
	real_check_node(judge, node)->ghost_causes = 0;
	real_check_node(judge, node)->transition = (struct ring_transition){0};
	if (!judge_node(judge, node)->wiped)
		return;
	real_check_node(judge, node)->logged_seq = 0;
	real_checks(judge)->ring_count = 0;
}

static void forget_wiped_disks(const struct judge *judge)
{
	const struct step *step = judge_step(judge, judge->seen->step);

	for (uint32_t i = 0; step && step_loses_ring_id(judge->scenario, step) && i < step->nodes.count; i++) {
		real_check_node(judge, step->nodes.index[i])->logged_seq = 0;
		real_checks(judge)->ring_count = 0;
	}
}

void ring_rules_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	check_deadline(judge);
	if (seen->kind == OBSERVE_STEP_BEGIN)
		forget_wiped_disks(judge);
	if (seen->node >= judge->check->node_count)
		return;
	if (seen->kind == OBSERVE_RING) {
		check_ring_is_not_early(judge);
		check_id_is_unique(judge);
		check_nodelist_matches_packets(judge);
		real_check_node(judge, seen->node)->previous_members = ring_members(judge, seen->node);
	} else if (seen->kind == OBSERVE_TOTEM && seen->number == SRP_GATHER) {
		check_gather_has_cause(judge);
	} else if (seen->kind == OBSERVE_TOTEM && seen->number == SRP_TOKEN_START) {
		check_token_start(judge);
	} else if (seen->kind == OBSERVE_LOG) {
		check_logged_ring(judge);
	} else if (seen->kind == OBSERVE_NODE_UP) {
		real_check_node(judge, seen->node)->has_exited = 0;
	} else if (seen->kind == OBSERVE_SPIN && seen->context >= SPINS_AT_EXIT) {
		check_exit_spin(judge);
	} else if (seen->kind == OBSERVE_SPIN) {
		check_spin(judge);
	} else if (seen->kind == OBSERVE_NODE_DOWN || seen->kind == OBSERVE_NODE_REFUSED) {
		forget_daemon(judge, seen->node);
	}
}

/* ---- one-ring ---- */

/* Do the nodes reach each other and the same other nodes? Then they must form one ring. */
static bool have_same_reach(const struct judge *judge, uint32_t one, uint32_t other)
{
	const struct world_view *view = judge->view;

	if (!view->reaches(view->world, one, other))
		return false;
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (view->reaches(view->world, one, i) != view->reaches(view->world, other, i))
			return false;
	return true;
}

static void check_same_ring(const struct judge *judge, uint32_t one, uint32_t other)
{
	struct verdict verdict;

	if (!have_same_reach(judge, one, other))
		return;
	judge_exercise(judge, RULE_ONE_RING);
	if (judge_same_ring(judge, one, other) || !judge_breach(judge, &verdict, RULE_ONE_RING, one, NOBODY))
		return;
	say(verdict.expected, "nodes " NODE_ID " and " NODE_ID " hear each other, and come to one ring",
	    judge->scenario->nodes[one].nodeid, judge->scenario->nodes[other].nodeid);
	say(verdict.came, "they are on rings %u.%llu and %u.%llu", judge_node(judge, one)->ring.nodeid,
	    (unsigned long long)judge_node(judge, one)->ring.seq, judge_node(judge, other)->ring.nodeid,
	    (unsigned long long)judge_node(judge, other)->ring.seq);
	judge_tell(judge, &verdict);
}

static bool is_on_a_ring(const struct judge *judge, uint32_t node)
{
	const struct seen_node *seen = judge_node(judge, node);

	return seen->up && !seen->paused && seen->rings;
}

bool rings_keep_forming(const struct judge *judge, uint32_t node)
{
	return judge->check->real_at && real_checks(judge)->has_settings &&
	       real_checks(judge)->clock.network != NETWORK_SOUND && real_check_node(judge, node)->logs_sync &&
	       real_check_node(judge, node)->aborted_sync;
}

/* What is not checked is reported, once for each run. */
static void note_unsettled_rings(const struct judge *judge)
{
	struct real_checks *checks = real_checks(judge);
	const char *note = NULL;

	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (rings_keep_forming(judge, node))
			note = "rings keep forming without finishing their sync, so votequorum's answers are stale";
	if (messages_are_held_up(judge))
		note = "lost packets or a backlog keep the rings from delivering all messages, so rings and quorum "
		       "are not checked at the end of this step";
	if (checks->has_settings && checks->clock.network == NETWORK_SLOW)
		note = "the token cannot safely rotate within the timeouts of these nodes and paths, so rings and "
		       "quorum are not checked";
	if (!checks->has_settings && first_of_unready_daemons(judge) != NOBODY)
		note = "no daemon has accepted a connection yet, so rings and quorum are not checked";
	if (!note || checks->is_stale_noted)
		return;
	checks->is_stale_noted = 1;
	judge_note(judge, VERDICT_REMARK, judge->seen->step, "", note);
}

void ring_rules_settled(const struct judge *judge)
{
	const struct real_checks *checks = real_checks(judge);

	check_some_daemon_serves(judge);
	if (has_sound_network(judge) && judge->seen->time_ns >= checks->clock.stable_ns) {
		judge_exercise(judge, RULE_NO_SPIN);
		judge_exercise(judge, RULE_RING_HAS_CAUSE);
	}
	note_unsettled_rings(judge);
	if (check_is_waived(judge, CHECK_SETTLED_RINGS))
		return;
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		for (uint32_t k = i + 1; k < judge->check->node_count && is_on_a_ring(judge, i); k++)
			if (is_on_a_ring(judge, k))
				check_same_ring(judge, i, k);
}
