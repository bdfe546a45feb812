#include "sim/machine/syscalls/descriptors.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/time.h>
#include <sys/uio.h>

#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/sockets.h"
#include "sim/machine/syscalls/wakeups.h"

#define CACHED_FDS 4096
#define FALLOCATE_MAX (4l << 20) /* bytes; up to this size, preallocating libqb's rings is faster */
#define PIPE_ATOMIC_BYTES 4096u  /* a writable pipe accepts this much without blocking */

static struct descriptor_info {
	uint64_t device, inode;
	uint64_t timeouts_ns[2]; /* SO_RCVTIMEO, SO_SNDTIMEO before the kernel rounds them to ticks; 0: ask it */
	uint8_t kind, mark;      /* mark: enum socket_mark */
} cache[CACHED_FDS];

/* ---- the descriptor cache ---- */

static bool is_output_pipe(uint64_t inode)
{
	for (uint32_t i = 0; i < shared->output_pipe_count; i++)
		if (shared->output_pipes[i] == inode)
			return true;
	return false;
}

static bool is_votesim_socket(long fd)
{
	uint32_t peer;

	return socket_peer(fd, &peer) && !peer;
}

static struct descriptor_info inspect_descriptor(long fd)
{
	struct stat info = {0};
	struct descriptor_info descriptor = {.kind = DESCRIPTOR_OTHER};

	if (K(fstat, fd, &info) != 0)
		return descriptor;
	descriptor.device = info.st_dev;
	descriptor.inode = info.st_ino;
	if (S_ISREG(info.st_mode) || S_ISDIR(info.st_mode))
		descriptor.kind = (uint8_t)power_file_kind(info.st_dev, info.st_ino);
	if (!(info.st_mode & S_IFMT))
		descriptor.kind = DESCRIPTOR_ANON_INODE;
	if (S_ISFIFO(info.st_mode))
		descriptor.kind = is_output_pipe(info.st_ino) ? DESCRIPTOR_VOTESIM : DESCRIPTOR_PIPE;
	if (S_ISSOCK(info.st_mode)) {
		descriptor.mark = (uint8_t)socket_mark(fd);
		descriptor.kind = !descriptor.mark && is_votesim_socket(fd) ? DESCRIPTOR_VOTESIM : DESCRIPTOR_SOCKET;
	}
	if (S_ISCHR(info.st_mode) && major(info.st_rdev) == 1) /* random, urandom; null, zero, full */
		descriptor.kind =
			minor(info.st_rdev) == 8 || minor(info.st_rdev) == 9 ? DESCRIPTOR_RANDOM : DESCRIPTOR_NULL;
	return descriptor;
}

/* A posix_spawn() child has its own descriptors but shares its parent's memory, so it bypasses the cache. */
static struct descriptor_info lookup_descriptor(long fd)
{
	if (fd < 0 || fd >= CACHED_FDS || thread_data()->spawned)
		return inspect_descriptor(fd);
	if (cache[fd].kind == DESCRIPTOR_UNKNOWN)
		cache[fd] = inspect_descriptor(fd);
	return cache[fd];
}

enum descriptor_kind descriptor_kind(long fd)
{
	return (enum descriptor_kind)lookup_descriptor(fd).kind;
}

uint32_t descriptor_mark(long fd)
{
	return lookup_descriptor(fd).mark;
}

void invalidate_descriptor(long fd)
{
	if (thread_data()->spawned)
		return;
	invalidate_ports(fd);
	if (fd < 0)
		memset(cache, 0, sizeof cache);
	else if (fd < CACHED_FDS)
		cache[fd].kind = DESCRIPTOR_UNKNOWN;
}

/* ---- waits ---- */

bool is_ready(long fd, short events)
{
	struct pollfd single = {(int)fd, events, 0};

	return K(poll, &single, 1, 0) != 0;
}

static bool may_block(long fd, long flags)
{
	return !(flags & MSG_DONTWAIT) && !(K(fcntl, fd, F_GETFL) & O_NONBLOCK);
}

static uint64_t timeval_to_ns(const struct timeval *timeout)
{
	return (uint64_t)timeout->tv_sec * SECOND_NS + (uint64_t)timeout->tv_usec * 1000;
}

