/* Every clock that a program can read, by system call or through the vDSO, shows virtual time. */
#ifndef SIM_MACHINE_SYSCALLS_CLOCKS_H
#define SIM_MACHINE_SYSCALLS_CLOCKS_H

#include <sys/time.h>
#include <time.h>

#include "sim/machine/syscalls/turn.h"

#define TICK_NS (10 * MILLISECOND_NS) /* the unit of times(2) and /proc */

/* SHARED_NEVER if it is too large to count. */
static inline uint64_t timespec_to_ns(const struct __kernel_timespec *time)
{
	return (uint64_t)time->tv_sec >= INT64_MAX / SECOND_NS
		       ? SHARED_NEVER
		       : (uint64_t)time->tv_sec * SECOND_NS + (uint64_t)time->tv_nsec;
}

static inline struct __kernel_timespec timespec_from_ns(uint64_t ns)
{
	return (struct __kernel_timespec){(long long)(ns / SECOND_NS), (long long)(ns % SECOND_NS)};
}

static inline struct timeval timeval_from_ns(uint64_t ns)
{
	return (struct timeval){(time_t)(ns / SECOND_NS), (long)(ns % SECOND_NS / 1000)};
}

static inline uint64_t remaining_ns(uint64_t until_ns)
{
	return due_ns(until_ns) > now_ns() ? due_ns(until_ns) - now_ns() : 0;
}

/* Checks a time that the program has passed. Returns 0, -EFAULT or -EINVAL. */
long check_timespec(const struct __kernel_timespec *time);
/* The same for a timeout, which is converted to a deadline. NULL: it never expires. */
long relative_deadline(const struct __kernel_timespec *timeout, uint64_t *until_ns);
long absolute_deadline(long clock, const struct __kernel_timespec *timeout, uint64_t *until_ns);

/* Is it one of the clocks that follow virtual time, as opposed to CPU time? */
bool is_wall_clock(clockid_t clock);
/* What such a clock shows at node time 0, modulo 2^64. */
uint64_t clock_base_ns(long clock);
/* The deadline at which `clock` shows `time`: see due_ns(). */
uint64_t deadline_ns(long clock, const struct __kernel_timespec *time);
/* In a new process, or after exec(): it may be in a new time namespace. */
void load_clock_offsets(void);
uint64_t real_now_ns(void); /* the host's clock, as in file timestamps */

/* These also run without a system call, in place of the vDSO's functions. Like those, they do not check pointers. */
long handle_clock_gettime(clockid_t clock, struct __kernel_timespec *time);
long handle_clock_getres(clockid_t clock, struct __kernel_timespec *resolution);
long handle_gettimeofday(struct timeval *time, void *zone);
long handle_time(time_t *time);

/* ---- vdso.c ---- */

/* The vDSO reads clocks without a system call, so its functions are redirected to those above. */
void replace_vdso(uint64_t *auxv);

#endif
