/* File locks and leases, semaphores, message queues and asynchronous I/O. */
#include "frame.h"

#include <linux/aio_abi.h>
#include <mqueue.h>
#include <semaphore.h>
#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/msg.h>
#include <sys/sem.h>

#define RANGE(type, start) (&(struct flock){.l_type = (type), .l_start = (start), .l_len = 1})
#define OPERATION(index, change, flags) (&(struct sembuf){index, change, flags})

static int open_file(void)
{
	return open("file", O_CREAT | O_RDWR, 0600);
}

CASE(whole_file_locks)
{
	int first = open_file(), second = open_file();

	SHOW(flock(CLOSED_FD, LOCK_EX));
	SHOW(flock(first, 0));
	SHOW(flock(first, LOCK_SH));
	SHOW(flock(second, LOCK_EX | LOCK_NB));
	SHOW_BLOCKED(flock(second, LOCK_EX), flock(first, LOCK_UN));
	WHEN_BLOCKED(close(second); pause());
	close(second);
	SHOW(flock(first, LOCK_EX));
}

CASE(record_locks)
{
	int fd = open_file(), other = open_file();
	pid_t child;

	catch_signal(SIGUSR1, 0);
	SHOW(fcntl(fd, F_SETLKW, bad));
	SHOW(fcntl(fd, F_SETLKW, RANGE(9, 0)));
	SHOW(fcntl(fd, F_SETLKW, RANGE(F_WRLCK, 0)));
	child = CHILD(fcntl(fd, F_SETLK, RANGE(F_WRLCK, 1)); _exit(fcntl(fd, F_SETLKW, RANGE(F_WRLCK, 0))));
	await_state(child, 'S');
	SHOW(fcntl(fd, F_SETLK, RANGE(F_RDLCK, 1)));
	SHOW(fcntl(fd, F_SETLKW, RANGE(F_WRLCK, 1)));
	fcntl(fd, F_SETLK, RANGE(F_UNLCK, 0));
	SHOW(reap(child));
	SHOW(fcntl(fd, F_OFD_SETLKW, RANGE(F_WRLCK, 5)));
	INTERRUPTED(fcntl(other, F_OFD_SETLKW, RANGE(F_RDLCK, 5)));
	SHOW_BLOCKED(fcntl(other, F_OFD_SETLKW, RANGE(F_RDLCK, 5)), fcntl(fd, F_OFD_SETLK, RANGE(F_UNLCK, 5)));
}

CASE(leases)
{
	int fd = open_file();
	pid_t child;

	sigprocmask(SIG_BLOCK, only(SIGIO), NULL);
	if (SHOW(fcntl(fd, F_SETLEASE, F_WRLCK)) != 0)
		return;
	child = CHILD(_exit(open("file", O_RDONLY) < 0));
	SHOW(sigtimedwait(only(SIGIO), NULL, TIME(10, 0)));
	SHOW(waitpid(child, NULL, WNOHANG));
	SHOW(fcntl(fd, F_SETLEASE, F_UNLCK));
	SHOW(reap(child));
}

CASE(system_v_semaphores)
{
	int id = semget(IPC_PRIVATE, 2, 0600);
	struct sembuf many[100];
	pid_t child;

	catch_signal(SIGUSR1, SA_RESTART);
	SHOW(semop(id, bad, 1));
	SHOW(semop(id, many, 0));
	SHOW(RAW(semop, id, read_only, 100000));
	SHOW(semop(id, OPERATION(2, 1, 0), 1));
	SHOW(semop(id, OPERATION(0, -1, IPC_NOWAIT), 1));
	SHOW(semtimedop(id, OPERATION(0, -1, 0), 1, TIME(0, MS)));
	SHOW(semtimedop(id, OPERATION(0, -1, 0), 1, TIME(0, -1)));
	SHOW(semtimedop(id, OPERATION(0, -1, 0), 1, bad));
	for (int i = 0; i < 100; i++)
		many[i] = *OPERATION(1, 1, 0);
	SHOW(semop(id, many, 100));
	INTERRUPTED(semop(id, OPERATION(0, -1, 0), 1));
	SHOW_BLOCKED(semop(id, (struct sembuf[]){{1, -1, IPC_NOWAIT}, {0, -1, 0}}, 2), semctl(id, 0, SETVAL, 1));
	child = CHILD(SHOW(semop(id, OPERATION(1, 0, 0), 1)));
	await_state(child, 'S');
	SHOW(semctl(id, 1, GETZCNT) * 10 + semctl(id, 1, GETNCNT));
	semctl(id, 0, IPC_RMID);
	reap(child);
	SHOW(semop(id, OPERATION(0, 1, 0), 1));
}

