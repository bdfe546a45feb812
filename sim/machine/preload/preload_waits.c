/* Sleeps, poll, select and epoll, with timeouts in virtual time. */
#include "sim/machine/preload/preload_thread.h"

#include <errno.h>
#include <poll.h>
#include <sched.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <threads.h>
#include <unistd.h>

#include "sim/machine/preload/preload_spin.h"

/* ---- sleeping ---- */

static int sleep_interruptibly(uint64_t until_ns, struct timespec *remaining)
{
	uint64_t now_ns;

	if (until_ns <= virtual_now_ns())
		spin_count_poll("nanosleep");
	if (sleep_until(until_ns))
		return 0;
	now_ns = virtual_now_ns();
	if (remaining)
		timespec_from_ns(until_ns > now_ns ? until_ns - now_ns : 0, remaining);
	return EINTR;
}

bool is_valid_timespec(const struct timespec *time)
{
	return time->tv_sec >= 0 && time->tv_nsec >= 0 && time->tv_nsec < (long)SECOND_NS;
}

EXPORT int clock_nanosleep(clockid_t clock, int flags, const struct timespec *time, struct timespec *remaining)
{
	if (!page || !is_valid_timespec(time) || clock == CLOCK_THREAD_CPUTIME_ID ||
	    clock == CLOCK_PROCESS_CPUTIME_ID)
		return REAL(clock_nanosleep)(clock, flags, time, remaining);
	if (flags & TIMER_ABSTIME)
		return sleep_interruptibly(clock_to_virtual(clock, time), NULL);
	return sleep_interruptibly(virtual_after_ns(timespec_to_ns(time)), remaining);
}

EXPORT int nanosleep(const struct timespec *time, struct timespec *remaining)
{
	int error = clock_nanosleep(CLOCK_MONOTONIC, 0, time, remaining);

	if (!error)
		return 0;
	errno = error;
	return -1;
}

EXPORT int usleep(useconds_t us)
{
	struct timespec time = {.tv_sec = us / 1000000, .tv_nsec = us % 1000000 * 1000};

	return nanosleep(&time, NULL);
}

EXPORT unsigned sleep(unsigned seconds)
{
	struct timespec time = {.tv_sec = seconds}, remaining = {0};

	if (nanosleep(&time, &remaining) == 0)
		return 0;
	return (unsigned)remaining.tv_sec + (remaining.tv_nsec >= (long)SECOND_NS / 2);
}

EXPORT int thrd_sleep(const struct timespec *time, struct timespec *remaining)
{
	const int error = clock_nanosleep(CLOCK_REALTIME, 0, time, remaining);

	return !error ? 0 : error == EINTR ? -1 : -2;
}

EXPORT int sched_yield(void)
{
	spin_count_poll("sched_yield");
	return REAL(sched_yield)();
}

/* ---- descriptors ---- */

static uint64_t deadline_after_ms(int ms)
{
	return ms < 0 ? PRELOAD_NEVER : virtual_after_ns((uint64_t)ms * 1000000);
}

static uint64_t deadline_after(const struct timespec *time)
{
	return time ? virtual_after_ns(timespec_to_ns(time)) : PRELOAD_NEVER;
}

/* Tries the non-blocking form, then blocks, and tries once more after a timeout. */
#define WAIT(until_ns, nonblocking, blocking)                                  \
	({                                                                     \
		int result_ = (nonblocking);                                   \
		if (result_ == 0) {                                            \
			struct preload_thread *thread_ = wait_begin(until_ns); \
			result_ = (blocking);                                  \
			if (wait_end(thread_))                                 \
				result_ = (nonblocking);                       \
		}                                                              \
		result_;                                                       \
	})

EXPORT int poll(struct pollfd *fds, nfds_t count, int ms)
{
	if (!page)
		return REAL(poll)(fds, count, ms);
	spin_count_poll("poll");
	if (ms == 0)
		return REAL(poll)(fds, count, 0);
	return WAIT(deadline_after_ms(ms), REAL(poll)(fds, count, 0), REAL(poll)(fds, count, -1));
}

static const sigset_t *without_timeout_signal(const sigset_t *mask, sigset_t *copy)
{
	if (!mask)
		return NULL;
	*copy = *mask;
	sigdelset(copy, PRELOAD_SIGNAL);
	return copy;
}

EXPORT int ppoll(struct pollfd *fds, nfds_t count, const struct timespec *time, const sigset_t *mask)
{
	static const struct timespec zero;
	sigset_t copy;

	if (!page || (time && !is_valid_timespec(time)))
		return REAL(ppoll)(fds, count, time, mask);
	mask = without_timeout_signal(mask, &copy);
	spin_count_poll("ppoll");
	if (time && timespec_to_ns(time) == 0)
		return REAL(ppoll)(fds, count, &zero, mask);
	return WAIT(deadline_after(time), REAL(ppoll)(fds, count, &zero, mask), REAL(ppoll)(fds, count, NULL, mask));
}

