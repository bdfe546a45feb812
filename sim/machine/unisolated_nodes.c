/* Programs of nodes without namespaces are found by a variable that they have; a keeper ends them with the run. */
#include "sim/machine/unisolated_nodes.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/preload/shared_page.h"

static char folder[512];
static pid_t run, keeper; /* run: the process that has the programs */

const char *plain_folder(void)
{
	return folder;
}

pid_t plain_keeper(void)
{
	return keeper;
}

const char *plain_prefixes(void)
{
	static char prefix[32];

	snprintf(prefix, sizeof prefix, "votesim-%d-", (int)run);
	return prefix;
}

const char *plain_prefix(uint32_t node, char *room, size_t size)
{
	snprintf(room, size, "%s%u-", plain_prefixes(), node);
	return room;
}

/* ---- who belongs to it? ---- */

static bool has_variable(pid_t pid, const char *begin)
{
	char path[64], *line = NULL;
	size_t room = 0;
	bool is_found = false;
	FILE *file;

	snprintf(path, sizeof path, "/proc/%d/environ", (int)pid);
	file = fopen(path, "re");
	while (file && !is_found && getdelim(&line, &room, '\0', file) > 0)
		is_found = strncmp(line, begin, strlen(begin)) == 0;
	free(line);
	if (file)
		fclose(file);
	return is_found;
}

static uint32_t signal_all(const char *variable, int number)
{
	DIR *all = opendir("/proc");
	struct dirent *entry;
	uint32_t count = 0;

	while (all && (entry = readdir(all))) {
		pid_t pid = (pid_t)atoi(entry->d_name);

		if (pid > 0 && pid != run && pid != getpid() && has_variable(pid, variable))
			count += kill(pid, number) == 0;
	}
	if (all)
		closedir(all);
	return count;
}

/* First they stop, so that none sees another end. */
void plain_kill(const char *prefix)
{
	char variable[128];

	snprintf(variable, sizeof variable, ENV_SOCKET_PREFIX "=%s", prefix);
	signal_all(variable, SIGSTOP);
	while (signal_all(variable, SIGKILL))
		usleep(1000);
}

/* ---- the keeper ---- */

static void remove_folder(const char *path)
{
	DIR *all = opendir(path);
	struct dirent *entry;

	while (all && (entry = readdir(all)))
		if (entry->d_name[0] != '.')
			unlinkat(dirfd(all), entry->d_name, 0);
	if (all)
		closedir(all);
	rmdir(path);
}

/* What libqb's server has left in /dev/shm: qb-PID-… of files. */
static void remove_channels(void)
{
	DIR *all = opendir("/dev/shm");
	struct dirent *entry;
	char begin[32], path[300];

	snprintf(begin, sizeof begin, "qb-%d-", (int)run);
	while (all && (entry = readdir(all))) {
		if (strncmp(entry->d_name, begin, strlen(begin)) != 0)
			continue;
		snprintf(path, sizeof path, "/dev/shm/%s", entry->d_name);
		remove_folder(path);
	}
	if (all)
		closedir(all);
}

static _Noreturn void keep_alive(int alive)
{
	char prefix[64], byte;

	setsid(); /* what ends the run at a terminal does not end this */
	syscall(SYS_close_range, 0u, (unsigned)alive - 1, 0u);
	syscall(SYS_close_range, (unsigned)alive + 1, ~0u, 0u);
	while (read(alive, &byte, 1) < 0 && errno == EINTR)
		;
	snprintf(prefix, sizeof prefix, "votesim-%d-", (int)run);
	plain_kill(prefix);
	remove_channels();
	remove_folder(folder);
	_exit(0);
}

static int life = -1; /* its end is that of the run */

bool plain_enter(char *why, size_t why_size)
{
	const char *base = getenv("TMPDIR");
	int ends[2];

	run = getpid();
	snprintf(folder, sizeof folder, "%s/votesim-XXXXXX", base && *base == '/' ? base : "/tmp");
	if (!mkdtemp(folder)) {
		snprintf(why, why_size, "%s: %s", folder, strerror(errno));
		return false;
	}
	ALWAYS_GETS(pipe2(ends, O_CLOEXEC) == 0);
	keeper = fork();
	ALWAYS_GETS(keeper >= 0);
	if (keeper == 0)
		keep_alive(ends[0]);
	close(ends[0]);
	life = ends[1];
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	prctl(PR_SET_CHILD_SUBREAPER, 1);
	return true;
}

void plain_leave(void)
{
	close(life);
	waitpid(keeper, NULL, 0);
}
