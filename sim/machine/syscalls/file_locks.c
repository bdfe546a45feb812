/* flock(2) and the record locks of fcntl(2). The kernel keeps the locks; a thread that waits for one retries. */
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/wakeups.h"

#define DEADLOCK_STEPS_MAX 10 /* as in the kernel */

SYSCALL_HANDLER(sys_flock)
{
	long result = 0;
	enum wait_result outcome;

	wake_node(); /* even a conversion that fails releases the old lock */
	outcome = AWAIT((result = K(flock, args[0], args[1] | LOCK_NB)) != -EAGAIN,
			args[1] & LOCK_NB ? 0 : SHARED_NEVER, lock_wait_kind(), "for a file lock");
	wake_node();
	return outcome == WAIT_SIGNAL ? restart_or_eintr(context, number) : result;
}

/* The process for whose lock that one waits; 0: none. */
static uint32_t awaited_owner(uint32_t pid)
{
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		const struct shared_thread *thread = &shared->threads[i];

		if (thread->node == node && thread->pid == pid && thread->lock_owner &&
		    atomic_load(&thread->state) == THREAD_BLOCKED)
			return thread->lock_owner;
	}
	return 0;
}

/* The kernel knows of no waiters, so deadlocks are found here. */
static long try_record_lock(const long args[6])
{
	long result = K(fcntl, args[0], (int)args[1] == F_SETLKW ? F_SETLK : F_OFD_SETLK, args[2]);
	struct flock conflict;
	uint32_t owner;

	my_slot()->lock_owner = 0;
	if (result != -EAGAIN || (int)args[1] != F_SETLKW)
		return result;
	conflict = *(const struct flock *)args[2];
	if (K(fcntl, args[0], F_GETLK, &conflict) != 0 || conflict.l_pid <= 0)
		return result;
	owner = (uint32_t)conflict.l_pid;
	for (int i = 0; i < DEADLOCK_STEPS_MAX && owner && owner != my_slot()->pid; i++)
		owner = awaited_owner(owner);
	if (owner == my_slot()->pid)
		return -EDEADLK;
	my_slot()->lock_owner = (uint32_t)conflict.l_pid;
	return result;
}

/* A waiter in the cycle may have been woken, and be about to get its lock. So all of them retry first. */
static long try_or_confirm_deadlock(const long args[6])
{
	long result = try_record_lock(args);

	if (result != -EDEADLK)
		return result;
	yield_turn(after_ns(1), WAIT_TIME, "for a file lock");
	return try_record_lock(args);
}

long await_record_lock(ucontext_t *context, const long args[6])
{
	long result = 0;
	enum wait_result outcome = AWAIT((result = try_or_confirm_deadlock(args)) != -EAGAIN, SHARED_NEVER,
					 lock_wait_kind(), "for a file lock");

	my_slot()->lock_owner = 0;
	wake_node();
	return outcome == WAIT_SIGNAL ? restart_or_eintr(context, SYS_fcntl) : result;
}
