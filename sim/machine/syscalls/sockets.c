#include "sim/machine/syscalls/sockets.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/time.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/wakeups.h"
#include "sim/machine/syscalls/signals.h"

/* Nothing else uses that option of a local socket, and it stays with the socket, whoever has it. */
#define MARK_OPTION SO_MAX_PACING_RATE
#define MARK_MAGIC 0x766f746573696d00ull

#define TOWARDS_MAX 4096
#define PORT_FIRST 32768u
#define PORT_LAST 60999u
#define FILLING 65536u /* bytes with which a socket cannot be written to until votesim has taken them */

static const uint8_t any4[16] = {[10] = 0xff, [11] = 0xff}, any6[16];
static const uint8_t loopback4[16] = {[10] = 0xff, [11] = 0xff, [12] = 127, [15] = 1}, loopback6[16] = {[15] = 1};

/* ---- addresses ---- */

static bool is_loopback(const uint8_t address[16])
{
	return (ip_is_v4(address) && address[12] == 127) || memcmp(address, loopback6, 16) == 0;
}

/* Whose is it? UINT32_MAX: nobody's. */
static uint32_t node_at(const uint8_t address[16])
{
	if (ip_is_any(address) || is_loopback(address))
		return node;
	for (uint32_t i = 0; i < shared->address_count; i++)
		if (memcmp(shared->addresses[i].bytes, address, 16) == 0)
			return shared->addresses[i].node;
	return UINT32_MAX;
}

static bool read_address(const struct sockaddr *from, size_t size, uint32_t mark, struct socket_endpoint *place)
{
	const struct sockaddr_in *in4 = (const void *)from;
	const struct sockaddr_in6 *in6 = (const void *)from;

	place->is_stream = mark & SOCKET_IS_STREAM;
	if (size >= sizeof *in4 && from->sa_family == AF_INET) {
		memcpy(place->address, any4, 12);
		memcpy(place->address + 12, &in4->sin_addr, 4);
		place->port = ntohs(in4->sin_port);
		return true;
	}
	if (size >= sizeof *in6 && from->sa_family == AF_INET6) {
		memcpy(place->address, &in6->sin6_addr, 16);
		place->port = ntohs(in6->sin6_port);
		return true;
	}
	return false;
}

/* As accept(2) has it: cut where there is no room, and the size that it would have. */
static void write_address(const struct socket_endpoint *place, uint32_t mark, void *to, uint32_t *size)
{
	struct sockaddr_in in4 = {.sin_family = AF_INET, .sin_port = htons(place->port)};
	struct sockaddr_in6 in6 = {.sin6_family = AF_INET6, .sin6_port = htons(place->port)};
	uint32_t whole = mark & SOCKET_IS_V6 ? sizeof in6 : sizeof in4;

	if (!to || !size)
		return;
	memcpy(&in4.sin_addr, place->address + 12, 4);
	memcpy(&in6.sin6_addr, place->address, 16);
	memcpy(to, mark & SOCKET_IS_V6 ? (const void *)&in6 : &in4, *size < whole ? *size : whole);
	*size = whole;
}

/* Who is at all addresses, and on the same node, has been heard by its loopback. */
static void write_peer(struct socket_endpoint *place, uint32_t mark, void *to, uint32_t *size)
{
	if (ip_is_any(place->address))
		memcpy(place->address, mark & SOCKET_IS_V6 && !ip_is_v4(place->address) ? loopback6 : loopback4, 16);
	write_address(place, mark, to, size);
}

/* What stands before the names of sockets on this node. */
static void add_prefix(char *to, const char *end)
{
	*to = '\0';
	if (shared->prefix[0])
		text_add(text_add_number(text_add(to, end, shared->prefix), end, node), end, "-");
}

static uint32_t name_of(const struct socket_endpoint *place, struct sockaddr_un *name)
{
	char prefix[sizeof shared->prefix + 12];

	add_prefix(prefix, prefix + sizeof prefix);
	return endpoint_to_name(place, prefix, name);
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
	uint64_t whole = MARK_MAGIC | mark;

	K(setsockopt, fd, SOL_SOCKET, MARK_OPTION, &whole, sizeof whole);
}

/* To whom it was connected last, by descriptor: that decides which of the node's addresses is its own. */
static struct towards {
	uint8_t address[16];
	bool is_known;
} towards[TOWARDS_MAX];

