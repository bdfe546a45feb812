/*
 * Programs that become others: the library stays with them, whatever variables they are given. Beside the machine's own
 * programs, where nodes have no namespaces, those that it cannot reach are refused: they would meet the machine's own
 * corosync.
 */
#include <errno.h>
#include <limits.h>
#include <spawn.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "sim/machine/preload/preloadable.h"
#include "sim/machine/preload/preload_thread.h"

#define ARGUMENTS_MAX 1024 /* of those that are given one by one */

/* Variables that a program hands on, even when it gives others to whom it starts. */
static const char *const names[] = {"LD_PRELOAD", ENV_SOCKET_PREFIX};
#define KEPT (sizeof names / sizeof *names)
static char *kept[KEPT]; /* NAME=VALUE, as the program found them; NULL: it did not */

static char *find_variable(char *const variables[], const char *name)
{
	size_t length = strlen(name);

	for (size_t i = 0; variables && variables[i]; i++)
		if (strncmp(variables[i], name, length) == 0 && variables[i][length] == '=')
			return variables[i];
	return NULL;
}

void keep_variables(void)
{
	for (size_t i = 0; i < KEPT; i++)
		if (find_variable(environ, names[i]))
			kept[i] = strdup(find_variable(environ, names[i]));
}

/* What stands before the names of corosync's sockets; NULL: the node has a network. */
static const char *sockets(void)
{
	return kept[1] ? kept[1] + sizeof ENV_SOCKET_PREFIX : NULL;
}

static bool is_refused(const char *name, const char *why)
{
	if (!sockets() || !why)
		return false;
	fprintf(stderr, "votesim: %s %s, and would meet this machine's own corosync: refused\n", name, why);
	errno = EACCES;
	return true;
}

/* The same variables, and ours where they are missing. What is new is never freed: the program ends, or nearly so. */
static char *const *with_ours(char *const variables[])
{
	size_t count = 0, missing = 0;
	char **more;

	for (size_t i = 0; i < KEPT; i++)
		missing += kept[i] && !find_variable(variables, names[i]);
	while (variables && variables[count])
		count++;
	more = missing ? calloc(count + missing + 1, sizeof *more) : NULL;
	if (!more)
		return variables;
	if (count)
		memcpy(more, variables, count * sizeof *more);
	for (size_t i = 0; i < KEPT; i++)
		if (kept[i] && !find_variable(variables, names[i]))
			more[count++] = kept[i];
	return more;
}

EXPORT int execve(const char *path, char *const arguments[], char *const variables[])
{
	if (is_refused(path, sockets() ? preload_obstacle(path) : NULL))
		return -1;
	somebody_is_born();
	return REAL(execve)(path, arguments, with_ours(variables));
}

EXPORT int execv(const char *path, char *const arguments[])
{
	return execve(path, arguments, environ);
}

EXPORT int execvpe(const char *name, char *const arguments[], char *const variables[])
{
	if (is_refused(name, sockets() ? preload_obstacle_in_path(name) : NULL))
		return -1;
	somebody_is_born();
	return REAL(execvpe)(name, arguments, with_ours(variables));
}

EXPORT int execvp(const char *name, char *const arguments[])
{
	return execvpe(name, arguments, environ);
}

EXPORT int fexecve(int fd, char *const arguments[], char *const variables[])
{
	char path[64];

	snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
	if (is_refused(arguments[0], sockets() ? preload_obstacle(path) : NULL))
		return -1;
	somebody_is_born();
	return REAL(fexecve)(fd, arguments, with_ours(variables));
}

/* The arguments that are given one by one; false: too many. */
static bool read_arguments(const char *first, va_list values, char *arguments[])
{
	size_t count = 0;

	arguments[0] = (char *)first;
	while (arguments[count] && count < ARGUMENTS_MAX)
		arguments[++count] = va_arg(values, char *);
	if (!arguments[count])
		return true;
	errno = E2BIG;
	return false;
}

EXPORT int execl(const char *path, const char *first, ...)
{
	char *arguments[ARGUMENTS_MAX + 1];
	va_list values;
	bool is_read;

	va_start(values, first);
	is_read = read_arguments(first, values, arguments);
	va_end(values);
	return is_read ? execve(path, arguments, environ) : -1;
}

EXPORT int execlp(const char *name, const char *first, ...)
{
	char *arguments[ARGUMENTS_MAX + 1];
	va_list values;
	bool is_read;

	va_start(values, first);
	is_read = read_arguments(first, values, arguments);
	va_end(values);
	return is_read ? execvpe(name, arguments, environ) : -1;
}

EXPORT int execle(const char *path, const char *first, ...)
{
	char *arguments[ARGUMENTS_MAX + 1], **variables = NULL;
	va_list values;
	bool is_read;

	va_start(values, first);
	is_read = read_arguments(first, values, arguments);
	if (is_read)
		variables = va_arg(values, char **);
	va_end(values);
	return is_read ? execve(path, arguments, variables) : -1;
}

EXPORT int posix_spawn(pid_t *pid, const char *path, const posix_spawn_file_actions_t *actions,
		       const posix_spawnattr_t *attributes, char *const arguments[], char *const variables[])
{
	int error;

	if (is_refused(path, sockets() ? preload_obstacle(path) : NULL))
		return EACCES;
	somebody_is_born();
	error = REAL(posix_spawn)(pid, path, actions, attributes, arguments, with_ours(variables));
	somebody_is_born();
	return error;
}

EXPORT int posix_spawnp(pid_t *pid, const char *name, const posix_spawn_file_actions_t *actions,
			const posix_spawnattr_t *attributes, char *const arguments[], char *const variables[])
{
	int error;

	if (is_refused(name, sockets() ? preload_obstacle_in_path(name) : NULL))
		return EACCES;
	somebody_is_born();
	error = REAL(posix_spawnp)(pid, name, actions, attributes, arguments, with_ours(variables));
	somebody_is_born();
	return error;
}

/* ---- corosync's sockets, where nodes have no network of their own ---- */

static bool is_of_corosync(const char *name)
{
	static const char *const services[] = {"cmap", "cfg", "cpg", "quorum", "votequorum"};

	for (size_t i = 0; i < sizeof services / sizeof *services; i++)
		if (strcmp(name, services[i]) == 0)
			return true;
	return false;
}

EXPORT int connect(int fd, const struct sockaddr *address, socklen_t size)
{
	struct sockaddr_un own = {0};
	const char *prefix = sockets();

	if (!prefix || size > sizeof own || size <= offsetof(struct sockaddr_un, sun_path) + 1 ||
	    address->sa_family != AF_UNIX)
		return REAL(connect)(fd, address, size);
	memcpy(&own, address, size);
	own.sun_path[sizeof own.sun_path - 1] = '\0';
	if (own.sun_path[0] != '\0' || !is_of_corosync(own.sun_path + 1))
		return REAL(connect)(fd, address, size);
	memset(own.sun_path, 0, sizeof own.sun_path);
	snprintf(own.sun_path + 1, sizeof own.sun_path - 1, "%s%s", prefix,
		 ((const struct sockaddr_un *)(const void *)address)->sun_path + 1);
	return REAL(connect)(fd, (const struct sockaddr *)&own, sizeof own);
}
