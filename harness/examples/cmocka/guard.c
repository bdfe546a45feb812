#include "guard.h"

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t nodes[])
{
	void *guard;

	(void)context, (void)count, (void)nodes;
	votequorum_context_get(handle, &guard);
	((struct guard *)guard)->may_write = quorate;
}

bool guard_start(struct guard *guard)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_quorum};

	guard->may_write = false;
	if (votequorum_initialize(&guard->handle, &callbacks) != CS_OK)
		return false;
	if (votequorum_context_set(guard->handle, guard) == CS_OK &&
	    votequorum_fd_get(guard->handle, &guard->fd) == CS_OK &&
	    votequorum_trackstart(guard->handle, 0, CS_TRACK_CHANGES) == CS_OK)
		return true;
	guard_stop(guard);
	return false;
}

bool guard_dispatch(struct guard *guard)
{
	if (votequorum_dispatch(guard->handle, CS_DISPATCH_ALL) == CS_OK)
		return true;
	guard_stop(guard);
	return false;
}

void guard_stop(struct guard *guard)
{
	guard->may_write = false;
	votequorum_finalize(guard->handle);
}
