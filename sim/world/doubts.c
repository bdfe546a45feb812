#include "sim/world/doubts.h"

#include "sim/base/ensure.h"
#include "sim/world/core_ops.h"
#include "sim/world/qnetd/qdevice.h"
#include "sim/world/time_windows.h"
#include "sim/world/totem/knet_links.h"

#define BIT(cut_kind) (1u << (cut_kind))

/*
 * Trials do not replace tangled-cut, vote-in-sync and lms-in-change: real daemons fail expectations that only these warn of.
 * See seeds 3000069 and 3000070 of harness.conform.links; with lms in every cluster, 4000043 and 4000116.
 */
const struct doubt_text doubt_texts[DOUBT_COUNT] = {
	[DOUBT_PARTIAL_CUT] = {"partial-cut", "a node reaches two others that do not reach each other",
			       "either can be left out, and the others may never finish their sync"},
	[DOUBT_ONE_WAY_CUT] = {"one-way-cut", "some nodes hear a node and others do not",
			       "the others may or may not form a ring without it"},
	[DOUBT_INTERRUPTED_RINGS] = {"interrupted-rings",
				     "a fault comes while a cut makes rings form again and again",
				     "any node can be left alone for a moment"},
	[DOUBT_OUTAGE_NEAR_LIMIT] = {"outage-near-limit",
				     "an outage is about as long as the longest that a node survives",
				     "the node may stay a member, or any node can be dropped for a moment"},
	[DOUBT_OUTAGE_NEAR_TOKEN] = {"outage-near-token", "an outage is about as long as the token timeout",
				     "the same members may or may not form a new ring"},
	[DOUBT_OUTAGE_IN_MERGE] = {"outage-in-merge", "an outage ends while partitions merge",
				   "any node can be dropped for a moment"},
	[DOUBT_LATE_FAILOVER] = {"late-failover", "knet may notice a failed link only after the token timeout",
				 "any node can be dropped until all use the next link"},
	[DOUBT_PING_TIMERS] = {"ping-timers",
			       "a reload changes knet's ping timers so much that working links can go down",
			       "any node can be dropped for a moment"},
	[DOUBT_CHANGED_SIDES] = {"changed-sides", "a node moves straight to another partition",
				 "it and that partition may first form separate rings"},
	[DOUBT_REJOIN] = {"rejoin", "a node resumes after the others have dropped it",
			  "it may or may not first form a ring alone"},
	[DOUBT_SERVER_RETURNS] = {"server-returns", "several partitions reconnect to qnetd at once",
				  "the first to reach it gets the vote"},
	[DOUBT_VOTE_ORDER] = {"vote-order", "votes change while the members of a ring expect different totals",
			      "a node that loses quorum first may adopt another's total"},
	[DOUBT_SHORT_RING] = {"short-ring", "a short-lived ring waits for a device that has no server",
			      "its sync may or may not end before the next ring"},
	[DOUBT_SYNC_ORDER] = {"sync-order", "nodes that expect different totals form a ring",
			      "the number and order of expected_votes callbacks vary"},
	[DOUBT_LINKS_COME_UP] = {"links-come-up",
				 "another change comes just when knet's links to a joining node come up",
				 "the node may join before or after it"},
	[DOUBT_LOSS_IN_JOIN] =
		{"loss-in-join", "knet's links to a joining node come up while a member is being lost",
		 "the others may first form a ring without either, after up to three consensus timeouts"},
	[DOUBT_LOST_PING] = {"lost-ping", "a short outage may cover one of knet's pings",
			     "the link may go down, and the same members then form a new ring"},
	[DOUBT_TOKEN_IN_SOCKET] = {"token-in-socket", "a lone node is paused for longer than the token timeout",
				   "it may find the token when it resumes, and keep its ring"},
	[DOUBT_LOSS_IN_RESUME] = {"loss-in-resume",
				  "with knet, a node resumes while it or its ring waits for a silent member",
				  "the others may give up either, after one consensus timeout or several"},
	[DOUBT_START_IN_LOSS] = {"start-in-loss",
				 "with udpu, a node starts while the others wait for a silent member",
				 "they may first form a ring without either, after several consensus timeouts"},
	[DOUBT_CHANGE_IN_WINDOW] = {"change-in-window", "another change falls into that window",
				    "it may come before or after that event"},
	[DOUBT_STEP_IN_WINDOW] = {"step-in-window", "a step begins or ends in that window",
				  "that event may fall into either step"},
	[DOUBT_DEADLINE_IN_WINDOW] = {"deadline-in-window", "a deadline falls into that window",
				      "that event may come before or after it"},
	[DOUBT_TANGLED_CUT] = {"tangled-cut",
			       "a partial cut meets packet loss, other cuts, or a ring that has to form across it",
			       "any nodes that reach each other can end up together"},
	[DOUBT_OUTAGE_AT_LIMIT] = {"outage-at-limit", "with udpu, a node starts just when the others give it up",
				   "they may first form a ring without it, and it may form none alone"},
	[DOUBT_RELOAD_IN_SYNC] = {"reload-in-sync", "a reload comes while a cut makes rings form again and again",
				  "any node may refuse it"},
	[DOUBT_VOTE_IN_SYNC] = {"vote-in-sync",
				"a one-way cut makes rings form again and again, and each asks qnetd anew",
				"any of them may have the vote, or report a stale quorum"},
	[DOUBT_LMS_ORDER] = {"lms-order",
			     "lms compares a new ring with the old rings of devices that have not reported yet",
			     "any node can be refused the vote for a moment"},
	[DOUBT_LMS_IN_CHANGE] =
		{"lms-in-change",
		 "several rings change while they compete for the vote of lms, or qnetd fails in a sync",
		 "any node can be refused the vote for a moment"},
	[DOUBT_QUICK_RESTART] = {"quick-restart", "a daemon dies just after it has joined, and starts again at once",
				 "its peers can ignore it for several rounds of timeouts"},
	[DOUBT_RELISTED_NODE] = {"relisted-node",
				 "a running node was removed in another partition, and is listed again",
				 "it may rejoin, or make the others form a new ring"},
};

