/* Job control: processes that stop each other or themselves, as signal(7) has it. The kernel stops them; votesim waits for that. */
#ifndef SIM_MACHINE_SYSCALLS_JOB_CONTROL_H
#define SIM_MACHINE_SYSCALLS_JOB_CONTROL_H

#include "sim/machine/syscalls/turn.h"

/* Whom a call of kill(2) and its like is for, as kill(2) has it. */
long receiver(long number, const long with[6]);
/* For each thread that waits in one of these processes. */
void for_receivers(long pid, void (*meet)(struct shared_thread *thread));

/* Does it stop a process that has no handler for it? */
bool may_stop(int number);
/* That signal has come for the calling process: returns when that goes on. */
void stop_by(int number);
/* The call sends SIGSTOP or SIGCONT. */
long stop_or_continue(long number, const long with[6], bool stops);

/* Some waits end early when the process was stopped meanwhile. */
static inline void note_wait(void)
{
	me()->was_stopped = 0;
}
#define ENDED_BY_STOP(got) (me()->was_stopped && ((got) = -EINTR))

#endif
