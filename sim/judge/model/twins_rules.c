/* Which rule a difference between a node and its twin breaks, and which are put to the test where both agree. */
#include "sim/judge/model/twin_comparison.h"

static enum rule_number rule_of_answer(uint32_t op)
{
	switch ((enum vq_op)op) {
	case VQ_OP_GETINFO:
		return RULE_GETINFO;
	case VQ_OP_SETEXPECTED:
		return RULE_SETEXPECTED;
	case VQ_OP_SETVOTES:
		return RULE_SETVOTES;
	case VQ_OP_TRACKSTART:
		return RULE_TRACKSTART_REPLY;
	case VQ_OP_TRACKSTOP:
		return RULE_TRACKSTOP_REPLY;
	case VQ_OP_SET_EXTRA_INFO:
	case VQ_OP_GET_EXTRA_INFO:
		return RULE_EXTRA_INFO;
	default:
		return RULE_QDEVICE;
	}
}

enum rule_number twins_rule_of_timer(uint32_t timer)
{
	return timer == VQ_TIMER_DEVICE ? RULE_DEVICE_VOTES : RULE_LAST_MAN;
}

/* ---- notifications ---- */

static enum rule_number rule_of_missing_news(const struct twin_act *due, enum twins_audience audience)
{
	if (audience == TWINS_SNAPSHOT)
		return RULE_SNAPSHOT;
	if (audience == TWINS_REPEATED)
		return RULE_EVERY_TRACKER;
	return due->number == VQ_NODELIST ? RULE_NODELIST_EACH_RING
	       : due->number == VQ_QUORUM ? RULE_QUORUM_EACH_RING
					  : RULE_EXPECTED_VOTES_TOLD;
}

static enum rule_number rule_of_needless_news(const struct twin *twin, const struct twin_act *came)
{
	if (!twin_tracks(twin, came->client))
		return RULE_I10;
	if (came->number == VQ_EXPECTED_VOTES)
		return RULE_EXPECTED_VOTES_TOLD;
	return came->number == VQ_NODELIST || twin->in_sync ? RULE_I9 : RULE_QUORUM_ON_CHANGE;
}

static enum rule_number rule_of_news(const struct twin_act *due, const struct twin_act *came,
				     enum twins_audience audience)
{
	if (due->client != came->client)
		return RULE_NEWEST_FIRST;
	if (due->number != came->number)
		return RULE_I9;
	if (due->context != came->context)
		return RULE_CONTEXT;
	if (audience == TWINS_REPEATED)
		return RULE_SAME_NEWS;
	return due->number == VQ_QUORUM ? RULE_I5 : RULE_EXPECTED_VOTES_TOLD;
}

/* Of two quorum notifications that list other nodes. */
enum rule_number twins_rule_of_list(const struct twin *twin, const struct vq_notification *came)
{
	const struct vq_entry *last = came->count ? &came->entries[came->count - 1] : NULL;
	bool registered = twin_own(twin)->flags & TWIN_DEVICE_REGISTERED;
	uint32_t known = 0;

	if (came->kind == VQ_NODELIST)
		return RULE_NODELIST;
	if (!last || (last->nodeid == VQ_DEVICE_NODEID) != registered ||
	    (registered && last->state != twin_device_state(twin)))
		return RULE_DEVICE_LISTED;
	for (uint32_t i = 0; i < came->count; i++) {
		const struct twin_record *record = twin_find(twin, came->entries[i].nodeid);

		known += record && record->state && record->state == came->entries[i].state;
	}
	return known + registered == came->count ? RULE_NODE_ORDER : RULE_NODE_STATES;
}

/* ---- messages and answers ---- */

static enum rule_number rule_of_expected_votes(const struct twin *twin, uint32_t due, uint32_t came)
{
	return twin->downscale ? RULE_DOWNSCALE : came < due ? RULE_I6 : RULE_EXPECTED_VOTES;
}

/* Of two messages of the same kind: what one field says of the node decides. */
static enum rule_number rule_of_message(const struct twin *twin, const struct twin_act *due,
					const struct twin_act *came)
{
	uint32_t flags = due->flags ^ came->flags;

	if (due->value != came->value)
		return due->about == VQ_DEVICE_NODEID ? RULE_DEVICE_VOTES : RULE_VOTES;
	if (due->expected_votes != came->expected_votes)
		return rule_of_expected_votes(twin, due->expected_votes, came->expected_votes);
	if (flags & TWIN_QUORATE)
		return (enum rule_number)twin->decided_by;
	if (flags & TWIN_WAITS_FOR_ALL)
		return RULE_WAIT_FOR_ALL;
	if (flags & TWIN_LEAVING)
		return RULE_DOWNSCALE;
	if (flags & TWIN_HAS_EXTRA)
		return RULE_EXTRA_INFO;
	if (flags & TWIN_DEVICE_WINS)
		return RULE_MASTER_WINS;
	return flags & TWIN_DEVICE ? RULE_DEVICE_VOTES : RULE_MESSAGES;
}

enum rule_number twins_rule_of_info(const struct twin *twin, const struct vq_info *due, const struct vq_info *came)
{
	uint32_t flags = due->flags ^ came->flags;

