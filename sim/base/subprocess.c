#include "sim/base/subprocess.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <spawn.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/process_signals.h"

/* A run blocks SIGCHLD. gdb would inherit that, and never learn that a thread has stopped. */
static void unblock_child_signal(posix_spawnattr_t *attributes)
{
	const sigset_t mask = signals_mask_for_tools();

	ALWAYS_GETS(posix_spawnattr_setsigmask(attributes, &mask) == 0);
	ALWAYS_GETS(posix_spawnattr_setflags(attributes, POSIX_SPAWN_SETSIGMASK) == 0);
}

int subprocess_start(const struct subprocess *process, pid_t *child)
{
	char *const *arguments = (char *const *)(uintptr_t)process->arguments;
	char *const *environment = process->environment ? (char *const *)(uintptr_t)process->environment : environ;
	posix_spawn_file_actions_t actions;
	posix_spawnattr_t attributes;
	char path[PATH_MAX];
	int error;

	ALWAYS_GETS(posix_spawnattr_init(&attributes) == 0);
	unblock_child_signal(&attributes);
	ALWAYS_GETS(posix_spawn_file_actions_init(&actions) == 0);
	for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++)
		if (process->streams[fd] == SUBPROCESS_DEV_NULL)
			ALWAYS_GETS(posix_spawn_file_actions_addopen(&actions, fd, "/dev/null", O_RDWR, 0) == 0);
		else if (process->streams[fd] != SUBPROCESS_INHERIT)
			ALWAYS_GETS(posix_spawn_file_actions_adddup2(&actions, process->streams[fd], fd) == 0);
	error = posix_spawnp(child, arguments[0], &actions, &attributes, arguments, environment);
	if (error && process->may_be_in_sbin) {
		(void)snprintf(path, sizeof path, "/usr/sbin/%s", arguments[0]);
		error = posix_spawn(child, path, &actions, &attributes, arguments, environment);
	}
	(void)posix_spawn_file_actions_destroy(&actions);
	(void)posix_spawnattr_destroy(&attributes);
	return error;
}

int subprocess_wait(pid_t child)
{
	int status;

	while (waitpid(child, &status, 0) < 0)
		if (errno != EINTR)
			return -1;
	return status;
}
