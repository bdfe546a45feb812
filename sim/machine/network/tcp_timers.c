/* Retransmission, window probes, keepalive and TIME_WAIT, with the times and settings of tcp(7). */
#include <errno.h>

#include "sim/base/ensure.h"
#include "sim/machine/network/ip_socket.h"

#define RTO_MIN_NS (200 * MILLISECOND_NS)
#define RTO_MAX_NS (120 * SECOND_NS)
#define TICK_NS (4 * MILLISECOND_NS) /* of a kernel with HZ=250 */
#define ORPHAN_RETRIES 8

/* ---- the heap of timers ---- */

static bool fires_before(const struct ip_socket *one, const struct ip_socket *other)
{
	return one->timer_ns != other->timer_ns ? one->timer_ns < other->timer_ns : one->serial < other->serial;
}

static void place(struct node_network *network, struct ip_socket *socket, uint32_t position)
{
	network->timers[position - 1] = socket;
	socket->timer_position = position;
}

static void sift(struct node_network *network, struct ip_socket *socket, uint32_t position)
{
	struct ip_socket **timers = network->timers;

	for (; position > 1 && fires_before(socket, timers[position / 2 - 1]); position /= 2)
		place(network, timers[position / 2 - 1], position);
	for (uint32_t child; (child = 2 * position) <= network->timer_count; position = child) {
		child += child < network->timer_count && fires_before(timers[child], timers[child - 1]);
		if (!fires_before(timers[child - 1], socket))
			break;
		place(network, timers[child - 1], position);
	}
	place(network, socket, position);
}

void tcp_unschedule(struct node_network *network, struct ip_socket *socket)
{
	struct ip_socket *last;

	if (!socket->timer_position)
		return;
	last = network->timers[--network->timer_count];
	if (last != socket)
		sift(network, last, socket->timer_position);
	socket->timer_position = 0;
}

static uint64_t earlier_timer(uint64_t one_ns, uint64_t other_ns)
{
	return !one_ns || (other_ns && other_ns < one_ns) ? other_ns : one_ns;
}

void tcp_schedule(struct node_network *network, struct ip_socket *socket)
{
	const struct tcp_control *tcp = &socket->tcp;

	tcp_unschedule(network, socket);
	socket->timer_ns = earlier_timer(earlier_timer(tcp->retransmit_ns, tcp->keepalive_ns),
					 earlier_timer(tcp->expire_ns, tcp->uncork_ns));
	if (!socket->timer_ns)
		return;
	network->timers = grown_memory(network->timers, network->timer_count, &network->timer_capacity,
				       sizeof(struct ip_socket *));
	sift(network, socket, ++network->timer_count);
}

/* ---- retransmission ---- */

static uint64_t backed_off_ns(uint64_t base_ns, uint32_t backoff)
{
	return backoff < 16 && base_ns << backoff < RTO_MAX_NS ? base_ns << backoff : RTO_MAX_NS;
}

uint64_t tcp_timeout_ns(const struct ip_socket *socket)
{
	bool is_handshake = socket->state == TCP_SYN_SENT || socket->state == TCP_SYN_RECV;

	return backed_off_ns(is_handshake ? SECOND_NS
					  : RTO_MIN_NS + (socket->tcp.round_trip_ns / TICK_NS + 1) * TICK_NS,
			     socket->tcp.backoff);
}

static uint32_t setting(const struct node_network *network, const struct ip_socket *socket, int option,
			const char *name, long fallback)
{
	int value = socket_option(socket, IPPROTO_TCP, option, 0);

	return (uint32_t)(value > 0 ? value : host_setting(network, socket->node, name, 0, fallback));
}

static uint64_t user_timeout_ns(const struct ip_socket *socket)
{
	return (uint64_t)socket_option(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, 0) * MILLISECOND_NS;
}

static uint32_t retry_limit(const struct node_network *network, const struct ip_socket *socket)
{
	if (socket->state == TCP_SYN_SENT)
		return setting(network, socket, TCP_SYNCNT, "ipv4/tcp_syn_retries", 6);
	if (socket->state == TCP_SYN_RECV)
		return setting(network, socket, TCP_SYNCNT, "ipv4/tcp_synack_retries", 5);
	return socket->mark ? setting(network, socket, 0, "ipv4/tcp_retries2", 15) : ORPHAN_RETRIES;
}

/* Linux turns a number of retries into the time that they would take with the shortest timeout. */
static bool has_timed_out(const struct node_network *network, const struct ip_socket *socket, bool is_probing)
{
	const struct tcp_control *tcp = &socket->tcp;
	uint64_t elapsed_ns = network_now_ns(network) - tcp->first_retransmit_ns, limit_ns = 0;
	uint32_t retries;

	if (user_timeout_ns(socket) && elapsed_ns >= user_timeout_ns(socket))
		return true;
	retries = retry_limit(network, socket);
	if (is_probing)
		return tcp->probes >= retries;
	if (socket->state == TCP_SYN_SENT || socket->state == TCP_SYN_RECV)
		return tcp->backoff >= retries;
	for (uint32_t i = 0; i <= retries; i++)
		limit_ns += backed_off_ns(RTO_MIN_NS, i);
	return !user_timeout_ns(socket) && elapsed_ns >= limit_ns;
}

