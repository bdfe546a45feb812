/*
 * On a node, /dev/log is a socket on which nobody listens, unless the scenario runs a syslog daemon of its own. Without
 * namespaces it is the host's, and is never tried.
 */
#include "sim/machine/syscalls/log_calls.h"

#include <errno.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/own_reports.h"
#include "sim/machine/syscalls/user_memory.h"

#define SPOOL_CALL K
#include "sim/machine/preload/log_spool_writer.h"

bool names_log_socket(const void *name, size_t size)
{
	return name && size <= sizeof(struct sockaddr_un) && can_read(name, size) && is_log_address(name, size);
}

/* Returns its size; 0: the caller belongs to no program, as corosync and Pacemaker do. */
static socklen_t own_log_address(struct sockaddr_un *address)
{
	const char *end = address->sun_path + sizeof address->sun_path;
	char *at = address->sun_path + 1;

	if (!my_slot()->program_plus_one)
		return 0;
	*address = (struct sockaddr_un){.sun_family = AF_UNIX};
	at = text_append(text_append(at, end, shared->prefix), end, LOG_SOCKET_NAME);
	return (socklen_t)(text_append_number(at, end, my_slot()->program_plus_one - 1) - (char *)address);
}

long log_connect(long fd, const void *name, size_t size)
{
	const long result = shared->is_unisolated ? -ECONNREFUSED : K(connect, fd, name, size);
	struct sockaddr_un own;
	const socklen_t own_size = own_log_address(&own);

	return result == -ECONNREFUSED && own_size ? K(connect, fd, &own, own_size) : result;
}

long log_send(long fd, const struct msghdr *message, long flags)
{
	const long result = shared->is_unisolated ? -ECONNREFUSED : K(sendmsg, fd, message, flags);
	struct msghdr redirected = *message;
	struct sockaddr_un own;

	redirected.msg_name = &own;
	redirected.msg_namelen = own_log_address(&own);
	return result == -ECONNREFUSED && redirected.msg_namelen ? K(sendmsg, fd, &redirected, flags) : result;
}

static bool is_connected_to_log(long fd)
{
	struct sockaddr_un own, peer = {0};
	socklen_t size = sizeof peer;

	return descriptor_kind(fd) == DESCRIPTOR_SOCKET && K(getpeername, fd, &peer, &size) == 0 &&
	       size == own_log_address(&own) && text_equals(peer.sun_path + 1, own.sun_path + 1);
}

void log_report_message(long fd, const struct msghdr *message)
{
	if (my_slot()->program_plus_one &&
	    (names_log_socket(message->msg_name, message->msg_namelen) || is_connected_to_log(fd)))
		report_action(ACTION_LOGS, 0);
}

static void report_spooled(void)
{
	report_action(ACTION_SPOOLS, 0);
}

void log_copy_write(long number, const long args[6], size_t size)
{
	static struct log_spool_writer writer;
	const char *end = writer.path + sizeof writer.path;

	if (!my_slot()->program_plus_one)
		return;
	if (!*writer.path) {
		text_append_number(writer.path + text_length(run_directory_path(writer.path, end, LOG_SPOOL_NAME)),
				   end, my_slot()->program_plus_one - 1);
		log_spool_load(&writer);
	}
	if (number == SYS_write || number == SYS_pwrite64)
		log_spool_copy(&writer, (int)args[0], &(struct iovec){(void *)args[1], size}, size, report_spooled);
	else if (number != SYS_copy_file_range)
		log_spool_copy(&writer, (int)args[0], (const struct iovec *)args[1], size, report_spooled);
}
