/* The program's side of TCP: its calls, and the data that passes through the carrier. */
#include <errno.h>
#include <stdlib.h>
#include <sys/ioctl.h>

#include "sim/base/ensure.h"
#include "sim/machine/network/ip_socket.h"

#define SEND_BUFFER_BYTES (256u << 10)
#define LOCAL_SEND_BUFFER_BYTES (2u << 20) /* Linux grows the buffer with the speed of the path */
#define BACKLOG_MAX 4096

/* ---- buffers ---- */

/* Returns where to write `size` more bytes. */
static char *byte_queue_reserve(struct byte_queue *queue, size_t size)
{
	if (queue->start && queue->start + queue->size + size > queue->capacity) {
		memmove(queue->bytes, queue->bytes + queue->start, queue->size);
		queue->start = 0;
	}
	if (2 * (queue->size + size) > queue->capacity) {
		queue->capacity = 3 * (queue->size + size);
		queue->bytes = reallocate(queue->bytes, 1, queue->capacity);
	}
	return queue->bytes + queue->start + queue->size;
}

void byte_queue_append(struct byte_queue *queue, const void *bytes, size_t size)
{
	if (!size)
		return;
	memcpy(byte_queue_reserve(queue, size), bytes, size);
	queue->size += size;
}

void byte_queue_remove(struct byte_queue *queue, size_t size)
{
	queue->start += size;
	queue->size -= size;
	if (queue->size)
		return;
	free(queue->bytes);
	*queue = (struct byte_queue){0};
}

/* ---- the carrier ---- */

/* Its first byte is the sentinel: see README.md. */
static size_t bytes_in_carrier(const struct ip_socket *socket)
{
	int size = 0;

	return socket->carrier >= 0 && ioctl(socket->carrier, FIONREAD, &size) == 0 && size > 1 ? (size_t)size - 1
												: 0;
}

/* The last byte that is taken stays in the carrier, as the new sentinel. */
static void take_from_carrier(struct ip_socket *socket, size_t size)
{
	char *to = byte_queue_reserve(&socket->tcp.unsent, size), sentinel;
	struct iovec parts[] = {{&sentinel, 1}, {to, size - 1}};
	struct msghdr message = {.msg_iov = parts, .msg_iovlen = 2};
	ssize_t got = recvmsg(socket->carrier, &message, 0);

	if (got > 0 && recv(socket->carrier, to + got - 1, 1, MSG_PEEK) == 1)
		socket->tcp.unsent.size += (size_t)got;
}

static bool accepts_data(const struct ip_socket *socket)
{
	return socket->state == TCP_ESTABLISHED || socket->state == TCP_CLOSE_WAIT;
}

static void take_everything(struct ip_socket *socket)
{
	size_t size = accepts_data(socket) ? bytes_in_carrier(socket) : 0;

	if (size)
		take_from_carrier(socket, size);
}

size_t tcp_queued_bytes(const struct ip_socket *socket)
{
	return socket->tcp.unsent.size + (accepts_data(socket) ? bytes_in_carrier(socket) : 0);
}

static size_t send_buffer_bytes(const struct node_network *network, const struct ip_socket *socket)
{
	if (socket_option(socket, SOL_SOCKET, SO_SNDBUF, -1) >= 0)
		return (size_t)socket_buffer_bytes(socket, SO_SNDBUF);
	return host_is_local(&network->hosts[socket->node], socket->peer.address) ? LOCAL_SEND_BUFFER_BYTES
										  : SEND_BUFFER_BYTES;
}

void tcp_pull(struct node_network *network, struct ip_socket *socket)
{
	struct tcp_control *tcp = &socket->tcp;
	size_t limit = send_buffer_bytes(network, socket), size = accepts_data(socket) ? bytes_in_carrier(socket) : 0;
	uint32_t *flags = &network->shared->network.sockets[mark_index(socket->mark)].send_flags;

	if (size && (tcp->unsent.size < limit || *flags & MSG_OOB)) {
		take_from_carrier(socket, size);
		tcp->is_corked = *flags & MSG_MORE || socket_option(socket, IPPROTO_TCP, TCP_CORK, 0);
		if (*flags & MSG_OOB)
			tcp->urgent_end = tcp->unacknowledged + tcp->unsent.size;
		*flags = 0;
		if (size > CARRIER_BYTES / 1024 || tcp->unsent.size > size) /* else it cannot have been full */
			socket_wake(network, socket);
	}
	tcp_output(network, socket);
}

