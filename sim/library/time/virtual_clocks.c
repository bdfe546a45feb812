/*
 * In a session, a clock shows the next whole second after the session's start, plus virtual time. So it does not go back when
 * the session opens, and code that rounds to seconds behaves the same in every run.
 */
#include "sim/library/time/interposed.h"

#include <errno.h>
#include <sys/time.h>

#include "sim/library/time/virtual_clocks.h"
#include "sim/library/time/virtual_timers.h"

#define FUTURE_MAX_NS (100ull * 365 * 24 * 3600 * SECOND_NS)
#define SPIN_FIRST_NS 1000u
#define SPIN_LAST_NS 1000000u
#define READS_MAX 1000u /* in a row; then the thread is taken to wait for the clock */

static _Atomic uint64_t now_ns = TIME_NEVER;
static _Atomic uint64_t real_offset_ns, monotonic_offset_ns; /* modulo 2^64 */

static _Thread_local struct {
	uint64_t read_at_ns;
	uint32_t reads;   /* of the clock, at that time and since the last wait */
	uint64_t spin_ns; /* how long the next empty wait takes; 0: the last wait was not empty */
} thread;

/* ---- libvotesim sets the time ---- */

static uint64_t next_second_ns(clockid_t clock)
{
	struct timespec real = {0};

	(void)NEXT(clock_gettime)(clock, &real);
	return ((uint64_t)real.tv_sec + 1) * SECOND_NS;
}

static void start(uint64_t session_ns)
{
	const uint64_t seconds_ns = session_ns - session_ns % SECOND_NS;

	real_offset_ns = next_second_ns(CLOCK_REALTIME) - seconds_ns;
	monotonic_offset_ns = next_second_ns(CLOCK_MONOTONIC) - seconds_ns;
	now_ns = session_ns;
}

static void stop(void)
{
	timers_release(atomic_exchange(&now_ns, TIME_NEVER));
}

static void set(uint64_t session_ns)
{
	now_ns = session_ns;
	timers_fire(session_ns);
}

__attribute__((constructor)) static void attach(void)
{
	static const struct virtual_clock clock = {start, stop, set, timers_next_ns};

	votesim_private_use_clock(&clock);
}

/* ---- conversions ---- */

uint64_t clocks_now_ns(void)
{
	return now_ns;
}

static bool is_time_of_day(clockid_t clock)
{
	return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
}

static uint64_t offset_ns(clockid_t clock)
{
	return is_time_of_day(clock) ? real_offset_ns : monotonic_offset_ns;
}

bool clocks_follow(clockid_t clock)
{
	return now_ns != TIME_NEVER &&
	       (is_time_of_day(clock) || clock == CLOCK_MONOTONIC || clock == CLOCK_BOOTTIME ||
		clock == CLOCK_MONOTONIC_RAW || clock == CLOCK_MONOTONIC_COARSE);
}

uint64_t clocks_after(uint64_t duration_ns)
{
	const uint64_t from_ns = now_ns;

	return duration_ns > FUTURE_MAX_NS || from_ns == TIME_NEVER ? TIME_NEVER : from_ns + duration_ns;
}

uint64_t clocks_to_virtual(clockid_t clock, const struct timespec *time)
{
	const uint64_t shown_ns = now_ns + offset_ns(clock), wanted_ns = timespec_ns(time);

	if (wanted_ns >= shown_ns)
		return clocks_after(wanted_ns - shown_ns);
	return shown_ns - wanted_ns < now_ns ? now_ns - (shown_ns - wanted_ns) : 0;
}

clockid_t clocks_guess(const struct timespec *time)
{
	const uint64_t middle_ns = (now_ns + real_offset_ns) / 2 + (now_ns + monotonic_offset_ns) / 2;

	return timespec_ns(time) > middle_ns ? CLOCK_REALTIME : CLOCK_MONOTONIC;
}

/* ---- code that spins until the clock moves ---- */

uint64_t clocks_spin_ns(void)
{
	const uint64_t wait_ns = thread.reads ? thread.spin_ns : 0;

	thread.spin_ns = !wait_ns ? SPIN_FIRST_NS : 2 * wait_ns < SPIN_LAST_NS ? 2 * wait_ns : SPIN_LAST_NS;
	thread.reads = 0;
	return wait_ns;
}

void clocks_note_progress(void)
{
	thread.spin_ns = 0;
	thread.reads = 0;
}

static void count_read(void)
{
	const int error = errno;

	if (thread.read_at_ns != now_ns)
		thread.reads = 0;
	thread.read_at_ns = now_ns;
	if (++thread.reads <= READS_MAX)
		return;
	thread.reads = 0;
	(void)votesim_private_wait(NULL, 0, clocks_after(SPIN_LAST_NS), NULL);
	errno = error;
}

/* ---- the clocks ---- */

static bool read_virtual(clockid_t clock, struct timespec *time)
{
	uint64_t session_ns;

	if (!clocks_follow(clock))
		return false;
	count_read();
	session_ns = now_ns;
	*time = timespec_of(session_ns + offset_ns(clock));
	return session_ns != TIME_NEVER;
}

static int read_clock(clockid_t clock, struct timespec *time)
{
	return read_virtual(clock, time) ? 0 : NEXT(clock_gettime)(clock, time);
}

INTERPOSED int clock_gettime(clockid_t clock, struct timespec *time)
{
	return read_clock(clock, time);
}

/* libfaketime looks for this name first. */
INTERPOSED int private_clock_gettime(clockid_t clock, struct timespec *time) __asm__("__clock_gettime");

int private_clock_gettime(clockid_t clock, struct timespec *time)
{
	return read_clock(clock, time);
}

INTERPOSED int gettimeofday(struct timeval *restrict time, void *restrict zone)
{
	const int result = NEXT(gettimeofday)(time, zone);
	struct timespec now;

	if (result == 0 && read_virtual(CLOCK_REALTIME, &now))
		*time = (struct timeval){now.tv_sec, now.tv_nsec / 1000};
	return result;
}

INTERPOSED time_t time(time_t *copy)
{
	struct timespec now;

	if (!read_virtual(CLOCK_REALTIME, &now))
		return NEXT(time)(copy);
	if (copy)
		*copy = now.tv_sec;
	return now.tv_sec;
}

INTERPOSED int timespec_get(struct timespec *time, int base)
{
	return base == TIME_UTC && read_virtual(CLOCK_REALTIME, time) ? base : NEXT(timespec_get)(time, base);
}
