/*
 * The TCP state machine of RFC 9293, without congestion control: segments have up to 64 KiB, each is acknowledged at
 * once, and one that arrives out of order is dropped.
 */
#include <errno.h>
#include <stdlib.h>

#include "sim/machine/network/ip_socket.h"

#define SEGMENT_MAX 65536u
#define FULL_SEGMENT 1448u
#define WINDOW_BYTES (256u << 10)
#define CORK_NS (200 * MILLISECOND_NS)

/* ---- sending ---- */

uint32_t tcp_receive_window(const struct ip_socket *socket)
{
	size_t limit = socket_option(socket, SOL_SOCKET, SO_RCVBUF, -1) >= 0
			       ? (size_t)socket_buffer_bytes(socket, SO_RCVBUF)
			       : WINDOW_BYTES;

	return socket->tcp.received.size < limit ? (uint32_t)(limit - socket->tcp.received.size) : 0;
}

static void send_segment(struct node_network *network, struct ip_socket *socket, uint32_t flags, uint64_t sequence,
			 size_t size)
{
	struct tcp_control *tcp = &socket->tcp;
	const char *bytes = size ? tcp->unsent.bytes + tcp->unsent.start + (sequence - tcp->unacknowledged) : NULL;
	struct network_packet *packet =
		packet_new(TCP_SEGMENT, socket->node, &socket->local, &socket->peer, bytes, size);

	packet->flags = flags | (socket->state == TCP_SYN_SENT ? 0 : SEGMENT_ACK);
	packet->sequence = sequence;
	packet->acknowledged = tcp->expected;
	packet->window = tcp->advertised = tcp_receive_window(socket);
	packet_route(network, packet);
}

void tcp_send_ack(struct node_network *network, struct ip_socket *socket, bool is_probe)
{
	send_segment(network, socket, 0, is_probe ? socket->tcp.unacknowledged - 1 : socket->tcp.next, 0);
}

static uint64_t segment_end(const struct network_packet *packet)
{
	return packet->sequence + packet->size + !!(packet->flags & SEGMENT_SYN) + !!(packet->flags & SEGMENT_FIN);
}

static void answer_with_reset(struct node_network *network, const struct network_packet *packet)
{
	struct network_packet *reset;

	if (packet->flags & SEGMENT_RST)
		return;
	reset = packet_new(TCP_SEGMENT, packet->to, &packet->target, &packet->source, NULL, 0);
	reset->flags = SEGMENT_RST;
	reset->sequence = packet->acknowledged;
	reset->acknowledged = segment_end(packet);
	packet_route(network, reset);
}

static bool is_handshaking(const struct ip_socket *socket)
{
	return socket->state == TCP_SYN_SENT || socket->state == TCP_SYN_RECV;
}

/* False: there is nothing to send, or no window for it. */
static bool send_next(struct node_network *network, struct ip_socket *socket)
{
	struct tcp_control *tcp = &socket->tcp;
	uint64_t data_end = tcp->unacknowledged + tcp->unsent.size, end = data_end, start = tcp->next;
	uint32_t flags = 0;

	if (start > data_end)
		return false;
	if (end > tcp->window_end)
		end = tcp->window_end > start ? tcp->window_end : start;
	if (end > start + SEGMENT_MAX)
		end = start + SEGMENT_MAX;
	if (tcp->urgent_end > start && tcp->urgent_end <= end) {
		end = tcp->urgent_end;
		flags |= SEGMENT_URGENT;
	}
	if (end == data_end && tcp->has_queued_fin)
		flags |= SEGMENT_FIN;
	if (end == start && !flags)
		return false;
	tcp->next = end + !!(flags & SEGMENT_FIN);
	tcp->last_sent_ns = network_now_ns(network);
	if (tcp->next > tcp->highest && start == tcp->highest && !tcp->timed_sequence) {
		tcp->timed_sequence = tcp->next;
		tcp->timed_ns = tcp->last_sent_ns;
	}
	if (tcp->next > tcp->highest)
		tcp->highest = tcp->next;
	send_segment(network, socket, flags, start, (size_t)(end - start));
	return true;
}

