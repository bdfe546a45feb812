/*
 * Nice values and scheduling policies. They are checked and read back as on Linux, but have no effect: votesim
 * schedules, and programs really run under SCHED_BATCH (see ../turns.c).
 */
#include <errno.h>
#include <linux/sched.h>
#include <sys/resource.h>

#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/hardware.h"
#include "sim/machine/syscalls/user_memory.h"

#define NICE_MIN (-20)
#define NICE_MAX 19
#define NICE_BASE 20 /* getpriority(2) returns this minus the nice value */
#define REALTIME_PRIORITY_MAX 99

struct scheduling_attributes { /* the start of struct sched_attr */
	uint32_t size, policy;
	uint64_t flags;
	int32_t nice;
	uint32_t priority;
};

static bool is_privileged(void)
{
	return K(geteuid) == 0;
}

/* ---- nice values ---- */

static int8_t clamped_nice(int nice)
{
	return (int8_t)(nice < NICE_MIN ? NICE_MIN : nice > NICE_MAX ? NICE_MAX : nice);
}

/* The users of other processes are not known here, so PRIO_USER selects the caller's process alone. */
static bool is_selected(const struct shared_thread *thread, int which, uint32_t who)
{
	if (thread->node != node || atomic_load(&thread->state) == THREAD_FREE)
		return false;
	if (which == PRIO_PROCESS)
		return thread == find_thread(who);
	if (which == PRIO_PGRP)
		return K(getpgid, thread->pid) == (who ? who : K(getpgid, 0));
	return thread->pid == my_slot()->pid && (!who || who == K(getuid));
}

SYSCALL_HANDLER(sys_getpriority)
{
	const long result = pass_to_kernel(context, number, args);
	int lowest = NICE_MAX + 1;

	for (uint32_t i = 0; result >= 0 && i < shared->slots_used; i++)
		if (shared->threads[i].priority.nice < lowest &&
		    is_selected(&shared->threads[i], (int)args[0], (uint32_t)args[1]))
			lowest = (int)shared->threads[i].priority.nice;
	return result < 0 ? result : NICE_BASE - (lowest > NICE_MAX ? 0 : lowest);
}

SYSCALL_HANDLER(sys_setpriority)
{
	const long found = K(getpriority, args[0], args[1]);
	const int8_t nice = clamped_nice((int)args[2]);
	long result = found < 0 ? found : 0;

	for (uint32_t i = 0; found >= 0 && i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (!is_selected(thread, (int)args[0], (uint32_t)args[1]))
			continue;
		if (K(kill, thread->pid, 0) == -EPERM)
			result = -EPERM;
		else if (nice < thread->priority.nice && !is_privileged())
			result = -EACCES;
		else
			thread->priority.nice = nice;
	}
	return result;
}

/* ---- policies ---- */

static struct thread_priority priority_of(long tid)
{
	const struct shared_thread *thread = find_thread((uint32_t)tid);

	return thread ? thread->priority : (struct thread_priority){0};
}

static long set_policy(long tid, uint32_t policy, bool resets_on_fork, uint32_t level, int8_t nice)
{
	const bool is_realtime = policy == SCHED_FIFO || policy == SCHED_RR;
	const long found = K(sched_getscheduler, tid);
	struct shared_thread *thread = find_thread((uint32_t)tid);

	if (found < 0)
		return found;
	if (!is_realtime && policy != SCHED_NORMAL && policy != SCHED_BATCH && policy != SCHED_IDLE)
		return -EINVAL;
	if (level > REALTIME_PRIORITY_MAX || is_realtime != (level != 0))
		return -EINVAL;
	if (!thread)
		return 0;
	if (!is_privileged() && (level > thread->priority.level || nice < thread->priority.nice))
		return -EPERM;
	thread->priority = (struct thread_priority){nice, (uint8_t)policy, (uint8_t)level, resets_on_fork};
	return 0;
}

/* Also sched_setparam(). */
SYSCALL_HANDLER(sys_sched_setscheduler)
{
	const bool has_policy = number == SYS_sched_setscheduler;
	const uint32_t *level = (const uint32_t *)args[has_policy ? 2 : 1];
	const struct thread_priority old = priority_of(args[0]);

	if ((int)args[0] < 0 || !level || (has_policy && (int)args[1] < 0))
		return -EINVAL;
	if (!can_read(level, sizeof *level))
		return -EFAULT;
	if (!has_policy)
		return set_policy(args[0], old.policy, old.resets_on_fork, *level, old.nice);
	return set_policy(args[0], (uint32_t)args[1] & ~(uint32_t)SCHED_RESET_ON_FORK, args[1] & SCHED_RESET_ON_FORK,
			  *level, old.nice);
}

/* SCHED_DEADLINE fails with EPERM, as for a thread that is not allowed on all CPUs. */
SYSCALL_HANDLER(sys_sched_setattr)
{
	const struct scheduling_attributes *given = (const void *)args[1];
	const long checked = K(sched_setattr, INT32_MAX, given, args[2]); /* no such thread */
	const struct thread_priority old = priority_of(args[0]);
	bool has_nice;

	if ((int)args[0] < 0 || checked != -ESRCH)
		return (int)args[0] < 0 ? -EINVAL : checked;
	if (given->policy == SCHED_DEADLINE)
		return -EPERM;
	has_nice = given->policy == SCHED_NORMAL || given->policy == SCHED_BATCH;
	return set_policy(args[0], given->policy, given->flags & SCHED_FLAG_RESET_ON_FORK, given->priority,
			  (int8_t)(has_nice ? clamped_nice(given->nice) : old.nice));
}

SYSCALL_HANDLER(sys_sched_getscheduler)
{
	const long result = pass_to_kernel(context, number, args);
	const struct thread_priority priority = priority_of(args[0]);

	return result < 0 ? result : priority.policy | (priority.resets_on_fork ? SCHED_RESET_ON_FORK : 0);
}

SYSCALL_HANDLER(sys_sched_getparam)
{
	const long result = pass_to_kernel(context, number, args);

	if (result == 0)
		*(int *)args[1] = priority_of(args[0]).level;
	return result;
}

SYSCALL_HANDLER(sys_sched_getattr)
{
	const long result = pass_to_kernel(context, number, args);
	const struct thread_priority priority = priority_of(args[0]);
	struct scheduling_attributes *to = (void *)args[1];

	if (result == 0)
		*to = (struct scheduling_attributes){to->size, priority.policy, priority.resets_on_fork,
						     priority.level ? 0 : priority.nice, priority.level};
	return result;
}
