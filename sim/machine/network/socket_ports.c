/* Socket addresses: binding, port conflicts, ephemeral ports, and which socket a packet is for. */
#include <errno.h>

#include "sim/machine/network/ip_socket.h"

#define IPV6_NAME_MIN 24u /* without sin6_scope_id */
#define PRIVILEGED_PORTS 1024
#define PORT_FIRST 32768
#define PORT_LAST 60999

static const uint8_t any4[16] = {[10] = 0xff, [11] = 0xff}, any6[16];

static bool is_v6_only(const struct ip_socket *socket)
{
	return socket->family == AF_INET6 && socket_option(socket, IPPROTO_IPV6, IPV6_V6ONLY, 0);
}

static struct ip_socket *first_like(const struct node_network *network, const struct ip_socket *socket)
{
	const struct network_host *host = &network->hosts[socket->node];

	return socket->kind == SOCKET_TCP ? host->streams : host->datagrams;
}

/* ---- names ---- */

long socket_parse_name(const struct ip_socket *socket, const void *name, uint32_t size,
		       struct socket_endpoint *endpoint)
{
	struct sockaddr_in6 in6 = {0};
	struct sockaddr_in in4 = {0};
	bool is_v4;

	memcpy(&in4, name, size < sizeof in4 ? size : sizeof in4);
	memcpy(&in6, name, size < sizeof in6 ? size : sizeof in6);
	is_v4 = socket->family == AF_INET || (socket->kind == SOCKET_UDP && in4.sin_family == AF_INET);
	if (size < (is_v4 ? sizeof in4 : IPV6_NAME_MIN))
		return -EINVAL;
	if (is_v4)
		ip_from_v4(endpoint->address, &in4.sin_addr);
	else
		memcpy(endpoint->address, &in6.sin6_addr, sizeof endpoint->address);
	endpoint->port = ntohs(in4.sin_port);
	return in4.sin_family == (is_v4 ? AF_INET : AF_INET6) ? 0 : -EAFNOSUPPORT;
}

uint32_t socket_format_name(int family, const struct socket_endpoint *endpoint, void *name)
{
	struct sockaddr_in in4 = {.sin_family = AF_INET, .sin_port = htons(endpoint->port)};
	struct sockaddr_in6 in6 = {.sin6_family = AF_INET6, .sin6_port = htons(endpoint->port)};

	if (family == AF_INET) {
		memcpy(&in4.sin_addr, endpoint->address + 12, sizeof in4.sin_addr);
		memcpy(name, &in4, sizeof in4);
		return sizeof in4;
	}
	memcpy(&in6.sin6_addr, endpoint->address, sizeof in6.sin6_addr);
	memcpy(name, &in6, sizeof in6);
	return sizeof in6;
}

/* ---- ports ---- */

static bool covers(const struct ip_socket *socket, const uint8_t address[16])
{
	const uint8_t *own = socket->local.address;

	if (!ip_is_any(own))
		return same_address(own, address);
	return ip_is_v4(own) ? ip_is_v4(address) : !ip_is_v4(address) || !is_v6_only(socket);
}

static bool both_set(const struct ip_socket *one, const struct ip_socket *other, int name)
{
	return socket_option(one, SOL_SOCKET, name, 0) && socket_option(other, SOL_SOCKET, name, 0);
}

static bool may_share_port(const struct ip_socket *socket, const struct ip_socket *other)
{
	return (both_set(socket, other, SO_REUSEADDR) && other->state != TCP_LISTEN) ||
	       (both_set(socket, other, SO_REUSEPORT) &&
		(socket->uid == other->uid || other->state == TCP_TIME_WAIT));
}

enum port_use {
	PORT_CHOSEN,     /* by the program */
	PORT_EPHEMERAL,  /* must be unused */
	PORT_FOR_CONNECT /* TCP connections to different peers may share it */
};

static bool conflicts(const struct ip_socket *socket, const struct ip_socket *other, enum port_use use)
{
	if (other == socket || !other->holds_port || other->local.port != socket->local.port ||
	    other->kind != socket->kind)
		return false;
	if (use == PORT_FOR_CONNECT)
		return other->has_bound_port || !other->peer.port || same_endpoint(&other->peer, &socket->peer);
	return (covers(socket, other->local.address) || covers(other, socket->local.address)) &&
	       (use == PORT_EPHEMERAL || !may_share_port(socket, other));
}

