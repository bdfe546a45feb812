/* The system calls of the timers in timers.h. */
#include <errno.h>
#include <signal.h>
#include <sys/timerfd.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/cpu_time.h"
#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/refusals.h"
#include "sim/machine/syscalls/spin.h"
#include "sim/machine/syscalls/timers.h"
#include "sim/machine/syscalls/user_memory.h"

static long refuse_timer(long error, const char *call)
{
	return refuse_because(error, call, "all nodes together have at most 1024 timers");
}

static long check_setting(const struct __kernel_itimerspec *setting)
{
	if (!can_read(setting, sizeof *setting))
		return -EFAULT;
	return check_timespec(&setting->it_interval) || check_timespec(&setting->it_value) ? -EINVAL : 0;
}

static long get_setting(const struct shared_timer *timer, void *to)
{
	struct __kernel_itimerspec setting = timer_setting(timer);

	return copy_to_program(to, &setting, sizeof setting);
}

/* For timer_settime() and timerfd_settime(), whose arguments and flag for absolute times are alike. */
static long swap_setting(struct shared_timer *timer, const long args[6])
{
	struct __kernel_itimerspec old = timer_setting(timer);
	const struct __kernel_itimerspec *setting = (const void *)args[2];
	bool has_expired = args[1] & TIMER_ABSTIME && is_wall_clock((clockid_t)timer->clock) &&
			   timespec_to_ns(&setting->it_value) &&
			   !remaining_ns(deadline_ns(timer->clock, &setting->it_value));
	const bool cancels = timer->kind == TIMER_DESCRIPTOR && args[1] & TFD_TIMER_CANCEL_ON_SET;
	long result;

	set_timer(timer, args[1] & TIMER_ABSTIME ? TIMER_IS_ABSOLUTE | (cancels ? TIMER_CANCELS_ON_SET : 0) : 0,
		  setting);
	result = args[3] ? copy_to_program((void *)args[3], &old, sizeof old) : 0;
	if (has_expired)
		spin_count_expired_timer();
	return result;
}

/* ---- alarm and interval timers ---- */

static bool is_itimer(long which)
{
	return (unsigned)which <= ITIMER_PROF;
}

static struct itimerval get_itimer(long which)
{
	const struct shared_timer *timer = find_timer(TIMER_INTERVAL, which);
	struct __kernel_itimerspec setting = timer ? timer_setting(timer) : (struct __kernel_itimerspec){0};
	uint64_t value_ns = timespec_to_ns(&setting.it_value);

	return (struct itimerval){timeval_from_ns(timespec_to_ns(&setting.it_interval)),
				  timeval_from_ns(value_ns && value_ns < 1000 ? 1000 : value_ns)};
}

static long set_itimer(int which, const struct itimerval *value)
{
	static const clockid_t clocks[] = {[ITIMER_REAL] = CLOCK_MONOTONIC,
					   [ITIMER_VIRTUAL] = CPU_CLOCK(0, CPU_CLOCK_USER),
					   [ITIMER_PROF] = CPU_CLOCK(0, CPU_CLOCK_PROFILE)};
	static const int signals[] = {[ITIMER_REAL] = SIGALRM, [ITIMER_VIRTUAL] = SIGVTALRM, [ITIMER_PROF] = SIGPROF};
	struct __kernel_itimerspec setting = {{value->it_interval.tv_sec, value->it_interval.tv_usec * 1000},
					      {value->it_value.tv_sec, value->it_value.tv_usec * 1000}};
	struct shared_timer *timer = find_timer(TIMER_INTERVAL, which);

	if (!timer)
		timer = alloc_timer(TIMER_INTERVAL, which, clocks[which]);
	if (!timer)
		return refuse_timer(-EAGAIN, "setitimer()");
	timer->signal = signals[which];
	set_timer(timer, 0, &setting);
	if (timer->until_ns == SHARED_NEVER)
		timer->pid = 0;
	return 0;
}

SYSCALL_HANDLER(sys_alarm)
{
	struct timeval old = get_itimer(ITIMER_REAL).it_value;

	set_itimer(ITIMER_REAL, &(struct itimerval){.it_value.tv_sec = (unsigned)args[0]});
	return old.tv_sec + (old.tv_usec >= 500000 || (!old.tv_sec && old.tv_usec));
}

SYSCALL_HANDLER(sys_getitimer)
{
	struct itimerval value = get_itimer(args[0]);

	return is_itimer(args[0]) ? copy_to_program((void *)args[1], &value, sizeof value) : -EINVAL;
}

static bool is_valid_timeval(const struct timeval *time)
{
	return time->tv_sec >= 0 && (uint64_t)time->tv_usec < SECOND_NS / 1000;
}

