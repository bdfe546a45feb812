/* epoll and signalfd; asks in its callback; retries three times at once, and exits at any other error. READS_ONE */
#include <corosync/votequorum.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/signalfd.h>

#ifdef READS_ONE
#define EVENTS (EPOLLIN | EPOLLET)
#define DISPATCH CS_DISPATCH_ONE_NONBLOCKING
#else
#define EVENTS EPOLLIN
#define DISPATCH CS_DISPATCH_ALL
#endif

/* Most of these ids are unknown, and that answer is no failure. */
static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t *nodes)
{
	struct votequorum_info info;

	(void)context, (void)quorate, (void)count, (void)nodes;
	for (unsigned int id = 1; id <= 128; id++) {
		const cs_error_t error = votequorum_getinfo(handle, id, &info);

		if (error != CS_OK && error != CS_ERR_NOT_EXIST)
			exit(3);
	}
}

int main(void)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_quorum};
	const int epoll = epoll_create1(0);
	cs_error_t error = CS_ERR_TRY_AGAIN;
	struct epoll_event ready;
	votequorum_handle_t handle;
	sigset_t signals;
	int fd;

	sigemptyset(&signals);
	sigaddset(&signals, SIGTERM);
	sigprocmask(SIG_BLOCK, &signals, NULL);
	for (int i = 0; i < 3 && error == CS_ERR_TRY_AGAIN; i++)
		error = votequorum_initialize(&handle, &callbacks);
	if (error != CS_OK || votequorum_trackstart(handle, 7, CS_TRACK_CHANGES) != CS_OK ||
	    votequorum_fd_get(handle, &fd) != CS_OK)
		return 134; /* as a shell reports SIGABRT, but no crash */
	epoll_ctl(epoll, EPOLL_CTL_ADD, signalfd(-1, &signals, 0), &(struct epoll_event){EPOLLIN, {.u32 = 1}});
	epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &(struct epoll_event){EVENTS, {.u32 = 0}});
	while (epoll_wait(epoll, &ready, 1, -1) == 1 && !ready.data.u32)
		if (ready.events & EPOLLHUP || votequorum_dispatch(handle, DISPATCH) != CS_OK)
			return 2;
	return 0;
}
