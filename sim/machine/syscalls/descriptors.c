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

#include "sim/machine/syscalls/file_times.h"
#include "sim/machine/syscalls/random_calls.h"
#include "sim/machine/syscalls/wakeups.h"
#include "sim/machine/syscalls/power.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/sockets.h"
#include "sim/machine/syscalls/timer_calls.h"

#define KNOWN_MAX 4096
#define AT_ONCE (4l << 20) /* bytes: for channels of libqb the kernel takes less time so */
#define PIPE_PART 4096u    /* a pipe that can be written to takes so much at once */

static struct known {
	uint64_t device, number;
	uint64_t limits_ns[2]; /* of reading and writing: the kernel rounds them as its own clock ticks; 0: ask it */
	uint8_t kind, mark;    /* mark: enum socket_mark */
} known[KNOWN_MAX];

/* ---- what is it? ---- */

static bool is_outside_pipe(uint64_t number)
{
	for (uint32_t i = 0; i < shared->output_pipe_count; i++)
		if (shared->output_pipes[i] == number)
			return true;
	return false;
}

static bool is_outside_socket(long fd)
{
	uint32_t peer;

	return socket_peer(fd, &peer) && !peer;
}

static struct known look_at(long fd)
{
	struct stat about = {0};
	struct known found = {.kind = DESCRIPTOR_OTHER};

	if (K(fstat, fd, &about) != 0)
		return found;
	found.device = about.st_dev;
	found.number = about.st_ino;
	if (S_ISREG(about.st_mode) || S_ISDIR(about.st_mode))
		found.kind = (uint8_t)power_file_kind(about.st_dev, about.st_ino);
	if (!(about.st_mode & S_IFMT))
		found.kind = DESCRIPTOR_EVENTS;
	if (S_ISFIFO(about.st_mode))
		found.kind = is_outside_pipe(about.st_ino) ? DESCRIPTOR_OUTSIDE : DESCRIPTOR_PIPE;
	if (S_ISSOCK(about.st_mode)) {
		found.mark = (uint8_t)socket_mark(fd);
		found.kind = !found.mark && is_outside_socket(fd) ? DESCRIPTOR_OUTSIDE : DESCRIPTOR_SOCKET;
	}
	if (S_ISCHR(about.st_mode) && major(about.st_rdev) == 1) /* random, urandom; null, zero, full */
		found.kind = minor(about.st_rdev) == 8 || minor(about.st_rdev) == 9 ? DESCRIPTOR_RANDOM
										    : DESCRIPTOR_SILENT;
	return found;
}

/* posix_spawn()'s child has descriptors of its own, and our memory is its parent's. */
static struct known known_of(long fd)
{
	if (fd < 0 || fd >= KNOWN_MAX || own()->spawned)
		return look_at(fd);
	if (known[fd].kind == DESCRIPTOR_UNKNOWN)
		known[fd] = look_at(fd);
	return known[fd];
}

enum descriptor_kind descriptor_kind(long fd)
{
	return (enum descriptor_kind)known_of(fd).kind;
}

uint32_t descriptor_mark(long fd)
{
	return known_of(fd).mark;
}

void forget_descriptor(long fd)
{
	if (own()->spawned)
		return;
	forget_ports(fd);
	if (fd < 0)
		memset(known, 0, sizeof known);
	else if (fd < KNOWN_MAX)
		known[fd].kind = DESCRIPTOR_UNKNOWN;
}

/* ---- waits ---- */

bool is_ready(long fd, short events)
{
	struct pollfd one = {(int)fd, events, 0};

	return K(poll, &one, 1, 0) != 0;
}

static bool may_wait(long fd, long flags)
{
	return !(flags & MSG_DONTWAIT) && !(K(fcntl, fd, F_GETFL) & O_NONBLOCK);
}

static uint64_t ns_of_limit(const struct timeval *limit)
{
	return (uint64_t)limit->tv_sec * SECOND_NS + (uint64_t)limit->tv_usec * 1000;
}

