#include "sim/machine/syscalls/timers.h"

#include <poll.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/cpu_time.h"
#include "sim/machine/syscalls/signals.h"

#define FAR_NS (SHARED_NEVER / 2) /* longer times are cut to this */
/* While its signal is pending, a periodic timer only counts overruns, and need not be fired more often than this. */
#define OVERRUN_PERIOD_NS MILLISECOND_NS
#define QUEUED_SIGNALS_MAX 16
#define SERIAL_BASE_SECONDS 1000000000 /* the kernel's timerfd must not expire by itself */

static uint32_t timers_used; /* this process uses no slot from this index on */
static bool has_cpu_timers;

static bool is_own_timer(const struct shared_timer *timer)
{
	return timer->pid == my_slot()->pid && timer->node == node;
}

#define FOR_EACH_OWN_TIMER(timer)                                                                            \
	for (struct shared_timer *timer = shared->timers; (timer) < shared->timers + timers_used; (timer)++) \
		if (is_own_timer(timer))

struct shared_timer *find_timer(enum timer_kind kind, long id)
{
	FOR_EACH_OWN_TIMER(timer)
	{
		if (timer->kind == kind && timer->id == (int32_t)id)
			return timer;
	}
	return NULL;
}

static struct shared_timer *free_slot(void)
{
	struct shared_timer *last_resort = NULL;

	for (uint32_t i = 0; i < SHARED_TIMERS; i++) {
		struct shared_timer *timer = &shared->timers[i];

		if (timer->pid)
			continue;
		if (timer->may_be_in_flight) {
			last_resort = timer;
			continue;
		}
		if (shared->timers_used <= i)
			shared->timers_used = i + 1;
		return timer;
	}
	return last_resort;
}

struct shared_timer *alloc_timer(enum timer_kind kind, long id, clockid_t clock)
{
	struct shared_timer *timer = free_slot();

	if (!timer)
		return NULL;
	*timer = (struct shared_timer){.pid = my_slot()->pid,
				       .node = node,
				       .kind = kind,
				       .id = (int32_t)id,
				       .clock = is_wall_clock(clock) ? clock : resolve_cpu_clock(clock),
				       .until_ns = SHARED_NEVER};
	if (timers_used <= timer - shared->timers)
		timers_used = (uint32_t)(timer - shared->timers) + 1;
	return timer;
}

static bool counts_cpu_time(const struct shared_timer *timer)
{
	return timer->clock < 0;
}

/* What the timer's clock shows: until_ns is on that scale. */
static uint64_t timer_now_ns(const struct shared_timer *timer)
{
	return counts_cpu_time(timer) ? cpu_clock_ns(timer->clock) : clock_base_ns(timer->clock) + now_ns();
}

/* ---- timerfd ---- */

/* value_ns 0 makes the kernel's timerfd unreadable, and 1 readable. */
static void set_kernel_timerfd(const struct shared_timer *timer, long value_ns)
{
	struct __kernel_itimerspec setting = {{SERIAL_BASE_SECONDS + timer->serial, timer->clock}, {0, value_ns}};
	struct pollfd ready = {timer->id, POLLIN, 0};

	if (K(timerfd_settime, timer->id, 0, &setting, 0) == 0 && value_ns)
		K(poll, &ready, 1, 1000);
}

/* 0: it is not a virtual timerfd. */
static uint32_t read_serial(long fd, clockid_t *clock)
{
	struct __kernel_itimerspec setting = {0};

	if (K(timerfd_gettime, fd, &setting) != 0 || setting.it_interval.tv_sec <= SERIAL_BASE_SECONDS)
		return 0;
	*clock = (clockid_t)setting.it_interval.tv_nsec;
	return (uint32_t)(setting.it_interval.tv_sec - SERIAL_BASE_SECONDS);
}

static void copy_state(struct shared_timer *to, const struct shared_timer *from)
{
	to->until_ns = from->until_ns;
	to->interval_ns = from->interval_ns;
	to->count = from->count;
	to->flags = from->flags;
}

/* Updates the other entries of the open file. Their owners must then recompute their deadlines. */
static void publish(const struct shared_timer *timer)
{
	for (uint32_t i = 0; i < shared->timers_used; i++) {
		struct shared_timer *other = &shared->timers[i];

		if (other->serial != timer->serial)
			continue;
		copy_state(other, timer);
		if (other->pid && other->pid != timer->pid)
			wake_process(other->pid);
	}
}

bool register_timerfd(long fd, clockid_t clock)
{
	struct shared_timer *timer = alloc_timer(TIMER_DESCRIPTOR, fd, clock);

	if (!timer)
		return false;
	timer->serial = ++shared->timerfds;
	set_kernel_timerfd(timer, 0);
	return true;
}

