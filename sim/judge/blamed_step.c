/* Causes in the cluster. The last step that can have done something has done it, because its effect still lasts. */
#include "sim/judge/blamed_step.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/amount.h"
#include "sim/judge/real/real_checks.h"
#include "sim/conf/conf.h"
#include "sim/judge/model/twin_comparison.h"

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
		   step_label(&judge->scenario->steps[number]));
	if (node != NOBODY)
		why_append(why, " " NODE_ID, judge->scenario->nodes[node].nodeid);
	why_append(why, ")");
}

/* ---- nodes ---- */

typedef uint32_t step_finder(const struct judge *judge, uint32_t node, enum node_action action);

static uint32_t node_started(const struct judge *judge, uint32_t node)
{
	return later_step(last_at_node(judge, node, DID_START), last_at_node(judge, node, DID_RESTART));
}

bool why_down_as_told(const struct judge *judge, uint32_t node)
{
	return !judge_node(judge, node)->up &&
	       !step_is_after(node_started(judge, node), last_at_node(judge, node, DID_END));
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
		why_append(why, judge->scenario->steps[started].verb == VERB_RESTART
					? "; 'others' leaves out the node that is being restarted"
					: "; name only the nodes that stay up");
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

/* ---- timing ---- */

const struct step *why_acting_step(const struct judge *judge)
{
	uint32_t step = judge->check->step;

	while (is_bare_expect(judge->scenario, step))
		step--;
	return judge_step(judge, step);
}

bool step_is_cut_short(const struct judge *judge)
{
	const struct step *next = judge_step(judge, judge->check->step + 1);

	return !judge->is_sampling && next && !next->settle && !judge->view->settled(judge->view->world);
}

static void append_cut_short(const struct judge *judge, char why[WHY_MAX])
{
	const struct step *next = judge_step(judge, judge->check->step + 1);

	if (!step_is_cut_short(judge))
		return;
	why_append(why, "; '%s' in ",
		   next->has_at      ? "at"
		   : next->has_after ? "after"
		   : next->during    ? "during"
				     : "settle");
	why_append_step(judge, why, judge->check->step + 1, NOBODY);
	why_append(why, " ended this step before the cluster had settled");
}

static bool is_about_to_join(const struct judge *judge, uint32_t node, uint32_t other)
{
	return step_is_cut_short(judge) && !set_has(judge_ring(judge, node), other) &&
	       judge->view->reaches(judge->view->world, node, other);
}

static bool tell_about_to_join(const struct judge *judge, uint32_t node, uint32_t other, char why[WHY_MAX])
{
	if (!is_about_to_join(judge, node, other))
		return false;
	why_append(why, "nodes " NODE_ID " and " NODE_ID " have formed no ring yet", judge_id(judge, node),
		   judge_id(judge, other));
	append_cut_short(judge, why);
	return true;
}

/* Would the nodes that are about to join make it quorate, if each has a vote? */
static bool tell_votes_to_come(const struct judge *judge, uint32_t node, const struct vq_info *info,
			       char why[WHY_MAX])
{
	uint32_t votes = info->total_votes;

	for (uint32_t i = 0; i < judge->check->node_count && votes < info->quorum; i++)
		if (is_about_to_join(judge, node, i) && ++votes == info->quorum)
			return tell_about_to_join(judge, node, i, why);
	return false;
}

/* Has the step's own `for` undone a fault that had separated the two? `other` may be NOBODY. */
static bool tell_undone(const struct judge *judge, uint32_t node, uint32_t other, char why[WHY_MAX])
{
	const struct step *step = why_acting_step(judge);
	bool separates = step && (index_list_has(&step->nodes, node) || index_list_has(&step->nodes, other));
	char duration[DURATION_TEXT];

	if (!step || !step->for_ns || judge->is_sampling)
		return false;
	for (uint32_t i = 0; i < step->group_count; i++)
		separates = separates || (index_list_has(&step->groups[i], node) &&
					  (other == NOBODY ? 2 * step->groups[i].count <= judge->check->node_count
							   : !index_list_has(&step->groups[i], other)));
	if (!separates)
		return false;
	duration_text(step->for_ns, duration);
	why_append(why, "'for' undid the %s after %s, and a step is checked when it ends", step_label(step),
		   duration);
	return true;
}

/* ---- quorum ---- */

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

/* By a step. */
static bool is_device_down(const struct judge *judge, uint32_t node)
{
	const uint32_t ended = last_at_node(judge, node, DID_END_DEVICE);

	return step_is_after(ended, last_at_node(judge, node, DID_START_DEVICE)) &&
	       (judge->scenario->steps[ended].disables || step_is_after(ended, node_started(judge, node)));
}

/* Of a device that asks a server by itself. */
static void tell_served_device(const struct judge *judge, uint32_t node, const struct vq_info *info,
			       char why[WHY_MAX])
{
	const char *refusal = judge->scenario->device->refusal;
	uint32_t ended = last_at_node(judge, node, DID_END_DEVICE);
	uint32_t started = later_step(last_at_node(judge, node, DID_START_DEVICE), node_started(judge, node));
	uint32_t paused = last_at_node(judge, node, DID_PAUSE_DEVICE);
	uint32_t resumed = later_step(started, last_at_node(judge, node, DID_RESUME_DEVICE));
	uint32_t server = server_down_since(judge);

	if (is_device_down(judge, node)) {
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

static uint32_t window_ms_of(const struct judge *judge, uint32_t node)
{
	const struct vq_config *config = config_of(judge, node);

	return config && config->given & VQ_KEY_LAST_MAN_STANDING_WINDOW ? config->last_man_standing_window_ms
									 : VQ_LAST_MAN_STANDING_WINDOW_MS;
}

/* The first node outside its ring that has been up; NOBODY: there is none. */
static uint32_t lost_node(const struct judge *judge, uint32_t node)
{
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (judge_node(judge, i)->boot && !set_has(judge_ring(judge, node), i))
			return i;
	return NOBODY;
}

/* Is last_man_standing about to lower expected votes to the votes present? */
static bool tell_window(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	if (!(info->flags & VQ_INFO_LAST_MAN_STANDING) || !(info->flags & VQ_INFO_QUORATE) ||
	    info->total_votes >= info->highest_expected || lost_node(judge, node) == NOBODY ||
	    (judge->check->sees_messages && !(twins_look(judge, node)->timers & 1u << VQ_TIMER_LAST_MAN_STANDING)))
		return false;
	why_append(why,
		   "the window of last_man_standing has not ended: expected votes fall %u ms after the ring that "
		   "lost nodes; add 'within', or wait longer",
		   window_ms_of(judge, node));
	return true;
}

/* Does a feature that is on not do what one may think? Each condition is votequorum's own. */
static bool tell_feature(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	if (info->flags & VQ_INFO_AUTO_TIE_BREAKER && info->total_votes * 2 == info->highest_expected)
		why_append(why,
			   "auto_tie_breaker: in an even split the half with the tie breaker stays quorate, and this "
			   "half does not have it");
	else if (info->flags & VQ_INFO_LAST_MAN_STANDING && info->total_votes == 1 && info->highest_expected == 2)
		why_append(why, "last_man_standing lowers expected votes to 1 only with auto_tie_breaker");
	else if (info->flags & VQ_INFO_LAST_MAN_STANDING && lost_node(judge, node) != NOBODY)
		why_append(why,
			   "last_man_standing lowers expected votes only in a partition that stayed quorate, %u ms "
			   "after "
			   "it lost nodes (last_man_standing_window)",
			   window_ms_of(judge, node));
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
		if (!tell_undone(judge, node, other, why))
			why_append(why, "node " NODE_ID " is running, and node " NODE_ID " can reach it",
				   judge_id(judge, other), judge_id(judge, node));
	} else if (set_has(judge_ring(judge, node), other)) {
		why_silent(judge, other, why);
		if (!*why && (judge_node(judge, node)->is_unlisted || judge_node(judge, other)->is_unlisted))
			why_append(why, "a reload has removed node " NODE_ID " from the nodelist",
				   judge_id(judge, judge_node(judge, node)->is_unlisted ? node : other));
		if (!*why)
			why_append(why, "the network between nodes " NODE_ID " and " NODE_ID " is cut",
				   judge_id(judge, node), judge_id(judge, other));
		why_append(why, ", but node " NODE_ID " has formed no new ring yet", judge_id(judge, node));
		append_cut_short(judge, why);
	}
}

bool why_no_ring_yet(const struct judge *judge, uint32_t node, char why[WHY_MAX])
{
	if (step_is_cut_short(judge) && unnoticed_loss(judge, node) != NOBODY)
		tell_still_member(judge, node, unnoticed_loss(judge, node), why);
	for (uint32_t i = 0; i < judge->check->node_count && !*why; i++)
		(void)tell_about_to_join(judge, node, i, why);
	return *why;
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
	return step_is_after(set, node_started(judge, node)) ? set : NOBODY;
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

/* Has a setexpected to at most `most` votes been undone? */
static bool tell_risen_again(const struct judge *judge, uint32_t node, const struct vq_info *info, uint32_t most,
			     char why[WHY_MAX])
{
	const uint32_t set = votes_set_in(judge, node);
	const struct step *step = judge_step(judge, set);

	if (!step || step->verb != VERB_SETEXPECTED || step->request.votes > most ||
	    step->request.votes >= info->highest_expected)
		return false;
	why_append(why, "expected votes were set to %u in ", step->request.votes);
	why_append_step(judge, why, set, NOBODY);
	why_append(why, ", but rose again to %u", info->highest_expected);
	if (info->flags & VQ_INFO_QDEVICE_REGISTERED && !(info->flags & VQ_INFO_QDEVICE_CAST_VOTE) &&
	    info->highest_expected == info->total_votes + info->qdevice_votes)
		why_append(why, ": they include the votes of a registered quorum device, even if it casts none");
	return true;
}

static void tell_device_vote(const struct judge *judge, uint32_t node, char why[WHY_MAX])
{
	if (!is_device_down(judge, node)) {
		why_append(why, "the quorum device votes for node " NODE_ID "'s partition", judge_id(judge, node));
		return;
	}
	why_append(why, "the last vote of node " NODE_ID "'s quorum device counts until its timeout",
		   judge_id(judge, node));
	append_cut_short(judge, why);
}

static void tell_quorate(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	why_silent(judge, node, why);
	if (*why)
		why_append(why, ", and a paused daemon keeps its last state");
	else if (unnoticed_loss(judge, node) != NOBODY)
		tell_still_member(judge, node, unnoticed_loss(judge, node), why);
	else if (info->flags & VQ_INFO_TWONODE && info->quorum == 1)
		why_append(why, "two_node: one vote is enough");
	else if (info->flags & VQ_INFO_AUTO_TIE_BREAKER && info->total_votes < info->quorum)
		why_append(why, "auto_tie_breaker: half of the votes are enough for its side");
	else if (info->flags & VQ_INFO_QDEVICE_CAST_VOTE && info->total_votes < info->quorum + info->qdevice_votes)
		tell_device_vote(judge, node, why);
	else if (info->total_votes * 2 <= judge_node(judge, node)->file.expected_votes &&
		 !tell_lowered(judge, node, info, why))
		(void)tell_votes_set(judge, node, info, why);
	if (!*why)
		(void)tell_undone(judge, node, NOBODY, why);
}

static void tell_inquorate(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	const bool lacks_votes = info->total_votes < info->quorum;

	if (tell_votes_to_come(judge, node, info, why) ||
	    (lacks_votes && info->total_votes &&
	     tell_risen_again(judge, node, info, 2 * info->total_votes - 1, why)) ||
	    tell_device(judge, node, info, why))
		return;
	if (lacks_votes && (info->total_votes * 2 <= judge_node(judge, node)->file.expected_votes ||
			    !tell_votes_set(judge, node, info, why)))
		tell_votes(judge, node, info, why);
	if (lacks_votes || tell_sync(judge, node, why))
		return;
	if (info->flags & VQ_INFO_WAIT_FOR_ALL)
		why_append(why, "wait_for_all: node " NODE_ID " has not seen all nodes at once since it %s",
			   judge_id(judge, node), judge_node(judge, node)->was_quorate ? "lost quorum" : "started");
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
	if (!*why && !tell_about_to_join(judge, node, missing, why))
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

/* Why last_man_standing or allow_downscale has not lowered expected votes. */
static void tell_not_lowered(const struct judge *judge, uint32_t node, const struct vq_info *info, char why[WHY_MAX])
{
	const uint32_t lost = lost_node(judge, node);
	const struct step *ended = lost == NOBODY ? NULL : judge_step(judge, last_at_node(judge, lost, DID_END));

	if (unnoticed_loss(judge, node) != NOBODY)
		tell_still_member(judge, node, unnoticed_loss(judge, node), why);
	else if (info->flags & VQ_INFO_LAST_MAN_STANDING && !(info->flags & VQ_INFO_QUORATE))
		(void)tell_feature(judge, node, info, why);
	else if (!tell_window(judge, node, info, why) && info->flags & VQ_INFO_ALLOW_DOWNSCALE && lost != NOBODY &&
		 (judge_node(judge, lost)->up || (ended && ended->verb == VERB_CRASH)))
		why_append(why,
			   "allow_downscale lowers expected votes only for a clean stop, and node " NODE_ID " %s",
			   judge_id(judge, lost), judge_node(judge, lost)->up ? "is still running" : "crashed");
}

static void tell_expected_votes(const struct judge *judge, uint32_t node, const struct vq_info *info, uint32_t wanted,
				char why[WHY_MAX])
{
	const struct seen_file *file = &judge_node(judge, node)->file;

	if (tell_votes_set(judge, node, info, why) || tell_risen_again(judge, node, info, wanted, why))
		return;
	if (wanted < info->highest_expected && info->flags & (VQ_INFO_LAST_MAN_STANDING | VQ_INFO_ALLOW_DOWNSCALE)) {
		if (wanted >= info->total_votes || unnoticed_loss(judge, node) != NOBODY)
			tell_not_lowered(judge, node, info, why);
		return;
	}
	if (tell_lowered(judge, node, info, why))
		return;
	if (info->highest_expected == file->expected_votes)
		why_append(why, "the configuration of node " NODE_ID " gives %u expected votes",
			   judge_id(judge, node), file->expected_votes);
	else if (info->highest_expected == info->total_votes && info->total_votes > file->expected_votes)
		why_append(why, "expected votes rise to the votes present, %u now", info->total_votes);
	if (wanted < info->highest_expected && wanted >= info->total_votes)
		why_append(why, "%s when nodes leave only with last_man_standing or allow_downscale",
			   *why ? "; they fall" : "expected votes fall");
}

static void tell_quorum(const struct judge *judge, struct wanted_state wanted, const struct vq_info *info,
			char why[WHY_MAX])
{
	if (wanted.value == info->total_votes / 2 + 1 && tell_window(judge, wanted.node, info, why))
		return;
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
		tell_quorum(judge, wanted, &info, why);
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
