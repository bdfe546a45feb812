#include "sim/machine/network/network_server.h"

#include <errno.h>
#include <linux/netlink.h>
#include <stdlib.h>
#include <sys/epoll.h>

#include "sim/base/ensure.h"
#include "sim/machine/network/ip_socket.h"

/* ---- what programs have done without a call ---- */

static long send_message(struct node_network *network, const struct sent_header *header, const uint8_t *bytes)
{
	struct ip_socket *socket = socket_of_mark(network, header->mark);
	long result;

	if (!socket || socket->kind == SOCKET_TCP)
		return -EBADF;
	if (socket->kind == SOCKET_UDP)
		result = udp_send(network, socket, header, bytes);
	else if (socket->kind == SOCKET_DIAG)
		result = listing_answer_diag(network, socket, bytes, header->size);
	else
		result = arp_send(network, socket, header, bytes);
	socket = socket_of_mark(network, header->mark);
	if (socket)
		socket_publish(network, socket);
	return result;
}

static long empty_outbox(struct node_network *network)
{
	struct shared_network *shared = &network->shared->network;
	uint32_t used = shared->outbox_used < sizeof shared->outbox ? shared->outbox_used : sizeof shared->outbox;
	struct sent_header header;
	long result = -EINVAL;

	shared->outbox_used = 0;
	for (uint32_t at = 0; at + sizeof header <= used; at += outbox_space(header.size)) {
		memcpy(&header, shared->outbox + at, sizeof header);
		if (header.size > used - at - sizeof header)
			break;
		result = send_message(network, &header, shared->outbox + at + sizeof header);
	}
	return result;
}

static int compare_marks(const void *one, const void *other)
{
	uint32_t a = mark_index(((const struct epoll_event *)one)->data.u32),
		 b = mark_index(((const struct epoll_event *)other)->data.u32);

	return (a > b) - (a < b);
}

/* Sorted, because the order in which the kernel closes the files of dying processes may vary. */
static void check_carriers(struct node_network *network)
{
	static struct epoll_event events[SHARED_SOCKETS];
	int count = network->slot_count ? epoll_wait(network->carrier_events, events, SHARED_SOCKETS, 0) : 0;

	if (count > 1)
		qsort(events, (size_t)count, sizeof *events, compare_marks);
	for (int i = 0; i < count; i++) {
		struct ip_socket *socket = socket_of_mark(network, events[i].data.u32);

		if (socket && events[i].events & EPOLLHUP)
			tcp_release(network, socket, events[i].events & EPOLLERR);
		else if (socket)
			tcp_pull(network, socket);
	}
}

long server_collect(struct node_network *network)
{
	long result = empty_outbox(network);

	if (network->shared->sender) {
		network->shared->sender = 0;
		check_carriers(network);
	}
	return result;
}

/* ---- calls ---- */

static long open_socket(struct node_network *network, const struct network_call *call)
{
	struct ip_socket *socket;
	long result;

	if (call->args[0] < SOCKET_TCP || call->args[0] > SOCKET_DIAG)
		return -EINVAL;
	socket = socket_new(network, call->node, (enum socket_kind)call->args[0], call->args[1]);
	socket->type = call->args[2];
	socket->protocol = call->args[3];
	socket->uid = call->uid;
	result = socket_attach(network, socket, call);
	if (result < 0)
		socket_free(network, socket);
	return result;
}

static long after_close(struct node_network *network, struct ip_socket *socket, struct network_call *call)
{
	int linger_s = socket->kind == SOCKET_TCP ? socket_linger_s(socket) : 0;

	call->args[0] = (int32_t)socket->serial;
	if (socket->kind == SOCKET_TCP && socket->carrier >= 0)
		check_carriers(network);
	else
		socket_reap(network, socket);
	return linger_s > 0 && !socket_of_mark(network, call->mark) ? linger_s : 0;
}

static bool is_lingering(const struct node_network *network, const struct network_call *call)
{
	for (const struct ip_socket *socket = network->hosts[call->node].streams; socket; socket = socket->next)
		if (socket->serial == (uint32_t)call->args[0])
			return socket->tcp.has_queued_fin;
	return false;
}

static void after_transfer(struct node_network *network, struct ip_socket *socket)
{
	if (socket->kind != SOCKET_TCP) {
		socket_flush_messages(network, socket);
		return;
	}
	if (!socket->tcp.received.size)
		return;
	tcp_push(network, socket);
	if (!socket->tcp.has_received_fin && socket->tcp.advertised < tcp_receive_window(socket) / 2)
		tcp_send_ack(network, socket, false);
}

