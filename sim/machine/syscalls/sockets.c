/* Creating, connecting, configuring and closing sockets. socket_io.c sends and receives. */
#include "sim/machine/syscalls/sockets.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <linux/magic.h>
#include <linux/memfd.h>
#include <linux/netlink.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdcountof.h>
#include <sys/ioctl.h>
#include <sys/vfs.h>

#include "sim/machine/preload/send_buffer.h"
#include "sim/machine/syscalls/carriers.h"
#include "sim/machine/syscalls/client_watch.h"
#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/interface_changes.h"
#include "sim/machine/syscalls/log_calls.h"
#include "sim/machine/syscalls/refusals.h"
#include "sim/machine/syscalls/user_memory.h"
#include "sim/machine/syscalls/wakeups.h"

#define SOCKET_FLAGS (SOCK_NONBLOCK | SOCK_CLOEXEC)
#define SOCKET_TYPE_MASK 0xf
#define OPTION_MAX_BYTES 512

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

/* ---- socket(2) ---- */

static long open_emulated(enum socket_kind kind, int family, int type, int protocol)
{
	struct network_call *call = call_buffer();
	long fd;

	add_credentials();
	if ((kind == SOCKET_PACKET || kind == SOCKET_ICMP6) && !(call->capabilities & 1u << CAP_NET_RAW))
		return -EPERM;
	fd = open_carrier(kind, type & SOCKET_FLAGS);
	if (fd < 0)
		return fd;
	call->args[0] = (int32_t)kind;
	call->args[1] = family;
	call->args[2] = type & SOCKET_TYPE_MASK;
	call->args[3] = protocol;
	return finish_carrier(fd, network_call(CALL_OPEN, 0));
}

static long open_ip_socket(int family, int type, int protocol)
{
	int kind = type & SOCKET_TYPE_MASK;

	if (kind > SOCK_PACKET || protocol < 0 || protocol >= IPPROTO_MAX)
		return -EINVAL;
	if (kind == SOCK_STREAM && (!protocol || protocol == IPPROTO_TCP))
		return open_emulated(SOCKET_TCP, family, type, IPPROTO_TCP);
	if (kind == SOCK_DGRAM && (!protocol || protocol == IPPROTO_UDP))
		return open_emulated(SOCKET_UDP, family, type, IPPROTO_UDP);
	if (kind == SOCK_RAW && family == AF_INET6 && protocol == IPPROTO_ICMPV6)
		return open_emulated(SOCKET_ICMP6, family, type, protocol);
	if ((kind == SOCK_RAW && protocol) || kind == SOCK_PACKET)
		return refuse_because(-EPERM, "socket(SOCK_RAW)", "raw sockets are not simulated");
	if (kind == SOCK_DGRAM && protocol == (family == AF_INET ? IPPROTO_ICMP : IPPROTO_ICMPV6))
		return refuse_because(-EACCES, "socket(IPPROTO_ICMP)", "ping is not simulated");
	if (protocol ==
	    IPPROTO_SCTP) /* as on a kernel without the module; no warning, since libknet always tries it */
		return -EPROTONOSUPPORT;
	return kind == SOCK_STREAM || kind == SOCK_DGRAM || kind == SOCK_RAW ? -EPROTONOSUPPORT : -ESOCKTNOSUPPORT;
}

static long with_default_buffer(long fd)
{
	const int bytes = UNIX_SEND_BUFFER_BYTES;

	if (fd >= 0)
		K(setsockopt, fd, SOL_SOCKET, SO_SNDBUF, &bytes, sizeof bytes);
	return fd;
}

long sys_socket(ucontext_t *context, long number, const long args[6])
{
	int family = (int)args[0], type = (int)args[1], protocol = (int)args[2], kind = type & SOCKET_TYPE_MASK;
	bool is_datagram = kind == SOCK_RAW || kind == SOCK_DGRAM;
	long fd;

	if (type & ~(SOCKET_TYPE_MASK | SOCKET_FLAGS))
		return -EINVAL;
	if (family == AF_INET || family == AF_INET6)
		return open_ip_socket(family, type, protocol);
	if (family == AF_PACKET)
		return is_datagram ? open_emulated(SOCKET_PACKET, family, type, protocol) : -ESOCKTNOSUPPORT;
	if (family == AF_NETLINK && protocol == NETLINK_SOCK_DIAG && is_datagram)
		return open_emulated(SOCKET_DIAG, family, type, protocol);
	if (family == AF_VSOCK) /* network namespaces do not isolate it */
		return -EAFNOSUPPORT;
	fd = pass_to_kernel(context, number, args);
	if (fd >= 0 && family == AF_NETLINK && protocol == NETLINK_NETFILTER)
		refuse_because(
			0, "socket(NETLINK_NETFILTER)",
			"firewall rules have no effect on the simulated network; use a partition or link step");
	if (fd >= 0 && family == AF_NETLINK && protocol == NETLINK_ROUTE)
		set_mark(fd, make_mark(SOCKET_ROUTE, 0, 0));
	return family == AF_UNIX ? with_default_buffer(fd) : fd;
}

