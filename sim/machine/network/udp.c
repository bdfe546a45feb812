/* UDP, and the ICMP error for a closed port. */
#include <errno.h>
#include <netinet/udp.h>
#include <stdlib.h>
#include <time.h>

#include <linux/errqueue.h>

#include "sim/base/ensure.h"
#include "sim/machine/network/ip_socket.h"
#include "sim/machine/syscalls/node_clock.h"

#define PAYLOAD_MAX 65507u /* IPv6 allows 20 bytes more */
#define ICMP_QUOTE_MAX 520u
#define ICMP_INTERVAL_NS SECOND_NS /* icmp(7): icmp_ratelimit */
#define ICMP_BURST 6u
#define ERRORS_MAX 256u
#define DEFAULT_HOP_LIMIT 64

/* ---- calls ---- */

long udp_connect(struct node_network *network, struct ip_socket *socket, const struct network_call *call)
{
	struct socket_endpoint peer;
	sa_family_t family;
	long result;

	if (call->size < sizeof family)
		return -EINVAL;
	memcpy(&family, call->data, sizeof family);
	if (family == AF_UNSPEC) {
		socket->state = TCP_CLOSE;
		socket->holds_port = socket->has_bound_port;
		socket->local.port = socket->holds_port ? socket->local.port : 0;
		socket_clear_peer(socket);
		return 0;
	}
	if (family == AF_INET && socket_option(socket, IPPROTO_IPV6, IPV6_V6ONLY, 0))
		return -EAFNOSUPPORT;
	result = socket_parse_name(socket, call->data, call->size, &peer);
	if (result == 0)
		result = socket_set_peer(network, socket, &peer);
	if (result == 0)
		socket->state = TCP_ESTABLISHED;
	return result;
}

/* As on Linux, it takes effect even though it fails. */
long udp_shutdown(struct node_network *network, struct ip_socket *socket, int how)
{
	socket->is_send_shut |= how != SHUT_RD;
	socket_wake(network, socket);
	return socket->state == TCP_ESTABLISHED ? 0 : -ENOTCONN;
}

/* ---- sending ---- */

static long find_target(const struct ip_socket *socket, const struct sent_header *header,
			struct socket_endpoint *target)
{
	sa_family_t family;
	long result;

	memcpy(&family, header->name, sizeof family);
	if (!header->name_size || (socket->family == AF_INET6 && family == AF_UNSPEC)) {
		*target = socket->peer;
		return socket->state == TCP_ESTABLISHED ? 0 : -EDESTADDRREQ;
	}
	result = socket_parse_name(socket, header->name, header->name_size, target);
	if (result == -EAFNOSUPPORT && family == AF_UNSPEC)
		result = 0;
	if (result == -EAFNOSUPPORT && socket->family == AF_INET6)
		result = -EINVAL;
	if (result != 0)
		return result;
	socket_resolve_any(socket, target);
	return target->port ? 0 : -EINVAL;
}

static long find_source(const struct node_network *network, const struct ip_socket *socket,
			const struct sent_header *header, const uint8_t target[16], struct socket_endpoint *source)
{
	const struct network_host *host = &network->hosts[socket->node];
	const uint8_t *chosen = header->has_source ? header->source : socket->local.address;

	if (ip_is_multicast(target))
		return CALL_REFUSES_MULTICAST;
	if ((ip_is_v4(target) && socket_option(socket, IPPROTO_IPV6, IPV6_V6ONLY, 0)) ||
	    !host_route(network, socket->node, target, source->address))
		return -ENETUNREACH;
	if (host_is_broadcast(host, target) && !socket_option(socket, SOL_SOCKET, SO_BROADCAST, 0))
		return -EACCES;
	source->port = socket->local.port;
	if (ip_is_any(chosen) || host_is_broadcast(host, chosen))
		return 0;
	if (ip_is_v4(chosen) != ip_is_v4(target) || !host_is_local(host, chosen))
		return -ENETUNREACH;
	memcpy(source->address, chosen, sizeof source->address);
	return ip_is_loopback(chosen) && !host_is_local(host, target) ? -EINVAL : 0;
}

