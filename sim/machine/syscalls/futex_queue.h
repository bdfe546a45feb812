/*
 * The wait queues of futexes. They are kept in the thread slots instead of the kernel, so that the wake-up order is
 * deterministic and timeouts use virtual time. A queue is identified by a key.
 */
#ifndef SIM_MACHINE_SYSCALLS_FUTEX_QUEUE_H
#define SIM_MACHINE_SYSCALLS_FUTEX_QUEUE_H

#include "sim/machine/syscalls/turn.h"

struct futex {
	volatile uint32_t *word;
	uint64_t key;
};

/* Returns 0, -EINVAL or -EFAULT. As in the kernel, the memory of a private futex need not exist. */
long find_futex(long address, bool is_private, struct futex *futex);

/* Appends the caller to the queues of these futexes, until it calls futex_dequeue(). */
void futex_enqueue(const struct futex *futexes, uint32_t count, uint32_t bits);
void futex_dequeue(void);
/* How a thread waits for that futex. */
enum wait_kind futex_wait_kind(const struct futex *futex);

/* The longest waiter that has one of the bits; NULL: there is none. */
struct shared_thread *futex_first_waiter(const struct futex *futex, uint32_t bits);
/* These two return the number of threads. */
long futex_wake(const struct futex *futex, uint32_t bits, long max_count);
long futex_requeue(const struct futex *from, const struct futex *to, long max_count);
/* Wakes all waiters of both kinds, as after CLONE_CHILD_CLEARTID. */
void futex_wake_address(uint64_t address);

/* ---- futex_pi.c ---- */

long futex_lock_pi(ucontext_t *context, const struct futex *futex, uint64_t until_ns);
long futex_trylock_pi(const struct futex *futex);
long futex_unlock_pi(const struct futex *futex);
/* Moves waiters of FUTEX_WAIT_REQUEUE_PI to the lock `to`; the first one gets it if it is free. */
long futex_requeue_pi(const struct futex *from, const struct futex *to, long max_count);
long futex_wait_requeue_pi(ucontext_t *context, const struct futex *futex, uint32_t value, const struct futex *lock,
			   uint64_t until_ns);

#endif