/* ---- bind, listen, accept ---- */

static long call_with_name(enum network_call_kind kind, uint32_t mark, const long args[6])
{
	long result = check_name((const void *)args[1], args[2]);

	if (result != 0)
		return result;
	call_buffer()->size = (uint32_t)args[2];
	memcpy(call_buffer()->data, (const void *)args[1], (uint32_t)args[2]);
	return network_call(kind, mark);
}

/* The kernel would choose the name at random. */
static long autobind_unix(long fd)
{
	struct sockaddr_un name = {.sun_family = AF_UNIX};
	socklen_t size = sizeof name;
	long result;

	if (K(getsockname, fd, &name, &size) == 0 && size > sizeof name.sun_family)
		return 0;
	do {
		uint32_t number = ++shared->network.carriers;

		for (int i = 0; i < 5; i++)
			name.sun_path[5 - i] = "0123456789abcdef"[number >> 4 * i & 15];
		result = K(bind, fd, &name, sizeof name.sun_family + 6);
	} while (result == -EADDRINUSE);
	return result;
}

static int int_option(long fd, int name)
{
	int value = 0;
	socklen_t size = sizeof value;

	K(getsockopt, fd, SOL_SOCKET, name, &value, &size);
	return value;
}

long sys_bind(ucontext_t *context, long number, const long args[6])
{
	uint32_t mark = descriptor_mark(args[0]);
	const sa_family_t *family = (const void *)args[1];

	if (has_carrier(mark)) {
		add_credentials();
		return call_with_name(CALL_BIND, mark, args);
	}
	wake_node();
	if ((int)args[2] == sizeof *family && can_read(family, sizeof *family) && *family == AF_UNIX &&
	    int_option(args[0], SO_DOMAIN) == AF_UNIX)
		return autobind_unix(args[0]);
	return pass_to_kernel(context, number, args);
}

long sys_listen(ucontext_t *context, long number, const long args[6])
{
	uint32_t mark = descriptor_mark(args[0]);
	bool was_listening = socket_state(mark)->flags & SOCKET_IS_LISTENING;
	long result;

	if (!has_carrier(mark)) {
		invalidate_ports(args[0]);
		wake_node();
		return pass_to_kernel(context, number, args);
	}
	do {
		call_buffer()->args[0] = (int32_t)args[1];
		result = network_call(CALL_LISTEN, mark);
	} while (result == CALL_NEEDS_CARRIER && (result = attach_carrier(args[0], mark)) == 0);
	if (result == 0 && !was_listening)
		fill_carrier(args[0]);
	return result;
}

/* A listener's carrier is readable while connections are pending. votesim makes it so again if more are left. */
static long accept_emulated(long listener, uint32_t mark, const long args[6], long flags)
{
	struct network_call *call = call_buffer();
	long fd = open_carrier(SOCKET_TCP, flags), result;

	if (fd < 0)
		return fd;
	result = connect_stream_carrier(fd);
	if (result != 0)
		return finish_carrier(fd, result);
	K(recvfrom, listener, call->data, sizeof call->data, MSG_DONTWAIT, 0, 0);
	add_credentials();
	fd = finish_carrier(fd, network_call(CALL_ACCEPT, mark));
	if (fd < 0)
		return fd;
	copy_socket_timeouts(listener, fd);
	result = args[1] ? copy_name_out(call->data, call->size, (void *)args[1], (void *)args[2]) : 0;
	if (result == 0)
		return fd;
	socket_close(fd);
	invalidate_descriptor(fd);
	return result;
}

static bool is_listening(long fd, uint32_t mark)
{
	if (has_carrier(mark))
		return socket_state(mark)->flags & SOCKET_IS_LISTENING;
	return int_option(fd, SO_ACCEPTCONN);
}

