/*
 * read(2), write(2) and their relatives. On a descriptor that can block, the call is tried without blocking, so the
 * kernel checks its arguments and decides what is atomic; the thread yields its turn between attempts.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/limits.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/uio.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/own_reports.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/sockets.h"
#include "sim/machine/syscalls/timers.h"
#include "sim/machine/syscalls/user_memory.h"
#include "sim/machine/syscalls/wakeups.h"

#define PTMX_DEVICE (5 << 8 | 2)

struct stream_call {
	long number, fd;
	const struct iovec *iov;
	long count;
	int flags; /* of preadv2() and pwritev2() */
	bool writes;
};

static struct stream_call new_call(long number, const long args[6], const struct iovec *single, bool writes)
{
	bool is_plain = number == SYS_read || number == SYS_write;

	return (struct stream_call){.number = number,
				    .fd = (int)args[0],
				    .iov = is_plain ? single : (const struct iovec *)args[1],
				    .count = is_plain ? 1 : args[2],
				    .flags = number == SYS_preadv2 || number == SYS_pwritev2 ? (int)args[5] : 0,
				    .writes = writes};
}

/* The kernel refuses an offset for anything that can block. */
static bool has_offset(long number, const long args[6])
{
	return number == SYS_preadv || ((number == SYS_preadv2 || number == SYS_pwritev2) && args[3] != -1);
}

static long call_kernel(const struct stream_call *call, int flags)
{
	if (!flags && (call->number == SYS_read || call->number == SYS_write))
		return kernel_call(call->number, call->fd, (long)call->iov->iov_base, (long)call->iov->iov_len, 0, 0,
				   0);
	return kernel_call(call->writes ? SYS_pwritev2 : SYS_preadv2, call->fd, (long)call->iov, call->count, -1, 0,
			   flags);
}

/* FIFOs, inotify and, on older kernels, pipes have no RWF_NOWAIT. No other thread runs while O_NONBLOCK is set. */
static long try_with_nonblock(const struct stream_call *call)
{
	long flags = K(fcntl, call->fd, F_GETFL), result;

	if (flags < 0 || flags & O_NONBLOCK)
		return call_kernel(call, call->flags);
	K(fcntl, call->fd, F_SETFL, flags | O_NONBLOCK);
	result = call_kernel(call, call->flags);
	K(fcntl, call->fd, F_SETFL, flags);
	return result;
}

/* -EAGAIN: it would block. */
static long try_call(const struct stream_call *call)
{
	enum descriptor_kind kind = descriptor_kind(call->fd);
	bool is_empty = call->number == SYS_read && !call->iov->iov_len; /* preadv2() would not ask the file */
	long result;

	/* An eventfd ignores RWF_NOWAIT when it is written. */
	if (!is_empty && !(call->writes && kind == DESCRIPTOR_ANON_INODE) && !descriptor_lacks_nowait(call->fd)) {
		result = call_kernel(call, call->flags | RWF_NOWAIT);
		if (result != -EOPNOTSUPP)
			return result;
		descriptor_set_lacks_nowait(call->fd);
	}
	if (call->writes ? call->number == SYS_write && kind != DESCRIPTOR_ANON_INODE && kind != DESCRIPTOR_OTHER &&
				   call->iov->iov_len <= PIPE_BUF && is_ready(call->fd, POLLOUT)
			 : is_ready(call->fd, POLLIN))
		return call_kernel(call, call->flags);
	return try_with_nonblock(call);
}

/* Returns -EINTR for any signal. */
static long await_call(const struct stream_call *call)
{
	long result = try_call(call);

	if (result != -EAGAIN || call->flags & RWF_NOWAIT || is_nonblocking(call->fd))
		return result;
	do {
		if (pending_signal())
			return -EINTR;
		yield_turn(SHARED_NEVER, descriptor_wait_kind(call->fd, call->writes ? POLLOUT : POLLIN),
			   call->writes ? "for buffer space" : "for input");
	} while ((result = try_call(call)) == -EAGAIN);
	return result;
}

/* ---- reading ---- */

/* The kernel has checked the call, and has filled `size` bytes; they are replaced. NULL: with random ones. */
static void replace_bytes(const struct stream_call *call, const void *bytes, size_t size)
{
	for (size_t i = 0, done = 0; done < size; i++) {
		size_t part = call->iov[i].iov_len < size - done ? call->iov[i].iov_len : size - done;

		if (bytes)
			memcpy(call->iov[i].iov_base, (const char *)bytes + done, part);
		else
			handle_getrandom(call->iov[i].iov_base, part);
		done += part;
	}
}

static long finish_anonymous_read(const struct stream_call *call, long result)
{
	struct shared_timer *timer = find_timer(TIMER_DESCRIPTOR, call->fd);
	const uint64_t expirations = timer ? pop_expirations(timer) : 0;

	if (timer && !expirations)
		return -ECANCELED;
	if (timer)
		replace_bytes(call, &expirations, sizeof expirations);
	else if (shared->usage[node].fills_eventfds)
		wake_writers();
	return result;
}

/* A terminal is shared with the host, so its flags are left alone. */
static long read_device(const struct stream_call *call)
{
	if (!is_ready(call->fd, POLLIN) && !(K(fcntl, call->fd, F_GETFL) & (O_WRONLY | O_NONBLOCK)) &&
	    AWAIT(is_ready(call->fd, POLLIN), SHARED_NEVER, descriptor_wait_kind(call->fd, POLLIN), "for input") ==
		    WAIT_SIGNAL)
		return -EINTR;
	return call_kernel(call, call->flags);
}

