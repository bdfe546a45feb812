/* One thread for each library, and a main thread that waits for SIGTERM. ONE_THREAD_ENDS, JOINS */
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <pthread.h>
#include <signal.h>
#include <unistd.h>

static void *track_votes(void *unused)
{
	votequorum_callbacks_t callbacks = {0};
	votequorum_handle_t handle;

	for (;; sleep(1)) {
		if (votequorum_initialize(&handle, &callbacks) != CS_OK)
			continue;
		if (votequorum_trackstart(handle, 0, CS_TRACK_CHANGES_ONLY) == CS_OK) {
			votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
#ifdef ONE_THREAD_ENDS
			break;
#endif
		}
		votequorum_finalize(handle);
	}
	return unused;
}

static void *track_quorum(void *unused)
{
	quorum_callbacks_t callbacks = {0};
	quorum_handle_t handle;
	uint32_t type;

	for (;; sleep(3)) {
		if (quorum_initialize(&handle, &callbacks, &type) != CS_OK)
			continue;
		if (quorum_trackstart(handle, CS_TRACK_CHANGES) == CS_OK)
			quorum_dispatch(handle, CS_DISPATCH_BLOCKING);
		quorum_finalize(handle);
	}
	return unused;
}

int main(void)
{
	pthread_t votes, quorum;
	sigset_t signals;
	int number;

	sigemptyset(&signals);
	sigaddset(&signals, SIGTERM);
	pthread_sigmask(SIG_BLOCK, &signals, NULL);
	pthread_create(&votes, NULL, track_votes, NULL);
	pthread_create(&quorum, NULL, track_quorum, NULL);
	sigwait(&signals, &number);
#ifdef JOINS
	pthread_join(votes, NULL);
#endif
	return 0;
}
