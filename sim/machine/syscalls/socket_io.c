/*
 * Sending and receiving on sockets. Every call is turned into a msghdr, and tried without blocking; between attempts
 * the thread yields its turn.
 */
#include "sim/machine/syscalls/sockets.h"

#include <errno.h>
#include <netinet/in.h>
#include <poll.h>
#include <signal.h>
#include <sys/ioctl.h>

#include "sim/machine/syscalls/carriers.h"
#include "sim/machine/syscalls/corosync_socket.h"
#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/interface_changes.h"
#include "sim/machine/syscalls/log_calls.h"
#include "sim/machine/syscalls/refusals.h"
#include "sim/machine/syscalls/user_memory.h"
#include "sim/machine/syscalls/wakeups.h"

#define IOVECS_MAX 1024u
#define UDP_PAYLOAD_MAX 65507u
#define CONTROL_MAX 131072u

struct socket_transfer {
	ucontext_t *context; /* NULL: the call has had an effect, so it cannot be restarted */
	long number, fd, flags;
	uint32_t mark;
	struct msghdr message; /* a copy, whose array of iovecs is readable */
	size_t total;          /* of those iovecs */
};

static bool is_socket(long fd)
{
	enum descriptor_kind kind = descriptor_kind(fd);

	return kind == DESCRIPTOR_SOCKET || kind == DESCRIPTOR_VOTESIM;
}

/* A pipe to votesim is no socket, but the kernel reports that. */
static struct socket_transfer new_transfer(ucontext_t *context, long number, long fd, long flags)
{
	return (struct socket_transfer){.context = context,
					.number = number,
					.fd = fd,
					.flags = (uint32_t)flags,
					.mark = descriptor_mark(fd)};
}

/* ---- iovecs ---- */

static long set_iovecs(struct socket_transfer *transfer, const struct iovec *iov, size_t count)
{
	if (count && !can_read(iov, count * sizeof *iov))
		return -EFAULT;
	transfer->message.msg_iov = (struct iovec *)iov;
	transfer->message.msg_iovlen = count;
	transfer->total = 0;
	for (size_t i = 0; i < count; i++) {
		if ((long)iov[i].iov_len < 0)
			return -EINVAL;
		transfer->total += iov[i].iov_len < INT32_MAX ? iov[i].iov_len : INT32_MAX;
	}
	return 0;
}

static long set_message(struct socket_transfer *transfer, const struct msghdr *message)
{
	if (!can_read(message, sizeof *message))
		return -EFAULT;
	transfer->message = *message;
	if (!message->msg_name)
		transfer->message.msg_namelen = 0;
	if ((int)transfer->message.msg_namelen < 0)
		return -EINVAL;
	if (transfer->message.msg_namelen > NAME_MAX_BYTES)
		transfer->message.msg_namelen = NAME_MAX_BYTES;
	return message->msg_iovlen > IOVECS_MAX ? -EMSGSIZE
						: set_iovecs(transfer, message->msg_iov, message->msg_iovlen);
}

/* The part of the message after `done` bytes; if that begins within an iovec, only its rest, in `partial`. */
static struct msghdr rest_of_message(const struct msghdr *message, size_t done, struct iovec *partial)
{
	struct msghdr rest = *message;

	if (!done)
		return rest;
	rest.msg_controllen = 0;
	for (; rest.msg_iovlen && done >= rest.msg_iov->iov_len; rest.msg_iov++, rest.msg_iovlen--)
		done -= rest.msg_iov->iov_len;
	if (done && rest.msg_iovlen) {
		*partial = (struct iovec){(char *)rest.msg_iov->iov_base + done, rest.msg_iov->iov_len - done};
		rest.msg_iov = partial;
		rest.msg_iovlen = 1;
	}
	return rest;
}

static bool gather(const struct msghdr *message, uint8_t *to)
{
	for (size_t i = 0; i < message->msg_iovlen; i++) {
		const struct iovec *part = &message->msg_iov[i];

		if (part->iov_len && !can_read(part->iov_base, part->iov_len))
			return false;
		memcpy(to, part->iov_base, part->iov_len);
		to += part->iov_len;
	}
	return true;
}