static uint16_t choose_field(uint16_t from_control, int option)
{
	return from_control ? from_control : option < 0 ? 0 : (uint16_t)((unsigned)option | FIELD_IS_SET);
}

static struct ip_fields choose_fields(const struct ip_socket *socket, const struct sent_header *header, bool is_v4)
{
	const int level = is_v4 ? IPPROTO_IP : IPPROTO_IPV6;

	return (struct ip_fields){choose_field(header->fields.hop_limit,
					       socket_option(socket, level, is_v4 ? IP_TTL : IPV6_UNICAST_HOPS, -1)),
				  choose_field(header->fields.traffic_class,
					       socket_option(socket, level, is_v4 ? IP_TOS : IPV6_TCLASS, -1))};
}

static long begin_datagram(struct node_network *network, struct ip_socket *socket, const struct sent_header *header,
			   const void *bytes)
{
	struct socket_endpoint source, target;
	long result = find_target(socket, header, &target);

	if (result == 0)
		result = find_source(network, socket, header, target.address, &source);
	if (result != 0)
		return result;
	if (socket->error || socket->is_send_shut)
		return socket->error ? -socket_take_error(network, socket) : -EPIPE;
	socket->corked = packet_new(UDP_DATAGRAM, socket->node, &source, &target, bytes, header->size);
	socket->corked->fields = choose_fields(socket, header, ip_is_v4(target.address));
	return 0;
}

static void broadcast(struct node_network *network, struct network_packet *packet)
{
	for (uint32_t to = 0; to < network->host_count; to++)
		packet_send_to(network, datagram_copy(packet), to);
	free(packet);
}

void udp_uncork(struct node_network *network, struct ip_socket *socket)
{
	struct network_packet *packet = socket->corked;

	if (!packet || socket_option(socket, IPPROTO_UDP, UDP_CORK, 0))
		return;
	socket->corked = NULL;
	if (host_is_broadcast(&network->hosts[socket->node], packet->target.address))
		broadcast(network, packet);
	else
		packet_route(network, packet);
}

long udp_send(struct node_network *network, struct ip_socket *socket, const struct sent_header *header,
	      const void *bytes)
{
	struct network_packet *packet = socket->corked;
	long result = 0;

	if (!socket->holds_port && !socket_take_port(network, socket))
		return -EAGAIN;
	if (header->flags & MSG_OOB && socket->family == AF_INET)
		return -EOPNOTSUPP;
	if (packet) {
		socket->corked = packet = reallocate(packet, 1, sizeof *packet + packet->size + header->size);
		memcpy(packet->bytes + packet->size, bytes, header->size);
		packet->size += header->size;
	} else if ((result = begin_datagram(network, socket, header, bytes)) != 0) {
		return result;
	}
	packet = socket->corked;
	if (packet->size > PAYLOAD_MAX + (ip_is_v4(packet->target.address) ? 0 : 20)) {
		socket->corked = NULL;
		free(packet);
		return -EMSGSIZE;
	}
	if (!(header->flags & MSG_MORE))
		udp_uncork(network, socket);
	return (long)header->size;
}

/* ---- receiving ---- */

static void add_control(struct received_header *header, int level, int type, const void *value, size_t size)
{
	const struct cmsghdr part = {.cmsg_len = CMSG_LEN(size), .cmsg_level = level, .cmsg_type = type};

	if (header->control_size + CMSG_SPACE(size) > sizeof header->control)
		return;
	memcpy(header->control + header->control_size, &part, sizeof part);
	memcpy(header->control + header->control_size + sizeof part, value, size);
	header->control_size = (uint16_t)(header->control_size + CMSG_SPACE(size));
}