static uint64_t socket_deadline_ns(long fd, int option)
{
	struct timeval timeout = {0};
	socklen_t size = sizeof timeout;
	uint64_t saved_ns =
		fd < CACHED_FDS && !thread_data()->spawned ? cache[fd].timeouts_ns[option == SO_SNDTIMEO] : 0;

	if (saved_ns)
		return after_ns(saved_ns);
	K(getsockopt, fd, SOL_SOCKET, option, &timeout, &size);
	return timeout.tv_sec || timeout.tv_usec ? after_ns(timeval_to_ns(&timeout)) : SHARED_NEVER;
}

static void save_socket_timeout(const long args[6])
{
	if (args[1] != SOL_SOCKET || (args[2] != SO_RCVTIMEO && args[2] != SO_SNDTIMEO) ||
	    args[4] < (long)sizeof(struct timeval))
		return;
	if (lookup_descriptor(args[0]).kind != DESCRIPTOR_OTHER && args[0] < CACHED_FDS && !thread_data()->spawned)
		cache[args[0]].timeouts_ns[args[2] == SO_SNDTIMEO] = timeval_to_ns((const struct timeval *)args[3]);
}

enum wait_result await_descriptor(long fd, short events, long flags)
{
	if (is_ready(fd, events) || !may_block(fd, flags))
		return WAIT_READY;
	return AWAIT(is_ready(fd, events), socket_deadline_ns(fd, events == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO),
		     descriptor_wait_kind(fd, events), events == POLLIN ? "for input" : "for buffer space");
}

/* The result of a call whose wait timed out or was interrupted. */
static long unfinished_result(ucontext_t *context, long number, enum wait_result outcome)
{
	return outcome == WAIT_TIMEOUT ? -EAGAIN : restart_or_eintr(context, number);
}

/* ---- reading ---- */

static long handle_read(ucontext_t *context, long number, const long args[6])
{
	enum descriptor_kind kind = descriptor_kind(args[0]);
	enum wait_result outcome;
	uint64_t count;
	long result;

	if (kind == DESCRIPTOR_RANDOM && number == SYS_read)
		return handle_getrandom((void *)args[1], (size_t)args[2]);
	if (kind != DESCRIPTOR_FILE) {
		outcome = await_descriptor(args[0], POLLIN, 0);
		if (outcome != WAIT_READY)
			return unfinished_result(context, number, outcome);
	}
	if ((number == SYS_accept || number == SYS_accept4) && descriptor_mark(args[0]))
		result = handle_accept(args[0], descriptor_mark(args[0]), (void *)args[1], (void *)args[2],
				       number == SYS_accept4 ? args[3] : 0);
	else
		result = kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
	if (kind == DESCRIPTOR_ANON_INODE && result == 8 && number == SYS_read &&
	    pop_timer_expirations(args[0], &count))
		*(uint64_t *)args[1] = count;
	if (kind == DESCRIPTOR_PIPE || kind == DESCRIPTOR_SOCKET)
		wake_writers();
	return result;
}

/* MSG_WAITALL */
static long receive_all(ucontext_t *context, const long args[6])
{
	long done = 0, result = 0;

	while (done < args[2]) {
		enum wait_result outcome = await_descriptor(args[0], POLLIN, args[3]);

		if (outcome != WAIT_READY)
			return done ? done : unfinished_result(context, SYS_recvfrom, outcome);
		result = K(recvfrom, args[0], args[1] + done, args[2] - done, args[3] | MSG_DONTWAIT, args[4],
			   args[5]);
		if (result <= 0)
			break;
		done += result;
	}
	return done ? done : result;
}

