/* Threads that wait for each other: semaphores, condition variables, locks. */
#include <errno.h>
#include <limits.h>
#include <linux/futex.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "sim/machine/preload/preload_thread.h"
#include "sim/machine/preload/preload_waits.h"

#define TRY_AGAIN_NS 1000000ull /* between tries at a lock that can only be had or not */

/*
 * Who is woken does not take what it waited for before it has its turn: else it would depend on the processors who gets
 * it. So the words that glibc's locks wait on are waited on here. Two kinds of flags there say who shares them.
 */
static int wait_on(void *word, uint32_t value, bool is_shared)
{
	return REAL(syscall)(SYS_futex, word, FUTEX_WAIT | (is_shared ? 0 : FUTEX_PRIVATE_FLAG), value, NULL, NULL,
			     0) < 0
		       ? errno
		       : 0;
}

/* ---- semaphores: of glibc's, the lower half of a number is the value, the upper one how many wait ---- */

#if __SIZEOF_POINTER__ == 8

struct semaphore {
	_Atomic uint64_t value_and_waiters;
	int sharing; /* 0: none */
};

static int wait_until_posted(sem_t *semaphore)
{
	struct semaphore *inner = (struct semaphore *)(void *)semaphore;
	uint32_t *value = (uint32_t *)(void *)semaphore + (__BYTE_ORDER == __BIG_ENDIAN);
	int error;

	atomic_fetch_add(&inner->value_and_waiters, 1ull << 32);
	error = wait_on(value, 0, inner->sharing != 0);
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
	if (!story || !is_time(time))
		return REAL(sem_clockwait)(semaphore, clock, time);
	return wait_for_semaphore(semaphore, clock_to_story(clock, time));
}

EXPORT int sem_timedwait(sem_t *semaphore, const struct timespec *time)
{
	if (!story || !is_time(time))
		return REAL(sem_timedwait)(semaphore, time);
	return wait_for_semaphore(semaphore, clock_to_story(CLOCK_REALTIME, time));
}

EXPORT int sem_wait(sem_t *semaphore)
{
	return story ? wait_for_semaphore(semaphore, PRELOAD_NEVER) : REAL(sem_wait)(semaphore);
}

/* ---- locks ---- */

/* 0 normal, 1 recursive, 2 one that checks, 3 adaptive: others have robust or inherited owners. */
static bool is_simple(const pthread_mutex_t *mutex)
{
	return (mutex->__data.__kind & 127) <= 3;
}

/* The word is 0: free, 1: taken, 2: taken, and others may wait. */
static int wait_for_lock(pthread_mutex_t *mutex)
{
	_Atomic int *word = (_Atomic int *)(void *)&mutex->__data.__lock;
	int result;

	do {
		struct preload_thread *thread = wait_begin(PRELOAD_NEVER);
		int taken = 1;

		if (atomic_compare_exchange_strong(word, &taken, 2) || taken == 2)
			wait_on((void *)word, 2, mutex->__data.__kind & 128);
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

	if (!story || !story->has_turns || !is_simple(mutex))
		return REAL(pthread_mutex_lock)(mutex);
	result = pthread_mutex_trylock(mutex);
	if (result != EBUSY)
		return result;
	if ((mutex->__data.__kind & 127) == PTHREAD_MUTEX_ERRORCHECK && mutex->__data.__owner == gettid())
		return EDEADLK;
	return wait_for_lock(mutex);
}

/* ---- condition variables: a number that grows with each word to those that wait ---- */

static _Atomic uint32_t *number_of(pthread_cond_t *condition)
{
	return (_Atomic uint32_t *)(void *)condition;
}

/* As pthread_cond_init() has kept it. */
static bool is_shared(const pthread_cond_t *condition)
{
	return condition->__data.__wrefs & 1;
}

static clockid_t clock_of(const pthread_cond_t *condition)
{
	return condition->__data.__wrefs & 2 ? CLOCK_MONOTONIC : CLOCK_REALTIME;
}

static int wake_waiters(pthread_cond_t *condition, int most)
{
	atomic_fetch_add(number_of(condition), 1);
	REAL(syscall)
	(SYS_futex, number_of(condition), FUTEX_WAKE | (is_shared(condition) ? 0 : FUTEX_PRIVATE_FLAG), most, NULL,
	 NULL, 0);
	return 0;
}

EXPORT int pthread_cond_signal(pthread_cond_t *condition)
{
	return story ? wake_waiters(condition, 1) : REAL_OF(pthread_cond_signal, "GLIBC_2.3.2")(condition);
}

EXPORT int pthread_cond_broadcast(pthread_cond_t *condition)
{
	return story ? wake_waiters(condition, INT_MAX) : REAL_OF(pthread_cond_broadcast, "GLIBC_2.3.2")(condition);
}

static void lock_again(void *mutex)
{
	wait_end(my_place());
	pthread_mutex_lock(mutex);
}

/* Who is cancelled in it has the mutex, too. */
static int wait_for_condition(pthread_cond_t *condition, pthread_mutex_t *mutex, uint64_t until_ns)
{
	uint32_t number = atomic_load(number_of(condition));
	struct preload_thread *thread;
	bool is_due;
	int type, error;

	error = pthread_mutex_unlock(mutex);
	if (error)
		return error;
	thread = wait_begin(until_ns);
	pthread_cleanup_push(lock_again, mutex);
	pthread_setcanceltype(PTHREAD_CANCEL_ASYNCHRONOUS, &type);
	wait_on((void *)number_of(condition), number, is_shared(condition));
	pthread_setcanceltype(type, NULL);
	pthread_cleanup_pop(0);
	is_due = wait_end(thread);
	error = pthread_mutex_lock(mutex);
	return error ? error : is_due ? ETIMEDOUT : 0;
}

EXPORT int pthread_cond_wait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex)
{
	if (!story)
		return REAL_OF(pthread_cond_wait, "GLIBC_2.3.2")(condition, mutex);
	return wait_for_condition(condition, mutex, PRELOAD_NEVER);
}