/* False: the carrier is full. */
static bool push_some(struct ip_socket *socket)
{
	struct tcp_control *tcp = &socket->tcp;
	const char *bytes = tcp->received.bytes + tcp->received.start;
	size_t size = tcp->urgent_offset > 1 ? tcp->urgent_offset - 1 : tcp->urgent_offset ? 1 : tcp->received.size;
	ssize_t sent = send(socket->carrier, bytes, size, MSG_NOSIGNAL | (tcp->urgent_offset == 1 ? MSG_OOB : 0));

	if (sent < 0 && errno == EOPNOTSUPP) /* the host's AF_UNIX has no urgent data */
		sent = send(socket->carrier, bytes, size, MSG_NOSIGNAL);
	if (sent <= 0)
		return false;
	socket->bytes_delivered += (uint32_t)sent;
	tcp->urgent_offset -= tcp->urgent_offset ? (size_t)sent : 0;
	byte_queue_remove(&tcp->received, (size_t)sent);
	return true;
}

void tcp_push(struct node_network *network, struct ip_socket *socket)
{
	struct tcp_control *tcp = &socket->tcp;

	if (socket->carrier < 0)
		return;
	while (tcp->received.size && push_some(socket))
		socket_wake(network, socket);
	if (!tcp->received.size && (tcp->has_received_fin || socket->is_receive_shut)) {
		if (socket->is_send_shut)
			socket_close_carrier(network, socket);
		else
			shutdown(socket->carrier, SHUT_WR);
		socket_wake(network, socket);
	}
	socket_publish(network, socket);
}

/* ---- listening ---- */

long tcp_listen(struct node_network *network, struct ip_socket *socket, int backlog)
{
	uint32_t limit = (uint32_t)host_setting(network, socket->node, "core/somaxconn", 0, BACKLOG_MAX);

	if (socket->tcp.is_connected || socket->tcp.awaits_connect_result)
		return -EINVAL;
	if (socket->carrier < 0)
		return CALL_NEEDS_CARRIER;
	if (socket->state != TCP_LISTEN && !socket_take_port(network, socket))
		return -EADDRINUSE;
	socket->tcp.backlog = (uint32_t)backlog < limit ? (uint32_t)backlog : limit;
	socket->state = TCP_LISTEN;
	return 0;
}

static struct ip_socket *oldest_pending(const struct node_network *network, const struct ip_socket *listener)
{
	struct ip_socket *oldest = NULL;
	uint32_t left = listener->tcp.pending;

	for (struct ip_socket *one = network->hosts[listener->node].streams; one && left; one = one->next) {
		if (one->tcp.listener != listener || !one->tcp.established_order)
			continue;
		if (!oldest || one->tcp.established_order < oldest->tcp.established_order)
			oldest = one;
		left--;
	}
	return oldest;
}

long tcp_accept(struct node_network *network, struct ip_socket *listener, struct network_call *call)
{
	struct ip_socket *socket = oldest_pending(network, listener);
	long result = socket ? socket_attach(network, socket, call) : -EAGAIN;

	if (result >= 0) {
		socket->tcp.listener = NULL;
		socket->uid = call->uid;
		listener->tcp.pending--;
		call->size = socket_format_name(socket->family, &socket->peer, call->data);
		tcp_push(network, socket);
		if (socket->state == TCP_CLOSE) /* it was reset while it waited */
			socket_close_carrier(network, socket);
		else if (socket->tcp.advertised < tcp_receive_window(socket) / 2)
			tcp_send_ack(network, socket, false);
	}
	if (listener->tcp.pending)
		send(listener->carrier, "", 1, MSG_NOSIGNAL);
	return result;
}

static void reset_pending(struct node_network *network, struct ip_socket *listener)
{
	for (struct ip_socket *one = network->hosts[listener->node].streams, *next; one; one = next) {
		next = one->next;
		if (one->tcp.listener != listener)
			continue;
		one->tcp.listener = NULL;
		tcp_abort(network, one, 0);
	}
	listener->tcp.pending = 0;
}

/* ---- connecting ---- */

