/*
 * A timerfd stays the kernel's, so that poll, epoll and read treat it as usual. In a session it is disarmed there, and its
 * expirations are added when virtual time gets to them.
 */
#include "sim/library/time/interposed.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <sys/uio.h>
#include <unistd.h>

#include "sim/library/time/virtual_clocks.h"
#include "sim/library/time/virtual_timers.h"

#define SET_TICKS _IOW('T', 0, uint64_t) /* TFD_IOC_SET_TICKS; its header conflicts with libc's */

struct virtual_timer {
	struct virtual_timer *next;
	int fd;
	uint64_t due_ns; /* TIME_NEVER: disarmed */
	uint64_t interval_ns;
};

/* Taken after libvotesim's lock, never before. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct virtual_timer *timers;
/* By descriptor, modulo the size. Every read() and close() asks this, also in signal handlers, so it takes no lock. */
static atomic_uint counts[1024];

static atomic_uint *count_of(int fd)
{
	return &counts[(unsigned)fd % countof(counts)];
}

static struct virtual_timer **find(int fd)
{
	struct virtual_timer **link = &timers;

	while (*link && (*link)->fd != fd)
		link = &(*link)->next;
	return link;
}

static void remove_timer(struct virtual_timer **link)
{
	struct virtual_timer *timer = *link;

	--*count_of(timer->fd);
	*link = timer->next;
	free(timer);
}

static bool is_readable(int fd, const struct timespec *timeout)
{
	return syscall(SYS_ppoll, &(struct pollfd){.fd = fd, .events = POLLIN}, 1, timeout, NULL, 0) > 0;
}

/* Its owner may read at the same time, so this must not block. Old kernels cannot promise that. */
static void take_expirations(int fd, uint64_t *count)
{
	const struct iovec into = {count, sizeof *count};

	if (preadv2(fd, &into, 1, -1, RWF_NOWAIT) < 0 && errno != EAGAIN)
		(void)!readv(fd, &into, 1);
}

/* The count in a timerfd can be set, but not increased. */
static void add_expirations(int fd, uint64_t count)
{
	const struct itimerspec at_once = {.it_value.tv_nsec = 1};
	uint64_t unread = 0;

	if (is_readable(fd, &(struct timespec){0}))
		take_expirations(fd, &unread);
	count += unread;
	if (ioctl(fd, SET_TICKS, &count) == 0)
		return;
	/* A kernel without checkpoint support: several expirations count as one. */
	if (syscall(SYS_timerfd_settime, fd, TFD_TIMER_ABSTIME, &at_once, NULL) == 0)
		(void)is_readable(fd, &(struct timespec){.tv_sec = 1});
}

void timers_fire(uint64_t now_ns)
{
	int cancel_state;

	pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &cancel_state);
	pthread_mutex_lock(&lock);
	for (struct virtual_timer *timer = timers; timer; timer = timer->next) {
		uint64_t count;

		if (timer->due_ns > now_ns)
			continue;
		count = timer->interval_ns ? 1 + (now_ns - timer->due_ns) / timer->interval_ns : 1;
		if (!timer->interval_ns ||
		    __builtin_add_overflow(timer->due_ns, count * timer->interval_ns, &timer->due_ns))
			timer->due_ns = TIME_NEVER;
		add_expirations(timer->fd, count);
	}
	pthread_mutex_unlock(&lock);
	pthread_setcancelstate(cancel_state, NULL);
}

uint64_t timers_next_ns(void)
{
	uint64_t next_ns = TIME_NEVER;

	pthread_mutex_lock(&lock);
	for (const struct virtual_timer *timer = timers; timer; timer = timer->next)
		if (timer->due_ns < next_ns)
			next_ns = timer->due_ns;
	pthread_mutex_unlock(&lock);
	return next_ns;
}

static struct itimerspec setting_of(const struct virtual_timer *timer, uint64_t now_ns)
{
	const uint64_t left_ns = timer->due_ns == TIME_NEVER ? 0
				 : timer->due_ns > now_ns    ? timer->due_ns - now_ns
							     : 1;

