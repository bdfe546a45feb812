/* sleep() and its relatives; and waits for a condition or a semaphore, whose deadlines come from the virtual clocks. */
#include "sim/library/time/interposed.h"

#include <errno.h>
#include <pthread.h>
#include <semaphore.h>
#include <threads.h>
#include <unistd.h>

#include "sim/library/time/virtual_clocks.h"

static uint64_t left_until_ns(uint64_t deadline_ns)
{
	const uint64_t now_ns = clocks_now_ns();

	return deadline_ns > now_ns ? deadline_ns - now_ns : 0;
}

/* Returns an error number, as clock_nanosleep() does. */
static int sleep_on(clockid_t clock, int flags, const struct timespec *time, struct timespec *left)
{
	const int error = errno;
	enum companion_wait result;
	struct timespec duration;
	uint64_t deadline_ns;

	if (!clocks_follow(clock) || !timespec_is_valid(time))
		return NEXT(clock_nanosleep)(clock, flags, time, left);
	pthread_testcancel();
	deadline_ns = flags & TIMER_ABSTIME ? clocks_to_virtual(clock, time) : clocks_after(timespec_ns(time));
	duration = timespec_of(left_until_ns(deadline_ns));
	clocks_note_progress();
	result = votesim_private_wait(NULL, 0, deadline_ns, NULL);
	errno = error;
	if (result == WAIT_NOT_VIRTUAL)
		return NEXT(clock_nanosleep)(CLOCK_MONOTONIC, 0, &duration, flags & TIMER_ABSTIME ? NULL : left);
	if (result == WAIT_INTERRUPTED && left && !(flags & TIMER_ABSTIME))
		*left = timespec_of(left_until_ns(deadline_ns));
	return result == WAIT_INTERRUPTED ? EINTR : 0;
}

static int with_errno(int error)
{
	if (error)
		errno = error;
	return error ? -1 : 0;
}

INTERPOSED int clock_nanosleep(clockid_t clock, int flags, const struct timespec *time, struct timespec *left)
{
	return sleep_on(clock, flags, time, left);
}

INTERPOSED int nanosleep(const struct timespec *duration, struct timespec *left)
{
	return with_errno(sleep_on(CLOCK_MONOTONIC, 0, duration, left));
}

INTERPOSED int usleep(useconds_t duration_us)
{
	const struct timespec duration = timespec_of(1000ull * duration_us);

	return with_errno(sleep_on(CLOCK_MONOTONIC, 0, &duration, NULL));
}

INTERPOSED unsigned int sleep(unsigned int seconds)
{
	struct timespec left = {.tv_sec = (time_t)seconds};

	return with_errno(sleep_on(CLOCK_MONOTONIC, 0, &left, &left)) ? (unsigned int)left.tv_sec : 0;
}

INTERPOSED int thrd_sleep(const struct timespec *duration, struct timespec *left)
{
	const int error = sleep_on(CLOCK_MONOTONIC, 0, duration, left);

	return !error ? 0 : error == EINTR ? -1 : -2;
}

/*
 * ---- conditions and semaphores ----
 * Other threads end these waits, unseen by libvotesim, so they take real time. After a timeout the virtual clock catches up.
 */

static struct timespec real_deadline(uint64_t deadline_ns)
{
	const uint64_t left_ns = left_until_ns(deadline_ns);
	struct timespec now = {0};

	(void)NEXT(clock_gettime)(CLOCK_MONOTONIC, &now);
	return timespec_of(deadline_ns == TIME_NEVER ? INT64_MAX : timespec_ns(&now) + left_ns);
}

static int wait_for_condition(pthread_cond_t *condition, pthread_mutex_t *mutex, clockid_t clock,
			      const struct timespec *time)
{
	const uint64_t deadline_ns = clocks_to_virtual(clock, time);
	const struct timespec real = real_deadline(deadline_ns);
	const int error = NEXT(pthread_cond_clockwait)(condition, mutex, CLOCK_MONOTONIC, &real);
	int cancel_state;

	if (error != ETIMEDOUT || !left_until_ns(deadline_ns))
		return error;
	pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &cancel_state); /* cleanup handlers expect the mutex locked */
	pthread_mutex_unlock(mutex);
	(void)votesim_private_wait(NULL, 0, deadline_ns, NULL);
	pthread_mutex_lock(mutex);
	pthread_setcancelstate(cancel_state, NULL);
	return error;
}

INTERPOSED int pthread_cond_clockwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex,
				      clockid_t clock, const struct timespec *restrict time)
{
	return clocks_follow(clock) && timespec_is_valid(time)
		       ? wait_for_condition(condition, mutex, clock, time)
		       : NEXT(pthread_cond_clockwait)(condition, mutex, clock, time);
}

static int wait_until_guessed(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *time)
{
	return clocks_follow(CLOCK_REALTIME) && timespec_is_valid(time)
		       ? wait_for_condition(condition, mutex, clocks_guess(time), time)
		       : NEXT(pthread_cond_timedwait)(condition, mutex, time);
}

INTERPOSED int pthread_cond_timedwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex,
				      const struct timespec *restrict time)
{
	return wait_until_guessed(condition, mutex, time);
}

/* libfaketime asks for this version, and would otherwise hand a virtual deadline to libc. */
INTERPOSED int versioned_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex,
					const struct timespec *time)
{
	return wait_until_guessed(condition, mutex, time);
}
__asm__(".symver versioned_cond_timedwait, pthread_cond_timedwait@GLIBC_2.3.2");

static int wait_for_semaphore(sem_t *semaphore, clockid_t clock, const struct timespec *time)
{
	struct timespec real;
	uint64_t deadline_ns;

	if (!clocks_follow(clock) || !timespec_is_valid(time))
		return NEXT(sem_clockwait)(semaphore, clock, time);
	deadline_ns = clocks_to_virtual(clock, time);
	real = real_deadline(deadline_ns);
	if (NEXT(sem_clockwait)(semaphore, CLOCK_MONOTONIC, &real) == 0)
		return 0;
	if (errno != ETIMEDOUT)
		return -1;
	(void)votesim_private_wait(NULL, 0, deadline_ns, NULL);
	return with_errno(ETIMEDOUT);
}

INTERPOSED int sem_clockwait(sem_t *restrict semaphore, clockid_t clock, const struct timespec *restrict time)
{
	return wait_for_semaphore(semaphore, clock, time);
}

INTERPOSED int sem_timedwait(sem_t *restrict semaphore, const struct timespec *restrict time)
{
	return wait_for_semaphore(semaphore, CLOCK_REALTIME, time);
}
