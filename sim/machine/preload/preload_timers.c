/*
 * alarm(), POSIX timers and timerfd. They live in the shared page; votesim sends the signal or writes to the
 * descriptor.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "sim/machine/preload/preload_thread.h"

#define DESCRIPTORS_MAX 65536

static struct preload_timer *alloc_timer(enum preload_timer_kind kind, int number)
{
	uint32_t pid = atomic_load(&my_slot()->pid);

	for (uint32_t i = 0; i < PRELOAD_TIMERS; i++) {
		struct preload_timer *timer = &page->timers[i];
		uint32_t unused = 0;

		if (!atomic_compare_exchange_strong(&timer->pid, &unused, pid))
			continue;
		atomic_store(&timer->until_ns, PRELOAD_NEVER);
		timer->interval_ns = 0;
		timer->kind = kind;
		timer->number = number;
		timer->value = 0;
		return timer;
	}
	errno = EAGAIN;
	return NULL;
}

static void free_timer(struct preload_timer *timer)
{
	atomic_store(&timer->until_ns, PRELOAD_NEVER);
	atomic_store(&timer->pid, 0);
}

static void get_timer(const struct preload_timer *timer, struct itimerspec *remaining)
{
	uint64_t until_ns = timer ? atomic_load(&timer->until_ns) : PRELOAD_NEVER, now_ns = virtual_now_ns();
	uint64_t remaining_ns = until_ns == PRELOAD_NEVER ? 0 : until_ns > now_ns ? until_ns - now_ns : 1;

	timespec_from_ns(remaining_ns, &remaining->it_value);
	timespec_from_ns(timer ? timer->interval_ns : 0, &remaining->it_interval);
}

static int set_timer(struct preload_timer *timer, clockid_t clock, bool absolute, const struct itimerspec *setting,
		     struct itimerspec *old)
{
	if (!is_valid_timespec(&setting->it_value) || !is_valid_timespec(&setting->it_interval)) {
		errno = EINVAL;
		return -1;
	}
	if (old)
		get_timer(timer, old);
	timer->interval_ns = timespec_to_ns(&setting->it_interval);
	if (timespec_to_ns(&setting->it_value) == 0)
		atomic_store(&timer->until_ns, PRELOAD_NEVER);
	else
		atomic_store(&timer->until_ns, absolute ? clock_to_virtual(clock, &setting->it_value)
							: virtual_after_ns(timespec_to_ns(&setting->it_value)));
	return 0;
}

/* ---- ITIMER_REAL: one per process, survives exec() ---- */

static struct preload_timer *alarm_timer(void)
{
	uint32_t pid = atomic_load(&my_slot()->pid);

	for (uint32_t i = 0; i < PRELOAD_TIMERS; i++)
		if (atomic_load(&page->timers[i].pid) == pid && page->timers[i].kind == PRELOAD_TIMER_ALARM)
			return &page->timers[i];
	return alloc_timer(PRELOAD_TIMER_ALARM, SIGALRM);
}

EXPORT int setitimer(__itimer_which_t which, const struct itimerval *restrict setting, struct itimerval *restrict old)
{
	struct itimerspec time, remaining;
	struct preload_timer *timer;

	if (!page || which != ITIMER_REAL)
		return REAL(setitimer)(which, setting, old);
	timer = alarm_timer();
	if (!timer)
		return -1;
	time = (struct itimerspec){{setting->it_interval.tv_sec, setting->it_interval.tv_usec * 1000},
				   {setting->it_value.tv_sec, setting->it_value.tv_usec * 1000}};
	if (set_timer(timer, CLOCK_MONOTONIC, false, &time, &remaining) != 0)
		return -1;
	if (old)
		*old = (struct itimerval){{remaining.it_interval.tv_sec, remaining.it_interval.tv_nsec / 1000},
					  {remaining.it_value.tv_sec, remaining.it_value.tv_nsec / 1000}};
	return 0;
}

EXPORT int getitimer(__itimer_which_t which, struct itimerval *time)
{
	struct itimerspec remaining;

	if (!page || which != ITIMER_REAL)
		return REAL(getitimer)(which, time);
	get_timer(alarm_timer(), &remaining);
	*time = (struct itimerval){{remaining.it_interval.tv_sec, remaining.it_interval.tv_nsec / 1000},
				   {remaining.it_value.tv_sec, remaining.it_value.tv_nsec / 1000}};
	return 0;
}

EXPORT unsigned alarm(unsigned seconds)
{
	struct itimerval time = {.it_value.tv_sec = seconds}, old = {0};

	if (!page)
		return REAL(alarm)(seconds);
	if (setitimer(ITIMER_REAL, &time, &old) != 0)
		return 0;
	return (unsigned)old.it_value.tv_sec + (old.it_value.tv_usec > 0);
}

