/* Reads one event in each round of work, and its main thread exits first. RECURSES */
#include <corosync/votequorum.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

static int recurse(int depth)
{
	volatile char frame[4096] = {(char)depth};

	return depth < 0 ? 0 : recurse(depth + 1) + frame[0];
}

static void *work(void *unused)
{
	votequorum_callbacks_t callbacks = {0};
	votequorum_handle_t handle;
	cs_error_t error;

	if (votequorum_initialize(&handle, &callbacks) != CS_OK ||
	    votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) != CS_OK)
		exit(1);
	while ((error = votequorum_dispatch(handle, CS_DISPATCH_ONE_NONBLOCKING)) == CS_OK ||
	       error == CS_ERR_TRY_AGAIN)
		sleep(8);
#ifdef RECURSES
	exit(recurse(0));
#endif
	exit(recurse(-1));
	return unused;
}

int main(void)
{
	pthread_t worker;

	pthread_create(&worker, NULL, work, NULL);
	pthread_exit(NULL);
}