/* After a timeout, nothing new is sent until the peer answers. */
void tcp_output(struct node_network *network, struct ip_socket *socket)
{
	struct tcp_control *tcp = &socket->tcp;
	uint64_t now_ns = network_now_ns(network);
	bool was_idle = tcp->highest == tcp->unacknowledged;

	if (socket->state == TCP_CLOSE || socket->state == TCP_LISTEN || is_handshaking(socket))
		return;
	if (tcp->is_corked && tcp->unacknowledged + tcp->unsent.size < tcp->next + FULL_SEGMENT) {
		tcp->uncork_ns = tcp->uncork_ns ? tcp->uncork_ns : now_ns + CORK_NS;
	} else {
		tcp->uncork_ns = 0;
		while ((was_idle || !tcp->backoff) && send_next(network, socket))
			;
	}
	if (was_idle && tcp->highest != tcp->unacknowledged) { /* the timer may have been probing the window */
		tcp->backoff = 0;
		tcp->retransmit_ns = tcp->first_retransmit_ns = 0;
	}
	if (tcp->highest == tcp->unacknowledged && (!tcp->unsent.size || tcp->uncork_ns))
		tcp->retransmit_ns = 0;
	else if (!tcp->retransmit_ns)
		tcp->retransmit_ns = now_ns + tcp_timeout_ns(socket);
	tcp_schedule(network, socket);
}

void tcp_retransmit(struct node_network *network, struct ip_socket *socket)
{
	struct tcp_control *tcp = &socket->tcp;

	tcp->timed_sequence = 0;
	tcp->retransmits++;
	if (is_handshaking(socket)) {
		send_segment(network, socket, SEGMENT_SYN, tcp->unacknowledged, 0);
		return;
	}
	tcp->next = tcp->unacknowledged;
	if (!send_next(network, socket))
		tcp_send_ack(network, socket, true);
}

void tcp_open(struct node_network *network, struct ip_socket *socket, const struct network_packet *syn)
{
	struct tcp_control *tcp = &socket->tcp;

	socket->state = syn ? TCP_SYN_RECV : TCP_SYN_SENT;
	tcp->expected = syn ? syn->sequence + 1 : 0;
	tcp->unacknowledged = (uint64_t)++network->last_serial << SEQUENCE_EPOCH_BITS;
	tcp->next = tcp->highest = tcp->timed_sequence = tcp->unacknowledged + 1;
	tcp->timed_ns = tcp->first_retransmit_ns = network_now_ns(network);
	tcp->retransmit_ns = tcp->timed_ns + tcp_timeout_ns(socket);
	tcp_schedule(network, socket);
	send_segment(network, socket, SEGMENT_SYN, tcp->unacknowledged, 0);
}

/* ---- the end of a connection ---- */

void tcp_finish(struct node_network *network, struct ip_socket *socket, int error)
{
	struct tcp_control *tcp = &socket->tcp;
	bool is_orderly = !error && tcp->has_received_fin && tcp->received.size;

	socket->state = TCP_CLOSE;
	socket->holds_port = socket->has_bound_port && !tcp->listener;
	socket->error = error ? error : socket->error;
	tcp->retransmit_ns = tcp->keepalive_ns = tcp->expire_ns = tcp->uncork_ns = 0;
	byte_queue_remove(&tcp->unsent, tcp->unsent.size);
	if (!socket->mark && !(tcp->listener && tcp->established_order)) {
		if (socket_linger_s(socket) > 0)
			engine_wake_node(network->plan.engine, socket->node);
		socket_free(network, socket);
		return;
	}
	tcp_schedule(network, socket);
	if (!is_orderly && socket->mark) { /* else the program has yet to read the rest */
		byte_queue_remove(&tcp->received, tcp->received.size);
		socket_close_carrier(network, socket);
	}
	socket_publish(network, socket);
	socket_wake(network, socket);
}

void tcp_abort(struct node_network *network, struct ip_socket *socket, int error)
{
	if (socket->state != TCP_CLOSE && socket->state != TCP_LISTEN && socket->state != TCP_SYN_SENT &&
	    socket->state != TCP_TIME_WAIT)
		send_segment(network, socket, SEGMENT_RST, socket->tcp.next, 0);
	tcp_finish(network, socket, error);
}