static bool node_info(const struct world *world, uint32_t node, struct vq_info *info)
{
	return node_active(world, node) && world->passive_view.getinfo(world, node, 0, info) == VQ_OK;
}

/* ---- cuts ---- */

/* A bit for each enum cut_kind that an active node is under. */
static uint32_t cuts_in_effect(const struct world *world)
{
	uint32_t kinds = 0;

	for (uint32_t node = 0; world->links_at && node < world->node_count; node++)
		if (node_active(world, node))
			kinds |= BIT(node_of(world, node)->cut.kind);
	return kinds & ~BIT(CUT_NONE);
}

/* ---- the quorum server ---- */

static bool is_served(const struct world *world, uint32_t node)
{
	return node_active(world, node) && device_of(world, node)->way >= WAY_OPEN;
}

/* Has one ring the vote, while another asks for it? */
static bool lms_has_rivals(const struct world *world)
{
	uint32_t winner = 0;

	while (winner < world->node_count &&
	       !(is_served(world, winner) && device_of(world, winner)->holds == QNETD_ACK))
		winner++;
	for (uint32_t node = 0; winner < world->node_count && node < world->node_count; node++)
		if (is_served(world, node) && node_of(world, node)->ring != node_of(world, winner)->ring)
			return device_of(world, node)->algorithm == QNETD_LMS;
	return false;
}

/* Each device then releases the sync when it gives the server up, and a node may count the old vote of another's. */
static bool loses_lms_in_sync(const struct world *world, const struct step *action)
{
	for (uint32_t node = 0; action->server && action->verb == VERB_CRASH && node < world->node_count; node++)
		if (is_served(world, node) && device_of(world, node)->algorithm == QNETD_LMS &&
		    world->core_ops->holds_sync(world, node))
			return true;
	return false;
}

/* The two sides then report their rings at different times. */
static bool cuts_one_way(const struct step *step)
{
	return step->verb == VERB_LINK && step->link_has_up && !step->link_up && !step->both_ways && !step->server;
}

/* The trials then cover it: see race_for_report_order(). */
static bool changes_one_ring(const struct world *world, const struct step *action)
{
	return world_at_rest(world) && !cuts_in_effect(world) &&
	       (action->verb == VERB_HEAL || (action->verb <= VERB_CRASH && action->nodes.count == 1));
}

/* ---- beginnings ---- */

static bool silences_node(const struct step *action)
{
	return action->verb == VERB_CRASH || action->verb == VERB_PARTITION;
}

/* Does the step silence a member of a ring in which a resumed node still waits for its links? */
static bool loses_in_resume(const struct world *world, const struct step *action)
{
	if (!world->knet || action->server || !silences_node(action) || !knet_links_block_any(world))
		return false;
	for (uint32_t node = 0; node < world->node_count; node++)
		for (uint32_t other = 0; knet_resumed_ns(world, node) && other < world->node_count; other++)
			if (knet_links_await(world, node, other) &&
			    node_of(world, node)->ring == node_of(world, other)->ring &&
			    (action->verb == VERB_PARTITION || index_list_has(&action->nodes, other)))
				return true;
	return false;
}

