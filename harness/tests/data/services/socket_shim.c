/*
 * Preloaded into corosync clients.
 *
 * SERVICES_PREFIX: prepended to the socket names that they connect to, so that they reach a simulated node.
 * SERVICES_BYTES: a file that captures their IPC in hex: "cmap > 0400..." is a request, "<" a response, "!" an event.
 */
#include <dlfcn.h>
#include <qb/qbipcc.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>

#define CONNECTIONS 64

static _Thread_local int inside; /* set while libqb calls its own functions */

/* The real function that this library overrides. */
#define NEXT(name) ((__typeof__(&(name)))dlsym(RTLD_NEXT, #name))

static struct {
	const void *connection;
	char name[32];
} known[CONNECTIONS];

static const char *name_of(const void *connection)
{
	for (int i = CONNECTIONS - 1; i >= 0; i--)
		if (known[i].connection == connection)
			return known[i].name;
	return "?";
}

static void capture(const void *connection, char direction, const struct iovec *parts, size_t count)
{
	const char *path = getenv("SERVICES_BYTES");
	FILE *file = path ? fopen(path, "a") : NULL;

	if (!file)
		return;
	fprintf(file, "%s %c ", name_of(connection), direction);
	for (size_t i = 0; i < count; i++)
		for (size_t at = 0; at < parts[i].iov_len; at++)
			fprintf(file, "%02x", ((const unsigned char *)parts[i].iov_base)[at]);
	fputc('\n', file);
	fclose(file);
}

static void capture_message(const void *connection, char direction, void *bytes, ssize_t size)
{
	if (size > 0)
		capture(connection, direction, &(struct iovec){bytes, (size_t)size}, 1);
}

int connect(int fd, const struct sockaddr *to, socklen_t size)
{
	const char *prefix = getenv("SERVICES_PREFIX"),
		   *name = (const char *)to + offsetof(struct sockaddr_un, sun_path) + 1;
	struct sockaddr_un other = {.sun_family = AF_UNIX};

	if (!prefix || to->sa_family != AF_UNIX || size < sizeof other || name[-1])
		return NEXT(connect)(fd, to, size);
	snprintf(other.sun_path + 1, sizeof other.sun_path - 1, "%s%s", prefix, name);
	return NEXT(connect)(fd, (const struct sockaddr *)&other, sizeof other);
}

qb_ipcc_connection_t *qb_ipcc_connect(const char *name, size_t size)
{
	qb_ipcc_connection_t *connection = NEXT(qb_ipcc_connect)(name, size);

	for (int i = 0; connection && i < CONNECTIONS; i++) {
		if (known[i].connection && known[i].connection != connection)
			continue;
		known[i].connection = connection;
		snprintf(known[i].name, sizeof known[i].name, "%s", name);
		break;
	}
	return connection;
}

ssize_t qb_ipcc_sendv(qb_ipcc_connection_t *connection, const struct iovec *parts, size_t count)
{
	if (!inside)
		capture(connection, '>', parts, count);
	return NEXT(qb_ipcc_sendv)(connection, parts, count);
}

ssize_t qb_ipcc_sendv_recv(qb_ipcc_connection_t *connection, const struct iovec *parts, uint32_t count,
			   void *response, size_t capacity, int32_t timeout_ms)
{
	ssize_t size;

	capture(connection, '>', parts, count);
	inside++;
	size = NEXT(qb_ipcc_sendv_recv)(connection, parts, count, response, capacity, timeout_ms);
	inside--;
	capture_message(connection, '<', response, size);
	return size;
}

ssize_t qb_ipcc_event_recv(qb_ipcc_connection_t *connection, void *event, size_t capacity, int32_t timeout_ms)
{
	ssize_t size = NEXT(qb_ipcc_event_recv)(connection, event, capacity, timeout_ms);

	capture_message(connection, '!', event, size);
	return size;
}