static void add_packet_info(const struct node_network *network, const struct ip_socket *socket,
			    const uint8_t target[16], struct received_header *header)
{
	const struct interface_address *own = host_find_address(&network->hosts[socket->node], target);
	struct in6_pktinfo info6 = {.ipi6_ifindex = own ? own->interface : 1};
	struct in_pktinfo info4 = {.ipi_ifindex = (int)info6.ipi6_ifindex};

	memcpy(&info6.ipi6_addr, target, sizeof info6.ipi6_addr);
	memcpy(&info4.ipi_addr, target + 12, sizeof info4.ipi_addr);
	info4.ipi_spec_dst = info4.ipi_addr;
	if (socket_option(socket, IPPROTO_IPV6, IPV6_RECVPKTINFO, 0))
		add_control(header, IPPROTO_IPV6, IPV6_PKTINFO, &info6, sizeof info6);
	if (ip_is_v4(target) && socket_option(socket, IPPROTO_IP, IP_PKTINFO, 0))
		add_control(header, IPPROTO_IP, IP_PKTINFO, &info4, sizeof info4);
}

/* All nodes are on one link, so no router lowers the hop limit. */
static void add_fields(const struct ip_socket *socket, const struct network_packet *packet,
		       struct received_header *header)
{
	const bool is_v4 = ip_is_v4(packet->target.address);
	const int level = is_v4 ? IPPROTO_IP : IPPROTO_IPV6, traffic_class = (uint8_t)packet->fields.traffic_class;
	const int hop_limit = packet->fields.hop_limit ? (uint8_t)packet->fields.hop_limit : DEFAULT_HOP_LIMIT;

	if (socket_option(socket, level, is_v4 ? IP_RECVTTL : IPV6_RECVHOPLIMIT, 0))
		add_control(header, level, is_v4 ? IP_TTL : IPV6_HOPLIMIT, &hop_limit, sizeof hop_limit);
	if (is_v4 && socket_option(socket, level, IP_RECVTOS, 0))
		add_control(header, level, IP_TOS, &(uint8_t){(uint8_t)traffic_class}, 1);
	if (!is_v4 && socket_option(socket, level, IPV6_RECVTCLASS, 0))
		add_control(header, level, IPV6_TCLASS, &traffic_class, sizeof traffic_class);
}

static void add_timestamp(const struct node_network *network, const struct ip_socket *socket,
			  struct received_header *header)
{
	int64_t ns = network->shared->boots[socket->node].realtime_ns +
		     (int64_t)node_time_ns(&network->shared->boots[socket->node], network_now_ns(network));
	int64_t time[2] = {ns / (int64_t)SECOND_NS, ns % (int64_t)SECOND_NS};

	if (socket_option(socket, SOL_SOCKET, SO_TIMESTAMPNS, 0)) {
		add_control(header, SOL_SOCKET, SCM_TIMESTAMPNS, time, sizeof time);
	} else if (socket_option(socket, SOL_SOCKET, SO_TIMESTAMP, 0)) {
		time[1] /= 1000;
		add_control(header, SOL_SOCKET, SCM_TIMESTAMP, time, sizeof time);
	}
}

static bool wants_error_queue(const struct ip_socket *socket)
{
	return socket_option(socket, IPPROTO_IP, IP_RECVERR, 0) ||
	       socket_option(socket, IPPROTO_IPV6, IPV6_RECVERR, 0);
}

static struct ip_socket *socket_for_error(const struct node_network *network, uint32_t sender,
					  const struct network_packet *datagram)
{
	const struct network_packet reverse = {
		.kind = UDP_DATAGRAM, .to = sender, .source = datagram->target, .target = datagram->source};
	struct ip_socket *socket = socket_lookup(network, &reverse, false);

	return socket && (socket->state == TCP_ESTABLISHED || wants_error_queue(socket)) ? socket : NULL;
}