/* Receives from an emulated socket, and translates the sender's address. */
static long receive_emulated(long number, const long args[6], uint32_t mark)
{
	struct iovec part = {(void *)args[1], (size_t)args[2]};
	struct msghdr single = {.msg_name = (void *)args[4], .msg_iov = &part, .msg_iovlen = 1};
	struct mmsghdr *messages = (struct mmsghdr *)args[1];
	socklen_t *size = (socklen_t *)args[5];
	long result;

	if (number == SYS_recvmsg)
		return emulated_recvmsg(args[0], mark, (struct msghdr *)args[1], args[2]);
	if (number == SYS_recvfrom) {
		single.msg_namelen = size ? *size : 0;
		result = emulated_recvmsg(args[0], mark, &single, args[3]);
		if (size)
			*size = single.msg_namelen;
		return result;
	}
	for (long i = 0; i < args[2]; i++) { /* recvmmsg() */
		result = emulated_recvmsg(args[0], mark, &messages[i].msg_hdr, args[3] | MSG_DONTWAIT);
		if (result < 0)
			return i ? i : result;
		messages[i].msg_len = (unsigned)result;
	}
	return args[2];
}

static long handle_receive(ucontext_t *context, long number, const long args[6])
{
	long flags = number == SYS_recvmsg ? args[2] : args[3], result;
	enum wait_result outcome;
	uint32_t mark;

	if (number == SYS_recvfrom && flags & MSG_WAITALL && !(flags & (MSG_DONTWAIT | MSG_PEEK)) &&
	    may_block(args[0], flags)) {
		result = receive_all(context, args);
	} else {
		outcome = flags & MSG_ERRQUEUE ? WAIT_READY : await_descriptor(args[0], POLLIN, flags);
		if (outcome != WAIT_READY)
			return unfinished_result(context, number, outcome);
		mark = descriptor_mark(args[0]);
		result = mark ? receive_emulated(number, args, mark)
			 : number == SYS_recvmmsg
				 ? kernel_call(number, args[0], args[1], args[2], flags | MSG_DONTWAIT, 0, 0)
				 : kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
	}
	if (descriptor_kind(args[0]) != DESCRIPTOR_VOTESIM)
		wake_writers();
	return result;
}

/* ---- writing ---- */

/* Writes in chunks that cannot block. */
static long write_chunks(ucontext_t *context, long number, long fd, const char *bytes, size_t size)
{
	size_t done = 0;

	while (done < size) {
		size_t part = size - done < PIPE_ATOMIC_BYTES ? size - done : PIPE_ATOMIC_BYTES;
		enum wait_result outcome = await_descriptor(fd, POLLOUT, 0);
		long result;

		if (outcome != WAIT_READY)
			return done ? (long)done : unfinished_result(context, number, outcome);
		result = K(write, fd, bytes + done, part);
		if (result < 0)
			return done ? (long)done : result;
		done += (size_t)result;
		wake_node();
	}
	return (long)done;
}

static long write_pipe(ucontext_t *context, long number, long fd, const struct iovec *iov, long count)
{
	long done = 0;

	for (long i = 0; i < count; i++) {
		long result = write_chunks(context, number, fd, iov[i].iov_base, iov[i].iov_len);

		if (result < 0)
			return done ? done : result;
		done += result;
		if ((size_t)result < iov[i].iov_len)
			break;
	}
	return done;
}

/* Retries the send instead of polling: only the call itself shows whether the receiver has buffer space. */
static long send_all(ucontext_t *context, long number, long fd, const struct msghdr *message, long flags)
{
	struct iovec iov[64];
	struct msghdr rest = *message;
	long result = 0, done = 0;
	bool blocks = may_block(fd, flags);
	uint32_t mark = descriptor_mark(fd);

	if (message->msg_iovlen > 64)
		return K(sendmsg, fd, message, flags);
	memcpy(iov, message->msg_iov, message->msg_iovlen * sizeof *iov);
	rest.msg_iov = iov;
	for (;;) {
		enum wait_result outcome =
			AWAIT((result = mark ? emulated_sendmsg(fd, mark, &rest, flags | MSG_DONTWAIT)
					     : K(sendmsg, fd, &rest, flags | MSG_DONTWAIT)) != -EAGAIN,
			      blocks ? socket_deadline_ns(fd, SO_SNDTIMEO) : 0, WAIT_ANYTHING, "for buffer space");

		if (result < 0)
			return done ? done : outcome == WAIT_SIGNAL ? restart_or_eintr(context, number) : result;
		done += result;
		if (!mark && message->msg_name)
			wake_except_pipe_readers();
		else if (!mark)
			wake_peer(fd);
		rest.msg_controllen = 0;
		while (rest.msg_iovlen && (size_t)result >= rest.msg_iov->iov_len) {
			result -= (long)rest.msg_iov->iov_len;
			rest.msg_iov++;
			rest.msg_iovlen--;
		}
		if (!rest.msg_iovlen || !blocks)
			return done;
		rest.msg_iov->iov_base = (char *)rest.msg_iov->iov_base + result;
		rest.msg_iov->iov_len -= (size_t)result;
	}
}

