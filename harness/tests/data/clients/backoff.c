/*
 * poll() on libvotequorum, with exponential back-off and a handler for SIGTERM.
 * NO_FINALIZE, GIVES_UP, IGNORES_HANGUP, IGNORES_TRACKSTART, ONLY_CURRENT, STAYS_ACTIVE, IGNORES_LOSS, NO_PAUSE, NO_LIMIT
 */
#include <corosync/votequorum.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <unistd.h>

#ifdef ONLY_CURRENT
#define FLAGS CS_TRACK_CURRENT
#else
#define FLAGS CS_TRACK_CHANGES
#endif

static volatile sig_atomic_t is_stopping;

static void stop(int number)
{
	is_stopping = number;
}

static void set_active(bool wanted)
{
	static bool is_active;

	if (wanted != is_active)
		puts(wanted ? "serving" : "suspended");
	is_active = wanted;
}

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t *nodes)
{
	(void)handle, (void)context, (void)count, (void)nodes;
#ifdef IGNORES_LOSS
	if (!quorate)
		return;
#endif
	set_active(quorate);
}

/* False: it could not start to track. */
static bool follow(votequorum_handle_t handle)
{
	struct pollfd input = {.events = POLLIN};
	bool is_tracking = votequorum_trackstart(handle, 0, FLAGS) == CS_OK;

#ifdef IGNORES_TRACKSTART
	is_tracking = true;
#endif
	if (!is_tracking || votequorum_fd_get(handle, &input.fd) != CS_OK)
		return false;
	while (!is_stopping) {
		if (poll(&input, 1, -1) <= 0 || votequorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK)
			continue;
#ifndef IGNORES_HANGUP
		break;
#endif
	}
	return true;
}

#ifdef NO_LIMIT
#define LONGEST_DOUBLED_MS 1000000
#else
#define LONGEST_DOUBLED_MS 30000
#endif

int main(void)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = on_quorum};
	votequorum_handle_t handle;

	signal(SIGTERM, stop);
	for (int delay_ms = 100; !is_stopping; delay_ms += delay_ms < LONGEST_DOUBLED_MS ? delay_ms : 0) {
		if (votequorum_initialize(&handle, &callbacks) == CS_OK) {
			if (follow(handle))
				delay_ms = 100;
#ifndef STAYS_ACTIVE
			set_active(false);
#endif
#ifndef NO_FINALIZE
			votequorum_finalize(handle);
#endif
		}
#ifdef GIVES_UP
		if (delay_ms > 20000)
			delay_ms = -1;
#endif
#ifndef NO_PAUSE
		if (!is_stopping)
			poll(NULL, 0, delay_ms);
#endif
	}
	return 0;
}
