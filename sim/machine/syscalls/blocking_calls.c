/*
 * System calls that sleep or multiplex: nanosleep, poll, select and epoll. None blocks in the kernel. Each is retried
 * with a zero timeout, and the thread yields its turn between attempts.
 */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/select.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/cpu_time.h"
#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/job_control.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/spin.h"
#include "sim/machine/syscalls/user_memory.h"
#include "sim/machine/syscalls/wakeups.h"

static uint64_t after_ms(long ms)
{
	return (int)ms < 0 ? SHARED_NEVER : after_ns((uint64_t)(int)ms * MILLISECOND_NS);
}

/*
 * blocked: the signal mask during the call; NULL: unchanged. A signal that it unblocks also ends a call with a zero
 * timeout, if `always_sees_signals`. Assigns to the caller's `result`.
 */
#define AWAIT_EVENTS(context, check, until, blocked, kind, always_sees_signals)                                    \
	({                                                                                                         \
		uint64_t deadline_ = (until), saved_ = thread_data()->blocked;                                     \
		const uint64_t *set_ = (blocked);                                                                  \
		bool may_block_ = deadline_ > now_ns();                                                            \
		if (set_)                                                                                          \
			thread_data()->blocked = *set_;                                                            \
		enum wait_result outcome_ = AWAIT((result = (check)) != 0, deadline_, kind, "for an event");       \
		if ((always_sees_signals) && set_ && !may_block_ && !result && saved_ & ~thread_data()->blocked && \
		    pending_signal())                                                                              \
			outcome_ = WAIT_SIGNAL;                                                                    \
		if (set_)                                                                                          \
			thread_data()->blocked = saved_;                                                           \
		if (outcome_ != WAIT_SIGNAL && spin_count_poll(result, may_block_))                                \
			spin_delay_poll(result, kind);                                                             \
		outcome_ == WAIT_SIGNAL ? eintr_with_mask(context, set_) : result;                                 \
	})

/* As in the kernel, a timeout in read-only memory is not an error. */
static void report_remaining(long to, uint64_t until_ns)
{
	struct __kernel_timespec remaining = timespec_from_ns(remaining_ns(until_ns));

	if (to && until_ns != SHARED_NEVER)
		copy_to_program((void *)to, &remaining, sizeof remaining);
}

/* ---- poll ---- */

static long await_poll(ucontext_t *context, const long args[6], uint64_t until_ns, const uint64_t *blocked)
{
	struct pollfd *fds = (void *)args[0];
	long count = (uint32_t)args[1], result = 0;

	result = AWAIT_EVENTS(context, K(poll, fds, count, 0), until_ns, blocked, poll_wait_kind(fds, count), true);
	if (result > 0)
		spin_count_hangups(fds, count);
	return result;
}

SYSCALL_HANDLER(sys_poll)
{
	return await_poll(context, args, after_ms(args[2]), NULL);
}

SYSCALL_HANDLER(sys_ppoll)
{
	uint64_t until_ns;
	long result = relative_deadline((const void *)args[2], &until_ns);

	if (!result && args[3])
		result = check_signal_set((const void *)args[3], args[4]);
	if (result)
		return result;
	result = await_poll(context, args, until_ns, (const void *)args[3]);
	report_remaining(args[2], until_ns);
	return result;
}

/* ---- epoll ---- */

/*
 * An event loop that rounds its timeout down to milliseconds wakes early, then busy-polls for the remainder. Once a
 * thread has done that, its timeouts are extended by just under a millisecond, much as real timers fire late.
 */
static uint64_t epoll_deadline_ns(long ms)
{
	return (int)ms > 0 && thread_data()->rounds_down
		       ? after_ns((uint64_t)(int)ms * MILLISECOND_NS + MILLISECOND_NS - 1)
		       : after_ms(ms);
}

static long check_epoll(const long args[6])
{
	long result = K(epoll_wait, args[0], args[1], args[2], 0);

	return !result && my_slot()->was_stopped ? -EINTR : result;
}

