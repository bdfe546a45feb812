#include "sim/machine/syscalls/handoff.h"

#include <linux/futex.h>

#include "sim/machine/syscalls/runnable.h"
#include "sim/machine/syscalls/turn.h"

static bool only_waits(uint32_t number)
{
	switch (number) {
	case SYS_epoll_wait:
	case SYS_epoll_pwait:
	case SYS_poll:
	case SYS_ppoll:
	case SYS_select:
	case SYS_pselect6:
	case SYS_nanosleep:
	case SYS_clock_nanosleep:
	case SYS_sched_yield:
	case SYS_getpid:
	case SYS_gettid:
		return true;
	case SYS_futex:
		return thread_data()->futex_operation & FUTEX_PRIVATE_FLAG;
	default:
		return false;
	}
}

void handoff_note_call(void)
{
	if (!only_waits(my_slot()->call))
		shared->handoff.clock_limit_ns = 0;
}

static bool scheduler_has_work(void)
{
	if (shared->sender || shared->network.outbox_used || shared->has_stops || shared->has_killed ||
	    shared->preemption.budget_bits)
		return true;
	return !my_slot()->host_pid || thread_data()->spawned;
}

/* Prepares the next thread's turn. NULL: only the scheduler knows which that is. */
static struct shared_thread *prepare_next_turn(void)
{
	struct runnable_threads runnable = find_runnable(shared);
	struct shared_thread *thread;

	if (!runnable.count && shared->handoff.clock_limit_ns) {
		uint64_t timeout_ns = earliest_timeout_ns(shared);

		if (timeout_ns >= shared->handoff.clock_limit_ns)
			return NULL;
		move_clock(shared, timeout_ns);
		runnable = find_runnable(shared);
	}
	if (!runnable.count || (runnable.count > 1 && !shared->handoff.default_choices))
		return NULL;
	thread = &shared->threads[runnable.first_slot];
	if (thread->has_tight_loop) /* the scheduler samples it */
		return NULL;
	shared->handoff.default_choices -= runnable.count > 1;
	prepare_turn(shared, thread, runnable.count > 1);
	return thread;
}

bool handoff_turn(void)
{
	struct shared_thread *self = my_slot(), *next;
	uint32_t expected = HANDOFF_ALLOWED;

	if (scheduler_has_work() || self != &shared->threads[shared->running_slot] ||
	    !atomic_compare_exchange_strong(&shared->handoff.state, &expected, HANDOFF_IN_PROGRESS))
		return false;
	handoff_note_call();
	count_false_alarm(shared, self);
	self->seen_wakeups = wakeups_for(shared, self);
	atomic_store(&self->state, THREAD_BLOCKED);
	next = prepare_next_turn();
	if (!next)
		atomic_store(&self->state, THREAD_RUNNING);
	atomic_store(&shared->handoff.state, HANDOFF_ALLOWED);
	if (!next)
		return false;
	atomic_store(&next->has_turn, 1);
	if (next != self)
		K(futex, &next->has_turn, FUTEX_WAKE, 1);
	return true;
}