/* ---- timers that votesim fires by writing to a descriptor ---- */

static int open_pipe(const struct preload_timer *timer, bool is_cloexec, bool is_blocking)
{
	char path[PATH_MAX + sizeof "/" PRELOAD_TIMER_FIFO + 10];

	(void)snprintf(path, sizeof path, "%s/" PRELOAD_TIMER_FIFO, run_directory, (unsigned)(timer - page->timers));
	(void)unlink(path); /* left by the slot's previous timer */
	if (mkfifo(path, 0600) != 0)
		return -1;
	return open(path, O_RDWR | (is_cloexec ? O_CLOEXEC : 0) | (is_blocking ? 0 : O_NONBLOCK));
}

/* On failure, returns -1 and sets *timer to NULL. */
static int alloc_timer_fd(struct preload_timer **timer, bool is_cloexec, bool is_blocking)
{
	int fd = -1;

	*timer = alloc_timer(page->has_pipes ? PRELOAD_TIMER_PIPE : PRELOAD_TIMER_EVENTFD, 0);
	if (!*timer)
		return -1;
	if (page->has_pipes)
		fd = open_pipe(*timer, is_cloexec, is_blocking);
	else
		fd = eventfd(0, (is_cloexec ? EFD_CLOEXEC : 0) | (is_blocking ? 0 : EFD_NONBLOCK));
	(*timer)->number = fd;
	if (fd < 0) {
		free_timer(*timer);
		*timer = NULL;
	}
	return fd;
}

/* ---- POSIX timers ---- */

struct posix_timer { /* what a timer_t points to */
	struct preload_timer *timer;
	clockid_t clock;
	bool has_thread;
	pthread_t thread;
	int event; /* read by the thread */
	struct sigevent notification;
};

static void *run_notifications(void *ctx)
{
	struct posix_timer *posix = ctx;
	uint64_t expirations;

	while (read(posix->event, &expirations, sizeof expirations) == (ssize_t)sizeof expirations)
		while (expirations--)
			posix->notification.sigev_notify_function(posix->notification.sigev_value);
	return NULL;
}

static bool start_notification_thread(struct posix_timer *posix)
{
	posix->event = alloc_timer_fd(&posix->timer, true, true);
	posix->has_thread = posix->event >= 0 && pthread_create(&posix->thread, NULL, run_notifications, posix) == 0;
	return posix->has_thread;
}

EXPORT int timer_create(clockid_t clock, struct sigevent *restrict notification, timer_t *restrict id)
{
	struct posix_timer *posix;

	if (!page || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID)
		return REAL(timer_create)(clock, notification, id);
	posix = calloc(1, sizeof *posix);
	if (!posix)
		return -1;
	posix->clock = clock;
	posix->notification = notification ? *notification
					   : (struct sigevent){.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGALRM};
	if (posix->notification.sigev_notify == SIGEV_THREAD)
		start_notification_thread(posix);
	else
		posix->timer = alloc_timer(PRELOAD_TIMER_POSIX, posix->notification.sigev_notify == SIGEV_NONE
									? 0
									: posix->notification.sigev_signo);
	if (!posix->timer) {
		free(posix);
		return -1;
	}
	if (posix->timer->kind == PRELOAD_TIMER_POSIX)
		posix->timer->value =
			(uint64_t)(uintptr_t)(notification ? notification->sigev_value.sival_ptr : (void *)posix);
	*id = (timer_t)posix;
	return 0;
}

EXPORT int timer_settime(timer_t id, int flags, const struct itimerspec *restrict setting,
			 struct itimerspec *restrict old)
{
	struct posix_timer *posix = (struct posix_timer *)id;

	if (!page)
		return REAL(timer_settime)(id, flags, setting, old);
	return set_timer(posix->timer, posix->clock, flags & TIMER_ABSTIME, setting, old);
}

EXPORT int timer_gettime(timer_t id, struct itimerspec *remaining)
{
	if (!page)
		return REAL(timer_gettime)(id, remaining);
	get_timer(((struct posix_timer *)id)->timer, remaining);
	return 0;
}

EXPORT int timer_getoverrun(timer_t id)
{
	return page ? 0 : REAL(timer_getoverrun)(id);
}

EXPORT int timer_delete(timer_t id)
{
	struct posix_timer *posix = (struct posix_timer *)id;

	if (!page)
		return REAL(timer_delete)(id);
	free_timer(posix->timer);
	if (posix->has_thread) {
		pthread_cancel(posix->thread);
		if (!pthread_equal(posix->thread, pthread_self()))
			pthread_join(posix->thread, NULL);
		close(posix->event);
	}
	free(posix);
	return 0;
}

