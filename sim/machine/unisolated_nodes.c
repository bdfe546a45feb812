/* Without a pid namespace, a node's processes are identified by ENV_SOCKET_PREFIX in /proc/PID/environ. */
#include "sim/machine/unisolated_nodes.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/new_file.h"
#include "sim/base/proc_stat.h"
#include "sim/base/text.h"
#include "sim/machine/host_limits.h"
#include "sim/machine/preload/shared_page.h"
#include "sim/machine/node/overlay_tree.h"

#define EXEC_WAIT_MS 2000u
#define REREADS 3u /* few, because a process may have unmapped its environment */

static char directory[512];
static pid_t run_pid, cleanup_pid; /* run_pid: the process that starts the programs */

const char *unisolated_directory(void)
{
	return directory;
}

pid_t unisolated_cleanup_pid(void)
{
	return cleanup_pid;
}

const char *unisolated_run_prefix(void)
{
	static char prefix[32];

	snprintf(prefix, sizeof prefix, "votesim-%d-", (int)run_pid);
	return prefix;
}

const char *unisolated_node_prefix(uint32_t node, char *buffer, size_t size)
{
	snprintf(buffer, size, "%s%u-", unisolated_run_prefix(), node);
	return buffer;
}

/* ---- finding a node's processes ---- */

static unsigned long long stat_number(const char *text, enum proc_stat_field field)
{
	return strtoull(proc_stat_field(text, field), NULL, 10);
}

/* The size of a process's environment by /proc/PID/stat. False: execve() has not set it up yet. */
static bool find_environment_size(pid_t pid, unsigned long long *size)
{
	char path[64], text[1024];

	snprintf(path, sizeof path, "/proc/%d/stat", (int)pid);
	read_file_once(path, text, sizeof text);
	*size = stat_number(text, STAT_ENV_END) - stat_number(text, STAT_ENV_START);
	return !stat_number(text, STAT_VSIZE) || stat_number(text, STAT_START_CODE);
}

enum search { FOUND, ABSENT, CUT_SHORT, IN_EXEC };

static enum search search_environment(pid_t pid, const char *prefix)
{
	char path[64], *line = NULL;
	unsigned long long size_read = 0, size;
	size_t capacity = 0;
	ssize_t length;
	bool is_found = false;
	FILE *file;

	snprintf(path, sizeof path, "/proc/%d/environ", (int)pid);
	file = fopen(path, "re");
	if (!file)
		return ABSENT;
	while (!is_found && (length = getdelim(&line, &capacity, '\0', file)) > 0) {
		is_found = strncmp(line, prefix, strlen(prefix)) == 0;
		size_read += (size_t)length;
	}
	free(line);
	fclose(file);
	if (is_found)
		return FOUND;
	if (!find_environment_size(pid, &size))
		return IN_EXEC;
	return size == size_read ? ABSENT : CUT_SHORT;
}

/* During execve(), the environment reads as empty or cut short. */
static bool has_variable(pid_t pid, const char *prefix)
{
	enum search result = search_environment(pid, prefix);
	uint32_t waits = 0, rereads = 0;

	while ((result == IN_EXEC && waits++ < EXEC_WAIT_MS) || (result == CUT_SHORT && rereads++ < REREADS)) {
		usleep(1000);
		result = search_environment(pid, prefix);
	}
	return result == FOUND;
}

static uint32_t signal_all(const char *variable, int number)
{
	DIR *dir = opendir("/proc");
	struct dirent *entry;
	uint32_t count = 0;

	while (dir && (entry = readdir(dir))) {
		pid_t pid = (pid_t)atoi(entry->d_name);

		if (pid > 0 && pid != run_pid && pid != getpid() && has_variable(pid, variable))
			count += kill(pid, number) == 0;
	}
	if (dir)
		closedir(dir);
	return count;
}