static bool scatter(const struct msghdr *message, const uint8_t *from, size_t size)
{
	for (size_t i = 0; size && i < message->msg_iovlen; i++) {
		size_t part = message->msg_iov[i].iov_len < size ? message->msg_iov[i].iov_len : size;

		if (part && !can_write(message->msg_iov[i].iov_base, part))
			return false;
		memcpy(message->msg_iov[i].iov_base, from, part);
		from += part;
		size -= part;
	}
	return true;
}

/* ---- sending ---- */

/* The kernel has moved bytes without the headers that messages need in a carrier. */
static void warn_of_splice(void)
{
	refuse_because(0, "splice() or sendfile() on a datagram socket", "it is simulated only for TCP");
}

void socket_was_written(long fd)
{
	uint32_t mark = descriptor_mark(fd);

	if (mark_kind(mark) > SOCKET_TCP)
		warn_of_splice();
	if (mark_kind(mark) != SOCKET_TCP)
		return;
	report_possible_close();
	if (socket_state(mark)->flags & SOCKET_IS_LOCAL || socket_state(mark)->send_flags & MSG_OOB)
		network_call(CALL_SYNC, mark);
}

/* Why a TCP socket cannot send; 0: it can. */
static long stream_send_error(long fd, uint32_t mark, long flags, bool has_sent)
{
	long error;

	if (socket_state(mark)->flags & SOCKET_IS_CONNECTING)
		return -EAGAIN;
	if (socket_state(mark)->flags & SOCKET_CAN_SEND)
		return 0;
	if (has_sent) /* the next call reports the error */
		return -EPIPE;
	error = take_socket_error(fd, mark);
	if ((!error || error == -EPIPE) && !(flags & MSG_NOSIGNAL))
		K(tgkill, K(getpid), K(gettid), SIGPIPE);
	return error ? error : -EPIPE;
}

long socket_splice_error(long from, long to, bool has_sent)
{
	const uint32_t source = descriptor_mark(from), target = descriptor_mark(to);

	if (mark_kind(source) == SOCKET_TCP && socket_state(source)->flags & SOCKET_IS_UNCONNECTED)
		return socket_state(source)->error ? take_socket_error(from, source) : -ENOTCONN;
	return mark_kind(target) == SOCKET_TCP ? stream_send_error(to, target, 0, has_sent) : 0;
}

static long try_send_stream(const struct socket_transfer *transfer, const struct msghdr *message, bool has_sent)
{
	struct shared_socket *state = socket_state(transfer->mark);
	struct msghdr data = {.msg_iov = message->msg_iov, .msg_iovlen = message->msg_iovlen};
	long result;

	if (transfer->flags & MSG_FASTOPEN)
		return -EOPNOTSUPP;
	result = stream_send_error(transfer->fd, transfer->mark, transfer->flags, has_sent);
	if (result)
		return result;
	result = K(sendmsg, transfer->fd, &data, MSG_DONTWAIT | MSG_NOSIGNAL);
	if (result == -EAGAIN) { /* votesim may have buffer space left */
		report_possible_close();
		network_call(CALL_SYNC, transfer->mark);
		result = K(sendmsg, transfer->fd, &data, MSG_DONTWAIT | MSG_NOSIGNAL);
	}
	if (result > 0) {
		state->send_flags = (uint32_t)transfer->flags;
		socket_was_written(transfer->fd);
	}
	return result;
}

static long try_send_native(const struct socket_transfer *transfer, const struct msghdr *message, bool has_sent)
{
	const long flags = transfer->flags | MSG_DONTWAIT | (has_sent ? MSG_NOSIGNAL : 0);
	long result = names_log_socket(message->msg_name, message->msg_namelen)
			      ? log_send(transfer->fd, message, flags)
			      : K(sendmsg, transfer->fd, message, flags);

	if (result == -EAGAIN && transfer->total == 1 && !message->msg_name && corosync_socket_drain(transfer->fd))
		result = K(sendmsg, transfer->fd, message, flags);
	if (result < 0)
		return result;
	if (result > 0) /* votesim skips an empty one */
		log_report_message(transfer->fd, message);
	record_sent_descriptors(message);
	if (message->msg_name)
		wake_except_pipe_readers();
	else
		wake_peer(transfer->fd);
	if (mark_kind(transfer->mark) == SOCKET_ROUTE)
		interface_changed_by_netlink(message);
	if (transfer->total == 1 && !message->msg_name)
		corosync_socket_after_send(transfer->fd);
	return result;
}

