/*
 * libqb's main loop on both libraries. It repeats a busy call every millisecond, and exits at any other error.
 * WATCHES_ONE, DROPS_WATCH
 */
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <poll.h>
#include <qb/qbloop.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#define INSIST(call)                                                    \
	for (cs_error_t error; (error = (call)) != CS_OK; usleep(1000)) \
		if (error != CS_ERR_TRY_AGAIN)                          \
	exit(1)

static qb_loop_t *loop;
static quorum_handle_t quorum;
static votequorum_handle_t votes;

static int32_t on_input(int32_t fd, int32_t events, void *handle)
{
	const cs_error_t error = handle == &quorum ? quorum_dispatch(quorum, CS_DISPATCH_ONE_NONBLOCKING)
						   : votequorum_dispatch(votes, CS_DISPATCH_ONE_NONBLOCKING);

	(void)fd, (void)events;
	if (error == CS_OK || error == CS_ERR_TRY_AGAIN)
		return 0;
#ifndef DROPS_WATCH
	qb_loop_stop(loop);
#endif
	return -1;
}

static int32_t on_signal(int32_t number, void *unused)
{
	(void)number, (void)unused;
	qb_loop_stop(loop);
	return 0;
}

int main(void)
{
	uint32_t type;
	int fd;

	loop = qb_loop_create();
	qb_loop_signal_add(loop, QB_LOOP_HIGH, SIGTERM, NULL, on_signal, NULL);
	INSIST(quorum_initialize(&quorum, NULL, &type));
	INSIST(votequorum_initialize(&votes, NULL));
	INSIST(quorum_trackstart(quorum, CS_TRACK_CHANGES));
	INSIST(votequorum_trackstart(votes, 0, CS_TRACK_CHANGES));
	quorum_fd_get(quorum, &fd);
	qb_loop_poll_add(loop, QB_LOOP_MED, fd, POLLIN, &quorum, on_input);
#ifndef WATCHES_ONE
	votequorum_fd_get(votes, &fd);
	qb_loop_poll_add(loop, QB_LOOP_MED, fd, POLLIN, &votes, on_input);
#endif
	qb_loop_run(loop);
	return 0;
}
