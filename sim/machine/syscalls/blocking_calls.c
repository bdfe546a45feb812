/*
 * System calls that sleep or multiplex: nanosleep, poll, select, epoll, signal waits, System V and POSIX IPC. None
 * blocks in the kernel. Each is retried with a zero timeout, and the thread yields its turn between attempts.
 */
#include "sim/machine/syscalls/handlers.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/ipc.h>
#include <sys/time.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/job_control.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/spin.h"
#include "sim/machine/syscalls/wakeups.h"

#define SEMOPS_MAX 64

static uint64_t after_ms(long ms)
{
	return (int)ms < 0 ? SHARED_NEVER : after_ns((uint64_t)(int)ms * MILLISECOND_NS);
}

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

static uint64_t after_timespec(const struct __kernel_timespec *time)
{
	return time ? after_ns(timespec_to_ns(time)) : SHARED_NEVER;
}

/* ---- poll, select, epoll ---- */

/* blocked: the signal mask during the call; NULL: unchanged. Assigns to the caller's `result`. */
#define AWAIT_EVENTS(context, check, until, blocked, kind)                                                   \
	({                                                                                                   \
		uint64_t deadline_ = (until), saved_ = thread_data()->blocked;                               \
		const uint64_t *set_ = (blocked);                                                            \
		bool may_block_ = deadline_ > now_ns();                                                      \
		if (set_)                                                                                    \
			thread_data()->blocked = *set_;                                                      \
		enum wait_result outcome_ = AWAIT((result = (check)) != 0, deadline_, kind, "for an event"); \
		thread_data()->blocked = saved_;                                                             \
		if (spin_count_poll(result, may_block_))                                                     \
			spin_delay_poll(result, kind);                                                       \
		outcome_ == WAIT_SIGNAL ? eintr_with_mask(context, set_) : result;                           \
	})

static long await_poll(ucontext_t *context, struct pollfd *fds, long count, uint64_t until_ns,
		       const uint64_t *blocked)
{
	long result = 0;

	return AWAIT_EVENTS(context, K(poll, fds, count, 0), until_ns, blocked, poll_wait_kind(fds, count));
}

static long await_epoll(ucontext_t *context, long fd, long events, long max_count, uint64_t until_ns,
			const uint64_t *blocked)
{
	long result = 0;

	clear_was_stopped();
	return AWAIT_EVENTS(
		context,
		(result = K(epoll_pwait, fd, events, max_count, 0, 0, 8)) || INTERRUPTED_BY_STOP(result) ? result : 0,
		until_ns, blocked, epoll_wait_kind(fd));
}

struct select_sets {
	long count;
	uint64_t *sets[3];
	uint64_t saved[3][128];
	size_t size;
};

static long check_sets(struct select_sets *sets)
{
	struct timeval zero = {0};

	for (int i = 0; i < 3; i++)
		if (sets->sets[i])
			memcpy(sets->sets[i], sets->saved[i], sets->size);
	return K(select, sets->count, sets->sets[0], sets->sets[1], sets->sets[2], &zero);
}

static long await_select(ucontext_t *context, const long args[6], uint64_t until_ns, const uint64_t *blocked)
{
	struct select_sets sets = {.count = args[0], .sets = {(void *)args[1], (void *)args[2], (void *)args[3]}};
	long result = 0;

	sets.size = (size_t)(args[0] + 63) / 64 * 8;
	if (args[0] < 0 || sets.size > sizeof sets.saved[0])
		return -EINVAL;
	for (int i = 0; i < 3; i++)
		if (sets.sets[i])
			memcpy(sets.saved[i], sets.sets[i], sets.size);
	return AWAIT_EVENTS(context, check_sets(&sets), until_ns, blocked, sets.sets[1] ? WAIT_ANYTHING : WAIT_INPUT);
}

static uint64_t remaining_ns(uint64_t until_ns)
{
	return until_ns > now_ns() ? until_ns - now_ns() : 0;
}

