/*
 * Announces the waits of wait(), read(), accept(), sigwait() and the like, so that votesim can run another thread.
 * Also interposes syscall(), through which some runtimes bypass libc's wrappers.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <poll.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/machine/preload/preload_signals.h"
#include "sim/machine/preload/preload_spin.h"
#include "sim/machine/preload/preload_thread.h"
#include "sim/machine/preload/send_buffer.h"

/* ---- children ---- */

/* Tries the non-blocking form first. */
#define WAIT_FOR_CHILD(type, nonblocking, blocking, found_none)                     \
	({                                                                          \
		type result_ = (nonblocking);                                       \
		if (found_none) {                                                   \
			struct preload_thread *thread_ = wait_begin(PRELOAD_NEVER); \
			result_ = (blocking);                                       \
			wait_end(thread_);                                          \
		}                                                                   \
		result_;                                                            \
	})

EXPORT pid_t wait4(pid_t pid, int *status, int options, struct rusage *usage)
{
	spin_count_poll("wait4");
	if (!page || !page->has_turns || options & WNOHANG)
		return REAL(wait4)(pid, status, options, usage);
	return WAIT_FOR_CHILD(pid_t, REAL(wait4)(pid, status, options | WNOHANG, usage),
			      REAL(wait4)(pid, status, options, usage), result_ == 0);
}

EXPORT pid_t wait3(int *status, int options, struct rusage *usage)
{
	return wait4(-1, status, options, usage);
}

EXPORT pid_t waitpid(pid_t pid, int *status, int options)
{
	return wait4(pid, status, options, NULL);
}

EXPORT pid_t wait(int *status)
{
	return wait4(-1, status, 0, NULL);
}

EXPORT int waitid(idtype_t type, id_t id, siginfo_t *info, int options)
{
	siginfo_t buffer;

	spin_count_poll("waitid");
	if (!page || !page->has_turns || options & WNOHANG)
		return REAL(waitid)(type, id, info, options);
	info = info ? info : &buffer;
	info->si_pid = 0;
	return WAIT_FOR_CHILD(int, REAL(waitid)(type, id, info, options | WNOHANG),
			      REAL(waitid)(type, id, info, options), result_ == 0 && info->si_pid == 0);
}

/* ---- descriptors ---- */

#define TIMEOUT_FDS 65536

struct socket_timeouts { /* as requested: Linux rounds them to ticks */
	struct timeval read, write;
};

static struct socket_timeouts *timeouts; /* by descriptor; NULL: none was ever set */

static uint64_t socket_deadline_ns(int fd, int option)
{
	struct timeval time = {0}, requested;
	socklen_t size = sizeof time;

	if (!timeouts || getsockopt(fd, SOL_SOCKET, option, &time, &size) != 0 || (!time.tv_sec && !time.tv_usec))
		return PRELOAD_NEVER;
	requested = fd >= TIMEOUT_FDS ? time : option == SO_RCVTIMEO ? timeouts[fd].read : timeouts[fd].write;
	if (requested.tv_sec || requested.tv_usec)
		time = requested;
	return virtual_after_ns((uint64_t)time.tv_sec * SECOND_NS + (uint64_t)time.tv_usec * 1000);
}

static bool is_ready(int fd, short events)
{
	return REAL(poll)(&(struct pollfd){.fd = fd, .events = events}, 1, 0) != 0;
}

/*
 * Waits for readiness if the call would block; another reader may still take the data first. False: the socket's
 * timeout expired, or a signal has interrupted the call.
 */
static bool wait_until_ready(int fd, short events, int option)
{
	struct pollfd wanted = {.fd = fd, .events = events};
	int error = errno, flags;
	uint64_t until_ns;

	if (!page || !(page->has_turns || timeouts) || is_ready(fd, events))
		return true;
	flags = fcntl(fd, F_GETFL);
	if (flags < 0 || flags & O_NONBLOCK)
		return true;
	until_ns = socket_deadline_ns(fd, option);
	while (!is_ready(fd, events)) {
		struct preload_thread *thread = wait_begin(until_ns);
		int ready = REAL(poll)(&wanted, 1, -1);

		if (wait_end(thread) && !is_ready(fd, events)) {
			errno = EAGAIN;
			return false;
		}
		if (ready < 0 && errno == EINTR && last_handler_interrupts())
			return false;
		if (ready < 0 && errno != EINTR)
			break;
	}
	errno = error;
	return true;
}

