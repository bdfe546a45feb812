/* Virtual time, in nanoseconds since the start of the session, and how it maps to the clocks. Nothing here locks. */
#ifndef SIM_LIBRARY_TIME_VIRTUAL_CLOCKS_H
#define SIM_LIBRARY_TIME_VIRTUAL_CLOCKS_H

#include <time.h>

#include "sim/library/companions.h"

#define SECOND_NS 1000000000u

/* TIME_NEVER outside a session. */
uint64_t clocks_now_ns(void);
/* Is there a session, and does this clock follow it? CPU time does not. */
bool clocks_follow(clockid_t clock);
/* The virtual time at which the clock shows this; 0 if that was before the session. */
uint64_t clocks_to_virtual(clockid_t clock, const struct timespec *time);
/* The clock that such an absolute time is closest to: CLOCK_REALTIME or CLOCK_MONOTONIC. */
clockid_t clocks_guess(const struct timespec *time);
/* Now plus a duration; TIME_NEVER if that is too far. */
uint64_t clocks_after(uint64_t duration_ns);

/*
 * A wait with a timeout of 0 has found nothing. Code that repeats this, with a look at the clock in between, waits for time to
 * pass. Returns for how long to wait after all.
 */
uint64_t clocks_spin_ns(void);
/* The thread has waited, or has got an event. */
void clocks_note_progress(void);

static inline bool timespec_is_valid(const struct timespec *time)
{
	return time && time->tv_sec >= 0 && time->tv_nsec >= 0 && time->tv_nsec < (long)SECOND_NS;
}

/* Saturates. */
static inline uint64_t timespec_ns(const struct timespec *time)
{
	return (uint64_t)time->tv_sec >= TIME_NEVER / SECOND_NS
		       ? TIME_NEVER
		       : (uint64_t)time->tv_sec * SECOND_NS + (uint64_t)time->tv_nsec;
}

static inline struct timespec timespec_of(uint64_t ns)
{
	return (struct timespec){(time_t)(ns / SECOND_NS), (long)(ns % SECOND_NS)};
}

#endif