/* A socket that its program has closed may not have been noticed yet. */
static bool is_port_free(struct node_network *network, const struct ip_socket *socket, enum port_use use)
{
	uint64_t *used = &network->hosts[socket->node].used_ports[socket->local.port / 64];
	bool is_new = !(*used >> socket->local.port % 64 & 1);

	*used |= UINT64_C(1) << socket->local.port % 64;
	if (is_new)
		return true;
	for (struct ip_socket *other = first_like(network, socket); other;) {
		if (!conflicts(socket, other, use))
			other = other->next;
		else if (use == PORT_CHOSEN && socket_reap(network, other))
			other = first_like(network, socket);
		else
			return false;
	}
	return true;
}

static bool take_ephemeral_port(struct node_network *network, struct ip_socket *socket, enum port_use use)
{
	long first = host_setting(network, socket->node, "ipv4/ip_local_port_range", 0, PORT_FIRST),
	     last = host_setting(network, socket->node, "ipv4/ip_local_port_range", 1, PORT_LAST);
	uint16_t *port = &network->hosts[socket->node].last_port;

	for (long tries = first; tries <= last; tries++) {
		*port = (uint16_t)(*port < first || *port >= last ? first : *port + 1);
		socket->local.port = *port;
		if (!same_endpoint(&socket->local, &socket->peer) && is_port_free(network, socket, use))
			return socket->holds_port = true;
	}
	socket->local.port = 0;
	return false;
}

bool socket_take_port(struct node_network *network, struct ip_socket *socket)
{
	if (!socket->holds_port && !socket->has_bound_port)
		return take_ephemeral_port(network, socket, PORT_EPHEMERAL);
	if (!is_port_free(network, socket, PORT_CHOSEN))
		return false;
	return socket->holds_port = true;
}

static bool may_bind(const struct node_network *network, const struct ip_socket *socket, const uint8_t address[16])
{
	const struct network_host *host = &network->hosts[socket->node];

	return ip_is_any(address) || host_is_local(host, address) || ip_is_multicast(address) ||
	       host_is_broadcast(host, address) || socket_option(socket, IPPROTO_IP, IP_FREEBIND, 0) ||
	       socket_option(socket, IPPROTO_IPV6, IPV6_FREEBIND, 0) ||
	       socket_option(socket, IPPROTO_IP, IP_TRANSPARENT, 0) ||
	       host_setting(network, socket->node,
			    ip_is_v4(address) ? "ipv4/ip_nonlocal_bind" : "ipv6/ip_nonlocal_bind", 0, 0);
}

static long check_bind(const struct node_network *network, const struct ip_socket *socket,
		       const struct network_call *call, struct socket_endpoint *local)
{
	long result = socket_parse_name(socket, call->data, call->size, local);
	sa_family_t family;

	memcpy(&family, call->data, sizeof family);
	if (result == -EAFNOSUPPORT && socket->family == AF_INET && family == AF_UNSPEC && ip_is_any(local->address))
		result = 0;
	if (socket->family == AF_INET6 && family == AF_INET)
		result = call->size < IPV6_NAME_MIN ? -EINVAL : -EAFNOSUPPORT;
	if (result != 0)
		return result;
	if (is_v6_only(socket) && ip_is_v4(local->address))
		return -EINVAL;
	if (!may_bind(network, socket, local->address))
		return -EADDRNOTAVAIL;
	if (local->port && local->port < PRIVILEGED_PORTS && !call_has_capability(call, CAP_NET_BIND_SERVICE) &&
	    local->port < host_setting(network, socket->node, "ipv4/ip_unprivileged_port_start", 0, PRIVILEGED_PORTS))
		return -EACCES;
	return socket->holds_port || socket->state != TCP_CLOSE ? -EINVAL : 0;
}

long socket_bind(struct node_network *network, struct ip_socket *socket, const struct network_call *call)
{
	struct socket_endpoint local;
	long result = check_bind(network, socket, call, &local);

	if (result != 0)
		return result;
	socket->local = local;
	socket->has_bound_address = !ip_is_any(local.address);
	socket->has_bound_port = local.port != 0;
	if ((!local.port && socket_option(socket, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, 0)) ||
	    socket_take_port(network, socket))
		return 0;
	socket->has_bound_address = socket->has_bound_port = false;
	socket->local.port = 0;
	socket_clear_peer(socket);
	return -EADDRINUSE;
}

/* ---- peers ---- */

void socket_resolve_any(const struct ip_socket *socket, struct socket_endpoint *target)
{
	if (!ip_is_any(target->address))
		return;
	if (socket->has_bound_address && ip_is_v4(target->address) && ip_is_v4(socket->local.address)) {
		memcpy(target->address, socket->local.address, sizeof target->address);
		return;
	}
	target->address[12] = ip_is_v4(target->address) ? 127 : 0;
	target->address[15] = 1;
}