static struct towards *towards_of(long fd)
{
	static struct towards others;

	return fd < TOWARDS_MAX ? &towards[fd] : &others;
}

static long open_socket(long domain, long type, long protocol)
{
	uint32_t mark = SOCKET_IS_OURS | (domain == AF_INET6 ? SOCKET_IS_V6 : 0);
	long kind = type & 0xf, fd;

	if (kind == SOCK_STREAM && (!protocol || protocol == IPPROTO_TCP))
		mark |= SOCKET_IS_STREAM;
	else if (kind != SOCK_DGRAM || (protocol && protocol != IPPROTO_UDP))
		return -EPROTONOSUPPORT;
	fd = K(socket, AF_UNIX, type, 0);
	if (fd < 0)
		return fd;
	set_mark(fd, mark);
	towards_of(fd)->is_known = false;
	return fd;
}

static bool own_place(long fd, struct socket_endpoint *place)
{
	struct sockaddr_un name = {0};
	socklen_t size = sizeof name;

	return K(getsockname, fd, &name, &size) == 0 && endpoint_from_name(&name, size, place);
}

static bool peer_place(long fd, struct socket_endpoint *place)
{
	struct sockaddr_un name = {0};
	socklen_t size = sizeof name;

	return K(getpeername, fd, &name, &size) == 0 && endpoint_from_name(&name, size, place);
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
	struct socket_endpoint place;

	return own_place(fd, &place) ? port_bit(place.port) : ALL_PORTS;
}

static long bind_place(long fd, struct socket_endpoint *place)
{
	struct sockaddr_un name = {0};
	long got = -EADDRINUSE;

	if (place->port)
		return K(bind, fd, &name, name_of(place, &name));
	for (uint32_t tries = PORT_FIRST; got == -EADDRINUSE && tries <= PORT_LAST; tries++) {
		uint16_t *last = &shared->ports[node];

		*last = *last < PORT_FIRST || *last >= PORT_LAST ? PORT_FIRST : (uint16_t)(*last + 1);
		place->port = *last;
		got = K(bind, fd, &name, name_of(place, &name));
	}
	return got;
}

static long answer_bind(long fd, uint32_t mark, const struct sockaddr *address, size_t size)
{
	struct socket_endpoint place;

	if (!read_address(address, size, mark, &place))
		return -EINVAL;
	if (node_at(place.address) != node)
		return -EADDRNOTAVAIL;
	return bind_place(fd, &place);
}

/* The node's own address, seen from there. */
static void own_address(const uint8_t from[16], uint8_t own[16])
{
	const uint8_t *address =
		ip_is_any(from) || is_loopback(from) ? NULL : shared_node_address(shared, node, ip_is_v4(from));

	memcpy(own, address ? address : ip_is_v4(from) ? loopback4 : loopback6, 16);
}

/* A socket that has no place gets one, at all of the node's addresses, to which its peer can answer. */
static void take_place(long fd, uint32_t mark)
{
	struct socket_endpoint place = {.is_stream = mark & SOCKET_IS_STREAM};

	if (own_place(fd, &place))
		return;
	place.port = 0;
	memcpy(place.address, mark & SOCKET_IS_V6 ? any6 : any4, 16);
	bind_place(fd, &place);
}

/* ---- the other end ---- */

/* On the same node somebody listens there, or at all addresses. True: the call with that name went through. */
static long call_by_name(long (*call)(void *ctx, const struct sockaddr_un *name, uint32_t size), void *ctx,
			 struct socket_endpoint place)
{
	const uint8_t *const alike[] = {place.address, any4, any6};
	struct sockaddr_un name = {0};
	struct socket_endpoint other = place;
	long got = -ECONNREFUSED;

	if (ip_is_any(place.address))
		memcpy(other.address, ip_is_v4(place.address) ? loopback4 : loopback6, 16);
	for (int i = 0; i < 3 && got == -ECONNREFUSED; i++) {
		if (i)
			memcpy(other.address, alike[i], 16);
		got = call(ctx, &name, name_of(&other, &name));
	}
	return got;
}

/* votesim has a socket with the name of each place on other nodes that somebody here speaks to. */
static void wish_for(const struct socket_endpoint *place)
{
	shared->proxy_requests[shared->proxy_request_count].node = node;
	shared->proxy_requests[shared->proxy_request_count++].endpoint = *place;
	give_turn(now_ns(), WAIT_TIME, "for the network");
}