/* Retries the send instead of polling: only the call itself shows whether the receiver has buffer space. */
static long send_all(const struct socket_transfer *transfer)
{
	uint64_t until_ns = 0;
	size_t done = 0;

	for (bool has_deadline = false;;) {
		struct iovec partial;
		struct msghdr rest = rest_of_message(&transfer->message, done, &partial);
		long result = has_carrier(transfer->mark) ? try_send_stream(transfer, &rest, done)
							  : try_send_native(transfer, &rest, done);

		if (result < 0 && result != -EAGAIN)
			return done ? (long)done : result;
		done += result > 0 ? (size_t)result : 0;
		if (result == 0 || (result > 0 && done >= transfer->total))
			return (long)done;
		if (result > 0)
			continue;
		if (!has_deadline)
			until_ns = socket_deadline_ns(transfer->fd, transfer->flags, true);
		has_deadline = true;
		if (now_ns() >= until_ns)
			return done ? (long)done : -EAGAIN;
		if (pending_signal())
			return done ? (long)done
				    : socket_wait_result(transfer->context, transfer->number, WAIT_SIGNAL, until_ns);
		yield_turn(until_ns, wait_on_ports(WAIT_ANYTHING, ALL_PORTS), "for buffer space");
	}
}

/* NULL: the control message sets no such field. */
static uint16_t *field_of(const struct cmsghdr *part, struct ip_fields *fields)
{
	const bool is_v4 = part->cmsg_level == IPPROTO_IP;

	if (!is_v4 && part->cmsg_level != IPPROTO_IPV6)
		return NULL;
	if (part->cmsg_type == (is_v4 ? IP_TTL : IPV6_HOPLIMIT))
		return &fields->hop_limit;
	return part->cmsg_type == (is_v4 ? IP_TOS : IPV6_TCLASS) ? &fields->traffic_class : NULL;
}

/* False: the value is invalid. */
static bool read_field(const struct cmsghdr *part, uint16_t *field)
{
	const bool is_v4 = part->cmsg_level == IPPROTO_IP, may_be_byte = is_v4 && part->cmsg_type == IP_TOS;
	int value = 0;

	if (part->cmsg_len != CMSG_LEN(sizeof value) && !(may_be_byte && part->cmsg_len == CMSG_LEN(1)))
		return false;
	memcpy(&value, CMSG_DATA(part), part->cmsg_len - CMSG_LEN(0));
	*field = value < 0 ? 0 : (uint16_t)((unsigned)value | FIELD_IS_SET);
	return value <= (int)UINT8_MAX && value >= (!is_v4 ? -1 : may_be_byte ? 0 : 1);
}

/* Validates the control messages of an IP socket, and takes from them what goes into the IP header. */
static long read_control(const struct msghdr *message, struct sent_header *header)
{
	const char *at = message->msg_control, *end;
	const struct cmsghdr *part;

	if (!message->msg_controllen)
		return 0;
	if (message->msg_controllen > CONTROL_MAX)
		return -ENOBUFS;
	if (!can_read(at, message->msg_controllen))
		return -EFAULT;
	for (end = at + message->msg_controllen; at + sizeof *part <= end; at += CMSG_ALIGN(part->cmsg_len)) {
		part = (const void *)at;
		if (part->cmsg_len < sizeof *part || part->cmsg_len > (size_t)(end - at))
			return -EINVAL;
		if (part->cmsg_level == IPPROTO_IP && part->cmsg_type == IP_PKTINFO) {
			if (part->cmsg_len != CMSG_LEN(sizeof(struct in_pktinfo)))
				return -EINVAL;
			ip_from_v4(header->source, CMSG_DATA(part) + offsetof(struct in_pktinfo, ipi_spec_dst));
			header->has_source = !ip_is_any(header->source);
		} else if (part->cmsg_level == IPPROTO_IPV6 && part->cmsg_type == IPV6_PKTINFO) {
			if (part->cmsg_len < CMSG_LEN(sizeof(struct in6_pktinfo)))
				return -EINVAL;
			memcpy(header->source, CMSG_DATA(part), sizeof header->source);
			header->has_source = !ip_is_any(header->source);
		} else if (field_of(part, &header->fields) && !read_field(part, field_of(part, &header->fields))) {
			return -EINVAL;
		}
	}
	return 0;
}