static bool is_connection_unique(const struct node_network *network, const struct ip_socket *socket)
{
	for (const struct ip_socket *other = first_like(network, socket); other; other = other->next)
		if (other != socket && other->state != TCP_CLOSE && other->state != TCP_TIME_WAIT &&
		    same_endpoint(&other->local, &socket->local) && same_endpoint(&other->peer, &socket->peer))
			return false;
	return true;
}

long socket_set_peer(struct node_network *network, struct ip_socket *socket, const struct socket_endpoint *peer)
{
	const struct network_host *host = &network->hosts[socket->node];
	bool is_stream = socket->kind == SOCKET_TCP;
	struct socket_endpoint target = *peer;
	uint8_t source[16];

	socket_resolve_any(socket, &target);
	if (ip_is_multicast(target.address))
		return is_stream ? -ENETUNREACH : CALL_REFUSES_MULTICAST;
	if (host_is_broadcast(host, target.address) &&
	    (is_stream || !socket_option(socket, SOL_SOCKET, SO_BROADCAST, 0)))
		return is_stream ? -ENETUNREACH : -EACCES;
	if ((is_v6_only(socket) && ip_is_v4(target.address)) ||
	    !host_route(network, socket->node, target.address, source))
		return -ENETUNREACH;
	if (socket->has_bound_address) {
		memcpy(source, socket->local.address, sizeof source);
		if (ip_is_v4(source) != ip_is_v4(target.address) || !host_is_local(host, source))
			return -ENETUNREACH;
		if (ip_is_loopback(source) && !host_is_local(host, target.address))
			return -EINVAL;
	}
	memcpy(socket->local.address, source, sizeof source);
	socket->peer = target;
	if (socket->holds_port ? !is_stream || is_connection_unique(network, socket)
			       : take_ephemeral_port(network, socket, is_stream ? PORT_FOR_CONNECT : PORT_EPHEMERAL))
		return 0;
	socket_clear_peer(socket);
	return is_stream ? -EADDRNOTAVAIL : -EAGAIN;
}

void socket_clear_peer(struct ip_socket *socket)
{
	const uint8_t *any = socket->family == AF_INET ? any4 : any6;

	memcpy(socket->peer.address, any, sizeof any4);
	socket->peer.port = 0;
	if (!socket->has_bound_address)
		memcpy(socket->local.address, any, sizeof any4);
}

/* ---- demultiplexing ---- */

/* Higher is more specific; 0: the packet is not for this socket. */
static int match_score(const struct ip_socket *socket, const struct network_packet *packet, bool wants_listener)
{
	if (socket->local.port != packet->target.port || !socket->holds_port ||
	    (socket->state == TCP_TIME_WAIT && socket->peer.port != packet->source.port) ||
	    (socket->kind == SOCKET_TCP &&
	     (socket->state == TCP_CLOSE || (socket->state == TCP_LISTEN) != wants_listener)) ||
	    (socket->kind != SOCKET_TCP && socket->kind != SOCKET_UDP) || !covers(socket, packet->target.address))
		return 0;
	if (socket->state != TCP_CLOSE && socket->state != TCP_LISTEN)
		return same_endpoint(&socket->peer, &packet->source) ? 4 : 0;
	return !ip_is_any(socket->local.address) ? 3 : socket->family == AF_INET ? 2 : 1;
}

static uint32_t hash_source(const struct network_packet *packet)
{
	uint32_t hash = packet->source.port;

	for (size_t i = 0; i < sizeof packet->source.address; i++)
		hash = hash * 31 + packet->source.address[i];
	return hash * 2654435761u >> 16;
}

struct ip_socket *socket_lookup(const struct node_network *network, const struct network_packet *packet,
				bool wants_listener)
{
	const struct network_host *host = &network->hosts[packet->to];
	struct ip_socket *best = NULL;
	uint32_t equals = 0, skip;
	int best_score = 0;

	for (struct ip_socket *socket = packet->kind == TCP_SEGMENT ? host->streams : host->datagrams; socket;
	     socket = socket->next) {
		int score = match_score(socket, packet, wants_listener);

		if (score == 4)
			return socket;
		equals += score == best_score;
		if (score > best_score) {
			best = socket;
			best_score = score;
			equals = 1;
		}
	}
	if (!best || equals == 1 || !socket_option(best, SOL_SOCKET, SO_REUSEPORT, 0))
		return best;
	for (skip = hash_source(packet) % equals; skip;
	     skip -= match_score(best, packet, wants_listener) == best_score)
		best = best->next;
	return best;
}
