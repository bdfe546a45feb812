/*
 * An emulated socket is an AF_UNIX socket with a mark. The kernel moves the data; this file translates addresses and
 * imitates TCP's connection setup.
 */
#include "sim/machine/syscalls/sockets.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/time.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/wakeups.h"

/* AF_UNIX ignores this option, and its value follows the socket across dup(), fork() and exec(). */
#define MARK_OPTION SO_MAX_PACING_RATE
#define MARK_MAGIC 0x766f746573696d00ull

#define CACHED_FDS 4096
#define PORT_FIRST 32768u
#define PORT_LAST 60999u
#define FILLER_BYTES 65536u /* makes a socket unwritable until votesim has read them */

static const uint8_t any4[16] = {[10] = 0xff, [11] = 0xff}, any6[16];
static const uint8_t loopback4[16] = {[10] = 0xff, [11] = 0xff, [12] = 127, [15] = 1}, loopback6[16] = {[15] = 1};

/* ---- addresses ---- */

static bool is_loopback(const uint8_t address[16])
{
	return (ip_is_v4(address) && address[12] == 127) || memcmp(address, loopback6, 16) == 0;
}

/* UINT32_MAX: no node has the address. */
static uint32_t node_of_address(const uint8_t address[16])
{
	if (ip_is_any(address) || is_loopback(address))
		return node;
	for (uint32_t i = 0; i < shared->address_count; i++)
		if (memcmp(shared->addresses[i].bytes, address, 16) == 0)
			return shared->addresses[i].node;
	return UINT32_MAX;
}

static bool read_address(const struct sockaddr *from, size_t size, uint32_t mark, struct socket_endpoint *endpoint)
{
	const struct sockaddr_in *in4 = (const void *)from;
	const struct sockaddr_in6 *in6 = (const void *)from;

	endpoint->is_stream = mark & SOCKET_IS_STREAM;
	endpoint->is_delayed = false;
	if (size >= sizeof *in4 && from->sa_family == AF_INET) {
		memcpy(endpoint->address, any4, 12);
		memcpy(endpoint->address + 12, &in4->sin_addr, 4);
		endpoint->port = ntohs(in4->sin_port);
		return true;
	}
	if (size >= sizeof *in6 && from->sa_family == AF_INET6) {
		memcpy(endpoint->address, &in6->sin6_addr, 16);
		endpoint->port = ntohs(in6->sin6_port);
		return true;
	}
	return false;
}

/* Like accept(2): truncates to the buffer, and returns the full size. */
static void write_address(const struct socket_endpoint *endpoint, uint32_t mark, void *to, uint32_t *size)
{
	struct sockaddr_in in4 = {.sin_family = AF_INET, .sin_port = htons(endpoint->port)};
	struct sockaddr_in6 in6 = {.sin6_family = AF_INET6, .sin6_port = htons(endpoint->port)};
	uint32_t total = mark & SOCKET_IS_V6 ? sizeof in6 : sizeof in4;

	if (!to || !size)
		return;
	memcpy(&in4.sin_addr, endpoint->address + 12, 4);
	memcpy(&in6.sin6_addr, endpoint->address, 16);
	memcpy(to, mark & SOCKET_IS_V6 ? (const void *)&in6 : &in4, *size < total ? *size : total);
	*size = total;
}

/* A peer on the same node that is bound to the wildcard address appears as loopback. */
static void write_peer(struct socket_endpoint *endpoint, uint32_t mark, void *to, uint32_t *size)
{
	if (ip_is_any(endpoint->address))
		memcpy(endpoint->address, mark & SOCKET_IS_V6 && !ip_is_v4(endpoint->address) ? loopback6 : loopback4,
		       16);
	write_address(endpoint, mark, to, size);
}

/* The prefix of socket names on this node. */
static void format_prefix(char *to, const char *end)
{
	*to = '\0';
	if (shared->prefix[0])
		text_append(text_append_number(text_append(to, end, shared->prefix), end, node), end, "-");
}