long sys_accept(ucontext_t *context, long number, const long args[6])
{
	long fd = args[0], flags = number == SYS_accept4 ? (int)args[3] : 0;
	uint32_t mark = descriptor_mark(fd);

	if (!(flags & ~SOCKET_FLAGS) && !is_ready(fd, POLLIN) && is_listening(fd, mark)) {
		uint64_t until_ns = socket_deadline_ns(fd, 0, false);
		enum wait_result outcome =
			AWAIT(is_ready(fd, POLLIN), until_ns, descriptor_wait_kind(fd, POLLIN), "for a connection");

		if (outcome != WAIT_READY)
			return socket_wait_result(context, number, outcome, until_ns);
	}
	if (!has_carrier(mark)) {
		wake_writers();
		return with_default_buffer(pass_to_kernel(context, number, args));
	}
	if (flags & ~SOCKET_FLAGS)
		return -EINVAL;
	if (mark_kind(mark) != SOCKET_TCP)
		return -EOPNOTSUPP;
	return is_listening(fd, mark) ? accept_emulated(fd, mark, args, flags) : -EINVAL;
}

/* ---- connect ---- */

static bool is_corosync_socket(const struct sockaddr_un *address, uint32_t size)
{
	static const char *const services[] = {"cmap", "cfg", "cpg", "quorum", "votequorum"};
	struct sockaddr_un copy = {0};

	if (size <= offsetof(struct sockaddr_un, sun_path) + 1 || size > sizeof copy || !can_read(address, size) ||
	    address->sun_family != AF_UNIX || address->sun_path[0])
		return false;
	memcpy(&copy, address, size);
	copy.sun_path[sizeof copy.sun_path - 1] = '\0';
	for (size_t i = 0; i < countof(services); i++)
		if (text_equals(copy.sun_path + 1, services[i]))
			return true;
	return false;
}

/* On nodes without namespaces, the names of corosync's sockets begin with the node's prefix. */
static long connect_with_prefix(long fd, const struct sockaddr_un *address, uint32_t size)
{
	struct sockaddr_un local = {.sun_family = AF_UNIX};
	const char *end = local.sun_path + sizeof local.sun_path;
	char *at = local.sun_path + 1;

	if (names_log_socket(address, size))
		return log_connect(fd, address, size);
	if (!shared->prefix[0] || !is_corosync_socket(address, size))
		return K(connect, fd, address, size);
	at = text_append(text_append_number(text_append(at, end, shared->prefix), end, node), end, "-");
	text_append(at, end, address->sun_path + 1);
	return K(connect, fd, &local, sizeof local);
}

/* With a full backlog, the kernel would block. */
static long try_connect_native(const long args[6])
{
	long flags = K(fcntl, args[0], F_GETFL), result;
	bool blocks = flags >= 0 && !(flags & O_NONBLOCK);

	if (blocks)
		K(fcntl, args[0], F_SETFL, flags | O_NONBLOCK);
	result = connect_with_prefix(args[0], (const void *)args[1], (uint32_t)args[2]);
	if (blocks)
		K(fcntl, args[0], F_SETFL, flags);
	return result;
}

static long connect_native(ucontext_t *context, const long args[6])
{
	long result = try_connect_native(args);

	if (result == -EAGAIN) {
		uint64_t until_ns = socket_deadline_ns(args[0], 0, true);
		enum wait_result outcome = AWAIT((result = try_connect_native(args)) != -EAGAIN, until_ns,
						 WAIT_ANYTHING, "for a connection");

		if (outcome != WAIT_READY)
			return socket_wait_result(context, SYS_connect, outcome, until_ns);
	}
	invalidate_ports(args[0]);
	if (result == 0)
		wake_peer(args[0]);
	if (is_corosync_socket((const void *)args[1], (uint32_t)args[2]))
		client_watch_note_connect(((const struct sockaddr_un *)args[1])->sun_path + 1, result);
	return result;
}

long sys_connect(ucontext_t *context, long number, const long args[6])
{
	long fd = args[0], result;
	uint32_t mark = descriptor_mark(fd);
	const struct shared_socket *state = socket_state(mark);
	enum wait_result outcome;
	uint64_t until_ns;

	if (!has_carrier(mark))
		return connect_native(context, args);
	do
		result = call_with_name(CALL_CONNECT, mark, args);
	while (result == CALL_NEEDS_CARRIER && (result = attach_carrier(fd, mark)) == 0);
	if (result == -EINPROGRESS && state->flags & SOCKET_IS_CONNECTING)
		fill_carrier(fd);
	if (result == -EINPROGRESS || result == -EALREADY) {
		until_ns = socket_deadline_ns(fd, 0, true);
		if (!until_ns)
			return result;
		outcome = AWAIT(!(state->flags & SOCKET_IS_CONNECTING), until_ns,
				wait_on_ports(WAIT_INPUT, mark_bit(mark)), "for a connection");
		if (outcome != WAIT_READY)
			return outcome == WAIT_TIMEOUT ? result
						       : socket_wait_result(context, number, outcome, until_ns);
		result =
			call_with_name(CALL_CONNECT, mark, args); /* as on Linux, a second call reports the outcome */
	}
	if (result < 0 && !state->error)
		clear_carrier_error(fd, mark);
	return result;
}