static long handle_write(ucontext_t *context, long number, const long args[6])
{
	struct descriptor_info info = lookup_descriptor(args[0]);
	struct iovec single = {(void *)args[1], (size_t)args[2]};
	const struct iovec *iov = number == SYS_write ? &single : (const struct iovec *)args[1];
	long count = number == SYS_write ? 1 : args[2], result;

	switch (info.kind) {
	case DESCRIPTOR_FILE:
		result = kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
		file_changed(info.device, info.inode);
		wake_file_watchers();
		return result;
	case DESCRIPTOR_WATCHDOG:
	case DESCRIPTOR_SYSRQ:
		result = kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
		K(lseek, args[0], 0, SEEK_SET);
		K(ftruncate, args[0], 0);
		for (long i = 0; result > 0 && i < count; i++)
			if (iov[i].iov_len)
				power_file_written((enum descriptor_kind)info.kind, iov[i].iov_base, iov[i].iov_len);
		return result;
	case DESCRIPTOR_PIPE:
	case DESCRIPTOR_VOTESIM:
		if (number != SYS_write || (size_t)args[2] > PIPE_ATOMIC_BYTES || !is_ready(args[0], POLLOUT)) {
			if (may_block(args[0], 0))
				return write_pipe(context, number, args[0], iov, count);
		}
		break;
	case DESCRIPTOR_SOCKET:
		if (count <= 64)
			return send_all(context, number, args[0],
					&(struct msghdr){.msg_iov = (struct iovec *)iov, .msg_iovlen = (size_t)count},
					0);
		break;
	default:
		break;
	}
	result = kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
	if (info.kind == DESCRIPTOR_ANON_INODE && !shared->usage[node].passes_fds)
		wake_image();
	else if (info.kind != DESCRIPTOR_VOTESIM && info.kind != DESCRIPTOR_NULL)
		wake_node();
	return result;
}

static long handle_send(ucontext_t *context, long number, const long args[6])
{
	struct iovec part = {(void *)args[1], (size_t)args[2]};
	struct mmsghdr *messages = (struct mmsghdr *)args[1];
	long result;

	if (number == SYS_sendmsg)
		return send_all(context, number, args[0], (const struct msghdr *)args[1], args[2]);
	if (number == SYS_sendto)
		return send_all(context, number, args[0],
				&(struct msghdr){.msg_name = (void *)args[4],
						 .msg_namelen = (socklen_t)args[5],
						 .msg_iov = &part,
						 .msg_iovlen = 1},
				args[3]);
	for (long i = 0; i < args[2]; i++) { /* sendmmsg() */
		result = send_all(context, number, args[0], &messages[i].msg_hdr, args[3]);
		if (result < 0)
			return i ? i : result;
		messages[i].msg_len = (unsigned)result;
	}
	return args[2];
}

/* Copies at most one chunk, so that the kernel does not block. */
static long handle_splice_or_sendfile(ucontext_t *context, long number, const long args[6])
{
	bool is_splice = number == SYS_splice;
	long from = is_splice ? args[0] : args[1], to = is_splice ? args[2] : args[0],
	     size = is_splice ? args[4] : args[3], result;
	enum wait_result outcome = WAIT_READY;

	if (descriptor_kind(from) == DESCRIPTOR_FILE && descriptor_kind(to) == DESCRIPTOR_FILE)
		return kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
	if (descriptor_kind(from) != DESCRIPTOR_FILE)
		outcome = await_descriptor(from, POLLIN, 0);
	if (outcome == WAIT_READY && descriptor_kind(to) != DESCRIPTOR_FILE)
		outcome = await_descriptor(to, POLLOUT, 0);
	if (outcome != WAIT_READY)
		return unfinished_result(context, number, outcome);
	if (size > PIPE_ATOMIC_BYTES)
		size = PIPE_ATOMIC_BYTES;
	result = is_splice ? K(splice, args[0], args[1], args[2], args[3], size, args[5])
			   : K(sendfile, args[0], args[1], args[2], size);
	wake_node();
	return result;
}

