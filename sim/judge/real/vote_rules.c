/*
 * What getinfo returns on real daemons once they have settled. The order of their messages is unknown, so the figures are
 * checked against each other, against the configuration, and across single changes whose result no order affects.
 */
#include "sim/judge/model/twin_comparison.h"
#include "sim/judge/real/exemptions.h"
#include "sim/judge/real/real_checks.h"
#include "sim/judge/real/workload/workload_checks.h"

#define CONFIGURED_FLAGS                                                                                 \
	(VQ_INFO_TWONODE | VQ_INFO_WAIT_FOR_ALL | VQ_INFO_LAST_MAN_STANDING | VQ_INFO_AUTO_TIE_BREAKER | \
	 VQ_INFO_ALLOW_DOWNSCALE)
#define TIMER_MARGIN_NS (500 * SCENARIO_MS)

/* A node under check. */
struct figures {
	const struct judge *judge;
	uint32_t node, member_count;
	uint64_t members;
	struct vq_info info;
	const struct twin *model;      /* for its configuration */
	const struct node_votes *last; /* at the previous check */
	bool quorate;
	bool has_exact_votes; /* their checks are not waived */
	bool is_plain;        /* no administrator has ever changed votes, all files agree, and they name any device */
	bool is_one_step;     /* one ring has followed the last check, at which all nodes were together and quorate */
};

static void demand(const struct figures *figures, enum rule_number rule, const char *what, uint32_t due, uint32_t got,
		   const char *reason)
{
	const struct judge *judge = figures->judge;
	struct verdict verdict;

	judge_exercise(judge, rule);
	if (got == due || !judge_breach(judge, &verdict, rule, NOBODY, NOBODY))
		return;
	verdict.node = figures->node;
	verdict.check = CHECK_FIGURES;
	say(verdict.expected, "%s %u at node " NODE_ID ": %s", what, due, judge_id(judge, figures->node), reason);
	say(verdict.came, "%s %u, with total votes %u, expected votes %u and members ", what, got,
	    figures->info.total_votes, figures->info.node_expected_votes);
	say_set(verdict.came, judge, &figures->members);
	if (!judge_tell(judge, &verdict))
		program_has_set_votes(judge);
}

static void report_figure(const struct judge *judge, enum rule_number rule, uint32_t node, uint32_t client,
			  const char *expected, const char *got)
{
	struct verdict verdict;

	if (!judge_breach(judge, &verdict, rule, node, client))
		return;
	verdict.check = CHECK_FIGURES;
	say_text(verdict.expected, expected);
	say_text(verdict.came, got);
	judge_tell(judge, &verdict);
}

static bool get_info(const struct judge *judge, uint32_t node, uint32_t of, struct vq_info *info)
{
	return judge->view->getinfo(judge->view->world, node, judge_id(judge, of), info) == VQ_OK;
}

static uint32_t larger(uint32_t one, uint32_t other)
{
	return one > other ? one : other;
}

/* ---- members and votes ---- */

static void check_members(const struct figures *figures)
{
	const struct judge *judge = figures->judge;
	uint32_t sum = figures->info.flags & VQ_INFO_QDEVICE_CAST_VOTE ? figures->info.qdevice_votes : 0, count = 0;
	uint32_t highest = 0;
	struct vq_info seen, own;

	for (uint32_t other = 0; other < judge->check->node_count; other++) {
		if (!get_info(judge, figures->node, other, &seen) || seen.node_state != VQ_STATE_MEMBER)
			continue;
		count++;
		sum += seen.node_votes;
		highest = larger(highest, seen.node_expected_votes);
		if (!(figures->members & node_bit(other)))
			count += judge->check->node_count;
		else if (figures->has_exact_votes && get_info(judge, other, other, &own))
			demand(figures, RULE_I2, "a member's votes", own.node_votes, seen.node_votes,
			       "that member has so many");
	}
	if (count != figures->member_count)
		report_figure(judge, RULE_NODE_STATES, figures->node, NOBODY,
			      "getinfo reports the members of the ring as members",
			      "it reports other nodes as members");
	demand(figures, RULE_GETINFO, "total votes", sum, figures->info.total_votes, "the sum over the members");
	demand(figures, RULE_GETINFO, "highest expected votes", highest, figures->info.highest_expected,
	       "the maximum over the members");
	if (figures->last->knows_votes && figures->has_exact_votes)
		demand(figures, RULE_VOTES, "votes", figures->last->due_votes, figures->info.node_votes,
		       "as configured or set");
}

