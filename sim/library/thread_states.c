/* Asks /proc, so that a thread may block in any way: in pthread_join(), on a mutex, in read(). */
#include "sim/library/thread_states.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>
#if __has_include(<sys/single_threaded.h>)
#include <sys/single_threaded.h>
#define HAS_ONE_THREAD __libc_single_threaded
#else
#define HAS_ONE_THREAD false
#endif

#include "sim/base/proc_stat.h"

/* A thread that has ended counts, too. */
static bool sleeps(DIR *tasks, pid_t thread)
{
	char text[128];
	ssize_t size;
	int fd;

	(void)snprintf(text, sizeof text, "%d/stat", thread);
	fd = openat(dirfd(tasks), text, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return false; /* it has just ended, which may have woken another */
	size = read(fd, text, sizeof text - 1);
	close(fd);
	text[size > 0 ? size : 0] = '\0';
	return proc_stat_state(text) == 'S' || proc_stat_state(text) == 'Z';
}

/* The number of threads that were asked about; -1 if one of them is awake. */
static int count_sleepers(DIR *tasks, bool (*is_known)(pid_t thread))
{
	const pid_t self = (pid_t)syscall(SYS_gettid);
	int count = 0;

	for (const struct dirent *entry; (entry = readdir(tasks));) {
		const pid_t thread = (pid_t)strtol(entry->d_name, NULL, 10);

		if (!thread || thread == self || is_known(thread))
			continue;
		if (!sleeps(tasks, thread))
			return -1;
		count++;
	}
	return count;
}

bool other_threads_sleep(bool (*is_known)(pid_t thread))
{
	DIR *tasks = HAS_ONE_THREAD ? NULL : opendir("/proc/self/task");
	int count;

	if (!tasks)
		return HAS_ONE_THREAD;
	count = count_sleepers(tasks, is_known);
	if (count > 1) { /* one may have woken another just before it fell asleep */
		rewinddir(tasks);
		count = count_sleepers(tasks, is_known);
	}
	closedir(tasks);
	return count >= 0;
}
