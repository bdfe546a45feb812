/* glibc's syslog() connects by an internal call, so all of it is replaced. */
#include "sim/machine/preload/preload_syslog.h"

#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <syslog.h>
#include <unistd.h>

#include "sim/machine/preload/preload_reports.h"
#include "sim/machine/preload/preload_thread.h"

bool redirect_log(const void *name, socklen_t *size, struct sockaddr_un *own)
{
	if (!saved_log_socket() || !is_log_address(name, *size))
		return false;
	*own = (struct sockaddr_un){.sun_family = AF_UNIX};
	(void)snprintf(own->sun_path + 1, sizeof own->sun_path - 1, "%s", saved_log_socket());
	*size = (socklen_t)(offsetof(struct sockaddr_un, sun_path) + 1 + strlen(own->sun_path + 1));
	return true;
}

/*
 * A send that blocks would complete while votesim reads the output, and its report would come too late. So an empty
 * datagram, which votesim skips, waits for room in the queue.
 */
static ssize_t send_log_message(int fd, const struct msghdr *message, int flags)
{
	const struct msghdr empty = {.msg_name = message->msg_name, .msg_namelen = message->msg_namelen};
	const bool waits = page && page->has_turns && !(flags & MSG_DONTWAIT) && !(fcntl(fd, F_GETFL) & O_NONBLOCK);
	ssize_t result;

	while ((result = REAL(sendmsg)(fd, message, waits ? flags | MSG_DONTWAIT : flags)) < 0 && errno == EAGAIN &&
	       waits) {
		struct preload_thread *thread = wait_begin(PRELOAD_NEVER);

		(void)REAL(sendmsg)(fd, &empty, flags);
		wait_end(thread);
	}
	if (result > 0)
		report_message();
	return result;
}

EXPORT ssize_t sendmsg(int fd, const struct msghdr *message, int flags)
{
	struct msghdr redirected = message ? *message : (struct msghdr){0};
	struct sockaddr_un own;

	if (redirect_log(redirected.msg_name, &redirected.msg_namelen, &own))
		redirected.msg_name = &own;
	else if (!message || message->msg_name || !is_log_socket(fd))
		return REAL(sendmsg)(fd, message, flags);
	return send_log_message(fd, &redirected, flags);
}

EXPORT ssize_t sendto(int fd, const void *bytes, size_t size, int flags, const struct sockaddr *name,
		      socklen_t name_size)
{
	struct iovec part = {(void *)bytes, size};
	const struct msghdr message = {
		.msg_name = (void *)name, .msg_namelen = name_size, .msg_iov = &part, .msg_iovlen = 1};

	return (name ? is_log_address(name, name_size) : is_log_socket(fd))
		       ? sendmsg(fd, &message, flags)
		       : REAL(sendto)(fd, bytes, size, flags, name, name_size);
}

EXPORT ssize_t send(int fd, const void *bytes, size_t size, int flags)
{
	return sendto(fd, bytes, size, flags, NULL, 0);
}

ssize_t write_log_message(int fd, const struct iovec *parts, int count)
{
	return send_log_message(fd, &(struct msghdr){.msg_iov = (struct iovec *)parts, .msg_iovlen = (size_t)count},
				0);
}

static const char *log_tag; /* NULL: the program's name */
static int log_options;

EXPORT void openlog(const char *tag, int options, int facility)
{
	log_tag = tag ? tag : log_tag;
	log_options = options;
	if (!saved_log_socket())
		REAL(openlog)(tag, options, facility);
}

EXPORT void closelog(void)
{
	log_tag = NULL;
	REAL(closelog)();
}

static void copy_to_stderr(const char *text)
{
	const char *tag = log_tag ? log_tag : program_invocation_short_name;
	const char *newline = *text && text[strlen(text) - 1] == '\n' ? "" : "\n";

	if (log_options & LOG_PID)
		(void)dprintf(STDERR_FILENO, "%s[%d]: %s%s", tag, (int)getpid(), text, newline);
	else
		(void)dprintf(STDERR_FILENO, "%s: %s%s", tag, text, newline);
}

/* votesim drops the header, so an empty one of RFC 5424 will do. */
static void send_to_log(char *text)
{
	static char header[] = "<14>1 - - - - - - ";
	struct sockaddr_un name = {AF_UNIX, SYSLOG_PATH};
	struct iovec parts[] = {{header, strlen(header)}, {text, strlen(text)}};
	const int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);

	if (fd < 0)
		return;
	(void)sendmsg(
		fd,
		&(struct msghdr){.msg_name = &name, .msg_namelen = sizeof name, .msg_iov = parts, .msg_iovlen = 2},
		0);
	close(fd);
}

EXPORT void vsyslog(int priority, const char *format, va_list arguments)
{
	const int error = errno;
	char *text;

	if (!saved_log_socket()) {
		REAL(vsyslog)(priority, format, arguments);
		return;
	}
	if (!(setlogmask(0) & LOG_MASK(LOG_PRI(priority))) || vasprintf(&text, format, arguments) < 0)
		return;
	if (log_options & LOG_PERROR)
		copy_to_stderr(text);
	send_to_log(text);
	free(text);
	errno = error;
}

EXPORT void syslog(int priority, const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	vsyslog(priority, format, arguments);
	va_end(arguments);
}

/* What _FORTIFY_SOURCE makes of the two. */
EXPORT void fortified_vsyslog(int priority, int level, const char *format,
			      va_list arguments) __asm__("__vsyslog_chk");
EXPORT void fortified_syslog(int priority, int level, const char *format, ...) __asm__("__syslog_chk");

void fortified_vsyslog(int priority, int, const char *format, va_list arguments)
{
	vsyslog(priority, format, arguments);
}

void fortified_syslog(int priority, int level, const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	fortified_vsyslog(priority, level, format, arguments);
	va_end(arguments);
}
