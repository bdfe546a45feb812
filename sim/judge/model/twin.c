/* A node's life: start, syncs, timers, end; and what it can do. */
#include "sim/judge/model/twin.h"

#include <string.h>

/* ---- what it does ---- */

static uint64_t digest_name(uint64_t digest, const char *name)
{
	for (; name && *name; name++)
		digest = (digest ^ (unsigned char)*name) * UINT64_C(0x100000001b3);
	return digest + 1;
}

uint64_t twin_digest_names(const struct vq_message *message)
{
	return digest_name(digest_name(0, message->name), message->new_name);
}

/* It sends a message, or finds the queue full. */
static enum twin_act_kind may_send(struct twin *twin)
{
	if (!twin->queue_full)
		return TWIN_SENDS;
	twin->unsent = twin->in_sync ? 2 : 1;
	return TWIN_CANNOT_SEND;
}

bool twin_send(struct twin *twin, struct twin_acts *acts, const struct vq_message *message)
{
	twin_does(acts, twin_message(message, may_send(twin)));
	return !twin->queue_full;
}

static void send_nodeinfo(struct twin *twin, struct twin_acts *acts, uint32_t about, uint32_t votes,
			  uint32_t expected_votes, uint32_t flags)
{
	twin_does(acts, (struct twin_act){
				.kind = (uint16_t)may_send(twin),
				.number = VQ_MESSAGE_NODEINFO,
				.value = votes,
				.about = about,
				.expected_votes = expected_votes,
				.flags = flags,
			});
}

void twin_send_own(struct twin *twin, struct twin_acts *acts)
{
	const struct twin_record *own = twin_own(twin);

	send_nodeinfo(twin, acts, twin->nodeid, own->votes, own->expected_votes,
		      own->flags | twin_extra_flag(twin, twin->self));
}

void twin_send_device(struct twin *twin, struct twin_acts *acts)
{
	send_nodeinfo(twin, acts, VQ_DEVICE_NODEID, twin->device_votes, 0, 0);
}

void twin_tell(const struct twin *twin, struct twin_acts *acts, enum vq_notification_kind what, uint32_t value)
{
	if (twin->tracker_count)
		twin_does(acts, (struct twin_act){.kind = TWIN_TELLS,
						  .number = (uint16_t)what,
						  .client = TWIN_NOBODY,
						  .value = value});
}

void twin_tell_quorate(const struct twin *twin, struct twin_acts *acts)
{
	twin_does(acts, (struct twin_act){.kind = TWIN_PRIMARY, .value = twin->quorate});
	twin_tell(twin, acts, VQ_QUORUM, twin->quorate);
}

void twin_start_timer(struct twin *twin, struct twin_acts *acts, enum vq_timer timer, uint32_t ms)
{
	twin->timers |= 1u << timer;
	twin_does(acts, (struct twin_act){.kind = TWIN_STARTS_TIMER, .number = (uint16_t)timer, .value = ms});
}

/* ---- syncs ---- */

/* The ring as it is now told, by ascending ids as records are; how many of the old one are not on it. */
static uint32_t take_ring(struct twin *twin, const uint32_t *members, uint32_t count)
{
	uint32_t left = 0, taken = 0;

	for (uint32_t i = 0; i < twin->record_count; i++) {
		struct twin_record *record = twin_record(twin, i);

		record->in_ring_before = record->in_ring;
		record->in_ring = taken < count && members[taken] == twin_ids(twin)[i];
		taken += record->in_ring;
		if (!record->in_ring_before || record->in_ring)
			continue;
		left++;
		twin_change(twin, record, record->votes, record->expected_votes, record->state ? VQ_STATE_DEAD : 0,
			    record->flags);
	}
	twin->ring_size_before = twin->ring_size;
	twin->ring_size = count;
	return left;
}

/* Has the new ring lost somebody in a way that last_man_standing bears? */
static bool last_man_counts(const struct twin *twin, uint32_t left)
{
	if (!twin->last_man)
		return false;
	if (twin->ring_size >= twin->quorum && left)
		return true;
	if (twin->ring_size > twin->quorum || twin->tie == TWIN_TIE_NONE)
		return false;
	return twin_quirk(twin, VQ_QUIRK_LMS_ATB_LOWEST) ? twin_is_member(twin, twin->lowest)
							 : twin_tie_breaker_holds(twin);
}

void twin_ring(struct twin *twin, struct twin_acts *acts, struct vq_ring_id ring, const uint32_t *members,
	       uint32_t count)
{
	struct twin_record *own = twin_own(twin);
	uint32_t left;

	twin->in_sync = 1;
	twin->processed = twin->held = twin->calculated = 0;
	if (count > 1)
		twin_set_flags(twin, TWIN_FIRST, 0);
	left = take_ring(twin, members, count);
	twin->ring = ring;
	if (last_man_counts(twin, left))
		twin_start_timer(twin, acts, VQ_TIMER_LAST_MAN_STANDING, twin->last_man_window_ms);
	if (!(own->flags & TWIN_DEVICE_REGISTERED) || !(own->flags & TWIN_DEVICE_ALIVE))
		return;
	twin->held = 1;
	twin_start_timer(twin, acts, VQ_TIMER_DEVICE, twin->device_sync_timeout_ms);
}

