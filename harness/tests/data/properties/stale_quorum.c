/*
 * The lowest member of the quorate partition leads, and a watchdog covers pauses. With -DFAULTY a leader ignores the
 * callback that takes its quorum away. A pause does not show that: only a partition does.
 */
#include <corosync/votequorum.h>
#include <signal.h>
#include <unistd.h>

#define DELAY_S 12
#define PRINT(text) (void)!write(1, text "\n", sizeof text)

static struct votequorum_info own;
static volatile sig_atomic_t is_first, seconds_first;

static void step_down(int signal)
{
	(void)signal;
	if (seconds_first >= DELAY_S)
		PRINT("stepped down");
	seconds_first = 0;
}

static void quorum_changed(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
			   votequorum_node_t nodes[])
{
	(void)handle;
	(void)context;
#ifdef FAULTY
	if (!quorate)
		return;
#endif
	is_first = quorate != 0;
	for (uint32_t i = 0; i < count; i++)
		is_first &= nodes[i].state != VOTEQUORUM_NODESTATE_MEMBER || nodes[i].nodeid >= own.node_id;
	/* A candidate waits anew: after a freeze, it may have counted the seconds of an outdated ring. */
	if (!is_first || seconds_first < DELAY_S)
		step_down(0);
}

int main(void)
{
	votequorum_callbacks_t callbacks = {.votequorum_quorum_notify_fn = quorum_changed};
	votequorum_handle_t handle;

	sigaction(SIGALRM, &(struct sigaction){.sa_handler = step_down}, NULL);
	if (votequorum_initialize(&handle, &callbacks) != CS_OK || votequorum_getinfo(handle, 0, &own) != CS_OK ||
	    votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) != CS_OK)
		return 0;
	for (; votequorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK; sleep(1)) {
		alarm(2);
		if (votequorum_getinfo(handle, 0, &(struct votequorum_info){0}) != CS_OK)
			step_down(0);
		if (is_first && ++seconds_first == DELAY_S)
			PRINT("became leader");
	}
	return 0;
}
