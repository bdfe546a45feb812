/* Causes in the cluster. The last step that can have done something has done it, because its effect still lasts. */
#include "sim/judge/blamed_step.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "sim/judge/real_checks.h"
#include "sim/conf/conf.h"

void why_append(char why[WHY_MAX], const char *format, ...)
{
	size_t used = strlen(why);
	va_list arguments;

	va_start(arguments, format);
	(void)vsnprintf(why + used, WHY_MAX - used, format, arguments);
	va_end(arguments);
}

void why_append_step(const struct judge *judge, char why[WHY_MAX], uint32_t number, uint32_t node)
{
	char text[STEP_NUMBER_MAX];

	why_append(why, "step %s (%s", step_number(judge->scenario, number, text),
		   verb_name(judge->scenario->steps[number].verb));
	if (node != NOBODY)
		why_append(why, " " NODE_ID, judge->scenario->nodes[node].nodeid);
	why_append(why, ")");
}

/* ---- nodes ---- */

typedef uint32_t step_finder(const struct judge *judge, uint32_t node, enum node_action action);

bool why_down_as_told(const struct judge *judge, uint32_t node)
{
	uint32_t started = later_step(last_at_node(judge, node, DID_START), last_at_node(judge, node, DID_RESTART));

	return !judge_node(judge, node)->up && !step_is_after(started, last_at_node(judge, node, DID_END));
}

static void tell_ended(const struct judge *judge, step_finder *last, uint32_t node, char why[WHY_MAX])
{
	uint32_t ended = last(judge, node, DID_END);
	uint32_t started = later_step(last(judge, node, DID_START), last(judge, node, DID_RESTART));

	if (started == NOBODY) {
		why_append(why, "node " NODE_ID " was never started", judge_id(judge, node));
	} else if (ended != NOBODY && ended >= started) {
		why_append(why, "node " NODE_ID " has been down since ", judge_id(judge, node));
		why_append_step(judge, why, ended, node);
	} else if (judge->is_sampling && started == judge->check->step) {
		why_append(why, "node " NODE_ID " is down during ", judge_id(judge, node));
		why_append_step(judge, why, started, node);
		why_append(why, "; name only the nodes that stay up");
	} else if (!judge_node(judge, node)->boot) {
		why_append(why, "node " NODE_ID " refused to start in ", judge_id(judge, node));
		why_append_step(judge, why, started, NOBODY);
		if (judge->scenario->refusal && judge->scenario->conf)
			why_append(why, ": %s", judge->scenario->conf->refusals[0].words);
		else if (judge_node(judge, node)->refusal < VQ_REFUSAL_COUNT)
			why_append(why, ": %s",
				   vq_refusal_message((enum vq_refusal)judge_node(judge, node)->refusal));
	} else {
		why_append(why, "the daemon of node " NODE_ID " exited on its own", judge_id(judge, node));
	}
}

static void tell_silent(const struct judge *judge, step_finder *last, uint32_t node, char why[WHY_MAX])
{
	const struct seen_node *seen = judge_node(judge, node);
	uint32_t paused = last(judge, node, DID_PAUSE);

	if (!seen->up) {
		tell_ended(judge, last, node, why);
	} else if (seen->paused && paused != NOBODY) {
		why_append(why, "node " NODE_ID " has been paused since ", judge_id(judge, node));
		why_append_step(judge, why, paused, node);
	}
}

void why_silent(const struct judge *judge, uint32_t node, char why[WHY_MAX])
{
	tell_silent(judge, last_at_node, node, why);
}

void why_silent_before(const struct judge *judge, uint32_t node, char why[WHY_MAX])
{
	tell_silent(judge, earlier_at_node, node, why);
}

static bool tell_sync(const struct judge *judge, uint32_t node, char why[WHY_MAX])
{
	const struct seen_node *seen = judge_node(judge, node);

	if (!seen->in_sync)
		return false;
	why_append(why, "the sync of node " NODE_ID " has not ended", judge_id(judge, node));
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (set_has(judge_ring(judge, node), i) && judge_node(judge, i)->held) {
			why_append(why, ": the quorum device of node " NODE_ID " holds it until it is polled",
				   judge_id(judge, i));
			break;
		}
	return true;
}

