/*
 * The reference model of a real daemon sees none of the messages between daemons. It reads the same configuration,
 * and once the cluster has settled it copies the daemon's state from getinfo. The cluster-wide invariants can then be
 * checked as for simulated daemons.
 */
#include "sim/judge/model/twin_comparison.h"
#include "sim/judge/real/real_checks.h"

/* ---- configuration and administrative calls ---- */

static void start_model(const struct judge *judge, struct twin *model)
{
	struct twin_acts ignored = {0};

	(void)twin_start(model, &ignored, judge->seen->config, 0);
	twins_wake(judge, judge->seen->node, true);
}

/* Records a successful setvotes or setexpected. */
static void note_votes_set(const struct judge *judge, const struct twin *model)
{
	const struct step *step = judge_step(judge, judge->seen->step);
	enum verb verb = judge->seen->verb;

	if (judge->seen->number != VQ_OK || (verb != VERB_SETEXPECTED && verb != VERB_SETVOTES))
		return;
	judge->check->administered = 1;
	judge->check->vote_history.has_changed = 1;
	judge->check->has_set_votes |= verb == VERB_SETVOTES;
	judge->check->lowered |= verb == VERB_SETEXPECTED && step && step->verb == verb &&
				 step->request.votes < twin_own(model)->expected_votes;
}

void real_model_observe(const struct judge *judge)
{
	const struct observation *seen = judge->seen;

	if (seen->node >= judge->check->node_count)
		return;
	switch (seen->kind) {
	case OBSERVE_NODE_UP:
		start_model(judge, twin_beside(judge, seen->node));
		break;
	case OBSERVE_RELOADED:
		if (twins_agree(judge, seen->node))
			twins_reload(judge, twin_beside(judge, seen->node), &(struct twin_acts){0});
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

/* ---- state from getinfo ---- */

static uint8_t record_flags(uint32_t info_flags)
{
	return (uint8_t)((info_flags & VQ_INFO_QDEVICE_REGISTERED ? TWIN_DEVICE_REGISTERED : 0) |
			 (info_flags & VQ_INFO_QDEVICE_ALIVE ? TWIN_DEVICE_ALIVE : 0) |
			 (info_flags & VQ_INFO_QDEVICE_CAST_VOTE ? TWIN_DEVICE_CASTS : 0) |
			 (info_flags & VQ_INFO_QDEVICE_MASTER_WINS ? TWIN_DEVICE_WINS : 0));
}

static void copy_settings(struct twin *model, const struct vq_info *info)
{
	model->quorate = (info->flags & VQ_INFO_QUORATE) != 0;
	model->quorum = info->quorum;
	model->device_votes = info->qdevice_votes;
	model->two_node = (info->flags & VQ_INFO_TWONODE) != 0;
	model->wait_for_all = (info->flags & VQ_INFO_WAIT_FOR_ALL) != 0;
	model->last_man = (info->flags & VQ_INFO_LAST_MAN_STANDING) != 0;
	model->downscale = (info->flags & VQ_INFO_ALLOW_DOWNSCALE) != 0;
	model->waits_for_all = model->wait_for_all && !model->quorate && info->total_votes >= info->quorum;
}

void real_model_refresh(const struct judge *judge, uint32_t node)
{
	struct twin *model = twin_beside(judge, node);
	struct vq_info info;

	if (!twins_agree(judge, node))
		return;
	model->ring_size = 0;
	for (uint32_t i = 0; i < model->record_count; i++) {
		struct twin_record *record = twin_record(model, i);
		int error = judge->view->getinfo(judge->view->world, node, twin_ids(model)[i], &info);

		model->ring_size += set_has(judge_ring(judge, node), i);
		if (error == VQ_OK)
			twin_change(model, record, info.node_votes, info.node_expected_votes,
				    (uint8_t)info.node_state, record_flags(info.flags));
		else
			twin_change(model, record, record->votes, record->expected_votes, 0, record->flags);
		if (i == node && error == VQ_OK)
			copy_settings(model, &info);
	}
}
