/* poll, select and epoll. libvotesim waits until a descriptor is ready; libc's function then reports, with a timeout of 0. */
#include "sim/library/time/interposed.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/select.h>

#include "sim/library/time/virtual_clocks.h"

#define MILLISECOND_NS 1000000u

struct descriptor_wait {
	/* The real call; a NULL timeout is endless. It can be repeated. */
	int (*call)(struct descriptor_wait *wait, const struct timespec *timeout);
	struct pollfd *fds;
	size_t fd_count;
	const sigset_t *signals;
	struct { /* of epoll */
		struct epoll_event *events;
		int capacity;
	};
	struct { /* of select: read, write, except */
		int limit;
		fd_set *sets[3];
	};
};

static int wait_for(struct descriptor_wait *wait, const struct timespec *timeout)
{
	const int error = errno;
	enum companion_wait result = WAIT_READY;
	uint64_t deadline_ns;
	int count;

	if (clocks_now_ns() == TIME_NEVER || (timeout && !timespec_is_valid(timeout)))
		return wait->call(wait, timeout);
	deadline_ns = clocks_after(timeout ? timespec_ns(timeout) : TIME_NEVER);
	count = wait->call(wait, &(struct timespec){0});
	if (!count && timeout && !timespec_ns(timeout)) {
		deadline_ns += clocks_spin_ns();
		if (deadline_ns == clocks_now_ns())
			return 0;
	} else {
		clocks_note_progress();
	}
	while (!count && result == WAIT_READY) { /* another thread may take the event first */
		result = votesim_private_wait(wait->fds, wait->fd_count, deadline_ns, wait->signals);
		errno = result == WAIT_INTERRUPTED ? EINTR : error;
		count = result == WAIT_INTERRUPTED
				? -1
				: wait->call(wait, result == WAIT_NOT_VIRTUAL ? timeout : &(struct timespec){0});
	}
	return count;
}

static int wait_for_ms(struct descriptor_wait *wait, int timeout_ms)
{
	const struct timespec timeout = timespec_of(timeout_ms < 0 ? 0 : (uint64_t)timeout_ms * MILLISECOND_NS);

	return wait_for(wait, timeout_ms < 0 ? NULL : &timeout);
}

/* ---- poll ---- */

static int call_poll(struct descriptor_wait *wait, const struct timespec *timeout)
{
	return NEXT(ppoll)(wait->fds, wait->fd_count, timeout, wait->signals);
}

INTERPOSED int poll(struct pollfd *fds, nfds_t count, int timeout_ms)
{
	return wait_for_ms(&(struct descriptor_wait){.call = call_poll, .fds = fds, .fd_count = count}, timeout_ms);
}

INTERPOSED int ppoll(struct pollfd *fds, nfds_t count, const struct timespec *timeout, const sigset_t *signals)
{
	return wait_for(
		&(struct descriptor_wait){.call = call_poll, .fds = fds, .fd_count = count, .signals = signals},
		timeout);
}

/* What _FORTIFY_SOURCE makes of them. */
INTERPOSED int checked_poll(struct pollfd *fds, nfds_t count, int timeout_ms, size_t size) __asm__("__poll_chk");
INTERPOSED int checked_ppoll(struct pollfd *fds, nfds_t count, const struct timespec *timeout,
			     const sigset_t *signals, size_t size) __asm__("__ppoll_chk");

int checked_poll(struct pollfd *fds, nfds_t count, int timeout_ms, size_t size)
{
	if (size / sizeof *fds < count)
		abort();
	return poll(fds, count, timeout_ms);
}

int checked_ppoll(struct pollfd *fds, nfds_t count, const struct timespec *timeout, const sigset_t *signals,
		  size_t size)
{
	if (size / sizeof *fds < count)
		abort();
	return ppoll(fds, count, timeout, signals);
}

/* ---- epoll ---- */

static int call_epoll(struct descriptor_wait *wait, const struct timespec *timeout)
{
	const uint64_t timeout_ms =
		timeout ? timespec_ns(timeout) / MILLISECOND_NS + (timeout->tv_nsec % MILLISECOND_NS != 0) : 0;

	return NEXT(epoll_pwait)(wait->fds->fd, wait->events, wait->capacity,
				 !timeout || timeout_ms > INT32_MAX ? -1 : (int)timeout_ms, wait->signals);
}