/* True for a datagram to another node's configured address, which cannot fail. It can wait for the end of the turn. */
static bool needs_no_call(const struct sent_header *header)
{
	const struct sockaddr_in *in4 = (const void *)header->name;
	const struct sockaddr_in6 *in6 = (const void *)header->name;
	uint32_t flags = socket_state(header->mark)->flags, holder;
	uint8_t address[16];

	if (!(flags & SOCKET_CAN_SEND) || header->has_source || header->flags & (MSG_MORE | MSG_OOB) ||
	    header->size > UDP_PAYLOAD_MAX || !in4->sin_port)
		return false;
	if (flags & SOCKET_IS_V6 && header->name_size >= sizeof *in6 && in6->sin6_family == AF_INET6 &&
	    !ip_is_v4(in6->sin6_addr.s6_addr))
		memcpy(address, &in6->sin6_addr, sizeof address);
	else if (!(flags & SOCKET_IS_V6) && header->name_size >= sizeof *in4 && in4->sin_family == AF_INET)
		ip_from_v4(address, &in4->sin_addr);
	else
		return false;
	holder = configured_holder(&shared->network, address);
	return holder != UINT32_MAX && holder != node;
}

static long send_datagram(const struct socket_transfer *transfer, struct sent_header *header)
{
	struct shared_network *network = &shared->network;
	const struct msghdr *message = &transfer->message;
	bool had_error = socket_state(transfer->mark)->error;

	if (transfer->total > MESSAGE_MAX)
		return -EMSGSIZE;
	header->size = (uint32_t)transfer->total;
	header->name_size = message->msg_namelen < sizeof header->name ? message->msg_namelen : sizeof header->name;
	memcpy(header->name, message->msg_name, header->name_size);
	if (network->outbox_used + outbox_space(header->size) > sizeof network->outbox)
		network_call(CALL_SYNC, transfer->mark);
	if (!gather(message, network->outbox + network->outbox_used + sizeof *header))
		return -EFAULT;
	memcpy(network->outbox + network->outbox_used, header, sizeof *header);
	network->outbox_used += outbox_space(header->size);
	if (needs_no_call(header))
		return header->size;
	if (had_error)
		clear_carrier_error(transfer->fd, transfer->mark);
	return network_call(CALL_SEND, transfer->mark);
}

static long send_message(const struct socket_transfer *transfer)
{
	struct sent_header header = {.mark = transfer->mark, .flags = (uint32_t)transfer->flags};
	long result;

	if (!has_carrier(transfer->mark))
		return send_all(transfer);
	result = check_name(transfer->message.msg_name, transfer->message.msg_namelen);
	if (result == 0)
		result = read_control(&transfer->message, &header);
	if (result != 0)
		return result;
	return mark_kind(transfer->mark) == SOCKET_TCP ? send_all(transfer) : send_datagram(transfer, &header);
}

long socket_write(ucontext_t *context, long number, long fd, const struct iovec *iov, long count)
{
	struct socket_transfer transfer = new_transfer(context, number, fd, 0);
	long result = (unsigned long)count > IOVECS_MAX ? -EINVAL : set_iovecs(&transfer, iov, (size_t)count);

	return result < 0 || (!transfer.total && number != SYS_write) ? result : send_message(&transfer);
}

