#include "sim/machine/host_pids.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/new_file.h"

ino_t pid_namespace_of(uint32_t pid)
{
	struct stat status;
	char path[64];

	(void)snprintf(path, sizeof path, "/proc/%u/ns/pid", pid);
	return stat(path, &status) == 0 ? status.st_ino : 0;
}

uint32_t innermost_pid(uint32_t pid)
{
	char path[64], text[4096] = "", *line;

	(void)snprintf(path, sizeof path, "/proc/%u/status", pid);
	read_file_once(path, text, sizeof text);
	line = strstr(text, "\nNSpid:\t");
	if (!line)
		return 0;
	line[1 + strcspn(line + 1, "\n")] = '\0';
	return (uint32_t)strtoul(strrchr(line, '\t'), NULL, 10);
}

static uint32_t find_host_pid(const struct shared *shared, const struct shared_thread *thread)
{
	const struct dirent *entry;
	ino_t of_node = 0;
	uint32_t found = 0;
	DIR *processes;

	if (shared->is_unisolated)
		return thread->pid;
	for (uint32_t i = 0; i < shared->slots_used && !of_node; i++)
		if (shared->threads[i].node == thread->node && atomic_load(&shared->threads[i].state) != THREAD_FREE)
			of_node = pid_namespace_of(shared->threads[i].host_pid);
	processes = of_node ? opendir("/proc") : NULL;
	while (processes && !found && (entry = readdir(processes))) {
		const uint32_t pid = (uint32_t)strtoul(entry->d_name, NULL, 10);

		if (pid && pid_namespace_of(pid) == of_node && innermost_pid(pid) == thread->pid)
			found = pid;
	}
	if (processes)
		closedir(processes);
	return found;
}

pid_t host_pid_of(const struct shared *shared, struct shared_thread *thread)
{
	const uint32_t found = thread->host_pid ? 0 : find_host_pid(shared, thread);

	if (found)
		thread->host_pid = found;
	return (pid_t)thread->host_pid;
}

pid_t host_tid_of(const struct shared_thread *thread)
{
	uint32_t found = thread->host_pid;
	const struct dirent *entry;
	char path[64];
	DIR *tasks;

	(void)snprintf(path, sizeof path, "/proc/%u/task", thread->host_pid);
	tasks = opendir(path);
	while (tasks && (entry = readdir(tasks))) {
		const uint32_t tid = (uint32_t)strtoul(entry->d_name, NULL, 10);

		if (tid && innermost_pid(tid) == thread->tid)
			found = tid;
	}
	if (tasks)
		closedir(tasks);
	return (pid_t)found;
}