/* A daemon switches last_man_standing off for good when it hears of a node with more than one vote. */
static bool may_have_heard_of_more_votes(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (judge_node(judge, node)->file.votes > 1)
			return true;
	return real_checks(judge)->vote_changes;
}

static void check_flags(const struct figures *figures)
{
	const struct twin *model = figures->model;
	uint32_t due = (model->two_node ? VQ_INFO_TWONODE : 0) | (model->wait_for_all ? VQ_INFO_WAIT_FOR_ALL : 0) |
		       (model->last_man ? VQ_INFO_LAST_MAN_STANDING : 0) |
		       (model->tie != TWIN_TIE_NONE ? VQ_INFO_AUTO_TIE_BREAKER : 0) |
		       (model->downscale ? VQ_INFO_ALLOW_DOWNSCALE : 0);

	if (may_have_heard_of_more_votes(figures->judge))
		due &= figures->info.flags | ~(uint32_t)VQ_INFO_LAST_MAN_STANDING;
	demand(figures, RULE_GETINFO, "option flags", due, figures->info.flags & CONFIGURED_FLAGS,
	       "as in its corosync.conf");
}

/* ---- expected votes and quorum ---- */

static void check_last_man(const struct figures *figures)
{
	const struct node_votes *last = figures->last;
	uint64_t elapsed_ns = figures->judge->seen->time_ns - last->ring_ns;
	uint64_t window_ns = figures->model->last_man_window_ms * SCENARIO_MS;

	if (!figures->is_one_step || figures->info.total_votes != figures->member_count ||
	    last->expected_votes != figures->judge->check->node_count || figures->model->downscale ||
	    figures->model->tracking || figures->member_count < last->quorum)
		return;
	if (elapsed_ns + TIMER_MARGIN_NS < shortest_with_drift(figures->judge->scenario, window_ns))
		demand(figures, RULE_LAST_MAN, "expected votes", last->expected_votes,
		       figures->info.node_expected_votes, "last_man_standing_window has not expired");
	else if (elapsed_ns > longest_with_drift(figures->judge->scenario, window_ns) + TIMER_MARGIN_NS)
		demand(figures, RULE_LAST_MAN, "expected votes", figures->member_count,
		       figures->info.node_expected_votes, "last_man_standing_window has expired");
}

static void check_downscale(const struct figures *figures)
{
	const struct judge *judge = figures->judge;

	if (!figures->is_one_step || figures->model->last_man ||
	    figures->member_count + 1 != judge->check->node_count ||
	    figures->info.total_votes != figures->member_count)
		return;
	if (real_checks(judge)->clock.change == CHANGE_LEAVE && real_check_node(judge, figures->node)->has_new_ring)
		demand(figures, RULE_DOWNSCALE, "expected votes", figures->member_count,
		       figures->info.node_expected_votes, "a node has left cleanly");
	else if (!judge->check->left_cleanly)
		demand(figures, RULE_DOWNSCALE, "expected votes", figures->last->expected_votes,
		       figures->info.node_expected_votes, "no node has left cleanly");
}