/* ---- opening and closing ---- */

/* On an empty FIFO, read(2) returns EAGAIN if there is a writer, and 0 if not. */
static bool has_writer(long fd)
{
	char byte;

	return is_ready(fd, POLLIN) || K(read, fd, &byte, 1) == -EAGAIN;
}

/* open(2) of a FIFO blocks until the other end is opened. */
static long open_fifo(ucontext_t *context, long number, long dirfd, const char *path, long flags)
{
	long fd = -ENXIO, open_flags = flags & ~O_CREAT;
	enum wait_result outcome;

	wake_node();
	if ((flags & O_ACCMODE) == O_WRONLY) {
		outcome = AWAIT((fd = K(openat, dirfd, path, open_flags | O_NONBLOCK)) != -ENXIO, SHARED_NEVER,
				WAIT_ANYTHING, "for a FIFO to be opened");
	} else {
		fd = K(openat, dirfd, path, open_flags | O_NONBLOCK);
		outcome = fd < 0 ? WAIT_READY
				 : AWAIT(has_writer(fd), SHARED_NEVER, WAIT_ANYTHING, "for a FIFO to be opened");
	}
	wake_node();
	if (outcome == WAIT_SIGNAL) {
		if (fd >= 0)
			K(close, fd);
		return restart_or_eintr(context, number);
	}
	if (fd >= 0)
		K(fcntl, fd, F_SETFL, flags & ~O_NONBLOCK);
	return fd;
}

static long handle_open(ucontext_t *context, long number, const long args[6])
{
	long dirfd = args[0], flags = args[2], mode = args[3], fd;
	const char *path = (const char *)args[1];
	struct stat info = {0};
	bool existed = true;

	if (number == SYS_open || number == SYS_creat) {
		dirfd = AT_FDCWD;
		path = (const char *)args[0];
		flags = number == SYS_creat ? O_CREAT | O_WRONLY | O_TRUNC : args[1];
		mode = number == SYS_creat ? args[1] : args[2];
	}
	if ((flags & O_ACCMODE) != O_RDWR && !(flags & (O_NONBLOCK | O_PATH | O_DIRECTORY))) {
		existed = K(newfstatat, dirfd, path, &info, 0) == 0;
		if (existed && S_ISFIFO(info.st_mode))
			return open_fifo(context, number, dirfd, path, flags);
	} else if (flags & O_CREAT) {
		existed = K(newfstatat, dirfd, path, &info, 0) == 0;
	}
	fd = K(openat, dirfd, path, flags, mode);
	/* the kernel has validated the pointer, so the path is safe to read */
	if ((fd == -ENOENT || fd == -EROFS) && power_file_path(path) != path)
		return K(openat, AT_FDCWD, power_file_path(path), flags, mode);
	if (fd >= 0 && !(flags & O_PATH))
		power_file_opened(fd, path);
	if (fd >= 0 && flags & (O_CREAT | O_TRUNC))
		wake_file_watchers();
	if (fd >= 0 && flags & O_CREAT && !existed)
		path_changed(dirfd, path);
	if (fd >= 0 && flags & O_TRUNC && existed && K(fstat, fd, &info) == 0)
		file_changed(info.st_dev, info.st_ino);
	return fd;
}

static long handle_close(const long args[6])
{
	enum descriptor_kind kind = descriptor_kind(args[0]);

	if (kind == DESCRIPTOR_SOCKET) {
		wake_peer(args[0]);
		report_possible_close();
	}
	if (!thread_data()->spawned)
		close_timer(args[0]);
	invalidate_descriptor(args[0]);
	if (kind == DESCRIPTOR_FILE)
		wake_file_watchers(); /* closing releases its locks */
	else if (kind == DESCRIPTOR_PIPE || kind == DESCRIPTOR_OTHER)
		wake_node();
	return K(close, args[0]);
}

/* ---- file locks ---- */

