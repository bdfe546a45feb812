#include "sim/machine/stopped_processes.h"

#include <dirent.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define LOOK_NS 20000
#define LOOKS_MOST 100000u /* two seconds */

/* What /proc has of a thread there; "": nothing. */
static void read_text(uint32_t process, const char *thread, const char *name, char *text, size_t size)
{
	char path[300];
	FILE *file;

	snprintf(path, sizeof path, "/proc/%u/task/%s/%s", process, thread, name);
	file = fopen(path, "re");
	text[file ? fread(text, 1, size - 1, file) : 0] = '\0';
	if (file)
		fclose(file);
}

/* Has each thread there been stopped, or gone on and come to its wait? Also true when the process has ended. */
static bool are_all(uint32_t process, bool stopped)
{
	char path[32], text[512];
	const struct dirent *entry;
	bool are_all = true;
	DIR *threads;

	snprintf(path, sizeof path, "/proc/%u/task", process);
	threads = opendir(path);
	while (threads && are_all && (entry = readdir(threads))) {
		const char *state;

		if (entry->d_name[0] == '.')
			continue;
		read_text(process, entry->d_name, "stat", text, sizeof text);
		state = strrchr(text, ')');
		if (!state || strchr("ZX", state[2]))
			continue;
		are_all = stopped ? state[2] == 'T' : state[2] == 'S';
		/* Its parent is told on the way there, and the kernel tells this only of those who have arrived. */
		read_text(process, entry->d_name, "syscall", text, sizeof text);
	}
	if (threads)
		closedir(threads);
	return are_all;
}

static void await(struct shared_thread *thread)
{
	const struct timespec look = {.tv_nsec = LOOK_NS};
	bool ends = atomic_load(&thread->stop) == STOP_CONTINUING;

	for (uint32_t i = 0; i < LOOKS_MOST && !are_all(thread->host_pid, !ends); i++) {
		if (atomic_load(&thread->stop) == STOP_IGNORED)
			break;
		nanosleep(&look, NULL);
	}
	if (ends || atomic_load(&thread->stop) == STOP_IGNORED) {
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
		await(thread);
		for (uint32_t other = 0; other < shared->slots_used; other++) /* its parent looks again */
			if (shared->threads[other].node == thread->node)
				shared->threads[other].must_recheck = 1;
	}
}

void stops_expect(struct shared *shared, uint32_t process, int number)
{
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (atomic_load(&thread->state) == THREAD_FREE || thread->host_pid != process)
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
