/*
 * usage: on_demand WORD, or without an argument as the daemon
 *
 * A daemon that connects only when a request comes, also after an error. With an argument it is its own client, and sends
 * that word. -DNEEDS_SETUP refuses all words before "setup". -DCONNECTS_ONCE never reconnects.
 */
#include <corosync/quorum.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>

static void changed(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
	puts(quorate ? "serving" : "suspended");
}

static void connect_to_corosync(quorum_handle_t *handle, int *fd)
{
	uint32_t type;

	if (quorum_initialize(handle, &(quorum_callbacks_t){changed}, &type) != CS_OK)
		return;
	if (quorum_trackstart(*handle, CS_TRACK_CHANGES) == CS_OK)
		quorum_fd_get(*handle, fd);
	else
		quorum_finalize(*handle);
}

int main(int argc, char **argv)
{
	struct sockaddr_un address = {AF_UNIX, "\0on-demand"};
	struct pollfd fds[2] = {{socket(AF_UNIX, SOCK_DGRAM, 0), POLLIN}, {-1, POLLIN}};
	quorum_handle_t handle;
	bool may_connect = true;
	char word[100];

	if (argc > 1)
		return sendto(fds[0].fd, argv[1], strlen(argv[1]) + 1, 0, (void *)&address, sizeof address) < 0;
	if (bind(fds[0].fd, (void *)&address, sizeof address) < 0)
		return 1;
	setlinebuf(stdout);
#ifdef NEEDS_SETUP
	while (recv(fds[0].fd, word, sizeof word, 0) > 0 && strcmp(word, "setup") != 0)
		continue;
#endif
	while (poll(fds, 2, -1) > 0) {
		if (fds[1].revents && quorum_dispatch(handle, CS_DISPATCH_ALL) != CS_OK) {
			puts("suspended");
			quorum_finalize(handle);
			fds[1].fd = -1;
#ifdef CONNECTS_ONCE
			may_connect = false;
#endif
		}
		if (fds[0].revents && recv(fds[0].fd, word, sizeof word, 0) > 0 && fds[1].fd < 0 && may_connect)
			connect_to_corosync(&handle, &fds[1].fd);
	}
	return 1;
}