static long handle_flock(ucontext_t *context, const long args[6])
{
	long result = 0;
	enum wait_result outcome = AWAIT((result = K(flock, args[0], args[1] | LOCK_NB)) != -EAGAIN,
					 args[1] & LOCK_NB ? 0 : SHARED_NEVER, lock_wait_kind(), "for a file lock");

	wake_node();
	return outcome == WAIT_SIGNAL ? restart_or_eintr(context, SYS_flock) : result;
}

static long handle_fcntl(ucontext_t *context, const long args[6])
{
	long result = 0;
	enum wait_result outcome;

	switch (args[1]) {
	case F_SETLKW:
	case F_OFD_SETLKW:
		outcome = AWAIT((result = K(fcntl, args[0], args[1] - 1, args[2])) != -EAGAIN && result != -EACCES,
				SHARED_NEVER, lock_wait_kind(), "for a file lock");
		wake_node();
		return outcome == WAIT_SIGNAL ? restart_or_eintr(context, SYS_fcntl) : result;
	case F_SETLK:
	case F_OFD_SETLK:
		wake_node();
		/* fall through */
	default:
		return K(fcntl, args[0], args[1], args[2]);
	}
}

/* Large allocations become sparse files, so that a run uses only the memory that it writes to. */
static long handle_fallocate(const long args[6])
{
	struct stat info = {0};

	if (args[1] || args[2] < 0 || args[3] <= FALLOCATE_MAX || K(fstat, args[0], &info) != 0 ||
	    !S_ISREG(info.st_mode))
		return K(fallocate, args[0], args[1], args[2], args[3]);
	return info.st_size >= args[2] + args[3] ? 0 : K(ftruncate, args[0], args[2] + args[3]);
}

bool handle_descriptor_call(ucontext_t *context, long number, const long args[6], long *result)
{
	struct descriptor_info info;

	switch (number) {
	case SYS_read:
	case SYS_readv:
	case SYS_accept:
	case SYS_accept4:
		*result = handle_read(context, number, args);
		return true;
	case SYS_recvfrom:
	case SYS_recvmsg:
	case SYS_recvmmsg:
		*result = handle_receive(context, number, args);
		return true;
	case SYS_write:
	case SYS_writev:
		*result = handle_write(context, number, args);
		return true;
	case SYS_sendto:
	case SYS_sendmsg:
	case SYS_sendmmsg:
		*result = handle_send(context, number, args);
		return true;
	case SYS_setsockopt:
		*result = K(setsockopt, args[0], args[1], args[2], args[3], args[4]);
		if (*result == 0)
			save_socket_timeout(args);
		return true;
	case SYS_pwrite64:
	case SYS_pwritev:
	case SYS_pwritev2:
	case SYS_ftruncate:
	case SYS_fallocate:
		info = lookup_descriptor(args[0]);
		*result = number == SYS_fallocate
				  ? handle_fallocate(args)
				  : kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
		file_changed(info.device, info.inode);
		wake_file_watchers();
		return true;
	case SYS_splice:
	case SYS_sendfile:
		*result = handle_splice_or_sendfile(context, number, args);
		return true;
	case SYS_open:
	case SYS_openat:
	case SYS_creat:
		*result = handle_open(context, number, args);
		return true;
	case SYS_close:
		*result = handle_close(args);
		return true;
	case SYS_close_range:
		invalidate_descriptor(-1);
		wake_node();
		report_possible_close();
		*result = K(close_range, args[0], args[1], args[2]);
		return true;
	case SYS_dup2:
	case SYS_dup3:
		invalidate_descriptor(args[1]);
		wake_node();
		report_possible_close();
		*result = kernel_call(number, args[0], args[1], args[2], 0, 0, 0);
		return true;
	case SYS_ioctl:
		if (descriptor_kind(args[0]) != DESCRIPTOR_WATCHDOG)
			return false;
		*result = handle_watchdog_ioctl((unsigned)args[1], (void *)args[2]);
		return true;
	case SYS_flock:
		*result = handle_flock(context, args);
		return true;
	case SYS_fcntl:
		*result = handle_fcntl(context, args);
		return true;
	default:
		return false;
	}
}