static struct descriptor_wait epoll_of(struct pollfd *epoll, struct epoll_event *events, int capacity,
				       const sigset_t *signals)
{
	return (struct descriptor_wait){.call = call_epoll,
					.fds = epoll,
					.fd_count = 1,
					.signals = signals,
					.events = events,
					.capacity = capacity};
}

INTERPOSED int epoll_pwait(int fd, struct epoll_event *events, int capacity, int timeout_ms, const sigset_t *signals)
{
	struct pollfd epoll = {.fd = fd, .events = POLLIN};
	struct descriptor_wait wait = epoll_of(&epoll, events, capacity, signals);

	return wait_for_ms(&wait, timeout_ms);
}

INTERPOSED int epoll_wait(int fd, struct epoll_event *events, int capacity, int timeout_ms)
{
	return epoll_pwait(fd, events, capacity, timeout_ms, NULL);
}

INTERPOSED int epoll_pwait2(int fd, struct epoll_event *events, int capacity, const struct timespec *timeout,
			    const sigset_t *signals)
{
	struct pollfd epoll = {.fd = fd, .events = POLLIN};
	struct descriptor_wait wait = epoll_of(&epoll, events, capacity, signals);

	if (clocks_now_ns() == TIME_NEVER || (timeout && !timespec_is_valid(timeout)))
		return NEXT(epoll_pwait2)(fd, events, capacity, timeout, signals);
	return wait_for(&wait, timeout);
}

/* ---- select ---- */

static const short events_of_set[3] = {POLLIN, POLLOUT, POLLPRI};

/* A call that finds nothing empties the sets, so they are filled again. */
static int call_select(struct descriptor_wait *wait, const struct timespec *timeout)
{
	for (size_t i = 0; i < wait->fd_count; i++)
		for (size_t set = 0; set < 3; set++)
			if (wait->sets[set] && wait->fds[i].events & events_of_set[set])
				FD_SET(wait->fds[i].fd, wait->sets[set]);
	return NEXT(pselect)(wait->limit, wait->sets[0], wait->sets[1], wait->sets[2], timeout, wait->signals);
}

static bool is_virtual_select(int limit)
{
	return clocks_now_ns() != TIME_NEVER && limit >= 0 && limit <= FD_SETSIZE;
}

INTERPOSED int pselect(int limit, fd_set *restrict reads, fd_set *restrict writes, fd_set *restrict exceptions,
		       const struct timespec *restrict timeout, const sigset_t *restrict signals)
{
	struct pollfd fds[FD_SETSIZE];
	struct descriptor_wait wait = {.call = call_select,
				       .fds = fds,
				       .signals = signals,
				       .limit = limit,
				       .sets = {reads, writes, exceptions}};

	if (!is_virtual_select(limit))
		return NEXT(pselect)(limit, reads, writes, exceptions, timeout, signals);
	for (int fd = 0; fd < limit; fd++) {
		short events = 0;

		for (size_t set = 0; set < 3; set++)
			if (wait.sets[set] && FD_ISSET(fd, wait.sets[set]))
				events |= events_of_set[set];
		if (events)
			fds[wait.fd_count++] = (struct pollfd){.fd = fd, .events = events};
	}
	return wait_for(&wait, timeout);
}

INTERPOSED int select(int limit, fd_set *restrict reads, fd_set *restrict writes, fd_set *restrict exceptions,
		      struct timeval *restrict timeout)
{
	struct timespec duration;
	uint64_t deadline_ns, now_ns;
	int count;

	if (!is_virtual_select(limit) || (timeout && (timeout->tv_sec < 0 || timeout->tv_usec < 0)))
		return NEXT(select)(limit, reads, writes, exceptions, timeout);
	if (!timeout)
		return pselect(limit, reads, writes, exceptions, NULL, NULL);
	duration = (struct timespec){timeout->tv_sec + timeout->tv_usec / 1000000, timeout->tv_usec % 1000000 * 1000};
	deadline_ns = clocks_after(timespec_ns(&duration));
	count = pselect(limit, reads, writes, exceptions, &duration, NULL);
	now_ns = clocks_now_ns();
	duration = timespec_of(deadline_ns > now_ns ? deadline_ns - now_ns : 0);
	if (deadline_ns != TIME_NEVER) /* Linux leaves the time that was not slept */
		*timeout = (struct timeval){duration.tv_sec, duration.tv_nsec / 1000};
	return count;
}