CASE(system_v_messages)
{
	int id = msgget(IPC_PRIVATE, 0600);
	struct {
		long type;
		char text[4096];
	} message = {2, ""};

	catch_signal(SIGUSR1, SA_RESTART);
	SHOW(msgsnd(id, bad, 1, 0));
	SHOW(msgrcv(id, &message, 1, 0, IPC_NOWAIT));
	SHOW(msgrcv(id, &message, 1, 0, MSG_COPY));
	INTERRUPTED(msgrcv(id, &message, 1, 0, 0));
	SHOW_BLOCKED(msgrcv(id, &message, 9, 2, 0), msgsnd(id, &message, 5, 0));
	while (msgsnd(id, &message, sizeof message.text, IPC_NOWAIT) == 0)
		;
	SHOW(msgrcv(id, &message, 1, 0, 0));
	SHOW_BLOCKED(msgsnd(id, &message, sizeof message.text, 0), msgrcv(id, &message, sizeof message.text, 0, 0));
	SHOW_BLOCKED(msgrcv(id, &message, 1, 7, 0), msgctl(id, IPC_RMID, NULL));
}

CASE(posix_semaphores)
{
	sem_t *semaphore = shared_page();

	catch_signal(SIGUSR1, 0);
	sem_init(semaphore, 1, 0);
	SHOW(sem_trywait(semaphore));
	SHOW(sem_timedwait(semaphore, in_ms(CLOCK_REALTIME, 2)));
	SHOW(sem_clockwait(semaphore, CLOCK_MONOTONIC, in_ms(CLOCK_MONOTONIC, 2)));
	INTERRUPTED(sem_wait(semaphore));
	SHOW_BLOCKED(sem_wait(semaphore), sem_post(semaphore));
}

CASE(posix_messages)
{
	char name[32], text[8];
	mqd_t queue;

	snprintf(name, sizeof name, "/differential-%d", getpid());
	queue = mq_open(name, O_CREAT | O_EXCL | O_RDWR, 0600, &(struct mq_attr){.mq_maxmsg = 1, .mq_msgsize = 8});
	mq_unlink(name);
	catch_signal(SIGUSR1, 0);
	SHOW(mq_receive(queue, text, 1, NULL));
	SHOW(mq_timedreceive(queue, text, 8, NULL, bad));
	SHOW(mq_timedreceive(queue, text, 8, NULL, TIME(0, -1)));
	SHOW(mq_timedreceive(queue, text, 8, NULL, in_ms(CLOCK_REALTIME, 2)));
	INTERRUPTED(mq_receive(queue, text, 8, NULL));
	SHOW_BLOCKED(mq_receive(queue, text, 8, NULL), mq_send(queue, "abc", 3, 0));
	mq_notify(queue, &(struct sigevent){.sigev_signo = SIGUSR1});
	SHOW_BLOCKED(usleep(LONG_MS * 1000), mq_send(queue, "abc", 3, 0));
	SHOW(mq_timedsend(queue, "x", 1, 0, in_ms(CLOCK_REALTIME, 2)));
	SHOW_BLOCKED(mq_send(queue, "x", 1, 0), mq_receive(queue, text, 8, NULL));
}

static aio_context_t context;
static struct io_event events[4];

static void *await_two_events(void *unused)
{
	SHOW(RAW(io_getevents, context, 2, 4, events, TIME(100, 0)));
	return unused;
}

CASE(asynchronous_io)
{
	static _Alignas(4096) char block[4096];
	int done = eventfd(0, 0);
	struct iocb request = {.aio_lio_opcode = IOCB_CMD_PWRITE,
			       .aio_fildes = (uint32_t)open_file(),
			       .aio_buf = (uintptr_t)block,
			       .aio_nbytes = sizeof block,
			       .aio_flags = IOCB_FLAG_RESFD,
			       .aio_resfd = (uint32_t)done};
	struct iocb *list[] = {&request, bad};
	int64_t start = clock_ns(CLOCK_MONOTONIC);
	pthread_t thread;
	eventfd_t count;

	fcntl((int)request.aio_fildes, F_SETFL, O_DIRECT);
	catch_signal(SIGUSR1, 0);
	SHOW(RAW(io_setup, 8, &context));
	SHOW(RAW(io_submit, 0, 1, list));
	SHOW(RAW(io_submit, context, -1, list));
	SHOW(RAW(io_submit, context, 1, bad));
	SHOW(RAW(io_getevents, 0, 1, 1, events));
	SHOW(RAW(io_getevents, context, 2, 1, events));
	SHOW(RAW(io_getevents, context, 1, 1, events, bad));
	SHOW(RAW(io_getevents, context, 1, 1, events, TIME(0, MS)));
	INTERRUPTED(RAW(io_getevents, context, 1, 1, events));
	pthread_create(&thread, NULL, await_two_events, NULL);
	usleep(2000);
	SHOW(RAW(io_submit, context, 2, list));
	SHOW(eventfd_read(done, &count));
	usleep(2000);
	RAW(io_submit, context, 1, list);
	pthread_join(thread, NULL);
	SHOW(events[0].res + events[1].res);
	SHOW(clock_ns(CLOCK_MONOTONIC) - start < 50000 * MS);
	SHOW(RAW(io_destroy, context));
}