/* Does the node's ring have a member that has fallen silent without a goodbye, other than these? */
static bool awaits_silent_member(const struct world *world, uint32_t node, const struct index_list *returning)
{
	const uint32_t slot = node_of(world, node)->ring;

	for (uint32_t i = 0; node_active(world, node) && i < ring_of(world, slot)->member_count; i++) {
		const uint32_t member = ring_members(world, slot)[i];
		const struct node_state *state = node_of(world, member);

		if ((!node_active(world, member) || state->group != node_of(world, node)->group) &&
		    state->leaving != LEFT && !index_list_has(returning, member))
			return true;
	}
	return false;
}

/* Does a node resume into a ring that others still gather for, or that it was gathering for itself? */
static bool resumes_in_loss(const struct world *world, const struct step *action)
{
	for (uint32_t i = 0; world->knet && action->verb == VERB_RESUME && i < action->nodes.count; i++) {
		const struct node_state *resumed = node_of(world, action->nodes.index[i]);

		if (resumed->paused && knet_was_paused_in_gather(world, action->nodes.index[i]))
			return true;
		for (uint32_t node = 0; resumed->paused && node < world->node_count; node++)
			if (node_of(world, node)->ring == resumed->ring &&
			    node_of(world, node)->group == resumed->group &&
			    awaits_silent_member(world, node, &action->nodes))
				return true;
	}
	return false;
}

/* With udpu: does a node start while some ring waits for a silent member, other than these? */
static bool starts_in_loss(const struct world *world, const struct step *action, const struct index_list *returning)
{
	if (world->knet || action->verb != VERB_START || !action->nodes.count || state_of(world)->form_ns == NEVER_NS)
		return false;
	for (uint32_t node = 0; node < world->node_count; node++)
		if (awaits_silent_member(world, node, returning))
			return true;
	return false;
}

/*
 * A real daemon needs a moment before it calls the others, who may give it up meanwhile. A cut or a pause that ends at that
 * timeout needs no such doubt, because the ends of WINDOW_LOSS are its outcomes (reports/results/conformance.md).
 */
static bool starts_at_limit(const struct world *world, const struct step *action)
{
	const struct state *state = state_of(world);

	return starts_in_loss(world, action, &(struct index_list){0}) &&
	       state->form_ns - state->now_ns < daemon_times(world, 0).hold_ms * SCENARIO_MS;
}

void doubts_before_action(struct world *world, const struct step *action)
{
	struct races *races = &state_of(world)->races;

	if (starts_at_limit(world, action))
		doubt_passes(world, DOUBT_OUTAGE_AT_LIMIT);
	if (devices(world) && loses_lms_in_sync(world, action))
		doubt_passes(world, DOUBT_LMS_IN_CHANGE);
	if (starts_in_loss(world, action, &action->nodes))
		doubt_passes(world, DOUBT_START_IN_LOSS);
	if (loses_in_resume(world, action) || resumes_in_loss(world, action))
		doubt_passes(world, DOUBT_LOSS_IN_RESUME);
	if (action->verb == VERB_RELOAD && cuts_in_effect(world))
		races->lasting |= DOUBT_BIT(DOUBT_RELOAD_IN_SYNC);
	else if (action->verb == VERB_RELOAD && action->nodes.count == world->node_count)
		races->was_reloaded = true;
	if (devices(world) && step_changes_members(action) && !changes_one_ring(world, action) &&
	    lms_has_rivals(world))
		races->had_lms_rivals = true;
}

/* ---- ends ---- */

/* A cut between nodes that are already apart forms none. Under some cuts, real daemons form unsimulated rings. */
static bool step_may_form_ring(const struct world *world)
{
	const struct state *state = state_of(world);

	return state->ring_generation != state->races.ring_generation || !world_at_rest(world) ||
	       state->races.lasting || cuts_in_effect(world);
}

static bool is_one_ring_of_all(const struct world *world)
{
	const uint32_t slot = node_of(world, 0)->ring;

	return slot != NONE && ring_of(world, slot)->here == world->node_count &&
	       ring_of(world, slot)->flags & RING_WHOLE;
}

static bool has_flag(const struct world *world, uint32_t flags)
{
	struct vq_info info;

	for (uint32_t node = 0; node < world->node_count; node++)
		if (node_info(world, node, &info) && info.flags & flags)
			return true;
	return false;
}

static bool is_any_up(const struct world *world)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		if (node_of(world, node)->up)
			return true;
	return false;
}

/* With udpu, a removed node still reacts to nodes that were not on its last ring. */
static bool has_relisted_node(const struct world *world)
{
	for (uint32_t node = 0; node < world->node_count; node++) {
		if (!node_of(world, node)->up || node_of(world, node)->off_list != DROPPED)
			continue;
		for (uint32_t other = 0; other < world->node_count; other++)
			if (node_active(world, other) && link_up(world, other, node) &&
			    daemon_lists(world, other, node) &&
			    !ring_has_member(world, node_of(world, node)->ring, other))
				return true;
	}
	return false;
}

