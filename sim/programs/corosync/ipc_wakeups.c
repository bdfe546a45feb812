#include "sim/programs/corosync/ipc_wakeups.h"

#include <errno.h>
#include <sys/socket.h>
#include <unistd.h>

#include "sim/base/ensure.h"

#define CHUNK_BYTES 2048u /* fits the smallest socket buffer */
#define REQUESTS_PER_DISPATCH_MAX 50u
#define REQUESTS_MAX 65536 /* more than a channel holds */

static const char chunk[CHUNK_BYTES];

void stub_socket_open(struct stub_socket *stub)
{
	int ends[2];

	ALWAYS_GETS(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0, ends) == 0);
	*stub = (struct stub_socket){.libqb_end = ends[0], .own_end = ends[1]};
	(void)shutdown(stub->libqb_end, SHUT_WR);
}

void stub_socket_close(const struct stub_socket *stub)
{
	(void)close(stub->libqb_end);
	(void)close(stub->own_end);
}

void stub_socket_refill(struct stub_socket *stub)
{
	char rest[CHUNK_BYTES];

	if (!stub->dispatches_left) {
		(void)recv(stub->libqb_end, rest, sizeof rest, 0);
		ALWAYS_GETS(send(stub->own_end, chunk, sizeof chunk, MSG_NOSIGNAL) == sizeof chunk);
		stub->dispatches_left = CHUNK_BYTES / REQUESTS_PER_DISPATCH_MAX;
	}
	stub->dispatches_left--;
}

void wakeups_receive(struct wakeup_socket *socket)
{
	char bytes[CHUNK_BYTES];
	ssize_t count = sizeof bytes;

	while (count == sizeof bytes && socket->requests < REQUESTS_MAX) {
		count = recv(socket->fd, bytes, sizeof bytes, MSG_DONTWAIT);
		socket->requests += count > 0 ? (int32_t)count : 0;
	}
}

bool wakeups_send(struct wakeup_socket *socket)
{
	bool has_sent = false;

	while (socket->events) {
		const ssize_t count =
			send(socket->fd, chunk, socket->events < CHUNK_BYTES ? socket->events : CHUNK_BYTES,
			     MSG_DONTWAIT | MSG_NOSIGNAL);

		if (count < 0 && (errno == EPIPE || errno == ECONNRESET))
			socket->events = 0;
		if (count < 0)
			break;
		socket->events -= (uint32_t)count;
		has_sent = true;
	}
	return has_sent;
}