/* ---- shutdown, close ---- */

long sys_shutdown(ucontext_t *context, long number, const long args[6])
{
	uint32_t mark = descriptor_mark(args[0]);

	if (!has_carrier(mark)) {
		wake_except_pipe_readers(); /* also other threads that wait on this end */
		return pass_to_kernel(context, number, args);
	}
	if (mark_kind(mark) == SOCKET_UDP && ((int)args[1] == SHUT_RD || (int)args[1] == SHUT_RDWR))
		K(shutdown, args[0], SHUT_RD);
	call_buffer()->args[0] = (int32_t)args[1];
	return network_call(CALL_SHUTDOWN, mark);
}

static bool is_lingering(int32_t handle)
{
	call_buffer()->args[0] = handle;
	return network_call(CALL_IS_LINGERING, 0) > 0;
}

/* syslog(3) closes two unconnected sockets for each line if nothing listens. Only a sender can wait for one. */
static long close_native(long fd)
{
	uint32_t peer;

	if (!shared->usage[node].passes_fds && !shared->usage[node].uses_sigio && !socket_peer(fd, &peer)) {
		wake_writers();
		return K(close, fd);
	}
	wake_peer(fd);
	report_possible_close(); /* emulated sockets may have been in transit in it */
	return K(close, fd);
}

long socket_close(long fd)
{
	uint32_t mark = descriptor_mark(fd);
	long result, linger_s;
	int32_t handle;

	if (!has_carrier(mark))
		return close_native(fd);
	result = K(close, fd);
	linger_s = network_call(CALL_CLOSED, mark);
	handle = call_buffer()->args[0];
	if (linger_s > 0) {
		invalidate_descriptor(fd); /* other threads may reuse the number meanwhile */
		AWAIT(!is_lingering(handle), after_ns((uint64_t)linger_s * SECOND_NS),
		      wait_on_ports(WAIT_INPUT, ALL_PORTS), "for a socket to close");
	}
	return result;
}

/* ---- names and options ---- */

long sys_socket_name(ucontext_t *context, long number, const long args[6])
{
	uint32_t mark = descriptor_mark(args[0]);
	long result;

	if (!has_carrier(mark))
		return pass_to_kernel(context, number, args);
	result = network_call(number == SYS_getsockname ? CALL_LOCAL_NAME : CALL_PEER_NAME, mark);
	return result < 0 ? result
			  : copy_name_out(call_buffer()->data, call_buffer()->size, (void *)args[1], (void *)args[2]);
}

static bool is_timeout_option(const long args[6])
{
	int name = (int)args[2];

	return (int)args[1] == SOL_SOCKET &&
	       (name == SO_RCVTIMEO || name == SO_SNDTIMEO || name == SO_RCVTIMEO_NEW || name == SO_SNDTIMEO_NEW);
}

static bool is_socket_option(const long args[6], int name)
{
	return (int)args[1] == SOL_SOCKET && (int)args[2] == name;
}

/* args[3] tells votesim that the value cannot be read; an unknown option or a wrong size is reported first. */
long sys_setsockopt(ucontext_t *context, long number, const long args[6])
{
	struct network_call *call = call_buffer();
	uint32_t mark = descriptor_mark(args[0]);
	int size = (int)args[4];

	if (is_timeout_option(args))
		return set_socket_timeout(args);
	if (!has_carrier(mark) && is_socket_option(args, SO_MAX_PACING_RATE)) /* holds the mark */
		return K(setsockopt, args[0], SOL_SOCKET, SO_DEBUG, &(int){0}, size);
	if (!has_carrier(mark))
		return pass_to_kernel(context, number, args);
	if (size < 0)
		return -EINVAL;
	if (is_socket_option(args, SO_OOBINLINE))
		pass_to_kernel(context, number, args);
	add_credentials();
	call->size = (uint32_t)(size < OPTION_MAX_BYTES ? size : OPTION_MAX_BYTES);
	call->args[0] = (int32_t)args[1];
	call->args[1] = (int32_t)args[2];
	call->args[3] = call->size && !can_read((const void *)args[3], call->size);
	if (!call->args[3])
		memcpy(call->data, (const void *)args[3], call->size);
	return network_call(CALL_SET_OPTION, mark);
}

