#include "sim/machine/syscalls/futexes.h"

#include <errno.h>
#include <linux/futex.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/signals.h"

#define IS_SHARED (1ull << 63)

/* Where other processes have it, too, its place in the page is all that is the same. */
static uint64_t key_of(uint64_t address, bool is_private)
{
	return is_private ? address : (address & 4095) | IS_SHARED;
}

static struct shared_thread *first_at(uint64_t key, uint32_t bits)
{
	struct shared_thread *first = NULL;

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (thread->futex != key || thread->is_woken || thread->node != node ||
		    !(thread->futex_bits & bits) || (!(key & IS_SHARED) && thread->pid != me()->pid))
			continue;
		if (atomic_load(&thread->state) == THREAD_BLOCKED &&
		    (!first || thread->futex_order < first->futex_order))
			first = thread;
	}
	return first;
}

/* Too many are woken of those that share one with others: they look at it, and wait again. */
long futex_wake(uint64_t address, bool is_private, uint32_t bits, uint32_t most)
{
	struct shared_thread *thread;
	uint32_t woken = 0;

	while (woken < most && (thread = first_at(key_of(address, is_private), bits))) {
		thread->is_woken = 1;
		woken += is_private || thread->pid == me()->pid;
	}
	return (long)woken;
}

static long wait_at(ucontext_t *context, long number, volatile uint32_t *word, bool is_private, uint32_t value,
		    uint32_t bits, uint64_t until_ns)
{
	struct shared_thread *thread = me();
	enum wait_end end;

	if (*word != value)
		return -EAGAIN;
	thread->is_woken = 0;
	thread->futex_bits = bits;
	thread->futex_order = ++shared->futex_orders;
	thread->futex = key_of((uint64_t)word, is_private);
	/* votesim's own corosync wakes by the kernel, which nobody hears: the value tells. */
	end = AWAIT(thread->is_woken || (!is_private && *word != value), until_ns,
		    is_private ? WAIT_FUTEX : WAIT_SHARED_FUTEX, "for another thread");
	thread->futex = 0;
	return end == WAIT_OVER ? 0 : end == WAIT_LATE ? -ETIMEDOUT : ended_by_signal(context, number);
}

/* The kernel hands these over; until then they are tried again. */
static long lock_pi(volatile uint32_t *word, int operation, uint64_t until_ns)
{
	long got;

	while ((got = K(futex, word, FUTEX_TRYLOCK_PI | (operation & FUTEX_PRIVATE_FLAG))) == -EAGAIN) {
		if (now_ns() >= until_ns)
			return -ETIMEDOUT;
		give_turn(after_ns(100000) < until_ns ? after_ns(100000) : until_ns, WAIT_TIME, "for another thread");
	}
	return got;
}

long answer_futex(ucontext_t *context, long number, const long with[6])
{
	volatile uint32_t *word = (void *)with[0];
	int operation = (int)with[1], command = operation & FUTEX_CMD_MASK;
	uint32_t value = (uint32_t)with[2];
	const struct __kernel_timespec *time = (void *)with[3];
	int clock = operation & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
	bool is_private = operation & FUTEX_PRIVATE_FLAG;

	switch (command) {
	case FUTEX_WAIT:
		return wait_at(context, number, word, is_private, value, ALL_BITS,
			       time ? after_ns(ns_of(time)) : SHARED_NEVER);
	case FUTEX_WAIT_BITSET:
		return wait_at(context, number, word, is_private, value, (uint32_t)with[5],
			       time ? moment_ns(clock, time) : SHARED_NEVER);
	case FUTEX_WAKE:
		return futex_wake((uint64_t)word, is_private, ALL_BITS, value);
	case FUTEX_WAKE_BITSET:
		return futex_wake((uint64_t)word, is_private, (uint32_t)with[5], value);
	case FUTEX_CMP_REQUEUE:
		if (*word != (uint32_t)with[5])
			return -EAGAIN;
		/* fall through */
	case FUTEX_REQUEUE: /* all look again */
		return futex_wake((uint64_t)word, is_private, ALL_BITS, UINT32_MAX);
	case FUTEX_WAKE_OP:
		kernel_call(SYS_futex, with[0], with[1], 0, 0, with[4], with[5]);
		return futex_wake((uint64_t)word, is_private, ALL_BITS, UINT32_MAX) +
		       futex_wake((uint64_t)with[4], is_private, ALL_BITS, UINT32_MAX);
	case FUTEX_LOCK_PI:
		return lock_pi(word, operation, time ? moment_ns(CLOCK_REALTIME, time) : SHARED_NEVER);
	case FUTEX_LOCK_PI2:
		return lock_pi(word, operation, time ? moment_ns(clock, time) : SHARED_NEVER);
	default:
		return kernel_call(number, with[0], with[1], with[2], with[3], with[4], with[5]);
	}
}
