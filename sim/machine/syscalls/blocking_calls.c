#include "sim/machine/syscalls/blocking_calls.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/ipc.h>
#include <sys/time.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/wakeups.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/job_control.h"

#define SPINS_FREE 3u
#define SPIN_NS 50000u
#define OPERATIONS_MAX 64

static uint64_t after_ms(long ms)
{
	return (int)ms < 0 ? SHARED_NEVER : after_ns((uint64_t)(int)ms * MILLISECOND_NS);
}

/* An event loop that rounds down how long it waits asks again and again until the last part of a millisecond is over. Once it
 * has done so its waits end as late as in life. */
static uint64_t soon_after_ms(long ms)
{
	return (int)ms > 0 && own()->rounds_down ? after_ns((uint64_t)(int)ms * MILLISECOND_NS + MILLISECOND_NS - 1)
						 : after_ms(ms);
}

static uint64_t after_time(const struct __kernel_timespec *time)
{
	return time ? after_ns(ns_of(time)) : SHARED_NEVER;
}

/* ---- one of several things ---- */

/* Who asks again and again without waiting waits for time to pass: how long; 0: it does not. */
static uint64_t spin_ns(long got, bool waits)
{
	struct own *mine = own();

	if (got || waits) {
		mine->spins = 0;
		mine->was_in_time = !got;
		return 0;
	}
	if (++mine->spins <= SPINS_FREE)
		return 0;
	mine->rounds_down |= mine->was_in_time;
	return (uint64_t)SPIN_NS << (mine->spins < SPINS_FREE + 3 ? mine->spins - SPINS_FREE : 3);
}

/* blocked: signals during the call; NULL: the program's own. */
#define AWAIT_ONE_OF(context, look, until, blocked, kind)                                                \
	({                                                                                               \
		uint64_t moment_ = (until), kept_ = own()->blocked;                                      \
		const uint64_t *set_ = (blocked);                                                        \
		bool waits_ = moment_ > now_ns();                                                        \
		if (set_)                                                                                \
			own()->blocked = *set_;                                                          \
		enum wait_end how_ = AWAIT((got = (look)) != 0, moment_, kind, "for something to come"); \
		own()->blocked = kept_;                                                                  \
		uint64_t spin_ = spin_ns(got, waits_);                                                   \
		if (spin_)                                                                               \
			give_turn(after_ns(spin_), kind, "for time to pass");                            \
		how_ == WAIT_SIGNAL ? ended_under(context, set_) : got;                                  \
	})

static long await_poll(ucontext_t *context, struct pollfd *all, long count, uint64_t until_ns,
		       const uint64_t *blocked)
{
	long got = 0;

	return AWAIT_ONE_OF(context, K(poll, all, count, 0), until_ns, blocked, poll_wait(all, count));
}

static long await_epoll(ucontext_t *context, long fd, long events, long most, uint64_t until_ns,
			const uint64_t *blocked)
{
	long got = 0;

	note_wait();
	return AWAIT_ONE_OF(context,
			    (got = K(epoll_pwait, fd, events, most, 0, 0, 8)) || ENDED_BY_STOP(got) ? got : 0,
			    until_ns, blocked, epoll_wait_kind(fd));
}

struct select_sets {
	long count;
	uint64_t *sets[3];
	uint64_t kept[3][128];
	size_t size;
};

static long look_at_sets(struct select_sets *sets)
{
	struct timeval none = {0};

	for (int i = 0; i < 3; i++)
		if (sets->sets[i])
			memcpy(sets->sets[i], sets->kept[i], sets->size);
	return K(select, sets->count, sets->sets[0], sets->sets[1], sets->sets[2], &none);
}

static long await_select(ucontext_t *context, const long with[6], uint64_t until_ns, const uint64_t *blocked)
{
	struct select_sets sets = {.count = with[0], .sets = {(void *)with[1], (void *)with[2], (void *)with[3]}};
	long got = 0;

	sets.size = (size_t)(with[0] + 63) / 64 * 8;
	if (with[0] < 0 || sets.size > sizeof sets.kept[0])
		return -EINVAL;
	for (int i = 0; i < 3; i++)
		if (sets.sets[i])
			memcpy(sets.kept[i], sets.sets[i], sets.size);
	return AWAIT_ONE_OF(context, look_at_sets(&sets), until_ns, blocked,
			    sets.sets[1] ? WAIT_ANYTHING : WAIT_INPUT);
}