void adopt_timerfd(long fd)
{
	struct shared_timer *timer;
	clockid_t clock = 0;
	uint32_t serial;

	if (!shared->timerfds || thread_data()->spawned || find_timer(TIMER_DESCRIPTOR, fd))
		return;
	serial = read_serial(fd, &clock);
	timer = serial ? alloc_timer(TIMER_DESCRIPTOR, fd, clock) : NULL;
	if (!timer)
		return;
	for (struct shared_timer *other = shared->timers; other < shared->timers + shared->timers_used; other++)
		if (other->serial == serial) {
			copy_state(timer, other);
			other->may_be_in_flight = 0;
		}
	timer->serial = serial;
}

void keep_sent_timerfd(long fd)
{
	struct shared_timer *timer = find_timer(TIMER_DESCRIPTOR, fd);

	if (timer)
		timer->may_be_in_flight = 1;
}

void drop_closed_timerfds(void)
{
	clockid_t clock;

	FOR_EACH_OWN_TIMER(timer)
	{
		if (timer->kind == TIMER_DESCRIPTOR && !thread_data()->spawned &&
		    read_serial(timer->id, &clock) != timer->serial)
			timer->pid = 0;
	}
}

/* ---- expiry ---- */

/* Moves the deadline past the present. Returns how often the timer has expired. */
static uint64_t advance(struct shared_timer *timer)
{
	uint64_t now = timer_now_ns(timer), expirations;

	if (timer->until_ns > now)
		return 0;
	expirations = timer->interval_ns ? (now - timer->until_ns) / timer->interval_ns + 1 : 1;
	timer->until_ns = timer->interval_ns ? timer->until_ns + expirations * timer->interval_ns : SHARED_NEVER;
	return expirations;
}

uint64_t pop_expirations(struct shared_timer *timer)
{
	const uint64_t count = timer->count + advance(timer);
	const bool is_cancelled = timer->flags & TIMER_IS_CANCELLED;

	timer->count = 0;
	timer->flags &= ~(uint32_t)TIMER_IS_CANCELLED;
	publish(timer);
	return is_cancelled ? 0 : count ? count : 1;
}

static int32_t capped(uint64_t overrun)
{
	return overrun < INT32_MAX ? (int32_t)overrun : INT32_MAX;
}

/*
 * A timer has at most one signal queued; further expirations are added to that one's overrun count. The kernel cannot
 * change a queued signal, so all of that number are taken and queued again. False: this timer has none.
 */
static bool add_overruns(struct shared_timer *timer, uint64_t expirations)
{
	const struct __kernel_timespec zero = {0};
	uint64_t set = SIGNAL_BIT(timer->signal);
	siginfo_t queued[QUEUED_SIGNALS_MAX] = {0};
	bool is_found = false;
	int count = 0;

	while (count < QUEUED_SIGNALS_MAX && K(rt_sigtimedwait, &set, &queued[count], &zero, 8) > 0)
		count++;
	for (siginfo_t *info = queued; info < queued + count; info++) {
		const struct shared_timer *sender =
			info->si_code == SI_TIMER ? find_timer(TIMER_POSIX, info->si_timerid) : NULL;

		if (sender == timer) {
			info->si_overrun = timer->overrun = capped((uint64_t)info->si_overrun + expirations);
			is_found = true;
		}
		queue_own_signal(info, info->si_code == SI_TKILL ? my_slot()->tid : sender ? timer->tid : 0);
	}
	return is_found;
}

static void send_signal(struct shared_timer *timer, uint64_t expirations)
{
	siginfo_t info = {.si_signo = timer->signal, .si_code = SI_KERNEL};

	if (timer->kind == TIMER_POSIX) {
		if (timer->count && add_overruns(timer, expirations)) {
			timer->quiet_until_ns = after_ns(OVERRUN_PERIOD_NS);
			return;
		}
		info.si_code = SI_TIMER;
		info.si_timerid = timer->id;
		info.si_overrun = timer->overrun = capped(expirations - 1);
		info.si_value.sival_ptr = (void *)timer->value;
	}
	queue_own_signal(&info, timer->tid);
	wake_process(timer->pid);
}

/* Only a signal's receiver can see whether the previous one is still queued, so no other thread fires its timer. */
static bool is_fired_by_caller(const struct shared_timer *timer)
{
	return !timer->tid || timer->tid == my_slot()->tid || counts_cpu_time(timer);
}

/* A timerfd that a jump of the clock has cancelled becomes readable. */
static bool has_new_cancellation(const struct shared_timer *timer)
{
	return timer->flags & TIMER_IS_CANCELLED && !timer->count;
}

void fire_timers(void)
{
	FOR_EACH_OWN_TIMER(timer)
	{
		uint64_t expirations = is_fired_by_caller(timer) ? advance(timer) + has_new_cancellation(timer) : 0;

		if (!expirations)
			continue;
		if (timer->kind == TIMER_DESCRIPTOR && !timer->count)
			set_kernel_timerfd(timer, 1);
		if (timer->signal)
			send_signal(timer, expirations);
		timer->count += expirations;
		if (timer->kind == TIMER_DESCRIPTOR)
			publish(timer);
		wake_node();
	}
}

