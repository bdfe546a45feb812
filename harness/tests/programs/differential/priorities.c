/* Nice values, scheduling policies, the arguments of flushes, and the timestamps of System V IPC. */
#include "frame.h"

#include <sched.h>
#include <sys/msg.h>
#include <sys/resource.h>
#include <sys/sem.h>
#include <sys/shm.h>

#define LEVEL(level) (&(struct sched_param){level})
#define NO_PID 4000000

CASE(nice_values)
{
	SHOW(setpriority(9, 0, 19));
	SHOW(setpriority(PRIO_PROCESS, NO_PID, 19));
	SHOW(setpriority(PRIO_PROCESS, 0, 100));
	SHOW(getpriority(PRIO_PROCESS, 0));
	reap(CHILD(SHOW(getpriority(PRIO_PROCESS, 0)); fflush(stdout)));
}

CASE(policies)
{
	struct sched_param level = {7};

	SHOW(sched_setscheduler(0, 77, LEVEL(0)));
	SHOW(sched_setscheduler(0, SCHED_RR, LEVEL(500)));
	SHOW(sched_setscheduler(0, SCHED_RR, LEVEL(0)));
	SHOW(sched_setscheduler(0, SCHED_OTHER, LEVEL(1)));
	SHOW(sched_setscheduler(NO_PID, SCHED_OTHER, LEVEL(0)));
	SHOW(RAW(sched_setscheduler, 0, SCHED_OTHER, NULL));
	SHOW(RAW(sched_setattr, 0, NULL, 0));
	SHOW(sched_setparam(0, LEVEL(1)));
	SHOW(sched_setscheduler(0, SCHED_IDLE | SCHED_RESET_ON_FORK, LEVEL(0)));
	SHOW(sched_getscheduler(0));
	SHOW(sched_getparam(0, &level));
	SHOW(level.sched_priority);
}

CASE(flushes)
{
	int ends[2], file = open("file", O_CREAT | O_RDWR, 0600);

	SHOW(pipe(ends));
	SHOW(sync_file_range(CLOSED_FD, 0, 0, SYNC_FILE_RANGE_WRITE));
	SHOW(sync_file_range(ends[1], 0, 0, SYNC_FILE_RANGE_WRITE));
	SHOW(sync_file_range(file, -1, 0, SYNC_FILE_RANGE_WRITE));
	SHOW(sync_file_range(file, 0, 0, 64));
	SHOW(sync_file_range(file, 0, 0, SYNC_FILE_RANGE_WRITE));
	SHOW(syncfs(CLOSED_FD));
	SHOW(fsync(ends[1]));
	SHOW(fsync(open("file", O_PATH)));
}

static bool is_now(time_t seconds)
{
	return labs(time(NULL) - seconds) < 10;
}

CASE(ipc_timestamps)
{
	const int queue = msgget(IPC_PRIVATE, 0600), set = semget(IPC_PRIVATE, 1, 0600);
	const int segment = shmget(IPC_PRIVATE, 1, 0600);
	struct msqid_ds of_queue;
	struct semid_ds of_set;
	struct shmid_ds of_segment;

	SHOW(msgsnd(queue, (long[]){1, 0}, 1, 0));
	SHOW(semop(set, &(struct sembuf){0, 1, 0}, 1));
	SHOW(shmdt(shmat(segment, NULL, 0)));
	SHOW(msgctl(queue, IPC_STAT, &of_queue) | msgctl(queue, IPC_RMID, NULL));
	SHOW(semctl(set, 0, IPC_STAT, &of_set) | semctl(set, 0, IPC_RMID));
	SHOW(shmctl(segment, IPC_STAT, &of_segment) | shmctl(segment, IPC_RMID, NULL));
	SHOW(is_now(of_queue.msg_ctime) && is_now(of_queue.msg_stime) && !of_queue.msg_rtime);
	SHOW(is_now(of_set.sem_ctime) && is_now(of_set.sem_otime));
	SHOW(is_now(of_segment.shm_ctime) && is_now(of_segment.shm_atime) && is_now(of_segment.shm_dtime));
}