static long handle_select(ucontext_t *context, const long args[6])
{
	struct timeval *time = (void *)args[4];
	uint64_t until_ns =
		time ? after_ns((uint64_t)time->tv_sec * SECOND_NS + (uint64_t)time->tv_usec * 1000) : SHARED_NEVER;
	long result = await_select(context, args, until_ns, NULL);

	if (time)
		*time = (struct timeval){(time_t)(remaining_ns(until_ns) / SECOND_NS),
					 (long)(remaining_ns(until_ns) % SECOND_NS / 1000)};
	return result;
}

static long handle_ppoll_or_pselect(ucontext_t *context, long number, const long args[6])
{
	bool is_poll = number == SYS_ppoll;
	struct __kernel_timespec *time = (void *)(is_poll ? args[2] : args[4]);
	uint64_t until_ns = after_timespec(time);
	const struct {
		const uint64_t *blocked;
		size_t size;
	} *signals = (void *)args[5]; /* of pselect6() */
	long result = is_poll ? await_poll(context, (void *)args[0], args[1], until_ns, (void *)args[3])
			      : await_select(context, args, until_ns, signals ? signals->blocked : NULL);

	if (time)
		*time = timespec_from_ns(remaining_ns(until_ns));
	return result;
}

/* ---- sleeps and signal waits ---- */

static long handle_sleep(long number, const long args[6])
{
	bool is_nanosleep = number == SYS_nanosleep, is_absolute = !is_nanosleep && args[1] & TIMER_ABSTIME;
	const struct __kernel_timespec *time = (void *)(is_nanosleep ? args[0] : args[2]);
	struct __kernel_timespec *remaining = (void *)(is_nanosleep ? args[1] : args[3]);
	uint64_t until_ns = is_absolute ? deadline_ns(args[0], time) : after_ns(timespec_to_ns(time));
	enum wait_result outcome;

	if (time->tv_sec < 0 || (uint64_t)time->tv_nsec >= SECOND_NS)
		return -EINVAL;
	outcome = AWAIT(false, until_ns, WAIT_TIME, "for time to pass");
	if (outcome == WAIT_SIGNAL && remaining && !is_absolute)
		*remaining = timespec_from_ns(remaining_ns(until_ns));
	return outcome == WAIT_SIGNAL ? -EINTR : 0;
}

static long handle_sigtimedwait(const long args[6])
{
	struct __kernel_timespec zero = {0};
	uint64_t set = *(uint64_t *)args[0], saved = thread_data()->blocked;
	long result = 0;
	enum wait_result outcome;

	thread_data()->blocked |= set;
	clear_was_stopped();
	outcome = AWAIT((result = K(rt_sigtimedwait, &set, args[1], &zero, 8)) != -EAGAIN ||
				INTERRUPTED_BY_STOP(result),
			after_timespec((void *)args[2]), signal_wait_kind(), "for a signal");
	thread_data()->blocked = saved;
	return outcome == WAIT_SIGNAL ? -EINTR : result;
}

static long handle_sigsuspend(ucontext_t *context, const uint64_t *blocked)
{
	uint64_t saved = thread_data()->blocked;

	thread_data()->blocked = *blocked;
	AWAIT(false, SHARED_NEVER, signal_wait_kind(), "for a signal");
	thread_data()->blocked = saved;
	return eintr_with_mask(context, blocked);
}

/* ---- semaphores and message queues ---- */

struct semaphore_op { /* struct sembuf */
	uint16_t number;
	int16_t delta, flags;
};

static long handle_semop(long number, const long args[6])
{
	struct semaphore_op *operations = (void *)args[1], nonblocking[SEMOPS_MAX];
	bool may_wait = true;
	long result = 0;
	enum wait_result outcome;

	if ((size_t)args[2] > SEMOPS_MAX)
		return -E2BIG;
	for (long i = 0; i < args[2]; i++) {
		may_wait &= !(operations[i].flags & IPC_NOWAIT);
		nonblocking[i] = operations[i];
		nonblocking[i].flags |= IPC_NOWAIT;
	}
	clear_was_stopped();
	outcome = AWAIT((result = K(semop, args[0], nonblocking, args[2])) != -EAGAIN || INTERRUPTED_BY_STOP(result),
			!may_wait                  ? 0
			: number == SYS_semtimedop ? after_timespec((void *)args[3])
						   : SHARED_NEVER,
			WAIT_ANYTHING, "for a semaphore");
	wake_node();
	return outcome == WAIT_SIGNAL ? -EINTR : result;
}