EXPORT int epoll_pwait(int epoll, struct epoll_event *events, int count, int ms, const sigset_t *mask)
{
	sigset_t copy;

	if (!page)
		return REAL(epoll_pwait)(epoll, events, count, ms, mask);
	mask = without_timeout_signal(mask, &copy);
	spin_count_poll("epoll_wait");
	if (ms == 0)
		return REAL(epoll_pwait)(epoll, events, count, 0, mask);
	return WAIT(deadline_after_ms(ms), REAL(epoll_pwait)(epoll, events, count, 0, mask),
		    REAL(epoll_pwait)(epoll, events, count, -1, mask));
}

EXPORT int epoll_wait(int epoll, struct epoll_event *events, int count, int ms)
{
	return epoll_pwait(epoll, events, count, ms, NULL);
}

EXPORT int epoll_pwait2(int epoll, struct epoll_event *events, int count, const struct timespec *time,
			const sigset_t *mask)
{
	sigset_t copy;

	if (!page || (time && !is_valid_timespec(time)))
		return REAL(epoll_pwait2)(epoll, events, count, time, mask);
	if (time && timespec_to_ns(time) == 0)
		return epoll_pwait(epoll, events, count, 0, mask);
	mask = without_timeout_signal(mask, &copy);
	spin_count_poll("epoll_pwait2");
	return WAIT(deadline_after(time), REAL(epoll_pwait)(epoll, events, count, 0, mask),
		    REAL(epoll_pwait)(epoll, events, count, -1, mask));
}

struct preload_sets { /* select() overwrites its input, so a retry needs a copy */
	fd_set *read, *write, *except;
	size_t bytes;
	unsigned char saved[3][FD_SETSIZE / 8];
};

static void save_sets(struct preload_sets *sets)
{
	fd_set *const all[3] = {sets->read, sets->write, sets->except};

	for (int i = 0; i < 3; i++)
		if (all[i])
			memcpy(sets->saved[i], all[i], sets->bytes);
}

static int select_again(int count, struct preload_sets *sets, const struct timespec *time, const sigset_t *mask)
{
	fd_set *const all[3] = {sets->read, sets->write, sets->except};

	for (int i = 0; i < 3; i++)
		if (all[i])
			memcpy(all[i], sets->saved[i], sets->bytes);
	return REAL(pselect)(count, sets->read, sets->write, sets->except, time, mask);
}

EXPORT int pselect(int count, fd_set *read, fd_set *write, fd_set *except, const struct timespec *time,
		   const sigset_t *mask)
{
	static const struct timespec zero;
	struct preload_sets sets = {.read = read, .write = write, .except = except};
	sigset_t copy;

	if (!page || count < 0 || count > FD_SETSIZE || (time && !is_valid_timespec(time)))
		return REAL(pselect)(count, read, write, except, time, mask);
	sets.bytes = ((size_t)count + 8 * sizeof(long) - 1) / (8 * sizeof(long)) * sizeof(long);
	save_sets(&sets);
	mask = without_timeout_signal(mask, &copy);
	spin_count_poll("select");
	if (time && timespec_to_ns(time) == 0)
		return select_again(count, &sets, &zero, mask);
	return WAIT(deadline_after(time), select_again(count, &sets, &zero, mask),
		    select_again(count, &sets, NULL, mask));
}

/* Linux updates the timeout to the time remaining. */
EXPORT int select(int count, fd_set *read, fd_set *write, fd_set *except, struct timeval *time)
{
	struct timespec timeout;
	uint64_t start_ns, elapsed_ns, ns;
	int result;

	if (!page || (time && (time->tv_sec < 0 || time->tv_usec < 0)))
		return REAL(select)(count, read, write, except, time);
	if (!time)
		return pselect(count, read, write, except, NULL, NULL);
	timeout = (struct timespec){.tv_sec = time->tv_sec + time->tv_usec / 1000000,
				    .tv_nsec = time->tv_usec % 1000000 * 1000};
	start_ns = virtual_now_ns();
	result = pselect(count, read, write, except, &timeout, NULL);
	elapsed_ns = virtual_now_ns() - start_ns;
	ns = timespec_to_ns(&timeout) > elapsed_ns ? timespec_to_ns(&timeout) - elapsed_ns : 0;
	time->tv_sec = (time_t)(ns / SECOND_NS);
	time->tv_usec = (suseconds_t)(ns % SECOND_NS / 1000);
	return result;
}
