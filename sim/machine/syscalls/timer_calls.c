#include "sim/machine/syscalls/timer_calls.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/time.h>
#include <sys/timerfd.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/signals.h"

#define ALARM (-1)

static uint32_t used; /* places behind it were never taken by this process, nor by its parents */

static bool is_ours(const struct shared_timer *timer)
{
	return timer->pid && timer->pid == me()->pid && timer->node == node;
}

static struct shared_timer *find_timer(bool is_descriptor, long id)
{
	for (uint32_t i = 0; i < used; i++) {
		struct shared_timer *timer = &shared->timers[i];

		if (is_ours(timer) && (bool)timer->is_descriptor == is_descriptor && timer->id == id)
			return timer;
	}
	return NULL;
}

static struct shared_timer *make_timer(bool is_descriptor, long id)
{
	struct shared_timer *found = find_timer(is_descriptor, id);

	for (uint32_t i = 0; !found && i < SHARED_TIMERS; i++) {
		struct shared_timer *timer = &shared->timers[i];

		if (timer->pid)
			continue;
		*timer = (struct shared_timer){.pid = me()->pid,
					       .node = node,
					       .id = (int32_t)id,
					       .is_descriptor = is_descriptor,
					       .until_ns = SHARED_NEVER};
		if (used <= i)
			used = i + 1;
		found = timer;
	}
	return found;
}

uint64_t next_timer_ns(void)
{
	uint64_t next_ns = SHARED_NEVER;

	for (uint32_t i = 0; i < used; i++)
		if (is_ours(&shared->timers[i]) && shared->timers[i].until_ns < next_ns)
			next_ns = shared->timers[i].until_ns;
	return next_ns;
}

/* The kernel's own runs out at once, so that whatever waits for the descriptor sees it. */
static void mark_descriptor(long fd)
{
	struct itimerspec soon = {.it_value.tv_nsec = 1};
	struct pollfd ready = {(int)fd, POLLIN, 0};

	K(timerfd_settime, fd, 0, &soon, 0);
	K(poll, &ready, 1, 1000);
}

/* Its signal is in the queue once, and counts the times that come before somebody takes it. */
static bool is_untaken(const struct shared_timer *timer)
{
	uint64_t pending = 0;

	K(rt_sigpending, &pending, 8);
	return timer->id != ALARM && timer->signal && pending & SIGNAL_BIT(timer->signal);
}

static void send_signal(const struct shared_timer *timer)
{
	siginfo_t info = {.si_signo = timer->signal, .si_code = timer->id == ALARM ? SI_KERNEL : SI_TIMER};

	if (!timer->signal)
		return;
	info.si_value.sival_ptr = (void *)timer->value;
	if (timer->tid)
		K(rt_tgsigqueueinfo, me()->pid, timer->tid, timer->signal, &info);
	else if (timer->id == ALARM)
		K(kill, me()->pid, timer->signal);
	else
		K(rt_sigqueueinfo, me()->pid, timer->signal, &info);
	stir_process(me()->pid);
}

void fire_timers(void)
{
	for (uint32_t i = 0; i < used; i++) {
		struct shared_timer *timer = &shared->timers[i];
		uint64_t times = 0;
		bool untaken;

		if (!is_ours(timer) || timer->until_ns > now_ns())
			continue;
		times = timer->interval_ns ? (now_ns() - timer->until_ns) / timer->interval_ns + 1 : 1;
		timer->until_ns = timer->interval_ns ? timer->until_ns + times * timer->interval_ns : SHARED_NEVER;
		untaken = !timer->is_descriptor && is_untaken(timer);
		timer->overrun = untaken ? timer->overrun + (uint32_t)times : (uint32_t)times - 1;
		timer->count += times;
		if (timer->is_descriptor)
			mark_descriptor(timer->id);
		else if (!untaken)
			send_signal(timer);
		stir();
	}
}

void drop_timers(uint32_t pid, bool keeps_alarm)
{
	used = SHARED_TIMERS; /* who began us may have some */
	for (uint32_t i = 0; i < SHARED_TIMERS; i++) {
		struct shared_timer *timer = &shared->timers[i];

		if (timer->pid == pid && timer->node == node && !(keeps_alarm && timer->id == ALARM))
			timer->pid = 0;
	}
	while (used && !shared->timers[used - 1].pid)
		used--;
}

bool take_timer_count(long fd, uint64_t *count)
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
	struct shared_timer *timer = used ? find_timer(true, fd) : NULL;

	if (timer)
		timer->pid = 0;
}

/* ---- calls ---- */

static struct itimerspec left_of(const struct shared_timer *timer)
{
	struct itimerspec left = {0};
	uint64_t ns;

	if (!timer || timer->until_ns == SHARED_NEVER)
		return left;
	ns = timer->until_ns > now_ns() ? timer->until_ns - now_ns() : 1;
	left.it_value = (struct timespec){(time_t)(ns / SECOND_NS), (long)(ns % SECOND_NS)};
	left.it_interval =
		(struct timespec){(time_t)(timer->interval_ns / SECOND_NS), (long)(timer->interval_ns % SECOND_NS)};
	return left;
}

static uint64_t spec_ns(const struct timespec *time)
{
	return (uint64_t)time->tv_sec * SECOND_NS + (uint64_t)time->tv_nsec;
}

