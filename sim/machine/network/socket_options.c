/*
 * Socket options. A socket remembers those that were set. To validate a value or to read one back, they are applied
 * to a real socket on the node, which is never bound or connected.
 */
#include <errno.h>
#include <netinet/udp.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/machine/network/ip_socket.h"

#define UNKNOWN_OPTION 9999
#define BUFFER_MAX_BYTES (16 << 20) /* rmem_max and wmem_max: knet insists on 8 MiB */
#define SEGMENT_BYTES 1448

struct option_range {
	int level, first, last;
};

/* Their values hold no pointer or descriptor, and have no effect beyond the socket. */
static const struct option_range plain_options[] = {
	{SOL_SOCKET, SO_DEBUG, SO_SNDLOWAT},
	{SOL_SOCKET, SO_BINDTODEVICE, SO_BINDTODEVICE},
	{SOL_SOCKET, SO_TIMESTAMP_OLD, SO_RXQ_OVFL},
	{SOL_SOCKET, SO_NOFCS, SO_NOFCS},
	{SOL_SOCKET, SO_SELECT_ERR_QUEUE, SO_MAX_PACING_RATE},
	{SOL_SOCKET, SO_BINDTOIFINDEX, SO_TIMESTAMPING_NEW},
	{IPPROTO_IP, IP_TOS, IP_FREEBIND},
	{IPPROTO_IP, IP_PASSSEC, IP_RECVFRAGSIZE},
	{IPPROTO_IP, IP_MULTICAST_IF, IP_MULTICAST_LOOP},
	{IPPROTO_IP, IP_MULTICAST_ALL, IP_UNICAST_IF},
	{IPPROTO_IPV6, IPV6_2292PKTINFO, IPV6_2292RTHDR},
	{IPPROTO_IPV6, IPV6_2292HOPLIMIT, IPV6_2292HOPLIMIT},
	{IPPROTO_IPV6, IPV6_UNICAST_HOPS, IPV6_MULTICAST_LOOP},
	{IPPROTO_IPV6, IPV6_MTU_DISCOVER, IPV6_V6ONLY},
	{IPPROTO_IPV6, IPV6_MULTICAST_ALL, IPV6_MULTICAST_ALL},
	{IPPROTO_IPV6, IPV6_RECVPKTINFO, IPV6_FREEBIND},
	{IPPROTO_TCP, TCP_NODELAY, TCP_CONGESTION},
	{IPPROTO_TCP, TCP_THIN_LINEAR_TIMEOUTS, TCP_USER_TIMEOUT},
	{IPPROTO_TCP, TCP_FASTOPEN, TCP_FASTOPEN},
	{IPPROTO_TCP, TCP_NOTSENT_LOWAT, TCP_NOTSENT_LOWAT},
	{IPPROTO_UDP, UDP_CORK, UDP_CORK},
};

static const struct option_range multicast_options[] = {
	{IPPROTO_IP, IP_ADD_MEMBERSHIP, MCAST_MSFILTER},
	{IPPROTO_IPV6, IPV6_ADD_MEMBERSHIP, IPV6_DROP_MEMBERSHIP},
	{IPPROTO_IPV6, MCAST_JOIN_GROUP, MCAST_MSFILTER},
};

static const struct option_range refused_options[] = {
	{SOL_SOCKET, SO_ATTACH_FILTER, SO_DETACH_FILTER},
	{SOL_SOCKET, SO_ATTACH_BPF, SO_ATTACH_REUSEPORT_EBPF},
	{SOL_SOCKET, SO_ZEROCOPY, SO_ZEROCOPY},
	{IPPROTO_IP, 64, 67}, /* iptables-legacy */
	{IPPROTO_TCP, TCP_MD5SIG, TCP_MD5SIG},
	{IPPROTO_TCP, TCP_REPAIR, TCP_REPAIR_OPTIONS},
	{IPPROTO_TCP, TCP_FASTOPEN_CONNECT, TCP_ULP},
	{IPPROTO_UDP, UDP_SEGMENT, UDP_GRO},
};

#define IS_AMONG(ranges, level, name) is_among(ranges, countof(ranges), level, name)

static bool is_among(const struct option_range *ranges, size_t count, int level, int name)
{
	for (size_t i = 0; i < count; i++)
		if (ranges[i].level == level && name >= ranges[i].first && name <= ranges[i].last)
			return true;
	return false;
}

/* ---- the options that were set ---- */

static struct socket_option *find_option(const struct ip_socket *socket, int level, int name)
{
	for (uint32_t i = 0; i < socket->option_count; i++)
		if (socket->options[i].level == level && socket->options[i].name == name)
			return &socket->options[i];
	return NULL;
}