static long handle_sysv_message(ucontext_t *context, long number, const long args[6])
{
	bool reads = number == SYS_msgrcv;
	long flags = reads ? args[4] : args[3], result = 0;
	enum wait_result outcome =
		AWAIT((result = reads ? K(msgrcv, args[0], args[1], args[2], args[3], flags | IPC_NOWAIT)
				      : K(msgsnd, args[0], args[1], args[2], flags | IPC_NOWAIT)) !=
			      (reads ? -ENOMSG : -EAGAIN),
		      flags & IPC_NOWAIT ? 0 : SHARED_NEVER, WAIT_ANYTHING, "for a message");

	wake_node();
	return outcome == WAIT_SIGNAL ? restart_or_eintr(context, number) : result;
}

static long handle_mq_call(ucontext_t *context, long number, const long args[6])
{
	struct __kernel_timespec past = {0};
	const struct __kernel_timespec *time = (void *)args[4];
	long result = 0;
	enum wait_result outcome = AWAIT(
		(result = kernel_call(number, args[0], args[1], args[2], args[3], (long)&past, 0)) != -ETIMEDOUT,
		time ? deadline_ns(CLOCK_REALTIME, time) : SHARED_NEVER, WAIT_ANYTHING, "for a message");

	wake_node();
	return outcome == WAIT_SIGNAL ? restart_or_eintr(context, number) : result;
}

static long handle_io_getevents(const long args[6])
{
	struct __kernel_timespec zero = {0};
	long result = 0;

	AWAIT((result = K(io_getevents, args[0], args[1], args[2], args[3], &zero)) != 0 || !args[1],
	      after_timespec((void *)args[4]), WAIT_TIME, "for asynchronous I/O");
	return result;
}

bool handle_blocking_call(ucontext_t *context, long number, const long args[6], long *result)
{
	switch (number) {
	case SYS_nanosleep:
	case SYS_clock_nanosleep:
		*result = handle_sleep(number, args);
		return true;
	case SYS_poll:
		*result = await_poll(context, (void *)args[0], args[1], after_ms(args[2]), NULL);
		return true;
	case SYS_ppoll:
	case SYS_pselect6:
		*result = handle_ppoll_or_pselect(context, number, args);
		return true;
	case SYS_select:
		*result = handle_select(context, args);
		return true;
	case SYS_epoll_wait:
		*result = await_epoll(context, args[0], args[1], args[2], epoll_deadline_ns(args[3]), NULL);
		return true;
	case SYS_epoll_pwait:
		*result =
			await_epoll(context, args[0], args[1], args[2], epoll_deadline_ns(args[3]), (void *)args[4]);
		return true;
	case SYS_epoll_pwait2:
		*result = await_epoll(context, args[0], args[1], args[2], after_timespec((void *)args[3]),
				      (void *)args[4]);
		return true;
	case SYS_rt_sigtimedwait:
		*result = handle_sigtimedwait(args);
		return true;
	case SYS_rt_sigsuspend:
		*result = handle_sigsuspend(context, (void *)args[0]);
		return true;
	case SYS_pause:
		AWAIT(false, SHARED_NEVER, signal_wait_kind(), "for a signal");
		*result = -EINTR;
		return true;
	case SYS_sched_yield:
		spin_yield();
		*result = 0;
		return true;
	case SYS_semop:
	case SYS_semtimedop:
		*result = handle_semop(number, args);
		return true;
	case SYS_msgrcv:
	case SYS_msgsnd:
		*result = handle_sysv_message(context, number, args);
		return true;
	case SYS_mq_timedreceive:
	case SYS_mq_timedsend:
		*result = handle_mq_call(context, number, args);
		return true;
	case SYS_io_getevents:
		*result = handle_io_getevents(args);
		return true;
	default:
		return false;
	}
}