static uint64_t limit_of(long fd, int option)
{
	struct timeval most = {0};
	socklen_t size = sizeof most;
	uint64_t kept_ns = fd < KNOWN_MAX && !own()->spawned ? known[fd].limits_ns[option == SO_SNDTIMEO] : 0;

	if (kept_ns)
		return after_ns(kept_ns);
	K(getsockopt, fd, SOL_SOCKET, option, &most, &size);
	return most.tv_sec || most.tv_usec ? after_ns(ns_of_limit(&most)) : SHARED_NEVER;
}

static void keep_limit(const long with[6])
{
	if (with[1] != SOL_SOCKET || (with[2] != SO_RCVTIMEO && with[2] != SO_SNDTIMEO) ||
	    with[4] < (long)sizeof(struct timeval))
		return;
	if (known_of(with[0]).kind != DESCRIPTOR_OTHER && with[0] < KNOWN_MAX && !own()->spawned)
		known[with[0]].limits_ns[with[2] == SO_SNDTIMEO] = ns_of_limit((const struct timeval *)with[3]);
}

enum wait_end await_descriptor(long fd, short events, long flags)
{
	if (is_ready(fd, events) || !may_wait(fd, flags))
		return WAIT_OVER;
	return AWAIT(is_ready(fd, events), limit_of(fd, events == POLLIN ? SO_RCVTIMEO : SO_SNDTIMEO),
		     descriptor_wait(fd, events),
		     events == POLLIN ? "for something to read" : "until somebody reads");
}

/* What a call returns whose wait has ended before its time. */
static long broken_off(ucontext_t *context, long number, enum wait_end end)
{
	return end == WAIT_LATE ? -EAGAIN : ended_by_signal(context, number);
}

/* ---- reading ---- */

static long answer_read(ucontext_t *context, long number, const long with[6])
{
	enum descriptor_kind kind = descriptor_kind(with[0]);
	enum wait_end end;
	uint64_t count;
	long got;

	if (kind == DESCRIPTOR_RANDOM && number == SYS_read)
		return answer_random((void *)with[1], (size_t)with[2]);
	if (kind != DESCRIPTOR_FILE) {
		end = await_descriptor(with[0], POLLIN, 0);
		if (end != WAIT_OVER)
			return broken_off(context, number, end);
	}
	if ((number == SYS_accept || number == SYS_accept4) && descriptor_mark(with[0]))
		got = answer_accept(with[0], descriptor_mark(with[0]), (void *)with[1], (void *)with[2],
				    number == SYS_accept4 ? with[3] : 0);
	else
		got = kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
	if (kind == DESCRIPTOR_EVENTS && got == 8 && number == SYS_read && take_timer_count(with[0], &count))
		*(uint64_t *)with[1] = count;
	if (kind == DESCRIPTOR_PIPE || kind == DESCRIPTOR_SOCKET)
		stir_writers();
	return got;
}

/* MSG_WAITALL: until all of it is there. */
static long receive_all(ucontext_t *context, const long with[6])
{
	long done = 0, got = 0;

	while (done < with[2]) {
		enum wait_end end = await_descriptor(with[0], POLLIN, with[3]);

		if (end != WAIT_OVER)
			return done ? done : broken_off(context, SYS_recvfrom, end);
		got = K(recvfrom, with[0], with[1] + done, with[2] - done, with[3] | MSG_DONTWAIT, with[4], with[5]);
		if (got <= 0)
			break;
		done += got;
	}
	return done ? done : got;
}