static void store_option(struct ip_socket *socket, int level, int name, const void *value, uint32_t size)
{
	struct socket_option *option = find_option(socket, level, name);

	if (!option) {
		socket->options = reallocate(socket->options, socket->option_count + 1, sizeof *socket->options);
		option = &socket->options[socket->option_count++];
	}
	*option = (struct socket_option){level, name, size < sizeof option->value ? size : sizeof option->value, {0}};
	memcpy(option->value, value, option->size);
}

int socket_option(const struct ip_socket *socket, int level, int name, int fallback)
{
	const struct socket_option *option = find_option(socket, level, name);

	if (option)
		memcpy(&fallback, option->value, sizeof fallback);
	return fallback;
}

int socket_linger_s(const struct ip_socket *socket)
{
	const struct socket_option *option = find_option(socket, SOL_SOCKET, SO_LINGER);
	struct linger linger = {0};

	if (option)
		memcpy(&linger, option->value, sizeof linger);
	return !linger.l_onoff ? -1 : linger.l_linger < 0 ? INT32_MAX : linger.l_linger;
}

/* The host's limits must not matter. */
int socket_buffer_bytes(const struct ip_socket *socket, int name)
{
	int minimum = name == SO_RCVBUF ? 2304 : 4608;
	unsigned requested;

	if (!find_option(socket, SOL_SOCKET, name))
		return socket->kind != SOCKET_TCP ? CARRIER_BYTES : name == SO_RCVBUF ? 131072 : 16384;
	requested = (unsigned)socket_option(socket, SOL_SOCKET, name, 0);
	if (requested > BUFFER_MAX_BYTES)
		requested = BUFFER_MAX_BYTES;
	return 2 * (int)requested > minimum ? 2 * (int)requested : minimum;
}

void socket_inherit_options(struct ip_socket *socket, const struct ip_socket *listener)
{
	for (uint32_t i = 0; i < listener->option_count; i++) {
		const struct socket_option *option = &listener->options[i];

		store_option(socket, option->level, option->name, option->value, option->size);
	}
}

/* ---- the real socket ---- */

static int open_real_socket(const struct node_network *network, const struct ip_socket *emulated)
{
	int type = (emulated->kind == SOCKET_TCP ? SOCK_STREAM : SOCK_DGRAM) | SOCK_CLOEXEC, fd;

	machine_network_enter(&network->plan.machines[emulated->node]);
	fd = socket(emulated->family == AF_INET6 ? AF_INET6 : AF_INET, type, 0);
	if (fd < 0) /* the host has no IPv6 */
		fd = socket(AF_INET, type, 0);
	machine_network_leave();
	return fd;
}

/* Without namespaces, a node's interfaces do not exist. */
static bool is_interface_option(int level, int name)
{
	return level == SOL_SOCKET && (name == SO_BINDTODEVICE || name == SO_BINDTOIFINDEX || name == SO_MARK);
}

static long validate(const struct node_network *network, const struct ip_socket *socket, int level, int name,
		     const struct network_call *call)
{
	int fd = open_real_socket(network, socket);
	long result;

	if (fd < 0)
		return -ENOBUFS;
	result = setsockopt(fd, level, IS_AMONG(plain_options, level, name) ? name : UNKNOWN_OPTION,
			    call->args[3] ? NULL : call->data, call->size) == 0
			 ? 0
			 : -errno;
	close(fd);
	if (result == 0 && call->args[3])
		return -EFAULT;
	return is_interface_option(level, name) && !network->plan.machines[socket->node].init_pid ? 0 : result;
}

/* ---- setsockopt(2) ---- */

static bool needs_net_admin(int level, int name)
{
	return (level == SOL_SOCKET && (name == SO_RCVBUFFORCE || name == SO_SNDBUFFORCE || name == SO_MARK)) ||
	       (level == IPPROTO_IP && name == IP_TRANSPARENT) || (level == IPPROTO_IPV6 && name == IPV6_TRANSPARENT);
}

static void apply_to_connection(struct node_network *network, struct ip_socket *socket, int level, int name,
				bool had_keepalive)
{
	bool has_keepalive = socket_option(socket, SOL_SOCKET, SO_KEEPALIVE, 0);

	if (has_keepalive != had_keepalive)
		tcp_restart_keepalive(network, socket, network_now_ns(network));
	if (level == IPPROTO_TCP && name == TCP_KEEPIDLE)
		tcp_restart_keepalive(network, socket, socket->tcp.last_received_ns);
	if (level == IPPROTO_TCP && (name == TCP_CORK || name == TCP_NODELAY)) {
		socket->tcp.is_corked = false;
		tcp_output(network, socket);
	}
}