/* Of a device that a scenario's clients play. */
static void tell_played_device(const struct judge *judge, uint32_t node, const struct vq_info *info,
			       char why[WHY_MAX])
{
	uint32_t ended = last_at_node(judge, node, DID_UNREGISTER_DEVICE);

	if (!(info->flags & VQ_INFO_QDEVICE_REGISTERED) && ended != NOBODY) {
		why_append(why, "it was unregistered there in ");
		why_append_step(judge, why, ended, NOBODY);
	} else if (!(info->flags & VQ_INFO_QDEVICE_REGISTERED)) {
		why_append(
			why,
			"none is registered there. With 'qnetd: true' in cluster it votes automatically; otherwise "
			"it needs qdevice_register and qdevice_poll steps");
	} else if (!(info->flags & VQ_INFO_QDEVICE_ALIVE)) {
		why_append(why, "it is registered there and has not been polled in time (qdevice_poll)");
	} else {
		why_append(why, "its last poll cast no vote");
	}
}

/* Whom the server votes for, when it is not this node. */
static void tell_favoured(const struct judge *judge, char why[WHY_MAX])
{
	for (uint32_t i = 0; i < judge->check->node_count; i++) {
		if (!judge_node(judge, i)->up || !judge_node(judge, i)->given.ring.nodeid)
			continue;
		why_append(why, "its server votes for node " NODE_ID "'s partition", judge_id(judge, i));
		return;
	}
	why_append(why, "its server has not given it the vote");
}

/* Of a device that asks a server by itself. */
static void tell_served_device(const struct judge *judge, uint32_t node, const struct vq_info *info,
			       char why[WHY_MAX])
{
	const char *refusal = judge->scenario->device->refusal;
	uint32_t ended = last_at_node(judge, node, DID_END_DEVICE);
	uint32_t device_started = last_at_node(judge, node, DID_START_DEVICE);
	uint32_t started = later_step(device_started, last_at_node(judge, node, DID_START));
	uint32_t paused = last_at_node(judge, node, DID_PAUSE_DEVICE);
	uint32_t resumed = later_step(device_started, last_at_node(judge, node, DID_RESUME_DEVICE));
	uint32_t server = server_down_since(judge);

	if (step_is_after(ended, started)) {
		why_append(why, "it has been down since ");
		why_append_step(judge, why, ended, node);
	} else if (step_is_after(paused, resumed)) {
		why_append(why, "it has been hung since ");
		why_append_step(judge, why, paused, node);
	} else if (refusal) {
		why_append(why, "corosync-qdevice exited on that node: %s", refusal);
	} else if (!(info->flags & VQ_INFO_QDEVICE_REGISTERED)) {
		why_append(why, "corosync-qdevice exited on that node");
	} else if (server != NOBODY) {
		why_append(why, "its server has been down since ");
		why_append_step(judge, why, server, NOBODY);
	} else if (!judge_node(judge, node)->given.connected) {
		why_append(why, "it cannot reach its server");
	} else {
		tell_favoured(judge, why);
	}
}

/* Does this node go without a vote that its device could give? */
static bool tell_device(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	const struct seen_file *file = &judge_node(judge, node)->file;

	if (!file->has_device || info->flags & VQ_INFO_QDEVICE_CAST_VOTE || info->total_votes >= info->quorum ||
	    info->total_votes + file->device_votes < info->quorum)
		return false;
	why_append(why, "no device votes at node " NODE_ID ": ", judge_id(judge, node));
	if (judge->scenario->device)
		tell_served_device(judge, node, info, why);
	else
		tell_played_device(judge, node, info, why);
	return true;
}

/* The file that a node runs with: it reads its own when it starts, and at each reload; a new one that is not for it
 * comes after that. */