static void check_expected_votes(const struct figures *figures)
{
	const struct twin *model = figures->model;
	uint32_t got = figures->info.node_expected_votes, total = figures->info.total_votes;
	uint32_t configured = judge_node(figures->judge, figures->node)->file.expected_votes;
	/* They raise expected votes too (quirk device-counts-uncast). */
	const uint32_t uncast = figures->info.flags & VQ_INFO_QDEVICE_CAST_VOTE ? 0 : figures->info.qdevice_votes;

	if (got < total && figures->has_exact_votes && !model->last_man && !model->downscale)
		demand(figures, RULE_EXPECTED_VOTES, "expected votes", total, got, "they rise to the votes present");
	if (figures->last->due_expected_votes && !model->last_man && !model->tracking)
		demand(figures, RULE_EXPECTED_VOTES, "expected votes",
		       larger(figures->last->due_expected_votes, total + uncast), got, "as set or reloaded");
	if (!figures->is_plain)
		return;
	/* A device's votes are added to those of the nodes that have been present. */
	if (judge_node(figures->judge, figures->node)->file.has_device &&
	    got + figures->info.qdevice_votes >= configured &&
	    got <= real_checks(figures->judge)->configured_votes + figures->info.qdevice_votes &&
	    got >= total + uncast)
		configured = got;
	if (model->last_man)
		check_last_man(figures);
	else if (model->downscale)
		check_downscale(figures);
	else if (!model->tracking && configured >= real_checks(figures->judge)->configured_votes)
		demand(figures, RULE_EXPECTED_VOTES, "expected votes", configured, got, "as in its corosync.conf");
}

static void check_quorum(const struct figures *figures)
{
	const struct vq_info *info = &figures->info;
	const struct twin *model = figures->model;
	uint32_t majority = larger(info->highest_expected, info->total_votes) / 2 + 1;
	bool casts = info->flags & VQ_INFO_QDEVICE_CAST_VOTE;
	bool is_exact = (figures->is_plain && !model->last_man && !model->tracking &&
			 judge_node(figures->judge, figures->node)->file.expected_votes >=
				 real_checks(figures->judge)->configured_votes) ||
			(figures->last->due_expected_votes && !model->tracking && !model->last_man);

	if (info->flags & VQ_INFO_TWONODE && figures->member_count + casts <= 2)
		demand(figures, RULE_TWO_NODE, "quorum", 1, info->quorum, "two_node is set");
	else if (majority <= UINT8_MAX && figures->has_exact_votes && (is_exact || info->quorum < majority))
		demand(figures, RULE_I4, "quorum", majority, info->quorum, "a majority of the expected votes");
}

/* ---- quorate ---- */

static bool has_tie_breaker(const struct figures *figures)
{
	const uint16_t *ranks = twin_tie_ranks(figures->model);
	uint32_t count = figures->judge->check->node_count, first = NOBODY;

	if (figures->model->tie != TWIN_TIE_LIST)
		return figures->members & node_bit(figures->model->tie == TWIN_TIE_LOWEST || !count ? 0 : count - 1);
	for (uint32_t node = 0; node < count; node++)
		if (ranks[node] && (first == NOBODY || ranks[node] < ranks[first]))
			first = node;
	return first != NOBODY && figures->members & node_bit(first);
}

static void check_tie(const struct figures *figures)
{
	const struct judge *judge = figures->judge;

	if (figures->is_one_step && !figures->model->last_man && !figures->model->downscale &&
	    2 * figures->member_count == judge->check->node_count &&
	    figures->info.total_votes == figures->member_count &&
	    judge_id(judge, judge->check->node_count - 1) <= INT32_MAX)
		demand(figures, RULE_TIE_BREAKER, "quorate", has_tie_breaker(figures), figures->quorate,
		       "the half with the tie breaker is quorate");
}

static bool device_wins(const struct figures *figures)
{
	const uint32_t both = VQ_INFO_QDEVICE_MASTER_WINS | VQ_INFO_QDEVICE_CAST_VOTE;
	struct vq_info seen;

	for (uint32_t other = 0; other < figures->judge->check->node_count; other++)
		if (figures->members & node_bit(other) && get_info(figures->judge, figures->node, other, &seen) &&
		    (seen.flags & both) == both)
			return true;
	return false;
}