long sys_sendto(ucontext_t *context, long number, const long args[6])
{
	struct socket_transfer transfer = new_transfer(context, number, args[0], args[3]);
	struct iovec part = {(void *)args[1], (size_t)args[2] < INT32_MAX ? (size_t)args[2] : INT32_MAX};

	if (!is_socket(args[0]))
		return pass_to_kernel(context, number, args);
	if (args[4] && (uint32_t)args[5] > NAME_MAX_BYTES)
		return -EINVAL;
	if (args[4] && !(uint32_t)args[5] && mark_kind(transfer.mark) == SOCKET_UDP)
		return -EINVAL;
	transfer.message = (struct msghdr){.msg_name = (void *)args[4],
					   .msg_namelen = args[4] ? (socklen_t)args[5] : 0,
					   .msg_iov = &part,
					   .msg_iovlen = 1};
	transfer.total = part.iov_len;
	return send_message(&transfer);
}

long sys_sendmsg(ucontext_t *context, long number, const long args[6])
{
	struct socket_transfer transfer = new_transfer(context, number, args[0], args[2]);
	long result;

	if (!is_socket(args[0]))
		return pass_to_kernel(context, number, args);
	result = set_message(&transfer, (const struct msghdr *)args[1]);
	if (result == 0)
		result = send_message(&transfer);
	packet_tap_copy(&transfer.message, result, transfer.mark, true);
	return result;
}

long sys_sendmmsg(ucontext_t *context, long number, const long args[6])
{
	struct socket_transfer transfer = new_transfer(context, number, args[0], args[3]);
	struct mmsghdr *messages = (struct mmsghdr *)args[1];
	uint32_t count = (uint32_t)args[2] < IOVECS_MAX ? (uint32_t)args[2] : IOVECS_MAX;

	if (!is_socket(args[0]))
		return pass_to_kernel(context, number, args);
	for (uint32_t i = 0; i < count; i++) {
		long result = set_message(&transfer, &messages[i].msg_hdr);

		if (result == 0)
			result = send_message(&transfer);
		if (result >= 0 && !can_write(&messages[i].msg_len, sizeof messages[i].msg_len))
			result = -EFAULT;
		if (result < 0)
			return i ? i : result;
		messages[i].msg_len = (unsigned)result;
		if ((size_t)result < transfer.total)
			return i + 1;
		transfer.context = NULL;
	}
	return count;
}

/* ---- receiving ----
 *
 * These set the name, the size of the control data and the flags of `message`. Its name has NAME_MAX_BYTES.
 */

static void count_read(uint32_t mark, long bytes)
{
	socket_state(mark)->bytes_read += (uint32_t)bytes;
	if (socket_state(mark)->flags & SOCKET_HAS_BACKLOG)
		network_call(CALL_SYNC, mark);
}

void socket_was_read(long fd, long bytes)
{
	if (bytes > 0 && mark_kind(descriptor_mark(fd)) > SOCKET_TCP)
		warn_of_splice();
	if (bytes > 0 && has_carrier(descriptor_mark(fd)))
		count_read(descriptor_mark(fd), bytes);
}

static long try_receive_stream(const struct socket_transfer *transfer, struct msghdr *message, size_t done)
{
	const struct shared_socket *state = socket_state(transfer->mark);
	struct msghdr data = {.msg_iov = message->msg_iov, .msg_iovlen = message->msg_iovlen};
	struct iovec discard = {call_buffer()->data, transfer->total - done};
	long result;

	if (transfer->flags & MSG_ERRQUEUE)
		return -EAGAIN;
	if (state->flags & SOCKET_IS_UNCONNECTED)
		return state->error ? take_socket_error(transfer->fd, transfer->mark) : -ENOTCONN;
	if (transfer->flags & MSG_TRUNC) {
		discard.iov_len = discard.iov_len < CALL_DATA_BYTES ? discard.iov_len : CALL_DATA_BYTES;
		data = (struct msghdr){.msg_iov = &discard, .msg_iovlen = 1};
	}
	result = K(recvmsg, transfer->fd, &data, (transfer->flags & (MSG_PEEK | MSG_OOB)) | MSG_DONTWAIT);
	if (result > 0 && !(transfer->flags & MSG_PEEK))
		count_read(transfer->mark, result);
	/* EPIPE is a reset after the peer's FIN: that is for the next send */
	if (result == -ECONNRESET || (result == 0 && transfer->total))
		result = state->error == EPIPE || done ? 0 : take_socket_error(transfer->fd, transfer->mark);
	if (result >= 0) {
		message->msg_namelen = 0;
		message->msg_controllen = 0;
		message->msg_flags = data.msg_flags;
	}
	return result;
}

