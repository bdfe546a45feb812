/* Forks into the background, and becomes active after two quiet seconds with quorum. */
#include <corosync/votequorum.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>

#include "../lib/role.h"

int duration_ms(const char *text);

static enum role role;
static FILE *log_file;

static void become(enum role next)
{
	if (next != role)
		fprintf(log_file, "state: %s\n", role_name(next));
	role = next;
}

static void changed(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		    votequorum_node_t nodes[])
{
	become(role_after(role, quorate));
}

static void serve(votequorum_handle_t handle, int delay_ms)
{
	struct pollfd events = {.events = POLLIN};

	votequorum_fd_get(handle, &events.fd);
	while (votequorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK)
		if (poll(&events, 1, role == WAITING ? delay_ms : -1) == 0)
			become(ACTIVE);
}

int main(int count, char **arguments)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = changed};
	votequorum_handle_t handle;
	int delay_ms = 2000;

	if (count > 1)
		delay_ms = duration_ms(arguments[1]);
	log_file = fopen("/var/log/warden.log", "a");
	if (!log_file || daemon(0, 0) != 0)
		return 1;
	setlinebuf(log_file);
	for (;; sleep(1)) {
		if (votequorum_initialize(&handle, &callbacks) != CS_OK)
			continue;
		if (votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) == CS_OK)
			serve(handle, delay_ms);
		become(INACTIVE);
		votequorum_finalize(handle);
	}
}