/* An established connection keeps retransmitting. */
void tcp_host_unreachable(struct node_network *network, const struct network_packet *packet)
{
	const struct network_packet reverse = {
		.kind = TCP_SEGMENT, .to = packet->from, .source = packet->target, .target = packet->source};
	struct ip_socket *socket = socket_lookup(network, &reverse, false);

	if (socket && socket->state == TCP_SYN_SENT && socket->tcp.unacknowledged == packet->sequence)
		tcp_finish(network, socket, EHOSTUNREACH);
}

static void enter_time_wait(struct node_network *network, struct ip_socket *socket)
{
	socket->state = TCP_TIME_WAIT;
	socket->tcp.keepalive_ns = 0;
	socket->tcp.expire_ns = network_now_ns(network) + TIME_WAIT_NS;
}

/* ---- the handshake ---- */

static bool is_queue_full(const struct ip_socket *listener)
{
	return listener->tcp.pending > listener->tcp.backlog;
}

static void receive_syn(struct node_network *network, struct ip_socket *listener, const struct network_packet *syn)
{
	struct ip_socket *socket;

	if (is_queue_full(listener))
		return;
	socket = socket_new(network, listener->node, SOCKET_TCP, listener->family);
	socket->type = listener->type;
	socket->protocol = listener->protocol;
	socket->uid = listener->uid;
	socket->local = syn->target;
	socket->peer = syn->source;
	socket->holds_port = true;
	socket->tcp.listener = listener;
	socket->tcp.is_connected = true;
	socket_inherit_options(socket, listener);
	tcp_open(network, socket, syn);
}

static void discard_filler(struct ip_socket *socket)
{
	static char bytes[CARRIER_BYTES];
	ssize_t size = socket->carrier < 0 ? 0 : recv(socket->carrier, bytes, sizeof bytes, MSG_PEEK);

	if (size > 1)
		recv(socket->carrier, bytes, (size_t)size - 1, 0);
}

static void establish(struct node_network *network, struct ip_socket *socket)
{
	struct ip_socket *listener = socket->tcp.listener;

	socket->state = TCP_ESTABLISHED;
	socket->tcp.last_received_ns = network_now_ns(network);
	tcp_restart_keepalive(network, socket, socket->tcp.last_received_ns);
	discard_filler(socket);
	socket_wake(network, socket);
	if (!listener)
		return;
	socket->tcp.established_order = ++network->last_serial;
	listener->tcp.pending++;
	send(listener->carrier, "", 1, MSG_NOSIGNAL);
	socket_wake(network, listener);
}

/* False: the segment needs no further processing. */
static bool receive_in_handshake(struct node_network *network, struct ip_socket *socket,
				 const struct network_packet *packet)
{
	struct tcp_control *tcp = &socket->tcp;

	if (!(packet->flags & SEGMENT_ACK)) { /* a SYN again, or both ends are connecting */
		socket->state = TCP_SYN_RECV;
		tcp->expected = packet->sequence + 1;
		send_segment(network, socket, SEGMENT_SYN, tcp->unacknowledged, 0);
		return false;
	}
	if (packet->acknowledged != tcp->next) {
		answer_with_reset(network, packet);
		return false;
	}
	if (socket->state == TCP_SYN_SENT ? !(packet->flags & SEGMENT_SYN)
					  : tcp->listener && is_queue_full(tcp->listener))
		return false;
	if (socket->state == TCP_SYN_SENT)
		tcp->expected = packet->sequence + 1;
	tcp->unacknowledged++;
	if (tcp->timed_sequence)
		tcp->round_trip_ns = network_now_ns(network) - tcp->timed_ns;
	tcp->timed_sequence = tcp->retransmit_ns = tcp->first_retransmit_ns = 0;
	tcp->backoff = 0;
	establish(network, socket);
	return true;
}

/* ---- receiving ---- */

static bool is_same_epoch(uint64_t one, uint64_t other)
{
	return one >> SEQUENCE_EPOCH_BITS == other >> SEQUENCE_EPOCH_BITS;
}

