/*
 * The timers of alarm(), setitimer(), timer_create() and timerfd_create(). They live in the shared state; their owner
 * fires them when it gets its turn, so an expiry cannot interrupt another thread's turn.
 *
 * A timerfd belongs to its open file. Each descriptor for it, in each process, has an entry with the file's serial
 * number, and these entries are kept equal. The kernel's timerfd only provides readiness, and stores the serial number.
 */
#ifndef SIM_MACHINE_SYSCALLS_TIMERS_H
#define SIM_MACHINE_SYSCALLS_TIMERS_H

#include <time.h>

#include "sim/machine/syscalls/turn.h"

/* The functions below concern the timers of the calling process. */

/* NULL: there is none. */
struct shared_timer *find_timer(enum timer_kind kind, long id);
/* It is disarmed. NULL: all slots are in use. */
struct shared_timer *alloc_timer(enum timer_kind kind, long id, clockid_t clock);
/* A value of zero disarms it. flags: enum timer_flag. */
void set_timer(struct shared_timer *timer, uint32_t flags, const struct __kernel_itimerspec *setting);
struct __kernel_itimerspec timer_setting(const struct shared_timer *timer);

/* The node time at which fire_timers() must run next. */
uint64_t next_timer_ns(void);
/* Also one that only counts overruns, and so wakes no thread. */
bool has_expired_timer(void);
void fire_timers(void);
bool cpu_timer_is_armed(void);
/* The CPU time that the caller can use before a timer expires; SHARED_NEVER: any. */
uint64_t cpu_time_to_next_timer_ns(void);
/* The same for timers on any clock that send a signal, if virtual time passed while it computes. */
uint64_t time_to_next_signal_ns(void);

/* In the parent: a child inherits only the timerfds. */
void share_timers_with(uint32_t child);
/* In a new process, or after exec(), which deletes the timers of timer_create(). */
void load_timers(void);

/* Makes the kernel's new timerfd a virtual one. False: all slots are in use. */
bool register_timerfd(long fd, clockid_t clock);
/* For a descriptor that was not seen before, and may be a timerfd. */
void adopt_timerfd(long fd);
/* For a descriptor that is sent through a socket: the sender may close it before it is received. */
void keep_sent_timerfd(long fd);
/* After descriptors were closed or replaced. */
void drop_closed_timerfds(void);
/* After a read of the timerfd: the expirations since the last one; 0: the clock was set, which cancels it. */
uint64_t pop_expirations(struct shared_timer *timer);

#endif