/* ---- timerfd ---- */

struct timerfd_entry {
	struct preload_timer *timer;
	clockid_t clock;
};

static struct timerfd_entry *descriptors; /* by file descriptor */

EXPORT int timerfd_create(clockid_t clock, int flags)
{
	struct preload_timer *timer;
	int fd;

	if (!page)
		return REAL(timerfd_create)(clock, flags);
	if (!descriptors)
		descriptors = calloc(DESCRIPTORS_MAX, sizeof *descriptors);
	fd = alloc_timer_fd(&timer, flags & TFD_CLOEXEC, !(flags & TFD_NONBLOCK));
	if (fd < 0)
		return -1;
	if (!descriptors || fd >= DESCRIPTORS_MAX) {
		free_timer(timer);
		REAL(close)(fd);
		errno = EMFILE;
		return -1;
	}
	descriptors[fd] = (struct timerfd_entry){timer, clock};
	return fd;
}

static bool is_timerfd(int fd)
{
	return descriptors && fd >= 0 && fd < DESCRIPTORS_MAX && descriptors[fd].timer;
}

/* Status flags belong to the open file, and O_APPEND means nothing to a timer. */
static bool is_copy_of(int fd, int timerfd)
{
	int flags = fcntl(timerfd, F_GETFL), before = fcntl(fd, F_GETFL);
	bool has_changed;

	if (fd == timerfd || flags < 0 || flags != before)
		return false;
	fcntl(timerfd, F_SETFL, flags ^ O_APPEND);
	has_changed = fcntl(fd, F_GETFL) != before;
	fcntl(timerfd, F_SETFL, flags);
	return has_changed;
}

/* Another descriptor for the same open file; -1: there is none. `is_known`: one that has an entry. */
static int find_copy(int fd, bool is_known)
{
	DIR *open_files = opendir("/proc/self/fd");
	const struct dirent *entry;
	int copy = -1;

	while (open_files && copy < 0 && (entry = readdir(open_files))) {
		long other = entry->d_name[0] == '.' ? DESCRIPTORS_MAX : strtol(entry->d_name, NULL, 10);

		if (other < DESCRIPTORS_MAX && is_timerfd((int)other) == is_known &&
		    (is_known ? is_copy_of(fd, (int)other) : is_copy_of((int)other, fd)))
			copy = (int)other;
	}
	if (open_files)
		closedir(open_files);
	return copy;
}

/* An open file has one entry, under one of its descriptors. */
static struct timerfd_entry *descriptor_of(int fd)
{
	int known = is_timerfd(fd) ? fd : descriptors ? find_copy(fd, true) : -1;

	if (known >= 0)
		return &descriptors[known];
	errno = fcntl(fd, F_GETFD) < 0 ? EBADF : EINVAL;
	return NULL;
}

EXPORT int timerfd_settime(int fd, int flags, const struct itimerspec *setting, struct itimerspec *old)
{
	struct timerfd_entry *descriptor;
	struct pollfd ready = {.fd = fd, .events = POLLIN};
	uint64_t expirations;

	if (!page)
		return REAL(timerfd_settime)(fd, flags, setting, old);
	descriptor = descriptor_of(fd);
	if (!descriptor)
		return -1;
	if (REAL(poll)(&ready, 1, 0) == 1) /* discard earlier expirations */
		(void)!REAL(read)(fd, &expirations, sizeof expirations);
	return set_timer(descriptor->timer, descriptor->clock, flags & TFD_TIMER_ABSTIME, setting, old);
}

EXPORT int timerfd_gettime(int fd, struct itimerspec *remaining)
{
	struct timerfd_entry *descriptor;

	if (!page)
		return REAL(timerfd_gettime)(fd, remaining);
	descriptor = descriptor_of(fd);
	if (!descriptor)
		return -1;
	get_timer(descriptor->timer, remaining);
	return 0;
}

static void release_timerfd(int fd)
{
	struct timerfd_entry entry = descriptors[fd];
	bool is_inherited = atomic_load(&entry.timer->pid) != atomic_load(&my_slot()->pid);
	int copy = is_inherited ? -1 : find_copy(fd, false);

	descriptors[fd].timer = NULL;
	if (copy >= 0) {
		descriptors[copy] = entry;
		entry.timer->number = copy;
	} else if (!is_inherited) {
		free_timer(entry.timer);
	}
}

EXPORT int close(int fd)
{
	if (page && is_timerfd(fd))
		release_timerfd(fd);
	return REAL(close)(fd);
}