static void check_quorate(const struct figures *figures)
{
	const struct vq_info *info = &figures->info;
	bool suffices = info->total_votes >= info->quorum;

	demand(figures, RULE_I5, "quorate", judge_node(figures->judge, figures->node)->quorate, figures->quorate,
	       "as in its last quorum notification");
	if (!suffices && device_wins(figures)) {
		/* master_wins outlasts its flag when the node's own device unregisters (quirk master-wins-stays). */
		if (info->flags & VQ_INFO_QDEVICE_MASTER_WINS && !(info->flags & VQ_INFO_WAIT_FOR_ALL))
			demand(figures, RULE_MASTER_WINS, "quorate", 1, figures->quorate,
			       "a member's device votes, and has master_wins");
	} else if (!suffices && info->flags & VQ_INFO_AUTO_TIE_BREAKER &&
		   info->total_votes == info->node_expected_votes / 2)
		check_tie(figures);
	else if (!suffices || !(info->flags & VQ_INFO_WAIT_FOR_ALL))
		demand(figures, RULE_MAJORITY, "quorate", suffices, figures->quorate, "by its votes and its quorum");
	else if (figures->is_plain && (info->total_votes == info->node_expected_votes || figures->is_one_step))
		demand(figures, RULE_WAIT_FOR_ALL, "quorate", 1, figures->quorate, "it has seen all nodes");
	else if (figures->is_plain && !figures->last->may_have_seen_all && !cluster_has_device(figures->judge))
		demand(figures, RULE_WAIT_FOR_ALL, "quorate", 0, figures->quorate, "no member has seen all nodes");
}

/* ---- the cluster ---- */

static bool files_agree(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;

	for (uint32_t node = 0; node < scenario->node_count; node++)
		if (scenario->nodes[node].stored_expected_votes || !scenario->nodes[node].config ||
		    plan_digest(scenario->nodes[node].config) != plan_digest(scenario->nodes[0].config))
			return false;
	return scenario->nodelist_count == scenario->node_count;
}

static void check_node(const struct judge *judge, uint32_t node, bool is_plain, bool has_exact_votes)
{
	struct node_votes *last = &real_check_node(judge, node)->votes;
	const struct seen_node *seen = judge_node(judge, node);
	struct figures figures = {
		.judge = judge,
		.node = node,
		.members = ring_members(judge, node),
		.member_count = (uint32_t)__builtin_popcountll(ring_members(judge, node)),
		.model = twins_look(judge, node),
		.last = last,
		.is_plain = is_plain,
		.has_exact_votes = has_exact_votes,
	};

	if (!get_info(judge, node, node, &figures.info))
		return;
	figures.quorate = figures.info.flags & VQ_INFO_QUORATE;
	figures.is_one_step = is_plain && last->quorum && seen->rings == last->rings + 1 &&
			      !cluster_has_device(judge) && figures.members != all_nodes(judge) &&
			      !real_check_node(judge, node)->aborted_sync;
	check_members(&figures);
	if (!subject_is_waived(judge, (struct check_subject){.check = CHECK_OPTION_FLAGS, .node = node}))
		check_flags(&figures);
	check_expected_votes(&figures);
	check_quorum(&figures);
	check_quorate(&figures);
	last->due_expected_votes = 0;
	last->total_votes = figures.info.total_votes;
	last->flags = figures.info.flags;
	if (figures.members == all_nodes(judge) && figures.quorate &&
	    figures.info.node_expected_votes == figures.info.total_votes) {
		last->rings = seen->rings;
		last->expected_votes = figures.info.node_expected_votes;
		last->quorum = figures.info.quorum;
	}
}

/* With expected_votes_tracking, a value on a disk may come back at any restart. */
static bool figures_are_those_of_files(const struct judge *judge)
{
	struct vq_info info;

	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		const struct seen_file *file = &judge_node(judge, node)->file;

		if (ring_members(judge, node) != all_nodes(judge) || twins_look(judge, node)->tracking ||
		    !get_info(judge, node, node, &info) || info.node_votes != file->votes ||
		    info.highest_expected != file->expected_votes || info.total_votes != file->expected_votes ||
		    info.node_expected_votes != file->expected_votes || info.quorum != file->expected_votes / 2 + 1)
			return false;
	}
	return true;
}

/* A program may have registered one. */
static bool getinfo_shows_device(const struct judge *judge)
{
	struct vq_info info;

	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (get_info(judge, node, node, &info) && info.flags & VQ_INFO_QDEVICE_REGISTERED)
			return true;
	return false;
}

static bool some_daemon_runs(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (judge_node(judge, node)->up)
			return true;
	return false;
}

