/*
 * The twin of a real daemon hears none of the messages between daemons. It reads the same files, and once the cluster has
 * settled it takes over what its daemon says in getinfo: so the whole cluster is judged as a simulated one.
 */
#include "sim/judge/twin_comparison.h"

/* ---- what it reads ---- */

static void start_beside(const struct judge *judge, struct twin *twin)
{
	struct twin_acts unseen = {0};

	(void)twin_start(twin, &unseen, judge->seen->config, 0);
	twins_wake(judge, judge->seen->node, true);
}

static void reload_beside(const struct judge *judge, struct twin *twin)
{
	uint32_t expected_votes = twin_own(twin)->expected_votes;
	uint32_t wanted = judge_file(judge->seen->config, twin->nodeid).expected_votes;
	struct twin_acts unseen = {0};

	twin_reload(twin, &unseen, judge->seen->config);
	judge->check->administered |= twin_own(twin)->expected_votes != expected_votes;
	judge->check->lowered |= wanted && wanted < expected_votes;
}

/* An administrator has changed votes, or expected votes. */
static void note_votes_set(const struct judge *judge, const struct twin *twin)
{
	const struct step *step = judge_step(judge, judge->seen->step);
	enum verb verb = judge->seen->verb;

	if (judge->seen->number != VQ_OK || (verb != VERB_SETEXPECTED && verb != VERB_SETVOTES))
		return;
	judge->check->administered = 1;
	judge->check->lowered |= verb == VERB_SETEXPECTED && step && step->verb == verb &&
				 step->request.votes < twin_own(twin)->expected_votes;
}

void real_twins_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	if (seen->node >= judge->check->node_count)
		return;
	switch (seen->kind) {
	case OBSERVE_NODE_UP:
		start_beside(judge, twin_beside(judge, seen->node));
		break;
	case OBSERVE_RELOADED:
		if (twins_agree(judge, seen->node))
			reload_beside(judge, twin_beside(judge, seen->node));
		break;
	case OBSERVE_REPLY:
		note_votes_set(judge, twin_beside(judge, seen->node));
		break;
	case OBSERVE_NODE_DOWN:
	case OBSERVE_NODE_REFUSED:
		twins_wake(judge, seen->node, false);
		break;
	default:
		break;
	}
}

/* ---- what its daemon says ---- */

static uint8_t record_flags(uint32_t info_flags)
{
	return (uint8_t)((info_flags & VQ_INFO_QDEVICE_REGISTERED ? TWIN_DEVICE_REGISTERED : 0) |
			 (info_flags & VQ_INFO_QDEVICE_ALIVE ? TWIN_DEVICE_ALIVE : 0) |
			 (info_flags & VQ_INFO_QDEVICE_CAST_VOTE ? TWIN_DEVICE_CASTS : 0) |
			 (info_flags & VQ_INFO_QDEVICE_MASTER_WINS ? TWIN_DEVICE_WINS : 0));
}

static void take_settings(struct twin *twin, const struct vq_info *info)
{
	twin->quorate = (info->flags & VQ_INFO_QUORATE) != 0;
	twin->quorum = info->quorum;
	twin->device_votes = info->qdevice_votes;
	twin->two_node = (info->flags & VQ_INFO_TWONODE) != 0;
	twin->wait_for_all = (info->flags & VQ_INFO_WAIT_FOR_ALL) != 0;
	twin->last_man = (info->flags & VQ_INFO_LAST_MAN_STANDING) != 0;
	twin->downscale = (info->flags & VQ_INFO_ALLOW_DOWNSCALE) != 0;
	twin->waits_for_all = twin->wait_for_all && !twin->quorate && info->total_votes >= info->quorum;
}

void real_twins_settle(const struct judge *judge, uint32_t node)
{
	struct twin *twin = twin_beside(judge, node);
	struct vq_info info;

	if (!twins_agree(judge, node))
		return;
	twin->ring_size = 0;
	for (uint32_t i = 0; i < twin->record_count; i++) {
		struct twin_record *record = twin_record(twin, i);
		int error = judge->view->getinfo(judge->view->world, node, twin_ids(twin)[i], &info);

		twin->ring_size += set_has(judge_ring(judge, node), i);
		if (error == VQ_OK)
			twin_change(twin, record, info.node_votes, info.node_expected_votes, (uint8_t)info.node_state,
				    record_flags(info.flags));
		else
			twin_change(twin, record, record->votes, record->expected_votes, 0, record->flags);
		if (i == node && error == VQ_OK)
			take_settings(twin, &info);
	}
}
