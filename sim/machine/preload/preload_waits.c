/* Every timed wait, made one for the story's time. */
#include "sim/machine/preload/preload_waits.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/select.h>
#include <unistd.h>

#include "sim/machine/preload/preload_thread.h"

/* ---- sleeping ---- */

static int sleep_or_tell(uint64_t until_ns, struct timespec *left)
{
	uint64_t now_ns;

	if (sleep_until(until_ns))
		return 0;
	now_ns = story_now_ns();
	if (left) {
		uint64_t left_ns = until_ns > now_ns ? until_ns - now_ns : 0;

		left->tv_sec = (time_t)(left_ns / SECOND_NS);
		left->tv_nsec = (long)(left_ns % SECOND_NS);
	}
	return EINTR;
}

bool is_time(const struct timespec *time)
{
	return time->tv_sec >= 0 && time->tv_nsec >= 0 && time->tv_nsec < (long)SECOND_NS;
}

EXPORT int clock_nanosleep(clockid_t clock, int flags, const struct timespec *time, struct timespec *left)
{
	if (!story || !is_time(time) || clock == CLOCK_THREAD_CPUTIME_ID || clock == CLOCK_PROCESS_CPUTIME_ID)
		return REAL(clock_nanosleep)(clock, flags, time, left);
	if (flags & TIMER_ABSTIME)
		return sleep_or_tell(clock_to_story(clock, time), NULL);
	return sleep_or_tell(story_after_ns(ns_of(time)), left);
}

EXPORT int nanosleep(const struct timespec *time, struct timespec *left)
{
	int error = clock_nanosleep(CLOCK_MONOTONIC, 0, time, left);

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
	struct timespec time = {.tv_sec = seconds}, left = {0};

	if (nanosleep(&time, &left) == 0)
		return 0;
	return (unsigned)left.tv_sec + (left.tv_nsec >= (long)SECOND_NS / 2);
}

/* ---- descriptors ---- */

/* Until when a call waits that has this limit. */
static uint64_t limit_ms(int ms)
{
	return ms < 0 ? PRELOAD_NEVER : story_after_ns((uint64_t)ms * 1000000);
}

static uint64_t limit(const struct timespec *time)
{
	return time ? story_after_ns(ns_of(time)) : PRELOAD_NEVER;
}

/* Asks once without waiting, then waits; `none` is what a call says that has waited in vain. */
#define WAIT(until_ns, now, waits)                                             \
	({                                                                     \
		int result_ = (now);                                           \
		if (result_ == 0) {                                            \
			struct preload_thread *thread_ = wait_begin(until_ns); \
			result_ = (waits);                                     \
			if (wait_end(thread_))                                 \
				result_ = (now);                               \
		}                                                              \
		result_;                                                       \
	})

/* A program that asks again and again without waiting lets others go on, and time pass. */
static void only_asks(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
}

EXPORT int poll(struct pollfd *fds, nfds_t count, int ms)
{
	if (!story)
		return REAL(poll)(fds, count, ms);
	if (ms == 0) {
		only_asks();
		return REAL(poll)(fds, count, 0);
	}
	return WAIT(limit_ms(ms), REAL(poll)(fds, count, 0), REAL(poll)(fds, count, -1));
}

/* Our signal is never blocked. */
static const sigset_t *without_ours(const sigset_t *mask, sigset_t *copy)
{
	if (!mask)
		return NULL;
	*copy = *mask;
	sigdelset(copy, PRELOAD_SIGNAL);
	return copy;
}

EXPORT int ppoll(struct pollfd *fds, nfds_t count, const struct timespec *time, const sigset_t *mask)
{
	static const struct timespec none;
	sigset_t copy;

	if (!story || (time && !is_time(time)))
		return REAL(ppoll)(fds, count, time, mask);
	mask = without_ours(mask, &copy);
	if (time && ns_of(time) == 0) {
		only_asks();
		return REAL(ppoll)(fds, count, &none, mask);
	}
	return WAIT(limit(time), REAL(ppoll)(fds, count, &none, mask), REAL(ppoll)(fds, count, NULL, mask));
}

