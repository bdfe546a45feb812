/* What time it is in the story, for every clock that a program can ask. */
#ifndef SIM_MACHINE_SYSCALLS_CLOCKS_H
#define SIM_MACHINE_SYSCALLS_CLOCKS_H

#include <sys/time.h>
#include <time.h>

#include "sim/machine/syscalls/turn.h"

static inline uint64_t ns_of(const struct __kernel_timespec *time)
{
	return (uint64_t)time->tv_sec * SECOND_NS + (uint64_t)time->tv_nsec;
}

static inline struct __kernel_timespec time_of(uint64_t ns)
{
	return (struct __kernel_timespec){(long long)(ns / SECOND_NS), (long long)(ns % SECOND_NS)};
}

/* The story's moment at which a clock shows that time. */
uint64_t moment_ns(long clock, const struct __kernel_timespec *time);
uint64_t real_now_ns(void); /* as files have it */

/* Instead of the vDSO's functions, which make no system call. */
void replace_vdso(uint64_t *auxiliary);

long answer_clock(long clock, struct __kernel_timespec *time);
long answer_gettimeofday(struct timeval *time, void *zone);
long answer_time(time_t *time);
long answer_times(void *times);
long answer_rusage(void *usage);

#endif
