/*
 * Semaphores, mutexes and condition variables, with timeouts in virtual time. This depends on glibc's internal
 * layouts.
 */
#include <errno.h>
#include <limits.h>
#include <linux/futex.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/machine/preload/preload_thread.h"

#define RETRY_NS 1000000ull /* for locks that can only be polled */

/*
 * A woken thread must not acquire the lock before it has its turn, or the winner would depend on the host's
 * scheduler. So we wait on glibc's futex words ourselves, and acquire afterwards.
 */
static int futex_wait(void *word, uint32_t value, bool is_shared)
{
	return REAL(syscall)(SYS_futex, word, FUTEX_WAIT | (is_shared ? 0 : FUTEX_PRIVATE_FLAG), value, NULL, NULL,
			     0) < 0
		       ? errno
		       : 0;
}

/* ---- semaphores: glibc keeps the value in the lower half of a word, and the waiter count in the upper ---- */

#if __SIZEOF_POINTER__ == 8

struct semaphore {
	_Atomic uint64_t value_and_waiters;
	int sharing; /* 0: private to the process */
};

static int wait_until_posted(sem_t *semaphore)
{
	struct semaphore *inner = (struct semaphore *)(void *)semaphore;
	uint32_t *value = (uint32_t *)(void *)semaphore + (__BYTE_ORDER == __BIG_ENDIAN);
	int error;

	atomic_fetch_add(&inner->value_and_waiters, 1ull << 32);
	error = futex_wait(value, 0, inner->sharing != 0);
	atomic_fetch_sub(&inner->value_and_waiters, 1ull << 32);
	return error;
}

#else

static int wait_until_posted(sem_t *semaphore)
{
	int error = REAL(sem_wait)(semaphore) ? errno : 0;

	if (!error)
		sem_post(semaphore);
	return error;
}

#endif

static int wait_for_semaphore(sem_t *semaphore, uint64_t until_ns)
{
	while (sem_trywait(semaphore) != 0) {
		struct preload_thread *thread = wait_begin(until_ns);
		int error = wait_until_posted(semaphore);

		if (wait_end(thread))
			error = ETIMEDOUT;
		if (error != EINTR && error != ETIMEDOUT)
			continue;
		if (sem_trywait(semaphore) == 0)
			return 0;
		errno = error;
		return -1;
	}
	return 0;
}

EXPORT int sem_clockwait(sem_t *semaphore, clockid_t clock, const struct timespec *time)
{
	if (!page || !is_valid_timespec(time))
		return REAL(sem_clockwait)(semaphore, clock, time);
	return wait_for_semaphore(semaphore, clock_to_virtual(clock, time));
}

EXPORT int sem_timedwait(sem_t *semaphore, const struct timespec *time)
{
	if (!page || !is_valid_timespec(time))
		return REAL(sem_timedwait)(semaphore, time);
	return wait_for_semaphore(semaphore, clock_to_virtual(CLOCK_REALTIME, time));
}

EXPORT int sem_wait(sem_t *semaphore)
{
	return page ? wait_for_semaphore(semaphore, PRELOAD_NEVER) : REAL(sem_wait)(semaphore);
}

/* ---- mutexes ---- */

/* 0 normal, 1 recursive, 2 error-checking, 3 adaptive. The others are robust or have a priority protocol. */
static bool is_simple(const pthread_mutex_t *mutex)
{
	return (mutex->__data.__kind & 127) <= 3;
}

/* The futex word is 0: unlocked, 1: locked, 2: locked with possible waiters. */
static int wait_for_lock(pthread_mutex_t *mutex)
{
	_Atomic int *word = (_Atomic int *)(void *)&mutex->__data.__lock;
	int result;

	do {
		struct preload_thread *thread = wait_begin(PRELOAD_NEVER);
		int locked = 1;

		if (atomic_compare_exchange_strong(word, &locked, 2) || locked == 2)
			futex_wait((void *)word, 2, mutex->__data.__kind & 128);
		wait_end(thread);
		result = pthread_mutex_trylock(mutex);
	} while (result == EBUSY);
	if (result == 0)
		atomic_store(word, 2);
	return result;
}

EXPORT int pthread_mutex_lock(pthread_mutex_t *mutex)
{
	int result;

	if (!page || !page->has_turns || !is_simple(mutex))
		return REAL(pthread_mutex_lock)(mutex);
	result = pthread_mutex_trylock(mutex);
	if (result != EBUSY)
		return result;
	if ((mutex->__data.__kind & 127) == PTHREAD_MUTEX_ERRORCHECK && mutex->__data.__owner == gettid())
		return EDEADLK;
	return wait_for_lock(mutex);
}

/* ---- condition variables: a sequence number that each signal or broadcast increments ---- */

static _Atomic uint32_t *sequence_of(pthread_cond_t *condition)
{
	return (_Atomic uint32_t *)(void *)condition;
}

/* The flags that pthread_cond_init() stored. */
static bool is_shared(const pthread_cond_t *condition)
{
	return condition->__data.__wrefs & 1;
}

static clockid_t clock_of(const pthread_cond_t *condition)
{
	return condition->__data.__wrefs & 2 ? CLOCK_MONOTONIC : CLOCK_REALTIME;
}

static int wake_waiters(pthread_cond_t *condition, int max_count)
{
	atomic_fetch_add(sequence_of(condition), 1);
	REAL(syscall)(SYS_futex, sequence_of(condition), FUTEX_WAKE | (is_shared(condition) ? 0 : FUTEX_PRIVATE_FLAG),
		      max_count, NULL, NULL, 0);
	return 0;
}