void twin_turn(struct twin *twin, struct twin_acts *acts)
{
	struct vq_message message = {.kind = VQ_MESSAGE_DEVICE_REGISTER, .name = twin->device_name};

	twin_send_own(twin, acts);
	if (twin_extra_flag(twin, twin->self))
		twin_send_extra(twin, acts);
	twin_send_device(twin, acts);
	if (twin->device_name[0])
		twin_send(twin, acts, &message);
	twin_tell(twin, acts, VQ_NODELIST, 0);
	twin->processed = 1;
	if (!twin->held)
		twin_does(acts, (struct twin_act){.kind = TWIN_PROCESSED});
}

void twin_release(struct twin *twin, struct twin_acts *acts)
{
	if (!twin->held)
		return;
	twin->held = 0;
	if (twin->processed)
		twin_does(acts, (struct twin_act){.kind = TWIN_PROCESSED});
}

void twin_activate(struct twin *twin, struct twin_acts *acts)
{
	twin_recalculate(twin, acts, false, false);
	twin_tell_quorate(twin, acts);
	twin->in_sync = 0;
	twin->unsent -= twin->unsent > 0;
}

/* ---- timers, and the end ---- */

static void device_is_silent(struct twin *twin, struct twin_acts *acts)
{
	if (!(twin_own(twin)->flags & TWIN_DEVICE_ALIVE))
		return;
	twin_set_flags(twin, TWIN_DEVICE_ALIVE | TWIN_DEVICE_CASTS, 0);
	twin_send_own(twin, acts);
	twin_release(twin, acts);
}

void twin_timer(struct twin *twin, struct twin_acts *acts, enum vq_timer timer)
{
	uint32_t expected_votes = twin_own(twin)->expected_votes;

	twin->timers &= ~(1u << timer);
	if (timer == VQ_TIMER_DEVICE)
		device_is_silent(twin, acts);
	else if (twin->quorate)
		twin_recalculate(twin, acts, true, true);
	twin->lowered |= twin_own(twin)->expected_votes < expected_votes;
}

void twin_leave(struct twin *twin, struct twin_acts *acts)
{
	if (twin->downscale) {
		twin_set_flags(twin, 0, TWIN_LEAVING);
		twin_send_own(twin, acts);
	}
	twin_release(twin, acts);
}

/* ---- the configuration ---- */

enum vq_refusal twin_start(struct twin *twin, struct twin_acts *acts, const struct vq_config *config,
			   uint32_t stored_expected_votes)
{
	struct twin_record *own = twin_own(twin);
	enum vq_refusal refusal;

	memset(&twin->quorate, 0, sizeof *twin - offsetof(struct twin, quorate));
	for (uint32_t i = 0; i < twin->record_count; i++)
		*twin_record(twin, i) = (struct twin_record){0};
	memset(twin_tie_ranks(twin), 0, twin->record_count * sizeof(uint16_t));
	if (twin->extras_at)
		memset(twin_extra(twin, 0), 0, twin->record_count * sizeof(struct twin_extra));
	twin->registering = TWIN_NOBODY;
	twin->lowest = twin->highest = UINT32_MAX;
	twin->tracked = stored_expected_votes;
	twin_enlist(twin, twin->self);
	twin_change(twin, own, 1, 0, VQ_STATE_MEMBER, TWIN_FIRST);
	refusal = twin_read(twin, acts, config, true);
	if (refusal != VQ_ACCEPTED)
		return refusal;
	twin_recalculate(twin, acts, false, false);
	twin_send_own(twin, acts);
	return VQ_ACCEPTED;
}

void twin_reload(struct twin *twin, struct twin_acts *acts, const struct vq_config *config)
{
	struct vq_message message = {.kind = VQ_MESSAGE_NODE_VOTES, .about = twin->nodeid};
	uint32_t votes = twin_own(twin)->votes, expected_votes = twin_own(twin)->expected_votes;

	twin->calculated = 0;
	twin_read(twin, acts, config, false);
	twin_send_own(twin, acts);
	twin_send_device(twin, acts);
	message.votes = twin_own(twin)->votes;
	if (message.votes != votes)
		twin_send(twin, acts, &message);
	message = (struct vq_message){.kind = VQ_MESSAGE_EXPECTED_VOTES, .votes = twin_own(twin)->expected_votes};
	if (message.votes != expected_votes)
		twin_send(twin, acts, &message);
}

void twin_cancel_wait_for_all(struct twin *twin, struct twin_acts *acts)
{
	struct vq_message message = {.kind = VQ_MESSAGE_CANCEL_WAIT_FOR_ALL};

	twin_send(twin, acts, &message);
}
