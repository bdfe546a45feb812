/*
 * Busy waiting. The clock moves only when all threads are blocked, so a thread that never blocks is made to wait: for a
 * time that grows with the length of its spin, which keeps a long spin cheap.
 */
#ifndef SIM_MACHINE_SYSCALLS_SPIN_H
#define SIM_MACHINE_SYSCALLS_SPIN_H

#include <poll.h>

#include "sim/machine/syscalls/turn.h"

/* Before each intercepted system call. May yield the turn. */
void spin_count_call(void);
/* After each intercepted system call. May yield the turn. */
void spin_count_result(long result);
/* After a call that may create, rename or remove a file. It must not yield: the disk has yet to learn the result. */
void spin_count_name_change(void);
/* After a timer was set to a time that has already come. May yield the turn. */
void spin_count_expired_timer(void);
/* After poll, select or epoll_wait with this result. True: the caller must now call spin_delay_poll(). */
bool spin_count_poll(long result, bool may_block);
/* After a poll that has found some of these ready. May yield the turn. */
void spin_count_hangups(const struct pollfd *fds, long count);
/* What ends a wait of this kind also ends the delay. */
void spin_delay_poll(long result, enum wait_kind kind);
/* When corosync reads a request of a client. Serving those is no spin, however closely they follow each other. */
void spin_count_request(void);
/* sched_yield(2) */
void spin_yield(void);
/* After a slow flush. The other threads of the program may have looped for it, so their loops count from now on. */
void spin_end_flush(void);

#endif
