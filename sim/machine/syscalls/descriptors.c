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

#include "sim/machine/syscalls/carriers.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/sockets.h"
#include "sim/machine/syscalls/wakeups.h"

#define CACHED_FDS 4096
#define FALLOCATE_MAX (4l << 20) /* bytes; up to this size, preallocating libqb's rings is faster */
#define PIPE_ATOMIC_BYTES 4096u  /* a writable pipe accepts this much without blocking */

static struct descriptor_info {
	uint64_t device, inode;
	uint32_t mark;
	uint8_t kind;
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
		descriptor.mark = socket_mark(fd);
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

enum wait_result await_descriptor(long fd, short events, long flags)
{
	if (is_ready(fd, events) || !may_block(fd, flags))
		return WAIT_READY;
	return AWAIT(is_ready(fd, events), socket_deadline_ns(fd, flags, events != POLLIN),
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
	if (kind == DESCRIPTOR_SOCKET && number == SYS_read)
		return socket_read(context, number, args[0], &(struct iovec){(void *)args[1], (size_t)args[2]}, 1);
	if (kind == DESCRIPTOR_SOCKET)
		return socket_read(context, number, args[0], (const struct iovec *)args[1], args[2]);
	if (kind != DESCRIPTOR_FILE) {
		outcome = await_descriptor(args[0], POLLIN, 0);
		if (outcome != WAIT_READY)
			return unfinished_result(context, number, outcome);
	}
	result = kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
	if (kind == DESCRIPTOR_ANON_INODE && result == 8 && number == SYS_read &&
	    pop_timer_expirations(args[0], &count))
		*(uint64_t *)args[1] = count;
	if (kind == DESCRIPTOR_PIPE)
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
		return socket_write(context, number, args[0], iov, count);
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
	socket_was_read(from, result);
	socket_was_written(to);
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
	if (fd >= 0 && !(flags & O_PATH))
		socket_list_opened(fd, path);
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
		long result = socket_close(args[0]);

		invalidate_descriptor(args[0]);
		return result;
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
		*result = handle_read(context, number, args);
		return true;
	case SYS_write:
	case SYS_writev:
		*result = handle_write(context, number, args);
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
			return socket_ioctl(args, result);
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