EXPORT int pthread_cond_signal(pthread_cond_t *condition)
{
	return page ? wake_waiters(condition, 1) : REAL_VERSION(pthread_cond_signal, "GLIBC_2.3.2")(condition);
}

EXPORT int pthread_cond_broadcast(pthread_cond_t *condition)
{
	return page ? wake_waiters(condition, INT_MAX)
		    : REAL_VERSION(pthread_cond_broadcast, "GLIBC_2.3.2")(condition);
}

static void relock(void *mutex)
{
	wait_end(my_slot());
	pthread_mutex_lock(mutex);
}

/* A cancelled waiter also reacquires the mutex. */
static int wait_for_condition(pthread_cond_t *condition, pthread_mutex_t *mutex, uint64_t until_ns)
{
	uint32_t sequence = atomic_load(sequence_of(condition));
	struct preload_thread *thread;
	bool is_due;
	int type, error;

	error = pthread_mutex_unlock(mutex);
	if (error)
		return error;
	thread = wait_begin(until_ns);
	pthread_cleanup_push(relock, mutex);
	pthread_setcanceltype(PTHREAD_CANCEL_ASYNCHRONOUS, &type);
	futex_wait((void *)sequence_of(condition), sequence, is_shared(condition));
	pthread_setcanceltype(type, NULL);
	pthread_cleanup_pop(0);
	is_due = wait_end(thread);
	error = pthread_mutex_lock(mutex);
	return error ? error : is_due ? ETIMEDOUT : 0;
}

EXPORT int pthread_cond_wait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex)
{
	if (!page)
		return REAL_VERSION(pthread_cond_wait, "GLIBC_2.3.2")(condition, mutex);
	return wait_for_condition(condition, mutex, PRELOAD_NEVER);
}

EXPORT int pthread_cond_clockwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex,
				  clockid_t clock, const struct timespec *restrict time)
{
	if (!page)
		return REAL(pthread_cond_clockwait)(condition, mutex, clock, time);
	return is_valid_timespec(time) ? wait_for_condition(condition, mutex, clock_to_virtual(clock, time)) : EINVAL;
}

EXPORT int pthread_cond_timedwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex,
				  const struct timespec *restrict time)
{
	if (!page)
		return REAL_VERSION(pthread_cond_timedwait, "GLIBC_2.3.2")(condition, mutex, time);
	return pthread_cond_clockwait(condition, mutex, clock_of(condition), time);
}

/* ---- timed locks and joins ---- */

#define RETRY_UNTIL(deadline_ns, attempt)                                                \
	({                                                                               \
		uint64_t until_ns_ = (deadline_ns);                                      \
		int result_;                                                             \
		while ((result_ = (attempt)) == EBUSY && virtual_now_ns() < until_ns_) { \
			uint64_t next_ns_ = virtual_after_ns(RETRY_NS);                  \
			sleep_until(next_ns_ < until_ns_ ? next_ns_ : until_ns_);        \
		}                                                                        \
		result_ == EBUSY ? ETIMEDOUT : result_;                                  \
	})

EXPORT int pthread_mutex_clocklock(pthread_mutex_t *mutex, clockid_t clock, const struct timespec *time)
{
	if (!page || !is_valid_timespec(time))
		return REAL(pthread_mutex_clocklock)(mutex, clock, time);
	return RETRY_UNTIL(clock_to_virtual(clock, time), pthread_mutex_trylock(mutex));
}

EXPORT int pthread_mutex_timedlock(pthread_mutex_t *restrict mutex, const struct timespec *restrict time)
{
	if (!page || !is_valid_timespec(time))
		return REAL(pthread_mutex_timedlock)(mutex, time);
	return RETRY_UNTIL(clock_to_virtual(CLOCK_REALTIME, time), pthread_mutex_trylock(mutex));
}

EXPORT int pthread_rwlock_timedrdlock(pthread_rwlock_t *restrict lock, const struct timespec *restrict time)
{
	if (!page || !is_valid_timespec(time))
		return REAL(pthread_rwlock_timedrdlock)(lock, time);
	return RETRY_UNTIL(clock_to_virtual(CLOCK_REALTIME, time), pthread_rwlock_tryrdlock(lock));
}

EXPORT int pthread_rwlock_timedwrlock(pthread_rwlock_t *restrict lock, const struct timespec *restrict time)
{
	if (!page || !is_valid_timespec(time))
		return REAL(pthread_rwlock_timedwrlock)(lock, time);
	return RETRY_UNTIL(clock_to_virtual(CLOCK_REALTIME, time), pthread_rwlock_trywrlock(lock));
}

EXPORT int pthread_join(pthread_t other, void **result)
{
	struct preload_thread *thread;
	int error;

	if (!page || !page->has_turns)
		return REAL(pthread_join)(other, result);
	error = pthread_tryjoin_np(other, result);
	if (error != EBUSY)
		return error;
	thread = wait_begin(PRELOAD_NEVER);
	error = REAL(pthread_join)(other, result);
	wait_end(thread);
	return error;
}

EXPORT int pthread_timedjoin_np(pthread_t other, void **result, const struct timespec *time)
{
	if (!page || !time || !is_valid_timespec(time))
		return REAL(pthread_timedjoin_np)(other, result, time);
	return RETRY_UNTIL(clock_to_virtual(CLOCK_REALTIME, time), pthread_tryjoin_np(other, result));
}
