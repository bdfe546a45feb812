/* What a node does, or should have done, in words for a person. */
#include "sim/judge/model/twin_comparison.h"

static const char *say_op(uint32_t op)
{
	static const char *const names[] = {
		[VQ_OP_GETINFO] = "getinfo",
		[VQ_OP_SETEXPECTED] = "setexpected",
		[VQ_OP_SETVOTES] = "setvotes",
		[VQ_OP_TRACKSTART] = "trackstart",
		[VQ_OP_TRACKSTOP] = "trackstop",
		[VQ_OP_QDEVICE_REGISTER] = "qdevice_register",
		[VQ_OP_QDEVICE_UNREGISTER] = "qdevice_unregister",
		[VQ_OP_QDEVICE_UPDATE] = "qdevice_update",
		[VQ_OP_QDEVICE_POLL] = "qdevice_poll",
		[VQ_OP_QDEVICE_MASTER_WINS] = "qdevice_master_wins",
		[VQ_OP_SET_EXTRA_INFO] = "set_extra_info",
		[VQ_OP_GET_EXTRA_INFO] = "get_extra_info",
	};

	return names[op];
}

static void say_voter(char text[512], const struct twin_act *act)
{
	if (act->about)
		say(text, " of node " NODE_ID, act->about);
	else
		say(text, " of the device");
	say(text, ": votes %u", act->value);
}

static void say_message(char text[512], const struct twin_act *act)
{
	static const char *const flags[] = {"quorate",
					    "leaving",
					    "waits for all",
					    "first",
					    "device registered",
					    "device alive",
					    "device casts its vote",
					    "device wins",
					    "has extra information"};

	const char *name = vq_message_name(act->number);

	say(text, "%s a message: %s", act->kind == TWIN_SENDS ? "sends" : "cannot send", name ? name : "malformed");
	if (act->number == VQ_MESSAGE_NODEINFO || act->number == VQ_MESSAGE_NODE_VOTES)
		say_voter(text, act);
	if (act->number == VQ_MESSAGE_NODEINFO)
		say(text, ", expected votes %u", act->expected_votes);
	if (act->number == VQ_MESSAGE_EXPECTED_VOTES)
		say(text, " %u", act->value);
	if (act->number == VQ_MESSAGE_EXTRA_INFO)
		say(text, " of %u bytes", act->value);
	for (uint32_t i = 0; i < sizeof flags / sizeof *flags; i++)
		if ((act->flags >> i) & 1)
			say(text, ", %s", flags[i]);
}

const char *twins_say_timer(uint32_t timer)
{
	return timer == VQ_TIMER_DEVICE ? "the device's timer" : "the last_man_standing timer";
}

/* What a notification says comes behind it. */
void twins_say_act(char text[512], const struct judge *judge, const struct twin_act *act)
{
	switch ((enum twin_act_kind)act->kind) {
	case TWIN_SENDS:
	case TWIN_CANNOT_SEND:
		say_message(text, act);
		break;
	case TWIN_TELLS:
		say(text, "notifies client %s: ", judge->scenario->clients[act->client].name);
		break;
	case TWIN_PRIMARY:
		say(text, "reports to corosync's quorum service that it is %squorate", act->value ? "" : "not ");
		break;
	case TWIN_LOGS:
		say(text, "logs: %s", vq_notice_message((enum vq_notice)act->number));
		break;
	case TWIN_STORES:
		say(text, "stores expected votes: %u", act->value);
		break;
	case TWIN_ANSWERS:
		say(text, "answers %s with %s", say_op(act->number), say_error((int)act->value));
		break;
	case TWIN_PROCESSED:
		say(text, "finishes its part of the sync");
		break;
	case TWIN_STARTS_TIMER:
		say(text, "starts %s for %u ms", twins_say_timer(act->number), act->value);
		break;
	case TWIN_ABORTS:
		say(text, "aborts");
		break;
	}
}

void twins_say_listed(char text[512], const struct twin *twin, const struct twin_act *act)
{
	if (act->number == VQ_EXTRA_INFO) {
		say(text, "extra_info context %llu node " NODE_ID " with the %u bytes that it has published",
		    (unsigned long long)act->context, act->about, act->value);
		return;
	}
	if (act->number == VQ_EXPECTED_VOTES) {
		say(text, "expected_votes context %llu expected_votes %u", (unsigned long long)act->context,
		    act->value);
		return;
	}
	say(text, "%s context %llu", act->number == VQ_NODELIST ? "nodelist" : "quorum",
	    (unsigned long long)act->context);
	if (act->number == VQ_NODELIST) {
		say(text, " ring %u.%llu members", twin->ring.nodeid, (unsigned long long)twin->ring.seq);
		for (uint32_t i = 0; i < twin->record_count; i++)
			if (twin_record(twin, i)->in_ring)
				say(text, " " NODE_ID, twin_ids(twin)[i]);
		return;
	}
	say(text, " quorate %u nodes", act->value);
	for (uint32_t i = 0; i < twin->known; i++) {
		uint32_t index = twin_list(twin)[i];

		say(text, " " NODE_ID ":%s", twin_ids(twin)[index], say_state(twin_record(twin, index)->state));
	}
	if (twin_own(twin)->flags & TWIN_DEVICE_REGISTERED)
		say(text, " 0:%s", say_state(twin_device_state(twin)));
}

void twins_say_info(char text[512], const struct vq_info *info)
{
	say(text,
	    "node " NODE_ID
	    ", %s, votes %u, expected votes %u, highest expected %u, total votes %u, quorum %u, flags %u",
	    info->node_id, say_state(info->node_state), info->node_votes, info->node_expected_votes,
	    info->highest_expected, info->total_votes, info->quorum, info->flags);
	say(text, ", device '%s' with votes %u", info->qdevice_name, info->qdevice_votes);
}
