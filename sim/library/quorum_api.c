/* libquorum's functions. */
#include "sim/library/client_calls.h"

#define QUORUM_SET 1u /* a quorum provider is configured */

static struct library_handle handle_of(uint64_t handle)
{
	return (struct library_handle){handle, API_QUORUM};
}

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
	error = client_open(handle, &all);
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
	return votesim_private_finalize(handle_of(handle));
}

int quorum_fd_get(uint64_t handle, int *fd)
{
	return votesim_private_fd_get(handle_of(handle), fd);
}

int quorum_dispatch(uint64_t handle, int type)
{
	return votesim_private_dispatch(handle_of(handle), type);
}

int quorum_getquorate(uint64_t handle, int *quorate)
{
	struct vq_info info;
	const int error = quorate ? client_call(handle_of(handle), VERB_GETQUORATE, &info, "%s", "")
				  : votesim_private_null(handle_of(handle), "getquorate");

	if (quorate && error == VQ_OK)
		*quorate = (info.flags & VQ_INFO_QUORATE) != 0;
	return error;
}

int quorum_trackstart(uint64_t handle, unsigned int flags)
{
	return client_call(handle_of(handle), VERB_TRACKSTART, NULL, ", flags: %u", flags);
}

int quorum_trackstop(uint64_t handle)
{
	return client_call(handle_of(handle), VERB_TRACKSTOP, NULL, "%s", "");
}

int quorum_context_get(uint64_t handle, void **context)
{
	return votesim_private_context_get(handle_of(handle), context);
}

int quorum_context_set(uint64_t handle, void *context)
{
	return votesim_private_context_set(handle_of(handle), context);
}