/* For sockets of the story's network names are addresses. */
static long receive_places(long number, const long with[6], uint32_t mark)
{
	struct iovec part = {(void *)with[1], (size_t)with[2]};
	struct msghdr one = {.msg_name = (void *)with[4], .msg_iov = &part, .msg_iovlen = 1};
	struct mmsghdr *all = (struct mmsghdr *)with[1];
	socklen_t *size = (socklen_t *)with[5];
	long got;

	if (number == SYS_recvmsg)
		return receive_named(with[0], mark, (struct msghdr *)with[1], with[2]);
	if (number == SYS_recvfrom) {
		one.msg_namelen = size ? *size : 0;
		got = receive_named(with[0], mark, &one, with[3]);
		if (size)
			*size = one.msg_namelen;
		return got;
	}
	for (long i = 0; i < with[2]; i++) { /* recvmmsg() */
		got = receive_named(with[0], mark, &all[i].msg_hdr, with[3] | MSG_DONTWAIT);
		if (got < 0)
			return i ? i : got;
		all[i].msg_len = (unsigned)got;
	}
	return with[2];
}

static long answer_receive(ucontext_t *context, long number, const long with[6])
{
	long flags = number == SYS_recvmsg ? with[2] : with[3], got;
	enum wait_end end;
	uint32_t mark;

	if (number == SYS_recvfrom && flags & MSG_WAITALL && !(flags & (MSG_DONTWAIT | MSG_PEEK)) &&
	    may_wait(with[0], flags)) {
		got = receive_all(context, with);
	} else {
		end = flags & MSG_ERRQUEUE ? WAIT_OVER : await_descriptor(with[0], POLLIN, flags);
		if (end != WAIT_OVER)
			return broken_off(context, number, end);
		mark = descriptor_mark(with[0]);
		got = mark ? receive_places(number, with, mark)
		      : number == SYS_recvmmsg
			      ? kernel_call(number, with[0], with[1], with[2], flags | MSG_DONTWAIT, 0, 0)
			      : kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
	}
	if (descriptor_kind(with[0]) != DESCRIPTOR_OUTSIDE)
		stir_writers();
	return got;
}

/* ---- writing ---- */

/* More than fits: in parts, as room comes. */
static long write_parts(ucontext_t *context, long number, long fd, const char *bytes, size_t size)
{
	size_t done = 0;

	while (done < size) {
		size_t part = size - done < PIPE_PART ? size - done : PIPE_PART;
		enum wait_end end = await_descriptor(fd, POLLOUT, 0);
		long got;

		if (end != WAIT_OVER)
			return done ? (long)done : broken_off(context, number, end);
		got = K(write, fd, bytes + done, part);
		if (got < 0)
			return done ? (long)done : got;
		done += (size_t)got;
		stir();
	}
	return (long)done;
}

static long write_pipe(ucontext_t *context, long number, long fd, const struct iovec *parts, long count)
{
	long done = 0;

	for (long i = 0; i < count; i++) {
		long got = write_parts(context, number, fd, parts[i].iov_base, parts[i].iov_len);

		if (got < 0)
			return done ? done : got;
		done += got;
		if ((size_t)got < parts[i].iov_len)
			break;
	}
	return done;
}

/* The call itself tells whether there is room: at the other end, too. */
static long send_whole(ucontext_t *context, long number, long fd, const struct msghdr *message, long flags)
{
	struct iovec parts[64];
	struct msghdr rest = *message;
	long got = 0, done = 0;
	bool waits = may_wait(fd, flags);
	uint32_t mark = descriptor_mark(fd);

	if (message->msg_iovlen > 64)
		return K(sendmsg, fd, message, flags);
	memcpy(parts, message->msg_iov, message->msg_iovlen * sizeof *parts);
	rest.msg_iov = parts;
	for (;;) {
		enum wait_end end =
			AWAIT((got = mark ? send_named(fd, mark, &rest, flags | MSG_DONTWAIT)
					  : K(sendmsg, fd, &rest, flags | MSG_DONTWAIT)) != -EAGAIN,
			      waits ? limit_of(fd, SO_SNDTIMEO) : 0, WAIT_ANYTHING, "until somebody reads");

		if (got < 0)
			return done ? done : end == WAIT_SIGNAL ? ended_by_signal(context, number) : got;
		done += got;
		if (!mark && message->msg_name)
			stir_but_pipes();
		else if (!mark)
			stir_peer(fd);
		rest.msg_controllen = 0;
		while (rest.msg_iovlen && (size_t)got >= rest.msg_iov->iov_len) {
			got -= (long)rest.msg_iov->iov_len;
			rest.msg_iov++;
			rest.msg_iovlen--;
		}
		if (!rest.msg_iovlen || !waits)
			return done;
		rest.msg_iov->iov_base = (char *)rest.msg_iov->iov_base + got;
		rest.msg_iov->iov_len -= (size_t)got;
	}
}