/* Stops all of them first, so that none sees another exit. */
void unisolated_kill(const char *prefix)
{
	char variable[128];

	snprintf(variable, sizeof variable, ENV_SOCKET_PREFIX "=%s", prefix);
	signal_all(variable, SIGSTOP);
	/* One scan can miss a process that forks and exits meanwhile. */
	for (uint32_t empty_scans = 0; empty_scans < 2;) {
		empty_scans = signal_all(variable, SIGKILL) ? 0 : empty_scans + 1;
		if (!empty_scans)
			usleep(1000);
	}
}

/* ---- one run at a time ---- */

static int lock_file = -1;

void unisolated_create_lock(void)
{
	lock_file = memfd_create("votesim-runs", MFD_CLOEXEC);
}

/* Runs share the host's lock files and socket names. flock() needs an open file of the run's own. -1: there is no lock. */
static int await_other_runs(void)
{
	char path[64];
	int fd;

	(void)snprintf(path, sizeof path, "/proc/self/fd/%d", lock_file);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	while (fd >= 0 && flock(fd, LOCK_EX) != 0 && errno == EINTR)
		;
	return fd;
}

/* ---- the cleanup process ---- */

static void remove_directory(const char *path)
{
	DIR *dir = opendir(path);
	struct dirent *entry;

	while (dir && (entry = readdir(dir)))
		if (entry->d_name[0] != '.')
			unlinkat(dirfd(dir), entry->d_name, 0);
	if (dir)
		closedir(dir);
	rmdir(path);
}

/* Removes the directories /dev/shm/qb-PID-* that libqb's server left behind. */
static void remove_libqb_rings(void)
{
	DIR *dir = opendir("/dev/shm");
	struct dirent *entry;
	char prefix[32], path[300];

	snprintf(prefix, sizeof prefix, "qb-%d-", (int)run_pid);
	while (dir && (entry = readdir(dir))) {
		if (strncmp(entry->d_name, prefix, strlen(prefix)) != 0)
			continue;
		snprintf(path, sizeof path, "/dev/shm/%s", entry->d_name);
		remove_directory(path);
	}
	if (dir)
		closedir(dir);
}

/* It holds the lock until the last process of the run is gone. */
static _Noreturn void run_cleanup(int alive, int lock)
{
	char byte;

	setsid(); /* out of reach of the terminal's signals */
	dup2(lock, STDIN_FILENO);
	dup2(alive, STDOUT_FILENO);
	syscall(SYS_close_range, 2u, ~0u, 0u);
	while (read(STDOUT_FILENO, &byte, 1) < 0 && errno == EINTR)
		;
	unisolated_kill(unisolated_run_prefix());
	remove_libqb_rings();
	tree_remove(directory);
	_exit(0);
}

static int lifeline = -1; /* a pipe: the cleanup process acts when this end is closed */

bool unisolated_enter(char *why, size_t why_size)
{
	const char *base = getenv("TMPDIR");
	const int lock = await_other_runs();
	int ends[2];

	if (access(LIBQB_FILE_SOCKETS, F_OK) == 0)
		return fail_with(why, why_size,
				 "with " LIBQB_FILE_SOCKETS
				 " and without namespaces, programs would connect to the host's corosync: remove "
				 "that file, or allow namespaces with %s",
				 host_namespaces_advice());
	run_pid = getpid();
	snprintf(directory, sizeof directory, "%s/votesim-XXXXXX", base && *base == '/' ? base : "/tmp");
	if (!mkdtemp(directory))
		return fail_with_errno(why, why_size, "%s", directory);
	ALWAYS_GETS(pipe2(ends, O_CLOEXEC) == 0);
	cleanup_pid = fork();
	ALWAYS_GETS(cleanup_pid >= 0);
	if (cleanup_pid == 0)
		run_cleanup(ends[0], lock);
	close(ends[0]);
	lifeline = ends[1];
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	prctl(PR_SET_CHILD_SUBREAPER, 1);
	return true;
}

void unisolated_leave(void)
{
	close(lifeline);
	waitpid(cleanup_pid, NULL, 0);
}
