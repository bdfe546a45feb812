/*
 * alarm(), setitimer(), POSIX timers and timerfd, in virtual time. Timers live in the shared state; their owner fires
 * them when it gets its turn, so an expiry cannot interrupt another thread's turn.
 */
#include "sim/machine/syscalls/handlers.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/time.h>
#include <sys/timerfd.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/signals.h"

#define ALARM_ID (-1)

static uint32_t timers_used; /* this process and its ancestors never used slots from this index on */

static bool is_own_timer(const struct shared_timer *timer)
{
	return timer->pid && timer->pid == my_slot()->pid && timer->node == node;
}

static struct shared_timer *find_timer(bool is_descriptor, long id)
{
	for (uint32_t i = 0; i < timers_used; i++) {
		struct shared_timer *timer = &shared->timers[i];

		if (is_own_timer(timer) && (bool)timer->is_descriptor == is_descriptor && timer->id == id)
			return timer;
	}
	return NULL;
}

static struct shared_timer *find_or_alloc_timer(bool is_descriptor, long id)
{
	struct shared_timer *found = find_timer(is_descriptor, id);

	for (uint32_t i = 0; !found && i < SHARED_TIMERS; i++) {
		struct shared_timer *timer = &shared->timers[i];

		if (timer->pid)
			continue;
		*timer = (struct shared_timer){.pid = my_slot()->pid,
					       .node = node,
					       .id = (int32_t)id,
					       .is_descriptor = is_descriptor,
					       .until_ns = SHARED_NEVER};
		if (timers_used <= i)
			timers_used = i + 1;
		found = timer;
	}
	return found;
}

uint64_t next_timer_ns(void)
{
	uint64_t next_ns = SHARED_NEVER;

	for (uint32_t i = 0; i < timers_used; i++)
		if (is_own_timer(&shared->timers[i]) && shared->timers[i].until_ns < next_ns)
			next_ns = shared->timers[i].until_ns;
	return next_ns;
}

/* Expires the kernel's timerfd at once, so that poll and epoll see it readable. */
static void make_timerfd_readable(long fd)
{
	struct itimerspec soon = {.it_value.tv_nsec = 1};
	struct pollfd ready = {(int)fd, POLLIN, 0};

	K(timerfd_settime, fd, 0, &soon, 0);
	K(poll, &ready, 1, 1000);
}

/* A POSIX timer queues its signal only once; further expirations count as overruns. */
static bool is_signal_pending(const struct shared_timer *timer)
{
	uint64_t pending = 0;

	K(rt_sigpending, &pending, 8);
	return timer->id != ALARM_ID && timer->signal && pending & SIGNAL_BIT(timer->signal);
}

static void send_signal(const struct shared_timer *timer)
{
	siginfo_t info = {.si_signo = timer->signal, .si_code = timer->id == ALARM_ID ? SI_KERNEL : SI_TIMER};

	if (!timer->signal)
		return;
	info.si_value.sival_ptr = (void *)timer->value;
	if (timer->tid)
		K(rt_tgsigqueueinfo, my_slot()->pid, timer->tid, timer->signal, &info);
	else if (timer->id == ALARM_ID)
		K(kill, my_slot()->pid, timer->signal);
	else
		K(rt_sigqueueinfo, my_slot()->pid, timer->signal, &info);
	wake_process(my_slot()->pid);
}

void fire_timers(void)
{
	for (uint32_t i = 0; i < timers_used; i++) {
		struct shared_timer *timer = &shared->timers[i];
		uint64_t expirations = 0;
		bool is_pending;

		if (!is_own_timer(timer) || timer->until_ns > now_ns())
			continue;
		expirations = timer->interval_ns ? (now_ns() - timer->until_ns) / timer->interval_ns + 1 : 1;
		timer->until_ns =
			timer->interval_ns ? timer->until_ns + expirations * timer->interval_ns : SHARED_NEVER;
		is_pending = !timer->is_descriptor && is_signal_pending(timer);
		timer->overrun = is_pending ? timer->overrun + (uint32_t)expirations : (uint32_t)expirations - 1;
		timer->count += expirations;
		if (timer->is_descriptor)
			make_timerfd_readable(timer->id);
		else if (!is_pending)
			send_signal(timer);
		wake_node();
	}
}

