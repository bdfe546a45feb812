/* Priority-inheritance futexes: locks whose word holds the owner's thread id. All threads have one priority here. */
#include <errno.h>
#include <linux/futex.h>

#include "sim/machine/syscalls/futex_queue.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/user_memory.h"

static bool is_writable(const struct futex *futex)
{
	return can_write((void *)futex->word, sizeof *futex->word);
}

static uint32_t owner_of(const struct futex *futex)
{
	return *futex->word & FUTEX_TID_MASK;
}

/* The kernel frees a robust lock when its owner exits, and marks it with FUTEX_OWNER_DIED. */
static bool take_if_free(const struct futex *futex, uint32_t tid)
{
	if (owner_of(futex))
		return false;
	*futex->word = tid | (*futex->word & (FUTEX_OWNER_DIED | FUTEX_WAITERS));
	return true;
}

long futex_trylock_pi(const struct futex *futex)
{
	if (!is_writable(futex))
		return -EFAULT;
	if (owner_of(futex) == my_slot()->tid)
		return -EDEADLK;
	if (take_if_free(futex, my_slot()->tid))
		return 0;
	*futex->word |= FUTEX_WAITERS;
	return K(sched_getscheduler, owner_of(futex)) == -ESRCH ? -ESRCH : -EAGAIN;
}

long futex_lock_pi(ucontext_t *context, const struct futex *futex, uint64_t until_ns)
{
	long result = futex_trylock_pi(futex);
	enum wait_result outcome;

	if (result != -EAGAIN)
		return result;
	futex_enqueue(futex, 1, ALL_BITS);
	outcome = AWAIT(my_slot()->is_woken || take_if_free(futex, my_slot()->tid), until_ns, futex_wait_kind(futex),
			"for another thread");
	futex_dequeue();
	return outcome == WAIT_READY ? 0 : outcome == WAIT_TIMEOUT ? -ETIMEDOUT : restart_call(context, SYS_futex);
}

long futex_unlock_pi(const struct futex *futex)
{
	struct shared_thread *next = futex_first_waiter(futex, ALL_BITS);

	if (!can_read((void *)futex->word, sizeof *futex->word))
		return -EFAULT;
	if (owner_of(futex) != my_slot()->tid)
		return -EPERM;
	if (!is_writable(futex))
		return -EFAULT;
	*futex->word = next ? next->tid | FUTEX_WAITERS : 0;
	if (next)
		next->is_woken = 1;
	return 0;
}

long futex_requeue_pi(const struct futex *from, const struct futex *to, long max_count)
{
	struct shared_thread *first = futex_first_waiter(from, ALL_BITS);
	long woken = 0, moved;

	if (from->key == to->key || (first && !first->awaits_requeue))
		return -EINVAL;
	if (!is_writable(to))
		return -EFAULT;
	if (first && take_if_free(to, first->tid))
		woken = first->is_woken = 1;
	moved = futex_requeue(from, to, max_count + 1 - woken);
	if (moved)
		*to->word |= FUTEX_WAITERS;
	return woken + moved;
}

long futex_wait_requeue_pi(ucontext_t *context, const struct futex *futex, uint32_t value, const struct futex *lock,
			   uint64_t until_ns)
{
	enum wait_result outcome;
	bool was_requeued;

	if (futex->key == lock->key)
		return -EINVAL;
	if (!is_writable(lock) || !can_read((void *)futex->word, sizeof value))
		return -EFAULT;
	if (*futex->word != value)
		return -EAGAIN;
	futex_enqueue(futex, 1, ALL_BITS);
	my_slot()->awaits_requeue = 1;
	outcome = AWAIT(my_slot()->is_woken || (my_slot()->futex == lock->key && take_if_free(lock, my_slot()->tid)),
			until_ns, futex_wait_kind(futex), "for another thread");
	my_slot()->awaits_requeue = 0;
	was_requeued = my_slot()->futex == lock->key;
	futex_dequeue();
	if (outcome == WAIT_READY)
		return owner_of(lock) == my_slot()->tid ? 0 : -EAGAIN;
	return outcome == WAIT_TIMEOUT ? -ETIMEDOUT : was_requeued ? -EAGAIN : restart_call(context, SYS_futex);
}