static long answer_write(ucontext_t *context, long number, const long with[6])
{
	struct known about = known_of(with[0]);
	struct iovec one = {(void *)with[1], (size_t)with[2]};
	const struct iovec *parts = number == SYS_write ? &one : (const struct iovec *)with[1];
	long count = number == SYS_write ? 1 : with[2], got;

	switch (about.kind) {
	case DESCRIPTOR_FILE:
		got = kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
		file_changed(about.device, about.number);
		stir_for_files();
		return got;
	case DESCRIPTOR_WATCHDOG:
	case DESCRIPTOR_SYSRQ:
		got = kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
		K(lseek, with[0], 0, SEEK_SET);
		K(ftruncate, with[0], 0);
		for (long i = 0; got > 0 && i < count; i++)
			if (parts[i].iov_len)
				power_file_written((enum descriptor_kind)about.kind, parts[i].iov_base,
						   parts[i].iov_len);
		return got;
	case DESCRIPTOR_PIPE:
	case DESCRIPTOR_OUTSIDE:
		if (number != SYS_write || (size_t)with[2] > PIPE_PART || !is_ready(with[0], POLLOUT)) {
			if (may_wait(with[0], 0))
				return write_pipe(context, number, with[0], parts, count);
		}
		break;
	case DESCRIPTOR_SOCKET:
		if (count <= 64)
			return send_whole(
				context, number, with[0],
				&(struct msghdr){.msg_iov = (struct iovec *)parts, .msg_iovlen = (size_t)count}, 0);
		break;
	default:
		break;
	}
	got = kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
	if (about.kind == DESCRIPTOR_EVENTS && !shared->usage[node].passes_fds)
		stir_image();
	else if (about.kind != DESCRIPTOR_OUTSIDE && about.kind != DESCRIPTOR_SILENT)
		stir();
	return got;
}

static long answer_send(ucontext_t *context, long number, const long with[6])
{
	struct iovec part = {(void *)with[1], (size_t)with[2]};
	struct mmsghdr *all = (struct mmsghdr *)with[1];
	long got;

	if (number == SYS_sendmsg)
		return send_whole(context, number, with[0], (const struct msghdr *)with[1], with[2]);
	if (number == SYS_sendto)
		return send_whole(context, number, with[0],
				  &(struct msghdr){.msg_name = (void *)with[4],
						   .msg_namelen = (socklen_t)with[5],
						   .msg_iov = &part,
						   .msg_iovlen = 1},
				  with[3]);
	for (long i = 0; i < with[2]; i++) { /* sendmmsg() */
		got = send_whole(context, number, with[0], &all[i].msg_hdr, with[3]);
		if (got < 0)
			return i ? i : got;
		all[i].msg_len = (unsigned)got;
	}
	return with[2];
}

/* Without a wait in the kernel: as much as surely fits. */
static long answer_copy(ucontext_t *context, long number, const long with[6])
{
	bool is_splice = number == SYS_splice;
	long from = is_splice ? with[0] : with[1], to = is_splice ? with[2] : with[0],
	     size = is_splice ? with[4] : with[3], got;
	enum wait_end end = WAIT_OVER;

	if (descriptor_kind(from) == DESCRIPTOR_FILE && descriptor_kind(to) == DESCRIPTOR_FILE)
		return kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
	if (descriptor_kind(from) != DESCRIPTOR_FILE)
		end = await_descriptor(from, POLLIN, 0);
	if (end == WAIT_OVER && descriptor_kind(to) != DESCRIPTOR_FILE)
		end = await_descriptor(to, POLLOUT, 0);
	if (end != WAIT_OVER)
		return broken_off(context, number, end);
	if (size > PIPE_PART)
		size = PIPE_PART;
	got = is_splice ? K(splice, with[0], with[1], with[2], with[3], size, with[5])
			: K(sendfile, with[0], with[1], with[2], size);
	stir();
	return got;
}

