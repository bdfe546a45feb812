#include "sim/machine/syscalls/carriers.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <linux/futex.h>
#include <sys/stat.h>
#include <sys/time.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/refusals.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/sockets.h"
#include "sim/machine/syscalls/user_memory.h"

#define TAG_OPTION SO_MAX_PACING_RATE
#define TAG_MAGIC 7u
#define CARRIER_BUFFER_BYTES 106496 /* the kernel doubles it */
#define FILLER_BYTES 65536u         /* more than a quarter of that */

/* Stored in an option that AF_UNIX and AF_NETLINK ignore, so that it stays with the open file. */
struct socket_tag {
	uint32_t mark;
	uint32_t receive_excess_us : 14, send_excess_us : 14; /* by which the kernel has rounded up the timeouts */
	uint32_t magic : 4;
};

/* ---- calls ---- */

static long refuse_namespace(void)
{
	return refuse_because(-ENETDOWN, "an IP socket in a new network namespace",
			      "only the node's own namespace has a network");
}

long network_call(enum network_call_kind kind, uint32_t mark)
{
	struct network_call *call = call_buffer();

	call->kind = kind;
	call->node = node;
	call->mark = mark;
	atomic_store(&call->is_pending, 1);
	ring_doorbell();
	while (atomic_load(&call->is_pending))
		K(futex, &call->is_pending, FUTEX_WAIT, 1);
	switch (call->result) {
	case CALL_REFUSES_MULTICAST:
		return refuse_because(kind == CALL_SET_OPTION ? -ENODEV : -ENETUNREACH, "multicast",
				      "the network between nodes carries only unicast and broadcast");
	case CALL_REFUSES_RAW:
		return refuse_because(-EPERM, "sending on a raw socket",
				      "only ARP and IPv6 neighbor advertisements are simulated");
	case CALL_REFUSES_OPTION:
		return refuse_because(-ENOPROTOOPT, "a socket option for filters, repair or offloading",
				      "it is not simulated");
	case CALL_REFUSES_NAMESPACE:
		return refuse_namespace();
	default:
		return call->result;
	}
}

void add_credentials(void)
{
	struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
	struct __user_cap_data_struct sets[2] = {0};

	K(capget, &header, sets);
	call_buffer()->capabilities = sets[0].effective;
	call_buffer()->uid = (uint32_t)K(geteuid);
}

/* ---- marks ---- */

static struct socket_tag read_tag(long fd)
{
	struct socket_tag tag = {0};
	socklen_t size = sizeof tag;

	K(getsockopt, fd, SOL_SOCKET, TAG_OPTION, &tag, &size);
	return tag.magic == TAG_MAGIC ? tag : (struct socket_tag){.magic = TAG_MAGIC};
}

static void write_tag(long fd, struct socket_tag tag)
{
	K(setsockopt, fd, SOL_SOCKET, TAG_OPTION, &tag, sizeof tag);
}

uint32_t socket_mark(long fd)
{
	return read_tag(fd).mark;
}

void set_mark(long fd, uint32_t mark)
{
	write_tag(fd, (struct socket_tag){.mark = mark, .magic = TAG_MAGIC});
	invalidate_descriptor(fd);
}

/* ---- carriers ---- */

/* votesim leaves a byte unread in each carrier. Discarding it is how it raises POLLERR: see ../network/README.md. */
static void send_sentinel(long fd)
{
	K(sendto, fd, "", 1, MSG_DONTWAIT | MSG_NOSIGNAL, 0, 0);
}

static long connect_carrier(long fd, enum carrier_end end, uint32_t number)
{
	struct sockaddr_un name = {0};
	long result = K(connect, fd, &name, carrier_name(&name, shared->prefix, end, number));

	if (result == 0)
		send_sentinel(fd);
	return result;
}

long connect_stream_carrier(long fd)
{
	long result = connect_carrier(fd, CARRIER_LISTENER, node);

	return result == -ECONNREFUSED ? refuse_namespace() : result;
}

long open_carrier(enum socket_kind kind, long flags)
{
	const int buffer_bytes = CARRIER_BUFFER_BYTES;
	long fd = K(socket, AF_UNIX, (kind == SOCKET_TCP ? SOCK_STREAM : SOCK_DGRAM) | flags, 0);
	uint32_t number = ++shared->network.carriers;
	struct sockaddr_un name = {0};
	struct stat info = {0};

	if (fd < 0)
		return fd;
	K(setsockopt, fd, SOL_SOCKET, SO_SNDBUF, &buffer_bytes, sizeof buffer_bytes);
	K(bind, fd, &name, carrier_name(&name, shared->prefix, CARRIER_PROGRAM, number));
	K(fstat, fd, &info);
	call_buffer()->carrier = number;
	call_buffer()->inode = info.st_ino;
	return fd;
}

long finish_carrier(long fd, long result)
{
	if (result < 0) {
		K(close, fd);
		return result;
	}
	if (mark_kind((uint32_t)result) != SOCKET_TCP)
		connect_carrier(fd, CARRIER_VOTESIM, call_buffer()->carrier);
	set_mark(fd, (uint32_t)result);
	return fd;
}