/* Makes the socket as new, except for its options and what was bound. */
static void disconnect(struct node_network *network, struct ip_socket *socket, int error)
{
	if (socket->state == TCP_LISTEN)
		reset_pending(network, socket);
	if (socket->state != TCP_CLOSE)
		tcp_abort(network, socket, error);
	free(socket->tcp.unsent.bytes);
	free(socket->tcp.received.bytes);
	socket->tcp = (struct tcp_control){0};
	socket->is_send_shut = socket->is_receive_shut = false;
	socket_clear_peer(socket);
}

static long report_connect_result(struct node_network *network, struct ip_socket *socket)
{
	int error = socket->error ? socket->error : ECONNABORTED;

	if (socket->state == TCP_SYN_SENT || socket->state == TCP_SYN_RECV)
		return -EALREADY;
	socket->tcp.awaits_connect_result = false;
	if (socket->state != TCP_CLOSE) {
		socket->tcp.is_connected = true;
		return 0;
	}
	socket->error = 0;
	disconnect(network, socket, 0);
	return -error;
}

long tcp_connect(struct node_network *network, struct ip_socket *socket, const struct network_call *call)
{
	struct socket_endpoint peer;
	sa_family_t family;
	long result;

	if (call->size < sizeof family)
		return -EINVAL;
	memcpy(&family, call->data, sizeof family);
	if (family == AF_UNSPEC) {
		disconnect(network, socket,
			   socket->state == TCP_LISTEN || socket->state == TCP_TIME_WAIT ? 0 : ECONNRESET);
		return 0;
	}
	if (socket->tcp.awaits_connect_result)
		return report_connect_result(network, socket);
	if (socket->tcp.is_connected || socket->state != TCP_CLOSE)
		return -EISCONN;
	result = socket_parse_name(socket, call->data, call->size, &peer);
	if (result == 0 && socket->carrier < 0)
		return CALL_NEEDS_CARRIER;
	if (result == 0)
		result = socket_set_peer(network, socket, &peer);
	if (result != 0)
		return result;
	socket->error = 0;
	socket->is_send_shut = socket->is_receive_shut = false;
	socket->tcp.awaits_connect_result = true;
	tcp_open(network, socket, NULL);
	return -EINPROGRESS;
}

/* ---- closing ---- */

static void queue_fin(struct node_network *network, struct ip_socket *socket)
{
	socket->is_send_shut = true;
	if (!accepts_data(socket))
		return;
	socket->state = socket->state == TCP_ESTABLISHED ? TCP_FIN_WAIT1 : TCP_LAST_ACK;
	socket->tcp.has_queued_fin = true;
	socket->tcp.is_corked = false;
	tcp_output(network, socket);
}

long tcp_shutdown(struct node_network *network, struct ip_socket *socket, int how)
{
	if (socket->state == TCP_CLOSE || socket->state == TCP_TIME_WAIT)
		return -ENOTCONN;
	if (socket->state == TCP_SYN_SENT || socket->state == TCP_LISTEN) {
		if (socket->state == TCP_SYN_SENT || how != SHUT_WR)
			disconnect(network, socket, socket->state == TCP_SYN_SENT ? ECONNRESET : 0);
		return 0;
	}
	socket->tcp.awaits_connect_result = false;
	socket->tcp.is_connected = true;
	socket->is_receive_shut |= how != SHUT_WR;
	if (how != SHUT_RD) {
		take_everything(socket);
		queue_fin(network, socket);
	}
	tcp_push(network, socket);
	socket_wake(network, socket);
	return 0;
}

void tcp_release(struct node_network *network, struct ip_socket *socket, bool has_unread_data)
{
	take_everything(socket);
	socket_detach(network, socket);
	if (socket->state == TCP_LISTEN)
		reset_pending(network, socket);
	if (socket->state == TCP_TIME_WAIT)
		return;
	if (socket->state == TCP_CLOSE || socket->state == TCP_LISTEN || socket->state == TCP_SYN_SENT) {
		socket_free(network, socket);
		return;
	}
	if (has_unread_data || socket->tcp.received.size || socket_linger_s(socket) == 0) {
		tcp_output(network, socket); /* what the program wrote last was sent before it closed */
		tcp_abort(network, socket, 0);
		return;
	}
	socket->is_receive_shut = true;
	queue_fin(network, socket);
	if (socket->state == TCP_FIN_WAIT2) {
		socket->tcp.expire_ns = network_now_ns(network) + TIME_WAIT_NS;
		tcp_schedule(network, socket);
	}
}