EXPORT int socket(int family, int type, int protocol)
{
	const int fd = REAL(socket)(family, type, protocol), bytes = UNIX_SEND_BUFFER_BYTES;

	if (page && fd >= 0 && family == AF_UNIX)
		(void)REAL(setsockopt)(fd, SOL_SOCKET, SO_SNDBUF, &bytes, sizeof bytes);
	return fd;
}

EXPORT int setsockopt(int fd, int level, int option, const void *value, socklen_t size)
{
	if (page && level == SOL_SOCKET && (option == SO_RCVTIMEO || option == SO_SNDTIMEO) && !timeouts)
		timeouts = calloc(TIMEOUT_FDS, sizeof *timeouts);
	if (timeouts && level == SOL_SOCKET && fd >= 0 && fd < TIMEOUT_FDS && size == sizeof(struct timeval)) {
		if (option == SO_RCVTIMEO)
			memcpy(&timeouts[fd].read, value, size);
		else if (option == SO_SNDTIMEO)
			memcpy(&timeouts[fd].write, value, size);
	}
	return REAL(setsockopt)(fd, level, option, value, size);
}

EXPORT ssize_t read(int fd, void *bytes, size_t size)
{
	return wait_until_ready(fd, POLLIN, SO_RCVTIMEO) ? spin_count_transfer("read", REAL(read)(fd, bytes, size))
							 : -1;
}

EXPORT ssize_t readv(int fd, const struct iovec *iov, int count)
{
	return wait_until_ready(fd, POLLIN, SO_RCVTIMEO) ? spin_count_transfer("readv", REAL(readv)(fd, iov, count))
							 : -1;
}

EXPORT ssize_t recv(int fd, void *bytes, size_t size, int flags)
{
	if (!(flags & MSG_DONTWAIT) && !wait_until_ready(fd, POLLIN, SO_RCVTIMEO))
		return -1;
	return spin_count_transfer("recv", REAL(recv)(fd, bytes, size, flags));
}

EXPORT ssize_t recvfrom(int fd, void *restrict bytes, size_t size, int flags, struct sockaddr *restrict from,
			socklen_t *restrict from_size)
{
	if (!(flags & MSG_DONTWAIT) && !wait_until_ready(fd, POLLIN, SO_RCVTIMEO))
		return -1;
	return spin_count_transfer("recvfrom", REAL(recvfrom)(fd, bytes, size, flags, from, from_size));
}

EXPORT ssize_t recvmsg(int fd, struct msghdr *message, int flags)
{
	if (!(flags & MSG_DONTWAIT) && !wait_until_ready(fd, POLLIN, SO_RCVTIMEO))
		return -1;
	return spin_count_transfer("recvmsg", REAL(recvmsg)(fd, message, flags));
}

EXPORT int accept(int fd, struct sockaddr *restrict from, socklen_t *restrict size)
{
	return wait_until_ready(fd, POLLIN, SO_RCVTIMEO)
		       ? (int)spin_count_transfer("accept", REAL(accept)(fd, from, size))
		       : -1;
}

EXPORT int accept4(int fd, struct sockaddr *restrict from, socklen_t *restrict size, int flags)
{
	return wait_until_ready(fd, POLLIN, SO_RCVTIMEO)
		       ? (int)spin_count_transfer("accept4", REAL(accept4)(fd, from, size, flags))
		       : -1;
}

/* ---- signals ---- */

