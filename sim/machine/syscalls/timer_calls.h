/*
 * alarm(), setitimer(), POSIX timers and timerfd, in virtual time. Timers live in the shared state; their owner fires
 * them when it gets its turn, so an expiry cannot interrupt another thread's turn.
 */
#ifndef SIM_MACHINE_SYSCALLS_TIMER_CALLS_H
#define SIM_MACHINE_SYSCALLS_TIMER_CALLS_H

#include "sim/machine/syscalls/turn.h"

/* These two cover the timers of the calling process. */
uint64_t next_timer_ns(void);
void fire_timers(void);
/* A forked child inherits no timers; only the alarm survives exec(). */
void drop_timers(uint32_t pid, bool keeps_alarm);

/* Expirations of a timerfd since it was last read. False: `fd` is not a timerfd. */
bool pop_timer_expirations(long fd, uint64_t *count);
void close_timer(long fd);

bool is_timer_call(long number);
long handle_timer_call(long number, const long args[6]);

#endif
