/*
 * futex(2), on which the locks of all C libraries and language runtimes are built. The wait queues are kept in the
 * thread slots instead of the kernel, so that the wake-up order is deterministic and timeouts use virtual time.
 */
#include "sim/machine/syscalls/handlers.h"

#include <errno.h>
#include <linux/futex.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/signals.h"

#define IS_SHARED (1ull << 63)

/* A shared futex has a different address in each process; only its offset in the page is the same. */
static uint64_t futex_key(uint64_t address, bool is_private)
{
	return is_private ? address : (address & 4095) | IS_SHARED;
}

static struct shared_thread *first_waiter(uint64_t key, uint32_t bits)
{
	struct shared_thread *first = NULL;

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (thread->futex != key || thread->is_woken || thread->node != node ||
		    !(thread->futex_bits & bits) || (!(key & IS_SHARED) && thread->pid != my_slot()->pid))
			continue;
		if (atomic_load(&thread->state) == THREAD_BLOCKED &&
		    (!first || thread->futex_order < first->futex_order))
			first = thread;
	}
	return first;
}

/*
 * Shared keys can collide, so other processes' waiters do not count toward the limit. Spurious wake-ups are allowed.
 */
long futex_wake(uint64_t address, bool is_private, uint32_t bits, uint32_t max_count)
{
	struct shared_thread *thread;
	uint32_t woken = 0;

	while (woken < max_count && (thread = first_waiter(futex_key(address, is_private), bits))) {
		thread->is_woken = 1;
		woken += is_private || thread->pid == my_slot()->pid;
	}
	return (long)woken;
}

static long futex_wait(ucontext_t *context, long number, volatile uint32_t *word, bool is_private, uint32_t value,
		       uint32_t bits, uint64_t until_ns)
{
	struct shared_thread *thread = my_slot();
	enum wait_result outcome;

	if (*word != value)
		return -EAGAIN;
	thread->is_woken = 0;
	thread->futex_bits = bits;
	thread->futex_order = ++shared->futex_orders;
	thread->futex = futex_key((uint64_t)word, is_private);
	/* votesim's corosync wakes waiters through the kernel, which we do not see: check the value too. */
	outcome = AWAIT(thread->is_woken || (!is_private && *word != value), until_ns,
			is_private ? WAIT_FUTEX : WAIT_SHARED_FUTEX, "for another thread");
	thread->futex = 0;
	return outcome == WAIT_READY ? 0 : outcome == WAIT_TIMEOUT ? -ETIMEDOUT : restart_or_eintr(context, number);
}

/* The kernel owns the state of priority-inheritance futexes, so poll with FUTEX_TRYLOCK_PI. */
static long lock_pi(volatile uint32_t *word, int operation, uint64_t until_ns)
{
	long result;

	while ((result = K(futex, word, FUTEX_TRYLOCK_PI | (operation & FUTEX_PRIVATE_FLAG))) == -EAGAIN) {
		if (now_ns() >= until_ns)
			return -ETIMEDOUT;
		yield_turn(after_ns(100000) < until_ns ? after_ns(100000) : until_ns, WAIT_TIME,
			   "for another thread");
	}
	return result;
}

long handle_futex(ucontext_t *context, long number, const long args[6])
{
	volatile uint32_t *word = (void *)args[0];
	int operation = (int)args[1], command = operation & FUTEX_CMD_MASK;
	uint32_t value = (uint32_t)args[2];
	const struct __kernel_timespec *time = (void *)args[3];
	int clock = operation & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
	bool is_private = operation & FUTEX_PRIVATE_FLAG;

	switch (command) {
	case FUTEX_WAIT:
		return futex_wait(context, number, word, is_private, value, ALL_BITS,
				  time ? after_ns(timespec_to_ns(time)) : SHARED_NEVER);
	case FUTEX_WAIT_BITSET:
		return futex_wait(context, number, word, is_private, value, (uint32_t)args[5],
				  time ? deadline_ns(clock, time) : SHARED_NEVER);
	case FUTEX_WAKE:
		return futex_wake((uint64_t)word, is_private, ALL_BITS, value);
	case FUTEX_WAKE_BITSET:
		return futex_wake((uint64_t)word, is_private, (uint32_t)args[5], value);
	case FUTEX_CMP_REQUEUE:
		if (*word != (uint32_t)args[5])
			return -EAGAIN;
		/* fall through */
	case FUTEX_REQUEUE: /* wake all instead of requeueing */
		return futex_wake((uint64_t)word, is_private, ALL_BITS, UINT32_MAX);
	case FUTEX_WAKE_OP:
		kernel_call(SYS_futex, args[0], args[1], 0, 0, args[4], args[5]);
		return futex_wake((uint64_t)word, is_private, ALL_BITS, UINT32_MAX) +
		       futex_wake((uint64_t)args[4], is_private, ALL_BITS, UINT32_MAX);
	case FUTEX_LOCK_PI:
		return lock_pi(word, operation, time ? deadline_ns(CLOCK_REALTIME, time) : SHARED_NEVER);
	case FUTEX_LOCK_PI2:
		return lock_pi(word, operation, time ? deadline_ns(clock, time) : SHARED_NEVER);
	default:
		return kernel_call(number, args[0], args[1], args[2], args[3], args[4], args[5]);
	}
}