/* As in the kernel, the message that does not fit is cut, if there is space for its header. */
static void copy_control(struct msghdr *message, const struct received_header *header)
{
	size_t capacity =
		message->msg_controllen < header->control_size ? message->msg_controllen : header->control_size;
	size_t done = 0;

	if (capacity && !can_write(message->msg_control, capacity))
		capacity = 0;
	for (size_t at = 0; at < header->control_size;) {
		struct cmsghdr part = *(const struct cmsghdr *)(header->control + at);
		const size_t space = CMSG_ALIGN(part.cmsg_len), left = capacity - done;

		if (part.cmsg_len > left) {
			message->msg_flags |= MSG_CTRUNC;
			part.cmsg_len = left;
		}
		if (left < sizeof part)
			break;
		memcpy((char *)message->msg_control + done, header->control + at, part.cmsg_len);
		memcpy((char *)message->msg_control + done, &part, sizeof part);
		done += space < left ? space : left;
		at += space;
	}
	message->msg_controllen = done;
}

/* Hands the program the message in the call buffer, which has `size` bytes with its header. */
static long unpack_datagram(const struct socket_transfer *transfer, struct msghdr *message, size_t size)
{
	const struct received_header *header = (const void *)call_buffer()->data;

	size -= sizeof *header;
	if (!scatter(message, (const uint8_t *)(header + 1), size))
		return -EFAULT;
	message->msg_flags = (int)(transfer->flags & MSG_ERRQUEUE) | (size > transfer->total ? MSG_TRUNC : 0);
	memcpy(message->msg_name, header->name, sizeof header->name);
	message->msg_namelen = header->name_size;
	copy_control(message, header);
	return (long)(size < transfer->total || transfer->flags & MSG_TRUNC ? size : transfer->total);
}

static bool has_queued_errors(uint32_t mark)
{
	return has_carrier(mark) && socket_state(mark)->flags & SOCKET_HAS_QUEUED_ERRORS;
}

static long try_receive_datagram(const struct socket_transfer *transfer, struct msghdr *message)
{
	struct network_call *call = call_buffer();
	long size, result;

	if (socket_state(transfer->mark)->error && !(transfer->flags & MSG_ERRQUEUE))
		return take_socket_error(transfer->fd, transfer->mark);
	if (socket_state(transfer->mark)->error || has_queued_errors(transfer->mark))
		clear_carrier_error(transfer->fd, transfer->mark);
	if (transfer->flags & MSG_ERRQUEUE) {
		size = network_call(CALL_READ_ERROR_QUEUE, transfer->mark);
		return size < 0 ? size : unpack_datagram(transfer, message, call->size);
	}
	size = K(recvfrom, transfer->fd, call->data, sizeof call->data, (transfer->flags & MSG_PEEK) | MSG_DONTWAIT,
		 0, 0);
	if (size < (long)sizeof(struct received_header))
		return size < 0 && size != -ECONNRESET ? size : -EAGAIN;
	result = unpack_datagram(transfer, message, (size_t)size);
	if (!(transfer->flags & MSG_PEEK))
		count_read(transfer->mark, size);
	return result;
}