static uint64_t left_ns(uint64_t until_ns)
{
	return until_ns > now_ns() ? until_ns - now_ns() : 0;
}

static long answer_select(ucontext_t *context, const long with[6])
{
	struct timeval *time = (void *)with[4];
	uint64_t until_ns =
		time ? after_ns((uint64_t)time->tv_sec * SECOND_NS + (uint64_t)time->tv_usec * 1000) : SHARED_NEVER;
	long got = await_select(context, with, until_ns, NULL);

	if (time)
		*time = (struct timeval){(time_t)(left_ns(until_ns) / SECOND_NS),
					 (long)(left_ns(until_ns) % SECOND_NS / 1000)};
	return got;
}

static long answer_with_time(ucontext_t *context, long number, const long with[6])
{
	bool is_poll = number == SYS_ppoll;
	struct __kernel_timespec *time = (void *)(is_poll ? with[2] : with[4]);
	uint64_t until_ns = after_time(time);
	const struct {
		const uint64_t *blocked;
		size_t size;
	} *signals = (void *)with[5]; /* of pselect6() */
	long got = is_poll ? await_poll(context, (void *)with[0], with[1], until_ns, (void *)with[3])
			   : await_select(context, with, until_ns, signals ? signals->blocked : NULL);

	if (time)
		*time = time_of(left_ns(until_ns));
	return got;
}

/* ---- time, and signals ---- */

static long answer_sleep(long number, const long with[6])
{
	bool is_plain = number == SYS_nanosleep, is_absolute = !is_plain && with[1] & TIMER_ABSTIME;
	const struct __kernel_timespec *time = (void *)(is_plain ? with[0] : with[2]);
	struct __kernel_timespec *left = (void *)(is_plain ? with[1] : with[3]);
	uint64_t until_ns = is_absolute ? moment_ns(with[0], time) : after_ns(ns_of(time));
	enum wait_end end;

	if (time->tv_sec < 0 || (uint64_t)time->tv_nsec >= SECOND_NS)
		return -EINVAL;
	end = AWAIT(false, until_ns, WAIT_TIME, "for time to pass");
	if (end == WAIT_SIGNAL && left && !is_absolute)
		*left = time_of(left_ns(until_ns));
	return end == WAIT_SIGNAL ? -EINTR : 0;
}

static long answer_sigwait(const long with[6])
{
	struct __kernel_timespec none = {0};
	uint64_t set = *(uint64_t *)with[0], kept = own()->blocked;
	long got = 0;
	enum wait_end end;

	own()->blocked |= set;
	note_wait();
	end = AWAIT((got = K(rt_sigtimedwait, &set, with[1], &none, 8)) != -EAGAIN || ENDED_BY_STOP(got),
		    after_time((void *)with[2]), wait_for_signal(), "for a signal");
	own()->blocked = kept;
	return end == WAIT_SIGNAL ? -EINTR : got;
}

static long answer_sigsuspend(ucontext_t *context, const uint64_t *blocked)
{
	uint64_t kept = own()->blocked;

	own()->blocked = *blocked;
	AWAIT(false, SHARED_NEVER, wait_for_signal(), "for a signal");
	own()->blocked = kept;
	return ended_under(context, blocked);
}

/* ---- System V's and POSIX' queues and semaphores ---- */

struct operation { /* sembuf */
	uint16_t number;
	int16_t by, flags;
};

static long answer_semaphores(long number, const long with[6])
{
	struct operation *all = (void *)with[1], patient[OPERATIONS_MAX];
	bool may_wait = true;
	long got = 0;
	enum wait_end end;

	if ((size_t)with[2] > OPERATIONS_MAX)
		return -E2BIG;
	for (long i = 0; i < with[2]; i++) {
		may_wait &= !(all[i].flags & IPC_NOWAIT);
		patient[i] = all[i];
		patient[i].flags |= IPC_NOWAIT;
	}
	note_wait();
	end = AWAIT((got = K(semop, with[0], patient, with[2])) != -EAGAIN || ENDED_BY_STOP(got),
		    !may_wait                  ? 0
		    : number == SYS_semtimedop ? after_time((void *)with[3])
					       : SHARED_NEVER,
		    WAIT_ANYTHING, "for a semaphore");
	stir();
	return end == WAIT_SIGNAL ? -EINTR : got;
}