long socket_set_option(struct node_network *network, struct ip_socket *socket, const struct network_call *call)
{
	int level = call->args[0], name = call->args[1];
	bool had_keepalive = socket_option(socket, SOL_SOCKET, SO_KEEPALIVE, 0);
	long result;

	if (socket->kind != SOCKET_TCP && socket->kind != SOCKET_UDP && level != SOL_SOCKET)
		return 0;
	if (IS_AMONG(multicast_options, level, name))
		return CALL_REFUSES_MULTICAST;
	if (IS_AMONG(refused_options, level, name))
		return CALL_REFUSES_OPTION;
	if (needs_net_admin(level, name) && !call_has_capability(call, CAP_NET_ADMIN))
		return -EPERM;
	if (level == SOL_SOCKET && (name == SO_RCVBUFFORCE || name == SO_SNDBUFFORCE))
		name = name == SO_RCVBUFFORCE ? SO_RCVBUF : SO_SNDBUF;
	result = validate(network, socket, level, name, call);
	if (result != 0)
		return result;
	if (level == IPPROTO_IPV6 && name == IPV6_V6ONLY && socket->holds_port)
		return -EINVAL;
	store_option(socket, level, name, call->data, call->size);
	if (socket->kind == SOCKET_TCP)
		apply_to_connection(network, socket, level, name, had_keepalive);
	if (level == IPPROTO_UDP && name == UDP_CORK)
		udp_uncork(network, socket);
	return 0;
}

/* ---- getsockopt(2) ---- */

/* For options that depend on the socket's state. False: this is not one. */
static bool state_option(const struct ip_socket *socket, int level, int name, int *value)
{
	bool has_peer = socket->peer.port != 0;

	if (level == SOL_SOCKET && name == SO_TYPE)
		*value = socket->type;
	else if (level == SOL_SOCKET && name == SO_DOMAIN)
		*value = socket->family;
	else if (level == SOL_SOCKET && name == SO_PROTOCOL)
		*value = socket->protocol;
	else if (level == SOL_SOCKET && name == SO_ACCEPTCONN)
		*value = socket->state == TCP_LISTEN;
	else if (level == SOL_SOCKET && (name == SO_RCVBUF || name == SO_SNDBUF))
		*value = socket_buffer_bytes(socket, name);
	else if (level == IPPROTO_TCP && name == TCP_MAXSEG && socket->kind == SOCKET_TCP && has_peer)
		*value = SEGMENT_BYTES;
	else if (has_peer && ((level == IPPROTO_IP && name == IP_MTU) || (level == IPPROTO_IPV6 && name == IPV6_MTU)))
		*value = ip_is_loopback(socket->peer.address) ? 65535 + (level == IPPROTO_IPV6) : 1500;
	else
		return false;
	return true;
}

static long return_value(struct network_call *call, const void *value, uint32_t size)
{
	if (call->size > size)
		call->size = size;
	memcpy(call->data, value, call->size);
	return 0;
}

long socket_get_option(struct node_network *network, const struct ip_socket *socket, struct network_call *call)
{
	int level = call->args[0], name = call->args[1], value, fd;
	socklen_t size = call->size;
	long result;

	if (state_option(socket, level, name, &value))
		return return_value(call, &value, sizeof value);
	if (level == IPPROTO_TCP && name == TCP_INFO && socket->kind == SOCKET_TCP) {
		struct {
			struct tcp_info info;
			uint64_t pacing_rate, max_pacing_rate, bytes_acknowledged, bytes_received, later_fields[12];
		} extended = {.bytes_acknowledged = socket->tcp.bytes_acknowledged,
			      .bytes_received = socket->tcp.bytes_received};

		tcp_fill_info(network, socket, &extended.info);
		return return_value(call, &extended, sizeof extended);
	}
	fd = open_real_socket(network, socket);
	if (fd < 0)
		return -ENOBUFS;
	for (uint32_t i = 0; i < socket->option_count; i++) {
		const struct socket_option *option = &socket->options[i];

		setsockopt(fd, option->level, option->name, option->value, option->size);
	}
	result = getsockopt(fd, level, IS_AMONG(plain_options, level, name) ? name : UNKNOWN_OPTION, call->data,
			    &size);
	result = result == 0 ? 0 : -errno;
	call->size = size;
	close(fd);
	return result;
}