void vote_rules_settled(const struct judge *judge)
{
	struct real_checks *checks = real_checks(judge);
	bool is_plain, has_exact_votes;

	checks->saw_device |= getinfo_shows_device(judge);
	if (check_is_waived(judge, CHECK_FIGURES))
		return;
	checks->votes_raced &= !figures_are_those_of_files(judge) && some_daemon_runs(judge);
	has_exact_votes = !check_is_waived(judge, CHECK_EXACT_VOTES);
	is_plain = !checks->vote_changes && has_exact_votes && files_agree(judge);
	checks->configured_votes = 0;
	for (uint32_t node = 0; is_plain && node < judge->check->node_count; node++) {
		checks->configured_votes += judge->scenario->nodes[0].config->nodes[node].votes;
		is_plain = judge_node(judge, node)->file.has_device || !cluster_has_device(judge);
	}
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (real_check_node(judge, node)->reach && twins_agree(judge, node))
			check_node(judge, node, is_plain, has_exact_votes);
	if (figures_are_those_of_files(judge))
		judge->check->vote_history = (struct vote_history){0};
	checks->votes_are_changing = 0;
	checks->votes_checked_ns = judge->seen->time_ns;
}

/* ---- what steps and rings imply ---- */

static void forget_dues(const struct judge *judge)
{
	real_checks(judge)->votes_raced = 1;
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		real_check_node(judge, node)->votes.knows_votes =
			real_check_node(judge, node)->votes.due_expected_votes = 0;
}

void vote_rules_note_change(const struct judge *judge, bool may_change_own_votes)
{
	struct node_votes *votes = &real_check_node(judge, judge->seen->node)->votes;

	real_checks(judge)->vote_changes = 2;
	votes->due_expected_votes = 0;
	votes->knows_votes &= !may_change_own_votes;
}

static bool has_paused_node(const struct judge *judge)
{
	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (judge_node(judge, node)->paused)
			return true;
	return false;
}

/* A change of votes has a certain result only if it begins and ends in a settled cluster. */
static void note_step(const struct judge *judge)
{
	const struct step *step = judge_step(judge, judge->seen->step);
	struct real_checks *checks = real_checks(judge);
	bool sets_votes = step && (step->verb == VERB_SETVOTES || step->verb == VERB_SETEXPECTED ||
				   step->verb == VERB_RELOAD || step->verb == VERB_CANCEL_WAIT_FOR_ALL);

	if (!step || step->verb == VERB_NONE || step->verb == VERB_WAIT)
		return;
	if (checks->votes_are_changing ||
	    (sets_votes && (checks->votes_checked_ns != judge->seen->time_ns || has_paused_node(judge))))
		forget_dues(judge);
	if (sets_votes && checks->vote_changes < 2)
		checks->vote_changes++;
	checks->votes_are_changing = sets_votes;
	if (step->verb == VERB_CANCEL_WAIT_FOR_ALL) /* the node also takes its votes from its file again */
		for (uint32_t i = 0; i < step->nodes.count; i++)
			real_check_node(judge, step->nodes.index[i])->votes.knows_votes = 0;
}

static void note_call(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct step *step = judge_step(judge, seen->step);
	uint64_t members = ring_members(judge, seen->node);

	if (!step || step->verb != seen->verb || real_checks(judge)->votes_raced)
		return;
	for (uint32_t node = 0; node < judge->check->node_count; node++) {
		struct node_votes *votes = &real_check_node(judge, node)->votes;

		if (seen->verb == VERB_SETEXPECTED && members & node_bit(node))
			votes->due_expected_votes = seen->number == VQ_OK ? step->request.votes : 0;
		if (seen->verb == VERB_SETVOTES && seen->number == VQ_OK && members & node_bit(node) &&
		    step->request.nodeid == judge_id(judge, node))
			votes->due_votes = step->request.votes;
	}
}

static void check_setexpected_reply(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct step *step = judge_step(judge, seen->step);
	const struct node_votes *last = &real_check_node(judge, seen->node)->votes;
	uint32_t votes = step ? step->request.votes : 0;
	bool is_refused;

	if (!step || step->verb != VERB_SETEXPECTED || !votes || votes > UINT8_MAX ||
	    (seen->number != VQ_OK && seen->number != VQ_ERR_INVALID_PARAM) ||
	    check_is_waived(judge, CHECK_EXACT_VOTES))
		return;
	if (last->flags & VQ_INFO_TWONODE || !real_check_node(judge, seen->node)->reach)
		return;
	is_refused =
		votes < last->total_votes || (last->flags & VQ_INFO_QUORATE && votes / 2 + 1 > last->total_votes);
	judge_exercise(judge, RULE_SETEXPECTED);
	if (is_refused != (seen->number != VQ_OK))
		report_figure(judge, RULE_SETEXPECTED, seen->node, seen->client, is_refused ? "INVALID_PARAM" : "OK",
			      say_error((int)seen->number));
}

