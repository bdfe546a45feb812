/* System V semaphores and message queues, and POSIX message queues. Each call is retried without blocking. */
#include <errno.h>
#include <sys/sem.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/job_control.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/user_memory.h"

#define SEMOPS_MAX 500u /* the kernel's default */

/* An id that has become invalid during the wait was removed. */
static long result_after_wait(enum wait_result outcome, long result)
{
	return outcome == WAIT_SIGNAL ? -EINTR : result == -EINVAL ? -EIDRM : result;
}

/* ---- semaphores ---- */

/* Not 0, and different for each thing that a thread can wait for. */
static uint64_t semaphore_key(long id, long index, bool for_zero)
{
	return (uint64_t)(uint32_t)id << 32 | (uint64_t)(uint16_t)index << 2 | (uint64_t)for_zero << 1 | 1;
}

/* The first operation that cannot proceed. Its flags decide whether the call waits. */
static const struct sembuf *blocked_operation(long id, const struct sembuf *operations, uint32_t count)
{
	for (uint32_t i = 0; i + 1 < count; i++) {
		long value = K(semctl, id, operations[i].sem_num, GETVAL);

		for (uint32_t before = 0; before < i; before++)
			if (operations[before].sem_num == operations[i].sem_num)
				value += operations[before].sem_op;
		if (operations[i].sem_op ? value + operations[i].sem_op < 0 : value != 0)
			return &operations[i];
	}
	return &operations[count - 1];
}

SYSCALL_HANDLER(sys_semop)
{
	const struct sembuf *operations = (const void *)args[1], *blocked;
	struct sembuf nonblocking[SEMOPS_MAX];
	uint32_t count = (uint32_t)args[2];
	enum wait_result outcome;
	uint64_t until_ns;
	long result = relative_deadline(number == SYS_semtimedop ? (const void *)args[3] : NULL, &until_ns);

	if (count > SEMOPS_MAX)
		return -E2BIG;
	if (!can_read(operations, count * sizeof *operations))
		return -EFAULT;
	if (result)
		return result;
	for (uint32_t i = 0; i < count; i++) {
		nonblocking[i] = operations[i];
		nonblocking[i].sem_flg |= IPC_NOWAIT;
	}
	result = K(semop, args[0], nonblocking, count);
	blocked = result == -EAGAIN ? blocked_operation(args[0], operations, count) : NULL;
	if (blocked && !(blocked->sem_flg & IPC_NOWAIT)) {
		clear_was_stopped();
		my_slot()->semaphore = semaphore_key(args[0], blocked->sem_num, !blocked->sem_op);
		outcome = AWAIT((result = K(semop, args[0], nonblocking, count)) != -EAGAIN ||
					INTERRUPTED_BY_STOP(result),
				until_ns, WAIT_ANYTHING, "for a semaphore");
		my_slot()->semaphore = 0;
		result = result_after_wait(outcome, result);
	}
	if (result == 0)
		wake_node();
	return ipc_times_after_call(number, args, result);
}

SYSCALL_HANDLER(sys_semctl)
{
	long result = pass_to_kernel(context, number, args);
	int command = (int)args[2];

	if (result < 0 || (command != GETNCNT && command != GETZCNT)) {
		wake_node();
		return ipc_times_after_call(number, args, result);
	}
	for (uint32_t i = 0; i < shared->slots_used; i++) { /* the kernel knows of no waiters */
		const struct shared_thread *thread = &shared->threads[i];

		result += thread->node == node && atomic_load(&thread->state) == THREAD_BLOCKED &&
			  thread->semaphore == semaphore_key(args[0], args[1], command == GETZCNT);
	}
	return result;
}

/* ---- message queues ---- */

static long try_message(long number, const long args[6])
{
	return number == SYS_msgrcv ? K(msgrcv, args[0], args[1], args[2], args[3], args[4] | IPC_NOWAIT)
				    : K(msgsnd, args[0], args[1], args[2], args[3] | IPC_NOWAIT);
}

SYSCALL_HANDLER(sys_message)
{
	const long copy_flag = 040000; /* MSG_COPY, which is invalid without IPC_NOWAIT */
	long flags = number == SYS_msgrcv ? args[4] : args[3], busy = number == SYS_msgrcv ? -ENOMSG : -EAGAIN,
	     result;
	enum wait_result outcome;

	if (number == SYS_msgrcv && flags & copy_flag)
		return pass_to_kernel(context, number, args);
	result = try_message(number, args);
	if (result == busy && !(flags & IPC_NOWAIT)) {
		outcome = AWAIT((result = try_message(number, args)) != busy, SHARED_NEVER, WAIT_ANYTHING,
				"for a message");
		result = result_after_wait(outcome, result);
	}
	if (result >= 0)
		wake_node();
	return ipc_times_after_call(number, args, result);
}

SYSCALL_HANDLER(sys_msgctl)
{
	wake_node();
	return ipc_times_after_call(number, args, pass_to_kernel(context, number, args));
}

SYSCALL_HANDLER(sys_mq_message)
{
	const struct __kernel_timespec past = {0};
	enum wait_result outcome;
	uint64_t until_ns;
	long result = absolute_deadline(CLOCK_REALTIME, (const void *)args[4], &until_ns);

	if (result)
		return result;
	outcome = AWAIT((result = kernel_call(number, args[0], args[1], args[2], args[3], (long)&past, 0)) !=
				-ETIMEDOUT,
			until_ns, WAIT_ANYTHING, "for a message");
	if (result >= 0)
		wake_node();
	return outcome == WAIT_SIGNAL ? restart_or_eintr(context, number) : result;
}

SYSCALL_HANDLER(sys_mq_notify)
{
	shared->usage[node].uses_sigio = 1;
	return pass_to_kernel(context, number, args);
}
