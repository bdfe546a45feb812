/* The lowest member of a quorate partition leads. The argument plants one bug; without it the daemon is sound. */
#include <assert.h>
#include <corosync/votequorum.h>
#include <poll.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const char *bug = "";
static const char *volatile no_peer;
static void (*volatile no_function)(void);
static volatile bool has_peer;
static bool leads;

static bool has_bug(const char *name)
{
	return strcmp(bug, name) == 0;
}

static void *greet_peer(void *unused)
{
	(void)fprintf(stderr, "hello, %c\n", no_peer[0]); /* crashes here */
	return unused;
}

static void on_isolation(void)
{
	pthread_t thread;

	if (has_bug("crashes"))
		greet_peer(NULL);
	if (has_bug("thread-crashes") && pthread_create(&thread, NULL, greet_peer, NULL) == 0)
		pthread_join(thread, NULL);
	if (has_bug("calls-null"))
		no_function();      /* calls NULL here */
	assert(!has_bug("aborts")); /* aborts here */
	if (has_bug("waits"))
		while (!has_peer) /* waits here */
			;
	while (has_bug("spins"))
		poll(NULL, 0, 0); /* spins here */
}

static void on_quorum(votequorum_handle_t handle, uint64_t self, uint32_t quorate, uint32_t count,
		      votequorum_node_t nodes[])
{
	const bool has_led = leads;

	(void)handle;
	leads = quorate || (has_led && has_bug("two-leaders"));
	for (uint32_t i = 0; i < count; i++)
		if (nodes[i].nodeid < self &&
		    (nodes[i].state == VOTEQUORUM_NODESTATE_MEMBER || has_bug("counts-dead")))
			leads = false;
	(void)fputs(leads ? "leads\n" : "follows\n", stderr);
	if (has_led && !quorate)
		on_isolation();
}

int main(int argc, char **argv)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_quorum};
	struct pollfd events = {.events = POLLIN};
	struct votequorum_info info;
	votequorum_handle_t handle;

	bug = argc > 1 ? argv[1] : "";
	if (votequorum_initialize(&handle, &callbacks) != CS_OK || votequorum_fd_get(handle, &events.fd) != CS_OK ||
	    votequorum_getinfo(handle, 0, &info) != CS_OK ||
	    votequorum_trackstart(handle, info.node_id, CS_TRACK_CHANGES) != CS_OK)
		return 1;
	while (poll(&events, 1, -1) > 0 && votequorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK)
		for (unsigned job = 1; leads && has_bug("misses-change"); job++) {
			sleep(1);
			(void)fprintf(stderr, "job %u is done\n", job);
		}
	return 1;
}
