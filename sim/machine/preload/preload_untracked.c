/* Functions that can block inside glibc without announcing it. On return, the thread waits for its turn again. */
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/uio.h>
#include <unistd.h>

#include "sim/machine/preload/preload_log_files.h"
#include "sim/machine/preload/preload_reports.h"
#include "sim/machine/preload/preload_spin.h"
#include "sim/machine/preload/preload_syslog.h"
#include "sim/machine/preload/preload_thread.h"
#include "sim/machine/syscalls/common/file_journal.h"

#define THEN_REACQUIRE_TURN(call)                \
	({                                       \
		__typeof__(call) result_ = call; \
		reacquire_turn();                \
		result_;                         \
	})

/* ---- streams ---- */

EXPORT char *fgets(char *restrict text, int size, FILE *restrict file)
{
	return THEN_REACQUIRE_TURN(REAL(fgets)(text, size, file));
}

EXPORT size_t fread(void *restrict bytes, size_t size, size_t count, FILE *restrict file)
{
	return THEN_REACQUIRE_TURN(REAL(fread)(bytes, size, count, file));
}

EXPORT ssize_t getline(char **restrict line, size_t *restrict capacity, FILE *restrict file)
{
	return THEN_REACQUIRE_TURN(REAL(getline)(line, capacity, file));
}

EXPORT ssize_t getdelim(char **restrict line, size_t *restrict capacity, int end, FILE *restrict file)
{
	return THEN_REACQUIRE_TURN(REAL(getdelim)(line, capacity, end, file));
}

EXPORT int fgetc(FILE *file)
{
	return THEN_REACQUIRE_TURN(REAL(fgetc)(file));
}

#undef getc
EXPORT int getc(FILE *file)
{
	return THEN_REACQUIRE_TURN(REAL(getc)(file));
}

#undef getchar
EXPORT int getchar(void)
{
	return THEN_REACQUIRE_TURN(REAL(getchar)());
}

EXPORT int vfscanf(FILE *restrict file, const char *restrict format, va_list ap)
{
	return THEN_REACQUIRE_TURN(REAL(vfscanf)(file, format, ap));
}

/* ---- children that glibc waits for ---- */

EXPORT int system(const char *command)
{
	count_spawn();
	return THEN_REACQUIRE_TURN(REAL(system)(command));
}

EXPORT int pclose(FILE *file)
{
	return THEN_REACQUIRE_TURN(REAL(pclose)(file));
}

/* ---- signals, locks and full pipes ---- */

EXPORT int pause(void)
{
	return THEN_REACQUIRE_TURN(REAL(pause)());
}

EXPORT int sigsuspend(const sigset_t *mask)
{
	sigset_t copy = *mask;

	if (page)
		sigdelset(&copy, PRELOAD_SIGNAL);
	return THEN_REACQUIRE_TURN(REAL(sigsuspend)(&copy));
}

EXPORT int flock(int fd, int operation)
{
	if (file_journal && operation & LOCK_EX)
		(void)journal_note_descriptor(fd, USE_CLAIM);
	return THEN_REACQUIRE_TURN(REAL(flock)(fd, operation));
}

EXPORT int lockf(int fd, int operation, off_t size)
{
	if (file_journal)
		(void)journal_note_descriptor(fd, USE_CLAIM);
	return THEN_REACQUIRE_TURN(REAL(lockf)(fd, operation, size));
}

EXPORT int pthread_barrier_wait(pthread_barrier_t *barrier)
{
	return THEN_REACQUIRE_TURN(REAL(pthread_barrier_wait)(barrier));
}

EXPORT int pthread_rwlock_rdlock(pthread_rwlock_t *lock)
{
	return THEN_REACQUIRE_TURN(REAL(pthread_rwlock_rdlock)(lock));
}

EXPORT int pthread_rwlock_wrlock(pthread_rwlock_t *lock)
{
	return THEN_REACQUIRE_TURN(REAL(pthread_rwlock_wrlock)(lock));
}

EXPORT ssize_t write(int fd, const void *bytes, size_t size)
{
	const struct iovec part = {(void *)bytes, size};
	const ssize_t written =
		is_log_socket(fd) ? write_log_message(fd, &part, 1)
				  : report_if_written(fd, copy_if_logged(fd, &part, REAL(write)(fd, bytes, size)));

	return spin_count_transfer("write", THEN_REACQUIRE_TURN(written));
}

EXPORT ssize_t writev(int fd, const struct iovec *iov, int count)
{
	const ssize_t written =
		is_log_socket(fd) ? write_log_message(fd, iov, count)
				  : report_if_written(fd, copy_if_logged(fd, iov, REAL(writev)(fd, iov, count)));

	return spin_count_transfer("writev", THEN_REACQUIRE_TURN(written));
}
