/*
 * Tracks quorum with libvotequorum and poll(), like a service that may run only in the quorate partition.
 * cc poll.c -lvotequorum -o poll
 */
#include <corosync/votequorum.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static void quorum_changed(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
			   votequorum_node_t nodes[])
{
	uint32_t members = 0;

	(void)handle;
	(void)context;
	for (uint32_t i = 0; i < count; i++)
		members += nodes[i].state == VOTEQUORUM_NODESTATE_MEMBER;
	printf("%s, %u members\n", quorate ? "quorate: working" : "quorum lost: stopped", members);
	fflush(stdout);
}

/* corosync may not be running or ready yet, and either call can fail: pause, and begin again with a new handle. */
static votequorum_handle_t connect_to_corosync(void)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = quorum_changed};
	votequorum_handle_t handle;

	for (;; sleep(1)) {
		if (votequorum_initialize(&handle, &callbacks) != CS_OK)
			continue;
		if (votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) == CS_OK)
			return handle;
		votequorum_finalize(handle);
	}
}

static bool follow(votequorum_handle_t handle)
{
	struct pollfd watched = {.events = POLLIN};

	if (votequorum_fd_get(handle, &watched.fd) != CS_OK)
		return false;
	while (poll(&watched, 1, -1) > 0)
		if (votequorum_dispatch(handle, CS_DISPATCH_ALL) != CS_OK)
			return false;
	return false;
}

int main(void)
{
	for (;;) {
		votequorum_handle_t handle = connect_to_corosync();

		follow(handle);
		puts("corosync is gone: stopped");
		fflush(stdout);
		votequorum_finalize(handle);
	}
}