/* Also readv(), preadv() and preadv2(). */
SYSCALL_HANDLER(sys_read)
{
	const struct iovec single = {(void *)args[1], (size_t)args[2]};
	const struct stream_call call = new_call(number, args, &single, false);
	enum descriptor_kind kind = descriptor_kind(call.fd);
	long result;

	if (kind == DESCRIPTOR_FILE || kind == DESCRIPTOR_NULL || kind == DESCRIPTOR_RANDOM ||
	    has_offset(number, args)) {
		result = pass_to_kernel(context, number, args);
		if (kind == DESCRIPTOR_RANDOM && result > 0)
			replace_bytes(&call, NULL, (size_t)result);
		wake_access_watchers();
		return result;
	}
	if (is_socket_descriptor(call.fd))
		return socket_read(context, number, call.fd, call.iov, call.count);
	result = kind == DESCRIPTOR_OTHER ? read_device(&call) : await_call(&call);
	if (result > 0 && kind == DESCRIPTOR_ANON_INODE)
		result = finish_anonymous_read(&call, result);
	else if (result > 0 && (kind == DESCRIPTOR_PIPE || kind == DESCRIPTOR_OTHER))
		wake_writers();
	return result == -EINTR ? restart_or_eintr(context, number) : result;
}

/* ---- writing ---- */

/* A blocking write to a pipe returns when all is written. */
static long write_pipe(struct stream_call call, bool wakes)
{
	const struct iovec *next = call.iov, *end = call.iov + call.count;
	struct iovec rest;
	size_t offset = 0; /* in *next */
	long done = 0, result;

	while ((result = await_call(&call)) > 0) {
		done += result;
		if (wakes)
			wake_node();
		if (!wakes || shared->output_pipe_count == SHARED_PIPES) /* later ones look like any other */
			report_output(call.fd);
		for (offset += (size_t)result; next < end && offset >= next->iov_len; next++)
			offset -= next->iov_len;
		if (next == end || call.flags & RWF_NOWAIT)
			break;
		rest = (struct iovec){(char *)next->iov_base + offset, next->iov_len - offset};
		call.iov = offset ? &rest : next;
		call.count = offset ? 1 : end - next;
	}
	return done ? done : result;
}

/* Only a large increment can overflow the counter in practice, and make a writer wait. */
static long write_eventfd(const struct stream_call *call)
{
	const uint64_t *value = call->number == SYS_write ? call->iov->iov_base : NULL;
	long result;

	if (!can_read(value, sizeof *value) || *value > UINT32_MAX)
		shared->usage[node].fills_eventfds = 1;
	result = shared->usage[node].fills_eventfds ? await_call(call) : call_kernel(call, 0);
	if (shared->usage[node].passes_fds)
		wake_node();
	else
		wake_image();
	return result;
}

/* Either end of a pseudoterminal that a program has created, so that another one reads it. */
static bool is_terminal_of_node(long fd)
{
	struct stat file = {0}, directory = {0};

	if (K(fstat, fd, &file) != 0 || !S_ISCHR(file.st_mode))
		return false;
	return file.st_rdev == PTMX_DEVICE ||
	       (!shared->is_unisolated && K(stat, "/dev/pts", &directory) == 0 && file.st_dev == directory.st_dev);
}

static long write_power_file(const struct stream_call *call, enum descriptor_kind kind)
{
	long result = call_kernel(call, call->flags);

	K(lseek, call->fd, 0, SEEK_SET);
	K(ftruncate, call->fd, 0);
	for (long i = 0; result > 0 && i < call->count; i++)
		if (call->iov[i].iov_len)
			power_file_written(kind, call->iov[i].iov_base, call->iov[i].iov_len);
	return result;
}

/* Also writev() and pwritev2(). */
SYSCALL_HANDLER(sys_write)
{
	const struct iovec single = {(void *)args[1], (size_t)args[2]};
	const struct stream_call call = new_call(number, args, &single, true);
	enum descriptor_kind kind = descriptor_kind(call.fd);
	long result;

	thread_data()->is_vfork_child = 0;
	if (kind == DESCRIPTOR_FILE || has_offset(number, args))
		return sys_change_content(context, number, args);
	if (is_socket_descriptor(call.fd))
		return socket_write(context, number, call.fd, call.iov, call.count);
	switch (kind) {
	case DESCRIPTOR_WATCHDOG:
	case DESCRIPTOR_SYSRQ:
		return write_power_file(&call, kind);
	case DESCRIPTOR_OOM_SCORE:
		if (call.count < 1 || !can_read(call.iov, sizeof *call.iov))
			return pass_to_kernel(context, number, args);
		return write_oom_score(call.fd, call.iov->iov_base, call.iov->iov_len);
	case DESCRIPTOR_PIPE:
	case DESCRIPTOR_VOTESIM:
		result = write_pipe(call, kind == DESCRIPTOR_PIPE);
		break;
	case DESCRIPTOR_ANON_INODE:
		result = write_eventfd(&call);
		break;
	case DESCRIPTOR_NULL:
		return pass_to_kernel(context, number, args);
	default:
		if (is_terminal_of_node(call.fd)) {
			shared->usage[node].uses_terminals = 1;
			result = write_pipe(call, true);
		} else {
			result = pass_to_kernel(context, number, args);
		}
		wake_node();
	}
	return result == -EINTR ? restart_or_eintr(context, number) : result;
}
