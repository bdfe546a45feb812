/* Serves while its node is quorate, and survives restarts of corosync. changes.yaml edits this file. */
#include <corosync/votequorum.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <syslog.h>
#include <unistd.h>

static bool is_serving;

static void serve(bool should_serve)
{
	if (should_serve != is_serving)
		(void)fprintf(stderr, "gate: %s\n", should_serve ? "serving" : "paused");
	is_serving = should_serve;
}

static void quorum_changed(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
			   votequorum_node_t nodes[])
{
	serve(quorate);
}

static void follow(votequorum_handle_t handle)
{
	struct pollfd events = {.events = POLLIN};

	if (votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) != CS_OK ||
	    votequorum_fd_get(handle, &events.fd) != CS_OK)
		return;
	while (votequorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK)
		poll(&events, 1, -1);
}

int main(void)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = quorum_changed};

	for (;;) {
		votequorum_handle_t handle;

		if (votequorum_initialize(&handle, &callbacks) == CS_OK) {
			follow(handle);
			serve(false); /* Without corosync, nothing is known. */
			votequorum_finalize(handle);
		}
		sleep(1);
	}
}
