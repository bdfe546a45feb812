/* The life of a socket in votesim: its mark, its carrier, and the messages on their way into that. */
#include <errno.h>
#include <netinet/udp.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/uio.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/network/ip_socket.h"
#include "sim/machine/turns.h"

#define REAP_INTERVAL 256u    /* sockets */
#define MESSAGE_OVERHEAD 768u /* what Linux charges for a small datagram */

static struct ip_socket **list_of(struct node_network *network, const struct ip_socket *socket)
{
	struct network_host *host = &network->hosts[socket->node];

	return socket->kind == SOCKET_TCP ? &host->streams : &host->datagrams;
}

struct ip_socket *socket_new(struct node_network *network, uint32_t node, enum socket_kind kind, int family)
{
	struct ip_socket *socket = allocate(1, sizeof *socket), **list;

	socket->serial = ++network->last_serial;
	socket->node = node;
	socket->kind = kind;
	socket->family = family;
	socket->carrier = -1;
	socket->state = TCP_CLOSE;
	socket_clear_peer(socket);
	list = list_of(network, socket);
	socket->next = *list;
	if (*list)
		(*list)->previous = socket;
	*list = socket;
	return socket;
}

void socket_free(struct node_network *network, struct ip_socket *socket)
{
	struct network_packet *packet;

	socket_detach(network, socket);
	tcp_unschedule(network, socket);
	*(socket->previous ? &socket->previous->next : list_of(network, socket)) = socket->next;
	if (socket->next)
		socket->next->previous = socket->previous;
	while ((packet = packet_pop(&socket->waiting)) || (packet = packet_pop(&socket->errors)))
		free(packet);
	free(socket->corked);
	free(socket->tcp.unsent.bytes);
	free(socket->tcp.received.bytes);
	free(socket->options);
	free(socket);
}

struct ip_socket *socket_of_mark(const struct node_network *network, uint32_t mark)
{
	struct ip_socket *socket =
		mark_index(mark) < network->slot_count ? network->slots[mark_index(mark)].socket : NULL;

	return socket && socket->mark == mark ? socket : NULL;
}

/* ---- carriers ---- */