static void receive_reset(struct node_network *network, struct ip_socket *socket, const struct network_packet *packet)
{
	if (socket->state == TCP_SYN_SENT ? packet->acknowledged != socket->tcp.next
					  : !is_same_epoch(packet->sequence, socket->tcp.expected))
		return;
	tcp_finish(network, socket,
		   socket->state == TCP_SYN_SENT     ? ECONNREFUSED
		   : socket->state == TCP_CLOSE_WAIT ? EPIPE
		   : socket->state == TCP_TIME_WAIT  ? 0
						     : ECONNRESET);
}

static void advance(struct node_network *network, struct ip_socket *socket, uint64_t acknowledged)
{
	struct tcp_control *tcp = &socket->tcp;
	size_t size = (size_t)(acknowledged - tcp->unacknowledged);

	if (size > tcp->unsent.size) { /* the FIN */
		size = tcp->unsent.size;
		tcp->has_queued_fin = false;
	}
	byte_queue_remove(&tcp->unsent, size);
	tcp->bytes_acknowledged += size;
	tcp->unacknowledged = acknowledged;
	if (tcp->next < acknowledged)
		tcp->next = acknowledged;
	if (tcp->timed_sequence && acknowledged >= tcp->timed_sequence) {
		tcp->round_trip_ns = (7 * tcp->round_trip_ns + network_now_ns(network) - tcp->timed_ns) / 8;
		tcp->timed_sequence = 0;
	}
	tcp->backoff = 0;
	tcp->has_probed_tail = false;
	tcp->retransmit_ns = tcp->first_retransmit_ns = 0;
	neighbor_confirm(network, socket->node, socket->peer.address);
}

/* False: the connection has ended. */
static bool receive_ack(struct node_network *network, struct ip_socket *socket, const struct network_packet *packet)
{
	struct tcp_control *tcp = &socket->tcp;
	bool had_queued_fin = tcp->has_queued_fin;

	tcp->last_received_ns = network_now_ns(network);
	tcp->probes = 0;
	if (packet->acknowledged < tcp->unacknowledged || packet->acknowledged > tcp->highest)
		return true;
	tcp->window_end = packet->acknowledged + packet->window;
	if (packet->acknowledged > tcp->unacknowledged)
		advance(network, socket, packet->acknowledged);
	if (packet->flags & SEGMENT_GAP && tcp->fast_retransmitted != tcp->unacknowledged) {
		tcp->fast_retransmitted = tcp->next = tcp->unacknowledged;
		tcp->timed_sequence = 0;
	}
	if (!had_queued_fin || tcp->has_queued_fin)
		return true;
	if (socket_linger_s(socket) > 0)
		engine_wake_node(network->plan.engine, socket->node);
	if (socket->state == TCP_LAST_ACK) {
		tcp_finish(network, socket, 0);
		return false;
	}
	if (socket->state == TCP_CLOSING) {
		enter_time_wait(network, socket);
		return true;
	}
	socket->state = TCP_FIN_WAIT2;
	if (!socket->mark)
		tcp->expire_ns = network_now_ns(network) + TIME_WAIT_NS;
	return true;
}

static void receive_fin(struct node_network *network, struct ip_socket *socket)
{
	socket->tcp.has_received_fin = true;
	socket->tcp.expected++;
	if (socket->state == TCP_ESTABLISHED)
		socket->state = TCP_CLOSE_WAIT;
	else if (socket->state == TCP_FIN_WAIT1)
		socket->state = TCP_CLOSING;
	else
		enter_time_wait(network, socket);
}

