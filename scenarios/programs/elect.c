/*
 * A leader election on libquorum: the lowest member of the quorate partition leads, after a delay in which the previous
 * leader finds out. But a leader that is paused finds out nothing, and goes on with its stale quorum.
 *
 * cc elect.c -lquorum -lcmap -o elect; with -DWATCHDOG it steps down when corosync has not answered for two seconds.
 */
#include <corosync/cmap.h>
#include <corosync/quorum.h>
#include <signal.h>
#include <unistd.h>

#define DELAY_S 15 /* longer than a membership change */
#define PRINT(text) (void)!write(1, text "\n", sizeof text)

static unsigned int me;
static volatile sig_atomic_t is_first, seconds_first;

static void step_down(int signal)
{
	(void)signal;
	if (seconds_first >= DELAY_S)
		PRINT("stepped down");
	seconds_first = 0;
}

static void quorum_changed(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
	(void)handle;
	(void)ring;
	is_first = quorate != 0;
	for (uint32_t i = 0; i < count; i++)
		is_first &= members[i] >= me;
	if (!is_first)
		step_down(0);
}

int main(void)
{
	quorum_callbacks_t callbacks = {quorum_changed};
	quorum_handle_t handle;
	cmap_handle_t cmap;
	uint32_t type;

	if (cmap_initialize(&cmap) != CS_OK ||
	    cmap_get_uint32(cmap, "runtime.votequorum.this_node_id", &me) != CS_OK ||
	    quorum_initialize(&handle, &callbacks, &type) != CS_OK ||
	    quorum_trackstart(handle, CS_TRACK_CHANGES) != CS_OK)
		return 0;
	for (; quorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK; sleep(1)) {
#ifdef WATCHDOG
		sigaction(SIGALRM, &(struct sigaction){.sa_handler = step_down}, NULL);
		alarm(2);
		if (quorum_getquorate(handle, &(int){0}) != CS_OK)
			step_down(0);
#endif
		if (is_first && ++seconds_first == DELAY_S)
			PRINT("became leader");
	}
	return 0; /* corosync is gone; the next boot starts both */
}