static long set_timer(struct shared_timer *timer, bool is_absolute, const struct itimerspec *to,
		      struct itimerspec *old)
{
	uint64_t value_ns;

	if (!timer)
		return -EINVAL;
	if (!to)
		return -EFAULT;
	if ((uint64_t)to->it_value.tv_nsec >= SECOND_NS || (uint64_t)to->it_interval.tv_nsec >= SECOND_NS)
		return -EINVAL;
	if (old)
		*old = left_of(timer);
	value_ns = spec_ns(&to->it_value);
	timer->interval_ns = spec_ns(&to->it_interval);
	timer->count = 0;
	if (!value_ns)
		timer->until_ns = SHARED_NEVER;
	else if (is_absolute)
		timer->until_ns =
			moment_ns(timer->clock, (const struct __kernel_timespec *)(const void *)&to->it_value);
	else
		timer->until_ns = after_ns(value_ns);
	if (timer->until_ns <= now_ns())
		fire_timers();
	return 0;
}

static struct itimerval coarse(struct itimerspec time)
{
	return (struct itimerval){{time.it_interval.tv_sec, time.it_interval.tv_nsec / 1000},
				  {time.it_value.tv_sec, time.it_value.tv_nsec / 1000}};
}

static long answer_alarm(long seconds)
{
	struct shared_timer *timer = make_timer(false, ALARM);
	struct itimerspec to = {.it_value.tv_sec = seconds}, old;

	if (!timer)
		return 0;
	timer->signal = SIGALRM;
	set_timer(timer, false, &to, &old);
	return old.it_value.tv_sec + (old.it_value.tv_nsec > 0);
}

static long answer_itimer(long number, const long with[6])
{
	struct itimerval *old = (void *)(number == SYS_setitimer ? with[2] : with[1]);
	const struct itimerval *to = (void *)with[1];
	struct shared_timer *timer;
	struct itimerspec new, before;

	if (with[0] != ITIMER_REAL) /* of a processor's time */
		return kernel_call(number, with[0], with[1], with[2], 0, 0, 0);
	timer = make_timer(false, ALARM);
	if (!timer)
		return -EAGAIN;
	before = left_of(timer);
	if (number == SYS_setitimer) {
		timer->signal = SIGALRM;
		new = (struct itimerspec){{to->it_interval.tv_sec, to->it_interval.tv_usec * 1000},
					  {to->it_value.tv_sec, to->it_value.tv_usec * 1000}};
		set_timer(timer, false, &new, NULL);
	}
	if (old)
		*old = coarse(before);
	return 0;
}

static long create_timer(long clock, const struct sigevent *how, int32_t *id)
{
	static int32_t ids;
	struct shared_timer *timer = make_timer(false, ids);

	if (!timer)
		return -EAGAIN;
	timer->clock = (uint32_t)clock;
	timer->signal = !how ? SIGALRM : how->sigev_notify == SIGEV_NONE ? 0 : how->sigev_signo;
	timer->tid = how && how->sigev_notify == SIGEV_THREAD_ID ? how->_sigev_un._tid : 0;
	timer->value = how ? (uint64_t)how->sigev_value.sival_ptr : (uint64_t)ids;
	*id = ids++;
	return 0;
}

static long create_descriptor(long clock, long flags)
{
	long fd = K(timerfd_create, CLOCK_MONOTONIC, flags);
	struct shared_timer *timer = fd >= 0 ? make_timer(true, fd) : NULL;

	if (timer)
		timer->clock = (uint32_t)clock;
	return fd;
}

static long set_descriptor(long fd, long flags, const struct itimerspec *to, struct itimerspec *old)
{
	static const struct itimerspec none;
	struct shared_timer *timer = make_timer(true, fd); /* it may be another process's, too */

	K(timerfd_settime, fd, 0, &none, 0);
	return set_timer(timer, flags & TFD_TIMER_ABSTIME, to, old);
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

long answer_timer(long number, const long with[6])
{
	struct shared_timer *timer = NULL;

	switch (number) {
	case SYS_alarm:
		return answer_alarm((long)(unsigned)with[0]);
	case SYS_setitimer:
	case SYS_getitimer:
		return answer_itimer(number, with);
	case SYS_timer_create:
		return create_timer(with[0], (void *)with[1], (void *)with[2]);
	case SYS_timerfd_create:
		return create_descriptor(with[0], with[1]);
	case SYS_timerfd_settime:
		return set_descriptor(with[0], with[1], (void *)with[2], (void *)with[3]);
	case SYS_timerfd_gettime:
		*(struct itimerspec *)with[1] = left_of(find_timer(true, with[0]));
		return 0;
	}
	timer = find_timer(false, (int32_t)with[0]);
	if (!timer)
		return -EINVAL;
	if (number == SYS_timer_settime)
		return set_timer(timer, with[1] & TIMER_ABSTIME, (void *)with[2], (void *)with[3]);
	if (number == SYS_timer_gettime)
		*(struct itimerspec *)with[1] = left_of(timer);
	if (number == SYS_timer_delete)
		timer->pid = 0;
	return number == SYS_timer_getoverrun ? (long)timer->overrun : 0;
}
