/* A typical libvotequorum client: it polls, dispatches and prints each callback until the daemon exits. */
#include <corosync/votequorum.h>
#include <poll.h>
#include <stdio.h>

static void quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		   votequorum_node_t nodes[])
{
	(void)handle;
	printf("quorate %u context %llu:", quorate, (unsigned long long)context);
	for (uint32_t i = 0; i < count; i++)
		printf(" %u=%u", nodes[i].nodeid, nodes[i].state);
	printf("\n");
}

int main(void)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = quorum};
	struct pollfd pollfd = {.events = POLLIN};
	votequorum_handle_t handle;
	cs_error_t error = votequorum_initialize(&handle, &callbacks);

	setvbuf(stdout, NULL, _IOLBF, 0);
	if (error == CS_OK)
		error = votequorum_trackstart(handle, 42, CS_TRACK_CHANGES);
	if (error == CS_OK)
		error = votequorum_fd_get(handle, &pollfd.fd);
	while (error == CS_OK && poll(&pollfd, 1, -1) == 1)
		error = votequorum_dispatch(handle, CS_DISPATCH_ALL);
	printf("ended: events %d, error %d\n", pollfd.revents, error);
	votequorum_finalize(handle);
	return error == CS_ERR_LIBRARY ? 0 : 1;
}