static uint32_t socket_name(const struct socket_endpoint *endpoint, struct sockaddr_un *name)
{
	char prefix[sizeof shared->prefix + 12];

	format_prefix(prefix, prefix + sizeof prefix);
	return endpoint_to_name(endpoint, prefix, name);
}

/* ---- sockets ---- */

uint32_t socket_mark(long fd)
{
	uint64_t mark = 0;
	socklen_t size = sizeof mark;

	if (K(getsockopt, fd, SOL_SOCKET, MARK_OPTION, &mark, &size) != 0 || (mark & ~0xffull) != MARK_MAGIC)
		return 0;
	return (uint32_t)mark & 0xff;
}

static void set_mark(long fd, uint32_t mark)
{
	uint64_t total = MARK_MAGIC | mark;

	K(setsockopt, fd, SOL_SOCKET, MARK_OPTION, &total, sizeof total);
}

/* The last connect(2) destination of each descriptor, which determines its source address. */
static struct last_destination {
	uint8_t address[16];
	bool is_known;
} destinations[CACHED_FDS];

static struct last_destination *destination_of(long fd)
{
	static struct last_destination overflow;

	return fd < CACHED_FDS ? &destinations[fd] : &overflow;
}

static long open_socket(long domain, long type, long protocol)
{
	uint32_t mark = SOCKET_IS_EMULATED | (domain == AF_INET6 ? SOCKET_IS_V6 : 0);
	long kind = type & 0xf, fd;

	if (kind == SOCK_STREAM && (!protocol || protocol == IPPROTO_TCP))
		mark |= SOCKET_IS_STREAM;
	else if (kind != SOCK_DGRAM || (protocol && protocol != IPPROTO_UDP))
		return -EPROTONOSUPPORT;
	fd = K(socket, AF_UNIX, type, 0);
	if (fd < 0)
		return fd;
	set_mark(fd, mark);
	destination_of(fd)->is_known = false;
	return fd;
}

static bool local_endpoint(long fd, struct socket_endpoint *endpoint)
{
	struct sockaddr_un name = {0};
	socklen_t size = sizeof name;

	return K(getsockname, fd, &name, &size) == 0 && endpoint_from_name(&name, size, endpoint);
}

static bool peer_endpoint(long fd, struct socket_endpoint *endpoint)
{
	struct sockaddr_un name = {0};
	socklen_t size = sizeof name;

	return K(getpeername, fd, &name, &size) == 0 && endpoint_from_name(&name, size, endpoint);
}

