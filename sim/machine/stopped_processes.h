/* Processes that SIGSTOP and its like stop, and SIGCONT continues: the kernel does so a moment later. */
#ifndef SIM_MACHINE_STOPPED_PROCESSES_H
#define SIM_MACHINE_STOPPED_PROCESSES_H

#include "sim/machine/syscalls/shared_state.h"

/* Returns when every stop that comes is there, and every one that ends is over, and their parents have been told. */
void stops_await(struct shared *shared);
/* votesim itself sends a process the signal: before it does so. */
void stops_expect(struct shared *shared, uint32_t process, int number);
/* Is the thread's process stopped? */
static inline bool is_stopped(const struct shared_thread *thread)
{
	return atomic_load(&thread->stop) == STOP_STOPPED;
}

#endif
