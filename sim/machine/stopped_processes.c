#include "sim/machine/stopped_processes.h"

#include <dirent.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "sim/base/new_file.h"
#include "sim/base/proc_stat.h"

#define POLL_NS 20000
#define POLLS_MAX 100000u /* two seconds */

/* Reads /proc/PID/task/THREAD/NAME; "" on failure. */
static void read_task_file(uint32_t pid, const char *thread, const char *name, char *text, size_t size)
{
	char path[300];

	snprintf(path, sizeof path, "/proc/%u/task/%s/%s", pid, thread, name);
	read_file_once(path, text, size);
}

/* Are all threads stopped (or, if !stopped, blocked again)? Also true if the process has exited. */
static bool all_threads_are(uint32_t pid, bool stopped)
{
	char path[32], text[512];
	const struct dirent *entry;
	bool matches = true;
	DIR *threads;

	snprintf(path, sizeof path, "/proc/%u/task", pid);
	threads = opendir(path);
	while (threads && matches && (entry = readdir(threads))) {
		char state;

		if (entry->d_name[0] == '.')
			continue;
		read_task_file(pid, entry->d_name, "stat", text, sizeof text);
		state = proc_stat_state(text);
		if (!state || strchr("ZX", state))
			continue;
		matches = stopped ? state == 'T' : state == 'S';
		/*
		 * A barrier: this read returns only when the thread is off the CPU, and so has notified its parent.
		 */
		read_task_file(pid, entry->d_name, "syscall", text, sizeof text);
	}
	if (threads)
		closedir(threads);
	return matches;
}

static void wait_for_kernel(struct shared_thread *thread)
{
	const struct timespec interval = {.tv_nsec = POLL_NS};
	bool is_continuing = atomic_load(&thread->stop) == STOP_CONTINUING;

	for (uint32_t i = 0; i < POLLS_MAX && !all_threads_are(thread->host_pid, !is_continuing); i++) {
		if (atomic_load(&thread->stop) == STOP_IGNORED)
			break;
		nanosleep(&interval, NULL);
	}
	if (is_continuing || atomic_load(&thread->stop) == STOP_IGNORED) {
		thread->must_recheck = 1;
		atomic_store(&thread->stop, STOP_NONE);
	} else {
		thread->was_stopped = 1;
		atomic_store(&thread->stop, STOP_STOPPED);
	}
}

void stops_await(struct shared *shared)
{
	shared->has_stops = 0;
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];
		uint32_t stop = atomic_load(&thread->stop);

		if (atomic_load(&thread->state) == THREAD_FREE || stop == STOP_NONE || stop == STOP_STOPPED)
			continue;
		wait_for_kernel(thread);
		for (uint32_t other = 0; other < shared->slots_used; other++) /* the parent may be in waitpid() */
			if (shared->threads[other].node == thread->node)
				shared->threads[other].must_recheck = 1;
	}
}

void stops_expect(struct shared *shared, uint32_t pid, int number)
{
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (atomic_load(&thread->state) == THREAD_FREE || thread->host_pid != pid)
			continue;
		if (number == SIGSTOP && atomic_load(&thread->stop) == STOP_NONE)
			atomic_store(&thread->stop, STOP_REQUESTED);
		else if (number == SIGCONT && atomic_load(&thread->stop) == STOP_STOPPED)
			atomic_store(&thread->stop, STOP_CONTINUING);
		else
			continue;
		shared->has_stops = 1;
	}
}
