/* Every clock that a program can read, by system call or through the vDSO, shows virtual time. */
#ifndef SIM_MACHINE_SYSCALLS_CLOCKS_H
#define SIM_MACHINE_SYSCALLS_CLOCKS_H

#include <sys/time.h>
#include <time.h>

#include "sim/machine/syscalls/turn.h"

static inline uint64_t timespec_to_ns(const struct __kernel_timespec *time)
{
	return (uint64_t)time->tv_sec * SECOND_NS + (uint64_t)time->tv_nsec;
}

static inline struct __kernel_timespec timespec_from_ns(uint64_t ns)
{
	return (struct __kernel_timespec){(long long)(ns / SECOND_NS), (long long)(ns % SECOND_NS)};
}

/* The virtual time at which `clock` shows `time`. */
uint64_t deadline_ns(long clock, const struct __kernel_timespec *time);
uint64_t real_now_ns(void); /* the host's clock, as in file timestamps */

/* The vDSO reads clocks without a system call, so its functions are redirected to those below. */
void replace_vdso(uint64_t *auxv);

long handle_clock_gettime(long clock, struct __kernel_timespec *time);
long handle_gettimeofday(struct timeval *time, void *zone);
long handle_time(time_t *time);
long handle_times(void *times);
long handle_getrusage(void *usage);

#endif
