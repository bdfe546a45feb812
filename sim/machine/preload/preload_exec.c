/*
 * Keeps the library loaded across exec(), whatever environment is passed. On nodes without namespaces, it refuses
 * programs that ignore LD_PRELOAD, because they would connect to the host's corosync.
 */
#include <errno.h>
#include <spawn.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/machine/preload/own_sanitizers.h"
#include "sim/machine/preload/preload_reports.h"
#include "sim/machine/preload/preload_syslog.h"
#include "sim/machine/preload/preload_thread.h"
#include "sim/machine/preload/common/preloadable.h"

#define ARGUMENTS_MAX 1024 /* for execl() and its variants */

/* Passed on even if the program supplies a different environment. */
static const char *const names[] = {"LD_PRELOAD", ENV_SOCKET_PREFIX, ENV_LOG_SOCKET, ENV_PROGRAM_INDEX,
				    ENV_NODE_INDEX};
#define SAVED_COUNT countof(names)
static char *saved[SAVED_COUNT]; /* NAME=VALUE at program start; NULL: unset */

static char *find_variable(char *const envp[], const char *name)
{
	size_t length = strlen(name);

	for (size_t i = 0; envp && envp[i]; i++)
		if (strncmp(envp[i], name, length) == 0 && envp[i][length] == '=')
			return envp[i];
	return NULL;
}

void save_environment(void)
{
	for (size_t i = 0; i < SAVED_COUNT; i++)
		if (find_variable(environ, names[i]))
			saved[i] = strdup(find_variable(environ, names[i]));
}

/* NULL: the node has its own network namespace. */
static const char *socket_prefix(void)
{
	return saved[1] ? saved[1] + sizeof ENV_SOCKET_PREFIX : NULL;
}

const char *saved_log_socket(void)
{
	return saved[2] ? saved[2] + sizeof ENV_LOG_SOCKET : NULL;
}

static bool is_refused(const char *name, const char *obstacle)
{
	if (!socket_prefix() || !obstacle)
		return false;
	fprintf(stderr, "votesim: %s %s and could reach the host's corosync: refusing to run it\n", name, obstacle);
	errno = EACCES;
	return true;
}

/* Adds the saved variables that are missing. The new array is leaked, as exec() usually follows. */
static char *const *with_saved_variables(char *const envp[])
{
	size_t count = 0, missing = 0;
	char **extended;

	for (size_t i = 0; i < SAVED_COUNT; i++)
		missing += saved[i] && !find_variable(envp, names[i]);
	while (envp && envp[count])
		count++;
	extended = missing ? calloc(count + missing + 1, sizeof *extended) : NULL;
	if (!extended)
		return envp;
	if (count)
		memcpy(extended, envp, count * sizeof *extended);
	for (size_t i = 0; i < SAVED_COUNT; i++)
		if (saved[i] && !find_variable(envp, names[i]))
			extended[count++] = saved[i];
	return extended;
}

EXPORT int execve(const char *path, char *const argv[], char *const envp[])
{
	if (is_refused(path, socket_prefix() ? preload_obstacle(path) : NULL))
		return -1;
	count_spawn();
	return REAL(execve)(path, argv, with_saved_variables(envp));
}

EXPORT int execv(const char *path, char *const argv[])
{
	return execve(path, argv, environ);
}

EXPORT int execvpe(const char *name, char *const argv[], char *const envp[])
{
	if (is_refused(name, socket_prefix() ? preload_obstacle_in_path(name) : NULL))
		return -1;
	count_spawn();
	return REAL(execvpe)(name, argv, with_saved_variables(envp));
}

EXPORT int execvp(const char *name, char *const argv[])
{
	return execvpe(name, argv, environ);
}

EXPORT int fexecve(int fd, char *const argv[], char *const envp[])
{
	char path[64];

	snprintf(path, sizeof path, "/proc/thread-self/fd/%d", fd);
	if (is_refused(argv[0], socket_prefix() ? preload_obstacle(path) : NULL))
		return -1;
	count_spawn();
	return REAL(fexecve)(fd, argv, with_saved_variables(envp));
}

/* Collects the variadic arguments. False: too many. */
static bool read_arguments(const char *first, va_list ap, char *argv[])
{
	size_t count = 0;

	argv[0] = (char *)first;
	while (argv[count] && count < ARGUMENTS_MAX)
		argv[++count] = va_arg(ap, char *);
	if (!argv[count])
		return true;
	errno = E2BIG;
	return false;
}

