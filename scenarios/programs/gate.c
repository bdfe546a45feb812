/* The README's client serves while its node is quorate. Its defect: it never learns the state at its start. */
#include <corosync/votequorum.h>
#include <stdbool.h>
#include <stdio.h>

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t nodes[])
{
	static bool is_serving;

	(void)handle, (void)context, (void)count, (void)nodes;
	if (is_serving != (quorate != 0))
		puts(quorate ? "serving" : "paused");
	is_serving = quorate != 0;
}

int main(void)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_quorum};
	votequorum_handle_t handle;

	if (votequorum_initialize(&handle, &callbacks) == CS_OK &&
	    votequorum_trackstart(handle, 0, CS_TRACK_CHANGES_ONLY) == CS_OK)
		votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
	return 1;
}