static long try_receive(const struct socket_transfer *transfer, struct msghdr *message, size_t done)
{
	long result;

	if (mark_kind(transfer->mark) == SOCKET_TCP)
		return try_receive_stream(transfer, message, done);
	if (has_carrier(transfer->mark))
		return try_receive_datagram(transfer, message);
	result = K(recvmsg, transfer->fd, message, transfer->flags | MSG_DONTWAIT);
	if (result >= 0 && descriptor_kind(transfer->fd) != DESCRIPTOR_VOTESIM)
		wake_writers();
	if (result == 1)
		corosync_socket_after_receive(transfer->fd);
	return result;
}

static bool waits_for_all(const struct socket_transfer *transfer)
{
	int type = 0;
	socklen_t size = sizeof type;

	return transfer->flags & MSG_WAITALL && transfer->total > 1 && !(transfer->flags & MSG_OOB) &&
	       K(getsockopt, transfer->fd, SOL_SOCKET, SO_TYPE, &type, &size) == 0 && type == SOCK_STREAM;
}

/* For TCP, MSG_PEEK with MSG_WAITALL waits until all is there. */
static void await_all_for_peek(const struct socket_transfer *transfer)
{
	int queued = 0;

	AWAIT(K(ioctl, transfer->fd, FIONREAD, &queued) != 0 || (size_t)queued >= transfer->total ||
		      socket_state(transfer->mark)->flags & (SOCKET_HAS_BACKLOG | SOCKET_IS_UNCONNECTED) ||
		      is_ready(transfer->fd, POLLRDHUP),
	      socket_deadline_ns(transfer->fd, transfer->flags, false), descriptor_wait_kind(transfer->fd, POLLIN),
	      "for input");
}

/* was_ready: the last wait ended although nothing could be received, as after an urgent byte. That must not repeat. */
static enum wait_result await_input(long fd, uint64_t until_ns, bool was_ready)
{
	uint32_t checks = 0;

	if (!until_ns)
		return WAIT_TIMEOUT;
	return AWAIT((checks++ || !was_ready) && is_ready(fd, POLLIN), until_ns, descriptor_wait_kind(fd, POLLIN),
		     "for input");
}

static long receive_message(struct socket_transfer *transfer)
{
	const struct msghdr request = transfer->message;
	bool wants_all = waits_for_all(transfer), has_waited = false;
	uint64_t until_ns = 0;
	size_t done = 0;

	if (wants_all && transfer->flags & MSG_PEEK && has_carrier(transfer->mark))
		await_all_for_peek(transfer);
	for (;;) {
		struct iovec partial;
		struct msghdr rest = rest_of_message(&request, done, &partial);
		long result = try_receive(transfer, &rest, done);
		enum wait_result outcome;

		if (result >= 0) {
			if (!done)
				transfer->message = rest;
			done += (size_t)result;
			if (!result || !wants_all || transfer->flags & MSG_PEEK || done >= transfer->total ||
			    rest.msg_controllen)
				return (long)done;
			continue;
		}
		if (result != -EAGAIN || (transfer->flags & MSG_ERRQUEUE && transfer->mark))
			return done ? (long)done : result;
		if (has_waited && is_ready(transfer->fd, POLLRDHUP)) { /* a datagram socket that was shut down */
			transfer->message.msg_namelen = 0;
			transfer->message.msg_controllen = 0;
			return (long)done;
		}
		if (!has_waited)
			until_ns = socket_deadline_ns(transfer->fd, transfer->flags, false);
		outcome = await_input(transfer->fd, until_ns, has_waited);
		has_waited = true;
		if (outcome != WAIT_READY)
			return done ? (long)done
				    : socket_wait_result(transfer->context, transfer->number, outcome, until_ns);
	}
}

/* to_name may be NULL. */
static long receive_with_name(struct socket_transfer *transfer, void *to_name, void *to_size)
{
	_Alignas(8) uint8_t name[NAME_MAX_BYTES];
	long result, copied;

	transfer->message.msg_name = name;
	transfer->message.msg_namelen = sizeof name;
	transfer->message.msg_flags = 0;
	result = receive_message(transfer);
	if (has_queued_errors(transfer->mark) && !socket_state(transfer->mark)->error)
		network_call(CALL_TAKE_ERROR, transfer->mark); /* raises POLLERR again, which a read has to clear */
	copied = result >= 0 && to_name ? copy_name_out(name, transfer->message.msg_namelen, to_name, to_size) : 0;
	transfer->message.msg_name = NULL;
	return copied < 0 ? copied : result;
}