EXPORT int epoll_pwait(int epoll, struct epoll_event *events, int count, int ms, const sigset_t *mask)
{
	sigset_t copy;

	if (!story)
		return REAL(epoll_pwait)(epoll, events, count, ms, mask);
	mask = without_ours(mask, &copy);
	if (ms == 0) {
		only_asks();
		return REAL(epoll_pwait)(epoll, events, count, 0, mask);
	}
	return WAIT(limit_ms(ms), REAL(epoll_pwait)(epoll, events, count, 0, mask),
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

	if (!story || (time && !is_time(time)))
		return REAL(epoll_pwait2)(epoll, events, count, time, mask);
	if (time && ns_of(time) == 0)
		return epoll_pwait(epoll, events, count, 0, mask);
	mask = without_ours(mask, &copy);
	return WAIT(limit(time), REAL(epoll_pwait)(epoll, events, count, 0, mask),
		    REAL(epoll_pwait)(epoll, events, count, -1, mask));
}

struct preload_sets { /* of select(), which writes over what it is asked for */
	fd_set *read, *write, *except;
	size_t bytes;
	unsigned char asked[3][FD_SETSIZE / 8];
};

static void keep_sets(struct preload_sets *sets)
{
	fd_set *const of[3] = {sets->read, sets->write, sets->except};

	for (int i = 0; i < 3; i++)
		if (of[i])
			memcpy(sets->asked[i], of[i], sets->bytes);
}

static int select_again(int count, struct preload_sets *sets, const struct timespec *time, const sigset_t *mask)
{
	fd_set *const of[3] = {sets->read, sets->write, sets->except};

	for (int i = 0; i < 3; i++)
		if (of[i])
			memcpy(of[i], sets->asked[i], sets->bytes);
	return REAL(pselect)(count, sets->read, sets->write, sets->except, time, mask);
}

EXPORT int pselect(int count, fd_set *read, fd_set *write, fd_set *except, const struct timespec *time,
		   const sigset_t *mask)
{
	static const struct timespec none;
	struct preload_sets sets = {.read = read, .write = write, .except = except};
	sigset_t copy;

	if (!story || count < 0 || count > FD_SETSIZE || (time && !is_time(time)))
		return REAL(pselect)(count, read, write, except, time, mask);
	sets.bytes = ((size_t)count + 8 * sizeof(long) - 1) / (8 * sizeof(long)) * sizeof(long);
	keep_sets(&sets);
	mask = without_ours(mask, &copy);
	if (time && ns_of(time) == 0) {
		only_asks();
		return select_again(count, &sets, &none, mask);
	}
	return WAIT(limit(time), select_again(count, &sets, &none, mask), select_again(count, &sets, NULL, mask));
}

/* Linux tells what is left of the time. */
EXPORT int select(int count, fd_set *read, fd_set *write, fd_set *except, struct timeval *time)
{
	struct timespec limited;
	uint64_t begin_ns, passed_ns, ns;
	int result;

	if (!story || (time && (time->tv_sec < 0 || time->tv_usec < 0)))
		return REAL(select)(count, read, write, except, time);
	if (!time)
		return pselect(count, read, write, except, NULL, NULL);
	limited = (struct timespec){.tv_sec = time->tv_sec + time->tv_usec / 1000000,
				    .tv_nsec = time->tv_usec % 1000000 * 1000};
	begin_ns = story_now_ns();
	result = pselect(count, read, write, except, &limited, NULL);
	passed_ns = story_now_ns() - begin_ns;
	ns = ns_of(&limited) > passed_ns ? ns_of(&limited) - passed_ns : 0;
	time->tv_sec = (time_t)(ns / SECOND_NS);
	time->tv_usec = (suseconds_t)(ns % SECOND_NS / 1000);
	return result;
}
