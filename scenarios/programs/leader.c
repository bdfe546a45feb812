/* The manual's daemon: the lowest member leads. Its defect: a leader does not step down when a lower node returns. */
#include <corosync/votequorum.h>
#include <stdbool.h>
#include <stdio.h>

static struct votequorum_info me;

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t nodes[])
{
	bool is_lowest = true;

	(void)handle, (void)context;
	for (uint32_t i = 0; i < count; i++)
		if (nodes[i].state == VOTEQUORUM_NODESTATE_MEMBER && nodes[i].nodeid < me.node_id)
			is_lowest = false;
	if (!quorate)
		puts("standby");
	else if (is_lowest)
		puts("leading");
}

int main(void)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_quorum};
	votequorum_handle_t handle;

	if (votequorum_initialize(&handle, &callbacks) == CS_OK && votequorum_getinfo(handle, 0, &me) == CS_OK &&
	    votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) == CS_OK)
		votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
	return 1;
}