static const struct vq_config *config_of(const struct judge *judge, uint32_t node)
{
	const struct vq_config *file = judge->scenario->nodes[node].config, *running = file;

	for (uint32_t i = 0; i <= judge->check->step && i < judge->scenario->step_count; i++) {
		const struct step *step = &judge->scenario->steps[i];
		bool is_reload = step->verb == VERB_RELOAD && !step->refused,
		     is_named = index_list_has(&step->nodes, node);

		if (is_reload && !is_named)
			running = file;
		if (is_reload)
			file = step->configs[node];
		if (is_named && (is_reload || step->verb == VERB_START))
			running = file;
	}
	return running;
}

/* Does a feature that is on not do what one may think? Each condition is votequorum's own. */
static bool tell_feature(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	const struct vq_config *config = config_of(judge, node);
	uint32_t window = config->given & VQ_KEY_LAST_MAN_STANDING_WINDOW ? config->last_man_standing_window_ms
									  : VQ_LAST_MAN_STANDING_WINDOW_MS;

	if (info->flags & VQ_INFO_AUTO_TIE_BREAKER && info->total_votes * 2 == info->highest_expected)
		why_append(why,
			   "auto_tie_breaker: in an even split the half with the tie breaker stays quorate, and this "
			   "half does not have it");
	else if (info->flags & VQ_INFO_LAST_MAN_STANDING && info->total_votes == 1 && info->highest_expected == 2)
		why_append(why, "last_man_standing lowers expected votes to 1 only with auto_tie_breaker");
	else if (info->flags & VQ_INFO_LAST_MAN_STANDING)
		why_append(why,
			   "last_man_standing lowers expected votes only in a partition that stayed quorate, %u ms "
			   "after "
			   "it lost nodes (last_man_standing_window)",
			   window);
	return *why;
}

/* Most nodes are here, and most votes are not. */
static bool tell_heavy_node(const struct judge *judge, uint32_t node, char why[WHY_MAX])
{
	const struct vq_config *config = config_of(judge, node);
	const struct vq_config_node *heavy = NULL;
	uint32_t here = 0;

	for (uint32_t i = 0; i < config->node_count; i++) {
		const struct vq_config_node *listed = &config->nodes[i];
		uint32_t index = judge_index(judge, listed->nodeid);

		if (index != NOBODY && set_has(judge_ring(judge, node), index))
			here++;
		else if (listed->votes > 1 && (heavy == NULL || listed->votes > heavy->votes))
			heavy = listed;
	}
	if (heavy == NULL || here * 2 <= config->node_count)
		return false;
	why_append(why, "node " NODE_ID ", which is absent, has %u votes", heavy->nodeid, heavy->votes);
	return true;
}

/* Would the votes be enough for the file that the node has started with? */
static void tell_more_expected(const struct judge *judge, uint32_t node, const struct vq_info *info,
			       char why[WHY_MAX])
{
	uint32_t reload = last_at_node(judge, node, DID_RELOAD);
	const struct vq_config *config = judge->scenario->nodes[node].config;
	struct seen_file first = config ? judge_file(config, judge_id(judge, node)) : (struct seen_file){0};

	if (reload == NOBODY || !config || first.expected_votes >= info->highest_expected ||
	    info->total_votes * 2 <= first.expected_votes)
		return;
	why_append(why, "expected votes have been %u since ", info->highest_expected);
	why_append_step(judge, why, reload, NOBODY);
}

/* Fewer votes than quorum. */
static void tell_votes(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	if (config_of(judge, node) && !tell_feature(judge, node, info, why) && !tell_heavy_node(judge, node, why))
		tell_more_expected(judge, node, info, why);
}

/* The first member of a node's ring that it should have lost by now; NOBODY: there is none. */
static uint32_t unnoticed_loss(const struct judge *judge, uint32_t node)
{
	for (uint32_t i = 0; i < judge->check->node_count && !judge_node(judge, node)->paused; i++)
		if (i != node && set_has(judge_ring(judge, node), i) &&
		    !judge->view->reaches(judge->view->world, node, i))
			return i;
	return NOBODY;
}