EXPORT int pthread_cond_clockwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex,
				  clockid_t clock, const struct timespec *restrict time)
{
	if (!story)
		return REAL(pthread_cond_clockwait)(condition, mutex, clock, time);
	return is_time(time) ? wait_for_condition(condition, mutex, clock_to_story(clock, time)) : EINVAL;
}

EXPORT int pthread_cond_timedwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex,
				  const struct timespec *restrict time)
{
	if (!story)
		return REAL_OF(pthread_cond_timedwait, "GLIBC_2.3.2")(condition, mutex, time);
	return pthread_cond_clockwait(condition, mutex, clock_of(condition), time);
}

/* ---- locks that are waited for until a moment, and ends of threads ---- */

/* Tries again and again. */
#define UNTIL(moment_ns, tries)                                                      \
	({                                                                           \
		uint64_t until_ns_ = (moment_ns);                                    \
		int result_;                                                         \
		while ((result_ = (tries)) == EBUSY && story_now_ns() < until_ns_) { \
			uint64_t next_ns_ = story_after_ns(TRY_AGAIN_NS);            \
			sleep_until(next_ns_ < until_ns_ ? next_ns_ : until_ns_);    \
		}                                                                    \
		result_ == EBUSY ? ETIMEDOUT : result_;                              \
	})

EXPORT int pthread_mutex_clocklock(pthread_mutex_t *mutex, clockid_t clock, const struct timespec *time)
{
	if (!story || !is_time(time))
		return REAL(pthread_mutex_clocklock)(mutex, clock, time);
	return UNTIL(clock_to_story(clock, time), pthread_mutex_trylock(mutex));
}

EXPORT int pthread_mutex_timedlock(pthread_mutex_t *restrict mutex, const struct timespec *restrict time)
{
	if (!story || !is_time(time))
		return REAL(pthread_mutex_timedlock)(mutex, time);
	return UNTIL(clock_to_story(CLOCK_REALTIME, time), pthread_mutex_trylock(mutex));
}

EXPORT int pthread_rwlock_timedrdlock(pthread_rwlock_t *restrict lock, const struct timespec *restrict time)
{
	if (!story || !is_time(time))
		return REAL(pthread_rwlock_timedrdlock)(lock, time);
	return UNTIL(clock_to_story(CLOCK_REALTIME, time), pthread_rwlock_tryrdlock(lock));
}

EXPORT int pthread_rwlock_timedwrlock(pthread_rwlock_t *restrict lock, const struct timespec *restrict time)
{
	if (!story || !is_time(time))
		return REAL(pthread_rwlock_timedwrlock)(lock, time);
	return UNTIL(clock_to_story(CLOCK_REALTIME, time), pthread_rwlock_trywrlock(lock));
}

EXPORT int pthread_join(pthread_t other, void **result)
{
	struct preload_thread *thread;
	int error;

	if (!story || !story->has_turns)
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
	if (!story || !time || !is_time(time))
		return REAL(pthread_timedjoin_np)(other, result, time);
	return UNTIL(clock_to_story(CLOCK_REALTIME, time), pthread_tryjoin_np(other, result));
}
