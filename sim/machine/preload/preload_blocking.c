/* Calls that wait for others without a limit, so that programs go on one at a time; and those made by number. */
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

#include "sim/machine/preload/preload_thread.h"
#include "sim/machine/preload/preload_waits.h"

/* ---- children ---- */

/* Asks without waiting first. */
#define WAIT_FOR_CHILD(type, now, waits, is_none)                                   \
	({                                                                          \
		type result_ = (now);                                               \
		if (is_none) {                                                      \
			struct preload_thread *thread_ = wait_begin(PRELOAD_NEVER); \
			result_ = (waits);                                          \
			wait_end(thread_);                                          \
		}                                                                   \
		result_;                                                            \
	})

EXPORT pid_t wait4(pid_t pid, int *status, int options, struct rusage *usage)
{
	if (!story || !story->has_turns || options & WNOHANG)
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
	siginfo_t own;

	if (!story || !story->has_turns || options & WNOHANG)
		return REAL(waitid)(type, id, info, options);
	info = info ? info : &own;
	info->si_pid = 0;
	return WAIT_FOR_CHILD(int, REAL(waitid)(type, id, info, options | WNOHANG),
			      REAL(waitid)(type, id, info, options), result_ == 0 && info->si_pid == 0);
}

/* ---- descriptors ---- */

#define LIMITS_MAX 65536

struct limit { /* of a socket, as it was asked for: Linux rounds that by the machine's ticks */
	struct timeval read, write;
};

static struct limit *limits; /* by descriptor; NULL: no socket was given one */

static uint64_t limit_of(int fd, int which)
{
	struct timeval time = {0}, asked;
	socklen_t size = sizeof time;

	if (!limits || getsockopt(fd, SOL_SOCKET, which, &time, &size) != 0 || (!time.tv_sec && !time.tv_usec))
		return PRELOAD_NEVER;
	asked = fd >= LIMITS_MAX ? time : which == SO_RCVTIMEO ? limits[fd].read : limits[fd].write;
	if (asked.tv_sec || asked.tv_usec)
		time = asked;
	return story_after_ns((uint64_t)time.tv_sec * SECOND_NS + (uint64_t)time.tv_usec * 1000);
}

static bool is_ready(int fd, short events)
{
	return REAL(poll)(&(struct pollfd){.fd = fd, .events = events}, 1, 0) != 0;
}

/* Waits until the descriptor is ready, where the call itself would wait; others may be faster, and take what came. False:
 * it may not wait any longer. */
static bool wait_for(int fd, short events, int which)
{
	struct pollfd wanted = {.fd = fd, .events = events};
	int error = errno, flags;
	uint64_t until_ns;

	if (!story || !(story->has_turns || limits) || is_ready(fd, events))
		return true;
	flags = fcntl(fd, F_GETFL);
	if (flags < 0 || flags & O_NONBLOCK)
		return true;
	until_ns = limit_of(fd, which);
	while (!is_ready(fd, events)) {
		struct preload_thread *thread = wait_begin(until_ns);
		int ready = REAL(poll)(&wanted, 1, -1);

		if (wait_end(thread) && !is_ready(fd, events)) {
			errno = EAGAIN;
			return false;
		}
		if (ready < 0) /* by a signal: the call itself knows whether it goes on after that */
			break;
	}
	errno = error;
	return true;
}

EXPORT int setsockopt(int fd, int level, int option, const void *value, socklen_t size)
{
	if (story && level == SOL_SOCKET && (option == SO_RCVTIMEO || option == SO_SNDTIMEO) && !limits)
		limits = calloc(LIMITS_MAX, sizeof *limits);
	if (limits && level == SOL_SOCKET && fd >= 0 && fd < LIMITS_MAX && size == sizeof(struct timeval)) {
		if (option == SO_RCVTIMEO)
			memcpy(&limits[fd].read, value, size);
		else if (option == SO_SNDTIMEO)
			memcpy(&limits[fd].write, value, size);
	}
	return REAL(setsockopt)(fd, level, option, value, size);
}

EXPORT ssize_t read(int fd, void *bytes, size_t size)
{
	return wait_for(fd, POLLIN, SO_RCVTIMEO) ? REAL(read)(fd, bytes, size) : -1;
}

EXPORT ssize_t readv(int fd, const struct iovec *parts, int count)
{
	return wait_for(fd, POLLIN, SO_RCVTIMEO) ? REAL(readv)(fd, parts, count) : -1;
}

EXPORT ssize_t recv(int fd, void *bytes, size_t size, int flags)
{
	if (!(flags & MSG_DONTWAIT) && !wait_for(fd, POLLIN, SO_RCVTIMEO))
		return -1;
	return REAL(recv)(fd, bytes, size, flags);
}

EXPORT ssize_t recvfrom(int fd, void *restrict bytes, size_t size, int flags, struct sockaddr *restrict from,
			socklen_t *restrict from_size)
{
	if (!(flags & MSG_DONTWAIT) && !wait_for(fd, POLLIN, SO_RCVTIMEO))
		return -1;
	return REAL(recvfrom)(fd, bytes, size, flags, from, from_size);
}

