/* libquorum's functions. */
#include "sim/library/connection.h"

#define QUORUM_SET 1u /* a quorum provider is configured */

static uint32_t select_nodes(const struct vq_notification *event, uint32_t with, uint32_t without, uint32_t *ids)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < event->count; i++)
		if (event->kind != VQ_NODELIST || entry_is_listed(&event->entries[i], with, without))
			ids[count++] = event->entries[i].nodeid;
	return count;
}

static void deliver(const struct connection_callbacks *callbacks, uint64_t handle,
		    const struct vq_notification *event, uint32_t *lists)
{
	const struct abi_ring_id ring = {event->ring.nodeid, event->ring.seq};
	uint32_t *members = lists, *joined = members + event->count, *left = joined + event->count;
	const uint32_t count = select_nodes(event, 0, ENTRY_GONE, members);

	if (event->kind == VQ_QUORUM && callbacks->model == 0 && callbacks->v0.quorum)
		callbacks->v0.quorum(handle, event->quorate, ring.seq, count, members);
	else if (event->kind == VQ_QUORUM && callbacks->model == 1 && callbacks->v1.quorum)
		callbacks->v1.quorum(handle, event->quorate, ring, count, members);
	else if (event->kind == VQ_NODELIST && callbacks->model == 1 && callbacks->v1.nodelist)
		callbacks->v1.nodelist(handle, ring, count, members, select_nodes(event, ENTRY_JOINED, 0, joined),
				       joined, select_nodes(event, ENTRY_LEFT, 0, left), left);
}

int quorum_model_initialize(uint64_t *handle, int model, const struct quorum_model_data *data, uint32_t *quorum_type,
			    void *context)
{
	struct connection_callbacks all = {.library = LIBRARY_QUORUM, .model = (uint32_t)model, .deliver = deliver};
	int error;

	if (model != 0 && model != 1)
		return VQ_ERR_INVALID_PARAM;
	if (data && model == 0)
		all.v0 = data->v0;
	else if (data)
		all.v1 = data->v1;
	error = connection_open(handle, &all);
	if (error == VQ_OK && quorum_type)
		*quorum_type = QUORUM_SET;
	return error == VQ_OK ? quorum_context_set(*handle, context) : error;
}

int quorum_initialize(uint64_t *handle, const struct quorum_callbacks_v0 *callbacks, uint32_t *quorum_type)
{
	const struct quorum_model_data data = {.v0.quorum = callbacks ? callbacks->quorum : NULL};

	return quorum_model_initialize(handle, 0, &data, quorum_type, NULL);
}

int quorum_finalize(uint64_t handle)
{
	return connection_close(handle, LIBRARY_QUORUM);
}

int quorum_fd_get(uint64_t handle, int *fd)
{
	return connection_fd(handle, LIBRARY_QUORUM, fd);
}

int quorum_dispatch(uint64_t handle, int type)
{
	return connection_dispatch(handle, LIBRARY_QUORUM, type);
}

int quorum_getquorate(uint64_t handle, int *quorate)
{
	struct vq_info info;
	const int error = quorate ? connection_call(handle, LIBRARY_QUORUM, VERB_GETQUORATE, &info, "%s", "")
				  : VQ_ERR_INVALID_PARAM;

	if (error == VQ_OK)
		*quorate = (info.flags & VQ_INFO_QUORATE) != 0;
	return error;
}

int quorum_trackstart(uint64_t handle, unsigned int flags)
{
	return connection_call(handle, LIBRARY_QUORUM, VERB_TRACKSTART, NULL, ", flags: %u", flags);
}

int quorum_trackstop(uint64_t handle)
{
	return connection_call(handle, LIBRARY_QUORUM, VERB_TRACKSTOP, NULL, "%s", "");
}

int quorum_context_get(uint64_t handle, void **context)
{
	return connection_get_context(handle, LIBRARY_QUORUM, context);
}

int quorum_context_set(uint64_t handle, void *context)
{
	return connection_set_context(handle, LIBRARY_QUORUM, context);
}