long sys_getsockopt(ucontext_t *context, long number, const long args[6])
{
	struct network_call *call = call_buffer();
	uint32_t mark = descriptor_mark(args[0]);
	int *size = (int *)args[4], error;
	long result = 0;

	if (!has_carrier(mark) || is_timeout_option(args))
		return pass_to_kernel(context, number, args);
	if (!can_write(size, sizeof *size))
		return -EFAULT;
	if (*size < 0)
		return -EINVAL;
	if (is_socket_option(args, SO_ERROR)) {
		error = (int)-take_socket_error(args[0], mark);
		call->size = (uint32_t)*size < sizeof error ? (uint32_t)*size : sizeof error;
		memcpy(call->data, &error, sizeof error);
	} else {
		call->size = (uint32_t)(*size < OPTION_MAX_BYTES ? *size : OPTION_MAX_BYTES);
		call->args[0] = (int32_t)args[1];
		call->args[1] = (int32_t)args[2];
		result = network_call(CALL_GET_OPTION, mark);
	}
	if (result < 0)
		return result;
	if (call->size && !can_write((void *)args[3], call->size))
		return -EFAULT;
	memcpy((void *)args[3], call->data, call->size);
	*size = (int)call->size;
	return 0;
}

/* ---- ioctl ---- */

static long copy_int_out(long value, long to)
{
	if (value < 0)
		return value;
	if (!can_write((void *)to, sizeof(int)))
		return -EFAULT;
	*(int *)to = (int)value;
	return 0;
}

/* Requests about interfaces and routes go to a real IP socket. */
static long interface_ioctl(uint32_t request, long argument)
{
	long real = K(socket, AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0), result;

	if (real < 0)
		return real;
	result = K(ioctl, real, request, argument);
	K(close, real);
	if (result == 0)
		interface_changed_by_ioctl(request, (const void *)argument);
	return result;
}

bool socket_ioctl(const long args[6], long *result)
{
	uint32_t mark = descriptor_mark(args[0]), request = (uint32_t)args[1];
	bool is_tcp = mark_kind(mark) == SOCKET_TCP;
	long size;

	if (!has_carrier(mark))
		return false;
	if (request >= SIOCADDRT && request <= SIOCSIFMAP) {
		*result = interface_ioctl(request, args[2]);
	} else if (request == SIOCOUTQ || (request == SIOCOUTQNSD && is_tcp)) {
		call_buffer()->args[0] = request == SIOCOUTQ;
		*result = copy_int_out(network_call(CALL_UNSENT_BYTES, mark), args[2]);
	} else if (request == SIOCINQ && is_tcp && socket_state(mark)->flags & SOCKET_IS_LISTENING) {
		*result = -EINVAL;
	} else if (request == SIOCINQ && !is_tcp) {
		int queued = 0;

		K(ioctl, args[0], SIOCINQ, &queued);
		size = queued - (long)sizeof(struct received_header);
		*result = copy_int_out(size > 0 ? size : 0, args[2]);
	} else if (request == SIOCATMARK && !is_tcp) {
		*result = -ENOTTY;
	} else {
		return false;
	}
	return true;
}

/* ---- /proc/net ---- */

static enum proc_table table_at(long fd, const char *path)
{
	static const char names[PROC_TABLES][10] = {"tcp", "tcp6", "udp", "udp6", "sockstat", "sockstat6", "snmp"};
	const char *name = path + text_length(path);
	struct statfs system = {0};
	enum proc_table table = PROC_TCP;

	while (name > path && name[-1] != '/')
		name--;
	while (table < PROC_TABLES && !text_equals(name, names[table]))
		table++;
	return table < PROC_TABLES && K(fstatfs, fd, &system) == 0 && system.f_type == PROC_SUPER_MAGIC ? table
													: PROC_TABLES;
}

void socket_list_opened(long fd, const char *path)
{
	struct network_call *call = call_buffer();
	enum proc_table table = table_at(fd, path);
	long list, size;

	if (table == PROC_TABLES)
		return;
	list = K(memfd_create, "sockets", MFD_CLOEXEC);
	if (list < 0)
		return;
	for (long offset = 0;; offset += size) {
		call->args[0] = (int32_t)table;
		call->args[1] = (int32_t)offset;
		size = network_call(CALL_LIST_SOCKETS, 0);
		if (size <= 0)
			break;
		K(pwrite64, list, call->data, size, offset);
	}
	K(dup3, list, fd, K(fcntl, fd, F_GETFD) & FD_CLOEXEC ? O_CLOEXEC : 0);
	K(close, list);
	invalidate_descriptor(fd);
}
