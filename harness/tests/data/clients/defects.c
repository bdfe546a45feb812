/* A sound client of libquorum. Each argument adds one defect, and two of them violate each rule. EDITED changes nothing of that. */
#include <corosync/quorum.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char **defects;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static bool has(const char *defect)
{
	for (char **each = defects; *each; each++)
		if (strcmp(*each, defect) == 0)
			return true;
	return false;
}

static void on_quorum(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
#ifdef EDITED
	printf("%u members\n", count);
#endif
	if ((!quorate && has("crashes-at-loss")) || (count == 2 && has("crashes-at-leave")))
		abort();
	while (!quorate && has("deadlocks"))
		pthread_mutex_lock(&lock);
	puts(quorate ? "serving" : "suspended");
}

static void track(quorum_handle_t handle)
{
	cs_error_t result;

#ifdef EDITED
	if (quorum_getquorate(handle, &(int){0}) != CS_OK)
		return;
#endif
	result = quorum_trackstart(handle, has("never-tracks") ? CS_TRACK_CURRENT : CS_TRACK_CHANGES);
	if (result == CS_ERR_LIBRARY && has("crashes-at-error"))
		abort();
	if (result == CS_ERR_LIBRARY && has("waits-at-error"))
		pause();
	if (result == CS_OK)
		quorum_dispatch(handle, CS_DISPATCH_BLOCKING);
}

static void on_abort(int number)
{
	_exit(1);
}

int main(int argc, char **argv)
{
	defects = argv + 1;
	if (has("handles"))
		signal(SIGABRT, on_abort);
	if (has("ignores-term"))
		signal(SIGTERM, SIG_IGN);
	for (;; sleep(1)) {
		quorum_handle_t handle;
		const cs_error_t result =
			quorum_initialize(&handle, &(quorum_callbacks_t){on_quorum}, &(uint32_t){0});

		if (result == CS_ERR_ACCESS && has("waits-if-denied"))
			pause();
		if (result != CS_OK)
			continue;
		track(handle);
		if (!has("keeps-role"))
			puts("suspended");
		quorum_finalize(handle);
	}
}