/* False: the connection has ended. */
static bool receive_data(struct node_network *network, struct ip_socket *socket, const struct network_packet *packet)
{
	struct tcp_control *tcp = &socket->tcp;
	uint64_t data_end = packet->sequence + packet->size;

	if (packet->sequence > tcp->expected) {
		if (segment_end(packet) > packet->sequence)
			send_segment(network, socket, SEGMENT_GAP, tcp->next, 0);
		return true;
	}
	if (data_end > tcp->expected) {
		size_t size = (size_t)(data_end - tcp->expected);

		if (socket->is_receive_shut && socket->is_send_shut) { /* nobody will read it */
			tcp_abort(network, socket, ECONNRESET);
			return false;
		}
		if (!socket->is_receive_shut)
			byte_queue_append(&tcp->received, packet->bytes + (packet->size - size), size);
		if (packet->flags & SEGMENT_URGENT)
			tcp->urgent_offset = tcp->received.size;
		tcp->bytes_received += size;
		tcp->expected = data_end;
	}
	if (packet->flags & SEGMENT_FIN && data_end == tcp->expected && !tcp->has_received_fin)
		receive_fin(network, socket);
	tcp_push(network, socket);
	if (segment_end(packet) > packet->sequence || packet->sequence < tcp->expected)
		tcp_send_ack(network, socket, false);
	return true;
}

void tcp_receive(struct node_network *network, const struct network_packet *packet)
{
	bool is_syn = (packet->flags & (SEGMENT_SYN | SEGMENT_ACK)) == SEGMENT_SYN;
	struct ip_socket *socket = socket_lookup(network, packet, false);

	if (socket && is_syn && socket->state == TCP_TIME_WAIT) {
		tcp_finish(network, socket, 0);
		socket = NULL;
	}
	if (!socket) {
		socket = is_syn ? socket_lookup(network, packet, true) : NULL;
		if (socket)
			receive_syn(network, socket, packet);
		else
			answer_with_reset(network, packet);
	} else if (packet->flags & SEGMENT_RST) {
		receive_reset(network, socket, packet);
	} else if (is_handshaking(socket) && !receive_in_handshake(network, socket, packet)) {
		return;
	} else if (is_syn || !is_same_epoch(packet->sequence, socket->tcp.expected)) {
		if (is_syn) /* a peer that has forgotten the connection answers this with a reset */
			tcp_send_ack(network, socket, false);
	} else if (receive_ack(network, socket, packet) && receive_data(network, socket, packet)) {
		tcp_pull(network, socket);
	}
}

void tcp_fill_info(const struct node_network *network, const struct ip_socket *socket, struct tcp_info *info)
{
	const struct tcp_control *tcp = &socket->tcp;
	uint64_t now_ns = network_now_ns(network);
	bool is_in_flight = tcp->highest != tcp->unacknowledged;

	*info = (struct tcp_info){.tcpi_state =
					  socket->state == TCP_TIME_WAIT && socket->mark ? TCP_CLOSE : socket->state};
	if (socket->state == TCP_LISTEN) {
		info->tcpi_unacked = tcp->pending;
		info->tcpi_sacked = tcp->backlog;
	}
	if (!socket->peer.port)
		return;
	info->tcpi_retransmits = (uint8_t)(is_in_flight ? tcp->backoff : 0);
	info->tcpi_probes = (uint8_t)tcp->probes;
	info->tcpi_backoff = (uint8_t)tcp->backoff;
	info->tcpi_rto = (uint32_t)(tcp_timeout_ns(socket) / 1000);
	info->tcpi_snd_mss = info->tcpi_rcv_mss = info->tcpi_advmss = FULL_SEGMENT;
	info->tcpi_unacked = (uint32_t)((tcp->highest - tcp->unacknowledged + FULL_SEGMENT - 1) / FULL_SEGMENT);
	info->tcpi_last_data_sent = (uint32_t)(tcp->last_sent_ns ? (now_ns - tcp->last_sent_ns) / MILLISECOND_NS : 0);
	info->tcpi_last_data_recv = info->tcpi_last_ack_recv =
		(uint32_t)(tcp->last_received_ns ? (now_ns - tcp->last_received_ns) / MILLISECOND_NS : 0);
	info->tcpi_pmtu = 1500;
	info->tcpi_rtt = (uint32_t)(tcp->round_trip_ns / 1000);
	info->tcpi_rttvar = info->tcpi_rtt / 2;
	info->tcpi_snd_ssthresh = INT32_MAX;
	info->tcpi_snd_cwnd = tcp->backoff ? 1 : 10;
	info->tcpi_reordering = 3;
	info->tcpi_total_retrans = tcp->retransmits;
}