void drop_timers(uint32_t pid, bool keeps_alarm)
{
	timers_used = SHARED_TIMERS; /* the previous program or the parent may have used any slot */
	for (uint32_t i = 0; i < SHARED_TIMERS; i++) {
		struct shared_timer *timer = &shared->timers[i];

		if (timer->pid == pid && timer->node == node && !(keeps_alarm && timer->id == ALARM_ID))
			timer->pid = 0;
	}
	while (timers_used && !shared->timers[timers_used - 1].pid)
		timers_used--;
}

bool pop_timer_expirations(long fd, uint64_t *count)
{
	struct shared_timer *timer = find_timer(true, fd);

	if (!timer)
		return false;
	*count = timer->count;
	timer->count = 0;
	return true;
}

void close_timer(long fd)
{
	struct shared_timer *timer = timers_used ? find_timer(true, fd) : NULL;

	if (timer)
		timer->pid = 0;
}

/* ---- calls ---- */

static struct itimerspec time_remaining(const struct shared_timer *timer)
{
	struct itimerspec remaining = {0};
	uint64_t ns;

	if (!timer || timer->until_ns == SHARED_NEVER)
		return remaining;
	ns = timer->until_ns > now_ns() ? timer->until_ns - now_ns() : 1;
	remaining.it_value = (struct timespec){(time_t)(ns / SECOND_NS), (long)(ns % SECOND_NS)};
	remaining.it_interval =
		(struct timespec){(time_t)(timer->interval_ns / SECOND_NS), (long)(timer->interval_ns % SECOND_NS)};
	return remaining;
}

static uint64_t spec_ns(const struct timespec *time)
{
	return (uint64_t)time->tv_sec * SECOND_NS + (uint64_t)time->tv_nsec;
}

static long set_timer(struct shared_timer *timer, bool is_absolute, const struct itimerspec *setting,
		      struct itimerspec *old)
{
	uint64_t value_ns;

	if (!timer)
		return -EINVAL;
	if (!setting)
		return -EFAULT;
	if ((uint64_t)setting->it_value.tv_nsec >= SECOND_NS || (uint64_t)setting->it_interval.tv_nsec >= SECOND_NS)
		return -EINVAL;
	if (old)
		*old = time_remaining(timer);
	value_ns = spec_ns(&setting->it_value);
	timer->interval_ns = spec_ns(&setting->it_interval);
	timer->count = 0;
	if (!value_ns)
		timer->until_ns = SHARED_NEVER;
	else if (is_absolute)
		timer->until_ns =
			deadline_ns(timer->clock, (const struct __kernel_timespec *)(const void *)&setting->it_value);
	else
		timer->until_ns = after_ns(value_ns);
	if (timer->until_ns <= now_ns())
		fire_timers();
	return 0;
}

static struct itimerval to_itimerval(struct itimerspec time)
{
	return (struct itimerval){{time.it_interval.tv_sec, time.it_interval.tv_nsec / 1000},
				  {time.it_value.tv_sec, time.it_value.tv_nsec / 1000}};
}

static long handle_alarm(long seconds)
{
	struct shared_timer *timer = find_or_alloc_timer(false, ALARM_ID);
	struct itimerspec setting = {.it_value.tv_sec = seconds}, old;

	if (!timer)
		return 0;
	timer->signal = SIGALRM;
	set_timer(timer, false, &setting, &old);
	return old.it_value.tv_sec + (old.it_value.tv_nsec > 0);
}

