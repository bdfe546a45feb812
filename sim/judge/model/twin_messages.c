/* What a node makes of the messages that reach it. */
#include <string.h>

#include "sim/judge/model/twin.h"

static void hear_of_device(struct twin *twin, struct twin_acts *acts, const struct twin_record *sender,
			   uint32_t votes)
{
	uint32_t before = twin->device_votes;

	if (!sender->state) {
		twin_does(acts, (struct twin_act){.kind = TWIN_ABORTS});
		return;
	}
	if ((!twin->quorate && (sender->flags & TWIN_QUORATE)) || votes > before)
		twin->device_votes = votes;
	if (twin->device_votes == before)
		return;
	twin->calculated = 0;
	twin_recalculate(twin, acts, false, false);
}

static void drop_last_man(struct twin *twin, struct twin_acts *acts)
{
	twin->last_man = 0;
	twin->timers &= ~(1u << VQ_TIMER_LAST_MAN_STANDING);
	twin_say(acts, VQ_NOTICE_LAST_MAN_OFF_VOTES);
}

/* What it would say of itself now. */
static struct vq_message present(const struct twin *twin, const struct vq_message *message)
{
	struct vq_message now = *message;

	now.votes = twin_own(twin)->votes;
	now.expected_votes = twin_own(twin)->expected_votes;
	now.flags = twin_own(twin)->flags | (message->flags & TWIN_LEAVING) | twin_extra_flag(twin, twin->self);
	return now;
}

/* The flag follows the nodeinfo, while the bytes stay. Returns whether it has changed. */
static bool hear_extra_flag(struct twin *twin, const struct vq_message *message)
{
	struct twin_extra *extra = twin_extra(twin, twin_index(twin, message->about));
	const uint32_t before = extra->flag;

	extra->flag = message->flags & TWIN_HAS_EXTRA;
	return extra->flag != before;
}

static void hear_of_node(struct twin *twin, struct twin_acts *acts, struct twin_record *record,
			 const struct vq_message *message)
{
	bool leaves = message->flags & TWIN_LEAVING, quorate = message->flags & TWIN_QUORATE;
	bool believes = !twin->quorate && quorate, is_own = record == twin_own(twin), changed;
	uint8_t flags = (uint8_t)message->flags, state = leaves ? VQ_STATE_LEAVING : VQ_STATE_MEMBER;
	uint32_t expected_before = record->expected_votes, expected_votes;

	if (!record->state)
		twin_enlist(twin, twin_index(twin, message->about));
	if (believes)
		twin_set_expected(twin, message->expected_votes);
	expected_votes = quorate || twin->tracking ? message->expected_votes : twin_own(twin)->expected_votes;
	changed = record->state != state || record->votes != message->votes || record->flags != flags ||
		  expected_before != expected_votes;
	if (twin->extras_at)
		changed |= hear_extra_flag(twin, message);
	if (changed || believes)
		twin_change(twin, record, message->votes, expected_votes, state, flags);
	if (changed && is_own)
		twin->calculated = 0; /* it takes its flags back */
	if (twin->last_man && message->votes > 1)
		drop_last_man(twin, acts);
	if (changed || is_own || (flags & TWIN_FIRST))
		twin_recalculate(twin, acts, leaves || believes, leaves);
	if (twin->wait_for_all && (record->flags & TWIN_QUORATE) && !(message->flags & TWIN_WAITS_FOR_ALL))
		twin_wait(twin, false);
}

static void expected_votes_set(struct twin *twin, struct twin_acts *acts, uint32_t votes)
{
	if (votes)
		twin_expect(twin, votes);
	twin_tell(twin, acts, VQ_EXPECTED_VOTES, twin_own(twin)->expected_votes);
	twin->barrier = votes;
	if (twin->tracking && twin_own(twin)->expected_votes < twin->tracked)
		twin_set_expected(twin, twin->tracked);
	twin_recalculate(twin, acts, true, false);
}

static void votes_set(struct twin *twin, struct twin_acts *acts, uint32_t about, uint32_t votes)
{
	struct twin_record *record = about == VQ_DEVICE_NODEID ? NULL : twin_find(twin, about);

	if (about != VQ_DEVICE_NODEID && (!record || !record->state))
		return;
	twin_put_votes(twin, record, votes);
	twin_recalculate(twin, acts, true, false);
}

static void answer_register(struct twin *twin, struct twin_acts *acts, int error)
{
	struct twin_act act = {
		.kind = TWIN_ANSWERS,
		.number = VQ_OP_QDEVICE_REGISTER,
		.client = twin->registering,
		.value = (uint32_t)error,
	};

	twin->registering = TWIN_NOBODY;
	if (act.client != TWIN_GONE)
		twin_does(acts, act);
}

static void twin_device_registered(struct twin *twin, struct twin_acts *acts, bool here, const char *name)
{
	if (here && (twin->registering == TWIN_NOBODY || (twin_own(twin)->flags & TWIN_DEVICE_REGISTERED)))
		return;
	if (!twin->device_name[0])
		strcpy(twin->device_name, name);
	if (!here)
		return;
	if (strcmp(twin->device_name, name) != 0) {
		answer_register(twin, acts, VQ_ERR_EXIST);
		return;
	}
	twin_set_flags(twin, 0, TWIN_DEVICE_REGISTERED);
	twin_send_device(twin, acts);
	twin_send_own(twin, acts);
	answer_register(twin, acts, VQ_OK);
}

static void hear_nodeinfo(struct twin *twin, struct twin_acts *acts, uint32_t sender,
			  const struct vq_message *message)
{
	struct twin_record *record = twin_find(twin, sender);
	struct vq_message now;

	if (message->about == VQ_DEVICE_NODEID) {
		hear_of_device(twin, acts, record, message->votes);
	} else if (record == twin_own(twin) && !twin_quirk(twin, VQ_QUIRK_OWN_NODEINFO_UNDOES)) {
		now = present(twin, message);
		hear_of_node(twin, acts, record, &now);
	} else if (message->about == sender) { /* nobody speaks of another */
		hear_of_node(twin, acts, record, message);
	}
}

void twin_deliver(struct twin *twin, struct twin_acts *acts, uint32_t sender, const struct vq_message *message)
{
	if (message->kind == VQ_MESSAGE_NODEINFO) {
		hear_nodeinfo(twin, acts, sender, message);
		return;
	}
	twin->calculated = 0;
	switch ((enum vq_message_kind)message->kind) {
	case VQ_MESSAGE_NODEINFO:
		break;
	case VQ_MESSAGE_EXPECTED_VOTES:
		expected_votes_set(twin, acts, message->votes);
		break;
	case VQ_MESSAGE_NODE_VOTES:
		votes_set(twin, acts, message->about, message->votes);
		break;
	case VQ_MESSAGE_CANCEL_WAIT_FOR_ALL:
		twin_wait(twin, false);
		twin_recalculate(twin, acts, false, false);
		break;
	case VQ_MESSAGE_DEVICE_REGISTER:
		twin_device_registered(twin, acts, sender == twin->nodeid, message->name);
		break;
	case VQ_MESSAGE_DEVICE_UNREGISTER:
		if (!twin->tally.registered)
			memset(twin->device_name, 0, sizeof twin->device_name);
		break;
	case VQ_MESSAGE_EXTRA_INFO:
		twin_hear_extra(twin, acts, sender, message);
		break;
	case VQ_MESSAGE_DEVICE_RENAME:
		if (strcmp(twin->device_name, message->name) != 0)
			break;
		memset(twin->device_name, 0, sizeof twin->device_name);
		strcpy(twin->device_name, message->new_name);
		break;
	}
}
