/* The timestamps of System V IPC objects, in the node's time of day. They share the table of file_times.c. */
#include <linux/ipc.h>
#include <linux/msg.h>
#include <linux/sem.h>
#include <linux/shm.h>

#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/turn.h"

#define IPC_DEVICE (1ull << 63) /* no file has such a device number */
#define ANY_SEGMENT 0           /* shmdt() does not name one */

enum ipc_stamp {
	QUEUE_CHANGED,
	QUEUE_SENT,
	QUEUE_RECEIVED,
	SEMAPHORES_CHANGED,
	SEMAPHORES_USED,
	SEGMENT_CHANGED,
	SEGMENT_ATTACHED,
	SEGMENT_DETACHED,
	STAMP_COUNT
};

static uint64_t device_of(enum ipc_stamp stamp)
{
	return IPC_DEVICE + (uint64_t)node * STAMP_COUNT + stamp;
}

static void record(enum ipc_stamp stamp, long id)
{
	file_changed(device_of(stamp), (uint32_t)id);
}

/* 0 means never, and stays. The kernel also attaches and detaches at fork() and exit, which is not recorded. */
static void replace(long *seconds, enum ipc_stamp stamp, long id)
{
	if (*seconds)
		*seconds = (long)(file_change_ns(device_of(stamp), (uint32_t)id) / SECOND_NS);
}

static void after_queue_control(long id, int command, struct msqid64_ds *status)
{
	if (command == IPC_SET)
		record(QUEUE_CHANGED, id);
	if (command != IPC_STAT && command != MSG_STAT && command != MSG_STAT_ANY)
		return;
	replace(&status->msg_ctime, QUEUE_CHANGED, id);
	replace(&status->msg_stime, QUEUE_SENT, id);
	replace(&status->msg_rtime, QUEUE_RECEIVED, id);
}

static void after_semaphore_control(long id, int command, struct semid64_ds *status)
{
	if (command == IPC_SET || command == SETVAL || command == SETALL)
		record(SEMAPHORES_CHANGED, id);
	if (command != IPC_STAT && command != SEM_STAT && command != SEM_STAT_ANY)
		return;
	replace((long *)&status->sem_ctime, SEMAPHORES_CHANGED, id);
	replace((long *)&status->sem_otime, SEMAPHORES_USED, id);
}

static void after_segment_control(long id, int command, struct shmid64_ds *status)
{
	if (command == IPC_SET)
		record(SEGMENT_CHANGED, id);
	if (command != IPC_STAT && command != SHM_STAT && command != SHM_STAT_ANY)
		return;
	replace(&status->shm_ctime, SEGMENT_CHANGED, id);
	replace(&status->shm_atime, SEGMENT_ATTACHED, id);
	replace(&status->shm_dtime, SEGMENT_DETACHED, ANY_SEGMENT);
}

/* A command that takes an index, such as MSG_STAT, returns the id. */
long ipc_times_after_call(long number, const long args[6], long result)
{
	const long id = result > 0 ? result : args[0];

	if (result < 0)
		return result;
	if (number == SYS_msgctl)
		after_queue_control(id, (int)args[1], (void *)args[2]);
	else if (number == SYS_semctl)
		after_semaphore_control(id, (int)args[2], (void *)args[3]);
	else if (number == SYS_shmctl)
		after_segment_control(id, (int)args[1], (void *)args[2]);
	else if (number == SYS_msgsnd || number == SYS_msgrcv)
		record(number == SYS_msgsnd ? QUEUE_SENT : QUEUE_RECEIVED, args[0]);
	else if (number == SYS_semop || number == SYS_semtimedop)
		record(SEMAPHORES_USED, args[0]);
	else if (number == SYS_shmat)
		record(SEGMENT_ATTACHED, args[0]);
	else if (number == SYS_shmdt)
		record(SEGMENT_DETACHED, ANY_SEGMENT);
	return result;
}

/* msgget(), semget() and shmget(). */
SYSCALL_HANDLER(sys_ipc_get)
{
	const bool existed = (int)args[0] != IPC_PRIVATE && kernel_call(number, args[0], 0, 0, 0, 0, 0) >= 0;
	const long id = pass_to_kernel(context, number, args);

	if (id >= 0 && !existed)
		record(number == SYS_msgget   ? QUEUE_CHANGED
		       : number == SYS_semget ? SEMAPHORES_CHANGED
					      : SEGMENT_CHANGED,
		       id);
	return id;
}

SYSCALL_HANDLER(sys_shmctl)
{
	return ipc_times_after_call(number, args, pass_to_kernel(context, number, args));
}
