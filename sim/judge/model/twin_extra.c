/* The reference model of a device's extra information. It keeps a digest in place of the bytes. */
#include "sim/judge/model/twin.h"

uint32_t twin_digest_bytes(const void *bytes, size_t size)
{
	uint32_t digest = 0;

	for (size_t i = 0; i < size; i++)
		digest = (digest ^ (((const unsigned char *)bytes)[i] + 1u)) * 0x01000193u;
	return digest;
}

static struct twin_extra published(uint32_t size, uint32_t digest)
{
	return (struct twin_extra){size, digest, size ? TWIN_HAS_EXTRA : 0u};
}

struct twin_extra twin_extra_of(const struct twin *twin, uint32_t nodeid)
{
	if (nodeid == VQ_DEVICE_NODEID || !twin_extra_flag(twin, twin_index(twin, nodeid)))
		return published(0, 0);
	return *twin_extra(twin, twin_index(twin, nodeid));
}

struct twin_act twin_extra_act(const struct twin *twin, uint32_t index, uint32_t client, uint64_t context)
{
	return (struct twin_act){
		.kind = TWIN_TELLS,
		.number = VQ_EXTRA_INFO,
		.client = client,
		.value = twin_extra(twin, index)->size,
		.about = twin_ids(twin)[index],
		.expected_votes = twin_extra(twin, index)->digest,
		.context = context,
	};
}

void twin_send_extra(struct twin *twin, struct twin_acts *acts)
{
	const struct twin_extra *own = twin_extra(twin, twin->self);
	const struct vq_message message = {.kind = VQ_MESSAGE_EXTRA_INFO,
					   .about = twin->nodeid,
					   .votes = own->size,
					   .expected_votes = own->digest};

	twin_send(twin, acts, &message);
}

void twin_hear_extra(struct twin *twin, struct twin_acts *acts, uint32_t sender, const struct vq_message *message)
{
	const uint32_t index = twin_index(twin, sender);

	if (!twin_record(twin, index)->state)
		return;
	*twin_extra(twin, index) = published(message->votes, message->expected_votes);
	if (twin->tracker_count)
		twin_does(acts, twin_extra_act(twin, index, TWIN_NOBODY, 0));
}

int twin_serve_extra(struct twin *twin, struct twin_acts *acts, const struct vq_request *request)
{
	const struct twin_record *asked = twin_find(twin, request->nodeid);
	const struct vq_extra_info *info = ((const struct vq_extra_request *)(const void *)request)->info;

	if (!twin->extras_at)
		return VQ_ERR_INVALID_PARAM;
	if (twin->device_barred)
		return VQ_ERR_ACCESS;
	if (request->op == VQ_OP_GET_EXTRA_INFO)
		return request->nodeid == VQ_DEVICE_NODEID || (asked && asked->state) ? VQ_OK : VQ_ERR_NOT_EXIST;
	if (info->size > VQ_EXTRA_INFO_MAX)
		return VQ_ERR_INVALID_PARAM;
	if (!(twin_own(twin)->flags & TWIN_DEVICE_REGISTERED))
		return VQ_ERR_NOT_EXIST;
	*twin_extra(twin, twin->self) = published(info->size, twin_digest_bytes(info->bytes, info->size));
	twin_send_extra(twin, acts);
	return VQ_OK;
}