/* A token bucket for each peer. Loopback has no limit. */
static bool icmp_rate_allows(struct node_network *network, uint32_t from, uint32_t to)
{
	uint64_t *full_ns = &network->icmp_full_ns[(size_t)from * network->host_count + to];
	const uint64_t now_ns = network_now_ns(network);

	if (from == to)
		return true;
	if (*full_ns > now_ns + (ICMP_BURST - 1) * ICMP_INTERVAL_NS)
		return false;
	*full_ns = (*full_ns > now_ns ? *full_ns : now_ns) + ICMP_INTERVAL_NS;
	return true;
}

void udp_receive(struct node_network *network, const struct network_packet *packet)
{
	struct ip_socket *socket;

	while ((socket = socket_lookup(network, packet, false))) {
		struct received_header header = {0};

		header.name_size = (uint16_t)socket_format_name(socket->family, &packet->source, header.name);
		add_timestamp(network, socket, &header);
		add_packet_info(network, socket, packet->target.address, &header);
		add_fields(socket, packet, &header);
		if (socket_deliver_message(network, socket, &header, packet->bytes, packet->size) ||
		    !socket_reap(network, socket))
			return;
	}
	if (host_is_local(&network->hosts[packet->to], packet->target.address) &&
	    !network->hosts[packet->to].sender.is_killed && icmp_rate_allows(network, packet->to, packet->from) &&
	    socket_for_error(network, packet->from, packet))
		packet_send_to(network,
			       packet_new(PORT_UNREACHABLE, packet->to, &packet->source, &packet->target,
					  packet->bytes,
					  packet->size < ICMP_QUOTE_MAX ? packet->size : ICMP_QUOTE_MAX),
			       packet->from);
}

void udp_port_unreachable(struct node_network *network, const struct network_packet *packet)
{
	struct ip_socket *socket = socket_for_error(network, packet->to, packet);
	uint32_t queued = 0;

	if (!socket)
		return;
	for (const struct network_packet *one = socket->errors.first; one; one = one->next)
		queued++;
	if (wants_error_queue(socket) && queued < ERRORS_MAX)
		packet_enqueue(&socket->errors, packet_new(PORT_UNREACHABLE, packet->from, &packet->source,
							   &packet->target, packet->bytes, packet->size));
	socket_raise_error(network, socket, ECONNREFUSED);
}

long udp_read_error_queue(struct node_network *network, struct ip_socket *socket, struct network_call *call)
{
	struct network_packet *packet = packet_pop(&socket->errors);
	struct received_header header = {0};
	struct {
		struct sock_extended_err error;
		uint8_t offender[SOCKET_NAME_BYTES];
	} report = {.error = {.ee_errno = ECONNREFUSED}};
	bool is_v4;

	if (!packet) {
		if (socket->error)
			socket_raise_error(network, socket, socket->error);
		return -EAGAIN;
	}
	is_v4 = ip_is_v4(packet->target.address);
	report.error.ee_origin = is_v4 ? SO_EE_ORIGIN_ICMP : SO_EE_ORIGIN_ICMP6;
	report.error.ee_type = is_v4 ? 3 : 1; /* destination unreachable */
	report.error.ee_code = is_v4 ? 3 : 4; /* port unreachable */
	header.name_size = (uint16_t)socket_format_name(socket->family, &packet->target, header.name);
	packet->target.port = 0;
	socket_format_name(socket->family, &packet->target, report.offender);
	add_control(&header, socket->family == AF_INET ? IPPROTO_IP : IPPROTO_IPV6,
		    socket->family == AF_INET ? IP_RECVERR : IPV6_RECVERR, &report,
		    sizeof report.error + header.name_size);
	memcpy(call->data, &header, sizeof header);
	memcpy(call->data + sizeof header, packet->bytes, packet->size);
	call->size = (uint32_t)(sizeof header + packet->size);
	free(packet);
	socket->error = 0;
	if (socket->errors.first)
		socket_raise_error(network, socket, ECONNREFUSED);
	return 0;
}