static long connect_by_name(void *ctx, const struct sockaddr_un *name, uint32_t size)
{
	return K(connect, *(long *)ctx, name, size);
}

/* Until votesim has taken it nobody can write more, so that the program sees when the other node has answered. */
static void fill_socket(long fd)
{
	static const char filling[4096];

	for (uint32_t done = 0; done < FILLING; done += sizeof filling)
		K(sendto, fd, filling, sizeof filling, MSG_DONTWAIT | MSG_NOSIGNAL, 0, 0);
	shared->sender = 1 + node;
	shared->sent_anywhere = 1;
}

/* How has it come out? */
static long end_connecting(long fd, uint32_t mark)
{
	struct socket_endpoint place;
	int error = 0;
	socklen_t size = sizeof error;

	K(getsockopt, fd, SOL_SOCKET, SO_ERROR, &error, &size);
	set_mark(fd, mark & ~(uint32_t)SOCKET_CONNECTS);
	if (!error)
		return 0;
	if (own_place(fd, &place)) {
		const struct shared_connect_error *refusal =
			&shared->connect_errors[place.port % SHARED_CONNECT_ERRORS];

		if (refusal->node == node && refusal->port == place.port)
			return -(long)refusal->error;
	}
	return -error;
}

static long connect_far(ucontext_t *context, long fd, uint32_t mark, const struct socket_endpoint *place)
{
	struct sockaddr_un name = {0};
	long got = K(connect, fd, &name, name_of(place, &name));
	enum wait_end end;

	if (got == -ECONNREFUSED) {
		wish_for(place);
		got = K(connect, fd, &name, name_of(place, &name));
	}
	if (got != 0 || !place->is_stream)
		return got;
	fill_socket(fd);
	set_mark(fd, mark | SOCKET_CONNECTS);
	if (K(fcntl, fd, F_GETFL) & O_NONBLOCK)
		return -EINPROGRESS;
	end = await_descriptor(fd, POLLOUT, 0);
	if (end == WAIT_SIGNAL)
		return ended_by_signal(context, SYS_connect);
	return end == WAIT_LATE ? -EINPROGRESS : end_connecting(fd, mark);
}

static long answer_connect(ucontext_t *context, long fd, uint32_t mark, const struct sockaddr *address, size_t size)
{
	struct socket_endpoint place;
	uint32_t to;
	long got;

	if (size >= sizeof address->sa_family && address->sa_family == AF_UNSPEC)
		return K(connect, fd, address, size);
	if (!read_address(address, size, mark, &place))
		return -EAFNOSUPPORT;
	if (mark & SOCKET_CONNECTS && !is_ready(fd, POLLOUT))
		return -EALREADY;
	to = node_at(place.address);
	if (to == UINT32_MAX)
		return -ENETUNREACH;
	take_place(fd, mark);
	towards_of(fd)->is_known = true;
	memcpy(towards_of(fd)->address, place.address, 16);
	if (to != node)
		return connect_far(context, fd, mark, &place);
	got = call_by_name(connect_by_name, &fd, place);
	forget_ports(fd);
	stir_peer(fd);
	return got == -ECONNREFUSED && !place.is_stream ? 0 : got; /* who sends there is told */
}

/* ---- messages ---- */

long receive_named(long fd, uint32_t mark, struct msghdr *message, long flags)
{
	struct sockaddr_un name = {0};
	struct msghdr inner = *message;
	struct socket_endpoint place;
	long got;

	inner.msg_name = message->msg_name ? &name : NULL;
	inner.msg_namelen = sizeof name;
	got = K(recvmsg, fd, &inner, flags);
	if (got < 0)
		return got;
	message->msg_flags = inner.msg_flags;
	message->msg_controllen = 0;
	if (message->msg_name && endpoint_from_name(&name, inner.msg_namelen, &place))
		write_peer(&place, mark, message->msg_name, &message->msg_namelen);
	else
		message->msg_namelen = 0;
	return got;
}

struct sending {
	long fd, flags;
	struct msghdr message;
};

static long send_by_name(void *ctx, const struct sockaddr_un *name, uint32_t size)
{
	struct sending *sending = ctx;
	long got;

	sending->message.msg_name = (void *)(uintptr_t)name;
	sending->message.msg_namelen = size;
	got = K(sendmsg, sending->fd, &sending->message, sending->flags);
	sending->message.msg_name = NULL;
	return got;
}

