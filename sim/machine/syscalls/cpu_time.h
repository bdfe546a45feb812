/*
 * Virtual CPU time. Computing takes no virtual time, so a thread is charged for what can be counted: its system calls,
 * its reads of CPU-time clocks, and the virtual time during which it busy-waits.
 */
#ifndef SIM_MACHINE_SYSCALLS_CPU_TIME_H
#define SIM_MACHINE_SYSCALLS_CPU_TIME_H

#include <sys/resource.h>
#include <time.h>

#include "sim/machine/syscalls/turn.h"

#define CALL_CPU_NS 500u /* of user time and of system time, for each system call */

/* The kernel's ids of CPU-time clocks. id 0: the caller's process or thread. */
enum { CPU_CLOCK_PROFILE, CPU_CLOCK_USER, CPU_CLOCK_SCHEDULER, CPU_CLOCK_OF_THREAD = 4 };
#define CPU_CLOCK(id, kind) ((clockid_t)(~(uint32_t)(id) << 3 | (kind)))

/* Also fires the timers that this makes due. */
void charge_cpu_time(uint64_t user_ns, uint64_t system_ns);
/* In a new process, or after exec(). */
void load_cpu_time(void);
/* Before the program reads CPU time. May yield the turn. */
void count_cpu_time_read(void);

/* Returns 0, or -EINVAL if it is not a CPU-time clock that the caller may read. */
long check_cpu_clock(clockid_t clock);
/* An id that means the same clock in every thread of the process. */
clockid_t resolve_cpu_clock(clockid_t clock);
uint64_t cpu_clock_ns(clockid_t clock);

/* What a child and its children have used. is_reaped: it counts toward the caller's children from now on. */
struct rusage child_usage(uint32_t pid, bool is_reaped);

#endif