/* Otherwise the members' files differ, and the order of their messages decides. */
static bool reloads_everywhere(const struct judge *judge)
{
	const struct step *step = judge_step(judge, judge->seen->step);
	uint32_t expected_votes = judge_file(judge->seen->config, judge_id(judge, judge->seen->node)).expected_votes;

	for (uint32_t node = 0; node < judge->check->node_count; node++)
		if (ring_members(judge, judge->seen->node) & node_bit(node) &&
		    (!step || step->verb != VERB_RELOAD || !index_list_has(&step->nodes, node) ||
		     !step->configs[node] ||
		     judge_file(step->configs[node], judge_id(judge, node)).expected_votes != expected_votes))
			return false;
	return real_checks(judge)->vote_changes == 1;
}

static void note_file(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	struct node_votes *votes = &real_check_node(judge, seen->node)->votes;
	struct seen_file file =
		seen->config ? judge_file(seen->config, judge_id(judge, seen->node)) : (struct seen_file){0};

	if (seen->kind == OBSERVE_NODE_UP)
		*votes = (struct node_votes){0};
	else if (file.expected_votes != judge_node(judge, seen->node)->file.expected_votes && !file.has_device &&
		 !real_checks(judge)->votes_raced && reloads_everywhere(judge))
		votes->due_expected_votes = file.expected_votes;
	votes->due_votes = file.votes;
	/* votequorum ignores a reloaded file that has both options and an odd number of votes */
	votes->knows_votes =
		file.expected_votes && !(seen->config->auto_tie_breaker && seen->config->last_man_standing);
}

/* wait_for_all ends when a ring has all expected votes, and that spreads to the nodes that join. */
static void note_ring(const struct judge *judge)
{
	const struct observation *seen = judge->seen;
	const struct vq_config *config = judge->scenario->nodes[seen->node].config;
	struct node_votes *votes = &real_check_node(judge, seen->node)->votes;
	uint64_t present = 0;

	votes->ring_ns = seen->time_ns;
	if (real_checks(judge)->votes_are_changing)
		forget_dues(judge);
	for (uint32_t i = 0; config && i < seen->count; i++) {
		uint32_t member = judge_index(judge, seen->nodes[i]);

		present += judge_file(config, seen->nodes[i]).votes;
		votes->may_have_seen_all |=
			member != NOBODY && real_check_node(judge, member)->votes.may_have_seen_all;
	}
	votes->may_have_seen_all |= present >= judge_node(judge, seen->node)->file.expected_votes ||
				    twins_look(judge, seen->node)->tracking;
	for (uint32_t i = 0; votes->may_have_seen_all && i < seen->count; i++)
		if (judge_index(judge, seen->nodes[i]) != NOBODY)
			real_check_node(judge, judge_index(judge, seen->nodes[i]))->votes.may_have_seen_all = 1;
}

void vote_rules_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	if (seen->kind == OBSERVE_STEP_BEGIN)
		note_step(judge);
	if (seen->node >= judge->check->node_count)
		return;
	if (seen->kind == OBSERVE_NODE_UP || seen->kind == OBSERVE_RELOADED)
		note_file(judge);
	if (seen->kind == OBSERVE_ADMIN_CALL && !is_cfg_request(seen) && seen->number != VQ_PENDING &&
	    seen->number != VQ_OK)
		forget_dues(judge);
	if (seen->kind == OBSERVE_RING)
		note_ring(judge);
	if (seen->kind == OBSERVE_REPLY && seen->verb == VERB_SETEXPECTED)
		check_setexpected_reply(judge);
	if (seen->kind == OBSERVE_REPLY)
		note_call(judge);
}
