/*
 * The daemon under test. Of the nodes with quorum, the one with the lowest id leads. It first waits five seconds, so that an
 * earlier leader can step down. It prints each new role, and writes it to a file.
 *
 * Built with -DDEFECT, it does not cancel that timer when the membership changes again.
 */
#include <corosync/corotypes.h>
#include <corosync/votequorum.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/timerfd.h>
#include <unistd.h>

#define TAKEOVER_S 5

static unsigned int own_id;
static const char *role = "";
static int timer;

static void set_role(const char *new_role)
{
	char path[32];
	FILE *file;

	if (strcmp(role, new_role) == 0)
		return;
	role = new_role;
	printf("%s\n", role);
	(void)snprintf(path, sizeof path, "role-%u", own_id);
	file = fopen(path, "w");
	if (!file || fprintf(file, "%s\n", role) < 0 || fclose(file) != 0)
		exit(1);
}

/* 0 cancels it. */
static void set_timer(time_t seconds)
{
	timerfd_settime(timer, 0, &(struct itimerspec){.it_value.tv_sec = seconds}, NULL);
}

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t nodes[])
{
	unsigned int lowest = own_id;

	(void)handle, (void)context;
	for (uint32_t i = 0; i < count; i++)
		if (nodes[i].state == VOTEQUORUM_NODESTATE_MEMBER && nodes[i].nodeid < lowest)
			lowest = nodes[i].nodeid;
	if (!quorate || lowest != own_id) {
#ifndef DEFECT
		set_timer(0);
#endif
		set_role(quorate ? "follower" : "waiting");
	} else if (strcmp(role, "leader") != 0) {
		set_timer(TAKEOVER_S);
		set_role("candidate");
	}
}

int main(void)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_quorum};
	struct pollfd fds[2] = {{.events = POLLIN}, {.events = POLLIN}};
	struct votequorum_info info;
	votequorum_handle_t handle;
	uint64_t expirations;

	(void)setvbuf(stdout, NULL, _IOLBF, 0);
	if (votequorum_initialize(&handle, &callbacks) != CS_OK || votequorum_getinfo(handle, 0, &info) != CS_OK ||
	    votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) != CS_OK ||
	    votequorum_fd_get(handle, &fds[0].fd) != CS_OK)
		return 1;
	own_id = info.node_id;
	fds[1].fd = timer = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK);
	while (poll(fds, 2, -1) > 0 && votequorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK)
		if (read(timer, &expirations, sizeof expirations) > 0)
			set_role("leader");
	return 1;
}