SYSCALL_HANDLER(sys_setitimer)
{
	static const struct itimerval disarmed;
	const struct itimerval *value = args[1] ? (const void *)args[1] : &disarmed;
	struct itimerval old = get_itimer(args[0]);
	long error;

	if (!can_read(value, sizeof *value))
		return -EFAULT;
	if (!is_valid_timeval(&value->it_value) || !is_valid_timeval(&value->it_interval) || !is_itimer(args[0]))
		return -EINVAL;
	error = set_itimer((int)args[0], value);
	return error || !args[2] ? error : copy_to_program((void *)args[2], &old, sizeof old);
}

/* ---- POSIX timers ---- */

/* Alarm clocks need a privilege and hardware on the host; a node never suspends, so they equal the plain ones. */
static clockid_t without_alarm(long clock)
{
	return (clockid_t)clock == CLOCK_REALTIME_ALARM   ? CLOCK_REALTIME
	       : (clockid_t)clock == CLOCK_BOOTTIME_ALARM ? CLOCK_BOOTTIME
							  : (clockid_t)clock;
}

/* The kernel checks the arguments and assigns the id. Its timer is never armed. */
SYSCALL_HANDLER(sys_timer_create)
{
	const struct sigevent *event = (const void *)args[1];
	const int32_t *id = (const void *)args[2];
	long error = K(timer_create, without_alarm(args[0]), event, id);
	struct shared_timer *timer = error ? NULL : alloc_timer(TIMER_POSIX, *id, (clockid_t)args[0]);

	if (error)
		return error;
	if (!timer) {
		K(timer_delete, *id);
		return refuse_timer(-EAGAIN, "timer_create()");
	}
	timer->signal = !event ? SIGALRM : event->sigev_notify == SIGEV_NONE ? 0 : event->sigev_signo;
	timer->tid = event && event->sigev_notify == SIGEV_THREAD_ID ? (uint32_t)event->_sigev_un._tid : 0;
	timer->value = event ? (uint64_t)event->sigev_value.sival_ptr : (uint64_t)*id;
	return 0;
}

SYSCALL_HANDLER(sys_timer_settime)
{
	struct shared_timer *timer = find_timer(TIMER_POSIX, args[0]);
	long error = args[2] ? check_setting((const void *)args[2]) : -EINVAL;

	return error ? error : timer ? swap_setting(timer, args) : -EINVAL;
}

SYSCALL_HANDLER(sys_timer_gettime)
{
	const struct shared_timer *timer = find_timer(TIMER_POSIX, args[0]);

	return timer ? get_setting(timer, (void *)args[1]) : -EINVAL;
}

SYSCALL_HANDLER(sys_timer_getoverrun)
{
	const struct shared_timer *timer = find_timer(TIMER_POSIX, args[0]);

	return timer ? timer->overrun : -EINVAL;
}

SYSCALL_HANDLER(sys_timer_delete)
{
	struct shared_timer *timer = find_timer(TIMER_POSIX, args[0]);

	if (!timer)
		return -EINVAL;
	set_timer(timer, 0, &(struct __kernel_itimerspec){0});
	timer->pid = 0;
	return K(timer_delete, args[0]);
}

/* ---- timerfd ---- */

SYSCALL_HANDLER(sys_timerfd_create)
{
	long fd = K(timerfd_create, without_alarm(args[0]), args[1]);

	if (fd < 0 || register_timerfd(fd, (clockid_t)args[0]))
		return fd;
	K(close, fd);
	return refuse_timer(-ENFILE, "timerfd_create()");
}

/* Returns 0, -EBADF or -EINVAL. */
static long find_timerfd(int fd, struct shared_timer **timer)
{
	*timer = descriptor_kind(fd) == DESCRIPTOR_ANON_INODE ? find_timer(TIMER_DESCRIPTOR, fd) : NULL;
	return *timer ? 0 : K(timerfd_gettime, fd, 0) == -EBADF ? -EBADF : -EINVAL;
}

SYSCALL_HANDLER(sys_timerfd_settime)
{
	struct shared_timer *timer = NULL;
	long error = check_setting((const void *)args[2]);

	if (!error && (int)args[1] & ~(TFD_TIMER_ABSTIME | TFD_TIMER_CANCEL_ON_SET))
		error = -EINVAL;
	if (!error)
		error = find_timerfd((int)args[0], &timer);
	return error ? error : swap_setting(timer, args);
}

SYSCALL_HANDLER(sys_timerfd_gettime)
{
	struct shared_timer *timer;
	long error = find_timerfd((int)args[0], &timer);

	return error ? error : get_setting(timer, (void *)args[1]);
}