/* ---- opening and closing ---- */

/* With no data there, a read tells whether somebody has the other end. */
static bool has_writer(long fd)
{
	char byte;

	return is_ready(fd, POLLIN) || K(read, fd, &byte, 1) == -EAGAIN;
}

/* open() of a named pipe waits for somebody at its other end. */
static long open_pipe(ucontext_t *context, long number, long folder, const char *path, long flags)
{
	long fd = -ENXIO, how = flags & ~O_CREAT;
	enum wait_end end;

	stir();
	if ((flags & O_ACCMODE) == O_WRONLY) {
		end = AWAIT((fd = K(openat, folder, path, how | O_NONBLOCK)) != -ENXIO, SHARED_NEVER, WAIT_ANYTHING,
			    "for somebody to open a pipe");
	} else {
		fd = K(openat, folder, path, how | O_NONBLOCK);
		end = fd < 0 ? WAIT_OVER
			     : AWAIT(has_writer(fd), SHARED_NEVER, WAIT_ANYTHING, "for somebody to open a pipe");
	}
	stir();
	if (end == WAIT_SIGNAL) {
		if (fd >= 0)
			K(close, fd);
		return ended_by_signal(context, number);
	}
	if (fd >= 0)
		K(fcntl, fd, F_SETFL, flags & ~O_NONBLOCK);
	return fd;
}

static long answer_open(ucontext_t *context, long number, const long with[6])
{
	long folder = with[0], flags = with[2], mode = with[3], fd;
	const char *path = (const char *)with[1];
	struct stat about = {0};
	bool was_there = true;

	if (number == SYS_open || number == SYS_creat) {
		folder = AT_FDCWD;
		path = (const char *)with[0];
		flags = number == SYS_creat ? O_CREAT | O_WRONLY | O_TRUNC : with[1];
		mode = number == SYS_creat ? with[1] : with[2];
	}
	if ((flags & O_ACCMODE) != O_RDWR && !(flags & (O_NONBLOCK | O_PATH | O_DIRECTORY))) {
		was_there = K(newfstatat, folder, path, &about, 0) == 0;
		if (was_there && S_ISFIFO(about.st_mode))
			return open_pipe(context, number, folder, path, flags);
	} else if (flags & O_CREAT) {
		was_there = K(newfstatat, folder, path, &about, 0) == 0;
	}
	fd = K(openat, folder, path, flags, mode);
	/* the kernel has looked at the path by now, and it is safe to read */
	if ((fd == -ENOENT || fd == -EROFS) && power_file_path(path) != path)
		return K(openat, AT_FDCWD, power_file_path(path), flags, mode);
	if (fd >= 0 && !(flags & O_PATH))
		power_file_opened(fd, path);
	if (fd >= 0 && flags & (O_CREAT | O_TRUNC))
		stir_for_files();
	if (fd >= 0 && flags & O_CREAT && !was_there)
		path_changed(folder, path);
	if (fd >= 0 && flags & O_TRUNC && was_there && K(fstat, fd, &about) == 0)
		file_changed(about.st_dev, about.st_ino);
	return fd;
}

static long answer_close(const long with[6])
{
	enum descriptor_kind kind = descriptor_kind(with[0]);

	if (kind == DESCRIPTOR_SOCKET) {
		stir_peer(with[0]);
		tell_of_end();
	}
	if (!own()->spawned)
		close_timer(with[0]);
	forget_descriptor(with[0]);
	if (kind == DESCRIPTOR_FILE)
		stir_for_files(); /* its lock is free */
	else if (kind == DESCRIPTOR_PIPE || kind == DESCRIPTOR_OTHER)
		stir();
	return K(close, with[0]);
}

/* ---- locks of files ---- */