static long receive_into(struct socket_transfer *transfer, struct msghdr *message)
{
	long result = set_message(transfer, message);

	if (result == 0)
		result = receive_with_name(transfer, message->msg_name, &message->msg_namelen);
	if (result < 0)
		return result;
	if (!can_write(message, sizeof *message))
		return -EFAULT;
	message->msg_controllen = transfer->message.msg_controllen;
	message->msg_flags = transfer->message.msg_flags;
	return result;
}

long socket_read(ucontext_t *context, long number, long fd, const struct iovec *iov, long count)
{
	struct socket_transfer transfer = new_transfer(context, number, fd, 0);
	long result = (unsigned long)count > IOVECS_MAX ? -EINVAL : set_iovecs(&transfer, iov, (size_t)count);

	return result < 0 || !transfer.total ? result : receive_with_name(&transfer, NULL, NULL);
}

long sys_recvfrom(ucontext_t *context, long number, const long args[6])
{
	struct socket_transfer transfer = new_transfer(context, number, args[0], args[3]);
	struct iovec part = {(void *)args[1], (size_t)args[2] < INT32_MAX ? (size_t)args[2] : INT32_MAX};

	if (!is_socket(args[0]))
		return pass_to_kernel(context, number, args);
	transfer.message = (struct msghdr){.msg_iov = &part, .msg_iovlen = 1};
	transfer.total = part.iov_len;
	return receive_with_name(&transfer, (void *)args[4], (void *)args[5]);
}

long sys_recvmsg(ucontext_t *context, long number, const long args[6])
{
	struct socket_transfer transfer = new_transfer(context, number, args[0], args[2]);
	long result;

	if (!is_socket(args[0]))
		return pass_to_kernel(context, number, args);
	result = receive_into(&transfer, (struct msghdr *)args[1]);
	packet_tap_copy(&transfer.message, result, transfer.mark, false);
	return result;
}

/* As on Linux, the timeout is checked only after each message. */
long sys_recvmmsg(ucontext_t *context, long number, const long args[6])
{
	struct socket_transfer transfer = new_transfer(context, number, args[0], args[3] & ~(long)MSG_WAITFORONE);
	struct mmsghdr *messages = (struct mmsghdr *)args[1];
	struct __kernel_timespec *timeout = (void *)args[4];
	uint64_t until_ns = SHARED_NEVER;
	uint32_t count = 0;

	if (!is_socket(args[0]))
		return pass_to_kernel(context, number, args);
	if (timeout && !can_write(timeout, sizeof *timeout))
		return -EFAULT;
	if (timeout && (timeout->tv_sec < 0 || (uint64_t)timeout->tv_nsec >= SECOND_NS))
		return -EINVAL;
	if (timeout && timeout->tv_sec < INT32_MAX)
		until_ns = after_ns((uint64_t)timeout->tv_sec * SECOND_NS + (uint64_t)timeout->tv_nsec);
	while (count < (uint32_t)args[2] &&
	       !(count && (socket_state(transfer.mark)->error && has_carrier(transfer.mark)))) {
		long result = receive_into(&transfer, &messages[count].msg_hdr);

		if (result >= 0 && !can_write(&messages[count].msg_len, sizeof messages[count].msg_len))
			result = -EFAULT;
		if (result < 0)
			return count ? count : result;
		messages[count++].msg_len = (unsigned)result;
		transfer.context = NULL;
		if (args[3] & MSG_WAITFORONE)
			transfer.flags |= MSG_DONTWAIT;
		if (until_ns != SHARED_NEVER) {
			uint64_t left_ns = until_ns > now_ns() ? until_ns - now_ns() : 0;

			*timeout =
				(struct __kernel_timespec){(long)(left_ns / SECOND_NS), (long)(left_ns % SECOND_NS)};
			if (!left_ns)
				break;
		}
	}
	return count;
}