static void tell_still_member(const struct judge *judge, uint32_t node, uint32_t other, char why[WHY_MAX])
{
	why_silent(judge, node, why);
	if (*why)
		return;
	if (node == other) {
		why_append(why, "node " NODE_ID " is always a member of its own ring", judge_id(judge, node));
	} else if (judge->view->reaches(judge->view->world, node, other)) {
		why_append(why, "node " NODE_ID " is running, and node " NODE_ID " can reach it",
			   judge_id(judge, other), judge_id(judge, node));
	} else if (set_has(judge_ring(judge, node), other)) {
		why_silent(judge, other, why);
		if (!*why)
			why_append(why, "the network between nodes " NODE_ID " and " NODE_ID " is cut",
				   judge_id(judge, node), judge_id(judge, other));
		why_append(why, ", but node " NODE_ID " has formed no new ring yet", judge_id(judge, node));
	}
}

static bool tell_lowered(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	if (info->highest_expected >= judge_node(judge, node)->file.expected_votes || judge->check->lowered ||
	    !(info->flags & (VQ_INFO_LAST_MAN_STANDING | VQ_INFO_ALLOW_DOWNSCALE)))
		return false;
	why_append(why, "%s has lowered expected votes from %u to %u",
		   info->flags & VQ_INFO_LAST_MAN_STANDING ? "last_man_standing" : "allow_downscale",
		   judge_node(judge, node)->file.expected_votes, info->highest_expected);
	return true;
}

/* The last setexpected or setvotes since the node started, at any member of its ring. */
static uint32_t votes_set_in(const struct judge *judge, uint32_t node)
{
	uint32_t set = NOBODY;

	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (set_has(judge_ring(judge, node), i))
			set = later_step(set, last_at_node(judge, i, DID_SET_VOTES));
	return step_is_after(set,
			     later_step(last_at_node(judge, node, DID_START), last_at_node(judge, node, DID_RESTART)))
		       ? set
		       : NOBODY;
}

static bool tell_votes_set(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	const uint32_t set = votes_set_in(judge, node);

	if (set == NOBODY || judge->scenario->steps[set].verb != VERB_SETEXPECTED ||
	    judge->scenario->steps[set].request.votes != info->highest_expected)
		return false;
	why_append(why, "expected votes were set to %u in ", info->highest_expected);
	why_append_step(judge, why, set, NOBODY);
	return true;
}

static void tell_quorate(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	if (unnoticed_loss(judge, node) != NOBODY)
		tell_still_member(judge, node, unnoticed_loss(judge, node), why);
	else if (info->flags & VQ_INFO_TWONODE && info->quorum == 1)
		why_append(why, "two_node: one vote is enough");
	else if (info->flags & VQ_INFO_AUTO_TIE_BREAKER && info->total_votes < info->quorum)
		why_append(why, "auto_tie_breaker: half of the votes are enough for its side");
	else if (info->flags & VQ_INFO_QDEVICE_CAST_VOTE && info->total_votes < info->quorum + info->qdevice_votes)
		why_append(why, "the quorum device votes for node " NODE_ID "'s partition", judge_id(judge, node));
	else if (info->total_votes * 2 <= judge_node(judge, node)->file.expected_votes &&
		 !tell_lowered(judge, node, info, why))
		(void)tell_votes_set(judge, node, info, why);
}

static void tell_inquorate(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	if (tell_device(judge, node, info, why))
		return;
	if (info->total_votes < info->quorum)
		tell_votes(judge, node, info, why);
	if (info->total_votes < info->quorum || tell_sync(judge, node, why))
		return;
	if (info->flags & VQ_INFO_WAIT_FOR_ALL)
		why_append(why, "wait_for_all: node " NODE_ID " has not seen all nodes at once since it started",
			   judge_id(judge, node));
}

static bool tell_unlisted(const struct judge *judge, uint32_t node, uint32_t missing, char why[WHY_MAX])
{
	const struct vq_config *config = config_of(judge, node);

	if (!config || !config->node_count)
		return false;
	for (uint32_t i = 0; i < config->node_count; i++)
		if (config->nodes[i].nodeid == judge_id(judge, missing))
			return false;
	why_append(why,
		   "node " NODE_ID " does not know node " NODE_ID
		   ": it has read no corosync.conf that lists that node",
		   judge_id(judge, node), judge_id(judge, missing));
	return true;
}