static long handle_itimer(long number, const long args[6])
{
	struct itimerval *old = (void *)(number == SYS_setitimer ? args[2] : args[1]);
	const struct itimerval *setting = (void *)args[1];
	struct shared_timer *timer;
	struct itimerspec new, before;

	if (args[0] != ITIMER_REAL) /* the others measure CPU time */
		return kernel_call(number, args[0], args[1], args[2], 0, 0, 0);
	timer = find_or_alloc_timer(false, ALARM_ID);
	if (!timer)
		return -EAGAIN;
	before = time_remaining(timer);
	if (number == SYS_setitimer) {
		timer->signal = SIGALRM;
		new = (struct itimerspec){{setting->it_interval.tv_sec, setting->it_interval.tv_usec * 1000},
					  {setting->it_value.tv_sec, setting->it_value.tv_usec * 1000}};
		set_timer(timer, false, &new, NULL);
	}
	if (old)
		*old = to_itimerval(before);
	return 0;
}

static long create_timer(long clock, const struct sigevent *event, int32_t *id)
{
	static int32_t next_id;
	struct shared_timer *timer = find_or_alloc_timer(false, next_id);

	if (!timer)
		return -EAGAIN;
	timer->clock = (uint32_t)clock;
	timer->signal = !event ? SIGALRM : event->sigev_notify == SIGEV_NONE ? 0 : event->sigev_signo;
	timer->tid = event && event->sigev_notify == SIGEV_THREAD_ID ? event->_sigev_un._tid : 0;
	timer->value = event ? (uint64_t)event->sigev_value.sival_ptr : (uint64_t)next_id;
	*id = next_id++;
	return 0;
}

static long create_timerfd(long clock, long flags)
{
	long fd = K(timerfd_create, CLOCK_MONOTONIC, flags);
	struct shared_timer *timer = fd >= 0 ? find_or_alloc_timer(true, fd) : NULL;

	if (timer)
		timer->clock = (uint32_t)clock;
	return fd;
}

static long set_timerfd(long fd, long flags, const struct itimerspec *setting, struct itimerspec *old)
{
	static const struct itimerspec disarmed;
	struct shared_timer *timer = find_or_alloc_timer(true, fd); /* it may have been inherited */

	K(timerfd_settime, fd, 0, &disarmed, 0);
	return set_timer(timer, flags & TFD_TIMER_ABSTIME, setting, old);
}

bool is_timer_call(long number)
{
	switch (number) {
	case SYS_alarm:
	case SYS_setitimer:
	case SYS_getitimer:
	case SYS_timer_create:
	case SYS_timer_settime:
	case SYS_timer_gettime:
	case SYS_timer_getoverrun:
	case SYS_timer_delete:
	case SYS_timerfd_create:
	case SYS_timerfd_settime:
	case SYS_timerfd_gettime:
		return true;
	default:
		return false;
	}
}

long handle_timer_call(long number, const long args[6])
{
	struct shared_timer *timer = NULL;

	switch (number) {
	case SYS_alarm:
		return handle_alarm((long)(unsigned)args[0]);
	case SYS_setitimer:
	case SYS_getitimer:
		return handle_itimer(number, args);
	case SYS_timer_create:
		return create_timer(args[0], (void *)args[1], (void *)args[2]);
	case SYS_timerfd_create:
		return create_timerfd(args[0], args[1]);
	case SYS_timerfd_settime:
		return set_timerfd(args[0], args[1], (void *)args[2], (void *)args[3]);
	case SYS_timerfd_gettime:
		*(struct itimerspec *)args[1] = time_remaining(find_timer(true, args[0]));
		return 0;
	}
	timer = find_timer(false, (int32_t)args[0]);
	if (!timer)
		return -EINVAL;
	if (number == SYS_timer_settime)
		return set_timer(timer, args[1] & TIMER_ABSTIME, (void *)args[2], (void *)args[3]);
	if (number == SYS_timer_gettime)
		*(struct itimerspec *)args[1] = time_remaining(timer);
	if (number == SYS_timer_delete)
		timer->pid = 0;
	return number == SYS_timer_getoverrun ? (long)timer->overrun : 0;
}
