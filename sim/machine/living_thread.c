#include "sim/machine/living_thread.h"

#include <dirent.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/new_file.h"
#include "sim/base/proc_stat.h"

#define PATH_SIZE 32u
#define STAT_SIZE 512u
#define FLAG_EXITING 4u /* the kernel's PF_EXITING, which is set before a thread loses anything */

static const char *read_stat(pid_t tid, char text[STAT_SIZE])
{
	char path[PATH_SIZE];

	(void)snprintf(path, sizeof path, "/proc/%d/stat", (int)tid);
	return read_file_once(path, text, STAT_SIZE);
}

static bool is_living(pid_t tid)
{
	char text[STAT_SIZE];
	const char *flags = proc_stat_field(read_stat(tid, text), STAT_FLAGS);

	return *flags && !(strtoul(flags, NULL, 10) & FLAG_EXITING);
}

/* This is the usual case, and the link is much cheaper to read than the file stat. */
static bool has_executable(pid_t pid)
{
	char path[PATH_SIZE], byte;

	(void)snprintf(path, sizeof path, "/proc/%d/exe", (int)pid);
	return readlink(path, &byte, 1) > 0;
}

pid_t living_thread_of(pid_t pid)
{
	const struct dirent *entry;
	char path[PATH_SIZE];
	pid_t found = 0;
	DIR *threads;

	if (has_executable(pid))
		return pid;
	(void)snprintf(path, sizeof path, "/proc/%d/task", (int)pid);
	threads = opendir(path);
	if (!threads)
		return pid;
	while (!found && (entry = readdir(threads))) {
		const pid_t tid = (pid_t)strtol(entry->d_name, NULL, 10);

		found = tid && is_living(tid) ? tid : 0;
	}
	closedir(threads);
	return found ? found : pid;
}

/* The kernel sends no notice while other threads of the process live. */
void await_main_thread_exit(pid_t pid)
{
	char text[STAT_SIZE];

	for (char state; (state = proc_stat_state(read_stat(pid, text))) && state != 'Z';)
		(void)sched_yield();
}