long send_named(long fd, uint32_t mark, const struct msghdr *message, long flags)
{
	struct sending sending = {fd, flags | MSG_NOSIGNAL, *message};
	struct sockaddr_un name = {0};
	struct socket_endpoint place;
	size_t whole = 0;
	uint32_t to;
	long got;

	sending.message.msg_controllen = 0;
	shared->sender = 1 + node;
	if (!message->msg_name || mark & SOCKET_IS_STREAM) {
		shared->sent_anywhere = 1;
		sending.message.msg_name = NULL;
		sending.message.msg_namelen = 0;
		got = K(sendmsg, fd, &sending.message, mark & SOCKET_IS_STREAM ? flags : sending.flags);
		if (got >= 0)
			stir_peer(fd);
		return got;
	}
	if (!read_address(message->msg_name, message->msg_namelen, mark, &place))
		return -EAFNOSUPPORT;
	for (size_t i = 0; i < message->msg_iovlen; i++)
		whole += message->msg_iov[i].iov_len;
	if (whole > 65507)
		return -EMSGSIZE;
	to = node_at(place.address);
	if (to == UINT32_MAX)
		return -ENETUNREACH;
	take_place(fd, mark);
	if (to == node) {
		got = call_by_name(send_by_name, &sending, place);
		if (got >= 0)
			stir_but_pipes();
	} else {
		got = send_by_name(&sending, &name, name_of(&place, &name));
		if (got == -ECONNREFUSED) {
			wish_for(&place);
			got = send_by_name(&sending, &name, name_of(&place, &name));
		}
		shared->sender = 1 + node;
		shared->sent_to[to / 64] |= 1ull << to % 64;
	}
	return got == -ECONNREFUSED ? (long)whole : got; /* nobody is there, which UDP does not tell */
}

long answer_accept(long fd, uint32_t mark, struct sockaddr *address, uint32_t *size, long flags)
{
	long accepted = K(accept4, fd, 0, 0, flags);
	struct socket_endpoint place;

	if (accepted < 0)
		return accepted;
	set_mark(accepted, mark);
	if (peer_place(accepted, &place))
		write_peer(&place, mark, address, size);
	return accepted;
}

/* ---- options, names ---- */

/* At all of the node's addresses: its peer sees one of them. */
static long answer_getsockname(long fd, uint32_t mark, void *to, uint32_t *size)
{
	struct socket_endpoint place = {0}, peer;

	if (!own_place(fd, &place))
		memcpy(place.address, mark & SOCKET_IS_V6 ? any6 : any4, 16);
	else if (ip_is_any(place.address) && peer_place(fd, &peer))
		own_address(peer.address, place.address);
	else if (ip_is_any(place.address) && towards_of(fd)->is_known)
		own_address(towards_of(fd)->address, place.address);
	write_address(&place, mark, to, size);
	return 0;
}

static long answer_getpeername(long fd, uint32_t mark, void *to, uint32_t *size)
{
	struct socket_endpoint place;

	if (mark & SOCKET_CONNECTS || !peer_place(fd, &place))
		return -ENOTCONN;
	write_peer(&place, mark, to, size);
	return 0;
}

static long answer_getsockopt(long fd, uint32_t mark, const long with[6])
{
	int value = 0, *to = (int *)with[3];
	socklen_t *size = (socklen_t *)with[4];

	if (with[1] == SOL_SOCKET && with[2] == SO_ERROR && mark & SOCKET_CONNECTS)
		value = (int)(is_ready(fd, POLLOUT) ? -end_connecting(fd, mark) : 0);
	else if (with[1] == SOL_SOCKET && with[2] == SO_DOMAIN)
		value = mark & SOCKET_IS_V6 ? AF_INET6 : AF_INET;
	else if (with[1] == SOL_SOCKET && with[2] == SO_PROTOCOL)
		value = mark & SOCKET_IS_STREAM ? IPPROTO_TCP : IPPROTO_UDP;
	else if (with[1] == SOL_SOCKET && (with[2] == SO_RCVBUF || with[2] == SO_SNDBUF) &&
		 !(mark & SOCKET_IS_STREAM))
		value = 16 << 20;
	else if (with[1] == SOL_SOCKET)
		return K(getsockopt, fd, with[1], with[2], with[3], with[4]);
	else if (with[1] == IPPROTO_TCP && with[2] == TCP_MAXSEG)
		value = 1460;
	if (*size > sizeof value && with[1] != SOL_SOCKET) /* a structure: nothing is known */
		memset(to, 0, *size);
	if (*size < sizeof value)
		return -EINVAL;
	*to = value;
	if (with[1] == SOL_SOCKET || *size == sizeof value)
		*size = sizeof value;
	return 0;
}