EXPORT int sigtimedwait(const sigset_t *restrict signals, siginfo_t *restrict info,
			const struct timespec *restrict time)
{
	static const struct timespec zero;
	struct preload_thread *thread;
	int number;

	if (!page || (time && !is_valid_timespec(time)))
		return REAL(sigtimedwait)(signals, info, time);
	spin_count_poll("sigtimedwait");
	number = REAL(sigtimedwait)(signals, info, &zero);
	if (number > 0 || errno != EAGAIN || (time && timespec_to_ns(time) == 0))
		return number;
	thread = wait_begin(time ? virtual_after_ns(timespec_to_ns(time)) : PRELOAD_NEVER);
	number = REAL(sigtimedwait)(signals, info, NULL);
	if (wait_end(thread) && number < 0)
		number = REAL(sigtimedwait)(signals, info, &zero);
	return number;
}

EXPORT int sigwaitinfo(const sigset_t *restrict signals, siginfo_t *restrict info)
{
	return page ? sigtimedwait(signals, info, NULL) : REAL(sigwaitinfo)(signals, info);
}

EXPORT int sigwait(const sigset_t *restrict signals, int *restrict number)
{
	int result;

	if (!page)
		return REAL(sigwait)(signals, number);
	do
		result = sigtimedwait(signals, NULL, NULL);
	while (result < 0 && errno == EINTR);
	if (result < 0)
		return errno;
	*number = result;
	return 0;
}

/* ---- syscall() ---- */

static long futex(const long args[6])
{
	long operation = args[1] & FUTEX_CMD_MASK;
	const struct timespec *time = (const struct timespec *)args[3];
	struct preload_thread *thread;
	uint64_t until_ns = PRELOAD_NEVER;
	long result;

	if (time && operation == FUTEX_WAIT)
		until_ns = virtual_after_ns(timespec_to_ns(time));
	else if (time)
		until_ns = clock_to_virtual(args[1] & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC, time);
	if (*(volatile int *)args[0] != (int)args[2]) {
		errno = EAGAIN;
		return -1;
	}
	thread = wait_begin(until_ns);
	result = REAL(syscall)(SYS_futex, args[0], args[1], args[2], NULL, args[4], args[5]);
	if (wait_end(thread) && result != 0) {
		errno = ETIMEDOUT;
		return -1;
	}
	return result;
}

/* False: the call needs no emulation. */
static bool emulate_syscall(long number, const long args[6], long *result)
{
	switch (number) {
	case SYS_futex:
		if ((args[1] & FUTEX_CMD_MASK) != FUTEX_WAIT && (args[1] & FUTEX_CMD_MASK) != FUTEX_WAIT_BITSET)
			return false;
		*result = futex(args);
		return true;
	case SYS_clock_gettime:
		*result = clock_gettime((clockid_t)args[0], (struct timespec *)args[1]);
		return true;
	case SYS_gettimeofday:
		*result = gettimeofday((struct timeval *)args[0], (void *)args[1]);
		return true;
	case SYS_nanosleep:
		*result = nanosleep((const struct timespec *)args[0], (struct timespec *)args[1]);
		return true;
	case SYS_clock_nanosleep:
		errno = clock_nanosleep((clockid_t)args[0], (int)args[1], (const struct timespec *)args[2],
					(struct timespec *)args[3]);
		*result = errno ? -1 : 0;
		return true;
	case SYS_getrandom:
		*result = getrandom((void *)args[0], (size_t)args[1], (unsigned)args[2]);
		return true;
#ifdef SYS_time
	case SYS_time:
		*result = time((time_t *)args[0]);
		return true;
#endif
#ifdef SYS_poll
	case SYS_poll:
		*result = poll((struct pollfd *)args[0], (nfds_t)args[1], (int)args[2]);
		return true;
#endif
	default:
		return false;
	}
}

EXPORT long syscall(long number, ...)
{
	long args[6], result;
	va_list ap;

	va_start(ap, number);
	for (int i = 0; i < 6; i++)
		args[i] = va_arg(ap, long);
	va_end(ap);
	if (page && emulate_syscall(number, args, &result))
		return result;
	if (number == SYS_clone
#ifdef SYS_clone3
	    || number == SYS_clone3
#endif
	)
		count_spawn();
	return REAL(syscall)(number, args[0], args[1], args[2], args[3], args[4], args[5]);
}
