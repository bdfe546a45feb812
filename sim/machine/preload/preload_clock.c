/* Makes libc's clock functions return virtual time. */
#include "sim/machine/preload/preload_thread.h"

#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timeb.h>
#include <sys/times.h>
#include <unistd.h>

#include "sim/machine/preload/preload_spin.h"

static uint64_t epoch_ns;
static bool has_faketime; /* then REAL(clock_gettime) is its function */

void read_host_clock(clockid_t clock, struct timespec *time)
{
	if (has_faketime)
		REAL(syscall)(SYS_clock_gettime, clock, time);
	else
		REAL(clock_gettime)(clock, time);
}

/* This library hides libfaketime's functions, which read the host's clock. Whole seconds are the same in every run. */
static void adopt_faked_time(void)
{
	const char *preloaded = getenv("LD_PRELOAD"), *setting = getenv("FAKETIME");
	struct timespec faked, host;

	has_faketime = preloaded && strstr(preloaded, "libfaketime");
	if (!has_faketime || !setting || REAL(clock_gettime)(CLOCK_REALTIME, &faked) != 0)
		return;
	read_host_clock(CLOCK_REALTIME, &host);
	if (*setting == '+' || *setting == '-')
		epoch_ns = (epoch_ns + timespec_to_ns(&faked) - timespec_to_ns(&host) + SECOND_NS / 2) / SECOND_NS *
			   SECOND_NS;
	else
		epoch_ns = (uint64_t)faked.tv_sec * SECOND_NS - virtual_now_ns();
}

void clock_adopt_epoch(void)
{
	epoch_ns = page->epoch_ns;
	adopt_faked_time();
}

static uint64_t read_clock(void)
{
	spin_count_call("clock_gettime");
	return virtual_now_ns();
}

/* The clock's value at virtual time 0; PRELOAD_NEVER: the clock is not virtualized. */
static uint64_t clock_base_ns(clockid_t clock)
{
	switch (clock) {
	case CLOCK_REALTIME:
	case CLOCK_REALTIME_COARSE:
	case CLOCK_REALTIME_ALARM:
	case CLOCK_TAI:
		return epoch_ns;
	case CLOCK_MONOTONIC:
	case CLOCK_MONOTONIC_RAW:
	case CLOCK_MONOTONIC_COARSE:
	case CLOCK_BOOTTIME:
	case CLOCK_BOOTTIME_ALARM:
		return VIRTUAL_UPTIME_NS;
	case CLOCK_PROCESS_CPUTIME_ID:
	case CLOCK_THREAD_CPUTIME_ID:
		return page->has_turns ? 0 : PRELOAD_NEVER;
	default:
		return PRELOAD_NEVER;
	}
}

uint64_t clock_to_virtual(clockid_t clock, const struct timespec *time)
{
	uint64_t ns = timespec_to_ns(time), base_ns = clock_base_ns(clock);

	if (base_ns == PRELOAD_NEVER || ns <= base_ns)
		return 0;
	return ns == PRELOAD_NEVER ? ns : ns - base_ns;
}

EXPORT int clock_gettime(clockid_t clock, struct timespec *time)
{
	if (!page || clock_base_ns(clock) == PRELOAD_NEVER)
		return REAL(clock_gettime)(clock, time);
	timespec_from_ns(clock_base_ns(clock) + read_clock(), time);
	return 0;
}

EXPORT int timespec_get(struct timespec *time, int base)
{
	if (!page || base != TIME_UTC)
		return REAL(timespec_get)(time, base);
	timespec_from_ns(epoch_ns + read_clock(), time);
	return base;
}

EXPORT int gettimeofday(struct timeval *restrict time, void *restrict zone)
{
	struct timespec now;

	if (!page)
		return REAL(gettimeofday)(time, zone);
	timespec_from_ns(epoch_ns + read_clock(), &now);
	time->tv_sec = now.tv_sec;
	time->tv_usec = now.tv_nsec / 1000;
	return 0;
}

EXPORT time_t time(time_t *seconds)
{
	time_t now;

	if (!page)
		return REAL(time)(seconds);
	now = (time_t)((epoch_ns + read_clock()) / SECOND_NS);
	if (seconds)
		*seconds = now;
	return now;
}

EXPORT clock_t clock(void)
{
	if (!page || !page->has_turns)
		return REAL(clock)();
	return (clock_t)(read_clock() / (SECOND_NS / CLOCKS_PER_SEC));
}

EXPORT clock_t times(struct tms *used)
{
	clock_t now;

	if (!page)
		return REAL(times)(used);
	now = (clock_t)((VIRTUAL_UPTIME_NS + read_clock()) / (SECOND_NS / (uint64_t)sysconf(_SC_CLK_TCK)));
	if (used && page->has_turns)
		*used = (struct tms){0};
	else if (used)
		REAL(times)(used);
	return now;
}

EXPORT int ftime(struct timeb *time)
{
	struct timespec now;

	clock_gettime(CLOCK_REALTIME, &now);
	*time = (struct timeb){.time = now.tv_sec, .millitm = (unsigned short)(now.tv_nsec / 1000000)};
	return 0;
}