/* What a node's interfaces are is asked of a real one. */
static long answer_ioctl(long fd, const long with[6])
{
	long real, got;

	if (with[1] < 0x8910 || with[1] > 0x8970) /* SIOCGIFNAME and what follows */
		return K(ioctl, fd, with[1], with[2]);
	real = K(socket, AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	got = K(ioctl, real, with[1], with[2]);
	K(close, real);
	return got;
}

/* ---- corosync's sockets, where nodes have no network of their own ---- */

static bool is_of_corosync(const char *name)
{
	static const char *const services[] = {"cmap", "cfg", "cpg", "quorum", "votequorum"};

	for (size_t i = 0; i < sizeof services / sizeof *services; i++)
		if (text_is(name, services[i]))
			return true;
	return false;
}

static long connect_local(long fd, const struct sockaddr *address, size_t size)
{
	struct sockaddr_un own = {0};
	const char *end = own.sun_path + sizeof own.sun_path;

	if (!shared->prefix[0] || address->sa_family != AF_UNIX ||
	    size <= offsetof(struct sockaddr_un, sun_path) + 1 || size > sizeof own)
		return K(connect, fd, address, size);
	memcpy(&own, address, size);
	own.sun_path[sizeof own.sun_path - 1] = '\0';
	if (own.sun_path[0] || !is_of_corosync(own.sun_path + 1))
		return K(connect, fd, address, size);
	memset(own.sun_path, 0, sizeof own.sun_path);
	add_prefix(own.sun_path + 1, end);
	text_add(own.sun_path + 1 + text_size(own.sun_path + 1), end,
		 ((const struct sockaddr_un *)(const void *)address)->sun_path + 1);
	return K(connect, fd, &own, sizeof own);
}

bool answer_socket(ucontext_t *context, long number, const long with[6], long *answer)
{
	uint32_t mark;

	if (number == SYS_socket && (with[0] == AF_INET || with[0] == AF_INET6)) {
		*answer = open_socket(with[0], with[1], with[2]);
		return true;
	}
	if (number == SYS_socket && with[0] == AF_VSOCK) { /* it belongs to no network namespace */
		*answer = -EAFNOSUPPORT;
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
		mark = descriptor_mark(with[0]);
		break;
	default:
		return false;
	}
	if (!mark && number == SYS_connect) {
		*answer = connect_local(with[0], (void *)with[1], (size_t)with[2]);
		forget_ports(with[0]);
		if (*answer == 0 || *answer == -EINPROGRESS)
			stir_peer(with[0]);
		return true;
	}
	if (!mark)
		return false;
	mark = socket_mark(with[0]); /* another process may have changed it */
	switch (number) {
	case SYS_bind:
		*answer = answer_bind(with[0], mark, (void *)with[1], (size_t)with[2]);
		return true;
	case SYS_connect:
		*answer = answer_connect(context, with[0], mark, (void *)with[1], (size_t)with[2]);
		return true;
	case SYS_listen:
		take_place(with[0], mark);
		*answer = K(listen, with[0], with[1]);
		stir();
		return true;
	case SYS_getsockname:
		*answer = answer_getsockname(with[0], mark, (void *)with[1], (uint32_t *)with[2]);
		return true;
	case SYS_getpeername:
		*answer = answer_getpeername(with[0], mark, (void *)with[1], (uint32_t *)with[2]);
		return true;
	case SYS_getsockopt:
		*answer = answer_getsockopt(with[0], mark, with);
		return true;
	case SYS_setsockopt: /* those that bear on time and life are the kernel's to keep */
		*answer = 0;
		return with[1] != SOL_SOCKET || with[2] == SO_BINDTODEVICE || with[2] == SO_MARK ||
		       with[2] == MARK_OPTION;
	default:
		*answer = answer_ioctl(with[0], with);
		return true;
	}
}