static long replace_carrier(long fd)
{
	long fresh = open_carrier(SOCKET_TCP, K(fcntl, fd, F_GETFL) & O_NONBLOCK);

	if (fresh < 0)
		return fresh;
	set_mark(fresh, socket_mark(fd));
	copy_socket_timeouts(fd, fresh);
	K(dup3, fresh, fd, K(fcntl, fd, F_GETFD) & FD_CLOEXEC ? O_CLOEXEC : 0);
	K(close, fresh);
	invalidate_descriptor(fresh);
	return connect_stream_carrier(fd);
}

/* When the connection is established votesim discards the extra byte, which is an edge for epoll. */
long attach_carrier(long fd, uint32_t mark)
{
	long result = connect_stream_carrier(fd);

	call_buffer()->carrier = 0;
	if (result == -EISCONN)
		result = replace_carrier(fd);
	if (result != 0)
		return result;
	send_sentinel(fd);
	result = network_call(CALL_ATTACH, mark);
	return result < 0 ? result : 0;
}

void fill_carrier(long fd)
{
	K(sendto, fd, call_buffer()->data, FILLER_BYTES, MSG_DONTWAIT | MSG_NOSIGNAL, 0, 0);
}

void clear_carrier_error(long fd, uint32_t mark)
{
	int error = 0;
	socklen_t size = sizeof error;

	K(getsockopt, fd, SOL_SOCKET, SO_ERROR, &error, &size);
	if (mark_kind(mark) != SOCKET_TCP)
		send_sentinel(fd);
}

long take_socket_error(long fd, uint32_t mark)
{
	if (!socket_state(mark)->error)
		return 0;
	clear_carrier_error(fd, mark);
	return network_call(CALL_TAKE_ERROR, mark);
}

/* ---- timeouts ---- */

static uint64_t timeval_us(const struct timeval *time)
{
	return (uint64_t)time->tv_sec * 1000000 + (uint64_t)time->tv_usec;
}

static struct timeval kernel_timeout(long fd, bool is_sending)
{
	struct timeval timeout = {0};
	socklen_t size = sizeof timeout;

	K(getsockopt, fd, SOL_SOCKET, is_sending ? SO_SNDTIMEO : SO_RCVTIMEO, &timeout, &size);
	return timeout;
}

/* The kernel rounds up to its tick, which differs between hosts. */
long set_socket_timeout(const long args[6])
{
	long fd = args[0], result = K(setsockopt, fd, args[1], args[2], args[3], args[4]);
	bool is_sending = (int)args[2] == SO_SNDTIMEO || (int)args[2] == SO_SNDTIMEO_NEW;
	struct timeval rounded = kernel_timeout(fd, is_sending);
	struct socket_tag tag = read_tag(fd);
	uint64_t excess_us;

	if (result != 0)
		return result;
	excess_us = timeval_us(&rounded) - timeval_us((const struct timeval *)args[3]);
	if (excess_us >= 1u << 14)
		excess_us = 0;
	if (is_sending)
		tag.send_excess_us = excess_us & 0x3fff;
	else
		tag.receive_excess_us = excess_us & 0x3fff;
	write_tag(fd, tag);
	return 0;
}

void copy_socket_timeouts(long from, long to)
{
	struct socket_tag tag = read_tag(from);

	for (int is_sending = 0; is_sending < 2; is_sending++) {
		struct timeval timeout = kernel_timeout(from, is_sending);

		if (!timeval_us(&timeout))
			continue;
		K(setsockopt, to, SOL_SOCKET, is_sending ? SO_SNDTIMEO : SO_RCVTIMEO, &timeout, sizeof timeout);
		tag.mark = socket_mark(to);
		write_tag(to, tag);
	}
}

uint64_t socket_deadline_ns(long fd, long flags, bool is_sending)
{
	struct timeval timeout;
	struct socket_tag tag;

	if (flags & MSG_DONTWAIT || K(fcntl, fd, F_GETFL) & O_NONBLOCK)
		return 0;
	timeout = kernel_timeout(fd, is_sending);
	if (!timeval_us(&timeout) || timeout.tv_sec > INT32_MAX)
		return SHARED_NEVER;
	tag = read_tag(fd);
	return after_ns((timeval_us(&timeout) - (is_sending ? tag.send_excess_us : tag.receive_excess_us)) * 1000);
}

/* signal(7): a socket call with a timeout is never restarted. */
long socket_wait_result(ucontext_t *context, long number, enum wait_result outcome, uint64_t until_ns)
{
	if (outcome == WAIT_TIMEOUT)
		return -EAGAIN;
	return until_ns == SHARED_NEVER && context ? restart_or_eintr(context, number) : -EINTR;
}

/* ---- socket addresses ---- */

long check_name(const void *name, long size)
{
	if ((uint32_t)size > NAME_MAX_BYTES)
		return -EINVAL;
	return (uint32_t)size && !can_read(name, (uint32_t)size) ? -EFAULT : 0;
}

long copy_name_out(const void *name, uint32_t size, void *to, void *to_size)
{
	int capacity;

	if (!can_write(to_size, sizeof capacity))
		return -EFAULT;
	memcpy(&capacity, to_size, sizeof capacity);
	if (capacity < 0)
		return -EINVAL;
	if ((uint32_t)capacity > size)
		capacity = (int)size;
	memcpy(to_size, &size, sizeof size);
	if (capacity && !can_write(to, (size_t)capacity))
		return -EFAULT;
	memcpy(to, name, (size_t)capacity);
	return 0;
}