bool socket_peer(long fd, uint32_t *pid)
{
	struct {
		int pid, uid, gid;
	} peer = {.uid = -1};
	socklen_t size = sizeof peer;

	if (K(getsockopt, fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0 || peer.uid == -1)
		return false;
	*pid = (uint32_t)peer.pid;
	return true;
}

uint64_t socket_ports(long fd)
{
	struct socket_endpoint endpoint;

	return local_endpoint(fd, &endpoint) ? port_bit(endpoint.port) : ALL_PORTS;
}

static long bind_endpoint(long fd, struct socket_endpoint *endpoint)
{
	struct sockaddr_un name = {0};
	long result = -EADDRINUSE;

	if (endpoint->port)
		return K(bind, fd, &name, socket_name(endpoint, &name));
	for (uint32_t tries = PORT_FIRST; result == -EADDRINUSE && tries <= PORT_LAST; tries++) {
		uint16_t *last = &shared->ports[node];

		*last = *last < PORT_FIRST || *last >= PORT_LAST ? PORT_FIRST : (uint16_t)(*last + 1);
		endpoint->port = *last;
		result = K(bind, fd, &name, socket_name(endpoint, &name));
	}
	return result;
}

static long handle_bind(long fd, uint32_t mark, const struct sockaddr *address, size_t size)
{
	struct socket_endpoint endpoint;

	if (!read_address(address, size, mark, &endpoint))
		return -EINVAL;
	if (node_of_address(endpoint.address) != node)
		return -EADDRNOTAVAIL;
	return bind_endpoint(fd, &endpoint);
}

/* The address that this node uses to reach `from`. */
static void source_address(const uint8_t from[16], uint8_t local[16])
{
	const uint8_t *address =
		ip_is_any(from) || is_loopback(from) ? NULL : shared_node_address(shared, node, ip_is_v4(from));

	memcpy(local, address ? address : ip_is_v4(from) ? loopback4 : loopback6, 16);
}

/* Binds an unbound socket to the wildcard address and an ephemeral port, so that its peer can reply. */
static void autobind(long fd, uint32_t mark)
{
	struct socket_endpoint endpoint = {.is_stream = mark & SOCKET_IS_STREAM};

	if (local_endpoint(fd, &endpoint))
		return;
	endpoint.port = 0;
	memcpy(endpoint.address, mark & SOCKET_IS_V6 ? any6 : any4, 16);
	bind_endpoint(fd, &endpoint);
}

/* ---- connecting ---- */

/* For a destination on this node: tries the exact address, then the IPv4 and IPv6 wildcards. */
static long try_local_names(long (*call)(void *ctx, const struct sockaddr_un *name, uint32_t size), void *ctx,
			    struct socket_endpoint endpoint)
{
	const uint8_t *const candidates[] = {endpoint.address, any4, any6};
	struct sockaddr_un name = {0};
	struct socket_endpoint other = endpoint;
	long result = -ECONNREFUSED;

	if (ip_is_any(endpoint.address))
		memcpy(other.address, ip_is_v4(endpoint.address) ? loopback4 : loopback6, 16);
	for (int i = 0; i < 3 && result == -ECONNREFUSED; i++) {
		if (i)
			memcpy(other.address, candidates[i], 16);
		result = call(ctx, &name, socket_name(&other, &name));
	}
	return result;
}

/* Asks votesim to bind a proxy socket for an endpoint on another node, and yields so that it can. */
static void request_proxy(const struct socket_endpoint *endpoint)
{
	shared->proxy_requests[shared->proxy_request_count].node = node;
	shared->proxy_requests[shared->proxy_request_count++].endpoint = *endpoint;
	yield_turn(now_ns(), WAIT_TIME, "for the network");
}

static long connect_by_name(void *ctx, const struct sockaddr_un *name, uint32_t size)
{
	return K(connect, *(long *)ctx, name, size);
}

/* Keeps the socket unwritable until the other node answers and votesim drains it, as during a TCP handshake. */
static void fill_socket(long fd)
{
	static const char filler[4096];

	for (uint32_t done = 0; done < FILLER_BYTES; done += sizeof filler)
		K(sendto, fd, filler, sizeof filler, MSG_DONTWAIT | MSG_NOSIGNAL, 0, 0);
	shared->sender = 1 + node;
	shared->sent_anywhere = 1;
}

/* Returns the outcome of connect(2): 0 or -errno. */
static long finish_connect(long fd, uint32_t mark)
{
	struct socket_endpoint endpoint;
	int error = 0;
	socklen_t size = sizeof error;

	K(getsockopt, fd, SOL_SOCKET, SO_ERROR, &error, &size);
	set_mark(fd, mark & ~(uint32_t)SOCKET_IS_CONNECTING);
	if (!error)
		return 0;
	if (local_endpoint(fd, &endpoint)) {
		const struct shared_connect_error *failure =
			&shared->connect_errors[endpoint.port % SHARED_CONNECT_ERRORS];

		if (failure->node == node && failure->port == endpoint.port)
			return -(long)failure->error;
	}
	return -error;
}

static long connect_remote(ucontext_t *context, long fd, uint32_t mark, const struct socket_endpoint *endpoint)
{
	struct sockaddr_un name = {0};
	long result = K(connect, fd, &name, socket_name(endpoint, &name));
	enum wait_result outcome;

	if (result == -ECONNREFUSED) {
		request_proxy(endpoint);
		result = K(connect, fd, &name, socket_name(endpoint, &name));
	}
	if (result != 0 || !endpoint->is_stream)
		return result;
	fill_socket(fd);
	set_mark(fd, mark | SOCKET_IS_CONNECTING);
	if (K(fcntl, fd, F_GETFL) & O_NONBLOCK)
		return -EINPROGRESS;
	outcome = await_descriptor(fd, POLLOUT, 0);
	if (outcome == WAIT_SIGNAL)
		return restart_or_eintr(context, SYS_connect);
	return outcome == WAIT_TIMEOUT ? -EINPROGRESS : finish_connect(fd, mark);
}

static long handle_connect(ucontext_t *context, long fd, uint32_t mark, const struct sockaddr *address, size_t size)
{
	struct socket_endpoint endpoint;
	uint32_t to;
	long result;

	if (size >= sizeof address->sa_family && address->sa_family == AF_UNSPEC)
		return K(connect, fd, address, size);
	if (!read_address(address, size, mark, &endpoint))
		return -EAFNOSUPPORT;
	if (mark & SOCKET_IS_CONNECTING && !is_ready(fd, POLLOUT))
		return -EALREADY;
	to = node_of_address(endpoint.address);
	if (to == UINT32_MAX)
		return -ENETUNREACH;
	autobind(fd, mark);
	destination_of(fd)->is_known = true;
	memcpy(destination_of(fd)->address, endpoint.address, 16);
	if (to != node)
		return connect_remote(context, fd, mark, &endpoint);
	result = try_local_names(connect_by_name, &fd, endpoint);
	invalidate_ports(fd);
	wake_peer(fd);
	return result == -ECONNREFUSED && !endpoint.is_stream ? 0 : result; /* UDP connects without a listener */
}

/* ---- messages ---- */

long emulated_recvmsg(long fd, uint32_t mark, struct msghdr *message, long flags)
{
	struct sockaddr_un name = {0};
	struct msghdr inner = *message;
	struct socket_endpoint endpoint;
	long result;

	inner.msg_name = message->msg_name ? &name : NULL;
	inner.msg_namelen = sizeof name;
	result = K(recvmsg, fd, &inner, flags);
	if (result < 0)
		return result;
	message->msg_flags = inner.msg_flags;
	message->msg_controllen = 0;
	if (message->msg_name && endpoint_from_name(&name, inner.msg_namelen, &endpoint))
		write_peer(&endpoint, mark, message->msg_name, &message->msg_namelen);
	else
		message->msg_namelen = 0;
	return result;
}

struct send_request {
	long fd, flags;
	struct msghdr message;
};

static long send_by_name(void *ctx, const struct sockaddr_un *name, uint32_t size)
{
	struct send_request *request = ctx;
	long result;

	request->message.msg_name = (void *)(uintptr_t)name;
	request->message.msg_namelen = size;
	result = K(sendmsg, request->fd, &request->message, request->flags);
	request->message.msg_name = NULL;
	return result;
}

long emulated_sendmsg(long fd, uint32_t mark, const struct msghdr *message, long flags)
{
	struct send_request request = {fd, flags | MSG_NOSIGNAL, *message};
	struct sockaddr_un name = {0};
	struct socket_endpoint endpoint;
	size_t total = 0;
	uint32_t to;
	long result;

	request.message.msg_controllen = 0;
	shared->sender = 1 + node;
	if (!message->msg_name || mark & SOCKET_IS_STREAM) {
		shared->sent_anywhere = 1;
		request.message.msg_name = NULL;
		request.message.msg_namelen = 0;
		result = K(sendmsg, fd, &request.message, mark & SOCKET_IS_STREAM ? flags : request.flags);
		if (result >= 0)
			wake_peer(fd);
		return result;
	}
	if (!read_address(message->msg_name, message->msg_namelen, mark, &endpoint))
		return -EAFNOSUPPORT;
	for (size_t i = 0; i < message->msg_iovlen; i++)
		total += message->msg_iov[i].iov_len;
	if (total > 65507)
		return -EMSGSIZE;
	to = node_of_address(endpoint.address);
	if (to == UINT32_MAX)
		return -ENETUNREACH;
	autobind(fd, mark);
	endpoint.is_delayed = to == node && shared->delays_own[node] && !ip_is_any(endpoint.address) &&
			      !is_loopback(endpoint.address);
	if (to == node && !endpoint.is_delayed) {
		result = try_local_names(send_by_name, &request, endpoint);
		if (result >= 0)
			wake_except_pipe_readers();
	} else {
		result = send_by_name(&request, &name, socket_name(&endpoint, &name));
		if (result == -ECONNREFUSED) {
			request_proxy(&endpoint);
			result = send_by_name(&request, &name, socket_name(&endpoint, &name));
		}
		shared->sender = 1 + node;
		shared->sent_to[to / 64] |= 1ull << to % 64;
	}
	return result == -ECONNREFUSED ? (long)total : result; /* UDP silently drops what has no receiver */
}

long handle_accept(long fd, uint32_t mark, struct sockaddr *address, uint32_t *size, long flags)
{
	long accepted = K(accept4, fd, 0, 0, flags);
	struct socket_endpoint endpoint;

	if (accepted < 0)
		return accepted;
	set_mark(accepted, mark);
	if (peer_endpoint(accepted, &endpoint))
		write_peer(&endpoint, mark, address, size);
	return accepted;
}

/* ---- options, names ---- */

/* A connected socket that is bound to the wildcard reports the address that its peer sees. */
static long handle_getsockname(long fd, uint32_t mark, void *to, uint32_t *size)
{
	struct socket_endpoint endpoint = {0}, peer;

	if (!local_endpoint(fd, &endpoint))
		memcpy(endpoint.address, mark & SOCKET_IS_V6 ? any6 : any4, 16);
	else if (ip_is_any(endpoint.address) && peer_endpoint(fd, &peer))
		source_address(peer.address, endpoint.address);
	else if (ip_is_any(endpoint.address) && destination_of(fd)->is_known)
		source_address(destination_of(fd)->address, endpoint.address);
	write_address(&endpoint, mark, to, size);
	return 0;
}

static long handle_getpeername(long fd, uint32_t mark, void *to, uint32_t *size)
{
	struct socket_endpoint endpoint;

	if (mark & SOCKET_IS_CONNECTING || !peer_endpoint(fd, &endpoint))
		return -ENOTCONN;
	write_peer(&endpoint, mark, to, size);
	return 0;
}

static long handle_getsockopt(long fd, uint32_t mark, const long args[6])
{
	int value = 0, *to = (int *)args[3];
	socklen_t *size = (socklen_t *)args[4];

	if (args[1] == SOL_SOCKET && args[2] == SO_ERROR && mark & SOCKET_IS_CONNECTING)
		value = (int)(is_ready(fd, POLLOUT) ? -finish_connect(fd, mark) : 0);
	else if (args[1] == SOL_SOCKET && args[2] == SO_DOMAIN)
		value = mark & SOCKET_IS_V6 ? AF_INET6 : AF_INET;
	else if (args[1] == SOL_SOCKET && args[2] == SO_PROTOCOL)
		value = mark & SOCKET_IS_STREAM ? IPPROTO_TCP : IPPROTO_UDP;
	else if (args[1] == SOL_SOCKET && (args[2] == SO_RCVBUF || args[2] == SO_SNDBUF) &&
		 !(mark & SOCKET_IS_STREAM))
		value = 16 << 20;
	else if (args[1] == SOL_SOCKET)
		return K(getsockopt, fd, args[1], args[2], args[3], args[4]);
	else if (args[1] == IPPROTO_TCP && args[2] == TCP_MAXSEG)
		value = 1460;
	if (*size > sizeof value && args[1] != SOL_SOCKET) /* a struct: return zeros */
		memset(to, 0, *size);
	if (*size < sizeof value)
		return -EINVAL;
	*to = value;
	if (args[1] == SOL_SOCKET || *size == sizeof value)
		*size = sizeof value;
	return 0;
}

/* Interface queries go to a real IP socket. */
static long handle_ioctl(long fd, const long args[6])
{
	long real, result;

	if (args[1] < 0x8910 || args[1] > 0x8970) /* SIOCGIFNAME and the following requests */
		return K(ioctl, fd, args[1], args[2]);
	real = K(socket, AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	result = K(ioctl, real, args[1], args[2]);
	K(close, real);
	return result;
}

/* ---- corosync's sockets on nodes without namespaces ---- */

static bool is_corosync_socket(const char *name)
{
	static const char *const services[] = {"cmap", "cfg", "cpg", "quorum", "votequorum"};

	for (size_t i = 0; i < sizeof services / sizeof *services; i++)
		if (text_equals(name, services[i]))
			return true;
	return false;
}

static long connect_unix(long fd, const struct sockaddr *address, size_t size)
{
	struct sockaddr_un local = {0};
	const char *end = local.sun_path + sizeof local.sun_path;

	if (!shared->prefix[0] || address->sa_family != AF_UNIX ||
	    size <= offsetof(struct sockaddr_un, sun_path) + 1 || size > sizeof local)
		return K(connect, fd, address, size);
	memcpy(&local, address, size);
	local.sun_path[sizeof local.sun_path - 1] = '\0';
	if (local.sun_path[0] || !is_corosync_socket(local.sun_path + 1))
		return K(connect, fd, address, size);
	memset(local.sun_path, 0, sizeof local.sun_path);
	format_prefix(local.sun_path + 1, end);
	text_append(local.sun_path + 1 + text_length(local.sun_path + 1), end,
		    ((const struct sockaddr_un *)(const void *)address)->sun_path + 1);
	return K(connect, fd, &local, sizeof local);
}

bool handle_socket_call(ucontext_t *context, long number, const long args[6], long *result)
{
	uint32_t mark;

	if (number == SYS_socket && (args[0] == AF_INET || args[0] == AF_INET6)) {
		*result = open_socket(args[0], args[1], args[2]);
		return true;
	}
	if (number == SYS_socket && args[0] == AF_VSOCK) { /* network namespaces do not isolate it */
		*result = -EAFNOSUPPORT;
		return true;
	}
	switch (number) {
	case SYS_bind:
	case SYS_connect:
	case SYS_listen:
	case SYS_getsockname:
	case SYS_getpeername:
	case SYS_getsockopt:
	case SYS_setsockopt:
	case SYS_ioctl:
		mark = descriptor_mark(args[0]);
		break;
	default:
		return false;
	}
	if (!mark && number == SYS_connect) {
		*result = connect_unix(args[0], (void *)args[1], (size_t)args[2]);
		invalidate_ports(args[0]);
		if (*result == 0 || *result == -EINPROGRESS)
			wake_peer(args[0]);
		return true;
	}
	if (!mark)
		return false;
	mark = socket_mark(args[0]); /* another process may have changed it */
	switch (number) {
	case SYS_bind:
		*result = handle_bind(args[0], mark, (void *)args[1], (size_t)args[2]);
		return true;
	case SYS_connect:
		*result = handle_connect(context, args[0], mark, (void *)args[1], (size_t)args[2]);
		return true;
	case SYS_listen:
		autobind(args[0], mark);
		*result = K(listen, args[0], args[1]);
		wake_node();
		return true;
	case SYS_getsockname:
		*result = handle_getsockname(args[0], mark, (void *)args[1], (uint32_t *)args[2]);
		return true;
	case SYS_getpeername:
		*result = handle_getpeername(args[0], mark, (void *)args[1], (uint32_t *)args[2]);
		return true;
	case SYS_getsockopt:
		*result = handle_getsockopt(args[0], mark, args);
		return true;
	case SYS_setsockopt: /* pass on SOL_SOCKET options, such as timeouts; ignore the rest */
		*result = 0;
		return args[1] != SOL_SOCKET || args[2] == SO_BINDTODEVICE || args[2] == SO_MARK ||
		       args[2] == MARK_OPTION;
	default:
		*result = handle_ioctl(args[0], args);
		return true;
	}
}
