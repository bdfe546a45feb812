/* Timers that end in a signal, a call or a readable descriptor. votesim keeps them, and sends what they bring. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "sim/machine/preload/preload_thread.h"
#include "sim/machine/preload/preload_waits.h"

#define DESCRIPTORS_MAX 65536

static struct preload_timer *take_timer(enum preload_timer_kind kind, int number)
{
	uint32_t pid = atomic_load(&my_place()->pid);

	for (uint32_t i = 0; i < PRELOAD_TIMERS; i++) {
		struct preload_timer *timer = &story->timers[i];
		uint32_t nobody = 0;

		if (!atomic_compare_exchange_strong(&timer->pid, &nobody, pid))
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

static void put_ns(uint64_t ns, struct timespec *time)
{
	time->tv_sec = (time_t)(ns / SECOND_NS);
	time->tv_nsec = (long)(ns % SECOND_NS);
}

static void tell_timer(const struct preload_timer *timer, struct itimerspec *left)
{
	uint64_t until_ns = timer ? atomic_load(&timer->until_ns) : PRELOAD_NEVER, now_ns = story_now_ns();
	uint64_t left_ns = until_ns == PRELOAD_NEVER ? 0 : until_ns > now_ns ? until_ns - now_ns : 1;

	put_ns(left_ns, &left->it_value);
	put_ns(timer ? timer->interval_ns : 0, &left->it_interval);
}

static int set_timer(struct preload_timer *timer, clockid_t clock, bool absolute, const struct itimerspec *to,
		     struct itimerspec *before)
{
	if (!is_time(&to->it_value) || !is_time(&to->it_interval)) {
		errno = EINVAL;
		return -1;
	}
	if (before)
		tell_timer(timer, before);
	timer->interval_ns = ns_of(&to->it_interval);
	if (ns_of(&to->it_value) == 0)
		atomic_store(&timer->until_ns, PRELOAD_NEVER);
	else
		atomic_store(&timer->until_ns,
			     absolute ? clock_to_story(clock, &to->it_value) : story_after_ns(ns_of(&to->it_value)));
	return 0;
}

/* ---- one of each process that brings SIGALRM, and stays when it becomes another program ---- */

static struct preload_timer *alarm_timer(void)
{
	uint32_t pid = atomic_load(&my_place()->pid);

	for (uint32_t i = 0; i < PRELOAD_TIMERS; i++)
		if (atomic_load(&story->timers[i].pid) == pid && story->timers[i].kind == PRELOAD_TIMER_ALARM)
			return &story->timers[i];
	return take_timer(PRELOAD_TIMER_ALARM, SIGALRM);
}

EXPORT int setitimer(__itimer_which_t which, const struct itimerval *restrict to, struct itimerval *restrict before)
{
	struct itimerspec time, left;
	struct preload_timer *timer;

	if (!story || which != ITIMER_REAL)
		return REAL(setitimer)(which, to, before);
	timer = alarm_timer();
	if (!timer)
		return -1;
	time = (struct itimerspec){{to->it_interval.tv_sec, to->it_interval.tv_usec * 1000},
				   {to->it_value.tv_sec, to->it_value.tv_usec * 1000}};
	if (set_timer(timer, CLOCK_MONOTONIC, false, &time, &left) != 0)
		return -1;
	if (before)
		*before = (struct itimerval){{left.it_interval.tv_sec, left.it_interval.tv_nsec / 1000},
					     {left.it_value.tv_sec, left.it_value.tv_nsec / 1000}};
	return 0;
}

EXPORT int getitimer(__itimer_which_t which, struct itimerval *time)
{
	struct itimerspec left;

	if (!story || which != ITIMER_REAL)
		return REAL(getitimer)(which, time);
	tell_timer(alarm_timer(), &left);
	*time = (struct itimerval){{left.it_interval.tv_sec, left.it_interval.tv_nsec / 1000},
				   {left.it_value.tv_sec, left.it_value.tv_nsec / 1000}};
	return 0;
}

EXPORT unsigned alarm(unsigned seconds)
{
	struct itimerval time = {.it_value.tv_sec = seconds}, before = {0};

	if (!story)
		return REAL(alarm)(seconds);
	if (setitimer(ITIMER_REAL, &time, &before) != 0)
		return 0;
	return (unsigned)before.it_value.tv_sec + (before.it_value.tv_usec > 0);
}

/* ---- a timer that ends in a descriptor, which votesim writes to ---- */

static int open_pipe(const struct preload_timer *timer, bool closes, bool waits)
{
	char path[PATH_MAX + sizeof "/" PRELOAD_TIMER_FIFO + 10];

	(void)snprintf(path, sizeof path, "%s/" PRELOAD_TIMER_FIFO, story_folder, (unsigned)(timer - story->timers));
	(void)unlink(path); /* another's, which is gone */
	if (mkfifo(path, 0600) != 0)
		return -1;
	return open(path, O_RDWR | (closes ? O_CLOEXEC : 0) | (waits ? 0 : O_NONBLOCK));
}

/* Returns the descriptor; -1, and no timer, when there is none. */
static int take_descriptor(struct preload_timer **timer, bool closes, bool waits)
{
	int fd = -1;

	*timer = take_timer(story->has_pipes ? PRELOAD_TIMER_PIPE : PRELOAD_TIMER_EVENTFD, 0);
	if (!*timer)
		return -1;
	if (story->has_pipes)
		fd = open_pipe(*timer, closes, waits);
	else
		fd = eventfd(0, (closes ? EFD_CLOEXEC : 0) | (waits ? 0 : EFD_NONBLOCK));
	(*timer)->number = fd;
	if (fd < 0) {
		free_timer(*timer);
		*timer = NULL;
	}
	return fd;
}