/* Also epoll_pwait() and epoll_pwait2(). */
SYSCALL_HANDLER(sys_epoll_wait)
{
	const uint64_t *blocked = number == SYS_epoll_wait ? NULL : (const void *)args[4];
	uint64_t until_ns = epoll_deadline_ns(args[3]);
	long result = number == SYS_epoll_pwait2 ? relative_deadline((const void *)args[3], &until_ns) : 0;

	if (!result && blocked)
		result = check_signal_set(blocked, args[5]);
	if (result)
		return result;
	clear_was_stopped();
	return AWAIT_EVENTS(context, check_epoll(args), until_ns, blocked, epoll_wait_kind((int)args[0]), false);
}

/* ---- select ---- */

struct select_sets {
	int count;
	size_t size; /* of each set */
	char *sets[3];
	char *saved; /* the kernel clears the sets when nothing is ready */
};

/* The kernel ignores descriptors beyond its table, so a program may pass a count that exceeds its sets. */
static int limit_to_descriptor_table(int count)
{
	static const char head[] = "\nFDSize:\t";
	char text[1024] = {0};
	long fd = K(openat, AT_FDCWD, "/proc/thread-self/status", O_RDONLY | O_CLOEXEC);

	if (fd < 0)
		return count;
	K(read, fd, text, sizeof text - 1);
	K(close, fd);
	for (const char *at = text; *at; at++)
		if (text_has_prefix(at, head) && text_parse_number(at + sizeof head - 1) < (uint64_t)count)
			return (int)text_parse_number(at + sizeof head - 1);
	return count;
}

static bool measure_sets(struct select_sets *sets)
{
	sets->size = ((size_t)sets->count + 63) / 64 * 8;
	for (int i = 0; i < 3; i++)
		if (sets->sets[i] && !can_write(sets->sets[i], sets->size))
			return false;
	return true;
}

static void restore_sets(const struct select_sets *sets)
{
	for (size_t i = 0; i < 3; i++)
		if (sets->sets[i])
			memcpy(sets->sets[i], sets->saved + i * sets->size, sets->size);
}

/* A timerfd that was received through a socket runs only once this process has looked at it. */
static void inspect_readers(const struct select_sets *sets)
{
	for (int fd = 0; shared->timerfds && shared->usage[node].passes_fds && sets->sets[0] && fd < sets->count;
	     fd++)
		if (sets->sets[0][fd / 8] >> fd % 8 & 1)
			(void)descriptor_kind(fd);
}

static long check_sets(const struct select_sets *sets)
{
	struct timeval zero = {0};

	restore_sets(sets);
	return K(select, sets->count, sets->sets[0], sets->sets[1], sets->sets[2], &zero);
}