	return (struct itimerspec){.it_interval = timespec_of(timer->interval_ns), .it_value = timespec_of(left_ns)};
}

void timers_release(uint64_t now_ns)
{
	pthread_mutex_lock(&lock);
	for (; timers; remove_timer(&timers)) {
		const struct itimerspec setting = setting_of(timers, now_ns);

		if (timers->due_ns != TIME_NEVER)
			(void)syscall(SYS_timerfd_settime, timers->fd, 0, &setting, NULL);
	}
	pthread_mutex_unlock(&lock);
}

/* ---- the functions of libc ---- */

/* False: the timer is not virtual. */
static bool get_setting(int fd, struct itimerspec *setting)
{
	const struct virtual_timer *timer;

	if (!*count_of(fd))
		return false;
	pthread_mutex_lock(&lock);
	timer = *find(fd);
	if (timer)
		*setting = setting_of(timer, clocks_now_ns());
	pthread_mutex_unlock(&lock);
	return timer != NULL;
}

static bool arm(int fd, uint64_t due_ns, uint64_t interval_ns)
{
	struct virtual_timer **link;
	bool is_armed;

	pthread_mutex_lock(&lock);
	link = find(fd);
	if (!*link && (*link = calloc(1, sizeof **link)))
		++*count_of(fd);
	is_armed = *link != NULL;
	if (is_armed)
		**link = (struct virtual_timer){(*link)->next, fd, due_ns, interval_ns};
	pthread_mutex_unlock(&lock);
	return is_armed;
}

INTERPOSED int timerfd_settime(int fd, int flags, const struct itimerspec *setting, struct itimerspec *old)
{
	struct itimerspec before;
	uint64_t due_ns = TIME_NEVER;

	if (clocks_now_ns() == TIME_NEVER || !timespec_is_valid(&setting->it_value) ||
	    !timespec_is_valid(&setting->it_interval))
		return NEXT(timerfd_settime)(fd, flags, setting, old);
	if (NEXT(timerfd_settime)(fd, flags, &(struct itimerspec){0}, &before) != 0)
		return -1;
	(void)get_setting(fd, &before);
	if (timespec_ns(&setting->it_value))
		due_ns = flags & TFD_TIMER_ABSTIME
				 ? clocks_to_virtual(clocks_guess(&setting->it_value), &setting->it_value)
				 : clocks_after(timespec_ns(&setting->it_value));
	if (!arm(fd, due_ns, timespec_ns(&setting->it_interval))) {
		errno = ENOMEM;
		return -1;
	}
	if (old)
		*old = before;
	if (due_ns <= clocks_now_ns())
		timers_fire(clocks_now_ns());
	return 0;
}

INTERPOSED int timerfd_gettime(int fd, struct itimerspec *setting)
{
	return get_setting(fd, setting) ? 0 : NEXT(timerfd_gettime)(fd, setting);
}

static ssize_t read_or_wait(int fd, void *bytes, size_t size)
{
	if (get_setting(fd, &(struct itimerspec){0}) && !(fcntl(fd, F_GETFL) & O_NONBLOCK) &&
	    votesim_private_wait(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, TIME_NEVER, NULL) ==
		    WAIT_INTERRUPTED) {
		errno = EINTR;
		return -1;
	}
	return NEXT(read)(fd, bytes, size);
}

INTERPOSED ssize_t read(int fd, void *bytes, size_t size)
{
	return read_or_wait(fd, bytes, size);
}

/* What _FORTIFY_SOURCE makes of read(). */
INTERPOSED ssize_t checked_read(int fd, void *bytes, size_t size, size_t capacity) __asm__("__read_chk");

ssize_t checked_read(int fd, void *bytes, size_t size, size_t capacity)
{
	if (size > capacity)
		abort();
	return read_or_wait(fd, bytes, size);
}

INTERPOSED int close(int fd)
{
	if (*count_of(fd)) {
		pthread_mutex_lock(&lock);
		if (*find(fd))
			remove_timer(find(fd));
		pthread_mutex_unlock(&lock);
	}
	return NEXT(close)(fd);
}
