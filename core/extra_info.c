/*
 * The extra information of a quorum device (VQ_VERSION_NEXT).
 *
 * The bytes are kept apart from the records, which are compared by the million. A record has only the flag. A nodeinfo
 * overwrites that flag and leaves the bytes alone, so the two can disagree for a while, as they do in corosync.
 */
#include "internal.h"

uint32_t vqi_extra_count(struct vq *vq)
{
	uint32_t count = 0;

	while (count < vq->limits.nodes && extra_slots(vq)[count].entries[0].nodeid)
		count++;
	return count;
}

/* Where the node's slot is, or would be. */
static uint32_t slot_position(struct vq *vq, uint32_t nodeid, bool *found)
{
	const uint32_t count = vqi_extra_count(vq);
	uint32_t at = 0;

	while (at < count && extra_slots(vq)[at].entries[0].nodeid < nodeid)
		at++;
	*found = at < count && extra_slots(vq)[at].entries[0].nodeid == nodeid;
	return at;
}

static void store(struct vq *vq, struct record *record, uint32_t size, const void *bytes)
{
	bool found;
	const uint32_t at = slot_position(vq, record->nodeid, &found), behind = vqi_extra_count(vq) - at;
	struct extra_slot *slot = extra_slots(vq) + at;

	set_flags(record, FLAG_EXTRA_INFO, size != 0);
	if (size) {
		if (!found)
			memmove(slot + 1, slot, behind * sizeof(*slot));
		memset(slot, 0, sizeof(*slot));
		slot->entries[0] = (struct vq_entry){record->nodeid, size};
		memcpy(slot->entries + 1, bytes, size);
	} else if (found) {
		memmove(slot, slot + 1, (behind - 1) * sizeof(*slot));
		memset(slot + behind - 1, 0, sizeof(*slot));
	}
}

struct vq_notification vqi_extra_notification(const struct call *c, uint32_t nodeid)
{
	bool found;
	const uint32_t at = slot_position(c->vq, nodeid, &found);
	const struct vq_entry *entries = found ? extra_slots(c->vq)[at].entries : c->host->scratch;

	c->host->scratch[0] = (struct vq_entry){nodeid, 0};
	return (struct vq_notification){
		.kind = VQ_EXTRA_INFO,
		.count = (uint32_t)(1 + (entries[0].state + sizeof(*entries) - 1) / sizeof(*entries)),
		.entries = entries,
	};
}

struct vq_extra_info vq_notification_extra_info(const struct vq_notification *notification)
{
	const struct vq_entry *head = notification->entries;
	size_t present;

	if (!notification->count)
		return (struct vq_extra_info){0, 0, ""};
	present = (notification->count - 1) * sizeof(*head);
	return (struct vq_extra_info){head->nodeid, head->state < present ? head->state : (uint32_t)present,
				      head + 1};
}

static struct vq_extra_info stored(const struct call *c, uint32_t nodeid)
{
	const struct vq_notification notification = vqi_extra_notification(c, nodeid);

	return vq_notification_extra_info(&notification);
}

void vqi_extra_publish(const struct call *c, uint32_t size, const void *bytes)
{
	store(c->vq, &c->vq->own, size, bytes);
	vqi_send_extra_info(c, stored(c, c->vq->own.nodeid));
}

void vqi_extra_repeat(const struct call *c)
{
	if (record_has(&c->vq->own, FLAG_EXTRA_INFO))
		vqi_send_extra_info(c, stored(c, c->vq->own.nodeid));
}

void vqi_extra_deliver(const struct call *c, struct vq_extra_info info)
{
	struct record *record = vqi_record_find(c->vq, info.nodeid);

	if (!record)
		return;
	store(c->vq, record, info.size, info.bytes);
	vqi_notify_extra_info(c, info.nodeid);
}

enum vq_error vqi_extra_request(const struct call *c, const struct vq_request *request)
{
	struct vq_extra_info *info = ((const struct vq_extra_request *)(const void *)request)->info;

	if (!c->vq->can_operate)
		return VQ_ERR_ACCESS;
	if (request->op == VQ_OP_GET_EXTRA_INFO) {
		const struct record *record = vqi_record_find(c->vq, request->nodeid);

		if (request->nodeid != VQ_DEVICE_NODEID && !record)
			return VQ_ERR_NOT_EXIST;
		*info = stored(c, request->nodeid);
		if (!record || !record_has(record, FLAG_EXTRA_INFO))
			info->size = 0;
		return VQ_OK;
	}
	if (info->size > VQ_EXTRA_INFO_MAX)
		return VQ_ERR_INVALID_PARAM;
	if (!record_has(&c->vq->own, FLAG_DEVICE_REGISTERED))
		return VQ_ERR_NOT_EXIST;
	vqi_extra_publish(c, info->size, info->bytes);
	return VQ_OK;
}
