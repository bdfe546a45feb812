/* A client of libcpg with one habit, its argument. Only "alerts-and-leaks" is a defect. */
#define _GNU_SOURCE
#include <corosync/cpg.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static void *open_files(void *pauses)
{
	for (int i = 0; i < 8; i++)
		if (open("/dev/null", O_RDONLY | O_CLOEXEC) >= 0 && pauses)
			usleep(700000);
	return NULL;
}

int main(int count, char **arguments)
{
	const char *habit = arguments[count - 1];
	const struct cpg_name group = {3, "app"};
	cpg_handle_t handle;

	if (strstr(habit, "loads"))
		pthread_create(&(pthread_t){0}, NULL, open_files, arguments);
	for (int connections = 0;; sleep(1)) {
		if (cpg_initialize(&handle, &(cpg_callbacks_t){0}) != CS_OK)
			continue;
		if (connections++ == 0 || strstr(habit, "leaks"))
			open_files(NULL);
		if (cpg_join(handle, &group) == CS_OK && !strstr(habit, "leaves"))
			cpg_dispatch(handle, CS_DISPATCH_BLOCKING);
		if (strstr(habit, "leaves"))
			return cpg_leave(handle, &group) == CS_OK ? 2 : 3;
		cpg_finalize(handle);
		if (strstr(habit, "alerts") && system("sleep 8 &") != 0)
			return 1;
	}
}