/* Those whose condition holds now. */
static uint64_t standing_doubts(const struct world *world)
{
	const struct races *races = &state_of(world)->races;
	const uint32_t cuts = cuts_in_effect(world);
	uint64_t doubts = 0;

	if (cuts & BIT(CUT_PARTIAL))
		doubts |= DOUBT_BIT(DOUBT_PARTIAL_CUT);
	if (cuts & BIT(CUT_ONE_WAY))
		doubts |= DOUBT_BIT(DOUBT_ONE_WAY_CUT);
	if (cuts & BIT(CUT_TANGLED))
		doubts |= DOUBT_BIT(DOUBT_TANGLED_CUT);
	if (state_of(world)->now_ns < races->ignored_until_ns)
		doubts |= DOUBT_BIT(DOUBT_QUICK_RESTART);
	if (has_relisted_node(world))
		doubts |= DOUBT_BIT(DOUBT_RELISTED_NODE);
	if (cuts && !world->knet && devices(world))
		doubts |= DOUBT_BIT(DOUBT_VOTE_IN_SYNC);
	if (races->lasting & DOUBT_BIT(DOUBT_RELOAD_IN_SYNC) && is_any_up(world) &&
	    !(races->was_reloaded && is_one_ring_of_all(world)))
		doubts |= DOUBT_BIT(DOUBT_RELOAD_IN_SYNC);
	return doubts;
}

/* Until all nodes are together again, quorum depends on the order of devices, and with these options on earlier rings. */
static uint64_t remembered_doubts(const struct world *world)
{
	const struct races *races = &state_of(world)->races;
	const uint32_t flags = VQ_INFO_WAIT_FOR_ALL | VQ_INFO_LAST_MAN_STANDING | VQ_INFO_ALLOW_DOWNSCALE;
	const uint64_t doubts = (races->lasting | races->passing) &
				~(DOUBT_BIT(DOUBT_SYNC_ORDER) | DOUBT_BIT(DOUBT_LOST_PING) | DOUBTS_OF_MOMENT);

	if (!doubts || is_one_ring_of_all(world))
		return 0;
	return has_flag(world, flags) ? doubts
				      : doubts & (DOUBT_BIT(DOUBT_SERVER_RETURNS) | DOUBT_BIT(DOUBT_VOTE_ORDER));
}

/* The polls of a test go on until they succeed, so they do not depend on a window unless they expect more than an exit. */
static bool ends_at_own_time(const struct world *world, uint32_t index)
{
	const struct step *step = &world->scenario->steps[index];

	if (index + 1 == world->scenario->step_count || step[1].settle)
		return false;
	if (!step[1].is_in_group)
		return true;
	return step->verb == VERB_RUN ? step->expect.output_count || step->expect.output_exclude_count
				      : step->expect.at.line && !step->extends_period;
}

void doubts_step_ends(struct world *world, uint32_t index)
{
	struct races *races = &state_of(world)->races;
	const struct step *step = &world->scenario->steps[index];
	struct step_doubts doubts = {.end_ns = state_of(world)->now_ns};
	const bool ends_in_window =
		ends_at_own_time(world, index) && windows_meet_step(world, step_changes_cluster(step + 1));

	if (devices(world) && step_may_form_ring(world) &&
	    (races->had_lms_rivals || (cuts_one_way(step) && lms_has_rivals(world))))
		doubt_passes(world, DOUBT_LMS_IN_CHANGE);
	doubts.at_end = standing_doubts(world) | remembered_doubts(world);
	doubts.during = doubts.at_end | races->lasting | races->passing;
	races->lasting = doubts.at_end;
	races->was_reloaded = races->had_lms_rivals = false;
	races->ring_generation = state_of(world)->ring_generation;
	if (world_at_rest(world)) {
		races->passing = 0;
	} else {
		races->passing = doubts.during & ~DOUBTS_OF_MOMENT;
		doubts.at_end = races->passing;
	}
	if (ends_in_window) {
		doubts.during |= DOUBT_BIT(DOUBT_STEP_IN_WINDOW);
		doubts.at_end |= DOUBT_BIT(DOUBT_STEP_IN_WINDOW);
	}
	doubts.window = state_of(world)->windows.note;
	state_of(world)->windows.note = (struct window_note){0};
	NEVER(doubts.at_end & ~doubts.during);
	world->race_watcher.step_ended(world->race_watcher.ctx, index, doubts);
}