static void on_retransmit_timer(struct node_network *network, struct ip_socket *socket)
{
	struct tcp_control *tcp = &socket->tcp;
	uint64_t now_ns = network_now_ns(network), user_ns = user_timeout_ns(socket);
	bool is_probing = tcp->highest == tcp->unacknowledged;

	if (!is_probing && !tcp->has_probed_tail && !tcp->first_retransmit_ns) { /* a tail loss probe comes first */
		tcp->has_probed_tail = true;
	} else {
		if (!tcp->first_retransmit_ns)
			tcp->first_retransmit_ns = now_ns;
		if (has_timed_out(network, socket, is_probing)) {
			tcp_finish(network, socket, ETIMEDOUT);
			return;
		}
		tcp->backoff++;
	}
	tcp->retransmit_ns = now_ns + tcp_timeout_ns(socket);
	if (user_ns && tcp->first_retransmit_ns)
		tcp->retransmit_ns = earlier_timer(tcp->retransmit_ns, tcp->first_retransmit_ns + user_ns);
	tcp_schedule(network, socket);
	tcp->probes += is_probing;
	if (is_probing)
		tcp_send_ack(network, socket, true);
	else
		tcp_retransmit(network, socket);
}

/* ---- keepalive ---- */

static uint64_t keepalive_idle_ns(const struct node_network *network, const struct ip_socket *socket)
{
	return setting(network, socket, TCP_KEEPIDLE, "ipv4/tcp_keepalive_time", 7200) * SECOND_NS;
}

void tcp_restart_keepalive(struct node_network *network, struct ip_socket *socket, uint64_t since_ns)
{
	bool is_connected = socket->state != TCP_CLOSE && socket->state != TCP_LISTEN &&
			    socket->state != TCP_SYN_SENT && socket->state != TCP_TIME_WAIT;

	socket->tcp.keepalive_ns = is_connected && socket_option(socket, SOL_SOCKET, SO_KEEPALIVE, 0)
					   ? since_ns + keepalive_idle_ns(network, socket)
					   : 0;
	tcp_schedule(network, socket);
}

static void on_keepalive_timer(struct node_network *network, struct ip_socket *socket)
{
	struct tcp_control *tcp = &socket->tcp;
	uint64_t now_ns = network_now_ns(network), idle_ns = now_ns - tcp->last_received_ns,
		 user_ns = user_timeout_ns(socket);

	if (tcp->retransmit_ns || idle_ns < keepalive_idle_ns(network, socket)) {
		tcp_restart_keepalive(network, socket, tcp->retransmit_ns ? now_ns : tcp->last_received_ns);
		return;
	}
	if (user_ns ? idle_ns >= user_ns && tcp->probes
		    : tcp->probes >= setting(network, socket, TCP_KEEPCNT, "ipv4/tcp_keepalive_probes", 9)) {
		tcp_abort(network, socket, ETIMEDOUT);
		return;
	}
	tcp->probes++;
	tcp->keepalive_ns =
		now_ns + setting(network, socket, TCP_KEEPINTVL, "ipv4/tcp_keepalive_intvl", 75) * SECOND_NS;
	tcp_schedule(network, socket);
	tcp_send_ack(network, socket, true);
}

/* ---- firing ---- */

enum tcp_timer tcp_running_timer(const struct ip_socket *socket, uint64_t *due_ns)
{
	const struct tcp_control *tcp = &socket->tcp;

	*due_ns = tcp->retransmit_ns ? tcp->retransmit_ns : tcp->expire_ns ? tcp->expire_ns : tcp->keepalive_ns;
	if (tcp->retransmit_ns)
		return tcp->highest == tcp->unacknowledged ? TIMER_WINDOW_PROBE : TIMER_RETRANSMIT;
	return tcp->expire_ns ? TIMER_TIME_WAIT : tcp->keepalive_ns ? TIMER_KEEPALIVE : TIMER_NONE;
}

/* NO_NODE: no node has resumed since its timers were held. */
static uint32_t find_resumed_node(const struct node_network *network)
{
	for (uint32_t i = 0; network->hosts_with_held_timers && i < network->host_count; i++)
		if (network->hosts[i].has_held_timers && !power_is_frozen(&network->shared->power, i))
			return i;
	return NO_NODE;
}

uint64_t tcp_next_timer_ns(const struct node_network *network)
{
	uint64_t now_ns;

	if (!network->timer_count && !network->hosts_with_held_timers)
		return UINT64_MAX;
	now_ns = network_now_ns(network);
	if (find_resumed_node(network) != NO_NODE)
		return now_ns;
	if (!network->timer_count)
		return UINT64_MAX;
	return network->timers[0]->timer_ns > now_ns ? network->timers[0]->timer_ns : now_ns;
}

static void set_held(struct node_network *network, uint32_t node, bool is_held)
{
	network->hosts_with_held_timers += (uint32_t)(is_held - network->hosts[node].has_held_timers);
	network->hosts[node].has_held_timers = is_held;
}

bool tcp_fire_timer(struct node_network *network)
{
	uint32_t resumed = find_resumed_node(network);
	struct ip_socket *socket = network->timer_count ? network->timers[0] : NULL;

	if (resumed != NO_NODE) {
		set_held(network, resumed, false);
		for (socket = network->hosts[resumed].streams; socket; socket = socket->next)
			tcp_schedule(network, socket);
		return true;
	}
	if (!socket || socket->timer_ns > network_now_ns(network))
		return false;
	tcp_unschedule(network, socket);
	if (power_is_frozen(&network->shared->power, socket->node)) {
		set_held(network, socket->node, true);
	} else if (socket->timer_ns == socket->tcp.expire_ns) {
		tcp_finish(network, socket, 0);
	} else if (socket->timer_ns == socket->tcp.retransmit_ns) {
		on_retransmit_timer(network, socket);
	} else if (socket->timer_ns == socket->tcp.keepalive_ns) {
		on_keepalive_timer(network, socket);
	} else {
		socket->tcp.is_corked = false;
		tcp_output(network, socket);
	}
	return true;
}