	if (due->node_state != came->node_state)
		return RULE_NODE_STATES;
	if (due->node_votes != came->node_votes)
		return RULE_VOTES;
	if (due->node_expected_votes != came->node_expected_votes)
		return rule_of_expected_votes(twin, due->node_expected_votes, came->node_expected_votes);
	if (due->highest_expected != came->highest_expected)
		return rule_of_expected_votes(twin, due->highest_expected, came->highest_expected);
	if (due->total_votes != came->total_votes || due->qdevice_votes != came->qdevice_votes)
		return RULE_DEVICE_VOTES;
	if (due->quorum != came->quorum)
		return twin->downscale ? RULE_DOWNSCALE : RULE_I4;
	if (flags & VQ_INFO_QUORATE)
		return (enum rule_number)twin->decided_by;
	if (flags & VQ_INFO_QDEVICE_HAS_EXTRA_INFO)
		return RULE_EXTRA_INFO;
	return flags && flags < VQ_INFO_QDEVICE_REGISTERED ? RULE_CONFIGURATION : RULE_GETINFO;
}

/* ---- all acts ---- */

static enum rule_number rule_of_act(const struct twin *twin, const struct twin_act *act)
{
	switch ((enum twin_act_kind)act->kind) {
	case TWIN_SENDS:
	case TWIN_CANNOT_SEND:
		return act->flags & TWIN_LEAVING ? RULE_DOWNSCALE : RULE_MESSAGES;
	case TWIN_TELLS:
		return RULE_MESSAGES;
	case TWIN_PRIMARY:
		return (enum rule_number)twin->decided_by;
	case TWIN_LOGS:
		return act->number == VQ_NOTICE_LAST_MAN_OFF_VOTES ? RULE_LAST_MAN : RULE_CONFIGURATION;
	case TWIN_STORES:
		return RULE_EXPECTED_VOTES;
	case TWIN_ANSWERS:
		return rule_of_answer(act->number);
	case TWIN_PROCESSED:
		return RULE_DEVICE_HOLDS;
	case TWIN_STARTS_TIMER:
		return twins_rule_of_timer(act->number);
	case TWIN_ABORTS:
		return RULE_NO_ABORT;
	}
	return RULE_MESSAGES;
}

static bool is_extra_info(const struct twin_act *act)
{
	if (act && act->kind == TWIN_TELLS)
		return act->number == VQ_EXTRA_INFO;
	return act && (act->kind == TWIN_SENDS || act->kind == TWIN_CANNOT_SEND) &&
	       act->number == VQ_MESSAGE_EXTRA_INFO;
}

enum rule_number twins_rule(const struct twin *twin, const struct twin_act *due, const struct twin_act *came,
			    enum twins_audience audience)
{
	bool same_kind = due && came && due->kind == came->kind;

	if (is_extra_info(due) || is_extra_info(came))
		return RULE_EXTRA_INFO;
	if (same_kind && due->kind == TWIN_TELLS)
		return rule_of_news(due, came, audience);
	if (same_kind && due->kind == TWIN_SENDS && due->number == came->number)
		return rule_of_message(twin, due, came);
	if (same_kind)
		return rule_of_act(twin, due);
	if (due && due->kind == TWIN_TELLS)
		return rule_of_missing_news(due, audience);
	if (due && due->kind == TWIN_PRIMARY)
		return RULE_PRIMARY_TOLD;
	if (came && came->kind == TWIN_TELLS)
		return rule_of_needless_news(twin, came);
	return rule_of_act(twin, due ? due : came);
}

/* ---- both agree ---- */

void twins_exercise_news(const struct judge *judge, const struct twin_act *act, enum twins_audience audience)
{
	static const enum rule_number by_audience[] = {
		[TWINS_SNAPSHOT] = RULE_SNAPSHOT,
		[TWINS_FIRST] = RULE_NEWEST_FIRST,
		[TWINS_REPEATED] = RULE_SAME_NEWS,
	};

	judge_exercise(judge, RULE_CONTEXT);
	judge_exercise(judge, by_audience[audience]);
	if (audience != TWINS_SNAPSHOT)
		judge_exercise(judge, RULE_EVERY_TRACKER);
	if (act->number >= VQ_EXPECTED_VOTES) {
		judge_exercise(judge, act->number == VQ_EXTRA_INFO ? RULE_EXTRA_INFO : RULE_EXPECTED_VOTES_TOLD);
		return;
	}
	judge_exercise(judge, RULE_I9);
	if (act->number == VQ_NODELIST) {
		judge_exercise(judge, RULE_NODELIST);
		judge_exercise(judge, RULE_NODELIST_EACH_RING);
		return;
	}
	judge_exercise(judge, RULE_NODE_STATES);
	judge_exercise(judge, RULE_NODE_ORDER);
	judge_exercise(judge, RULE_DEVICE_LISTED);
	judge_exercise(judge, RULE_QUORUM_EACH_RING);
	judge_exercise(judge, RULE_QUORUM_ON_CHANGE);
	judge_exercise(judge, RULE_I5);
}

void twins_exercise(const struct judge *judge, const struct twin *twin, const struct twin_act *act)
{
	judge_exercise(judge, rule_of_act(twin, act));
	if (act->kind == TWIN_PRIMARY)
		judge_exercise(judge, RULE_PRIMARY_TOLD);
	if (act->kind != TWIN_SENDS || act->number != VQ_MESSAGE_NODEINFO)
		return;
	judge_exercise(judge, RULE_VOTES);
	judge_exercise(judge, RULE_EXPECTED_VOTES);
	if (act->flags & TWIN_DEVICE_CASTS)
		judge_exercise(judge, act->flags & TWIN_DEVICE_WINS ? RULE_MASTER_WINS : RULE_DEVICE_VOTES);
}
