/*
 * Job control: processes that stop or continue each other or themselves. The kernel does the stopping,
 * asynchronously; the slots record what to expect, so that votesim can wait for it before the next turn.
 */
#ifndef SIM_MACHINE_SYSCALLS_JOB_CONTROL_H
#define SIM_MACHINE_SYSCALLS_JOB_CONTROL_H

#include "sim/machine/syscalls/turn.h"

/* The target of a call that sends a signal, encoded like the pid argument of kill(2). */
long signal_target(long number, const long args[6]);
/* The result that the call will have: it is made with signal 0. */
long probe_signal(long number, const long args[6]);
/* Visits the slots of the targeted processes. */
void for_each_target(long pid, void (*visit)(struct shared_thread *thread));

/* Is it SIGTSTP, SIGTTIN or SIGTTOU? */
bool may_stop(int number);
/* Lets that pending signal take effect. Returns when the process is continued. */
void stop_self(int number);
/* Handles a call that sends SIGSTOP or SIGCONT. */
long stop_or_continue(long number, const long args[6], bool stops);

/* As on Linux, some waits fail with EINTR after a stop and SIGCONT. */
static inline void clear_was_stopped(void)
{
	my_slot()->was_stopped = 0;
}
#define INTERRUPTED_BY_STOP(result) (my_slot()->was_stopped && ((result) = -EINTR))

#endif