EXPORT int execl(const char *path, const char *first, ...)
{
	char *argv[ARGUMENTS_MAX + 1];
	va_list ap;
	bool is_read;

	va_start(ap, first);
	is_read = read_arguments(first, ap, argv);
	va_end(ap);
	return is_read ? execve(path, argv, environ) : -1;
}

EXPORT int execlp(const char *name, const char *first, ...)
{
	char *argv[ARGUMENTS_MAX + 1];
	va_list ap;
	bool is_read;

	va_start(ap, first);
	is_read = read_arguments(first, ap, argv);
	va_end(ap);
	return is_read ? execvpe(name, argv, environ) : -1;
}

EXPORT int execle(const char *path, const char *first, ...)
{
	char *argv[ARGUMENTS_MAX + 1], **envp = NULL;
	va_list ap;
	bool is_read;

	va_start(ap, first);
	is_read = read_arguments(first, ap, argv);
	if (is_read)
		envp = va_arg(ap, char **);
	va_end(ap);
	return is_read ? execve(path, argv, envp) : -1;
}

EXPORT int posix_spawn(pid_t *pid, const char *path, const posix_spawn_file_actions_t *actions,
		       const posix_spawnattr_t *attributes, char *const argv[], char *const envp[])
{
	int error;

	if (is_refused(path, socket_prefix() ? preload_obstacle(path) : NULL))
		return EACCES;
	count_spawn();
	error = REAL(posix_spawn)(pid, path, actions, attributes, argv, with_saved_variables(envp));
	count_spawn();
	return error;
}

EXPORT int posix_spawnp(pid_t *pid, const char *name, const posix_spawn_file_actions_t *actions,
			const posix_spawnattr_t *attributes, char *const argv[], char *const envp[])
{
	int error;

	if (is_refused(name, socket_prefix() ? preload_obstacle_in_path(name) : NULL))
		return EACCES;
	count_spawn();
	error = REAL(posix_spawnp)(pid, name, actions, attributes, argv, with_saved_variables(envp));
	count_spawn();
	return error;
}

/* ---- corosync's sockets, which have a prefix on nodes without namespaces ---- */

static bool is_corosync_socket(const char *name)
{
	static const char *const services[] = {"cmap", "cfg", "cpg", "quorum", "votequorum", NULL};

	return text_is_in(name, services);
}

static int report_connect(const struct sockaddr *address, int result)
{
	const char *service = ((const struct sockaddr_un *)(const void *)address)->sun_path + 1;

	if (service_has_clients(service))
		report_process(ACTION_CONNECTS, service_reached(service, result != 0) | own_sanitizers());
	if (result != 0 && errno == ECONNREFUSED && my_client() &&
	    client_count_refusal(my_client(), virtual_now_ns())) {
		sleep_until(virtual_after_ns(SECOND_NS / 1000));
		errno = ECONNREFUSED;
	}
	return result;
}

EXPORT int connect(int fd, const struct sockaddr *address, socklen_t size)
{
	struct sockaddr_un prefixed = {0};
	const char *prefix = socket_prefix();

	if (redirect_log(address, &size, &prefixed))
		return REAL(connect)(fd, (const struct sockaddr *)&prefixed, size);
	if (size > sizeof prefixed || size <= offsetof(struct sockaddr_un, sun_path) + 1 ||
	    address->sa_family != AF_UNIX)
		return REAL(connect)(fd, address, size);
	memcpy(&prefixed, address, size);
	prefixed.sun_path[sizeof prefixed.sun_path - 1] = '\0';
	if (prefixed.sun_path[0] != '\0' || !is_corosync_socket(prefixed.sun_path + 1))
		return REAL(connect)(fd, address, size);
	if (!prefix)
		return report_connect(address, REAL(connect)(fd, address, size));
	memset(prefixed.sun_path, 0, sizeof prefixed.sun_path);
	snprintf(prefixed.sun_path + 1, sizeof prefixed.sun_path - 1, "%s%s", prefix,
		 ((const struct sockaddr_un *)(const void *)address)->sun_path + 1);
	return report_connect(address, REAL(connect)(fd, (const struct sockaddr *)&prefixed, sizeof prefixed));
}