static long answer_flock(ucontext_t *context, const long with[6])
{
	long got = 0;
	enum wait_end end = AWAIT((got = K(flock, with[0], with[1] | LOCK_NB)) != -EAGAIN,
				  with[1] & LOCK_NB ? 0 : SHARED_NEVER, lock_wait(), "for a file's lock");

	stir();
	return end == WAIT_SIGNAL ? ended_by_signal(context, SYS_flock) : got;
}

static long answer_fcntl(ucontext_t *context, const long with[6])
{
	long got = 0;
	enum wait_end end;

	switch (with[1]) {
	case F_SETLKW:
	case F_OFD_SETLKW:
		end = AWAIT((got = K(fcntl, with[0], with[1] - 1, with[2])) != -EAGAIN && got != -EACCES,
			    SHARED_NEVER, lock_wait(), "for a file's lock");
		stir();
		return end == WAIT_SIGNAL ? ended_by_signal(context, SYS_fcntl) : got;
	case F_SETLK:
	case F_OFD_SETLK:
		stir();
		/* fall through */
	default:
		return K(fcntl, with[0], with[1], with[2]);
	}
}

/* Nobody lacks the room that a run takes: so a large file gets it as it is written. */
static long answer_fallocate(const long with[6])
{
	struct stat about = {0};

	if (with[1] || with[2] < 0 || with[3] <= AT_ONCE || K(fstat, with[0], &about) != 0 || !S_ISREG(about.st_mode))
		return K(fallocate, with[0], with[1], with[2], with[3]);
	return about.st_size >= with[2] + with[3] ? 0 : K(ftruncate, with[0], with[2] + with[3]);
}

bool answer_descriptor(ucontext_t *context, long number, const long with[6], long *answer)
{
	struct known about;

	switch (number) {
	case SYS_read:
	case SYS_readv:
	case SYS_accept:
	case SYS_accept4:
		*answer = answer_read(context, number, with);
		return true;
	case SYS_recvfrom:
	case SYS_recvmsg:
	case SYS_recvmmsg:
		*answer = answer_receive(context, number, with);
		return true;
	case SYS_write:
	case SYS_writev:
		*answer = answer_write(context, number, with);
		return true;
	case SYS_sendto:
	case SYS_sendmsg:
	case SYS_sendmmsg:
		*answer = answer_send(context, number, with);
		return true;
	case SYS_setsockopt:
		*answer = K(setsockopt, with[0], with[1], with[2], with[3], with[4]);
		if (*answer == 0)
			keep_limit(with);
		return true;
	case SYS_pwrite64:
	case SYS_pwritev:
	case SYS_pwritev2:
	case SYS_ftruncate:
	case SYS_fallocate:
		about = known_of(with[0]);
		*answer = number == SYS_fallocate
				  ? answer_fallocate(with)
				  : kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
		file_changed(about.device, about.number);
		stir_for_files();
		return true;
	case SYS_splice:
	case SYS_sendfile:
		*answer = answer_copy(context, number, with);
		return true;
	case SYS_open:
	case SYS_openat:
	case SYS_creat:
		*answer = answer_open(context, number, with);
		return true;
	case SYS_close:
		*answer = answer_close(with);
		return true;
	case SYS_close_range:
		forget_descriptor(-1);
		stir();
		tell_of_end();
		*answer = K(close_range, with[0], with[1], with[2]);
		return true;
	case SYS_dup2:
	case SYS_dup3:
		forget_descriptor(with[1]);
		stir();
		tell_of_end();
		*answer = kernel_call(number, with[0], with[1], with[2], 0, 0, 0);
		return true;
	case SYS_ioctl:
		if (descriptor_kind(with[0]) != DESCRIPTOR_WATCHDOG)
			return false;
		*answer = answer_watchdog_ioctl((unsigned)with[1], (void *)with[2]);
		return true;
	case SYS_flock:
		*answer = answer_flock(context, with);
		return true;
	case SYS_fcntl:
		*answer = answer_fcntl(context, with);
		return true;
	default:
		return false;
	}
}