static long answer_messages(ucontext_t *context, long number, const long with[6])
{
	bool reads = number == SYS_msgrcv;
	long flags = reads ? with[4] : with[3], got = 0;
	enum wait_end end = AWAIT((got = reads ? K(msgrcv, with[0], with[1], with[2], with[3], flags | IPC_NOWAIT)
					       : K(msgsnd, with[0], with[1], with[2], flags | IPC_NOWAIT)) !=
					  (reads ? -ENOMSG : -EAGAIN),
				  flags & IPC_NOWAIT ? 0 : SHARED_NEVER, WAIT_ANYTHING, "for a message");

	stir();
	return end == WAIT_SIGNAL ? ended_by_signal(context, number) : got;
}

static long answer_queue(ucontext_t *context, long number, const long with[6])
{
	struct __kernel_timespec past = {0};
	const struct __kernel_timespec *time = (void *)with[4];
	long got = 0;
	enum wait_end end =
		AWAIT((got = kernel_call(number, with[0], with[1], with[2], with[3], (long)&past, 0)) != -ETIMEDOUT,
		      time ? moment_ns(CLOCK_REALTIME, time) : SHARED_NEVER, WAIT_ANYTHING, "for a message");

	stir();
	return end == WAIT_SIGNAL ? ended_by_signal(context, number) : got;
}

static long answer_events(const long with[6])
{
	struct __kernel_timespec none = {0};
	long got = 0;

	AWAIT((got = K(io_getevents, with[0], with[1], with[2], with[3], &none)) != 0 || !with[1],
	      after_time((void *)with[4]), WAIT_TIME, "for a disk");
	return got;
}

bool answer_waiting(ucontext_t *context, long number, const long with[6], long *answer)
{
	switch (number) {
	case SYS_nanosleep:
	case SYS_clock_nanosleep:
		*answer = answer_sleep(number, with);
		return true;
	case SYS_poll:
		*answer = await_poll(context, (void *)with[0], with[1], after_ms(with[2]), NULL);
		return true;
	case SYS_ppoll:
	case SYS_pselect6:
		*answer = answer_with_time(context, number, with);
		return true;
	case SYS_select:
		*answer = answer_select(context, with);
		return true;
	case SYS_epoll_wait:
		*answer = await_epoll(context, with[0], with[1], with[2], soon_after_ms(with[3]), NULL);
		return true;
	case SYS_epoll_pwait:
		*answer = await_epoll(context, with[0], with[1], with[2], soon_after_ms(with[3]), (void *)with[4]);
		return true;
	case SYS_epoll_pwait2:
		*answer =
			await_epoll(context, with[0], with[1], with[2], after_time((void *)with[3]), (void *)with[4]);
		return true;
	case SYS_rt_sigtimedwait:
		*answer = answer_sigwait(with);
		return true;
	case SYS_rt_sigsuspend:
		*answer = answer_sigsuspend(context, (void *)with[0]);
		return true;
	case SYS_pause:
		AWAIT(false, SHARED_NEVER, wait_for_signal(), "for a signal");
		*answer = -EINTR;
		return true;
	case SYS_sched_yield:
		give_turn(after_ns(SPIN_NS), WAIT_TIME, "for time to pass");
		*answer = 0;
		return true;
	case SYS_semop:
	case SYS_semtimedop:
		*answer = answer_semaphores(number, with);
		return true;
	case SYS_msgrcv:
	case SYS_msgsnd:
		*answer = answer_messages(context, number, with);
		return true;
	case SYS_mq_timedreceive:
	case SYS_mq_timedsend:
		*answer = answer_queue(context, number, with);
		return true;
	case SYS_io_getevents:
		*answer = answer_events(with);
		return true;
	default:
		return false;
	}
}