static int open_on_node(const struct node_network *network, uint32_t node, int type)
{
	int fd;

	machine_network_enter(&network->plan.machines[node]);
	fd = socket(AF_UNIX, type | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	machine_network_leave();
	return fd;
}

static bool connect_to_program(const struct node_network *network, int fd, uint32_t number)
{
	struct sockaddr_un name = {0};
	uint32_t size = carrier_name(&name, network->shared->prefix, CARRIER_PROGRAM, number);

	return connect(fd, (const struct sockaddr *)&name, size) == 0;
}

/* Returns the descriptor, or the call's error. */
static int open_datagram_carrier(const struct node_network *network, uint32_t node, uint32_t number)
{
	struct sockaddr_un name = {0};
	uint32_t size = carrier_name(&name, network->shared->prefix, CARRIER_VOTESIM, number);
	int fd = open_on_node(network, node, SOCK_DGRAM);

	if (fd < 0)
		return -ENFILE;
	if (bind(fd, (const struct sockaddr *)&name, size) == 0 && connect_to_program(network, fd, number))
		return fd;
	close(fd);
	return CALL_REFUSES_NAMESPACE;
}

/* Skips the carriers of calls that failed before they came this far. */
static int accept_stream_carrier(const struct node_network *network, uint32_t node, uint32_t number)
{
	struct sockaddr_un expected = {0};
	uint32_t expected_size = carrier_name(&expected, network->shared->prefix, CARRIER_PROGRAM, number);

	for (;;) {
		struct sockaddr_un name = {0};
		socklen_t size = sizeof name;
		int fd = accept4(network->hosts[node].carrier_listener, (struct sockaddr *)&name, &size,
				 SOCK_CLOEXEC | SOCK_NONBLOCK);

		if (fd < 0)
			return -ENFILE;
		if (size == expected_size && memcmp(&name, &expected, size) == 0)
			return fd;
		close(fd);
	}
}

static bool assign_mark(struct node_network *network, struct ip_socket *socket)
{
	uint32_t index = 0;

	while (index < network->slot_count && network->slots[index].socket)
		index++;
	if (index == SHARED_SOCKETS)
		return false;
	if (index == network->slot_count) {
		network->slots = doubled(network->slots, network->slot_count, sizeof *network->slots);
		network->slots[network->slot_count++] = (struct socket_slot){0};
	}
	network->slots[index].socket = socket;
	socket->mark = make_mark(socket->kind, index, ++network->slots[index].generation);
	return true;
}

static long connect_carrier(struct node_network *network, struct ip_socket *socket)
{
	const int buffer_bytes = CARRIER_BYTES / 2; /* the kernel doubles it */
	struct epoll_event event = {.events = EPOLLIN | EPOLLET, .data.u32 = socket->mark};
	bool is_stream = socket->kind == SOCKET_TCP;
	int fd = (is_stream ? accept_stream_carrier : open_datagram_carrier)(network, socket->node,
									     socket->carrier_number);

	if (fd < 0)
		return fd;
	socket->carrier = fd;
	setsockopt(fd, SOL_SOCKET, SO_SNDBUF, &buffer_bytes, sizeof buffer_bytes);
	if (is_stream)
		ALWAYS_GETS(epoll_ctl(network->carrier_events, EPOLL_CTL_ADD, fd, &event) == 0);
	return 0;
}

/* A new TCP socket's carrier stays unconnected, so that it polls as on Linux. */
long socket_attach(struct node_network *network, struct ip_socket *socket, const struct network_call *call)
{
	bool had_mark = socket->mark;
	long result = 0;

	if (!had_mark && ++network->marks_assigned % REAP_INTERVAL == 0)
		socket_reap_all(network, socket->node);
	if (!had_mark && !assign_mark(network, socket))
		return -ENFILE;
	socket_close_carrier(network, socket);
	if (call->carrier) {
		socket->carrier_number = call->carrier;
		socket->inode = call->inode;
	}
	if (socket->kind != SOCKET_TCP || call->kind != CALL_OPEN)
		result = connect_carrier(network, socket);
	if (result != 0 && !had_mark)
		socket_detach(network, socket);
	if (result != 0)
		return result;
	socket->bytes_delivered = 0;
	network->shared->network.sockets[mark_index(socket->mark)] = (struct shared_socket){0};
	socket_publish(network, socket);
	return (long)socket->mark;
}

void socket_close_carrier(struct node_network *network, struct ip_socket *socket)
{
	char bytes[16384];

	if (socket->carrier < 0)
		return;
	if (socket->kind == SOCKET_TCP) {
		while (!socket->error && recv(socket->carrier, bytes, sizeof bytes, 0) > 0)
			; /* unread data would raise POLLERR */
		epoll_ctl(network->carrier_events, EPOLL_CTL_DEL, socket->carrier, NULL);
	}
	close(socket->carrier);
	socket->carrier = -1;
}

void socket_detach(struct node_network *network, struct ip_socket *socket)
{
	socket_close_carrier(network, socket);
	if (socket->mark)
		network->slots[mark_index(socket->mark)].socket = NULL;
	socket->mark = 0;
	socket->inode = 0;
}

/* The name of the program's end is free once its last descriptor is closed. */
static bool is_open_in_program(const struct node_network *network, const struct ip_socket *socket)
{
	struct sockaddr_un name = {0};
	uint32_t size = carrier_name(&name, network->shared->prefix, CARRIER_PROGRAM, socket->carrier_number);
	int fd = open_on_node(network, socket->node, socket->kind == SOCKET_TCP ? SOCK_STREAM : SOCK_DGRAM);
	bool is_open = fd < 0 || bind(fd, (const struct sockaddr *)&name, size) != 0;

	if (fd >= 0)
		close(fd);
	return is_open;
}

bool socket_reap(struct node_network *network, struct ip_socket *socket)
{
	bool is_stream = socket->kind == SOCKET_TCP;

	if (!socket->mark || (is_stream && socket->carrier >= 0) || is_open_in_program(network, socket))
		return false;
	if (is_stream)
		tcp_release(network, socket, false);
	else
		socket_free(network, socket);
	return true;
}

void socket_reap_all(struct node_network *network, uint32_t node)
{
	for (uint32_t i = 0; i < network->slot_count; i++)
		if (network->slots[i].socket && network->slots[i].socket->node == node)
			socket_reap(network, network->slots[i].socket);
}

/* ---- what the library sees ---- */

static uint32_t stream_flags(const struct node_network *network, const struct ip_socket *socket)
{
	bool is_open = socket->state == TCP_ESTABLISHED || socket->state == TCP_CLOSE_WAIT;
	uint32_t flags = socket->tcp.received.size ? SOCKET_HAS_BACKLOG : 0;

	if (socket->state == TCP_SYN_SENT || socket->state == TCP_SYN_RECV)
		return SOCKET_IS_CONNECTING;
	if (socket->state == TCP_LISTEN)
		return SOCKET_IS_LISTENING | SOCKET_IS_UNCONNECTED;
	if (!socket->tcp.is_connected && !socket->tcp.awaits_connect_result)
		return SOCKET_IS_UNCONNECTED;
	if (host_is_local(&network->hosts[socket->node], socket->peer.address))
		flags |= SOCKET_IS_LOCAL;
	return flags | (is_open && !socket->error && !socket->is_send_shut ? SOCKET_CAN_SEND : 0);
}

static uint32_t datagram_flags(const struct node_network *network, const struct ip_socket *socket)
{
	const uint8_t *address = socket->local.address;
	bool has_source = ip_is_any(address) ? ip_is_v4(address) == (socket->family == AF_INET)
					     : host_answers_for(&network->hosts[socket->node], address) &&
						       ip_is_v4(address) == (socket->family == AF_INET);
	bool can_send = socket->kind == SOCKET_UDP && socket->holds_port && has_source && !socket->error &&
			!socket->is_send_shut && !socket->corked && !socket_option(socket, IPPROTO_UDP, UDP_CORK, 0);

	return (can_send ? SOCKET_CAN_SEND : 0) | (socket->waiting.first ? SOCKET_HAS_BACKLOG : 0) |
	       (socket->family == AF_INET6 ? SOCKET_IS_V6 : 0) |
	       (socket->errors.first ? SOCKET_HAS_QUEUED_ERRORS : 0);
}

void socket_publish(struct node_network *network, const struct ip_socket *socket)
{
	struct shared_socket *state = &network->shared->network.sockets[mark_index(socket->mark)];

	if (!socket->mark)
		return;
	state->flags = (socket->kind == SOCKET_TCP ? stream_flags : datagram_flags)(network, socket);
	state->error = socket->error;
}

void socket_wake(struct node_network *network, const struct ip_socket *socket)
{
	if (socket->mark)
		turns_wake_port(network->plan.engine, socket->node, mark_bit(socket->mark));
}

uint32_t socket_unread_bytes(const struct node_network *network, const struct ip_socket *socket)
{
	uint32_t waiting = (uint32_t)(socket->tcp.received.size + socket->waiting_bytes);

	if (!socket->mark)
		return waiting;
	return waiting + socket->bytes_delivered -
	       network->shared->network.sockets[mark_index(socket->mark)].bytes_read;
}

/* ---- messages ---- */

bool socket_deliver_message(struct node_network *network, struct ip_socket *socket,
			    const struct received_header *header, const void *bytes, size_t size)
{
	const struct iovec parts[] = {{(void *)header, sizeof *header}, {(void *)bytes, size}};
	struct network_packet *copy;

	if (!socket->waiting.first && writev(socket->carrier, parts, 2) >= 0) {
		socket->bytes_delivered += (uint32_t)(sizeof *header + size);
		socket_wake(network, socket);
		return true;
	}
	if ((!socket->waiting.first && errno != EAGAIN) ||
	    (socket->kind == SOCKET_UDP &&
	     socket->waiting_bytes + size + CARRIER_BYTES > (size_t)socket_buffer_bytes(socket, SO_RCVBUF))) {
		socket->drops++;
		return false;
	}
	copy = allocate(1, sizeof *copy + sizeof *header + size);
	copy->size = sizeof *header + size;
	memcpy(copy->bytes, header, sizeof *header);
	memcpy(copy->bytes + sizeof *header, bytes, size);
	packet_enqueue(&socket->waiting, copy);
	socket->waiting_bytes += copy->size + MESSAGE_OVERHEAD;
	socket_publish(network, socket);
	return true;
}

void socket_flush_messages(struct node_network *network, struct ip_socket *socket)
{
	struct network_packet *message;

	while ((message = socket->waiting.first) &&
	       send(socket->carrier, message->bytes, message->size, MSG_NOSIGNAL) >= 0) {
		socket->bytes_delivered += (uint32_t)message->size;
		socket->waiting_bytes -= message->size + MESSAGE_OVERHEAD;
		free(packet_pop(&socket->waiting));
		socket_wake(network, socket);
	}
}

int socket_take_error(struct node_network *network, struct ip_socket *socket)
{
	const int error = socket->error;

	socket->error = 0;
	if (socket->errors.first)
		socket_raise_error(network, socket, 0);
	return error;
}

/* When a datagram socket with unread data disconnects, the kernel raises POLLERR at its peer. */
void socket_raise_error(struct node_network *network, struct ip_socket *socket, int error)
{
	const struct sockaddr nobody = {.sa_family = AF_UNSPEC};

	socket->error = error;
	if (connect(socket->carrier, &nobody, sizeof nobody) == 0)
		connect_to_program(network, socket->carrier, socket->carrier_number);
	socket_publish(network, socket);
	socket_wake(network, socket);
}