static void tell_no_member(const struct judge *judge, uint32_t node, uint32_t missing, char why[WHY_MAX])
{
	why_silent(judge, node, why);
	if (!*why)
		why_silent(judge, missing, why);
	if (!*why && !tell_unlisted(judge, node, missing, why))
		(void)tell_unlisted(judge, missing, node, why);
	if (!*why && !judge->view->reaches(judge->view->world, node, missing))
		why_append(why, "the network between nodes " NODE_ID " and " NODE_ID " is cut", judge_id(judge, node),
			   judge_id(judge, missing));
	if (!*why)
		(void)tell_sync(judge, node, why);
}

void why_unknown_node(const struct judge *judge, uint32_t node, uint32_t nodeid, char why[WHY_MAX])
{
	why_append(why, "node " NODE_ID " has not seen node " NODE_ID " since it started", judge_id(judge, node),
		   nodeid);
}

/* ---- votes ---- */

static void tell_votes_present(const struct judge *judge, uint32_t node, const struct vq_info *info, uint32_t wanted,
			       char why[WHY_MAX])
{
	const bool has_device = judge_node(judge, node)->file.has_device,
		   casts = info->flags & VQ_INFO_QDEVICE_CAST_VOTE;
	uint32_t absent = NOBODY, members = 0;

	for (uint32_t i = judge->check->node_count; i-- > 0;)
		if (set_has(judge_ring(judge, node), i))
			members++;
		else
			absent = i;
	if (wanted < info->total_votes && unnoticed_loss(judge, node) != NOBODY) {
		tell_still_member(judge, node, unnoticed_loss(judge, node), why);
		return;
	}
	why_append(why, "the ring of node " NODE_ID " has %u member%s", judge_id(judge, node), members,
		   members == 1 ? "" : "s");
	if (casts)
		why_append(why, ", and its quorum device adds %u vote%s", info->qdevice_votes,
			   info->qdevice_votes == 1 ? "" : "s");
	else if (has_device)
		why_append(why, ", and its quorum device casts no vote");
	if (wanted > info->total_votes && absent != NOBODY) {
		char reason[WHY_MAX] = "";

		tell_no_member(judge, node, absent, reason);
		why_append(why, "%s%s", *reason ? "; " : "", reason);
	}
}

static void tell_expected_votes(const struct judge *judge, uint32_t node, const struct vq_info *info, uint32_t wanted,
				char why[WHY_MAX])
{
	const struct seen_file *file = &judge_node(judge, node)->file;

	if (tell_votes_set(judge, node, info, why) || tell_lowered(judge, node, info, why))
		return;
	if (info->highest_expected == file->expected_votes)
		why_append(why, "the configuration of node " NODE_ID " gives %u expected votes",
			   judge_id(judge, node), file->expected_votes);
	else if (info->highest_expected == info->total_votes && info->total_votes > file->expected_votes)
		why_append(why, "expected votes rise to the votes present, %u now", info->total_votes);
	if (wanted < info->highest_expected && wanted >= info->total_votes &&
	    !(info->flags & (VQ_INFO_LAST_MAN_STANDING | VQ_INFO_ALLOW_DOWNSCALE)))
		why_append(why, "%s when nodes leave only with last_man_standing or allow_downscale",
			   *why ? "; they fall" : "expected votes fall");
}

static void tell_quorum(const struct vq_info *info, char why[WHY_MAX])
{
	if (info->flags & VQ_INFO_TWONODE && info->quorum == 1)
		why_append(why, "two_node: one vote is enough");
	else if (info->quorum == info->highest_expected / 2 + 1)
		why_append(why, "quorum is more than half of the expected votes, which are %u",
			   info->highest_expected);
}

/* ---- any state ---- */

