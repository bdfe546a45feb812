/* The daemon that the sample jobs build: it follows quorum, and exits at any error. */
#include <corosync/votequorum.h>
#include <poll.h>
#include <stdio.h>

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t nodes[])
{
	(void)handle, (void)context, (void)count, (void)nodes;
	(void)fputs(quorate ? "serving\n" : "suspended\n", stderr);
}

int main(void)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_quorum};
	struct pollfd events = {.events = POLLIN};
	votequorum_handle_t handle;

	if (votequorum_initialize(&handle, &callbacks) != CS_OK || votequorum_fd_get(handle, &events.fd) != CS_OK ||
	    votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) != CS_OK)
		return 1;
	while (poll(&events, 1, -1) > 0 && votequorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK)
		;
	return 1;
}