/* An expiry changes nothing that could end a wait if the timer has no signal, or is a timerfd that is readable already. */
static bool can_wake(const struct shared_timer *timer)
{
	return timer->until_ns < FAR_NS && (timer->kind == TIMER_DESCRIPTOR ? !timer->count : timer->signal);
}

static uint64_t time_left_ns(const struct shared_timer *timer)
{
	uint64_t now = timer_now_ns(timer);

	return timer->until_ns > now ? timer->until_ns - now : 0;
}

static bool can_wake_caller(const struct shared_timer *timer)
{
	return can_wake(timer) && !counts_cpu_time(timer) && is_fired_by_caller(timer);
}

bool has_expired_timer(void)
{
	FOR_EACH_OWN_TIMER(timer)
	{
		if ((can_wake_caller(timer) && !time_left_ns(timer)) || has_new_cancellation(timer))
			return true;
	}
	return false;
}

uint64_t next_timer_ns(void)
{
	uint64_t next_ns = SHARED_NEVER;

	FOR_EACH_OWN_TIMER(timer)
	{
		uint64_t wake_ns;

		if (!can_wake_caller(timer))
			continue;
		wake_ns = after_ns(time_left_ns(timer));
		if (wake_ns < timer->quiet_until_ns)
			wake_ns = timer->quiet_until_ns;
		if (wake_ns < next_ns)
			next_ns = wake_ns;
	}
	return next_ns;
}

bool cpu_timer_is_armed(void)
{
	return has_cpu_timers;
}

static uint64_t least_time_left_ns(bool only_cpu_time)
{
	uint64_t least_ns = SHARED_NEVER;

	FOR_EACH_OWN_TIMER(timer)
	{
		if (timer->signal && can_wake(timer) && (counts_cpu_time(timer) || !only_cpu_time) &&
		    time_left_ns(timer) < least_ns)
			least_ns = time_left_ns(timer);
	}
	return least_ns;
}

uint64_t cpu_time_to_next_timer_ns(void)
{
	return least_time_left_ns(true);
}

uint64_t time_to_next_signal_ns(void)
{
	return least_time_left_ns(false);
}

/* ---- settings ---- */

static uint64_t bounded_ns(const struct __kernel_timespec *time)
{
	return timespec_to_ns(time) < FAR_NS ? timespec_to_ns(time) : FAR_NS;
}

void set_timer(struct shared_timer *timer, uint32_t flags, const struct __kernel_itimerspec *setting)
{
	uint64_t value_ns = bounded_ns(&setting->it_value);

	timer->interval_ns = value_ns || timer->kind == TIMER_DESCRIPTOR ? bounded_ns(&setting->it_interval) : 0;
	timer->until_ns = !value_ns                   ? SHARED_NEVER
			  : flags & TIMER_IS_ABSOLUTE ? value_ns
						      : timer_now_ns(timer) + value_ns;
	timer->flags = flags;
	timer->quiet_until_ns = 0;
	timer->overrun = 0;
	if (timer->kind == TIMER_DESCRIPTOR) {
		timer->count = 0;
		set_kernel_timerfd(timer, 0);
		publish(timer);
	}
	if (!is_fired_by_caller(timer))
		wake_process(timer->pid);
	if (counts_cpu_time(timer))
		has_cpu_timers = cpu_time_to_next_timer_ns() != SHARED_NEVER;
	if (!time_left_ns(timer))
		fire_timers();
}

struct __kernel_itimerspec timer_setting(const struct shared_timer *timer)
{
	struct shared_timer current = *timer;

	advance(&current);
	return (struct __kernel_itimerspec){
		.it_interval = timespec_from_ns(current.interval_ns),
		.it_value = timespec_from_ns(current.until_ns == SHARED_NEVER ? 0 : time_left_ns(&current))};
}

/* ---- fork and exec ---- */

void share_timers_with(uint32_t child)
{
	FOR_EACH_OWN_TIMER(timer)
	{
		struct shared_timer *copy = timer->kind == TIMER_DESCRIPTOR ? free_slot() : NULL;

		if (copy) {
			*copy = *timer;
			copy->pid = child;
		}
	}
}

void load_timers(void)
{
	timers_used = shared->timers_used;
	FOR_EACH_OWN_TIMER(timer)
	{
		if (timer->kind == TIMER_POSIX)
			timer->pid = 0;
	}
	drop_closed_timerfds();
	while (timers_used && !is_own_timer(&shared->timers[timers_used - 1]))
		timers_used--;
	has_cpu_timers = cpu_time_to_next_timer_ns() != SHARED_NEVER;
}
