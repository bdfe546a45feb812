/* alarm(), setitimer(), POSIX timers and timerfd, in the story's time. */
#ifndef SIM_MACHINE_SYSCALLS_TIMER_CALLS_H
#define SIM_MACHINE_SYSCALLS_TIMER_CALLS_H

#include "sim/machine/syscalls/turn.h"

/* Of the calling process. */
uint64_t next_timer_ns(void);
void fire_timers(void);
/* A child has none of them; of a program that another one replaces the alarm stays. */
void drop_timers(uint32_t pid, bool keeps_alarm);

/* How often the timer behind a descriptor has run out since it was last read; false: there is none. */
bool take_timer_count(long fd, uint64_t *count);
void close_timer(long fd);

bool is_timer_call(long number);
long answer_timer(long number, const long with[6]);

#endif
