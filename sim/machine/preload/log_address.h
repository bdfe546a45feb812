/*
 * Each program of a scenario has a socket of its own for syslog and the journal, so a message is attributed even after its
 * sender has exited. The libraries of both engines redirect to it. Its abstract name is the run's socket prefix,
 * LOG_SOCKET_NAME and the program's index.
 */
#ifndef SIM_MACHINE_PRELOAD_LOG_ADDRESS_H
#define SIM_MACHINE_PRELOAD_LOG_ADDRESS_H

#include <stddef.h>
#include <sys/socket.h>
#include <sys/un.h>

#define LOG_SOCKET_NAME "syslog-"
#define ENV_LOG_SOCKET "VOTESIM_LOG" /* the whole name, for the preload engine */

#define SYSLOG_PATH "/dev/log"
#define JOURNAL_DIRECTORY "/run/systemd/journal/"

/* `path` may end with a slash, and then stands for all that is below it. */
static inline bool address_has_path(const struct sockaddr_un *address, size_t size, const char *path)
{
	const size_t length = size - offsetof(struct sockaddr_un, sun_path);
	size_t at = 0;

	for (; path[at]; at++)
		if (at == length || address->sun_path[at] != path[at])
			return false;
	return path[at - 1] == '/' || at == length || !address->sun_path[at];
}

static inline bool is_log_address(const void *name, size_t size)
{
	const struct sockaddr_un *address = name;

	if (!address || size <= offsetof(struct sockaddr_un, sun_path) || size > sizeof *address ||
	    address->sun_family != AF_UNIX)
		return false;
	return address_has_path(address, size, SYSLOG_PATH) || address_has_path(address, size, JOURNAL_DIRECTORY) ||
	       address_has_path(address, size, "/var" JOURNAL_DIRECTORY);
}

#endif