EXPORT ssize_t recvmsg(int fd, struct msghdr *message, int flags)
{
	if (!(flags & MSG_DONTWAIT) && !wait_for(fd, POLLIN, SO_RCVTIMEO))
		return -1;
	return REAL(recvmsg)(fd, message, flags);
}

EXPORT int accept(int fd, struct sockaddr *restrict from, socklen_t *restrict size)
{
	return wait_for(fd, POLLIN, SO_RCVTIMEO) ? REAL(accept)(fd, from, size) : -1;
}

EXPORT int accept4(int fd, struct sockaddr *restrict from, socklen_t *restrict size, int flags)
{
	return wait_for(fd, POLLIN, SO_RCVTIMEO) ? REAL(accept4)(fd, from, size, flags) : -1;
}

/* ---- signals ---- */

EXPORT int sigtimedwait(const sigset_t *restrict signals, siginfo_t *restrict info,
			const struct timespec *restrict time)
{
	static const struct timespec none;
	struct preload_thread *thread;
	int number;

	if (!story || (time && !is_time(time)))
		return REAL(sigtimedwait)(signals, info, time);
	number = REAL(sigtimedwait)(signals, info, &none);
	if (number > 0 || errno != EAGAIN || (time && ns_of(time) == 0))
		return number;
	thread = wait_begin(time ? story_after_ns(ns_of(time)) : PRELOAD_NEVER);
	number = REAL(sigtimedwait)(signals, info, NULL);
	if (wait_end(thread) && number < 0)
		number = REAL(sigtimedwait)(signals, info, &none);
	return number;
}

EXPORT int sigwaitinfo(const sigset_t *restrict signals, siginfo_t *restrict info)
{
	return story ? sigtimedwait(signals, info, NULL) : REAL(sigwaitinfo)(signals, info);
}

EXPORT int sigwait(const sigset_t *restrict signals, int *restrict number)
{
	int result;

	if (!story)
		return REAL(sigwait)(signals, number);
	do
		result = sigtimedwait(signals, NULL, NULL);
	while (result < 0 && errno == EINTR);
	if (result < 0)
		return errno;
	*number = result;
	return 0;
}

/* ---- calls by number, as some languages' libraries make them ---- */

static long futex(const long with[6])
{
	long operation = with[1] & FUTEX_CMD_MASK;
	const struct timespec *time = (const struct timespec *)with[3];
	struct preload_thread *thread;
	uint64_t until_ns = PRELOAD_NEVER;
	long result;

	if (time && operation == FUTEX_WAIT)
		until_ns = story_after_ns(ns_of(time));
	else if (time)
		until_ns = clock_to_story(with[1] & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC, time);
	if (*(volatile int *)with[0] != (int)with[2]) {
		errno = EAGAIN;
		return -1;
	}
	thread = wait_begin(until_ns);
	result = REAL(syscall)(SYS_futex, with[0], with[1], with[2], NULL, with[4], with[5]);
	if (wait_end(thread) && result != 0) {
		errno = ETIMEDOUT;
		return -1;
	}
	return result;
}

/* True: it was one that asks for time or waits. */
static bool call_kernel(long number, const long with[6], long *result)
{
	switch (number) {
	case SYS_futex:
		if ((with[1] & FUTEX_CMD_MASK) != FUTEX_WAIT && (with[1] & FUTEX_CMD_MASK) != FUTEX_WAIT_BITSET)
			return false;
		*result = futex(with);
		return true;
	case SYS_clock_gettime:
		*result = clock_gettime((clockid_t)with[0], (struct timespec *)with[1]);
		return true;
	case SYS_gettimeofday:
		*result = gettimeofday((struct timeval *)with[0], (void *)with[1]);
		return true;
	case SYS_nanosleep:
		*result = nanosleep((const struct timespec *)with[0], (struct timespec *)with[1]);
		return true;
	case SYS_clock_nanosleep:
		errno = clock_nanosleep((clockid_t)with[0], (int)with[1], (const struct timespec *)with[2],
					(struct timespec *)with[3]);
		*result = errno ? -1 : 0;
		return true;
	case SYS_getrandom:
		*result = getrandom((void *)with[0], (size_t)with[1], (unsigned)with[2]);
		return true;
#ifdef SYS_time
	case SYS_time:
		*result = time((time_t *)with[0]);
		return true;
#endif
#ifdef SYS_poll
	case SYS_poll:
		*result = poll((struct pollfd *)with[0], (nfds_t)with[1], (int)with[2]);
		return true;
#endif
	default:
		return false;
	}
}

EXPORT long syscall(long number, ...)
{
	long with[6], result;
	va_list values;

	va_start(values, number);
	for (int i = 0; i < 6; i++)
		with[i] = va_arg(values, long);
	va_end(values);
	if (story && call_kernel(number, with, &result))
		return result;
	if (number == SYS_clone
#ifdef SYS_clone3
	    || number == SYS_clone3
#endif
	)
		somebody_is_born();
	return REAL(syscall)(number, with[0], with[1], with[2], with[3], with[4], with[5]);
}