static void tell_quorum_state(const struct judge *judge, struct wanted_state wanted, const struct vq_info *info,
			      char why[WHY_MAX])
{
	if (rings_keep_forming(judge, wanted.node))
		why_append(why,
			   "this answer is stale: rings keep forming, and none finishes the sync in which votequorum "
			   "would recalculate");
	else if (wanted.value)
		tell_inquorate(judge, wanted.node, info, why);
	else
		tell_quorate(judge, wanted.node, info, why);
	if (!*why && !wanted.shows_votes)
		why_append(why, "node " NODE_ID " is %squorate: %u vote%s present, quorum is %u",
			   judge_id(judge, wanted.node), wanted.value ? "not " : "", info->total_votes,
			   info->total_votes == 1 ? "" : "s", info->quorum);
}

/* What getinfo shows. Between the polls of a real daemon, its answer may be out of date. */
static void tell_votes_state(const struct judge *judge, struct wanted_state wanted, char why[WHY_MAX])
{
	struct vq_info info;

	if (judge_node(judge, wanted.node)->up && judge->is_sampling && !judge->check->sees_live_state)
		return;
	if (judge->view->getinfo(judge->view->world, wanted.node, 0, &info) != VQ_OK)
		why_silent(judge, wanted.node, why);
	else if (wanted.kind == WANTS_QUORATE && !wanted.value != !(info.flags & VQ_INFO_QUORATE))
		tell_quorum_state(judge, wanted, &info, why);
	else if (wanted.kind == WANTS_VOTES && wanted.value != info.total_votes)
		tell_votes_present(judge, wanted.node, &info, wanted.value, why);
	else if (wanted.kind == WANTS_EXPECTED && wanted.value != info.highest_expected)
		tell_expected_votes(judge, wanted.node, &info, wanted.value, why);
	else if (wanted.kind == WANTS_QUORUM && wanted.value != info.quorum)
		tell_quorum(&info, why);
}

bool why_state(const struct judge *judge, struct wanted_state wanted, char why[WHY_MAX])
{
	if (wanted.kind == WANTS_ANSWER) {
		why_silent(judge, wanted.node, why);
		if (!*why)
			(void)tell_sync(judge, wanted.node, why);
	} else if (wanted.kind == WANTS_MEMBER && wanted.value) {
		tell_no_member(judge, wanted.node, wanted.other, why);
	} else if (wanted.kind == WANTS_MEMBER) {
		tell_still_member(judge, wanted.node, wanted.other, why);
	} else {
		tell_votes_state(judge, wanted, why);
	}
	return *why;
}

void why_info(const struct judge *judge, const struct info_pattern *pattern, const struct vq_info *info,
	      char why[WHY_MAX])
{
	const uint32_t of = pattern->of ? judge_index(judge, pattern->of) : pattern->node;
	const struct vq_info *asked = &pattern->info;
	const bool is_own = of == pattern->node, is_member = asked->node_state == VQ_STATE_MEMBER;
	const struct {
		enum info_field field;
		bool applies;
		enum wanted_kind kind;
		uint32_t value;
	} causes[] = {
		{INFO_NODE_STATE, of != NOBODY && is_member != (info->node_state == VQ_STATE_MEMBER), WANTS_MEMBER,
		 is_member},
		{INFO_FLAGS, is_own, WANTS_QUORATE, asked->flags & VQ_INFO_QUORATE},
		{INFO_TOTAL_VOTES, true, WANTS_VOTES, asked->total_votes},
		{INFO_HIGHEST_EXPECTED, true, WANTS_EXPECTED, asked->highest_expected},
		{INFO_NODE_EXPECTED_VOTES, info->node_expected_votes == info->highest_expected, WANTS_EXPECTED,
		 asked->node_expected_votes},
		{INFO_QUORUM, true, WANTS_QUORUM, asked->quorum},
	};

	for (size_t i = 0; i < sizeof causes / sizeof *causes && !*why; i++)
		if (causes[i].applies && pattern->given >> causes[i].field & 1 &&
		    info_field_number(asked, causes[i].field) != info_field_number(info, causes[i].field))
			(void)why_state(
				judge,
				(struct wanted_state){pattern->node, causes[i].kind, causes[i].value, of, false},
				why);
}
