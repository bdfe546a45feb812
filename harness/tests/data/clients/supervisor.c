/* Starts slowly, and forks a worker again whenever that exits. The worker polls with CS_TRACK_CURRENT. RESPAWNS_HOT */
#include <corosync/quorum.h>
#include <sys/wait.h>
#include <unistd.h>

static int work(void)
{
	quorum_callbacks_t callbacks = {0};
	quorum_handle_t handle;
	uint32_t type;

	if (quorum_initialize(&handle, &callbacks, &type) != CS_OK)
		return 1;
	while (quorum_trackstart(handle, CS_TRACK_CURRENT) == CS_OK &&
	       quorum_dispatch(handle, CS_DISPATCH_ALL) == CS_OK)
		sleep(10);
	return 1;
}

int main(void)
{
	sleep(12);
	for (;;) {
		if (fork() == 0)
			return work();
		wait(NULL);
#ifndef RESPAWNS_HOT
		sleep(5);
#endif
	}
}
