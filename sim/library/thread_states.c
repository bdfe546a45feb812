/* Asks /proc, so that a thread may block in any way: in pthread_join(), on a mutex, in read(). */
#include "sim/library/thread_states.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>
#if __has_include(<sys/single_threaded.h>)
#include <sys/single_threaded.h>
#define HAS_ONE_THREAD __libc_single_threaded
#else
#define HAS_ONE_THREAD false
#endif

#include "sim/base/ensure.h"
#include "sim/base/proc_stat.h"

/* CPU time, so that the load of the host does not matter. */
#define THREAD_LIMIT_NS 1000000000ull
#define RUNAWAY_LIMIT_NS 1000000ull
#define TOTAL_LIMIT_NS (30 * THREAD_LIMIT_NS) /* for an endless series of threads */
#define NO_THREAD 0

struct thread_census {
	uint32_t asleep, busy, overdue;
};

static struct awake_threads runaways; /* they have exceeded the limit since all threads were last blocked */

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

/* As pthread_getcpuclockid() has it, but by the kernel's id. Real time for NO_THREAD; 0 if the thread has ended. */
static uint64_t cpu_time_ns(pid_t thread)
{
	const clockid_t clock = thread == NO_THREAD ? CLOCK_MONOTONIC : (clockid_t)(~(unsigned)thread << 3 | 6u);
	struct timespec used = {0};

	(void)syscall(SYS_clock_gettime, clock, &used); /* libc's function is interposed */
	return (uint64_t)used.tv_sec * 1000000000u + (uint64_t)used.tv_nsec;
}

static struct thread_usage *find_thread(const struct awake_threads *threads, pid_t thread)
{
	for (uint32_t i = 0; i < threads->count; i++)
		if (threads->list[i].thread == thread)
			return &threads->list[i];
	return NULL;
}

static struct thread_usage *measure(struct awake_threads *threads, pid_t thread)
{
	struct thread_usage *usage = find_thread(threads, thread);
	const uint64_t now_ns = cpu_time_ns(thread);

	if (!usage) {
		threads->list = grown_memory(threads->list, threads->count, &threads->capacity, sizeof *usage);
		usage = &threads->list[threads->count++];
		*usage = (struct thread_usage){.thread = thread, .first_ns = now_ns};
	}
	if (now_ns > usage->latest_ns)
		usage->latest_ns = now_ns;
	return usage;
}

static bool is_overdue(struct awake_threads *awake, pid_t thread)
{
	const struct thread_usage *usage = measure(awake, thread);
	const uint64_t limit_ns = find_thread(&runaways, thread) ? RUNAWAY_LIMIT_NS : THREAD_LIMIT_NS;
	uint64_t total_ns = 0;

	for (uint32_t i = 0; i < awake->count; i++)
		if (!find_thread(&runaways, awake->list[i].thread))
			total_ns += awake->list[i].latest_ns - awake->list[i].first_ns;
	if (usage->latest_ns - usage->first_ns < limit_ns)
		return total_ns >= TOTAL_LIMIT_NS;
	(void)measure(&runaways, thread);
	return true;
}

static struct thread_census take_census(DIR *tasks, struct awake_threads *awake, bool (*is_known)(pid_t thread))
{
	const pid_t self = (pid_t)syscall(SYS_gettid);
	struct thread_census census = {0};

	for (const struct dirent *entry; (entry = readdir(tasks));) {
		const pid_t thread = (pid_t)strtol(entry->d_name, NULL, 10);

		if (!thread || thread == self || is_known(thread))
			continue;
		if (sleeps(tasks, thread))
			census.asleep++;
		else if (is_overdue(awake, thread))
			census.overdue++;
		else
			census.busy++;
	}
	return census;
}

enum other_threads other_threads_state(struct awake_threads *awake, bool (*is_known)(pid_t thread))
{
	struct thread_census census;
	DIR *tasks;

	if (HAS_ONE_THREAD)
		return THREADS_BLOCKED;
	tasks = opendir("/proc/self/task");
	if (!tasks)
		return is_overdue(awake, NO_THREAD) ? THREADS_OVERDUE : THREADS_BUSY;
	census = take_census(tasks, awake, is_known);
	if (!census.busy && census.asleep > 1) { /* one may have woken another just before it fell asleep */
		rewinddir(tasks);
		census = take_census(tasks, awake, is_known);
	}
	closedir(tasks);
	if (census.busy || census.overdue)
		return census.busy ? THREADS_BUSY : THREADS_OVERDUE;
	runaways.count = 0;
	return THREADS_BLOCKED;
}
