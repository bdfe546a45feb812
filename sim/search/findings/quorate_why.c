/*
 * Reasons, the nearest one first: who is not there has no say, then what expects so
 * many votes, then what withholds quorum though they are there.
 */
#include "sim/search/findings/quorate_why.h"

#include <stdio.h>
#include <string.h>

static const struct {
	const char *name, *slug;
} whys[WHY_COUNT] = {
	[WHY_NONE] = {"the node is quorate", "none"},
	[WHY_DOWN] = {"the node is not running", "down"},
	[WHY_REFUSED] = {"corosync refuses the configuration", "refused"},
	[WHY_APART] = {"other nodes are missing", "apart"},
	[WHY_CONFIGURED] = {"corosync.conf expects more votes than there are", "configured"},
	[WHY_CLIENT] = {"a client has changed votes or expected votes", "client"},
	[WHY_RELOADED] = {"a reload has changed votes or expected votes", "reloaded"},
	[WHY_STORED] = {"expected votes were stored (hazard H10)", "stored"},
	[WHY_DEVICE] = {"the votes of the quorum device are missing", "device"},
	[WHY_WAITS] = {"the node waits for all nodes", "waits"},
	[WHY_UNKNOWN] = {"the manual gives no reason", "unknown"},
};

const char *why_name(enum why why)
{
	return whys[why].name;
}

const char *why_slug(enum why why)
{
	return whys[why].slug;
}

static bool any_step(const struct scenario *scenario, enum verb verb, enum verb other)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].verb == verb || scenario->steps[i].verb == other)
			return true;
	return false;
}

/* Another machine that is not with this one. */
static bool is_apart(const struct scenario *scenario, const struct world_view *view, uint32_t node, uint32_t *who)
{
	for (*who = 0; *who < scenario->node_count; ++*who)
		if (scenario->nodes[*who].config && !view->reaches(view->world, node, *who))
			return true;
	return false;
}

static enum why who_expects(const struct scenario *scenario, uint32_t node, const struct vq_info *info)
{
	const struct vq_config *config = scenario->nodes[node].config;

	if (any_step(scenario, VERB_SETEXPECTED, VERB_SETVOTES))
		return WHY_CLIENT;
	if (config->given & VQ_KEY_EXPECTED_VOTES && config->expected_votes > info->total_votes)
		return WHY_CONFIGURED;
	if (config->expected_votes_tracking || config->allow_downscale)
		return WHY_STORED;
	if (any_step(scenario, VERB_RELOAD, VERB_RELOAD))
		return WHY_RELOADED;
	if ((config->device_model && config->device_model[0]) ||
	    any_step(scenario, VERB_QDEVICE_REGISTER, VERB_QDEVICE_POLL))
		return WHY_DEVICE;
	return WHY_UNKNOWN;
}

static enum why quorate_reason(const struct scenario *scenario, const struct world_view *view, uint32_t node,
			       const struct vq_info *info, uint32_t *who)
{
	if (is_apart(scenario, view, node, who))
		return WHY_APART;
	if (info->flags & VQ_INFO_WAIT_FOR_ALL && info->total_votes >= info->quorum)
		return info->highest_expected > info->total_votes ? who_expects(scenario, node, info) : WHY_WAITS;
	if (info->total_votes < info->quorum)
		return who_expects(scenario, node, info);
	return WHY_UNKNOWN;
}

/* This node, or one that it does not reach, does not start. */
static bool is_refused(const struct scenario *scenario, const struct world_view *view, uint32_t node,
		       const uint8_t *refusals, uint32_t *who)
{
	*who = node;
	if (refusals[node])
		return true;
	for (*who = 0; *who < scenario->node_count; ++*who)
		if (refusals[*who] && !view->reaches(view->world, node, *who))
			return true;
	return false;
}

enum why why_not_quorate(const struct scenario *scenario, const struct world_view *view, uint32_t node,
			 const uint8_t *refusals, uint32_t *refusal, char text[WHY_TEXT])
{
	char id[NODE_ROOM], other[NODE_ROOM];
	const char *name = node_called(scenario, node, id);
	uint32_t who = 0;
	struct vq_info info;
	int error = view->getinfo(view->world, node, 0, &info);
	enum why why;

	*refusal = VQ_ACCEPTED;
	if (error == VQ_OK && info.flags & VQ_INFO_QUORATE) {
		text[0] = 0;
		return WHY_NONE;
	}
	if (is_refused(scenario, view, node, refusals, &who)) {
		*refusal = refusals[who];
		(void)snprintf(text, WHY_TEXT, "node %s does not start: %s", node_called(scenario, who, other),
			       *refusal == WHY_REFUSED_FILE ? "corosync refuses its file"
							    : vq_refusal_message((enum vq_refusal) * refusal));
		return WHY_REFUSED;
	}
	if (error != VQ_OK) {
		(void)snprintf(text, WHY_TEXT, "node %s: %s", name, why_name(WHY_DOWN));
		return WHY_DOWN;
	}
	why = quorate_reason(scenario, view, node, &info, &who);
	(void)snprintf(text, WHY_TEXT, "node %s: %u of %u expected votes are present, quorum is %u%s: %s", name,
		       info.total_votes, info.highest_expected, info.quorum,
		       info.flags & VQ_INFO_WAIT_FOR_ALL ? ", wait_for_all is on" : "", why_name(why));
	if (why == WHY_APART)
		(void)snprintf(text + strlen(text), WHY_TEXT - strlen(text), ": node %s",
			       node_called(scenario, who, other));
	return why;
}

/* ---- what a node believes ---- */

static const char *grant(const struct vq_info *info)
{
	if (info->total_votes >= info->quorum)
		return info->flags & VQ_INFO_TWONODE ? " (two_node: one vote is enough)" : "";
	if (info->flags & VQ_INFO_AUTO_TIE_BREAKER)
		return ": auto_tie_breaker makes up for the missing votes";
	return ": the node stays quorate as before";
}

static const char *quorate_refusal(const struct vq_info *info)
{
	if (info->total_votes < info->quorum)
		return "";
	if (info->flags & VQ_INFO_WAIT_FOR_ALL)
		return ": wait_for_all, until all nodes have been seen at once";
	return "";
}

void why_believes(const struct vq_info *info, const char *tie, char text[WHY_TEXT])
{
	bool quorate = info->flags & VQ_INFO_QUORATE;

	(void)snprintf(text, WHY_TEXT, "%s, %u of %u expected votes, quorum %u%s%s%s",
		       quorate ? "QUORATE" : "not quorate", info->total_votes, info->highest_expected, info->quorum,
		       info->flags & VQ_INFO_QDEVICE_CAST_VOTE ? ", its device votes" : "",
		       *tie      ? ": auto_tie_breaker: "
		       : quorate ? grant(info)
				 : quorate_refusal(info),
		       tie);
}