/* ---- timers of POSIX ---- */

struct own_timer { /* what a timer_t points to */
	struct preload_timer *timer;
	clockid_t clock;
	bool has_thread;
	pthread_t thread;
	int event; /* read by the thread */
	struct sigevent what;
};

static void *call_each_time(void *ctx)
{
	struct own_timer *own = ctx;
	uint64_t times;

	while (read(own->event, &times, sizeof times) == (ssize_t)sizeof times)
		while (times--)
			own->what.sigev_notify_function(own->what.sigev_value);
	return NULL;
}

static bool begin_calls(struct own_timer *own)
{
	own->event = take_descriptor(&own->timer, true, true);
	own->has_thread = own->event >= 0 && pthread_create(&own->thread, NULL, call_each_time, own) == 0;
	return own->has_thread;
}

EXPORT int timer_create(clockid_t clock, struct sigevent *restrict what, timer_t *restrict id)
{
	struct own_timer *own;

	if (!story || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID)
		return REAL(timer_create)(clock, what, id);
	own = calloc(1, sizeof *own);
	if (!own)
		return -1;
	own->clock = clock;
	own->what = what ? *what : (struct sigevent){.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGALRM};
	if (own->what.sigev_notify == SIGEV_THREAD)
		begin_calls(own);
	else
		own->timer = take_timer(PRELOAD_TIMER_POSIX,
					own->what.sigev_notify == SIGEV_NONE ? 0 : own->what.sigev_signo);
	if (!own->timer) {
		free(own);
		return -1;
	}
	if (own->timer->kind == PRELOAD_TIMER_POSIX)
		own->timer->value = (uint64_t)(uintptr_t)(what ? what->sigev_value.sival_ptr : (void *)own);
	*id = (timer_t)own;
	return 0;
}

EXPORT int timer_settime(timer_t id, int flags, const struct itimerspec *restrict to,
			 struct itimerspec *restrict before)
{
	struct own_timer *own = (struct own_timer *)id;

	if (!story)
		return REAL(timer_settime)(id, flags, to, before);
	return set_timer(own->timer, own->clock, flags & TIMER_ABSTIME, to, before);
}

EXPORT int timer_gettime(timer_t id, struct itimerspec *left)
{
	if (!story)
		return REAL(timer_gettime)(id, left);
	tell_timer(((struct own_timer *)id)->timer, left);
	return 0;
}

EXPORT int timer_getoverrun(timer_t id)
{
	return story ? 0 : REAL(timer_getoverrun)(id);
}

EXPORT int timer_delete(timer_t id)
{
	struct own_timer *own = (struct own_timer *)id;

	if (!story)
		return REAL(timer_delete)(id);
	free_timer(own->timer);
	if (own->has_thread) {
		pthread_cancel(own->thread);
		if (!pthread_equal(own->thread, pthread_self()))
			pthread_join(own->thread, NULL);
		close(own->event);
	}
	free(own);
	return 0;
}

/* ---- descriptors that become readable: votesim writes to them ---- */

struct descriptor {
	struct preload_timer *timer;
	clockid_t clock;
};

static struct descriptor *descriptors; /* by number */

EXPORT int timerfd_create(clockid_t clock, int flags)
{
	struct preload_timer *timer;
	int fd;

	if (!story)
		return REAL(timerfd_create)(clock, flags);
	if (!descriptors)
		descriptors = calloc(DESCRIPTORS_MAX, sizeof *descriptors);
	fd = take_descriptor(&timer, flags & TFD_CLOEXEC, !(flags & TFD_NONBLOCK));
	if (fd < 0)
		return -1;
	if (!descriptors || fd >= DESCRIPTORS_MAX) {
		free_timer(timer);
		REAL(close)(fd);
		errno = EMFILE;
		return -1;
	}
	descriptors[fd] = (struct descriptor){timer, clock};
	return fd;
}

static struct descriptor *descriptor_of(int fd)
{
	if (descriptors && fd >= 0 && fd < DESCRIPTORS_MAX && descriptors[fd].timer)
		return &descriptors[fd];
	errno = EINVAL;
	return NULL;
}

EXPORT int timerfd_settime(int fd, int flags, const struct itimerspec *to, struct itimerspec *before)
{
	struct descriptor *descriptor;
	struct pollfd ready = {.fd = fd, .events = POLLIN};
	uint64_t times;

	if (!story)
		return REAL(timerfd_settime)(fd, flags, to, before);
	descriptor = descriptor_of(fd);
	if (!descriptor)
		return -1;
	if (REAL(poll)(&ready, 1, 0) == 1) /* what it has brought before counts no more */
		(void)!REAL(read)(fd, &times, sizeof times);
	return set_timer(descriptor->timer, descriptor->clock, flags & TFD_TIMER_ABSTIME, to, before);
}

EXPORT int timerfd_gettime(int fd, struct itimerspec *left)
{
	struct descriptor *descriptor;

	if (!story)
		return REAL(timerfd_gettime)(fd, left);
	descriptor = descriptor_of(fd);
	if (!descriptor)
		return -1;
	tell_timer(descriptor->timer, left);
	return 0;
}

EXPORT int close(int fd)
{
	if (story && descriptors && fd >= 0 && fd < DESCRIPTORS_MAX && descriptors[fd].timer) {
		if (atomic_load(&descriptors[fd].timer->pid) == atomic_load(&my_place()->pid)) /* else its parent's */
			free_timer(descriptors[fd].timer);
		descriptors[fd].timer = NULL;
	}
	return REAL(close)(fd);
}