static long get_name(const struct ip_socket *socket, struct network_call *call)
{
	const struct sockaddr_nl netlink = {.nl_family = AF_NETLINK,
					    .nl_pid = call->kind == CALL_LOCAL_NAME ? socket->serial : 0};
	bool has_peer = socket->peer.port && socket->state != TCP_CLOSE && socket->state != TCP_SYN_SENT &&
			socket->state != TCP_TIME_WAIT;

	if (socket->kind == SOCKET_DIAG) {
		memcpy(call->data, &netlink, sizeof netlink);
		call->size = sizeof netlink;
	} else if (socket->kind == SOCKET_PACKET) {
		call->size = arp_format_name(socket, call->data);
		return call->kind == CALL_LOCAL_NAME ? 0 : -EOPNOTSUPP;
	} else if (call->kind == CALL_LOCAL_NAME || has_peer) {
		call->size = socket_format_name(
			socket->family, call->kind == CALL_LOCAL_NAME ? &socket->local : &socket->peer, call->data);
	} else {
		return -ENOTCONN;
	}
	return 0;
}

static long unsent_bytes(const struct ip_socket *socket, bool includes_in_flight)
{
	size_t queued = tcp_queued_bytes(socket), in_flight = (size_t)(socket->tcp.next - socket->tcp.unacknowledged);

	if (socket->state == TCP_LISTEN)
		return -EINVAL;
	return (long)(includes_in_flight ? queued : queued > in_flight ? queued - in_flight : 0);
}

static long answer_for_socket(struct node_network *network, struct ip_socket *socket, struct network_call *call)
{
	bool is_tcp = socket->kind == SOCKET_TCP, is_udp = socket->kind == SOCKET_UDP;

	switch (call->kind) {
	case CALL_ATTACH:
		return socket_attach(network, socket, call);
	case CALL_CLOSED:
		return after_close(network, socket, call);
	case CALL_SYNC:
		after_transfer(network, socket);
		return 0;
	case CALL_BIND:
		if (socket->kind == SOCKET_PACKET)
			return arp_bind(socket, call);
		return is_tcp || is_udp ? socket_bind(network, socket, call) : 0;
	case CALL_LISTEN:
		return is_tcp ? tcp_listen(network, socket, call->args[0]) : -EOPNOTSUPP;
	case CALL_ACCEPT:
		return tcp_accept(network, socket, call);
	case CALL_CONNECT:
		if (is_tcp || is_udp)
			return (is_tcp ? tcp_connect : udp_connect)(network, socket, call);
		return socket->kind == SOCKET_PACKET ? -EOPNOTSUPP : 0;
	case CALL_SHUTDOWN:
		if ((uint32_t)call->args[0] > SHUT_RDWR)
			return -EINVAL;
		return is_tcp || is_udp ? (is_tcp ? tcp_shutdown : udp_shutdown)(network, socket, call->args[0])
					: -EOPNOTSUPP;
	case CALL_LOCAL_NAME:
	case CALL_PEER_NAME:
		return get_name(socket, call);
	case CALL_SET_OPTION:
		return socket_set_option(network, socket, call);
	case CALL_GET_OPTION:
		return socket_get_option(network, socket, call);
	case CALL_TAKE_ERROR:
		return -socket_take_error(network, socket);
	case CALL_READ_ERROR_QUEUE:
		return udp_read_error_queue(network, socket, call);
	case CALL_UNSENT_BYTES:
		return unsent_bytes(socket, call->args[0]);
	default:
		return -EINVAL;
	}
}

static long after_address_change(struct node_network *network, uint32_t node)
{
	const uint32_t misplaced = network->shared->network.addresses_differ;

	host_read_addresses(network, node);
	for (uint32_t i = 0; i < network->slot_count; i++)
		if (network->slots[i].socket)
			socket_publish(network, network->slots[i].socket);
	engine_wake_node(network->plan.engine, node); /* for those who monitor netlink */
	return !network->watch.report_addresses && network->shared->network.addresses_differ > misplaced;
}

long server_answer(struct node_network *network, struct network_call *call)
{
	struct ip_socket *socket;
	long result;

	if (call->node >= network->host_count)
		return -EINVAL;
	if (call->size > sizeof call->data)
		call->size = 0;
	switch (call->kind) {
	case CALL_OPEN:
		return open_socket(network, call);
	case CALL_IS_LINGERING:
		return is_lingering(network, call);
	case CALL_ADDRESSES_CHANGED:
		return after_address_change(network, call->node);
	case CALL_EMPTY_TAP: /* as before any call */
		return 0;
	case CALL_LIST_SOCKETS:
		return listing_read_proc(network, call);
	default:
		socket = socket_of_mark(network, call->mark);
		result = socket ? answer_for_socket(network, socket, call) : -EBADF;
		socket = socket_of_mark(network, call->mark);
		if (socket)
			socket_publish(network, socket);
		return result;
	}
}