static long await_select(ucontext_t *context, const long args[6], uint64_t until_ns, const uint64_t *blocked)
{
	char buffer[3 * sizeof(fd_set)];
	struct select_sets sets = {(int)args[0], 0, {(char *)args[1], (char *)args[2], (char *)args[3]}, buffer};
	long result = 0;

	if (sets.count < 0)
		return -EINVAL;
	if (sets.count > FD_SETSIZE || !measure_sets(&sets))
		sets.count = limit_to_descriptor_table(sets.count);
	if (!measure_sets(&sets))
		return -EFAULT;
	if (sets.count > FD_SETSIZE)
		sets.saved =
			(char *)K(mmap, 0, 3 * sets.size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	if ((long)sets.saved < 0)
		return -ENOMEM;
	for (size_t i = 0; i < 3; i++)
		if (sets.sets[i])
			memcpy(sets.saved + i * sets.size, sets.sets[i], sets.size);
	inspect_readers(&sets);
	result = AWAIT_EVENTS(context, check_sets(&sets), until_ns, blocked,
			      sets.sets[1] ? WAIT_ANYTHING : WAIT_INPUT, true);
	if (result < 0)
		restore_sets(&sets);
	if (sets.saved != buffer)
		K(munmap, sets.saved, 3 * sets.size);
	return result;
}

SYSCALL_HANDLER(sys_select)
{
	struct timeval *time = (void *)args[4];
	struct __kernel_timespec timeout;
	uint64_t until_ns;
	long result;

	if (!time)
		return await_select(context, args, SHARED_NEVER, NULL);
	if (!can_read(time, sizeof *time))
		return -EFAULT;
	timeout = (struct __kernel_timespec){time->tv_sec + time->tv_usec / 1000000, time->tv_usec % 1000000 * 1000};
	if (relative_deadline(&timeout, &until_ns) != 0)
		return -EINVAL;
	result = await_select(context, args, until_ns, NULL);
	if (until_ns != SHARED_NEVER && can_write(time, sizeof *time))
		*time = timeval_from_ns(remaining_ns(until_ns));
	return result;
}

SYSCALL_HANDLER(sys_pselect)
{
	const uint64_t *blocked = NULL;
	uint64_t until_ns;
	long result = relative_deadline((const void *)args[4], &until_ns);

	if (!result)
		result = read_mask_argument((const void *)args[5], &blocked);
	if (result)
		return result;
	result = await_select(context, args, until_ns, blocked);
	report_remaining(args[4], until_ns);
	return result;
}

/* ---- sleeps ---- */

/* Returns how much is left: 0, unless a signal ends the sleep. */
static uint64_t sleep_until(uint64_t until_ns)
{
	return AWAIT(false, until_ns, WAIT_TIME, "for time to pass") == WAIT_SIGNAL ? remaining_ns(until_ns) : 0;
}

static uint64_t sleep_on_cpu_clock(clockid_t clock, uint64_t ns, bool is_absolute)
{
	uint64_t start_ns = is_absolute || ns == SHARED_NEVER ? 0 : cpu_clock_ns(clock), used_ns;

	while ((used_ns = cpu_clock_ns(clock) - start_ns) < ns)
		if (sleep_until(after_ns(ns - used_ns > TICK_NS ? ns - used_ns : TICK_NS)))
			return ns - used_ns;
	return 0;
}

/* Returns 0 if a thread can sleep on that clock. The kernel knows, and does not wait for a time that has passed. */
static long check_sleep_clock(clockid_t clock)
{
	const struct __kernel_timespec past = {0};

	if (clock == CLOCK_REALTIME || clock == CLOCK_MONOTONIC || clock == CLOCK_REALTIME_ALARM ||
	    clock == CLOCK_BOOTTIME_ALARM)
		return 0;
	return K(clock_nanosleep, clock, TIMER_ABSTIME, &past, 0);
}

/* Also clock_nanosleep(). */
SYSCALL_HANDLER(sys_nanosleep)
{
	bool has_clock = number == SYS_clock_nanosleep, is_absolute = has_clock && args[1] & TIMER_ABSTIME;
	clockid_t clock = has_clock ? (clockid_t)args[0] : CLOCK_MONOTONIC;
	const struct __kernel_timespec *time = (const void *)args[has_clock ? 2 : 0];
	struct __kernel_timespec *to = (void *)args[has_clock ? 3 : 1], remaining;
	long error = check_sleep_clock(clock);
	uint64_t left_ns;

	if (!error)
		error = check_timespec(time);
	if (error)
		return error;
	warn_of_vfork();
	left_ns = !is_wall_clock(clock)
			  ? sleep_on_cpu_clock(clock, timespec_to_ns(time), is_absolute)
			  : sleep_until(is_absolute ? deadline_ns(clock, time) : after_ns(timespec_to_ns(time)));
	if (!left_ns)
		return 0;
	remaining = timespec_from_ns(left_ns);
	return to && !is_absolute && copy_to_program(to, &remaining, sizeof remaining) != 0 ? -EFAULT : -EINTR;
}

SYSCALL_HANDLER(sys_sched_yield)
{
	uint64_t start_ns = now_ns();

	spin_yield();
	charge_cpu_time((now_ns() - start_ns) / 2, (now_ns() - start_ns) / 2);
	return 0;
}
